/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/reason.h"
#include "run/algorithm/brief.h"
#include "trace/scan.h"

#include "common/scenario-fixture.h"

#include <string.h>

/* alice writes to the leader A at 120 ms, after @fault. */
static QuoRun *
run_write (const char *fault)
{
  g_autofree char *text = g_strdup_printf (
    "{ 'quorate': 1, 'protocol': 'raft', 'until': '200ms',"
    "'nodes': [{ 'id': 'A' }, { 'id': 'B' }, { 'id': 'C' }],"
    "'network': { 'latency': '20ms', 'client-latency': '5ms' },"
    "'clients': [{ 'id': 'alice', 'at': 'A' }],"
    "'script': [{ 'at': '20ms', 'do': 'fire', 'node': 'A', 'timer': 'election' },"
    "{ 'at': '110ms', %s }, { 'at': '120ms', 'do': 'write', 'client': 'alice', 'value': 1 }] }",
    fault);

  return scenario_run_text (g_strdelimit (text, "'", '"'));
}

static void
a_write_is_explained_by_what_decided_it (void)
{
  static const struct
  {
    const char *fault, *reason;
    gboolean has_step;
  } cases[] = {
    { "'do': 'crash', 'node': 'C'", "A commits x = 1: a majority", TRUE },
    { "'do': 'crash', 'node': 'A'", "from alice did not reach A at 125 ms", FALSE },
    { "'do': 'drop', 'message': { 'to': 'alice' }", "from A did not reach alice", FALSE },
    { "'do': 'crash', 'node': ['B', 'C']", "only once a majority stores entry 2", TRUE },
    { "'do': 'hold', 'message': { 'to': 'alice' }", "reply from A had not yet reached", FALSE },
    { "'do': 'hold', 'message': { 'from': 'alice' }", "request from alice had not yet reached A",
      FALSE },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (QuoRun) run = run_write (cases[i].fault);
      guint32 call = quo_trace_next (quo_run_trace (run), QUO_EVENT_INVOKE, 0);
      g_autoptr (QuoEventReason) reason = quo_event_reason_new (run, call, NULL);
      g_autoptr (QuoBriefReader) notes = quo_brief_reader_new (run);
      QuoBrief note;

      g_test_message ("%s: %s", cases[i].fault, reason->text);
      g_assert_nonnull (strstr (reason->text, cases[i].reason));
      g_assert_cmpint (reason->step != QUO_NO_EVENT, ==, cases[i].has_step);
      /* Nor does a figure blame a decision for a message that has not arrived. */
      g_assert_cmpint (quo_brief_of_operation (notes, call, &note), ==, cases[i].has_step);
    }
}

static void
a_decision_falls_within_its_operation (void)
{
  g_autoptr (GPtrArray) paths = scenario_paths ("starters");
  guint n_explained = 0;

  for (guint i = 0; i < paths->len; i++)
    {
      g_autofree char *text = NULL;

      g_assert_true (g_file_get_contents (paths->pdata[i], &text, NULL, NULL));

      g_autoptr (QuoRun) run = scenario_run_text (text);

      quo_each_call (call, quo_run_trace (run), 0)
        {
          g_autoptr (QuoEventReason) reason = quo_event_reason_new (run, call.call, NULL);

          g_test_message ("%s, %s: %s", quo_trace_declaration (quo_run_trace (run))->id,
                          quo_op_names[call.kind], reason->text != NULL ? reason->text : "none");
          if (reason->text == NULL)
            continue;
          g_assert_cmpuint (reason->step, >, call.call);
          g_assert_cmpuint (reason->step, <=, call.end);
          n_explained++;
        }
    }
  g_assert_cmpuint (n_explained, >, 20);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/run/reason/a-write-is-explained-by-what-decided-it",
                   a_write_is_explained_by_what_decided_it);
  g_test_add_func ("/core/run/reason/a-decision-falls-within-its-operation",
                   a_decision_falls_within_its_operation);
  return g_test_run ();
}
