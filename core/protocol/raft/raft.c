/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* This file declares Raft. */

#include "base/gettext.h"
#include "contract/card-spec.h"
#include "contract/data-meaning.h"
#include "contract/label.h"
#include "contract/work-meaning.h"
#include "protocol/raft/ghost-private.h"

static const char * const sources[] = {
  "Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm, 2014",
  "Ongaro: Consensus: Bridging Theory and Practice, 2014",
  NULL
};

static const char * const refused_granted[] = { "refused", "granted", NULL };
static const char * const mismatch_ok[] = { "mismatch", "ok", NULL };
/* Translators: a follower's response to AppendEntries when its log does not match the leader's. */
static const char * const mismatch_ack[] = { N_("mismatch"), N_("ack"), NULL };
/* QuoRaftReason */
static const char * const reasons[] = {
  "higher term seen", "leader heard", "no majority answers", "no voter any more", NULL
};
static const char * const reason_labels[] = {
  N_("higher term seen"),
  N_("heard from a leader"),
  N_("no response from a majority"),
  N_("no longer a voter"),
};
G_STATIC_ASSERT (G_N_ELEMENTS (reason_labels) == G_N_ELEMENTS (reasons) - 1);
/* QuoRaftRefusal */
static const char * const refusals[] = {
  "stale term", "vote given", "log is behind", "leader is alive", NULL
};
static const char * const refusal_labels[] = {
  N_("stale term"),
  N_("already voted"),
  N_("candidate's log is behind"),
  N_("current leader is alive"),
};
G_STATIC_ASSERT (G_N_ELEMENTS (refusal_labels) == G_N_ELEMENTS (refusals) - 1);
/* QuoRaftObjection */
static const char * const objections[] = {
  "not the leader", "another change is under way",
  "no entry of its own term is committed", "nothing would change",
  "no such server", "it is handing over", "nobody would vote", "no such voter", NULL
};
static const char * const objection_labels[] = {
  N_("not the leader"),
  N_("another change is in progress"),
  /* Translators: the reason that a Raft leader rejects a membership change. */
  N_("no entry committed in the current term"),
  N_("configuration would not change"),
  N_("no such server"),
  N_("leadership transfer in progress"),
  /* Translators: the reason that a Raft leader rejects a membership change. */
  N_("no voters would remain"),
  N_("no such voter"),
};
G_STATIC_ASSERT (G_N_ELEMENTS (objection_labels) == G_N_ELEMENTS (objections) - 1);
/* QuoRaftTransferReason */
static const char * const transfer_reasons[] = {
  "taken back", "it took too long", "the other does not vote any more", NULL
};
static const char * const transfer_labels[] = {
  N_("transfer cancelled"),
  N_("transfer timed out"),
  N_("target is no longer a voter"),
};
G_STATIC_ASSERT (G_N_ELEMENTS (transfer_labels) == G_N_ELEMENTS (transfer_reasons) - 1);
static const char * const reads_names[] = {
  "log", "read-index", "lease", "local", NULL
};
static const char * const back_up_names[] = { "decrement", "hint", NULL };

static const QuoRoleSpec roles[] = {
  { "follower", N_("The follower responds to requests from leaders and candidates"), QUO_TONE_NEUTRAL, FALSE },
  { "pre-candidate", N_("The server requests pre-votes before starting an election"), QUO_TONE_INFO, FALSE,
    .meaning = QUO_MEANS_CANDIDATE },
  { "candidate", N_("The candidate requests votes in a new term"), QUO_TONE_WARN, FALSE,
    .meaning = QUO_MEANS_CANDIDATE },
  { "leader", N_("The leader serves clients and replicates its log"), QUO_TONE_GOOD, TRUE,
    .meaning = QUO_MEANS_LEADER },
  { NULL }
};

static const QuoTransitionSpec transitions[] = {
  { N_("election timeout"), ROLE_FOLLOWER, ROLE_CANDIDATE, "pre-vote=false" },
  { N_("election timeout"), ROLE_FOLLOWER, ROLE_PRE_CANDIDATE, "pre-vote=true" },
  { N_("majority of pre-votes"), ROLE_PRE_CANDIDATE, ROLE_CANDIDATE, "pre-vote=true" },
  { N_("leader or higher term seen"), ROLE_PRE_CANDIDATE, ROLE_FOLLOWER, "pre-vote=true" },
  { N_("timeout, new election"), ROLE_CANDIDATE, ROLE_CANDIDATE, "pre-vote=false" },
  { N_("election timeout"), ROLE_CANDIDATE, ROLE_PRE_CANDIDATE, "pre-vote=true" },
  { N_("majority of votes"), ROLE_CANDIDATE, ROLE_LEADER },
  { N_("leader or higher term seen"), ROLE_CANDIDATE, ROLE_FOLLOWER },
  { N_("higher term seen"), ROLE_LEADER, ROLE_FOLLOWER },
  { N_("no response from a majority"), ROLE_LEADER, ROLE_FOLLOWER, "check-quorum=true" },
  { N_("leadership transfer"), ROLE_FOLLOWER, ROLE_CANDIDATE },
  { N_("no longer a voter"), ROLE_LEADER, ROLE_FOLLOWER },
  { NULL }
};

