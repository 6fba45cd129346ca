/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/faults/action-popover.h"

#include "canvas/menus/thing-menu.h"
#include "widget/common/names.h"
#include "widget/common/parts.h"
#include "window/faults/action-form.h"

#include <glib/gi18n-lib.h>

#define FORM_WIDTH 270

static void
on_edited (QuoDocument *document, GParamSpec *pspec, GtkPopover *self)
{
  if (!gtk_widget_get_visible (GTK_WIDGET (self)))
    return;
  gtk_popover_popdown (self);
  if (quo_document_undo_name (document) != NULL)
    quo_say (GTK_WIDGET (self), quo_document_undo_name (document));
}

/* If there is no value to type, Enter accepts the form. */
static void
on_show (GtkWidget *self, QuoActionForm *form)
{
  quo_action_form_focus_value (form, gtk_widget_get_next_sibling (GTK_WIDGET (form)));
}

/**
 * quo_action_popover_new:
 * @document: has a scenario and a run
 * @action: (transfer none): what is known of the action, at least its "do"
 * @nth: the action of the script that it replaces, or -1 for a new one
 *
 * A new action starts from the selection and the current time. Any edit closes the popover.
 *
 * Returns: (transfer floating): a popover without a parent
 */
GtkPopover *
quo_action_popover_new (QuoDocument *document, JsonObject *action, int nth)
{
  g_autofree char *title
    = quo_action_title (&quo_scenario_protocol (quo_document_scenario (document))->declaration,
                        json_object_get_string_member (action, "do"));
  QuoActionForm *form = quo_action_form_new (document);
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 10);
  GtkWidget *apply = quo_button_new (nth < 0 ? _ ("_Add") : _ ("Apply"), "suggested-action");
  GtkWidget *self = g_object_new (GTK_TYPE_POPOVER, "child", box, NULL);

  quo_action_form_show_draft (form, action, nth);
  gtk_widget_set_size_request (box, FORM_WIDTH, -1);
  quo_box_add (box, GTK_WIDGET (form));
  g_object_set (quo_box_add (box, apply), "halign", GTK_ALIGN_END, "valign", GTK_ALIGN_END, NULL);
  gtk_popover_set_default_widget (GTK_POPOVER (self), apply);
  gtk_widget_add_css_class (self, "action");
  quo_set_name (self, title);
  g_signal_connect_swapped (apply, "clicked", G_CALLBACK (quo_action_form_submit), form);
  g_signal_connect_object (self, "show", G_CALLBACK (on_show), form, G_CONNECT_AFTER);
  g_signal_connect_object (document, "notify::scenario", G_CALLBACK (on_edited), self, 0);
  return GTK_POPOVER (self);
}
