/* SPDX-License-Identifier: GPL-2.0 */
#ifndef KMQ_CLEAR_H
#define KMQ_CLEAR_H

#include "engine/queue.h"

bool kmq_queue_clear_some_locked(struct kmq_queue *queue);
bool kmq_queue_clear_locked(struct kmq_queue *queue);

/* Help with a clearing that is under way. Return: is there none any more? */
static inline bool kmq_queue_cleared_locked(struct kmq_queue *queue)
{
	return likely(!queue->store.clear_upto) ||
	       kmq_queue_clear_some_locked(queue);
}

#endif /* KMQ_CLEAR_H */
