/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The four starters that lead the start page, with their textbook experiments. */

#include "counted-journey.h"

static void
crash_coordinator (Fixture *fixture, InputDevice device)
{
  if (device == POINTER)
    choose_at (fixture, find_mark (fixture).from, "Crash");
  else
    {
      rewind_to (fixture, device, 65 * MS);
      act_on_node (fixture, device, "C", "Crash", "c");
    }
  finish_fault (fixture, "crash");
}

static void
restart_coordinator (Fixture *fixture, InputDevice device)
{
  if (device == POINTER)
    choose_at (fixture, find_mark (fixture).from, "Restart");
  else
    {
      rewind_to (fixture, device, 400 * MS);
      act_on_node (fixture, device, "C", "Restart", "c");
    }
  finish_fault (fixture, "restart");
}

static void
postpone_crash (Fixture *fixture, InputDevice device)
{
  gpointer line
    = find_widget (GTK_WIDGET (quo_run_page_transport (fixture->window->page)), QUO_TYPE_SCRUBBER);

  if (device == POINTER)
    {
      hands_drag (line, quo_scrubber_x_at (line, action_time (fixture, 1)), 12,
                  quo_scrubber_x_at (line, 75 * MS), 12);
      hands_release (line);
      return;
    }
  focus_diagram (fixture);
  hands_press (fixture->window, "Escape Home");
  press_until (fixture, "Down", quo_document_selected_action (fixture->document) == 1);
  press_until (fixture, "ctrl+Down", action_time (fixture, 1) > 65 * MS);
}

static void
vote_no (Fixture *fixture, InputDevice device)
{
  act_on_message (fixture, device, find_flight (fixture, "P2", "C", 0), "Vote No");
  finish_fault (fixture, "refuse");
}

static void
sequence_journey (Fixture *fixture, gconstpointer data)
{
  static const Journey journey = {
    "Sequence diagram",
    "sequence",
    NULL,
    "write x = 1",
    "ack",
    {
      { crash_coordinator, "P1 and P2 have been in doubt", "in doubt", FALSE, "choose Crash" },
      { restart_coordinator, "T1 aborted, and T101 (a retry of T1) committed", "", TRUE,
        "choose Restart", "Before: P1 and P2 have been in doubt" },
      { postpone_crash, "T1 committed at C, P1 and P2", "", TRUE, "tick of the crash",
        "Before: T1 aborted" },
      { vote_no, "T1 aborted at C, P1 and P2", "ABORT" },
    },
  };

  follow_journey (fixture, &journey);
  count_gestures (fixture, &journey, "P1", 25);
}

static void
crash_leader (Fixture *fixture, InputDevice device)
{
  if (device == POINTER)
    choose_at (fixture, find_mark (fixture).from, "Crash");
  else
    act_on_node (fixture, device, "A", "Crash", "c");
  finish_fault (fixture, "crash");
}

static void
restart_old_leader (Fixture *fixture, InputDevice device)
{
  act_on_node (fixture, device, "A", "Restart", "c");
  finish_fault (fixture, "restart");
}

static void
isolate_new_leader (Fixture *fixture, InputDevice device)
{
  act_on_node (fixture, device, "C", "Isolate", "i");
  finish_fault (fixture, "isolate");
}

static void
heal_new_leader (Fixture *fixture, InputDevice device)
{
  act_on_node (fixture, device, "C", "Heal All Links", "h");
  finish_fault (fixture, "heal");
}

static void
isolate_and_heal (Fixture *fixture, InputDevice device)
{
  act_on_node (fixture, device, "A", "Isolate", "i");
  finish_fault (fixture, "isolate");
  g_assert_true (shows (fixture->window, "A was isolated"));
  act_on_node (fixture, device, "A", "Heal All Links", "h");
}

static void
crash_followers (Fixture *fixture, InputDevice device)
{
  for (char name[] = "B"; name[0] <= 'C'; name[0]++)
    {
      rewind_to (fixture, device, 230 * MS);
      act_on_node (fixture, device, name, "Crash", "c");
      finish_fault (fixture, "crash");
    }
  g_assert_cmpuint (quo_document_answer (fixture->document)->service.n_served, ==, 0);
}

static void
raft_journey (Fixture *fixture, gconstpointer data)
{
  static const Journey journey = {
    "Raft state transitions",
    "states",
    "network",
    "follower",
    "leader, term 1",
    {
      { crash_leader, "C replaced A", "[|]C[|]term 2", FALSE, "choose Crash" },
      { restart_old_leader, "C replaced A", "[|]A[|]term 2", TRUE, "choose Restart",
        "A ends as follower in term 2" },
      { isolate_new_leader, "C still acts as leader too", "^(?=.*[|]A[|]term 3)(?=.*[|]C[|]term 2)",
        TRUE, "choose Isolate" },
      { heal_new_leader, "A replaced C", "[|]C[|]term 3", TRUE, "choose Heal",
        "C ends as follower in term 3" },
      { isolate_and_heal, "C replaced A", "[|]A[|]term 2" },
      { crash_followers, "The leader, A, has no quorum", "crash ×2" },
    },
  };

  follow_journey (fixture, &journey);
  count_gestures (fixture, &journey, "B", 28);
}

