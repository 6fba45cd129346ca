/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The course of an arrow. It bends around the events that it has nothing to do with. */

#include "diagram/space-time/space-time-private.h"

#include "base/each.h"

#include <math.h>

#define CLEARANCE 5.0 /* px between an arrow and the rim of an event, at the least */
#define BEND_STEP 5.0
#define BENDS_MAX 24 /* steps to either side */
#define LANES_MAX 12 /* an arrow across more lanes stays straight */
#define N_PIECES  6  /* of a curve, for the labeler */

QuoPoint
quo_space_arrow_point (const QuoSpaceArrow *arrow, double share)
{
  return quo_glyph_point (arrow->from.x + (arrow->to.x - arrow->from.x) * share
                            + 4 * arrow->bend * share * (1 - share),
                          arrow->from.y + (arrow->to.y - arrow->from.y) * share);
}

/* Returns the index of the first obstacle that is right of @at on its lane, or on a lower lane. */
static guint
find_obstacle (const GArray *obstacles, QuoPoint at)
{
  guint low = 0, high = obstacles->len;

  while (low < high)
    {
      guint middle = low + (high - low) / 2;
      const QuoPoint *other = &g_array_index (obstacles, QuoPoint, middle);

      if (other->y < at.y - 0.5 || (other->y <= at.y + 0.5 && other->x < at.x))
        low = middle + 1;
      else
        high = middle;
    }
  return low;
}

/* Returns how many px the arrow comes too near to the events of the lanes that it meets. */
static double
measure_contact (const QuoSpaceFrame *frame, const QuoSpaceArrow *arrow)
{
  const GArray *obstacles = frame->self->obstacles;
  double dx = arrow->to.x - arrow->from.x, dy = arrow->to.y - arrow->from.y, contact = 0;
  double clearance = CLAMP (frame->spacing / 10, CLEARANCE, 3 * CLEARANCE);
  double radius = frame->has_cells ? QUO_SPACE_DISC : QUO_SPACE_DOT;

  for (guint lane = 0; lane * frame->spacing <= fabs (dy) + 0.5; lane++)
    {
      double share = lane * frame->spacing / fabs (dy);
      double slant = dx + 4 * arrow->bend * (1 - 2 * share);
      double sine = fabs (dy) / sqrt (slant * slant + dy * dy);
      gboolean is_end = lane == 0 || share > 0.999;
      QuoPoint at = quo_space_arrow_point (arrow, share);
      guint next = find_obstacle (obstacles, at);

      for (guint i = MAX (next, 2) - 2; i < MIN (next + 2, obstacles->len); i++)
        {
          const QuoPoint *other = &g_array_index (obstacles, QuoPoint, i);

          if (fabsf (other->y - at.y) > 0.5
              || (is_end && (other->x < arrow->from.x + 1 || other->x > arrow->to.x - 1)))
            continue;
          contact += MAX (radius + (is_end ? 1 : clearance) - fabsf (other->x - at.x) * sine, 0)
                     * (is_end ? 0.2 : 1);
        }
    }
  return contact;
}

/* Gives the arrow the least bend that clears all events, or else the one that touches least. */
void
quo_space_route_arrow (const QuoSpaceFrame *frame, QuoSpaceArrow *arrow)
{
  double height = fabsf (arrow->to.y - arrow->from.y);

  if (height < 1 || height > LANES_MAX * frame->spacing || frame->spacing < 4 * QUO_SPACE_DOT)
    return;

  /* A stronger bend would make the arrow run back in time. */
  double most = MAX ((arrow->to.x - arrow->from.x) / 4, 2 * BEND_STEP + 1);
  double least = measure_contact (frame, arrow), start = arrow->bend;
  QuoSpaceArrow other = *arrow;

  for (guint i = 2; least > 0 && i < 2 * BENDS_MAX; i++)
    {
      guint n_steps = i / 2;
      double step = MAX (BEND_STEP, most / BENDS_MAX) * n_steps;

      if (step > most)
        break;
      other.bend = start + (i % 2 == 0 ? step : -step);

      double contact = measure_contact (frame, &other);

      if (contact < least - 0.01)
        {
          least = contact;
          arrow->bend = other.bend;
        }
    }
}

/* Draws the arrow, and keeps labels and stamps off it. */
void
quo_space_add_arrow (QuoSpaceFrame *frame, const QuoSpaceArrow *arrow, const QuoPen *pen)
{
  QuoPoint from = arrow->from, to = arrow->to;
  double dx = (to.x - from.x) / 3, dy = (to.y - from.y) / 3, aside = 4 * arrow->bend / 3;
  guint n = arrow->bend != 0 ? N_PIECES : 1;

  if (arrow->bend == 0)
    quo_scene_add_line (frame->scene, pen, from.x, from.y, to.x, to.y);
  else
    quo_scene_add_curve (frame->scene, pen,
                         (QuoPoint[]){ from, quo_glyph_point (from.x + dx + aside, from.y + dy),
                                       quo_glyph_point (to.x - dx + aside, to.y - dy), to });
  for (guint i = 1; i <= n; i++)
    {
      to = quo_space_arrow_point (arrow, (double) i / n);
      quo_labeler_block_line (frame->self->labeler, from.x, from.y, to.x, to.y, 1);
      from = to;
    }
  g_array_append_vals (frame->self->arrows, arrow, 1);
}

/* Whether @box covers an arrow other than @own, which may be NULL. */
gboolean
quo_space_covers_arrow (const QuoSpaceFrame *frame, QuoBox box, const QuoSpaceArrow *own)
{
  quo_each (const QuoSpaceArrow, arrow, frame->self->arrows)
    {
      double dy = arrow->to.y - arrow->from.y;

      if (arrow == own || fabs (dy) < 1)
        continue;

      double top = (box.y - 1 - arrow->from.y) / dy, bottom = top + (box.height + 2) / dy;

      if (MAX (top, bottom) < 0 || MIN (top, bottom) > 1)
        continue;

      float one = quo_space_arrow_point (arrow, CLAMP (top, 0, 1)).x;
      float other = quo_space_arrow_point (arrow, CLAMP (bottom, 0, 1)).x;

      if (MAX (one, other) > box.x - 2 && MIN (one, other) < box.x + box.width + 2)
        return TRUE;
    }
  return FALSE;
}
