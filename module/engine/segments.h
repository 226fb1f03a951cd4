/* SPDX-License-Identifier: GPL-2.0 */
#ifndef KMQ_SEGMENTS_H
#define KMQ_SEGMENTS_H

#include "engine/group.h"

struct kmq_msg *kmq_segment_next(const struct kmq_msg *msg);
void kmq_segments_advance(const struct kmq_group *group,
			  struct kmq_segments *segments);
void kmq_segments_changed(const struct kmq_group *group,
			  struct kmq_segments *segments, s32 offset,
			  bool arrived);
bool kmq_segments_lead_over(const struct kmq_segments *segments,
			    const struct kmq_member *item);
void kmq_segments_check_regular(struct kmq_msg *msg);

#endif /* KMQ_SEGMENTS_H */
