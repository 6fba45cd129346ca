/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* This file declares the snapshot and hands each event to its rule. */

#include "base/gettext.h"
#include "contract/card-spec.h"
#include "contract/data-meaning.h"
#include "contract/work-meaning.h"
#include "protocol/chandy-lamport/snapshot-private.h"

enum { PURPOSE_WAIT, PURPOSE_PEER, PURPOSE_AMOUNT };

typedef struct { gint64 to, amount; } TransferCommand;

static const char * const sources[] = {
  "K. M. Chandy, L. Lamport, Distributed Snapshots: Determining Global States of "
  "Distributed Systems, ACM TOCS 1985",
  NULL,
};

static const char * const role_names[] = { "running", "recording", "recorded", NULL };

static const QuoRoleSpec roles[] = {
  [ROLE_RUNNING] = { "running", N_("The node has not yet taken part in a snapshot"), QUO_TONE_NEUTRAL },
  [ROLE_RECORDING]
    = { "recording", N_("The node has recorded its balance and is recording its incoming channels"),
        QUO_TONE_WARN, .meaning = QUO_MEANS_RECORDED },
  [ROLE_RECORDED]
    = { "recorded", N_("The node has finished its part of the snapshot"), QUO_TONE_GOOD,
        .meaning = QUO_MEANS_SNAPSHOT_DONE },
  { NULL },
};

static const QuoTransitionSpec transitions[] = {
  /* Translators: a state transition. The node initiates a snapshot or receives its first marker. */
  { N_("starts snapshot or receives marker"), ROLE_RUNNING, ROLE_RECORDING },
  /* Translators: a state transition. The node receives the last marker of a snapshot. */
  { N_("last marker"), ROLE_RECORDING, ROLE_RECORDED },
  { N_("next snapshot"), ROLE_RECORDED, ROLE_RECORDING },
  { NULL },
};

