/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The popover in which a canvas asks for text. */

#include "widget/view/diagram-view-private.h"

#include "scenario/touch-ups.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"

#include <glib/gi18n-lib.h>

/* It belongs to its popover. */
typedef struct
{
  QuoPrompt *prompt;
  GtkPopover *popover;
  GtkWidget *fields[2], *problem;
  GtkTextBuffer *buffer; /* of a text in place */
  gboolean is_finished;
} PromptForm;

static void
form_free (gpointer form)
{
  quo_prompt_free (((PromptForm *) form)->prompt);
  g_free (form);
}

static void
on_apply (PromptForm *self)
{
  const char *texts[G_N_ELEMENTS (self->fields)] = { NULL };
  g_autoptr (GError) error = NULL;

  for (guint i = 0; i < G_N_ELEMENTS (texts) && self->fields[i] != NULL; i++)
    texts[i] = gtk_editable_get_text (GTK_EDITABLE (self->fields[i]));
  if (self->prompt->answer (self->prompt, texts, &error))
    return;
  g_object_set (self->problem, "label", quo_scenario_error_words (error), "visible", TRUE, NULL);
  quo_say (self->fields[0], quo_scenario_error_words (error));
}

static void
on_remove (PromptForm *self)
{
  self->prompt->answer (self->prompt, NULL, NULL);
}

static void
add_field (PromptForm *self, GtkWidget *box, guint nth)
{
  const char *label = self->prompt->fields[nth].label, *text = self->prompt->fields[nth].text;
  const char *placeholder = text;

  if (self->prompt->kind == QUO_PROMPT_HEADED_NAME)
    quo_box_add (box, quo_label_new (label, "heading"));
  if (self->prompt->kind == QUO_PROMPT_FORM)
    {
      box = quo_box_add (box, gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 12));
      gtk_widget_set_hexpand (quo_box_add (box, quo_label_new (label, NULL)), TRUE);
      placeholder = self->prompt->fields[nth].placeholder;
    }
  self->fields[nth] = quo_box_add (box, g_object_new (GTK_TYPE_ENTRY, "text", text, NULL));
  if (placeholder != NULL)
    gtk_entry_set_placeholder_text (GTK_ENTRY (self->fields[nth]), placeholder);
  quo_set_name (self->fields[nth], label);
  g_signal_connect_swapped (self->fields[nth], "activate", G_CALLBACK (on_apply), self);
}

static GtkWidget *
make_entries (PromptForm *self)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 6);

  for (guint i = 0; i < G_N_ELEMENTS (self->fields) && self->prompt->fields[i].label != NULL; i++)
    add_field (self, box, i);
  self->problem = quo_box_add (box, quo_paragraph_new ("", "error"));
  gtk_widget_set_visible (self->problem, FALSE);
  if (self->prompt->kind != QUO_PROMPT_FORM)
    {
      gtk_label_set_max_width_chars (GTK_LABEL (self->problem), 28);
      return box;
    }

  GtkWidget *buttons
    = quo_box_add (box, g_object_new (GTK_TYPE_BOX, "spacing", 6, "halign", GTK_ALIGN_END, NULL));

  if (self->prompt->can_remove)
    g_signal_connect_swapped (quo_box_add (buttons, quo_button_new (_ ("_Remove"), NULL)),
                              "clicked", G_CALLBACK (on_remove), self);
  g_signal_connect_swapped (quo_box_add (buttons,
                                         quo_button_new (_ ("_Apply"), "suggested-action")),
                            "clicked", G_CALLBACK (on_apply), self);
  g_signal_connect_object (quo_canvas_document (self->prompt->canvas), "notify::scenario",
                           G_CALLBACK (gtk_popover_popdown), self->popover, G_CONNECT_SWAPPED);
  return box;
}

static void
on_closed (PromptForm *self)
{
  g_autofree char *text = NULL;

  if (self->is_finished)
    return;
  self->is_finished = TRUE;
  g_object_get (self->buffer, "text", &text, NULL);
  self->prompt->answer (self->prompt, (const char *[]){ text }, NULL);
}

