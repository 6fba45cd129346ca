/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/anchor.h"

#include "answer/concurrency.h"
#include "answer/problems.h"
#include "base/each.h"

/* Returns whether @event lies in the period, and is added. */
static gboolean
add_event (QuoAnchor *self, QuoTrace *trace, guint32 event, QuoTime from, QuoTime to)
{
  if (event >= quo_trace_length (trace) || quo_trace_time (trace, event) < from
      || (to > 0 && quo_trace_time (trace, event) > to))
    return FALSE;
  g_assert (self->n_events < QUO_ANCHOR_MAX);
  self->events[self->n_events++] = event;
  return TRUE;
}

/* Returns the other of two concurrent events, or the event in which a client gets the result that
 * @finding is about, or QUO_NO_EVENT. */
static guint32
find_counterpart (const QuoFinding *finding, QuoRun *run)
{
  if (finding->kind == &quo_kind_concurrent && finding->evidence->len > 0)
    return g_array_index (finding->evidence, guint32, 0);

  g_autoptr (QuoProblems) problems = quo_problems_new_for_model (run, NULL, -1);
  QuoTrace *trace = quo_run_trace (run);
  guint32 call
    = quo_trace_kind (trace, finding->event) == QUO_EVENT_INVOKE ? finding->event : QUO_NO_EVENT;

  for (guint i = 0; call == QUO_NO_EVENT && i < quo_problems_count (problems); i++)
    if (quo_problems_nth (problems, i)->event == finding->event)
      call = quo_problems_nth (problems, i)->invoke;
  return call != QUO_NO_EVENT ? quo_trace_peer (trace, call) : QUO_NO_EVENT;
}

/* Returns the outcome and then the rest of the subject, the latest first, from @from to @to or, if that
 * is 0, to the end. An outcome without an event gives way to the worst harm that has one.
 * Without any, the headline's supplement is the outcome. */
QuoAnchor
quo_answer_find_anchor (const QuoAnswer *self, QuoRun *run, QuoTime from, QuoTime to)
{
  QuoTrace *trace = quo_run_trace (run);
  QuoAnchor anchor = { 0 };
  g_autoptr (GArray) subject = quo_subject_list_events (&self->subject);
  const QuoFinding *outcome
    = from > 0 || to > 0 ? quo_answer_find_in_period (self, run, from, to) : self->subject.outcome;

  quo_each (const QuoFinding, other, self->findings)
    if ((outcome == NULL || outcome->event == QUO_NO_EVENT) && self->asked == NULL
        && quo_finding_is_bad (other))
      outcome = other;
  if (outcome == NULL && quo_answer_states (self, self->subject.supplement))
    outcome = self->subject.supplement;
  anchor.has_outcome = outcome != NULL && add_event (&anchor, trace, outcome->event, from, to);
  if (anchor.has_outcome)
    add_event (&anchor, trace, find_counterpart (outcome, run), from, to);
  /* A wait begins with its event. */
  anchor.is_beginning = !anchor.has_outcome || outcome->kind->rank == QUO_CLASS_LIVENESS;
  for (guint i = subject->len; i-- > 0;)
    add_event (&anchor, trace, g_array_index (subject, guint32, i), from, to);
  return anchor;
}
