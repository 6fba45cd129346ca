/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Chooses the part of a long history that a picture shows if there is no violation to explain. */

#include "diagram/views/history/history-private.h"

/* A stretch is good enough with so many successful operations, and so many that overlap. */
#define SUCCESSES_WANTED 6
#define OVERLAPS_WANTED  2

/* Successes count most, then overlaps, and then a beginning that explains the values read. */
#define OVERLAP_SCORE 2
#define SUCCESS_SCORE (OVERLAP_SCORE * OVERLAPS_WANTED + 2)
#define SCORE_MAX     (SUCCESS_SCORE * SUCCESSES_WANTED + OVERLAP_SCORE * OVERLAPS_WANTED + 1)

static guint
score_stretch (const QuoHistoryFrame *frame, GArray *operations, guint first)
{
  const QuoOperations *o = frame->o;
  guint32 opening = g_array_index (operations, guint32, first), last_end = 0;
  guint n_successes = 0, n_overlaps = 0;

  for (guint nth = first; nth < MIN (first + QUO_HISTORY_FEW, operations->len); nth++)
    {
      guint32 i = g_array_index (operations, guint32, nth);

      if (o->outcome[i] != QUO_OUTCOME_OK)
        continue;
      n_successes++;
      n_overlaps += o->call[i] < last_end;
      last_end = MAX (last_end, o->end[i]);
    }
  return SUCCESS_SCORE * MIN (n_successes, SUCCESSES_WANTED)
         + OVERLAP_SCORE * MIN (n_overlaps, OVERLAPS_WANTED)
         + (o->outcome[opening] == QUO_OUTCOME_OK
            && (first == 0 || !quo_history_is_read (frame, opening)));
}

/* Drops the operations before the earliest of the best stretches. Returns its score. */
static guint
begin_at_best (const QuoHistoryFrame *frame, GArray *operations)
{
  guint best = 0, best_score = 0;

  for (guint first = 0; first < operations->len && best_score < SCORE_MAX; first++)
    {
      guint score = score_stretch (frame, operations, first);

      if (score > best_score)
        {
          best = first;
          best_score = score;
        }
    }
  g_array_remove_range (operations, 0, best);
  return best_score;
}

/**
 * quo_history_choose_stretch:
 * @operations: (element-type guint32): ascending
 *
 * Reduces @operations so that they begin with some that succeed and overlap. Failed operations
 * have no effect, so they are left out if every stretch has too many of them.
 *
 * Returns: whether failed operations were left out
 */
gboolean
quo_history_choose_stretch (const QuoHistoryFrame *frame, GArray *operations)
{
  g_autoptr (GArray) unrefused = g_array_new (FALSE, FALSE, sizeof (guint32));

  for (guint i = 0; i < operations->len; i++)
    if (frame->o->outcome[g_array_index (operations, guint32, i)] != QUO_OUTCOME_REFUSED)
      g_array_append_val (unrefused, g_array_index (operations, guint32, i));

  guint score = begin_at_best (frame, operations);

  if (score >= SUCCESS_SCORE * SUCCESSES_WANTED
      || begin_at_best (frame, unrefused) / SUCCESS_SCORE <= score / SUCCESS_SCORE)
    return FALSE;
  g_array_append_vals (g_array_set_size (operations, 0), unrefused->data, unrefused->len);
  return TRUE;
}
