/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/editor/cluster-text.h"

#include "scenario/errors.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "widget/common/pending-tick.h"
#include "widget/common/primary-key.h"
#include "window/editor/source-view.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* GTK lays out longer texts for seconds. */
#define LENGTH_MAX 2000000
/* Further errors are only marked at their lines. */
#define LISTED_MAX 5

struct _QuoClusterText
{
  GtkWidget parent_instance;

  GtkWidget *box;
  GtkTextView *view;
  GtkTextBuffer *buffer;
  GtkLabel *message;
  GtkWidget *apply_button;
  GtkWidget *discard_button;

  QuoDocument *document;
  const QuoContentKind *kind; /* a scenario or a diagram */
  gpointer origin; /* what was edited */
  guint error_line;
  guint scroll_source;
  gboolean is_changed;
  gboolean is_filling;
  gboolean has_crlf; /* every line of the file ends as on Windows */
};

G_DEFINE_FINAL_TYPE (QuoClusterText, quo_cluster_text, GTK_TYPE_WIDGET)

static void
clear_error (QuoClusterText *self)
{
  GtkTextIter start, end;

  gtk_text_buffer_get_bounds (self->buffer, &start, &end);
  gtk_text_buffer_remove_tag_by_name (self->buffer, "wrong", &start, &end);
  quo_source_view_mark_error (self->view, NULL);
  self->error_line = 0;
  gtk_label_set_text (self->message, "");
}

static void
update (QuoClusterText *self)
{
  gboolean is_stale = self->is_changed && self->error_line == 0 && self->origin != NULL
                      && self->origin != quo_draft_content (QUO_DRAFT (self->document));

  gtk_widget_set_sensitive (self->apply_button, self->is_changed);
  gtk_widget_set_sensitive (self->discard_button, self->is_changed);
  if (is_stale)
    gtk_label_set_text (self->message,
                        _ ("The scenario has changed since you began editing this text. "
                           "Applying the text will overwrite those changes."));
}

static gboolean
has_bare_line_feed (const char *text)
{
  return g_regex_match_simple ("(?<!\\r)\\n", text, G_REGEX_RAW, 0);
}

/* New lines end as those of the file do. */
static void
on_insert (GtkTextBuffer *buffer,
           GtkTextIter *at,
           const char *text,
           int length,
           QuoClusterText *self)
{
  g_autoptr (GString) lines = g_string_new_len (text, length);

  if (!self->has_crlf || !has_bare_line_feed (lines->str))
    return;
  g_string_replace (lines, "\r\n", "\n", 0);
  g_string_replace (lines, "\n", "\r\n", 0);
  g_signal_stop_emission_by_name (buffer, "insert-text");
  gtk_text_buffer_insert (buffer, at, lines->str, -1);
}

static void
load (QuoClusterText *self)
{
  QuoDraft *draft = QUO_DRAFT (self->document);
  g_autofree char *text = NULL;
  g_autofree char *shown = NULL;

  if (quo_draft_kind (draft) == self->kind && !self->is_changed)
    text = self->kind->write (quo_draft_content (draft));
  if (text == NULL)
    {
      update (self);
      return;
    }
  g_object_get (self->buffer, "text", &shown, NULL);
  g_clear_pointer (&self->origin, self->kind->unref);
  self->origin = self->kind->ref (quo_draft_content (draft));
  clear_error (self);
  self->is_filling = TRUE;
  self->has_crlf = strchr (text, '\n') != NULL && !has_bare_line_feed (text);
  gtk_text_view_set_editable (self->view, strlen (text) <= LENGTH_MAX);
  if (strlen (text) > LENGTH_MAX)
    gtk_text_buffer_set_text (self->buffer,
                              _ ("This text is too long to be shown here."), -1);
  /* The cursor stays in a text that was just applied. */
  else if (!g_str_equal (text, shown))
    gtk_text_buffer_set_text (self->buffer, text, -1);
  /* From here on it is the document that undoes what was typed. */
  gtk_text_buffer_begin_irreversible_action (self->buffer);
  gtk_text_buffer_end_irreversible_action (self->buffer);
  self->is_filling = FALSE;
  update (self);
}

