/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Drags arrowheads, operations and faults. */

#include "common/document.h"
#include "fixture.h"

#include "diagram/pages/registry.h"
#include "diagram/views/network/pin.h"
#include "document/investigation.h"

#include "drag-queries.h"

/* The write reaches B (participant 1) at 135 ms, and bob's read at 155 ms. */
#define REPLICA(until)                                                                           \
  "{\"quorate\": 1, \"protocol\": \"primary-backup\", \"until\": \"" until "\",\n"               \
  " \"options\": {\"replication\": \"asynchronous\", \"reads\": \"local\"},\n"                   \
  " \"nodes\": [\"A\", \"B\"],\n"                                                                \
  " \"network\": {\"latency\": \"10ms\", \"client-latency\": \"5ms\"},\n"                        \
  " \"clients\": [{\"id\": \"alice\", \"at\": \"A\"}, {\"id\": \"bob\", \"at\": \"B\"}],\n"      \
  " \"script\": [{\"at\": \"120ms\", \"do\": \"write\", \"client\": \"alice\", \"value\": 1},\n" \
  "  {\"at\": \"150ms\", \"do\": \"read\", \"client\": \"bob\"}]}\n"

static guint
count_actions (Fixture *fixture)
{
  return quo_scenario_n_actions (quo_document_scenario (fixture->document));
}

static gboolean
get_arrow (QuoCanvas *view, guint32 send, QuoPoint *ret_tail, QuoPoint *ret_head)
{
  QuoScene *scene = quo_canvas_scene (view);

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_id (scene, i) == quo_thing_id (QUO_THING_EVENT, send)
        && quo_scene_get_ends (scene, i, ret_tail, ret_head))
      return TRUE;
  return FALSE;
}

static QuoPoint
head_of (QuoCanvas *view, QuoEvent send)
{
  QuoPoint tail, head;

  g_assert_true (get_arrow (view, send.index, &tail, &head));
  return head;
}

static gboolean
overlay_has (QuoCanvas *view, const char *text)
{
  g_autoptr (QuoScene) scene = quo_canvas_gesture_scene (view);
  g_autofree char *dump = quo_scene_to_text (scene);

  return strstr (dump, text) != NULL;
}

/* Returns whether @point is a handle of @event. */
static gboolean
hover (QuoCanvas *view, QuoPoint point, guint32 event)
{
  hands_glide (view, point.x, point.y);

  const Fixture *fixture = quo_canvas_host_data (view);

  return quo_canvas_view (view)->interaction.hovered == quo_thing_id (QUO_THING_EVENT, event)
         && g_strcmp0 (fixture->cursor, "grab") == 0;
}

