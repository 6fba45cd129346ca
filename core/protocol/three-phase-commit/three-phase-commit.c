/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* This file declares three-phase commit and starts its nodes. */

#include "base/gettext.h"
#include "protocol/three-phase-commit/three-phase-private.h"
#include "contract/card-spec.h"
#include "contract/initial-disk.h"
#include "contract/label.h"
#include "contract/data-meaning.h"
#include "contract/work-meaning.h"

static const char * const sources[] = {
  "D. Skeen, Nonblocking Commit Protocols, SIGMOD 1981",
  "P. Bernstein, V. Hadzilacos, N. Goodman, Concurrency Control and Recovery in "
  "Database Systems, 1987, section 7.5",
  NULL,
};

static const char * const role_names[] = {
  [ROLE_INITIAL] = "initial",
  [ROLE_WAIT] = "wait",
  [ROLE_PRECOMMIT] = "precommit",
  [ROLE_COMMITTED] = "committed",
  [ROLE_ABORTED] = "aborted",
  [ROLE_BACKUP] = "backup",
  [ROLE_RECOVERING] = "recovering",
  NULL
};

static const QuoRoleSpec roles[] = {
  [ROLE_INITIAL]
    = { "initial", N_("State q: the node has not voted and may still abort unilaterally"),
        QUO_TONE_NEUTRAL, FALSE },
  [ROLE_WAIT]
    = { "wait", N_("State w: the node has requested votes or has voted YES"),
        QUO_TONE_WARN, FALSE },
  [ROLE_PRECOMMIT]
    = { "precommit", N_("State p: the node knows that all participants have voted YES"),
        QUO_TONE_INFO, FALSE },
  [ROLE_COMMITTED]
    = { "committed", N_("State c: the node has committed the latest transaction"),
        QUO_TONE_GOOD, FALSE, .meaning = QUO_MEANS_COMMITTED },
  [ROLE_ABORTED]
    = { "aborted", N_("State a: the node has aborted the latest transaction"),
        QUO_TONE_BAD, FALSE, .meaning = QUO_MEANS_ABORTED },
  [ROLE_BACKUP]
    = { "backup", N_("Backup coordinator: collects the participants' states and decides the "
                     "outcome"),
        QUO_TONE_INFO, TRUE, .meaning = QUO_MEANS_CANDIDATE },
  [ROLE_RECOVERING]
    = { "recovering", N_("The node has restarted and is requesting the outcome. It does not take "
                         "part in the termination protocol"),
        QUO_TONE_WARN, FALSE, .meaning = QUO_MEANS_IN_DOUBT },
  { NULL },
};

enum { MACHINE_COORDINATOR, MACHINE_PARTICIPANT };

static const QuoMachineSpec machines[] = {
  [MACHINE_COORDINATOR] = {
    N_("coordinator"),
    1 << ROLE_INITIAL | 1 << ROLE_WAIT | 1 << ROLE_PRECOMMIT | 1 << ROLE_COMMITTED
    | 1 << ROLE_ABORTED | 1 << ROLE_RECOVERING,
    ROLE_INITIAL
  },
  [MACHINE_PARTICIPANT] = {
    N_("participant"),
    1 << ROLE_INITIAL | 1 << ROLE_WAIT | 1 << ROLE_PRECOMMIT | 1 << ROLE_COMMITTED
    | 1 << ROLE_ABORTED | 1 << ROLE_BACKUP | 1 << ROLE_RECOVERING,
    ROLE_INITIAL
  },
  { NULL },
};

static guint
machine_of (gconstpointer options, guint node, guint n_nodes)
{
  return node == quo_commit_coordinator_of (options, n_nodes) ? MACHINE_COORDINATOR
                                                              : MACHINE_PARTICIPANT;
}

