/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/views/figure/overview.h"

#include "answer/observe/kinds.h"
#include "base/each.h"
#include "base/gettext.h"
#include "run/service.h"
#include "trace/scan.h"

/* Time is divided into this many columns, which bounds the number of marks. */
#define N_COLUMNS 400

#define STRIP_HEIGHT 14.0
#define SWATCH_WIDTH 14.0
#define GAP          8.0

typedef enum
{
  OVERVIEW_FAULT,
  OVERVIEW_FAILED,
  OVERVIEW_WRONG,
  OVERVIEW_DRAWN,
  N_OVERVIEW_MARKS
} OverviewMark;

/* The marks differ in place and height, and not only in colour. */
static const struct
{
  const char *name;
  QuoStyle style;
  float opacity;
  double top, height, swatch;
} looks[] = {
  [OVERVIEW_FAULT]
  = { NC_ ("overview", "fault"), QUO_STYLE_WARN, 0.3F, 0, STRIP_HEIGHT, SWATCH_WIDTH },
  [OVERVIEW_FAILED] = { NC_ ("overview", "operation not served"), QUO_STYLE_TEXT, 1,
                        STRIP_HEIGHT / 2, STRIP_HEIGHT / 2, 2.5 },
  [OVERVIEW_WRONG]
  = { NC_ ("overview", "wrong result or lost write"), QUO_STYLE_BAD, 1, 0, STRIP_HEIGHT, 2.5 },
  [OVERVIEW_DRAWN] = { NC_ ("overview", "drawn above"), QUO_STYLE_ACCENT, 1, -5, 4, SWATCH_WIDTH },
};

typedef struct
{
  const QuoFigureContent *figure;
  QuoTime end;
  guint8 is_marked[N_OVERVIEW_MARKS][N_COLUMNS];
} RunOverview;

gboolean
quo_figure_needs_overview (const QuoFigureContent *figure)
{
  const QuoStory *story = figure->story;

  if ((figure->hidden & QUO_FIGURE_OVERVIEW) != 0 || figure->filter != NULL
      || quo_run_scenario (story->run) == NULL)
    return FALSE;
  return quo_run_has_random_load (story->run)
         && (story->is_excerpt || story->n_operations_omitted > 0);
}

static guint
find_column (const RunOverview *self, QuoTime time)
{
  return (guint) MIN ((double) time / (double) self->end * N_COLUMNS, N_COLUMNS - 1);
}

static void
mark (RunOverview *self, OverviewMark kind, QuoTime from, QuoTime to)
{
  for (guint i = find_column (self, from); i <= find_column (self, to); i++)
    self->is_marked[kind][i] = TRUE;
}

static void
mark_operations (RunOverview *self)
{
  const QuoStory *story = self->figure->story;
  const QuoFinding *loss = quo_answer_find (story->answer, &quo_kind_lost_write);

  quo_each_call (call, self->figure->trace, 0)
    {
      const QuoProblem *problem = quo_problems_answer (story->problems, call.call);

      if (problem != NULL && !problem->is_cause && !story->hides_verdict)
        mark (self, OVERVIEW_WRONG, call.ended, call.ended);
      else if (quo_run_classify_call (story->run, &call) == QUO_CALL_REFUSED)
        mark (self, OVERVIEW_FAILED, call.ended, call.ended);
    }
  if (loss == NULL || !quo_finding_is_bad (loss) || story->hides_verdict)
    return;

  g_autoptr (GArray) alerts
    = quo_monitor_safety_alerts (quo_run_monitor (story->run), QUO_TIME_NEVER, NULL);

  quo_each (const QuoSafetyAlert, alert, alerts)
    if (alert->kind == QUO_ALERT_LOST_WRITE)
      mark (self, OVERVIEW_WRONG, alert->acknowledged_at, alert->acknowledged_at);
}

