/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/results/earlier-runs.h"

#include "document/kept-runs.h"
#include "widget/common/names.h"
#include "window/results/answer-parts.h"

#include <glib/gi18n-lib.h>

struct _QuoEarlierRuns
{
  GtkBox parent_instance;

  GtkWidget *hint;
  GtkWidget *rows;

  QuoKeptRuns *runs;
};

G_DEFINE_FINAL_TYPE (QuoEarlierRuns, quo_earlier_runs, GTK_TYPE_BOX)

static void
on_compare (QuoEarlierRuns *self, GtkWidget *button)
{
  quo_kept_runs_compare (self->runs, quo_get_index (gtk_widget_get_parent (button)));
}

static void
on_restore (QuoEarlierRuns *self, GtkWidget *button)
{
  quo_kept_runs_show (self->runs, quo_get_index (gtk_widget_get_parent (button)));
}

/* The latest run is at the top. */
static GtkWidget *
add_row (QuoEarlierRuns *self, guint nth)
{
  GtkWidget *row = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 4);
  GtkWidget *compare = quo_box_add (row, quo_answer_link_new (""));
  g_autofree char *name = g_strdup_printf (_ ("Restore Run %d"), (int) nth + 1);
  GtkWidget *restore
    = g_object_new (GTK_TYPE_BUTTON, "icon-name", "edit-undo-symbolic", "has-frame", FALSE,
                    "tooltip-text", name, "valign", GTK_ALIGN_CENTER, NULL);

  quo_set_name (quo_box_add (row, restore), name);
  quo_set_index (row, nth);
  g_signal_connect_swapped (compare, "clicked", G_CALLBACK (on_compare), self);
  g_signal_connect_swapped (restore, "clicked", G_CALLBACK (on_restore), self);
  gtk_box_prepend (GTK_BOX (self->rows), row);
  return row;
}

/* The rows are reused, so that a new result takes away no focus or click. */
static void
update (QuoEarlierRuns *self)
{
  if (!gtk_widget_get_mapped (GTK_WIDGET (self)))
    return;

  GtkWidget *row = gtk_widget_get_last_child (self->rows);
  guint n = quo_kept_runs_n (self->runs);

  quo_answer_part_set_text (self->hint, n > 1 ? _ ("Click a run to see it beside the present one.")
                                              : _ ("Each edit keeps the previous run here."));
  for (guint i = 0; i < n; i++, row = gtk_widget_get_prev_sibling (row))
    {
      g_autofree char *title = quo_kept_runs_title (self->runs, i);

      if (row == NULL)
        row = add_row (self, i);
      quo_answer_part_set_text (gtk_widget_get_first_child (row), title);
      gtk_widget_set_tooltip_text (row, quo_kept_runs_get (self->runs, i)->finding);
      quo_answer_part_set_visible (row, (int) i != quo_kept_runs_current (self->runs));
    }
  for (; row != NULL; row = gtk_widget_get_prev_sibling (row))
    quo_answer_part_set_visible (row, FALSE);
}

static void
quo_earlier_runs_finalize (GObject *object)
{
  QuoEarlierRuns *self = QUO_EARLIER_RUNS (object);

  g_object_unref (self->runs);
  G_OBJECT_CLASS (quo_earlier_runs_parent_class)->finalize (object);
}

static void
quo_earlier_runs_class_init (QuoEarlierRunsClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = quo_earlier_runs_finalize;
}

static void
quo_earlier_runs_init (QuoEarlierRuns *self)
{
  self->hint = quo_box_add (GTK_WIDGET (self), quo_paragraph_new ("", "muted"));
  self->rows = quo_box_add (GTK_WIDGET (self), gtk_box_new (GTK_ORIENTATION_VERTICAL, 0));
  g_signal_connect_after (self, "map", G_CALLBACK (update), NULL);
}

GtkWidget *
quo_earlier_runs_new (QuoDocument *document)
{
  QuoEarlierRuns *self = g_object_new (QUO_TYPE_EARLIER_RUNS, "orientation",
                                       GTK_ORIENTATION_VERTICAL, "spacing", 4, NULL);

  self->runs = quo_kept_runs_of (document);
  g_signal_connect_object (self->runs, "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  return GTK_WIDGET (self);
}
