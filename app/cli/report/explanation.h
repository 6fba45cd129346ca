/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "check/refutation.h"
#include "check/watchdog.h"
#include "run/verdicts.h"

#include <json-glib/json-glib.h>

G_BEGIN_DECLS

void quo_cli_print_explanation (QuoRun *run,
                                const QuoVerdict *verdict,
                                const QuoLimits *limits,
                                GHashTable *printed);
GString *quo_cli_describe_cycles (QuoHistory *history, const QuoRefutation *refutation);
void quo_cli_print_order (QuoRun *run, const QuoVerdict *verdict);
void quo_cli_json_explanation (JsonBuilder *json,
                               QuoRun *run,
                               const QuoVerdict *verdict,
                               const QuoLimits *limits);

G_END_DECLS
