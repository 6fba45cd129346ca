/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/views/cost/cost-private.h"

#include "base/gettext.h"
#include "diagram/shared/axis/axis.h"

#include <math.h>

/* Times to answer, on a logarithmic scale. */
#define FASTEST (0.5 * QUO_MILLISECOND)
#define SLOWEST (10.0 * QUO_SECOND)

#define PANEL_GAP 14
#define LATENCY_HEIGHT 150
#define AGE_HEIGHT 84
#define SIDE_HEIGHT 46

typedef struct
{
  QuoCostFrame frame;
  QuoTime      end;    /* of the time axis, the same for all */
  double       oldest; /* ns, the same for all */
} Charts;

static double
x_of (const Charts *charts,
      double        left,
      QuoTime       time)
{
  return left + 6 + (charts->frame.column - 12) * MIN (1, (double) time / (double) charts->end);
}

static double
latency_y (double top,
           double latency)
{
  double share = log (CLAMP (latency, FASTEST, SLOWEST) / FASTEST)
                 / log (SLOWEST / FASTEST);

  return top + LATENCY_HEIGHT - 6 - share * (LATENCY_HEIGHT - 12);
}

/* The panel, with the cut as a band behind everything. */
static void
draw_panel (const Charts *charts,
            QuoPattern    pattern,
            double        top,
            double        height)
{
  double left = quo_cost_column_x (&charts->frame, pattern);
  QuoTime from, to;

  quo_scene_add_rectangle (charts->frame.scene, QUO_PEN (.style = QUO_STYLE_PANEL), left,
                           top, charts->frame.column, height, 6);
  if (quo_spectrum_cut (charts->frame.spectrum, pattern, &from, &to))
    quo_scene_add_rectangle (charts->frame.scene,
                             QUO_PEN (.style = QUO_STYLE_GRID, .paint = QUO_PAINT_FILL,
                                      .opacity = 0.35f, .title = _("partition")),
                             x_of (charts, left, from), top + 1,
                             x_of (charts, left, to) - x_of (charts, left, from),
                             height - 2, 0);
}

static void
draw_answers (const Charts *charts,
              QuoPattern    pattern,
              double        top,
              gboolean      is_write)
{
  double left = quo_cost_column_x (&charts->frame, pattern);
  guint n;
  const QuoSpectrumMark *marks = quo_spectrum_marks (charts->frame.spectrum, pattern, &n);

  for (guint i = 0; i < n && marks[i].at <= charts->end; i++)
    {
      g_autofree char *latency = NULL;
      g_autofree char *title = NULL;

      if (marks[i].latency < 0 || marks[i].is_write != is_write)
        continue;
      latency = quo_time_format_short (marks[i].latency, 3);
      title = g_strdup_printf ("%s, %s", is_write ? C_("operation", "write")
                                                  : C_("operation", "read"), latency);

      QuoPen pen = { .style = is_write ? QUO_STYLE_WARN : QUO_STYLE_ACCENT,
                     .paint = is_write ? QUO_PAINT_FILL : QUO_PAINT_STROKE,
                     .id = QUO_COST_MARK_ID (pattern, i), .title = title };
      double x = x_of (charts, left, marks[i].at), y = latency_y (top, (double) marks[i].latency);

      /* The painter copies small ellipses from a sprite, which is many times faster. */
      if (is_write)
        quo_scene_add_mark (charts->frame.scene, &pen, QUO_MARK_TRIANGLE, x, y, 5, 0);
      else
        quo_scene_add_ellipse (charts->frame.scene, &pen, x, y, 2.5, 2.5);
    }
}

static void
draw_latencies (const Charts *charts,
                QuoPattern    pattern,
                double        top)
{
  double left = quo_cost_column_x (&charts->frame, pattern);
  QuoTime from, to;

  draw_panel (charts, pattern, top, LATENCY_HEIGHT);
  for (double tick = QUO_MILLISECOND; tick < SLOWEST; tick *= 10)
    quo_scene_add_line (charts->frame.scene, QUO_PEN (.style = QUO_STYLE_GRID), left + 1,
                        latency_y (top, tick), left + charts->frame.column - 1,
                        latency_y (top, tick));
  if (quo_spectrum_cut (charts->frame.spectrum, pattern, &from, &to))
    quo_scene_add_text (charts->frame.scene,
                        QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL,
                                 .align = QUO_ALIGN_MIDDLE),
                        (x_of (charts, left, from) + x_of (charts, left, to)) / 2,
                        top + 14, _("partition"));
  /* Writes are fewer and come on top. */
  draw_answers (charts, pattern, top, FALSE);
  draw_answers (charts, pattern, top, TRUE);
}

