/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Plays, rearranges and exports the figure with real input. The programs "edit-drag" and "edit-add"
 * test its other gestures. */

#include "canvas/excerpt.h"
#include "canvas/gestures/gesture.h"
#include "contract/meaning.h"
#include "diagram/shared/axis/lane-map.h"
#include "document/investigation.h"
#include "document/script.h"
#include "trace/scan.h"
#include "widget/timeline/scrubber-private.h"
#include "window/export/export-dialog-private.h"

#include "new.h"
#include "starters.h"

#include <math.h>

#define MS QUO_MILLISECOND

/* The write reaches A at 125 ms and B at 135 ms. The read lasts from 150 to 160 ms. */
static const char replica[]
  = "{\"quorate\": 1, \"protocol\": \"primary-backup\", \"until\": \"200ms\",\n"
    " \"options\": {\"replication\": \"asynchronous\", \"reads\": \"local\"},\n"
    " \"nodes\": [\"A\", \"B\"],\n"
    " \"network\": {\"latency\": \"10ms\", \"client-latency\": \"5ms\"},\n"
    " \"clients\": [{\"id\": \"alice\", \"at\": \"A\"}, {\"id\": \"bob\", \"at\": \"B\"}],\n"
    " \"script\": [{\"at\": \"120ms\", \"do\": \"write\", \"client\": \"alice\", \"value\": 1},\n"
    "  {\"at\": \"150ms\", \"do\": \"read\", \"client\": \"bob\"}]}\n";

static QuoDiagramView *
show_figure (Fixture *fixture)
{
  hands_focus (fixture->window);
  wait_while (quo_document_is_investigating (fixture->document));
  return starter_view (fixture, "figure");
}

/* Finds the first text that contains @part. */
static gboolean
find_text (QuoDiagramView *view, const char *part, QuoPoint *ret_middle)
{
  QuoScene *scene = quo_canvas_scene (quo_diagram_view_canvas (view));

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
        && strstr (quo_scene_get_text (scene, i), part) != NULL)
      {
        QuoBox box = quo_scene_get_bounds (scene, i);

        *ret_middle = (QuoPoint){ box.x + box.width / 2, box.y + box.height / 2 };
        return TRUE;
      }
  return FALSE;
}

static gboolean
has_text (QuoDiagramView *view, const char *part)
{
  return find_text (view, part, &(QuoPoint){ 0 });
}

static float
playhead_x (QuoDiagramView *view)
{
  QuoScene *scene = quo_canvas_scene (quo_diagram_view_canvas (view));
  QuoPoint tail, head;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_style (scene, i) == QUO_STYLE_TIME_LINE
        && quo_scene_get_ends (scene, i, &tail, &head))
      return head.x;
  g_error ("The figure has no playhead");
}

/* Returns the first message from @from to @to that is sent at @time or later. */
static guint32
find_send (Fixture *fixture, guint from, guint to, QuoTime time)
{
  QuoTrace *trace = starter_trace (fixture);
  QuoEvent event = { .index = quo_trace_find (trace, time - 1) - 1 };

  do
    quo_trace_read (trace, event.index + 1, &event);
  while (event.kind != QUO_EVENT_SEND || event.node != from || event.to != to);
  return event.index;
}

static gboolean
find_arrow (QuoDiagramView *view, guint32 send, QuoPoint ret_ends[2])
{
  QuoScene *scene = quo_canvas_scene (quo_diagram_view_canvas (view));

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_id (scene, i) == quo_thing_id (QUO_THING_EVENT, send)
        && quo_scene_get_ends (scene, i, &ret_ends[0], &ret_ends[1]))
      return TRUE;
  return FALSE;
}

/* Returns the head of the moving arrow that begins at @tail. */
static QuoPoint
find_growing_head (QuoDiagramView *view, QuoPoint tail)
{
  QuoScene *scene = quo_canvas_scene (quo_diagram_view_canvas (view));
  QuoPoint from, to;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_layer (scene, i) == QUO_LAYER_MOVING
        && quo_scene_get_ends (scene, i, &from, &to) && from.x == tail.x && from.y == tail.y)
      return to;
  g_error ("No arrow grows");
}

