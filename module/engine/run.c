// SPDX-License-Identifier: GPL-2.0
/*
 * Runs: messages that come to a queue, or leave it, one behind the other.
 *
 * What is done for each message by itself elsewhere is done once here: counts,
 * indexes, the search for a place. A run is plain: none of its messages has a
 * group part or is marked.
 */
#include "engine/mark.h"
#include "engine/queue.h"
#include "engine/run.h"

/**
 * kmq_run_take_locked - take the first messages off the queue
 * @queue: the queue, locked
 * @msgs: messages as kmq_store_del_run() wants them; TAKEN afterwards. Nobody is
 *	just being offered one, or shown one of his own
 * @count: how many, at least 1
 * @syncpoint: they will be part of a unit of work
 *
 * Comes to what kmq_take_off_locked() does for one after the other.
 */
void kmq_run_take_locked(struct kmq_queue *queue, struct kmq_msg **msgs,
			 u32 count, bool syncpoint)
{
	u32 i;

	lockdep_assert_held(&queue->lock);
	kmq_store_del_run(&queue->store, msgs, count);
	for (i = 0; i < count; i++)
		kmq_queue_count_got(queue, msgs[i], syncpoint);
}
