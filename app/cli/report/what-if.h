/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The option --what-if of "run" and "export". */

#include "cli/cli.h"
#include "explore/what-if.h"

G_BEGIN_DECLS

QuoWhatIf *quo_cli_what_if (QuoRun *run, QuoTime from, QuoTime to);
void quo_cli_print_what_if (QuoRun *run, const QuoWhatIf *result);
void quo_cli_json_what_if (JsonBuilder *json, QuoRun *run, const QuoWhatIf *result);

G_END_DECLS
