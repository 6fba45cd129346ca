/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The figures below the charts, and the textbook's words beside them. */

#include "diagram/views/cost/cost-private.h"

#include "base/gettext.h"
#include "diagram/shared/wrap.h"
#include "scene/words.h"

#include <math.h>

#define ROW_HEIGHT  27
#define MARGIN_LINE 11 /* below a figure, for its interval */
#define LINE_HEIGHT 16
#define WHY_LINES_MIN 1
#define WHY_LINES_MAX 8
#define USES_LINES    3
#define LABEL_WIDTH   (QUO_COST_LABELS - 12)
#define SHRINK_MIN    0.75 /* of the size of a font */

/* One figure, or two with a dot between them. */
static char *
cell (QuoSpectrum *spectrum,
      QuoPattern   pattern,
      QuoCost      first,
      QuoCost      second)
{
  g_autofree char *one = quo_cost_format (first, quo_spectrum_get (spectrum, pattern, first, NULL));
  g_autofree char *other = quo_cost_format (second,
                                            quo_spectrum_get (spectrum, pattern, second, NULL));

  return first == second ? g_steal_pointer (&one)
                         : g_strdup_printf ("%s · %s", one, other);
}

/* Describes one or two figures, as in "Read, median: 159 ms ± 2 ms". */
static char *
say_intervals (QuoSpectrum *spectrum,
               QuoPattern   pattern,
               QuoCost      first,
               QuoCost      second)
{
  g_autofree char *one = quo_spectrum_figure (spectrum, pattern, first);
  g_autofree char *other = quo_spectrum_figure (spectrum, pattern, second);

  return first == second
         ? g_strdup_printf ("%s: %s", _(quo_cost_spec (first)->title), one)
         : g_strdup_printf ("%s: %s\n%s: %s", _(quo_cost_spec (first)->title), one,
                            _(quo_cost_spec (second)->title), other);
}

/* Translations are longer than English. A text that is wider than @width px is drawn smaller,
 * and shortened if that is not enough. Returns the width that it takes. */
static double
draw_within (const QuoCostFrame *frame,
             const QuoPen       *pen,
             double              x,
             double              y,
             const char         *text,
             double              width)
{
  QuoMetrics *metrics = quo_scene_get_metrics (frame->scene);
  double needed = quo_metrics_get_width (metrics, pen->font, 0, text);
  g_autofree char *shown = NULL;
  QuoPen fitted = *pen;

  if (needed > width)
    {
      fitted.size = floor (quo_metrics_get_size (metrics, pen->font)
                           * MAX (SHRINK_MIN, width / needed));
      fitted.title = text;
    }
  shown = quo_metrics_fit (metrics, pen->font, fitted.size, text, width);
  quo_scene_add_text (frame->scene, &fitted, x, y, shown);

  return MIN (needed, width);
}

/* The remark stands beside the title, or below it where both do not fit. */
static void
draw_row (const QuoCostFrame *frame,
          double              y,
          const char         *title,
          const char         *remark)
{
  quo_scene_add_line (frame->scene, QUO_PEN (.style = QUO_STYLE_GRID), QUO_COST_MARGIN,
                      y - 19, quo_cost_column_x (frame, QUO_N_PATTERNS) - QUO_COST_SPACE, y - 19);

  double taken = draw_within (frame,
                              QUO_PEN (.style = QUO_STYLE_TEXT_STRONG, .font = QUO_FONT_STRONG),
                              QUO_COST_MARGIN, y, title, LABEL_WIDTH);

  if (remark == NULL)
    return;
  taken += quo_metrics_get_width (quo_scene_get_metrics (frame->scene), QUO_FONT_SMALL, 0, remark);
  draw_within (frame,
               QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL,
                        .align = QUO_ALIGN_END),
               QUO_COST_MARGIN + LABEL_WIDTH, taken + 6 > LABEL_WIDTH ? y + 14 : y, remark,
               LABEL_WIDTH);
}

