/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Runs every protocol with replicas under chaos. The oracle for lost writes and for lag uses only
 * the client operations and the values that the nodes store at the end. */

#include "base/each.h"
#include "common/protocol-table.h"
#include "common/replay.h"
#include "common/sample.h"
#include "common/scenario-fixture.h"
#include "contract/meaning.h"
#include "protocol/protocol.h"
#include "trace/scan.h"

#define KEY      "monitor-losses"
#define N_SEEDS  (g_test_slow () ? 3000 : sample_size (25, 70))
#define N_NODES  4
#define N_WRITES 24
#define N_KEYS   6

typedef struct
{
  gint64 key;
  gint64 value;
  guint client;
  guint32 call;
  guint32 end; /* G_MAXUINT32: not acknowledged */
} Write;

typedef struct
{
  QuoRun *run;
  QuoTrace *trace;
  const QuoDeclaration *declaration;
  GArray *writes; /* Write */
  int leader;     /* or -1 */
} Oracle;

static void
add_faults (GString *json, GRand *rand)
{
  static const char *const kinds[] = { "lose-disk", "lose-disk", "crash", "isolate", "isolate" };

  for (int at = 800; at < 5000; at += g_rand_int_range (rand, 100, 900))
    {
      const char *kind = kinds[g_rand_int_range (rand, 0, G_N_ELEMENTS (kinds))];
      int first = g_rand_int_range (rand, 0, N_NODES), n = g_rand_int_range (rand, 1, N_NODES);

      for (int i = 0; i < n; i++)
        g_string_append_printf (json,
                                "{ 'at': '%dms', 'do': '%s', 'node': 'n%d', 'lasts': '%dms' },", at,
                                kind, (first + i) % N_NODES + 1,
                                g_rand_int_range (rand, 50, *kind == 'i' ? 1500 : 500));
      if (g_rand_int_range (rand, 0, 6) == 0)
        g_string_append_printf (json,
                                "{ 'at': '%dms', 'do': 'skew', 'node': 'n%d', 'by': '%dms' },", at,
                                first + 1, g_rand_int_range (rand, 1, 2000));
    }
}

/* Odd seeds repeat values. Every third run ends during the faults. */
static QuoRun *
run_chaos (const ProtocolRow *setup, guint seed)
{
  g_autofree char *options = protocol_table_text (setup->members, "options");
  gboolean deletes = json_object_get_boolean_member (setup->members, "deletes");
  g_autoptr (GRand) rand = g_rand_new_with_seed (seed);
  g_autoptr (GString) json = g_string_new (NULL);

  g_string_printf (json,
                   "{ 'quorate': 1, 'protocol': '%s', 'options': %s, 'seed': %u, 'until': '%s',"
                   "'nodes': { 'count': %d }, 'disk': { 'sync': '5ms' },"
                   "'network': { 'latency': { 'uniform': ['1ms', '30ms'] } }, 'clients': [",
                   setup->protocol, options, seed, seed % 3 == 0 ? "5s" : "10s", N_NODES);
  for (int i = 0; i < N_WRITES; i++)
    g_string_append_printf (json, "%s{ 'id': 'c%d', 'at': 'n%d', 'tries': %d }", i > 0 ? "," : "",
                            i, g_rand_int_range (rand, 1, N_NODES + 1), 1 + i % 3);
  g_string_append (json, "], 'script': [");
  add_faults (json, rand);
  for (int i = 0; i < N_WRITES; i++)
    {
      g_string_append_printf (json, "%s{ 'at': '%dms', 'client': 'c%d', 'key': 'k%d', ",
                              i > 0 ? "," : "", g_rand_int_range (rand, 400, 4800), i,
                              g_rand_int_range (rand, 0, N_KEYS));
      if (deletes && g_rand_int_range (rand, 0, 4) == 0)
        g_string_append (json, "'do': 'remove' }");
      else
        g_string_append_printf (json, "'do': 'write', 'value': %d }", seed % 2 ? i % 2 : i);
    }
  g_string_append (json, "] }");
  g_strdelimit (json->str, "'", '"');

  return scenario_run_text (json->str);
}

static void
read_writes (Oracle *self)
{
  for (guint32 i = 0; i < quo_trace_length (self->trace); i++)
    {
      QuoEvent call, response = { .what = QUO_STATUS_UNKNOWN };

      if (quo_trace_kind (self->trace, i) != QUO_EVENT_INVOKE)
        continue;
      quo_trace_read (self->trace, i, &call);
      if (call.peer != QUO_NO_EVENT)
        quo_trace_read (self->trace, call.peer, &response);

      Write write = { call.values[1], call.what == QUO_OP_REMOVE ? 0 : call.values[2], call.node, i,
                      response.what == QUO_STATUS_OK ? call.peer : G_MAXUINT32 };

      g_array_append_val (self->writes, write);
    }
}

