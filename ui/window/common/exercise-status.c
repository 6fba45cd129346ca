/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/common/exercise-status.h"

#include "base/each.h"
#include "scenario/language.h"
#include "scenario/lesson.h"

#include <glib/gi18n-lib.h>

/* Prefers the exercise's own description to the generated one. */
static char *
describe_goal (QuoRun *run, guint index, gboolean may_reveal)
{
  const QuoOutcome *goal = quo_run_goal (run, index);
  g_autofree char *path = g_strdup_printf ("/task/conditions/%u", index);
  g_autofree char *own = quo_scenario_value_text (quo_run_scenario (run), path);

  if (own != NULL && *own != '\0')
    return g_strdup (quo_scenario_translate (quo_run_scenario (run), own));
  if (!may_reveal)
    return g_strdup (_ ("part of the goal"));
  if (*goal->finding == '\0')
    return g_strdup (goal->text);
  /* TRANSLATORS: a condition of an exercise, and what happened instead */
  return g_strdup_printf (_ ("%s (in this run: %s)"), goal->text, goal->finding);
}

/**
 * quo_exercise_status_text:
 * @run: (nullable): any run
 * @may_reveal: whether a condition without a description is spelled out, which may give the
 *   answer away
 *
 * Returns: (transfer full) (nullable): a sentence that lists the unmet conditions, including the
 *   limit on faults; %NULL if @run has no exercise, or solves it
 */
char *
quo_exercise_status_text (QuoRun *run, gboolean may_reveal)
{
  QuoScenario *scenario = run != NULL ? quo_run_scenario (run) : NULL;
  const QuoTask *task = scenario != NULL ? quo_scenario_task (scenario) : NULL;

  if (task == NULL || quo_run_is_solved (run))
    return NULL;

  g_autoptr (GPtrArray) unmet = g_ptr_array_new_with_free_func (g_free);
  guint n_faults = quo_scenario_n_faults (scenario);
  g_autofree char *list = NULL;

  for (guint i = 0; i < quo_run_n_goals (run); i++)
    {
      g_autofree char *text
        = !quo_run_goal (run, i)->is_met ? describe_goal (run, i, may_reveal) : NULL;

      if (text != NULL && !g_ptr_array_find_with_equal_func (unmet, text, g_str_equal, NULL))
        g_ptr_array_add (unmet, g_steal_pointer (&text));
    }
  if (task->n_faults_max > 0 && n_faults > task->n_faults_max)
    g_ptr_array_add (unmet, g_strdup_printf (ngettext ("at most %u fault (in this run: %u)",
                                                       "at most %u faults (in this run: %u)",
                                                       task->n_faults_max),
                                             task->n_faults_max, n_faults));
  g_ptr_array_add (unmet, NULL);
  list = g_strjoinv ("; ", (char **) unmet->pdata);
  return g_strdup_printf (_ ("Still to achieve: %s."), list);
}

/* Lists the actions that "Show a Solution" added or moved: the Learn layout has no script. */
char *
quo_exercise_solution_text (QuoScenario *scenario)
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
