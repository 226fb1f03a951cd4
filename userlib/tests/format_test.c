// SPDX-License-Identifier: MIT
/*
 * MQGMO_CONVERT of structures. Each message is written twice, as a mainframe
 * has it and as we do; the fields of headers are read from spec/structs.csv.
 */
#include <iconv.h>

#include <cmqcfc.h>

#include "convert_fixture.h"

static struct message host, ours, *m;

static void number(uint64_t value, int size)
{
	for (int i = 0; i < size; i++)
		m->data[m->length++] =
			value >> 8 * (m == &ours ? i : size - 1 - i);
}

#define LONGS(...)						\
	do {							\
		const MQLONG v[] = { __VA_ARGS__ };		\
								\
		for (size_t k = 0; k < sizeof(v) / 4; k++)	\
			number(v[k], 4);			\
	} while (0)

static void bytes(int value, int size)
{
	memset(m->data + m->length, value, size);
	m->length += size;
}

static void chars(const char *text, size_t size)
{
	iconv_t cd = iconv_open(m == &ours ? "UTF-8" : "IBM500", "UTF-8");
	char *in = (char *)text, *out = m->data + m->length;
	size_t left = strlen(text);

	bytes(m == &ours ? ' ' : 0x40, size);
	iconv(cd, &in, &left, &out, &size);
	iconv_close(cd);
}

static void set(int at, MQLONG value)
{
	MQLONG length = m->length;

	m->length = at;
	number(value, 4);
	m->length = length;
}

/* A header as the table has it, of which @more bytes are yet to come. */
static void header(const char *name, int version, int more, const char *next)
{
	char line[300], of[40], field[40], type[40], id[4] = "";
	FILE *f = fopen("spec/structs.csv", "r");
	int start = m->length, size;
	bool reserved = !strcmp(name, "MQCIH") || !strcmp(name, "MQIIH");
	bool has_length = false;

	memcpy(id, name + 2, 3);
	while (fgets(line, sizeof(line), f)) {
		if (sscanf(line, "%39[^,],%*d,%39[^,(],%39[^,],%*d,%d", of,
			   field, type, &size) != 4 || strcmp(of, name))
			continue;
		has_length |= !strcmp(field, "StrucLength");
		if (!strcmp(field, "StrucId"))
			chars(id, 4);
		else if (!strcmp(field, "Version"))
			LONGS(version);
		else if (!strcmp(field, "Encoding") && !reserved)
			LONGS(m->encoding);
		else if (!strcmp(field, "CodedCharSetId") && !reserved)
			LONGS(m->ccsid);
		else if (!strcmp(field, "Format"))
			chars(next, 8);
		else if (!strcmp(type, "MQMD1"))
			header(type, 1, 0, next);
		else if (!strcmp(type, "MQLONG"))
			LONGS(m->length - start);
		else if (strstr(type, "CHAR"))
			chars(size > 2 ? "éx" : "x", size);
		else
			bytes(0xc1, size);
	}
	fclose(f);
	if (has_length)
		set(start + 8, m->length - start + more);
}

static void pcf(void)
{
	int e = m == &ours ? 2 : 1;	/* bytes of an é */

	LONGS(MQCFT_EVENT, 36, 1, 44, 1, 1, 0, 0, 9);
	LONGS(MQCFT_GROUP, 16, 1, 2, MQCFT_INTEGER, 16, 2, 77);
	LONGS(MQCFT_STRING, 20 + 4 * e, 3, m->ccsid, 3 * e);
	chars("ééé", 3 * e);
	bytes(0, e);
	LONGS(MQCFT_STRING_LIST, 24 + 4 * e, 4, 0, 2, 2 * e);
	chars("a", 2 * e);
	chars("éé", 2 * e);
	LONGS(MQCFT_INTEGER64, 24, 5, 0);
	number(0x0102030405060708, 8);
	LONGS(MQCFT_INTEGER64_LIST, 24, 6, 1);
	number(9, 8);
	LONGS(MQCFT_INTEGER_LIST, 24, 7, 2, 10, 11);
	LONGS(MQCFT_INTEGER_FILTER, 20, 8, 2, 12);
	LONGS(MQCFT_STRING_FILTER, 28, 9, 2, 0, 4);
	chars("abcd", 4);
	LONGS(MQCFT_BYTE_STRING, 20, 10, 4);
	bytes(0xc1, 4);
	LONGS(MQCFT_BYTE_STRING_FILTER, 24, 11, 2, 4);
	bytes(0xc1, 4);
}

