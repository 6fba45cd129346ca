/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* This file declares the quorum store and hands each event to its rule. */

#include "base/gettext.h"
#include "contract/card-spec.h"
#include "contract/data-meaning.h"
#include "contract/label.h"
#include "contract/work-meaning.h"
#include "protocol/quorum-store/quorum-private.h"
#include "protocol/registry-private.h"

static const char * const sources[] = {
  "G. DeCandia et al., Dynamo: Amazon's Highly Available Key-value Store, "
  "SOSP 2007",
  "D. Gifford, Weighted Voting for Replicated Data, SOSP 1979",
  "H. Attiya, A. Bar-Noy, D. Dolev, Sharing Memory Robustly in Message-Passing "
  "Systems, JACM 1995",
  "N. Preguiça et al., Dotted Version Vectors, 2010",
  "P. Bailis et al., Probabilistically Bounded Staleness for Practical Partial "
  "Quorums, VLDB 2012",
  NULL,
};

static const QuoRoleSpec roles[] = {
  [ROLE_REPLICA]
    = { "replica", N_("The node stores data and responds to coordinators"),
        QUO_TONE_NEUTRAL, FALSE },
  [ROLE_PROXY]
    = { "proxy", N_("The node stores no data and only coordinates client requests"),
        QUO_TONE_NEUTRAL, FALSE },
  [ROLE_COORDINATING]
    = { "coordinating", N_("The node waits for a quorum on behalf of a client"),
        QUO_TONE_INFO, TRUE },
  { NULL },
};

enum { MACHINE_REPLICA, MACHINE_PROXY };

static const QuoMachineSpec machines[] = {
  [MACHINE_REPLICA] = { N_("replica"), 1 << ROLE_REPLICA | 1 << ROLE_COORDINATING, ROLE_REPLICA },
  [MACHINE_PROXY] = { N_("proxy"), 1 << ROLE_PROXY | 1 << ROLE_COORDINATING, ROLE_PROXY },
  { NULL },
};

static guint
machine_of (gconstpointer options, guint node, guint n_nodes)
{
  return node < quo_quorum_n_data (options, n_nodes) ? MACHINE_REPLICA : MACHINE_PROXY;
}

static const QuoTransitionSpec transitions[] = {
  { N_("request"), ROLE_REPLICA, ROLE_COORDINATING },
  /* Translators: a state transition. The request reaches its quorum or times out. */
  { N_("quorum or timeout"), ROLE_COORDINATING,
    ROLE_REPLICA },
  { N_("request"), ROLE_PROXY, ROLE_COORDINATING },
  { N_("quorum or timeout"), ROLE_COORDINATING,
    ROLE_PROXY },
  { NULL },
};

static const char * const role_names[] = {
  "replica", "proxy", "coordinating", NULL,
};

