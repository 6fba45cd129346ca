/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What the window's controls do to each other. */

#include "canvas/menus/thing-menu.h"
#include "common/empty-scenario.h"
#include "widget/progress-strip.h"

#include <string.h>

#include "fixture.h"

static void
folded_pane_comes_back_as_wide (Fixture *fixture, gconstpointer data)
{
  QuoRunPage *page = quo_window_page (fixture->window);
  GtkWidget *left = GTK_WIDGET (quo_run_page_pane (page, 0));
  GtkWidget *right = GTK_WIDGET (quo_run_page_pane (page, 1));
  GSettings *settings = quo_settings_get_default ();
  double split = g_settings_get_double (settings, "split-position");
  int left_width = 0, right_width = 0;

  wait_until_idle (fixture->window);
  left_width = gtk_widget_get_width (left);
  right_width = gtk_widget_get_width (right);
  for (guint i = 0; i < 4; i++)
    {
      const char *kept = i % 2 == 0 ? "network" : "sequence";

      quo_run_page_toggle_only (page, i % 2);
      wait_until_idle (fixture->window);
      g_assert_cmpstr (quo_pane_view (QUO_PANE (left)), ==, kept);
      g_assert_cmpint (gtk_widget_get_width (left), >=,
                       left_width + right_width);
      /* The side panels may come and go meanwhile, or the window change. */
      do_action (fixture, "win.sidebar");
      wait_until_idle (fixture->window);
      do_action (fixture, "win.sidebar");
      wait_until_idle (fixture->window);
      quo_run_page_toggle_only (page, i % 2);
      g_assert_true (gtk_widget_get_visible (right));
      /* A companion that was shown alone has become the main view. */
      if (i % 2 == 1)
        show_views (fixture->window, "network", "sequence");
      wait_until_idle (fixture->window);
      g_assert_cmpint (gtk_widget_get_width (left), ==, left_width);
      g_assert_cmpint (gtk_widget_get_width (right), ==, right_width);
    }
  g_assert_cmpfloat (g_settings_get_double (settings, "split-position"), ==,
                     split);
}

/* Returns: whether somebody on the way down took the key */
static gboolean
press_space (GtkWidget *widget)
{
  g_autoptr (GListModel) controllers = gtk_widget_observe_controllers (widget);
  gboolean is_taken = FALSE;

  for (guint i = 0; !is_taken && i < g_list_model_get_n_items (controllers); i++)
    {
      g_autoptr (GtkEventController) controller
        = g_list_model_get_item (controllers, i);

      if (GTK_IS_EVENT_CONTROLLER_KEY (controller)
          && gtk_event_controller_get_propagation_phase (controller)
               == GTK_PHASE_CAPTURE)
        g_signal_emit_by_name (controller, "key-pressed", GDK_KEY_space, 65, 0,
                               &is_taken);
    }
  return is_taken;
}

static void
space_plays_after_a_click_on_a_button (Fixture *fixture, gconstpointer data)
{
  GtkWidget *page = GTK_WIDGET (quo_window_page (fixture->window));
  GtkWidget *button
    = find_widget (GTK_WIDGET (quo_run_page_transport (QUO_RUN_PAGE (page))), GTK_TYPE_BUTTON);
  QuoPlayer *player = quo_window_player (fixture->window);

  gtk_widget_grab_focus (button);
  gtk_window_set_focus_visible (GTK_WINDOW (fixture->window), FALSE);
  g_assert_true (press_space (page));
  g_assert_true (quo_player_is_playing (player));
  quo_player_pause (player);

  /* Who came with the Tab key wants the button. */
  gtk_window_set_focus_visible (GTK_WINDOW (fixture->window), TRUE);
  g_assert_false (press_space (page));
  g_assert_false (quo_player_is_playing (player));
}

