/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Faults by gesture, the timeline's markers and the popovers of actions, with real events. */

#include "canvas/menus/thing-menu.h"
#include "check/explanation.h"
#include "common/empty-scenario.h"
#include "document/script.h"
#include "window/faults/action-popover.h"

#include "new.h"
#include "selection.h"

#define MS QUO_MILLISECOND
/* The height of the markers and of the track on the timeline, px. */
#define MARKER_Y 14
#define TRACK_Y  21

static QuoScenario *
scenario_of (Fixture *fixture)
{
  quo_document_wait (fixture->document);
  return quo_document_scenario (fixture->document);
}

static gpointer
bar_of (Fixture *fixture)
{
  return find_widget (GTK_WIDGET (fixture->window), QUO_TYPE_TIMELINE_BAR);
}

static void
click_in_bar (Fixture *fixture, const char *text)
{
  wait_until (hands_find (bar_of (fixture), text) != NULL);
  hands_hover (hands_find (bar_of (fixture), text));
  hands_send (fixture->window, "click --delay 0 1");
}

static QuoScrubber *
timeline (Fixture *fixture)
{
  hands_rest (fixture->window);
  return quo_timeline_bar_scrubber (bar_of (fixture));
}

static void
click_timeline (Fixture *fixture, int button, QuoTime time, double y)
{
  hands_click_at (timeline (fixture), button, quo_scrubber_x_at (timeline (fixture), time), y);
}

static QuoDiagramView *
graph (Fixture *fixture)
{
  return quo_pane_diagram_view (quo_run_page_pane (fixture->window->page, 0));
}

static QuoBox
box_of (Fixture *fixture, guint node)
{
  QuoBox box = { 0 };

  quo_document_wait (fixture->document);
  hands_rest (fixture->window);
  g_assert_true (
    quo_scene_get_id_bounds (quo_canvas_scene (quo_diagram_view_canvas (graph (fixture))),
                             quo_thing_id (QUO_THING_PARTICIPANT, node), &box));
  return box;
}

static void
assert_action (Fixture *fixture, guint nth, const char *text, QuoTime time)
{
  g_autofree char *found = quo_scenario_action_text (scenario_of (fixture), nth);

  g_assert_cmpstr (found, ==, text);
  g_assert_cmpint (quo_scenario_action_time (scenario_of (fixture), nth), ==, time);
}

static GtkWidget *
wait_for_form (Fixture *fixture)
{
  wait_until (hands_find (fixture->window, "More options") != NULL);
  hands_rest (fixture->window);
  return gtk_widget_get_ancestor (hands_find (fixture->window, "More options"), GTK_TYPE_POPOVER);
}

static GtkWidget *
ask (Fixture *fixture, const char *json)
{
  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.ask", "s", json));
  return wait_for_form (fixture);
}

/* Returns whether the popover has taken the action. */
static gboolean
apply (Fixture *fixture, GtkWidget *form)
{
  g_autoptr (QuoScenario) before = quo_scenario_ref (scenario_of (fixture));

  click (find_button (form, find_button (form, "Apply") != NULL ? "Apply" : "_Add"));
  return scenario_of (fixture) != before;
}

static gboolean
has_stale_read (Fixture *fixture)
{
  quo_document_wait (fixture->document);
  quo_document_wait_for_verdicts (fixture->document);

  const QuoVerdict *verdict = quo_document_verdict (fixture->document);

  return verdict->kind == QUO_VERDICT_VIOLATED
         && g_strcmp0 (quo_violation_name (verdict), "stale read") == 0;
}

/* Draws a line below the leader, which is the topmost node. */
static void
stroke_at (Fixture *fixture, QuoTime time)
{
  click_timeline (fixture, GDK_BUTTON_PRIMARY, time, TRACK_Y);

  QuoBox box = box_of (fixture, 0);
  double y = box.y + box.height + 10;

  hands_glide (graph (fixture), 2, 2);
  hands_drag (graph (fixture), box.x - 20, y, box.x + box.width + 20, y);
  hands_release (graph (fixture));
}

