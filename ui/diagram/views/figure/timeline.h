/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The times of a live figure: its lane map, its playhead, and its layout during a drag. All maps
 * here are in the px of the row. */

#include "diagram/shared/axis/lane-map.h"
#include "diagram/views/figure/layout.h"

G_BEGIN_DECLS

/* What a drag keeps of a row, beside its lanes and times. It is the layout of a QuoLaneMap. */
typedef struct
{
  QuoFigureForm form;
  QuoBox area;
  QuoPoint size;
  double tracks;
  double top;       /* the height of the headline */
  double growth;    /* the magnification, without the zoom */
  QuoScene *axis;   /* as it was drawn */
  GArray *subjects; /* private: the labelled events, in a form that fits any run */
} QuoFigurePin;

/* timeline.c */
QuoLaneMap *quo_figure_map_row (const QuoFigureRow *self);
guint quo_figure_count_past (const QuoFigureRow *self, guint32 n_events);
double quo_figure_playhead_x (const QuoFigureRow *self,
                              const QuoLaneMap *map,
                              QuoTime time,
                              guint32 n_events);

/* pin.c */
GBytes *quo_figure_pin_new (const QuoFigureRow *row, double top, double growth);
const QuoFigurePin *quo_figure_pin_of (const QuoLaneMap *map);
void quo_figure_pin_find_subjects (const QuoFigurePin *self, QuoTrace *trace, GArray *events);
QuoFigureRow *quo_figure_pin_row (QuoFigureContent *figure, const QuoLaneMap *map, GArray *edited);
void quo_figure_steady_row (QuoFigureRow *row, const QuoLaneMap *map, QuoTime anchor);
QuoScene *quo_figure_draw_thawing (const QuoFigureRow *row, const QuoLaneMap *frozen, double thaw);

/* playback.c */
void quo_figure_draw_playback (const QuoFigureRow *self, QuoScene *scene, double now);
void
quo_figure_draw_tokens (const QuoFigureRow *self, QuoScene *scene, guint32 n_events, double now);
void quo_figure_draw_flights (const QuoFigureRow *self, QuoScene *scene, double now);

G_END_DECLS
