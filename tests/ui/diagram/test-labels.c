/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The labels, notes and crossings of an exported figure, judged by the shapes in its scene. */

#include "fixture.h"
#include "regression.h"
#include "scene-check.h"

#include "answer/experiment/investigate.h"
#include "common/generated.h"
#include "export/defaults-private.h"
#include "run/index.h"
#include "scene/scene-private.h"
#include "scene/words.h"
#include "story/figure/story.h"

#include <math.h>

/* A text touches what is nearer than this, which is less than the height of a letter. */
#define TOUCH 8.0F

#define ITEM(shot, i) quo_scene_item ((shot)->scene, i)
#define N_ITEMS(shot) quo_scene_get_n_items ((shot)->scene)

static QuoScene *
draw (QuoRun *run, const char *view)
{
  QuoExportRequest request = { run, view != NULL ? quo_diagram_class_find (view) : NULL,
                               .picture = { .is_whole = TRUE, .is_folded = TRUE } };
  g_autoptr (GStringChunk) kept = g_string_chunk_new (256);
  static QuoMetrics *metrics;

  metrics = metrics != NULL ? metrics : quo_metrics_new (NULL);
  quo_run_investigate (run, QUO_DEPTH_CAUSE, QUO_EFFORT_DEFAULT, NULL);
  quo_export_fill_in (&request, kept);

  g_autoptr (QuoDiagram) diagram = quo_diagram_new (request.view, run, metrics);
  g_autoptr (GPtrArray) pages = quo_export_draw (diagram, &request.picture, FALSE, metrics, NULL);

  return quo_scene_ref (pages->pdata[0]);
}

static QuoBox
grow (QuoBox box, float x, float y)
{
  return (QuoBox){ box.x - x, box.y - y, box.width + 2 * x, box.height + 2 * y };
}

/* The box of a line of text is higher than its letters. */
static QuoBox
letters_of (const Shot *shot, guint text)
{
  return grow (quo_scene_get_bounds (shot->scene, text), -0.5F, -2.5F);
}

static gboolean
is_line (const QuoItem *item)
{
  return item->primitive == QUO_PRIMITIVE_LINE || item->primitive == QUO_PRIMITIVE_POLYLINE
         || item->primitive == QUO_PRIMITIVE_POLYGON;
}

/* Lines are followed pixel by pixel. */
static gboolean
meets (const Shot *shot, guint index, QuoBox box)
{
  const QuoItem *item = ITEM (shot, index);
  const QuoPoint *points = quo_scene_points (shot->scene, item);
  QuoBox bounds = quo_scene_get_bounds (shot->scene, index);

  /* The bounds of a symbol are wider than the symbol. */
  if (item->primitive == QUO_PRIMITIVE_MARK)
    bounds = grow ((QuoBox){ points[0].x, points[0].y }, points[1].x / 2, points[1].x / 2);
  if (!quo_boxes_overlap (&bounds, &box)
      || (item->clip != 0 && !quo_boxes_overlap (quo_scene_clip (shot->scene, item->clip), &box)))
    return FALSE;
  for (guint i = 1; is_line (item) && i < item->n_points; i++)
    {
      QuoPoint a = points[i - 1], b = points[i];
      int n = (int) hypotf (b.x - a.x, b.y - a.y) + 1;

      for (int k = 0; k <= n; k++)
        if (quo_boxes_overlap (&box, &(QuoBox){ a.x + (b.x - a.x) * (float) k / (float) n,
                                                a.y + (b.y - a.y) * (float) k / (float) n }))
          return TRUE;
    }
  return !is_line (item);
}

static gboolean
read_flight (const Shot *shot, guint item, QuoFlight *ret_flight)
{
  guint64 id = ITEM (shot, item)->id;

  return quo_thing_kind (id) == QUO_THING_EVENT
         && quo_trace_flight (quo_run_index (shot->run), (guint32) quo_thing_index (id),
                              ret_flight);
}

/* Returns whether a line of the label that begins with the item @first comes within @distance of @shape. */
static gboolean
label_meets (const Shot *shot, guint first, guint shape, float distance)
{
  for (guint i = first; i < N_ITEMS (shot) && ITEM (shot, i)->primitive == QUO_PRIMITIVE_TEXT
                        && ITEM (shot, i)->id == ITEM (shot, first)->id;
       i++)
    if (meets (shot, shape, grow (quo_scene_get_bounds (shot->scene, i), distance, distance)))
      return TRUE;
  return FALSE;
}

