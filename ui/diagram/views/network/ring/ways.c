/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The ways between the seats of the ring. They are straight, unless a message would then pass behind a
 * disc and seem to come from it. */

#include "diagram/views/network/ring/ring-private.h"

#define LANE      4.5 /* to the right of the chord */
#define CLEARANCE 2.0
#define HEAD_ROOM 14.0 /* between a detour and the edge of the stage, for an arrowhead */

static QuoPoint
step_towards (QuoPoint from, QuoPoint to, double distance)
{
  double share = distance / fmax (quo_point_distance (from, to), 1);

  return quo_glyph_point (from.x + share * (to.x - from.x), from.y + share * (to.y - from.y));
}

static QuoPoint
find_right (QuoPoint from, QuoPoint to)
{
  double length = fmax (quo_point_distance (from, to), 1);

  return quo_glyph_point ((from.y - to.y) / length, (to.x - from.x) / length);
}

/* Makes a parabola whose middle is @bend to the right of the chord. */
static void
make_route (const QuoRing *self, guint from, guint to, double lane, double bend, QuoRoute *route)
{
  QuoPoint a = self->deck->seating.centers[from], b = self->deck->seating.centers[to];
  QuoPoint right = find_right (a, b);
  double start = quo_ring_reach (self, from) + CLEARANCE,
         end = quo_ring_reach (self, to) + CLEARANCE;
  QuoPoint control
    = quo_glyph_point ((a.x + b.x) / 2 + 2 * bend * right.x, (a.y + b.y) / 2 + 2 * bend * right.y);

  end = fmin (end, quo_point_distance (a, b) - start - 1);
  a = step_towards (a, control, start);
  b = step_towards (b, control, end);
  route->n = bend != 0 ? QUO_ROUTE_POINTS : 2;
  route->length = fmax (quo_point_distance (a, b), 1);
  for (guint i = 0; i < route->n; i++)
    {
      double t = (double) i / (route->n - 1), s = 1 - t;

      route->at[i]
        = quo_glyph_point (s * s * a.x + 2 * s * t * control.x + t * t * b.x + lane * right.x,
                           s * s * a.y + 2 * s * t * control.y + t * t * b.y + lane * right.y);
    }
}

/* Makes all of the deck's routes straight. */
void
quo_ring_make_chords (QuoRing *self)
{
  for (guint from = 0; from < self->deck->n_seats; from++)
    for (guint to = 0; to < self->deck->n_seats; to++)
      for (guint lane = 0; lane < 2; lane++)
        make_route (self, from, to, lane * LANE, 0, &self->deck->routes->between[from][to][lane]);
}

static gboolean
stays_on_stage (const QuoRing *self, const QuoRoute *route)
{
  QuoBox inner
    = quo_box_grow (quo_glyph_box (0, 0, self->stage.size.x, self->stage.size.y), -HEAD_ROOM);

  for (guint i = 0; i < route->n; i++)
    if (!quo_boxes_overlap (&inner, &(QuoBox){ route->at[i].x, route->at[i].y, 0, 0 }))
      return FALSE;
  return TRUE;
}

static gboolean
is_clear (const QuoRing *self, guint from, guint to, const QuoRoute *route, double margin)
{
  for (guint step = 1; step < 30; step++)
    {
      QuoPoint at = quo_route_point (route, step / 30.0, NULL);

      for (guint node = 0; node < self->n_nodes; node++)
        if (node != from && node != to
            && quo_point_distance (at, self->deck->seating.centers[node])
                 < quo_ring_reach (self, node) + margin)
          return FALSE;
    }
  return TRUE;
}

/* Returns the way of a message, with the least bend that clears the discs. */
const QuoRoute *
quo_ring_route (QuoRing *self, guint from, guint to, gboolean has_lane)
{
  QuoRoute *route = &self->deck->routes->between[from][to][has_lane ? 1 : 0], bent;

  if (is_clear (self, from, to, route, -QUO_RING_TIMER / 2))
    return route;
  for (guint i = 2; i < 26; i++)
    {
      guint depth = i / 2;
      gboolean is_right = (i % 2 == 0) == (from < to);

      make_route (self, from, to, has_lane ? LANE : 0,
                  (is_right ? 0.3 : -0.3) * self->radius * depth, &bent);
      if (stays_on_stage (self, &bent) && is_clear (self, from, to, &bent, 5))
        {
          *route = bent;
          break;
        }
    }
  return route;
}
