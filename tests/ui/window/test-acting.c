/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* An action happens when and where the window shows it. */

#include "trace/scan.h"

#include "experiment-steps.h"

#define RAFT(nodes, faults)                                                                       \
  "{'quorate': 1, 'protocol': 'raft', 'seed': 22, 'until': '1.4s', 'automatic-until': true,"      \
  " 'options': {'heartbeat-interval': '100ms'}, 'nodes': [" nodes "],"                            \
  " 'network': {'latency': '20ms', 'client-latency': '5ms'},"                                     \
  " 'clients': [{'id': 'alice', 'at': 'A', 'timeout': '250ms'}],"                                 \
  " 'script': [{'at': '300ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 7}," faults \
  "]}"

/* C has replaced A, and is then cut off from alice. */
#define STALE_LEADER                                                      \
  RAFT ("'A', 'B', 'C'", "{'at': '600ms', 'do': 'crash', 'node': 'A'},"   \
                         "{'at': '850ms', 'do': 'restart', 'node': 'A'}," \
                         "{'at': '960ms', 'do': 'isolate', 'node': 'C'}")

static gboolean
is_playing (Fixture *fixture)
{
  return quo_player_is_playing (quo_window_player (fixture->window));
}

static void
open_at_end (Fixture *fixture, const char *card)
{
  open_card (fixture, card);
  pause_at_end (fixture);
}

static void
open_text (Fixture *fixture, const char *text, const char *view)
{
  g_autofree char *json = g_strdelimit (g_strdup (text), "'", '"');
  g_autoptr (GFile) file = write_file (fixture, "typed.quorate.json", json);

  open_paused (fixture, file);
  show_views (fixture->window, view, NULL);
}

static void
click_participant (Fixture *fixture, const char *name)
{
  guint64 thing = quo_thing_id (QUO_THING_PARTICIPANT, participant_of (fixture, name));

  click_point (fixture, GDK_BUTTON_PRIMARY, locate_thing (fixture, thing));
}

static QuoTime
last_action_time (Fixture *fixture, const char *id)
{
  QuoScenario *scenario = quo_document_scenario (fixture->document);

  for (guint i = quo_scenario_n_actions (scenario); i-- > 0;)
    if (g_str_equal (quo_scenario_action_id (scenario, i), id))
      return quo_scenario_action_time (scenario, i);
  g_assert_not_reached ();
}

static void
a_click_that_pauses_acts_at_the_clock (Fixture *fixture, gconstpointer data)
{
  open_at_end (fixture, "Gossip spread");
  type_value (fixture, POINTER, "/options/fanout", "2");
  wait_until (is_playing (fixture));
  click_participant (fixture, "F");
  g_assert_false (is_playing (fixture));

  QuoTime clock = quo_document_time (fixture->document);

  g_assert_cmpint (clock, <, quo_document_timeline_end (fixture->document));
  selection_click (fixture, "Crash");
  g_assert_cmpint (last_action_time (fixture, "crash"), >=, clock);
  g_assert_cmpint (last_action_time (fixture, "crash"), <=, clock + QUO_MICROSECOND);
}

static void
record_start (QuoDocument *document, gboolean has_begun, GArray *starts)
{
  QuoTime time = quo_document_time (document);

  if (has_begun)
    g_array_append_val (starts, time);
}

/* Sends a write to @node with the sidebar, and ends with @keys, which are for xdotool. */
static void
send_and_watch (Fixture *fixture, const char *node, const char *keys)
{
  g_autoptr (GArray) starts = g_array_new (FALSE, FALSE, sizeof (QuoTime));
  QuoTime clock = quo_document_time (fixture->document);

  click_participant (fixture, node);
  selection_click (fixture, "Send a Write");
  selection_assert_focus (fixture, "value");
  g_signal_connect (fixture->document, "playback", G_CALLBACK (record_start), starts);
  hands_send (fixture->window, keys);
  wait_until (starts->len > 0);
  g_signal_handlers_disconnect_by_data (fixture->document, starts);
  g_assert_true (is_playing (fixture));
  g_assert_cmpint (last_action_time (fixture, "write"), ==, clock);
  g_assert_cmpint (g_array_index (starts, QuoTime, 0), ==, clock);
  pause_at_end (fixture);
}

