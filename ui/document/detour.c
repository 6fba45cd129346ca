/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/detour.h"

#include "base/gettext.h"
#include "document/document-private.h"
#include "scenario/captions.h"
#include "scenario/lesson-private.h"

/* The tag stays with a variant through edits, undo and crash recovery. */
#define VARIANT_TAG "lesson-variant"

/* @scenario may be NULL. */
gboolean
quo_is_lesson_variant (QuoScenario *scenario)
{
  return scenario != NULL && g_strv_contains (quo_scenario_tags (scenario), VARIANT_TAG);
}

void
quo_detour_clear (QuoDetour *self)
{
  g_clear_pointer (&self->lesson, quo_scenario_unref);
  g_clear_pointer (&self->run, quo_run_unref);
  g_clear_pointer (&self->variant, quo_scenario_unref);
  g_clear_pointer (&self->told, quo_storyline_free);
  g_clear_pointer (&self->told_scenario, quo_scenario_unref);
}

/* A lesson and its variant narrate different runs, and undo can lead from either to the other. */
void
quo_document_follow_detour (QuoDocument *self)
{
  QuoDetour before = self->detour;

  self->detour.is_shown = quo_is_lesson_variant (self->shown);
  if (self->detour.is_shown == before.is_shown)
    return;
  self->detour.told = self->told;
  self->detour.told_scenario = self->told_scenario;
  self->told = before.told;
  self->told_scenario = before.told_scenario;
}

/* Returns the scenario with the steps that are about @setting, or NULL if there are none. */
static QuoScenario *
find_narrated (QuoDocument *self, QuoControls *controls, QuoControlSetting setting)
{
  for (guint i = 0; i < quo_scenario_n_story (quo_run_scenario (self->run)); i++)
    if (quo_control_setting_equal (quo_controls_of_step (controls, i), setting))
      return quo_controls_scenario_of_step (controls, i);
  return NULL;
}

/* A variant has none of the texts that describe the lesson's own run. */
static QuoScenario *
make_variant (QuoScenario *applied, gboolean is_narrated, const char *title, GError **error)
{
  static const char *const left_out[]
    = { "summary", "conclusion", "figures", "task", QUO_WRITTEN_FOR };
  QuoJson *root = quo_lesson_without_controls (quo_scenario_json (applied));

  for (guint i = 0; i < G_N_ELEMENTS (left_out); i++)
    quo_json_replace (&root, left_out[i], NULL);
  if (!is_narrated)
    {
      quo_json_replace (&root, "story", NULL);
      quo_json_replace (&root, "lesson", NULL);
    }
  quo_json_replace (&root, "title", quo_json_new_string (title));
  quo_json_replace (&root, "tags",
                    quo_json_with_inserted (NULL, 0, quo_json_new_string (VARIANT_TAG)));
  return quo_scenario_with_root (applied, root, error);
}

/**
 * quo_document_begin_detour:
 * @controls: of the open lesson
 * @setting: other than the initial one
 * @run: of @setting; it is shown until the variant has been simulated
 */
void
quo_document_begin_detour (QuoDocument *self,
                           QuoControls *controls,
                           QuoControlSetting setting,
                           QuoRun *run)
{
  g_return_if_fail (self->run != NULL && quo_document_scenario (self) != NULL);

  QuoScenario *narrated
    = quo_document_is_told (self) ? find_narrated (self, controls, setting) : NULL;
  g_autofree char *name = quo_controls_describe (controls, setting);
  g_autofree char *title
    = g_strdup_printf ("%s (%s)", _ (quo_trace_declaration (quo_run_trace (run))->title), name);
  g_autoptr (GError) error = NULL;
  QuoScenario *variant = make_variant (narrated != NULL ? narrated : quo_run_scenario (run),
                                       narrated != NULL, title, &error);

  if (variant == NULL)
    {
      g_signal_emit (self, quo_document_signals[QUO_DOCUMENT_FAILED], 0, error);
      return;
    }
  quo_detour_clear (&self->detour);
  self->detour.lesson = quo_scenario_ref (quo_document_scenario (self));
  self->detour.run = quo_run_ref (self->run);
  self->detour.time = self->time;
  self->detour.variant = variant;
  quo_draft_set_playing (QUO_DRAFT (self), TRUE);
  quo_document_show (self, variant, run, name);
  quo_draft_set_playing (QUO_DRAFT (self), FALSE);
  quo_document_start_job (self);
}

/* Whether the document holds a variant that was not edited. */
gboolean
quo_document_is_on_plain_detour (QuoDocument *self)
{
  return self->detour.variant != NULL && quo_document_scenario (self) == self->detour.variant;
}

/* Whether the document holds a variant, but its file does not. */
gboolean
quo_document_would_replace_lesson (QuoDocument *self)
{
  GFile *file = quo_document_file (self);

  if (file == NULL || !quo_is_lesson_variant (quo_document_scenario (self)))
    return FALSE;

  g_autoptr (QuoScenario) saved = quo_scenario_new_from_file (g_file_peek_path (file), NULL);

  return !quo_is_lesson_variant (saved);
}

/**
 * quo_document_end_detour:
 *
 * Returns to the lesson, unless the variant has been saved as a file of its own.
 *
 * Returns: whether that set aside edits of the variant, which undo restores
 */
gboolean
quo_document_end_detour (QuoDocument *self)
{
  QuoDetour *detour = &self->detour;
  gboolean is_edited = !quo_document_is_on_plain_detour (self);

  if (detour->lesson == NULL || !quo_is_lesson_variant (quo_document_scenario (self)))
    return FALSE;
  if (quo_document_file (self) != NULL && !quo_document_would_replace_lesson (self))
    return FALSE;
  g_object_freeze_notify (G_OBJECT (self));
  if (is_edited)
    quo_document_edit (self, detour->lesson, _ ("Return to the lesson"), TRUE);
  else
    quo_draft_return_to (QUO_DRAFT (self), detour->lesson);
  quo_document_end_job (self);
  quo_document_show_run (self, detour->run);
  quo_document_set_time (self, detour->time);
  g_object_thaw_notify (G_OBJECT (self));
  return is_edited;
}
