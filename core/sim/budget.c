/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The threads of a sweep or search share one memory limit. One thread at a time, the holder, may
 * use all of it. The others share an additional quarter, and wait when that is used up. Waiting
 * changes no result.
 */

#include "sim/budget.h"

#include "base/memory.h"

#include <pthread.h>

#define SHARED_FRACTION 4

/* Growth below this size is not recorded, so small runs never take the lock. */
#define STEP_BYTES ((gsize) 256 << 10)

/* ThreadSanitizer does not see GLib's locks. */
struct _QuoBudget
{
  pthread_mutex_t lock;
  pthread_cond_t has_room;
  gsize shared_bytes; /* of all threads except the holder */
  gboolean has_holder;
};

typedef struct
{
  QuoBudget *budget; /* NULL outside quo_budget_enter() and quo_budget_leave() */
  gsize n_bytes;     /* its part of shared_bytes */
  gboolean is_holder;
} Account;

static _Thread_local Account account;
static QuoLimitObserver limit_observer;

/**
 * quo_budget_new:
 *
 * Returns: (transfer full): a budget that no thread uses yet
 */
QuoBudget *
quo_budget_new (void)
{
  QuoBudget *self = g_new0 (QuoBudget, 1);

  pthread_mutex_init (&self->lock, NULL);
  pthread_cond_init (&self->has_room, NULL);

  return self;
}

/**
 * quo_budget_free:
 * @self: (transfer full): a budget that every thread has left
 */
void
quo_budget_free (QuoBudget *self)
{
  g_assert (self->shared_bytes == 0 && !self->has_holder);

  pthread_cond_destroy (&self->has_room);
  pthread_mutex_destroy (&self->lock);
  g_free (self);
}

/**
 * quo_budget_enter:
 * @self: a budget
 *
 * Charges the calling thread's simulations to @self until quo_budget_leave(). Meanwhile the thread
 * must run one simulation at a time, and must not wait for another thread that uses @self.
 */
void
quo_budget_enter (QuoBudget *self)
{
  g_return_if_fail (account.budget == NULL);

  account.budget = self;
}

/**
 * quo_budget_leave:
 *
 * Returns the calling thread's share, after it has freed its simulations.
 */
void
quo_budget_leave (void)
{
  QuoBudget *self = account.budget;

  g_return_if_fail (self != NULL);

  /* The next holder is another thread, which cannot reuse this thread's heap. */
  if (account.is_holder)
    quo_memory_trim ();
  if (account.is_holder || account.n_bytes > 0)
    {
      pthread_mutex_lock (&self->lock);
      self->shared_bytes -= account.n_bytes;
      self->has_holder &= !account.is_holder;
      pthread_cond_broadcast (&self->has_room);
      pthread_mutex_unlock (&self->lock);
    }
  account = (Account){ 0 };
}

/**
 * quo_budget_charge:
 * @n_bytes: the current size of the calling thread's simulation
 * @max_bytes: its memory limit
 *
 * Blocks until the simulation may grow further. Does nothing if the thread has no budget.
 */
void
quo_budget_charge (gsize n_bytes, guint64 max_bytes)
{
  QuoBudget *self = account.budget;

  if (self == NULL || account.is_holder || n_bytes < account.n_bytes + STEP_BYTES)
    return;

  pthread_mutex_lock (&self->lock);
  self->shared_bytes += n_bytes - account.n_bytes;
  account.n_bytes = n_bytes;
  while (self->has_holder && self->shared_bytes > max_bytes / SHARED_FRACTION)
    pthread_cond_wait (&self->has_room, &self->lock);
  if (self->shared_bytes > max_bytes / SHARED_FRACTION)
    {
      self->has_holder = account.is_holder = TRUE;
      self->shared_bytes -= account.n_bytes;
      account.n_bytes = 0;
      pthread_cond_broadcast (&self->has_room);
    }
  pthread_mutex_unlock (&self->lock);
}

/**
 * quo_budget_set_observer:
 * @observer: (nullable): learns the memory limit of every simulation in the process
 *
 * Call this before any simulation starts.
 */
void
quo_budget_set_observer (QuoLimitObserver observer)
{
  limit_observer = observer;
}

/**
 * quo_budget_notify:
 * @max_bytes: the memory limit of a simulation
 * @is_starting: %FALSE if the simulation is being freed
 */
void
quo_budget_notify (guint64 max_bytes, gboolean is_starting)
{
  if (limit_observer != NULL)
    limit_observer (max_bytes, is_starting);
}
