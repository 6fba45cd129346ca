/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/advise/rehearsal-bar.h"

#include "base/sentences.h"
#include "document/job.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "window/common/shipped.h"

#include <glib/gi18n-lib.h>

/* Each kind of data is run this many times. */
#define SEEDS   10
#define TICK_MS 100

struct _QuoRehearsalBar
{
  GtkWidget parent_instance;

  GtkWidget *box;
  GtkWidget *run;
  GtkWidget *cancel;
  GtkWidget *progress;
  GtkWidget *sum; /* how many promises held */

  QuoStrategy *strategy;  /* what was run last, or is being run */
  QuoRehearsals *results; /* NULL: nothing was run yet */
  QuoJob *work;          /* NULL: nothing is being run */
};

enum
{
  ASKED,
  RAN,
  N_SIGNALS
};

static guint signals[N_SIGNALS];

G_DEFINE_FINAL_TYPE (QuoRehearsalBar, quo_rehearsal_bar, GTK_TYPE_WIDGET)

static gpointer
rehearse (QuoJob *work, gpointer input, GError **error)
{
  g_autofree char *folder = quo_data_path (".");

  return quo_rehearsals_new (folder, input, SEEDS, NULL, quo_job_cancel_flag (work),
                             quo_job_report_count, work, error);
}

static void
on_progress (const QuoProgress *progress, gpointer data)
{
  QuoRehearsalBar *self = data;

  gtk_progress_bar_set_fraction (GTK_PROGRESS_BAR (self->progress), progress->fraction);
}

static void
show_work (QuoRehearsalBar *self, gboolean is_running)
{
  gtk_widget_set_visible (self->progress, is_running);
  gtk_widget_set_visible (self->cancel, is_running);
  gtk_widget_set_sensitive (self->run, !is_running);
}

static void
stop (QuoRehearsalBar *self)
{
  g_clear_pointer (&self->work, quo_job_stop);
  show_work (self, FALSE);
}

static void
show_sum (QuoRehearsalBar *self)
{
  guint n = quo_strategy_n_kinds (self->strategy), n_run = 0, n_kept = 0;
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i < n; i++)
    {
      QuoRehearsalResult result = quo_rehearsal_result (
        quo_rehearsals_find (self->results, self->strategy, quo_strategy_kind (self->strategy, i)));

      n_run += result != QUO_REHEARSAL_NOT_RUN;
      n_kept += result == QUO_REHEARSAL_HELD;
    }
  if (n_run > 0)
    g_string_printf (text, _ ("Guarantees that held during a simulated partition and crash: %u of "
                              "%u."), n_kept, n_run);
  if (n_run < n)
    quo_sentences_append_printf (text, _ ("Data sets not simulated: %u."), n - n_run);
  gtk_label_set_text (GTK_LABEL (self->sum), text->str);
}

static void
on_ran (gpointer result, const GError *error, gpointer user_data)
{
  QuoRehearsalBar *self = user_data;

  stop (self);
  if (result == NULL)
    {
      gtk_label_set_text (GTK_LABEL (self->sum), error != NULL ? error->message : "");
      return;
    }
  g_clear_pointer (&self->results, quo_rehearsals_free);
  self->results = result;
  show_sum (self);
  g_signal_emit (self, signals[RAN], 0);
}

static void
on_run (QuoRehearsalBar *self)
{
  g_signal_emit (self, signals[ASKED], 0);
}

static void
quo_rehearsal_bar_dispose (GObject *object)
{
  QuoRehearsalBar *self = QUO_REHEARSAL_BAR (object);

  g_clear_pointer (&self->work, quo_job_stop);
  g_clear_pointer (&self->box, gtk_widget_unparent);
  g_clear_pointer (&self->results, quo_rehearsals_free);
  g_clear_pointer (&self->strategy, quo_strategy_unref);
  G_OBJECT_CLASS (quo_rehearsal_bar_parent_class)->dispose (object);
}

