/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "export/animation.h"

#include "base/gettext.h"
#include "diagram/pages/registry.h"
#include "diagram/shared/axis/moment.h"
#include "export/export-private.h"
#include "export/gif.h"
#include "export/markup.h"
#include "export/timetable.h"
#include "scene/reel.h"
#include "scene/svg-names.h"
#include "story/playback/merges.h"

#include <math.h>

#define CONTROLS_HEIGHT 44

/* If half a minute takes more bytes than this, the frame rate drops, down to a third. */
#define BYTES_WANTED 300000
#define THINNING_MAX 3

#define GIF_RATE 20

/* The clock changes at least this often in a second, in all but the slowest tenth of the motion. */
#define CLOCK_TICKS   5
#define CLOCK_SAMPLES 1000

typedef struct
{
  const QuoAnimation *animation;
  const QuoExportOptions *options;
  QuoDiagram *diagram;
  QuoMetrics *metrics;
  QuoPicture stretch;
  QuoTimetable *timetable;
  double duration_s;
  QuoFrames *frames;
  guint n_frames;
  guint rate;
  QuoReel *reel;
  QuoScene *poster;
  GString *out;
} Film;

static void
film_clear (Film *self)
{
  g_clear_pointer (&self->frames, quo_frames_free);
  g_clear_pointer (&self->timetable, quo_timetable_free);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Film, film_clear)

/**
 * quo_animation_is_page:
 *
 * Returns: whether the suffix of @path is that of an HTML page
 */
gboolean
quo_animation_is_page (const char *path)
{
  g_autofree char *lower = g_ascii_strdown (path, -1);

  return g_str_has_suffix (lower, ".html") || g_str_has_suffix (lower, ".htm");
}

/**
 * quo_animation_is_gif:
 *
 * Returns: whether the suffix of @path is that of a GIF
 */
gboolean
quo_animation_is_gif (const char *path)
{
  g_autofree char *lower = g_ascii_strdown (path, -1);

  return g_str_has_suffix (lower, ".gif");
}

static gboolean
keep_within_run (QuoDiagram  *diagram,
                 QuoPicture  *picture,
                 GError     **error)
{
  QuoTime end = quo_run_end (quo_diagram_run (diagram));
  g_autofree char *text = quo_moment_text (quo_diagram_run (diagram), end, 6);

  picture->to = picture->to > 0 ? MIN (picture->to, end) : end;
  if (picture->from < picture->to)
    return TRUE;
  g_set_error (error, QUO_EXPORT_ERROR, QUO_EXPORT_ERROR_SIZE,
               _ ("There is nothing to play; choose a time range between 0 and %s"), text);
  return FALSE;
}

static int
compare_times (gconstpointer a,
               gconstpointer b)
{
  QuoTime one = *(const QuoTime *) a, other = *(const QuoTime *) b;

  return (one > other) - (one < other);
}

static QuoTime
find_clock_resolution (Film *self)
{
  g_autoptr (GArray) steps = g_array_new (FALSE, FALSE, sizeof (QuoTime));
  QuoTime before = self->stretch.from;
  QuoTrace *trace = quo_run_trace (quo_diagram_run (self->diagram));
  QuoPlayedMerges merges = trace != NULL ? quo_trace_find_played_merges (trace) : (QuoPlayedMerges) { 0 };

  for (guint i = 1; i <= CLOCK_SAMPLES; i++)
    {
      QuoTime time = quo_timetable_at (self->timetable, (double) i / CLOCK_SAMPLES).time;

      if (time > before + 1 && quo_played_merges_share (&merges, time) < 0)
        g_array_append_val (steps, ((QuoTime) { time - before }));
      before = time;
    }
  if (steps->len == 0)
    return 1;
  g_array_sort (steps, compare_times);

  double step = (double) g_array_index (steps, QuoTime, steps->len / 10);

  return (QuoTime) CLAMP (step * CLOCK_SAMPLES / (self->duration_s * CLOCK_TICKS), 1, QUO_SECOND);
}

/* Also starts the frames anew, because a view that scrolls remembers its position. */
static gboolean
set_rate (Film    *self,
          guint    rate,
          GError **error)
{
  double n_frames = MAX (round (self->duration_s * rate), 1) + 1;

  if (n_frames > QUO_ANIMATION_FRAMES_MAX)
    {
      g_set_error (error, QUO_EXPORT_ERROR, QUO_EXPORT_ERROR_SIZE,
                   _ ("The animation needs %.0f frames, but the limit is %d; choose a "
                      "shorter duration"), n_frames, QUO_ANIMATION_FRAMES_MAX);
      return FALSE;
    }

  QuoPicture page = self->stretch;
  QuoFramesContent content = { quo_timetable_sentences (self->timetable),
                               quo_timetable_levels (self->timetable),
                               find_clock_resolution (self) };

  /* A web page has these texts above its frames. */
  if (self->animation->kind == QUO_ANIMATION_PAGE)
    page.title = page.subtitle = NULL;
  self->rate = rate;
  self->n_frames = (guint) n_frames;
  g_clear_pointer (&self->frames, quo_frames_free);
  self->frames = quo_frames_new (self->diagram, &page, self->metrics, &content);
  return TRUE;
}