static const QuoTransitionSpec transitions[] = {
  { N_("begin"), ROLE_INITIAL, ROLE_WAIT, .machines = 1 << MACHINE_COORDINATOR },
  { N_("vote YES"), ROLE_INITIAL, ROLE_WAIT, .machines = 1 << MACHINE_PARTICIPANT },
  { N_("vote NO"), ROLE_INITIAL, ROLE_ABORTED },
  { N_("all YES"), ROLE_WAIT, ROLE_PRECOMMIT, .machines = 1 << MACHINE_COORDINATOR },
  { N_("PRE-COMMIT"), ROLE_WAIT, ROLE_PRECOMMIT, .machines = 1 << MACHINE_PARTICIPANT },
  /* Translators: a state transition. The node receives a NO vote or times out. */
  { N_("NO vote or timeout"), ROLE_WAIT, ROLE_ABORTED, .machines = 1 << MACHINE_COORDINATOR },
  { N_("ABORT"), ROLE_WAIT, ROLE_ABORTED, .machines = 1 << MACHINE_PARTICIPANT },
  /* Translators: a state transition. All participants have acknowledged PRE-COMMIT. */
  { N_("all ACK"), ROLE_PRECOMMIT, ROLE_COMMITTED, .machines = 1 << MACHINE_COORDINATOR },
  { N_("timeout"), ROLE_PRECOMMIT, ROLE_COMMITTED, .machines = 1 << MACHINE_COORDINATOR },
  { N_("COMMIT"), ROLE_PRECOMMIT, ROLE_COMMITTED, .machines = 1 << MACHINE_PARTICIPANT },
  { N_("ABORT"), ROLE_PRECOMMIT, ROLE_ABORTED },
  { N_("COMMIT"), ROLE_WAIT, ROLE_COMMITTED },
  { N_("elected"), ROLE_WAIT, ROLE_BACKUP },
  { N_("elected"), ROLE_PRECOMMIT, ROLE_BACKUP },
  /* Translators: a state transition. The backup coordinator finds a participant in the precommit
   * state. */
  { N_("precommit state found"), ROLE_BACKUP, ROLE_COMMITTED },
  /* Translators: a state transition. The backup coordinator finds all participants in the wait
   * state. */
  { N_("all waiting"), ROLE_BACKUP, ROLE_ABORTED },
  { N_("other node elected"), ROLE_BACKUP, ROLE_WAIT },
  { N_("other node elected"), ROLE_BACKUP, ROLE_PRECOMMIT },
  { N_("DECISION"), ROLE_RECOVERING, ROLE_COMMITTED },
  { N_("DECISION"), ROLE_RECOVERING, ROLE_ABORTED },
  { N_("next transaction"), ROLE_COMMITTED, ROLE_INITIAL },
  { N_("next transaction"), ROLE_ABORTED, ROLE_INITIAL },
  { N_("next transaction"), ROLE_WAIT, ROLE_INITIAL },
  { N_("next transaction"), ROLE_PRECOMMIT, ROLE_INITIAL },
  { N_("next transaction"), ROLE_BACKUP, ROLE_INITIAL },
  { N_("next transaction"), ROLE_RECOVERING, ROLE_INITIAL },
  { NULL },
};

static const char * const record_names[] = {
  "prepared", "precommit", "commit", "abort", "end", NULL,
};

static const char * const phase_names[] = {
  "voting", "wait", "precommitting", "precommit", "committed", "aborted", NULL,
};

static const char * const report_names[] = {
  "wait", "precommit", "was away in wait", "was away in precommit", NULL,
};
static const char * const state_labels[] = {
  N_("waiting"),
  N_("precommitted"),
  N_("restarted while waiting"),
  N_("restarted after precommit"),
};
G_STATIC_ASSERT (G_N_ELEMENTS (state_labels) == G_N_ELEMENTS (report_names) - 1);

static const char * const outcome_names[] = { "abort", "commit", NULL };

