/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/shared/axis/lane-map.h"

#include "base/each.h"
#include "diagram/shared/axis/axis.h"

#include <math.h>

/* The least distance between two rounded times, px. */
#define ROUNDING 1.5
/* How far a handle may be from its row, px. */
#define ROW_REACH 12.0

/* Returns a copy whose content is magnified by @factor, and then moved by @x and @y. */
QuoLaneMap *
quo_lane_map_transform (const QuoLaneMap *self, double factor, double x, double y)
{
  QuoLaneMap *copy = g_memdup2 (self, sizeof *self);
  double along = self->is_sideways ? x : y, across = self->is_sideways ? y : x;

  copy->knots = g_array_copy (self->knots);
  quo_each (QuoKnot, knot, copy->knots)
    knot->place = factor * knot->place + along;
  copy->ns_per_px /= factor;
  copy->start = factor * self->start + along;
  copy->end = factor * self->end + along;
  copy->lanes = g_array_copy (self->lanes);
  copy->origin = factor * self->origin + across;
  copy->spacing *= factor;
  if (self->places != NULL)
    {
      copy->places = g_array_copy (self->places);
      quo_each (double, place, copy->places)
        *place = factor * *place + across;
    }
  if (self->rows != NULL)
    copy->rows = g_array_copy (self->rows);
  quo_each (QuoMappedRow, row, copy->rows)
    row->knot.place = factor * row->knot.place + along;
  if (self->layout != NULL)
    g_bytes_ref (self->layout);
  return copy;
}

void
quo_lane_map_free (QuoLaneMap *self)
{
  g_array_unref (self->knots);
  g_array_unref (self->lanes);
  g_clear_pointer (&self->places, g_array_unref);
  g_clear_pointer (&self->rows, g_array_unref);
  g_clear_pointer (&self->layout, g_bytes_unref);
  g_free (self);
}

/* Returns the position of @lane across the time axis. */
double
quo_lane_map_across (const QuoLaneMap *self, guint lane)
{
  g_assert (lane < self->lanes->len);
  return self->places != NULL ? g_array_index (self->places, double, lane)
                              : self->origin + lane * self->spacing;
}

/* Returns the lane that is nearest to @across. The map must have one. */
guint
quo_lane_map_nearest (const QuoLaneMap *self, double across)
{
  guint last = self->lanes->len - 1, lane = 0;

  g_assert (self->lanes->len > 0);
  if (self->places == NULL)
    return (guint) fmax (fmin (round ((across - self->origin) / self->spacing), last), 0);
  while (lane < last
         && quo_lane_map_across (self, lane) + quo_lane_map_across (self, lane + 1) < 2 * across)
    lane++;
  return lane;
}

/* Returns the scale after the knot @nth, in ns per px. */
static double
get_slope (const QuoLaneMap *self, guint nth)
{
  const QuoKnot *knot = &g_array_index (self->knots, QuoKnot, nth);

  if (nth + 1 == self->knots->len)
    return self->ns_per_px;
  return (double) (knot[1].time - knot->time) / fmax (knot[1].place - knot->place, 1e-6);
}

/* Returns the position of @time. If several rows have that time, @nth chooses one. */
double
quo_lane_map_place (const QuoLaneMap *self, QuoTime time, guint nth)
{
  const QuoKnot *knots = &g_array_index (self->knots, QuoKnot, 0);
  guint i = 0;

  while (i + 1 < self->knots->len && knots[i + 1].time <= time && (knots[i].time < time || nth > 0))
    nth -= knots[i++].time == time ? 1 : 0;
  return knots[i].place
         + (time > knots[i].time ? (double) (time - knots[i].time) / get_slope (self, i) : 0);
}

/* Returns the time at @place, rounded to the precision of the scale there. */
QuoTime
quo_lane_map_time (const QuoLaneMap *self, double place)
{
  const QuoKnot *knots = &g_array_index (self->knots, QuoKnot, 0);
  guint i = 0, last = self->knots->len - 1;

  while (i < last && knots[i + 1].place <= place)
    i++;

  double slope = get_slope (self, i);
  double exact = (double) knots[i].time + (place - knots[i].place) * slope;
  QuoTime step = quo_axis_step (slope, ROUNDING);
  QuoTime time = llround (fmin (exact, (double) QUO_TIME_MAX) / (double) step) * step;

  return CLAMP (time, knots[i].time, i < last ? knots[i + 1].time : QUO_TIME_MAX);
}

/* Merges the row at a point with the others of its time, so that a drag from there changes the time
 * at once. */
void
quo_lane_map_merge_rows (QuoLaneMap *self, double x, double y)
{
  double place = self->is_sideways ? x : y;
  QuoKnot nearest = { -1, place + ROW_REACH };

  quo_each (const QuoKnot, knot, self->knots)
    if (fabs (knot->place - place) < fabs (nearest.place - place))
      nearest = *knot;
  quo_each (QuoKnot, knot, self->knots)
    if (knot->time == nearest.time)
      *knot = nearest;
}

/* Puts @n lanes into the order of the map, if it has the same ones. @self may be NULL. */
void
quo_lane_map_order (const QuoLaneMap *self, guint n, guint *participant_at, guint *lane_of)
{
  if (self == NULL || self->lanes->len != n)
    return;
  for (guint i = 0; i < n; i++)
    if (lane_of[g_array_index (self->lanes, guint, i)] == G_MAXUINT)
      return;
  for (guint i = 0; i < n; i++)
    {
      participant_at[i] = g_array_index (self->lanes, guint, i);
      lane_of[participant_at[i]] = i;
    }
}

/* Makes @self a copy of @other, which has a map. */
void
quo_steady_layout_set (QuoSteadyLayout *self, const QuoSteadyLayout *other)
{
  g_clear_pointer (&self->map, quo_lane_map_free);
  *self = *other;
  self->map = quo_lane_map_transform (other->map, 1, 0, 0);
}

gboolean
quo_steady_layout_applies (const QuoSteadyLayout *self, const QuoView *view)
{
  return self->map != NULL && self->width == view->viewport.width
         && self->zoom == view->viewport.zoom;
}
