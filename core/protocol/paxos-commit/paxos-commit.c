/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* This file declares Paxos Commit and hands each event to its rule. */

#include "base/gettext.h"
#include "protocol/paxos-commit/paxos-commit-private.h"
#include "contract/card-spec.h"
#include "contract/initial-disk.h"
#include "contract/label.h"
#include "contract/data-meaning.h"
#include "contract/work-meaning.h"

static const char * const sources[] = {
  "J. Gray, L. Lamport, Consensus on Transaction Commit, TODS 2006",
  "L. Lamport, Paxos Made Simple, 2001",
  NULL,
};

static const char * const role_names[] = {
  [ROLE_WORKING] = "working",
  [ROLE_PREPARED] = "prepared",
  [ROLE_COMMITTED] = "committed",
  [ROLE_ABORTED] = "aborted",
  [ROLE_LEADING] = "leading",
  [ROLE_ACCEPTOR] = "acceptor",
  NULL
};

static const QuoRoleSpec roles[] = {
  [ROLE_WORKING]
    = { "working", N_("The resource manager has not voted and may still abort unilaterally"),
        QUO_TONE_NEUTRAL, FALSE },
  [ROLE_PREPARED]
    = { "prepared", N_("The resource manager has voted and is in doubt"),
        QUO_TONE_WARN, FALSE, .meaning = QUO_MEANS_IN_DOUBT },
  [ROLE_COMMITTED]
    = { "committed", N_("The node has committed the latest transaction"),
        QUO_TONE_GOOD, FALSE, .meaning = QUO_MEANS_COMMITTED },
  [ROLE_ABORTED]
    = { "aborted", N_("The node has aborted the latest transaction"),
        QUO_TONE_BAD, FALSE, .meaning = QUO_MEANS_ABORTED },
  [ROLE_LEADING]
    = { "leading", N_("The resource manager leads its own ballot to determine the outcome"),
        QUO_TONE_INFO, TRUE, .meaning = QUO_MEANS_CANDIDATE },
  [ROLE_ACCEPTOR]
    = { "acceptor", N_("The node is a dedicated acceptor: it stores votes but is not a resource "
                       "manager"),
        QUO_TONE_NEUTRAL, FALSE },
  { NULL },
};

enum { MACHINE_MANAGER, MACHINE_ACCEPTOR };

static const QuoMachineSpec machines[] = {
  [MACHINE_MANAGER] = {
    N_("resource manager"),
    1 << ROLE_WORKING | 1 << ROLE_PREPARED | 1 << ROLE_COMMITTED | 1 << ROLE_ABORTED
    | 1 << ROLE_LEADING,
    ROLE_WORKING
  },
  [MACHINE_ACCEPTOR] = { N_("acceptor"), 1 << ROLE_ACCEPTOR, ROLE_ACCEPTOR },
  { NULL },
};

static guint
machine_of (gconstpointer options, guint node, guint n_nodes)
{
  QuoPaxosCommitLayout layout = quo_paxos_commit_layout (options, n_nodes);

  return quo_paxos_commit_is_manager (&layout, node) ? MACHINE_MANAGER : MACHINE_ACCEPTOR;
}

