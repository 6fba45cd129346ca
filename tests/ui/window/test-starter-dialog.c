/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The dialog of other protocols and presets, and what its starters and presets show. */

#include "answer/warnings.h"
#include "scenario/automatic-until.h"
#include "scenario/preset.h"

#include "../../common/protocol-table.h"
#include "new.h"
#include "starters.h"

#define FRAME_US 50000

static const char *
view_of (Fixture *fixture, guint nth)
{
  QuoDiagramView *view = quo_pane_diagram_view (quo_run_page_pane (fixture->window->page, nth));

  g_assert_true (gtk_widget_is_visible (GTK_WIDGET (view)));
  return quo_canvas_diagram_class (quo_diagram_view_canvas (view))->id;
}

static void
check_first_view (Fixture *fixture)
{
  const char *protocol
    = quo_scenario_protocol (quo_document_scenario (fixture->document))->declaration.id;
  const char *expected = json_object_get_string_member_with_default (protocol_table (protocol),
                                                                     "starter-view", "figure");

  if (!g_str_equal (view_of (fixture, 0), expected))
    protocol_table_fail (protocol, "starter-view",
                         "expects the view \"%s\", but the starter opens in \"%s\"", expected,
                         view_of (fixture, 0));
}

/* Returns how many seconds the whole run takes at the player's pace. */
static double
measure_playback (Fixture *fixture)
{
  QuoPlayer *player = quo_window_player (fixture->window);
  gint64 now_us = 0;

  quo_document_set_time (fixture->document, 0);
  while (quo_document_time (fixture->document) < quo_document_end (fixture->document))
    {
      quo_player_play (player);
      now_us += FRAME_US;
      quo_player_frame (player, now_us);
    }
  return (double) now_us / G_USEC_PER_SEC;
}

static void
check_starter (Fixture *fixture, const char *name)
{
  QuoPlayer *player = quo_window_player (fixture->window);
  g_autofree char *path
    = g_strconcat ("Other Protocols/",
                   quo_scenario_title (quo_document_scenario (fixture->document)), NULL);
  g_autofree char *revised = g_strconcat ("start/", name, NULL);

  if (quo_starter_find (revised) != NULL)
    return;
  quo_pane_set_view (quo_run_page_pane (fixture->window->page, 1), "history");
  quo_player_set_speed (player, 1);
  choose_new (fixture, path);
  g_assert_true (quo_player_is_playing (player));
  quo_player_pause (player);
  quo_document_wait_for_verdicts (fixture->document);
  g_assert_null (quo_document_file (fixture->document));

  g_autoptr (QuoScenario) fixed
    = quo_scenario_with_automatic_until (quo_document_scenario (fixture->document), FALSE);
  g_autofree char *text = quo_scenario_to_json (fixed);

  g_assert_true (quo_scenario_has_automatic_until (quo_document_scenario (fixture->document)));
  g_assert_cmpstr (text, ==, starter_source);
  g_assert_null (quo_document_undo_name (fixture->document));
  check_first_view (fixture);
  g_assert_cmpfloat (g_settings_get_double (quo_settings_get_default (), "tempo"), ==, 0);

  g_autoptr (GPtrArray) warnings = quo_run_warnings (quo_document_run (fixture->document));
  double seconds = measure_playback (fixture);

  g_test_message ("%s plays for %.1f s", name, seconds);
  g_assert_cmpuint (warnings->len, ==, 0);
  g_assert_null (quo_window_error (fixture->window));
  if (seconds < 2 || seconds > 20)
    g_test_fail_printf ("%s plays for %.1f s", name, seconds);
}

static void
starters_play_within_twenty_seconds (Fixture *fixture, gconstpointer data)
{
  starters_each (fixture, 7, NULL, check_starter);
}

static void
the_keyboard_chooses_a_starter (Fixture *fixture, gconstpointer data)
{
  hands_press (fixture->window, "ctrl+n");
  wait_until (quo_window_place (fixture->window) == QUO_PLACE_START);
  hands_rest (fixture->window);
  hands_press (fixture->window, "Right");
  idle_set_skips_jobs (TRUE);
  hands_send (fixture->window, "key Return");
  wait_until (quo_window_place (fixture->window) == QUO_PLACE_PAGE);
  g_assert_cmpstr (quo_scenario_title (quo_document_scenario (fixture->document)), ==, "Raft");
}

static void
presets_open_with_their_settings (Fixture *fixture, gconstpointer data)
{
  static const char *const presets[][2] = {
    { "PostgreSQL streaming replication", "synchronous_commit" },
    { "Redis with Sentinel", "appendfsync" },
    { "Kafka partition", "min.insync.replicas" },
    { "MongoDB replica set", "readConcern" },
    { "Cassandra", "CONSISTENCY" },
    { "etcd", "--consistency" },
  };

  for (guint i = 0; i < sample_size (1, G_N_ELEMENTS (presets)); i++)
    {
      g_autofree char *path = g_strconcat ("Database Presets/", presets[i][0], NULL);

      choose_new (fixture, path);
      quo_document_wait (fixture->document);
      g_assert_null (quo_document_file (fixture->document));
      g_assert_false (quo_player_is_playing (quo_window_player (fixture->window)));
      wait_until (hands_find (fixture->window, presets[i][1]) != NULL);
      if (!shows_anywhere (fixture->window, "Not modelled"))
        click_label (fixture, "More options");
      wait_until (shows_anywhere (fixture->window, "Not modelled"));
    }
}

