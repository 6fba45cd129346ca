/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A gesture records what was drawn. */

#include "experiment-steps.h"

static void
open_starter (Fixture *fixture, const char *card)
{
  open_card (fixture, card);
  pause_at_end (fixture);
  hands_focus (fixture->window);
}

static guint
count_actions (Fixture *fixture)
{
  return quo_scenario_n_actions (quo_document_scenario (fixture->document));
}

static void
undo (Fixture *fixture)
{
  hands_press (fixture->window, "ctrl+z");
  g_assert_null (quo_document_undo_name (fixture->document));
  quo_document_select (fixture->document, 0);
  pause_at_end (fixture);
}

static void
drag_between (Fixture *fixture, QuoPoint from, QuoPoint to)
{
  QuoDiagramView *view = main_view (fixture);
  double scale = quo_canvas_scale (quo_diagram_view_canvas (view));

  hands_drag (view, from.x * scale, from.y * scale, to.x * scale, to.y * scale);
  hands_release (view);
  pause_at_end (fixture);
}

static void
assert_plain_message (Fixture *fixture, guint n_actions, QuoTime arrival)
{
  QuoFlight flight = find_flight (fixture, "B", "A", 0);
  g_autofree char *drawn
    = quo_scene_to_text (quo_canvas_scene (quo_diagram_view_canvas (main_view (fixture))));
  guint n_faults = 0;

  quo_trace_faults (quo_run_index (quo_document_run (fixture->document)), &n_faults);
  g_assert_cmpuint (n_faults, ==, 0);
  g_assert_cmpuint (count_actions (fixture), ==, n_actions);
  g_assert_null (strstr (drawn, "delayed"));
  g_assert_cmpint (ABS (flight.arrived - arrival), <, 2 * MS);
}

/* The link's latency is 20 ms. */
static void
a_drawn_message_is_one_plain_action (Fixture *fixture, gconstpointer data)
{
  static const QuoTime arrivals[] = { 66 * MS, 120 * MS };

  open_starter (fixture, "Vector clock timeline");

  guint n_actions = count_actions (fixture) + 1;

  for (guint i = 0; i < G_N_ELEMENTS (arrivals); i++)
    {
      if (i > 0)
        undo (fixture);
      drag_between (fixture, locate_on_lane (fixture, "B", 60 * MS),
                    locate_on_lane (fixture, "A", arrivals[i]));
      assert_plain_message (fixture, n_actions, arrivals[i]);
    }

  drag_between (fixture, locate_on_lane (fixture, "A", find_flight (fixture, "B", "A", 0).arrived),
                locate_on_lane (fixture, "A", 135 * MS));
  assert_plain_message (fixture, n_actions, 135 * MS);
}

static QuoPoint
locate_head (Fixture *fixture, QuoFlight flight)
{
  QuoScene *scene = quo_canvas_scene (quo_diagram_view_canvas (main_view (fixture)));
  QuoPoint tail, head;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_id (scene, i) == quo_thing_id (QUO_THING_EVENT, flight.send)
        && quo_scene_get_ends (scene, i, &tail, &head))
      return head;
  g_assert_not_reached ();
}

/* C sends both decisions at 65 ms, and both arrive at 85 ms. */
static QuoFlight
find_commit (Fixture *fixture, const char *to)
{
  return find_flight (fixture, "C", to, 60 * MS);
}

static QuoPoint
locate_beside_commit (Fixture *fixture, const char *lane, const char *to, float offset)
{
  return (QuoPoint){ locate_on_lane (fixture, lane, 0).x,
                     locate_head (fixture, find_commit (fixture, to)).y + offset };
}

static void
assert_commits (Fixture *fixture, QuoFlightFate first, QuoFlightFate second)
{
  pause_at_end (fixture);
  g_assert_cmpuint (count_actions (fixture), ==, 2);
  g_assert_cmpint (find_commit (fixture, "P1").fate, ==, first);
  g_assert_cmpint (find_commit (fixture, "P2").fate, ==, second);
}

static void
a_fault_lands_between_simultaneous_messages (Fixture *fixture, gconstpointer data)
{
  open_starter (fixture, "Sequence diagram");
  choose_at (fixture, locate_beside_commit (fixture, "C", "P1", -14), "Crash");
  assert_commits (fixture, QUO_FLIGHT_LOST, QUO_FLIGHT_LOST);
  undo (fixture);
  choose_at (fixture, locate_beside_commit (fixture, "C", "P2", 14), "Crash");
  assert_commits (fixture, QUO_FLIGHT_DELIVERED, QUO_FLIGHT_DELIVERED);
  undo (fixture);
  choose_at (fixture, locate_beside_commit (fixture, "C", "P1", 16), "Isolate");
  assert_commits (fixture, QUO_FLIGHT_DELIVERED, QUO_FLIGHT_LOST);
  undo (fixture);
  click_point (fixture, GDK_BUTTON_PRIMARY, locate_beside_commit (fixture, "C", "P1", 16));
  click_item (fixture, main_view (fixture), "Crash");
  assert_commits (fixture, QUO_FLIGHT_DELIVERED, QUO_FLIGHT_LOST);
  undo (fixture);
  choose_at (fixture, locate_beside_commit (fixture, "C", "P1", 16), "Crash");
  assert_commits (fixture, QUO_FLIGHT_DELIVERED, QUO_FLIGHT_LOST);
  assert_value (fixture, "/script/1/after/to", "P1");

  selection_type (fixture, "at", "105ms\r");
  assert_value (fixture, "/script/1/at", "105ms");
  assert_value (fixture, "/script/1/after/to", NULL);
}

static void
a_message_offers_to_crash_after_it (Fixture *fixture, gconstpointer data)
{
  open_starter (fixture, "Sequence diagram");
  for (InputDevice device = POINTER; device <= KEYBOARD; device++)
    {
      act_on_message (fixture, device, find_commit (fixture, "P1"), "Crash C After This");
      assert_commits (fixture, QUO_FLIGHT_DELIVERED, QUO_FLIGHT_LOST);
      wait_until (shows (fixture->window, "P2 has been in doubt"));
      undo (fixture);
    }

  /* P1 has its decision, but its acknowledgement never leaves. */
  act_on_message (fixture, POINTER, find_commit (fixture, "P1"), "Crash P1 After This");
  assert_commits (fixture, QUO_FLIGHT_DELIVERED, QUO_FLIGHT_DELIVERED);
  g_assert_cmpint (find_flight (fixture, "P1", "C", 85 * MS).loss, ==, QUO_LOSS_UNSENT);
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "a-drawn-message-is-one-plain-action", a_drawn_message_is_one_plain_action, AS_USER },
    { "a-fault-lands-between-simultaneous-messages", a_fault_lands_between_simultaneous_messages,
      WITH_SIDEBAR },
    { "a-message-offers-to-crash-after-it", a_message_offers_to_crash_after_it, AS_USER },
  };

  return run_journeys (argc, argv, "/ui/window/as-drawn/", claims, G_N_ELEMENTS (claims));
}
