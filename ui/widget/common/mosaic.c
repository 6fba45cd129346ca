/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "widget/common/mosaic.h"

#include "widget/common/parts.h"
#include "widget/common/snapshot.h"

#include <math.h>

/* In the widget's px. */
#define BLOCK_WIDTH  192
#define BLOCK_HEIGHT 64
/* Each block continues below its neighbours, in device px. If a renderer places an edge between two
 * pixels, the background then cannot show through. */
#define OVERLAP 1

/* The device's pixels, as seen from the widget. */
typedef struct
{
  double factor; /* device px for each px of the widget */
  double x;      /* of the widget's corner within its pixel, from 0 to 1 */
  double y;
} PixelGrid;

struct _QuoMosaic
{
  GtkWidget *widget;
  int least_height; /* px */
  QuoRaster *raster;
  GPtrArray *blocks;       /* of GskRenderNode, row by row */
  cairo_region_t *unshown; /* what has changed since the window was last painted */

  /* What the raster was made for. */
  int width;
  int height;
  PixelGrid grid;
  double scale;
  QuoThemeKind theme;
  gboolean shares_pixels; /* the blocks show the raster itself instead of copies */
};

static PixelGrid
find_grid (GtkWidget *widget)
{
  PixelGrid grid = { .factor = gtk_widget_get_scale_factor (widget) };
  GtkNative *native = gtk_widget_get_native (widget);
  GdkSurface *surface = native != NULL ? gtk_native_get_surface (native) : NULL;
  graphene_point_t corner = { 0 };
  double x = 0, y = 0;

  /* Surfaces have a fractional scale since GTK 4.12. */
  if (surface == NULL || gtk_check_version (4, 12, 0) != NULL
      || !gtk_widget_compute_point (widget, GTK_WIDGET (native), graphene_point_zero (), &corner))
    return grid;
  g_object_get (surface, "scale", &grid.factor, NULL);
  gtk_native_get_surface_transform (native, &x, &y);
  x = (x + corner.x) * grid.factor;
  y = (y + corner.y) * grid.factor;
  grid.x = x - floor (x);
  grid.y = y - floor (y);
  return grid;
}

static gboolean
is_same_grid (PixelGrid a, PixelGrid b)
{
  return a.factor == b.factor && a.x == b.x && a.y == b.y;
}

static void
forget_changes (QuoMosaic *self)
{
  cairo_region_intersect_rectangle (self->unshown, &(cairo_rectangle_int_t){ 0 });
}

static void
on_painted (GtkWidget *widget)
{
  QuoMosaic *self = g_object_get_data (G_OBJECT (widget), "quo-mosaic");

  if (self == NULL)
    return;
  forget_changes (self);
  /* GTK reuses a widget's nodes when it moves, and when only the fraction of the scale changes. */
  if (self->raster != NULL && !is_same_grid (self->grid, find_grid (widget)))
    {
      g_clear_pointer (&self->raster, quo_raster_free);
      gtk_widget_queue_draw (widget);
    }
}

/* The cairo renderer reads a node's pixels whenever it draws them, so it needs no copy of them. */
static gboolean
can_share_pixels (QuoMosaic *self)
{
  GtkNative *native = gtk_widget_get_native (self->widget);
  gboolean is_fractional = self->grid.factor != floor (self->grid.factor);

  return native != NULL && !is_fractional
         && GSK_IS_CAIRO_RENDERER (gtk_native_get_renderer (native));
}

/* Returns an image that shares the pixels of @box with the raster. */
static cairo_surface_t *
share_pixels (QuoMosaic *self, const cairo_rectangle_int_t *box)
{
  static const cairo_user_data_key_t raster_key;
  cairo_surface_t *raster = quo_raster_image (self->raster);
  guchar *pixels = cairo_image_surface_get_data (raster);
  int stride = cairo_image_surface_get_stride (raster);

  if (pixels == NULL)
    return cairo_image_surface_create (CAIRO_FORMAT_RGB24, box->width, box->height);
  pixels += (gssize) box->y * stride + box->x * (gssize) sizeof (guint32);

  cairo_surface_t *image = cairo_image_surface_create_for_data (pixels, CAIRO_FORMAT_RGB24,
                                                                box->width, box->height, stride);

  cairo_surface_set_user_data (image, &raster_key, cairo_surface_reference (raster),
                               (cairo_destroy_func_t) cairo_surface_destroy);
  return image;
}

/* Returns a node that always shows the current pixels of @box. */
static GskRenderNode *
make_cairo_node (QuoMosaic *self, const cairo_rectangle_int_t *box, const graphene_rect_t *bounds)
{
  static const cairo_user_data_key_t image_key;
  cairo_surface_t *image = share_pixels (self, box);
  GskRenderNode *node = gsk_cairo_node_new (bounds);
  cairo_t *cr = gsk_cairo_node_get_draw_context (node);

  /* The recording refers to the image for as long as that exists. */
  cairo_surface_set_user_data (cairo_get_target (cr), &image_key, image,
                               (cairo_destroy_func_t) cairo_surface_destroy);
  cairo_translate (cr, bounds->origin.x, bounds->origin.y);
  cairo_scale (cr, 1.0 / self->grid.factor, 1.0 / self->grid.factor);
  cairo_set_source_surface (cr, image, 0, 0);
  cairo_pattern_set_filter (cairo_get_source (cr), CAIRO_FILTER_NEAREST);
  cairo_set_operator (cr, CAIRO_OPERATOR_SOURCE);
  cairo_paint (cr);
  cairo_destroy (cr);
  return node;
}

