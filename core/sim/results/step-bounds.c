/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "sim/results/step-bounds.h"

#include "sim/sim-private.h"

static gboolean
is_instant (QuoSim *self, guint32 sync)
{
  const QuoDiskConfig *disk = &self->config->disk;
  QuoEvent event;

  quo_trace_read (self->trace, sync, &event);
  return disk->sync == NULL && (disk->writes == NULL || disk->writes[event.what] == NULL);
}

/* A client's retry comes later than its cause, and an imported event may have no cause. */
static gboolean
is_immediate (QuoTrace *trace, guint32 event)
{
  guint32 cause = quo_trace_cause (trace, event);

  return cause < event && quo_trace_time (trace, cause) == quo_trace_time (trace, event);
}

static gboolean
is_observation (QuoTrace *trace, guint32 event)
{
  QuoEventKind kind = quo_trace_kind (trace, event);

  return kind == QUO_EVENT_VIOLATION || kind == QUO_EVENT_PROGRESS;
}

static gboolean
has_same_actor (QuoTrace *trace, guint32 event)
{
  guint32 before = event - 1;

  while (before > 0 && is_observation (trace, before))
    before--;
  return quo_trace_node (trace, before) == quo_trace_node (trace, event);
}

/* Returns whether @event belongs to the same step as the event before it. */
gboolean
quo_sim_continues_step (QuoSim *self, guint32 event)
{
  QuoTrace *trace = self->trace;
  QuoEventKind kind = quo_trace_kind (trace, event);
  gboolean is_effect = kind == QUO_EVENT_SEND || kind == QUO_EVENT_NOTE || kind == QUO_EVENT_RETURN
                       || kind == QUO_EVENT_FALLBACK || kind == QUO_EVENT_BREAKER;

  if (!is_immediate (trace, event))
    return FALSE;
  if (kind == QUO_EVENT_SYNC)
    return is_instant (self, event);
  return is_effect ? has_same_actor (trace, event) : is_observation (trace, event);
}

/* Returns whether @event begins a step at which stepping stops. */
gboolean
quo_sim_is_stop (QuoSim *self, guint32 event)
{
  QuoEventKind kind = quo_trace_kind (self->trace, event);

  if (kind == QUO_EVENT_SYNC)
    return !quo_sim_continues_step (self, event);
  return kind == QUO_EVENT_DELIVER || kind == QUO_EVENT_TIMEOUT || kind == QUO_EVENT_COMMAND
         || kind == QUO_EVENT_RESTART;
}

/* Returns the first event of the step that contains @event. */
guint32
quo_sim_step_first (QuoSim *self, guint32 event)
{
  while (quo_sim_continues_step (self, event))
    event--;
  return event;
}

/* Returns the last event of the step that contains @event. */
guint32
quo_sim_step_last (QuoSim *self, guint32 event)
{
  while (event + 1 < quo_trace_length (self->trace) && quo_sim_continues_step (self, event + 1))
    event++;
  return event;
}

/* Returns the last stop before the step that contains @event, or QUO_NO_EVENT. */
guint32
quo_sim_previous_step (QuoSim *self, guint32 event)
{
  for (guint32 i = quo_sim_step_first (self, event); i-- > 0;)
    if (quo_sim_is_stop (self, i))
      return i;
  return QUO_NO_EVENT;
}

/* Returns the first stop after @event, or QUO_NO_EVENT. */
guint32
quo_sim_next_step (QuoSim *self, guint32 event)
{
  for (guint32 i = event + 1; i < quo_trace_length (self->trace); i++)
    if (quo_sim_is_stop (self, i))
      return i;
  return QUO_NO_EVENT;
}

/* Like quo_sim_step_first(), but a message that has arrived by @time stands for its delivery. */
guint32
quo_sim_step_at (QuoSim *self, guint32 event, QuoTime time)
{
  QuoTrace *trace = quo_sim_trace (self);
  guint32 end = quo_trace_kind (trace, event) == QUO_EVENT_SEND ? quo_trace_peer (trace, event)
                                                                : QUO_NO_EVENT;
  gboolean has_arrived = end != QUO_NO_EVENT && quo_trace_time (trace, end) <= time;

  return quo_sim_step_first (self, has_arrived ? end : event);
}
