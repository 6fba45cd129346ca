/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "common/history.h"
#include "run/verdicts.h"

#include "common/scenario-fixture.h"
#include "history/formats/reader.h"

#include <string.h>

/* Replicas that answer alone, cut in two for a while. */
static QuoRun *
new_run (guint       seed,
         const char *expect)
{
  g_autofree char *json = g_strdup_printf (
    "{ \"quorate\": 1, \"seed\": %u, \"until\": \"3s\", \"protocol\": \"quorum-store\","
    "  \"options\": { \"read-quorum\": 1, \"write-quorum\": 1 },"
    "  \"nodes\": { \"count\": 3, \"prefix\": \"n\" },"
    "  \"clients\": ["
    "    { \"id\": \"alice\", \"at\": \"n1\", \"workload\":"
    "      { \"rate\": \"20/s\", \"reads\": 0.5, \"keys\": 2 } },"
    "    { \"id\": \"bob\", \"at\": \"n2\", \"workload\":"
    "      { \"rate\": \"20/s\", \"reads\": 0.5, \"keys\": 2 } } ],"
    "  \"script\": [ { \"at\": \"1s\", \"do\": \"partition\","
    "                  \"groups\": [[\"n1\"], [\"n2\", \"n3\"]] },"
    "                { \"at\": \"2s\", \"do\": \"heal\" } ], \"expect\": [ %s ] }",
    seed, expect);
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) scenario
    = quo_scenario_new_from_data ("test", json, strlen (json), &error);

  g_assert_no_error (error);

  return scenario_run (scenario);
}

/* A model that a stronger one implies is not searched again. */
static void
implied_verdicts_are_those_of_a_search (void)
{
  guint n_violated = 0;

  for (guint seed = 1; seed <= 12; seed++)
    {
      g_autoptr (QuoRun) run = new_run (seed, "");
      g_autoptr (QuoVerdicts) verdicts = quo_verdicts_new (run, 0, NULL);

      for (guint i = 0; i < QUO_N_MODELS; i++)
        {
          const QuoVerdict *verdict = quo_verdicts_get (verdicts, (QuoModel) i);
          g_autoptr (QuoVerdict) searched = NULL;

          if (verdict == NULL)
            continue;
          searched = quo_run_check (run, (QuoModel) i, NULL, -1, NULL);
          n_violated += searched->kind == QUO_VERDICT_VIOLATED;
          if (searched->kind != QUO_VERDICT_UNDECIDED)
            g_assert_cmpuint (verdict->kind, ==, searched->kind);
        }
    }
  g_assert_cmpuint (n_violated, >, 5);
}

static void
nothing_stronger_than_the_strongest_holds (void)
{
  guint n_strongest = 0;

  for (guint seed = 1; seed <= 12; seed++)
    {
      g_autoptr (QuoRun) run = new_run (seed, "");
      g_autoptr (QuoVerdicts) verdicts = quo_verdicts_new (run, 0, NULL);

      for (guint i = 0; i < QUO_N_MODELS; i++)
        for (guint k = 0; k < QUO_N_MODELS; k++)
          if (quo_verdicts_is_strongest (verdicts, (QuoModel) i) && i != k
              && quo_model_implies ((QuoModel) k, (QuoModel) i))
            {
              const QuoVerdict *stronger = quo_verdicts_get (verdicts, (QuoModel) k);

              n_strongest++;
              g_assert_true (stronger == NULL || stronger->kind != QUO_VERDICT_HOLDS);
            }
    }
  g_assert_cmpuint (n_strongest, >, 0);
}

static void
expected_model_comes_first (void)
{
  g_autoptr (QuoRun) silent = new_run (1, "");
  g_autoptr (QuoRun) told = new_run (1, "{ \"model\": \"pram\", \"verdict\": \"holds\" }");
  g_autoptr (QuoVerdicts) first = quo_verdicts_new (silent, 0, NULL);
  g_autoptr (QuoVerdicts) second = quo_verdicts_new (told, 0, NULL);

  g_assert_cmpuint (quo_verdicts_model (first), ==, QUO_MODEL_LINEARIZABLE);
  g_assert_cmpuint (quo_verdicts_model (second), ==, QUO_MODEL_PRAM);
}

