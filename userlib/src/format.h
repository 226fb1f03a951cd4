/* SPDX-License-Identifier: MIT */
/*
 * The formats that the library converts itself.
 */
#ifndef KMQ_FORMAT_H
#define KMQ_FORMAT_H

#include "field.h"

/**
 * struct kmq_part - a header of a message, or the data behind the last one
 * @format: its format, in ASCII
 * @form: its form
 * @form_at: where the result has its Encoding and CodedCharSetId; 0: nowhere
 */
struct kmq_part {
	char format[MQ_FORMAT_LENGTH];
	struct kmq_form form;
	size_t form_at;
};

struct kmq_format;

/* The built-in format of a blank padded name, or NULL. */
const struct kmq_format *kmq_format_find(const char *name);

/* Convert one part. A header fills in @next; others take all that is left. */
void kmq_format_convert(const struct kmq_format *format, struct kmq_walk *w,
			struct kmq_part *next);

#endif
