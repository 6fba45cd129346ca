/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Which step of the story belongs to the time shown. */

#include "document/document-private.h"

#include "base/gettext.h"
#include "document/caption.h"
#include "record/record.h"
#include "run/steps.h"
#include "scenario/origin.h"
#include "scenario/program.h"
#include "scenario/touch-ups.h"

static gboolean
is_own_step (QuoDocument *self, guint nth)
{
  return nth < self->own_steps->len && g_array_index (self->own_steps, gboolean, nth);
}

/* Whether an anchored story has followed a change of the network. */
static gboolean
is_retimed (QuoDocument *self)
{
  QuoTime time;

  return quo_record_is_retimed (self->shown, self->told_scenario)
         && quo_storyline_news (self->told, self->now, QUO_TIME_NEVER, &time) == NULL
         && quo_storyline_news (self->now, self->told, QUO_TIME_NEVER, &time) == NULL;
}

/* Compares the run with the first run of this file, for which the story was written. */
void
quo_document_compare_story (QuoDocument *self)
{
  guint n_steps = quo_scenario_n_story (self->shown);
  g_autofree gboolean *is_own = quo_scenario_own_steps (self->shown);

  g_array_append_vals (g_array_set_size (self->own_steps, 0), is_own, n_steps);
  g_clear_pointer (&self->now, quo_storyline_free);
  g_array_set_size (self->story_times, 0);
  self->n_fitting = n_steps;
  /* The story of a workload fits whatever a program does. */
  if (n_steps == 0 || quo_scenario_has_programs (self->shown)
      || n_steps != quo_scenario_n_story (quo_run_scenario (self->run)))
    return;

  self->now = quo_storyline_new (self->run);
  if (self->told == NULL || !quo_record_is_tied (self->shown, self->told_scenario)
      || is_retimed (self))
    {
      g_clear_pointer (&self->told, quo_storyline_free);
      g_clear_pointer (&self->told_scenario, quo_scenario_unref);
      self->told = g_steal_pointer (&self->now);
      self->told_scenario = quo_scenario_ref (self->shown);
      return;
    }
  g_array_set_size (self->story_times, n_steps);
  self->n_fitting
    = quo_storyline_follow (self->told, self->now, self->run,
                            (QuoTime *) (gpointer) self->story_times->data);
}

void
quo_document_forget_story (QuoDocument *self)
{
  g_clear_pointer (&self->told, quo_storyline_free);
  g_clear_pointer (&self->now, quo_storyline_free);
  g_clear_pointer (&self->told_scenario, quo_scenario_unref);
  g_array_set_size (self->story_times, 0);
  self->n_fitting = G_MAXUINT;
  g_array_set_size (self->own_steps, 0);
}

/* Returns a step with the times of its anchors. The run may lag behind an edit of the story. */
const QuoStoryStep *
quo_document_story (QuoDocument *self, guint nth)
{
  QuoScenario *scenario = quo_document_scenario (self);
  QuoScenario *simulated = self->run != NULL ? quo_run_scenario (self->run) : NULL;

  return nth < quo_scenario_n_story (simulated)
             && quo_json_equal (quo_scenario_step_json (simulated, nth),
                                quo_scenario_step_json (scenario, nth))
           ? quo_run_story (self->run, nth)
           : quo_scenario_story (scenario, nth);
}

/**
 * quo_document_story_time:
 * @nth: a step of the scenario's story
 *
 * Returns: when the step is true in the run that is shown, ns; or %QUO_TIME_NEVER
 */
QuoTime
quo_document_story_time (QuoDocument *self, guint nth)
{
  QuoScenario *scenario = quo_document_scenario (self);

  g_return_val_if_fail (scenario != NULL, 0);

  return nth < self->story_times->len
           ? g_array_index (self->story_times, QuoTime, nth)
           : quo_document_story (self, nth)->at;
}

/**
 * quo_document_story_step:
 *
 * Returns: the last step of the story that time has reached; -1 before the first
 */
int
quo_document_story_step (QuoDocument *self)
{
  g_return_val_if_fail (QUO_IS_DOCUMENT (self), -1);

  return quo_document_story_step_at (self, self->time);
}

/* Like quo_document_story_step(), for another time than that shown. */
int
quo_document_story_step_at (QuoDocument *self, QuoTime time)
{
  QuoScenario *scenario = quo_document_scenario (self);
  int step = -1;

  for (guint i = 0; i < quo_scenario_n_story (scenario); i++)
    {
      QuoTime at = quo_document_story_time (self, i);
      /* An edit may have moved a caption past the following steps. */
      gboolean is_overtaken = step >= 0 && is_own_step (self, (guint) step)
                              && at < quo_document_story_time (self, (guint) step);

      if (at <= time && !is_overtaken)
        step = (int) i;
    }
  return step;
}

/**
 * quo_document_has_left_story:
 * @nth: a step of the scenario's story
 *
 * Returns: whether something is missing in the run without which the step is not true
 */
gboolean
quo_document_has_left_story (QuoDocument *self, guint nth)
{
  g_return_val_if_fail (QUO_IS_DOCUMENT (self), FALSE);
  return nth >= self->n_fitting && !is_own_step (self, nth);
}

/**
 * quo_document_is_told:
 *
 * Returns: whether every step of the story is true in the run that is shown, and when
 *   the scenario says
 */
gboolean
quo_document_is_told (QuoDocument *self)
{
  g_return_val_if_fail (QUO_IS_DOCUMENT (self), FALSE);

  QuoScenario *scenario = quo_document_scenario (self);
  guint n_steps = quo_scenario_n_story (scenario);

  for (guint i = 0; i < n_steps; i++)
    if (quo_document_has_left_story (self, i)
        || quo_document_story_time (self, i)
             != quo_document_story (self, i)->at)
      return FALSE;
  return TRUE;
}

/**
 * quo_document_story_news:
 *
 * Returns: (transfer full) (nullable): what happened last, up to the time shown, that is
 *   not in the story
 */
char *
quo_document_story_news (QuoDocument *self)
{
  g_return_val_if_fail (QUO_IS_DOCUMENT (self), NULL);

  QuoTime time = 0;
  const char *news = self->told != NULL && self->now != NULL
                       ? quo_storyline_news (self->told, self->now, self->time,
                                             &time)
                       : NULL;
  g_autofree char *when = quo_time_format_short (time, 4);

  /* TRANSLATORS: "S3: crashed (2.1 s)" */
  return news != NULL ? g_strdup_printf (_ ("%s (%s)"), news, when) : NULL;
}

/**
 * quo_document_return_to_story:
 *
 * Takes back what made the run leave the story, as one step that can be undone.
 */
void
quo_document_return_to_story (QuoDocument *self)
{
  g_return_if_fail (QUO_IS_DOCUMENT (self));

  if (self->told_scenario == NULL || self->now == NULL)
    return;

  g_autoptr (QuoScenario) recorded = quo_document_recorded_scenario (self);
  gboolean has_own_work
    = quo_scenario_n_own_steps (recorded) > 0 || quo_scenario_touch_ups (recorded) != NULL;
  g_autoptr (QuoScenario) captioned = has_own_work ? quo_record_told (recorded) : NULL;

  quo_document_edit (self, captioned != NULL ? captioned : self->told_scenario,
                     _ ("Restore the narrated run"), TRUE);
}
