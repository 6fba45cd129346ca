/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/common/alert.h"

#include "widget/common/names.h"

#include <glib/gi18n-lib.h>

typedef struct
{
  QuoAlertAnswerFunc answered;
  gpointer user_data;
  GDestroyNotify destroy;
} Waiting;

static void
waiting_free (gpointer data, GClosure *closure)
{
  Waiting *waiting = data;

  if (waiting->destroy != NULL)
    waiting->destroy (waiting->user_data);
  g_free (waiting);
}

static void
on_response (GtkDialog *dialog, int response, Waiting *waiting)
{
  QuoAlertAnswerFunc answered = waiting->answered;

  /* Only the first answer counts. The dialog is hidden before another one can open. */
  if (answered == NULL)
    return;
  waiting->answered = NULL;
  gtk_widget_set_visible (GTK_WIDGET (dialog), FALSE);
  answered (response > 0 ? (guint) response : 0, waiting->user_data);
  gtk_window_destroy (GTK_WINDOW (dialog));
}

/* A parent shows no tooltip during a question: on a key press, GTK would move the tooltip to the
 * dialog, and place it outside every monitor. */
static void
shield_parent (GtkWidget *parent)
{
  gtk_widget_set_can_target (parent, FALSE);
}

static void
release_parent (GtkWidget *parent)
{
  gtk_widget_set_can_target (parent, TRUE);
}

/**
 * quo_alert_new:
 * @parent: waits until the question is answered
 * @question: one sentence
 * @detail: what follows from the answers
 * @answers: the first leaves everything as it is; the last is what Return gives
 *
 * Returns: (transfer none): a GtkMessageDialog that is not shown yet
 */
GtkWidget *
quo_alert_new (GtkWindow *parent,
               const char *question,
               const char *detail,
               const QuoAlertAnswer *answers,
               guint n_answers)
{
  GtkWidget *dialog
    = gtk_message_dialog_new (parent,
                              GTK_DIALOG_MODAL | GTK_DIALOG_DESTROY_WITH_PARENT,
                              GTK_MESSAGE_QUESTION, GTK_BUTTONS_NONE, "%s",
                              question);

  /* A title bar would show the question a second time. */
  gtk_window_set_title (GTK_WINDOW (dialog), _ ("Quorate"));
  gtk_message_dialog_format_secondary_text (GTK_MESSAGE_DIALOG (dialog), "%s",
                                            detail);
  for (guint i = 0; i < n_answers; i++)
    {
      GtkWidget *button
        = gtk_dialog_add_button (GTK_DIALOG (dialog), answers[i].label, (int) i);

      if (answers[i].is_dangerous)
        gtk_widget_add_css_class (button, "destructive-action");
      else if (i == n_answers - 1)
        gtk_widget_add_css_class (button, "suggested-action");
    }
  gtk_dialog_set_default_response (GTK_DIALOG (dialog), (int) n_answers - 1);
  gtk_accessible_update_property (GTK_ACCESSIBLE (dialog),
                                  GTK_ACCESSIBLE_PROPERTY_LABEL, question,
                                  GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, detail,
                                  -1);
  quo_name_controls (dialog);
  if (parent != NULL)
    {
      g_signal_connect_object (dialog, "map", G_CALLBACK (shield_parent), parent, G_CONNECT_SWAPPED);
      g_signal_connect_object (dialog, "unmap", G_CALLBACK (release_parent), parent,
                               G_CONNECT_SWAPPED);
    }
  return dialog;
}

static void
on_parent_painted (GtkWindow *question, GdkFrameClock *clock)
{
  g_signal_handlers_disconnect_by_func (clock, on_parent_painted, question);
  gtk_window_present (question);
}

/* A dialog is centred on its parent, which has no place and size before its first frame. */
static void
present_above_parent (GtkWindow *question)
{
  GtkWidget *parent = GTK_WIDGET (gtk_window_get_transient_for (question));
  gboolean is_shown = parent != NULL && gtk_widget_get_mapped (parent);
  GdkFrameClock *clock = is_shown ? gtk_widget_get_frame_clock (parent) : NULL;

  if (clock == NULL || gdk_frame_clock_get_frame_counter (clock) > 0)
    {
      gtk_window_present (question);
      return;
    }
  g_signal_connect_object (clock, "after-paint", G_CALLBACK (on_parent_painted), question,
                           G_CONNECT_SWAPPED);
  /* The counter is still 0 after the first frame, and no other may be due. */
  gtk_widget_queue_draw (parent);
}

/**
 * quo_alert_present:
 * @question: as quo_alert_new() makes it
 * @answered: called once; not at all when the parent is closed first
 *
 * Asks, and takes the question away after the answer.
 */
void
quo_alert_present (GtkWidget *question,
                   QuoAlertAnswerFunc answered,
                   gpointer user_data,
                   GDestroyNotify destroy)
{
  Waiting *waiting = g_new0 (Waiting, 1);

  waiting->answered = answered;
  waiting->user_data = user_data;
  waiting->destroy = destroy;
  g_signal_connect_data (question, "response", G_CALLBACK (on_response),
                         waiting, waiting_free, 0);
  present_above_parent (GTK_WINDOW (question));
}

typedef struct
{
  char *path;
  QuoReplaceFunc answered;
  gpointer user_data;
  GDestroyNotify destroy;
} Replacement;

static void
replacement_free (gpointer data)
{
  Replacement *replacement = data;

  if (replacement->destroy != NULL)
    replacement->destroy (replacement->user_data);
  g_free (replacement->path);
  g_free (replacement);
}

static void
on_replacement_answer (guint answer, gpointer user_data)
{
  Replacement *replacement = user_data;

  replacement->answered (answer == 1, replacement->path, replacement->user_data);
}

/**
 * quo_alert_replace:
 * @path: a file that is there, under a name that no file dialog has asked about
 * @answered: as for quo_alert_present()
 *
 * Asks whether the file may be replaced.
 */
void
quo_alert_replace (GtkWindow *parent,
                   const char *path,
                   QuoReplaceFunc answered,
                   gpointer user_data,
                   GDestroyNotify destroy)
{
  const QuoAlertAnswer answers[] = {
    { _ ("_Cancel") },
    { _ ("_Replace"), TRUE },
  };
  Replacement *replacement = g_new0 (Replacement, 1);
  g_autofree char *name = g_filename_display_basename (path);
  g_autofree char *question = g_strdup_printf (_ ("Replace “%s”?"), name);

  replacement->path = g_strdup (path);
  replacement->answered = answered;
  replacement->user_data = user_data;
  replacement->destroy = destroy;
  quo_alert_present (
    quo_alert_new (parent, question,
                   _ ("A file with this name already exists. Replacing it will overwrite its "
                      "contents."),
                   answers, G_N_ELEMENTS (answers)),
    on_replacement_answer, replacement, replacement_free);
}
