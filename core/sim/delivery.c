/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What becomes of a message where it ends: it is handed over, or it is lost. */

#include "sim/sim-private.h"

/**
 * quo_network_lose:
 * @self: a simulation
 * @send: a message in flight
 * @reason: why it is lost
 *
 * Records that the message is lost here and now.
 */
void
quo_network_lose (QuoSim  *self,
                  guint32  send,
                  QuoLoss  reason)
{
  guint32 event;
  QuoEvent message;

  if (quo_trace_peer (self->trace, send) != QUO_NO_EVENT)
    return;

  quo_trace_read (self->trace, send, &message);
  event = quo_sim_append (self, QUO_EVENT_LOSE, message.to, send);
  quo_trace_put (self->trace, reason);
  quo_trace_set_peer (self->trace, send, event);
  self->figures[QUO_FIGURE_LOST]++;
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

  if (to >= self->n_nodes)
    {
      quo_client_receive (self, to - self->n_nodes, message);
      return;
    }

  node = quo_sim_node (self, to);
  if (message->what == QUO_MESSAGE_REQUEST)
    {
      QuoOp op = {
        .client = message->node,
        .kind = (QuoOpKind) message->values[0],
        .serial = message->values[1],
        .key = message->values[2],
        .value = message->values[3],
        .expected = message->values[4],
        .context = message->n_values > 5 ? message->values[5] : 0,
        .stamp = message->n_values > 6 ? message->values[6] : 0,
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
      received.rows = message->rows;
      for (guint i = 0; i < message->n_values; i++)
        received.fields[i] = message->values[i];
      self->behaviour->receive (node, quo_sim_state (self, to), &received);
    }
  quo_sim_end_step (self, to);
}

/* Delays and twins asked for by hand; TRUE when the message comes later. */
static gboolean
is_tampered (QuoSim        *self,
             const QuoItem *item)
{
  QuoTamper *tamper = g_hash_table_lookup (self->tampered,
                                           GUINT_TO_POINTER (item->ref));
  QuoTamper copy;

  if (tamper == NULL)
    return FALSE;
  if (tamper->is_early)
    return item->what != QUO_DUE (QUO_DUE_DELIVER, QUO_DUE_EARLY);

  copy = *tamper;
  g_hash_table_remove (self->tampered, GUINT_TO_POINTER (item->ref));
  if (copy.n_twins > 0)
    quo_client_doubt (self, quo_trace_node (self->trace, item->ref));
  for (guint i = 0; i < copy.n_twins; i++)
    quo_queue_push (self->queue, self->now + copy.delay, item->ref,
                    QUO_DUE (QUO_DUE_DELIVER_TWIN, 0));
  if (copy.delay == 0)
    return FALSE;
  quo_queue_push (self->queue, self->now + copy.delay, item->ref, item->what);

  return TRUE;
}

static gboolean
is_twin (const QuoItem *item)
{
  return (item->what & ((1u << QUO_DUE_BITS) - 1)) == QUO_DUE_DELIVER_TWIN;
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
quo_network_lose_copy (QuoSim        *self,
                       const QuoItem *item,
                       QuoLoss        reason)
{
  if (!is_twin (item))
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

  if (quo_trace_peer (self->trace, send) == QUO_NO_EVENT)
    quo_trace_set_peer (self->trace, send, event);
  self->figures[QUO_FIGURE_DELIVERED]++;
  self->step = event;

  return event;
}

/**
 * quo_network_deliver:
 * @self: a simulation
 * @item: a message, or a second copy of one, that has arrived
 */
void
quo_network_deliver (QuoSim        *self,
                     const QuoItem *item)
{
  guint32 send = item->ref;
  guint32 peer = quo_trace_peer (self->trace, send);
  QuoEvent message;

  /* Lost by hand meanwhile; a copy that was faster changes nothing. */
  if (!is_twin (item) && peer != QUO_NO_EVENT
      && quo_trace_kind (self->trace, peer) == QUO_EVENT_LOSE)
    return;
  if (self->tampered != NULL && is_tampered (self, item))
    return;

  quo_trace_read (self->trace, send, &message);
  if (message.to < self->n_nodes)
    {
      QuoNode *node = quo_sim_node (self, message.to);

      if (node->life == QUO_LIFE_PAUSED && quo_sim_defer (self, message.to, item))
        return;
      if (node->life == QUO_LIFE_DOWN)
        {
          quo_network_lose_copy (self, item, QUO_LOSS_DOWN);
          return;
        }
    }
  if (quo_network_is_cut (self, message.node, message.to))
    {
      quo_network_lose_copy (self, item, QUO_LOSS_CUT);
      return;
    }
  if (G_UNLIKELY (self->lines != NULL) && quo_line_takes (self, item, &message))
    return;

  quo_network_arrive (self, &message);
  quo_network_hand_over (self, &message);
}
