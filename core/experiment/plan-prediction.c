/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Decides whether the protocol's options model the experiment's settings. The equivalents are
 * those that the presets in data/scenarios/presets list.
 */

#include "experiment/plan-private.h"

#include <glib/gi18n-lib.h>

/* Returns the setting as "name: value". */
static const char *
describe (QuoPlanner *self, const char *setting)
{
  g_autofree char *text
    = g_strdup_printf ("%s: %s", setting, quo_experiment_plan_setting (&self->plan, setting));

  return quo_planner_intern (self, text);
}

static void
report (QuoPlanner *self, const char *option, const char *found, const char *real, const char *fit)
{
  /* Translators: as in “The simulation does not model “w: 1”: “replication” is “majority”, but
   * the equivalent is “asynchronous”.” */
  quo_planner_differ (self,
                      _ ("The simulation does not model “%s”: “%s” is “%s”, but the equivalent is "
                         "“%s”."),
                      real, option, found, fit);
}

/* @real is the setting or database that needs @option to be @fit. */
static void
expect (QuoPlanner *self, const char *option, const char *fit, const char *real)
{
  if (!quo_planner_option_is (self, option, fit))
    report (self, option, quo_planner_option (self, option), real, fit);
}

static void
report_unmodelled (QuoPlanner *self, const char *real)
{
  quo_planner_differ (self, _ ("The simulator cannot model “%s”."), real);
}

static void
report_simulation_only (QuoPlanner *self, const char *name)
{
  quo_planner_differ (self, _ ("The simulation uses “%s”, which the real run does not reproduce."),
                      name);
}

/* Several modes can be equivalent: with one backup, for example, a majority is all nodes. */
static void
expect_acknowledgements (QuoPlanner *self, guint n_backups, const char *real)
{
  guint n_nodes = self->plan.n_nodes;
  const struct
  {
    const char *mode;
    guint n_backups;
  } modes[] = {
    { "asynchronous", 0 },
    { "synchronous", n_nodes - 1 },
    { "semi-synchronous", MIN (1, n_nodes - 1) },
    { "majority", n_nodes / 2 },
  };
  const char *fit = NULL;

  for (guint i = 0; i < G_N_ELEMENTS (modes); i++)
    {
      if (modes[i].n_backups != n_backups)
        continue;
      if (fit == NULL || quo_planner_option_is (self, "replication", modes[i].mode))
        fit = modes[i].mode;
    }
  if (fit != NULL)
    expect (self, "replication", fit, real);
  else
    report_unmodelled (self, real);
}

/* A real failover does not wait for a node that holds the only copy of a write. */
static void
expect_lossy_failover (QuoPlanner *self, const char *real)
{
  if (quo_planner_has_step (self, QUO_EXPERIMENT_PROMOTE) || quo_planner_has_own_elections (self))
    expect (self, "fail-over-loss", "accepted", real);
}

static void
compare_postgresql (QuoPlanner *self)
{
  const char *commit = describe (self, "synchronous_commit");
  const char *names = describe (self, "synchronous_standby_names");
  gboolean is_local = quo_planner_setting_is (self, "synchronous_commit", "off")
                      || quo_planner_setting_is (self, "synchronous_commit", "local");
  guint n_backups = self->plan.n_nodes - 1;

  if (is_local || quo_planner_setting_is (self, "synchronous_standby_names", "none"))
    n_backups = 0;
  else if (quo_planner_setting_is (self, "synchronous_standby_names", "any-1"))
    n_backups = 1;

  expect_acknowledgements (self, n_backups, is_local ? commit : names);
  expect (self, "execution-time",
          quo_experiment_plan_setting (&self->plan, "recovery_min_apply_delay"),
          describe (self, "recovery_min_apply_delay"));
  if (quo_experiment_plan_number (&self->plan, "recovery_min_apply_delay") > 0)
    quo_planner_approximate (self, _ ("PostgreSQL delays the replay of each commit from its own "
                                      "commit time. In the simulation, the delays of consecutive "
                                      "writes add up."));
  if (n_backups > 0)
    {
      gboolean is_applied = quo_planner_setting_is (self, "synchronous_commit", "remote_apply");

      expect (self, "backup-ack", is_applied ? "apply" : "write", commit);
      expect (self, "visibility", "backups-first", names);
    }
  if (n_backups < self->plan.n_nodes - 1)
    expect_lossy_failover (self, is_local ? commit : names);
  /* The simulated primary replicates a write before it flushes it. */
  if (quo_planner_setting_is (self, "synchronous_commit", "off"))
    quo_planner_add_remark (self,
                            self->plan.n_nodes > 1 ? self->plan.differences
                                                   : self->plan.approximations,
                            _ ("With “synchronous_commit: off”, a commit becomes durable and "
                               "reaches the standbys only when the WAL writer flushes it. The "
                               "simulation does not reproduce that timing."));
}

static void
compare_redis (QuoPlanner *self)
{
  const char *wait = describe (self, "wait");
  guint n_backups = (guint) quo_experiment_plan_number (&self->plan, "wait");

  expect_acknowledgements (self, n_backups, wait);
  if (n_backups > 0)
    expect (self, "visibility", "immediate", wait);
  if (n_backups < self->plan.n_nodes - 1)
    expect_lossy_failover (self, wait);
  if (quo_planner_has_own_elections (self))
    expect (self, "fail-over", "timeout", describe (self, "failover"));
  if (quo_experiment_plan_number (&self->plan, "min-replicas-to-write") > 0)
    report_unmodelled (self, describe (self, "min-replicas-to-write"));
}