/* Half of the 95 % confidence interval of each figure, unless all seeds gave the same. */
static void
draw_margins (const QuoCostFrame *frame,
              QuoPattern          pattern,
              QuoCost             first,
              QuoCost             second,
              double              y)
{
  const QuoCost costs[] = { first, second };
  g_autoptr (GString) text = g_string_new ("± ");
  gboolean has_any = FALSE;

  for (guint i = 0; i < (first == second ? 1 : 2); i++)
    {
      g_autofree char *half = NULL;
      double margin = NAN;

      quo_spectrum_get (frame->spectrum, pattern, costs[i], &margin);
      half = quo_cost_format (costs[i], margin);
      g_string_append_printf (text, "%s%s", i > 0 ? " · " : "", half);
      has_any |= margin > 0;
    }
  if (has_any)
    quo_scene_add_text (frame->scene,
                        QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL),
                        quo_cost_column_x (frame, pattern), y, text->str);
}

static double
draw_figures (const QuoCostFrame *frame,
              double              y)
{
  static const struct
  {
    const char *title, *remark;
    QuoCost     first, second;
  } rows[] = {
    { N_("Read"), N_("median · p99"), QUO_COST_READ, QUO_COST_READ_99 },
    { N_("Write"), N_("median · p99"), QUO_COST_WRITE, QUO_COST_WRITE_99 },
    { N_("Availability"), N_("node down · partition"), QUO_COST_NODE_DOWN, QUO_COST_CUT },
    { N_("Minority side"), N_("reads · writes"), QUO_COST_SMALL_READS,
      QUO_COST_SMALL_WRITES },
    { N_("Stale reads"), N_("fraction · max. age"), QUO_COST_OLD, QUO_COST_AGE },
    { N_("Missed writes"), N_("maximum"), QUO_COST_VERSIONS, QUO_COST_VERSIONS },
    { N_("Per operation"), N_("messages · bytes"), QUO_COST_MESSAGES, QUO_COST_BYTES },
  };

  draw_row (frame, y, _("Guarantee"), NULL);
  for (guint p = 0; p < QUO_N_PATTERNS; p++)
    draw_within (frame, QUO_PEN (.style = QUO_STYLE_TEXT), quo_cost_column_x (frame, p), y,
                 _(quo_pattern_spec ((QuoPattern) p)->promise), frame->column + 6);
  y += ROW_HEIGHT;
  for (guint r = 0; r < G_N_ELEMENTS (rows); r++, y += ROW_HEIGHT + MARGIN_LINE)
    {
      draw_row (frame, y, _(rows[r].title), _(rows[r].remark));
      for (guint p = 0; p < QUO_N_PATTERNS; p++)
        {
          g_autofree char *text = cell (frame->spectrum, (QuoPattern) p, rows[r].first,
                                        rows[r].second);
          g_autofree char *sure = say_intervals (frame->spectrum, (QuoPattern) p,
                                                 rows[r].first, rows[r].second);

          quo_scene_add_text (frame->scene,
                              QUO_PEN (.style = QUO_STYLE_TEXT, .title = sure,
                                       .id = QUO_COST_FIGURE_ID (p, r)),
                              quo_cost_column_x (frame, p), y, text);
          draw_margins (frame, (QuoPattern) p, rows[r].first, rows[r].second, y + 14);
        }
    }

  return y;
}

static double
draw_violations (const QuoCostFrame *frame,
                 double              y)
{
  for (guint m = 0; m < QUO_SPECTRUM_N_MODELS; m++, y += ROW_HEIGHT + MARGIN_LINE)
    {
      draw_row (frame, y, _(quo_model_spec (quo_spectrum_models[m])->title), _("runs"));
      for (guint p = 0; p < QUO_N_PATTERNS; p++)
        {
          g_autofree char *text = quo_spectrum_violations (frame->spectrum, (QuoPattern) p, m);
          gboolean is_violated = quo_spectrum_n_violated (frame->spectrum, (QuoPattern) p, m) > 0;
          QuoBox first = { quo_cost_column_x (frame, p), y, frame->column + 6, 14 };

          quo_wrap_draw (frame->scene,
                         QUO_PEN (.style = is_violated ? QUO_STYLE_BAD : QUO_STYLE_TEXT), text,
                         first, 2);
        }
    }

  return y;
}

