/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/pages/picture/sheet.h"

#include "diagram/shared/wrap.h"
#include "run/algorithm/bugs.h"
#include "scene/finish.h"
#include "scene/magnify.h"
#include "scene/words.h"

#include <math.h>
#include <string.h>

#define MARGIN         18.6
#define GAP            14.4
#define TITLE_SIZE     20.5
#define TITLE_SIZE_MIN 16.0
/* A smaller page has narrower margins and the smallest title. */
#define ROOMY_WIDTH  760.0
#define ROOMY_HEIGHT 440.0
#define TIGHT_MARGIN 8.4
#define TIGHT_GAP    4.8

#define SENTENCE_SIZE 13.0
#define LINE_SPACING  1.3
#define BODY_GAP      10.0
#define LEGEND_GAP    20.0

#define TITLE_LINES_MAX    2
#define SENTENCE_LINES_MAX 4
#define FOOTNOTE_LINES_MAX 3
#define BESIDE_LINES_MAX   2 /* of a footnote beside the legend */
#define BUG_LINES_MAX      8
/* A page that may grow makes room for a longer sentence. */
#define GROWN_LINES_MAX 12

static char **
wrap (const QuoSheet *self, QuoFont font, double size, const char *text, guint n_lines_max)
{
  double room = MAX (self->width - 2 * self->margin, 1);
  guint n;

  return quo_wrap_text (self->metrics, font, text != NULL ? text : "",
                        room * quo_metrics_get_size (self->metrics, font) / size, n_lines_max, &n);
}

static double
height_of (char **lines, double size)
{
  return g_strv_length (lines) * size * LINE_SPACING;
}

/* Lays out the texts above the diagram. The size is no QuoBox, because a float would be rounded up
 * to one pixel more than was requested. */
void
quo_sheet_init (QuoSheet *self,
                QuoRun *run,
                const QuoPicture *picture,
                QuoMetrics *metrics,
                double width,
                double height,
                double unit)
{
  gboolean is_roomy = round (width / unit) >= ROOMY_WIDTH && round (height / unit) >= ROOMY_HEIGHT;
  const char *title = (picture->hidden & QUO_FIGURE_TITLE) == 0 ? picture->title : NULL;
  g_autofree char *bugs = quo_scenario_bug_notice (quo_run_scenario (run));

  *self = (QuoSheet){
    .metrics = metrics,
    .picture = picture,
    .width = width,
    .unit = unit,
    .margin = unit * (is_roomy ? MARGIN : TIGHT_MARGIN),
    .gap = unit * (is_roomy ? GAP : TIGHT_GAP),
    .title_size = unit * (is_roomy ? TITLE_SIZE : TITLE_SIZE_MIN),
  };

  /* A smaller title is better than a second line. */
  double title_width
    = quo_metrics_get_width (metrics, QUO_FONT_TITLE, self->title_size, title != NULL ? title : "");
  double part = 0.995 * (self->width - 2 * self->margin) / MAX (title_width, 1);

  self->title_size = MAX (self->title_size * MIN (part, 1), unit * TITLE_SIZE_MIN);
  self->title_lines = wrap (self, QUO_FONT_TITLE, self->title_size, title, TITLE_LINES_MAX);
  self->sentence_lines
    = wrap (self, QUO_FONT_BODY, unit * SENTENCE_SIZE, picture->subtitle,
            picture->may_grow || picture->height <= 0 ? GROWN_LINES_MAX : SENTENCE_LINES_MAX);
  self->bug_lines
    = wrap (self, QUO_FONT_STRONG, unit * QUO_PICTURE_SMALL_TEXT, bugs, BUG_LINES_MAX);

  double texts = height_of (self->title_lines, self->title_size)
                 + height_of (self->sentence_lines, unit * SENTENCE_SIZE)
                 + height_of (self->bug_lines, unit * QUO_PICTURE_SMALL_TEXT);

  if (texts > 0)
    self->head = self->gap + texts + unit * BODY_GAP * (is_roomy ? 1.4 : 0.5);
  else
    self->head = self->gap * 0.6;
}

/* Adds @text on lines of its own, below the subtitle that the picture must have. */
void
quo_sheet_add_sentence (QuoSheet *self, const char *text)
{
  double size = self->unit * SENTENCE_SIZE;
  g_auto (GStrv) before = self->sentence_lines;
  g_auto (GStrv) added = wrap (self, QUO_FONT_BODY, size, text, SENTENCE_LINES_MAX);
  g_autoptr (GStrvBuilder) lines = g_strv_builder_new ();

  g_strv_builder_addv (lines, (const char **) before);
  g_strv_builder_addv (lines, (const char **) added);
  self->sentence_lines = g_strv_builder_end (lines);
  self->head += height_of (added, size);
}

void
quo_sheet_clear (QuoSheet *self)
{
  g_clear_pointer (&self->title_lines, g_strfreev);
  g_clear_pointer (&self->sentence_lines, g_strfreev);
  g_clear_pointer (&self->bug_lines, g_strfreev);
}

