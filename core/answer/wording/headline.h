/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Puts a ranked answer into words. */

#include "answer/answer.h"

G_BEGIN_DECLS

void quo_answer_word (QuoAnswer *self, QuoRun *run);
void quo_answer_clear_words (QuoAnswer *self);

G_END_DECLS
