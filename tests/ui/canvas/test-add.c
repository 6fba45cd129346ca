/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Adds actions and messages on the lanes, and selects ranges. */

#include "common/document.h"
#include "fixture.h"

#include "base/each.h"

#include "add-queries.h"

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
  hands_rest (fixture->canvas);
  g_assert_null (quo_canvas_view (fixture->canvas)->interaction.frozen);
}

static gboolean
is_free (QuoCanvas *view, QuoPoint point)
{
  g_autoptr (GArray) ends = quo_gesture_lane_ends (view);

  /* The "+" that rests at the end of a lane has its own time. */
  quo_each (const QuoLaneSpot, end, ends)
    if (hypotf (end->point.x - point.x, end->point.y - point.y) <= QUO_GESTURE_REACH + 1)
      return FALSE;
  for (int dx = -9; dx <= 9; dx += 9)
    for (int dy = -9; dy <= 9; dy += 9)
      {
        guint64 hit = quo_canvas_hit (view, point.x + (float) dx, point.y + (float) dy);

        if (hit != 0 && quo_thing_kind (hit) != QUO_THING_PARTICIPANT)
          return FALSE;
      }
  return TRUE;
}

/* Returns the last free spot of @lane that is at least @margin px before the end of the view. */
static QuoLaneSpot
free_spot (QuoCanvas *view, guint lane, int margin)
{
  QuoLaneSpot spot;
  QuoPoint point;

  g_assert_true (quo_gesture_lane_point (view, lane, 0, &point));
  g_assert_true (quo_gesture_lane_at (view, point, &spot));

  for (int along = (int) (spot.is_sideways ? quo_canvas_view (view)->viewport.width
                                           : quo_canvas_view (view)->viewport.height)
                   - margin;
       along > 0; along -= 3)
    {
      *(spot.is_sideways ? &point.x : &point.y) = (float) along;
      if (quo_gesture_lane_at (view, point, &spot) && spot.is_inside && is_free (view, point))
        {
          spot.point = point;
          return spot;
        }
    }
  g_error ("Lane %u has no free spot", lane);
}

static QuoTime
click_plus (QuoCanvas *view, guint lane, int margin)
{
  QuoLaneSpot spot = free_spot (view, lane, margin);

  hands_click_at (view, BUTTON_PRIMARY, spot.point.x, spot.point.y);
  return spot.time;
}

/* Drags from @start to the lane @to, @length px later. The button stays down. */
static QuoTime
drag_plus (QuoCanvas *view, QuoLaneSpot start, guint to, float length)
{
  QuoLaneSpot end;
  QuoPoint point;

  g_assert_true (quo_gesture_lane_point (view, to, 0, &point));
  point = start.is_sideways ? (QuoPoint){ start.point.x + length, point.y }
                            : (QuoPoint){ point.x, start.point.y + length };
  g_assert_true (quo_gesture_lane_at (view, point, &end));
  hands_drag (view, start.point.x, start.point.y, point.x, point.y);
  return end.time;
}

static QuoEvent
draw_message (Fixture *fixture, QuoCanvas *view, guint from, guint to)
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
send_message (Fixture *fixture, const char *name)
{
  for (guint i = 0; i < G_N_ELEMENTS (lane_views); i++)
    {
      draw_message (fixture, starter_view (fixture, lane_views[i]), 0, 1);
      starter_check_edits (fixture, 1);
    }
}

static void
a_message_arrives_where_it_is_dropped (Fixture *fixture, gconstpointer data)
{
  starters_each (fixture, 3, can_send, send_message);
}

