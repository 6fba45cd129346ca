/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* This file declares chain replication and hands each event to its rule. */

#include "base/gettext.h"
#include "contract/card-spec.h"
#include "contract/label.h"
#include "contract/meaning.h"
#include "protocol/chain-replication/chain-private.h"

static const char * const sources[] = {
  "R. van Renesse, F. Schneider, Chain Replication for Supporting High Throughput "
  "and Availability, OSDI 2004",
  "J. Terrace, M. Freedman, Object Storage on CRAQ, USENIX ATC 2009",
  NULL,
};

static const char * const role_names[] = {
  "spare", "head", "middle", "tail", "single", "master", NULL,
};
static const char * const read_names[] = { "tail", "any", NULL };

static const QuoRoleSpec roles[] = {
  [ROLE_SPARE]
    = { "spare", N_("The server is not in the chain"), QUO_TONE_NEUTRAL, FALSE,
        .meaning = QUO_MEANS_ABSENT },
  [ROLE_HEAD]
    = { "head", N_("The head accepts and orders writes"), QUO_TONE_GOOD, TRUE,
        .meaning = QUO_MEANS_LEADER },
  [ROLE_MIDDLE]
    = { "middle", N_("A middle server forwards writes towards the tail and acknowledgements "
                     "towards the head"),
        QUO_TONE_INFO, FALSE },
  [ROLE_TAIL]
    = { "tail", N_("The tail commits writes and serves reads"),
        QUO_TONE_GOOD, FALSE },
  [ROLE_SINGLE]
    = { "single", N_("The only remaining server, which is both head and tail"),
        QUO_TONE_WARN, TRUE, .meaning = QUO_MEANS_LEADER },
  [ROLE_MASTER]
    = { "master", N_("The master manages the membership of the chain"), QUO_TONE_NEUTRAL, FALSE },
  { NULL },
};

enum { MACHINE_SERVER, MACHINE_MASTER };

static const QuoMachineSpec machines[] = {
  [MACHINE_SERVER] = {
    N_("server"),
    1 << ROLE_SPARE | 1 << ROLE_HEAD | 1 << ROLE_MIDDLE | 1 << ROLE_TAIL
    | 1 << ROLE_SINGLE,
    ROLE_SPARE
  },
  [MACHINE_MASTER] = { N_("master"), 1 << ROLE_MASTER, ROLE_MASTER },
  { NULL },
};

static guint
machine_of (gconstpointer options, guint node, guint n_nodes)
{
  return node == quo_chain_master_of (options, n_nodes) ? MACHINE_MASTER : MACHINE_SERVER;
}

static const QuoTransitionSpec transitions[] = {
  { N_("first in the chain"), ROLE_SPARE, ROLE_HEAD },
  /* Translators: a state transition. The server takes a position in the middle of the chain. */
  { N_("in the chain"), ROLE_SPARE, ROLE_MIDDLE },
  { N_("last in the chain"), ROLE_SPARE, ROLE_TAIL },
  { N_("alone in the chain"), ROLE_SPARE, ROLE_SINGLE },
  { N_("head removed"), ROLE_MIDDLE, ROLE_HEAD },
  { N_("tail removed"), ROLE_MIDDLE, ROLE_TAIL },
  /* Translators: a state transition. All other servers are removed from the chain. */
  { N_("others removed"), ROLE_MIDDLE, ROLE_SINGLE },
  { N_("others removed"), ROLE_HEAD, ROLE_SINGLE },
  { N_("others removed"), ROLE_TAIL, ROLE_SINGLE },
  { N_("a server rejoins"), ROLE_TAIL, ROLE_MIDDLE },
  { N_("a server rejoins"), ROLE_SINGLE, ROLE_HEAD },
  { N_("removed"), ROLE_HEAD, ROLE_SPARE },
  { N_("removed"), ROLE_MIDDLE, ROLE_SPARE },
  { N_("removed"), ROLE_TAIL, ROLE_SPARE },
  /* Translators: a state transition. The node starts as the master, which manages the chain. */
  { N_("master"), ROLE_SPARE, ROLE_MASTER },
  { NULL },
};

