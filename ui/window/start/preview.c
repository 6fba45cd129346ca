/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "window/start/preview.h"

#include "diagram/pages/picture/picture.h"
#include "diagram/pages/registry.h"
#include "diagram/shared/staging.h"
#include "diagram/views/advice/strategy-map.h"
#include "export/export.h"
#include "input/loader.h"
#include "run/steps.h"
#include "scenario/lesson.h"
#include "scenario/starter.h"
#include "scene/painter.h"
#include "widget/common/snapshot.h"
#include "widget/common/text-size.h"
#include "widget/common/thumbnail.h"
#include "window/learn/lesson-player.h"

/* A diagram is laid out larger than it is shown, so that its labels stay in proportion. */
#define ZOOM 0.5
/* A whole run needs more room than one moment. */
#define WHOLE_ZOOM 0.42
/* How far an endless scenario is simulated. */
#define HORIZON (4 * QUO_SECOND)

typedef struct
{
  char *path;
  gboolean is_strategy;
  guint step;
  QuoThemeKind theme;
  int scale;
  QuoMetrics *metrics;
} Request;

static void
request_free (gpointer data)
{
  Request *request = data;

  quo_metrics_unref (request->metrics);
  g_free (request->path);
  g_free (request);
}

static GdkTexture *
paint (const Request *request, QuoScene *scene, double zoom)
{
  const QuoTheme *theme = quo_theme_get (request->theme);
  QuoColor ground = quo_theme_get_rule (theme, QUO_STYLE_BACKGROUND)->wash;
  cairo_surface_t *surface
    = cairo_image_surface_create (CAIRO_FORMAT_ARGB32, QUO_THUMBNAIL_WIDTH * request->scale,
                                  QUO_THUMBNAIL_HEIGHT * request->scale);
  cairo_t *cr = cairo_create (surface);

  cairo_set_source_rgb (cr, ground.red, ground.green, ground.blue);
  cairo_paint (cr);
  cairo_scale (cr, zoom * request->scale, zoom * request->scale);
  quo_painter_paint (scene, cr, theme, QUO_LAYERS_ALL, NULL);
  cairo_destroy (cr);
  return quo_texture_new_take (surface);
}

/**
 * quo_preview_choose_view:
 * @scenario: of the gallery
 * @step: at which its lesson resumes, from 1; 0 if it begins anew
 *
 * Returns: the id of the view in which it opens. Its card shows that view, but the lanes of
 *   Sequence as a figure.
 */
const char *
quo_preview_choose_view (QuoScenario *scenario, guint step)
{
  guint n_steps = quo_scenario_n_story (scenario);

  if (quo_lesson_player_suits (scenario))
    return quo_scenario_lesson_step (scenario, CLAMP (step, 1, n_steps) - 1)->view;
  if (quo_scenario_task_view (scenario) != NULL)
    return quo_scenario_task_view (scenario);
  if (n_steps > 0 || quo_scenario_task (scenario) != NULL)
    return "network";
  return quo_protocol_tabs (&quo_scenario_protocol (scenario)->declaration)->views[0];
}

/* Two thirds through the narration, the run is in full swing. */
static QuoTime
choose_time (QuoScenario *scenario, QuoRun *run)
{
  guint n_steps = quo_scenario_n_story (scenario);

  if (n_steps == 0)
    return quo_run_end (run);

  QuoTime time = quo_run_find_time (run, quo_scenario_step_json (scenario, n_steps * 2 / 3), "at",
                                    QUO_TIME_NEVER);

  return MIN (time, quo_run_end (run));
}

/* Draws the whole run without a playhead, and without any words around it. */
static QuoScene *
draw_whole (const QuoDiagramClass *klass, QuoRun *run, QuoMetrics *metrics, GError **error)
{
  gboolean is_exercise = quo_scenario_task (quo_run_scenario (run)) != NULL;
  QuoPicture picture = { .width = QUO_THUMBNAIL_WIDTH / WHOLE_ZOOM,
                         .height = QUO_THUMBNAIL_HEIGHT / WHOLE_ZOOM,
                         .is_whole = TRUE,
                         .is_folded = TRUE,
                         .never_checks = TRUE,
                         .hidden = QUO_FIGURE_LEGEND | QUO_FIGURE_AXIS | QUO_FIGURE_NARRATION
                                   | QUO_FIGURE_CARDS | QUO_FIGURE_MODELS | QUO_FIGURE_COUNTS
                                   | (is_exercise ? QUO_FIGURE_VERDICT : 0) };

  /* A whole run in Sequence is far higher than a card. */
  if (klass == quo_diagram_class_find ("sequence"))
    klass = quo_diagram_class_find ("figure");

  g_autoptr (QuoDiagram) diagram = quo_diagram_new (klass, run, metrics);
  g_autoptr (GPtrArray) pages = quo_export_draw (diagram, &picture, FALSE, metrics, error);

  return pages != NULL ? quo_scene_ref (pages->pdata[0]) : NULL;
}

