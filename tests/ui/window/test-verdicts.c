/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Wrong answers and lagging replicas, where a person meets them. */

#include <string.h>

#include "fixture.h"

/* Replicas that answer alone, cut in two for a while: several reads are too old. */
static const char stale_json[]
  = "{ \"quorate\": 1, \"protocol\": \"quorum-store\", \"seed\": 3, \"until\": \"3s\","
    "  \"options\": { \"read-quorum\": 1, \"write-quorum\": 1 },"
    "  \"nodes\": { \"count\": 3, \"prefix\": \"n\" }, \"clients\": ["
    "    { \"id\": \"alice\", \"at\": \"n1\", \"workload\":"
    "      { \"rate\": \"20/s\", \"reads\": 0.5, \"keys\": 2 } },"
    "    { \"id\": \"bob\", \"at\": \"n2\", \"workload\":"
    "      { \"rate\": \"20/s\", \"reads\": 0.5, \"keys\": 2 } } ],"
    "  \"script\": [ { \"at\": \"1s\", \"do\": \"partition\","
    "                  \"groups\": [[\"n1\"], [\"n2\", \"n3\"]] },"
    "                { \"at\": \"2s\", \"do\": \"heal\" } ] }";

/* C lacks what is written at 2 s until it is healed at 9 s. */
static const char lag_json[]
  = "{ \"quorate\": 1, \"protocol\": \"primary-backup\", \"seed\": 1, \"until\": \"10s\","
    "  \"options\": { \"replication\": \"asynchronous\", \"reads\": \"local\","
    "                 \"fail-over\": \"manual\" },"
    "  \"nodes\": [ { \"id\": \"A\" }, { \"id\": \"B\" }, { \"id\": \"C\" } ],"
    "  \"clients\": [ { \"id\": \"alice\", \"at\": \"A\" } ],"
    "  \"script\": [ { \"at\": \"1s\", \"do\": \"isolate\", \"node\": \"C\" },"
    "    { \"at\": \"2s\", \"do\": \"write\", \"client\": \"alice\", \"key\": \"x\","
    "      \"value\": \"1\" }, { \"at\": \"9s\", \"do\": \"heal\" } ],"
    "  \"monitor\": { \"threshold\": \"5s\" } }";

static void
open_text (Fixture *fixture, const char *text)
{
  g_autoptr (GFile) file = write_file (fixture, "other.quorate.json", text);

  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait_for_verdicts (fixture->document);
  settle ();
}

static QuoScrubber *
scrubber_of (Fixture *fixture)
{
  return quo_timeline_bar_scrubber (
    quo_run_page_transport (quo_window_page (fixture->window)));
}

/* Returns: how many marks say so; @ret_times has room for @n_max. */
static guint
find_marks (Fixture *fixture, const char *label, QuoTime *ret_times, guint n_max)
{
  QuoScrubber *scrubber = scrubber_of (fixture);
  guint n = 0;

  for (guint i = 0; i < quo_scrubber_n_marks (scrubber); i++)
    {
      QuoTime time = 0;

      if (!g_str_equal (quo_scrubber_mark (scrubber, i, &time, NULL), label))
        continue;
      if (n < n_max)
        ret_times[n] = time;
      n++;
    }
  return n;
}

/* Without these reads nothing is wrong any more, which another search says. */
static void
time_line_marks_each_wrong_answer (Fixture *fixture, gconstpointer data)
{
  QuoTime times[40] = { 0 };
  g_autoptr (GArray) others = g_array_new (FALSE, FALSE, sizeof (guint32));
  g_autoptr (QuoHistory) left = NULL;
  g_autoptr (QuoVerdict) verdict = NULL;
  const QuoOperations *o = NULL;
  QuoHistory *history = NULL;
  guint n = 0;

  open_text (fixture, stale_json);
  quo_document_wait_for_verdicts (fixture->document);
  n = find_marks (fixture, "Linearizable: stale read", times, 40);
  g_assert_cmpuint (n, >, 1);

  history = quo_run_history (quo_document_run (fixture->document));
  o = quo_history_operations (history);
  for (guint32 i = 0; i < o->n; i++)
    {
      gboolean is_marked = FALSE;

      for (guint j = 0; j < n && o->kind[i] == QUO_OPERATION_READ; j++)
        is_marked |= o->returned_at[i] == times[j];
      if (!is_marked)
        g_array_append_val (others, i);
    }
  g_assert_cmpuint (o->n - others->len, >=, n);
  left = quo_history_select (history, (const guint32 *) others->data, others->len);
  verdict = quo_check (left, QUO_MODEL_LINEARIZABLE, NULL);
  g_assert_cmpuint (verdict->kind, ==, QUO_VERDICT_HOLDS);
}

