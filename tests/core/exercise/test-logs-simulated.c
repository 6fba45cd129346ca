/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Plays the elections of generated exercises, and compares the protocol's run with the answers. */

#include "common/sample.h"
#include "common/scenario-fixture.h"
#include "logs-fixture.h"
#include "trace/scan.h"

#define SERVERS_MAX 7
#define LENGTH_MAX  32

/* The fields of AppendEntriesReply and RequestVoteReply. */
enum
{
  REPLY_TERM,
  REPLY_IS_POSITIVE,
  REPLY_INDEX
};

typedef struct
{
  guint length;
  guint terms[LENGTH_MAX];
} Log;

typedef struct
{
  guint n;
  Log logs[SERVERS_MAX];
  int leader; /* of the last term, or -1 */
  guint term;
  guint offset; /* of the indices */
} Cluster;

static guint
rank (const Log *log)
{
  return log->length > 0 ? log->terms[log->length - 1] * LENGTH_MAX + log->length : 0;
}

static void
run_term (Cluster *self, GRand *random)
{
  guint leader = (guint) g_rand_int_range (random, 0, (int) self->n), n_votes = 0;
  Log *own = &self->logs[leader];

  self->term++;
  for (guint i = 0; i < self->n; i++)
    n_votes += rank (&self->logs[i]) <= rank (own);
  self->leader = 2 * n_votes > self->n ? (int) leader : -1;
  if (self->leader < 0)
    return;
  for (int n_new = g_rand_int_range (random, 0, 4); n_new > 0; n_new--)
    own->terms[own->length++] = self->term;
  for (guint i = 0; i < self->n; i++)
    {
      guint n_sent
        = own->length - (guint) g_rand_int_range (random, 0, (int) MIN (own->length, 3) + 1);
      Log *log = &self->logs[i];

      if (g_rand_boolean (random) || n_sent == 0
          || (log->length >= n_sent && log->terms[n_sent - 1] == own->terms[n_sent - 1]))
        continue;
      *log = *own;
      log->length = n_sent;
    }
}

/* The logs come from a random run of Raft's rules. */
static GString *
generate (guint32 seed, Cluster *self)
{
  g_autoptr (GRand) random = g_rand_new_with_seed (seed);
  GString *text = g_string_new (NULL);

  *self = (Cluster){ .n = (guint) g_rand_int_range (random, 2, SERVERS_MAX + 1) };
  for (int n_terms = g_rand_int_range (random, 2, 10); n_terms > 0; n_terms--)
    run_term (self, random);
  if (seed % 3 == 0)
    self->leader = -1;
  self->offset = seed % 5 == 0 ? 9 : 0;
  g_string_append_printf (text, "index: %u\n", self->offset + 1);
  for (guint i = 0; i < self->n; i++)
    {
      g_string_append_printf (text, "S%u", i + 1);
      if ((int) i == self->leader)
        g_string_append_printf (text, " (leader, term %u)", self->term);
      else if (g_rand_int_range (random, 0, 8) == 0)
        g_string_append (text, " (down)");
      g_string_append_c (text, ':');
      for (guint k = 0; k < self->logs[i].length; k++)
        g_string_append_printf (text, " %u", self->logs[i].terms[k]);
      g_string_append_c (text, '\n');
    }
  return text;
}

static const QuoDeclaration *
declaration_of (QuoRun *run)
{
  return quo_trace_declaration (quo_run_trace (run));
}

static gboolean
is_message (QuoRun *run, const QuoEvent *send, const char *id)
{
  return (int) send->what == quo_declaration_find_message (declaration_of (run), id);
}

static guint
field (QuoRun *run, const char *id)
{
  return (guint) quo_declaration_find_field (declaration_of (run), id);
}

static void
confirm_election (const QuoTypedExercise *exercise, JsonObject *election, guint n_servers)
{
  guint candidate = logs_server (json_object_get_string_member (election, "candidate"));
  g_autoptr (QuoScenario) scenario = exercise->kind->play (exercise, (int) candidate);
  g_autoptr (QuoRun) run = scenario_run (scenario);
  g_autoptr (QuoReplay) end = quo_run_new_replay (run);
  int leader = quo_declaration_find_role (declaration_of (run), "leader");
  gboolean wins = json_object_get_boolean_member (election, "wins");
  guint voters = 1U << candidate;

  quo_each_event (send, quo_run_trace (run), QUO_EVENT_SEND, 0, quo_run_n_events (run))
    if (is_message (run, &send, "RequestVoteReply") && send.values[REPLY_IS_POSITIVE])
      voters |= 1U << send.node;
  g_assert_cmphex (voters, ==, logs_servers (election, "votes"));
  quo_replay_seek (end, quo_run_n_events (run));
  for (guint i = 0; i < n_servers; i++)
    {
      g_assert_cmpint (quo_replay_scalar (end, i, field (run, "role")) == leader, ==,
                       wins && i == candidate);
      /* The run lasts until the winner has repaired every running server. */
      if (wins && quo_replay_life (end, i) == QUO_LIFE_UP)
        g_assert_cmpuint (quo_table_n_rows (quo_replay_table (end, i, field (run, "log"))), ==,
                          quo_table_n_rows (quo_replay_table (end, candidate, field (run, "log"))));
    }
}

