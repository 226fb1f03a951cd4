// SPDX-License-Identifier: MIT
/*
 * Text is converted in two steps, to code points and from them, because
 * iconv() has one error for bytes that are no character and for a character
 * that the target lacks, and only the first is a failure (G-CNV-12).
 */
#include "charset.h"

#include <errno.h>
#include <iconv.h>

enum { EBCDIC = 1, DBCS = 2, UNICODE = 4 };
enum { UTF16_NORMAL, UTF16_REVERSED };
enum direction { DECODE, ENCODE };

#define LAST_CODE_POINT	0x10ffff
#define FIRST_TAG	0xe0000
#define LAST_TAG	0xe007f

/* G-CNV-9. Decoders that hold a character back (1255, 1258) do not fit in. */
static const struct charset {
	uint16_t ccsid;
	uint8_t flags;
	char name[13];
} sets[] = {
	[UTF16_NORMAL] = { 1200, UNICODE, "UTF-16BE" },
	[UTF16_REVERSED] = { 1200, UNICODE, "UTF-16LE" },
	{ 37, EBCDIC, "IBM037" },
	{ 273, EBCDIC, "IBM273" },
	{ 277, EBCDIC, "IBM277" },
	{ 278, EBCDIC, "IBM278" },
	{ 280, EBCDIC, "IBM280" },
	{ 284, EBCDIC, "IBM284" },
	{ 285, EBCDIC, "IBM285" },
	{ 297, EBCDIC, "IBM297" },
	{ 367, 0, "ASCII" },
	{ 420, EBCDIC, "IBM420" },
	{ 424, EBCDIC, "IBM424" },
	{ 437, 0, "IBM437" },
	{ 500, EBCDIC, "IBM500" },
	{ 813, 0, "ISO-8859-7" },
	{ 819, 0, "ISO-8859-1" },
	{ 850, 0, "IBM850" },
	{ 852, 0, "IBM852" },
	{ 855, 0, "IBM855" },
	{ 857, 0, "IBM857" },
	{ 858, 0, "IBM858" },
	{ 862, 0, "IBM862" },
	{ 864, 0, "IBM864" },
	{ 866, 0, "IBM866" },
	{ 869, 0, "IBM869" },
	{ 870, EBCDIC, "IBM870" },
	{ 871, EBCDIC, "IBM871" },
	{ 874, 0, "IBM874" },
	{ 875, EBCDIC, "IBM875" },
	{ 878, 0, "KOI8-R" },
	{ 912, 0, "ISO-8859-2" },
	{ 913, 0, "ISO-8859-3" },
	{ 914, 0, "ISO-8859-4" },
	{ 915, 0, "ISO-8859-5" },
	{ 916, 0, "ISO-8859-8" },
	{ 920, 0, "ISO-8859-9" },
	{ 921, 0, "ISO-8859-13" },
	{ 923, 0, "ISO-8859-15" },
	{ 930, EBCDIC | DBCS, "IBM930" },
	{ 932, DBCS, "IBM932" },
	{ 933, EBCDIC | DBCS, "IBM933" },
	{ 935, EBCDIC | DBCS, "IBM935" },
	{ 937, EBCDIC | DBCS, "IBM937" },
	{ 939, EBCDIC | DBCS, "IBM939" },
	{ 943, DBCS, "CP932" },
	{ 950, DBCS, "BIG5" },
	{ 954, DBCS, "EUC-JP" },
	{ 970, DBCS, "EUC-KR" },
	{ 1025, EBCDIC, "IBM1025" },
	{ 1026, EBCDIC, "IBM1026" },
	{ 1047, EBCDIC, "IBM1047" },
	{ 1051, 0, "HP-ROMAN8" },
	{ 1089, 0, "ISO-8859-6" },
	{ 1140, EBCDIC, "IBM1140" },
	{ 1141, EBCDIC, "IBM1141" },
	{ 1142, EBCDIC, "IBM1142" },
	{ 1143, EBCDIC, "IBM1143" },
	{ 1144, EBCDIC, "IBM1144" },
	{ 1145, EBCDIC, "IBM1145" },
	{ 1146, EBCDIC, "IBM1146" },
	{ 1147, EBCDIC, "IBM1147" },
	{ 1148, EBCDIC, "IBM1148" },
	{ 1149, EBCDIC, "IBM1149" },
	{ 1208, UNICODE, "UTF-8" },
	{ 1250, 0, "CP1250" },
	{ 1251, 0, "CP1251" },
	{ 1252, 0, "CP1252" },
	{ 1253, 0, "CP1253" },
	{ 1254, 0, "CP1254" },
	{ 1256, 0, "CP1256" },
	{ 1257, 0, "CP1257" },
	{ 1383, DBCS, "EUC-CN" },
	{ 1386, DBCS, "GBK" },
	{ 5026, EBCDIC | DBCS, "IBM930" },
	{ 5035, EBCDIC | DBCS, "IBM939" },
	{ 5050, DBCS, "EUC-JP" },
	{ 5346, 0, "CP1250" },
	{ 5347, 0, "CP1251" },
	{ 5348, 0, "CP1252" },
	{ 5349, 0, "CP1253" },
	{ 5350, 0, "CP1254" },
	{ 5352, 0, "CP1256" },
	{ 5353, 0, "CP1257" },
	{ 5488, DBCS | UNICODE, "GB18030" },
};