static gboolean
begins_label (const Shot *shot, guint i)
{
  return ITEM (shot, i)->primitive == QUO_PRIMITIVE_TEXT
         && quo_thing_kind (ITEM (shot, i)->id) == QUO_THING_EVENT
         && (ITEM (shot, i - 1)->primitive != QUO_PRIMITIVE_TEXT
             || ITEM (shot, i - 1)->id != ITEM (shot, i)->id);
}

static gboolean
touches_mark (const Shot *shot, guint label, float distance)
{
  for (guint shape = 0; shape < N_ITEMS (shot); shape++)
    if (ITEM (shot, shape)->id == ITEM (shot, label)->id
        && ITEM (shot, shape)->primitive != QUO_PRIMITIVE_TEXT
        && label_meets (shot, label, shape, distance))
      return TRUE;
  return FALSE;
}

/* Whether @text is a state such as "terms 2–9", which stands in the line of its lane. */
static gboolean
interrupts_lane (const Shot *shot, guint text)
{
  QuoBox box = grow (quo_scene_get_bounds (shot->scene, text), TOUCH, -1);

  for (guint i = 0; i < text; i++)
    if (ITEM (shot, i)->style == QUO_STYLE_STRIP
        && ITEM (shot, i)->bottom - ITEM (shot, i)->top < TOUCH && meets (shot, i, box))
      return TRUE;
  return FALSE;
}

/* Whether @text is the label of a stale interval, which has no id, and is away from its bracket. */
static gboolean
is_detached_stale_label (const Shot *shot, guint text)
{
  if (!g_str_has_prefix (quo_scene_get_text (shot->scene, text), "stale for"))
    return FALSE;
  for (guint i = 0; i < text; i++)
    if (is_line (ITEM (shot, i)) && ITEM (shot, i)->id == ITEM (shot, text)->id
        && ITEM (shot, i)->style == ITEM (shot, text)->style && label_meets (shot, text, i, TOUCH))
      return FALSE;
  return TRUE;
}

static void
check_labels_touch (const Shot *shot)
{
  for (guint i = 1; i < N_ITEMS (shot); i++)
    if ((begins_label (shot, i) && !touches_mark (shot, i, TOUCH) && !interrupts_lane (shot, i))
        || is_detached_stale_label (shot, i))
      shot_fail (shot, "“%s” does not touch its mark", quo_scene_get_text (shot->scene, i));
}

/* Nothing is drawn over a text, except for the line that strikes it through. */
static void
check_texts_on_top (const Shot *shot)
{
  for (guint text = 0; text < N_ITEMS (shot); text++)
    {
      if (ITEM (shot, text)->primitive != QUO_PRIMITIVE_TEXT)
        continue;

      QuoBox letters = letters_of (shot, text);

      for (guint i = text + 1; i < N_ITEMS (shot); i++)
        {
          gboolean is_strike = ITEM (shot, i)->primitive == QUO_PRIMITIVE_LINE
                               && ITEM (shot, i)->id == ITEM (shot, text)->id
                               && ITEM (shot, i)->bottom - ITEM (shot, i)->top < 3;

          if (!is_strike && meets (shot, i, letters))
            {
              shot_fail (shot, "“%s” is covered by a primitive %u of style %s",
                         quo_scene_get_text (shot->scene, text), ITEM (shot, i)->primitive,
                         quo_style_get_name (ITEM (shot, i)->style));
              break;
            }
        }
    }
  if (quo_scene_get_omissions (shot->scene)[0] != NULL)
    shot_fail (shot, "%s", quo_scene_get_omissions (shot->scene)[0]);
}

static void
labels_touch_and_are_visible (guint seed, const char *text)
{
  g_autoptr (QuoRun) run = fixture_run (text);
  g_autofree char *name = g_strdup_printf ("seed %u", seed);

  if (!quo_run_is_short (run))
    return;

  g_autoptr (QuoScene) scene = draw (run, "figure");
  Shot shot = { name, run, scene };

  check_labels_touch (&shot);
  check_texts_on_top (&shot);
}

/* A label may interrupt the arrows of its broadcast, and equal replies to one node. */
static gboolean
may_interrupt (const Shot *shot, guint text, const QuoFlight *flight)
{
  QuoFlight named;

  return ITEM (shot, text)->primitive == QUO_PRIMITIVE_TEXT && ITEM (shot, text)->title == 0
         && read_flight (shot, text, &named) && named.message == flight->message
         && ((named.from == flight->from && named.sent == flight->sent) || named.to == flight->to);
}

