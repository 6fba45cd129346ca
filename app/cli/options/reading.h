/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Reads the input of a command, with the options for traces. */

#include "cli/cli.h"

G_BEGIN_DECLS

extern const GOptionEntry quo_cli_reading_options[];

const GOptionEntry *quo_cli_convention_options (void);

gboolean   quo_cli_check_reading (void);
void       quo_cli_read_to_judge (void);
void       quo_cli_read_for_slide (void);
char      *quo_cli_find_input    (const char    *file,
                                  GError       **error);
QuoLoaded *quo_cli_read          (const char    *file,
                                  QuoLoadKind    kinds,
                                  char         **settings,
                                  GError       **error);

void quo_cli_read_until (const volatile gint *is_cancelled);

void quo_cli_read_all_runs (void);
guint quo_cli_n_runs (QuoRun *first);
QuoRun *quo_cli_read_run (QuoRun *first, guint number, GError **error);

G_END_DECLS
