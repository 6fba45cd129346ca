/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Data that a trace keeps for display only. It counts towards neither the digest nor the limits
 * of a run, so it may depend on the user's language. */

#include "contract/card-spec.h"
#include "contract/late-writes.h"
#include "trace/trace.h"

G_BEGIN_DECLS

/* A random fault. Events show only the combined effect of all active faults. */
typedef struct
{
  QuoTime end;    /* or QUO_TIME_NEVER */
  guint8 sides[]; /* of each node, 0 or 1, if the fault is a partition */
} QuoStrike;

void quo_trace_put_violation_text (QuoTrace *self, const char *text);
const char *quo_trace_violation_text (QuoTrace *self, const QuoEvent *violation);
void quo_trace_mark_read (QuoTrace *self, guint client, gint64 serial);
gboolean quo_trace_is_read (QuoTrace *self, guint client, gint64 serial);
void quo_trace_mark_void (QuoTrace *self, guint32 index);
gboolean quo_trace_is_void (QuoTrace *self, guint32 index);
void quo_trace_mark_delayed (QuoTrace *self, guint32 send);
gboolean quo_trace_has_delays (QuoTrace *self);
gboolean quo_trace_is_delayed (QuoTrace *self, guint32 send);
void quo_trace_mark_easing (QuoTrace *self);
gboolean quo_trace_is_easing (QuoTrace *self, guint32 index);
void quo_trace_mark_strike (QuoTrace *self, QuoTime end, const guint32 *sides);
const QuoStrike *quo_trace_strike (QuoTrace *self, guint32 index);
void quo_trace_set_step_length (QuoTrace *self, QuoTime step);
QuoTime quo_trace_step_length (QuoTrace *self);
char *quo_trace_time_text (QuoTrace *self, QuoTime time, int n_digits);
const QuoPoll *quo_trace_polls (QuoTrace *self, guint *ret_n);
const GArray *quo_trace_late_writes (QuoTrace *self);

G_END_DECLS
