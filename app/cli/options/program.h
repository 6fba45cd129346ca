/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cli/cli.h"
#include "extern/extern.h"

#include <json-glib/json-glib.h>

G_BEGIN_DECLS

extern const GOptionEntry quo_cli_program_options[];

void                quo_cli_take_program   (int             *argc,
                                            char           **argv);
gboolean            quo_cli_has_program    (void);
void                quo_cli_protect_program (void);
QuoScenario        *quo_cli_with_program   (QuoScenario     *scenario,
                                            GError         **error);
gboolean            quo_cli_can_vary       (QuoScenario     *scenario,
                                            GError         **error);
void                quo_cli_warn           (const char      *warning);
QuoExtern          *quo_cli_programs       (QuoRun          *run);
gboolean            quo_cli_check_log_directory (const char *directory,
                                                 GError    **error);
gboolean            quo_cli_write_logs     (QuoRun          *run,
                                            const char      *directory);

/* program-stderr.c */
void                quo_cli_print_stderr   (QuoRun          *run,
                                            gboolean         to_stderr);
void                quo_cli_json_stderr    (JsonBuilder     *json,
                                            QuoRun          *run);

G_END_DECLS
