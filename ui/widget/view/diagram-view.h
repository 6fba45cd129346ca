/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The widget of a canvas: its controllers, popovers, scrollbars and painting. */

#include "canvas/canvas.h"
#include "scene/theme.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_DIAGRAM_VIEW (quo_diagram_view_get_type ())
G_DECLARE_FINAL_TYPE (QuoDiagramView, quo_diagram_view, QUO, DIAGRAM_VIEW, GtkWidget)

/* Properties: those of GtkScrollable. What is done to a thing is sent on as the actions "win.act"
 * and "win.ask", each with an action of the script as JSON.
 *
 * Signal: "activated" (guint64), before a click selects a thing or Enter goes to its time. A
 * handler returns TRUE to take over. */

GtkWidget *quo_diagram_view_new (void);
QuoCanvas *quo_diagram_view_canvas (QuoDiagramView *self);
void quo_diagram_view_set_theme (QuoDiagramView *self, QuoThemeKind theme);
QuoThemeKind quo_diagram_view_theme (QuoDiagramView *self);
QuoCanvas *quo_diagram_view_search (GtkWidget *asker, QuoDocument *document, QuoCanvasTest test);
void quo_diagram_view_show_popover (QuoDiagramView *self, GtkPopover *popover, guint64 thing);
void quo_diagram_view_ask (QuoDiagramView *self, GtkPopover *popover);
void
quo_diagram_view_ask_on_lane (QuoDiagramView *self, GtkPopover *popover, guint lane, QuoTime time);

G_END_DECLS
