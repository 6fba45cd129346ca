/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The lag of replicas, against latencies that are known and against its definition,
 * worked out from the nodes' states without any of the monitor's short cuts. */

#include "common/replay.h"
#include "common/scenario-fixture.h"
#include "monitor/monitor.h"
#include "run/run.h"

#include <string.h>

/* A primary that waits for nobody, disks that cost nothing. */
static QuoRun *
backup (const char *latency,
        const char *until,
        const char *script)
{
  g_autofree char *json = g_strdup_printf (
    "{ \"quorate\": 1, \"title\": \"test\", \"protocol\": \"primary-backup\","
    "  \"options\": { \"replication\": \"asynchronous\", \"reads\": \"local\","
    "                 \"fail-over\": \"manual\" },"
    "  \"nodes\": [ { \"id\": \"A\" }, { \"id\": \"B\" }, { \"id\": \"C\" } ],"
    "  \"network\": { \"latency\": \"%s\" }, \"disk\": { \"sync\": \"0s\" },"
    "  \"clients\": [ { \"id\": \"alice\", \"at\": \"A\" } ],"
    "  \"until\": \"%s\", \"script\": [ %s ] }", latency, until, script);

  return scenario_run_text (json);
}

#define WRITE(at, value) \
  "{ \"at\": \"" at "\", \"do\": \"write\", \"client\": \"alice\", \"key\": \"x\"," \
  "  \"value\": \"" value "\" }"

static QuoTime
lag_at (QuoRun  *run,
        guint    node,
        QuoTime  time)
{
  return quo_lag_point_lag (quo_monitor_at (quo_run_monitor (run), node, time), time);
}

static void
lag_is_the_latency_when_that_is_constant (void)
{
  static const struct { const char *text; QuoTime time; } latencies[] = {
    { "3ms", 3 * QUO_MILLISECOND },
    { "10ms", 10 * QUO_MILLISECOND },
    { "250ms", 250 * QUO_MILLISECOND },
  };

  for (guint i = 0; i < G_N_ELEMENTS (latencies); i++)
    {
      g_autoptr (QuoRun) run = backup (latencies[i].text, "10s",
                                       WRITE ("1s", "1") "," WRITE ("2s", "2"));
      QuoReplicaHealth replicas[3];
      QuoHealth health;

      quo_monitor_health (quo_run_monitor (run), QUO_MONITOR_THRESHOLD, &health, replicas);
      g_assert_cmpint (replicas[0].worst, ==, 0);
      g_assert_cmpint (replicas[1].worst, ==, latencies[i].time);
      g_assert_cmpint (replicas[2].worst, ==, latencies[i].time);
      g_assert_cmpuint (health.n_divergences, ==, 2);
      g_assert_cmpint (health.divergence, ==, 2 * latencies[i].time);
      /* Two triangles as high as they are long. */
      g_assert_cmpfloat_with_epsilon (replicas[1].mean,
                                      (double) latencies[i].time * latencies[i].time
                                        / (10 * QUO_SECOND), 1);
    }
}

static void
an_idle_writer_makes_no_lag (void)
{
  g_autoptr (QuoRun) run = backup ("10ms", "3600s", WRITE ("1s", "1"));

  for (QuoTime time = 2 * QUO_SECOND; time <= 3600 * QUO_SECOND; time += 7 * QUO_SECOND)
    for (guint node = 0; node < 3; node++)
      g_assert_cmpint (lag_at (run, node, time), ==, 0);
}