static void
cancelled_verdicts_are_right_or_undecided (void)
{
  const volatile gint is_cancelled = TRUE;
  g_autoptr (QuoRun) run = new_run (1, "");
  g_autoptr (QuoVerdicts) verdicts = quo_verdicts_new (run, 0, &is_cancelled);
  g_autoptr (QuoVerdicts) whole = quo_verdicts_new (run, 0, NULL);

  for (guint i = 0; i < QUO_N_MODELS; i++)
    {
      const QuoVerdict *verdict = quo_verdicts_get (verdicts, (QuoModel) i);

      if (verdict != NULL && verdict->kind != QUO_VERDICT_UNDECIDED)
        g_assert_cmpuint (verdict->kind, ==,
                          quo_verdicts_get (whole, (QuoModel) i)->kind);
    }
}

static void
recorded_run_lasts_until_the_last_return (void)
{
  g_autoptr (QuoNames) names = quo_names_new ();
  g_autoptr (QuoHistory) history = quo_history_new (names);
  g_autoptr (QuoRun) run = NULL;
  guint32 write;

  quo_history_add_process (history, "alice");
  write = quo_history_call (history, &(QuoCall) {
    .kind = QUO_OPERATION_WRITE, .key = quo_names_intern (names, "x"),
    .argument = quo_names_intern (names, "1"), .rank = 0, .time = QUO_SECOND });
  quo_history_return (history, write, &(QuoReturn) { .rank = 1, .time = 7 * QUO_SECOND });
  run = quo_run_new_from_history (history, "a \"file\" from\nelsewhere");

  g_assert_null (quo_run_trace (run));
  g_assert_cmpint (quo_run_end (run), ==, 7 * QUO_SECOND);
  g_assert_true (quo_run_history (run) == history);
  g_assert_false (quo_run_extend (run, 9 * QUO_SECOND, 0));
}

/* Bob replaces 1 by 2; then 1 is read three times, and twice what is there. */
static void
every_wrong_answer_is_found_by_itself (void)
{
  static const char log[]
    = "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :write 2\n1 :ok :write 2\n"
      "0 :invoke :read nil\n0 :ok :read 1\n1 :invoke :read nil\n1 :ok :read 2\n"
      "0 :invoke :read nil\n0 :ok :read 1\n2 :invoke :read nil\n2 :ok :read 1\n"
      "1 :invoke :read nil\n1 :ok :read 2\n";
  static const guint32 wrong[] = { 2, 4, 5 };
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoHistory) history = history_read ("log", log, strlen (log), NULL,
                                                 &error);
  g_autoptr (QuoRun) run = NULL;
  g_autoptr (QuoVerdicts) first = NULL;
  g_autoptr (QuoVerdicts) all = NULL;
  g_autoptr (QuoVerdicts) last = NULL;

  g_assert_no_error (error);
  run = quo_run_new_from_history (history, "log");
  first = quo_verdicts_new (run, 0, NULL);
  g_assert_cmpuint (quo_verdicts_n_violations (first, QUO_MODEL_LINEARIZABLE), ==, 0);
  all = quo_verdicts_find_violations (first, run, QUO_MODEL_LINEARIZABLE, NULL);
  g_assert_cmpuint (quo_verdicts_n_violations (all, QUO_MODEL_LINEARIZABLE), ==,
                    G_N_ELEMENTS (wrong));
  for (guint i = 0; i < G_N_ELEMENTS (wrong); i++)
    g_assert_cmpuint (quo_verdicts_violation (all, QUO_MODEL_LINEARIZABLE, i)->culprit,
                      ==, wrong[i]);

  last = quo_verdicts_with_violation (all, QUO_MODEL_LINEARIZABLE, 2);
  g_assert_cmpuint (quo_verdicts_get (last, QUO_MODEL_LINEARIZABLE)->culprit, ==, 5);
  g_assert_true (quo_verdicts_get (last, QUO_MODEL_PRAM)
                 == quo_verdicts_get (first, QUO_MODEL_PRAM));
}

