/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * A drain dequeues until the queue is empty, and returns the elements. It becomes one dequeue for
 * each element, and a last one that finds nothing.
 *
 * If no other event falls within the drain, these run in sequence. Otherwise any division of its
 * interval would invent an order between clients, so each dequeue spans the whole interval, on a
 * process of its own.
 */

#include "history/formats/events.h"

#include "base/gettext.h"

static gboolean
is_client (const QuoEventFile *file, guint32 position)
{
  return quo_event_at (file, position)->type != QUO_EVENT_NEMESIS;
}

static gboolean
is_alone (const QuoEventFile *file, guint32 call)
{
  guint32 next = call + 1;

  while (!is_client (file, next))
    next++;

  return next == quo_event_at (file, call)->partner;
}

static void
add_dequeue (QuoEventFile *file, GArray *out, QuoFileEvent event, QuoTerm element, guint nth)
{
  if (nth > 0)
    {
      g_autofree char *label
        = g_strdup_printf ("%s/%u", quo_term_text (&file->terms, event.process), nth);

      event.process = quo_terms_add_word (&file->terms, label);
    }
  event.kind = QUO_OPERATION_DEQUEUE;
  event.value = element;
  event.partner = QUO_NO_EVENT_INDEX;
  g_array_append_val (out, event);
}

/* Expands an event of the successful drain at @position. Returns whether it overlaps others. */
static gboolean
expand (QuoEventFile *file, GArray *out, guint32 position, const QuoFileEvent *event)
{
  const QuoFileEvent *call = quo_event_at (file, position);
  const QuoFileEvent *end = quo_event_at (file, call->partner);
  guint n = quo_term_length (&file->terms, end->value);
  gboolean overlaps = !is_alone (file, position);

  for (guint i = 0; i <= n; i++)
    {
      QuoTerm element = quo_term_nth (&file->terms, end->value, i);
      QuoFileEvent next = *call;

      if (overlaps)
        add_dequeue (file, out, *event, element, i);
      else if (event == end)
        {
          next.time = i > 0 ? end->time : call->time;
          add_dequeue (file, out, next, element, 0);
          add_dequeue (file, out, *end, element, 0);
        }
    }

  return overlaps && n > 0;
}

/* Returns FALSE if the drain cannot be expanded. A failed drain is a failed dequeue. */
static gboolean
check_drain (QuoEventFile *file, QuoFileEvent *call)
{
  const QuoFileEvent *ok = quo_event_completion (file, call, QUO_EVENT_OK);

  if (quo_event_completion (file, call, QUO_EVENT_FAIL) != NULL)
    {
      call->kind = QUO_OPERATION_DEQUEUE;
      return TRUE;
    }
  if (ok == NULL)
    return quo_events_fail (file, call->place,
                            _ ("an indeterminate drain cannot be checked, because it may have "
                               "removed any number of elements"));

  return quo_term_is_nil (ok->value) || quo_term_has_elements (&file->terms, ok->value)
         || quo_events_fail (file, ok->place, _ ("a drain must return a list of elements"));
}

gboolean
quo_events_expand_drains (QuoEventFile *file)
{
  gboolean has_drain = FALSE;
  gboolean overlaps = FALSE;
  GArray *out;

  for (guint32 i = 0; i < file->events->len && quo_events_have (file, QUO_VERB_DRAIN); i++)
    {
      QuoFileEvent *call = quo_event_at (file, i);

      if (call->type != QUO_EVENT_INVOKE || call->kind != QUO_VERB_DRAIN)
        continue;
      if (!check_drain (file, call))
        return FALSE;
      has_drain = TRUE;
    }
  if (!has_drain)
    return TRUE;

  out = g_array_new (FALSE, FALSE, sizeof (QuoFileEvent));
  for (guint32 i = 0; i < file->events->len; i++)
    {
      QuoFileEvent *event = quo_event_at (file, i);
      guint32 call = event->type == QUO_EVENT_INVOKE ? i : event->partner;

      if (is_client (file, i) && quo_event_at (file, call)->kind == QUO_VERB_DRAIN)
        overlaps |= expand (file, out, call, event);
      else
        g_array_append_val (out, *event);
    }
  g_array_unref (file->events);
  file->events = out;
  /* Assumption "drain": A drain is treated as a series of dequeues that empties the queue. */
  quo_events_note (file, "drain", "%s",
                   overlaps ? _ ("A drain is treated as a series of dequeues that empties the "
                                 "queue. If a drain overlaps other operations, the order of its "
                                 "dequeues is not checked.")
                            : _ ("A drain is treated as a series of dequeues that empties the "
                                 "queue."));

  return quo_events_pair (file);
}
