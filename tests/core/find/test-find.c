/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "common/history.h"
#include "find/find.h"

#include "history/formats/reader.h"
#include "run/run.h"

#include <string.h>

/* A cluster that elects a leader, is cut in two and elects another. */
static QuoRun *
new_run (void)
{
  static const char json[]
    = "{ \"quorate\": 1, \"seed\": 3, \"until\": \"4s\", \"protocol\": \"raft\","
      "  \"nodes\": [ { \"id\": \"A\" }, { \"id\": \"B\" }, { \"id\": \"C\" } ],"
      "  \"clients\": [ { \"id\": \"alice\", \"at\": \"A\", \"workload\":"
      "    { \"rate\": \"10/s\", \"reads\": 0.5, \"keys\": 2 } } ],"
      "  \"script\": [ { \"at\": \"2s\", \"do\": \"partition\","
      "                  \"groups\": [ [\"A\"], [\"B\", \"C\"] ] },"
      "                { \"at\": \"3s\", \"do\": \"heal\" } ] }";
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) scenario
    = quo_scenario_new_from_data ("test", json, strlen (json), &error);

  g_assert_no_error (error);

  return quo_run_new (scenario, QUO_TIME_NEVER, NULL, NULL, NULL);
}

typedef gboolean (*Definition) (QuoTrace       *trace,
                                const QuoEvent *event);

/* Compares what words find with what a loop over the events finds. */
static void
assert_finds (QuoTrace   *trace,
              const char *words,
              Definition  is_meant)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoFind) find = quo_find_new (words, trace, NULL, &error);
  guint n = 0;

  g_assert_no_error (error);
  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      QuoEvent event;
      gboolean is_found = quo_find_matches (find, i);

      quo_trace_read (trace, i, &event);
      if (is_found != is_meant (trace, &event))
        g_error ("“%s” and event %u: found %d", words, i, is_found);
      n += is_found;
    }
  /* Neither nothing nor everything, or the comparison would say little. */
  if (n == 0 || n == quo_trace_length (trace))
    g_error ("“%s” finds %u events", words, n);
}

static gboolean
is_message (const QuoEvent *event)
{
  return event->kind == QUO_EVENT_SEND || event->kind == QUO_EVENT_DELIVER
         || event->kind == QUO_EVENT_LOSE;
}

/* Told by the send alone. */
static gboolean
is_message_of (QuoTrace       *trace,
               const QuoEvent *event,
               const char     *kind,
               QuoEvent       *ret_send)
{
  if (!is_message (event))
    return FALSE;
  quo_trace_read (trace, event->kind == QUO_EVENT_SEND ? event->index : event->cause,
                  ret_send);

  return (int) ret_send->what
         == quo_declaration_find_message (quo_trace_declaration (trace), kind);
}

static gboolean
is_append_c_a (QuoTrace       *trace,
               const QuoEvent *event)
{
  QuoEvent send;

  return is_message_of (trace, event, "AppendEntries", &send) && send.node == 2
         && send.to == 0;
}

static gboolean
is_lost_append (QuoTrace       *trace,
                const QuoEvent *event)
{
  return is_append_c_a (trace, event)
         && (event->kind == QUO_EVENT_LOSE
             || (event->peer != QUO_NO_EVENT
                 && quo_trace_kind (trace, event->peer) == QUO_EVENT_LOSE));
}

static gboolean
is_late_vote (QuoTrace       *trace,
              const QuoEvent *event)
{
  QuoEvent send;

  /* Its first field is the term. */
  return is_message_of (trace, event, "RequestVote", &send) && send.values[0] > 1;
}

static gboolean
is_early_return (QuoTrace       *trace,
                 const QuoEvent *event)
{
  return event->kind == QUO_EVENT_RETURN && event->time < QUO_SECOND;
}

