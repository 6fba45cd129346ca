/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The six starters of replicated stores, with their textbook experiments. */

#include "starter-journey.h"

static void
write_later (Fixture *fixture, InputDevice device)
{
  g_assert_true (shows (fixture->window, "alice's write x = “1” was discarded"));
  move_suggested_action (fixture, device, 0, 25 * MS);
}

static void
advance_clock (Fixture *fixture, InputDevice device)
{
  guint64 node = quo_thing_id (QUO_THING_PARTICIPANT, participant_of (fixture, "A"));

  if (device == POINTER)
    click_point (fixture, GDK_BUTTON_PRIMARY, locate_thing (fixture, node));
  else
    walk_to_participant (fixture, "A");

  GtkWidget *clock
    = gtk_widget_get_ancestor (hands_find (selection_panel (fixture), "Clock"), GTK_TYPE_BUTTON);

  if (device == POINTER)
    hands_click (clock);
  else
    {
      press_until (fixture, "Tab", has_focus_within (fixture, clock));
      hands_press (fixture->window, "Return");
    }
  type_value (fixture, device, "/nodes/0/clock/offset", "50 ms");
}

static void
last_writer_wins_journey (Fixture *fixture, gconstpointer data)
{
  static const Journey journey = {
    "Last-writer-wins",
    "figure",
    NULL,
    "write x = 1",
    "read x",
    {
      { write_later, "bob's write x = “2” was discarded", "read x → 1", .offer = "Drag alice" },
      { advance_clock, "bob's write x = “2” was discarded", "read x → 1",
        .offer = "offset of its clock" },
    },
  };

  follow_journey (fixture, &journey);
}

static void
write_after_arrival (Fixture *fixture, InputDevice device)
{
  move_suggested_action (fixture, device, 1, 140 * MS);
}

static void
overwrite_siblings (Fixture *fixture, InputDevice device)
{
  append_to_lane (fixture, device, "alice", "Send a Write");
  add_drafted_action (fixture, NULL);
}

static void
multi_value_register_journey (Fixture *fixture, gconstpointer data)
{
  static const Journey journey = {
    "Multi-value register",
    "figure",
    NULL,
    "write x = 1",
    "read x",
    {
      { write_after_arrival, "converged on x = “2”", "^(?!.*keeps both).*[|]x = 2[|]",
        .offer = "Drag bob" },
      { overwrite_siblings, "converged on x = “3”", "[|]x = 3[|].*[|]x = 3[|]",
        .offer = "two siblings" },
    },
  };

  follow_journey (fixture, &journey);
}

static void
read_earlier (Fixture *fixture, InputDevice device)
{
  move_suggested_action (fixture, device, 3, 135 * MS);
}

static void
make_reads_wait (Fixture *fixture, InputDevice device)
{
  show_options (fixture, device);
  choose_value (fixture, device, "/options/reads", "Wait");
}

static void
causal_store_journey (Fixture *fixture, gconstpointer data)
{
  static const Journey journey = {
    "Causal store",
    "figure",
    NULL,
    "write post",
    "read post",
    {
      { read_earlier, "Causal consistency holds", "read reply → [(]empty", .offer = "Drag carol" },
      { make_reads_wait, "Causal consistency holds", "read reply → hi", .continues = TRUE,
        .offer = "Set Reads" },
    },
  };

  follow_journey (fixture, &journey);
}

static void
read_one_replica (Fixture *fixture, InputDevice device)
{
  const char *path = "/options/read-quorum";

  show_options (fixture, device);
  g_assert_true (
    gtk_widget_has_css_class (find_form_field (fixture->window, path), "suggested-field"));
  type_value (fixture, device, path, "1");
  g_assert_false (
    gtk_widget_has_css_class (find_form_field (fixture->window, path), "suggested-field"));
}

static void
crash_majority (Fixture *fixture, InputDevice device)
{
  for (char name[] = "B"; name[0] <= 'C'; name[0]++)
    {
      if (device == POINTER)
        choose_at (fixture, locate_on_lane (fixture, name, 30 * MS), "Crash");
      else
        {
          focus_diagram (fixture);
          hands_press (fixture->window, "Home");
          act_on_node (fixture, device, name, "Crash", "c");
        }
      finish_fault (fixture, "crash");
    }
}

