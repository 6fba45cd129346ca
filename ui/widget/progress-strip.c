/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "widget/progress-strip.h"

#include "document/reading.h"
#include "document/wait.h"
#include "widget/common/parts.h"

#include <glib/gi18n-lib.h>

#define SPACING 12

struct _QuoProgressStrip
{
  GtkBox parent_instance;

  QuoDocument *document; /* or NULL */
  GtkWidget *revealer, *label, *bar, *cancel;

  /* These belong to quo_progress_strip_keep_pulsing(). */
  const char *text, *cancel_action;
  guint timer, elapsed_ms;
};

G_DEFINE_FINAL_TYPE (QuoProgressStrip, quo_progress_strip, GTK_TYPE_BOX)

static void
reveal (QuoProgressStrip *self, const char *text, const char *cancel_action)
{
  gtk_label_set_text (GTK_LABEL (self->label), text);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (self->cancel), cancel_action);
  gtk_revealer_set_reveal_child (GTK_REVEALER (self->revealer), TRUE);
}

static char *
describe_work (QuoDocument *document)
{
  int model = quo_document_checked_model (document);

  if (model >= 0)
    /* Translators: a consistency model. */
    return g_strdup_printf (_ ("Checking %s…"), quo_model_spec ((QuoModel) model)->id);
  return g_strdup (quo_document_is_reading (document) ? _ ("Reading…") : _ ("Simulating…"));
}

static double
document_progress (QuoProgressStrip *self)
{
  return self->document != NULL ? quo_document_progress (self->document) : 0;
}

static void
follow_document (QuoProgressStrip *self)
{
  double progress = document_progress (self);

  if (progress == 0)
    {
      gtk_revealer_set_reveal_child (GTK_REVEALER (self->revealer), FALSE);
      /* Until it gets a fraction, a bar that has pulsed asks for frames even while it is hidden. */
      gtk_progress_bar_set_fraction (GTK_PROGRESS_BAR (self->bar), 0);
      return;
    }

  g_autofree char *text = describe_work (self->document);

  reveal (self, text, "win.cancel");
  gtk_progress_bar_set_fraction (GTK_PROGRESS_BAR (self->bar), progress);
}

/**
 * quo_progress_strip_pulse:
 * @text: names other work, whose length is not known
 * @cancel_action: the name of the action that stops it
 *
 * Call this at intervals while that work goes on, and then quo_progress_strip_end_pulse(). The work of
 * the document takes precedence.
 */
void
quo_progress_strip_pulse (QuoProgressStrip *self, const char *text, const char *cancel_action)
{
  if (document_progress (self) > 0)
    return;
  reveal (self, text, cancel_action);
  gtk_progress_bar_pulse (GTK_PROGRESS_BAR (self->bar));
}

static gboolean
on_tick (gpointer data)
{
  QuoProgressStrip *self = data;

  self->elapsed_ms += QUO_WAIT_TICK_MS;
  if (self->elapsed_ms >= QUO_WAIT_PATIENCE_MS)
    quo_progress_strip_pulse (self, self->text, self->cancel_action);
  return G_SOURCE_CONTINUE;
}

/* Pulses from when the work proves slow until quo_progress_strip_end_pulse(). Both strings must be
 * static. */
void
quo_progress_strip_keep_pulsing (QuoProgressStrip *self,
                                 const char *text,
                                 const char *cancel_action)
{
  quo_progress_strip_end_pulse (self);
  self->text = text;
  self->cancel_action = cancel_action;
  self->elapsed_ms = 0;
  self->timer = g_timeout_add (QUO_WAIT_TICK_MS, on_tick, self);
}

void
quo_progress_strip_end_pulse (QuoProgressStrip *self)
{
  g_clear_handle_id (&self->timer, g_source_remove);
  follow_document (self);
}

static void
quo_progress_strip_finalize (GObject *object)
{
  QuoProgressStrip *self = QUO_PROGRESS_STRIP (object);

  g_clear_handle_id (&self->timer, g_source_remove);
  g_clear_object (&self->document);
  G_OBJECT_CLASS (quo_progress_strip_parent_class)->finalize (object);
}

static void
quo_progress_strip_class_init (QuoProgressStripClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = quo_progress_strip_finalize;
}

static void
quo_progress_strip_init (QuoProgressStrip *self)
{
  GtkWidget *row = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, SPACING);

  gtk_widget_add_css_class (row, "strip");
  self->label = quo_box_add (row, gtk_label_new (_ ("Simulating…")));
  /* The strip must not widen the window, which even a hidden one would do. */
  gtk_label_set_ellipsize (GTK_LABEL (self->label), PANGO_ELLIPSIZE_END);
  self->bar = quo_box_add (row, g_object_new (GTK_TYPE_PROGRESS_BAR, "hexpand", TRUE, "valign",
                                              GTK_ALIGN_CENTER, NULL));
  gtk_accessible_update_relation (GTK_ACCESSIBLE (self->bar), GTK_ACCESSIBLE_RELATION_LABELLED_BY,
                                  self->label, NULL, -1);
  self->cancel = quo_box_add (row, gtk_button_new_with_mnemonic (_ ("_Cancel")));
  /* The button disappears when it is clicked, and the focus would land on an arbitrary control. */
  gtk_widget_set_focus_on_click (self->cancel, FALSE);
  self->revealer = quo_box_add (GTK_WIDGET (self),
                                g_object_new (GTK_TYPE_REVEALER, "child", row, "transition-type",
                                              GTK_REVEALER_TRANSITION_TYPE_SLIDE_UP, NULL));
}

/* @document is NULL on a page that has none. */
GtkWidget *
quo_progress_strip_new (QuoDocument *document)
{
  QuoProgressStrip *self
    = g_object_new (QUO_TYPE_PROGRESS_STRIP, "orientation", GTK_ORIENTATION_VERTICAL, NULL);

  if (document == NULL)
    return GTK_WIDGET (self);
  self->document = g_object_ref (document);
  g_signal_connect_object (document, "notify::progress", G_CALLBACK (follow_document), self,
                           G_CONNECT_SWAPPED);
  follow_document (self);
  return GTK_WIDGET (self);
}
