/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Fields, cards, panels and dialogs show what the user gets. */

#include "window/export/export-dialog.h"
#include "window/start/gallery.h"
#include "window/start/preview.h"

#include "experiment-steps.h"

#define LEVELS                                                                             \
  "{'quorate': 1, 'protocol': 'quorum-store', 'until': '400ms', 'nodes': ['A', 'B', 'C']," \
  " 'options': {'replicas': 3, 'read-level': 'one', 'write-level': 'one'},"                \
  " 'clients': [{'id': 'alice', 'at': 'A'}, {'id': 'bob', 'at': 'C'}],"                    \
  " 'script': [{'at': '20ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 1},"  \
  "            {'at': '40ms', 'do': 'read', 'client': 'bob', 'key': 'x'}]}"

static void
assert_quorums (Fixture *fixture, const char *n, const char *r, const char *w)
{
  const char *fields[][2]
    = { { "/options/replicas", n }, { "/options/read-quorum", r }, { "/options/write-quorum", w } };

  pause_at_end (fixture);
  for (guint i = 0; i < G_N_ELEMENTS (fields); i++)
    {
      GtkWidget *text
        = find_widget (find_form_field (fixture->window, fields[i][0]), GTK_TYPE_TEXT);

      g_assert_cmpstr (gtk_editable_get_text (GTK_EDITABLE (text)), ==, fields[i][1]);
    }
  g_assert_false (shows (fixture->window, "has no effect"));
  g_assert_false (shows (fixture->window, "too few nodes"));
}

static void
click_plus (Fixture *fixture, const char *path)
{
  GtkWidget *entry = find_widget (find_form_field (fixture->window, path), GTK_TYPE_ENTRY);

  hands_click (gtk_widget_get_last_child (gtk_widget_get_parent (entry)));
}

static void
quorum_fields_show_the_values_in_effect (Fixture *fixture, gconstpointer data)
{
  g_autofree char *text = g_strdelimit (g_strdup (LEVELS), "'", '"');
  g_autoptr (GFile) file = write_file (fixture, "levels.quorate.json", text);

  open_paused (fixture, file);
  assert_quorums (fixture, "3", "1", "1");
  click_plus (fixture, "/options/read-quorum");
  assert_quorums (fixture, "3", "2", "1");
  assert_value (fixture, "/options/read-level", "number");
  assert_value (fixture, "/options/write-level", "one");
  type_value (fixture, POINTER, "/options/write-quorum", "3");
  assert_quorums (fixture, "3", "2", "3");
  hands_press (fixture->window, "alt+2 ctrl+z ctrl+z");
  assert_quorums (fixture, "3", "1", "1");
}

static const char *
get_shown_view (Fixture *fixture)
{
  QuoLessonBeat *beat = quo_lesson_player_state (quo_run_page_lesson (fixture->window->page))->beat;

  return beat != NULL
           ? beat->view->id
           : quo_canvas_diagram_class (quo_diagram_view_canvas (main_view (fixture)))->id;
}

static void
assert_opens_view_of_card (Fixture *fixture, const QuoGalleryItem *item, guint step)
{
  g_autoptr (QuoScenario) scenario
    = quo_scenario_new_from_file (g_file_peek_path (item->file), NULL);

  g_test_message ("%s", item->name);
  quo_document_wait (fixture->document);
  g_assert_cmpstr (get_shown_view (fixture), ==, quo_preview_choose_view (scenario, step));
}

static void
a_card_opens_the_view_that_it_shows (Fixture *fixture, gconstpointer data)
{
  QuoStartPage *start = quo_window_start_page (fixture->window);

  hands_press (fixture->window, "2 p c");
  wait_until (shows (start, "Search results"));

  const QuoGalleryItem *item
    = quo_gallery_find (quo_start_page_gallery (start), "two-phase-commit");

  click_label (fixture, item->title);
  assert_opens_view_of_card (fixture, item, 0);

  const char *first = get_shown_view (fixture);

  hands_press (fixture->window, "F6");
  g_assert_cmpstr (get_shown_view (fixture), ==, first);
  hands_press (fixture->window, "F6");
  press_until (fixture, "Right", g_str_equal (get_shown_view (fixture), "sequence"));

  /* The lesson now resumes in another view. */
  guint step = quo_lesson_saved_position (quo_settings_get_default (), item->name,
                                          g_file_peek_path (item->file));

  open_paused (fixture, fixture->file);
  click_action (fixture, "win.back");
  click_label (fixture, item->title);
  g_assert_cmpstr (get_shown_view (fixture), ==, "sequence");
  assert_opens_view_of_card (fixture, item, step);
}

