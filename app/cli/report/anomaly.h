/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Reports the anomalies of one run to scripts, in the exit status and in JUnit. */

#include "cli/cli.h"
#include "cli/output/junit.h"

#include "answer/answer.h"

G_BEGIN_DECLS

/* The value of an option that is given neither as such nor in its --no- form. */
#define QUO_CLI_UNSET (-1)

GOptionEntry quo_cli_anomaly_option (gboolean *fails_on_anomaly);
GOptionEntry quo_cli_no_anomaly_option (gboolean *fails_on_anomaly);
const QuoAnswer *quo_cli_judge (QuoRun *run);
gboolean quo_cli_has_anomaly (const QuoAnswer *answer);
const QuoFinding *quo_cli_find_missed_faults (QuoRun *run);
QuoExit quo_cli_fail_on_anomaly (QuoRun *run, QuoExit status);
QuoExit quo_cli_judge_exercise (QuoRun *run);
void quo_cli_junit_answer (QuoJunit *junit, QuoRun *run);
void quo_cli_junit_anomaly (QuoJunit *junit, QuoRun *run);
void quo_cli_junit_exercise (QuoJunit *junit, QuoRun *run);

G_END_DECLS
