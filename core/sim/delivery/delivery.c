/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Decides what becomes of a message that is due: it arrives, waits or is lost. */

#include "base/each.h"
#include "sim/bindings-private.h"
#include "trace/waits.h"

static gboolean
is_released (const QuoQueueItem *item)
{
  return item->what == QUO_DUE (QUO_DUE_DELIVER, QUO_DUE_EARLY);
}

/* Delays and twins asked for by hand; TRUE when the message comes later. */
static gboolean
is_tampered (QuoSim             *self,
             const QuoQueueItem *item)
{
  QuoTamper *tamper = g_hash_table_lookup (self->tampered,
                                           GUINT_TO_POINTER (item->ref));
  QuoTamper copy;

  if (tamper == NULL)
    return FALSE;
  /* Moving the arrival of a bound message does not undo its duplication. */
  for (; is_released (item) && tamper->n_twins > 0 && quo_bindings_have (self, item->ref);
       tamper->n_twins--)
    {
      quo_client_doubt (self, quo_trace_node (self->trace, item->ref));
      quo_queue_push (self->queue, self->now, item->ref, item->what);
    }
  if (tamper->is_by_hand)
    return !is_released (item);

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

/* Brings forward the actions that @send would escape by arriving now. Returns whether there were
 * any. */
static gboolean
act_early (QuoSim *self, guint32 send)
{
  gboolean has_acted = FALSE;

  quo_each (const QuoMessageBinding, binding, self->bindings)
    if (binding->send == send && !binding->is_done
        && g_array_index (self->config->actions, QuoAction, binding->action).kind
           != QUO_ACTION_DELIVER)
      {
        quo_queue_push (self->queue, self->now, binding->action, QUO_DUE (QUO_DUE_ACTION, 0));
        has_acted = TRUE;
      }
  return has_acted;
}

/* A second copy outlives the loss of the first, unless the message never left its sender. */
static gboolean
is_lost (QuoSim             *self,
         const QuoQueueItem *item)
{
  guint32 peer = quo_trace_peer (self->trace, item->ref);
  QuoEvent loss;

  if (peer == QUO_NO_EVENT || quo_trace_kind (self->trace, peer) != QUO_EVENT_LOSE)
    return FALSE;
  quo_trace_read (self->trace, peer, &loss);

  return quo_item_due (item) != QUO_DUE_DELIVER_TWIN || loss.what == QUO_LOSS_UNSENT;
}

/**
 * quo_network_deliver:
 * @self: a simulation
 * @item: a message, or a second copy of one, that has arrived
 */
void
quo_network_deliver (QuoSim             *self,
                     const QuoQueueItem *item)
{
  guint32 send = item->ref;
  QuoEvent message;

  if (is_lost (self, item))
    return;
  if (G_UNLIKELY (self->bindings != NULL) && !is_released (item)
      && quo_bindings_keep_waiting (self, send))
    return;
  if (self->tampered != NULL && is_tampered (self, item))
    return;

  quo_trace_read (self->trace, send, &message);
  if (message.to < self->n_nodes)
    {
      QuoNode *node = quo_sim_node (self, message.to);

      if (node->life == QUO_LIFE_PAUSED && quo_sim_defer (self, message.to, item))
        {
          quo_trace_note_wait (self->trace, send, quo_item_due (item) == QUO_DUE_DELIVER_TWIN,
                               self->now);
          return;
        }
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
  if (G_UNLIKELY (self->bindings != NULL) && act_early (self, send))
    {
      quo_queue_push (self->queue, self->now, send, item->what);
      return;
    }
  if (G_UNLIKELY (self->lines != NULL) && quo_line_takes (self, item, &message))
    return;

  quo_network_arrive (self, &message);
  quo_network_hand_over (self, &message);
}
