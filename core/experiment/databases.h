/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The databases that an experiment can run on, and the contents of its "experiment" key. */

#include "check/model.h"
#include "scenario/scenario.h"

G_BEGIN_DECLS

typedef enum
{
  QUO_EXPERIMENT_POSTGRESQL,
  QUO_EXPERIMENT_ETCD,
  QUO_EXPERIMENT_REDIS,
  QUO_EXPERIMENT_MONGODB,
  QUO_EXPERIMENT_N_DATABASES
} QuoExperimentDatabaseKind;

typedef struct
{
  QuoExperimentDatabaseKind kind;
  const char *id;              /* "postgresql" */
  const char *name;            /* "PostgreSQL" */
  const char *const *programs; /* the executables that a cluster needs; ends with NULL */
  const char *package;         /* provides the programs */
  const char *distribution;    /* provides that package: "Debian" or "conda-forge" */
  const char *library;         /* the client library that quorate-lab links */
  const char *library_package; /* Debian's development package of that library */
} QuoExperimentDatabase;

typedef enum
{
  QUO_EXPERIMENT_STALE_READ,
  QUO_EXPERIMENT_LOST_WRITE,
  QUO_EXPERIMENT_LOST_UPDATE,
  QUO_EXPERIMENT_WRITE_SKEW
} QuoExperimentAnomaly;

typedef struct
{
  const QuoExperimentDatabase *database;
  QuoExperimentAnomaly anomaly;
  QuoModel model;          /* the anomaly is seen when this model is violated */
  const char *counterpart; /* the name of a bundled experiment, or NULL */
} QuoExperiment;

const QuoExperimentDatabase *quo_experiment_database (QuoExperimentDatabaseKind kind);
const QuoExperimentDatabase *quo_experiment_database_find (const char *id);
const QuoExperimentDatabase *quo_experiment_database_of (QuoScenario *scenario);
gboolean quo_experiment_of (QuoScenario *scenario, QuoExperiment *ret_experiment);
const char *quo_experiment_anomaly_id (QuoExperimentAnomaly anomaly);
const char *quo_experiment_anomaly_title (QuoExperimentAnomaly anomaly);

G_END_DECLS
