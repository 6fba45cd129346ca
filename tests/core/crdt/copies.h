/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Copies and compares the states of replicas. */

#include "crdt/counter.h"
#include "crdt/dotted.h"

static inline QuoCounter *
counter_copy (const QuoCounter *counter)
{
  QuoCounter *copy = quo_counter_new ();

  for (guint i = 0; i < quo_counter_n (counter); i++)
    quo_counter_set (copy, quo_counter_nth (counter, i));
  return copy;
}

static inline gboolean
counter_equal (const QuoCounter *a, const QuoCounter *b)
{
  if (quo_counter_n (a) != quo_counter_n (b))
    return FALSE;
  for (guint i = 0; i < quo_counter_n (a); i++)
    {
      const QuoCount *x = quo_counter_nth (a, i), *y = quo_counter_nth (b, i);

      if (x->replica != y->replica || x->up != y->up || x->down != y->down)
        return FALSE;
    }
  return TRUE;
}

static inline QuoDotStore *
dot_store_copy (const QuoDotStore *store)
{
  QuoDotStore *copy = quo_dot_store_new ();

  g_assert_true (quo_dot_store_merge (copy, store, NULL));
  g_assert_true (quo_dot_store_equal (copy, store));
  return copy;
}
