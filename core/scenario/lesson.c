/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario/lesson-private.h"

/**
 * quo_scenario_is_lesson:
 * @self: (nullable): a scenario
 *
 * Returns: whether it has the key “lesson”, and thus marks in its narration
 */
gboolean
quo_scenario_is_lesson (QuoScenario *self)
{
  return self != NULL && quo_json_get (self->root, "lesson") != NULL;
}

/**
 * quo_scenario_question:
 *
 * Returns: (transfer none): the lesson's question, translated, or "". It has no marks.
 */
const char *
quo_scenario_question (QuoScenario *self)
{
  g_return_val_if_fail (self != NULL, "");

  return quo_reader_prose (quo_json_get (self->root, "lesson"), "question");
}

/**
 * quo_scenario_lesson_step:
 * @step: a narration step, from 0
 *
 * Returns: (transfer none): how the step is shown
 */
const QuoLessonStep *
quo_scenario_lesson_step (QuoScenario *self, guint step)
{
  g_return_val_if_fail (self != NULL && step < self->story->len, NULL);

  return &g_array_index (self->steps, QuoLessonStep, step + 1);
}

/**
 * quo_scenario_lesson_defaults:
 *
 * Returns: (transfer none): the parts, keys and strip of “lesson” itself
 */
const QuoLessonStep *
quo_scenario_lesson_defaults (QuoScenario *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  return &g_array_index (self->steps, QuoLessonStep, 0);
}

/**
 * quo_scenario_answer_focus:
 *
 * Like quo_scenario_focus(), for the “focus” in the step's “ask”.
 */
GPtrArray *
quo_scenario_answer_focus (QuoScenario *self, guint step, QuoTrace *trace)
{
  g_return_val_if_fail (self != NULL && step < self->story->len && trace != NULL, NULL);

  const QuoJson *value = quo_json_nth (quo_json_get (self->root, "story"), step);

  return quo_focus_new (quo_json_get (quo_json_get (value, "ask"), "focus"), trace);
}
