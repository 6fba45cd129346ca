/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "diagram/shared/glyphs.h"

#include <math.h>

static inline QuoBox
quo_box_grow (QuoBox box, double by)
{
  return quo_glyph_box (box.x - by, box.y - by, box.width + 2 * by, box.height + 2 * by);
}

static inline QuoBox
quo_box_around (QuoPoint center, double width, double height)
{
  return quo_glyph_box (center.x - width / 2, center.y - height / 2, width, height);
}

static inline QuoPoint
quo_box_center (QuoBox box)
{
  return (QuoPoint){ box.x + box.width / 2, box.y + box.height / 2 };
}

/* Returns how far @box reaches from its centre in the direction of the unit vector @towards. */
static inline double
quo_box_reach (QuoBox box, QuoPoint towards)
{
  return (fabsf (towards.x) * box.width + fabsf (towards.y) * box.height) / 2;
}

static inline double
quo_point_distance (QuoPoint one, QuoPoint other)
{
  double dx = one.x - other.x, dy = one.y - other.y;

  return sqrt (dx * dx + dy * dy);
}

/* Returns the unit vector at @nth of @n equal parts of a turn, clockwise from the top. It is
 * rounded, because math libraries differ in the last bit. */
static inline QuoPoint
quo_point_on_circle (guint nth, guint n)
{
  double angle = 2 * G_PI * nth / n;

  return quo_glyph_point (round (1e5 * sin (angle)) / 1e5 + 0.0,
                          round (-1e5 * cos (angle)) / 1e5 + 0.0);
}

/* Whether the segment between two points touches @box. */
static inline gboolean
quo_segment_hits (QuoPoint from, QuoPoint to, QuoBox box)
{
  QuoPoint middle = quo_box_center (box);
  float dx = to.x - from.x, dy = to.y - from.y;

  return MAX (from.x, to.x) > box.x && MIN (from.x, to.x) < box.x + box.width
         && MAX (from.y, to.y) > box.y && MIN (from.y, to.y) < box.y + box.height
         && fabsf ((middle.x - from.x) * dy - (middle.y - from.y) * dx)
              <= (fabsf (dy) * box.width + fabsf (dx) * box.height) / 2;
}
