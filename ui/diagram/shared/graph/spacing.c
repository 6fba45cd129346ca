/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Spaces the nodes of a force layout, which crowds them around its hubs. Only the four operations and
 * sqrt() are used, because they round alike on every system. */

#include "diagram/shared/graph/layout.h"

#include "scenario/topology.h"

#include <math.h>
#include <string.h>

#define FRAME_WIDTH  16.0
#define FRAME_HEIGHT 9.0

#define STEPS        100
#define LAST_STEPS   20 /* in which links yield, so that nodes end apart */
#define NODE_RETREAT 0.4
#define LINK_RETREAT 0.25
#define STEP_MAX     0.15 /* of the gap */
#define LINKS_MAX    3    /* for each node; among more, no place is clear of them */

typedef struct
{
  double x, y;
  double dx, dy;      /* of the current step */
  double left, right; /* the limits of x */
  gboolean is_fixed;
} Body;

typedef struct
{
  guint n;
  Body *bodies;
  GArray *links; /* of guint, two for each link */
  double gap;    /* that nodes try to keep */
} Spacing;

static void
spacing_init (Spacing *self, guint n)
{
  *self = (Spacing){ n, g_new0 (Body, n), g_array_new (FALSE, FALSE, sizeof (guint)),
                     0.8 * sqrt (FRAME_WIDTH * FRAME_HEIGHT / n) };
  for (guint i = 0; i < n; i++)
    self->bodies[i].right = FRAME_WIDTH;
}

/* Frees the members of @self. */
static void
spacing_finish (Spacing *self, double *ret_x, double *ret_y)
{
  for (guint i = 0; i < self->n; i++)
    if (!self->bodies[i].is_fixed)
      {
        ret_x[i] = self->bodies[i].x / FRAME_WIDTH;
        ret_y[i] = self->bodies[i].y / FRAME_HEIGHT;
      }
  g_free (self->bodies);
  g_array_unref (self->links);
}

static void
push (Body *body, double dx, double dy, double share)
{
  body->dx += share * dx;
  body->dy += share * dy;
}

static void
part_nodes (Spacing *self)
{
  for (guint i = 0; i < self->n; i++)
    for (guint k = 0; k < i; k++)
      {
        Body *one = &self->bodies[i], *other = &self->bodies[k];
        double dx = one->x - other->x, dy = one->y - other->y;

        if (dx * dx + dy * dy >= self->gap * self->gap)
          continue;
        /* Nodes in one place, or in a line along the frame, could not pass each other. */
        dx += 1e-3 * self->gap * ((i + k) % 2 == 0 ? 1 : -1);
        dy += 1e-3 * self->gap * (i % 2 == 0 ? 1 : -1);

        double distance = MAX (sqrt (dx * dx + dy * dy), 1e-9);
        double share = NODE_RETREAT * (self->gap - distance) / distance;

        push (one, dx, dy, share);
        push (other, dx, dy, -share);
      }
}

/* The nodes near the link from @a to @b retreat, and its ends recoil. */
static void
clear_link (Spacing *self, Body *a, Body *b)
{
  double ux = b->x - a->x, uy = b->y - a->y, length = sqrt (ux * ux + uy * uy);

  if (length < 1e-9)
    return;
  ux /= length;
  uy /= length;
  for (Body *body = self->bodies; body < self->bodies + self->n; body++)
    {
      double aside = (body->y - a->y) * ux - (body->x - a->x) * uy;

      if (fabs (aside) >= self->gap / 2 || body == a || body == b)
        continue;

      double along = ((body->x - a->x) * ux + (body->y - a->y) * uy) / length;
      double retreat = copysign (LINK_RETREAT * (self->gap / 2 - fabs (aside)), aside);

      if (along <= 0 || along >= 1)
        continue;
      push (body, -uy, ux, retreat);
      push (a, uy, -ux, retreat * (1 - along));
      push (b, uy, -ux, retreat * along);
    }
}

static void
move_body (Body *body, double step_max)
{
  double length = sqrt (body->dx * body->dx + body->dy * body->dy);
  double share = length > step_max ? step_max / length : 1;

  if (!body->is_fixed)
    {
      body->x = CLAMP (body->x + share * body->dx, body->left, body->right);
      body->y = CLAMP (body->y + share * body->dy, 0, FRAME_HEIGHT);
    }
  body->dx = body->dy = 0;
}

static void
space (Spacing *self)
{
  const guint *ends = (const guint *) (gpointer) self->links->data;
  guint n_ends = self->links->len <= 2 * LINKS_MAX * self->n ? self->links->len : 0;

  for (guint step = 0; step < STEPS + LAST_STEPS; step++)
    {
      part_nodes (self);
      for (guint i = 0; step < STEPS && i < n_ends; i += 2)
        clear_link (self, &self->bodies[ends[i]], &self->bodies[ends[i + 1]]);
      for (guint i = 0; i < self->n; i++)
        move_body (&self->bodies[i], STEP_MAX * self->gap);
    }
}

