/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Adds actions, messages and captions on the diagram, and selects ranges, with real events. */

#include "base/each.h"
#include "canvas/gestures/gesture.h"
#include "common/transcript.h"
#include "diagram/pages/registry.h"
#include "document/caption.h"
#include "run/narration.h"
#include "scenario/focus.h"
#include "story/moments/steps.h"
#include "window/export/export-dialog-private.h"
#include "json/members.h"

#include "starters.h"

#include <math.h>

#include "../canvas/add-queries.h"

#define PROGRAM "window/edit-add"

#define NODES "\"nodes\": [{ \"id\": \"A\" }, { \"id\": \"B\" }, { \"id\": \"C\" }]"

static const char *const lane_views[] = { "sequence", "space-time", "figure" };
static const char blank[]
  = "{ \"quorate\": 1, \"protocol\": \"vector-clocks\", \"until\": \"1s\", " NODES " }\n";
static const char store[]
  = "{ \"quorate\": 1, \"protocol\": \"quorum-store\", \"until\": \"1s\", " NODES ",\n"
    "  \"clients\": [{ \"id\": \"ann\", \"at\": \"A\" }, { \"id\": \"bo\", \"at\": \"B\" }],\n"
    "  \"script\": [{ \"at\": \"10ms\", \"do\": \"write\", \"client\": \"ann\",\n"
    "               \"key\": \"cart\", \"value\": \"v7\" }] }\n";

static void
wait_for_edit (Fixture *fixture)
{
  quo_document_wait_for_verdicts (fixture->document);
  wait_until (quo_canvas_view (
                quo_diagram_view_canvas (quo_run_page_shown_view (fixture->window->page, NULL)))
                ->interaction.frozen
              == NULL);
  hands_rest (fixture->window);
}

static gboolean
is_free (QuoDiagramView *view, QuoPoint point)
{
  g_autoptr (GArray) ends = quo_gesture_lane_ends (quo_diagram_view_canvas (view));

  /* The "+" that rests at the end of a lane has its own time. */
  quo_each (const QuoLaneSpot, end, ends)
    if (hypotf (end->point.x - point.x, end->point.y - point.y) <= QUO_GESTURE_REACH + 1)
      return FALSE;
  for (int dx = -9; dx <= 9; dx += 9)
    for (int dy = -9; dy <= 9; dy += 9)
      {
        guint64 hit = quo_canvas_hit (quo_diagram_view_canvas (view), point.x + (float) dx,
                                      point.y + (float) dy);

        if (hit != 0 && quo_thing_kind (hit) != QUO_THING_PARTICIPANT)
          return FALSE;
      }
  return TRUE;
}

/* Returns the last free spot of @lane that is at least @margin px before the end of the view. */
static QuoLaneSpot
free_spot (QuoDiagramView *view, guint lane, int margin)
{
  QuoLaneSpot spot;
  QuoPoint point;

  g_assert_true (quo_gesture_lane_point (quo_diagram_view_canvas (view), lane, 0, &point));
  g_assert_true (quo_gesture_lane_at (quo_diagram_view_canvas (view), point, &spot));

  for (int along = (int) (spot.is_sideways
                            ? quo_canvas_view (quo_diagram_view_canvas (view))->viewport.width
                            : quo_canvas_view (quo_diagram_view_canvas (view))->viewport.height)
                   - margin;
       along > 0; along -= 3)
    {
      *(spot.is_sideways ? &point.x : &point.y) = (float) along;
      if (quo_gesture_lane_at (quo_diagram_view_canvas (view), point, &spot) && spot.is_inside
          && is_free (view, point))
        {
          spot.point = point;
          return spot;
        }
    }
  g_error ("Lane %u has no free spot", lane);
}

static void
type_and_enter (Fixture *fixture, QuoDiagramView *view, const char *text)
{
  g_autofree char *command = g_strdup_printf ("type --delay 0 '%s\r'", text);

  g_assert_nonnull (find_widget (GTK_WIDGET (view), GTK_TYPE_POPOVER));
  hands_send (fixture->window, command);
  wait_until (find_widget (GTK_WIDGET (view), GTK_TYPE_POPOVER) == NULL
              || shows (find_widget (GTK_WIDGET (view), GTK_TYPE_POPOVER), ": "));
  g_assert_null (find_widget (GTK_WIDGET (view), GTK_TYPE_POPOVER));
  wait_for_edit (fixture);
}

