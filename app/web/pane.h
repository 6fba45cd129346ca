/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The host of a canvas: a rectangle of the page, which shows its scenes as SVG. */

#include "stage.h"

G_BEGIN_DECLS

QuoWebPane *quo_web_pane_new (QuoWebStage *stage, guint nth);
void quo_web_pane_free (QuoWebPane *self);
void quo_web_pane_reset (QuoWebPane *self);
QuoCanvas *quo_web_pane_canvas (QuoWebPane *self);
void quo_web_pane_set_shown (QuoWebPane *self, gboolean is_shown);
gboolean quo_web_pane_is_shown (QuoWebPane *self);
void quo_web_pane_drop_note (QuoWebPane *self);
void quo_web_pane_focus (QuoWebPane *self);
void quo_web_pane_place_popup (QuoWebPane *self, QuoBox box);
void quo_web_pane_perform (QuoWebPane *self, const QuoJson *command);
gboolean quo_web_pane_advance (QuoWebPane *self, gint64 now_us);
void quo_web_pane_write (QuoWebPane *self);

G_END_DECLS
