/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Export and Copy Image give the scene that is on screen, without its controls. */

#include "canvas/excerpt.h"
#include "canvas/parts.h"
#include "common/generated.h"
#include "diagram/pages/registry.h"
#include "document/kept-runs.h"
#include "run/algorithm/bugs.h"
#include "window/learn/lesson-pane.h"
#include "window/window-private.h"

#include "capture-check.h"
#include "export.h"
#include "fixture.h"

enum
{
  DEJAVU,
  CANTARELL,
  N_FONTS
};

static const char *const fonts[N_FONTS] = { "DejaVu Sans", "Cantarell" };

/* A view keeps the font that it was created with. All cases share one window for each font. */
static Fixture fixtures[N_FONTS];
static guint n_fonts;

static QuoPane *
pane_at (Fixture *fixture, guint side)
{
  return quo_run_page_pane (quo_window_page (fixture->window), side);
}

static void
open_file (Fixture *fixture, GFile *file, const char *page)
{
  g_assert_true (quo_window_open (fixture->window, file));
  g_object_unref (file);
  quo_document_wait_for_verdicts (fixture->document);
  if (page != NULL)
    go_to_page (fixture, page);
  quo_player_pause (fixture->window->player);
  wait_until_idle (fixture->window);
}

static GFile *
bundled (const char *name)
{
  return g_file_new_build_filename (g_getenv ("QUORATE_DATA_DIR"), "scenarios", name, NULL);
}

static gpointer
find_mapped (gpointer root, GType type)
{
  gpointer found = G_TYPE_CHECK_INSTANCE_TYPE (root, type) ? root : NULL;

  for (GtkWidget *child = gtk_widget_get_first_child (root); child != NULL && found == NULL;
       child = gtk_widget_get_next_sibling (child))
    if (gtk_widget_get_mapped (child))
      found = find_mapped (child, type);
  return found;
}

static GBytes *
export_view (Fixture *fixture, QuoDiagramView *view, QuoExportFormat format, double scale)
{
  QuoPictureChoice choice
    = { .format = format, .scale = scale, .theme = QUO_THEME_DARK, .has_selection = TRUE };

  return export_picture (fixture->document, view, &choice, NULL);
}

static GtkWidget *
open_dialog (Fixture *fixture, const char *target)
{
  GtkWidget *dialog = NULL;

  gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.export", "s", target);

  g_autoptr (GList) windows = gtk_window_list_toplevels ();

  for (GList *l = windows; l != NULL; l = l->next)
    if (QUO_IS_EXPORT_DIALOG (l->data) && gtk_widget_get_visible (l->data))
      dialog = l->data;
  return dialog;
}

static GBytes *
save (Fixture *fixture, GtkWidget *opened, const char *name)
{
  g_autoptr (GFile) file = g_file_new_build_filename (fixture->folder, name, NULL);
  g_autoptr (GtkWidget) dialog = g_object_ref (opened);

  g_object_set (gtk_widget_get_template_child (dialog, QUO_TYPE_EXPORT_DIALOG, "theme"), "selected",
                QUO_THEME_DARK, NULL);
  /* The banner that confirms an export would resize the views. */
  gtk_window_set_transient_for (GTK_WINDOW (dialog), NULL);
  quo_export_dialog_save (QUO_EXPORT_DIALOG (dialog), g_file_peek_path (file));
  wait_while (gtk_widget_get_visible (dialog));
  return g_file_load_bytes (file, NULL, NULL, NULL);
}

static gboolean
is_scrollable (GtkAdjustment *bar)
{
  return gtk_adjustment_get_upper (bar) > gtk_adjustment_get_page_size (bar);
}

static char *
find_notice (QuoDiagramView *view)
{
  return quo_scenario_bug_notice (
    quo_document_scenario (quo_canvas_document (quo_diagram_view_canvas (view))));
}

