/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A command of the script may give its messages a latency in place of that of their link. */

#include "base/each.h"
#include "sim/sim-private.h"

static gboolean
has_latency (const QuoAction *action)
{
  return action->kind == QUO_ACTION_COMMAND && action->link.latency != NULL;
}

void
quo_command_latencies_init (QuoSim *self)
{
  gboolean is_needed = FALSE;
  guint n = 0;

  quo_each (const QuoAction, action, self->config->actions)
    {
      is_needed |= has_latency (action);
      n = MAX (n, action->script_index + 1);
    }
  if (!is_needed)
    return;
  self->command_latencies = g_new (QuoTime, n);
  quo_each (const QuoAction, action, self->config->actions)
    self->command_latencies[action->script_index]
      = has_latency (action) ? quo_distribution_quantile (action->link.latency, 0.5) : -1;
}

/* Returns the latency that a command of the script gives to its message @send, or -1. */
QuoTime
quo_command_latency (QuoSim *self, guint32 send)
{
  guint32 step = quo_trace_step (self->trace, send);
  QuoEvent action;

  g_assert (self->command_latencies != NULL);
  /* The message may have waited for a disk write. */
  while (quo_trace_kind (self->trace, step) == QUO_EVENT_SYNC
         && quo_trace_cause (self->trace, step) != QUO_NO_EVENT)
    step = quo_trace_step (self->trace, quo_trace_cause (self->trace, step));
  if (quo_trace_kind (self->trace, step) != QUO_EVENT_COMMAND)
    return -1;

  guint32 cause = quo_trace_cause (self->trace, step);

  if (cause == QUO_NO_EVENT || quo_trace_kind (self->trace, cause) != QUO_EVENT_ACTION)
    return -1;
  quo_trace_read (self->trace, cause, &action);
  return self->command_latencies[action.what];
}
