/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/advise/quorum-tuner.h"

#include "advise/tuning.h"
#include "document/job.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "widget/progress-strip.h"
#include "window/common/shipped.h"

#include <glib/gi18n-lib.h>

#define REPLICAS 3
#define SEEDS    20

/* The numbers of replicas, and of answers that a read and a write need. */
enum
{
  N,
  R,
  W,
  N_NUMBERS
};

struct _QuoQuorumTuner
{
  GtkWidget parent_instance;

  GtkWidget *box;
  GtkWidget *spins[N_NUMBERS];
  GtkWidget *grid;    /* every R with every W */
  GtkWidget *text;    /* what the numbers give */
  GtkWidget *rule;
  QuoProgressStrip *progress;

  QuoJob *work;      /* NULL: nothing is being measured */
  GArray *measured[QUO_TUNING_REPLICAS_MAX + 1]; /* of QuoTuned, by N; or NULL */
  gboolean is_filling;
  gboolean is_cancelled;
};

static guint measured_signal;

G_DEFINE_FINAL_TYPE (QuoQuorumTuner, quo_quorum_tuner, GTK_TYPE_WIDGET)

static guint
number (QuoQuorumTuner *self, guint which)
{
  return (guint) gtk_spin_button_get_value_as_int (GTK_SPIN_BUTTON (self->spins[which]));
}

static const QuoTuned *
find (QuoQuorumTuner *self, guint reads, guint writes)
{
  guint n = number (self, N);
  GArray *all = self->measured[n];

  return all != NULL && reads >= 1 && reads <= n && writes >= 1 && writes <= n
           ? &g_array_index (all, QuoTuned, (reads - 1) * n + writes - 1)
           : NULL;
}

static void
on_cell (GtkButton *button, QuoQuorumTuner *self)
{
  guint which = GPOINTER_TO_UINT (g_object_get_data (G_OBJECT (button), "quo-cell"));

  quo_quorum_tuner_set (self, number (self, N), which / 16, which % 16);
}

/* One cell for each choice: the chance of an old read. */
static void
fill_grid (QuoQuorumTuner *self)
{
  guint n = number (self, N);
  gboolean had_focus = quo_child_with_focus (self->grid) != NULL;

  quo_box_clear (self->grid);
  for (guint i = 1; i <= n; i++)
    {
      g_autofree char *column = g_strdup_printf ("W %u", i);
      g_autofree char *row = g_strdup_printf ("R %u", i);

      gtk_grid_attach (GTK_GRID (self->grid), gtk_label_new (column), (int) i, 0, 1, 1);
      gtk_grid_attach (GTK_GRID (self->grid), gtk_label_new (row), 0, (int) i, 1, 1);
    }
  for (guint reads = 1; reads <= n; reads++)
    for (guint writes = 1; writes <= n; writes++)
      {
        const QuoTuned *tuned = find (self, reads, writes);
        g_autofree char *share = tuned != NULL ? quo_tuned_stale_text (tuned, n)
                                               : g_strdup (self->is_cancelled ? "–" : "…");
        g_autofree char *name
          = g_strdup_printf (_ ("R = %u, W = %u; stale reads: %s"), reads, writes, share);
        GtkWidget *cell = gtk_button_new_with_label (share);

        gtk_widget_add_css_class (cell, "tuned");
        /* Colour is not the only sign: the figure says it. */
        if (reads + writes > n)
          gtk_widget_add_css_class (cell, "sure");
        if (reads == number (self, R) && writes == number (self, W))
          gtk_widget_add_css_class (cell, "chosen");
        quo_set_name (cell, name);
        gtk_widget_set_tooltip_text (cell, name);
        g_object_set_data (G_OBJECT (cell), "quo-cell",
                           GUINT_TO_POINTER (reads * 16 + writes));
        g_signal_connect (cell, "clicked", G_CALLBACK (on_cell), self);
        gtk_grid_attach (GTK_GRID (self->grid), cell, (int) writes, (int) reads, 1, 1);
        if (had_focus && gtk_widget_has_css_class (cell, "chosen"))
          gtk_widget_grab_focus (cell);
      }
}