static QuoTime
click_plus (QuoDiagramView *view, guint lane, int margin)
{
  QuoLaneSpot spot = free_spot (view, lane, margin);

  hands_click_at (view, GDK_BUTTON_PRIMARY, spot.point.x, spot.point.y);
  return spot.time;
}

/* One view gets an action of the first node, and the other one of the last participant. */
static void
add_action (Fixture *fixture, const char *name)
{
  guint n
    = quo_scenario_n_nodes (scenario_of (fixture)) + quo_scenario_n_clients (scenario_of (fixture));

  for (guint i = 0; i < 2; i++)
    {
      const char *usual = lane_views[(i + strlen (name)) % 2];
      QuoDiagramView *view = starter_view (fixture, starter_lane_view (name, i, usual));
      QuoTime time = click_plus (view, i * (n - 1), 30);

      if (find_widget (GTK_WIDGET (view), GTK_TYPE_POPOVER) != NULL)
        type_and_enter (fixture, view, "");
      g_test_message ("added: %s", quo_document_undo_name (fixture->document));
      scripted_event (fixture, i * (n - 1), time);
      starter_check_edits (fixture, 1);
    }
}

static void
plus_adds_an_action (Fixture *fixture, gconstpointer data)
{
  hands_focus (fixture->window);
  starters_each (fixture, 8, NULL, add_action);
}

/* The client has no operation yet. */
static void
plus_continues_the_script (Fixture *fixture, gconstpointer data)
{
  hands_focus (fixture->window);
  starter_open_text (fixture, "store", store);
  for (guint i = 0; i < G_N_ELEMENTS (lane_views); i++)
    {
      QuoDiagramView *view = starter_view (fixture, lane_views[i]);
      QuoTime time = click_plus (view, 4, 30);

      type_and_enter (fixture, view, "");
      if (i > 0)
        hands_press (fixture->window, "t e a Return");

      QuoEvent call = scripted_event (fixture, 4, time);
      QuoNames *names = quo_trace_names (starter_trace (fixture));

      g_assert_cmpuint (call.kind, ==, QUO_EVENT_INVOKE);
      g_assert_cmpstr (quo_names_get (names, call.values[1]), ==, "cart");
      g_assert_cmpstr (quo_names_get (names, call.values[2]), ==, i == 0 ? "v8" : "tea");
      g_assert_cmpuint (quo_document_selection (fixture->document), ==,
                        quo_thing_id (QUO_THING_EVENT, call.index));
      starter_check_edits (fixture, i == 0 ? 1 : 2);
    }
}

/* The client of A begins a write at 10 ms. */
static void
a_node_prefers_a_free_client (Fixture *fixture, gconstpointer data)
{
  starter_open_text (fixture, "busy", store);
  for (guint i = 0; i < 2; i++)
    {
      QuoDiagramView *view = starter_view (fixture, "sequence");
      QuoTime time = (i == 0 ? 500 : 11) * QUO_MILLISECOND;

      quo_document_set_time (fixture->document, time);
      quo_document_select (fixture->document, quo_thing_id (QUO_THING_PARTICIPANT, 0));
      hands_press (fixture->window, "a");
      hands_click (hands_find (view, "Send a Write"));
      wait_for_edit (fixture);
      message_at (fixture, 3 + i, 0, time);
      starter_check_edits (fixture, 1);
    }
}

/* Drags from @start to the lane @to, @length px later. The button stays down. */
static QuoTime
drag_plus (QuoDiagramView *view, QuoLaneSpot start, guint to, float length)
{
  QuoLaneSpot end;
  QuoPoint point;

  g_assert_true (quo_gesture_lane_point (quo_diagram_view_canvas (view), to, 0, &point));
  point = start.is_sideways ? (QuoPoint){ start.point.x + length, point.y }
                            : (QuoPoint){ point.x, start.point.y + length };
  g_assert_true (quo_gesture_lane_at (quo_diagram_view_canvas (view), point, &end));
  hands_drag (view, start.point.x, start.point.y, point.x, point.y);
  return end.time;
}

