/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Finds the needed nodes, merges the harmful trials into marks, and sorts those into rows. */

#include "explore/what-if-private.h"

#include "answer/observe/kinds.h"
#include "base/each.h"

static gboolean
is_decided (const QuoWhatIfSite *site)
{
  return site->trial != NULL && site->trial->outcome != QUO_WHAT_IF_UNDECIDED;
}

/* Takes the trials of a finished round into account. */
void
quo_what_if_series_review (QuoWhatIfSeries *self)
{
  guint shared = G_MAXUINT;

  if (self->fault != QUO_WHAT_IF_CRASH)
    return;
  quo_each (const QuoWhatIfSite, site, self->sites)
    if (is_decided (site))
      shared &= site->trial->reasons;
  self->shared = shared != G_MAXUINT ? shared : 0;
}

/* Returns the harm of @trial, apart from what every crash of its node does. */
QuoWhatIfHarm
quo_what_if_series_harm (const QuoWhatIfSeries *self, const QuoWhatIfTrial *trial)
{
  guint reasons = trial->reasons & ~self->shared;

  if (trial->outcome == QUO_WHAT_IF_WRONG)
    return trial->wrong;
  if (trial->outcome != QUO_WHAT_IF_STUCK)
    return (QuoWhatIfHarm){ trial->outcome };
  if ((reasons & ~QUO_STUCK_WRITES) == 0)
    return (QuoWhatIfHarm){ QUO_WHAT_IF_UNHARMED };

  QuoWhatIfHarm harm
    = (reasons & ~QUO_STUCK_PROBES) != 0 ? trial->stuck_work : trial->stuck_service;

  if (harm.title != NULL)
    return harm;
  return (QuoWhatIfHarm){ QUO_WHAT_IF_STUCK, NULL, quo_what_if_name_reasons (reasons) };
}

gboolean
quo_what_if_harm_equal (QuoWhatIfHarm one, QuoWhatIfHarm other)
{
  return one.outcome == other.outcome && g_strcmp0 (one.finding, other.finding) == 0
         && g_strcmp0 (one.title, other.title) == 0;
}

static gboolean
is_needed (const QuoWhatIfSeries *series)
{
  gboolean is_tried = FALSE;

  if ((series->shared & ~QUO_STUCK_WRITES) == 0)
    return FALSE;
  quo_each (const QuoWhatIfSite, site, series->sites)
    is_tried |= is_decided (site) && !site->is_reference;
  return is_tried && quo_what_if_site (series, 0)->trial != NULL
         && quo_what_if_site (series, series->sites->len - 1)->trial != NULL;
}

/* A node such as a lock server is needed until its work is done. Returns up to when all its tried
 * crashes get stuck like one that precedes its first message, or 0. */
static QuoTime
find_end_of_need (const QuoWhatIfSeries *series)
{
  gboolean has_crashes = series->fault == QUO_WHAT_IF_CRASH && series->sites->len > 0;
  const QuoWhatIfTrial *first = has_crashes ? quo_what_if_site (series, 0)->trial : NULL;
  QuoTime end = 0;

  if (first == NULL || first->variant.detail != NULL)
    return 0;
  quo_each (const QuoWhatIfSite, site, series->sites)
    {
      if (site->trial == NULL)
        continue;

      gboolean is_stuck
        = quo_what_if_series_harm (series, site->trial).outcome == QUO_WHAT_IF_STUCK;

      if (!is_stuck || (site->trial->reasons & ~first->reasons) != 0)
        break;
      end = site->to;
    }
  return end;
}

static void
choose_lead (QuoWhatIfMark *mark)
{
  QuoTime middle = mark->from + (mark->to - mark->from) / 2;

  quo_each_pointer (const QuoWhatIfVariant, variant, mark->variants)
    if (mark->lead == NULL || mark->lead->to < middle)
      mark->lead = variant;
}

static void
count_site (QuoWhatIf *self, QuoWhatIfFault fault, const QuoWhatIfSite *site)
{
  self->n_possible[fault]++;
  self->n_tried[fault] += site->trial != NULL;
  self->n_undecided[fault] += site->trial != NULL && !is_decided (site);
}