static void
violations_are_stepped_through (Fixture *fixture, gconstpointer data)
{
  QuoDocument *document = fixture->document;
  QuoRunPage *page = quo_window_page (fixture->window);
  QuoDiagramView *view = quo_pane_diagram_view (quo_run_page_pane (page, 0));
  QuoTime time = 0;
  guint64 thing = 0;
  guint n = 0;

  open_text (fixture, stale_json);
  /* In Investigate, the bar and Results take the place of the card. */
  quo_run_page_set_layout (quo_window_page (fixture->window), QUO_LAYOUT_LEARN);
  settle ();
  quo_pane_set_view (quo_run_page_pane (page, 0), "history");
  quo_document_explain (document);
  quo_document_wait_for_verdicts (document);
  settle ();
  n = quo_document_n_violations (document);
  g_assert_cmpuint (n, >, 1);
  for (guint i = 0; i < n; i++)
    {
      guint next = ((guint) quo_document_shown_violation (document) + 1) % n;
      guint64 button = quo_thing_id (QUO_THING_VIOLATION, next);

      g_assert_true (
        quo_scene_find_by_id (quo_canvas_scene (quo_diagram_view_canvas (view)), button, NULL));
      quo_canvas_press (quo_diagram_view_canvas (view), button);
      g_assert_cmpint (quo_document_shown_violation (document), ==, (int) next);
      g_assert_true (quo_document_nth_violation (document, next, &time, &thing));
      g_assert_cmpint (quo_document_time (document), ==, time);
      g_assert_cmpuint (quo_document_selection (document), ==, thing);
    }
}

static void
verdict_leads_to_the_wrong_answer (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view
    = quo_pane_diagram_view (quo_run_page_pane (quo_window_page (fixture->window), 0));
  QuoTime time = 0;
  guint64 thing = 0;

  open_text (fixture, stale_json);
  g_assert_true (quo_document_violation (fixture->document, &time, &thing));
  quo_canvas_press (quo_diagram_view_canvas (view),
                    quo_thing_id (QUO_THING_MODEL, QUO_MODEL_LINEARIZABLE));
  g_assert_cmpint (quo_document_time (fixture->document), ==, time);
  g_assert_cmpuint (quo_document_selection (fixture->document), ==, thing);

  /* One that holds is only explained. */
  quo_canvas_press (quo_diagram_view_canvas (view),
                    quo_thing_id (QUO_THING_MODEL, QUO_MODEL_MONOTONIC_READS));
  g_assert_cmpint (quo_document_time (fixture->document), ==, time);
  g_assert_cmpuint (quo_document_model (fixture->document), ==,
                    QUO_MODEL_MONOTONIC_READS + 1);
}

static void
time_line_marks_when_a_replica_lags (Fixture *fixture, gconstpointer data)
{
  QuoTime lags = 0, caught_up = 0;

  open_text (fixture, lag_json);
  g_assert_cmpuint (find_marks (fixture, "C lags", &lags, 1), ==, 1);
  g_assert_cmpuint (find_marks (fixture, "no lag", &caught_up, 1), ==, 1);
  /* 5 s after the write, give or take the time that it takes. */
  g_assert_cmpint (lags, >=, 7 * QUO_SECOND);
  g_assert_cmpint (lags, <, 7 * QUO_SECOND + 200 * QUO_MILLISECOND);
  g_assert_cmpint (caught_up, >=, 9 * QUO_SECOND);
}

