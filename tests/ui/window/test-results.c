/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The verdict bar and the details of the answer. */

#include "answer/answer.h"
#include "common/transcript.h"
#include "document/answer.h"
#include "run/explanations.h"
#include "widget/timeline/time-marks.h"
#include "window/common/shipped.h"
#include "window/results/sentence-bar.h"
#include "window/results/verdict-bar.h"

#include "fixture.h"

#define PROGRAM "window/results"

/* The write reaches B after 100 ms, and B answers a read at 50 ms. */
#define STALE(reads, expect)                                                               \
  "{\"quorate\": 1, \"until\": \"400ms\", \"protocol\": \"primary-backup\","               \
  " \"options\": {\"replication\": \"asynchronous\", \"reads\": \"local\"},"               \
  " \"nodes\": [\"A\", \"B\"], \"clients\": [{\"id\": \"U\", \"at\": \"A\"}],"             \
  " \"network\": {\"links\": [{\"from\": \"A\", \"to\": \"B\", \"latency\": \"100ms\"}]}," \
  " \"script\": [{\"at\": \"10ms\", \"do\": \"write\", \"client\": \"U\", \"value\": 1},"  \
  " {\"at\": \"50ms\", \"do\": \"read\", \"client\": \"U\", \"node\": \"" reads "\"}],"    \
  " \"expect\": [" expect "]}"

/* @page holds the canvas and the sidebar, but not @bar. */
static GtkWidget *bar, *page;
static QuoPane *pane;

static void
open_file (Fixture *fixture, GFile *given)
{
  g_autoptr (GFile) file = given;

  gtk_window_set_default_size (GTK_WINDOW (fixture->window), 1366, 768);
  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait_for_verdicts (fixture->document);
  bar = find_widget (GTK_WIDGET (fixture->window), QUO_TYPE_VERDICT_BAR);
  page = gtk_widget_get_ancestor (open_answer (fixture, "Consistency"), GTK_TYPE_PANED);
  pane = quo_run_page_active_pane (quo_window_page (fixture->window));
  quo_document_wait_for_verdicts (fixture->document);
  wait_until_idle (fixture->window);
}

static void
open_text (Fixture *fixture, const char *text)
{
  open_file (fixture, write_file (fixture, "results.quorate.json", text));
}

/* Checks that the bar shows the headline, and compares it with its transcript. */
static const char *
check_headline (Fixture *fixture, const char *scenario)
{
  const char *headline = quo_document_answer (fixture->document)->headline;

  g_assert_true (shows (bar, headline));
  transcript_check (PROGRAM, scenario, "headline", headline);
  return headline;
}

static void
show_history (void)
{
  quo_pane_set_view (pane, "history");
}

static void
an_edit_withdraws_the_verdict (Fixture *fixture, gconstpointer data)
{
  open_text (fixture, STALE ("B", ""));
  g_autoptr (QuoScenario) fixed
    = quo_scenario_with_value (quo_document_scenario (fixture->document), "/script/1/node", "\"A\"",
                               NULL);

  assert_mentions (check_headline (fixture, "stale-read"), "Anomaly found", "U", "empty", "x", "U",
                   "1");
  g_assert_true (gtk_widget_has_css_class (bar, "violated"));
  g_assert_true (shows (page, "Cause") && shows (page, "B responded"));
  quo_document_edit (fixture->document, fixed, "Read A", TRUE);
  g_assert_false (shows (bar, "U read") || shows (bar, "stale read"));
  g_assert_false (shows (page, "Cause"));
  quo_document_wait_for_verdicts (fixture->document);
  g_assert_true (gtk_widget_has_css_class (bar, "holds"));
  quo_document_set_model (fixture->document, QUO_MODEL_EVENTUAL + 1);
  g_assert_true (shows (bar, "Eventual consistency holds"));
}

static void
a_model_that_holds_hides_no_failure (Fixture *fixture, gconstpointer data)
{
  open_text (
    fixture,
    STALE ("A", "{\"measure\": \"write-latency\", \"statistic\": \"max\", \"at-least\": \"1s\"}"));

  g_assert_cmpint (quo_document_verdict (fixture->document)->kind, ==, QUO_VERDICT_HOLDS);
  g_assert_true (shows (bar, "Failed: The expectation"));
  g_assert_true (gtk_widget_has_css_class (bar, "violated"));
  g_assert_true (shows (page, "1 not met"));

  open_file (fixture, quo_bundled_file ("raft-commit-earlier-term"));
  quo_document_set_model (fixture->document, QUO_MODEL_MONOTONIC_WRITES + 1);
  g_assert_true (shows (bar, "is violated"));
  g_assert_false (gtk_widget_has_css_class (bar, "holds"));
}

