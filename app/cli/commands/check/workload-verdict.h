/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Reports the verdict of a Jepsen workload's own checker. */

#include "check/workloads/workload.h"
#include "cli/cli.h"
#include "cli/report/batch.h"

G_BEGIN_DECLS

gboolean quo_cli_parse_checker (const char *name, QuoChecker *ret_checker);
void quo_cli_print_workload (const QuoWorkloadVerdict *verdict);
void quo_cli_explain_status (const QuoReport *report,
                             const char *name,
                             const QuoWorkloadVerdict *verdict,
                             const QuoVerdict *deciding,
                             gboolean is_named);
void quo_cli_warn_of_workload (const char *name, const QuoWorkloadVerdict *verdict);
void quo_cli_report_workload (const QuoReport *report,
                              const QuoWorkloadVerdict *verdict,
                              gboolean decides);

G_END_DECLS
