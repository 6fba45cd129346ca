/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The sidebar looks the same as an image, and that image does not hide a change. */

#include "widget/common/still-image.h"

#include "form.h"

/* Rounding differs when a translucent node is drawn on another kind of surface. */
#define CHANNEL_TOLERANCE 2

static GskRenderNode *
take_node (GtkWidget *widget)
{
  g_autoptr (GdkPaintable) paintable = gtk_widget_paintable_new (widget);
  GtkSnapshot *snapshot = gtk_snapshot_new ();

  gdk_paintable_snapshot (paintable, snapshot, gtk_widget_get_width (widget),
                          gtk_widget_get_height (widget));
  return gtk_snapshot_free_to_node (snapshot);
}

static gboolean
is_image (GskRenderNode *node)
{
  GskRenderNodeType type = gsk_render_node_get_node_type (node);

  if (type == GSK_CLIP_NODE)
    return is_image (gsk_clip_node_get_child (node));
  if (type == GSK_TRANSFORM_NODE)
    return is_image (gsk_transform_node_get_child (node));
  if (type == GSK_CONTAINER_NODE && gsk_container_node_get_n_children (node) == 2)
    return is_image (gsk_container_node_get_child (node, 1));
  return type == GSK_CAIRO_NODE;
}

static guchar *
render (GskRenderNode *node, int width, int height)
{
  guchar *pixels = g_malloc0_n ((gsize) width * (gsize) height, 4);
  cairo_surface_t *image
    = cairo_image_surface_create_for_data (pixels, CAIRO_FORMAT_ARGB32, width, height, 4 * width);
  cairo_t *cr = cairo_create (image);

  gsk_render_node_draw (node, cr);
  cairo_destroy (cr);
  cairo_surface_destroy (image);
  return pixels;
}

static gboolean
look_alike (GtkWidget *widget, GskRenderNode *one, GskRenderNode *other)
{
  int width = gtk_widget_get_width (widget), height = gtk_widget_get_height (widget);
  g_autofree guchar *a = render (one, width, height), *b = render (other, width, height);

  for (int i = 0; i < 4 * width * height; i++)
    if (ABS (a[i] - b[i]) > CHANNEL_TOLERANCE)
      return FALSE;
  return TRUE;
}

static GskRenderNode *
wait_for_image (Fixture *fixture, GtkWidget *sidebar)
{
  for (guint i = 0; i < 50 * QUO_STILL_FRAMES; i++)
    {
      wait_for_paint (sidebar);

      g_autoptr (GskRenderNode) node = take_node (sidebar);

      /* A widget has no node while a redraw is pending. */
      if (node != NULL && is_image (node))
        return g_steal_pointer (&node);
    }
  g_assert_not_reached ();
}

static void
the_sidebar_looks_the_same_and_shows_changes (Fixture *fixture, gconstpointer data)
{
  GtkWidget *sidebar = GTK_WIDGET (quo_run_page_sidebar (quo_window_page (fixture->window)));

  quo_player_pause (quo_window_player (fixture->window));
  go_to_page (fixture, "simulation");

  GtkWidget *panel = scenario_panel_of (fixture);

  /* Nothing else may change between two pictures. */
  gtk_widget_set_sensitive (sidebar, FALSE);
  g_object_set (gtk_settings_get_default (), "gtk-overlay-scrolling", FALSE,
                "gtk-enable-animations", FALSE, NULL);
  wait_until_idle (fixture->window);

  g_autoptr (GskRenderNode) image = wait_for_image (fixture, sidebar);

  gtk_widget_queue_draw (panel);
  wait_for_paint (sidebar);

  g_autoptr (GskRenderNode) plain = take_node (sidebar);

  g_assert_false (is_image (plain));
  g_assert_true (look_alike (sidebar, image, plain));
  gsk_render_node_unref (wait_for_image (fixture, sidebar));
  gtk_editable_set_text (GTK_EDITABLE (find_widget (panel, GTK_TYPE_ENTRY)), "changed");
  wait_for_paint (sidebar);

  g_autoptr (GskRenderNode) changed = take_node (sidebar);

  g_assert_false (look_alike (sidebar, image, changed));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "the-sidebar-looks-the-same-and-shows-changes",
      the_sidebar_looks_the_same_and_shows_changes },
  };

  return run_claims (argc, argv, "/ui/window/still-image/", claims, G_N_ELEMENTS (claims));
}