static void
show_message_opens_the_messages_beside_the_history (Fixture *fixture,
                                                    gconstpointer data)
{
  QuoRunPage *page = quo_window_page (fixture->window);
  QuoTrace *trace = quo_run_trace (quo_document_run (fixture->document));
  guint32 call = 0, shown = 0;

  show_views (fixture->window, "history", NULL);
  while (quo_trace_kind (trace, call) != QUO_EVENT_INVOKE)
    call++;
  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (fixture->window),
                                             "win.show-message", "u",
                                             quo_trace_peer (trace, call)));
  g_assert_cmpstr (quo_pane_view (quo_run_page_pane (page, 0)), ==, "history");
  g_assert_cmpstr (quo_pane_view (quo_run_page_pane (page, 1)), ==, "sequence");

  QuoEvent answer = { 0 };

  shown = (guint32) quo_thing_index (quo_document_selection (fixture->document));
  quo_trace_read (trace, shown, &answer);
  g_assert_cmpuint (answer.kind, ==, QUO_EVENT_SEND);
  g_assert_cmpuint (answer.what, ==, QUO_MESSAGE_REPLY);
  g_assert_cmpuint (answer.to, ==, quo_trace_node (trace, call));
}

static void
a_transaction_counts_as_a_whole (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file
    = write_file (fixture, "one.quorate.json",
                  "{\"quorate\": 1, \"protocol\": \"two-phase-commit\", \"until\": \"1s\","
                  " \"nodes\": 3, \"clients\": [\"c\"], \"script\": [{\"at\": \"1ms\", \"client\":"
                  " \"c\", \"do\": \"transaction\", \"value\": \"read a, read b, write a 5\"}]}");

  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait_for_verdicts (fixture->document);
  gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.page", "s", "results");
  wait_until_idle (fixture->window);
  g_assert_true (was_checked (fixture, "1 transaction by 1 client"));
}

static void
history_without_clients_offers_some (Fixture *fixture, gconstpointer data)
{
  QuoRunPage *page = quo_window_page (fixture->window);
  QuoDiagramView *view = quo_pane_diagram_view (quo_run_page_pane (page, 0));
  guint64 button = quo_thing_id (QUO_THING_NEW_CLIENT, 0);

  open_text (fixture, "{ \"quorate\": 1, \"protocol\": \"raft\", \"until\": \"2s\","
                      "  \"nodes\": { \"count\": 3, \"prefix\": \"n\" } }");
  quo_pane_set_view (quo_run_page_pane (page, 0), "history");
  settle ();
  g_assert_true (
    quo_scene_find_by_id (quo_canvas_scene (quo_diagram_view_canvas (view)), button, NULL));
  quo_canvas_press (quo_diagram_view_canvas (view), button);
  quo_document_wait (fixture->document);
  settle ();
  g_assert_cmpuint (
    quo_history_operations (quo_run_history (quo_document_run (fixture->document)))->n,
    >, 0);
  g_assert_false (
    quo_scene_find_by_id (quo_canvas_scene (quo_diagram_view_canvas (view)), button, NULL));
  quo_document_undo (fixture->document);
  g_assert_cmpuint (quo_scenario_n_clients (quo_document_scenario (fixture->document)),
                    ==, 0);
}

static void
a_workload_checker_answers_for_kafka (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file
    = write_file (fixture, "history.edn",
                  "{:process 0 :type :invoke :f :poll :value [[:poll]]}\n"
                  "{:process 0 :type :ok :f :poll :value [[:poll {1 [[0 7]]}]]}\n");

  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait_for_verdicts (fixture->document);
  settle ();
  g_assert_true (shows (fixture->window, "kafka workload is violated"));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "a-transaction-counts-as-a-whole", a_transaction_counts_as_a_whole },
    { "time-line-marks-each-wrong-answer", time_line_marks_each_wrong_answer },
    { "verdict-leads-to-the-wrong-answer", verdict_leads_to_the_wrong_answer },
    { "violations-are-stepped-through", violations_are_stepped_through },
    { "time-line-marks-when-a-replica-lags", time_line_marks_when_a_replica_lags },
    { "show-message-opens-the-messages-beside-the-history",
      show_message_opens_the_messages_beside_the_history },
    { "a-workload-checker-answers-for-kafka", a_workload_checker_answers_for_kafka },
    { "history-without-clients-offers-some", history_without_clients_offers_some },
  };

  return run_claims (argc, argv, "/ui/window/verdicts/", claims,
                     G_N_ELEMENTS (claims));
}
