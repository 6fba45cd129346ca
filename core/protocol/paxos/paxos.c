/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* This file declares Paxos and hands each event to its rule. */

#include "base/gettext.h"
#include "contract/card-spec.h"
#include "contract/initial-disk.h"
#include "contract/label.h"
#include "contract/meaning.h"
#include "protocol/paxos/synod-private.h"

static const char * const sources[] = {
  "L. Lamport, The Part-Time Parliament, ACM TOCS 1998",
  "L. Lamport, Paxos Made Simple, ACM SIGACT News 2001",
  "H. Howard, D. Malkhi, A. Spiegelman, Flexible Paxos, OPODIS 2016",
  NULL,
};

static const char * const role_names[] = {
  "undecided", "preparing", "proposing", "decided", NULL,
};

static const QuoRoleSpec roles[] = {
  [ROLE_UNDECIDED]
    = { "undecided", N_("The node only responds to ballots started by other nodes"), QUO_TONE_NEUTRAL },
  [ROLE_PREPARING] = { "preparing", N_("The proposer is collecting promises (phase 1)"), QUO_TONE_WARN,
                       .meaning = QUO_MEANS_CANDIDATE },
  [ROLE_PROPOSING] = { "proposing", N_("The proposer is collecting votes (phase 2)"), QUO_TONE_INFO,
                       .meaning = QUO_MEANS_CANDIDATE },
  [ROLE_DECIDED] = { "decided", N_("The node has learned the chosen value"), QUO_TONE_GOOD,
                     .meaning = QUO_MEANS_CHOSEN },
  { NULL },
};

static const QuoTransitionSpec transitions[] = {
  { N_("new ballot"), ROLE_UNDECIDED, ROLE_PREPARING },
  { N_("quorum of promises"), ROLE_PREPARING, ROLE_PROPOSING },
  { N_("quorum of votes"), ROLE_PROPOSING, ROLE_DECIDED },
  { N_("new ballot"), ROLE_PROPOSING, ROLE_PREPARING },
  { N_("rejected"), ROLE_PREPARING, ROLE_UNDECIDED },
  { N_("rejected"), ROLE_PROPOSING, ROLE_UNDECIDED },
  { N_("result"), ROLE_UNDECIDED, ROLE_DECIDED },
  { N_("result"), ROLE_PREPARING, ROLE_DECIDED },
  { NULL },
};

