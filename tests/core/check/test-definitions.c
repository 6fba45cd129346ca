/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Each checker against the definition of its model, on random small histories:
 * --histories=N of each shape, 2000 unless told.
 */

#include "../../common/sample.h"
#include "definitions.h"

#include <stdlib.h>
#include <string.h>

static guint n_histories;

static const HistoryShape shapes[] = {
  { 6, 3, 1, FALSE, FALSE, FALSE, 0.5 },
  { 7, 3, 2, FALSE, TRUE, FALSE, 0.7 },
  { 6, 3, 1, TRUE, TRUE, TRUE, 0.3 },
  { 6, 2, 2, TRUE, TRUE, FALSE, 0.7 },
  { 8, 4, 3, FALSE, TRUE, FALSE, 0.7 },
  { 8, 2, 2, FALSE, FALSE, FALSE, 0.9 },
  { 8, 2, 1, FALSE, TRUE, FALSE, 0.9 },
};

/* The order must be one of all that happened, and explain it. */
static gboolean
is_proven (QuoHistory       *history,
           const QuoVerdict *verdict,
           gboolean          is_real_time)
{
  const QuoOperations *o = quo_history_operations (history);
  QuoValue keys[N_MAX] = { 0 };
  QuoValue values[N_MAX] = { 0 };
  guint32 done = 0;

  for (guint32 i = 0; i < verdict->n_order; i++)
    {
      guint32 operation = verdict->order[i];
      guint key = 0;

      while (keys[key] != 0 && keys[key] != o->key[operation])
        key++;
      keys[key] = o->key[operation];
      if ((done & (1u << operation)) != 0
          || (o->kind[operation] == QUO_OPERATION_READ
              && o->result[operation] != QUO_VALUE_UNKNOWN
              && o->result[operation] != values[key])
          || (o->kind[operation] == QUO_OPERATION_CAS
              && o->expected[operation] != values[key]))
        return FALSE;
      for (guint32 j = i + 1; j < verdict->n_order; j++)
        if (is_real_time ? o->end[verdict->order[j]] < o->call[operation]
                         : o->process[operation] == o->process[verdict->order[j]]
                             && verdict->order[j] < operation
                             && o->outcome[verdict->order[j]] == QUO_OUTCOME_OK)
          return FALSE;
      if (o->kind[operation] != QUO_OPERATION_READ)
        values[key] = o->argument[operation];
      done |= 1u << operation;
    }
  for (guint32 i = 0; i < o->n; i++)
    if (o->outcome[i] == QUO_OUTCOME_OK && (done & (1u << i)) == 0)
      return FALSE;

  return TRUE;
}

/* Without one of its operations, and what depends on the value, the rest is good. */
static gboolean
is_minimal (QuoHistory       *history,
            const QuoVerdict *verdict)
{
  const QuoOperations *o = quo_history_operations (history);

  for (guint32 i = 0; i < verdict->n_operations; i++)
    {
      gboolean is_out[N_MAX] = { 0 };
      guint32 left[N_MAX];
      guint32 n = 0;
      g_autoptr (QuoHistory) rest = NULL;

      is_out[i] = TRUE;
      for (guint round = 0; round < N_MAX; round++)
        for (guint32 j = 0; j < verdict->n_operations; j++)
          for (guint32 k = 0; k < verdict->n_operations; k++)
            {
              guint32 a = verdict->operations[j];
              guint32 b = verdict->operations[k];

              if (is_out[j] && o->kind[a] != QUO_OPERATION_READ
                  && o->key[a] == o->key[b]
                  && ((o->kind[b] == QUO_OPERATION_READ
                       && o->result[b] == o->argument[a])
                      || (o->kind[b] == QUO_OPERATION_CAS
                          && o->expected[b] == o->argument[a])))
                is_out[k] = TRUE;
            }
      for (guint32 j = 0; j < verdict->n_operations; j++)
        if (!is_out[j])
          left[n++] = verdict->operations[j];
      rest = quo_history_select (history, left, n);
      if (!is_by_definition (rest, verdict->model))
        return FALSE;
    }

  return TRUE;
}

