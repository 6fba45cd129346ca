/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which part of the diagram is in sight, and what keeps it steady during a drag. */

#include "canvas/parts.h"
#include "canvas/viewport/enlargement.h"

G_BEGIN_DECLS

/* viewport.c */
double quo_viewport_height (QuoCanvas *self);
gboolean quo_viewport_set_size (QuoCanvas *self, int width, int height, QuoEnlargement layout);
void quo_viewport_keep_fitted (QuoCanvas *self);
void quo_viewport_settle (QuoCanvas *self, gboolean follows);
void quo_viewport_follow_selection (QuoCanvas *self);
gboolean quo_viewport_find_following (QuoCanvas *self, QuoView *ret_view);
void quo_canvas_set_zoom (QuoCanvas *self, double zoom);
gboolean quo_canvas_is_following (QuoCanvas *self);

/* freeze.c */
void quo_canvas_follow_preview (QuoCanvas *self);
void quo_canvas_thaw (QuoCanvas *self);
void quo_canvas_unfreeze (QuoCanvas *self);
void quo_freeze_tick (QuoCanvas *self, gint64 frame_us);
void quo_freeze_end_thaw (QuoCanvas *self);
void quo_freeze_for_extension (QuoCanvas *self);
void quo_freeze_glide_to_time (QuoCanvas *self);
QuoLaneMap *quo_freeze_map (QuoCanvas *self);
void quo_freeze_set_anchor (QuoCanvas *self, QuoTime time);
gpointer quo_freeze_seating (QuoCanvas *self);
void quo_freeze_set_steady (QuoCanvas *self, QuoScenario *scenario, QuoSteadyLayout layout);
void quo_freeze_forget_steady (QuoCanvas *self);
gboolean quo_freeze_is_steady (QuoCanvas *self, QuoScenario *scenario);
void quo_freeze_apply (QuoCanvas *self, QuoDiagram *diagram);

G_END_DECLS
