/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The frame of Investigate: its actions, and the room that the diagrams get. */

#include "document/kept-runs.h"
#include "window/results/verdict-bar.h"

#include <glib/gi18n-lib.h>
#include <locale.h>

#include "pages.h"

#define MS QUO_MILLISECOND

static QuoDiagramView *
view_at (Fixture *fixture, guint side)
{
  return quo_pane_diagram_view (quo_run_page_pane (quo_window_page (fixture->window), side));
}

static void
investigate (Fixture *fixture, const char *bundled)
{
  show_page (fixture, &(Page){ .bundled = bundled, .action = "win.page::simulation" });
}

static void
an_untitled_file_is_named_once (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = write_file (
    fixture, "untitled.quorate.json",
    "{\"quorate\": 1, \"protocol\": \"raft\", \"nodes\": [\"A\"], \"until\": \"1s\"}");

  open_paused (fixture, file);
  g_assert_cmpstr (gtk_label_get_text (fixture->window->title_label), ==, "untitled.quorate.json");
  g_assert_false (gtk_widget_get_visible (GTK_WIDGET (fixture->window->subtitle_label)));
}

static void
diagrams_get_65_percent_beside_the_sidebar (Fixture *fixture, gconstpointer data)
{
  static const char *const names[] = {
    "raft-stale-read", "presets/postgresql",  "experiments/postgresql-async-standby",
    "raft-playground", "task-block-a-commit",
  };

  resize_window (fixture, 1366, 768);
  g_assert_cmpstr (gtk_label_get_text (fixture->window->subtitle_label), ==, "three.quorate.json");
  for (guint n = 0; n < G_N_ELEMENTS (names); n++)
    {
      int area = 0;

      investigate (fixture, names[n]);
      for (guint i = 0; i < 2; i++)
        {
          GtkWidget *view = GTK_WIDGET (view_at (fixture, i));

          if (gtk_widget_get_mapped (view))
            area += gtk_widget_get_width (view) * gtk_widget_get_height (view);
        }
      g_test_message ("%s: diagrams get %.1f %%", names[n], 100.0 * area / (1066 * 768));
      g_assert_cmpint (area, >=, 1066 * 768 * 65 / 100);
    }
}

static void
assert_time_in_sight (Fixture *fixture, QuoDiagramView *widget)
{
  QuoDiagram *diagram = quo_canvas_diagram (quo_diagram_view_canvas (widget));
  const QuoView *view = quo_canvas_view (quo_diagram_view_canvas (widget));
  QuoStrip strip;

  g_assert_true (gtk_widget_get_mapped (GTK_WIDGET (widget)));
  g_assert_true (
    quo_diagram_strip (diagram, view, quo_document_time (fixture->document), 0, &strip));

  double place = strip.from - (strip.is_sideways ? view->viewport.x : view->viewport.y);

  g_assert_cmpfloat (place, >=, 0);
  g_assert_cmpfloat (place, <=, strip.is_sideways ? view->viewport.width : view->viewport.height);
}

static void
views_keep_the_time_in_sight (Fixture *fixture, gconstpointer data)
{
  static const char *const views[] = { "space-time", "sequence" };
  static const char *const detours[] = { "results", "cluster" };
  g_autoptr (QuoKeptRuns) runs = quo_kept_runs_of (fixture->document);
  QuoPane *pane = quo_run_page_pane (quo_window_page (fixture->window), 1);

  resize_window (fixture, 1366, 768);
  investigate (fixture, "raft-stale-read");
  do_action (fixture, "win.reseed");
  quo_document_wait_for_verdicts (fixture->document);
  for (guint i = 0; i < G_N_ELEMENTS (views); i++)
    {
      quo_pane_set_view (pane, views[i]);
      for (guint k = 0; k < G_N_ELEMENTS (detours); k++)
        {
          quo_document_set_time (fixture->document, quo_document_end (fixture->document) * 4 / 5);
          go_to_page (fixture, detours[k]);
          resize_window (fixture, 1366, k == 0 ? 600 : 768);
          go_to_page (fixture, "simulation");
          hands_rest (pane);
          assert_time_in_sight (fixture, view_at (fixture, 1));
        }
    }
  go_to_page (fixture, "results");
  quo_document_set_time (fixture->document, quo_document_end (fixture->document) * 4 / 5);
  quo_kept_runs_compare (runs, 0);
  hands_rest (pane);
  assert_time_in_sight (fixture, view_at (fixture, 0));
  assert_time_in_sight (fixture, view_at (fixture, 1));
}

