/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * What a client does with an answer, and when none comes: it asks again elsewhere.
 * The serial stays the same over all tries, so that a node can tell a try from
 * a new operation. The files client-*.c have the other parts of a client.
 */

#include "contract/client-fallback-rules.h"
#include "sim/sim-private.h"
#include "trace/annotations.h"

/* A client follows this many redirects and then waits. Two nodes may point at each
 * other. */
#define REDIRECTS_MAX 16

/**
 * quo_clients_init:
 * @self: a simulation whose participants are known
 */
void
quo_clients_init (QuoSim *self)
{
  const QuoSimConfig *config = self->config;

  self->clients = g_new0 (QuoClient, MAX (1, config->n_clients));
  quo_services_init (self);
  quo_floor_init (self);
  for (guint i = 0; i < config->n_clients; i++)
    {
      self->clients[i].participant = self->n_nodes + i;
      self->clients[i].hints[0] = QUO_NO_NODE;
      self->clients[i].hints[1] = QUO_NO_NODE;
      self->clients[i].invoked = QUO_NO_EVENT;
      self->clients[i].hedged = QUO_NO_NODE;
      self->clients[i].is_waiting = self->holds_clients;
      self->patience = MAX (self->patience, config->clients[i].timeout);
      g_queue_init (&self->clients[i].tasks);
      quo_workload_init (self, i);
    }
}

void
quo_clients_clear (QuoSim *self)
{
  for (guint i = 0; i < self->config->n_clients; i++)
    {
      g_queue_clear_full (&self->clients[i].tasks, g_free);
      quo_map_clear (&self->clients[i].contexts);
      quo_map_clear (&self->clients[i].levels);
      quo_map_clear (&self->clients[i].queue_times);
      quo_map_clear_full (&self->clients[i].seen, g_free);
      quo_workload_clear (&self->clients[i]);
    }
  g_free (self->clients);
  quo_services_clear (self);
  quo_floor_clear (self);
}

/**
 * quo_client_give_up:
 * @self: a simulation
 * @client: index of a client that has an operation open
 * @cause: the event that brings it about
 *
 * It asks the store no more for it, and falls back where it can.
 */
void
quo_client_give_up (QuoSim  *self,
                    guint    client,
                    guint32  cause)
{
  const QuoClient *c = &self->clients[client];
  gboolean is_certain = c->request == QUO_NO_EVENT || c->is_refused;
  QuoStatus status = is_certain && !c->is_unsure ? QUO_STATUS_FAILED
                                                 : QUO_STATUS_UNKNOWN;

  if (self->behaviour->hear != NULL)
    {
      self->step = cause;
      quo_outside_hear (self, client, NULL);
    }
  if (!quo_fallback_failed (self, client, FALSE, cause))
    quo_client_finish (self, client, status, 0, cause);
}

static void
try_again (QuoSim  *self,
           guint    client,
           guint32  cause)
{
  QuoClient *c = &self->clients[client];

  if (c->n_tries >= quo_sim_client (self, client)->n_tries_max
      || quo_service_is_open (self, client))
    {
      quo_client_give_up (self, client, cause);
      return;
    }
  c->n_tries++;
  c->n_redirects = 0;
  if (quo_sim_client (self, client)->retry_wait > 0)
    {
      quo_retry_plan (self, client, cause);
      return;
    }
  c->target = quo_client_next_target (self, client);
  quo_client_try (self, client, cause);
}

/**
 * quo_client_timeout:
 * @self: a simulation
 * @client: index of a client
 * @tag: of the try that got no answer; an older one means nothing any more
 */
void
quo_client_timeout (QuoSim *self,
                    guint   client,
                    guint   tag)
{
  QuoClient *c = &self->clients[client];
  guint32 event;

  if (!c->is_busy || c->try_tag != tag)
    return;

  if (!quo_sim_client (self, client)->is_staying)
    *quo_client_hint (self, client) = QUO_NO_NODE;
  event = quo_sim_append (self, QUO_EVENT_TIMEOUT, c->participant, c->invoked);
  quo_trace_put (self->trace, QUO_TIMER_REQUEST);
  quo_trace_put (self->trace, c->op.serial);
  if (c->phase == QUO_CLIENT_FALLING_BACK)
    {
      quo_fallback_next (self, client, event);
      return;
    }
  quo_service_failed (self, client, event);
  try_again (self, client, event);
}

/* Whether the node said so in the very step in which the latest request reached it:
 * later on it may have begun what it was asked for. */
static gboolean
answers_latest (QuoSim         *self,
                const QuoClient *client,
                const QuoEvent *reply)
{
  return reply->cause != QUO_NO_EVENT
         && quo_trace_kind (self->trace, reply->cause) == QUO_EVENT_DELIVER
         && quo_trace_cause (self->trace, reply->cause) == client->request;
}

/* A client that backs off does not wait for its time-out as well. */
static void
be_sent_away (QuoSim         *self,
              guint           client,
              const QuoEvent *reply)
{
  QuoClient *c = &self->clients[client];
  gboolean is_latest = answers_latest (self, c, reply);

  c->is_refused |= is_latest;
  if (!is_latest || quo_sim_client (self, client)->retry_wait == 0)
    return;
  quo_service_failed (self, client, self->step);
  try_again (self, client, self->step);
}