static const QuoFieldSpec fields[] = {
  [FIELD_ROLE] = {
    "role", N_("The server's current role"), QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE,
    QUO_USE_ROLE, { NULL }, { { "role", QUO_TYPE_ENUM, quo_raft_role_names } },
    ROLE_FOLLOWER
  },
  [FIELD_TERM] = {
    "term", N_("Latest term that the server has seen"), QUO_SHAPE_SCALAR, QUO_STORAGE_DURABLE,
    QUO_USE_EPOCH, { NULL }, { { "term", QUO_TYPE_INT } }, 0
  },
  [FIELD_VOTED_FOR] = {
    "voted-for", N_("The candidate that received this server's vote in the current term"),
    QUO_SHAPE_SCALAR,
    QUO_STORAGE_DURABLE, QUO_USE_PLAIN, { NULL },
    { { "voted-for", QUO_TYPE_NODE } }, QUO_NO_NODE
  },
  [FIELD_LOG] = {
    "log", N_("Log entries, each with its command and term"), QUO_SHAPE_LOG,
    QUO_STORAGE_DURABLE, QUO_USE_LOG, { "index", QUO_TYPE_INT },
    { QUO_MEMBER (LogRow, term, "term", QUO_TYPE_INT),
      QUO_MEMBER (LogRow, command, "command", QUO_TYPE_NAME),
      QUO_MEMBER (LogRow, client, "client", QUO_TYPE_NODE),
      QUO_MEMBER (LogRow, serial, "serial", QUO_TYPE_INT) }, 0
  },
  [FIELD_COMMIT_INDEX] = {
    "commit-index", N_("Index of the highest log entry known to be committed"), QUO_SHAPE_SCALAR,
    QUO_STORAGE_VOLATILE, QUO_USE_COMMIT, { NULL },
    { { "commit-index", QUO_TYPE_INT } }, 0
  },
  [FIELD_LAST_APPLIED] = {
    "last-applied", N_("Index of the highest log entry applied to the state machine"),
    QUO_SHAPE_SCALAR,
    QUO_STORAGE_VOLATILE, QUO_USE_PLAIN, { NULL },
    { { "last-applied", QUO_TYPE_INT } }, 0
  },
  [FIELD_LEADER] = {
    "leader", N_("The current leader, as known to this server"), QUO_SHAPE_SCALAR,
    QUO_STORAGE_VOLATILE, QUO_USE_PLAIN, { NULL },
    { { "leader", QUO_TYPE_NODE } }, QUO_NO_NODE
  },
  [FIELD_DEADLINE] = {
    "election-deadline", N_("Time at which the server starts an election unless it hears from a "
                            "leader"),
    QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_DEADLINE, { NULL },
    { { "election-deadline", QUO_TYPE_TIME } }, QUO_TIME_NEVER
  },
  [FIELD_STORE] = {
    "store", N_("The key-value state produced by the applied entries"), QUO_SHAPE_MAP,
    QUO_STORAGE_VOLATILE, QUO_USE_STORE, { "key", QUO_TYPE_NAME },
    { { "value", QUO_TYPE_NAME } }, 0
  },
  [FIELD_NEXT_INDEX] = {
    "next-index", N_("Leader: next entry to send to each server"), QUO_SHAPE_MAP,
    QUO_STORAGE_VOLATILE, QUO_USE_PLAIN, { "server", QUO_TYPE_NODE },
    { { "index", QUO_TYPE_INT } }, 0
  },
  [FIELD_MATCH_INDEX] = {
    "match-index", N_("Leader: highest entry known to be replicated on each server"),
    QUO_SHAPE_MAP, QUO_STORAGE_VOLATILE, QUO_USE_MATCH,
    { "server", QUO_TYPE_NODE }, { { "index", QUO_TYPE_INT } }, 0
  },
  [FIELD_MEMBERS] = {
    "members", N_("Cluster members according to the latest configuration in the log"),
    QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN, { NULL },
    { { "members", QUO_TYPE_NAME } }, 0
  },
  [FIELD_SNAPSHOT_INDEX] = {
    "snapshot-index", N_("Index of the last entry included in the snapshot"),
    QUO_SHAPE_SCALAR, QUO_STORAGE_DURABLE, QUO_USE_PLAIN, { NULL },
    { { "snapshot-index", QUO_TYPE_INT } }, 0,
    .initial_max = 1000000 /* The monitor has a record for each index. */
  },
  [FIELD_SNAPSHOT_TERM] = {
    "snapshot-term", N_("Term of the last entry included in the snapshot"), QUO_SHAPE_SCALAR,
    QUO_STORAGE_DURABLE, QUO_USE_PLAIN, { NULL },
    { { "snapshot-term", QUO_TYPE_INT } }, 0
  },
  [FIELD_SNAPSHOT_MEMBERS] = {
    "snapshot-members", N_("Cluster configuration as of the last entry included in the snapshot"),
    QUO_SHAPE_SCALAR, QUO_STORAGE_DURABLE, QUO_USE_PLAIN, { NULL },
    { { "snapshot-members", QUO_TYPE_NAME } }, 0
  },
  [FIELD_SNAPSHOT_DIGEST] = {
    "snapshot-digest", N_("Checksum of all entries included in the snapshot"),
    QUO_SHAPE_SCALAR, QUO_STORAGE_DURABLE, QUO_USE_PLAIN, { NULL },
    { { "snapshot-digest", QUO_TYPE_INT } }, 0
  },
  [FIELD_SNAPSHOT] = {
    "snapshot", N_("Snapshot of the store and of the cached responses to clients"),
    QUO_SHAPE_MAP, QUO_STORAGE_DURABLE, QUO_USE_PLAIN, { "row", QUO_TYPE_INT },
    { QUO_MEMBER (SnapshotRow, client, "client", QUO_TYPE_NODE),
      QUO_MEMBER (SnapshotRow, serial, "serial", QUO_TYPE_INT),
      QUO_MEMBER (SnapshotRow, key, "key", QUO_TYPE_NAME),
      QUO_MEMBER (SnapshotRow, value, "value", QUO_TYPE_NAME) }, 0
  },
  { NULL }
};

