/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Sets failed and indeterminate operations apart from those that succeeded. */

#include "diagram/views/history/history-private.h"

#include "trace/lookup.h"

#define SIGN      8.0F /* px */
#define SIGN_ROOM 14.0F

/* Fills @self with the places that have an outcome other than success. @order maps a
 * place to its operation, and is NULL if the two are the same. */
void
quo_outcome_index_init (QuoOutcomeIndex *self, const QuoOperations *o, const guint32 *order)
{
  self->failed = g_array_new (FALSE, FALSE, sizeof (guint32));
  self->unknown = g_array_new (FALSE, FALSE, sizeof (guint32));
  for (guint32 place = 0; place < o->n; place++)
    {
      guint8 outcome = o->outcome[order != NULL ? order[place] : place];

      if (outcome != QUO_OUTCOME_OK)
        g_array_append_val (outcome == QUO_OUTCOME_REFUSED ? self->failed : self->unknown, place);
    }
}

void
quo_outcome_index_clear (QuoOutcomeIndex *self)
{
  g_clear_pointer (&self->failed, g_array_unref);
  g_clear_pointer (&self->unknown, g_array_unref);
}

static guint32
count_between (const GArray *places, guint32 from, guint32 to)
{
  return quo_count_before (places->data, places->len, sizeof (guint32), to)
         - quo_count_before (places->data, places->len, sizeof (guint32), from);
}

/* Returns how many of the places from @from until before @to have @outcome. */
guint32
quo_outcome_index_count (const QuoOutcomeIndex *self,
                         QuoOperationOutcome outcome,
                         guint32 from,
                         guint32 to)
{
  if (outcome != QUO_OUTCOME_OK)
    return count_between (outcome == QUO_OUTCOME_REFUSED ? self->failed : self->unknown, from, to);
  return to - from - count_between (self->failed, from, to)
         - count_between (self->unknown, from, to);
}

/* An outcome that lies in the hidden future counts as success, which has no sign. */
QuoOperationOutcome
quo_history_shown_outcome (const QuoHistoryFrame *frame, guint32 operation)
{
  if (frame->view->content.hides_future
      && frame->o->returned_at[operation] > frame->view->interaction.time)
    return QUO_OUTCOME_OK;
  return (QuoOperationOutcome) frame->o->outcome[operation];
}

/* Returns the part of a bar that its sign leaves for a label. */
QuoBox
quo_history_label_box (const QuoHistoryFrame *frame, guint32 operation, QuoBox bar)
{
  if (quo_history_shown_outcome (frame, operation) != QUO_OUTCOME_OK)
    {
      float room = MIN (SIGN_ROOM, bar.width);

      /* The sign of a short bar sticks out of it. */
      bar.x += MAX (room, (room + SIGN) / 2);
      bar.width -= room;
    }
  return bar;
}

/* Draws a cross or a question mark where the visible part of @bar begins, however short it is. */
void
quo_history_draw_sign (QuoHistoryFrame *frame, guint32 operation, const QuoBox *bar, QuoStyle style)
{
  QuoOperationOutcome outcome = quo_history_shown_outcome (frame, operation);
  double x = MIN (MAX (bar->x, frame->gutter) + SIGN_ROOM / 2 + 2,
                  bar->x + bar->width - MIN (bar->width, SIGN_ROOM) / 2);
  double y = bar->y + bar->height / 2;

  if (bar->x + bar->width < frame->gutter)
    return;
  x = MAX (x, frame->gutter + SIGN / 2);
  if (outcome != QUO_OUTCOME_OK)
    quo_labeler_block (frame->self->labeler,
                       &(QuoBox){ (float) x - SIGN / 2, (float) y - SIGN / 2, SIGN, SIGN });
  if (outcome == QUO_OUTCOME_REFUSED)
    quo_scene_add_mark (frame->scene, QUO_PEN (.style = style, .width = 1.8F), QUO_MARK_CROSS, x, y,
                        SIGN, 0);
  else if (outcome == QUO_OUTCOME_UNKNOWN)
    quo_scene_add_text (frame->scene,
                        QUO_PEN (.style = style, .font = QUO_FONT_SMALL_STRONG,
                                 .align = QUO_ALIGN_MIDDLE),
                        x, y + 4, "?");
}
