/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The Algorithm view: one step of a run, with the listing of its handler. */

#include "diagram/diagram.h"
#include "run/algorithm/stepper.h"

G_BEGIN_DECLS

extern const QuoDiagramClass quo_algorithm_diagram;

gboolean quo_algorithm_view_is_quick (QuoDiagram *diagram, const QuoView *view);
const QuoAlgorithmStep *quo_algorithm_view_read (QuoDiagram *diagram,
                                                 const QuoView *view,
                                                 const volatile gint *is_cancelled);
guint32 quo_algorithm_find_opening (QuoRun *run, const QuoView *view, gboolean is_at_end);
guint32 quo_algorithm_view_find_unread (QuoDiagram *diagram, const QuoView *view);
QuoStepper *quo_algorithm_view_swap_stepper (QuoDiagram *diagram, QuoStepper *stepper);
QuoAlgorithmStep *quo_algorithm_view_peek (QuoDiagram *diagram, guint32 event);
void quo_algorithm_view_set_effects (QuoDiagram *diagram, GPtrArray *effects);
void quo_draw_change_mark (QuoScene *scene, double x, double y);
char *quo_bug_title (const char *id);

G_END_DECLS
