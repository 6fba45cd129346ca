/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Says what happened in a run, apart from any harm. */

#include "answer/answer.h"

G_BEGIN_DECLS

gboolean quo_finding_is_about_service (const QuoFinding *finding);
gboolean quo_finding_is_notable_outcome (const QuoFinding *self);

char *quo_answer_describe_outcome (const QuoAnswer *self, QuoRun *run);
char *quo_answer_describe_fate (const QuoAnswer *self, QuoRun *run);
char *quo_answer_describe_achievement (const QuoAnswer *self, QuoRun *run);

G_END_DECLS