static gboolean
has_equal_values (QuoHistory *history)
{
  const QuoOperations *o = quo_history_operations (history);

  for (guint32 i = 0; i < o->n; i++)
    for (guint32 j = 0; j < i; j++)
      if (o->kind[i] != QUO_OPERATION_READ && o->kind[j] != QUO_OPERATION_READ
          && o->key[i] == o->key[j] && o->argument[i] == o->argument[j])
        return TRUE;

  return FALSE;
}

/* The same history, where each write has a value of its own.
 * @writers: for each operation the one whose value it found, or -1 for no change */
static QuoHistory *
make_unique (QuoHistory *history,
             const int  *writers)
{
  const QuoOperations *o = quo_history_operations (history);
  QuoHistory *unique = quo_history_new_like (history);
  QuoValue values[N_MAX];

  for (guint32 i = 0; i < o->n; i++)
    values[i] = quo_names_intern (quo_history_names (unique),
                                  (char[]) { 'w', (char) ('a' + i), 0 });
  for (guint32 i = 0; i < o->n; i++)
    {
      QuoCall call = { o->process[i], o->kind[i], o->key[i], values[i], o->expected[i],
                       o->call[i], o->called_at[i], G_MAXUINT32 };
      QuoReturn end = { o->outcome[i], o->result[i], o->end[i], o->returned_at[i],
                        G_MAXUINT32 };

      if (writers[i] >= 0 && o->kind[i] == QUO_OPERATION_READ)
        end.result = values[writers[i]];
      else if (writers[i] >= 0)
        call.expected = values[writers[i]];
      quo_history_return (unique, quo_history_call (unique, &call), &end);
    }

  return unique;
}

/* Equal values do not say who wrote them, so every choice of writers is tried. */
static gboolean
is_kept_by_some_writers (QuoHistory *history,
                         QuoModel    model,
                         int        *writers,
                         guint32     i)
{
  const QuoOperations *o = quo_history_operations (history);

  if (i == o->n)
    {
      g_autoptr (QuoHistory) unique = make_unique (history, writers);

      return is_by_definition (unique, model);
    }
  for (int w = -1; w < (int) o->n; w++)
    {
      QuoValue found = o->kind[i] == QUO_OPERATION_READ ? o->result[i] : o->expected[i];

      writers[i] = w;
      if ((w < 0 || (o->kind[w] != QUO_OPERATION_READ && o->key[w] == o->key[i]
                     && o->argument[w] == found))
          && is_kept_by_some_writers (history, model, writers, i + 1))
        return TRUE;
    }

  return FALSE;
}

static void
check_model (QuoModel model,
             gboolean is_real_time)
{
  guint n_violated = 0;
  guint n_all = 0;

  for (guint s = 0; s < G_N_ELEMENTS (shapes); s++)
    for (guint seed = 0; seed < n_histories; seed++)
      {
        g_autoptr (GRand) rand = g_rand_new_with_seed (seed * 16 + s);
        g_autoptr (QuoHistory) history = random_history (rand, &shapes[s]);
        g_autoptr (QuoVerdict) verdict = quo_check (history, model, NULL);
        gboolean is_good = is_by_definition (history, model);
        gboolean is_right = verdict->kind == (is_good ? QUO_VERDICT_HOLDS
                                                      : QUO_VERDICT_VIOLATED);

        if (model != QUO_MODEL_LINEARIZABLE && model != QUO_MODEL_SEQUENTIAL
            && has_equal_values (history))
          {
            is_good = is_kept_by_some_writers (history, model, (int[N_MAX]) { 0 }, 0);
            if (verdict->kind != (is_good ? QUO_VERDICT_VIOLATED : QUO_VERDICT_HOLDS))
              continue;
            is_right = FALSE;
          }
        if (is_right && is_good && verdict->order != NULL)
          is_right = is_proven (history, verdict, is_real_time);
        if (is_right && !is_good)
          {
            g_autoptr (QuoHistory) part = quo_history_select (
              history, verdict->operations, verdict->n_operations);

            is_right = !is_by_definition (part, model)
                       && is_minimal (history, verdict);
          }
        if (!is_right)
          {
            g_autofree char *text = print_history (history);

            g_test_message ("shape %u, seed %u: %s, by definition it %s (%s)\n%s",
                            s, seed, quo_verdict_ids[verdict->kind],
                            is_good ? "holds" : "is violated", verdict->sentence,
                            text);
            g_test_fail ();
            return;
          }
        n_all++;
        n_violated += !is_good;
      }

  g_test_message ("%u of %u violated", n_violated, n_all);
  g_assert_cmpuint (n_violated, >, n_all / 25);
  g_assert_cmpuint (n_violated, <, n_all - n_all / 10);
}