/* The client writes once and reads once. */
static void
the_list_names_unexercised_models_and_the_bar_its_bound (Fixture *fixture, gconstpointer data)
{
  open_text (fixture, STALE ("A", ""));

  g_assert_false (shows (page, "not exercised"));
  g_assert_true (shows (page, "1 holds"));
  quo_document_set_model (fixture->document, QUO_MODEL_MONOTONIC_READS + 1);
  g_assert_true (shows (page, "not exercised"));
  quo_document_set_model (fixture->document, QUO_MODEL_BOUNDED_VERSIONS + 1);
  g_assert_true (shows (bar, "2 operations checked; bound: 1 version"));
}

static void
a_run_without_operations_claims_no_model (Fixture *fixture, gconstpointer data)
{
  open_text (fixture, "{\"quorate\": 1, \"protocol\": \"raft\", \"nodes\": 3, \"until\": \"1s\"}");
  do_action (fixture, "win.end-of-time");

  g_assert_true (gtk_widget_has_css_class (bar, "holds"));
  g_assert_false (shows (fixture->window, "Linearizability"));
}

static void
a_run_without_reads_lists_a_model_on_request (Fixture *fixture, gconstpointer data)
{
  open_text (fixture,
             "{\"quorate\": 1, \"protocol\": \"quorum-store\", \"nodes\": 3, \"until\": \"1s\","
             " \"clients\": [{\"id\": \"U\"}], \"script\":"
             " [{\"at\": \"10ms\", \"do\": \"write\", \"client\": \"U\", \"value\": 1}]}");

  g_assert_true (unfold_heading (page, "Recovery") && shows (page, "onverged"));
  g_assert_false (shows (fixture->window, "Linearizability"));
  quo_document_set_model (fixture->document, QUO_MODEL_LINEARIZABLE + 1);
  g_assert_true (shows (page, "Linearizability"));
}

static void
the_violation_fills_the_page_and_models_appear_once (Fixture *fixture, gconstpointer data)
{
  open_text (fixture, STALE ("B", ""));
  QuoDiagramView *view = quo_pane_diagram_view (pane);

  g_assert_cmpstr (quo_canvas_diagram_class (quo_diagram_view_canvas (view))->id, ==, "figure");
  show_history ();
  wait_until_idle (fixture->window);

  g_autofree char *scene = quo_scene_to_text (quo_canvas_scene (quo_diagram_view_canvas (view)));
  QuoBox replica;

  g_assert_null (strstr (scene, "Sequential"));
  g_assert_null (strstr (scene, "violated"));
  g_assert_true (shows (page, "Sequential consistency"));
  g_assert_false (shows (page, "Monotonic reads"));
  g_assert_true (quo_scene_get_id_bounds (quo_canvas_scene (quo_diagram_view_canvas (view)),
                                          quo_thing_id (QUO_THING_PARTICIPANT, 0), &replica));
  g_assert_cmpfloat (quo_canvas_view (quo_diagram_view_canvas (view))->viewport.height, >,
                     0.55 * 720);
  g_assert_cmpfloat (replica.y, <,
                     quo_canvas_view (quo_diagram_view_canvas (view))->viewport.height);
  g_assert_cmpfloat (replica.y, >,
                     quo_canvas_view (quo_diagram_view_canvas (view))->viewport.height / 2);
}

static void
a_history_names_its_detected_workload (Fixture *fixture, gconstpointer data)
{
  open_file (fixture, write_file (fixture, "history.edn",
                                  "{:process 0 :type :invoke :f :write :value 1}\n"
                                  "{:process 0 :type :ok :f :write :value 1}\n"));

  g_assert_true (shows (page, "Detected: register"));
  g_assert_null (find_button (page, "Seeds"));
  assert_mentions (check_headline (fixture, "only-a-write"), "Inconclusive", "no read");
  g_assert_true (shows (page, "Linearizability was not exercised"));
  g_assert_false (shows (bar, "Not exercised"));
  g_assert_true (gtk_widget_has_css_class (bar, "undecided"));
}

