/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What makes a node take a step: a message, a timer, its disk or its line of requests. */

#include "sim/sim-private.h"

void
quo_sim_timeout (QuoSim  *self,
                 guint    node,
                 guint    timer,
                 gint64   arg,
                 guint32  cause)
{
  self->step = quo_sim_append (self, QUO_EVENT_TIMEOUT, node, cause);
  quo_trace_put (self->trace, timer);
  quo_trace_put (self->trace, arg);
  if (self->behaviour->timeout != NULL)
    self->behaviour->timeout (quo_sim_node (self, node), quo_sim_state (self, node),
                              timer, arg);
  quo_sim_end_step (self, node);
}

static void
timer_due (QuoSim             *self,
           const QuoQueueItem *item)
{
  guint timer = item->what >> QUO_DUE_BITS;
  QuoTimerSlot *slot = quo_node_timer (quo_sim_node (self, item->ref), timer);

  /* An item that an earlier one has replaced. */
  if (slot->queued != item->time)
    return;
  if (slot->deadline == QUO_TIME_NEVER)
    {
      slot->queued = QUO_TIME_NEVER;
      return;
    }
  if (slot->deadline > self->now)
    {
      slot->queued = slot->deadline;
      quo_queue_push (self->queue, slot->deadline, item->ref, item->what);
      return;
    }
  if (quo_sim_defer (self, item->ref, item))
    return;
  slot->deadline = QUO_TIME_NEVER;
  slot->queued = QUO_TIME_NEVER;
  quo_sim_timeout (self, item->ref, timer, 0, slot->cause);
}

static void
pending_due (QuoSim             *self,
             const QuoQueueItem *item,
             gboolean            is_sync)
{
  QuoPool *pool = is_sync ? &self->syncs : &self->wakes;
  QuoPending pending = g_array_index (pool->items, QuoPending, item->ref);

  if (quo_sim_record (self, pending.node)->incarnation == pending.incarnation
      && quo_sim_defer (self, pending.node, item))
    return;

  quo_pool_take (pool, item->ref, &pending);
  if (quo_sim_record (self, pending.node)->incarnation != pending.incarnation)
    return;

  if (!is_sync)
    {
      quo_sim_timeout (self, pending.node, pending.what, pending.arg, pending.cause);
      return;
    }
  quo_disk_synced (self, &pending);
  quo_sim_end_step (self, pending.node);
}

/* These are the items that wait while their node is paused. */
void
quo_sim_wake (QuoSim             *self,
              const QuoQueueItem *item)
{
  switch (quo_item_due (item))
    {
    case QUO_DUE_DELIVER:
    case QUO_DUE_DELIVER_TWIN:
      quo_network_deliver (self, item);
      break;
    case QUO_DUE_TIMER:
      timer_due (self, item);
      break;
    case QUO_DUE_WAKE:
      pending_due (self, item, FALSE);
      break;
    case QUO_DUE_SYNC:
      pending_due (self, item, TRUE);
      break;
    case QUO_DUE_SERVED:
      quo_line_due (self, item);
      break;
    default:
      g_assert_not_reached ();
    }
}
