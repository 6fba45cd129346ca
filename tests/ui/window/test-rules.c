/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Switching rules off, and editing the initial state, with the real pointer and keyboard. */

#include "starters.h"

#include "base/each.h"
#include "canvas/steps.h"
#include "common/transcript.h"
#include "document/stepping.h"
#include "run/algorithm/bugs.h"
#include "scene/words.h"

#define PROGRAM "window/rules"

#define RAFT                                                                         \
  "{'quorate': 1, 'protocol': 'raft', 'until': '150ms', 'nodes': ['A', 'B', 'C'],\n" \
  " 'network': {'latency': '10ms', 'client-latency': '5ms'},\n"
#define ELECT_A "{'at': '10ms', 'do': 'fire', 'node': 'A', 'timer': 'election'}"

/* C misses a committed write, and its request for B's vote arrives at 110 ms. */
static const char missed_write[]
  = RAFT " 'clients': [{'id': 'alice', 'at': 'A', 'tries': 1}], 'script': [" ELECT_A ",\n"
         " {'at': '50ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 1},\n"
         " {'at': '50ms', 'do': 'drop', 'message': {'kind': 'AppendEntries', 'to': 'C'}},\n"
         " {'at': '79ms', 'do': 'crash', 'node': 'A'},\n"
         " {'at': '100ms', 'do': 'fire', 'node': 'C', 'timer': 'election'}]}\n";
static const char election[] = RAFT " 'script': [" ELECT_A "]}\n";

static QuoPane *
get_pane (QuoWindow *window, guint side)
{
  return quo_run_page_pane (quo_window_page (window), side);
}

static QuoDiagramView *
open_at (Fixture *fixture, const char *json, const char *view, QuoTime ms)
{
  g_autofree char *text = g_strdelimit (g_strdup (json), "'", '"');

  starter_open_text (fixture, "rules", text);
  quo_pane_set_view (get_pane (fixture->window, 0), "sequence");
  quo_document_set_time (fixture->document, ms * QUO_MILLISECOND);
  return starter_view (fixture, view);
}

/* The box is empty if no label begins with @label. */
static QuoBox
find_item (QuoDiagramView *view, const char *label)
{
  QuoScene *scene = quo_canvas_scene (quo_diagram_view_canvas (view));

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (g_str_has_prefix (quo_scene_get_label (scene, i), label))
      return quo_scene_get_bounds (scene, i);
  return (QuoBox){ 0 };
}

static void
finish_edit (Fixture *fixture)
{
  quo_document_wait_for_verdicts (fixture->document);
  hands_rest (fixture->window);
}

static void
click_item (Fixture *fixture, QuoDiagramView *view, const char *label)
{
  QuoBox box = find_item (view, label);

  g_test_message ("click %s", label);
  g_assert_cmpfloat (box.width, >, 0);
  hands_click_at (view, 1, box.x + box.width / 2, box.y + box.height / 2);
  finish_edit (fixture);
}

static void
tab_to (Fixture *fixture, QuoDiagramView *view, const char *spoken)
{
  for (guint i = 0; !g_str_has_prefix (quo_canvas_label (quo_diagram_view_canvas (view)), spoken);
       i++)
    {
      g_assert_cmpuint (i, <, 20);
      hands_press (fixture->window, "Tab");
    }
}

static void
assert_value (Fixture *fixture, const char *path, const char *expected)
{
  g_autofree char *json = quo_scenario_value_json (quo_document_scenario (fixture->document), path);
  g_autoptr (JsonNode) node = json_from_string (json != NULL ? json : "null", NULL);
  g_autofree char *compact = g_strdelimit (json_to_string (node, FALSE), "\"", '\'');

  g_assert_cmpstr (compact, ==, expected);
}

