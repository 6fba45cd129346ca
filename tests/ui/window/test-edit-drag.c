/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Drags arrowheads, operations and faults with the real pointer. With -m perf, it measures the time
 * from a move to the frame with its result instead. */

#include "canvas/gestures/gesture.h"
#include "diagram/pages/registry.h"
#include "diagram/views/network/pin.h"
#include "document/answer.h"
#include "document/investigation.h"
#include "document/kept-runs.h"
#include "document/preview.h"
#include "widget/timeline/scrubber.h"

#include "../../bench/bench.h"
#include "starters.h"

#include "../canvas/drag-queries.h"

#define MS QUO_MILLISECOND

/* The write reaches B (participant 1) at 135 ms, and bob's read at 155 ms. */
#define REPLICA(until)                                                                           \
  "{\"quorate\": 1, \"protocol\": \"primary-backup\", \"until\": \"" until "\",\n"               \
  " \"options\": {\"replication\": \"asynchronous\", \"reads\": \"local\"},\n"                   \
  " \"nodes\": [\"A\", \"B\"],\n"                                                                \
  " \"network\": {\"latency\": \"10ms\", \"client-latency\": \"5ms\"},\n"                        \
  " \"clients\": [{\"id\": \"alice\", \"at\": \"A\"}, {\"id\": \"bob\", \"at\": \"B\"}],\n"      \
  " \"script\": [{\"at\": \"120ms\", \"do\": \"write\", \"client\": \"alice\", \"value\": 1},\n" \
  "  {\"at\": \"150ms\", \"do\": \"read\", \"client\": \"bob\"}]}\n"

static gboolean
get_arrow (QuoDiagramView *view, guint32 send, QuoPoint *ret_tail, QuoPoint *ret_head)
{
  QuoScene *scene = quo_canvas_scene (quo_diagram_view_canvas (view));

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_id (scene, i) == quo_thing_id (QUO_THING_EVENT, send)
        && quo_scene_get_ends (scene, i, ret_tail, ret_head))
      return TRUE;
  return FALSE;
}

static QuoPoint
head_of (QuoDiagramView *view, QuoEvent send)
{
  QuoPoint tail, head;

  g_assert_true (get_arrow (view, send.index, &tail, &head));
  return head;
}

static gboolean
overlay_has (QuoDiagramView *view, const char *text)
{
  g_autoptr (QuoScene) scene = quo_canvas_gesture_scene (quo_diagram_view_canvas (view));
  g_autofree char *dump = quo_scene_to_text (scene);

  return strstr (dump, text) != NULL;
}

/* Returns whether @point is a handle of @event. */
static gboolean
hover (QuoDiagramView *view, QuoPoint point, guint32 event)
{
  hands_glide (view, point.x, point.y);

  GdkCursor *cursor = gtk_widget_get_cursor (GTK_WIDGET (view));

  return quo_canvas_view (quo_diagram_view_canvas (view))->interaction.hovered
           == quo_thing_id (QUO_THING_EVENT, event)
         && cursor != NULL && g_str_equal (gdk_cursor_get_name (cursor), "grab");
}

/* Scrolls to @event, and puts the pointer on its mark. */
static QuoPoint
hover_mark (Fixture *fixture, QuoDiagramView *view, QuoEvent event)
{
  quo_document_set_time (fixture->document, event.time);
  hands_rest (view);
  for (guint i = 0; i < quo_scene_get_n_items (quo_canvas_scene (quo_diagram_view_canvas (view)));
       i++)
    {
      guint64 thing = quo_scene_get_id (quo_canvas_scene (quo_diagram_view_canvas (view)), i);
      QuoBox box = quo_scene_get_bounds (quo_canvas_scene (quo_diagram_view_canvas (view)), i);
      QuoPoint point = { box.x + MIN (box.width / 2, 8), box.y + MIN (box.height / 2, 8) };

      if (quo_thing_kind (thing) == QUO_THING_EVENT
          && quo_trace_step (starter_trace (fixture), (guint32) thing) == event.index
          && hover (view, point, event.index))
        return point;
    }
  g_error ("The event %u has no handle", event.index);
}

/* A figure may only count its delivered messages. */
static gboolean
draws_delivery (Fixture *fixture, QuoDiagramView *view)
{
  QuoTrace *trace = starter_trace (fixture);
  QuoPoint tail, head;

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_DELIVER
        && get_arrow (view, quo_trace_cause (trace, i), &tail, &head))
      return TRUE;
  return FALSE;
}

