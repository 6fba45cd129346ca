/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "widget/pane/tools.h"

#include "canvas/edits/edits.h"
#include "canvas/excerpt.h"
#include "canvas/steps.h"
#include "diagram/pages/registry.h"
#include "scenario/initial-log.h"
#include "sim/results/step-bounds.h"
#include "widget/common/parts.h"
#include "widget/common/pending-tick.h"

#include <glib/gi18n-lib.h>

/* The buttons keep their width, so that they stay under the pointer. In characters. */
#define LABEL_WIDTH 26

G_DECLARE_FINAL_TYPE (QuoPaneTools, quo_pane_tools, QUO, PANE_TOOLS, GtkBox)

typedef struct
{
  GtkWidget *button, *label;
} StepButton;

struct _QuoPaneTools
{
  GtkBox parent_instance;

  QuoDiagramView *view;
  QuoCanvas *canvas; /* of the view */
  GtkWidget *steps;  /* NULL until the Algorithm view is shown */
  StepButton previous, next;
  GtkWidget *initial;
  GtkWidget *excerpt, *fold; /* NULL until they are shown */
  guint tick;
};

G_DEFINE_FINAL_TYPE (QuoPaneTools, quo_pane_tools, GTK_TYPE_BOX)

static gboolean
has_diagram (QuoPaneTools *self)
{
  return quo_canvas_shows_steps (self->canvas) && quo_canvas_peek_diagram (self->canvas) != NULL;
}

/* Returns the step before or after the one shown, or QUO_NO_EVENT. */
static guint32
find_neighbour (QuoPaneTools *self, gboolean is_next)
{
  QuoDiagram *diagram = quo_canvas_peek_diagram (self->canvas);
  const QuoAlgorithmStep *step
    = quo_algorithm_view_read (diagram, quo_canvas_view (self->canvas), NULL);

  if (step != NULL)
    return is_next ? step->next : step->previous;
  return is_next ? quo_sim_next_step (quo_run_sim (quo_diagram_run (diagram)), 0) : QUO_NO_EVENT;
}

static void
on_step (GtkWidget *button, QuoPaneTools *self)
{
  gtk_widget_activate_action (button, "win.pause", NULL);
  if (has_diagram (self))
    quo_playhead_go_to (quo_canvas_document (self->canvas),
                        find_neighbour (self, button == self->next.button));
}

static void
on_initial (QuoPaneTools *self)
{
  gtk_widget_activate_action (GTK_WIDGET (self), "win.pause", NULL);
  quo_document_set_time (quo_canvas_document (self->canvas), 0);
  gtk_widget_grab_focus (GTK_WIDGET (self->view));
  quo_canvas_set_focused (self->canvas, 0);
  quo_edit_controls_walk (self->canvas, 1);
}

static StepButton
add_step_button (QuoPaneTools *self, gboolean is_next)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 4);
  GtkWidget *label
    = g_object_new (GTK_TYPE_INSCRIPTION, "nat-chars", LABEL_WIDTH, "min-chars", 0, "hexpand", TRUE,
                    "valign", GTK_ALIGN_CENTER, "xalign", is_next ? 1.0 : 0.0, "text-overflow",
                    GTK_INSCRIPTION_OVERFLOW_ELLIPSIZE_END, NULL);
  GtkWidget *button
    = g_object_new (GTK_TYPE_BUTTON, "child", box, "hexpand", FALSE, "focus-on-click", FALSE, NULL);

  quo_box_add (box, label);
  gtk_box_insert_child_after (GTK_BOX (box),
                              gtk_image_new_from_icon_name (is_next ? "go-next-symbolic"
                                                                    : "go-previous-symbolic"),
                              is_next ? label : NULL);
  g_signal_connect (quo_box_add (self->steps, button), "clicked", G_CALLBACK (on_step), self);
  return (StepButton){ button, label };
}

/* The next step is named by its event, so that the learner can predict the decision. */
static char *
name_step (QuoPaneTools *self, const QuoAlgorithmStep *step, gboolean is_next)
{
  QuoTrace *trace = quo_run_trace (quo_diagram_run (quo_canvas_peek_diagram (self->canvas)));
  char node[32], sender[32];

  if (!is_next && step->sentence.text != NULL)
    return g_strdup (step->sentence.conclusion);
  if (!step->received.is_reply)
    return g_strdup (step->heading);
  return g_strdup_printf (_ ("%s receives %s's reply"), quo_trace_label (trace, step->node, node),
                          quo_trace_label (trace, step->received.peer, sender));
}

