/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The faults of links and clocks, and the time without a leader. A partition or a cut is a line
 * between lanes. Everything else is a bracket below them, so any number of faults can overlap. */

#include "diagram/views/figure/layout.h"

#include "answer/vacancies.h"
#include "base/each.h"
#include "base/gettext.h"
#include "trace/annotations.h"
#include "trace/lookup.h"

#define BRACKET_TEXT_MAX 520.0

/* Takes @text. */
static void
add_bracket (QuoFigureRow *self, guint start, guint end, guint32 event, char *text)
{
  g_autofree char *owned = text;
  QuoFigureBracket bracket
    = { start, end, quo_figure_wrap (self, QUO_FONT_STRONG, owned, BRACKET_TEXT_MAX),
        quo_figure_id (self->figure, event) };
  QuoPoint size = quo_figure_text_size (self, QUO_FONT_STRONG, bracket.text);

  bracket.box = (QuoBox){ 0, 0, size.x, size.y };
  bracket.is_strong = event != QUO_NO_EVENT && quo_figure_is_strong (self->figure, event);
  quo_figure_require (self, 0, QUO_FIGURE_LAST (self), size.x + 20);
  g_array_append_val (self->brackets, bracket);
}

static gboolean
is_gap_taken (const QuoFigureRow *self, const QuoFigureBand *line)
{
  for (guint i = 0; i < self->bands->len; i++)
    if (QUO_FIGURE_BAND (self, i)->mark.kind == QUO_LANE_CUT
        && QUO_FIGURE_BAND (self, i)->lane == line->lane
        && QUO_FIGURE_BAND (self, i)->end > line->start)
      return TRUE;
  return FALSE;
}

/* Whether no other lane stands between those of @side. */
static gboolean
is_together (const QuoFigureRow *self, const guint32 *sides, guint32 side)
{
  guint n_blocks = 0;

  for (guint lane = 0; lane < self->lanes->len; lane++)
    n_blocks += sides[QUO_FIGURE_WHO (self, lane)] == side
                && (lane == 0 || sides[QUO_FIGURE_WHO (self, lane - 1)] != side);
  return n_blocks == 1;
}

/* Draws a line between all neighbouring lanes of different sides. Returns FALSE if a line would
 * enclose no whole side, or cover another line. */
static gboolean
add_partition (QuoFigureRow *self, const QuoFaultSpan *fault, guint start, guint end)
{
  guint n_before = self->bands->len;
  QuoInk ink = { .id = quo_figure_id (self->figure, fault->begin),
                 .is_strong = quo_figure_is_strong (self->figure, fault->begin) };
  gboolean is_clear = start < end;

  for (guint lane = 0; is_clear && lane + 1 < self->lanes->len; lane++)
    {
      guint32 above = fault->sides[QUO_FIGURE_WHO (self, lane)];
      guint32 below = fault->sides[QUO_FIGURE_WHO (self, lane + 1)];
      QuoFigureBand line = { { ink, QUO_LANE_CUT }, lane, start, end };

      if (above == below)
        continue;
      is_clear
        = !is_gap_taken (self, &line)
          && (is_together (self, fault->sides, above) || is_together (self, fault->sides, below));
      g_array_append_val (self->bands, line);
    }
  if (!is_clear || self->bands->len == n_before)
    {
      g_array_set_size (self->bands, n_before);
      return FALSE;
    }
  for (guint i = n_before; i < self->bands->len; i++)
    QUO_FIGURE_LANE (self, QUO_FIGURE_BAND (self, i)->lane)->extra = QUO_FIGURE_LINE;
  ink.style = QUO_STYLE_WARN;
  quo_figure_require (self, start, end, 30);
  quo_figure_add_label (self, (QuoFigureLabel){
                                QUO_ANCHOR_GAP, QUO_FIGURE_BAND (self, n_before)->lane, start, end,
                                _ ("partition"), .ink = ink, .font = QUO_FONT_STRONG });
  return TRUE;
}

/* Draws a cut link between its two lanes. Returns FALSE if the line would cover another one, or if
 * the lanes are not neighbours, because it would then separate lanes that still communicate. */
static gboolean
add_cut (QuoFigureRow *self, const QuoFaultSpan *fault, guint start, guint end)
{
  guint from = quo_figure_lane (self->figure, fault->node),
        to = quo_figure_lane (self->figure, fault->peer);
  QuoInk ink = { .id = quo_figure_id (self->figure, fault->begin),
                 .is_strong = quo_figure_is_strong (self->figure, fault->begin) };
  QuoFigureBand line = { { ink, QUO_LANE_CUT }, MIN (from, to), start, end };
  gboolean are_neighbours = MAX (from, to) != QUO_FIGURE_NONE && MAX (from, to) == line.lane + 1;

  if (!are_neighbours || start >= end || is_gap_taken (self, &line))
    return FALSE;

  g_autofree char *label = quo_fault_span_label (fault, self->figure->trace);
  const char *text = quo_figure_wrap (self, QUO_FONT_STRONG, label, BRACKET_TEXT_MAX / 2);

  g_array_append_val (self->bands, line);
  QUO_FIGURE_LANE (self, line.lane)->extra = QUO_FIGURE_LINE;
  ink.style = QUO_STYLE_WARN;
  quo_figure_require (self, start, end, 30);
  quo_figure_add_label (self, (QuoFigureLabel){ QUO_ANCHOR_GAP, line.lane, start, end, text,
                                                .ink = ink, .font = QUO_FONT_STRONG });
  return TRUE;
}