static QuoEvent
draw_message (Fixture *fixture, QuoDiagramView *view, guint from, guint to)
{
  QuoLaneSpot start = free_spot (view, from, 80);
  QuoTime arrival = drag_plus (view, start, to, 36);

  hands_release (view);
  wait_for_edit (fixture);

  QuoEvent send = message_at (fixture, from, to, start.time);

  g_assert_cmpint (arrival, >, start.time);
  g_assert_cmpuint (quo_trace_kind (starter_trace (fixture), send.peer), ==, QUO_EVENT_DELIVER);
  g_assert_cmpint (quo_trace_time (starter_trace (fixture), send.peer), ==, arrival);
  return send;
}

static void
delete_send (Fixture *fixture, const char *name)
{
  guint n = quo_scenario_n_actions (scenario_of (fixture));
  QuoEvent send = draw_message (fixture, starter_view (fixture, "sequence"), 0, 1);

  g_assert_cmpuint (quo_scenario_n_actions (scenario_of (fixture)), ==, n + 1);
  gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.act-on-message", "(su)",
                              "duplicate", send.index);
  quo_player_pause (quo_window_player (fixture->window));
  wait_until_idle (fixture->window);
  g_assert_cmpuint (quo_scenario_n_actions (scenario_of (fixture)), ==, n + 2);
  quo_document_select (fixture->document, quo_thing_id (QUO_THING_EVENT, send.cause));
  hands_press (fixture->window, "Delete");
  g_assert_cmpuint (quo_scenario_n_actions (scenario_of (fixture)), ==, n);
  hands_press (fixture->window, "ctrl+z");
  g_assert_cmpuint (quo_scenario_n_actions (scenario_of (fixture)), ==, n + 2);
  quo_document_select (fixture->document, quo_thing_id (QUO_THING_EVENT, send.cause));
  hands_press (fixture->window, "BackSpace");
  g_assert_cmpuint (quo_scenario_n_actions (scenario_of (fixture)), ==, n);
  g_free (starter_save (fixture));
}

static void
a_send_is_deleted_with_its_faults (Fixture *fixture, gconstpointer data)
{
  starters_each (fixture, 3, can_send, delete_send);
}

/* Finds a point at which a click selects @event. */
static gboolean
locate (QuoDiagramView *view, guint32 event, QuoPoint *ret_point)
{
  QuoScene *scene = quo_canvas_scene (quo_diagram_view_canvas (view));
  guint64 thing = quo_thing_id (QUO_THING_EVENT, event);

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      QuoBox box = quo_scene_get_bounds (scene, i);
      QuoPoint at = { roundf (box.x + box.width / 2), roundf (box.y + box.height / 2) };

      *ret_point = at;
      if (quo_scene_get_id (scene, i) == thing && at.x > 80 && at.y > 50
          && at.x < quo_canvas_view (quo_diagram_view_canvas (view))->viewport.width - 20
          && at.y < quo_canvas_view (quo_diagram_view_canvas (view))->viewport.height - 40
          && quo_canvas_hit (quo_diagram_view_canvas (view), at.x, at.y) == thing)
        return TRUE;
    }
  return FALSE;
}

static void
choose (Fixture *fixture, QuoDiagramView *view, const char *label)
{
  g_assert_nonnull (hands_find (view, label));
  hands_hover (hands_find (view, label));
  hands_send (fixture->window, "click --delay 0 1");
}

/* Returns the place of the caption with @text in the story. */
static guint
find_caption (Fixture *fixture, const char *text)
{
  for (guint i = 0; i < quo_scenario_n_story (scenario_of (fixture)); i++)
    if (g_str_equal (quo_scenario_story (scenario_of (fixture), i)->text, text))
      return i;
  g_assert_not_reached ();
}

