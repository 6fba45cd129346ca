/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* How experiments add their results to the answers of a run. */

#include "answer/answer.h"
#include "answer/reaction.h"

G_BEGIN_DECLS

/* Each takes ownership of a result, which is NULL if the experiment gave none. Earlier answers stay
 * valid. If another thread has been faster, its result stays. */
void quo_run_add_recovery (QuoRun *run, QuoRecovery *recovery, GDestroyNotify destroy);
void quo_run_add_cause (QuoRun *run, QuoAnswerCause *cause, GDestroyNotify destroy);
void quo_run_add_remedies (QuoRun *run, GPtrArray *remedies);

/* The depth of the next answer, without the cost of making it. */
QuoAnswerDepth quo_run_answer_depth (QuoRun *run);

gboolean quo_answer_wants_reaction (const QuoAnswer *self, QuoRun *run);
void quo_answer_choose_subject (QuoAnswer *self, QuoRun *run, const QuoReaction *reaction);
void quo_answer_clear_subject (QuoAnswer *self);

G_END_DECLS
