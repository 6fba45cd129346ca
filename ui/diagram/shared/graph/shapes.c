/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The exact shapes of regular graphs. They are recognized by their links, so a ring that lists them
 * looks like a generated one. Lengths are in px. */

#include "diagram/shared/graph/layout.h"

#include "scenario/topology.h"

#include <math.h>
#include <string.h>

#define PITCH_MIN   36.0  /* between the leaves of a tree, or the rows of a grid */
#define PITCH_AMPLE 160.0 /* a shape is stretched beyond ASPECT_MAX only to reach this */
#define ASPECT_MAX  1.7
#define CHORDS      720 /* that approximate an ellipse */

/* For a caller that stretches the positions over a frame of its own. */
#define NOMINAL_WIDTH  800.0
#define NOMINAL_HEIGHT 450.0

typedef struct
{
  guint n;
  const guint *start;
  const guint *neighbours;
  double width, height;
  double *x, *y; /* around the centre of the frame */
} Shaping;

static guint
degree_of (const Shaping *self, guint node)
{
  return self->start[node + 1] - self->start[node];
}

static gboolean
are_linked (const Shaping *self, guint a, guint b)
{
  for (guint i = self->start[a]; i < self->start[a + 1]; i++)
    if (self->neighbours[i] == b)
      return TRUE;
  return FALSE;
}

/* Puts the @n nodes of @order clockwise from the top, at equal distances along an ellipse with the
 * half-axes @a and @b. Returns the y of the lowest. */
static double
trace_ellipse (const Shaping *self, const guint *order, guint n, double a, double b)
{
  double x[CHORDS + 1], y[CHORDS + 1], along[CHORDS + 1] = { 0 }, lowest = -b;
  guint chord = 0;

  for (guint i = 0; i <= CHORDS; i++)
    {
      x[i] = a * sin (2 * G_PI * i / CHORDS);
      y[i] = -b * cos (2 * G_PI * i / CHORDS);
      if (i > 0)
        along[i] = along[i - 1] + hypot (x[i] - x[i - 1], y[i] - y[i - 1]);
    }
  for (guint i = 0; i < n; i++)
    {
      double goal = along[CHORDS] * i / n;

      while (chord + 1 < CHORDS && along[chord + 1] < goal)
        chord++;

      double share = (goal - along[chord]) / (along[chord + 1] - along[chord]);

      self->x[order[i]] = x[chord] + share * (x[chord + 1] - x[chord]);
      self->y[order[i]] = y[chord] + share * (y[chord + 1] - y[chord]);
      lowest = MAX (lowest, self->y[order[i]]);
    }
  return lowest;
}

/* An odd number of nodes leaves the bottom of the ellipse empty, so that part lies outside the frame.
 * Returns the y of its centre. */
static double
place_on_ellipse (const Shaping *self, const guint *order, guint n)
{
  double ample = 2 * n * PITCH_AMPLE / G_PI, aspect = n > 4 ? ASPECT_MAX : 1.3;
  double width = MIN (self->width, MAX (aspect * self->height, ample - self->height));
  double height = MIN (self->height, MAX (aspect * self->width, ample - self->width));
  double b = height / 2, lowest = trace_ellipse (self, order, n, width / 2, b);

  g_assert (n >= 3);
  b *= height / (b + lowest);
  lowest = trace_ellipse (self, order, n, width / 2, b);
  for (guint i = 0; i < n; i++)
    self->y[order[i]] += (b - lowest) / 2;
  return (b - lowest) / 2;
}

/* Lists the nodes of a graph that is one path, from its lower end. */
static gboolean
find_path (const Shaping *self, guint *ret_order)
{
  guint end = 0;

  while (end < self->n && degree_of (self, end) != 1)
    end++;
  if (end == self->n)
    return FALSE;
  ret_order[0] = end;
  ret_order[1] = self->neighbours[self->start[end]];
  for (guint i = 2; i < self->n; i++)
    {
      const guint *pair = &self->neighbours[self->start[ret_order[i - 1]]];

      if (degree_of (self, ret_order[i - 1]) != 2)
        return FALSE;
      ret_order[i] = pair[0] != ret_order[i - 2] ? pair[0] : pair[1];
    }
  return TRUE;
}

