/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The edits that the canvas's menus leave to their host. */

#include "document/document.h"

G_BEGIN_DECLS

JsonObject *quo_action_from_variant (GVariant *parameter);
void quo_document_delete_action (QuoDocument *self, guint nth);
void quo_document_add_clients (QuoDocument *self);
gboolean quo_document_fold_lifeline (QuoDocument *self, GVariant *parameter);

G_END_DECLS