static void
arrows_grow_and_the_future_has_no_text (Fixture *fixture, gconstpointer data)
{
  starter_open_text (fixture, "replica", replica);

  QuoDiagramView *view = show_figure (fixture);
  QuoPoint ends[2];

  g_assert_true (has_text (view, "read x → 1"));
  g_assert_true (find_arrow (view, find_send (fixture, 0, 1, 125 * MS), ends));
  for (QuoTime time = 126 * MS; time < 135 * MS; time += 4 * MS)
    {
      quo_document_set_time (fixture->document, time);

      QuoPoint head = find_growing_head (view, ends[0]);
      float share = (head.x - ends[0].x) / (ends[1].x - ends[0].x);

      g_assert_true (share > 0 && share < 1);
      g_assert_cmpfloat_with_epsilon (head.x, playhead_x (view), 0.1);
      g_assert_cmpfloat_with_epsilon (head.y, ends[0].y + share * (ends[1].y - ends[0].y), 0.1);
      g_assert_true (has_text (view, "write x = 1"));
      g_assert_false (has_text (view, "read x"));
    }
  quo_document_set_time (fixture->document, 135 * MS);
  g_assert_cmpfloat_with_epsilon (playhead_x (view), ends[1].x, 0.1);
  quo_document_set_time (fixture->document, 152 * MS);
  g_assert_true (has_text (view, "read x"));
  g_assert_false (has_text (view, "read x → 1"));
  hands_press (fixture->window, "Home");
  g_assert_true (has_text (view, "read x → 1"));
}

static void
playback_keeps_the_layout_and_follows (Fixture *fixture, gconstpointer data)
{
  starter_open (fixture, "raft");

  QuoDiagramView *view = show_figure (fixture);
  const QuoView *shown = quo_canvas_view (quo_diagram_view_canvas (view));
  QuoPlayer *player = quo_window_player (fixture->window);

  quo_canvas_zoom_by (quo_diagram_view_canvas (view), 2);
  hands_press (fixture->window, "Home");

  /* Each layout has new bytes, and this map keeps the first ones alive. */
  g_autoptr (QuoLaneMap) before
    = quo_diagram_map_lanes (quo_canvas_diagram (quo_diagram_view_canvas (view)), shown);

  g_assert_cmpfloat (shown->viewport.x, ==, 0);
  quo_player_set_speed (player, QUO_SPEED_MAX);
  hands_press (fixture->window, "space");
  wait_until (quo_document_time (fixture->document) > 200 * MS);
  quo_player_pause (player);

  g_autoptr (QuoLaneMap) after
    = quo_diagram_map_lanes (quo_canvas_diagram (quo_diagram_view_canvas (view)), shown);

  g_assert_true (after->layout == before->layout);
  g_assert_cmpfloat (shown->viewport.x, >, 0);
  g_assert_cmpfloat (playhead_x (view), <, shown->viewport.width);
}

static gboolean
is_above (QuoDiagramView *view, const char *one, const char *other)
{
  QuoPoint at[2];

  return find_text (view, one, &at[0]) && find_text (view, other, &at[1]) && at[0].y < at[1].y;
}

static void
lanes_are_reordered (Fixture *fixture, gconstpointer data)
{
  starter_open_text (fixture, "replica", replica);

  QuoDiagramView *view = show_figure (fixture);
  QuoPoint alice, bob;

  g_assert_true (find_text (view, "alice", &alice) && find_text (view, "bob", &bob));
  g_assert_cmpfloat (alice.y, <, bob.y);
  hands_drag (view, alice.x, alice.y, bob.x, bob.y);
  hands_release (view);
  wait_until (is_above (view, "bob", "alice"));
  quo_document_wait (fixture->document);
  quo_document_select (fixture->document, quo_thing_id (QUO_THING_PARTICIPANT, 2));
  hands_press (fixture->window, "ctrl+Up");
  wait_until (is_above (view, "alice", "bob"));
  starter_check_edits (fixture, 2);
}

static void
click_item (Fixture *fixture, QuoDiagramView *view, const char *label)
{
  wait_until (hands_find (view, label) != NULL);
  hands_rest (view);
  hands_click (hands_find (view, label));
}