/* Checks the scene that Copy Image paints. */
static void
check_scene (Fixture *fixture, QuoDiagramView *view, const char *name)
{
  g_autofree char *notice = find_notice (view);
  g_autoptr (QuoScene) picture = quo_window_draw_in_use (fixture->window);

  quo_canvas_edit_view (quo_diagram_view_canvas (view))->interaction.hovered = 0;
  quo_canvas_invalidate (quo_diagram_view_canvas (view));
  check_same_items (name, quo_canvas_scene (quo_diagram_view_canvas (view)), picture, notice);
  check_text_boxes (name, quo_canvas_scene (quo_diagram_view_canvas (view)),
                    is_scrollable (gtk_scrollable_get_hadjustment (GTK_SCROLLABLE (view))));
}

static void
check_files (Fixture *fixture, QuoDiagramView *view, const char *name)
{
  g_autofree char *notice = find_notice (view);
  g_autoptr (GBytes) svg = export_view (fixture, view, QUO_EXPORT_SVG, 1);

  check_same_texts (name, quo_canvas_scene (quo_diagram_view_canvas (view)), svg, notice);

  g_autoptr (GBytes) png = export_view (fixture, view, QUO_EXPORT_PNG, 1);
  g_autoptr (GdkTexture) texture = gdk_texture_new_from_bytes (png, NULL);

  check_same_pixels (name, GTK_WIDGET (view), texture, notice);
}

/* Checks the dialog's default picture, and the clipboard. */
static void
check_place (Fixture *fixture, QuoDiagramView *view, const char *target)
{
  gtk_widget_grab_focus (GTK_WIDGET (view));
  wait_until_idle (fixture->window);

  g_autofree char *notice = find_notice (view);
  g_autoptr (GBytes) png = save (fixture, open_dialog (fixture, target), "view.png");
  g_autoptr (GdkTexture) texture = gdk_texture_new_from_bytes (png, NULL);

  check_scene (fixture, view, target);
  check_same_pixels (target, GTK_WIDGET (view), texture, notice);
}

static guint64
pick_thing (QuoDiagramView *view, GRand *rand)
{
  QuoScene *scene = quo_canvas_scene (quo_diagram_view_canvas (view));
  guint n = quo_scene_get_n_items (scene);
  guint64 id = n > 0 ? quo_scene_get_id (scene, g_rand_int (rand) % n) : 0;

  return quo_thing_is_button (id) ? 0 : id;
}

static void
explore (Fixture *fixture, QuoDiagramView *view, double zoom, GRand *rand)
{
  quo_document_select (fixture->document, pick_thing (view, rand));
  quo_canvas_zoom_by (quo_diagram_view_canvas (view), zoom);
  for (guint i = 0; i < 2; i++)
    {
      GtkAdjustment *bar = (i == 0 ? gtk_scrollable_get_hadjustment
                                   : gtk_scrollable_get_vadjustment) (GTK_SCROLLABLE (view));

      gtk_adjustment_set_value (bar, g_rand_double (rand)
                                       * (gtk_adjustment_get_upper (bar)
                                          - gtk_adjustment_get_page_size (bar)));
    }
  quo_canvas_edit_view (quo_diagram_view_canvas (view))->interaction.hovered
    = pick_thing (view, rand);
}

/* Painting is slow, so only one of the views is also compared as files. */
static void
check_views (guint font, guint seed)
{
  static const char *const states[] = { "fitted", "zoomed out", "zoomed in" };
  Fixture *fixture = &fixtures[font];
  QuoPane *pane = NULL;
  QuoDiagramView *view = NULL;
  g_autoptr (GRand) rand = g_rand_new_with_seed (seed);
  g_autoptr (GPtrArray) ids = g_ptr_array_new ();

  for (guint i = 0; quo_diagram_pane_class (i) != NULL; i++)
    if (quo_diagram_pane_class (i)->is_offered (quo_document_run (fixture->document)))
      g_ptr_array_add (ids, (gpointer) quo_diagram_pane_class (i)->id);
  g_assert (ids->len > 0);
  for (guint i = 0; i < ids->len; i++)
    {
      const char *id = ids->pdata[(seed + i) % ids->len];
      gboolean is_beside = seed % 2 == 1 || g_str_equal (id, "algorithm");
      const char *other = g_str_equal (id, "network") ? "sequence" : "network";

      show_views (fixture->window, is_beside ? other : id, is_beside ? id : NULL);
      pane = pane_at (fixture, is_beside ? 1 : 0);
      view = quo_pane_diagram_view (pane);
      gtk_widget_grab_focus (GTK_WIDGET (view));
      quo_document_select (fixture->document, 0);
      quo_document_set_time (fixture->document, quo_document_end (fixture->document) / 100
                                                  * g_rand_int_range (rand, 1, 101));
      quo_canvas_fit (quo_diagram_view_canvas (view));
      for (guint k = 0; k < G_N_ELEMENTS (states); k++)
        {
          g_autofree char *name = g_strdup_printf ("%u %s %s %s", seed, fonts[font], id, states[k]);

          if (k > 0)
            explore (fixture, view, g_rand_double_range (rand, 0.5, 0.9) * (k == 1 ? 1 : 4), rand);
          check_scene (fixture, view, name);
        }
    }
  wait_until (quo_unfolding_is_idle (quo_canvas_unfolding (quo_diagram_view_canvas (view))));
  wait_until_idle (fixture->window);
  check_files (fixture, view, quo_pane_view (pane));
}