static char **
wrap (const QuoCostFrame *frame,
      const char         *text,
      guint              *ret_n)
{
  return quo_wrap_text (quo_scene_get_metrics (frame->scene), QUO_FONT_SMALL, text,
                        frame->column - 20, WHY_LINES_MAX, ret_n);
}

static void
draw_word (const QuoCostFrame *frame,
           QuoPattern          pattern,
           QuoTextbook         column,
           double              y)
{
  static const struct { const char *sign; QuoStyle style; } signs[] = {
    { "✓", QUO_STYLE_GOOD }, { "≠", QUO_STYLE_WARN }, { "?", QUO_STYLE_TEXT_MUTED }
  };
  double x = quo_cost_column_x (frame, pattern);
  const char *why;
  QuoMatch match = quo_spectrum_textbook (frame->spectrum, pattern, column, &why);
  g_auto (GStrv) lines = NULL;
  guint n;

  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = signs[match].style, .font = QUO_FONT_STRONG), x, y,
                      signs[match].sign);
  draw_within (frame, QUO_PEN (.style = QUO_STYLE_TEXT_STRONG, .font = QUO_FONT_STRONG),
               x + 18, y, _(quo_pattern_spec (pattern)->textbook[column]), frame->column - 12);
  if (why == NULL)
    return;
  lines = wrap (frame, _(why), &n);
  for (guint i = 0; i < n; i++)
    quo_scene_add_text (frame->scene,
                        QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL),
                        x + 18, y + (i + 1) * LINE_HEIGHT, lines[i]);
}

/* As many lines as the longest reason needs: columns are narrow in a small window. */
static double
word_height (const QuoCostFrame *frame,
             QuoTextbook         column)
{
  guint n_most = WHY_LINES_MIN;

  for (guint p = 0; p < QUO_N_PATTERNS; p++)
    {
      const char *why = NULL;
      g_auto (GStrv) lines = NULL;
      guint n = 0;

      if (quo_spectrum_problem (frame->spectrum, (QuoPattern) p) == NULL)
        quo_spectrum_textbook (frame->spectrum, (QuoPattern) p, column, &why);
      if (why != NULL)
        lines = wrap (frame, _(why), &n);
      n_most = MAX (n_most, n);
    }

  return LINE_HEIGHT * (n_most + 1) + 8;
}

static void
draw_uses (const QuoCostFrame *frame,
           QuoPattern          pattern,
           double              y)
{
  QuoBox first = { quo_cost_column_x (frame, pattern), y, frame->column - 4, LINE_HEIGHT };

  quo_wrap_draw (frame->scene, QUO_PEN (.style = QUO_STYLE_TEXT, .font = QUO_FONT_SMALL),
                 _(quo_pattern_spec (pattern)->uses), first, USES_LINES);
}

