/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "presenter/view-choice.h"

#include "diagram/registry.h"
#include "diagram/states/trivial.h"
#include "json/members.h"

/* With more nodes, their lanes cannot be told apart. */
#define LANES_MAX  40
#define FEW_EVENTS 400

/* @scenario and @run may be NULL. */
const char *
quo_views_choose_first (const QuoTabs *tabs, QuoScenario *scenario, QuoRun *run)
{
  const char *const *first = tabs->views;

  while (run != NULL && first[1] != NULL && !quo_diagram_class_find (*first)->is_offered (run))
    first++;

  gboolean has_too_many_lanes = scenario != NULL && quo_scenario_n_nodes (scenario) > LANES_MAX
                                && quo_diagram_class_has_axis (quo_diagram_class_find (*first));

  return has_too_many_lanes ? "network" : *first;
}

/* Returns the view beside the one in which a new file opens, or NULL. */
const char *
quo_views_default_companion (const QuoTabs *tabs, const char *first)
{
  return g_strcmp0 (tabs->companion, first) != 0 ? tabs->companion : NULL;
}

/* Returns NULL if @views lacks @key, or names a view of a later version. */
const char *
quo_views_read_one (const QuoJson *views, const char *key)
{
  const char *id = quo_json_get_text (views, key);
  const QuoDiagramClass *klass = id != NULL ? quo_diagram_class_find (id) : NULL;

  return klass != NULL ? klass->id : NULL;
}

/* Before 0.6.0, two views had equal rank unless the window was too narrow for both. */
static const char *
choose_front (const char *left, const char *right)
{
  gboolean has_graph_and_charts
    = g_strcmp0 (left, "network") == 0 && g_strcmp0 (right, "spread") == 0;

  return right == NULL || has_graph_and_charts ? left : right;
}

/* @views is from quo_record_views(). Either result may be NULL. */
void
quo_views_read (const QuoJson *views, const char **ret_front, const char **ret_other)
{
  const char *left = quo_views_read_one (views, "left");
  const char *right = quo_views_read_one (views, "right");

  *ret_front = quo_views_read_one (views, "front");
  if (*ret_front == NULL)
    *ret_front = choose_front (left, right);
  *ret_other = g_strcmp0 (*ret_front, left) == 0 ? right : left;
}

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
