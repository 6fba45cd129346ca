/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The output of "run --why": what the protocol decided, and then the chain of causes. */

#include "cli/cli.h"
#include "cli/output/json.h"

G_BEGIN_DECLS

void quo_cli_print_why (QuoRun *run, guint32 event);
void quo_cli_json_why (JsonBuilder *json, QuoRun *run, guint32 event);

G_END_DECLS
