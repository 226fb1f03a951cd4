// SPDX-License-Identifier: GPL-2.0
/*
 * The state of a queue manager, and how connections and waiters learn of it.
 */
#include <linux/sched.h>
#include "engine/conn.h"
#include "engine/names.h"
#include "engine/qmgr.h"
#include "engine/queue.h"
#include "engine/queue_lock.h"
#include "engine/state.h"

/* End waits that the state of the queue manager does not allow. */
static void kmq_qmgr_tell_locked(struct kmq_queue *queue)
{
	u32 state = READ_ONCE(queue->qmgr->state);

	if (state == KMQ_QMGR_STOPPING)
		kmq_waiters_cancel_locked(queue, KMQ_CANCEL_STOPPING);
	else if (state == KMQ_QMGR_QUIESCING)
		kmq_waiters_cancel_locked(queue, KMQ_CANCEL_QUIESCING);
}

/**
 * kmq_qmgr_set_state - run, quiesce or stop
 * @qmgr: queue manager
 * @state: KMQ_QMGR_*
 *
 * Who begins to wait at a queue that has been visited sees the state.
 */
void kmq_qmgr_set_state(struct kmq_qmgr *qmgr, u32 state)
{
	struct kmq_queue *queue = NULL;

	down_write(&qmgr->names);
	WRITE_ONCE(qmgr->state, state);
	kmq_qmgr_changed(qmgr);
	up_write(&qmgr->names);
	kmq_conns_tell_state(qmgr);

	/* Somebody may set another one meanwhile. If it runs, no queue is touched. */
	while (READ_ONCE(qmgr->state) != KMQ_QMGR_RUNNING) {
		queue = kmq_qmgr_following(qmgr, queue);
		if (!queue)
			return;
		kmq_queue_lock(queue);
		kmq_qmgr_tell_locked(queue);
		mutex_unlock(&queue->lock);
		cond_resched();
	}
	if (queue)
		kmq_queue_put(queue);
}
