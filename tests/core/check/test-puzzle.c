/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "common/history.h"
#include "history/classroom/classroom.h"
#include "history/formats/reader.h"
#include "registers.h"
#include "shorthand.h"

#include <string.h>

static gboolean
try_all_orders (QuoHistory *history, QuoModel model, QuoPuzzle *puzzle)
{
  const QuoOperations *o = quo_history_operations (history);
  QuoOperationOrder order, first = quo_puzzle_first_order (puzzle);
  gboolean has_accepted = FALSE;
  QuoJudgement judgement;
  guint unknown = 0;

  for (guint32 i = 0; i < o->n; i++)
    {
      gboolean is_update = o->kind[i] != QUO_OPERATION_READ && o->kind[i] != QUO_OPERATION_DIFFERS;
      gboolean is_optional = is_update && o->outcome[i] == QUO_OUTCOME_UNKNOWN;

      g_assert_cmpint (quo_order_find (&first, i) < first.n, ==,
                       is_optional || o->outcome[i] == QUO_OUTCOME_OK);
      unknown |= (guint) is_optional << i;
    }
  /* The first operation is also left out if that is not allowed. */
  unknown |= 1U << first.operations[0];
  for (guint nth = 0; nth_order (first, nth, &order); nth++)
    for (guint mask = 0; mask <= unknown; mask++)
      {
        if ((mask & ~unknown) != 0)
          continue;
        for (guint32 i = 0; i < o->n; i++)
          order.is_left_out[i] = (mask >> i & 1) != 0;

        gboolean is_accepted = quo_puzzle_judge (puzzle, &order, &judgement);

        g_assert_cmpint (is_accepted, ==,
                         keeps_constraints (history, model, &order)
                           && explains_results (history, &order));
        has_accepted |= is_accepted;
      }
  return has_accepted;
}

static void
some_order_is_accepted_iff_the_model_holds (void)
{
  guint counts[2][2] = { 0 };

  for (guint round = 0; round < 3000; round++)
    {
      g_autoptr (QuoHistory) history
        = random_registers (2 + round % 5, 1 + round % 3, 1 + round % 2);

      for (QuoModel model = QUO_MODEL_LINEARIZABLE; model <= QUO_MODEL_SEQUENTIAL; model++)
        {
          g_autoptr (GError) error = NULL;
          g_autoptr (QuoPuzzle) puzzle = quo_puzzle_new (history, model, &error);
          g_autoptr (QuoVerdict) verdict = quo_check (history, model, NULL);

          if (puzzle == NULL)
            {
              g_assert_nonnull (strstr (error->message, "every order fits"));
              continue;
            }

          gboolean holds = verdict->kind == QUO_VERDICT_HOLDS;
          QuoOperationOrder order = quo_puzzle_first_order (puzzle);

          g_assert_cmpint (try_all_orders (history, model, puzzle), ==, holds);
          counts[model][holds]++;
          for (guint n = 0; quo_puzzle_advance (puzzle, &order) != QUO_NO_OPERATION; n++)
            {
              g_assert_cmpuint (n / 2, <, order.n);
              g_assert_true (keeps_constraints (history, model, &order));
            }
          g_assert_cmpint (explains_results (history, &order), ==, holds);
        }
    }
  for (guint i = 0; i < 4; i++)
    g_assert_cmpuint (counts[i / 2][i % 2], >, 300);
}

static void
assert_refused (QuoHistory *taken, const char *reason)
{
  g_autoptr (QuoHistory) history = taken;
  g_autoptr (GError) error = NULL;

  g_assert_null (quo_puzzle_new (history, QUO_MODEL_LINEARIZABLE, &error));
  g_assert_error (error, QUO_PUZZLE_ERROR, QUO_PUZZLE_ERROR_UNSUITABLE);
  g_assert_nonnull (strstr (error->message, reason));
}

static void
other_histories_are_refused_with_a_reason (void)
{
  QuoHistory *untimed = history_from_shorthand ("write x 1; read x 1", NULL);

  quo_history_set_untimed (untimed);
  assert_refused (untimed, "real-time order");
  assert_refused (random_registers (17, 2, 1), "17 operations, and the limit is 16");
  assert_refused (history_from_shorthand ("read a 1, read b 1, read c 1, read d 1", NULL),
                  "4 keys");
  assert_refused (history_from_shorthand ("read x 1; read x 1; read x 1; read x 1; read x 1; "
                                          "read x 1; read x 1; read x 1; read x 1",
                                          NULL),
                  "9 clients");
  assert_refused (history_from_shorthand ("add x 1", NULL), "is not a read, write");
  assert_refused (history_from_shorthand ("write x 1", NULL), "every order fits");
}

/* Each client writes one key and then misses the other's write. */
static void
a_proof_has_its_cycle (void)
{
  static const QuoEdge cycle[] = { { 0, 1, QUO_EDGE_SESSION },
                                   { 1, 2, QUO_EDGE_RW },
                                   { 2, 3, QUO_EDGE_SESSION },
                                   { 3, 0, QUO_EDGE_RW } };
  g_autoptr (QuoHistory) history
    = history_from_shorthand ("write x 1, read y 0; write y 1, read x 0", "0");
  g_autoptr (QuoPuzzle) puzzle = quo_puzzle_new (history, QUO_MODEL_SEQUENTIAL, NULL);
  const QuoVerdict *verdict = quo_puzzle_verdict (puzzle);

  g_assert_cmpuint (verdict->n_edges, ==, G_N_ELEMENTS (cycle));
  for (guint i = 0; i < verdict->n_edges; i++)
    {
      g_assert_cmpuint (verdict->edges[i].to, ==, cycle[verdict->edges[i].from].to);
      g_assert_cmpint (verdict->edges[i].kind, ==, cycle[verdict->edges[i].from].kind);
    }
}