static void
a_new_crash_stays_at_the_click (Fixture *fixture, gconstpointer data)
{
  starter_open_text (fixture, "replica", replica);

  QuoDiagramView *view = show_figure (fixture);
  QuoPoint clicked, drawn;

  g_assert_true (quo_gesture_lane_point (quo_diagram_view_canvas (view), 1, 128 * MS, &clicked));
  hands_click_at (view, GDK_BUTTON_PRIMARY, clicked.x, clicked.y);
  wait_until (hands_find (view, "Crash") != NULL);
  hands_hover (hands_find (view, "Crash"));
  hands_send (fixture->window, "click 1");
  wait_until (quo_document_undo_name (fixture->document) != NULL);
  quo_document_wait_for_verdicts (fixture->document);
  quo_player_pause (quo_window_player (fixture->window));
  hands_rest (view);

  QuoTrace *trace = starter_trace (fixture);
  QuoTime time = quo_trace_time (trace, quo_trace_next (trace, QUO_EVENT_CRASH, 0));

  g_assert_true (quo_gesture_lane_point (quo_diagram_view_canvas (view), 1, time, &drawn));
  g_assert_cmpfloat_with_epsilon (drawn.x, clicked.x, 10);
}

static void
the_menu_edits_the_run (Fixture *fixture, gconstpointer data)
{
  starter_open_text (fixture, "replica", replica);

  QuoDiagramView *view = show_figure (fixture);
  QuoPoint ends[2];

  g_assert_true (find_arrow (view, find_send (fixture, 0, 1, 125 * MS), ends));
  hands_click_at (view, GDK_BUTTON_SECONDARY, (ends[0].x + ends[1].x) / 2,
                  (ends[0].y + ends[1].y) / 2);
  wait_until (hands_find (view, "Add Note") != NULL);
  click_item (fixture, view, "Drop");
  wait_until (quo_document_undo_name (fixture->document) != NULL);
  g_assert_cmpuint (quo_trace_kind (starter_trace (fixture),
                                    quo_trace_peer (starter_trace (fixture),
                                                    find_send (fixture, 0, 1, 125 * MS))),
                    ==, QUO_EVENT_LOSE);
  starter_check_edits (fixture, 1);
}

static void
a_key_crashes_the_selected_lane (Fixture *fixture, gconstpointer data)
{
  starter_open_text (fixture, "replica", replica);
  gtk_widget_grab_focus (GTK_WIDGET (show_figure (fixture)));
  quo_document_set_time (fixture->document, 140 * MS);
  quo_document_select (fixture->document, quo_thing_id (QUO_THING_PARTICIPANT, 1));
  hands_press (fixture->window, "c");
  quo_document_wait (fixture->document);

  QuoTrace *trace = starter_trace (fixture);
  guint32 crash = quo_trace_next (trace, QUO_EVENT_CRASH, 0);

  g_assert_cmpuint (crash, <, quo_trace_length (trace));
  g_assert_cmpuint (quo_trace_node (trace, crash), ==, 1);
  g_assert_cmpint (quo_trace_time (trace, crash) / MS, ==, 140);
  starter_check_edits (fixture, 1);
}

/* The figure counts the heartbeats of an idle leader. */
static void
an_edited_message_is_drawn (Fixture *fixture, gconstpointer data)
{
  starter_open (fixture, "raft");

  QuoDiagramView *view = show_figure (fixture);
  guint32 send = find_send (fixture, 0, 1, 600 * MS);
  QuoPoint ends[2];

  g_assert_false (find_arrow (view, send, ends));
  quo_document_select (fixture->document, quo_thing_id (QUO_THING_EVENT, send));
  hands_press (fixture->window, "ctrl+Left");
  wait_until (quo_document_undo_name (fixture->document) != NULL);
  g_assert_true (find_arrow (view, find_send (fixture, 0, 1, 600 * MS), ends));
  starter_check_edits (fixture, 1);
  g_assert_false (find_arrow (view, send, ends));
}

static guint
count_figure_rows (QuoExportDialog *dialog)
{
  GtkStringList *rows = GTK_STRING_LIST (gtk_drop_down_get_model (dialog->source));
  guint n = 0;

  for (guint i = 0; gtk_string_list_get_string (rows, i) != NULL; i++)
    n += g_str_has_prefix (gtk_string_list_get_string (rows, i), "Figure");
  return n;
}

/* Returns the view that Ctrl+E offers to export, or NULL for the default figure. */
static const char *
find_exported_view (Fixture *fixture)
{
  QuoPictureChoice choice;

  hands_focus (fixture->window);
  hands_press (fixture->window, "ctrl+e");

  g_autoptr (GList) windows = gtk_window_list_toplevels ();

  for (GList *l = windows; l != NULL; l = l->next)
    if (QUO_IS_EXPORT_DIALOG (l->data) && gtk_widget_get_visible (l->data))
      {
        g_assert_true (quo_export_form_read (l->data, &choice, NULL));
        g_assert_cmpuint (count_figure_rows (l->data), ==, 1);
        gtk_window_close (l->data);
        return choice.figure.view;
      }
  g_error ("The export dialog has not opened");
}

