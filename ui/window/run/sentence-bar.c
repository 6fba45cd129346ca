/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/run/sentence-bar.h"

#include "document/chain.h"
#include "widget/names.h"
#include "widget/parts.h"
#include "window/run/ending-lines.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* Relative to the interface's font. At its usual size, these are 16 and 14 px. */
#define SCALE_LARGE 1.09
#define SCALE_SMALL 0.955

struct _QuoSentenceBar
{
  GtkBox parent_instance;

  QuoEndingLines *ending;
  GtkWidget *line; /* has the next four */
  GtkWidget *lead;
  GtkWidget *label;
  GtkWidget *button;
  GtkWidget *lesson_button;

  QuoDocument *document;
  QuoPlayer *player; /* NULL: only edits are explained */
  QuoEditReview *review;
  QuoChain *chain;             /* NULL unless a starter is open */
  const QuoSuggestion *marked; /* or NULL */
  gboolean is_wanted;
  int fitted_width; /* of the label when its font was chosen, px */
  int held_width;   /* of the bar when it last kept its height, px */
  guint fit_source;
};

G_DEFINE_FINAL_TYPE (QuoSentenceBar, quo_sentence_bar, GTK_TYPE_BOX)

/* Returns NULL unless there is something to suggest now. */
static const QuoChainPosition *
find_suggestion (QuoSentenceBar *self)
{
  const QuoChainPosition *position = self->chain != NULL ? quo_chain_position (self->chain) : NULL;
  gboolean is_at_end = quo_document_time (self->document) >= quo_document_end (self->document)
                       && !quo_edit_review_is_under_way (self->review);

  return position != NULL && is_at_end && (position->next != NULL || position->is_finished)
           ? position
           : NULL;
}

static char *
word_suggestion (const QuoChainPosition *position)
{
  if (position->is_finished)
    return g_strdup (_ ("Click What If to see where one more fault would harm this run, or go on "
                        "with the course."));
  if (position->needs_undo)
    /* Translators: the sentences that suggest the next experiment. */
    return g_strdup_printf (_ ("Undo your edit. %s"), _ (position->next->text));
  return g_strdup (_ (position->next->text));
}

/* Returns the first colon that is not part of a quotation, or NULL. */
static const char *
find_colon (const char *text)
{
  gboolean is_quoted = FALSE;

  for (; *text != '\0'; text++)
    {
      if (g_str_has_prefix (text, "“") || g_str_has_prefix (text, "”"))
        is_quoted = g_str_has_prefix (text, "“");
      else if (!is_quoted && g_str_has_prefix (text, ": "))
        return text;
    }
  return NULL;
}

/* A sentence has the form "decision: reason", and its decision is bold. */
static PangoAttrList *
style_sentence (const char *text, double scale)
{
  PangoAttrList *attributes = pango_attr_list_new ();
  const char *colon = find_colon (text);

  pango_attr_list_insert (attributes, pango_attr_scale_new (scale));
  if (colon != NULL)
    {
      PangoAttribute *bold = pango_attr_weight_new (PANGO_WEIGHT_BOLD);

      bold->end_index = (guint) (colon - text) + 1;
      pango_attr_list_insert (attributes, bold);
    }
  return attributes;
}

/* A sentence that is too long for one line shrinks before it wraps. */
static void
fit (QuoSentenceBar *self)
{
  const char *text = gtk_label_get_text (GTK_LABEL (self->label));
  g_autoptr (PangoLayout) layout = gtk_widget_create_pango_layout (self->label, text);
  g_autoptr (PangoAttrList) large = style_sentence (text, SCALE_LARGE);
  int width = 0;

  pango_layout_set_attributes (layout, large);
  pango_layout_get_pixel_size (layout, &width, NULL);
  self->fitted_width = gtk_widget_get_width (self->label);

  g_autoptr (PangoAttrList) fitted
    = style_sentence (text, width < self->fitted_width ? SCALE_LARGE : SCALE_SMALL);

  gtk_label_set_attributes (GTK_LABEL (self->label), fitted);
}

static gboolean
on_fit_due (gpointer data)
{
  QuoSentenceBar *self = data;

  self->fit_source = 0;
  fit (self);
  return G_SOURCE_REMOVE;
}

