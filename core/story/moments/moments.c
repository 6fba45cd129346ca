/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Puts the list of moments together, gives the subject its place in it, and keeps it with the run. */

#include "story/moments/moments-private.h"

#include "answer/concurrency.h"
#include "answer/experiment/investigate.h"
#include "answer/wording/check-text.h"
#include "base/each.h"
#include "run/derived.h"
#include "run/index.h"
#include "run/language.h"
#include "run/traits.h"
#include "story/relevance/relevance-private.h"
#include "trace/scan.h"

/* A larger run has no consequences, and one larger than the second limit has no reasons. */
#define CONSEQUENCE_EVENTS_MAX 20000
#define REASON_EVENTS_MAX      100000

static void
raise_to_subject (QuoMomentDraft *draft, guint32 event)
{
  draft->moment.priority = QUO_MOMENT_SUBJECT;
  quo_moment_draft_cover (draft, event);
}

/* Returns a new moment for @event, which may be of any kind. */
static QuoMomentDraft *
add_event (QuoNarrator *self, guint32 event)
{
  QuoTraceCall call;
  QuoFlight flight;

  if (quo_trace_call (self->index, event, &call))
    {
      QuoClaim claim
        = { call.end != QUO_NO_EVENT ? QUO_CLAIM_OPERATION : QUO_CLAIM_CALL, call.call };

      return quo_narrator_add_claim (self, &claim, TRUE);
    }
  if (quo_trace_flight (self->index, event, &flight) && flight.end == event
      && flight.fate == QUO_FLIGHT_LOST)
    {
      QuoClaim claim
        = { QUO_CLAIM_LOSS, flight.send, 0, quo_trace_obstacle (self->index, &flight) };

      return quo_narrator_add_claim (self, &claim, TRUE);
    }

  guint32 note = quo_event_first_note (self->trace, event);
  QuoMomentDraft *draft = quo_narrator_add_step (self, event);

  return draft != NULL ? draft
                       : quo_narrator_add_event (self, event, note != QUO_NO_EVENT ? note : event);
}

static QuoMomentDraft *
find_event (const QuoNarrator *self, guint32 event)
{
  QuoMomentDraft *draft = quo_narrator_find (self, event);

  return draft != NULL ? draft : quo_narrator_find_step (self, event);
}

static QuoMomentDraft *
tell_event (QuoNarrator *self, guint32 event)
{
  QuoMomentDraft *draft = find_event (self, event);
  const QuoFaultSpan *fault = quo_trace_fault_of (self->index, event);

  if (draft == NULL && fault != NULL && fault->begin == event)
    draft = quo_narrator_tell_fault (self, fault);
  else if (draft == NULL)
    draft = add_event (self, event);
  raise_to_subject (draft, event);
  return draft;
}

/* The reaction has its own moment, so a later one does not repeat it as a reason. */
static void
tell_reaction (QuoNarrator *self, const QuoSubject *subject)
{
  QuoMomentDraft *reaction = tell_event (self, subject->reaction);

  quo_moment_draft_cover (reaction, subject->message);
  quo_each_pointer (QuoMomentDraft, draft, self->drafts)
    if (draft != reaction && draft->reason_step == reaction->moment.event)
      g_clear_pointer (&draft->reason, g_free);
}

/* It has what @finding is about, but not its times. */
QuoGist
quo_finding_gist (const QuoFinding *finding, QuoRun *run)
{
  QuoTrace *trace = quo_run_trace (run);
  gboolean is_about_leader
    = finding->kind->rank == QUO_CLASS_PURPOSE
      && quo_declaration_is_about (quo_trace_declaration (trace), QUO_ABOUT_LEADER);
  QuoGist gist = { 0 };

  if (quo_finding_is_about_service (finding))
    return gist;
  quo_gist_add_id (&gist, finding->kind->id);
  quo_gist_add_id (&gist, finding->subject);
  quo_gist_add_id (&gist, finding->key);
  quo_gist_add_number (&gist, finding->standing);
  quo_gist_add_number (&gist, finding->kind->is_fate ? finding->count : 0);
  quo_each (const QuoFindingValue, value, finding->values)
    quo_gist_add_id (&gist, value->text);
  quo_each (const guint, node, is_about_leader ? finding->nodes : NULL)
    quo_gist_add_participant (&gist, trace, *node);
  return gist;
}

