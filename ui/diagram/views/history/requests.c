/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The requests of the workloads echo, unique-ids and kafka. No consistency model applies to them,
 * so the run's history omits them, and the history view reads them from the trace. */

#include "diagram/views/history/requests.h"

#include "run/index.h"
#include "trace/text/describe.h"
#include "trace/text/result-words.h"

static QuoOperationOutcome
outcome_of (const QuoEvent *end)
{
  if (end->what == QUO_STATUS_OK)
    return QUO_OUTCOME_OK;

  return end->what == QUO_STATUS_FAILED ? QUO_OUTCOME_REFUSED : QUO_OUTCOME_UNKNOWN;
}

/* Returns a history for drawing only. Each request is a transaction without parts. */
QuoHistory *
quo_requests_history_new (QuoTrace *trace)
{
  QuoHistory *history = quo_history_new (quo_trace_names (trace));
  guint n_nodes = quo_trace_n_nodes (trace);
  g_autofree guint32 *open = g_new0 (guint32, quo_trace_n_clients (trace));
  guint32 rank = 0;
  char buffer[32];

  for (guint i = 0; i < quo_trace_n_clients (trace); i++)
    quo_history_add_process (history, quo_trace_label (trace, n_nodes + i, buffer));
  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      QuoEventKind kind = quo_trace_kind (trace, i);
      QuoEvent event;

      if (kind != QUO_EVENT_INVOKE && kind != QUO_EVENT_RETURN)
        continue;
      quo_trace_read (trace, i, &event);

      guint client = event.node - n_nodes;

      if (kind == QUO_EVENT_INVOKE)
        {
          QuoCall call = { .process = client,
                           .kind = QUO_OPERATION_TRANSACTION,
                           .rank = rank++,
                           .time = event.time,
                           .event = i };

          open[client] = quo_history_call (history, &call);
          continue;
        }

      QuoReturn end = { .outcome = outcome_of (&event), .time = event.time, .event = i };

      if (end.outcome != QUO_OUTCOME_UNKNOWN)
        end.rank = rank++;
      quo_history_return (history, open[client], &end);
    }

  return history;
}

/* Appends the request that @event invokes and its result, as in "send 7 (key 3) → 0". */
void
quo_requests_describe (QuoRun *run, guint32 event, GString *out)
{
  QuoTrace *trace = quo_run_trace (run);
  QuoTraceCall call;
  QuoEvent invoke;

  quo_trace_read (trace, event, &invoke);
  quo_describe_event (trace, &invoke, out);
  if (quo_trace_call (quo_run_index (run), event, &call) && call.status == QUO_STATUS_OK
      && call.result != 0)
    quo_describe_result (trace, call.result, call.kind == QUO_OP_READ,
                         g_string_append (out, " → "));
}
