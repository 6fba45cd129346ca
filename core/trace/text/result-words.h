/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The result of an operation in words. A value stays as it is, but a decision is translated. */

#include "trace/trace.h"

G_BEGIN_DECLS

const char *quo_result_words (QuoTrace *trace, gint64 result);
void quo_describe_result (QuoTrace *trace, gint64 result, gboolean is_read_value, GString *out);

G_END_DECLS
