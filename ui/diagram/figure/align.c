/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A time that both figures have gets the same position, as far as the least distances allow. The
 * other moments keep their proportions in between, since the guide has reserved no room for them. */

#include "diagram/figure/align.h"

#include "base/each.h"
#include "story/lifelines.h"

#include <math.h>

static gboolean
has_lane (const GArray *lanes, guint participant)
{
  quo_each (const guint, each, lanes)
    if (*each == participant)
      return TRUE;
  return FALSE;
}

/* The figure also keeps the lanes that only its own run needs. */
void
quo_figure_add_guide_lanes (QuoFigureContent *figure, const QuoLaneMap *guide)
{
  g_autoptr (GArray) order = quo_lifelines_order (figure->story->run);
  g_autoptr (GArray) own = g_array_copy (figure->participants);

  g_array_set_size (figure->participants, 0);
  quo_each (const guint, participant, order)
    if (has_lane (own, *participant) || has_lane (guide->lanes, *participant))
      g_array_append_vals (figure->participants, participant, 1);
}

static double
find_knot (const QuoLaneMap *guide, QuoTime time)
{
  quo_each (const QuoKnot, knot, guide->knots)
    if (knot->time == time)
      return knot->place;
  return NAN;
}

/* Returns the guide's position for the first moment of each common time, and NAN for the others.
 * The edges of the row stay where they are. */
static double *
find_anchors (const QuoFigureRow *row, const QuoLaneMap *guide)
{
  double *anchors = g_new0 (double, row->moments->len);
  QuoTime before = -1;

  for (guint m = 1; m < QUO_FIGURE_LAST (row); m++)
    {
      const QuoFigureMoment *moment = QUO_FIGURE_MOMENT (row, m);
      QuoTime time = moment->is_border ? before : quo_trace_time (row->figure->trace, moment->event);

      anchors[m] = time != before ? find_knot (guide, time) : NAN;
      before = time;
    }
  anchors[0] = QUO_FIGURE_X (row, 0);
  anchors[QUO_FIGURE_LAST (row)] = QUO_FIGURE_X (row, QUO_FIGURE_LAST (row));
  return anchors;
}

/* Returns the position of every moment. Those between two anchors stretch or shrink together. */
static double *
interpolate (const QuoFigureRow *row, const double *anchors)
{
  double *positions = g_new0 (double, row->moments->len);

  for (guint from = 0, to = 1; to < row->moments->len; to++)
    {
      if (isnan (anchors[to]))
        continue;

      double length = fmax (QUO_FIGURE_X (row, to) - QUO_FIGURE_X (row, from), 1);
      double factor = (anchors[to] - anchors[from]) / length;

      for (guint m = from + 1; m <= to; m++)
        positions[m] = anchors[from] + factor * (QUO_FIGURE_X (row, m) - QUO_FIGURE_X (row, from));
      from = to;
    }
  return positions;
}

/* A moment pushes those in its way, so the anchors move last, and the earliest of them prevails. */
static void
move_moments (QuoFigureRow *row, const QuoLaneMap *guide)
{
  g_autofree double *anchors = find_anchors (row, guide);
  g_autofree double *positions = interpolate (row, anchors);
  g_autofree double *earliest = g_new0 (double, row->moments->len);
  g_autofree double *latest = g_new0 (double, row->moments->len);

  quo_figure_find_bounds (row, earliest, latest);
  for (guint m = 1; m < QUO_FIGURE_LAST (row); m++)
    quo_figure_move_moment (row, m, fmin (fmax (positions[m], earliest[m]), latest[m]));
  for (guint m = QUO_FIGURE_LAST (row); m-- > 1;)
    if (!isnan (anchors[m]))
      quo_figure_move_moment (row, m, fmin (fmax (anchors[m], earliest[m]), latest[m]));
}

static gboolean
is_readable (QuoFigureRow *row)
{
  quo_each (const QuoFigureLabel, label, row->labels)
    if (!label->is_placed)
      return FALSE;
  return quo_figure_place_brackets (row) <= row->tracks;
}

/* Returns the row of @figure on the axis of @guide, which is in the px of a row. If a label has no
 * place there, the row has an axis of its own. */
QuoFigureRow *
quo_figure_align_row (QuoFigureContent *figure, const QuoLaneMap *guide, QuoPoint room)
{
  const QuoStory *story = figure->story;
  g_autoptr (QuoFigureRow) row
    = quo_figure_fit_row (figure, story->first, story->end, (QuoPoint){ (float) guide->end, room.y });

  move_moments (row, guide);
  quo_figure_untangle (row, 1);
  quo_figure_move_notes (row);
  if (is_readable (row))
    return g_steal_pointer (&row);
  return quo_figure_fit_row (figure, story->first, story->end, room);
}
