/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Edits a new sketch with real events: its duration, requests, faults, values, keys and protocol. */

#include "canvas/gestures/gesture.h"
#include "document/preview.h"
#include "scenario/automatic-until.h"
#include "trace/scan.h"
#include "window/editor/form-field.h"

#include "new.h"
#include "selection.h"
#include "starters.h"

#include <math.h>

#define MS QUO_MILLISECOND

/* The participants of the starter "last-writer-wins". */
enum
{
  NODE_A,
  NODE_B,
  ALICE,
  BOB
};

static QuoScenario *
scenario_of (Fixture *fixture)
{
  quo_document_wait (fixture->document);
  return quo_document_scenario (fixture->document);
}

static void
assert_value (Fixture *fixture, const char *path, const char *text)
{
  g_autofree char *found = quo_scenario_value_text (scenario_of (fixture), path);

  g_assert_cmpstr (found, ==, text);
}

static void
wait_for_edit (Fixture *fixture)
{
  wait_until (quo_document_undo_name (fixture->document) != NULL);
  quo_document_wait_for_verdicts (fixture->document);
  wait_until (quo_canvas_view (
                quo_diagram_view_canvas (quo_run_page_shown_view (fixture->window->page, NULL)))
                ->interaction.frozen
              == NULL);
  hands_rest (fixture->window);
}

/* Opens what "quorate-cli new" prints. */
static QuoDiagramView *
open_sketch (Fixture *fixture, const char *name, const char *view)
{
  const char *argv[] = { g_getenv ("QUORATE_CLI"), "new", name, NULL };
  g_autofree char *text = NULL;

  g_assert_true (g_spawn_sync (NULL, (char **) argv, NULL, G_SPAWN_LEAVE_DESCRIPTORS_OPEN, NULL,
                               NULL, &text, NULL, NULL, NULL));
  hands_focus (fixture->window);
  starter_open_text (fixture, name, text);
  starter_check_unchanged (fixture);
  return starter_view (fixture, view);
}

/* Scrolls that time on @lane to the middle of the view. */
static void
scroll_to (QuoDiagramView *view, guint lane, QuoTime time)
{
  QuoPoint point;

  g_assert_true (quo_gesture_lane_point (quo_diagram_view_canvas (view), lane, time, &point));
  quo_canvas_scroll_to (quo_diagram_view_canvas (view),
                        quo_canvas_view (quo_diagram_view_canvas (view))->viewport.x + point.x
                          - quo_canvas_view (quo_diagram_view_canvas (view))->viewport.width / 2,
                        quo_canvas_view (quo_diagram_view_canvas (view))->viewport.y + point.y
                          - quo_canvas_view (quo_diagram_view_canvas (view))->viewport.height / 2);
  hands_rest (view);
}

/* Returns a point on @lane, and in @time the time that the pointer has there. */
static QuoPoint
point_on_lane (QuoDiagramView *view, guint lane, QuoTime *time)
{
  QuoLaneSpot spot;
  QuoPoint point;

  scroll_to (view, lane, *time);
  g_assert_true (quo_gesture_lane_point (quo_diagram_view_canvas (view), lane, *time, &point));
  point = (QuoPoint){ roundf (point.x), roundf (point.y) };
  g_assert_true (quo_gesture_lane_at (quo_diagram_view_canvas (view), point, &spot)
                 && spot.is_inside);
  *time = spot.time;
  return point;
}

/* Returns a point in sight at which a click selects @event. */
static QuoPoint
point_at (QuoDiagramView *view, guint32 event)
{
  QuoTrace *trace
    = quo_run_trace (quo_document_run (quo_canvas_document (quo_diagram_view_canvas (view))));

  scroll_to (view, quo_trace_node (trace, event), quo_trace_time (trace, event));

  QuoScene *scene = quo_canvas_scene (quo_diagram_view_canvas (view));
  guint64 thing = quo_thing_id (QUO_THING_EVENT, event);

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      QuoBox box = quo_scene_get_bounds (scene, i);
      QuoPoint at = { roundf (box.x + box.width / 2), roundf (box.y + box.height / 2) };

      if (quo_scene_get_id (scene, i) == thing && at.y > 50
          && at.y < quo_canvas_view (quo_diagram_view_canvas (view))->viewport.height
          && quo_canvas_hit (quo_diagram_view_canvas (view), at.x, at.y) == thing)
        return at;
    }
  g_error ("The event %u is not in sight", event);
}

