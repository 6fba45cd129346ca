/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "diagram/shared/fold-private.h"

#include <string.h>

/* A chain of causes is followed for at most this many steps. */
#define CHAIN_MAX 64

/* Returns a bit for each field whose change deserves a row. The store counts only if there
 * is no log. */
static guint64
find_watched (const QuoPalette *palette)
{
  const QuoFieldSpec *fields = palette->declaration->fields;
  gboolean has_log = FALSE;
  guint64 watched = 0;

  for (guint i = 0; fields != NULL && fields[i].id != NULL; i++)
    has_log |= fields[i].use == QUO_USE_LOG;
  for (guint i = 0; fields != NULL && fields[i].id != NULL; i++)
    switch (fields[i].use)
      {
      case QUO_USE_ROLE:
      case QUO_USE_EPOCH:
      case QUO_USE_KNOWS:
      case QUO_USE_LOG:
        watched |= G_GUINT64_CONSTANT (1) << i;
        break;
      case QUO_USE_STORE:
        if (!has_log)
          watched |= G_GUINT64_CONSTANT (1) << i;
        break;
      default:
        break;
      }
  return watched;
}

/* The step that an event is part of. */
static guint32
step_of (QuoTrace *trace,
         guint32   event)
{
  switch (quo_trace_kind (trace, event))
    {
    case QUO_EVENT_SEND:
    case QUO_EVENT_NOTE:
    case QUO_EVENT_VIOLATION:
      return quo_trace_cause (trace, event);
    default:
      return event;
    }
}

/* The message whose arrival led to a step, directly or through disk writes. */
static guint32
message_before (QuoTrace *trace,
                guint32   step)
{
  for (guint i = 0; step != QUO_NO_EVENT && i < CHAIN_MAX; i++)
    {
      QuoEventKind kind = quo_trace_kind (trace, step);
      if (kind == QUO_EVENT_DELIVER)
        return quo_trace_cause (trace, step);
      if (kind != QUO_EVENT_SYNC)
        break;
      step = step_of (trace, quo_trace_cause (trace, step));
    }
  return QUO_NO_EVENT;
}

/* Shows a step and the messages that led to it, so that no effect lacks its cause. */
static void
show_step (QuoFold *self,
           guint32  step)
{
  guint8 *marks = self->marks->data;

  for (guint i = 0; step != QUO_NO_EVENT && i < CHAIN_MAX; i++)
    {
      QuoEventKind kind = quo_trace_kind (self->trace, step);
      marks[step] = QUO_MARK_SHOWN;
      if (kind != QUO_EVENT_DELIVER && kind != QUO_EVENT_SYNC)
        return;
      guint32 cause = quo_trace_cause (self->trace, step);
      if (cause == QUO_NO_EVENT)
        return;
      if (kind == QUO_EVENT_DELIVER)
        {
          if (marks[cause] == QUO_MARK_SHOWN)
            return;
          marks[cause] = QUO_MARK_SHOWN;
        }
      step = step_of (self->trace, cause);
    }
}

static guint8
judge_message (QuoFold        *self,
               const QuoEvent *send)
{
  const QuoMessageSpec *spec;

  if (send->what >= QUO_MESSAGE_REQUEST)
    return QUO_MARK_SHOWN;
  spec = quo_declaration_message (self->palette->declaration, send->what);
  if (spec->routine == QUO_ROUTINE_NEVER ||
      ((spec->routine & QUO_ROUTINE_EMPTY) != 0 && send->n_rows > 0))
    return QUO_MARK_SHOWN;
  if ((spec->routine & QUO_ROUTINE_ANSWER) == 0)
    return QUO_MARK_ROUTINE;

  guint32 asked = message_before (self->trace, send->cause);
  return asked == QUO_NO_EVENT ? QUO_MARK_OTHER : self->marks->data[asked];
}

static gboolean
changes_much (QuoFold *self,
              guint32  event)
{
  QuoChangeReader reader;
  QuoChange change;

  if (self->watched == 0)
    return FALSE;
  quo_trace_changes (self->trace, event, &reader);
  while (quo_change_reader_next (&reader, &change))
    if ((self->watched >> change.field & 1) != 0)
      return TRUE;
  return FALSE;
}

/* One kind of message from one participant to another. */
static gint64
link_key (const QuoEvent *send)
{
  return (gint64) send->node << 36 | (gint64) send->to << 8 | send->what;
}

static gboolean
say_the_same (QuoTrace *trace,
              guint32   one,
              guint32   other)
{
  QuoEvent a, b;

  quo_trace_read (trace, one, &a);
  quo_trace_read (trace, other, &b);
  if (a.n_values != b.n_values || a.n_rows != b.n_rows || a.row_width != b.row_width ||
      memcmp (a.values, b.values, a.n_values * sizeof (gint64)) != 0)
    return FALSE;

  g_autofree gint64 *a_rows = quo_event_rows (&a);
  g_autofree gint64 *b_rows = quo_event_rows (&b);

  return a.n_rows == 0 || memcmp (a_rows, b_rows, a.n_rows * a.row_width * sizeof (gint64)) == 0;
}

