/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * What a client's read does when its primary request brings no answer: it takes one
 * from elsewhere, and says from where and for how long it may have been out of date.
 *
 * The bound counts from when the operation began that brought the value: the value
 * was current at some time after that, if the answer was the right one then. Counted
 * from when the answer came, it would leave out the answer's own way.
 *
 * A session never goes back behind what it has seen (Terry et al., Session Guarantees
 * for Weakly Consistent Replicated Data, PDIS 1994). Answers carry no version, so
 * what another node says counts only when it is what the session saw last, or when
 * it has seen nothing of the key yet: another value cannot be told from an older one.
 */

#include "contract/client-fallback-rules.h"
#include "sim/sim-private.h"
#include "trace/annotations.h"

static void
see (QuoClient *client,
     gint64     value,
     QuoTime    since,
     gboolean   is_known)
{
  QuoSeen *seen = quo_map_ensure (&client->seen, client->op.key, sizeof *seen);

  *seen = (QuoSeen) { value, since, is_known };
}

/* A breaker's refusal has no event, so its listing can begin only after the fallback's first one. */
static void
report_open_breaker (QuoSim  *self,
                     guint    client,
                     guint32  cause)
{
  if (!QUO_IS_RECORDING (self) || cause == QUO_NO_EVENT
      || quo_trace_kind (self->trace, cause) != QUO_EVENT_BREAKER)
    return;

  QUO_BEGIN_IN (self, &quo_fallback_algorithm, LISTING_BREAKER_OPEN, self->clients[client].op.key);
  QUO_DID (self, RULE_BREAKER_OPEN);
  QUO_ANSWERED (self, RULE_USES_CACHE,
                quo_sim_client (self, client)->fallback == QUO_FALLBACK_CACHE);
}

/* Returns: the event that the return has as its cause. */
static guint32
mark (QuoSim      *self,
      guint        client,
      QuoFallback  source,
      gint64       value,
      QuoTime      since,
      guint32      cause)
{
  const QuoClient *c = &self->clients[client];
  gboolean has_bound = since != QUO_TIME_NEVER
                       && !quo_sim_client (self, client)->ignores_session;
  guint32 event = quo_sim_append (self, QUO_EVENT_FALLBACK, c->participant, cause);

  quo_trace_put (self->trace, source);
  quo_trace_put (self->trace, c->op.serial);
  quo_trace_put (self->trace, c->op.key);
  quo_trace_put (self->trace, value);
  quo_trace_put (self->trace, has_bound ? self->now - since : -1);
  report_open_breaker (self, client, cause);
  if (has_bound)
    QUO_DID (self, RULE_BOUND, self->now - since);

  return event;
}

/**
 * quo_fallback_mark_hedge:
 * @self: a simulation
 * @client: index of a client
 * @value: what the second node that it asked has answered first
 *
 * Returns: the event that says so, the cause of the return. No age is told: it is as
 *   good an answer as the first node's.
 */
guint32
quo_fallback_mark_hedge (QuoSim *self,
                         guint   client,
                         gint64  value)
{
  return mark (self, client, QUO_FALLBACK_HEDGE, value, QUO_TIME_NEVER, self->step);
}

static void
answer_from_cache (QuoSim  *self,
                   guint    client,
                   guint32  cause)
{
  QuoSeen seen = *quo_fallback_seen (&self->clients[client]);
  guint32 event = mark (self, client, QUO_FALLBACK_CACHE, seen.value, seen.since,
                        cause);

  QUO_DID (self, RULE_RETURN_CACHED, seen.value);
  quo_client_finish (self, client, QUO_STATUS_OK, seen.value, event);
}

static void
fall_back (QuoSim  *self,
           guint    client,
           guint32  cause)
{
  QuoClient *c = &self->clients[client];
  const QuoClientConfig *config = quo_sim_client (self, client);
  guint target = config->fallback == QUO_FALLBACK_ANY ? (c->target + 1) % self->n_nodes
                                                      : config->home;

  if (QUO_CHECK (self, RULE_USES_CACHE, config->fallback == QUO_FALLBACK_CACHE))
    {
      answer_from_cache (self, client, cause);
      return;
    }

  c->phase = QUO_CLIENT_FALLING_BACK;
  c->primary = c->target;
  c->n_others = config->fallback == QUO_FALLBACK_ANY ? self->n_nodes - 2 : 0;
  quo_client_ask (self, client, target, cause);
  report_open_breaker (self, client, cause);
  QUO_DID (self, RULE_ASK, target);
}

