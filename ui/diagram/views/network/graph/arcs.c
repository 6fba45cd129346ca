/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The line between two discs of a rumor. One that passed behind a third would seem to come from it,
 * so it takes a single arc if that is enough. */

#include "diagram/views/network/graph/rumor.h"

#include <math.h>

#define CLEARANCE 3.0 /* px between an arc and a disc */
#define BULGES    8   /* that are tried on each side */

/* In multiples of a disc's radius with its clearance. */
#define BULGE_STEP 0.4
#define SHORT_RAMP 2.6

/* A disc as seen from the start of a chord, px. */
typedef struct
{
  double along, aside;
} Obstacle;

static double
chord_length (const QuoArc *self)
{
  return hypotf (self->to.x - self->from.x, self->to.y - self->from.y);
}

/* Returns how far the arc is from its chord, @along px from the start. It is a parabola, with a
 * straight stretch in the middle if the ramps are short. */
static double
rise_at (const QuoArc *self, double length, double along, double *ret_slope)
{
  double rest = 1 - CLAMP (MIN (along, length - along) / self->ramp, 0, 1);

  *ret_slope = 2 * self->bulge * rest / self->ramp;
  return self->bulge * (1 - rest * rest);
}

static gboolean
is_clear (const QuoArc *self, double length, const Obstacle *obstacles, guint n, double reach)
{
  for (guint i = 0; i < n; i++)
    {
      double slope = 0,
             away = obstacles[i].aside - rise_at (self, length, obstacles[i].along, &slope);

      if (away * away < reach * reach * (1 + slope * slope))
        return FALSE;
    }
  return TRUE;
}

/* Lists the discs that any arc of the chord could touch. */
static guint
list_obstacles (const QuoNetworkFrame *frame, const QuoArc *arc, double reach, Obstacle *ret_list)
{
  double length = chord_length (arc);
  double ux = (arc->to.x - arc->from.x) / length, uy = (arc->to.y - arc->from.y) / length;
  guint n = 0;

  for (guint node = 0; node < frame->self->n_nodes; node++)
    {
      double x = frame->left + frame->x[node] * frame->width - arc->from.x;
      double y = frame->top + frame->y[node] * frame->height - arc->from.y;
      Obstacle disc = { x * ux + y * uy, y * ux - x * uy };

      if (disc.along > 1 && disc.along < length - 1
          && fabs (disc.aside) < reach * (BULGES * BULGE_STEP + 1))
        ret_list[n++] = disc;
    }
  return n;
}

static gboolean
stays_in_frame (const QuoNetworkFrame *frame, const QuoArc *arc)
{
  QuoPoint middle = quo_glyph_point ((arc->from.x + arc->to.x) / 2, (arc->from.y + arc->to.y) / 2);
  QuoPoint apex = quo_arc_offset (arc, middle);

  return fabs (apex.x - frame->left - frame->width / 2) <= frame->width / 2 + frame->radius + 6
         && fabs (apex.y - frame->top - frame->height / 2) <= frame->height / 2 + frame->radius + 6;
}

/* Tries the arcs towards the middle of the graph first, and the flatter ones before the others. */
static gboolean
bend (const QuoNetworkFrame *frame, QuoArc *arc, const Obstacle *obstacles, guint n, double reach)
{
  double length = chord_length (arc);
  double x = frame->left + frame->width / 2 - arc->from.x;
  double y = frame->top + frame->height / 2 - arc->from.y;
  double inwards = y * (arc->to.x - arc->from.x) - x * (arc->to.y - arc->from.y) > -length ? 1 : -1;

  for (guint form = 0; form < 4; form++)
    for (guint step = 1; step <= BULGES; step++)
      {
        arc->ramp = form < 2 ? length / 2 : MIN (length / 2, SHORT_RAMP * reach);
        arc->bulge = (form % 2 == 0 ? inwards : -inwards) * step * BULGE_STEP * reach;
        if (fabs (arc->bulge) <= 0.8 * arc->ramp && is_clear (arc, length, obstacles, n, reach)
            && stays_in_frame (frame, arc))
          return TRUE;
      }
  return FALSE;
}

/* The arc is the same in both directions. Among dots, it is always straight. */
QuoArc
quo_arc_find (const QuoNetworkFrame *frame, guint from, guint to)
{
  double x[2] = { 0 }, y[2] = { 0 }, reach = frame->radius + CLEARANCE;
  Obstacle obstacles[QUO_RUMOR_NODES_MAX];

  quo_network_node_at (frame, MIN (from, to), &x[0], &y[0]);
  quo_network_node_at (frame, MAX (from, to), &x[1], &y[1]);

  QuoArc arc = { quo_glyph_point (x[0], y[0]), quo_glyph_point (x[1], y[1]), .ramp = 1 };
  gboolean may_bend = quo_network_has_rumor_layout (frame->self) && chord_length (&arc) > 2 * reach;
  guint n = may_bend ? list_obstacles (frame, &arc, reach, obstacles) : 0;

  if (!is_clear (&arc, chord_length (&arc), obstacles, n, frame->radius + 1)
      && !bend (frame, &arc, obstacles, n, reach))
    arc = (QuoArc){ arc.from, arc.to, .ramp = 1, .is_blocked = TRUE };
  return from < to ? arc : (QuoArc){ arc.to, arc.from, -arc.bulge, arc.ramp, arc.is_blocked };
}

/* Moves a point on or near the chord sideways, as far as the arc bulges there. */
QuoPoint
quo_arc_offset (const QuoArc *self, QuoPoint on_chord)
{
  if (self->bulge == 0)
    return on_chord;

  double length = chord_length (self), slope = 0;
  double ux = (self->to.x - self->from.x) / length, uy = (self->to.y - self->from.y) / length;
  double rise
    = rise_at (self, length, (on_chord.x - self->from.x) * ux + (on_chord.y - self->from.y) * uy,
               &slope);

  return quo_glyph_point (on_chord.x - uy * rise, on_chord.y + ux * rise);
}

/* Returns how far along the chord the arc is @distance px from its end. */
static double
find_inset (const QuoArc *self, double distance)
{
  double along = distance, slope = 0;

  for (guint i = 0; i < 4 && along > 0; i++)
    along *= distance / hypot (along, rise_at (self, chord_length (self), along, &slope));
  return along;
}

/* Draws the arc without its first @tail and its last @head px, unless nothing is left. */
void
quo_arc_draw (const QuoArc *self, QuoScene *scene, const QuoPen *pen, double tail, double head)
{
  double length = chord_length (self);
  double first = find_inset (self, tail), last = length - find_inset (self, head);
  guint n = self->bulge != 0 ? QUO_ARC_POINTS : 2;
  QuoPoint points[QUO_ARC_POINTS];

  if (last <= first)
    return;
  for (guint i = 0; i < n; i++)
    {
      /* The last segment carries the head, so it must be as long as that. */
      double end = pen->head != QUO_HEAD_NONE && n > 2 ? MAX (last - 7, first) : last;
      double share = (i + 1 < n ? first + (end - first) * i / MAX (n - 2, 1) : last) / length;

      points[i]
        = quo_arc_offset (self,
                          quo_glyph_point (self->from.x + share * (self->to.x - self->from.x),
                                           self->from.y + share * (self->to.y - self->from.y)));
    }
  if (n > 2)
    quo_scene_add_polyline (scene, pen, points, pen->head != QUO_HEAD_NONE ? n : n - 1);
  else
    quo_scene_add_line (scene, pen, points[0].x, points[0].y, points[1].x, points[1].y);
}
