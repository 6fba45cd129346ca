/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The diagrams with lanes stay where the author works, and have a legend only on request. */

#include "base/each.h"
#include "scene/scene-private.h"

#include "experiment-steps.h"
#include "export.h"

#include <math.h>

static gboolean
find_text (Fixture *fixture, const char *text, QuoBox *ret_box)
{
  QuoScene *scene = quo_canvas_scene (quo_diagram_view_canvas (main_view (fixture)));

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
        && g_str_equal (quo_scene_get_text (scene, i), text))
      {
        *ret_box = quo_scene_get_bounds (scene, i);
        return TRUE;
      }
  return FALSE;
}

static gboolean
exports (Fixture *fixture, const char *text)
{
  QuoPictureChoice choice = { .is_whole = TRUE, .format = QUO_EXPORT_SVG, .scale = 1 };
  g_autoptr (GBytes) svg = export_picture (fixture->document, main_view (fixture), &choice, NULL);

  return g_strstr_len (g_bytes_get_data (svg, NULL), (gssize) g_bytes_get_size (svg), text) != NULL;
}

static void
toggle_legend (Fixture *fixture)
{
  GtkWidget *head = gtk_widget_get_first_child (pane_of (fixture, 0));
  GtkWidget *menu = gtk_widget_get_last_child (head);

  g_assert_true (GTK_IS_MENU_BUTTON (menu));
  hands_click (menu);
  click_item (fixture, menu, "Legend");
  hands_rest (fixture->window);
}

