/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/disk-banner.h"

#include "widget/common/names.h"
#include "window/common/shipped.h"

#include <glib/gi18n-lib.h>

static void
on_state (QuoDraft *draft, GParamSpec *pspec, GtkInfoBar *bar)
{
  GtkLabel *label = g_object_get_data (G_OBJECT (bar), "quo-label");
  GtkWidget *reload = g_object_get_data (G_OBJECT (bar), "quo-reload");
  GFile *file = quo_draft_file (draft);
  guint state = QUO_DISK_SAME;
  g_autofree char *name = file != NULL ? quo_disk_display_name (file) : NULL;
  g_autofree char *text = NULL;

  g_object_get (draft, "disk-state", &state, NULL);
  /* Examples are not saved, so nothing can be overwritten. */
  if (file == NULL || quo_is_shipped (file))
    state = QUO_DISK_SAME;
  if (state == QUO_DISK_CHANGED)
    text = g_strdup_printf (_ ("Another program has changed “%s”."), name);
  else if (state == QUO_DISK_GONE)
    text = g_strdup_printf (
      _ ("“%s” was deleted or moved. Save the document to keep its contents."),
      name);
  if (text != NULL)
    gtk_label_set_text (label, text);
  gtk_widget_set_visible (reload, state == QUO_DISK_CHANGED);
  gtk_info_bar_set_revealed (bar, state != QUO_DISK_SAME);
}

static GtkWidget *
add_button (GtkInfoBar *bar, const char *label, const char *action)
{
  GtkWidget *button = gtk_button_new_with_mnemonic (label);

  gtk_actionable_set_action_name (GTK_ACTIONABLE (button), action);
  gtk_widget_set_valign (button, GTK_ALIGN_CENTER);
  gtk_info_bar_add_action_widget (bar, button, 0);
  return button;
}

/**
 * quo_disk_banner_new:
 * @draft: whose file is watched
 *
 * Returns: (transfer floating): a bar that shows itself when there is something to
 *   decide
 */
GtkWidget *
quo_disk_banner_new (QuoDraft *draft)
{
  g_return_val_if_fail (QUO_IS_DRAFT (draft), NULL);

  GtkWidget *label = gtk_label_new (NULL);
  GtkWidget *widget = gtk_info_bar_new ();
  GtkInfoBar *bar = GTK_INFO_BAR (widget);

  gtk_info_bar_set_message_type (bar, GTK_MESSAGE_WARNING);
  gtk_info_bar_set_revealed (bar, FALSE);
  gtk_label_set_xalign (GTK_LABEL (label), 0);
  gtk_label_set_wrap (GTK_LABEL (label), TRUE);
  gtk_widget_set_hexpand (label, TRUE);
  gtk_info_bar_add_child (bar, label);
  g_object_set_data (G_OBJECT (bar), "quo-label", label);
  g_object_set_data (G_OBJECT (bar), "quo-reload",
                     add_button (bar, _ ("_Reload"), "win.reload"));
  add_button (bar, _ ("Save _As…"), "win.save-as");
  quo_name_controls (widget);
  g_signal_connect_object (draft, "notify::disk-state",
                           G_CALLBACK (on_state), bar, 0);
  return widget;
}
