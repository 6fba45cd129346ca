/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Reports the result of a run to scripts, in the exit status and in JUnit. */

#include "cli/cli.h"
#include "cli/output/junit.h"

#include "answer/answer.h"

G_BEGIN_DECLS

/* The value of an option that is given neither as such nor in its --no- form. */
#define QUO_CLI_UNSET (-1)

GOptionEntry quo_cli_anomaly_option (gboolean *fails_on_anomaly);
GOptionEntry quo_cli_no_anomaly_option (gboolean *fails_on_anomaly);
const QuoAnswer *quo_cli_judge (QuoRun *run);
QuoAnswerResult quo_cli_result (QuoRun *run, gboolean fails_on_anomaly);
QuoAnswerResult quo_cli_exercise_result (QuoRun *run);
QuoAnswerResult quo_cli_sum_up (gboolean has_failure, gboolean has_open_check);
QuoExit quo_cli_status (QuoAnswerResult result);
QuoJunitResult quo_cli_junit_result (QuoAnswerResult result);
void quo_cli_junit_answer (QuoJunit *junit, QuoRun *run);
void quo_cli_junit_run (QuoJunit *junit, QuoRun *run, gboolean fails_on_anomaly);
void quo_cli_junit_exercise (QuoJunit *junit, QuoRun *run);

G_END_DECLS
