/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The panels behind the lanes of a row, and their headings. */

#include "diagram/views/figure/layout.h"

#include "base/each.h"
#include "diagram/shared/hidden-boxes.h"
#include "diagram/shared/wrap.h"
#include "scene/words.h"

#include <math.h>

/* Left and right of a heading, and between two phases. */
#define INDENT 9.0
#define MARGIN 8.0
#define SEAM   3.0

#define COLUMN_MIN 72
#define COLUMN_MAX 700
#define LINES_MAX  1000

static double
line_height (const QuoFigureRow *self)
{
  return self->form.font == QUO_FONT_BODY ? 16.5 : QUO_FIGURE_LINE;
}

/* Each paragraph begins a line, unless they are more than the lines of the form. */
static char **
wrap_caption (const QuoFigureRow *self, guint beat, double width)
{
  g_autofree char *text = g_strdup (self->figure->captions->pdata[beat]);
  g_auto (GStrv) paragraphs = g_strsplit (text, "\n", -1);
  g_autoptr (GStrvBuilder) all = g_strv_builder_new ();
  QuoMetrics *metrics = self->figure->notation.metrics;

  if (g_strv_length (paragraphs) > self->form.n_lines)
    return quo_wrap_strictly (metrics, self->form.font, g_strdelimit (text, "\n", ' '), width,
                              LINES_MAX);
  for (guint i = 0; paragraphs[i] != NULL; i++)
    {
      g_auto (GStrv) lines
        = quo_wrap_strictly (metrics, self->form.font, paragraphs[i], width, LINES_MAX);

      g_strv_builder_addv (all, (const char **) lines);
    }
  return g_strv_builder_end (all);
}

/* Returns the width of the narrowest phase in which a caption takes @n_lines. */
double
quo_figure_caption_width (const QuoFigureRow *self, guint beat, guint n_lines)
{
  QuoFont font = self->form.font;
  gpointer key = GUINT_TO_POINTER ((beat * QUO_N_FONTS + font) * LINES_MAX + n_lines);
  guint width = GPOINTER_TO_UINT (g_hash_table_lookup (self->figure->widths, key));

  if (width > 0)
    return width + INDENT + MARGIN;

  QuoNotation notation = self->figure->notation;
  g_autofree char *text = g_strdup (self->figure->captions->pdata[beat]);

  notation.size = quo_metrics_get_size (notation.metrics, font);

  double length = quo_mark_text_size (&notation, font, g_strdelimit (text, "\n", ' ')).x + 1;
  double word = quo_mark_text_size (&notation, font, g_strdelimit (text, " ", '\n')).x + 1;
  double least = fmax (fmin (length, COLUMN_MIN), fmin (word, COLUMN_MAX / 3.0));

  for (width = (guint) CLAMP (1.05 * length / n_lines, least, COLUMN_MAX); width < COLUMN_MAX;
       width += 4 + width / 24)
    {
      g_auto (GStrv) lines = wrap_caption (self, beat, width);

      if (g_strv_length (lines) <= n_lines)
        break;
    }
  g_hash_table_insert (self->figure->widths, key, GUINT_TO_POINTER (width));
  return width + INDENT + MARGIN;
}

static double
column_width (const QuoFigureRow *self, const QuoFigurePhase *phase)
{
  return QUO_FIGURE_X (self, phase->end) - QUO_FIGURE_X (self, phase->start) - INDENT - MARGIN
         + 0.1;
}

/* Returns the number of lines of the highest heading. */
guint
quo_figure_count_caption_lines (const QuoFigureRow *self)
{
  guint n = 0;

  quo_each (const QuoFigurePhase, phase, self->phases)
    {
      g_auto (GStrv) lines = wrap_caption (self, phase->beat, column_width (self, phase));

      n = MAX (n, g_strv_length (lines));
    }
  return n;
}

double
quo_figure_captions_height (const QuoFigureRow *self)
{
  guint n = quo_figure_count_caption_lines (self);

  return n > 0 ? 11 + n * line_height (self) : 3;
}