/* Puts the pointer on the first arrowhead that is drawn. */
static QuoEvent
hover_arrow (Fixture *fixture, QuoDiagramView *view, QuoPoint *ret_head)
{
  for (guint32 i = 0; i < quo_trace_length (starter_trace (fixture)); i++)
    {
      QuoEvent event = read_event (fixture, i);
      QuoPoint tail;

      if (event.kind != QUO_EVENT_DELIVER)
        continue;

      QuoEvent send = read_event (fixture, event.cause);

      quo_document_set_time (fixture->document, event.time);
      if (find_send (fixture, send.time, send.node, send.to).index == send.index
          && get_arrow (view, send.index, &tail, ret_head) && hover (view, *ret_head, send.index))
        return send;
    }
  g_error ("No arrowhead has a handle");
}

static QuoPoint
later (QuoDiagramView *view, QuoPoint point, float distance)
{
  return g_str_equal (quo_canvas_diagram_class (quo_diagram_view_canvas (view))->id, "sequence")
           ? (QuoPoint){ point.x, point.y + distance }
           : (QuoPoint){ point.x + distance, point.y };
}

/* Drags until the result is shown, and keeps the button down. */
static void
pull (Fixture *fixture, gpointer widget, QuoPoint from, QuoPoint to)
{
  QuoScenario *scenario = quo_document_scenario (fixture->document);
  QuoRun *run = quo_document_run (fixture->document);

  hands_glide (widget, from.x, from.y);
  hands_send (widget, "mousedown 1");
  hands_glide (widget, to.x, to.y);
  g_assert_true (quo_document_is_previewing (fixture->document));
  wait_until (quo_document_run (fixture->document) != run);
  g_assert_true (quo_document_scenario (fixture->document) == scenario);
}

/* Returns the boxes of the cards in the left pane, or NULL. */
static GArray *
list_cards (Fixture *fixture)
{
  QuoDiagramView *view
    = quo_pane_diagram_view (quo_run_page_pane (quo_window_page (fixture->window), 0));

  return g_str_equal (quo_canvas_diagram_class (quo_diagram_view_canvas (view))->id, "network")
           ? quo_network_node_boxes (quo_canvas_diagram (quo_diagram_view_canvas (view)),
                                     quo_canvas_view (quo_diagram_view_canvas (view)), NULL)
           : NULL;
}

static void
drag (Fixture *fixture, QuoDiagramView *view, QuoPoint from, float distance)
{
  g_autoptr (GArray) before = list_cards (fixture);

  pull (fixture, view, from, later (view, from, distance));

  g_autoptr (GArray) after = list_cards (fixture);

  /* A card moves no further than it grows. */
  for (guint i = 0; before != NULL && i < before->len; i++)
    {
      QuoBox old = g_array_index (before, QuoBox, i), box = g_array_index (after, QuoBox, i);

      g_assert_cmpfloat_with_epsilon (box.x, old.x, 1 + 2 * ABS (box.width - old.width));
      g_assert_cmpfloat_with_epsilon (box.y, old.y, 1 + 2 * ABS (box.height - old.height));
    }
  hands_release (view);
  wait_until (quo_canvas_view (quo_diagram_view_canvas (view))->interaction.frozen == NULL);
}

static QuoDiagramView *
open_replica (Fixture *fixture, const char *text)
{
  starter_open_text (fixture, "replica", text);
  quo_document_set_time (fixture->document, 0);
  hands_focus (fixture->window);
  return starter_view (fixture, "sequence");
}

static QuoEvent
replication (Fixture *fixture)
{
  return find_send (fixture, find_event (fixture, QUO_EVENT_INVOKE, 0).time + 5 * MS, 0, 1);
}

static void
the_verdict_follows_on_a_steady_picture (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = open_replica (fixture, REPLICA ("200ms"));
  QuoPoint head = head_of (view, replication (fixture));
  QuoPoint reply = head_of (view, find_send (fixture, 155 * MS, 1, 3));
  int height = gtk_widget_get_height (GTK_WIDGET (view));
  g_autoptr (QuoKeptRuns) kept = quo_kept_runs_of (fixture->document);

  /* Only the past can be grabbed while the run plays. */
  quo_document_set_time (fixture->document, quo_document_timeline_end (fixture->document) - MS);
  quo_player_set_speed (quo_window_player (fixture->window), QUO_SPEED_MIN);
  quo_player_play (quo_window_player (fixture->window));
  pull (fixture, view, head, reply);
  hands_rest (view);
  g_assert_false (quo_player_is_playing (quo_window_player (fixture->window)));
  g_assert_cmpfloat_with_epsilon (latency_of (fixture, replication (fixture)), 35 * MS, 1.1 * MS);
  g_assert_true (shows (fixture->window, "Caused by this edit"));
  g_assert_true (overlay_has (view, "was 10"));
  g_assert_cmpfloat_with_epsilon (head_of (view, find_send (fixture, 155 * MS, 1, 3)).y, reply.y,
                                  0.1);
  g_assert_cmpfloat_with_epsilon (head_of (view, replication (fixture)).y, reply.y, 4);
  g_assert_cmpint (gtk_widget_get_height (GTK_WIDGET (view)), ==, height);
  g_assert_cmpuint (quo_kept_runs_n (kept), ==, 1);
  g_assert_false (quo_document_is_modified (fixture->document));

  hands_send (view, "key Escape mousemove_relative 0 9 mouseup 1");
  starter_check_unchanged (fixture);
  g_assert_cmpint (latency_of (fixture, replication (fixture)), ==, 10 * MS);
  g_assert_true (shows (fixture->window, "The replicas converged"));

  hands_drag (view, head.x, head.y, head.x, 50);
  hands_release (view);
  g_assert_true (overlay_has (view, "cannot arrive before"));
  starter_check_unchanged (fixture);
}

