/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* This file declares the causal store. */

#include "base/gettext.h"
#include "contract/card-spec.h"
#include "contract/label.h"
#include "contract/meaning.h"
#include "contract/work-meaning.h"
#include "protocol/causal-store/ghost-private.h"
#include "protocol/registry-private.h"

static const char * const sources[] = {
  "W. Lloyd, M. Freedman, M. Kaminsky, D. Andersen, Don't Settle for Eventual: "
  "Scalable Causal Consistency for Wide-Area Storage with COPS, SOSP 2011",
  "L. Lamport, Time, Clocks, and the Ordering of Events in a Distributed System, "
  "CACM 1978",
  "M. Ahamad, G. Neiger, J. Burns, P. Kohli, P. Hutto, Causal memory: definitions, "
  "implementation, and programming, Distributed Computing 1995",
  NULL,
};

static const char * const role_names[] = { "settled", "waiting", "out", NULL };
static const char * const role_labels[] = { N_("nothing held back"), N_("waiting"), N_("out") };
static const char * const mode_names[] = { "cops", "cops-gt", "cops-cd", NULL };
static const char * const read_names[] = { "at-once", "block", NULL };
static const char * const dep_names[] = {
  "further", "nearest", "previous", NULL,
};
static const char * const answer_names[] = { "ok", "busy", "gone", NULL };

static const QuoRoleSpec roles[] = {
  [ROLE_SETTLED]
    = { "settled", N_("All received writes are visible"), QUO_TONE_NEUTRAL, FALSE },
  [ROLE_WAITING]
    = { "waiting", N_("The node holds back remote writes until their dependencies are visible, "
                      "and continues to serve requests"),
        QUO_TONE_INFO, FALSE, .meaning = QUO_MEANS_HELD_BACK },
  [ROLE_OUT]
    = { "out", N_("The node has lost its disk and no longer serves requests"), QUO_TONE_BAD, FALSE,
        .meaning = QUO_MEANS_ABSENT },
  { NULL },
};

static const QuoTransitionSpec transitions[] = {
  { N_("remote write arrives"), ROLE_SETTLED, ROLE_WAITING },
  /* Translators: a state transition. All received writes have become visible. */
  { N_("all visible"), ROLE_WAITING, ROLE_SETTLED },
  { N_("disk lost"), ROLE_SETTLED, ROLE_OUT },
  { NULL },
};

#define VERSION_COLUMNS { "counter", QUO_TYPE_INT }, { "node", QUO_TYPE_NODE }

