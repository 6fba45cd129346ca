/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a diagram view does for the Algorithm view, and beside it. */

#include "canvas/canvas.h"
#include "diagram/shared/axis/playhead.h"
#include "diagram/views/algorithm/algorithm.h"

G_BEGIN_DECLS

void quo_canvas_set_stepping (QuoCanvas *self, gboolean is_stepping);
void quo_playhead_move (QuoDocument *document, int direction);
void quo_playhead_go_to (QuoDocument *document, guint32 event);
gboolean quo_canvas_go_to_transition (QuoCanvas *self, guint64 thing);

/* overlays/changes.c */
void quo_canvas_watch_effects (QuoCanvas *self);

G_END_DECLS
