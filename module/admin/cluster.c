// SPDX-License-Identifier: GPL-2.0
/*
 * Cluster queues (objects.md section 9): several instances under one name.
 *
 * Every queue manager of the module takes part in every cluster. The instances
 * of a cluster queue are the definitions of its name, at most one at each queue
 * manager, that have a cluster name or namelist: local queues, aliases, remote
 * definitions that lead to a transmission queue.
 */
#include <linux/atomic.h>
#include "admin/cluster.h"
#include "admin/qmgrs.h"
#include "common/limits.h"
#include "common/mqi.h"
#include "engine/names.h"
#include "engine/qmgr.h"
#include "engine/queue.h"

/* Counts changes of definitions that belong to a cluster. */
static atomic_t kmq_cluster_generation = ATOMIC_INIT(0);

/**
 * kmq_queue_is_clustered - does a queue belong to a cluster
 * @queue: queue; the names of its queue manager are not locked
 */
bool kmq_queue_is_clustered(const struct kmq_queue *queue)
{
	bool clustered;

	down_read(&queue->qmgr->names);
	clustered = kmq_is_clustered(&queue->attrs);
	up_read(&queue->qmgr->names);
	return clustered;
}

/**
 * kmq_clusters_changed - a definition that is clustered has come, gone or changed
 *
 * To be called after the change, with the names of its queue manager still
 * locked: who looks for the instances then finds what there is now.
 */
void kmq_clusters_changed(void)
{
	atomic_inc(&kmq_cluster_generation);
}

static int kmq_cluster_visit(struct kmq_qmgr *qmgr, void *arg)
{
	struct kmq_cluster_search *search = arg;
	struct kmq_queue *queue;

	down_read(&qmgr->names);
	queue = kmq_qmgr_find_locked(qmgr, search->name);
	if (queue && queue->type != MQQT_MODEL &&
	    kmq_is_clustered(&queue->attrs))
		search->found[search->count++] = kmq_queue_get(queue);
	up_read(&qmgr->names);
	return search->count >= search->limit;
}

/**
 * kmq_cluster_find_one - find an instance of a cluster queue
 * @name: name, blank padded
 *
 * Return: its definition, referenced, or NULL.
 */
struct kmq_queue *kmq_cluster_find_one(const u8 *name)
{
	struct kmq_cluster_search search = { .name = name, .limit = 1 };

	kmq_qmgrs_for_each(kmq_cluster_visit, &search);
	return search.count ? search.found[0] : NULL;
}

/**
 * kmq_clusters_generation - how often definitions in clusters have changed
 */
u32 kmq_clusters_generation(void)
{
	return atomic_read(&kmq_cluster_generation);
}

/**
 * kmq_cluster_find - find the instances of a cluster queue
 * @search: says which and how many, and gets them
 *
 * Return: kmq_clusters_generation() for which the result holds.
 */
u32 kmq_cluster_find(struct kmq_cluster_search *search)
{
	/* What changes from now on makes the result an old one. */
	u32 generation = atomic_read_acquire(&kmq_cluster_generation);

	kmq_qmgrs_for_each(kmq_cluster_visit, search);
	return generation;
}