static const QuoFieldSpec fields[] = {
  [FIELD_ROLE]
    = { "role", N_("State of the latest transaction"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_ROLE, { NULL },
        { { "role", QUO_TYPE_ENUM, role_names } }, ROLE_INITIAL },
  [FIELD_TRANSACTION]
    = { "transaction", N_("The latest transaction"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN, { NULL },
        { { "transaction", QUO_TYPE_INT } }, 0 },
  [FIELD_DEADLINE]
    = { "deadline", N_("Time at which the node's next timer expires"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_DEADLINE, { NULL },
        { { "deadline", QUO_TYPE_TIME } }, QUO_TIME_NEVER },
  [FIELD_ATTEMPT]
    = { "attempt", N_("Current coordinator of the latest transaction: 0 is the original "
                      "coordinator, 1 is the first participant, and so on"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN, { NULL },
        { { "attempt", QUO_TYPE_INT } }, 0 },
  [FIELD_TRANSACTIONS]
    = { "transactions", N_("States of the most recent transactions"),
        QUO_SHAPE_MAP, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN,
        { "transaction", QUO_TYPE_INT },
        { { "phase", QUO_TYPE_ENUM, phase_names },
          { "attempt", QUO_TYPE_INT },
          { "answers", QUO_TYPE_INT } } },
  [FIELD_LOG]
    = { "log", N_("The write-ahead log. A coordinator's log also records the client that "
                  "requested each transaction"),
        QUO_SHAPE_LOG, QUO_STORAGE_DURABLE, QUO_USE_LOG,
        { "index", QUO_TYPE_INT },
        { { "record", QUO_TYPE_ENUM, record_names },
          { "transaction", QUO_TYPE_INT },
          { "client", QUO_TYPE_NODE },
          { "serial", QUO_TYPE_INT } } },
  [FIELD_STORE]
    = { "store", N_("Values written by committed transactions"),
        QUO_SHAPE_MAP, QUO_STORAGE_DURABLE, QUO_USE_STORE,
        { "key", QUO_TYPE_NAME }, { { "value", QUO_TYPE_NAME } } },
  [FIELD_LOCKS]
    = { "locks", N_("Keys locked by undecided transactions"),
        QUO_SHAPE_MAP, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN,
        { "key", QUO_TYPE_NAME }, { { "transaction", QUO_TYPE_INT } } },
  [FIELD_INTENTS]
    = { "intents", N_("Pending writes of undecided transactions"),
        QUO_SHAPE_MAP, QUO_STORAGE_DURABLE, QUO_USE_PLAIN,
        { "transaction", QUO_TYPE_INT },
        { { "key", QUO_TYPE_NAME }, { "value", QUO_TYPE_NAME } } },
  [FIELD_RESERVED]
    = { "reserved", N_("Highest transaction number that the coordinator has reserved"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_DURABLE, QUO_USE_PLAIN, { NULL },
        { { "reserved", QUO_TYPE_INT } }, 100 },
  { NULL },
};

#define ATTEMPT_FIELDS \
  { QUO_MEMBER (Attempt, transaction, "transaction", QUO_TYPE_INT), \
    QUO_MEMBER (Attempt, attempt, "attempt", QUO_TYPE_INT) }

static const QuoMessageSpec messages[] = {
  [MESSAGE_PREPARE]
    = { "PREPARE", "PREPARE (T{transaction}: {key} = {value})",
        N_("The coordinator requests a vote on a write"),
        FALSE, NULL,
        { QUO_MEMBER (QuoCommitWrite, transaction, "transaction", QUO_TYPE_INT),
          QUO_MEMBER (QuoCommitWrite, key, "key", QUO_TYPE_NAME),
          QUO_MEMBER (QuoCommitWrite, value, "value", QUO_TYPE_NAME) },
        .cases = QUO_CASES (
          { "key=", "PREPARE (T{transaction})" },
          { "value=", "PREPARE (T{transaction})" }) },
  [MESSAGE_YES]
    = { "YES", "vote YES (T{transaction})", N_("The participant can commit"),
        TRUE, NULL,
        { QUO_MEMBER (QuoCommitAbout, transaction, "transaction", QUO_TYPE_INT) } },
  [MESSAGE_NO]
    = { "NO", "vote NO (T{transaction})", N_("The participant has aborted"),
        TRUE, NULL,
        { QUO_MEMBER (QuoCommitAbout, transaction, "transaction", QUO_TYPE_INT) },
        .is_refusal = TRUE },
  [MESSAGE_PRECOMMIT]
    = { "PRE-COMMIT", "PRE-COMMIT (T{transaction})",
        N_("Announces that all participants have voted YES. The transaction will commit unless "
           "every node in the precommit state fails"),
        FALSE, NULL,
        ATTEMPT_FIELDS },
  [MESSAGE_ACK]
    = { "ACK", "ack (T{transaction})",
        N_("The participant has persisted its precommit record"), TRUE, NULL,
        ATTEMPT_FIELDS },
  [MESSAGE_COMMIT]
    = { "COMMIT", "COMMIT (T{transaction})", N_("The decision: commit"), FALSE, NULL,
        ATTEMPT_FIELDS },
  [MESSAGE_ABORT]
    = { "ABORT", "ABORT (T{transaction})", N_("The decision: abort"), FALSE, NULL,
        ATTEMPT_FIELDS },
  [MESSAGE_DONE]
    = { "DONE", "done (T{transaction})",
        N_("Final acknowledgement: the participant has persisted the decision"),
        TRUE, NULL,
        { QUO_MEMBER (QuoCommitAbout, transaction, "transaction", QUO_TYPE_INT) } },
  [MESSAGE_ELECTED]
    = { "ELECTED", "ELECTED (backup coordinator of T{transaction})",
        N_("Elects the receiver as backup coordinator because the previous coordinator "
           "is unresponsive"), FALSE, NULL,
        ATTEMPT_FIELDS },
  [MESSAGE_STATE_REQUEST]
    = { "STATE-REQUEST", "state request (T{transaction})",
        N_("The backup coordinator requests the participants' states"), FALSE, NULL,
        ATTEMPT_FIELDS },
  [MESSAGE_STATE]
    = { "STATE", "state (T{transaction}: {state})",
        N_("Reports the sender's transaction state and whether the sender has restarted"),
        TRUE, NULL,
        { QUO_MEMBER (State, transaction, "transaction", QUO_TYPE_INT),
          QUO_MEMBER (State, attempt, "attempt", QUO_TYPE_INT),
          QUO_MEMBER (State, state, "state", QUO_TYPE_ENUM, report_names,
                      .labels = state_labels) } },
  [MESSAGE_DECISION_REQUEST]
    = { "DECISION-REQUEST", "decision request (T{transaction})",
        N_("A restarted node requests the outcome of a transaction"),
        FALSE, NULL,
        { QUO_MEMBER (QuoCommitAbout, transaction, "transaction", QUO_TYPE_INT) },
        .routine = QUO_ROUTINE_ALWAYS, .rounds = N_("queries") },
  [MESSAGE_DECISION]
    = { "DECISION", "decision ({outcome} T{transaction})",
        N_("Returns the outcome of a transaction to the requesting node"), TRUE, NULL,
        { QUO_MEMBER (Decision, transaction, "transaction", QUO_TYPE_INT),
          QUO_MEMBER (Decision, outcome, "outcome", QUO_TYPE_ENUM, outcome_names) },
        .routine = QUO_ROUTINE_ANSWER },
  { NULL },
};

static const QuoTimerSpec timers[] = {
  [TIMER_ANSWERS]
    = { "answers", N_("The coordinator times out and assumes that the unresponsive participants "
                      "are down"), TRUE },
  [TIMER_SILENCE]
    = { "silence", N_("The current coordinator is unresponsive, so the next node is "
                      "elected"), TRUE },
  [TIMER_ASK]
    = { "ask", N_("A restarted node requests the outcome again") },
  [TIMER_RESEND]
    = { "resend", N_("The decision is retransmitted because DONE has not arrived"), TRUE },
  { NULL },
};

static const QuoWriteSpec writes[] = {
  [WRITE_PREPARED]
    = { "prepared", N_("The vote, persisted before YES is sent"), TRUE },
  [WRITE_PRECOMMIT]
    = { "precommit", N_("The precommit record, persisted before PRE-COMMIT or ACK is sent"),
        TRUE },
  [WRITE_COMMIT]
    = { "commit", N_("The decision to commit"), TRUE },
  [WRITE_ABORT]
    = { "abort", N_("The decision to abort"), TRUE },
  [WRITE_END]
    = { "end", N_("End record: all participants have sent DONE, so the transaction can "
                  "be forgotten"), FALSE },
  [WRITE_RESERVE]
    = { "reserve", N_("Reservation of a block of transaction numbers"), TRUE },
  { NULL },
};

static const QuoNoteSpec notes[] = {
  [NOTE_BEGIN]
    = { "begin", N_("begins T{transaction}: {key} = {value}"),
        N_("A transaction begins"), QUO_TONE_INFO, TRUE,
        { QUO_MEMBER (QuoCommitWrite, transaction, "transaction", QUO_TYPE_INT),
          QUO_MEMBER (QuoCommitWrite, key, "key", QUO_TYPE_NAME),
          QUO_MEMBER (QuoCommitWrite, value, "value", QUO_TYPE_NAME) },
        .meaning = QUO_MEANS_BEGUN },
  [NOTE_COMMIT]
    = { "commit", N_("commits T{transaction}"), N_("The node commits"),
        QUO_TONE_GOOD, TRUE, { { "transaction", QUO_TYPE_INT } }, .meaning = QUO_MEANS_COMMITTED },
  [NOTE_ABORT]
    = { "abort", N_("aborts T{transaction}"), N_("The node aborts"),
        QUO_TONE_BAD, TRUE, { { "transaction", QUO_TYPE_INT } }, .meaning = QUO_MEANS_ABORTED },
  [NOTE_REFUSE]
    = { "refuse", N_("votes to abort T{transaction}"), N_("The node votes to abort"),
        QUO_TONE_WARN, TRUE, { { "transaction", QUO_TYPE_INT } }, .meaning = QUO_MEANS_VETO },
  [NOTE_SILENCE]
    = { "silence", N_("finds {coordinator} unresponsive"),
        N_("The coordinator is presumed to have failed, and the next node takes over"),
        QUO_TONE_WARN, TRUE,
        { { "transaction", QUO_TYPE_INT }, { "coordinator", QUO_TYPE_NODE } },
        .meaning = QUO_MEANS_SUSPECTED },
  [NOTE_BACKUP]
    /* Translators: a diagram label. A node becomes the coordinator of a transaction, such as T1. */
    = { "backup", N_("takes over T{transaction}"),
        N_("The node is elected backup coordinator and runs the termination protocol"),
        QUO_TONE_INFO, TRUE, { { "transaction", QUO_TYPE_INT } }, .meaning = QUO_MEANS_CANDIDATE },
  [NOTE_RECOVER]
    = { "recover", N_("recovers T{transaction}"),
        N_("Recovery finds an unfinished transaction in the log"),
        QUO_TONE_INFO, TRUE, { { "transaction", QUO_TYPE_INT } } },
  [NOTE_END]
    /* Translators: a diagram label. The coordinator finishes and forgets a transaction, such as
     * T1. */
    = { "end", N_("ends T{transaction}"),
        N_("The coordinator forgets the transaction"),
        QUO_TONE_NEUTRAL, FALSE, { { "transaction", QUO_TYPE_INT } } },
  [NOTE_IGNORED]
    = { "ignored", N_("leaves new transactions to {coordinator}"),
        N_("A participant ignores a command to begin a transaction"),
        QUO_TONE_WARN, FALSE, { { "coordinator", QUO_TYPE_NODE } } },
  { NULL },
};

static const QuoCommandSpec commands[] = {
  [COMMAND_BEGIN]
    = { "begin", N_("The coordinator begins a transaction that writes a key"),
        { { "key", QUO_TYPE_NAME }, { "value", QUO_TYPE_NAME } },
        .label = N_("begin transaction: {key} = {value}"),
        .cases = QUO_CASES ({ "key=", N_("begin transaction") },
                            { "value=", N_("begin transaction on {key}") }) },
  [COMMAND_REFUSE]
    = { "refuse", N_("The node votes to abort the next transaction"),
        { { NULL } },
        .label = N_("refuse next transaction") },
  { NULL },
};

#define OFFSET(member) G_STRUCT_OFFSET (Quo3pcOptions, member)

static const QuoOptionSpec options[] = {
  { "coordinator", N_("The node that coordinates transactions (default: the first node)"),
    QUO_OPTION_NODE, OFFSET (commit.coordinator), "" },
  { "answer-timeout",
    N_("How long the current coordinator waits for votes, states and acknowledgements. The "
       "timeout must exceed one round trip plus one disk write"),
    QUO_OPTION_DURATION, OFFSET (answer_timeout), "200ms", 0.0001, 3600 },
  { "silence-timeout",
    N_("How long a participant waits before it presumes that the coordinator has failed. The "
       "timeout must exceed 2 × “answer-timeout” plus two disk writes"),
    QUO_OPTION_DURATION, OFFSET (silence_timeout), "600ms", 0.0001, 3600 },
  { "ask-interval",
    N_("Retry interval. It applies when a restarted node requests the outcome, and when a decision "
       "has not been acknowledged"),
    QUO_OPTION_DURATION, OFFSET (ask_interval), "500ms", 0.0001, 3600 },
  { "final-ack",
    N_("Participants acknowledge the decision with DONE, so that the coordinator can forget the "
       "transaction"),
    QUO_OPTION_BOOL, OFFSET (has_final_ack), "false" },
  { "no-voter", N_("A node that votes to abort every transaction"),
    QUO_OPTION_NODE, OFFSET (commit.no_voter), "" },
  { NULL },
};

static const QuoFaultSpec faults[] = {
  [FAULT_SKIP_PRECOMMIT]
    = { "skip-precommit",
        N_("The coordinator skips the precommit phase and commits as soon as all votes are YES. "
           "The participants still use the nonblocking termination protocol") },
  [FAULT_COMMIT_BEFORE_ACKS]
    = { "commit-before-acks",
        N_("The current coordinator commits without waiting for acknowledgements") },
  [FAULT_RECOVERED_ABORTS]
    = { "recovered-aborts",
        N_("A restarted node aborts the unfinished transactions in its log") },
  [FAULT_RECOVERED_TAKES_PART]
    = { "recovered-takes-part",
        N_("A restarted participant takes part in the termination protocol as if it had never "
           "crashed") },
  [FAULT_VOTE_BEFORE_SYNC]
    = { "vote-before-sync",
        N_("YES is sent before the PREPARED record is on disk, so a crash can lose the vote") },
  [FAULT_IGNORE_NO_VOTE]
    = { "ignore-no-vote",
        N_("The coordinator counts NO votes as YES votes") },
  { NULL },
};

static const QuoInvariantSpec invariants[] = {
  [QUO_COMMIT_INVARIANT_ATOMICITY]
    = { "atomicity",
        N_("No node commits a transaction that another node aborts"),
        "Bernstein et al. 1987, AC1" },
  [QUO_COMMIT_INVARIANT_UNANIMITY]
    = { "unanimity", N_("No node commits unless every participant voted YES"),
        "Bernstein et al. 1987, AC3" },
  [QUO_COMMIT_INVARIANT_STABILITY]
    = { "stability", N_("A node never changes its decision"),
        "Bernstein et al. 1987, AC2" },
  [QUO_COMMIT_INVARIANT_DURABLE_VOTE]
    = { "durable-vote", N_("A participant's YES vote survives a crash"),
        "Gray 1978, section 5.8.3.3" },
  [INVARIANT_NONBLOCKING]
    = { "nonblocking",
        N_("No node commits while another node is still in the wait state. Waiting nodes that have "
           "crashed are exempt, even after they restart"),
        "Skeen 1981, the fundamental nonblocking theorem" },
  { NULL },
};

static const QuoCapSpec caps[] = {
  QUO_COMMIT_CAPS,
  { NULL },
};

static const QuoMeasureSpec measures[] = {
  [QUO_COMMIT_MEASURE_BLOCKING_WINDOW]
    = { "blocking-window", "ns",
        N_("Time from a participant's YES vote until it learns the outcome. If it never learns the "
           "outcome, the time is measured to the end of the run") },
  [QUO_COMMIT_MEASURE_COMMIT_LATENCY]
    = { "commit-latency", "ns",
        N_("Time from the start of a transaction until the commit decision is durable") },
  [QUO_COMMIT_MEASURE_MESSAGES]
    = { "messages", "messages", N_("Total number of messages between nodes") },
  [QUO_COMMIT_MEASURE_FORCED_WRITES]
    = { "forced-writes", "writes",
        N_("Total number of forced log writes") },
  [QUO_COMMIT_MEASURE_COMMITTED]
    = { "committed", "transactions", N_("Transactions committed on at least one node") },
  [QUO_COMMIT_MEASURE_ABORTED]
    = { "aborted", "transactions", N_("Transactions aborted on at least one node") },
  [QUO_COMMIT_MEASURE_IN_DOUBT_AT_END]
    = { "in-doubt-at-end", "participants",
        N_("Participants that have voted YES and never learn the outcome") },
  { NULL },
};

static void
transaction_free (gpointer data)
{
  Quo3pcTransaction *self = data;

  g_free (self->heard.marks);
  g_free (self->owed.marks);
  g_free (self);
}

static const QuoCommitRules rules = {
  QUO_COMMIT_POSITIONS,
  .transaction_size = sizeof (Quo3pcTransaction),
  .free_transaction = transaction_free,
  .show = quo_3pc_show,
  .begin = quo_3pc_begin,
  .coordinator = quo_commit_coordinator,
  .coordinator_side = &quo_3pc_coordinator_side,
  .participant_side = &quo_3pc_participant_side,
};

/* A scenario may begin with records in a log: then the node takes them up as after
 * a crash. */
static void
start (QuoNode  *node,
       gpointer  state)
{
  quo_commit_site_init (state, &rules);
  if (quo_table_n_rows (quo_node_table (node, FIELD_LOG)) > 0)
    quo_3pc_recover (node, state);
}

static void
restart (QuoNode  *node,
         gpointer  state)
{
  quo_commit_site_init (state, &rules);
  quo_commit_tell (node, QUO_COMMIT_FACT_RECOVERED, 0);
  quo_3pc_recover (node, state);
}

static void
read_initial (QuoInitialDisk *disk)
{
  guint coordinator = quo_commit_coordinator_of (disk->config->options, disk->config->n_nodes);

  disk->is_replica = disk->node != coordinator;
  quo_commit_read_initial (disk, &rules, coordinator);
}

static const QuoCardSpec card = {
  .intents = "intents",
  .locks = "locks",
  .proposals = 1 << MESSAGE_PREPARE,
  .tally_roles = G_MAXUINT32,
  .lacks = { [MACHINE_COORDINATOR] = QUO_CARD_VALUE | QUO_CARD_PENDING,
             [MACHINE_PARTICIPANT] = QUO_CARD_TALLY },
};

static const QuoSemantics semantics = {
  .about = QUO_ABOUT_COMMIT,
  .data = &(const QuoDataSemantics) { .writes = 1 << COMMAND_BEGIN },
  .has_plain_coordinator = TRUE,
  .timeout = "silence-timeout",
  .n_timeouts = 3,
  .records = "log",
  .record_meanings = { [RECORD_PREPARED] = QUO_MEANS_IN_DOUBT,
                       [RECORD_COMMIT] = QUO_MEANS_COMMITTED,
                       [RECORD_ABORT] = QUO_MEANS_ABORTED },
  .timer_triggers = { "NO vote or timeout", "timeout" },
  .transaction = "transaction",
  .work = &(const QuoWorkSemantics) {
    .phases = "transactions", .role_of_phase = quo_3pc_role_of_phase,
  },
  .tested_by = {
    [QUO_COMMIT_INVARIANT_ATOMICITY] = QUO_TESTED_BY_UPDATE,
    [QUO_COMMIT_INVARIANT_UNANIMITY] = QUO_TESTED_BY_UPDATE,
    [QUO_COMMIT_INVARIANT_STABILITY] = QUO_TESTED_BY_UPDATE,
    [INVARIANT_NONBLOCKING] = QUO_TESTED_BY_UPDATE,
  },
  .remedies = quo_three_phase_commit_remedies,
  .commentary = &quo_three_phase_commit_commentary,
  .section = QUO_SECTION_ATOMIC_COMMIT,
  .icon = QUO_TOPIC_COMMIT,
};

const QuoProtocol quo_three_phase_commit = {
  .declaration = {
    .id = "three-phase-commit",
    .title = N_("Three-phase commit"),
    .summary = N_("Atomic commit protocol that does not block when the coordinator crashes. It "
                  "assumes that an unresponsive node has crashed, so it is unsafe under network "
                  "partitions"),
    .family = "strong",
    .semantics = &semantics,
    .sources = sources,
    /* A silent node must be down, so the network must not fail. A clock that jumps
     * ahead makes all nodes seem silent. */
    .survives = QUO_FAILURE_CRASH | QUO_FAILURE_DUPLICATE,
    .ops = QUO_TAKES (QUO_OP_READ) | QUO_TAKES (QUO_OP_WRITE)
           | QUO_TAKES (QUO_OP_TRANSACTION),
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
    .commands = commands,
    .options = options,
    .options_size = sizeof (Quo3pcOptions),
    .faults = faults,
    .invariants = invariants,
    .caps = caps,
    .measures = measures,
  },
  .behaviour = {
    .state_size = sizeof (Quo3pcState),
    .ghost_size = sizeof (QuoCommitGhost),
    .read_initial = read_initial,
    .start = start,
    .restart = restart,
    .receive = quo_commit_side_receive,
    .timeout = quo_commit_side_timeout,
    .request = quo_commit_side_request,
    .synced = quo_commit_side_synced,
    .command = quo_commit_command,
    .clear = quo_commit_site_clear,
    .size = quo_commit_site_size,
    .check = quo_3pc_check,
    .finish = quo_3pc_finish,
    .clear_ghost = quo_commit_watch_clear,
    .ghost_bytes = quo_commit_watch_bytes,
  },
};
