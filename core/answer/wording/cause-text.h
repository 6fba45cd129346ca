/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Puts a cause into words. */

#include "answer/cause.h"
#include "answer/observe/suspects.h"
#include "answer/recovery.h"

G_BEGIN_DECLS

typedef struct
{
  QuoRun *run;
  GPtrArray *suspects;     /* the QuoSuspect of each member */
  gboolean has_faults;     /* the scenario has any that a reader would suspect */
  const char *strikes;     /* a sentence on single random faults, or NULL */
  const char *observation; /* a sentence to add, or NULL */
  QuoServiceCount without; /* in a rerun without the members; all 0 if that does not matter */
  const char *conditions;  /* sentences on the slow settings that the members need */
} QuoCauseContext;

char *quo_suspects_describe_sufficient (const GPtrArray *suspects, QuoRun *run);
void quo_answer_cause_word (QuoAnswerCause *self, const QuoCauseContext *context);

G_END_DECLS