static void
each_client_stands_beside_its_replica (Fixture *fixture, gconstpointer data)
{
  static const char *const order[] = { "alice", "A", "C", "bob" };
  open_file (fixture, quo_bundled_file ("quorum-stale-read"));
  QuoDiagramView *view = quo_pane_diagram_view (pane);
  QuoBox above = { 0 }, box;

  show_history ();
  for (guint i = 0; i < G_N_ELEMENTS (order); i++, above = box)
    {
      int index = quo_scenario_find (quo_document_scenario (fixture->document), order[i]);

      g_assert_true (quo_scene_get_id_bounds (quo_canvas_scene (quo_diagram_view_canvas (view)),
                                              quo_thing_id (QUO_THING_PARTICIPANT, index), &box));
      g_assert_cmpfloat (box.y, >, above.y + above.height);
    }
}

/* The read is wrong only if nil means that the register was empty. */
static void
a_deciding_assumption_is_in_sight (Fixture *fixture, gconstpointer data)
{
  open_file (fixture, write_file (fixture, "nil.edn",
                                  "{:process 0 :type :invoke :f :write :value 1}\n"
                                  "{:process 0 :type :ok :f :write :value 1}\n"
                                  "{:process 0 :type :invoke :f :read}\n"
                                  "{:process 0 :type :ok :f :read :value 1}\n"
                                  "{:process 0 :type :invoke :f :read}\n"
                                  "{:process 0 :type :ok :f :read :value nil}\n"));

  g_assert_true (shows (bar, "Inconclusive"));
  g_assert_true (shows (bar, "--nil-reads empty"));

  open_file (fixture, write_file (fixture, "nil.log",
                                  "0 :invoke :write 1\n0 :ok :write 1\n"
                                  "0 :invoke :read nil\n0 :ok :read nil\n"));

  g_assert_true (shows (bar, "Depends on an assumption"));
  g_assert_true (shows (page, "--nil-reads unknown"));
}

static void
assert_label_is_at_shown_violation (QuoDocument *document)
{
  g_autoptr (GArray) marks = quo_time_marks_new (document);
  QuoTime time = 0;
  guint n_labels = 0;

  g_assert_cmpuint (quo_document_n_violations (document), ==, 3);
  g_assert_true (quo_document_violation (document, &time, NULL));
  for (guint i = 0; i < marks->len; i++)
    {
      const QuoTimeMark *mark = &g_array_index (marks, QuoTimeMark, i);

      if (mark->tone != QUO_TONE_BAD || mark->action >= 0 || mark->is_repeat)
        continue;
      g_assert_cmpint (mark->time, ==, time);
      n_labels++;
    }
  g_assert_cmpuint (n_labels, ==, 1);
}

/* Without a quorum, the coordinator refuses both operations in the end. */
static void
a_refusal_is_no_progress (Fixture *fixture, gconstpointer data)
{
  g_autofree char *text = g_strdelimit (
    g_strdup (
      "{'quorate': 1, 'protocol': 'quorum-store', 'nodes': ['A', 'B', 'C'], 'until': '4s',"
      "'clients': [{'id': 'alice', 'at': 'A'}, {'id': 'bob', 'at': 'C'}], 'script': ["
      "{'at': '8ms', 'do': 'crash', 'node': 'B'}, {'at': '8ms', 'do': 'crash', 'node': 'C'},"
      "{'at': '20ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': '1'},"
      "{'at': '90ms', 'do': 'read', 'client': 'bob', 'key': 'x'}]}"),
    "'", '"');

  open_text (fixture, text);

  g_autoptr (GArray) marks = quo_time_marks_new (fixture->document);
  QuoSim *sim = quo_run_sim (quo_document_run (fixture->document));

  g_assert_cmpuint (quo_sim_n_silences (sim), >, 0);
  g_assert_true (quo_sim_silence (sim, 0).to != QUO_TIME_NEVER
                 && !quo_sim_silence (sim, 0).is_abandoned);
  for (guint i = 0; i < marks->len; i++)
    g_assert_cmpstr (g_array_index (marks, QuoTimeMark, i).label, !=, "progress resumes");
}

