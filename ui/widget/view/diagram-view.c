/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "widget/view/diagram-view-private.h"

#include "canvas/input.h"
#include "document/preview.h"
#include "widget/common/names.h"
#include "widget/common/pending-tick.h"
#include "widget/common/text-size.h"

enum
{
  PROP_HADJUSTMENT = 1,
  PROP_VADJUSTMENT,
  PROP_HSCROLL_POLICY,
  PROP_VSCROLL_POLICY
};

G_DEFINE_FINAL_TYPE_WITH_CODE (QuoDiagramView,
                               quo_diagram_view,
                               GTK_TYPE_WIDGET,
                               G_IMPLEMENT_INTERFACE (GTK_TYPE_SCROLLABLE, NULL))

static gboolean
on_tick (GtkWidget *widget, GdkFrameClock *clock, gpointer canvas)
{
  QUO_DIAGRAM_VIEW (widget)->tick = 0;
  quo_canvas_tick (canvas, gdk_frame_clock_get_frame_time (clock));
  return G_SOURCE_REMOVE;
}

static void
host_request_tick (gpointer view)
{
  QuoDiagramView *self = view;

  if (self->tick == 0)
    self->tick = quo_pending_add_tick (GTK_WIDGET (self), on_tick, self->canvas, NULL);
}

static void
host_scroll (gpointer view, guint axis, double position, double extent, double page)
{
  QuoDiagramView *self = view;

  self->is_adjusting = TRUE;
  if (self->adjustments[axis] != NULL)
    gtk_adjustment_configure (self->adjustments[axis], position, 0, MAX (extent, page), 40,
                              page * 0.9, page);
  self->is_adjusting = FALSE;
}

static void
host_grab_focus (gpointer view)
{
  gtk_widget_grab_focus (view);
}

static gboolean
host_is (gpointer view, QuoCanvasCondition condition)
{
  gboolean animates = FALSE;

  switch (condition)
    {
    case QUO_CANVAS_IS_SHOWN:
      return gtk_widget_get_mapped (view);
    case QUO_CANVAS_ANIMATES:
      g_object_get (gtk_widget_get_settings (view), "gtk-enable-animations", &animates, NULL);
      return animates;
    case QUO_CANVAS_SHOWS_FOCUS:
      return gtk_widget_has_visible_focus (view);
    case QUO_CANVAS_IS_PRESSED:
      return (gtk_widget_get_state_flags (view) & GTK_STATE_FLAG_ACTIVE) != 0;
    case QUO_CANVAS_IS_TYPING:
      return GTK_IS_EDITABLE (gtk_root_get_focus (gtk_widget_get_root (view)));
    default:
      g_assert_not_reached ();
    }
}

static void
host_describe (gpointer view, const char *label, const char *description)
{
  gtk_accessible_update_property (view, GTK_ACCESSIBLE_PROPERTY_LABEL, label, -1);
  if (description != NULL)
    quo_describe (view, description);
}

static gboolean
host_activate_thing (gpointer view, guint64 thing)
{
  gboolean is_handled = FALSE;

  g_signal_emit_by_name (view, "activated", thing, &is_handled);
  return is_handled;
}

static QuoCanvas *
host_find_other (gpointer view, QuoCanvasTest test)
{
  return quo_diagram_view_search (view, quo_canvas_document (QUO_DIAGRAM_VIEW (view)->canvas),
                                  test);
}

static const QuoCanvasHost host = {
  .redraw = (void (*) (gpointer)) gtk_widget_queue_draw,
  .request_tick = host_request_tick,
  .scroll = host_scroll,
  .set_cursor = (void (*) (gpointer, const char *)) gtk_widget_set_cursor_from_name,
  .grab_focus = host_grab_focus,
  .is = host_is,
  .say = (void (*) (gpointer, const char *)) quo_say,
  .describe = host_describe,
  .show_menu = quo_diagram_view_pop_up_menu,
  .ask = quo_diagram_view_prompt,
  .activate_action
  = (gboolean (*) (gpointer, const char *, GVariant *)) gtk_widget_activate_action_variant,
  .activate_thing = host_activate_thing,
  .find_other = host_find_other,
  .new_metrics = quo_screen_metrics_new,
};

static void
on_adjusted (QuoDiagramView *self)
{
  if (self->is_adjusting || self->adjustments[0] == NULL || self->adjustments[1] == NULL)
    return;
  quo_canvas_scroll_to (self->canvas, gtk_adjustment_get_value (self->adjustments[0]),
                        gtk_adjustment_get_value (self->adjustments[1]));
}

static void
set_adjustment (QuoDiagramView *self, guint axis, GtkAdjustment *adjustment)
{
  if (self->adjustments[axis] != NULL)
    {
      g_signal_handlers_disconnect_by_func (self->adjustments[axis], on_adjusted, self);
      g_clear_object (&self->adjustments[axis]);
    }
  if (adjustment == NULL)
    return;
  self->adjustments[axis] = g_object_ref_sink (adjustment);
  g_signal_connect_swapped (adjustment, "value-changed", G_CALLBACK (on_adjusted), self);
  quo_canvas_scroll_by (self->canvas, 0, 0);
}

