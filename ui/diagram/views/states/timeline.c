/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/views/states/timeline.h"

#include <math.h>

#define LENS_WIDTH 84.0 /* has room for the name of a role */
#define LENS_SHARE 0.4  /* of the axis, for all lenses */

/**
 * quo_timeline_periods:
 * @roles: a bit for each role
 * @until: later events are ignored, and an open period ends here
 *
 * Returns: (transfer full) (element-type QuoPeriod): the periods in which a live node has one
 *   of @roles, in order
 */
GArray *
quo_timeline_periods (QuoTrace *trace, QuoCensus *census, guint32 roles, QuoTime until)
{
  GArray *periods = g_array_new (FALSE, FALSE, sizeof (QuoPeriod));
  guint n_moves = quo_census_n_moves (census, quo_trace_find (trace, until)), n = 0;
  const QuoMove *moves = quo_census_moves (census);
  guint population[QUO_CENSUS_CLASSES_MAX + 1];
  QuoPeriod open = { -1, until };

  quo_census_population (census, 0, population);
  for (guint role = 0; role < quo_census_down (census); role++)
    n += (roles >> role & 1) * population[role];
  for (guint i = 0; i < n_moves; i++)
    {
      gboolean was_held = n > 0;

      n += (roles >> moves[i].to & 1) - (roles >> moves[i].from & 1);
      if ((n > 0) == was_held)
        continue;

      QuoPeriod period = { open.from, quo_trace_time (trace, moves[i].event) };

      open.from = !was_held ? period.to : -1;
      if (period.from >= 0 && period.to > period.from)
        g_array_append_val (periods, period);
    }
  if (open.from >= 0 && open.to > open.from)
    g_array_append_val (periods, open);
  return periods;
}

typedef struct
{
  guint32 event;
  int running; /* changes of the number of leaders */
  int paused;
} Change;

static int
compare_changes (gconstpointer a, gconstpointer b)
{
  const Change *one = a, *other = b;

  return (one->event > other->event) - (one->event < other->event);
}

static GArray *
find_changes (QuoTraceIndex *index, guint32 roles, guint32 end)
{
  GArray *changes = g_array_new (FALSE, FALSE, sizeof (Change));

  for (guint node = 0; roles != 0 && node < quo_trace_n_nodes (quo_trace_index_trace (index));
       node++)
    {
      guint n = 0;
      const QuoRoleSpan *spans = quo_trace_index_spans (index, node, end, &n);
      int was_running = 0, was_paused = 0;

      for (guint i = 0; i < n && spans[i].event < end; i++)
        {
          gboolean leads = (roles >> spans[i].role & 1) != 0;
          Change change = { spans[i].event, (leads && spans[i].life == QUO_LIFE_UP) - was_running,
                            (leads && spans[i].life == QUO_LIFE_PAUSED) - was_paused };

          if (change.running != 0 || change.paused != 0)
            g_array_append_val (changes, change);
          was_running += change.running;
          was_paused += change.paused;
        }
    }
  g_array_sort (changes, compare_changes);
  return changes;
}

/* Returns the periods, as QuoVacancy, in which no running node has one of @roles, after there
 * first was one. An open period ends at @until. */
GArray *
quo_timeline_vacancies (QuoTraceIndex *index, guint32 roles, QuoTime until)
{
  QuoTrace *trace = quo_trace_index_trace (index);
  g_autoptr (GArray) changes = find_changes (index, roles, quo_trace_find (trace, until));
  GArray *vacancies = g_array_new (FALSE, FALSE, sizeof (QuoVacancy));
  QuoVacancy open = { .from = -1 };
  int n_running = 0, n_paused = 0;

  for (guint i = 0; i <= changes->len; i++)
    {
      const Change *change = i < changes->len ? &g_array_index (changes, Change, i) : NULL;
      gboolean was_held = n_running > 0;

      open.to = change != NULL ? quo_trace_time (trace, change->event) : until;
      open.has_paused |= n_paused > 0;
      n_running += change != NULL ? change->running : 0;
      n_paused += change != NULL ? change->paused : 0;
      if (was_held)
        open = (QuoVacancy){ .from = open.to };
      else if ((n_running > 0 || change == NULL) && open.from >= 0 && open.to > open.from)
        g_array_append_val (vacancies, open);
    }
  return vacancies;
}

/* Lays the times from 0 to @end over @width px. All short elections are magnified by the same
 * whole factor, unless they are too many. */
QuoTimeline
quo_timeline_lay_out (GArray *elections, QuoTime end, double left, double width)
{
  QuoTimeline plain = { .end = end, .left = left, .px_per_ns = width / (double) end, .factor = 1 };
  QuoTimeline self = plain;
  double inside = 0;

  for (guint i = 0; i < elections->len; i++)
    {
      QuoPeriod period = g_array_index (elections, QuoPeriod, i);

      if ((double) (period.to - period.from) * plain.px_per_ns > 0.9 * LENS_WIDTH)
        continue;
      if (self.n_lenses == QUO_TIMELINE_LENSES_MAX)
        return plain;
      self.lenses[self.n_lenses++] = period;
      inside += (double) (period.to - period.from);
    }
  if (self.n_lenses == 0)
    return plain;

  double share = MIN (self.n_lenses * LENS_WIDTH / width, LENS_SHARE);
  double outside = (double) end - inside;

  self.factor = ceil (share / (1 - share) * outside / inside);
  self.px_per_ns = width / (outside + self.factor * inside);
  return self.factor >= 2 ? self : plain;
}

double
quo_timeline_x (const QuoTimeline *self, QuoTime time)
{
  double ns = (double) time;

  for (guint i = 0; i < self->n_lenses && self->lenses[i].from < time; i++)
    ns += (self->factor - 1) * (double) (MIN (time, self->lenses[i].to) - self->lenses[i].from);
  return self->left + ns * self->px_per_ns;
}
