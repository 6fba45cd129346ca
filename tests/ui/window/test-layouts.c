/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Journeys through the Learn and Investigate layouts, with real pointer and key events. */

#include "common/expected.h"
#include "document/kept-runs.h"
#include "widget/seed-map.h"
#include "window/common/shipped.h"
#include "window/common/sidebar-parts.h"
#include "window/editor/distribution-field.h"
#include "window/editor/form-group.h"
#include "window/export/export-dialog.h"
#include "window/run/presentation.h"
#include "window/window-private.h"

#include "fixture.h"
#include "hands.h"

#define MS     QUO_MILLISECOND
#define WIDTH  1366
#define HEIGHT 768

/* Bob reads a follower's copy, which is stale under some seeds. */
#define LOCAL_READ                                                                                 \
  "{'quorate': 1, 'protocol': 'raft', 'seed': 1, 'until': '600ms', 'options': {'reads': 'local'}," \
  " 'nodes': ['A', 'B', 'C'], 'clients': [{'id': 'alice', 'at': 'A'}, {'id': 'bob', 'at': 'B'}],"  \
  " 'script': [{'at': '400ms', 'do': 'write', 'client': 'alice', 'value': 1},"                     \
  "            {'at': '450ms', 'do': 'read', 'client': 'bob'}]}"

static void
rest (Fixture *fixture)
{
  quo_document_wait_for_verdicts (fixture->document);
  hands_rest (fixture->window);
}

static void
open_file (Fixture *fixture, GFile *file)
{
  gtk_window_set_default_size (GTK_WINDOW (fixture->window), WIDTH, HEIGHT);
  g_assert_true (quo_window_open (fixture->window, file));
  wait_until (gtk_widget_get_height (GTK_WIDGET (fixture->window)) <= HEIGHT);
  rest (fixture);
}

static void
open_bundled (Fixture *fixture, const char *name)
{
  g_autoptr (GFile) file = quo_bundled_file (name);

  open_file (fixture, file);
}

/* @text has single quotes for JSON's double ones. */
static void
open_text (Fixture *fixture, const char *text)
{
  g_autofree char *json = g_strdelimit (g_strdup (text), "'", '"');
  g_autoptr (GFile) file = write_file (fixture, "own.quorate.json", json);

  open_file (fixture, file);
}

/* Without its narration, the election runs freely in the Learn layout. */
static void
open_free_election (Fixture *fixture)
{
  open_bundled (fixture, "raft-election");

  g_autoptr (QuoScenario) bare
    = quo_scenario_with_value_json (quo_document_scenario (fixture->document), "/story", "[]",
                                    NULL);
  g_autofree char *json = quo_scenario_to_json (bare);
  g_autoptr (GFile) file = write_file (fixture, "free.quorate.json", json);

  open_file (fixture, file);
  hands_press (fixture->window, "F6");
}

static QuoDiagramView *
view_at (Fixture *fixture, guint side)
{
  return quo_pane_diagram_view (quo_run_page_pane (quo_window_page (fixture->window), side));
}

static GtkWidget *
wait_for_label (gpointer root, const char *text)
{
  wait_until (hands_find (root, text) != NULL);
  return hands_find (root, text);
}

static void
click_label (Fixture *fixture, const char *text)
{
  hands_click (wait_for_label (fixture->window, text));
  rest (fixture);
}

static QuoPoint
centre_of (QuoScene *scene, guint node)
{
  QuoBox box = { 0 };

  g_assert_true (quo_scene_get_id_bounds (scene, quo_thing_id (QUO_THING_PARTICIPANT, node), &box));
  return (QuoPoint){ box.x + box.width / 2, box.y + box.height / 2 };
}

static void
click_node (Fixture *fixture, guint node)
{
  QuoPoint at = centre_of (quo_canvas_scene (quo_diagram_view_canvas (view_at (fixture, 0))), node);

  hands_click_at (view_at (fixture, 0), GDK_BUTTON_PRIMARY, at.x, at.y);
}

static double
share_of_diagrams (Fixture *fixture)
{
  GtkWidget *view = GTK_WIDGET (view_at (fixture, 0));

  return (double) gtk_widget_get_width (view) * gtk_widget_get_height (view) / (WIDTH * HEIGHT);
}

