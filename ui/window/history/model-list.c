/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/history/model-list.h"

#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "window/history/verdict-row.h"

#include <glib/gi18n-lib.h>

/* The rows stay, so that typing neither moves the focus nor builds widgets. */
struct _QuoModelList
{
  GtkBox parent_instance;

  GtkWidget *rows[QUO_N_MODELS];
};

G_DEFINE_FINAL_TYPE (QuoModelList, quo_model_list, GTK_TYPE_BOX)

void
quo_model_list_show (QuoModelList *self, const QuoModelRow rows[QUO_N_MODELS], QuoModel chosen)
{
  for (QuoModel model = 0; model < QUO_N_MODELS; model++)
    {
      gtk_widget_set_visible (self->rows[model], rows[model].applies);
      quo_set_css_class (self->rows[model], "chosen", model == chosen);
      quo_verdict_row_set_result (self->rows[model],
                                  rows[model].verdict != NULL ? &rows[model].verdict->kind : NULL,
                                  quo_model_row_result (&rows[model]));
    }
}

static void
on_activated (QuoModelList *self, GtkListBoxRow *row)
{
  g_signal_emit_by_name (self, "chosen", quo_get_index (row));
}

static GtkWidget *
make_list (QuoModelList *self, const char *name)
{
  GtkWidget *list = g_object_new (GTK_TYPE_LIST_BOX, "selection-mode", GTK_SELECTION_NONE, NULL);

  gtk_widget_add_css_class (list, "rows");
  quo_set_name (list, name);
  g_signal_connect_swapped (list, "row-activated", G_CALLBACK (on_activated), self);
  return list;
}

static void
add_row (QuoModelList *self, GtkWidget *list, QuoModel model, const char *name)
{
  GtkWidget *row = quo_verdict_row_new ();

  quo_verdict_row_set_name (row, name);
  gtk_widget_set_tooltip_text (row, _ (quo_model_spec (model)->summary));
  quo_wrap_tooltip (row);
  quo_set_index (row, model);
  gtk_list_box_append (GTK_LIST_BOX (list), row);
  self->rows[model] = row;
}

static void
quo_model_list_class_init (QuoModelListClass *klass)
{
  g_signal_new ("chosen", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                G_TYPE_NONE, 1, G_TYPE_UINT);
}

static void
quo_model_list_init (QuoModelList *self)
{
  GtkWidget *leading = quo_box_add (GTK_WIDGET (self), make_list (self, _ ("Models")));
  GtkWidget *others = make_list (self, _ ("Other Models"));

  gtk_orientable_set_orientation (GTK_ORIENTABLE (self), GTK_ORIENTATION_VERTICAL);
  quo_box_add (GTK_WIDGET (self), g_object_new (GTK_TYPE_EXPANDER, "label", _ ("Other Models"),
                                                "child", others, NULL));
  for (guint i = 0; i < QUO_N_MODELS; i++)
    {
      const char *title = NULL;
      gboolean is_leading = FALSE;
      QuoModel model = quo_model_list_nth (i, &title, &is_leading);

      add_row (self, is_leading ? leading : others, model, title);
    }
}
