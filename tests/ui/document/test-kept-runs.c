/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "common/document.h"
#include "document/kept-runs.h"

#include "fixture.h"

static void
edit_seed (QuoDocument *document, guint64 seed, const char *name)
{
  g_autoptr (QuoScenario) next
    = quo_scenario_with_seed (quo_document_scenario (document), seed);

  quo_document_edit (document, next, name, TRUE);
  quo_document_wait (document);
}

static void
test_list (void)
{
  g_autoptr (QuoDocument) document = document_of (RAFT);
  g_autoptr (QuoKeptRuns) runs = quo_kept_runs_new (document);

  g_assert_cmpuint (quo_kept_runs_n (runs), ==, 1);
  edit_seed (document, 101, "one");
  edit_seed (document, 102, "two");
  g_assert_cmpuint (quo_kept_runs_n (runs), ==, 3);
  g_assert_cmpstr (quo_kept_runs_get (runs, 2)->name, ==, "two");
  g_assert_cmpint (quo_kept_runs_current (runs), ==, 2);

  quo_document_undo (document);
  quo_document_wait (document);
  g_assert_cmpuint (quo_kept_runs_n (runs), ==, 3);
  g_assert_cmpint (quo_kept_runs_current (runs), ==, 1);
}

/* The very run is shown again, and nothing is simulated. */
static void
test_back (void)
{
  g_autoptr (QuoDocument) document = document_of (RAFT);
  g_autoptr (QuoKeptRuns) runs = quo_kept_runs_new (document);
  QuoRun *first = quo_document_run (document);
  QuoScenario *scenario = quo_document_scenario (document);

  edit_seed (document, 101, "one");
  g_assert_true (quo_document_run (document) != first);
  quo_kept_runs_show (runs, 0);
  g_assert_false (quo_document_is_running (document));
  g_assert_true (quo_document_run (document) == first);
  g_assert_true (quo_document_scenario (document) == scenario);

  quo_document_undo (document);
  quo_document_wait (document);
  g_assert_cmpuint (quo_scenario_seed (quo_document_scenario (document)), ==, 101);
  g_assert_cmpuint (quo_scenario_seed (quo_run_scenario (quo_document_run (document))),
                    ==, 101);
}

/* Bob's replica is cut off from Alice's write if @cut is the action that does so. */
#define LOCAL_READ(cut, expect)                                                                    \
  "{'quorate': 1, 'protocol': 'primary-backup', 'until': '1s', 'nodes': ['A', 'B'],"               \
  " 'options': {'replication': 'asynchronous', 'reads': 'local', 'fail-over': 'manual'},"          \
  " 'clients': [{'id': 'alice', 'at': 'A'}, {'id': 'bob', 'at': 'B', 'read-from': 'B'}],"          \
  " 'script': [" cut "{'at': '400ms', 'do': 'write', 'client': 'alice', 'value': 1},"              \
  "            {'at': '600ms', 'do': 'read', 'client': 'bob'}], 'expect': [" expect "]}"
#define CUT "{'at': '300ms', 'do': 'cut', 'from': 'A', 'to': 'B'},"

static QuoDocument *
quoted_document (const char *text)
{
  g_autofree char *json = g_strdelimit (g_strdup (text), "'", '"');

  return document_of (json);
}

static void
test_results (void)
{
  static const struct
  {
    const char *scenario;
    QuoKeptResult result;
  } cases[] = {
    { LOCAL_READ ("", ""), QUO_KEPT_PASSED },
    { LOCAL_READ (CUT, ""), QUO_KEPT_FAILED },
    { LOCAL_READ (CUT, "{'model': 'sequential'}"), QUO_KEPT_IMPAIRED },
    { LOCAL_READ (CUT, "{'model': 'linearizable'}"), QUO_KEPT_FAILED },
    { LOCAL_READ (CUT, "{'model': 'linearizable', 'verdict': 'violated'}"), QUO_KEPT_EXPECTED },
    { LOCAL_READ ("", "{'model': 'linearizable', 'verdict': 'violated'}"), QUO_KEPT_FAILED },
    { LOCAL_READ ("", "{'model': 'eventual', 'within': '5s'}"), QUO_KEPT_PASSED },
    { "{'quorate': 1, 'protocol': 'causal-broadcast', 'until': '2s', 'nodes': 3, 'script': ["
      " {'at': '100ms', 'do': 'broadcast', 'node': 'n1', 'value': 'a'},"
      " {'at': '500ms', 'do': 'set-option', 'option': 'order', 'value': 'total'},"
      " {'at': '600ms', 'do': 'broadcast', 'node': 'n1', 'value': 'b'}]}",
      QUO_KEPT_UNDECIDED },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (QuoDocument) document = quoted_document (cases[i].scenario);
      g_autoptr (QuoKeptRuns) runs = quo_kept_runs_new (document);

      g_test_message ("case %u", i);
      quo_document_wait_for_verdicts (document);
      g_assert_cmpint (quo_kept_runs_get (runs, 0)->result, ==, cases[i].result);
    }
}

static void
test_selected_model (void)
{
  g_autoptr (QuoDocument) document = quoted_document (LOCAL_READ (CUT, ""));
  g_autoptr (QuoKeptRuns) runs = quo_kept_runs_new (document);

  quo_document_wait_for_verdicts (document);
  edit_seed (document, 5, "Seed 5");
  g_assert_cmpint (quo_kept_runs_get (runs, 1)->result, !=, QUO_KEPT_PASSED);
  quo_document_wait_for_verdicts (document);
  for (guint i = 0; i < 2; i++)
    {
      quo_document_set_model (document, QUO_MODEL_SEQUENTIAL + 1);
      g_assert_cmpint (quo_kept_runs_get (runs, i)->result, ==, QUO_KEPT_IMPAIRED);
      quo_document_set_model (document, QUO_MODEL_LINEARIZABLE + 1);
      g_assert_cmpint (quo_kept_runs_get (runs, i)->result, ==, QUO_KEPT_FAILED);
      g_assert_true (g_str_has_prefix (quo_kept_runs_get (runs, i)->finding, "Failed: bob read"));
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);

  g_test_add_func ("/ui/document/kept-runs/each-change-adds-one-and-undo-none", test_list);
  g_test_add_func ("/ui/document/kept-runs/a-run-that-is-kept-is-there-at-once",
                   test_back);
  g_test_add_func ("/ui/document/kept-runs/result-includes-the-displayed-model", test_results);
  g_test_add_func ("/ui/document/kept-runs/results-follow-the-selected-model", test_selected_model);

  return g_test_run ();
}
