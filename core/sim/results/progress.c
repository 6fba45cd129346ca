/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Whether the cluster answers anybody.
 *
 * Progress has stopped when operations wait and none was answered for as long as the
 * most patient client waits for an answer. An operation that its client gave up was not
 * answered, nor was one for which the client took what it had read before.
 */

#include "sim/sim-private.h"

static void
watch (QuoSim *self)
{
  self->is_watched = TRUE;
  quo_queue_push (self->queue, self->silent_since + self->patience, 0,
                  QUO_DUE (QUO_DUE_PROGRESS, 0));
}

static void
mark (QuoSim            *self,
      QuoProgressChange  change,
      guint32            cause)
{
  const QuoSilence *last = &g_array_index (self->silences, QuoSilence,
                                           self->silences->len - 1);

  quo_sim_append (self, QUO_EVENT_PROGRESS, G_MAXUINT, cause);
  quo_trace_put (self->trace, change);
  quo_trace_put (self->trace, self->now - last->from);
}

/**
 * quo_progress_asked:
 * @self: a simulation in which a client has a further operation
 */
void
quo_progress_asked (QuoSim *self)
{
  if (self->n_open++ > 0)
    return;

  self->silent_since = self->now;
  if (!self->is_watched && !self->is_stalled)
    watch (self);
}

static gboolean
is_answer (QuoSim    *self,
           QuoStatus  status,
           guint32    event)
{
  guint32 cause = quo_trace_cause (self->trace, event);
  QuoEvent fallback;

  if (status != QUO_STATUS_OK && status != QUO_STATUS_FAILED)
    return FALSE;
  if (quo_trace_kind (self->trace, cause) != QUO_EVENT_FALLBACK)
    return quo_trace_kind (self->trace, cause) == QUO_EVENT_DELIVER;

  quo_trace_read (self->trace, cause, &fallback);

  return fallback.what != QUO_FALLBACK_CACHE;
}

static gboolean
has_waited_too_long (const QuoSim *self)
{
  return self->now - self->silent_since >= self->patience;
}

/* A stall is not known to last while nothing is pending. If the next operation gets a timely
 * response, the stall ended when the last one was given up. */
static void
extend_stall (QuoSim   *self,
              gboolean  is_answered)
{
  QuoSilence *last = &g_array_index (self->silences, QuoSilence, self->silences->len - 1);

  if (is_answered && last->is_abandoned && !has_waited_too_long (self))
    return;
  last->is_abandoned = !is_answered && self->n_open == 0;
  last->to = is_answered || last->is_abandoned ? self->now : QUO_TIME_NEVER;
}

/**
 * quo_progress_ended:
 * @self: a simulation in which an operation has ended
 * @status: how
 * @event: its return
 */
void
quo_progress_ended (QuoSim    *self,
                    QuoStatus  status,
                    guint32    event)
{
  self->longest_silence = quo_progress_silence (self);
  self->n_open--;
  if (self->is_stalled)
    extend_stall (self, is_answer (self, status, event));
  if (!is_answer (self, status, event))
    return;

  if (self->is_stalled)
    {
      mark (self, QUO_PROGRESS_RESUMES, event);
      self->is_stalled = FALSE;
    }
  self->silent_since = self->now;
  if (self->n_open > 0 && !self->is_watched)
    watch (self);
}

/**
 * quo_progress_due:
 * @self: a simulation whose progress is to be looked at
 */
void
quo_progress_due (QuoSim *self)
{
  QuoSilence silence = { self->silent_since, QUO_TIME_NEVER, FALSE };

  self->is_watched = FALSE;
  if (self->n_open == 0 || self->is_stalled)
    return;

  if (self->now < self->silent_since + self->patience)
    {
      watch (self);
      return;
    }
  self->is_stalled = TRUE;
  g_array_append_val (self->silences, silence);
  mark (self, QUO_PROGRESS_STOPS, QUO_NO_EVENT);
}

/* Returns: the longest time so far in which operations waited and none was answered,
 *   ns */
QuoTime
quo_progress_silence (const QuoSim *self)
{
  if (self->n_open == 0)
    return self->longest_silence;

  return MAX (self->longest_silence, self->now - self->silent_since);
}

/**
 * quo_sim_n_silences:
 * @self: a simulation
 *
 * Returns: how often progress stopped
 */
guint
quo_sim_n_silences (QuoSim *self)
{
  return self->silences->len;
}

/**
 * quo_sim_silence:
 * @self: a simulation
 * @nth: below the number of silences
 *
 * Returns: from when to when the cluster answered nobody
 */
QuoSilence
quo_sim_silence (QuoSim *self,
                 guint   nth)
{
  QuoSilence silence = g_array_index (self->silences, QuoSilence, nth);

  if (nth + 1 == self->silences->len && self->is_stalled && self->n_open > 0
      && has_waited_too_long (self))
    return (QuoSilence) { silence.from, QUO_TIME_NEVER, FALSE };

  return silence;
}
