/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The engine's figures for a trace that it did not simulate. */

#include "sim/adopt.h"

#include "sim/sim-private.h"
#include "trace/annotations.h"

static void
count_operation (QuoSim  *self,
                 guint32  index)
{
  QuoEvent call;
  QuoEvent end;

  quo_trace_read (self->trace, index, &call);
  if (call.peer == QUO_NO_EVENT)
    {
      self->n_open++;
      return;
    }
  quo_trace_read (self->trace, call.peer, &end);
  self->figures[end.what == QUO_STATUS_OK ? QUO_FIGURE_OPS_OK
                : end.what == QUO_STATUS_FAILED ? QUO_FIGURE_OPS_FAILED
                                                : QUO_FIGURE_OPS_UNKNOWN]++;
  if (end.what == QUO_STATUS_OK)
    quo_samples_add (self->latencies[call.what], (double) (end.time - call.time));
}

static void
list_violation (QuoSim  *self,
                guint32  index)
{
  QuoViolation violation = { .event = index, .missed = QUO_NO_EVENT };
  QuoEvent event;

  quo_trace_read (self->trace, index, &event);
  violation.invariant = event.what;
  violation.text = g_strdup (quo_trace_violation_text (self->trace, &event));
  g_array_append_val (self->violations, violation);
}

/**
 * quo_sim_adopt_trace:
 * @self: an engine that has not run, and into whose trace a reader has written
 *
 * Counts messages, operations and violations as if the engine had made them.
 */
void
quo_sim_adopt_trace (QuoSim *self)
{
  g_return_if_fail (self != NULL && !self->is_started);

  for (guint32 i = 0; i < quo_trace_length (self->trace); i++)
    {
      QuoEventKind kind = quo_trace_kind (self->trace, i);

      self->figures[QUO_FIGURE_SENT] += kind == QUO_EVENT_SEND;
      self->figures[QUO_FIGURE_DELIVERED] += kind == QUO_EVENT_DELIVER;
      self->figures[QUO_FIGURE_LOST] += kind == QUO_EVENT_LOSE;
      if (kind == QUO_EVENT_INVOKE)
        count_operation (self, i);
      else if (kind == QUO_EVENT_VIOLATION)
        list_violation (self, i);
    }
  self->now = quo_trace_end (self->trace);
}
