/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What a run derives from its trace on first use, and how threads share it. */

#include "run/run-private.h"
#include "scenario/controls.h"

static void
forget (QuoOnce *self, GDestroyNotify destroy)
{
  if (self->value != NULL)
    destroy (g_steal_pointer (&self->value));
}

void
quo_run_forget_verdicts (QuoRun *self)
{
  forget (&self->preview, (GDestroyNotify) quo_verdicts_unref);
  forget (&self->verdicts, (GDestroyNotify) quo_verdicts_unref);
  for (guint i = 0; i < QUO_N_MODELS; i++)
    forget (&self->single[i], (GDestroyNotify) quo_verdicts_unref);
}

/* Drops the parts that cannot be continued when the trace grows. */
static void
forget_summaries (QuoRun *self)
{
  quo_run_forget_verdicts (self);
  forget (&self->history, (GDestroyNotify) quo_history_unref);
  for (guint i = 0; i < QUO_N_GENERAL; i++)
    forget (&self->figures[i], (GDestroyNotify) quo_samples_free);
}

/* To be called after the trace has grown. */
void
quo_run_follow_trace (QuoRun *self)
{
  forget_summaries (self);
  if (self->monitor.value != NULL)
    quo_monitor_extend (self->monitor.value);
  if (self->keyframes.value != NULL)
    quo_replay_seek (self->keyframes.value, G_MAXUINT32);
}

/* Returns: (transfer none): the value of @klass, which the first call creates */
gpointer
quo_run_derive (QuoRun *self, const QuoDerivedClass *klass)
{
  QuoOnce *once = &self->derived[klass->slot];

  if (quo_once_enter (once))
    {
      QUO_IN_RUN_LANGUAGE (self);

      self->classes[klass->slot] = klass;
      quo_once_leave (once, klass->create (self));
    }
  return quo_once_get (once);
}

void
quo_run_follow_derived (QuoRun *self, gboolean has_new_problems)
{
  for (guint i = 0; i < QUO_N_DERIVED; i++)
    {
      if (self->derived[i].value == NULL)
        continue;
      if (self->classes[i]->follow != NULL)
        self->classes[i]->follow (self, self->derived[i].value, has_new_problems);
      else
        forget (&self->derived[i], self->classes[i]->destroy);
    }
}

void
quo_run_clear_derived (QuoRun *self)
{
  for (guint i = QUO_N_DERIVED; i-- > 0;)
    if (self->classes[i] != NULL)
      forget (&self->derived[i], self->classes[i]->destroy);
  forget_summaries (self);
  forget (&self->monitor, (GDestroyNotify) quo_monitor_free);
  forget (&self->keyframes, (GDestroyNotify) quo_replay_free);
  forget (&self->steps, g_free);
  forget (&self->controls, (GDestroyNotify) quo_controls_unref);
  g_clear_pointer (&self->narrated, g_hash_table_unref);
  quo_run_for_each_lock (self, g_rec_mutex_clear);
}

/**
 * quo_run_prepare_replay:
 * @self: a run
 * @is_cancelled: (nullable): stops when it is not zero
 *
 * Goes through the trace once and keeps its keyframes, so that every seek in a later
 * quo_run_new_replay() is short.
 */
void
quo_run_prepare_replay (QuoRun *self, const volatile gint *is_cancelled)
{
  g_return_if_fail (self != NULL);

  if (self->sim == NULL || !quo_once_enter (&self->keyframes))
    return;

  g_autoptr (QuoReplay) replay = quo_replay_new (quo_sim_trace (self->sim));
  gboolean is_complete = quo_replay_prepare (replay, is_cancelled);

  quo_once_leave (&self->keyframes, is_complete ? g_steal_pointer (&replay) : NULL);
}

/**
 * quo_run_new_replay:
 * @self: a run
 *
 * A replay has a position, so each reader needs its own. They share the run's keyframes.
 *
 * Returns: (transfer full) (nullable): the state before the first event; %NULL without a trace
 */
QuoReplay *
quo_run_new_replay (QuoRun *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  const QuoReplay *keyframes = quo_once_get (&self->keyframes);

  if (self->sim == NULL)
    return NULL;
  return keyframes != NULL ? quo_replay_copy (keyframes)
                           : quo_replay_new (quo_sim_trace (self->sim));
}
