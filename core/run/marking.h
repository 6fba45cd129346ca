/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Why a run does not solve its exercise, and the marks of students' answers. */

#include "run/run.h"

G_BEGIN_DECLS

typedef struct
{
  gboolean is_solved;
  int n_faults; /* that count against the limit, or -1 if the answer was not run */
  char *reason; /* why it is not solved, or NULL */
} QuoAnswerMark;

char *quo_run_explain_unsolved (QuoRun *run, gboolean may_reveal);

QuoScenario *quo_marking_prepare (QuoScenario *exercise, GError **error);
QuoAnswerMark quo_marking_judge (QuoScenario *prepared, const char *name, const QuoJson *answer);
void quo_answer_mark_clear (QuoAnswerMark *self);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoAnswerMark, quo_answer_mark_clear)

G_END_DECLS
