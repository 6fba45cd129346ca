/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The allowed settings of each database are part of the scenario format: see
 * core/scenario/form/experiment.c. */

#include "experiment/databases.h"

#include "base/gettext.h"
#include "json/members.h"

static const char *const postgresql_programs[] = { "postgres", "initdb", "pg_basebackup", NULL };
static const char *const etcd_programs[] = { "etcd", NULL };
static const char *const redis_programs[] = { "redis-server", NULL };
static const char *const mongodb_programs[] = { "mongod", NULL };

static const QuoExperimentDatabase databases[QUO_EXPERIMENT_N_DATABASES] = {
  { QUO_EXPERIMENT_POSTGRESQL, "postgresql", "PostgreSQL", postgresql_programs, "postgresql",
    "Debian", "libpq", "libpq-dev" },
  { QUO_EXPERIMENT_ETCD, "etcd", "etcd", etcd_programs, "etcd-server", "Debian", "libsoup",
    "libsoup-3.0-dev" },
  { QUO_EXPERIMENT_REDIS, "redis", "Redis", redis_programs, "redis-server", "Debian", "hiredis",
    "libhiredis-dev" },
  { QUO_EXPERIMENT_MONGODB, "mongodb", "MongoDB", mongodb_programs, "mongodb", "conda-forge",
    "libmongoc", "libmongoc-dev" },
};

static const struct
{
  const char *id;
  const char *title;
} anomalies[] = {
  [QUO_EXPERIMENT_STALE_READ] = { "stale-read", N_ ("Stale read") },
  [QUO_EXPERIMENT_LOST_WRITE] = { "lost-write", N_ ("Lost write") },
  [QUO_EXPERIMENT_LOST_UPDATE] = { "lost-update", N_ ("Lost update") },
  [QUO_EXPERIMENT_WRITE_SKEW] = { "write-skew", N_ ("Write skew") },
};

const QuoExperimentDatabase *
quo_experiment_database (QuoExperimentDatabaseKind kind)
{
  g_return_val_if_fail (kind < QUO_EXPERIMENT_N_DATABASES, NULL);

  return &databases[kind];
}

/**
 * quo_experiment_database_find:
 * @id: (nullable): such as "postgresql"
 *
 * Returns: (nullable): the database with this id
 */
const QuoExperimentDatabase *
quo_experiment_database_find (const char *id)
{
  for (guint i = 0; i < QUO_EXPERIMENT_N_DATABASES; i++)
    if (g_strcmp0 (databases[i].id, id) == 0)
      return &databases[i];
  return NULL;
}

/**
 * quo_experiment_database_of:
 *
 * Returns: (nullable): the database of an experiment, or NULL for any other scenario
 */
const QuoExperimentDatabase *
quo_experiment_database_of (QuoScenario *scenario)
{
  const QuoJson *experiment = quo_json_get (quo_scenario_json (scenario), "experiment");

  if (experiment == NULL)
    return NULL;
  return quo_experiment_database_find (quo_json_get_text (experiment, "database"));
}

/**
 * quo_experiment_of:
 * @ret_experiment: (out): its strings belong to @scenario
 *
 * Reads the "experiment" key without simulating the scenario.
 *
 * Returns: FALSE if @scenario is not an experiment
 */
gboolean
quo_experiment_of (QuoScenario *scenario, QuoExperiment *ret_experiment)
{
  const QuoJson *json = quo_json_get (quo_scenario_json (scenario), "experiment");

  if (json == NULL)
    return FALSE;

  *ret_experiment = (QuoExperiment){
    .database = quo_experiment_database_of (scenario),
    .model = (QuoModel) quo_model_find (quo_json_get_text (json, "model")),
    .counterpart = quo_json_get_text (json, "counterpart"),
  };
  for (guint i = 0; i < G_N_ELEMENTS (anomalies); i++)
    if (g_str_equal (anomalies[i].id, quo_json_get_text (json, "anomaly")))
      ret_experiment->anomaly = (QuoExperimentAnomaly) i;
  return TRUE;
}

/**
 * quo_experiment_anomaly_id:
 *
 * Returns: the value of the "anomaly" key, such as "stale-read"
 */
const char *
quo_experiment_anomaly_id (QuoExperimentAnomaly anomaly)
{
  g_return_val_if_fail (anomaly < G_N_ELEMENTS (anomalies), NULL);

  return anomalies[anomaly].id;
}

/**
 * quo_experiment_anomaly_title:
 *
 * Returns: the translated name with a capital letter, such as "Stale read"
 */
const char *
quo_experiment_anomaly_title (QuoExperimentAnomaly anomaly)
{
  g_return_val_if_fail (anomaly < G_N_ELEMENTS (anomalies), NULL);

  return _ (anomalies[anomaly].title);
}
