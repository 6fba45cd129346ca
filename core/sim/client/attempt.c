/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* One try of a client's operation: which node is asked, and the request to it. */

#include "sim/sim-private.h"

static guint32
transmit (QuoSim *self,
          guint   client,
          guint   target,
          guint32 cause)
{
  const QuoClient *c = &self->clients[client];
  const gint64 values[] = {
    c->op.kind, c->op.serial, c->op.key, c->op.value, c->op.expected,
    c->op.context, c->op.stamp
  };
  guint n_values = self->trace->n_message_fields[QUO_MESSAGE_REQUEST];
  guint32 event = quo_sim_append (self, QUO_EVENT_SEND, c->participant, cause);

  quo_trace_put (self->trace, target);
  quo_trace_put (self->trace, QUO_MESSAGE_REQUEST);
  quo_trace_put_all (self->trace, values, n_values);
  quo_network_transmit (self, c->participant, target, QUO_MESSAGE_REQUEST, event,
                        n_values);

  return event;
}

static void
send_request (QuoSim *self,
              guint   client,
              guint32 cause)
{
  QuoClient *c = &self->clients[client];

  c->is_unsure |= c->request != QUO_NO_EVENT && !c->is_refused;
  c->is_refused = FALSE;
  c->try_tag = (c->try_tag + 1) & QUO_CLIENT_TAG_MASK;
  c->request = transmit (self, client, c->target, cause);
  quo_queue_push (self->queue, self->now + quo_sim_client (self, client)->timeout,
                  client, QUO_DUE (QUO_DUE_CLIENT_TIMEOUT, c->try_tag));
  quo_retry_hedge (self, client);
}

/* A draw for each operation, by its serial: also for those of a script. */
static guint
roam (QuoSim *self,
      guint   client)
{
  const GArray *roamed = quo_sim_client (self, client)->roamed;
  guint64 bits = quo_client_draw (self, client,
                                  (guint64) self->clients[client].last_serial,
                                  QUO_DRAW_TARGET);

  if (roamed == NULL)
    return (guint) quo_bounded (bits, self->n_nodes);

  return g_array_index (roamed, guint, quo_bounded (bits, roamed->len));
}

/* The next node of those that the client asks. */
static guint
next_node (QuoSim *self,
           guint   client)
{
  const GArray *roamed = quo_sim_client (self, client)->roamed;
  guint target = self->clients[client].target;
  int routed = quo_route_next (self, client);

  if (routed != QUO_NO_NODE)
    return (guint) routed;
  for (guint i = 0; roamed != NULL && i < roamed->len; i++)
    if (g_array_index (roamed, guint, i) == target)
      return g_array_index (roamed, guint, (i + 1) % roamed->len);

  return (target + 1) % self->n_nodes;
}

/**
 * quo_client_next_target:
 * @self: a simulation
 * @client: index of a client whose operation got no answer
 *
 * Returns: where it tries again: at the next node, or there again
 */
guint
quo_client_next_target (QuoSim *self,
                        guint   client)
{
  return quo_sim_client (self, client)->is_staying ? self->clients[client].target
                                              : next_node (self, client);
}

/**
 * quo_client_hint:
 * @self: a simulation
 * @client: index of a client that has an operation open
 *
 * Returns: (transfer none): who is asked first for operations of its kind, or
 *   %QUO_NO_NODE
 */
int *
quo_client_hint (QuoSim *self,
                 guint   client)
{
  QuoClient *c = &self->clients[client];

  return &c->hints[self->declaration->has_apart_reads && c->op.kind == QUO_OP_READ];
}

/* Where an operation is sent first: where the task says, along its route, to whom
 * answered last, or home. */
guint
quo_client_first_target (QuoSim *self,
                         guint   client,
                         int     asked)
{
  const QuoClientConfig *config = quo_sim_client (self, client);
  int hint = *quo_client_hint (self, client);

  if (asked == QUO_NO_NODE)
    asked = quo_route_first (self, client);
  if (asked != QUO_NO_NODE)
    return (guint) asked;
  if (config->is_roaming)
    return roam (self, client);
  if (hint != QUO_NO_NODE)
    return (guint) hint;

  return config->home;
}

/**
 * quo_client_ask:
 * @self: a simulation
 * @client: index of a client that has an operation open
 * @target: the node that is asked now
 * @cause: the event that brings it about
 */
void
quo_client_ask (QuoSim  *self,
                guint    client,
                guint    target,
                guint32  cause)
{
  self->clients[client].target = target;
  send_request (self, client, cause);
}

/**
 * quo_client_try:
 * @self: a simulation
 * @client: index of a client that has an operation open
 * @cause: the event that brings it about
 *
 * Asks the node that is its turn, unless the client's service asks nobody now.
 */
void
quo_client_try (QuoSim  *self,
                guint    client,
                guint32  cause)
{
  if (quo_service_lets_through (self, client, cause))
    send_request (self, client, cause);
  else
    quo_retry_refuse (self, client);
}

/**
 * quo_client_ask_also:
 * @self: a simulation
 * @client: index of a client that waits for a read
 *
 * Asks a second node; the first answer counts.
 */
void
quo_client_ask_also (QuoSim *self,
                     guint   client)
{
  QuoClient *c = &self->clients[client];
  guint other = next_node (self, client);

  if (other == c->target)
    return;
  c->hedged = (int) other;
  transmit (self, client, other, c->invoked);
}
