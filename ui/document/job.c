/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/job.h"

#include "base/threads.h"

#include <stdlib.h>

/* A job that is blocked, as on a pipe, delays the exit by at most this. */
#define EXIT_WAIT (3 * G_TIME_SPAN_SECOND)

static gint n_unfinished; /* atomic */
static gint n_pending;    /* atomic */

struct _QuoJob
{
  QuoJobFunc func;
  gpointer input;
  GDestroyNotify free_input;
  GDestroyNotify free_result;
  GCancellable *cancellable;
  gint is_cancelled; /* atomic: the cancellable's state, in the form that core polls */
  gint stage;        /* atomic */

  /* Only the starter's thread uses these. */
  QuoJobDone done; /* NULL once it was called or the job was stopped */
  gboolean is_stopped;
  QuoJobWatcher watcher;
  gpointer user_data;
  GSource *timer;
  QuoProgress progress;
  char *progress_text;

  GMutex lock; /* guards the rest */
  GCond finished;
  gboolean is_finished;
  double fraction;
  char *text;
  gpointer result;
  GError *error;
};

static void
job_clear (gpointer data)
{
  QuoJob *self = data;

  if (self->result != NULL && self->free_result != NULL)
    self->free_result (self->result);
  g_clear_error (&self->error);
  g_object_unref (self->cancellable);
  g_free (self->progress_text);
  g_free (self->text);
  g_cond_clear (&self->finished);
  g_mutex_clear (&self->lock);
}

static void
stop_watching (QuoJob *self)
{
  if (self->timer != NULL)
    g_source_destroy (self->timer);
  g_clear_pointer (&self->timer, g_source_unref);
}

/* Libraries free their global state at exit, while a stopped job may still be painting. */
static void
wait_for_unfinished (void)
{
  gint64 deadline = g_get_monotonic_time () + EXIT_WAIT;

  while (g_atomic_int_get (&n_unfinished) > 0 && g_get_monotonic_time () < deadline)
    g_usleep (G_TIME_SPAN_MILLISECOND);
}

static void
count_unfinished (void)
{
  static gint is_registered;

  if (g_atomic_int_compare_and_exchange (&is_registered, FALSE, TRUE)
      && atexit (wait_for_unfinished) != 0)
    g_atomic_int_set (&is_registered, FALSE);
  g_atomic_int_inc (&n_unfinished);
}

static void
perform (QuoJob *self)
{
  GError *error = NULL;
  gpointer result = self->func (self, self->input, &error);

  g_mutex_lock (&self->lock);
  self->result = result;
  self->error = error;
  self->is_finished = TRUE;
  g_cond_broadcast (&self->finished);
  g_mutex_unlock (&self->lock);
}

static void
work (GTask *task, gpointer source, gpointer data, GCancellable *cancellable)
{
  perform (data);
  g_task_return_boolean (task, TRUE);
  g_atomic_int_add (&n_unfinished, -1);
}

static void
deliver (QuoJob *self)
{
  QuoJobDone done = self->done;

  self->done = NULL;
  stop_watching (self);
  if (done != NULL)
    done (g_steal_pointer (&self->result), self->error, self->user_data);
}

static void
finish (QuoJob *self)
{
  deliver (self);
  if (self->input != NULL && self->free_input != NULL)
    self->free_input (self->input);
  g_rc_box_release_full (self, job_clear);
  g_atomic_int_add (&n_pending, -1);
}

static void
on_task_done (GObject *source, GAsyncResult *result, gpointer self)
{
  finish (self);
}

static void
start_thread (QuoJob *self)
{
  g_autoptr (GTask) task
    = g_task_new (NULL, self->cancellable, on_task_done, g_rc_box_acquire (self));

  g_task_set_task_data (task, self, NULL);
  count_unfinished ();
  g_task_run_in_thread (task, work);
}

/* Without threads, a job that was stopped before its turn never begins. */
static gboolean
take_turn (gpointer data)
{
  QuoJob *self = data;

  if (!self->is_finished && !self->is_stopped)
    perform (self);
  finish (self);
  return G_SOURCE_REMOVE;
}

/* Whether any job, even a stopped one, is still running or has a callback to come. */
gboolean
quo_jobs_are_pending (void)
{
  return g_atomic_int_get (&n_pending) > 0;
}

/**
 * quo_job_start:
 * @func: called on another thread, or from the main loop if threads are forbidden
 * @input: (transfer full): for @func
 * @free_input: (nullable): called in the starter's context, after @func and @done
 * @free_result: (nullable): frees a result that nobody takes
 * @done: (nullable): also gets the partial result of a cancelled job
 *
 * Returns: (transfer full): the job, for quo_job_stop(), which @done may call
 */
