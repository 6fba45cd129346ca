/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The notes of a picture that say why something happened. */

#include "run/algorithm/brief.h"
#include "story/figure/story.h"

G_BEGIN_DECLS

#define QUO_REASONS_MAX 3

typedef enum
{
  QUO_WHY_DECISION, /* the step that decides the harm */
  QUO_WHY_CAUSE,    /* the message whose loss or delay leads to it */
  QUO_WHY_RECOVERY,
  QUO_WHY_RULE, /* a rule of normal operation, or one that responds to a fault */
} QuoStoryReasonKind;

typedef struct
{
  QuoStoryReasonKind kind;
  /* In the story's period: a step of @node (see quo_event_moment()), which need not be among the
   * story's events; or the loss of a drawn message, and then the note points at its cross. */
  guint32 event;
  guint node; /* a participant with a lane */
  guint32
    reply; /* the send of the refusal, or of the reply that completes the quorum; or QUO_NO_EVENT */
  char *text;   /* translated: one sentence without line breaks, to be wrapped into two lines */
  guint32 note; /* the protocol's note that @text replaces, or QUO_NO_EVENT */
  QuoGist gist; /* of a brief */
} QuoStoryReason;

/* Returns at most QUO_REASONS_MAX of QuoStoryReason in the order of their events. The array owns the
 * texts. This repeats the simulation up to the end of the period, so keep the result. */
GArray *quo_story_find_reasons (const QuoStory *story);

/* Likewise, but stories of one run that share @reader repeat the simulation only once. It is created
 * if it is NULL and needed. */
GArray *quo_story_read_reasons (const QuoStory *story, QuoBriefReader **reader);

G_END_DECLS
