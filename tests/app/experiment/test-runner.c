/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Runs plans against an adapter without servers. The key of a call selects its behaviour. */

#include "directory.h"
#include "runner.h"
#include "json/members.h"
#include "json/print.h"

#include <fcntl.h>
#include <unistd.h>

#define SLOW_US 100000

typedef struct
{
  guint node;
  QuoExperimentCluster *cluster;
  gboolean has_timed_out;
} Connection;

static int n_polls;    /* of node 0 */
static int is_hanging; /* Node 1 does not return from a poll. */
static int n_hung;
static int n_reads;
static gboolean is_electing;

static gboolean
start (QuoExperimentCluster *cluster, GError **error)
{
  return TRUE;
}

static gpointer
open_connection (QuoExperimentCluster *cluster,
                 int client,
                 guint node,
                 gint64 deadline,
                 GError **error)
{
  return g_memdup2 (&(Connection){ node, cluster }, sizeof (Connection));
}

/* Returns only if node 0 is polled while the poll of node 1 hangs. */
static void
hang_second_node (void)
{
  int wanted;

  g_atomic_int_set (&is_hanging, TRUE);
  while (g_atomic_int_get (&n_hung) == 0)
    g_usleep (1000);
  wanted = g_atomic_int_get (&n_polls) + 3;
  while (g_atomic_int_get (&n_polls) < wanted)
    g_usleep (1000);
  g_atomic_int_set (&is_hanging, FALSE);
}

static void
execute (gpointer data, QuoExperimentCall *call)
{
  Connection *connection = data;

  g_assert_false (connection->has_timed_out);
  connection->has_timed_out = g_strcmp0 (call->key, "timeout") == 0;
  if (connection->has_timed_out)
    return;
  if (g_strcmp0 (call->key, "refused") == 0 || g_strcmp0 (call->key, "rejected") == 0)
    {
      call->outcome = QUO_EXPERIMENT_OUTCOME_FAIL;
      call->is_answered = g_str_equal (call->key, "rejected");
      return;
    }
  while (g_strcmp0 (call->key, "held") == 0
         && !quo_experiment_cluster_is_up (connection->cluster, connection->node))
    g_usleep (1000);
  if (g_strcmp0 (call->key, "slow") == 0)
    g_usleep (SLOW_US);
  if (g_strcmp0 (call->key, "hang") == 0)
    hang_second_node ();
  if (call->kind == QUO_EXPERIMENT_CALL_READ)
    g_atomic_int_inc (&n_reads);
  if (g_strcmp0 (call->key, "after-both-reads") == 0)
    g_assert_cmpint (g_atomic_int_get (&n_reads), ==, 2);
  call->outcome = QUO_EXPERIMENT_OUTCOME_OK;
}

static gboolean
sample (gpointer data, gint64 deadline, QuoExperimentSample *state)
{
  const Connection *connection = data;

  state->role = connection->node == 0 ? QUO_EXPERIMENT_ROLE_PRIMARY : QUO_EXPERIMENT_ROLE_BACKUP;
  if (connection->node == 0)
    g_atomic_int_inc (&n_polls);
  if (connection->node == 0 || !g_atomic_int_get (&is_hanging))
    return TRUE;
  g_atomic_int_inc (&n_hung);
  while (g_atomic_int_get (&is_hanging))
    g_usleep (1000);
  return FALSE;
}

static gboolean
has_elections (QuoExperimentCluster *cluster)
{
  return is_electing;
}

static QuoJson *
parse_recording (const char *path)
{
  g_autofree char *text = NULL;
  g_auto (GStrv) lines = NULL;
  QuoJson *events = quo_json_new_array ();

  g_assert_true (g_file_get_contents (path, &text, NULL, NULL));
  lines = g_strsplit (g_strchomp (text), "\n", -1);
  for (guint i = 0; lines[i] != NULL; i++)
    quo_json_append (events, quo_json_from_line (lines[i]));
  return events;
}