static const QuoFieldSpec fields[] = {
  [FIELD_ROLE]
    = { "role", N_("The node's position in the chain"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_ROLE, { NULL },
        { { "role", QUO_TYPE_ENUM, role_names } }, ROLE_SPARE },
  [FIELD_EPOCH]
    = { "epoch", N_("Configuration number of the chain, incremented at each change"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_DURABLE, QUO_USE_EPOCH, { NULL },
        { { "epoch", QUO_TYPE_INT } }, 0 },
  [FIELD_CHAIN]
    = { "chain", N_("Master: the servers from head to tail"),
        QUO_SHAPE_LOG, QUO_STORAGE_DURABLE, QUO_USE_PLAIN,
        { "position", QUO_TYPE_INT },
        { { "server", QUO_TYPE_NODE }, { "place", QUO_TYPE_INT } } },
  [FIELD_PREDECESSOR]
    = { "predecessor", N_("The previous server in the chain"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN, { NULL },
        { { "predecessor", QUO_TYPE_NODE } }, QUO_NO_NODE },
  [FIELD_SUCCESSOR]
    = { "successor", N_("The next server in the chain"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN, { NULL },
        { { "successor", QUO_TYPE_NODE } }, QUO_NO_NODE },
  [FIELD_HISTORY]
    = { "history", N_("The updates that the server has received, in order"),
        QUO_SHAPE_LOG, QUO_STORAGE_DURABLE, QUO_USE_LOG,
        { "index", QUO_TYPE_INT },
        { QUO_MEMBER (HistoryRow, key, "key", QUO_TYPE_NAME),
          QUO_MEMBER (HistoryRow, value, "value", QUO_TYPE_NAME),
          QUO_MEMBER (HistoryRow, client, "client", QUO_TYPE_NODE),
          QUO_MEMBER (HistoryRow, serial, "serial", QUO_TYPE_INT) } },
  [FIELD_COMMIT]
    = { "commit", N_("Latest update known to have reached the tail. The value is written without "
                     "a sync, so a crash can reset it to an earlier value"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_DURABLE, QUO_USE_COMMIT, { NULL },
        { { "commit", QUO_TYPE_INT } }, 0 },
  [FIELD_STORE]
    = { "store", N_("Clean values, which are known to be committed"),
        QUO_SHAPE_MAP, QUO_STORAGE_VOLATILE, QUO_USE_STORE,
        { "key", QUO_TYPE_NAME },
        { { "value", QUO_TYPE_NAME }, { "version", QUO_TYPE_INT } } },
  [FIELD_DIRTY]
    = { "dirty", N_("Dirty values, which are not yet known to be committed"),
        QUO_SHAPE_MAP, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN,
        { "key", QUO_TYPE_NAME },
        { { "value", QUO_TYPE_NAME }, { "version", QUO_TYPE_INT } } },
  [FIELD_LEASE]
    = { "lease", N_("Expiry time of the server's lease. Until then, the master does not remove "
                    "the server for missed heartbeats"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_DEADLINE, { NULL },
        { { "lease", QUO_TYPE_TIME } }, QUO_TIME_NEVER },
  [FIELD_SINCE]
    = { "since", N_("Epoch in which the server caught up and became a full member of the chain. "
                    "The value is 0 during state transfer and after the server is removed"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_DURABLE, QUO_USE_PLAIN, { NULL },
        { { "since", QUO_TYPE_INT } }, 0 },
  { NULL },
};

static const QuoReplicaSpec replicas[] = {
  { .field = "commit", .log = "history", .leader_roles = 1 << ROLE_HEAD | 1 << ROLE_SINGLE },
  { NULL }
};

static const QuoMessageSpec messages[] = {
  [MESSAGE_UPDATE]
    = { "UPDATE", "UPDATE ({key} = {value}, index {index})",
        N_("A write that propagates towards the tail"), FALSE, "epoch",
        { QUO_MEMBER (Update, epoch, "epoch", QUO_TYPE_INT),
          QUO_MEMBER (Update, index, "index", QUO_TYPE_INT),
          QUO_MEMBER (Update, key, "key", QUO_TYPE_NAME),
          QUO_MEMBER (Update, value, "value", QUO_TYPE_NAME),
          QUO_MEMBER (Update, client, "client", QUO_TYPE_NODE),
          QUO_MEMBER (Update, serial, "serial", QUO_TYPE_INT) } },
  [MESSAGE_ACK]
    = { "ACK", "ack (up to index {index})",
        N_("The tail has received all updates up to this index"),
        TRUE, "epoch",
        { QUO_MEMBER (Ack, epoch, "epoch", QUO_TYPE_INT),
          QUO_MEMBER (Ack, index, "index", QUO_TYPE_INT) } },
  [MESSAGE_RESUME]
    = { "RESUME", "RESUME (after index {index})",
        N_("A new successor reports the last update that it has received"), FALSE, "epoch",
        { QUO_MEMBER (Resume, epoch, "epoch", QUO_TYPE_INT),
          QUO_MEMBER (Resume, index, "index", QUO_TYPE_INT) } },
  [MESSAGE_VERSION_QUERY]
    = { "VERSION-QUERY", "version query ({key})",
        N_("CRAQ: asks the tail for the committed version of a dirty key"), FALSE, "epoch",
        { QUO_MEMBER (VersionQuery, epoch, "epoch", QUO_TYPE_INT),
          QUO_MEMBER (VersionQuery, key, "key", QUO_TYPE_NAME),
          QUO_MEMBER (VersionQuery, client, "client", QUO_TYPE_NODE),
          QUO_MEMBER (VersionQuery, serial, "serial", QUO_TYPE_INT) } },
  [MESSAGE_VERSION]
    = { "VERSION", "committed version ({key}, version {version})",
        N_("CRAQ: the tail returns the committed version of a key"), TRUE, "epoch",
        { QUO_MEMBER (Version, epoch, "epoch", QUO_TYPE_INT),
          QUO_MEMBER (Version, key, "key", QUO_TYPE_NAME),
          QUO_MEMBER (Version, version, "version", QUO_TYPE_INT),
          QUO_MEMBER (Version, client, "client", QUO_TYPE_NODE),
          QUO_MEMBER (Version, serial, "serial", QUO_TYPE_INT) } },
  [MESSAGE_HEARTBEAT]
    = { "HEARTBEAT", "heartbeat",
        N_("A server reports that it is alive and requests a lease"), FALSE, "epoch",
        { QUO_MEMBER (Heartbeat, epoch, "epoch", QUO_TYPE_INT),
          QUO_MEMBER (Heartbeat, sent_at, "sent-at", QUO_TYPE_TIME),
          QUO_MEMBER (Heartbeat, complete, "complete", QUO_TYPE_BOOL) },
        .routine = QUO_ROUTINE_ALWAYS, .rounds = N_("heartbeats") },
  [MESSAGE_LEASE]
    = { "LEASE", "lease granted",
        N_("The master grants a lease, and promises not to remove the server "
                             "from the chain until the lease expires"),
        TRUE, "epoch",
        { QUO_MEMBER (Lease, epoch, "epoch", QUO_TYPE_INT),
          QUO_MEMBER (Lease, asked_at, "asked-at", QUO_TYPE_TIME) },
        .routine = QUO_ROUTINE_ANSWER },
  [MESSAGE_CONFIGURE]
    = { "CONFIGURE", "CONFIGURE (epoch {epoch}: head {head}, tail {tail})",
        N_("The configuration of the chain and the receiver's position in it"), FALSE, "epoch",
        { QUO_MEMBER (Configure, epoch, "epoch", QUO_TYPE_INT),
          QUO_MEMBER (Configure, predecessor, "predecessor", QUO_TYPE_NODE),
          QUO_MEMBER (Configure, successor, "successor", QUO_TYPE_NODE),
          QUO_MEMBER (Configure, head, "head", QUO_TYPE_NODE),
          QUO_MEMBER (Configure, tail, "tail", QUO_TYPE_NODE),
          QUO_MEMBER (Configure, member, "member", QUO_TYPE_BOOL),
          QUO_MEMBER (Configure, place, "place", QUO_TYPE_INT) },
        .cases = QUO_CASES ({ "member=0", "CONFIGURE (epoch {epoch}: not in the chain)" }) },
  [MESSAGE_JOIN]
    = { "JOIN", "JOIN (after index {index})",
        N_("A rejoining server reports the last update that it has received"), FALSE, "epoch",
        { QUO_MEMBER (Join, epoch, "epoch", QUO_TYPE_INT),
          QUO_MEMBER (Join, index, "index", QUO_TYPE_INT) } },
  [MESSAGE_HISTORY]
    = { "HISTORY", "history ({*})",
        N_("Transfers part of the update history to a rejoining server"), TRUE, "epoch",
        { QUO_MEMBER (History, epoch, "epoch", QUO_TYPE_INT),
          QUO_MEMBER (History, first, "first", QUO_TYPE_INT),
          QUO_MEMBER (History, last, "last", QUO_TYPE_INT) },
        { QUO_MEMBER (HistoryRow, key, "key", QUO_TYPE_NAME),
          QUO_MEMBER (HistoryRow, value, "value", QUO_TYPE_NAME),
          QUO_MEMBER (HistoryRow, client, "client", QUO_TYPE_NODE),
          QUO_MEMBER (HistoryRow, serial, "serial", QUO_TYPE_INT) },
        .item = "{key} = {value}",
        .cases = QUO_CASES ({ "#=0", "history (no updates)" }) },
  { NULL },
};

static const QuoTimerSpec timers[] = {
  [TIMER_HEARTBEAT] = { "heartbeat", N_("A server's next heartbeat is due") },
  [TIMER_DETECT] = { "detect", N_("The master checks for servers that have stopped sending "
                                  "heartbeats") },
  { NULL },
};

static const QuoWriteSpec writes[] = {
  [WRITE_CHAIN] = { "chain", N_("The chain configuration, persisted before the master announces "
                                "it"),
                    TRUE },
  [WRITE_HISTORY] = { "history", N_("A server's updates, persisted before they are forwarded"),
                      TRUE },
  [WRITE_PLACE] = { "place", N_("Records that a new tail has received all earlier updates"), TRUE },
  { NULL },
};

static const QuoNoteSpec notes[] = {
  [NOTE_CONFIGURED]
    /* Translators: a diagram label. A server learns that it is a member of the chain. */
    = { "configured", N_("is in the chain in epoch {epoch}"),
        N_("A server learns its position in the chain"), QUO_TONE_INFO, TRUE,
        { { "epoch", QUO_TYPE_INT } },
        .cases = QUO_CASES ({ "", N_("is not in the chain in epoch {epoch}"), .if_void = TRUE }) },
  [NOTE_REMOVED]
    = { "removed", N_("removes {server}"),
        N_("The master removes an unresponsive server from the chain"),
        QUO_TONE_WARN, TRUE, { { "server", QUO_TYPE_NODE } },
        .meaning = QUO_MEANS_DECLARED_FAILED },
  [NOTE_COMMIT]
    = { "commit", N_("commits {key} = {value}"),
        N_("The update has reached the tail"), QUO_TONE_GOOD, TRUE,
        { { "index", QUO_TYPE_INT },
          { "key", QUO_TYPE_NAME },
          { "value", QUO_TYPE_NAME } }, .meaning = QUO_MEANS_DURABLE },
  [NOTE_ADDED]
    = { "added", N_("adds {server} as the tail"),
        N_("The master adds a server back to the chain after it has caught up"),
        QUO_TONE_INFO, TRUE, { { "server", QUO_TYPE_NODE } }, .meaning = QUO_MEANS_TRUSTED },
  { NULL },
};

#define OFFSET(member) G_STRUCT_OFFSET (QuoChainOptions, member)

static const QuoOptionSpec options[] = {
  { "reads", N_("Which servers serve reads: only the tail, or every server (CRAQ). With CRAQ, a "
                "server that has an uncommitted write to a key asks the tail for the committed "
                "version"),
    QUO_OPTION_ENUM, OFFSET (reads), "tail", 0, 0, read_names },
  { "master", N_("The node that manages the membership of the chain (default: the last node)"),
    QUO_OPTION_NODE, OFFSET (master), "" },
  { "heartbeat-interval", N_("Time between a server's heartbeats"),
    QUO_OPTION_DURATION, OFFSET (heartbeat_interval), "100ms", 0.0001, 3600 },
  { "detection-timeout", N_("Time without a heartbeat after which the master removes a server; "
                            "also the duration of a lease"),
    QUO_OPTION_DURATION, OFFSET (detection_timeout), "350ms", 0.0001, 3600 },
  { NULL },
};

static const QuoFaultSpec faults[] = {
  [FAULT_ACK_AT_HEAD]
    = { "ack-at-head",
        N_("The head acknowledges a write before it has reached the other servers") },
  [FAULT_READ_DIRTY]
    = { "read-dirty",
        N_("A server returns its newest value, even if the value is not committed") },
  [FAULT_READ_CLEAN]
    = { "read-clean",
        N_("A server returns the last clean value of a dirty key without querying the tail"),
        .needs = "reads=any" },
  [FAULT_SKIP_RESEND]
    = { "skip-resend",
        N_("After a middle server fails, its predecessor does not resend the lost updates, and "
           "the gap is not detected") },
  [FAULT_NO_LEASE]
    = { "no-lease",
        N_("A server keeps serving without a lease, although the master may have removed it") },
  [FAULT_JOIN_EMPTY]
    = { "join-empty",
        N_("A rejoining server is added to the chain before it has copied the history") },
  { NULL },
};

static const QuoInvariantSpec invariants[] = {
  [INVARIANT_PROPAGATION]
    = { "update-propagation",
        N_("A server's history is a prefix of its predecessor's history"),
        "van Renesse and Schneider 2004, section 3" },
  [INVARIANT_ACKNOWLEDGED_KEPT]
    = { "acknowledged-kept",
        N_("Every active server in the chain has every acknowledged update"),
        "van Renesse and Schneider 2004, section 3" },
  [INVARIANT_READ_COMMITTED]
    = { "read-committed", N_("A read returns a committed update"),
        "Terrace and Freedman 2009, section 2.3" },
  [INVARIANT_READ_LATEST]
    = { "read-latest",
        N_("A read returns the latest update committed before the read began, or a newer one"),
        "Terrace and Freedman 2009, section 2.3" },
  { NULL },
};

static const QuoCapSpec caps[] = {
  /* Limit "early-updates": Updates that arrived out of order. A dropped one is resent */
  [CAP_EARLY]
    = { "early-updates", EARLY_MAX,
        N_("an update that arrived out of order was dropped") },
  { NULL },
};

static const QuoMeasureSpec measures[] = {
  [MEASURE_COMMIT_LATENCY]
    = { "commit-latency", "ns", N_("Time for a write to propagate from the head to the tail") },
  [MEASURE_RECONFIGURATION_TIME]
    = { "reconfiguration-time", "ns",
        N_("Time from a server's crash until all remaining servers have the new configuration") },
  [MEASURE_VERSION_QUERIES]
    = { "version-queries", "messages",
        N_("Reads that required a version query to the tail") },
  [MEASURE_LOCAL_READS]
    = { "local-reads", "reads",
        N_("Reads served locally by a server other than the tail") },
  [MEASURE_COMMITTED] = { "committed", "updates", N_("Updates committed") },
  [MEASURE_MESSAGES_PER_WRITE]
    = { "messages-per-write", "messages",
        N_("Number of update and acknowledgement messages per committed update. Without failures, "
           "a chain of n servers needs 2(n - 1) messages") },
  { NULL },
};

static gsize
size (gconstpointer state)
{
  const QuoChain *self = state;

  return quo_array_bytes (self->history) + quo_map_bytes (&self->latest)
         + quo_map_bytes (&self->sessions) + quo_map_blocks_bytes (&self->early, sizeof (Update))
         + self->n_nodes * sizeof (QuoChainServer)
         + quo_array_bytes (self->reads) + quo_array_bytes (self->chain);
}

/* The master keeps no data. */
static gboolean
keeps (QuoCluster *cluster,
       guint       node,
       gint64      key)
{
  const QuoChainOptions *chosen = quo_cluster_options (cluster);

  return node != quo_chain_master_of (chosen, quo_cluster_n_nodes (cluster));
}

static void
init (QuoNode  *node,
      QuoChain *self)
{
  self->index = quo_node_index (node);
  self->n_nodes = quo_node_n_nodes (node);
  self->head = QUO_NO_NODE;
  self->tail = QUO_NO_NODE;
  self->predecessor = QUO_NO_NODE;
  self->successor = QUO_NO_NODE;
  self->history = g_array_new (FALSE, FALSE, sizeof (QuoChainUpdate));
  self->reads = g_array_new (FALSE, FALSE, sizeof (QuoChainRead));
  self->chain = g_array_new (FALSE, FALSE, sizeof (guint));
  self->servers = g_new0 (QuoChainServer, self->n_nodes);
  self->lease_until = G_MININT64;
}

static void
clear (gpointer state)
{
  QuoChain *self = state;

  g_clear_pointer (&self->history, g_array_unref);
  quo_map_clear (&self->latest);
  quo_map_clear (&self->sessions);
  quo_map_clear_full (&self->early, g_free);
  g_clear_pointer (&self->reads, g_array_unref);
  g_clear_pointer (&self->chain, g_array_unref);
  g_clear_pointer (&self->servers, g_free);
}

static void
start (QuoNode  *node,
       gpointer  state)
{
  QuoChain *self = state;

  init (node, self);
  if (quo_chain_master_of (quo_chain_options (node), self->n_nodes) == self->index)
    {
      quo_chain_master_start (node, self);
      return;
    }

  /* Every server is in the first chain. The master's first message tells its place. */
  self->is_new = TRUE;
  quo_chain_load (node, self);
  for (gint64 i = 1; i <= self->commit; i++)
    quo_node_tell (node, &(QuoChainFact) { FACT_ACKNOWLEDGED, i });
  quo_node_set_timer (node, TIMER_HEARTBEAT,
                      quo_chain_options (node)->heartbeat_interval);
}

/* A server has what is on its disk, and asks at once where it belongs. */
static void
restart (QuoNode  *node,
         gpointer  state)
{
  QuoChain *self = state;

  init (node, self);
  if (quo_chain_master_of (quo_chain_options (node), self->n_nodes) == self->index)
    {
      quo_chain_master_restart (node, self);
      return;
    }
  self->epoch = quo_node_get (node, FIELD_EPOCH);
  self->since = quo_node_get (node, FIELD_SINCE);
  /* The place in the first chain reaches the disk only with the first update. */
  self->is_new = self->epoch <= FIRST_EPOCH && self->since == 0 && quo_node_has_first_disk (node);
  quo_chain_load (node, self);
  quo_chain_beat (node, self);
}

static QuoChainHandler *const handlers[] = {
  [MESSAGE_UPDATE] = quo_chain_on_update,
  [MESSAGE_ACK] = quo_chain_on_ack,
  [MESSAGE_RESUME] = quo_chain_on_resume,
  [MESSAGE_VERSION_QUERY] = quo_chain_on_version_query,
  [MESSAGE_VERSION] = quo_chain_on_version,
  [MESSAGE_HEARTBEAT] = quo_chain_on_heartbeat,
  [MESSAGE_LEASE] = quo_chain_on_lease,
  [MESSAGE_CONFIGURE] = quo_chain_on_configure,
  [MESSAGE_JOIN] = quo_chain_on_join,
  [MESSAGE_HISTORY] = quo_chain_on_history,
};

static void
receive (QuoNode          *node,
         gpointer          state,
         const QuoMessage *message)
{
  handlers[message->kind] (node, state, message);
}

static void
timeout (QuoNode  *node,
         gpointer  state,
         guint     timer,
         gint64    arg)
{
  QuoChain *self = state;

  if (timer == TIMER_DETECT)
    quo_chain_master_look (node, self);
  else if (quo_node_role (node) != ROLE_MASTER)
    quo_chain_beat (node, self);
}

static void
request (QuoNode     *node,
         gpointer     state,
         const QuoOp *op)
{
  QuoChain *self = state;
  gboolean is_read = op->kind == QUO_OP_READ;

  if (!is_read && op->kind != QUO_OP_WRITE)
    quo_node_reply (node, op->client, op->serial, QUO_STATUS_FAILED, 0);
  else if (self->head == QUO_NO_NODE)
    quo_node_reply (node, op->client, op->serial, QUO_STATUS_BUSY, 0);
  else if (quo_node_role (node) == ROLE_SPARE || quo_node_role (node) == ROLE_MASTER)
    quo_node_redirect (node, op->client, op->serial,
                       is_read ? self->tail : self->head);
  else if (is_read)
    quo_chain_read (node, self, op);
  else if (self->head != (int) self->index)
    quo_node_redirect (node, op->client, op->serial, self->head);
  else if (!quo_chain_is_serving (node, self))
    quo_node_reply (node, op->client, op->serial, QUO_STATUS_BUSY, 0);
  else
    quo_chain_take_write (node, self, op);
}

static void
synced (QuoNode       *node,
        gpointer       state,
        guint          write,
        gconstpointer  item)
{
  QuoChain *self = state;
  const QuoChainWritten *written = item;
  gint64 first = self->synced + 1;

  if (write == WRITE_CHAIN)
    {
      if (*(const gint64 *) item != self->epoch)
        return;
      self->is_written = TRUE;
      quo_chain_master_tell (node, self);
      return;
    }

  if (written->generation != self->generation)
    return;
  self->synced = MAX (self->synced, written->length);
  if (write == WRITE_PLACE)
    quo_chain_serve (node, self);
  if (self->successor != QUO_NO_NODE)
    for (gint64 i = first; i <= self->synced; i++)
      quo_chain_send_update (node, self, i);
  quo_chain_commit_as_tail (node, self);
}

static const QuoCardSpec card = {
  .intents = "dirty",
  .lacks = { [MACHINE_MASTER] = QUO_CARD_VALUE | QUO_CARD_PENDING | QUO_CARD_LOG },
};

static const QuoGuideSpec guide[] = { { "reads" }, { NULL } };

static const QuoSemantics semantics = {
  .epochs = NC_ ("name", "epochs"),
  .about = QUO_ABOUT_LEADER | QUO_ABOUT_REPLICAS,
  .guide = guide,
  .storeless_roles = 1 << ROLE_SPARE,
  .timeout = "detection-timeout",
  .n_timeouts = 3,
  .title = QUO_TITLE_HEAD,
  .deadline = QUO_DEADLINE_EXPIRY,
  .tested_by = {
    [INVARIANT_PROPAGATION] = QUO_TESTED_BY_UPDATE,
    [INVARIANT_ACKNOWLEDGED_KEPT] = QUO_TESTED_BY_UPDATE,
    [INVARIANT_READ_COMMITTED] = QUO_TESTED_BY_READ_OF_WRITE,
    [INVARIANT_READ_LATEST] = QUO_TESTED_BY_READ_OF_WRITE,
  },
  .remedies = quo_chain_replication_remedies,
  .commentary = &quo_chain_replication_commentary,
  .section = QUO_SECTION_PRIMARY_BACKUP,
  .icon = QUO_TOPIC_SPECTRUM,
};

const QuoProtocol quo_chain_replication = {
  .declaration = {
    .id = "chain-replication",
    .title = N_("Chain replication"),
    .summary = N_("Writes propagate along a chain of servers and commit at the tail, which "
                  "serves reads. With CRAQ, every server serves reads"),
    .family = "strong",
    .semantics = &semantics,
    .has_apart_reads = TRUE,
    .n_nodes_max = 10000,
    .sources = sources,
    /* A lease needs clocks that do not jump. */
    .survives = QUO_FAILURES_ALL_BUT_DISK & ~QUO_FAILURE_SKEW,
    .ops = QUO_TAKES (QUO_OP_READ) | QUO_TAKES (QUO_OP_WRITE),
    .roles = roles,
    .transitions = transitions,
    .machines = machines,
    .machine_of = machine_of,
    .fields = fields,
    .card = &card,
    .messages = messages,
    .timers = timers,
    .writes = writes,
    .notes = notes,
    .options = options,
    .options_size = sizeof (QuoChainOptions),
    .faults = faults,
    .invariants = invariants,
    .caps = caps,
    .measures = measures,
    .replicas = replicas,
  },
  .behaviour = {
    .state_size = sizeof (QuoChain),
    .ghost_size = sizeof (QuoChainGhost),
    .kept_tables = 1 << FIELD_STORE,
    .read_initial = quo_chain_read_initial,
    .start = start,
    .restart = restart,
    .receive = receive,
    .timeout = timeout,
    .request = request,
    .synced = synced,
    .clear = clear,
    .size = size,
    .check = quo_chain_check,
    .finish = quo_chain_finish,
    .keeps = keeps,
    .clear_ghost = quo_chain_clear_ghost,
    .ghost_bytes = quo_chain_ghost_bytes,
  },
};
