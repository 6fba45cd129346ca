/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Draws the bundled scenarios in every view, in the panes of a 1366 × 768 window and as the
 * default export, and checks that the result is legible.
 *
 * QUORATE_SCENARIOS=GLOB draws only the scenarios with matching names, and
 * QUORATE_SCENES_DIR=DIRECTORY saves each scene there as a PNG file.
 */

#include "scene-check.h"

#include "common/sample.h"
#include "common/scenario-fixture.h"
#include "diagram/pages/registry.h"
#include "export/export.h"

#include <string.h>

typedef struct
{
  const char *id;
  void (*check_labels) (const Shot *shot); /* or NULL */
} View;

static const View views[] = {
  { "network", shot_check_node_names },
  { "states", shot_check_transitions },
  { "space-time", shot_check_node_names },
  { "spread", NULL },
  { "sequence", shot_check_sequence },
  { "logs", shot_check_node_names },
  { "stores", shot_check_node_names },
  { "history", shot_check_history },
  { "models", shot_check_models },
  { "monitor", NULL },
  { "algorithm", NULL },
};

/* Measured in the window: Learn with one pane, and the narrower of two in Learn and Investigate. */
static const QuoView panes[] = {
  { .viewport.width = 1356, .viewport.height = 590, .content.hides_future = TRUE },
  { .viewport.width = 650, .viewport.height = 590, .content.hides_future = TRUE },
  { .viewport.width = 429, .viewport.height = 522 },
};

static GHashTable *runs; /* by path */

static QuoRun *
load_run (const char *path)
{
  QuoRun *run = g_hash_table_lookup (runs, path);

  if (run == NULL)
    {
      g_autoptr (GError) error = NULL;
      g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, &error);

      g_assert_no_error (error);
      run = scenario_run (scenario);
      g_hash_table_insert (runs, g_strdup (path), run);
    }
  return run;
}

static void
check_shot (const View *view, const Shot *shot)
{
  if (g_getenv ("QUORATE_SCENES_DIR") != NULL)
    {
      g_autofree char *path
        = g_strdup_printf ("%s/%s %s.png", g_getenv ("QUORATE_SCENES_DIR"), view->id, shot->name);

      g_strfreev (quo_export_scene_to_file (shot->scene, &(QuoExportOptions){ 0 }, path, NULL));
    }
  shot_check_overlaps (shot);
  shot_check_clipping (shot);
  if (view->check_labels != NULL)
    view->check_labels (shot);
}

static void
check_pane (const View *view,
            const char *scenario,
            QuoDiagram *diagram,
            QuoMetrics *metrics,
            QuoView pane)
{
  g_autoptr (QuoScene) scene = quo_scene_new (metrics);
  g_autofree char *time = quo_time_format (pane.interaction.time);
  g_autofree char *name = g_strdup_printf ("%s, %.0fx%.0f at %s", scenario, pane.viewport.width,
                                           pane.viewport.height, time);
  double width, height;

  pane.viewport.zoom = 1;
  pane.content.lowest = QUO_LEVEL_CONTEXT;
  pane.content.is_to_scale = pane.content.has_buttons = TRUE;
  quo_diagram_follow (diagram, &pane);
  quo_diagram_extent (diagram, &pane, &width, &height);
  quo_diagram_draw (diagram, &pane, scene);
  check_shot (view, &(Shot){ name, quo_diagram_run (diagram), scene, &pane,
                             width > pane.viewport.width + 1, height > pane.viewport.height + 1 });
}

static void
check_export (const View *view, const char *scenario, QuoDiagram *diagram, QuoMetrics *metrics)
{
  QuoRun *run = quo_diagram_run (diagram);
  QuoPicture picture = { .is_whole = TRUE,
                         .is_folded = TRUE,
                         .title = quo_run_title (run),
                         .subtitle = quo_run_summary (run) };
  g_autoptr (GError) error = NULL;
  g_autoptr (GPtrArray) scenes = quo_export_draw (diagram, &picture, FALSE, metrics, &error);
  g_autofree char *name = g_strdup_printf ("%s, export", scenario);

  g_assert_no_error (error);

  Shot shot = { .name = name, .run = run, .scene = scenes->pdata[0] };

  check_shot (view, &shot);
  shot_check_proportions (&shot);
}

