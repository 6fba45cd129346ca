/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Chooses the steps of a request and the kind of their slides, and writes them in its format. */

#include "export/steps.h"

#include "base/each.h"
#include "base/sentences.h"
#include "diagram/pages/lesson/slide.h"
#include "diagram/pages/slideshow/exercise-slides.h"
#include "diagram/pages/slideshow/slideshow.h"
#include "exercise/exercise.h"
#include "export/defaults-private.h"
#include "export/export-private.h"
#include "export/gif.h"
#include "export/lesson-page.h"
#include "export/settings.h"
#include "record/record.h"
#include "scenario/lesson.h"
#include "scene/loop.h"
#include "scene/metrics-standard.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* A browser slows down on more elements than this. */
#define ELEMENTS_MAX 50000

/* A slide with more items than this has only every nth frame. */
#define CROWD       400
#define CROWD_EVERY 5

/* Seconds. Each is a whole number of frames. */
#define FRAME     0.04
#define GIF_FRAME 0.08
#define LEAD      1.0 /* from a caption to its motion */
#define HOLD_MIN  1.6
#define LAST_HOLD 2.0 /* more, before the loop starts again */

/* The slides of an export, which are those of a lesson or of a slideshow. Those of a typed exercise
 * are only stills. */
typedef struct
{
  QuoSlides *lesson;
  QuoSlideshow *show;
  GPtrArray *stills; /* of QuoScene */
} SlideSet;

typedef struct
{
  QuoScene *scene;
  double start; /* s */
} SlideFrame;

