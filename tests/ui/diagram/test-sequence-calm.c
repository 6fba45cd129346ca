/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Sequence says each thing once, says why, and keeps every text with its mark and uncovered. */

#include "fixture.h"
#include "picture.h"
#include "regression.h"
#include "scene-check.h"

#include "answer/experiment/investigate.h"
#include "common/generated.h"
#include "diagram/pages/picture/picture.h"
#include "story/figure/story.h"

#include <math.h>
#include <string.h>

/* How far a text may be from its arrow, and from its mark on a lifeline, in heights of a line. */
#define ARROW_REACH 0.75F
#define MARK_REACH  1.5F

static QuoBox
grow (QuoBox box, float margin)
{
  return (QuoBox){ box.x - margin, box.y - margin, box.width + 2 * margin,
                   box.height + 2 * margin };
}

/* A long picture has several columns. Returns the lifeline of @node that is nearest to @x. */
static float
find_lifeline (QuoScene *scene, guint node, float x)
{
  float nearest = INFINITY;

  for (guint i = 0; i < scene->items->len; i++)
    if (quo_scene_get_id (scene, i) == quo_thing_id (QUO_THING_PARTICIPANT, node))
      {
        QuoBox name = quo_scene_get_bounds (scene, i);
        float middle = name.x + name.width / 2;

        nearest = fabsf (middle - x) < fabsf (nearest - x) ? middle : nearest;
      }
  return nearest;
}

/* Siblings are joined side by side, so only one of them need cover the lifeline. */
static gboolean
is_chip_on (const GArray *marks, const PictureMark *chip, const QuoBox *lifeline)
{
  quo_each (const PictureMark, sibling, chip->kind == QUO_LANDMARK_CHIP ? marks : NULL)
    if (sibling->kind == QUO_LANDMARK_CHIP && sibling->shape->group == chip->shape->group
        && quo_boxes_overlap (&sibling->box, lifeline))
      return TRUE;
  return FALSE;
}

static QuoBox
surround (const PictureMark *label, float n_lines)
{
  return grow (label->text_box, (label->last_line->bottom - label->last_line->top) * n_lines);
}

/* The labels of one event stand below each other. */
static gboolean
is_stacked_on (const PictureMark *label, const PictureMark *above)
{
  return above->kind == QUO_LANDMARK_LABEL && label->kind == above->kind
         && label->event == above->event
         && fabsf (label->box.y - above->box.y - above->box.height) <= 4;
}

/* A message has its arrow. Any other event has its own shapes, its lifeline and the chips on that. */
static gboolean
touches_mark (const Shot *shot, const GArray *marks, const PictureMark *text)
{
  guint node = quo_trace_node (quo_run_trace (shot->run), text->event);
  gboolean is_message = text->kind == QUO_LANDMARK_MESSAGE_LABEL;
  QuoBox near = surround (text, is_message ? ARROW_REACH : MARK_REACH);
  QuoBox lifeline = { find_lifeline (shot->scene, node, text->text_box.x), 0, 1, 1e6F };

  picture_count ("labels of messages", is_message);
  quo_each (const PictureMark, mark, marks)
    {
      gboolean is_own = mark->event == text->event
                        || (!is_message && quo_boxes_overlap (&mark->box, &near)
                            && is_chip_on (marks, mark, &lifeline));

      if ((is_own && picture_reaches (shot->scene, mark, near)) || is_stacked_on (text, mark))
        return TRUE;
    }
  return !is_message && quo_boxes_overlap (&lifeline, &near);
}

/* Returns the number of labels that were checked. */
static guint
check_stale_labels (const Shot *shot)
{
  g_autoptr (GArray) labels = picture_list (shot->scene, QUO_LANDMARK_LABEL);
  g_autoptr (GArray) brackets = picture_list (shot->scene, QUO_LANDMARK_INTERVAL);
  guint n_labels = 0;

  quo_each (const PictureMark, label, labels)
    {
      gboolean touches = FALSE;

      if (label->event != QUO_NO_EVENT || !g_str_has_prefix (label->text, "stale"))
        continue;
      quo_each (const PictureMark, bracket, brackets)
        touches |= picture_reaches (shot->scene, bracket, surround (label, ARROW_REACH));
      if (!touches)
        shot_fail (shot, "“%s” is away from its bracket", label->text);
      n_labels++;
    }
  return n_labels;
}

static void
check_attachment (const Shot *shot)
{
  g_autoptr (GArray) marks = picture_list (shot->scene, QUO_LANDMARK_NONE);

  quo_each (const PictureMark, text, marks)
    if (text->last_line != NULL && text->event != QUO_NO_EVENT && !touches_mark (shot, marks, text))
      shot_fail (shot, "“%s” is away from the mark of event %u", text->text, text->event);
  check_stale_labels (shot);
}

