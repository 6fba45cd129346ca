/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* One step in the slide list. It changes nothing itself, but asks for changes. */

#include "story/moments/run-steps.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_SLIDE_ROW (quo_slide_row_get_type ())
G_DECLARE_FINAL_TYPE (QuoSlideRow, quo_slide_row, QUO, SLIDE_ROW, GtkListBoxRow)

typedef enum
{
  QUO_SLIDE_REWORD,
  QUO_SLIDE_HIDE,
  QUO_SLIDE_SHOW,
  QUO_SLIDE_KEEP_CAPTION,
  QUO_SLIDE_REMOVE_CAPTION
} QuoSlideChange;

/* Signal: "change-requested" (a QuoSlideChange as guint, and the new sentence or NULL). */

QuoSlideRow *quo_slide_row_new (void);
void quo_slide_row_set_step (QuoSlideRow *self, const QuoRunStep *step);
void quo_slide_row_set_sentence (QuoSlideRow *self, const char *sentence);
void quo_slide_row_set_slide (QuoSlideRow *self, int nth);
int quo_slide_row_slide (QuoSlideRow *self);
void quo_slide_row_reword (QuoSlideRow *self);

G_END_DECLS