static void
last_view_used_is_the_active_one (Fixture *fixture, gconstpointer data)
{
  QuoRunPage *page = quo_window_page (fixture->window);

  for (guint i = 0; i < 4; i++)
    {
      QuoPane *pane = quo_run_page_pane (page, i % 2);

      gtk_widget_grab_focus (GTK_WIDGET (quo_pane_diagram_view (pane)));
      settle ();
      g_assert_true (quo_run_page_active_pane (page) == pane);
      /* The focus goes elsewhere, as when a menu is opened. */
      gtk_window_set_focus (GTK_WINDOW (fixture->window), NULL);
      settle ();
      g_assert_true (quo_run_page_active_pane (page) == pane);
    }
  /* One that is folded away is not in use. */
  quo_run_page_toggle_only (page, 0);
  g_assert_true (quo_run_page_active_pane (page) == quo_run_page_pane (page, 0));
  quo_run_page_toggle_only (page, 0);
  quo_run_page_toggle_only (page, 1);
  g_assert_cmpstr (quo_pane_view (quo_run_page_active_pane (page)), ==, "sequence");
  g_assert_true (gtk_widget_get_visible (GTK_WIDGET (quo_run_page_active_pane (page))));
}

static gboolean
has_item (GMenuModel *menu, const char *wanted)
{
  g_autoptr (GMenuModel) section
    = g_menu_model_get_item_link (menu, 0, G_MENU_LINK_SECTION);

  for (int i = 0; i < g_menu_model_get_n_items (section); i++)
    {
      g_autofree char *label = NULL;

      g_menu_model_get_item_attribute (section, i, "label", "s", &label);
      if (g_strcmp0 (label, wanted) == 0)
        return TRUE;
    }
  return FALSE;
}

static void
menu_of_several_nodes_names_them (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GArray) nodes = g_array_new (FALSE, FALSE, sizeof (guint));
  g_autoptr (GMenuModel) up = NULL;
  g_autoptr (GMenuModel) down = NULL;
  g_autoptr (JsonObject) crash = json_object_new ();
  g_autofree char *title = NULL;

  for (guint i = 0; i < 2; i++)
    g_array_append_val (nodes, i);
  quo_document_set_time (fixture->document, QUO_SECOND);
  up = quo_group_menu_new (fixture->document, nodes);
  g_menu_model_get_item_attribute (up, 0, "label", "s", &title);
  g_assert_cmpstr (title, ==, "A, B");
  g_assert_true (has_item (up, "_Crash"));
  g_assert_false (has_item (up, "Res_tart"));
  g_assert_false (has_item (up, "Res_ume"));

  json_object_set_string_member (crash, "do", "crash");
  json_object_set_string_member (crash, "node", "A");
  g_assert_true (quo_document_act (fixture->document, crash, NULL));
  quo_document_wait (fixture->document);
  down = quo_group_menu_new (fixture->document, nodes);
  g_assert_true (has_item (down, "_Crash"));
  g_assert_true (has_item (down, "Res_tart"));
}

static void
find_now (GtkWidget *widget, GPtrArray *rows)
{
  if (GTK_IS_BUTTON (widget) && gtk_widget_has_css_class (widget, "now"))
    g_ptr_array_add (rows, widget);
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    find_now (child, rows);
}

/* A selected row is spoken at every step, and takes the place of what one has chosen. */
static void
time_marks_a_row_and_selects_none (Fixture *fixture, gconstpointer data)
{
  GtkWidget *bar = GTK_WIDGET (quo_run_page_sidebar (quo_window_page (fixture->window)));
  g_autoptr (GPtrArray) before = g_ptr_array_new ();
  g_autoptr (GPtrArray) after = g_ptr_array_new ();

  quo_document_set_time (fixture->document, 400 * QUO_MILLISECOND);
  wait_until_idle (fixture->window);
  find_now (bar, before);
  g_assert_cmpuint (before->len, ==, 0);
  /* Alice has written. */
  quo_document_set_time (fixture->document, 600 * QUO_MILLISECOND);
  wait_until_idle (fixture->window);
  find_now (bar, after);
  g_assert_cmpuint (after->len, ==, 1);
  g_assert_true (shows (after->pdata[0], "alice"));
  g_assert_cmpuint (quo_document_selection (fixture->document), ==, 0);
}

