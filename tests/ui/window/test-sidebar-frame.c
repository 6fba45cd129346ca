/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* When the sidebar is shown, which panel it has, and how wide it is. */

#include "document/preview.h"
#include "window/results/remedy-block.h"

#include "starters.h"

static GtkWidget *
get_sidebar (Fixture *fixture)
{
  return GTK_WIDGET (quo_run_page_sidebar (fixture->window->page));
}

static void
assert_panel (Fixture *fixture, QuoSidebarPanel panel)
{
  QuoSidebar *sidebar = QUO_SIDEBAR (get_sidebar (fixture));

  g_assert_cmpint (quo_sidebar_shown (sidebar), ==, panel);
  g_assert_true (gtk_widget_get_mapped (quo_sidebar_panel (sidebar, panel)));
}

static QuoPoint
locate_node (QuoDiagramView *view, guint node)
{
  QuoBox box;

  g_assert_true (quo_scene_get_id_bounds (quo_canvas_scene (quo_diagram_view_canvas (view)),
                                          quo_thing_id (QUO_THING_PARTICIPANT, node), &box));
  return (QuoPoint){ box.x + box.width / 2, box.y + box.height / 2 };
}

/* An @offset keeps two clicks from being a double click. */
static void
click_node (Fixture *fixture, guint node, double offset)
{
  QuoDiagramView *view = starter_view (fixture, "network");
  QuoPoint at = locate_node (view, node);

  hands_click_at (view, GDK_BUTTON_PRIMARY, at.x + offset, at.y);
}

static void
escape_returns_to_the_scenario (Fixture *fixture, gconstpointer data)
{
  resize_window (fixture, 1366, 768);
  assert_panel (fixture, QUO_SIDEBAR_SCENARIO);
  click_node (fixture, 1, 0);
  assert_panel (fixture, QUO_SIDEBAR_SELECTION);
  hands_press (fixture->window, "Escape");
  assert_panel (fixture, QUO_SIDEBAR_SCENARIO);
  g_assert_cmpuint (quo_document_selection (fixture->document), ==, 0);

  hands_press (fixture->window, "alt+3");
  assert_panel (fixture, QUO_SIDEBAR_ANSWER);
  hands_press (fixture->window, "Escape");
  assert_panel (fixture, QUO_SIDEBAR_SCENARIO);
  g_assert_true (QUO_IS_DIAGRAM_VIEW (gtk_window_get_focus (GTK_WINDOW (fixture->window))));
}

static void
a_selection_leads_back_to_the_answer (Fixture *fixture, gconstpointer data)
{
  resize_window (fixture, 1366, 768);
  hands_press (fixture->window, "alt+3");
  gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.select", "t",
                              quo_thing_id (QUO_THING_PARTICIPANT, 1));
  hands_rest (fixture->window);
  assert_panel (fixture, QUO_SIDEBAR_SELECTION);
  hands_click (hands_find (get_sidebar (fixture), "Answer"));
  assert_panel (fixture, QUO_SIDEBAR_ANSWER);
  hands_press (fixture->window, "Return");
  assert_panel (fixture, QUO_SIDEBAR_SCENARIO);
}

static void
a_wide_window_opens_it_only_on_request (Fixture *fixture, gconstpointer data)
{
  resize_window (fixture, 1366, 768);
  hands_press (fixture->window, "F9");
  click_node (fixture, 1, 0);
  g_assert_false (gtk_widget_get_visible (get_sidebar (fixture)));
  click_node (fixture, 1, 20);
  wait_until_idle (fixture->window);
  g_assert_false (gtk_widget_get_visible (get_sidebar (fixture)));
  hands_press (fixture->window, "F9");
  assert_panel (fixture, QUO_SIDEBAR_SELECTION);
  hands_press (fixture->window, "F9");

  /* An action that needs values asks for them in a popover. */
  gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.ask", "s", "{\"do\": \"write\"}");
  wait_until (hands_find (fixture->window, "More options") != NULL);
  g_assert_false (gtk_widget_get_visible (get_sidebar (fixture)));
  hands_send (fixture->window, "key Escape");

  /* The next file opens as the user has chosen. */
  starter_open (fixture, "raft");
  g_assert_false (gtk_widget_get_visible (get_sidebar (fixture)));
}

