/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The page on which a starter opens, and a cluster that plays on, with fresh settings. */

#include "document/onward.h"
#include "scenario/starter.h"
#include "window/start/preview.h"

#include "experiment-steps.h"

#define CONTROLS_MAX 20
#define RAFT         "Raft state transitions"

/* Counts what can be clicked, except for the buttons of the window's frame. */
static guint
count_controls (GtkWidget *root)
{
  guint n = 0;

  if (!gtk_widget_get_mapped (root) || GTK_IS_WINDOW_CONTROLS (root))
    return 0;
  if (GTK_IS_BUTTON (root) || GTK_IS_CHECK_BUTTON (root) || GTK_IS_SWITCH (root)
      || GTK_IS_EDITABLE (root) || GTK_IS_EXPANDER (root) || QUO_IS_SCRUBBER (root))
    return 1;
  for (GtkWidget *child = gtk_widget_get_first_child (root); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    n += count_controls (child);
  return n;
}

static gboolean
has_sidebar (Fixture *fixture)
{
  return gtk_widget_get_mapped (GTK_WIDGET (quo_run_page_sidebar (fixture->window->page)));
}

static gboolean
is_playing (Fixture *fixture)
{
  return quo_player_is_playing (quo_window_player (fixture->window));
}

static void
a_starter_opens_calm (Fixture *fixture, gconstpointer data)
{
  static const char *const cards[]
    = { "Sequence diagram", RAFT, "Vector clock timeline", "Gossip spread" };

  for (guint i = 0; i < G_N_ELEMENTS (cards); i++)
    {
      open_card (fixture, cards[i]);
      pause_at_end (fixture);
      g_assert_false (has_sidebar (fixture));
      g_assert_cmpuint (count_controls (GTK_WIDGET (fixture->window)), <=, CONTROLS_MAX);
      g_assert_nonnull (find_action_button (GTK_WIDGET (fixture->window), "win.present"));
    }
  hands_press (fixture->window, "F9");
  open_card (fixture, RAFT);
  g_assert_true (has_sidebar (fixture));
  g_assert_cmpuint (count_controls (GTK_WIDGET (fixture->window)), >, CONTROLS_MAX);
}

static void
choose_from_more (Fixture *fixture, const char *item)
{
  g_assert_null (hands_find (pane_of (fixture, 0), item));
  hands_click (hands_find (pane_of (fixture, 0), "More"));
  click_item (fixture, pane_of (fixture, 0), item);
}

static void
more_has_the_tools (Fixture *fixture, gconstpointer data)
{
  open_card (fixture, "Sequence diagram");
  pause_at_end (fixture);
  choose_from_more (fixture, "What If");
  wait_until (shows (fixture->window, "If C crashed"));
  choose_from_more (fixture, "Algorithm");
  wait_until (gtk_widget_get_mapped (pane_of (fixture, 1)));
  assert_views (fixture, "sequence", "algorithm");
  g_assert_false (has_sidebar (fixture));
}

static gboolean
draws (Fixture *fixture, const char *words)
{
  g_autofree char *drawn
    = quo_scene_to_text (quo_canvas_scene (quo_diagram_view_canvas (main_view (fixture))));

  return strstr (drawn, words) != NULL;
}

static void
a_selected_event_has_its_card (Fixture *fixture, gconstpointer data)
{
  open_card (fixture, "Vector clock timeline");
  pause_at_end (fixture);
  g_assert_false (draws (fixture, "max"));

  guint32 arrival = find_flight (fixture, "A", "B", 0).end;

  quo_document_select (fixture->document, quo_thing_id (QUO_THING_EVENT, arrival));
  hands_rest (fixture->window);
  g_assert_true (draws (fixture, "max"));
  g_assert_false (has_sidebar (fixture));
}

static void
wait_for_time (Fixture *fixture, QuoTime more)
{
  QuoTime time = quo_document_time (fixture->document) + more;

  wait_until (quo_document_time (fixture->document) >= time);
}

/* Saving pauses, so the file has nothing that the user has not seen. */
static void
a_cluster_lives_through_a_crash (Fixture *fixture, gconstpointer data)
{
  QuoDocument *document = fixture->document;
  g_autofree char *path = quo_starter_path ("raft"), *text = NULL;

  g_assert_true (g_file_get_contents (path, &text, NULL, NULL));

  g_autoptr (GFile) file = write_file (fixture, "raft.quorate.json", text);

  open_paused (fixture, file);
  pause_at_end (fixture);

  QuoPoint leader = locate_thing (fixture, quo_thing_id (QUO_THING_PARTICIPANT, 0));

  quo_player_set_tempo (quo_window_player (fixture->window), 4);
  hands_send (fixture->window, "key space");
  wait_for_time (fixture, 50 * QUO_MILLISECOND);
  hands_glide (main_view (fixture), leader.x, leader.y);
  hands_send (fixture->window, "click --delay 0 3");
  wait_until (hands_find (main_view (fixture), "Crash") != NULL);

  QuoTime chosen = quo_document_time (document);

  click_item (fixture, main_view (fixture), "Crash");
  wait_until (shows (verdict_bar (fixture), "becomes leader"));
  g_assert_true (quo_document_is_going_on (document));
  g_assert_cmpint (action_time (fixture, 3) - chosen, <=, QUO_MILLISECOND);

  do_action (fixture, "win.save");
  g_assert_false (is_playing (fixture));

  g_autoptr (QuoScenario) saved = quo_scenario_new_from_file (g_file_peek_path (file), NULL);

  g_assert_cmpint (quo_scenario_until (saved), ==, quo_document_time (document));
  wait_until (shows (verdict_bar (fixture), "replaced A"));
}

static void
a_living_cluster_waits_for_a_form (Fixture *fixture, gconstpointer data)
{
  open_card (fixture, RAFT);
  pause_at_end (fixture);
  hands_send (fixture->window, "key space");
  wait_for_time (fixture, QUO_MILLISECOND);
  gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.ask", "s",
                              "{\"do\": \"partition\", \"groups\": [[\"A\"], [\"B\", \"C\"]]}");

  QuoTime asked = quo_document_time (fixture->document);

  wait_until (hands_find (fixture->window, "Add") != NULL);
  hands_hover (hands_find (fixture->window, "Add"));
  g_assert_cmpint (quo_document_time (fixture->document), ==, asked);
  hands_send (fixture->window, "click --delay 0 1");
  wait_until (shows (verdict_bar (fixture), "partition"));
  g_assert_true (is_playing (fixture) && quo_document_is_going_on (fixture->document));
  g_assert_cmpint (action_time (fixture, 2) - asked, <=, QUO_MILLISECOND);
  quo_player_pause (quo_window_player (fixture->window));
}

