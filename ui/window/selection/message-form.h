/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The selected message, with the fields that set when it arrives. */

#include "document/document.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

G_DECLARE_FINAL_TYPE (QuoMessageForm, quo_message_form, QUO, MESSAGE_FORM, GtkBox)

QuoMessageForm *quo_message_form_new (QuoDocument *document);
void quo_message_form_show (QuoMessageForm *self, guint32 send);
gboolean quo_message_form_focus_delay (QuoMessageForm *self);

G_END_DECLS
