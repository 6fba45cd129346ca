/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The default reports of "run" and "check". */

#include "answer/answer.h"
#include "cli/cli.h"

G_BEGIN_DECLS

/* run/summary.c */
GHashTable *quo_cli_list_stated (const QuoAnswer *answer);
void quo_cli_print_finding (QuoRun *run, const QuoFinding *finding, GHashTable *seen);
void quo_cli_print_answer (QuoRun *run, const GArray *caveats);
void quo_cli_summarize_run (QuoRun *run, const GArray *caveats);
void quo_cli_suggest_commands (QuoRun *run,
                               const GArray *caveats,
                               const char *file,
                               gboolean has_what_if);

/* check/summary.c */
void quo_cli_summarize_verdicts (QuoRun *run, GPtrArray *verdicts);

G_END_DECLS