static const QuoTransitionSpec transitions[] = {
  { N_("vote YES"), ROLE_WORKING, ROLE_PREPARED },
  { N_("vote NO"), ROLE_WORKING, ROLE_ABORTED },
  /* Translators: a state transition. Every Paxos instance has chosen the value Prepared. */
  { N_("all instances choose Prepared"), ROLE_PREPARED,
    ROLE_COMMITTED },
  /* Translators: a state transition. One Paxos instance has chosen the value Aborted. */
  { N_("any instance chooses Aborted"), ROLE_PREPARED, ROLE_ABORTED },
  { N_("timeout"), ROLE_PREPARED, ROLE_LEADING },
  { N_("timeout"), ROLE_WORKING, ROLE_LEADING },
  { N_("timeout"), ROLE_ABORTED, ROLE_LEADING },
  /* Translators: a state transition. The leader learns of a higher ballot. */
  { N_("a higher ballot"), ROLE_LEADING, ROLE_PREPARED },
  { N_("a higher ballot"), ROLE_LEADING, ROLE_WORKING },
  { N_("all instances choose Prepared"), ROLE_LEADING,
    ROLE_COMMITTED },
  { N_("any instance chooses Aborted"), ROLE_LEADING, ROLE_ABORTED },
  { N_("next transaction"), ROLE_COMMITTED, ROLE_WORKING },
  { N_("next transaction"), ROLE_ABORTED, ROLE_WORKING },
  { N_("next transaction"), ROLE_PREPARED, ROLE_WORKING },
  { N_("next transaction"), ROLE_LEADING, ROLE_WORKING },
  { NULL },
};

static const char * const record_names[] = {
  "prepared", "commit", "abort", NULL,
};

static const char * const value_names[] = { "aborted", "prepared", NULL };

static const char * const phase_names[] = {
  "working", "voting", "prepared", "committed", "aborted", NULL,
};

