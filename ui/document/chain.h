/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* How far the user has come in the experiments of a starter. It is read from the scenario, so it
 * follows undo, and does not depend on how or exactly when an edit was made. */

#include "document/edit-review.h"
#include "scenario/starter.h"

G_BEGIN_DECLS

typedef struct _QuoStarterProgress QuoStarterProgress;

typedef struct
{
  const QuoSuggestion *next; /* NULL after the last, and once the scenario has left the chain */
  gboolean needs_undo;       /* @next starts from the unedited starter, but that is not open */
  gboolean is_begun;         /* the first of the actions of @next is there already */
  gboolean is_finished;
} QuoChainPosition;

QuoStarterProgress *quo_chain_new (const QuoStarter *starter, QuoDocument *document);
void quo_chain_free (QuoStarterProgress *self);
const QuoChainPosition *quo_chain_position (QuoStarterProgress *self);
void quo_chain_perform (QuoStarterProgress *self, QuoEditReview *review);

QuoJson *quo_suggestion_read_action (const char *text);
gboolean quo_suggestion_sets_option (const QuoSuggestion *self);
QuoTime quo_suggestion_time (const QuoSuggestion *self);
int quo_suggestion_find_moved (const QuoSuggestion *self, QuoScenario *scenario);

G_END_DECLS
