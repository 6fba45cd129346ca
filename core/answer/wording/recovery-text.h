/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The fact that says whether the system recovers. */

#include "answer/answer.h"

G_BEGIN_DECLS

/* @is_stated: the answer's sentence already says what does not recover */
void quo_answer_word_recovery (QuoAnswer *self, QuoRun *run, gboolean is_stated);
GArray *quo_recovery_list_unseen_nodes (const QuoRecovery *recovery);

G_END_DECLS
