/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What follows each step of a node, and what waits while the node is paused. */

#include "sim/sim-private.h"

/**
 * quo_sim_end_step:
 * @self: a simulation
 * @node: the node that has just done something
 *
 * Checks the invariants, then finishes the writes that cost nothing, each of
 * which is a step of its own.
 */
void
quo_sim_end_step (QuoSim *self,
                  guint   node)
{
  quo_sim_check (self, node);

  for (guint i = 0; i < self->instant->len; i++)
    {
      QuoPending sync = g_array_index (self->instant, QuoPending, i);

      quo_disk_synced (self, &sync);
      quo_sim_check (self, sync.node);
    }
  if (self->instant->len > 0)
    g_array_set_size (self->instant, 0);
  quo_floor_end_step (self, node);
}

/**
 * quo_sim_defer:
 * @self: a simulation
 * @node: a node
 * @item: what comes due for it
 *
 * Returns: whether the node stands still, so that @item waits until it goes on
 */
gboolean
quo_sim_defer (QuoSim             *self,
               guint               node,
               const QuoQueueItem *item)
{
  GArray *waiting;

  if (quo_sim_node (self, node)->life != QUO_LIFE_PAUSED)
    return FALSE;

  if (self->deferred == NULL)
    self->deferred = g_hash_table_new_full (NULL, NULL, NULL,
                                            (GDestroyNotify) g_array_unref);
  waiting = g_hash_table_lookup (self->deferred, GUINT_TO_POINTER (node + 1));
  if (waiting == NULL)
    {
      waiting = g_array_new (FALSE, FALSE, sizeof (QuoQueueItem));
      g_hash_table_insert (self->deferred, GUINT_TO_POINTER (node + 1), waiting);
    }
  g_array_append_vals (waiting, item, 1);
  self->n_deferred++;

  return TRUE;
}

/* Checks the invariants after a step of @node. Its facts are gone afterwards. */
void
quo_sim_check (QuoSim *self,
               guint   node)
{
  quo_sim_note_step (self, node);
  if (self->behaviour->check != NULL)
    self->behaviour->check (&self->cluster, self->ghost, node);
  self->n_facts = 0;
}
