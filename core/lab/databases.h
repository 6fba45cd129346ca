/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The databases that an experiment can run on, and the contents of its "experiment" key. */

#include "check/model.h"
#include "scenario/scenario.h"

G_BEGIN_DECLS

typedef enum
{
  QUO_LAB_POSTGRESQL,
  QUO_LAB_ETCD,
  QUO_LAB_REDIS,
  QUO_LAB_MONGODB,
  QUO_LAB_N_DATABASES
} QuoLabDatabaseKind;

typedef struct
{
  QuoLabDatabaseKind kind;
  const char *id;              /* "postgresql" */
  const char *name;            /* "PostgreSQL" */
  const char *const *programs; /* the executables that a cluster needs; ends with NULL */
  const char *package;         /* provides the programs */
  const char *distribution;    /* provides that package: "Debian" or "conda-forge" */
  const char *library;         /* the client library that quorate-lab links */
  const char *library_package; /* Debian's development package of that library */
} QuoLabDatabase;

typedef enum
{
  QUO_LAB_STALE_READ,
  QUO_LAB_LOST_WRITE,
  QUO_LAB_LOST_UPDATE,
  QUO_LAB_WRITE_SKEW
} QuoLabAnomaly;

typedef struct
{
  const QuoLabDatabase *database;
  QuoLabAnomaly anomaly;
  QuoModel model;          /* the anomaly is seen when this model is violated */
  const char *counterpart; /* the name of a bundled experiment, or NULL */
} QuoLabExperiment;

const QuoLabDatabase *quo_lab_database (QuoLabDatabaseKind kind);
const QuoLabDatabase *quo_lab_database_find (const char *id);
const QuoLabDatabase *quo_lab_database_of (QuoScenario *scenario);
gboolean quo_lab_experiment_of (QuoScenario *scenario, QuoLabExperiment *ret_experiment);
const char *quo_lab_anomaly_id (QuoLabAnomaly anomaly);
const char *quo_lab_anomaly_title (QuoLabAnomaly anomaly);

G_END_DECLS
