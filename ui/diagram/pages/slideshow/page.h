/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The frame of a slide: the title and the count, the sentence, and the names of injected bugs. */

#include "diagram/pages/picture/picture.h"

G_BEGIN_DECLS

/* Lengths are in px of the slide. */
typedef struct
{
  QuoMetrics *metrics;
  double width, height;
  double unit; /* px for each px of a slide of 1280 × 720 */
  const char *title;
  char **bug_lines;
  char **ending_lines; /* below those, on the last slide */
  QuoBox room;         /* for the diagram */
} QuoSlidePage;

void quo_slide_page_init (QuoSlidePage *self,
                          QuoDiagram *diagram,
                          const QuoPicture *picture,
                          GPtrArray *sentences,
                          const char *ending);
void quo_slide_page_clear (QuoSlidePage *self);
QuoScene *quo_slide_page_draw (const QuoSlidePage *self,
                               QuoScene *diagram,
                               const char *sentence,
                               const char *count,
                               gboolean is_last);

G_END_DECLS
