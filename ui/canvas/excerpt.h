/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The periods of a long run that a view draws. The canvas emits "excerpt-changed" for all of these. */

#include "canvas/canvas.h"
#include "diagram/views/figure/align.h"

G_BEGIN_DECLS

typedef struct
{
  QuoTime from, to;
} QuoDrawnPeriod;

GArray *quo_canvas_drawn_periods (QuoCanvas *canvas);
gboolean quo_canvas_is_unfolded (QuoCanvas *canvas);
void quo_canvas_fold_excerpt (QuoCanvas *canvas);
gboolean quo_canvas_draws_text (QuoCanvas *canvas, const char *text);

typedef struct _QuoUnfolding QuoUnfolding;

QuoUnfolding *quo_canvas_unfolding (QuoCanvas *canvas);
void quo_unfolding_adopt_run (QuoUnfolding *self, QuoRun *run);
void quo_unfolding_follow_layout (QuoUnfolding *self);
void quo_unfolding_follow_time (QuoUnfolding *self);
gboolean quo_unfolding_is_idle (QuoUnfolding *self);
void quo_unfolding_follow_selection (QuoUnfolding *self);
void quo_unfolding_open (QuoUnfolding *self, guint32 event);

/* align.c keeps one view of Figure aligned with another. */
void quo_canvas_align (QuoCanvas *self, QuoCanvas *guide);
QuoFigureGuide *quo_canvas_guide (QuoCanvas *self);
void quo_canvas_inherit_guide (QuoCanvas *self, QuoFigureGuide *guide);

G_END_DECLS