static void
slide_set_clear (SlideSet *self)
{
  g_clear_pointer (&self->stills, g_ptr_array_unref);
  g_clear_pointer (&self->lesson, quo_slides_free);
  g_clear_pointer (&self->show, quo_slideshow_free);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (SlideSet, slide_set_clear)

/* Returns the beats in the request's time range: at least one, or NULL with @error set. */
QuoLessonBeats *
quo_export_beats_new (const QuoExportRequest *request, QuoMetrics *metrics, GError **error)
{
  if (!quo_export_investigate (request->run, &request->options, error))
    return NULL;
  return quo_lesson_beats_new_for_export (request->run, metrics, request->picture.from,
                                          request->picture.to, error);
}

static QuoScene *
draw (const SlideSet *self, guint nth, double seconds)
{
  if (self->lesson != NULL)
    return quo_slides_draw (self->lesson, nth, seconds);
  if (self->show != NULL)
    return quo_slideshow_draw (self->show, nth, quo_slideshow_time_at (self->show, nth, seconds));
  return quo_scene_ref (self->stills->pdata[nth]);
}

/* Returns the seconds for which the picture of slide @nth moves. */
static double
find_duration (const SlideSet *self, guint nth)
{
  if (self->lesson != NULL)
    return quo_slides_duration (self->lesson, nth);
  return self->show != NULL ? quo_slideshow_duration (self->show, nth) : 0;
}

static void
clear_frame (gpointer frame)
{
  quo_scene_unref (((SlideFrame *) frame)->scene);
}

/* Returns the SlideFrame of slide @nth from @time on, which becomes its end. Its picture moves after
 * a moment, and then holds until the caption can have been read. */
static GArray *
play_slide (const SlideSet *self, guint nth, double interval, double *time)
{
  GArray *frames = g_array_new (FALSE, FALSE, sizeof (SlideFrame));
  QuoScene *still = self->stills->pdata[nth];
  double duration = find_duration (self, nth);
  double reading = self->lesson != NULL ? quo_slides_reading_time (self->lesson, nth)
                                        : quo_lesson_reading_time (quo_scene_get_title (still));
  double lead = duration > 0 && self->lesson != NULL ? LEAD : 0;
  double frame = quo_scene_get_n_items (still) > CROWD ? CROWD_EVERY * FRAME : interval;
  guint n = (guint) ceil (duration / frame);

  g_array_set_clear_func (frames, clear_frame);
  if (lead > 0)
    g_array_append_val (frames, ((SlideFrame){ draw (self, nth, 0), *time }));
  for (guint i = 0; i <= n; i++)
    g_array_append_val (frames, ((SlideFrame){ draw (self, nth, i < n ? i * frame : duration),
                                               *time + lead + i * frame }));
  *time = *time + lead + n * frame + FRAME * ceil (MAX (reading - lead, HOLD_MIN) / FRAME);
  return frames;
}

/* The description of the file lists the captions and decisions, for those who cannot see it. */
static GBytes *
make_loop (const SlideSet *self, const QuoExportOptions *options, QuoScene *poster, GError **error)
{
  g_autoptr (QuoLoop) loop = quo_loop_new (options->theme);
  g_autoptr (GString) captions = g_string_new (NULL);
  QuoPictureInfo info = options->info;
  const char *previous = NULL;
  double time = 0;

  for (guint i = 0; i < self->stills->len; i++)
    {
      const char *caption = quo_scene_get_title (self->stills->pdata[i]);

      if (quo_export_is_stopped (options, (double) i / self->stills->len, error))
        return NULL;

      g_autoptr (GArray) frames = play_slide (self, i, FRAME, &time);

      quo_each (const SlideFrame, frame, frames)
        quo_loop_add (loop, frame->scene, frame->start, frame == (gpointer) frames->data);
      if (g_strcmp0 (previous, caption) != 0)
        quo_sentences_append (captions, caption);
      if (self->lesson != NULL)
        quo_sentences_append (captions, quo_slides_decision (self->lesson, i));
      previous = caption;
      if (quo_loop_n_elements (loop) <= ELEMENTS_MAX)
        continue;
      g_set_error (error, QUO_EXPORT_ERROR, QUO_EXPORT_ERROR_SIZE,
                   _ ("The loop would have more than %d elements; select a time range with --from "
                      "and --to"),
                   ELEMENTS_MAX);
      return NULL;
    }
  info.caption = captions->str;
  return quo_loop_finish (loop, time + LAST_HOLD, poster, &info);
}

static GBytes *
make_gif (const SlideSet *self, const QuoExportOptions *options, GError **error)
{
  g_autoptr (QuoGif) gif = quo_gif_new ();
  double time = 0;

  for (guint i = 0; i < self->stills->len; i++)
    {
      g_autoptr (GArray) frames = play_slide (self, i, GIF_FRAME, &time);

      time += i + 1 == self->stills->len ? LAST_HOLD : 0;
      for (guint k = 0; k < frames->len; k++)
        {
          const SlideFrame *frame = &g_array_index (frames, SlideFrame, k);
          double end = k + 1 < frames->len ? frame[1].start : time;

          if (quo_export_is_stopped (options, (double) i / self->stills->len, error))
            return NULL;

          cairo_surface_t *surface
            = quo_export_paint_frame (frame->scene, options, quo_gif_size (gif), error);

          if (surface == NULL
              || !quo_gif_add (gif, surface, (guint) round (100 * (end - frame->start)), error))
            return NULL;
        }
    }
  return quo_gif_finish (gif, error);
}

static gboolean
is_gif (const QuoExportRequest *request)
{
  return request->animation.kind == QUO_ANIMATION_GIF;
}

static gboolean
is_moving (const QuoExportRequest *request)
{
  return is_gif (request) || (request->options.format == QUO_EXPORT_SVG && !request->is_paged);
}

static guint
choose_poster (const QuoExportRequest *request, const SlideSet *slides)
{
  if (request->slide > 0)
    return MIN (request->slide, slides->stills->len) - 1;
  if (slides->lesson != NULL)
    return quo_slides_decisive (slides->lesson);
  return slides->show != NULL ? quo_slideshow_decisive (slides->show) : slides->stills->len - 1;
}

/* Writes the loop or the GIF. In memory, anything but a loop is its poster. */
static gboolean
write_moving (const QuoExportRequest *request,
              const SlideSet *slides,
              QuoExportResult *result,
              GError **error)
{
  const QuoExportOptions *options = &request->options;
  QuoScene *poster = slides->stills->pdata[choose_poster (request, slides)];
  g_autoptr (GBytes) bytes = NULL;

  if (is_moving (request) && !is_gif (request))
    bytes = make_loop (slides, options, poster, error);
  else if (request->path == NULL)
    bytes = quo_export_scene_to_bytes (poster, options, error);
  else
    bytes = make_gif (slides, options, error);
  result->width = quo_scene_get_width (poster) * quo_scene_get_scale (poster);
  result->height = quo_scene_get_height (poster) * quo_scene_get_scale (poster);
  if (request->path == NULL)
    result->bytes = g_steal_pointer (&bytes);
  else if (bytes != NULL && quo_export_write_file (request->path, options, bytes, error))
    result->paths = g_strdupv ((char *[]){ (char *) request->path, NULL });
  return result->bytes != NULL || result->paths != NULL;
}

/* Lessons, exercises and imported traces have the slides of a lesson, unless the request asks for
 * something that only a slideshow has. */
static gboolean
wants_slideshow (const QuoExportRequest *request)
{
  QuoScenario *scenario = quo_run_scenario (request->run);
  const QuoPicture *picture = &request->picture;

  if (request->view != NULL || picture->hidden != 0 || picture->text_size > 0
      || picture->is_transparent)
    return TRUE;
  return scenario != NULL && quo_scenario_task (scenario) == NULL
         && !quo_scenario_is_lesson (scenario);
}

/* Whether the author has switched on Lamport timestamps, in the window or before saving. */
static gboolean
wants_lamport (const QuoExportRequest *request)
{
  QuoScenario *scenario = quo_run_scenario (request->run);
  const QuoJson *saved
    = scenario != NULL ? quo_json_get (quo_record_views (scenario), "lamport") : NULL;

  return request->shows_lamport || (saved != NULL && quo_json_truth (saved));
}

static QuoSlideshowRequest
describe_slideshow (const QuoExportRequest *request)
{
  return (QuoSlideshowRequest){ quo_export_choose_slide_view (request), request->picture,
                                request->positions, request->options.cancellable,
                                wants_lamport (request) };
}

/* Gives the slides of @request their usual size, unless they have one. */
void
quo_export_choose_slide_size (QuoExportRequest *request)
{
  QuoPicture *page = &request->picture;

  if (page->width > 0 && page->height > 0)
    return;
  page->width = QUO_PICTURE_WIDTH;
  page->height = QUO_PICTURE_HEIGHT;
  if (!is_moving (request))
    quo_figure_size_parse ("slide", &page->width, &page->height);
}

/* Returns @request with the size and the other things that it leaves open. */
static QuoExportRequest
fill_in (QuoExportRequest request, const char *title)
{
  QuoPicture *page = &request.picture;
  QuoExportOptions *options = &request.options;

  quo_export_choose_slide_size (&request);
  /* A GIF has no partial transparency for the edges of its text. */
  page->is_transparent &= !is_gif (&request);
  if (page->is_transparent && options->theme == NULL && !options->follows_viewer)
    options->theme = quo_theme_get (QUO_THEME_LIGHT);
  options->info.title = page->title != NULL ? page->title : title;
  options->info.time = NULL;
  options->series = QUO_SERIES_SLIDES;
  options->numbers_single_page = FALSE;
  return request;
}

static gboolean
make_slides (QuoExportRequest *request,
             QuoLessonBeats *beats,
             gboolean is_slideshow,
             SlideSet *slides,
             GError **error)
{
  const QuoPicture *page = &request->picture;

  if (is_slideshow)
    {
      QuoSlideshowRequest show = describe_slideshow (request);

      request->view = show.view;
      slides->show = quo_slideshow_new (beats, &show, error);
    }
  else
    slides->lesson = quo_slides_new (beats, page->title, page->width, page->height,
                                     request->options.cancellable, error);
  if (slides->lesson == NULL && slides->show == NULL)
    return FALSE;
  if (slides->lesson != NULL)
    quo_slides_fit (slides->lesson);

  guint count
    = is_slideshow ? quo_slideshow_count (slides->show) : quo_slides_count (slides->lesson);

  slides->stills = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_scene_unref);
  for (guint i = 0; i < count; i++)
    {
      if (quo_export_is_stopped (&request->options, 0, error))
        return FALSE;
      g_ptr_array_add (slides->stills, draw (slides, i, INFINITY));
    }
  return TRUE;
}

