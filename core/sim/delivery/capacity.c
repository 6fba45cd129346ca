/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * What a node can do for clients in a time: it works on one request after the other,
 * and the others wait in line. A message counts as delivered when the node begins and
 * ends its work on it, which is one moment here: when the work is done.
 *
 * A node cannot know whose client has given up meanwhile, so it works for those as well.
 * That is why repeated requests can keep a service down that could serve all clients.
 */

#include "sim/sim-private.h"
#include "trace/waits.h"

#define GENERATION_MASK ((1u << (32 - QUO_DUE_BITS)) - 1)

/**
 * quo_lines_init:
 * @self: a simulation whose nodes are there
 */
void
quo_lines_init (QuoSim *self)
{
  if (self->config->capacity.request == NULL)
    return;

  self->lines = g_new0 (QuoLine, self->n_nodes);
  for (guint i = 0; i < self->n_nodes; i++)
    g_queue_init (&self->lines[i].items);
}

void
quo_lines_clear (QuoSim *self)
{
  for (guint i = 0; self->lines != NULL && i < self->n_nodes; i++)
    g_queue_clear_full (&self->lines[i].items, g_free);
  g_clear_pointer (&self->lines, g_free);
}

static void
work (QuoSim *self,
      guint   node)
{
  QuoLine *line = &self->lines[node];
  guint64 key = quo_stream_key (self->config->seed, QUO_STREAM_CAPACITY, node, 0);
  QuoTime takes = quo_distribution_sample (self->config->capacity.request,
                                           quo_random_at (key, line->n_served++));

  quo_queue_push (self->queue, self->now + takes, node,
                  QUO_DUE (QUO_DUE_SERVED,
                           quo_sim_record (self, node)->incarnation & GENERATION_MASK));
}

/**
 * quo_line_takes:
 * @self: a simulation whose nodes take time for requests
 * @item: a message that has arrived
 * @request: the message
 *
 * Returns: whether it has to wait, or was sent away since too many do
 */
gboolean
quo_line_takes (QuoSim             *self,
                const QuoQueueItem *item,
                const QuoEvent     *request)
{
  guint n_max = self->config->capacity.n_waiting_max;
  QuoLine *line;

  if (request->what != QUO_MESSAGE_REQUEST)
    return FALSE;

  line = &self->lines[request->to];
  if (n_max > 0 && line->items.length > n_max)
    {
      quo_network_arrive (self, request);
      quo_node_reply (quo_sim_node (self, request->to), request->node,
                      request->values[1], QUO_STATUS_BUSY, 0);
      quo_sim_end_step (self, request->to);
      return TRUE;
    }
  quo_trace_note_wait (self->trace, item->ref, quo_item_due (item) == QUO_DUE_DELIVER_TWIN,
                       self->now);
  g_queue_push_tail (&line->items, g_memdup2 (item, sizeof *item));
  self->n_in_line++;
  if (line->items.length == 1)
    work (self, request->to);

  return TRUE;
}

/**
 * quo_line_due:
 * @self: a simulation
 * @item: says which node has worked on a request
 */
void
quo_line_due (QuoSim             *self,
              const QuoQueueItem *item)
{
  guint node = item->ref;
  QuoLine *line = &self->lines[node];
  g_autofree QuoQueueItem *first = NULL;
  guint32 peer;
  QuoEvent request;

  /* It has crashed since, and its line is gone. */
  if ((quo_sim_record (self, node)->incarnation & GENERATION_MASK)
      != item->what >> QUO_DUE_BITS)
    return;
  if (quo_sim_defer (self, node, item))
    return;

  first = g_queue_pop_head (&line->items);
  self->n_in_line--;
  if (line->items.length > 0)
    work (self, node);
  /* Taken out by hand while it waited. */
  peer = quo_trace_peer (self->trace, first->ref);
  if (peer != QUO_NO_EVENT && quo_trace_kind (self->trace, peer) == QUO_EVENT_LOSE)
    return;
  quo_trace_read (self->trace, first->ref, &request);
  quo_network_arrive (self, &request);
  quo_network_hand_over (self, &request);
}

/**
 * quo_line_crash:
 * @self: a simulation
 * @node: index of a node that has just crashed
 *
 * Who waited for it gets no answer.
 */
void
quo_line_crash (QuoSim *self,
                guint   node)
{
  QuoQueueItem *item;

  while (self->lines != NULL
         && (item = g_queue_pop_head (&self->lines[node].items)) != NULL)
    {
      quo_network_lose_copy (self, item, QUO_LOSS_DOWN);
      g_free (item);
      self->n_in_line--;
    }
}
