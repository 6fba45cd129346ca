/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Decides whether a script is of a kind whose prediction tests/real/test-experiments.py checks on
 * real servers, and reports what a real run leaves out. A script is untested unless it is known to
 * be simple. The walk through the trace also clears is_tested.
 */

#include "base/each.h"
#include "base/gettext.h"
#include "contract/meaning.h"
#include "experiment/plan-private.h"
#include "experiment/summary.h"
#include "sim/results/misses.h"

#define MISSES_SHOWN 10

/* A replica may learn of a commit only with the next heartbeat. */
#define HEARTBEAT (100 * QUO_MILLISECOND)

static gboolean
has_key (const QuoJson *json, const char *key)
{
  for (guint i = 0; i < quo_json_length (json); i++)
    if (has_key (quo_json_nth (json, i), key))
      return TRUE;
  return quo_json_get (json, key) != NULL;
}

static void
remark_on_keys (QuoPlanner *self)
{
  static const char *const keys[][2] = {
    { "disk" },
    { "capacity" },
    { "initial" },
    { "network", "client-latency" },
    { "network", "bandwidth" },
    { "network", "messages" },
    { "network", "reorder" },
    { "network", "topology" },
    { "script", "bandwidth" },
    { "clients", "hedge" },
    { "clients", "fallback" },
    { "clients", "service" },
    { "clients", "think" },
  };
  g_autoptr (GString) list = g_string_new (NULL);

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    {
      const QuoJson *json = quo_json_get (self->root, keys[i][0]);

      if (json != NULL && (keys[i][1] == NULL || has_key (json, keys[i][1])))
        g_string_append_printf (list, "%s“%s”", list->len > 0 ? ", " : "",
                                keys[i][keys[i][1] != NULL]);
    }
  if (list->len == 0)
    return;
  self->plan.is_tested = FALSE;
  quo_planner_remark (self, _ ("The real run ignores these keys: %s."), list->str);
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

/* Whether the scenario sets only options that follow from the settings, route requests or concern
 * elections, and gives all links the same latency. */
static gboolean
has_plain_setup (QuoPlanner *self)
{
  static const char *const plain[] = { "replication",        "reads",
                                       "visibility",         "backup-ack",
                                       "execution-time",     "flush-interval",
                                       "isolation",          "primary",
                                       "coordinator",        "read-only-backups",
                                       "fail-over",          "fail-over-loss",
                                       "fail-over-majority", "pre-vote",
                                       "check-quorum",       NULL };
  const QuoJson *options = quo_json_get (self->root, "options");
  const QuoJson *network = quo_json_get (self->root, "network");

  for (guint i = 0; i < quo_json_length (options); i++)
    if (!g_strv_contains (plain, quo_json_key (options, i)))
      return FALSE;
  return quo_json_length (network) == (quo_json_get (network, "latency") != NULL)
         && !quo_planner_setting_is (self, "synchronous_commit", "off")
         && (quo_planner_option (self, "execution-time") == NULL
             || quo_planner_option_is (self, "execution-time", "0s"));
}

/* Whether the @nth step clearly precedes or clearly follows the replication of each earlier write.
 * A commit reaches a replica within three message delays. */
static gboolean
avoids_races (const QuoExperimentStep *steps, guint nth)
{
  QuoTime latency = steps[0].latency[0][1];

  for (guint i = 1; i < nth; i++)
    {
      QuoTime gap = steps[nth].at - steps[i].at;
      gboolean is_early = steps[nth].kind == QUO_EXPERIMENT_READ
                          && steps[i].ended_at < steps[nth].at
                          && gap < latency - QUO_EXPERIMENT_MARGIN;

      if (steps[i].kind == QUO_EXPERIMENT_WRITE
            ? !is_early && gap < 3 * latency + HEARTBEAT + QUO_EXPERIMENT_MARGIN
            : gap < QUO_EXPERIMENT_MARGIN)
        return FALSE;
    }
  return TRUE;
}

/* Whether clients only read and write at their own nodes, with at most one lasting isolation. */
static gboolean
has_plain_steps (QuoPlanner *self)
{
  const QuoExperimentStep *steps = &g_array_index (self->steps, QuoExperimentStep, 0);
  guint32 cut = 0;

  for (guint i = 1; i < self->steps->len; i++)
    {
      const QuoExperimentStep *step = &steps[i];
      int node
        = step->node == QUO_EXPERIMENT_AT_PRIMARY ? (int) self->plan.first_leader : step->node;

      if (step->kind == QUO_EXPERIMENT_LINKS && cut == 0 && g_str_equal (step->action, "isolate"))
        cut = step->cut;
      else if (step->kind > QUO_EXPERIMENT_WRITE || !step->is_scripted
               || node != (int) self->config->clients[step->client].home)
        return FALSE;
      if (!avoids_races (steps, i))
        return FALSE;
    }
  return TRUE;
}

void
quo_planner_assess (QuoPlanner *self, QuoSim *sim)
{
  remark_on_keys (self);
  remark_on_misses (self, sim);
  /* Without faults, serializability excludes the anomalies under every interleaving. */
  if (quo_declaration_is_about (self->config->declaration, QUO_ABOUT_COMMIT))
    self->plan.is_tested = self->accesses->len == self->steps->len - 1
                           && quo_planner_setting_is (self, "isolation", "serializable")
                           && quo_json_get (self->root, "initial") == NULL;
  else
    self->plan.is_tested &= self->plan.unmodelled == NULL && has_plain_setup (self)
                            && self->accesses->len <= QUO_EXPERIMENT_RESPONSES_MAX
                            && has_plain_steps (self);
}
