/* SPDX-License-Identifier: GPL-2.0 */
#ifndef KMQ_SEARCH_H
#define KMQ_SEARCH_H

#include <linux/types.h>
#include "engine/complete.h"
#include "engine/msg.h"
#include "engine/store.h"

struct kmq_handle;

/**
 * struct kmq_search - which message a get wants
 * @flags: KMQ_WANT_*
 * @min_level: KMQ_LEVEL_* that the surroundings of the message must have
 * @need_flags: MQMF_* bits it must have
 * @from: smallest key that will do; 0: from the start of the queue
 * @msg_id: with KMQ_WANT_MSG_ID, not null
 * @correl_id: with KMQ_WANT_CORREL_ID, not null
 * @group_id: with KMQ_WANT_GROUP_ID, not null
 * @seq: with KMQ_WANT_SEQ
 * @offset: with KMQ_WANT_OFFSET
 * @report: with KMQ_WANT_KIND: whether it must be a report message or must not
 * @token_key: with KMQ_WANT_KEY: the order key
 * @unmarked_for: with KMQ_WANT_UNMARKED: handle whose marks exclude
 *
 * All conditions must hold. The order of candidates is always that of the
 * keys; what is indexed decides only how fast the first one is found.
 */
struct kmq_search {
	u32 flags;
	u32 min_level;
	u32 need_flags;
	s32 seq;
	s32 offset;
	bool report;
	u64 from;
	u64 token_key;
	const u8 *msg_id;
	const u8 *correl_id;
	const u8 *group_id;
	struct kmq_handle *unmarked_for;
};

#define KMQ_WANT_MSG_ID		BIT(0)
#define KMQ_WANT_CORREL_ID	BIT(1)
#define KMQ_WANT_GROUP_ID	BIT(2)
#define KMQ_WANT_SEQ		BIT(3)
#define KMQ_WANT_OFFSET		BIT(4)
#define KMQ_WANT_KEY		BIT(5)	/* exactly this message */
#define KMQ_WANT_HEAD		BIT(6)	/* sequence 1 and offset 0 */
#define KMQ_WANT_WHOLE		BIT(7)	/* first of a whole logical message */
#define KMQ_WANT_UNMARKED	BIT(8)	/* without a mark of the handle */
#define KMQ_WANT_NO_CO_OP	BIT(9)	/* without a co-operative mark */
#define KMQ_WANT_KIND		BIT(10)	/* a report, or no report (M-SEG-11) */

#define KMQ_WANT_NUMBERS (KMQ_WANT_SEQ | KMQ_WANT_OFFSET)
#define KMQ_WANT_KEYED	(KMQ_WANT_MSG_ID | KMQ_WANT_CORREL_ID | \
			 KMQ_WANT_GROUP_ID | KMQ_WANT_KEY)

/* Does any message meet the conditions? */
static inline bool kmq_search_is_any(const struct kmq_search *want)
{
	return !(want->flags | want->min_level | want->need_flags | want->from);
}

/* Can a question of that kind be answered without much ado? */
static inline bool kmq_store_is_ready(const struct kmq_store *store, u32 flags)
{
	return !(flags & KMQ_WANT_MSG_ID) || kmq_store_has_msg_ids(store) ||
	       store->count <= KMQ_AT_ONCE;
}

bool kmq_search_scan(struct kmq_store *store, const struct kmq_search *want,
		     u32 steps);

/**
 * kmq_search_prepare - do some of what has to be done before a search
 * @store: the store
 * @want: conditions
 * @steps: how many messages may be dealt with
 *
 * Return: true if nothing is left.
 */
static __always_inline bool kmq_search_prepare(struct kmq_store *store,
					       const struct kmq_search *want,
					       u32 steps)
{
	if (unlikely(!kmq_store_is_ready(store, want->flags)) &&
	    !kmq_store_index_msg_ids(store, KMQ_AT_ONCE))
		return false;
	if (unlikely(want->flags & KMQ_WANT_NUMBERS) &&
	    !(want->flags & KMQ_WANT_KEYED) &&
	    !kmq_search_scan(store, want, steps))
		return false;
	return likely(!want->min_level) || list_empty(&store->unsettled) ||
	       kmq_groups_settle(store, steps);
}

struct kmq_msg *kmq_search_indexes(struct kmq_store *store,
				   const struct kmq_search *want);
bool kmq_search_complete(const struct kmq_search *want,
			 const struct kmq_msg *msg);
bool kmq_search_fits(const struct kmq_search *want, const struct kmq_msg *msg);
bool kmq_search_accepts(struct kmq_store *store, const struct kmq_search *want,
			struct kmq_msg *msg);

/**
 * kmq_search_first - find the first candidate
 * @store: the store
 * @want: conditions
 *
 * Return: the message with the smallest key, or NULL. It may have expired.
 */
static __always_inline struct kmq_msg *
kmq_search_first(struct kmq_store *store, const struct kmq_search *want)
{
	/* Most stores use one class, and all of its messages are heads. */
	if (store->filled & ~BIT(KMQ_CLASS_PLAIN) || want->from ||
	    (want->flags & ~KMQ_WANT_HEAD) | want->min_level | want->need_flags)
		return kmq_search_indexes(store, want);
	return rb_entry_safe(store->order[KMQ_CLASS_PLAIN].first,
			     struct kmq_msg, order_node);
}

#endif /* KMQ_SEARCH_H */
