// SPDX-License-Identifier: GPL-2.0
/*
 * Message tokens (M-ID-9): a number of this load of the module, a number of the
 * queue, and the order key. The key finds the message without an index.
 */
#include <linux/random.h>
#include "common/compat.h"
#include "engine/token.h"

u32 kmq_token_instance;

void kmq_token_new_instance(void)
{
	kmq_token_instance = get_random_u32() | 1;
}

/**
 * kmq_token_key - the order key a token stands for
 * @token: KMQ_TOKEN_LEN bytes
 * @queue_uid: number of the queue it is looked for on
 *
 * Return: the key, or 0, which no message has, if it is not from that queue.
 */
u64 kmq_token_key(const u8 *token, u32 queue_uid)
{
	if (get_unaligned_be32(token) != kmq_token_instance ||
	    get_unaligned_be32(token + 4) != queue_uid)
		return 0;
	return get_unaligned_be64(token + 8);
}
