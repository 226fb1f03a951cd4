/* SPDX-License-Identifier: MIT */
/*
 * For tests of conversion: a kernel that has one message, again and again.
 */
#ifndef TESTS_CONVERT_FIXTURE_H
#define TESTS_CONVERT_FIXTURE_H

#include <stdlib.h>

#include "fake.h"

#define ROOM	8192
#define ACCEPT	MQGMO_ACCEPT_TRUNCATED_MSG

static struct message {
	const char *format;
	MQLONG ccsid, encoding, length;
	char data[ROOM];
} stored;

static MQLONG cc, rc, data_length, kernel_reason;
static char got[ROOM];
static MQGMO gmo;
static MQMD md;

static int kernel(int fd, unsigned int cmd, void *arg)
{
	struct kmq_get *g = arg;

	(void)fd;
	if (cmd != KMQ_IOC_GET)
		return FAKE_DEFAULT;
	memset(g->token, 0, sizeof(*g) - offsetof(struct kmq_get, token));
	g->md.ccsid = stored.ccsid;
	g->md.encoding = stored.encoding;
	memcpy(g->md.format, stored.format, 8);
	g->out_data_length = g->out_returned_length = stored.length;
	g->out_reason = kernel_reason;
	if (stored.length > g->length) {
		g->out_returned_length = g->length;
		g->out_reason = g->options & ACCEPT ? 2079 : 2080;
	}
	g->out_comp_code = !!g->out_reason;
	memcpy((void *)(uintptr_t)g->data, stored.data, g->out_returned_length);
	return 0;
}

/* The buffer is just as long as it is said to be, for the sanitizer. */
static void get(MQLONG ccsid, MQLONG encoding, MQLONG room, MQLONG options)
{
	static MQHCONN hconn;
	static MQHOBJ hobj;
	char *buffer = memset(malloc(room), '#', room);

	if (!hconn) {
		fake_start();
		hconn = fake_conn(MQCNO_NONE);
		hobj = fake_open(hconn, ALL_OPEN);
	}
	fake_hook = kernel;
	md = (MQMD){ MQMD_DEFAULT };
	md.CodedCharSetId = ccsid;
	md.Encoding = encoding;
	gmo = (MQGMO){ MQGMO_DEFAULT };
	gmo.Version = MQGMO_VERSION_3;
	gmo.Options = MQGMO_CONVERT | options;
	MQGET(hconn, hobj, &md, &gmo, room, buffer, &data_length, &cc, &rc);
	memcpy(got, buffer, room);
	free(buffer);
}

static bool came_as(const struct message *m)
{
	return md.CodedCharSetId == m->ccsid && md.Encoding == m->encoding &&
	       data_length == m->length &&
	       !memcmp(got, m->data, gmo.ReturnedLength);
}

#define CAME(reason, message)			\
	do {					\
		RESULT(!!(reason), reason);	\
		CHECK(came_as(&(message)));	\
	} while (0)

#endif