static void
every_card_opens_the_view_that_it_shows (Fixture *fixture, gconstpointer data)
{
  g_autofree char *folder = quo_gallery_folder ();
  g_autoptr (GPtrArray) gallery = quo_gallery_new (folder);

  for (guint i = 0; i < gallery->len; i++)
    {
      const QuoGalleryItem *item = gallery->pdata[i];
      g_autofree char *uri = g_file_get_uri (item->file);
      gboolean is_unusual = item->is_starter || item->is_exercise;

      if (item->protocol == NULL || !sample_has (i, is_unusual ? 2 : 16))
        continue;
      gtk_widget_activate_action (GTK_WIDGET (fixture->window),
                                  item->is_starter ? "win.open-starter" : "win.open-uri", "s",
                                  item->is_starter ? item->name : uri);
      assert_opens_view_of_card (fixture, item, 0);
      quo_player_pause (quo_window_player (fixture->window));
    }
}

static void
no_card_has_a_playhead (Fixture *fixture, gconstpointer data)
{
  g_autofree char *folder = quo_gallery_folder ();
  g_autoptr (GPtrArray) gallery = quo_gallery_new (folder);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  guint n_lanes = 0;

  for (guint i = 0; i < gallery->len; i++)
    {
      const QuoGalleryItem *item = gallery->pdata[i];

      if (item->protocol == NULL || !sample_has (i, item->is_starter ? 1 : 8))
        continue;

      g_autoptr (QuoScenario) scenario
        = quo_scenario_new_from_file (g_file_peek_path (item->file), NULL);
      g_autoptr (QuoScene) scene = quo_preview_draw (scenario, 0, metrics, NULL, NULL);

      g_test_message ("%s", item->name);
      g_assert_cmpuint (quo_scene_get_n_items (scene), >, 0);
      for (guint k = 0; k < quo_scene_get_n_items (scene); k++)
        g_assert_cmpint (quo_scene_get_style (scene, k), !=, QUO_STYLE_TIME_LINE);
      n_lanes += g_str_equal (quo_preview_choose_view (scenario, 0), "sequence");
    }
  g_assert_cmpuint (n_lanes, >, 0);
}

static gboolean
is_control (GtkWidget *widget)
{
  return GTK_IS_BUTTON (widget) || GTK_IS_ENTRY (widget);
}

static void
a_node_leads_with_crash_isolate_and_write (Fixture *fixture, gconstpointer data)
{
  static const char *const first[] = { "Crash", "Isolate", "Send a Write" };
  g_autoptr (GPtrArray) controls = g_ptr_array_new_with_free_func (g_object_unref);
  graphene_rect_t box, first_box;

  open_card (fixture, "Raft state transitions");
  pause_at_end (fixture);
  click_item (fixture, scenario_panel_of (fixture), "Nodes and clients");
  click_item (fixture, scenario_panel_of (fixture), "B");

  GtkWidget *panel = selection_panel (fixture);

  g_assert_true (shows (quo_run_page_sidebar (fixture->window->page), "Node B"));
  collect_widgets (panel, is_control, controls);
  for (guint i = 0; i < G_N_ELEMENTS (first); i++)
    g_assert_nonnull (hands_find (controls->pdata[i], first[i]));
  g_assert_true (gtk_widget_compute_bounds (controls->pdata[0], panel, &first_box));
  for (guint i = 1; GTK_IS_BUTTON (controls->pdata[i]); i++)
    {
      g_assert_true (gtk_widget_compute_bounds (controls->pdata[i], panel, &box));
      g_assert_cmpfloat (box.size.height, ==, first_box.size.height);
    }

  g_assert_null (hands_find (panel, "Clock offset"));
  click_item (fixture, panel, "Clock");
  type_value (fixture, POINTER, "/nodes/1/clock/offset", "5ms");
  assert_value (fixture, "/nodes/1/clock/offset", "5ms");

  click_item (fixture, panel, "Time Out");
  g_assert_nonnull (hands_find (panel, "election"));
  g_assert_null (hands_find (panel, "heartbeat"));
  hands_send (fixture->window, "key Escape");
  hands_glide (panel, 1, 1);
  click_item (fixture, panel, "More Actions");
  click_item (fixture, panel, "Fire Timer");
  wait_until (hands_find (panel, "heartbeat") != NULL);
  g_assert_null (hands_find (panel, "flush"));
  hands_send (fixture->window, "key Escape");
}