/* Whether @mark hides what was painted before it. A thin line, such as a lifeline, does not. */
static gboolean
is_opaque (const PictureMark *mark)
{
  if (mark->kind == QUO_LANDMARK_MESSAGE || mark->kind == QUO_LANDMARK_DUPLICATE)
    return TRUE;
  return mark->shape != NULL
         && (mark->shape->primitive == QUO_PRIMITIVE_RECTANGLE
             || mark->shape->primitive == QUO_PRIMITIVE_ELLIPSE
             || mark->shape->primitive == QUO_PRIMITIVE_POLYLINE);
}

/* No box, symbol or arrow is painted over a text. */
static void
check_cover (const Shot *shot)
{
  QuoScene *scene = shot->scene;
  g_autoptr (GArray) marks = picture_list (scene, QUO_LANDMARK_NONE);

  for (guint i = 0; i < scene->items->len; i++)
    {
      QuoBox ink = grow (quo_scene_get_bounds (scene, i), -3);

      quo_each (const PictureMark, later, *quo_scene_get_text (scene, i) != '\0' ? marks : NULL)
        if (later->first > i && is_opaque (later) && picture_reaches (scene, later, ink))
          shot_fail (shot, "“%s” is covered at %.0f, %.0f", quo_scene_get_text (scene, i),
                     later->box.x, later->box.y);
    }
}

/* No arrow passes behind a value, a note or any other text. */
static void
check_crossings (const Shot *shot)
{
  g_autoptr (GArray) arrows = picture_list (shot->scene, QUO_LANDMARK_MESSAGE);
  g_autoptr (GArray) marks = picture_list (shot->scene, QUO_LANDMARK_NONE);

  quo_each (const PictureMark, arrow, arrows)
    quo_each (const PictureMark, mark, marks)
      if (mark->last_line != NULL && picture_reaches (shot->scene, arrow, grow (mark->box, -2)))
        shot_fail (shot, "“%s” crosses “%s”", arrow->title, mark->text);
}

/* Draws all of a pane of @width px. */
static QuoScene *
draw_pane (QuoRun *run, double width)
{
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("sequence", run);
  QuoView view = { .viewport.width = width,
                   .viewport.height = 600,
                   .viewport.zoom = 1,
                   .interaction.time = quo_run_end (run),
                   .content.lowest = QUO_LEVEL_CONTEXT,
                   .content.hidden = QUO_FIGURE_NARRATION,
                   .content.has_buttons = TRUE };

  quo_diagram_extent (diagram, &view, &width, &view.viewport.height);
  return fixture_draw (diagram, &view);
}

static void
check_texts (const Shot *shot)
{
  shot_check_overlaps (shot);
  check_attachment (shot);
  check_cover (shot);
  if (quo_scene_get_omissions (shot->scene)[0] != NULL)
    shot_fail (shot, "%s", quo_scene_get_omissions (shot->scene)[0]);
}

static void
labels_are_legible (guint seed, const char *scenario)
{
  g_autoptr (QuoRun) run = fixture_run (scenario);

  if (!quo_run_is_short (run))
    return;
  g_test_message ("The run is short.");
  quo_run_investigate (run, QUO_DEPTH_CAUSE, QUO_EFFORT_DEFAULT, NULL);

  g_autoptr (QuoScene) scene = fixture_picture ("sequence", run);
  g_autofree char *name = g_strdup_printf ("seed %u", seed);

  check_texts (&(Shot){ name, run, scene });
}

/* Sequence has every message of the figure and few others, and counts the rest. */
static void
check_reduced (const char *scenario)
{
  g_autoptr (QuoRun) run = fixture_run (scenario);
  g_autoptr (QuoScene) scene = fixture_picture ("sequence", run);
  g_autoptr (QuoScene) figure = fixture_picture ("figure", run);
  Shot shot = { "repetition", run, scene };
  g_autoptr (GArray) arrows = picture_list (figure, QUO_LANDMARK_MESSAGE);
  guint n_drawn = 0, n_counted = picture_sum_counts (scene), n_sent = 0, found = 0;

  g_assert_true (quo_run_is_short (run));
  check_texts (&shot);
  quo_each (const PictureMark, arrow, arrows)
    g_assert_true (quo_scene_find_by_id (scene, arrow->shape->id, &found));
  for (guint32 i = 0; i < quo_run_n_events (run); i++)
    if (quo_trace_kind (quo_run_trace (run), i) == QUO_EVENT_SEND)
      {
        n_sent++;
        n_drawn += quo_scene_find_by_id (scene, quo_thing_id (QUO_THING_EVENT, i), &found) ? 1 : 0;
      }
  g_assert_cmpuint (n_drawn, <, 200);
  g_assert_cmpuint (n_drawn + n_counted, ==, n_sent);
  g_assert_true (fixture_says (scene, "No probe was acknowledged"));
}

