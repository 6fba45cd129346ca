/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Leads a transition around the states, where no curve avoids them. A detour is a shortest path
 * in the visibility graph of the points just outside the states' corners. */

#include "diagram/views/states/states-private.h"

#include <math.h>
#include <string.h>

#define VERTICES_MAX (2 + 4 * QUO_STATES_MAX)
#define DISTANCE     4.0   /* that every transition keeps from other states, px */
#define WRONG_SIDE   300.0 /* the cost of a corner there, px */

enum
{
  SOURCE,
  TARGET
};

/* Returns the least horizontal or vertical distance between two states, px. */
double
quo_states_least_gap (const QuoStatesLayout *self)
{
  double least = G_MAXFLOAT;

  for (guint a = 0; a < self->n_states; a++)
    for (guint b = 0; b < a; b++)
      least = fmin (least, fmax (fabs (self->x[a] - self->x[b]) - (self->w[a] + self->w[b]) / 2,
                                 fabs (self->y[a] - self->y[b]) - self->box_height));
  return least;
}

static double
least_distance (const QuoStatesLayout *self)
{
  return MIN (DISTANCE, self->gap / 5);
}

/* A segment meets a box unless the x axis, the y axis or its own normal separates them. */
static gboolean
meets (const QuoStatesLayout *self, guint state, double pad, QuoPoint a, QuoPoint b)
{
  double half_x = self->w[state] / 2 + pad, half_y = self->box_height / 2 + pad;
  double x = (a.x + b.x) / 2 - self->x[state], y = (a.y + b.y) / 2 - self->y[state];
  double dx = (b.x - a.x) / 2, dy = (b.y - a.y) / 2;

  return fabs (x) < half_x + fabs (dx) && fabs (y) < half_y + fabs (dy)
         && fabs (x * dy - y * dx) <= half_x * fabs (dy) + half_y * fabs (dx);
}

/* Whether @arc runs through a state, or touches one that it does not connect. */
gboolean
quo_states_is_crossed (const QuoStatesLayout *self, const QuoArc *arc)
{
  for (guint s = 0; s < self->n_states; s++)
    {
      double pad = s == arc->from || s == arc->to ? 0 : least_distance (self);

      for (guint i = 1; i < QUO_ARC_POINTS; i++)
        if (meets (self, s, pad, arc->points[i - 1], arc->points[i]))
          return TRUE;
    }
  return FALSE;
}

static gboolean
is_visible (const QuoStatesLayout *self,
            const QuoArc *arc,
            const QuoPoint *vertices,
            guint from,
            guint to)
{
  for (guint s = 0; s < self->n_states; s++)
    {
      gboolean is_end = (from == SOURCE && s == arc->from) || (to == TARGET && s == arc->to);

      if (!is_end && meets (self, s, 1.5 * least_distance (self), vertices[from], vertices[to]))
        return FALSE;
    }
  return TRUE;
}

static double
distance (QuoPoint a, QuoPoint b)
{
  return hypotf (b.x - a.x, b.y - a.y);
}

static QuoPoint
between (QuoPoint a, QuoPoint b, double share)
{
  return quo_glyph_point (a.x + (b.x - a.x) * share, a.y + (b.y - a.y) * share);
}

static double
step_cost (const QuoPoint *vertices, guint from, guint to, int side)
{
  QuoPoint a = vertices[SOURCE], b = vertices[TARGET], at = vertices[from];
  double leftwards = (b.y - a.y) * (at.x - a.x) - (b.x - a.x) * (at.y - a.y);

  return distance (at, vertices[to]) + (leftwards * side < 0 ? WRONG_SIDE : 1);
}

