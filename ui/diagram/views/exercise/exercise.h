/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The picture of a typed exercise, with the sentences of its answers below it. */

#include "diagram/diagram.h"
#include "diagram/views/exercise/view.h"

G_BEGIN_DECLS

extern const QuoDiagramClass quo_exercise_diagram;

gboolean quo_exercise_diagram_is_slow (QuoRun *run);
const char *quo_exercise_view_id (const QuoTypedExercise *exercise);
QuoScene *quo_exercise_draw (const QuoExerciseView *view, QuoMetrics *metrics, double *ret_factor);

G_END_DECLS
