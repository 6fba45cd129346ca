/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/pending.h"

static GSList *timeouts; /* of GSource, not owned */

static void
unregister (GSource *source)
{
  timeouts = g_slist_remove (timeouts, source);
}

/**
 * quo_pending_add_timeout:
 *
 * Like g_timeout_add(), for work that follows from a change. Timers that drive playback, or that
 * hide a notice again, are not pending work. Call this only on the main thread.
 *
 * Returns: the id of the source
 */
guint
quo_pending_add_timeout (guint delay_ms, GSourceFunc func, gpointer user_data)
{
  g_autoptr (GSource) source = g_timeout_source_new (delay_ms);

  g_source_set_callback (source, func, user_data, NULL);
  g_source_set_dispose_function (source, unregister);
  timeouts = g_slist_prepend (timeouts, source);
  return g_source_attach (source, NULL);
}

/* Returns: (transfer none) (nullable): the timeout that is due first */
GSource *
quo_pending_next_timeout (void)
{
  GSource *next = NULL;

  for (GSList *l = timeouts; l != NULL; l = l->next)
    {
      if (g_source_is_destroyed (l->data))
        continue;
      if (next == NULL || g_source_get_ready_time (l->data) < g_source_get_ready_time (next))
        next = l->data;
    }
  return next;
}
