/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "story/figure/shape.h"

#include "answer/observe/kinds.h"
#include "answer/observe/suspects.h"
#include "answer/problems.h"
#include "base/each.h"
#include "check/search/stale-reads.h"
#include "run/index.h"
#include "run/service.h"
#include "story/figure/divergence.h"
#include "trace/scan.h"

typedef struct
{
  const QuoStory *story;
  QuoTrace *trace;
  QuoTraceIndex *index;
  const QuoFinding *harm; /* or NULL */
  guint32 first, end;
} ShapeSearch;

/* As in the answer, a wait lasts from a call until its client's next success of that kind: a read,
 * or else a write. */
typedef struct
{
  guint32 call;
  QuoTime duration;
  gboolean is_open;
  gboolean is_served; /* by its first operation */
} VictimWait;

typedef struct
{
  const QuoFaultSpan *const *faults;
  guint n_faults;
  guint next;       /* the first that had not ended at @previous */
  guint32 previous; /* a call */
} FaultCursor;

/* Returns the answer's cause, unless the story is about another violation or model. */
const QuoAnswerCause *
quo_shape_cause (const QuoStory *story)
{
  const QuoAnswer *answer = story->answer;
  gboolean has_subject
    = answer->asked != NULL || (story->finding != NULL && quo_finding_is_bad (story->finding));

  return !has_subject || story->finding == answer->main ? answer->subject.cause : NULL;
}

static gboolean
is_in_range (const ShapeSearch *self, const QuoFaultSpan *fault)
{
  return fault != NULL && fault->kind != QUO_FAULT_BREAKER && fault->begin < self->end
         && fault->end >= self->first;
}

/* Returns the fault that the trace itself links to the harm, or NULL. */
static const QuoFaultSpan *
find_observed_fault (const ShapeSearch *self)
{
  guint32 event = self->harm != NULL ? self->harm->cause_event : QUO_NO_EVENT;
  const QuoFaultSpan *fault = quo_trace_fault_of (self->index, event);
  QuoFlight flight;

  if (fault == NULL && quo_trace_flight (self->index, event, &flight))
    fault = quo_trace_obstacle (self->index, &flight);
  return is_in_range (self, fault) ? fault : NULL;
}

/* Returns the last fault in the range that the answer blames, or NULL. Of an action that has several
 * effects, only the first counts. */
static const QuoFaultSpan *
find_trigger (const ShapeSearch *self)
{
  const QuoAnswerCause *cause = quo_shape_cause (self->story);
  const QuoFaultSpan *last = NULL;

  if (cause == NULL)
    return find_observed_fault (self);
  quo_each_pointer (const QuoFaultSpan, fault, self->story->answer->subject.faults)
    quo_each (const QuoCauseMember, member, cause->members)
      if (member->event == quo_fault_span_event (fault) && is_in_range (self, fault))
        last = fault;
  return last != NULL ? last : find_observed_fault (self);
}

/* Returns the latest fault that holds at the event @first, or else the next one up to @last, or
 * else the latest before them, or else the first after them; or NULL. */
static const QuoFaultSpan *
find_nearest_fault (const ShapeSearch *self, guint32 first, guint32 last)
{
  guint n;
  const QuoFaultSpan *const *faults = quo_trace_faults (self->index, &n);
  const QuoFaultSpan *nearest = NULL;

  for (guint i = 0; i < n && (nearest == NULL || faults[i]->begin <= last); i++)
    if (is_in_range (self, faults[i])
        && (nearest == NULL || nearest->end < first
            || (faults[i]->end >= first && faults[i]->begin <= first)))
      nearest = faults[i];
  return nearest;
}

/* Returns the call of the operation that the harm is about, or QUO_NO_EVENT. */
static guint32
find_harmed_call (const ShapeSearch *self)
{
  const QuoProblems *problems = self->story->problems;
  QuoTraceCall call;

  /* An author's captions lead to the read that reveals a loss. */
  if (self->harm->kind == &quo_kind_lost_write && self->harm->evidence->len > 0
      && !self->story->is_narrated)
    return g_array_index (self->harm->evidence, guint32, 0);
  if (quo_trace_call (self->index, self->harm->event, &call))
    return call.call;
  for (guint i = 0; i < quo_problems_count (problems); i++)
    if (quo_problems_nth (problems, i)->event == self->harm->event)
      return quo_problems_nth (problems, i)->invoke;
  return QUO_NO_EVENT;
}

/* Whether a fault holds between the beginning of the previous call and the end of @call. The calls
 * must come in order. */
static gboolean
meets_fault (FaultCursor *self, const QuoTraceCall *call)
{
  while (self->next < self->n_faults && self->faults[self->next]->end < self->previous)
    self->next++;
  self->previous = call->call;
  return self->next < self->n_faults && self->faults[self->next]->begin <= call->end;
}

/* Returns the call that begins the longest wait since @fault, or QUO_NO_EVENT. A refusal is worse
 * than any delay that ends in a success. If @fault is NULL, only refusals count. */
