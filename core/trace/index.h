/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * What readers look up in a trace that the trace itself is not sorted by: rows of
 * equal height, messages that cross a moment, the roles of a node over time.
 *
 * A few bytes for each block of 64 events, and one entry for each change of role, fault and
 * operation: nothing is kept for a message. Only quo_trace_index_extend() changes an index.
 */

#include "trace/epoch-classes.h"
#include "trace/replay.h"

G_BEGIN_DECLS

#define QUO_N_EPOCH_CLASSES 5

/* Indices of the fields that views show of a node; -1 if there is no such field. */
typedef struct
{
  const QuoDeclaration *declaration;
  int role;
  int epoch;
  int deadline;
  int knows;
  int lamport;
  int stamp;
  int n_roles;
  const QuoEpochClasses *epoch_classes; /* NULL unless it belongs to an index */
} QuoFieldUses;

/* A node's role, life and epoch from an event until its next span. */
typedef struct
{
  guint32 event;
  gint16 role;
  guint8 life; /* QuoLife */
  gint64 epoch;
} QuoRoleSpan;

/* Whether @event is the arrival or loss of an additional copy of a message. */
static inline gboolean
quo_is_duplicate (QuoTrace *trace, guint32 event)
{
  QuoEventKind kind = quo_trace_kind (trace, event);
  guint32 send = quo_trace_cause (trace, event);

  return (kind == QUO_EVENT_DELIVER || kind == QUO_EVENT_LOSE) && send != QUO_NO_EVENT
         && quo_trace_kind (trace, send) == QUO_EVENT_SEND && quo_trace_peer (trace, send) != event;
}

void quo_field_uses_init (QuoFieldUses *self, const QuoDeclaration *declaration);
int quo_declaration_find_entry_epoch (const QuoDeclaration *declaration);
guint quo_field_uses_epoch_class (const QuoFieldUses *self, gint64 epoch);

typedef struct _QuoTraceIndex QuoTraceIndex;

QuoTraceIndex *quo_trace_index_new (QuoTrace *trace);
void quo_trace_index_free (QuoTraceIndex *self);
QuoTrace *quo_trace_index_trace (QuoTraceIndex *self);
const QuoFieldUses *quo_trace_index_uses (QuoTraceIndex *self);
guint32 quo_trace_index_invocation (QuoTraceIndex *self, guint client, gint64 serial);
void quo_trace_index_extend (QuoTraceIndex *self);
guint32 quo_trace_index_n_rows (QuoTraceIndex *self);
guint32 quo_trace_index_row (QuoTraceIndex *self, guint32 event);
guint32 quo_trace_index_row_event (QuoTraceIndex *self, guint32 row);
void quo_trace_index_crossing (QuoTraceIndex *self, guint32 event, GArray *ret_sends);
QuoTime quo_trace_index_typical_flight (QuoTraceIndex *self);
QuoTime quo_trace_index_longest_wait (QuoTraceIndex *self);
const guint32 *quo_trace_index_marks (QuoTraceIndex *self, QuoEventKind kind, guint *ret_n);
guint quo_trace_index_marks_until (QuoTraceIndex *self, QuoEventKind kind, QuoTime time);
const QuoRoleSpan *
quo_trace_index_spans (QuoTraceIndex *self, guint node, guint32 n_events, guint *ret_n);
QuoRoleSpan quo_trace_index_span_at (QuoTraceIndex *self, guint node, guint32 n_events);
gint64 quo_trace_index_led_epoch (QuoTraceIndex *self, guint32 n_events);
double quo_trace_index_lost_at (QuoTraceIndex *self, const QuoEvent *loss);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoTraceIndex, quo_trace_index_free)

G_END_DECLS
