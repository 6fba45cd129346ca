/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A run's slots for values that the first of several threads computes. */

#include "run/run-private.h"

/* Returns the value, or NULL if it has not been computed. Never blocks. */
gpointer
quo_once_get (QuoOnce *self)
{
  return g_atomic_pointer_get (&self->value);
}

/* Returns TRUE if the caller has to compute the value and then call quo_once_leave(). Waits for a
 * thread that is computing it. */
gboolean
quo_once_enter (QuoOnce *self)
{
  if (quo_once_get (self) != NULL)
    return FALSE;
  g_rec_mutex_lock (&self->lock);
  if (quo_once_get (self) == NULL)
    return TRUE;
  g_rec_mutex_unlock (&self->lock);
  return FALSE;
}

/* Publishes @value. After NULL, the next caller tries again. */
void
quo_once_leave (QuoOnce *self, gpointer value)
{
  g_atomic_pointer_set (&self->value, value);
  g_rec_mutex_unlock (&self->lock);
}

void
quo_run_for_each_lock (QuoRun *self, void (*func) (GRecMutex *))
{
  QuoOnce *parts[] = { &self->history,  &self->monitor, &self->keyframes, &self->preview,
                       &self->verdicts, &self->steps,   &self->controls };

  for (guint i = 0; i < G_N_ELEMENTS (parts); i++)
    func (&parts[i]->lock);
  for (guint i = 0; i < QUO_N_MODELS; i++)
    func (&self->single[i].lock);
  for (guint i = 0; i < QUO_N_GENERAL; i++)
    func (&self->figures[i].lock);
  for (guint i = 0; i < QUO_N_DERIVED; i++)
    func (&self->derived[i].lock);
}

/* Returns: (transfer full): a finished run without content */
QuoRun *
quo_run_alloc (void)
{
  QuoRun *self = g_new0 (QuoRun, 1);

  g_atomic_ref_count_init (&self->ref_count);
  self->is_english = quo_language_is_english ();
  self->status = QUO_SIM_DONE;
  self->outcomes = g_array_new (FALSE, TRUE, sizeof (QuoOutcome));
  quo_run_for_each_lock (self, g_rec_mutex_init);
  return self;
}

/* Returns whether @self is shown in English although the interface has another language. */
gboolean
quo_run_is_english (QuoRun *self)
{
  return self->is_english;
}
