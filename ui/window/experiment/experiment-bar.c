/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/experiment/experiment-bar.h"

#include "experiment/session.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"

#include <glib/gi18n-lib.h>

#define RUNS_DEFAULT 5

struct _QuoExperimentBar
{
  GtkBox parent_instance;

  GtkWidget *label;
  GtkWidget *progress;
  GtkWidget *start; /* the number of runs and the Try button */
  GtkWidget *n_runs;
  GtkWidget *try_button;
};

G_DEFINE_FINAL_TYPE (QuoExperimentBar, quo_experiment_bar, GTK_TYPE_BOX)

static void
on_progress (QuoExperimentBar *self, QuoExperimentTask *task)
{
  const QuoExperimentTaskStatus *status = quo_experiment_task_status (task);
  const char *text = status->activity != NULL ? status->activity : _ ("Preparing…");

  gtk_widget_set_visible (self->progress, status->state == QUO_EXPERIMENT_TASK_RECORDING);
  if (status->state != QUO_EXPERIMENT_TASK_RECORDING)
    return;
  gtk_progress_bar_set_fraction (GTK_PROGRESS_BAR (self->progress), status->fraction);
  gtk_label_set_text (GTK_LABEL (self->label),
                      status->is_cancelling ? _ ("Stopping the servers…") : text);
}

/* The button is visible only while its action is enabled. */
static GtkWidget *
add_button (GtkWidget *box, const char *label, const char *action)
{
  GtkWidget *button = quo_box_add (box, quo_button_new (label, NULL));

  gtk_actionable_set_action_name (GTK_ACTIONABLE (button), action);
  g_object_bind_property (button, "sensitive", button, "visible", G_BINDING_SYNC_CREATE);
  return button;
}

/* Returns a spin button for the number of runs. */
GtkWidget *
quo_experiment_runs_field_new (void)
{
  GtkWidget *field = gtk_spin_button_new_with_range (1, QUO_EXPERIMENT_RUNS_MAX, 1);

  gtk_spin_button_set_value (GTK_SPIN_BUTTON (field), RUNS_DEFAULT);
  quo_set_name (field, _ ("Number of runs on real servers"));
  return field;
}

static void
quo_experiment_bar_class_init (QuoExperimentBarClass *klass)
{
  gtk_widget_class_set_css_name (GTK_WIDGET_CLASS (klass), "experimentbar");
}

static void
quo_experiment_bar_init (QuoExperimentBar *self)
{
  GtkWidget *box = GTK_WIDGET (self);

  self->label = quo_box_add (box, quo_paragraph_new ("", NULL));
  quo_label_wrap (self->label, 2);
  self->progress
    = quo_box_add (box, g_object_new (GTK_TYPE_PROGRESS_BAR, "visible", FALSE, "valign",
                                      GTK_ALIGN_CENTER, "hexpand", TRUE, NULL));
  quo_set_name (self->progress, _ ("Progress of the experiment"));
  add_button (box, _ ("Cancel"), "win.cancel-trial");
  add_button (box, _ ("Show Result"), "win.show-trial");
  add_button (box, _ ("Compare with Simulation"), "win.compare-recording");
  add_button (box, _ ("View Recorded Run"), "win.view-recorded");

  self->start = quo_box_add (box, gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 8));
  quo_box_add (self->start, quo_label_new (_ ("Runs"), "muted"));
  self->n_runs = quo_box_add (self->start, quo_experiment_runs_field_new ());
  /* This button stays while it is disabled, so that a double click cannot land on Cancel. */
  self->try_button = quo_box_add (self->start, quo_button_new ("", "suggested-action"));
  gtk_actionable_set_action_name (GTK_ACTIONABLE (self->try_button), "win.try");
  g_object_bind_property (self->try_button, "sensitive", self->n_runs, "sensitive",
                          G_BINDING_SYNC_CREATE);
  quo_name_controls (box);
}

/**
 * quo_experiment_bar_new:
 * @task: whose progress the bar shows
 *
 * Returns: (transfer floating): a hidden bar
 */
QuoExperimentBar *
quo_experiment_bar_new (QuoExperimentTask *task)
{
  QuoExperimentBar *self
    = g_object_new (QUO_TYPE_EXPERIMENT_BAR, "spacing", 8, "visible", FALSE, NULL);

  g_signal_connect_object (task, "progress", G_CALLBACK (on_progress), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (task, "changed", G_CALLBACK (on_progress), self, G_CONNECT_SWAPPED);
  return self;
}

/**
 * quo_experiment_bar_show:
 * @text: (nullable): %NULL hides the bar. The progress of an experiment takes precedence over this text.
 * @try_label: (nullable): "Try on PostgreSQL"; %NULL hides the button
 */
void
quo_experiment_bar_show (QuoExperimentBar *self, const char *text, const char *try_label)
{
  gtk_widget_set_visible (GTK_WIDGET (self), text != NULL);
  if (text != NULL && !gtk_widget_get_visible (self->progress))
    gtk_label_set_text (GTK_LABEL (self->label), text);
  gtk_widget_set_visible (self->start, try_label != NULL);
  if (try_label == NULL)
    return;
  gtk_button_set_label (GTK_BUTTON (self->try_button), try_label);
  quo_set_name (self->try_button, try_label);
}

/**
 * quo_experiment_bar_n_runs:
 *
 * Returns: the chosen number of runs, including one that was typed but not yet confirmed
 */
guint
quo_experiment_bar_n_runs (QuoExperimentBar *self)
{
  gtk_spin_button_update (GTK_SPIN_BUTTON (self->n_runs));
  return (guint) gtk_spin_button_get_value_as_int (GTK_SPIN_BUTTON (self->n_runs));
}