static void
assert_culprits (const char    *log,
                 const guint32 *culprits,
                 guint          n)
{
  g_autoptr (QuoHistory) history = history_read ("log", log, strlen (log), NULL, NULL);
  g_autoptr (QuoRun) run = quo_run_new_from_history (history, "log");
  g_autoptr (QuoVerdicts) first = quo_verdicts_new (run, 0, NULL);
  g_autoptr (QuoVerdicts) all
    = quo_verdicts_find_violations (first, run, QUO_MODEL_LINEARIZABLE, NULL);

  g_assert_cmpuint (quo_verdicts_n_violations (all, QUO_MODEL_LINEARIZABLE), ==, n);
  for (guint i = 0; i < n; i++)
    g_assert_cmpuint (quo_verdicts_violation (all, QUO_MODEL_LINEARIZABLE, i)->culprit, ==,
                      culprits[i]);
}

/* A stale read lies between two thin-air reads. */
static void
violations_of_the_reported_kind_come_first (void)
{
  assert_culprits ("0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n1 :ok :read 9\n"
                   "0 :invoke :write 2\n0 :ok :write 2\n1 :invoke :read nil\n1 :ok :read 1\n"
                   "1 :invoke :read nil\n1 :ok :read 8\n",
                   (const guint32[]){ 1, 4, 3 }, 3);
}

/* Process 1 twice misses one of 14 increments, and then process 2 does. */
static void
a_long_counterexample_is_listed_once (void)
{
  g_autoptr (GString) log = g_string_new (NULL);

  for (guint i = 0; i < 14; i++)
    g_string_append (log, "{:process 0 :type :invoke :f :add :value 1}\n"
                          "{:process 0 :type :ok :f :add :value 1}\n");
  for (guint i = 0; i < 3; i++)
    g_string_append_printf (log, "{:process %u :type :invoke :f :read}\n"
                                 "{:process %u :type :ok :f :read :value 13}\n",
                            1 + i / 2, 1 + i / 2);
  assert_culprits (log->str, (const guint32[]){ 14, 16 }, 2);
}

static void
failure_detector_is_no_store (void)
{
  static const char json[] =
    "{ \"quorate\": 1, \"until\": \"1s\", \"protocol\": \"swim\","
    "  \"nodes\": { \"count\": 3, \"prefix\": \"n\" },"
    "  \"clients\": [ { \"id\": \"alice\", \"at\": \"n1\" } ], \"script\": ["
    "    { \"at\": \"0.5s\", \"do\": \"read\", \"client\": \"alice\", \"key\": \"n2\" } ] }";
  g_autoptr (QuoScenario) scenario
    = quo_scenario_new_from_data ("test", json, strlen (json), NULL);
  g_autoptr (QuoRun) run = scenario_run (scenario);
  g_autoptr (QuoVerdicts) verdicts = quo_verdicts_new (run, 0, NULL);

  for (QuoModel model = 0; model <= QUO_MODEL_EVENTUAL; model++)
    g_assert_cmpint (quo_verdicts_get (verdicts, model)->kind, ==, QUO_VERDICT_UNDECIDED);
}

int
main (int   argc,
      char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/scenario/verdicts/implied-verdicts-are-those-of-a-search",
                   implied_verdicts_are_those_of_a_search);
  g_test_add_func ("/core/scenario/verdicts/nothing-stronger-than-the-strongest-holds",
                   nothing_stronger_than_the_strongest_holds);
  g_test_add_func ("/core/scenario/verdicts/expected-model-comes-first",
                   expected_model_comes_first);
  g_test_add_func ("/core/scenario/verdicts/cancelled-verdicts-are-right-or-undecided",
                   cancelled_verdicts_are_right_or_undecided);
  g_test_add_func ("/core/scenario/verdicts/recorded-run-lasts-until-the-last-return",
                   recorded_run_lasts_until_the_last_return);
  g_test_add_func ("/core/scenario/verdicts/every-wrong-answer-is-found-by-itself",
                   every_wrong_answer_is_found_by_itself);
  g_test_add_func ("/core/scenario/verdicts/violations-of-the-reported-kind-come-first",
                   violations_of_the_reported_kind_come_first);
  g_test_add_func ("/core/scenario/verdicts/a-long-counterexample-is-listed-once",
                   a_long_counterexample_is_listed_once);
  g_test_add_func ("/core/scenario/verdicts/failure-detector-is-no-store",
                   failure_detector_is_no_store);

  return g_test_run ();
}