static void
a_partitioned_leader_serves_a_stale_read (Fixture *fixture, gconstpointer data)
{
  gtk_window_set_default_size (GTK_WINDOW (fixture->window), 1366, 768);
  start_afresh (fixture);

  guint n_before = hands_n_actions ();

  open_cluster (fixture, "one-site");
  show_views (fixture->window, "network", "sequence");
  click_label (fixture, "Through the log");
  click_item (fixture, fixture->window, "Local");
  g_assert_false (has_stale_read (fixture));
  stroke_at (fixture, 2 * QUO_SECOND);
  g_assert_true (has_stale_read (fixture));
  g_assert_cmpuint (quo_document_n_violations (fixture->document), >, 1);

  /* The violation that the checker has reported stays, wherever it is in the list. */
  int reported = quo_document_shown_violation (fixture->document);

  g_assert_cmpint (reported, >=, 0);
  g_assert_false (quo_document_has_chosen_violation (fixture->document));
  click_label (fixture, "Show Why");

  guint64 read = 0;

  g_assert_true (quo_document_violation (fixture->document, NULL, &read));
  g_assert_cmpuint (quo_document_selection (fixture->document), ==, read);
  g_assert_cmpint (quo_document_shown_violation (fixture->document), ==, reported);
  g_assert_true (shows (fixture->window, "stale read"));
  g_assert_true (shows (fixture->window, "alice read"));
  quo_pane_set_view (quo_run_page_active_pane (fixture->window->page), "history");

  GtkToggleButton *all = GTK_TOGGLE_BUTTON (find_button (GTK_WIDGET (fixture->window), "All Op"));
  QuoHistory *history = quo_run_history (quo_document_run (fixture->document));

  g_assert_false (gtk_toggle_button_get_active (all));
  quo_document_select (fixture->document,
                       quo_thing_id (QUO_THING_EVENT,
                                     quo_history_operations (history)->call_event[0]));
  g_assert_true (gtk_toggle_button_get_active (all));
  /* Opening the scenario counts as one. */
  g_test_message ("%u clicks and gestures", hands_n_actions () - n_before + 1);
  g_assert_cmpuint (hands_n_actions () - n_before + 1, <=, 12);

  hands_press (fixture->window, "Escape");
  for (QuoTime time = 0; time <= 5 * QUO_SECOND; time += sample_size (1250, 100) * MS)
    {
      do_action (fixture, "win.undo");
      g_assert_false (has_stale_read (fixture));
      stroke_at (fixture, time);
      g_test_message ("stroke at %" G_GINT64_FORMAT " ms", time / MS);
      g_assert_true (has_stale_read (fixture));
    }
}

static void
the_sidebar_acts_and_a_click_only_selects (Fixture *fixture, gconstpointer data)
{
  QuoTrace *trace = quo_run_trace (quo_document_run (fixture->document));
  guint32 send = quo_trace_find (trace, 500 * MS - 1);

  while (quo_trace_kind (trace, send) != QUO_EVENT_SEND)
    send++;
  quo_document_set_time (fixture->document, (quo_trace_time (trace, send)
                                             + quo_trace_time (trace, quo_trace_peer (trace, send)))
                                              / 2);

  QuoBox box = box_of (fixture, 1);
  QuoScene *drawn = quo_canvas_scene (quo_diagram_view_canvas (graph (fixture)));

  for (guint i = 0; i < quo_scene_get_n_items (drawn); i++)
    if (quo_scene_get_id (drawn, i) == quo_thing_id (QUO_THING_EVENT, send))
      box = quo_scene_get_bounds (drawn, i);
  hands_click_at (graph (fixture), GDK_BUTTON_PRIMARY, box.x + box.width / 2,
                  box.y + box.height / 2);
  g_assert_cmpuint (quo_document_selection (fixture->document), ==,
                    quo_thing_id (QUO_THING_EVENT, send));
  g_assert_cmpuint (quo_scenario_n_actions (scenario_of (fixture)), ==, 1);

  hands_press (fixture->window, "ctrl+k");
  selection_assert_focus (fixture, "delay");
  hands_press (fixture->window, "7 0 m s Return");
  g_assert_cmpstr (quo_scenario_action_id (scenario_of (fixture), 1), ==, "delay");
  trace = quo_run_trace (quo_document_run (fixture->document));
  send = quo_document_selected_message (fixture->document);
  g_assert_cmpint (quo_trace_time (trace, quo_trace_peer (trace, send)), ==, 570 * MS);

  quo_document_set_time (fixture->document, QUO_SECOND);
  box = box_of (fixture, 1);
  hands_glide (graph (fixture), box.x + box.width / 2, box.y + box.height / 2);
  hands_rest (fixture->window);

  g_autoptr (QuoScene) scene = quo_canvas_fault_scene (quo_diagram_view_canvas (graph (fixture)));

  g_assert_cmpuint (quo_scene_get_n_items (scene), ==, 0);
  hands_click_at (graph (fixture), GDK_BUTTON_PRIMARY, box.x + box.width / 2,
                  box.y + box.height / 2);
  selection_click (fixture, "Isolate");
  assert_action (fixture, 2, "isolate B", QUO_SECOND);
}