/* Returns the first message from @from to @to that is sent at @time or later. */
static QuoEvent
find_message (Fixture *fixture, guint from, guint to, QuoTime time)
{
  quo_each_event (send, starter_trace (fixture), QUO_EVENT_SEND, 0, QUO_NO_EVENT)
    if (send.node == from && send.to == to && send.time >= time)
      return send;
  g_error ("No message goes from %u to %u", from, to);
}

static void
choose (Fixture *fixture, QuoDiagramView *view, QuoPoint at, const char *label)
{
  hands_click_at (view, GDK_BUTTON_SECONDARY, at.x, at.y);
  wait_until (hands_find (view, label) != NULL);
  hands_hover (hands_find (view, label));
  hands_send (fixture->window, "click --delay 0 1");
}

static void
type_and_enter (Fixture *fixture, const char *text)
{
  g_autofree char *command = g_strdup_printf ("type --delay 0 '%s\r'", text);

  wait_until (GTK_IS_TEXT (gtk_window_get_focus (GTK_WINDOW (fixture->window))));
  hands_send (fixture->window, command);
}

/* The request goes to the other replica than the client's own. */
static void
assert_request (Fixture *fixture, QuoTime time, QuoOpKind kind)
{
  QuoEvent request = find_message (fixture, ALICE, NODE_B, 0);

  g_assert_cmpint (request.time, ==, time);
  g_assert_cmpint (request.values[0], ==, kind);
  g_assert_cmpuint (quo_document_selected_event (fixture->document), ==, request.cause);
  g_assert_cmpuint (quo_scenario_n_actions (scenario_of (fixture)), ==, 4);
  starter_check_edits (fixture, 1);
}

static void
an_arrow_from_a_client_is_a_request (Fixture *fixture, gconstpointer data)
{
  for (guint writes = 0; writes < 2; writes++)
    {
      QuoDiagramView *view
        = open_sketch (fixture, "last-writer-wins", writes ? "space-time" : "sequence");
      QuoTime time = 80 * MS;
      QuoPoint from = point_on_lane (view, ALICE, &time);
      QuoPoint to;

      g_assert_true (quo_gesture_lane_point (quo_diagram_view_canvas (view), NODE_B, time, &to));
      hands_drag (view, from.x, from.y, to.x, to.y);
      if (writes)
        hands_send (view, "keydown shift");
      hands_release (view);
      hands_send (view, "keyup shift");
      wait_for_edit (fixture);
      assert_request (fixture, time, writes ? QUO_OP_WRITE : QUO_OP_READ);
    }
}

/* The playhead is at the start, where it leaves the consequences of the crash in the future. */
static void
a_lane_offers_faults_at_the_clicked_time (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = open_sketch (fixture, "last-writer-wins", "space-time");
  QuoTime time = 65 * MS;
  guint32 crash = 0;

  quo_document_set_time (fixture->document, 1 * MS);
  hands_rest (view);
  g_assert_false (quo_canvas_view (quo_diagram_view_canvas (view))->interaction.shows_future);
  choose (fixture, view, point_on_lane (view, NODE_B, &time), "Crash");
  wait_for_edit (fixture);
  crash = quo_trace_next (starter_trace (fixture), QUO_EVENT_CRASH, 0);
  g_assert_cmpuint (quo_trace_node (starter_trace (fixture), crash), ==, NODE_B);
  g_assert_cmpint (quo_trace_time (starter_trace (fixture), crash), ==, time);
  g_assert_true (quo_canvas_view (quo_diagram_view_canvas (view))->interaction.shows_future);
  g_assert_false (shows (fixture->window, "has no effect"));
  g_autofree char *saved = starter_save (fixture);

  g_assert_nonnull (strstr (saved, "\"in-flight\": \"lost\""));

  /* The node is up at the playhead, but down where the user points. */
  time = 170 * MS;
  choose (fixture, view, point_on_lane (view, NODE_B, &time), "Restart");
  wait_until (quo_scenario_n_actions (scenario_of (fixture)) == 5);
  starter_check_edits (fixture, 2);
}