static void
an_exercise_leaves_room_for_the_diagrams (Fixture *fixture, gconstpointer data)
{
  open_bundled (fixture, "task-block-a-commit");
  g_assert_nonnull (hands_find (fixture->window, "Faults: 0 of 1"));
  g_assert_cmpfloat (share_of_diagrams (fixture), >=, 0.7);

  /* The keys still work after a button has vanished. */
  click_label (fixture, "Hint");
  hands_press (fixture->window, "n");
  g_assert_cmpint (quo_document_story_step (fixture->document), ==, 1);
}

static void
a_fault_at_the_end_shows_the_new_end (Fixture *fixture, gconstpointer data)
{
  open_free_election (fixture);
  hands_press (fixture->window, "End");
  g_assert_cmpint (quo_document_time (fixture->document), ==, 1400 * MS);
  click_node (fixture, 1);
  wait_for_label (fixture->window, "Node S2");
  click_label (fixture, "Crash");
  g_assert_null (hands_find (fixture->window, "Node S2"));
  g_assert_cmpint (quo_scenario_action_time (quo_document_scenario (fixture->document), 2), ==,
                   1400 * MS);
  g_assert_cmpint (quo_document_end (fixture->document), >, 1400 * MS);
  g_assert_cmpint (quo_document_time (fixture->document), ==, quo_document_end (fixture->document));

  hands_press (fixture->window, "ctrl+z");
  rest (fixture);
  g_assert_cmpint (quo_document_end (fixture->document), ==, 1400 * MS);
}

static void
playgrounds_have_no_end (Fixture *fixture, gconstpointer data)
{
  static const char *const names[] = { "raft-playground", "gossip-playground" };

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    {
      open_bundled (fixture, names[i]);
      quo_player_set_speed (quo_window_player (fixture->window), QUO_SPEED_MAX);
      wait_until (quo_document_time (fixture->document) > 30 * QUO_SECOND);
      g_assert_true (quo_player_is_playing (quo_window_player (fixture->window)));
      g_assert_true (run_is_as_expected (quo_document_run (fixture->document)));
    }
}

static char *
spoken (gpointer widget, GtkAccessibleProperty property)
{
  return gtk_test_accessible_check_property (widget, property, "nothing");
}

static void
investigate_works_by_keyboard_and_is_announced (Fixture *fixture, gconstpointer data)
{
  QuoRunPage *page = quo_window_page (fixture->window);

  open_bundled (fixture, "raft-leader-crash");
  hands_press (fixture->window, "F6 n");

  g_autofree char *step = spoken (view_at (fixture, 0), GTK_ACCESSIBLE_PROPERTY_DESCRIPTION);

  g_assert_nonnull (strstr (step, quo_story_strip_text (quo_run_page_story (page))));
  hands_press (fixture->window, "Right");

  g_autofree char *event = spoken (view_at (fixture, 0), GTK_ACCESSIBLE_PROPERTY_DESCRIPTION);

  g_assert_true (g_regex_match_simple ("^[0-9.]+ m?s, .", event, 0, 0));
  quo_run_page_show_view (page, "sequence");
  gtk_widget_grab_focus (GTK_WIDGET (view_at (fixture, 0)));
  hands_press (fixture->window, "Escape l l");

  g_autofree char *lifeline = spoken (view_at (fixture, 0), GTK_ACCESSIBLE_PROPERTY_LABEL);
  QuoTime time = quo_document_time (fixture->document);

  g_assert_nonnull (strstr (lifeline, "S2"));
  g_assert_nonnull (hands_find (fixture->window, "2 of 5"));
  hands_press (fixture->window, "F6");
  g_assert_null (hands_find (fixture->window, "2 of 5"));
  hands_press (fixture->window, "F6");
  g_assert_false (
    quo_canvas_view (quo_diagram_view_canvas (view_at (fixture, 0)))->content.hides_future);
  g_assert_cmpint (quo_document_time (fixture->document), ==, time);
}

