/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Slow work offers Cancel, leaves nothing false behind, and can be started again. */

#include "gate.h"

#include "document/investigation.h"
#include "document/remedy-preview.h"
#include "widget/progress-strip.h"
#include "window/advise/quorum-tuner.h"
#include "window/results/fact-label.h"
#include "window/run/run-page-algorithm.h"

/* Bob's read is stale. */
#define STALE                                                                             \
  "{'quorate': 1, 'until': '2s', 'protocol': 'quorum-store', 'nodes': ['A', 'B', 'C'],"   \
  " 'options': {'read-quorum': 1, 'write-quorum': 1, 'read-repair': 'off'},"              \
  " 'network': {'latency': '20ms', 'client-latency': '5ms',"                              \
  "             'links': [{'from': 'A', 'to': 'C', 'one-way': true, 'extra': '110ms'}]}," \
  " 'clients': [{'id': 'alice', 'at': 'A'}, {'id': 'bob', 'at': 'C'}],"                   \
  " 'script': [{'at': '1s', 'do': 'write', 'client': 'alice', 'value': 1},"               \
  "            {'at': '1.05s', 'do': 'read', 'client': 'bob'}]}"

#define NO_MAJORITY(time, until)                                                       \
  "{'quorate': 1, 'until': '" until "', 'protocol': 'raft', 'nodes': ['A', 'B', 'C']," \
  " 'clients': [{'id': 'alice', 'at': 'A'}],"                                          \
  " 'script': [{'at': '" time "', 'do': 'crash', 'node': 'B'},"                        \
  "            {'at': '" time "', 'do': 'crash', 'node': 'C'}]}"

/* It has so many events that threads read it. */
static const char large[] = NO_MAJORITY ("300s", "301s");

static void
finish (Fixture *fixture)
{
  quo_document_wait_for_verdicts (fixture->document);
  quo_player_pause (quo_window_player (fixture->window));
  hands_rest (fixture->window);
}

/* @text has single quotes for JSON's double ones. */
static void
begin_opening (Fixture *fixture, const char *text)
{
  g_autofree char *json = g_strdelimit (g_strdup (text), "'", '"');
  g_autoptr (GFile) file = write_file (fixture, "slow.quorate.json", json);

  g_assert_true (quo_window_open (fixture->window, file));
}

static void
open_text (Fixture *fixture, const char *text)
{
  begin_opening (fixture, text);
  quo_document_wait (fixture->document);
  go_to_page (fixture, "simulation");
  finish (fixture);
  hands_focus (fixture->window);
}

static void
cancel_work (Fixture *fixture, const char *text)
{
  wait_until (hands_find (fixture->window, text) != NULL);
  cancel_wait (fixture, fixture->window);
  g_assert_null (hands_find (fixture->window, text));
}

static void
close_gate_behind_run (QuoDocument *document)
{
  if (quo_document_run (document) == NULL)
    return;
  g_signal_handlers_disconnect_by_func (document, close_gate_behind_run, NULL);
  close_gate ();
}

static void
the_test_of_recovery (Fixture *fixture, gconstpointer data)
{
  QuoDocument *document = fixture->document;

  begin_opening (fixture, large);
  g_signal_connect (document, "notify::run", G_CALLBACK (close_gate_behind_run), NULL);
  wait_until (shows (fixture->window, "Testing recovery…"));
  quo_player_pause (quo_window_player (fixture->window));

  GtkWidget *focus = gtk_root_get_focus (GTK_ROOT (fixture->window));

  cancel_work (fixture, "Testing recovery…");
  g_assert_true (gtk_root_get_focus (GTK_ROOT (fixture->window)) == focus);
  g_assert_null (quo_document_answer (document)->recovery);
  g_assert_cmpstr (quo_shown_fact (document, QUO_ASPECT_RECOVERY).text, ==, "test cancelled");
  quo_document_request_cause (document);
  wait_until (quo_document_answer (document)->recovery != NULL);
}

static void
the_search_for_a_remedy (Fixture *fixture, gconstpointer data)
{
  QuoDocument *document = fixture->document;

  quo_document_defer_remedies (document);
  open_text (fixture, NO_MAJORITY ("120s", "121s"));
  click_label (fixture, "Show Why");
  finish (fixture);
  close_gate ();
  quo_document_request_remedies (document);
  cancel_work (fixture, "Finding a remedy…");
  g_assert_cmpint (quo_document_answer (document)->depth, ==, QUO_DEPTH_CAUSE);
  g_assert_nonnull (quo_document_answer (document)->cause);
  g_assert_null (quo_document_remedy (document, 0));
  g_assert_false (quo_document_is_investigating (document));
}

static void
the_preview_of_a_remedy (Fixture *fixture, gconstpointer data)
{
  g_autoptr (QuoRemedyPreview) preview = quo_remedy_preview_of (fixture->document);

  open_text (fixture, STALE);
  close_gate ();
  click_label (fixture, "Show Why");
  cancel_work (fixture, "Simulating the remedy…");
  g_assert_null (quo_remedy_preview_document (preview));
  g_assert_null (hands_find (fixture->window, "…"));
  g_assert_false (shows (fixture->window, "Remedy: "));
  click_label (fixture, "Show Why");
  click_label (fixture, "Show Why");
  finish (fixture);
  g_assert_nonnull (quo_document_answer (quo_remedy_preview_document (preview)));
}

