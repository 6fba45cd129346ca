/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Hands the events of GTK's controllers to the canvas. */

#include "widget/view/diagram-view-private.h"

#include "canvas/input.h"
#include "widget/common/pending-tick.h"
#include "widget/common/primary-key.h"
#include "widget/common/zoom-input.h"

#include <math.h>

/* Windows opens a context menu when the button is released. There, GTK would send the release to a
 * menu that is already open, and warn that it has had no press. */
#ifdef G_OS_WIN32
#define MENU_SIGNAL "released"
#else
#define MENU_SIGNAL "pressed"
#endif

static guint
convert_modifiers (GdkModifierType state)
{
  return ((state & GDK_SHIFT_MASK) != 0 ? QUO_MODIFIER_SHIFT : 0U)
         | ((state & quo_primary_mask ()) != 0 ? QUO_MODIFIER_PRIMARY : 0U)
         | ((state & GDK_ALT_MASK) != 0 ? QUO_MODIFIER_ALT : 0U);
}

static guint
get_modifiers (gpointer controller)
{
  return convert_modifiers (gtk_event_controller_get_current_event_state (controller));
}

static gboolean
on_key (QuoCanvas *canvas, guint keyval, guint keycode, GdkModifierType state)
{
  static const guint keys[][2] = {
    { GDK_KEY_Left, QUO_KEYVAL_LEFT },     { GDK_KEY_Right, QUO_KEYVAL_RIGHT },
    { GDK_KEY_Up, QUO_KEYVAL_UP },         { GDK_KEY_Down, QUO_KEYVAL_DOWN },
    { GDK_KEY_Home, QUO_KEYVAL_HOME },     { GDK_KEY_End, QUO_KEYVAL_END },
    { GDK_KEY_Return, QUO_KEYVAL_ENTER },  { GDK_KEY_KP_Enter, QUO_KEYVAL_ENTER },
    { GDK_KEY_Tab, QUO_KEYVAL_TAB },       { GDK_KEY_ISO_Left_Tab, QUO_KEYVAL_TAB },
    { GDK_KEY_Escape, QUO_KEYVAL_ESCAPE }, { GDK_KEY_Menu, QUO_KEYVAL_MENU },
    { GDK_KEY_F2, QUO_KEYVAL_F2 },         { GDK_KEY_F10, QUO_KEYVAL_F10 },
  };
  guint key = quo_is_delete_key (keyval) ? QUO_KEYVAL_DELETE : gdk_keyval_to_unicode (keyval);

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    key = keys[i][0] == keyval ? keys[i][1] : key;
  return quo_canvas_press_key (canvas, key, convert_modifiers (state));
}

static void
on_modifiers (GdkDevice *keyboard, GParamSpec *pspec, QuoCanvas *canvas)
{
  quo_canvas_set_modifiers (canvas, convert_modifiers (gdk_device_get_modifier_state (keyboard)));
}

static void
on_motion (QuoCanvas *canvas, double x, double y)
{
  quo_canvas_hover (canvas, x / quo_canvas_scale (canvas), y / quo_canvas_scale (canvas));
}

static void
on_drag_begin (GtkGestureSingle *gesture, double x, double y, QuoCanvas *canvas)
{
  quo_canvas_begin_drag (canvas, x / quo_canvas_scale (canvas), y / quo_canvas_scale (canvas),
                         gtk_gesture_single_get_current_button (gesture) == GDK_BUTTON_MIDDLE,
                         get_modifiers (gesture));
}

static void
on_drag_update (GtkGestureDrag *gesture, double dx, double dy, QuoCanvas *canvas)
{
  double x = 0, y = 0, scale = quo_canvas_scale (canvas);

  gtk_gesture_drag_get_start_point (gesture, &x, &y);
  if (quo_canvas_update_drag (canvas, (x + dx) / scale, (y + dy) / scale))
    gtk_gesture_set_state (GTK_GESTURE (gesture), GTK_EVENT_SEQUENCE_CLAIMED);
}

