/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/common/exercise-status.h"

#include "base/each.h"
#include "scenario/lesson.h"

#include <glib/gi18n-lib.h>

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
