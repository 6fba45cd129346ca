/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "story/moments/run-steps.h"

#include "answer/answer.h"
#include "base/each.h"
#include "base/gettext.h"
#include "record/lost-captions.h"
#include "scenario/lesson-private.h"
#include "scenario/program.h"
#include "story/figure/story.h"
#include "story/moments/steps.h"

#define STEP(steps, i) (&g_array_index ((steps), QuoRunStep, (i)))

static void
clear_step (gpointer data)
{
  QuoRunStep *step = data;

  g_free (step->text);
  g_free (step->generated);
  g_free (step->caption);
  g_free (step->outdated);
}

/* Whether the story is all that is told of @run, so that no step is generated. */
gboolean
quo_run_is_told_by_story (QuoRun *run)
{
  QuoScenario *scenario = quo_run_scenario (run);
  g_autoptr (GArray) lost = quo_run_lost_captions (run);

  if (quo_scenario_n_story (scenario) <= lost->len)
    return FALSE;
  return quo_scenario_is_lesson (scenario) ? !quo_run_departs_from_story (run)
                                           : quo_run_is_narrated (run);
}

/* Whether slides and playback have @step. */
gboolean
quo_run_step_is_shown (const QuoRunStep *step)
{
  return step->text != NULL && !step->is_hidden;
}

/* A headline at the end has no event by which it could be hidden. */
gboolean
quo_run_step_can_hide (const QuoRunStep *step)
{
  return step->text != NULL && (step->event != QUO_NO_EVENT || !step->is_headline);
}

/* Whether @moment tells what a node did in the same step of the simulation as @event. */
static gboolean
shares_step (QuoTrace *trace, const QuoRunMoment *moment, guint32 event)
{
  if (moment->time != quo_trace_time (trace, event))
    return FALSE;
  quo_each (const guint32, told, moment->events)
    if (quo_trace_step (trace, *told) == quo_trace_step (trace, event))
      return TRUE;
  return FALSE;
}

/* Returns the event of the moment that @anchor names. Without such a moment, it returns the result of
 * quo_run_anchor_moment(). An author need not know which event of a node's step is the moment's. */
guint32
quo_narrative_find_anchored (QuoNarrative *self, QuoRun *run, const QuoJson *anchor)
{
  guint32 event = quo_run_anchor_moment (run, anchor), found = event;

  if (event == QUO_NO_EVENT)
    return event;
  quo_each_pointer (const QuoRunMoment, moment, self->moments)
    {
      if (moment->event == event)
        return event;
      if (found == event && shares_step (quo_run_trace (run), moment, event))
        found = moment->event;
    }
  return found;
}

static gboolean
is_place_of_caption (QuoScenario *scenario, const QuoJson *place)
{
  for (guint i = 0; i < quo_scenario_n_story (scenario); i++)
    if (quo_json_equal (place, quo_json_get (quo_scenario_step_json (scenario, i), "at")))
      return TRUE;
  return FALSE;
}

/* Returns the time that an @entry of “hidden-steps” gives. It is QUO_TIME_NEVER for an anchor, and
 * for the time of a caption, which hides only that caption. */
static QuoTime
read_hidden_time (QuoRun *run, const QuoJson *entry)
{
  QuoTime time = QUO_TIME_NEVER;

  if (quo_anchor_filter (entry) == NULL && !is_place_of_caption (quo_run_scenario (run), entry))
    quo_time_parse (quo_json_text (entry), &time, NULL);
  return time;
}

/* Whether an @entry of “hidden-steps” is the time at which @moment begins or ends. */
gboolean
quo_run_moment_is_hidden_by_time (const QuoRunMoment *moment, QuoRun *run, const QuoJson *entry)
{
  QuoTime time = read_hidden_time (run, entry);

  return time == moment->time
         || time
              == quo_trace_time (quo_run_trace (run), g_array_index (moment->events, guint32, 0));
}

