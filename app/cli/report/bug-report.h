/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Names a scenario's injected bugs in a report. Without a scenario or a bug, nothing is written. */

#include "cli/report/batch.h"

G_BEGIN_DECLS

void quo_cli_print_bugs (QuoScenario *scenario);
void quo_cli_printerr_bugs (QuoScenario *scenario);
void quo_cli_json_bugs (JsonBuilder *json, QuoScenario *scenario);
void quo_report_add_bugs (const QuoReport *self, QuoScenario *scenario);

G_END_DECLS