/* The desktop's size of text enlarges the whole picture: its distances are made for its texts. */
static void
resize (GtkWidget *widget)
{
  GtkRoot *root = gtk_widget_get_root (widget);

  quo_canvas_resize (QUO_DIAGRAM_VIEW (widget)->canvas, gtk_widget_get_width (widget),
                     gtk_widget_get_height (widget), quo_text_scale (),
                     root != NULL ? gtk_widget_get_height (GTK_WIDGET (root)) : -1);
}

/* Another diagram may need another enlargement, but nothing may move under a drag. That can show a
 * scrollbar, so the scrolled window must be allocated with the view. */
static void
on_laid_out (QuoCanvas *canvas, GtkWidget *widget)
{
  if (quo_text_scale () > 1 && quo_canvas_peek_diagram (canvas) != NULL
      && !quo_document_is_previewing (quo_canvas_document (canvas)))
    gtk_widget_queue_resize (widget);
}

/* The backdrop may be painted again while the next run is laid out. */
static void
clear_backdrop (QuoDiagramView *self)
{
  g_clear_pointer (&self->backdrop, gsk_render_node_unref);
}

static void
quo_diagram_view_size_allocate (GtkWidget *widget, int width, int height, int baseline)
{
  if (QUO_DIAGRAM_VIEW (widget)->menu != NULL)
    gtk_popover_present (GTK_POPOVER (QUO_DIAGRAM_VIEW (widget)->menu));
  resize (widget);
}

static void
quo_diagram_view_measure (GtkWidget *widget,
                          GtkOrientation orientation,
                          int for_size,
                          int *minimum,
                          int *natural,
                          int *minimum_baseline,
                          int *natural_baseline)
{
  *minimum = 120;
  *natural = 400;
}

static gboolean
quo_diagram_view_query_tooltip (GtkWidget *widget,
                                int x,
                                int y,
                                gboolean is_keyboard,
                                GtkTooltip *tooltip)
{
  QuoCanvas *canvas = QUO_DIAGRAM_VIEW (widget)->canvas;
  double scale = quo_canvas_scale (canvas);
  QuoTooltip tip;

  if (!quo_canvas_tooltip (canvas, (QuoPoint){ (float) (x / scale), (float) (y / scale) },
                           is_keyboard, &tip))
    return FALSE;
  (tip.is_markup ? gtk_tooltip_set_markup : gtk_tooltip_set_text) (tooltip, tip.text);
  g_free (tip.text);

  GdkRectangle area = { (int) (tip.area.x * scale), (int) (tip.area.y * scale),
                        (int) (tip.area.width * scale), (int) (tip.area.height * scale) };

  if (tip.has_area)
    gtk_tooltip_set_tip_area (tooltip, &area);
  return TRUE;
}

static void
quo_diagram_view_get_property (GObject *object, guint id, GValue *value, GParamSpec *pspec)
{
  QuoDiagramView *self = QUO_DIAGRAM_VIEW (object);

  if (id < PROP_HSCROLL_POLICY)
    g_value_set_object (value, self->adjustments[id - PROP_HADJUSTMENT]);
  else
    g_value_set_enum (value, (int) self->policies[id - PROP_HSCROLL_POLICY]);
}

static void
quo_diagram_view_set_property (GObject *object, guint id, const GValue *value, GParamSpec *pspec)
{
  QuoDiagramView *self = QUO_DIAGRAM_VIEW (object);

  if (id < PROP_HSCROLL_POLICY)
    set_adjustment (self, id - PROP_HADJUSTMENT, g_value_get_object (value));
  else
    self->policies[id - PROP_HSCROLL_POLICY] = (GtkScrollablePolicy) g_value_get_enum (value);
}

static void
quo_diagram_view_dispose (GObject *object)
{
  QuoDiagramView *self = QUO_DIAGRAM_VIEW (object);

  g_object_run_dispose (G_OBJECT (self->canvas));
  set_adjustment (self, 0, NULL);
  set_adjustment (self, 1, NULL);
  g_clear_pointer (&self->menu, gtk_widget_unparent);
  g_clear_pointer (&self->mosaic, quo_mosaic_free);
  clear_backdrop (self);
  G_OBJECT_CLASS (quo_diagram_view_parent_class)->dispose (object);
}

/* GTK removes the controllers only here, and they refer to the canvas. */
static void
quo_diagram_view_finalize (GObject *object)
{
  QuoCanvas *canvas = QUO_DIAGRAM_VIEW (object)->canvas;

  G_OBJECT_CLASS (quo_diagram_view_parent_class)->finalize (object);
  g_object_unref (canvas);
}