static void
show_figures (QuoQuorumTuner *self)
{
  const QuoTuned *tuned = find (self, number (self, R), number (self, W));
  g_autofree char *text = NULL;

  fill_grid (self);
  gtk_label_set_text (
    GTK_LABEL (self->rule),
    number (self, R) + number (self, W) > number (self, N)
      ? _ ("R + W > N: every read quorum includes the latest completed write.")
      : _ ("R + W ≤ N: a read may miss the latest write."));
  if (tuned != NULL)
    {
      g_autofree char *old = quo_tuned_interval_text (tuned);
      g_autofree char *read = quo_tuned_latency_text (tuned->read_latency);
      g_autofree char *write = quo_tuned_latency_text (tuned->write_latency);

      text = g_strdup_printf (_ ("Stale reads: %s. Read latency: %s. Write latency: %s."),
                              old, read, write);
    }
  else if (self->is_cancelled)
    text = g_strdup (_ ("The measurement was cancelled. Choose a quorum to start it again."));
  gtk_label_set_text (GTK_LABEL (self->text), text != NULL ? text : _ ("Measuring…"));
}

static gpointer
measure (QuoJob *work, gpointer input, GError **error)
{
  guint n = GPOINTER_TO_UINT (input);
  g_autofree char *path = quo_data_path ("advise/patterns.json");
  QuoSpectrumLoad load;

  quo_spectrum_load_init (&load);
  load.n_nodes = MAX (load.n_nodes, n);
  return quo_tuning_measure (path, &load, n, SEEDS, quo_job_cancel_flag (work), NULL,
                             error);
}

static void
stop_measuring (QuoQuorumTuner *self)
{
  g_clear_pointer (&self->work, quo_job_stop);
  quo_progress_strip_end_pulse (self->progress);
}

static void
on_cancel (GtkWidget *widget, const char *action, GVariant *parameter)
{
  QuoQuorumTuner *self = QUO_QUORUM_TUNER (widget);

  stop_measuring (self);
  self->is_cancelled = TRUE;
  show_figures (self);
}

static void
on_measured (gpointer result, const GError *error, gpointer user_data)
{
  QuoQuorumTuner *self = user_data;
  GArray *all = result;
  guint n = 0;

  stop_measuring (self);
  if (all == NULL)
    {
      gtk_label_set_text (GTK_LABEL (self->text),
                          error != NULL ? error->message : "");
      return;
    }
  while (n * n < all->len)
    n++;
  self->measured[n] = all;
  show_figures (self);
  g_signal_emit (self, measured_signal, 0);
}

static void
on_changed (QuoQuorumTuner *self)
{
  guint n = number (self, N);

  if (self->is_filling)
    return;
  self->is_filling = TRUE;
  for (guint i = R; i <= W; i++)
    gtk_spin_button_set_range (GTK_SPIN_BUTTON (self->spins[i]), 1, n);
  self->is_filling = self->is_cancelled = FALSE;
  stop_measuring (self);
  show_figures (self);
  if (self->measured[n] != NULL)
    {
      g_signal_emit (self, measured_signal, 0);
      return;
    }
  /* Measuring is costly, so it waits until the tuner is visible. */
  if (!gtk_widget_get_mapped (GTK_WIDGET (self)))
    return;
  self->work = quo_job_start (measure, GUINT_TO_POINTER (n), NULL, (GDestroyNotify) g_array_unref,
                              on_measured, self);
  quo_progress_strip_keep_pulsing (self->progress, _ ("Simulating…"), "tuner.cancel");
}

static void
quo_quorum_tuner_map (GtkWidget *widget)
{
  GTK_WIDGET_CLASS (quo_quorum_tuner_parent_class)->map (widget);
  on_changed (QUO_QUORUM_TUNER (widget));
}

static void
quo_quorum_tuner_dispose (GObject *object)
{
  QuoQuorumTuner *self = QUO_QUORUM_TUNER (object);

  g_clear_pointer (&self->work, quo_job_stop);
  for (guint i = 0; i < G_N_ELEMENTS (self->measured); i++)
    g_clear_pointer (&self->measured[i], g_array_unref);
  g_clear_pointer (&self->box, gtk_widget_unparent);
  G_OBJECT_CLASS (quo_quorum_tuner_parent_class)->dispose (object);
}