static void
draw_ages (const Charts *charts,
           QuoPattern    pattern,
           double        top)
{
  double left = quo_cost_column_x (&charts->frame, pattern);
  double bottom = top + AGE_HEIGHT - 4;
  const QuoSpectrumMark *marks;
  gboolean has_old = FALSE, has_reads = FALSE;
  guint n;

  draw_panel (charts, pattern, top, AGE_HEIGHT);
  marks = quo_spectrum_marks (charts->frame.spectrum, pattern, &n);
  for (guint i = 0; i < n && marks[i].at <= charts->end; i++)
    if (marks[i].age > 0)
      {
        double x = x_of (charts, left, marks[i].at);
        double height = MAX (2, (AGE_HEIGHT - 10) * (double) marks[i].age / charts->oldest);
        g_autofree char *age = quo_time_format_short (marks[i].age, 3);
        g_autofree char *title = g_strdup_printf (_("%s stale"), age);

        quo_scene_add_line (charts->frame.scene,
                            QUO_PEN (.style = QUO_STYLE_BAD,
                                     .id = QUO_COST_MARK_ID (pattern, i), .title = title),
                            x, bottom, x, bottom - height);
        has_old = TRUE;
      }
  for (guint i = 0; i < n; i++)
    has_reads |= !marks[i].is_write && marks[i].latency >= 0;
  if (!has_old && has_reads)
    quo_scene_add_text (charts->frame.scene,
                        QUO_PEN (.style = QUO_STYLE_GOOD, .font = QUO_FONT_STRONG,
                                 .align = QUO_ALIGN_MIDDLE),
                        left + charts->frame.column / 2, top + AGE_HEIGHT / 2 + 5,
                        C_("stale reads", "none"));
}

/* Draws one bar for the minority side during the partition. The bar is dashed if any request
 * failed, and crossed out if all did. */
static void
draw_side (const Charts *charts,
           QuoPattern    pattern,
           double        top,
           QuoCost       cost,
           double        y)
{
  double left = quo_cost_column_x (&charts->frame, pattern);
  double share = quo_spectrum_get (charts->frame.spectrum, pattern, cost, NULL);
  double x;
  g_autofree char *figure = quo_cost_format (cost, share);
  g_autofree char *title = g_strdup_printf (_("%s succeeded during the partition"), figure);
  QuoTime from, to;

  if (isnan (share) || !quo_spectrum_cut (charts->frame.spectrum, pattern, &from, &to))
    return;
  x = x_of (charts, left, from);
  if (share >= 1)
    {
      quo_scene_add_rectangle (charts->frame.scene,
                               QUO_PEN (.style = QUO_STYLE_GOOD, .paint = QUO_PAINT_FILL,
                                        .opacity = 0.5f, .title = title),
                               x, top + y, x_of (charts, left, to) - x, 12, 2);
      return;
    }
  quo_scene_add_rectangle (charts->frame.scene,
                           QUO_PEN (.style = QUO_STYLE_BAD, .paint = QUO_PAINT_SOFT,
                                    .dash = QUO_DASH_DASHED, .title = title),
                           x, top + y, x_of (charts, left, to) - x, 12, 0);
  if (share > 0)
    return;
  quo_scene_add_mark (charts->frame.scene, QUO_PEN (.style = QUO_STYLE_BAD),
                      QUO_MARK_CROSS, (x + x_of (charts, left, to)) / 2, top + y + 6, 7, 0);
}

static void
draw_time_axis (const Charts *charts,
                QuoPattern    pattern,
                double        y)
{
  double left = quo_cost_column_x (&charts->frame, pattern);
  QuoTime step = quo_axis_step ((double) charts->end / charts->frame.column, 44);

  for (QuoTime tick = 0; tick <= charts->end; tick += step)
    {
      double x = x_of (charts, left, tick);
      char text[QUO_AXIS_TEXT];

      quo_axis_format (tick, step, charts->end, text);
      quo_scene_add_text (charts->frame.scene,
                          QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL,
                                   .align = tick == 0 ? QUO_ALIGN_START
                                                      : QUO_ALIGN_MIDDLE),
                          x, y, text);
    }
}