/* Rewords @draft, or else adds a moment at @event. */
static QuoMomentDraft *
state_finding (QuoNarrator *self, const QuoFinding *finding, QuoMomentDraft *draft, guint32 event)
{
  const QuoSubject *subject = &self->answer->subject;
  char *text = quo_finding_word (finding, self->run);
  QuoGist gist = quo_finding_gist (finding, self->run);

  if (draft != NULL)
    quo_moment_draft_reword (draft, text, gist);
  else
    draft = quo_narrator_add (self, event, QUO_MOMENT_TURN, text, gist);
  draft->moment.is_outcome
    = finding == (subject->outcome != NULL ? subject->outcome : subject->supplement);
  if (draft->moment.is_outcome)
    raise_to_subject (draft, event);
  return draft;
}

/* Returns the moment of an invariant that the step of @event breaks, or NULL. */
static QuoMomentDraft *
find_violation (const QuoNarrator *self, guint32 event)
{
  QuoMomentDraft *found = NULL;

  quo_each_pointer (QuoMomentDraft, draft, self->drafts)
    if (quo_trace_kind (self->trace, draft->moment.event) == QUO_EVENT_VIOLATION
        && quo_event_origin (self->trace, draft->moment.event)
             == quo_event_origin (self->trace, event)
        && (found == NULL || draft->moment.event == event))
      found = draft;
  return found;
}

/* The sentence of @finding names all its evidence, so it is told after the last piece. */
static void
await_evidence (QuoNarrator *self, QuoMomentDraft *draft, const QuoFinding *finding)
{
  guint nth = 0;

  quo_each (const guint32, event, finding->evidence)
    quo_moment_draft_move (draft, self->trace, *event);
  g_ptr_array_find (self->drafts, draft, &nth);
  g_ptr_array_add (self->drafts, g_ptr_array_steal_index (self->drafts, nth));
}

/* Harm has its finding's sentence, after the moment of its event, and instead of an invariant's. */
static void
tell_harm (QuoNarrator *self, const QuoFinding *harm)
{
  QuoMomentDraft *draft = quo_narrator_find (self, harm->event);
  gboolean is_violation = harm->standing == QUO_STANDING_VIOLATED;
  gboolean lasts
    = !is_violation && harm->kind->rank == QUO_CLASS_LIVENESS && harm->until == QUO_TIME_NEVER;

  /* A sentence about how long it lasts is true only at the end. */
  if (lasts)
    {
      tell_event (self, harm->event);
      draft = state_finding (self, harm, NULL, quo_trace_length (self->trace) - 1);
      draft->moment.is_ending = TRUE;
      return;
    }
  if (draft != NULL)
    raise_to_subject (draft, harm->event);
  draft = state_finding (self, harm, find_violation (self, harm->event), harm->event);
  draft->moment.is_violation = is_violation;
  if (!is_violation)
    await_evidence (self, draft, harm);
}

static void
tell_finding (QuoNarrator *self, const QuoFinding *finding)
{
  await_evidence (self, state_finding (self, finding, NULL, finding->event), finding);
}

/* Another outcome needs its finding's sentence only if there are no words for its event. */
static void
tell_outcome (QuoNarrator *self, const QuoFinding *outcome)
{
  QuoGist gist;
  g_autofree char *words = quo_brief_caption (self->briefs, outcome->event, &gist);

  if (quo_finding_is_bad (outcome))
    tell_harm (self, outcome);
  else if (words != NULL || find_event (self, outcome->event) != NULL)
    tell_event (self, outcome->event);
  else
    tell_finding (self, outcome);
}

