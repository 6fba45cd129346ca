/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "widget/common/still-image.h"

#include "widget/common/parts.h"

#define N_FRAMES_KEY "quo-still-frames"

/* Returns the counter of the frames since @panel last changed. It stops above QUO_STILL_FRAMES. */
static guint *
frame_counter (GtkWidget *panel)
{
  guint *n_frames = g_object_get_data (G_OBJECT (panel), N_FRAMES_KEY);

  g_assert (n_frames != NULL);
  return n_frames;
}

/* At any other scale, the panel's pixels may lie between those of the device. */
static gboolean
can_use_image (GtkWidget *panel)
{
  return gtk_widget_get_scale_factor (panel) == 1
         && GSK_IS_CAIRO_RENDERER (gtk_native_get_renderer (gtk_widget_get_native (panel)));
}

static void
count_frame (GtkWidget *panel)
{
  guint *n_frames = frame_counter (panel);

  if (*n_frames < QUO_STILL_FRAMES && can_use_image (panel) && ++*n_frames == QUO_STILL_FRAMES)
    gtk_widget_queue_draw (panel);
}

static void
append_children (GtkWidget *panel, GtkSnapshot *snapshot)
{
  for (GtkWidget *child = gtk_widget_get_first_child (panel); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    gtk_widget_snapshot_child (panel, child, snapshot);
}

static void
append_image (GtkWidget *panel, GtkSnapshot *snapshot)
{
  int width = gtk_widget_get_width (panel), height = gtk_widget_get_height (panel);
  GtkSnapshot *content = gtk_snapshot_new ();

  /* Subpixel antialiasing needs the colour behind a text. */
  gtk_snapshot_render_background (content, gtk_widget_get_style_context (panel), 0, 0, width,
                                  height);
  append_children (panel, content);

  g_autoptr (GskRenderNode) node = gtk_snapshot_free_to_node (content);

  if (node == NULL)
    return;

  cairo_surface_t *image = cairo_image_surface_create (CAIRO_FORMAT_ARGB32, width, height);
  cairo_t *cr = cairo_create (image);

  gsk_render_node_draw (node, cr);
  cairo_destroy (cr);
  /* The renderer would copy a texture in every frame. */
  cr = gtk_snapshot_append_cairo (snapshot,
                                  &GRAPHENE_RECT_INIT (0, 0, (float) width, (float) height));
  cairo_set_source_surface (cr, image, 0, 0);
  cairo_paint (cr);
  cairo_destroy (cr);
  cairo_surface_destroy (image);
}

void
quo_still_image_attach (GtkWidget *panel)
{
  g_object_set_data_full (G_OBJECT (panel), N_FRAMES_KEY, g_new0 (guint, 1), g_free);
  quo_after_each_frame (panel, count_frame);
}

/* GTK calls this again whenever anything in @panel changes, so the image is never out of date. */
void
quo_still_image_snapshot (GtkWidget *panel, GtkSnapshot *snapshot)
{
  guint *n_frames = frame_counter (panel);
  gboolean is_still = *n_frames == QUO_STILL_FRAMES && can_use_image (panel);

  *n_frames = is_still ? QUO_STILL_FRAMES + 1 : 0;
  if (is_still)
    append_image (panel, snapshot);
  else
    append_children (panel, snapshot);
}
