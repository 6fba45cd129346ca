/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What became of a run's data: replicas, caches, gossip, broadcasts, clocks and snapshots. */

#include "answer/observe/work-status.h"

G_BEGIN_DECLS

extern const QuoFindingKind quo_kind_siblings;
extern const QuoFindingKind quo_kind_spread;

gboolean
quo_survey_find_row (QuoSurvey *self, guint32 event, gint64 key, gint64 value, QuoChange *ret_row);

void quo_survey_data (QuoSurvey *self);
void quo_survey_polls (QuoSurvey *self);
gboolean quo_survey_allows_reordering (QuoSurvey *self, gboolean may_be_undecided);
void quo_survey_stranded_updates (QuoSurvey *self);
void quo_survey_lost_writes (QuoSurvey *self);
void quo_survey_lost_disks (QuoSurvey *self);
void quo_survey_stranded_write (QuoSurvey *self);
void quo_survey_discarded_write (QuoSurvey *self);
void quo_survey_truncations (QuoSurvey *self);
void quo_survey_increments (QuoSurvey *self);
void quo_survey_replicas (QuoSurvey *self);
void quo_survey_spread (QuoSurvey *self);
void quo_survey_holds (QuoSurvey *self);
void quo_survey_broadcasts (QuoSurvey *self);
void quo_survey_clocks (QuoSurvey *self);
void quo_survey_snapshots (QuoSurvey *self);

gint64 quo_survey_find_undone_removal (QuoSurvey *self, GArray *keys, gboolean *ret_is_stranded);

G_END_DECLS