/* No sentence about one of its events says that they are concurrent. Returns NULL without a pair. */
static const QuoFinding *
find_concurrent_pair (const QuoNarrator *self)
{
  const QuoFinding *pair = quo_answer_find (self->answer, &quo_kind_concurrent);

  return pair != NULL && pair->evidence->len > 0 ? pair : NULL;
}

static void
tell_subject (QuoNarrator *self)
{
  const QuoSubject *subject = &self->answer->subject;

  quo_each (const guint32, event, subject->trigger)
    tell_event (self, *event);
  if (subject->reaction != QUO_NO_EVENT)
    tell_reaction (self, subject);
  else if (subject->message != QUO_NO_EVENT)
    tell_event (self, subject->message);
  if (subject->outcome != NULL && subject->outcome->event != QUO_NO_EVENT
      && subject->outcome != find_concurrent_pair (self))
    tell_outcome (self, subject->outcome);
  if (subject->cost != QUO_NO_EVENT)
    tell_event (self, subject->cost);
}

static void
moment_free (gpointer data)
{
  QuoRunMoment *moment = data;

  g_free (moment->text);
  g_array_unref (moment->events);
  g_free (moment);
}

static int
compare_events (gconstpointer a, gconstpointer b)
{
  const QuoRunMoment *one = *(QuoRunMoment *const *) a, *other = *(QuoRunMoment *const *) b;

  return (one->event > other->event) - (one->event < other->event);
}

static QuoNarrator
begin_narrating (QuoRun *run)
{
  QuoNarrator self = { run, quo_run_trace (run), quo_run_index (run), quo_run_answer (run),
                       .drafts = g_ptr_array_new_with_free_func (quo_moment_draft_free) };

  if (quo_run_scenario (run) != NULL && quo_run_n_events (run) <= REASON_EVENTS_MAX)
    self.briefs = quo_brief_reader_new (run);
  self.untold = g_array_new (FALSE, FALSE, sizeof (QuoTime));
  self.dropped = g_array_new (FALSE, FALSE, sizeof (guint32));
  return self;
}

/* Whether an earlier operation since the last fault or repair has given the reason of @draft. */
static gboolean
repeats_reason (const QuoNarrator *self, const QuoMomentDraft *draft)
{
  if (draft->rule == NULL || draft->moment.priority == QUO_MOMENT_SUBJECT)
    return FALSE;
  quo_each_pointer (const QuoMomentDraft, earlier, self->drafts)
    if (earlier->rule == draft->rule && earlier->reason != NULL
        && earlier->moment.event < draft->moment.event
        && quo_trace_next_of (self->trace, QUO_KINDS_FAULT, earlier->moment.event)
             > draft->moment.event)
      return TRUE;
  return FALSE;
}

static gboolean
ends_early (const QuoNarrator *self)
{
  guint32 last = 0;
  guint n_later = 0;

  quo_each_pointer (const QuoMomentDraft, draft, self->drafts)
    last = MAX (last, draft->moment.event);
  quo_each (const guint32, event, self->dropped)
    n_later += *event > last;
  return n_later > self->drafts->len;
}

static QuoNarrative *
finish_narrating (QuoNarrator *self)
{
  QuoNarrative *narrative = g_atomic_rc_box_new0 (QuoNarrative);

  narrative->moments = g_ptr_array_new_with_free_func (moment_free);
  narrative->untold = self->untold;
  narrative->ends_early = ends_early (self);
  quo_each_pointer (QuoMomentDraft, draft, self->drafts)
    if (repeats_reason (self, draft))
      g_clear_pointer (&draft->reason, g_free);
  quo_each_pointer (const QuoMomentDraft, draft, self->drafts)
    g_ptr_array_add (narrative->moments, quo_moment_draft_finish (draft));
  g_ptr_array_sort (narrative->moments, compare_events);
  g_ptr_array_unref (self->drafts);
  g_array_unref (self->dropped);
  g_clear_pointer (&self->briefs, quo_brief_reader_free);
  return narrative;
}