static void
a_command_gets_no_latency_by_default (Fixture *fixture, gconstpointer data)
{
  open_card (fixture, "Gossip spread");
  pause_at_end (fixture);

  QuoScenario *before = quo_document_scenario (fixture->document);
  guint n_actions = quo_scenario_n_actions (before);

  click_point (fixture, 1, locate_thing (fixture, quo_thing_id (QUO_THING_PARTICIPANT, 1)));
  click_item (fixture, selection_panel (fixture), "Update…");
  hands_press (fixture->window, "Return");
  wait_until (quo_scenario_n_actions (quo_document_scenario (fixture->document)) > n_actions);

  const QuoJson *root = quo_scenario_json (quo_document_scenario (fixture->document));

  for (guint i = 0; i <= n_actions; i++)
    g_assert_null (quo_json_get (quo_json_nth (quo_json_get (root, "script"), i), "latency"));
}

/* Returns the brightness of a pixel of @window as it is drawn, from 0 to 255. */
static int
measure_brightness (GtkWidget *window, float x, float y)
{
  g_autoptr (GdkPaintable) paintable = gtk_widget_paintable_new (window);
  GtkSnapshot *snapshot = gtk_snapshot_new ();
  guint8 pixel[4];

  gdk_paintable_snapshot (paintable, snapshot, gtk_widget_get_width (window),
                          gtk_widget_get_height (window));

  g_autoptr (GskRenderNode) node = gtk_snapshot_free_to_node (snapshot);
  g_autoptr (GdkTexture) texture
    = gsk_renderer_render_texture (gtk_native_get_renderer (GTK_NATIVE (window)), node,
                                   &GRAPHENE_RECT_INIT (x, y, 1, 1));

  gdk_texture_download (texture, pixel, sizeof pixel);
  return pixel[1];
}

/* With a compositor, GTK decorates a window in this way. The shadow lies outside of it. */
static void
a_dialog_has_an_edge_without_its_shadow (Fixture *fixture, gconstpointer data)
{
  open_paused (fixture, fixture->file);

  GtkWidget *dialog
    = GTK_WIDGET (quo_export_dialog_present (GTK_WINDOW (fixture->window), fixture->document,
                                             main_view (fixture), quo_settings_get_default ()));

  gtk_widget_remove_css_class (dialog, "solid-csd");
  gtk_widget_add_css_class (dialog, "csd");
  wait_until_idle (dialog);
  g_assert_cmpint (measure_brightness (dialog, 0, 200), <,
                   measure_brightness (dialog, 4, 200) - 40);
  gtk_window_destroy (GTK_WINDOW (dialog));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "a-command-gets-no-latency-by-default", a_command_gets_no_latency_by_default, WITH_SIDEBAR },
    { "quorum-fields-show-the-values-in-effect", quorum_fields_show_the_values_in_effect,
      WITH_SIDEBAR },
    { "a-card-opens-the-view-that-it-shows", a_card_opens_the_view_that_it_shows, AS_USER },
    { "every-card-opens-the-view-that-it-shows", every_card_opens_the_view_that_it_shows, AS_USER },
    { "no-card-has-a-playhead", no_card_has_a_playhead, AS_USER },
    { "a-node-leads-with-crash-isolate-and-write", a_node_leads_with_crash_isolate_and_write,
      WITH_SIDEBAR },
    { "a-dialog-has-an-edge-without-its-shadow", a_dialog_has_an_edge_without_its_shadow, AS_USER },
  };

  return run_journeys (argc, argv, "/ui/window/as-shown/", claims, G_N_ELEMENTS (claims));
}