static void
postpone_local_event (Fixture *fixture, InputDevice device)
{
  move_suggested_action (fixture, device, 1, 100 * MS);
}

static void
drop_first_message (Fixture *fixture, InputDevice device)
{
  hands_press (fixture->window, "Escape");
  act_on_message (fixture, device, find_flight (fixture, "A", "B", 0), "Drop");
  finish_fault (fixture, "drop");
}

static void
send_again (Fixture *fixture, InputDevice device)
{
  if (device == POINTER)
    {
      drag_along_mark (fixture);
      return;
    }
  rewind_to (fixture, device, 20 * MS);
  walk_to_participant (fixture, "A");
  hands_press (fixture->window, "s");
  hands_press (fixture->window, "Return");
}

static void
vector_clocks_journey (Fixture *fixture, gconstpointer data)
{
  static const Journey journey = {
    "Vector clock timeline",
    "space-time",
    NULL,
    "a1",
    "a2",
    {
      { postpone_local_event, "none are concurrent", "[|]c1[|]1[|]2[|]1[|]", FALSE, "Drag c1" },
      { drop_first_message, "one of 4 such pairs", "[|]b1[|]0[|]1[|]0[|]", TRUE, "choose Drop" },
      { send_again, "The 8 events form one causal chain", "[|]b1[|]2[|]1[|]0[|]", TRUE,
        "send another message" },
      { drop_first_message, "one of 5 such pairs", "[|]b1[|]0[|]1[|]0[|]" },
    },
  };

  follow_journey (fixture, &journey);
  count_gestures (fixture, &journey, "B", 25);
}

static void
partition_off_four (Fixture *fixture, InputDevice device)
{
  if (device == POINTER)
    drag_along_mark (fixture);
  else
    {
      rewind_to (fixture, device, 20 * MS);
      for (char name[] = "I"; name[0] <= 'L'; name[0]++)
        act_on_node (fixture, device, name, NULL, "x");
      hands_press (fixture->window, "Return");
    }
  g_assert_cmpint (action_time (fixture, 1), ==, 20 * MS);
  finish_fault (fixture, "partition");
}

static void
update_far_side (Fixture *fixture, InputDevice device)
{
  if (device == POINTER)
    choose_at (fixture, find_mark (fixture).from, "Update");
  else
    {
      walk_to_participant (fixture, "L");
      choose_by_keys (fixture, "Menu", "Update");
    }
  add_drafted_action (fixture, "bye");
}

static void
heal_partition (Fixture *fixture, InputDevice device)
{
  act_on_node (fixture, device, "L", "Heal All Links", "h");
  finish_fault (fixture, "heal");
}

static void
double_fanout (Fixture *fixture, InputDevice device)
{
  g_assert_true (gtk_widget_get_mapped (scenario_panel_of (fixture)));
  show_options (fixture, device);
  type_value (fixture, device, "/options/fanout", "2");
}

static void
gossip_journey (Fixture *fixture, gconstpointer data)
{
  static const Journey journey = {
    "Gossip spread",
    "network",
    "spread",
    "origin",
    "round 6",
    {
      { partition_off_four, "never reaches I, J, K and L", "[|]H[|]round 2[|]I[|]J[|]K[|]L[|]",
        FALSE, "dotted line" },
      { update_far_side, "“bye” reached only 4 of 12 nodes", "", TRUE, "choose Update",
        "Before: The update news = “hello”" },
      { heal_partition, "(round 16), and overwrote “hello”", "", TRUE, "Click Heal" },
      { double_fanout, "(round 12), and overwrote “hello”", "", TRUE, "Set Fanout", "(round 16)" },
      { double_fanout, "all 12 nodes by 420 ms (round 4)", "^(?!.*round 5).*round 4" },
    },
  };

  follow_journey (fixture, &journey);
  count_gestures (fixture, &journey, "B", 28);
}

static void
leaving_asks_only_after_own_edits (Fixture *fixture, gconstpointer data)
{
  for (guint has_own_edit = 0; has_own_edit < 2; has_own_edit++)
    {
      open_card (fixture, "Raft state transitions");
      pause_at_end (fixture);
      hands_click (hands_find (fixture->window, "Show Me"));
      pause_at_end (fixture);
      g_assert_nonnull (quo_document_undo_name (fixture->document));
      if (has_own_edit)
        act_on_node (fixture, POINTER, "A", "Restart", NULL);
      pause_at_end (fixture);
      quo_window_open (fixture->window, fixture->file);
      hands_rest (fixture->window);
      g_assert_cmpint (find_window (GTK_TYPE_MESSAGE_DIALOG) != NULL, ==, has_own_edit);
    }
  answer_alert (GTK_WINDOW (fixture->window), 0);
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "sequence-shows-its-outcomes", sequence_journey, AS_USER },
    { "raft-shows-its-outcomes", raft_journey, AS_USER },
    { "vector-clocks-shows-its-outcomes", vector_clocks_journey, AS_USER },
    { "gossip-shows-its-outcomes", gossip_journey, AS_USER },
    { "leaving-asks-only-after-own-edits", leaving_asks_only_after_own_edits, AS_USER },
  };

  return run_journeys (argc, argv, "/ui/window/main-journeys/", claims, G_N_ELEMENTS (claims));
}