/* Of equal messages that are lost in a row on one link, only the first is drawn. */
static void
note_outcome (QuoFold *self,
              guint32  arrival)
{
  gboolean is_lost = quo_trace_kind (self->trace, arrival) == QUO_EVENT_LOSE;
  guint32 index = quo_trace_cause (self->trace, arrival);
  QuoEvent send;

  if (index == QUO_NO_EVENT || (!is_lost && self->losses.len == 0))
    return;
  quo_trace_read (self->trace, index, &send);
  if (send.what >= QUO_MESSAGE_REQUEST)
    return;
  gint64 key = link_key (&send);
  const gint64 *before = quo_map_find (&self->losses, key);
  if (!is_lost)
    {
      quo_map_remove (&self->losses, key);
      return;
    }
  const QuoMessageSpec *spec = quo_declaration_message (self->palette->declaration,
                                                        send.what);
  /* A lost heartbeat is no reason to hide the loss of a message that carries data. */
  if (self->marks->data[index] == QUO_MARK_ROUTINE)
    return;
  if (self->marks->data[index] == QUO_MARK_SHOWN && before != NULL &&
      (spec->routine != QUO_ROUTINE_NEVER ||
       say_the_same (self->trace, (guint32) *before, index)))
    self->marks->data[index] = QUO_MARK_OTHER;
  quo_map_set (&self->losses, key, index);
}

static guint8
judge (QuoFold *self,
       guint32  index)
{
  QuoEvent event;
  guint8 mark;

  switch (quo_trace_kind (self->trace, index))
    {
    case QUO_EVENT_SEND:
      quo_trace_read (self->trace, index, &event);
      mark = judge_message (self, &event);
      if (mark >= QUO_MARK_ROUTINE)
        return mark;
      /* A timer is shown only if its message is, and that may still be folded as a repeated
       * loss. */
      if (event.cause != QUO_NO_EVENT &&
          quo_trace_kind (self->trace, event.cause) != QUO_EVENT_TIMEOUT)
        show_step (self, event.cause);
      return QUO_MARK_SHOWN;
    case QUO_EVENT_NOTE:
      quo_trace_read (self->trace, index, &event);
      if (!self->palette->declaration->notes[event.what].is_notable)
        return QUO_MARK_HIDDEN;
      show_step (self, event.cause);
      return QUO_MARK_SHOWN;
    case QUO_EVENT_DELIVER:
    case QUO_EVENT_LOSE:
      note_outcome (self, index);
      return QUO_MARK_HIDDEN;
    /* show_step () shows these if they have an effect. */
    case QUO_EVENT_START:
    case QUO_EVENT_TIMEOUT:
    case QUO_EVENT_SYNC:
      return QUO_MARK_HIDDEN;
    case QUO_EVENT_RETURN:
    case QUO_EVENT_FALLBACK:
    case QUO_EVENT_VIOLATION:
      quo_trace_read (self->trace, index, &event);
      if (event.cause != QUO_NO_EVENT)
        show_step (self, event.cause);
      return QUO_MARK_SHOWN;
    default:
      return QUO_MARK_SHOWN;
    }
}

/* A message is found by its arrival too. */
static void
mark_found (QuoFold *self)
{
  guint32 length = self->judged->len;

  g_byte_array_unref (self->marks);
  self->marks = g_byte_array_new ();
  g_byte_array_set_size (self->marks, length);
  memset (self->marks->data, QUO_MARK_HIDDEN, length);
  for (guint32 i = 0; i < length; i++)
    {
      QuoEventKind kind = quo_trace_kind (self->trace, i);
      guint32 drawn = kind == QUO_EVENT_DELIVER || kind == QUO_EVENT_LOSE
                        ? quo_trace_cause (self->trace, i) : i;
      if (self->marks->data[drawn] == QUO_MARK_HIDDEN && quo_find_matches (self->only, i))
        self->marks->data[drawn] = QUO_MARK_SHOWN;
    }
}

/**
 * quo_fold_new:
 * @trace: kept
 * @index: of @trace; has to stay, and to be extended first
 *
 * Returns: (transfer full): what of @trace is drawn and what is counted
 */
QuoFold *
quo_fold_new (QuoTrace      *trace,
              QuoTraceIndex *index)
{
  g_return_val_if_fail (trace != NULL && index != NULL, NULL);

  QuoFold *self = g_new0 (QuoFold, 1);
  self->trace = quo_trace_ref (trace);
  self->index = index;
  self->palette = quo_trace_index_palette (index);
  self->marks = g_byte_array_new ();
  self->judged = g_byte_array_ref (self->marks);
  self->rows = g_array_new (FALSE, FALSE, sizeof (QuoFoldRow));
  self->quiets = g_array_new (FALSE, FALSE, sizeof (QuoQuiet));
  self->ranges = g_array_new (FALSE, FALSE, sizeof (QuoFoldRange));
  self->watched = find_watched (self->palette);
  quo_fold_extend (self);
  return self;
}

/**
 * quo_fold_free:
 * @self: (transfer full) (nullable):
 */