/* B is cut off before the write, and then answers three reads. */
static void
the_timeline_labels_the_shown_violation (Fixture *fixture, gconstpointer data)
{
  g_autofree char *text = g_strdelimit (
    g_strdup ("{'quorate': 1, 'protocol': 'primary-backup', 'nodes': ['A', 'B'], 'until': '2s',"
              "'options': {'replication': 'asynchronous', 'reads': 'local'},"
              "'clients': [{'id': 'alice', 'at': 'A'}, {'id': 'bob', 'at': 'B'}], 'script': ["
              "{'at': '50ms', 'do': 'partition', 'groups': [['A'], ['B']]},"
              "{'at': '100ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': '1'},"
              "{'at': '200ms', 'do': 'read', 'client': 'bob', 'key': 'x'},"
              "{'at': '300ms', 'do': 'read', 'client': 'bob', 'key': 'x'},"
              "{'at': '400ms', 'do': 'read', 'client': 'bob', 'key': 'x'}]}"),
    "'", '"');
  open_text (fixture, text);
  QuoDocument *document = fixture->document;
  g_autoptr (QuoScenario) longer
    = quo_scenario_with_value (quo_document_scenario (document), "/until", "3s", NULL);

  quo_document_wait_for_verdicts (document);
  g_assert_true (shows (page, " of 3"));
  g_assert_cmpuint (quo_document_verdict (document)->culprit, ==,
                    quo_run_answer (quo_document_run (document))->main->verdict->culprit);
  for (guint i = 0; i < 3; i++)
    {
      assert_label_is_at_shown_violation (document);
      quo_document_show_violation (document, i);
    }
  quo_document_edit (document, longer, "Longer", TRUE);
  quo_document_wait_for_verdicts (document);
  quo_document_undo (document);
  quo_document_wait_for_verdicts (document);
  assert_label_is_at_shown_violation (document);
  g_assert_true (shows (page, " of 3"));
}

/* The new action precedes the broadcast, so each of its messages gets the next one's index. */
static void
an_edit_selects_no_other_message (Fixture *fixture, gconstpointer data)
{
  open_file (fixture, quo_bundled_file ("two-phase-commit"));
  QuoDocument *document = fixture->document;
  QuoTrace *trace = quo_run_trace (quo_document_run (document));
  guint last = (guint) quo_scenario_find (quo_document_scenario (document), "P3");
  g_autoptr (JsonNode) drop
    = json_from_string ("{\"do\": \"drop\", \"message\": {\"to\": \"P3\"}}", NULL);
  QuoEvent event = { 0 };

  for (guint32 i = 0; event.kind != QUO_EVENT_SEND || event.to != last; i++)
    quo_trace_read (trace, i, &event);
  quo_document_select (document, quo_thing_id (QUO_THING_EVENT, event.index));
  quo_document_set_time (document, 0);
  g_assert_true (quo_document_act (document, json_node_get_object (drop), NULL));
  quo_document_wait (document);
  quo_trace_read (quo_run_trace (quo_document_run (document)),
                  (guint32) quo_thing_index (quo_document_selection (document)), &event);
  g_assert_cmpint (event.kind, ==, QUO_EVENT_SEND);
  g_assert_cmpuint (event.to, ==, last);
}

/* The cause names D, whose value the coordinator C passes on to the client. */
static void
a_relayed_answer_starts_at_the_named_replica (Fixture *fixture, gconstpointer data)
{
  open_file (fixture, quo_bundled_file ("quorum-sloppy"));
  QuoDiagramView *view = quo_pane_diagram_view (pane);

  show_history ();

  g_autofree char *scene = quo_scene_to_text (quo_canvas_scene (quo_diagram_view_canvas (view)));

  g_assert_true (shows (page, "D responded"));
  g_assert_nonnull (strstr (scene, "value (cart = milk at 100 ms)"));
}

static GtkLabel *
title_of_bar (void)
{
  return GTK_LABEL (gtk_widget_get_first_child (find_widget (bar, QUO_TYPE_SENTENCE_BAR)));
}

/* An invariant is violated before the read that the bar names. */
static void
a_narrow_window_keeps_to_the_verdict (Fixture *fixture, gconstpointer data)
{
  open_file (fixture, quo_bundled_file ("primary-backup-read-goes-back"));
  GtkLabel *sentence = title_of_bar ();
  g_autoptr (GArray) marks = quo_time_marks_new (fixture->document);
  const QuoTimeMark *first = NULL;

  gtk_widget_set_margin_end (bar, gtk_widget_get_width (GTK_WIDGET (fixture->window)) - 683);
  wait_until_idle (fixture->window);
  g_assert_false (pango_layout_is_ellipsized (gtk_label_get_layout (sentence)));
  for (guint i = 0; i < marks->len; i++)
    {
      const QuoTimeMark *mark = &g_array_index (marks, QuoTimeMark, i);

      if (mark->action < 0 && (first == NULL || mark->rank < first->rank))
        first = mark;
    }
  g_assert_true (first != NULL && first->brief != NULL && shows (page, first->brief));
}

