/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Linearizability of a list or a set that only grows, when no element is added twice.
 *
 * Each read must hold all that a shorter read holds, so the results alone put the
 * operations into stages. The history is linearizable unless an operation returns before
 * one of an earlier stage begins. A search would try every order of the open additions.
 */

#include "check/check-private.h"

#define NEVER_SEEN G_MAXUINT32

/* A read of k elements is at stage 2 k. An addition is at the odd stage before the
 * shortest result that has its element. */
typedef struct
{
  guint32 stage;
  guint32 operation;
} Staged;

static int
compare_stages (gconstpointer a,
                gconstpointer b)
{
  guint32 x = ((const Staged *) a)->stage;
  guint32 y = ((const Staged *) b)->stage;

  return (x > y) - (x < y);
}

/* Gives a stage to each addition that was read. @reads are sorted by their length.
 * Returns: FALSE when the results are not those of one growing object. */
static gboolean
stage_additions (QuoHistory     *history,
                 gboolean        is_list,
                 const GArray   *reads,
                 const QuoIndex *elements,
                 GArray         *additions)
{
  g_autofree guint32 *last_read = g_new0 (guint32, additions->len);
  guint32 n_seen = 0;

  for (guint32 i = 0; i < reads->len; i++)
    {
      guint32 n;
      const QuoValue *values = quo_elements_read (
        history, g_array_index (reads, Staged, i).operation, &n);

      for (guint32 k = 0; k < n; k++)
        {
          guint32 nth = quo_index_find (elements, values[k]);
          guint32 *stage;

          if (nth == QUO_NO_INDEX || last_read[nth] == i + 1)
            return FALSE;
          last_read[nth] = i + 1;
          stage = &g_array_index (additions, Staged, nth).stage;
          if (*stage == NEVER_SEEN)
            {
              *stage = is_list ? 2 * k + 1 : 2 * n - 1;
              n_seen++;
            }
          if (is_list && *stage != 2 * k + 1)
            return FALSE;
        }
      if (n_seen != n)
        return FALSE;
    }

  return TRUE;
}

/* The sort is stable, so the operations of one stage stay in the order of their calls. */
static gboolean
keeps_real_time (const QuoOperations *o,
                 GArray              *all)
{
  guint32 latest_call = 0;

  g_array_sort (all, compare_stages);
  for (guint32 i = 0; i < all->len; i++)
    {
      guint32 operation = g_array_index (all, Staged, i).operation;

      if (o->end[operation] < latest_call)
        return FALSE;
      latest_call = MAX (latest_call, o->call[operation]);
    }

  return TRUE;
}

/* @operations are those of one key, by the order of their calls and without refused ones.
 * Returns: FALSE when they are not those of a list or set that grows from empty. */
gboolean
quo_search_growing (QuoHistory    *history,
                    const guint32 *operations,
                    guint32        n,
                    QuoFinding    *finding)
{
  const QuoOperations *o = quo_history_operations (history);
  QuoObject object = n > 0 ? quo_history_object (history, o->key[operations[0]])
                           : QUO_OBJECT_REGISTER;
  gboolean is_list = object == QUO_OBJECT_LIST;
  g_autoptr (GArray) reads = NULL;
  g_autoptr (GArray) all = NULL;
  g_auto (QuoIndex) elements = { 0 };

  if ((!is_list && object != QUO_OBJECT_SET)
      || quo_history_own_initial (history, o->key[operations[0]]) != QUO_VALUE_NONE)
    return FALSE;

  reads = g_array_new (FALSE, FALSE, sizeof (Staged));
  all = g_array_new (FALSE, FALSE, sizeof (Staged));
  quo_index_init (&elements, n);
  for (guint32 i = 0; i < n; i++)
    {
      Staged staged = { NEVER_SEEN, operations[i] };
      QuoOperationKind kind = o->kind[operations[i]];

      if (kind == (is_list ? QUO_OPERATION_APPEND : QUO_OPERATION_ADD)
          && quo_index_add (&elements, o->argument[operations[i]]) == all->len)
        g_array_append_val (all, staged);
      else if (kind != QUO_OPERATION_READ)
        return FALSE;
      else if (o->result[operations[i]] != QUO_VALUE_UNKNOWN)
        {
          quo_elements_read (history, operations[i], &staged.stage);
          staged.stage *= 2;
          g_array_append_val (reads, staged);
        }
    }
  g_array_sort (reads, compare_stages);

  if (!stage_additions (history, is_list, reads, &elements, all)
      || !keeps_real_time (o, g_array_append_vals (all, reads->data, reads->len)))
    {
      quo_finding_violate (finding, QUO_REASON_NO_ORDER);
      g_array_append_vals (finding->core, operations, n);
      return TRUE;
    }
  finding->kind = QUO_VERDICT_HOLDS;
  for (guint32 i = 0; i < all->len; i++)
    {
      const Staged *staged = &g_array_index (all, Staged, i);

      if (staged->stage != NEVER_SEEN || o->outcome[staged->operation] == QUO_OUTCOME_OK)
        g_array_append_val (finding->order, staged->operation);
    }

  return TRUE;
}