/* Returns the lines of a second run, which has no header. */
static QuoJson *
record (const QuoExperimentStep *steps, guint n_steps)
{
  static const QuoExperimentAdapter adapter = { .start = start,
                                                .connect = open_connection,
                                                .disconnect = g_free,
                                                .execute = execute,
                                                .sample = sample,
                                                .has_elections = has_elections };
  static const QuoExperimentClient clients[]
    = { { "alice", QUO_MINUTE }, { "bob", QUO_MILLISECOND } };
  static const char *nodes[] = { "A", "B" };
  const QuoExperimentPlan plan = { .n_nodes = 2,
                                   .nodes = nodes,
                                   .n_clients = 2,
                                   .clients = clients,
                                   .n_steps = n_steps,
                                   .steps = steps };
  g_autofree char *directory = quo_experiment_directory_create (NULL);
  g_autofree char *path = g_build_filename (directory, "recording", NULL);
  int saved = dup (STDOUT_FILENO);
  int file = creat (path, 0600);
  QuoJson *events;

  n_reads = 0;
  dup2 (file, STDOUT_FILENO);
  quo_experiment_run (&adapter, &plan, directory, 2);
  dup2 (saved, STDOUT_FILENO);
  close (saved);
  close (file);
  events = parse_recording (path);
  g_assert_no_errno (chdir ("/"));
  quo_experiment_directory_remove (directory);
  return events;
}

/* Selects the events whose @key is @value, and compares their values of @shown. */
static void
assert_sequence (const QuoJson *events,
                 const char *key,
                 const char *value,
                 const char *shown,
                 const char *expected)
{
  g_autoptr (GString) found = g_string_new (NULL);

  for (guint i = 0; i < quo_json_length (events); i++)
    if (g_strcmp0 (quo_json_get_text (quo_json_nth (events, i), key), value) == 0)
      g_string_append_printf (found, "%s ", quo_json_get_text (quo_json_nth (events, i), shown));
  g_assert_cmpstr (g_strchomp (found->str), ==, expected);
}

static QuoTime
time_of (const QuoJson *events, const char *key, const char *value)
{
  QuoTime time = -1;

  for (guint i = 0; time < 0 && i < quo_json_length (events); i++)
    if (g_strcmp0 (quo_json_get_text (quo_json_nth (events, i), key), value) == 0)
      g_assert_true (quo_json_int (quo_json_get (quo_json_nth (events, i), "time"), &time));
  g_assert_cmpint (time, >=, 0);
  return time;
}

static void
test_timeouts (void)
{
  const QuoExperimentAccess lost_write = { TRUE, "timeout", "1" };
  const QuoExperimentAccess lost_read = { FALSE, "timeout" };
  const QuoExperimentAccess read = { FALSE, "x" };
  const QuoExperimentStep steps[] = {
    { QUO_EXPERIMENT_WRITE, 0, 1, TRUE, .accesses = &lost_write, 1 },
    { QUO_EXPERIMENT_READ, 1, 2, TRUE, .accesses = &lost_read, 1 },
    { QUO_EXPERIMENT_TRANSACTION, 2, 3, TRUE, .accesses = &lost_write, 1 },
    { QUO_EXPERIMENT_READ, 3, 4, TRUE, .accesses = &read, 1 },
  };
  g_autoptr (QuoJson) events = record (steps, G_N_ELEMENTS (steps));

  assert_sequence (events, "process", "alice", "type",
                   "invoke info invoke fail invoke fail invoke ok");
}

static void
test_fates (void)
{
  const QuoExperimentAccess reads[]
    = { { FALSE, "timeout" }, { FALSE, "refused" }, { FALSE, "rejected" } };
  const QuoExperimentStep steps[] = {
    { QUO_EXPERIMENT_READ, 0, 1, TRUE, .accesses = &reads[0], 1 },
    { QUO_EXPERIMENT_READ, 1, 2, TRUE, .accesses = &reads[1], 1 },
    { QUO_EXPERIMENT_READ, 2, 3, TRUE, .accesses = &reads[2], 1 },
    { QUO_EXPERIMENT_READ, 3, 4, TRUE, 1, .accesses = reads, 1, .unreachable = 1 },
  };
  g_autoptr (QuoJson) events = record (steps, G_N_ELEMENTS (steps));

  assert_sequence (events, "type", "fail", "request", "unanswered unsent answered cut");
}

