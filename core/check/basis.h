/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The words that the command line and the window put around verdicts. All text is translated. */

#include "check/check.h"

G_BEGIN_DECLS

char *quo_describe_exercise_verdict (QuoModel model, QuoVerdictKind kind);
gboolean quo_verdict_repeats_warning (const QuoVerdict *self, const QuoAssumption *warning);
char **quo_describe_basis (const GPtrArray *verdicts, guint32 shown);

G_END_DECLS
