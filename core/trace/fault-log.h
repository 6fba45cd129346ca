/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* How the index pairs faults with their ends. It is private to core/sim. */

#include "base/map.h"
#include "trace/fault-spans.h"

G_BEGIN_DECLS

typedef struct _QuoLoggedFault QuoLoggedFault;

struct _QuoLoggedFault
{
  QuoFaultSpan span;
  const QuoLoggedFault *outer; /* the latest span that was open when this one began */
};

typedef struct
{
  QuoTrace *trace;
  GPtrArray *all;      /* QuoLoggedFault */
  GPtrArray *blocking; /* the open partitions, isolations and cuts */
  QuoMap latest;       /* by kind and target */
  QuoMap by_event;
  guint kinds;       /* that occur */
  guint n_announced; /* announcements that have been read */
  QuoEvent event;    /* that is being added */
} QuoFaultLog;

void quo_trace_announce_fault (QuoTrace *self, QuoFaultSpan fault);

void quo_fault_log_init (QuoFaultLog *self, QuoTrace *trace);
void quo_fault_log_clear (QuoFaultLog *self);
void quo_fault_log_add (QuoFaultLog *self, guint32 event, QuoEventKind kind);
QuoFaultSpan *quo_fault_log_of_message (const QuoFaultLog *self, QuoFaultKind kind, guint32 send);

const QuoFaultLog *quo_trace_index_fault_log (QuoTraceIndex *self);
const QuoFaultSpan *quo_trace_cut_at (QuoTraceIndex *index, guint from, guint to, guint32 event);
const QuoFaultSpan *quo_trace_loss_at (QuoTraceIndex *index, guint from, guint to, guint32 event);

G_END_DECLS