/**
 * quo_graph_layout_spaced:
 * @start: (nullable)
 *
 * Lays out a graph by forces, or a full mesh on a sunflower's disc, and then spaces its nodes for a
 * frame of 16:9, unless they are more than QUO_GRAPH_LAYOUT_SPACING_MAX.
 */
void
quo_graph_layout_spaced (guint n,
                         const guint *start,
                         const guint *neighbours,
                         double *ret_x,
                         double *ret_y)
{
  Spacing self;

  if (start != NULL)
    quo_graph_layout_force (n, start, neighbours, ret_x, ret_y);
  else
    quo_graph_layout_spiral (n, ret_x, ret_y);
  if (n > QUO_GRAPH_LAYOUT_SPACING_MAX)
    return;
  spacing_init (&self, n);
  for (guint i = 0; i < n; i++)
    {
      self.bodies[i].x = ret_x[i] * FRAME_WIDTH;
      self.bodies[i].y = ret_y[i] * FRAME_HEIGHT;
      for (guint k = start != NULL ? start[i] : 0; start != NULL && k < start[i + 1]; k++)
        if (neighbours[k] > i)
          g_array_append_vals (self.links, (guint[]){ i, neighbours[k] }, 2);
    }
  space (&self);
  spacing_finish (&self, ret_x, ret_y);
}

/**
 * quo_graph_layout_fill:
 * @is_fixed: by node
 * @x: (inout)
 *
 * Moves the other nodes out of the way of the fixed ones, which may have been placed anywhere.
 */
void
quo_graph_layout_fill (guint n, const guint8 *is_fixed, double *x, double *y)
{
  Spacing self;

  spacing_init (&self, n);
  for (guint i = 0; i < n; i++)
    {
      self.bodies[i].x = x[i] * FRAME_WIDTH;
      self.bodies[i].y = y[i] * FRAME_HEIGHT;
      self.bodies[i].is_fixed = TRUE;
    }
  for (guint i = 0; i < n; i++)
    for (guint k = 0; k < n && !is_fixed[i]; k++)
      {
        double dx = self.bodies[i].x - self.bodies[k].x, dy = self.bodies[i].y - self.bodies[k].y;

        if (is_fixed[k] && dx * dx + dy * dy < self.gap * self.gap / 2)
          self.bodies[i].is_fixed = FALSE;
      }
  space (&self);
  spacing_finish (&self, x, y);
}

/* A tree, or the loose nodes of one side, with a part of the frame's width. */
typedef struct
{
  guint side;
  guint root; /* or QUO_GRAPH_LAYOUT_LOOSE */
  guint rank; /* of its side: the first root there */
  guint size;
} Strip;

static int
compare_strips (gconstpointer a, gconstpointer b)
{
  const Strip *one = a, *other = b;

  if (one->rank != other->rank)
    return one->rank < other->rank ? -1 : 1;
  if (one->side != other->side)
    return one->side < other->side ? -1 : 1;
  return (one->root > other->root) - (one->root < other->root);
}

static gboolean
is_in_strip (const Strip *strip, const guint *roots, const guint *sides, guint node)
{
  return roots[node] == strip->root
         && (strip->root != QUO_GRAPH_LAYOUT_LOOSE || sides[node] == strip->side);
}

/* Returns the strips from left to right. Those of a side are adjacent, with its loose nodes last. */
static GArray *
list_strips (guint n, const guint *roots, const guint *sides)
{
  GArray *array = g_array_new (FALSE, FALSE, sizeof (Strip));

  for (guint node = 0; node < n; node++)
    {
      Strip strip = { sides[roots[node] < n ? roots[node] : node], roots[node], 0, 0 };
      guint i = 0;

      while (i < array->len && !is_in_strip (&g_array_index (array, Strip, i), roots, sides, node))
        i++;
      while (strip.rank < n && (roots[strip.rank] != strip.rank || sides[strip.rank] != strip.side))
        strip.rank++;
      if (i == array->len)
        g_array_append_val (array, strip);
      g_array_index (array, Strip, i).size++;
    }
  g_array_sort (array, compare_strips);
  return array;
}

/* Stretches @values over 0 to 1. */
static void
stretch (double *values, guint n)
{
  double low = 1, high = 0;

  for (guint i = 0; i < n; i++)
    {
      low = MIN (low, values[i]);
      high = MAX (high, values[i]);
    }
  for (guint i = 0; i < n; i++)
    values[i] = high - low > 1e-3 ? (values[i] - low) / (high - low) : 0.5;
}

