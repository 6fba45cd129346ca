/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Several threads read one run. Run this under ThreadSanitizer too. */

#include "common/scenario-fixture.h"
#include "common/threads.h"
#include "record/record.h"
#include "run/verdicts.h"

/* Long enough for several keyframes, and for logs of several chunks. */
#define LONG_RUN                                                                   \
  "{ 'quorate': 1, 'protocol': 'raft', 'until': '60s', 'nodes': ['A', 'B', 'C'],"  \
  "  'clients': [{ 'id': 'alice', 'at': 'A', 'workload': { 'think': '5ms' } }],"   \
  "  'script': [{ 'at': '5s', 'do': 'partition', 'groups': [['A'], ['B', 'C']] }," \
  "             { 'at': '9s', 'do': 'heal' }] }"
#define UNHEARD                                                                                  \
  "{ 'quorate': 1, 'protocol': 'two-phase-commit', 'until': '1s', 'nodes': 3, 'clients': ['c']," \
  "  'script': [{ 'at': '0ms', 'do': 'crash', 'node': '@all' },"                                 \
  "             { 'at': '1ms', 'do': 'transaction', 'client': 'c', 'value': 'write k 7' }] }"
#define ENDLESS "{ 'quorate': 1, 'protocol': 'raft', 'nodes': ['A', 'B', 'C'] }"

static QuoScenario *
parse (const char *text)
{
  g_autofree char *json = g_strdelimit (g_strdup (text), "'", '"');

  return scenario_parse (json);
}

static void
add (GChecksum *sum, gint64 value)
{
  g_checksum_update (sum, (const guchar *) &value, sizeof value);
}

static void
add_events (GChecksum *sum, QuoTrace *trace)
{
  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      QuoEvent event;

      quo_trace_read (trace, i, &event);

      g_autofree gint64 *rows = quo_event_rows (&event);

      for (guint k = 0; k < event.n_rows * event.row_width; k++)
        add (sum, rows[k]);
    }
}

static void
add_node (GChecksum *sum, QuoReplay *replay, guint node)
{
  const QuoDeclaration *declaration = quo_trace_declaration (quo_replay_trace (replay));

  add (sum, quo_replay_group (replay, node));
  for (guint field = 0; field < quo_declaration_n_fields (declaration); field++)
    {
      gboolean is_scalar = declaration->fields[field].shape == QUO_SHAPE_SCALAR;
      const QuoTable *table = is_scalar ? NULL : quo_replay_table (replay, node, field);
      gint64 key = 0;

      add (sum, is_scalar ? quo_replay_scalar (replay, node, field) : 0);
      for (guint i = 0; table != NULL && i < quo_table_n_rows (table); i++)
        {
          quo_table_nth (table, i, &key);
          add (sum, key);
        }
    }
}

/* Jumps back and forth, and also to the first keyframes themselves. */
static void
add_states (GChecksum *sum, QuoRun *run)
{
  g_autoptr (QuoReplay) replay = quo_run_new_replay (run);

  for (guint32 i = 1; i <= 12; i++)
    {
      quo_replay_seek (replay, i % 2 == 0 ? i % 8 << 13 : i * 7919 % quo_run_n_events (run));
      for (guint node = 0; node < quo_trace_n_nodes (quo_run_trace (run)); node++)
        add_node (sum, replay, node);
    }
}

static void
add_metrics (GChecksum *sum, QuoRun *run)
{
  g_auto (GStrv) ids = quo_run_measure_ids (run);
  QuoMonitor *monitor = quo_run_monitor (run);

  for (guint i = 0; ids[i] != NULL; i++)
    {
      QuoSamples *samples = NULL;
      const char *unit = NULL;

      g_assert_true (quo_run_measure (run, ids[i], &samples, &unit));
      if (quo_samples_get_n (samples) > 0)
        add (sum, (gint64) quo_samples_get_median (samples));
    }
  if (monitor != NULL)
    {
      g_autoptr (GArray) alerts = quo_monitor_safety_alerts (monitor, 0, NULL);
      g_autoptr (GArray) alarms = quo_monitor_alarms (monitor, QUO_MILLISECOND);

      add (sum, alerts->len);
      add (sum, alarms->len);
    }
}

static gpointer
read_everything (gpointer run)
{
  g_autoptr (GChecksum) sum = g_checksum_new (G_CHECKSUM_MD5);

  add_metrics (sum, run);
  add_events (sum, quo_run_trace (run));
  add_states (sum, run);
  for (QuoModel model = 0; model < QUO_N_MODELS; model++)
    {
      const QuoVerdict *verdict = quo_verdicts_get (quo_run_verdicts (run), model);

      add (sum, verdict != NULL ? (gint64) verdict->kind : -1);
    }
  return g_strdup (g_checksum_get_string (sum));
}

static gpointer
prepare_and_read (gpointer run)
{
  quo_run_prepare_replay (run, NULL);
  return read_everything (run);
}

