/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a history must contain to show each anomaly. */

#include "check/verdict.h"
#include "lab/databases.h"
#include "run/run.h"

G_BEGIN_DECLS

char *
quo_lab_describe_anomaly (QuoHistory *history, const QuoVerdict *verdict, QuoLabAnomaly anomaly);
gboolean quo_lab_has_allowed_anomaly (QuoHistory *history, const QuoLabExperiment *experiment);
gboolean quo_lab_reads_after_faults (QuoRun *run);
const char *quo_lab_find_vacuity (QuoRun *run, const QuoLabExperiment *experiment);
gboolean quo_lab_lost_conflict (QuoHistory *history, guint32 operation);

G_END_DECLS
