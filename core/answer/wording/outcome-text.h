/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Says what happened in a run, apart from any harm. */

#include "answer/answer.h"

G_BEGIN_DECLS

/* Either sentence may be NULL. */
typedef struct
{
  char *sentence;
  char *prospect; /* what happens if the run continues */
} QuoOutcomeText;

QuoOutcomeText
quo_answer_describe_outcome (const QuoAnswer *self, const QuoFinding *outcome, QuoRun *run);
void quo_outcome_text_clear (QuoOutcomeText *self);
char *quo_answer_describe_wait (const QuoAnswer *self, QuoRun *run);
const char *quo_answer_describe_checks (const QuoAnswer *self);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoOutcomeText, quo_outcome_text_clear)

G_END_DECLS
