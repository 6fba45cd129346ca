/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/causality.h"

#include "run/traits.h"

/* A walk over more events than this would hold up a frame. */
#define WALK_MAX 5000000

/* Whether @first is in the past of @last, which comes later in the trace. An event
 * is in the past when its participant's events up to a later one are known there;
 * causes have smaller indices, so one walk backwards meets each after all that
 * follows from it. */
static gboolean
leads_to (QuoTrace *trace, guint32 first, guint32 last)
{
  guint n = quo_trace_n_nodes (trace) + quo_trace_n_clients (trace);
  g_autofree guint32 *known = g_new0 (guint32, n); /* past: indices below it */
  guint node = quo_trace_node (trace, last);

  if (node < n)
    known[node] = last + 1;
  for (guint32 i = last + 1; i > first; i--)
    {
      guint32 event = i - 1;
      guint32 cause = quo_trace_cause (trace, event);

      node = quo_trace_node (trace, event);
      if (event != last && (node >= n || event >= known[node]))
        continue;
      if (event == first)
        return TRUE;
      if (cause == QUO_NO_EVENT || cause < first)
        continue;
      if (cause == first)
        return TRUE;
      node = quo_trace_node (trace, cause);
      if (node < n)
        known[node] = MAX (known[node], cause + 1);
    }
  return FALSE;
}

/**
 * quo_causality_compare:
 * @a: an event
 * @b: another
 *
 * An event comes before another when it is earlier on the same participant, is the
 * other's cause, or comes before one that does.
 *
 * Complexity: O(distance between the two in the trace)
 * Source: Lamport 1978, section "The partial ordering"
 *
 * Returns: how @a stands to @b
 */
QuoCausality
quo_causality_compare (QuoTrace *trace, guint32 a, guint32 b)
{
  g_return_val_if_fail (trace != NULL, QUO_CAUSALITY_UNKNOWN);
  g_return_val_if_fail (MAX (a, b) < quo_trace_length (trace),
                        QUO_CAUSALITY_UNKNOWN);

  if (a == b)
    return QUO_CAUSALITY_EQUAL;
  if (MAX (a, b) - MIN (a, b) > WALK_MAX)
    return QUO_CAUSALITY_UNKNOWN;
  if (!leads_to (trace, MIN (a, b), MAX (a, b)))
    return QUO_CAUSALITY_CONCURRENT;
  return a < b ? QUO_CAUSALITY_BEFORE : QUO_CAUSALITY_AFTER;
}

/* Returns the call of the operation that @event begins or ends. */
static guint32
call_of (QuoTrace *trace, guint32 event)
{
  guint client = quo_trace_node (trace, event);

  if (quo_trace_kind (trace, event) == QUO_EVENT_INVOKE)
    return event;
  if (quo_trace_kind (trace, event) != QUO_EVENT_RETURN)
    return QUO_NO_EVENT;
  for (guint32 i = event; i > 0; i--)
    if (quo_trace_node (trace, i - 1) == client
        && quo_trace_kind (trace, i - 1) == QUO_EVENT_INVOKE
        && quo_trace_peer (trace, i - 1) == event)
      return i - 1;
  return QUO_NO_EVENT;
}

/**
 * quo_causality_in_run:
 * @run: must have a trace
 *
 * As quo_causality_compare(), but never calls two events of a recording concurrent. A recording
 * lacks the messages between its servers, so the absence of a causal path proves nothing.
 */
QuoCausality
quo_causality_in_run (QuoRun *run, guint32 a, guint32 b)
{
  QuoCausality order = quo_causality_compare (quo_run_trace (run), a, b);

  return order == QUO_CAUSALITY_CONCURRENT && quo_run_has_unobserved_messages (run)
           ? QUO_CAUSALITY_UNRECORDED
           : order;
}

/**
 * quo_causality_request:
 * @event: the call or the return of an operation
 *
 * Returns: the first message in which the client asked for it, or %QUO_NO_EVENT
 */
guint32
quo_causality_request (QuoTrace *trace, guint32 event)
{
  g_return_val_if_fail (trace != NULL, QUO_NO_EVENT);
  g_return_val_if_fail (event < quo_trace_length (trace), QUO_NO_EVENT);

  guint32 call = call_of (trace, event);

  /* It is sent in the same step. */
  if (call == QUO_NO_EVENT || call + 1 >= quo_trace_length (trace)
      || quo_trace_kind (trace, call + 1) != QUO_EVENT_SEND
      || quo_trace_cause (trace, call + 1) != call)
    return QUO_NO_EVENT;
  return call + 1;
}

/**
 * quo_causality_answer:
 * @event: the call or the return of an operation
 *
 * Returns: the message that ended it, or %QUO_NO_EVENT
 */
guint32
quo_causality_answer (QuoTrace *trace, guint32 event)
{
  g_return_val_if_fail (trace != NULL, QUO_NO_EVENT);
  g_return_val_if_fail (event < quo_trace_length (trace), QUO_NO_EVENT);

  if (quo_trace_kind (trace, event) == QUO_EVENT_INVOKE)
    event = quo_trace_peer (trace, event);
  /* Between the two may stand an answer that is not the one it asked for. */
  for (guint i = 0; i < 3 && event != QUO_NO_EVENT; i++)
    {
      if (quo_trace_kind (trace, event) == QUO_EVENT_SEND)
        return event;
      event = quo_trace_cause (trace, event);
    }
  return event != QUO_NO_EVENT && quo_trace_kind (trace, event) == QUO_EVENT_SEND
           ? event
           : QUO_NO_EVENT;
}
