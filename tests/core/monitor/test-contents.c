/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Runs every protocol with replicas under chaos, and compares the monitor with the replayed
 * stores. */

#include "base/each.h"
#include "common/protocol-table.h"
#include "common/replay.h"
#include "common/scenario-fixture.h"
#include "protocol/protocol.h"

#define KEY     "monitor-contents"
#define N_SEEDS 12
#define N_NODES 4

static QuoRun *
run_chaos (const ProtocolRow *setup, guint seed, gboolean loses_disks)
{
  g_autofree char *options = protocol_table_text (setup->members, "options");
  g_autofree char *mix = protocol_table_text (setup->members, "mix");
  g_autofree char *workload = g_strdup_printf (
    "\"timeout\": \"300ms\", \"workload\": { \"rate\": \"6/s\", \"keys\": 3, \"mix\": %s }", mix);
  g_autofree char *json = g_strdup_printf (
    "{ \"quorate\": 1, \"protocol\": \"%s\", \"options\": %s, \"seed\": %u, \"until\": \"8s\","
    "  \"nodes\": { \"count\": %u }, \"disk\": { \"sync\": \"5ms\" },"
    "  \"network\": { \"latency\": { \"uniform\": [\"1ms\", \"40ms\"] }, \"loss\": 0.03 },"
    "  \"clients\": [{ \"id\": \"a\", \"at\": \"n2\", %s }, { \"id\": \"b\", \"at\": \"n4\", %s }],"
    "  \"chaos\": [{ \"do\": \"%s\", \"rate\": \"0.6/s\", \"lasts\": \"600ms\" },"
    "            { \"do\": \"pause\", \"rate\": \"0.2/s\", \"lasts\": \"700ms\" },"
    "            { \"do\": \"partition\", \"rate\": \"0.4/s\", \"lasts\": \"1200ms\" }] }",
    setup->protocol, options, seed, N_NODES, workload, workload,
    loses_disks ? "lose-disk" : "crash");

  return scenario_run_text (json);
}

static gboolean
differs_on (QuoRun *run, guint store, gint64 key)
{
  QuoReplay *replay = replay_of (run);
  gint64 first = -1;

  for (guint i = 0; i < N_NODES; i++)
    {
      const QuoTable *table = quo_replay_table (replay, i, store);
      const gint64 *row = table != NULL ? quo_table_get (table, key) : NULL;
      gint64 value = row != NULL ? row[0] : 0;

      if (quo_replay_life (replay, i) != QUO_LIFE_UP
          || (row == NULL && !quo_sim_is_keeper (quo_run_sim (run), i, key)))
        continue;
      if (first >= 0 && value != first)
        return TRUE;
      first = value;
    }

  return FALSE;
}

static gboolean
stores_differ (QuoRun *run)
{
  const QuoDeclaration *declaration = quo_trace_declaration (quo_run_trace (run));
  guint store = (guint) quo_declaration_find_use (declaration, QUO_USE_STORE);

  for (guint i = 0; i < N_NODES; i++)
    {
      const QuoTable *table = quo_replay_table (replay_of (run), i, store);
      gint64 key;

      for (guint k = 0; table != NULL && k < quo_table_n_rows (table); k++)
        if (quo_table_nth (table, k, &key) != NULL && differs_on (run, store, key))
          return TRUE;
    }

  return FALSE;
}

/* Compares at the end of each instant, and counts the instants of either outcome. */
static void
compare_run (QuoRun *run, guint counts[2])
{
  QuoTrace *trace = quo_run_trace (run);
  guint n, nth = 0;
  const QuoSpell *spells = quo_monitor_divergences (quo_run_monitor (run), &n);

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      QuoTime now = quo_trace_time (trace, i);

      if (i + 1 < quo_trace_length (trace) && quo_trace_time (trace, i + 1) == now)
        continue;
      while (nth < n && spells[nth].to <= now)
        nth++;
      quo_replay_seek (replay_of (run), i + 1);

      gboolean is_reported = nth < n && spells[nth].from <= now;

      g_assert_cmpint (is_reported, ==, stores_differ (run));
      counts[is_reported]++;
    }
}

static void
test_divergence (gconstpointer data)
{
  guint counts[2] = { 0 };

  for (guint seed = 1; seed <= N_SEEDS; seed++)
    {
      g_autoptr (QuoRun) run = run_chaos (data, seed, seed % 3 == 0);

      compare_run (run, counts);
    }
  g_assert_cmpuint (counts[FALSE], >, 50);
  g_assert_cmpuint (counts[TRUE], >, 50);
}

static void
test_no_false_alert (gconstpointer data)
{
  for (guint seed = 1; seed <= (g_test_slow () ? 500 : N_SEEDS); seed++)
    {
      g_autoptr (QuoRun) run = run_chaos (data, seed, FALSE);
      QuoMonitor *monitor = quo_run_monitor (run);
      g_autoptr (GArray) alerts = quo_monitor_safety_alerts (monitor, QUO_MINUTE, NULL);

      if (alerts->len > 0)
        {
          g_autofree char *text = quo_monitor_describe (monitor, (gconstpointer) alerts->data);

          g_test_fail_printf ("seed %u: %s", seed, text);
        }
    }
}

static void
test_covers_all_protocols (void)
{
  for (guint i = 0; quo_protocols ()[i] != NULL; i++)
    {
      const QuoDeclaration *declaration = &quo_protocols ()[i]->declaration;

      if (quo_monitor_is_for (declaration))
        protocol_table_require_rows (declaration->id, KEY, "the protocol has replicas");
      else if (json_object_has_member (protocol_table (declaration->id), KEY))
        protocol_table_fail (declaration->id, KEY, "is only for protocols with replicas");
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);

  g_autoptr (GArray) setups = protocol_table_all_rows (KEY);

  g_test_add_func ("/core/monitor/contents/covers-all-protocols", test_covers_all_protocols);
  quo_each (const ProtocolRow, setup, setups)
    {
      g_autofree char *exact
        = g_strdup_printf ("/core/monitor/contents/exact/%s-%u", setup->protocol, setup->index);
      g_autofree char *quiet = g_strdup_printf ("/core/monitor/contents/no-false-alert/%s-%u",
                                                setup->protocol, setup->index);

      g_test_add_data_func (exact, setup, test_divergence);
      if (json_object_get_boolean_member (setup->members, "safe"))
        g_test_add_data_func (quiet, setup, test_no_false_alert);
    }

  return g_test_run ();
}
