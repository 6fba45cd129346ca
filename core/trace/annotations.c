/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "trace/annotations.h"

#include "base/digits.h"
#include "base/gettext.h"
#include "trace/trace-private.h"

/**
 * quo_trace_put_violation_text:
 * @self: a trace whose latest event is a violation that has its invariant
 * @text: the message, which is copied
 *
 * Completes the event. Only the ordinal of the message is stored in the event itself.
 */
void
quo_trace_put_violation_text (QuoTrace *self, const char *text)
{
  if (self->violation_texts == NULL)
    self->violation_texts = g_ptr_array_new_with_free_func (g_free);
  quo_trace_put (self, self->violation_texts->len);
  g_ptr_array_add (self->violation_texts, g_strdup (text));
}

/**
 * quo_trace_violation_text:
 * @self: a trace
 * @violation: one of its violation events
 *
 * Returns: (transfer none): the message that describes the violation
 */
const char *
quo_trace_violation_text (QuoTrace *self, const QuoEvent *violation)
{
  g_return_val_if_fail (violation->kind == QUO_EVENT_VIOLATION, "");

  return g_ptr_array_index (self->violation_texts, violation->values[0]);
}

/* Each map entry is a bit set for 32 consecutive operations of one client. */
static gint64
read_key (guint client, gint64 serial)
{
  return quo_map_pair (client, serial >> 5);
}

/**
 * quo_trace_mark_read:
 * @self: a trace
 * @client: a participant
 * @serial: the number of a read that @client invokes
 *
 * Replies and returns carry only the number of their operation. This index tells an empty read
 * from the acknowledgement of a write without a search for the invocation.
 */
void
quo_trace_mark_read (QuoTrace *self, guint client, gint64 serial)
{
  gint64 key = read_key (client, serial);

  quo_map_set (&self->reads, key, quo_map_get (&self->reads, key) | (gint64) 1 << (serial & 31));
}

/**
 * quo_trace_is_read:
 * @self: a trace
 * @client: a participant
 * @serial: the number of one of its operations
 *
 * Returns: whether the operation is a read
 */
gboolean
quo_trace_is_read (QuoTrace *self, guint client, gint64 serial)
{
  return (quo_map_get (&self->reads, read_key (client, serial)) >> (serial & 31) & 1) != 0;
}

/**
 * quo_trace_mark_void:
 * @self: a trace
 * @index: the send of a response that its client discards as too old, a note that the rest of
 *   its step has made untrue, the restoration of a link that was not cut, a repair that another
 *   fault undoes at once, or a command that its node rejects
 */
void
quo_trace_mark_void (QuoTrace *self, guint32 index)
{
  quo_map_set (&self->void_events, index, TRUE);
}

/* Returns whether quo_trace_mark_void() has marked the event. */
gboolean
quo_trace_is_void (QuoTrace *self, guint32 index)
{
  return quo_map_get (&self->void_events, index) != 0;
}

/* Records that the script delays or holds the message @send. */
void
quo_trace_mark_delayed (QuoTrace *self, guint32 send)
{
  quo_map_set (&self->delayed_sends, send, TRUE);
}

gboolean
quo_trace_has_delays (QuoTrace *self)
{
  return self->delayed_sends.len > 0;
}

gboolean
quo_trace_is_delayed (QuoTrace *self, guint32 send)
{
  return quo_map_get (&self->delayed_sends, send) != 0;
}

/* Records that the latest event, a partition, is what remains after a fault has expired. */
void
quo_trace_mark_easing (QuoTrace *self)
{
  quo_map_set (&self->easings, self->length - 1, TRUE);
}

gboolean
quo_trace_is_easing (QuoTrace *self, guint32 index)
{
  return quo_map_contains (&self->easings, index);
}

/* Records that the next event begins a random fault. @sides is NULL except for a partition. */
void
quo_trace_mark_strike (QuoTrace *self, QuoTime end, const guint32 *sides)
{
  guint n = sides != NULL ? self->n_nodes : 0;
  QuoStrike *strike = quo_map_ensure (&self->strikes, self->length, sizeof (QuoStrike) + n);

  strike->end = end;
  for (guint i = 0; i < n; i++)
    strike->sides[i] = (guint8) sides[i];
}

/* Returns the random fault that an event begins, or NULL. */
const QuoStrike *
quo_trace_strike (QuoTrace *self, guint32 index)
{
  return quo_map_lookup (&self->strikes, index);
}

/**
 * quo_trace_set_step_length:
 * @self: a trace that was imported
 * @step: if the source has no timestamps, step n is at n times this, ns; otherwise 0
 */
void
quo_trace_set_step_length (QuoTrace *self, QuoTime step)
{
  self->step = step;
}

/**
 * quo_trace_step_length:
 * @self: (nullable): a trace
 *
 * Returns: see quo_trace_set_step_length()
 */
QuoTime
quo_trace_step_length (QuoTrace *self)
{
  return self != NULL ? self->step : 0;
}

/**
 * quo_trace_time_text:
 * @self: (nullable): a trace
 * @time: a point in it, ns
 * @n_digits: the number of significant digits of a time
 *
 * Returns: (transfer full): "step 3" in a trace without timestamps, and otherwise "30 ms"
 */
char *
quo_trace_time_text (QuoTrace *self, QuoTime time, int n_digits)
{
  if (quo_trace_step_length (self) == 0)
    return quo_time_format_short (time, n_digits);

  GString *text = g_string_new (_ ("step %u"));
  char digits[QUO_DIGITS_SIZE];

  g_string_replace (text, strchr (text->str, '$') != NULL ? "%1$u" : "%u",
                    quo_digits ((guint) (time / self->step), digits), 1);
  return g_string_free (text, FALSE);
}

/**
 * quo_trace_polls:
 *
 * Returns: (transfer none): the recorded polls in order, valid until the trace grows
 */
const QuoPoll *
quo_trace_polls (QuoTrace *self, guint *ret_n)
{
  *ret_n = self->polls != NULL ? self->polls->len : 0;
  return *ret_n > 0 ? &g_array_index (self->polls, QuoPoll, 0) : NULL;
}

/**
 * quo_trace_late_writes:
 *
 * Returns: (transfer none) (nullable) (element-type QuoLateWrite): the writes, ordered by step
 */
const GArray *
quo_trace_late_writes (QuoTrace *self)
{
  return self->late_writes;
}