static void
caption_event (Fixture *fixture, QuoDiagramView *view, guint32 event, const char *text)
{
  QuoPoint at;

  g_assert_true (locate (view, event, &at));
  hands_click_at (view, GDK_BUTTON_SECONDARY, at.x, at.y);
  choose (fixture, view, "Add Caption Here");
  type_and_enter (fixture, view, text);
  g_assert_cmpint (quo_run_page_layout (fixture->window->page), ==, QUO_LAYOUT_SCENARIO);
  g_assert_nonnull (hands_find (quo_run_page_story (fixture->window->page), text));
}

static void
add_caption (Fixture *fixture, const char *name)
{
  QuoDiagramView *view = starter_view (fixture, "sequence");
  QuoEvent send = { .index = quo_trace_length (starter_trace (fixture)) };
  QuoPoint at;

  while (send.kind != QUO_EVENT_SEND || send.peer == QUO_NO_EVENT
         || !locate (view, send.index, &at))
    quo_trace_read (starter_trace (fixture), send.index - 1, &send);
  caption_event (fixture, view, send.index, "so");

  QuoTrace *trace = starter_trace (fixture);
  guint nth = find_caption (fixture, "so");
  const QuoStoryStep *step = quo_document_story (fixture->document, nth);
  g_autofree char *path = g_strdup_printf ("story.%u.at", nth);
  g_auto (QuoPassage) passage = { 0 };

  quo_passage_init (&passage, quo_document_run (fixture->document), nth);
  g_assert_cmpuint (quo_scenario_n_values (scenario_of (fixture), path), >, 0);
  g_assert_cmpint (step->at, ==, quo_trace_time (trace, send.peer));
  g_assert_cmpstr (step->show, ==, "sequence");
  g_assert_cmpint (quo_scenario_find (scenario_of (fixture), step->look_at[1]), ==, send.to);
  g_assert_true (quo_find_matches (passage.focus->pdata[0], send.index));
  for (guint32 i = 0; quo_trace_time (trace, i) < send.time; i++)
    g_assert_false (quo_find_matches (passage.focus->pdata[0], i));
  starter_check_edits (fixture, 1);
}

static void
a_caption_takes_time_view_and_selection (Fixture *fixture, gconstpointer data)
{
  hands_focus (fixture->window);
  starters_each (fixture, 12, NULL, add_caption);
}

/* A starter has usually played to its end before the first caption is written. */
static void
caption_earlier_times (Fixture *fixture, const char *view_id)
{
  starter_open (fixture, "quorum-store");

  QuoDiagramView *view = starter_view (fixture, view_id);
  QuoEvent send = { 0 };
  QuoPoint at;

  quo_document_set_time (fixture->document, quo_run_end (quo_document_run (fixture->document)));
  while (send.kind != QUO_EVENT_SEND || !locate (view, send.index, &at))
    quo_trace_read (starter_trace (fixture), send.index + 1, &send);
  hands_click_at (view, GDK_BUTTON_PRIMARY, at.x, at.y);
  hands_press (fixture->window, "t");
  type_and_enter (fixture, view, "one");
  g_assert_cmpint (quo_document_story (fixture->document, find_caption (fixture, "one"))->at, ==,
                   quo_trace_time (starter_trace (fixture), send.peer));

  /* Nothing is drawn between the lanes of alice and A after her write. */
  QuoPoint other;

  quo_document_set_time (fixture->document, quo_run_end (quo_document_run (fixture->document)));
  wait_for_edit (fixture);
  g_assert_true (
    quo_gesture_lane_point (quo_diagram_view_canvas (view), 3, 150 * QUO_MILLISECOND, &at));
  g_assert_true (
    quo_gesture_lane_point (quo_diagram_view_canvas (view), 0, 150 * QUO_MILLISECOND, &other));
  hands_click_at (view, GDK_BUTTON_SECONDARY, (at.x + other.x) / 2, (at.y + other.y) / 2);
  choose (fixture, view, "Add Caption Here");
  type_and_enter (fixture, view, "two");

  /* The captions are in the order of their times. */
  guint nth = find_caption (fixture, "two");

  g_assert_cmpint (find_caption (fixture, "one") < nth, ==,
                   quo_trace_time (starter_trace (fixture), send.peer) < 150 * QUO_MILLISECOND);
  g_assert_cmpint (ABS (quo_document_story (fixture->document, nth)->at - 150 * QUO_MILLISECOND), <,
                   10 * QUO_MILLISECOND);
  g_assert_null (quo_document_story (fixture->document, nth)->look_at[0]);
  hands_press (fixture->window, "ctrl+z");
  hands_press (fixture->window, "ctrl+z");
}

