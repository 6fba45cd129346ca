/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Check an Exercise: a typed history or exercise, beside the picture of its last valid state.
 *
 * Signals: "changed", after each text that was read; "play" (QuoScenario). */

#include "presenter/exercise-state.h"
#include "widget/view/diagram-view.h"

G_BEGIN_DECLS

#define QUO_TYPE_HISTORY_PAGE (quo_history_page_get_type ())
G_DECLARE_FINAL_TYPE (QuoHistoryPage, quo_history_page, QUO, HISTORY_PAGE, GtkWidget)

QuoHistoryPage *quo_history_page_new (QuoDraft *draft);
void quo_history_page_focus_text (QuoHistoryPage *self, gboolean selects_all);
void quo_history_page_clear (QuoHistoryPage *self);
QuoDiagramView *quo_history_page_view (QuoHistoryPage *self);
QuoDocument *quo_history_page_document (QuoHistoryPage *self);
QuoDocument *quo_history_page_shown_document (QuoHistoryPage *self);

G_END_DECLS
