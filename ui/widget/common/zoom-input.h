/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Turns pinching and scrolling into zoom factors, at the same rate in every widget. */

#include <gtk/gtk.h>

G_BEGIN_DECLS

/* @factor is above 1 to zoom in. The point, in the widget's coordinates, should stay in place. */
typedef void (*QuoZoomFunc) (GtkWidget *widget, double factor, double x, double y);
typedef gboolean (*QuoWheelZoomsFunc) (GtkWidget *widget);

void quo_zoom_input_add (GtkWidget *widget, QuoZoomFunc zoom, QuoWheelZoomsFunc wheel_zooms);
gboolean quo_scroll_is_wheel (GtkEventControllerScroll *scroll);
double quo_scroll_to_px (GtkEventControllerScroll *scroll, double delta);

G_END_DECLS
