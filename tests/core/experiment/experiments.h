/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Builds small experiments. JSON is written with apostrophes in place of quotation marks. */

#include "experiment/plan.h"

#define EXPERIMENT(database, settings)                                     \
  "'experiment': {'database': '" database "', 'settings': {" settings "}," \
  " 'anomaly': 'stale-read', 'model': 'linearizable'}, "
#define BACKUPS(options)                                                              \
  "'protocol': 'primary-backup', 'options': {'reads': 'local', 'read-only-backups': " \
  "true, " options "}, "
#define MANUAL       "'fail-over': 'manual', 'fail-over-loss': 'accepted'"
#define ASYNCHRONOUS BACKUPS (MANUAL ", 'replication': 'asynchronous'")
#define ABC          "'nodes': ['A', 'B', 'C'], "
#define POSTGRESQL   EXPERIMENT ("postgresql", "") ASYNCHRONOUS ABC
#define ETCD         EXPERIMENT ("etcd", "") "'protocol': 'raft', " ABC
#define TRANSACTIONS(level, option)                     \
  EXPERIMENT ("postgresql", "'isolation': '" level "'") \
  "'protocol': 'two-phase-commit', 'options': {'isolation': '" option "'}, " ABC
#define WRITE           "{'at': '500ms', 'do': 'write', 'value': 1}"
#define SCRIPT(actions) "'script': [" WRITE ", " actions "]"
#define ONE_WRITE       "'script': [" WRITE "]"
#define ELECT_A         "{'at': '1ms', 'do': 'fire', 'node': 'A', 'timer': 'election'}"

QuoScenario *experiment_parse (const char *members, GError **error);
QuoExperimentPlan *experiment_plan (const char *members);
gboolean plan_has_remark (const QuoExperimentPlan *plan, const char *part);
