/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/panels/log-form.h"

#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "window/common/help.h"

#include <glib/gi18n-lib.h>

typedef struct
{
  QuoDocument *document;
  char *path;
  gboolean is_folder;
  GtkWidget *box;
  GtkWidget *parser;
  GtkWidget *delimiter;
  GtkWidget *message;
  GtkWindow *dialog; /* around the form, or NULL */
} Form;

static void
form_free (gpointer data)
{
  Form *self = data;

  g_object_unref (self->document);
  g_free (self->path);
  g_free (self);
}

/* An empty entry leaves the choice to the reader. */
static const char *
text_of (GtkWidget *entry)
{
  const char *text = gtk_editable_get_text (GTK_EDITABLE (entry));

  return *text != '\0' ? text : NULL;
}

static void
show_error (Form *self, const GError *error)
{
  gtk_label_set_text (GTK_LABEL (self->message), error->message);
  gtk_widget_set_visible (self->message, TRUE);
  quo_say (self->box, error->message);
}

static void
on_read (Form *self)
{
  /* The panel makes a new form for the log that was read. */
  G_GNUC_UNUSED g_autoptr (GtkWidget) kept = g_object_ref (self->box);
  g_autoptr (GError) error = NULL;
  QuoEvidenceOptions options = { .format = QUO_EVIDENCE_SHIVIZ,
                                 .parser = text_of (self->parser),
                                 .delimiter = text_of (self->delimiter),
                                 .is_folder = self->is_folder };

  if (!quo_document_read_record (self->document, self->path, &options, &error))
    show_error (self, error);
  else if (self->dialog != NULL)
    gtk_window_destroy (self->dialog);
}

static GtkWidget *
add_entry (Form *self, const char *name, const char *text, const char *example)
{
  GtkWidget *entry = gtk_entry_new ();

  gtk_editable_set_text (GTK_EDITABLE (entry), text != NULL ? text : "");
  gtk_entry_set_placeholder_text (GTK_ENTRY (entry), example);
  gtk_widget_set_tooltip_text (entry, text);
  gtk_widget_add_css_class (entry, "monospace");
  quo_set_name (entry, name);
  g_signal_connect_swapped (entry, "activate", G_CALLBACK (on_read), self);
  quo_box_add (self->box, quo_label_new (name, "muted"));
  return quo_box_add (self->box, entry);
}

static Form *
form_new (QuoDocument *document, const char *path, const QuoEvidenceOptions *options)
{
  Form *self = g_new0 (Form, 1);
  GtkWidget *button = gtk_button_new_with_label (_ ("Parse the Log"));

  self->document = g_object_ref (document);
  self->path = g_strdup (path);
  self->is_folder = options->is_folder;
  self->box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 6);
  g_object_set_data_full (G_OBJECT (self->box), "quo-form", self, form_free);
  self->parser = add_entry (self, _ ("Parser expression"), options->parser,
                            "(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)");
  self->delimiter = add_entry (self, _ ("Execution delimiter"), options->delimiter,
                               "^=== (?<trace>.*) ===$");
  self->message = quo_box_add (self->box, quo_paragraph_new ("", "tone-bad"));
  gtk_widget_set_visible (self->message, FALSE);
  g_signal_connect_swapped (button, "clicked", G_CALLBACK (on_read), self);
  quo_box_add (self->box, button);
  quo_name_controls (button);
  return self;
}

/**
 * quo_log_form_new:
 * @document: gets the log when it is read
 * @path: the log
 * @options: the expressions to begin with
 *
 * Returns: (transfer floating): the form
 */
GtkWidget *
quo_log_form_new (QuoDocument *document, const char *path, const QuoEvidenceOptions *options)
{
  return form_new (document, path, options)->box;
}

/**
 * quo_log_dialog_present:
 * @error: why the log at @path could not be read
 *
 * Asks for the expressions of a log whose layout could not be guessed.
 */
void
quo_log_dialog_present (GtkWindow *parent,
                        QuoDocument *document,
                        const char *path,
                        const GError *error)
{
  Form *self = form_new (document, path, &(QuoEvidenceOptions) { 0 });
  GtkEventController *keys = gtk_shortcut_controller_new ();

  g_object_set (self->box, "margin-start", 18, "margin-end", 18, "margin-top", 18,
                "margin-bottom", 18, NULL);
  self->dialog = g_object_new (GTK_TYPE_WINDOW, "title", _ ("ShiViz log"), "modal", TRUE,
                               "transient-for", parent, "destroy-with-parent", TRUE,
                               "default-width", 640, "child", self->box, NULL);
  gtk_shortcut_controller_add_shortcut (
    GTK_SHORTCUT_CONTROLLER (keys),
    gtk_shortcut_new (gtk_keyval_trigger_new (GDK_KEY_Escape, 0),
                      gtk_named_action_new ("window.close")));
  gtk_widget_add_controller (GTK_WIDGET (self->dialog), keys);
  quo_help_add_key (self->dialog, "importing-traces");
  /* At the start of the program the parent is not shown yet, and would cover it. */
  gtk_window_present (parent);
  gtk_window_present (self->dialog);
  show_error (self, error);
}
