/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Reports the parts of a scenario that a real run approximates or ignores. */

#include "base/each.h"
#include "experiment/plan-private.h"
#include "sim/misses.h"

#include <glib/gi18n-lib.h>

#define MISSES_SHOWN 10

static void
append_name (GString *list, const char *name)
{
  g_autofree char *quoted = g_strdup_printf ("“%s”", name);

  if (g_strstr_len (list->str, -1, quoted) == NULL)
    g_string_append_printf (list, "%s%s", list->len > 0 ? ", " : "", quoted);
}

/* Lists those of @keys that @object has. */
static void
append_present (GString *list, const QuoJson *object, const char *const *keys)
{
  for (; *keys != NULL; keys++)
    if (quo_json_get (object, *keys) != NULL)
      append_name (list, *keys);
}

static void
remark_on_clients (QuoPlanner *self)
{
  static const char *const keys[] = { "retry", "staying", "hedge", "fallback", "service", NULL };
  const QuoJson *clients = quo_json_get (self->root, "clients");
  g_autoptr (GString) ignored = g_string_new (NULL);
  gboolean has_retries = FALSE;

  for (guint i = 0; i < quo_json_length (clients); i++)
    {
      const QuoJson *client = quo_json_nth (clients, i);

      append_present (ignored, client, keys);
      has_retries |= quo_json_get (client, "tries") && self->config->clients[i].n_tries_max > 1;
      if (self->config->clients[i].think != NULL)
        quo_planner_remark (self, _ ("A workload with “think” starts its operations at the "
                                     "simulated times, and not after each real response."));
    }
  if (has_retries)
    quo_planner_remark (self, _ ("Real clients make one attempt for each operation, and do not "
                                 "retry."));
  if (ignored->len > 0)
    quo_planner_remark (self, _ ("Real clients ignore these keys: %s."), ignored->str);
}

static void
inspect_link (QuoPlanner *self, const QuoJson *link, GString *ignored, gboolean *has_clients)
{
  static const char *const keys[] = { "bandwidth", "messages", NULL };
  static const char *const ends[] = { "from", "to" };
  const QuoJson *reorder = quo_json_get (link, "reorder");
  const QuoJson *fifo = quo_json_get (link, "fifo");

  append_present (ignored, link, keys);
  if (reorder != NULL && quo_json_truth (reorder))
    append_name (ignored, "reorder");
  if (fifo != NULL && !quo_json_truth (fifo))
    append_name (ignored, "fifo");
  for (guint i = 0; i < G_N_ELEMENTS (ends); i++)
    {
      const char *name = quo_json_get_text (link, ends[i]);

      *has_clients |= name != NULL
                      && quo_scenario_find (self->plan.scenario, name) >= (int) self->plan.n_nodes;
    }
}

/* A simulated client crosses a link between servers to reach any node but its own. */
static gboolean
has_remote_request (const QuoPlanner *self)
{
  quo_each (const QuoExperimentStep, step, self->steps)
    {
      int node
        = step->node == QUO_EXPERIMENT_AT_PRIMARY ? (int) self->plan.first_leader : step->node;

      if (step->n_accesses > 0 && node != (int) self->config->clients[step->client].home)
        return TRUE;
    }
  return FALSE;
}

/* Whether a simulated message can overtake an earlier one after a change of latency. */
static gboolean
can_overtake (QuoPlanner *self)
{
  const QuoJson *fifo = quo_planner_find (self, "network", "fifo");
  guint n_latencies = 0;

  quo_each (const QuoExperimentStep, step, self->steps)
    n_latencies += step->kind == QUO_EXPERIMENT_LATENCY;

  return n_latencies > 1 && (fifo == NULL || !quo_json_truth (fifo));
}

static void
remark_on_network (QuoPlanner *self)
{
  const QuoJson *links = quo_planner_find (self, "network", "links");
  g_autoptr (GString) ignored = g_string_new (NULL);
  gboolean has_client_latency
    = quo_planner_find (self, "network", "client-latency") != NULL || has_remote_request (self);

  inspect_link (self, quo_json_get (self->root, "network"), ignored, &has_client_latency);
  for (guint i = 0; i < quo_json_length (links); i++)
    inspect_link (self, quo_json_nth (links, i), ignored, &has_client_latency);
  quo_each (const QuoAction, action, self->config->actions)
    if (action->kind == QUO_ACTION_SET_LINK && !action->is_off)
      inspect_link (self, quo_planner_action (self, action->script_index), ignored,
                    &has_client_latency);

  if (has_client_latency)
    quo_planner_approximate (self, _ ("Real clients reach every server without added latency."));
  if (ignored->len > 0)
    quo_planner_approximate (self, _ ("The real network ignores these keys: %s."), ignored->str);
  if (can_overtake (self))
    quo_planner_approximate (self, _ ("A real link keeps its data in order when its latency falls. "
                                      "Simulated messages can overtake unless “fifo” is set."));
  if (self->config->network.neighbours != NULL)
    quo_planner_approximate (self,
                             _ ("Every real server can connect to every other server, whatever "
                                "the “topology”."));
}