static void
quo_quorum_tuner_class_init (QuoQuorumTunerClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_quorum_tuner_dispose;
  widget_class->map = quo_quorum_tuner_map;
  gtk_widget_class_install_action (widget_class, "tuner.cancel", NULL, on_cancel);
  measured_signal
    = g_signal_new ("measured", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0,
                    NULL, NULL, NULL, G_TYPE_NONE, 0);
  gtk_widget_class_set_layout_manager_type (widget_class, GTK_TYPE_BIN_LAYOUT);
  gtk_widget_class_set_css_name (widget_class, "tuner");
}

static void
add_number (QuoQuorumTuner *self, GtkWidget *rows, guint which, guint least, guint value)
{
  static const char *const titles[] = {
    [N] = N_ ("N, replicas"),
    [R] = N_ ("R, read quorum"),
    [W] = N_ ("W, write quorum"),
  };
  GtkWidget *row = quo_box_add (rows, gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 12));
  GtkWidget *label = quo_box_add (row, quo_label_new (_ (titles[which]), NULL));
  GtkWidget *spin
    = gtk_spin_button_new_with_range (least, QUO_TUNING_REPLICAS_MAX, 1);

  gtk_widget_set_hexpand (label, TRUE);
  gtk_spin_button_set_value (GTK_SPIN_BUTTON (spin), value);
  quo_set_name (spin, _ (titles[which]));
  g_signal_connect_swapped (spin, "value-changed", G_CALLBACK (on_changed), self);
  self->spins[which] = quo_box_add (row, spin);
}

static void
quo_quorum_tuner_init (QuoQuorumTuner *self)
{
  GtkWidget *columns = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 24);
  GtkWidget *rows = gtk_box_new (GTK_ORIENTATION_VERTICAL, 6);

  self->is_filling = TRUE;
  self->box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 8);
  gtk_widget_set_parent (self->box, GTK_WIDGET (self));
  quo_box_add (self->box, columns);
  quo_box_add (columns, rows);
  add_number (self, rows, N, 1, REPLICAS);
  add_number (self, rows, R, 1, 1);
  add_number (self, rows, W, 1, 1);
  self->grid = quo_box_add (columns, gtk_grid_new ());
  gtk_grid_set_row_spacing (GTK_GRID (self->grid), 2);
  gtk_grid_set_column_spacing (GTK_GRID (self->grid), 2);
  gtk_widget_add_css_class (self->grid, "tuned-grid");
  gtk_widget_set_valign (rows, GTK_ALIGN_CENTER);
  self->text = quo_box_add (self->box, quo_paragraph_new (NULL, "strong"));
  self->rule = quo_box_add (self->box, quo_paragraph_new (NULL, "muted"));
  self->progress = QUO_PROGRESS_STRIP (quo_box_add (self->box, quo_progress_strip_new (NULL)));
  self->is_filling = FALSE;
}

/**
 * quo_quorum_tuner_new:
 *
 * Returns: (transfer floating): the controls; they measure when they are shown
 */
GtkWidget *
quo_quorum_tuner_new (void)
{
  return g_object_new (QUO_TYPE_QUORUM_TUNER, NULL);
}

/**
 * quo_quorum_tuner_set:
 * @n_replicas: N
 * @reads: R, 1 to N
 * @writes: W, 1 to N
 *
 * Moves the controls.
 */
void
quo_quorum_tuner_set (QuoQuorumTuner *self, guint n_replicas, guint reads, guint writes)
{
  g_return_if_fail (QUO_IS_QUORUM_TUNER (self));

  const guint values[] = { n_replicas, reads, writes };

  self->is_filling = TRUE;
  for (guint i = 0; i < N_NUMBERS; i++)
    {
      if (i > 0)
        gtk_spin_button_set_range (GTK_SPIN_BUTTON (self->spins[i]), 1, n_replicas);
      gtk_spin_button_set_value (GTK_SPIN_BUTTON (self->spins[i]), values[i]);
    }
  self->is_filling = FALSE;
  on_changed (self);
}

/**
 * quo_quorum_tuner_old:
 *
 * Returns: the share of old reads with these numbers; NaN until it is measured
 */
double
quo_quorum_tuner_old (QuoQuorumTuner *self)
{
  g_return_val_if_fail (QUO_IS_QUORUM_TUNER (self), NAN);

  const QuoTuned *tuned = find (self, number (self, R), number (self, W));

  return tuned != NULL ? tuned->old : NAN;
}
