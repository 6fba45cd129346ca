/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/outstanding.h"

#include "run/index.h"
#include "trace/flights.h"
#include "trace/scan.h"

#define LISTED_MAX   4
#define SEARCHED_MAX 1000000

typedef struct
{
  QuoTrace *trace;
  QuoTraceIndex *index;
  guint node;       /* whose timer it is */
  guint32 set, end; /* the events of the wait */
  GArray *events;
} OutstandingSearch;

static void
add (OutstandingSearch *self, guint32 event)
{
  if (event != QUO_NO_EVENT && self->events->len < LISTED_MAX)
    g_array_append_val (self->events, event);
}

/* Returns the last crash or pause of @node that overlaps the wait after @since, or QUO_NO_EVENT. */
static guint32
find_stop (const OutstandingSearch *self, guint node, guint32 since)
{
  guint n = 0;
  const QuoFaultSpan *const *faults = quo_trace_faults (self->index, &n);

  while (n-- > 0)
    {
      gboolean is_stop = faults[n]->node == node && (faults[n]->kind & QUO_FAULTS_STOPPING) != 0;

      if (is_stop && faults[n]->begin < self->end && faults[n]->end > since)
        return faults[n]->begin;
    }
  return QUO_NO_EVENT;
}

/* Follows the requests of the step that set the timer, through replies, relays and disk writes. */
static void
follow_requests (OutstandingSearch *self)
{
  g_auto (QuoMap) effects = { 0 };
  g_auto (QuoMap) debts = { 0 }; /* by node: the delivery of a request that it has not answered */
  QuoFlight flight;

  quo_map_set (&effects, self->set, TRUE);
  for (guint32 i = self->set + 1; i < self->end; i++)
    {
      QuoEventKind kind = quo_trace_kind (self->trace, i);
      /* A client's timeouts send the same request again, whereas a node's begin something new. */
      gboolean is_new_work = kind == QUO_EVENT_TIMEOUT
                             && quo_trace_node (self->trace, i) < quo_trace_n_nodes (self->trace);

      if (is_new_work || !quo_map_contains (&effects, quo_trace_cause (self->trace, i)))
        continue;

      gboolean is_message = quo_trace_flight (self->index, i, &flight);

      if (is_message && flight.is_reply && flight.from == self->node)
        continue;
      quo_map_set (&effects, i, TRUE);
      if (!is_message)
        continue;
      if (kind == QUO_EVENT_LOSE || flight.end >= self->end)
        add (self, i);
      if (kind == QUO_EVENT_DELIVER && !flight.is_reply)
        quo_map_set (&debts, flight.to, i);
      else if (kind == QUO_EVENT_SEND && flight.is_reply)
        quo_map_set (&debts, flight.from, 0);
    }
  for (guint node = 0; node < quo_trace_n_nodes (self->trace); node++)
    if (quo_map_get (&debts, node) != 0)
      add (self, find_stop (self, node, (guint32) quo_map_get (&debts, node)));
}

/* A timer that a message has set, such as an election timer, measures the silence since then. */
static void
follow_silence (OutstandingSearch *self)
{
  QuoFlight last, next;

  if (!quo_trace_flight (self->index, quo_trace_trigger (self->trace, self->set), &last))
    return;
  add (self, find_stop (self, last.from, self->set));
  quo_each_event (send, self->trace, QUO_EVENT_SEND, last.send + 1, self->end)
    {
      gboolean is_on_link = (send.node == last.from && send.to == last.to)
                            || (send.node == last.to && send.to == last.from);

      if (self->events->len > 0)
        return;
      if (!is_on_link || !quo_trace_flight (self->index, send.index, &next))
        continue;
      if (next.end >= self->end || next.fate == QUO_FLIGHT_LOST)
        add (self, next.end < self->end ? next.end : next.send);
    }
}

static int
compare_latest_first (gconstpointer a, gconstpointer b)
{
  guint32 one = *(const guint32 *) a, other = *(const guint32 *) b;

  return (one < other) - (one > other);
}

/**
 * quo_run_list_outstanding:
 * @timeout: an event that has a cause
 *
 * Returns: (transfer full) (element-type guint32): a few events, the latest first. Each is the loss of
 *   a message, the send of one that was not yet delivered, or the stop of a node that owed one.
 */
GArray *
quo_run_list_outstanding (QuoRun *run, guint32 timeout)
{
  QuoTrace *trace = quo_run_trace (run);
  OutstandingSearch self = { trace,
                             quo_run_index (run),
                             quo_trace_node (trace, timeout),
                             quo_trace_cause (trace, timeout),
                             timeout,
                             g_array_new (FALSE, FALSE, sizeof (guint32)) };

  g_assert (self.set < self.end);
  if (self.end - self.set > SEARCHED_MAX)
    return self.events;
  follow_requests (&self);
  if (self.events->len == 0)
    follow_silence (&self);
  g_array_sort (self.events, compare_latest_first);
  return self.events;
}
