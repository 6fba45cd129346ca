/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Descriptions of events that depend on more than the event's own values. */

#include "common/scenario-fixture.h"
#include "trace/text/describe.h"

static guint
count_events (QuoRun *run, const char *pattern)
{
  QuoTrace *trace = quo_run_trace (run);
  g_autoptr (GString) text = g_string_new (NULL);
  guint n_matches = 0;

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      quo_describe_with_node (trace, i, g_string_truncate (text, 0));
      if (g_pattern_match_simple (pattern, text->str))
        n_matches++;
    }

  return n_matches;
}

/* Both clients use the same operation numbers, one for reads and the other for writes. */
static void
test_empty_read (void)
{
  g_autoptr (GString) text = g_string_new (
    "{'quorate': 1, 'protocol': 'quorum-store', 'until': '60s', 'nodes': {'count': 3},"
    " 'clients': [{'id': 'reader'}, {'id': 'writer'}], 'script': [");

  for (guint i = 1; i <= 40; i++)
    g_string_append_printf (text,
                            "{'at': '%us', 'do': 'read', 'client': 'reader', 'key': 'y'},"
                            "{'at': '%us', 'do': 'write', 'client': 'writer', 'value': '1'},",
                            i, i);
  g_string_append (text, "{'at': '50s', 'do': 'read', 'client': 'reader'},"
                         "{'at': '51s', 'do': 'write', 'client': 'reader', 'value': '2'}]}");

  g_autoptr (QuoRun) run = scenario_run_text (g_strdelimit (text->str, "'", '"'));

  g_assert_cmpuint (count_events (run, "*: response “ok (empty)” to reader"), ==, 40);
  g_assert_cmpuint (count_events (run, "reader: response “ok (empty)” from *"), ==, 40);
  g_assert_cmpuint (count_events (run, "reader: ok: (empty)"), ==, 40);
  g_assert_cmpuint (count_events (run, "*(empty)*"), ==, 120);
  g_assert_cmpuint (count_events (run, "reader: ok: 1"), ==, 1);
  g_assert_cmpuint (count_events (run, "reader: ok"), ==, 1);
  g_assert_cmpuint (count_events (run, "writer: ok"), ==, 40);
}

static void
test_value_labels (void)
{
  g_autoptr (QuoScenario) raft = scenario_shipped ("raft-split-vote");
  g_autoptr (QuoScenario) total = scenario_shipped ("causal-broadcast-total");
  g_autoptr (QuoRun) election = scenario_run (raft);
  g_autoptr (QuoRun) broadcast = scenario_run (total);

  g_assert_cmpuint (count_events (election, "S1: denies S2 a vote in term 1: already voted"), ==,
                    1);
  g_assert_cmpuint (count_events (broadcast, "*waits for its sequence number"), >, 0);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/run/labels/empty-read-differs-from-an-acknowledgement", test_empty_read);
  g_test_add_func ("/core/run/labels/notes-show-the-labels-of-values", test_value_labels);

  return g_test_run ();
}