#define SETS	(sizeof(sets) / sizeof(sets[0]))

/*
 * Opening a descriptor may load a shared object, so one of each kind is kept.
 * A thread takes it out while it uses it: there is no lock for fork() to copy.
 */
static iconv_t spare[SETS][2];

static iconv_t coder_get(const struct charset *set, enum direction way)
{
	iconv_t cd = __atomic_exchange_n(&spare[set - sets][way], NULL,
					 __ATOMIC_ACQ_REL);

	if (cd)
		return cd;
	cd = way == DECODE ? iconv_open("WCHAR_T", set->name) :
			     iconv_open(set->name, "WCHAR_T");
	return cd == (iconv_t)-1 ? NULL : cd;
}

static void coder_put(const struct charset *set, enum direction way, iconv_t cd)
{
	if (!cd)
		return;
	iconv(cd, NULL, NULL, NULL, NULL);
	cd = __atomic_exchange_n(&spare[set - sets][way], cd, __ATOMIC_ACQ_REL);
	if (cd)
		iconv_close(cd);
}

bool kmq_charset_is_utf16(MQLONG ccsid)
{
	return ccsid == 1200 || ccsid == 13488 || ccsid == 17584;
}

static const struct charset *find(struct kmq_form form)
{
	if (kmq_charset_is_utf16(form.ccsid))
		return &sets[kmq_form_is_reversed(form) ? UTF16_REVERSED :
							  UTF16_NORMAL];
	for (size_t i = 0; i < SETS; i++)
		if (sets[i].ccsid == form.ccsid)
			return &sets[i];
	return NULL;
}

char kmq_charset_blank(MQLONG ccsid)
{
	const struct charset *set = find((struct kmq_form){ .ccsid = ccsid });

	if (!set || kmq_charset_is_utf16(ccsid))
		return 0;
	return set->flags & EBCDIC ? 0x40 : ' ';
}

/* One attempt at a text: what is left of it, and of the room for the result. */
struct pass {
	const struct charset *from, *to;
	iconv_t decoder, encoder;
	char *in, *out;
	size_t left, room;
};

/* Back to single bytes; false if there is no room to say so. */
static bool shift_in(struct pass *p)
{
	return iconv(p->encoder, NULL, NULL, &p->out, &p->room) != (size_t)-1;
}

