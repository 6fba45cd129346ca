/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "contract/remedy-spec.h"

#include "base/each.h"
#include "base/gettext.h"
#include "contract/meaning.h"

const QuoPreventable quo_preventables[] = {
  { QUO_PREVENTS_STALE_READ,
    N_ ("No read is stale"),
    { "linearizable", "read-latest", "quorum-overlap", "read-order" } },
  { QUO_PREVENTS_SESSION_ANOMALY,
    N_ ("The session guarantees hold"),
    { "read-your-writes", "monotonic-reads", "monotonic-writes", "writes-follow-reads" } },
  { QUO_PREVENTS_ISOLATION_ANOMALY,
    N_ ("The transactions are isolated"),
    { "strict-serializable" } },
  { QUO_PREVENTS_LOST_WRITE,
    N_ ("No acknowledged write is lost"),
    { "lost-write", "no-lost-write", "acknowledged-kept", "leader-completeness" } },
  { QUO_PREVENTS_LOST_UPDATE,
    N_ ("No update is lost"),
    { "lost-update", "no-lost-update", "strict-serializable" } },
  { QUO_PREVENTS_RESURRECTION, N_ ("No deleted value reappears"), { "deleted-stays-deleted" } },
  { QUO_PREVENTS_DIVERGENCE,
    N_ ("The replicas converge"),
    { "no-convergence", "convergence", "eventual", "bounded-staleness" } },
  { QUO_PREVENTS_TWO_LEADERS,
    N_ ("No two nodes lead at once"),
    { "two-leaders", "one-leader", "one-primary-per-epoch" } },
  { QUO_PREVENTS_TWO_HOLDERS,
    N_ ("No two workers hold the lock at once"),
    { "two-holders", "one-lease" } },
  { QUO_PREVENTS_DISAGREEMENT,
    N_ ("No two nodes decide differently"),
    { "two-choices", "mixed-decisions", "agreement", "safe-proposal", "atomicity",
      "nonblocking" } },
  { QUO_PREVENTS_LOST_MESSAGE, N_ ("The missing messages are delivered"), { "undelivered" } },
  { QUO_PREVENTS_WRONG_SNAPSHOT,
    N_ ("The snapshots are consistent"),
    { "consistent-cut", "channel-state", "conservation" } },
  { QUO_PREVENTS_FALSE_DETECTION,
    N_ ("No running node is declared failed"),
    { "wrongly-declared-failed" } },
  { QUO_PREVENTS_FALSE_DETECTION, N_ ("No running node is suspected"), { "wrongly-suspected" } },
  { QUO_PREVENTS_SPLIT_GROUP, N_ ("The group reunites"), { "split-group" } },
  { QUO_PREVENTS_BLOCKING,
    N_ ("No participant stays in doubt"),
    { "in-doubt", "was-in-doubt", "no-decision" } },
  { QUO_PREVENTS_NO_LEADER,
    N_ ("The cluster has a working leader"),
    { "no-leader", "was-without-leader", "no-quorum" } },
  { QUO_PREVENTS_DISRUPTION, N_ ("No working leader is deposed"), { "disrupted-leader" } },
  { QUO_PREVENTS_NO_CHOICE, N_ ("A value is chosen"), { "no-choice" } },
  { QUO_PREVENTS_STARVATION, N_ ("The waiting workers get the lock"), { "starved" } },
  { QUO_PREVENTS_OUTAGE, N_ ("Clients are served"), { "no-service", "was-without-service" } },
  { QUO_PREVENTS_CAUSAL_ANOMALY, N_ ("No effect precedes its cause"), { "causal" } },
  { QUO_PREVENTS_DIFFERENT_ORDERS, N_ ("All clients see one order"), { "sequential" } },
  { QUO_PREVENTS_DOUBLE_COUNT, N_ ("Each update counts once"), { "wrong-value" } },
  { 0 },
};

static gboolean
has_plain_increments (const QuoSimConfig *config)
{
  quo_each (const QuoAction, action, config->actions)
    if (action->increment == QUO_INCREMENT_WRITE)
      return TRUE;
  for (guint i = 0; i < config->n_clients; i++)
    if (config->clients[i].increments > 0 && config->clients[i].increment == QUO_INCREMENT_WRITE)
      return TRUE;
  return FALSE;
}

static gboolean
can_overload (const QuoSimConfig *config)
{
  return config->capacity.request != NULL && config->n_services == 0;
}

