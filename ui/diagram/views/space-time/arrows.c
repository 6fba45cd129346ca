/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The course of an arrow. It bends around the events that it has nothing to do with. */

#include "diagram/views/space-time/space-time-private.h"

#include "base/each.h"

#include <math.h>

#define CLEARANCE 5.0 /* px between an arrow and the rim of an event, at the least */
#define BEND_STEP 5.0
#define BENDS_MAX 24 /* steps to either side */
#define LANES_MAX 12 /* an arrow across more lanes stays straight */

/* Returns the index of the first obstacle that is right of @at on its lane, or on a lower lane. */
static guint
find_obstacle (const GArray *obstacles, QuoPoint at)
{
  guint low = 0, high = obstacles->len;

  while (low < high)
    {
      guint middle = low + (high - low) / 2;
      const QuoPoint *other = &g_array_index (obstacles, QuoSpaceObstacle, middle).at;

      if (other->y < at.y - 0.5 || (other->y <= at.y + 0.5 && other->x < at.x))
        low = middle + 1;
      else
        high = middle;
    }
  return low;
}

/* Returns how many px the arrow comes too near to the events of the lanes that it meets. */
static double
measure_contact (const QuoSpaceFrame *frame, const QuoArrow *arrow)
{
  const GArray *obstacles = frame->self->obstacles;
  double dx = arrow->goal.x - arrow->mark.from.x, dy = arrow->goal.y - arrow->mark.from.y,
         contact = 0;
  double clearance = CLAMP (frame->spacing / 10, CLEARANCE, 3 * CLEARANCE);
  double radius = frame->has_colors ? quo_space_disc (frame) : QUO_SPACE_DOT;

  for (guint lane = 0; lane * frame->spacing <= fabs (dy) + 0.5; lane++)
    {
      double share = lane * frame->spacing / fabs (dy);
      double slant = dx + 4 * arrow->mark.bend * (1 - 2 * share);
      double sine = fabs (dy) / sqrt (slant * slant + dy * dy);
      gboolean is_end = lane == 0 || share > 0.999;
      QuoPoint at = quo_track_arrow_point (&frame->track, arrow, share);
      guint next = find_obstacle (obstacles, at);

      for (guint i = MAX (next, 2) - 2; i < MIN (next + 2, obstacles->len); i++)
        {
          const QuoSpaceObstacle *obstacle = &g_array_index (obstacles, QuoSpaceObstacle, i);
          const QuoPoint *other = &obstacle->at;
          double distance = (fabsf (other->x - at.x) - obstacle->stretch) * sine;

          if (fabsf (other->y - at.y) > 0.5
              || (is_end && (other->x < arrow->mark.from.x + 1 || other->x > arrow->goal.x - 1)))
            continue;
          contact += MAX (radius + (is_end ? 1 : clearance) - distance, 0) * (is_end ? 0.2 : 1);
        }
    }
  return contact;
}

/* Gives the arrow the least bend up to @most px that clears all events, or else the one that touches
 * least. */
void
quo_space_bend_arrow (const QuoSpaceFrame *frame, QuoArrow *arrow, double most)
{
  double height = fabsf (arrow->goal.y - arrow->mark.from.y);

  if (height < 1 || height > LANES_MAX * frame->spacing || frame->spacing < 4 * QUO_SPACE_DOT)
    return;

  double least = measure_contact (frame, arrow), start = arrow->mark.bend;
  QuoArrow other = *arrow;

  for (guint i = 2; least > 0 && i < 2 * BENDS_MAX; i++)
    {
      guint n_steps = i / 2;
      double step = MAX (BEND_STEP, most / BENDS_MAX) * n_steps;

      if (step > most)
        break;
      other.mark.bend = start + (i % 2 == 0 ? step : -step);

      double contact = measure_contact (frame, &other);

      if (contact < least - 0.01)
        {
          least = contact;
          arrow->mark.bend = other.mark.bend;
        }
    }
}

/* Bends a message around the events in its way, but not so far that it would run back in time. */
void
quo_space_route_arrow (const QuoSpaceFrame *frame, QuoArrow *arrow)
{
  quo_space_bend_arrow (frame, arrow,
                        MAX ((arrow->goal.x - arrow->mark.from.x) / 4, 2 * BEND_STEP + 1));
}

/* Whether a straight arrow would pass through the disc of an event between its ends. With much @air,
 * from 0 to 1, it also keeps clear of the vector. */
gboolean
quo_space_is_in_the_way (const QuoSpaceCrossing *crossing, double air)
{
  if (!quo_space_crosses_lane (crossing))
    return FALSE;

  double n_lanes = (double) crossing->to - crossing->from;
  double share = ((double) crossing->lane - crossing->from) / n_lanes;
  double length = crossing->received - crossing->sent;
  double slant = length / fabs (n_lanes) / QUO_SPACE_TWO_ROWS;
  double around_disc = hypot (crossing->disc + CLEARANCE, slant * (QUO_SPACE_DISC + CLEARANCE));
  double around_stamp = crossing->stamp + fmin (slant, 1) * (QUO_SPACE_DISC + QUO_SPACE_CELL);

  return fabs (crossing->sent + share * length - crossing->x)
         < fmax (around_disc, air * around_stamp);
}

/* Whether @box covers an arrow other than @own, which may be NULL. */
gboolean
quo_space_covers_arrow (const QuoSpaceFrame *frame, QuoBox box, const QuoArrow *own)
{
  quo_each (const QuoArrow, arrow, frame->self->arrows)
    {
      double dy = arrow->goal.y - arrow->mark.from.y;

      if (arrow == own || fabs (dy) < 1)
        continue;

      double top = (box.y - 1 - arrow->mark.from.y) / dy, bottom = top + (box.height + 2) / dy;

      if (MAX (top, bottom) < 0 || MIN (top, bottom) > 1)
        continue;

      float one = quo_track_arrow_point (&frame->track, arrow, CLAMP (top, 0, 1)).x;
      float other = quo_track_arrow_point (&frame->track, arrow, CLAMP (bottom, 0, 1)).x;

      if (MAX (one, other) > box.x - 2 && MIN (one, other) < box.x + box.width + 2)
        return TRUE;
    }
  return FALSE;
}
