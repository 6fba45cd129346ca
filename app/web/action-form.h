/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The fields of an action that is being added or edited. */

#include "document/document.h"
#include "update.h"

G_BEGIN_DECLS

typedef struct _QuoWebActionForm QuoWebActionForm;

QuoWebActionForm *quo_web_action_form_new (QuoDocument *document, JsonObject *action, int nth);
void quo_web_action_form_free (QuoWebActionForm *self);
void quo_web_action_form_write (QuoWebActionForm *self, QuoWebUpdate *update, const char *region);
void quo_web_action_form_set (QuoWebActionForm *self, guint nth, const char *text);
void quo_web_action_form_unfold (QuoWebActionForm *self);
gboolean quo_web_action_form_submit (QuoWebActionForm *self, QuoWebUpdate *update);

G_END_DECLS
