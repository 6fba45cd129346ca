/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The report of the command "run", for other commands that make a run. */

#include "cli/report/batch.h"

G_BEGIN_DECLS

QuoExit quo_cli_report_run (QuoRun *run, const QuoReport *report);

G_END_DECLS
