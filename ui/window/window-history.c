/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The ways to Check an Exercise: its example, the clipboard and a file. */

#include "window/window-handlers.h"
#include "window/window-private.h"

#include "exercise/kinds.h"
#include "history/classroom/classroom.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* A text box would take seconds to show a much longer text. */
#define TEXT_BYTES_MAX (4 * (gsize) QUO_CLASSROOM_BYTES_MAX)

/* To be called before the draft gets another history. */
void
quo_window_clear_history (QuoWindow *self)
{
  if (self->history_page != NULL)
    quo_history_page_clear (self->history_page);
}

/* The diagram gets the focus, so that another paste replaces the history. */
void
quo_window_show_history (QuoWindow *self)
{
  quo_player_pause (self->player);
  quo_window_go (self, QUO_PLACE_HISTORY);
  quo_window_show_error (self, "");
  gtk_widget_grab_focus (GTK_WIDGET (quo_history_page_view (self->history_page)));
}

/* Returns the text of @file, or NULL if that is no history that the page can show. */
QuoTypedHistory *
quo_window_read_history (GFile *file, const QuoLoader *loader)
{
  g_autoptr (QuoTypedHistory) typed = loader != NULL && quo_loader_is_classroom (loader)
                                        ? quo_typed_history_load (g_file_peek_path (file), NULL)
                                        : NULL;

  return typed != NULL && strlen (typed->text) <= TEXT_BYTES_MAX ? g_steal_pointer (&typed) : NULL;
}

/* The page also saves a blank text, which has no format. Returns NULL for any other file. */
QuoTypedHistory *
quo_window_read_blank_history (GFile *file)
{
  const char *path = g_file_peek_path (file);
  g_autoptr (QuoTypedHistory) typed
    = path != NULL && g_str_has_suffix (path, quo_typed_history_content.suffix)
        ? quo_typed_history_load (path, NULL)
        : NULL;

  return typed != NULL && typed->text[strspn (typed->text, " \t\n")] == '\0'
           ? g_steal_pointer (&typed)
           : NULL;
}

/* Saving must not change the encoding of @file, which holds @typed. A blank one has no @loader. */
gboolean
quo_window_load_history (QuoWindow *self,
                         GFile *file,
                         const QuoLoader *loader,
                         QuoTypedHistory *typed,
                         GError **error)
{
  QuoDraft *draft = self->drafts[QUO_DRAFT_HISTORY];

  quo_window_clear_history (self);
  if (loader == NULL || quo_loader_can_overwrite (loader))
    return quo_draft_open (draft, &quo_typed_history_content, file, error);
  quo_draft_import (draft, &quo_typed_history_content, typed, file);
  return TRUE;
}

/* Unsaved work stays open. */
void
quo_window_on_check_history (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *self = user_data;
  QuoDraft *draft = self->drafts[QUO_DRAFT_HISTORY];
  g_autoptr (QuoTypedHistory) example = quo_typed_history_new (QUO_HISTORY_EXAMPLE, NULL);
  gboolean starts_anew = !quo_draft_is_modified (draft);

  if (starts_anew)
    {
      quo_window_clear_history (self);
      quo_draft_set (draft, &quo_typed_history_content, example, NULL);
    }
  quo_window_show_history (self);
  quo_history_page_focus_text (self->history_page, starts_anew);
}

/* A pasted history is unsaved work. It replaces another such text as a step that can be undone. */
void
quo_window_open_pasted (QuoWindow *self, QuoTypedHistory *typed)
{
  QuoDraft *draft = self->drafts[QUO_DRAFT_HISTORY];

  quo_window_clear_history (self);
  if (quo_draft_content (draft) != NULL && quo_draft_file (draft) == NULL)
    quo_draft_edit (draft, typed, _ ("Paste Exercise"), TRUE);
  else
    quo_draft_restore (draft, &quo_typed_history_content, typed, NULL, NULL);
  quo_window_show_history (self);
}

static void
on_pasted (GObject *clipboard, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (QuoWindow) self = user_data;
  g_autofree char *text = gdk_clipboard_read_text_finish (GDK_CLIPBOARD (clipboard), result, NULL);

  /* The window may have been closed meanwhile. */
  if (gtk_window_get_application (GTK_WINDOW (self)) == NULL)
    return;

  g_autoptr (QuoTypedHistory) typed = quo_typed_history_new (text != NULL ? text : "", NULL);

  if (!quo_classroom_fits (typed->text, strlen (typed->text), QUO_CLASSROOM_FIT_NAME)
      && quo_exercise_kind_detect (typed->text, strlen (typed->text)) == NULL)
    {
      quo_window_show_error (self, _ ("The clipboard has no exercise, such as “P1: W(x)a R(x)b”, "
                                      "“P1: a s1 r2” or “S1: 1 1 2”."));
      return;
    }
  if (strlen (typed->text) > TEXT_BYTES_MAX)
    {
      quo_window_show_error (self, _ ("The clipboard has too much text for an exercise."));
      return;
    }

  g_autoptr (QuoIntent) intent = quo_intent_new (self, QUO_INTENT_OPEN, NULL);

  intent->pasted = g_steal_pointer (&typed);
  g_set_object (&intent->draft, self->drafts[QUO_DRAFT_HISTORY]);
  if (quo_draft_file (intent->draft) == NULL)
    quo_intent_carry_out (intent);
  else
    quo_window_request (self, intent);
}

void
quo_window_on_paste_history (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  gdk_clipboard_read_text_async (gtk_widget_get_clipboard (user_data), NULL, on_pasted,
                                 g_object_ref (user_data));
}