static void
assert_cli_says (Fixture *fixture, const char *part)
{
  const char *argv[] = { g_getenv ("QUORATE_CLI"), "run", "--verbose",
                         g_file_peek_path (quo_document_file (fixture->document)), NULL };
  g_autofree char *output = NULL;

  g_free (starter_save (fixture));
  g_assert_true (g_spawn_sync (NULL, (char **) argv, NULL, G_SPAWN_LEAVE_DESCRIPTORS_OPEN, NULL,
                               NULL, &output, NULL, NULL, NULL));
  g_assert_nonnull (strstr (output, part));
}

/* Waits for a second window. */
static QuoWindow *
find_other_window (Fixture *fixture)
{
  wait_until (g_list_length (gtk_application_get_windows (GTK_APPLICATION (application))) == 2);

  GList *windows = gtk_application_get_windows (GTK_APPLICATION (application));

  return windows->data != fixture->window ? windows->data : windows->next->data;
}

static void
check_example (Fixture *fixture)
{
  hands_rest (fixture->window);
  click_label (fixture, "Show an Example");

  QuoWindow *other = find_other_window (fixture);

  wait_until (shows (other, "A guarantee is violated"));
  hands_rest (other);
  g_assert_cmpfloat (
    find_item (quo_pane_diagram_view (get_pane (other, 1)), "First changed decision").width, >, 0);
  gtk_window_destroy (GTK_WINDOW (other));
}

static void
a_switch_leads_to_the_harm (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = open_at (fixture, missed_write, "algorithm", 20);
  QuoDiagramView *lanes = quo_pane_diagram_view (get_pane (fixture->window, 0));
  QuoPane *pane = get_pane (fixture->window, 1);

  click_item (fixture, view, "Compare logs: switch, on");
  assert_value (fixture, "/fault", "['vote-for-short-log']");
  wait_until (shows (pane, "A guarantee is violated"));
  g_assert_cmpint (quo_document_time (fixture->document), ==, 110 * QUO_MILLISECOND);
  g_assert_cmpfloat (find_item (view, "First changed decision").width, >, 0);
  g_assert_cmpfloat (find_item (lanes, "First changed decision").width, >, 0);
  g_assert_true (quo_canvas_view (quo_diagram_view_canvas (lanes))->interaction.shows_future);
  g_assert_false (shows (pane, "Example"));
  hands_rest (pane);
  hands_click (hands_find (pane, "Violation"));
  g_assert_cmpint (quo_document_time (fixture->document), ==, 140 * QUO_MILLISECOND);
  g_assert_cmpfloat (find_item (view, "First changed decision").width, ==, 0);
  hands_click (hands_find (pane, "First Change"));
  g_assert_cmpint (quo_document_time (fixture->document), ==, 110 * QUO_MILLISECOND);
  assert_cli_says (fixture, "missing committed entries");
  starter_check_edits (fixture, 1);
  g_assert_false (shows (pane, "Compare logs"));

  do_action (fixture, "win.redo");
  finish_edit (fixture);
  hands_click (find_widget (GTK_WIDGET (pane), GTK_TYPE_SWITCH));
  wait_while (shows (pane, "Compare logs"));
  assert_value (fixture, "/fault", "null");
}

static void
an_unharmed_run_offers_an_example (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = open_at (fixture, election, "algorithm", 20);

  tab_to (fixture, view, "Compare logs: switch, on");
  hands_press (fixture->window, "space");
  wait_until (shows (fixture->window, "This run is unaffected"));
  g_assert_true (g_str_has_prefix (quo_canvas_label (quo_diagram_view_canvas (view)),
                                   "Compare logs: switch, off"));
  g_assert_cmpint (quo_document_time (fixture->document), ==, 20 * QUO_MILLISECOND);
  check_example (fixture);
  starter_check_edits (fixture, 1);
}

static void
sliding_a_switch_toggles_it (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = open_at (fixture, election, "algorithm", 20);
  QuoBox box = find_item (view, "Compare logs: switch, on");
  double y = box.y + box.height / 2;

  hands_drag (view, box.x + box.width - 6, y, box.x - 80, y);
  hands_release (view);
  finish_edit (fixture);
  assert_value (fixture, "/fault", "null");

  hands_drag (view, box.x + box.width - 6, y, box.x + 6, y);
  hands_release (view);
  finish_edit (fixture);
  assert_value (fixture, "/fault", "['vote-for-short-log']");
}

