/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Which step of the story belongs to the time shown. */

#include "document/document-private.h"

#include "base/gettext.h"
#include "document/caption.h"
#include "run/steps.h"
#include "scenario/touch-ups.h"
#include "json/members.h"

/* Remembers the latest run for which the whole story is valid. */
void
quo_document_compare_story (QuoDocument *self)
{
  g_clear_pointer (&self->now, quo_storyline_free);
  if (quo_scenario_n_story (self->shown) == 0)
    return;
  self->now = quo_storyline_new (self->run);
  if (quo_run_departs_from_story (self->run))
    return;
  g_clear_pointer (&self->told, quo_storyline_free);
  g_clear_pointer (&self->told_scenario, quo_scenario_unref);
  self->told = g_steal_pointer (&self->now);
  self->told_scenario = quo_scenario_ref (self->shown);
}

void
quo_document_forget_story (QuoDocument *self)
{
  g_clear_pointer (&self->told, quo_storyline_free);
  g_clear_pointer (&self->now, quo_storyline_free);
  g_clear_pointer (&self->told_scenario, quo_scenario_unref);
}

/* Whether the run has step @nth as the scenario has it. The run may lag behind an edit. */
static gboolean
is_simulated (QuoDocument *self, guint nth)
{
  QuoScenario *simulated = self->run != NULL ? quo_run_scenario (self->run) : NULL;

  if (nth >= quo_scenario_n_story (simulated))
    return FALSE;

  const QuoJson *old = quo_scenario_step_json (simulated, nth);
  const QuoJson *step = quo_scenario_step_json (quo_document_scenario (self), nth);

  if (old == step || step == NULL)
    return old == step;

  g_autoptr (QuoJson) old_content = quo_json_without (old, QUO_WRITTEN_FOR);
  g_autoptr (QuoJson) content = quo_json_without (step, QUO_WRITTEN_FOR);

  return quo_json_equal (old_content, content);
}

/* Returns a step with the times of its anchors. */
const QuoStoryStep *
quo_document_story (QuoDocument *self, guint nth)
{
  return is_simulated (self, nth) ? quo_run_story (self->run, nth)
                                  : quo_scenario_story (quo_document_scenario (self), nth);
}

/**
 * quo_document_story_time:
 * @nth: a step of the scenario's story
 *
 * An outdated step keeps its time, unless generated steps stand in for it.
 *
 * Returns: when the step is reached in the run that is shown, ns; or %QUO_TIME_NEVER
 */
QuoTime
quo_document_story_time (QuoDocument *self, guint nth)
{
  QuoScenario *scenario = quo_document_scenario (self);

  g_return_val_if_fail (scenario != NULL, 0);

  if (!is_simulated (self, nth) || quo_scenario_has_generated_steps (scenario)
      || quo_run_hides_step (self->run, nth))
    return quo_document_story (self, nth)->at;
  return quo_run_step_place (self->run, nth);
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
      gboolean is_overtaken = step >= 0 && !quo_scenario_is_lesson (scenario)
                              && at < quo_document_story_time (self, (guint) step);

      if (at <= time && !is_overtaken)
        step = (int) i;
    }
  return step;
}

/* Whether any of the first @n steps was written for another run than the one that is shown. */
static gboolean
has_outdated_step (QuoDocument *self, guint n)
{
  for (guint i = 0; i < n; i++)
    if (is_simulated (self, i) && quo_run_is_outdated (self->run, QUO_STEP_CAPTION (i)))
      return TRUE;
  return FALSE;
}

/**
 * quo_document_has_left_story:
 * @nth: a step of the scenario's story
 *
 * Returns: whether the step is outdated. In a lesson, so are all steps after such a step.
 */
gboolean
quo_document_has_left_story (QuoDocument *self, guint nth)
{
  g_return_val_if_fail (QUO_IS_DOCUMENT (self), FALSE);

  if (quo_scenario_is_lesson (quo_document_scenario (self)))
    return has_outdated_step (self, nth + 1);
  return is_simulated (self, nth) && quo_run_is_outdated (self->run, QUO_STEP_CAPTION (nth));
}

/* Whether every step of the story was written for the run that is shown. */
gboolean
quo_document_is_told (QuoDocument *self)
{
  g_return_val_if_fail (QUO_IS_DOCUMENT (self), FALSE);

  return !has_outdated_step (self, quo_scenario_n_story (quo_document_scenario (self)));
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

/* Whether the run has left a story that was valid earlier, since the file was opened. */
gboolean
quo_document_can_return_to_story (QuoDocument *self)
{
  return self->told_scenario != NULL && self->now != NULL;
}

/* Whether the user has added captions or touch-ups since the run left the story. */
static gboolean
has_later_work (QuoDocument *self)
{
  QuoScenario *scenario = quo_document_scenario (self);
  guint n = quo_scenario_n_story (scenario);

  if (quo_scenario_touch_ups (scenario) != NULL || n != quo_scenario_n_story (self->told_scenario))
    return TRUE;
  for (guint i = 0; i < n; i++)
    if (!quo_scenario_has_same_caption (scenario, QUO_STEP_CAPTION (i), self->told_scenario,
                                        QUO_STEP_CAPTION (i)))
      return TRUE;
  return FALSE;
}

/* Returns the present scenario with the settings of the story's run, or NULL if they conflict. */
static QuoScenario *
restore_settings (QuoDocument *self)
{
  QuoScenario *scenario = quo_document_scenario (self);
  g_autoptr (QuoJson) root = quo_json_ref (quo_scenario_json (scenario));

  for (const QuoKey *key = quo_form_other_run.keys; key->name != NULL; key++)
    {
      const QuoJson *value = quo_json_get (quo_scenario_json (self->told_scenario), key->name);

      quo_json_replace (&root, key->name, value != NULL ? quo_json_ref (value) : NULL);
    }
  return quo_scenario_with_json (scenario, root, NULL);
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

  if (!quo_document_can_return_to_story (self))
    return;

  g_autoptr (QuoScenario) restored = has_later_work (self) ? restore_settings (self) : NULL;

  quo_document_edit (self, restored != NULL ? restored : self->told_scenario,
                     _ ("Restore the narrated run"), TRUE);
}