static void
the_pane_menu_zooms_and_unfolds (Fixture *fixture, gconstpointer data)
{
  GtkWidget *pane = GTK_WIDGET (quo_run_page_pane (quo_window_page (fixture->window), 1));
  const QuoView *view = quo_canvas_view (quo_diagram_view_canvas (view_at (fixture, 1)));
  double zoom = view->viewport.zoom;

  hands_click (gtk_widget_get_last_child (gtk_widget_get_first_child (pane)));
  hands_click (hands_find (pane, "Zoom In"));
  g_assert_cmpfloat (view->viewport.zoom, >, zoom);
  hands_click (gtk_widget_get_last_child (gtk_widget_get_first_child (pane)));
  hands_click (hands_find (pane, "Collapse Routine Messages"));
  g_assert_cmpint (view->content.lowest, ==, QUO_LEVEL_ROUTINE);
}

/* Newer C libraries translate nothing under C.UTF-8, so it gets another name. */
static void
speak (Fixture *fixture, const char *language)
{
  g_autofree char *name = g_strconcat (language, ".UTF-8", NULL);
  g_autoptr (GFile) locale = g_file_new_build_filename (fixture->folder, name, NULL);

  g_file_make_symbolic_link (locale, "/usr/lib/locale/C.utf8", NULL, NULL);
  g_setenv ("LOCPATH", fixture->folder, TRUE);
  (void) setlocale (LC_MESSAGES, name); /* NOLINT(concurrency-mt-unsafe): GLib has no other way */
  g_unsetenv ("LOCPATH");
  bindtextdomain (GETTEXT_PACKAGE, g_getenv ("QUORATE_LOCALE_DIR"));
  bind_textdomain_codeset (GETTEXT_PACKAGE, "UTF-8");
  gtk_widget_set_default_direction (language[0] == 'a' ? GTK_TEXT_DIR_RTL : GTK_TEXT_DIR_LTR);
  tear_down (fixture, NULL);
  set_up (fixture, NULL);
}

static void
list_wide (GtkWidget *widget, int room)
{
  int width = 0;

  gtk_widget_measure (widget, GTK_ORIENTATION_HORIZONTAL, -1, &width, NULL, NULL, NULL);
  if (width <= room)
    return;
  g_test_message ("%s needs %d px", G_OBJECT_TYPE_NAME (widget), width);
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    list_wide (child, room);
}

static void
assert_within (GtkWidget *widget, const int size[2])
{
  graphene_rect_t box;

  list_wide (GTK_WIDGET (gtk_widget_get_root (widget)), size[0]);
  g_assert_true (gtk_widget_get_mapped (widget));
  g_assert_true (
    gtk_widget_compute_bounds (widget, GTK_WIDGET (gtk_widget_get_root (widget)), &box));
  g_assert_cmpfloat (box.origin.x, >=, 0);
  g_assert_cmpfloat (box.origin.x + box.size.width, <=, size[0]);
  g_assert_cmpfloat (box.origin.y + box.size.height, <=, size[1]);
}

static gboolean
is_shortened (GtkWidget *widget)
{
  return GTK_IS_LABEL (widget) && gtk_widget_get_ancestor (widget, GTK_TYPE_BUTTON) != NULL
         && pango_layout_is_ellipsized (gtk_label_get_layout (GTK_LABEL (widget)));
}