/* A commits its no-op at 50 ms. */
static void
a_switch_needs_its_feature (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = open_at (fixture, election, "algorithm", 50);

  g_assert_cmpfloat (find_item (view, "Count only voters").width, ==, 0);
  click_item (fixture, view, "Commit on a majority: switch, on");
  assert_value (fixture, "/fault", "['commit-without-majority']");
}

static void
an_added_bug_has_its_own_switch (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view
    = open_at (fixture,
               RAFT " 'options': {'members': 2}, 'script': [" ELECT_A ",\n"
                    " {'at': '90ms', 'do': 'add-learner', 'node': 'A', 'server': 'C'}]}\n",
               "algorithm", 50);

  g_assert_cmpfloat (find_item (view, "Count only voters: switch, on").y, >,
                     find_item (view, "Commit on a majority: switch, on").y);
  click_item (fixture, view, "Count only voters: switch, on");
  assert_value (fixture, "/fault", "['count-learners']");
}

/* P1 times out in doubt. Aborting alone does no harm, because the coordinator never decides. */
static void
several_bugs_open_a_menu (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = open_at (
    fixture,
    "{'quorate': 1, 'protocol': 'two-phase-commit', 'until': '1s', 'nodes': ['C', 'P1', 'P2'],\n"
    " 'network': {'latency': '10ms', 'client-latency': '5ms'},\n"
    " 'clients': [{'id': 'alice', 'at': 'C', 'tries': 1}], 'script': [\n"
    " {'at': '20ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 1},\n"
    " {'at': '40ms', 'do': 'crash', 'node': 'C'}]}\n",
    "algorithm", 0);

  for (guint i = 0; find_item (view, "Never commit alone").width == 0; i++)
    {
      g_assert_cmpuint (i, <, 30);
      do_action (fixture, "win.step-forward");
    }
  click_item (fixture, view, "Never commit alone");
  g_assert_true (shows (view, "Switch Off “Never commit alone”"));
  hands_hover (hands_find (view, "Switch Off “Never abort alone”"));
  hands_send (fixture->window, "click 1");
  wait_until (shows (fixture->window, "Decisions change, without harm here"));
  assert_value (fixture, "/fault", "['abort-on-timeout']");
  check_example (fixture);
  starter_check_edits (fixture, 1);
}

static void
a_bug_without_a_line_offers_the_search (Fixture *fixture, gconstpointer data)
{
  starter_open (fixture, "paxos");
  click_label (fixture, "More options");
  click_label (fixture, "Injected bugs");
  hands_click (find_widget (gtk_widget_get_parent (hands_find (fixture->window, "Ignore accepted")),
                            GTK_TYPE_SWITCH));

  QuoDiagramView *view = starter_view (fixture, "algorithm");

  wait_until (shows (fixture->window, "Search for an Example"));
  hands_rest (view);
  click_label (fixture, "Search for an Example");

  QuoWindow *other = find_other_window (fixture);

  quo_document_wait_for_verdicts (quo_window_document (other));
  g_assert_cmpuint (quo_sim_n_violations (
                      quo_run_sim (quo_document_run (quo_window_document (other)))),
                    >, 0);
  gtk_window_destroy (GTK_WINDOW (other));
  starter_check_edits (fixture, 1);
}