static double
draw_textbook (const QuoCostFrame *frame,
               double              y)
{
  static const char * const columns[] = {
    N_("latency"), N_("availability"), N_("partition tolerance")
  };
  double uses = LINE_HEIGHT * USES_LINES + 8;
  double height = uses;

  for (guint t = 0; t < QUO_N_TEXTBOOK; t++)
    height += word_height (frame, (QuoTextbook) t);

  quo_scene_add_rectangle (frame->scene, QUO_PEN (.style = QUO_STYLE_HEAD),
                           QUO_COST_MARGIN - 10, y - 22,
                           quo_cost_column_x (frame, QUO_N_PATTERNS) - QUO_COST_MARGIN + 10,
                           height + 8, 8);
  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_TEXT_STRONG, .font = QUO_FONT_STRONG),
                      QUO_COST_MARGIN, y, _("Rule of thumb"));
  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL),
                      QUO_COST_MARGIN, y + 18, _("compared with measurements"));
  for (guint t = 0; t < QUO_N_TEXTBOOK; y += word_height (frame, (QuoTextbook) t++))
    {
      quo_scene_add_text (frame->scene,
                          QUO_PEN (.style = QUO_STYLE_TEXT, .align = QUO_ALIGN_END),
                          quo_cost_column_x (frame, 0) - 12, y, _(columns[t]));
      for (guint p = 0; p < QUO_N_PATTERNS; p++)
        if (quo_spectrum_problem (frame->spectrum, (QuoPattern) p) == NULL)
          draw_word (frame, (QuoPattern) p, (QuoTextbook) t, y);
    }
  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_TEXT, .align = QUO_ALIGN_END),
                      quo_cost_column_x (frame, 0) - 12, y, _("use cases"));
  for (guint p = 0; p < QUO_N_PATTERNS; p++)
    draw_uses (frame, (QuoPattern) p, y);

  return y + uses;
}

/* Draws the pattern's name, and below it its protocol or the reason why it cannot run. */
static void
draw_head (const QuoCostFrame *frame,
           QuoPattern          pattern,
           double              y)
{
  const char *problem = quo_spectrum_problem (frame->spectrum, pattern);
  QuoScenario *scenario = quo_spectrum_scenario (frame->spectrum, pattern);
  QuoMetrics *metrics = quo_scene_get_metrics (frame->scene);
  g_autofree char *text = quo_metrics_fit (
    metrics, QUO_FONT_SMALL, 0,
    problem != NULL ? problem : _(quo_scenario_protocol (scenario)->declaration.title),
    frame->column);

  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_TEXT_STRONG, .font = QUO_FONT_TITLE),
                      quo_cost_column_x (frame, pattern), y,
                      _(quo_pattern_spec (pattern)->title));
  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = problem != NULL ? QUO_STYLE_BAD
                                                        : QUO_STYLE_TEXT_MUTED,
                               .font = QUO_FONT_SMALL, .title = problem),
                      quo_cost_column_x (frame, pattern), y + 18, text);
}

/* As text the picture is a table with tabs, which a spreadsheet takes. */
static void
say_table (const QuoCostFrame *frame)
{
  g_autoptr(GString) line = g_string_new (NULL);

  for (QuoPattern p = 0; p < QUO_N_PATTERNS; p++)
    g_string_append_printf (line, "\t%s", _(quo_pattern_spec (p)->title));
  quo_scene_say (frame->scene, line->str);
  for (guint m = 0; m < QUO_SPECTRUM_N_MODELS; m++)
    {
      g_string_assign (line, _(quo_model_spec (quo_spectrum_models[m])->title));
      for (QuoPattern p = 0; p < QUO_N_PATTERNS; p++)
        {
          g_autofree char *text = quo_spectrum_violations (frame->spectrum, p, m);

          g_string_append_printf (line, "\t%s", text);
        }
      quo_scene_say (frame->scene, line->str);
    }
  for (QuoCost cost = 0; cost < QUO_N_COSTS; cost++)
    {
      g_string_assign (line, _(quo_cost_spec (cost)->title));
      for (QuoPattern p = 0; p < QUO_N_PATTERNS; p++)
        {
          g_autofree char *figure = quo_spectrum_figure (frame->spectrum, p, cost);

          g_string_append_printf (line, "\t%s", figure);
        }
      quo_scene_say (frame->scene, line->str);
    }
}

/* The columns share what the labels leave. */
static double
column_width (double width)
{
  return (width - 2 * QUO_COST_MARGIN - QUO_COST_LABELS + QUO_COST_SPACE) / QUO_N_PATTERNS
         - QUO_COST_SPACE;
}

