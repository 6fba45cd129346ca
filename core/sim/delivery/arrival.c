/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The last step of a message: its receiver takes it, or it is lost there. */

#include "sim/sim-private.h"

/* Returns the rows of @message, which are valid until the next message is handed over. */
static const gint64 *
decode_rows (QuoSim         *self,
             const QuoEvent *message)
{
  gsize n = (gsize) message->n_rows * message->row_width;

  if (n > self->received_capacity)
    {
      self->received_capacity = MAX (n, 2 * self->received_capacity);
      self->received_rows = g_renew (gint64, self->received_rows, self->received_capacity);
    }
  quo_event_decode_rows (message, self->received_rows);

  return self->received_rows;
}

/**
 * quo_network_hand_over:
 * @self: a simulation
 * @message: as it was sent; its delivery is the present step
 *
 * Lets the receiver do what it does with it.
 */
void
quo_network_hand_over (QuoSim         *self,
                       const QuoEvent *message)
{
  guint to = message->to;
  QuoNode *node;

  g_assert (quo_trace_cause (self->trace, self->step) == message->index);

  if (to >= self->n_nodes)
    {
      quo_client_receive (self, to - self->n_nodes, message);
      return;
    }

  node = quo_sim_node (self, to);
  if (message->what == QUO_MESSAGE_REQUEST)
    {
      g_assert (message->node >= self->n_nodes);

      QuoOp op = {
        .client = message->node,
        .kind = (QuoOpKind) message->values[0],
        .serial = message->values[1],
        .key = message->values[2],
        .value = message->values[3],
        .expected = message->values[4],
        .context = message->n_values > 5 ? message->values[5] : 0,
        .stamp = message->n_values > 6 ? message->values[6] : 0,
        .level = (guint) quo_map_get (&self->clients[message->node - self->n_nodes].levels,
                                      message->values[1]),
      };

      if (self->behaviour->request != NULL)
        self->behaviour->request (node, quo_sim_state (self, to), &op);
    }
  else if (self->behaviour->receive != NULL)
    {
      QuoMessage received;

      received.kind = message->what;
      received.from = message->node;
      received.n_rows = message->n_rows;
      received.n_fields = message->n_values;
      received.n_columns = self->trace->n_row_columns[message->what];
      received.rows = decode_rows (self, message);
      for (guint i = 0; i < message->n_values; i++)
        received.fields[i] = message->values[i];
      self->behaviour->receive (node, quo_sim_state (self, to), &received);
    }
  quo_sim_end_step (self, to);
}

/**
 * quo_network_lose_copy:
 * @self: a simulation
 * @item: a message, or a second copy of one
 * @reason: why it gets nowhere
 *
 * A message is lost with its first copy; a second one that gets nowhere leaves it on
 * its way.
 */
void
quo_network_lose_copy (QuoSim             *self,
                       const QuoQueueItem *item,
                       QuoLoss             reason)
{
  if (quo_item_due (item) != QUO_DUE_DELIVER_TWIN)
    quo_network_lose (self, item->ref, reason);
}

/**
 * quo_network_arrive:
 * @self: a simulation
 * @message: as it was sent
 *
 * Returns: its delivery, which is the present step from now on
 */
guint32
quo_network_arrive (QuoSim         *self,
                    const QuoEvent *message)
{
  guint32 send = message->index;
  guint32 event = quo_sim_append (self, QUO_EVENT_DELIVER, message->to, send);

  g_assert (message->kind == QUO_EVENT_SEND && message->time <= self->now);
  /* A message for a paused node waits, and one for a crashed node is lost. */
  g_assert (message->to >= self->n_nodes || quo_sim_node (self, message->to)->life == QUO_LIFE_UP);

  if (quo_trace_peer (self->trace, send) == QUO_NO_EVENT)
    quo_trace_set_peer (self->trace, send, event);
  self->figures[QUO_FIGURE_DELIVERED]++;
  self->step = event;

  return event;
}
