/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "story/figure/reasons-harm.h"

#include "answer/observe/kinds.h"
#include "base/each.h"
#include "run/index.h"
#include "run/service.h"
#include "trace/scan.h"

/* Returns the call of the write that the verdict orders after the value which @read returned. */
static guint32
find_missed_write (const QuoVerdict *verdict, QuoRun *run, guint32 read)
{
  const QuoOperations *operations = quo_history_operations (quo_run_history (run));

  for (guint32 i = 0; i < verdict->n_edges; i++)
    if (verdict->edges[i].kind == QUO_EDGE_RW
        && operations->kind[verdict->edges[i].from] == QUO_OPERATION_READ)
      return operations->call_event[verdict->edges[i].from] == read
               ? operations->call_event[verdict->edges[i].to]
               : QUO_NO_EVENT;
  return QUO_NO_EVENT;
}

static void
read_finding (QuoHarm *self, const QuoFinding *finding, QuoRun *run)
{
  gboolean is_loss = finding->kind == &quo_kind_lost_write && finding->evidence->len > 0;
  guint32 operation = is_loss ? g_array_index (finding->evidence, guint32, 0) : finding->event;
  QuoTraceCall call;
  QuoFlight flight;

  self->finding = finding;
  self->event = finding->event;
  if (quo_trace_call (quo_run_index (run), operation, &call))
    self->call = call.call;
  if (finding->verdict != NULL)
    self->write = find_missed_write (finding->verdict, run, self->call);
  if (quo_trace_flight (quo_run_index (run), finding->cause_event, &flight)
      && (flight.fate == QUO_FLIGHT_LOST || flight.send > self->write))
    self->message = flight.end;
}

/* The first operation that is not served after the first fault of the cause stands for all. */
static void
find_unserved (QuoHarm *self, const QuoAnswerCause *cause, QuoRun *run)
{
  guint32 from = QUO_NO_EVENT;

  quo_each (const QuoCauseMember, member, cause->members)
    from = MIN (from, member->event);
  quo_each_call (call, quo_run_trace (run), 0)
    if ((from == QUO_NO_EVENT || call.end > from)
        && quo_run_classify_call (run, &call) != QUO_CALL_SERVED)
      {
        self->call = call.call;
        self->event = call.end != QUO_NO_EVENT ? call.end : call.call;
        return;
      }
  self->event = cause->decision;
}

/* If the cause is one fault of the network, and that loses only one message before the deciding
 * step, it acts through that loss. */
static guint32
find_only_loss (const QuoAnswerCause *cause, QuoRun *run)
{
  QuoTraceIndex *index = quo_run_index (run);
  guint32 found = QUO_NO_EVENT;
  QuoFlight flight;

  if (cause->members->len != 1 || cause->decision == QUO_NO_EVENT)
    return QUO_NO_EVENT;

  const QuoCauseMember *member = &g_array_index (cause->members, QuoCauseMember, 0);

  quo_each_event (loss, quo_run_trace (run), QUO_EVENT_LOSE, 0, cause->decision)
    {
      const QuoFaultSpan *fault = quo_trace_flight (index, loss.index, &flight)
                                    ? quo_trace_obstacle (index, &flight)
                                    : NULL;

      if (fault == NULL
          || member->event != (fault->kind == QUO_FAULT_DROP ? fault->end : fault->begin))
        continue;
      if (found != QUO_NO_EVENT || member->is_chance || (fault->kind & QUO_FAULTS_STOPPING) != 0)
        return QUO_NO_EVENT;
      found = loss.index;
    }
  return found;
}

/**
 * quo_answer_harm:
 * @finding: (nullable): the one that a picture is about
 * @run: a run with a trace
 *
 * Returns: the harm of @finding if that is bad, and otherwise of the operations that failed
 */
QuoHarm
quo_answer_harm (const QuoAnswer *answer, const QuoFinding *finding, QuoRun *run)
{
  QuoHarm self = { NULL, NULL, QUO_NO_EVENT, QUO_NO_EVENT, QUO_NO_EVENT, QUO_NO_EVENT };
  const QuoAnswerCause *cause = answer->cause;

  if (finding != NULL && quo_finding_is_bad (finding))
    {
      read_finding (&self, finding, run);
      self.cause = finding == answer->main ? cause : NULL;
    }
  else if (cause != NULL && cause->finding == NULL)
    {
      find_unserved (&self, cause, run);
      self.cause = cause;
    }
  if (self.cause != NULL && self.message == QUO_NO_EVENT)
    self.message = find_only_loss (self.cause, run);
  return self;
}

/* Returns the harm in the story's period, which a hidden verdict must not reveal. */
QuoHarm
quo_story_harm (const QuoStory *story)
{
  const QuoAnswer *answer = story->answer;
  const QuoFinding *finding
    = story->finding != NULL || answer->asked != NULL ? story->finding : answer->main;
  QuoHarm harm = quo_answer_harm (answer, finding, story->run);

  if (story->hides_verdict || harm.event < story->first || harm.event >= story->end)
    return (QuoHarm){ NULL, NULL, QUO_NO_EVENT, QUO_NO_EVENT, QUO_NO_EVENT, QUO_NO_EVENT };
  return harm;
}

/* Whether a read misses a write because the message that announced it to the replica was lost. The
 * messages of a program are opaque, so that is not known of them. */
gboolean
quo_harm_is_missed_message (const QuoHarm *self, QuoRun *run)
{
  QuoTrace *trace = quo_run_trace (run);

  return self->finding != NULL && self->write != QUO_NO_EVENT && self->message != QUO_NO_EVENT
         && self->message == self->finding->cause_event
         && quo_trace_kind (trace, self->message) == QUO_EVENT_LOSE
         && !quo_trace_declaration (trace)->has_programs;
}