/* Lays out the tree of the @n @members by forces. Its longer axis follows that of the strip. */
static void
place_members (Spacing *self, const guint *members, guint n, const guint *parents)
{
  g_autoptr (GArray) links = g_array_new (FALSE, FALSE, sizeof (guint));
  g_autofree guint *start = NULL, *neighbours = NULL;
  g_autofree double *x = g_new (double, n), *y = g_new (double, n);

  for (guint i = 0; i < n; i++)
    for (guint k = 0; k < n; k++)
      if (k != i && parents[members[i]] == members[k])
        {
          g_array_append_vals (links, (guint[]){ i, k }, 2);
          g_array_append_vals (self->links, (guint[]){ members[i], members[k] }, 2);
        }
  quo_topology_generate (&(QuoTopology){ .kind = QUO_TOPOLOGY_LINKS, .links = links }, n, 0, &start,
                         &neighbours);
  if (n > 2)
    quo_graph_layout_force (n, start, neighbours, x, y);
  for (guint i = 0; n <= 2 && i < n; i++)
    x[i] = y[i] = i;
  stretch (x, n);
  stretch (y, n);
  for (guint i = 0; i < n; i++)
    {
      Body *body = &self->bodies[members[i]];
      double width = body->right - body->left;
      /* A small tree in a narrow strip needs only a part of the height. */
      double height = MIN (FRAME_HEIGHT, self->gap * (n - 1));

      body->x = body->left + width * (width >= height ? x[i] : y[i]);
      body->y = (FRAME_HEIGHT - height) / 2 + height * (width >= height ? y[i] : x[i]);
    }
}

/* Puts the @n @members in columns, in their order. */
static void
place_loose (Spacing *self, const guint *members, guint n, guint columns)
{
  guint rows = (n + columns - 1) / columns;
  double pitch = MIN (FRAME_HEIGHT / rows, 1.3 * self->gap);

  for (guint i = 0; i < n; i++)
    {
      Body *body = &self->bodies[members[i]];
      guint column = i / rows;

      body->x = body->left + (body->right - body->left) * column / MAX (columns - 1, 1);
      body->y = FRAME_HEIGHT / 2 + (i % rows - (rows - 1) / 2.0) * pitch;
      body->is_fixed = TRUE;
    }
}

static guint
count_loose_columns (const Spacing *self, const Strip *strip)
{
  guint rows = MAX ((guint) (FRAME_HEIGHT / self->gap), 1);

  return (strip->size + rows - 1) / rows;
}

/* Loose nodes take the width that they need, and the trees share the rest by their sizes. */
static void
place_strips (Spacing *self,
              GArray *strips,
              const guint *roots,
              const guint *sides,
              const guint *parents)
{
  g_autofree guint *members = g_new (guint, self->n);
  double gutter = MIN (1.1 * self->gap, 0.4 * FRAME_WIDTH / strips->len), left = 0;
  double spare = FRAME_WIDTH - gutter * (strips->len - 1), loose = 0;
  guint n_in_trees = 0;

  for (guint i = 0; i < strips->len; i++)
    if (g_array_index (strips, Strip, i).root != QUO_GRAPH_LAYOUT_LOOSE)
      n_in_trees += g_array_index (strips, Strip, i).size;
    else
      loose += count_loose_columns (self, &g_array_index (strips, Strip, i)) - 1;

  double pitch = MIN (self->gap, spare / MAX (loose, 1));

  for (guint i = 0; i < strips->len; i++)
    {
      const Strip *strip = &g_array_index (strips, Strip, i);
      gboolean is_loose = strip->root == QUO_GRAPH_LAYOUT_LOOSE;
      double width = is_loose ? pitch * (count_loose_columns (self, strip) - 1)
                              : (spare - pitch * loose) * strip->size / n_in_trees;
      guint n = 0;

      for (guint node = 0; node < self->n; node++)
        if (is_in_strip (strip, roots, sides, node))
          {
            members[n++] = node;
            self->bodies[node].left = left;
            self->bodies[node].right = left + width;
          }
      if (is_loose)
        place_loose (self, members, n, count_loose_columns (self, strip));
      else
        place_members (self, members, n, parents);
      left += width + gutter;
    }
}

/**
 * quo_graph_layout_forest:
 * @n: at most QUO_GRAPH_LAYOUT_SPACING_MAX
 * @parents: by node, without a cycle: its parent, itself for a root, or QUO_GRAPH_LAYOUT_LOOSE; no
 *   parent is loose
 * @sides: by node: trees whose roots have the same number stand next to each other
 *
 * Gives each tree a strip of a 16:9 frame in proportion to its size, and spaces it there. The loose
 * nodes follow in columns.
 */
void
quo_graph_layout_forest (guint n,
                         const guint *parents,
                         const guint *sides,
                         double *ret_x,
                         double *ret_y)
{
  g_return_if_fail (n > 0 && n <= QUO_GRAPH_LAYOUT_SPACING_MAX);

  guint roots[QUO_GRAPH_LAYOUT_SPACING_MAX] = { 0 };
  Spacing self;

  for (guint node = 0; node < n; node++)
    for (roots[node] = node; roots[node] < n && parents[roots[node]] != roots[node];)
      roots[node] = parents[roots[node]];

  g_autoptr (GArray) strips = list_strips (n, roots, sides);

  spacing_init (&self, n);
  place_strips (&self, strips, roots, sides, parents);
  space (&self);
  for (guint node = 0; node < n; node++)
    self.bodies[node].is_fixed = FALSE;
  spacing_finish (&self, ret_x, ret_y);
}
