/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* How long checkers take: for recorded logs, when they are there, for registers that a
 * million operations have gone over, and for a scenario as it ships. */

#include "bench.h"
#include "common/history.h"

#include "check/check.h"
#include "history/formats/reader.h"
#include "run/run.h"

#include <string.h>

#define N_CLIENTS 10
#define N_KEYS    10

typedef struct
{
  guint32 operation;
  guint   key;
  guint32 seen;
  gboolean is_read;
  gboolean is_open;
} Client;

/* Clients of one true store, half of what they do is writing.
 * With @is_stale one read near the end returns what was there at
 * the beginning. */
static QuoHistory *
make_history (guint    n,
              guint    n_keys,
              gboolean is_stale)
{
  g_autoptr (QuoNames) names = quo_names_new ();
  QuoHistory *history = quo_history_new (names);
  g_autoptr (GRand) rand = g_rand_new_with_seed (1);
  Client clients[N_CLIENTS] = { 0 };
  guint32 keys[N_KEYS];
  guint32 state[N_KEYS] = { 0 };
  guint32 first[N_KEYS] = { 0 };
  guint32 value = 0;
  guint n_begun = 0;
  guint32 rank = 0;

  for (guint i = 0; i < N_KEYS; i++)
    {
      char key[8];

      g_snprintf (key, sizeof key, "k%u", i);
      keys[i] = quo_names_intern (names, key);
    }
  for (guint i = 0; i < N_CLIENTS; i++)
    quo_history_add_process (history, "client");
  while (n_begun < n)
    {
      guint32 process = (guint32) g_rand_int_range (rand, 0, N_CLIENTS);
      Client *c = &clients[process];

      if (c->is_open)
        {
          QuoReturn result = { QUO_OUTCOME_OK, c->is_read ? c->seen : 0, rank, rank,
                               G_MAXUINT32 };

          quo_history_return (history, c->operation, &result);
          c->is_open = FALSE;
        }
      else
        {
          QuoCall call = { .process = process, .rank = rank, .time = rank,
                           .event = G_MAXUINT32 };

          c->key = (guint) g_rand_int_range (rand, 0, (int) n_keys);
          c->is_read = g_rand_boolean (rand);
          call.kind = c->is_read ? QUO_OPERATION_READ : QUO_OPERATION_WRITE;
          call.key = keys[c->key];
          if (!c->is_read)
            {
              char text[16];

              g_snprintf (text, sizeof text, "%u", ++value);
              call.argument = state[c->key] = quo_names_intern (names, text);
            }
          c->seen = state[c->key];
          if (first[c->key] == 0)
            first[c->key] = state[c->key];
          if (is_stale && c->is_read && n_begun > n / 10 * 9)
            {
              c->seen = first[c->key];
              is_stale = FALSE;
            }
          c->operation = quo_history_call (history, &call);
          c->is_open = TRUE;
          n_begun++;
        }
      rank++;
    }

  return history;
}

static void
judge (QuoHistory *history,
       QuoModel    model,
       const char *what)
{
  double begin = bench_thread ();
  g_autoptr (QuoVerdict) verdict = quo_check (history, model, NULL);
  g_autofree char *text = g_strdup_printf ("%s: %s, %s", what,
                                           quo_model_spec (model)->id,
                                           quo_verdict_ids[verdict->kind]);

  bench_print (text, (bench_thread () - begin) * 1e3, "ms");
}

static void
judge_logs (void)
{
  const char *folder = g_getenv ("QUORATE_CORPUS_DIR");
  g_autoptr (GPtrArray) histories = g_ptr_array_new_with_free_func (
    (GDestroyNotify) quo_history_unref);
  double begin;

  for (guint i = 0; folder != NULL && i <= 100; i++)
    {
      g_autofree char *name = g_strdup_printf ("etcd_%03u.log", i);
      g_autofree char *path = g_build_filename (folder, "porcupine", name, NULL);
      g_autofree char *text = NULL;
      gsize length;
      QuoHistory *history = g_file_get_contents (path, &text, &length, NULL)
                            ? history_read (name, text, length, NULL, NULL) : NULL;

      if (history != NULL)
        g_ptr_array_add (histories, history);
    }
  if (histories->len == 0)
    {
      g_print ("QUORATE_CORPUS_DIR names no recorded logs\n");
      return;
    }

  begin = bench_thread ();
  for (guint i = 0; i < histories->len; i++)
    {
      QuoCheckOptions options;

      quo_check_options_init (&options);
      options.explains = FALSE;
      quo_verdict_free (quo_check (histories->pdata[i], QUO_MODEL_LINEARIZABLE,
                                   &options));
    }
  bench_print ("etcd logs, all", (bench_thread () - begin) * 1e3, "ms");
}

static void
judge_scenario (const char *name)
{
  g_autofree char *file = g_strconcat (name, ".quorate.json", NULL);
  g_autofree char *path = g_build_filename (g_getenv ("QUORATE_DATA_DIR"),
                                            "scenarios", file, NULL);
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, NULL);
  g_autoptr (QuoRun) run = quo_run_new (scenario, QUO_TIME_NEVER, NULL, NULL, NULL);
  g_autofree char *text = g_strdup_printf ("%s: history and all models", name);
  double begin = bench_thread ();

  for (guint i = 0; i < QUO_N_MODELS; i++)
    if (quo_model_spec ((QuoModel) i)->scope == QUO_SCOPE_OPERATIONS)
      quo_verdict_free (quo_run_check (run, (QuoModel) i, NULL, -1, NULL));
  bench_print (text, (bench_thread () - begin) * 1e3, "ms");
}

int
main (int   argc,
      char *argv[])
{
  g_autoptr (QuoHistory) history = make_history (1000000, 1, FALSE);
  g_autoptr (QuoHistory) keyed = make_history (1000000, N_KEYS, FALSE);

  g_autoptr (QuoHistory) stale = make_history (1000000, N_KEYS, TRUE);

  judge_logs ();
  judge (history, QUO_MODEL_LINEARIZABLE, "10^6 operations, one register");
  judge (keyed, QUO_MODEL_LINEARIZABLE, "10^6 operations, ten registers");
  judge (keyed, QUO_MODEL_MONOTONIC_READS, "10^6 operations, ten registers");
  judge (keyed, QUO_MODEL_CAUSAL, "10^6 operations, ten registers");
  judge (keyed, QUO_MODEL_SEQUENTIAL, "10^6 operations, ten registers");
  judge (stale, QUO_MODEL_LINEARIZABLE, "10^6 operations, one stale read");
  judge (stale, QUO_MODEL_CAUSAL, "10^6 operations, one stale read");
  judge (stale, QUO_MODEL_SEQUENTIAL, "10^6 operations, one stale read");
  judge_scenario ("raft-stale-read");
  judge_scenario ("raft-leader-crash");

  return 0;
}
