/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "widget/common/zoom-input.h"

#include "widget/common/pending-tick.h"
#include "widget/common/primary-key.h"

#include <math.h>

#define ZOOM_PER_CLICK 1.12
/* The distance on a touchpad that counts as one click of a wheel. */
#define PX_PER_CLICK 20.0

typedef struct
{
  GtkWidget *widget;
  QuoZoomFunc zoom;
  QuoWheelZoomsFunc wheel_zooms;
  double x; /* of the pointer, or between the fingers */
  double y;
  double pinch_scale; /* since the pinch began */
  double factor;      /* to apply in the next frame */
  guint tick;
} ZoomInput;

/* Returns whether the current event comes from a wheel. X11 reports a touchpad's motion in clicks
 * too, so the unit alone does not decide. */
gboolean
quo_scroll_is_wheel (GtkEventControllerScroll *scroll)
{
  GdkDevice *device = gtk_event_controller_get_current_event_device (GTK_EVENT_CONTROLLER (scroll));

  return gtk_event_controller_scroll_get_unit (scroll) == GDK_SCROLL_UNIT_WHEEL
         && (device == NULL || gdk_device_get_source (device) != GDK_SOURCE_TOUCHPAD);
}

/* Converts a @delta of the current event to px. */
double
quo_scroll_to_px (GtkEventControllerScroll *scroll, double delta)
{
  gboolean is_in_clicks = gtk_event_controller_scroll_get_unit (scroll) == GDK_SCROLL_UNIT_WHEEL;

  return is_in_clicks ? delta * PX_PER_CLICK : delta;
}

static gboolean
on_tick (GtkWidget *widget, GdkFrameClock *clock, gpointer user_data)
{
  ZoomInput *self = user_data;

  self->zoom (widget, self->factor, self->x, self->y);
  self->factor = 1;
  self->tick = 0;
  return G_SOURCE_REMOVE;
}

/* A touchpad sends several events per frame, and each zoom needs a new layout. */
static void
queue_zoom (ZoomInput *self, double factor)
{
  self->factor *= factor;
  if (self->tick == 0)
    self->tick = quo_pending_add_tick (self->widget, on_tick, self, NULL);
}

static void
on_motion (ZoomInput *self, double x, double y)
{
  self->x = x;
  self->y = y;
}

static gboolean
on_scroll (GtkEventControllerScroll *scroll, double dx, double dy, ZoomInput *self)
{
  GdkModifierType state
    = gtk_event_controller_get_current_event_state (GTK_EVENT_CONTROLLER (scroll));
  gboolean is_plain_wheel
    = quo_scroll_is_wheel (scroll) && dy != 0 && (state & GDK_SHIFT_MASK) == 0;
  gboolean wheel_zooms = self->wheel_zooms != NULL && self->wheel_zooms (self->widget);

  if ((state & quo_primary_mask ()) == 0 && !(is_plain_wheel && wheel_zooms))
    return GDK_EVENT_PROPAGATE;
  queue_zoom (self, pow (ZOOM_PER_CLICK, -quo_scroll_to_px (scroll, dy) / PX_PER_CLICK));
  return GDK_EVENT_STOP;
}

static void
on_pinch_begin (GtkGesture *pinch, GdkEventSequence *sequence, ZoomInput *self)
{
  self->pinch_scale = 1;
  gtk_gesture_set_state (pinch, GTK_EVENT_SEQUENCE_CLAIMED);
}

static void
on_pinch (GtkGesture *pinch, double scale, ZoomInput *self)
{
  GdkEvent *event = gtk_event_controller_get_current_event (GTK_EVENT_CONTROLLER (pinch));

  /* A touchpad zooms at the pointer, and a touchscreen between the fingers. */
  if (event != NULL && gdk_event_get_event_type (event) != GDK_TOUCHPAD_PINCH)
    gtk_gesture_get_bounding_box_center (pinch, &self->x, &self->y);
  queue_zoom (self, scale / self->pinch_scale);
  self->pinch_scale = scale;
}

/**
 * quo_zoom_input_add:
 * @zoom: is called at most once per frame
 * @wheel_zooms: (nullable): returns whether a mouse wheel zooms without Ctrl
 *
 * Lets a pinch and Ctrl+scroll zoom @widget. Other scrolling propagates.
 */
void
quo_zoom_input_add (GtkWidget *widget, QuoZoomFunc zoom, QuoWheelZoomsFunc wheel_zooms)
{
  ZoomInput *self = g_new (ZoomInput, 1);
  GtkEventController *motion = gtk_event_controller_motion_new ();
  GtkEventController *scroll
    = gtk_event_controller_scroll_new (GTK_EVENT_CONTROLLER_SCROLL_BOTH_AXES);
  GtkGesture *pinch = gtk_gesture_zoom_new ();

  *self = (ZoomInput){ .widget = widget, .zoom = zoom, .wheel_zooms = wheel_zooms, .factor = 1 };
  g_object_set_data_full (G_OBJECT (widget), "quo-zoom-input", self, g_free);
  g_signal_connect_swapped (motion, "enter", G_CALLBACK (on_motion), self);
  g_signal_connect_swapped (motion, "motion", G_CALLBACK (on_motion), self);
  g_signal_connect (scroll, "scroll", G_CALLBACK (on_scroll), self);
  g_signal_connect (pinch, "begin", G_CALLBACK (on_pinch_begin), self);
  g_signal_connect (pinch, "scale-changed", G_CALLBACK (on_pinch), self);
  gtk_event_controller_set_propagation_phase (scroll, GTK_PHASE_CAPTURE);
  /* A gesture also tracks mouse buttons, and references the widget until a release or a grab. It
   * must see a press before a handler opens a menu, because the menu takes the release. */
  gtk_event_controller_set_propagation_phase (GTK_EVENT_CONTROLLER (pinch), GTK_PHASE_CAPTURE);
  gtk_widget_add_controller (widget, motion);
  gtk_widget_add_controller (widget, scroll);
  gtk_widget_add_controller (widget, GTK_EVENT_CONTROLLER (pinch));
}