/* Only RESUME fills the role and ends the first read. Two nodes have no majority without either. */
static void
test_pause (void)
{
  const QuoExperimentAccess read = { FALSE, "held" };

  for (int i = 0; i < 4; i++)
    {
      int node = i % 2, role = node == 0 ? QUO_EXPERIMENT_AT_PRIMARY : QUO_EXPERIMENT_AT_BACKUP;
      const QuoExperimentStep steps[] = {
        { QUO_EXPERIMENT_PAUSE, 0, 0, TRUE, .node = node },
        { QUO_EXPERIMENT_READ, 1, 2, TRUE, 0, role, &read, 1 },
        { QUO_EXPERIMENT_READ, 3, 4, TRUE, 0, role, &read, 1 },
        { QUO_EXPERIMENT_RESUME, 5, 5, TRUE, .node = node },
      };
      g_autoptr (QuoJson) events = NULL;

      is_electing = i >= 2;
      events = record (steps, G_N_ELEMENTS (steps));
      g_assert_cmpint (time_of (events, "f", "resume"), <, QUO_MINUTE);
      assert_sequence (events, "type", "invoke", "node", node == 0 ? "A A" : "B B");
    }
  is_electing = FALSE;
}

static void
test_order (void)
{
  const QuoExperimentAccess write = { TRUE, "slow", "1" };
  const QuoExperimentAccess read = { FALSE, "x" };
  const QuoExperimentStep steps[] = {
    { QUO_EXPERIMENT_WRITE, 0, 1, TRUE, .accesses = &write, 1 },
    { QUO_EXPERIMENT_LINKS, 1, 1, TRUE, .action = "cut", .cut = QUO_EXPERIMENT_LINK (0, 1) },
    { QUO_EXPERIMENT_READ, 50 * QUO_MILLISECOND, QUO_SECOND, TRUE, 1, QUO_EXPERIMENT_AT_BACKUP,
      &read, 1 },
  };
  g_autoptr (QuoJson) events = record (steps, G_N_ELEMENTS (steps));
  QuoTime cut_at = time_of (events, "type", "links");

  g_assert_cmpint (time_of (events, "type", "ok"), <, cut_at);
  g_assert_cmpint (time_of (events, "process", "bob") - cut_at, >=, 50 * QUO_MILLISECOND);
  assert_sequence (events, "type", "invoke", "node", "A B");
}

static void
test_overlap (void)
{
  const QuoExperimentAccess fast[] = { { FALSE, "x" }, { TRUE, "after-both-reads", "1" } };
  const QuoExperimentAccess slow[] = { { FALSE, "slow" }, { TRUE, "after-both-reads", "2" } };
  const QuoExperimentStep steps[] = {
    { QUO_EXPERIMENT_TRANSACTION, 0, 10, TRUE, 0, 0, fast, 2 },
    { QUO_EXPERIMENT_TRANSACTION, 5, 15, TRUE, 1, 0, slow, 2 },
  };
  g_autoptr (QuoJson) events = record (steps, G_N_ELEMENTS (steps));

  assert_sequence (events, "process", "alice", "type", "invoke ok");
  assert_sequence (events, "process", "bob", "type", "invoke ok");
}

static void
test_hanging_node (void)
{
  const QuoExperimentAccess read = { FALSE, "hang" };
  const QuoExperimentStep steps[] = {
    { QUO_EXPERIMENT_READ, 0, 1, TRUE, .accesses = &read, 1 },
    { QUO_EXPERIMENT_SETTLE, 1, 1, TRUE },
  };
  g_autoptr (QuoJson) events = record (steps, G_N_ELEMENTS (steps));

  assert_sequence (events, "node", "B", "role", "backup unknown backup backup");
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/app/experiment/runner/only-a-write-that-timed-out-is-indeterminate",
                   test_timeouts);
  g_test_add_func ("/app/experiment/runner/slow-operation-shifts-the-schedule", test_order);
  g_test_add_func ("/app/experiment/runner/overlapping-transactions-read-before-writing",
                   test_overlap);
  g_test_add_func ("/app/experiment/runner/hanging-node-does-not-block-the-poller",
                   test_hanging_node);
  g_test_add_func ("/app/experiment/runner/failure-records-the-fate-of-its-request", test_fates);
  g_test_add_func ("/app/experiment/runner/script-does-not-wait-for-a-paused-node", test_pause);
  return g_test_run ();
}