static void
a_caption_goes_where_the_user_points (Fixture *fixture, gconstpointer data)
{
  hands_focus (fixture->window);
  caption_earlier_times (fixture, "sequence");
  caption_earlier_times (fixture, "figure");
}

static void
every_view_takes_a_caption (Fixture *fixture, gconstpointer data)
{
  for (guint i = 0; quo_diagram_classes ()[i] != NULL; i++)
    {
      const QuoDiagramClass *klass = quo_diagram_classes ()[i];

      if (!sample_has (i, 7))
        continue;
      starter_open (fixture, g_str_equal (klass->id, "spread") ? "gossip" : "raft");

      QuoDiagramView *view = starter_view (fixture, klass->id);

      quo_document_set_time (fixture->document, 30 * QUO_MILLISECOND);
      hands_press (fixture->window, "t");
      type_and_enter (fixture, view, "<b>");

      const QuoStoryStep *step
        = quo_document_story (fixture->document, find_caption (fixture, "<b>"));

      g_assert_cmpstr (step->show, ==, klass->id);
      g_assert_cmpint (step->at, ==, 30 * QUO_MILLISECOND);
      starter_check_edits (fixture, 1);
    }
}

static void
a_caption_is_corrected_and_removed (Fixture *fixture, gconstpointer data)
{
  starter_open_text (fixture, "corrected", store);

  QuoDiagramView *view = starter_view (fixture, "sequence");

  hands_press (fixture->window, "t");
  hands_send (fixture->window, "key Return");
  g_assert_nonnull (hands_find (view, "A caption needs text"));
  type_and_enter (fixture, view, "one");

  guint n = quo_scenario_n_story (scenario_of (fixture)), nth = find_caption (fixture, "one");

  click_action (fixture, "edit.change-caption");
  type_and_enter (fixture, view, "two");
  g_assert_cmpuint (quo_scenario_n_story (scenario_of (fixture)), ==, n);
  g_assert_cmpuint (find_caption (fixture, "two"), ==, nth);
  for (; n > 0; n--)
    {
      g_assert_cmpuint (quo_scenario_n_story (scenario_of (fixture)), ==, n);
      quo_document_set_time (fixture->document, quo_document_end (fixture->document));
      hands_press (fixture->window, "shift+t");
      choose (fixture, view, "Remove");
      wait_for_edit (fixture);
    }
  g_assert_null (quo_json_get (quo_scenario_json (scenario_of (fixture)), "story"));
}

static void
a_file_gets_only_the_authors_words (Fixture *fixture, gconstpointer data)
{
  hands_focus (fixture->window);
  starter_open (fixture, "two-phase-commit");

  QuoDiagramView *view = starter_view (fixture, "sequence");
  g_autoptr (QuoNarrative) narrative
    = quo_narrative_ref (quo_run_narrate (quo_document_run (fixture->document), NULL));
  g_autoptr (GArray) slides
    = quo_narrative_list_steps (narrative, quo_document_run (fixture->document), 0, QUO_TIME_NEVER,
                                QUO_DECK_STEPS_MAX);

  quo_document_set_time (fixture->document, quo_document_end (fixture->document));
  hands_press (fixture->window, "t");
  type_and_enter (fixture, view, "mine");
  g_assert_cmpuint (quo_scenario_n_story (scenario_of (fixture)), ==, 1);
  g_assert_true (quo_scenario_has_generated_steps (scenario_of (fixture)));

  QuoTime at = QUO_TIME_NEVER;

  quo_each (const QuoMomentStep, slide, slides)
    if (g_str_has_prefix (slide->moment->text, "C commits"))
      {
        transcript_check (PROGRAM, "two-phase-commit", "commit", slide->moment->text);
        assert_mentions (slide->moment->text, "T1", "2 of 2");
        at = slide->time;
      }
  g_assert_cmpint (at, !=, QUO_TIME_NEVER);
  hands_press (fixture->window, "ctrl+z");
  wait_for_edit (fixture);
  g_assert_cmpuint (quo_scenario_n_story (scenario_of (fixture)), ==, 0);

  /* The other key replaces the step of the time shown. */
  wait_until (quo_document_request_narrative (fixture->document) != NULL);
  quo_document_set_time (fixture->document, at);
  hands_press (fixture->window, "shift+t");
  type_and_enter (fixture, view, "decided");
  g_assert_cmpuint (quo_scenario_n_story (scenario_of (fixture)), ==, 1);
  g_assert_cmpint (quo_document_story (fixture->document, find_caption (fixture, "decided"))->at,
                   ==, at);
  starter_check_edits (fixture, 1);
}