static void
a_verdict_leads_to_a_failing_seed (Fixture *fixture, gconstpointer data)
{
  GtkWidget *window = GTK_WIDGET (fixture->window);
  graphene_rect_t before, after;

  open_text (fixture, LOCAL_READ);
  click_label (fixture, "Show Why");

  GtkWidget *map = find_widget (window, QUO_TYPE_SEED_MAP);
  GtkWidget *pane = GTK_WIDGET (quo_run_page_active_pane (quo_window_page (fixture->window)));

  g_assert_true (was_checked (fixture, "2 operations (1 read) by 2 clients"));
  g_assert_cmpint (gtk_widget_get_width (pane), >, 1000);
  g_assert_cmpint (gtk_widget_get_height (pane), >, 500);
  g_assert_true (shows (find_widget (window, g_type_from_name ("QuoAnswerPanel")), "Recovery"));
  click_label (fixture, "Try 1");
  wait_for_label (window, "Try 1000 More");
  g_assert_true (shows (window, "Linearizability violated in"));
  g_assert_true (gtk_widget_compute_bounds (map, window, &before));
  g_assert_cmpfloat (before.origin.y + before.size.height, <, HEIGHT);

  hands_click (find_button (window, "Next failing seed"));
  rest (fixture);
  g_assert_cmpint (quo_document_verdict (fixture->document)->kind, ==, QUO_VERDICT_VIOLATED);
  g_assert_true (gtk_widget_compute_bounds (map, window, &after));
  g_assert_true (graphene_rect_equal (&before, &after));

  click_label (fixture, "Show Why");

  g_autoptr (QuoKeptRuns) runs = quo_kept_runs_of (fixture->document);

  quo_kept_runs_compare (runs, 0);
  rest (fixture);
  g_assert_nonnull (hands_find (window, "✗ Run 2: Seed"));
  g_assert_nonnull (hands_find (window, "✓ Run 1: Original run"));
  g_assert_nonnull (hands_find (window, "The runs are identical until"));
  quo_pane_set_view (quo_run_page_pane (quo_window_page (fixture->window), 1), "states");
  g_assert_cmpstr (quo_canvas_diagram_class (quo_diagram_view_canvas (view_at (fixture, 0)))->id,
                   ==, "states");
  quo_pane_set_view (quo_run_page_pane (quo_window_page (fixture->window), 1), "sequence");
  hands_click (find_button (window, "End Comparison"));
}

/* Exports the whole run as SVG through the dialog, and returns the file's text. */
static char *
export_whole (Fixture *fixture, guint side, const char *name)
{
  g_autofree char *path = g_build_filename (fixture->folder, name, NULL);
  g_autofree char *confirmation = g_strconcat ("Exported to ", path, NULL);
  QuoExportDialog *dialog
    = quo_export_dialog_present (GTK_WINDOW (fixture->window), fixture->document,
                                 view_at (fixture, side), quo_settings_get_default ());
  char *text = NULL;

  gtk_drop_down_set_selected (GTK_DROP_DOWN (gtk_widget_get_template_child (GTK_WIDGET (dialog),
                                                                            QUO_TYPE_EXPORT_DIALOG,
                                                                            "extent")),
                              1);
  quo_export_dialog_save (dialog, path);
  wait_for_label (fixture->window, confirmation);
  g_assert_null (quo_window_error (fixture->window));
  g_assert_true (g_file_get_contents (path, &text, NULL, NULL));
  return text;
}

static void
an_export_ends_while_a_list_is_open (Fixture *fixture, gconstpointer data)
{
  g_autofree char *path = g_build_filename (fixture->folder, "open.svg", NULL);
  QuoExportDialog *dialog
    = quo_export_dialog_present (GTK_WINDOW (fixture->window), fixture->document,
                                 view_at (fixture, 1), quo_settings_get_default ());
  GtkWidget *list = find_widget (GTK_WIDGET (dialog), GTK_TYPE_DROP_DOWN);

  hands_click (list);
  wait_until (gtk_widget_get_mapped (find_widget (list, GTK_TYPE_POPOVER)));
  quo_export_dialog_save (dialog, path);
  wait_for_label (fixture->window, "Exported to");
  hands_glide (fixture->window, 300, 300);
  click_label (fixture, "Show Why");
  g_assert_true (quo_run_page_is_explaining (quo_window_page (fixture->window)));
}

static void
presentation_and_export_follow_a_dragged_node (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = view_at (fixture, 0);
  double scale = 1;

  open_free_election (fixture);

  g_autofree char *before = export_whole (fixture, 0, "before.svg");

  rest (fixture);

  /* S5 starts left of S2. */
  QuoPoint from = centre_of (quo_canvas_scene (quo_diagram_view_canvas (view)), 1);

  hands_drag (view, from.x, from.y, 5, 60);
  hands_release (view);

  g_autofree char *after = export_whole (fixture, 0, "after.svg");

  g_assert_false (g_str_equal (before, after));
  hands_press (fixture->window, "F11");

  QuoScene *scene
    = quo_stage_scene (QUO_STAGE (find_widget (GTK_WIDGET (fixture->window), QUO_TYPE_STAGE)),
                       &scale);

  g_assert_cmpfloat (centre_of (scene, 1).x, <, centre_of (scene, 4).x);
  hands_press (fixture->window, "Escape");
  /* The confirmation of the export ended with the change of page. */
  g_assert_false (shows (fixture->window, "Exported to"));
  hands_press (fixture->window, "ctrl+z");
  scene = quo_canvas_scene (quo_diagram_view_canvas (view));
  g_assert_cmpfloat (centre_of (scene, 1).x, >, centre_of (scene, 4).x);
}

