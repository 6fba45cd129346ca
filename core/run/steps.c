/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "run/steps.h"

#include "find/exact.h"
#include "run/run-private.h"
#include "scenario/lesson-private.h"
#include "scenario/message-origin.h"
#include "sim/origin.h"

#include <string.h>

typedef struct
{
  QuoStoryStep told;
  QuoTime from;
} Step;

/* Whether @event is a match of an anchor. A message or an operation counts only once. */
gboolean
quo_anchor_counts (QuoFind *filter, QuoTrace *trace, guint32 event)
{
  return quo_find_is_stop (filter, event)
         && (quo_trace_kind (trace, event) != QUO_EVENT_RETURN
             || quo_trace_peer (trace, event) == QUO_NO_EVENT
             || !quo_find_matches (filter, quo_trace_peer (trace, event)));
}

/* A message or an operation that never ends lasts until the end of the run. */
static QuoTime
time_in_event (QuoRun *self, const QuoJson *anchor, guint32 event)
{
  QuoTrace *trace = quo_run_trace (self);
  QuoEventKind kind = quo_trace_kind (trace, event);
  guint32 last
    = kind == QUO_EVENT_SEND || kind == QUO_EVENT_INVOKE ? quo_trace_peer (trace, event) : event;
  QuoTime start = quo_trace_time (trace, event);
  QuoTime end = last != QUO_NO_EVENT ? quo_trace_time (trace, last) : quo_run_end (self);

  if (quo_json_get (anchor, "before") != NULL)
    return MAX (start - 1, 0);
  return quo_json_get (anchor, "after") != NULL ? end : start + (end - start) / 2;
}

/* Whether the script's @action, which may be QUO_ORIGIN_ANY, leads to @event without a timeout. */
static gboolean
is_caused_by (QuoTrace *trace, guint32 event, gint64 action)
{
  QuoMessageOrigin origin;

  return action == QUO_ORIGIN_ANY
         || (quo_trace_message_origin (trace, event, 0, &origin) && origin.action == action);
}

static guint32
find_match (QuoFind *filter, QuoTrace *trace, gint64 action, gint64 nth)
{
  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    if (quo_anchor_counts (filter, trace, i) && is_caused_by (trace, i, action) && --nth == 0)
      return i;
  return QUO_NO_EVENT;
}

/* Returns the event that @anchor names, or QUO_NO_EVENT. */
guint32
quo_run_anchor_event (QuoRun *self, const QuoJson *anchor)
{
  QuoTrace *trace = quo_run_trace (self);
  g_autoptr (QuoFind) filter
    = quo_find_new_exact (quo_json_text (quo_anchor_filter (anchor)), trace);
  const QuoJson *cause = quo_json_get (anchor, "cause");
  const QuoJson *script = quo_json_get (quo_scenario_json (self->scenario), "script");
  gint64 action = quo_origin_action (script, cause);
  gboolean is_removed = quo_json_truth (quo_json_get (cause, "removed"));
  gboolean is_edited_as_text = action == quo_json_length (script) && !is_removed
                               && !quo_json_truth (quo_json_get (anchor, "unchecked"));

  if (filter == NULL)
    return QUO_NO_EVENT;
  if (cause == NULL || is_edited_as_text)
    return find_match (filter, trace, QUO_ORIGIN_ANY, quo_reader_int (anchor, "nth", 1));

  guint32 event = is_removed ? QUO_NO_EVENT
                             : find_match (filter, trace, action, quo_reader_int (cause, "nth", 1));

  if (event != QUO_NO_EVENT || quo_json_get (anchor, "nth") != NULL)
    return event;
  /* An event that was and is the only one of its kind remains the same if its cause changes. */
  return find_match (filter, trace, QUO_ORIGIN_ANY, 2) == QUO_NO_EVENT
           ? find_match (filter, trace, QUO_ORIGIN_ANY, 1)
           : QUO_NO_EVENT;
}

/* Returns the time of @anchor, at most the end of the run; QUO_TIME_NEVER if nothing matches. */
QuoTime
quo_run_anchor_time (QuoRun *self, const QuoJson *anchor)
{
  guint32 event = quo_run_anchor_event (self, anchor);

  if (event == QUO_NO_EVENT)
    return QUO_TIME_NEVER;

  QuoTime time = time_in_event (self, anchor, event);

  return time + MIN (quo_json_get_time (anchor, "plus", 0), quo_run_end (self) - time);
}

