/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The parts of an excerpt in which replicas keep accepting writes while they are apart. */

#include "story/figure/story.h"

G_BEGIN_DECLS

/* Each is an event, or QUO_NO_EVENT. */
typedef struct
{
  guint32 last_write, rival; /* calls on different sides */
  guint32 merge;             /* a delivery */
} QuoDivergence;

QuoDivergence quo_story_find_divergence (const QuoStory *story,
                                         const QuoFaultSpan *fault,
                                         guint32 first,
                                         guint32 end);

G_END_DECLS
