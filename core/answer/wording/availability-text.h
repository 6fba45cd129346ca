/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The fact that says whether clients were served. */

#include "answer/answer.h"

G_BEGIN_DECLS

void quo_answer_word_availability (QuoAnswer *self, QuoRun *run, const QuoServiceCount *observed);
guint quo_answer_count_unserved (const QuoAnswer *self);
char *
quo_describe_served (QuoRun *run, const QuoServiceCount *service, const QuoServiceCount *observed);
char *quo_describe_unserved (QuoRun *run, guint n, guint total);

G_END_DECLS