static void
check_crossings (const Shot *shot, guint arrow, const QuoFlight *flight)
{
  for (guint i = 0; i < N_ITEMS (shot); i++)
    {
      gboolean is_text = ITEM (shot, i)->primitive == QUO_PRIMITIVE_TEXT;
      gboolean is_chip
        = ITEM (shot, i)->primitive == QUO_PRIMITIVE_RECTANGLE && ITEM (shot, i)->title != 0;

      if ((is_text || is_chip) && meets (shot, arrow, letters_of (shot, i))
          && !may_interrupt (shot, i, flight))
        shot_fail (shot, "%s crosses “%s”", quo_scene_get_label (shot->scene, arrow),
                   quo_scene_get_label (shot->scene, i));
    }
}

static void
starter_has_no_crossing (gconstpointer path)
{
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, NULL);
  g_autoptr (QuoRun) run = scenario_run (scenario);
  g_autoptr (QuoScene) scene = draw (run, "figure");
  Shot shot = { quo_scenario_title (scenario), run, scene };
  guint n_arrows = 0;
  QuoFlight flight;

  check_labels_touch (&shot);
  check_texts_on_top (&shot);
  for (guint i = 0; i < N_ITEMS (&shot); i++)
    if (is_line (ITEM (&shot, i))
        && (ITEM (&shot, i)->landmark == QUO_LANDMARK_MESSAGE
            || ITEM (&shot, i)->landmark == QUO_LANDMARK_DUPLICATE)
        && read_flight (&shot, i, &flight))
      {
        check_crossings (&shot, i, &flight);
        n_arrows++;
      }
  g_assert_cmpuint (n_arrows, >, 0);
  if (quo_scene_get_scale (scene)
        * fmax (quo_scene_get_width (scene) / 1280, quo_scene_get_height (scene) / 720)
      > 1.001)
    shot_fail (&shot, "the page is larger than a slide");
}

static QuoRun *
run_two_writes (guint second_ms)
{
  g_autofree char *text = g_strdup_printf (
    "{'quorate': 1, 'protocol': 'two-phase-commit', 'nodes': ['C', 'P', 'Q', 'R'],"
    " 'until': '%ums', 'network': {'latency': '50ms'}, 'clients': [{'id': 'ann', 'at': 'C'}],"
    " 'script': [{'at': '1ms', 'do': 'write', 'client': 'ann', 'value': 1},"
    " {'at': '%ums', 'do': 'write', 'client': 'ann', 'value': 2}]}",
    second_ms + 300, second_ms);

  return fixture_run (g_strdelimit (text, "'", '"'));
}

static void
broadcast_and_equal_replies_have_one_label (void)
{
  static const char *const names[] = { "PREPARE", "vote YES", "COMMIT" };
  g_autoptr (QuoRun) run = run_two_writes (1000);
  g_autoptr (QuoScene) scene = draw (run, NULL);
  Shot shot = { "", run, scene };

  for (guint k = 0; k < G_N_ELEMENTS (names); k++)
    {
      guint n = 0;

      for (guint i = 1; i < N_ITEMS (&shot); i++)
        if (begins_label (&shot, i) && g_str_has_prefix (quo_scene_get_text (scene, i), names[k]))
          {
            g_assert_true (touches_mark (&shot, i, 0));
            n++;
          }
      g_assert_cmpuint (n, ==, 2);
    }
}

/* A write takes 200 ms, so the gap is at most 13 % of the period, and then at least 21 %. */
static void
axis_breaks_only_at_long_idle_gaps (void)
{
  for (guint n_breaks = 0; n_breaks < 2; n_breaks++)
    {
      g_autoptr (QuoRun) run = run_two_writes (n_breaks == 0 ? 260 : 400);
      g_autoptr (QuoScene) scene = draw (run, NULL);
      guint n_slashes = 0;

      for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
        {
          const QuoItem *item = quo_scene_item (scene, i);
          const QuoPoint *ends = quo_scene_points (scene, item);

          if (item->primitive == QUO_PRIMITIVE_LINE && item->style == QUO_STYLE_TEXT_MUTED)
            n_slashes += ends[0].x != ends[1].x && ends[0].y != ends[1].y;
        }
      g_assert_cmpuint (n_slashes, ==, (guint64) 2 * n_breaks);
    }
}

static void
emphasized_role_stays_visible (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'two-phase-commit', 'nodes': ['C', 'P'], 'until': '300ms',"
    " 'network': {'latency': '20ms'}, 'clients': [{'id': 'ann', 'at': 'C'}], 'script': ["
    " {'at': '20ms', 'do': 'write', 'client': 'ann', 'key': 'x', 'value': 1},"
    " {'at': '50ms', 'do': 'crash', 'node': 'C'}], 'touch-ups': [{'mark': 'state', 'lane': 'P',"
    " 'event': {'type': 'deliver', 'kind': 'PREPARE'}, 'emphasize': true}]}");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("figure", run);
  g_autoptr (QuoScene) scene
    = fixture_draw (diagram, &(QuoView){ .viewport.width = 700, .viewport.height = 540 });
  QuoBox role = fixture_find_text (scene, "prepared");

  /* The chip's edge is about 7 px before its text. */
  g_assert_cmpfloat (role.x + role.width + 9, <, fixture_find_text (scene, "x = 1").x);
}