/* Takes @text, which may be NULL. */
static void
prepend_warning (QuoExportResult *result, char *text)
{
  if (text == NULL)
    return;

  g_auto (GStrv) others = result->omissions;
  g_autofree char *first = text;
  g_autoptr (GStrvBuilder) all = g_strv_builder_new ();

  g_strv_builder_add (all, first);
  g_strv_builder_addv (all, (const char **) others);
  result->omissions = g_strv_builder_end (all);
}

static void
clear_exported_slide (gpointer slide)
{
  quo_scene_unref (((QuoExportedSlide *) slide)->scene);
}

static GArray *
list_slides (const SlideSet *slides)
{
  GArray *list = g_array_new (FALSE, FALSE, sizeof (QuoExportedSlide));

  g_array_set_clear_func (list, clear_exported_slide);
  for (guint i = 0; i < slides->stills->len; i++)
    {
      QuoExportedSlide slide = { quo_scene_ref (slides->stills->pdata[i]), QUO_TIME_NEVER };

      if (slides->show != NULL)
        slide.time = quo_slideshow_step_time (slides->show, i, &slide.is_headline);
      g_array_append_val (list, slide);
    }
  return list;
}

static gboolean
write_set (const QuoExportRequest *request,
           const SlideSet *slides,
           QuoExportResult *result,
           GError **error)
{
  result->n_slides = slides->stills->len;
  result->slides = request->path == NULL ? list_slides (slides) : NULL;
  return is_moving (request) || request->path == NULL
           ? write_moving (request, slides, result, error)
           : quo_export_write_scenes (request, slides->stills, result, error);
}