static void
on_changed (QuoClusterText *self)
{
  g_autofree char *text = NULL;

  if (self->is_filling)
    return;
  self->is_changed = TRUE;
  clear_error (self);
  update (self);
  g_object_get (self->buffer, "text", &text, NULL);
  quo_draft_set_unapplied_text (QUO_DRAFT (self->document), text);
}

/* Shows text that was recovered from a journal. */
static void
on_unapplied_text (QuoClusterText *self)
{
  QuoDraft *draft = QUO_DRAFT (self->document);
  const char *text = quo_draft_unapplied_text (draft);

  if (text == NULL || self->is_changed || quo_draft_kind (draft) != self->kind)
    return;
  self->is_changed = self->is_filling = TRUE;
  gtk_text_buffer_set_text (self->buffer, text, -1);
  self->is_filling = FALSE;
  update (self);
}

static void
find_line (QuoClusterText *self, guint line, GtkTextIter *start, GtkTextIter *end)
{
  gtk_text_buffer_get_iter_at_line (self->buffer, start, (int) line - 1);
  *end = *start;
  if (!gtk_text_iter_ends_line (end))
    gtk_text_iter_forward_to_line_end (end);
}

/* Marks the line of each error, and returns their list. */
static char *
mark_errors (QuoClusterText *self, const GError *error)
{
  GString *list = g_string_new (NULL);
  guint n = 0, column = 0;
  GtkTextIter start, end;

  for (; error != NULL; error = quo_scenario_error_next (error), n++)
    {
      guint line = quo_scenario_error_place (error, &column);
      const char *words = quo_scenario_error_words (error);
      g_autofree char *text
        = line > 0 ? g_strdup_printf (_ ("Line %u: %s"), line, words) : g_strdup (words);

      if (n < LISTED_MAX)
        g_string_append_printf (list, "%s\n", text);
      if (line == 0)
        continue;
      find_line (self, line, &start, &end);
      gtk_text_buffer_apply_tag_by_name (self->buffer, "wrong", &start, &end);
      quo_source_view_mark_error (self->view, &start);
    }
  if (n > LISTED_MAX)
    g_string_append_printf (list, ngettext ("%u more error", "%u more errors", n - LISTED_MAX),
                            n - LISTED_MAX);
  return g_strchomp (g_string_free (list, FALSE));
}

/* The cursor goes to the first error. */
static gboolean scroll_to_cursor (gpointer user_data);

/* The message takes its room from the view in this frame, so the view scrolls after it. */
static gboolean
scroll_after_frame (GtkWidget *view, GdkFrameClock *clock, gpointer user_data)
{
  QuoClusterText *self = user_data;

  if (self->scroll_source == 0)
    self->scroll_source = g_idle_add (scroll_to_cursor, self);
  return G_SOURCE_REMOVE;
}

static void
show_error (QuoClusterText *self, const GError *error)
{
  guint column = 0;
  guint line = quo_scenario_error_place (error, &column);
  GtkTextIter start, end, at;

  clear_error (self);
  self->error_line = line;

  g_autofree char *text = mark_errors (self, error);

  gtk_label_set_text (self->message, text);
  if (line == 0)
    return;
  find_line (self, line, &start, &end);
  at = start;
  gtk_text_iter_forward_chars (&at, MIN ((int) column - 1,
                                         gtk_text_iter_get_chars_in_line (&start)));
  gtk_text_buffer_place_cursor (self->buffer, &at);
  quo_pending_add_tick (GTK_WIDGET (self->view), scroll_after_frame, self, NULL);
  gtk_widget_grab_focus (GTK_WIDGET (self->view));
  quo_say (GTK_WIDGET (self), text);
}

/**
 * quo_cluster_text_apply:
 *
 * Puts the text in the place of the scenario, or says at its line what is wrong.
 *
 * Returns: whether the document has it
 */
gboolean
quo_cluster_text_apply (QuoClusterText *self)
{
  g_return_val_if_fail (QUO_IS_CLUSTER_TEXT (self), FALSE);

  GtkTextIter start, end;
  g_autoptr (GError) error = NULL;
  g_autofree char *text = NULL;

  if (!self->is_changed)
    return TRUE;
  gtk_text_buffer_get_bounds (self->buffer, &start, &end);
  text = gtk_text_buffer_get_text (self->buffer, &start, &end, TRUE);
  /* The edit reloads the buffer, which it does only if there are no pending changes. */
  self->is_changed = FALSE;
  if (quo_document_edit_text (self->document, text, 0, _ ("Edit the source text"), &error))
    {
      quo_draft_set_unapplied_text (QUO_DRAFT (self->document), NULL);
      return TRUE;
    }
  self->is_changed = TRUE;
  show_error (self, error);
  return FALSE;
}

