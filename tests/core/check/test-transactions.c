/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Random small histories of transactions against the definitions of the levels: every
 * order of the transactions is tried. "--histories N" sets how many.
 */

#include "check/transactions/transactions.h"
#include "common/history.h"

#include "definitions.h"
#include "history/formats/reader.h"
#include "level-definitions.h"

#include <stdlib.h>
#include <string.h>

static guint n_histories = 3000;

static const QuoIsolation defined[] = {
  QUO_LEVEL_READ_UNCOMMITTED, QUO_LEVEL_SESSION_PL_1, QUO_LEVEL_SESSION_PL_2,
  QUO_LEVEL_READ_COMMITTED, QUO_LEVEL_READ_ATOMIC, QUO_LEVEL_SESSION_PREFIX,
  QUO_LEVEL_SNAPSHOT, QUO_LEVEL_SESSION_SNAPSHOT, QUO_LEVEL_SERIALIZABLE,
  QUO_LEVEL_SESSION_SERIALIZABLE, QUO_LEVEL_STRICT,
};

static QuoVerdictKind
find (QuoHistory   *history,
      QuoIsolation  level)
{
  QuoBudget budget = { 1000000, NULL };
  g_auto (QuoFinding) finding;

  quo_finding_init (&finding);
  quo_search_level (history, level, &budget, &finding);

  return finding.kind;
}

static void
test_definitions (void)
{
  g_autoptr (GRand) rand = g_rand_new_with_seed ((guint32) g_test_rand_int ());
  guint n_violated[QUO_N_LEVELS] = { 0 };

  for (guint i = 0; i < n_histories; i++)
    {
      g_autoptr (QuoHistory) history = random_transactions (rand);

      for (guint j = 0; j < G_N_ELEMENTS (defined); j++)
        {
          QuoVerdictKind expected = satisfies_level (history, defined[j])
                                      ? QUO_VERDICT_HOLDS : QUO_VERDICT_VIOLATED;
          QuoVerdictKind found = find (history, defined[j]);

          n_violated[defined[j]] += expected == QUO_VERDICT_VIOLATED;
          if (found != expected)
            {
              g_autofree char *text = quo_history_write (history);

              g_error ("history %u, level %u: found %s, expected %s\n%s", i, defined[j],
                       quo_verdict_ids[found], quo_verdict_ids[expected], text);
            }
        }
    }
  for (guint j = 0; j < G_N_ELEMENTS (defined); j++)
    {
      g_test_message ("level %u: %u of %u violated", defined[j], n_violated[defined[j]],
                      n_histories);
      g_assert_cmpuint (n_violated[defined[j]], >, n_histories / 50);
      g_assert_cmpuint (n_violated[defined[j]], <, n_histories * 9 / 10);
    }
}

/* Maps the values of registers to only @n_values, of which one is the initial value. */
static QuoHistory *
merge_values (QuoHistory *history,
              guint       n_values)
{
  const QuoOperations *o = quo_history_operations (history);
  const QuoParts *parts = quo_history_parts (history);
  QuoHistory *copy = quo_history_new_like (history);

  for (guint32 i = 0; i < o->n; i++)
    {
      quo_history_call (copy, &(QuoCall) { .process = o->process[i], .rank = o->call[i],
                                           .kind = QUO_OPERATION_TRANSACTION });
      for (guint32 k = o->first_part[i]; k < o->first_part[i] + o->n_parts[i]; k++)
        {
          QuoValue values[] = { parts->argument[k], parts->result[k] };

          for (guint j = 0; j < G_N_ELEMENTS (values); j++)
            if (values[j] != QUO_VALUE_NONE && values[j] != QUO_VALUE_UNKNOWN)
              {
                guint number = (guint) atoi (quo_history_text (history, values[j])) % n_values;

                values[j] = number == 0 ? QUO_VALUE_NONE
                                        : quo_history_intern (copy, (char[]) { 'a' + number, 0 });
              }
          quo_history_add_part (copy, parts->kind[k], parts->key[k], values[0], values[1]);
        }
      quo_history_return (copy, i, &(QuoReturn) { .outcome = o->outcome[i], .rank = o->end[i] });
    }

  return copy;
}