/* The reference has a run of its own, on one thread, without shared keyframes. */
static void
readers_agree_with_a_private_run (gconstpointer name)
{
  g_autoptr (QuoScenario) scenario = name != NULL ? scenario_shipped (name) : parse (LONG_RUN);
  g_autoptr (QuoRun) alone = scenario_run (scenario);
  g_autoptr (QuoRun) shared = scenario_run (scenario);
  g_autofree char *expected = read_everything (alone);

  g_assert_cmpuint (quo_run_n_events (shared), >, name != NULL ? 0 : 2 << 14);
  assert_threads_agree (prepare_and_read, shared, expected);
}

static gpointer
list_parts (gpointer run)
{
  g_autoptr (QuoVerdicts) verdicts = quo_run_check_all (run, NULL, NULL);

  return g_strdup_printf ("%p %p %p", (void *) verdicts, (void *) quo_run_monitor (run),
                          (void *) quo_run_history (run));
}

static void
parts_are_computed_once (void)
{
  g_autoptr (QuoScenario) scenario = parse (LONG_RUN);
  g_autoptr (QuoRun) run = scenario_run (scenario);
  GThread *thread = g_thread_new ("reader", list_parts, run);
  g_autofree char *own = list_parts (run);
  g_autofree char *other = g_thread_join (thread);

  g_assert_cmpstr (own, ==, other);
  assert_threads_agree (list_parts, run, own);
}

static void
cancelled_check_is_not_kept (void)
{
  g_autoptr (QuoScenario) scenario = parse (LONG_RUN);
  g_autoptr (QuoRun) run = scenario_run (scenario);
  const gint is_cancelled = TRUE;
  g_autoptr (QuoVerdicts) partial = quo_run_check_all (run, &is_cancelled, NULL);

  g_assert_nonnull (partial);
  g_assert_null (quo_run_known_verdicts (run));
  g_assert_cmpint (quo_verdicts_get (quo_run_verdicts (run), QUO_MODEL_LINEARIZABLE)->kind, ==,
                   QUO_VERDICT_HOLDS);
  g_assert_nonnull (quo_run_known_verdicts (run));
}

/* No node hears of this transaction, so only its history names its key and value. The digests are
 * those of release 0.2.0, before and after it built the history. Later ones never save the second. */
static void
reading_does_not_change_the_digest (void)
{
  g_autoptr (QuoScenario) scenario = parse (UNHEARD);
  g_autoptr (QuoRun) run = scenario_run (scenario);

  g_free (read_everything (run));

  g_autofree char *digest = quo_trace_digest (quo_run_trace (run));
  g_autoptr (QuoScenario) saved = quo_record_add (scenario, run);

  g_assert_cmpstr (digest, ==, "0669acabe6eb7792c04b2e7ec0c85344");
  for (guint i = 0; i < 2; i++)
    {
      g_autoptr (QuoScenario) changed
        = quo_scenario_with_value (saved, "/saved-with/run", "\"7b628bcaba50e6a8e024b0ffad0a22a7\"",
                                   NULL);
      g_autoptr (QuoScenario) old
        = quo_scenario_with_value (changed, "/saved-with/version",
                                   i == 0 ? "\"0.2.0\"" : "\"0.3.0\"", NULL);
      g_autoptr (QuoRun) again = scenario_run (old);
      g_autofree char *warning = quo_record_check (again);

      g_assert_cmpint (warning != NULL, ==, i == 1);
    }
}

static void
held_run_is_not_extended (void)
{
  g_autoptr (QuoScenario) scenario = parse (ENDLESS);
  g_autoptr (QuoRun) run = quo_run_new (scenario, QUO_SECOND, NULL, NULL, NULL);
  GThread *thread = g_thread_new ("reader", prepare_and_read, quo_run_hold (run));

  g_assert_false (quo_run_extend (run, 300 * QUO_SECOND, 0));
  g_free (g_thread_join (thread));
  quo_run_release (run);
  g_assert_true (quo_run_extend (run, 300 * QUO_SECOND, 0));
  g_assert_null (quo_run_known_verdicts (run));

  g_autoptr (QuoRun) direct = quo_run_new (scenario, 300 * QUO_SECOND, NULL, NULL, NULL);
  g_autofree char *expected = read_everything (direct);

  assert_threads_agree (read_everything, run, expected);
}

int
main (int argc, char **argv)
{
  static const char *const names[] = { "raft-partitioned-leader", "causal-store-torn-read",
                                       "incident-clock-ahead", "quorum-strict" };

  g_test_init (&argc, &argv, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    {
      g_autofree char *path = g_strconcat ("/core/run/sharing/readers-agree/", names[i], NULL);

      g_test_add_data_func (path, names[i], readers_agree_with_a_private_run);
    }
  g_test_add_data_func ("/core/run/sharing/readers-agree/long-run", NULL,
                        readers_agree_with_a_private_run);
  g_test_add_func ("/core/run/sharing/parts-are-computed-once", parts_are_computed_once);
  g_test_add_func ("/core/run/sharing/cancelled-check-is-not-kept", cancelled_check_is_not_kept);
  g_test_add_func ("/core/run/sharing/reading-does-not-change-the-digest",
                   reading_does_not_change_the_digest);
  g_test_add_func ("/core/run/sharing/held-run-is-not-extended", held_run_is_not_extended);
  return g_test_run ();
}
