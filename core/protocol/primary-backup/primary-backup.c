/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* This file declares primary-backup replication and hands each event to its rule. */

#include "base/gettext.h"
#include "contract/commands.h"
#include "contract/data-meaning.h"
#include "protocol/primary-backup/backup-private.h"
#include "contract/card-spec.h"
#include "contract/label.h"
#include "contract/meaning.h"

static const char * const sources[] = {
  "P. Alsberg, J. Day, A Principle for Resilient Sharing of Distributed Resources, "
  "ICSE 1976",
  "N. Budhiraja, K. Marzullo, F. Schneider, S. Toueg, The Primary-Backup Approach, "
  "in Distributed Systems, 2nd edition, 1993",
  "B. Liskov, J. Cowling, Viewstamped Replication Revisited, 2012, section 4.2",
  "C. Gray, D. Cheriton, Leases, SOSP 1989",
  NULL,
};

static const char * const role_names[] = {
  "backup", "taking-over", "primary", NULL,
};
static const char * const refusal_names[] = { "(refused)", NULL };
/* Translators: stands for the value in the log entry of a compare-and-set that has failed. */
static const char * const refusal_labels[] = { N_("(refused)") };
static const char * const ack_names[] = { "ack", "gap after", "refused", NULL };
static const char * const visibility_names[] = { "commit", "backups-first", "immediate", NULL };
static const char * const ack_after_names[] = { "write", "apply", NULL };
static const char * const read_names[] = { "primary", "local", "lease", NULL };
static const char * const fail_over_names[] = { "manual", "timeout", NULL };
static const char * const loss_names[] = { "never", "accepted", NULL };
static const char * const restart_names[] = { "as-backup", "as-primary", NULL };
static const char * const status_names[] = { "ok", "failed", NULL };

static const QuoRoleSpec roles[] = {
  [ROLE_BACKUP]
    = { "backup", N_("The backup applies writes in the order set by the primary"),
        QUO_TONE_NEUTRAL, FALSE },
  [ROLE_TAKING_OVER]
    = { "taking-over", N_("The node is collecting promises and log positions to become primary"),
        QUO_TONE_WARN, FALSE, .meaning = QUO_MEANS_CANDIDATE },
  [ROLE_PRIMARY]
    = { "primary", N_("The primary orders all writes"), QUO_TONE_GOOD, TRUE,
        .meaning = QUO_MEANS_LEADER },
  { NULL },
};

static const QuoTransitionSpec transitions[] = {
  /* Translators: a state transition. A backup times out, or an operator promotes it. */
  { N_("timeout or promotion"), ROLE_BACKUP, ROLE_TAKING_OVER },
  /* Translators: a state transition. The candidate has enough promises and the most up-to-date log,
   * so it becomes the primary. */
  { N_("enough promises, newest log"), ROLE_TAKING_OVER, ROLE_PRIMARY },
  { N_("defers to another node"), ROLE_TAKING_OVER, ROLE_BACKUP },
  { N_("later epoch seen"), ROLE_PRIMARY, ROLE_BACKUP },
  { N_("initial primary"), ROLE_BACKUP, ROLE_PRIMARY },
  { NULL },
};