static void
quorums_journey (Fixture *fixture, gconstpointer data)
{
  static const Journey journey = {
    "Quorums",
    "figure",
    NULL,
    "write x = 1",
    "read x",
    {
      { read_one_replica, "bob read 0", "read x → 0", .offer = "read quorum" },
      { crash_majority, "2 of 2 operations did not succeed", "crashed.*crashed",
        .offer = "Crash both" },
    },
  };

  follow_journey (fixture, &journey);
}

static void
delay_replication (Fixture *fixture, InputDevice device)
{
  if (device == POINTER)
    {
      drag_along_mark (fixture);
      return;
    }
  walk_to_message (fixture, find_flight (fixture, "A", "B", 75 * MS).send);
  press_until (fixture, "ctrl+shift+Down",
               find_flight (fixture, "A", "B", 75 * MS).ended > 140 * MS);
}

static void
fail_over (Fixture *fixture, InputDevice device)
{
  append_to_lane (fixture, device, "A", "Crash");
  finish_fault (fixture, "crash");
  append_to_lane (fixture, device, "B", "Promote");
  add_drafted_action (fixture, NULL);
}

static void
primary_backup_journey (Fixture *fixture, gconstpointer data)
{
  static const Journey journey = {
    "Primary-backup",
    "figure",
    NULL,
    "write x = 1",
    "read x",
    {
      { delay_replication, "bob read an empty value", "read x → [(]empty",
        .offer = "Drag the head" },
      { fail_over, "B replaced A as primary", "primary, epoch 2", .offer = "promote B" },
    },
  };

  follow_journey (fixture, &journey);
}

static void
drop_update (Fixture *fixture, InputDevice device)
{
  if (device == POINTER)
    choose_at (fixture, find_mark (fixture).from, "Drop");
  else
    act_on_message (fixture, device, find_flight (fixture, "origin", "cache", 70 * MS), "Drop");
  finish_fault (fixture, "drop");
}

static void
expire_entries (Fixture *fixture, InputDevice device)
{
  show_options (fixture, device);
  type_value (fixture, device, "/options/time-to-live", "50 ms");
}

static void
cache_journey (Fixture *fixture, gconstpointer data)
{
  static const Journey journey = {
    "Cache",
    "figure",
    NULL,
    "write x = 1",
    "read x",
    {
      { drop_update, "bob read 1", "read x → 1", .offer = "choose Drop" },
      { expire_entries, "Linearizability holds", "read x → 2", .continues = TRUE,
        .offer = "Time to live" },
    },
  };

  follow_journey (fixture, &journey);
}

static void
a_suggested_field_opens_the_sidebar (Fixture *fixture, gconstpointer data)
{
  quo_run_page_set_sidebar_visible (fixture->window->page, FALSE);
  open_card (fixture, "Quorums");
  pause_at_end (fixture);
  g_assert_true (gtk_widget_get_mapped (scenario_panel_of (fixture)));
  g_assert_false (g_settings_get_boolean (quo_settings_get_default (), "side-panel-visible"));
  read_one_replica (fixture, KEYBOARD);
  undo_all (fixture);
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "last-writer-wins-shows-its-outcomes", last_writer_wins_journey, AS_USER },
    { "multi-value-register-shows-its-outcomes", multi_value_register_journey, AS_USER },
    { "causal-store-shows-its-outcomes", causal_store_journey, AS_USER },
    { "quorums-shows-its-outcomes", quorums_journey, AS_USER },
    { "primary-backup-shows-its-outcomes", primary_backup_journey, AS_USER },
    { "cache-shows-its-outcomes", cache_journey, AS_USER },
    { "a-suggested-field-opens-the-sidebar", a_suggested_field_opens_the_sidebar },
  };

  return run_journeys (argc, argv, "/ui/window/store-journeys/", claims, G_N_ELEMENTS (claims));
}
