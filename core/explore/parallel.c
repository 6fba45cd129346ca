/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "explore/parallel.h"

#include "sim/budget.h"

/* At most this many results wait for their turn behind a slow piece. */
#define AHEAD_MAX 1024

/* Progress is reported, and cancellation checked, at this interval in µs. */
#define PATIENCE 50000

/* The threads share only atomic values. The lock prevents lost wake-ups. */
typedef struct
{
  const QuoParallelWork *work;
  gpointer              user_data;
  const volatile gint  *is_cancelled;
  guint                 n_total;
  QuoBudget            *budget;

  gint                  is_over;          /* atomic */
  guint                 n_begun;          /* atomic */
  guint                 n_done;           /* atomic */
  guint                 n_told;           /* atomic */
  gpointer              ready[AHEAD_MAX]; /* atomic; by index modulo the length */

  GMutex                lock;
  GCond                 is_changed;
} Crew;

static gboolean
is_over (Crew *self)
{
  return g_atomic_int_get (&self->is_over) != 0;
}

static void
wake (Crew *self)
{
  g_mutex_lock (&self->lock);
  g_cond_broadcast (&self->is_changed);
  g_mutex_unlock (&self->lock);
}

/* Whether the ring of results has a free slot for this index. */
static gboolean
has_room (Crew  *self,
          guint  index)
{
  return index - (guint) g_atomic_int_get (&self->n_told) < AHEAD_MAX;
}

static gpointer
next_ready (Crew *self)
{
  return g_atomic_pointer_get (&self->ready[self->n_told % AHEAD_MAX]);
}

/* Sleeps until something changes. It times out, because cancelling wakes nobody. */
static void
wait_for (Crew     *self,
          gboolean  is_room,
          guint     index)
{
  g_mutex_lock (&self->lock);
  if (is_room ? !has_room (self, index) : next_ready (self) == NULL)
    g_cond_wait_until (&self->is_changed, &self->lock,
                       g_get_monotonic_time () + PATIENCE);
  g_mutex_unlock (&self->lock);
}

static gpointer
make_results (gpointer data)
{
  Crew *self = data;

  while (!is_over (self))
    {
      guint index = (guint) g_atomic_int_add (&self->n_begun, 1);

      if (index >= self->n_total)
        return NULL;
      while (!has_room (self, index) && !is_over (self))
        wait_for (self, TRUE, index);
      if (is_over (self))
        return NULL;
      quo_budget_enter (self->budget);
      g_atomic_pointer_set (&self->ready[index % AHEAD_MAX],
                            self->work->make (index, &self->is_over,
                                              self->user_data));
      quo_budget_leave ();
      g_atomic_int_inc (&self->n_done);
      wake (self);
    }

  return NULL;
}

/* Reports the results in order, until all are reported or the work is stopped. Results
 * made after a stop are incomplete, and are not reported. */
static void
tell_results (Crew *self)
{
  while (self->n_told < self->n_total && !is_over (self))
    {
      gpointer result = next_ready (self);

      if (self->is_cancelled != NULL && g_atomic_int_get (self->is_cancelled) != 0)
        g_atomic_int_set (&self->is_over, 1);
      else if (result == NULL)
        wait_for (self, FALSE, 0);
      else
        {
          if (!self->work->tell (self->n_told, result, self->user_data))
            g_atomic_int_set (&self->is_over, 1);
          self->work->clear (result, self->user_data);
          g_atomic_pointer_set (&self->ready[self->n_told % AHEAD_MAX], NULL);
          g_atomic_int_inc (&self->n_told);
          wake (self);
        }
      if (self->work->progress != NULL)
        self->work->progress ((guint) g_atomic_int_get (&self->n_done),
                              self->user_data);
    }
  wake (self);
}

/* Returns how many results were reported. An @n_threads of 0 means one for each
 * core. */
guint
quo_parallel_do (const QuoParallelWork *work,
                 guint                  n_total,
                 guint                  n_threads,
                 const volatile gint   *is_cancelled,
                 gpointer               user_data)
{
  g_autoptr (QuoBudget) budget = quo_budget_new ();
  Crew self = {
    .work = work, .user_data = user_data, .is_cancelled = is_cancelled,
    .n_total = n_total, .budget = budget
  };
  g_autofree GThread **threads = NULL;

  g_return_val_if_fail (work != NULL && n_total <= G_MAXINT, 0);

  n_threads = n_threads > 0 ? n_threads : g_get_num_processors ();
  n_threads = MIN (n_threads, n_total);
  threads = g_new (GThread *, n_threads);
  g_mutex_init (&self.lock);
  g_cond_init (&self.is_changed);
  for (guint i = 0; i < n_threads; i++)
    threads[i] = g_thread_new ("explore", make_results, &self);
  tell_results (&self);
  for (guint i = 0; i < n_threads; i++)
    g_thread_join (threads[i]);

  for (guint i = 0; i < AHEAD_MAX; i++)
    if (self.ready[i] != NULL)
      work->clear (self.ready[i], user_data);
  g_cond_clear (&self.is_changed);
  g_mutex_clear (&self.lock);

  return self.n_told;
}

/* Work can be dealt out to @n_parts machines in turn; 0 means that it is undivided.
 * Returns how many of @n_total pieces go to @part, which counts from 1. */
guint
quo_parallel_share (guint part,
                    guint n_parts,
                    guint n_total)
{
  if (n_parts == 0)
    return n_total;

  return n_total >= part ? (n_total - part) / n_parts + 1 : 0;
}

/* Returns the index that the @nth piece of a part has in the undivided work. */
guint
quo_parallel_index (guint part,
                    guint n_parts,
                    guint nth)
{
  return n_parts > 0 ? part - 1 + nth * n_parts : nth;
}