/* Returns the log that @repair leaves, as in the answer. */
static Log
apply_repair (const Cluster *cluster, Log log, JsonObject *repair)
{
  JsonArray *deleted = json_object_get_array_member (repair, "deleted");
  JsonArray *sent = json_object_get_array_member (repair, "sent");

  for (guint i = json_array_get_length (deleted); i-- > 0; log.length--)
    g_assert_cmpint (json_array_get_int_element (deleted, i), ==, cluster->offset + log.length);
  for (guint i = 0; i < json_array_get_length (sent); i++)
    log.terms[log.length++] = (guint) json_array_get_int_element (sent, i);
  return log;
}

/* A heartbeat repeats a probe, so each rejected index counts once. */
static void
confirm_repair (const Cluster *cluster, QuoRun *run, QuoReplay *end, JsonObject *repair)
{
  guint follower = logs_server (json_object_get_string_member (repair, "follower"));
  gint64 probe = cluster->offset + cluster->logs[cluster->leader].length, n_rejections = 0;
  Log expected = apply_repair (cluster, cluster->logs[follower], repair);
  const QuoTable *log = quo_replay_table (end, follower, field (run, "log"));

  quo_each_event (send, quo_run_trace (run), QUO_EVENT_SEND, 0, quo_run_n_events (run))
    if (send.node == follower && is_message (run, &send, "AppendEntriesReply")
        && !send.values[REPLY_IS_POSITIVE] && send.values[REPLY_INDEX] == probe)
      {
        n_rejections++;
        probe--;
      }
  g_assert_cmpint (json_object_get_int_member (repair, "rejections"), ==, n_rejections);
  g_assert_cmpint (json_object_get_int_member (repair, "match-index"), ==, probe);
  g_assert_cmpuint (log != NULL ? quo_table_n_rows (log) : 0, ==, expected.length);
  for (guint i = 0; i < expected.length; i++)
    g_assert_cmpint (quo_table_nth (log, i, NULL)[0], ==, expected.terms[i]);
}

/* The leader appends no entry. Returns the number of followers that it has repaired. */
static guint
confirm_repairs (const Cluster *cluster, const QuoTypedExercise *exercise, JsonArray *repairs)
{
  g_autoptr (QuoScenario) played = exercise->kind->play (exercise, -1);
  g_autoptr (QuoScenario) scenario
    = quo_scenario_with_value (played, "options.no-op", "false", NULL);
  g_autoptr (QuoRun) run = scenario_run (scenario);
  g_autoptr (QuoReplay) end = quo_run_new_replay (run);
  guint n = 0;

  quo_replay_seek (end, quo_run_n_events (run));
  if (quo_replay_scalar (end, (guint) cluster->leader, field (run, "role"))
      != quo_declaration_find_role (declaration_of (run), "leader"))
    return 0;
  g_assert_cmpuint (json_array_get_length (repairs), ==, cluster->n - 1);
  for (guint i = 0; i < cluster->n - 1; i++)
    {
      JsonObject *repair = json_array_get_object_element (repairs, i);

      if (quo_replay_life (end, logs_server (json_object_get_string_member (repair, "follower")))
          != QUO_LIFE_UP)
        continue;
      confirm_repair (cluster, run, end, repair);
      n++;
    }
  return n;
}

static void
the_protocol_confirms_elections_and_repairs (void)
{
  guint n_elections = 0, n_repairs = 0;

  for (guint32 seed = 0; seed < sample_size (100, 1000); seed++)
    {
      Cluster cluster;
      g_autoptr (GString) text = generate (seed, &cluster);
      g_autoptr (QuoTypedExercise) exercise = logs_read (text);
      g_autoptr (JsonObject) report = logs_report (exercise);
      JsonArray *elections = json_object_get_array_member (report, "elections");

      g_test_message ("seed %u", seed);
      for (guint i = 0; i < json_array_get_length (elections); i++, n_elections++)
        confirm_election (exercise, json_array_get_object_element (elections, i), cluster.n);
      if (cluster.leader >= 0)
        n_repairs
          += confirm_repairs (&cluster, exercise, json_object_get_array_member (report, "repairs"));
    }
  g_test_message ("%u elections, %u repairs", n_elections, n_repairs);
  g_assert_cmpuint (n_repairs, >, 50);
}