static void
quo_rehearsal_bar_class_init (QuoRehearsalBarClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_rehearsal_bar_dispose;
  signals[ASKED] = g_signal_new ("asked", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0,
                                 NULL, NULL, NULL, G_TYPE_NONE, 0);
  signals[RAN] = g_signal_new ("ran", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0,
                               NULL, NULL, NULL, G_TYPE_NONE, 0);
  gtk_widget_class_set_layout_manager_type (widget_class, GTK_TYPE_BIN_LAYOUT);
}

static void
quo_rehearsal_bar_init (QuoRehearsalBar *self)
{
  self->box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 8);
  gtk_widget_set_parent (self->box, GTK_WIDGET (self));
  self->run = quo_box_add (self->box, quo_button_new (_ ("Sim_ulate"), "suggested-action"));
  gtk_widget_set_tooltip_text (
    self->run, _ ("Test each data set's guarantee under a network partition and a crash"));
  self->progress = quo_box_add (self->box, gtk_progress_bar_new ());
  quo_set_name (self->progress, _ ("Running"));
  self->cancel = quo_box_add (self->box, quo_button_new (_ ("Stop"), NULL));
  self->sum = quo_box_add (self->box, quo_paragraph_new (NULL, "muted"));
  show_work (self, FALSE);
  g_signal_connect_swapped (self->run, "clicked", G_CALLBACK (on_run), self);
  g_signal_connect_swapped (self->cancel, "clicked", G_CALLBACK (stop), self);
}

/**
 * quo_rehearsal_bar_new:
 *
 * Returns: (transfer floating): a button
 */
GtkWidget *
quo_rehearsal_bar_new (void)
{
  return g_object_new (QUO_TYPE_REHEARSAL_BAR, NULL);
}

/**
 * quo_rehearsal_bar_run:
 * @strategy: (transfer none): whose data is tried, on a thread of its own
 */
void
quo_rehearsal_bar_run (QuoRehearsalBar *self, QuoStrategy *strategy)
{
  g_return_if_fail (QUO_IS_REHEARSAL_BAR (self) && strategy != NULL);

  if (self->work != NULL)
    return;
  quo_strategy_ref (strategy);
  g_clear_pointer (&self->strategy, quo_strategy_unref);
  self->strategy = strategy;
  quo_rehearsal_bar_follow (self, strategy);
  gtk_label_set_text (GTK_LABEL (self->sum), "");
  gtk_progress_bar_set_fraction (GTK_PROGRESS_BAR (self->progress), 0);
  show_work (self, TRUE);
  self->work = quo_job_start (rehearse, quo_strategy_ref (strategy),
                              (GDestroyNotify) quo_strategy_unref,
                              (GDestroyNotify) quo_rehearsals_free, on_ran, self);
  quo_job_watch (self->work, TICK_MS, on_progress);
}

/* Hides the count of kept promises unless it is about @strategy. */
void
quo_rehearsal_bar_follow (QuoRehearsalBar *self, QuoStrategy *strategy)
{
  gtk_widget_set_visible (self->sum, strategy == self->strategy);
}

/**
 * quo_rehearsal_bar_results:
 *
 * Returns: (transfer none) (nullable): what came of the last run
 */
const QuoRehearsals *
quo_rehearsal_bar_results (QuoRehearsalBar *self)
{
  g_return_val_if_fail (QUO_IS_REHEARSAL_BAR (self), NULL);
  return self->results;
}

/**
 * quo_rehearsal_bar_find:
 * @strategy: the strategy as it is now
 * @kind: one of its data sets
 *
 * Returns: (transfer none) (nullable): what came of it; %NULL when its requirement was not
 *   run with its database
 */
const QuoRehearsal *
quo_rehearsal_bar_find (QuoRehearsalBar *self, QuoStrategy *strategy, const QuoDataKind *kind)
{
  g_return_val_if_fail (QUO_IS_REHEARSAL_BAR (self) && kind != NULL, NULL);
  return self->results != NULL ? quo_rehearsals_find (self->results, strategy, kind) : NULL;
}
