/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The subject of a narration step, by the rule and by “focus”. */

#include "common/levels.h"
#include "run/steps.h"
#include "scenario/focus.h"

#define WRITE "{ 'at': '300ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': '1' }"

/* The second step of a run in which A is elected, and Alice writes at 300 ms. */
#define STEP(previous, step)                                       \
  RAFT ("'until': '1s'," ALICE "'script': [" ELECT ", " WRITE "]," \
        "'story': [{ 'at': '" previous "', 'text': 'Before.' }, " step "],")

typedef struct
{
  const char *claim;
  const char *scenario;
  const char *subject;
} Case;

static const Case cases[] = {
  { "look-at-limits-the-subject",
    STEP ("200ms", "{ 'at': '400ms', 'text': 'A write.', 'look-at': ['alice'] }"),
    "alice>A Request, A>alice Reply" },
  { "text-names-a-participant",
    STEP ("200ms", "{ 'at': '400ms', 'text': 'It reaches C.', 'look-at': ['alice'] }"),
    "alice>A Request, A>C AppendEntries, A>alice Reply" },
  { "role-names-its-nodes",
    STEP ("200ms", "{ 'at': '400ms', 'text': 'It is stored.', 'look-at': ['@follower'] }"),
    "A>B AppendEntries, A>C AppendEntries, B>A AppendEntriesReply, C>A AppendEntriesReply" },
  { "text-names-a-periodic-kind",
    STEP ("500ms", "{ 'at': '900ms', 'text': 'Heartbeats go on.', 'look-at': ['A'] }"),
    "A>B AppendEntries, A>C AppendEntries" },
  { "text-names-a-kind-that-is-lost",
    RAFT ("'until': '1s', 'script': [" ELECT ", { 'at': '500ms', 'do': 'crash', 'node': 'B' },"
          "                          { 'at': '700ms', 'do': 'crash', 'node': 'C' }],"
          "'story': [{ 'at': '400ms', 'text': 'Before.' },"
          "          { 'at': '900ms', 'text': 'Heartbeats are lost.', 'look-at': ['B', 'C'] }],"),
    /* Each crash has a first loss on each link. */
    "A>B AppendEntries lost, A>B AppendEntries lost, A>C AppendEntries lost" },
  { "quiet-step-has-no-subject",
    STEP ("500ms", "{ 'at': '900ms', 'text': 'Nothing changes.', 'look-at': ['A'] }"), "" },
  { "message-in-flight-throughout-counts",
    STEP ("303ms", "{ 'at': '305ms', 'text': 'It is on its way.', 'look-at': ['C'] }"),
    "A>C AppendEntries" },
  { "focus-replaces-the-rule",
    STEP ("0ms",
          "{ 'at': '400ms', 'text': 'A vote.', 'look-at': ['alice'],"
          "  'focus': ['kind:RequestVoteReply from:C'] }"),
    "C>A RequestVoteReply" },
  { "focus-matches-a-message-in-flight",
    STEP ("303ms", "{ 'at': '305ms', 'text': 'Still.', 'focus': ['to:B'] }"), "A>B AppendEntries" },
  { "focus-recalls-an-earlier-exchange",
    STEP ("200ms", "{ 'at': '400ms', 'text': 'Votes.', 'focus': ['kind:RequestVoteReply'] }"),
    "B>A RequestVoteReply, C>A RequestVoteReply" },
  { "focus-recalls-an-earlier-operation",
    STEP ("400ms", "{ 'at': '500ms', 'text': 'Hers.', 'focus': ['client:alice'] }"),
    "alice>A Request, A>alice Reply" },
  { "focus-on-an-operation-brings-its-messages",
    STEP ("200ms", "{ 'at': '400ms', 'text': 'A write.', 'focus': ['kind:write'] }"),
    "alice>A Request, A>alice Reply" },
  { "empty-focus-selects-nothing", STEP ("0ms", "{ 'at': '400ms', 'text': 'No.', 'focus': [] }"),
    "" },
  { "traffic-before-a-fault-is-context",
    RAFT ("'until': '1s', 'script': [" ELECT ", { 'at': '200ms', 'do': 'crash', 'node': 'C' }],"
          "'story': [{ 'at': '0s', 'text': 'Before.' }, { 'at': '201ms', 'text': 'C crashes.' }],"),
    "" },
};