/* Only the read of 2 orders the two writes. */
static void
the_sentence_names_the_write_that_a_read_observed (Fixture *fixture, gconstpointer data)
{
  open_file (fixture, write_file (fixture, "observed.edn",
                                  "{:process 0 :type :invoke :f :write :value 1}\n"
                                  "{:process 1 :type :invoke :f :write :value 2}\n"
                                  "{:process 1 :type :ok :f :write :value 2}\n"
                                  "{:process 0 :type :ok :f :write :value 1}\n"
                                  "{:process 0 :type :invoke :f :read}\n"
                                  "{:process 0 :type :ok :f :read :value 2}\n"
                                  "{:process 1 :type :invoke :f :write :value 3}\n"
                                  "{:process 2 :type :invoke :f :read}\n"
                                  "{:process 2 :type :ok :f :read :value 1}\n"
                                  "{:process 1 :type :ok :f :write :value 3}\n"));

  g_assert_true (shows (bar, "had written 2"));
}

static void
a_narrow_bar_shows_its_whole_title (Fixture *fixture, gconstpointer data)
{
  open_file (fixture, quo_bundled_file ("primary-backup-lost-write"));
  GtkLabel *title = title_of_bar ();

  gtk_widget_set_margin_end (bar, gtk_widget_get_width (GTK_WIDGET (fixture->window)) - 520);
  wait_until_idle (fixture->window);
  g_assert_cmpint (gtk_widget_get_width (bar), <=, 520);
  g_assert_cmpint (pango_layout_get_line_count (gtk_label_get_layout (title)), >=, 2);
  g_assert_false (pango_layout_is_ellipsized (gtk_label_get_layout (title)));
}

static void
an_initial_value_is_named_without_its_option (Fixture *fixture, gconstpointer data)
{
  open_file (fixture, write_file (fixture, "three.edn",
                                  "{:process 0 :type :invoke :f :read}\n"
                                  "{:process 0 :type :ok :f :read :value 3}\n"
                                  "{:process 0 :type :invoke :f :write :value 1}\n"
                                  "{:process 0 :type :ok :f :write :value 1}\n"));

  g_assert_true (shows (page, "if the initial value is 3."));
  g_assert_false (shows (page, "--initial"));
}

static GtkWidget *
find_row (GtkWidget *root, const char *text)
{
  GtkWidget *row = GTK_IS_LIST_BOX_ROW (root) && shows (root, text) ? root : NULL;

  for (GtkWidget *child = gtk_widget_get_first_child (root); child != NULL && row == NULL;
       child = gtk_widget_get_next_sibling (child))
    row = find_row (child, text);
  return row;
}

static void
the_list_highlights_what_the_page_explains (Fixture *fixture, gconstpointer data)
{
  open_file (fixture, quo_bundled_file ("chain-replication-dirty-read"));
  GtkWidget *group = find_row (page, "Invariants");

  g_assert_true (shows (bar, "Anomaly reproduced: B served a read of x from uncommitted update"));
  g_assert_false (gtk_widget_has_css_class (find_row (page, "Linearizability"), "chosen"));
  g_assert_true (gtk_widget_has_css_class (gtk_widget_get_next_sibling (group), "chosen"));
  gtk_widget_activate (find_row (page, "Linearizability"));
  g_assert_true (gtk_widget_has_css_class (find_row (page, "Linearizability"), "chosen"));
  g_assert_cmpstr (quo_pane_view (pane), ==, "history");
}

/* Processes 1 and 2 each miss one of 14 increments. */
static void
the_footer_adds_to_the_bar (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GString) log = g_string_new (NULL);

  for (guint i = 0; i < 14; i++)
    g_string_append (log, "{:process 0 :type :invoke :f :add :value 1}\n"
                          "{:process 0 :type :ok :f :add :value 1}\n");
  for (guint i = 1; i <= 2; i++)
    g_string_append_printf (log,
                            "{:process %u :type :invoke :f :read}\n"
                            "{:process %u :type :ok :f :read :value 13}\n",
                            i, i);

  open_file (fixture, write_file (fixture, "counter.edn", log->str));

  g_assert_true (shows (bar, "process 1 (line 30) read 13"));
  g_assert_true (shows (page, "Operations shown: 5 of 16"));
  click (find_button (page, "All Operations"));
  g_assert_false (shows (page, "Operations shown"));
  gtk_widget_activate (find_row (page, "Linearizability"));
  quo_document_wait_for_verdicts (fixture->document);
  g_assert_true (shows (page, "1 of 2"));
  quo_document_show_violation (fixture->document, 1);
  g_assert_true (shows (bar, "process 2 read 13"));
  g_assert_false (shows (page, "process 2 read 13"));
  g_assert_true (shows (page, "(process 2, line 32)"));
  g_assert_true (shows (page, "has 15 operations. Only the most relevant ones are shown."));
}