/* One bug already does harm. The other can do none while disk writes are instant. */
static void
the_search_is_for_one_rule (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = open_at (
    fixture,
    "{'quorate': 1, 'protocol': 'quorum-store', 'until': '200ms', 'nodes': ['A', 'B', 'C'],\n"
    " 'network': {'latency': '1ms'}, 'fault': ['ack-before-quorum', 'ack-before-sync'],\n"
    " 'script': [{'at': '20ms', 'do': 'write', 'key': 'x', 'value': 1}]}\n",
    "algorithm", 0);

  wait_until (shows (fixture->window, "Search for an Example"));
  hands_rest (view);
  click_label (fixture, "Search for an Example");

  QuoWindow *other = find_other_window (fixture);
  g_autofree char *bugs
    = quo_scenario_bug_notice (quo_document_scenario (quo_window_document (other)));

  g_assert_cmpstr (bugs, ==, "Injected bug: ack-before-sync");
  gtk_window_destroy (GTK_WINDOW (other));
}

static gboolean
says (QuoDiagramView *view, const char *text)
{
  g_autofree char *words = quo_scene_to_words (quo_canvas_scene (quo_diagram_view_canvas (view)));

  return strstr (g_strdelimit (words, "\n", ' '), text) != NULL;
}

static void
an_unreachable_state_has_a_warning (Fixture *fixture, gconstpointer data)
{
  static const char *const edits[][2] = {
    { "Tab 3 1", "must not decrease" },
    { "BackSpace 4", "no majority" },
    { "BackSpace shift+Tab shift+Tab 1", "its term is lower" },
  };
  QuoDiagramView *view
    = open_at (fixture,
               RAFT " 'initial': {'A': {'term': 1}, 'B': {'term': 3}, 'C': {'term': 1}}}\n", "logs",
               0);

  click_label (fixture, "Edit Initial State");
  for (guint i = 0; i < G_N_ELEMENTS (edits); i++)
    {
      g_auto (GStrv) keys = g_strsplit (edits[i][0], " ", -1);

      for (guint k = 0; keys[k] != NULL; k++)
        {
          hands_press (fixture->window, keys[k]);
          finish_edit (fixture);
        }
      g_assert_true (says (view, "Raft cannot reach the initial state of A"));
      g_assert_true (says (view, edits[i][1]));
    }
  hands_press (fixture->window, "3");
  wait_while (says (view, "cannot reach"));
  starter_check_edits (fixture, 7);
}

static void
an_exported_pane_names_the_bug (Fixture *fixture, gconstpointer data)
{
  static const char *const views[] = { "algorithm", "network", "space-time", "logs" };

  open_at (fixture, RAFT " 'fault': 'forget-vote', 'script': [" ELECT_A "]}\n", "algorithm", 40);
  for (guint i = 0; i < G_N_ELEMENTS (views); i++)
    {
      g_autoptr (QuoScene) scene
        = quo_canvas_capture (quo_diagram_view_canvas (starter_view (fixture, views[i])), FALSE, 0);
      g_autofree char *text = quo_scene_to_text (scene);

      g_assert_nonnull (strstr (text, "Injected bug: forget-vote"));
      g_assert_null (strstr (text, "Switch a rule"));
      quo_document_set_time (fixture->document, 0);
    }
}

static void
keys_enter_a_log (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = open_at (fixture, election, "logs", 100);

  click_label (fixture, "Edit Initial State");
  g_assert_cmpstr (quo_canvas_label (quo_diagram_view_canvas (view)), ==,
                   "Edit A's initial term 0");
  hands_press (fixture->window, "Tab 1 1 3 3 BackSpace");
  finish_edit (fixture);
  tab_to (fixture, view, "Edit B's initial term 3");
  hands_press (fixture->window, "Return");
  hands_send (fixture->window, "key x Return");
  g_assert_true (shows (view, "Enter a whole number"));
  hands_send (fixture->window, "key BackSpace 1 2 Return");
  assert_value (fixture, "/initial", "{'A':{'log':[1,1,3]},'B':{'term':12}}");
  starter_check_edits (fixture, 6);
}

