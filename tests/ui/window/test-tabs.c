/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What the tabs keep while a file is open, what saving preserves, and what the next file inherits. */

#include "experiment-steps.h"

static void
open_starter (Fixture *fixture, const char *card)
{
  open_card (fixture, card);
  pause_at_end (fixture);
}

static void
click_tab (Fixture *fixture, const char *title)
{
  hands_glide (main_view (fixture), 1, 1);
  click_item (fixture, pane_of (fixture, 0), title);
}

static void
open_view_options (Fixture *fixture)
{
  GtkWidget *head = gtk_widget_get_first_child (pane_of (fixture, 0));

  hands_glide (main_view (fixture), 1, 1);
  hands_click (gtk_widget_get_last_child (head));
}

static void
show_beside (Fixture *fixture, const char *title)
{
  GtkWidget *button = gtk_widget_get_last_child (gtk_widget_get_first_child (pane_of (fixture, 0)));

  open_view_options (fixture);
  click_item (fixture, button, "Show Beside");
  wait_while (hands_find (button, "Zoom In") != NULL);
  click_item (fixture, button, title);
}

static void
close_companion (Fixture *fixture)
{
  hands_glide (main_view (fixture), 1, 1);
  hands_click (find_button (pane_of (fixture, 1), "Close This View"));
}

/* Returns the text of the saved file. */
static char *
save_and_reopen (Fixture *fixture)
{
  g_autoptr (GFile) file = g_file_new_build_filename (fixture->folder, "mine.quorate.json", NULL);
  g_autoptr (QuoIntent) intent = quo_intent_new (fixture->window, QUO_INTENT_NOTHING, NULL);
  char *text = NULL;

  if (quo_document_file (fixture->document) == NULL)
    quo_window_save_chosen (fixture->window, file, intent);
  else
    hands_press (fixture->window, "ctrl+s");
  open_paused (fixture, fixture->file);
  open_paused (fixture, file);
  g_assert_true (g_file_load_contents (file, NULL, &text, NULL, NULL, NULL));
  return text;
}

static void
each_tab_keeps_its_companion (Fixture *fixture, gconstpointer data)
{
  open_starter (fixture, "Gossip spread");
  click_tab (fixture, "Figure");
  assert_views (fixture, "figure", NULL);
  show_beside (fixture, "Sequence");
  for (guint round = 0; round < 2; round++)
    {
      assert_views (fixture, "figure", "sequence");
      click_tab (fixture, "Network");
      assert_views (fixture, "network", "spread");
      click_tab (fixture, "Spread");
      assert_views (fixture, "spread", NULL);
      click_tab (fixture, "Figure");
      g_free (save_and_reopen (fixture));
    }
}

static void
a_closed_companion_stays_closed (Fixture *fixture, gconstpointer data)
{
  open_starter (fixture, "Raft state transitions");
  close_companion (fixture);
  click_tab (fixture, "Sequence");
  g_free (save_and_reopen (fixture));
  assert_views (fixture, "sequence", NULL);
  click_tab (fixture, "States");
  assert_views (fixture, "states", NULL);
}

static void
saving_with_algorithm_keeps_the_companion (Fixture *fixture, gconstpointer data)
{
  open_starter (fixture, "Raft state transitions");
  click_tab (fixture, "Algorithm");

  g_autofree char *plain = save_and_reopen (fixture);

  /* Version 0.6.0 wrote the same, and can still read it. */
  g_assert_null (strstr (plain, "companions"));
  assert_views (fixture, "states", "algorithm");
  click_tab (fixture, "Algorithm");
  assert_views (fixture, "states", "network");

  show_beside (fixture, "Logs");
  click_tab (fixture, "Algorithm");
  g_free (save_and_reopen (fixture));
  close_companion (fixture);
  assert_views (fixture, "states", "logs");
}

static graphene_rect_t
measure (Fixture *fixture, gpointer widget)
{
  graphene_rect_t bounds;

  g_assert_true (gtk_widget_compute_bounds (widget, GTK_WIDGET (fixture->window), &bounds));
  return bounds;
}

static void
what_if_leaves_the_views_and_its_button_in_place (Fixture *fixture, gconstpointer data)
{
  open_starter (fixture, "Raft state transitions");

  GtkWidget *button = hands_find (pane_of (fixture, 0), "What If");
  graphene_rect_t before = measure (fixture, button);

  click_tab (fixture, "What If");
  wait_until (shows (fixture->window, "What was tried"));
  assert_views (fixture, "states", "network");
  g_assert_cmpfloat (measure (fixture, button).origin.x, ==, before.origin.x);
  g_assert_cmpfloat (measure (fixture, button).origin.y, ==, before.origin.y);
  g_free (save_and_reopen (fixture));
  assert_views (fixture, "states", "network");
}

static void
raft_has_three_tabs_and_a_third_for_its_ring (Fixture *fixture, gconstpointer data)
{
  open_starter (fixture, "Raft state transitions");
  g_assert_nonnull (hands_find (pane_of (fixture, 0), "Sequence"));
  g_assert_null (hands_find (pane_of (fixture, 0), "Logs"));
  g_assert_null (hands_find (pane_of (fixture, 0), "Figure"));
  for (guint i = 0; i < 2; i++)
    {
      g_assert_cmpfloat_with_epsilon (measure (fixture, pane_of (fixture, 0)).size.width,
                                      2 * measure (fixture, pane_of (fixture, 1)).size.width, 8);
      hands_press (fixture->window, "F9");
    }
}

