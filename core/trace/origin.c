/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "trace/origin.h"

#include "trace/trigger.h"

/* A timer that the script fires is part of that action. */
static gboolean
is_expiry (QuoTrace *trace, guint32 event)
{
  guint32 cause = quo_trace_cause (trace, event);

  return quo_trace_kind (trace, event) == QUO_EVENT_TIMEOUT
         && quo_trace_kind (trace, cause) != QUO_EVENT_ACTION;
}

/**
 * quo_trace_message_origin:
 * @n_timeouts_max: how many timeouts the chain may pass; it begins at the one before those
 *
 * Follows the causes of @send back, which may also be an event other than a message.
 *
 * Returns: %FALSE if there are more than %QUO_TRIGGER_CAUSES_MAX
 */
gboolean
quo_trace_message_origin (QuoTrace *trace,
                          guint32 send,
                          guint n_timeouts_max,
                          QuoMessageOrigin *ret_origin)
{
  QuoMessageOrigin origin = { .action = QUO_ORIGIN_ANY, .last_timeout = -1 };
  guint32 event = send;

  for (guint i = 0; i < QUO_TRIGGER_CAUSES_MAX; i++, event = quo_trace_cause (trace, event))
    {
      gboolean has_cause = quo_trace_cause (trace, event) < event;

      if (quo_trace_node (trace, event) != G_MAXUINT)
        origin.node = quo_trace_node (trace, event);
      if (quo_trace_kind (trace, event) == QUO_EVENT_SEND && origin.n_timeouts == 0)
        origin.n_hops++;
      if (has_cause && !is_expiry (trace, event))
        continue;
      if (has_cause && origin.n_timeouts < n_timeouts_max)
        {
          origin.n_timeouts++;
          origin.last_timeout = MAX (origin.last_timeout, quo_trace_time (trace, event));
          continue;
        }

      QuoEvent first;

      quo_trace_read (trace, event, &first);
      origin.time = first.time;
      if (first.kind == QUO_EVENT_ACTION)
        origin.action = first.what;
      *ret_origin = origin;
      return TRUE;
    }
  return FALSE;
}

/**
 * quo_trace_message_has_origin:
 *
 * Returns: whether the message @send follows from @origin
 */
gboolean
quo_trace_message_has_origin (QuoTrace *trace, guint32 send, const QuoMessageOrigin *origin)
{
  QuoMessageOrigin own;

  if (quo_trace_time (trace, send) < origin->time)
    return FALSE;
  /* A timer that keeps to fixed rounds expires at the same time, whatever has started it. */
  if (origin->last_timeout >= 0 && quo_trace_message_origin (trace, send, 0, &own))
    {
      gboolean is_same_round = own.time == origin->last_timeout && own.action == QUO_ORIGIN_ANY;

      if (is_same_round && (origin->n_hops == QUO_ORIGIN_ANY || own.n_hops == origin->n_hops))
        return TRUE;
    }
  if (!quo_trace_message_origin (trace, send, origin->n_timeouts, &own))
    return FALSE;

  gboolean has_action = origin->action == QUO_ORIGIN_ANY || origin->action == own.action;
  gboolean has_hops = origin->n_hops == QUO_ORIGIN_ANY || origin->n_hops == own.n_hops;

  return has_action && has_hops && own.time == origin->time && own.node == origin->node
         && own.n_timeouts == origin->n_timeouts;
}