static void
assert_replays (Fixture *fixture)
{
  QuoTime end = quo_document_end (fixture->document);

  quo_document_set_time (fixture->document, end);
  do_action (fixture, "win.step-forward");
  g_assert_cmpint (quo_scenario_until (quo_document_scenario (fixture->document)), ==, end);
  quo_document_set_time (fixture->document, end);
  quo_run_page_play (fixture->window->page);
  g_assert_cmpint (quo_document_time (fixture->document), ==, 0);
  g_assert_false (quo_document_is_going_on (fixture->document));
  quo_player_pause (quo_window_player (fixture->window));
}

static void
present_and_learn_replay (Fixture *fixture, gconstpointer data)
{
  open_card (fixture, RAFT);
  pause_at_end (fixture);
  click_action (fixture, "win.present");
  wait_until_idle (fixture->window);
  assert_replays (fixture);
  open_bundled (fixture, "raft-election");
  assert_replays (fixture);
}

static void
a_lane_menu_begins_with_its_faults (Fixture *fixture, gconstpointer data)
{
  open_card (fixture, "Sequence diagram");
  pause_at_end (fixture);
  click_point (fixture, GDK_BUTTON_SECONDARY, locate_on_lane (fixture, "C", 55 * QUO_MILLISECOND));
  hands_send (fixture->window, "key Home");
  wait_until (is_item_focused (fixture, "Crash"));
  g_assert_nonnull (hands_find (main_view (fixture), "Edit Cluster"));
  g_assert_null (hands_find (main_view (fixture), "Rename"));
  hands_send (fixture->window, "key Escape");
}