static const QuoReplicaSpec replicas[] = {
  { .field = "last-applied", .log = "log", .members = "members",
    .leader_roles = 1 << ROLE_LEADER },
  { NULL }
};

/* An entry of an initial log may have no command. */
static const QuoLabelCase entries[] = {
  { "command=[*", "configuration {command}" },
  { "command!=", "{command}" },
  { NULL },
};

static const QuoMessageSpec messages[] = {
  [MESSAGE_REQUEST_VOTE] = {
    "RequestVote", "RequestVote (term {term})",
    N_("A candidate requests a vote"), FALSE, "term",
    { QUO_MEMBER (RequestVote, term, "term", QUO_TYPE_INT),
      QUO_MEMBER (RequestVote, last_index, "last-index", QUO_TYPE_INT),
      QUO_MEMBER (RequestVote, last_term, "last-term", QUO_TYPE_INT),
      QUO_MEMBER (RequestVote, transfer, "transfer", QUO_TYPE_BOOL) }
  },
  [MESSAGE_REQUEST_VOTE_REPLY] = {
    "RequestVoteReply", "vote granted (term {term})",
    N_("Grants or denies a vote"), TRUE, "term",
    { QUO_MEMBER (RequestVoteReply, term, "term", QUO_TYPE_INT),
      QUO_MEMBER (RequestVoteReply, granted, "granted", QUO_TYPE_ENUM, refused_granted) },
    .cases = QUO_CASES ({ "granted=refused", "vote refused (term {term})", .is_refusal = TRUE })
  },
  [MESSAGE_APPEND_ENTRIES] = {
    "AppendEntries",
    "AppendEntries ({#} entries after index {prev-index})",
    N_("Replicates the leader's log entries, or serves as a heartbeat when empty"), FALSE, "term",
    { QUO_MEMBER (AppendEntries, term, "term", QUO_TYPE_INT),
      QUO_MEMBER (AppendEntries, prev_index, "prev-index", QUO_TYPE_INT),
      QUO_MEMBER (AppendEntries, prev_term, "prev-term", QUO_TYPE_INT),
      QUO_MEMBER (AppendEntries, commit, "commit", QUO_TYPE_INT),
      QUO_MEMBER (AppendEntries, round, "round", QUO_TYPE_INT) },
    { QUO_MEMBER (LogRow, term, "term", QUO_TYPE_INT),
      QUO_MEMBER (LogRow, command, "command", QUO_TYPE_NAME),
      QUO_MEMBER (LogRow, client, "client", QUO_TYPE_NODE),
      QUO_MEMBER (LogRow, serial, "serial", QUO_TYPE_INT) },
    .routine = QUO_ROUTINE_EMPTY, .rounds = N_("heartbeats"),
    .cases = QUO_CASES (
      { "#=0", "heartbeat (term {term})" },
      { "#=1", "AppendEntries ({*})", .rows = entries },
      { "#=1", "AppendEntries (1 entry after index {prev-index})" })
  },
  [MESSAGE_APPEND_ENTRIES_REPLY] = {
    "AppendEntriesReply", "ack (up to index {index})",
    N_("Reports either the follower's match index or a log mismatch"), TRUE, "term",
    { QUO_MEMBER (AppendEntriesReply, term, "term", QUO_TYPE_INT),
      QUO_MEMBER (AppendEntriesReply, success, "success", QUO_TYPE_ENUM, mismatch_ok,
                  .labels = mismatch_ack),
      QUO_MEMBER (AppendEntriesReply, index, "index", QUO_TYPE_INT),
      QUO_MEMBER (AppendEntriesReply, hint, "hint", QUO_TYPE_INT),
      QUO_MEMBER (AppendEntriesReply, hint_term, "hint-term", QUO_TYPE_INT),
      QUO_MEMBER (AppendEntriesReply, round, "round", QUO_TYPE_INT) },
    .routine = QUO_ROUTINE_ANSWER,
    .cases = QUO_CASES (
      { "success=mismatch", "append refused (term {term}, at index {index})",
        .is_refusal = TRUE })
  },
  [MESSAGE_PRE_VOTE] = {
    "PreVote", "PreVote (term {term})",
    N_("Asks whether the receiver would grant its vote in the given term"), FALSE, "term",
    { QUO_MEMBER (PreVote, term, "term", QUO_TYPE_INT),
      QUO_MEMBER (PreVote, last_index, "last-index", QUO_TYPE_INT),
      QUO_MEMBER (PreVote, last_term, "last-term", QUO_TYPE_INT) }
  },
  [MESSAGE_PRE_VOTE_REPLY] = {
    "PreVoteReply", "pre-vote granted (term {term})",
    N_("Grants or denies a pre-vote, which is not binding"), TRUE, "term",
    { QUO_MEMBER (PreVoteReply, term, "term", QUO_TYPE_INT),
      QUO_MEMBER (PreVoteReply, granted, "granted", QUO_TYPE_ENUM, refused_granted) },
    .cases = QUO_CASES (
      { "granted=refused", "pre-vote refused (term {term})", .is_refusal = TRUE })
  },
  [MESSAGE_TIMEOUT_NOW] = {
    "TimeoutNow", "TimeoutNow (term {term})",
    N_("Leadership transfer: tells the receiver to start an election immediately"), FALSE, "term",
    { QUO_MEMBER (TimeoutNow, term, "term", QUO_TYPE_INT) }
  },
  [MESSAGE_INSTALL_SNAPSHOT] = {
    "InstallSnapshot", "InstallSnapshot (up to index {last-index})",
    N_("Sends the leader's snapshot to a follower because the entries that the follower needs have "
       "been compacted"),
    FALSE, "term",
    { QUO_MEMBER (InstallSnapshot, term, "term", QUO_TYPE_INT),
      QUO_MEMBER (InstallSnapshot, last_index, "last-index", QUO_TYPE_INT),
      QUO_MEMBER (InstallSnapshot, last_term, "last-term", QUO_TYPE_INT),
      QUO_MEMBER (InstallSnapshot, members, "members", QUO_TYPE_NAME),
      QUO_MEMBER (InstallSnapshot, digest, "digest", QUO_TYPE_INT),
      QUO_MEMBER (InstallSnapshot, round, "round", QUO_TYPE_INT) },
    { QUO_MEMBER (SnapshotRow, client, "client", QUO_TYPE_NODE),
      QUO_MEMBER (SnapshotRow, serial, "serial", QUO_TYPE_INT),
      QUO_MEMBER (SnapshotRow, key, "key", QUO_TYPE_NAME),
      QUO_MEMBER (SnapshotRow, value, "value", QUO_TYPE_NAME) }
  },
  [MESSAGE_INSTALL_SNAPSHOT_REPLY] = {
    "InstallSnapshotReply", "snapshot installed (up to index {index})",
    N_("Reports the follower's match index after it has installed a snapshot"), TRUE, "term",
    { QUO_MEMBER (InstallSnapshotReply, term, "term", QUO_TYPE_INT),
      QUO_MEMBER (InstallSnapshotReply, index, "index", QUO_TYPE_INT),
      QUO_MEMBER (InstallSnapshotReply, round, "round", QUO_TYPE_INT) },
    .cases = QUO_CASES ({ "index=0", "snapshot refused (term {term})", .is_refusal = TRUE })
  },
  { NULL }
};