static const QuoFieldSpec fields[] = {
  [FIELD_ROLE]
    = { "role", N_("State of the latest transaction"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_ROLE, { NULL },
        { { "role", QUO_TYPE_ENUM, role_names } }, ROLE_WORKING },
  [FIELD_TRANSACTION]
    = { "transaction", N_("The latest transaction"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN, { NULL },
        { { "transaction", QUO_TYPE_INT } }, 0 },
  [FIELD_BALLOT]
    = { "ballot", N_("The highest ballot that the node has seen for the latest transaction"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN, { NULL },
        { { "ballot", QUO_TYPE_INT } }, 0 },
  [FIELD_DEADLINE]
    = { "deadline", N_("Time at which the node's next timer expires"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_DEADLINE, { NULL },
        { { "deadline", QUO_TYPE_TIME } }, QUO_TIME_NEVER },
  [FIELD_TRANSACTIONS]
    = { "transactions", N_("States of the most recent transactions"),
        QUO_SHAPE_MAP, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN,
        { "transaction", QUO_TYPE_INT },
        { { "phase", QUO_TYPE_ENUM, phase_names },
          { "ballot", QUO_TYPE_INT },
          { "acceptors", QUO_TYPE_INT } } },
  [FIELD_LOG]
    = { "log", N_("The resource manager's log. A leader's log also records the client that "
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
  [FIELD_PROMISED]
    = { "promised", N_("Acceptor: the highest ballot promised for each transaction"),
        QUO_SHAPE_MAP, QUO_STORAGE_DURABLE, QUO_USE_PLAIN,
        { "transaction", QUO_TYPE_INT }, { { "ballot", QUO_TYPE_INT } } },
  [FIELD_ACCEPTED]
    = { "accepted", N_("Acceptor: the value accepted in each Paxos instance"),
        QUO_SHAPE_LOG, QUO_STORAGE_DURABLE, QUO_USE_PLAIN,
        { "index", QUO_TYPE_INT },
        { { "transaction", QUO_TYPE_INT },
          { "manager", QUO_TYPE_NODE },
          { "ballot", QUO_TYPE_INT },
          { "value", QUO_TYPE_ENUM, value_names } } },
  [FIELD_RESERVED]
    = { "reserved", N_("Highest transaction number that the leader has reserved"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_DURABLE, QUO_USE_PLAIN, { NULL },
        { { "reserved", QUO_TYPE_INT } }, 100 },
  { NULL },
};

#define BALLOT_FIELDS \
  { QUO_MEMBER (Ballot, transaction, "transaction", QUO_TYPE_INT), \
    QUO_MEMBER (Ballot, ballot, "ballot", QUO_TYPE_INT) }

#define PROPOSAL_FIELDS \
  { QUO_MEMBER (Proposal, manager, "manager", QUO_TYPE_NODE), \
    QUO_MEMBER (Proposal, value, "value", QUO_TYPE_ENUM, value_names) }

static const QuoLabelCase aborted_votes[] = {
  { "value=aborted", "{manager} {value}" },
  { NULL },
};

static const QuoMessageSpec messages[] = {
  [MESSAGE_PREPARE]
    = { "PREPARE", "PREPARE (T{transaction}: {key} = {value})",
        N_("The leader asks a resource manager to vote on a write"), FALSE, NULL,
        { QUO_MEMBER (QuoCommitWrite, transaction, "transaction", QUO_TYPE_INT),
          QUO_MEMBER (QuoCommitWrite, key, "key", QUO_TYPE_NAME),
          QUO_MEMBER (QuoCommitWrite, value, "value", QUO_TYPE_NAME) },
        .cases = QUO_CASES (
          { "key=", "PREPARE (T{transaction})" },
          { "value=", "PREPARE (T{transaction})" }) },
  [MESSAGE_PHASE_1A]
    = { "1A", "phase 1a (T{transaction}, ballot {ballot})",
        N_("Phase 1a: a new leader requests promises from the acceptors"), FALSE, NULL,
        BALLOT_FIELDS },
  [MESSAGE_PHASE_1B]
    = { "1B", "phase 1b (T{transaction}: {*})",
        N_("Phase 1b: the acceptor promises and reports the values that it has accepted"),
        TRUE, NULL,
        BALLOT_FIELDS,
        { QUO_MEMBER (Report, manager, "manager", QUO_TYPE_NODE),
          QUO_MEMBER (Report, ballot, "ballot", QUO_TYPE_INT),
          QUO_MEMBER (Report, value, "value", QUO_TYPE_ENUM, value_names) },
        .item = "{manager} {value}",
        .cases = QUO_CASES (
          { "#=0", "phase 1b (T{transaction}: nothing accepted)" },
          { "", "phase 1b (T{transaction}: {*})", .must_fit = TRUE },
          { "", "phase 1b (T{transaction}: {*})", .rows = aborted_votes }) },
  [MESSAGE_PHASE_2A]
    = { "2A", "phase 2a (T{transaction}, ballot {ballot}: all prepared)",
        N_("Phase 2a: in ballot 0, a resource manager proposes its own vote. In later ballots, a "
           "leader proposes values for all Paxos instances"),
        FALSE, NULL,
        BALLOT_FIELDS,
        PROPOSAL_FIELDS,
        .item = "{manager} {value}",
        .cases = QUO_CASES (
          { "ballot=0", "phase 2a (T{transaction}: {*})",
            .is_refusal = TRUE, .rows = aborted_votes },
          { "ballot=0", "phase 2a (T{transaction}: sender prepared)" },
          { "", "phase 2a (T{transaction}, ballot {ballot}: {*})", .rows = aborted_votes }) },
  [MESSAGE_PHASE_2B]
    = { "2B", "phase 2b (T{transaction}: {*} prepared)",
        N_("Phase 2b: the acceptor reports its accepted values for all resource managers in one "
           "message"),
        TRUE, NULL,
        BALLOT_FIELDS,
        PROPOSAL_FIELDS,
        .item = "{manager}",
        .cases = QUO_CASES ({ "", "phase 2b (T{transaction}: {*})", .rows = aborted_votes }) },
  [MESSAGE_REJECT]
    = { "REJECT", "rejected (T{transaction}, promised ballot {ballot})",
        N_("The acceptor has promised a higher ballot to another leader"),
        TRUE, NULL,
        BALLOT_FIELDS,
        .is_refusal = TRUE },
  [MESSAGE_COMMIT]
    = { "COMMIT", "COMMIT (T{transaction})", N_("The transaction commits because every Paxos "
                                             "instance chose Prepared"),
        FALSE, NULL,
        { QUO_MEMBER (QuoCommitAbout, transaction, "transaction", QUO_TYPE_INT) } },
  [MESSAGE_ABORT]
    = { "ABORT", "ABORT (T{transaction})", N_("The transaction aborts because a Paxos instance "
                                           "chose Aborted"),
        FALSE, NULL,
        { QUO_MEMBER (QuoCommitAbout, transaction, "transaction", QUO_TYPE_INT) } },
  { NULL },
};

static const QuoTimerSpec timers[] = {
  [TIMER_TAKEOVER]
    = { "takeover", N_("No outcome arrived in time, so the resource manager takes over "
                       "as leader"), TRUE },
  { NULL },
};

static const QuoWriteSpec writes[] = {
  [WRITE_PREPARED]
    = { "prepared", N_("A resource manager's vote, persisted before it is proposed"), TRUE },
  [WRITE_REFUSED]
    = { "refused", N_("A resource manager's vote to abort"), TRUE },
  [WRITE_ACCEPTED]
    = { "accepted", N_("An acceptor's accepted values for all resource managers"),
        TRUE },
  [WRITE_PROMISED]
    = { "promised", N_("The ballot that an acceptor has promised"), TRUE },
  [WRITE_OUTCOME]
    = { "outcome", N_("The transaction's outcome. If this record is lost, the outcome can be "
                      "recovered from the acceptors"),
        FALSE },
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
  [NOTE_TAKEOVER]
    /* Translators: a diagram label. A node becomes the leader for a transaction, such as T1. */
    = { "takeover", N_("takes over T{transaction}, ballot {ballot}"),
        N_("A resource manager in doubt becomes leader to determine the outcome"),
        QUO_TONE_INFO, TRUE,
        { { "transaction", QUO_TYPE_INT }, { "ballot", QUO_TYPE_INT } },
        .meaning = QUO_MEANS_CANDIDATE },
  [NOTE_FREE]
    /* Translators: a diagram label. The leader finds no vote from this resource manager. */
    = { "free", N_("finds no vote from {manager}"),
        N_("Phase 1 found no accepted vote from a resource manager, so the leader proposes Aborted "
           "for that manager"),
        QUO_TONE_WARN, TRUE,
        { { "transaction", QUO_TYPE_INT }, { "manager", QUO_TYPE_NODE } } },
  [NOTE_RECOVER]
    = { "recover", N_("recovers T{transaction}"),
        N_("Recovery finds an unfinished transaction in the log"),
        QUO_TONE_INFO, TRUE, { { "transaction", QUO_TYPE_INT } } },
  [NOTE_IGNORED]
    = { "ignored", N_("leaves new transactions to {coordinator}"),
        N_("A participant ignores a command to begin a transaction"),
        QUO_TONE_WARN, FALSE, { { "coordinator", QUO_TYPE_NODE } } },
  { NULL },
};

static const QuoCommandSpec commands[] = {
  [COMMAND_BEGIN]
    = { "begin", N_("The initial leader begins a transaction that writes a key"),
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

static const char * const variant_names[] = { "basic", "faster", NULL };

#define OFFSET(member) G_STRUCT_OFFSET (QuoPaxosCommitOptions, member)

static const QuoOptionSpec options[] = {
  { "leader", N_("The resource manager that begins transactions and leads ballot 0 (default: the "
                 "first node)"),
    QUO_OPTION_NODE, OFFSET (commit.coordinator), "" },
  { "variant", N_("Whether acceptors send phase 2b messages to the leader or directly to all "
                  "resource managers"),
    QUO_OPTION_ENUM, OFFSET (variant), "basic", 0, 0, variant_names },
  { "faults", N_("Number of acceptor failures to tolerate (F), using 2F+1 acceptors. F = 0 is "
                 "equivalent to two-phase commit"),
    QUO_OPTION_INT, OFFSET (n_faults), "1", 0, 10 },
  { "co-located", N_("Run the acceptors on the same nodes as the resource managers. If this option "
                     "is off, the last 2F+1 nodes are dedicated acceptors"),
    QUO_OPTION_BOOL, OFFSET (is_colocated), "true" },
  { "leader-timeout", N_("How long the initial leader waits for an outcome"),
    QUO_OPTION_DURATION, OFFSET (leader_timeout), "300ms", 0.0001, 3600 },
  { "takeover-timeout",
    N_("Minimum time that an in-doubt resource manager waits before it takes over as leader. The "
       "actual wait can be up to twice as long"),
    QUO_OPTION_DURATION, OFFSET (takeover_timeout), "500ms", 0.0001, 3600 },
  { "no-voter", N_("A node that votes to abort every transaction"),
    QUO_OPTION_NODE, OFFSET (commit.no_voter), "" },
  { NULL },
};

static const QuoFaultSpec faults[] = {
  [FAULT_ABORT_ON_TIMEOUT]
    = { "abort-on-timeout",
        N_("A resource manager aborts on timeout without consulting the acceptors") },
  [FAULT_IGNORE_ACCEPTED]
    = { "ignore-accepted",
        N_("A new leader aborts regardless of the values that the acceptors have accepted") },
  [FAULT_FREE_IS_PREPARED]
    = { "free-is-prepared",
        N_("A new leader treats a missing vote as YES") },
  [FAULT_SMALL_QUORUM]
    = { "small-quorum", N_("F acceptors are treated as a quorum, instead of F+1") },
  [FAULT_ANSWER_BEFORE_SYNC]
    = { "answer-before-sync",
        N_("An acceptor responds before its state is on disk") },
  [FAULT_VOTE_BEFORE_SYNC]
    = { "vote-before-sync",
        N_("A resource manager proposes its vote before persisting it, so a crash can lose the "
           "vote") },
  { NULL },
};

static const QuoInvariantSpec invariants[] = {
  [QUO_COMMIT_INVARIANT_ATOMICITY]
    = { "atomicity",
        N_("No node commits a transaction that another node aborts"),
        "Gray and Lamport 2006, section 2 (consistency)" },
  [QUO_COMMIT_INVARIANT_UNANIMITY]
    = { "unanimity", N_("No node commits unless every participant voted YES"),
        "Gray and Lamport 2006, section 2 (stability)" },
  [QUO_COMMIT_INVARIANT_STABILITY]
    = { "stability", N_("A node never changes its decision"),
        "Gray and Lamport 2006, section 2 (stability)" },
  [QUO_COMMIT_INVARIANT_DURABLE_VOTE]
    = { "durable-vote", N_("A participant's YES vote survives a crash"),
        "Gray 1978, section 5.8.3.3" },
  [INVARIANT_CONSISTENCY]
    = { "consistency",
        N_("At most one value is chosen in each resource manager's Paxos instance"),
        "Lamport 2001, section 2.1" },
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
        N_("Time from the start of a transaction until the first resource manager learns that "
           "it committed") },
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
recover (QuoNode             *node,
         QuoPaxosCommitState *state)
{
  QuoPaxosCommitLayout layout = quo_paxos_commit_node_layout (node);

  quo_paxos_commit_acceptor_recover (node, state);
  quo_paxos_commit_manager_recover (node, state);
  if (quo_node_index (node) != layout.leader)
    return;

  quo_commit_count_on (node, &state->site);
  quo_commit_reserve (node, &state->site);
}

static void
receive (QuoNode          *node,
         gpointer          state,
         const QuoMessage *message)
{
  static QuoPaxosCommitHandler *const handlers[] = {
    [MESSAGE_PHASE_1A] = quo_paxos_commit_on_1a,
    [MESSAGE_PHASE_1B] = quo_paxos_commit_on_1b,
    [MESSAGE_PHASE_2A] = quo_paxos_commit_on_2a,
    [MESSAGE_PHASE_2B] = quo_paxos_commit_on_2b,
    [MESSAGE_REJECT] = quo_paxos_commit_on_reject,
  };

  if (message->kind == MESSAGE_PREPARE)
    quo_paxos_commit_manager_prepare (node, state,
                                      quo_message_as (message, QuoCommitWrite));
  else if (message->kind == MESSAGE_COMMIT || message->kind == MESSAGE_ABORT)
    quo_paxos_commit_learn (node, state, quo_commit_id_of (message),
                            message->kind == MESSAGE_COMMIT, FALSE);
  else
    handlers[message->kind] (node, state, message);
}

static void
transaction_free (gpointer data)
{
  QuoPaxosCommitTransaction *self = data;

  g_free (self->accepted);
  g_free (self->heard.marks);
  g_free (self->best);
  g_free (self->heard_zero.marks);
  g_free (self);
}

static guint
first_leader (const QuoNode *node)
{
  return quo_paxos_commit_node_layout (node).leader;
}

static const QuoCommitRules rules = {
  QUO_COMMIT_POSITIONS,
  .transaction_size = sizeof (QuoPaxosCommitTransaction),
  .free_transaction = transaction_free,
  .show = quo_paxos_commit_show,
  .begin = quo_paxos_commit_begin,
  .coordinator = first_leader,
};

static void
init (QuoNode             *node,
      QuoPaxosCommitState *state)
{
  QuoPaxosCommitLayout layout = quo_paxos_commit_node_layout (node);

  quo_commit_site_init (&state->site, &rules);
  state->receive = receive;
  if (!quo_paxos_commit_is_manager (&layout, quo_node_index (node)))
    quo_node_set (node, FIELD_ROLE, ROLE_ACCEPTOR);
}

/* A scenario may begin with records in a log: then the node takes them up as after
 * a crash. */
static void
start (QuoNode  *node,
       gpointer  state)
{
  init (node, state);
  if (quo_table_n_rows (quo_node_table (node, FIELD_LOG)) > 0
      || quo_table_n_rows (quo_node_table (node, FIELD_PROMISED)) > 0
      || quo_table_n_rows (quo_node_table (node, FIELD_ACCEPTED)) > 0)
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
synced (QuoNode       *node,
        gpointer       state,
        guint          write,
        gconstpointer  item)
{
  switch ((QuoPaxosCommitWrite) write)
    {
    case WRITE_PREPARED:
    case WRITE_REFUSED:
      quo_paxos_commit_manager_voted (node, state, write, *(const gint64 *) item);
      break;
    case WRITE_ACCEPTED:
    case WRITE_PROMISED:
      if (!quo_node_has_fault (node, FAULT_ANSWER_BEFORE_SYNC))
        quo_paxos_commit_acceptor_synced (node, state, write, item);
      break;
    case WRITE_RESERVE:
      quo_commit_reserved (node, state);
      break;
    case WRITE_OUTCOME:
    default:
      break;
    }
}

/* A manager answers reads; the first leader begins transactions. */
static void
request (QuoNode     *node,
         gpointer     state,
         const QuoOp *op)
{
  QuoPaxosCommitLayout layout = quo_paxos_commit_node_layout (node);
  guint self = quo_node_index (node);

  if (op->kind == QUO_OP_READ && quo_paxos_commit_is_manager (&layout, self))
    quo_commit_read (node, state, op);
  else if (self != layout.leader)
    quo_node_redirect (node, op->client, op->serial, (int) layout.leader);
  else
    quo_commit_request (node, state, op);
}

static void
read_initial (QuoInitialDisk *disk)
{
  QuoPaxosCommitLayout layout = quo_paxos_commit_layout (disk->config->options,
                                                         disk->config->n_nodes);
  gboolean is_acceptor = FALSE;

  for (guint i = 0; i <= 2 * layout.n_faults; i++)
    is_acceptor |= quo_paxos_commit_nth_acceptor (&layout, i) == disk->node;
  disk->is_replica = quo_paxos_commit_is_manager (&layout, disk->node);
  quo_commit_read_initial (disk, &rules, layout.leader);
  quo_each_pointer (const QuoInitial, row, quo_initial_rows (disk, FIELD_ACCEPTED))
    {
      gint64 manager = ((const AcceptedRow *) row->columns)->manager;

      if (manager < 0 || manager >= quo_paxos_commit_n_managers (&layout))
        quo_initial_warn (disk, row, _("the row does not specify a resource manager"));
    }
  if (!is_acceptor)
    quo_initial_check_used (disk, ~(1u << FIELD_PROMISED | 1u << FIELD_ACCEPTED));
}

static const QuoCardSpec card = {
  .intents = "intents",
  .locks = "locks",
  .proposals = 1 << MESSAGE_PREPARE,
  .lacks = { [MACHINE_ACCEPTOR] = QUO_CARD_VALUE | QUO_CARD_PENDING | QUO_CARD_LOG },
};

static const QuoSemantics semantics = {
  .about = QUO_ABOUT_COMMIT,
  .data = &(const QuoDataSemantics) { .writes = 1 << COMMAND_BEGIN },
  .timeout = "takeover-timeout",
  .n_timeouts = 3,
  .records = "log",
  .record_meanings = { [RECORD_PREPARED] = QUO_MEANS_IN_DOUBT,
                       [RECORD_COMMIT] = QUO_MEANS_COMMITTED,
                       [RECORD_ABORT] = QUO_MEANS_ABORTED },
  .timer_triggers = { "timeout" },
  .transaction = "transaction",
  .work = &(const QuoWorkSemantics) {
    .phases = "transactions", .role_of_phase = quo_paxos_commit_role_of_phase,
  },
  .tested_by = {
    [QUO_COMMIT_INVARIANT_ATOMICITY] = QUO_TESTED_BY_UPDATE,
    [QUO_COMMIT_INVARIANT_UNANIMITY] = QUO_TESTED_BY_UPDATE,
    [QUO_COMMIT_INVARIANT_STABILITY] = QUO_TESTED_BY_UPDATE,
    [INVARIANT_CONSISTENCY] = QUO_TESTED_BY_UPDATE,
  },
  .remedies = quo_paxos_commit_remedies,
  .commentary = &quo_paxos_commit_commentary,
  .section = QUO_SECTION_ATOMIC_COMMIT,
  .icon = QUO_TOPIC_COMMIT,
};

const QuoProtocol quo_paxos_commit = {
  .declaration = {
    .id = "paxos-commit",
    .title = N_("Paxos Commit"),
    .summary = N_("Atomic commit protocol that uses Paxos to agree on each participant's vote. A "
                  "majority of the nodes can reach a decision despite crashes and partitions"),
    .family = "strong",
    .semantics = &semantics,
    .sources = sources,
    .survives = QUO_FAILURES_ALL_BUT_DISK,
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
    .options_size = sizeof (QuoPaxosCommitOptions),
    .faults = faults,
    .invariants = invariants,
    .caps = caps,
    .measures = measures,
  },
  .behaviour = {
    .state_size = sizeof (QuoPaxosCommitState),
    .ghost_size = sizeof (QuoPaxosCommitGhost),
    .read_initial = read_initial,
    .start = start,
    .restart = restart,
    .receive = receive,
    .timeout = quo_paxos_commit_leader_timeout,
    .request = request,
    .synced = synced,
    .command = quo_commit_command,
    .clear = quo_commit_site_clear,
    .size = quo_commit_site_size,
    .check = quo_paxos_commit_check,
    .finish = quo_paxos_commit_finish,
    .clear_ghost = quo_paxos_commit_clear_ghost,
    .ghost_bytes = quo_paxos_commit_ghost_bytes,
  },
};
