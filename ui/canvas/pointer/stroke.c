/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "canvas/pointer/pointer.h"
#include "diagram/views/network/graph/boxes.h"

/* How much of each end of a stroke gives its direction, px. */
#define TANGENT 40.0

static double
turn (QuoPoint a, QuoPoint b, QuoPoint c)
{
  return ((double) b.x - a.x) * ((double) c.y - a.y) - ((double) b.y - a.y) * ((double) c.x - a.x);
}

/* Returns how often @path crosses the segment from @from to @to. */
guint
quo_stroke_count_crossings (const QuoPoint *path, guint n, QuoPoint from, QuoPoint to)
{
  guint count = 0;

  for (guint i = 1; i < n; i++)
    count += (turn (from, to, path[i - 1]) > 0) != (turn (from, to, path[i]) > 0)
                 && (turn (path[i - 1], path[i], from) > 0) != (turn (path[i - 1], path[i], to) > 0)
               ? 1
               : 0;
  return count;
}

/* Returns a far point in the direction in which the stroke leaves its end at @end. */
QuoPoint
quo_stroke_extend (const QuoPoint *end, guint n, int inwards)
{
  const QuoPoint *inner = end;

  for (guint i = 1; i < n && quo_point_distance (*inner, *end) < TANGENT; i++)
    inner += inwards;

  double factor = QUO_STROKE_DISTANT / MAX (quo_point_distance (*inner, *end), 1);

  return (QuoPoint){ (float) (end->x + (end->x - inner->x) * factor),
                     (float) (end->y + (end->y - inner->y) * factor) };
}
