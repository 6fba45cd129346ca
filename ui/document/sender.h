/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which client sends an operation that the user has addressed to a node. */

#include "document/document.h"

G_BEGIN_DECLS

guint quo_action_best_client (QuoDocument *document, JsonObject *action, const char *node);
void quo_action_choose_sender (QuoDocument *document, JsonObject *action, int nth);

G_END_DECLS
