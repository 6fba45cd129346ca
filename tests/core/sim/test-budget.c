/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "sim/budget.h"

#define N_THREADS 4
#define N_RUNS    20
#define MIB       ((gsize) 1 << 20)
#define LIMIT_MIB 64

typedef struct
{
  QuoBudget *budget;
  gint used_mib;  /* atomic */
  gint n_arrived; /* atomic */
} Shared;

/* Each run grows to the whole limit, and charges every mebibyte before it takes it. */
static gpointer
grow_to_the_limit (gpointer data)
{
  Shared *shared = data;

  for (guint run = 0; run < N_RUNS; run++)
    {
      quo_budget_enter (shared->budget);
      for (guint size = 1; size <= LIMIT_MIB; size++)
        {
          quo_budget_charge (size * MIB, LIMIT_MIB * MIB);
          g_assert_cmpint (g_atomic_int_add (&shared->used_mib, 1), <, LIMIT_MIB * 5 / 4);
          if (size % 16 == 0)
            g_thread_yield ();
        }
      g_atomic_int_add (&shared->used_mib, -LIMIT_MIB);
      quo_budget_leave ();
    }

  return NULL;
}

/* This returns only if all threads are inside the budget at the same time. */
static gpointer
meet (gpointer data)
{
  Shared *shared = data;

  quo_budget_enter (shared->budget);
  quo_budget_charge (LIMIT_MIB * MIB / 4 / N_THREADS, LIMIT_MIB * MIB);
  g_atomic_int_inc (&shared->n_arrived);
  while (g_atomic_int_get (&shared->n_arrived) < N_THREADS)
    g_thread_yield ();
  quo_budget_leave ();

  return NULL;
}

static void
run_threads (GThreadFunc func)
{
  g_autoptr (QuoBudget) budget = quo_budget_new ();
  Shared shared = { budget };
  GThread *threads[N_THREADS];

  for (guint i = 0; i < N_THREADS; i++)
    threads[i] = g_thread_new ("budget", func, &shared);
  for (guint i = 0; i < N_THREADS; i++)
    g_thread_join (threads[i]);
}

static void
test_large_runs (void)
{
  run_threads (grow_to_the_limit);
}

static void
test_small_runs (void)
{
  run_threads (meet);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/sim/budget/large-runs-share-the-limit", test_large_runs);
  g_test_add_func ("/core/sim/budget/small-runs-do-not-wait", test_small_runs);

  return g_test_run ();
}
