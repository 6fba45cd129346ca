/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * A finder reports each item of work once, and learns what becomes of it. It then describes the
 * item with the worst status. This is the only rule that makes unfinished work harm.
 */

#include "answer/observe/survey.h"

G_BEGIN_DECLS

typedef enum
{
  QUO_WORK_STATUS_CLOSED,
  QUO_WORK_STATUS_SETTLING,
  QUO_WORK_STATUS_UNTESTED,
  QUO_WORK_STATUS_UNSEEN, /* it stays open, but no read sees it */
  QUO_WORK_STATUS_OVERDUE,
  QUO_WORK_STATUS_STUCK,
} QuoWorkStatus;

void quo_survey_set_recovery (QuoSurvey *self, const QuoRecovery *recovery);
gboolean quo_survey_is_blocked (QuoSurvey *self, const QuoWork *work, guint node);
QuoWorkStatus quo_survey_report (QuoSurvey *self, QuoWork work);
gboolean quo_survey_judge (QuoSurvey *self, QuoFinding *finding, QuoWorkStatus work_status);
void quo_survey_add_later_work (QuoSurvey *self);

G_END_DECLS
