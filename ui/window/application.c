/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Starts the program, and gives each file that is opened its window. */

#include "window/application.h"

#include "identity.h"
#include "resources.h"
#include "widget/common/primary-key.h"
#include "window/action-map.h"
#include "window/common/menu-names.h"
#include "window/preferences.h"
#include "window/start/recovery-dialog.h"

#include <glib/gi18n-lib.h>

struct _QuoApplication
{
  GtkApplication parent_instance;

  QuoAppearance *appearance;
  QuoRecoveryDialog *recovery; /* NULL until the first window is there */
};

G_DEFINE_FINAL_TYPE (QuoApplication, quo_application, GTK_TYPE_APPLICATION)

static void
on_quit (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  g_autoptr (GList) windows
    = g_list_copy (gtk_application_get_windows (GTK_APPLICATION (user_data)));

  /* Each may ask about its changes, and stay. */
  for (GList *l = windows; l != NULL; l = l->next)
    gtk_window_close (l->data);
}

static void
on_new_window (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *window = quo_application_new_window (user_data);

  quo_window_show_start (window);
  gtk_window_present (GTK_WINDOW (window));
}

static void
on_preferences (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  GtkWindow *parent = gtk_application_get_active_window (user_data);

  gtk_window_present (
    GTK_WINDOW (quo_preferences_new (parent, quo_settings_get_default ())));
}

/* Returns NULL for a value of identity.conf that the releaser has yet to fill in. */
static const char *
omit_placeholder (const char *value)
{
  g_autofree char *lower = g_ascii_strdown (value, -1);

  return strstr (lower, "example") != NULL || strstr (value, "YEAR") != NULL ? NULL : value;
}

static void
on_about (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  const char *const authors[] = { omit_placeholder (QUO_MAINTAINER), NULL };

  gtk_show_about_dialog (
    gtk_application_get_active_window (user_data), "program-name",
    _ ("Quorate"), "logo-icon-name", gtk_window_get_default_icon_name (),
    "version", QUO_VERSION, "copyright", omit_placeholder (QUO_COPYRIGHT),
    "website", omit_placeholder (QUO_HOMEPAGE), "comments",
    _ ("Simulate distributed protocols, inject faults and check consistency"),
    "license-type", GTK_LICENSE_LGPL_2_1, "authors", authors[0] != NULL ? authors : NULL,
    /* TRANSLATORS: the names of those who translated, one a line */
    "translator-credits", _ ("translator-credits"), NULL);
}

static const GActionEntry entries[] = {
  { "quit", on_quit },
  { "new-window", on_new_window },
  { "preferences", on_preferences },
  { "about", on_about },
};

static void
quo_application_startup (GApplication *application)
{
  QuoApplication *self = QUO_APPLICATION (application);

  G_APPLICATION_CLASS (quo_application_parent_class)->startup (application);

  g_resources_register (quo_resources_get_resource ());
  self->appearance = quo_appearance_new (gdk_display_get_default (),
                                         quo_settings_get_default ());
  /* The icon gets the application's id as its name when it is installed. */
  gtk_window_set_default_icon_name (
    gtk_icon_theme_has_icon (gtk_icon_theme_get_for_display (gdk_display_get_default ()),
                             QUO_APPLICATION_ID) ? QUO_APPLICATION_ID : "quorate");
  g_action_map_add_action_entries (G_ACTION_MAP (self), entries,
                                   G_N_ELEMENTS (entries), self);
  quo_application_bind_keys (GTK_APPLICATION (self));
  quo_primary_adapt_widgets ();
  quo_name_menu_items ();
}

static void
quo_application_shutdown (GApplication *application)
{
  g_clear_object (&QUO_APPLICATION (application)->recovery);
  g_clear_object (&QUO_APPLICATION (application)->appearance);
  G_APPLICATION_CLASS (quo_application_parent_class)->shutdown (application);
}

/* A window in which nothing is open, or a new one. */
static QuoWindow *
find_room (QuoApplication *self)
{
  for (GList *l = gtk_application_get_windows (GTK_APPLICATION (self)); l != NULL;
       l = l->next)
    if (QUO_IS_WINDOW (l->data) && quo_window_is_empty (l->data))
      return l->data;
  return quo_application_new_window (self);
}

static void
on_recovered (QuoApplication *self, QuoJournal *journal)
{
  GFile *file = quo_journal_file (journal);
  QuoWindow *window
    = file != NULL ? quo_window_find (GTK_APPLICATION (self), file) : NULL;

  /* The recovered changes replace the saved file in its window. */
  if (window == NULL || quo_window_has_changes (window))
    window = find_room (self);
  quo_window_recover (window, journal);
  gtk_window_present (GTK_WINDOW (window));
}