static void
export_opens_on_the_lanes_on_screen (Fixture *fixture, gconstpointer data)
{
  static const char *const ids[] = { "sequence", "space-time", "figure" };

  starter_open_text (fixture, "replica", replica);
  for (guint i = 0; i < G_N_ELEMENTS (ids); i++)
    {
      show_views (fixture->window, ids[i], "network");
      gtk_widget_grab_focus (
        GTK_WIDGET (quo_pane_diagram_view (quo_run_page_pane (fixture->window->page, 1))));
      g_assert_cmpstr (find_exported_view (fixture), ==, ids[i]);
    }
  starter_view (fixture, "states");
  g_assert_cmpstr (find_exported_view (fixture), ==, "states");
}

/* Counts the shapes of handles that are at most @width wide. @ret_last gets the middle of the last. */
static guint
count_handles (QuoDiagramView *view, QuoPrimitive shape, float width, QuoPoint *ret_last)
{
  g_autoptr (QuoScene) scene = quo_canvas_gesture_scene (quo_diagram_view_canvas (view));
  guint n = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      QuoBox box = quo_scene_get_bounds (scene, i);

      if (quo_scene_get_primitive (scene, i) != shape || MAX (box.width, box.height) > width
          || box.width < width / 2.5 || quo_scene_get_style (scene, i) == QUO_STYLE_BACKGROUND)
        continue;
      *ret_last = (QuoPoint){ box.x + box.width / 2, box.y + box.height / 2 };
      n++;
    }
  return n;
}

#define COUNT_RINGS(view, at)  count_handles (view, QUO_PRIMITIVE_ELLIPSE, 14, at)
#define COUNT_PLUSES(view, at) count_handles (view, QUO_PRIMITIVE_ELLIPSE, 36, at)
#define COUNT_GRIPS(view, at)  (count_handles (view, QUO_PRIMITIVE_RECTANGLE, 5, at) / 6)

static void
handles_show_only_at_rest (Fixture *fixture, gconstpointer data)
{
  starter_open_text (fixture, "replica", replica);

  QuoDiagramView *view = show_figure (fixture);
  QuoPlayer *player = quo_window_player (fixture->window);
  QuoPoint plus = { 0 }, at, ends[2];

  hands_glide (view, 2, 2);
  g_assert_cmpuint (COUNT_GRIPS (view, &at), ==, 2);
  g_assert_cmpuint (COUNT_RINGS (view, &at), >, 0);
  g_assert_cmpuint (COUNT_PLUSES (view, &plus), ==, 4);
  quo_player_play (player);
  g_assert_cmpuint (COUNT_GRIPS (view, &at) + COUNT_RINGS (view, &at) + COUNT_PLUSES (view, &at),
                    ==, 0);
  quo_player_pause (player);

  /* The last lane is bob's. */
  g_assert_true (find_arrow (view, find_send (fixture, 0, 1, 125 * MS), ends));
  hands_drag (view, plus.x, plus.y, plus.x, ends[1].y);
  hands_release (view);
  wait_until (quo_scenario_n_actions (quo_document_scenario (fixture->document)) == 3);
  g_assert_cmpint (quo_scenario_action_time (quo_document_scenario (fixture->document), 2), >,
                   160 * MS);
  starter_check_edits (fixture, 1);
}

static void
a_released_mark_stays_under_the_pointer (Fixture *fixture, gconstpointer data)
{
  starter_open_text (fixture, "replica", replica);

  QuoDiagramView *view = show_figure (fixture);
  QuoPoint write[2], read[2], after[2];

  g_assert_true (find_arrow (view, find_send (fixture, 0, 1, 125 * MS), write));
  g_assert_true (find_arrow (view, find_send (fixture, 3, 1, 150 * MS), read));
  hands_drag (view, write[1].x, write[1].y, write[1].x + 50, write[1].y);
  hands_release (view);
  wait_until (quo_canvas_view (quo_diagram_view_canvas (view))->interaction.frozen == NULL);
  quo_document_wait_for_verdicts (fixture->document);
  show_figure (fixture);
  g_assert_true (find_arrow (view, find_send (fixture, 0, 1, 125 * MS), after));
  g_assert_cmpfloat_with_epsilon (after[1].x, write[1].x + 50, 4);
  g_assert_cmpfloat_with_epsilon (after[0].x, write[0].x, 1);
  g_assert_true (find_arrow (view, find_send (fixture, 3, 1, 150 * MS), after));
  g_assert_cmpfloat_with_epsilon (after[1].x, read[1].x, 1);
  starter_check_edits (fixture, 1);
}