static const QuoTimerSpec timers[] = {
  [TIMER_ELECTION] = { "election", N_("The election timeout elapses without a message "
                                      "from a leader"), TRUE },
  [TIMER_HEARTBEAT] = { "heartbeat", N_("The leader's next round of heartbeats is due") },
  [TIMER_TRANSFER] = { "transfer", N_("A leadership transfer times out"), TRUE },
  [TIMER_SNAPSHOT] = { "snapshot", N_("Enough entries have been applied to compact the log") },
  [TIMER_BUFFERED] = { "buffered", N_("New log entries that are treated as durable before they are "
                                      "flushed to disk"),
                       .needs = "flush-interval!=0s" },
  [TIMER_FLUSH] = { "flush", N_("The periodic flush of the log is due"),
                    .needs = "flush-interval!=0s" },
  { NULL }
};

static const QuoWriteSpec writes[] = {
  [WRITE_REQUEST_VOTE] = {
    "request-vote", N_("A candidate's own term and vote"), TRUE
  },
  [WRITE_VOTE] = { "vote", N_("A voter's term and vote"), TRUE },
  [WRITE_APPEND] = { "append", N_("Log entries"), TRUE },
  [WRITE_SNAPSHOT] = { "snapshot", N_("A snapshot and the compacted log"), TRUE },
  { NULL }
};