static void
check_case (gconstpointer data)
{
  const Case *self = data;
  g_autoptr (QuoRun) run = run_text (self->scenario);
  g_autoptr (QuoRelevance) levels = quo_relevance_new_for_step (run, 1);

  assert_messages (run, levels, SUBJECT, 0, self->subject);
  /* The first vote request is the run's subject, but not that of any of these steps. */
  g_assert_cmpint (quo_relevance_level (levels, find_event (run, QUO_EVENT_SEND, 0)), ==,
                   QUO_LEVEL_CONTEXT);
}

static void
focus_matches_a_pending_operation (void)
{
  g_autoptr (QuoRun) run
    = run_text (STEP ("303ms", "{ 'at': '305ms', 'text': 'She waits.', 'focus': ['kind:write'] }"));
  g_autoptr (QuoRelevance) levels = quo_relevance_new_for_step (run, 1);

  g_assert_cmpint (quo_relevance_level (levels, find_event (run, QUO_EVENT_INVOKE, 0)), ==,
                   QUO_LEVEL_SUBJECT);
  assert_messages (run, levels, SUBJECT, 0, "");
}

/* The message is sent thousands of events before the step begins. */
static void
focus_finds_a_long_delayed_message (void)
{
  g_autoptr (QuoRun) run
    = run_text ("{ 'quorate': 1, 'protocol': 'raft', 'nodes': ['A', 'B', 'C'], 'until': '60s',"
                "  'network': { 'latency': '10ms', 'messages': { 'TimeoutNow': '55s' } },"
                "  'script': [" ELECT ", { 'at': '1s', 'do': 'transfer', 'node': 'A', 'to': 'B' }],"
                "  'story': [{ 'at': '50s', 'text': 'Before.' },"
                "            { 'at': '51s', 'text': 'Still.', 'focus': ['kind:TimeoutNow'] }] }");
  g_autoptr (QuoRelevance) levels = quo_relevance_new_for_step (run, 1);

  g_assert_cmpuint (quo_trace_find (quo_run_trace (run), 50 * QUO_SECOND), >, 5000);
  assert_messages (run, levels, SUBJECT, 0, "A>B TimeoutNow");
}

static gboolean
matches_in_step (QuoRun *run, guint step, QuoFind *filter)
{
  QuoTrace *trace = quo_run_trace (run);
  QuoTime from = step > 0 ? quo_run_story (run, step - 1)->at : -1;
  guint32 first = quo_trace_find (trace, from);
  guint32 end = quo_trace_find (trace, quo_run_story (run, step)->at);
  g_autoptr (QuoRelevance) levels = quo_relevance_new_for_step (run, step);

  for (guint32 i = 0; i < end; i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_SEND && quo_trace_peer (trace, i) >= first
        && quo_find_matches (filter, i))
      return quo_relevance_level (levels, i) == QUO_LEVEL_SUBJECT;
  for (guint32 i = 0; i < end; i++)
    if (((quo_trace_kind (trace, i) == QUO_EVENT_NOTE && i >= first)
         || (quo_trace_kind (trace, i) == QUO_EVENT_COMMAND && i >= first)
         || (quo_trace_kind (trace, i) == QUO_EVENT_INVOKE && quo_trace_peer (trace, i) >= first))
        && quo_find_matches (filter, i))
      return quo_relevance_level (levels, i) == QUO_LEVEL_SUBJECT;
  /* Otherwise the filter recalls an earlier match. */
  for (guint32 i = 0; i < end; i++)
    if (quo_find_matches (filter, i) && quo_relevance_level (levels, i) == QUO_LEVEL_SUBJECT)
      return TRUE;
  return FALSE;
}

