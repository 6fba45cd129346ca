/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Chooses the step that the Algorithm view shows. */

#include "diagram/views/algorithm/algorithm-private.h"

#include "answer/experiment/without-rule.h"
#include "base/each.h"
#include "diagram/shared/axis/playhead.h"
#include "diagram/shared/staging.h"
#include "run/index.h"
#include "sim/results/decision-log.h"
#include "sim/results/step-bounds.h"
#include "story/figure/reasons.h"
#include "trace/fault-spans.h"
#include "trace/flights.h"
#include "trace/scan.h"

/* The events that are searched for a picture's or a lesson's step. */
#define SEARCHED_MAX 20000U

/* Each outweighs all those before it. */
enum
{
  MERIT_NODE = 1 << 0,
  MERIT_SUBJECT = 1 << 1,
  MERIT_LISTING = 1 << 2,
  MERIT_EMPHASIZED = 1 << 3,
  MERIT_HARM = 1 << 4,
};

static guint
rate_step (QuoRun *run, QuoStepper *stepper, const QuoView *view, guint32 step)
{
  QuoTrace *trace = quo_run_trace (run);
  guint node = quo_trace_node (trace, step);
  guint32 last = quo_sim_step_last (quo_run_sim (run), step);
  g_autoptr (GPtrArray) executions = quo_stepper_executions (stepper, step, NULL);
  gboolean has_harm = FALSE, is_subject = FALSE;

  for (guint32 i = step; i <= last; i++)
    {
      is_subject |= quo_relevance_level (quo_view_relevance (view, run), i) == QUO_LEVEL_SUBJECT;
      has_harm |= quo_trace_kind (trace, i) == QUO_EVENT_VIOLATION;
    }
  quo_each_pointer (const QuoExecution, execution, executions)
    quo_each (const QuoDecision, decision, execution->decisions)
      has_harm |= decision->bug != NULL;
  return (node < quo_trace_n_nodes (trace) ? MERIT_NODE : 0U) | (is_subject ? MERIT_SUBJECT : 0U)
         | (executions->len > 0 ? MERIT_LISTING : 0U)
         | (quo_view_emphasizes (view, node) ? MERIT_EMPHASIZED : 0U)
         | (has_harm && view->content.is_whole ? MERIT_HARM : 0U);
}

/* Returns the first harmful step, or else the last of the best ones, or QUO_NO_EVENT. */
static guint32
find_best (QuoRun *run, QuoStepper *stepper, const QuoView *view, guint32 first, guint32 end)
{
  guint32 best = QUO_NO_EVENT;
  guint most = 0;

  for (guint32 i = first; i < end && most < MERIT_HARM; i++)
    if (quo_sim_is_stop (quo_run_sim (run), i))
      {
        guint merit = rate_step (run, stepper, view, i);

        best = merit >= most ? i : best;
        most = MAX (most, merit);
      }
  return best;
}

/* Returns the step that the default figure names as deciding the harm, or QUO_NO_EVENT. */
static guint32
find_harmful_decision (QuoRun *run)
{
  g_autoptr (QuoStory) story = quo_story_new (run, &(QuoStoryRequest){ 0 });
  g_autoptr (GArray) reasons = quo_story_find_reasons (story);

  quo_each (const QuoStoryReason, reason, reasons)
    if (reason->kind == QUO_WHY_DECISION)
      return quo_sim_step_at (quo_run_sim (run), reason->event, -1);
  return QUO_NO_EVENT;
}

/* Returns the last step after the event @after in which a node changes its role, or QUO_NO_EVENT. */
static guint32
find_last_role_change (QuoRun *run, guint32 after)
{
  QuoTrace *trace = quo_run_trace (run);
  int role = quo_declaration_find_use (quo_trace_declaration (trace), QUO_USE_ROLE);
  QuoChangeReader reader;
  QuoChange change;

  for (guint32 i = quo_trace_length (trace); role >= 0 && i-- > after;)
    {
      quo_trace_changes (trace, i, &reader);
      if (!quo_change_reader_next_of (&reader, 1U << (guint) role, &change))
        continue;

      guint32 step = quo_sim_step_first (quo_run_sim (run), i);

      if (quo_sim_is_stop (quo_run_sim (run), step))
        return step;
    }
  return QUO_NO_EVENT;
}

/* Returns the first note from the event @from on, or QUO_NO_EVENT. */
static guint32
find_note (GArray *reasons, guint32 from)
{
  quo_each (const QuoStoryReason, reason, reasons)
    if (reason->kind != QUO_WHY_CAUSE && reason->event >= from)
      return reason->event;
  return QUO_NO_EVENT;
}

/* Returns what follows the last fault or repair, or else the first fault: a note, or else a change
 * of role. Without either, returns QUO_NO_EVENT. */