/* The button is released before the canvas knows the message's latency. */
static void
a_long_run_gets_a_message (Fixture *fixture, gconstpointer data)
{
  starter_open_text (fixture, "long",
                     "{ \"quorate\": 1, \"protocol\": \"vector-clocks\", \"until\": \"30s\", " NODES
                     ",\n"
                     "  \"script\": [{ \"at\": \"1ms\", \"every\": \"2ms\",\n"
                     "               \"do\": \"local\", \"node\": \"C\" }] }\n");
  g_assert_cmpuint (quo_trace_length (starter_trace (fixture)), >, 20000);
  quo_document_set_time (fixture->document, 0);

  QuoCanvas *view = starter_view (fixture, "sequence");

  quo_canvas_await_layout (view);

  QuoLaneSpot start = free_spot (view, 0, 200);
  QuoTime arrival = drag_plus (view, start, 0, 100);

  hands_glide (view, fixture->pointer.x + 170, fixture->pointer.y);
  hands_release (view);
  wait_for_edit (fixture);
  g_assert_cmpint (quo_trace_time (starter_trace (fixture),
                                   message_at (fixture, 0, 1, start.time).peer),
                   ==, arrival);
}

static void
plus_below_the_playhead_is_later (Fixture *fixture, gconstpointer data)
{
  starter_open (fixture, "vector-clocks");

  QuoCanvas *view = starter_view (fixture, "sequence");
  QuoTime end = quo_document_end (fixture->document);
  QuoPoint at;
  QuoStrip strip;

  g_assert_true (quo_gesture_lane_point (view, 0, 0, &at));
  g_assert_true (
    quo_diagram_strip (quo_canvas_peek_diagram (view), quo_canvas_view (view), 0, end, &strip));
  hands_click_at (view, BUTTON_PRIMARY, at.x, strip.to - quo_canvas_view (view)->viewport.y + 20);

  QuoScenario *edited = scenario_of (fixture);

  g_assert_cmpint (quo_scenario_action_time (edited, quo_scenario_n_actions (edited) - 1), >, end);
  g_assert_cmpint (quo_scenario_until (edited), <, 3 * end);
}

static void
an_impossible_edit_changes_nothing (Fixture *fixture, gconstpointer data)
{
  for (guint i = 0; i < 3; i++)
    {
      starter_open_text (fixture, "refused", i == 0 ? store : blank);

      QuoCanvas *view = starter_view (fixture, "space-time");

      drag_plus (view, free_spot (view, 0, 120), 1, i == 1 ? -60 : 60);
      if (i == 2)
        hands_press (fixture->canvas, "Escape");
      hands_release (view);
      starter_check_unchanged (fixture);
    }
  fixture_act (fixture, "{ \"at\": \"1ms\", \"do\": \"crash\", \"node\": \"A\" }");
  wait_for_edit (fixture);
  click_plus (starter_view (fixture, "space-time"), 0, 30);
  starter_check_edits (fixture, 1);
}

static void
add_and_send_with_keys (Fixture *fixture, const char *id)
{
  starter_open_text (fixture, "keys", blank);
  starter_view (fixture, id);
  quo_document_set_time (fixture->document, 100 * QUO_MILLISECOND);
  hands_press (fixture->canvas, "l a");
  g_assert_cmpuint (scripted_event (fixture, 0, 100 * QUO_MILLISECOND).kind, ==, QUO_EVENT_COMMAND);
  quo_document_set_time (fixture->document, 200 * QUO_MILLISECOND);
  hands_press (fixture->canvas, g_str_equal (id, "figure") ? "s Down Return" : "s Right Return");
  wait_for_edit (fixture);
  message_at (fixture, 0, 2, 200 * QUO_MILLISECOND);
  starter_check_edits (fixture, 2);
}

static void
keys_add_and_send (Fixture *fixture, gconstpointer data)
{
  add_and_send_with_keys (fixture, "sequence");
  add_and_send_with_keys (fixture, "figure");
}

