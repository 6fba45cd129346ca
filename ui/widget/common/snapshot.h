/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Helpers for widgets that draw themselves. */

#include <gtk/gtk.h>

G_BEGIN_DECLS

void        quo_snapshot_text    (GtkSnapshot           *snapshot,
                                  PangoLayout           *layout,
                                  double                 x,
                                  double                 y,
                                  const GdkRGBA         *color);
void        quo_snapshot_outline (GtkSnapshot           *snapshot,
                                  const graphene_rect_t *box,
                                  float                  radius,
                                  float                  width,
                                  const GdkRGBA         *color);
GdkTexture *quo_texture_new_take (cairo_surface_t       *surface);

G_END_DECLS