static guint32
find_reaction (QuoRun *run, GArray *reasons)
{
  guint n = 0;
  const QuoFaultSpan *const *faults = quo_trace_faults (quo_run_index (run), &n);
  guint32 step = QUO_NO_EVENT, last = 0;

  if (n == 0)
    return QUO_NO_EVENT;
  for (guint i = 0; i < n; i++)
    last = MAX (last, faults[i]->end != QUO_NO_EVENT ? faults[i]->end : faults[i]->begin);

  const guint32 starts[] = { last, faults[0]->begin };

  for (guint i = 0; i < G_N_ELEMENTS (starts) && step == QUO_NO_EVENT; i++)
    {
      step = find_note (reasons, starts[i]);
      if (step == QUO_NO_EVENT)
        step = find_last_role_change (run, starts[i]);
    }
  return step;
}

/* Returns the step of the figure's main note: that of a decision or a refusal, or else the reaction
 * to a fault, or else the first. */
static guint32
find_noted_step (QuoRun *run)
{
  g_autoptr (QuoStory) story = quo_story_new (run, &(QuoStoryRequest){ 0 });
  g_autoptr (GArray) reasons = quo_story_find_reasons (story);
  QuoFlight reply;

  quo_each (const QuoStoryReason, reason, reasons)
    {
      gboolean is_refusal
        = quo_trace_flight (quo_run_index (run), reason->reply, &reply) && reply.is_refusal;

      if (reason->kind == QUO_WHY_DECISION || is_refusal)
        return reason->event;
    }

  guint32 reaction = find_reaction (run, reasons);

  return reaction != QUO_NO_EVENT ? reaction : find_note (reasons, 0);
}

/* A bug or a violated invariant comes before the harm that it does to a client. */
static guint32
find_picture_step (QuoRun *run, QuoStepper *stepper, const QuoView *view, guint32 end)
{
  guint32 best = find_best (run, stepper, view, 0, MIN (end, SEARCHED_MAX));

  if (best != QUO_NO_EVENT && rate_step (run, stepper, view, best) >= MERIT_HARM)
    return best;

  guint32 step = find_harmful_decision (run);

  if (step == QUO_NO_EVENT)
    step = find_noted_step (run);
  return step != QUO_NO_EVENT ? step : best;
}

static guint32
find_lesson_start (QuoTrace *trace, const QuoView *view, guint32 end)
{
  guint32 first = quo_trace_find (trace, MIN (view->content.from, view->content.staging->from) - 1);

  return MAX (first, end - MIN (end, SEARCHED_MAX));
}

/* A picture of a whole run shows the first change on a line, preferring that of a harmful bug.
 * Returns its step, or QUO_NO_EVENT. @effects has the QuoBugEffect of each disabled rule. */
guint32
quo_algorithm_choose_change (GPtrArray *effects, const QuoView *view)
{
  guint32 first = QUO_NO_EVENT, first_harmful = QUO_NO_EVENT;

  G_STATIC_ASSERT (QUO_NO_EVENT == G_MAXUINT32);
  if (!view->content.is_whole || view->interaction.selected != 0)
    return QUO_NO_EVENT;
  quo_each_pointer (const QuoBugEffect, effect, effects)
    {
      if (effect->change_rule == 0)
        continue;
      first = MIN (first, effect->change_event);
      if (effect->status == QUO_BUG_HARMFUL)
        first_harmful = MIN (first_harmful, effect->change_event);
    }
  return first_harmful != QUO_NO_EVENT ? first_harmful : first;
}

/* Returns the step's first event, or QUO_NO_EVENT. Only a lesson or a picture uses @stepper. */
guint32
quo_algorithm_choose_step (QuoRun *run, QuoStepper *stepper, const QuoView *view)
{
  QuoTrace *trace = quo_run_trace (run);
  guint32 step = quo_playhead_selected_step (run, view);
  guint32 end = view->content.is_whole ? quo_trace_length (trace)
                                       : quo_trace_find (trace, view->interaction.time);
  gboolean follows_time = (view->content.is_picture && view->interaction.is_moving)
                          || view->content.is_presented || view->content.hides_future
                          || view->viewport.n_panels > 1;

  if (step != QUO_NO_EVENT && (!follows_time || quo_playhead_is_at_selection (run, view)))
    return step;
  step = QUO_NO_EVENT;
  if (view->content.staging != NULL)
    step = find_best (run, stepper, view, find_lesson_start (trace, view, end), end);
  else if (view->content.is_whole && view->interaction.selected == 0)
    step = find_picture_step (run, stepper, view, end);
  return step != QUO_NO_EVENT
           ? step
           : quo_playhead_last_step (run, view->interaction.time, view->interaction.selected);
}