static guint32
find_longest_wait (const ShapeSearch *self, const QuoFaultSpan *fault)
{
  QuoRun *run = self->story->run;
  gsize n_participants = quo_trace_n_nodes (self->trace) + quo_trace_n_clients (self->trace);
  g_autofree VictimWait *waits = g_new0 (VictimWait, 2 * n_participants);
  VictimWait longest = { QUO_NO_EVENT, -1 }, refused = longest;
  guint32 since = fault != NULL ? MAX (fault->begin, self->first) : self->first;
  FaultCursor cursor = { NULL };

  cursor.faults = quo_trace_faults (self->index, &cursor.n_faults);
  quo_each_call (call, self->trace, 0)
    {
      gboolean is_exposed = meets_fault (&cursor, &call);

      if (call.end < since || call.call >= self->end)
        continue;

      VictimWait *wait = &waits[2 * call.client + (call.kind == QUO_OP_READ)];
      QuoCallService service = quo_run_classify_call (run, &call);

      if (!wait->is_open)
        *wait = (VictimWait){ call.call, .is_served = service == QUO_CALL_SERVED };
      wait->duration
        = MIN (call.ended, quo_run_end (run)) - quo_trace_time (self->trace, wait->call);
      /* Away from faults, a slow success has to stand out from the usual variation of latency. */
      if (wait->is_served && !is_exposed)
        wait->duration /= 2;
      if (wait->duration > longest.duration)
        longest = *wait;
      if ((wait->is_open || service == QUO_CALL_REFUSED) && wait->duration > refused.duration)
        refused = *wait;
      wait->is_open = service != QUO_CALL_SERVED;
    }
  if (fault == NULL || (longest.is_served && refused.call != QUO_NO_EVENT))
    return refused.call;
  return longest.call;
}

/* A fault may give way to another, as one partition does to the next. */
static guint32
find_repair (const ShapeSearch *self, const QuoFaultSpan *fault)
{
  while (!fault->is_repaired)
    {
      const QuoFaultSpan *next = quo_trace_fault_of (self->index, fault->end);

      if (next == NULL || next->begin <= fault->begin)
        return QUO_NO_EVENT;
      fault = next;
    }
  return fault->begin < fault->end && fault->end < self->end ? fault->end : QUO_NO_EVENT;
}

static gboolean
is_success (const ShapeSearch *self, const QuoTraceCall *call)
{
  const QuoProblem *problem = quo_problems_answer (self->story->problems, call->call);

  return call->status == QUO_STATUS_OK && call->end < self->end
         && (problem == NULL || problem->is_cause);
}

/* Whether @victim is a read that failed, and its client had no success at all until @event. */
static gboolean
is_cut_off (const ShapeSearch *self, const QuoTraceCall *victim, guint32 event)
{
  if (victim->kind != QUO_OP_READ || victim->status == QUO_STATUS_OK)
    return FALSE;
  quo_each_call (call, self->trace, victim->call)
    {
      if (call.call > event)
        break;
      if (call.client == victim->client && call.status == QUO_STATUS_OK)
        return FALSE;
    }
  return TRUE;
}

/* Returns the first successful call after @event. If the victim has failed or was wrong, only its
 * client's next success of that kind shows the recovery, so that is preferred. If the client was cut
 * off, a write shows it as well as a read. */
static guint32
find_success (const ShapeSearch *self, guint32 event, guint32 victim)
{
  QuoTraceCall own;
  gboolean has_failed = quo_trace_call (self->index, victim, &own) && !is_success (self, &own);
  gboolean accepts_any_kind = has_failed && is_cut_off (self, &own, event);
  guint32 first = QUO_NO_EVENT;

  quo_each_call (call, self->trace, event + 1)
    {
      if (!is_success (self, &call))
        continue;
      if (!has_failed)
        return call.call;

      gboolean is_alike = (call.kind == QUO_OP_READ) == (own.kind == QUO_OP_READ)
                          && (own.status != QUO_STATUS_OK || call.key == own.key);

      if (call.client == own.client && (is_alike || accepts_any_kind))
        return call.call;
      first = MIN (first, call.call);
    }
  return first;
}

static guint32
later_of (guint32 one, guint32 other)
{
  return one == QUO_NO_EVENT || (other != QUO_NO_EVENT && other > one) ? other : one;
}

/* Returns the call of the stalest read that the range has and the answer calls wrong, or QUO_NO_EVENT. */
static guint32
find_stalest_read (const ShapeSearch *self)
{
  if (quo_problems_count (self->story->problems) == 0)
    return QUO_NO_EVENT;

  QuoHistory *history = quo_run_history (self->story->run);
  const QuoOperations *o = quo_history_operations (history);
  g_autofree QuoTime *ages = quo_register_read_ages (history);
  guint32 stalest = QUO_NO_EVENT;
  QuoTime most = QUO_AGE_FRESH;

  for (guint32 i = 0; i < o->n; i++)
    {
      gboolean is_inside = o->call_event[i] >= self->first && o->return_event[i] < self->end;

      if (is_inside && ages[i] > most
          && quo_problems_answer (self->story->problems, o->call_event[i]) != NULL)
        {
          most = ages[i];
          stalest = o->call_event[i];
        }
    }
  return stalest;
}

