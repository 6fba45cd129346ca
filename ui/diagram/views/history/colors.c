/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* An operation has the colour of its value. Only a wrong result is red. */

#include "diagram/shared/lanes/choice.h"
#include "diagram/views/history/history-private.h"
#include "history/data-type.h"

/* Finding the writers of a longer history would delay a frame. */
#define OPERATIONS_MAX 100000

static gboolean
has_tints (const QuoHistoryFrame *frame)
{
  return frame->o->n <= OPERATIONS_MAX && !frame->self->has_requests;
}

/* A value that nobody wrote has no colour. */
guint
quo_history_value_tint (const QuoHistoryFrame *frame, QuoValue key, QuoValue value)
{
  return has_tints (frame) ? quo_writers_history_tint (frame->self->writers, key, value)
                           : QUO_TINT_NEUTRAL;
}

guint
quo_history_client_tint (const QuoHistoryFrame *frame, guint32 process)
{
  return has_tints (frame) ? quo_writers_client_tint (frame->self->writers, process)
                           : QUO_TINT_NEUTRAL;
}

gboolean
quo_history_is_read (const QuoHistoryFrame *frame, guint32 operation)
{
  QuoOperationKind kind = frame->o->kind[operation];
  const QuoParts *parts = quo_history_parts (frame->self->history);

  for (guint32 i = 0; i < frame->o->n_parts[operation]; i++)
    {
      kind = parts->kind[frame->o->first_part[operation] + i];
      if (kind != QUO_OPERATION_READ)
        return FALSE;
    }
  return quo_operation_is (kind, QUO_HAS_RESULT) || kind == QUO_OPERATION_DIFFERS;
}

static gboolean
is_explained (const QuoHistoryFrame *frame, guint32 operation)
{
  return frame->verdict != NULL && frame->verdict->kind == QUO_VERDICT_VIOLATED
         && operation == frame->verdict->culprit;
}

/* Returns the style of an operation that is known to be wrong, or 0. */
QuoStyle
quo_history_severity (const QuoHistoryFrame *frame, guint32 operation)
{
  const QuoView *view = frame->view;
  gboolean is_hidden
    = view->content.hides_future && frame->o->returned_at[operation] > view->interaction.time;
  const QuoProblem *problem
    = view->content.problems != NULL
        ? quo_problems_answer (view->content.problems, frame->o->call_event[operation])
        : NULL;

  if (problem != NULL && !is_hidden && quo_view_shows (view, QUO_FIGURE_VERDICT))
    return quo_choose_severity (problem);
  /* A history without a trace has only its verdicts. A model that nothing promises marks nothing. */
  if (frame->verdict == NULL || frame->wrong != QUO_STYLE_BAD)
    return 0;
  for (guint i = 0;
       quo_run_trace (frame->self->run) == NULL && !is_hidden && i < frame->n_violations; i++)
    if (quo_verdicts_violation (frame->verdicts, (QuoModel) frame->model, i)->culprit == operation)
      return frame->wrong;
  return is_explained (frame, operation) ? frame->wrong : 0;
}

static guint
find_tint (const QuoHistoryFrame *frame, guint32 operation)
{
  const QuoOperations *o = frame->o;
  guint tint = QUO_TINT_NEUTRAL;

  if (quo_history_is_read (frame, operation))
    return quo_history_is_open (frame, operation) || o->n_parts[operation] > 0
             ? QUO_TINT_NEUTRAL
             : quo_history_value_tint (frame, o->key[operation], o->result[operation]);
  if (quo_operation_is (o->kind[operation], QUO_REPLACES))
    tint = quo_history_value_tint (frame, o->key[operation], o->argument[operation]);
  return tint != QUO_TINT_NEUTRAL ? tint : quo_history_client_tint (frame, o->process[operation]);
}

/* Returns how a bar and its label look. The caller adds the position. */
QuoBandMark
quo_history_bar_mark (const QuoHistoryFrame *frame, guint32 operation, QuoPen *ret_text)
{
  QuoOperationFacts facts
    = { quo_history_shown_outcome (frame, operation), FALSE,
        quo_history_severity (frame, operation), find_tint (frame, operation) };
  gboolean has_failed
    = facts.outcome != QUO_OUTCOME_OK && frame->o->returned_at[operation] != QUO_TIME_NEVER;

  facts.is_pending = quo_history_is_open (frame, operation) && !has_failed && facts.wrong == 0;

  QuoBandMark mark = quo_choose_operation (facts);

  *ret_text = (QuoPen){ .style = facts.wrong != 0 ? facts.wrong : QUO_STYLE_TEXT,
                        .tint = quo_history_is_read (frame, operation) ? mark.ink.tint : 0,
                        .font = is_explained (frame, operation) ? QUO_FONT_STRONG : QUO_FONT_BODY };
  return mark;
}