static void
compare_mongodb (QuoPlanner *self)
{
  const char *concern = describe (self, "readConcern");
  gboolean is_local = quo_planner_setting_is (self, "readConcern", "local");
  gboolean is_majority = quo_planner_setting_is (self, "w", "majority");

  expect_acknowledgements (self, is_majority ? self->plan.n_nodes / 2 : 0, describe (self, "w"));
  if (is_majority)
    expect (self, "visibility", is_local ? "immediate" : "commit", concern);
  else
    expect_lossy_failover (self, describe (self, "w"));
  if (!is_majority && !is_local)
    {
      g_autofree char *both = g_strdup_printf ("%s, %s", describe (self, "w"), concern);

      report_unmodelled (self, both);
    }
  if (quo_planner_setting_is (self, "readConcern", "linearizable"))
    expect (self, "reads", "lease", concern);
}

static void
compare_primary_backup (QuoPlanner *self)
{
  QuoExperimentDatabaseKind kind = self->plan.database->kind;

  if (kind == QUO_EXPERIMENT_POSTGRESQL)
    compare_postgresql (self);
  else if (kind == QUO_EXPERIMENT_REDIS)
    compare_redis (self);
  else
    compare_mongodb (self);

  if (kind != QUO_EXPERIMENT_POSTGRESQL && !quo_planner_option_is (self, "execution-time", "0s"))
    report_simulation_only (self, "execution-time");
  if (quo_planner_option_is (self, "reads", "lease")
      && !quo_planner_setting_is (self, "readConcern", "linearizable"))
    report_simulation_only (self, "reads: lease");
}

static void
compare_raft (QuoPlanner *self)
{
  const char *consistency = describe (self, "consistency");

  if (quo_planner_setting_is (self, "consistency", "serializable"))
    expect (self, "reads", "local", consistency);
  else if (!quo_planner_option_is (self, "reads", "log"))
    expect (self, "reads", "read-index", consistency);
  if (quo_planner_find (self, "options", "members") != NULL)
    report_simulation_only (self, "members");
}

static void
compare_transactions (QuoPlanner *self)
{
  static const char *const options[] = { "no-voter", "read-only" };
  const char *level = quo_experiment_plan_setting (&self->plan, "isolation");

  /* PostgreSQL implements REPEATABLE READ as snapshot isolation. */
  expect (self, "isolation", g_str_equal (level, "repeatable-read") ? "snapshot" : level,
          describe (self, "isolation"));
  for (guint i = 0; i < G_N_ELEMENTS (options); i++)
    if (quo_planner_find (self, "options", options[i]) != NULL)
      report_simulation_only (self, options[i]);
  if (quo_planner_has_step (self, QUO_EXPERIMENT_LINKS)
      || quo_planner_has_step (self, QUO_EXPERIMENT_CRASH)
      || quo_planner_has_step (self, QUO_EXPERIMENT_PAUSE))
    quo_planner_differ (self, _ ("Two-phase commit models PostgreSQL's isolation levels, but not "
                                 "its behaviour under faults."));
  /* Serializability excludes the anomalies under every interleaving. */
  quo_planner_add_remark (self,
                          g_str_equal (level, "serializable") ? NULL : self->plan.approximations,
                          _ (
                            "Real transactions can interleave differently from simulated ones. "
                            "They execute their statements without delay, except that overlapping "
                            "scripted transactions wait for each other before their first write."));
}

/* Only PostgreSQL with synchronous_commit off keeps acknowledged writes in its own memory. */
static void
compare_durability (QuoPlanner *self)
{
  const char *interval = quo_planner_option (self, "flush-interval");

  if (interval == NULL || !quo_planner_has_step (self, QUO_EXPERIMENT_RESTART))
    return;
  if (!quo_planner_setting_is (self, "synchronous_commit", "off"))
    {
      if (!g_str_equal (interval, "0s"))
        report_simulation_only (self, "flush-interval");
    }
  else if (g_str_equal (interval, "0s"))
    expect (self, "flush-interval", "600ms", describe (self, "synchronous_commit"));
}

static void
compare_sessions (QuoPlanner *self)
{
  gboolean is_causal = quo_planner_setting_is (self, "causalConsistency", "true");

  for (guint i = 0; i < self->plan.n_clients; i++)
    if (is_causal && !self->config->clients[i].has_floor)
      report (self, "floor", "false", describe (self, "causalConsistency"), "true");
    else if (!is_causal && self->config->clients[i].has_floor)
      report_simulation_only (self, "floor");
}

/* Reports each difference between the protocol's options and the settings. */
void
quo_planner_compare_options (QuoPlanner *self)
{
  const QuoExperimentDatabase *database = self->plan.database;
  const char *fit = database->kind == QUO_EXPERIMENT_ETCD ? "raft" : "primary-backup";

  if (database->kind == QUO_EXPERIMENT_POSTGRESQL
      && quo_planner_protocol_is (self, "two-phase-commit"))
    compare_transactions (self);
  else if (!quo_planner_protocol_is (self, fit))
    report (self, "protocol", self->config->declaration->id, database->name, fit);
  else if (database->kind == QUO_EXPERIMENT_ETCD)
    compare_raft (self);
  else
    compare_primary_backup (self);

  compare_durability (self);
  compare_sessions (self);
  if (self->config->initial->len > 0)
    quo_planner_differ (self, _ ("Real servers start empty, so the real run ignores “initial”."));
}