static void
the_logs_of_a_run_are_reachable (void)
{
  guint n = sample_size (1000, 20000), n_undecided = 0;

  for (guint32 seed = 0; seed < n; seed++)
    {
      Cluster cluster;
      g_autoptr (GString) text = generate (seed, &cluster);
      g_autoptr (QuoTypedExercise) exercise = logs_read (text);

      if (quo_typed_exercise_verdict (exercise) == QUO_VERDICT_VIOLATED)
        g_error ("these logs are reachable:\n%s", text->str);
      if (quo_typed_exercise_verdict (exercise) == QUO_VERDICT_UNDECIDED)
        {
          g_test_message ("undecided:\n%s", text->str);
          n_undecided++;
        }
    }
  g_test_message ("%u of %u are undecided", n_undecided, n);
  g_assert_cmpuint (n_undecided, <=, n / 200);
}

/* Any terms, under any names that the reader accepts. The first seeds are at its limits. */
static GString *
generate_unusual (guint32 seed)
{
  static const char *const names[] = { "Server 1",
                                       "S1'",
                                       "(a)",
                                       "b)",
                                       "s1",
                                       "S1",
                                       "Сервер",
                                       "节点",
                                       "all",
                                       "client",
                                       "leader",
                                       "x_1",
                                       "𠀀𠀀𠀀𠀀𠀀𠀀𠀀𠀀𠀀𠀀𠀀𠀀𠀀𠀀𠀀𠀀𠀀𠀀𠀀𠀀𠀀𠀀𠀀𠀀" };
  static const guint first_indices[] = { QUO_GIVEN_INDEX_MAX, 0, 1 };
  g_autoptr (GRand) random = g_rand_new_with_seed (seed);
  GString *text = g_string_new (NULL);
  gboolean is_largest = seed < 2;
  guint n = is_largest ? QUO_GIVEN_SERVERS_MAX : (guint) g_rand_int_range (random, 3, 10);
  guint n_unusual = MIN (n - 2, G_N_ELEMENTS (names));

  g_string_append_printf (text, "index: %u\n", first_indices[seed % G_N_ELEMENTS (first_indices)]);
  for (guint i = 0; i < n; i++)
    {
      guint length = is_largest ? QUO_GIVEN_ENTRIES_MAX : (guint) g_rand_int_range (random, 0, 5);

      if (i < n_unusual)
        g_string_append (text, names[(seed + i) % G_N_ELEMENTS (names)]);
      else
        g_string_append_printf (text, "N%u", i);
      /* Each pattern of names needs a mark, because its lines could otherwise be headings. */
      if (i == 0 && seed % 2 == 0)
        g_string_append (text, " (leader):");
      else
        g_string_append (text, i <= n_unusual ? " (down):" : ":");
      for (guint k = 0; k < length; k++)
        g_string_append_printf (text, " %d",
                                is_largest ? QUO_GIVEN_TERM_MAX : g_rand_int_range (random, 1, 5));
      g_string_append_c (text, '\n');
    }
  return text;
}

static void
any_accepted_exercise_can_be_played (void)
{
  for (guint32 seed = 0; seed < sample_size (100, 2000); seed++)
    {
      g_autoptr (GString) text = generate_unusual (seed);
      g_autoptr (QuoTypedExercise) exercise = logs_read (text);

      g_test_message ("seed %u", seed);
      g_assert_nonnull (exercise);

      g_autofree char *label = exercise->kind->describe_play (exercise, (int) seed % 4 - 1);

      g_assert_nonnull (label);

      g_autoptr (QuoScenario) scenario = exercise->kind->play (exercise, (int) seed % 4 - 1);
      g_autoptr (QuoRun) run = scenario_run (scenario);

      g_assert_cmpuint (quo_run_n_events (run), >, 0);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/exercise/logs/the-protocol-confirms-elections-and-repairs",
                   the_protocol_confirms_elections_and_repairs);
  g_test_add_func ("/core/exercise/logs/the-logs-of-a-run-are-reachable",
                   the_logs_of_a_run_are_reachable);
  g_test_add_func ("/core/exercise/logs/any-accepted-exercise-can-be-played",
                   any_accepted_exercise_can_be_played);
  return g_test_run ();
}
