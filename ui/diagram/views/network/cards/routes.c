/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The paths of arrows: straight if possible, and otherwise curved around cards and people. */

#include "diagram/views/network/cards/deck-private.h"

#include <math.h>

/* In units. */
#define CLEARANCE 0.45
#define LANE      1.15

#define BENDS 24
#define STEPS 96 /* at which a curve is tested */

/* Whether @box lies on the line of a partition or, with @counts_arrows, on an arrow. A lesson keeps
 * its labels in place while lines come and go, so nothing counts there. */
gboolean
quo_deck_covers_line (const QuoDeck *self, QuoBox box, gboolean counts_arrows)
{
  QuoBox wider = quo_box_grow (box, 0.25 * self->seating.unit);

  if (self->is_lesson)
    return FALSE;
  if (quo_walls_hit (&self->frame->walls, wider))
    return TRUE;
  for (guint i = 0; counts_arrows && i < self->arrows->len; i++)
    {
      const QuoRoute *route = self->arrows->pdata[i];

      for (guint k = 1; k < route->n; k++)
        if (quo_segment_hits (route->at[k - 1], route->at[k], box))
          return TRUE;
    }
  return FALSE;
}

static gboolean
contains (QuoBox box, QuoPoint at)
{
  return at.x > box.x && at.x < box.x + box.width && at.y > box.y && at.y < box.y + box.height;
}

/* The curve from centre to centre, moved @lane px to its right and bent by @bend px. */
static void
make_curve (const QuoDeck *self, guint from, guint to, double lane, double bend, QuoPoint curve[4])
{
  QuoPoint a = self->seating.centers[from], b = self->seating.centers[to];
  double dx = b.x - a.x, dy = b.y - a.y, length = MAX (hypot (dx, dy), 1);
  double inset = fabs (bend) < 6 * self->seating.unit ? 1 / 3.0 : 0.08;
  const double along[4] = { 0, inset, 1 - inset, 1 };

  for (guint i = 0; i < 4; i++)
    {
      double aside = (lane + (i % 3 != 0 ? bend : 0)) / length;
      /* The lanes of a deep bend also differ in where they leave their cards. */
      double t
        = along[i] + (inset < 0.1 ? (i < 2 ? -1 : 1) * copysign (1, bend) * lane / length : 0);

      curve[i] = quo_glyph_point (a.x + dx * t - dy * aside, a.y + dy * t + dx * aside);
    }
}

/* Counts the points of a curve that are in another seat or outside the pane. */
static guint
count_hits (const QuoDeck *self, guint from, guint to, const QuoPoint curve[4], double clearance)
{
  QuoBox pane = quo_glyph_box (4, 4, self->seated.width - 8, self->seated.height - 8);
  guint n = 0;

  for (guint step = 1; step < STEPS; step++)
    {
      QuoPoint at = quo_curve_point (curve, (double) step / STEPS);

      n += contains (pane, at) ? 0 : 3;
      for (guint i = 0; i < self->n_seats; i++)
        if (i != from && i != to && self->seating.boxes[i].width > 0
            && contains (quo_box_grow (self->seating.boxes[i], clearance), at))
          n += contains (self->seating.boxes[i], at) ? 3 : 1;
    }
  return n;
}

/* Both directions take the same way, so the bend is found from the lower participant. */
static double
find_bend (const QuoDeck *self, guint from, guint to, double lane)
{
  double unit = self->seating.unit, best = 0;
  guint fewest = G_MAXUINT;
  QuoPoint curve[4];

  for (int i = 0; i <= BENDS && fewest > 0; i++)
    {
      int depth = (i + 1) / 2;
      double bend = depth * (i % 2 == 0 ? 1.7 : -1.7) * unit;

      make_curve (self, MIN (from, to), MAX (from, to), 0, bend, curve);

      guint n = count_hits (self, from, to, curve, lane + CLEARANCE * unit);

      if (n < fewest)
        best = bend;
      fewest = MIN (fewest, n);
    }
  return from < to ? best : -best;
}

/* Returns where a curve leaves @box, coming from its end @inside, which is 0 or 1. */
static double
find_exit (const QuoPoint curve[4], QuoBox box, double inside)
{
  double outside = 1 - inside;

  for (guint i = 0; i < 12; i++)
    {
      double t = (inside + outside) / 2;

      *(contains (box, quo_curve_point (curve, t)) ? &inside : &outside) = t;
    }
  return outside;
}

static double
measure_piece (const QuoRoute *route, guint nth)
{
  return hypotf (route->at[nth + 1].x - route->at[nth].x, route->at[nth + 1].y - route->at[nth].y);
}

/* The points of a deep bend are closer together at its ends, but a share of the way must be a share
 * of its length. */
static void
space_evenly (QuoRoute *route, const QuoPoint curve[4], double start, double end)
{
  const QuoRoute uneven = *route;
  double before = 0; /* the length up to the piece */

  for (guint i = 1, piece = 0; i + 1 < route->n; i++)
    {
      double distance = route->length * i / (route->n - 1);

      while (piece + 2 < route->n && before + measure_piece (&uneven, piece) < distance)
        before += measure_piece (&uneven, piece++);

      double place = piece + (distance - before) / MAX (measure_piece (&uneven, piece), 0.01);

      route->at[i] = quo_curve_point (curve, start + (end - start) * place / (route->n - 1));
    }
}

