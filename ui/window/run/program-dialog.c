/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/run/program-dialog.h"

#include "scenario/program.h"
#include "widget/common/names.h"
#include "window/common/file-chooser.h"
#include "window/common/help.h"
#include "window/common/settings.h"

#include <glib/gi18n-lib.h>
#include <string.h>

struct _QuoProgramDialog
{
  GtkWindow parent_instance;

  GtkEditable *command;
  GtkWidget   *row;
  GtkWidget   *run_button;
  GtkLabel    *error_label;

  GtkNativeDialog *chooser;
  QuoDocument          *document;
};

G_DEFINE_FINAL_TYPE (QuoProgramDialog, quo_program_dialog, GTK_TYPE_WINDOW)

static void
show_error (QuoProgramDialog *self,
            const char       *text)
{
  gtk_label_set_text (self->error_label, text != NULL ? text : "");
  gtk_widget_set_visible (GTK_WIDGET (self->error_label), text != NULL);
}

static void
on_changed (QuoProgramDialog *self)
{
  const char *obstacle = quo_extern_obstacle ();

  show_error (self, obstacle);
  gtk_widget_set_sensitive (self->row, obstacle == NULL);
  gtk_widget_set_sensitive (self->run_button,
                            obstacle == NULL && *gtk_editable_get_text (self->command));
}

static void
on_file_chosen (GFile *file, gpointer user_data)
{
  QuoProgramDialog *self = user_data;
  g_autofree char *path = g_file_get_parse_name (file);
  g_autofree char *quoted = g_shell_quote (path);

  gtk_editable_set_text (self->command, strpbrk (path, " \t'\"\\#") != NULL ? quoted : path);
  gtk_entry_grab_focus_without_selecting (GTK_ENTRY (self->command));
  gtk_editable_set_position (self->command, -1);
}

static void
on_browse (QuoProgramDialog *self)
{
  quo_file_chooser_show (quo_file_chooser_new (GTK_WINDOW (self), _ ("Choose Program"),
                                               NULL, NULL),
                         &self->chooser, on_file_chosen, self, NULL);
}

/* No shell sees the text. Only its quotes and "~/" are understood. */
static char **
parse_command (const char  *text,
               GError     **error)
{
  g_auto (GStrv) words = NULL;

  if (!g_shell_parse_argv (text, NULL, &words, error))
    return NULL;
  for (guint i = 0; words[i] != NULL; i++)
    if (g_str_has_prefix (words[i], "~/"))
      {
        g_autofree char *word = words[i];

        words[i] = g_build_filename (g_get_home_dir (), word + 1, NULL);
      }

  return quo_extern_resolve ((const char **) words, error);
}

static void
on_run (QuoProgramDialog *self)
{
  const char *text = gtk_editable_get_text (self->command);
  g_autoptr (GError) error = NULL;
  g_auto (GStrv) command = parse_command (text, &error);
  g_autoptr (QuoScenario) next = NULL;

  if (command == NULL)
    {
      show_error (self, error->message);
      return;
    }
  g_settings_set_string (quo_settings_get_default (), "recent-program", text);
  next = quo_scenario_with_command (quo_document_scenario (self->document),
                                    (const char **) command);
  quo_document_edit (self->document, next, _("Choose Program"), TRUE);
  gtk_window_destroy (GTK_WINDOW (self));
}

static void
quo_program_dialog_dispose (GObject *object)
{
  QuoProgramDialog *self = QUO_PROGRAM_DIALOG (object);

  quo_file_chooser_dismiss (&self->chooser);
  g_clear_object (&self->document);
  G_OBJECT_CLASS (quo_program_dialog_parent_class)->dispose (object);
}

static void
quo_program_dialog_class_init (QuoProgramDialogClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_program_dialog_dispose;
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_Escape, 0, "window.close", NULL);
  gtk_widget_class_set_template_from_resource (
    widget_class, "/io/github/quorate/Quorate/run/program-dialog.ui");
  gtk_widget_class_bind_template_child (widget_class, QuoProgramDialog, command);
  gtk_widget_class_bind_template_child (widget_class, QuoProgramDialog, row);
  gtk_widget_class_bind_template_child (widget_class, QuoProgramDialog, run_button);
  gtk_widget_class_bind_template_child (widget_class, QuoProgramDialog, error_label);
  gtk_widget_class_bind_template_callback (widget_class, on_browse);
  gtk_widget_class_bind_template_callback (widget_class, on_changed);
  gtk_widget_class_bind_template_callback (widget_class, on_run);
}

static void
quo_program_dialog_init (QuoProgramDialog *self)
{
  g_autofree char *recent = g_settings_get_string (quo_settings_get_default (),
                                                   "recent-program");

  gtk_widget_init_template (GTK_WIDGET (self));
  quo_help_add_key (GTK_WINDOW (self), "programs");
  quo_name_controls (GTK_WIDGET (self));
  gtk_editable_set_text (self->command, recent);
  on_changed (self);
}

/* The dialog offers the command that the person chose last, and never one from a file. */
QuoProgramDialog *
quo_program_dialog_present (GtkWindow   *parent,
                            QuoDocument *document)
{
  QuoProgramDialog *self = g_object_new (QUO_TYPE_PROGRAM_DIALOG, "transient-for", parent,
                                         NULL);

  self->document = g_object_ref (document);
  gtk_window_present (GTK_WINDOW (self));
  gtk_widget_grab_focus (GTK_WIDGET (self->command));

  return self;
}
