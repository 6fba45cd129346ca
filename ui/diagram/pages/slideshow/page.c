/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/pages/slideshow/page.h"

#include "diagram/classes-private.h"
#include "diagram/shared/glyphs.h"
#include "diagram/shared/wrap.h"
#include "run/algorithm/bugs.h"
#include "scene/finish.h"
#include "scene/magnify.h"
#include "scene/words.h"
#include "story/moments/sentences.h"

#include <math.h>
#include <string.h>

/* In px of a slide of 1280 × 720. */
#define MARGIN        28.0
#define TOP           14.0
#define GAP           10.0
#define TITLE_SIZE    22.0
#define SENTENCE_SIZE 30.0
#define SMALL_SIZE    18.0
#define COUNT_ROOM    110.0

#define LINE_SPACING 1.22
#define LINES_GOOD   3 /* a longer sentence gets smaller letters */
#define LINES_MAX    8

static char **
wrap (QuoMetrics *metrics, const char *text, double size, double width)
{
  g_autofree char *bound = quo_figure_bind_values (text != NULL ? text : "");
  guint n = 0;

  return quo_wrap_text (metrics, QUO_FONT_STRONG, bound,
                        fmax (width, 1) * quo_metrics_get_size (metrics, QUO_FONT_STRONG) / size,
                        LINES_MAX, &n);
}

/* Returns the lines of @sentence, and their size in @ret_size. */
static char **
wrap_sentence (const QuoSlidePage *self, const char *sentence, double *ret_size)
{
  for (int size = (int) SENTENCE_SIZE;; size--)
    {
      g_auto (GStrv) lines = wrap (self->metrics, sentence, size * self->unit, self->room.width);

      *ret_size = size * self->unit;
      if (g_strv_length (lines) * (double) size <= LINES_GOOD * SENTENCE_SIZE || size <= SMALL_SIZE)
        return g_steal_pointer (&lines);
    }
}

static double
find_sentence_top (const QuoSlidePage *self)
{
  return self->unit * (TOP + TITLE_SIZE * LINE_SPACING + 2);
}

/* Leaves room for the longest of @sentences, so that the diagram stays in its place. @ending is a
 * footnote for the last slide, or NULL. */
void
quo_slide_page_init (QuoSlidePage *self,
                     QuoDiagram *diagram,
                     const QuoPicture *picture,
                     GPtrArray *sentences,
                     const char *ending)
{
  double unit = fmin (picture->width / QUO_PICTURE_WIDTH, picture->height / QUO_PICTURE_HEIGHT);
  g_autofree char *bugs = quo_scenario_bug_notice (quo_run_scenario (quo_diagram_run (diagram)));
  double highest = 0;

  *self = (QuoSlidePage){
    .metrics = quo_diagram_metrics (diagram),
    .width = picture->width,
    .height = picture->height,
    .unit = unit,
    .title = (picture->hidden & QUO_FIGURE_TITLE) == 0 ? picture->title : NULL,
    .room = quo_glyph_box (unit * MARGIN, 0, picture->width - 2 * unit * MARGIN, 0),
  };
  self->bug_lines = wrap (self->metrics, bugs, unit * SMALL_SIZE, self->room.width);
  self->ending_lines = wrap (self->metrics, ending, unit * SMALL_SIZE, self->room.width);
  for (guint i = 0; i < sentences->len; i++)
    {
      double size = 0;
      g_auto (GStrv) lines = wrap_sentence (self, sentences->pdata[i], &size);

      highest = fmax (highest, g_strv_length (lines) * size * LINE_SPACING);
    }

  double top = find_sentence_top (self) + highest + unit * GAP;
  guint n_foot_lines = g_strv_length (self->bug_lines) + g_strv_length (self->ending_lines);
  double foot = unit * (GAP + n_foot_lines * SMALL_SIZE * LINE_SPACING);

  self->room.y = (float) top;
  self->room.height = (float) fmax (self->height - top - foot, 1);
}

void
quo_slide_page_clear (QuoSlidePage *self)
{
  g_clear_pointer (&self->bug_lines, g_strfreev);
  g_clear_pointer (&self->ending_lines, g_strfreev);
}

static void
draw_lines (const QuoSlidePage *self, QuoScene *scene, const QuoPen *pen, char **lines, double top)
{
  for (guint i = 0; lines[i] != NULL; i++)
    quo_wrap_line (scene, pen, lines[i],
                   quo_glyph_point (self->room.x, top + pen->size * (1 + i * LINE_SPACING)),
                   self->room.width);
}

/* A long title shrinks before it is shortened. */
static void
draw_title (const QuoSlidePage *self, QuoScene *scene, const char *count)
{
  QuoPen pen = { .style = QUO_STYLE_TEXT_MUTED, .size = (float) (self->unit * TITLE_SIZE) };
  QuoPoint at = quo_glyph_point (self->room.x, self->unit * (TOP + TITLE_SIZE));
  double room = self->room.width - self->unit * COUNT_ROOM;

  if (self->title != NULL && *self->title != '\0')
    {
      QuoPen own = pen;
      double width = quo_metrics_get_width (self->metrics, pen.font, pen.size, self->title);

      own.size = (float) CLAMP (0.98 * pen.size * room / width, self->unit * SMALL_SIZE, pen.size);

      g_autofree char *title
        = quo_metrics_fit (self->metrics, own.font, own.size, self->title, room);

      quo_wrap_line (scene, &own, title, at, room);
    }
  pen.align = QUO_ALIGN_END;
  quo_scene_add_text (scene, &pen, at.x + self->room.width, at.y, count);
}

static void
draw_foot (const QuoSlidePage *self, QuoScene *scene, gboolean is_last)
{
  QuoPen pen = { .style = QUO_STYLE_TEXT_MUTED,
                 .font = QUO_FONT_STRONG,
                 .size = (float) (self->unit * SMALL_SIZE) };
  double top = self->room.y + self->room.height;

  draw_lines (self, scene, &pen, self->bug_lines, top);
  if (is_last)
    draw_lines (self, scene, &pen, self->ending_lines,
                top + LINE_SPACING * pen.size * g_strv_length (self->bug_lines));
}

/* Returns the slide. It moves @diagram, and takes over its scale, so that dashes and arrowheads grow
 * with the text. The texts are painted in reading order. */
QuoScene *
quo_slide_page_draw (const QuoSlidePage *self,
                     QuoScene *diagram,
                     const char *sentence,
                     const char *count,
                     gboolean is_last)
{
  QuoScene *scene = quo_scene_new (self->metrics);
  double scale = quo_scene_get_scale (diagram), size = 0;
  g_auto (GStrv) lines = wrap_sentence (self, sentence, &size);

  draw_title (self, scene, count);
  /* The full text tells the author's ellipsis from one that shortens it. */
  draw_lines (self, scene,
              QUO_PEN (.style = QUO_STYLE_TEXT_STRONG, .font = QUO_FONT_STRONG,
                       .size = (float) size,
                       .title = strstr (sentence, "…") != NULL ? sentence : NULL),
              lines, find_sentence_top (self));
  draw_foot (self, scene, is_last);
  quo_scene_set_landmark (scene, 0, QUO_LANDMARK_FRAME);
  quo_scene_magnify (scene, 1 / scale);
  quo_scene_append (scene, diagram, self->room.x / scale, self->room.y / scale);
  quo_scene_set_size (scene, self->width / scale, self->height / scale);
  quo_scene_set_scale (scene, scale);
  quo_scene_set_title (scene, sentence);
  return scene;
}