/* The longer run has over 50,000 events, beyond which only a short run is explained. */
static void
repetition_is_counted (guint seed, const char *scenario)
{
  g_autoptr (GString) longer = g_string_new (scenario);

  g_assert_cmpuint (g_string_replace (longer, "6000ms", "12000ms", 0), ==, 1);
  check_reduced (scenario);
  check_reduced (longer->str);
}

static guint
count_texts (QuoScene *scene, const char *part)
{
  guint n = 0;

  for (guint i = 0; i < scene->items->len; i++)
    n += strstr (quo_scene_get_text (scene, i), part) != NULL;
  return n;
}

/* Each of the nine nodes refutes a suspicion in this range. A reason may replace one of the notes. */
static void
range_is_not_reduced (guint seed, const char *scenario)
{
  g_autoptr (QuoRun) run = fixture_run (scenario);
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("sequence", run);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  QuoPicture range = { .is_whole = TRUE, .is_folded = TRUE, .to = 130 * QUO_MILLISECOND };
  g_autoptr (QuoScene) scene = quo_picture_draw (diagram, &range, metrics);

  g_assert_cmpuint (count_texts (scene, "refutes"), >=, 8);
}

/* The network passes through a partition for each node, all at one instant. */
static void
test_isolation (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'gossip', 'nodes': ['A', 'B', 'C', 'D'], 'until': '1s',"
    " 'script': [{'at': '100ms', 'do': 'isolate', 'node': '@all', 'lasts': '200ms'}]}");
  g_autoptr (QuoScene) sequence = fixture_picture ("sequence", run);
  g_autoptr (QuoScene) space_time = fixture_picture ("space-time", run);

  g_assert_cmpuint (count_texts (sequence, "isolate all"), ==, 1);
  g_assert_cmpuint (count_texts (sequence, " | "), ==, 0);
  g_assert_cmpuint (count_texts (sequence, "heals"), ==, 1);
  g_assert_cmpuint (count_texts (space_time, " | "), ==, 1);
  g_assert_true (fixture_says (space_time, "A | B | C | D"));
}

static QuoRun *
run_starter (const char *file)
{
  g_autofree char *path
    = g_build_filename (g_getenv ("G_TEST_SRCDIR"), "../data/starters", file, NULL);
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, NULL);
  QuoRun *run = scenario_run (scenario);

  quo_run_investigate (run, QUO_DEPTH_CAUSE, QUO_EFFORT_DEFAULT, NULL);
  return run;
}

static void
test_starters (void)
{
  g_autoptr (GPtrArray) paths = scenario_paths ("starters");

  g_assert_cmpuint (paths->len, >, 20);
  for (guint i = 0; i < 2 * paths->len; i++)
    {
      g_autofree char *file = g_path_get_basename (paths->pdata[i / 2]);
      g_autofree char *name = g_strconcat (file, i % 2 == 0 ? ", export" : ", pane", NULL);
      g_autoptr (QuoRun) run = run_starter (file);
      g_autoptr (QuoScene) scene
        = i % 2 == 0 ? fixture_picture ("sequence", run) : draw_pane (run, 1366);
      Shot shot = { name, run, scene };

      check_texts (&shot);
      check_crossings (&shot);
    }
}

static void
test_once (void)
{
  g_autoptr (QuoRun) run = run_starter ("gossip.quorate.json");
  g_autoptr (QuoScene) scene = draw_pane (run, 800);
  guint n = count_texts (scene, "hello");

  /* A chip for each of five nodes, and at most one reason. */
  g_assert_cmpuint (n, >=, 5);
  g_assert_cmpuint (n, <=, 6);
}

static void
test_repeated_note (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'raft', 'nodes': ['A', 'B', 'C', 'D'], 'until': '400ms',"
    " 'script': [{'at': '10ms', 'do': 'fire', 'node': 'A', 'timer': 'election'},"
    " {'at': '200ms', 'do': 'change-members', 'node': 'A', 'members': 'A,B,C'}]}");
  g_autoptr (QuoScene) scene = fixture_picture ("sequence", run);
  g_autoptr (GArray) labels = picture_list (scene, QUO_LANDMARK_LABEL);
  guint n = 0;

  quo_each (const PictureMark, label, labels)
    if (g_str_has_prefix (label->text, "uses"))
      {
        g_assert_cmpuint (quo_trace_node (quo_run_trace (run), label->event), ==, 0);
        n++;
      }
  g_assert_cmpuint (n, ==, 1);
}

