/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* One typed exercise on one page. */

#include "export/exercise.h"

#include "base/gettext.h"
#include "diagram/pages/picture/sheet.h"
#include "diagram/pages/slideshow/exercise-slides.h"
#include "diagram/views/exercise/exercise.h"
#include "export/defaults-private.h"
#include "scene/finish.h"
#include "scene/metrics-standard.h"

#include <math.h>

/* A page that is too small is laid out again, so much larger, and its scale shrinks to match. */
#define GROWTH 1.08

/* Lays out a page of at least @width × @height px, before its scale. */
static QuoScene *
draw_page (const QuoExportRequest *request, QuoMetrics *metrics, double width, double height)
{
  const QuoPicture *picture = &request->picture;
  g_auto (QuoSheet) sheet = { 0 };

  quo_sheet_init (&sheet, request->run, picture, metrics, width, height > 0 ? height : width, 1);

  double frame = sheet.head + sheet.margin;
  QuoExerciseView view = { .exercise = quo_run_typed_exercise (request->run),
                           .answer = quo_run_exercise_answer (request->run),
                           .hides_answer = (picture->hidden & QUO_FIGURE_VERDICT) != 0,
                           .width = MAX (floor (width - 2 * sheet.margin), 1),
                           .height = MAX (floor (height - frame), 0),
                           .hidden = picture->hidden,
                           .selected = quo_exercise_item (picture->selected),
                           .second = quo_exercise_item (picture->selected_second) };
  QuoScene *scene = quo_exercise_draw (&view, metrics, NULL);

  width += MAX (quo_scene_get_width (scene) - view.width, 0);
  height = MAX (height, quo_scene_get_height (scene) + frame);
  quo_scene_shift (scene, sheet.margin, sheet.head);
  quo_sheet_draw (&sheet, scene, height, NULL, NULL);
  quo_scene_set_size (scene, width, height);
  return scene;
}

/* The texts that the user has not given are the headline, the question and the basis. A question that
 * is too long for a title stands before the basis. */
static void
fill_in_texts (QuoExportRequest *request, GString *subtitle)
{
  const QuoTypedExercise *exercise = quo_run_typed_exercise (request->run);
  const QuoExerciseAnswer *answer = quo_run_exercise_answer (request->run);
  const char *question = exercise->question;
  QuoPicture *picture = &request->picture;

  if (picture->title == NULL && answer != NULL && (picture->hidden & QUO_FIGURE_VERDICT) == 0)
    picture->title = answer->headline;
  if (picture->title == NULL && quo_export_fits_title (question))
    picture->title = g_steal_pointer (&question);
  if (picture->title == NULL)
    picture->title = quo_run_title (request->run);
  g_string_printf (subtitle, "%s%s%s", question != NULL ? question : "",
                   question != NULL ? " " : "", exercise->basis);
  if (picture->subtitle == NULL)
    picture->subtitle = subtitle->str;
  request->options.info = (QuoPictureInfo){ .title = picture->title,
                                            .caption = picture->subtitle,
                                            .source = request->source };
}

static gboolean
has_times (const QuoPicture *picture)
{
  return picture->n_panels > 1 || (!picture->is_whole && picture->time > 0) || picture->from > 0
         || picture->to > 0;
}

/* Returns FALSE with @error set if the typed exercise of @request cannot be exported in that way. */
gboolean
quo_export_check_exercise (const QuoExportRequest *request, GError **error)
{
  gboolean is_animated = request->animation.kind != QUO_ANIMATION_NONE && !request->is_in_steps;
  const char *objection = NULL;

  if (is_animated || has_times (&request->picture))
    objection = _ ("An exercise on clocks or logs has no time, so it can be exported only as one "
                   "still picture, or its events with --steps");
  else if (request->animation.kind == QUO_ANIMATION_PAGE)
    objection = _ ("A typed exercise has no lesson page; export its steps as PDF, PNG, SVG or GIF");
  else if (request->is_in_steps)
    objection = quo_exercise_object_to_slides (request->run, &request->picture);
  if (objection != NULL)
    g_set_error_literal (error, QUO_EXPORT_ERROR, QUO_EXPORT_ERROR_DRAW, objection);
  return objection == NULL;
}

/**
 * quo_export_draw_exercise:
 * @request: (inout): of a run that carries a typed exercise; it gets its title and info
 * @subtitle: holds a text of @request afterwards
 *
 * The page grows as the exercise needs. If its size was chosen, the exercise shrinks instead.
 *
 * Returns: (transfer full): the page
 */
QuoScene *
quo_export_draw_exercise (QuoExportRequest *request, GString *subtitle)
{
  const QuoPicture *picture = &request->picture;
  gboolean has_size = picture->width > 0 && picture->height > 0 && !picture->may_grow;
  double scale
    = has_size || picture->text_size > 0 ? quo_picture_natural_scale (picture) : QUO_READABLE_SCALE;
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);

  if (request->options.format == QUO_EXPORT_SVG)
    quo_metrics_assume_standard_font (metrics);
  fill_in_texts (request, subtitle);
  for (;;)
    {
      double width = (has_size ? picture->width : QUO_PICTURE_WIDTH) / scale;
      double height = has_size ? picture->height / scale : 0;
      g_autoptr (QuoScene) page = draw_page (request, metrics, width, height);
      double wider = quo_scene_get_width (page) / width;

      quo_scene_set_scale (page, scale);
      if (!has_size || (wider < 1 + 1e-6 && quo_scene_get_height (page) < height * (1 + 1e-6)))
        return g_steal_pointer (&page);
      scale /= MAX (wider, GROWTH);
    }
}
