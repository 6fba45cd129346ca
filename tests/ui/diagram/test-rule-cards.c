/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The cards of rules in the bundled lessons, in a large window, a small one and on a phone. */

#include "fixture.h"

#include "base/each.h"
#include "diagram/pages/lesson/beats-private.h"

/* px */
#define TEXT_MIN           14.0
#define ONE_LINE_MAX       50.0
#define DIAGRAM_HEIGHT_MIN 200.0

static const QuoPoint panes[] = { { 1366, 500 }, { 1024, 340 }, { 440, 620 } };

static gboolean
names_rule (QuoScenario *lesson, const QuoLessonBeat *beat)
{
  const QuoJson *step = quo_scenario_step_json (lesson, beat->step);

  return quo_json_get (beat->kind == QUO_LESSON_BEAT_ANSWER ? quo_json_get (step, "ask") : step,
                       "rule")
         != NULL;
}

static QuoScene *
draw (QuoLessonBeat *beat, QuoMetrics *metrics, QuoTime time, QuoPoint pane, QuoView *ret_view)
{
  QuoScene *scene = quo_scene_new (metrics);

  *ret_view = quo_lesson_beat_view (beat, time, pane.x, pane.y);
  quo_lesson_beat_draw (beat, ret_view, scene);
  return scene;
}

/* The card's texts are those that read out its line. */
static gboolean
is_on_card (QuoScene *scene, guint item, const QuoRuling *ruling)
{
  return quo_scene_get_primitive (scene, item) == QUO_PRIMITIVE_TEXT
         && g_strcmp0 (quo_scene_get_label (scene, item), ruling->text) == 0;
}

static gboolean
card_has_text (QuoScene *scene, const QuoRuling *ruling, const char *suffix)
{
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (is_on_card (scene, i, ruling) && g_str_has_suffix (quo_scene_get_text (scene, i), suffix))
      return TRUE;
  return FALSE;
}

static guint
count_drawn_values (QuoScene *scene, const QuoRuling *ruling)
{
  const QuoLineResult *result = &ruling->result;
  guint n = 0;

  for (guint i = 0; i < result->n_values; i++)
    n += card_has_text (scene, ruling, result->values[i].label)
         && card_has_text (scene, ruling, result->values[i].text);
  return n;
}

static void
check_place (QuoScene *scene, guint item, const QuoRuling *ruling, QuoPoint pane, double top)
{
  QuoBox box = quo_scene_get_bounds (scene, item);

  g_assert_cmpfloat (box.height + 0.01, >=,
                     quo_metrics_get_height (quo_scene_get_metrics (scene), QUO_FONT_BODY, 100)
                       * TEXT_MIN / 100);
  g_assert_true (box.x >= 0 && box.x + box.width <= pane.x);
  g_assert_true (box.y >= top && box.y + box.height <= pane.y);

  /* The diagram is clipped at @top, but the strip is not. */
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      QuoBox other = quo_scene_get_bounds (scene, i);
      gboolean is_text = quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT;

      if (is_text && !is_on_card (scene, i, ruling) && other.y >= top)
        g_assert_false (quo_boxes_overlap (&box, &other));
    }
}

static void
check_card (QuoLessonBeat *beat, QuoMetrics *metrics, QuoPoint pane)
{
  const QuoRuling *ruling = quo_lesson_beat_ruling ((QuoBeatState *) beat);
  QuoView view;
  g_autoptr (QuoScene) held = draw (beat, metrics, beat->staging.to, pane, &view);

  g_test_message ("step %u at %.0f px", beat->step + 1, pane.x);
  g_assert_nonnull (ruling);
  g_assert_cmpuint (count_drawn_values (held, ruling), ==, ruling->result.n_values);
  g_assert_cmpuint (ruling->result.n_values, >, 0);
  g_assert_cmpfloat (view.viewport.height, >=, DIAGRAM_HEIGHT_MIN);
  for (guint i = 0; i < quo_scene_get_n_items (held); i++)
    if (is_on_card (held, i, ruling))
      check_place (held, i, ruling, pane, view.viewport.height);
  if (ruling->time <= beat->staging.from)
    return;

  g_autoptr (QuoScene) before = draw (beat, metrics, ruling->time - 1, pane, &view);

  g_assert_cmpuint (count_drawn_values (before, ruling), ==, 0);
}

/* In a large window, a card takes one line from the diagram, and other steps lose nothing. */
static void
check_room (QuoLessonBeat *beat, gboolean has_card)
{
  QuoView view = quo_lesson_beat_view (beat, 0, panes[0].x, panes[0].y);
  double taken = panes[0].y - view.viewport.height - ((QuoBeatState *) beat)->foot.strip_height;

  g_assert_cmpfloat (taken, <=, has_card ? ONE_LINE_MAX : 0);
}

/* A low pane leaves five logs too little height for two lines in a cell. */
static void
low_logs_keep_their_commands (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("course/when-committed");
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoLessonBeats) beats = quo_lesson_beats_new (run, metrics, NULL, 0);
  QuoLessonBeat *first = quo_lesson_beats_nth (beats, 0);
  QuoView view;
  g_autoptr (QuoScene) scene
    = draw (first, metrics, first->staging.to, (QuoPoint){ 1024, 260 }, &view);

  g_assert_true (fixture_says (scene, "door = locked term 3"));
  g_assert_cmpfloat (fixture_find_text (scene, "S5").y, >, fixture_find_text (scene, "S3").y);
}

static void
steps_with_a_rule_draw_its_values (gconstpointer path)
{
  g_autoptr (QuoScenario) lesson = quo_scenario_new_from_file (path, NULL);
  g_autoptr (QuoRun) run = scenario_run (lesson);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoLessonBeats) beats = quo_lesson_beats_new (run, metrics, NULL, 0);
  guint n_cards = 0;

  for (guint i = 0; i < quo_lesson_beats_count (beats); i++)
    {
      QuoLessonBeat *beat = quo_lesson_beats_nth (beats, i);

      check_room (beat, names_rule (lesson, beat));
      if (!names_rule (lesson, beat))
        {
          g_assert_null (quo_lesson_beat_ruling ((QuoBeatState *) beat));
          continue;
        }
      for (guint k = 0; k < G_N_ELEMENTS (panes); k++)
        {
          check_card (beat, metrics, panes[k]);
        }
      n_cards++;
    }
  g_assert_cmpuint (n_cards, >, 0);
}

static gboolean
has_rule (QuoScenario *scenario)
{
  for (guint i = 0; i < quo_scenario_n_story (scenario); i++)
    {
      const QuoJson *step = quo_scenario_step_json (scenario, i);

      if (quo_json_get (step, "rule") != NULL
          || quo_json_get (quo_json_get (step, "ask"), "rule") != NULL)
        return TRUE;
    }
  return FALSE;
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);

  g_autoptr (GPtrArray) paths = scenario_paths ("scenarios/course");
  guint n_lessons = 0;

  g_test_add_func ("/rule-cards/low-logs", low_logs_keep_their_commands);
  g_ptr_array_extend_and_steal (paths, scenario_paths ("scenarios"));
  quo_each_pointer (const char, path, paths)
    {
      g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, NULL);

      if (!has_rule (scenario))
        continue;
      scenario_add_case ("/rule-cards", path, "values", steps_with_a_rule_draw_its_values);
      n_lessons++;
    }
  g_assert_cmpuint (n_lessons, >, 0);
  return g_test_run ();
}