/* Returns: (transfer full): a warning for each time in “hidden-steps” at which there is no step */
char **
quo_run_describe_idle_hidden_times (QuoRun *run)
{
  const QuoJson *hidden = quo_scenario_hidden_steps (quo_run_scenario (run));
  g_autoptr (GStrvBuilder) warnings = g_strv_builder_new ();

  for (guint i = 0; i < quo_json_length (hidden); i++)
    {
      const QuoJson *entry = quo_json_nth (hidden, i);
      gboolean is_idle = read_hidden_time (run, entry) != QUO_TIME_NEVER;

      quo_each_pointer (const QuoRunMoment, moment, quo_run_narrate (run, NULL)->moments)
        is_idle &= !quo_run_moment_is_hidden_by_time (moment, run, entry);
      if (!is_idle)
        continue;

      g_autofree char *warning
        = g_strdup_printf (_ ("/hidden-steps/%u hides nothing, because no step is at exactly %s. "
                              "Use an anchor instead."),
                           i, quo_json_text (entry));

      g_strv_builder_add (warnings, warning);
    }
  return g_strv_builder_end (warnings);
}

static void
hide_moments (GArray *steps, QuoRun *run, QuoNarrative *narrative)
{
  const QuoJson *hidden = quo_scenario_hidden_steps (quo_run_scenario (run));

  for (guint i = 0; i < quo_json_length (hidden); i++)
    {
      const QuoJson *entry = quo_json_nth (hidden, i);
      guint32 event = quo_narrative_find_anchored (narrative, run, entry);

      quo_each (QuoRunStep, step, steps)
        if (step->moment != NULL)
          step->is_hidden
            |= step->event == event || quo_run_moment_is_hidden_by_time (step->moment, run, entry);
    }
}

/* Whether captions appear among generated steps. Those of an exercise or a workload pose a task. */
static gboolean
merges_captions (QuoScenario *scenario)
{
  return scenario != NULL && quo_scenario_task (scenario) == NULL
         && (!quo_scenario_has_programs (scenario) || quo_scenario_has_generated_steps (scenario));
}

static gboolean
has_place (QuoRun *run, guint nth)
{
  QuoTime place = quo_run_step_place (run, nth);

  return place != QUO_TIME_NEVER && place <= quo_scenario_until (quo_run_scenario (run));
}

/* Returns the time up to which valid captions replace all generated steps, or -1. A caption at time 0
 * only introduces the cast. */
static QuoTime
find_end_of_story (QuoRun *run)
{
  QuoScenario *scenario = quo_run_scenario (run);
  QuoTime end = 0;

  if (!merges_captions (scenario) || quo_scenario_has_generated_steps (scenario))
    return -1;
  for (guint i = 0; i < quo_scenario_n_story (scenario); i++)
    if (has_place (run, i) && !quo_run_is_outdated (run, QUO_STEP_CAPTION (i)))
      end = MAX (end, quo_run_step_place (run, i));
  return end > 0 ? end : -1;
}

static void
make_headline (QuoRunStep *step, QuoRun *run, const QuoStepsRequest *request)
{
  gboolean is_concluded = request->conclusion != NULL && !request->is_bare;

  step->is_headline = TRUE;
  step->generated = g_strdup (request->headline);
  step->text = g_strdup (is_concluded ? request->conclusion : request->headline);
  step->caption = is_concluded ? g_strdup (quo_run_conclusion (run)) : NULL;
  step->caption_id = QUO_CONCLUSION;
}

/* Whether @moment states a violation, or other harm that is complete at an instant. */
static gboolean
states_damage (QuoRun *run, const QuoRunMoment *moment)
{
  if (moment->is_violation || !moment->is_outcome)
    return moment->is_violation;

  const QuoFinding *outcome = quo_run_answer (run)->subject.outcome;

  return outcome != NULL && quo_finding_is_bad (outcome)
         && outcome->kind->rank != QUO_CLASS_LIVENESS;
}