static void
a_timeline_marker_has_live_results (Fixture *fixture, gconstpointer data)
{
  open_replica (fixture, REPLICA ("200ms"));

  QuoScrubber *line = QUO_SCRUBBER (find_widget (GTK_WIDGET (fixture->window), QUO_TYPE_SCRUBBER));

  pull (fixture, line, (QuoPoint){ (float) quo_scrubber_x_at (line, 150 * MS), 12 },
        (QuoPoint){ (float) quo_scrubber_x_at (line, 50 * MS), 12 });
  g_assert_cmpfloat_with_epsilon (find_event (fixture, QUO_EVENT_INVOKE, 0).time, 50 * MS, MS);
  hands_release (line);
  starter_check_edits (fixture, 1);
}

/* Returns the texts of the scene that stand in its lowest or its leftmost part, with their places. */
static char *
describe_frame (QuoDiagramView *view)
{
  QuoScene *scene = quo_canvas_scene (quo_diagram_view_canvas (view));
  GString *text = g_string_new (NULL);
  QuoBox axis;

  g_assert_true (quo_gesture_axis_box (quo_diagram_view_canvas (view), &axis));
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      QuoBox box = quo_scene_get_bounds (scene, i);
      gboolean is_name = quo_thing_kind (quo_scene_get_id (scene, i)) == QUO_THING_PARTICIPANT
                         && box.x + box.width < axis.x;

      if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
          && (is_name || (box.y > axis.y && box.y < axis.y + axis.height - 8)))
        g_string_append_printf (text, "%s %.1f %.1f\n", quo_scene_get_text (scene, i), box.x,
                                box.y);
    }
  return g_string_free (text, FALSE);
}

static QuoDiagramView *
open_figure (Fixture *fixture, const char *text)
{
  starter_open_text (fixture, "figure", text);
  hands_focus (fixture->window);
  starter_view (fixture, "figure");
  quo_run_page_toggle_only (quo_window_page (fixture->window), 1);
  wait_while (quo_document_is_investigating (fixture->document));
  return starter_view (fixture, "figure");
}

static void
the_figure_is_steady_during_a_drag (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = open_figure (fixture, REPLICA ("200ms"));
  QuoPoint head = head_of (view, replication (fixture));
  QuoPoint reply = head_of (view, find_send (fixture, 155 * MS, 1, 3));
  g_autofree char *before = describe_frame (view);

  g_assert_nonnull (strstr (before, "alice"));
  g_assert_nonnull (strstr (before, "120"));
  pull (fixture, view, head, reply);
  wait_until (ABS (latency_of (fixture, replication (fixture)) - 35 * MS) <= MS);
  wait_until (shows (fixture->window, "Caused by this edit"));

  g_autofree char *during = describe_frame (view);

  g_assert_cmpstr (during, ==, before);
  g_assert_cmpfloat_with_epsilon (head_of (view, find_send (fixture, 155 * MS, 1, 3)).x, reply.x,
                                  0.1);
  g_assert_cmpfloat_with_epsilon (head_of (view, replication (fixture)).x, reply.x, 4);
  hands_send (view, "key Escape mousemove_relative 9 0 mouseup 1");
  starter_check_unchanged (fixture);

  /* The marks move to the new layout after the release. */
  g_object_set (gtk_settings_get_default (), "gtk-enable-animations", TRUE, NULL);
  drag (fixture, view, head_of (view, replication (fixture)), reply.x - head.x);
  g_object_set (gtk_settings_get_default (), "gtk-enable-animations", FALSE, NULL);
  g_assert_cmpint (latency_of (fixture, replication (fixture)), >, 30 * MS);
  starter_check_edits (fixture, 1);
}

