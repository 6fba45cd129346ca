/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What became of the selected operation, message or action, and the one reason for it. */

#include "document/document.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

G_DECLARE_FINAL_TYPE (QuoOutcomeBlock, quo_outcome_block, QUO, OUTCOME_BLOCK, GtkBox)

QuoOutcomeBlock *quo_outcome_block_new (void);
void quo_outcome_block_show (QuoOutcomeBlock *self, QuoDocument *document);
void quo_outcome_block_forget (QuoOutcomeBlock *self);
const char *quo_outcome_block_reason (QuoOutcomeBlock *self);

G_END_DECLS
