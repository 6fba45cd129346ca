/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The main view, which tabs choose, and the view beside it: its companion, or Algorithm. The caller
 * arranges its panes after each change. All ids are interned. */

#include "document/edit-review.h"
#include "scenario/starter.h"

G_BEGIN_DECLS

typedef struct
{
  QuoDocument *document; /* not owned */
  const QuoTabs *tabs;   /* of the protocol, or of an imported file */
  const char *main_view;
  GData *companions; /* the id of a view, by that of the main view to which it belongs */
  gboolean shows_algorithm;
  QuoTime left_time;      /* at which Algorithm was opened in this run, or -1 */
  guint64 left_selection; /* at that time */
} QuoTabState;

void quo_tab_state_reset (QuoTabState *self, QuoDocument *document, const char *first);
void quo_tab_state_clear (QuoTabState *self);
gboolean quo_tab_state_follow_run (QuoTabState *self);
gboolean quo_tab_state_offers (const QuoTabState *self, const char *view);
const char *quo_tab_state_companion (QuoTabState *self, const char *tab);
const char *quo_tab_state_side_view (QuoTabState *self, gboolean has_room);
void quo_tab_state_set_main_view (QuoTabState *self, const char *view);
void quo_tab_state_set_companion (QuoTabState *self, const char *view);
void quo_tab_state_set_algorithm (QuoTabState *self,
                                  gboolean is_shown,
                                  QuoPlayer *player,
                                  QuoEditReview *review);
gboolean quo_tab_state_restore (QuoTabState *self);
QuoJson *quo_tab_state_describe (QuoTabState *self, gboolean has_lamport);

G_END_DECLS
