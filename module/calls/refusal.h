/* SPDX-License-Identifier: GPL-2.0 */
#ifndef KMQ_REFUSAL_H
#define KMQ_REFUSAL_H

#include "engine/queue.h"

/*
 * Why a queue does not take a message, be it a program's or one that the queue
 * manager emits.
 */

/**
 * kmq_queue_refusal - why a queue takes no message at all just now
 * @queue: the queue, locked
 * @opened: the putter has a handle of it, and did not just name it
 *
 * Return: 0, 2052, 2085, 2051 or 2053.
 */
static __always_inline u32 kmq_queue_refusal(const struct kmq_queue *queue,
					     bool opened)
{
	if (unlikely(queue->deleted))
		return opened ? MQRC_Q_DELETED : MQRC_UNKNOWN_OBJECT_NAME;
	if (unlikely(queue->attrs.inhibit_put))
		return MQRC_PUT_INHIBITED;
	if (unlikely(queue->depth >= queue->attrs.max_q_depth))
		return MQRC_Q_FULL;
	return MQRC_NONE;
}

/* A temporary queue takes no persistent messages. Return: 0 or 2048. */
static inline u32 kmq_persistence_refusal(const struct kmq_queue *queue,
					  bool persistent)
{
	s32 type = READ_ONCE(queue->attrs.definition_type);

	return persistent && type == MQQDT_TEMPORARY_DYNAMIC ?
	       MQRC_PERSISTENT_NOT_ALLOWED : MQRC_NONE;
}

#endif /* KMQ_REFUSAL_H */