/* The headline is a step of its own: in the place of such harm, or else at the end of the run. */
static void
add_generated (GArray *steps, QuoRun *run, const QuoStepsRequest *request)
{
  g_autoptr (GArray) moments = quo_narrative_list_steps (request->narrative, run, request->from,
                                                         request->to, request->n_max);
  QuoTime told = request->is_bare ? -1 : find_end_of_story (run), end = quo_run_end (run);
  gboolean is_whole = request->from <= 0 && request->to >= end;
  gboolean needs_headline
    = request->headline != NULL || (request->conclusion != NULL && !request->is_bare);

  quo_each (const QuoMomentStep, each, moments)
    {
      QuoRunStep step = { each->time, each->moment, each->moment->event };
      /* The headline would repeat it on the next slide. */
      gboolean is_restated = each->moment->is_outcome && !each->moment->is_violation && is_whole
                             && needs_headline
                             && each == &g_array_index (moments, QuoMomentStep, moments->len - 1);

      if (each->moment->time <= told || is_restated)
        continue;
      if (needs_headline && states_damage (run, each->moment))
        make_headline (&step, run, request);
      else
        {
          step.generated = g_strdup (each->moment->text);
          step.text = g_strdup (each->moment->text);
        }
      needs_headline &= !step.is_headline;
      g_array_append_val (steps, step);
    }
  if (needs_headline && is_whole)
    {
      QuoRunStep step = { end, .event = QUO_NO_EVENT };

      make_headline (&step, run, request);
      g_array_append_val (steps, step);
    }
}

static void
set_caption (QuoRunStep *step, QuoScenario *scenario, QuoCaptionId id, gboolean is_outdated)
{
  const char *text = quo_scenario_caption_text (scenario, id);

  if (is_outdated)
    {
      step->outdated = g_strdup (text);
      step->outdated_id = id;
      return;
    }
  g_free (step->text);
  step->text = g_strdup (text);
  step->caption = g_strdup (text);
  step->caption_id = id;
}

/* Returns the index of the first step at @event that can take another caption, or -1. */
static int
find_reworded (GArray *steps, guint32 event, gboolean is_outdated)
{
  for (guint i = 0; event != QUO_NO_EVENT && i < steps->len; i++)
    {
      const QuoRunStep *step = STEP (steps, i);

      if (step->event == event && !step->is_headline)
        return (is_outdated ? step->outdated : step->caption) == NULL ? (int) i : -1;
    }
  return -1;
}

/* One caption stands for all moments of its event. */
static void
absorb_others (GArray *steps, guint first)
{
  for (guint i = steps->len; i-- > first + 1;)
    if (STEP (steps, i)->event == STEP (steps, first)->event && !STEP (steps, i)->is_headline)
      g_array_remove_index (steps, i);
}

/* Returns the index for a caption at @time. A headline at the end stays last. */
static guint
find_index (GArray *steps, QuoTime time)
{
  guint index = steps->len;

  if (index > 0 && STEP (steps, index - 1)->is_headline && STEP (steps, index - 1)->moment == NULL)
    index--;
  while (index > 0 && STEP (steps, index - 1)->time > time)
    index--;
  return index;
}

static QuoRunStep
make_caption_step (QuoRun *run, guint nth)
{
  QuoCaptionId id = QUO_STEP_CAPTION (nth);
  QuoRunStep step = { quo_run_step_place (run, nth), .event = QUO_NO_EVENT,
                      .is_hidden = quo_run_hides_step (run, nth) };

  set_caption (&step, quo_run_scenario (run), id, quo_run_is_outdated (run, id));
  return step;
}

