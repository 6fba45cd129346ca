/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Randomness is keyed, so runs that differ in one action are the same event by event
 * until it has its first effect.
 */

#include "trace/text/difference.h"

#include "trace/text/describe.h"

#include <string.h>

/* Whether a number means the same name in both, as far as both have names. */
static gboolean
have_same_names (QuoTrace *one,
                 QuoTrace *other)
{
  const QuoNames *names[2] = { quo_trace_names (one), quo_trace_names (other) };
  guint32 n = MIN (quo_names_get_n (names[0]), quo_names_get_n (names[1]));

  if (names[0] == names[1])
    return TRUE;
  for (guint32 i = 0; i < n; i++)
    if (strcmp (quo_names_get (names[0], i), quo_names_get (names[1], i)) != 0)
      return FALSE;

  return TRUE;
}

/* Returns the declared fields of a protocol's own message or note, and NULL for any other event. */
static const QuoColumn *
find_fields (QuoTrace       *trace,
             const QuoEvent *event)
{
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  gboolean is_message = event->kind == QUO_EVENT_SEND || event->kind == QUO_EVENT_DELIVER;

  if (is_message && event->what != QUO_MESSAGE_REQUEST && event->what != QUO_MESSAGE_REPLY)
    return declaration->messages[event->what].fields;

  return event->kind == QUO_EVENT_NOTE ? declaration->notes[event->what].fields : NULL;
}

/* Labels leave out fields such as terms and indices. The events are of the same kind. */
static gboolean
have_same_fields (QuoTrace       *one,
                  const QuoEvent *first,
                  QuoTrace       *other,
                  const QuoEvent *second)
{
  const QuoColumn *fields = find_fields (one, first);

  for (guint i = 0; fields != NULL && i < first->n_values; i++)
    {
      gint64 here = first->values[i], there = second->values[i];
      gboolean are_names = fields[i].type == QUO_TYPE_NAME && here >= 0 && there >= 0;

      if (are_names ? !g_str_equal (quo_names_get (quo_trace_names (one), (guint32) here),
                                    quo_names_get (quo_trace_names (other), (guint32) there))
                    : here != there)
        return FALSE;
    }

  return TRUE;
}

static gboolean
say_the_same (QuoTrace       *one,
              const QuoEvent *first,
              QuoTrace       *other,
              const QuoEvent *second)
{
  g_autoptr (GString) here = g_string_new (NULL);
  g_autoptr (GString) there = g_string_new (NULL);

  quo_describe_event (one, first, here);
  quo_describe_event (other, second, there);

  return g_string_equal (here, there);
}

/* The number of an action moves when one is added before it, and says nothing. */
static gboolean
is_same_event (QuoTrace *one,
               QuoTrace *other,
               guint32   event,
               guint32   twin,
               gboolean  has_same_names)
{
  QuoEvent first, second;

  quo_trace_read (one, event, &first);
  quo_trace_read (other, twin, &second);
  if (first.time != second.time || first.kind != second.kind
      || first.node != second.node)
    return FALSE;
  if (first.kind == QUO_EVENT_ACTION)
    return TRUE;
  if (first.what != second.what || first.to != second.to || first.n_values != second.n_values)
    return FALSE;
  /* A partition has a row for each client, but one more client makes no difference until it acts. */
  if (first.kind != QUO_EVENT_LINKS && first.n_rows != second.n_rows)
    return FALSE;
  if (!has_same_names)
    return have_same_fields (one, &first, other, &second)
           && say_the_same (one, &first, other, &second);

  return memcmp (first.values, second.values, first.n_values * sizeof (gint64)) == 0;
}

/* At most this many events of one moment are compared. */
#define SAME_TIME_MAX 4096

static gboolean
end_alike (QuoTrace *one,
           guint32   end,
           QuoTrace *other,
           guint32   other_end)
{
  if (end == QUO_NO_EVENT || other_end == QUO_NO_EVENT)
    return end == other_end;

  return is_same_event (one, other, end, other_end, FALSE);
}

