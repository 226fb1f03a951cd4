// SPDX-License-Identifier: GPL-2.0
/*
 * Control: queue managers are made and removed.
 */
#include <linux/mutex.h>
#include "admin/definition.h"
#include "admin/dev.h"
#include "admin/qmgrs.h"
#include "admin/relied.h"
#include "calls/control.h"
#include "calls/report.h"
#include "calls/trigger.h"
#include "common/mqi.h"
#include "engine/qmgr.h"

/* One is made or removed at a time; outside of the list and all below. */
static DEFINE_MUTEX(kmq_qmgrs_change);

static u32 kmq_qmgrs_create_locked(const u8 *name, kgid_t gid)
{
	struct kmq_qmgr *qmgr = kmq_qmgr_alloc(name);
	u32 reason;

	if (!qmgr)
		return MQRC_STORAGE_NOT_AVAILABLE;
	qmgr->report_expired = kmq_report_expired;
	qmgr->trigger = kmq_trigger_claimed;
	reason = kmq_qmgrs_add(qmgr);
	if (reason)
		goto put_qmgr;
	reason = MQRC_STORAGE_NOT_AVAILABLE;
	if (kmq_relied_add_qmgr(qmgr->name, &qmgr->attrs))
		goto unlist;
	if (!kmq_dev_qmgr_add(qmgr, gid))
		return MQRC_NONE;
	kmq_relied_drop_qmgr(qmgr->name, &qmgr->attrs);
unlist:
	kmq_qmgrs_del(qmgr);
put_qmgr:
	kmq_qmgr_put(qmgr);
	return reason;
}

/**
 * kmq_qmgrs_create - make a queue manager and its nodes
 * @name: name, blank padded
 * @gid: group of those who may connect and administer
 *
 * Return: 0 or the reason.
 */
u32 kmq_qmgrs_create(const u8 *name, kgid_t gid)
{
	u32 reason;

	if (!kmq_name_is_valid(name))
		return MQRCCF_OBJECT_NAME_ERROR;
	mutex_lock(&kmq_qmgrs_change);
	reason = kmq_qmgrs_create_locked(name, gid);
	mutex_unlock(&kmq_qmgrs_change);
	return reason;
}

/*
 * Nobody has a node open, nobody can open one any more. The list does not stay
 * locked: its queues can have much on them, and be busy with it.
 */
static void kmq_qmgrs_remove(struct kmq_qmgr *qmgr)
{
	lockdep_assert_held(&kmq_qmgrs_change);
	kmq_qmgrs_del(qmgr);
	kmq_admin_remove_all(qmgr);
	kmq_relied_drop_qmgr(qmgr->name, &qmgr->attrs);
	kmq_dev_qmgr_del(qmgr);
	kmq_qmgr_put(qmgr);
}

/**
 * kmq_qmgrs_delete - remove a queue manager with its queues and messages
 * @name: name, blank padded
 *
 * Return: 0 or the reason.
 */
u32 kmq_qmgrs_delete(const u8 *name)
{
	u32 reason = MQRC_Q_MGR_NAME_ERROR;
	struct kmq_qmgr *qmgr;

	mutex_lock(&kmq_qmgrs_change);
	qmgr = kmq_qmgrs_get(name);
	if (qmgr) {
		reason = kmq_dev_qmgr_end(qmgr) ? MQRC_NONE : MQRCCF_OBJECT_OPEN;
		if (!reason)
			kmq_qmgrs_remove(qmgr);
		kmq_qmgr_put(qmgr);
	}
	mutex_unlock(&kmq_qmgrs_change);
	return reason;
}

static int kmq_qmgrs_pick(struct kmq_qmgr *qmgr, void *first)
{
	*(struct kmq_qmgr **)first = qmgr;
	return 1;
}

/**
 * kmq_qmgrs_delete_all - remove all queue managers, as the module is unloaded
 */
void kmq_qmgrs_delete_all(void)
{
	struct kmq_qmgr *qmgr;

	mutex_lock(&kmq_qmgrs_change);
	while (kmq_qmgrs_for_each(kmq_qmgrs_pick, &qmgr))
		kmq_qmgrs_remove(qmgr);
	mutex_unlock(&kmq_qmgrs_change);
}