static const QuoFieldSpec fields[] = {
  [FIELD_ROLE]
    = { "role", N_("Whether any remote writes are waiting for their dependencies"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_ROLE, { NULL },
        { { "role", QUO_TYPE_ENUM, role_names, .labels = role_labels } }, ROLE_SETTLED },
  [FIELD_MEMBER]
    = { "member", N_("Durable marker that the node uses to detect disk loss"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_DURABLE, QUO_USE_PLAIN, { NULL },
        { { "member", QUO_TYPE_BOOL } }, FALSE },
  [FIELD_CLOCK]
    = { "clock", N_("Lamport clock from which new version numbers are assigned"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_DURABLE, QUO_USE_PLAIN, { NULL },
        { { "clock", QUO_TYPE_INT } }, 0 },
  [FIELD_STORE]
    = { "store", N_("The visible values that reads return"),
        QUO_SHAPE_MAP, QUO_STORAGE_VOLATILE, QUO_USE_STORE,
        { "key", QUO_TYPE_NAME },
        { { "value", QUO_TYPE_NAME }, VERSION_COLUMNS } },
  [FIELD_VERSIONS]
    = { "versions", N_("The versions stored on disk. An overwritten version is retained while a "
                       "transaction or another data centre may still need it"),
        QUO_SHAPE_MAP, QUO_STORAGE_DURABLE, QUO_USE_PLAIN,
        { "row", QUO_TYPE_INT },
        { { "key", QUO_TYPE_NAME }, { "value", QUO_TYPE_NAME }, VERSION_COLUMNS,
          { "previous", QUO_TYPE_INT }, { "overwritten", QUO_TYPE_BOOL } } },
  [FIELD_DEPENDENCIES]
    = { "dependencies", N_("Dependencies of the stored versions"),
        QUO_SHAPE_MAP, QUO_STORAGE_DURABLE, QUO_USE_PLAIN,
        { "row", QUO_TYPE_INT },
        { VERSION_COLUMNS, { "key", QUO_TYPE_NAME },
          { "key-counter", QUO_TYPE_INT }, { "key-node", QUO_TYPE_NODE },
          { "kind", QUO_TYPE_ENUM, dep_names } } },
  [FIELD_WAITING]
    = { "waiting", N_("Writes that have been received but are not yet visible"),
        QUO_SHAPE_MAP, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN,
        { "version", QUO_TYPE_NAME },
        { { "value", QUO_TYPE_NAME }, { "missing", QUO_TYPE_INT } } },
  [FIELD_CONTEXTS]
    = { "contexts", N_("Client contexts: the dependencies of each client's next write"),
        QUO_SHAPE_MAP, QUO_STORAGE_DURABLE, QUO_USE_PLAIN,
        { "row", QUO_TYPE_INT },
        { { "client", QUO_TYPE_NODE }, { "key", QUO_TYPE_NAME },
          VERSION_COLUMNS } },
  [FIELD_BEHIND]
    = { "behind", N_("COPS-GT: transitive dependencies of the versions in each client context"),
        QUO_SHAPE_MAP, QUO_STORAGE_DURABLE, QUO_USE_PLAIN,
        { "row", QUO_TYPE_INT },
        { { "context", QUO_TYPE_INT }, { "key", QUO_TYPE_NAME }, VERSION_COLUMNS } },
  [FIELD_OUTBOX]
    = { "outbox", N_("Local writes that other data centres have not acknowledged"),
        QUO_SHAPE_MAP, QUO_STORAGE_DURABLE, QUO_USE_PLAIN,
        { "row", QUO_TYPE_INT },
        { { "counter", QUO_TYPE_INT }, { "to", QUO_TYPE_NODE },
          { "previous", QUO_TYPE_INT } } },
  [FIELD_STREAMS]
    = { "streams", N_("For each remote node, the version counter of the latest local write that "
                      "was replicated to that node"),
        QUO_SHAPE_VECTOR, QUO_STORAGE_DURABLE, QUO_USE_PLAIN,
        { "node", QUO_TYPE_NODE }, { { "counter", QUO_TYPE_INT } } },
  [FIELD_APPLIED]
    = { "applied", N_("For each origin node, a version counter. All of the origin's writes up to "
                      "that counter are visible at this node"),
        QUO_SHAPE_VECTOR, QUO_STORAGE_DURABLE, QUO_USE_PLAIN,
        { "node", QUO_TYPE_NODE }, { { "counter", QUO_TYPE_INT } } },
  [FIELD_STABLE]
    = { "stable", N_("For each origin node, a checkpoint. All of the origin's writes up to the "
                     "checkpoint are stable in every data centre, and are omitted from dependency "
                     "lists"),
        QUO_SHAPE_VECTOR, QUO_STORAGE_DURABLE, QUO_USE_PLAIN,
        { "node", QUO_TYPE_NODE }, { { "counter", QUO_TYPE_INT } } },
  [FIELD_HELD]
    = { "held", N_("Upper limit on this node's checkpoint of stable writes. The limit is set when "
                   "another node loses its disk; -1 means no limit"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_DURABLE, QUO_USE_PLAIN, { NULL },
        { { "held", QUO_TYPE_INT } }, -1 },
  [FIELD_WRITERS]
    = { "writers", N_("Each client's latest write, kept to detect retries"),
        QUO_SHAPE_MAP, QUO_STORAGE_DURABLE, QUO_USE_PLAIN,
        { "client", QUO_TYPE_NODE },
        { { "serial", QUO_TYPE_INT }, { "counter", QUO_TYPE_INT } } },
  { NULL },
};

#define DEPENDENCY_ROW \
  { QUO_MEMBER (DepItem, key, "key", QUO_TYPE_NAME), \
    QUO_MEMBER (DepItem, counter, "counter", QUO_TYPE_INT), \
    QUO_MEMBER (DepItem, node, "node", QUO_TYPE_NODE), \
    QUO_MEMBER (DepItem, kind, "kind", QUO_TYPE_ENUM, dep_names) }

static const QuoReplicaSpec replicas[] = {
  { .field = "store", .order = { "counter", "node" } },
  { NULL }
};

static const QuoLabelCase dependency_versions[] = {
  { "kind!=further", "{key} version {counter}" },
  { NULL },
};

static const QuoLabelCase dependency_keys[] = {
  { "kind!=further", "{key}" },
  { NULL },
};

static const QuoMessageSpec messages[] = {
  [MESSAGE_PUT_AFTER]
    = { "PUT_AFTER", "put_after ({key} = {value})",
        N_("The client library sends a write and its dependencies to the node that stores the key"),
        FALSE, NULL,
        { QUO_MEMBER (PutAfter, client, "client", QUO_TYPE_NODE),
          QUO_MEMBER (PutAfter, serial, "serial", QUO_TYPE_INT),
          QUO_MEMBER (PutAfter, key, "key", QUO_TYPE_NAME),
          QUO_MEMBER (PutAfter, value, "value", QUO_TYPE_NAME),
          QUO_MEMBER (PutAfter, clock, "clock", QUO_TYPE_INT) },
        DEPENDENCY_ROW,
        .cases = QUO_CASES (
          { "", "put_after ({key} = {value}, after {*})",
            .rows = dependency_versions, .must_fit = TRUE },
          { "", "put_after ({key} = {value}, after {*})", .rows = dependency_keys }),
        .is_relay = TRUE },
  [MESSAGE_PUT_REPLY]
    = { "PUT_REPLY", "stored ({key}, version {counter})",
        N_("Confirms that the write is visible in the local data centre and returns "
           "its version"), TRUE, NULL,
        { QUO_MEMBER (PutReply, client, "client", QUO_TYPE_NODE),
          QUO_MEMBER (PutReply, serial, "serial", QUO_TYPE_INT),
          QUO_MEMBER (PutReply, key, "key", QUO_TYPE_NAME),
          QUO_MEMBER (PutReply, counter, "counter", QUO_TYPE_INT),
          QUO_MEMBER (PutReply, node, "node", QUO_TYPE_NODE),
          QUO_MEMBER (PutReply, answer, "answer", QUO_TYPE_ENUM, answer_names),
          QUO_MEMBER (PutReply, repeated, "repeated", QUO_TYPE_BOOL) },
        DEPENDENCY_ROW,
        .cases = QUO_CASES ({ "answer!=ok", "busy ({key})", .is_refusal = TRUE }),
        .is_relay = TRUE },
  [MESSAGE_GET_BY_VERSION]
    = { "GET_BY_VERSION", "get ({key}, version {counter})",
        N_("Requests the latest version of a key. The second round of a transaction requests "
           "a specific version"),
        FALSE, NULL,
        { QUO_MEMBER (GetByVersion, client, "client", QUO_TYPE_NODE),
          QUO_MEMBER (GetByVersion, serial, "serial", QUO_TYPE_INT),
          QUO_MEMBER (GetByVersion, round, "round", QUO_TYPE_INT),
          QUO_MEMBER (GetByVersion, key, "key", QUO_TYPE_NAME),
          QUO_MEMBER (GetByVersion, counter, "counter", QUO_TYPE_INT),
          QUO_MEMBER (GetByVersion, node, "node", QUO_TYPE_NODE) },
        .cases = QUO_CASES ({ "counter=0", "get ({key})" }), .is_relay = TRUE },
  [MESSAGE_GET_REPLY]
    = { "GET_REPLY", "value ({key} = {value})",
        N_("Returns a value with its version and dependencies"), TRUE, NULL,
        { QUO_MEMBER (GetReply, client, "client", QUO_TYPE_NODE),
          QUO_MEMBER (GetReply, serial, "serial", QUO_TYPE_INT),
          QUO_MEMBER (GetReply, round, "round", QUO_TYPE_INT),
          QUO_MEMBER (GetReply, key, "key", QUO_TYPE_NAME),
          QUO_MEMBER (GetReply, value, "value", QUO_TYPE_NAME),
          QUO_MEMBER (GetReply, counter, "counter", QUO_TYPE_INT),
          QUO_MEMBER (GetReply, node, "node", QUO_TYPE_NODE),
          QUO_MEMBER (GetReply, answer, "answer", QUO_TYPE_ENUM, answer_names) },
        DEPENDENCY_ROW,
        .cases = QUO_CASES (
          { "answer=busy", "busy ({key})", .is_refusal = TRUE },
          { "answer=gone", "version discarded ({key})", .is_refusal = TRUE },
          { "value=", "not found ({key})" }),
        .is_relay = TRUE },
  [MESSAGE_REPLICATE]
    = { "REPLICATE", "replicate ({key} = {value})",
        N_("Replicates a write to the node that stores the key in another data centre (put_after "
           "with a version)"),
        FALSE, NULL,
        { QUO_MEMBER (Replicate, key, "key", QUO_TYPE_NAME),
          QUO_MEMBER (Replicate, value, "value", QUO_TYPE_NAME),
          QUO_MEMBER (Replicate, counter, "counter", QUO_TYPE_INT),
          QUO_MEMBER (Replicate, node, "node", QUO_TYPE_NODE),
          QUO_MEMBER (Replicate, previous, "previous", QUO_TYPE_INT) },
        DEPENDENCY_ROW,
        .cases = QUO_CASES (
          { "", "replicate ({key} = {value}, after {*})",
            .rows = dependency_versions, .must_fit = TRUE },
          { "", "replicate ({key} = {value}, after {*})", .rows = dependency_keys }) },
  [MESSAGE_REPLICATED]
    = { "REPLICATED", "ack ({key}, version {counter})",
        N_("Confirms that the write, or a later write to the same key, is visible in "
           "the remote data centre"), TRUE, NULL,
        { QUO_MEMBER (Replicated, key, "key", QUO_TYPE_NAME),
          QUO_MEMBER (Replicated, counter, "counter", QUO_TYPE_INT),
          QUO_MEMBER (Replicated, node, "node", QUO_TYPE_NODE) } },
  [MESSAGE_DEP_CHECK]
    = { "DEP_CHECK", "dependency check ({key}, version {counter})",
        N_("Dependency check; the reply is sent once the given version is visible in the data "
           "centre"),
        FALSE, NULL,
        { QUO_MEMBER (DepCheck, key, "key", QUO_TYPE_NAME),
          QUO_MEMBER (DepCheck, counter, "counter", QUO_TYPE_INT),
          QUO_MEMBER (DepCheck, node, "node", QUO_TYPE_NODE),
          QUO_MEMBER (DepCheck, for_counter, "for-counter", QUO_TYPE_INT),
          QUO_MEMBER (DepCheck, for_node, "for-node", QUO_TYPE_NODE) } },
  [MESSAGE_DEP_REPLY]
    = { "DEP_REPLY", "dependency met ({key}, version {counter})",
        N_("Confirms that the dependency is satisfied"), TRUE, NULL,
        { QUO_MEMBER (DepReply, key, "key", QUO_TYPE_NAME),
          QUO_MEMBER (DepReply, counter, "counter", QUO_TYPE_INT),
          QUO_MEMBER (DepReply, node, "node", QUO_TYPE_NODE),
          QUO_MEMBER (DepReply, for_counter, "for-counter", QUO_TYPE_INT),
          QUO_MEMBER (DepReply, for_node, "for-node", QUO_TYPE_NODE) } },
  [MESSAGE_CHECKPOINT]
    = { "CHECKPOINT", "checkpoint (stable up to version {counter})",
        N_("Announces which of the sender's writes are stable. A write is stable once it has been "
           "visible in all data centres for longer than the transaction time limit"),
        FALSE, NULL,
        { QUO_MEMBER (Checkpoint, counter, "counter", QUO_TYPE_INT) },
        .routine = QUO_ROUTINE_ALWAYS, .rounds = N_("checkpoints") },
  [MESSAGE_OUT]
    = { "OUT", "out of service", N_("The sender has lost its disk and no longer serves requests"),
        TRUE, NULL,
        .is_refusal = TRUE },
  { NULL },
};

static const QuoTimerSpec timers[] = {
  [TIMER_RETRY] = { "retry", N_("Requests without a response are retried"), TRUE },
  [TIMER_CHECKPOINT]
    = { "checkpoint", N_("The node announces which of its writes have become stable") },
  [TIMER_EXPIRE]
    = { "expire", N_("An overwritten version expires because no transaction can still request "
                     "it") },
  [TIMER_TRANSACTION]
    = { "transaction", N_("A get-transaction times out and restarts"), TRUE },
  { NULL },
};

static const QuoWriteSpec writes[] = {
  [WRITE_PUT]
    = { "put", N_("A local write, persisted before it becomes visible"), TRUE },
  [WRITE_REMOTE]
    = { "remote", N_("A remote write, persisted before it becomes visible"), TRUE },
  [WRITE_CONTEXT]
    = { "context", N_("A client's context, persisted before the response is sent"), FALSE },
  { NULL },
};

static const QuoNoteSpec notes[] = {
  [NOTE_COMMITTED]
    = { "committed", N_("stores {key} = {value}, version {counter}"),
        N_("A write is visible in its own data centre"), QUO_TONE_GOOD, TRUE,
        { { "key", QUO_TYPE_NAME }, { "value", QUO_TYPE_NAME },
          { "counter", QUO_TYPE_INT } }, .meaning = QUO_MEANS_WRITTEN },
  [NOTE_WAITS]
    /* Translators: a diagram label. A write is held back until its dependency is visible. */
    = { "waits", N_("holds back {key} = {value}, waits for {dependency}"),
        N_("A remote write is held back until its dependency checks succeed"),
        QUO_TONE_WARN, TRUE,
        { { "key", QUO_TYPE_NAME }, { "value", QUO_TYPE_NAME },
          { "dependency", QUO_TYPE_NAME } }, .meaning = QUO_MEANS_HELD_BACK },
  [NOTE_VISIBLE]
    = { "visible", N_("makes {key} = {value} visible"),
        N_("A write from another data centre becomes visible"), QUO_TONE_INFO, TRUE,
        { { "key", QUO_TYPE_NAME }, { "value", QUO_TYPE_NAME },
          { "counter", QUO_TYPE_INT } }, .meaning = QUO_MEANS_DELIVERED },
  [NOTE_OUTDATED]
    = { "outdated", N_("finds {key} = {value} superseded"),
        N_("A remote write is superseded by a later version that is already visible"),
        QUO_TONE_NEUTRAL, TRUE,
        { { "key", QUO_TYPE_NAME }, { "value", QUO_TYPE_NAME },
          { "counter", QUO_TYPE_INT } }, .meaning = QUO_MEANS_REJECTED },
  [NOTE_SECOND_ROUND]
    /* Translators: a diagram label. A transaction must fetch a newer version of a key. */
    = { "second-round", N_("needs version {counter} of {key}"),
        N_("A get-transaction starts a second round because one of its results depends on a newer "
           "version of another key"),
        QUO_TONE_INFO, TRUE,
        { { "key", QUO_TYPE_NAME }, { "counter", QUO_TYPE_INT } } },
  [NOTE_RESTARTED]
    = { "restarted", N_("restarts the transaction"),
        N_("A get-transaction restarts because it took too long, and the versions that it needs "
           "may have been discarded"),
        QUO_TONE_WARN, TRUE },
  [NOTE_BLOCKED]
    = { "blocked", N_("blocks a read of {key}"),
        N_("A read blocks until the dependencies of a newer version are visible"),
        QUO_TONE_BAD, TRUE, { { "key", QUO_TYPE_NAME } } },
  [NOTE_NEW_SESSION]
    = { "new-session", N_("starts a new session for {client}"),
        N_("A client loses its causal context because it switched nodes or its node crashed"),
        QUO_TONE_WARN, TRUE, { { "client", QUO_TYPE_NODE } } },
  [NOTE_OUT]
    = { "out", N_("has lost its keys"),
        N_("The keys stored on this node are no longer available in its data centre"), QUO_TONE_BAD,
        TRUE, .meaning = QUO_MEANS_ABSENT },
  { NULL },
};

#define OFFSET(member) G_STRUCT_OFFSET (QuoCausalOptions, member)

static const QuoOptionSpec options[] = {
  { "mode", N_("Protocol variant. COPS offers single-key reads and last-writer-wins writes. "
               "COPS-GT adds get-transactions, which read a list of keys such as “x,y”. For this "
               "purpose, COPS-GT stores all dependencies and briefly retains overwritten versions. "
               "COPS-CD detects conflicts and returns all concurrent values"),
    QUO_OPTION_ENUM, OFFSET (mode), "cops", 0, 0, mode_names },
  { "reads", N_("What a read does if a newer version is still waiting for its dependencies. With "
                "“at-once”, the read returns the currently visible version. With “block”, the read "
                "waits, and may be unavailable during a partition"),
    QUO_OPTION_ENUM, OFFSET (reads), "at-once", 0, 0, read_names },
  { "retry-interval", N_("Time after which a request without a response is retried"),
    QUO_OPTION_DURATION, OFFSET (retry_interval), "1s", 0.0001, 3600 },
  { "transaction-time", N_("Maximum duration of a get-transaction. This is also how long a node "
                           "retains overwritten versions and the dependencies of fully replicated "
                           "writes"),
    QUO_OPTION_DURATION, OFFSET (transaction_time), "5s", 0.001, 3600 },
  { NULL },
};

static const QuoFaultSpec faults[] = {
  [FAULT_SKIP_DEP_CHECK]
    = { "skip-dep-check",
        N_("A remote write becomes visible on arrival, without a dependency check") },
  [FAULT_OWN_KEY_ONLY]
    = { "own-key-only",
        N_("Only dependencies on the written key are checked") },
  [FAULT_ANSWER_EARLY]
    = { "answer-early",
        N_("A dependency check succeeds as soon as the version has arrived, before it is "
           "visible") },
  [FAULT_NEWER_IS_ENOUGH]
    = { "newer-is-enough",
        N_("A dependency check succeeds if any newer version of the key is visible, although "
           "that version may have different dependencies") },
  [FAULT_FORGET_READS]
    = { "forget-reads", N_("A client's reads are not added to its causal context") },
  [FAULT_NEAREST_BY_TIMESTAMP]
    = { "nearest-by-timestamp",
        N_("The dependency with the highest Lamport timestamp is assumed to imply all other "
           "dependencies") },
  [FAULT_IGNORE_REMOTE_CLOCK]
    = { "ignore-remote-clock",
        N_("A node's Lamport clock ignores remote writes, so a later write can lose to an "
           "earlier one") },
  [FAULT_WALL_CLOCK]
    = { "wall-clock",
        N_("Version numbers are taken from the node's wall clock, in microseconds") },
  [FAULT_LAST_ARRIVAL_WINS]
    = { "last-arrival-wins",
        N_("The last write to arrive wins, regardless of its version number") },
  [FAULT_OVERWRITE_UNSEEN]
    = { "overwrite-unseen",
        N_("With COPS-CD, a replicated write overwrites all values of its key, including "
           "concurrent ones"),
        .needs = "mode=cops-cd" },
  [FAULT_ONE_ROUND]
    = { "one-round", N_("A get-transaction ends after its first round"),
    .needs = "mode=cops-gt" },
  [FAULT_NEAREST_IN_TRANSACTION]
    = { "nearest-in-transaction",
        N_("Only the nearest dependencies are stored, so a get-transaction misses transitive "
           "dependencies"),
        .needs = "mode=cops-gt" },
  [FAULT_COMMIT_BEFORE_SYNC]
    = { "commit-before-sync",
        N_("A write is visible, acknowledged and replicated before it is on disk") },
  [FAULT_FORGET_SESSIONS]
    = { "forget-sessions",
        N_("A front end loses its clients' causal contexts when it restarts") },
  { NULL },
};

static const QuoInvariantSpec invariants[] = {
  [INVARIANT_CAUSAL_VISIBILITY]
    = { "causal-visibility",
        N_("When a version becomes visible in a data centre, everything in its causal "
           "past is visible there"),
        "Lloyd et al. 2011, sections 3.1 and 4.4" },
  [INVARIANT_CAUSAL_READS]
    = { "causal-reads",
        N_("A read never returns a version older than one that the session already depends on"),
        "Ahamad et al. 1995; Lloyd et al. 2011, section 3.1" },
  [INVARIANT_READ_YOUR_WRITES]
    = { "read-your-writes",
        N_("A read never returns a version older than the session's own write"),
        "Terry et al., Session Guarantees, PDIS 1994" },
  [INVARIANT_MONOTONIC_READS]
    = { "monotonic-reads",
        N_("A read never returns a version older than one that the session has already read"),
        "Terry et al., Session Guarantees, PDIS 1994" },
  [INVARIANT_SNAPSHOT]
    = { "snapshot",
        N_("A get-transaction returns a causally consistent snapshot: if one result depends on a "
           "version of another key, the result for that key is at least as new"),
        "Lloyd et al. 2011, section 4.6" },
  [INVARIANT_CONVERGENCE]
    = { "convergence",
        N_("Data centres that have applied the same writes to a key return the same value"),
        "Lloyd et al. 2011, section 3.1: convergent conflict handling" },
  [INVARIANT_VERSION_ORDER]
    = { "version-order",
        N_("A write's version number is greater than every version number in its causal past"),
        "Lamport 1978; Lloyd et al. 2011, section 4.4" },
  [INVARIANT_VISIBLE_KEPT]
    = { "visible-kept",
        N_("Writes that were visible at a node survive a crash, unless the disk is lost"),
        "Lloyd et al. 2011, section 4.2: a storage node keeps what it acknowledged" },
  { NULL },
};

static const QuoCapSpec caps[] = {
  /* Limit "unreplicated-writes": Own writes that another data centre lacks */
  [CAP_OUTBOX]
    = { "unreplicated-writes", QUO_CAUSAL_OUTBOX_MAX,
        N_("a write was refused as busy") },
  /* Limit "waiting-writes": Remote writes that wait for their dependencies */
  [CAP_WAITING]
    = { "waiting-writes", QUO_CAUSAL_WAITING_MAX,
        N_("a remote write was dropped and had to be resent") },
  /* Limit "waiting-checks": Waiting dependency checks */
  [CAP_ASKERS]
    = { "waiting-checks", QUO_CAUSAL_ASKERS_MAX,
        N_("a dependency check was dropped and had to be resent") },
  /* Limit "waiting-reads": Blocked reads */
  [CAP_READERS]
    = { "waiting-reads", QUO_CAUSAL_READERS_MAX,
        N_("a read was refused as busy") },
  /* Limit "context-entries": Versions that a session has read since its last write */
  [CAP_CONTEXT]
    = { "context-entries", QUO_CAUSAL_CONTEXT_MAX,
        N_("an operation did not succeed") },
  /* Limit "dependencies": Dependencies of one write */
  [CAP_DEPS]
    = { "dependencies", QUO_CAUSAL_DEPS_MAX,
        N_("a write was refused") },
  /* Limit "transaction-keys": Keys in one read transaction */
  [CAP_KEYS]
    = { "transaction-keys", QUO_CAUSAL_KEYS_MAX,
        N_("a transaction failed") },
  /* Limit "transaction-attempts": Attempts of one read transaction */
  [CAP_ATTEMPTS]
    = { "transaction-attempts", ATTEMPTS_MAX,
        N_("a transaction was refused as busy") },
  { NULL },
};

static const QuoMeasureSpec measures[] = {
  [MEASURE_VISIBILITY_DELAY]
    = { "visibility-delay", "ns",
        N_("Time from a write's arrival in a remote data centre until it is visible there") },
  [MEASURE_PROPAGATION]
    = { "propagation", "ns",
        N_("Time between a write becoming visible locally and becoming visible in a remote "
           "data centre") },
  [MEASURE_DEPENDENCIES]
    = { "dependencies", "1", N_("Number of nearest dependencies that are checked for each write") },
  [MEASURE_DEPENDENCIES_STORED]
    = { "dependencies-stored", "1",
        N_("Number of dependencies stored with each write; COPS-GT also stores transitive "
           "dependencies") },
  [MEASURE_DEP_CHECKS]
    = { "dep-checks", "messages", N_("Dependency checks sent to other nodes") },
  [MEASURE_READ_LATENCY]
    = { "node-read-latency", "ns",
        N_("Time from a read's arrival at the front end to the response") },
  [MEASURE_WRITE_LATENCY]
    = { "node-write-latency", "ns",
        N_("Time from a write's arrival at the front end to the response") },
  [MEASURE_TRANSACTION_LATENCY]
    = { "transaction-latency", "ns", N_("Latency of a get-transaction, measured at the front "
                                        "end") },
  [MEASURE_TRANSACTION_ROUNDS]
    = { "transaction-rounds", "1", N_("Number of rounds per get-transaction (1 or 2)") },
  [MEASURE_BLOCKED_READS]
    = { "blocked-reads", "reads", N_("Number of reads that had to wait for dependencies") },
  [MEASURE_BLOCKED_FOR]
    = { "blocked-for", "ns", N_("Time that a blocked read waited before it returned") },
  [MEASURE_BLOCKED_AT_END]
    = { "blocked-at-end", "reads", N_("Reads that are still blocked at the end of the run") },
  [MEASURE_SESSIONS]
    = { "sessions", "1",
        N_("Number of sessions started; a client starts a new session when it moves to another "
           "node") },
  [MEASURE_CONFLICTS]
    = { "conflicts", "1",
        N_("Number of replicated writes that conflicted with a later version. With COPS-CD, "
           "conflicts with a concurrent version are counted too") },
  [MEASURE_DIVERGENT]
    = { "divergent", "1", N_("Keys whose value differs between data centres at the end of the "
                             "run") },
  [MEASURE_WAITING_AT_END]
    = { "waiting-at-end", "1",
        N_("Writes that have been received but are not visible at the end of the run") },
  { NULL },
};

static gsize
size (gconstpointer state)
{
  const QuoCausal *self = state;
  gsize per_node = 3 * sizeof (guint) + sizeof (gboolean) + 3 * sizeof (gint64);

  return self->n_nodes * per_node
         + quo_pointers_bytes (self->records, sizeof (QuoCausalRecord) + QUO_CONTAINER_BYTES)
         + quo_pointers_bytes (self->waiting, sizeof (QuoCausalRecord) + QUO_CONTAINER_BYTES)
         + quo_pointers_bytes (self->sessions, sizeof (QuoCausalSession))
         + quo_map_bytes (&self->by_version) + quo_map_blocks_bytes (&self->cells, QUO_CONTAINER_BYTES)
         + quo_array_bytes (self->askers) + quo_array_bytes (self->readers)
         + quo_array_bytes (self->puts) + quo_array_bytes (self->outbox)
         + quo_array_bytes (self->ahead);
}

/* Any node's memory tells where a key is kept. */
static gboolean
keeps (QuoCluster *cluster,
       guint       node,
       gint64      key)
{
  const QuoCausal *self = NULL;

  for (guint i = 0; self == NULL && i < quo_cluster_n_nodes (cluster); i++)
    self = quo_cluster_state (cluster, i);

  return self == NULL
         || quo_causal_place_of (self, self->centre_of[node],
                                 quo_cluster_text (cluster, key)) == node;
}

static QuoResultSyntax
result_syntax (gconstpointer block)
{
  const QuoCausalOptions *chosen = block;

  return (QuoResultSyntax) { QUO_RESULT_REGISTER,
                             chosen->mode == MODE_COPS_CD ? " + " : NULL, "," };
}

static const QuoCardSpec card = {
  .held = "waiting",
};

static const QuoGuideSpec guide[] = {
  { "reads", "at-once", N_ ("A read returns the version that is visible now") },
  { "reads", "block", N_ ("A read waits for the dependencies of a newer version") },
  { NULL },
};

static const QuoWorkSemantics work_semantics = {
  .retention_timers = 1 << TIMER_EXPIRE,
};

static const QuoMainOption main_options[] = {
  { "reads", N_("Reads") },
  { NULL },
};

static const QuoSemantics semantics = {
  .work = &work_semantics,
  .about = QUO_ABOUT_REPLICAS,
  .algorithm = &quo_causal_store_algorithm,
  .guide = guide,
  .stores_key = quo_causal_is_replica,
  .has_lone_reads = TRUE,
  .is_causal = TRUE,
  .has_data_centres = TRUE,
  .scopes = { [INVARIANT_SNAPSHOT] = "mode=cops-gt" },
  .tested_by = {
    [INVARIANT_CAUSAL_READS] = QUO_TESTED_BY_READ_OF_WRITE,
    [INVARIANT_READ_YOUR_WRITES] = QUO_TESTED_BY_READ_OF_WRITE,
    [INVARIANT_MONOTONIC_READS] = QUO_TESTED_BY_READ_OF_WRITE,
    [INVARIANT_SNAPSHOT] = QUO_TESTED_BY_TRANSACTION,
    [INVARIANT_CAUSAL_VISIBILITY] = QUO_TESTED_BY_UPDATE,
    [INVARIANT_CONVERGENCE] = QUO_TESTED_BY_UPDATE,
    [INVARIANT_VERSION_ORDER] = QUO_TESTED_BY_UPDATE,
  },
  .remedies = quo_causal_store_remedies,
  .commentary = &quo_causal_store_commentary,
  .main_options = main_options,
  .section = QUO_SECTION_CAUSAL_CONSISTENCY,
  .icon = QUO_TOPIC_CAUSAL,
};

const QuoProtocol quo_causal_store = {
  .declaration = {
    .id = "causal-store",
    .title = N_("Causal store"),
    .summary = N_("Each data centre serves reads and writes locally and replicates asynchronously. "
                  "A remote write becomes visible only after its dependencies are visible (COPS). "
                  "Get-transactions read a consistent snapshot of several keys (COPS-GT)"),
    .family = "causal",
    .semantics = &semantics,
    .n_nodes_max = 10000,
    .sources = sources,
    .survives = QUO_FAILURES_ALL_BUT_DISK,
    .ops = QUO_TAKES (QUO_OP_READ) | QUO_TAKES (QUO_OP_WRITE)
           | QUO_TAKES (QUO_OP_TRANSACTION),
    .roles = roles,
    .transitions = transitions,
    .fields = fields,
    .card = &card,
    .messages = messages,
    .timers = timers,
    .writes = writes,
    .notes = notes,
    .options = options,
    .options_size = sizeof (QuoCausalOptions),
    .faults = faults,
    .invariants = invariants,
    .caps = caps,
    .measures = measures,
    .replicas = replicas,
    .retired_writes = (const char * const[]) { "join", NULL },
  },
  .behaviour = {
    .state_size = sizeof (QuoCausal),
    .ghost_size = sizeof (QuoCausalGhost),
    .read_initial = quo_causal_read_initial,
    .start = quo_causal_start,
    .restart = quo_causal_restart,
    .receive = quo_causal_receive,
    .timeout = quo_causal_timeout,
    .request = quo_causal_request,
    .synced = quo_causal_synced,
    .clear = quo_causal_clear,
    .size = size,
    .check = quo_causal_check,
    .finish = quo_causal_finish,
    .keeps = keeps,
    .result_syntax = result_syntax,
    .clear_ghost = quo_causal_clear_ghost,
    .ghost_bytes = quo_causal_ghost_bytes,
  },
};