/* What stands below the diagram. */
typedef struct
{
  char **lines;  /* of the footnote */
  double text;   /* their height */
  double height; /* of the footnote and the legend */
  double zoom;   /* of the legend */
  gboolean is_stacked;
} SheetFoot;

/* The legend stands beside the footnote, or above one that is too long for that. */
static SheetFoot
lay_out_foot (const QuoSheet *self, const char *footnote, QuoScene *legend)
{
  double size = self->unit * QUO_PICTURE_SMALL_TEXT;
  double zoom = 1, key = 0;
  QuoSheet beside = *self;

  if (legend != NULL)
    {
      /* Like the footnote, the legend keeps its size when the diagram shrinks. */
      zoom = CLAMP ((self->width - 2 * self->margin) / quo_scene_get_width (legend), 1, self->unit);
      key = zoom * quo_scene_get_height (legend);
      beside.width -= zoom * quo_scene_get_width (legend) + self->unit * LEGEND_GAP;
    }

  SheetFoot foot
    = { wrap (&beside, QUO_FONT_SMALL, size, footnote, FOOTNOTE_LINES_MAX), .zoom = zoom };
  gboolean is_narrow = beside.width < self->width / 4;

  foot.is_stacked
    = legend != NULL && g_strv_length (foot.lines) > (is_narrow ? 0 : BESIDE_LINES_MAX);
  if (foot.is_stacked)
    {
      g_strfreev (foot.lines);
      foot.lines = wrap (self, QUO_FONT_SMALL, size, footnote, FOOTNOTE_LINES_MAX);
    }
  foot.text = height_of (foot.lines, size);
  foot.height = foot.is_stacked ? foot.text + key : MAX (foot.text, key);
  return foot;
}

/* Returns the distance from the diagram to the bottom edge. @footnote and @legend may be NULL. */
double
quo_sheet_foot (const QuoSheet *self, const char *footnote, QuoScene *legend)
{
  SheetFoot foot = lay_out_foot (self, footnote, legend);

  g_strfreev (foot.lines);
  return self->gap * 0.6 + (foot.height > 0 ? foot.height + self->unit * BODY_GAP * 0.6 : 0);
}

/* Returns the bottom of the last line. */
static double
draw_lines (const QuoSheet *self,
            QuoScene *scene,
            QuoPen pen,
            char **lines,
            const char *text,
            double top)
{
  for (guint i = 0; lines[i] != NULL; i++)
    {
      /* The full text tells the author's ellipsis from one that shortens it. */
      pen.title = strstr (lines[i], "…") != NULL ? text : NULL;
      quo_wrap_line (scene, &pen, lines[i],
                     (QuoPoint){ (float) self->margin, (float) (top + pen.size) },
                     self->width - 2 * self->margin);
      top += pen.size * LINE_SPACING;
    }
  return top;
}

/* Draws the frame, and gives @scene the size of the sheet. It moves @legend to its place. */
void
quo_sheet_draw (const QuoSheet *self,
                QuoScene *scene,
                double height,
                const char *footnote,
                QuoScene *legend)
{
  SheetFoot foot = lay_out_foot (self, footnote, legend);
  g_auto (GStrv) lines = foot.lines;
  double top = height - self->gap * 0.6 - foot.height;
  QuoPen title
    = { .style = QUO_STYLE_TEXT_STRONG, .font = QUO_FONT_TITLE, .size = (float) self->title_size };
  QuoPen sentence = { .style = QUO_STYLE_TEXT_MUTED, .size = (float) (self->unit * SENTENCE_SIZE) };
  QuoPen small = { .style = QUO_STYLE_TEXT_MUTED,
                   .font = QUO_FONT_SMALL,
                   .size = (float) (self->unit * QUO_PICTURE_SMALL_TEXT) };
  QuoPen bugs = { .style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_STRONG, .size = small.size };

  quo_scene_set_layer (scene, QUO_LAYER_STILL);

  guint first = quo_scene_get_n_items (scene);
  double y = draw_lines (self, scene, title, self->title_lines, self->picture->title, self->gap);

  y = draw_lines (self, scene, sentence, self->sentence_lines, self->picture->subtitle,
                  y + 2 * self->unit);
  draw_lines (self, scene, bugs, self->bug_lines, NULL, y);
  draw_lines (self, scene, small, lines, footnote,
              top + (foot.height - foot.text) / (foot.is_stacked ? 1 : 2));
  if (legend != NULL)
    {
      double left = self->width - self->margin - foot.zoom * quo_scene_get_width (legend);
      double spare = foot.height - foot.zoom * quo_scene_get_height (legend);

      quo_scene_magnify (legend, foot.zoom);
      quo_scene_append (scene, legend, left, foot.is_stacked ? top : top + spare / 2);
    }
  quo_scene_set_landmark (scene, first, QUO_LANDMARK_FRAME);
  quo_scene_set_size (scene, self->width, height);
}
