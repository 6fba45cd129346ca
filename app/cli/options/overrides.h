/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The options that override what an input says. */

#include "cli/cli.h"
#include "run/verdicts.h"

G_BEGIN_DECLS

extern const GOptionEntry quo_cli_scenario_options[];
extern const GOptionEntry quo_cli_bounds_options[];

gboolean quo_cli_check_overrides (void);
const char *quo_cli_scenario_option (void);
gboolean quo_cli_has_settings (void);
void quo_cli_warn_of_database_settings (char **settings);
void quo_cli_keep_captions (void);
QuoScenario *quo_cli_override (QuoScenario *scenario, char **settings, GError **error);
const QuoOverrides *quo_cli_bounds (void);
char *quo_cli_repeat_input (const char *file, gboolean is_same_run);

G_END_DECLS
