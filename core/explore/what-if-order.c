/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Chooses the faults of each round. The busy sites of a series are one group, and its idle sites
 * another. The groups take turns, and each offers its middle, then its quarters, and so on. Half of
 * a round may instead look for the ends of marks. Only the results of earlier rounds count, so the
 * number of threads makes no difference.
 */

#include "explore/what-if-private.h"

#include "base/each.h"

typedef struct
{
  QuoWhatIfSeries *series;
  GArray *members;       /* guint: indices of its sites */
  guint64 part, n_parts; /* it offers the member at this fraction next */
} SiteGroup;

/* Untried sites between two different results. */
typedef struct
{
  QuoWhatIfSeries *series;
  guint middle;
  QuoTime width;
} SiteGap;

struct _QuoWhatIfOrder
{
  GPtrArray *series; /* QuoWhatIfSeries */
  GQueue groups;     /* SiteGroup: the one whose turn it is comes first */
};

static void
free_group (gpointer group)
{
  g_array_unref (((SiteGroup *) group)->members);
  g_free (group);
}

static void
add_group (QuoWhatIfOrder *self, QuoWhatIfSeries *series, gboolean is_busy)
{
  SiteGroup *group = g_new (SiteGroup, 1);

  *group = (SiteGroup){ series, g_array_new (FALSE, FALSE, sizeof (guint)), 1, 2 };
  for (guint i = 0; i < series->sites->len; i++)
    if (!quo_what_if_site (series, i)->is_reference
        && quo_what_if_site (series, i)->is_busy == is_busy)
      g_array_append_val (group->members, i);
  g_queue_push_tail (&self->groups, group);
}

/* Orders the faults of @series from @first to @last. @series must outlive the result. */
QuoWhatIfOrder *
quo_what_if_order_new (GArray *series, QuoWhatIfFault first, QuoWhatIfFault last)
{
  QuoWhatIfOrder *self = g_new0 (QuoWhatIfOrder, 1);

  self->series = g_ptr_array_new ();
  quo_each (QuoWhatIfSeries, each, series)
    if (each->fault >= first && each->fault <= last)
      g_ptr_array_add (self->series, each);
  quo_each_pointer (QuoWhatIfSeries, each, self->series)
    add_group (self, each, TRUE);
  quo_each_pointer (QuoWhatIfSeries, each, self->series)
    add_group (self, each, FALSE);
  return self;
}

void
quo_what_if_order_free (QuoWhatIfOrder *self)
{
  g_queue_clear_full (&self->groups, free_group);
  g_ptr_array_unref (self->series);
  g_free (self);
}

/* Returns FALSE if the site has been chosen before. */
static gboolean
choose (GPtrArray *round, QuoWhatIfSeries *series, guint nth)
{
  QuoWhatIfSite *site = quo_what_if_site (series, nth);

  if (site->trial != NULL)
    return FALSE;
  site->trial = quo_what_if_trial_new (series, site);
  g_ptr_array_add (round, site->trial);
  return TRUE;
}

/* Returns FALSE if no member is left. */
static gboolean
choose_member (GPtrArray *round, SiteGroup *group)
{
  guint64 n = group->members->len;

  /* Every member has been offered once the fractions are finer than the members. */
  while (group->n_parts <= 4 * n)
    {
      guint nth = g_array_index (group->members, guint, n * group->part / group->n_parts);

      group->part += 2;
      if (group->part > group->n_parts)
        {
          group->part = 1;
          group->n_parts *= 2;
        }
      if (choose (round, group->series, nth))
        return TRUE;
    }
  return FALSE;
}

/* Only a node's first and last crashes tell whether it is needed at all times. */
static void
choose_outermost_crashes (GPtrArray *round, QuoWhatIfSeries *series)
{
  gboolean is_stuck = FALSE;

  quo_each (const QuoWhatIfSite, site, series->sites)
    is_stuck |= site->trial != NULL && site->trial->reasons != 0;
  if (!is_stuck)
    return;
  choose (round, series, 0);
  choose (round, series, series->sites->len - 1);
}

/* Beyond its ends, a series counts as unharmed. */
static void
find_gaps (GArray *gaps, QuoWhatIfSeries *series)
{
  QuoWhatIfHarm before = { QUO_WHAT_IF_UNHARMED };
  guint first = 0;

  for (guint i = 0; i <= series->sites->len; i++)
    {
      const QuoWhatIfSite *site = i < series->sites->len ? quo_what_if_site (series, i) : NULL;
      QuoWhatIfHarm harm = { QUO_WHAT_IF_UNHARMED };

      if (site != NULL && !site->is_reference)
        {
          if (site->trial == NULL)
            continue;
          harm = quo_what_if_series_harm (series, site->trial);
        }

      gboolean borders_on_mark = MAX (before.outcome, harm.outcome) >= QUO_WHAT_IF_STUCK;

      if (first < i && borders_on_mark && !quo_what_if_harm_equal (before, harm))
        {
          SiteGap gap
            = { series, (first + i) / 2,
                quo_what_if_site (series, i - 1)->to - quo_what_if_site (series, first)->from };

          g_array_append_val (gaps, gap);
        }
      before = harm;
      first = i + 1;
    }
}

static int
compare_gaps (gconstpointer one, gconstpointer other)
{
  const SiteGap *a = one, *b = other;

  return (a->width < b->width) - (a->width > b->width);
}

/**
 * quo_what_if_order_next_round:
 * @size: the round is larger only if more nodes have to be tested for being needed
 *
 * The trials of the previous round must have been judged, and their series reviewed.
 *
 * Returns: (transfer container): the new trials; none if every fault has been tried
 */
GPtrArray *
quo_what_if_order_next_round (QuoWhatIfOrder *self, guint size)
{
  GPtrArray *round = g_ptr_array_new ();
  g_autoptr (GArray) gaps = g_array_new (FALSE, FALSE, sizeof (SiteGap));

  quo_each_pointer (QuoWhatIfSeries, series, self->series)
    if (!quo_what_if_is_about_message (series->fault))
      find_gaps (gaps, series);
  g_array_sort (gaps, compare_gaps);

  quo_each_pointer (QuoWhatIfSeries, series, self->series)
    if (series->fault == QUO_WHAT_IF_CRASH)
      choose_outermost_crashes (round, series);
  quo_each (const SiteGap, gap, gaps)
    if (round->len < size / 2)
      choose (round, gap->series, gap->middle);
  while (round->len < size && !g_queue_is_empty (&self->groups))
    {
      SiteGroup *group = g_queue_pop_head (&self->groups);

      if (choose_member (round, group))
        g_queue_push_tail (&self->groups, group);
      else
        free_group (group);
    }
  return round;
}