/* The definitions of the weaker levels need unique values. These levels still cannot be violated
 * by merging the values of a history that keeps them. */
static void
test_repeated_values (void)
{
  g_autoptr (GRand) rand = g_rand_new_with_seed ((guint32) g_test_rand_int ());
  guint counts[3] = { 0 };

  for (guint i = 0; i < n_histories; i++)
    {
      g_autoptr (QuoHistory) unique = random_transactions (rand);
      const QuoParts *parts = quo_history_parts (unique);
      gboolean has_lists = memchr (parts->kind, QUO_OPERATION_APPEND, parts->n) != NULL;

      for (guint32 k = 0; k < parts->n; k++)
        has_lists |= parts->result[k] != QUO_VALUE_UNKNOWN && (parts->result[k] & QUO_VALUE_LIST);
      if (has_lists)
        continue;

      g_autoptr (QuoHistory) history = merge_values (unique, 2 + i % 4);

      for (guint j = 0; j < G_N_ELEMENTS (defined); j++)
        {
          gboolean is_exact = defined[j] >= QUO_LEVEL_SESSION_PREFIX;
          gboolean holds = satisfies_level (is_exact ? history : unique, defined[j]);
          QuoVerdictKind found = find (history, defined[j]);

          counts[found] += is_exact;
          if (holds ? found == QUO_VERDICT_VIOLATED : is_exact && found == QUO_VERDICT_HOLDS)
            g_error ("level %u: found %s\n%s", defined[j], quo_verdict_ids[found],
                     quo_history_write (history));
        }
      for (guint j = QUO_MODEL_STRICT_SERIALIZABLE; j < QUO_N_MODELS; j++)
        {
          g_autoptr (QuoVerdict) verdict = quo_check (history, (QuoModel) j, NULL);

          /* A step that the explanation cannot find is printed as a question mark. */
          if (strchr (verdict->sentence, '?') != NULL)
            g_error ("%s\n%s", verdict->sentence, quo_history_write (history));
        }
    }
  g_test_message ("%u hold, %u violated, %u undecided", counts[QUO_VERDICT_HOLDS],
                  counts[QUO_VERDICT_VIOLATED], counts[QUO_VERDICT_UNDECIDED]);
  g_assert_cmpuint (counts[QUO_VERDICT_VIOLATED], >, counts[QUO_VERDICT_UNDECIDED] / 2);
  g_assert_cmpuint (counts[QUO_VERDICT_HOLDS], >, counts[QUO_VERDICT_UNDECIDED] * 4);
}