static QuoNarrative *
narrate (QuoRun *run)
{
  QUO_IN_RUN_LANGUAGE (run);
  QuoNarrator self = begin_narrating (run);
  gboolean has_consequences
    = quo_run_scenario (run) != NULL && quo_run_n_events (run) <= CONSEQUENCE_EVENTS_MAX;

  if (quo_run_is_foreign_trace (run))
    return finish_narrating (&self);
  quo_narrator_add_turns (&self, 0, 0);
  quo_narrator_add_script (&self, 0, QUO_TIME_NEVER);
  if (has_consequences)
    quo_narrator_add_rounds (&self);
  tell_subject (&self);
  if (has_consequences)
    {
      quo_narrator_add_idle_rounds (&self);
      quo_narrator_add_consequences (&self);
    }
  quo_narrator_add_endings (&self);
  if (find_concurrent_pair (&self) != NULL)
    tell_finding (&self, find_concurrent_pair (&self));
  return finish_narrating (&self);
}

static gpointer
create_slot (QuoRun *run)
{
  return g_new0 (QuoNarrative *, 1);
}

static void
free_slot (gpointer slot)
{
  g_clear_pointer ((QuoNarrative **) slot, quo_narrative_unref);
  g_free (slot);
}

/* Asking for the slot must not wait for the work, so the narrative is put into it afterwards. */
static QuoNarrative **
get_slot (QuoRun *run)
{
  static const QuoDerivedClass klass = { QUO_DERIVED_NARRATIVE, create_slot, NULL, free_slot };

  return quo_run_derive (run, &klass);
}

/* Returns: (transfer none) (nullable): the result of an earlier quo_run_narrate(), without waiting */
QuoNarrative *
quo_run_known_narrative (QuoRun *run)
{
  return g_atomic_pointer_get (get_slot (run));
}

/**
 * quo_run_narrate:
 * @run: a run with a trace
 * @is_cancelled: (nullable): a flag that another thread may set
 *
 * The first call looks for the run's cause, so a user interface makes it on another thread. Another
 * tool's trace has no moments.
 *
 * Returns: (transfer none) (nullable): the moments, which the run keeps until it grows; %NULL if
 *   the work was cancelled
 */
QuoNarrative *
quo_run_narrate (QuoRun *run, const volatile gint *is_cancelled)
{
  g_return_val_if_fail (quo_run_trace (run) != NULL, NULL);

  if (quo_run_known_narrative (run) != NULL)
    return quo_run_known_narrative (run);
  if (quo_run_scenario (run) != NULL)
    quo_run_investigate (run, QUO_DEPTH_CAUSE, QUO_EFFORT_DEFAULT, is_cancelled);
  if (is_cancelled != NULL && g_atomic_int_get (is_cancelled))
    return NULL;

  QuoNarrative *narrative = narrate (run);

  if (!g_atomic_pointer_compare_and_exchange (get_slot (run), NULL, narrative))
    quo_narrative_unref (narrative);
  return quo_run_known_narrative (run);
}

/* Returns: (transfer full): the turning points and actions of a range, including those that matter
 * too little to be moments of the whole run. @to is 0 for the end of the run. */
QuoNarrative *
quo_narrative_new_for_range (QuoRun *run, QuoTime from, QuoTime to)
{
  QUO_IN_RUN_LANGUAGE (run);
  QuoNarrator self = begin_narrating (run);

  quo_narrator_add_turns (&self, from, to);
  quo_narrator_add_script (&self, from, to > 0 ? to : QUO_TIME_NEVER);
  return finish_narrating (&self);
}

QuoNarrative *
quo_narrative_ref (QuoNarrative *self)
{
  return g_atomic_rc_box_acquire (self);
}

static void
clear_narrative (gpointer narrative)
{
  g_ptr_array_unref (((QuoNarrative *) narrative)->moments);
  g_array_unref (((QuoNarrative *) narrative)->untold);
}

void
quo_narrative_unref (QuoNarrative *self)
{
  g_atomic_rc_box_release_full (self, clear_narrative);
}