static gboolean
write_slides (const QuoExportRequest *request,
              QuoLessonBeats *beats,
              QuoExportResult *result,
              GError **error)
{
  QuoExportRequest self = fill_in (*request, quo_lesson_beats_title (beats));
  g_auto (SlideSet) slides = { 0 };

  if (!quo_lesson_beats_are_narrated (beats))
    self.options.info.caption = NULL;
  if (!make_slides (&self, beats, wants_slideshow (request), &slides, error))
    return FALSE;

  result->view = slides.show != NULL ? self.view : result->view;
  quo_export_list_omissions (slides.stills, QUO_COVERAGE_PART, result);
  if (slides.show != NULL)
    prepend_warning (result, quo_slideshow_describe_shrinkage (slides.show));
  prepend_warning (result, quo_lesson_beats_describe_omission (beats));
  return write_set (&self, &slides, result, error);
}

static gboolean
write_exercise_slides (const QuoExportRequest *request,
                       QuoMetrics *metrics,
                       QuoExportResult *result,
                       GError **error)
{
  const char *question = quo_run_typed_exercise (request->run)->question;
  QuoExportRequest self
    = fill_in (*request, question != NULL ? question : quo_run_title (request->run));

  self.picture.title = self.options.info.title;
  self.options.info.source = self.source;

  g_auto (SlideSet) slides
    = { .stills = quo_exercise_draw_slides (self.run, &self.picture, metrics) };

  quo_export_list_omissions (slides.stills, QUO_COVERAGE_PART, result);
  prepend_warning (result,
                   quo_exercise_describe_shrinkage (slides.stills->pdata[0], &self.picture));
  return write_set (&self, &slides, result, error);
}

gboolean
quo_export_steps (const QuoExportRequest *request, QuoExportResult *result, GError **error)
{
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  gboolean is_page = request->animation.kind == QUO_ANIMATION_PAGE;

  if (is_page || request->options.format == QUO_EXPORT_SVG)
    quo_metrics_assume_standard_font (metrics);
  if (is_gif (request) && !quo_gif_check_support (error))
    return FALSE;
  if (quo_run_typed_exercise (request->run) != NULL)
    return write_exercise_slides (request, metrics, result, error);

  g_autoptr (QuoLessonBeats) beats = quo_export_beats_new (request, metrics, error);

  if (beats == NULL)
    return FALSE;
  result->view = quo_lesson_beats_nth (beats, 0)->view;
  if (!is_page)
    return write_slides (request, beats, result, error);
  return quo_export_lesson (request, beats, result, error);
}