/* The same idle writer; but now the one write does not arrive. */
static void
a_missing_write_makes_a_lag_that_grows (void)
{
  g_autoptr (QuoRun) run = backup (
    "10ms", "30s", "{ \"at\": \"500ms\", \"do\": \"isolate\", \"node\": \"C\" },"
    WRITE ("1s", "1") ", { \"at\": \"20s\", \"do\": \"heal\" }");
  /* From when A has it: alice sits beside it. */
  QuoTime since = 10 * QUO_SECOND - lag_at (run, 2, 10 * QUO_SECOND);
  g_autoptr (GArray) alerts = quo_monitor_alerts (quo_run_monitor (run), 5 * QUO_SECOND);
  const QuoLagAlert *alert = &g_array_index (alerts, QuoLagAlert, 0);

  g_assert_cmpint (since, >=, QUO_SECOND);
  g_assert_cmpint (since, <=, QUO_SECOND + 10 * QUO_MILLISECOND);
  g_assert_cmpint (lag_at (run, 2, 3 * QUO_SECOND), ==, 3 * QUO_SECOND - since);
  g_assert_cmpint (lag_at (run, 2, 19 * QUO_SECOND), ==, 19 * QUO_SECOND - since);
  g_assert_cmpint (lag_at (run, 1, 19 * QUO_SECOND), ==, 0);
  g_assert_cmpint (lag_at (run, 2, 25 * QUO_SECOND), ==, 0);
  g_assert_cmpuint (alerts->len, ==, 1);
  g_assert_cmpuint (alert->node, ==, 2);
  g_assert_cmpint (alert->spell.from, ==, since + 5 * QUO_SECOND);
  g_assert_cmpint (alert->spell.to, >=, 20 * QUO_SECOND);
  g_assert_cmpint (alert->spell.to, <, 21 * QUO_SECOND);
}

/* B and C are cut off at once, and later C alone. */
static void
alerts_that_overlap_are_one_alarm (void)
{
  g_autoptr (QuoRun) run = backup (
    "10ms", "60s",
    "{ \"at\": \"1s\", \"do\": \"isolate\", \"node\": \"A\" }," WRITE ("2s", "1") ","
    "{ \"at\": \"20s\", \"do\": \"heal\" },"
    "{ \"at\": \"30s\", \"do\": \"isolate\", \"node\": \"C\" }," WRITE ("31s", "2"));
  g_autoptr (GArray) alarms = quo_monitor_alarms (quo_run_monitor (run), 5 * QUO_SECOND);
  const QuoLagAlarm *first = &g_array_index (alarms, QuoLagAlarm, 0);
  const QuoLagAlarm *second = &g_array_index (alarms, QuoLagAlarm, 1);

  g_assert_cmpuint (alarms->len, ==, 2);
  g_assert_cmpuint (first->n_replicas, ==, 2);
  g_assert_cmpint (first->spell.to, <, 21 * QUO_SECOND);
  g_assert_cmpuint (second->n_replicas, ==, 1);
  g_assert_cmpuint (second->node, ==, 2);
  g_assert_cmpint (second->spell.from, >=, 36 * QUO_SECOND);
  g_assert_cmpint (second->spell.to, ==, QUO_TIME_NEVER);
}

/* What a node has of a key, as the protocol's own field has it. */
typedef struct
{
  gint64 key;
  gint64 a;
  gint64 b;
} Version;

typedef struct
{
  Version version;
  QuoTime since;
  guint32 event; /* in which the first version of its write came up */
  guint32 call;  /* the event that invoked its write */
} Seen;

static int
compare_versions (const Version *x,
                  const Version *y)
{
  return x->a != y->a ? (x->a < y->a ? -1 : 1) : (x->b > y->b) - (x->b < y->b);
}

/* The definition: of all versions that ever came up, those of which the node has neither
 * this nor a newer one, and of these the oldest. */
static QuoTime
oldest_missing (const GArray   *seen,
                const QuoTable *held,
                guint           a,
                guint           b)
{
  QuoTime since = QUO_TIME_NEVER;

  for (guint i = 0; i < seen->len; i++)
    {
      const Seen *s = &g_array_index (seen, Seen, i);
      const gint64 *row = held != NULL ? quo_table_get (held, s->version.key) : NULL;
      Version has = { s->version.key, row != NULL ? row[a] : 0, row != NULL ? row[b] : 0 };

      if (row == NULL || compare_versions (&has, &s->version) < 0)
        since = MIN (since, s->since);
    }

  return since;
}