static void
mark_periods (RunOverview *self)
{
  const QuoFigureContent *figure = self->figure;
  guint n = 0;
  const QuoFaultSpan *const *faults = quo_trace_faults (figure->index, &n);

  for (guint i = 0; i < n; i++)
    if (faults[i]->kind != QUO_FAULT_BREAKER)
      mark (self, OVERVIEW_FAULT, faults[i]->from, faults[i]->to);
  quo_each (const QuoStoryEvent, told, figure->story->events)
    {
      QuoEventKind kind = quo_trace_kind (figure->trace, told->event);
      guint32 last = kind == QUO_EVENT_SEND || kind == QUO_EVENT_INVOKE
                       ? quo_trace_peer (figure->trace, told->event)
                       : told->event;

      mark (self, OVERVIEW_DRAWN,
            quo_trace_time (figure->trace, MAX (told->event, figure->story->first)),
            quo_trace_time (figure->trace, MIN (last, figure->story->end - 1)));
    }
}

static void
draw_mark (QuoScene *scene, OverviewMark kind, double x, double y, double width, const char *title)
{
  quo_scene_add_rectangle (scene,
                           QUO_PEN (.style = looks[kind].style, .paint = QUO_PAINT_FILL,
                                    .opacity = looks[kind].opacity, .title = title),
                           x, y, width, looks[kind].height, 0);
}

static const char *
name_mark (OverviewMark kind)
{
  return g_dpgettext2 (GETTEXT_PACKAGE, "overview", looks[kind].name);
}

static void
draw_columns (const RunOverview *self, QuoScene *scene, OverviewMark kind, QuoBox strip)
{
  const guint8 *is_marked = self->is_marked[kind];
  double pitch = strip.width / N_COLUMNS;

  for (guint i = 0, first = 0; i < N_COLUMNS; i++)
    if (!is_marked[i])
      first = i + 1;
    else if (i + 1 == N_COLUMNS || !is_marked[i + 1])
      draw_mark (scene, kind, strip.x + first * pitch, strip.y + looks[kind].top,
                 (i + 1 - first) * pitch, name_mark (kind));
}

/* Writes @text with its left edge at @x, and returns its right edge. */
static double
write_text (const QuoNotation *notation, double x, double y, const char *text)
{
  quo_mark_text (notation, QUO_PEN (.style = QUO_STYLE_TEXT_MUTED), quo_glyph_point (x, y), text);
  return x + quo_mark_text_size (notation, QUO_FONT_BODY, text).x;
}

/* Draws the strip below rows of the size @above. */
void
quo_figure_draw_overview (const QuoFigureContent *figure, QuoScene *scene, QuoPoint above)
{
  RunOverview self = { figure, MAX (quo_run_end (figure->story->run), 1) };
  QuoNotation notation = figure->notation;
  g_autofree char *end = quo_time_format_short (self.end, 3);
  double top = above.y + 15, line = top + STRIP_HEIGHT + 11;
  double right = above.x - quo_mark_text_size (&notation, QUO_FONT_BODY, end).x;

  notation.scene = scene;
  mark_periods (&self);
  mark_operations (&self);

  double left = write_text (&notation, 0, top + STRIP_HEIGHT / 2, _ ("Whole run")) + GAP;
  double x = write_text (&notation, left, line, "0") + 3 * GAP;
  QuoBox strip = quo_glyph_box (left, top, above.x - left, STRIP_HEIGHT);

  write_text (&notation, right, line, end);
  quo_glyph_rectangle (scene, QUO_PEN (.style = QUO_STYLE_GRID, .paint = QUO_PAINT_FILL), strip, 0);
  for (OverviewMark kind = 0; kind < N_OVERVIEW_MARKS; kind++)
    {
      double text = x + looks[kind].swatch + GAP / 2;
      gboolean fits
        = text + quo_mark_text_size (&notation, QUO_FONT_BODY, name_mark (kind)).x + GAP < right;
      gboolean is_used = memchr (self.is_marked[kind], TRUE, N_COLUMNS) != NULL;

      draw_columns (&self, scene, kind, strip);
      if (!is_used || !fits || (figure->hidden & QUO_FIGURE_LEGEND) != 0)
        continue;
      draw_mark (scene, kind, x, line - looks[kind].height / 2, looks[kind].swatch, NULL);
      x = write_text (&notation, text, line, name_mark (kind)) + 2 * GAP;
    }
}