static const QuoFieldSpec fields[] = {
  [FIELD_ROLE]
    = { "role", N_("The node's current role"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_ROLE, { NULL },
        { { "role", QUO_TYPE_ENUM, role_names } }, ROLE_BACKUP },
  [FIELD_EPOCH]
    = { "epoch", N_("The node's current epoch; messages from older epochs are rejected"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_DURABLE, QUO_USE_EPOCH, { NULL },
        { { "epoch", QUO_TYPE_INT } }, 0 },
  [FIELD_LOG_EPOCH]
    = { "log-epoch", N_("Latest epoch in which the node adopted the primary's log"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_DURABLE, QUO_USE_PLAIN, { NULL },
        { { "log-epoch", QUO_TYPE_INT } }, 0 },
  [FIELD_LOG]
    = { "log", N_("The ordered log of writes"),
        QUO_SHAPE_LOG, QUO_STORAGE_DURABLE, QUO_USE_LOG,
        { "index", QUO_TYPE_INT },
        { { "epoch", QUO_TYPE_INT },
          { "key", QUO_TYPE_NAME },
          { "value", QUO_TYPE_NAME, refusal_names, .labels = refusal_labels } } },
  [FIELD_ORIGINS]
    = { "origins", N_("The client that issued each write, and the time at which the primary "
                      "ordered it"),
        QUO_SHAPE_LOG, QUO_STORAGE_DURABLE, QUO_USE_PLAIN,
        { "index", QUO_TYPE_INT },
        { { "client", QUO_TYPE_NODE },
          { "serial", QUO_TYPE_INT },
          { "at", QUO_TYPE_TIME },
          { "refused", QUO_TYPE_BOOL } } },
  [FIELD_COMMIT]
    = { "commit", N_("Last entry known to be committed"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_COMMIT, { NULL },
        { { "commit", QUO_TYPE_INT } }, 0 },
  [FIELD_EXECUTED]
    = { "executed", N_("Last entry applied to the store (the replay position)"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN, { NULL },
        { { "executed", QUO_TYPE_INT } }, 0 },
  [FIELD_PRIMARY]
    = { "primary", N_("The current primary, as known to this node"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN, { NULL },
        { { "primary", QUO_TYPE_NODE } }, QUO_NO_NODE },
  [FIELD_DEADLINE]
    = { "deadline", N_("Time at which the node starts or retries a failover"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_DEADLINE, { NULL },
        { { "deadline", QUO_TYPE_TIME } }, QUO_TIME_NEVER },
  [FIELD_STORE]
    = { "store", N_("The key-value state produced by the applied entries"),
        QUO_SHAPE_MAP, QUO_STORAGE_VOLATILE, QUO_USE_STORE,
        { "key", QUO_TYPE_NAME }, { { "value", QUO_TYPE_NAME } } },
  [FIELD_CONFIRMED]
    = { "confirmed", N_("Primary: last entry that each backup has on disk"),
        QUO_SHAPE_MAP, QUO_STORAGE_VOLATILE, QUO_USE_MATCH,
        { "backup", QUO_TYPE_NODE }, { { "index", QUO_TYPE_INT } } },
  [FIELD_LAG_ENTRIES]
    = { "lag-entries",
        N_("Number of entries by which the node lags behind the primary's last known position"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN, { NULL },
        { { "lag-entries", QUO_TYPE_INT } }, 0 },
  [FIELD_LAG_TIME]
    = { "lag-time",
        N_("Age of the oldest entry that the node has received but not yet applied. This estimate "
           "of replication lag is unreliable, because it is 0 when no entries arrive"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN, { NULL },
        { { "lag-time", QUO_TYPE_DURATION } }, 0 },
  [FIELD_AGE]
    = { "age", N_("Time since the node last confirmed that it was caught up with the primary"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN, { NULL },
        { { "age", QUO_TYPE_DURATION } }, 0 },
  [FIELD_CLOCK_LAG]
    = { "clock-lag",
        N_("Local time minus the primary's timestamp on the last applied entry. This estimate of "
           "lag is unreliable: it grows when there are no writes"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN, { NULL },
        { { "clock-lag", QUO_TYPE_DURATION } }, 0 },
  [FIELD_IN_SYNC]
    = { "in-sync", N_("Primary: the in-sync replica set, under in-sync replication"),
        QUO_SHAPE_SET, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN, { "node", QUO_TYPE_NODE } },
  { NULL },
};

static const QuoReplicaSpec replicas[] = {
  { .field = "executed", .log = "log", .leader_roles = 1 << ROLE_PRIMARY,
    .log_epoch = "log-epoch" },
  { NULL }
};

static const QuoMessageSpec messages[] = {
  [MESSAGE_REPLICATE]
    = { "REPLICATE", "REPLICATE ({key} = {value}, index {index})",
        N_("An entry of the primary's log"), FALSE, "epoch",
        { QUO_MEMBER (Replicate, epoch, "epoch", QUO_TYPE_INT),
          QUO_MEMBER (Replicate, index, "index", QUO_TYPE_INT),
          QUO_MEMBER (Replicate, previous_epoch, "previous-epoch", QUO_TYPE_INT),
          QUO_MEMBER (Replicate, entry_epoch, "entry-epoch", QUO_TYPE_INT),
          QUO_MEMBER (Replicate, key, "key", QUO_TYPE_NAME),
          QUO_MEMBER (Replicate, value, "value", QUO_TYPE_NAME),
          QUO_MEMBER (Replicate, client, "client", QUO_TYPE_NODE),
          QUO_MEMBER (Replicate, serial, "serial", QUO_TYPE_INT),
          QUO_MEMBER (Replicate, ordered_at, "ordered-at", QUO_TYPE_TIME),
          QUO_MEMBER (Replicate, start, "start", QUO_TYPE_INT),
          QUO_MEMBER (Replicate, commit, "commit", QUO_TYPE_INT),
          QUO_MEMBER (Replicate, refused, "refused", QUO_TYPE_BOOL) },
        .cases = QUO_CASES (
          { "refused=1", "REPLICATE (no-op, index {index})" },
          { "key=", "REPLICATE (no-op, index {index})" }) },
  [MESSAGE_ACK]
    = { "ACK", "ack (up to index {index})",
        N_("A backup acknowledges the log up to an index, reports a gap, or reports a "
           "later epoch"), TRUE, "epoch",
        { QUO_MEMBER (Ack, epoch, "epoch", QUO_TYPE_INT),
          QUO_MEMBER (Ack, status, "status", QUO_TYPE_ENUM, ack_names),
          QUO_MEMBER (Ack, index, "index", QUO_TYPE_INT),
          QUO_MEMBER (Ack, heartbeat_at, "heartbeat-at", QUO_TYPE_TIME) },
        .routine = QUO_ROUTINE_ANSWER,
        .cases = QUO_CASES (
          { "status=refused", "refused (has seen epoch {epoch})", .is_refusal = TRUE },
          { "status!=ack", "entries missing (after index {index})", .is_refusal = TRUE }) },
  [MESSAGE_HEARTBEAT]
    = { "HEARTBEAT", "heartbeat (log ends at index {index})",
        N_("The primary reports that it is alive and sends the length of its log"), FALSE, "epoch",
        { QUO_MEMBER (Heartbeat, epoch, "epoch", QUO_TYPE_INT),
          QUO_MEMBER (Heartbeat, index, "index", QUO_TYPE_INT),
          QUO_MEMBER (Heartbeat, index_epoch, "index-epoch", QUO_TYPE_INT),
          QUO_MEMBER (Heartbeat, start, "start", QUO_TYPE_INT),
          QUO_MEMBER (Heartbeat, commit, "commit", QUO_TYPE_INT),
          QUO_MEMBER (Heartbeat, sent_at, "sent-at", QUO_TYPE_TIME) },
        .routine = QUO_ROUTINE_ALWAYS, .rounds = N_("heartbeats") },
  [MESSAGE_COMMIT]
    = { "COMMIT", "COMMIT (up to index {index})",
        N_("Entries up to this index are committed and can be applied"), FALSE, "epoch",
        { QUO_MEMBER (Commit, epoch, "epoch", QUO_TYPE_INT),
          QUO_MEMBER (Commit, index, "index", QUO_TYPE_INT) } },
  [MESSAGE_TAKE_OVER]
    = { "TAKE-OVER", "TAKE-OVER (epoch {epoch})",
        N_("Requests the receiver's log position and a promise to reject older epochs"),
        FALSE, "epoch",
        { QUO_MEMBER (TakeOver, epoch, "epoch", QUO_TYPE_INT) } },
  [MESSAGE_POSITION]
    = { "POSITION", "log position (index {index} of epoch {log-epoch})",
        N_("Promises to reject older epochs and reports the sender's log position"), TRUE, "epoch",
        { QUO_MEMBER (Position, epoch, "epoch", QUO_TYPE_INT),
          QUO_MEMBER (Position, log_epoch, "log-epoch", QUO_TYPE_INT),
          QUO_MEMBER (Position, index, "index", QUO_TYPE_INT) } },
  [MESSAGE_STAND_IN]
    = { "STAND-IN", "STAND-IN",
        N_("Tells the node with the most up-to-date log to take over"), FALSE, "epoch",
        { QUO_MEMBER (StandIn, epoch, "epoch", QUO_TYPE_INT) } },
  [MESSAGE_FORWARD]
    = { "FORWARD", "FORWARD ({key} = {value})",
        N_("A client's write, forwarded to the primary"), FALSE, NULL,
        { QUO_MEMBER (Forward, conditional, "conditional", QUO_TYPE_BOOL),
          QUO_MEMBER (Forward, key, "key", QUO_TYPE_NAME),
          QUO_MEMBER (Forward, value, "value", QUO_TYPE_NAME),
          QUO_MEMBER (Forward, expected, "expected", QUO_TYPE_NAME),
          QUO_MEMBER (Forward, client, "client", QUO_TYPE_NODE),
          QUO_MEMBER (Forward, serial, "serial", QUO_TYPE_INT) },
        .cases = QUO_CASES ({ "conditional=1", "FORWARD ({key}: {expected} → {value})" }) },
  [MESSAGE_DONE]
    = { "DONE", "write done (index {index})",
        N_("The result of a forwarded write. The node that forwarded the write applies it and then "
           "responds to the client"), TRUE, NULL,
        { QUO_MEMBER (Done, client, "client", QUO_TYPE_NODE),
          QUO_MEMBER (Done, serial, "serial", QUO_TYPE_INT),
          QUO_MEMBER (Done, status, "status", QUO_TYPE_ENUM, status_names),
          QUO_MEMBER (Done, index, "index", QUO_TYPE_INT) },
        .cases = QUO_CASES ({ "status=failed", "write failed", .is_refusal = TRUE }) },
  { NULL },
};

static const QuoTimerSpec timers[] = {
  [TIMER_HEARTBEAT] = { "heartbeat", N_("The primary's next heartbeat is due") },
  [TIMER_FAIL_OVER] = { "fail-over", N_("No message from the primary arrived within the "
                                        "failover timeout"), TRUE },
  [TIMER_TAKE_OVER] = { "take-over", N_("Too few promises arrived in time"), TRUE },
  [TIMER_STATUS] = { "status", N_("A backup measures its replication lag") },
  [TIMER_EXECUTE] = { "execute", N_("A backup finishes applying an entry") },
  [TIMER_PROMISE] = { "promise", N_("The lease granted to the old primary expires") },
  [TIMER_FLUSH] = { "flush", N_("The periodic flush of the log is due"),
                    .needs = "flush-interval!=0s" },
  { NULL },
};

static const QuoWriteSpec writes[] = {
  [WRITE_LOG] = { "log", N_("Log entries"), TRUE },
  [WRITE_EPOCH] = { "epoch", N_("The promise to reject older epochs"), TRUE },
  { NULL },
};

static const QuoNoteSpec notes[] = {
  [NOTE_LEADS]
    = { "leads", N_("becomes primary in epoch {epoch}"), N_("The node becomes the primary"),
        QUO_TONE_GOOD, TRUE, { { "epoch", QUO_TYPE_INT } }, .meaning = QUO_MEANS_LEADER },
  [NOTE_TAKES_OVER]
    = { "takes-over", N_("begins to take over in epoch {epoch}"), N_("A failover begins"),
        QUO_TONE_WARN, TRUE, { { "epoch", QUO_TYPE_INT } }, .meaning = QUO_MEANS_CANDIDATE },
  [NOTE_STANDS_IN]
    = { "stands-in", N_("defers to {node}, whose log is more up to date"),
        N_("Another node's log is more up to date"),
        QUO_TONE_INFO, TRUE, { { "node", QUO_TYPE_NODE } } },
  [NOTE_STEPS_DOWN]
    = { "steps-down", N_("steps down in epoch {epoch}"),
        N_("A deposed primary becomes a backup"),
        QUO_TONE_WARN, TRUE, { { "epoch", QUO_TYPE_INT } }, .meaning = QUO_MEANS_DEPOSED },
  [NOTE_LOSES]
    = { "loses", N_("truncates its log from index {index} (entries lost: {count})"),
        N_("The node discards the log entries that the new primary does not have"),
        QUO_TONE_BAD, TRUE,
        { { "count", QUO_TYPE_INT }, { "index", QUO_TYPE_INT } }, .meaning = QUO_MEANS_TRUNCATED },
  [NOTE_SHRINKS]
    = { "shrinks", N_("removes {node} from the in-sync set"),
        N_("A backup has not caught up within the lag limit"),
        QUO_TONE_WARN, TRUE, { { "node", QUO_TYPE_NODE } }, .meaning = QUO_MEANS_SUSPECTED },
  [NOTE_EXPANDS]
    = { "expands", N_("adds {node} to the in-sync set"), N_("A backup has caught up"),
        QUO_TONE_GOOD, TRUE, { { "node", QUO_TYPE_NODE } }, .meaning = QUO_MEANS_TRUSTED },
  [NOTE_REJECTS]
    = { "rejects", N_("rejects a write: fewer than {minimum} in-sync replicas"),
        N_("The in-sync set is below its minimum size"),
        QUO_TONE_BAD, TRUE, { { "minimum", QUO_TYPE_INT } }, .meaning = QUO_MEANS_UNAVAILABLE },
  { NULL },
};

static const QuoCommandSpec commands[] = {
  [COMMAND_PROMOTE]
    = { "promote", N_("The node starts a failover. It becomes the primary unless another node has "
                      "a more up-to-date log"), { { NULL } },
        .clauses = { N_("{node} is promoted") }, .deed = N_("An operator promoted {node}") },
  [COMMAND_CANCEL_WAIT]
    = { "cancel-wait", N_("The primary acknowledges its pending writes without waiting for the "
                          "backups"), { { NULL } }, .is_unsafe = TRUE,
        .label = N_("stop waiting for backups") },
  { NULL },
};

#define OFFSET(member) G_STRUCT_OFFSET (QuoBackupOptions, member)

static const QuoOptionSpec options[] = {
  { "replication", N_("Which nodes must persist a write before it is acknowledged: only the "
                      "primary (“asynchronous”), also one backup (“semi-synchronous”), all nodes "
                      "(“synchronous”), a majority (“majority”), or all in-sync replicas "
                      "(“in-sync”)"),
    QUO_OPTION_ENUM, OFFSET (replication), "semi-synchronous", 0, 0,
    quo_backup_replication_names },
  { "reads", N_("Where reads are served. With “primary”, the primary serves reads, but a deposed "
                "primary may return stale data. With “local”, any node serves reads and may return "
                "stale data. With “lease”, the primary serves reads only while it holds a lease, "
                "so reads are never stale"),
    QUO_OPTION_ENUM, OFFSET (reads), "primary", 0, 0, read_names },
  { "fail-over", N_("Whether a failover starts manually (by an operator's command) or "
                    "automatically (when a backup's failover timeout expires)"),
    QUO_OPTION_ENUM, OFFSET (fail_over), "timeout", 0, 0, fail_over_names },
  { "fail-over-loss", N_("Whether a failover may lose data. With “never”, the failover waits for "
                         "every node that might hold the only copy of an acknowledged write"),
    QUO_OPTION_ENUM, OFFSET (loss), "never", 0, 0, loss_names },
  { "primary", N_("The initial primary (default: the first node)"),
    QUO_OPTION_NODE, OFFSET (primary), "" },
  { "heartbeat-interval", N_("Time between a primary's heartbeats"),
    QUO_OPTION_DURATION, OFFSET (heartbeat_interval), "100ms", 0.0001, 3600 },
  { "fail-over-timeout", N_("How long a backup waits to hear from the primary before it starts a "
                            "failover. Each timeout is chosen at random from this range"),
    QUO_OPTION_RANGE, OFFSET (fail_over_timeout), "300ms..500ms", 0.0001, 86400 },
  { "take-over-timeout", N_("How long a node waits for promises during a failover"),
    QUO_OPTION_DURATION, OFFSET (take_over_timeout), "200ms", 0.0001, 3600 },
  { "execution-time", N_("Time that a backup needs to apply one entry"),
    QUO_OPTION_DURATION, OFFSET (execution_time), "0s", 0, 3600 },
  { "lease-drift", N_("Maximum clock drift between nodes, as a fraction; leases are shortened "
                      "accordingly"),
    QUO_OPTION_NUMBER, OFFSET (lease_drift), "0.01", 0, 10,
    .needs = "reads=lease" },
  { "min-in-sync", N_("Minimum number of in-sync replicas, including the primary. With fewer "
                      "replicas, the primary rejects new writes and commits no entries"),
    QUO_OPTION_INT, OFFSET (min_in_sync), "1", 1, 10000,
    .needs = "replication=in-sync" },
  { "in-sync-lag", N_("How long a backup can lag before it is removed from the in-sync set"),
    QUO_OPTION_DURATION, OFFSET (in_sync_lag), "500ms", 0.0001, 86400,
    .needs = "replication=in-sync" },
  { "visibility", N_("When a write becomes visible to reads. With “commit”, only committed writes "
                     "are visible. With “backups-first”, backups also expose uncommitted writes. "
                     "With “immediate”, the primary exposes them too. An uncommitted write can be "
                     "lost even after a client has read it"),
    QUO_OPTION_ENUM, OFFSET (visibility), "commit", 0, 0, visibility_names },
  { "backup-ack", N_("When a backup acknowledges an entry: after writing it to the log (“write”) "
                     "or after applying it (“apply”). With “apply”, reads at the backup can "
                     "observe uncommitted writes"),
    QUO_OPTION_ENUM, OFFSET (ack_after), "write", 0, 0, ack_after_names },
  { "flush-interval", N_("Interval between flushes of the log to disk. If this is 0, each entry is "
                         "flushed before it is acknowledged. Otherwise, a crash can lose "
                         "acknowledged entries"),
    QUO_OPTION_DURATION, OFFSET (flush_interval), "0s", 0, 86400 },
  { "fail-over-majority", N_("Require a majority of the nodes for a failover, even if "
                             "“fail-over-loss” accepts data loss"),
    QUO_OPTION_BOOL, OFFSET (needs_majority), "false" },
  { "read-only-backups", N_("Make a backup reject writes instead of forwarding or redirecting "
                            "them to the primary"),
    QUO_OPTION_BOOL, OFFSET (is_backup_read_only), "false" },
  { "restart", N_("How the initial primary restarts. With “as-primary”, it leads at once with "
                  "whatever its disk holds. Its backups copy that state; if they have failed over "
                  "in the meantime, two primaries remain"),
    QUO_OPTION_ENUM, OFFSET (restart), "as-backup", 0, 0, restart_names },
  { NULL },
};

static const QuoFaultSpec faults[] = {
  [FAULT_IGNORE_EPOCHS]
    = { "ignore-epochs",
        N_("A failover does not start a new epoch, so the old and new primaries both stay "
           "active (split brain)") },
  [FAULT_ACKNOWLEDGE_EARLY]
    = { "acknowledge-early",
        N_("The primary acknowledges a write before any backup has it") },
  [FAULT_ACK_BEFORE_SYNC]
    = { "ack-before-sync",
        N_("A backup acknowledges entries before they are on disk") },
  [FAULT_REPLAY_OUT_OF_ORDER]
    = { "replay-out-of-order",
        N_("A backup applies entries in arrival order without checking for gaps") },
  [FAULT_PROMOTE_ANY]
    = { "promote-any",
        N_("A failover promotes the first candidate without comparing logs") },
  { NULL },
};

static const QuoInvariantSpec invariants[] = {
  [INVARIANT_ONE_PRIMARY]
    = { "one-primary-per-epoch",
        N_("Each epoch has at most one primary, and a replaced primary does not restart as "
           "primary"),
        "Budhiraja et al. 1993, property Pb1" },
  [INVARIANT_PREFIX_ORDER]
    = { "prefix-order",
        N_("Logs that agree on an entry agree on all earlier entries, and every node applies its "
           "log in order"),
        "Alsberg and Day 1976" },
  [INVARIANT_ACKNOWLEDGED_KEPT]
    = { "acknowledged-kept",
        N_("With synchronous replication or lossless failover, a new primary has every "
           "acknowledged write. This guarantee does not apply if the log is flushed periodically, "
           "or if an operator cancels the primary's wait for its backups"),
        "Budhiraja et al. 1993, property Pb4; Liskov and Cowling 2012, section 8",
        .needs = "flush-interval=0s replication=synchronous;"
                 "flush-interval=0s replication=majority fail-over-majority=true;"
                 "flush-interval=0s fail-over-loss=never" },
  [INVARIANT_EPOCH_FORWARD]
    = { "epoch-forward", N_("A node's epoch never decreases while the node is running"),
        "Liskov and Cowling 2012, section 4.2" },
  { NULL },
};

static const QuoCapSpec caps[] = {
  /* Limit "early-entries": Entries that arrived out of order. A dropped one is resent */
  [CAP_EARLY]
    = { "early-entries", EARLY_MAX,
        N_("an entry that arrived out of order was dropped") },
  { NULL },
};

static const QuoMeasureSpec measures[] = {
  [MEASURE_LAG_ENTRIES]
    = { "lag-entries", "entries",
        N_("Replication lag in entries: the number of acknowledged entries that a backup has not "
           "yet applied") },
  [MEASURE_LAG_TIME]
    = { "lag-time", "ns",
        N_("Actual replication lag: the age of the oldest acknowledged entry that a backup has "
           "not applied, or 0 if there is none") },
  [MEASURE_REPORTED_LAG]
    = { "reported-lag", "ns",
        N_("Replication lag as the backup would report it, based on the entries that it has "
           "received") },
  [MEASURE_AGE]
    = { "age", "ns",
        N_("Time since the backup last confirmed that it was caught up with the primary") },
  [MEASURE_LOST_WRITES]
    = { "lost-writes", "writes",
        N_("Acknowledged writes that were lost in a failover") },
  [MEASURE_FAIL_OVER_TIME]
    = { "fail-over-time", "ns",
        N_("Failover time: the time from the old primary's crash, or the last contact with it, "
           "until another node becomes primary") },
  [MEASURE_PRIMARIES]
    = { "primaries", "1", N_("Number of times that a node became primary") },
  { NULL },
};

static gsize
size (gconstpointer state)
{
  const QuoBackup *self = state;

  return quo_array_bytes (self->log) + quo_map_bytes (&self->latest)
         + quo_map_bytes (&self->sessions) + quo_array_bytes (self->pending)
         + quo_array_bytes (self->reads) + quo_map_blocks_bytes (&self->early, sizeof (Replicate))
         + self->n_nodes * sizeof (QuoBackupPeer);
}

/* Everybody knows the first primary and its epoch. */
static void
start (QuoNode  *node,
       gpointer  state)
{
  QuoBackup *self = state;
  guint primary = quo_backup_first_primary (node);

  quo_backup_load (node, self);
  quo_backup_adopt (node, self, primary + 1);
  if (primary == self->index)
    {
      quo_backup_lead (node, self);
      return;
    }

  self->primary = (int) primary;
  quo_node_set (node, FIELD_PRIMARY, self->primary);
  quo_backup_wait (node);
  quo_node_sync (node, WRITE_EPOCH, 0);
}

/* A primary never resumes its old epoch, because others may have entries that its
 * disk lost. With manual fail-over it takes over again unless it hears of a
 * successor. A promise from before the crash may still count. */
static void
restart (QuoNode  *node,
         gpointer  state)
{
  const QuoBackupOptions *chosen = quo_backup_options (node);
  QuoBackup *self = state;

  QUO_BEGIN (node, LISTING_RESTART);
  quo_backup_load (node, self);
  QUO_DID (node, RULE_RELOAD, self->epoch, quo_backup_length (self));
  quo_node_tell (node, &(QuoBackupFact) { FACT_RESTARTED });
  if (chosen->restart == RESTART_AS_PRIMARY
      && QUO_CHECK (node, RULE_RESUME, self->index == quo_backup_first_primary (node)))
    {
      quo_backup_lead_unelected (node, self);
      return;
    }
  QUO_DID (node, RULE_REJOIN);
  self->promised_until = quo_node_now (node) + chosen->fail_over_timeout.low;
  quo_backup_wait (node);
  if (chosen->fail_over == FAIL_OVER_MANUAL
      && QUO_CHECK (node, RULE_RECLAIM,
                    self->epoch > 0 && (guint) ((self->epoch - 1) % self->n_nodes) == self->index))
    quo_node_set_timer (node, TIMER_FAIL_OVER, chosen->fail_over_timeout.high);
}

static QuoBackupHandler *const handlers[] = {
  [MESSAGE_REPLICATE] = quo_backup_on_replicate,
  [MESSAGE_ACK] = quo_backup_on_ack,
  [MESSAGE_HEARTBEAT] = quo_backup_on_heartbeat,
  [MESSAGE_COMMIT] = quo_backup_on_commit,
  [MESSAGE_TAKE_OVER] = quo_backup_on_take_over,
  [MESSAGE_POSITION] = quo_backup_on_position,
  [MESSAGE_STAND_IN] = quo_backup_on_stand_in,
  [MESSAGE_FORWARD] = quo_backup_on_forward,
  [MESSAGE_DONE] = quo_backup_on_done,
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
  QuoBackup *self = state;

  switch (timer)
    {
    case TIMER_HEARTBEAT:
      QUO_BEGIN (node, LISTING_HEARTBEAT_TIMEOUT);
      if (!QUO_CHECK (node, RULE_NOT_PRIMARY, quo_node_role (node) != ROLE_PRIMARY))
        quo_backup_beat (node, self);
      break;
    case TIMER_FAIL_OVER:
      QUO_BEGIN (node, LISTING_FAILOVER_TIMEOUT);
      if (QUO_CHECK (node, RULE_SILENCE, quo_node_role (node) == ROLE_BACKUP,
                     quo_node_now (node) - self->heard_at, quo_node_role (node)))
        quo_backup_take_over (node, self);
      else
        QUO_DID (node, RULE_NO_BACKUP);
      break;
    case TIMER_TAKE_OVER:
      quo_backup_give_up_waiting (node, self);
      break;
    case TIMER_STATUS:
      if (quo_node_role (node) == ROLE_PRIMARY)
        break;
      QUO_BEGIN (node, LISTING_STATUS);
      quo_backup_show_lag (node, self);
      QUO_DID (node, RULE_MEASURE, self->known, self->executed,
               quo_node_get (node, FIELD_LAG_ENTRIES));
      quo_node_tell (node, &(QuoBackupFact) { FACT_STATUS });
      quo_node_set_timer (node, TIMER_STATUS,
                          quo_backup_options (node)->heartbeat_interval);
      break;
    case TIMER_EXECUTE:
      QUO_BEGIN (node, LISTING_EXECUTE);
      quo_backup_go_on (node, self, TRUE);
      QUO_DID (node, RULE_APPLY, self->executed);
      /* A write in progress may carry the log epoch, and reports when it ends. */
      if (quo_backup_options (node)->ack_after == ACK_AFTER_APPLY
          && QUO_CHECK (node, RULE_REPORT_APPLIED, self->n_syncing == 0))
        quo_backup_report (node, self);
      break;
    case TIMER_FLUSH:
      QUO_BEGIN (node, LISTING_FLUSH);
      QUO_DID (node, RULE_FLUSH, quo_backup_length (self));
      quo_backup_sync_log (node, self);
      break;
    case TIMER_PROMISE:
      quo_backup_promised (node, self, arg);
      break;
    default:
      break;
    }
}

/* Handles a request that only the primary may serve. */
static void
pass_on (QuoNode     *node,
         QuoBackup   *self,
         const QuoOp *op)
{
  const QuoBackupOptions *chosen = quo_backup_options (node);

  QUO_BEGIN (node, LISTING_PASS_ON);
  if (QUO_CHECK (node, RULE_NO_PRIMARY, self->primary == QUO_NO_NODE, self->primary)
      || (chosen->is_backup_read_only && QUO_CHECK (node, RULE_READ_ONLY, op->kind != QUO_OP_READ)))
    quo_node_reply (node, op->client, op->serial, QUO_STATUS_BUSY, 0);
  else if (QUO_CHECK (node, RULE_FORWARD, chosen->reads == READS_LOCAL))
    quo_backup_forward (node, self, op);
  else
    {
      QUO_DID (node, RULE_REDIRECT);
      quo_node_redirect (node, op->client, op->serial, self->primary);
    }
}

static void
request (QuoNode     *node,
         gpointer     state,
         const QuoOp *op)
{
  QuoBackup *self = state;
  gboolean is_local = quo_backup_options (node)->reads == READS_LOCAL;

  if (op->kind == QUO_OP_READ && (is_local || quo_node_role (node) == ROLE_PRIMARY))
    quo_backup_read (node, self, op);
  else if (op->kind != QUO_OP_READ && op->kind != QUO_OP_WRITE
           && op->kind != QUO_OP_CAS)
    quo_node_reply (node, op->client, op->serial, QUO_STATUS_FAILED, 0);
  else if (quo_node_role (node) == ROLE_PRIMARY)
    {
      QUO_BEGIN (node, LISTING_WRITE);
      quo_backup_order (node, self, op, QUO_NO_NODE);
    }
  else
    pass_on (node, self, op);
}

static void
synced (QuoNode       *node,
        gpointer       state,
        guint          write,
        gconstpointer  item)
{
  QuoBackup *self = state;
  const QuoBackupWritten *written = item;

  if (write == WRITE_EPOCH)
    {
      quo_backup_promised (node, self, *(const gint64 *) item);
      return;
    }

  self->n_syncing--;
  if (written->generation != self->generation)
    return;
  if (quo_node_role (node) == ROLE_PRIMARY)
    quo_backup_primary_written (node, self, written->length);
  else
    quo_backup_replica_written (node, self, written->length);
}

static void
command (QuoNode      *node,
         gpointer      state,
         guint         kind,
         const gint64 *args)
{
  QUO_BEGIN (node, kind == COMMAND_PROMOTE ? LISTING_PROMOTE : LISTING_CANCEL_WAIT);
  if (kind == COMMAND_PROMOTE
      && QUO_CHECK (node, RULE_PROMOTED, quo_node_role (node) != ROLE_PRIMARY))
    {
      quo_backup_take_over (node, state);
      quo_node_defer_command (node, quo_node_index (node), QUO_MISS_NOT_PROMOTED);
    }
  else if (kind == COMMAND_PROMOTE)
    {
      QUO_DID (node, RULE_ALREADY_PRIMARY);
      quo_node_reject (node, N_("the node was already the primary"));
    }
  else if (!quo_backup_cancel_wait (node, state))
    quo_node_reject (node, quo_node_role (node) == ROLE_PRIMARY
                             ? N_("no write was waiting for a backup")
                             : N_("the node was not the primary"));
}

static void
clear (gpointer state)
{
  QuoBackup *self = state;

  g_clear_pointer (&self->log, g_array_unref);
  quo_map_clear (&self->latest);
  quo_map_clear (&self->sessions);
  g_clear_pointer (&self->pending, g_array_unref);
  g_clear_pointer (&self->reads, g_array_unref);
  quo_map_clear_full (&self->early, g_free);
  g_clear_pointer (&self->peers, g_free);
}

static const QuoCardSpec card = {
  .lag = "lag-time",
  .ignored = QUO_CASES ({ "refused=1" }, { "conditional=1" }),
};

static const QuoDefaultSpec defaults[] = {
  { "options.flush-interval", "60s", QUO_WHEN_CRASH, "flush-interval=0s",
    N_ ("a crash loses nothing on disk") },
  { "options.restart", "as-primary", QUO_WHEN_CRASH, "restart=as-backup" },
  { "options.replication", "asynchronous", QUO_WHEN_PEERS, "replication=semi-synchronous",
    N_ ("writes wait for a backup") },
  { "options.reads", "local", QUO_WHEN_PEERS, "reads=primary", N_ ("the primary serves reads") },
  { "options.fail-over-loss", "accepted", QUO_WHEN_PEERS | QUO_WHEN_FAULT, "fail-over-loss=never",
    N_ ("failover waits for the latest data") },
  { "options.execution-time", "2s", QUO_WHEN_PEERS, "reads=local",
    N_ ("backups apply writes at once") },
  { "skew", NULL, QUO_WHEN_TRUE_CLOCKS, "reads=lease", N_ ("clocks agree") },
  { NULL },
};

static const QuoGuideSpec guide[] = {
  { "replication", "asynchronous", N_ ("Writes do not wait for any backup") },
  { "replication", "semi-synchronous", N_ ("Writes wait for one backup") },
  { "replication", "synchronous", N_ ("Writes wait for all backups") },
  { "replication", "majority", N_ ("Writes wait for a majority of the nodes") },
  { "replication", "in-sync", N_ ("Writes wait for all in-sync replicas") },
  { "reads", "primary", N_ ("The primary answers; a deposed primary may return stale data") },
  { "reads", "local", N_ ("Any node answers, so reads may be stale") },
  { "reads", "lease", N_ ("The primary answers only while it holds a lease") },
  { "visibility", "commit", N_ ("Reads see only committed writes") },
  { "visibility", "backups-first", N_ ("Reads at a backup also see uncommitted writes") },
  { "visibility", "immediate", N_ ("Reads at any node also see uncommitted writes") },
  { "backup-ack", "write", N_ ("A backup acknowledges an entry once it is in its log") },
  { "backup-ack", "apply", N_ ("A backup acknowledges an entry once reads can see it") },
  { "fail-over-loss", "never",
    N_ ("A failover waits for every node that may hold an acknowledged write") },
  { "fail-over-loss", "accepted", N_ ("A failover may lose acknowledged writes") },
  { NULL },
};

static guint
count_copies (const QuoCluster *cluster)
{
  return quo_backup_count_copies (quo_cluster_options (cluster), quo_cluster_n_nodes (cluster));
}

static const QuoMainOption main_options[] = {
  { "replication", N_("Replication") },
  { "reads", N_("Reads") },
  { "fail-over", N_("Failover") },
  { NULL },
};

static const QuoSemantics semantics = {
  .data = &(const QuoDataSemantics) { .count_copies = count_copies },
  .algorithm = &quo_backup_algorithm,
  .epochs = NC_ ("name", "epochs"),
  .about = QUO_ABOUT_LEADER | QUO_ABOUT_REPLICAS,
  .defaults = defaults,
  .guide = guide,
  .runs_on_servers = TRUE,
  .has_lone_reads = TRUE,
  .has_lossy_failover = TRUE,
  .timeout = "fail-over-timeout",
  .n_timeouts = 3,
  .title = QUO_TITLE_PRIMARY,
  .timer_triggers = { "timeout or promotion" },
  .tested_by = {
    [INVARIANT_PREFIX_ORDER] = QUO_TESTED_BY_UPDATE,
    [INVARIANT_ACKNOWLEDGED_KEPT] = QUO_TESTED_BY_UPDATE,
  },
  .remedies = quo_primary_backup_remedies,
  .commentary = &quo_primary_backup_commentary,
  .main_options = main_options,
  .section = QUO_SECTION_PRIMARY_BACKUP,
  .icon = QUO_TOPIC_SPECTRUM,
};

const QuoProtocol quo_primary_backup = {
  .declaration = {
    .id = "primary-backup",
    .title = N_("Primary-backup replication"),
    .summary = N_("A primary orders all writes and replicates them to backups. Whether a "
                  "failover loses writes depends on how many backups the primary waits for"),
    .family = "strong",
    .semantics = &semantics,
    .n_nodes_max = 10000,
    .sources = sources,
    .survives = QUO_FAILURES_ALL_BUT_DISK,
    .ops = QUO_TAKES (QUO_OP_READ) | QUO_TAKES (QUO_OP_WRITE)
           | QUO_TAKES (QUO_OP_CAS),
    .roles = roles,
    .transitions = transitions,
    .fields = fields,
    .card = &card,
    .messages = messages,
    .timers = timers,
    .writes = writes,
    .notes = notes,
    .commands = commands,
    .options = options,
    .options_size = sizeof (QuoBackupOptions),
    .faults = faults,
    .invariants = invariants,
    .caps = caps,
    .measures = measures,
    .replicas = replicas,
  },
  .behaviour = {
    .state_size = sizeof (QuoBackup),
    .ghost_size = sizeof (QuoBackupGhost),
    .kept_tables = 1 << FIELD_STORE | 1 << FIELD_IN_SYNC,
    .read_initial = quo_backup_read_initial,
    .start = start,
    .restart = restart,
    .receive = receive,
    .timeout = timeout,
    .request = request,
    .synced = synced,
    .command = command,
    .clear = clear,
    .size = size,
    .check = quo_backup_check,
    .finish = quo_backup_finish,
    .clear_ghost = quo_backup_clear_ghost,
    .ghost_bytes = quo_backup_ghost_bytes,
  },
};