static void
shift_n_adds_a_client_without_a_selection (Fixture *fixture, gconstpointer data)
{
  open_starter (fixture, "Sequence diagram");
  g_assert_cmpuint (quo_document_selection (fixture->document), ==, 0);
  hands_press (fixture->window, "shift+n");
  g_assert_cmpuint (quo_scenario_n_clients (quo_document_scenario (fixture->document)), ==, 2);
}

static gboolean
is_folded (Fixture *fixture)
{
  return quo_canvas_is_folded (quo_diagram_view_canvas (main_view (fixture)));
}

static void
a_new_file_inherits_nothing (Fixture *fixture, gconstpointer data)
{
  open_starter (fixture, "Vector clock timeline");
  click_tab (fixture, "Sequence");
  show_beside (fixture, "Network");
  open_view_options (fixture);
  click_item (fixture, pane_of (fixture, 0), "Collapse Routine Messages");
  g_assert_false (is_folded (fixture));
  click_tab (fixture, "Space-time");
  click_tab (fixture, "What If");
  wait_until (shows (fixture->window, "What was tried"));
  click_item (fixture, scenario_panel_of (fixture), "More options");

  GtkWidget *fold
    = gtk_widget_get_ancestor (hands_find (scenario_panel_of (fixture), "More options"),
                               GTK_TYPE_TOGGLE_BUTTON);

  g_assert_true (gtk_toggle_button_get_active (GTK_TOGGLE_BUTTON (fold)));

  open_starter (fixture, "Quorums");
  g_assert_false (gtk_toggle_button_get_active (GTK_TOGGLE_BUTTON (fold)));
  assert_views (fixture, "figure", NULL);
  g_assert_false (shows (fixture->window, "What was tried"));
  g_assert_true (is_folded (fixture));
  click_tab (fixture, "What If");
  click_tab (fixture, "What If");
  assert_views (fixture, "figure", NULL);
  click_tab (fixture, "Sequence");
  assert_views (fixture, "sequence", NULL);
}

static gboolean
draws_lamport (Fixture *fixture)
{
  g_autofree char *text
    = quo_scene_to_text (quo_canvas_scene (quo_diagram_view_canvas (main_view (fixture))));

  return strstr (text, "L2") != NULL;
}

static void
the_lamport_switch_survives_reopening (Fixture *fixture, gconstpointer data)
{
  open_starter (fixture, "Vector clock timeline");
  g_assert_false (draws_lamport (fixture));
  for (guint round = 0; round < 2; round++)
    {
      GtkWidget *label = hands_find (fixture->window, "Lamport timestamps");

      hands_click (gtk_widget_get_next_sibling (label));
      wait_until (draws_lamport (fixture) == (round == 0));
      g_free (save_and_reopen (fixture));
      g_assert_cmpint (draws_lamport (fixture), ==, round == 0);
    }
}

static void
a_new_file_has_no_zoom_or_search (Fixture *fixture, gconstpointer data)
{
  const QuoView *view = quo_canvas_view (quo_diagram_view_canvas (main_view (fixture)));

  open_starter (fixture, "Quorums");
  hands_press (fixture->window, "plus plus ctrl+f");
  hands_press (fixture->window, "b o b");
  g_assert_cmpfloat (view->viewport.zoom, >, 1);
  wait_until (quo_document_find (fixture->document) != NULL);
  open_starter (fixture, "Cache");
  g_assert_cmpfloat (view->viewport.zoom, ==, 1);
  g_assert_null (quo_document_find (fixture->document));
}

static void
keys_move_the_playhead_after_the_sidebar (Fixture *fixture, gconstpointer data)
{
  open_starter (fixture, "Quorums");
  click_item (fixture, scenario_panel_of (fixture), "More options");
  hands_press (fixture->window, "Home");
  g_assert_cmpint (quo_document_time (fixture->document), ==, 0);

  hands_click (find_widget (find_form_field (fixture->window, "/options/replicas"), GTK_TYPE_TEXT));
  click_tab (fixture, "Sequence");
  hands_press (fixture->window, "End");
  g_assert_cmpint (quo_document_time (fixture->document), >, 0);
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "each-tab-keeps-its-companion", each_tab_keeps_its_companion, WITH_SIDEBAR },
    { "a-closed-companion-stays-closed", a_closed_companion_stays_closed, WITH_SIDEBAR },
    { "saving-with-algorithm-keeps-the-companion", saving_with_algorithm_keeps_the_companion,
      WITH_SIDEBAR },
    { "what-if-leaves-the-views-and-its-button-in-place",
      what_if_leaves_the_views_and_its_button_in_place, WITH_SIDEBAR },
    { "raft-has-three-tabs-and-a-third-for-its-ring", raft_has_three_tabs_and_a_third_for_its_ring,
      AS_USER },
    { "shift-n-adds-a-client-without-a-selection", shift_n_adds_a_client_without_a_selection,
      AS_USER },
    { "a-new-file-inherits-nothing", a_new_file_inherits_nothing, WITH_SIDEBAR },
    { "a-new-file-has-no-zoom-or-search", a_new_file_has_no_zoom_or_search, AS_USER },
    { "keys-move-the-playhead-after-the-sidebar", keys_move_the_playhead_after_the_sidebar,
      AS_USER },
    { "the-lamport-switch-survives-reopening", the_lamport_switch_survives_reopening,
      WITH_SIDEBAR },
  };

  return run_journeys (argc, argv, "/ui/window/tabs/", claims, G_N_ELEMENTS (claims));
}
