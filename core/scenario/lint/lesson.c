/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Checks "lesson" and the marks in its narration. */

#include "base/gettext.h"
#include "scenario/lesson-private.h"
#include "scenario/lint/lint-private.h"

static void
lint_marks (QuoReader *reader, const QuoJson *text)
{
  if (text == NULL || !quo_scenario_is_lesson (reader->scenario))
    return;

  g_autoptr (GPtrArray) names = quo_marked_text_unknown (reader->scenario, quo_json_text (text));

  /* Warning "unknown-mark": A name in brackets in a lesson's text is not a node, client, message or
   * value of the scenario. */
  for (guint i = 0; i < names->len; i++)
    quo_reader_warn (reader, "unknown-mark", text,
                     _ (
                       "“%s” in brackets is not a node, client, message or value of this scenario"),
                     (const char *) names->pdata[i]);
}

static void
lint_outcomes (QuoReader *reader, const QuoJson *outcomes)
{
  gboolean is_reachable = TRUE;

  for (guint i = 0; i < quo_json_length (outcomes); i++)
    {
      const QuoJson *outcome = quo_json_nth (outcomes, i);

      lint_marks (reader, quo_json_get (outcome, "text"));
      if (!is_reachable)
        quo_lint_unused (reader, outcome, "text", _ ("an earlier outcome has no “if”"));
      is_reachable &= quo_json_length (quo_json_get (outcome, "if")) > 0;
    }
}

void
quo_lint_lesson (QuoReader *reader)
{
  const QuoJson *lesson = quo_json_get (reader->scenario->root, "lesson");
  const QuoJson *story = quo_json_get (reader->scenario->root, "story");
  gboolean has_controls = quo_json_length (quo_json_get (lesson, "controls")) > 0;
  gboolean shows_controls = FALSE;

  for (guint i = 0; i < quo_json_length (story); i++)
    {
      const QuoJson *step = quo_json_nth (story, i);
      const QuoJson *choices = quo_json_get (quo_json_get (step, "ask"), "choices");

      /* A step with “set” is checked with its own scenario. */
      if (quo_json_get (step, "set") != NULL)
        {
          shows_controls = TRUE;
          continue;
        }
      lint_marks (reader, quo_json_get (step, "text"));
      lint_marks (reader, quo_json_get (quo_json_get (step, "ask"), "because"));
      for (guint k = 0; k < quo_json_length (choices); k++)
        lint_marks (reader, quo_json_nth (choices, k));
      if (!quo_reader_bool (step, "controls", FALSE))
        continue;
      shows_controls = TRUE;
      if (!has_controls)
        quo_lint_unused (reader, step, "controls", _ ("the lesson has no controls"));
    }
  if (has_controls && !shows_controls)
    quo_lint_unused (reader, lesson, "controls", _ ("no step has “\"controls\": true”"));
  lint_marks (reader, quo_json_get (quo_json_get (reader->scenario->root, "task"), "because"));
  lint_outcomes (reader, quo_json_get (lesson, "outcomes"));
}