/**
 * quo_cost_column:
 * @width: of the picture
 * @nth: a pattern
 * @ret_width: (out): of its column
 *
 * Returns: where the column begins
 */
double
quo_cost_column (double  width,
                 guint   nth,
                 double *ret_width)
{
  QuoCostFrame frame = { .column = column_width (width) };

  *ret_width = frame.column;

  return quo_cost_column_x (&frame, nth);
}

/* Wraps the description at spaces. Returns the baseline of the next line. */
static double
draw_workload (const QuoCostFrame *frame,
               double              y,
               double              width)
{
  QuoMetrics *metrics = quo_scene_get_metrics (frame->scene);
  g_auto (GStrv) words = g_strsplit (quo_spectrum_workload (frame->spectrum), " ", -1);

  for (guint i = 0; words[i] != NULL; y += 15)
    {
      g_autoptr (GString) line = g_string_new (words[i++]);

      for (; words[i] != NULL; i++)
        {
          g_autofree char *longer = g_strconcat (line->str, " ", words[i], NULL);

          if (quo_metrics_get_width (metrics, QUO_FONT_SMALL, 0, longer) > width)
            break;
          g_string_assign (line, longer);
        }
      draw_within (frame, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL),
                   QUO_COST_MARGIN, y, line->str, width);
    }

  return y;
}

/**
 * quo_cost_draw:
 * @spectrum: measured, at least one seed
 * @width: px, not less than %QUO_COST_WIDTH_MIN
 * @has_heads: whether the patterns' names stand above their columns
 * @scene: is filled
 *
 * Draws the charts of the first seed, and the figures of all of them.
 */
void
quo_cost_draw (QuoSpectrum *spectrum,
               double       width,
               gboolean     has_heads,
               QuoScene    *scene)
{
  QuoCostFrame frame = { spectrum, scene, column_width (width) };
  g_autofree char *sentence = quo_spectrum_sentence (spectrum);
  double y = has_heads ? 34 : -20;

  g_return_if_fail (width >= QUO_COST_WIDTH_MIN);

  quo_scene_clear (scene);
  quo_scene_set_title (scene, _("What consistency costs"));
  if (sentence != NULL)
    {
      draw_within (&frame, QUO_PEN (.style = QUO_STYLE_TEXT_STRONG, .font = QUO_FONT_STRONG),
                   QUO_COST_MARGIN, 24, sentence, width - 2 * QUO_COST_MARGIN);
      y += has_heads ? 30 : 44;
    }
  if (has_heads)
    {
      quo_scene_add_text (scene,
                          QUO_PEN (.style = QUO_STYLE_TEXT_STRONG, .font = QUO_FONT_TITLE),
                          QUO_COST_MARGIN, y, _("Costs"));
      quo_scene_add_printf (scene,
                            QUO_PEN (.style = QUO_STYLE_TEXT_MUTED,
                                     .font = QUO_FONT_SMALL),
                            QUO_COST_MARGIN, y + 18,
                            ngettext ("one workload, %u seed",
                                      "one workload, %u seeds",
                                      quo_spectrum_n_seeds (spectrum)),
                            quo_spectrum_n_seeds (spectrum));
      for (guint p = 0; p < QUO_N_PATTERNS; p++)
        draw_head (&frame, (QuoPattern) p, y);
    }
  y = quo_cost_draw_charts (&frame, y + 34);
  y = draw_figures (&frame, y + 26);
  y = draw_violations (&frame, y);
  y = draw_textbook (&frame, y + 18);
  y = draw_workload (&frame, y + 10, width - 2 * QUO_COST_MARGIN);
  say_table (&frame);
  if (sentence != NULL)
    quo_scene_say (scene, sentence);
  quo_scene_say (scene, quo_spectrum_workload (spectrum));
  quo_scene_set_size (scene, width, y + 10);
}