static void
the_form_of_a_crash_lets_messages_arrive (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = open_sketch (fixture, "primary-backup", "space-time");
  QuoEvent replicate = find_message (fixture, 0, 1, 70 * MS);
  QuoTime time = replicate.time + 10 * MS;

  choose (fixture, view, point_on_lane (view, 0, &time), "Crash");
  wait_for_edit (fixture);
  g_assert_cmpint (quo_trace_kind (starter_trace (fixture),
                                   find_message (fixture, 0, 1, 70 * MS).peer),
                   ==, QUO_EVENT_LOSE);
  selection_choose (fixture, "in-flight", "delivered");
  wait_until_idle (fixture->window);
  g_assert_cmpint (quo_trace_kind (starter_trace (fixture),
                                   find_message (fixture, 0, 1, 70 * MS).peer),
                   ==, QUO_EVENT_DELIVER);
  starter_check_edits (fixture, 2);
}

static gboolean
has_clients (QuoScenario *scenario)
{
  return quo_scenario_n_values (scenario, "/clients") > 0;
}

static void
check_new_workload (Fixture *fixture, const char *name)
{
  guint n_succeeded = 0;

  open_sketch (fixture, name, "sequence");
  go_to_page (fixture, "cluster");
  gtk_widget_activate_action (quo_sidebar_panel (quo_run_page_sidebar (fixture->window->page),
                                                 QUO_SIDEBAR_SCENARIO),
                              "scenario.add-client", "b", TRUE);
  wait_for_edit (fixture);

  QuoTrace *trace = starter_trace (fixture);

  quo_each_call (call, trace, 0)
    n_succeeded += call.client + 1 == quo_trace_n_nodes (trace) + quo_trace_n_clients (trace)
                   && call.end != QUO_NO_EVENT && call.status == QUO_STATUS_OK;
  g_assert_cmpuint (n_succeeded, ==, 6);
  starter_check_edits (fixture, 1);
}

static void
a_new_workload_performs_valid_operations (Fixture *fixture, gconstpointer data)
{
  check_new_workload (fixture, "replicated-register");
  starters_each (fixture, 6, has_clients, check_new_workload);
}

/* Without its first request, the client waits for a timeout, which is after the starter's end. */
static void
a_dropped_message_is_retried_and_restored (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = open_sketch (fixture, "last-writer-wins", "sequence");

  choose (fixture, view, point_at (view, find_message (fixture, BOB, NODE_B, 0).index), "Drop");
  wait_for_edit (fixture);
  g_assert_cmpint (quo_scenario_until (scenario_of (fixture)), >, QUO_SECOND);
  g_assert_cmpuint (quo_sim_figure (quo_run_sim (quo_document_run (fixture->document)),
                                    QUO_FIGURE_OPS_OK),
                    ==, 3);
  choose (fixture, view, point_at (view, find_message (fixture, BOB, NODE_B, 0).index), "Restore");
  wait_until (quo_scenario_n_actions (scenario_of (fixture)) == 3);
  g_assert_cmpint (quo_scenario_until (scenario_of (fixture)), <, 300 * MS);
  starter_check_edits (fixture, 2);
}

static void
only_the_release_of_a_drag_sets_the_duration (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = open_sketch (fixture, "last-writer-wins", "space-time");
  QuoRun *before = quo_document_run (fixture->document);
  QuoPoint from = point_on_lane (view, ALICE, &(QuoTime){ 200 * MS });
  QuoPoint to;

  g_assert_true (quo_gesture_lane_point (quo_diagram_view_canvas (view), ALICE, 130 * MS, &to));
  hands_drag (view, from.x, from.y, to.x, to.y);
  wait_until (quo_document_run (fixture->document) != before);
  g_assert_cmpint (quo_document_end (fixture->document), ==, 260 * MS);
  hands_release (view);
  wait_for_edit (fixture);
  g_assert_cmpint (quo_document_end (fixture->document), <, 200 * MS);
  g_assert_true (quo_scenario_has_automatic_until (scenario_of (fixture)));
  starter_check_edits (fixture, 1);
}

