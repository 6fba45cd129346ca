/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The values that a counter can have when each of some amounts counts once or not at all. */

#include "check/sums.h"
#include "base/each.h"

/* After this many ranges have been merged, the gaps between the sums are given up. */
#define N_MERGED_MAX (1 << 24)

static int
compare_magnitudes (gconstpointer a, gconstpointer b)
{
  gint64 x = ABS (*(const gint64 *) a), y = ABS (*(const gint64 *) b);

  return (x > y) - (x < y);
}

/* Returns the union of @sums and their copy that is moved up by @step. */
static GArray *
spread (const GArray *sums, gint64 step)
{
  const QuoSumRange *ranges = (gconstpointer) sums->data;
  GArray *merged = g_array_new (FALSE, FALSE, sizeof (QuoSumRange));

  for (guint i = 0, k = 0; k < sums->len;)
    {
      gboolean is_moved = i == sums->len || ranges[k].low + step < ranges[i].low;
      QuoSumRange next = ranges[is_moved ? k++ : i++];
      QuoSumRange *last
        = merged->len > 0 ? &g_array_index (merged, QuoSumRange, merged->len - 1) : NULL;

      next.low += is_moved ? step : 0;
      next.high += is_moved ? step : 0;
      if (last != NULL && next.low <= last->high + 1)
        last->high = MAX (last->high, next.high);
      else
        g_array_append_val (merged, next);
    }

  return merged;
}

/* Sorts @amounts, an array of gint64 whose sums must not overflow. Unless the result is exact, it
 * also contains numbers that are not sums. */
GArray *
quo_subset_sums (gint64 base, GArray *amounts, gboolean *ret_is_exact)
{
  GArray *sums = g_array_new (FALSE, FALSE, sizeof (QuoSumRange));
  gsize n_merged = 0;
  gint64 high = base;

  quo_each (const gint64, amount, amounts)
    *(*amount < 0 ? &base : &high) += *amount;
  g_array_append_val (sums, ((QuoSumRange){ base, base }));
  g_array_sort (amounts, compare_magnitudes);
  for (guint i = 0; i < amounts->len && (n_merged += 2 * (gsize) sums->len) <= N_MERGED_MAX; i++)
    {
      g_autoptr (GArray) old = sums;

      sums = spread (old, ABS (g_array_index (amounts, gint64, i)));
    }
  *ret_is_exact = n_merged <= N_MERGED_MAX;
  if (!*ret_is_exact)
    g_array_index (g_array_set_size (sums, 1), QuoSumRange, 0).high = high;

  return sums;
}

/* What the @n @operations on one counter can have added to it in the end. */
GArray *
quo_counter_sums (QuoHistory *history, const guint32 *operations, guint32 n, gboolean *ret_is_exact)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autoptr (GArray) unknown = g_array_new (FALSE, FALSE, sizeof (gint64));
  gint64 certain = 0;

  for (guint32 i = 0; i < n; i++)
    {
      guint32 update = operations[i];
      gint64 amount;

      if (o->kind[update] == QUO_OPERATION_READ || o->kind[update] == QUO_OPERATION_DIFFERS)
        continue;
      amount = quo_counter_amount (history, update);
      if (o->outcome[update] == QUO_OUTCOME_OK)
        certain += amount;
      else if (o->outcome[update] == QUO_OUTCOME_UNKNOWN)
        g_array_append_val (unknown, amount);
    }

  return quo_subset_sums (certain, unknown, ret_is_exact);
}

gboolean
quo_sums_contain (const GArray *sums, gint64 value)
{
  guint low = 0, high = sums->len;

  while (low < high)
    {
      guint middle = low + (high - low) / 2;

      if (g_array_index (sums, QuoSumRange, middle).high < value)
        low = middle + 1;
      else
        high = middle;
    }

  return low < sums->len && g_array_index (sums, QuoSumRange, low).low <= value;
}