static const QuoNoteSpec notes[] = {
  [NOTE_ELECTION] = {
    "election", N_("starts election for term {term}"),
    N_("A server starts an election"), QUO_TONE_INFO, TRUE,
    { { "term", QUO_TYPE_INT } }, .meaning = QUO_MEANS_CANDIDATE
  },
  [NOTE_PRE_VOTE] = {
    "pre-vote", N_("requests pre-votes for term {term}"),
    N_("A server starts a pre-vote round"), QUO_TONE_INFO, TRUE,
    { { "term", QUO_TYPE_INT } }, .meaning = QUO_MEANS_CANDIDATE
  },
  [NOTE_LEADER] = {
    "leader", N_("becomes leader in term {term}"),
    N_("A candidate becomes the leader"), QUO_TONE_GOOD, TRUE,
    { { "term", QUO_TYPE_INT } }, .meaning = QUO_MEANS_LEADER
  },
  [NOTE_STEPS_DOWN] = {
    "steps-down", N_("steps down in term {term}: {reason}"),
    N_("A leader becomes a follower"), QUO_TONE_WARN, TRUE,
    { { "term", QUO_TYPE_INT },
      { "reason", QUO_TYPE_ENUM, reasons, .labels = reason_labels } }, .meaning = QUO_MEANS_DEPOSED
  },
  [NOTE_VOTE] = {
    "vote", N_("votes for {candidate} in term {term}"),
    N_("A server grants its vote"), QUO_TONE_NEUTRAL, FALSE,
    { { "candidate", QUO_TYPE_NODE },
      { "term", QUO_TYPE_INT } },
    .is_vote = TRUE
  },
  [NOTE_REFUSES] = {
    "refuses", N_("denies {candidate} a vote in term {term}: {reason}"),
    N_("A server denies its vote"), QUO_TONE_NEUTRAL, FALSE,
    { { "candidate", QUO_TYPE_NODE },
      { "term", QUO_TYPE_INT },
      { "reason", QUO_TYPE_ENUM, refusals, .labels = refusal_labels } }
  },
  [NOTE_COMMIT] = {
    "commit", N_("commits {command}"),
    N_("A majority has the entry on disk"), QUO_TONE_GOOD, TRUE,
    { { "index", QUO_TYPE_INT },
      { "command", QUO_TYPE_NAME } },
    .cases = QUO_CASES (
      { "command=", N_("commits index {index}") },
      { "command=no-op", N_("commits a no-op") },
      { "command=[*", N_("commits configuration {command}") }), .meaning = QUO_MEANS_DURABLE
  },
  [NOTE_COMMIT_UP_TO] = {
    "commit-up-to", N_("commits up to index {index}"),
    N_("Several entries commit at once because a majority has them on disk"), QUO_TONE_GOOD, TRUE,
    { { "index", QUO_TYPE_INT } }, .meaning = QUO_MEANS_DURABLE
  },
  [NOTE_REPLACES] = {
    "replaces", N_("truncates its log from index {index}"),
    N_("Uncommitted entries that conflict with the leader's log are removed"),
    QUO_TONE_WARN, TRUE,
    { { "index", QUO_TYPE_INT },
      { "count", QUO_TYPE_INT } }, .meaning = QUO_MEANS_TRUNCATED
  },
  [NOTE_TRANSFER] = {
    "transfer", N_("transfers leadership to {server}"),
    N_("The leader starts a leadership transfer"), QUO_TONE_INFO, TRUE,
    { { "server", QUO_TYPE_NODE } }
  },
  [NOTE_CONFIGURATION] = {
    "configuration", N_("uses configuration {members}"),
    N_("A configuration takes effect as soon as it is appended to the log"),
    QUO_TONE_INFO, TRUE,
    { { "members", QUO_TYPE_NAME } }
  },
  [NOTE_REFUSES_CHANGE] = {
    "refuses-change", N_("rejects membership change: {reason}"),
    N_("A server rejects a membership change"), QUO_TONE_WARN, TRUE,
    { { "reason", QUO_TYPE_ENUM, objections, .labels = objection_labels } },
    .meaning = QUO_MEANS_REJECTED
  },
  [NOTE_SNAPSHOT] = {
    "snapshot", N_("compacts its log up to index {index}"),
    N_("A snapshot replaces the applied log entries"), QUO_TONE_NEUTRAL,
    FALSE, { { "index", QUO_TYPE_INT } }
  },
  [NOTE_INSTALLS] = {
    "installs", N_("installs the leader's snapshot up to index {index}"),
    N_("A follower installs a snapshot received from the leader"), QUO_TONE_INFO, TRUE,
    { { "index", QUO_TYPE_INT } }
  },
  [NOTE_REFUSES_TRANSFER] = {
    "refuses-transfer", N_("rejects leadership transfer: {reason}"),
    N_("A server rejects a leadership transfer"), QUO_TONE_WARN, TRUE,
    { { "reason", QUO_TYPE_ENUM, objections, .labels = objection_labels } },
    .meaning = QUO_MEANS_REJECTED
  },
  [NOTE_LEADS_ON] = {
    /* Translators: a diagram label. A server abandons a leadership transfer for this reason. */
    "leads-on", N_("remains leader: {reason}"),
    N_("The leader aborts a leadership transfer and accepts requests again"), QUO_TONE_INFO, TRUE,
    { { "reason", QUO_TYPE_ENUM, transfer_reasons, .labels = transfer_labels } }
  },
  { NULL }
};

static const QuoCommandSpec commands[] = {
  [COMMAND_TRANSFER] = {
    "transfer", N_("The leader transfers leadership to another server. To cancel a pending "
                   "transfer, specify the leader itself"),
    { { "to", QUO_TYPE_NODE } },
    .label = N_("transfer leadership to {to}")
  },
  [COMMAND_ADD_LEARNER] = {
    "add-learner", N_("The leader adds a server as a non-voting learner, or demotes a voter to "
                      "learner"),
    { { "server", QUO_TYPE_NODE } },
    .label = N_("add learner {server}")
  },
  [COMMAND_ADD_MEMBER] = {
    "add-member", N_("The leader adds a voting server by a single-server change"),
    { { "server", QUO_TYPE_NODE } },
    .label = N_("add member {server}")
  },
  [COMMAND_REMOVE_MEMBER] = {
    "remove-member", N_("The leader removes a server by a single-server change"),
    { { "server", QUO_TYPE_NODE } },
    .label = N_("remove member {server}")
  },
  [COMMAND_CHANGE_MEMBERS] = {
    "change-members", N_("The leader uses joint consensus to change to any set of voting "
                         "servers, given as a space-separated list"),
    { { "members", QUO_TYPE_NAME } },
    .label = N_("change members to {members}")
  },
  { NULL }
};

