/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Values that the first of several threads computes. */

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