static void
h_heals_outside_network (Fixture *fixture, gconstpointer data)
{
  starter_open (fixture, "quorum-store");
  quo_document_set_time (fixture->document, 10 * QUO_MILLISECOND);
  fixture_act (fixture, "{\"do\": \"isolate\", \"node\": \"A\"}");
  quo_document_wait_for_verdicts (fixture->document);
  quo_document_set_time (fixture->document, 50 * QUO_MILLISECOND);
  g_assert_true (quo_replay_has_cuts (quo_document_replay (fixture->document)));
  starter_view (fixture, "sequence");
  hands_press (fixture->canvas, "h");
  quo_document_wait_for_verdicts (fixture->document);
  quo_document_set_time (fixture->document, 60 * QUO_MILLISECOND);
  g_assert_false (quo_replay_has_cuts (quo_document_replay (fixture->document)));
}

static void
drag_axis (QuoCanvas *view, double from, double to)
{
  QuoBox axis;

  if (quo_gesture_axis_box (view, &axis))
    hands_drag (view, from, axis.y + 12, to, axis.y + 12);
  else if (g_str_equal (quo_canvas_diagram_class (view)->id, "space-time"))
    hands_drag (view, from, 12, to, 12);
  else
    hands_drag (view, 20, from, 20, to);
}

/* Every arrow that is drawn between the ends of the drag is in the range, and no other. */
static void
select_range (Fixture *fixture, const char *name)
{
  const char *id = starter_lane_view (name, 1, lane_views[strlen (name) % 2]);
  gboolean is_sideways = !g_str_equal (id, "sequence");
  QuoCanvas *view = starter_view (fixture, id);
  QuoTrace *trace = starter_trace (fixture);
  QuoTime from = 0, to = 0;
  guint n_arrows = 0;

  quo_document_set_time (fixture->document, 0);
  quo_canvas_get_stretch (view, &from, &to);
  g_assert_cmpint (to, ==, 0);

  /* A count among the times of Sequence is a button, so the drag starts above it. */
  int start = 400;

  while (!is_sideways && quo_thing_kind (quo_canvas_hit (view, 20, start)) == QUO_THING_QUIET)
    start -= 4;
  drag_axis (view, start, 150);
  hands_release (view);
  quo_canvas_get_stretch (view, &from, &to);
  g_assert_cmpint (from, <, to);

  QuoScene *scene = quo_canvas_scene (view);

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      guint64 thing = quo_scene_get_id (scene, i);
      QuoPoint tail, head;

      if (quo_thing_kind (thing) != QUO_THING_EVENT
          || quo_trace_kind (trace, (guint32) thing) != QUO_EVENT_SEND
          || !quo_scene_get_ends (scene, i, &tail, &head)
          || fabsf (is_sideways ? head.y - tail.y : head.x - tail.x) < 20)
        continue;

      /* In Sequence, a message stands where it arrives. */
      guint32 event = is_sideways ? (guint32) thing : quo_trace_peer (trace, (guint32) thing);
      QuoTime time = event != QUO_NO_EVENT ? quo_trace_time (trace, event) : quo_trace_end (trace);
      double place = is_sideways ? tail.x : head.y;

      n_arrows++;
      g_assert_true (place < 190 || time >= from);
      g_assert_true (place > 360 || time <= to);
      g_assert_true (place < 440 || time >= to);
    }
  g_assert_cmpuint (n_arrows, >, 0);
  starter_check_unchanged (fixture);
}

static void
the_axis_selects_a_range (Fixture *fixture, gconstpointer data)
{
  starters_each (fixture, 8, NULL, select_range);
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "a-message-arrives-where-it-is-dropped", a_message_arrives_where_it_is_dropped },
    { "a-long-run-gets-a-message", a_long_run_gets_a_message },
    { "plus-below-the-playhead-is-later", plus_below_the_playhead_is_later },
    { "an-impossible-edit-changes-nothing", an_impossible_edit_changes_nothing },
    { "h-heals-outside-network", h_heals_outside_network },
    { "keys-add-and-send", keys_add_and_send },
    { "the-axis-selects-a-range", the_axis_selects_a_range },
  };

  return run_claims (argc, argv, "/ui/canvas/add/", claims, G_N_ELEMENTS (claims));
}