static void
an_export_omits_an_outdated_caption (Fixture *fixture, gconstpointer data)
{
  g_autofree char *told = export_whole (fixture, 1, "told.svg");

  g_assert_nonnull (strstr (told, "Alice writes."));
  do_action (fixture, "win.start-of-time");
  for (guint i = 0; i < 2; i++)
    gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.act", "s",
                                i == 0 ? "{\"do\": \"crash\", \"node\": \"A\"}"
                                       : "{\"do\": \"crash\", \"node\": \"B\"}");
  rest (fixture);

  g_autofree char *changed = export_whole (fixture, 1, "changed.svg");
  g_autofree char *saved = quo_scenario_to_json (quo_document_scenario (fixture->document));

  /* The caption was written for a run without the crashes. */
  g_assert_null (strstr (changed, "Alice writes."));
  g_assert_nonnull (strstr (saved, "Alice writes."));
}

static void
the_form_has_fields_for_a_distribution (Fixture *fixture, gconstpointer data)
{
  open_text (fixture, "{'quorate': 1, 'protocol': 'raft', 'until': '1s', 'nodes': ['A', 'B', 'C'],"
                      " 'clients': [{'id': 'alice', 'at': 'A'}],"
                      " 'network': {'latency': {'uniform': ['8ms', '14ms']}, 'reorder': true}}");
  hands_press (fixture->window, "F4");
  click_label (fixture, "Nodes and clients");
  hands_click (hands_find (quo_run_page_sidebar (quo_window_page (fixture->window)), "alice"));
  wait_for_label (fixture->window, "Local node");
  hands_press (fixture->window, "Escape");
  hands_click (hands_find (quo_run_page_sidebar (quo_window_page (fixture->window)), "Network"));
  click_label (fixture, "Latency");

  GtkWidget *maximum
    = gtk_widget_get_ancestor (hands_find (fixture->window, "Maximum"), QUO_TYPE_FORM_FIELD);

  hands_click (find_widget (maximum, GTK_TYPE_ENTRY));
  hands_press (fixture->window, "ctrl+a 2 0 m s Return");
  click_label (fixture, "Latency");
  click_label (fixture, "Loss, topology and disks");
  g_assert_null (hands_find (fixture->window, "Reorder"));

  GtkWidget *fifo
    = gtk_widget_get_ancestor (hands_find (fixture->window, "FIFO"), QUO_TYPE_FORM_FIELD);

  gtk_widget_grab_focus (find_widget (fifo, GTK_TYPE_SWITCH));
  rest (fixture);
  hands_click (find_widget (fifo, GTK_TYPE_SWITCH));
  wait_until (gtk_switch_get_active (GTK_SWITCH (find_widget (fifo, GTK_TYPE_SWITCH))));

  g_autofree char *json
    = quo_scenario_value_json (quo_document_scenario (fixture->document), "/network");
  g_autoptr (JsonNode) network = json_from_string (json, NULL);
  g_autoptr (JsonNode) expected
    = json_from_string ("{\"latency\": {\"uniform\": [\"8ms\", \"20ms\"]}, \"fifo\": true}", NULL);

  g_assert_true (json_node_equal (network, expected));
}

/* Criticals are fatal, and GDK logs one for a popover whose button is off the screen. */
static void
a_key_opens_a_menu_that_has_scrolled_away (Fixture *fixture, gconstpointer data)
{
  GtkWidget *window = GTK_WIDGET (fixture->window);
  graphene_rect_t box;

  GtkWidget *section
    = gtk_widget_get_ancestor (wait_for_label (window, "Expectations"), QUO_TYPE_SIDEBAR_SECTION);
  GtkWidget *button = find_widget (section, GTK_TYPE_MENU_BUTTON);

  quo_sidebar_section_reveal (section);
  quo_sidebar_section_reveal (gtk_widget_get_prev_sibling (section));
  /* The unfolded rows push the focused button off the screen. */
  gtk_widget_grab_focus (button);
  quo_form_group_open (wait_for_label (window, "Loss, topology and disks"));
  quo_sidebar_section_reveal (wait_for_label (window, "More options"));
  hands_rest (window);
  g_assert_true (gtk_widget_compute_bounds (button, window, &box));
  g_assert_cmpfloat (box.origin.y, >, 1080);
  hands_press (window, "Return");
  wait_for_label (window, "A consistency model");
  g_assert_true (gtk_widget_compute_bounds (button, window, &box));
  g_assert_cmpfloat (box.origin.y, <, gtk_widget_get_height (window));
}

