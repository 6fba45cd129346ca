/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Typed exercises: any text is no exercise, or is refused with one clear message, or has answers
 * that can be written and drawn. */

#include "target.h"

#include "base/each.h"
#include "diagram/views/exercise/exercise.h"
#include "exercise/kinds.h"

static void
draw (const QuoTypedExercise *exercise, const QuoExerciseAnswer *answer)
{
  static QuoMetrics *metrics;
  QuoExerciseView view = { exercise, answer, answer == NULL, .selected = -1, .second = -1 };

  if (metrics == NULL)
    metrics = quo_metrics_new (NULL);

  g_autoptr (QuoScene) scene = quo_exercise_draw (&view, metrics, NULL);

  PROMISE (quo_scene_get_n_items (scene) > 0 && quo_scene_get_height (scene) > 0, "no picture");
}

void
quo_fuzz_target (const char *data, gsize length)
{
  gboolean is_text = g_utf8_validate_len (data, length, NULL);
  const QuoExerciseKind *kind = is_text ? quo_exercise_kind_detect (data, length) : NULL;

  if (kind == NULL)
    return;

  g_autoptr (GString) text = g_string_new_len (data, (gssize) length);
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoTypedExercise) exercise = quo_typed_exercise_read (kind, "input", text, &error);
  g_autoptr (JsonBuilder) json = json_builder_new ();

  PROMISE ((exercise == NULL) == (error != NULL), "an exercise and an error, or neither");
  if (exercise == NULL)
    {
      quo_fuzz_check_error (error->message);
      return;
    }
  kind->write_json (exercise, json_builder_begin_object (json));
  draw (exercise, NULL);
  quo_each_pointer (const QuoExerciseAnswer, answer, exercise->answers)
    {
      PROMISE (g_utf8_validate (answer->headline, -1, NULL), "a headline that is not UTF-8");
      draw (exercise, answer);
    }
}