static const QuoOptionSpec options[] = {
  { "election-timeout", N_("How long a server waits to hear from a leader before it starts an "
                           "election. Each timeout is chosen at random from this range"),
    QUO_OPTION_RANGE, G_STRUCT_OFFSET (QuoRaftOptions, election_timeout),
    "150ms..300ms", 1e-6, 86400 },
  { "heartbeat-interval", N_("Time between a leader's heartbeats"),
    QUO_OPTION_DURATION, G_STRUCT_OFFSET (QuoRaftOptions, heartbeat_interval),
    "50ms", 1e-6, 86400 },
  { "no-op", N_("A leader appends a no-op entry at the start of its term"),
    QUO_OPTION_BOOL, G_STRUCT_OFFSET (QuoRaftOptions, has_no_op), "true" },
  { "back-up", N_("How a leader backtracks after a log mismatch. With “decrement”, the leader goes "
                  "back one entry at a time. With “hint”, it uses the follower's conflict hint to "
                  "skip entries"),
    QUO_OPTION_ENUM, G_STRUCT_OFFSET (QuoRaftOptions, back_up), "decrement", 0, 0,
    back_up_names },
  { "batch", N_("Maximum number of entries per message"),
    QUO_OPTION_INT, G_STRUCT_OFFSET (QuoRaftOptions, batch), "64", 1, 65536 },
  { "pipelining", N_("Send further entries without waiting for earlier ones to be acknowledged"),
    QUO_OPTION_BOOL, G_STRUCT_OFFSET (QuoRaftOptions, is_pipelined), "true" },
  { "in-flight", N_("Maximum number of unacknowledged AppendEntries messages per follower when "
                    "pipelining"),
    QUO_OPTION_INT, G_STRUCT_OFFSET (QuoRaftOptions, in_flight), "256", 1, 65536,
    .needs = "pipelining=true" },
  { "pre-vote", N_("Start an election only after a majority has granted a pre-vote"),
    QUO_OPTION_BOOL, G_STRUCT_OFFSET (QuoRaftOptions, has_pre_vote), "false" },
  { "check-quorum", N_("A leader steps down if it loses contact with a majority. In addition, a "
                       "server does not grant votes if it has recently heard from a leader"),
    QUO_OPTION_BOOL, G_STRUCT_OFFSET (QuoRaftOptions, has_check_quorum), "false" },
  { "reads", N_("How reads are served. “log” commits each read as a log entry. “read-index” "
                "confirms leadership with a round of heartbeats. “lease” relies on a leader lease, "
                "which is safe with “check-quorum”. “local” reads any server's state, which may be "
                "stale but is monotonic on each server"),
    QUO_OPTION_ENUM, G_STRUCT_OFFSET (QuoRaftOptions, reads), "log", 0, 0,
    reads_names },
  { "lease-drift", N_("Maximum clock drift between servers, as a fraction"),
    QUO_OPTION_NUMBER, G_STRUCT_OFFSET (QuoRaftOptions, lease_drift), "0.01", 0,
    10,
    .needs = "reads=lease" },
  { "sessions", N_("Use client sessions so that a retried operation is applied only once"),
    QUO_OPTION_BOOL, G_STRUCT_OFFSET (QuoRaftOptions, has_sessions), "true" },
  { "members", N_("Space-separated list of the initial voting servers; other servers may join "
                  "later (default: all servers)"),
    QUO_OPTION_NAME, G_STRUCT_OFFSET (QuoRaftOptions, members), "" },
  { "snapshot-entries", N_("Number of applied entries after which the log is compacted; 0 "
                           "disables snapshots"),
    QUO_OPTION_INT, G_STRUCT_OFFSET (QuoRaftOptions, snapshot_entries), "0", 0,
    1000000 },
  { "flush-interval", N_("Interval between flushes of the log to disk. If this is 0, each entry is "
                         "flushed before it is acknowledged. Otherwise, a crash can lose "
                         "acknowledged entries"),
    QUO_OPTION_DURATION, G_STRUCT_OFFSET (QuoRaftOptions, flush_interval), "0s", 0, 86400 },
  { NULL }
};

static const QuoFaultSpec faults[] = {
  [FAULT_FORGET_VOTE] = {
    "forget-vote", N_("A vote is sent before it is persisted, so the server can vote again after "
                      "a crash")
  },
  [FAULT_COUNT_DUPLICATE_VOTE] = {
    "count-duplicate-vote", N_("A candidate counts a duplicated vote twice")
  },
  [FAULT_VOTE_FOR_SHORT_LOG] = {
    "vote-for-short-log", N_("A voter does not compare the candidate's log with "
                             "its own")
  },
  [FAULT_ACK_BEFORE_SYNC] = {
    "ack-before-sync", N_("A follower acknowledges entries that are not on disk yet")
  },
  [FAULT_TRUNCATE_WITHOUT_CONFLICT] = {
    "truncate-without-conflict", N_("A follower truncates its log on every AppendEntries, even "
                                    "without a conflict, so a delayed message removes newer "
                                    "entries")
  },
  [FAULT_ACCEPT_STALE_LEADER] = {
    "accept-stale-leader", N_("A follower does not check the term of AppendEntries, so a deposed "
                              "leader overwrites newer entries")
  },
  [FAULT_COMMIT_EARLIER_TERM] = {
    "commit-earlier-term", N_("A leader commits an entry from an earlier term by counting "
                              "replicas (figure 8 of the Raft paper)")
  },
  [FAULT_CHANGE_BEFORE_OWN_ENTRY] = {
    "change-before-own-entry", N_("A leader changes the membership before committing an entry in "
                                  "its own term (the bug reported in 2015)")
  },
  [FAULT_FORGET_CONFIG_ON_TRUNCATE] = {
    "forget-config-on-truncate", N_("A server keeps using a configuration whose log entry has "
                                    "been truncated")
  },
  [FAULT_COUNT_LEARNERS] = {
    "count-learners", N_("Non-voting learners count towards the majority that commits an entry")
  },
  [FAULT_CHANGE_WITHOUT_JOINT] = {
    "change-without-joint", N_("Several members change at once without joint consensus")
  },
  [FAULT_SNAPSHOT_KEEPS_CONFLICT] = {
    "snapshot-keeps-conflicting-log", N_("A server installs a snapshot that conflicts with its "
                                         "log, but keeps the log entries after the snapshot")
  },
  [FAULT_INSTALL_OLD_SNAPSHOT] = {
    "install-old-snapshot", N_("A delayed snapshot is installed and rolls back entries that were "
                               "already applied")
  },
  [FAULT_SNAPSHOT_WITHOUT_SESSIONS] = {
    "snapshot-without-sessions", N_("Client sessions are not restored from the snapshot, so a "
                                    "retried operation is applied again")
  },
  [FAULT_READ_WITHOUT_ROUND] = {
    "read-without-round", N_("A leader serves reads without confirming its leadership with a "
                             "majority"),
    .needs = "reads=read-index|lease"
  },
  [FAULT_READ_BEFORE_OWN_ENTRY] = {
    "read-before-own-entry", N_("A leader serves reads before committing an entry in its own "
                                "term, so its commit index may be stale"),
    .needs = "reads=read-index|lease"
  },
  [FAULT_LONG_LEASE] = {
    "long-lease", N_("The leader's lease is too long: it lasts for the maximum election timeout "
                     "after the heartbeat responses arrive. A new leader can be elected before the "
                     "lease expires"),
    .needs = "reads=lease"
  },
  [FAULT_LEASE_OUTLIVES_TRANSFER] = {
    "lease-outlives-transfer", N_("A leader resumes lease reads after aborting a leadership "
                                  "transfer, although it has already sent TimeoutNow"),
    .needs = "reads=lease"
  },
  [FAULT_SKIP_PREVIOUS_TERM] = {
    "skip-previous-term", N_("A follower does not check the term of the entry before the new "
                             "ones, so it appends to a log that differs from the leader's")
  },
  [FAULT_COMMIT_UNVERIFIED] = {
    "commit-unverified", N_("A follower adopts the leader's commit index beyond the last entry of "
                            "the message, so it commits entries that the leader does not have")
  },
  [FAULT_VOTE_TWICE] = {
    "vote-twice",
    N_("A server votes for several candidates in one term")
  },
  [FAULT_COUNT_OLD_VOTE] = {
    "count-old-vote",
    N_("A candidate counts a vote from an earlier term")
  },
  [FAULT_LEAD_WITHOUT_MAJORITY] = {
    "lead-without-majority",
    N_("A candidate becomes leader without the votes of a majority")
  },
  [FAULT_COMMIT_WITHOUT_MAJORITY] = {
    "commit-without-majority",
    N_("A leader commits an entry as soon as its own copy is stored")
  },
  [FAULT_NO_STEP_DOWN] = {
    "no-step-down",
    N_("A leader that sees a higher term adopts it, but remains leader")
  },
  [FAULT_RESTART_TIMER_ON_REFUSAL] = {
    "restart-timer-on-refusal",
    N_("A server restarts its election timer even when it refuses its vote")
  },
  { NULL }
};

