/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Lays a figure out like that of another run with the same participants, which is its guide. */

#include "diagram/figure/timeline.h"

G_BEGIN_DECLS

/* In QuoView.hidden, for two figures above each other. In a low pane, their text is not magnified. */
#define QUO_HIDDEN_SPARE_ROOM (1U << 26)

GArray *
quo_figure_find_counterparts (const QuoFigureContent *guide, const QuoLaneMap *map, QuoRun *run);
void quo_figure_add_guide_lanes (QuoFigureContent *figure, const QuoLaneMap *guide);
QuoFigureRow *
quo_figure_align_row (QuoFigureContent *figure, const QuoLaneMap *guide, QuoPoint room);

/* view.c */
gboolean quo_figure_view_set_guide (QuoDiagram *diagram, QuoDiagram *guide);

G_END_DECLS