/* Scrolls to @event, and puts the pointer on its mark. */
static QuoPoint
hover_mark (Fixture *fixture, QuoCanvas *view, QuoEvent event)
{
  quo_document_set_time (fixture->document, event.time);
  hands_rest (view);
  for (guint i = 0; i < quo_scene_get_n_items (quo_canvas_scene (view)); i++)
    {
      guint64 thing = quo_scene_get_id (quo_canvas_scene (view), i);
      QuoBox box = quo_scene_get_bounds (quo_canvas_scene (view), i);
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
draws_delivery (Fixture *fixture, QuoCanvas *view)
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
hover_arrow (Fixture *fixture, QuoCanvas *view, QuoPoint *ret_head)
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
later (QuoCanvas *view, QuoPoint point, float distance)
{
  return g_str_equal (quo_canvas_diagram_class (view)->id, "sequence")
           ? (QuoPoint){ point.x, point.y + distance }
           : (QuoPoint){ point.x + distance, point.y };
}

/* Drags until the result is shown, and keeps the button down. */
static void
pull (Fixture *fixture, QuoCanvas *widget, QuoPoint from, QuoPoint to)
{
  QuoScenario *scenario = quo_document_scenario (fixture->document);
  QuoRun *run = quo_document_run (fixture->document);

  hands_glide (widget, from.x, from.y);
  hands_button_down (widget, BUTTON_PRIMARY);
  hands_glide (widget, to.x, to.y);
  g_assert_true (quo_document_is_previewing (fixture->document));
  wait_until (quo_document_run (fixture->document) != run);
  g_assert_true (quo_document_scenario (fixture->document) == scenario);
}

/* Returns the boxes of the cards in the companion, or NULL. */
static GArray *
list_cards (Fixture *fixture)
{
  return quo_network_node_boxes (quo_canvas_diagram (fixture->companion),
                                 quo_canvas_view (fixture->companion), NULL);
}

static void
drag (Fixture *fixture, QuoCanvas *view, QuoPoint from, float distance)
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
  wait_until (quo_canvas_view (view)->interaction.frozen == NULL);
}

static void
drag_arrow (Fixture *fixture, QuoCanvas *view)
{
  QuoPoint head;
  QuoEvent send = hover_arrow (fixture, view, &head);
  QuoTime latency = latency_of (fixture, send);

  drag (fixture, view, head, 45);
  g_assert_cmpint (latency_of (fixture, find_send (fixture, send.time, send.node, send.to)), >,
                   latency);
}

/* A delay is deleted with the action that sends its message. */
static guint
count_without_delays (Fixture *fixture)
{
  guint n = 0;

  for (guint i = 0; i < count_actions (fixture); i++)
    n += !g_str_equal (quo_scenario_action_id (quo_document_scenario (fixture->document), i),
                       "delay");
  return n;
}

/* Moves an event of @kind and then deletes it. Returns the number of edits. */
static guint
drag_and_delete (Fixture *fixture, QuoCanvas *view, QuoEventKind kind)
{
  QuoEvent event = find_effect (fixture, kind, -1);
  guint n_actions = count_actions (fixture);

  if (event.index == QUO_NO_EVENT)
    return 0;

  int nth = (int) read_event (fixture, event.cause).what;

  g_test_message ("action %d, event %u", nth, event.index);
  drag (fixture, view, hover_mark (fixture, view, event), 24);

  QuoEvent moved = find_effect (fixture, kind, nth);

  g_assert_cmpint (moved.time, >, event.time);
  g_assert_cmpuint (count_actions (fixture), ==, n_actions);
  g_free (starter_save (fixture));
  starter_check_digest (fixture);
  hover_mark (fixture, view, moved);
  n_actions = count_without_delays (fixture);
  hands_click_at (view, BUTTON_PRIMARY, fixture->pointer.x, fixture->pointer.y);
  hands_press (view, "Delete");
  g_assert_cmpuint (count_without_delays (fixture), ==,
                    n_actions - (kind == QUO_EVENT_RESTART ? 0 : 1));
  g_assert_cmpint (find_effect (fixture, kind, nth).time, !=, moved.time);
  return 2;
}

static void
edit_starter (Fixture *fixture, const char *name)
{
  static const QuoEventKind kinds[] = { QUO_EVENT_INVOKE, QUO_EVENT_COMMAND };
  const char *id = starter_lane_view (name, 0, "sequence");
  QuoCanvas *view = starter_view (fixture, id);
  char buffer[32];
  g_autofree char *crash
    = g_strdup_printf ("{\"do\": \"crash\", \"node\": \"%s\", \"lasts\": \"2ms\"}",
                       quo_trace_label (starter_trace (fixture), 0, buffer));
  g_autoptr (JsonNode) action = json_from_string (crash, NULL);
  guint n_edits = 2;

  drag_arrow (fixture, draws_delivery (fixture, view) ? view : starter_view (fixture, "sequence"));
  view = starter_view (fixture, id);
  if (quo_diagram_class_find ("space-time")->is_offered (quo_document_run (fixture->document)))
    {
      starter_check_edits (fixture, 1);
      drag_arrow (fixture, starter_view (fixture, "space-time"));
      view
        = starter_view (fixture,
                        strlen (name) % 2 == 0 || g_str_equal (id, "figure") ? id : "space-time");
    }
  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    n_edits += drag_and_delete (fixture, view, kinds[i]);
  quo_document_set_time (fixture->document, quo_document_end (fixture->document));
  g_assert_true (quo_document_act (fixture->document, json_node_get_object (action), NULL));
  n_edits += drag_and_delete (fixture, view, QUO_EVENT_RESTART);
  n_edits += drag_and_delete (fixture, view, QUO_EVENT_CRASH);
  starter_check_edits (fixture, n_edits);
}

static void
every_starter_is_edited (Fixture *fixture, gconstpointer data)
{
  starters_each (fixture, 11, NULL, edit_starter);
}

static QuoCanvas *
open_replica (Fixture *fixture, const char *text)
{
  starter_open_text (fixture, "replica", text);
  quo_document_set_time (fixture->document, 0);
  return starter_view (fixture, "sequence");
}

static QuoEvent
replication (Fixture *fixture)
{
  return find_send (fixture, find_event (fixture, QUO_EVENT_INVOKE, 0).time + 5 * MS, 0, 1);
}

static void
a_delay_stays_with_its_message (Fixture *fixture, gconstpointer data)
{
  QuoCanvas *view = open_replica (fixture, REPLICA ("200ms"));
  static const float distances[] = { -12, 70, 20 };

  fixture->animates = TRUE;
  for (guint i = 0; i < G_N_ELEMENTS (distances); i++)
    {
      drag (fixture, view, head_of (view, replication (fixture)), distances[i]);
      g_assert_cmpuint (count_actions (fixture), ==, 3);
    }
  fixture->animates = FALSE;

  QuoTime latency = latency_of (fixture, replication (fixture));

  g_assert_cmpint (latency, >, 10 * MS);
  drag (fixture, view, hover_mark (fixture, view, find_event (fixture, QUO_EVENT_INVOKE, 0)), -30);
  g_assert_cmpint (replication (fixture).time, <, 125 * MS);
  g_assert_cmpint (latency_of (fixture, replication (fixture)), ==, latency);
  hover_mark (fixture, view, find_event (fixture, QUO_EVENT_INVOKE, 0));
  hands_click_at (view, BUTTON_PRIMARY, fixture->pointer.x, fixture->pointer.y);
  hands_press (view, "Delete");
  quo_document_wait (fixture->document);

  g_autofree char *text = quo_scene_to_text (quo_canvas_scene (view));

  g_assert_nonnull (strstr (text, ": no message"));
  starter_check_edits (fixture, 5);
}

static void
press_twice (Fixture *fixture, QuoEvent event, const char *key)
{
  quo_document_select (fixture->document, quo_thing_id (QUO_THING_EVENT, event.index));
  for (guint i = 0; i < 2; i++)
    {
      hands_press (fixture->canvas, key);
      quo_document_wait (fixture->document);
    }
}

static void
keys_move_the_selection (Fixture *fixture, gconstpointer data)
{
  static const char *const keys[][3] = { { "sequence", "ctrl+shift+Down", "ctrl+Up" },
                                         { "figure", "ctrl+shift+Right", "ctrl+Left" } };

  open_replica (fixture, REPLICA ("200ms"));
  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    {
      starter_view (fixture, keys[i][0]);
      press_twice (fixture, replication (fixture), keys[i][1]);
      g_assert_cmpint (latency_of (fixture, replication (fixture)), ==, 30 * MS);
      press_twice (fixture, find_event (fixture, QUO_EVENT_INVOKE, 150 * MS), keys[i][2]);
      g_assert_cmpint (find_event (fixture, QUO_EVENT_INVOKE, 130 * MS).time, ==, 148 * MS);
      starter_check_edits (fixture, 4);
    }
}

static QuoCanvas *
open_figure (Fixture *fixture, const char *text)
{
  starter_open_text (fixture, "figure", text);
  starter_view (fixture, "figure");
  quo_canvas_resize (fixture->canvas, 1340, 560, 1, -1);
  wait_while (quo_document_is_investigating (fixture->document));
  return starter_view (fixture, "figure");
}

/* Nothing is drawn between the write, which ends at 135 ms, and the read at 100 s. */
static void
nothing_is_dragged_into_a_break (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GString) text = g_string_new (REPLICA ("101s"));

  g_string_replace (text, "150ms", "100s", 1);

  QuoCanvas *view = open_figure (fixture, text->str);
  QuoPoint from = hover_mark (fixture, view, find_event (fixture, QUO_EVENT_INVOKE, QUO_SECOND));
  float goal = head_of (view, replication (fixture)).x;
  QuoTime time = 100 * QUO_SECOND;

  hands_button_down (view, BUTTON_PRIMARY);
  for (guint i = 1; i <= 8; i++)
    {
      QuoTime before = time;

      hands_glide (view, from.x + (goal - from.x) * (float) i / 8, from.y);
      hands_rest (view);
      time = quo_scenario_action_time (quo_run_scenario (quo_document_run (fixture->document)), 1);
      g_assert_cmpint (time, <, before);
      g_assert_true (time < QUO_SECOND || time > 99 * QUO_SECOND);
    }
  g_assert_cmpint (time, <, QUO_SECOND);
  hands_release (view);
  starter_check_edits (fixture, 1);
}

