/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Changes each kind of selection in the sidebar with real events. After each change, quorate-cli must
 * reproduce the saved run, and undo must restore the file. */

#include "document/stepping.h"
#include "trace/scan.h"
#include "window/faults/action-field.h"

#include "selection.h"
#include "starters.h"

#define MS QUO_MILLISECOND

/* The participants of open_script(). */
enum
{
  NODE_A,
  NODE_B,
  NODE_C,
  ALICE,
  BOB
};

/* The actions of open_script(). */
enum
{
  ELECTION,
  WRITE,
  READ,
  EXTRA
};

/* Opens a Raft cluster that A leads. @extra has the members of a last action, or is NULL. */
static QuoDiagramView *
open_script (Fixture *fixture, const char *extra)
{
  g_autofree char *last
    = extra != NULL ? g_strdup_printf (",\n{ 'at': '300ms', %s }", extra) : g_strdup ("");
  g_autofree char *text = g_strdup_printf (
    "{ 'quorate': 1, 'protocol': 'raft', 'until': '500ms',\n"
    "'options': { 'heartbeat-interval': '100ms' },\n"
    "'nodes': [{ 'id': 'A' }, { 'id': 'B' }, { 'id': 'C' }],\n"
    "'network': { 'latency': '20ms', 'client-latency': '5ms' },\n"
    "'clients': [{ 'id': 'alice', 'at': 'A' }, { 'id': 'bob', 'at': 'A' }],\n"
    "'script': [{ 'at': '20ms', 'do': 'fire', 'node': 'A', 'timer': 'election' },\n"
    "{ 'at': '120ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 1 },\n"
    "{ 'at': '200ms', 'do': 'read', 'client': 'bob', 'key': 'x' }%s] }\n",
    last);

  hands_focus (fixture->window);
  starter_open_text (fixture, "selection", g_strdelimit (text, "'", '"'));
  return starter_view (fixture, "figure");
}

static void
assert_value (Fixture *fixture, const char *path, const char *text)
{
  g_autofree char *found
    = quo_scenario_value_text (quo_document_scenario (fixture->document), path);

  g_assert_cmpstr (found, ==, text);
}

static void
assert_shows (Fixture *fixture, const char *text)
{
  if (!shows (selection_panel (fixture), text))
    g_error ("The panel does not show “%s”", text);
}

static void
click_mark (QuoDiagramView *view, guint32 event)
{
  QuoScene *scene = quo_canvas_scene (quo_diagram_view_canvas (view));
  guint64 thing = quo_thing_id (QUO_THING_EVENT, event);

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      QuoBox box = quo_scene_get_bounds (scene, i);
      QuoPoint at = { box.x + box.width / 2, box.y + box.height / 2 };

      if (quo_scene_get_id (scene, i) == thing
          && quo_canvas_hit (quo_diagram_view_canvas (view), at.x, at.y) == thing)
        {
          hands_click_at (view, GDK_BUTTON_PRIMARY, at.x, at.y);
          return;
        }
    }
  g_error ("The event %u has no mark", event);
}

static void
click_tick (Fixture *fixture, QuoTime time)
{
  QuoScrubber *line = quo_timeline_bar_scrubber (quo_run_page_transport (fixture->window->page));

  hands_click_at (line, GDK_BUTTON_PRIMARY, quo_scrubber_x_at (line, time), 10);
}

static QuoDiagramView *
select_write (Fixture *fixture)
{
  QuoDiagramView *view = open_script (fixture, NULL);

  click_mark (view, quo_trace_next (starter_trace (fixture), QUO_EVENT_INVOKE, 0));
  return view;
}

static QuoEvent
selected_event (Fixture *fixture)
{
  QuoTrace *trace = starter_trace (fixture);
  guint64 thing = quo_document_selection (fixture->document);
  QuoEvent event;

  g_assert_cmpint (quo_thing_kind (thing), ==, QUO_THING_EVENT);
  quo_trace_read (trace, (guint32) quo_thing_index (thing), &event);
  return event;
}