/* A path is drawn as a ring that lacks a link. */
static gboolean
place_ring (const Shaping *self)
{
  g_autofree guint *order = g_new (guint, self->n);
  gboolean is_mesh
    = self->start == NULL || self->start[self->n] == (guint64) self->n * (self->n - 1);

  for (guint i = 0; i < self->n; i++)
    order[i] = i;
  if (is_mesh && self->n > QUO_GRAPH_LAYOUT_ELLIPSE_MAX)
    return FALSE;
  if (!is_mesh && !quo_topology_find_ring (self->n, self->start, self->neighbours, order)
      && !find_path (self, order))
    return FALSE;
  place_on_ellipse (self, order, self->n);
  return TRUE;
}

static gboolean
place_star (const Shaping *self)
{
  guint centre = degree_of (self, 0) == 1 ? self->neighbours[self->start[0]] : 0;

  if (self->start[self->n] != 2 * (self->n - 1) || degree_of (self, centre) != self->n - 1)
    return FALSE;
  self->x[centre] = 0;
  self->y[centre] = place_on_ellipse (self, &self->neighbours[self->start[centre]], self->n - 1);
  return TRUE;
}

/* Whether the nodes form rows of @columns, with no other links than those that wrap around. */
static gboolean
is_grid (const Shaping *self, guint columns)
{
  for (guint node = 0; node < self->n; node++)
    {
      guint column = node % columns;
      gboolean ends_row = column + 1 == columns || node + 1 == self->n;
      gboolean ends_column = node + columns >= self->n;

      if ((!ends_row && !are_linked (self, node, node + 1))
          || (!ends_column && !are_linked (self, node, node + columns)))
        return FALSE;
      for (guint i = self->start[node]; i < self->start[node + 1]; i++)
        {
          guint other = self->neighbours[i];
          gboolean is_adjacent = (column > 0 && other + 1 == node) || other + columns == node;
          gboolean wraps = (ends_row && other == node - column) || (ends_column && other == column);

          if (other < node && !is_adjacent && !wraps)
            return FALSE;
        }
    }
  return TRUE;
}

/* Returns the number of columns of a grid, or 0. The first node is linked to the one below it. */
static guint
count_columns (const Shaping *self)
{
  for (guint i = self->start[0]; degree_of (self, 0) <= 4 && i < self->start[1]; i++)
    if (self->neighbours[i] > 1 && is_grid (self, self->neighbours[i]))
      return self->neighbours[i];
  return 0;
}

/* Returns the smaller distance between the rows and the columns of a grid that fills the frame. */
static double
measure_pitch (const Shaping *self, guint columns, guint rows)
{
  return MIN (self->width / (columns - 1), self->height / (rows - 1));
}

/* A grid that is too tall lies on its side, and one that is too long for that has no shape. */
static gboolean
place_grid (const Shaping *self)
{
  guint columns = count_columns (self);

  if (columns == 0)
    return FALSE;

  guint rows = (self->n + columns - 1) / columns;
  double least = MIN (PITCH_MIN, 0.4 * sqrt (self->width * self->height / self->n));
  gboolean is_turned = measure_pitch (self, columns, rows) < least;
  guint across = is_turned ? rows : columns, down = is_turned ? columns : rows;
  double pitch = measure_pitch (self, across, down), most = MAX (ASPECT_MAX * pitch, PITCH_AMPLE);
  double dx = MIN (self->width / (across - 1), most), dy = MIN (self->height / (down - 1), most);

  if (pitch < least)
    return FALSE;
  for (guint node = 0; node < self->n; node++)
    {
      guint row = node / columns, column = node % columns;

      self->x[node] = ((is_turned ? row : column) - (across - 1) / 2.0) * dx;
      self->y[node] = ((is_turned ? column : row) - (down - 1) / 2.0) * dy;
    }
  return TRUE;
}

/* Gives each leaf below @node the next column, and centres every parent over its children. The y is
 * the level. Returns the number of nodes, or 0 if the tree is deeper than @levels_max. */