/**
 * quo_fallback_remember:
 * @self: a simulation
 * @client: index of a client whose operation has ended well
 * @value: what it returned
 *
 * The mistake that ignores the session is a cache of what was read: the client's own
 * writes pass it by.
 */
void
quo_fallback_remember (QuoSim *self,
                       guint   client,
                       gint64  value)
{
  const QuoClientConfig *config = quo_sim_client (self, client);
  QuoClient *c = &self->clients[client];

  if (config->fallback == QUO_FALLBACK_NONE
      || (config->ignores_session && c->op.kind != QUO_OP_READ))
    return;

  switch (c->op.kind)
    {
    case QUO_OP_READ:
      see (c, value, c->since, TRUE);
      break;
    case QUO_OP_WRITE:
    case QUO_OP_CAS:
      see (c, c->op.value, c->since, TRUE);
      break;
    case QUO_OP_ADD:
    case QUO_OP_REMOVE:
    case QUO_OP_APPEND:
    case QUO_OP_TRANSACTION:
    default:
      see (c, 0, c->since, FALSE);
      break;
    }
}

/* An open circuit breaker fails a read without an event to which a listing could belong. */
static gboolean
has_own_step (QuoSim  *self,
              guint32  cause)
{
  return cause != QUO_NO_EVENT
         && (quo_trace_kind (self->trace, cause) == QUO_EVENT_TIMEOUT
             || quo_trace_kind (self->trace, cause) == QUO_EVENT_DELIVER);
}

/**
 * quo_fallback_failed:
 * @self: a simulation
 * @client: index of a client whose operation is about to end
 * @is_answer: a node said so; else there was no answer to any try
 * @cause: the event that brings it about
 *
 * Returns: whether the client gets its answer elsewhere
 */
gboolean
quo_fallback_failed (QuoSim   *self,
                     guint     client,
                     gboolean  is_answer,
                     guint32   cause)
{
  const QuoClientConfig *config = quo_sim_client (self, client);
  QuoClient *c = &self->clients[client];
  QuoTime delay = config->falls_back_on_failure ? config->fallback_after : 0;

  if (config->fallback == QUO_FALLBACK_NONE || c->op.kind != QUO_OP_READ)
    return FALSE;
  if (QUO_IS_RECORDING (self) && has_own_step (self, cause))
    QUO_BEGIN_IN (self, &quo_fallback_algorithm, LISTING_READ_FAILED, c->op.key);
  QUO_DID (self, RULE_OVERDUE, self->now - c->since);
  if (QUO_CHECK (self, RULE_NO_SOURCE, !quo_fallback_is_possible (self, client))
      || QUO_CHECK (self, RULE_ONLY_TIMEOUTS, is_answer && !config->falls_back_on_failure))
    return FALSE;

  if (!QUO_CHECK (self, RULE_DELAY, delay != 0, delay))
    {
      fall_back (self, client, cause);
      return TRUE;
    }
  c->phase = QUO_CLIENT_FAILED;
  c->try_tag = (c->try_tag + 1) & QUO_CLIENT_TAG_MASK;
  quo_fallback_plan (self, client, delay);

  return TRUE;
}

/**
 * quo_fallback_due:
 * @self: a simulation
 * @client: index of a client
 * @tag: of the operation that has had no answer for long enough; of another one it
 *   means nothing
 */
void
quo_fallback_due (QuoSim *self,
                  guint   client,
                  guint   tag)
{
  QuoClient *c = &self->clients[client];
  guint32 event;

  if (!c->is_busy || c->phase == QUO_CLIENT_FALLING_BACK
      || ((guint64) c->op.serial & QUO_CLIENT_TAG_MASK) != tag)
    return;

  *quo_client_hint (self, client) = QUO_NO_NODE;
  event = quo_sim_append (self, QUO_EVENT_TIMEOUT, c->participant, c->invoked);
  quo_trace_put (self->trace, QUO_TIMER_REQUEST);
  quo_trace_put (self->trace, c->op.serial);
  QUO_BEGIN_IN (self, &quo_fallback_algorithm, LISTING_FALLBACK_DUE, c->op.key);
  QUO_DID (self, RULE_OVERDUE, self->now - c->since);
  fall_back (self, client, event);
}

