/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "presenter/attempt-text.h"

#include "base/each.h"
#include "base/sentences.h"
#include "presenter/playback-text.h"
#include "run/marking.h"
#include "scenario/attempt.h"
#include "scenario/lesson.h"
#include "scenario/rich-text.h"

#include <glib/gi18n-lib.h>

/* Takes @taken. */
static char *
to_markup (QuoRichText *taken)
{
  g_autoptr (QuoRichText) text = taken;
  GString *markup = g_string_new (NULL);

  for (guint i = 0; i < text->n_spans; i++)
    {
      const QuoTextSpan *span = &text->spans[i];
      g_autofree char *words
        = g_markup_escape_text (text->text + span->start, (gssize) (span->end - span->start));

      if (span->kind != QUO_TEXT_SPAN_WORDS || span->is_term || span->is_wrong)
        g_string_append_printf (markup, "<b>%s</b>", words);
      else
        g_string_append (markup, words);
    }
  return g_string_free (markup, FALSE);
}

static char *
write_status (const QuoAttemptContent *content, QuoRun *run)
{
  if (content->is_solved)
    return g_markup_printf_escaped ("<b>%s</b>", content->shows_solution
                                                   ? _ ("This run meets the goal.")
                                                   : _ ("✓ Solved. Your run meets the goal."));
  if (content->is_judged)
    {
      g_autofree char *reason = quo_run_explain_unsolved (run, FALSE);

      return g_markup_escape_text (reason, -1);
    }
  if (content->step > 0)
    return to_markup (quo_rich_text_new_for_step (content->exercise, content->step - 1));
  if (!content->has_acted)
    return g_markup_escape_text (quo_scenario_summary (content->exercise), -1);
  return g_markup_escape_text (content->has_faults_left && content->move != QUO_ATTEMPT_SKIP
                                 ? _ ("Add another fault, or play on to see what happens.")
                                 : _ ("Watch what happens. The run is judged when it ends."),
                               -1);
}

/* Lists the actions that the solution adds or moves, because no script is in sight. */
static char *
describe_solution (QuoScenario *scenario)
{
  g_autoptr (GString) list = g_string_new (NULL);
  g_autoptr (QuoScenario) solved = quo_scenario_with_solution (scenario, NULL);

  if (solved == NULL)
    return NULL;

  g_autoptr (GArray) changed = quo_scenario_changed_actions (solved, scenario);

  quo_each (const guint, nth, changed)
    {
      g_autofree char *action = quo_scenario_action_text (solved, *nth);
      g_autofree char *time = quo_time_format_short (quo_scenario_action_time (solved, *nth), 4);

      g_string_append (list, list->len > 0 ? "; " : "");
      g_string_append_printf (list, _ ("%s at %s"), action, time);
    }
  return g_strdup_printf (_ ("A solution: %s."), list->str);
}

/* Returns the solution or the hint if the user has asked for it, or else NULL. */
static char *
write_requested_help (const QuoAttemptContent *content)
{
  if (content->shows_solution)
    return describe_solution (content->exercise);
  return content->shows_hint ? g_strdup (quo_scenario_task (content->exercise)->hint) : NULL;
}

static const char *
explain_gestures (const QuoAttemptContent *content, gboolean has_finger)
{
  if (!content->is_dragged)
    return quo_play_gestures_markup (has_finger);
  if (quo_scenario_task_allows_moves (content->exercise))
    return has_finger
             ? _ ("<b>Hold</b> an operation or an arrowhead, then drag it to another time.")
             : _ ("<b>Drag</b> an operation or an arrowhead to another time.");
  return has_finger
           ? _ ("<b>Hold</b> an arrowhead, then drag it to change when its message arrives.")
           : _ ("<b>Drag</b> an arrowhead to change when its message arrives.");
}

/* The goal is said only at the beginning. @help may be NULL. */
static char *
write_speech (const QuoAttemptContent *content, const QuoAttemptText *text, const char *help)
{
  g_autofree char *status = quo_markup_to_text (text->status);
  g_autofree char *because = quo_markup_to_text (text->because);
  g_autofree char *speech = quo_join_sentences (status, *because != '\0' ? because : help);
  gboolean is_opening = content->step <= 1 && !content->has_acted && help == NULL;

  return is_opening ? quo_join_sentences (quo_scenario_task (content->exercise)->text, speech)
                    : g_steal_pointer (&speech);
}

/* @run is the document's original run. */
QuoAttemptText
quo_attempt_text_new (const QuoAttemptContent *content, QuoRun *run, gboolean has_finger)
{
  QuoScenario *exercise = content->exercise;
  guint n_max = quo_scenario_task (exercise)->n_faults_max;
  const char *because = content->is_solved ? quo_scenario_task_because (exercise) : "";
  const char *gestures = content->is_solved ? "" : explain_gestures (content, has_finger);
  gboolean has_position = content->step > 0 && !content->is_judged && !content->is_dragged;
  g_autofree char *help = write_requested_help (content);
  QuoAttemptText text = {
    .status = write_status (content, run),
    .because = to_markup (quo_rich_text_new (exercise, because)),
    /* TRANSLATORS: the current narration step, and the number of steps */
    .position = has_position ? g_markup_printf_escaped (_ ("Step %u of %u"), content->step,
                                                        quo_scenario_n_story (exercise))
                             : g_strdup (""),
    .help = help != NULL ? g_markup_escape_text (help, -1) : g_strdup (gestures),
    .is_help_requested = help != NULL,
    .faults = n_max > 0 ? g_strdup_printf (_ ("Faults: %u of %u"), content->n_faults, n_max)
                        : g_strdup (""),
  };

  text.speech = write_speech (content, &text, help);
  return text;
}

void
quo_attempt_text_clear (QuoAttemptText *self)
{
  g_free (self->status);
  g_free (self->because);
  g_free (self->position);
  g_free (self->help);
  g_free (self->faults);
  g_free (self->speech);
}

/* Returns a label with a mnemonic. The host names the move that leaves the exercise. */
const char *
quo_attempt_move_label (QuoAttemptMove move, gboolean has_acted)
{
  g_assert (move != QUO_ATTEMPT_LEAVE);

  if (move == QUO_ATTEMPT_RETRY)
    return has_acted ? _ ("_Try Again") : _ ("Try _It");
  return move == QUO_ATTEMPT_SKIP ? _ ("S_kip") : _ ("_Next");
}