/* GTK counts clicks with a timer, which may expire while the second one waits in the queue.
 * Its count may also include a press that began a drag. */
static int
count_clicks (GtkEventController *click, int n_press, double x, double y)
{
  static struct Click
  {
    gpointer source;
    guint32 time;
    double x, y;
    int count;
  } last;
  guint32 time = gtk_event_controller_get_current_event_time (click);
  int interval = 0, distance = 0;

  g_object_get (gtk_settings_get_default (), "gtk-double-click-time", &interval,
                "gtk-double-click-distance", &distance, NULL);
  if (click == last.source && time != GDK_CURRENT_TIME && time - last.time < (guint32) interval
      && hypot (x - last.x, y - last.y) < distance)
    n_press = last.count + 1;
  else if (time != GDK_CURRENT_TIME)
    n_press = 1;
  last = (struct Click){ click, time, x, y, n_press };
  return n_press;
}

static void
on_click (GtkEventController *click, int n_press, double x, double y, QuoCanvas *canvas)
{
  quo_canvas_click (canvas, count_clicks (click, n_press, x, y), x / quo_canvas_scale (canvas),
                    y / quo_canvas_scale (canvas), get_modifiers (click));
}

static void
on_long_press (QuoCanvas *canvas, double x, double y)
{
  quo_canvas_click_secondary (canvas, x / quo_canvas_scale (canvas), y / quo_canvas_scale (canvas));
}

static void
on_secondary (QuoCanvas *canvas, int n_press, double x, double y)
{
  on_long_press (canvas, x, y);
}

/* A click or a key on the previous graph waits for the next one, so that it is not lost. */
static gboolean
on_event (QuoDiagramView *self, GdkEvent *event)
{
  GdkEventType type = gdk_event_get_event_type (event);
  gboolean is_press = type == GDK_BUTTON_PRESS || type == GDK_KEY_PRESS || type == GDK_TOUCH_BEGIN;

  if (is_press && quo_canvas_keeps_picture (self->canvas) && self->backdrop != NULL)
    quo_canvas_await_layout (self->canvas);
  if (type == GDK_BUTTON_PRESS)
    quo_canvas_note_click (self->canvas);
  return GDK_EVENT_PROPAGATE;
}

static gboolean
zooms_by_wheel (GtkWidget *widget)
{
  return quo_canvas_zooms_by_wheel (QUO_DIAGRAM_VIEW (widget)->canvas);
}

static void
on_zoom (GtkWidget *widget, double factor, double x, double y)
{
  QuoCanvas *canvas = QUO_DIAGRAM_VIEW (widget)->canvas;

  quo_canvas_zoom_at (canvas, factor, x / quo_canvas_scale (canvas), y / quo_canvas_scale (canvas));
}

typedef struct
{
  double x; /* of the view before the event */
  double y;
  double dx;
  double dy;
} PendingPan;

/* The scrolled window of GTK 4.8 ignores the first event of a swipe. After a slow frame, the whole
 * swipe may have been merged into that event. */
static gboolean
pan_if_ignored (GtkWidget *widget, GdkFrameClock *clock, gpointer user_data)
{
  QuoDiagramView *self = QUO_DIAGRAM_VIEW (widget);
  const PendingPan *pan = user_data;

  if (quo_canvas_view (self->canvas)->viewport.x == pan->x
      && quo_canvas_view (self->canvas)->viewport.y == pan->y)
    quo_canvas_scroll_to (self->canvas, pan->x + pan->dx, pan->y + pan->dy);
  return G_SOURCE_REMOVE;
}