static gboolean
is_start_item (GtkWidget *widget)
{
  return gtk_widget_get_mapped (widget) && gtk_widget_has_css_class (widget, "start-item");
}

static gboolean
is_card_title (GtkWidget *widget)
{
  return gtk_widget_get_mapped (widget) && gtk_widget_has_css_class (widget, "card-title");
}

/* The page may scroll down, but not sideways. */
static void
assert_items_fit (Fixture *fixture, int width)
{
  g_autoptr (GPtrArray) items = g_ptr_array_new_with_free_func (g_object_unref);

  hands_rest (fixture->window);
  collect_widgets (GTK_WIDGET (fixture->window), is_start_item, items);
  g_assert_cmpuint (items->len, >, 10);
  for (guint i = 0; i < items->len; i++)
    assert_within (items->pdata[i], (int[]){ width, G_MAXINT });
}

static void
check_small_start_page (Fixture *fixture, int width)
{
  g_autoptr (GPtrArray) titles = g_ptr_array_new_with_free_func (g_object_unref);

  show_page (fixture, &(Page){ .action = "win.start" });
  assert_items_fit (fixture, width);

  GtkListBox *index
    = GTK_LIST_BOX (find_widget (GTK_WIDGET (fixture->window->start_page), GTK_TYPE_LIST_BOX));

  /* The incidents, which have variants. */
  gtk_list_box_select_row (index, gtk_list_box_get_row_at_index (index, 8));
  assert_items_fit (fixture, width);
  collect_widgets (GTK_WIDGET (fixture->window), is_card_title, titles);
  g_assert_cmpuint (titles->len, >, 10);
  for (guint i = 0; i < titles->len; i++)
    g_assert_cmpint (gtk_widget_get_width (titles->pdata[i]), >=, 150);
}

static void
check_small_window (Fixture *fixture, const int size[2])
{
  static const char *const names[] = { "cluster", "results", "simulation" };

  show_page (fixture, &(Page){ .action = "win.start" });
  tear_down (fixture, NULL);
  g_settings_set_int (quo_settings_get_default (), "window-width", size[0]);
  g_settings_set_int (quo_settings_get_default (), "window-height", size[1]);
  set_up (fixture, NULL);

  QuoWindow *window = fixture->window;
  QuoTimelineBar *bar = quo_run_page_transport (window->page);
  QuoScrubber *line = quo_timeline_bar_scrubber (bar);

  resize_window (fixture, size[0], size[1]);
  check_small_start_page (fixture, size[0]);

  g_autoptr (GFile) bundled = quo_bundled_file ("raft-stale-read");

  g_assert_true (quo_window_open (window, bundled));
  quo_document_wait_for_verdicts (fixture->document);
  gtk_widget_activate_action (GTK_WIDGET (window), "win.layout", "s", "investigate");
  quo_document_wait_for_verdicts (fixture->document);
  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    {
      g_test_message ("%s at %d x %d", names[i], size[0], size[1]);
      go_to_page (fixture, names[i]);
      hands_rest (window);
      assert_within (gtk_window_get_child (GTK_WINDOW (window)), size);
      assert_within (window->sidebar_button, size);
      assert_within (GTK_WIDGET (quo_run_page_sidebar (window->page)), size);
      assert_within (find_widget (GTK_WIDGET (window), QUO_TYPE_VERDICT_BAR), size);
    }

  g_autoptr (GPtrArray) shortened = g_ptr_array_new_with_free_func (g_object_unref);

  collect_widgets (gtk_window_get_titlebar (GTK_WINDOW (window)), is_shortened, shortened);
  g_assert_cmpuint (shortened->len, ==, 0);
  assert_within (GTK_WIDGET (bar), size);
  g_assert_cmpint (gtk_widget_get_mapped (GTK_WIDGET (view_at (fixture, 0))), !=,
                   gtk_widget_get_mapped (GTK_WIDGET (view_at (fixture, 1))));
  /* The diagrams' time runs to the right in every language. */
  g_assert_cmpfloat (quo_scrubber_x_at (line, 0), <, quo_scrubber_x_at (line, 100 * MS));
}