/* Other edits are played after a pause. */
static void
a_log_is_entered_slowly (Fixture *fixture, gconstpointer data)
{
  g_autofree char *path = quo_starter_path ("start/raft");
  g_autoptr (GFile) file = g_file_new_for_path (path);

  open_paused (fixture, file);
  hands_click (hands_find (get_pane (fixture->window, 0), "More"));
  click_label (fixture, "Logs");
  click_label (fixture, "Edit Initial State");
  for (guint i = 0; i < 3; i++)
    {
      click_item (fixture, quo_pane_diagram_view (get_pane (fixture->window, 0)),
                  "Add an entry to A's");
      wait_until_idle (fixture->window);
      g_assert_false (quo_player_is_playing (quo_window_player (fixture->window)));
      g_assert_cmpint (quo_document_time (fixture->document), ==, 0);
    }
  assert_value (fixture, "/initial/A/log", "[1,1,1]");
}

/* The logs come from "@all", and an action overrides the first entry of two of them. */
static void
an_edit_keeps_the_other_logs (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view
    = open_at (fixture,
               RAFT " 'initial': {'@all': {'term': 3, 'log': [1, [1, 'x = 1'], 3]}},\n"
                    " 'script': [{'do': 'initial', 'node': ['B', 'C'], 'log': [{'term': 1}]}]}\n",
               "logs", 0);

  click_item (fixture, view, "Edit entry 2 of B's");
  hands_send (fixture->window, "key 2 Return");
  finish_edit (fixture);
  click_item (fixture, view, "Add an entry to A's");
  click_item (fixture, view, "Edit entry 3 of C's");
  hands_hover (hands_find (view, "Remove"));
  hands_send (fixture->window, "click 1");
  assert_value (fixture, "/initial/A/log", "[1,[1,'x = 1'],3,3]");
  assert_value (fixture, "/initial/B/log", "[{'term':1},[2,'x = 1'],3]");
  assert_value (fixture, "/initial/C/log", "[{'term':1},[1,'x = 1']]");
  assert_cli_says (fixture, "Raft cannot reach");
  wait_until (shows (fixture->window, "Raft cannot reach"));
  g_assert_true (shows (fixture->window, "the logs of A and B differ"));
  starter_check_edits (fixture, 3);
}

static void
every_pane_shows_the_step (Fixture *fixture, gconstpointer data)
{
  GtkWidget *details = GTK_WIDGET (quo_run_page_sidebar (quo_window_page (fixture->window)));
  QuoDiagramView *graph = quo_pane_diagram_view (get_pane (fixture->window, 0));

  dock_details (fixture);

  QuoDiagramView *view = open_at (
    fixture,
    "{'quorate': 1, 'protocol': 'raft', 'until': '200ms', 'nodes': ['A', 'B', 'C', 'D', 'E'],\n"
    " 'network': {'latency': '10ms'}, 'initial': {'@all': {'term': 3, 'log': [1]},\n"
    " 'A': {'log': [1, 1, 3]}, 'D': {'log': [1, 2, 2, 2]}, 'E': {'log': [1, 1, 3, 3]}},\n"
    " 'script': [" ELECT_A "]}\n",
    "algorithm", 20);

  g_assert_false (gtk_widget_get_visible (details));
  quo_pane_set_view (get_pane (fixture->window, 0), "network");
  hands_click (find_button (GTK_WIDGET (fixture->window), "Previous step: D grants its vote"));
  g_assert_nonnull (
    strstr (quo_canvas_label (quo_diagram_view_canvas (view)), "D grants its vote"));
  hands_click (find_button (GTK_WIDGET (fixture->window), "Next step: E receives"));

  g_autofree char *text = quo_scene_to_text (quo_canvas_scene (quo_diagram_view_canvas (graph)));
  g_autofree char *words = quo_scene_to_words (quo_canvas_scene (quo_diagram_view_canvas (graph)));

  g_assert_nonnull (strstr (text, "vote refused"));
  g_assert_nonnull (strstr (text, "vote granted"));
  g_assert_nonnull (strstr (words, "vote refused (term 4), E → A"));
  g_assert_nonnull (strstr (words, "D: follower, term 4, voted for A\n"));
  g_assert_nonnull (strstr (words, "E: follower, term 4\n"));
  g_assert_true (g_regex_match_simple ("D · 1: term 1(.*term 2){3}", words, 0, 0));
  g_assert_true (g_regex_match_simple ("E · 1: term 1.*term 1(.*term 3){2}", words, 0, 0));
  hands_press (fixture->window, "Menu");
  g_assert_true (shows (view, "Drop") && shows (view, "Delay"));
  hands_send (fixture->window, "key Escape");

  /* All votes arrive at 30 ms, and the second one elects A. */
  do_action (fixture, "win.sidebar");
  hands_press (fixture->window, "Right");
  wait_until (shows (details, "A after this step"));
  g_assert_nonnull (hands_find (details, "candidate"));
  hands_press (fixture->window, "Right");
  wait_until (hands_find (details, "candidate") == NULL);
  g_assert_cmpint (quo_document_time (fixture->document), ==, 30 * QUO_MILLISECOND);
}