/* Each level with one that it implies, and the table of models. */
static void
test_implications (void)
{
  static const QuoIsolation implied[][2] = {
    { QUO_LEVEL_STRICT, QUO_LEVEL_SESSION_SERIALIZABLE },
    { QUO_LEVEL_SESSION_SERIALIZABLE, QUO_LEVEL_SESSION_SNAPSHOT },
    { QUO_LEVEL_SESSION_SERIALIZABLE, QUO_LEVEL_SERIALIZABLE },
    { QUO_LEVEL_SESSION_SNAPSHOT, QUO_LEVEL_SESSION_PREFIX },
    { QUO_LEVEL_SESSION_SNAPSHOT, QUO_LEVEL_SNAPSHOT },
    { QUO_LEVEL_SESSION_PREFIX, QUO_LEVEL_SESSION_CAUSAL },
    { QUO_LEVEL_SESSION_CAUSAL, QUO_LEVEL_SESSION_READ_ATOMIC },
    { QUO_LEVEL_SESSION_READ_ATOMIC, QUO_LEVEL_SESSION_READ_COMMITTED },
    { QUO_LEVEL_SESSION_PREFIX, QUO_LEVEL_READ_ATOMIC },
    { QUO_LEVEL_SESSION_READ_COMMITTED, QUO_LEVEL_SESSION_PL_2 },
  };
  g_autoptr (GRand) rand = g_rand_new_with_seed ((guint32) g_test_rand_int ());

  for (guint i = 0; i < n_histories; i++)
    {
      g_autoptr (QuoHistory) history = random_transactions (rand);
      QuoVerdictKind found[QUO_N_LEVELS];
      QuoVerdictKind of_model[QUO_N_MODELS] = { 0 };

      for (guint j = 0; j < QUO_N_LEVELS; j++)
        found[j] = find (history, (QuoIsolation) j);
      for (guint j = 0; j < G_N_ELEMENTS (implied); j++)
        if (found[implied[j][0]] == QUO_VERDICT_HOLDS)
          g_assert_cmpint (found[implied[j][1]], ==, QUO_VERDICT_HOLDS);
      /* The session level considers only the last writer of a list. */
      if (found[QUO_LEVEL_SESSION_READ_ATOMIC] == QUO_VERDICT_HOLDS
          && !memchr (quo_history_parts (history)->kind, QUO_OPERATION_APPEND,
                      quo_history_parts (history)->n))
        g_assert_cmpint (found[QUO_LEVEL_READ_ATOMIC], ==, QUO_VERDICT_HOLDS);

      for (guint j = QUO_MODEL_STRICT_SERIALIZABLE; j < QUO_N_MODELS; j++)
        {
          g_autoptr (QuoVerdict) verdict = quo_check (history, (QuoModel) j, NULL);

          of_model[j] = verdict->kind;
        }
      for (guint j = QUO_MODEL_STRICT_SERIALIZABLE; j < QUO_N_MODELS; j++)
        for (guint k = QUO_MODEL_STRICT_SERIALIZABLE; k < QUO_N_MODELS; k++)
          if (of_model[j] == QUO_VERDICT_HOLDS
              && quo_model_implies ((QuoModel) j, (QuoModel) k))
            g_assert_cmpint (of_model[k], ==, QUO_VERDICT_HOLDS);
    }
}

/* Whether @reader has read something that @writer wrote to the key. */
static gboolean
has_seen (QuoHistory *history,
          guint32     reader,
          guint32     writer,
          QuoValue    key)
{
  const QuoOperations *o = quo_history_operations (history);
  const QuoParts *parts = quo_history_parts (history);

  for (guint32 i = 0; i < o->n_parts[reader]; i++)
    for (guint32 j = 0; j < o->n_parts[writer]; j++)
      {
        guint32 read = o->first_part[reader] + i;
        guint32 write = o->first_part[writer] + j;
        QuoValue result = parts->result[read];
        const QuoValue *elements = &result;
        guint32 n = 1;

        if (parts->kind[read] != QUO_OPERATION_READ || parts->key[read] != key
            || parts->kind[write] == QUO_OPERATION_READ || parts->key[write] != key)
          continue;
        if ((result & QUO_VALUE_LIST) != 0 && result != QUO_VALUE_UNKNOWN)
          elements = quo_history_list (history, result, &n);
        for (guint32 k = 0; k < n; k++)
          if (elements[k] == parts->argument[write])
            return TRUE;
      }

  return FALSE;
}

static void
check_edge (QuoHistory    *history,
            const QuoEdge *edge)
{
  const QuoOperations *o = quo_history_operations (history);

  switch (edge->kind)
    {
    case QUO_EDGE_WR:
      g_assert_true (has_seen (history, edge->to, edge->from, edge->key));
      break;
    case QUO_EDGE_RW:
      g_assert_true (writes_key (history, edge->to, edge->key, G_MAXUINT32));
      break;
    case QUO_EDGE_WW:
      g_assert_true (writes_key (history, edge->from, edge->key, G_MAXUINT32));
      g_assert_true (writes_key (history, edge->to, edge->key, G_MAXUINT32));
      break;
    case QUO_EDGE_SESSION:
      g_assert_cmpuint (o->process[edge->from], ==, o->process[edge->to]);
      g_assert_cmpuint (edge->from, <, edge->to);
      break;
    case QUO_EDGE_REAL_TIME:
    default:
      g_assert_cmpuint (o->end[edge->from], <, o->call[edge->to]);
      break;
    }
}