static void
every_view_is_captured (guint seed, const char *scenario)
{
  static const int sizes[][2] = { { 1366, 768 }, { 1200, 600 } };
  const int *size = sizes[seed / 2 % 2];
  g_autofree char *name = g_strdup_printf ("%u.quorate.json", seed);

  for (guint font = 0; font < MIN (n_fonts, N_FONTS); font++)
    {
      gtk_window_set_default_size (GTK_WINDOW (fixtures[font].window), size[0], size[1]);
      open_file (&fixtures[font], write_file (&fixtures[font], name, scenario), "simulation");
      check_views (font, seed);
    }
}

static void
fonts_differ (void)
{
  double widths[N_FONTS];

  if (n_fonts < N_FONTS)
    {
      g_test_skip ("Cantarell is not installed");
      return;
    }
  for (guint i = 0; i < N_FONTS; i++)
    widths[i]
      = quo_metrics_get_width (quo_canvas_metrics (quo_pane_canvas (pane_at (&fixtures[i], 0))),
                               QUO_FONT_BODY, 0, "follower");
  g_assert_cmpfloat (widths[CANTARELL], <, widths[DEJAVU]);
}

/* This scenario has a workload and no narration. */
static QuoDiagramView *
open_workload (Fixture *fixture)
{
  gtk_window_set_default_size (GTK_WINDOW (fixture->window), 1366, 768);
  open_file (fixture,
             g_file_new_for_path (
               g_test_get_filename (G_TEST_DIST, "ui/window/clusters/one-site.quorate.json", NULL)),
             "simulation");
  show_views (fixture->window, "network", "sequence");
  quo_canvas_fit (quo_pane_canvas (pane_at (fixture, 1)));
  quo_document_set_time (fixture->document, quo_document_end (fixture->document) / 2);
  wait_until_idle (fixture->window);
  g_assert_cmpfloat (quo_canvas_view (quo_pane_canvas (pane_at (fixture, 1)))->viewport.y, >, 500);
  return quo_pane_diagram_view (pane_at (fixture, 1));
}

static void
each_page_gives_its_own_view (gconstpointer data)
{
  Fixture *fixture = (Fixture *) data;
  QuoDiagramView *network = quo_pane_diagram_view (pane_at (fixture, 0));
  guint64 node = quo_thing_id (QUO_THING_PARTICIPANT, 1);

  check_place (fixture, open_workload (fixture), "right");
  quo_document_select (fixture->document, node);
  g_assert_true (quo_canvas_drag_to (quo_diagram_view_canvas (network), node, 120, 120));
  check_place (fixture, network, "left");
  go_to_page (fixture, "cluster");
  check_place (fixture, find_mapped (fixture->window, QUO_TYPE_DIAGRAM_VIEW), "left");
  go_to_page (fixture, "results");
  check_place (fixture, find_mapped (fixture->window, QUO_TYPE_DIAGRAM_VIEW), "right");
}