/* The sidebar has the cycle, and so does the bar once its model is selected. */
static void
the_answer_has_the_whole_sentence (Fixture *fixture, gconstpointer data)
{
  open_file (fixture, quo_bundled_file ("two-phase-commit-write-skew"));

  QuoModel model = quo_document_verdict (fixture->document)->model;
  GtkLabel *sentence = title_of_bar ();

  g_assert_true (
    shows (page,
           quo_verdicts_explanation (quo_document_verdicts (fixture->document), model)->summary));
  quo_document_set_model (fixture->document, model + 1);
  for (int width = 1000; width >= 600; width -= 200)
    {
      gtk_widget_set_margin_end (bar, gtk_widget_get_width (GTK_WIDGET (fixture->window)) - width);
      wait_until_idle (fixture->window);
    }
  g_assert_cmpint (pango_layout_get_line_count (gtk_label_get_layout (sentence)), >, 2);
  g_assert_false (pango_layout_is_ellipsized (gtk_label_get_layout (sentence)));
}

static void
the_details_of_an_operation_give_its_result (Fixture *fixture, gconstpointer data)
{
  open_file (fixture, quo_bundled_file ("quorum-stale-read"));
  GtkWidget *details = GTK_WIDGET (quo_run_page_sidebar (quo_window_page (fixture->window)));

  quo_run_page_show_details (quo_window_page (fixture->window));
  wait_until_idle (fixture->window);
  unfold_heading (details, "Messages and causes");
  g_assert_true (shows (details, "read x"));
  g_assert_true (shows (details, "ok: old"));
  g_assert_true (shows (details, "completed"));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "an-edit-withdraws-the-verdict", an_edit_withdraws_the_verdict },
    { "a-model-that-holds-hides-no-failure", a_model_that_holds_hides_no_failure },
    { "the-list-names-unexercised-models-and-the-bar-its-bound",
      the_list_names_unexercised_models_and_the_bar_its_bound },
    { "a-run-without-operations-claims-no-model", a_run_without_operations_claims_no_model },
    { "a-run-without-reads-lists-a-model-on-request",
      a_run_without_reads_lists_a_model_on_request },
    { "the-violation-fills-the-page-and-models-appear-once",
      the_violation_fills_the_page_and_models_appear_once },
    { "a-refusal-is-no-progress", a_refusal_is_no_progress, AS_USER },
    { "the-timeline-labels-the-shown-violation", the_timeline_labels_the_shown_violation },
    { "an-initial-value-is-named-without-its-option",
      an_initial_value_is_named_without_its_option },
    { "the-list-highlights-what-the-page-explains", the_list_highlights_what_the_page_explains },
    { "the-footer-adds-to-the-bar", the_footer_adds_to_the_bar },
    { "the-answer-has-the-whole-sentence", the_answer_has_the_whole_sentence },
    { "the-details-of-an-operation-give-its-result", the_details_of_an_operation_give_its_result },
    { "an-edit-selects-no-other-message", an_edit_selects_no_other_message },
    { "a-deciding-assumption-is-in-sight", a_deciding_assumption_is_in_sight },
    { "each-client-stands-beside-its-replica", each_client_stands_beside_its_replica },
    { "a-relayed-answer-starts-at-the-named-replica",
      a_relayed_answer_starts_at_the_named_replica },
    { "a-narrow-window-keeps-to-the-verdict", a_narrow_window_keeps_to_the_verdict },
    { "the-sentence-names-the-write-that-a-read-observed",
      the_sentence_names_the_write_that_a_read_observed },
    { "a-narrow-bar-shows-its-whole-title", a_narrow_bar_shows_its_whole_title },
    { "a-history-names-its-detected-workload", a_history_names_its_detected_workload },
  };

  return run_claims (argc, argv, "/ui/window/results/", claims, G_N_ELEMENTS (claims));
}
