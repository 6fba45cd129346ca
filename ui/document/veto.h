/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Turns a participant's vote to commit into a vote to abort. */

#include "document/document.h"

G_BEGIN_DECLS

gboolean quo_action_is_veto (const QuoDeclaration *declaration, const char *id);
JsonObject *quo_veto_action_new (QuoRun *run, guint32 send);

G_END_DECLS
