/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* If straight walls can part all sides without crossing each other, each side but one gets such a wall.
 * Otherwise, the walls are the edges of the Voronoi diagram between occupants of different sides. */

#include "diagram/views/network/graph/walls.h"

#define DIRECTIONS    1440 /* of a straight wall */
#define COARSE_STEP   20   /* among them, in the first pass */
#define UPRIGHT_BONUS 8.0  /* among boxes, for a wall along their edges */
#define SIDES_MAX     6    /* that may have straight walls */
#define EPSILON       1e-3

/* A way starts and ends at most this far from its occupants, so a wall may stand beyond its ends. */
#define WAY_CLEARANCE 12.0
#define SHARE_MIN     0.001

/* The points @at + t * @step, for t from @low to @high. */
typedef struct
{
  QuoPoint at, step;
  double low, high;
} Span;

/* One side has the points whose product with @normal is less than @place. */
typedef struct
{
  guint direction;
  QuoPoint normal;
  double place;
  double worth; /* positive if the gap is wide enough */
} Divider;

static double
dot (QuoPoint one, QuoPoint other)
{
  return (double) one.x * other.x + (double) one.y * other.y;
}

/* Keeps the points of @span whose product with @normal is at most @limit. */
static void
clip (Span *span, QuoPoint normal, double limit)
{
  double room = limit - dot (span->at, normal), rate = dot (span->step, normal);

  if (rate > 0)
    span->high = fmin (span->high, room / rate);
  else if (rate < 0)
    span->low = fmax (span->low, room / rate);
  else if (room < 0)
    span->high = span->low;
}

static void
clip_to_box (Span *span, QuoBox box)
{
  clip (span, (QuoPoint){ -1, 0 }, -box.x);
  clip (span, (QuoPoint){ 1, 0 }, box.x + box.width);
  clip (span, (QuoPoint){ 0, -1 }, -box.y);
  clip (span, (QuoPoint){ 0, 1 }, box.y + box.height);
}

static gboolean
is_drawn (const QuoFloorPlan *plan, guint who)
{
  return plan->occupants[who].box.width > 0;
}

/* Returns how far @occupant reaches in the direction of the unit vector @towards, from the origin. */
static double
find_edge (const QuoOccupant *occupant, QuoPoint towards)
{
  QuoBox box = occupant->box;

  return dot (quo_box_center (box), towards)
         + (occupant->is_round ? box.width / 2 : quo_box_reach (box, towards));
}

static QuoPoint
reverse (QuoPoint direction)
{
  return (QuoPoint){ -direction.x, -direction.y };
}

/* Ends @span where it overhangs the first @n occupants, in the direction of @axis and against it. */
static void
clip_to_occupants (Span *span, const QuoFloorPlan *plan, guint n, QuoPoint axis)
{
  double ahead = -G_MAXFLOAT, behind = -G_MAXFLOAT;

  for (guint who = 0; who < n; who++)
    if (is_drawn (plan, who))
      {
        ahead = fmax (ahead, find_edge (&plan->occupants[who], axis));
        behind = fmax (behind, find_edge (&plan->occupants[who], reverse (axis)));
      }
  clip (span, axis, ahead + plan->overhang);
  clip (span, reverse (axis), behind + plan->overhang);
}

static void
add_wall (QuoWalls *self, Span span, guint one, guint other)
{
  double length = sqrt (dot (span.step, span.step));
  QuoWall *wall = &self->at[self->n++];

  g_assert (self->n <= QUO_WALLS_MAX && span.low < span.high);
  *wall = (QuoWall){ .normal = quo_glyph_point (span.step.y / length, -span.step.x / length),
                     .beside = { one, other } };
  for (guint i = 0; i < 2; i++)
    {
      double t = i == 0 ? span.low : span.high;

      wall->ends[i] = quo_glyph_point (span.at.x + t * span.step.x, span.at.y + t * span.step.y);
    }
}

static gboolean
is_upright (guint direction)
{
  return direction % (DIRECTIONS / 4) == 0;
}

/* Keeps the line across @direction in @best if it leaves a wider gap. Ties go to the earlier one, so
 * that the picture does not jump. */