static void
test_cycles (void)
{
  g_autoptr (GRand) rand = g_rand_new_with_seed ((guint32) g_test_rand_int ());
  guint n_cycles = 0;

  for (guint i = 0; i < n_histories; i++)
    {
      g_autoptr (QuoHistory) history = random_transactions (rand);

      for (guint j = QUO_MODEL_STRICT_SERIALIZABLE; j < QUO_N_MODELS; j++)
        {
          g_autoptr (QuoVerdict) verdict = quo_check (history, (QuoModel) j, NULL);

          if (verdict->kind != QUO_VERDICT_VIOLATED)
            continue;
          g_assert_nonnull (verdict->anomaly);
          g_assert_cmpstr (verdict->sentence, !=, "");
          g_assert_cmpuint (verdict->n_operations, >, 0);
          if (verdict->reason != QUO_REASON_CYCLE
              && verdict->reason != QUO_REASON_NO_ORDER)
            continue;
          n_cycles++;
          for (guint32 k = 0; k < verdict->n_edges; k++)
            {
              const QuoEdge *next = &verdict->edges[(k + 1) % verdict->n_edges];

              g_assert_cmpuint (verdict->edges[k].to, ==, next->from);
              check_edge (history, &verdict->edges[k]);
            }
        }
    }
  g_assert_cmpuint (n_cycles, >, n_histories / 10);
}

/* One after another, each reads a register and writes the next one. At @stale one reads
 * what had been replaced. */
static QuoHistory *
long_history (guint n,
              guint stale)
{
  g_autoptr (QuoNames) names = quo_names_new ();
  QuoHistory *history = quo_history_new (names);
  QuoValue keys[N_KEYS];
  QuoValue values[N_KEYS][2] = { { 0 } };

  quo_history_add_process (history, "p");
  for (guint i = 0; i < N_KEYS; i++)
    {
      char key[8];

      g_snprintf (key, sizeof key, "k%u", i);
      keys[i] = quo_names_intern (names, key);
    }
  for (guint i = 0; i < n; i++)
    {
      QuoCall call = { .kind = QUO_OPERATION_TRANSACTION, .rank = 2 * i,
                       .event = G_MAXUINT32 };
      QuoReturn result = { .rank = 2 * i + 1, .event = G_MAXUINT32 };
      guint from = i % N_KEYS;
      guint to = (i + 1) % N_KEYS;
      guint32 transaction = quo_history_call (history, &call);
      char value[16];

      g_snprintf (value, sizeof value, "%u", i + 1);
      quo_history_add_part (history, QUO_OPERATION_READ, keys[from], QUO_VALUE_NONE,
                            values[from][i == stale ? 1 : 0]);
      values[to][1] = values[to][0];
      values[to][0] = quo_names_intern (names, value);
      quo_history_add_part (history, QUO_OPERATION_WRITE, keys[to], values[to][0],
                            QUO_VALUE_UNKNOWN);
      quo_history_return (history, transaction, &result);
    }

  return history;
}

static void
test_long_history (void)
{
  g_autoptr (QuoHistory) right = long_history (20000, G_MAXUINT);
  g_autoptr (QuoHistory) wrong = long_history (20000, 15000);
  g_autoptr (QuoVerdict) held = quo_check (right, QUO_MODEL_STRICT_SERIALIZABLE, NULL);
  g_autoptr (QuoVerdict) violated = quo_check (wrong, QUO_MODEL_STRICT_SERIALIZABLE, NULL);

  g_assert_cmpint (held->kind, ==, QUO_VERDICT_HOLDS);
  g_assert_cmpint (violated->kind, ==, QUO_VERDICT_VIOLATED);
  g_assert_cmpuint (violated->operations[violated->n_operations - 1], ==, 15000);
}

/* Whatever the budget, a correct history is never violated, and some budget ends the search
 * after the known dependencies have been checked. */
static void
test_small_budgets (void)
{
  g_autoptr (QuoHistory) history = long_history (50, G_MAXUINT);
  QuoCheckOptions options = { 0 };
  guint n_without_anomaly = 0;

  for (options.n_steps_max = 1; options.n_steps_max < 400; options.n_steps_max++)
    {
      g_autoptr (QuoVerdict) verdict = quo_check (history, QUO_MODEL_SERIALIZABLE, &options);

      g_assert_cmpint (verdict->kind, !=, QUO_VERDICT_VIOLATED);
      n_without_anomaly += g_str_has_prefix (verdict->sentence, "No anomaly found");
    }
  g_assert_cmpuint (n_without_anomaly, >, 0);
}