static const QuoFieldSpec fields[] = {
  [FIELD_ROLE]
    = { "role", N_("The node's progress in the latest snapshot"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_ROLE, { NULL },
        { { "role", QUO_TYPE_ENUM, role_names } }, ROLE_RUNNING },
  [FIELD_BALANCE]
    = { "balance", N_("The node's current balance"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN, { NULL },
        { { "balance", QUO_TYPE_INT } } },
  [FIELD_SNAPSHOT]
    = { "snapshot", N_("The latest snapshot that the node has recorded"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_EPOCH, { NULL },
        { { "snapshot", QUO_TYPE_INT } } },
  [FIELD_PARTS]
    = { "parts", N_("The state that the node has recorded for each snapshot, and the number of "
                    "channels that it is still recording"),
        QUO_SHAPE_MAP, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN,
        { "snapshot", QUO_TYPE_INT },
        { { "balance", QUO_TYPE_INT },
          { "in-transit", QUO_TYPE_INT },
          { "open", QUO_TYPE_INT } } },
  [FIELD_MARKERS]
    = { "markers", N_("The latest marker on each incoming channel"),
        QUO_SHAPE_MAP, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN,
        { "from", QUO_TYPE_NODE },
        { { "snapshot", QUO_TYPE_INT } } },
  { NULL },
};

static const QuoMessageSpec messages[] = {
  [MESSAGE_TRANSFER]
    = { "Transfer", "Transfer (amount {amount})", N_("Transfers money to a neighbour"),
        FALSE, NULL,
        { QUO_MEMBER (Packet, number, "number", QUO_TYPE_INT),
          QUO_MEMBER (Packet, value, "amount", QUO_TYPE_INT) } },
  [MESSAGE_MARKER]
    = { "Marker", "Marker (snapshot {snapshot})",
        N_("Marker that separates the messages sent before a snapshot from those sent after it"),
        FALSE, "snapshot",
        { QUO_MEMBER (Packet, number, "number", QUO_TYPE_INT),
          QUO_MEMBER (Packet, value, "snapshot", QUO_TYPE_INT) } },
  { NULL },
};

static const QuoTimerSpec timers[] = {
  [TIMER_TRANSFER] = { "transfer", N_("The next transfer is due") },
  [TIMER_SNAPSHOT] = { "snapshot", N_("The next snapshot is due") },
  [TIMER_MARKERS] = { "markers", N_("The node sends its delayed markers (injected bug)") },
  { NULL },
};

static const QuoNoteSpec notes[] = {
  [NOTE_RECORDED]
    /* Translators: a diagram label. A node records its account balance in a snapshot. */
    = { "recorded", N_("records a balance of {amount}"),
        N_("A node records its own state"), QUO_TONE_INFO, TRUE,
        { { "snapshot", QUO_TYPE_INT }, { "amount", QUO_TYPE_INT } },
        .meaning = QUO_MEANS_RECORDED },
  [NOTE_CAUGHT]
    = { "caught", N_("records {amount} in transit"),
        N_("A transfer that crosses the cut is recorded as channel state"), QUO_TONE_WARN, TRUE,
        { { "snapshot", QUO_TYPE_INT }, { "amount", QUO_TYPE_INT } },
        .meaning = QUO_MEANS_IN_TRANSIT },
  [NOTE_FINISHED]
    /* Translators: a diagram label. A node has finished its snapshot, with this account balance and
     * this amount in transit. */
    = { "finished", N_("has recorded a balance of {balance}, and {in-transit} in transit"),
        N_("A marker has arrived on every incoming channel"), QUO_TONE_GOOD, TRUE,
        { { "snapshot", QUO_TYPE_INT },
          { "balance", QUO_TYPE_INT },
          { "in-transit", QUO_TYPE_INT } }, .meaning = QUO_MEANS_SNAPSHOT_DONE },
  [NOTE_DECLINED]
    = { "declined", N_("declines a transfer"),
        N_("A transfer is rejected because the receiver is not a neighbour or the amount is not "
           "between 1 and the sender's balance"),
        QUO_TONE_WARN, FALSE },
  { NULL },
};

static const QuoCommandSpec commands[] = {
  [COMMAND_SNAPSHOT]
    = { "snapshot",
        N_("The node initiates a snapshot, unless it is still recording one"),
        .label = N_("start snapshot") },
  [COMMAND_TRANSFER]
    = { "transfer", N_("The node sends money to a neighbour"),
        { { "to", QUO_TYPE_NODE }, { "amount", QUO_TYPE_INT } },
        .label = N_("transfer {amount} to {to}") },
  { NULL },
};

static const QuoOptionSpec options[] = {
  { "balance", N_("Initial balance of each node"),
    QUO_OPTION_INT, G_STRUCT_OFFSET (Options, balance), "100", 0, 1e9 },
  { "transfer-interval",
    N_("Mean time between a node's transfers. If this is 0, only scripted transfers occur"),
    QUO_OPTION_DURATION, G_STRUCT_OFFSET (Options, transfer_interval),
    "200ms", 0, 3600 },
  { "snapshot-interval",
    N_("Interval between snapshots initiated by the first node. If this is 0, only scripted "
       "snapshots occur"),
    QUO_OPTION_DURATION, G_STRUCT_OFFSET (Options, snapshot_interval),
    "1s", 0, 3600 },
  { "keep-order",
    N_("Channels deliver messages in FIFO order and without duplicates, even if the network does "
       "not"),
    QUO_OPTION_BOOL, G_STRUCT_OFFSET (Options, keeps_order), "true" },
  { NULL },
};

static const QuoFaultSpec faults[] = {
  [FAULT_FORGET_CHANNELS]
    = { "forget-channels",
        N_("Nodes record their balances but not the messages in transit") },
  [FAULT_LATE_MARKERS]
    = { "late-markers",
        N_("A node keeps sending transfers for 20 ms before it sends its markers") },
  [FAULT_ONE_MARKER_ENDS]
    = { "one-marker-ends",
        N_("The first marker ends the recording of all channels") },
  [FAULT_RECORD_PAST_MARKER]
    = { "record-past-marker",
        N_("A node keeps recording every channel until the last marker arrives") },
  { NULL },
};

static const QuoInvariantSpec invariants[] = {
  [INVARIANT_CONSISTENT_CUT]
    = { "consistent-cut",
        N_("If a snapshot includes the receipt of a transfer, it also includes the corresponding "
           "send"),
        "Chandy and Lamport 1985, section 3.1" },
  [INVARIANT_CHANNEL_STATE]
    = { "channel-state",
        N_("The recorded channel states contain exactly the messages sent before the cut and "
           "received after it"),
        "Chandy and Lamport 1985, section 3.1" },
  [INVARIANT_CONSERVATION]
    = { "conservation", N_("The amounts in a snapshot add up to the total amount of money in the "
                           "bank"),
        "Chandy and Lamport 1985, section 4" },
  { NULL },
};

static const QuoMeasureSpec measures[] = {
  [MEASURE_SNAPSHOT_TIME]
    = { "snapshot-time", "ns",
        N_("Time from the start of a snapshot until all nodes have finished recording") },
  [MEASURE_TOTAL] = { "total", "1", N_("Total amount of money in a completed snapshot") },
  [MEASURE_IN_TRANSIT]
    = { "in-transit", "1",
        N_("Amount of money recorded as in transit in a completed snapshot") },
  { NULL },
};

static void
plan_transfer (QuoNode *node)
{
  const Options *chosen = quo_node_options (node);
  guint64 longest = 2 * (guint64) chosen->transfer_interval;

  if (longest > 0)
    {
      guint64 delay = 1 + quo_node_random_below (node, PURPOSE_WAIT, longest);

      quo_node_set_timer (node, TIMER_TRANSFER, (QuoTime) delay);
    }
}

static void
plan_snapshot (QuoNode *node)
{
  const Options *chosen = quo_node_options (node);

  if (chosen->snapshot_interval > 0 && quo_node_index (node) == 0)
    quo_node_set_timer (node, TIMER_SNAPSHOT, chosen->snapshot_interval);
}

/* The paper has no crashes. A node that restarts has lost its money and its channels. */
static void
start (QuoNode  *node,
       gpointer  state)
{
  const Options *chosen = quo_node_options (node);

  quo_node_set (node, FIELD_BALANCE, chosen->balance);
  quo_node_tell (node, &(Fact) { FACT_OPENED, chosen->balance });
  plan_transfer (node);
  plan_snapshot (node);
}

static void
receive (QuoNode          *node,
         gpointer          state,
         const QuoMessage *message)
{
  const Options *chosen = quo_node_options (node);
  Arrival arrival = { message->kind, *quo_message_as (message, Packet) };

  /* Channels count in either mode, because a script can change the option. */
  quo_snapshot_enqueue (state, message->from, &arrival);
  if (!chosen->keeps_order)
    quo_snapshot_deliver (node, state, message->from, &arrival);
  while (quo_snapshot_dequeue (state, message->from, &arrival))
    if (chosen->keeps_order)
      quo_snapshot_deliver (node, state, message->from, &arrival);
}

/* Sends up to half of the balance to some neighbour. */
static void
transfer_at_random (QuoNode  *node,
                    Channels *channels)
{
  guint64 most = (guint64) (quo_node_get (node, FIELD_BALANCE) + 1) / 2;
  guint to;

  if (most == 0 || quo_node_random_neighbours (node, PURPOSE_PEER, 1, &to) == 0)
    return;

  guint64 amount = 1 + quo_node_random_below (node, PURPOSE_AMOUNT, most);
  quo_snapshot_transfer (node, channels, to, (gint64) amount);
}

static void
timeout (QuoNode  *node,
         gpointer  state,
         guint     timer,
         gint64    arg)
{
  if (timer == TIMER_TRANSFER)
    {
      transfer_at_random (node, state);
      plan_transfer (node);
    }
  else if (timer == TIMER_SNAPSHOT)
    {
      quo_snapshot_begin (node, state);
      plan_snapshot (node);
    }
  else if (quo_node_get (node, FIELD_SNAPSHOT) > 0)
    quo_snapshot_send_markers (node, state);
}

static void
command (QuoNode      *node,
         gpointer      state,
         guint         kind,
         const gint64 *args)
{
  const TransferCommand *transfer = (gconstpointer) args;

  if (kind == COMMAND_SNAPSHOT)
    quo_snapshot_begin (node, state);
  else
    quo_snapshot_transfer (node, state, transfer->to, transfer->amount);
}

static const QuoCardSpec card = {
  .readings = {
    { "balance", N_("balance"), QUO_CASES ({ "", "{value}" }) },
    { "parts", N_("recorded"), QUO_CASES ({ "in-transit=0", "{balance}" },
                                          { "", "{balance} + {in-transit}" }) },
  },
};

static const QuoGuideSpec guide[] = { { "keep-order" }, { NULL } };

static const QuoDataSemantics data_semantics = {
  .cut_invariant = INVARIANT_CONSISTENT_CUT,
  .state_column = 1,
  .channels_column = 2,
};

static const QuoWorkSemantics work_semantics = {
  .load_timers = 1 << TIMER_TRANSFER | 1 << TIMER_SNAPSHOT,
};

static const QuoSemantics semantics = {
  .work = &work_semantics,
  .epochs = NC_ ("name", "snapshots"),
  .about = QUO_ABOUT_SNAPSHOT,
  .data = &data_semantics,
  .guide = guide,
  .remedies = quo_chandy_lamport_remedies,
  .commentary = &quo_chandy_lamport_commentary,
  .section = QUO_SECTION_CLOCKS,
  .icon = QUO_TOPIC_CLOCKS,
};

const QuoProtocol quo_chandy_lamport = {
  .declaration = {
    .id = "chandy-lamport",
    .title = N_("Chandy-Lamport snapshots"),
    .summary = N_("Markers record a consistent global state of a bank, including money in "
                  "transit, without stopping the transfers"),
    .family = "causal",
    .semantics = &semantics,
    .survives = QUO_FAILURE_PAUSE | QUO_FAILURE_DELAY | QUO_FAILURE_DUPLICATE
                | QUO_FAILURE_SKEW,
    .n_nodes_max = 1000,
    .sources = sources,
    .uses_topology = TRUE,
    .roles = roles,
    .transitions = transitions,
    .fields = fields,
    .card = &card,
    .messages = messages,
    .timers = timers,
    .notes = notes,
    .commands = commands,
    .options = options,
    .options_size = sizeof (Options),
    .faults = faults,
    .invariants = invariants,
    .measures = measures,
  },
  .behaviour = {
    .state_size = sizeof (Channels),
    .ghost_size = sizeof (Ghost),
    .kept_tables = 1 << FIELD_PARTS | 1 << FIELD_MARKERS,
    .start = start,
    .receive = receive,
    .timeout = timeout,
    .command = command,
    .size = quo_snapshot_size,
    .clear = quo_snapshot_clear,
    .check = quo_snapshot_check,
    .clear_ghost = quo_snapshot_clear_ghost,
    .ghost_bytes = quo_snapshot_ghost_bytes,
  },
};