static void
try_divider (const QuoFloorPlan *plan, guint side, guint direction, Divider *best)
{
  QuoPoint normal = quo_point_on_circle (direction, DIRECTIONS);
  double inside = -G_MAXFLOAT, outside = G_MAXFLOAT;

  for (guint who = 0; who < plan->n; who++)
    {
      const QuoOccupant *occupant = &plan->occupants[who];

      if (!is_drawn (plan, who))
        continue;
      if (occupant->side == side)
        inside = fmax (inside, find_edge (occupant, normal));
      else
        outside = fmin (outside, -find_edge (occupant, reverse (normal)));
    }

  double worth = outside - inside - plan->gap;

  if (worth > 0 && !plan->occupants[0].is_round && is_upright (direction))
    worth *= UPRIGHT_BONUS;
  if (worth > best->worth + EPSILON)
    *best = (Divider){ direction, normal, (inside + outside) / 2, worth };
}

/* Returns the share of the way from @from to @to at which its line meets @wall, or NaN. */
static double
find_crossing (const QuoWall *wall, QuoPoint from, QuoPoint to)
{
  QuoPoint step = { to.x - from.x, to.y - from.y }, across = { -step.y, step.x };
  double first = dot (wall->ends[0], across) - dot (from, across);
  double second = dot (wall->ends[1], across) - dot (from, across);

  if (first * second > 0 || fabs (dot (step, wall->normal)) < EPSILON)
    return NAN;
  return (dot (wall->ends[0], wall->normal) - dot (from, wall->normal)) / dot (step, wall->normal);
}

static gboolean
crosses_earlier_wall (const QuoWalls *self, const QuoWall *wall)
{
  for (const QuoWall *earlier = self->at; earlier < wall; earlier++)
    {
      double share = find_crossing (earlier, wall->ends[0], wall->ends[1]);

      if (share >= 0 && share <= 1)
        return TRUE;
    }
  return FALSE;
}

/* Parts the side of @who from all others, if a straight wall can. */
static void
add_straight_wall (QuoWalls *self, const QuoFloorPlan *plan, guint who)
{
  Divider line = { .worth = -G_MAXFLOAT };
  guint side = plan->occupants[who].side, opponent = 0;

  for (guint direction = 0; direction < DIRECTIONS; direction += COARSE_STEP)
    try_divider (plan, side, direction, &line);

  /* An upright wall that fits is not tilted for a slightly wider gap. */
  gboolean is_final = line.worth > 0 && is_upright (line.direction);
  guint first = line.direction + DIRECTIONS - COARSE_STEP;

  for (guint i = 1; i < 2 * COARSE_STEP && !is_final; i++)
    try_divider (plan, side, (first + i) % DIRECTIONS, &line);
  if (line.worth <= 0)
    return;

  Span span = { quo_glyph_point (line.place * line.normal.x, line.place * line.normal.y),
                { -line.normal.y, line.normal.x },
                -G_MAXFLOAT,
                G_MAXFLOAT };

  while (!is_drawn (plan, opponent) || plan->occupants[opponent].side == side)
    opponent++;
  clip_to_occupants (&span, plan, plan->n_shaping, span.step);
  clip_to_box (&span, plan->area);
  if (span.low >= span.high)
    return;
  /* The first end is the upper one. */
  if (span.step.y < 0)
    add_wall (self, (Span){ span.at, reverse (span.step), -span.high, -span.low }, opponent, who);
  else
    add_wall (self, span, who, opponent);
  if (crosses_earlier_wall (self, &self->at[self->n - 1]))
    self->n--;
}

/* Returns the normal of the line halfway between two occupants. Heights are stretched until the first
 * occupant is square, so that the line runs between cards. */
static QuoPoint
find_bisector (const QuoFloorPlan *plan, guint one, guint other, QuoPoint *ret_middle)
{
  QuoPoint a = quo_box_center (plan->occupants[one].box);
  QuoPoint b = quo_box_center (plan->occupants[other].box);
  double ratio = plan->occupants[0].box.width / plan->occupants[0].box.height;

  *ret_middle = (QuoPoint){ (a.x + b.x) / 2, (a.y + b.y) / 2 };
  return quo_glyph_point (b.x - a.x, ratio * ratio * (b.y - a.y));
}

/* Finds the edge of the Voronoi diagram between two occupants. Returns its length, or 0. */
static double
find_border (const QuoFloorPlan *plan, guint one, guint other, Span *ret_span)
{
  if (!is_drawn (plan, one) || !is_drawn (plan, other))
    return 0;

  QuoPoint middle, normal = find_bisector (plan, one, other, &middle);
  Span span = { middle, { -normal.y, normal.x }, -G_MAXFLOAT, G_MAXFLOAT };

  for (guint who = 0; who < plan->n_shaping && span.low < span.high; who++)
    if (who != one && who != other && is_drawn (plan, who))
      {
        normal = find_bisector (plan, one, who, &middle);
        clip (&span, normal, dot (middle, normal));
      }
  if (span.low >= span.high)
    return 0;
  clip_to_occupants (&span, plan, plan->n, (QuoPoint){ 1, 0 });
  clip_to_occupants (&span, plan, plan->n, (QuoPoint){ 0, 1 });
  clip_to_box (&span, plan->area);
  *ret_span = span;
  return fmax (span.high - span.low, 0) * sqrt (dot (span.step, span.step));
}