static void every_header(void)
{
	int e = m == &ours ? 2 : 1, at;

	header("MQDLH", 1, 0, MQFMT_XMIT_Q_HEADER);
	header("MQXQH", 1, 0, MQFMT_DIST_HEADER);
	header("MQDH", 1, 124, MQFMT_MD_EXTENSION);
	m->length -= 16;
	LONGS(MQPMRF_MSG_ID | MQPMRF_FEEDBACK, 1, 48, 144);
	chars("Q", 48);
	chars("QM", 48);
	bytes(0xc1, 24);
	LONGS(5);
	header("MQMDE", 2, 0, MQFMT_RF_HEADER);
	header("MQRFH", 1, 4 * e, MQFMT_RF_HEADER_2);
	chars("éééé", 4 * e);
	header("MQRFH2", 2, 8, MQFMT_RF_HEADER_2);
	LONGS(4);
	bytes('<', 4);
	header("MQRFH2", 2, 8, MQFMT_REF_MSG_HEADER);
	set(m->length - 4, 1200);
	LONGS(4);
	number('<', 2);
	number('>', 2);
	header("MQRMH", 1, 8, MQFMT_WORK_INFO_HEADER);
	m->length -= 44;
	LONGS(4, 112, 0, 0, 0, 0, 4, 108, 1, 2, 3);
	chars("destfrom", 8);
	header("MQWIH", 1, 0, MQFMT_CICS);
	header("MQCIH", 2, 0, MQFMT_IMS);
	header("MQIIH", 1, 0, MQFMT_EMBEDDED_PCF);
	at = m->length;
	chars("EPH", 4);
	LONGS(1, 0, m->encoding, m->ccsid);
	chars(MQFMT_TRIGGER, 8);
	LONGS(0);
	pcf();
	set(at + 8, m->length - at);
	header("MQTM", 1, 0, NULL);
}

static void make(const char *format, void (*write)(void))
{
	host = (struct message){ format, 500, MQENC_S390, 0, "" };
	ours = (struct message){ format, 1208, MQENC_REVERSED, 0, "" };
	m = &ours;
	write();
	m = &host;
	write();
	stored = host;
	m = &stored;
}

static void get_ours(MQLONG room, MQLONG options)
{
	get(ours.ccsid, ours.encoding, room, options);
}

/* G-CNV-5, G-CNV-8, G-CNV-9, G-CNV-10 */
static void chain(void)
{
	make(MQFMT_DEAD_LETTER_HEADER, every_header);
	get_ours(ours.length, 0);
	CAME(0, ours);
	get_ours(ours.length - 1, 0);
	CAME(2120, host);
	for (MQLONG room = 1; room < ours.length; room++) {
		get_ours(room, ACCEPT);
		RESULT(1, 2079);
	}
	make(MQFMT_EVENT, pcf);
	get_ours(ROOM, 0);
	CAME(0, ours);
	stored.length--;
	get_ours(ROOM, 0);
	CAME(2110, stored);
}

static void dead_text(void)
{
	header("MQDLH", 1, 0, MQFMT_STRING);
	chars("text", 4);
}