static void
a_small_window_opens_it_on_a_click_but_not_on_a_drag (Fixture *fixture, gconstpointer data)
{
  resize_window (fixture, 1024, 600);
  wait_while (gtk_widget_get_visible (get_sidebar (fixture)));

  QuoDiagramView *view = starter_view (fixture, "network");
  QuoPoint from = locate_node (view, 0);

  hands_drag (view, from.x, from.y, from.x + 60, from.y + 10);
  hands_release (view);
  g_assert_nonnull (quo_document_undo_name (fixture->document));
  g_assert_false (gtk_widget_get_visible (get_sidebar (fixture)));
  click_node (fixture, 1, 0);
  wait_until (gtk_widget_get_mapped (get_sidebar (fixture)));
  assert_panel (fixture, QUO_SIDEBAR_SELECTION);
}

static void
a_row_of_the_script_leaves_its_consequences_drawn (Fixture *fixture, gconstpointer data)
{
  starter_open (fixture, "quorum-store");

  QuoDiagramView *view = starter_view (fixture, "figure");

  click_label (fixture, "alice writes");
  assert_panel (fixture, QUO_SIDEBAR_SELECTION);

  g_autofree char *drawn = quo_scene_to_text (quo_canvas_scene (quo_diagram_view_canvas (view)));

  g_assert_nonnull (strstr (drawn, "read x → 1"));
}

/* The answer has selected the stale read already. */
static void
the_explained_operation_opens_on_a_click (Fixture *fixture, gconstpointer data)
{
  QuoBox box;

  resize_window (fixture, 1366, 768);
  show_page (fixture, &(Page){ .bundled = "course/stale-read", .action = "win.page::results" });
  assert_panel (fixture, QUO_SIDEBAR_ANSWER);
  wait_while (shows (find_widget (get_sidebar (fixture), QUO_TYPE_REMEDY_BLOCK), "…"));
  hands_rest (fixture->window);

  QuoDiagramView *view = quo_run_page_shown_view (fixture->window->page, NULL);

  g_assert_true (quo_scene_get_id_bounds (quo_canvas_scene (quo_diagram_view_canvas (view)),
                                          quo_document_selection (fixture->document), &box));
  hands_click_at (view, GDK_BUTTON_PRIMARY, box.x + box.width / 2, box.y + box.height / 2);
  assert_panel (fixture, QUO_SIDEBAR_SELECTION);
}

static void
a_drag_shows_no_outdated_result (Fixture *fixture, gconstpointer data)
{
  starter_open (fixture, "primary-backup");
  click_label (fixture, "Expectations");
  wait_until (shows (get_sidebar (fixture), "✓ holds"));
  quo_document_begin_preview (fixture->document);
  g_assert_false (shows (get_sidebar (fixture), "✓ holds"));
  quo_document_end_preview (fixture->document, NULL, NULL);
  wait_until (shows (get_sidebar (fixture), "✓ holds"));
}

static void
algorithm_and_learn_hide_it (Fixture *fixture, gconstpointer data)
{
  resize_window (fixture, 1366, 768);
  starter_view (fixture, "algorithm");
  g_assert_false (gtk_widget_get_mapped (get_sidebar (fixture)));
  hands_press (fixture->window, "Escape");
  g_assert_true (gtk_widget_get_mapped (get_sidebar (fixture)));
  hands_press (fixture->window, "F6");
  g_assert_false (gtk_widget_get_mapped (get_sidebar (fixture)));
  hands_press (fixture->window, "F4");
  assert_panel (fixture, QUO_SIDEBAR_SCENARIO);
}

static void
the_json_covers_the_canvas (Fixture *fixture, gconstpointer data)
{
  GtkWidget *pane = GTK_WIDGET (quo_run_page_pane (fixture->window->page, 0));

  resize_window (fixture, 1366, 768);
  hands_press (fixture->window, "F4 Return");
  g_assert_false (gtk_widget_get_mapped (pane));
  g_assert_true (GTK_IS_TEXT_VIEW (gtk_window_get_focus (GTK_WINDOW (fixture->window))));
  assert_panel (fixture, QUO_SIDEBAR_SCENARIO);
  hands_click (hands_find (get_sidebar (fixture), "Show Diagrams"));
  g_assert_true (gtk_widget_get_mapped (pane));
}