static const QuoAlgorithmStep *
read_shown_step (Fixture *fixture)
{
  QuoDiagramView *view = quo_pane_diagram_view (get_pane (fixture->window, 1));

  hands_rest (fixture->window);
  g_assert_true (quo_canvas_shows_steps (quo_diagram_view_canvas (view)));
  return quo_algorithm_view_read (quo_canvas_peek_diagram (quo_diagram_view_canvas (view)),
                                  quo_canvas_view (quo_diagram_view_canvas (view)), NULL);
}

static void
assert_decides (Fixture *fixture, const char *conclusion, const char *rule)
{
  const QuoAlgorithmStep *step = read_shown_step (fixture);
  const char *deciding = NULL;

  g_test_message ("%s", step->heading);
  g_assert_nonnull (step->listing);
  quo_each (const QuoListingLine, line, step->listing->lines)
    deciding = line->is_deciding ? line->id : deciding;
  g_assert_cmpstr (step->sentence.conclusion, ==, conclusion);
  g_assert_cmpstr (deciding, ==, rule);
}

/* Returns an empty box unless the diagram has exactly this text. */
static QuoBox
find_text (QuoDiagramView *view, const char *text)
{
  QuoScene *scene = quo_canvas_scene (quo_diagram_view_canvas (view));

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (g_strcmp0 (quo_scene_get_text (scene, i), text) == 0)
      return quo_scene_get_bounds (scene, i);
  return (QuoBox){ 0 };
}

static void
click_text (Fixture *fixture, QuoDiagramView *view, const char *text)
{
  hands_rest (fixture->window);

  QuoBox box = find_text (view, text);

  g_test_message ("click %s", text);
  g_assert_cmpfloat (box.width, >, 0);
  hands_click_at (view, 1, box.x + box.width / 2, box.y + box.height / 2);
  hands_rest (fixture->window);
}

static QuoDiagramView *
open_start (Fixture *fixture, const char *name)
{
  gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.open-starter", "s", name);
  quo_document_wait_for_verdicts (fixture->document);
  quo_player_pause (quo_window_player (fixture->window));
  wait_until_idle (fixture->window);
  return quo_pane_diagram_view (get_pane (fixture->window, 0));
}

static void
act (Fixture *fixture, const char *action)
{
  g_autofree char *json = g_strdelimit (g_strdup (action), "'", '"');

  gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.act", "s", json);
  finish_edit (fixture);
}