static void
test_linearizable_is_what_an_order_in_real_time_explains (void)
{
  check_model (QUO_MODEL_LINEARIZABLE, TRUE);
}

static void
test_by_definition (gconstpointer data)
{
  check_model ((QuoModel) GPOINTER_TO_INT (data), FALSE);
}

/* A history that keeps a model keeps all that the model implies. */
static void
test_implications (void)
{
  guint n_broken[QUO_N_MODELS] = { 0 };

  for (guint s = 0; s < G_N_ELEMENTS (shapes); s++)
    for (guint seed = 0; seed < n_histories; seed++)
      {
        g_autoptr (GRand) rand = g_rand_new_with_seed (seed * 16 + s);
        g_autoptr (QuoHistory) history = random_history (rand, &shapes[s]);
        QuoVerdictKind kinds[QUO_N_MODELS];
        QuoCheckOptions options;

        /* Times are ranks here. */
        quo_check_options_init (&options);
        options.explains = FALSE;
        options.staleness = 3;
        options.quiet = 1;
        for (guint i = 0; i < QUO_N_MODELS; i++)
          {
            g_autoptr (QuoVerdict) verdict = quo_check (history, (QuoModel) i,
                                                        &options);

            kinds[i] = verdict->kind;
            n_broken[i] += verdict->kind == QUO_VERDICT_VIOLATED;
          }
        for (guint i = 0; i < QUO_N_MODELS; i++)
          for (guint j = 0; j < QUO_N_MODELS; j++)
            if (quo_model_implies ((QuoModel) i, (QuoModel) j)
                && kinds[i] == QUO_VERDICT_HOLDS && kinds[j] == QUO_VERDICT_VIOLATED)
              {
                g_autofree char *text = print_history (history);

                g_test_message ("%s holds, %s does not\n%s",
                                quo_model_spec ((QuoModel) i)->id,
                                quo_model_spec ((QuoModel) j)->id, text);
                g_test_fail ();
                return;
              }
      }
  for (guint i = 0; i < QUO_N_MODELS; i++)
    if (quo_model_spec ((QuoModel) i)->scope == QUO_SCOPE_OPERATIONS)
      g_assert_cmpuint (n_broken[i], >, n_histories / 10);
}

int
main (int    argc,
      char **argv)
{
  g_test_init (&argc, &argv, NULL);
  n_histories = sample_size (300, 2000);
  for (int i = 1; i < argc; i++)
    if (g_str_has_prefix (argv[i], "--histories="))
      n_histories = (guint) atoi (argv[i] + strlen ("--histories="));

  g_test_add_func ("/core/check/definitions/linearizable-is-an-order-in-real-time",
                   test_linearizable_is_what_an_order_in_real_time_explains);

  for (int i = QUO_MODEL_SEQUENTIAL; i <= QUO_MODEL_WRITES_FOLLOW_READS; i++)
    {
      g_autofree char *path = g_strdup_printf (
        "/core/check/definitions/%s-is-what-its-definition-says",
        quo_model_spec ((QuoModel) i)->id);

      g_test_add_data_func (path, GINT_TO_POINTER (i), test_by_definition);
    }

  g_test_add_func ("/core/check/definitions/models-keep-what-they-imply",
                   test_implications);

  return g_test_run ();
}