/* The write moves past the read and to another client, so its event is a different one each time. */
static void
an_operation_stays_selected_while_it_changes (Fixture *fixture, gconstpointer data)
{
  select_write (fixture);
  assert_shows (fixture, "Automatic (A)");
  selection_type (fixture, "value", "<b>\r");
  assert_value (fixture, "script.1.value", "<b>");
  selection_assert_focus (fixture, "value");
  selection_type (fixture, "key", "cart\t");
  assert_value (fixture, "script.1.key", "cart");
  selection_type (fixture, "at", "0.3 s\r");
  selection_assert_focus (fixture, "at");
  hands_press (fixture->window, "Tab Tab space");
  g_assert_cmpint (selected_event (fixture).time, ==, 310 * MS);
  selection_choose (fixture, "client", "bob");
  g_assert_cmpuint (selected_event (fixture).node, ==, BOB);
  selection_choose (fixture, "node", "C");
  selection_choose (fixture, "do", "Read");
  selection_assert_focus (fixture, "do");
  assert_value (fixture, "script.1.node", "C");
  assert_value (fixture, "script.1.value", NULL);
  selection_click (fixture, "More options");
  selection_type (fixture, "every", "100ms\r");
  assert_value (fixture, "script.1.every", "100ms");
  starter_check_edits (fixture, 8);
  g_assert_cmpint (selected_event (fixture).time, ==, 120 * MS);
  g_assert_cmpstr (gtk_editable_get_text (selection_field (fixture, "value")), ==, "1");
}

static void
a_typed_value_goes_to_its_own_action (Fixture *fixture, gconstpointer data)
{
  select_write (fixture);
  selection_type (fixture, "key", "y");
  click_tick (fixture, 200 * MS);
  assert_value (fixture, "script.1.key", "y");
  assert_value (fixture, "script.2.key", "x");
  g_assert_cmpuint (selected_event (fixture).node, ==, BOB);
  selection_type (fixture, "key", "z");
  hands_press (fixture->window, "ctrl+s");
  assert_value (fixture, "script.2.key", "z");
  hands_press (fixture->window, "ctrl+z");
  assert_value (fixture, "script.2.key", "x");
  starter_check_edits (fixture, 1);
}

static void
an_invalid_value_is_explained_beside_its_field (Fixture *fixture, gconstpointer data)
{
  static const char *const mistakes[][3]
    = { { "value", "\t", "missing" }, { "at", "5 kg\r", "ms" }, { "at", "soon\r", "soon" } };

  select_write (fixture);
  for (guint i = 0; i < G_N_ELEMENTS (mistakes); i++)
    {
      selection_type (fixture, mistakes[i][0], mistakes[i][1]);
      g_assert_true (shows (gtk_widget_get_ancestor (selection_field (fixture, mistakes[i][0]),
                                                     quo_action_field_get_type ()),
                            mistakes[i][2]));
      starter_check_unchanged (fixture);
    }
  hands_press (fixture->window, "Escape");
  g_assert_cmpstr (gtk_editable_get_text (selection_field (fixture, "at")), ==, "120 ms");
  g_assert_false (shows (selection_panel (fixture), "soon"));
  hands_press (fixture->window, "Escape");
  g_assert_false (gtk_widget_get_mapped (selection_panel (fixture)));
  click_tick (fixture, 120 * MS);
  g_assert_cmpstr (gtk_editable_get_text (selection_field (fixture, "value")), ==, "1");
  starter_check_unchanged (fixture);
}

static void
a_key_is_renamed_everywhere (Fixture *fixture, gconstpointer data)
{
  select_write (fixture);
  selection_click (fixture, "Rename Everywhere");
  hands_press (fixture->window, "space Return");
  assert_shows (fixture, "a key needs a name");
  hands_press (fixture->window, "c a r t Return");
  assert_value (fixture, "script.1.key", "cart");
  assert_value (fixture, "script.2.key", "cart");
  g_assert_null (find_named (selection_panel (fixture), "new-key"));
  starter_check_edits (fixture, 1);
}

static void
an_action_is_disabled_and_deleted (Fixture *fixture, gconstpointer data)
{
  open_script (fixture, NULL);
  quo_run_page_show_form (fixture->window->page, "script");
  click_item (fixture, quo_run_page_sidebar (fixture->window->page), "alice writes");
  hands_click (selection_field (fixture, "GtkSwitch"));
  wait_until (quo_scenario_action_is_off (quo_document_scenario (fixture->document), WRITE));
  assert_shows (fixture, "disabled");
  starter_check_edits (fixture, 1);
  g_assert_true (gtk_switch_get_active (selection_field (fixture, "GtkSwitch")));
  g_assert_cmpuint (selected_event (fixture).node, ==, ALICE);
  selection_click (fixture, "Delete");
  assert_value (fixture, "script.1.do", "read");
  g_assert_false (gtk_widget_get_mapped (selection_panel (fixture)));
  starter_check_edits (fixture, 1);
}

