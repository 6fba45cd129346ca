/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The rows of Sequence are true to the trace, leave out no message, and keep their labels apart. */

#include "fixture.h"
#include "picture.h"
#include "scene-check.h"

#include "common/generated.h"
#include "diagram/shared/axis/lane-map.h"
#include "trace/moment.h"
#include "trace/text/contents.h"
#include "trace/text/describe.h"

#include <math.h>
#include <string.h>

/* A longer run is only exported. */
#define EVENTS_MAX 1500

#define MS QUO_MILLISECOND

/* Where an event touches its lifeline. */
typedef struct
{
  guint32 step;
  float y;
} Contact;

static QuoMetrics *metrics;

static int
compare_contacts (gconstpointer a, gconstpointer b)
{
  const Contact *one = a, *other = b;

  if (one->step != other->step)
    return one->step < other->step ? -1 : 1;
  return (one->y > other->y) - (one->y < other->y);
}

static void
add_contact (GArray *contacts, QuoTrace *trace, guint32 event, float y)
{
  if (event != QUO_NO_EVENT && quo_trace_kind (trace, event) != QUO_EVENT_LOSE)
    g_array_append_vals (contacts, &(Contact){ quo_event_moment (trace, event), y }, 1);
}

/* Everything that a step draws on its lifeline is below all that the earlier steps draw there. */
static void
check_steps (const Shot *shot)
{
  QuoTrace *trace = quo_run_trace (shot->run);
  g_autoptr (GArray) arrows = picture_list (shot->scene, QUO_LANDMARK_MESSAGE);
  g_autoptr (GArray) chips = picture_list (shot->scene, QUO_LANDMARK_CHIP);
  g_autoptr (GArray) dots = picture_list (shot->scene, QUO_LANDMARK_EVENT);
  g_autoptr (GArray) contacts = g_array_new (FALSE, FALSE, sizeof (Contact));
  g_autofree Contact *latest
    = g_new0 (Contact, quo_trace_n_nodes (trace) + quo_trace_n_clients (trace));

  quo_each (const PictureMark, arrow, arrows)
    {
      add_contact (contacts, trace, arrow->event, arrow->tail.y);
      add_contact (contacts, trace, quo_trace_peer (trace, arrow->event), arrow->head.y);
    }
  quo_each (const PictureMark, chip, chips)
    add_contact (contacts, trace, chip->event, (chip->shape->top + chip->shape->bottom) / 2);
  quo_each (const PictureMark, dot, dots)
    add_contact (contacts, trace, dot->event, (dot->shape->top + dot->shape->bottom) / 2);
  g_array_sort (contacts, compare_contacts);
  quo_each (const Contact, contact, contacts)
    {
      Contact *before = &latest[quo_trace_node (trace, contact->step)];

      if (before->step != contact->step && before->y >= contact->y)
        shot_fail (shot, "step %u is not below step %u", contact->step, before->step);
      *before = *contact;
    }
}

static void
check_operations (const Shot *shot)
{
  QuoTrace *trace = quo_run_trace (shot->run);
  g_autoptr (GArray) bars = picture_list (shot->scene, QUO_LANDMARK_OPERATION);

  quo_each (const PictureMark, one, bars)
    quo_each (const PictureMark, other, bars)
      if ((one->shape->bottom < other->shape->top)
          != (quo_trace_peer (trace, one->event) < other->event))
        shot_fail (shot, "operations %u and %u are in the wrong order", one->event, other->event);
}

/* Every message is drawn once or counted, and has a cross exactly if it was lost. */
static void
check_messages (const Shot *shot)
{
  QuoTrace *trace = quo_run_trace (shot->run);
  g_autoptr (GHashTable) drawn = g_hash_table_new (NULL, NULL);
  g_autoptr (GArray) arrows = picture_list (shot->scene, QUO_LANDMARK_MESSAGE);
  guint n_counted = picture_sum_counts (shot->scene), n_sent = 0;

  quo_each (const PictureMark, arrow, arrows)
    {
      guint32 end = quo_trace_peer (trace, arrow->event);
      gboolean is_lost = end != QUO_NO_EVENT && quo_trace_kind (trace, end) == QUO_EVENT_LOSE;

      if (!g_hash_table_add (drawn, GUINT_TO_POINTER (arrow->event))
          || is_lost != (arrow->shape->head == QUO_HEAD_CROSS))
        shot_fail (shot, "message %u is drawn twice, or with the wrong fate", arrow->event);
    }
  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    n_sent += quo_trace_kind (trace, i) == QUO_EVENT_SEND;
  if (g_hash_table_size (drawn) + n_counted != n_sent)
    shot_fail (shot, "of %u messages, %u are drawn and %u counted", n_sent,
               g_hash_table_size (drawn), n_counted);
}