/* Returns whether the step that begins with @first sends, notes or changes anything. */
static gboolean
has_effect (QuoRun *run, guint32 first)
{
  QuoChangeReader reader;
  QuoChange change;

  quo_trace_changes (quo_run_trace (run), first, &reader);
  return quo_sim_step_last (quo_run_sim (run), first) > first
         || quo_change_reader_next (&reader, &change);
}

/* A client's step has no rule of the protocol, so it counts only if that client is selected. */
static guint32
find_last_effect (QuoRun *run, const QuoView *view, gboolean needs_subject)
{
  QuoTrace *trace = quo_run_trace (run);
  guint64 selected = view->interaction.selected;

  for (guint32 i = quo_trace_find (trace, view->interaction.time); i-- > 0;)
    {
      guint actor = quo_trace_node (trace, i);
      gboolean is_wanted = quo_thing_kind (selected) == QUO_THING_PARTICIPANT
                             ? actor == quo_thing_index (selected)
                             : actor < quo_trace_n_nodes (trace);

      if (is_wanted && quo_sim_is_stop (quo_run_sim (run), i) && has_effect (run, i)
          && (!needs_subject
              || quo_relevance_level (quo_run_relevance (run), i) == QUO_LEVEL_SUBJECT))
        return i;
    }
  return QUO_NO_EVENT;
}

/* Returns the step that a picture of the whole run shows, if that can be found without a thread. */
static guint32
find_main_step (QuoRun *run)
{
  const QuoView whole = { .content.is_whole = TRUE };

  if (quo_run_n_events (run) > SEARCHED_MAX)
    return QUO_NO_EVENT;

  g_autoptr (QuoStepper) stepper = quo_stepper_new (run);
  guint32 event = find_picture_step (run, stepper, &whole, quo_run_n_events (run));
  guint32 step = event != QUO_NO_EVENT ? quo_sim_step_first (quo_run_sim (run), event) : event;

  if (step == QUO_NO_EVENT || !quo_sim_is_stop (quo_run_sim (run), step))
    return QUO_NO_EVENT;

  guint merit = rate_step (run, stepper, &whole, step);
  /* A bug may do its harm by leaving something undone. */
  gboolean does_harm = merit >= MERIT_HARM && quo_sim_n_violations (quo_run_sim (run)) > 0;

  return does_harm || ((merit & MERIT_NODE) != 0 && has_effect (run, step)) ? step : QUO_NO_EVENT;
}

static gboolean
is_fault_step (QuoRun *run, guint32 step)
{
  return !quo_sim_is_stop (quo_run_sim (run), step)
         && (quo_trace_kind (quo_run_trace (run), step) == QUO_EVENT_ACTION
             || quo_trace_fault_of (quo_run_index (run), step) != NULL);
}

/**
 * quo_algorithm_find_opening:
 * @view: has a time and a selection
 * @is_at_end: whether the whole run has played, so that the user has chosen no time
 *
 * A fault is selected when it has just been added, but no rule explains it.
 *
 * Returns: the step on which the view opens: the selected one; at the end or for a fault, the one
 *   that explains the result; and otherwise the latest in which a node did something.
 *   %QUO_NO_EVENT before the first step.
 */
guint32
quo_algorithm_find_opening (QuoRun *run, const QuoView *view, gboolean is_at_end)
{
  guint32 step = quo_playhead_selected_step (run, view);
  gboolean is_fault = step != QUO_NO_EVENT && is_fault_step (run, step);
  gboolean has_node = quo_thing_kind (view->interaction.selected) == QUO_THING_PARTICIPANT;

  if (step != QUO_NO_EVENT && !is_fault)
    return step;
  step = is_fault || (is_at_end && !has_node) ? find_main_step (run) : QUO_NO_EVENT;
  if (step == QUO_NO_EVENT && is_at_end)
    step = find_last_effect (run, view, TRUE);
  if (step == QUO_NO_EVENT)
    step = find_last_effect (run, view, FALSE);
  return step != QUO_NO_EVENT
           ? step
           : quo_playhead_last_step (run, view->interaction.time, view->interaction.selected);
}

/* Returns an event that @view needs and that @stepper cannot reach within a frame, or QUO_NO_EVENT. */
guint32
quo_algorithm_find_unread (QuoRun *run, QuoStepper *stepper, const QuoView *view)
{
  guint32 last = view->content.staging != NULL
                   ? quo_playhead_last_step (run, view->interaction.time, 0)
                   : quo_algorithm_choose_step (run, stepper, view);

  if (last == QUO_NO_EVENT || !quo_stepper_is_quick (stepper, last))
    return last;
  if (view->content.staging == NULL)
    return QUO_NO_EVENT;

  guint32 first = MIN (find_lesson_start (quo_run_trace (run), view, last), last);

  return quo_stepper_is_quick (stepper, first) ? QUO_NO_EVENT : first;
}