static guint
place_subtree (const Shaping *self, guint node, guint parent, guint levels_max, guint *n_leaves)
{
  double left = G_MAXDOUBLE, right = 0;
  guint size = 1;

  for (guint i = self->start[node]; i < self->start[node + 1]; i++)
    {
      guint child = self->neighbours[i];

      if (child == parent)
        continue;
      /* A node that has a level already closes a cycle. */
      if (self->y[child] >= 0 || self->y[node] + 1 >= levels_max)
        return 0;
      self->y[child] = self->y[node] + 1;

      guint below = place_subtree (self, child, node, levels_max, n_leaves);

      if (below == 0)
        return 0;
      size += below;
      left = MIN (left, self->x[child]);
      right = self->x[child];
    }
  self->x[node] = size > 1 ? (left + right) / 2 : (*n_leaves)++;
  return size;
}

static gboolean
place_tree (const Shaping *self)
{
  guint n_leaves = 0, levels_max = (guint) MIN (self->height / PITCH_MIN + 1, 1000);
  double depth = 0;

  for (guint node = 0; node < self->n; node++)
    self->y[node] = node == 0 ? 0 : -1;
  if (place_subtree (self, 0, 0, levels_max, &n_leaves) != self->n || n_leaves < 2
      || self->width / (n_leaves - 1) < PITCH_MIN)
    return FALSE;
  for (guint node = 0; node < self->n; node++)
    depth = MAX (depth, self->y[node]);

  double dy = self->height / depth;
  double dx = MIN (self->width / (n_leaves - 1), MAX (ASPECT_MAX * dy, PITCH_AMPLE));

  for (guint node = 0; node < self->n; node++)
    {
      self->x[node] = (self->x[node] - (n_leaves - 1) / 2.0) * dx;
      self->y[node] = (self->y[node] - depth / 2) * dy;
    }
  return TRUE;
}

static gboolean
place_any (const Shaping *self)
{
  if (self->n > 2)
    return place_ring (self)
           || (self->start != NULL
               && (place_star (self) || place_grid (self) || place_tree (self)));
  for (guint node = 0; node < self->n; node++)
    {
      self->x[node] = (node - (self->n - 1) / 2.0) * MIN (self->width, 3 * PITCH_AMPLE);
      self->y[node] = 0;
    }
  return TRUE;
}

/**
 * quo_graph_layout_shape:
 * @start: (nullable)
 * @width: of the frame that the positions will be stretched over, px
 *
 * Places a ring or a small full mesh on an ellipse, a star around its centre, a grid in rows and a
 * tree in levels.
 *
 * Complexity: O(n + links).
 *
 * Returns: FALSE if the graph has no such shape, or the frame no room for it; the positions are then
 *   undefined
 */
gboolean
quo_graph_layout_shape (guint n,
                        const guint *start,
                        const guint *neighbours,
                        double width,
                        double height,
                        double *ret_x,
                        double *ret_y)
{
  g_return_val_if_fail (width > 0 && height > 0, FALSE);

  if (!place_any (&(Shaping){ n, start, neighbours, width, height, ret_x, ret_y }))
    return FALSE;
  for (guint node = 0; node < n; node++)
    {
      ret_x[node] = CLAMP (0.5 + ret_x[node] / width, 0, 1);
      ret_y[node] = CLAMP (0.5 + ret_y[node] / height, 0, 1);
    }
  return TRUE;
}

/**
 * quo_graph_layout_place:
 * @start: (nullable)
 *
 * Places any graph for a frame of unknown size. A full mesh stands on a circle, or on a sunflower's
 * disc if it is large.
 */
void
quo_graph_layout_place (guint n,
                        const guint *start,
                        const guint *neighbours,
                        double *ret_x,
                        double *ret_y)
{
  g_return_if_fail (ret_x != NULL && ret_y != NULL);

  if (n < 3 || (start == NULL && n <= QUO_GRAPH_LAYOUT_CIRCLE_MAX))
    quo_graph_layout_circle (n, ret_x, ret_y);
  else if (start == NULL || n > QUO_GRAPH_LAYOUT_FORCE_MAX)
    quo_graph_layout_spiral (n, ret_x, ret_y);
  else if (!quo_graph_layout_shape (n, start, neighbours, NOMINAL_WIDTH, NOMINAL_HEIGHT, ret_x,
                                    ret_y))
    quo_graph_layout_spaced (n, start, neighbours, ret_x, ret_y);
}