/* Recovery is offered once, as soon as the dialog can have a parent. */
static void
offer_recovery (QuoApplication *self)
{
  GtkWindow *parent = gtk_application_get_active_window (GTK_APPLICATION (self));
  g_autofree char *folder = quo_journal_folder ();

  if (self->recovery != NULL || parent == NULL)
    return;
  self->recovery = quo_recovery_dialog_new (folder);
  g_signal_connect_object (self->recovery, "opened", G_CALLBACK (on_recovered),
                           self, G_CONNECT_SWAPPED);
  quo_recovery_dialog_offer (self->recovery, parent);
}

static void
quo_application_activate (GApplication *application)
{
  GtkWindow *window
    = gtk_application_get_active_window (GTK_APPLICATION (application));

  if (window == NULL)
    {
      window = GTK_WINDOW (
        quo_application_new_window (QUO_APPLICATION (application)));
      quo_window_show_start (QUO_WINDOW (window));
    }
  gtk_window_present (window);
  offer_recovery (QUO_APPLICATION (application));
}

/* Removes the windows that were made for files that could not be read. */
static void
remove_unused_windows (QuoApplication *self)
{
  g_autoptr (GList) windows
    = g_list_copy (gtk_application_get_windows (GTK_APPLICATION (self)));

  for (GList *l = windows; l != NULL; l = l->next)
    if (QUO_IS_WINDOW (l->data) && quo_window_is_empty (l->data)
        && !gtk_widget_get_visible (l->data))
      gtk_window_destroy (l->data);
}

/**
 * quo_application_open_files:
 * @first: (nullable): the window that takes the first file, as when it is dropped
 *   there; else the files go to new windows
 * @files: scenarios
 * @n_files: how many
 *
 * Opens each in a window of its own. What cannot be read is told of in the last
 * window, file by file, and keeps none of the others from being opened.
 */
void
quo_application_open_files (QuoApplication *self,
                            QuoWindow *first,
                            GFile **files,
                            guint n_files)
{
  g_return_if_fail (QUO_IS_APPLICATION (self));

  g_autoptr (GPtrArray) messages = g_ptr_array_new_with_free_func (g_free);
  QuoWindow *shown = first;

  for (guint i = 0; i < n_files; i++)
    {
      QuoWindow *window = i == 0 && first != NULL ? first : find_room (self);
      gboolean is_asked = quo_window_has_changes (window);

      if (quo_window_open (window, files[i]) || is_asked)
        {
          QuoWindow *there = quo_window_find (GTK_APPLICATION (self), files[i]);

          shown = there != NULL ? there : window;
          gtk_window_present (GTK_WINDOW (shown));
          continue;
        }
      g_ptr_array_add (messages, g_strdup (quo_window_error (window)));
      quo_window_show_error (window, "");
    }

  if (messages->len > 0)
    {
      g_autofree char *text = NULL;

      /* Without any other window, the gallery is there to go on with. */
      if (shown == NULL)
        {
          shown = find_room (self);
          quo_window_show_start (shown);
        }
      g_ptr_array_add (messages, NULL);
      text = g_strjoinv ("\n", (char **) messages->pdata);
      quo_window_show_error (shown, text);
      gtk_window_present (GTK_WINDOW (shown));
    }
  remove_unused_windows (self);
}

static void
quo_application_open (GApplication *application,
                      GFile **files,
                      int n_files,
                      const char *hint)
{
  quo_application_open_files (QUO_APPLICATION (application), NULL, files,
                              (guint) n_files);
  offer_recovery (QUO_APPLICATION (application));
}

static void
quo_application_class_init (QuoApplicationClass *klass)
{
  GApplicationClass *application_class = G_APPLICATION_CLASS (klass);

  application_class->startup = quo_application_startup;
  application_class->shutdown = quo_application_shutdown;
  application_class->activate = quo_application_activate;
  application_class->open = quo_application_open;
}

static void
quo_application_init (QuoApplication *self)
{
}

/**
 * quo_application_new:
 * @is_unique: whether a second start hands its files to the first
 *
 * Returns: (transfer full): the application
 */
QuoApplication *
quo_application_new (gboolean is_unique)
{
  return g_object_new (QUO_TYPE_APPLICATION, "application-id",
                       QUO_APPLICATION_ID, "resource-base-path",
                       "/io/github/quorate/Quorate", "flags",
                       G_APPLICATION_HANDLES_OPEN
                         | (is_unique ? 0 : G_APPLICATION_NON_UNIQUE),
                       NULL);
}

/**
 * quo_application_new_window:
 *
 * Returns: (transfer none): a window without a document, not yet shown
 */
QuoWindow *
quo_application_new_window (QuoApplication *self)
{
  g_return_val_if_fail (QUO_IS_APPLICATION (self), NULL);

  return QUO_WINDOW (quo_window_new (GTK_APPLICATION (self),
                                     quo_settings_get_default (),
                                     self->appearance));
}
