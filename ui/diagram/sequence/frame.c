/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Coordinates and labels within one frame of a sequence diagram. */

#include "diagram/sequence/sequence-private.h"

#include "diagram/shared/lookup.h"
#include "diagram/shared/roles.h"

/* Returns @event, or the first after the crowd that it is part of. */
guint32
quo_sequence_skip_crowd (const QuoSequenceFrame *frame,
                         guint32                 event)
{
  const GArray *crowds = frame->self->crowds;
  guint n = quo_count_before (crowds->data, crowds->len, sizeof (QuoCrowd),
                              (guint64) event + 1);

  return n > 0 ? MAX (g_array_index (crowds, QuoCrowd, n - 1).to, event) : event;
}

/* Returns the first event from @event on that is drawn by itself. */
guint32
quo_sequence_next (const QuoSequenceFrame *frame,
                   guint32                 event)
{
  for (guint32 before = QUO_NO_EVENT; event != before;)
    {
      before = event;
      event = quo_sequence_skip_crowd (frame, quo_rows_next_shown (&frame->rows, event));
    }
  return event;
}

/* Returns where the lifeline of @participant stands, view px. */
double
quo_sequence_x (const QuoSequenceFrame *frame,
                guint                   participant)
{
  guint column = frame->self->column_of[participant];
  return frame->gutter + (column + 0.5) * frame->spacing - frame->view->x;
}

/* Returns where @event stands, view px. */
double
quo_sequence_y (const QuoSequenceFrame *frame,
                guint32                 event)
{
  QuoTrace *trace = frame->self->trace;
  QuoEventKind kind = quo_trace_kind (trace, event);

  /* A timer or a disk write has no row. It stands with what it causes, because the row
   * before it may be long ago. */
  if ((kind == QUO_EVENT_TIMEOUT || kind == QUO_EVENT_SYNC)
      && event + 1 < quo_trace_length (trace)
      && quo_trace_time (trace, event + 1) == quo_trace_time (trace, event))
    event++;
  /* Any other one stands between the rows, at its time. */
  else if ((kind == QUO_EVENT_TIMEOUT || kind == QUO_EVENT_SYNC) && !frame->rows.is_sketch)
    return quo_rows_time_y (&frame->rows, quo_trace_time (trace, event)) - frame->view->y;
  return quo_rows_event_y (&frame->rows, event) - frame->view->y;
}

/* Returns whether the lifeline of @participant is in sight. */
gboolean
quo_sequence_sees_column (const QuoSequenceFrame *frame,
                          guint                   participant)
{
  if (participant >= quo_trace_n_nodes (frame->self->trace)
                     + quo_trace_n_clients (frame->self->trace))
    return FALSE;
  guint column = frame->self->column_of[participant];
  return column >= frame->column_from && column < frame->column_to;
}

/* Whether @event must be labelled: it is subject, and in the time range of the picture. */
gboolean
quo_sequence_is_subject (const QuoSequenceFrame *frame,
                         guint32                 event)
{
  QuoTime time = quo_trace_time (frame->self->trace, event);

  return quo_rows_level (&frame->rows, event) == QUO_LEVEL_SUBJECT && time >= frame->view->from &&
         (frame->view->to <= 0 || time <= frame->view->to);
}

/* Whether roles are drawn. Beside a narration step, an ambiguous one could contradict it. */
gboolean
quo_sequence_has_roles (const QuoSequenceFrame *frame)
{
  return !quo_view_ends_at_time (frame->view) ||
         !quo_roles_are_ambiguous (frame->self->trace, frame->view->time);
}

/* Whether @event is only context. If everything is drawn, nothing is faint. */
gboolean
quo_sequence_is_faint (const QuoSequenceFrame *frame,
                       guint32                 event)
{
  return frame->rows.fold != NULL && quo_rows_level (&frame->rows, event) == QUO_LEVEL_CONTEXT;
}

/* Whether @event is drawn only because its count is expanded. */
gboolean
quo_sequence_is_expanded (const QuoSequenceFrame *frame,
                          guint32                 event)
{
  return frame->rows.fold != NULL && quo_rows_level (&frame->rows, event) == QUO_LEVEL_ROUTINE;
}

/**
 * quo_sequence_label_beside:
 * @x: a point that the label belongs to
 * @y: a point that the label belongs to
 * @away: how far from it, px
 *
 * Asks for a place to the right of a point, else to the left.
 */
void
quo_sequence_label_beside (QuoSequenceFrame *frame,
                           int               priority,
                           const QuoLabel   *label,
                           double            x,
                           double            y,
                           double            away)
{
  double width = quo_labels_width (frame->self->labels, label);
  double height = quo_labels_measure_height (frame->self->labels, label);
  float right = (float) (x + away), left = (float) (x - away - width);
  float middle = (float) (y - height / 2);
  float above = (float) (y - height - 1), below = (float) (y + 1);
  QuoLabelSpot spots[] = {
    { right, middle }, { right, below }, { right, above },
    { left, middle }, { left, below }, { left, above },
    { right, above - 5 },
  };

  /* The times stand in the gutter. */
  gboolean has_left = left >= frame->gutter - 12 || x + away + width > frame->view->width;

  guint n = has_left ? 6 : 3;

  /* A long change of role may have to clear the marks on the other lifelines. */
  if (priority == QUO_PRIORITY_ROLE)
    spots[n++] = spots[6];
  /* A label that does not fit on the right moves along the left. */
  if (x + away + width > frame->view->width - frame->margin && has_left)
    spots[0] = spots[3];
  quo_labels_add (frame->self->labels, priority, label, spots, n,
                  1.5 * quo_labels_height (frame->self->labels, label->font));
}

/**
 * quo_sequence_add_stop:
 * @stop: (transfer full): with lines of its own
 * @at: the room is made before the first row at or after this time
 * @size: of the room, px
 */
void
quo_sequence_add_stop (QuoSequence *self,
                       QuoStop     *stop,
                       QuoTime      at,
                       double       size)
{
  QuoGap gap = { .at = at, .size = size, .what = self->stops->len };

  g_ptr_array_add (self->stops, stop);
  g_array_append_val (self->gaps, gap);
}

/* Returns the number, for quo_labeler_group(), of the labels that have the formatted key. */
guint
quo_sequence_group (QuoSequenceFrame *frame,
                    const char       *format,
                    ...)
{
  GHashTable *groups = frame->self->groups;
  va_list arguments;

  va_start (arguments, format);
  g_autofree char *key = g_strdup_vprintf (format, arguments);
  va_end (arguments);

  guint group = GPOINTER_TO_UINT (g_hash_table_lookup (groups, key));
  if (group == 0)
    {
      group = g_hash_table_size (groups) + 1;
      g_hash_table_insert (groups, g_steal_pointer (&key), GUINT_TO_POINTER (group));
    }
  return group;
}

/* Returns the tint of a client that writes. Any other participant is neutral. */
guint
quo_sequence_client_tint (QuoSequence *self,
                          guint        participant)
{
  guint n_nodes = quo_trace_n_nodes (self->trace);

  return participant >= n_nodes ? quo_writers_client_tint (self->writers, participant - n_nodes)
                                : QUO_TINT_NEUTRAL;
}
