/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* GTK's software renderer visits every render node in every frame, even outside the area that has
 * changed. A panel that stands still beside an animation is therefore cheaper as one image. */

#include <gtk/gtk.h>

G_BEGIN_DECLS

/* Making and dropping the image repaint the whole panel, so it must be still for this long. */
#define QUO_STILL_FRAMES 20

/* @panel must have an opaque background. This takes its quo_after_each_frame(). */
void quo_still_image_attach (GtkWidget *panel);

/* The snapshot function of such a panel. */
void quo_still_image_snapshot (GtkWidget *panel, GtkSnapshot *snapshot);

G_END_DECLS
