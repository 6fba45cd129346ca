/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/export/figure-button.h"

#include "base/file.h"
#include "widget/common/names.h"
#include "window/common/alert.h"
#include "window/common/file-chooser.h"
#include "window/common/settings.h"
#include "window/export/export-task.h"

#include <glib/gi18n-lib.h>

struct _QuoFigureButton
{
  GtkButton parent_instance;

  QuoDocument *document;
  QuoDiagramView *view;
  GtkNativeDialog *chooser;
  QuoJob *job;
};

G_DEFINE_FINAL_TYPE (QuoFigureButton, quo_figure_button, GTK_TYPE_BUTTON)

static void
on_written (gpointer data, const GError *error, gpointer user_data)
{
  QuoFigureButton *self = user_data;
  g_autoptr (QuoExportResult) result = data;
  g_autofree char *warning
    = result != NULL ? g_strjoinv (" · ", result->omissions) : g_strdup (error->message);

  g_clear_pointer (&self->job, quo_job_stop);
  if (result != NULL)
    gtk_widget_activate_action (GTK_WIDGET (self), "win.exported", "^aay", result->paths);
  if (*warning != '\0')
    gtk_widget_activate_action (GTK_WIDGET (self), "win.export-warning", "s", warning);
  if (result == NULL)
    return;

  const char *others[] = { result->glyph_warning, result->size_warning, result->warning };

  for (guint i = 0; i < G_N_ELEMENTS (others); i++)
    if (others[i] != NULL)
      gtk_widget_activate_action (GTK_WIDGET (self), "win.export-warning", "s", others[i]);
}

static void
write_figure (gboolean is_agreed, const char *path, gpointer user_data)
{
  QuoFigureButton *self = user_data;
  g_autoptr (GError) error = NULL;
  QuoPictureChoice choice = {
    .is_figure = TRUE,
    .is_whole = TRUE,
    .format = QUO_EXPORT_SVG,
    .theme = QUO_THEME_LIGHT,
    .scale = g_settings_get_double (quo_settings_get_default (), "export-scale"),
  };

  if (!is_agreed || self->document == NULL)
    return;
  quo_export_format_by_path (path, &choice.format, NULL);
  g_clear_pointer (&self->job, quo_job_stop);
  self->job
    = quo_export_start (self->document, self->view, &choice, path, on_written, self, &error);
  if (self->job == NULL)
    on_written (NULL, error, self);
}

/* The suffix selects the format. A name without one becomes an SVG file. */
static void
on_chosen (GFile *file, gpointer self)
{
  const char *path = g_file_peek_path (file);
  g_autofree char *full = g_strconcat (path, ".svg", NULL);
  QuoExportFormat format;

  if (path == NULL)
    return;
  if (quo_export_format_by_path (path, &format, NULL) || quo_file_is_granted_alone (path))
    write_figure (TRUE, path, self);
  else if (g_file_test (full, G_FILE_TEST_EXISTS))
    quo_alert_replace (GTK_WINDOW (gtk_widget_get_root (self)), full, write_figure,
                       g_object_ref (self), g_object_unref);
  else
    write_figure (TRUE, full, self);
}

static void
quo_figure_button_clicked (GtkButton *button)
{
  QuoFigureButton *self = QUO_FIGURE_BUTTON (button);
  GtkRoot *window = gtk_widget_get_root (GTK_WIDGET (self));
  g_autofree char *stem = quo_draft_stem (QUO_DRAFT (self->document));
  g_autofree char *name = g_strconcat (stem, ".svg", NULL);

  quo_file_chooser_show (quo_file_chooser_new (GTK_WINDOW (window), _ ("Export"), _ ("_Export"),
                                               name),
                         &self->chooser, on_chosen, self, NULL);
}

static void
quo_figure_button_dispose (GObject *object)
{
  QuoFigureButton *self = QUO_FIGURE_BUTTON (object);

  quo_file_chooser_dismiss (&self->chooser);
  g_clear_pointer (&self->job, quo_job_stop);
  g_clear_object (&self->document);
  g_clear_object (&self->view);
  G_OBJECT_CLASS (quo_figure_button_parent_class)->dispose (object);
}

static void
quo_figure_button_class_init (QuoFigureButtonClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = quo_figure_button_dispose;
  GTK_BUTTON_CLASS (klass)->clicked = quo_figure_button_clicked;
}

static void
quo_figure_button_init (QuoFigureButton *self)
{
  g_object_set (self, "label", _ ("Export Figure…"), "valign", GTK_ALIGN_CENTER, NULL);
  quo_name_controls (GTK_WIDGET (self));
}

/* The figure explains the model and the violation that @view shows. */
GtkWidget *
quo_figure_button_new (QuoDocument *document, QuoDiagramView *view)
{
  QuoFigureButton *self = g_object_new (QUO_TYPE_FIGURE_BUTTON, NULL);

  self->document = g_object_ref (document);
  self->view = g_object_ref (view);
  return GTK_WIDGET (self);
}