/* Whether the answer comes from behind what the session has seen. If not, it raises the token. */
static gboolean
token_rejects (QuoSim         *self,
               guint           client,
               const QuoEvent *reply)
{
  QuoClient *c = &self->clients[client];

  if (!quo_sim_client (self, client)->has_floor || reply->values[0] != QUO_STATUS_OK)
    return FALSE;

  gint64 position = quo_floor_position (self, reply->index);

  QUO_BEGIN_IN (self, &quo_fallback_algorithm, LISTING_TOKEN);
  if (QUO_CHECK (self, RULE_BEHIND_TOKEN, c->op.kind == QUO_OP_READ && position < c->floor,
                 position, c->floor))
    return TRUE;
  if (QUO_TEST (self, RULE_RAISE_TOKEN, position, >, c->floor))
    c->floor = position;

  return FALSE;
}

/* To be sent on is no try: nobody was asked in vain. */
static void
follow (QuoSim *self,
        guint   client,
        gint64  to)
{
  QuoClient *c = &self->clients[client];

  if (to < 0 || to >= self->n_nodes || to == c->target
      || c->n_redirects == REDIRECTS_MAX)
    return;

  c->n_redirects++;
  quo_client_ask (self, client, (guint) to, self->step);
}

static void
take_answer (QuoSim         *self,
             guint           client,
             const QuoEvent *reply,
             gboolean        is_hedge)
{
  QuoClient *c = &self->clients[client];
  QuoStatus status = (QuoStatus) reply->values[0];
  guint32 cause = self->step;

  if (status == QUO_STATUS_UNKNOWN)
    quo_service_failed (self, client, self->step);
  else
    quo_service_answered (self, client, self->step);
  /* Where reads are asked apart, whoever answers an update is not whom to ask. Nor is
   * a second node, which only helped out. The clients of programs stay at home. */
  if (!is_hedge && !self->declaration->has_programs)
    *quo_client_hint (self, client) = self->declaration->has_apart_reads
                                      ? (int) c->target : (int) reply->node;
  if (self->declaration->has_context && reply->values[4] != 0)
    quo_map_set (&c->contexts, c->op.key, reply->values[4]);
  if (status == QUO_STATUS_OK)
    {
      if (is_hedge)
        cause = quo_fallback_mark_hedge (self, client, reply->values[2]);
      quo_fallback_remember (self, client, reply->values[2]);
    }
  else if (quo_fallback_failed (self, client, TRUE, self->step))
    return;
  /* The list is full now, but another attempt of the same append may have been accepted. */
  else if (c->is_unsure && (self->declaration->ops & QUO_TAKES (QUO_OP_APPEND)) != 0
           && c->op.kind == QUO_OP_APPEND)
    status = QUO_STATUS_UNKNOWN;
  quo_client_finish (self, client, status, reply->values[2], cause);
}

/**
 * quo_client_receive:
 * @self: a simulation
 * @client: index of a client
 * @reply: a message that has just arrived at it
 */
void
quo_client_receive (QuoSim         *self,
                    guint           client,
                    const QuoEvent *reply)
{
  QuoClient *c = &self->clients[client];
  QuoStatus status = (QuoStatus) reply->values[0];
  gboolean is_hedge;
  QuoEvent heard;

  if (!c->is_busy || reply->values[1] != c->op.serial)
    return;
  if (self->behaviour->hear != NULL && reply->values[4] != 0)
    {
      heard = *reply;
      quo_outside_hear (self, client, &heard);
      reply = &heard;
      status = (QuoStatus) reply->values[0];
    }
  if (quo_fallback_receive (self, client, reply))
    return;

  /* Only an answer of the hedged node counts. Its failures are left to the first node. */
  is_hedge = (int) reply->node == c->hedged && reply->node != c->target;
  if (is_hedge && status != QUO_STATUS_OK)
    return;
  if (token_rejects (self, client, reply))
    {
      quo_trace_mark_void (self->trace, reply->index);
      if (reply->node == c->target)
        try_again (self, client, self->step);
      return;
    }

  switch (status)
    {
    case QUO_STATUS_REDIRECT:
      c->is_refused |= answers_latest (self, c, reply);
      follow (self, client, reply->values[3]);
      break;
    case QUO_STATUS_BUSY:
      /* The time-out of this try brings the next one. */
      be_sent_away (self, client, reply);
      break;
    case QUO_STATUS_OK:
    case QUO_STATUS_FAILED:
    case QUO_STATUS_UNKNOWN:
    default:
      take_answer (self, client, reply, is_hedge);
      break;
    }
}

/**
 * quo_client_plan_due:
 * @self: a simulation
 * @client: index of a client
 * @detail: what it has set itself to do, and the try that it was for
 */
void
quo_client_plan_due (QuoSim *self,
                     guint   client,
                     guint   detail)
{
  QuoClient *c = &self->clients[client];

  if (!c->is_busy || c->phase != QUO_CLIENT_ASKING
      || (detail & QUO_CLIENT_TAG_MASK) != c->try_tag)
    return;

  switch ((QuoClientPlan) (detail >> QUO_CLIENT_TAG_BITS))
    {
    case QUO_CLIENT_RETRIES:
      c->target = quo_client_next_target (self, client);
      quo_client_try (self, client, c->failed);
      break;
    case QUO_CLIENT_HEDGES:
      quo_client_ask_also (self, client);
      break;
    case QUO_CLIENT_IS_REFUSED:
    default:
      quo_client_give_up (self, client, quo_service_opening (self, client));
      break;
    }
}
