/* SPDX-License-Identifier: GPL-2.0 */
#ifndef KMQ_TOKEN_H
#define KMQ_TOKEN_H

#include <linux/types.h>
#include "engine/msg.h"

/* The token of a message on a queue, to user space, within an access window. */
#define kmq_token_put_user(token, msg, fault) do {			\
	u8 __user *_token = (token);					\
									\
	unsafe_put_user(cpu_to_be32(kmq_token_instance),		\
			(__be32 __user *)_token, fault);		\
	unsafe_put_user(cpu_to_be32((msg)->queue->uid),			\
			(__be32 __user *)(_token + 4), fault);		\
	unsafe_put_user(cpu_to_be64((msg)->key),			\
			(__be64 __user *)(_token + 8), fault);		\
} while (0)

/* Tells the tokens of this loading of the module from others. */
extern u32 kmq_token_instance;

void kmq_token_new_instance(void);
void kmq_token_make(u8 *token, u32 queue_uid, const struct kmq_msg *msg);
u64 kmq_token_key(const u8 *token, u32 queue_uid);

#endif /* KMQ_TOKEN_H */
