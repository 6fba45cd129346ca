/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a lesson says about the run of one setting of its controls, and where its picture holds. */

#include "scenario/controls.h"
#include "scenario/rich-text.h"
#include "story/relevance/relevance.h"

G_BEGIN_DECLS

typedef enum
{
  QUO_LESSON_NEUTRAL,
  QUO_LESSON_GOOD,
  QUO_LESSON_BAD
} QuoLessonMark;

typedef struct
{
  int index; /* in “outcomes”; -1: none matches, and the text is derived from the run */
  QuoRichText *text;
  QuoLessonMark mark;
  QuoTime from;            /* when the deciding exchange begins */
  QuoTime hold;            /* the deciding moment */
  QuoRelevance *relevance; /* the levels for that moment */
  char **look_at;          /* as in a step; ends with NULL */
} QuoLessonOutcome;

/* @run is a finished run of quo_controls_apply (@controls, @setting). */
QuoLessonOutcome *
quo_lesson_outcome_new (QuoRun *run, QuoControls *controls, QuoControlSetting setting);
void quo_lesson_outcome_free (QuoLessonOutcome *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoLessonOutcome, quo_lesson_outcome_free)

G_END_DECLS
