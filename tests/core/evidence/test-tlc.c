/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* TLC wrote the samples. What is expected is what it printed beside them. */

#include "common/replay.h"
#include "fixture.h"

static const char *
value_at (QuoRun     *run,
          guint       state,
          const char *lane,
          const char *variable)
{
  QuoNames *names = quo_trace_names (quo_run_trace (run));
  const QuoTable *table;
  guint node;

  quo_replay_seek_time (replay_of (run), (state - 1) * 10 * QUO_MILLISECOND);
  g_assert_true (g_ptr_array_find_with_equal_func (quo_run_evidence (run)->lanes, lane,
                                                   g_str_equal, &node));
  table = quo_replay_table (replay_of (run), node, 0);
  for (guint i = 0; i < quo_table_n_rows (table); i++)
    {
      gint64 key;
      const gint64 *value = quo_table_nth (table, i, &key);

      if (key == quo_names_lookup (names, variable))
        return quo_names_get (names, (guint32) *value);
    }

  return NULL;
}

static void
each_process_has_its_variables (void)
{
  static const char * const states[][4] = {
    { "working", "working", "none", "⟨⟩" },
    { "prepared", "working", "none", "⟨r1⟩" },
    { "prepared", "working", "commit", "⟨r1⟩" },
    { "committed", "working", "commit", "⟨r1⟩" },
    { "committed", "aborted", "commit", "⟨r1⟩" },
  };
  g_autoptr (QuoRun) run = run_file (SAMPLE ("commit.tlc.json"), NULL);

  for (guint i = 0; i < G_N_ELEMENTS (states); i++)
    {
      g_assert_cmpstr (value_at (run, i + 1, "r1", "state"), ==, states[i][0]);
      g_assert_cmpstr (value_at (run, i + 1, "r2", "state"), ==, states[i][1]);
      g_assert_cmpstr (value_at (run, i + 1, "global", "decision"), ==, states[i][2]);
      g_assert_cmpstr (value_at (run, i + 1, "global", "votes"), ==, states[i][3]);
    }
  assert_events (run, QUO_EVENT_NOTE, "10 r1: 2: Prepare(r1) → state = prepared\n*"
                                      "20 global: 3: Decide → decision = commit\n"
                                      "30 r1: 4: Learn(r1) → state = committed\n"
                                      "40 r2: 5: GiveUp(r2) → state = aborted\n");
  assert_events (run, QUO_EVENT_VIOLATION, "40 r2: *ends in state 5\n");
}

static void
loop_closes_with_its_action (void)
{
  g_autoptr (QuoRun) run = run_file (SAMPLE ("lock.tlc.json"), NULL);

  g_assert_cmpstr (value_at (run, 4, "1", "pc"), ==, "in");
  g_assert_cmpstr (value_at (run, 4, "global", "lock"), ==, "[held ↦ TRUE, by ↦ 1]");
  assert_events (run, QUO_EVENT_NOTE, "*40 1: back to 2: Leave(1) → pc = *\n*");
  assert_events (run, QUO_EVENT_VIOLATION, "*returns to state 2*");
}

static void
states_alone_tell_the_processes (void)
{
  g_autoptr (QuoRun) run = run_text ("[{\"x\":[0,0],\"y\":[5,5],\"q\":[7]},"
                                     " {\"x\":[0,1],\"y\":[5,5],\"q\":[]}]",
                                     OPTIONS (.format = QUO_EVIDENCE_TLC));

  assert_events (run, QUO_EVENT_NOTE, "10 2: 2: Next → x = 1\n10 global: q = ⟨⟩\n");
}

static void
mistakes_have_their_place (void)
{
  assert_refused ("{\"state\":[[1,{}],\n [2]]}", NULL, "f:2:2: expected a state*");
  assert_refused ("{\"counterexample\":{\"action\":[[]]}}", NULL, "f:1:30: expected a step*");
  assert_refused ("{\"state\":[[1,{}]]} x", NULL, "f:1:20: expected the end*");
}

/* a asks b and c. The request to c is lost, b answers, and a asks c again. */
static void
messages_in_a_bag_arrive_or_are_lost (void)
{
  g_autoptr (QuoRun) run = run_file (SAMPLE ("bag.tlc.json"), NULL);

  assert_events (run, QUO_EVENT_SEND, "10 a: ask to c\n10 a: ask to b\n"
                                      "30 b: tell log=⟨1, 2⟩ to a\n40 a: ask to c\n");
  assert_events (run, QUO_EVENT_LOSE, "20 c: ask*");
  assert_events (run, QUO_EVENT_DELIVER, "30 b: ask from a\n40 a: tell log=⟨1, 2⟩ from b\n");
}

/* Both vote before either vote is counted, and both hear the one decision. */
static void
actions_name_the_messages_that_stay (void)
{
  g_autoptr (QuoRun) run = run_file (SAMPLE ("votes.tlc.json"), NULL);

  assert_events (run, QUO_EVENT_DELIVER,
                 "30 global: Yes by=b from b\n40 global: Yes by=a from a\n"
                 "50 a: Go from global\n60 b: Go from global\n");
}

/* 2 sends the same to 1 twice, and 1 takes one. The counters are no messages. */
static void
channels_keep_their_order (void)
{
  g_autoptr (QuoRun) run = run_text (
    "[{\"pc\":[0,0],\"sent\":[0,0],\"chan\":[[[],[]],[[],[]]]},"
    " {\"pc\":[0,1],\"sent\":[0,1],\"chan\":[[[],[7]],[[],[]]]},"
    " {\"pc\":[0,2],\"sent\":[0,2],\"chan\":[[[],[7,7]],[[],[]]]},"
    " {\"pc\":[0,2],\"sent\":[0,2],\"chan\":[[[],[7]],[[],[]]]}]",
    OPTIONS (.format = QUO_EVIDENCE_TLC));
  QuoTrace *trace = quo_run_trace (run);
  guint32 delivery = quo_trace_find (trace, 29 * QUO_MILLISECOND);

  assert_events (run, QUO_EVENT_SEND, "10 2: 7 to 1\n20 2: 7 to 1\n");
  assert_events (run, QUO_EVENT_DELIVER, "30 1: 7 from 2\n");
  g_assert_cmpint (quo_trace_time (trace, quo_trace_cause (trace, delivery)), ==,
                   10 * QUO_MILLISECOND);
}

