/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The report of "check" on classroom notation. */

#include "check/watchdog.h"
#include "cli/cli.h"

G_BEGIN_DECLS

guint32 quo_cli_summarize_exercise (GPtrArray *verdicts);
void quo_cli_print_reasons (QuoRun *run,
                            GPtrArray *verdicts,
                            gboolean are_named,
                            gboolean explains_all,
                            const QuoLimits *limits);
GArray *quo_cli_word_history_answers (QuoRun *run);

G_END_DECLS