/* The captions are written out of order, and the run is edited after them. */
static void
a_drawing_is_shared_as_a_lesson (Fixture *fixture, gconstpointer data)
{
  static const char *const texts[] = { "It starts.", "It spreads.", "It returns." };
  g_autofree char *path = g_build_filename (fixture->folder, "lesson.html", NULL), *page = NULL;
  guint32 sends[3];

  hands_focus (fixture->window);
  starter_open_text (fixture, "drawing", blank);

  QuoDiagramView *view = starter_view (fixture, "space-time");

  for (guint i = 0; i < 3; i++)
    sends[i] = draw_message (fixture, view, i, (i + 1) % 3).index;
  for (guint i = 3; i-- > 0;)
    caption_event (fixture, view, sends[i], texts[i]);
  click_plus (view, 1, 30);
  wait_for_edit (fixture);
  quo_window_export_steps (fixture->window, path);
  wait_until (shows (fixture->window, "Exported"));
  g_test_message ("lesson: %s", path);
  g_assert_true (g_file_get_contents (path, &page, NULL, NULL));
  for (guint i = 0; i < 3; i++)
    {
      if (i > 0)
        g_assert_cmpuint (find_caption (fixture, texts[i - 1]), <,
                          find_caption (fixture, texts[i]));
      g_assert_nonnull (strstr (page, texts[i]));
    }
  starter_check_edits (fixture, 7);
}

static void
the_card_compares_the_chosen_pair (Fixture *fixture, gconstpointer data)
{
  QuoTime times[3];
  QuoPoint at;

  starter_open_text (fixture, "pair", blank);

  QuoDiagramView *view = starter_view (fixture, "space-time");

  for (guint i = 0; i < 3; i++)
    {
      times[i] = click_plus (view, i, 60);
      wait_for_edit (fixture);
    }
  for (guint i = 0; i < 3; i += 2)
    {
      for (guint32 event = scripted_event (fixture, i, times[i]).index; !locate (view, event, &at);
           event++)
        g_assert_cmpuint (event, <, 100);
      hands_click_at (view, GDK_BUTTON_PRIMARY, at.x, at.y);
      hands_send (fixture->window, i == 0 ? "keydown shift" : "keyup shift");
    }

  g_autofree char *text = quo_scene_to_text (quo_canvas_scene (quo_diagram_view_canvas (view)));

  g_assert_nonnull (strstr (text, "c1 is concurrent with a1"));
  g_assert_null (strstr (text, "b1 is concurrent"));
  g_assert_null (strstr (text, " vs "));
}

static void
drag_axis (QuoDiagramView *view, double from, double to)
{
  QuoBox axis;

  if (quo_gesture_axis_box (quo_diagram_view_canvas (view), &axis))
    hands_drag (view, from, axis.y + 12, to, axis.y + 12);
  else if (g_str_equal (quo_canvas_diagram_class (quo_diagram_view_canvas (view))->id,
                        "space-time"))
    hands_drag (view, from, 12, to, 12);
  else
    hands_drag (view, 20, from, 20, to);
}

static void
click_bar (QuoDiagramView *view, const char *label)
{
  g_autoptr (QuoScene) scene = quo_canvas_gesture_scene (quo_diagram_view_canvas (view));
  guint i = 0;

  while (g_strcmp0 (quo_scene_get_text (scene, i), label) != 0)
    i++;

  QuoBox box = quo_scene_get_bounds (scene, i);

  hands_click_at (view, GDK_BUTTON_PRIMARY, box.x + 5, box.y + 5);
}

