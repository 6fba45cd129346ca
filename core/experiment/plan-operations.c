/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Translates a client's operation: the server that receives it, and the keys that it accesses. */

#include "base/each.h"
#include "base/gettext.h"
#include "contract/meaning.h"
#include "contract/parts.h"
#include "evidence/semantics.h"
#include "experiment/plan-private.h"

#include <string.h>

/* Every sample in a recording repeats all keys and values. */
#define TEXT_BYTES_MAX 1000

static const QuoJson *
locate (const QuoExperimentWalk *walk, const QuoEvent *call)
{
  const QuoJson *clients = quo_json_get (walk->planner->root, "clients");
  const QuoAction *action = quo_experiment_walk_action (walk, call->cause);
  guint client = call->node - walk->planner->plan.n_nodes;

  if (action != NULL)
    return quo_planner_action (walk->planner, action->script_index);
  if (call->time >= walk->planner->config->ending || client >= quo_json_length (clients))
    return quo_json_get (walk->planner->root, "ending");
  return quo_json_get (quo_json_nth (clients, client), "workload");
}

/* Returns the node that the simulated client asked first. A service can hold a request back. */
static guint
get_asked_node (const QuoExperimentWalk *walk, const QuoEvent *call, gboolean *ret_is_cut)
{
  guint32 next = call->index + 1;
  QuoEvent event;
  guint node;

  *ret_is_cut = FALSE;
  if (next >= quo_trace_length (walk->trace) || quo_trace_kind (walk->trace, next) != QUO_EVENT_SEND
      || quo_trace_cause (walk->trace, next) != call->index)
    return walk->planner->config->clients[call->node - walk->planner->plan.n_nodes].home;
  quo_trace_read (walk->trace, next, &event);
  node = event.to;
  if (event.peer != QUO_NO_EVENT)
    quo_trace_read (walk->trace, event.peer, &event);
  *ret_is_cut = event.kind == QUO_EVENT_LOSE && event.what == QUO_LOSS_CUT;
  return node;
}

/* Returns whether the client chose @node for its role, and not by its name. */
static gboolean
is_chosen_by_role (const QuoExperimentWalk *walk,
                   const QuoEvent *call,
                   const QuoClientConfig *client,
                   guint node)
{
  const QuoAction *action = quo_experiment_walk_action (walk, call->cause);
  const GArray *route = call->what == QUO_OP_READ ? client->read_route : client->write_route;
  gboolean has_role = FALSE;

  if (action != NULL && action->has_node)
    return action->node.kind == QUO_SELECT_ROLE;
  /* Without a route, a client returns to the node that responded last. */
  if (route == NULL && !client->is_roaming && node != client->home)
    {
      QuoExperimentPlan *plan = &walk->planner->plan;

      quo_planner_remark (
        walk->planner,
        _ ("The client %s is at %s, but sends later requests to the node that responded last, in "
           "both runs. Set “read-from” and “write-to” to keep it at one node."),
        plan->clients[call->node - plan->n_nodes].name, plan->nodes[client->home]);
      return (int) node == walk->leader;
    }
  if (route == NULL)
    return FALSE;
  quo_each (const QuoSelector, selector, route)
    {
      if (selector->kind != QUO_SELECT_ROLE
          && (selector->kind != QUO_SELECT_NODE || selector->index == node))
        return FALSE;
      has_role |= selector->kind == QUO_SELECT_ROLE;
    }
  return has_role;
}

/* Returns whether a simulated backup passes the operation to the primary. Only etcd does that. */
static gboolean
is_redirected (QuoPlanner *planner, const QuoEvent *call)
{
  if (planner->plan.database->kind == QUO_EXPERIMENT_ETCD)
    return FALSE;
  if (call->what == QUO_OP_READ)
    return !quo_planner_option_is (planner, "reads", "local");
  return !quo_planner_option_is (planner, "read-only-backups", "true");
}

static gboolean
has_running_leader (const QuoExperimentWalk *walk)
{
  return walk->leader >= 0 && walk->is_leading[walk->leader] && !walk->is_down[walk->leader]
         && !walk->is_paused[walk->leader];
}

/* @node is the node that the simulated request reached. */
static int
choose_target (QuoExperimentWalk *walk, const QuoEvent *call, guint node, gboolean is_final)
{
  QuoPlanner *planner = walk->planner;
  const QuoClientConfig *client = &planner->config->clients[call->node - planner->plan.n_nodes];

  if (quo_declaration_is_about (planner->config->declaration, QUO_ABOUT_COMMIT))
    return QUO_EXPERIMENT_AT_PRIMARY;
  if (!walk->is_leading[node] && !walk->is_down[node] && is_redirected (planner, call))
    {
      planner->plan.is_tested = FALSE;
      return QUO_EXPERIMENT_AT_PRIMARY;
    }
  if (is_final || !is_chosen_by_role (walk, call, client, node))
    return (int) node;
  if ((int) node == walk->leader)
    return QUO_EXPERIMENT_AT_PRIMARY;
  /* Backups can differ in latency and faults, so the simulation's choice stands while it can. */
  return walk->may_differ || (int) node == walk->real_leader ? QUO_EXPERIMENT_AT_BACKUP
                                                             : (int) node;
}