/* Returns the room of a heading, also if @phase has none. */
QuoBox
quo_figure_heading_box (const QuoFigureRow *self, const QuoFigurePhase *phase)
{
  return quo_glyph_box (QUO_FIGURE_X (self, phase->start) + INDENT, 6, column_width (self, phase),
                        fmax (self->area.y - 9, line_height (self)));
}

/* Draws the panel from @left to @right, or only its part in @plate. */
static void
draw_panel (const QuoFigureRow *self,
            QuoScene *scene,
            const QuoBox *plate,
            double left,
            double right,
            gboolean is_wrong)
{
  QuoPen pen = { .style = is_wrong ? quo_figure_wrong_style (self->figure) : QUO_STYLE_HEAD,
                 .paint = QUO_PAINT_WASH,
                 .opacity = 0.5F };
  QuoBox box
    = quo_glyph_box (0, 0, self->size.x, self->size.y - quo_figure_axis_height (self->figure));

  box = plate != NULL ? *plate : box;
  left = fmax (left, box.x);
  right = fmin (right, box.x + box.width);
  if (left < right)
    quo_scene_add_rectangle (scene, &pen, left, box.y, right - left, box.height,
                             plate != NULL || (is_wrong && self->phases->len == 0) ? 0 : 7);
}

/* A row without phases is one panel, which is tinted behind an emphasised wrong result. */
static void
draw_panels (const QuoFigureRow *self, QuoScene *scene, const QuoBox *plate)
{
  if ((self->figure->hidden & QUO_HIDDEN_BOXES) != 0)
    return;
  quo_each (const QuoFigurePhase, phase, self->phases)
    draw_panel (self, scene, plate, QUO_FIGURE_X (self, phase->start),
                QUO_FIGURE_X (self, phase->end) - (phase->end < QUO_FIGURE_LAST (self) ? SEAM : 0),
                QUO_STORY_BEAT (self->figure->story, phase->beat)->is_wrong
                  && !quo_figure_withholds_end (self, phase->end));
  if (self->phases->len > 0)
    return;
  /* The window's background is grey already. */
  if (!self->figure->is_live)
    draw_panel (self, scene, plate, self->area.x, self->size.x, FALSE);
  quo_each (const QuoFigureBand, bar, self->bands)
    if (bar->mark.kind == QUO_LANE_WRONG && bar->mark.ink.is_strong
        && !quo_figure_withholds_end (self, bar->end))
      draw_panel (self, scene, plate, bar->box.x - SEAM, bar->box.x + bar->box.width + SEAM, TRUE);
}

/* Hides the lines in @box behind the colours of the panels. */
void
quo_figure_draw_plate (const QuoFigureRow *self, QuoScene *scene, QuoBox box)
{
  guint first = quo_scene_get_n_items (scene);

  quo_glyph_rectangle (scene, QUO_PEN (.style = QUO_STYLE_BACKGROUND, .paint = QUO_PAINT_WASH), box,
                       0);
  draw_panels (self, scene, &box);
  quo_scene_set_landmark (scene, first, QUO_LANDMARK_PLATE);
}

void
quo_figure_draw_phases (const QuoFigureRow *self, QuoScene *scene)
{
  draw_panels (self, scene, NULL);
  quo_each (const QuoFigurePhase, phase, self->phases)
    {
      gboolean is_wrong = QUO_STORY_BEAT (self->figure->story, phase->beat)->is_wrong;
      QuoPen pen = { .style = is_wrong ? quo_figure_wrong_style (self->figure) : QUO_STYLE_TEXT,
                     .font = self->form.font };
      g_auto (GStrv) lines = wrap_caption (self, phase->beat, column_width (self, phase));
      guint first = quo_scene_get_n_items (scene);

      for (guint i = 0; lines[i] != NULL; i++)
        quo_wrap_line (scene, &pen, lines[i],
                       quo_glyph_point (QUO_FIGURE_X (self, phase->start) + INDENT,
                                        19 + i * line_height (self)),
                       column_width (self, phase));
      quo_scene_set_landmark (scene, first, QUO_LANDMARK_HEADING);
    }
}
