/* SPDX-License-Identifier: GPL-2.0 */
#ifndef KMQ_DISPLAY_H
#define KMQ_DISPLAY_H

#include <linux/kmq.h>

struct kmq_qmgr;

int kmq_display_handles(struct kmq_qmgr *qmgr, struct kmq_handles *cmd,
			struct kmq_handle_info *infos, bool all);
int kmq_display_conns(struct kmq_qmgr *qmgr, struct kmq_conns *cmd,
		      struct kmq_conn_info *infos, bool all);

#endif /* KMQ_DISPLAY_H */
