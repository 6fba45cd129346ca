/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Shows a QuoVerdictState, with the remedy and Show Why. That button activates "win.page". */

#include "presenter/verdict-state.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_VERDICT_BAR (quo_verdict_bar_get_type ())
G_DECLARE_FINAL_TYPE (QuoVerdictBar, quo_verdict_bar, QUO, VERDICT_BAR, GtkWidget)

/* Signals: "suggestion-changed"; and "withholding" (gboolean), which says whether the page must keep
 * the ending to itself. */

QuoVerdictBar *
quo_verdict_bar_new (QuoDocument *document, QuoPlayer *player, QuoEditReview *review);
void quo_verdict_bar_reset (QuoVerdictBar *self, const QuoStarter *starter, gboolean will_play);
void quo_verdict_bar_set_surroundings (QuoVerdictBar *self, QuoBarSurroundings around);
void quo_verdict_bar_reveal (QuoVerdictBar *self);
const QuoSuggestion *quo_verdict_bar_suggestion (QuoVerdictBar *self);

G_END_DECLS
