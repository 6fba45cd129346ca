/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "widget/common/snapshot.h"

/**
 * quo_snapshot_text:
 * @x: the left edge, px
 * @y: the top edge, px
 */
void
quo_snapshot_text (GtkSnapshot *snapshot,
                   PangoLayout *layout,
                   double x,
                   double y,
                   const GdkRGBA *color)
{
  gtk_snapshot_save (snapshot);
  gtk_snapshot_translate (snapshot, &GRAPHENE_POINT_INIT (x, y));
  gtk_snapshot_append_layout (snapshot, layout, color);
  gtk_snapshot_restore (snapshot);
}

/**
 * quo_snapshot_outline:
 * @radius: of the corners, px
 * @width: of the line, which lies inside @box, px
 */
void
quo_snapshot_outline (GtkSnapshot *snapshot,
                      const graphene_rect_t *box,
                      float radius,
                      float width,
                      const GdkRGBA *color)
{
  const float widths[4] = { width, width, width, width };
  const GdkRGBA colors[4] = { *color, *color, *color, *color };
  GskRoundedRect outline;

  gsk_rounded_rect_init_from_rect (&outline, box, radius);
  gtk_snapshot_append_border (snapshot, &outline, widths, colors);
}

/**
 * quo_texture_new_take:
 * @surface: (transfer full): an ARGB32 image that is not drawn to any more
 *
 * Returns: (transfer full): a texture that shares its pixels
 */
GdkTexture *
quo_texture_new_take (cairo_surface_t *surface)
{
  int width = cairo_image_surface_get_width (surface);
  int height = cairo_image_surface_get_height (surface);
  gsize stride = cairo_image_surface_get_stride (surface);
  g_autoptr (GBytes) bytes = NULL;

  cairo_surface_flush (surface);
  bytes
    = g_bytes_new_with_free_func (cairo_image_surface_get_data (surface), stride * height,
                                  (GDestroyNotify) cairo_surface_destroy, surface);
  return gdk_memory_texture_new (width, height, GDK_MEMORY_DEFAULT, bytes, stride);
}
