/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The events of an answer's harm and of its cause, for notes, emphasis and the subtitle. */

#include "story/figure/story.h"
#include "trace/flights.h"

G_BEGIN_DECLS

/* Each event may be QUO_NO_EVENT. */
typedef struct
{
  const QuoFinding *finding;   /* NULL if there is no harm, or if operations only failed */
  const QuoAnswerCause *cause; /* NULL before the run is investigated */
  guint32 event;               /* at which the harm shows; none if there is no harm */
  guint32 call;                /* of the operation that suffers */
  guint32 write;               /* the call of the write that this operation misses */
  guint32 message;             /* the loss or late delivery through which the cause acts */
} QuoHarm;

QuoHarm quo_answer_harm (const QuoAnswer *answer, const QuoFinding *finding, QuoRun *run);
QuoHarm quo_story_harm (const QuoStory *story);
gboolean quo_harm_is_missed_message (const QuoHarm *self, QuoRun *run);

G_END_DECLS
