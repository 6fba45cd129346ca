/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Neighbouring terms are drawn in different colours. */

#include "fixture.h"

#include "base/map.h"
#include "common/generated.h"
#include "common/sample.h"
#include "diagram/views/exercise/exercise.h"
#include "exercise/logs.h"
#include "scene/scene-private.h"
#include "trace/text/describe.h"

#define N_SERVERS 7

static guint n_compared;

/* Returns the term that @text names, or 0. */
static gint64
read_term (const char *text)
{
  static GRegex *regex;
  g_autoptr (GMatchInfo) match = NULL;

  if (regex == NULL)
    regex = g_regex_new ("^(?:.*term )?([0-9]+)$", 0, 0, NULL);
  if (text == NULL || !g_regex_match (regex, text, 0, &match))
    return 0;

  g_autofree char *number = g_match_info_fetch (match, 1);

  return g_ascii_strtoll (number, NULL, 10);
}

/* Returns the term that is written on the rectangle @index, or 0. */
static gint64
read_cell (QuoScene *scene, guint index)
{
  QuoBox box = quo_scene_get_bounds (scene, index);
  gint64 term = 0;

  for (guint i = index + 1; i < quo_scene_get_n_items (scene)
                            && quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT;
       i++)
    {
      QuoBox text = quo_scene_get_bounds (scene, i);
      QuoBox middle = { text.x + text.width / 2, text.y + text.height / 2 };

      if (quo_boxes_overlap (&box, &middle))
        term = read_term (quo_scene_get_text (scene, i));
    }
  return term;
}

/* Adds the tint of each rectangle with a term to @tints. A term must have only one. */
static void
collect_tints (QuoScene *scene, QuoMap *tints)
{
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      const QuoItem *item = quo_scene_item (scene, i);

      if (item->primitive != QUO_PRIMITIVE_RECTANGLE || item->tint == 0)
        continue;

      gint64 term = item->style == QUO_STYLE_SOLID ? read_cell (scene, i) : 0;

      if (term == 0)
        continue;
      if (quo_map_contains (tints, term))
        g_assert_cmpint (quo_map_get (tints, term), ==, item->tint);
      quo_map_set (tints, term, item->tint);
    }
}

/* The strip of States has a bar for each term of a node, with that term in its tooltip. */
static void
collect_bars (QuoScene *scene, QuoMap *tints)
{
  g_autoptr (GRegex) regex = g_regex_new ("term ([0-9]+)\\b", 0, 0, NULL);

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      const QuoItem *item = quo_scene_item (scene, i);
      g_autoptr (GMatchInfo) match = NULL;

      if (item->primitive != QUO_PRIMITIVE_RECTANGLE || item->tint == 0 || item->title == 0
          || !g_regex_match (regex, quo_scene_string (scene, item->title), 0, &match))
        continue;

      g_autofree char *number = g_match_info_fetch (match, 1);

      if (quo_map_contains (tints, read_term (number)))
        g_assert_cmpint (quo_map_get (tints, read_term (number)), ==, item->tint);
      quo_map_set (tints, read_term (number), item->tint);
    }
}

static void
assert_different (const QuoMap *tints, gint64 one, gint64 other)
{
  if (one == other || !quo_map_contains (tints, one) || !quo_map_contains (tints, other))
    return;
  if (quo_map_get (tints, one) == quo_map_get (tints, other))
    g_error ("terms %d and %d have one colour", (int) one, (int) other);
  n_compared++;
}

static void
check_log (const QuoMap *tints, const QuoTable *log)
{
  for (guint i = 1; log != NULL && i < quo_table_n_rows (log); i++)
    {
      gint64 key = 0;

      assert_different (tints, quo_table_nth (log, i - 1, &key)[0],
                        quo_table_nth (log, i, &key)[0]);
    }
}

/* The replay tells which terms follow each other, at a node or in its log. */
static void
neighbours_differ (guint seed, const char *scenario)
{
  static const char *const views[] = { "logs", "network", "states" };
  g_autoptr (QuoRun) run = fixture_run (scenario);
  QuoTrace *trace = quo_run_trace (run);
  guint term = (guint) quo_declaration_find_field (quo_trace_declaration (trace), "term");
  guint log = (guint) quo_declaration_find_field (quo_trace_declaration (trace), "log");
  g_autoptr (QuoReplay) replay = quo_run_new_replay (run);
  g_auto (QuoMap) tints = { 0 }, last = { 0 };

  for (guint i = 0; i < G_N_ELEMENTS (views); i++)
    {
      if (!quo_diagram_class_find (views[i])->is_offered (run))
        continue;

      g_autoptr (QuoDiagram) diagram = fixture_diagram (views[i], run);

      for (int part = 0; part <= 4; part++)
        {
          QuoView view = { .viewport = { .width = 2400, .height = 1000, .zoom = 1 },
                           .interaction.time = quo_run_end (run) * part / 4 };
          g_autoptr (QuoScene) scene = fixture_draw (diagram, &view);

          (g_str_equal (views[i], "states") ? collect_bars : collect_tints) (scene, &tints);
        }
    }
  for (guint32 event = 0; event < quo_trace_length (trace); event++)
    {
      guint node = quo_trace_node (trace, event);

      if (node >= quo_trace_n_nodes (trace))
        continue;
      quo_replay_seek (replay, event + 1);
      assert_different (&tints, quo_map_get (&last, node), quo_replay_scalar (replay, node, term));
      quo_map_set (&last, node, quo_replay_scalar (replay, node, term));
      check_log (&tints, quo_replay_table (replay, node, log));
    }
}

