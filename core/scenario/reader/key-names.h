/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The keys of workloads are x, y, z, k4, k5 and so on. "key-names" gives them other names. */

#include "scenario/reader/reader-private.h"

G_BEGIN_DECLS

#define QUO_KEY_NAMES "key-names"

gboolean quo_reader_key_names (QuoReader *reader);
const char *quo_workload_find_key (const QuoJson *root, const char *name);

G_END_DECLS
