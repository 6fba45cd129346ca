/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Walks through the trace, and adds a step for each operation and fault. */

#include "base/each.h"
#include "experiment/plan-private.h"
#include "trace/links.h"

#include <string.h>

/* Returns a step that has only its cut links set. */
static QuoExperimentStep
get_cut_links (const QuoExperimentWalk *walk)
{
  const QuoExperimentPlan *plan = &walk->planner->plan;
  QuoExperimentStep step = { 0 };

  for (guint to = 0; to < plan->n_nodes; to++)
    {
      for (guint from = 0; from < plan->n_nodes; from++)
        if (quo_experiment_walk_is_cut (walk, from, to))
          step.cut |= QUO_EXPERIMENT_LINK (from, to);
      for (guint client = 0; client < plan->n_clients; client++)
        if (quo_experiment_walk_is_cut (walk, plan->n_nodes + client, to))
          step.client_cut[client] |= (guint8) (1u << to);
    }
  return step;
}

/* Returns the script's word for the change. */
static const char *
change_network (QuoExperimentWalk *walk, const QuoEvent *event)
{
  const QuoAction *action = quo_experiment_walk_action (walk, event->cause);

  if (event->what == QUO_LINKS_PARTITION)
    {
      g_autofree gint64 *rows = quo_event_rows (event);

      for (guint i = 0; i < walk->planner->plan.n_nodes + walk->planner->plan.n_clients; i++)
        walk->network.groups[i] = rows[i];
      if (quo_links_is_repair (walk->trace, event))
        return "restore";
      return action != NULL && action->kind == QUO_ACTION_ISOLATE ? "isolate" : "partition";
    }
  if (event->what == QUO_LINKS_HEAL)
    {
      walk->network = (QuoExperimentNetwork){ 0 };
      return "heal";
    }
  walk->network.is_cut[event->values[0]][event->values[1]] = event->what == QUO_LINKS_CUT;
  return event->what == QUO_LINKS_CUT ? "cut" : "restore";
}

static gboolean
add_links (QuoExperimentWalk *walk, const QuoEvent *event)
{
  GArray *steps = walk->planner->steps;
  QuoExperimentStep *last = &g_array_index (steps, QuoExperimentStep, steps->len - 1);
  QuoExperimentStep before = get_cut_links (walk);
  const char *action = change_network (walk, event);
  QuoExperimentStep step = get_cut_links (walk);

  if (step.cut == before.cut
      && memcmp (step.client_cut, before.client_cut, sizeof step.client_cut) == 0)
    return TRUE;
  step.kind = step.cut != before.cut ? QUO_EXPERIMENT_LINKS : QUO_EXPERIMENT_CLIENT_LINKS;
  step.action = action;
  /* The trace has one event for each direction of a link. */
  if (last->kind == step.kind && last->at == event->time && g_str_equal (last->action, step.action))
    {
      last->cut = step.cut;
      memcpy (last->client_cut, step.client_cut, sizeof step.client_cut);
      return TRUE;
    }
  return quo_experiment_walk_add_fault (walk, event, step);
}

static gboolean
add_node_fault (QuoExperimentWalk *walk,
                const QuoEvent *event,
                QuoExperimentStepKind kind,
                const char *action)
{
  QuoExperimentStep step = { .kind = kind, .node = (int) event->node, .action = action };

  walk->is_down[event->node] = kind == QUO_EXPERIMENT_CRASH;
  walk->is_paused[event->node] = kind == QUO_EXPERIMENT_PAUSE;
  if (kind == QUO_EXPERIMENT_CRASH)
    walk->is_leading[event->node] = FALSE;
  return quo_experiment_walk_add_fault (walk, event, step);
}

static gboolean
add_latency (QuoExperimentWalk *walk, const QuoEvent *event)
{
  const QuoAction *action = quo_experiment_walk_action (walk, event->index);

  if (action == NULL || action->kind != QUO_ACTION_SET_LINK
      || !quo_experiment_links_change (&walk->links, action, walk->planner->plan.n_nodes))
    return TRUE;
  return quo_experiment_walk_add_fault (walk, event,
                                        quo_planner_latency_step (walk->planner, &walk->links));
}

/* SETTLE takes the place of the ending's wait, and comes before the final reads. */
static void
settle_if_due (QuoExperimentWalk *walk, QuoTime now)
{
  const QuoSimConfig *config = walk->planner->config;

  if (walk->has_settled || now - config->ending_wait < config->ending)
    return;

  QuoTime at = config->ending + config->ending_wait;
  QuoExperimentStep step = {
    .kind = QUO_EXPERIMENT_SETTLE,
    .at = at,
    .ended_at = at,
    .is_scripted = TRUE,
    .action = "settle",
  };

  g_array_append_val (walk->planner->steps, step);
  walk->has_settled = TRUE;
}

static gboolean
add_event (QuoExperimentWalk *walk, const QuoEvent *event)
{
  switch ((int) event->kind)
    {
    case QUO_EVENT_INVOKE:
      return quo_experiment_walk_add_operation (walk, event);
    case QUO_EVENT_LINKS:
      return add_links (walk, event);
    case QUO_EVENT_ACTION:
      return add_latency (walk, event);
    case QUO_EVENT_CRASH:
      return add_node_fault (walk, event, QUO_EXPERIMENT_CRASH, "crash");
    case QUO_EVENT_RESTART:
      return add_node_fault (walk, event, QUO_EXPERIMENT_RESTART, "restart");
    case QUO_EVENT_PAUSE:
      return add_node_fault (walk, event, QUO_EXPERIMENT_PAUSE, "pause");
    case QUO_EVENT_RESUME:
      return add_node_fault (walk, event, QUO_EXPERIMENT_RESUME, "resume");
    case QUO_EVENT_COMMAND:
    case QUO_EVENT_TIMEOUT:
      return quo_experiment_walk_request_promotion (walk, event);
    case QUO_EVENT_SEND:
      /* A real client sends one request. It neither retries nor follows a redirect. */
      if (event->node >= walk->planner->plan.n_nodes
          && quo_trace_kind (walk->trace, event->cause) != QUO_EVENT_INVOKE)
        walk->planner->plan.is_tested = FALSE;
      return TRUE;
    case QUO_EVENT_LOSE:
      /* A real client receives every response, and a real crash cannot recall a message. */
      walk->planner->plan.is_tested
        &= event->node < walk->planner->plan.n_nodes && event->what != QUO_LOSS_UNSENT;
      return TRUE;
    default:
      return TRUE;
    }
}

gboolean
quo_planner_add_steps (QuoPlanner *self, QuoTrace *trace)
{
  g_autoptr (GHashTable) actions = g_hash_table_new (NULL, NULL);
  QuoExperimentWalk walk
    = { .planner = self, .trace = trace, .actions = actions, .leader = -1, .real_leader = -1 };

  quo_each (QuoAction, action, self->config->actions)
    g_hash_table_insert (actions, GUINT_TO_POINTER (action->script_index), action);
  quo_experiment_links_init (&walk.links, self->config);

  QuoExperimentStep first = quo_planner_latency_step (self, &walk.links);

  g_array_append_val (self->steps, first);
  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      QuoEvent event;

      quo_trace_read (trace, i, &event);
      settle_if_due (&walk, event.time);
      if (!add_event (&walk, &event) || !quo_experiment_walk_follow_role (&walk, &event))
        return FALSE;
    }
  return TRUE;
}
