/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "scene/quad.h"

#include <math.h>

/**
 * quo_quad_from_box:
 * @turns: the rotation about @pivot, in whole turns clockwise
 *
 * Returns: the corners of the rotated @box
 */
QuoQuad
quo_quad_from_box (QuoBox box, QuoPoint pivot, double turns)
{
  double cosine = cos (2 * G_PI * turns), sine = sin (2 * G_PI * turns);
  QuoQuad quad;

  for (guint i = 0; i < 4; i++)
    {
      double x = box.x + (i == 1 || i == 2 ? box.width : 0) - pivot.x;
      double y = box.y + (i >= 2 ? box.height : 0) - pivot.y;

      quad.corners[i] = (QuoPoint){ (float) (pivot.x + x * cosine - y * sine),
                                    (float) (pivot.y + x * sine + y * cosine) };
    }
  return quad;
}

/* Projects the corners on the unit vector (@x, @y). */
static void
project (const QuoQuad *self, float x, float y, float *ret_low, float *ret_high)
{
  *ret_low = G_MAXFLOAT;
  *ret_high = -G_MAXFLOAT;
  for (guint i = 0; i < 4; i++)
    {
      float place = self->corners[i].x * x + self->corners[i].y * y;

      *ret_low = MIN (*ret_low, place);
      *ret_high = MAX (*ret_high, place);
    }
}

/**
 * quo_quad_bounds:
 *
 * Returns: the smallest axis-aligned box that contains @self
 */
QuoBox
quo_quad_bounds (const QuoQuad *self)
{
  float left, right, top, bottom;

  project (self, 1, 0, &left, &right);
  project (self, 0, 1, &top, &bottom);
  return (QuoBox){ left, top, right - left, bottom - top };
}

/**
 * quo_quads_overlap:
 * @tolerance: the depth of overlap that is ignored, px
 *
 * Returns: whether no edge direction of either rectangle is a separating axis
 */
gboolean
quo_quads_overlap (const QuoQuad *a, const QuoQuad *b, double tolerance)
{
  for (guint i = 0; i < 4; i++)
    {
      const QuoPoint *edge = &(i < 2 ? a : b)->corners[i % 2];
      float x = edge[1].x - edge[0].x, y = edge[1].y - edge[0].y, length = sqrtf (x * x + y * y);
      float a_low, a_high, b_low, b_high;

      if (length <= 0)
        continue;
      project (a, x / length, y / length, &a_low, &a_high);
      project (b, x / length, y / length, &b_low, &b_high);
      if (a_high <= b_low + tolerance || b_high <= a_low + tolerance)
        return FALSE;
    }
  return TRUE;
}