/* Reads a time or an anchor. Returns @otherwise if it is missing, or matches nothing. */
QuoTime
quo_run_find_time (QuoRun *self, const QuoJson *object, const char *key, QuoTime otherwise)
{
  const QuoJson *moment = quo_json_get (object, key);
  QuoTime time = quo_anchor_filter (moment) != NULL ? quo_run_anchor_time (self, moment)
                                                    : quo_json_get_time (object, key, otherwise);

  return time != QUO_TIME_NEVER ? time : otherwise;
}

static const Step *
get_steps (QuoRun *self)
{
  if (!quo_once_enter (&self->steps))
    return quo_once_get (&self->steps);

  Step *steps = g_new (Step, quo_scenario_n_story (self->scenario));
  QuoTime end = 0;

  for (guint i = 0; i < quo_scenario_n_story (self->scenario); i++)
    {
      const QuoJson *json = quo_scenario_step_json (self->scenario, i);
      QuoTime at = quo_json_get (json, "set") == NULL
                     ? quo_run_find_time (self, json, "at", QUO_TIME_NEVER)
                     : QUO_TIME_NEVER;

      steps[i].told = *quo_scenario_story (self->scenario, i);
      steps[i].told.at = steps[i].told.question.until = steps[i].from = at;
      if (at == QUO_TIME_NEVER)
        continue;

      QuoTime from = quo_run_find_time (self, json, "from", end);
      QuoTime until = quo_run_find_time (self, quo_json_get (json, "ask"), "until", at);

      steps[i].from = MIN (from, at);
      steps[i].told.question.until = end = MAX (until, at);
    }
  quo_once_leave (&self->steps, steps);
  return steps;
}

/* Like quo_scenario_story(), with the times that the step has in this run. They are QUO_TIME_NEVER
 * unless quo_run_has_step(). Anchors are looked up once, also in a run that grows. */
const QuoStoryStep *
quo_run_story (QuoRun *self, guint step)
{
  g_return_val_if_fail (step < quo_scenario_n_story (self->scenario), NULL);

  return &get_steps (self)[step].told;
}

/* Returns the step's “from”, or else the end of the previous step of this run. */
QuoTime
quo_run_step_from (QuoRun *self, guint step)
{
  return get_steps (self)[step].from;
}

/* Returns FALSE if the step is about another run, or if its anchor matches nothing. */
gboolean
quo_run_has_step (QuoRun *self, guint step)
{
  return quo_run_story (self, step)->at != QUO_TIME_NEVER;
}

/* Returns the controls of the run's scenario, which the run owns; or NULL with @error set. */
QuoControls *
quo_run_controls (QuoRun *self, GError **error)
{
  if (quo_once_enter (&self->controls))
    quo_once_leave (&self->controls, quo_controls_new (self->scenario, error));
  return quo_once_get (&self->controls);
}

/**
 * quo_run_of_step:
 * @is_cancelled: (nullable): stops the simulation when it is not zero
 *
 * Simulates the setting of a step with “set” on first use. That run has the same step numbers.
 *
 * Returns: (transfer none): the run that @step is about; @self if the controls are invalid
 */
QuoRun *
quo_run_of_step (QuoRun *self, guint step, const volatile gint *is_cancelled)
{
  QuoControls *controls = quo_scenario_lesson_step (self->scenario, step)->has_setting
                            ? quo_run_controls (self, NULL)
                            : NULL;

  if (controls == NULL)
    return self;

  QuoScenario *scenario = quo_controls_scenario_of_step (controls, step);

  g_rec_mutex_lock (&self->controls.lock);
  if (self->narrated == NULL)
    self->narrated = g_hash_table_new_full (NULL, NULL, NULL, (GDestroyNotify) quo_run_unref);

  QuoRun *run = g_hash_table_lookup (self->narrated, scenario);

  if (run == NULL)
    {
      run = quo_run_new (scenario, QUO_TIME_NEVER, is_cancelled, NULL, NULL);
      g_hash_table_insert (self->narrated, scenario, run);
    }
  g_rec_mutex_unlock (&self->controls.lock);
  return run;
}