static void
details_do_not_reveal_the_future (Fixture *fixture, gconstpointer data)
{
  guint32 send = 0;

  open_free_election (fixture);

  QuoTrace *trace = quo_run_trace (quo_document_run (fixture->document));

  while (quo_trace_kind (trace, send) != QUO_EVENT_SEND)
    send++;
  quo_document_set_time (fixture->document, quo_trace_time (trace, send));
  quo_document_select (fixture->document, quo_thing_id (QUO_THING_EVENT, send));
  quo_run_page_show_details (quo_window_page (fixture->window));
  wait_for_label (fixture->window, "in flight");
  g_assert_null (hands_find (fixture->window, "arrive"));
  quo_document_set_time (fixture->document, 0);
  wait_for_label (fixture->window, "Future event");
  g_assert_null (hands_find (view_at (fixture, 0), "S2"));
  quo_document_set_time (fixture->document, 300 * MS);
  wait_for_label (fixture->window, "arrived");
}

/* GTK 4.8 logs a critical if its tooltip timer fires for a popover that has lost its surface. */
static void
the_window_closes_with_the_pointer_on_a_popover (Fixture *fixture, gconstpointer data)
{
  open_free_election (fixture);
  click_node (fixture, 1);
  hands_hover (wait_for_label (fixture->window, "Node S2"));
  /* The timer is due, but not dispatched, when the fixture closes the window. */
  g_usleep (600 * G_TIME_SPAN_MILLISECOND);
}

static void
idle_clients_are_not_counted (Fixture *fixture, gconstpointer data)
{
  open_text (fixture, "{'quorate': 1, 'protocol': 'raft', 'nodes': ['A', 'B', 'C'],"
                      " 'clients': [{'id': 'idle', 'at': 'A'}, {'id': 'bob', 'at': 'B'}],"
                      " 'script': [{'at': '1s', 'do': 'write', 'client': 'bob', 'value': 1},"
                      "            {'at': '2s', 'do': 'read', 'client': 'bob'}]}");
  g_assert_true (shows (quo_run_page_sidebar (quo_window_page (fixture->window)), "1 s"));
  click_label (fixture, "Show Why");
  g_assert_true (was_checked (fixture, "2 operations (1 read) by 1 client"));
}

/* A diagram with a scrollbar gets a new width in the frame that also allocates an outer widget.
 * GTK warns if it then finds a widget without an allocation. */
static void
dividers_move_in_one_frame (Fixture *fixture, gconstpointer data)
{
  GtkWidget *sides = find_widget (GTK_WIDGET (quo_window_page (fixture->window)), GTK_TYPE_PANED);
  GtkWidget *split = gtk_widget_get_ancestor (GTK_WIDGET (view_at (fixture, 0)), GTK_TYPE_PANED);

  open_bundled (fixture, "raft-partitioned-leader");
  hands_press (fixture->window, "F6");
  show_views (fixture->window, "network", "sequence");
  quo_document_set_time (fixture->document, quo_document_end (fixture->document));
  rest (fixture);
  for (int i = 0; i < 4; i++)
    {
      int position = i % 2 == 0 ? 700 : 400;

      gtk_widget_queue_allocate (sides);
      gtk_paned_set_position (GTK_PANED (split), position);
      rest (fixture);
      g_assert_cmpint (gtk_widget_get_width (GTK_WIDGET (view_at (fixture, 0))), ==, position);
    }
}

static void
the_cards_describe_the_selected_model (Fixture *fixture, gconstpointer data)
{
  open_bundled (fixture, "two-phase-commit-write-skew-prevented");
  hands_press (fixture->window, "alt+3");

  QuoSeedMap *map = QUO_SEED_MAP (find_widget (GTK_WIDGET (fixture->window), QUO_TYPE_SEED_MAP));

  g_assert_true (was_checked (fixture, "3 transactions by 2 clients"));
  g_assert_true (was_checked (fixture, "None scripted"));
  g_assert_cmpstr (quo_document_model_to_test (fixture->document), ==, "serializable");
  click_label (fixture, "Try 1");
  g_assert_nonnull (quo_seed_map_seeds (map));
  quo_document_set_model (fixture->document, QUO_MODEL_READ_ATOMIC + 1);
  quo_document_explain (fixture->document);
  rest (fixture);
  g_assert_null (quo_seed_map_seeds (map));
}