static void
each_shape_of_fault_is_changed (Fixture *fixture, gconstpointer data)
{
  static const struct
  {
    const char *action, *key, *input, *path, *stored;
  } faults[] = {
    { "'do': 'crash', 'node': 'B'", "lasts", "80 ms\r", "lasts", "80ms" },
    { "'do': 'pause', 'node': 'B'", "node", "C", "node", "C" },
    { "'do': 'crash', 'node': 'B', 'lasts': '1s'", "do", "Isolate", "do", "isolate" },
    { "'do': 'partition', 'groups': [['A']]", "groups", "C", "groups.0.1", "C" },
    { "'do': 'cut', 'from': 'A', 'to': 'B'", "to", "C", "to", "C" },
    { "'do': 'set-link', 'from': 'A', 'to': 'B', 'loss': 0.1", "latency", "9ms\r", "latency",
      "9ms" },
    { "'do': 'loss', 'amount': '10%'", "amount", "90%\r", "amount", "0.9" },
    { "'do': 'skew', 'node': 'B', 'by': '5ms'", "by", "-7ms\r", "by", "-7ms" },
    { "'do': 'heal'", "at", "310ms\t", "at", "310ms" },
    { "'do': 'drop', 'message': { 'to': 'B' }", "to", "C", "message.to", "C" },
    { "'do': 'delay', 'message': { 'to': 'B' }, 'by': '5ms'", "by", "8ms\r", "by", "8ms" },
    { "'do': 'set-option', 'option': 'heartbeat-interval', 'value': '90ms'", "value", "40\r",
      "value", "40ms" },
    { "'do': 'transfer', 'node': 'A', 'to': 'B'", "to", "C", "to", "C" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (faults); i++)
    {
      g_autofree char *path = g_strconcat ("script.3.", faults[i].path, NULL);

      if (!sample_has (i, 3))
        continue;
      open_script (fixture, faults[i].action);
      click_tick (fixture, 300 * MS);

      GtkWidget *field = selection_field (fixture, faults[i].key);

      if (GTK_IS_ENTRY (field))
        selection_type (fixture, faults[i].key, faults[i].input);
      else if (GTK_IS_DROP_DOWN (field))
        selection_choose (fixture, faults[i].key, faults[i].input);
      else
        click_item (fixture, field, faults[i].input);
      assert_value (fixture, path, faults[i].stored);
      quo_document_wait (fixture->document);
      g_assert_cmpint (quo_document_selected_action (fixture->document), ==, EXTRA);
      starter_check_edits (fixture, 1);
    }
}

static QuoEvent
selected_arrival (Fixture *fixture)
{
  QuoEvent end = selected_event (fixture);

  quo_trace_read (starter_trace (fixture), end.peer, &end);
  return end;
}

/* The first message asks for B's vote at 20 ms. */
static void
a_message_is_delayed_dropped_and_restored (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = open_script (fixture, NULL);

  click_mark (view, quo_trace_next (starter_trace (fixture), QUO_EVENT_SEND, 0));
  assert_shows (fixture, "B grants its vote");
  selection_type (fixture, "arrival", "1ms\r");
  assert_shows (fixture, "cannot arrive before it is sent");
  starter_check_unchanged (fixture);
  selection_type (fixture, "delay", "35\r");
  selection_assert_focus (fixture, "delay");
  g_assert_cmpint (selected_arrival (fixture).time, ==, 55 * MS);
  selection_type (fixture, "arrival", "25ms\t");
  g_assert_cmpint (selected_arrival (fixture).time, ==, 25 * MS);
  starter_check_edits (fixture, 2);

  selection_click (fixture, "Drop");
  g_assert_cmpint (selected_arrival (fixture).kind, ==, QUO_EVENT_LOSE);
  assert_shows (fixture, "did not reach B");
  selection_click (fixture, "Restore");
  g_assert_cmpint (selected_arrival (fixture).kind, ==, QUO_EVENT_DELIVER);
  selection_click (fixture, "Hold");
  assert_shows (fixture, "Still in flight");
  selection_type (fixture, "arrival", "90ms\r");
  g_assert_cmpint (selected_arrival (fixture).time, ==, 90 * MS);
  starter_check_edits (fixture, 4);
}

static void
a_mark_is_touched_up (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = select_write (fixture);

  selection_click (fixture, "Emphasize");
  wait_until (shows (selection_panel (fixture), "Remove Emphasis"));
  selection_click (fixture, "Add Note");
  hands_send (view, "type --delay 0 'mine\r'");
  wait_until (shows (selection_panel (fixture), "Edit Note"));
  selection_click (fixture, "Hide");

  g_autofree char *text = starter_save (fixture);

  g_assert_nonnull (strstr (text, "\"emphasize\": true"));
  g_assert_nonnull (strstr (text, "\"note\": \"mine\""));
  g_assert_nonnull (strstr (text, "\"hide\": true"));
  starter_check_edits (fixture, 3);
}

/* The write takes 5 ms to A, 40 ms to a follower and back, and 5 ms to its client. */
static void
an_operation_leads_to_its_decision (Fixture *fixture, gconstpointer data)
{
  select_write (fixture);
  assert_shows (fixture, "Succeeded in 50 ms");
  assert_shows (fixture, "A commits x = 1: a majority");
  selection_click (fixture, "Messages and causes");
  assert_shows (fixture, "from B at 165 ms");
  selection_click (fixture, "Show in Algorithm");

  guint32 step = quo_document_shown_step (fixture->document);

  g_assert_cmpuint (quo_trace_node (starter_trace (fixture), step), ==, NODE_A);
  g_assert_cmpint (quo_trace_time (starter_trace (fixture), step), ==, 165 * MS);
}

static void
a_long_run_is_explained_in_the_background (Fixture *fixture, gconstpointer data)
{
  open_script (fixture, "'do': 'fire', 'node': 'A', 'timer': 'heartbeat', 'every': '200us'");
  g_assert_cmpuint (quo_trace_length (starter_trace (fixture)), >, 4096);
  click_tick (fixture, 120 * MS);
  wait_until (shows (selection_panel (fixture), "A commits x = 1: a majority"));
}

static void
a_crashed_lane_offers_a_restart (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = open_script (fixture, "'do': 'crash', 'node': 'B'");

  quo_document_set_time (fixture->document, 350 * MS);
  quo_document_select (fixture->document, quo_thing_id (QUO_THING_PARTICIPANT, NODE_B));
  hands_press (fixture->window, "a");
  g_assert_nonnull (hands_find (view, "B at 350"));
  g_assert_null (hands_find (view, "Send a Write"));
  hands_send (view, "key Return");
  g_assert_cmpint (selected_event (fixture).kind, ==, QUO_EVENT_RESTART);
  g_assert_cmpint (selected_event (fixture).time, ==, 350 * MS);
  selection_choose (fixture, "node", "C");
  assert_shows (fixture, "No effect here");
  starter_check_edits (fixture, 2);
}

static void
a_node_has_its_actions_and_its_state (Fixture *fixture, gconstpointer data)
{
  open_script (fixture, NULL);
  quo_document_set_time (fixture->document, 300 * MS);
  quo_document_select (fixture->document, quo_thing_id (QUO_THING_PARTICIPANT, NODE_C));
  g_assert_false (shows (selection_panel (fixture), "follower"));
  selection_click (fixture, "State");
  assert_shows (fixture, "follower");
  selection_click (fixture, "Crash");
  assert_value (fixture, "script.3.node", "C");
  assert_shows (fixture, "Restart");
  selection_click (fixture, "More Actions");
  selection_click (fixture, "Skew Clock");
  selection_assert_focus (fixture, "by");
  assert_value (fixture, "script.4.node", "C");
  quo_document_select (fixture->document, quo_thing_id (QUO_THING_PARTICIPANT, NODE_C));
  selection_click (fixture, "Delete");
  g_assert_cmpuint (quo_trace_n_nodes (starter_trace (fixture)), ==, 2);
  starter_check_edits (fixture, 3);
}

static void
a_role_counts_the_nodes_that_it_omits (Fixture *fixture, gconstpointer data)
{
  starter_open_text (
    fixture, "followers",
    "{\"quorate\": 1, \"protocol\": \"raft\", \"nodes\": 20, \"until\": \"1ms\"}\n");
  quo_document_select (fixture->document, quo_thing_id (QUO_THING_ROLE, 0));
  hands_rest (fixture->window);
  assert_shows (fixture, "n15, n16 and 4 more");
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "an-operation-stays-selected-while-it-changes",
      an_operation_stays_selected_while_it_changes },
    { "a-typed-value-goes-to-its-own-action", a_typed_value_goes_to_its_own_action },
    { "an-invalid-value-is-explained-beside-its-field",
      an_invalid_value_is_explained_beside_its_field },
    { "a-key-is-renamed-everywhere", a_key_is_renamed_everywhere },
    { "an-action-is-disabled-and-deleted", an_action_is_disabled_and_deleted },
    { "each-shape-of-fault-is-changed", each_shape_of_fault_is_changed },
    { "a-message-is-delayed-dropped-and-restored", a_message_is_delayed_dropped_and_restored },
    { "a-mark-is-touched-up", a_mark_is_touched_up },
    { "an-operation-leads-to-its-decision", an_operation_leads_to_its_decision },
    { "a-long-run-is-explained-in-the-background", a_long_run_is_explained_in_the_background },
    { "a-crashed-lane-offers-a-restart", a_crashed_lane_offers_a_restart },
    { "a-node-has-its-actions-and-its-state", a_node_has_its_actions_and_its_state },
    { "a-role-counts-the-nodes-that-it-omits", a_role_counts_the_nodes_that_it_omits },
  };

  return run_journeys (argc, argv, "/ui/window/selection/", claims, G_N_ELEMENTS (claims));
}
