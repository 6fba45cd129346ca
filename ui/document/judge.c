/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Judges a run on a worker thread. */

#include "document/document-private.h"

#include "sim/trace-read.h"

struct _QuoJudge
{
  gatomicrefcount ref_count;
  QuoRun *run;
  QuoVerdicts *known; /* NULL: everything is judged; else only more violations ... */
  QuoModel model;     /* ... of this model are looked for */
  volatile gint is_cancelled;
  gint is_abandoned; /* atomic: nobody waits for it any more */
  GMainContext *context;
  QuoVerdicts *verdicts; /* written by the thread before it hands over */
  QuoJudgeFunc done;
  gpointer user_data;
};

static void
quo_judge_unref (QuoJudge *self)
{
  if (!g_atomic_ref_count_dec (&self->ref_count))
    return;
  g_clear_pointer (&self->verdicts, quo_verdicts_unref);
  g_clear_pointer (&self->known, quo_verdicts_unref);
  g_clear_pointer (&self->run, quo_run_unref);
  g_clear_pointer (&self->context, g_main_context_unref);
  g_free (self);
}

static gboolean
hand_over (gpointer user_data)
{
  QuoJudge *self = user_data;

  if (!g_atomic_int_get (&self->is_abandoned))
    self->done (self->verdicts, self->user_data);
  return G_SOURCE_REMOVE;
}

static gpointer
work (gpointer user_data)
{
  QuoJudge *self = user_data;
  g_autoptr (GSource) source = g_idle_source_new ();

  quo_trace_read_apart ();
  self->verdicts
    = self->known != NULL
        ? quo_verdicts_find_violations (self->known, self->run, self->model,
                                        &self->is_cancelled)
        : quo_verdicts_new (self->run, 0, &self->is_cancelled);
  g_source_set_priority (source, G_PRIORITY_DEFAULT);
  g_source_set_callback (source, hand_over, self,
                         (GDestroyNotify) quo_judge_unref);
  g_source_attach (source, self->context);
  return NULL;
}

/**
 * quo_judge_start:
 * @run: not to be extended until it is done or abandoned and ended
 * @known: (nullable): verdicts on @run
 * @model: one that is violated, when there are verdicts
 * @done: called once in the caller's thread-default context
 *
 * Begins to judge what the clients saw, on a thread of its own; or to look for all
 * answers that break @model.
 *
 * Returns: (transfer full): to be given to quo_judge_abandon() in the end
 */
QuoJudge *
quo_judge_start (QuoRun *run,
                 QuoVerdicts *known,
                 QuoModel model,
                 QuoJudgeFunc done,
                 gpointer user_data)
{
  QuoJudge *self = g_new0 (QuoJudge, 1);

  /* Made here, since this thread may ask for it too. */
  quo_run_history (run);
  g_atomic_ref_count_init (&self->ref_count);
  g_atomic_ref_count_inc (&self->ref_count);
  self->run = quo_run_ref (run);
  self->known = known != NULL ? quo_verdicts_ref (known) : NULL;
  self->model = model;
  self->done = done;
  self->user_data = user_data;
  self->context = g_main_context_ref_thread_default ();
  g_thread_unref (g_thread_new ("quorate-judge", work, self));
  return self;
}

/**
 * quo_judge_abandon:
 * @self: (transfer full): a judge
 *
 * Stops waiting for it; it ends soon and unheard.
 */
void
quo_judge_abandon (QuoJudge *self)
{
  g_atomic_int_set (&self->is_abandoned, TRUE);
  g_atomic_int_set (&self->is_cancelled, TRUE);
  quo_judge_unref (self);
}

/**
 * quo_judge_hurry:
 * @self: a judge
 *
 * Asks for what it has found by now; the rest stays undecided.
 */
void
quo_judge_hurry (QuoJudge *self)
{
  g_atomic_int_set (&self->is_cancelled, TRUE);
}
