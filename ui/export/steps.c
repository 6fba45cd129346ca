/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Chooses the beats of a request, and writes them in its format. */

#include "export/steps.h"

#include "diagram/lesson/slide.h"
#include "run/record.h"
#include "scene/metrics-standard.h"

#include <glib/gi18n-lib.h>

/* Returns the beats in the request's time range: at least one, or NULL with @error set. Narration
 * that was written for another run may be false, so it is refused. */
QuoLessonBeats *
quo_export_beats_new (const QuoExportRequest *request, QuoMetrics *metrics, GError **error)
{
  QuoScenario *scenario = quo_run_scenario (request->run);
  g_autoptr (QuoScenario) narrated = quo_record_told (scenario);

  if (scenario == NULL || quo_scenario_n_story (scenario) == 0 || narrated != NULL)
    {
      g_set_error_literal (error, QUO_EXPORT_ERROR, QUO_EXPORT_ERROR_DRAW,
                           narrated != NULL
                             ? _ ("The narration was written for a different seed or different "
                                  "settings, so its steps cannot be exported")
                             : _ ("Only a scenario with narration has steps to export"));
      return NULL;
    }

  return quo_lesson_beats_new (request->run, metrics, NULL, 0);
}

static gboolean
write_slides (const QuoExportRequest *request,
              QuoLessonBeats *beats,
              QuoExportResult *result,
              GError **error)
{
  QuoPicture page = request->picture;

  if (page.width <= 0 || page.height <= 0)
    quo_figure_size_parse ("slide", &page.width, &page.height);

  g_autoptr (GPtrArray) slides
    = quo_lesson_slides_new (beats, page.title, page.width, page.height, error);

  if (slides == NULL)
    return FALSE;
  quo_export_list_omissions (slides, FALSE, result);
  return quo_export_write_scenes (request, slides, result, error);
}

gboolean
quo_export_steps (const QuoExportRequest *request, QuoExportResult *result, GError **error)
{
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  gboolean is_page = request->animation.kind == QUO_ANIMATION_PAGE;

  if (is_page || request->options.format == QUO_EXPORT_SVG)
    quo_metrics_assume_standard_font (metrics);

  g_autoptr (QuoLessonBeats) beats = quo_export_beats_new (request, metrics, error);

  if (beats == NULL)
    return FALSE;
  result->view = quo_lesson_beats_nth (beats, 0)->view;
  if (!is_page)
    return write_slides (request, beats, result, error);
  g_set_error_literal (error, QUO_EXPORT_ERROR, QUO_EXPORT_ERROR_FORMAT,
                       _ ("Steps cannot be exported as HTML"));
  return FALSE;
}
