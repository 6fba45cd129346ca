/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/history/answer-list.h"

#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "window/history/verdict-row.h"

#include <glib/gi18n-lib.h>

/* The rows stay, so that typing neither moves the focus nor builds widgets. */
struct _QuoAnswerList
{
  GtkBox parent_instance;

  GtkListBox *list;
};

G_DEFINE_FINAL_TYPE (QuoAnswerList, quo_answer_list, GTK_TYPE_BOX)

void
quo_answer_list_show (QuoAnswerList *self,
                      const QuoTypedExercise *exercise,
                      const QuoExerciseAnswer *chosen)
{
  GtkListBoxRow *row = NULL;

  while (gtk_list_box_get_row_at_index (self->list, (int) exercise->answers->len - 1) == NULL)
    gtk_list_box_append (self->list, quo_verdict_row_new ());
  for (guint i = 0; (row = gtk_list_box_get_row_at_index (self->list, (int) i)) != NULL; i++)
    {
      gtk_widget_set_visible (GTK_WIDGET (row), i < exercise->answers->len);
      if (i >= exercise->answers->len)
        continue;

      const QuoExerciseAnswer *answer = exercise->answers->pdata[i];

      quo_verdict_row_set_name (GTK_WIDGET (row), answer->title);
      quo_verdict_row_set_result (GTK_WIDGET (row), answer->has_verdict ? &answer->verdict : NULL,
                                  answer->summary);
      quo_set_css_class (GTK_WIDGET (row), "chosen", answer == chosen);
    }
}

static void
on_activated (QuoAnswerList *self, GtkListBoxRow *row)
{
  g_signal_emit_by_name (self, "chosen", (guint) gtk_list_box_row_get_index (row));
}

static void
quo_answer_list_class_init (QuoAnswerListClass *klass)
{
  g_signal_new ("chosen", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                G_TYPE_NONE, 1, G_TYPE_UINT);
}

static void
quo_answer_list_init (QuoAnswerList *self)
{
  self->list
    = g_object_new (GTK_TYPE_LIST_BOX, "selection-mode", GTK_SELECTION_NONE, "hexpand", TRUE, NULL);
  gtk_widget_add_css_class (quo_box_add (GTK_WIDGET (self), GTK_WIDGET (self->list)), "rows");
  quo_set_name (GTK_WIDGET (self->list), _ ("Answers"));
  g_signal_connect_swapped (self->list, "row-activated", G_CALLBACK (on_activated), self);
}