static void
choosing_the_other_pane_captures_it (gconstpointer data)
{
  Fixture *fixture = (Fixture *) data;
  QuoDiagramView *view = open_workload (fixture);
  GtkWidget *dialog = open_dialog (fixture, "left");
  gpointer source = gtk_widget_get_template_child (dialog, QUO_TYPE_EXPORT_DIALOG, "source");

  gtk_drop_down_set_selected (source, gtk_drop_down_get_selected (source) + 1);

  g_autoptr (GBytes) svg = save (fixture, dialog, "other.svg");

  check_same_texts ("sequence", quo_canvas_scene (quo_diagram_view_canvas (view)), svg, NULL);
  g_assert_nonnull (
    g_strstr_len (g_bytes_get_data (svg, NULL), (gssize) g_bytes_get_size (svg),
                  n_fonts == N_FONTS ? "font-family:'Cantarell'" : "font-family:DejaVu"));
}

static void
hiding_a_part_keeps_the_period (gconstpointer data)
{
  Fixture *fixture = (Fixture *) data;
  QuoDiagramView *view = open_workload (fixture);
  QuoPictureChoice choice = { .format = QUO_EXPORT_SVG, .figure.hidden = QUO_FIGURE_COUNTS };
  g_autoptr (GBytes) svg = export_picture (fixture->document, view, &choice, NULL);
  g_autofree char *text = g_strndup (g_bytes_get_data (svg, NULL), g_bytes_get_size (svg));
  QuoScene *screen = quo_canvas_scene (quo_diagram_view_canvas (view));
  guint n = 0;

  g_assert_null (strstr (text, "routine message"));
  for (guint i = 0; i < quo_scene_get_n_items (screen); i++)
    {
      QuoBox box = quo_scene_get_bounds (screen, i);

      if (g_str_has_suffix (quo_scene_get_text (screen, i), " s") && box.x < 60 && box.y > 150
          && box.y < 350)
        n += strstr (text, quo_scene_get_text (screen, i)) != NULL;
    }
  g_assert_cmpuint (n, >=, 2);
}

/* Eight nodes are too many for cells, so their clocks are long texts. */
static void
long_stamps_stay_in_view (gconstpointer data)
{
  g_autofree char *json
    = g_strdup ("{'quorate': 1, 'protocol': 'vector-clocks', 'until': '1s',"
                " 'nodes': ['payments-db-eu-west-1a-1', 'B', 'C', 'D', 'E', 'F', 'G', 'H'],"
                " 'script': [{'at': '0s', 'do': 'local', 'node': 'payments-db-eu-west-1a-1'}]}");
  Fixture *fixture = (Fixture *) data;

  open_file (fixture, write_file (fixture, "stamps.quorate.json", g_strdelimit (json, "'", '"')),
             "simulation");
  show_views (fixture->window, "network", "space-time");
  check_text_boxes ("stamps", quo_canvas_scene (quo_pane_canvas (pane_at (fixture, 1))), FALSE);
}

static void
comparison_keeps_its_marks (gconstpointer data)
{
  Fixture *fixture = (Fixture *) data;
  g_autoptr (QuoKeptRuns) runs = quo_kept_runs_of (fixture->document);

  open_file (fixture, bundled ("raft-stale-read.quorate.json"), "simulation");
  do_action (fixture, "win.reseed");
  quo_document_wait_for_verdicts (fixture->document);
  quo_kept_runs_compare (runs, 0);
  wait_until (quo_canvas_is_fixed (quo_pane_canvas (pane_at (fixture, 1))));
  check_place (fixture, quo_pane_diagram_view (pane_at (fixture, 0)), "left");
  check_place (fixture, quo_pane_diagram_view (pane_at (fixture, 1)), "right");
  go_to_page (fixture, "results");
  do_action (fixture, "win.undo");
}

static void
playground_and_imports_are_captured (gconstpointer data)
{
  Fixture *fixture = (Fixture *) data;

  open_file (fixture, bundled ("raft-playground.quorate.json"), NULL);
  quo_document_set_time (fixture->document, quo_document_end (fixture->document) / 2);
  check_place (fixture, find_mapped (fixture->window, QUO_TYPE_DIAGRAM_VIEW), "left");
  open_file (
    fixture,
    write_file (fixture, "history.txt",
                "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n1 :ok :read 7\n"),
    NULL);
  check_place (fixture, find_mapped (fixture->window, QUO_TYPE_DIAGRAM_VIEW), "active");
  open_file (fixture, write_file (fixture, "hello.mmd", "sequenceDiagram\nA->>B: hello\n"), NULL);
  check_place (fixture, find_mapped (fixture->window, QUO_TYPE_DIAGRAM_VIEW), "active");
}

