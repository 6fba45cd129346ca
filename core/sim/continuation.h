/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * Continues a simulation past its end, without new load or faults. Active faults remain, and
 * scheduled repairs still happen. It changes the simulation and its configuration, so both must be
 * a private copy.
 */

#include "sim/results/results.h"
#include "trace/fault-spans.h"

G_BEGIN_DECLS

typedef struct _QuoContinuation QuoContinuation;

QuoContinuation *quo_continuation_new (QuoSim *sim,
                                       QuoTime time_limit,
                                       guint64 n_events_max,
                                       const volatile gint *is_cancelled);
void quo_continuation_free (QuoContinuation *self);

QuoSim *quo_continuation_sim (QuoContinuation *self);
gboolean quo_continuation_advance (QuoContinuation *self, QuoTime until);
gboolean quo_continuation_is_exhausted (QuoContinuation *self);
QuoTime quo_continuation_last_repair (QuoContinuation *self);
void quo_continuation_repair (QuoContinuation *self, QuoTraceIndex *index, const GArray *spared);

QuoTime quo_sim_longest_timer (QuoSim *sim);
gboolean quo_fault_span_needs_repair (const QuoFaultSpan *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoContinuation, quo_continuation_free)

G_END_DECLS