static gboolean
is_write_of_x (QuoTrace       *trace,
               const QuoEvent *event)
{
  return event->kind == QUO_EVENT_INVOKE && event->what == QUO_OP_WRITE
         && strcmp (quo_names_get (quo_trace_names (trace), (guint32) event->values[1]),
                    "x") == 0;
}

static gboolean
makes_leader (QuoTrace       *trace,
              const QuoEvent *event)
{
  const QuoDeclaration *d = quo_trace_declaration (trace);
  int role = quo_declaration_find_use (d, QUO_USE_ROLE);
  QuoChangeReader reader;
  QuoChange change;

  quo_trace_changes (trace, event->index, &reader);
  while (quo_change_reader_next (&reader, &change))
    if (change.field == (guint) role
        && change.value == quo_declaration_find_role (d, "leader"))
      return TRUE;

  return FALSE;
}

static void
words_find_what_a_loop_finds (void)
{
  g_autoptr (QuoRun) run = new_run ();
  QuoTrace *trace = quo_run_trace (run);

  g_assert_cmpstr (quo_declaration_message (
                     quo_trace_declaration (trace),
                     (guint) quo_declaration_find_message (quo_trace_declaration (trace),
                                                           "RequestVote"))->fields[0].id,
                   ==, "term");
  assert_finds (trace, "kind:AppendEntries from:C to:A", is_append_c_a);
  assert_finds (trace, "lost to:a from:c kind:appendentries", is_lost_append);
  assert_finds (trace, "kind:RequestVote term:>1", is_late_vote);
  assert_finds (trace, "kind:RequestVote -term:<=1", is_late_vote);
  assert_finds (trace, "kind:return time:<1s", is_early_return);
  assert_finds (trace, "kind:write key:x", is_write_of_x);
  assert_finds (trace, "role:leader", makes_leader);
}

static void
plain_words_are_looked_for_in_any_case (void)
{
  g_autoptr (QuoRun) run = new_run ();
  QuoTrace *trace = quo_run_trace (run);
  g_autoptr (QuoFind) low = quo_find_new ("election", trace, NULL, NULL);
  g_autoptr (QuoFind) high = quo_find_new ("ELECTION", trace, NULL, NULL);
  g_autoptr (QuoFind) both = quo_find_new ("\"Election Timeout\"", trace, NULL, NULL);
  guint n = 0;

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      g_assert_cmpint (quo_find_matches (low, i), ==, quo_find_matches (high, i));
      n += quo_find_matches (both, i);
      if (quo_find_matches (both, i))
        g_assert_cmpuint (quo_trace_kind (trace, i), ==, QUO_EVENT_TIMEOUT);
    }
  g_assert_cmpuint (n, >, 0);
}

/* A message is one thing to a person, and three events. */
static void
message_is_one_match (void)
{
  g_autoptr (QuoRun) run = new_run ();
  QuoTrace *trace = quo_run_trace (run);
  g_autoptr (QuoFind) all = quo_find_new ("kind:RequestVote", trace, NULL, NULL);
  g_autoptr (QuoFind) at = quo_find_new ("kind:RequestVote at:B to:B", trace, NULL, NULL);
  guint n_sent = 0, n_stops = 0, n_arrived = 0;

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      n_sent += quo_trace_kind (trace, i) == QUO_EVENT_SEND && quo_find_matches (all, i);
      n_stops += quo_find_is_stop (all, i);
      if (!quo_find_is_stop (at, i))
        continue;
      n_arrived++;
      g_assert_false (quo_find_matches (at, quo_trace_cause (trace, i)));
      g_assert_true (quo_find_matches_whole (at, quo_trace_cause (trace, i)));
    }
  g_assert_cmpuint (n_stops, ==, n_sent);
  g_assert_cmpuint (n_arrived, >, 0);
}