/* Scripts rely on the number of frames, so that does not follow the pace. */
static double
choose_duration (Film  *self,
                 guint  rate)
{
  if (self->animation->duration_s > 0)
    return self->animation->duration_s;
  if (self->animation->kind == QUO_ANIMATION_FRAMES)
    return quo_timetable_even_duration (self->stretch.to - self->stretch.from);
  return MIN (quo_timetable_duration (self->timetable), (QUO_ANIMATION_FRAMES_MAX - 1.0) / rate);
}

static gboolean
plan (Film    *self,
      GError **error)
{
  gboolean is_gif = self->animation->kind == QUO_ANIMATION_GIF;
  guint usual_rate = is_gif ? GIF_RATE : QUO_ANIMATION_RATE;
  guint rate = self->animation->rate > 0 ? self->animation->rate : usual_rate;

  g_assert (!is_gif || rate <= QUO_ANIMATION_GIF_RATE_MAX);
  if ((is_gif && !quo_gif_check_support (error))
      || !keep_within_run (self->diagram, &self->stretch, error))
    return FALSE;
  /* A GIF has no partial transparency for the edges of its text. */
  if (is_gif)
    self->stretch.is_transparent = FALSE;
  self->timetable = quo_timetable_new (quo_diagram_run (self->diagram), &self->stretch,
                                       quo_frames_find_excerpt (self->diagram, &self->stretch),
                                       quo_diagram_class (self->diagram)
                                         != quo_diagram_class_find ("states"));
  self->duration_s = choose_duration (self, rate);
  return set_rate (self, rate, error);
}

static QuoShot
find_shot (Film  *self,
           guint  nth)
{
  return quo_timetable_at (self->timetable, (double) nth / (self->n_frames - 1));
}

static QuoScene *
draw_frame (Film  *self,
            guint  nth)
{
  QuoShot shot = find_shot (self, nth);

  return quo_frames_draw (self->frames, shot.time, shot.sentence);
}

/* A pause is drawn only once. */
static gboolean
repeats_frame (Film  *self,
               guint  nth)
{
  if (nth == 0 || nth >= self->n_frames)
    return FALSE;

  QuoShot shot = find_shot (self, nth), before = find_shot (self, nth - 1);

  return shot.time == before.time && shot.sentence == before.sentence;
}

static QuoAnimationLength
measure (Film *self)
{
  return (QuoAnimationLength) { self->duration_s, self->n_frames,
                                quo_timetable_count_omitted (self->timetable, self->n_frames) };
}

/**
 * quo_animation_poster:
 * @picture: the size and the stretch of time
 * @ret_length: (out): of the animation
 *
 * Returns: (transfer full): the middle frame, or %NULL with @error set when the animation
 *   cannot be made
 */
QuoScene *
quo_animation_poster (const QuoAnimation  *self,
                      QuoDiagram          *diagram,
                      const QuoPicture    *picture,
                      QuoMetrics          *metrics,
                      QuoAnimationLength  *ret_length,
                      GError             **error)
{
  g_auto (Film) film = { self, NULL, diagram, metrics, *picture };

  if (!plan (&film, error))
    return NULL;
  *ret_length = measure (&film);
  return draw_frame (&film, film.n_frames / 2);
}

#define put(self, ...) quo_markup_put ((self)->out, __VA_ARGS__)

static void
put_controls (Film *self)
{
  const char *const *sentences = quo_timetable_sentences (self->timetable);

  put (self, "<div id=\"controls\" class=\"quo-controls\" data-rate=\"%u\" hidden=\"\">\n"
             "<button id=\"play\" data-play=\"%s\" data-pause=\"%s\"></button>\n"
             "<input id=\"time\" type=\"range\" max=\"%u\" value=\"0\" list=\"marks\" "
             "aria-label=\"%s\"/>\n<select id=\"speed\" aria-label=\"%s\">"
             "<option value=\"0.25\">¼ ×</option><option value=\"0.5\">½ ×</option>"
             "<option value=\"1\" selected=\"\">1 ×</option><option value=\"2\">2 ×</option>"
             "<option value=\"4\">4 ×</option></select>\n"
             "<span id=\"said\" role=\"status\"></span>\n<datalist id=\"marks\">\n",
       self->rate, C_ ("animation", "Play"), C_ ("animation", "Pause"), self->n_frames - 1,
       _ ("Time"), _ ("Speed"));
  for (guint i = 0; sentences[i] != NULL; i++)
    put (self, "<option value=\"%u\" data-text=\"%s\"></option>\n",
         (guint) ceil (quo_timetable_start (self->timetable, i) * (self->n_frames - 1)),
         sentences[i]);
  put (self, "</datalist>\n</div>\n");
}