/**
 * quo_cluster_text_discard:
 *
 * Shows the scenario again as it is.
 */
void
quo_cluster_text_discard (QuoClusterText *self)
{
  g_return_if_fail (QUO_IS_CLUSTER_TEXT (self));
  self->is_changed = FALSE;
  quo_draft_set_unapplied_text (QUO_DRAFT (self->document), NULL);
  load (self);
}

/**
 * quo_cluster_text_is_changed:
 *
 * Returns: whether there is something that was neither applied nor discarded
 */
gboolean
quo_cluster_text_is_changed (QuoClusterText *self)
{
  g_return_val_if_fail (QUO_IS_CLUSTER_TEXT (self), FALSE);
  return self->is_changed;
}

guint
quo_cluster_text_error_line (QuoClusterText *self)
{
  g_return_val_if_fail (QUO_IS_CLUSTER_TEXT (self), 0);
  return self->error_line;
}

static gboolean
on_key (GtkEventControllerKey *controller,
        guint keyval,
        guint keycode,
        GdkModifierType state,
        QuoClusterText *self)
{
  if ((state & quo_primary_mask ()) == 0
      || (keyval != GDK_KEY_Return && keyval != GDK_KEY_KP_Enter))
    return GDK_EVENT_PROPAGATE;
  quo_cluster_text_apply (self);
  return GDK_EVENT_STOP;
}

static void
quo_cluster_text_dispose (GObject *object)
{
  QuoClusterText *self = QUO_CLUSTER_TEXT (object);

  if (self->document != NULL)
    g_signal_handlers_disconnect_by_data (self->document, self);
  if (self->buffer != NULL)
    g_signal_handlers_disconnect_by_data (self->buffer, self);
  g_clear_handle_id (&self->scroll_source, g_source_remove);
  g_clear_object (&self->document);
  g_clear_object (&self->buffer);
  g_clear_pointer (&self->origin, self->kind->unref);
  g_clear_pointer (&self->box, gtk_widget_unparent);
  G_OBJECT_CLASS (quo_cluster_text_parent_class)->dispose (object);
}

static void
quo_cluster_text_class_init (QuoClusterTextClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = quo_cluster_text_dispose;
  gtk_widget_class_set_layout_manager_type (widget_class, GTK_TYPE_BIN_LAYOUT);
  gtk_widget_class_set_css_name (widget_class, "clustertext");
}

static void
quo_cluster_text_init (QuoClusterText *self)
{
}

static gboolean
has_text (GBinding *binding, const GValue *text, GValue *result, gpointer data)
{
  g_value_set_boolean (result, *g_value_get_string (text) != '\0');
  return TRUE;
}

static GtkWidget *
make_buttons (QuoClusterText *self)
{
  GtkWidget *line = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 8);

  self->message = GTK_LABEL (gtk_label_new (""));
  gtk_label_set_xalign (self->message, 0);
  gtk_label_set_wrap (self->message, TRUE);
  gtk_label_set_wrap_mode (self->message, PANGO_WRAP_WORD_CHAR);
  g_object_bind_property_full (self->message, "label", self->message, "visible",
                               G_BINDING_SYNC_CREATE, has_text, NULL, NULL, NULL);
  gtk_widget_add_css_class (GTK_WIDGET (self->message), "tone-bad");
  self->discard_button = gtk_button_new_with_mnemonic (_ ("_Discard"));
  self->apply_button = gtk_button_new_with_mnemonic (_ ("A_pply"));
  gtk_widget_set_tooltip_text (self->apply_button, _ ("Ctrl+Return"));
  gtk_widget_add_css_class (self->apply_button, "suggested-action");
  g_signal_connect_swapped (self->discard_button, "clicked",
                            G_CALLBACK (quo_cluster_text_discard), self);
  g_signal_connect_swapped (self->apply_button, "clicked",
                            G_CALLBACK (quo_cluster_text_apply), self);
  gtk_box_append (GTK_BOX (self->box), GTK_WIDGET (self->message));
  gtk_widget_set_halign (line, GTK_ALIGN_END);
  gtk_box_append (GTK_BOX (line), self->discard_button);
  gtk_box_append (GTK_BOX (line), self->apply_button);
  quo_name_controls (line);
  return line;
}

