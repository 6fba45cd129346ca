/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Adds the notes that say why, and the stale interval, to a row. */

#include "diagram/views/figure/layout.h"

#include "base/each.h"

#include <math.h>
#include <string.h>

/* A wider note takes two lines, and an author's note that is still too wide takes more. */
#define LINE_MAX_WIDTH 150.0
#define NOTE_MAX_WIDTH 330.0

/* Attaches @label to the arrow or the partition of its note. Returns FALSE if there is none. */
static gboolean
attach_to_line (const QuoFigureRow *self, QuoFigureLabel *label)
{
  guint32 event = label->note->event;

  for (guint i = 0; i < self->arrows->len; i++)
    {
      const QuoFigureArrow *arrow = QUO_FIGURE_ARROW (self, i);

      if (arrow->flight.send != event && !(arrow->is_lost && arrow->flight.end == event))
        continue;
      label->anchor = QUO_ANCHOR_ARROWS;
      label->arrow = i;
      label->lane = MIN (arrow->from, arrow->to);
      label->moment = arrow->start;
      label->last = arrow->end;
      return TRUE;
    }
  quo_each (const QuoFigureBand, cut, self->bands)
    if (cut->mark.kind == QUO_LANE_CUT && cut->mark.ink.id == quo_thing_id (QUO_THING_EVENT, event))
      {
        label->anchor = QUO_ANCHOR_GAP;
        label->lane = cut->lane;
        return TRUE;
      }
  return FALSE;
}

/* Returns @text in two lines of similar widths. It breaks after a comma if that costs little, and
 * not between a number and its unit. */
static const char *
wrap_note (QuoFigureRow *self, const char *text, double length)
{
  const char *best = quo_figure_wrap (self, QUO_FONT_BODY, text,
                                      CLAMP (0.6 * length, LINE_MAX_WIDTH, NOTE_MAX_WIDTH));
  g_autofree char *lines = g_strdelimit (g_strdup (text), "\n\t", ' ');
  double least = fmin (0.75 * length, NOTE_MAX_WIDTH);

  if (length <= LINE_MAX_WIDTH || length > 2 * NOTE_MAX_WIDTH)
    return best;
  for (char *space = strchr (lines + 1, ' '); space != NULL; space = strchr (space + 1, ' '))
    {
      if (g_ascii_isdigit (space[-1]) || space[-1] == '=' || space[1] == '=')
        continue;
      *space = '\n';

      double cost
        = quo_figure_text_size (self, QUO_FONT_BODY, lines).x * (space[-1] == ',' ? 0.8 : 1);

      if (cost < least)
        {
          least = cost;
          best = g_string_chunk_insert_const (self->texts, lines);
        }
      *space = ' ';
    }
  return best;
}

static void
add_note (QuoFigureRow *self, const QuoFigureNote *note)
{
  const QuoFigureContent *figure = self->figure;
  guint moment = note->event != QUO_NO_EVENT ? quo_figure_moment (self, note->event) : 0;
  QuoFigureLabel label = { QUO_ANCHOR_LANE, quo_figure_lane (figure, note->participant), moment,
                           moment, .note = note };
  gboolean is_in_row
    = moment == 0 ? self->first == figure->story->first : moment < QUO_FIGURE_LAST (self);

  /* A fault without a participant is a bracket below the last lane. */
  if (note->participant == G_MAXUINT)
    label.lane = self->lanes->len - 1;
  if (!is_in_row || (!attach_to_line (self, &label) && label.lane == QUO_FIGURE_NONE))
    return;

  double length = quo_figure_text_size (self, QUO_FONT_BODY, note->text).x;

  label.head = wrap_note (self, note->text, length);
  label.line = length <= NOTE_MAX_WIDTH
                 ? quo_figure_wrap (self, QUO_FONT_BODY, note->text, G_MAXINT)
                 : label.head;
  label.sizes[0] = quo_mark_note_size (&figure->notation, label.line);
  label.sizes[1] = quo_mark_note_size (&figure->notation, label.head);
  quo_figure_require (self, 0, QUO_FIGURE_LAST (self), label.sizes[1].x + 40);
  g_array_append_val (self->labels, label);
}

static void
add_stale_interval (QuoFigureRow *self, const QuoStaleInterval *stale)
{
  QuoFigureLabel label = {
    QUO_ANCHOR_STALE,
    quo_figure_lane (self->figure, stale->node),
    quo_figure_moment (self, stale->first),
    quo_figure_moment (self, stale->last),
    stale->text,
    .ink.style = quo_figure_wrong_style (self->figure),
  };

  if (label.lane == QUO_FIGURE_NONE || label.moment >= label.last)
    return;
  QUO_FIGURE_LANE (self, label.lane)->extra += QUO_FIGURE_STALE_ROOM;
  quo_figure_require (self, label.moment, label.last,
                      quo_mark_interval_length (&self->figure->notation, stale->text)
                        + 2 * QUO_FIGURE_INSET);
  quo_figure_add_label (self, label);
}

void
quo_figure_add_notes (QuoFigureRow *self)
{
  const QuoStaleInterval *stale = self->figure->stale;

  if (stale != NULL)
    add_stale_interval (self, stale);
  quo_each (const QuoFigureNote, note, self->figure->notes)
    add_note (self, note);
}