/* A box is not told of its allocation, and a font must not change during a frame. */
static void
quo_sentence_bar_snapshot (GtkWidget *widget, GtkSnapshot *snapshot)
{
  QuoSentenceBar *self = QUO_SENTENCE_BAR (widget);

  if (self->fit_source == 0 && gtk_widget_get_width (self->label) != self->fitted_width)
    self->fit_source = g_idle_add_full (G_PRIORITY_HIGH_IDLE, on_fit_due, self, NULL);
  GTK_WIDGET_CLASS (quo_sentence_bar_parent_class)->snapshot (widget, snapshot);
}

/* A bar that shrank with each edit would move the diagram under the pointer. */
static void
hold_height (QuoSentenceBar *self)
{
  GtkWidget *widget = GTK_WIDGET (self);
  int width = gtk_widget_get_width (widget);

  if (gtk_widget_get_mapped (GTK_WIDGET (self->ending)) && width > 0)
    {
      gtk_widget_set_size_request (widget, -1, gtk_widget_get_allocated_height (widget));
      self->held_width = width;
    }
  else if (width > self->held_width)
    gtk_widget_set_size_request (widget, -1, -1);
}

/* GTK 4.8 leaks a widget that is hidden while it has the focus. */
static void
release_focus (QuoSentenceBar *self, gpointer part)
{
  GtkRoot *root = gtk_widget_get_root (GTK_WIDGET (self));
  GtkWidget *focus = root != NULL ? gtk_root_get_focus (root) : NULL;
  GtkWidget *next = gtk_widget_get_next_sibling (GTK_WIDGET (self));

  if (focus == NULL || (focus != part && !gtk_widget_is_ancestor (focus, part)))
    return;
  if (next == NULL || !gtk_widget_child_focus (next, GTK_DIR_TAB_FORWARD))
    gtk_root_set_focus (root, NULL);
}

static void
set_sentence (QuoSentenceBar *self, const char *text)
{
  if (g_str_equal (gtk_label_get_text (GTK_LABEL (self->label)), text != NULL ? text : ""))
    return;
  gtk_label_set_text (GTK_LABEL (self->label), text != NULL ? text : "");
  gtk_widget_set_tooltip_text (self->label, text);
  fit (self);
}

/* @position may be NULL. */
static void
show_suggestion (QuoSentenceBar *self, const QuoChainPosition *position)
{
  const QuoSuggestion *next = position != NULL ? position->next : NULL;
  const QuoSuggestion *marked
    = next != NULL && !position->needs_undo && !position->is_begun ? next : NULL;
  gboolean offers_lesson = position != NULL && next == NULL;

  if (next == NULL)
    release_focus (self, self->button);
  if (!offers_lesson)
    release_focus (self, self->lesson_button);
  gtk_widget_set_visible (self->lead, position != NULL);
  gtk_widget_set_visible (self->button, next != NULL);
  gtk_widget_set_visible (self->lesson_button, offers_lesson);
  if (marked == self->marked)
    return;
  self->marked = marked;
  g_signal_emit_by_name (self, "suggestion-changed");
}

static void
update (QuoSentenceBar *self)
{
  const QuoChainPosition *position = find_suggestion (self);
  gboolean has_ending = quo_edit_review_ending (self->review) != NULL;
  g_autofree char *text
    = position != NULL ? word_suggestion (position) : quo_edit_review_caption (self->review);

  if (text == NULL && !has_ending && self->player != NULL)
    text = g_strdup (quo_player_sentence (self->player));
  hold_height (self);
  if (!has_ending)
    release_focus (self, self->ending);
  show_suggestion (self, position);
  quo_ending_lines_update (self->ending);
  gtk_widget_set_visible (self->line, position != NULL || !has_ending);
  set_sentence (self, text);
  if ((text == NULL && !has_ending) || self->is_wanted)
    return;
  self->is_wanted = TRUE;
  g_signal_emit_by_name (self, "wanted");
}

static void
on_show_me (QuoSentenceBar *self)
{
  quo_chain_perform (self->chain, self->review);
}

static void
quo_sentence_bar_dispose (GObject *object)
{
  QuoSentenceBar *self = QUO_SENTENCE_BAR (object);

  if (self->document != NULL)
    {
      g_signal_handlers_disconnect_by_data (self->document, self);
      g_signal_handlers_disconnect_by_data (self->review, self);
    }
  g_clear_object (&self->review);
  g_clear_handle_id (&self->fit_source, g_source_remove);
  g_clear_pointer (&self->chain, quo_chain_free);
  g_clear_object (&self->document);
  g_clear_object (&self->player);
  G_OBJECT_CLASS (quo_sentence_bar_parent_class)->dispose (object);
}