void
quo_fold_free (QuoFold *self)
{
  if (self == NULL)
    return;
  quo_map_clear (&self->losses);
  g_clear_pointer (&self->opened, g_array_unref);
  g_clear_pointer (&self->pins, g_array_unref);
  g_clear_pointer (&self->narrated, quo_scenario_unref);
  g_array_unref (self->ranges);
  g_array_unref (self->quiets);
  g_array_unref (self->rows);
  g_byte_array_unref (self->marks);
  g_byte_array_unref (self->judged);
  g_clear_pointer (&self->only, quo_find_unref);
  quo_trace_unref (self->trace);
  g_free (self);
}

/**
 * quo_fold_extend:
 *
 * Takes in what was appended to the trace. A message that was counted so far may
 * turn out to have changed something, and has a row from now on.
 *
 * Complexity: O(new events), and O(rows) to place the rows anew.
 */
void
quo_fold_extend (QuoFold *self)
{
  g_return_if_fail (self != NULL);

  g_byte_array_unref (self->marks);
  self->marks = g_byte_array_ref (self->judged);
  guint32 from = self->marks->len, length = quo_trace_length (self->trace);
  g_byte_array_set_size (self->marks, length);
  for (guint32 i = from; i < length; i++)
    {
      self->marks->data[i] = QUO_MARK_HIDDEN;
      self->marks->data[i] = judge (self, i);
      if (quo_trace_kind (self->trace, i) != QUO_EVENT_START && changes_much (self, i))
        show_step (self, step_of (self->trace, i));
    }
  if (self->only != NULL)
    mark_found (self);
  else if (self->narrated != NULL)
    quo_fold_mark_narrated (self);
  quo_fold_lay_out (self);
  if (self->only != NULL || self->pins == NULL)
    return;
  g_byte_array_unref (self->marks);
  self->marks = g_byte_array_append (g_byte_array_new (), self->judged->data, length);
  quo_fold_mark_repeats (self);
  quo_fold_lay_out (self);
}

/**
 * quo_fold_collapse:
 * @pins: (nullable) (element-type QuoTime): times whose rounds stay; %NULL keeps all rounds
 *
 * Counts repeated rounds instead of drawing them.
 *
 * Complexity: O(events) when @pins has changed.
 */
void
quo_fold_collapse (QuoFold *self,
                   GArray  *pins)
{
  g_return_if_fail (self != NULL);

  if (pins == NULL || self->pins == NULL
        ? pins == self->pins
        : pins->len == self->pins->len &&
          (pins->len == 0 ||
           memcmp (pins->data, self->pins->data, pins->len * sizeof (QuoTime)) == 0))
    return;
  g_clear_pointer (&self->pins, g_array_unref);
  self->pins = pins != NULL ? g_array_ref (pins) : NULL;
  self->n_openings++;
  quo_fold_extend (self);
}

/**
 * quo_fold_keep:
 * @only: (nullable): what alone is drawn; everything else is left out, and not counted
 *   either
 *
 * Complexity: O(events) when it is not the same as before.
 */
void
quo_fold_keep (QuoFold *self,
               QuoFind *only)
{
  g_return_if_fail (self != NULL);

  if (self->only == only)
    return;
  g_clear_pointer (&self->only, quo_find_unref);
  self->only = only != NULL ? quo_find_ref (only) : NULL;
  self->n_openings++;
  quo_fold_extend (self);
}

/**
 * quo_fold_limit:
 * @to: inclusive; 0 for the end of the run
 *
 * Counts only the messages that are sent from @from to @to.
 *
 * Complexity: O(events) when the range has changed.
 */
void
quo_fold_limit (QuoFold *self,
                QuoTime  from,
                QuoTime  to)
{
  g_return_if_fail (self != NULL);

  if (self->from == from && self->to == to)
    return;
  self->from = from;
  self->to = to;
  self->n_openings++;
  quo_fold_extend (self);
}

/**
 * quo_fold_open:
 * @opened: (nullable) (element-type guint32): the first messages of the quiet lines that
 *   are open; is not changed as long as anybody holds it
 *
 * Draws what these lines stand for below them. Does nothing when they are open already.
 *
 * Complexity: O(events) when something has changed.
 */
void
quo_fold_open (QuoFold *self,
               GArray  *opened)
{
  g_return_if_fail (self != NULL);

  if (self->opened == opened)
    return;
  g_clear_pointer (&self->opened, g_array_unref);
  self->opened = opened != NULL ? g_array_ref (opened) : NULL;
  self->n_openings++;
  quo_fold_lay_out (self);
}

/**
 * quo_fold_narrate:
 * @scenario: (nullable): the scenario whose narration is shown
 *
 * Draws the last exchange of messages before each narration step, even if it is routine.
 *
 * Complexity: O(events) when @scenario has changed.
 */
void
quo_fold_narrate (QuoFold *self, QuoScenario *scenario)
{
  if (self->narrated == scenario)
    return;
  g_clear_pointer (&self->narrated, quo_scenario_unref);
  self->narrated = scenario != NULL ? quo_scenario_ref (scenario) : NULL;
  self->n_openings++;
  quo_fold_extend (self);
}