static void
a_write_plays_once_its_value_is_accepted (Fixture *fixture, gconstpointer data)
{
  open_at_end (fixture, "Raft state transitions");
  send_and_watch (fixture, "A", "key Return");
  send_and_watch (fixture, "A", "key 5 Return");
  send_and_watch (fixture, "A", "key End 5 BackSpace Return");
}

static void
enter_leaves_an_older_action_paused (Fixture *fixture, gconstpointer data)
{
  open_at_end (fixture, "Raft state transitions");
  send_and_watch (fixture, "A", "key Return");
  quo_document_select_action (fixture->document, 0);
  hands_click (selection_field (fixture, "value"));
  hands_press (fixture->window, "Return");
  g_assert_false (is_playing (fixture));
}

static void
the_sidebar_yields_to_the_menu_of_a_lane (Fixture *fixture, gconstpointer data)
{
  open_at_end (fixture, "Sequence diagram");
  click_point (fixture, GDK_BUTTON_SECONDARY, locate_on_lane (fixture, "C", 55 * MS));

  GtkWidget *panel = selection_panel (fixture);

  g_assert_true (shows (main_view (fixture), "C at 55"));
  g_assert_true (shows (panel, "Add at the playhead (120"));
  g_assert_false (gtk_widget_is_sensitive (hands_find (panel, "Crash")));
  hands_send (fixture->window, "key Escape");
  selection_click (fixture, "Crash");
  g_assert_cmpint (last_action_time (fixture, "crash"), ==, 120 * MS);
}

/* Opens Edit Caption at @point. The entry must have @words, and then gets @typed. */
static void
edit_caption_at (Fixture *fixture, QuoPoint point, const char *words, const char *typed)
{
  g_autofree char *command = g_strdup_printf ("key ctrl+a type --delay 0 -- '%s\r'", typed);

  choose_at (fixture, point, "Edit Caption");

  GtkEditable *entry = GTK_EDITABLE (gtk_window_get_focus (GTK_WINDOW (fixture->window)));

  g_test_message ("%s", gtk_editable_get_text (entry));
  g_assert_nonnull (strstr (gtk_editable_get_text (entry), words));
  hands_send (fixture->window, command);
  wait_until (shows (fixture->window, typed));
  pause_at_end (fixture);
}

static QuoPoint
locate_message (Fixture *fixture, const char *from, const char *to, QuoTime time)
{
  return locate_thing (fixture,
                       quo_thing_id (QUO_THING_EVENT, find_flight (fixture, from, to, time).send));
}

/* The first edit is of a generated sentence, and the others are of the story that it makes. */
static void
edit_caption_edits_what_was_clicked (Fixture *fixture, gconstpointer data)
{
  open_at_end (fixture, "Sequence diagram");
  edit_caption_at (fixture, locate_message (fixture, "C", "P1", 0), "votes YES", "Voting");
  edit_caption_at (fixture, locate_message (fixture, "C", "P2", 0), "Voting", "Agreeing");
  edit_caption_at (fixture, locate_message (fixture, "alice", "C", 0), "alice begins", "Begun");
  edit_caption_at (fixture, locate_on_lane (fixture, "P2", 35 * MS), "asks for votes", "Waiting");
  edit_caption_at (fixture, locate_message (fixture, "C", "P1", 65 * MS), "P1 commits", "Done");
}

/* Returns the nodes that a request reaches at @time or later. */
static char *
list_receivers (Fixture *fixture, QuoTime time)
{
  QuoRun *run = quo_document_run (fixture->document);
  QuoTrace *trace = quo_run_trace (run);
  GString *names = g_string_new (NULL);
  char buffer[32];
  QuoFlight flight;

  quo_each_event (send, trace, QUO_EVENT_SEND, 0, QUO_NO_EVENT)
    if (send.time >= time && quo_trace_flight (quo_run_index (run), send.index, &flight)
        && flight.is_request && flight.fate == QUO_FLIGHT_DELIVERED
        && strstr (names->str, quo_trace_label (trace, flight.to, buffer)) == NULL)
      g_string_append (names, quo_trace_label (trace, flight.to, buffer));
  return g_string_free (names, FALSE);
}

