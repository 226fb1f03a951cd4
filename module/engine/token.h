/* SPDX-License-Identifier: GPL-2.0 */
#ifndef KMQ_TOKEN_H
#define KMQ_TOKEN_H

#include <linux/types.h>
#include "common/compat.h"
#include "engine/msg.h"

/* Tells the tokens of this loading of the module from others. */
extern u32 kmq_token_instance;

void kmq_token_new_instance(void);
u64 kmq_token_key(const u8 *token, u32 queue_uid);

/**
 * kmq_token_make - the token of a message
 * @token: KMQ_TOKEN_LEN bytes
 * @queue_uid: number of its queue
 * @msg: message
 */
static __always_inline void kmq_token_make(u8 *token, u32 queue_uid,
					   const struct kmq_msg *msg)
{
	put_unaligned_be64((u64)kmq_token_instance << 32 | queue_uid, token);
	put_unaligned_be64(msg->key, token + 8);
}

#endif /* KMQ_TOKEN_H */