static gboolean
on_scroll (GtkEventControllerScroll *scroll, double dx, double dy, QuoDiagramView *self)
{
  GdkModifierType state
    = gtk_event_controller_get_current_event_state (GTK_EVENT_CONTROLLER (scroll));
  PendingPan pan
    = { quo_canvas_view (self->canvas)->viewport.x, quo_canvas_view (self->canvas)->viewport.y,
        quo_scroll_to_px (scroll, dx), quo_scroll_to_px (scroll, dy) };

  if (!quo_scroll_is_wheel (scroll) && (state & GDK_SHIFT_MASK) == 0)
    quo_pending_add_tick (GTK_WIDGET (self), pan_if_ignored, g_memdup2 (&pan, sizeof pan), g_free);
  return GDK_EVENT_PROPAGATE;
}

static gpointer
attach (QuoDiagramView *self, gpointer controller)
{
  gtk_widget_add_controller (GTK_WIDGET (self), controller);
  return controller;
}

static void
add_drag (QuoDiagramView *self, guint button)
{
  GtkGestureSingle *drag = attach (self, gtk_gesture_drag_new ());

  gtk_gesture_single_set_button (drag, button);
  g_signal_connect (drag, "drag-begin", G_CALLBACK (on_drag_begin), self->canvas);
  g_signal_connect (drag, "drag-update", G_CALLBACK (on_drag_update), self->canvas);
  g_signal_connect_swapped (drag, "drag-end", G_CALLBACK (quo_canvas_end_drag), self->canvas);
  g_signal_connect_swapped (drag, "cancel", G_CALLBACK (quo_canvas_cancel_drag), self->canvas);
}

/* GTK runs the controllers in the reverse order, so a drag ends before its click. */
void
quo_diagram_view_add_input (QuoDiagramView *self)
{
  QuoCanvas *canvas = self->canvas;
  GdkSeat *seat = gdk_display_get_default_seat (gtk_widget_get_display (GTK_WIDGET (self)));
  GdkDevice *keyboard = seat != NULL ? gdk_seat_get_keyboard (seat) : NULL;
  gpointer each = attach (self, gtk_event_controller_motion_new ());

  g_signal_connect_swapped (each, "motion", G_CALLBACK (on_motion), canvas);
  g_signal_connect_swapped (each, "leave", G_CALLBACK (quo_canvas_leave), canvas);
  each = attach (self, gtk_event_controller_scroll_new (GTK_EVENT_CONTROLLER_SCROLL_BOTH_AXES));
  g_signal_connect (each, "scroll", G_CALLBACK (on_scroll), self);
  quo_zoom_input_add (GTK_WIDGET (self), on_zoom, zooms_by_wheel);
  each = attach (self, gtk_event_controller_key_new ());
  g_signal_connect_swapped (each, "key-pressed", G_CALLBACK (on_key), canvas);
  each = attach (self, gtk_event_controller_focus_new ());
  g_signal_connect_swapped (each, "leave", G_CALLBACK (quo_canvas_lose_focus), canvas);
  each = attach (self, gtk_gesture_click_new ());
  g_signal_connect (each, "released", G_CALLBACK (on_click), canvas);
  each = attach (self, gtk_gesture_click_new ());
  gtk_gesture_single_set_button (each, GDK_BUTTON_SECONDARY);
  g_signal_connect_swapped (each, MENU_SIGNAL, G_CALLBACK (on_secondary), canvas);
  each = attach (self, gtk_gesture_long_press_new ());
  gtk_gesture_single_set_touch_only (each, TRUE);
  g_signal_connect_swapped (each, "pressed", G_CALLBACK (on_long_press), canvas);
  add_drag (self, GDK_BUTTON_PRIMARY);
  add_drag (self, GDK_BUTTON_MIDDLE);
  each = attach (self, gtk_event_controller_legacy_new ());
  gtk_event_controller_set_propagation_phase (each, GTK_PHASE_CAPTURE);
  g_signal_connect_swapped (each, "event", G_CALLBACK (on_event), self);
  if (keyboard != NULL)
    g_signal_connect_object (keyboard, "notify::modifier-state", G_CALLBACK (on_modifiers), canvas,
                             0);
}