/* Terms rise in steps of up to ten, so that many of them are congruent. */
static guint
next_term (GRand *random, guint term)
{
  static const guint steps[] = { 0, 1, 2, 5, 5, 10 };

  return term + steps[g_rand_int_range (random, 0, G_N_ELEMENTS (steps))];
}

/* The servers begin with one log. Then they are isolated, and go through terms of their own. */
static char *
write_elections (GRand *random)
{
  GString *json = g_string_new ("{'quorate': 1, 'protocol': 'raft', 'until': '4s', 'nodes': 7,"
                                " 'initial': {'@all': {'log': [[1, 'x = a']");
  guint term = 1;

  for (guint i = 0; i < 4; i++)
    g_string_append_printf (json, ", [%u, 'x = b']", term = next_term (random, term));
  g_string_append_printf (json, "], 'term': %u}}, 'seed': %d, 'script': [", term,
                          g_rand_int_range (random, 1, 1000));
  for (int ms = 300; ms < 3600; ms += g_rand_int_range (random, 100, 400))
    g_string_append_printf (json, "{'at': '%dms', 'do': '%s', 'node': 'n%d', 'lasts': '%dms'}, ",
                            ms, g_rand_boolean (random) ? "isolate" : "pause",
                            g_rand_int_range (random, 1, N_SERVERS + 1),
                            g_rand_int_range (random, 300, 1800));
  return g_string_free (g_string_append (json, "{'at': '3700ms', 'do': 'heal'}]}"), FALSE);
}

static void
many_elections (void)
{
  for (guint seed = 1; seed <= sample_size (12, 200); seed++)
    {
      g_autoptr (GRand) random = g_rand_new_with_seed (seed);
      g_autofree char *json = write_elections (random);

      n_compared = 0;
      g_test_message ("seed %u", seed);
      neighbours_differ (seed, json);
      g_assert_cmpuint (n_compared, >, 0);
    }
}

static QuoScene *
draw_exercise (guint terms[N_SERVERS][4], QuoMetrics *metrics)
{
  g_autoptr (GString) text = g_string_new (NULL);
  g_autoptr (GError) error = NULL;

  for (guint i = 0; i < N_SERVERS; i++)
    g_string_append_printf (text, "S%u: %u %u %u %u\n", i + 1, terms[i][0], terms[i][1],
                            terms[i][2], terms[i][3]);

  QuoTypedExercise *exercise
    = quo_typed_exercise_read (&quo_logs_exercise_kind, "logs.txt", text, &error);

  g_assert_no_error (error);

  QuoScene *scene = quo_exercise_draw (&(QuoExerciseView){ exercise, .hides_answer = TRUE,
                                                           .selected = -1, .second = -1 },
                                       metrics, NULL);

  quo_typed_exercise_unref (exercise);
  return scene;
}

static void
an_exercise_separates_rows_and_columns (void)
{
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);

  for (guint seed = 1; seed <= 50; seed++)
    {
      g_autoptr (GRand) random = g_rand_new_with_seed (seed);
      g_auto (QuoMap) tints = { 0 };
      guint terms[N_SERVERS][4];

      for (guint i = 0; i < N_SERVERS; i++)
        for (guint k = 0; k < 4; k++)
          terms[i][k] = next_term (random, k > 0 ? terms[i][k - 1] : 1);

      g_autoptr (QuoScene) scene = draw_exercise (terms, metrics);

      collect_tints (scene, &tints);
      for (guint i = 0; i < N_SERVERS; i++)
        for (guint k = 0; k < 4; k++)
          {
            g_assert_true (quo_map_contains (&tints, terms[i][k]));
            assert_different (&tints, terms[i][k], terms[i][k > 0 ? k - 1 : 0]);
            assert_different (&tints, terms[i][k], terms[i > 0 ? i - 1 : 0][k]);
          }
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  generated_add_protocol_cases ("/term-colours/generated", "raft", 8, 40, neighbours_differ);
  g_test_add_func ("/term-colours/many-elections", many_elections);
  g_test_add_func ("/term-colours/exercise", an_exercise_separates_rows_and_columns);
  return g_test_run ();
}
