/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/run/ending-lines.h"

#include "widget/parts.h"

#include <glib/gi18n-lib.h>

enum
{
  LINE_NOW,
  LINE_BEFORE,
  N_LINES
};

struct _QuoEndingLines
{
  GtkGrid parent_instance;

  GtkWidget *leads[N_LINES];
  GtkWidget *labels[N_LINES];
  GtkWidget *button;
  QuoEditReview *review;
};

G_DEFINE_FINAL_TYPE (QuoEndingLines, quo_ending_lines, GTK_TYPE_GRID)

static gboolean
skip_tooltip (GtkLabel *label, int x, int y, gboolean is_by_key, GtkTooltip *tooltip, gpointer data)
{
  if (!pango_layout_is_ellipsized (gtk_label_get_layout (label)))
    g_signal_stop_emission_by_name (label, "query-tooltip");
  return FALSE;
}

/* Returns a label of at most two lines. Its tooltip appears only if the text is cut off, because the
 * pointer often rests here after a click, and the tooltip would cover the timeline. */
GtkWidget *
quo_sentence_label_new (const char *css_class)
{
  GtkWidget *label = quo_paragraph_new ("", css_class);

  quo_label_wrap (label, 2);
  g_signal_connect (label, "query-tooltip", G_CALLBACK (skip_tooltip), NULL);
  return label;
}

static void
on_replay (QuoEndingLines *self)
{
  quo_edit_review_replay (self->review);
}

static void
quo_ending_lines_dispose (GObject *object)
{
  g_clear_object (&QUO_ENDING_LINES (object)->review);
  G_OBJECT_CLASS (quo_ending_lines_parent_class)->dispose (object);
}

static void
quo_ending_lines_class_init (QuoEndingLinesClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = quo_ending_lines_dispose;
  gtk_widget_class_set_css_name (GTK_WIDGET_CLASS (klass), "endinglines");
}

static void
quo_ending_lines_init (QuoEndingLines *self)
{
  const char *const leads[N_LINES] = { _ ("Now:"), _ ("Before:") };

  gtk_grid_set_column_spacing (GTK_GRID (self), 8);
  for (int i = 0; i < N_LINES; i++)
    {
      const char *css_class = i == LINE_NOW ? "ending-now" : "ending-before";

      self->leads[i] = quo_label_new (leads[i], css_class);
      self->labels[i] = quo_sentence_label_new (css_class);
      gtk_widget_add_css_class (self->leads[i], "ending-lead");
      gtk_widget_set_valign (self->leads[i], GTK_ALIGN_START);
      gtk_grid_attach (GTK_GRID (self), self->leads[i], 0, i, 1, 1);
      gtk_grid_attach (GTK_GRID (self), self->labels[i], 1, i, 1, 1);
    }
  self->button = quo_button_new (_ ("Replay"), NULL);
  gtk_widget_set_valign (self->button, GTK_ALIGN_CENTER);
  gtk_widget_set_focus_on_click (self->button, FALSE);
  gtk_grid_attach (GTK_GRID (self), self->button, 2, 0, 1, N_LINES);
  g_signal_connect_swapped (self->button, "clicked", G_CALLBACK (on_replay), self);
}

QuoEndingLines *
quo_ending_lines_new (QuoEditReview *review)
{
  QuoEndingLines *self = g_object_new (QUO_TYPE_ENDING_LINES, "visible", FALSE, NULL);

  self->review = g_object_ref (review);
  return self;
}

/* Shows the ending that the review has now, or hides the lines. */
void
quo_ending_lines_update (QuoEndingLines *self)
{
  const QuoRunChange *change = quo_edit_review_ending (self->review);

  gtk_widget_set_visible (GTK_WIDGET (self), change != NULL);
  if (change == NULL)
    return;

  const char *const texts[N_LINES] = { change->now, change->before != NULL ? change->before : "" };

  for (int i = 0; i < N_LINES; i++)
    {
      gtk_widget_set_visible (self->leads[i], change->before != NULL);
      gtk_widget_set_visible (self->labels[i], *texts[i] != '\0');
      gtk_label_set_text (GTK_LABEL (self->labels[i]), texts[i]);
      gtk_widget_set_tooltip_text (self->labels[i], texts[i]);
    }
  gtk_widget_set_visible (self->button, quo_edit_review_can_replay (self->review));
}