static gboolean
is_resting (Fixture *fixture)
{
  GdkFrameClock *clock = gtk_widget_get_frame_clock (GTK_WIDGET (fixture->window));
  gint64 n_frames = gdk_frame_clock_get_frame_counter (clock);

  /* A clock that runs has a frame due by then. */
  g_usleep (100 * G_TIME_SPAN_MILLISECOND);
  settle ();
  return gdk_frame_clock_get_frame_counter (clock) == n_frames;
}

static void
idle_window_asks_for_no_frames (Fixture *fixture, gconstpointer data)
{
  quo_run_page_show_form (quo_window_page (fixture->window), NULL);
  wait_until_idle (fixture->window);
  wait_until (is_resting (fixture));
  quo_run_page_show_view (quo_window_page (fixture->window), "figure");
  quo_document_select (fixture->document, quo_thing_id (QUO_THING_ACTION, 0));
  wait_until_idle (fixture->window);
  wait_until (is_resting (fixture));
  go_to_page (fixture, "results");
  wait_until_idle (fixture->window);
  wait_until (is_resting (fixture));
  do_action (fixture, "win.present");
  wait_until_idle (fixture->window);
  wait_until (is_resting (fixture));
}

static void
window_rests_after_a_long_wait (Fixture *fixture, gconstpointer data)
{
  QuoProgressStrip *strip = QUO_PROGRESS_STRIP (
    find_widget (GTK_WIDGET (quo_window_page (fixture->window)), QUO_TYPE_PROGRESS_STRIP));

  wait_until_idle (fixture->window);
  quo_progress_strip_pulse (strip, "Waiting…", "win.cancel");
  wait_until (shows (strip, "Waiting…"));
  quo_progress_strip_end_pulse (strip);
  wait_until (is_resting (fixture));
}

static void
node_offers_only_operations_of_its_protocol (Fixture *fixture, gconstpointer data)
{
  g_autoptr (QuoScenario) election
    = scenario_new_empty (quo_protocol_find ("bully"), 3);

  quo_document_select (fixture->document, quo_thing_id (QUO_THING_PARTICIPANT, 0));
  wait_until (shows (fixture->window, "Send a Write"));
  quo_document_edit (fixture->document, election, "Bully", TRUE);
  quo_document_wait (fixture->document);
  wait_while (shows (fixture->window, "Send a Write"));
  g_assert_true (shows (fixture->window, "Isolate"));
}

static void
window_closes_with_an_open_menu (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view
    = quo_pane_diagram_view (quo_run_page_pane (quo_window_page (fixture->window), 0));

  /* The fixture closes the window, and sees that nothing is left. */
  quo_canvas_show_menu (quo_diagram_view_canvas (view), 0, 20, 20);
  g_assert_true (shows (view, "Add Action"));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "folded-pane-comes-back-as-wide", folded_pane_comes_back_as_wide, FULL_ONLY },
    { "time-marks-a-row-and-selects-none", time_marks_a_row_and_selects_none },
    { "space-plays-after-a-click-on-a-button",
      space_plays_after_a_click_on_a_button },
    { "last-view-used-is-the-active-one", last_view_used_is_the_active_one, FULL_ONLY },
    { "menu-of-several-nodes-names-them", menu_of_several_nodes_names_them, FULL_ONLY },
    { "idle-window-asks-for-no-frames", idle_window_asks_for_no_frames },
    { "window-rests-after-a-long-wait", window_rests_after_a_long_wait },
    { "node-offers-only-operations-of-its-protocol",
      node_offers_only_operations_of_its_protocol },
    { "window-closes-with-an-open-menu", window_closes_with_an_open_menu },
  };

  return run_claims (argc, argv, "/ui/window/controls/", claims,
                     G_N_ELEMENTS (claims));
}
