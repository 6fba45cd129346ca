/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The frames of an animation: a diagram at one time, with a sentence and that time, on the page of
 * a still picture. */

#include "diagram/pages/picture/picture.h"
#include "story/figure/story.h"

G_BEGIN_DECLS

/* The size of a frame where the picture has none, px. */
#define QUO_FRAME_WIDTH  960
#define QUO_FRAME_HEIGHT 600

typedef struct _QuoFrames QuoFrames;

/* What the layout must know in advance. */
typedef struct
{
  const char *const *sentences; /* all that will be shown, and then NULL */
  QuoRelevance *levels;         /* of the events to draw; NULL: the run's own */
  QuoTime resolution;           /* that the clock needs */
} QuoFramesContent;

const QuoStory *quo_frames_find_excerpt (QuoDiagram *diagram, const QuoPicture *picture);
QuoFrames *quo_frames_new (QuoDiagram *diagram,
                           const QuoPicture *picture,
                           QuoMetrics *metrics,
                           const QuoFramesContent *content);
void quo_frames_free (QuoFrames *self);
QuoScene *quo_frames_draw (QuoFrames *self, QuoTime time, const char *sentence);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoFrames, quo_frames_free)

G_END_DECLS
