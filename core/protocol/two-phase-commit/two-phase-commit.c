/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* This file declares two-phase commit and starts its nodes. */

#include "base/gettext.h"
#include "protocol/two-phase-commit/two-phase-private.h"
#include "contract/card-spec.h"
#include "contract/initial-disk.h"
#include "contract/label.h"
#include "contract/data-meaning.h"
#include "contract/work-meaning.h"

static const char * const sources[] = {
  "J. Gray, Notes on Data Base Operating Systems, 1978, section 5.8.3.3",
  "C. Mohan, B. Lindsay, R. Obermarck, Transaction Management in the R* "
  "Distributed Database Management System, TODS 1986",
  "P. Bernstein, V. Hadzilacos, N. Goodman, Concurrency Control and Recovery in "
  "Database Systems, 1987, chapter 7",
  NULL,
};

static const QuoRoleSpec roles[] = {
  [ROLE_INIT]
    = { "init", N_("The coordinator has not begun a transaction yet"),
        QUO_TONE_NEUTRAL, TRUE },
  [ROLE_WAIT]
    = { "wait", N_("The coordinator is collecting votes or writing its decision to disk"),
        QUO_TONE_INFO, TRUE },
  [ROLE_WORKING]
    = { "working", N_("The participant may still abort unilaterally"),
        QUO_TONE_NEUTRAL, FALSE },
  [ROLE_PREPARED]
    = { "prepared", N_("The participant has voted YES and is in doubt"),
        QUO_TONE_WARN, FALSE, .meaning = QUO_MEANS_IN_DOUBT },
  [ROLE_COMMITTED]
    = { "committed", N_("The node has committed the latest transaction"),
        QUO_TONE_GOOD, FALSE, .meaning = QUO_MEANS_COMMITTED },
  [ROLE_ABORTED]
    = { "aborted", N_("The node has aborted the latest transaction"),
        QUO_TONE_BAD, FALSE, .meaning = QUO_MEANS_ABORTED },
  { NULL },
};

enum { MACHINE_COORDINATOR, MACHINE_PARTICIPANT };