/* Criticals are fatal, so this also shows that Arabic logs none. */
static void
small_windows_keep_the_essentials (Fixture *fixture, gconstpointer language)
{
  static const int sizes[][2] = { { 1024, 600 }, { 683, 768 } };

  speak (fixture, language);
  if (g_str_equal (g_dgettext (GETTEXT_PACKAGE, "Undo"), "Undo"))
    g_test_skip ("there is no catalog or no locale for it");
  else
    for (guint i = 0; i < G_N_ELEMENTS (sizes); i++)
      check_small_window (fixture, sizes[i]);
  g_settings_set_int (quo_settings_get_default (), "window-width", 1366);
  speak (fixture, "C");
}

static void
german_fits_small_windows (Fixture *fixture, gconstpointer data)
{
  small_windows_keep_the_essentials (fixture, "de_DE");
}

static void
arabic_fits_small_windows (Fixture *fixture, gconstpointer data)
{
  small_windows_keep_the_essentials (fixture, "ar_EG");
}

static void
the_shortcuts_fit_a_small_screen (Fixture *fixture, gconstpointer data)
{
  do_action (fixture, "win.show-help-overlay");

  GtkWidget *overlay = GTK_WIDGET (
    gtk_application_window_get_help_overlay (GTK_APPLICATION_WINDOW (fixture->window)));

  hands_rest (overlay);
  g_assert_cmpint (gtk_widget_get_width (overlay), <=, 1024);
  g_assert_cmpint (gtk_widget_get_height (overlay), <=, 600);
  gtk_window_close (GTK_WINDOW (overlay));
}

static void
every_page_has_the_verdict (Fixture *fixture, gconstpointer data)
{
  /* What is asked for, and what is shown. */
  static const char *const visits[][2] = {
    { "cluster", "simulation" }, { "results", "results" },    { "simulation", "simulation" },
    { "results", "results" },    { "cluster", "simulation" },
  };
  GtkWidget *window = GTK_WIDGET (fixture->window);

  for (guint i = 0; i < G_N_ELEMENTS (visits); i++)
    {
      gtk_widget_activate_action (window, "win.page", "s", visits[i][0]);
      wait_until_idle (fixture->window);

      g_autoptr (GVariant) page = g_action_group_get_action_state (G_ACTION_GROUP (window), "page");
      QuoSidebarPanel panel = quo_sidebar_shown (quo_run_page_sidebar (fixture->window->page));

      g_assert_cmpstr (g_variant_get_string (page, NULL), ==, visits[i][1]);
      g_assert_true (gtk_widget_get_mapped (find_widget (window, QUO_TYPE_VERDICT_BAR)));
      g_assert_cmpint (panel == QUO_SIDEBAR_ANSWER, ==, g_str_equal (visits[i][1], "results"));
    }
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "diagrams-get-65-percent-beside-the-sidebar", diagrams_get_65_percent_beside_the_sidebar },
    { "an-untitled-file-is-named-once", an_untitled_file_is_named_once },
    { "every-page-has-the-verdict", every_page_has_the_verdict },
    { "views-keep-the-time-in-sight", views_keep_the_time_in_sight },
    { "the-pane-menu-zooms-and-unfolds", the_pane_menu_zooms_and_unfolds },
    { "the-shortcuts-fit-a-small-screen", the_shortcuts_fit_a_small_screen },
    { "german-fits-small-windows", german_fits_small_windows },
    { "arabic-fits-small-windows", arabic_fits_small_windows },
  };

  if (!has_xdotool ())
    return 0;
  return run_claims (argc, argv, "/ui/window/frame/", claims, G_N_ELEMENTS (claims));
}
