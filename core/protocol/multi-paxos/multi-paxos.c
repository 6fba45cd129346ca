/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* This file declares Multi-Paxos and hands each event to its rule. */

#include "base/gettext.h"
#include "contract/data-meaning.h"
#include "contract/label.h"
#include "protocol/multi-paxos/multi-paxos-private.h"

#define OPS (QUO_TAKES (QUO_OP_READ) | QUO_TAKES (QUO_OP_WRITE) | QUO_TAKES (QUO_OP_CAS))

static const char * const sources[] = {
  "L. Lamport, Paxos Made Simple, ACM SIGACT News 2001",
  "R. van Renesse, D. Altinbuken, Paxos Made Moderately Complex, ACM CSUR 2015",
  "H. Howard, D. Malkhi, A. Spiegelman, Flexible Paxos, OPODIS 2016",
  NULL,
};

static const char * const role_names[] = { "follower", "candidate", "leader", NULL };
static const char * const read_names[] = { "log", "local", NULL };

static const QuoRoleSpec roles[] = {
  [ROLE_FOLLOWER]
    = { "follower", N_("The node only responds to ballots started by other nodes"), QUO_TONE_NEUTRAL },
  [ROLE_CANDIDATE] = { "candidate", N_("The proposer is collecting promises (phase 1)"), QUO_TONE_WARN,
                       .meaning = QUO_MEANS_CANDIDATE },
  [ROLE_LEADER]
    = { "leader", N_("The leader proposes a command for each slot"), QUO_TONE_GOOD, TRUE,
        .meaning = QUO_MEANS_LEADER },
  { NULL },
};

static const QuoTransitionSpec transitions[] = {
  { N_("election timeout"), ROLE_FOLLOWER, ROLE_CANDIDATE },
  { N_("quorum of promises"), ROLE_CANDIDATE, ROLE_LEADER },
  { N_("higher ballot"), ROLE_CANDIDATE, ROLE_FOLLOWER },
  { N_("higher ballot"), ROLE_LEADER, ROLE_FOLLOWER },
  { NULL },
};

