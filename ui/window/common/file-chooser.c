/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/common/file-chooser.h"

#include <glib/gi18n-lib.h>

/* How long a dismissed dialog is kept, s. */
#define LINGER 30

typedef struct
{
  GtkNativeDialog **slot;
  QuoFileChosenFunc chosen;
  gpointer user_data;
  GDestroyNotify destroy;
} Waiting;

static void
waiting_free (gpointer data, GClosure *closure)
{
  Waiting *self = data;

  if (self->destroy != NULL)
    self->destroy (self->user_data);
  g_free (self);
}

static void
on_response (GtkNativeDialog *dialog, int response, Waiting *self)
{
  /* The callback may open the next dialog. */
  GtkNativeDialog *own = g_steal_pointer (self->slot);
  g_autoptr (GFile) file = response == GTK_RESPONSE_ACCEPT
                             ? gtk_file_chooser_get_file (GTK_FILE_CHOOSER (own))
                             : NULL;

  if (file != NULL)
    self->chosen (file, self->user_data);
  quo_file_chooser_dismiss (&own);
}

static gboolean
on_lingered (gpointer dialog)
{
  g_object_unref (dialog);
  return G_SOURCE_REMOVE;
}

/**
 * quo_file_chooser_dismiss:
 * @slot: holds a dialog, or %NULL; is cleared
 *
 * Closes the dialog without an answer. It is only freed later: if GTK 4.18's path bar is destroyed
 * while it still looks up its folders, the next result makes it use freed memory.
 */
void
quo_file_chooser_dismiss (GtkNativeDialog **slot)
{
  GtkNativeDialog *dialog = g_steal_pointer (slot);

  if (dialog == NULL)
    return;
  g_signal_handlers_disconnect_matched (dialog, G_SIGNAL_MATCH_FUNC, 0, 0, NULL, on_response, NULL);
  gtk_native_dialog_hide (dialog);
  gtk_native_dialog_set_transient_for (dialog, NULL);
  g_timeout_add_seconds (LINGER, on_lingered, dialog);
}

/**
 * quo_file_chooser_new:
 * @accept: (nullable): the label of the button
 * @name: (nullable): the name to suggest for saving; %NULL to open a file. Characters that
 *   some file systems refuse are replaced.
 *
 * Returns: (transfer full): a modal dialog for quo_file_chooser_show()
 */
GtkFileChooserNative *
quo_file_chooser_new (GtkWindow *parent,
                      const char *title,
                      const char *accept,
                      const char *name)
{
  GtkFileChooserNative *self = gtk_file_chooser_native_new (
    title, parent,
    name != NULL ? GTK_FILE_CHOOSER_ACTION_SAVE : GTK_FILE_CHOOSER_ACTION_OPEN, accept,
    _ ("_Cancel"));
  g_autofree char *safe = g_strdup (name);

  gtk_native_dialog_set_modal (GTK_NATIVE_DIALOG (self), TRUE);
  if (safe != NULL)
    gtk_file_chooser_set_current_name (GTK_FILE_CHOOSER (self),
                                       g_strdelimit (safe, "/\\:*?\"<>|", '-'));
  return self;
}

/**
 * quo_file_chooser_show:
 * @self: (transfer full): is dropped if @slot already holds a dialog
 * @slot: holds the dialog until it is answered; its owner dismisses it in dispose
 * @chosen: is not called if the person cancels
 * @destroy: (nullable): frees @user_data
 */
void
quo_file_chooser_show (GtkFileChooserNative *self,
                       GtkNativeDialog **slot,
                       QuoFileChosenFunc chosen,
                       gpointer user_data,
                       GDestroyNotify destroy)
{
  Waiting *waiting = g_new (Waiting, 1);

  *waiting = (Waiting){ slot, chosen, user_data, destroy };
  g_signal_connect_data (self, "response", G_CALLBACK (on_response), waiting,
                         waiting_free, 0);
  if (*slot != NULL)
    {
      g_object_unref (self);
      return;
    }
  *slot = GTK_NATIVE_DIALOG (self);
  gtk_native_dialog_show (*slot);
}