/* The label of a message between nodes has the first word of its name in the trace. */
static void
check_name (const Shot *shot, const PictureMark *label)
{
  QuoTrace *trace = quo_run_trace (shot->run);
  g_autoptr (GString) head = g_string_new (NULL), detail = g_string_new (NULL);
  g_autofree char *name = quo_message_name (trace, label->event);
  QuoEvent send;

  quo_trace_read (trace, label->event, &send);
  quo_describe_message_parts (trace, &send, head, detail);

  g_autofree char *word = picture_letters (g_strdelimit (head->str, " ", '\0'));
  g_autofree char *letters = picture_letters (label->text);

  /* A bare vector has no name. */
  if (send.what < QUO_MESSAGE_REQUEST && *name != '\0' && strstr (letters, word) == NULL)
    shot_fail (shot, "message %u, “%s”, is labelled “%s”", send.index, head->str, label->text);
}

/* Other labels of a message name its receiver or its fate. */
static void
check_names (const Shot *shot)
{
  g_autoptr (GArray) arrows = picture_list (shot->scene, QUO_LANDMARK_MESSAGE);
  g_autoptr (GArray) labels = picture_list (shot->scene, QUO_LANDMARK_MESSAGE_LABEL);
  guint n_above = 0;

  quo_each (const PictureMark, label, labels)
    quo_each (const PictureMark, arrow, arrows)
      {
        float rise = arrow->head.y - quo_scene_points (shot->scene, label->last_line)->y;

        if (arrow->event == label->event && rise > 0 && rise < 10)
          {
            check_name (shot, label);
            n_above++;
          }
      }
  picture_count ("labels above arrows", n_above);
}

/* No arrow passes behind a mark of @kind. */
static void
check_clearance (const Shot *shot, QuoLandmark kind)
{
  g_autoptr (GArray) arrows = picture_list (shot->scene, QUO_LANDMARK_MESSAGE);
  g_autoptr (GArray) marks = picture_list (shot->scene, kind);

  quo_each (const PictureMark, mark, marks)
    {
      QuoBox inside
        = { mark->box.x + 2, mark->box.y + 2, mark->box.width - 4, mark->box.height - 4 };

      quo_each (const PictureMark, arrow, arrows)
        if (arrow->tail.y != arrow->head.y && picture_reaches (shot->scene, arrow, inside))
          shot_fail (shot, "“%s” passes behind “%s”", arrow->title, mark->text);
    }
}

static void
rows_are_true (guint seed, const char *scenario)
{
  static const struct
  {
    const char *name;
    QuoView view;
  } forms[] = {
    { "export",
      { .content.lowest = QUO_LEVEL_CONTEXT,
        .content.is_whole = TRUE,
        .content.is_picture = TRUE } },
    { "pane",
      { .viewport.width = 1066,
        .content.lowest = QUO_LEVEL_CONTEXT,
        .content.has_buttons = TRUE } },
    { "pane with every event", { .viewport.width = 1066, .content.has_buttons = TRUE } },
  };
  g_autoptr (QuoRun) run = fixture_run (scenario);
  g_autoptr (QuoDiagram) diagram
    = quo_diagram_new (quo_diagram_class_find ("sequence"), run, metrics);

  for (guint i = 0; i < (quo_run_n_events (run) <= EVENTS_MAX ? G_N_ELEMENTS (forms) : 1); i++)
    {
      QuoView view = forms[i].view;
      g_autoptr (QuoScene) scene = picture_draw_whole (diagram, &view, 0, INFINITY);
      g_autofree char *name = g_strdup_printf ("seed %u, %s", seed, forms[i].name);
      Shot shot = { name, run, scene };

      check_steps (&shot);
      check_operations (&shot);
      check_messages (&shot);
      check_clearance (&shot, QUO_LANDMARK_CHIP);
      check_clearance (&shot, QUO_LANDMARK_NOTE);
      shot_check_overlaps (&shot);
      shot_check_clipping (&shot);
      if (i == 0)
        check_names (&shot);
    }
}

/* Returns the starter of two-phase commit, with @more actions. */
static QuoRun *
run_commit (const char *more)
{
  g_autofree char *text = g_strdup_printf (
    "{'quorate': 1, 'protocol': 'two-phase-commit', 'nodes': ['C', 'P1', 'P2'], 'until': '200ms',"
    " 'network': {'latency': '20ms', 'client-latency': '5ms'},"
    " 'clients': [{'id': 'alice', 'at': 'C'}],"
    " 'script': [{'at': '20ms', 'do': 'write', 'client': 'alice', 'value': 1}%s]}",
    more);

  return fixture_run (text);
}

/* The main pane of a window of 1366 × 768. */
static const QuoView pane = { .viewport.width = 1066,
                              .viewport.height = 520,
                              .interaction.time = 200 * MS,
                              .content.lowest = QUO_LEVEL_CONTEXT,
                              .content.has_buttons = TRUE };

/* Returns the ends of the first arrow whose title matches @glob. */
static PictureMark
find_arrow (QuoScene *scene, const char *glob)
{
  g_autoptr (GArray) arrows = picture_list (scene, QUO_LANDMARK_MESSAGE);

  quo_each (const PictureMark, arrow, arrows)
    if (g_pattern_match_simple (glob, arrow->title))
      return (PictureMark){ .tail = arrow->tail, .head = arrow->head };
  g_error ("no arrow matches “%s”", glob);
}

