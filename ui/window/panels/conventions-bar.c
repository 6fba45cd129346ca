/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/panels/conventions-bar.h"

#include "document/reading.h"
#include "history/classroom/classroom.h"
#include "history/origin.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "window/common/help.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define SPACING 6

struct _QuoConventionsBar
{
  GtkBox parent_instance;

  GtkWidget *groups[QUO_N_CONVENTIONS];
  GtkDropDown *choices[QUO_N_CONVENTIONS];
  GtkWidget *warning;

  QuoDocument *document;
  char *refused; /* in the dialog: the path of the file that could not be read */
  gboolean is_filling;
};

G_DEFINE_FINAL_TYPE (QuoConventionsBar, quo_conventions_bar, GTK_TYPE_BOX)

static void
show_warning (QuoConventionsBar *self, const char *text)
{
  gtk_label_set_text (GTK_LABEL (self->warning), text != NULL ? text : "");
  gtk_widget_set_visible (self->warning, text != NULL);
}

/* Returns the #QuoWorkload that all keys share, or 0. */
static guint
detect_workload (QuoHistory *history)
{
  const QuoOperations *o = quo_history_operations (history);
  guint workload = 0;

  for (guint32 i = 0; i < o->n; i++)
    {
      QuoValue key
        = o->n_parts[i] > 0 ? quo_history_parts (history)->key[o->first_part[i]] : o->key[i];
      guint own = QUO_WORKLOAD_REGISTER + quo_history_object (history, key);

      if ((workload != 0 && own != workload) || o->kind[i] == QUO_OPERATION_GENERATE)
        return 0;
      workload = own;
    }
  return workload <= QUO_WORKLOAD_BANK ? workload : 0;
}

/* Says what the default was for @history, unless that is NULL. */
static void
name_default (QuoConventionsBar *self, QuoConvention convention, QuoHistory *history)
{
  GtkStringList *names = GTK_STRING_LIST (gtk_drop_down_get_model (self->choices[convention]));
  guint choice = history != NULL ? quo_history_conventions (history)->choice[convention] : 0;

  if (history != NULL && choice == 0 && convention == QUO_CONVENTION_WORKLOAD)
    choice = detect_workload (history);

  g_autofree char *name
    = choice == 0
        ? g_strdup (_ ("Default"))
        : g_strdup_printf (convention <= QUO_CONVENTION_INDEPENDENT_KEYS ? _ ("Detected: %s")
                                                                         : _ ("Default: %s"),
                           gtk_string_list_get_string (names, choice));

  if (!g_str_equal (name, gtk_string_list_get_string (names, 0)))
    gtk_string_list_splice (names, 0, 1, (const char *[]){ name, NULL });
}

/* Offers the conventions that matter to the open history. */
static void
fill (QuoConventionsBar *self)
{
  QuoRun *run = quo_document_run (self->document);
  const QuoConventions *chosen = quo_document_conventions (self->document);
  gboolean is_history = run != NULL && quo_run_trace (run) == NULL;
  gboolean has_conventions = is_history && !quo_history_is_classroom (quo_run_history (run));

  gtk_widget_set_visible (GTK_WIDGET (self), has_conventions);
  if (!has_conventions)
    return;

  self->is_filling = TRUE;
  for (QuoConvention i = 0; i < QUO_N_CONVENTIONS; i++)
    {
      name_default (self, i, chosen->choice[i] == 0 ? quo_run_history (run) : NULL);
      gtk_drop_down_set_selected (self->choices[i], chosen->choice[i]);
      gtk_widget_set_visible (self->groups[i],
                              i <= QUO_CONVENTION_INDEPENDENT_KEYS || chosen->choice[i] != 0
                                || quo_history_conventions (quo_run_history (run))->choice[i] != 0);
    }
  self->is_filling = FALSE;
  show_warning (self, NULL);
}

static QuoConventions
get_choices (QuoConventionsBar *self)
{
  QuoConventions conventions;

  for (QuoConvention i = 0; i < QUO_N_CONVENTIONS; i++)
    conventions.choice[i] = (guint8) gtk_drop_down_get_selected (self->choices[i]);

  return conventions;
}

static void
on_choice (QuoConventionsBar *self)
{
  g_autoptr (GError) error = NULL;
  QuoConventions wanted;

  if (self->is_filling || self->refused != NULL)
    return;
  wanted = get_choices (self);
  if (memcmp (&wanted, quo_document_conventions (self->document), sizeof wanted) == 0
      || quo_document_set_conventions (self->document, &wanted, &error))
    return;
  fill (self);
  show_warning (self, error->message);
  quo_say (GTK_WIDGET (self), error->message);
}