/* Process 2 continues the thread of process 0, whose write may come after both of its reads. */
static void
a_renumbered_process_does_not_follow_its_predecessor (void)
{
  static const char edn[]
    = "{:process 0 :type :invoke :f :write :value 1}{:process 1 :type :invoke :f :cas :value [7 8]}"
      "{:process 0 :type :info :f :write :value 1}{:process 1 :type :fail :f :cas :value [7 8]}"
      "{:process 2 :type :invoke :f :read :value nil}{:process 2 :type :ok :f :read :value nil}"
      "{:process 2 :type :invoke :f :write :value 2}{:process 2 :type :ok :f :write :value 2}"
      "{:process 1 :type :invoke :f :read :value nil}{:process 1 :type :ok :f :read :value 1}";
  g_autoptr (QuoHistory) history
    = history_read ("test", edn, strlen (edn), &(QuoReadingOptions){ 0 }, NULL);
  g_autoptr (QuoPuzzle) puzzle = quo_puzzle_new (history, QUO_MODEL_LINEARIZABLE, NULL);
  QuoOperationOrder order = quo_puzzle_first_order (puzzle);
  QuoJudgement judgement;

  g_assert_false (quo_puzzle_judge (puzzle, &order, &judgement));
  quo_order_move (&order, 0, quo_order_find (&order, 3));
  g_assert_true (quo_puzzle_judge (puzzle, &order, &judgement));
  order.is_left_out[0] = TRUE;
  g_assert_false (quo_puzzle_judge (puzzle, &order, &judgement));
  g_assert_cmpuint (judgement.first_wrong, ==, 4);
}

/* Returns the results of three processes that share two variables. */
static GString *
generate_exercise (GRand *chance)
{
  GString *text = g_string_new (NULL);
  int values[2] = { 0 };

  for (int i = 1; i <= 6; i++)
    {
      int process = g_rand_int_range (chance, 1, 4), key = g_rand_int_range (chance, 0, 2);
      gboolean writes = i < 6 && g_rand_boolean (chance);

      values[key] = writes ? i : values[key];
      g_string_append_printf (text, "P%d: %c(%c)%d\n", process, writes ? 'W' : 'R', "kl"[key],
                              values[key]);
    }
  g_string_replace (text, ")0", ")NIL", 0);
  return text;
}

static gboolean
is_allowed_but_wrong (QuoHistory *history, const QuoOperationOrder *order)
{
  return keeps_constraints (history, QUO_MODEL_SEQUENTIAL, order)
         && !explains_results (history, order);
}

static void
an_exercise_opens_unsolved_if_it_can (void)
{
  g_autoptr (GRand) chance = g_rand_new_with_seed (1);
  guint n_changed = 0;

  for (guint round = 0; round < 100; round++)
    {
      g_autoptr (GString) text = generate_exercise (chance);
      g_autoptr (QuoHistory) history = quo_classroom_read ("test", text, NULL, NULL);
      g_autoptr (QuoPuzzle) puzzle = quo_puzzle_new (history, QUO_MODEL_SEQUENTIAL, NULL);
      QuoOperationOrder order, first = quo_puzzle_first_order (puzzle);
      QuoOperationOrder opening = quo_puzzle_opening_order (puzzle);
      gboolean can_be_wrong = FALSE;

      for (guint nth = 0; nth_order (first, nth, &order); nth++)
        can_be_wrong |= is_allowed_but_wrong (history, &order);
      g_assert_true (keeps_constraints (history, QUO_MODEL_SEQUENTIAL, &opening));
      g_assert_cmpint (is_allowed_but_wrong (history, &opening), ==, can_be_wrong);
      if (is_allowed_but_wrong (history, &first))
        g_assert_cmpmem (&opening, sizeof opening, &first, sizeof first);
      else if (can_be_wrong)
        n_changed++;
    }
  g_assert_cmpuint (n_changed, >, 0);
}

static void
an_exercise_begins_column_by_column (void)
{
  static const char *const expected[] = { "R(x)2", "W(x)1", "R(x)1", "W(x)2" };
  g_autoptr (GString) text = g_string_new ("P1: R(x)2 R(x)1\nP2: W(x)1 W(x)2");
  g_autoptr (QuoHistory) history = quo_classroom_read ("test", text, NULL, NULL);
  g_autoptr (QuoPuzzle) puzzle = quo_puzzle_new (history, QUO_MODEL_SEQUENTIAL, NULL);
  QuoOperationOrder order = quo_puzzle_opening_order (puzzle);

  for (guint i = 0; i < G_N_ELEMENTS (expected); i++)
    {
      g_autofree char *name = quo_classroom_operation_text (history, order.operations[i]);

      g_assert_cmpstr (name, ==, expected[i]);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/check/puzzle/some-order-is-accepted-iff-the-model-holds",
                   some_order_is_accepted_iff_the_model_holds);
  g_test_add_func ("/core/check/puzzle/other-histories-are-refused-with-a-reason",
                   other_histories_are_refused_with_a_reason);
  g_test_add_func ("/core/check/puzzle/a-renumbered-process-does-not-follow-its-predecessor",
                   a_renumbered_process_does_not_follow_its_predecessor);
  g_test_add_func ("/core/check/puzzle/a-proof-has-its-cycle", a_proof_has_its_cycle);
  g_test_add_func ("/core/check/puzzle/an-exercise-opens-unsolved-if-it-can",
                   an_exercise_opens_unsolved_if_it_can);
  g_test_add_func ("/core/check/puzzle/an-exercise-begins-column-by-column",
                   an_exercise_begins_column_by_column);
  return g_test_run ();
}