static void
remark_on_servers (QuoPlanner *self)
{
  static const char *const keys[] = { "disk", "capacity", NULL };
  /* These options are compared with the settings, or they determine the plan's steps. */
  static const char *const used[] = { "replication",
                                      "reads",
                                      "fail-over",
                                      "fail-over-loss",
                                      "primary",
                                      "visibility",
                                      "backup-ack",
                                      "execution-time",
                                      "read-only-backups",
                                      "isolation",
                                      "coordinator",
                                      "flush-interval",
                                      NULL };
  /* These options affect only elections and retries, which have their own remarks. */
  static const char *const covered[] = { "fail-over-majority",
                                         "fail-over-timeout",
                                         "election-timeout",
                                         "pre-vote",
                                         "check-quorum",
                                         "sessions",
                                         NULL };
  const QuoJson *options = quo_json_get (self->root, "options");
  g_autoptr (GString) ignored = g_string_new (NULL);

  append_present (ignored, self->root, keys);

  gboolean affects_timing = ignored->len > 0;

  for (guint i = 0; i < quo_json_length (options); i++)
    if (!g_strv_contains (used, quo_json_key (options, i)))
      {
        append_name (ignored, quo_json_key (options, i));
        affects_timing |= !g_strv_contains (covered, quo_json_key (options, i));
      }
  if (ignored->len > 0)
    quo_planner_add_remark (self, affects_timing ? self->plan.approximations : NULL,
                            _ ("These keys and options affect only the simulation: %s."),
                            ignored->str);
  if (quo_planner_has_step (self, QUO_EXPERIMENT_RESTART))
    quo_planner_remark (self, _ ("A crash kills the server's processes. Unlike a power failure, it "
                                 "does not discard the operating system's page cache."));
  if (self->plan.database->kind == QUO_EXPERIMENT_REDIS
      && quo_experiment_plan_number (&self->plan, "min-replicas-to-write") > 0)
    quo_planner_remark (self, _ ("An unreachable replica still counts for “min-replicas-to-write” "
                                 "until its lag exceeds “min-replicas-max-lag” (default: 10 s)."));
  if (quo_planner_protocol_is (self, "two-phase-commit") && self->plan.n_nodes > 1)
    quo_planner_remark (self, _ ("The simulation partitions the keys among the nodes. The real run "
                                 "executes every operation on the primary."));
}

/* An operation whose selector matches no node is still sent. The real run also performs a fault at
 * the very end, and a promotion that the simulated node rejects. */
static gboolean
is_omitted (const QuoPlanner *self, const QuoMiss *miss)
{
  if (miss->source != QUO_MISS_SCRIPT || miss->reason == QUO_MISS_AT_END)
    return FALSE;
  if (quo_planner_is_promotion (self, miss->index))
    return miss->reason == QUO_MISS_NOT_REACHED;
  return miss->reason != QUO_MISS_NO_NODE
         || !g_strv_contains (quo_op_names,
                              quo_json_get_text (quo_planner_action (self, miss->index), "do"));
}

static void
remark_on_failover (QuoPlanner *self)
{
  QuoExperimentDatabaseKind kind = self->plan.database->kind;

  if (quo_planner_has_step (self, QUO_EXPERIMENT_RESTART)
      || quo_planner_has_step (self, QUO_EXPERIMENT_PROMOTE))
    quo_planner_approximate (self, _ ("The simulation does not model the database's own procedures "
                                      "for restart and promotion. Real servers can catch up and "
                                      "resume service earlier or later than simulated ones."));
  if (quo_planner_setting_is (self, "failover", "sentinel"))
    quo_planner_remark (self,
                        _ ("Sentinel suspects a server after 1 s without a response. A former "
                           "primary keeps accepting writes until a Sentinel makes it a "
                           "replica, which discards those writes."));
  else if (kind == QUO_EXPERIMENT_REDIS && quo_planner_has_step (self, QUO_EXPERIMENT_PROMOTE))
    quo_planner_remark (self,
                        _ ("A running former primary keeps accepting writes until it can reach "
                           "the new primary. Quorate then makes it a replica, which discards "
                           "those writes."));
  else if (kind == QUO_EXPERIMENT_POSTGRESQL && quo_planner_has_step (self, QUO_EXPERIMENT_PROMOTE))
    quo_planner_remark (self,
                        _ ("A running former primary keeps accepting writes until it can reach "
                           "the new primary. Quorate then rebuilds it as a standby with "
                           "pg_basebackup, which discards those writes."));
}

static void
remark_on_misses (QuoPlanner *self, QuoSim *sim)
{
  g_autoptr (GArray) misses = quo_sim_misses (sim);
  g_autoptr (GString) list = g_string_new (NULL);
  guint n = 0;

  quo_each (const QuoMiss, miss, misses)
    if (is_omitted (self, miss) && ++n <= MISSES_SHOWN)
      g_string_append_printf (list, "%s“%s” (/script/%u)", n > 1 ? ", " : "",
                              quo_json_get_text (quo_planner_action (self, miss->index), "do"),
                              miss->index);
  if (n > MISSES_SHOWN)
    g_string_append (list, ", …");
  if (n > 0)
    quo_planner_remark (self,
                        _ ("The real run omits the actions that have no effect in the "
                           "simulation: %s."),
                        list->str);
  if (self->config->ending != QUO_TIME_NEVER && !quo_planner_has_step (self, QUO_EXPERIMENT_SETTLE))
    quo_planner_remark (self, _ ("The run ends before the final reads of its “ending”."));
}

void
quo_planner_add_remarks (QuoPlanner *self, QuoSim *sim)
{
  remark_on_clients (self);
  remark_on_network (self);
  remark_on_servers (self);
  remark_on_failover (self);
  remark_on_misses (self, sim);
}
