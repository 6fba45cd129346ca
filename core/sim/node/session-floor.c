/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * The floor of a session: with its answers a node says up to where it has the writes,
 * and a client takes no answer from a node that is behind what the client has seen. So
 * it reads what it wrote, and never goes back (Terry et al., Session Guarantees for
 * Weakly Consistent Replicated Data, PDIS 1994; databases call it a session token, or
 * the time or the place in the log of an operation).
 *
 * A node's place is the number that its protocol declares for the monitor. It travels
 * beside the reply and not in it, so that runs without a floor stay as they are.
 */

#include "sim/sim-private.h"

/**
 * quo_floor_init:
 * @self: a simulation whose clients are known
 */
void
quo_floor_init (QuoSim *self)
{
  const QuoSimConfig *config = self->config;

  self->position = -1;
  for (guint i = 0; i < config->n_clients && self->position < 0; i++)
    if (config->clients[i].has_floor)
      self->position = quo_declaration_position (self->declaration);
  if (self->position < 0)
    return;
  self->positions = g_hash_table_new_full (NULL, NULL, NULL, g_free);
  self->replies = g_array_new (FALSE, FALSE, sizeof (guint32));
}

void
quo_floor_clear (QuoSim *self)
{
  g_clear_pointer (&self->positions, g_hash_table_unref);
  g_clear_pointer (&self->replies, g_array_unref);
}

/**
 * quo_floor_note_reply:
 * @self: a simulation
 * @send: a node's reply to a client
 */
void
quo_floor_note_reply (QuoSim  *self,
                      guint32  send)
{
  if (G_UNLIKELY (self->positions != NULL))
    g_array_append_val (self->replies, send);
}

/**
 * quo_floor_end_step:
 * @self: a simulation
 * @node: index of a node whose step has ended
 *
 * A node may answer a write before it says that it has it, but in the same step.
 */
void
quo_floor_end_step (QuoSim *self,
                    guint   node)
{
  if (G_LIKELY (self->positions == NULL))
    return;

  for (guint i = 0; i < self->replies->len; i++)
    {
      gint64 position = *quo_node_scalar (quo_sim_node (self, node), (guint) self->position);

      g_hash_table_insert (self->positions,
                           GUINT_TO_POINTER (g_array_index (self->replies, guint32, i)),
                           g_memdup2 (&position, sizeof position));
    }
  g_array_set_size (self->replies, 0);
}

/**
 * quo_floor_position:
 * @self: a simulation
 * @send: a node's reply to a client
 *
 * Returns: up to where the node had the writes when it replied, 0 when nobody asked
 */
gint64
quo_floor_position (QuoSim  *self,
                    guint32  send)
{
  const gint64 *position = self->positions != NULL
                           ? g_hash_table_lookup (self->positions,
                                                  GUINT_TO_POINTER (send)) : NULL;

  return position != NULL ? *position : 0;
}