static void
a_legend_is_shown_on_request (Fixture *fixture, gconstpointer data)
{
  static const char *const cases[][3] = {
    { "Vector clock timeline", "space-time", "incremented" },
    { "Sequence diagram", "figure", "response" },
    { "Sequence diagram", "sequence", "response" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      QuoBox key = { 0 };

      open_card (fixture, cases[i][0]);
      pause_at_end (fixture);
      show_views (fixture->window, cases[i][1], NULL);
      g_assert_false (find_text (fixture, cases[i][2], &key));
      g_assert_true (exports (fixture, cases[i][2]));
      toggle_legend (fixture);
      g_assert_true (find_text (fixture, cases[i][2], &key));

      g_autoptr (GArray) ends
        = quo_gesture_lane_ends (quo_diagram_view_canvas (main_view (fixture)));

      g_assert_cmpuint (ends->len, >=, 3);
      quo_each (const QuoLaneSpot, plus, ends)
        g_assert_cmpfloat (plus->point.y + QUO_GESTURE_REACH, <, key.y);
      toggle_legend (fixture);
      g_assert_false (find_text (fixture, cases[i][2], &key));
    }
}

/* The new message needs room before the first two events, and none after them. */
static void
a_drawn_message_moves_no_distant_event (Fixture *fixture, gconstpointer data)
{
  static const QuoTime times[] = { 80 * MS, 100 * MS, 130 * MS, 150 * MS };
  float before[G_N_ELEMENTS (times)];

  open_card (fixture, "Vector clock timeline");
  pause_at_end (fixture);
  for (guint i = 0; i < G_N_ELEMENTS (times); i++)
    before[i] = locate_on_lane (fixture, "A", times[i]).x;

  QuoDiagramView *view = main_view (fixture);
  QuoPoint from = locate_on_lane (fixture, "C", 8 * MS),
           to = locate_on_lane (fixture, "B", 115 * MS);

  hands_drag (view, from.x, from.y, to.x, to.y);
  hands_release (view);
  pause_at_end (fixture);
  wait_until (quo_canvas_view (quo_diagram_view_canvas (view))->interaction.frozen == NULL);
  g_assert_cmpuint (quo_scenario_n_actions (quo_document_scenario (fixture->document)), ==, 5);
  for (guint i = 0; i < G_N_ELEMENTS (times); i++)
    g_assert_cmpfloat_with_epsilon (locate_on_lane (fixture, "A", times[i]).x, before[i], 1);
}

static guint
count_items (Fixture *fixture, QuoPrimitive primitive, QuoStyle style, gboolean is_translucent)
{
  guint n = 0;

  quo_each (const QuoItem, item,
            quo_canvas_scene (quo_diagram_view_canvas (main_view (fixture)))->items)
    n += item->primitive == primitive && item->style == style
         && (item->opacity > 0 && item->opacity < 1) == is_translucent;
  return n;
}

static gboolean
has_veil (Fixture *fixture)
{
  return count_items (fixture, QUO_PRIMITIVE_RECTANGLE, QUO_STYLE_BACKGROUND, TRUE) > 0;
}

static gboolean
is_in_sight (Fixture *fixture, QuoTime time)
{
  QuoPoint point;
  QuoBox lanes;

  g_assert_true (quo_gesture_lanes_box (quo_diagram_view_canvas (main_view (fixture)), &lanes));
  return quo_gesture_lane_point (quo_diagram_view_canvas (main_view (fixture)), 0, time, &point)
         && quo_boxes_overlap (&lanes, &(QuoBox){ point.x, point.y, 0, 0 });
}

/* Plays an edit to its end, and returns the number of frames with a message in flight. */
static guint
watch_edit (Fixture *fixture)
{
  QuoPlayer *player = quo_window_player (fixture->window);
  guint n = 0;

  wait_until (quo_player_is_playing (player));
  for (gint64 now_us = FRAME_US; quo_player_is_playing (player); now_us += FRAME_US)
    {
      g_assert_false (has_veil (fixture));
      n += count_items (fixture, QUO_PRIMITIVE_MARK, QUO_STYLE_ACCENT, FALSE) > 0;
      quo_player_frame (player, now_us);
    }
  hands_rest (fixture->window);
  return n;
}

static void
steps_fade_the_future_and_play_hides_it (Fixture *fixture, gconstpointer data)
{
  static const char *const views[] = { "space-time", "sequence", "figure" };

  open_card (fixture, "Vector clock timeline");
  for (guint i = 0; i < G_N_ELEMENTS (views); i++)
    {
      g_autofree char *latency = g_strdup_printf ("%ums", 22 + i);
      g_autoptr (QuoScenario) edited
        = quo_scenario_with_value (quo_document_scenario (fixture->document), "/network/latency",
                                   latency, NULL);

      pause_at_end (fixture);
      show_views (fixture->window, views[i], NULL);
      quo_document_edit (fixture->document, edited, "Set the latency", TRUE);
      g_assert_cmpuint (watch_edit (fixture), >, 0);
      focus_diagram (fixture);
      hands_press (fixture->window, "Home Right");
      g_assert_true (has_veil (fixture));
      hands_send (fixture->window, "key space");
      wait_until (quo_document_time (fixture->document) > 30 * MS);
      g_assert_false (has_veil (fixture));
      g_assert_cmpuint (count_items (fixture, QUO_PRIMITIVE_RECTANGLE, QUO_STYLE_BACKGROUND, FALSE),
                        >, 0);
    }
}

/* Without P1, P2 aborts, and P3 follows at 1.465 s. Only the client's retries come after that, until
 * 5.7 s. The pane scrolls by pages, and the frames decide where a page begins. The window is
 * therefore so short that no page holds both times. */
static void
playback_ends_at_its_last_moment (Fixture *fixture, gconstpointer data)
{
  g_autofree char *text
    = g_strdelimit (g_strdup (
                      "{'quorate': 1, 'protocol': 'three-phase-commit', 'until': '5.7s',"
                      " 'nodes': ['C', 'P1', 'P2', 'P3'], 'options': {'coordinator': 'C'},"
                      " 'network': {'latency': '20ms', 'client-latency': '5ms'},"
                      " 'clients': [{'id': 'alice', 'at': 'C'}], 'script': ["
                      " {'at': '20ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 1},"
                      " {'at': '85ms', 'do': 'crash', 'node': 'C', 'in-flight': 'lost',"
                      "  'after': {'kind': 'PRE-COMMIT', 'from': 'C', 'to': 'P1'}}]}"),
                    "'", '"');
  g_autoptr (GFile) file = write_file (fixture, "three-phase.quorate.json", text);

  open_paused (fixture, file);
  resize_window (fixture, 1366, 560);
  show_views (fixture->window, "sequence", NULL);
  hands_focus (fixture->window);
  quo_canvas_scroll_to (quo_diagram_view_canvas (main_view (fixture)), 0, 300);
  choose_at (fixture, locate_on_lane (fixture, "P1", 500 * MS), "Isolate");
  quo_document_wait (fixture->document);
  g_assert_true (is_in_sight (fixture, 500 * MS));
  watch_edit (fixture);

  QuoTime end = quo_document_timeline_end (fixture->document);

  g_assert_cmpint (quo_document_time (fixture->document), ==, end);
  g_assert_true (is_in_sight (fixture, 1465 * MS));
  g_assert_false (is_in_sight (fixture, end));
  focus_diagram (fixture);
  hands_press (fixture->window, "End");
  g_assert_true (is_in_sight (fixture, end));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "a-legend-is-shown-on-request", a_legend_is_shown_on_request, WITH_SIDEBAR },
    { "a-drawn-message-moves-no-distant-event", a_drawn_message_moves_no_distant_event, AS_USER },
    { "steps-fade-the-future-and-play-hides-it", steps_fade_the_future_and_play_hides_it, AS_USER },
    { "playback-ends-at-its-last-moment", playback_ends_at_its_last_moment, AS_USER },
  };

  return run_claims (argc, argv, "/ui/window/steady-views/", claims, G_N_ELEMENTS (claims));
}