static const QuoFieldSpec fields[] = {
  [FIELD_ROLE]
    = { "role", N_("Whether the node is coordinating a client request"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_ROLE, { NULL },
        { { "role", QUO_TYPE_ENUM, role_names } }, ROLE_REPLICA },
  [FIELD_STORE]
    = { "store", N_("The replica's data; an entry without a value is a tombstone"),
        QUO_SHAPE_MAP, QUO_STORAGE_DURABLE, QUO_USE_STORE,
        { "key", QUO_TYPE_NAME },
        { QUO_MEMBER (QuoQuorumRecord, value, "value", QUO_TYPE_NAME),
          QUO_MEMBER (QuoQuorumRecord, stamp, "stamp", QUO_TYPE_DURATION),
          QUO_MEMBER (QuoQuorumRecord, node, "writer", QUO_TYPE_NODE),
          QUO_MEMBER (QuoQuorumRecord, version, "version", QUO_TYPE_NAME) } },
  [FIELD_HINTS]
    = { "hints", N_("Hints: writes stored for replicas that did not respond"),
        QUO_SHAPE_MAP, QUO_STORAGE_DURABLE, QUO_USE_PLAIN,
        { "hint", QUO_TYPE_INT },
        { { "for", QUO_TYPE_NODE }, { "key", QUO_TYPE_NAME },
          { "value", QUO_TYPE_NAME }, { "version", QUO_TYPE_NAME } } },
  [FIELD_REQUESTS]
    = { "requests", N_("Client operations that are waiting for a quorum"),
        QUO_SHAPE_MAP, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN,
        { "request", QUO_TYPE_INT },
        { { "op", QUO_TYPE_ENUM, quo_op_names }, { "key", QUO_TYPE_NAME },
          { "answers", QUO_TYPE_INT }, { "needed", QUO_TYPE_INT } } },
  [FIELD_SUSPECTS]
    = { "suspects", N_("Nodes that recently failed to respond"),
        QUO_SHAPE_SET, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN,
        { "node", QUO_TYPE_NODE } },
  [FIELD_FLOOR]
    = { "floor", N_("Highest version counter among the writes that have been garbage-collected"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_DURABLE, QUO_USE_PLAIN, { NULL },
        { { "floor", QUO_TYPE_INT } }, 0 },
  { NULL },
};

/* Siblings have no stamp. They are ordered by when their text was interned. */
static const QuoReplicaSpec replicas[] = {
  { .field = "store", .order = { "stamp", "writer", "version" } },
  { NULL }
};

#define KEYED_FIELDS \
  { QUO_MEMBER (Keyed, request, "request", QUO_TYPE_INT), \
    QUO_MEMBER (Keyed, key, "key", QUO_TYPE_NAME), \
    QUO_MEMBER (Keyed, record.value, "value", QUO_TYPE_NAME), \
    QUO_MEMBER (Keyed, record.stamp, "stamp", QUO_TYPE_DURATION), \
    QUO_MEMBER (Keyed, record.node, "writer", QUO_TYPE_NODE), \
    QUO_MEMBER (Keyed, record.version, "version", QUO_TYPE_NAME) }

/* Until its clock has advanced, a client counts its timestamps from 1. */
#define IS_COUNTER "stamp!=0 stamp<1000"

static const QuoLabelCase versions[] = {
  { IS_COUNTER, "{key} with timestamp {stamp:number}" },
  { "stamp!=0", "{key} at {stamp}" },
  { "", "version of {key}" },
  { NULL },
};

static const QuoMessageSpec messages[] = {
  [MESSAGE_WRITE]
    = { "Write", "Write ({key} = {value})",
        N_("The coordinator sends a new version to a replica"), FALSE, NULL,
        KEYED_FIELDS,
        .cases = QUO_CASES (
          { "value=", "Write (tombstone for {key})" },
          { IS_COUNTER, "Write ({key} = {value}, timestamp {stamp:number})" },
          { "stamp!=0", "Write ({key} = {value} at {stamp})" }) },
  [MESSAGE_WRITE_ACK]
    = { "WriteAck", "ack", N_("The version is on the replica's disk"),
        TRUE, NULL,
        { QUO_MEMBER (WriteAck, request, "request", QUO_TYPE_INT) } },
  [MESSAGE_READ]
    = { "Read", "Read ({key})", N_("The coordinator requests a replica's version"),
        FALSE, NULL,
        { QUO_MEMBER (Read, request, "request", QUO_TYPE_INT),
          QUO_MEMBER (Read, key, "key", QUO_TYPE_NAME) } },
  [MESSAGE_READ_REPLY]
    = { "ReadReply", "value ({key} = {value})", N_("The replica's version"),
        TRUE, NULL,
        KEYED_FIELDS,
        .cases = QUO_CASES (
          { "value= stamp=0 version=", "not found ({key})" },
          { "value=", "value (tombstone for {key})" },
          { IS_COUNTER, "value ({key} = {value}, timestamp {stamp:number})" },
          { "stamp!=0", "value ({key} = {value} at {stamp})" }) },
  [MESSAGE_REPAIR]
    = { "Repair", "Repair ({key} = {value})",
        N_("Sends a newer version to a stale replica"), FALSE, NULL,
        KEYED_FIELDS,
        .cases = QUO_CASES (
          { "value=", "Repair (tombstone for {key})" },
          { IS_COUNTER, "Repair ({key} = {value}, timestamp {stamp:number})" },
          { "stamp!=0", "Repair ({key} = {value} at {stamp})" }) },
  [MESSAGE_HINT]
    = { "Hint", "Hint for {for} ({key} = {value})",
        N_("A write sent to a fallback node in place of an unreachable replica"), FALSE, NULL,
        { QUO_MEMBER (Hint, request, "request", QUO_TYPE_INT),
          QUO_MEMBER (Hint, stands_for, "for", QUO_TYPE_NODE),
          QUO_MEMBER (Hint, key, "key", QUO_TYPE_NAME),
          QUO_MEMBER (Hint, record.value, "value", QUO_TYPE_NAME),
          QUO_MEMBER (Hint, record.stamp, "stamp", QUO_TYPE_DURATION),
          QUO_MEMBER (Hint, record.node, "writer", QUO_TYPE_NODE),
          QUO_MEMBER (Hint, record.version, "version", QUO_TYPE_NAME) },
        .cases = QUO_CASES (
          { "value=", "Hint for {for} (tombstone for {key})" },
          { IS_COUNTER, "Hint for {for} ({key} = {value}, timestamp {stamp:number})" },
          { "stamp!=0", "Hint for {for} ({key} = {value} at {stamp})" }) },
  [MESSAGE_HANDOFF]
    = { "Handoff", "Handoff ({key} = {value})",
        N_("Hinted handoff: delivers a stored write to its intended replica"), FALSE, NULL,
        { QUO_MEMBER (Keyed, request, "hint", QUO_TYPE_INT),
          QUO_MEMBER (Keyed, key, "key", QUO_TYPE_NAME),
          QUO_MEMBER (Keyed, record.value, "value", QUO_TYPE_NAME),
          QUO_MEMBER (Keyed, record.stamp, "stamp", QUO_TYPE_DURATION),
          QUO_MEMBER (Keyed, record.node, "writer", QUO_TYPE_NODE),
          QUO_MEMBER (Keyed, record.version, "version", QUO_TYPE_NAME) },
        .cases = QUO_CASES (
          { "value=", "Handoff (tombstone for {key})" },
          { IS_COUNTER, "Handoff ({key} = {value}, timestamp {stamp:number})" },
          { "stamp!=0", "Handoff ({key} = {value} at {stamp})" }) },
  [MESSAGE_HANDOFF_ACK]
    = { "HandoffAck", "handoff ack", N_("The hint is on the replica's disk"),
        TRUE, NULL,
        { QUO_MEMBER (HandoffAck, hint, "hint", QUO_TYPE_INT) } },
  [MESSAGE_DIGEST]
    = { "Digest", "Digest (no keys)",
        N_("Anti-entropy: the versions of some keys"), FALSE, NULL,
        { QUO_MEMBER (Digest, from, "from", QUO_TYPE_INT),
          QUO_MEMBER (Digest, to, "to", QUO_TYPE_INT) },
        { QUO_MEMBER (DigestItem, key, "key", QUO_TYPE_NAME),
          QUO_MEMBER (DigestItem, stamp, "stamp", QUO_TYPE_DURATION),
          QUO_MEMBER (DigestItem, writer, "writer", QUO_TYPE_NODE),
          QUO_MEMBER (DigestItem, version, "version", QUO_TYPE_NAME) },
        .routine = QUO_ROUTINE_ALWAYS, .rounds = N_("digests"),
        .cases = QUO_CASES ({ "", "Digest ({*})", .rows = versions }) },
  [MESSAGE_WANT]
    = { "Want", "Want ({*})", N_("Anti-entropy: requests the keys for which the receiver has newer "
                               "versions"),
        TRUE, NULL, { { NULL } },
        { QUO_MEMBER (WantItem, key, "key", QUO_TYPE_NAME) },
        .routine = QUO_ROUTINE_ANSWER,
        .item = "{key}" },
  { NULL },
};

static const QuoTimerSpec timers[] = {
  [TIMER_REQUEST]
    = { "request", N_("The deadline of a request passes. The request times out unless it "
                      "has already reached its quorum"), TRUE },
  [TIMER_FALLBACK]
    = { "fallback", N_("Replicas that have not yet responded are considered unreachable"), TRUE },
  [TIMER_HANDOFF]
    = { "handoff", N_("The node tries to deliver its hints to their intended replicas") },
  [TIMER_ANTI_ENTROPY]
    = { "anti-entropy", N_("The next anti-entropy exchange with a neighbour is due") },
  [TIMER_TOMBSTONE]
    = { "tombstone", N_("A tombstone is due for garbage collection") },
  [TIMER_SUSPICION]
    = { "suspicion", N_("A node that was considered unreachable may be contacted again") },
  { NULL },
};

static const QuoWriteSpec writes[] = {
  [WRITE_VALUE]
    = { "write", N_("A version, persisted before it is acknowledged"), TRUE },
  [WRITE_HINT]
    = { "hint", N_("A hint for another replica, persisted before it is acknowledged"), TRUE },
  [WRITE_REPAIR]
    = { "repair", N_("Changes made by repair and garbage collection"), FALSE },
  { NULL },
};

static const QuoNoteSpec notes[] = {
  [NOTE_WRITTEN]
    /* Translators: a diagram label. The coordinator has a write quorum for this write. */
    = { "written", N_("has a quorum for {key} = {value}"),
        N_("A write has been persisted by a write quorum"), QUO_TONE_GOOD, FALSE,
        { { "key", QUO_TYPE_NAME }, { "value", QUO_TYPE_NAME } }, .meaning = QUO_MEANS_DURABLE },
  [NOTE_UNKNOWN]
    = { "unknown", N_("gives up writing {key} with {answers} of {needed} acks"),
        N_("A write did not reach its quorum but may still propagate"),
        QUO_TONE_WARN, TRUE,
        { { "key", QUO_TYPE_NAME }, { "answers", QUO_TYPE_INT },
          { "needed", QUO_TYPE_INT } }, .meaning = QUO_MEANS_UNAVAILABLE },
  [NOTE_UNAVAILABLE]
    = { "unavailable", N_("gives up reading {key} with {answers} of {needed} responses"),
        N_("A read did not reach its quorum"), QUO_TONE_BAD, TRUE,
        { { "key", QUO_TYPE_NAME }, { "answers", QUO_TYPE_INT },
          { "needed", QUO_TYPE_INT } }, .meaning = QUO_MEANS_UNAVAILABLE },
  [NOTE_SUSPECTS]
    = { "suspects", N_("finds {node} unresponsive"),
        N_("A node considers another node unreachable"), QUO_TONE_WARN, TRUE,
        { { "node", QUO_TYPE_NODE } }, .meaning = QUO_MEANS_SUSPECTED },
  [NOTE_HINTS]
    = { "hints", N_("stores a hint for {node}: {key}"),
        N_("A write is stored as a hint for a replica that does not respond"),
        QUO_TONE_INFO, TRUE,
        { { "node", QUO_TYPE_NODE }, { "key", QUO_TYPE_NAME } } },
  [NOTE_HANDED_OVER]
    = { "handed-over", N_("hands off {key} to {node}"),
        N_("A hint has reached its intended replica"),
        QUO_TONE_GOOD, TRUE,
        { { "node", QUO_TYPE_NODE }, { "key", QUO_TYPE_NAME } }, .meaning = QUO_MEANS_REPAIRED },
  [NOTE_REPAIRS]
    = { "repairs", N_("repairs {key} on {node}"),
        N_("A read found a replica with an older version"), QUO_TONE_INFO, FALSE,
        { { "node", QUO_TYPE_NODE }, { "key", QUO_TYPE_NAME } }, .meaning = QUO_MEANS_REPAIRED },
  [NOTE_SIBLINGS]
    /* Translators: a diagram label. A replica holds these concurrent values for the key. */
    = { "siblings", N_("has siblings of {key}: {values}"),
        N_("Concurrent writes are kept as siblings"), QUO_TONE_WARN, TRUE,
        { { "key", QUO_TYPE_NAME }, { "values", QUO_TYPE_NAME } }, .meaning = QUO_MEANS_SIBLINGS },
  [NOTE_DROPS]
    = { "drops", N_("drops the tombstone of {key}"),
        N_("A tombstone expires"), QUO_TONE_NEUTRAL, TRUE,
        { { "key", QUO_TYPE_NAME } }, .meaning = QUO_MEANS_EXPIRED },
  { NULL },
};

static const char * const level_names[] = {
  "number", "one", "quorum", "all", "local-quorum", "local-one", NULL,
};
static const char * const contact_names[] = { "all", "quorum", NULL };
static const char * const conflict_names[] = {
  "last-writer-wins", "siblings", NULL,
};
static const char * const repair_names[] = {
  "off", "asynchronous", "synchronous", NULL,
};

#define OFFSET(member) G_STRUCT_OFFSET (QuoQuorumOptions, member)

static const QuoOptionSpec options[] = {
  { "replicas", N_("N: the number of replicas of each key"),
    QUO_OPTION_INT, OFFSET (n_replicas), "3", 1, 1000 },
  { "read-quorum", N_("R: the number of replicas that must respond to a read"),
    QUO_OPTION_INT, OFFSET (read_quorum), "2", 1, 1000,
    .needs = "read-level=number" },
  { "write-quorum", N_("W: the number of replicas that must persist a write before it is "
                       "acknowledged"),
    QUO_OPTION_INT, OFFSET (write_quorum), "2", 1, 1000,
    .needs = "write-level=number" },
  { "read-level", N_("Consistency level for reads. With “number”, R is set by the option "
                     "“read-quorum”"),
    QUO_OPTION_ENUM, OFFSET (read_level), "number", 0, 0, level_names },
  { "write-level", N_("Consistency level for writes. With “number”, W is set by the option "
                      "“write-quorum”"),
    QUO_OPTION_ENUM, OFFSET (write_level), "number", 0, 0, level_names },
  { "contact", N_("Which replicas a coordinator contacts: all replicas, or a randomly chosen "
                  "quorum"),
    QUO_OPTION_ENUM, OFFSET (contact), "all", 0, 0, contact_names },
  { "conflicts", N_("How concurrent writes are resolved. With “siblings”, a write that is retried "
                    "at another node counts as a new write. An overwritten value may then reappear "
                    "as a sibling"),
    QUO_OPTION_ENUM, OFFSET (conflicts), "last-writer-wins", 0, 0,
    conflict_names },
  { "read-repair", N_("Whether a read repairs stale replicas, and whether the client waits for "
                      "the repair"),
    QUO_OPTION_ENUM, OFFSET (read_repair), "asynchronous", 0, 0, repair_names },
  { "write-back", N_("A read writes its result back to W replicas before it returns"),
    QUO_OPTION_BOOL, OFFSET (has_write_back), "false" },
  { "sloppy-quorum", N_("A fallback node replaces a replica that does not respond, and counts "
                        "towards the quorum"),
    QUO_OPTION_BOOL, OFFSET (is_sloppy), "false" },
  { "hinted-handoff", N_("The coordinator stores a hint for a replica that does not respond; the "
                         "hint does not count towards the quorum"),
    QUO_OPTION_BOOL, OFFSET (has_handoff), "false" },
  { "proxies", N_("Number of proxy nodes, which coordinate requests but store no data. The proxies "
                  "are the last nodes in the cluster"),
    QUO_OPTION_INT, OFFSET (n_proxies), "0", 0, 1e6 },
  { "tokens", N_("Number of tokens (virtual nodes) per node on the hash ring"),
    QUO_OPTION_INT, OFFSET (n_tokens), "8", 1, 1024 },
  { "request-timeout", N_("How long a coordinator waits for its quorum"),
    QUO_OPTION_DURATION, OFFSET (request_timeout), "1s", 1e-6, 1e6 },
  { "fallback-after", N_("How long a coordinator waits for a response before it considers a "
                         "replica unreachable"),
    QUO_OPTION_DURATION, OFFSET (fallback_after), "100ms", 1e-6, 1e6,
    .needs = "sloppy-quorum=true;hinted-handoff=true" },
  { "suspicion", N_("How long a coordinator skips an unreachable replica. Any message from the "
                    "replica ends this period early"),
    QUO_OPTION_DURATION, OFFSET (suspicion), "1s", 1e-6, 1e6,
    .needs = "sloppy-quorum=true;hinted-handoff=true" },
  { "handoff-interval", N_("Interval between attempts to deliver hints"),
    QUO_OPTION_DURATION, OFFSET (handoff_interval), "500ms", 1e-6, 1e6,
    .needs = "sloppy-quorum=true;hinted-handoff=true" },
  { "anti-entropy-interval", N_("Interval between a node's anti-entropy exchanges; 0 disables "
                                "anti-entropy"),
    QUO_OPTION_DURATION, OFFSET (anti_entropy_interval), "0ms", 0, 1e6 },
  { "anti-entropy-keys", N_("Number of keys compared in each anti-entropy exchange"),
    QUO_OPTION_INT, OFFSET (anti_entropy_keys), "256", 1, 1e6,
    .needs = "anti-entropy-interval!=0s" },
  { "tombstone-life", N_("How long a tombstone is retained"),
    QUO_OPTION_DURATION, OFFSET (tombstone_life), "1h", 1e-6, 1e9 },
  { NULL },
};

static const QuoFaultSpec faults[] = {
  [FAULT_ACK_BEFORE_QUORUM]
    = { "ack-before-quorum",
        N_("A write is acknowledged after one replica has persisted it, regardless of W") },
  [FAULT_ACK_BEFORE_SYNC]
    = { "ack-before-sync",
        N_("A replica acknowledges a write before it is on disk") },
  [FAULT_COUNT_HINT]
    = { "count-hint-as-replica",
        N_("A hint stored at the coordinator counts towards the write quorum (W)") },
  [FAULT_COUNT_TWICE]
    = { "count-duplicate-ack",
        N_("An acknowledgement that arrives twice counts twice") },
  [FAULT_NO_DOT]
    = { "no-dot",
        N_("Plain version vectors are used instead of dotted version vectors. If two clients write "
           "with the same causal context, the second write overwrites the first"),
        .needs = "conflicts=siblings" },
  [FAULT_TRUST_CLOCK]
    = { "trust-clock",
        N_("Every write attempt takes a new timestamp from the coordinator's clock, even if the "
           "clock has jumped backwards"),
        .needs = "conflicts=last-writer-wins" },
  [FAULT_DROP_TOMBSTONE_EARLY]
    = { "drop-tombstone-early",
        N_("A replica deletes a key without keeping a tombstone") },
  { NULL },
};

static const QuoInvariantSpec invariants[] = {
  [INVARIANT_WRITE_QUORUM]
    = { "write-quorum",
        N_("An acknowledged write is on the disks of W replicas or their fallback nodes"),
        "DeCandia et al. 2007, section 4.5" },
  [INVARIANT_OVERLAP]
    = { "quorum-overlap",
        N_("With strict quorums and R + W > N, a read returns the latest write that was "
           "acknowledged before the read began, or a write with a later timestamp"),
        "Gifford 1979",
        .needs = "sloppy-quorum=false contact=all",
        .explain_unchecked = quo_quorum_explain_no_overlap },
  [INVARIANT_READ_ORDER]
    = { "read-order",
        N_("With write-back, once a read has returned a version, no later read returns an older "
           "version"),
        "Attiya, Bar-Noy and Dolev 1995",
        .needs = "write-back=true conflicts=last-writer-wins sloppy-quorum=false contact=all",
        .explain_unchecked = quo_quorum_explain_no_overlap },
  [INVARIANT_VERSIONS_RISE]
    = { "versions-rise", N_("A replica never reverts to an older version"),
        "DeCandia et al. 2007, section 4.4" },
  [INVARIANT_STAMPS_RISE]
    = { "stamps-rise",
        N_("A client's successive writes have increasing timestamps, and a retried write keeps "
           "its timestamp"),
        "Lamport 1978",
        .needs = "conflicts=last-writer-wins" },
  [INVARIANT_DELETED]
    = { "deleted-stays-deleted",
        N_("A deleted value never reappears on a replica that has seen the deletion"),
        "Demers et al. 1987, section 2" },
  [INVARIANT_ONE_VALUE]
    = { "one-value", N_("Each version identifier (a dot, or a timestamp and writer) identifies "
                        "exactly one write"),
        "Lamport 1978" },
  [INVARIANT_SIBLINGS_KEPT]
    = { "siblings-kept",
        N_("A write replaces only values that its client had read"),
        "Preguiça et al. 2010",
        .needs = "conflicts=siblings" },
  { NULL },
};

static const QuoCapSpec caps[] = {
  /* Limit "siblings": Siblings of a key after a write */
  [CAP_SIBLINGS]
    = { "siblings", QUO_VERSIONS_MAX,
        N_("a write failed") },
  /* Limit "merged-siblings": Siblings of a key after a merge */
  [CAP_MERGE]
    = { "merged-siblings", QUO_VERSIONS_MAX,
        N_("a received version was not merged"),
        1 << INVARIANT_WRITE_QUORUM | 1 << INVARIANT_OVERLAP | 1 << INVARIANT_READ_ORDER },
  /* Limit "visibility-nodes": Nodes in the cluster */
  [CAP_PARTS]
    = { "visibility-nodes", MAX_PARTS,
        N_("“t-visibility” was not measured") },
  { NULL },
};

static const QuoMeasureSpec measures[] = {
  [MEASURE_READ_LATENCY]
    = { "node-read-latency", "ns",
        N_("Time from a read's arrival at the coordinator to the response") },
  [MEASURE_WRITE_LATENCY]
    = { "node-write-latency", "ns",
        N_("Time from a write's arrival at the coordinator to the response") },
  [MEASURE_FRESH]
    = { "p-fresh", "1",
        N_("Fraction of reads that are not stale. Staleness is based on the order in which clients "
           "observed the versions, not on timestamps") },
  [MEASURE_STALENESS]
    = { "staleness-time", "ns",
        N_("How long the returned value had been stale when the read began") },
  [MEASURE_K_STALENESS]
    = { "k-staleness", "versions",
        N_("Number of previously acknowledged versions that a read missed") },
  [MEASURE_WITHIN_2]
    = { "within-2", "1", N_("Fraction of reads that return one of the latest 2 versions") },
  [MEASURE_WITHIN_3]
    = { "within-3", "1", N_("Fraction of reads that return one of the latest 3 versions") },
  [MEASURE_WITHIN_5]
    = { "within-5", "1", N_("Fraction of reads that return one of the latest 5 versions") },
  [MEASURE_WITHIN_10]
    = { "within-10", "1",
        N_("Fraction of reads that return one of the latest 10 versions") },
  [MEASURE_T_VISIBILITY]
    = { "t-visibility", "ns",
        N_("t-visibility: the time from the acknowledgement of a write until the write would have "
           "been visible to a given read. The value is 0 for a read that was not stale") },
  [MEASURE_SIBLINGS]
    = { "siblings", "values", N_("Number of sibling values that a read returns") },
  [MEASURE_INVERSIONS]
    = { "inversions", "reads",
        N_("Reads that returned an older version than a previously completed read") },
  [MEASURE_LOST_WRITES]
    = { "lost-writes", "writes",
        N_("Number of acknowledged writes that were lost because an earlier write had a higher "
           "timestamp") },
  [MEASURE_DIVERGENT]
    = { "divergent", "keys", N_("Keys whose value differs between replicas at the end of the "
                                "run") },
  [MEASURE_REPAIRS]
    = { "repairs", "messages", N_("Total number of repair messages sent") },
  [MEASURE_HINTS]
    = { "hints", "messages", N_("Number of attempts to deliver a hint") },
  [MEASURE_MESSAGES]
    = { "messages", "messages", N_("Total number of messages between nodes") },
  { NULL },
};

static void
start (QuoNode  *node,
       gpointer  state)
{
  QuoQuorum *self = state;
  const QuoQuorumOptions *o = quo_quorum_options (node);
  gint64 n_data = quo_quorum_n_data (o, quo_node_n_nodes (node));
  gboolean is_proxy = (gint64) quo_node_index (node) >= n_data;

  self->answer = quo_quorum_hear;
  self->suspected = g_array_new (FALSE, TRUE, sizeof (QuoTime));
  if (is_proxy)
    quo_node_set (node, FIELD_ROLE, ROLE_PROXY);
  quo_node_tell (node, &(QuoQuorumFact) { FACT_RESTARTED });
  quo_quorum_replica_start (node, self);
  /* The first delay is random, so that not all compare in the same instant. */
  if (o->anti_entropy_interval > 0 && !is_proxy)
    {
      guint64 delay = quo_node_random_below (node, PURPOSE_PEER,
                                             (guint64) o->anti_entropy_interval);

      quo_node_set_timer (node, TIMER_ANTI_ENTROPY, 1 + (QuoTime) delay);
    }
}

static void
restart (QuoNode  *node,
         gpointer  state)
{
  QuoQuorum *self = state;

  QUO_BEGIN (node, LISTING_RESTART);
  start (node, self);
  QUO_DID (node, RULE_RELOAD, quo_table_n_rows (quo_node_table (node, FIELD_STORE)),
           quo_table_n_rows (quo_node_table (node, FIELD_HINTS)));
  QUO_DID (node, RULE_REJOIN);
  /* Requests and hints are numbered from a random base, so an answer from before the
   * crash does not match a new one. */
  self->next_request = (gint64) (quo_node_random (node, PURPOSE_NUMBER) >> 40) << 20;
  self->last_hint = self->next_request;
}

static void
receive (QuoNode          *node,
         gpointer          state,
         const QuoMessage *message)
{
  guint from = message->from;

  quo_quorum_trust (node, state, from);
  switch (message->kind)
    {
    case MESSAGE_WRITE_ACK:
      quo_quorum_hear (node, state, from, quo_message_as (message, WriteAck)->request,
                       NULL);
      break;
    case MESSAGE_READ_REPLY:
      quo_quorum_hear (node, state, from, quo_message_as (message, Keyed)->request,
                       &quo_message_as (message, Keyed)->record);
      break;
    case MESSAGE_READ:
      QUO_BEGIN (node, LISTING_READ);
      quo_quorum_serve (node, state, from, quo_message_as (message, Read)->request,
                        quo_message_as (message, Read)->key);
      break;
    case MESSAGE_HINT:
      quo_quorum_take_hint (node, state, message);
      break;
    case MESSAGE_HANDOFF_ACK:
      quo_quorum_forget_hint (node, state,
                              quo_message_as (message, HandoffAck)->hint);
      break;
    case MESSAGE_DIGEST:
      quo_quorum_compare_digest (node, state, message);
      break;
    case MESSAGE_WANT:
      quo_quorum_wanted (node, state, message);
      break;
    default:
      quo_quorum_take (node, state, message);
      break;
    }
}

static void
timeout (QuoNode  *node,
         gpointer  state,
         guint     timer,
         gint64    arg)
{
  const QuoQuorumOptions *o = quo_quorum_options (node);
  QuoQuorum *self = state;

  switch ((QuoQuorumTimer) timer)
    {
    case TIMER_REQUEST:
      QUO_BEGIN (node, LISTING_DEADLINE, o->request_timeout);
      quo_quorum_give_up (node, self, arg);
      break;
    case TIMER_FALLBACK:
      quo_quorum_fall_back (node, self, arg);
      break;
    case TIMER_HANDOFF:
      quo_quorum_hand_over (node, self);
      break;
    case TIMER_ANTI_ENTROPY:
      if (o->anti_entropy_interval == 0)
        break;
      quo_quorum_compare_with_neighbour (node, self);
      quo_node_set_timer (node, TIMER_ANTI_ENTROPY, o->anti_entropy_interval);
      break;
    case TIMER_TOMBSTONE:
      quo_quorum_bury (node, self, arg);
      break;
    case TIMER_SUSPICION:
    default:
      QUO_BEGIN (node, LISTING_SUSPICION, arg, o->suspicion);
      if (QUO_CHECK (node, RULE_TRUST, !quo_quorum_is_suspected (node, self, (guint) arg)))
        quo_quorum_trust (node, self, (guint) arg);
      break;
    }
}

static void
clear (gpointer state)
{
  QuoQuorum *self = state;

  quo_map_clear_full (&self->requests, quo_quorum_request_free);
  quo_map_clear (&self->unsynced);
  quo_map_clear_full (&self->hinted, (GDestroyNotify) g_array_unref);
  g_clear_pointer (&self->suspected, g_array_unref);
}

static gsize
size (gconstpointer state)
{
  const QuoQuorum *self = state;

  return quo_map_blocks_bytes (&self->requests, sizeof (QuoQuorumRequest) + 4 * QUO_CONTAINER_BYTES)
         + quo_map_bytes (&self->unsynced)
         + quo_map_blocks_bytes (&self->hinted, QUO_CONTAINER_BYTES)
         + quo_array_bytes (self->suspected);
}

static gboolean
keeps (QuoCluster *cluster,
       guint       node,
       gint64      key)
{
  QuoQuorumWorld world = { NULL, cluster };

  return quo_quorum_is_home (&world, key, node);
}

static QuoResultSyntax
result_syntax (gconstpointer block)
{
  const QuoQuorumOptions *chosen = block;

  return (QuoResultSyntax) { QUO_RESULT_REGISTER,
                             chosen->conflicts == CONFLICTS_SIBLINGS ? "|" : NULL, "," };
}

static const char *
merge_rule (const QuoSimConfig *config, QuoMergeKind kind)
{
  const QuoQuorumOptions *chosen = config->options;

  if (chosen->conflicts == CONFLICTS_SIBLINGS)
    return quo_merge_rule_of_siblings (kind);
  return quo_merge_rule_of_timestamps (kind);
}

static gboolean
is_replica (const QuoSimConfig *config,
            const char         *key,
            guint               node)
{
  return quo_quorum_is_replica (config->options, config->n_nodes, key, node);
}

static const QuoCardSpec card = {
  .stamps = QUO_CASES ({ "version= " IS_COUNTER, "{stamp:number}" },
                       { "version= stamp!=0", "{stamp}" }),
  .merged = 1 << MESSAGE_WRITE | 1 << MESSAGE_REPAIR | 1 << MESSAGE_HANDOFF,
  .has_joined_values = TRUE,
  .has_quorums = TRUE,
  .lacks = { [MACHINE_PROXY] = QUO_CARD_VALUE },
  .merge_rule = merge_rule,
};

static const QuoDefaultSpec defaults[] = {
  { "skew", NULL, QUO_WHEN_TRUE_CLOCKS, "conflicts=last-writer-wins", N_ ("clocks agree") },
  { "fault", "trust-clock", QUO_WHEN_WRONG_CLOCK, "conflicts=last-writer-wins",
    N_ ("a write is stamped by its client's node, not by its coordinator") },
  { NULL },
};

static const QuoGuideSpec guide[] = {
  { "conflicts", "last-writer-wins",
    N_ ("The write with the latest timestamp replaces concurrent ones") },
  { "conflicts", "siblings", N_ ("Concurrent writes are kept as siblings") },
  { "read-repair", "off", N_ ("Reads leave stale replicas as they are") },
  { "read-repair", "asynchronous", N_ ("A read returns at once, and then repairs stale replicas") },
  { "read-repair", "synchronous", N_ ("A read repairs stale replicas before it returns") },
  { "sloppy-quorum", "true", N_ ("Fallback nodes count, so quorums may not overlap") },
  { "sloppy-quorum", "false", N_ ("Only the key's own replicas count towards a quorum") },
  { NULL },
};

/* Quorums that may overlap are as good as a repair, because readers then get the newer value. */
static gboolean
can_repair (const QuoCluster *cluster)
{
  const QuoQuorumOptions *o = quo_cluster_options (cluster);

  return o->read_repair != REPAIR_OFF || o->has_write_back || o->anti_entropy_interval > 0
         || o->has_handoff || o->is_sloppy || o->read_quorum + o->write_quorum > o->n_replicas
         || o->read_level != LEVEL_NUMBER || o->write_level != LEVEL_NUMBER;
}

static const QuoDataSemantics data_semantics = {
  .can_repair = can_repair,
  .no_repair = N_("Read repair, hinted handoff and anti-entropy are all off"),
};

static const QuoWorkSemantics work_semantics = {
  .retention_timers = 1 << TIMER_TOMBSTONE,
};

static const QuoMainOption main_options[] = {
  { "replicas", .other_nodes = "proxies" },
  { "read-quorum", .at_most = "replicas", .level = "read-level" },
  { "write-quorum", .at_most = "replicas", .level = "write-level" },
  { "read-repair", N_("Read repair") },
  { NULL },
};

static const QuoSemantics semantics = {
  .work = &work_semantics,
  .algorithm = &quo_quorum_algorithm,
  .about = QUO_ABOUT_REPLICAS,
  .data = &data_semantics,
  .defaults = defaults,
  .guide = guide,
  .stores_key = is_replica,
  .timer_triggers = { "quorum or timeout" },
  .tested_by = {
    [INVARIANT_WRITE_QUORUM] = QUO_TESTED_BY_UPDATE,
    [INVARIANT_VERSIONS_RISE] = QUO_TESTED_BY_UPDATE,
    [INVARIANT_STAMPS_RISE] = QUO_TESTED_BY_UPDATE,
    [INVARIANT_ONE_VALUE] = QUO_TESTED_BY_UPDATE,
    [INVARIANT_SIBLINGS_KEPT] = QUO_TESTED_BY_UPDATE,
    [INVARIANT_OVERLAP] = QUO_TESTED_BY_READ_OF_WRITE,
    [INVARIANT_READ_ORDER] = QUO_TESTED_BY_READ_OF_WRITE,
    [INVARIANT_DELETED] = QUO_TESTED_BY_REMOVAL,
  },
  .remedies = quo_quorum_store_remedies,
  .commentary = &quo_quorum_store_commentary,
  .main_options = main_options,
  .section = QUO_SECTION_QUORUMS,
  .icon = QUO_TOPIC_PRACTICE,
};

const QuoProtocol quo_quorum_store = {
  .declaration = {
    .id = "quorum-store",
    .title = N_("Quorum store"),
    .summary = N_("Every key has N replicas. A write waits for W of them and a read for R; "
                  "replicas that miss a write are repaired later"),
    .family = "eventual",
    .semantics = &semantics,
    .sources = sources,
    .uses_topology = TRUE,
    .survives = QUO_FAILURES_ALL_BUT_DISK,
    .ops = QUO_TAKES (QUO_OP_READ) | QUO_TAKES (QUO_OP_WRITE)
           | QUO_TAKES (QUO_OP_REMOVE),
    .has_context = TRUE,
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
    .options_size = sizeof (QuoQuorumOptions),
    .faults = faults,
    .invariants = invariants,
    .caps = caps,
    .measures = measures,
    .replicas = replicas,
    .retired_writes = (const char * const[]) { "stamp", NULL },
    .retired_fields = (const char * const[]) { "last-stamp", NULL },
  },
  .behaviour = {
    .state_size = sizeof (QuoQuorum),
    .ghost_size = sizeof (QuoQuorumGhost),
    .read_initial = quo_quorum_read_initial,
    .start = start,
    .restart = restart,
    .receive = receive,
    .timeout = timeout,
    .request = quo_quorum_request,
    .synced = quo_quorum_synced,
    .clear = clear,
    .size = size,
    .check = quo_quorum_check,
    .finish = quo_quorum_finish,
    .keeps = keeps,
    .result_syntax = result_syntax,
    .clear_ghost = quo_quorum_clear_ghost,
    .ghost_bytes = quo_quorum_ghost_bytes,
  },
};
