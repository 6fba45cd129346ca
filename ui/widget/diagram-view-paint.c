/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Paints the scene, and the marks of a gesture or of the focus above it. */

#include "widget/diagram-view-private.h"
#include "widget/tone.h"

#include "widget/snapshot.h"

/* @area: in the view's px */
static void
outline (QuoDiagramView *self,
         GtkSnapshot *snapshot,
         const graphene_rect_t *area,
         float width)
{
  GdkRGBA color = quo_theme_rgba (self->theme, QUO_STYLE_SELECTION, 0);
  graphene_rect_t scaled;

  graphene_rect_scale (area, self->scale, self->scale, &scaled);
  quo_snapshot_outline (snapshot, &scaled, 3, width, &color);
}

void
quo_diagram_view_paint (GtkWidget *widget, GtkSnapshot *snapshot)
{
  QuoDiagramView *self = QUO_DIAGRAM_VIEW (widget);
  graphene_rect_t bounds
    = GRAPHENE_RECT_INIT (0, 0, gtk_widget_get_width (widget),
                          gtk_widget_get_height (widget));
  QuoBox box = { 0 };

  if (self->view.width <= 0 || self->view.height <= 0)
    return;
  if (self->job != NULL)
    {
      quo_diagram_view_paint_waiting (self, snapshot);
      return;
    }

  quo_diagram_view_ensure_scene (self);
  quo_mosaic_snapshot (self->mosaic, snapshot, self->scene, self->theme, self->scale);
  quo_diagram_view_paint_stretch (self, snapshot);
  quo_diagram_view_paint_grip (self, snapshot);
  quo_diagram_view_paint_faults (self, snapshot);
  if (self->is_lassoing && self->has_moved)
    {
      GdkRGBA color = quo_theme_rgba (self->theme, QUO_STYLE_SELECTION, 0);
      graphene_rect_t lasso;

      outline (self, snapshot, &self->lasso, 1);
      graphene_rect_scale (&self->lasso, self->scale, self->scale, &lasso);
      color.alpha *= 0.12f;
      gtk_snapshot_append_color (snapshot, &color, &lasso);
    }
  if (self->focused != 0
      && quo_scene_get_id_bounds (self->scene, self->focused, &box))
    outline (self, snapshot,
             &GRAPHENE_RECT_INIT (box.x - 2, box.y - 2, box.width + 4, box.height + 4), 2);
  if (gtk_widget_has_visible_focus (widget))
    gtk_snapshot_render_focus (snapshot, gtk_widget_get_style_context (widget),
                               0, 0, bounds.size.width, bounds.size.height);
}