static void
an_operation_is_edited_in_place (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = open_sketch (fixture, "last-writer-wins", "sequence");
  guint32 request = find_message (fixture, BOB, NODE_B, 0).index;

  for (guint is_selected = 0; is_selected < 2; is_selected++)
    {
      /* At one point, the clicks of both rounds might count as one series. */
      guint32 event = is_selected ? request : find_message (fixture, ALICE, NODE_A, 0).index;

      quo_document_select (fixture->document,
                           is_selected ? quo_thing_id (QUO_THING_EVENT, event) : 0);

      QuoPoint at = point_at (view, event);

      hands_glide (view, at.x, at.y);
      hands_send (view, "click --repeat 2 --delay 1 1");
      type_and_enter (fixture, "tea");
      wait_for_edit (fixture);
      assert_value (fixture, is_selected ? "script.1.value" : "script.0.value", "tea");
      starter_check_edits (fixture, 1);
    }
  for (guint i = 0; i < 2; i++)
    {
      guint32 event = i == 0 ? request : quo_trace_cause (starter_trace (fixture), request);

      quo_document_select (fixture->document, quo_thing_id (QUO_THING_EVENT, event));
      gtk_widget_grab_focus (GTK_WIDGET (view));
      hands_press (fixture->window, i == 0 ? "F2" : "Return");
      type_and_enter (fixture, "jam");
      wait_for_edit (fixture);
      assert_value (fixture, "script.1.value", "jam");
      starter_check_edits (fixture, 1);
    }
  choose (fixture, view, point_at (view, request), "Delete");
  wait_for_edit (fixture);
  assert_value (fixture, "script.1.do", "read");
  starter_check_edits (fixture, 1);
}

static void
a_key_is_renamed_in_one_edit (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = open_sketch (fixture, "last-writer-wins", "sequence");

  choose (fixture, view, point_at (view, find_message (fixture, BOB, NODE_B, 0).index),
          "Rename Key");
  type_and_enter (fixture, " ");
  wait_until (shows (view, "a key needs a name"));
  starter_check_unchanged (fixture);
  type_and_enter (fixture, "cart");
  wait_for_edit (fixture);
  quo_each_call (call, starter_trace (fixture), 0)
    g_assert_cmpstr (quo_trace_name (starter_trace (fixture), call.key), ==, "cart");
  starter_check_edits (fixture, 1);
}

static void
an_invalid_value_changes_nothing (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = open_sketch (fixture, "last-writer-wins", "space-time");

  choose (fixture, view, point_on_lane (view, NODE_B, &(QuoTime){ 65 * MS }), "More Actions");
  click_item (fixture, view, "Skew Clock");
  type_and_enter (fixture, "soon");
  wait_until (shows (selection_panel (fixture), "soon"));
  g_assert_true (gtk_widget_has_css_class (gtk_widget_get_parent (
                                             gtk_window_get_focus (GTK_WINDOW (fixture->window))),
                                           "error"));
  assert_value (fixture, "script.2.by", "50ms");
  starter_check_edits (fixture, 1);
}

/* Both writes have their timestamps by then. */
static void
an_edit_without_effect_says_why (Fixture *fixture, gconstpointer data)
{
  open_sketch (fixture, "last-writer-wins", "sequence");

  /* As on a lane, this fault has its own time. */
  g_autofree char *end = quo_time_format (quo_document_end (fixture->document));
  g_autofree char *skew
    = g_strdup_printf ("{\"at\": \"%s\", \"do\": \"skew\", \"node\": \"A\", \"by\": \"50ms\"}",
                       end);

  gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.act", "s", skew);
  wait_until (shows (fixture->window, "has no effect: nothing happens after it"));
  starter_check_edits (fixture, 1);
  g_assert_false (shows (fixture->window, "has no effect"));
}

static QuoFormField *
find_field (GtkWidget *root, const char *path)
{
  QuoFormField *found = NULL;

  if (QUO_IS_FORM_FIELD (root) && g_str_equal (quo_form_field_path (QUO_FORM_FIELD (root)), path))
    return QUO_FORM_FIELD (root);
  for (GtkWidget *child = gtk_widget_get_first_child (root); child != NULL && found == NULL;
       child = gtk_widget_get_next_sibling (child))
    found = find_field (child, path);
  return found;
}

static gboolean
enter (Fixture *fixture, const char *path, const char *text)
{
  wait_until (find_field (GTK_WIDGET (fixture->window), path) != NULL);
  return quo_form_field_enter (find_field (GTK_WIDGET (fixture->window), path), text);
}

static void
a_change_of_protocol_lists_what_it_removed (Fixture *fixture, gconstpointer data)
{
  open_sketch (fixture, "raft", "sequence");
  gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.edit-part", "s", "options");
  assert_value (fixture, "title", "Raft");
  g_assert_true (enter (fixture, "/protocol", "quorum-store"));
  assert_value (fixture, "title", "Raft");
  wait_until (shows (fixture->window, "“heartbeat-interval”\n• the action “"));
  assert_value (fixture, "script.0.do", "write");
  assert_value (fixture, "script.1.do", "read");
  starter_check_edits (fixture, 1);
}

