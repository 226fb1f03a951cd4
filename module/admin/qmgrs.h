/* SPDX-License-Identifier: GPL-2.0 */
#ifndef KMQ_QMGRS_H
#define KMQ_QMGRS_H

#include <linux/types.h>

struct kmq_qmgr;

struct kmq_qmgr *kmq_qmgrs_get(const u8 *name);
int kmq_qmgrs_for_each(int (*visit)(struct kmq_qmgr *qmgr, void *arg),
		       void *arg);
u32 kmq_qmgrs_add(struct kmq_qmgr *qmgr);
void kmq_qmgrs_del(struct kmq_qmgr *qmgr);

#endif /* KMQ_QMGRS_H */
