/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Runs the checkers under time and memory limits, with progress and interruption. */

#include "check/watchdog.h"
#include "cli/cli.h"
#include "run/verdicts.h"

G_BEGIN_DECLS

typedef struct
{
  QuoLimits total;        /* for reading, checking and explaining one file */
  gboolean uses_all_time; /* searches go on beyond the step limit */
  guint n_threads;
  gboolean has_memory_limit; /* the user gave one, so it adds to that of a scenario */
} QuoCheckLimits;

gboolean quo_cli_parse_limits (const char *time,
                               const char *memory,
                               int n_threads,
                               QuoCheckLimits *ret_limits);
QuoRun *
quo_cli_load_within (const char *file, QuoCheckLimits *limits, QuoExit *ret_exit, GError **error);
void quo_cli_check_within (QuoRun *run,
                           guint32 models,
                           const QuoCheckLimits *limits,
                           const char *name,
                           QuoVerdict *ret_verdicts[QUO_N_MODELS]);

G_END_DECLS
