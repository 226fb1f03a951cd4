// SPDX-License-Identifier: GPL-2.0
/*
 * Units of work: what a connection has put and got and not yet committed.
 *
 * Guarded by the call lock of the connection.
 */
#include <linux/sched.h>
#include <linux/slab.h>
#include "engine/conn.h"
#include "engine/handle.h"
#include "engine/queue.h"
#include "engine/uow.h"

void kmq_uow_init(struct kmq_unit *uow)
{
	memset(uow, 0, sizeof(*uow));
	INIT_LIST_HEAD(&uow->queues);
	INIT_LIST_HEAD(&uow->deferred);
	INIT_LIST_HEAD(&uow->handles);
	INIT_LIST_HEAD(&uow->windows);
}

/**
 * kmq_uow_part - the part of a unit of work that concerns a queue
 * @uow: unit of work
 * @queue: queue
 *
 * Return: that part or NULL.
 */
struct kmq_uow_queue *kmq_uow_part(struct kmq_unit *uow,
				   const struct kmq_queue *queue)
{
	struct kmq_uow_queue *part;

	list_for_each_entry(part, &uow->queues, link)
		if (part->queue == queue) {
			/* Found at once the next time. */
			if (!list_is_first(&part->link, &uow->queues))
				list_move(&part->link, &uow->queues);
			return part;
		}
	return NULL;
}

static struct kmq_uow_queue *kmq_uow_part_alloc(void)
{
	struct kmq_uow_queue *part;

	part = kmalloc(sizeof(*part), GFP_KERNEL_ACCOUNT);
	if (!part)
		return NULL;
	part->claimed_count = 0;
	part->promised = 0;
	INIT_LIST_HEAD(&part->puts);
	INIT_LIST_HEAD(&part->gets);
	INIT_LIST_HEAD(&part->claimed);
	INIT_LIST_HEAD(&part->window_link);
	return part;
}

/**
 * kmq_uow_join - get ready to put to or get from a queue in a unit of work
 * @uow: unit of work
 * @queue: queue
 *
 * Does not open the unit: the call may still fail.
 *
 * Return: the part for that queue, or NULL for want of memory.
 */
struct kmq_uow_queue *kmq_uow_join(struct kmq_unit *uow,
				   struct kmq_queue *queue)
{
	struct kmq_uow_queue *part = kmq_uow_part(uow, queue);

	if (part)
		return part;
	part = xchg(&queue->spare_part, NULL) ?: kmq_uow_part_alloc();
	if (!part)
		return NULL;
	part->queue = kmq_queue_get(queue);
	list_add(&part->link, &uow->queues);
	return part;
}

static void kmq_uow_use(struct kmq_unit *uow, struct kmq_handle *handle)
{
	kmq_uow_open(uow);
	if (handle->in_uow)
		return;
	handle->in_uow = true;
	list_add(&handle->uow_link, &uow->handles);
}

/**
 * kmq_uow_use_put - a handle puts in the unit of work
 * @uow: unit of work, opened by this
 * @handle: handle; its group information is that from before the put
 *
 * Keeps what a back-out will restore (U-GRP-2, U-GRP-4).
 */
void kmq_uow_use_put(struct kmq_unit *uow, struct kmq_handle *handle)
{
	kmq_uow_use(uow, handle);
	if (handle->uow_put_saved)
		return;
	handle->uow_put_saved = true;
	handle->uow_put = handle->put;
}

/**
 * kmq_uow_use_removed - a handle gets in the unit of work
 * @uow: unit of work, opened by this
 * @handle: handle; its group information is that from before the get
 */
void kmq_uow_use_removed(struct kmq_unit *uow, struct kmq_handle *handle)
{
	kmq_uow_use(uow, handle);
	if (handle->uow_removed_saved)
		return;
	handle->uow_removed_saved = true;
	handle->uow_removed = handle->removed;
}

/**
 * kmq_uow_leave - a handle is closed: nothing to restore (U-GRP-5)
 * @handle: handle
 */
void kmq_uow_leave(struct kmq_handle *handle)
{
	struct kmq_unit *uow = &handle->conn->uow;

	if (handle->in_uow)
		list_del_init(&handle->uow_link);
	handle->in_uow = false;
	handle->uow_put_saved = false;
	handle->uow_removed_saved = false;
	if (uow->marked_handle == handle)
		uow->marked_handle = NULL;
	if (uow->kept_handle == handle)
		uow->kept_handle = NULL;
}

/**
 * kmq_uow_part_free - a unit of work has no more to do with a queue
 * @uow: unit of work
 * @part: part of it in which nothing is pending, and to which no window refers
 *
 * The queue keeps one empty part for the next unit.
 */
void kmq_uow_part_free(struct kmq_unit *uow, struct kmq_uow_queue *part)
{
	struct kmq_queue *queue = part->queue;

	list_del(&part->link);
	if (unlikely(!list_empty(&part->window_link)))
		kmq_window_left(uow, part);
	if (cmpxchg(&queue->spare_part, NULL, part))
		kfree(part);
	kmq_queue_put(queue);
}

/**
 * kmq_uow_defer - let messages appear when a unit of work ends, after all else
 * @uow: unit of work
 * @from: private unit in which they were put; empty afterwards
 * @stays: they appear also if @uow is backed out
 *
 * Needs no memory.
 */
void kmq_uow_defer(struct kmq_unit *uow, struct kmq_unit *from, bool stays)
{
	struct kmq_uow_queue *part;
	struct kmq_msg *msg;

	list_for_each_entry(part, &from->queues, link)
		list_for_each_entry(msg, &part->puts, link) {
			msg->stays = stays;
			cond_resched();
		}
	list_splice_tail_init(&from->queues, &uow->deferred);
}

/**
 * kmq_uow_merge - let one unit of work take over what another one holds
 * @uow: unit of work
 * @from: private unit of one call; empty afterwards
 *
 * Needs no memory.
 */
void kmq_uow_merge(struct kmq_unit *uow, struct kmq_unit *from)
{
	struct kmq_uow_queue *part, *next, *own;

	list_for_each_entry_safe(part, next, &from->queues, link) {
		own = kmq_uow_part(uow, part->queue);
		if (!own) {
			list_move(&part->link, &uow->queues);
			continue;
		}
		list_splice_tail_init(&part->puts, &own->puts);
		list_splice_tail_init(&part->gets, &own->gets);
		kmq_uow_part_free(from, part);
	}
	list_splice_tail_init(&from->deferred, &uow->deferred);
}

/**
 * kmq_uow_release - free what an ended unit of work may have left
 * @uow: unit of work in which nothing is pending
 */
void kmq_uow_release(struct kmq_unit *uow)
{
	struct kmq_uow_queue *part, *next;

	list_for_each_entry_safe(part, next, &uow->queues, link)
		kmq_uow_part_free(uow, part);
}
