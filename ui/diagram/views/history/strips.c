/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Operations that are too close for bars become strips, darker where there are more. Each outcome
 * has a strip of its own. */

#include "diagram/views/history/history-private.h"

#define SHADES 4

static const struct
{
  QuoStyle style;
  double top; /* from the middle of the lane, px */
  double height;
  guint least_shade; /* a thin strip must not be faint as well */
} looks[] = {
  [QUO_OUTCOME_OK] = { QUO_STYLE_INFO, -6, 12, 1 },
  [QUO_OUTCOME_REFUSED] = { QUO_STYLE_TEXT_MUTED, 8, 5, SHADES },
  [QUO_OUTCOME_UNKNOWN] = { QUO_STYLE_WARN, -13, 5, SHADES },
};

static guint
shade_of (guint32 n)
{
  guint shade = 1;

  for (; n > 4 && shade < SHADES; n /= 8)
    shade++;
  return shade;
}

static void
draw_piece (QuoHistoryFrame *frame, const QuoStrips *self, guint outcome)
{
  const QuoStripPiece *piece = &self->pieces[outcome];

  if (piece->shade == 0)
    return;
  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = looks[outcome].style, .paint = QUO_PAINT_FILL,
                                    .opacity = 0.25F + 0.75F * (float) piece->shade / SHADES),
                           piece->from, self->y + looks[outcome].top, piece->to - piece->from,
                           looks[outcome].height, 0);
}

/* Adds the places from @first until before @end, which stand at @x. Neighbours of one shade become
 * one rectangle. */
void
quo_strips_add (QuoStrips *self, QuoHistoryFrame *frame, double x, guint32 first, guint32 end)
{
  for (guint outcome = 0; outcome < G_N_ELEMENTS (looks); outcome++)
    {
      guint32 n = quo_outcome_index_count (self->index, (QuoOperationOutcome) outcome, first, end);
      guint shade = MAX (shade_of (n), looks[outcome].least_shade);
      QuoStripPiece *piece = &self->pieces[outcome];

      if (n == 0)
        continue;
      if (piece->shade != shade || x - piece->to >= 0.5)
        {
          draw_piece (frame, self, outcome);
          *piece = (QuoStripPiece){ .from = x, .shade = shade };
        }
      piece->to = x + QUO_HISTORY_BUCKET;
    }
}

void
quo_strips_finish (QuoStrips *self, QuoHistoryFrame *frame)
{
  for (guint outcome = 0; outcome < G_N_ELEMENTS (looks); outcome++)
    draw_piece (frame, self, outcome);
}
