/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario/lesson-private.h"

#include "scenario/language.h"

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

  QUO_IN_SCENARIO_LANGUAGE (self);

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

/* Returns whether a step names parts of cards, or participants that are absent. Only cards can show
 * those, so such a lesson has neither a ring nor the discs of an epidemic. */
gboolean
quo_scenario_stages_cards (QuoScenario *self)
{
  for (guint i = 0; i < self->steps->len; i++)
    {
      const QuoLessonStep *step = &g_array_index (self->steps, QuoLessonStep, i);

      if (step->has_parts || (step->absent != NULL && step->absent[0] != NULL))
        return TRUE;
    }
  return FALSE;
}

/* Returns the item of “story”. */
const QuoJson *
quo_scenario_step_json (QuoScenario *self, guint step)
{
  return quo_json_nth (quo_json_get (self->root, "story"), step);
}

/* Returns the position of the step, from 1. An unknown @id counts as a position. */
guint
quo_scenario_step_with_id (QuoScenario *self, guint id)
{
  if (self == NULL)
    return 0;
  for (guint i = 0; i < self->story->len; i++)
    if (quo_scenario_lesson_step (self, i)->id == id)
      return i + 1;
  return MIN (id, self->story->len);
}

/* Returns the view of an exercise that is solved by dragging, or NULL. @self may be NULL. */
const char *
quo_scenario_task_view (QuoScenario *self)
{
  return self != NULL ? quo_json_get_text (quo_json_get (self->root, "task"), "show") : NULL;
}

/* Returns the translated explanation of a solved exercise, with its marks, or "". */
const char *
quo_scenario_task_because (QuoScenario *self)
{
  QUO_IN_SCENARIO_LANGUAGE (self);

  return quo_reader_prose (quo_json_get (self->root, "task"), "because");
}

/* Returns whether the lesson has an @nth link, from 0. */
gboolean
quo_scenario_lesson_link (QuoScenario *self, guint nth, QuoLessonLink *ret_link)
{
  QUO_IN_SCENARIO_LANGUAGE (self);
  const QuoJson *links = quo_json_get (quo_json_get (self->root, "lesson"), "links");
  const QuoJson *link = nth < quo_json_length (links) ? quo_json_nth (links, nth) : NULL;

  *ret_link
    = (QuoLessonLink){ quo_reader_prose (link, "label"), quo_json_get_text (link, "scenario"),
                       quo_json_get_text (link, "starter"), quo_json_get_text (link, "page") };
  return link != NULL;
}

/* Returns the filter of @moment, or NULL if that is a time or NULL. */
const QuoJson *
quo_anchor_filter (const QuoJson *moment)
{
  static const char *const keys[] = { "after", "before", "during" };

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    if (quo_json_get (moment, keys[i]) != NULL)
      return quo_json_get (moment, keys[i]);
  return NULL;
}