static void
only_addressed_messages_need_no_receipt (void)
{
  g_autoptr (QuoRun) run = run_text ("[{\"pc\":[0,0],\"air\":[]},"
                                     " {\"pc\":[1,0],\"air\":[{\"to\":2,\"v\":5},{\"v\":6}]}]",
                                     OPTIONS (.format = QUO_EVIDENCE_TLC));

  assert_events (run, QUO_EVENT_DELIVER, "15 2: v=5 from 1\n");
}

static void
every_chunk_of_a_counterexample_is_a_violation (void)
{
  g_autoptr (QuoRun) run = run_text ("[[1,{\"x\":1}],[2,{\"x\":2}],[3,{\"x\":3}]]",
                                     OPTIONS (.n_bytes_max = 1000));

  g_assert_cmpint (info_of (run)->resume, >, 0);
  assert_events (run, QUO_EVENT_VIOLATION, "*continues in the next chunk, up to state 3\n");
}

#define LONG "100, 200, 300, 400, 500, 600"

static void
labels_show_the_part_that_changed (void)
{
  static const struct
  {
    const char *before, *after, *label;
  } cases[] = {
    { "[n |-> 1, r |-> [a |-> 1, b |-> 2]]", "[r |-> [b |-> 3, a |-> 1], n |-> 1]", "v.r.b = 3" },
    { "[n |-> 1, f |-> (7 :> 0 @@ 9 :> 0)]", "[n |-> 2, f |-> (7 :> 0 @@ 8 :> 1)]",
      "v.n = 2, v.f[8] = 1, v.f[9] removed" },
    { "{" LONG "}", "{700, " LONG "}", "v gains 700" },
    { "{1}", "{1, 2}", "v = {1, 2}" },
    { "<<" LONG ">>", "<<100, 200, 300, 401, 500, 600>>", "v[4] = 401" },
    { "<<0, " LONG ">>", "<<" LONG ", 700>>", "v gains 700, v loses 0" },
    { "<<" LONG ">>", "<<" LONG ", 600>>", "v gains 600" },
    { "<<0, " LONG ">>", "<<" LONG ", 0>>", "v = ⟨" LONG ", 0⟩" },
    { "{}", "{" LONG "}", "v gains 100, v gains 200, v gains 300, v gains 400 and 2 more" },
    { "0", "[a |-> 1]", "v = [a ↦ 1]" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *text = g_strdup_printf ("State 1: <Init>\n/\\ v = %s\n\n"
                                               "State 2: <Step>\n/\\ v = %s\n",
                                               cases[i].before, cases[i].after);
      g_autofree char *expected = g_strdup_printf ("10 global: 2: Step → %s\n", cases[i].label);
      g_autoptr (QuoRun) run = run_text (text, NULL);

      assert_events (run, QUO_EVENT_NOTE, expected);
    }
}

static void
itf_labels_show_the_part_that_changed (void)
{
  g_autoptr (QuoRun) run = run_text (
    "{\"#meta\": {\"format\": \"ITF\"}, \"vars\": [\"ledger\"], \"states\": ["
    "{\"ledger\": {\"#map\": [[\"east\", {\"cash\": 100, \"reserve\": 5}],"
    " [\"west\", {\"cash\": 100, \"reserve\": 5}]]}},"
    "{\"ledger\": {\"#map\": [[\"east\", {\"cash\": 100, \"reserve\": 4}],"
    " [\"west\", {\"cash\": 100, \"reserve\": 5}]]}}]}", NULL);

  assert_events (run, QUO_EVENT_NOTE, "10 east: 1: Next → ledger.reserve = 4\n");
}

int
main (int    argc,
      char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/evidence/tlc/each-process-has-its-variables",
                   each_process_has_its_variables);
  g_test_add_func ("/core/evidence/tlc/loop-closes-with-its-action",
                   loop_closes_with_its_action);
  g_test_add_func ("/core/evidence/tlc/states-alone-tell-the-processes",
                   states_alone_tell_the_processes);
  g_test_add_func ("/core/evidence/tlc/mistakes-have-their-place",
                   mistakes_have_their_place);
  g_test_add_func ("/core/evidence/tlc/messages-in-a-bag-arrive-or-are-lost",
                   messages_in_a_bag_arrive_or_are_lost);
  g_test_add_func ("/core/evidence/tlc/actions-name-the-messages-that-stay",
                   actions_name_the_messages_that_stay);
  g_test_add_func ("/core/evidence/tlc/channels-keep-their-order",
                   channels_keep_their_order);
  g_test_add_func ("/core/evidence/tlc/only-addressed-messages-need-no-receipt",
                   only_addressed_messages_need_no_receipt);
  g_test_add_func ("/core/evidence/tlc/every-chunk-of-a-counterexample-is-a-violation",
                   every_chunk_of_a_counterexample_is_a_violation);
  g_test_add_func ("/core/evidence/tlc/labels-show-the-part-that-changed",
                   labels_show_the_part_that_changed);
  g_test_add_func ("/core/evidence/tlc/itf-labels-show-the-part-that-changed",
                   itf_labels_show_the_part_that_changed);

  return g_test_run ();
}
