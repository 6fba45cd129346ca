/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "widget/mosaic.h"

#include "widget/snapshot.h"

/* In the widget's px. GTK 4.8 visits every block in every frame, so they must be few. */
#define BLOCK_WIDTH  192
#define BLOCK_HEIGHT 64

struct _QuoMosaic
{
  GtkWidget *widget;
  QuoCanvas *canvas;
  GPtrArray *blocks; /* of GskRenderNode, row by row */

  /* What the canvas was made for. */
  int width;
  int height;
  int factor;
  double scale;
  QuoThemeKind theme;
};

/* The cairo renderer of GTK 4.8 converts a texture's pixels whenever it draws them, but copies an
 * image. Takes @image. */
static GskRenderNode *
make_node (QuoMosaic *self, cairo_surface_t *image, const graphene_rect_t *bounds)
{
  static const cairo_user_data_key_t image_key;
  GtkNative *native = gtk_widget_get_native (self->widget);

  if (native == NULL || !GSK_IS_CAIRO_RENDERER (gtk_native_get_renderer (native)))
    {
      g_autoptr (GdkTexture) texture = quo_texture_new_take (image);

      return gsk_texture_node_new (texture, bounds);
    }

  GskRenderNode *node = gsk_cairo_node_new (bounds);
  cairo_t *cr = gsk_cairo_node_get_draw_context (node);

  /* The recording would copy an image that is destroyed before it. */
  cairo_surface_set_user_data (cairo_get_target (cr), &image_key, image,
                               (cairo_destroy_func_t) cairo_surface_destroy);
  cairo_translate (cr, bounds->origin.x, bounds->origin.y);
  cairo_scale (cr, 1.0 / self->factor, 1.0 / self->factor);
  cairo_set_source_surface (cr, image, 0, 0);
  cairo_pattern_set_filter (cairo_get_source (cr), CAIRO_FILTER_NEAREST);
  cairo_set_operator (cr, CAIRO_OPERATOR_SOURCE);
  cairo_paint (cr);
  cairo_destroy (cr);
  return node;
}

/* @box is in device px. */
static GskRenderNode *
copy_block (QuoMosaic *self, const cairo_rectangle_int_t *box)
{
  cairo_surface_t *image
    = cairo_image_surface_create (CAIRO_FORMAT_ARGB32, box->width, box->height);
  cairo_t *cr = cairo_create (image);
  float factor = (float) self->factor;

  cairo_set_source_surface (cr, quo_canvas_image (self->canvas), -box->x, -box->y);
  cairo_set_operator (cr, CAIRO_OPERATOR_SOURCE);
  cairo_paint (cr);
  cairo_destroy (cr);
  return make_node (self, image,
                    &GRAPHENE_RECT_INIT ((float) box->x / factor, (float) box->y / factor,
                                         (float) box->width / factor,
                                         (float) box->height / factor));
}

static void
ensure_canvas (QuoMosaic *self, QuoThemeKind theme, double scale)
{
  int factor = gtk_widget_get_scale_factor (self->widget);
  int width = MAX (gtk_widget_get_width (self->widget), 1) * factor;
  int height = MAX (gtk_widget_get_height (self->widget), 1) * factor;

  if (self->canvas != NULL && width == self->width && height == self->height
      && factor == self->factor && scale == self->scale && theme == self->theme)
    return;
  g_clear_pointer (&self->canvas, quo_canvas_free);
  g_ptr_array_set_size (self->blocks, 0);
  self->canvas = quo_canvas_new (width, height, scale * factor, quo_theme_get (theme));
  self->width = width;
  self->height = height;
  self->factor = factor;
  self->scale = scale;
  self->theme = theme;
}

/**
 * quo_mosaic_new:
 * @widget: which the mosaic fills; it must outlive the mosaic
 *
 * Returns: (transfer full): an empty mosaic
 */
QuoMosaic *
quo_mosaic_new (GtkWidget *widget)
{
  QuoMosaic *self = g_new0 (QuoMosaic, 1);

  self->widget = widget;
  self->blocks = g_ptr_array_new_with_free_func ((GDestroyNotify) gsk_render_node_unref);
  return self;
}

/**
 * quo_mosaic_free:
 * @self: (transfer full): a mosaic
 */
void
quo_mosaic_free (QuoMosaic *self)
{
  g_clear_pointer (&self->canvas, quo_canvas_free);
  g_ptr_array_unref (self->blocks);
  g_free (self);
}

/**
 * quo_mosaic_snapshot:
 * @scale: the widget's px for each px of @scene
 *
 * Appends @scene, on the theme's background, to @snapshot.
 */
void
quo_mosaic_snapshot (QuoMosaic *self,
                     GtkSnapshot *snapshot,
                     QuoScene *scene,
                     QuoThemeKind theme,
                     double scale)
{
  ensure_canvas (self, theme, scale);

  cairo_region_t *damage = quo_canvas_update (self->canvas, scene);
  int width = BLOCK_WIDTH * self->factor, height = BLOCK_HEIGHT * self->factor;
  guint nth = 0;

  for (int y = 0; y < self->height; y += height)
    for (int x = 0; x < self->width; x += width, nth++)
      {
        cairo_rectangle_int_t box
          = { x, y, MIN (width, self->width - x), MIN (height, self->height - y) };

        if (nth == self->blocks->len)
          g_ptr_array_add (self->blocks, copy_block (self, &box));
        else if (cairo_region_contains_rectangle (damage, &box) != CAIRO_REGION_OVERLAP_OUT)
          {
            gsk_render_node_unref (self->blocks->pdata[nth]);
            self->blocks->pdata[nth] = copy_block (self, &box);
          }
        gtk_snapshot_append_node (snapshot, self->blocks->pdata[nth]);
      }
  cairo_region_destroy (damage);
}