static void
a_setting_names_the_lost_guarantee (Fixture *fixture, gconstpointer data)
{
  static const char *const cases[][4] = {
    { "presets/etcd", "--consistency", "s", "Lost with this change: Linearizability" },
    { "presets/kafka", "acks", "1", "unclean.leader.election.enable is now “true”" },
    { "presets/mongodb", "w", "1", "a new primary has every acknowledged write" },
    { "presets/cassandra", "CONSISTENCY", "ONE", "R + W ≤ N (1 + 1 ≤ 3), so" },
  };

  for (guint i = 0; i < sample_size (2, G_N_ELEMENTS (cases)); i++)
    {
      show_page (fixture, &(Page){ .bundled = cases[i][0], .action = "win.page::cluster" });
      hands_rest (fixture->window);
      g_assert_false (shows (fixture->window, cases[i][3]));

      g_autoptr (QuoScenario) weaker = quo_preset_set (quo_document_scenario (fixture->document),
                                                       cases[i][1], cases[i][2], NULL);

      quo_document_edit (fixture->document, weaker, cases[i][1], TRUE);
      quo_document_wait_for_verdicts (fixture->document);
      hands_rest (fixture->window);
      g_assert_true (shows (fixture->window, cases[i][3]));
      /* This invariant would only repeat the lost model. */
      g_assert_false (shows (fixture->window, "A read reflects every entry"));
      do_action (fixture, "win.undo");
      quo_document_wait_for_verdicts (fixture->document);
      g_assert_false (shows (fixture->window, cases[i][3]));
    }
}

static void
a_confirmation_does_not_move_the_diagrams (Fixture *fixture, gconstpointer data)
{
  g_autofree char *path = g_build_filename (fixture->folder, "lesson.html", NULL);
  GtkWidget *window = GTK_WIDGET (fixture->window);
  graphene_rect_t before, after;

  starter_open (fixture, "vector-clocks");

  GtkWidget *view = GTK_WIDGET (starter_view (fixture, "network"));

  g_assert_cmpint (g_menu_model_get_n_items (fixture->window->export_menu), ==, 5);
  g_assert_true (gtk_widget_compute_bounds (view, window, &before));
  quo_window_export_steps (fixture->window, path);
  wait_until (shows (window, "Exported to"));
  quo_window_warn_of_export (fixture->window, "A warning");
  hands_rest (window);
  g_assert_true (gtk_widget_compute_bounds (view, window, &after));
  g_assert_true (graphene_rect_equal (&before, &after));
  click_label (fixture, "Exported to");
  g_assert_false (shows (window, "Exported to"));
}

/* A warning of GTK fails the test. */
static void
a_narrow_window_folds_the_export_menu_repeatedly (Fixture *fixture, gconstpointer data)
{
  go_to_page (fixture, "simulation");
  for (guint i = 0; i < 2; i++)
    {
      resize_window (fixture, 1366, 768);
      wait_until (gtk_widget_get_visible (fixture->window->export_button));
      resize_window (fixture, 800, 600);
      wait_while (gtk_widget_get_visible (fixture->window->export_button));
    }
}

static void
tabs_fold_beside_the_sidebar_of_a_tiled_window (Fixture *fixture, gconstpointer data)
{
  GtkWidget *pane = GTK_WIDGET (quo_run_page_pane (fixture->window->page, 0));
  g_autofree char *path = quo_starter_path ("start/raft");
  g_autoptr (GFile) file = g_file_new_for_path (path);

  open_paused (fixture, file);
  resize_window (fixture, 683, 700);
  g_assert_nonnull (hands_find (pane, "Sequence"));
  hands_press (fixture->window, "F9");
  wait_until (hands_find (pane, "Sequence") == NULL);
  wait_until_idle (fixture->window);

  GtkLabel *name = GTK_LABEL (hands_find (pane, "States"));

  g_assert_false (pango_layout_is_ellipsized (gtk_label_get_layout (name)));
  hands_press (fixture->window, "F9");
  wait_until (hands_find (pane, "Sequence") != NULL);
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "starters-play-within-twenty-seconds", starters_play_within_twenty_seconds },
    { "the-keyboard-chooses-a-starter", the_keyboard_chooses_a_starter },
    { "presets-open-with-their-settings", presets_open_with_their_settings },
    { "a-setting-names-the-lost-guarantee", a_setting_names_the_lost_guarantee },
    { "a-confirmation-does-not-move-the-diagrams", a_confirmation_does_not_move_the_diagrams },
    { "a-narrow-window-folds-the-export-menu-repeatedly",
      a_narrow_window_folds_the_export_menu_repeatedly },
    { "tabs-fold-beside-the-sidebar-of-a-tiled-window",
      tabs_fold_beside_the_sidebar_of_a_tiled_window, AS_USER },
  };

  return run_journeys (argc, argv, "/ui/window/new/", claims, G_N_ELEMENTS (claims));
}