static MQLONG encode(struct pass *p, wchar_t *points, size_t left)
{
	char *in = (char *)points;

	for (size_t i = 0; i < left / sizeof(*points); i++) {
		if ((uint32_t)points[i] > LAST_CODE_POINT)
			return MQRC_NOT_CONVERTED;
		/* iconv() drops the tags that a set lacks without an error. */
		if (points[i] >= FIRST_TAG && points[i] <= LAST_TAG &&
		    !(p->to->flags & UNICODE))
			points[i] = LAST_CODE_POINT;
	}
	while (iconv(p->encoder, &in, &left, &p->out, &p->room) == (size_t)-1) {
		if (errno == E2BIG || !shift_in(p) || !p->room)
			return MQRC_CONVERTED_MSG_TOO_BIG;
		*p->out++ = p->to->flags & EBCDIC ? 0x3f : 0x1a;
		p->room--;
		in += sizeof(*points);
		left -= sizeof(*points);
	}
	return MQRC_NONE;
}

static MQLONG recode(struct pass *p, bool is_cut)
{
	MQLONG reason;
	int err;

	do {
		wchar_t points[256];
		size_t room = sizeof(points), done;
		char *out = (char *)points;

		done = iconv(p->decoder, &p->in, &p->left, &out, &room);
		err = done == (size_t)-1 ? errno : 0;
		reason = encode(p, points, sizeof(points) - room);
	} while (!reason && err == E2BIG);
	if (reason || !err || (err == EINVAL && is_cut))
		return reason;
	return err == EINVAL && p->from->flags & DBCS ? MQRC_DBCS_ERROR :
							MQRC_NOT_CONVERTED;
}

/* A result must not end among double bytes, even if that costs a character. */
static MQLONG run(const struct pass *start, struct kmq_text *text)
{
	struct pass p = *start;
	MQLONG reason = recode(&p, text->is_cut);

	if (!shift_in(&p) &&
	    (!reason || reason == MQRC_CONVERTED_MSG_TOO_BIG)) {
		p = *start;
		iconv(p.decoder, NULL, NULL, NULL, NULL);
		iconv(p.encoder, NULL, NULL, NULL, NULL);
		p.room--;
		reason = recode(&p, text->is_cut);
		p.room++;
		shift_in(&p);
	}
	text->written = text->room - p.room;
	return reason;
}

/* A byte order mark overrules the encoding and is no part of the text. */
static bool take_mark(struct pass *p)
{
	if (p->left >= 2 && !memcmp(p->in, "\xfe\xff", 2))
		p->from = &sets[UTF16_NORMAL];
	else if (p->left >= 2 && !memcmp(p->in, "\xff\xfe", 2))
		p->from = &sets[UTF16_REVERSED];
	else
		return false;
	p->in += 2;
	p->left -= 2;
	return true;
}

MQLONG kmq_text_convert(struct kmq_text *text)
{
	struct pass p = {
		.from = find(text->from),
		.to = find(text->to),
		.in = (char *)text->in,
		.left = text->length,
		.out = text->out,
		.room = text->room,
	};
	MQLONG reason;

	text->written = 0;
	if (kmq_charset_is_utf16(text->from.ccsid) && !take_mark(&p) &&
	    !kmq_form_has_order(text->from))
		return MQRC_SOURCE_INTEGER_ENC_ERROR;
	if (kmq_charset_is_utf16(text->to.ccsid) &&
	    !kmq_form_has_order(text->to))
		return MQRC_TARGET_INTEGER_ENC_ERROR;
	p.decoder = p.from ? coder_get(p.from, DECODE) : NULL;
	if (!p.decoder)
		return MQRC_SOURCE_CCSID_ERROR;
	p.encoder = p.to ? coder_get(p.to, ENCODE) : NULL;
	reason = p.encoder ? run(&p, text) : MQRC_TARGET_CCSID_ERROR;
	coder_put(p.from, DECODE, p.decoder);
	coder_put(p.to, ENCODE, p.encoder);
	return reason;
}
