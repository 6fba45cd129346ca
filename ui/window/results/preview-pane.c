/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/results/preview-pane.h"

#include "canvas/excerpt.h"
#include "document/language.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"

#define DIM_OPACITY 0.2

struct _QuoPreviewPane
{
  GtkBox parent_instance;

  GtkWidget *head;
  GtkWidget *name;
  GtkWidget *scroller;
  QuoDiagramView *view;
  QuoDiagramView *guide; /* a weak pointer */
  gboolean is_outdated;
};

G_DEFINE_FINAL_TYPE (QuoPreviewPane, quo_preview_pane, GTK_TYPE_BOX)

static void
align (GtkWidget *widget)
{
  QuoPreviewPane *self = QUO_PREVIEW_PANE (widget);

  if (!self->is_outdated && self->guide != NULL)
    quo_canvas_align (quo_diagram_view_canvas (self->view), quo_diagram_view_canvas (self->guide));
}

/* The window's actions would apply to the present run, whose events differ. Only unfolding needs none. */
static gboolean
swallow_press (GtkEventController *controller, GdkEvent *event, QuoDiagramView *view)
{
  GdkEventType type = gdk_event_get_event_type (event);
  gboolean unfolds
    = quo_thing_kind (quo_canvas_view (quo_diagram_view_canvas (view))->interaction.hovered)
        == QUO_THING_QUIET
      && !gdk_event_triggers_context_menu (event);

  return (type == GDK_BUTTON_PRESS && !unfolds) || type == GDK_TOUCH_BEGIN;
}

static void
quo_preview_pane_dispose (GObject *object)
{
  g_clear_weak_pointer (&QUO_PREVIEW_PANE (object)->guide);
  G_OBJECT_CLASS (quo_preview_pane_parent_class)->dispose (object);
}

static void
quo_preview_pane_class_init (QuoPreviewPaneClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = quo_preview_pane_dispose;
  gtk_widget_class_set_css_name (GTK_WIDGET_CLASS (klass), "previewpane");
}

static void
add_head (QuoPreviewPane *self)
{
  GtkWidget *close
    = g_object_new (GTK_TYPE_BUTTON, "icon-name", "window-close-symbolic", "has-frame", FALSE,
                    "tooltip-text", _ ("Close Preview"), "valign", GTK_ALIGN_CENTER, "action-name",
                    "answer.close-preview", NULL);

  self->head = quo_box_add (GTK_WIDGET (self), gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 2));
  gtk_widget_add_css_class (self->head, "pane-head");
  quo_box_add (self->head, quo_label_new (_ ("Preview"), "preview-title"));
  self->name = quo_box_add (self->head, quo_label_new ("", NULL));
  g_object_set (self->name, "hexpand", TRUE, "ellipsize", PANGO_ELLIPSIZE_END, NULL);
  quo_set_name (quo_box_add (self->head, close), _ ("Close Preview"));
}

static void
quo_preview_pane_init (QuoPreviewPane *self)
{
  GtkEventController *presses = gtk_event_controller_legacy_new ();

  add_head (self);
  self->view = QUO_DIAGRAM_VIEW (quo_diagram_view_new ());
  self->scroller
    = quo_box_add (GTK_WIDGET (self), g_object_new (GTK_TYPE_SCROLLED_WINDOW, "child", self->view,
                                                    "vexpand", TRUE, NULL));
  quo_set_name (self->scroller, _ ("Preview"));
  quo_canvas_set_diagram (quo_diagram_view_canvas (self->view), "figure");
  quo_canvas_compare (quo_diagram_view_canvas (self->view), NULL, QUO_TIME_NEVER, TRUE);
  gtk_widget_set_focusable (GTK_WIDGET (self->view), FALSE);
  gtk_event_controller_set_propagation_phase (presses, GTK_PHASE_CAPTURE);
  g_signal_connect (presses, "event", G_CALLBACK (swallow_press), self->view);
  gtk_widget_add_controller (GTK_WIDGET (self->view), presses);
  quo_after_each_frame (GTK_WIDGET (self), align);
}

/* @guide shows the present run. @tool goes into the head. */
GtkWidget *
quo_preview_pane_new (QuoDiagramView *guide, GtkWidget *tool)
{
  QuoPreviewPane *self
    = g_object_new (QUO_TYPE_PREVIEW_PANE, "orientation", GTK_ORIENTATION_VERTICAL, NULL);

  g_set_weak_pointer (&self->guide, guide);
  gtk_box_insert_child_after (GTK_BOX (self->head), tool, self->name);
  g_object_bind_property (gtk_scrollable_get_hadjustment (GTK_SCROLLABLE (guide)), "value",
                          gtk_scrollable_get_hadjustment (GTK_SCROLLABLE (self->view)), "value",
                          G_BINDING_DEFAULT);
  return GTK_WIDGET (self);
}

/* @remedied has the run with the remedy whose label is @remedy. */
void
quo_preview_pane_show (QuoPreviewPane *self, QuoDocument *remedied, const char *remedy)
{
  QUO_IN_DOCUMENT_LANGUAGE (remedied);
  /* TRANSLATORS: a remedy, as in "Remedy: R = 2, W = 2" */
  g_autofree char *name = g_strdup_printf (_ ("Remedy: %s"), remedy);

  self->is_outdated = FALSE;
  gtk_label_set_text (GTK_LABEL (self->name), name);
  gtk_widget_set_opacity (self->scroller, 1);
  quo_canvas_set_document (quo_diagram_view_canvas (self->view), remedied);
  align (GTK_WIDGET (self));
}

/* An outdated preview keeps its room, so that the figure above stays in place during an edit. */
void
quo_preview_pane_dim (QuoPreviewPane *self)
{
  self->is_outdated = TRUE;
  gtk_label_set_text (GTK_LABEL (self->name), "");
  gtk_widget_set_opacity (self->scroller, DIM_OPACITY);
}

QuoDiagramView *
quo_preview_pane_view (QuoPreviewPane *self)
{
  return self->view;
}