/* If the victim has failed, takes the success that ends its outage, and the last repair before that. */
static void
take_end_of_outage (const ShapeSearch *self, QuoExcerptShape *shape)
{
  guint n = 0;
  const QuoFaultSpan *const *faults = quo_trace_faults (self->index, &n);
  guint32 repair = QUO_NO_EVENT;
  QuoTraceCall victim, success;

  if (!quo_trace_call (self->index, shape->victim, &victim)
      || quo_run_classify_call (self->story->run, &victim) != QUO_CALL_REFUSED)
    return;
  if (!quo_trace_call (self->index, find_success (self, victim.end, victim.call), &success)
      || success.client != victim.client
      || (success.kind == QUO_OP_READ && victim.kind != QUO_OP_READ))
    return;
  for (guint i = 0; i < n; i++)
    if (faults[i]->is_repaired
        && (faults[i]->kind & (QUO_FAULTS_STOPPING | QUO_FAULTS_BLOCKING)) != 0
        && faults[i]->end > victim.call && faults[i]->end < success.end)
      repair = later_of (repair, faults[i]->end);
  shape->success = success.call;
  shape->repair = repair != QUO_NO_EVENT ? repair : shape->repair;
}

/* Where every replica accepts writes alone, a partition makes nobody wait. Its effect is divergence. */
static void
take_divergence (const ShapeSearch *self, const QuoFaultSpan *fault, QuoExcerptShape *shape)
{
  const QuoSemantics *semantics = quo_semantics_of (quo_trace_declaration (self->trace));
  gboolean is_leaderless
    = (semantics->about & (QUO_ABOUT_REPLICAS | QUO_ABOUT_LEADER)) == QUO_ABOUT_REPLICAS;
  QuoTraceCall victim;

  if (!is_leaderless || !semantics->has_lone_reads || (fault->kind & QUO_FAULTS_BLOCKING) == 0)
    return;
  if (quo_trace_call (self->index, shape->victim, &victim) && !is_success (self, &victim))
    return;

  QuoDivergence found = quo_story_find_divergence (self->story, fault, self->first, self->end);

  if (found.last_write != QUO_NO_EVENT)
    *shape = (QuoExcerptShape){ shape->fault, found.last_write, shape->repair,
                                QUO_NO_EVENT, found.rival,      found.merge };
}

/**
 * quo_shape_find:
 * @story: has its answer, finding and problems
 * @first: the first event of the range. The fault and the victim may begin earlier.
 * @end: the event after its last one
 *
 * The fault is the answer's cause. While none is known, it is the one nearest to the harm.
 *
 * Complexity: linear in the operations and faults of the run.
 */
QuoExcerptShape
quo_shape_find (const QuoStory *story, guint32 first, guint32 end)
{
  ShapeSearch self
    = { story, quo_run_trace (story->run), quo_run_index (story->run), NULL, first, end };
  QuoExcerptShape shape = QUO_NO_SHAPE;

  if (first >= end)
    return shape;
  if (story->finding != NULL && quo_finding_is_bad (story->finding))
    self.harm = story->finding;

  const QuoFaultSpan *blamed = find_trigger (&self);
  const QuoFaultSpan *fault = blamed != NULL ? blamed : find_nearest_fault (&self, 0, 0);

  shape.victim = self.harm != NULL ? find_harmed_call (&self) : find_stalest_read (&self);
  if (shape.victim == QUO_NO_EVENT)
    shape.victim = find_longest_wait (&self, fault);

  guint32 result
    = shape.victim != QUO_NO_EVENT ? quo_trace_peer (self.trace, shape.victim) : QUO_NO_EVENT;

  if (blamed == NULL && self.harm != NULL)
    fault = find_nearest_fault (&self, self.harm->event, self.harm->event);
  else if (blamed == NULL && shape.victim != QUO_NO_EVENT)
    fault = find_nearest_fault (&self, shape.victim, result);
  if (fault != NULL && (fault->kind & QUO_FAULTS_OF_MESSAGE) != 0)
    shape.fault = fault->send;
  else if (fault != NULL)
    {
      shape.fault = fault->begin;
      shape.repair = find_repair (&self, fault);
    }

  guint32 last = later_of (later_of (shape.fault, shape.repair), later_of (shape.victim, result));

  if (last != QUO_NO_EVENT)
    shape.success = find_success (&self, last, shape.victim);
  if (story->is_narrated)
    return shape;
  take_end_of_outage (&self, &shape);
  if (fault != NULL)
    take_divergence (&self, fault, &shape);
  return shape;
}