static QuoScene *
draw_moment (const QuoDiagramClass *klass, QuoScenario *scenario, QuoRun *run, QuoMetrics *metrics)
{
  gboolean has_cards = quo_lesson_player_suits (scenario) && quo_scenario_stages_cards (scenario);
  QuoPicture picture
    = { .width = QUO_THUMBNAIL_WIDTH / ZOOM,
        .height = QUO_THUMBNAIL_HEIGHT / ZOOM,
        .time = choose_time (scenario, run),
        .never_checks = TRUE,
        .hidden = QUO_FIGURE_LEGEND | QUO_FIGURE_AXIS | (has_cards ? QUO_HIDDEN_DISCS : 0) };
  g_autoptr (QuoDiagram) diagram = quo_diagram_new (klass, run, metrics);

  return quo_picture_draw (diagram, &picture, metrics);
}

/**
 * quo_preview_draw:
 * @step: as for quo_preview_choose_view()
 * @is_cancelled: (nullable): stops the simulation
 *
 * Returns: (transfer full) (nullable): the picture of a card; %NULL if it was cancelled, or with
 *   @error set
 */
QuoScene *
quo_preview_draw (QuoScenario *scenario,
                  guint step,
                  QuoMetrics *metrics,
                  const volatile gint *is_cancelled,
                  GError **error)
{
  /* The narration's callouts would cover the diagram. */
  g_autoptr (QuoScenario) bare = quo_scenario_with_value (scenario, "/story", "[]", NULL);
  QuoTime until = quo_scenario_until (scenario);
  g_autoptr (QuoRun) run = quo_run_new (bare != NULL ? bare : scenario,
                                        until > 0 && until != QUO_TIME_NEVER ? until : HORIZON,
                                        is_cancelled, NULL, NULL);

  if (run == NULL || (is_cancelled != NULL && g_atomic_int_get (is_cancelled)))
    return NULL;

  const QuoDiagramClass *klass = quo_diagram_class_find (quo_preview_choose_view (scenario, step));

  if (!klass->is_offered (run))
    klass = quo_diagram_class_find ("network");
  if (quo_diagram_class_has_axis (klass) || klass == quo_diagram_class_find ("spread"))
    return draw_whole (klass, run, metrics, error);
  return draw_moment (klass, scenario, run, metrics);
}

static GdkTexture *
draw_scenario (QuoJob *job, Request *request, QuoMetrics *metrics, GError **error)
{
  g_autoptr (QuoScenario) scenario = quo_load_scenario (request->path, error);
  g_autoptr (QuoScene) scene
    = scenario != NULL
        ? quo_preview_draw (scenario, request->step, metrics, quo_job_cancel_flag (job), error)
        : NULL;

  return scene != NULL ? paint (request, scene, QUO_THUMBNAIL_WIDTH / quo_scene_get_width (scene))
                       : NULL;
}

static GdkTexture *
draw_strategy (Request *request, QuoMetrics *metrics, GError **error)
{
  g_autoptr (QuoStrategy) strategy = quo_load_strategy (request->path, error);
  g_autoptr (QuoScene) scene = quo_scene_new (metrics);

  if (strategy == NULL)
    return NULL;
  quo_strategy_map_draw (strategy, NULL, scene);
  return paint (request, scene,
                MIN (QUO_THUMBNAIL_WIDTH / quo_scene_get_width (scene),
                     QUO_THUMBNAIL_HEIGHT / quo_scene_get_height (scene)));
}

static gpointer
work (QuoJob *job, gpointer input, GError **error)
{
  Request *request = input;
  QuoMetrics *metrics = request->metrics;

  return request->is_strategy ? draw_strategy (request, metrics, error)
                              : draw_scenario (job, request, metrics, error);
}

/**
 * quo_preview_start:
 * @item: need not outlive the call
 * @step: as for quo_preview_choose_view()
 * @scale: device pixels per logical pixel
 * @done: gets the thumbnail as a #GdkTexture, or %NULL if it could not be drawn
 *
 * Returns: (transfer full): the job
 */
QuoJob *
quo_preview_start (const QuoGalleryItem *item,
                   guint step,
                   QuoThemeKind theme,
                   int scale,
                   QuoJobDone done,
                   gpointer user_data)
{
  Request *request = g_new (Request, 1);

  *request = (Request){ g_file_get_path (item->file), item->protocol == NULL, step, theme, scale,
                        quo_screen_metrics_new () };
  return quo_job_start (work, request, request_free, g_object_unref, done, user_data);
}