/* The simulator's clients are the same for all protocols. */
static const QuoRemedySpec client_remedies[] = {
  {
    .id = "compare-and-set",
    .title = N_ ("increments with compare-and-set"),
    .ops = QUO_TAKES (QUO_OP_CAS),
    .applies = has_plain_increments,
    .variants = { "increments.using=compare-and-set" },
    .prevents = QUO_PREVENTS_LOST_UPDATE,
    .trade_off = N_ ("a client must retry after a conflict"),
    .lack = N_ ("An increment reads and then writes, without a compare-and-set"),
  },
  {
    .id = "no-fallback",
    .title = N_ ("reads without a fallback"),
    .ops = QUO_TAKES (QUO_OP_READ),
    .variants = { "clients.fallback=null clients.hedge=null" },
    .prevents = QUO_PREVENTS_STALE_READ,
    .trade_off = N_ ("reads wait or fail while the store is unavailable"),
  },
  {
    .id = "session-tokens",
    .title = N_ ("session tokens"),
    .ops = QUO_TAKES (QUO_OP_READ),
    .variants = { "clients.floor=true" },
    .prevents = QUO_PREVENTS_SESSION_ANOMALY,
    .trade_off = N_ ("a client cannot use a node that is behind"),
    .lack = N_ ("The client sends no session token, so a node that is behind may answer"),
  },
  {
    .id = "sticky-sessions",
    .title = N_ ("keeping each client at one node"),
    .ops = QUO_TAKES (QUO_OP_READ),
    .variants
    = { "clients.roaming=false clients.staying=true clients.read-from=null clients.write-to=null" },
    .prevents = QUO_PREVENTS_SESSION_ANOMALY,
    .trade_off = N_ ("a client is not served while its node is down"),
    .lack = N_ ("The client does not stay at one node"),
  },
  {
    .id = "circuit-breaker",
    .title = N_ ("a circuit breaker"),
    .applies = can_overload,
    .variants = { "services.app.breaker={\"failures\":10,\"open\":\"500ms\"} clients.service=app" },
    .prevents = QUO_PREVENTS_OUTAGE,
    .trade_off = N_ ("requests fail immediately while the breaker is open"),
    .is_workaround = TRUE,
  },
  {
    .id = "longer-client-timeout",
    .title = N_ ("a longer client timeout"),
    .variants = { "clients.timeout>=3*round-trip" },
    .prevents = QUO_PREVENTS_OUTAGE,
    .trade_off = N_ ("clients notice a failed node later"),
  },
  {
    .id = "retries",
    .title = N_ ("retrying at other nodes"),
    .variants = { "clients.tries>=5 clients.staying=false" },
    .prevents = QUO_PREVENTS_OUTAGE,
    .trade_off = N_ ("retries add load, and can apply a write twice unless it is deduplicated"),
    .is_workaround = TRUE,
  },
  {
    .id = "fallback",
    .title = N_ ("a fallback for reads"),
    .ops = QUO_TAKES (QUO_OP_READ),
    .variants
    = { "clients.fallback==null clients.fallback={\"when\":\"failure\",\"to\":\"cache\"}" },
    .prevents = QUO_PREVENTS_OUTAGE,
    .trade_off = N_ ("a cached value can be stale"),
    .is_workaround = TRUE,
  },
  { NULL },
};

/* Whether a violation of @invariant means that an acknowledged write is lost. */
gboolean
quo_invariant_guards_writes (const char *invariant)
{
  for (const QuoPreventable *each = quo_preventables; each->flag != 0; each++)
    if (each->flag == QUO_PREVENTS_LOST_WRITE && g_strv_contains (each->ids, invariant))
      return TRUE;
  return FALSE;
}

/* Whether all protocols with clients share @self. */
gboolean
quo_remedy_spec_is_of_clients (const QuoRemedySpec *self)
{
  for (const QuoRemedySpec *spec = client_remedies; spec->id != NULL; spec++)
    if (spec == self)
      return TRUE;
  return FALSE;
}

/**
 * quo_declaration_remedies:
 *
 * Returns: (transfer container) (element-type QuoRemedySpec): the remedies of the protocol, and
 *   then those of its clients
 */
GPtrArray *
quo_declaration_remedies (const QuoDeclaration *self)
{
  const QuoRemedySpec *tables[]
    = { quo_semantics_of (self)->remedies, self->ops != 0 ? client_remedies : NULL };
  GPtrArray *remedies = g_ptr_array_new ();

  for (guint i = 0; i < G_N_ELEMENTS (tables); i++)
    for (const QuoRemedySpec *spec = tables[i]; spec != NULL && spec->id != NULL; spec++)
      if ((self->ops & spec->ops) == spec->ops)
        g_ptr_array_add (remedies, (gpointer) spec);
  return remedies;
}