static void
the_search_for_a_reason (Fixture *fixture, gconstpointer data)
{
  open_text (fixture, large);

  QuoRun *run = quo_document_run (fixture->document);
  guint32 event = quo_run_n_events (run) / 2;

  while (quo_trace_kind (quo_run_trace (run), event) != QUO_EVENT_SEND)
    event++;
  close_gate ();
  quo_document_go_to_event (fixture->document, event);
  cancel_work (fixture, "Finding the reason…");
  g_assert_false (shows (fixture->window, "recorded no decision"));
}

static void
the_step_of_the_algorithm (Fixture *fixture, gconstpointer data)
{
  QuoPane *pane = quo_run_page_pane (quo_window_page (fixture->window), 1);

  open_text (fixture, large);
  /* A much later step can take minutes here, where the allocator overwrites all freed memory. */
  quo_document_set_time (fixture->document, 20 * QUO_SECOND);
  close_gate ();
  quo_run_page_show_algorithm (quo_window_page (fixture->window));
  cancel_work (fixture, "Finding the step…");
  g_assert_cmpstr (quo_pane_view (pane), !=, "algorithm");
  click_label (fixture, "Algorithm");
  finish (fixture);
  g_assert_cmpstr (quo_pane_view (pane), ==, "algorithm");
  g_assert_nonnull (quo_canvas_peek_diagram (quo_pane_canvas (pane)));
}

static void
the_comparison_for_a_rule (Fixture *fixture, gconstpointer data)
{
  open_text (fixture, "{'quorate': 1, 'until': '1s', 'protocol': 'raft', 'nodes': 3,"
                      " 'fault': 'vote-for-short-log'}");
  close_gate ();
  click_label (fixture, "Algorithm");
  cancel_work (fixture, "Comparing the runs…");
  g_assert_true (shows (fixture->window, "The comparison was cancelled"));
  click_label (fixture, "Algorithm");
  click_label (fixture, "Algorithm");
  wait_until (shows (fixture->window, "This run is unaffected"));
}

static void
the_quorum_tuner (Fixture *fixture, gconstpointer data)
{
  close_gate ();
  do_action (fixture, "win.guide");
  quo_questionnaire_go_to (quo_guide_page_questionnaire (fixture->window->guide_page),
                           QUO_END_QUORUM);

  QuoQuorumTuner *tuner
    = QUO_QUORUM_TUNER (find_widget (GTK_WIDGET (fixture->window), QUO_TYPE_QUORUM_TUNER));

  wait_until (hands_find (tuner, "Cancel") != NULL);
  click (find_button (GTK_WIDGET (tuner), "_Cancel"));
  open_gate (fixture);
  g_assert_nonnull (strstr (quo_quorum_tuner_text (tuner), "cancelled"));
  g_assert_false (shows (tuner, "%"));
  quo_quorum_tuner_set (tuner, 3, 2, 2);
  wait_until (shows (tuner, "Stale reads: 0 %"));
  wait_until (hands_find (tuner, "Cancel") == NULL);
}

static void
close_gate_once (QuoSpectrumPage *page)
{
  g_signal_handlers_disconnect_by_func (page, close_gate_once, NULL);
  close_gate ();
}

static void
the_spectrum (Fixture *fixture, gconstpointer data)
{
  do_action (fixture, "win.spectrum");

  QuoSpectrumPage *page = fixture->window->spectrum_page;
  GtkWidget *strip = find_widget (GTK_WIDGET (page), QUO_TYPE_PROGRESS_STRIP);

  g_signal_connect (page, "measured", G_CALLBACK (close_gate_once), NULL);
  wait_until (quo_spectrum_page_n_seeds (page) == 1);
  cancel_wait (fixture, strip);
  g_assert_true (shows (page, "Cancelled after 1 seed"));

  g_autoptr (QuoScene) first_seed = quo_spectrum_page_draw (page);

  g_assert_nonnull (first_seed);

  /* The figures of the previous workload must not stay. */
  close_gate ();
  gtk_range_set_value (GTK_RANGE (quo_spectrum_page_scale (page, "round-trip")), 0);
  cancel_wait (fixture, strip);
  g_assert_null (quo_spectrum_page_draw (page));
  g_assert_false (gtk_widget_get_mapped (quo_spectrum_page_head (page, 0)));

  click (find_button (GTK_WIDGET (page), "_Reset"));
  wait_until (quo_spectrum_page_n_seeds (page) > 0);
  g_assert_true (gtk_widget_get_mapped (quo_spectrum_page_head (page, 0)));
  g_assert_false (shows (page, "cancelled"));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "the-test-of-recovery", the_test_of_recovery, AS_USER },
    { "the-search-for-a-remedy", the_search_for_a_remedy, AS_USER | FULL_ONLY },
    { "the-preview-of-a-remedy", the_preview_of_a_remedy, AS_USER },
    { "the-search-for-a-reason", the_search_for_a_reason, WITH_SIDEBAR },
    { "the-step-of-the-algorithm", the_step_of_the_algorithm, WITH_SIDEBAR },
    { "the-comparison-for-a-rule", the_comparison_for_a_rule, WITH_SIDEBAR },
    { "the-quorum-tuner", the_quorum_tuner, WITH_SIDEBAR | FULL_ONLY },
    { "the-spectrum", the_spectrum, WITH_SIDEBAR | FULL_ONLY },
  };

  return run_journeys (argc, argv, "/ui/window/waits/", claims, G_N_ELEMENTS (claims));
}