static const QuoFieldSpec fields[] = {
  [FIELD_ROLE]
    = { "role", N_("The node's progress towards a decision"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_ROLE, { NULL },
        { { "role", QUO_TYPE_ENUM, role_names } }, ROLE_UNDECIDED },
  [FIELD_PROMISED]
    = { "promised", N_("Acceptor: the highest promised ballot; lower ballots are rejected"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_DURABLE, QUO_USE_EPOCH, { NULL },
        { { "promised", QUO_TYPE_INT } } },
  [FIELD_ACCEPTED_IN]
    = { "accepted-in", N_("Acceptor: the ballot of the last accepted proposal"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_DURABLE, QUO_USE_PLAIN, { NULL },
        { { "accepted-in", QUO_TYPE_INT } } },
  [FIELD_ACCEPTED]
    = { "accepted", N_("Acceptor: the value of the last accepted proposal"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_DURABLE, QUO_USE_PLAIN, { NULL },
        { { "accepted", QUO_TYPE_NAME } } },
  [FIELD_TRIED]
    = { "tried", N_("Proposer: the latest ballot started"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_DURABLE, QUO_USE_PLAIN, { NULL },
        { { "tried", QUO_TYPE_INT } } },
  [FIELD_PROPOSAL]
    = { "proposal", N_("Proposer: the proposed value"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN, { NULL },
        { { "proposal", QUO_TYPE_NAME } } },
  [FIELD_CHOSEN]
    = { "chosen", N_("Learner: the chosen value"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN, { NULL },
        { { "chosen", QUO_TYPE_NAME } } },
  [FIELD_DEADLINE]
    = { "deadline", N_("Time at which the node stops waiting for a result"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_DEADLINE, { NULL },
        { { "deadline", QUO_TYPE_TIME } }, QUO_TIME_NEVER },
  { NULL },
};

static const QuoMessageSpec messages[] = {
  [MESSAGE_PREPARE]
    = { "Prepare", "Prepare (ballot {ballot})",
        N_("Phase 1a: a proposer requests a promise"), FALSE, "ballot",
        { QUO_MEMBER (Ballot, ballot, "ballot", QUO_TYPE_INT) } },
  [MESSAGE_PROMISE]
    = { "Promise", "Promise (ballot {ballot}; {value} from ballot {accepted-in})",
        N_("Phase 1b: an acceptor promises and reports the proposals that it has accepted"),
        TRUE, "ballot",
        { QUO_MEMBER (Promise, ballot, "ballot", QUO_TYPE_INT),
          QUO_MEMBER (Promise, accepted_in, "accepted-in", QUO_TYPE_INT),
          QUO_MEMBER (Promise, value, "value", QUO_TYPE_NAME) },
        .cases = QUO_CASES ({ "value=", "Promise (ballot {ballot})" }) },
  [MESSAGE_ACCEPT]
    = { "Accept", "Accept (ballot {ballot}, value {value})",
        N_("Phase 2a: a proposer asks the acceptors to accept a value"), FALSE, "ballot",
        { QUO_MEMBER (Proposal, ballot, "ballot", QUO_TYPE_INT),
          QUO_MEMBER (Proposal, value, "value", QUO_TYPE_NAME) } },
  [MESSAGE_ACCEPTED]
    = { "Accepted", "Accepted (ballot {ballot})",
        N_("Phase 2b: an acceptor has accepted the proposal"),
        TRUE, "ballot",
        { QUO_MEMBER (Ballot, ballot, "ballot", QUO_TYPE_INT) } },
  [MESSAGE_REJECT]
    = { "Reject", "rejected (has promised ballot {ballot})",
        N_("The acceptor rejects a request because it has promised a higher ballot"), TRUE, "ballot",
        { QUO_MEMBER (Ballot, ballot, "ballot", QUO_TYPE_INT) },
        .is_refusal = TRUE },
  [MESSAGE_CHOSEN]
    = { "Chosen", "Chosen (value {value})", N_("A learner announces the chosen value"),
        FALSE, NULL,
        { QUO_MEMBER (Chosen, value, "value", QUO_TYPE_NAME) } },
  [MESSAGE_ASK]
    = { "Ask", "Ask", N_("A learner asks whether a value is chosen"),
        .routine = QUO_ROUTINE_ALWAYS, .rounds = N_("queries") },
  { NULL },
};

static const QuoTimerSpec timers[] = {
  [TIMER_RETRY] = { "retry", N_("No result arrived in time"), TRUE },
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
    = { "adopted", N_("adopts {value}"),
        N_("A proposer adopts a value that may already have been chosen"), QUO_TONE_INFO, TRUE,
        { QUO_MEMBER (Proposal, ballot, "ballot", QUO_TYPE_INT),
          QUO_MEMBER (Proposal, value, "value", QUO_TYPE_NAME) } },
  [NOTE_LEARNED]
    = { "learned", N_("learns {value}"), N_("A node learns the chosen value"),
        QUO_TONE_GOOD, TRUE,
        { { "value", QUO_TYPE_NAME } }, .meaning = QUO_MEANS_CHOSEN },
  { NULL },
};

static const QuoCommandSpec commands[] = {
  [COMMAND_PROPOSE]
    = { "propose", N_("The node proposes a value"),
        { { "value", QUO_TYPE_NAME } } },
  { NULL },
};

static const QuoOptionSpec options[] = {
  { "proposers",
    N_("Number of nodes that propose a value at startup, counted from the first node"),
    QUO_OPTION_INT, G_STRUCT_OFFSET (Options, n_proposers),
    "1", 0, QUO_BALLOT_NODES_MAX },
  { "retry-timeout", N_("How long a node waits for a result"),
    QUO_OPTION_RANGE, G_STRUCT_OFFSET (Options, retry_timeout),
    "400ms..800ms", 0.0001, 3600 },
  { "back-off", N_("How long a rejected proposer waits before its next ballot"),
    QUO_OPTION_RANGE, G_STRUCT_OFFSET (Options, back_off),
    "50ms..300ms", 0.0001, 3600 },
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
  [FAULT_VOTE_WITHOUT_PROMISE]
    = { "vote-without-promise", N_("Accepting a proposal does not raise the acceptor's "
                                   "promised ballot") },
  [FAULT_SKIP_SYNC]
    = { "skip-sync", N_("An acceptor responds without persisting its state") },
  [FAULT_COUNT_OLD_VOTES]
    = { "count-old-votes", N_("A proposer counts votes from its earlier ballots") },
  [FAULT_PROPOSE_NO_OP]
    = { "propose-no-op",
        N_("A node that has no value to propose submits a no-op instead of asking which value was "
           "chosen") },
  { NULL },
};

static const QuoInvariantSpec invariants[] = {
  [INVARIANT_AGREEMENT]
    = { "agreement", N_("Only one value is chosen"), "Lamport 2001, section 2.1" },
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
  [INVARIANT_VALIDITY]
    = { "validity", N_("The chosen value is one that was proposed"),
        "Lamport 2001, section 2.1" },
  { NULL },
};

static const QuoMeasureSpec measures[] = {
  [MEASURE_TIME_TO_CHOOSE]
    = { "time-to-choose", "ns",
        N_("Time from the first proposal until a quorum has accepted a value. Without failures, "
           "this takes three message delays") },
  [MEASURE_BALLOTS] = { "ballots", "ballots", N_("Ballots started") },
  { NULL },
};

static void
restart (QuoNode  *node,
         gpointer  state)
{
  const Options *chosen = quo_node_options (node);

  if (quo_node_index (node) < chosen->n_proposers)
    quo_synod_propose (node, state, 0);
  else
    quo_synod_wait (node);
}

static void
start (QuoNode  *node,
       gpointer  state)
{
  gint64 value = quo_node_get (node, FIELD_ACCEPTED);

  /* A vote that the scenario put on the disk was proposed before the run. */
  if (value != 0)
    quo_node_tell (node, &(QuoTallyFact) { FACT_WISHED, .value = value });
  restart (node, state);
}

static void
receive (QuoNode          *node,
         gpointer          state,
         const QuoMessage *message)
{
  Chosen chosen = { .value = quo_node_get (node, FIELD_CHOSEN) };
  guint from = message->from;

  switch (message->kind)
    {
    case MESSAGE_PREPARE:
      quo_synod_on_prepare (node, from, quo_message_as (message, Ballot)->ballot);
      break;
    case MESSAGE_PROMISE:
      quo_synod_on_promise (node, state, from, quo_message_as (message, Promise));
      break;
    case MESSAGE_ACCEPT:
      quo_synod_on_accept (node, from, quo_message_as (message, Proposal));
      break;
    case MESSAGE_ACCEPTED:
      quo_synod_on_accepted (node, state, from, quo_message_as (message, Ballot)->ballot);
      break;
    case MESSAGE_REJECT:
      quo_synod_on_reject (node, state, quo_message_as (message, Ballot)->ballot);
      break;
    case MESSAGE_CHOSEN:
      quo_synod_learn (node, quo_message_as (message, Chosen));
      break;
    case MESSAGE_ASK:
      if (chosen.value != 0)
        quo_node_send (node, from, MESSAGE_CHOSEN, &chosen);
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
      quo_synod_prepare (node, *(const gint64 *) item);
      return;
    }

  /* Answers that skip the disk can overtake the node's answer to itself. */
  if (quo_node_has_fault (node, FAULT_SKIP_SYNC)
      && answer->promise.ballot < quo_node_get (node, FIELD_PROMISED))
    return;

  quo_synod_answer (node, write, answer);
  if (answer->to != quo_node_index (node))
    return;
  if (write == WRITE_PROMISE)
    quo_synod_on_promise (node, state, answer->to, &answer->promise);
  else
    quo_synod_on_accepted (node, state, answer->to, answer->promise.ballot);
}

static void
timeout (QuoNode  *node,
         gpointer  state,
         guint     timer,
         gint64    arg)
{
  quo_synod_retry (node, state);
}

static void
command (QuoNode      *node,
         gpointer      state,
         guint         kind,
         const gint64 *args)
{
  quo_synod_propose (node, state, args[0]);
}

static void
read_initial (QuoInitialDisk *disk)
{
  gint64 ballot = quo_initial_scalar (disk, FIELD_ACCEPTED_IN);

  if (ballot > quo_initial_scalar (disk, FIELD_PROMISED))
    quo_initial_warn_field (disk, FIELD_ACCEPTED_IN,
                            _("the accepted ballot is higher than the promised ballot"));
  if ((ballot > 0) != (quo_initial_scalar (disk, FIELD_ACCEPTED) != 0))
    quo_initial_warn_field (disk, ballot > 0 ? FIELD_ACCEPTED_IN : FIELD_ACCEPTED,
                            _("“accepted” and “accepted-in” must be specified together"));
  quo_initial_check_range (disk, FIELD_PROMISED, 0, G_MAXINT64);
  quo_initial_check_range (disk, FIELD_ACCEPTED_IN, 0, G_MAXINT64);
  quo_initial_check_range (disk, FIELD_TRIED, 0, G_MAXINT64);
}

static const QuoCardSpec card = {
  .values = { "chosen" },
  .intents = "accepted",
  .proposals = 1 << MESSAGE_PROMISE | 1 << MESSAGE_ACCEPT,
  .has_one_value = TRUE,
};

static const QuoGuideSpec guide[] = { { "prepare-quorum" }, { "accept-quorum" }, { NULL } };

static const QuoSemantics semantics = {
  .epochs = NC_ ("name", "ballots"),
  .about = QUO_ABOUT_CHOICE,
  .guide = guide,
  .timeout = "retry-timeout",
  .n_timeouts = 3,
  .remedies = quo_paxos_remedies,
  .commentary = &quo_paxos_commentary,
  .section = QUO_SECTION_PAXOS,
  .icon = QUO_TOPIC_LEADER,
};

const QuoProtocol quo_paxos = {
  .declaration = {
    .id = "paxos",
    .title = N_("Paxos"),
    .summary = N_("Nodes agree on a single value. A proposer first collects promises from a "
                  "majority, and then asks a majority to accept the value"),
    .family = "strong",
    .semantics = &semantics,
    .survives = QUO_FAILURES_ALL_BUT_DISK,
    .n_nodes_max = QUO_BALLOT_NODES_MAX,
    .sources = sources,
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
    .options_size = sizeof (Options),
    .faults = faults,
    .invariants = invariants,
    .measures = measures,
  },
  .behaviour = {
    .state_size = sizeof (Proposer),
    .ghost_size = sizeof (Ghost),
    .read_initial = read_initial,
    .start = start,
    .restart = restart,
    .receive = receive,
    .synced = synced,
    .timeout = timeout,
    .command = command,
    .check = quo_synod_check,
    .finish = quo_synod_finish,
    .clear_ghost = quo_synod_clear_ghost,
    .ghost_bytes = quo_synod_ghost_bytes,
  },
};