/* A copy keeps its title, which may be its author's. That of the starter itself names the protocol. */
static void
a_starter_loses_its_title_with_its_protocol (Fixture *fixture, gconstpointer data)
{
  g_autofree char *path
    = g_build_filename (g_getenv ("QUORATE_DATA_DIR"), "start", "raft.quorate.json", NULL);
  g_autoptr (GFile) file = g_file_new_for_path (path);

  open_paused (fixture, file);
  go_to_page (fixture, "simulation");
  gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.edit-part", "s", "options");
  g_assert_cmpstr (quo_scenario_title (scenario_of (fixture)), !=, "");
  g_assert_true (enter (fixture, "/protocol", "quorum-store"));
  assert_value (fixture, "title", NULL);
}

static void
a_dropped_figure_is_named (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file
    = write_file (fixture, "figures.quorate.json",
                  "{\"quorate\": 1, \"protocol\": \"raft\", \"until\": \"600ms\", \"nodes\": 3,"
                  " \"figures\": [{\"name\": \"overview\"},"
                  " {\"name\": \"votes\", \"only\": \"kind:RequestVote\"}]}");

  open_paused (fixture, file);
  gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.edit-part", "s", "options");
  g_assert_true (enter (fixture, "/protocol", "bully"));
  wait_until (shows (fixture->window, "The figure “votes” was removed"));
  wait_until (shows (fixture->window, "• the figure “votes”"));
  do_action (fixture, "win.undo");
  g_assert_false (shows (fixture->window, "The figure “votes” was removed"));
  assert_value (fixture, "figures.1.name", "votes");
}

static void
a_duration_of_the_user_stays (Fixture *fixture, gconstpointer data)
{
  choose_new (fixture, "Raft state transitions");
  g_assert_true (quo_scenario_has_automatic_until (scenario_of (fixture)));
  gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.edit-part", "s", "title");
  g_assert_true (enter (fixture, "/title", "Mine"));
  assert_value (fixture, "until", "600ms");
  g_assert_false (enter (fixture, "/until", "soon"));
  g_assert_true (shows (find_field (GTK_WIDGET (fixture->window), "/until"), "soon"));
  g_assert_true (quo_scenario_has_automatic_until (scenario_of (fixture)));
  g_assert_true (enter (fixture, "/until", "2s"));
  g_assert_true (enter (fixture, "/seed", "2"));
  assert_value (fixture, "until", "2s");
  assert_value (fixture, QUO_AUTOMATIC_UNTIL, NULL);

  do_action (fixture, "win.undo");
  do_action (fixture, "win.undo");

  g_autofree char *source = quo_scenario_to_json (scenario_of (fixture));
  g_autoptr (GString) text = g_string_new (source);

  g_assert_cmpuint (g_string_replace (text, "600ms", "3s", 0), ==, 1);
  g_assert_true (quo_document_edit_text (fixture->document, text->str, 0, "Edit", NULL));
  assert_value (fixture, "until", "3s");
  assert_value (fixture, QUO_AUTOMATIC_UNTIL, NULL);
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "an-arrow-from-a-client-is-a-request", an_arrow_from_a_client_is_a_request },
    { "a-lane-offers-faults-at-the-clicked-time", a_lane_offers_faults_at_the_clicked_time },
    { "the-form-of-a-crash-lets-messages-arrive", the_form_of_a_crash_lets_messages_arrive },
    { "a-new-workload-performs-valid-operations", a_new_workload_performs_valid_operations },
    { "a-dropped-message-is-retried-and-restored", a_dropped_message_is_retried_and_restored },
    { "only-the-release-of-a-drag-sets-the-duration",
      only_the_release_of_a_drag_sets_the_duration },
    { "an-operation-is-edited-in-place", an_operation_is_edited_in_place },
    { "a-key-is-renamed-in-one-edit", a_key_is_renamed_in_one_edit },
    { "an-invalid-value-changes-nothing", an_invalid_value_changes_nothing },
    { "an-edit-without-effect-says-why", an_edit_without_effect_says_why },
    { "a-change-of-protocol-lists-what-it-removed", a_change_of_protocol_lists_what_it_removed },
    { "a-starter-loses-its-title-with-its-protocol", a_starter_loses_its_title_with_its_protocol },
    { "a-dropped-figure-is-named", a_dropped_figure_is_named, AS_USER },
    { "a-duration-of-the-user-stays", a_duration_of_the_user_stays },
  };

  return run_journeys (argc, argv, "/ui/window/sketching/", claims, G_N_ELEMENTS (claims));
}