static const QuoInvariantSpec invariants[] = {
  [INVARIANT_ELECTION_SAFETY] = {
    "election-safety", N_("At most one leader is elected in each term"), "Figure 3"
  },
  [INVARIANT_LEADER_APPEND_ONLY] = {
    "leader-append-only", N_("A leader only appends to its log"), "Figure 3"
  },
  [INVARIANT_LOG_MATCHING] = {
    "log-matching", N_("If two logs have an entry with the same index and term, they "
                       "are identical up to that entry"), "Figure 3"
  },
  [INVARIANT_LEADER_COMPLETENESS] = {
    "leader-completeness", N_("A committed entry is in the log of every leader of a "
                              "later term"), "Figure 3"
  },
  [INVARIANT_STATE_MACHINE_SAFETY] = {
    "state-machine-safety", N_("No two servers apply different entries at the same "
                               "index"), "Figure 3"
  },
  [INVARIANT_ONE_VOTE] = {
    "one-vote", N_("A server votes at most once in a term"), "Section 5.2"
  },
  [INVARIANT_TERM_FORWARD] = {
    "term-forward", N_("A server's term never decreases"), "Figure 2"
  },
  [INVARIANT_COMMIT_FORWARD] = {
    "commit-forward", N_("A server's commit index never decreases while the server is running"),
    "Figure 2"
  },
  [INVARIANT_ACKNOWLEDGED_KEPT] = {
    "acknowledged-kept", N_("Within a term, a server never loses entries that it has "
                            "acknowledged, even if it crashes"), "Figure 2"
  },
  [INVARIANT_SAME_STATE] = {
    "same-state", N_("Servers that have applied the same entries have the same state "
                     "(checked only if snapshots are enabled)"), "Section 7",
    .needs = "snapshot-entries!=0"
  },
  [INVARIANT_READ_LATEST] = {
    "read-latest", N_("A read reflects every entry that was committed before the read reached the "
                      "leader. Local reads are exempt"),
    "Section 6.4 of the dissertation",
    .needs = "reads!=local"
  },
  { NULL }
};

static const QuoCapSpec caps[] = {
  /* Limit "value-bytes": Bytes of a key, a value or a list built by appends */
  [CAP_VALUE]
    = { "value-bytes", VALUE_MAX,
        N_("an operation failed") },
  { NULL },
};

static const QuoMeasureSpec measures[] = {
  [MEASURE_LEADER_REPLACEMENT] = {
    "leader-replacement", "ns", N_("Time from a leader's crash until every live server has heard "
                                   "from a new leader")
  },
  [MEASURE_ELECTIONS] = { "elections", "1", N_("Number of elections started") },
  [MEASURE_LEADER_CHANGES] = {
    "leader-changes", "1", N_("Number of leader changes after the first election")
  },
  [MEASURE_TURNOVER] = {
    "turnover", "1", N_("Number of times that a server gained or lost leadership")
  },
  [MEASURE_TERMS_WITHOUT_LEADER] = {
    "terms-without-leader", "1", N_("Terms whose election produced no leader, because of a split "
                                    "vote or an unreachable majority")
  },
  [MEASURE_COMMIT_LATENCY] = {
    "commit-latency", "ns", N_("Time between the leader appending an entry and committing it")
  },
  [MEASURE_REJECTIONS] = {
    "rejections", "1", N_("AppendEntries requests rejected because of a log mismatch")
  },
  [MEASURE_REPLACED] = {
    "replaced-entries", "1", N_("Entries truncated because they conflicted with the leader's log")
  },
  [MEASURE_CONFIGURATIONS] = {
    "configurations", "1", N_("Number of times that a server adopted a configuration")
  },
  [MEASURE_SNAPSHOTS] = { "snapshots", "1", N_("Number of log compactions") },
  [MEASURE_INSTALLED] = {
    "installed-snapshots", "1", N_("Snapshots that servers received from a leader and installed")
  },
  { NULL }
};