static void
lesson_and_presentation_are_captured (gconstpointer data)
{
  Fixture *fixture = (Fixture *) data;
  double scale = 1;

  open_file (fixture, bundled ("course/stale-read.quorate.json"), NULL);
  do_action (fixture, "win.story-next");

  g_autoptr (GBytes) step = save (fixture, open_dialog (fixture, "active"), "step.svg");
  g_autoptr (QuoScene) copied = quo_window_draw_in_use (fixture->window);
  QuoScene *screen
    = quo_lesson_pane_scene (find_mapped (fixture->window, QUO_TYPE_LESSON_PANE), NULL);

  check_same_items ("lesson", screen, copied, NULL);
  check_same_texts ("lesson", screen, step, NULL);
  open_workload (fixture);
  do_action (fixture, "win.present");
  wait_until_idle (fixture->window);

  g_autoptr (GBytes) slide = save (fixture, open_dialog (fixture, "active"), "slide.svg");

  check_same_texts ("presentation",
                    quo_stage_scene (find_mapped (fixture->window, QUO_TYPE_STAGE), &scale), slide,
                    NULL);
  do_action (fixture, "win.present");
}

/* A light export has a white background, unlike the screen, so the windows are dark. */
static void
open_windows (void)
{
  GSettings *settings = quo_settings_get_default ();

  g_settings_set_string (settings, "motion", "reduced");
  g_settings_set_string (settings, "theme", "dark");
  g_settings_set_double (settings, "export-scale", 1);
  n_fonts
    = pango_font_map_get_family (pango_cairo_font_map_get_default (), fonts[CANTARELL]) != NULL
        ? N_FONTS
        : 1;
  for (guint i = 0; i < MIN (n_fonts, N_FONTS); i++)
    {
      g_autofree char *font = g_strconcat (fonts[i], " 10", NULL);

      g_object_set (gtk_settings_get_default (), "gtk-font-name", font, NULL);
      set_up (&fixtures[i], NULL);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  if (!gtk_init_check ())
    {
      g_print ("1..0 # SKIP there is no display\n");
      return 0;
    }
  application = quo_application_new (FALSE);
  g_assert_true (g_application_register (G_APPLICATION (application), NULL, NULL));
  open_windows ();

  Fixture *last = &fixtures[n_fonts - 1];

  generated_add_saved ("/ui/window/capture/label-at-a-partition", "24000054",
                       every_view_is_captured);
  generated_add_cases ("/ui/window/capture/every-view", 4, 42, every_view_is_captured);
  g_test_add_func ("/ui/window/capture/fonts-differ", fonts_differ);
  g_test_add_data_func ("/ui/window/capture/places/pages", last, each_page_gives_its_own_view);
  g_test_add_data_func ("/ui/window/capture/places/hidden-part", last,
                        hiding_a_part_keeps_the_period);
  g_test_add_data_func ("/ui/window/capture/places/long-stamps", last, long_stamps_stay_in_view);
  g_test_add_data_func ("/ui/window/capture/places/other-pane", last,
                        choosing_the_other_pane_captures_it);
  if (sample_is_full ())
    {
      g_test_add_data_func ("/ui/window/capture/places/comparison", last,
                            comparison_keeps_its_marks);
      g_test_add_data_func ("/ui/window/capture/places/playground-and-imports", last,
                            playground_and_imports_are_captured);
      g_test_add_data_func ("/ui/window/capture/places/lesson-and-presentation", last,
                            lesson_and_presentation_are_captured);
    }

  int status = g_test_run ();

  for (guint i = 0; i < n_fonts; i++)
    gtk_window_destroy (GTK_WINDOW (fixtures[i].window));
  settle ();
  g_object_unref (application);
  return status;
}
