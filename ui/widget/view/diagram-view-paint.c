/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Paints the scene, and the marks of a gesture or of the focus above it. */

#include "canvas/input.h"
#include "document/preview.h"
#include "widget/common/tone.h"
#include "widget/view/diagram-view-private.h"

#include "scene/painter.h"
#include "widget/common/snapshot.h"

#include <glib/gi18n-lib.h>

/* @area: in the view's px */
static void
outline (QuoDiagramView *self,
         GtkSnapshot *snapshot,
         const graphene_rect_t *area,
         float width)
{
  GdkRGBA color = quo_theme_rgba (self->theme, QUO_STYLE_SELECTION, 0);
  double scale = quo_canvas_scale (self->canvas);
  graphene_rect_t scaled;

  graphene_rect_scale (area, scale, scale, &scaled);
  quo_snapshot_outline (snapshot, &scaled, 3, width, &color);
}

/* Takes @scene. Only its bounds are repainted, which matters with software rendering. */
static void
paint_overlay (QuoDiagramView *self, GtkSnapshot *snapshot, QuoScene *scene)
{
  const QuoViewport *viewport = &quo_canvas_view (self->canvas)->viewport;
  double scale = quo_canvas_scale (self->canvas);
  graphene_rect_t bounds = { 0 };

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      QuoBox box = quo_scene_get_bounds (scene, i);
      graphene_rect_t item = GRAPHENE_RECT_INIT (box.x - 12, box.y - 12, box.width + 24, box.height + 24);

      graphene_rect_union (i > 0 ? &bounds : &item, &item, &bounds);
    }
  if (graphene_rect_intersection (&bounds,
                                  &GRAPHENE_RECT_INIT (0, 0, (float) viewport->width,
                                                       (float) viewport->height),
                                  &bounds))
    {
      graphene_rect_scale (&bounds, (float) scale, (float) scale, &bounds);
      graphene_rect_round_extents (&bounds, &bounds);

      cairo_t *cr = gtk_snapshot_append_cairo (snapshot, &bounds);

      cairo_scale (cr, scale, scale);
      quo_painter_paint (scene, cr, quo_theme_get (self->theme), QUO_LAYERS_ALL, NULL);
      cairo_destroy (cr);
    }
  quo_scene_unref (scene);
}

static void
update_backdrop (QuoDiagramView *self)
{
  GtkSnapshot *snapshot = gtk_snapshot_new ();

  quo_mosaic_snapshot (self->mosaic, snapshot, quo_canvas_scene (self->canvas), self->theme,
                       quo_canvas_scale (self->canvas));
  g_clear_pointer (&self->backdrop, gsk_render_node_unref);
  self->backdrop = gtk_snapshot_free_to_node (snapshot);
}

static void
paint_waiting (QuoDiagramView *self, GtkSnapshot *snapshot)
{
  if (quo_canvas_keeps_picture (self->canvas) && self->backdrop != NULL)
    {
      gtk_snapshot_append_node (snapshot, self->backdrop);
      return;
    }

  GtkWidget *widget = GTK_WIDGET (self);
  g_autoptr (PangoLayout) layout = gtk_widget_create_pango_layout (widget, _ ("Drawing…"));
  GdkRGBA color = quo_theme_rgba (self->theme, QUO_STYLE_TEXT_MUTED, 0);

  pango_layout_set_width (layout, gtk_widget_get_width (widget) * PANGO_SCALE);
  pango_layout_set_alignment (layout, PANGO_ALIGN_CENTER);
  gtk_snapshot_translate (snapshot, &GRAPHENE_POINT_INIT (0, gtk_widget_get_height (widget) / 2));
  gtk_snapshot_append_layout (snapshot, layout, &color);
}

void
quo_diagram_view_paint (GtkWidget *widget, GtkSnapshot *snapshot)
{
  QuoDiagramView *self = QUO_DIAGRAM_VIEW (widget);
  graphene_rect_t bounds
    = GRAPHENE_RECT_INIT (0, 0, gtk_widget_get_width (widget),
                          gtk_widget_get_height (widget));
  QuoBox box = { 0 };

  if (quo_canvas_view (self->canvas)->viewport.width <= 0
      || quo_canvas_view (self->canvas)->viewport.height <= 0)
    return;
  if (!quo_canvas_is_laying_out (self->canvas))
    update_backdrop (self);
  else if (quo_canvas_view (self->canvas)->interaction.frozen == NULL
           && !quo_document_is_previewing (quo_canvas_document (self->canvas)))
    {
      paint_waiting (self, snapshot);
      return;
    }

  if (self->backdrop != NULL)
    gtk_snapshot_append_node (snapshot, self->backdrop);
  if (!quo_canvas_is_laying_out (self->canvas))
    paint_overlay (self, snapshot, quo_canvas_fault_scene (self->canvas));
  paint_overlay (self, snapshot, quo_canvas_gesture_scene (self->canvas));
  if (!quo_canvas_is_laying_out (self->canvas))
    paint_overlay (self, snapshot, quo_touch_up_overlay (self->canvas));
  if (quo_canvas_lasso (self->canvas, &box))
    {
      GdkRGBA color = quo_theme_rgba (self->theme, QUO_STYLE_SELECTION, 0);
      graphene_rect_t lasso = GRAPHENE_RECT_INIT (box.x, box.y, box.width, box.height);

      outline (self, snapshot, &lasso, 1);
      graphene_rect_scale (&lasso, quo_canvas_scale (self->canvas), quo_canvas_scale (self->canvas),
                           &lasso);
      color.alpha *= 0.12f;
      gtk_snapshot_append_color (snapshot, &color, &lasso);
    }
  if (quo_canvas_focused (self->canvas) != 0
      && quo_scene_get_id_bounds (quo_canvas_peek_scene (self->canvas),
                                  quo_canvas_focused (self->canvas), &box))
    outline (self, snapshot,
             &GRAPHENE_RECT_INIT (box.x - 2, box.y - 2, box.width + 4, box.height + 4), 2);
  if (gtk_widget_has_visible_focus (widget))
    gtk_snapshot_render_focus (snapshot, gtk_widget_get_style_context (widget),
                               0, 0, bounds.size.width, bounds.size.height);
}
