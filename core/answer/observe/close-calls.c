/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/observe/close-calls.h"

#include "run/index.h"
#include "trace/scan.h"

/* Returns whether @event brings a row to a log or a store, because of the message @ret_flight. */
static gboolean
is_replication (QuoRun *run, guint32 event, QuoFlight *ret_flight)
{
  QuoTrace *trace = quo_run_trace (run);
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  guint32 fields = quo_field_bit (quo_declaration_find_use (declaration, QUO_USE_STORE))
                   | quo_field_bit (quo_declaration_find_use (declaration, QUO_USE_LOG));
  QuoChangeReader reader;
  QuoChange change;

  quo_trace_changes (trace, event, &reader);
  while (quo_change_reader_next_of (&reader, fields, &change))
    if (change.kind == QUO_CHANGE_ROW)
      return quo_trace_flight (quo_run_index (run), quo_trace_trigger (trace, event), ret_flight)
             && MAX (ret_flight->from, ret_flight->to) < quo_trace_n_nodes (trace);
  return FALSE;
}

static gboolean
is_read_at (QuoRun *run, guint32 event, guint node)
{
  QuoFlight request;
  QuoTraceCall call;

  return quo_trace_kind (quo_run_trace (run), event) == QUO_EVENT_DELIVER
         && quo_trace_flight (quo_run_index (run), event, &request) && request.is_request
         && request.to == node && quo_trace_call (quo_run_index (run), request.operation, &call)
         && call.kind == QUO_OP_READ;
}

static const QuoFaultSpan *
find_obstacle (QuoRun *run, guint32 event, const QuoFlight *flight)
{
  const QuoFaultSpan *fault = quo_trace_fault_of (quo_run_index (run), event);
  gboolean is_obstacle = fault != NULL && fault->begin == event
                         && (fault->kind & (QUO_FAULT_CRASH | QUO_FAULTS_BLOCKING)) != 0
                         && quo_fault_span_affects (fault, flight->from, flight->to);

  return is_obstacle ? fault : NULL;
}

/* Completes @call if a read or a fault would have come first, had its message taken twice as long. */
static gboolean
find_deadline (QuoRun *run, QuoCloseCall *call)
{
  QuoTrace *trace = quo_run_trace (run);
  const QuoFlight *flight = &call->flight;

  for (guint32 i = flight->end + 1; i < quo_trace_length (trace); i++)
    {
      call->margin = quo_trace_time (trace, i) - flight->ended;
      if (call->margin >= flight->ended - flight->sent)
        break;
      call->fault = find_obstacle (run, i, flight);
      if (call->fault != NULL || is_read_at (run, i, flight->to))
        return TRUE;
    }
  return FALSE;
}

static int
compare_margins (gconstpointer one, gconstpointer other)
{
  const QuoCloseCall *a = one, *b = other;

  return (a->margin > b->margin) - (a->margin < b->margin);
}

/* Returns: (transfer full) (element-type QuoCloseCall): at most @n_max, the closest first */
GArray *
quo_run_close_calls (QuoRun *run, guint n_max)
{
  GArray *calls = g_array_new (FALSE, FALSE, sizeof (QuoCloseCall));
  guint32 previous = QUO_NO_EVENT;
  QuoCloseCall call;

  for (guint32 i = 0; i < quo_run_n_events (run); i++)
    {
      if (!is_replication (run, i, &call.flight) || call.flight.end == previous)
        continue;
      previous = call.flight.end;
      if (find_deadline (run, &call))
        g_array_append_val (calls, call);
    }
  g_array_sort (calls, compare_margins);
  return g_array_set_size (calls, MIN (calls->len, n_max));
}