static gboolean
has_filter (QuoScenario *scenario)
{
  const QuoJson *story = quo_json_get (quo_scenario_json (scenario), "story");

  for (guint i = 0; i < quo_json_length (story); i++)
    if (quo_json_length (quo_json_get (quo_json_nth (story, i), "focus")) > 0)
      return TRUE;
  return FALSE;
}

static guint
check_filters (const char *path)
{
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, NULL);
  g_autoptr (QuoRun) run = has_filter (scenario) ? scenario_run (scenario) : NULL;
  guint n = 0;

  for (guint step = 0; run != NULL && step < quo_scenario_n_story (scenario); step++)
    {
      g_autoptr (GPtrArray) focus = quo_scenario_focus (scenario, step, quo_run_trace (run));

      for (guint i = 0; focus != NULL && i < focus->len; i++, n++)
        if (!matches_in_step (run, step, focus->pdata[i]))
          g_test_fail_printf ("%s, step %u: “%s” matches no message, note, command or operation",
                              path, step, quo_find_words (focus->pdata[i]));
    }
  return n;
}

static void
every_bundled_filter_matches_in_its_step (void)
{
  static const char *const folders[] = { "scenarios", "scenarios/experiments", "scenarios/papers",
                                         "scenarios/presets", "scenarios/programs" };
  guint n = 0;

  for (guint f = 0; f < G_N_ELEMENTS (folders); f++)
    {
      g_autoptr (GPtrArray) paths = scenario_paths (folders[f]);

      for (guint i = 0; i < paths->len; i++)
        n += check_filters (paths->pdata[i]);
    }
  g_assert_cmpuint (n, >, 100);
}

static void
violation_brings_its_other_operations (void)
{
  g_autoptr (QuoRun) run = run_shipped ("raft-stale-read");
  g_autoptr (QuoRelevance) explaining = quo_relevance_new_for_step (run, 6);
  g_autoptr (QuoRelevance) later = quo_relevance_new_for_step (run, 7);
  guint32 bobs_write = find_event (run, QUO_EVENT_INVOKE, 1);

  assert_messages (run, explaining, SUBJECT, 1000,
                   "bob>S3 Request, S3>bob Reply, alice>S1 Request, S1>alice Reply");
  g_assert_cmpint (quo_relevance_level (explaining, bobs_write), ==, QUO_LEVEL_SUBJECT);
  g_assert_cmpint (quo_relevance_level (later, bobs_write), ==, QUO_LEVEL_CONTEXT);
}

/* The last step only comments on the two reads. */
static void
idle_step_recalls_a_violation (void)
{
  g_autoptr (QuoRun) run = run_shipped ("quorum-new-then-old");
  g_autoptr (QuoRelevance) levels = quo_relevance_new_for_step (run, 4);

  assert_messages (run, levels, SUBJECT, 140,
                   "bob>A Request, A>bob Reply, carol>B Request, B>carol Reply");
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *path = g_strconcat ("/core/run/step/", cases[i].claim, NULL);

      g_test_add_data_func (path, &cases[i], check_case);
    }
  g_test_add_func ("/core/run/step/focus-matches-a-pending-operation",
                   focus_matches_a_pending_operation);
  g_test_add_func ("/core/run/step/focus-finds-a-long-delayed-message",
                   focus_finds_a_long_delayed_message);
  g_test_add_func ("/core/run/step/every-bundled-filter-matches-in-its-step",
                   every_bundled_filter_matches_in_its_step);
  g_test_add_func ("/core/run/step/violation-brings-its-other-operations",
                   violation_brings_its_other_operations);
  g_test_add_func ("/core/run/step/idle-step-recalls-a-violation", idle_step_recalls_a_violation);

  return g_test_run ();
}