static void
check_range (const View *view, const char *scenario, QuoDiagram *diagram, QuoMetrics *metrics)
{
  QuoRun *run = quo_diagram_run (diagram);
  QuoPicture picture = { .is_whole = TRUE,
                         .is_folded = TRUE,
                         .from = quo_run_end (run) * 11 / 30,
                         .to = quo_run_end (run) * 13 / 30 };
  g_autoptr (QuoScene) scene = quo_picture_draw (diagram, &picture, metrics);
  g_autofree char *name = g_strdup_printf ("%s, range", scenario);

  check_shot (&(View){ view->id, NULL }, &(Shot){ .name = name, .run = run, .scene = scene });
}

static GPtrArray *
all_paths (void)
{
  GPtrArray *paths = scenario_paths ("scenarios");

  g_ptr_array_extend_and_steal (paths, scenario_paths ("scenarios/presets"));
  g_ptr_array_extend_and_steal (paths, scenario_paths ("scenarios/experiments"));
  g_ptr_array_extend_and_steal (paths, scenario_paths ("scenarios/programs"));
  g_ptr_array_extend_and_steal (paths, scenario_paths ("scenarios/papers"));
  return paths;
}

static void
view_is_legible (gconstpointer data)
{
  const View *view = data;
  const QuoDiagramClass *klass = quo_diagram_class_find (view->id);
  g_autoptr (GPtrArray) paths = all_paths ();
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  const char *only = g_getenv ("QUORATE_SCENARIOS");
  guint n_drawn = 0;

  if (only == NULL)
    sample_array (paths, 10);
  for (guint i = 0; i < paths->len; i++)
    {
      g_autofree char *name = g_path_get_basename (paths->pdata[i]);

      name[strlen (name) - strlen (QUO_SCENARIO_SUFFIX)] = '\0';
      if (only != NULL && !g_pattern_match_simple (only, name))
        continue;

      QuoRun *run = load_run (paths->pdata[i]);

      if (!klass->is_offered (run))
        continue;

      g_autoptr (QuoDiagram) diagram = quo_diagram_new (klass, run, metrics);

      for (guint k = 0; k < 3 * G_N_ELEMENTS (panes); k++)
        {
          QuoView pane = panes[k / 3];

          pane.interaction.time = quo_run_end (run) * (k % 3 + 1) / 3;
          check_pane (view, name, diagram, metrics, pane);
        }
      if (klass->shows_verdicts)
        {
          /* After a click on the verdict. */
          QuoView pane = { .viewport.width = 680,
                           .viewport.height = 580,
                           .interaction.time = quo_run_end (run),
                           .content.model = quo_verdicts_model (quo_run_verdicts (run)) + 1 };

          g_autofree char *chosen = g_strconcat (name, " with its verdict", NULL);

          check_pane (view, chosen, diagram, metrics, pane);
        }
      check_export (view, name, diagram, metrics);
      if (klass->strip != NULL)
        check_range (view, name, diagram, metrics);
      n_drawn++;
    }
  g_assert_true (n_drawn > 0 || only != NULL);
}

static void
every_view_is_listed (void)
{
  guint n = 0;

  while (quo_diagram_classes ()[n] != NULL)
    n++;
  g_assert_cmpuint (n, ==, G_N_ELEMENTS (views));
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/ui/diagram/scenes/every-view-is-listed", every_view_is_listed);
  for (guint i = 0; i < G_N_ELEMENTS (views); i++)
    {
      g_autofree char *path = g_strdup_printf ("/ui/diagram/scenes/%s/is-legible", views[i].id);

      g_test_add_data_func (path, &views[i], view_is_legible);
    }
  runs = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) quo_run_unref);

  int status = g_test_run ();

  g_hash_table_unref (runs);
  return status;
}
