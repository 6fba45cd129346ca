/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "record/lost-captions.h"

#include "base/gettext.h"
#include "run/steps.h"
#include "scenario/origin.h"

/**
 * quo_run_lost_captions:
 * @run: any run
 *
 * Returns: (transfer full) (element-type guint): the user's steps whose anchor matches nothing, or
 *   whose time is after the end of the scenario
 */
GArray *
quo_run_lost_captions (QuoRun *run)
{
  QuoScenario *scenario = quo_run_scenario (run);
  g_autofree gboolean *is_own = quo_scenario_own_steps (scenario);
  GArray *lost = g_array_new (FALSE, FALSE, sizeof (guint));

  for (guint i = 0; i < quo_scenario_n_story (scenario); i++)
    {
      if (!is_own[i] || quo_scenario_lesson_step (scenario, i)->has_setting)
        continue;
      if (!quo_run_has_step (run, i) || quo_run_story (run, i)->at > quo_scenario_until (scenario))
        g_array_append_val (lost, i);
    }
  return lost;
}

/* Returns a warning about one of quo_run_lost_captions(). */
char *
quo_run_describe_lost_caption (QuoRun *run, guint step)
{
  const char *text = quo_run_story (run, step)->text;

  if (quo_run_has_step (run, step))
    return g_strdup_printf (_ ("The caption “%s” comes after the end of the run."), text);
  return g_strdup_printf (_ ("The caption “%s” is not shown, because its event does not occur in "
                             "this run."),
                          text);
}