/* A caption replaces the moment that its anchor names, or adds a step. */
static void
merge_caption (GArray *steps, QuoRun *run, guint nth, const QuoStepsRequest *request)
{
  QuoScenario *scenario = quo_run_scenario (run);
  const QuoJson *anchor = quo_json_get (quo_scenario_step_json (scenario, nth), "at");
  gboolean is_outdated = quo_run_is_outdated (run, QUO_STEP_CAPTION (nth));
  guint32 event = quo_narrative_find_anchored (request->narrative, run, anchor);
  int reworded = find_reworded (steps, event, is_outdated);
  QuoTime place = quo_run_step_place (run, nth);

  if (reworded >= 0)
    {
      set_caption (STEP (steps, reworded), scenario, QUO_STEP_CAPTION (nth), is_outdated);
      if (!is_outdated)
        absorb_others (steps, (guint) reworded);
    }
  else if (place >= request->from && place <= request->to)
    {
      QuoRunStep step = make_caption_step (run, nth);

      g_array_insert_val (steps, find_index (steps, place), step);
    }
}

/* A story keeps the order of its file. A step with “set” has its time in its own run. */
static void
add_story (GArray *steps, QuoRun *run, const QuoStepsRequest *request)
{
  for (guint i = 0; i < quo_scenario_n_story (quo_run_scenario (run)); i++)
    {
      QuoRun *own = quo_run_of_step (run, i, NULL);
      QuoTime place = quo_run_step_place (own, i);

      if (has_place (own, i) && place >= request->from && place <= request->to)
        {
          QuoRunStep step = make_caption_step (own, i);

          g_array_append_val (steps, step);
        }
    }
}

static void
add_unplaced (GArray *steps, QuoRun *run, QuoCaptionId id)
{
  QuoRunStep step = { QUO_TIME_NEVER, .event = QUO_NO_EVENT };

  quo_each (QuoRunStep, other, steps)
    if (other->is_headline && id.kind == QUO_CAPTION_CONCLUSION)
      {
        set_caption (other, quo_run_scenario (run), id, TRUE);
        return;
      }
  set_caption (&step, quo_run_scenario (run), id, TRUE);
  g_array_append_val (steps, step);
}

/* Adds the texts that are not drawn, and have no step yet. */
static void
add_leftovers (GArray *steps, QuoRun *run)
{
  g_autoptr (GArray) lost = quo_run_lost_captions (run);
  g_autoptr (GArray) outdated = quo_run_outdated_captions (run);
  gboolean are_merged = merges_captions (quo_run_scenario (run));

  quo_each (const guint, nth, lost)
    add_unplaced (steps, run, QUO_STEP_CAPTION (*nth));
  quo_each (const QuoCaptionId, id, outdated)
    if (id->kind != QUO_CAPTION_STEP || !are_merged || !has_place (run, id->nth))
      add_unplaced (steps, run, *id);
}

/**
 * quo_run_list_steps:
 * @run: a run of a scenario
 *
 * With “generated-steps”, captions reword generated steps or add to them. Without it, they replace
 * them; but in a run that departs from the story, generated steps follow the last valid caption.
 *
 * Returns: (transfer full) (element-type QuoRunStep): all steps in order, also those that are not
 *   shown. Captions without a place in the run come last.
 */
GArray *
quo_run_list_steps (QuoRun *run, const QuoStepsRequest *request)
{
  QuoScenario *scenario = quo_run_scenario (run);
  GArray *steps = g_array_new (FALSE, FALSE, sizeof (QuoRunStep));

  g_array_set_clear_func (steps, clear_step);
  if (request->is_bare)
    {
      add_generated (steps, run, request);
      return steps;
    }
  if (quo_run_is_told_by_story (run))
    add_story (steps, run, request);
  else
    {
      add_generated (steps, run, request);
      hide_moments (steps, run, request->narrative);
      for (guint i = 0; merges_captions (scenario) && i < quo_scenario_n_story (scenario); i++)
        if (has_place (run, i))
          merge_caption (steps, run, i, request);
    }
  add_leftovers (steps, run);
  return steps;
}