/* Returns the height of the image that the bar's button copies. */
static guint32
copy_height (QuoDiagramView *view)
{
  GdkClipboard *clipboard = gtk_widget_get_clipboard (GTK_WIDGET (view));
  g_autoptr (GOutputStream) stream = g_memory_output_stream_new_resizable ();

  gdk_clipboard_set_content (clipboard, NULL);
  click_bar (view, "Copy");
  wait_until (gdk_clipboard_get_content (clipboard) != NULL);
  gdk_content_provider_write_mime_type_async (gdk_clipboard_get_content (clipboard), "image/png",
                                              stream, G_PRIORITY_DEFAULT, NULL, NULL, NULL);
  wait_until (g_memory_output_stream_get_data_size (G_MEMORY_OUTPUT_STREAM (stream)) > 24);
  return GUINT32_FROM_BE (
    ((guint32 *) g_memory_output_stream_get_data (G_MEMORY_OUTPUT_STREAM (stream)))[5]);
}

static QuoTime
range_end (QuoDiagramView *view, guint nth)
{
  QuoTime ends[2];

  quo_canvas_get_stretch (quo_diagram_view_canvas (view), &ends[0], &ends[1]);
  return ends[nth];
}

static void
a_range_is_adjusted_copied_and_exported (Fixture *fixture, gconstpointer data)
{
  starter_open (fixture, "two-phase-commit");

  QuoDiagramView *view = starter_view (fixture, "sequence");

  quo_document_set_time (fixture->document, 0);
  drag_axis (view, 150, 230);
  hands_release (view);

  QuoTime from = range_end (view, 0), to = range_end (view, 1), exported = 0;
  guint32 height = copy_height (view);
  QuoPoint end;

  g_assert_true (quo_gesture_lane_point (quo_diagram_view_canvas (view), 0, to, &end));
  drag_axis (view, end.y, 420);
  hands_press (fixture->window, "Escape");
  hands_release (view);
  g_assert_cmpint (range_end (view, 1), ==, to);
  drag_axis (view, end.y, 420);
  hands_release (view);
  g_assert_cmpint (range_end (view, 0), ==, from);
  g_assert_cmpint (range_end (view, 1), >, to);
  g_assert_cmpuint (copy_height (view), >, height);
  click_bar (view, "Export…");

  g_autoptr (GList) windows = gtk_window_list_toplevels ();
  QuoPictureChoice choice;

  for (GList *l = windows; l != NULL; l = l->next)
    if (QUO_IS_EXPORT_DIALOG (l->data) && quo_export_form_read (l->data, &choice, NULL))
      {
        exported = choice.is_whole ? choice.figure.to - choice.figure.from : 0;
        gtk_window_close (l->data);
        break;
      }
  g_assert_cmpint (exported, ==, range_end (view, 1) - from);
  hands_press (fixture->window, "Escape");
  g_assert_cmpint (range_end (view, 1), ==, 0);
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "plus-adds-an-action", plus_adds_an_action },
    { "plus-continues-the-script", plus_continues_the_script },
    { "a-node-prefers-a-free-client", a_node_prefers_a_free_client },
    { "a-send-is-deleted-with-its-faults", a_send_is_deleted_with_its_faults, AS_USER },
    { "a-caption-takes-time-view-and-selection", a_caption_takes_time_view_and_selection },
    { "a-caption-goes-where-the-user-points", a_caption_goes_where_the_user_points },
    { "every-view-takes-a-caption", every_view_takes_a_caption },
    { "a-file-gets-only-the-authors-words", a_file_gets_only_the_authors_words },
    { "a-caption-is-corrected-and-removed", a_caption_is_corrected_and_removed },
    { "a-drawing-is-shared-as-a-lesson", a_drawing_is_shared_as_a_lesson },
    { "the-card-compares-the-chosen-pair", the_card_compares_the_chosen_pair },
    { "a-range-is-adjusted-copied-and-exported", a_range_is_adjusted_copied_and_exported },
  };

  return run_journeys (argc, argv, "/ui/window/edit-add/", claims, G_N_ELEMENTS (claims));
}
