/* SPDX-License-Identifier: GPL-2.0 */
#ifndef KMQ_QUEUE_FILE_H
#define KMQ_QUEUE_FILE_H

#include <linux/fs.h>

struct file *kmq_queue_file_get(int fd);

#endif /* KMQ_QUEUE_FILE_H */