/* Asks the next node, as long as there is one. Then the client has what it saw last. */
static void
ask_next (QuoSim  *self,
          guint    client,
          guint32  cause)
{
  QuoClient *c = &self->clients[client];

  if (QUO_CHECK (self, RULE_ASK_NEXT, c->n_others > 0, c->n_others))
    {
      c->n_others--;
      quo_client_ask (self, client, (c->target + 1) % self->n_nodes, cause);
    }
  else if (QUO_CHECK (self, RULE_HAS_CACHED, quo_fallback_has_cached (c)))
    answer_from_cache (self, client, cause);
  else
    {
      QUO_DID (self, RULE_GIVE_UP);
      quo_client_finish (self, client, QUO_STATUS_UNKNOWN, 0, cause);
    }
}

/**
 * quo_fallback_next:
 * @self: a simulation
 * @client: index of a client that has asked another node
 * @cause: the timeout of that request
 */
void
quo_fallback_next (QuoSim  *self,
                   guint    client,
                   guint32  cause)
{
  const QuoClient *c = &self->clients[client];

  QUO_BEGIN_IN (self, &quo_fallback_algorithm, LISTING_FALLBACK_TIMEOUT, c->op.key);
  QUO_DID (self, RULE_UNANSWERED, c->target);
  ask_next (self, client, cause);
}

/* Whether it is known not to be older than what the session saw last. */
static gboolean
is_enough (QuoSim         *self,
           guint           client,
           const QuoEvent *reply)
{
  const QuoClient *c = &self->clients[client];
  const QuoSeen *seen = quo_fallback_seen (c);

  if (quo_sim_client (self, client)->has_floor)
    return QUO_TEST (self, RULE_FLOOR, quo_floor_position (self, reply->index), >=, c->floor);
  if (QUO_CHECK (self, RULE_UNCHECKED, quo_sim_client (self, client)->ignores_session)
      || QUO_CHECK (self, RULE_UNSEEN, seen == NULL))
    return TRUE;

  return !QUO_CHECK (self, RULE_UNKNOWN, !seen->is_known)
         && QUO_TEST (self, RULE_SAME, reply->values[2], ==, seen->value);
}

static void
take (QuoSim *self,
      guint   client,
      gint64  value)
{
  QuoClient *c = &self->clients[client];
  const QuoSeen *seen = quo_fallback_seen (c);
  QuoTime since = seen != NULL ? seen->since : QUO_TIME_NEVER;
  guint32 event = mark (self, client, quo_sim_client (self, client)->fallback, value,
                        since, self->step);

  /* An answer above the floor may be newer than what the session saw last. */
  if (seen == NULL || quo_sim_client (self, client)->has_floor)
    see (c, value, since, TRUE);
  quo_client_finish (self, client, QUO_STATUS_OK, value, event);
}

/**
 * quo_fallback_receive:
 * @self: a simulation
 * @client: index of a client that has an operation open
 * @reply: a node's answer to it
 *
 * The answer to the primary request still counts when it comes after all.
 *
 * Returns: whether nothing is left to do about @reply
 */
gboolean
quo_fallback_receive (QuoSim         *self,
                      guint           client,
                      const QuoEvent *reply)
{
  QuoClient *c = &self->clients[client];
  QuoStatus status = (QuoStatus) reply->values[0];

  if (c->phase == QUO_CLIENT_ASKING)
    return FALSE;

  gboolean is_original = c->phase == QUO_CLIENT_FAILED
                         || (reply->node == c->primary && c->target != c->primary);

  QUO_BEGIN_IN (self, &quo_fallback_algorithm, LISTING_FALLBACK_RESPONSE, c->op.key,
                reply->values[2]);
  if (QUO_CHECK (self, RULE_ORIGINAL, is_original))
    return !QUO_CHECK (self, RULE_LATE_SUCCESS, status == QUO_STATUS_OK);
  if (QUO_CHECK (self, RULE_SUCCEEDED, status == QUO_STATUS_OK)
      && QUO_CHECK (self, RULE_ACCEPT, is_enough (self, client, reply)))
    {
      c->floor = MAX (c->floor, quo_floor_position (self, reply->index));
      take (self, client, reply->values[2]);
      return TRUE;
    }
  if (status == QUO_STATUS_OK && quo_sim_client (self, client)->has_floor)
    quo_trace_mark_void (self->trace, reply->index);
  if (!QUO_TEST (self, RULE_MOVED_ON, reply->node, !=, c->target)
      && !QUO_CHECK (self, RULE_BUSY, status == QUO_STATUS_BUSY))
    ask_next (self, client, self->step);

  return TRUE;
}