static void
a_write_reaches_an_isolated_leader (Fixture *fixture, gconstpointer data)
{
  open_text (fixture, STALE_LEADER, "network");

  QuoTime clock = quo_document_time (fixture->document);

  send_and_watch (fixture, "C", "key Return");

  g_autofree char *receivers = list_receivers (fixture, clock);

  g_assert_cmpstr (receivers, ==, "C");
  g_assert_false (shows (selection_panel (fixture), "Succeeded"));
  g_assert_cmpuint (quo_scenario_n_clients (quo_document_scenario (fixture->document)), ==, 2);
  do_action (fixture, "win.undo");
  g_assert_cmpuint (quo_scenario_n_clients (quo_document_scenario (fixture->document)), ==, 1);
  g_assert_null (quo_document_undo_name (fixture->document));
}

static void
a_changed_receiver_is_reached (Fixture *fixture, gconstpointer data)
{
  open_text (fixture, STALE_LEADER, "network");

  QuoTime clock = quo_document_time (fixture->document);

  send_and_watch (fixture, "A", "key Return");
  g_assert_cmpuint (quo_scenario_n_clients (quo_document_scenario (fixture->document)), ==, 1);
  selection_choose (fixture, "node", "C");
  pause_at_end (fixture);

  g_autofree char *receivers = list_receivers (fixture, clock);

  g_assert_cmpstr (receivers, ==, "C");
  g_assert_true (shows (selection_field (fixture, "client"), "bob"));

  /* A client that the user chooses stays, and the sidebar tells where its write ends. */
  selection_choose (fixture, "client", "alice");
  pause_at_end (fixture);
  g_assert_true (shows (selection_panel (fixture), "instead of C"));
}

/* Without the sidebar, the write is a draft in a popover, which shows the client to be added. */
static void
a_drafted_write_reaches_its_node (Fixture *fixture, gconstpointer data)
{
  open_text (fixture, STALE_LEADER, "network");
  g_settings_set_boolean (quo_settings_get_default (), "side-panel-visible", FALSE);
  hands_rest (fixture->window);

  QuoTime clock = quo_document_time (fixture->document);

  act_on_node (fixture, POINTER, "C", "Send a Write", NULL);
  g_assert_true (shows (find_named (fixture->window, "client"), "bob"));
  hands_send (fixture->window, "key Return");
  wait_until (is_playing (fixture));
  pause_at_end (fixture);

  g_autofree char *receivers = list_receivers (fixture, clock);

  g_assert_cmpstr (receivers, ==, "C");
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "a-click-that-pauses-acts-at-the-clock", a_click_that_pauses_acts_at_the_clock,
      WITH_SIDEBAR },
    { "a-write-plays-once-its-value-is-accepted", a_write_plays_once_its_value_is_accepted,
      WITH_SIDEBAR },
    { "enter-leaves-an-older-action-paused", enter_leaves_an_older_action_paused, WITH_SIDEBAR },
    { "the-sidebar-yields-to-the-menu-of-a-lane", the_sidebar_yields_to_the_menu_of_a_lane,
      WITH_SIDEBAR },
    { "edit-caption-edits-what-was-clicked", edit_caption_edits_what_was_clicked, AS_USER },
    { "a-write-reaches-an-isolated-leader", a_write_reaches_an_isolated_leader, WITH_SIDEBAR },
    { "a-changed-receiver-is-reached", a_changed_receiver_is_reached, WITH_SIDEBAR },
    { "a-drafted-write-reaches-its-node", a_drafted_write_reaches_its_node, AS_USER },
  };

  return run_journeys (argc, argv, "/ui/window/acting/", claims, G_N_ELEMENTS (claims));
}
