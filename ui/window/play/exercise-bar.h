/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The bar of an exercise. It shows the state of presenter/attempt-state.h. */

#include "document/player.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_EXERCISE_BAR (quo_exercise_bar_get_type ())
G_DECLARE_FINAL_TYPE (QuoExerciseBar, quo_exercise_bar, QUO, EXERCISE_BAR, GtkBox)

/* The bar acts only while it is visible, and is hidden at first. */
QuoExerciseBar *quo_exercise_bar_new (QuoDocument *document, QuoPlayer *player);
double quo_exercise_bar_pace (gpointer data, double step_ns);
gboolean quo_exercise_bar_has_shown_solution (QuoExerciseBar *self);

G_END_DECLS