static float
head_y (QuoScene *scene, const char *glob)
{
  return find_arrow (scene, glob).head.y;
}

static void
commit_is_level_and_fits (void)
{
  g_autoptr (QuoRun) run = run_commit ("");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("sequence", run);
  g_autoptr (QuoScene) scene = fixture_draw (diagram, &pane);
  g_autoptr (GArray) arrows = picture_list (scene, QUO_LANDMARK_MESSAGE);
  double width = 0, height = 0;
  guint n_level = 0;

  quo_diagram_extent (diagram, &pane, &width, &height);
  g_assert_cmpfloat (height, <=, pane.viewport.height);
  quo_each (const PictureMark, arrow, arrows)
    n_level += arrow->tail.y == arrow->head.y;
  g_assert_cmpuint (n_level, ==, 10);
}

static void
arrow_starts_above_a_fault (void)
{
  g_autoptr (QuoRun) run = run_commit (", {'at': '30ms', 'do': 'isolate', 'node': 'P2'}");
  g_autoptr (QuoScene) scene = fixture_picture ("sequence", run);
  float fault = fixture_find_text (scene, "isolate P2").y;

  g_assert_cmpfloat (find_arrow (scene, "*PREPARE*P1*").tail.y, <, fault);
  g_assert_cmpfloat (head_y (scene, "*PREPARE*P1*"), >, fault);
}

static guint
count_events (QuoRun *run, const char *prefix)
{
  guint n = 0;

  for (guint32 i = 0; i < quo_run_n_events (run); i++)
    {
      g_autoptr (GString) text = g_string_new (NULL);
      QuoEvent event;

      quo_trace_read (quo_run_trace (run), i, &event);
      quo_describe_event (quo_run_trace (run), &event, text);
      n += g_str_has_prefix (text->str, prefix) ? 1 : 0;
    }
  return n;
}

/* Only the coordinator commits, wherever the crash is between its decision and the arrows. */
static void
crash_above_commit_blocks (void)
{
  g_autoptr (QuoRun) run = run_commit ("");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("sequence", run);
  g_autoptr (QuoScene) scene = fixture_draw (diagram, &pane);
  g_autoptr (QuoLaneMap) map = quo_diagram_map_lanes (diagram, &pane);
  int top = (int) head_y (scene, "*P2: vote YES*") + 4,
      bottom = (int) head_y (scene, "*COMMIT*P1*");

  g_assert_cmpint (bottom - top, >, 60);
  for (int y = top; y < bottom; y += 4)
    {
      g_autofree char *crash
        = g_strdup_printf (", {'at': '%" G_GINT64_FORMAT
                           "ns', 'do': 'crash', 'node': 'C', 'in-flight': 'lost'}",
                           quo_lane_map_time (map, y));
      g_autoptr (QuoRun) crashed = run_commit (crash);

      g_assert_cmpuint (count_events (crashed, "prepared on disk"), ==, 2);
      g_assert_cmpuint (count_events (crashed, "commit on disk"), ==, 1);
      g_assert_cmpuint (count_events (crashed, "abort"), ==, 0);
    }
}

/* The second PREPARE is dragged from 45 ms to 68 ms. */
static void
rows_above_a_drag_stay (void)
{
  g_autoptr (QuoRun) run = run_commit ("");
  g_autoptr (QuoRun) edited
    = run_commit (", {'at': '26ms', 'do': 'delay', 'message': {'to': 'P2'}, 'by': '23ms'}");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("sequence", run),
                         preview = fixture_diagram ("sequence", edited);
  g_autoptr (QuoLaneMap) map = quo_diagram_map_lanes (diagram, &pane);
  QuoView view = pane;

  map->dragged_to = 68 * MS;
  view.interaction.frozen = map;

  g_autoptr (QuoScene) before = fixture_draw (diagram, &pane),
                       during = fixture_draw (preview, &view);

  g_assert_cmpfloat (head_y (during, "*PREPARE*P1*"), ==, head_y (before, "*PREPARE*P1*"));
  g_assert_cmpfloat (head_y (during, "*P1: vote YES*"), ==, head_y (before, "*P1: vote YES*"));
  g_assert_cmpfloat_with_epsilon (head_y (during, "*PREPARE*P2*"),
                                  quo_lane_map_place (map, 68 * MS, 0), 0.1);
  check_steps (&(Shot){ "preview", edited, during });
  shot_check_overlaps (&(Shot){ "preview", edited, during });
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  metrics = quo_metrics_new (NULL);
  generated_add_saved ("/sequence-rows/every-kind-of-mark", "27", rows_are_true);
  generated_add_cases ("/sequence-rows/generated", 24, 160, rows_are_true);
  g_test_add_func ("/sequence-rows/a-commit-is-level-and-fits", commit_is_level_and_fits);
  g_test_add_func ("/sequence-rows/an-arrow-starts-above-a-fault", arrow_starts_above_a_fault);
  g_test_add_func ("/sequence-rows/a-crash-above-commit-blocks", crash_above_commit_blocks);
  g_test_add_func ("/sequence-rows/rows-above-a-drag-stay", rows_above_a_drag_stay);
  return picture_run_tests ();
}