static void
footer_stays_in_a_scrolled_pane (void)
{
  g_autoptr (QuoRun) run = fixture_raft ();
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("figure", run);
  QuoView view = { .viewport.width = 700, .viewport.height = 900, .viewport.x = 100 };
  g_autoptr (QuoScene) scene = fixture_draw (diagram, &view);
  guint n_visible = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      QuoBox box = quo_scene_get_bounds (scene, i);

      if (g_pattern_match_simple ("*Not drawn*", quo_scene_get_text (scene, i)))
        n_visible += box.x >= 0 && box.x + box.width <= view.viewport.width ? 1 : 0;
    }
  g_assert_cmpuint (n_visible, ==, 1);
}

static void
legend_wraps_in_a_narrow_pane (void)
{
  static const char *const entries[] = { "response", "refusal", "lost" };
  g_autoptr (QuoRun) run = fixture_shipped ("raft-stale-read");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("figure", run);

  for (guint x = 0; x <= 100; x += 100)
    {
      QuoView view = { .viewport.width = 260, .viewport.height = 900, .viewport.x = x };
      g_autoptr (QuoScene) scene = fixture_draw (diagram, &view);

      for (guint k = 0; k < G_N_ELEMENTS (entries); k++)
        {
          QuoBox topmost = { 0 };

          for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
            if (g_strcmp0 (quo_scene_get_text (scene, i), entries[k]) == 0)
              topmost = quo_scene_get_bounds (scene, i);
          g_assert_cmpfloat (topmost.x, >, 0);
          g_assert_cmpfloat (topmost.x + topmost.width, <=, view.viewport.width);
          g_assert_cmpfloat (topmost.y + topmost.height, <=, view.viewport.height);
        }
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);

  g_autoptr (GPtrArray) starters = scenario_paths ("starters");

  for (guint i = 0; i < starters->len; i++)
    scenario_add_case ("/labels/starter", starters->pdata[i], "has-no-crossing",
                       starter_has_no_crossing);
  g_test_add_func ("/labels/broadcast-and-equal-replies-have-one-label",
                   broadcast_and_equal_replies_have_one_label);
  g_test_add_func ("/labels/axis-breaks-only-at-long-idle-gaps",
                   axis_breaks_only_at_long_idle_gaps);
  g_test_add_func ("/labels/emphasized-role-stays-visible", emphasized_role_stays_visible);
  g_test_add_func ("/labels/footer-stays-in-a-scrolled-pane", footer_stays_in_a_scrolled_pane);
  g_test_add_func ("/labels/legend-wraps-in-a-narrow-pane", legend_wraps_in_a_narrow_pane);
  generated_add_saved ("/labels/lines-of-unequal-length", "6000758", labels_touch_and_are_visible);
  generated_add_saved ("/labels/between-tall-chips", "6000766", labels_touch_and_are_visible);
  generated_add_saved ("/labels/long-name-of-a-bracket", "6000797", labels_touch_and_are_visible);
  regression_add ("/labels/name-beyond-the-end-of-a-cut", "name-beyond-cut",
                  labels_touch_and_are_visible);
  regression_add ("/labels/plate-beside-word", "plate-beside-word", labels_touch_and_are_visible);
  regression_add ("/labels/note-and-label-on-band", "note-and-label-on-band",
                  labels_touch_and_are_visible);
  regression_add ("/labels/note-and-label-on-chip", "note-and-label-on-chip",
                  labels_touch_and_are_visible);
  regression_add ("/labels/refusal-after-bar", "refusal-after-bar", labels_touch_and_are_visible);
  regression_add ("/labels/refusal-after-band", "refusal-after-band", labels_touch_and_are_visible);
  regression_add ("/labels/dot-of-next-lane", "dot-of-next-lane", labels_touch_and_are_visible);
  regression_add ("/labels/duplicate-after-bar", "duplicate-after-bar",
                  labels_touch_and_are_visible);
  regression_add ("/labels/note-and-label-on-first-lane", "note-and-label-on-first-lane",
                  labels_touch_and_are_visible);
  generated_add_cases ("/labels/generated", 21, 63, labels_touch_and_are_visible);
  return g_test_run ();
}