static void
update_step_button (QuoPaneTools *self, StepButton *button, guint32 event)
{
  gboolean is_next = button == &self->next;
  g_autoptr (QuoAlgorithmStep) step
    = event != QUO_NO_EVENT
        ? quo_algorithm_view_peek (quo_canvas_peek_diagram (self->canvas), event)
        : NULL;
  const char *direction = is_next ? _ ("Next step") : _ ("Previous step");
  g_autofree char *text = step != NULL ? name_step (self, step, is_next) : g_strdup (direction);
  g_autofree char *name = g_strjoin (": ", direction, step != NULL ? text : NULL, NULL);

  if (event == QUO_NO_EVENT && gtk_widget_is_focus (button->button))
    gtk_widget_grab_focus (GTK_WIDGET (self->view));
  gtk_widget_set_sensitive (button->button, event != QUO_NO_EVENT);
  if (g_strcmp0 (name, gtk_widget_get_tooltip_text (button->button)) == 0)
    return;
  gtk_inscription_set_text (GTK_INSCRIPTION (button->label), text);
  gtk_widget_set_tooltip_text (button->button, name);
  gtk_accessible_update_property (GTK_ACCESSIBLE (button->button), GTK_ACCESSIBLE_PROPERTY_LABEL,
                                  name, -1);
}

/* Naming a step reads it, so this is done at most once in a frame. */
static gboolean
on_frame (GtkWidget *widget, GdkFrameClock *clock, gpointer user_data)
{
  QuoPaneTools *self = QUO_PANE_TOOLS (widget);

  self->tick = 0;
  if (has_diagram (self))
    {
      update_step_button (self, &self->previous, find_neighbour (self, FALSE));
      update_step_button (self, &self->next, find_neighbour (self, TRUE));
    }
  return G_SOURCE_REMOVE;
}

static void
update (QuoPaneTools *self)
{
  QuoCanvas *canvas = self->canvas;
  QuoScenario *scenario = quo_canvas_document (canvas) != NULL
                            ? quo_document_scenario (quo_canvas_document (canvas))
                            : NULL;
  gboolean has_steps
    = quo_canvas_shows_steps (canvas) && !quo_canvas_view (canvas)->content.hides_future;

  gtk_widget_set_visible (self->initial,
                          scenario != NULL
                            && quo_canvas_diagram_class (canvas) == quo_diagram_class_find ("logs")
                            && quo_view_has_edit_controls (quo_canvas_view (canvas))
                            && quo_scenario_takes_initial_logs (scenario));
  if (has_steps && self->steps == NULL)
    {
      self->steps = quo_box_add (GTK_WIDGET (self), gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6));
      self->previous = add_step_button (self, FALSE);
      self->next = add_step_button (self, TRUE);
    }
  if (self->steps != NULL)
    gtk_widget_set_visible (self->steps, has_steps);
  if (has_steps && self->tick == 0)
    self->tick = quo_pending_add_tick (GTK_WIDGET (self), on_frame, NULL, NULL);
}

static void
on_fold (QuoPaneTools *self)
{
  gtk_widget_grab_focus (GTK_WIDGET (self->view));
  quo_canvas_fold_excerpt (self->canvas);
}

static void
update_excerpt (QuoPaneTools *self)
{
  gboolean is_excerpt = quo_canvas_drawn_periods (self->canvas)->len > 0;
  gboolean is_unfolded = quo_canvas_is_unfolded (self->canvas);

  if (self->excerpt == NULL && !is_excerpt && !is_unfolded)
    return;
  if (self->excerpt == NULL)
    {
      self->excerpt = quo_box_add (GTK_WIDGET (self), quo_label_new (_ ("Excerpt"), "strong"));
      g_object_set (self->excerpt, "margin-start", 8, "margin-end", 8, "tooltip-text",
                    _ ("The timeline outlines the drawn periods. Go to another time to add it."),
                    NULL);
      self->fold = quo_box_add (GTK_WIDGET (self), quo_button_new (_ ("Fold Again"), NULL));
      g_signal_connect_swapped (self->fold, "clicked", G_CALLBACK (on_fold), self);
    }
  gtk_widget_set_visible (self->excerpt, is_excerpt);
  gtk_widget_set_visible (self->fold, is_unfolded);
}

static void
quo_pane_tools_class_init (QuoPaneToolsClass *klass)
{
}

static void
quo_pane_tools_init (QuoPaneTools *self)
{
  gtk_widget_add_css_class (GTK_WIDGET (self), "pane-tools");
  self->initial = quo_box_add (GTK_WIDGET (self), quo_button_new (_ ("Edit Initial State"), NULL));
  g_signal_connect_swapped (self->initial, "clicked", G_CALLBACK (on_initial), self);
}

/* @view must outlive the result. */
GtkWidget *
quo_pane_tools_new (QuoDiagramView *view)
{
  QuoPaneTools *self = g_object_new (quo_pane_tools_get_type (), "valign", GTK_ALIGN_CENTER, NULL);

  self->view = view;
  self->canvas = quo_diagram_view_canvas (view);
  g_signal_connect_object (self->canvas, "content-changed", G_CALLBACK (update), self,
                           G_CONNECT_SWAPPED);
  g_signal_connect_object (self->canvas, "excerpt-changed", G_CALLBACK (update_excerpt), self,
                           G_CONNECT_SWAPPED);
  update (self);
  return GTK_WIDGET (self);
}