static const Seen *
find_seen (const GArray   *seen,
           const QuoTable *held,
           gint64          key,
           guint           a,
           guint           b)
{
  const gint64 *row = held != NULL ? quo_table_get (held, key) : NULL;

  for (guint i = 0; row != NULL && i < seen->len; i++)
    {
      const Seen *s = &g_array_index (seen, Seen, i);

      if (s->version.key == key && s->version.a == row[a] && s->version.b == row[b])
        return s;
    }

  return NULL;
}

/* A node also lacks each write in @other that was invoked after its own copy came up, whatever
 * their versions are. */
static QuoTime
oldest_later (QuoTrace       *trace,
              const GArray   *seen,
              const QuoTable *held,
              const QuoTable *other,
              guint           a,
              guint           b)
{
  QuoTime since = QUO_TIME_NEVER;

  for (guint i = 0; other != NULL && i < quo_table_n_rows (other); i++)
    {
      gint64 key;

      quo_table_nth (other, i, &key);

      const Seen *own = find_seen (seen, held, key, a, b);
      const Seen *theirs = find_seen (seen, other, key, a, b);

      if (own != NULL && theirs->call > own->event)
        since = MIN (since, quo_trace_time (trace, theirs->event));
    }

  return since;
}

/* Returns the last invocation before @event that wrote @value to @key. */
static guint32
find_call (QuoTrace *trace,
           guint32   event,
           gint64    key,
           gint64    value)
{
  QuoEvent read;

  do
    quo_trace_read (trace, --event, &read);
  while (read.kind != QUO_EVENT_INVOKE || read.what == QUO_OP_READ || read.values[1] != key
         || read.values[2] != value);

  return event;
}

static void
note_seen (GArray         *seen,
           const QuoTable *table,
           guint           a,
           guint           b,
           QuoTrace       *trace,
           guint32         event)
{
  for (guint i = 0; table != NULL && i < quo_table_n_rows (table); i++)
    {
      gint64 key;
      const gint64 *row = quo_table_nth (table, i, &key);
      Seen s = { { key, row[a], row[b] }, quo_trace_time (trace, event), event };

      if (find_seen (seen, table, key, a, b) != NULL)
        continue;
      s.call = find_call (trace, event, key, row[0]);
      for (guint k = 0; k < seen->len; k++)
        if (g_array_index (seen, Seen, k).call == s.call)
          s.event = g_array_index (seen, Seen, k).event;
      g_array_append_val (seen, s);
    }
}

/* Steps through all states, and compares at the end of each moment. */
static guint
compare_run (QuoRun     *run,
             const char *field,
             guint       a,
             guint       b)
{
  QuoTrace *trace = quo_run_trace (run);
  QuoReplay *replay = replay_of (run);
  guint f = (guint) quo_declaration_find_field (quo_trace_declaration (trace), field);
  g_autoptr (GArray) seen = g_array_new (FALSE, FALSE, sizeof (Seen));
  guint n_behind = 0;

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      QuoTime now = quo_trace_time (trace, i);
      guint node = quo_trace_node (trace, i);

      quo_replay_seek (replay, i + 1);
      if (node < quo_trace_n_nodes (trace))
        note_seen (seen, quo_replay_table (replay, node, f), a, b, trace, i);
      if (i + 1 < quo_trace_length (trace) && quo_trace_time (trace, i + 1) == now)
        continue;
      for (guint n = 0; n < quo_trace_n_nodes (trace); n++)
        {
          QuoTime since = oldest_missing (seen, quo_replay_table (replay, n, f), a, b);

          for (guint m = 0; m < quo_trace_n_nodes (trace); m++)
            since = MIN (since, oldest_later (trace, seen, quo_replay_table (replay, n, f),
                                              quo_replay_table (replay, m, f), a, b));
          g_assert_cmpint (lag_at (run, n, now), ==,
                           since == QUO_TIME_NEVER ? 0 : now - since);
          n_behind += since != QUO_TIME_NEVER;
        }
    }

  return n_behind;
}

