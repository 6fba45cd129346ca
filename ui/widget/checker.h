/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* "Be the checker": a board whose points are moved by pointer and keyboard. */

#include "diagram/views/checker/board.h"
#include "scene/theme.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_CHECKER (quo_checker_get_type ())
G_DECLARE_FINAL_TYPE (QuoChecker, quo_checker, QUO, CHECKER, GtkWidget)

/* Signals: "changed", after any change of the board; and "answered" (the sentence), after Check,
 * No Order Fits or Hint, and with NULL once the order that it was about has changed.
 * quo_board_state() tells whether the task is done. */

GtkWidget *quo_checker_new (void);
gboolean quo_checker_set_run (QuoChecker *self, QuoRun *run, QuoModel model, GError **error);
void quo_checker_set_theme (QuoChecker *self, QuoThemeKind theme);
QuoBoard *quo_checker_board (QuoChecker *self);
void quo_checker_check (QuoChecker *self);
void quo_checker_claim_none (QuoChecker *self);
void quo_checker_reveal (QuoChecker *self);
void quo_checker_hint (QuoChecker *self);
void quo_checker_toggle (QuoChecker *self);

/* checker-bar.c */
GtkWidget *quo_checker_bar_new (QuoChecker *checker, GtkWidget *extra);

G_END_DECLS