/**
 * quo_trace_find_twin:
 * @one: a trace
 * @event: one of its events
 * @other: another trace
 *
 * A message or an operation is the same only when it also ends in the same way.
 *
 * Returns: the event of @other that says the same at the same time, or %QUO_NO_EVENT
 */
guint32
quo_trace_find_twin (QuoTrace *one,
                     guint32   event,
                     QuoTrace *other)
{
  QuoTime time = quo_trace_time (one, event);
  QuoEventKind kind = quo_trace_kind (one, event);
  guint node = quo_trace_node (one, event);
  guint32 from = time > 0 ? quo_trace_find (other, time - 1) : 0;
  guint32 to = MIN (quo_trace_find (other, time), from + SAME_TIME_MAX);
  gboolean has_end = kind == QUO_EVENT_SEND || kind == QUO_EVENT_INVOKE;

  for (guint32 i = from; i < to; i++)
    if (quo_trace_node (other, i) == node && is_same_event (one, other, event, i, FALSE)
        && (!has_end
            || end_alike (one, quo_trace_peer (one, event), other, quo_trace_peer (other, i))))
      return i;

  return QUO_NO_EVENT;
}

static QuoTime
find_arrival (QuoTrace *trace, guint32 send)
{
  guint32 end = quo_trace_peer (trace, send);

  return end != QUO_NO_EVENT ? quo_trace_time (trace, end) : QUO_TIME_NEVER;
}

/* The traces have their first @n_same events in common. */
static QuoTime
find_departure (QuoTrace *one, QuoTrace *other, guint32 n_same)
{
  for (guint32 i = 0; i < n_same; i++)
    if (quo_trace_kind (one, i) == QUO_EVENT_SEND
        && find_arrival (one, i) != find_arrival (other, i))
      return quo_trace_time (one, i);
  return QUO_TIME_NEVER;
}

/**
 * quo_trace_difference:
 * @one: a trace
 * @other: of the same protocol
 * @ret_difference: (out): where they part
 *
 * Events are compared by what they say, not by their numbers or by the names' numbers.
 *
 * Returns: whether there is a difference
 */
gboolean
quo_trace_difference (QuoTrace      *one,
                      QuoTrace      *other,
                      QuoDifference *ret_difference)
{
  guint32 lengths[2] = { quo_trace_length (one), quo_trace_length (other) };
  gboolean has_same_names;
  guint32 event = 0;

  g_return_val_if_fail (ret_difference != NULL, FALSE);

  has_same_names = have_same_names (one, other);
  while (event < MIN (lengths[0], lengths[1])
         && is_same_event (one, other, event, event, has_same_names))
    event++;
  if (event == lengths[0] && event == lengths[1])
    return FALSE;

  ret_difference->events[0] = event < lengths[0] ? event : QUO_NO_EVENT;
  ret_difference->events[1] = event < lengths[1] ? event : QUO_NO_EVENT;
  ret_difference->is_second
    = event >= lengths[0]
      || (event < lengths[1]
          && (quo_trace_time (other, event) < quo_trace_time (one, event)
              || (quo_trace_time (other, event) == quo_trace_time (one, event)
                  && quo_trace_kind (other, event) == QUO_EVENT_ACTION)));
  ret_difference->time
    = quo_trace_time (ret_difference->is_second ? other : one, event);

  QuoTime departure = find_departure (one, other, event);

  ret_difference->departure = MIN (departure, ret_difference->time);

  return TRUE;
}

/**
 * quo_trace_difference_text:
 * @one: a trace
 * @other: the other one
 * @difference: of both
 *
 * Returns: (transfer full): what happened first that the other run has not, as
 *   "S1: resumes"
 */
char *
quo_trace_difference_text (QuoTrace            *one,
                           QuoTrace            *other,
                           const QuoDifference *difference)
{
  QuoTrace *trace = difference->is_second ? other : one;
  GString *text = g_string_new (NULL);

  quo_describe_with_node (trace, difference->events[difference->is_second], text);

  return g_string_free (text, FALSE);
}
