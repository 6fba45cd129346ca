/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a diagram with lanes takes from the story of its run: headings, reasons and emphasis. */

#include "diagram/diagram.h"
#include "diagram/shared/lanes/chips.h"
#include "story/figure/emphasis.h"

G_BEGIN_DECLS

typedef struct
{
  guint32 event; /* the first below it */
  int step;      /* of the narration; -1 for a phase of the protocol */
  char *text;
} QuoLaneHeading;

typedef struct
{
  QuoStoryRequest request;
  QuoAnswerDepth depth;
  QuoStory *story;
  QuoBriefReader *reader; /* of the reasons; or NULL */
  GArray *reasons;        /* of QuoStoryReason; NULL while the run is only the preview of a drag */
  QuoEmphasis *emphasis;  /* likewise */
  GArray *headings;       /* of QuoLaneHeading */
  gboolean has_captions;  /* the headings are the whole narration */
} QuoLaneExplanation;

gboolean quo_lane_explanation_is_offered (QuoRun *run, const QuoView *view, gboolean is_needed);
QuoLaneExplanation *quo_lane_explanation_new (QuoRun *run,
                                              const QuoView *view,
                                              gboolean is_narrated,
                                              QuoLaneExplanation *previous);
gboolean quo_lane_explanation_is_current (const QuoLaneExplanation *self,
                                          const QuoView *view,
                                          gboolean is_narrated);
gboolean quo_lane_explanation_stresses (const QuoLaneExplanation *self, const QuoLaneChip *chip);
void quo_lane_explanation_free (QuoLaneExplanation *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoLaneExplanation, quo_lane_explanation_free)

G_END_DECLS