static void
a_partition_needs_no_typing (Fixture *fixture, gconstpointer data)
{
  quo_document_set_time (fixture->document, QUO_SECOND);
  quo_document_select (fixture->document, quo_thing_id (QUO_THING_PARTICIPANT, 1));
  hands_press (fixture->window, "ctrl+k");
  click_item (fixture, fixture->window, "Partition…");
  click_item (fixture, selection_field (fixture, "groups"), "B");
  g_assert_true (shows (selection_panel (fixture), "select some of the nodes"));
  assert_action (fixture, 1, "partition B", QUO_SECOND);
  click_item (fixture, selection_field (fixture, "groups"), "C");
  assert_action (fixture, 1, "partition C", QUO_SECOND);
}

static void
markers_move_and_have_menus (Fixture *fixture, gconstpointer data)
{
  QuoScrubber *line = timeline (fixture);

  hands_drag (line, quo_scrubber_x_at (line, 500 * MS), MARKER_Y,
              quo_scrubber_x_at (line, 900 * MS), MARKER_Y);
  hands_release (line);

  QuoTime time = quo_scenario_action_time (scenario_of (fixture), 0);

  g_assert_cmpfloat_with_epsilon (time, 900 * MS, 11 * MS);
  hands_press (fixture->window, "ctrl+Right");
  assert_action (fixture, 0, "alice writes x = 1", time + 10 * MS);
  click_timeline (fixture, GDK_BUTTON_SECONDARY, time, MARKER_Y);
  click_in_bar (fixture, "Disable");
  g_assert_true (quo_scenario_action_is_off (scenario_of (fixture), 0));

  /* Two actions at one time share a marker, which opens the script. */
  gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.ask", "s", "{\"do\": \"crash\"}");
  quo_document_wait (fixture->document);
  g_assert_null (hands_find (bar_of (fixture), "Script"));
  click_timeline (fixture, GDK_BUTTON_PRIMARY, time + 10 * MS, MARKER_Y);
  hands_click (hands_find (quo_run_page_sidebar (fixture->window->page), "A crashes"));
  selection_click (fixture, "Delete");
  g_assert_cmpuint (quo_scenario_n_actions (scenario_of (fixture)), ==, 1);
  assert_action (fixture, 0, "alice writes x = 1", time + 10 * MS);
}

