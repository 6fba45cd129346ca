/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Queries about the simulation at the current event of a walk through its trace. */

#include "experiment/plan-private.h"

#include "base/gettext.h"

/* Returns the scripted action that @event is, or NULL. @event may be QUO_NO_EVENT. */
const QuoAction *
quo_experiment_walk_action (const QuoExperimentWalk *self, guint32 event)
{
  QuoEvent due;

  if (event == QUO_NO_EVENT || quo_trace_kind (self->trace, event) != QUO_EVENT_ACTION)
    return NULL;
  quo_trace_read (self->trace, event, &due);
  return g_hash_table_lookup (self->actions, GUINT_TO_POINTER (due.what));
}

/* @from and @to are nodes or clients. */
gboolean
quo_experiment_walk_is_cut (const QuoExperimentWalk *self, guint from, guint to)
{
  return self->network.groups[from] != self->network.groups[to] || self->network.is_cut[from][to];
}

static gboolean
is_reachable (const QuoExperimentWalk *self, guint from, guint to)
{
  return !self->is_down[to] && !self->is_paused[to] && !quo_experiment_walk_is_cut (self, from, to)
         && !quo_experiment_walk_is_cut (self, to, from);
}

gboolean
quo_experiment_walk_reaches_majority (const QuoExperimentWalk *self, guint node)
{
  guint n = 0;

  for (guint i = 0; i < self->planner->plan.n_nodes; i++)
    n += is_reachable (self, node, i) ? 1 : 0;
  return is_reachable (self, node, node) && n > self->planner->plan.n_nodes / 2;
}

/* Appends a fault at the time of @event. */
gboolean
quo_experiment_walk_add_fault (QuoExperimentWalk *self,
                               const QuoEvent *event,
                               QuoExperimentStep step)
{
  QuoPlanner *planner = self->planner;
  const QuoAction *action
    = quo_experiment_walk_action (self,
                                  event->kind == QUO_EVENT_ACTION ? event->index : event->cause);

  if (planner->steps->len - planner->accesses->len > QUO_EXPERIMENT_FAULTS_MAX)
    return quo_planner_refuse (planner,
                               action != NULL ? quo_planner_action (planner, action->script_index)
                                              : quo_json_get (planner->root, "chaos"),
                               _ ("a real run can have at most %u faults and recoveries"),
                               QUO_EXPERIMENT_FAULTS_MAX);
  /* The servers may hold an election that the simulation does not. */
  if (self->leader >= 0 && !quo_experiment_walk_reaches_majority (self, (guint) self->leader))
    planner->plan.is_tested = FALSE;
  step.at = step.ended_at = event->time;
  step.is_scripted = TRUE;
  g_array_append_val (planner->steps, step);
  self->has_begun
    |= step.kind != QUO_EXPERIMENT_LATENCY && step.kind != QUO_EXPERIMENT_CLIENT_LINKS;
  return TRUE;
}
