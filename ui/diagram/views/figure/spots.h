/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The parts of the view "figure" that an author can point at. */

#include "diagram/diagram.h"
#include "run/touch-ups.h"

G_BEGIN_DECLS

typedef enum
{
  QUO_SPOT_MARK,
  QUO_SPOT_NOTE, /* the note of its mark */
  QUO_SPOT_TEXT, /* a heading */
  QUO_SPOT_STUB, /* what remains of a hidden lane */
} QuoSpotKind;

typedef struct
{
  QuoSpotKind kind;
  QuoMarkRef mark;
  QuoBox box;       /* of an arrow: its label, or its middle */
  const char *text; /* or NULL */
  gboolean is_strong;
  gboolean has_line;  /* of an arrow or a lane */
  QuoPoint from, to;  /* of that line; a note points at @to */
  gboolean is_state;  /* a band of a role or an outage, which also stands for its lane */
  gboolean reappears; /* a value after "…", which the lane shows even if its change is hidden */
} QuoFigureSpot;

GArray *quo_figure_view_spots (QuoDiagram *diagram, const QuoView *view, double *ret_scale);
const QuoTouchUps *quo_figure_view_touch_ups (QuoDiagram *diagram, const QuoView *view);
char *quo_figure_view_count_hidden (QuoDiagram *diagram, guint participant);
const QuoFigureSpot *quo_figure_spots_hit (GArray *spots, QuoPoint point);

G_END_DECLS
