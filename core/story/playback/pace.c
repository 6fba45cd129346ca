/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "story/playback/pace.h"

#include "base/each.h"

/* Seconds before a change that no message brings. */
#define CHANGE 0.45

typedef struct
{
  QuoTime time;
  double seconds;
} Knot;

/* Adds to @claims, an array of QuoPaceClaim. An empty interval claims nothing. */
void
quo_pace_claim (GArray *claims, QuoTime from, QuoTime to, double seconds)
{
  if (to > from)
    g_array_append_val (claims, ((QuoPaceClaim){ from, to, seconds }));
}

/* Returns the start of the unclaimed time that ends at @time, but no earlier than @from. */
QuoTime
quo_pace_idle_since (GArray *claims, QuoTime from, QuoTime time)
{
  quo_each (const QuoPaceClaim, claim, claims)
    if (claim->from < time)
      from = MAX (from, MIN (claim->to, time));
  return from;
}

/* A change at @time is preceded by a pause, unless something moves up to it. */
void
quo_pace_claim_change (GArray *claims, QuoTime from, QuoTime time)
{
  quo_pace_claim (claims, quo_pace_idle_since (claims, from, time), time, CHANGE);
}

static int
compare_times (gconstpointer a, gconstpointer b)
{
  QuoTime one = *(const QuoTime *) a, other = *(const QuoTime *) b;

  return (one > other) - (one < other);
}

static GArray *
list_knots (GArray *claims, QuoTime from, QuoTime to)
{
  GArray *knots = g_array_new (FALSE, FALSE, sizeof (Knot));
  guint n = 1;

  g_array_append_vals (knots, (Knot[]){ { from, 0 }, { to, 0 } }, 2);
  quo_each (const QuoPaceClaim, claim, claims)
    {
      g_array_append_val (knots, ((Knot){ CLAMP (claim->from, from, to), 0 }));
      g_array_append_val (knots, ((Knot){ CLAMP (claim->to, from, to), 0 }));
    }
  g_array_sort (knots, compare_times);
  quo_each (const Knot, knot, knots)
    if (knot->time > g_array_index (knots, Knot, n - 1).time)
      g_array_index (knots, Knot, n++) = *knot;
  return g_array_set_size (knots, n);
}

/**
 * quo_pace_new:
 * @claims: is sorted. A claim that lies partly between @from and @to gets that part of its seconds.
 * @sweep: the seconds for each interval that nothing claims
 *
 * Complexity: claims times their overlap.
 *
 * Returns: (transfer full): the knots of a piecewise linear map
 */
GArray *
quo_pace_new (GArray *claims, QuoTime from, QuoTime to, double sweep)
{
  GArray *pace = list_knots (claims, from, to);
  Knot *knots = &g_array_index (pace, Knot, 0);
  guint first = 1;

  /* At first, a knot has the seconds since the previous one. */
  g_array_sort (claims, compare_times);
  quo_each (const QuoPaceClaim, claim, claims)
    {
      while (first < pace->len && knots[first].time <= claim->from)
        first++;
      for (guint k = first; k < pace->len && knots[k].time <= claim->to; k++)
        knots[k].seconds
          = MAX (knots[k].seconds, claim->seconds * (double) (knots[k].time - knots[k - 1].time)
                                     / (double) (claim->to - claim->from));
    }
  for (guint k = 1; k < pace->len; k++)
    knots[k].seconds += knots[k - 1].seconds + (knots[k].seconds == 0 ? sweep : 0);
  return pace;
}

double
quo_pace_duration (GArray *pace)
{
  return g_array_index (pace, Knot, pace->len - 1).seconds;
}

/* The time never decreases with @seconds, which must not be negative. */
QuoTime
quo_pace_time_at (GArray *pace, double seconds)
{
  for (guint k = 1; k < pace->len; k++)
    {
      const Knot *knot = &g_array_index (pace, Knot, k), *before = knot - 1;

      if (seconds < knot->seconds)
        return before->time
               + (QuoTime) ((double) (knot->time - before->time) * (seconds - before->seconds)
                            / (knot->seconds - before->seconds));
    }
  return g_array_index (pace, Knot, pace->len - 1).time;
}

/* Returns the seconds after which @pace first shows @time. */
double
quo_pace_seconds_at (GArray *pace, QuoTime time)
{
  for (guint k = 1; k < pace->len; k++)
    {
      const Knot *knot = &g_array_index (pace, Knot, k), *before = knot - 1;

      if (time < knot->time)
        return before->seconds
               + (knot->seconds - before->seconds) * (double) MAX (time - before->time, 0)
                   / (double) (knot->time - before->time);
    }
  return quo_pace_duration (pace);
}

/* Adds the claims that reproduce @pace for as long as @seconds_left lasts, which counts down. It
 * divides no pause. Returns the time that they reach. */
QuoTime
quo_pace_copy_claims (GArray *pace, GArray *claims, double *seconds_left)
{
  const Knot *knots = &g_array_index (pace, Knot, 0);
  guint k = 1;

  for (; k < pace->len && knots[k].seconds <= *seconds_left; k++)
    quo_pace_claim (claims, knots[k - 1].time, knots[k].time,
                    knots[k].seconds - knots[k - 1].seconds);
  *seconds_left -= quo_pace_duration (pace);
  return knots[k - 1].time;
}