/* Returns the number of drawn messages that are sent between @from and @to. */
static guint
count_arrows (Fixture *fixture, QuoDiagramView *view, QuoTime from, QuoTime to)
{
  QuoTrace *trace = starter_trace (fixture);
  QuoPoint ends[2];
  guint n = 0;

  for (guint32 i = quo_trace_find (trace, from); i < quo_trace_find (trace, to); i++)
    n += quo_trace_kind (trace, i) == QUO_EVENT_SEND && find_arrow (view, i, ends);
  return n;
}

/* Only heartbeats are sent between the write and the read at 10 s. */
static void
a_break_and_the_count_unfold (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GString) text = g_string_new (replica);

  g_string_replace (text, "200ms", "10.1s", 1);
  g_string_replace (text, "150ms", "10s", 1);
  starter_open_text (fixture, "idle", text->str);

  QuoDiagramView *view = show_figure (fixture);
  QuoPoint at;
  QuoBox axis;

  for (guint way = 0; way < 3; way++)
    {
      g_assert_cmpuint (count_arrows (fixture, view, 200 * MS, 9 * QUO_SECOND), ==, 0);
      g_assert_true (quo_gesture_axis_box (quo_diagram_view_canvas (view), &axis));
      if (way == 0
          && quo_gesture_lane_point (quo_diagram_view_canvas (view), 0, 5 * QUO_SECOND, &at))
        hands_click_at (view, GDK_BUTTON_PRIMARY, at.x, axis.y + 8);
      else if (way == 1 && find_text (view, "Not drawn", &at))
        hands_click_at (view, GDK_BUTTON_PRIMARY, at.x, at.y);
      else if (way == 2)
        hands_send (view, "key q key Return");
      wait_until (count_arrows (fixture, view, 200 * MS, 9 * QUO_SECOND) > 10);
      hands_glide (view, 2, 2);
      g_assert_cmpuint (COUNT_RINGS (view, &at), ==, 0);
      click_label (fixture, "Fold Again");
      hands_rest (view);
    }
  starter_check_unchanged (fixture);
}

static gboolean
is_outlined (QuoScrubber *slider, QuoTime time)
{
  for (guint i = 0; slider->outlined != NULL && i < slider->outlined->len; i++)
    if (g_array_index (slider->outlined, QuoDrawnPeriod, i).from <= time
        && time <= g_array_index (slider->outlined, QuoDrawnPeriod, i).to)
      return TRUE;
  return FALSE;
}

static void
on_exported (gpointer result, const GError *error, gpointer ret_text)
{
  g_assert_nonnull (result);

  g_autoptr (QuoExportResult) exported = result;

  *(char **) ret_text
    = g_strndup (g_bytes_get_data (exported->bytes, NULL), g_bytes_get_size (exported->bytes));
}

static gboolean
export_has (Fixture *fixture, QuoDiagramView *view, const char *part)
{
  QuoPictureChoice choice = { .format = QUO_EXPORT_SVG, .scale = 1, .is_whole = TRUE };
  g_autofree char *text = NULL;
  QuoJob *job = quo_export_start (fixture->document, view, &choice, NULL, on_exported, &text, NULL);

  wait_until (text != NULL);
  quo_job_stop (job);
  return strstr (text, part) != NULL;
}

