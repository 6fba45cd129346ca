/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The names by which filters and selectors know an event. */

#include "trace/trace.h"

G_BEGIN_DECLS

const char *quo_event_declared_id (QuoTrace *trace, const QuoEvent *event);
char *quo_event_printed_name (QuoTrace *trace, guint32 event);
char *quo_event_english_name (QuoTrace *trace, guint32 event);
gboolean quo_event_has_printed_name (QuoTrace *trace, guint32 event, GPatternSpec *pattern);
gboolean quo_trace_has_printed_name (QuoTrace *trace, GPatternSpec *pattern);

G_END_DECLS