/* Runs Dijkstra's algorithm from the target. Returns FALSE if it does not reach the source. */
static gboolean
find_path (const QuoStatesLayout *self,
           const QuoArc *arc,
           const QuoPoint *vertices,
           int side,
           guint *ret_next)
{
  double costs[VERTICES_MAX];
  gboolean is_done[VERTICES_MAX] = { FALSE };

  for (guint i = 0; i < VERTICES_MAX; i++)
    costs[i] = i == TARGET ? 0 : G_MAXDOUBLE;
  for (guint at = TARGET; at != SOURCE;)
    {
      guint nearest = SOURCE;

      is_done[at] = TRUE;
      for (guint i = 0; i < 2 + 4 * self->n_states; i++)
        {
          if (is_done[i])
            continue;

          double cost = costs[at] + step_cost (vertices, i, at, side);

          if (cost < costs[i] && is_visible (self, arc, vertices, i, at))
            {
              costs[i] = cost;
              ret_next[i] = at;
            }
          if (costs[i] < costs[nearest])
            nearest = i;
        }
      at = nearest;
    }
  return costs[SOURCE] < G_MAXDOUBLE;
}

/* Returns where the line from the @centre of @state to @outside leaves it. */
static QuoPoint
find_exit (const QuoStatesLayout *self, guint state, QuoPoint centre, QuoPoint outside)
{
  double pad = least_distance (self);

  return between (centre, outside,
                  1
                    / fmax (fabsf (outside.x - centre.x) / (self->w[state] / 2 + pad),
                            fabsf (outside.y - centre.y) / (self->box_height / 2 + pad)));
}

/* Halves the longest segments until the first @n points of @arc have become all of them. */
static void
fill_points (QuoArc *arc, guint n)
{
  QuoPoint *points = arc->points;

  for (; n < QUO_ARC_POINTS; n++)
    {
      guint longest = 1;

      for (guint i = 2; i < n; i++)
        if (distance (points[i - 1], points[i]) > distance (points[longest - 1], points[longest]))
          longest = i;
      memmove (&points[longest + 1], &points[longest], (n - longest) * sizeof *points);
      points[longest] = between (points[longest - 1], points[longest], 0.5);
    }
  arc->left = arc->right = points[0].x;
  arc->top = arc->bottom = points[0].y;
  for (guint i = 1; i < QUO_ARC_POINTS; i++)
    {
      arc->left = fminf (arc->left, points[i].x);
      arc->right = fmaxf (arc->right, points[i].x);
      arc->top = fminf (arc->top, points[i].y);
      arc->bottom = fmaxf (arc->bottom, points[i].y);
    }
}

/* Makes @arc a polyline that turns @clearance px beside the states. @side is 1 to pass them on
 * the left if possible, or -1. Returns FALSE if there is no way; there is one for half the gap. */
gboolean
quo_states_detour (const QuoStatesLayout *self, QuoArc *arc, double clearance, int side)
{
  QuoPoint vertices[VERTICES_MAX] = { quo_glyph_point (self->x[arc->from], self->y[arc->from]),
                                      quo_glyph_point (self->x[arc->to], self->y[arc->to]) };
  guint next[VERTICES_MAX] = { 0 }, n = 1, last = SOURCE;

  g_assert (arc->from != arc->to);

  for (guint i = 0; i < 4 * self->n_states; i++)
    {
      guint s = i / 4;
      double dx = self->w[s] / 2 + clearance, dy = self->box_height / 2 + clearance;

      vertices[2 + i] = quo_glyph_point (self->x[s] + (i % 2 == 0 ? dx : -dx),
                                         self->y[s] + (i % 4 < 2 ? dy : -dy));
    }
  if (!find_path (self, arc, vertices, side, next))
    return FALSE;
  arc->points[0] = find_exit (self, arc->from, vertices[SOURCE], vertices[next[SOURCE]]);
  for (; next[last] != TARGET && n + 1 < QUO_ARC_POINTS; last = next[last])
    arc->points[n++] = vertices[next[last]];
  arc->points[n++] = find_exit (self, arc->to, vertices[TARGET], vertices[last]);
  fill_points (arc, n);
  arc->is_polyline = TRUE;
  arc->bow = side;
  arc->slide = 0;
  return TRUE;
}
