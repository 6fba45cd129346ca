/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "trace/votes.h"

#include "trace/flights.h"
#include "trace/lookup.h"
#include "trace/moment.h"
#include "trace/scan.h"

/* The votes of a candidacy are looked for among so many events. */
#define SEARCH_MAX 20000

static gboolean
has_meaning (QuoTraceIndex *index, const QuoRoleSpan *span, QuoMeaning meaning)
{
  const QuoDeclaration *declaration = quo_trace_declaration (quo_trace_index_trace (index));

  return span->role >= 0 && declaration->roles[span->role].meaning == meaning;
}

static gboolean
read_send (QuoTraceIndex *index, guint32 event, QuoFlight *ret_flight)
{
  return event != QUO_NO_EVENT
         && quo_trace_kind (quo_trace_index_trace (index), event) == QUO_EVENT_SEND
         && quo_trace_flight (index, event, ret_flight);
}

/**
 * quo_trace_requested_term:
 * @send: any event
 *
 * Returns: the term for which the message @send asks a node for its vote, or else -1
 */
gint64
quo_trace_requested_term (QuoTraceIndex *index, guint32 send)
{
  guint n_nodes = quo_trace_n_nodes (quo_trace_index_trace (index));
  QuoFlight flight;

  if (!read_send (index, send, &flight) || flight.is_reply
      || MAX (flight.from, flight.to) >= n_nodes)
    return -1;

  QuoRoleSpan span = quo_trace_index_span_at (index, flight.from, send + 1);

  return has_meaning (index, &span, QUO_MEANS_CANDIDATE) ? span.epoch : -1;
}

/**
 * quo_trace_find_win:
 * @event: an event of a candidate
 *
 * Returns: the event in which that candidacy makes it the leader, or %QUO_NO_EVENT
 */
guint32
quo_trace_find_win (QuoTraceIndex *index, guint32 event)
{
  QuoTrace *trace = quo_trace_index_trace (index);
  guint n = 0;
  const QuoRoleSpan *spans
    = quo_trace_index_spans (index, quo_trace_node (trace, event), quo_trace_length (trace), &n);
  guint next = quo_count_before (spans, n, sizeof *spans, event + 1);

  return next < n && has_meaning (index, &spans[next], QUO_MEANS_LEADER) ? spans[next].event
                                                                         : QUO_NO_EVENT;
}

/* Adds the requests for @term that had reached the sender of @refusal, unless it votes for itself. */
static void
add_rivals (GArray *sends, QuoTraceIndex *index, guint32 refusal, gint64 term)
{
  QuoTrace *trace = quo_trace_index_trace (index);
  guint voter = quo_trace_node (trace, refusal);
  QuoRoleSpan span = quo_trace_index_span_at (index, voter, refusal);

  if (span.epoch != term || has_meaning (index, &span, QUO_MEANS_CANDIDATE))
    return;
  quo_each_event (arrival, trace, QUO_EVENT_DELIVER, quo_trace_step (trace, span.event), refusal)
    if (arrival.node == voter && quo_trace_requested_term (index, arrival.cause) == term)
      g_array_append_val (sends, arrival.cause);
}

/* Whether @flight is sent in @step, or answers a message of that step. */
static gboolean
belongs_to_step (QuoTrace *trace, const QuoFlight *flight, guint32 step)
{
  guint32 asked = flight->is_reply ? quo_event_trigger (trace, flight->send) : QUO_NO_EVENT;
  gboolean is_answer = asked != QUO_NO_EVENT && quo_trace_node (trace, asked) == flight->to;

  return quo_trace_step (trace, is_answer ? asked : flight->send) == step;
}

/**
 * quo_trace_list_deciding_votes:
 * @request: the send of a request for a vote
 * @end: later events are ignored
 * @has_all_requests: whether a loser's own requests are listed
 *
 * A winner has the votes that made its majority. A loser has all replies, and the requests of the
 * rivals to which its refusers had given their votes.
 *
 * Returns: (element-type guint32) (transfer full): the sends that decide the candidacy of @request
 */
GArray *
quo_trace_list_deciding_votes (QuoTraceIndex *index,
                               guint32 request,
                               guint32 end,
                               gboolean has_all_requests)
{
  QuoTrace *trace = quo_trace_index_trace (index);
  GArray *sends = g_array_new (FALSE, FALSE, sizeof (guint32));
  guint n = 0;
  const QuoRoleSpan *spans
    = quo_trace_index_spans (index, quo_trace_node (trace, request), end, &n);
  guint next = quo_count_before (spans, n, sizeof *spans, request + 1);
  guint32 step = quo_trace_step (trace, request);
  guint32 decided = MIN (next < n ? spans[next].event + 1 : end, step + SEARCH_MAX);
  gboolean wins = quo_trace_find_win (index, request) < end;
  /* A node that only asks whether it could win does not enter a term. */
  gboolean is_new_term = next < 2 || spans[next - 1].epoch > spans[next - 2].epoch;
  QuoFlight flight;

  for (guint32 i = step; i < decided; i++)
    {
      if (!read_send (index, i, &flight) || !belongs_to_step (trace, &flight, step))
        continue;

      gboolean is_counted = flight.is_reply && !flight.is_refusal && flight.end < decided
                            && flight.fate == QUO_FLIGHT_DELIVERED;
      gboolean explains_defeat = !wins && (flight.is_reply || has_all_requests);

      if (is_counted || explains_defeat)
        g_array_append_val (sends, i);
      if (flight.is_refusal && !wins && is_new_term)
        add_rivals (sends, index, i, quo_trace_requested_term (index, request));
    }
  return sends;
}
