/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/history/history-editor.h"

#include "document/typed-history.h"
#include "presenter/exercise-state.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "window/editor/source-view.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define BOX_HEIGHT    120
#define MESSAGE_LINES 6

struct _QuoHistoryEditor
{
  GtkBox parent_instance;

  GtkTextView *view;
  GtkTextBuffer *buffer;
  GtkWidget *message;

  QuoDraft *draft;
  gboolean is_syncing; /* one of the buffer and the draft is being changed to match the other */
  guint n_actions;     /* open user actions of the buffer */
  gboolean is_changed;
  int word_end; /* the offset at which typing continues the latest undo step; or -1 */
  gboolean was_deleting;
};

G_DEFINE_FINAL_TYPE (QuoHistoryEditor, quo_history_editor, GTK_TYPE_BOX)

static int
find_cursor (QuoHistoryEditor *self)
{
  int offset = 0;

  g_object_get (self->buffer, "cursor-position", &offset, NULL);
  return offset;
}

/* A word, or a run of deleted characters, is one undo step. */
static void
store_text (QuoHistoryEditor *self)
{
  const QuoTypedHistory *before = quo_draft_content (self->draft);
  g_autofree char *text = NULL;

  self->is_changed = FALSE;
  g_object_get (self->buffer, "text", &text, NULL);

  g_autoptr (QuoTypedHistory) after = quo_typed_history_new (text, before);
  glong growth = g_utf8_strlen (after->text, -1) - g_utf8_strlen (before->text, -1);
  int cursor = find_cursor (self);
  gboolean is_one_key = ABS (growth) == 1, is_deleting = growth < 0;
  gboolean continues = is_one_key && is_deleting == self->was_deleting && self->word_end >= 0
                       && (cursor - growth == self->word_end || cursor == self->word_end);
  gboolean ends_word
    = growth == 1 && cursor > 0 && g_ascii_isspace (*g_utf8_offset_to_pointer (text, cursor - 1));

  if (g_str_equal (before->text, after->text))
    return;
  self->is_syncing = TRUE;
  if (continues)
    quo_draft_continue_edit (self->draft, after);
  else
    quo_draft_edit (self->draft, after, _ ("Typing"), TRUE);
  self->is_syncing = FALSE;
  self->was_deleting = is_deleting;
  self->word_end = is_one_key && !ends_word ? cursor : -1;
}

static void
on_changed (QuoHistoryEditor *self)
{
  self->is_changed |= !self->is_syncing;
  if (self->is_changed && self->n_actions == 0)
    store_text (self);
}

static void
on_action_begun (QuoHistoryEditor *self)
{
  self->n_actions++;
}

/* Replacing a selection deletes and inserts in one action. */
static void
on_action_ended (QuoHistoryEditor *self)
{
  self->n_actions--;
  if (self->is_changed && self->n_actions == 0)
    store_text (self);
}

/* Returns how many characters the two texts have in common at their ends. */
static int
count_common_end (const char *one, const char *other)
{
  const char *a = one + strlen (one), *b = other + strlen (other);
  int n = 0;

  while (a > one && b > other)
    {
      a = g_utf8_prev_char (a);
      b = g_utf8_prev_char (b);
      if (g_utf8_get_char (a) != g_utf8_get_char (b))
        break;
      n++;
    }
  return n;
}

/* After an undo, the cursor goes to the end of what has changed. */
static void
load_text (QuoHistoryEditor *self)
{
  const QuoTypedHistory *content = quo_draft_content (self->draft);
  g_autofree char *shown = NULL;
  GtkTextIter cursor;

  if (self->is_syncing || content == NULL)
    return;
  self->word_end = -1;
  g_object_get (self->buffer, "text", &shown, NULL);
  self->is_syncing = TRUE;
  gtk_text_buffer_set_text (self->buffer, content->text, -1);
  self->is_syncing = FALSE;
  gtk_text_buffer_get_end_iter (self->buffer, &cursor);
  gtk_text_iter_backward_chars (&cursor, count_common_end (shown, content->text));
  gtk_text_buffer_place_cursor (self->buffer, &cursor);
}

