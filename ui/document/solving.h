/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* While an exercise is being solved, the document takes only the edits that its task allows. Each
 * keeps the exercise's end, and its given script in “task.given”. */

#include "document/document.h"

G_BEGIN_DECLS

void quo_document_set_solving (QuoDocument *self, gboolean is_solving);
gboolean quo_document_is_solving (QuoDocument *self);

/* These are TRUE unless an exercise is being solved. */
gboolean quo_document_may_add (QuoDocument *self, const char *action_id);
gboolean quo_document_may_change (QuoDocument *self, guint nth);
gboolean quo_document_may_move (QuoDocument *self, guint nth);

QuoScenario *quo_document_with_given (QuoDocument *self, QuoScenario *scenario);

G_END_DECLS
