/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Gives every position of a row a time. Between two moments, time passes evenly. Beside a break of
 * the axis it passes at the row's mean rate, and the rest is skipped, so no position has it. */

#include "diagram/views/figure/timeline.h"

#include "base/each.h"

#include <math.h>

/* This share of the room after the last moment has the mean rate, however long the run goes on. */
#define TAIL_SHARE 0.67

static QuoKnot
knot_of (const QuoFigureRow *self, guint moment)
{
  const QuoFigureMoment *own = QUO_FIGURE_MOMENT (self, moment);

  g_assert (!own->is_border);
  return (QuoKnot){ quo_trace_time (self->figure->trace, own->event), own->x };
}

static QuoTime
find_start (const QuoFigureRow *self)
{
  gboolean begins_run = self->first == 0 || self->first >= self->end;

  return begins_run ? 0 : quo_trace_time (self->figure->trace, self->first);
}

static QuoTime
find_end (const QuoFigureRow *self)
{
  QuoTrace *trace = self->figure->trace;
  gboolean ends_run = self->end == quo_trace_length (trace) || self->first >= self->end;

  return ends_run ? self->figure->until : quo_trace_time (trace, self->end - 1);
}

/* Returns the mean rate between the moments that no break separates, in ns per px. */
static double
measure_rate (const QuoFigureRow *self)
{
  double time = 0, length = 0;

  for (guint m = 1, before = 0; m < QUO_FIGURE_LAST (self); m++)
    {
      if (QUO_FIGURE_MOMENT (self, m)->is_border)
        continue;
      if (before > 0 && !quo_figure_has_break (self, before, m))
        {
          time += (double) (knot_of (self, m).time - knot_of (self, before).time);
          length += QUO_FIGURE_X (self, m) - QUO_FIGURE_X (self, before);
        }
      before = m;
    }
  if (time > 0 && length > 0)
    return fmax (time / length, 1);
  return fmax ((double) (find_end (self) - find_start (self)) / self->area.width, 1);
}

static QuoKnot
last_knot (const QuoLaneMap *map)
{
  return g_array_index (map->knots, QuoKnot, map->knots->len - 1);
}

static void
add_knot (QuoLaneMap *map, QuoTime time, double place)
{
  g_assert (map->knots->len == 0 || time >= last_knot (map).time);
  g_array_append_vals (map->knots, &(QuoKnot){ time, place }, 1);
}

/* Skips time halfway between the last knot and @next. */
static void
add_break (QuoLaneMap *map, QuoKnot next)
{
  QuoKnot last = last_knot (map);
  double middle = (last.place + next.place) / 2;
  QuoTime margin = llround ((middle - last.place) * map->ns_per_px);

  if (2 * margin >= next.time - last.time)
    return;
  add_knot (map, last.time + margin, middle);
  add_knot (map, next.time - margin, middle);
}

/* An excerpt begins a little before its first moment, so that it can be dragged back. */
static void
add_start (const QuoFigureRow *self, QuoLaneMap *map, QuoKnot first)
{
  double left = self->area.x + QUO_FIGURE_INSET;
  QuoTime earlier = first.time - llround ((first.place - left) * map->ns_per_px);

  add_knot (map, CLAMP (earlier, 0, find_start (self)), left);
}

static void
add_tail (const QuoFigureRow *self, QuoLaneMap *map, guint last_moment)
{
  QuoKnot last = last_knot (map), end = { find_end (self), self->size.x };
  double length = end.place - last.place;

  if ((double) (end.time - last.time) <= length * map->ns_per_px)
    return;
  if (last_moment > 0 && quo_figure_has_break (self, last_moment, QUO_FIGURE_LAST (self)))
    add_break (map, end);
  else
    add_knot (map, last.time + llround (TAIL_SHARE * length * map->ns_per_px),
              last.place + TAIL_SHARE * length);
  add_knot (map, end.time, end.place);
}

/* Returns the lanes and the times of an arranged row. The map has no areas and no layout yet. */
QuoLaneMap *
quo_figure_map_row (const QuoFigureRow *self)
{
  QuoLaneMap *map = g_new (QuoLaneMap, 1);
  guint before = 0;

  *map = (QuoLaneMap){ .knots = g_array_new (FALSE, FALSE, sizeof (QuoKnot)),
                       .ns_per_px = measure_rate (self),
                       .start = self->area.x,
                       .end = self->size.x,
                       .lanes = g_array_copy (self->figure->participants),
                       .places = g_array_new (FALSE, FALSE, sizeof (double)),
                       .is_sideways = TRUE };
  quo_each (const QuoFigureLane, lane, self->lanes)
    g_array_append_vals (map->places, &lane->y, 1);
  for (guint m = 1; m < QUO_FIGURE_LAST (self); m++)
    {
      if (QUO_FIGURE_MOMENT (self, m)->is_border)
        continue;

      QuoKnot knot = knot_of (self, m);

      if (before == 0)
        add_start (self, map, knot);
      else if (quo_figure_has_break (self, before, m))
        add_break (map, knot);
      /* The start must not take the place of a moment of the same time. */
      if (before == 0 && last_knot (map).time == knot.time)
        g_array_set_size (map->knots, 0);
      add_knot (map, knot.time, knot.place);
      before = m;
    }
  if (before == 0)
    add_knot (map, find_start (self), self->area.x + QUO_FIGURE_INSET);
  add_tail (self, map, before);
  return map;
}

/* Returns QuoFigureRow.n_past for the time at which @n_events have happened. */
guint
quo_figure_count_past (const QuoFigureRow *self, guint32 n_events)
{
  if (n_events >= self->end)
    return 0;
  return n_events > 0 ? quo_figure_moment (self, n_events - 1) + 1 : 1;
}

/* Among simultaneous moments, the playhead is at the last that is one of the first @n_events. */
double
quo_figure_playhead_x (const QuoFigureRow *self,
                       const QuoLaneMap *map,
                       QuoTime time,
                       guint32 n_events)
{
  guint n_passed = 0;

  quo_each (const QuoFigureMoment, moment, self->moments)
    if (!moment->is_border && moment->event < n_events
        && quo_trace_time (self->figure->trace, moment->event) == time)
      n_passed++;
  return quo_lane_map_place (map, time, MAX (n_passed, 1) - 1);
}
