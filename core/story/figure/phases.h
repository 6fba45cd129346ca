/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The headings of a story without narration: the phases that its protocol declares. */

#include "story/figure/story.h"

G_BEGIN_DECLS

/* A narration with more captions is abridged to this many headings. */
#define QUO_HEADINGS_MAX 5

typedef struct
{
  guint32 first; /* it lasts until the next one, or until the end of the period */
  char *title;   /* translated; empty between rounds */
  guint32 event; /* the step that declares it, whatever the period; QUO_NO_EVENT between rounds */
} QuoStoryPhase;

GArray *quo_story_find_phases (const QuoStory *story);

G_END_DECLS
