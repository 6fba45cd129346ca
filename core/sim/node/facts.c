/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Facts are what a node tells the invariants and measures about its step. They are
 * not in the trace, and no node can read them. */

#include "sim/sim-private.h"

#include <string.h>

/**
 * quo_node_tell_sized:
 * @self: a node
 * @fact: what has happened; it is copied
 * @size: of @fact, the same for all facts of a protocol
 *
 * Keeps a fact for the check() that follows this step. Protocols call
 * quo_node_tell(), which knows the size.
 */
void
quo_node_tell_sized (QuoNode       *self,
                     gconstpointer  fact,
                     gsize          size)
{
  QuoSim *sim = self->sim;
  gsize offset = sim->n_facts++ * size;

  g_assert (offset == 0 || size == sim->fact_size);

  sim->fact_size = size;
  if (offset + size > sim->facts->len)
    g_byte_array_set_size (sim->facts, (guint) (offset + size));
  memcpy (sim->facts->data + offset, fact, size);
}

/**
 * quo_cluster_facts_sized:
 * @self: a cluster
 * @size: of one fact
 * @ret_n: (out): how many facts there are
 *
 * Protocols call quo_cluster_facts(), which takes the type.
 *
 * Returns: (transfer none): what the node told in the step that is being checked,
 *   in order; valid until check() returns
 */
gconstpointer
quo_cluster_facts_sized (const QuoCluster *self,
                         gsize             size,
                         guint            *ret_n)
{
  g_assert (self->sim->n_facts == 0 || size == self->sim->fact_size);

  *ret_n = self->sim->n_facts;

  return self->sim->facts->data;
}