static gboolean
set_access (QuoPlanner *planner,
            const QuoJson *source,
            const char *key,
            const char *value,
            QuoExperimentAccess *ret_access)
{
  if (strlen (key) > TEXT_BYTES_MAX || (value != NULL && strlen (value) > TEXT_BYTES_MAX))
    return quo_planner_refuse (planner, source,
                               _ ("keys and values can have at most %u bytes in a real run"),
                               TEXT_BYTES_MAX);
  /* The simulator treats an empty value as an absent key, but a real server stores it. */
  if (value != NULL && value[0] == '\0')
    return quo_planner_refuse (planner, source, _ ("a real run cannot write an empty value"));

  key = quo_planner_intern (planner, key);
  if (!g_ptr_array_find (planner->keys, key, NULL))
    g_ptr_array_add (planner->keys, (char *) key);
  if (planner->keys->len > QUO_EXPERIMENT_KEYS_MAX)
    return quo_planner_refuse (planner, source, _ ("a real run can use at most %u keys"),
                               QUO_EXPERIMENT_KEYS_MAX);
  *ret_access = (QuoExperimentAccess){
    .is_write = value != NULL,
    .key = key,
    .value = value != NULL ? quo_planner_intern (planner, value) : NULL,
  };
  return TRUE;
}

static gboolean
set_accesses (QuoExperimentWalk *walk, const QuoEvent *call, QuoExperimentStep *step)
{
  QuoPlanner *planner = walk->planner;
  QuoNames *names = quo_trace_names (walk->trace);
  const char *key = quo_names_get (names, (guint32) call->values[1]);
  const char *value = quo_names_get (names, (guint32) call->values[2]);
  const QuoJson *source = locate (walk, call);
  g_autoptr (GPtrArray) parts
    = step->kind == QUO_EXPERIMENT_TRANSACTION ? quo_parts_parse (value) : NULL;

  if (step->kind == QUO_EXPERIMENT_TRANSACTION && parts == NULL)
    return quo_planner_refuse (planner, source,
                               _ ("a “transaction” in a real run must list its reads and writes, "
                                  "such as “read x, write y 1”"));
  if (parts != NULL && quo_parts_have_sums (parts))
    return quo_planner_refuse (planner, source,
                               _ ("a “transaction” in a real run cannot compute a sum; write the "
                                  "value itself"));

  QuoExperimentAccess *accesses = g_new0 (QuoExperimentAccess, parts != NULL ? parts->len : 1);

  g_ptr_array_add (planner->accesses, accesses);
  step->accesses = accesses;
  step->n_accesses = parts != NULL ? parts->len : 1;
  if (parts == NULL)
    return set_access (planner, source, key, step->kind == QUO_EXPERIMENT_WRITE ? value : NULL,
                       accesses);
  for (guint i = 0; i < parts->len; i++)
    {
      const QuoPart *part = g_ptr_array_index (parts, i);

      if (!set_access (planner, source, part->key, part->is_write ? part->value : NULL,
                       &accesses[i]))
        return FALSE;
    }
  return TRUE;
}

gboolean
quo_experiment_walk_add_operation (QuoExperimentWalk *walk, const QuoEvent *call)
{
  QuoPlanner *planner = walk->planner;
  gboolean is_final = walk->has_settled && call->cause == QUO_NO_EVENT;
  gboolean is_cut;
  guint node = get_asked_node (walk, call, &is_cut);
  QuoExperimentStep step = {
    .kind = QUO_EXPERIMENT_TRANSACTION,
    .at = call->time,
    .ended_at
    = call->peer != QUO_NO_EVENT ? quo_trace_time (walk->trace, call->peer) : planner->plan.until,
    .is_scripted = is_final || call->cause != QUO_NO_EVENT,
    .client = call->node - planner->plan.n_nodes,
    .node = is_cut ? (int) node : choose_target (walk, call, node, is_final),
    .action = quo_op_names[call->what],
    .is_leaderless = !has_running_leader (walk),
  };

  if (planner->accesses->len == QUO_EXPERIMENT_OPERATIONS_MAX)
    return quo_planner_refuse (planner, locate (walk, call),
                               _ ("a real run can have at most %u operations"),
                               QUO_EXPERIMENT_OPERATIONS_MAX);
  for (guint i = 0; i < planner->plan.n_nodes; i++)
    if (quo_experiment_walk_is_cut (walk, call->node, i) || (is_cut && i == node))
      step.unreachable |= 1u << i;
  if (is_cut || walk->promotion != 0 || step.is_leaderless)
    planner->plan.is_tested = FALSE;
  if (call->what == QUO_OP_READ)
    step.kind = QUO_EXPERIMENT_READ;
  else if (call->what == QUO_OP_WRITE
           || (call->values[2] != 0 && quo_is_single_write (walk->trace, call)))
    step.kind = QUO_EXPERIMENT_WRITE;
  if (!set_accesses (walk, call, &step))
    return FALSE;
  g_array_append_val (planner->steps, step);
  walk->has_begun = TRUE;
  return TRUE;
}