static void
mistakes_are_told_with_their_place (void)
{
  static const struct { const char *words; guint at; QuoFindError code; const char *says; }
  mistakes[] = {
    { "from:A tem:3", 8, QUO_FIND_ERROR_NAME, "did you mean “term”" },
    { "from:A term:", 13, QUO_FIND_ERROR_SYNTAX, "needs a value" },
    { "x \"never closed", 3, QUO_FIND_ERROR_SYNTAX, "missing closing" },
    { "kind:AppendEntry", 6, QUO_FIND_ERROR_VALUE, "did you mean “AppendEntries”" },
    { "kind:AppendEntry", 6, QUO_FIND_ERROR_VALUE, "RequestVote, RequestVoteReply" },
    { "kind:xyzzy", 6, QUO_FIND_ERROR_VALUE, "valid choices: RequestVote, " },
    { "xyzzy:1", 1, QUO_FIND_ERROR_NAME, "kind, from, to, at, client, time" },
    { "xyzzy:1", 1, QUO_FIND_ERROR_NAME, "command, serial" }, /* no second “client” */
    { "to:Zoe", 4, QUO_FIND_ERROR_VALUE, "A, B, C, alice" },
    { "term:three", 6, QUO_FIND_ERROR_VALUE, "a number or a time" },
    { "term:>three", 6, QUO_FIND_ERROR_VALUE, "only a number" },
    { "é role:leadre", 8, QUO_FIND_ERROR_VALUE, "did you mean “leader”" },
    { "\"\"", 1, QUO_FIND_ERROR_SYNTAX, "quoted text is empty" },
  };
  g_autoptr (QuoRun) run = new_run ();

  for (guint i = 0; i < G_N_ELEMENTS (mistakes); i++)
    {
      g_autoptr (GError) error = NULL;
      guint at = 0;
      QuoFind *find = quo_find_new (mistakes[i].words, quo_run_trace (run), &at, &error);

      if (find != NULL)
        g_error ("“%s” is taken", mistakes[i].words);
      g_assert_error (error, QUO_FIND_ERROR, (int) mistakes[i].code);
      if (strstr (error->message, mistakes[i].says) == NULL || at != mistakes[i].at)
        g_error ("“%s”: %u, %s", mistakes[i].words, at, error->message);
    }
}

static void
recorded_histories_are_searched_too (void)
{
  static const char edn[]
    = "{:process 0, :type :invoke, :f :write, :value 1}\n"
      "{:process 0, :type :ok, :f :write, :value 1}\n"
      "{:process 1, :type :invoke, :f :read, :value nil}\n"
      "{:process 1, :type :ok, :f :read, :value 2}\n";
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoHistory) history
    = history_read ("h.edn", edn, strlen (edn), NULL, &error);
  g_autoptr (QuoFind) reads = NULL;
  g_autoptr (QuoFind) one = NULL;

  g_assert_no_error (error);
  reads = quo_find_new_for_history ("kind:read value:2", history, NULL, &error);
  g_assert_no_error (error);
  g_assert_false (quo_find_matches_operation (reads, 0));
  g_assert_true (quo_find_matches_operation (reads, 1));
  one = quo_find_new_for_history ("value:1 write", history, NULL, &error);
  g_assert_no_error (error);
  g_assert_true (quo_find_matches_operation (one, 0));
  g_assert_false (quo_find_matches_operation (one, 1));
  g_assert_null (quo_find_new_for_history ("term:3", history, NULL, &error));
  g_assert_error (error, QUO_FIND_ERROR, QUO_FIND_ERROR_NAME);
}

int
main (int    argc,
      char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/find/words-find-what-a-loop-finds", words_find_what_a_loop_finds);
  g_test_add_func ("/core/find/plain-words-are-looked-for-in-any-case",
                   plain_words_are_looked_for_in_any_case);
  g_test_add_func ("/core/find/message-is-one-match", message_is_one_match);
  g_test_add_func ("/core/find/mistakes-are-told-with-their-place",
                   mistakes_are_told_with_their_place);
  g_test_add_func ("/core/find/recorded-histories-are-searched-too",
                   recorded_histories_are_searched_too);

  return g_test_run ();
}