static GskRenderNode *
make_texture_node (QuoMosaic *self, const cairo_rectangle_int_t *box, const graphene_rect_t *bounds)
{
  cairo_surface_t *image
    = cairo_image_surface_create (CAIRO_FORMAT_ARGB32, box->width, box->height);
  cairo_t *cr = cairo_create (image);

  cairo_set_source_surface (cr, quo_raster_image (self->raster), -box->x, -box->y);
  cairo_set_operator (cr, CAIRO_OPERATOR_SOURCE);
  cairo_paint (cr);
  cairo_destroy (cr);

  g_autoptr (GdkTexture) texture = quo_texture_new_take (image);

  return gsk_texture_node_new (texture, bounds);
}

/* @box is in device px. */
static graphene_rect_t
find_bounds (QuoMosaic *self, const cairo_rectangle_int_t *box)
{
  float factor = (float) self->grid.factor;

  return GRAPHENE_RECT_INIT ((float) (box->x - self->grid.x) / factor,
                             (float) (box->y - self->grid.y) / factor, (float) box->width / factor,
                             (float) box->height / factor);
}

static GskRenderNode *
update_block (QuoMosaic *self,
              guint nth,
              const cairo_rectangle_int_t *box,
              const cairo_region_t *damage)
{
  graphene_rect_t bounds = find_bounds (self, box);

  if (nth == self->blocks->len)
    g_ptr_array_add (self->blocks, self->shares_pixels ? make_cairo_node (self, box, &bounds)
                                                       : make_texture_node (self, box, &bounds));
  else if (!self->shares_pixels
           && cairo_region_contains_rectangle (damage, box) != CAIRO_REGION_OVERLAP_OUT)
    {
      gsk_render_node_unref (self->blocks->pdata[nth]);
      self->blocks->pdata[nth] = make_texture_node (self, box, &bounds);
    }
  return self->blocks->pdata[nth];
}

/* Blocks that share their pixels are never replaced. GTK redraws the bounds of every new cairo node,
 * so empty ones tell it what has changed. */
static void
append_changes (QuoMosaic *self, GtkSnapshot *snapshot)
{
  int n = cairo_region_num_rectangles (self->unshown);
  g_autoptr (GPtrArray) nodes
    = g_ptr_array_new_with_free_func ((GDestroyNotify) gsk_render_node_unref);
  cairo_rectangle_int_t box;

  for (int i = 0; i < n; i++)
    {
      cairo_region_get_rectangle (self->unshown, i, &box);
      box.width = MIN (box.width, self->width - box.x);
      box.height = MIN (box.height, self->height - box.y);

      graphene_rect_t bounds = find_bounds (self, &box);

      g_ptr_array_add (nodes, gsk_cairo_node_new (&bounds));
    }

  g_autoptr (GskRenderNode) changes
    = gsk_container_node_new ((GskRenderNode **) nodes->pdata, nodes->len);

  gtk_snapshot_append_node (snapshot, changes);
}

static void
ensure_raster (QuoMosaic *self, QuoThemeKind theme, double scale)
{
  PixelGrid grid = find_grid (self->widget);
  int width = (int) ceil (grid.x + MAX (gtk_widget_get_width (self->widget), 1) * grid.factor);
  int filled = MAX (gtk_widget_get_height (self->widget), self->least_height);
  int height = (int) ceil (grid.y + MAX (filled, 1) * grid.factor);

  if (self->raster != NULL && width == self->width && height == self->height
      && is_same_grid (grid, self->grid) && scale == self->scale && theme == self->theme)
    return;
  g_clear_pointer (&self->raster, quo_raster_free);
  g_ptr_array_set_size (self->blocks, 0);
  self->raster = quo_raster_new (width, height, scale * grid.factor, quo_theme_get (theme));
  self->width = width;
  self->height = height;
  self->grid = grid;
  self->scale = scale;
  self->theme = theme;
  self->shares_pixels = can_share_pixels (self);
  forget_changes (self);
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
  self->unshown = cairo_region_create ();
  g_object_set_data (G_OBJECT (widget), "quo-mosaic", self);
  quo_after_each_frame (widget, on_painted);
  return self;
}

/**
 * quo_mosaic_free:
 * @self: (transfer full): a mosaic
 */
void
quo_mosaic_free (QuoMosaic *self)
{
  g_object_set_data (G_OBJECT (self->widget), "quo-mosaic", NULL);
  g_clear_pointer (&self->raster, quo_raster_free);
  g_ptr_array_unref (self->blocks);
  cairo_region_destroy (self->unshown);
  g_free (self);
}

/* For a widget that scrolls by translating its snapshot. */
void
quo_mosaic_set_least_height (QuoMosaic *self, int height)
{
  self->least_height = height;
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
  ensure_raster (self, theme, scale);

  cairo_region_t *damage = quo_raster_update (self->raster, scene);
  /* Cairo draws only the changed part of a block, but has a fixed cost for each. */
  int width = self->shares_pixels ? self->width : (int) (BLOCK_WIDTH * self->grid.factor);
  int height = (int) (BLOCK_HEIGHT * self->grid.factor);
  guint nth = 0;

  for (int y = 0; y < self->height; y += height)
    for (int x = 0; x < self->width; x += width, nth++)
      {
        cairo_rectangle_int_t box = { x, y, MIN (width + OVERLAP, self->width - x),
                                      MIN (height + OVERLAP, self->height - y) };

        gtk_snapshot_append_node (snapshot, update_block (self, nth, &box, damage));
      }
  if (self->shares_pixels)
    {
      cairo_region_union (self->unshown, damage);
      append_changes (self, snapshot);
    }
  cairo_region_destroy (damage);
}
