/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Every scenario that comes along can be shown: on slides of 1600 × 900 px and on sheets
 * of A4, with text that can be read, and with no more to draw than takes a moment.
 */

#include "export/export.h"

#include "common/sample.h"
#include "common/scenario-fixture.h"
#include "diagram/pages/registry.h"

#include <string.h>

/* Primitives of all pages: a hundred thousand are painted in about a second. */
#define ITEMS_MAX 150000

#define SHORT (3 * QUO_SECOND)
#define FEW   7

typedef struct
{
  const char *name;
  double      width;
  double      height;
  double      text;    /* least height of letters, px */
} Page;

static const Page pages[] = {
  { "slide", 1600, 900, 13 },
  { "a4", 794, 1123, 11 }, /* 8 points */
};

static void
check_page (const char *scenario,
            const Page *page,
            QuoScene   *scene,
            gboolean    is_small)
{
  double scale = quo_scene_get_scale (scene);
  double width = quo_scene_get_width (scene);

  g_assert_cmpfloat_with_epsilon (width * scale, page->width, 0.01);
  g_assert_cmpfloat_with_epsilon (quo_scene_get_height (scene) * scale, page->height, 0.01);
  if (!is_small)
    return;
  /* Small text has 11 px in a scene. */
  if (11 * scale < page->text * 0.999)
    g_error ("%s on a %s: text of %.1f px", scenario, page->name, 11 * scale);
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      if (quo_scene_get_primitive (scene, i) != QUO_PRIMITIVE_TEXT)
        continue;
      QuoBox box = quo_scene_get_bounds (scene, i);
      if (box.x < -1 || box.x + box.width > width + 1)
        g_error ("%s on a %s: “%s” is cut off", scenario, page->name,
                 quo_scene_get_text (scene, i));
    }
}

static void
check_scenario (const char *path,
                guint      *ret_n_small)
{
  g_autofree char *name = g_path_get_basename (path);
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, &error);
  g_assert_no_error (error);
  g_autoptr (QuoRun) run = quo_run_new (scenario, QUO_TIME_NEVER, NULL, NULL, NULL);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoDiagram) diagram
    = quo_diagram_new (quo_diagram_class_find ("sequence"), run, metrics);
  gboolean is_small = quo_run_end (run) <= SHORT && quo_scenario_n_nodes (scenario) <= FEW;

  *ret_n_small += is_small;
  for (guint i = 0; i < G_N_ELEMENTS (pages); i++)
    {
      QuoPicture picture = { .width = pages[i].width, .height = pages[i].height,
                             .is_whole = TRUE, .is_folded = TRUE,
                             .title = quo_scenario_title (scenario),
                             .subtitle = quo_scenario_summary (scenario) };
      g_autoptr (GPtrArray) scenes
        = quo_export_draw (diagram, &picture, TRUE, metrics, &error);
      guint n_items = 0;
      g_assert_no_error (error);
      for (guint s = 0; s < scenes->len; s++)
        {
          check_page (name, &pages[i], scenes->pdata[s], is_small);
          n_items += quo_scene_get_n_items (scenes->pdata[s]);
        }
      if (n_items > ITEMS_MAX)
        g_error ("%s on a %s: %u things to draw", name, pages[i].name, n_items);
      if (is_small && scenes->len > 40)
        g_error ("%s takes %u pages", name, scenes->len);
    }
}

static void
every_run_fits_on_pages (void)
{
  g_autoptr(GPtrArray) paths = sample_array (scenario_paths ("scenarios"), 9);
  guint n_small = 0;

  for (guint i = 0; i < paths->len; i++)
    check_scenario (paths->pdata[i], &n_small);
  g_assert_cmpuint (n_small, >, sample_size (5, 50));
}

/* A thousand lifelines at full size are more than anybody's viewer shows. */
static void
too_large_a_picture_is_refused_at_once (void)
{
  g_autoptr(QuoScenario) scenario = scenario_shipped ("gossip-1000");
  g_autoptr(QuoRun) run = scenario_run (scenario);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoDiagram) diagram
    = quo_diagram_new (quo_diagram_class_find ("sequence"), run, metrics);

  g_autoptr(GError) error = NULL;
  g_assert_null (quo_export_draw (diagram, &(QuoPicture) { .is_whole = TRUE }, FALSE, metrics,
                                  &error));
  g_assert_error (error, QUO_EXPORT_ERROR, QUO_EXPORT_ERROR_SIZE);
}

/* With and without pages: one slide, with texts at their full size and all lifelines. */
static void
crowd_is_drawn_as_an_overview (void)
{
  g_autoptr(QuoScenario) scenario = scenario_shipped ("gossip-1000");
  g_autoptr(QuoRun) run = scenario_run (scenario);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);

  for (guint i = 0; i < 4; i++)
    {
      gboolean is_paged = i % 2;
      QuoPicture picture = { .width = is_paged ? 1600 : 0, .height = is_paged ? 900 : 0,
                             .is_whole = TRUE, .is_folded = TRUE };
      g_autoptr (QuoDiagram) diagram = quo_diagram_new (
        quo_diagram_class_find (i < 2 ? "sequence" : "space-time"), run, metrics);
      g_autoptr (GPtrArray) scenes
        = quo_export_draw (diagram, &picture, is_paged, metrics, NULL);
      guint n_lifelines = 0;

      g_assert_cmpuint (scenes->len, ==, 1);
      /* Without pages, the space-time view chooses an excerpt, and says so. */
      if (i == 2)
        {
          g_autofree char *tally = quo_picture_tally (diagram, &picture);

          g_assert_nonnull (strstr (tally, " of 1000"));
          g_assert_false (quo_picture_is_overview (scenes->pdata[0]));
          continue;
        }
      g_assert_true (quo_picture_is_overview (scenes->pdata[0]));
      check_page ("gossip-1000", &pages[0], scenes->pdata[0], TRUE);
      for (guint k = 0; k < quo_scene_get_n_items (scenes->pdata[0]); k++)
        n_lifelines += quo_scene_get_style (scenes->pdata[0], k) == QUO_STYLE_LIFELINE;
      g_assert_cmpuint (n_lifelines, >=, 1000);
    }
}

int
main (int   argc,
      char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/ui/export/shipped/every-run-fits-on-pages", every_run_fits_on_pages);
  g_test_add_func ("/ui/export/shipped/too-large-a-picture-is-refused-at-once",
                   too_large_a_picture_is_refused_at_once);
  g_test_add_func ("/ui/export/shipped/crowd-is-drawn-as-an-overview",
                   crowd_is_drawn_as_an_overview);
  return g_test_run ();
}