/* The choices keep the spelling of the flags, which warnings quote. */
static void
add_choice (QuoConventionsBar *self, GtkWidget *row, QuoConvention convention)
{
  const QuoConventionSpec *spec = quo_convention_spec (convention);
  g_autofree char *all = g_strconcat (_ ("Default"), "|", spec->choices, NULL);
  g_auto (GStrv) names = g_strsplit (all, "|", -1);
  GtkWidget *group = gtk_box_new (GTK_ORIENTATION_VERTICAL, 2);
  GtkWidget *choice = gtk_drop_down_new_from_strings ((const char *const *) names);

  quo_box_add (group, quo_paragraph_new (_ (spec->title), "muted"));
  self->choices[convention] = GTK_DROP_DOWN (quo_box_add (group, choice));
  quo_set_choice (self->choices[convention], _ (spec->title));
  gtk_widget_set_tooltip_text (choice, _ (spec->description));
  g_signal_connect_swapped (choice, "notify::selected", G_CALLBACK (on_choice), self);
  self->groups[convention] = quo_box_add (row, group);
}

static void
quo_conventions_bar_dispose (GObject *object)
{
  g_clear_object (&QUO_CONVENTIONS_BAR (object)->document);
  g_clear_pointer (&QUO_CONVENTIONS_BAR (object)->refused, g_free);
  G_OBJECT_CLASS (quo_conventions_bar_parent_class)->dispose (object);
}

static void
quo_conventions_bar_class_init (QuoConventionsBarClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = quo_conventions_bar_dispose;
}

static void
quo_conventions_bar_init (QuoConventionsBar *self)
{
  GtkWidget *row = gtk_box_new (GTK_ORIENTATION_VERTICAL, SPACING);

  quo_box_add (GTK_WIDGET (self), row);
  for (QuoConvention i = 0; i < QUO_N_CONVENTIONS; i++)
    add_choice (self, row, i);
  self->warning = quo_box_add (GTK_WIDGET (self), quo_paragraph_new ("", "tone-bad"));
}

/**
 * quo_conventions_bar_new:
 * @document: what is shown
 *
 * Returns: (transfer floating): a bar that is visible only while a history file is open
 */
GtkWidget *
quo_conventions_bar_new (QuoDocument *document)
{
  static const char *const signals[] = { "notify::run", "failed" };
  QuoConventionsBar *self = g_object_new (QUO_TYPE_CONVENTIONS_BAR, "orientation",
                                          GTK_ORIENTATION_VERTICAL, "margin-top", SPACING, NULL);

  self->document = g_object_ref (document);
  for (guint i = 0; i < G_N_ELEMENTS (signals); i++)
    g_signal_connect_object (document, signals[i], G_CALLBACK (fill), self, G_CONNECT_SWAPPED);
  fill (self);

  return GTK_WIDGET (self);
}

static void
on_open (QuoConventionsBar *self)
{
  QuoEvidenceOptions options = { .reading.conventions = get_choices (self) };
  g_autoptr (GtkWindow) dialog
    = g_object_ref (GTK_WINDOW (gtk_widget_get_root (GTK_WIDGET (self))));
  g_autoptr (GError) error = NULL;

  if (quo_document_read_record (self->document, self->refused, &options, &error))
    {
      gtk_window_destroy (dialog);
      return;
    }
  show_warning (self, error->message);
  quo_say (GTK_WIDGET (self), error->message);
}

/**
 * quo_conventions_dialog_present:
 * @document: gets the history once it can be read
 * @error: why the history at @path was refused
 *
 * Asks for the workload and the conventions of a history that does not fit the detected ones.
 */
void
quo_conventions_dialog_present (GtkWindow *parent,
                                QuoDocument *document,
                                const char *path,
                                const GError *error)
{
  QuoConventionsBar *self
    = g_object_new (QUO_TYPE_CONVENTIONS_BAR, "orientation", GTK_ORIENTATION_VERTICAL, "spacing",
                    2 * SPACING, "margin-start", 3 * SPACING, "margin-end", 3 * SPACING,
                    "margin-top", 3 * SPACING, "margin-bottom", 3 * SPACING, NULL);
  GtkWidget *button = quo_box_add (GTK_WIDGET (self), gtk_button_new_with_label (_ ("Open")));
  GtkWindow *dialog = g_object_new (GTK_TYPE_WINDOW, "title", _ ("Workload and conventions"),
                                    "modal", TRUE, "transient-for", parent, "destroy-with-parent",
                                    TRUE, "default-width", 480, "child", self, NULL);
  GtkEventController *keys = gtk_shortcut_controller_new ();

  self->document = g_object_ref (document);
  self->refused = g_strdup (path);
  g_signal_connect_swapped (button, "clicked", G_CALLBACK (on_open), self);
  quo_name_controls (button);
  gtk_shortcut_controller_add_shortcut (GTK_SHORTCUT_CONTROLLER (keys),
                                        gtk_shortcut_new (gtk_keyval_trigger_new (GDK_KEY_Escape,
                                                                                  0),
                                                          gtk_named_action_new ("window.close")));
  gtk_widget_add_controller (GTK_WIDGET (dialog), keys);
  quo_help_add_key (dialog, "histories");
  show_warning (self, error->message);
  /* At the start of the program the parent is not shown yet, and would cover the dialog. */
  gtk_window_present (parent);
  gtk_window_present (dialog);
}
