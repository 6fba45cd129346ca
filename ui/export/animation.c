/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "export/animation.h"

#include "base/gettext.h"
#include "diagram/shared/moment.h"
#include "diagram/states/travel.h"
#include "export/export-private.h"
#include "export/markup.h"
#include "scene/reel.h"
#include "scene/svg-names.h"

#include <math.h>

#define CONTROLS_HEIGHT 44

/* If half a minute takes more bytes than this, the frame rate drops, down to a third. */
#define BYTES_WANTED 300000
#define THINNING_MAX 3

typedef struct
{
  const QuoExportOptions *options;
  QuoDiagram *diagram;
  QuoMetrics *metrics;
  QuoPicture stretch;
  double duration_s;
  QuoFrames *frames;
  guint n_frames;
  guint rate;
  QuoReel *reel;
  QuoScene *poster;
  GString *out;
} Film;

/**
 * quo_animation_duration:
 * @length: of the stretch, in simulated time
 *
 * Returns: seconds that it plays by default: ten times its length, from 10 to 30
 */
double
quo_animation_duration (QuoTime length)
{
  return CLAMP (round (10.0 * (double) length / QUO_SECOND), 10, 30);
}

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

/**
 * quo_animation_poster:
 * @picture: the size and the stretch of time
 *
 * Returns: (transfer full): the frame in the middle of the stretch, or %NULL with @error
 *   set when that is empty
 */
QuoScene *
quo_animation_poster (QuoDiagram        *diagram,
                      const QuoPicture  *picture,
                      QuoMetrics        *metrics,
                      GError           **error)
{
  QuoPicture stretch = *picture;
  g_autoptr (QuoFrames) frames = NULL;

  if (!keep_within_run (diagram, &stretch, error))
    return NULL;
  frames = quo_frames_new (diagram, &stretch, metrics, 3);
  return quo_frames_draw (frames, 1);
}

#define put(self, ...) quo_markup_put ((self)->out, __VA_ARGS__)

static void
put_controls (Film *self)
{
  GArray *captions = quo_frames_captions (self->frames);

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
  for (guint i = 0; i < captions->len; i++)
    put (self, "<option value=\"%u\" data-text=\"%s\"></option>\n",
         g_array_index (captions, QuoCaption, i).frame,
         g_array_index (captions, QuoCaption, i).text);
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

static void
put_svg (Film *self)
{
  put (self, "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
  open_picture (self, CONTROLS_HEIGHT);
  put (self, "<foreignObject y=\"%.0f\" width=\"100%%\" height=\"%d\">\n"
             "<div xmlns=\"http://www.w3.org/1999/xhtml\" style=\"color-scheme:%s\">\n",
       quo_scene_get_height (self->poster), CONTROLS_HEIGHT,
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
  GArray *captions = quo_frames_captions (self->frames);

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
  for (guint i = 0; i < captions->len; i++)
    put (self, "<li><button dir=\"auto\">%s</button></li>\n",
         g_array_index (captions, QuoCaption, i).text);
  put (self, "</ol>\n<p><small>%s</small></p>\n",
       _ ("Space plays or pauses. The arrow keys move one frame backward or forward. N and P go "
          "to the next and previous narration step."));
  quo_markup_put_film_player (self->out);
  put (self, "</body>\n</html>\n");
}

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
  self->rate = rate;
  self->n_frames = (guint) n_frames;
  g_clear_pointer (&self->frames, quo_frames_free);
  self->frames = quo_frames_new (self->diagram, &self->stretch, self->metrics, self->n_frames);
  return TRUE;
}

static GBytes *
make_player (Film              *self,
             QuoAnimationKind   kind,
             GError           **error)
{
  g_autoptr (QuoReel) reel = quo_reel_new (self->options->theme);
  g_autoptr (QuoScene) poster = NULL;

  for (guint i = 0; i < self->n_frames; i++)
    {
      g_autoptr (QuoScene) scene = quo_frames_draw (self->frames, i);

      if (quo_export_is_stopped (self->options, (double) i / self->n_frames, error))
        return NULL;
      quo_reel_add (reel, scene);
      if (i == self->n_frames / 2)
        poster = g_steal_pointer (&scene);
    }
  self->reel = reel;
  self->poster = poster;
  self->out = g_string_new (NULL);
  if (kind == QUO_ANIMATION_PAGE)
    put_page (self);
  else
    put_svg (self);
  return g_string_free_to_bytes (g_steal_pointer (&self->out));
}

static char **
write_player (Film                *self,
              const QuoAnimation  *animation,
              const char          *path,
              GError             **error)
{
  g_autoptr (GBytes) bytes = make_player (self, animation->kind, error);
  double size_max = animation->rate > 0 ? INFINITY : BYTES_WANTED * MAX (self->duration_s / 30, 1);
  const char *paths[] = { path, NULL };

  for (guint n = 2; n <= THINNING_MAX && bytes != NULL && g_bytes_get_size (bytes) >= size_max; n++)
    {
      g_bytes_unref (bytes);
      set_rate (self, QUO_ANIMATION_RATE / n, NULL);
      bytes = make_player (self, animation->kind, error);
    }
  if (bytes == NULL || !quo_export_write_file (path, self->options, bytes, error))
    return NULL;
  return g_strdupv ((char **) paths);
}

static char **
write_frames (Film        *self,
              const char  *path,
              GError     **error)
{
  g_autoptr (GStrvBuilder) paths = g_strv_builder_new ();
  QuoExportOptions options = *self->options;

  /* Each frame shows its own time, and is one step of the progress. */
  options.info.time = NULL;
  options.progress = NULL;
  if (!quo_export_may_write (path, self->n_frames, &options, error))
    return NULL;
  for (guint i = 0; i < self->n_frames; i++)
    {
      g_autofree char *name = quo_export_numbered_path (path, i + 1, self->n_frames);
      g_autoptr (QuoScene) scene = quo_frames_draw (self->frames, i);
      g_autoptr (GBytes) bytes = quo_export_scene_to_bytes (scene, &options, error);

      if (bytes == NULL
          || quo_export_is_stopped (self->options, (double) i / self->n_frames, error)
          || !quo_export_write_file (name, &options, bytes, error))
        return NULL;
      g_strv_builder_add (paths, name);
    }
  return g_strv_builder_end (paths);
}

/**
 * quo_animation_to_file:
 * @picture: the size and the stretch of time; what lies past the run's end is left out
 * @path: of frames, the name that gets their numbers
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
                       GError                 **error)
{
  g_return_val_if_fail (self != NULL && self->kind != QUO_ANIMATION_NONE, NULL);

  Film film = { options, diagram, metrics, *picture, self->duration_s };
  char **paths;

  if (!keep_within_run (diagram, &film.stretch, error))
    return NULL;
  if (film.duration_s <= 0)
    film.duration_s = quo_animation_duration (film.stretch.to - film.stretch.from);
  if (!set_rate (&film, self->rate > 0 ? self->rate : QUO_ANIMATION_RATE, error))
    return NULL;
  quo_states_set_speed (diagram, (double) (film.stretch.to - film.stretch.from) / film.duration_s);
  paths = self->kind == QUO_ANIMATION_FRAMES ? write_frames (&film, path, error)
                                             : write_player (&film, self, path, error);
  quo_states_set_speed (diagram, 0);
  quo_frames_free (film.frames);
  return paths;
}