static void
a_saved_name_gets_the_whole_suffix (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) chosen = g_file_new_build_filename (fixture->folder, "mine.json", NULL);

  open_card (fixture, RAFT);

  g_autoptr (QuoIntent) intent = quo_intent_new (fixture->window, QUO_INTENT_NOTHING, NULL);

  quo_window_save_chosen (fixture->window, chosen, intent);

  g_autofree char *name = g_file_get_basename (quo_document_file (fixture->document));

  g_assert_cmpstr (name, ==, "mine.quorate.json");
}

static void
the_start_page_points_forward (Fixture *fixture, gconstpointer data)
{
  GtkButton *button = GTK_BUTTON (fixture->window->back_button);

  open_card (fixture, RAFT);
  g_assert_cmpstr (gtk_button_get_icon_name (button), ==, "go-previous-symbolic");
  click_action (fixture, "win.back");
  g_assert_cmpstr (gtk_button_get_icon_name (button), ==, "go-next-symbolic");
}

/* Returns whether the first node is a disc, and not a card. */
static gboolean
has_discs (QuoScene *scene)
{
  QuoPrimitive shape = QUO_PRIMITIVE_TEXT;
  float highest = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_id (scene, i) == quo_thing_id (QUO_THING_PARTICIPANT, 0)
        && quo_scene_get_bounds (scene, i).height > highest)
      {
        highest = quo_scene_get_bounds (scene, i).height;
        shape = quo_scene_get_primitive (scene, i);
      }
  g_assert_cmpfloat (highest, >, 0);
  return shape == QUO_PRIMITIVE_ELLIPSE;
}

static void
a_lesson_opens_on_its_thumbnail (Fixture *fixture, gconstpointer data)
{
  static const char *const names[] = { "raft-stale-read", "raft-figure-8", "gossip-four-nodes" };
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  guint n_with_discs = 0;

  open_card (fixture, RAFT);
  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    {
      open_bundled (fixture, names[i]);

      g_autoptr (QuoScene) shown = quo_window_draw_in_use (fixture->window);
      g_autoptr (QuoScene) thumbnail
        = quo_preview_draw (quo_document_scenario (fixture->document), 0, metrics, NULL, NULL);

      g_test_message ("%s", names[i]);
      g_assert_cmpint (has_discs (shown), ==, has_discs (thumbnail));
      n_with_discs += has_discs (shown) ? 1 : 0;
    }
  g_assert_cmpuint (n_with_discs, ==, 2);
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "a-starter-opens-calm", a_starter_opens_calm, AS_USER },
    { "more-has-the-tools", more_has_the_tools, AS_USER },
    { "a-selected-event-has-its-card", a_selected_event_has_its_card, AS_USER },
    { "a-cluster-lives-through-a-crash", a_cluster_lives_through_a_crash, AS_USER },
    { "a-living-cluster-waits-for-a-form", a_living_cluster_waits_for_a_form, AS_USER },
    { "present-and-learn-replay", present_and_learn_replay, AS_USER },
    { "a-lane-menu-begins-with-its-faults", a_lane_menu_begins_with_its_faults, AS_USER },
    { "a-saved-name-gets-the-whole-suffix", a_saved_name_gets_the_whole_suffix, AS_USER },
    { "the-start-page-points-forward", the_start_page_points_forward, AS_USER },
    { "a-lesson-opens-on-its-thumbnail", a_lesson_opens_on_its_thumbnail, AS_USER },
  };

  return run_journeys (argc, argv, "/ui/window/living/", claims, G_N_ELEMENTS (claims));
}
