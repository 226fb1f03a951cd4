/* SPDX-License-Identifier: GPL-2.0 */
#ifndef KMQ_RUN_H
#define KMQ_RUN_H

#include <linux/types.h>
#include "engine/queue.h"

struct kmq_msg;
struct kmq_queue;

void kmq_run_take_locked(struct kmq_queue *queue, struct kmq_msg **msgs,
			 u32 count, bool syncpoint);

/**
 * kmq_run_admit_locked - give messages their places, one behind the other
 * @queue: the queue, locked; it has room for all of them
 * @msgs: filled messages that nobody else knows, of the same priority and deadline
 * @count: how many, at least 1
 * @priority: their priority, 0..9
 * @pending: they wait for the commit, else they become visible
 *
 * Comes to what kmq_put_admit() does for one after the other. Messages that are
 * visible must be offered to those who wait.
 */
static __always_inline void
kmq_run_admit_locked(struct kmq_queue *queue, struct kmq_msg **msgs,
		     u32 count, int priority, bool pending)
{
	u64 key;
	u32 i;

	lockdep_assert_held(&queue->lock);
	if (queue->attrs.msg_delivery_sequence == KMQ_DELIVERY_FIFO)
		priority = queue->attrs.def_priority;
	key = kmq_key(priority, queue->last_arrival + 1);
	kmq_window_arrival_locked(queue, key, count);
	for (i = 0; i < count; i++) {
		struct kmq_msg *msg = msgs[i];

		msg->queue = queue;
		msg->key = key + i;
		kmq_queue_charge(queue, msg);
		if (pending)
			msg->state = KMQ_MSG_PUT_PENDING;
	}
	queue->last_arrival += count;
	WRITE_ONCE(queue->depth, queue->depth + count);
	queue->depth_of[kmq_msg_priority(*msgs)] += count;
	queue->total_puts += count;
	queue->last_put_time = msgs[count - 1]->put_time;
	if (pending) {
		queue->uncommitted_puts += count;
	} else {
		kmq_store_add_run(&queue->store, msgs, count);
		kmq_mark_arrival(queue, key);
		if (msgs[0]->deadline)
			kmq_queue_sweep_later(queue);
	}
}

/* A message that has left the store counts as got. */
static __always_inline void kmq_queue_count_got(struct kmq_queue *queue,
						struct kmq_msg *msg,
						bool syncpoint)
{
	msg->state = KMQ_MSG_TAKEN;
	kmq_queue_uncount(queue, msg);
	queue->total_gets++;
	if (syncpoint)
		queue->uncommitted_gets++;
	else
		kmq_queue_uncharge(queue, msg);
}

/**
 * kmq_take_off_locked - take a message off the queue
 * @queue: the queue, locked
 * @msg: message in the store; TAKEN afterwards
 * @syncpoint: it will be part of a unit of work
 */
static __always_inline void kmq_take_off_locked(struct kmq_queue *queue,
						struct kmq_msg *msg,
						bool syncpoint)
{
	kmq_store_del(&queue->store, msg);
	/* It is being offered, or is the getter's own. */
	if (unlikely(!list_empty(&msg->link))) {
		list_del_init(&msg->link);
		queue->locked -= msg->was_locked;
		queue->uncommitted_puts -= msg->own_put;
	}
	kmq_queue_count_got(queue, msg, syncpoint);
}

/* Can a message be in a row that is to be got by the time @until? */
static inline bool kmq_row_admits(const struct kmq_msg *msg, u64 until)
{
	return !msg->member && hlist_empty(&msg->marks) &&
	       !kmq_msg_expired(msg, until);
}

/* The message with which such a row goes on, or NULL. */
static inline struct kmq_msg *kmq_row_next(const struct kmq_msg *msg, u64 until)
{
	struct kmq_msg *next = kmq_store_plain_next(msg);

	return next && kmq_row_admits(next, until) ? next : NULL;
}

#endif /* KMQ_RUN_H */
