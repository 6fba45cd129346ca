/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The bar under the diagrams: playback controls, the timeline with the script's markers, and in
 * Learn the Add Action and Script buttons. It adapts to its own width. */

#include "document/player.h"
#include "widget/timeline/scrubber.h"
#include "widget/view/diagram-view.h"

G_BEGIN_DECLS

#define QUO_TYPE_TIMELINE_BAR (quo_timeline_bar_get_type ())
G_DECLARE_FINAL_TYPE (QuoTimelineBar, quo_timeline_bar, QUO, TIMELINE_BAR, GtkWidget)

void quo_timeline_bar_set_document (QuoTimelineBar *self, QuoDocument *document, QuoPlayer *player);
void quo_timeline_bar_set_theme (QuoTimelineBar *self, QuoThemeKind theme);
void quo_timeline_bar_set_has_script (QuoTimelineBar *self, gboolean has_script);
QuoScrubber *quo_timeline_bar_scrubber (QuoTimelineBar *self);
void quo_timeline_bar_ask (QuoTimelineBar *self, JsonObject *action, int nth);
gboolean quo_timeline_bar_is_asking (QuoTimelineBar *self);

G_END_DECLS