static void
a_popover_adds_and_changes_an_action (Fixture *fixture, gconstpointer data)
{
  run_freely (fixture);
  g_assert_nonnull (hands_find (bar_of (fixture), "Add Action"));

  GtkWidget *form = ask (fixture, "{\"do\": \"write\", \"at\": \"900ms\", \"lasts\": \"1s\"}");

  g_assert_false (apply (fixture, form));
  gtk_popover_popdown (GTK_POPOVER (form));
  form = ask (fixture, "{\"do\": \"write\", \"at\": \"900ms\"}");
  gtk_editable_set_text (find_named (form, "key"), "y");
  gtk_editable_set_text (find_named (form, "value"), "");
  g_assert_false (apply (fixture, form));
  g_assert_true (shows (form, "missing"));
  g_assert_false (shows (form, "/"));
  gtk_editable_set_text (find_named (form, "value"), "7");
  g_assert_true (apply (fixture, form));
  assert_action (fixture, 1, "alice writes y = 7", 900 * MS);

  click_timeline (fixture, GDK_BUTTON_PRIMARY, 900 * MS, MARKER_Y);
  hands_press (fixture->window, "Return");
  form = wait_for_form (fixture);
  gtk_editable_set_text (find_named (form, "at"), "soon");
  g_assert_false (apply (fixture, form));
  g_assert_true (shows (form, "soon"));
  g_assert_false (shows (form, "/"));
  gtk_editable_set_text (find_named (form, "at"), "1.1s");
  g_assert_true (apply (fixture, form));
  assert_action (fixture, 1, "alice writes y = 7", 1100 * MS);
  g_assert_cmpint (quo_document_selected_action (fixture->document), ==, 1);
  hands_press (fixture->window, "Delete");
  g_assert_cmpuint (quo_scenario_n_actions (scenario_of (fixture)), ==, 1);
  click_timeline (fixture, GDK_BUTTON_PRIMARY, 500 * MS, MARKER_Y);
  hands_press (fixture->window, "BackSpace");
  g_assert_cmpuint (quo_scenario_n_actions (scenario_of (fixture)), ==, 0);
}

/* GTK's entries cut what has more than 65,534 characters. */
static void
a_long_value_is_kept_whole_or_refused (Fixture *fixture, gconstpointer data)
{
  g_autofree char *value = g_strnfill (100000, 'x');
  g_autoptr (JsonObject) start = quo_scenario_action_json (scenario_of (fixture), 0);

  json_object_set_string_member (start, "value", value);
  g_assert_true (quo_document_act (fixture->document, start, NULL));
  quo_document_wait (fixture->document);
  gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.edit-action", "u", 1);
  gtk_editable_set_text (selection_field (fixture, "key"), value + 30000);
  g_signal_emit_by_name (selection_field (fixture, "key"), "activate");
  g_assert_true (shows (selection_panel (fixture), "too long"));
  selection_type (fixture, "key", "y\r");

  g_autoptr (JsonObject) changed = quo_scenario_action_json (scenario_of (fixture), 1);
  g_autofree char *text = quo_scenario_action_text (scenario_of (fixture), 1);

  g_assert_cmpstr (json_object_get_string_member (changed, "key"), ==, "y");
  g_assert_cmpstr (json_object_get_string_member (changed, "value"), ==, value);
  g_assert_cmpuint (strlen (text), <, 500);
}

static void
one_command_changes_the_membership (Fixture *fixture, gconstpointer data)
{
  quo_document_set_time (fixture->document, QUO_SECOND);
  quo_document_select (fixture->document, quo_thing_id (QUO_THING_PARTICIPANT, 2));
  hands_press (fixture->window, "ctrl+k");
  g_assert_nonnull (hands_find (fixture->window, "Transfer Leadership…"));
  g_assert_null (hands_find (fixture->window, "Add learner"));
  click_item (fixture, fixture->window, "Change Membership…");
  selection_choose (fixture, "do", "Change members");
  click_item (fixture, selection_field (fixture, "members"), "A");

  g_autoptr (JsonObject) made = quo_scenario_action_json (scenario_of (fixture), 1);

  g_assert_cmpstr (json_object_get_string_member (made, "do"), ==, "change-members");
  g_assert_cmpstr (json_object_get_string_member (made, "node"), ==, "@leader");
  g_assert_cmpstr (json_object_get_string_member (made, "members"), ==, "A C");

  /* Whichever node is selected, a transfer starts with another server than the leader. */
  for (guint i = 0; i < 3; i++)
    {
      g_autoptr (JsonObject) transfer = json_object_new ();
      const QuoDeclaration *raft = &quo_scenario_protocol (scenario_of (fixture))->declaration;

      quo_document_select (fixture->document, quo_thing_id (QUO_THING_PARTICIPANT, i));
      json_object_set_string_member (transfer, "do", "transfer");
      quo_action_complete (fixture->document, transfer);

      int to
        = quo_scenario_find (scenario_of (fixture), json_object_get_string_member (transfer, "to"));
      gint64 role = quo_replay_scalar (quo_document_replay (fixture->document), (guint) to,
                                       (guint) quo_declaration_find_use (raft, QUO_USE_ROLE));

      g_assert_cmpstr (raft->roles[role].id, !=, "leader");
    }
}