/* A mark passes over untried intervals, but not over a time in which its node is down. */
static void
add_marks_of_series (QuoWhatIf *self, const QuoWhatIfSeries *series)
{
  gboolean is_message = quo_what_if_is_about_message (series->fault);
  QuoWhatIfMark *open = NULL;
  guint first = 0;

  for (guint i = 0; i < series->sites->len; i++)
    {
      const QuoWhatIfSite *site = quo_what_if_site (series, i);

      if (site->is_reference)
        continue;
      count_site (self, series->fault, site);
      if (is_message || (i > 0 && quo_what_if_site (series, i - 1)->to != site->from))
        open = NULL;
      if (site->trial == NULL)
        continue;

      QuoWhatIfHarm harm = quo_what_if_series_harm (series, site->trial);

      if (open != NULL && !quo_what_if_harm_equal (open->harm, harm))
        open = NULL;
      if (harm.outcome < QUO_WHAT_IF_STUCK)
        continue;
      if (open == NULL)
        {
          QuoWhatIfMark mark = { harm, g_ptr_array_new (), .from = site->from };

          g_array_append_val (self->marks, mark);
          open = &g_array_index (self->marks, QuoWhatIfMark, self->marks->len - 1);
          first = i;
        }
      g_ptr_array_add (self->trials, g_atomic_rc_box_acquire (site->trial));
      g_ptr_array_add (open->variants, &site->trial->variant);
      open->to = site->to;
      open->n_intervals = i - first + 1;
    }
}

/* Returns the node whose row has @mark, or G_MAXUINT for that of messages. */
static guint
row_node (const QuoWhatIfMark *mark)
{
  return quo_what_if_is_about_message (mark->lead->fault) ? G_MAXUINT : mark->lead->node;
}

/* Returns the further fault whose row has @mark, or QUO_WHAT_IF_CRASH for all other faults. */
static QuoWhatIfFault
row_fault (const QuoWhatIfMark *mark)
{
  return quo_what_if_is_further (mark->lead->fault) ? mark->lead->fault : QUO_WHAT_IF_CRASH;
}

/* A split brain has one row, whether or not a client has noticed it. */
static QuoWhatIfHarm
row_harm (const QuoWhatIfMark *mark)
{
  QuoWhatIfHarm harm = mark->harm;

  if (g_strcmp0 (harm.finding, quo_kind_two_primaries.id) == 0)
    harm.finding = quo_kind_two_leaders.id;
  return harm;
}

static gboolean
share_harm (const QuoWhatIfMark *a, const QuoWhatIfMark *b)
{
  return row_fault (a) == row_fault (b) && quo_what_if_harm_equal (row_harm (a), row_harm (b));
}

/* Both marks have the simplest fault of their node. */
static gboolean
differ_only_by_node (const QuoWhatIfMark *a, const QuoWhatIfMark *b)
{
  return share_harm (a, b) && a->lead->fault == b->lead->fault && a->lead->jump == b->lead->jump;
}

/* Gives the marks that ask for a row the same number if they have the same harm. The numbers follow
 * the order of the series, which does not depend on the language. */
static void
number_harms (GArray *marks)
{
  g_autoptr (GPtrArray) firsts = g_ptr_array_new ();

  quo_each (QuoWhatIfMark, mark, marks)
    {
      guint nth = 0;

      if (mark->row == 0)
        continue;
      while (nth < firsts->len && !share_harm (firsts->pdata[nth], mark))
        nth++;
      if (nth == firsts->len)
        g_ptr_array_add (firsts, mark);
      mark->row = nth + 1;
    }
}

#define COMPARE(a, b) (((a) > (b)) - ((a) < (b)))