/* Faults of one kind that begin and end together share a bracket. Returns how many they are. */
static guint
add_fault (QuoFigureRow *self, const QuoFaultSpan *const *faults, guint n_left)
{
  const QuoFaultSpan *fault = faults[0];
  guint start = quo_figure_moment (self, fault->begin), end = quo_figure_moment (self, fault->end);
  guint n = 0;

  if (fault->end < self->first || (fault->kind & (QUO_FAULTS_STOPPING | QUO_FAULT_DISK_LOSS)) != 0
      || (fault->sides != NULL && add_partition (self, fault, start, end)))
    return 1;
  if (fault->kind == QUO_FAULT_CUT && add_cut (self, fault, start, end))
    return 1;

  GString *text = g_string_new (NULL);

  for (; n < n_left && faults[n]->kind == fault->kind
         && quo_figure_moment (self, faults[n]->begin) == start
         && quo_figure_moment (self, faults[n]->end) == end;
       n++)
    {
      g_autofree char *label = quo_fault_span_label (faults[n], self->figure->trace);

      g_string_append_printf (text, n > 0 ? "; %s" : "%s", label);
    }
  add_bracket (self, start, end, fault->begin, g_string_free (text, FALSE));
  return n;
}

/* Marks the actions of the story that have no node and begin or end no fault, such as a new setting. */
static void
add_settings (QuoFigureRow *self)
{
  const QuoFigureContent *figure = self->figure;

  for (guint i = 0; i < figure->story->events->len; i++)
    {
      guint32 event = QUO_STORY_EVENT (figure->story, i)->event;
      guint moment = quo_figure_moment (self, event);
      QuoEventKind kind = quo_trace_kind (figure->trace, event);

      if (event >= self->first && event < self->end
          && quo_figure_lane (figure, quo_trace_node (figure->trace, event)) == QUO_FIGURE_NONE
          && (kind == QUO_EVENT_ACTION || kind == QUO_EVENT_LINKS || kind == QUO_EVENT_VIOLATION)
          && quo_trace_fault_of (figure->index, event) == NULL
          && (kind != QUO_EVENT_LINKS || QUO_FIGURE_MOMENT (self, moment)->event == event))
        add_bracket (self, moment, moment, event, quo_figure_describe (figure, event));
    }
}

/* Whether a node gains or loses the leadership within a folded band of the row. */
static gboolean
has_folded_leader (const QuoFigureRow *self)
{
  const QuoFigureContent *figure = self->figure;

  for (guint node = 0; node < quo_trace_n_nodes (figure->trace); node++)
    {
      guint n;
      const QuoRoleSpan *spans = quo_trace_index_spans (figure->index, node, self->end, &n);

      for (guint i = MAX (quo_count_before (spans, n, sizeof *spans, self->first), 1);
           i < n && spans[i].event < self->end; i++)
        if (quo_story_is_folded (figure->story, &spans[i])
            && quo_palette_is_leading (&figure->palette, spans[i].role)
                 != quo_palette_is_leading (&figure->palette, spans[i - 1].role))
          return TRUE;
    }
  return FALSE;
}

/* Measures each gap between two leaders that lies within the row. */
static void
add_vacancies (QuoFigureRow *self)
{
  const QuoFigureContent *figure = self->figure;
  const GArray *vacancies = quo_run_vacancies (figure->story->run);

  quo_each (const QuoLeaderlessPeriod, vacancy, vacancies)
    {
      if (vacancy->lost < self->first || vacancy->regained >= self->end)
        continue;

      QuoRoleSpan span
        = quo_trace_index_span_at (figure->index, vacancy->successor, vacancy->regained + 1);
      g_autofree char *text
        = quo_time_format_short (quo_trace_time (figure->trace, vacancy->regained)
                                   - quo_trace_time (figure->trace, vacancy->lost),
                                 3);

      add_bracket (self, quo_figure_moment (self, vacancy->lost),
                   quo_figure_moment (self, vacancy->regained), QUO_NO_EVENT,
                   /* Translators: a role and a duration, as in “no leader for 216 ms”. */
                   g_strdup_printf (_ ("no %s for %s"),
                                    quo_palette_role_id (&figure->palette, span.role), text));
    }
}

void
quo_figure_add_faults (QuoFigureRow *self)
{
  const QuoFigureContent *figure = self->figure;
  guint n = figure->story->faults->len;
  const QuoFaultSpan *const *faults = (const QuoFaultSpan *const *) figure->story->faults->pdata;

  for (guint i = 0; i < n && faults[i]->begin < self->end;)
    i += add_fault (self, faults + i, n - i);
  add_settings (self);
  if (figure->story->has_roles && figure->story->n_nodes_omitted == 0 && figure->palette.epoch >= 0
      && !has_folded_leader (self))
    add_vacancies (self);
}
