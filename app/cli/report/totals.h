/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Reports what a sweep or search tested, and which runs were inconclusive. */

#include "explore/checklist.h"
#include "explore/totals.h"

#include <json-glib/json-glib.h>

G_BEGIN_DECLS

void quo_cli_print_totals (const QuoTotals *totals, const QuoChecklist *checklist);
void
quo_cli_json_totals (JsonBuilder *json, const QuoTotals *totals, const QuoChecklist *checklist);

G_END_DECLS
