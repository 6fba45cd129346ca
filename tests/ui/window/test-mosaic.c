/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A mosaic shows every change of its scene, and makes GTK redraw little else. */

#include "widget/common/mosaic.h"

#define WIDTH    600
#define HEIGHT   200
#define N_PIXELS ((gsize) WIDTH * HEIGHT)

static GskRenderNode *
show_line (QuoMosaic *mosaic, double end)
{
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoScene) scene = quo_scene_new (metrics);
  GtkSnapshot *snapshot = gtk_snapshot_new ();

  quo_scene_add_line (scene, &(QuoPen){ .style = QUO_STYLE_BAD, .width = 2 }, 10, 126, end, 126);
  quo_mosaic_snapshot (mosaic, snapshot, scene, QUO_THEME_LIGHT, 1);
  return gtk_snapshot_free_to_node (snapshot);
}

static guint32 *
render (GskRenderNode *node)
{
  guint32 *pixels = g_new0 (guint32, N_PIXELS);
  cairo_surface_t *image
    = cairo_image_surface_create_for_data ((guchar *) pixels, CAIRO_FORMAT_ARGB32, WIDTH, HEIGHT,
                                           4 * WIDTH);
  cairo_t *cr = cairo_create (image);

  gsk_render_node_draw (node, cr);
  cairo_destroy (cr);
  cairo_surface_destroy (image);
  return pixels;
}

/* Returns the bounds of the nodes that @before lacks, which GTK redraws. */
static graphene_rect_t
find_new_nodes (GskRenderNode *before, GskRenderNode *after)
{
  graphene_rect_t all = { 0 }, bounds;

  for (guint i = 0; i < gsk_container_node_get_n_children (after); i++)
    if (gsk_container_node_get_child (before, i) != gsk_container_node_get_child (after, i))
      {
        gsk_render_node_get_bounds (gsk_container_node_get_child (after, i), &bounds);
        graphene_rect_union (all.size.width > 0 ? &all : &bounds, &bounds, &all);
      }
  return all;
}

static void
wait_for_paint (GtkWidget *widget)
{
  GdkFrameClock *clock = gtk_widget_get_frame_clock (widget);
  gint64 frame = gdk_frame_clock_get_frame_counter (clock);

  gtk_widget_queue_draw (widget);
  while (gdk_frame_clock_get_frame_counter (clock) == frame)
    g_main_context_iteration (NULL, TRUE);
}

static void
a_growing_line_redraws_only_its_end (void)
{
  if (!gtk_init_check ())
    {
      g_test_skip ("There is no display");
      return;
    }

  GtkWidget *window = gtk_window_new (), *area = gtk_drawing_area_new ();
  QuoMosaic *mosaic = quo_mosaic_new (area);

  gtk_widget_set_size_request (area, WIDTH, HEIGHT);
  gtk_window_set_child (GTK_WINDOW (window), area);
  gtk_window_present (GTK_WINDOW (window));
  while (gtk_widget_get_width (area) == 0)
    g_main_context_iteration (NULL, TRUE);
  for (int end = 40; end < WIDTH; end += 30)
    {
      g_autoptr (GskRenderNode) before = show_line (mosaic, end - 20);

      wait_for_paint (area);
      /* GTK does not paint this snapshot, so the next one must include its change. */
      gsk_render_node_unref (show_line (mosaic, end));

      g_autoptr (GskRenderNode) after = show_line (mosaic, end);
      g_autofree guint32 *pixels = render (after);
      graphene_rect_t redrawn = find_new_nodes (before, after);

      g_assert_true (
        graphene_rect_contains_rect (&redrawn, &GRAPHENE_RECT_INIT (end - 20, 125, 20, 2)));
      g_assert_cmpfloat (graphene_rect_get_area (&redrawn), <=, 2 * 193 * 65);
      for (int x = 10; x < WIDTH; x++)
        if (ABS (x - end) > 2)
          g_assert_cmpint (pixels[126 * WIDTH + x] != pixels[0], ==, x < end);
      for (gsize i = 0; i < N_PIXELS; i++)
        g_assert_cmphex (pixels[i] >> 24, ==, 0xff);
    }
  quo_mosaic_free (mosaic);
  gtk_window_destroy (GTK_WINDOW (window));
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/ui/window/mosaic/a-growing-line-redraws-only-its-end",
                   a_growing_line_redraws_only_its_end);
  return g_test_run ();
}
