/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Translates changes of leader. etcd and Redis Sentinel hold their own elections. On the other
 * databases, the plan promotes each node that becomes the primary in the simulation.
 */

#include "lab/plan-private.h"

#include <glib/gi18n-lib.h>

static gboolean
is_reachable (const QuoLabWalk *walk, guint from, guint to)
{
  return !walk->is_down[to] && !walk->is_paused[to] && !quo_lab_walk_is_cut (walk, from, to)
         && !quo_lab_walk_is_cut (walk, to, from);
}

static gboolean
reaches_majority (const QuoLabWalk *walk, guint node)
{
  guint n = 0;

  for (guint i = 0; i < walk->planner->plan.n_nodes; i++)
    n += is_reachable (walk, node, i) ? 1 : 0;
  return n > walk->planner->plan.n_nodes / 2;
}

/* @verb is the "do" of the action, or NULL for a failover that no action started. */
static gboolean
check_promotion (QuoLabWalk *walk, const QuoJson *verb, guint node)
{
  QuoPlanner *planner = walk->planner;
  const QuoLabDatabase *database = planner->plan.database;
  const char *name = planner->plan.nodes[node];

  if ((database->kind == QUO_LAB_ETCD || database->kind == QUO_LAB_MONGODB)
      && !reaches_majority (walk, node))
    return quo_planner_refuse (
      planner, verb != NULL ? verb : quo_json_get (planner->root, "options"),
      _ ("%s cannot elect %s, which does not reach a majority of the nodes"), database->name, name);
  return TRUE;
}

static gboolean
add_promotion (QuoLabWalk *walk, const QuoEvent *event, const QuoJson *verb, guint node)
{
  QuoLabStep step = { .kind = QUO_LAB_PROMOTE, .node = (int) node, .action = "promote" };

  return check_promotion (walk, verb, node) && quo_lab_walk_add_fault (walk, event, step);
}

/* The scripted promotion had no effect in the simulation, but it has one on real servers. */
void
quo_lab_walk_end_promotion (QuoLabWalk *walk)
{
  QuoPlanner *planner = walk->planner;

  if (walk->promotion == 0)
    return;

  const QuoLabStep *step = &g_array_index (planner->steps, QuoLabStep, walk->promotion);

  quo_planner_remark (planner,
                      _ ("The real run promotes %s, but that promotion does not succeed in the "
                         "simulation."),
                      planner->plan.nodes[step->node]);
  planner->plan.is_modelled = FALSE;
  walk->promotion = 0;
}

/* Handles a command, or a timer that the script fires. */
gboolean
quo_lab_walk_request_promotion (QuoLabWalk *walk, const QuoEvent *event)
{
  QuoPlanner *planner = walk->planner;
  const QuoAction *action = quo_lab_walk_action (walk, event->cause);

  if (action == NULL || walk->leader < 0)
    return TRUE;

  const QuoJson *verb = quo_json_get (quo_planner_action (planner, action->script_index), "do");
  gboolean is_transfer = g_str_equal (quo_json_text (verb), "transfer");
  gint64 node = is_transfer ? event->values[0] : event->node;

  if (node < 0 || node >= planner->plan.n_nodes || walk->is_leading[node]
      || (is_transfer && !walk->is_leading[event->node]))
    return TRUE;
  if (!walk->has_begun)
    {
      walk->early_promotion = verb;
      walk->early_node = (guint) node;
      return TRUE;
    }
  quo_lab_walk_end_promotion (walk);
  walk->early_promotion = NULL;
  walk->promotion = planner->steps->len;
  return add_promotion (walk, event, verb, (guint) node);
}

/* In primary-backup, a candidate can defer to a node with a newer log. Any other winner comes
 * from a later election. */
static gboolean
is_promoted (const QuoLabWalk *walk, guint node)
{
  const GArray *steps = walk->planner->steps;

  if (g_array_index (steps, QuoLabStep, walk->promotion).node == (int) node)
    return TRUE;
  for (guint i = walk->promotion + 1; i < steps->len; i++)
    if (g_array_index (steps, QuoLabStep, i).n_accesses == 0)
      return FALSE;
  return quo_planner_protocol_is (walk->planner, "primary-backup");
}

static void
remark_on_winner (QuoLabWalk *walk, guint requested, guint winner)
{
  const char *const *nodes = walk->planner->plan.nodes;

  if (requested != winner)
    quo_planner_remark (walk->planner,
                        _ ("The script promotes %s, but the simulation elects %s. The real run "
                           "follows the simulation."),
                        nodes[requested], nodes[winner]);
}

static void
complete_promotion (QuoLabWalk *walk, guint winner)
{
  GArray *steps = walk->planner->steps;
  QuoLabStep *step = &g_array_index (steps, QuoLabStep, walk->promotion);

  remark_on_winner (walk, (guint) step->node, winner);
  step->node = (int) winner;
  if (step->node == walk->leader)
    g_array_remove_index (steps, walk->promotion);
  walk->promotion = 0;
}

static gboolean
add_failover (QuoLabWalk *walk, const QuoEvent *event)
{
  if (quo_planner_has_own_elections (walk->planner))
    {
      walk->may_differ = TRUE;
      quo_planner_remark (walk->planner,
                          _ ("The real servers hold their own elections, which can take longer "
                             "than in the simulation and can choose another node."));
      return TRUE;
    }
  if ((int) event->node == walk->leader)
    return TRUE;
  quo_planner_remark (walk->planner, _ ("The simulation fails over automatically. The real run "
                                        "promotes the same node with an explicit command."));
  return add_promotion (walk, event, NULL, event->node);
}

static gboolean
change_leader (QuoLabWalk *walk, const QuoEvent *event)
{
  const QuoJson *early = g_steal_pointer (&walk->early_promotion);
  gboolean is_valid = TRUE;

  if (walk->promotion != 0 && !is_promoted (walk, event->node))
    quo_lab_walk_end_promotion (walk);
  if (early != NULL)
    remark_on_winner (walk, walk->early_node, event->node);

  if (walk->leader < 0 || !walk->has_begun)
    walk->planner->plan.first_leader = event->node;
  else if (walk->promotion != 0)
    complete_promotion (walk, event->node);
  else if (early == NULL)
    is_valid = add_failover (walk, event);
  else if ((int) event->node != walk->leader)
    /* An operation began before the script's choice of the first leader took effect. */
    is_valid = add_promotion (walk, event, early, event->node);
  walk->leader = (int) event->node;
  return is_valid;
}

/* Follows the role of the node at which @event occurs. */
gboolean
quo_lab_walk_follow_role (QuoLabWalk *walk, const QuoEvent *event)
{
  const QuoDeclaration *declaration = walk->planner->config->declaration;
  int role = quo_declaration_find_use (declaration, QUO_USE_ROLE);
  QuoChangeReader changes;
  QuoChange change;

  if (event->node >= walk->planner->plan.n_nodes
      || quo_planner_protocol_is (walk->planner, "two-phase-commit"))
    return TRUE;
  quo_trace_changes (walk->trace, event->index, &changes);
  while (quo_change_reader_next (&changes, &change))
    {
      if (change.kind != QUO_CHANGE_SET || (int) change.field != role)
        continue;
      walk->is_leading[event->node] = declaration->roles[change.value].is_leading;
      if (walk->is_leading[event->node] && !change_leader (walk, event))
        return FALSE;
    }
  return TRUE;
}