/**
 * quo_cluster_text_new:
 * @document: has a scenario or a Mermaid diagram
 *
 * Returns: (transfer floating): its text
 */
GtkWidget *
quo_cluster_text_new (QuoDocument *document)
{
  g_return_val_if_fail (QUO_IS_DOCUMENT (document), NULL);

  QuoClusterText *self = g_object_new (QUO_TYPE_CLUSTER_TEXT, NULL);
  GtkEventController *keys = gtk_event_controller_key_new ();

  self->document = g_object_ref (document);
  self->kind = quo_draft_kind (QUO_DRAFT (document));
  self->view = quo_source_view_new (self->kind == &quo_scenario_content ? "quorate-json" : NULL);
  self->buffer = g_object_ref (gtk_text_view_get_buffer (self->view));
  gtk_text_buffer_create_tag (self->buffer, "wrong", "underline", PANGO_UNDERLINE_ERROR,
                              NULL);
  gtk_widget_set_direction (GTK_WIDGET (self->view), GTK_TEXT_DIR_LTR);
  gtk_text_view_set_monospace (self->view, TRUE);
  gtk_text_view_set_wrap_mode (self->view, GTK_WRAP_WORD_CHAR);
  gtk_text_view_set_accepts_tab (self->view, FALSE);
  gtk_widget_add_css_class (GTK_WIDGET (self->view), "code");
  quo_set_name (GTK_WIDGET (self->view),
                quo_document_evidence (document) != NULL
                  ? _ ("Mermaid sequence diagram")
                  : _ ("The scenario as JSON"));
  gtk_event_controller_set_propagation_phase (keys, GTK_PHASE_CAPTURE);
  g_signal_connect (keys, "key-pressed", G_CALLBACK (on_key), self);
  gtk_widget_add_controller (GTK_WIDGET (self->view), keys);
  self->box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 8);
  gtk_box_append (GTK_BOX (self->box), quo_source_view_new_scroller (self->view));
  gtk_box_append (GTK_BOX (self->box), make_buttons (self));
  gtk_widget_set_parent (self->box, GTK_WIDGET (self));
  load (self);
  on_unapplied_text (self);
  g_signal_connect_swapped (document, "notify::unapplied-text", G_CALLBACK (on_unapplied_text),
                            self);
  g_signal_connect (self->buffer, "insert-text", G_CALLBACK (on_insert), self);
  g_signal_connect_swapped (self->buffer, "changed", G_CALLBACK (on_changed), self);
  g_signal_connect_swapped (document, "notify::scenario", G_CALLBACK (load), self);
  return GTK_WIDGET (self);
}

static gboolean
scroll_to_cursor (gpointer user_data)
{
  QuoClusterText *self = user_data;

  self->scroll_source = 0;
  gtk_text_view_scroll_to_mark (self->view, gtk_text_buffer_get_insert (self->buffer), 0, TRUE,
                                0, 0);
  return G_SOURCE_REMOVE;
}

/**
 * quo_cluster_text_show:
 * @from: the first character of a part of the text, from 0
 * @to: the one behind its last
 *
 * Goes to the beginning of that part, unless a person is typing in it.
 */
void
quo_cluster_text_show (QuoClusterText *self, int from, int to)
{
  GtkTextMark *cursor = gtk_text_buffer_get_insert (self->buffer);
  GtkTextIter at;

  gtk_text_buffer_get_iter_at_mark (self->buffer, &at, cursor);
  if (quo_child_with_focus (GTK_WIDGET (self)) != NULL
      && gtk_text_iter_get_offset (&at) >= from && gtk_text_iter_get_offset (&at) <= to)
    return;
  gtk_text_iter_set_offset (&at, from);
  gtk_text_buffer_place_cursor (self->buffer, &at);
  /* The view finds a line only after it has measured those above, which it does when idle. */
  if (self->scroll_source == 0)
    self->scroll_source = g_idle_add (scroll_to_cursor, self);
}
