/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The names of consistency models on the command line. */

#include "cli/cli.h"

G_BEGIN_DECLS

gboolean quo_cli_is_strong (const char *name);
gboolean quo_cli_check_model_name (const char *name);
QuoModel quo_cli_strongest_model (QuoRun *run);
QuoModel quo_cli_model (const char *name, QuoModel strong);
void quo_cli_explain_strong_setting (const char *setting, QuoScenario *scenario);

G_END_DECLS