/* Its diagrams are laid out on a thread. */
static void
a_long_run_is_edited (Fixture *fixture, gconstpointer data)
{
  static const char *const ids[] = { "sequence", "figure" };

  open_replica (fixture, REPLICA ("1500s"));
  g_assert_cmpuint (quo_trace_length (starter_trace (fixture)), >, 50000);
  for (guint i = 0; i < G_N_ELEMENTS (ids); i++)
    {
      QuoCanvas *view = starter_view (fixture, ids[i]);
      QuoPoint head = head_of (view, replication (fixture)), to = later (view, head, 40);

      hands_drag (view, head.x, head.y, to.x, to.y);
      g_assert_true (overlay_has (view, "was 10"));
      hands_glide (view, to.x + 20, to.y + 20);
      hands_release (view);
      wait_until (quo_canvas_view (view)->interaction.frozen == NULL);
      g_assert_cmpint (latency_of (fixture, replication (fixture)), >, 10 * MS);
      starter_check_edits (fixture, 1);
    }
}

static void
an_imported_trace_has_no_handles (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = g_file_new_build_filename (fixture->folder, "a.mmd", NULL);

  g_assert_true (g_file_set_contents (g_file_peek_path (file),
                                      "sequenceDiagram\nA->>B: ask\nB->>A: ok\n", -1, NULL));
  g_assert_true (quo_document_open (fixture->document, file, NULL));

  QuoEvent send = find_event (fixture, QUO_EVENT_SEND, 0);
  QuoCanvas *view = starter_view (fixture, "sequence");

  g_assert_false (hover (view, head_of (view, send), send.index));
}