static gint64
scalar (const Oracle *self, guint node, QuoUse use)
{
  int field = quo_declaration_find_use (self->declaration, use);

  return field >= 0 ? quo_replay_scalar (replay_of (self->run), node, (guint) field) : 0;
}

static gboolean
all_are_up (QuoRun *run)
{
  for (guint i = 0; i < N_NODES; i++)
    if (quo_replay_life (replay_of (run), i) != QUO_LIFE_UP)
      return FALSE;

  return TRUE;
}

/* Returns the only leader, or -1 if there is none or it has been deposed. */
static int
find_leader (const Oracle *self)
{
  int leader = -1;

  for (guint i = 0; i < N_NODES; i++)
    if ((self->declaration->replicas->leader_roles >> scalar (self, i, QUO_USE_ROLE) & 1) != 0)
      {
        if (leader >= 0)
          return -1;
        leader = (int) i;
      }
  for (guint i = 0; leader >= 0 && i < N_NODES; i++)
    if (scalar (self, i, QUO_USE_EPOCH) > scalar (self, (guint) leader, QUO_USE_EPOCH))
      return -1;

  return leader;
}

/* A store shows what its node has only after the node has applied its whole log. */
static gboolean
has_applied_log (const Oracle *self, guint node)
{
  QuoReplay *replay = replay_of (self->run);
  int position = quo_declaration_find_field (self->declaration, self->declaration->replicas->field);
  int field = quo_declaration_find_use (self->declaration, QUO_USE_LOG);
  const QuoTable *log = quo_replay_table (replay, node, (guint) field);
  gint64 last;

  return log == NULL || !quo_table_last (log, &last)
         || last <= quo_replay_scalar (replay, node, (guint) position);
}

static gint64
stored (const Oracle *self, guint node, gint64 key)
{
  guint store = (guint) quo_declaration_find_use (self->declaration, QUO_USE_STORE);
  const QuoTable *table = quo_replay_table (replay_of (self->run), node, store);
  const gint64 *row = table != NULL ? quo_table_get (table, key) : NULL;

  return row != NULL ? row[0] : 0;
}

/* Whether @value, which may be a list of siblings, shows the value of @write. */
static gboolean
shows (const Oracle *self, gint64 value, const Write *write)
{
  QuoNames *names = quo_trace_names (self->trace);

  if (value == 0 || write->value == 0)
    return value == write->value;

  const char *separator = quo_sim_result_syntax (quo_run_sim (self->run)).siblings;
  g_auto (GStrv) siblings
    = g_strsplit (quo_names_get (names, (guint32) value), separator != NULL ? separator : "|", -1);

  return g_strv_contains ((gconstpointer) siblings, quo_names_get (names, (guint32) write->value));
}

/* Whether @write, or a later or concurrent write, explains @value. */
static gboolean
covers (const Oracle *self, gint64 value, const Write *write)
{
  quo_each (const Write, other, self->writes)
    if (other->key == write->key && other->end > write->call && shows (self, value, other))
      return TRUE;

  return FALSE;
}

/* Returns whether a node's store has held @write, and later another value of its key. */
static gboolean
was_overwritten (const Oracle *self, const Write *write)
{
  guint32 store = quo_field_bit (quo_declaration_find_use (self->declaration, QUO_USE_STORE));
  gboolean had_it[N_NODES] = { FALSE };

  for (guint32 i = write->call; i < quo_trace_length (self->trace); i++)
    {
      QuoChangeReader reader;
      QuoChange change;

      quo_trace_changes (self->trace, i, &reader);
      while (quo_change_reader_next_of (&reader, store, &change))
        {
          gboolean *had = &had_it[quo_trace_node (self->trace, i)];
          gboolean is_row = change.kind == QUO_CHANGE_ROW;

          if (is_row && change.key != write->key)
            continue;
          if (is_row && *had && change.columns[0] != write->value)
            return TRUE;
          *had = is_row && change.columns[0] == write->value;
        }
    }

  return FALSE;
}

/* Under causal consistency, an earlier write may be concurrent too, and replace this one. */
static gboolean
explains (const Oracle *self, gint64 value, const Write *write)
{
  return covers (self, value, write)
         || (quo_semantics_of (self->declaration)->is_causal && value != 0
             && was_overwritten (self, write));
}

static gboolean
is_unique (const Oracle *self, const Write *write)
{
  quo_each (const Write, other, self->writes)
    if (other != write && other->key == write->key && other->value == write->value)
      return FALSE;

  return write->value != 0;
}

