/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The texts of a row, and the room that its contents reserve between its moments. */

#include "diagram/views/figure/layout.h"

#include "base/each.h"
#include "trace/lookup.h"

#include <math.h>
#include <string.h>

/* Only a wider word is broken. */
#define WORD_WIDTH_MAX 200.0

#define TAG_GAP 4.0

/* Takes @text, and returns a copy that lives as long as the row. Equal texts have one address. */
const char *
quo_figure_keep (QuoFigureRow *self, char *text)
{
  g_autofree char *owned = text;

  return g_string_chunk_insert_const (self->texts, owned);
}

QuoPoint
quo_figure_text_size (const QuoFigureRow *self, QuoFont font, const char *text)
{
  return quo_mark_text_size (&self->figure->notation, font, text);
}

/* Returns @text in lines of similar widths, about @width at most. A long text gets longer lines. */
const char *
quo_figure_wrap (QuoFigureRow *self, QuoFont font, const char *text, double width)
{
  const char *line = quo_figure_keep (self, g_strdelimit (g_strdup (text), "\n\t", ' '));
  double length = quo_figure_text_size (self, font, line).x;

  if (length <= width)
    return line;

  /* No line begins with an operator. */
  g_autoptr (GString) bound = g_string_new (line);

  g_string_replace (bound, " = ", "\u00a0= ", 0);
  g_string_replace (bound, " → ", "\u00a0→ ", 0);
  g_string_replace (bound, "✗ ", "✗\u00a0", 0);

  g_autofree char *words = g_strdelimit (g_strdup (bound->str), " ", '\n');
  double n_lines = ceil (length / MAX (width, sqrt (5 * QUO_FIGURE_LINE * length)));
  double widest = quo_figure_text_size (self, font, words).x + 1;

  if (widest > 0.82 * length && widest <= WORD_WIDTH_MAX)
    return line;
  width = MAX (1.05 * length / n_lines, MIN (widest, WORD_WIDTH_MAX));
  for (;;)
    {
      g_autofree char *lines = quo_mark_wrap (&self->figure->notation, font, bound->str, width);

      if (quo_figure_text_size (self, font, lines).y <= n_lines * QUO_FIGURE_LINE || width > length)
        {
          g_string_replace (g_string_assign (bound, lines), "\u00a0", " ", 0);
          return g_string_chunk_insert_const (self->texts, bound->str);
        }
      width *= 1.12;
    }
}

/* Events outside the row get its left or right edge. */
guint
quo_figure_moment (const QuoFigureRow *self, guint32 event)
{
  if (event < self->first || event >= self->end)
    return event < self->first ? 0 : QUO_FIGURE_LAST (self);
  return quo_count_before (self->moments->data, self->moments->len, sizeof (QuoFigureMoment),
                           event + 1)
         - 1;
}

/* Returns the time between two successive steps, or 0 if a drawn message is under way. */
QuoTime
quo_figure_idle_time (const QuoFigureRow *self, guint before, guint moment)
{
  QuoTrace *trace = self->figure->trace;

  quo_each (const QuoFigureArrow, arrow, self->arrows)
    if (arrow->start <= before && moment <= arrow->end)
      return 0;
  return quo_trace_time (trace, MIN (QUO_FIGURE_MOMENT (self, moment)->event, self->end - 1))
         - quo_trace_time (trace, QUO_FIGURE_MOMENT (self, before)->event);
}

void
quo_figure_require (QuoFigureRow *self, guint from, guint to, double distance)
{
  QuoFigurePair pair = { from, to, distance };

  if (from < to)
    g_array_append_val (self->pairs, pair);
}

/* Reserves the next part of a lane for @box, whose x counts from @moment. Returns the x that it
 * gets, which is greater if something else stands at that moment already. */
double
quo_figure_reserve (QuoFigureRow *self, guint lane, guint moment, QuoBox box)
{
  QuoFigureLane *own = QUO_FIGURE_LANE (self, lane);
  double x = own->moment == moment ? own->taken : box.x;

  quo_figure_require (self, own->moment, moment, own->taken - x);
  own->moment = moment;
  own->taken = x + box.width + TAG_GAP;
  own->reach = MAX (own->reach, box.height / 2);
  return x;
}

void
quo_figure_add_label (QuoFigureRow *self, QuoFigureLabel label)
{
  QuoPoint head = quo_figure_text_size (self, label.font, label.head);
  QuoPoint more
    = label.n_values > 0
        ? quo_mark_values_size (&self->figure->notation, QUO_FIGURE_VALUE (self, label.first_value),
                                label.n_values)
        : quo_figure_text_size (self, QUO_FONT_BODY, label.detail);

  label.last = MAX (label.last, label.moment);
  label.sizes[0] = quo_figure_text_size (self, label.font, label.line);
  label.sizes[1] = (QuoPoint){ MAX (head.x, more.x), head.y + more.y };
  g_array_append_val (self->labels, label);
}