static void
label (const Charts *charts,
       double        y,
       const char   *text,
       const char   *remark)
{
  quo_scene_add_text (charts->frame.scene,
                      QUO_PEN (.style = QUO_STYLE_TEXT_STRONG, .font = QUO_FONT_STRONG),
                      QUO_COST_MARGIN, y, text);
  if (remark != NULL)
    quo_scene_add_text (charts->frame.scene,
                        QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL),
                        QUO_COST_MARGIN, y + 18, remark);
}

static void
draw_legend (const Charts *charts,
             double        top)
{
  QuoScene *scene = charts->frame.scene;

  quo_scene_add_mark (scene, QUO_PEN (.style = QUO_STYLE_ACCENT), QUO_MARK_RING,
                      QUO_COST_MARGIN + 6, top + 40, 7, 0);
  quo_scene_add_text (scene, QUO_PEN (.style = QUO_STYLE_TEXT), QUO_COST_MARGIN + 18,
                      top + 45, C_("operation", "read"));
  quo_scene_add_mark (scene, QUO_PEN (.style = QUO_STYLE_WARN), QUO_MARK_TRIANGLE,
                      QUO_COST_MARGIN + 6, top + 60, 7, 0);
  quo_scene_add_text (scene, QUO_PEN (.style = QUO_STYLE_TEXT), QUO_COST_MARGIN + 18,
                      top + 65, C_("operation", "write"));
  for (double tick = QUO_MILLISECOND; tick < SLOWEST; tick *= 10)
    {
      g_autofree char *text = quo_time_format_short ((QuoTime) tick, 2);

      quo_scene_add_text (scene,
                          QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL,
                                   .align = QUO_ALIGN_END),
                          quo_cost_column_x (&charts->frame, 0) - 8,
                          latency_y (top, tick) + 4, text);
    }
}

/* The time axis ends with the workload. The final reads, which check that the replicas
 * agree, would only squeeze the rest. */
static void
measure_charts (Charts *charts)
{
  QuoTime last = 0, last_write = 0;

  for (guint pass = 0; pass < 2; pass++)
    {
      for (guint p = 0; p < QUO_N_PATTERNS; p++)
        {
          guint n;
          const QuoSpectrumMark *marks = quo_spectrum_marks (charts->frame.spectrum,
                                                             (QuoPattern) p, &n);
          QuoScenario *scenario = quo_spectrum_scenario (charts->frame.spectrum,
                                                         (QuoPattern) p);
          gboolean has_ending = n > 0 && quo_scenario_n_values (scenario, "/ending") > 0;

          for (guint i = 0; i < n; i++)
            {
              last = MAX (last, marks[i].at);
              if (marks[i].is_write && has_ending)
                last_write = MAX (last_write, marks[i].at);
              if (pass == 1 && marks[i].at <= charts->end)
                charts->oldest = MAX (charts->oldest, (double) marks[i].age);
            }
        }
      charts->end = MAX (QUO_SECOND, last_write > 0 ? last_write : last);
    }
}

/**
 * quo_cost_draw_charts:
 * @frame: where to draw
 * @top: y of the first chart
 *
 * Returns: y below the last one
 */
double
quo_cost_draw_charts (const QuoCostFrame *frame,
                      double              top)
{
  Charts charts = { .frame = *frame };
  double ages = top + LATENCY_HEIGHT + PANEL_GAP;
  double side = ages + AGE_HEIGHT + PANEL_GAP;
  g_autofree char *oldest = NULL;

  charts.oldest = QUO_MILLISECOND;
  measure_charts (&charts);
  oldest = quo_time_format_short ((QuoTime) charts.oldest, 2);
  label (&charts, top + 18, _("Latency, first seed"), NULL);
  draw_legend (&charts, top);
  label (&charts, ages + 18, _("Staleness"), _("stale reads, first seed only"));
  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL,
                               .align = QUO_ALIGN_END),
                      quo_cost_column_x (frame, 0) - 8, ages + 12, oldest);
  label (&charts, side + 18, _("Minority side"), _("top: reads, bottom: writes"));
  for (guint p = 0; p < QUO_N_PATTERNS; p++)
    {
      draw_latencies (&charts, (QuoPattern) p, top);
      draw_ages (&charts, (QuoPattern) p, ages);
      draw_panel (&charts, (QuoPattern) p, side, SIDE_HEIGHT);
      draw_side (&charts, (QuoPattern) p, side, QUO_COST_SMALL_READS, 8);
      draw_side (&charts, (QuoPattern) p, side, QUO_COST_SMALL_WRITES, 26);
      draw_time_axis (&charts, (QuoPattern) p, side + SIDE_HEIGHT + 16);
    }

  return side + SIDE_HEIGHT + 26;
}