/* The marks have the numbers of their harms. */
static int
compare_marks (gconstpointer one, gconstpointer other)
{
  const QuoWhatIfMark *a = one, *b = other;
  const int orders[] = {
    COMPARE (a->row == 0, b->row == 0),
    COMPARE (quo_what_if_is_further (a->lead->fault), quo_what_if_is_further (b->lead->fault)),
    COMPARE (b->harm.outcome, a->harm.outcome),
    COMPARE (row_fault (a), row_fault (b)),
    COMPARE (row_node (a), row_node (b)),
    g_strcmp0 (row_harm (a).finding, row_harm (b).finding),
    COMPARE (a->row, b->row),
    COMPARE (a->lead->fault, b->lead->fault),
    g_strcmp0 (a->harm.finding, b->harm.finding),
    COMPARE (b->to - b->from, a->to - a->from),
  };

  for (guint i = 0; i < G_N_ELEMENTS (orders); i++)
    if (orders[i] != 0)
      return orders[i];
  return 0;
}

/* The marks are sorted, so those of one node and one harm are adjacent, and the simplest is first. */
static void
number_rows (GArray *marks)
{
  g_autoptr (GPtrArray) firsts = g_ptr_array_new ();
  const QuoWhatIfMark *simplest = NULL;

  quo_each (QuoWhatIfMark, mark, marks)
    {
      guint nth = 0;

      if (mark->row == 0)
        break;
      if (simplest == NULL || row_node (simplest) != row_node (mark)
          || !share_harm (simplest, mark))
        simplest = mark;
      while (nth < firsts->len && !differ_only_by_node (firsts->pdata[nth], simplest))
        nth++;
      if (nth == firsts->len)
        g_ptr_array_add (firsts, mark);
      mark->row = nth + 1;
    }
}

static int
compare_rows (gconstpointer one, gconstpointer other)
{
  const QuoWhatIfMark *a = one, *b = other;

  return a->row == 0 || b->row == 0 ? COMPARE (a->row == 0, b->row == 0) : COMPARE (a->row, b->row);
}

static void
add_rows (QuoWhatIf *self)
{
  number_harms (self->marks);
  g_array_sort (self->marks, compare_marks);
  number_rows (self->marks);
  /* The sort is stable. */
  g_array_sort (self->marks, compare_rows);
  quo_each (QuoWhatIfMark, mark, self->marks)
    {
      if (mark->row == 0)
        break;
      if (mark->row > self->rows->len)
        {
          QuoWhatIfRow row = { mark };

          g_array_append_val (self->rows, row);
        }
      g_assert (mark->row == self->rows->len);
      g_array_index (self->rows, QuoWhatIfRow, mark->row - 1).n_marks++;
    }
}

static void
add_disruption (QuoWhatIf *self, const QuoWhatIfSeries *series)
{
  quo_each (const QuoWhatIfSite, site, series->sites)
    if (site->trial != NULL && site->trial->is_disruptive)
      {
        if (self->disruption == NULL)
          self->disruption = &site->trial->variant;
        g_ptr_array_add (self->trials, g_atomic_rc_box_acquire (site->trial));
        g_array_append_vals (self->disruptive, &series->node, 1);
        return;
      }
}

/**
 * quo_what_if_add_marks:
 * @series: (element-type QuoWhatIfSeries): reviewed, and with every trial judged
 *
 * Fills in the marks, the rows, the lists of nodes and the counts of the empty @self, without texts.
 *
 * Returns: the reasons that all needed nodes have in common
 */
guint
quo_what_if_add_marks (QuoWhatIf *self, const GArray *series)
{
  guint needed_for = G_MAXUINT;

  g_assert (self->marks->len == 0);
  quo_each (const QuoWhatIfSeries, each, series)
    {
      guint n_earlier = self->marks->len;
      QuoTime end_of_need = find_end_of_need (each);

      add_marks_of_series (self, each);
      add_disruption (self, each);
      for (guint i = n_earlier; i < self->marks->len; i++)
        {
          QuoWhatIfMark *mark = &g_array_index (self->marks, QuoWhatIfMark, i);

          choose_lead (mark);
          /* Any number but 0 asks for a row. */
          mark->row = end_of_need == 0 || mark->to > end_of_need;
        }
      if (!is_needed (each))
        continue;
      g_array_append_vals (self->needed, &each->node, 1);
      needed_for &= each->shared;
    }
  add_rows (self);
  return needed_for;
}