/* Underlines the word at the place of @error. */
static void
mark_error (QuoHistoryEditor *self, guint line, guint column)
{
  GtkTextIter start, end;

  gtk_text_buffer_get_iter_at_line (self->buffer, &start, (int) line - 1);
  quo_source_view_mark_error (self->view, &start);
  gtk_text_buffer_get_iter_at_line_offset (self->buffer, &start, (int) line - 1, (int) column - 1);
  end = start;
  while (gtk_text_iter_forward_char (&end) && !g_unichar_isspace (gtk_text_iter_get_char (&end)))
    continue;
  gtk_text_buffer_apply_tag_by_name (self->buffer, "wrong", &start, &end);
}

/* @error: (nullable): see quo_classroom_split_error(). Without one, the message is @hint, which
 * explains the notation. The cursor stays where it is. */
void
quo_history_editor_show_message (QuoHistoryEditor *self, const GError *error, const char *hint)
{
  guint line = 0, column = 0;
  g_autofree char *text
    = error != NULL ? quo_exercise_describe_error (error, &line, &column) : g_strdup (hint);
  GtkTextIter start, end;

  gtk_text_buffer_get_bounds (self->buffer, &start, &end);
  gtk_text_buffer_remove_tag_by_name (self->buffer, "wrong", &start, &end);
  quo_source_view_mark_error (self->view, NULL);
  if (line > 0)
    mark_error (self, line, column);
  gtk_label_set_text (GTK_LABEL (self->message), text);
  quo_set_css_class (self->message, "tone-bad", error != NULL);
  quo_set_css_class (self->message, "muted", error == NULL);
  quo_describe (GTK_WIDGET (self->view), text);
}

/* With @selects_all, typing or pasting replaces the text. */
void
quo_history_editor_focus (QuoHistoryEditor *self, gboolean selects_all)
{
  GtkTextIter start, end;

  gtk_widget_grab_focus (GTK_WIDGET (self->view));
  gtk_text_buffer_get_bounds (self->buffer, &start, &end);
  if (selects_all)
    gtk_text_buffer_select_range (self->buffer, &end, &start);
}

static void
quo_history_editor_finalize (GObject *object)
{
  g_object_unref (QUO_HISTORY_EDITOR (object)->draft);
  G_OBJECT_CLASS (quo_history_editor_parent_class)->finalize (object);
}

static void
quo_history_editor_class_init (QuoHistoryEditorClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = quo_history_editor_finalize;
}

/* Lines do not wrap, because the columns of bars are times. */
static void
quo_history_editor_init (QuoHistoryEditor *self)
{
  self->view = quo_source_view_new (NULL);
  self->buffer = gtk_text_view_get_buffer (self->view);
  self->word_end = -1;
  gtk_text_buffer_set_enable_undo (self->buffer, FALSE);
  gtk_text_buffer_create_tag (self->buffer, "wrong", "underline", PANGO_UNDERLINE_ERROR, NULL);
  g_object_set (self->view, "monospace", TRUE, "accepts-tab", FALSE, NULL);
  gtk_widget_set_direction (GTK_WIDGET (self->view), GTK_TEXT_DIR_LTR);
  gtk_widget_add_css_class (GTK_WIDGET (self->view), "code");
  quo_set_name (GTK_WIDGET (self->view), _ ("The text of the exercise"));
  g_object_set (quo_box_add (GTK_WIDGET (self), quo_source_view_new_scroller (self->view)),
                "min-content-height", BOX_HEIGHT, NULL);
  self->message = quo_box_add (GTK_WIDGET (self), quo_paragraph_new ("", "history-message"));
  quo_label_wrap (self->message, MESSAGE_LINES);
  gtk_label_set_yalign (GTK_LABEL (self->message), 0);
}

/* @draft holds a QuoTypedHistory. */
QuoHistoryEditor *
quo_history_editor_new (QuoDraft *draft)
{
  QuoHistoryEditor *self = g_object_new (QUO_TYPE_HISTORY_EDITOR, "orientation",
                                         GTK_ORIENTATION_VERTICAL, "spacing", 8, NULL);

  self->draft = g_object_ref (draft);
  load_text (self);
  g_signal_connect_object (draft, "notify::content", G_CALLBACK (load_text), self,
                           G_CONNECT_SWAPPED);
  g_signal_connect_object (self->buffer, "changed", G_CALLBACK (on_changed), self,
                           G_CONNECT_SWAPPED);
  g_signal_connect_object (self->buffer, "begin-user-action", G_CALLBACK (on_action_begun), self,
                           G_CONNECT_SWAPPED);
  g_signal_connect_object (self->buffer, "end-user-action", G_CALLBACK (on_action_ended), self,
                           G_CONNECT_SWAPPED);
  return self;
}