static void
lag_is_as_defined_whatever_is_lost (void)
{
  static const struct
  {
    const char *protocol;
    const char *field;
    guint       a;
    guint       b;
  } cases[] = {
    { "gossip", "data", 1, 2 },
    { "quorum-store", "store", 1, 2 },
    { "causal-store", "store", 1, 2 },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    for (guint seed = 1; seed <= 8; seed++)
      {
        g_autofree char *json = g_strdup_printf (
          "{ \"quorate\": 1, \"title\": \"test\", \"protocol\": \"%s\", \"seed\": %u,"
          "  \"nodes\": [ { \"id\": \"A\" }, { \"id\": \"B\" }, { \"id\": \"C\" } ],"
          "  \"network\": { \"latency\": { \"uniform\": [\"1ms\", \"300ms\"] },"
          "                 \"loss\": 0.2 },"
          "  \"clients\": [ { \"id\": \"a\", \"at\": \"A\", \"workload\":"
          "      { \"rate\": \"8/s\", \"reads\": 0.2, \"keys\": 3 } },"
          "    { \"id\": \"b\", \"at\": \"B\", \"workload\":"
          "      { \"rate\": \"8/s\", \"reads\": 0.2, \"keys\": 3 } } ],"
          "  \"script\": [ { \"at\": \"2s\", \"do\": \"isolate\", \"node\": \"B\" },"
          "                { \"at\": \"4s\", \"do\": \"heal\" } ], \"until\": \"6s\" }",
          cases[i].protocol, seed);
        g_autoptr (QuoRun) run = scenario_run_text (json);

        g_assert_cmpuint (compare_run (run, cases[i].field, cases[i].a, cases[i].b), >,
                          20);
      }
}

static void
a_restarted_server_has_what_its_log_has (void)
{
  g_autoptr (QuoRun) run = scenario_run_text (
    "{ \"quorate\": 1, \"title\": \"test\", \"protocol\": \"raft\", \"until\": \"9s\","
    "  \"nodes\": { \"count\": 3, \"prefix\": \"S\" },"
    "  \"clients\": [ { \"id\": \"a\", \"workload\": { \"rate\": \"5/s\", \"reads\": 0,"
    "                   \"operations\": 10 } } ],"
    "  \"script\": [ { \"at\": \"5s\", \"do\": \"crash\", \"node\": \"S2\" },"
    "                { \"at\": \"8s\", \"do\": \"restart\", \"node\": \"S2\" } ] }");

  /* All was written by 4 s: what it had then it has after its start. */
  for (QuoTime time = 5 * QUO_SECOND; time <= 9 * QUO_SECOND; time += 10 * QUO_MILLISECOND)
    g_assert_cmpint (lag_at (run, 1, time), <, 5 * QUO_SECOND);
}

static void
a_removed_member_lacks_nothing (void)
{
  g_autoptr (QuoRun) run = scenario_run_text (
    "{ \"quorate\": 1, \"title\": \"test\", \"protocol\": \"raft\", \"until\": \"20s\","
    "  \"nodes\": { \"count\": 4, \"prefix\": \"S\" },"
    "  \"clients\": [ { \"id\": \"a\", \"workload\": { \"rate\": \"5/s\", \"reads\": 0 } } ],"
    "  \"script\": [ { \"at\": \"3s\", \"do\": \"remove-member\", \"node\": \"@leader\","
    "                  \"server\": \"S2\" } ] }");
  const QuoLagPoint *point = quo_monitor_at (quo_run_monitor (run), 1, 15 * QUO_SECOND);

  g_assert_nonnull (point);
  g_assert_cmpuint (point->is_away, ==, 1);
  g_assert_cmpint (lag_at (run, 1, 15 * QUO_SECOND), ==, 0);
}

static void
extending_a_run_changes_nothing_before (void)
{
  const char *json =
    "{ \"quorate\": 1, \"title\": \"test\", \"protocol\": \"gossip\","
    "  \"nodes\": { \"count\": 6, \"prefix\": \"n\" },"
    "  \"clients\": [ { \"id\": \"a\", \"workload\": { \"rate\": \"5/s\", \"reads\": 0 } } ],"
    "  \"until\": \"20s\" }";
  g_autoptr (QuoScenario) scenario = scenario_parse (json);
  g_autoptr (QuoRun) whole = scenario_run (scenario);
  g_autoptr (QuoRun) parts = quo_run_new (scenario, QUO_SECOND, NULL, NULL, NULL);

  for (QuoTime until = QUO_SECOND; until <= 20 * QUO_SECOND; until += QUO_SECOND)
    {
      quo_run_monitor (parts);
      quo_run_extend (parts, until, 0);
    }
  guint n_points = 0;

  for (guint node = 0; node < 6; node++)
    {
      guint n;
      guint m;
      const QuoLagPoint *a = quo_monitor_points (quo_run_monitor (whole), node, &n);
      const QuoLagPoint *b = quo_monitor_points (quo_run_monitor (parts), node, &m);

      g_assert_cmpmem (a, n * sizeof *a, b, m * sizeof *b);
      n_points += n;
    }
  g_assert_cmpuint (n_points, >, 100);
}

static void
measures_agree_with_the_monitor (void)
{
  g_autoptr (QuoRun) run = backup ("10ms", "10s", WRITE ("1s", "1") "," WRITE ("2s", "2"));
  QuoSamples *samples;
  const char *unit;

  g_assert_true (quo_run_measure (run, "replica-lag", &samples, &unit));
  g_assert_cmpstr (unit, ==, "ns");
  g_assert_cmpuint (quo_samples_get_n (samples), ==, 4);
  g_assert_cmpfloat (quo_samples_get_min (samples), ==, 1e7);
  g_assert_cmpfloat (quo_samples_get_max (samples), ==, 1e7);
  g_assert_true (quo_run_measure (run, "divergence", &samples, &unit));
  g_assert_cmpuint (quo_samples_get_n (samples), ==, 2);
}

/* A lost disk truncates the log from the lowest key that there is. */
static void
a_lost_disk_takes_the_whole_log (void)
{
  g_autoptr (QuoRun) run = scenario_run_text (
    "{ \"quorate\": 1, \"protocol\": \"chain-replication\", \"until\": \"4s\","
    "  \"nodes\": { \"count\": 4, \"prefix\": \"S\" },"
    "  \"clients\": [ { \"id\": \"alice\", \"at\": \"S2\" } ],"
    "  \"script\": [" WRITE ("1s", "1") ","
    "    { \"at\": \"2s\", \"do\": \"isolate\", \"node\": \"S3\" },"
    "    { \"at\": \"2s\", \"do\": \"lose-disk\", \"node\": \"S3\" },"
    "    { \"at\": \"2100ms\", \"do\": \"restart\", \"node\": \"S3\" } ] }");
  QuoMonitor *monitor = quo_run_monitor (run);

  g_assert_cmpint (lag_at (run, 2, 2 * QUO_SECOND - 1), ==, 0);
  g_assert_cmpuint (quo_monitor_at (monitor, 2, 3 * QUO_SECOND)->n_missing, ==, 1);
}

int
main (int    argc,
      char **argv)
{
  g_test_init (&argc, &argv, NULL);
#define ADD(name, function) g_test_add_func ("/core/monitor/" name, function)
  ADD ("lag/is-the-latency-when-that-is-constant",
       lag_is_the_latency_when_that_is_constant);
  ADD ("lag/an-idle-writer-makes-none", an_idle_writer_makes_no_lag);
  ADD ("lag/a-missing-write-makes-one-that-grows", a_missing_write_makes_a_lag_that_grows);
  ADD ("alarms/are-one-where-alerts-overlap", alerts_that_overlap_are_one_alarm);
  ADD ("lag/is-as-defined-whatever-is-lost", lag_is_as_defined_whatever_is_lost);
  ADD ("lag/a-restarted-server-has-what-its-log-has",
       a_restarted_server_has_what_its_log_has);
  ADD ("lag/a-removed-member-lacks-nothing", a_removed_member_lacks_nothing);
  ADD ("lag/a-lost-disk-takes-the-whole-log", a_lost_disk_takes_the_whole_log);
  ADD ("extend/changes-nothing-before", extending_a_run_changes_nothing_before);
  ADD ("measures/agree-with-the-monitor", measures_agree_with_the_monitor);

  return g_test_run ();
}