/* Tests the leader's value, or without leaders the value in each store and each hint. */
static gboolean
any_copy (const Oracle *self,
          const Write *write,
          gboolean (*test) (const Oracle *, gint64, const Write *))
{
  int field = quo_declaration_find_field (self->declaration, "hints");

  if (self->leader >= 0)
    return test (self, stored (self, (guint) self->leader, write->key), write);
  for (guint i = 0; i < N_NODES; i++)
    {
      const QuoTable *hints
        = field >= 0 ? quo_replay_table (replay_of (self->run), i, (guint) field) : NULL;

      if (quo_sim_is_keeper (quo_run_sim (self->run), i, write->key)
          && test (self, stored (self, i, write->key), write))
        return TRUE;
      for (guint k = 0; hints != NULL && k < quo_table_n_rows (hints); k++)
        {
          gint64 id;
          const gint64 *hint = quo_table_nth (hints, k, &id);

          if (hint[1] == write->key && test (self, hint[2], write))
            return TRUE;
        }
    }

  return FALSE;
}

static gboolean
is_reported (const GArray *alerts, const Write *write)
{
  quo_each (const QuoSafetyAlert, alert, alerts)
    if (alert->kind == QUO_ALERT_LOST_WRITE && alert->node == write->client)
      return TRUE;

  return FALSE;
}

static void
check_lag (const Oracle *self, const Write *write, guint seed)
{
  for (guint i = 0; i < N_NODES; i++)
    {
      const QuoLagPoint *point
        = quo_monitor_at (quo_run_monitor (self->run), i, quo_run_end (self->run));

      if (self->leader >= 0 && !has_applied_log (self, i))
        continue;
      /* Causal broadcast may deliver an earlier write after this one. */
      if (g_str_equal (self->declaration->id, "causal-broadcast")
          && stored (self, i, write->key) != 0)
        continue;
      if (quo_sim_is_keeper (quo_run_sim (self->run), i, write->key)
          && !covers (self, stored (self, i, write->key), write)
          && (point == NULL || point->since == QUO_TIME_NEVER))
        g_test_fail_printf ("seed %u: node %u lacks a write but has no lag", seed, i);
    }
}

/* Returns the number of writes that the oracle finds lost. */
static guint
check_run (const Oracle *self, guint seed)
{
  QuoUnchecked unchecked;
  g_autoptr (GArray) alerts
    = quo_monitor_safety_alerts (quo_run_monitor (self->run), QUO_MINUTE, &unchecked);
  guint n_lost = 0, n_unreported = 0;

  quo_each (const Write, write, self->writes)
    {
      if (write->end == G_MAXUINT32)
        continue;
      if (!any_copy (self, write, explains))
        {
          n_lost++;
          n_unreported += is_reported (alerts, write) ? 0 : 1;
        }
      else if (is_unique (self, write) && any_copy (self, write, shows))
        {
          if (is_reported (alerts, write))
            g_test_fail_printf ("seed %u: a stored write is reported as lost", seed);
          check_lag (self, write, seed);
        }
    }
  if (n_unreported > unchecked.n_undecided + unchecked.n_excluded)
    g_test_fail_printf ("seed %u: a lost write is neither reported nor counted", seed);

  return n_lost;
}

static void
test_chaos (gconstpointer data)
{
  guint n_lost = 0;

  for (guint seed = 1; seed <= N_SEEDS; seed++)
    {
      g_autoptr (QuoRun) run = run_chaos (data, seed);
      g_autoptr (GArray) writes = g_array_new (FALSE, FALSE, sizeof (Write));
      QuoTrace *trace = quo_run_trace (run);
      Oracle oracle = { run, trace, quo_trace_declaration (trace), writes, -1 };

      quo_replay_seek (replay_of (run), quo_trace_length (trace));
      /* The store of a node that is down does not show what it will recover. */
      if (!all_are_up (run))
        continue;
      read_writes (&oracle);
      oracle.leader = find_leader (&oracle);
      if (oracle.declaration->replicas->leader_roles == 0
          || (oracle.leader >= 0 && has_applied_log (&oracle, (guint) oracle.leader)))
        n_lost += check_run (&oracle, seed);
    }
  g_assert_cmpuint (n_lost, >, 0);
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

  g_test_add_func ("/core/monitor/losses/covers-all-protocols", test_covers_all_protocols);
  quo_each (const ProtocolRow, setup, setups)
    {
      g_autofree char *path
        = g_strdup_printf ("/core/monitor/losses/%s-%u", setup->protocol, setup->index);

      g_test_add_data_func (path, setup, test_chaos);
    }

  return g_test_run ();
}
