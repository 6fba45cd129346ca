/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "run/run.h"

G_BEGIN_DECLS

typedef struct
{
  QuoRun *run;
  QuoMonitor *monitor; /* NULL if the protocol has no replicas */
  guint n_nodes;
  const GArray *overlaps; /* QuoLeaderOverlap, or NULL */
  QuoTime threshold;
  QuoHealth health;
  QuoReplicaHealth *replicas;
  GArray *alerts; /* QuoLagAlert */
  GArray *safety; /* QuoSafetyAlert */
  guint n_safety[QUO_N_ALERT_KINDS];
  GArray *violations; /* QuoViolationAlert */
  guint32 undecided_models;
  QuoUnchecked unchecked;
  QuoSamples *reads; /* staleness, ns; belongs to the run */
  guint n_reads;
  guint n_stale;
  guint n_violations;
  double staleness_max; /* ns */
} QuoMonitorReport;

void quo_cli_print_openmetrics (const QuoMonitorReport *report);

G_END_DECLS