static void
on_action (GtkWidget *widget, const char *action, GVariant *parameter)
{
  quo_canvas_activate (QUO_DIAGRAM_VIEW (widget)->canvas, action, parameter);
}

static void
quo_diagram_view_class_init (QuoDiagramViewClass *klass)
{
  GObjectClass *object_class = G_OBJECT_CLASS (klass);
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  object_class->dispose = quo_diagram_view_dispose;
  object_class->finalize = quo_diagram_view_finalize;
  object_class->get_property = quo_diagram_view_get_property;
  object_class->set_property = quo_diagram_view_set_property;
  widget_class->snapshot = quo_diagram_view_paint;
  widget_class->size_allocate = quo_diagram_view_size_allocate;
  widget_class->measure = quo_diagram_view_measure;
  widget_class->query_tooltip = quo_diagram_view_query_tooltip;
  g_object_class_override_property (object_class, PROP_HADJUSTMENT, "hadjustment");
  g_object_class_override_property (object_class, PROP_VADJUSTMENT, "vadjustment");
  g_object_class_override_property (object_class, PROP_HSCROLL_POLICY, "hscroll-policy");
  g_object_class_override_property (object_class, PROP_VSCROLL_POLICY, "vscroll-policy");
  g_signal_new ("activated", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0,
                g_signal_accumulator_true_handled, NULL, NULL, G_TYPE_BOOLEAN, 1, G_TYPE_UINT64);
  for (const QuoCanvasAction *action = quo_canvas_actions; action->name != NULL; action++)
    gtk_widget_class_install_action (widget_class, action->name, action->parameter_type, on_action);
  gtk_widget_class_set_css_name (widget_class, "diagram");
  gtk_widget_class_set_accessible_role (widget_class, GTK_ACCESSIBLE_ROLE_IMG);
}

static void
quo_diagram_view_init (QuoDiagramView *self)
{
  QuoCanvas *canvas = self->canvas = quo_canvas_new (&host, self);

  self->mosaic = quo_mosaic_new (GTK_WIDGET (self));
  gtk_widget_set_focusable (GTK_WIDGET (self), TRUE);
  gtk_widget_set_has_tooltip (GTK_WIDGET (self), TRUE);
  gtk_widget_set_overflow (GTK_WIDGET (self), GTK_OVERFLOW_HIDDEN);
  g_signal_connect (canvas, "laid-out", G_CALLBACK (on_laid_out), self);
  g_signal_connect_swapped (canvas, "what-if-changed", G_CALLBACK (clear_backdrop), self);
  g_signal_connect_swapped (self, "notify::scale-factor", G_CALLBACK (quo_canvas_invalidate),
                            canvas);
  g_signal_connect_swapped (self, "map", G_CALLBACK (quo_canvas_reveal_time), canvas);
  if (gtk_settings_get_default () != NULL)
    g_signal_connect_object (gtk_settings_get_default (), "notify::gtk-xft-dpi",
                             G_CALLBACK (resize), self, G_CONNECT_SWAPPED);
  quo_diagram_view_add_input (self);
}

/* Returns a floating view of no document and no diagram. */
GtkWidget *
quo_diagram_view_new (void)
{
  return g_object_new (QUO_TYPE_DIAGRAM_VIEW, NULL);
}

/* The result lives as long as the view. */
QuoCanvas *
quo_diagram_view_canvas (QuoDiagramView *self)
{
  g_return_val_if_fail (QUO_IS_DIAGRAM_VIEW (self), NULL);
  return self->canvas;
}

void
quo_diagram_view_set_theme (QuoDiagramView *self, QuoThemeKind theme)
{
  if (self->theme != theme)
    quo_canvas_invalidate (self->canvas);
  self->theme = theme;
}

QuoThemeKind
quo_diagram_view_theme (QuoDiagramView *self)
{
  return self->theme;
}

static QuoCanvas *
search_below (GtkWidget *widget, GtkWidget *skipped, QuoDocument *document, QuoCanvasTest test)
{
  QuoCanvas *canvas = QUO_IS_DIAGRAM_VIEW (widget) ? QUO_DIAGRAM_VIEW (widget)->canvas : NULL;
  QuoCanvas *found = NULL;

  if (!gtk_widget_get_mapped (widget) || widget == skipped)
    return NULL;
  if (canvas != NULL && quo_canvas_document (canvas) == document && test (canvas))
    return canvas;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && found == NULL;
       child = gtk_widget_get_next_sibling (child))
    found = search_below (child, skipped, document, test);
  return found;
}

/* Returns a canvas of @document that passes @test, and is on screen in the window of @asker but outside
 * that widget; or NULL. */
QuoCanvas *
quo_diagram_view_search (GtkWidget *asker, QuoDocument *document, QuoCanvasTest test)
{
  GtkRoot *root = gtk_widget_get_root (asker);

  return root != NULL ? search_below (GTK_WIDGET (root), asker, document, test) : NULL;
}