static const QuoFieldSpec fields[] = {
  [FIELD_ROLE]
    = { "role", N_("The node's role in the current ballot"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_ROLE, { NULL },
        { { "role", QUO_TYPE_ENUM, role_names } }, ROLE_FOLLOWER },
  [FIELD_BALLOT]
    = { "ballot", N_("Acceptor: the highest promised ballot; lower ballots are rejected"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_DURABLE, QUO_USE_EPOCH, { NULL },
        { { "ballot", QUO_TYPE_INT } } },
  [FIELD_LEADER]
    = { "leader", N_("The current leader, as known to this node"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN, { NULL },
        { { "leader", QUO_TYPE_NODE } }, QUO_NO_NODE },
  [FIELD_LOG]
    = { "log", N_("The command last accepted in each slot"),
        QUO_SHAPE_LOG, QUO_STORAGE_DURABLE, QUO_USE_LOG, { "slot", QUO_TYPE_INT },
        { QUO_MEMBER (Entry, command, "command", QUO_TYPE_NAME),
          QUO_MEMBER (Entry, client, "client", QUO_TYPE_NODE),
          QUO_MEMBER (Entry, serial, "serial", QUO_TYPE_INT) } },
  [FIELD_ACCEPTED_IN]
    = { "accepted-in", N_("The ballot in which each slot's command was accepted"),
        QUO_SHAPE_MAP, QUO_STORAGE_DURABLE, QUO_USE_PLAIN, { "slot", QUO_TYPE_INT },
        { { "ballot", QUO_TYPE_INT } } },
  [FIELD_COMMIT]
    = { "commit", N_("Highest slot up to which all commands are chosen and applied"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_DURABLE, QUO_USE_COMMIT, { NULL },
        { { "commit", QUO_TYPE_INT } } },
  [FIELD_STORE]
    = { "store", N_("The key-value state produced by the applied commands"),
        QUO_SHAPE_MAP, QUO_STORAGE_VOLATILE, QUO_USE_STORE,
        { "key", QUO_TYPE_NAME },
        { { "value", QUO_TYPE_NAME } } },
  [FIELD_SESSIONS]
    = { "sessions", N_("The latest applied request of each client, with its result"),
        QUO_SHAPE_MAP, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN,
        { "client", QUO_TYPE_NODE },
        { { "serial", QUO_TYPE_INT },
          { "status", QUO_TYPE_ENUM, quo_status_names },
          { "value", QUO_TYPE_NAME } } },
  [FIELD_DEADLINE]
    = { "deadline", N_("Time at which the node starts its own ballot"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_DEADLINE, { NULL },
        { { "deadline", QUO_TYPE_TIME } }, QUO_TIME_NEVER },
  { NULL },
};

static const QuoReplicaSpec replicas[] = {
  { .field = "commit", .log = "log", .leader_roles = 1 << ROLE_LEADER },
  { NULL },
};

static const QuoMessageSpec messages[] = {
  [MESSAGE_PREPARE]
    = { "Prepare", "Prepare (ballot {ballot}, from slot {first})",
        N_("Phase 1a: a proposer requests a promise"), FALSE, "ballot",
        { QUO_MEMBER (Prepare, ballot, "ballot", QUO_TYPE_INT),
          QUO_MEMBER (Prepare, first, "first", QUO_TYPE_INT) } },
  [MESSAGE_PROMISE]
    = { "Promise", "Promise (ballot {ballot}; {*})",
        N_("Phase 1b: an acceptor promises and reports the proposals that it has accepted"),
        TRUE, "ballot",
        { QUO_MEMBER (Ballot, ballot, "ballot", QUO_TYPE_INT) },
        { QUO_MEMBER (Vote, slot, "slot", QUO_TYPE_INT),
          QUO_MEMBER (Vote, ballot, "ballot", QUO_TYPE_INT),
          QUO_MEMBER (Vote, entry.command, "command", QUO_TYPE_NAME),
          QUO_MEMBER (Vote, entry.client, "client", QUO_TYPE_NODE),
          QUO_MEMBER (Vote, entry.serial, "serial", QUO_TYPE_INT) },
        .item = "slot {slot}: {command}",
        .cases = QUO_CASES ({ "#=0", "Promise (ballot {ballot})" }) },
  [MESSAGE_ACCEPT]
    = { "Accept", "Accept (ballot {ballot}, {#} slots from {first})",
        N_("Phase 2a: a proposer asks the acceptors to accept a value"), FALSE, "ballot",
        { QUO_MEMBER (Accept, ballot, "ballot", QUO_TYPE_INT),
          QUO_MEMBER (Accept, first, "first", QUO_TYPE_INT),
          QUO_MEMBER (Accept, commit, "commit", QUO_TYPE_INT) },
        { QUO_MEMBER (Entry, command, "command", QUO_TYPE_NAME),
          QUO_MEMBER (Entry, client, "client", QUO_TYPE_NODE),
          QUO_MEMBER (Entry, serial, "serial", QUO_TYPE_INT) },
        .routine = QUO_ROUTINE_EMPTY, .rounds = N_("heartbeats"),
        .item = "{command}",
        .cases = QUO_CASES (
          { "#=0", "heartbeat (ballot {ballot})" },
          { "#=1", "Accept (ballot {ballot}, slot {first}: {*})" }) },
  [MESSAGE_ACCEPTED]
    = { "Accepted", "Accepted (ballot {ballot}, {count} slots from {first})",
        N_("Phase 2b: an acceptor has accepted the proposal"), TRUE, "ballot",
        { QUO_MEMBER (Accepted, ballot, "ballot", QUO_TYPE_INT),
          QUO_MEMBER (Accepted, first, "first", QUO_TYPE_INT),
          QUO_MEMBER (Accepted, count, "count", QUO_TYPE_INT),
          QUO_MEMBER (Accepted, missing, "missing", QUO_TYPE_INT) },
        .routine = QUO_ROUTINE_ANSWER,
        .cases = QUO_CASES (
          { "count=0 missing!=0", "ack (slot {missing} is missing)" },
          { "count=0", "ack (ballot {ballot})" },
          { "count=1", "Accepted (ballot {ballot}, slot {first})" }) },
  [MESSAGE_REJECT]
    = { "Reject", "rejected (has promised ballot {ballot})",
        N_("The acceptor rejects a request because it has promised a higher ballot"), TRUE, "ballot",
        { QUO_MEMBER (Ballot, ballot, "ballot", QUO_TYPE_INT) },
        .is_refusal = TRUE },
  { NULL },
};

static const QuoTimerSpec timers[] = {
  [TIMER_ELECTION] = { "election", N_("No message from a leader arrived in time"), TRUE },
  [TIMER_HEARTBEAT] = { "heartbeat", N_("The next heartbeat is due") },
  { NULL },
};

static const QuoWriteSpec writes[] = {
  [WRITE_BALLOT] = { "ballot", N_("A ballot number, persisted before it is used"), TRUE },
  [WRITE_PROMISE] = { "promise", N_("A promise, persisted before it is sent"), TRUE },
  [WRITE_VOTE] = { "vote", N_("A vote, persisted before it is sent"), TRUE },
  { NULL },
};

static const QuoNoteSpec notes[] = {
  [NOTE_ADOPTED]
    /* Translators: a diagram label. A Paxos proposer adopts the value already accepted for this log
     * slot. */
    = { "adopted", N_("adopts {command} for slot {slot}"),
        N_("A proposer adopts a value that may already have been chosen"), QUO_TONE_INFO, TRUE,
        { { "slot", QUO_TYPE_INT }, { "command", QUO_TYPE_NAME } } },
  [NOTE_FILLED]
    /* Translators: a diagram label. A leader fills an empty log slot with a no-op. */
    = { "filled", N_("fills slot {slot} with a no-op"),
        N_("A new leader fills a gap in the log with a no-op"), QUO_TONE_WARN, TRUE,
        { { "slot", QUO_TYPE_INT }, { "command", QUO_TYPE_NAME } } },
  [NOTE_COMMIT]
    = { "commit", N_("commits {command} in slot {slot}"),
        N_("A slot and all earlier slots are chosen"), QUO_TONE_GOOD, TRUE,
        { { "slot", QUO_TYPE_INT }, { "command", QUO_TYPE_NAME } }, .meaning = QUO_MEANS_DURABLE },
  { NULL },
};

static const QuoOptionSpec options[] = {
  { "election-timeout", N_("How long a node waits to hear from a leader before it starts a ballot"),
    QUO_OPTION_RANGE, G_STRUCT_OFFSET (Options, election_timeout),
    "200ms..400ms", 0.0001, 3600 },
  { "heartbeat-interval", N_("Time between heartbeats"),
    QUO_OPTION_DURATION, G_STRUCT_OFFSET (Options, heartbeat_interval),
    "50ms", 0.0001, 3600 },
  { "window", N_("Maximum number of slots that the leader may propose beyond its commit index"),
    QUO_OPTION_INT, G_STRUCT_OFFSET (Options, window), "64", 1, 100000 },
  { "reads",
    N_("How reads are served: through the log, or from any node's local state, which may be stale"),
    QUO_OPTION_ENUM, G_STRUCT_OFFSET (Options, reads), "log", 0, 0, read_names },
  { "prepare-quorum", N_("Number of promises required in phase 1; 0 means a majority"),
    QUO_OPTION_INT, G_STRUCT_OFFSET (Options, prepare_quorum),
    "0", 0, QUO_BALLOT_NODES_MAX },
  { "accept-quorum",
    N_("Number of votes required in phase 2; 0 means a majority. The sum of the two quorum sizes "
       "must exceed the number of nodes"),
    QUO_OPTION_INT, G_STRUCT_OFFSET (Options, accept_quorum),
    "0", 0, QUO_BALLOT_NODES_MAX },
  { NULL },
};

static const QuoFaultSpec faults[] = {
  [FAULT_IGNORE_ACCEPTED]
    = { "ignore-accepted", N_("A proposer ignores the accepted values reported in promises") },
  [FAULT_FIRST_ACCEPTED]
    = { "first-accepted",
        N_("A proposer adopts the first reported value, not the one with the "
           "highest ballot") },
  [FAULT_BREAK_PROMISE]
    = { "break-promise",
        N_("An acceptor accepts a proposal although it has promised a higher ballot") },
  [FAULT_SKIP_SYNC]
    = { "skip-sync", N_("An acceptor responds without persisting its state") },
  [FAULT_LEARN_ANY_BALLOT]
    = { "learn-any-ballot",
        N_("When a slot is committed, a follower assumes that its local entry was chosen, even if "
           "that entry came from an earlier leader") },
  [FAULT_NO_SESSIONS]
    = { "no-sessions", N_("A request that is chosen in two slots is applied twice") },
  { NULL },
};

static const QuoInvariantSpec invariants[] = {
  [INVARIANT_AGREEMENT]
    = { "agreement", N_("Only one command is chosen for a slot"),
        "Lamport 2001, section 3" },
  [INVARIANT_LEARNED_IS_CHOSEN]
    = { "learned-is-chosen", N_("A node learns only a value that is chosen"),
        "Lamport 2001, section 2.1" },
  [INVARIANT_SAFE_PROPOSAL]
    = { "safe-proposal",
        N_("Each ballot proposes only one value. If a value was chosen in a lower ballot, the same "
           "value is proposed"),
        "Lamport 2001, P2b" },
  [INVARIANT_PROMISE_KEPT]
    = { "promise-kept", N_("An acceptor never takes part in a ballot lower than one that it has "
                           "promised"),
        "Lamport 2001, P1a" },
  [INVARIANT_APPLIED_ONCE]
    = { "applied-once", N_("A request takes effect in one slot only"),
        "van Renesse and Altinbuken 2015" },
  { NULL },
};

static const QuoMeasureSpec measures[] = {
  [MEASURE_TIME_TO_CHOOSE]
    = { "time-to-choose", "ns",
        N_("Time from a proposal until a quorum has accepted it. Without failures, this takes one "
           "message delay") },
  [MEASURE_CHOSEN] = { "chosen", "slots", N_("Slots with a chosen command") },
  [MEASURE_ELECTIONS]
    = { "elections", "ballots", N_("Ballots that received a quorum of promises") },
  { NULL },
};

static void
restart (QuoNode  *node,
         gpointer  state)
{
  quo_multi_paxos_replay (node);
  quo_multi_paxos_join (node, state, ROLE_FOLLOWER, quo_node_get (node, FIELD_BALLOT),
                        QUO_NO_NODE);
}

static void
start (QuoNode  *node,
       gpointer  state)
{
  restart (node, state);
  for (gint64 slot = 1; slot <= quo_node_get (node, FIELD_COMMIT); slot++)
    quo_multi_paxos_tell (node, QUO_TALLY_INHERITED, slot, quo_multi_paxos_entry (node, slot));
}

static void
receive (QuoNode          *node,
         gpointer          state,
         const QuoMessage *message)
{
  guint from = message->from;
  gint64 ballot;

  switch (message->kind)
    {
    case MESSAGE_PREPARE:
      quo_multi_paxos_on_prepare (node, state, from, quo_message_as (message, Prepare));
      break;
    case MESSAGE_PROMISE:
      ballot = quo_message_as (message, Ballot)->ballot;
      quo_multi_paxos_on_promise (node, state, from, ballot,
                                  quo_message_rows (message, Vote), message->n_rows);
      break;
    case MESSAGE_ACCEPT:
      quo_multi_paxos_on_accept (node, state, message);
      break;
    case MESSAGE_ACCEPTED:
      quo_multi_paxos_on_accepted (node, state, from, quo_message_as (message, Accepted));
      break;
    case MESSAGE_REJECT:
      ballot = quo_message_as (message, Ballot)->ballot;
      if (ballot > quo_node_get (node, FIELD_BALLOT))
        quo_multi_paxos_join (node, state, ROLE_FOLLOWER, ballot, QUO_NO_NODE);
      break;
    default:
      g_assert_not_reached ();
    }
}

static void
synced (QuoNode       *node,
        gpointer       state,
        guint          write,
        gconstpointer  item)
{
  const Answer *answer = item;

  if (write == WRITE_BALLOT)
    {
      quo_multi_paxos_prepare (node, state, *(const gint64 *) item);
      return;
    }

  /* Answers that skip the disk can overtake the node's answer to itself. */
  if (quo_node_has_fault (node, FAULT_SKIP_SYNC)
      && answer->slots.ballot < quo_node_get (node, FIELD_BALLOT))
    return;

  quo_multi_paxos_answer (node, write, answer);
  if (answer->to == quo_node_index (node))
    quo_multi_paxos_on_accepted (node, state, answer->to, &answer->slots);
}

static void
timeout (QuoNode  *node,
         gpointer  state,
         guint     timer,
         gint64    arg)
{
  gboolean is_leader = quo_node_role (node) == ROLE_LEADER;

  if (timer == TIMER_HEARTBEAT && is_leader)
    quo_multi_paxos_heartbeat (node, state);
  else if (timer == TIMER_ELECTION && !is_leader)
    quo_multi_paxos_stand (node, state);
}

static void
request (QuoNode     *node,
         gpointer     state,
         const QuoOp *op)
{
  const Options *chosen = quo_node_options (node);

  if ((QUO_TAKES (op->kind) & OPS) == 0)
    quo_node_reply (node, op->client, op->serial, QUO_STATUS_FAILED, 0);
  else if (op->kind == QUO_OP_READ && chosen->reads == READS_LOCAL)
    quo_node_reply (node, op->client, op->serial, QUO_STATUS_OK,
                    quo_node_cell (node, FIELD_STORE, op->key, 0));
  else if (quo_node_role (node) == ROLE_LEADER)
    quo_multi_paxos_submit (node, state, op);
  else
    quo_node_redirect (node, op->client, op->serial,
                       (int) quo_node_get (node, FIELD_LEADER));
}

static gsize
size (gconstpointer state)
{
  const Leader *self = state;

  return quo_map_blocks_bytes (&self->reported, sizeof (Vote)) + quo_map_bytes (&self->voters)
         + quo_map_bytes (&self->missing) + quo_map_bytes (&self->waiting);
}

static const QuoGuideSpec guide[] = {
  { "reads", "log", N_ ("Each read goes through the log") },
  { "reads", "local", N_ ("Any node answers, so reads may be stale") },
  { "prepare-quorum" },
  { "accept-quorum" },
  { NULL },
};

static gboolean
is_quorum (const QuoCluster *cluster, guint leader, const guint8 *nodes)
{
  const Options *chosen = quo_cluster_options (cluster);
  guint64 voters = 0;

  for (guint i = 0; i < quo_cluster_n_nodes (cluster); i++)
    voters |= nodes[i] ? QUO_BALLOT_VOTER (i) : 0;

  return quo_ballot_is_quorum (voters, chosen->accept_quorum, quo_cluster_n_nodes (cluster));
}

static const QuoSemantics semantics = {
  .epochs = NC_ ("name", "ballots"),
  .data = &(const QuoDataSemantics){ .is_quorum = is_quorum },
  .about = QUO_ABOUT_LEADER | QUO_ABOUT_REPLICAS,
  .guide = guide,
  .timeout = "election-timeout",
  .n_timeouts = 3,
  .timer_triggers = { "election timeout" },
  .deadline = QUO_DEADLINE_ELECTION,
  .tested_by = {
    [INVARIANT_AGREEMENT] = QUO_TESTED_BY_UPDATE,
    [INVARIANT_LEARNED_IS_CHOSEN] = QUO_TESTED_BY_UPDATE,
    [INVARIANT_SAFE_PROPOSAL] = QUO_TESTED_BY_UPDATE,
    [INVARIANT_APPLIED_ONCE] = QUO_TESTED_BY_UPDATE,
  },
  .remedies = quo_multi_paxos_remedies,
  .commentary = &quo_multi_paxos_commentary,
  .section = QUO_SECTION_PAXOS,
  .icon = QUO_TOPIC_LEADER,
};

const QuoProtocol quo_multi_paxos = {
  .declaration = {
    .id = "multi-paxos",
    .title = N_("Multi-Paxos"),
    .summary = N_("Each slot of a replicated log is decided by Paxos. A leader collects promises "
                  "once, and then commits each command in one round trip"),
    .family = "strong",
    .semantics = &semantics,
    .survives = QUO_FAILURES_ALL_BUT_DISK,
    .ops = OPS,
    .n_nodes_max = QUO_BALLOT_NODES_MAX,
    .sources = sources,
    .roles = roles,
    .transitions = transitions,
    .fields = fields,
    .messages = messages,
    .timers = timers,
    .writes = writes,
    .notes = notes,
    .options = options,
    .options_size = sizeof (Options),
    .faults = faults,
    .invariants = invariants,
    .measures = measures,
    .replicas = replicas,
  },
  .behaviour = {
    .state_size = sizeof (Leader),
    .ghost_size = sizeof (Ghost),
    .kept_tables = 1 << FIELD_STORE | 1 << FIELD_SESSIONS,
    .read_initial = quo_multi_paxos_read_initial,
    .start = start,
    .restart = restart,
    .receive = receive,
    .synced = synced,
    .timeout = timeout,
    .request = request,
    .clear = quo_multi_paxos_clear,
    .size = size,
    .check = quo_multi_paxos_check,
    .finish = quo_multi_paxos_finish,
    .clear_ghost = quo_multi_paxos_clear_ghost,
    .ghost_bytes = quo_multi_paxos_ghost_bytes,
    .recovery_cache = quo_multi_paxos_recovery_cache,
  },
};