/* From 1 s on, alice writes 7001, 7002 and so on, once a second. */
static void
an_excerpt_gains_the_visited_periods (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GString) text = g_string_new_len (replica, sizeof replica - sizeof "]}\n");

  g_string_replace (text, "200ms", "41s", 1);
  for (guint i = 1; i <= 40; i++)
    g_string_append_printf (
      text, ", {\"at\": \"%us\", \"do\": \"write\", \"client\": \"alice\", \"value\": %u}", i,
      7000 + i);
  starter_open_text (fixture, "long", g_string_append (text, "]}\n")->str);

  QuoDiagramView *view = show_figure (fixture);
  QuoScrubber *slider
    = QUO_SCRUBBER (find_widget (GTK_WIDGET (fixture->window), QUO_TYPE_SCRUBBER));

  g_assert_true (shows (fixture->window, "Excerpt"));
  g_assert_false (has_text (view, "write x = 7020") || is_outlined (slider, 20 * QUO_SECOND));
  g_assert_false (export_has (fixture, view, "7020"));
  quo_document_select (fixture->document, quo_thing_id (QUO_THING_ACTION, 21));
  wait_until (has_text (view, "write x = 7020") && is_outlined (slider, 20 * QUO_SECOND));
  g_assert_true (export_has (fixture, view, "7020"));

  g_assert_cmpuint (count_arrows (fixture, view, 28 * QUO_SECOND, 29 * QUO_SECOND), ==, 0);
  hands_click_at (slider, GDK_BUTTON_PRIMARY, quo_scrubber_x_at (slider, 28500 * MS),
                  track_y (slider));
  wait_until (count_arrows (fixture, view, 28 * QUO_SECOND, 29 * QUO_SECOND) > 0);
  wait_until (is_outlined (slider, quo_document_time (fixture->document)));
  starter_view (fixture, "sequence");
  g_assert_false (shows (fixture->window, "Excerpt") || is_outlined (slider, 20 * QUO_SECOND));
}

static void
a_low_window_has_distant_lanes (Fixture *fixture, gconstpointer data)
{
  starter_open (fixture, "quorum-store");
  show_figure (fixture);
  resize_window (fixture, 1024, 600);

  QuoDiagramView *view = show_figure (fixture);
  g_autoptr (QuoLaneMap) map
    = quo_diagram_map_lanes (quo_canvas_diagram (quo_diagram_view_canvas (view)),
                             quo_canvas_view (quo_diagram_view_canvas (view)));

  for (guint i = 1; i < map->lanes->len; i++)
    g_assert_cmpfloat (quo_lane_map_across (map, i) - quo_lane_map_across (map, i - 1), >=, 43.5);
}

static void
check_in_sight (Fixture *fixture, const char *name)
{
  QuoDiagramView *view = show_figure (fixture);
  const QuoView *shown = quo_canvas_view (quo_diagram_view_canvas (view));
  g_autoptr (QuoLaneMap) map
    = quo_diagram_map_lanes (quo_canvas_diagram (quo_diagram_view_canvas (view)), shown);
  double bottom = quo_lane_map_across (map, map->lanes->len - 1) + 10;

  g_test_message ("%.0f × %.0f in %.0f × %.0f", map->end, bottom, shown->viewport.width,
                  shown->viewport.height);
  if (map->end > shown->viewport.width + 2 || bottom > shown->viewport.height)
    g_test_fail_printf ("%s must be scrolled", name);
}

static gboolean
is_store (QuoScenario *scenario)
{
  const QuoDeclaration *declaration = &quo_scenario_protocol (scenario)->declaration;

  return quo_declaration_is_about (declaration, QUO_ABOUT_REPLICAS)
         && !quo_declaration_is_about (declaration,
                                       QUO_ABOUT_SPREAD | QUO_ABOUT_COMMIT | QUO_ABOUT_BROADCAST);
}

static void
stores_fit_beside_the_sidebar (Fixture *fixture, gconstpointer data)
{
  resize_window (fixture, 1366, 768);
  starters_each (fixture, 5, is_store, check_in_sight);
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "arrows-grow-and-the-future-has-no-text", arrows_grow_and_the_future_has_no_text },
    { "playback-keeps-the-layout-and-follows", playback_keeps_the_layout_and_follows },
    { "handles-show-only-at-rest", handles_show_only_at_rest },
    { "a-released-mark-stays-under-the-pointer", a_released_mark_stays_under_the_pointer },
    { "a-break-and-the-count-unfold", a_break_and_the_count_unfold },
    { "an-excerpt-gains-the-visited-periods", an_excerpt_gains_the_visited_periods },
    { "a-low-window-has-distant-lanes", a_low_window_has_distant_lanes },
    { "stores-fit-beside-the-sidebar", stores_fit_beside_the_sidebar },
    { "lanes-are-reordered", lanes_are_reordered },
    { "a-new-crash-stays-at-the-click", a_new_crash_stays_at_the_click },
    { "the-menu-edits-the-run", the_menu_edits_the_run },
    { "a-key-crashes-the-selected-lane", a_key_crashes_the_selected_lane },
    { "an-edited-message-is-drawn", an_edited_message_is_drawn },
    { "export-opens-on-the-lanes-on-screen", export_opens_on_the_lanes_on_screen },
  };

  return run_journeys (argc, argv, "/ui/window/live-figure/", claims, G_N_ELEMENTS (claims));
}