static const QuoCardSpec card = {
  .trimmed = "snapshot-index",
  .vote = "voted-for",
  .opaque = 1 << MESSAGE_INSTALL_SNAPSHOT,
  .tally_roles = 1 << ROLE_CANDIDATE | 1 << ROLE_LEADER,
};

static const QuoDefaultSpec defaults[] = {
  { "options.flush-interval", "60s", QUO_WHEN_CRASH, "flush-interval=0s",
    N_ ("a crash loses nothing on disk") },
  { "skew", NULL, QUO_WHEN_TRUE_CLOCKS, "reads=lease", N_ ("clocks agree") },
  { NULL },
};

static const QuoGuideSpec guide[] = {
  { "reads", "log", N_ ("Each read is committed as a log entry") },
  { "reads", "read-index",
    N_ ("The leader confirms its leadership with a majority before each read") },
  { "reads", "lease", N_ ("The leader answers during its lease, which is safe with check quorum") },
  { "reads", "local",
    N_ ("Any server answers, so reads may be stale. Clients follow redirects to the leader "
        "unless “Reads from” is set") },
  { "check-quorum", "true", N_ ("A leader steps down if it loses contact with a majority") },
  { "check-quorum", "false",
    N_ ("A partitioned leader keeps its role until it sees a later term") },
  { "sessions", "true", N_ ("A retried operation is applied only once") },
  { "sessions", "false", N_ ("A retried operation may be applied twice") },
  { "flush-interval", "0s", N_ ("Each entry is on disk before it is acknowledged") },
  { NULL },
};

static const QuoMainOption main_options[] = {
  { "election-timeout", N_("Election timeout") },
  { "heartbeat-interval", N_("Heartbeat") },
  { "reads", N_("Reads") },
  { NULL },
};

static const QuoSemantics semantics = {
  .epochs = NC_ ("name", "terms"),
  .data = &(const QuoDataSemantics){ .is_quorum = quo_raft_nodes_are_quorum },
  .work = &(const QuoWorkSemantics){ .repair_fields = 1 << FIELD_NEXT_INDEX },
  .algorithm = &quo_raft_algorithm,
  .about = QUO_ABOUT_LEADER | QUO_ABOUT_REPLICAS,
  .defaults = defaults,
  .guide = guide,
  .runs_on_servers = TRUE,
  .timeout = "election-timeout",
  .n_timeouts = 3,
  .timer_triggers = { "election timeout", "timeout, new election" },
  .deadline = QUO_DEADLINE_ELECTION,
  .tested_by = {
    [INVARIANT_LEADER_APPEND_ONLY] = QUO_TESTED_BY_UPDATE,
    [INVARIANT_LOG_MATCHING] = QUO_TESTED_BY_UPDATE,
    [INVARIANT_LEADER_COMPLETENESS] = QUO_TESTED_BY_UPDATE,
    [INVARIANT_STATE_MACHINE_SAFETY] = QUO_TESTED_BY_UPDATE,
    [INVARIANT_COMMIT_FORWARD] = QUO_TESTED_BY_UPDATE,
    [INVARIANT_ACKNOWLEDGED_KEPT] = QUO_TESTED_BY_UPDATE,
    [INVARIANT_SAME_STATE] = QUO_TESTED_BY_UPDATE,
    [INVARIANT_READ_LATEST] = QUO_TESTED_BY_READ,
  },
  .remedies = quo_raft_remedies,
  .commentary = &quo_raft_commentary,
  .main_options = main_options,
  .section = QUO_SECTION_RAFT,
  .icon = QUO_TOPIC_LEADER,
};

const QuoProtocol quo_raft = {
  .declaration = {
    .id = "raft",
    .title = N_("Raft"),
    .summary = N_("An elected leader replicates a log, and commits an entry once a majority has "
                  "stored it"),
    .family = "strong",
    .semantics = &semantics,
    .n_nodes_max = 2000,
    .sources = sources,
    .survives = QUO_FAILURES_ALL_BUT_DISK,
    .ops = QUO_TAKES (QUO_OP_READ) | QUO_TAKES (QUO_OP_WRITE)
           | QUO_TAKES (QUO_OP_CAS) | QUO_TAKES (QUO_OP_APPEND),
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
    .options_size = sizeof (QuoRaftOptions),
    .faults = faults,
    .invariants = invariants,
    .caps = caps,
    .measures = measures,
    .replicas = replicas,
  },
  .behaviour = {
    .state_size = sizeof (QuoRaft),
    .ghost_size = sizeof (QuoRaftGhost),
    .kept_tables = 1 << FIELD_STORE,
    .read_initial = quo_raft_read_initial,
    .start = quo_raft_handle_start,
    .restart = quo_raft_handle_restart,
    .receive = quo_raft_handle_receive,
    .timeout = quo_raft_handle_timeout,
    .request = quo_raft_request,
    .synced = quo_raft_handle_synced,
    .command = quo_raft_handle_command,
    .clear = quo_raft_clear,
    .size = quo_raft_state_bytes,
    .check = quo_raft_check,
    .finish = quo_raft_finish,
    .clear_ghost = quo_raft_clear_ghost,
    .ghost_bytes = quo_raft_ghost_bytes,
  },
};
