/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "presenter/view-choice.h"

#include "diagram/views/states/trivial.h"
#include "json/members.h"

#define FEW_EVENTS 400

/* By default, they are shown if there is a narration, which may speak of them. */
gboolean
quo_views_have_lamport (QuoScenario *scenario, const QuoJson *views)
{
  const QuoJson *lamport = quo_json_get (views, "lamport");

  return lamport != NULL ? quo_json_truth (lamport) : quo_scenario_n_story (scenario) > 0;
}

/* Returns the first view of the narration other than the network, or NULL. */
const char *
quo_views_find_narrated (QuoScenario *scenario)
{
  for (guint i = 0; i < quo_scenario_n_story (scenario); i++)
    {
      const char *view = quo_scenario_story (scenario, i)->show;

      if (view != NULL && !g_str_equal (view, "network"))
        return view;
    }
  return NULL;
}

/* Returns whether a menu lists the view for @run. A file may still ask for one that it omits. */
gboolean
quo_view_is_listed (const QuoDiagramClass *klass, QuoRun *run)
{
  if (run == NULL || !klass->is_offered (run))
    return FALSE;
  return !g_str_equal (klass->id, "states") || !quo_states_is_trivial (run);
}

/* A short run begins with even spacing, which leaves room for its notes. */
gboolean
quo_run_opens_to_scale (QuoRun *run)
{
  return quo_run_n_events (run) > FEW_EVENTS;
}
