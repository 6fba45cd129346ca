/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Each search for a linearization on its own, against the definition and against the others. */

#include "check/search/linearizable.h"

#include "definitions.h"

#include <string.h>

static QuoVerdictKind
search (QuoObjectSearch method, QuoHistory *history, QuoFinding *finding)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autofree guint32 *operations = g_new (guint32, o->n + 1);
  QuoBudget budget = { G_MAXUINT32, NULL };
  guint32 n = 0;

  for (guint32 i = 0; i < o->n; i++)
    if (o->outcome[i] != QUO_OUTCOME_REFUSED
        && (o->kind[i] != QUO_OPERATION_READ || o->result[i] != QUO_VALUE_UNKNOWN))
      operations[n++] = i;
  quo_finding_init (finding);
  method (history, operations, n, &budget, finding);

  return finding->kind;
}

/* Replays @order on a register. */
static void
assert_witness (QuoHistory *history, const GArray *order)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autofree gboolean *is_listed = g_new0 (gboolean, o->n);
  QuoValue value = quo_history_initial (history, o->key[0]);
  guint32 last_call = 0;

  for (guint k = 0; k < order->len; k++)
    {
      guint32 i = g_array_index (order, guint32, k);

      g_assert_false (is_listed[i]);
      is_listed[i] = TRUE;
      g_assert_cmpuint (o->end[i], >=, last_call);
      last_call = MAX (last_call, o->call[i]);
      if (o->kind[i] == QUO_OPERATION_READ)
        g_assert_cmpuint (o->result[i], ==, value);
      if (o->kind[i] == QUO_OPERATION_CAS)
        g_assert_cmpuint (o->expected[i], ==, value);
      if (o->kind[i] == QUO_OPERATION_DIFFERS)
        g_assert_cmpuint (o->expected[i], !=, value);
      if (quo_replaces_value (o, i))
        value = o->argument[i];
    }
  for (guint32 i = 0; i < o->n; i++)
    g_assert_true (is_listed[i] || o->outcome[i] != QUO_OUTCOME_OK);
}

static void
test_registers (void)
{
  g_autoptr (GRand) rand = g_rand_new_with_seed ((guint32) g_test_rand_int ());
  guint n_histories = g_test_thorough () ? 100000 : 4000;
  guint n_violated = 0, n_refuted = 0;

  for (guint i = 0; i < n_histories; i++)
    {
      const HistoryShape shape = { 5 + i % 5, 2 + i % 3, 1, i % 2 == 0, i % 7 != 0, TRUE, 0.3 };
      g_autoptr (QuoHistory) history = random_history (rand, &shape);
      QuoVerdictKind expected = is_by_definition (history, QUO_MODEL_LINEARIZABLE)
                                  ? QUO_VERDICT_HOLDS
                                  : QUO_VERDICT_VIOLATED;
      g_auto (QuoFinding) deep = { 0 };
      g_auto (QuoFinding) broad = { 0 };
      g_auto (QuoFinding) relaxed = { 0 };

      g_assert_cmpint (search (quo_search_depth_first, history, &deep), ==, expected);
      g_assert_cmpint (search (quo_search_just_in_time, history, &broad), ==, expected);
      g_assert_cmpuint (deep.core->len, ==, broad.core->len);
      if (search (quo_refute_depth_first, history, &relaxed) != QUO_VERDICT_UNDECIDED)
        {
          g_assert_cmpint (relaxed.kind, ==, QUO_VERDICT_VIOLATED);
          g_assert_cmpint (expected, ==, QUO_VERDICT_VIOLATED);
          n_refuted++;
        }
      if (expected == QUO_VERDICT_HOLDS)
        assert_witness (history, deep.order);
      n_violated += expected == QUO_VERDICT_VIOLATED;
    }
  g_assert_cmpuint (n_violated, >, n_histories / 20);
  g_assert_cmpuint (n_violated, <, n_histories * 9 / 10);
  g_assert_cmpuint (n_refuted, >, 0);
}

/* Small budgets leave some keys undecided, which is where scheduling could show. */
static void
test_threads (void)
{
  const HistoryShape shape = { N_MAX, 3, 2, TRUE, TRUE, TRUE, 0.2 };
  g_autoptr (GRand) rand = g_rand_new_with_seed ((guint32) g_test_rand_int ());

  for (guint i = 0; i < 200; i++)
    {
      g_autoptr (QuoHistory) history = random_history (rand, &shape);
      g_autoptr (QuoVerdict) one = NULL;
      g_autoptr (QuoVerdict) many = NULL;
      QuoCheckOptions options = { .n_steps_max = 1 + i, .n_threads = 1 };

      one = quo_check (history, QUO_MODEL_LINEARIZABLE, &options);
      options.n_threads = 2;
      many = quo_check (history, QUO_MODEL_LINEARIZABLE, &options);
      g_assert_cmpint (one->kind, ==, many->kind);
      g_assert_cmpstr (one->sentence, ==, many->sentence);
      g_assert_cmpmem (one->order, one->n_order * sizeof (guint32), many->order,
                       many->n_order * sizeof (guint32));
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/check/searches/each-agrees-with-the-definition", test_registers);
  g_test_add_func ("/core/check/searches/threads-do-not-change-the-result", test_threads);

  return g_test_run ();
}