/* Operations are transactions of one part each; judged by another algorithm. */
static void
test_single_operations (void)
{
  const HistoryShape shape = { .n_operations = 8, .n_processes = 3, .n_keys = 2,
                               .has_unknown = TRUE, .wrong = 0.2 };
  g_autoptr (GRand) rand = g_rand_new_with_seed ((guint32) g_test_rand_int ());
  guint n_violated = 0;

  for (guint i = 0; i < n_histories; i++)
    {
      g_autoptr (QuoHistory) history = random_history (rand, &shape);
      g_autoptr (QuoVerdict) one = quo_check (history, QUO_MODEL_LINEARIZABLE, NULL);
      g_autoptr (QuoVerdict) other = quo_check (history, QUO_MODEL_STRICT_SERIALIZABLE,
                                                NULL);

      if (other->kind == QUO_VERDICT_UNDECIDED)
        continue;
      n_violated += one->kind == QUO_VERDICT_VIOLATED;
      if (one->kind != other->kind)
        {
          g_autofree char *text = print_history (history);

          g_error ("linearizable: %s, strict serializable: %s\n%s",
                   quo_verdict_ids[one->kind], quo_verdict_ids[other->kind], text);
        }
    }
  g_assert_cmpuint (n_violated, >, n_histories / 20);
}

/* Three lost updates on three keys, and a key that is updated in turn between them. */
static void
test_several_anomalies (void)
{
  g_autoptr (GString) text = g_string_new (NULL);
  g_autoptr (QuoHistory) history = NULL;
  g_autoptr (QuoVerdict) first = NULL;
  g_autoptr (GPtrArray) more = NULL;
  guint blamed = 0;

  for (guint i = 0; i < 8; i++)
    for (guint k = 0; k < 2; k++)
      g_string_append_printf (
        text, "{:process %u :type %s :f :txn :value [[:r %u %s] [:w %u %u]]}\n", i,
        k == 0 ? ":invoke" : ":ok", i / 2, i == 3 && k == 1 ? "3" : "nil", i / 2, i + 1);
  history = history_read ("lost", text->str, text->len, NULL, NULL);
  first = quo_check (history, QUO_MODEL_SNAPSHOT_ISOLATION, NULL);
  more = quo_check_for_more (history, first, NULL, 10);
  g_assert_cmpuint (more->len, ==, 2);
  for (guint i = 0; i <= more->len; i++)
    {
      const QuoVerdict *verdict = i < more->len ? more->pdata[i] : first;

      for (guint32 k = 0; k < verdict->n_operations; k++)
        blamed |= 1u << verdict->operations[k];
    }
  g_assert_cmphex (blamed, ==, 0xf3);
}

int
main (int    argc,
      char **argv)
{
  g_test_init (&argc, &argv, NULL);
  if (argc == 3 && strcmp (argv[1], "--histories") == 0)
    n_histories = (guint) strtoul (argv[2], NULL, 10);

  g_test_add_func ("/core/check/transactions/levels-are-as-defined", test_definitions);
  g_test_add_func ("/core/check/transactions/repeated-values-get-no-wrong-verdict",
                   test_repeated_values);
  g_test_add_func ("/core/check/transactions/a-level-keeps-what-it-implies",
                   test_implications);
  g_test_add_func ("/core/check/transactions/each-arrow-of-a-cycle-is-there",
                   test_cycles);
  g_test_add_func ("/core/check/transactions/linearizable-is-strict-for-one-operation",
                   test_single_operations);

  g_test_add_func ("/core/check/transactions/one-stale-read-among-many-is-found",
                   test_long_history);
  g_test_add_func ("/core/check/transactions/an-unfinished-search-says-what-is-ruled-out",
                   test_small_budgets);
  g_test_add_func ("/core/check/transactions/each-of-several-anomalies-is-listed",
                   test_several_anomalies);

  return g_test_run ();
}
