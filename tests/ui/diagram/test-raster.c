/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A raster that is updated frame by frame must show what the painter draws from scratch. */

#include "common/scenario-fixture.h"
#include "diagram/diagram.h"
#include "diagram/pages/registry.h"
#include "scene/raster.h"

#define WIDTH    650
#define HEIGHT   500
#define N_FRAMES 10
/* Clipping changes cairo's antialiasing slightly. Of 255. */
#define TOLERANCE 40

static void
assert_shows (QuoRaster *raster, QuoScene *scene, const QuoTheme *theme, const char *view)
{
  cairo_surface_t *fresh = cairo_image_surface_create (CAIRO_FORMAT_RGB24, WIDTH, HEIGHT);
  QuoColor ground = quo_theme_get_rule (theme, QUO_STYLE_BACKGROUND)->wash;
  cairo_t *cr = cairo_create (fresh);

  cairo_set_source_rgb (cr, ground.red, ground.green, ground.blue);
  cairo_paint (cr);
  quo_painter_paint (scene, cr, theme, QUO_LAYERS_ALL, NULL);
  cairo_destroy (cr);

  const guint32 *expected = (gconstpointer) cairo_image_surface_get_data (fresh);
  const guint32 *shown = (gconstpointer) cairo_image_surface_get_data (quo_raster_image (raster));

  for (guint i = 0; i < WIDTH * HEIGHT; i++)
    for (guint shift = 0; shift < 24 && expected[i] != shown[i]; shift += 8)
      if (ABS ((int) (expected[i] >> shift & 255) - (int) (shown[i] >> shift & 255)) > TOLERANCE)
        g_error ("%s: pixel (%u, %u) is %x, not %x", view, i % WIDTH, i / WIDTH, shown[i],
                 expected[i]);
  cairo_surface_destroy (fresh);
}

static void
play (QuoDiagram *diagram, QuoMetrics *metrics, gboolean hides_future)
{
  const QuoTheme *theme = quo_theme_get (QUO_THEME_LIGHT);
  g_autoptr (QuoRaster) raster = quo_raster_new (WIDTH, HEIGHT, 1, theme);
  g_autoptr (QuoScene) scene = quo_scene_new (metrics);
  QuoTime end = quo_run_end (quo_diagram_run (diagram));
  QuoView view
    = { .viewport.width = WIDTH, .viewport.height = HEIGHT, .content.lowest = QUO_LEVEL_CONTEXT };

  view.content.hides_future = hides_future;
  for (guint i = 0; i < N_FRAMES; i++)
    {
      /* Jumps and small steps alternate. */
      view.interaction.time += i % 2 == 0 ? end / 9 : end / 400;
      quo_scene_clear (scene);
      quo_diagram_follow (diagram, &view);
      quo_diagram_draw (diagram, &view, scene);
      cairo_region_destroy (quo_raster_update (raster, scene));
      assert_shows (raster, scene, theme, quo_diagram_class (diagram)->id);
    }

  cairo_region_t *damage = quo_raster_update (raster, scene);

  g_assert_true (cairo_region_is_empty (damage));
  cairo_region_destroy (damage);
}

static void
updates_equal_a_fresh_painting (gconstpointer name)
{
  g_autoptr (QuoScenario) scenario = scenario_shipped (name);
  g_autoptr (QuoRun) run = scenario_run (scenario);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);

  for (const QuoDiagramClass *const *klass = quo_diagram_classes (); *klass != NULL; klass++)
    if ((*klass)->is_offered (run))
      {
        g_autoptr (QuoDiagram) diagram = quo_diagram_new (*klass, run, metrics);

        play (diagram, metrics, FALSE);
        play (diagram, metrics, TRUE);
      }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_data_func ("/ui/diagram/raster/raft/updates-equal-a-fresh-painting",
                        "raft-leader-crash", updates_equal_a_fresh_painting);
  g_test_add_data_func ("/ui/diagram/raster/gossip/updates-equal-a-fresh-painting",
                        "gossip-four-nodes", updates_equal_a_fresh_painting);
  return g_test_run ();
}
