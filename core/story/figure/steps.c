/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The steps of a narration as turns. Their times, “focus” and “look-at” count, but not their text. */

#include "story/figure/story-private.h"

#include "run/narration.h"
#include "run/steps.h"
#include "scenario/lesson.h"
#include "scenario/program.h"

/* A step is about at most this many events and commands. */
#define STEP_EVENTS_MAX 256
#define COMMANDS_MAX    4

/* Whether the scenario's texts describe this very run, in place of the generated ones. Those of a
 * program's workload describe a task, unless it has a conclusion. */
gboolean
quo_run_is_narrated (QuoRun *run)
{
  QuoScenario *scenario = quo_run_scenario (run);

  if (scenario == NULL
      || (quo_scenario_has_programs (scenario) && *quo_scenario_conclusion (scenario) == '\0'))
    return FALSE;
  return !quo_scenario_has_generated_steps (scenario) && !quo_run_departs_from_story (run);
}

static gboolean
is_scripted_call (const QuoStoryBuilder *self, guint32 event)
{
  return quo_story_builder_is (self, event, QUO_KINDS (INVOKE))
         && quo_story_builder_is_scripted (self, event);
}

static gboolean
is_in_focus (GPtrArray *focus, guint32 event)
{
  for (guint i = 0; focus != NULL && i < focus->len; i++)
    if (quo_find_matches (focus->pdata[i], event))
      return TRUE;
  return FALSE;
}

/* Returns the last fault or scripted operation of an interval, or 0. A few commands count as one. */
static guint32
find_last_action (const QuoStoryBuilder *self, guint32 first, guint32 end)
{
  guint32 last = 0, commands[2] = { 0, 0 };
  guint n_commands = 0;

  for (guint32 i = first; i < end; i++)
    if (quo_story_builder_is (self, i, QUO_KINDS (COMMAND)))
      commands[n_commands++ > 0] = i;
    else if (quo_story_builder_is (self, i, QUO_KINDS_FAULT) || is_scripted_call (self, i))
      last = i;
  return MAX (last, commands[n_commands > COMMANDS_MAX]);
}

/* A step without a focus is about what the script does in it, and what follows the last of that. */
static gboolean
is_told (const QuoStoryBuilder *self,
         GPtrArray *focus,
         QuoRelevance *levels,
         guint32 since,
         guint32 event)
{
  if (quo_story_builder_is (self, event, QUO_KINDS_FAULT)
      || (focus == NULL && event >= since && is_scripted_call (self, event)))
    return quo_relevance_level (self->levels, event) == QUO_LEVEL_SUBJECT;
  if (quo_relevance_level (levels, event) != QUO_LEVEL_SUBJECT
      || quo_story_builder_is (self, event, QUO_KINDS (ACTION) | QUO_KINDS (VIOLATION)))
    return FALSE;

  guint32 root = quo_relevance_exchange (self->levels, event);

  if (focus == NULL)
    return event >= since || is_scripted_call (self, root);
  return quo_story_builder_is (self, event, QUO_KINDS (SEND) | QUO_KINDS (INVOKE))
         || quo_story_builder_is (self, root, QUO_KINDS (COMMAND)) || is_in_focus (focus, event);
}

static void
add_step (QuoStoryBuilder *self, guint nth, guint32 first, guint32 end)
{
  QuoRun *run = self->story->run;
  QuoTurn *turn
    = quo_story_builder_add_turning_point (self, (QuoClaim){ QUO_CLAIM_STEP, QUO_NO_EVENT, nth },
                                           end);
  g_autoptr (GArray) in_flight = g_array_new (FALSE, FALSE, sizeof (guint32));
  guint32 since = find_last_action (self, first, end);
  g_auto (QuoPassage) passage = { 0 };

  quo_passage_init (&passage, run, nth);
  passage.text = "";

  g_autoptr (QuoRelevance) levels = quo_relevance_new_for_passage (run, &passage);

  turn->has_focus = passage.focus != NULL;
  turn->is_marked = turn->is_required
    = quo_scenario_lesson_step (quo_run_scenario (run), nth)->is_decisive;
  if (first < quo_trace_length (self->trace))
    quo_trace_index_crossing (self->index, first, in_flight);
  for (guint32 i = 0; i < in_flight->len + end - first && turn->events->len < STEP_EVENTS_MAX; i++)
    {
      guint32 event = i < in_flight->len ? QUO_EVENT_AT (in_flight, i) : first + i - in_flight->len;

      event = quo_marks_owner (self->levels->marks, event);
      if (event >= self->first && is_told (self, passage.focus, levels, since, event)
          && !quo_events_contain (turn->events, event))
        g_array_append_val (turn->events, event);
    }
}

static int
compare_step_times (gconstpointer a, gconstpointer b, gpointer run)
{
  QuoTime first = quo_run_story (run, *(const guint *) a)->at;
  QuoTime second = quo_run_story (run, *(const guint *) b)->at;

  return (first > second) - (first < second);
}

/* Returns the numbers of the steps in time order. An edit can move a caption past the others. */
static GArray *
sort_steps (QuoRun *run)
{
  GArray *order = g_array_new (FALSE, FALSE, sizeof (guint));

  for (guint nth = 0; nth < quo_scenario_n_story (quo_run_scenario (run)); nth++)
    g_array_append_val (order, nth);
  g_array_sort_with_data (order, compare_step_times, run);
  return order;
}

/* Adds the steps of the range, and returns whether any is about an event. A step at time 0
 * introduces the cast, a question asks about the next step, and the captions of a lesson describe
 * its own pictures. */
gboolean
quo_story_builder_add_steps (QuoStoryBuilder *self)
{
  QuoRun *run = self->story->run;
  QuoScenario *scenario = quo_run_scenario (run);
  const QuoStoryRequest *request = self->request;
  guint32 first = self->first;

  if (request->is_bare || !quo_run_is_narrated (run) || quo_scenario_is_lesson (scenario))
    return FALSE;

  g_autoptr (GArray) order = sort_steps (run);

  for (guint i = 0; i < order->len; i++)
    {
      guint nth = g_array_index (order, guint, i);
      const QuoStoryStep *step = quo_run_story (run, nth);
      guint32 end = MAX (first, quo_trace_find (self->trace, step->at));

      if (step->at == 0 || step->question.kind != QUO_ASK_NOTHING || step->at < request->from
          || (request->to > 0 && step->at > request->to) || step->at > quo_run_end (run))
        continue;
      add_step (self, nth, first, end);
      first = end;
    }
  for (guint i = 0; i < self->turns->len; i++)
    if (QUO_TURN (self, i)->events->len > 0)
      return TRUE;
  g_array_set_size (self->turns, 0);
  return FALSE;
}
