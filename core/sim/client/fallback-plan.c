/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Whether a read can fall back, and when it will. fallback.c does it. */

#include "sim/sim-private.h"

const QuoSeen *
quo_fallback_seen (const QuoClient *client)
{
  return quo_map_lookup (&client->seen, client->op.key);
}

gboolean
quo_fallback_has_cached (const QuoClient *client)
{
  const QuoSeen *seen = quo_fallback_seen (client);

  return seen != NULL && seen->is_known;
}

/* Only a read can be answered by somebody else. */
gboolean
quo_fallback_is_possible (const QuoSim *self,
                          guint         client)
{
  const QuoClient *c = &self->clients[client];

  switch (quo_sim_client (self, client)->fallback)
    {
    case QUO_FALLBACK_CACHE:
      return c->op.kind == QUO_OP_READ && quo_fallback_has_cached (c);
    case QUO_FALLBACK_ANY:
      return c->op.kind == QUO_OP_READ && self->n_nodes > 1;
    case QUO_FALLBACK_LOCAL:
      return c->op.kind == QUO_OP_READ;
    case QUO_FALLBACK_NONE:
    default:
      return FALSE;
    }
}

void
quo_fallback_plan (QuoSim  *self,
                   guint    client,
                   QuoTime  delay)
{
  const QuoClient *c = &self->clients[client];

  quo_queue_push (self->queue, self->now + delay, client,
                  QUO_DUE (QUO_DUE_CLIENT_FALLBACK,
                           (guint64) c->op.serial & QUO_CLIENT_TAG_MASK));
}

/**
 * quo_fallback_begin:
 * @self: a simulation
 * @client: index of a client that begins an operation
 */
void
quo_fallback_begin (QuoSim *self,
                    guint   client)
{
  const QuoClientConfig *config = quo_sim_client (self, client);

  if (quo_fallback_is_possible (self, client) && !config->falls_back_on_failure)
    quo_fallback_plan (self, client, config->fallback_after);
}