static gboolean
on_key (GtkEventController *keys, guint keyval, guint code, GdkModifierType state, PromptForm *self)
{
  gboolean is_enter = keyval == GDK_KEY_Return || keyval == GDK_KEY_KP_Enter;
  GtkTextView *text = GTK_TEXT_VIEW (gtk_event_controller_get_widget (keys));

  if (!is_enter && keyval != GDK_KEY_Escape)
    return GDK_EVENT_PROPAGATE;
  /* An input method uses both keys while it composes. */
  if (gtk_text_view_im_context_filter_keypress (text,
                                                gtk_event_controller_get_current_event (keys)))
    return GDK_EVENT_STOP;
  self->is_finished = !is_enter;
  gtk_popover_popdown (self->popover);
  return GDK_EVENT_STOP;
}

static void
on_insert (GtkTextBuffer *buffer, GtkTextIter *at, const char *text, int length, GtkWidget *widget)
{
  if (gtk_text_buffer_get_char_count (buffer) + g_utf8_strlen (text, length)
      <= QUO_TOUCH_UP_TEXT_MAX)
    return;
  g_signal_stop_emission_by_name (buffer, "insert-text");
  gtk_widget_error_bell (widget);
}

static GtkWidget *
make_text_view (PromptForm *self)
{
  GtkWidget *text
    = g_object_new (GTK_TYPE_TEXT_VIEW, "wrap-mode", GTK_WRAP_WORD_CHAR, "accepts-tab", FALSE,
                    "left-margin", QUO_PROMPT_PADDING, "right-margin", QUO_PROMPT_PADDING,
                    "top-margin", QUO_PROMPT_PADDING / 2, "bottom-margin", QUO_PROMPT_PADDING / 2,
                    NULL);
  GtkEventController *keys = gtk_event_controller_key_new ();
  double scale = quo_canvas_scale (self->prompt->canvas);
  GtkTextIter start, end;

  self->buffer = gtk_text_view_get_buffer (GTK_TEXT_VIEW (text));
  gtk_text_buffer_set_text (self->buffer, self->prompt->fields[0].text, -1);
  gtk_text_buffer_get_bounds (self->buffer, &start, &end);
  gtk_text_buffer_select_range (self->buffer, &end, &start);
  g_signal_connect_object (self->buffer, "insert-text", G_CALLBACK (on_insert), text, 0);
  gtk_event_controller_set_propagation_phase (keys, GTK_PHASE_CAPTURE);
  g_signal_connect (keys, "key-pressed", G_CALLBACK (on_key), self);
  gtk_widget_add_controller (text, keys);
  gtk_accessible_update_property (GTK_ACCESSIBLE (text), GTK_ACCESSIBLE_PROPERTY_LABEL,
                                  self->prompt->fields[0].label, -1);
  gtk_widget_set_size_request (text, (int) (self->prompt->box.width * scale),
                               (int) (self->prompt->box.height * scale));
  gtk_widget_add_css_class (GTK_WIDGET (self->popover), "in-place");
  g_signal_connect_swapped (self->popover, "closed", G_CALLBACK (on_closed), self);
  self->fields[0] = text;
  return text;
}

/* Takes @prompt. @ret_focus should get the focus once the popover is open. */
GtkPopover *
quo_prompt_popover_new (QuoPrompt *prompt, GtkWidget **ret_focus)
{
  PromptForm *self = g_new (PromptForm, 1);

  *self = (PromptForm){ prompt, GTK_POPOVER (gtk_popover_new ()) };
  g_object_set_data_full (G_OBJECT (self->popover), "quo-form", self, form_free);
  gtk_popover_set_child (self->popover, prompt->kind == QUO_PROMPT_TEXT_IN_PLACE
                                          ? make_text_view (self)
                                          : make_entries (self));
  *ret_focus = self->fields[0];
  return self->popover;
}
