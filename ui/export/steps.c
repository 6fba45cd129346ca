/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Chooses the beats of a request, and writes them in its format. */

#include "export/steps.h"

#include "base/sentences.h"
#include "diagram/lesson/slide.h"
#include "export/export-private.h"
#include "export/lesson-page.h"
#include "export/settings.h"
#include "scene/loop.h"
#include "scene/metrics-standard.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* px */
#define LOOP_WIDTH  1280
#define LOOP_HEIGHT 720

/* A browser slows down on more elements than this. */
#define ELEMENTS_MAX 50000

/* A slide with more items than this has only every nth frame. */
#define CROWD       400
#define CROWD_EVERY 5

/* Seconds. Each is a whole number of frames. */
#define FRAME     0.04
#define LEAD      1.0 /* from a caption to its motion */
#define HOLD_MIN  1.6
#define LAST_HOLD 2.0 /* more, before the loop starts again */

/* Returns the beats in the request's time range: at least one, or NULL with @error set. */
QuoLessonBeats *
quo_export_beats_new (const QuoExportRequest *request, QuoMetrics *metrics, GError **error)
{
  if (!quo_export_investigate (request->run, &request->options, error))
    return NULL;
  return quo_lesson_beats_new_for_export (request->run, metrics, request->picture.from,
                                          request->picture.to, error);
}

/* Adds the frames of slide @nth from @start on, and returns when it ends. Its picture moves after
 * a moment, and then holds until the caption can have been read. */
static double
play_slide (QuoLoop *loop, QuoSlides *slides, guint nth, double frame, double start)
{
  double duration = quo_slides_duration (slides, nth), lead = duration > 0 ? LEAD : 0;
  guint n = (guint) ceil (duration / frame);

  for (guint i = 0; i <= n; i++)
    {
      g_autoptr (QuoScene) scene = quo_slides_draw (slides, nth, i < n ? i * frame : duration);

      if (i == 0)
        quo_loop_add (loop, scene, start, TRUE);
      if (n > 0)
        quo_loop_add (loop, scene, start + lead + i * frame, FALSE);
    }
  return start + lead + n * frame
         + FRAME * ceil (MAX (quo_slides_reading_time (slides, nth) - lead, HOLD_MIN) / FRAME);
}

/* The description of the file lists the captions and decisions, for those who cannot see it. */
static gboolean
write_loop (const QuoExportRequest *request,
            QuoSlides *slides,
            GPtrArray *stills,
            QuoExportResult *result,
            GError **error)
{
  const QuoExportOptions *options = &request->options;
  g_autoptr (QuoLoop) loop = quo_loop_new (options->theme);
  g_autoptr (GString) captions = g_string_new (NULL);
  QuoScene *poster = stills->pdata[quo_slides_decisive (slides)];
  QuoPictureInfo info = options->info;
  const char *previous = NULL;
  double time = 0;

  for (guint i = 0; i < stills->len; i++)
    {
      const char *caption = quo_scene_get_title (stills->pdata[i]);
      const char *decision = quo_slides_decision (slides, i);
      gboolean is_crowded = quo_scene_get_n_items (stills->pdata[i]) > CROWD;

      if (quo_export_is_stopped (options, (double) i / stills->len, error))
        return FALSE;
      time = play_slide (loop, slides, i, is_crowded ? CROWD_EVERY * FRAME : FRAME, time);
      if (caption != NULL && g_strcmp0 (previous, caption) != 0)
        quo_sentences_append (captions, caption);
      quo_sentences_append (captions, decision);
      previous = caption;
      if (quo_loop_n_elements (loop) <= ELEMENTS_MAX)
        continue;
      g_set_error (error, QUO_EXPORT_ERROR, QUO_EXPORT_ERROR_SIZE,
                   _ ("The loop would have more than %d elements; select a time range with --from "
                      "and --to"),
                   ELEMENTS_MAX);
      return FALSE;
    }
  info.caption = captions->str;

  g_autoptr (GBytes) bytes = quo_loop_finish (loop, time + LAST_HOLD, poster, &info);

  result->width = quo_scene_get_width (poster) * quo_scene_get_scale (poster);
  result->height = quo_scene_get_height (poster) * quo_scene_get_scale (poster);
  if (request->path == NULL)
    result->bytes = g_steal_pointer (&bytes);
  else if (quo_export_write_file (request->path, options, bytes, error))
    result->paths = g_strdupv ((char *[]){ (char *) request->path, NULL });
  return result->bytes != NULL || result->paths != NULL;
}

static gboolean
write_slides (const QuoExportRequest *request,
              QuoLessonBeats *beats,
              QuoExportResult *result,
              GError **error)
{
  QuoExportRequest self = *request;
  QuoPicture *page = &self.picture;
  gboolean is_loop = self.options.format == QUO_EXPORT_SVG;

  if ((page->width <= 0 || page->height <= 0) && is_loop)
    *page = (QuoPicture){ LOOP_WIDTH, LOOP_HEIGHT, .title = page->title };
  else if (page->width <= 0 || page->height <= 0)
    quo_figure_size_parse ("slide", &page->width, &page->height);
  self.options.info.title = page->title != NULL ? page->title : quo_lesson_beats_title (beats);
  self.options.info.time = NULL;
  self.options.has_two_digits = quo_lesson_beats_need_two_digits (beats);
  if (!quo_lesson_beats_are_narrated (beats))
    self.options.info.caption = NULL;

  g_autoptr (QuoSlides) slides = quo_slides_new (beats, page->title, page->width, page->height,
                                                 self.options.cancellable, error);
  g_autoptr (GPtrArray) stills = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_scene_unref);

  if (slides == NULL)
    return FALSE;
  if (quo_slides_fit (slides))
    result->view = quo_lesson_beats_nth (beats, 0)->view;
  for (guint i = 0; i < quo_slides_count (slides); i++)
    {
      if (quo_export_is_stopped (&self.options, 0, error))
        return FALSE;
      g_ptr_array_add (stills, quo_slides_draw (slides, i, INFINITY));
    }
  quo_export_list_omissions (stills, QUO_COVERAGE_PART, result);
  return is_loop ? write_loop (&self, slides, stills, result, error)
                 : quo_export_write_scenes (&self, stills, result, error);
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
  return is_page ? quo_export_lesson (request, beats, result, error)
                 : write_slides (request, beats, result, error);
}