QuoJob *
quo_job_start (QuoJobFunc func,
               gpointer input,
               GDestroyNotify free_input,
               GDestroyNotify free_result,
               QuoJobDone done,
               gpointer user_data)
{
  QuoJob *self = g_rc_box_new0 (QuoJob);

  self->func = func;
  self->input = input;
  self->free_input = free_input;
  self->free_result = free_result;
  self->done = done;
  self->user_data = user_data;
  self->cancellable = g_cancellable_new ();
  g_mutex_init (&self->lock);
  g_cond_init (&self->finished);

  g_atomic_int_inc (&n_pending);
  if (quo_threads_are_allowed ())
    start_thread (self);
  else
    g_idle_add (take_turn, g_rc_box_acquire (self));
  return self;
}

/**
 * quo_job_set_timer:
 * @tick: called every @interval_ms, instead of any earlier timer or watcher
 * @end: (nullable): called when the job ends or is stopped
 */
void
quo_job_set_timer (QuoJob *self,
                   guint interval_ms,
                   GSourceFunc tick,
                   gpointer data,
                   GDestroyNotify end)
{
  stop_watching (self);
  self->timer = g_timeout_source_new (interval_ms);
  g_source_set_callback (self->timer, tick, data, end);
  g_source_attach (self->timer, g_main_context_get_thread_default ());
}

static gboolean
on_timer (gpointer data)
{
  QuoJob *self = data;

  self->watcher (quo_job_progress (self), self->user_data);
  return G_SOURCE_CONTINUE;
}

/**
 * quo_job_watch:
 * @watcher: called every @interval_ms with the job's user data, until the job ends or is stopped
 */
void
quo_job_watch (QuoJob *self, guint interval_ms, QuoJobWatcher watcher)
{
  self->watcher = watcher;
  quo_job_set_timer (self, interval_ms, on_timer, self, NULL);
}

/**
 * quo_job_cancel:
 *
 * Asks the job to end soon. What it has by then is still delivered.
 */
void
quo_job_cancel (QuoJob *self)
{
  g_atomic_int_set (&self->is_cancelled, TRUE);
  g_cancellable_cancel (self->cancellable);
}

/**
 * quo_job_wait:
 *
 * Blocks until the job ends, and delivers its result without running the main loop.
 */
void
quo_job_wait (QuoJob *self)
{
  if (!quo_threads_are_allowed () && !self->is_finished)
    perform (self);
  g_mutex_lock (&self->lock);
  while (!self->is_finished)
    g_cond_wait (&self->finished, &self->lock);
  g_mutex_unlock (&self->lock);
  deliver (self);
}

/**
 * quo_job_stop:
 * @self: (transfer full): a job, finished or not
 *
 * Cancels the job and drops its result. None of its callbacks is called again, except those that
 * free data.
 */
void
quo_job_stop (QuoJob *self)
{
  self->done = NULL;
  self->is_stopped = TRUE;
  stop_watching (self);
  quo_job_cancel (self);
  g_rc_box_release_full (self, job_clear);
}

/**
 * quo_job_progress:
 *
 * Returns: (transfer none): the latest report, until the next call
 */
const QuoProgress *
quo_job_progress (QuoJob *self)
{
  g_mutex_lock (&self->lock);
  g_free (self->progress_text);
  self->progress_text = g_strdup (self->text);
  self->progress
    = (QuoProgress){ self->fraction, g_atomic_int_get (&self->stage), self->progress_text };
  g_mutex_unlock (&self->lock);
  return &self->progress;
}

gboolean
quo_job_is_cancelled (QuoJob *self)
{
  return g_atomic_int_get (&self->is_cancelled);
}

/**
 * quo_job_cancellable:
 *
 * Returns: (transfer none): for functions that take one; cancel it with quo_job_cancel()
 */
GCancellable *
quo_job_cancellable (QuoJob *self)
{
  return self->cancellable;
}

/**
 * quo_job_cancel_flag:
 *
 * Returns: an atomic flag that is set together with quo_job_cancellable()
 */
const volatile gint *
quo_job_cancel_flag (QuoJob *self)
{
  return &self->is_cancelled;
}

/**
 * quo_job_stage:
 *
 * Returns: the atomic number behind the stage of #QuoProgress
 */
volatile gint *
quo_job_stage (QuoJob *self)
{
  return &self->stage;
}

/**
 * quo_job_report:
 * @fraction: the part that is done; clamped to the range from 0 to 1
 * @text: (nullable): what the job is doing
 * @self: the job, which comes last so that this function can serve as a callback
 */
void
quo_job_report (double fraction, const char *text, gpointer self)
{
  QuoJob *job = self;

  g_mutex_lock (&job->lock);
  job->fraction = CLAMP (fraction, 0, 1);
  g_free (job->text);
  job->text = g_strdup (text);
  g_mutex_unlock (&job->lock);
}

void
quo_job_report_fraction (double fraction, gpointer self)
{
  quo_job_report (fraction, NULL, self);
}

void
quo_job_report_count (guint n_done, guint n_total, gpointer self)
{
  quo_job_report ((double) n_done / MAX (n_total, 1), NULL, self);
}