static void
the_end_of_a_partition_is_dragged (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GString) text = g_string_new (REPLICA ("200ms"));

  g_string_replace (text, "[{\"at\": \"120ms\"",
                    "[{\"at\": \"50ms\", \"do\": \"isolate\", \"node\": \"B\", "
                    "\"lasts\": \"40ms\"}, {\"at\": \"120ms\"",
                    1);

  QuoDiagramView *view = open_figure (fixture, text->str);

  drag (fixture, view, hover_mark (fixture, view, find_event (fixture, QUO_EVENT_LINKS, 90 * MS)),
        20);
  g_assert_cmpint (find_event (fixture, QUO_EVENT_LINKS, 1).time, ==, 50 * MS);
  g_assert_cmpint (find_event (fixture, QUO_EVENT_LINKS, 51 * MS).time, >, 90 * MS);
  starter_check_edits (fixture, 1);
}

typedef struct
{
  QuoDocument *document;
  QuoRun *before;
  double end;
  clock_t cpu_end;
} Move;

static void
on_painted (Move *move)
{
  if (move->end > 0 || quo_document_run (move->document) == move->before
      || quo_document_answer (move->document) == NULL)
    return;
  move->end = bench_now ();
  move->cpu_end = clock ();
}

static void
measure_view (Fixture *fixture, const char *name, const char *id)
{
  QuoDiagramView *view = starter_view (fixture, id);
  GdkFrameClock *frames = gtk_widget_get_frame_clock (GTK_WIDGET (view));
  double elapsed[20], cpu[G_N_ELEMENTS (elapsed)];
  guint n = G_N_ELEMENTS (elapsed);
  QuoPoint head;

  if (g_str_equal (id, "figure") && !draws_delivery (fixture, view))
    head = hover_mark (fixture, view, find_effect (fixture, QUO_EVENT_CRASH, -1));
  else
    hover_arrow (fixture, view, &head);
  pull (fixture, view, head, later (view, head, 30));
  for (guint i = 0; i < n; i++)
    {
      g_autoptr (QuoRun) before = quo_run_ref (quo_document_run (fixture->document));
      QuoPoint to = later (view, head, (float) (i % 2 == 0 ? 90 + i : 30 + i));
      Move move = { fixture->document, before };
      double start = bench_now ();
      clock_t cpu_start = clock ();

      g_signal_connect_swapped (frames, "after-paint", G_CALLBACK (on_painted), &move);
      hands_glide (view, to.x, to.y);
      wait_until (move.end > 0);
      g_signal_handlers_disconnect_by_data (frames, &move);
      elapsed[i] = 1000 * (move.end - start);
      cpu[i] = 1000.0 * (double) (move.cpu_end - cpu_start) / CLOCKS_PER_SEC;
    }
  hands_focus (fixture->window);
  hands_send (view, "key Escape mouseup 1");
  g_test_message ("%s in %s: median %.0f ms, maximum %.0f ms, median CPU time %.0f ms", name, id,
                  bench_quantile (elapsed, n, 0.5), bench_quantile (elapsed, n, 1),
                  bench_quantile (cpu, n, 0.5));
  if (bench_quantile (elapsed, n, 0.5) > 3 * 1000 / 60.0)
    g_test_fail_printf ("%s takes more than three frames in %s", name, id);
}

static void
measure_starter (Fixture *fixture, const char *name)
{
  const char *own = quo_pane_view (quo_run_page_pane (quo_window_page (fixture->window), 1));

  measure_view (fixture, name, g_str_equal (own, "space-time") ? "space-time" : "sequence");
  quo_document_wait_for_verdicts (fixture->document);
  measure_view (fixture, name, "figure");
}

static void
measure (Fixture *fixture, gconstpointer data)
{
  starters_each (fixture, 1, NULL, measure_starter);
}

int
main (int argc, char **argv)
{
  static const Claim benchmark = { "latency", measure };
  static const Claim claims[] = {
    { "the-verdict-follows-on-a-steady-picture", the_verdict_follows_on_a_steady_picture },
    { "a-timeline-marker-has-live-results", a_timeline_marker_has_live_results },
    { "the-figure-is-steady-during-a-drag", the_figure_is_steady_during_a_drag },
    { "the-end-of-a-partition-is-dragged", the_end_of_a_partition_is_dragged },
  };

  g_test_init (&argc, &argv, NULL);
  return run_journeys (argc, argv, "/ui/window/edit-drag/", g_test_perf () ? &benchmark : claims,
                       g_test_perf () ? 1 : G_N_ELEMENTS (claims));
}
