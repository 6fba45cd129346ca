/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * What a client does while it has no answer: it waits before it tries again, longer each
 * time and by chance, so that clients that failed together do not come back together
 * (Brooker, Exponential Backoff and Jitter, 2015); and it sends a read to a second node
 * when the first one is slow (Dean and Barroso, The Tail at Scale, 2013).
 *
 * Only reads are sent to two nodes at once. A write that is tried again keeps its serial,
 * and whether it took effect is told as it is for every try.
 */

#include "sim/sim-private.h"

/* What a program takes to see that it is not to ask. */
#define REFUSAL (100 * QUO_MICROSECOND)

static void
plan (QuoSim        *self,
      guint          client,
      QuoTime        delay,
      QuoClientPlan  what)
{
  quo_queue_push (self->queue, self->now + delay, client,
                  QUO_DUE (QUO_DUE_CLIENT_PLAN,
                           (guint) what << QUO_CLIENT_TAG_BITS
                           | self->clients[client].try_tag));
}

/* From now on no earlier time-out means anything. */
static void
plan_after (QuoSim        *self,
            guint          client,
            QuoTime        delay,
            QuoClientPlan  what)
{
  QuoClient *c = &self->clients[client];

  c->try_tag = (c->try_tag + 1) & QUO_CLIENT_TAG_MASK;
  plan (self, client, delay, what);
}

/**
 * quo_retry_plan:
 * @self: a simulation
 * @client: index of a client whose latest try has failed; its next one is counted
 * @cause: the event that says so
 */
void
quo_retry_plan (QuoSim  *self,
                guint    client,
                guint32  cause)
{
  const QuoClientConfig *config = &self->config->clients[client];
  QuoClient *c = &self->clients[client];
  guint64 key = quo_stream_key (self->config->seed, QUO_STREAM_CLIENT, client, 3);
  double most = (double) config->retry_wait_max;
  double delay = (double) config->retry_wait;

  for (guint i = 2; i < c->n_tries && delay < most && config->retry_factor > 1; i++)
    delay *= config->retry_factor;
  delay = MIN (delay, most);
  if (config->has_jitter)
    delay *= quo_unit (quo_random_at (key, (guint64) c->op.serial << QUO_CLIENT_TAG_BITS
                                           | (c->n_tries & QUO_CLIENT_TAG_MASK)));
  c->failed = cause;
  plan_after (self, client, (QuoTime) delay, QUO_CLIENT_RETRIES);
}

/**
 * quo_retry_refuse:
 * @self: a simulation
 * @client: index of a client whose breaker is open
 *
 * Not at once: one who asks again as soon as it is refused would stop the time.
 */
void
quo_retry_refuse (QuoSim *self,
                  guint   client)
{
  plan_after (self, client, REFUSAL, QUO_CLIENT_IS_REFUSED);
}

/**
 * quo_retry_hedge:
 * @self: a simulation
 * @client: index of a client that has just asked
 */
void
quo_retry_hedge (QuoSim *self,
                 guint   client)
{
  const QuoClientConfig *config = &self->config->clients[client];
  QuoClient *c = &self->clients[client];

  c->hedged = QUO_NO_NODE;
  if (config->hedge_after > 0 && c->phase == QUO_CLIENT_ASKING
      && c->op.kind == QUO_OP_READ && self->n_nodes > 1)
    plan (self, client, config->hedge_after, QUO_CLIENT_HEDGES);
}