/* A chip lists the rows that its step changes. Its tooltip has all of them. */
static void
test_changed_rows (void)
{
  g_autoptr (QuoRun) run
    = fixture_run ("{'quorate': 1, 'protocol': 'saga', 'nodes': ['O', 'A'], 'until': '2s',"
                   " 'options': {'sagas': 4, 'refusals': 0}}");

  for (guint i = 0; i < 2; i++)
    {
      g_autoptr (QuoScene) scene = fixture_picture (i == 0 ? "sequence" : "figure", run);
      g_autoptr (GArray) chips = picture_list (scene, QUO_LANDMARK_CHIP);
      g_autoptr (GString) texts = g_string_new (NULL);

      quo_each (const PictureMark, chip, chips)
        if (chip->event != QUO_NO_EVENT
            && g_str_has_prefix (chip->title,
                                 "sagas = {1: completed, 2: completed, 3: completed, 4: "))
          g_string_append_printf (texts, "%s ", chip->text);
      g_assert_cmpstr (texts->str, ==, "sagas = {4: running, …} sagas = {4: completed, …} ");
    }
}

static void
test_phases (void)
{
  static const char *const texts[]
    = { "write x = 1", "Phase 1*", "PREPARE", "vote YES", "Phase 2*", "COMMIT", "ack" };
  g_autoptr (QuoRun) run = run_starter ("two-phase-commit.quorate.json");
  g_autoptr (QuoScene) scene = draw_pane (run, 680);

  for (guint i = 1; i < G_N_ELEMENTS (texts); i++)
    g_assert_cmpfloat (fixture_find_text (scene, texts[i - 1]).y, <,
                       fixture_find_text (scene, texts[i]).y);
  g_assert_true (fixture_says (scene, "2 of 2"));
  g_assert_false (fixture_says (scene, "commits T1"));
}

/* Every message is drawn or counted, and every label stands on its arrow. */
static void
check_raft (const Shot *shot)
{
  QuoScene *scene = shot->scene;
  QuoTrace *trace = quo_run_trace (shot->run);
  g_autoptr (GArray) arrows = picture_list (scene, QUO_LANDMARK_MESSAGE);
  g_autoptr (GArray) labels = picture_list (scene, QUO_LANDMARK_MESSAGE_LABEL);
  guint n_shown = arrows->len + picture_sum_counts (scene), n_sent = 0, n_strong = 0;

  for (guint i = 0; i < scene->items->len; i++)
    if (quo_thing_kind (quo_scene_get_id (scene, i)) == QUO_THING_QUIET
        && *quo_scene_get_text (scene, i) != '\0')
      g_assert_cmpfloat (quo_scene_get_bounds (scene, i).x, <,
                         fixture_find_text (scene, "120 ms").x + 20);
  quo_each (const PictureMark, label, labels)
    {
      QuoFont font = label->last_line->font;

      n_strong += font == QUO_FONT_STRONG || font == QUO_FONT_SMALL_STRONG;
      g_assert_true (touches_mark (shot, arrows, label));
    }
  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    n_sent += quo_trace_kind (trace, i) == QUO_EVENT_SEND;
  g_assert_cmpuint (n_shown, ==, n_sent);
  /* One reply completes the election, and one the commit. */
  g_assert_cmpuint (n_strong, ==, 2);
  g_assert_true (fixture_says (scene, "2 of 3"));
  g_assert_false (fixture_says (scene, "becomes leader"));
}

static void
test_raft (void)
{
  g_autoptr (QuoRun) run = run_starter ("raft.quorate.json");
  g_autoptr (QuoScene) pane = draw_pane (run, 800), picture = fixture_picture ("sequence", run);

  check_raft (&(Shot){ "pane", run, pane });
  check_raft (&(Shot){ "export", run, picture });
}

