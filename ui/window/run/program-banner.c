/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/run/program-banner.h"

#include "scenario/program.h"
#include "record/record.h"
#include "widget/common/names.h"

#include <glib/gi18n-lib.h>

typedef struct
{
  QuoDocument *document;
  GtkInfoBar  *bar;
  GtkLabel    *label;
  GtkWidget   *again;
} Banner;

static void
banner_free (gpointer data)
{
  Banner *self = data;

  g_object_unref (self->document);
  g_free (self);
}

static char *
state_text (QuoRun *run)
{
  g_autofree char *name = quo_scenario_program_name (quo_run_scenario (run));
  g_autofree char *end = quo_time_format_short (quo_run_end (run), 4);

  if (quo_scenario_command (quo_run_scenario (run)) != NULL)
    return g_strdup_printf (_("The nodes run “%s” under virtual time."), name);
  if (name != NULL && quo_run_status (run) != QUO_SIM_PROGRAM)
    return g_strdup_printf (_("This is a recording of “%s”. No program is running."), name);
  if (quo_extern_obstacle () != NULL)
    return g_strdup (quo_extern_obstacle ());
  if (name == NULL)
    return g_strdup (_("Choose the program to continue. The program will run with your "
                       "permissions."));

  return g_strdup_printf (_("The recording of “%s” matches this run only until %s. "
                            "Choose the program to continue. The program will run with "
                            "your permissions."), name, end);
}

static void
on_run (GObject *bar)
{
  Banner *self = g_object_get_data (bar, "quo-banner");
  QuoRun *run = quo_document_run (self->document);
  gboolean is_shown = run != NULL && quo_scenario_has_programs (quo_run_scenario (run));
  g_autofree char *text = is_shown ? quo_run_program_warning (run) : NULL;

  gtk_info_bar_set_revealed (self->bar, is_shown);
  if (!is_shown)
    return;
  gtk_info_bar_set_message_type (self->bar,
                                 text != NULL || quo_run_status (run) == QUO_SIM_PROGRAM
                                   ? GTK_MESSAGE_WARNING : GTK_MESSAGE_INFO);
  if (text == NULL)
    text = state_text (run);
  gtk_label_set_text (self->label, text);
  gtk_widget_set_visible (self->again, quo_scenario_command (quo_run_scenario (run)) != NULL);
}

static GtkWidget *
add_button (Banner     *self,
            const char *label,
            const char *action)
{
  GtkWidget *button = g_object_new (GTK_TYPE_BUTTON, "label", label, "use-underline", TRUE,
                                    "action-name", action, "valign", GTK_ALIGN_CENTER, NULL);

  gtk_info_bar_add_action_widget (self->bar, button, 0);

  return button;
}

GtkWidget *
quo_program_banner_new (QuoDocument *document)
{
  Banner *self = g_new0 (Banner, 1);

  self->document = g_object_ref (document);
  self->bar = g_object_new (GTK_TYPE_INFO_BAR, "revealed", FALSE, "message-type",
                            GTK_MESSAGE_WARNING, NULL);
  self->label = g_object_new (GTK_TYPE_LABEL, "xalign", 0.0, "wrap", TRUE, "wrap-mode",
                              PANGO_WRAP_WORD_CHAR, "hexpand", TRUE, NULL);
  g_object_set_data_full (G_OBJECT (self->bar), "quo-banner", self, banner_free);
  gtk_info_bar_add_child (self->bar, GTK_WIDGET (self->label));
  self->again = add_button (self, _("Run A_gain"), "win.run-program");
  add_button (self, _("Choose _Program…"), "win.choose-program");
  quo_name_controls (GTK_WIDGET (self->bar));
  g_signal_connect_object (document, "notify::run", G_CALLBACK (on_run), self->bar,
                           G_CONNECT_SWAPPED);
  g_signal_connect_object (document, "run-extended", G_CALLBACK (on_run), self->bar,
                           G_CONNECT_SWAPPED);

  return GTK_WIDGET (self->bar);
}
