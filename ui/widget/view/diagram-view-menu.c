/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The menus and popovers that open on a diagram. */

#include "widget/view/diagram-view-private.h"

#include "canvas/gestures/gesture.h"
#include "widget/common/parts.h"

/* The view was kept alive for this, since its window may have closed. */
static gboolean
unparent_later (gpointer popover)
{
  GtkWidget *view = gtk_widget_get_parent (popover);

  gtk_widget_unparent (popover);
  g_object_unref (view);
  return G_SOURCE_REMOVE;
}

static void
on_closed (GtkPopover *popover, QuoDiagramView *self)
{
  if (self->menu != GTK_WIDGET (popover))
    return;
  self->menu = NULL;
  quo_canvas_set_has_menu (self->canvas, FALSE);
  /* GTK 4.8 never frees a widget that has the focus while it is hidden and then removed. */
  if (quo_child_with_focus (GTK_WIDGET (self)) != NULL)
    gtk_widget_grab_focus (GTK_WIDGET (self));
  g_object_ref (self);
  /* The chosen action is activated only after the popover has closed. The priority is high
   * because a closing window unrealizes the popover: it must be freed before GTK's tooltip timer
   * asks for its surface. */
  g_idle_add_full (G_PRIORITY_HIGH, unparent_later, g_object_ref (popover), g_object_unref);
}

/* @box is in view px. It is clamped to the view, because GDK finds no monitor for an anchor that
 * is off the screen. */
static void
pop_up (QuoDiagramView *self, GtkWidget *popover, QuoBox box)
{
  const QuoViewport *viewport = &quo_canvas_view (self->canvas)->viewport;
  double right = viewport->width - 1, bottom = viewport->height - 1;
  double scale = quo_canvas_scale (self->canvas);
  double x = CLAMP (box.x, 0, right), y = CLAMP (box.y, 0, bottom);
  GdkRectangle anchor = {
    (int) (x * scale),
    (int) (y * scale),
    (int) ((CLAMP (box.x + box.width, x, right) - x) * scale) + 1,
    (int) ((CLAMP (box.y + box.height, y, bottom) - y) * scale) + 1,
  };

  if (self->menu != NULL)
    gtk_popover_popdown (GTK_POPOVER (self->menu));
  self->menu = popover;
  quo_canvas_set_has_menu (self->canvas, TRUE);
  gtk_widget_set_parent (popover, GTK_WIDGET (self));
  gtk_popover_set_pointing_to (GTK_POPOVER (popover), &anchor);
  g_signal_connect (popover, "closed", G_CALLBACK (on_closed), self);
  gtk_popover_popup (GTK_POPOVER (popover));
}

/* Puts the top left corner of @popover at that of @box. A long menu then slides up instead of being
 * cut off. */
static void
cover (QuoDiagramView *self, GtkPopover *popover, QuoBox box)
{
  gtk_popover_set_has_arrow (popover, FALSE);
  gtk_popover_set_position (popover, GTK_POS_RIGHT);
  gtk_widget_set_valign (GTK_WIDGET (popover), GTK_ALIGN_START);
  pop_up (self, GTK_WIDGET (popover), (QuoBox){ box.x, box.y, 0, 0 });
}

/**
 * quo_diagram_view_show_popover:
 * @popover: (transfer floating): destroyed when it closes
 * @thing: what it points to
 *
 * If the window has room beside the view, the popover opens there and leaves the diagram visible.
 */
void
quo_diagram_view_show_popover (QuoDiagramView *self, GtkPopover *popover, guint64 thing)
{
  g_return_if_fail (QUO_IS_DIAGRAM_VIEW (self));

  QuoBox box = quo_canvas_locate (self->canvas, thing);
  graphene_rect_t bounds;
  GtkWidget *root = GTK_WIDGET (gtk_widget_get_root (GTK_WIDGET (self)));

  if (!gtk_widget_compute_bounds (GTK_WIDGET (self), root, &bounds))
    bounds = GRAPHENE_RECT_INIT (0, 0, 0, 0);

  double left = bounds.origin.x;
  double right = gtk_widget_get_width (root) - left - bounds.size.width;
  double middle = left + (box.x + box.width / 2) * quo_canvas_scale (self->canvas);
  gboolean is_right = 2 * middle < gtk_widget_get_width (root);
  int width = 0;

  gtk_widget_get_size_request (gtk_popover_get_child (popover), &width, NULL);
  if (MAX (left, right) > width)
    {
      is_right = right > left;
      box.x = 0;
      box.width = (float) quo_canvas_view (self->canvas)->viewport.width;
    }
  gtk_popover_set_position (popover, is_right ? GTK_POS_RIGHT : GTK_POS_LEFT);
  pop_up (self, GTK_WIDGET (popover), box);
}

static void
point_at (QuoDiagramView *self, GtkPopover *popover, QuoBox box)
{
  gtk_popover_set_position (popover, 2 * box.y > quo_canvas_view (self->canvas)->viewport.height
                                       ? GTK_POS_TOP
                                       : GTK_POS_BOTTOM);
  pop_up (self, GTK_WIDGET (popover), box);
}

void
quo_diagram_view_pop_up_menu (gpointer view, GMenuModel *model, QuoBox at, gboolean drops_down)
{
  GtkPopover *menu = GTK_POPOVER (gtk_popover_menu_new_from_model (model));

  if (drops_down)
    g_object_set (menu, "halign", GTK_ALIGN_END, "has-arrow", FALSE, NULL);
  (drops_down ? point_at : cover) (view, menu, at);
}

void
quo_diagram_view_prompt (gpointer view, QuoPrompt *prompt)
{
  QuoDiagramView *self = view;
  GtkWidget *focus = NULL;

  if (prompt == NULL && self->menu != NULL)
    gtk_popover_popdown (GTK_POPOVER (self->menu));
  if (prompt == NULL)
    return;

  GtkPopover *popover = quo_prompt_popover_new (prompt, &focus);

  (prompt->kind == QUO_PROMPT_TEXT_IN_PLACE ? cover : point_at) (self, popover, prompt->box);
  gtk_widget_grab_focus (focus);
}

/* Opens @popover at the selection, and destroys it when it closes. */
void
quo_diagram_view_ask (QuoDiagramView *self, GtkPopover *popover)
{
  point_at (self, popover,
            quo_canvas_locate (self->canvas, quo_canvas_view (self->canvas)->interaction.selected));
}

/* Like quo_diagram_view_ask(), but beside the participant's lane at @time, if the view has lanes. */
void
quo_diagram_view_ask_on_lane (QuoDiagramView *self, GtkPopover *popover, guint lane, QuoTime time)
{
  QuoPoint at;

  if (quo_gesture_lane_point (self->canvas, lane, time, &at))
    pop_up (self, GTK_WIDGET (popover), (QuoBox){ at.x - 2, at.y - 2, 4, 4 });
  else
    quo_diagram_view_ask (self, popover);
}
