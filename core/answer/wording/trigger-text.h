/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Names the faults that a headline is about, with their durations but without instants. */

#include "answer/answer.h"

G_BEGIN_DECLS

/* Returns NULL if there is no trigger, or if naming it would hide a part of the cause. */
char *quo_answer_describe_trigger (const QuoAnswer *self, QuoRun *run);

G_END_DECLS
