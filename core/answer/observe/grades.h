/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "answer/answer.h"
#include "answer/observe/finders.h"

G_BEGIN_DECLS

gboolean quo_recovery_has_failed (const QuoRecovery *recovery);
void quo_answer_grade (QuoAnswer *self, const QuoSurveyTotals *observed);

G_END_DECLS
