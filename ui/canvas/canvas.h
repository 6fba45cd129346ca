/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * Shows a diagram of a document, and edits it by gestures. Coordinates are in view px.
 *
 * Signals, all without arguments:
 * - "diagram-changed" and "folded-changed", after the setters of those names;
 * - "laid-out", after a new layout;
 * - "content-changed", after that, and when the Algorithm view may show another step;
 * - "cancelled", when the user gives up waiting for that step; the host should close the view;
 * - "range-changed", "excerpt-changed", "what-if-changed", "menu-changed" and "resized".
 */

#include "canvas/host.h"
#include "diagram/diagram.h"

G_BEGIN_DECLS

#define QUO_ZOOM_MIN 0.05
#define QUO_ZOOM_MAX 16.0

#define QUO_TYPE_CANVAS (quo_canvas_get_type ())
G_DECLARE_FINAL_TYPE (QuoCanvas, quo_canvas, QUO, CANVAS, GObject)

/* An action of the canvas's own menus. The host performs all others, such as "win.act". */
typedef struct
{
  const char *name;
  const char *parameter_type; /* or NULL */
  void (*activate) (QuoCanvas *canvas, GVariant *parameter);
} QuoCanvasAction;

/* The last has no name. */
extern const QuoCanvasAction quo_canvas_actions[];

/* canvas.c */
QuoCanvas *quo_canvas_new (const QuoCanvasHost *host, gpointer host_data);
void quo_canvas_set_document (QuoCanvas *self, QuoDocument *document);
void quo_canvas_set_diagram (QuoCanvas *self, const char *id);
void quo_canvas_set_to_scale (QuoCanvas *self, gboolean is_to_scale);
void quo_canvas_hide_future (QuoCanvas *self, gboolean hides_future);
void quo_canvas_set_folded (QuoCanvas *self, gboolean is_folded);
void quo_canvas_tick (QuoCanvas *self, gint64 frame_us);
gboolean quo_canvas_activate (QuoCanvas *self, const char *action, GVariant *parameter);

/* state.c */
gpointer quo_canvas_host_data (QuoCanvas *self);
QuoDocument *quo_canvas_document (QuoCanvas *self);
const QuoDiagramClass *quo_canvas_diagram_class (QuoCanvas *self);
const QuoView *quo_canvas_view (QuoCanvas *self);
QuoDiagram *quo_canvas_diagram (QuoCanvas *self);
QuoDiagram *quo_canvas_peek_diagram (QuoCanvas *self);
QuoScene *quo_canvas_scene (QuoCanvas *self);
QuoScene *quo_canvas_peek_scene (QuoCanvas *self);
gboolean quo_canvas_is_laying_out (QuoCanvas *self);
gboolean quo_canvas_is_folded (QuoCanvas *self);
void quo_canvas_await_layout (QuoCanvas *self);
void quo_canvas_invalidate (QuoCanvas *self);
gboolean quo_canvas_shows_steps (QuoCanvas *self);
guint64 quo_canvas_hit (QuoCanvas *self, double x, double y);
QuoBox quo_canvas_locate (QuoCanvas *self, guint64 thing);
guint64 quo_canvas_focused (QuoCanvas *self);
void quo_canvas_set_focused (QuoCanvas *self, guint64 thing);

/* focus.c */
void quo_canvas_set_focus (QuoCanvas *self, QuoRelevance *focus);
void quo_canvas_emphasize (QuoCanvas *self, GArray *participants);
void quo_canvas_toggle_quiet (QuoCanvas *self, guint32 event);
void quo_canvas_hide_parts (QuoCanvas *self, guint parts);
void quo_canvas_show_lane_legend (QuoCanvas *self, gboolean is_shown);
void quo_canvas_set_presented (QuoCanvas *self, gboolean is_presented);
void quo_canvas_set_beside_graph (QuoCanvas *self, gboolean is_beside);
void quo_canvas_set_fault_input (QuoCanvas *self, gboolean has_input);

/* viewport/ */
void quo_canvas_resize (QuoCanvas *self, int width, int height, double text_scale, int page_height);
double quo_canvas_scale (QuoCanvas *self);
void quo_canvas_scroll_to (QuoCanvas *self, double x, double y);
void quo_canvas_scroll_by (QuoCanvas *self, double dx, double dy);
void quo_canvas_reveal_time (QuoCanvas *self);
void quo_canvas_fit (QuoCanvas *self);
void quo_canvas_zoom_at (QuoCanvas *self, double factor, double x, double y);
void quo_canvas_zoom_by (QuoCanvas *self, double factor);

/* The scenes that lie above the diagram, in this order. */
QuoScene *quo_canvas_fault_scene (QuoCanvas *self);
QuoScene *quo_canvas_gesture_scene (QuoCanvas *self);
QuoScene *quo_touch_up_overlay (QuoCanvas *canvas);

gboolean quo_canvas_keeps_picture (QuoCanvas *self);
const char *quo_canvas_label (QuoCanvas *self);
void quo_canvas_press (QuoCanvas *self, guint64 thing);
void quo_canvas_walk_time (QuoCanvas *self, int direction, gboolean is_second);
gboolean quo_canvas_drag_to (QuoCanvas *self, guint64 thing, double x, double y);
void quo_canvas_drop (QuoCanvas *self);
GArray *quo_canvas_nodes_within (QuoCanvas *self, QuoBox area);
void quo_canvas_show_menu (QuoCanvas *self, guint64 thing, double x, double y);
void quo_canvas_set_has_menu (QuoCanvas *self, gboolean has_menu);
gboolean quo_canvas_has_menu (QuoCanvas *self);
gboolean quo_canvas_holds_time (QuoCanvas *self);
void quo_canvas_set_stretch (QuoCanvas *self, QuoTime from, QuoTime to);
void quo_canvas_get_stretch (QuoCanvas *self, QuoTime *ret_from, QuoTime *ret_to);
void quo_canvas_compare (QuoCanvas *self, QuoRun *other, QuoTime parting, gboolean is_fixed);

QuoScene *quo_canvas_capture (QuoCanvas *self, gboolean has_selection, guint hidden);
/* The run before the latest edit. Only Spread draws it, and no export does. */
void quo_canvas_set_previous_run (QuoCanvas *self, QuoRun *run);

G_END_DECLS