static const QuoMachineSpec machines[] = {
  [MACHINE_COORDINATOR] = {
    N_("coordinator"),
    1 << ROLE_INIT | 1 << ROLE_WAIT | 1 << ROLE_COMMITTED | 1 << ROLE_ABORTED,
    ROLE_INIT
  },
  [MACHINE_PARTICIPANT] = {
    N_("participant"),
    1 << ROLE_WORKING | 1 << ROLE_PREPARED | 1 << ROLE_COMMITTED | 1 << ROLE_ABORTED,
    ROLE_WORKING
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
  { N_("begin"), ROLE_INIT, ROLE_WAIT },
  /* Translators: a state transition. All participants have voted YES. */
  { N_("all YES"), ROLE_WAIT, ROLE_COMMITTED },
  { N_("NO vote or timeout"), ROLE_WAIT, ROLE_ABORTED },
  { N_("next transaction"), ROLE_COMMITTED, ROLE_WAIT },
  { N_("next transaction"), ROLE_ABORTED, ROLE_WAIT },
  { N_("vote YES"), ROLE_WORKING, ROLE_PREPARED },
  { N_("vote NO"), ROLE_WORKING, ROLE_ABORTED },
  { N_("COMMIT"), ROLE_PREPARED, ROLE_COMMITTED },
  { N_("ABORT"), ROLE_PREPARED, ROLE_ABORTED },
  { N_("next transaction"), ROLE_COMMITTED, ROLE_WORKING },
  { N_("next transaction"), ROLE_ABORTED, ROLE_WORKING },
  { N_("next transaction"), ROLE_PREPARED, ROLE_WORKING },
  { NULL },
};

static const char * const record_names[] = {
  "collecting", "prepared", "commit", "abort", "end", NULL,
};

static const char * const role_names[] = {
  "init", "wait", "working", "prepared", "committed", "aborted", NULL,
};

static const QuoFieldSpec fields[] = {
  [FIELD_ROLE]
    = { "role", N_("The node's state in the latest transaction"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_ROLE, { NULL },
        { { "role", QUO_TYPE_ENUM, role_names } }, ROLE_WORKING },
  [FIELD_TRANSACTION]
    = { "transaction", N_("The latest transaction that the node has seen"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN, { NULL },
        { { "transaction", QUO_TYPE_INT } }, 0 },
  [FIELD_DEADLINE]
    = { "deadline", N_("Time of the node's next timeout, retransmission or decision request"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_DEADLINE, { NULL },
        { { "deadline", QUO_TYPE_TIME } }, QUO_TIME_NEVER },
  [FIELD_IN_DOUBT]
    = { "in-doubt", N_("Transactions that are prepared and not decided"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN, { NULL },
        { { "in-doubt", QUO_TYPE_INT } }, 0 },
  [FIELD_TRANSACTIONS]
    = { "transactions", N_("States of the most recent transactions"),
        QUO_SHAPE_MAP, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN,
        { "transaction", QUO_TYPE_INT },
        { { "phase", QUO_TYPE_ENUM, quo_2pc_phase_names },
          { "votes", QUO_TYPE_INT },
          { "acknowledged", QUO_TYPE_INT } } },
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
    = { "locks", N_("Keys locked by in-doubt transactions"),
        QUO_SHAPE_MAP, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN,
        { "key", QUO_TYPE_NAME }, { { "transaction", QUO_TYPE_INT } } },
  [FIELD_INTENTS]
    = { "intents", N_("Pending writes of in-doubt transactions"),
        QUO_SHAPE_MAP, QUO_STORAGE_DURABLE, QUO_USE_PLAIN,
        { "transaction", QUO_TYPE_INT },
        { { "key", QUO_TYPE_NAME }, { "value", QUO_TYPE_NAME } } },
  [FIELD_RESERVED]
    = { "reserved", N_("Highest transaction number that the coordinator has reserved"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_DURABLE, QUO_USE_PLAIN, { NULL },
        { { "reserved", QUO_TYPE_INT } }, 100 },
  { NULL },
};

static const QuoMessageSpec messages[] = {
  [MESSAGE_PREPARE]
    = { "PREPARE", "PREPARE (T{transaction}: {key=value})",
        N_("The coordinator requests a vote on a write"),
        FALSE, NULL,
        { QUO_MEMBER (QuoCommitWrite, transaction, "transaction", QUO_TYPE_INT),
          QUO_MEMBER (QuoCommitWrite, key, "key", QUO_TYPE_NAME),
          QUO_MEMBER (QuoCommitWrite, value, "value", QUO_TYPE_NAME) },
        .cases = QUO_CASES (
          { "key=", "PREPARE (T{transaction})" },
          { "value=", "PREPARE (T{transaction})" }) },
  [MESSAGE_YES]
    = { "YES", "vote YES (T{transaction})",
        N_("The participant is prepared and can no longer abort unilaterally"),
        TRUE, NULL,
        { QUO_MEMBER (QuoCommitAbout, transaction, "transaction", QUO_TYPE_INT) } },
  [MESSAGE_NO]
    = { "NO", "vote NO (T{transaction})", N_("The participant has aborted"),
        TRUE, NULL,
        { QUO_MEMBER (QuoCommitAbout, transaction, "transaction", QUO_TYPE_INT) },
        .is_refusal = TRUE },
  [MESSAGE_READ]
    = { "READ", "vote read-only (T{transaction})",
        N_("The participant is read-only and does not need the decision"),
        TRUE, NULL,
        { QUO_MEMBER (QuoCommitAbout, transaction, "transaction", QUO_TYPE_INT) } },
  [MESSAGE_COMMIT]
    = { "COMMIT", "COMMIT (T{transaction})", N_("The decision: commit"),
        FALSE, NULL,
        { QUO_MEMBER (QuoCommitAbout, transaction, "transaction", QUO_TYPE_INT) } },
  [MESSAGE_ABORT]
    = { "ABORT", "ABORT (T{transaction})", N_("The decision: abort"),
        FALSE, NULL,
        { QUO_MEMBER (QuoCommitAbout, transaction, "transaction", QUO_TYPE_INT) } },
  [MESSAGE_ACK]
    = { "ACK", "ack (T{transaction})",
        N_("The decision is on the participant's disk"),
        TRUE, NULL,
        { QUO_MEMBER (QuoCommitAbout, transaction, "transaction", QUO_TYPE_INT) } },
  [MESSAGE_DECISION_REQUEST]
    = { "DECISION-REQUEST", "decision request (T{transaction})",
        N_("A participant in doubt requests the outcome"),
        FALSE, NULL,
        { QUO_MEMBER (QuoCommitAbout, transaction, "transaction", QUO_TYPE_INT) },
        .routine = QUO_ROUTINE_ALWAYS, .rounds = N_("queries") },
  [MESSAGE_DECISION]
    = { "DECISION", "decision ({outcome} T{transaction})",
        N_("Returns the outcome of a transaction to the requesting node"),
        TRUE, NULL,
        { QUO_MEMBER (Decision, transaction, "transaction", QUO_TYPE_INT),
          QUO_MEMBER (Decision, outcome, "outcome", QUO_TYPE_ENUM, quo_2pc_outcome_names) },
        .routine = QUO_ROUTINE_ANSWER },
  [MESSAGE_FETCH]
    = { "FETCH", "FETCH (T{transaction}: {keys})",
        N_("The coordinator reads keys on behalf of a transaction"),
        FALSE, NULL,
        { QUO_MEMBER (Fetch, transaction, "transaction", QUO_TYPE_INT),
          QUO_MEMBER (Fetch, keys, "keys", QUO_TYPE_NAME) } },
  [MESSAGE_VALUES]
    = { "VALUES", "values (T{transaction}: {values:list})",
        N_("The participant's committed values for the requested keys"),
        TRUE, NULL,
        { QUO_MEMBER (Values, transaction, "transaction", QUO_TYPE_INT),
          QUO_MEMBER (Values, values, "values", QUO_TYPE_NAME) } },
  { NULL },
};

static const QuoTimerSpec timers[] = {
  [TIMER_VOTES]
    = { "votes", N_("The coordinator aborts because some votes did not arrive in time"), TRUE },
  [TIMER_RESEND]
    = { "resend", N_("An unacknowledged decision is retransmitted"), TRUE },
  [TIMER_ASK]
    = { "ask", N_("The participant times out and asks for the decision"), TRUE },
  { NULL },
};

static const QuoWriteSpec writes[] = {
  [WRITE_COLLECTING]
    = { "collecting", N_("Presumed commit: the list of participants, persisted before "
                         "voting starts"), TRUE },
  [WRITE_PREPARED]
    = { "prepared", N_("The vote, persisted before YES is sent"), TRUE },
  [WRITE_COMMIT]
    = { "commit", N_("The decision to commit"), TRUE },
  [WRITE_ABORT]
    = { "abort", N_("The decision to abort"), TRUE },
  [WRITE_LAZY_COMMIT]
    = { "lazy-commit", N_("An unforced commit record; if it is lost, commit is presumed"), FALSE },
  [WRITE_LAZY_ABORT]
    = { "lazy-abort", N_("An unforced abort record; if it is lost, abort is presumed"), FALSE },
  [WRITE_END]
    = { "end", N_("End record: all participants have acknowledged, so the transaction "
                  "can be forgotten"), FALSE },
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
  [NOTE_IN_DOUBT]
    = { "in-doubt", N_("is still in doubt about T{transaction}"),
        N_("The participant is blocked: it has not received the decision and cannot decide "
           "unilaterally"),
        QUO_TONE_WARN, TRUE, { { "transaction", QUO_TYPE_INT } }, .meaning = QUO_MEANS_IN_DOUBT },
  [NOTE_END]
    = { "end", N_("ends T{transaction}"),
        N_("The coordinator forgets the transaction"),
        QUO_TONE_NEUTRAL, FALSE, { { "transaction", QUO_TYPE_INT } } },
  [NOTE_RECOVER]
    = { "recover", N_("recovers T{transaction}"),
        N_("Recovery finds an unfinished transaction in the log"),
        QUO_TONE_INFO, TRUE, { { "transaction", QUO_TYPE_INT } } },
  [NOTE_IGNORED]
    = { "ignored", N_("leaves new transactions to {coordinator}"),
        N_("A participant ignores a command to begin a transaction"),
        QUO_TONE_WARN, FALSE, { { "coordinator", QUO_TYPE_NODE } } },
  [NOTE_EXECUTE]
    /* Translators: a diagram label, as in “begins T1: read x, write y 1”. */
    = { "execute", N_("begins T{transaction}: {parts:list}"),
        N_("A transaction with several reads and writes begins"), QUO_TONE_INFO, TRUE,
        { { "transaction", QUO_TYPE_INT }, { "parts", QUO_TYPE_NAME } },
        .meaning = QUO_MEANS_BEGUN },
  [NOTE_DEADLOCK]
    = { "deadlock", N_("detects a deadlock between T{transaction} and T{holder} on {key}"),
        N_("A transaction is aborted to resolve a deadlock"),
        QUO_TONE_WARN, TRUE,
        { { "transaction", QUO_TYPE_INT }, { "key", QUO_TYPE_NAME },
          { "holder", QUO_TYPE_INT } }, .meaning = QUO_MEANS_VETO },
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
        .label = N_("refuse next transaction"),
        .clauses = { N_("{node} will vote no") } },
  { NULL },
};

static const char * const variant_names[] = {
  "basic", "presumed-abort", "presumed-commit", NULL,
};

static const char * const isolation_names[] = {
  "serializable", "snapshot", "read-committed", "read-uncommitted", NULL,
};

#define OFFSET(member) G_STRUCT_OFFSET (Quo2pcOptions, member)

static const QuoOptionSpec options[] = {
  { "coordinator", N_("The node that coordinates transactions (default: the first node)"),
    QUO_OPTION_NODE, OFFSET (commit.coordinator), "" },
  { "variant", N_("The outcome that the coordinator presumes when it has no record of a "
                  "transaction"),
    QUO_OPTION_ENUM, OFFSET (variant), "basic", 0, 0, variant_names },
  { "vote-timeout", N_("How long the coordinator waits for votes"),
    QUO_OPTION_DURATION, OFFSET (vote_timeout), "500ms", 0.0001, 3600 },
  { "resend-interval",
    N_("How long the coordinator waits for acknowledgements before it retransmits the decision"),
    QUO_OPTION_DURATION, OFFSET (resend_interval), "500ms", 0.0001, 3600 },
  { "ask-interval",
    N_("Interval at which a participant in doubt requests the decision"),
    QUO_OPTION_DURATION, OFFSET (ask_interval), "500ms", 0.0001, 3600 },
  { "no-voter", N_("A node that votes to abort every transaction"),
    QUO_OPTION_NODE, OFFSET (commit.no_voter), "" },
  { "read-only", N_("A read-only participant, which votes READ and skips the second phase"),
    QUO_OPTION_NODE, OFFSET (read_only), "" },
  { "cooperative-termination",
    N_("Participants in doubt also request the decision from each other"),
    QUO_OPTION_BOOL, OFFSET (is_cooperative), "false" },
  { "isolation",
    N_("Isolation level of multi-operation transactions. It determines whether reads take locks, "
       "use a snapshot or can see uncommitted writes"),
    QUO_OPTION_ENUM, OFFSET (isolation), "serializable", 0, 0, isolation_names },
  { NULL },
};

static const QuoFaultSpec faults[] = {
  [FAULT_COMMIT_ON_TIMEOUT]
    = { "commit-on-timeout",
        N_("A participant in doubt commits if the decision does not arrive in time") },
  [FAULT_ABORT_ON_TIMEOUT]
    = { "abort-on-timeout",
        N_("A participant in doubt aborts if the decision does not arrive in time") },
  [FAULT_VOTE_BEFORE_SYNC]
    = { "vote-before-sync",
        N_("YES is sent before the PREPARED record is on disk, so a crash can lose the vote") },
  [FAULT_FORGET_DECISION]
    = { "forget-decision",
        N_("The coordinator announces its decision without logging it") },
  [FAULT_IGNORE_NO_VOTE]
    = { "ignore-no-vote",
        N_("The coordinator counts NO votes as YES votes") },
  [FAULT_WRONG_PRESUMPTION]
    = { "wrong-presumption",
        N_("A coordinator that has no record of a transaction presumes the wrong outcome, such as "
           "commit under presumed abort") },
  [FAULT_FORGET_LOCKS]
    = { "forget-locks",
        N_("A restarted participant does not reacquire its locks") },
  [FAULT_READ_IN_DOUBT]
    = { "read-in-doubt",
        N_("When an in-doubt transaction has written a key, the participant lets other "
           "transactions read the key's old value") },
  [FAULT_COMMIT_ON_FIRST_VOTE] = {
    "commit-on-first-vote",
    N_("The coordinator commits after the first YES, without waiting for the other votes")
  },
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
  [INVARIANT_LOCKS]
    = { "locks", N_("A participant in doubt holds its locks, even after a crash"),
        "Mohan, Lindsay and Obermarck 1986, section 2" },
  { NULL },
};

static const QuoCapSpec caps[] = {
  QUO_COMMIT_CAPS,
  /* Limit "waiting-fetches": Reads that wait for locked keys */
  [CAP_QUESTIONS]
    = { "waiting-fetches", QUESTIONS_MAX,
        N_("the oldest request for locked keys was dropped") },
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
recover (QuoNode     *node,
         Quo2pcState *self)
{
  if (quo_commit_is_coordinator (node))
    quo_2pc_coordinator_recover (node, self);
  else
    quo_2pc_participant_recover (node, self);
}

static void
transaction_free (gpointer data)
{
  Quo2pcTransaction *self = data;

  g_free (self->votes.marks);
  g_free (self->owed.marks);
  g_clear_pointer (&self->parts, g_ptr_array_unref);
  g_clear_pointer (&self->changes, g_array_unref);
  g_free (self);
}

static const QuoCommitRules rules = {
  QUO_COMMIT_POSITIONS,
  .transaction_size = sizeof (Quo2pcTransaction),
  .free_transaction = transaction_free,
  .show = quo_2pc_show,
  .begin = quo_2pc_begin,
  .coordinator = quo_commit_coordinator,
  .coordinator_side = &quo_2pc_coordinator_side,
  .participant_side = &quo_2pc_participant_side,
};

static void
init (QuoNode     *node,
      Quo2pcState *self)
{
  quo_commit_site_init (&self->site, &rules);
  self->prepare = quo_2pc_coordinator_prepare;
  self->waiting = g_array_new (FALSE, FALSE, sizeof (gint64));
  self->questions = g_array_new (FALSE, FALSE, sizeof (Quo2pcQuestion));
  self->locks = g_array_new (FALSE, FALSE, sizeof (Quo2pcLock));
  if (quo_commit_is_coordinator (node))
    quo_node_set (node, FIELD_ROLE, ROLE_INIT);
}

static void
clear (gpointer state)
{
  Quo2pcState *self = state;

  quo_commit_site_clear (&self->site);
  g_clear_pointer (&self->locks, g_array_unref);
  g_clear_pointer (&self->waiting, g_array_unref);
  quo_map_clear (&self->changes);
  g_clear_pointer (&self->questions, g_array_unref);
}

/* A scenario may begin with records in a log: then the node takes them up as after
 * a crash. */
static void
start (QuoNode  *node,
       gpointer  state)
{
  init (node, state);
  if (quo_table_n_rows (quo_node_table (node, FIELD_LOG)) > 0)
    recover (node, state);
}

static void
restart (QuoNode  *node,
         gpointer  state)
{
  init (node, state);
  quo_commit_tell (node, QUO_COMMIT_FACT_RECOVERED, 0);
  recover (node, state);
}

static void
read_initial (QuoInitialDisk *disk)
{
  guint coordinator = quo_commit_coordinator_of (disk->config->options, disk->config->n_nodes);

  disk->is_replica = disk->node != coordinator;
  quo_commit_read_initial (disk, &rules, coordinator);
}

static gsize
size (gconstpointer state)
{
  const Quo2pcState *self = state;

  return quo_commit_site_size (&self->site) + quo_map_bytes (&self->changes)
         + quo_array_bytes (self->locks) + quo_array_bytes (self->waiting);
}

static const QuoCardSpec card = {
  .intents = "intents",
  .locks = "locks",
  .proposals = 1 << MESSAGE_PREPARE,
  .bookkeeping = QUO_CASES ({ "record=end" }),
  .has_key_lists = TRUE,
  .tally_roles = G_MAXUINT32,
  .lacks = { [MACHINE_COORDINATOR] = QUO_CARD_VALUE | QUO_CARD_PENDING,
             [MACHINE_PARTICIPANT] = QUO_CARD_TALLY },
};

static const QuoDefaultSpec defaults[] = {
  { "options.isolation", NULL, 0, "isolation=serializable", N_ ("transactions are isolated") },
  { NULL },
};

static const QuoGuideSpec guide[] = { { "isolation" }, { NULL } };

static const QuoMainOption main_options[] = {
  { "variant", N_("Variant") },
  { "vote-timeout", N_("Vote timeout") },
  { "cooperative-termination", N_("Cooperative termination") },
  { NULL },
};

static const QuoSemantics semantics = {
  .algorithm = &quo_2pc_algorithm,
  .about = QUO_ABOUT_COMMIT,
  .data = &(const QuoDataSemantics) { .writes = 1 << COMMAND_BEGIN },
  .defaults = defaults,
  .guide = guide,
  .runs_on_servers = TRUE,
  .has_plain_coordinator = TRUE,
  .timeout = "ask-interval",
  .records = "log",
  .record_meanings = { [RECORD_PREPARED] = QUO_MEANS_IN_DOUBT,
                       [RECORD_COMMIT] = QUO_MEANS_COMMITTED,
                       [RECORD_ABORT] = QUO_MEANS_ABORTED },
  .timer_triggers = { "NO vote or timeout" },
  .transaction = "transaction",
  .work = &(const QuoWorkSemantics) {
    .phases = "transactions", .role_of_phase = quo_2pc_role_of_phase,
  },
  .tested_by = {
    [QUO_COMMIT_INVARIANT_ATOMICITY] = QUO_TESTED_BY_UPDATE,
    [QUO_COMMIT_INVARIANT_UNANIMITY] = QUO_TESTED_BY_UPDATE,
    [QUO_COMMIT_INVARIANT_STABILITY] = QUO_TESTED_BY_UPDATE,
    [INVARIANT_LOCKS] = QUO_TESTED_BY_UPDATE,
  },
  .remedies = quo_two_phase_commit_remedies,
  .commentary = &quo_two_phase_commit_commentary,
  .main_options = main_options,
  .section = QUO_SECTION_ATOMIC_COMMIT,
  .icon = QUO_TOPIC_COMMIT,
};

const QuoProtocol quo_two_phase_commit = {
  .declaration = {
    .id = "two-phase-commit",
    .title = N_("Two-phase commit"),
    .summary = N_("A coordinator ensures that all participants commit a transaction or all abort "
                  "it. Participants may block while the coordinator is down"),
    .family = "strong",
    .semantics = &semantics,
    .sources = sources,
    .survives = QUO_FAILURES_ALL_BUT_DISK,
    .ops = QUO_TAKES (QUO_OP_READ) | QUO_TAKES (QUO_OP_WRITE)
           | QUO_TAKES (QUO_OP_TRANSACTION) | QUO_TAKES_PARTS,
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
    .options_size = sizeof (Quo2pcOptions),
    .faults = faults,
    .invariants = invariants,
    .caps = caps,
    .measures = measures,
  },
  .behaviour = {
    .state_size = sizeof (Quo2pcState),
    .ghost_size = sizeof (QuoCommitGhost),
    .read_initial = read_initial,
    .start = start,
    .restart = restart,
    .receive = quo_commit_side_receive,
    .timeout = quo_commit_side_timeout,
    .request = quo_commit_side_request,
    .synced = quo_commit_side_synced,
    .command = quo_commit_command,
    .clear = clear,
    .size = size,
    .check = quo_2pc_check,
    .finish = quo_2pc_finish,
    .clear_ghost = quo_commit_watch_clear,
    .ghost_bytes = quo_commit_watch_bytes,
  },
};
