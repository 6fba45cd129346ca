/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The reports of "try". */

#include "cli/cli.h"
#include "experiment/summary.h"

G_BEGIN_DECLS

/* @is_recorded says that the runs come from a file, and were not made by this command. */
void quo_cli_print_experiment (const QuoExperimentSummary *summary, gboolean is_recorded);
void quo_cli_print_experiment_json (const QuoExperimentSummary *summary, gboolean is_recorded);

/* list.c */
QuoExit quo_cli_list_experiments (gboolean is_json);

G_END_DECLS