static gboolean
has_tooltip (QuoCanvas *view, float x, float y)
{
  QuoTooltip tip = { 0 };

  quo_canvas_hover (view, x, y);

  gboolean is_shown = quo_canvas_tooltip (view, (QuoPoint){ x, y }, FALSE, &tip);

  g_free (tip.text);
  return is_shown;
}

/* Counts the points around @at that have a tooltip. */
static guint
count_tooltips (QuoCanvas *view, QuoPoint at)
{
  guint n = 0;

  for (int dx = -10; dx <= 10; dx += 2)
    for (int dy = -10; dy <= 10; dy += 2)
      n += has_tooltip (view, at.x + (float) dx, at.y + (float) dy);
  return n;
}

static void
no_tooltip_covers_the_end_of_a_drag (Fixture *fixture, gconstpointer data)
{
  static const char *const ids[] = { "space-time", "sequence", "figure" };
  guint n_on_return = 0;

  for (guint i = 0; i < G_N_ELEMENTS (ids); i++)
    {
      starter_open (fixture, "vector-clocks");

      QuoCanvas *view = starter_view (fixture, ids[i]);

      drag_arrow (fixture, view);
      g_assert_cmpuint (count_tooltips (view, fixture->pointer), ==, 0);
      quo_canvas_hover (view, 0, 0);
      n_on_return += count_tooltips (view, fixture->pointer);
    }
  g_assert_cmpuint (n_on_return, >, 0);
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "a-delay-stays-with-its-message", a_delay_stays_with_its_message },
    { "keys-move-the-selection", keys_move_the_selection },
    { "nothing-is-dragged-into-a-break", nothing_is_dragged_into_a_break },
    { "a-long-run-is-edited", a_long_run_is_edited },
    { "an-imported-trace-has-no-handles", an_imported_trace_has_no_handles },
    { "no-tooltip-covers-the-end-of-a-drag", no_tooltip_covers_the_end_of_a_drag },
    { "every-starter-is-edited", every_starter_is_edited },
  };

  return run_claims (argc, argv, "/ui/canvas/drag/", claims, G_N_ELEMENTS (claims));
}
