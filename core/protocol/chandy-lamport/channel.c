/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The paper assumes channels that deliver each message once and in order (section 2).
 * Numbers make such channels out of a network that reorders and duplicates. Nothing is
 * sent again, so a lost message blocks its channel. */

#include "protocol/chandy-lamport/snapshot-private.h"

/* Returns the number of the message. */
gint64
quo_snapshot_send (QuoNode  *node,
                   Channels *self,
                   guint     to,
                   guint     message,
                   gint64    value)
{
  Packet packet = { .number = quo_map_get (&self->n_sent, to) + 1, .value = value };

  g_assert (value > 0);
  quo_map_set (&self->n_sent, to, packet.number);
  quo_node_send (node, to, message, &packet);

  return packet.number;
}

void
quo_snapshot_enqueue (Channels      *self,
                      guint          from,
                      const Arrival *arrival)
{
  gint64 key = quo_map_pair (from, arrival->packet.number);

  if (arrival->packet.number > quo_map_get (&self->n_received, from))
    *(Arrival *) quo_map_ensure (&self->early, key, sizeof *arrival) = *arrival;
}

/* Takes the channel's next message if it has come. */
gboolean
quo_snapshot_dequeue (Channels *self,
                      guint     from,
                      Arrival  *ret_arrival)
{
  gint64 number = quo_map_get (&self->n_received, from) + 1;
  g_autofree Arrival *next = quo_map_steal (&self->early, quo_map_pair (from, number));

  if (next == NULL)
    return FALSE;
  g_assert (next->packet.number == number);
  quo_map_set (&self->n_received, from, number);
  *ret_arrival = *next;

  return TRUE;
}

gsize
quo_snapshot_size (gconstpointer state)
{
  const Channels *self = state;

  return quo_map_bytes (&self->n_sent) + quo_map_bytes (&self->n_received)
         + quo_map_bytes (&self->early) + self->early.len * sizeof (Arrival);
}

void
quo_snapshot_clear (gpointer state)
{
  Channels *self = state;

  quo_map_clear (&self->n_sent);
  quo_map_clear (&self->n_received);
  quo_map_clear_full (&self->early, g_free);
}
