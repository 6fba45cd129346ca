/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Lays a figure out like that of another run with the same participants, which is its guide. */

#include "diagram/views/figure/timeline.h"

G_BEGIN_DECLS

/* In QuoView.hidden, for two figures above each other. In a low pane, their text is not magnified. */
#define QUO_HIDDEN_SPARE_ROOM (1U << 26)

/* What the figure of @run takes from its guide. It does not change, and outlives both figures. */
typedef struct
{
  QuoRun *run;
  QuoLaneMap *map;  /* of the guide, in the px of its row */
  QuoPoint size;    /* of the guide's pane */
  GArray *events;   /* of guint32: the counterparts of the guide's subjects */
  guint32 remedied; /* the call of the operation that goes wrong in the guide, or QUO_NO_EVENT */
  QuoTime from, to; /* the period, as in QuoView */
} QuoFigureGuide;

QuoFigureGuide *quo_figure_guide_new (const QuoFigureContent *figure,
                                      const QuoLaneMap *map,
                                      QuoPoint size,
                                      QuoRun *run);
QuoFigureGuide *quo_figure_guide_ref (QuoFigureGuide *self);
void quo_figure_guide_unref (QuoFigureGuide *self);
void quo_figure_choose_guided_notes (QuoFigureContent *figure, const QuoFigureGuide *guide);
void quo_figure_add_guide_lanes (QuoFigureContent *figure, const QuoLaneMap *guide);
QuoFigureRow *
quo_figure_align_row (QuoFigureContent *figure, const QuoLaneMap *guide, QuoPoint room);

/* view.c */
gboolean quo_figure_view_set_guide (QuoDiagram *diagram, QuoDiagram *guide);
QuoFigureGuide *quo_figure_view_guide (QuoDiagram *diagram);
gboolean quo_figure_view_inherit_guide (QuoDiagram *diagram, QuoFigureGuide *guide);

G_END_DECLS
