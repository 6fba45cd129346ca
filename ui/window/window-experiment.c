/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The window's actions on one message, one action of the script or one lifeline, and the
 * opening of what a search found. */

#include "window/window-handlers.h"
#include "window/window-private.h"

#include "story/figure/lifelines.h"
#include "presenter/menu-edits.h"
#include "widget/common/names.h"

#include <glib/gi18n-lib.h>

void
quo_window_on_fold_lifeline (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *self = user_data;

  if (quo_document_fold_lifeline (self->document, parameter))
    quo_say (GTK_WIDGET (self), quo_document_undo_name (self->document));
}

/* What was found has fewer nodes and another script than what was searched. It gets a
 * window of its own, so that saving it never replaces a person's scenario. */
void
quo_window_on_open_found (GSimpleAction *action, GVariant *parameter, gpointer user_data)
{
  QuoWindow *self = user_data;
  g_autoptr (GError) error = NULL;
  const char *json = NULL;
  guint32 event = 0;

  g_variant_get (parameter, "(&su)", &json, &event);

  QuoScenario *found = quo_scenario_new_from_data ("found", json, strlen (json), &error);

  if (found == NULL)
    {
      quo_window_show_error (self, error->message);
      return;
    }

  GtkWidget *other = quo_window_new (gtk_window_get_application (GTK_WINDOW (self)),
                                     self->settings, self->appearance);
  g_autoptr (QuoIntent) intent = quo_intent_new (QUO_WINDOW (other), QUO_INTENT_OPEN, NULL);

  intent->scenario = found;
  intent->event = event;
  quo_intent_carry_out (intent);
  gtk_window_present (GTK_WINDOW (other));
}
