/* SPDX-License-Identifier: GPL-2.0 */
#ifndef KMQ_EDIT_H
#define KMQ_EDIT_H

#include <linux/kmq.h>
#include "admin/attr.h"

struct kmq_qmgr;

/**
 * struct kmq_definer - to whom a new queue belongs, unless that is given
 * @uid: who defines it
 * @gid: the group of those who may administer its queue manager
 */
struct kmq_definer {
	u32 uid;
	u32 gid;
};

u32 kmq_admin_define_queue(struct kmq_qmgr *qmgr, struct kmq_define *cmd,
			   const struct kmq_attr_given *given,
			   const struct kmq_definer *definer);
u32 kmq_admin_alter_queue(struct kmq_qmgr *qmgr, struct kmq_define *cmd,
			  const struct kmq_attr_given *given);

#endif /* KMQ_EDIT_H */