/* A curve through the aisle between two columns. */
static void
make_aisle_curve (const QuoDeck *self, guint from, guint to, double lane, QuoPoint curve[4])
{
  double aisle = self->seated.width / 2;

  for (gsize end = 0; end < 2; end++)
    {
      guint who = end == 0 ? from : to;
      QuoBox box = self->seating.boxes[who];
      QuoPoint at = self->seating.centers[who];

      if (who < self->n_nodes)
        at = quo_glyph_point (at.x + copysign (box.width / 2 + 3, aisle - at.x),
                              at.y + (end == 0 ? 0.5 : -0.5) * lane);
      else
        at.y += (float) copysign (box.height / 2 + 3, self->seated.height / 2 - at.y);
      curve[3 * end] = at;
      curve[1 + end] = quo_glyph_point (aisle, at.y);
    }
}

static void
follow_curve (QuoRoute *route, guint n, const QuoPoint curve[4], double start, double end)
{
  route->n = n;
  for (guint i = 0; i < n; i++)
    {
      route->at[i] = quo_curve_point (curve, start + (end - start) * i / (n - 1));
      if (i > 0)
        route->length += measure_piece (route, i - 1);
    }
  space_evenly (route, curve, start, end);
}

/* Returns the path between two seats. In a lane, it keeps to its own side of the link. */
const QuoRoute *
quo_deck_route (QuoDeck *self, guint from, guint to, gboolean has_lane)
{
  QuoRoute *route = &self->routes->between[from][to][has_lane ? 1 : 0];
  const QuoSeating *seating = &self->seating;
  gboolean is_personal = MAX (from, to) >= self->n_nodes;
  double lane = has_lane ? (is_personal ? LANE : 0.85 * LANE) * seating->unit : 0;
  QuoPoint curve[4];

  if (route->n > 0)
    return route;
  if (quo_deck_has_aisle (self, seating))
    {
      route->is_in_aisle = TRUE;
      make_aisle_curve (self, from, to, lane, curve);
      follow_curve (route, QUO_ROUTE_POINTS, curve, 0, 1);
      return route;
    }

  double bend = find_bend (self, from, to, lane);

  /* A request runs above its response, on whichever side the person stands. */
  if (is_personal && seating->centers[MAX (from, to)].x <= seating->centers[MIN (from, to)].x)
    lane = -lane;
  make_curve (self, from, to, lane, bend, curve);

  double clearance = CLEARANCE * seating->unit;
  double start = find_exit (curve, quo_box_grow (seating->boxes[from], clearance), 0);
  double end
    = MAX (find_exit (curve, quo_box_grow (seating->boxes[to], clearance), 1), start + 0.01);

  follow_curve (route, bend != 0 ? QUO_ROUTE_POINTS : 2, curve, start, end);
  return route;
}

/* Returns the point at @share of the way, 0 to 1, and the unit vector to the right of the way. */
QuoPoint
quo_route_point (const QuoRoute *self, double share, QuoPoint *ret_right)
{
  double place = CLAMP (share, 0, 1) * (self->n - 1);
  guint i = MIN ((guint) place, self->n - 2);
  double dx = self->at[i + 1].x - self->at[i].x, dy = self->at[i + 1].y - self->at[i].y;

  if (ret_right != NULL)
    {
      double length = MAX (hypot (dx, dy), 0.01);

      *ret_right = quo_glyph_point (-dy / length, dx / length);
    }
  return quo_glyph_point (self->at[i].x + dx * (place - i), self->at[i].y + dy * (place - i));
}

/* Draws the part between two shares of the way. */
void
quo_route_draw (const QuoRoute *self, QuoScene *scene, const QuoPen *pen, double from, double to)
{
  QuoPoint points[QUO_ROUTE_POINTS];
  guint n = CLAMP ((guint) ceil ((to - from) * self->n), 2, self->n);

  if (to <= from)
    return;
  for (guint i = 0; i < n; i++)
    points[i] = quo_route_point (self, from + (to - from) * i / (n - 1), NULL);
  if (n == 2)
    quo_scene_add_line (scene, pen, points[0].x, points[0].y, points[1].x, points[1].y);
  else
    quo_scene_add_polyline (scene, pen, points, n);
}

static double
measure_distance (const QuoRoute *route, QuoPoint point)
{
  double least = G_MAXDOUBLE;

  for (guint step = 0; step <= 20; step++)
    {
      QuoPoint at = quo_route_point (route, step / 20.0, NULL);
      double dx = at.x - point.x, dy = at.y - point.y;

      least = MIN (least, dx * dx + dy * dy);
    }
  return (float) sqrt (least);
}

/* Whether a label in @box, beside the arrow along @route, would seem to belong to another arrow. */
gboolean
quo_deck_suggests_other_arrow (const QuoDeck *self, const QuoRoute *route, QuoBox box)
{
  if (self->is_lesson)
    return FALSE;

  double own = measure_distance (route, quo_box_center (box));

  for (guint i = 0; i < self->arrows->len; i++)
    if (measure_distance (self->arrows->pdata[i], quo_box_center (box)) + self->seating.unit < own)
      return TRUE;
  return FALSE;
}
