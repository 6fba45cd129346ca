/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "check/watchdog.h"

#include "base/memory.h"

#define POLL_US 10000

struct _QuoWatchdog
{
  QuoLimits limits;
  QuoWatchdogPoll poll;
  gpointer user_data;
  gint stop;
  GAsyncQueue *finished;
  GThread *thread;
};

/**
 * quo_limits_start:
 * @self: limits, which count from now on
 */
void
quo_limits_start (QuoLimits *self)
{
  self->start_us = g_get_monotonic_time ();
  self->n_bytes_before = quo_memory_resident ();
}

static void
inspect (QuoWatchdog *self)
{
  QuoTime elapsed = (g_get_monotonic_time () - self->limits.start_us) * 1000;

  if (self->poll != NULL
      && !self->poll ((double) elapsed / (double) self->limits.time, self->user_data))
    g_atomic_int_set (&self->stop, TRUE);
  else if (quo_memory_resident () - self->limits.n_bytes_before > self->limits.n_bytes)
    g_atomic_int_set (&self->stop, QUO_STOP_MEMORY_LIMIT);
  else if (elapsed >= self->limits.time)
    g_atomic_int_set (&self->stop, QUO_STOP_TIME_LIMIT);
}

static gpointer
watch (gpointer data)
{
  QuoWatchdog *self = data;

  while (g_atomic_int_get (&self->stop) == 0
         && g_async_queue_timeout_pop (self->finished, POLL_US) == NULL)
    inspect (self);

  return NULL;
}

/**
 * quo_watchdog_new:
 * @limits: after quo_limits_start()
 * @poll: (nullable): reports progress, or cancels
 *
 * Returns: (transfer full): a watchdog that samples time and memory every 10 ms until it is freed
 */
QuoWatchdog *
quo_watchdog_new (const QuoLimits *limits, QuoWatchdogPoll poll, gpointer user_data)
{
  QuoWatchdog *self = g_new (QuoWatchdog, 1);

  *self = (QuoWatchdog){ *limits, poll, user_data, .finished = g_async_queue_new () };
  inspect (self);
  self->thread = g_thread_new ("limits", watch, self);

  return self;
}

/**
 * quo_watchdog_free:
 * @self: (transfer full): a watchdog whose flag is no longer in use
 */
void
quo_watchdog_free (QuoWatchdog *self)
{
  g_async_queue_push (self->finished, self);
  g_thread_join (self->thread);
  g_async_queue_unref (self->finished);
  g_free (self);
}

/**
 * quo_watchdog_flag:
 *
 * Returns: (transfer none): a cancellation flag, which becomes %QUO_STOP_TIME_LIMIT,
 *   %QUO_STOP_MEMORY_LIMIT or %TRUE
 */
const volatile gint *
quo_watchdog_flag (QuoWatchdog *self)
{
  return &self->stop;
}
