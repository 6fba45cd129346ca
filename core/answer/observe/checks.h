/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The findings on expectations, invariants, models and workloads. */

#include "answer/finding.h"
#include "check/workloads/workload.h"
#include "run/blame.h"

G_BEGIN_DECLS

void quo_findings_add_checks (GArray *findings, QuoRun *run);
void quo_findings_add_violations (GArray *findings, QuoRun *run);
QuoFinding *quo_findings_add_verdict (GArray *findings,
                                      QuoRun *run,
                                      const QuoVerdict *verdict,
                                      const QuoBlame *blame);
QuoFinding *
quo_findings_add_workload (GArray *findings, QuoRun *run, const QuoWorkloadVerdict *verdict);

/* expected.c */
gboolean quo_run_expects_finding (QuoRun *run, const QuoFinding *finding);

/* answer.c */
const QuoWorkloadVerdict *quo_run_workload_verdict (QuoRun *run);

G_END_DECLS
