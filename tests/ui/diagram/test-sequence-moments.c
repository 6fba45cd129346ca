/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Sequence diagrams of one moment: their faults, times, messages in flight and values. */

#include "figure-fixture.h"

#include "common/sample.h"
#include "diagram/pages/registry.h"
#include "run/steps.h"

#include <math.h>

static QuoScene *
draw_at (QuoRun *run, QuoTime time)
{
  QuoExportRequest request = { .run = run,
                               .view = quo_diagram_class_find ("sequence"),
                               .picture = { .time = time, .is_folded = TRUE } };
  g_autoptr (GStringChunk) kept = g_string_chunk_new (256);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);

  quo_export_set_page (&request.picture, "slide");
  quo_export_fill_in (&request, kept);

  g_autoptr (QuoDiagram) diagram = quo_diagram_new (request.view, run, metrics);
  g_autoptr (GPtrArray) scenes = quo_export_draw (diagram, &request.picture, FALSE, metrics, NULL);

  return quo_scene_ref (scenes->pdata[0]);
}

static void
assert_shows (const char *name, QuoTime ms, const char *glob)
{
  g_autoptr (QuoRun) run = fixture_shipped (name);
  g_autoptr (QuoScene) scene = draw_at (run, ms * QUO_MILLISECOND);

  g_assert_cmpfloat (fixture_find_text (scene, glob).width, >, 0);
}

static void
network_faults_are_named (void)
{
  assert_shows ("paxos-commit-partition", 1300, "partition *|* since *");
  assert_shows ("presets/etcd", 3600, "network heals");
  assert_shows ("course/replication-lag", 13500, "East*West cut since *");
  assert_shows ("course/replication-lag", 13500, "East*West restored");
}

static void
heads_show_a_difference (void)
{
  assert_shows ("gossip-hash-tree", 3200, "k07*=*");
}

static void
tick_has_its_millisecond (void)
{
  assert_shows ("two-phase-commit-cooperative", 96, "95*ms");
}

static void
dot_avoids_lifelines (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("two-phase-commit-told-again");
  g_autoptr (QuoScene) scene = draw_at (run, 1401 * QUO_MILLISECOND);
  QuoBox head = fixture_find_text (scene, "P2");
  guint64 send = 0;
  QuoPoint tail, tip;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
        && g_str_has_prefix (quo_scene_get_text (scene, i), "decision request"))
      send = quo_scene_get_id (scene, i);
  g_assert_cmpuint (send, !=, 0);
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_id (scene, i) == send
        && quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_LINE
        && quo_scene_get_ends (scene, i, &tail, &tip))
      g_assert_cmpfloat (fabsf (tip.x - head.x - head.width / 2), >, 20);
}

/* Returns the time that @item states, or -1. */
static QuoTime
read_time (QuoScene *scene, guint item)
{
  const char *text = quo_scene_get_text (scene, item);

  if (text == NULL || !g_regex_match_simple ("^[0-9.]+\\Wm?s$", text, 0, 0))
    return -1;
  return llround (g_ascii_strtod (text, NULL) * (g_str_has_suffix (text, "ms") ? 1e6 : 1e9));
}

static void
ticks_agree (gconstpointer path)
{
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, NULL);
  g_autoptr (QuoRun) run = scenario_run (scenario);
  QuoTrace *trace = quo_run_trace (run);

  for (guint k = 0; k < quo_scenario_n_story (scenario) && quo_trace_n_nodes (trace) < 20; k++)
    {
      if (!quo_run_has_step (run, k))
        continue;

      g_autoptr (QuoScene) scene = draw_at (run, quo_run_story (run, k)->at);
      QuoTime latest = 0;

      /* The cursor is drawn after the ticks. */
      for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
        {
          QuoTime time = read_time (scene, i), half = QUO_MILLISECOND / 2;

          if (time < 0 || quo_scene_get_id (scene, i) != 0
              || quo_scene_get_bounds (scene, i).x > 80)
            continue;
          g_assert_cmpint (time, >=, latest);
          latest = time;
          if (quo_scene_get_style (scene, i) == QUO_STYLE_TEXT_MUTED && time < 1000 * QUO_SECOND)
            g_assert_cmpuint (quo_trace_find (trace, time - half - 1), <,
                              quo_trace_find (trace, time + half));
        }
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);

  g_autoptr (GPtrArray) paths = scenario_paths ("scenarios");

  g_test_add_func ("/sequence-moments/network-faults-are-named", network_faults_are_named);
  g_test_add_func ("/sequence-moments/heads-show-a-difference", heads_show_a_difference);
  g_test_add_func ("/sequence-moments/tick-has-its-millisecond", tick_has_its_millisecond);
  g_test_add_func ("/sequence-moments/dot-avoids-lifelines", dot_avoids_lifelines);
  for (guint i = 0; i < paths->len; i++)
    if (sample_has (i, 4))
      scenario_add_case ("/sequence-moments/bundled", paths->pdata[i], "ticks-agree", ticks_agree);
  return g_test_run ();
}
