/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/run/sentence-bar.h"

#include "widget/names.h"
#include "widget/parts.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* Relative to the interface's font. At its usual size, these are 16 and 14 px. */
#define SCALE_LARGE 1.09
#define SCALE_SMALL 0.955

struct _QuoSentenceBar
{
  GtkBox parent_instance;

  GtkWidget *lead;
  GtkWidget *label;
  GtkWidget *button;

  QuoDocument *document;
  QuoPlayer *player;
  const QuoStarter *starter; /* or NULL */
  QuoScenario *unedited;     /* of @starter */
  gboolean is_wanted;
  int fitted_width; /* of the label when its font was chosen, px */
  guint fit_source;
};

G_DEFINE_FINAL_TYPE (QuoSentenceBar, quo_sentence_bar, GTK_TYPE_BOX)

static gboolean
is_suggesting (QuoSentenceBar *self)
{
  QuoDocument *document = self->document;
  gboolean is_at_end = quo_document_run (document) != NULL && !quo_document_is_running (document)
                       && quo_document_time (document) >= quo_document_end (document);

  return self->starter != NULL && is_at_end && quo_document_scenario (document) == self->unedited;
}

/* A sentence has the form "decision: reason", and its decision is bold. */
static PangoAttrList *
style_sentence (const char *text, double scale)
{
  PangoAttrList *attributes = pango_attr_list_new ();
  const char *colon = strstr (text, ": ");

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

static void
update (QuoSentenceBar *self)
{
  gboolean suggests = is_suggesting (self);
  const char *text
    = suggests ? _ (self->starter->suggestion.text) : quo_player_sentence (self->player);

  /* GTK 4.8 leaks a widget that is hidden while it has the focus. */
  if (!suggests && gtk_widget_is_focus (self->button))
    gtk_widget_child_focus (gtk_widget_get_next_sibling (GTK_WIDGET (self)), GTK_DIR_TAB_FORWARD);
  if (suggests != gtk_widget_get_visible (self->button))
    g_signal_emit_by_name (self, "suggestion-changed");
  gtk_widget_set_visible (self->lead, suggests);
  gtk_widget_set_visible (self->button, suggests);
  if (g_str_equal (gtk_label_get_text (GTK_LABEL (self->label)), text != NULL ? text : ""))
    return;
  gtk_label_set_text (GTK_LABEL (self->label), text != NULL ? text : "");
  gtk_widget_set_tooltip_text (self->label, text);
  fit (self);
  if (text == NULL || self->is_wanted)
    return;
  self->is_wanted = TRUE;
  g_signal_emit_by_name (self, "wanted");
}

static void
on_show_me (QuoSentenceBar *self)
{
  g_return_if_fail (is_suggesting (self));

  g_autoptr (QuoScenario) edited
    = quo_starter_apply_suggestion (self->starter, quo_document_scenario (self->document));

  g_return_if_fail (edited != NULL);
  quo_document_edit (self->document, edited, _ ("Suggested Edit"), TRUE);
  quo_document_set_time (self->document, self->starter->suggestion.from);
  quo_player_play (self->player);
}

static void
quo_sentence_bar_dispose (GObject *object)
{
  QuoSentenceBar *self = QUO_SENTENCE_BAR (object);

  if (self->document != NULL)
    g_signal_handlers_disconnect_by_data (self->document, self);
  g_clear_handle_id (&self->fit_source, g_source_remove);
  g_clear_pointer (&self->unedited, quo_scenario_unref);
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
  GtkWidget *box = GTK_WIDGET (self);

  gtk_box_set_spacing (GTK_BOX (self), 6);
  self->lead = quo_box_add (box, quo_label_new (_ ("Try this:"), "sentence-lead"));
  self->label = quo_box_add (box, quo_paragraph_new ("", NULL));
  quo_label_wrap (self->label, 2);
  gtk_widget_set_hexpand (self->label, TRUE);
  self->button = quo_box_add (box, quo_button_new (_ ("Show Me"), "suggested-action"));
  gtk_widget_set_valign (self->button, GTK_ALIGN_CENTER);
  gtk_widget_set_focus_on_click (self->button, FALSE);
  g_signal_connect_swapped (self->button, "clicked", G_CALLBACK (on_show_me), self);
}

/* @player is that of @document, and was made first. */
QuoSentenceBar *
quo_sentence_bar_new (QuoDocument *document, QuoPlayer *player)
{
  static const char *const signals[]
    = { "notify::time", "notify::run", "notify::scenario", "notify::is-running" };
  QuoSentenceBar *self = g_object_new (QUO_TYPE_SENTENCE_BAR, "visible", FALSE, NULL);

  self->document = g_object_ref (document);
  self->player = g_object_ref (player);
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

  self->starter = starter;
  g_clear_pointer (&self->unedited, quo_scenario_unref);
  if (starter != NULL)
    self->unedited = quo_scenario_ref (quo_document_scenario (self->document));
  self->is_wanted = FALSE;
  update (self);
}

/* Returns the suggestion that is shown, or NULL. */
const QuoSuggestion *
quo_sentence_bar_suggestion (QuoSentenceBar *self)
{
  g_return_val_if_fail (QUO_IS_SENTENCE_BAR (self), NULL);
  return is_suggesting (self) ? &self->starter->suggestion : NULL;
}

/* Once it is wanted it stays so, because hiding it between pauses would move the diagram. */
gboolean
quo_sentence_bar_is_wanted (QuoSentenceBar *self)
{
  g_return_val_if_fail (QUO_IS_SENTENCE_BAR (self), FALSE);
  return self->is_wanted;
}