/* Drags the divider by @distance, and returns the width to its right. */
static int
drag_divider (Fixture *fixture, int distance)
{
  GtkWidget *paned = gtk_widget_get_parent (get_sidebar (fixture));
  int position = gtk_paned_get_position (GTK_PANED (paned));

  hands_drag (paned, position, 15, position + distance, 15);
  hands_release (paned);
  return gtk_widget_get_width (paned) - gtk_paned_get_position (GTK_PANED (paned));
}

static void
its_width_is_kept_and_has_a_minimum (Fixture *fixture, gconstpointer data)
{
  resize_window (fixture, 1366, 768);
  g_assert_cmpint (gtk_widget_get_width (get_sidebar (fixture)), ==, 299);

  int width = drag_divider (fixture, -60);

  /* GTK counts from the edge of the handle. */
  g_assert_cmpint (ABS (width - 360), <, 10);
  tear_down (fixture, NULL);
  set_up (fixture, NULL);
  resize_window (fixture, 1300, 768);
  g_assert_cmpint (gtk_widget_get_width (get_sidebar (fixture)), ==, width - 1);

  /* A hidden divider cannot be dragged. */
  hands_press (fixture->window, "F9");
  g_assert_cmpint (drag_divider (fixture, -60), ==, width);
  hands_press (fixture->window, "F9");
  g_assert_cmpint (drag_divider (fixture, 350), ==, 300);
}

static void
it_leaves_room_for_the_canvas_and_for_tiling (Fixture *fixture, gconstpointer data)
{
  int least = 0;

  resize_window (fixture, 1366, 768);
  gtk_widget_measure (GTK_WIDGET (fixture->window->page), GTK_ORIENTATION_HORIZONTAL, -1, &least,
                      NULL, NULL, NULL);
  g_assert_cmpint (least, <=, 683);
  g_assert_cmpint (drag_divider (fixture, -1000), <, 1000);
  g_settings_set_int (quo_settings_get_default (), "inspector-width", 300);
}

static void
action_and_settings_lead_to_it (Fixture *fixture, gconstpointer data)
{
  GSettings *settings = quo_settings_get_default ();

  resize_window (fixture, 1366, 768);
  for (guint i = 0; i < 2; i++)
    {
      do_action (fixture, "win.sidebar");
      g_assert_cmpint (gtk_widget_get_visible (get_sidebar (fixture)), ==, i % 2);
      g_assert_cmpint (g_settings_get_boolean (settings, "side-panel-visible"), ==, i % 2);
    }
  do_action (fixture, "win.sidebar");
  g_settings_set_int (settings, "sidebar-width", 340);
  g_settings_set_boolean (settings, "side-panel-visible", TRUE);
  open_sentinel_recording (fixture->window);
  hands_rest (fixture->window);
  assert_panel (fixture, QUO_SIDEBAR_IMPORT);
  g_assert_cmpint (gtk_widget_get_width (get_sidebar (fixture)), ==, 339);
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "escape-returns-to-the-scenario", escape_returns_to_the_scenario },
    { "a-selection-leads-back-to-the-answer", a_selection_leads_back_to_the_answer },
    { "a-wide-window-opens-it-only-on-request", a_wide_window_opens_it_only_on_request },
    { "a-small-window-opens-it-on-a-click-but-not-on-a-drag",
      a_small_window_opens_it_on_a_click_but_not_on_a_drag },
    { "a-row-of-the-script-leaves-its-consequences-drawn",
      a_row_of_the_script_leaves_its_consequences_drawn },
    { "the-explained-operation-opens-on-a-click", the_explained_operation_opens_on_a_click },
    { "a-drag-shows-no-outdated-result", a_drag_shows_no_outdated_result },
    { "algorithm-and-learn-hide-it", algorithm_and_learn_hide_it },
    { "the-json-covers-the-canvas", the_json_covers_the_canvas },
    { "its-width-is-kept-and-has-a-minimum", its_width_is_kept_and_has_a_minimum },
    { "it-leaves-room-for-the-canvas-and-for-tiling",
      it_leaves_room_for_the_canvas_and_for_tiling },
    { "action-and-settings-lead-to-it", action_and_settings_lead_to_it },
  };

  if (!has_xdotool ())
    return 0;
  return run_claims (argc, argv, "/ui/window/sidebar-frame/", claims, G_N_ELEMENTS (claims));
}