static void
test_captions (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'replicated-register', 'until': '1s', 'nodes': ['A', 'B'],"
    " 'network': {'latency': '300ms'}, 'clients': [{'id': 'a', 'at': 'A'}, {'id': 'b', 'at': 'B'}],"
    " 'script': [{'at': '10ms', 'do': 'write', 'client': 'a', 'value': '1'},"
    "   {'at': '100ms', 'do': 'read', 'client': 'b'}],"
    " 'story': [{'at': '10ms', 'text': 'First caption.'}, {'at': '100ms', 'text': 'Second "
    "caption.'}]}");
  g_autoptr (QuoScene) scene = fixture_picture ("sequence", run);
  static const char *const texts[]
    = { "First caption.", "write x = 1", "Second caption.", "read x" };

  for (guint i = 1; i < G_N_ELEMENTS (texts); i++)
    g_assert_cmpfloat (fixture_find_text (scene, texts[i - 1]).y + 14, <,
                       fixture_find_text (scene, texts[i]).y);
  g_assert_false (fixture_says (scene, "Stale read"));
  /* A caption in the margin would stand to the right of every lane. */
  g_assert_cmpfloat (fixture_find_text (scene, texts[0]).x, <, fixture_find_text (scene, "b").x);
}

/* The write's result is not marked as wrong, so only a box can name the violation. */
static void
violation_during_a_write_is_named (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'paxos-commit', 'fault': 'free-is-prepared', 'until': '1s',"
    " 'nodes': ['A', 'B', 'C'], 'clients': [{'id': 'a', 'at': 'A'}],"
    " 'script': [{'at': '1ms', 'do': 'crash', 'node': 'C'},"
    "   {'at': '20ms', 'do': 'write', 'client': 'a', 'value': 1}]}");
  g_autoptr (QuoScene) scene = fixture_picture ("sequence", run);

  g_assert_true (fixture_says (scene, "unanimity violated"));
}

static void
test_stale_interval (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("raft-stale-read");

  quo_run_investigate (run, QUO_DEPTH_CAUSE, QUO_EFFORT_DEFAULT, NULL);

  g_autoptr (QuoScene) scene = draw_pane (run, 1366);

  g_assert_cmpuint (check_stale_labels (&(Shot){ "pane", run, scene }), ==, 1);
  /* The read violates linearizability. */
  for (guint i = 0; i < scene->items->len; i++)
    if (g_str_has_prefix (quo_scene_get_text (scene, i), "stale for"))
      g_assert_cmpint (quo_scene_get_style (scene, i), ==, QUO_STYLE_BAD);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  generated_add_saved ("/ui/diagram/sequence-calm/crowded",
                       "27,119,146,5011,5236,5270,6129,6000085,6000118,6001207",
                       labels_are_legible);
  regression_add ("/ui/diagram/sequence-calm/endless-suspicions-are-folded", "many-suspicions",
                  labels_are_legible);
  regression_add ("/ui/diagram/sequence-calm/label-beside-unequal-siblings", "unequal-siblings",
                  labels_are_legible);
  regression_add ("/ui/diagram/sequence-calm/tall-label-stays-near", "tall-command-label",
                  labels_are_legible);
  regression_add ("/ui/diagram/sequence-calm/pointer-avoids-a-moved-chip", "chip-below-symbol",
                  labels_are_legible);
  regression_add ("/ui/diagram/sequence-calm/note-before-a-column", "note-before-cut",
                  labels_are_legible);
  regression_add ("/ui/diagram/sequence-calm/arrows-across-columns", "arrows-across-columns",
                  labels_are_legible);
  regression_add ("/ui/diagram/sequence-calm/a-repetitive-run-keeps-to-its-story",
                  "endless-refutations", repetition_is_counted);
  regression_add ("/ui/diagram/sequence-calm/a-range-keeps-its-details", "endless-refutations",
                  range_is_not_reduced);
  regression_add ("/ui/diagram/sequence-calm/note-among-arrows", "note-among-arrows",
                  labels_are_legible);
  g_test_add_func ("/ui/diagram/sequence-calm/an-isolation-is-named-once", test_isolation);
  g_test_add_func ("/ui/diagram/sequence-calm/receivers-do-not-repeat-a-note", test_repeated_note);
  g_test_add_func ("/ui/diagram/sequence-calm/a-table-shows-its-changed-rows", test_changed_rows);
  g_test_add_func ("/ui/diagram/sequence-calm/starters-have-no-crossings", test_starters);
  g_test_add_func ("/ui/diagram/sequence-calm/a-value-is-printed-once-for-each-node", test_once);
  g_test_add_func ("/ui/diagram/sequence-calm/phases-have-their-own-rows", test_phases);
  g_test_add_func ("/ui/diagram/sequence-calm/raft-is-labelled-counted-and-explained", test_raft);
  g_test_add_func ("/ui/diagram/sequence-calm/captions-are-headings", test_captions);
  g_test_add_func ("/ui/diagram/sequence-calm/a-stale-interval-has-its-label", test_stale_interval);
  g_test_add_func ("/ui/diagram/sequence-calm/violation-during-a-write-is-named",
                   violation_during_a_write_is_named);
  return picture_run_tests ();
}
