/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The frame of a picture: a title and a sentence above the diagram, and below it a footnote on the
 * left and the legend on the right. */

#include "diagram/pages/picture/picture.h"

G_BEGIN_DECLS

/* Sizes are in layout px. */
typedef struct
{
  QuoMetrics *metrics;
  const QuoPicture *picture;
  double width;
  double unit;   /* layout px for each px of the frame's own sizes */
  double margin; /* left and right of the texts */
  double gap;    /* above the first text and below the last */
  double title_size;
  char **title_lines;
  char **sentence_lines;
  char **bug_lines; /* name the run's injected bugs */
  double head;      /* from the top edge to the diagram */
} QuoSheet;

void quo_sheet_init (QuoSheet *self,
                     QuoRun *run,
                     const QuoPicture *picture,
                     QuoMetrics *metrics,
                     double width,
                     double height,
                     double unit);
void quo_sheet_add_sentence (QuoSheet *self, const char *text);
void quo_sheet_clear (QuoSheet *self);
double quo_sheet_foot (const QuoSheet *self, const char *footnote, QuoScene *legend);
void quo_sheet_draw (const QuoSheet *self,
                     QuoScene *scene,
                     double height,
                     const char *footnote,
                     QuoScene *legend);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoSheet, quo_sheet_clear)

G_END_DECLS
