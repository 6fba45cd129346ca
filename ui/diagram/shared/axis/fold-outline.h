/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a diagram asks of its rows beyond the options of its view. */

#include "diagram/shared/axis/fold.h"
#include "story/figure/story.h"

G_BEGIN_DECLS

/* The story and the reasons must last until the next outline is set. */
typedef struct
{
  const QuoStory *story; /* of a short run, whose choice of messages is adopted; or NULL */
  const GArray *reasons; /* of QuoStoryReason: those of @story; or NULL */
  gboolean has_counts;   /* even in a picture */
} QuoFoldOutline;

void quo_fold_set_outline (QuoFold *self, QuoFoldOutline outline);
gboolean quo_fold_shows_step (QuoFold *self, guint32 step);
gboolean quo_fold_names_outcome (QuoFold *self, guint32 event);
guint quo_fold_quiet_size (QuoFold *self, const QuoFoldRow *row, guint32 end);

G_END_DECLS