/* A border through n occupants has about 2 √n edges. Many occupants of mingled sides would need far
 * more, and such a maze is not drawn. */
static void
add_borders (QuoWalls *self, const QuoFloorPlan *plan)
{
  guint n_max = MIN (28 + (guint) (4 * sqrt (plan->n_shaping)), QUO_WALLS_MAX);
  Span span;

  for (guint one = 0; one < plan->n_shaping; one++)
    for (guint other = 0; other < one; other++)
      {
        if (plan->occupants[one].side == plan->occupants[other].side
            || find_border (plan, one, other, &span) < 1)
          continue;
        if (self->n == n_max)
          {
            self->n = 0;
            return;
          }
        add_wall (self, span, one, other);
      }
}

static gboolean
is_first_of_side (const QuoFloorPlan *plan, guint who)
{
  for (guint other = 0; other < who; other++)
    if (is_drawn (plan, other) && plan->occupants[other].side == plan->occupants[who].side)
      return FALSE;
  return is_drawn (plan, who);
}

void
quo_walls_find (QuoWalls *self, const QuoFloorPlan *plan)
{
  g_assert (plan->n_shaping > 0 && plan->n_shaping <= plan->n && is_drawn (plan, 0));
  self->n = self->n_sides = 0;
  for (guint who = 0; who < plan->n; who++)
    self->n_sides += (guint) is_first_of_side (plan, who);
  for (guint who = 0; who < plan->n && self->n + 1 < self->n_sides; who++)
    if (self->n_sides <= SIDES_MAX && is_first_of_side (plan, who))
      add_straight_wall (self, plan, who);
  self->is_straight = self->n > 0 && self->n + 1 == self->n_sides;
  if (self->is_straight)
    return;
  self->n = 0;
  add_borders (self, plan);
}

/* Whether the Voronoi cells of two occupants share an edge that is longer than the plan's gap. */
gboolean
quo_floor_plan_are_adjacent (const QuoFloorPlan *self, guint one, guint other)
{
  Span span;

  return find_border (self, one, other, &span) > self->gap;
}

void
quo_walls_draw (const QuoWalls *self, QuoScene *scene, const QuoPen *pen)
{
  for (guint i = 0; i < self->n; i++)
    quo_scene_add_polyline (scene, pen, self->at[i].ends, 2);
}

gboolean
quo_walls_hit (const QuoWalls *self, QuoBox box)
{
  for (guint i = 0; i < self->n; i++)
    if (quo_segment_hits (self->at[i].ends[0], self->at[i].ends[1], box))
      return TRUE;
  return FALSE;
}

/* Finds the share of a @way of @n evenly spaced points at which it first meets a wall. */
gboolean
quo_walls_cross (const QuoWalls *self, const QuoPoint *way, guint n, double *ret_share)
{
  double first = INFINITY;

  g_assert (n >= 2);
  for (guint piece = 0; piece + 1 < n; piece++)
    {
      double slack = WAY_CLEARANCE / fmax (quo_point_distance (way[piece], way[piece + 1]), 1);
      double low = piece == 0 ? -slack : 0, high = piece + 2 == n ? 1 + slack : 1;

      for (guint i = 0; i < self->n; i++)
        {
          double t = find_crossing (&self->at[i], way[piece], way[piece + 1]);

          if (t >= low && t <= high)
            first = fmin (first, (piece + t) / (n - 1));
        }
    }
  if (isinf (first))
    return FALSE;
  *ret_share = CLAMP (first, SHARE_MIN, 1);
  return TRUE;
}

/* Returns a box of @size at @share of the wall's length, @gap from it and on the side of the occupant
 * @beside[@nth_side]. */
QuoBox
quo_wall_spot (const QuoWall *self, guint nth_side, double share, QuoBox size, double gap)
{
  QuoPoint a = self->ends[0], b = self->ends[1];
  double away = (nth_side == 0 ? -1 : 1) * (quo_box_reach (size, self->normal) + gap);

  return quo_box_around (quo_glyph_point (a.x + share * (b.x - a.x) + away * self->normal.x,
                                          a.y + share * (b.y - a.y) + away * self->normal.y),
                         size.width, size.height);
}
