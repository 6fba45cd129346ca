/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The list below an exported figure. It also has the marks that the figure cannot draw. */

#include "diagram/views/figure/what-if.h"

#include "base/each.h"
#include "base/sentences.h"
#include "diagram/shared/glyphs.h"
#include "diagram/shared/wrap.h"

#include <math.h>

#define LINE   16.0
#define GAP    6.0
#define INDENT (QUO_WHAT_IF_BADGE + 2 * GAP)

/* The titles take at most this share of the width. */
#define TITLE_SHARE 0.3

/* @y and the result are baselines. */
static double
draw_text (QuoScene *scene,
           const QuoPen *pen,
           const char *text,
           double left,
           double right,
           double y)
{
  return quo_wrap_draw (scene, pen, text,
                        quo_glyph_box (left, y, fmax (right - left, INDENT), LINE), G_MAXUINT);
}

static char *
join_small_print (const QuoWhatIfRow *row)
{
  const char *const sentences[]
    = { row->marks->caveat, row->marks->extent, row->other_nodes, row->others };
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < G_N_ELEMENTS (sentences); i++)
    quo_sentences_append (text, sentences[i]);
  return g_string_free (text, FALSE);
}

/* The title has a column of its own, so that a reader can scan the harms. */
static double
draw_rows (const QuoWhatIf *result, QuoScene *scene, double width, double y)
{
  double column = 0;

  quo_each (const QuoWhatIfRow, row, result->rows)
    column = fmax (column,
                   INDENT + quo_glyph_width (scene, QUO_FONT_STRONG, row->marks->harm.title) + GAP);
  column = fmin (column, TITLE_SHARE * width);
  quo_each (const QuoWhatIfRow, row, result->rows)
    {
      const QuoWhatIfMark *mark = row->marks;
      g_autofree char *more = join_small_print (row);

      quo_what_if_draw_badge (scene, mark, quo_glyph_point ((INDENT - GAP) / 2, y - LINE / 4), 1);

      double below_title
        = draw_text (scene, QUO_PEN (.style = QUO_STYLE_TEXT_STRONG, .font = QUO_FONT_STRONG),
                     mark->harm.title, INDENT, column, y);

      y = draw_text (scene, QUO_PEN (.style = QUO_STYLE_TEXT), mark->lead->condition,
                     column + 2 * GAP, width, y);
      if (*more != '\0')
        y = draw_text (scene, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL), more,
                       column + 2 * GAP, width, y);
      y = fmax (y, below_title) + GAP;
    }
  return y;
}

/* Returns a scene of @width, which is as high as the list needs. */
QuoScene *
quo_what_if_draw_list (const QuoWhatIf *result, QuoMetrics *metrics, double width)
{
  QuoScene *scene = quo_scene_new (metrics);
  double y = 2 * GAP + LINE;

  quo_scene_add_line (scene, QUO_PEN (.style = QUO_STYLE_AXIS), 0, GAP, width, GAP);
  y = draw_text (scene,
                 QUO_PEN (.style = QUO_STYLE_TEXT, .tint = QUO_WHAT_IF_TINT,
                          .font = QUO_FONT_STRONG),
                 result->heading, 0, width, y);
  y = draw_rows (result, scene, width, y + GAP);
  quo_each_pointer (const char, sentence, result->conclusions)
    y = draw_text (scene, QUO_PEN (.style = QUO_STYLE_TEXT), sentence, 0, width, y) + GAP;
  if (result->coverage != NULL)
    y = draw_text (scene, QUO_PEN (.style = QUO_STYLE_TEXT), result->coverage, 0, width, y) + GAP;
  /* A picture cannot unfold its small print, so it only says what was tried. */
  if (result->footnotes->len > 0)
    y = draw_text (scene, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL),
                   result->footnotes->pdata[0], 0, width, y);
  quo_scene_set_size (scene, width, y - LINE + GAP);
  return scene;
}