/* Leaves the element open, with @room px beneath the frames. */
static void
open_picture (Film  *self,
              double room)
{
  double width = quo_scene_get_width (self->poster);
  double height = quo_scene_get_height (self->poster) + room;
  double scale = quo_scene_get_scale (self->poster);

  put (self, "<svg xmlns=\"http://www.w3.org/2000/svg\" role=\"graphics-document document\" "
             "class=\"quorate\" width=\"%.0f\" height=\"%.0f\" viewBox=\"0 0 %.0f %.0f\">\n",
       width * scale, height * scale, width, height);
  quo_reel_write (self->reel, self->poster, &self->options->info, self->out);
}

/* Returns the size of the controls in units of the frames. It follows the page and a given text size,
 * so that the size of the file does not depend on what fits. */
static double
find_controls_scale (Film *self)
{
  double scale = quo_scene_get_scale (self->poster);
  QuoPicture page = { .width = round (scale * quo_scene_get_width (self->poster)),
                      .height = round (scale * quo_scene_get_height (self->poster)),
                      .text_size = self->stretch.may_shrink ? 0 : self->stretch.text_size };

  return quo_picture_natural_scale (&page) / scale;
}

static void
put_svg (Film *self)
{
  double scale = find_controls_scale (self);
  char number[G_ASCII_DTOSTR_BUF_SIZE];

  put (self, "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
  open_picture (self, scale * CONTROLS_HEIGHT);
  put (self, "<foreignObject transform=\"scale(%s)\" y=\"%.0f\" width=\"%.0f\" height=\"%d\">\n"
             "<div xmlns=\"http://www.w3.org/1999/xhtml\" style=\"color-scheme:%s\">\n",
       g_ascii_formatd (number, sizeof number, "%.4f", scale),
       quo_scene_get_height (self->poster) / scale, quo_scene_get_width (self->poster) / scale,
       CONTROLS_HEIGHT,
       quo_markup_color_scheme (self->options->theme));
  put_controls (self);
  put (self, "</div>\n</foreignObject>\n");
  quo_svg_make_ids_unique (self->out, 0);
  quo_markup_put_resource (self->out, "film.css");
  quo_markup_put_film_player (self->out);
  put (self, "</svg>\n");
}

static void
put_page (Film *self)
{
  const QuoPictureInfo *info = &self->options->info;
  const char *title = info->title != NULL ? info->title : quo_scene_get_title (self->poster);
  const char *const *sentences = quo_timetable_sentences (self->timetable);

  quo_markup_put_head (self->out, title, self->options->theme);
  quo_markup_put_resource (self->out, "film.css");
  put (self, "</head>\n<body class=\"quo-film\">\n");
  if (self->stretch.title != NULL && *self->stretch.title != '\0'
      && (self->stretch.hidden & QUO_FIGURE_TITLE) == 0)
    put (self, "<h1 dir=\"auto\">%s</h1>\n", self->stretch.title);
  if (self->stretch.subtitle != NULL && *self->stretch.subtitle != '\0')
    put (self, "<p dir=\"auto\">%s</p>\n", self->stretch.subtitle);
  open_picture (self, 0);
  put (self, "</svg>\n");
  put_controls (self);
  put (self, "<ol id=\"story\">\n");
  for (guint i = 0; sentences[i] != NULL; i++)
    put (self, "<li><button dir=\"auto\">%s</button></li>\n", sentences[i]);
  put (self, "</ol>\n<p><small>%s</small></p>\n",
       _ ("Space plays or pauses. The arrow keys move one frame backward or forward. N and P go "
          "to the next and previous narration step."));
  quo_markup_put_film_player (self->out);
  put (self, "</body>\n</html>\n");
}

static GBytes *
make_player (Film    *self,
             GError **error)
{
  g_autoptr (QuoReel) reel = quo_reel_new (self->options->theme);
  g_autoptr (QuoScene) poster = NULL;
  g_autoptr (QuoScene) scene = NULL;

  for (guint i = 0; i < self->n_frames; i++)
    {
      if (quo_export_is_stopped (self->options, (double) i / self->n_frames, error))
        return NULL;
      if (!repeats_frame (self, i))
        {
          g_clear_pointer (&scene, quo_scene_unref);
          scene = draw_frame (self, i);
        }
      quo_reel_add (reel, scene);
      if (i == self->n_frames / 2)
        poster = quo_scene_ref (scene);
    }
  self->reel = reel;
  self->poster = poster;
  self->out = g_string_new (NULL);
  if (self->animation->kind == QUO_ANIMATION_PAGE)
    put_page (self);
  else
    put_svg (self);
  return g_string_free_to_bytes (g_steal_pointer (&self->out));
}

static GBytes *
make_small_player (Film    *self,
                   GError **error)
{
  GBytes *bytes = make_player (self, error);
  double size_max
    = self->animation->rate > 0 ? INFINITY : BYTES_WANTED * MAX (self->duration_s / 30, 1);

  for (guint n = 2; n <= THINNING_MAX && bytes != NULL && g_bytes_get_size (bytes) >= size_max; n++)
    {
      g_bytes_unref (bytes);
      set_rate (self, QUO_ANIMATION_RATE / n, NULL);
      bytes = make_player (self, error);
    }
  return bytes;
}

/* In hundredths of a second. Rounding each start keeps the errors from adding up. */
static guint
find_gif_start (Film  *self,
                guint  nth)
{
  return (100 * nth + self->rate / 2) / self->rate;
}

/* Unless a rate was asked for, a pause is one long frame. */
static GBytes *
make_gif (Film    *self,
          GError **error)
{
  g_autoptr (QuoGif) gif = quo_gif_new ();

  for (guint i = 0, next = 1; i < self->n_frames; i = next++)
    {
      cairo_surface_t *surface = NULL;

      while (self->animation->rate == 0 && repeats_frame (self, next))
        next++;
      if (quo_export_is_stopped (self->options, (double) i / self->n_frames, error))
        return NULL;
      if (!repeats_frame (self, i))
        {
          g_autoptr (QuoScene) scene = draw_frame (self, i);

          surface = quo_export_paint_frame (scene, self->options, quo_gif_size (gif), error);
          if (surface == NULL)
            return NULL;
        }
      if (!quo_gif_add (gif, surface, find_gif_start (self, next) - find_gif_start (self, i), error))
        return NULL;
    }
  return quo_gif_finish (gif, error);
}

static char **
write_frames (Film        *self,
              const char  *path,
              GError     **error)
{
  g_auto (GStrv) paths = quo_series_number_paths (path, self->n_frames, 1);
  g_autoptr (GBytes) bytes = NULL;
  QuoExportOptions options = *self->options;
  const QuoSeries series = { path, &options };

  /* Each frame shows its own time, and is one step of the progress. */
  options.info.time = NULL;
  options.progress = NULL;
  options.series = QUO_SERIES_FRAMES;
  if (!quo_export_may_write (&series, paths, error))
    return NULL;
  for (guint i = 0; i < self->n_frames; i++)
    {
      if (!repeats_frame (self, i))
        {
          g_autoptr (QuoScene) scene = draw_frame (self, i);

          g_clear_pointer (&bytes, g_bytes_unref);
          bytes = quo_export_scene_to_bytes (scene, &options, error);
        }
      if (bytes == NULL || quo_export_is_stopped (self->options, (double) i / self->n_frames, error))
        return NULL;

      g_autoptr (GBytes) file = quo_series_add_record (&series, paths[i], bytes);

      if (!quo_export_write_file (paths[i], &options, file, error))
        return NULL;
    }
  quo_series_remove_leftovers (&series, paths);
  return g_steal_pointer (&paths);
}

/**
 * quo_animation_to_file:
 * @picture: the size and the stretch of time; what lies past the run's end is left out
 * @path: of frames, the name that gets their numbers
 * @ret_length: (out): of the animation
 *
 * Writes the animation. The same run gives the same bytes.
 *
 * Returns: (transfer full): the paths of the files written, or %NULL with @error set when
 *   the stretch is empty, has too many frames or cannot be written; frames that were
 *   written until then stay
 */
char **
quo_animation_to_file (const QuoAnimation      *self,
                       QuoDiagram              *diagram,
                       const QuoPicture        *picture,
                       QuoMetrics              *metrics,
                       const QuoExportOptions  *options,
                       const char              *path,
                       QuoAnimationLength      *ret_length,
                       GError                 **error)
{
  g_return_val_if_fail (self != NULL && self->kind != QUO_ANIMATION_NONE, NULL);

  g_auto (Film) film = { self, options, diagram, metrics, *picture };
  const char *paths[] = { path, NULL };

  if (!plan (&film, error))
    return NULL;
  *ret_length = measure (&film);
  if (self->kind == QUO_ANIMATION_FRAMES)
    return write_frames (&film, path, error);

  g_autoptr (GBytes) bytes
    = self->kind == QUO_ANIMATION_GIF ? make_gif (&film, error) : make_small_player (&film, error);

  if (bytes == NULL || !quo_export_write_file (path, options, bytes, error))
    return NULL;
  /* A large file has got a lower rate. */
  *ret_length = measure (&film);
  return g_strdupv ((char **) paths);
}