static void
algorithm_opens_where_the_leader_steps_down (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *states = open_start (fixture, "start/raft");

  act (fixture, "{'at': '600ms', 'do': 'isolate', 'node': 'A'}");
  act (fixture, "{'at': '850ms', 'do': 'heal'}");
  do_action (fixture, "win.end-of-time");
  click_label (fixture, "Algorithm");
  assert_decides (fixture, "A steps down and clears its vote", "higher-term");

  /* Each click goes one election back, and then begins again. */
  click_text (fixture, states, "of votes");
  assert_decides (fixture, "C becomes leader", "majority");
  click_text (fixture, states, "of votes");
  assert_decides (fixture, "A becomes leader", "majority");
  click_text (fixture, states, "higher term seen");
  assert_decides (fixture, "A steps down and clears its vote", "higher-term");

  /* An arrow can also be selected first. */
  click_label (fixture, "Algorithm");
  click_text (fixture, states, "election timeout");
  click_label (fixture, "Algorithm");
  assert_decides (fixture, "C starts an election", "stand");
}

static void
both_panes_explain_the_selected_event (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *lanes = open_start (fixture, "start/vector-clocks");

  do_action (fixture, "win.end-of-time");
  click_text (fixture, lanes, "b1");

  guint64 selected = quo_document_selection (fixture->document);

  click_label (fixture, "Algorithm");
  transcript_check (PROGRAM, "vector-clocks", "b1", read_shown_step (fixture)->heading);
  assert_mentions (read_shown_step (fixture)->heading, "B", "receives", "A");
  g_assert_cmpuint (quo_document_selection (fixture->document), ==, selected);
  g_assert_cmpfloat (find_text (lanes, "How the vector clock of b1 is computed").width, >, 0);
  click_text (fixture, lanes, "c2");
  transcript_check (PROGRAM, "vector-clocks", "c2", read_shown_step (fixture)->heading);
  assert_mentions (read_shown_step (fixture)->heading, "C", "receives", "B");
  g_assert_cmpfloat (find_text (lanes, "How the vector clock of c2 is computed").width, >, 0);

  /* The verdict now cites Lamport timestamps. */
  g_assert_cmpfloat (find_text (lanes, "L1").width, ==, 0);
  click_item (fixture, quo_pane_diagram_view (get_pane (fixture->window, 1)), "Count receipts");
  wait_until (shows (fixture->window, "has the Lamport timestamp 1"));
  g_assert_cmpfloat (find_text (lanes, "L1").width, >, 0);
  do_action (fixture, "win.undo");
  finish_edit (fixture);
  g_assert_cmpfloat (find_text (lanes, "L1").width, ==, 0);
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "algorithm-opens-where-the-leader-steps-down", algorithm_opens_where_the_leader_steps_down,
      WITH_SIDEBAR },
    { "both-panes-explain-the-selected-event", both_panes_explain_the_selected_event,
      WITH_SIDEBAR },
    { "every-pane-shows-the-step", every_pane_shows_the_step, FULL_ONLY },
    { "the-search-is-for-one-rule", the_search_is_for_one_rule, FULL_ONLY },
    { "an-unreachable-state-has-a-warning", an_unreachable_state_has_a_warning, FULL_ONLY },
    { "an-exported-pane-names-the-bug", an_exported_pane_names_the_bug, FULL_ONLY },
    { "keys-enter-a-log", keys_enter_a_log },
    { "a-log-is-entered-slowly", a_log_is_entered_slowly, AS_USER },
    { "an-edit-keeps-the-other-logs", an_edit_keeps_the_other_logs, FULL_ONLY },
    { "a-switch-leads-to-the-harm", a_switch_leads_to_the_harm },
    { "a-switch-needs-its-feature", a_switch_needs_its_feature },
    { "an-added-bug-has-its-own-switch", an_added_bug_has_its_own_switch, FULL_ONLY },
    { "sliding-a-switch-toggles-it", sliding_a_switch_toggles_it, FULL_ONLY },
    { "several-bugs-open-a-menu", several_bugs_open_a_menu, FULL_ONLY },
    { "a-bug-without-a-line-offers-the-search", a_bug_without_a_line_offers_the_search, FULL_ONLY },
    { "an-unharmed-run-offers-an-example", an_unharmed_run_offers_an_example, FULL_ONLY },
  };

  return run_journeys (argc, argv, "/ui/window/rules/", claims, G_N_ELEMENTS (claims));
}