/* G-CNV-6, G-CNV-7, G-CNV-8 */
static void one_header(void)
{
	static const MQLONG bad[] = { 0x110, 0x131, 0x511 };

	make(MQFMT_DEAD_LETTER_HEADER, dead_text);
	get_ours(7, ACCEPT);
	BYTES("DLH \0\0\0", got, 7);
	get(1200, MQENC_NORMAL, ROOM, 0);
	CAME(2115, stored);
	memset(stored.data + offsetof(MQDLH, PutDate), 0x51, 8);
	get_ours(ROOM, 0);
	CAME(2190, stored);
	stored.data[0]++;
	get_ours(ROOM, 0);
	CAME(2110, stored);
	stored = ours;
	get(host.ccsid, host.encoding, ROOM, 0);
	CAME(0, host);
	for (int i = 0; i < 3; i++) {
		stored = host;
		get(1208, bad[i], ROOM, 0);
		CAME(2116 + i, stored);
		stored.encoding = bad[i];
		get_ours(ROOM, 0);
		CAME(2112 + i, stored);
	}
}

static void dead_bytes(void)
{
	header("MQDLH", 1, 0, MQFMT_NONE);
	set(offsetof(MQDLH, Encoding), MQENC_S390);
	set(offsetof(MQDLH, CodedCharSetId), m == &ours ? 500 : MQCCSI_INHERIT);
	bytes(0xc1, 4);
}

static void ims_bytes(void)
{
	header("MQIIH", 1, 0, MQFMT_NONE);
	bytes(0xc1, 4);
}

/* G-CNV-10 */
static void partly(void)
{
	make(MQFMT_DEAD_LETTER_HEADER, dead_bytes);
	get_ours(ROOM, 0);
	CAME(2110, ours);
	make(MQFMT_IMS, ims_bytes);
	get_ours(ROOM, 0);
	CAME(2110, host);
}

static void growing_header(void)
{
	int e = m == &ours ? 2 : 1;

	header("MQRFH", 1, 4 * e, MQFMT_NONE);
	chars("éééé", 4 * e);
	bytes(0xc1, 8);
}

/* G-CNV-7: converted headers do not push out data that cannot be converted. */
static void partly_without_room(void)
{
	make(MQFMT_RF_HEADER, growing_header);
	get_ours(host.length, ACCEPT);
	CAME(2110, host);
	get_ours(host.length, 0);
	CAME(2120, host);
}

static void spoil(void)
{
	static const MQLONG odd[] = {
		0, 1, 6, -1, -2, INT32_MAX, INT32_MIN, 939, 943, 1200, 1208,
	};

	for (int n = 1 + rand() % 4; n; n--)
		set(rand() % stored.length & ~3,
		    rand() % 2 ? odd[rand() % 11] : rand() >> rand() % 31);
}

/* G-CNV-7: whatever the message is, it comes converted or untouched. */
static void garbage(void)
{
	static const MQLONG sets[] = { 1208, 37, 939, 943, 1200, 5488, 500 };

	srand(1);
	for (int i = 0; i < 30000; i++) {
		MQLONG ccsid = sets[rand() % 7], room;

		if (i == 0)
			make(MQFMT_DEAD_LETTER_HEADER, every_header);
		if (i == 5000)
			make(MQFMT_PCF, pcf);
		stored = host;
		spoil();
		if (i >= 20000) {
			stored.format = MQFMT_STRING;
			stored.ccsid = sets[rand() % 7];
			stored.length = 1 + rand() % 12;
			for (int k = 0; k < stored.length; k++)
				stored.data[k] = rand();
		}
		room = rand() % (2 * stored.length);
		get(ccsid, MQENC_REVERSED, room, rand() % 4 ? ACCEPT : 0);
		INT(!!rc, cc);
		CHECK(gmo.ReturnedLength >= 0 && gmo.ReturnedLength <= room);
		if (md.Encoding == MQENC_REVERSED)
			INT(ccsid, md.CodedCharSetId);
		else
			CHECK(rc && came_as(&stored));
	}
}

int main(void)
{
	static const struct test tests[] = {
		TEST(chain),
		TEST(one_header),
		TEST(partly),
		TEST(partly_without_room),
		TEST(garbage),
	};

	return RUN(tests);
}
