/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Walls stand on both sides of neighbouring lanes while the active partitions and isolations, taken
 * together, separate them from all other lanes. */

#include "diagram/shared/lanes/track.h"

#include "trace/lookup.h"

#define WALLED_MAX 32 /* lanes */

static gboolean
are_apart (const QuoTrack *self, guint lane, guint other, guint32 event)
{
  return quo_trace_fault_at (self->index, QUO_FAULTS_SPLITTING, self->participant_at[lane],
                             self->participant_at[other], event)
         != NULL;
}

/* Returns the connected lane that is nearest to @end, as seen from @lane. It may be @lane itself. */
static guint
find_reach (const QuoTrack *self, guint lane, guint end, guint32 event)
{
  while (end != lane && are_apart (self, lane, end, event))
    end = end > lane ? end - 1 : end + 1;
  return end;
}

/* Returns a bit for each lane that is followed by a wall just after @event. */
static guint32
compute_walls (const QuoTrack *self, guint32 event)
{
  guint last = self->n_lanes - 1;
  guint32 walls = 0;

  g_assert (self->n_lanes > 0 && self->n_lanes <= WALLED_MAX);
  for (guint first = 0; first <= last; first++)
    {
      guint lane = first, reach = first;

      for (; lane <= reach && find_reach (self, lane, 0, event) >= first; lane++)
        reach = MAX (reach, find_reach (self, lane, last, event));
      if (lane > reach)
        walls |= (1U << first >> 1) | (1U << reach);
    }
  return walls & ~(1U << last);
}

/* Like compute_walls(), but all events between two changes of the links share one computation. */
static guint32
find_walls (const QuoTrack *self, guint32 event)
{
  guint n = 0;
  const guint32 *changes = quo_trace_index_marks (self->index, QUO_EVENT_LINKS, &n);
  gpointer key = GUINT_TO_POINTER (quo_count_before (changes, n, sizeof *changes, event + 1));

  g_assert (event != QUO_NO_EVENT);
  if (!g_hash_table_contains (self->walls, key))
    g_hash_table_insert (self->walls, key, GUINT_TO_POINTER (compute_walls (self, event)));
  return GPOINTER_TO_UINT (g_hash_table_lookup (self->walls, key));
}

/* Returns the distance in lanes from the sender of @flight to the wall that stops it, or 0. */
double
quo_track_distance_to_wall (const QuoTrack *self, const QuoFlight *flight)
{
  const QuoFaultSpan *fault
    = flight->loss == QUO_LOSS_CUT ? quo_trace_obstacle (self->index, flight) : NULL;

  if (fault == NULL || self->n_lanes > WALLED_MAX)
    return 0;

  guint32 event = fault->begin < flight->send ? flight->send : flight->end;
  guint32 walls = find_walls (self, event);
  guint from = self->lane_of[flight->from], to = self->lane_of[flight->to];

  g_assert (MAX (from, to) < self->n_lanes);
  /* The message passes the walls around lanes that stand within its own side. */
  for (guint i = (guint) ABS ((int) find_reach (self, from, to, event) - (int) from);
       i < MAX (from, to) - MIN (from, to); i++)
    if ((walls >> (from < to ? from + i : from - i - 1) & 1) != 0)
      return i + 0.5;
  return 0;
}

/* Draws @walls from their @starts, which are by lane, up to @end. */
static void
draw_walls (QuoTrack *self, guint32 walls, const double *starts, double end)
{
  for (guint lane = 0; lane < self->n_lanes; lane++)
    if ((walls >> lane & 1) != 0)
      quo_track_draw_band (self,
                           (QuoBandMark){ .kind = QUO_LANE_CUT,
                                          .across = self->origin + (lane + 0.5) * self->spacing },
                           starts[lane], end);
}

void
quo_track_draw_walls (QuoTrack *self)
{
  guint n = 0;
  const guint32 *changes = quo_trace_index_marks (self->index, QUO_EVENT_LINKS, &n);

  if (n == 0 || self->n_lanes > WALLED_MAX)
    return;

  guint i = quo_count_before (changes, n, sizeof *changes, MAX (self->from, self->first));
  guint32 standing = i > 0 ? find_walls (self, changes[i - 1]) : 0;
  gboolean has_range = self->first > 0 && self->labels != NULL;
  double starts[WALLED_MAX];

  for (guint lane = 0; lane < WALLED_MAX; lane++)
    starts[lane] = self->start;
  for (; i < n && changes[i] < self->to; i++)
    {
      guint32 walls = find_walls (self, changes[i]);
      double at = self->along (self->data, changes[i]);

      /* A wall that ends as a time range begins is no part of it. */
      if (!has_range || quo_trace_time (self->trace, changes[i]) > self->view->content.from)
        draw_walls (self, standing & ~walls, starts, at);
      for (guint lane = 0; lane < self->n_lanes; lane++)
        if ((standing >> lane & 1) == 0)
          starts[lane] = at;
      standing = walls;
    }
  draw_walls (self, standing, starts, self->end);
}
