/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Entering and leaving the presentation. */

#include "window/window-handlers.h"
#include "window/window-private.h"

#include <glib/gi18n-lib.h>

static void
allow_idle (GtkWidget *presentation, gpointer cookie)
{
  GtkWindow *window = GTK_WINDOW (gtk_widget_get_root (presentation));
  GtkApplication *application = gtk_window_get_application (window);

  g_signal_handlers_disconnect_by_func (presentation, allow_idle, cookie);
  if (application != NULL)
    gtk_application_uninhibit (application, GPOINTER_TO_UINT (cookie));
}

/* Keeps the screen awake for as long as the presentation is shown. */
static void
inhibit_idle (GtkWidget *presentation, GtkWindow *window)
{
  guint cookie = gtk_application_inhibit (gtk_window_get_application (window), window,
                                          GTK_APPLICATION_INHIBIT_IDLE,
                                          _ ("A presentation is in progress"));

  if (cookie != 0)
    g_signal_connect (presentation, "unmap", G_CALLBACK (allow_idle), GUINT_TO_POINTER (cookie));
}

void
quo_window_on_present (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *self = user_data;

  if (self->presentation != NULL)
    {
      quo_window_show_page (self);
      return;
    }

  QuoPane *pane = quo_run_page_active_pane (self->page);
  const QuoDiagramClass *pair = quo_window_shown_pair (self);

  self->presentation = QUO_PRESENTATION (
    quo_presentation_new (quo_run_page_lesson (self->page), self->player,
                          quo_pane_diagram_view (pane)));
  quo_presentation_set_theme (self->presentation, quo_appearance_theme (self->appearance));
  quo_stage_set_diagram (quo_presentation_stage (self->presentation),
                         pair != NULL ? pair->id : quo_pane_view (pane));
  g_signal_connect (self->presentation, "map", G_CALLBACK (inhibit_idle), self);
  gtk_stack_add_named (self->stack, GTK_WIDGET (self->presentation), "present");
  gtk_stack_set_visible_child_name (self->stack, "present");
  gtk_window_fullscreen (GTK_WINDOW (self));
  gtk_widget_grab_focus (GTK_WIDGET (self->presentation));
  quo_window_update_actions (self);
}

void
quo_window_on_story_return (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  quo_document_return_to_story (QUO_WINDOW (user_data)->document);
}
