/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The finders of commits, sagas, elections, failure detectors, locks and unserved clients. */

#include "answer/observe/work-status.h"
#include "base/map.h"

G_BEGIN_DECLS

/* A wait that has ended. */
typedef struct
{
  guint32 first, last; /* events */
  gint64 subject;
  QuoTime duration;
} QuoFinishedWait;

void quo_control_keep_longer (QuoSurvey *self, QuoFinishedWait *longest, QuoFinishedWait wait);
QuoFinding *
quo_control_add_wait (QuoSurvey *self, const QuoFindingKind *kind, const QuoFinishedWait *wait);

/* A node's role from an event on. The role of a node that is down means nothing. */
typedef struct
{
  guint32 event;
  guint node;
  QuoMeaning meaning;
  QuoLife life;
  gint64 epoch;
  QuoTime time;
} QuoRoleTransition;

const char *quo_control_names (QuoSurvey *self, const QuoFinding *finding);
const char *quo_control_title (QuoSurvey *self);
const char *quo_control_tally (QuoSurvey *self, const char *list, const char *label, guint n);
QuoRoleTransition quo_control_turn (QuoSurvey *self, guint node, guint32 event);
GArray *quo_control_turns (QuoSurvey *self);
void quo_control_name_stop (QuoSurvey *self, QuoFinding *finding, guint32 event);
char *
quo_control_explain_vacancy (QuoSurvey *self, QuoFinding *finding, guint32 lost, guint32 elected);

void quo_control_commits (QuoSurvey *control);
void quo_control_sagas (QuoSurvey *control);
void quo_control_leaders (QuoSurvey *control);
void quo_control_split_brain (QuoSurvey *control);
void quo_control_operators (QuoSurvey *control);
void quo_control_primaries (QuoSurvey *control, const QuoRoleTransition *latest);
void quo_control_choice (QuoSurvey *control);
void quo_control_failures (QuoSurvey *control);
void quo_control_lock (QuoSurvey *control);
QuoServiceCount quo_control_service (QuoSurvey *control);

G_END_DECLS