static void
space_plays_after_a_click_in_the_header (Fixture *fixture, gconstpointer data)
{
  open_bundled (fixture, "two-phase-commit");
  click_label (fixture, "Investigate");
  hands_press (fixture->window, "space");
  g_assert_true (quo_player_is_playing (quo_window_player (fixture->window)));
}

static void
typing_searches_the_start_page (Fixture *fixture, gconstpointer data)
{
  do_action (fixture, "win.start");
  rest (fixture);

  GtkWidget *entry
    = find_widget (GTK_WIDGET (quo_window_start_page (fixture->window)), GTK_TYPE_SEARCH_ENTRY);

  gtk_window_set_focus (GTK_WINDOW (fixture->window), NULL);
  hands_press (fixture->window, "s a g a");
  wait_for_label (fixture->window, "Search results");
  g_assert_cmpstr (gtk_editable_get_text (GTK_EDITABLE (entry)), ==, "saga");
  gtk_window_set_focus (GTK_WINDOW (fixture->window), NULL);
  hands_press (fixture->window, "ctrl+f");
  g_assert_true (
    gtk_widget_is_ancestor (gtk_window_get_focus (GTK_WINDOW (fixture->window)), entry));
}

static void
arrows_pass_a_collapsed_expander (Fixture *fixture, gconstpointer data)
{
  do_action (fixture, "win.guide");
  quo_questionnaire_go_to (quo_guide_page_questionnaire (fixture->window->guide_page),
                           QUO_END_QUORUM);
  rest (fixture);

  GtkWidget *expander = find_widget (GTK_WIDGET (fixture->window->guide_page), GTK_TYPE_EXPANDER);

  g_assert_true (gtk_widget_grab_focus (expander));
  /* It gets its child when it is first expanded. */
  hands_press (fixture->window, "Return Return");
  g_assert_nonnull (gtk_expander_get_child (GTK_EXPANDER (expander)));
  hands_press (fixture->window, "Down Up");
  g_assert_false (gtk_widget_is_focus (expander));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "an-exercise-leaves-room-for-the-diagrams", an_exercise_leaves_room_for_the_diagrams },
    { "a-fault-at-the-end-shows-the-new-end", a_fault_at_the_end_shows_the_new_end, FULL_ONLY },
    { "playgrounds-have-no-end", playgrounds_have_no_end, FULL_ONLY },
    { "investigate-works-by-keyboard-and-is-announced",
      investigate_works_by_keyboard_and_is_announced, FULL_ONLY },
    { "a-verdict-leads-to-a-failing-seed", a_verdict_leads_to_a_failing_seed, FULL_ONLY },
    { "presentation-and-export-follow-a-dragged-node",
      presentation_and_export_follow_a_dragged_node, FULL_ONLY },
    { "an-export-ends-while-a-list-is-open", an_export_ends_while_a_list_is_open },
    { "an-export-omits-an-outdated-caption", an_export_omits_an_outdated_caption, FULL_ONLY },
    { "the-form-has-fields-for-a-distribution", the_form_has_fields_for_a_distribution, FULL_ONLY },
    { "details-do-not-reveal-the-future", details_do_not_reveal_the_future },
    { "the-window-closes-with-the-pointer-on-a-popover",
      the_window_closes_with_the_pointer_on_a_popover },
    { "idle-clients-are-not-counted", idle_clients_are_not_counted },
    { "the-cards-describe-the-selected-model", the_cards_describe_the_selected_model },
    { "space-plays-after-a-click-in-the-header", space_plays_after_a_click_in_the_header,
      FULL_ONLY },
    { "typing-searches-the-start-page", typing_searches_the_start_page, FULL_ONLY },
    { "arrows-pass-a-collapsed-expander", arrows_pass_a_collapsed_expander, FULL_ONLY },
    { "dividers-move-in-one-frame", dividers_move_in_one_frame },
    { "a-key-opens-a-menu-that-has-scrolled-away", a_key_opens_a_menu_that_has_scrolled_away },
  };
  g_autofree char *xdotool = g_find_program_in_path ("xdotool");

  if (xdotool == NULL)
    {
      g_print ("1..0 # SKIP xdotool is not installed\n");
      return 0;
    }
  return run_claims (argc, argv, "/ui/window/layouts/", claims, G_N_ELEMENTS (claims));
}
