/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What “check” reports of an exercise on clocks or logs. */

#include "cli/report/batch.h"
#include "exercise/exercise.h"

G_BEGIN_DECLS

QuoExit quo_cli_report_answers (const QuoTypedExercise *exercise,
                                const char *name,
                                const QuoReport *report);

G_END_DECLS
