/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The fields of one action. Those of an action in the script apply one by one. Those of a draft wait
 * for quo_action_form_submit(). */

#include "document/document.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

G_DECLARE_FINAL_TYPE (QuoActionForm, quo_action_form, QUO, ACTION_FORM, GtkBox)

QuoActionForm *quo_action_form_new (QuoDocument *document);
void quo_action_form_show (QuoActionForm *self, guint nth);
void quo_action_form_show_draft (QuoActionForm *self, JsonObject *action, int nth);
gboolean quo_action_form_submit (QuoActionForm *self);
void quo_action_form_focus_value (QuoActionForm *self, GtkWidget *otherwise);

QuoTime quo_time_step (QuoDocument *document, QuoTime time, int direction);

G_END_DECLS
