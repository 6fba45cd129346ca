/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Reports the anomalies of one run to scripts: --fail-on-anomaly and JUnit. */

#include "cli.h"
#include "junit.h"

#include "answer/answer.h"

G_BEGIN_DECLS

GOptionEntry quo_cli_anomaly_option (gboolean *fails_on_anomaly);
gboolean quo_cli_has_anomaly (const QuoAnswer *answer);
QuoExit quo_cli_fail_on_anomaly (QuoRun *run, QuoExit status);
void quo_cli_junit_answer (QuoJunit *junit, QuoRun *run, gboolean fails_on_anomaly);

G_END_DECLS