/* Applies the popover of each item of @menu as it opens. Returns the number of items. */
static guint
try_items (QuoDocument *document, GMenuModel *menu)
{
  guint n = 0;

  for (int i = 0; i < g_menu_model_get_n_items (menu); i++)
    {
      g_autoptr (GMenuLinkIter) links = g_menu_model_iterate_item_links (menu, i);
      g_autoptr (GMenuModel) inner = NULL;
      g_autofree char *json = NULL;

      if (g_menu_link_iter_get_next (links, NULL, &inner))
        n += try_items (document, inner);
      if (!g_menu_model_get_item_attribute (menu, i, "target", "s", &json))
        continue;

      g_autoptr (JsonNode) node = json_from_string (json, NULL);
      g_autoptr (GtkWidget) form = g_object_ref_sink (
        GTK_WIDGET (quo_action_popover_new (document, json_node_get_object (node), -1)));
      GtkWidget *content = gtk_popover_get_child (GTK_POPOVER (form));

      g_signal_emit_by_name (find_button (content, "_Add"), "clicked");
      /* Whether a protocol takes an operation may depend on its options. */
      if (quo_scenario_n_actions (quo_document_scenario (document)) == 1)
        quo_document_undo (document);
      else if (!shows (content, "option"))
        g_test_fail_printf ("%s refuses %s",
                            quo_scenario_protocol (quo_document_scenario (document))
                              ->declaration.id,
                            json);
      n++;
    }
  return n;
}

static void
every_action_starts_with_valid_values (Fixture *fixture, gconstpointer data)
{
  for (guint i = 0; quo_protocols ()[i] != NULL; i++)
    {
      if (quo_protocols ()[i]->declaration.has_programs || !sample_has (i, 4))
        continue;

      g_autoptr (QuoDocument) document = quo_document_new ();
      g_autoptr (QuoScenario) empty = scenario_new_empty (quo_protocols ()[i], 3);
      g_autoptr (QuoScenario) scenario = quo_scenario_with_value (empty, "/until", "10ms", NULL);

      quo_document_set_scenario (document, scenario, NULL);
      quo_document_wait (document);

      g_autoptr (GMenuModel) menu = quo_add_action_menu_new (document);

      g_assert_cmpuint (try_items (document, menu), >=, 18);
      quo_document_wait (document);
    }
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "the-sidebar-acts-and-a-click-only-selects", the_sidebar_acts_and_a_click_only_selects },
    { "a-partition-needs-no-typing", a_partition_needs_no_typing },
    { "markers-move-and-have-menus", markers_move_and_have_menus },
    { "a-popover-adds-and-changes-an-action", a_popover_adds_and_changes_an_action },
    { "a-long-value-is-kept-whole-or-refused", a_long_value_is_kept_whole_or_refused, FULL_ONLY },
    { "one-command-changes-the-membership", one_command_changes_the_membership },
    { "every-action-starts-with-valid-values", every_action_starts_with_valid_values },
    { "a-partitioned-leader-serves-a-stale-read", a_partitioned_leader_serves_a_stale_read },
  };

  return run_journeys (argc, argv, "/ui/window/faults/", claims, G_N_ELEMENTS (claims));
}
