/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/results/answer-parts.h"

#include "document/preview.h"
#include "widget/common/label-direction.h"
#include "widget/common/names.h"

#define FOLLOWER "quo-answer-follower"

typedef struct
{
  GtkWidget *frame;
  QuoDocument *document;
  QuoFrameFunc update;
} AnswerFollower;

static void
follow (GtkWidget *widget)
{
  const AnswerFollower *self = g_object_get_data (G_OBJECT (widget), FOLLOWER);

  if (gtk_widget_get_root (widget) != NULL && gtk_widget_get_mapped (self->frame)
      && !quo_document_is_previewing (self->document))
    self->update (widget);
}

/**
 * quo_follow_answer:
 * @widget: holds a reference to @document
 * @frame: @widget, or an ancestor if @widget hides itself
 *
 * Calls @update whenever the answer may have changed, but only while @frame is mapped, and not during a drag.
 */
void
quo_follow_answer (GtkWidget *widget, GtkWidget *frame, QuoDocument *document, QuoFrameFunc update)
{
  AnswerFollower self = { frame, document, update };
  GConnectFlags flags = G_CONNECT_SWAPPED | G_CONNECT_AFTER;

  g_object_set_data_full (G_OBJECT (widget), FOLLOWER, g_memdup2 (&self, sizeof self), g_free);
  g_signal_connect_object (document, "notify::answer", G_CALLBACK (follow), widget, flags);
  g_signal_connect_object (document, "notify::model", G_CALLBACK (follow), widget, flags);
  g_signal_connect_object (document, "notify::run", G_CALLBACK (follow), widget, flags);
  g_signal_connect_object (document, "preview", G_CALLBACK (follow), widget, flags);
  g_signal_connect_object (frame, "map", G_CALLBACK (follow), widget, flags);
}

/* A part that is hidden passes the focus to the control before it. */
void
quo_answer_part_set_visible (GtkWidget *part, gboolean is_visible)
{
  gboolean has_focus = gtk_widget_is_focus (part) || quo_child_with_focus (part) != NULL;

  if (has_focus && !is_visible)
    {
      gtk_widget_set_can_focus (part, FALSE);
      gtk_widget_child_focus (GTK_WIDGET (gtk_widget_get_root (part)), GTK_DIR_TAB_BACKWARD);
      gtk_widget_set_can_focus (part, TRUE);
    }
  gtk_widget_set_visible (part, is_visible);
}

/* @part is a label, or a button of this file. It is hidden if @text is NULL or empty. */
void
quo_answer_part_set_text (GtkWidget *part, const char *text)
{
  gboolean has_text = text != NULL && *text != '\0';
  GtkWidget *label = GTK_IS_BUTTON (part) ? gtk_button_get_child (GTK_BUTTON (part)) : part;

  quo_label_set_sentence (GTK_LABEL (label), has_text ? text : "");
  if (has_text && label != part)
    gtk_accessible_update_property (GTK_ACCESSIBLE (part), GTK_ACCESSIBLE_PROPERTY_LABEL, text, -1);
  quo_answer_part_set_visible (part, has_text);
}

/* Returns a button whose text wraps. */
GtkWidget *
quo_answer_button_new (const char *text)
{
  GtkWidget *button = gtk_button_new_with_label (text);

  g_object_set (gtk_button_get_child (GTK_BUTTON (button)), "wrap", TRUE, "wrap-mode",
                PANGO_WRAP_WORD_CHAR, "max-width-chars", 1, "hexpand", TRUE, NULL);
  quo_name_controls (button);
  return button;
}

GtkWidget *
quo_answer_link_new (const char *text)
{
  GtkWidget *button = quo_answer_button_new (text);

  gtk_label_set_xalign (GTK_LABEL (gtk_button_get_child (GTK_BUTTON (button))), 0);
  gtk_widget_set_css_classes (button, (const char *[]){ "flat", "answer-link", NULL });
  gtk_widget_set_cursor_from_name (button, "pointer");
  return button;
}

/* Returns a link that is visible only while @action is enabled. */
GtkWidget *
quo_answer_action_link_new (const char *text, const char *action)
{
  GtkWidget *link = quo_answer_link_new (text);

  gtk_actionable_set_action_name (GTK_ACTIONABLE (link), action);
  g_object_bind_property (link, "sensitive", link, "visible", G_BINDING_SYNC_CREATE);
  return link;
}
