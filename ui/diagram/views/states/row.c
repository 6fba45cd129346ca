/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Lays out a small state machine in one row, like figure 4 of the Raft paper. Arcs between
 * neighbours are straight. The others run forwards above the row and backwards below it. */

#include "diagram/views/states/states-private.h"

#include <math.h>
#include <stdlib.h>

#define STATES_MAX  4
#define DETOURS_MAX 3
#define GAP_MIN     68.0
#define GAP_MAX     230.0
#define LEVEL       31.0 /* between two arcs that run around other states */
#define LOOP_ROOM   52.0
#define BEND        10.0
#define PAD         2.0

static guint
span (const QuoArc *arc)
{
  return (guint) abs (arc->to - arc->from);
}

/* A longer arc runs outside the shorter ones on its side. */
static guint
level (const QuoStatesLayout *self, guint nth)
{
  const QuoArc *arc = &self->arcs[nth];
  guint n = 1;

  for (guint i = 0; i < self->n_arcs; i++)
    {
      const QuoArc *other = &self->arcs[i];

      if (span (other) > 1 && (other->to > other->from) == (arc->to > arc->from))
        n += span (other) < span (arc) || (span (other) == span (arc) && i < nth);
    }
  return n;
}

static double
reach (const QuoStatesLayout *self, guint nth)
{
  const QuoArc *arc = &self->arcs[nth];
  double base = self->is_tall ? -4 : 8;

  for (guint i = 0; i < self->n_arcs; i++)
    if (span (&self->arcs[i]) == 0 && arc->to > arc->from)
      base = LOOP_ROOM - 16;
  return (base + LEVEL * level (self, nth)) * self->stretch;
}

static void
measure (const QuoStatesLayout *self, double *ret_above, double *ret_below)
{
  *ret_above = *ret_below = 20;
  for (guint i = 0; i < self->n_arcs; i++)
    {
      const QuoArc *arc = &self->arcs[i];

      if (span (arc) == 0)
        *ret_above = MAX (*ret_above, LOOP_ROOM * self->stretch);
      else if (span (arc) > 1 && arc->to > arc->from)
        *ret_above = MAX (*ret_above, reach (self, i) + 22);
      else if (span (arc) > 1)
        *ret_below = MAX (*ret_below, reach (self, i) + 6);
    }
}

static double
free_width (const QuoStatesLayout *self)
{
  double width = self->width - self->start_room;

  for (guint s = 0; s < self->n_states; s++)
    width -= self->w[s];
  return width;
}

/* Whether the machine is simple enough for a row. */
gboolean
quo_states_suit_row (const QuoStatesLayout *self)
{
  guint n_detours = 0;

  for (guint i = 0; i < self->n_arcs; i++)
    n_detours += span (&self->arcs[i]) > 1;
  return self->n_states <= STATES_MAX && n_detours <= DETOURS_MAX;
}

/* Returns the height that a row needs, or 0 if the machine is too complex or too wide. */
double
quo_states_row_height (const QuoStatesLayout *self)
{
  double above = 0, below = 0;

  if (!quo_states_suit_row (self) || free_width (self) < GAP_MIN * (self->n_states - 1))
    return 0;
  measure (self, &above, &below);
  return above + self->box_height + below;
}

static void
shape_straight (const QuoStatesLayout *self, QuoArc *arc)
{
  double sign = arc->to > arc->from ? 1 : -1, y = self->y[0];
  double from = self->x[arc->from] + sign * (self->w[arc->from] / 2 + PAD);
  double to = self->x[arc->to] - sign * (self->w[arc->to] / 2 + PAD);
  QuoPoint shape[4];

  for (guint i = 0; i < self->n_arcs; i++)
    if (self->arcs[i].from == arc->to && self->arcs[i].to == arc->from)
      y -= sign * (self->is_tall ? 18 : 10);
  for (guint i = 0; i < 4; i++)
    shape[i] = quo_glyph_point (from + (to - from) * i / 3, y);
  quo_states_shape (arc, shape);
  arc->room = fabs (to - from) - 12;
}

static void
shape_loop (const QuoStatesLayout *self, QuoArc *arc)
{
  double x = self->x[arc->from], y = self->y[0] - self->box_height / 2 - PAD;
  double top = y - 40 * self->stretch, half = 26 * self->stretch;
  QuoPoint shape[] = { quo_glyph_point (x - 20, y), quo_glyph_point (x - half, top),
                       quo_glyph_point (x + half, top), quo_glyph_point (x + 20, y) };

  quo_states_shape (arc, shape);
  arc->room = 220;
}

/* Makes a polyline with two rounded corners. Each end has six of its points. */
static void
shape_detour (const QuoStatesLayout *self, QuoArc *arc, guint nth)
{
  const guint last = QUO_ARC_POINTS - 1, n_corner = 5;
  double sign = arc->to > arc->from ? 1 : -1;
  double inset = sign * (34 - 16.0 * level (self, nth));
  double from = self->x[arc->from] + inset, to = self->x[arc->to] - inset;
  double edge = self->y[0] - sign * (self->box_height / 2 + PAD);
  double far = edge - sign * reach (self, nth);
  QuoPoint frame[] = { quo_glyph_point (from, edge), quo_glyph_point (from, far),
                       quo_glyph_point (to, far), quo_glyph_point (to, edge) };

  quo_states_shape (arc, frame);
  arc->points[0] = frame[0];
  arc->points[last] = frame[3];
  for (guint i = 0; i < n_corner; i++)
    {
      double angle = G_PI_2 * i / (n_corner - 1);
      double dx = sign * BEND * (1 - cos (angle)), y = far + sign * BEND * (1 - sin (angle));

      arc->points[1 + i] = quo_glyph_point (from + dx, y);
      arc->points[last - 1 - i] = quo_glyph_point (to - dx, y);
    }
  for (guint i = n_corner + 1; i < last - n_corner; i++)
    arc->points[i]
      = quo_glyph_point (from + (to - from) * (i - n_corner) / (last - 2 * n_corner), far);
  arc->is_polyline = TRUE;
  arc->bow = sign;
  arc->room = fabs (to - from) - 4 * BEND;
}

/* Places the states and the arcs in the middle of the layout's area. */
void
quo_states_place_row (QuoStatesLayout *self)
{
  double room = free_width (self), above = 0, below = 0;
  double gap = self->n_states > 1 ? MIN (room / (self->n_states - 1), GAP_MAX) : 0;
  double x = self->left + self->start_room + (room - gap * (self->n_states - 1)) / 2;

  measure (self, &above, &below);
  for (guint s = 0; s < self->n_states; s++)
    {
      self->x[s] = x + self->w[s] / 2;
      self->y[s] = self->top + (self->height + above - below) / 2;
      x += self->w[s] + gap;
    }
  for (guint i = 0; i < self->n_arcs; i++)
    {
      QuoArc *arc = &self->arcs[i];

      if (span (arc) == 0)
        shape_loop (self, arc);
      else if (span (arc) == 1)
        shape_straight (self, arc);
      else
        shape_detour (self, arc, i);
    }
  self->is_row = TRUE;
}