static void
quo_sentence_bar_class_init (QuoSentenceBarClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = quo_sentence_bar_dispose;
  GTK_WIDGET_CLASS (klass)->snapshot = quo_sentence_bar_snapshot;
  g_signal_new ("suggestion-changed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL,
                NULL, G_TYPE_NONE, 0);
  g_signal_new ("wanted", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                G_TYPE_NONE, 0);
  gtk_widget_class_set_css_name (GTK_WIDGET_CLASS (klass), "sentencebar");
}

static void
quo_sentence_bar_init (QuoSentenceBar *self)
{
  GtkWidget *box = quo_box_add (GTK_WIDGET (self), gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6));

  gtk_orientable_set_orientation (GTK_ORIENTABLE (self), GTK_ORIENTATION_VERTICAL);
  gtk_box_set_spacing (GTK_BOX (self), 3);
  gtk_widget_set_vexpand (GTK_WIDGET (self), FALSE);
  gtk_widget_set_vexpand (box, TRUE);
  self->line = box;
  self->lead = quo_box_add (box, quo_label_new (_ ("Try this:"), "sentence-lead"));
  self->label = quo_box_add (box, quo_sentence_label_new (NULL));
  self->button = quo_box_add (box, quo_button_new (_ ("Show Me"), "suggested-action"));
  gtk_widget_set_valign (self->button, GTK_ALIGN_CENTER);
  gtk_widget_set_focus_on_click (self->button, FALSE);
  g_signal_connect_swapped (self->button, "clicked", G_CALLBACK (on_show_me), self);
  self->lesson_button = quo_box_add (box, quo_button_new (_ ("Open Lesson"), NULL));
  gtk_widget_set_valign (self->lesson_button, GTK_ALIGN_CENTER);
}

/* @player and @review are those of @document. Without a player, the bar only explains edits. */
QuoSentenceBar *
quo_sentence_bar_new (QuoDocument *document, QuoPlayer *player, QuoEditReview *review)
{
  static const char *const signals[]
    = { "notify::time", "notify::run", "notify::scenario", "notify::is-running" };
  QuoSentenceBar *self = g_object_new (QUO_TYPE_SENTENCE_BAR, "visible", FALSE, NULL);

  self->document = g_object_ref (document);
  g_set_object (&self->player, player);
  self->review = g_object_ref (review);
  self->ending = quo_ending_lines_new (review);
  gtk_widget_set_vexpand (GTK_WIDGET (self->ending), TRUE);
  gtk_widget_set_valign (GTK_WIDGET (self->ending), GTK_ALIGN_CENTER);
  gtk_box_prepend (GTK_BOX (self), GTK_WIDGET (self->ending));
  g_signal_connect_swapped (review, "changed", G_CALLBACK (update), self);
  for (guint i = 0; i < G_N_ELEMENTS (signals); i++)
    g_signal_connect_swapped (document, signals[i], G_CALLBACK (update), self);
  update (self);
  return self;
}

/* To be called for each file that is opened. @starter may be NULL. */
void
quo_sentence_bar_reset (QuoSentenceBar *self, const QuoStarter *starter)
{
  g_return_if_fail (QUO_IS_SENTENCE_BAR (self));

  g_clear_pointer (&self->chain, quo_chain_free);
  if (starter != NULL)
    {
      self->chain = quo_chain_new (starter, self->document);
      gtk_actionable_set_action_target (GTK_ACTIONABLE (self->lesson_button), "s", starter->lesson);
      gtk_actionable_set_action_name (GTK_ACTIONABLE (self->lesson_button), "win.open-lesson");
    }
  self->is_wanted = FALSE;
  update (self);
  gtk_widget_set_size_request (GTK_WIDGET (self), -1, -1);
}

/* Returns the suggestion that is shown, if its target can be marked; or NULL. */
const QuoSuggestion *
quo_sentence_bar_suggestion (QuoSentenceBar *self)
{
  g_return_val_if_fail (QUO_IS_SENTENCE_BAR (self), NULL);
  return self->marked;
}

/* Once it is wanted it stays so, because hiding it between pauses would move the diagram. */
gboolean
quo_sentence_bar_is_wanted (QuoSentenceBar *self)
{
  g_return_val_if_fail (QUO_IS_SENTENCE_BAR (self), FALSE);
  return self->is_wanted;
}
