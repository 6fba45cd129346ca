/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* This file declares the phi accrual detector and hands each event to its rule. */

#include "base/gettext.h"
#include "contract/card-spec.h"
#include "contract/initial-disk.h"
#include "contract/meaning.h"
#include "protocol/phi-accrual/phi-private.h"

static const char * const sources[] = {
  "N. Hayashibara, X. Défago, R. Yared, T. Katayama, The φ Accrual Failure Detector, "
  "SRDS 2004",
  "A. Lakshman, P. Malik, Cassandra: A Decentralized Structured Storage System, "
  "LADIS 2009",
  NULL,
};

static const char * const role_names[] = { "trusting", "suspecting", NULL };
static const char * const model_names[] = { "normal", "exponential", NULL };

static const QuoRoleSpec roles[] = {
  [ROLE_TRUSTING] = { "trusting", N_("The node does not suspect any neighbour"), QUO_TONE_GOOD },
  [ROLE_SUSPECTING]
    = { "suspecting", N_("The node suspects at least one neighbour"), QUO_TONE_WARN,
        .meaning = QUO_MEANS_SUSPECTED },
  { NULL },
};

static const QuoTransitionSpec transitions[] = {
  { N_("phi reaches the threshold"), ROLE_TRUSTING, ROLE_SUSPECTING },
  { N_("heartbeats resume"), ROLE_SUSPECTING, ROLE_TRUSTING },
  { NULL },
};

static const QuoFieldSpec fields[] = {
  [FIELD_ROLE]
    = { "role", N_("Whether the node suspects any neighbour"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_ROLE, { NULL },
        { { "role", QUO_TYPE_ENUM, role_names } }, ROLE_TRUSTING },
  [FIELD_INCARNATION]
    = { "incarnation", N_("Number of times that the node has started"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_DURABLE, QUO_USE_PLAIN, { NULL },
        { { "incarnation", QUO_TYPE_INT } } },
  [FIELD_PEERS]
    = { "peers", N_("Each neighbour's most recently computed phi and its heartbeat inter-arrival "
                    "times"),
        QUO_SHAPE_MAP, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN,
        { "peer", QUO_TYPE_NODE },
        { { "phi", QUO_TYPE_NAME },
          { "mean", QUO_TYPE_DURATION },
          { "deviation", QUO_TYPE_DURATION } } },
  [FIELD_SUSPECTS]
    = { "suspects", N_("The neighbours whose phi has reached the threshold"),
        QUO_SHAPE_SET, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN,
        { "peer", QUO_TYPE_NODE } },
  { NULL },
};

static const QuoMessageSpec messages[] = {
  [MESSAGE_HEARTBEAT]
    = { "Heartbeat", "heartbeat (number {number})", N_("The sender is alive"), FALSE, NULL,
        { QUO_MEMBER (Heartbeat, incarnation, "incarnation", QUO_TYPE_INT),
          QUO_MEMBER (Heartbeat, number, "number", QUO_TYPE_INT) },
        .routine = QUO_ROUTINE_ALWAYS, .rounds = N_("heartbeats") },
  { NULL },
};

static const QuoTimerSpec timers[] = {
  [TIMER_HEARTBEAT] = { "heartbeat", N_("The next heartbeat is due") },
  [TIMER_THRESHOLD]
    = { "threshold", N_("A neighbour's phi reaches the threshold"), TRUE },
  { NULL },
};

static const QuoWriteSpec writes[] = {
  [WRITE_INCARNATION]
    = { "incarnation", N_("A new incarnation number, persisted before the first heartbeat"), TRUE },
  { NULL },
};

static const QuoNoteSpec notes[] = {
  [NOTE_SUSPECTED]
    = { "suspected", N_("suspects {peer}"),
        N_("A neighbour's phi reaches the threshold"), QUO_TONE_WARN, TRUE,
        { { "peer", QUO_TYPE_NODE }, { "silence", QUO_TYPE_DURATION } },
        .meaning = QUO_MEANS_SUSPECTED },
  [NOTE_TRUSTED]
    = { "trusted", N_("trusts {peer} again"), N_("A heartbeat arrives from a suspected neighbour"),
        QUO_TONE_GOOD, TRUE,
        { { "peer", QUO_TYPE_NODE }, { "silence", QUO_TYPE_DURATION } },
        .meaning = QUO_MEANS_TRUSTED },
  { NULL },
};

static const QuoOptionSpec options[] = {
  { "heartbeat-interval", N_("Time between heartbeats"),
    QUO_OPTION_DURATION, G_STRUCT_OFFSET (Options, heartbeat_interval),
    "100ms", 0.0001, 3600 },
  { "threshold",
    N_("Value of phi at which a neighbour is suspected. A threshold of 1 gives about one false "
       "suspicion per 10 heartbeats. A threshold of 2 gives about one per 100 heartbeats"),
    QUO_OPTION_NUMBER, G_STRUCT_OFFSET (Options, threshold), "8", 0.5, 99 },
  { "window", N_("Number of heartbeat inter-arrival times in the sampling window. A gap is "
                 "excluded from the window if it caused a suspicion and lasted more than 2.5 "
                 "heartbeat intervals"),
    QUO_OPTION_INT, G_STRUCT_OFFSET (Options, window), "1000", 1, 10000 },
  { "model",
    N_("Assumed distribution of heartbeat inter-arrival times: normal, as in the paper, or "
       "exponential, as in Cassandra"),
    QUO_OPTION_ENUM, G_STRUCT_OFFSET (Options, model), "normal", 0, 0, model_names },
  { "min-deviation", N_("Minimum standard deviation assumed for heartbeat inter-arrival times"),
    QUO_OPTION_DURATION, G_STRUCT_OFFSET (Options, min_deviation),
    "10ms", 0.000001, 3600 },
  { "acceptable-pause", N_("Length of a pause in heartbeats that is tolerated before phi starts to "
                           "rise"),
    QUO_OPTION_DURATION, G_STRUCT_OFFSET (Options, acceptable_pause),
    "0s", 0, 3600 },
  { NULL },
};

static const QuoFaultSpec faults[] = {
  [FAULT_COUNT_DOWNTIME]
    = { "count-downtime",
        N_("A neighbour's downtime is sampled as a heartbeat inter-arrival time") },
  [FAULT_COUNT_OLD_HEARTBEATS]
    = { "count-old-heartbeats",
        N_("A duplicate or reordered heartbeat counts as a new one") },
  [FAULT_WAIT_FOR_FIRST]
    = { "wait-for-first", N_("A neighbour is never suspected until its first heartbeat has "
                             "arrived") },
  [FAULT_SUSPECT_FOR_EVER]
    = { "suspect-for-ever", N_("A heartbeat does not end a suspicion") },
  { NULL },
};

static const QuoInvariantSpec invariants[] = {
  [INVARIANT_COMPLETENESS]
    = { "completeness",
        N_("A silent neighbour is suspected within a time bound derived from its longest "
           "heartbeat inter-arrival time"),
        "Hayashibara et al. 2004" },
  [INVARIANT_ACCRUAL]
    = { "accrual", N_("Phi never decreases without a new heartbeat"),
        "Hayashibara et al. 2004" },
  [INVARIANT_RESET]
    = { "reset", N_("A new heartbeat ends a suspicion"),
        "Hayashibara et al. 2004" },
  { NULL },
};

static const QuoMeasureSpec measures[] = {
  [MEASURE_DETECTION_TIME]
    = { "detection-time", "ns",
        N_("Time from a node's crash until a neighbour suspects it") },
  [MEASURE_FALSE_SUSPICIONS]
    = { "false-suspicions", "suspicions",
        N_("Suspicions of a node that was not down") },
  [MEASURE_MISTAKE_TIME]
    = { "mistake-time", "ns", N_("How long a false suspicion lasted") },
  { NULL },
};

static void
start (QuoNode  *node,
       gpointer  state)
{
  gint64 earlier = quo_node_get (node, FIELD_INCARNATION);

  quo_node_set (node, FIELD_INCARNATION, CLAMP (earlier, 0, G_MAXINT64 - 1) + 1);
  quo_node_sync_item (node, WRITE_INCARNATION, NULL, 0);
  quo_phi_watch (node, state);
}

static void
synced (QuoNode       *node,
        gpointer       state,
        guint          write,
        gconstpointer  item)
{
  quo_phi_beat (node, state);
}

static void
receive (QuoNode          *node,
         gpointer          state,
         const QuoMessage *message)
{
  quo_phi_on_heartbeat (node, state, message->from, quo_message_as (message, Heartbeat));
}

static void
timeout (QuoNode  *node,
         gpointer  state,
         guint     timer,
         gint64    arg)
{
  Detector *self = state;

  quo_phi_judge_all (node, self);
  if (timer == TIMER_HEARTBEAT && self->n_sent > 0)
    quo_phi_beat (node, self);
}

/* A client reads phi itself, so each client can have a threshold of its own. */
static void
request (QuoNode     *node,
         gpointer     state,
         const QuoOp *op)
{
  const char *name = quo_node_text (node, op->key);
  gint64 phi = 0;

  if (g_str_equal (name, quo_node_label (node, quo_node_index (node))))
    phi = quo_node_intern (node, "0.0");
  for (guint i = 0; phi == 0 && i < quo_node_n_neighbours (node); i++)
    if (g_str_equal (name, quo_node_label (node, quo_node_neighbour (node, i))))
      phi = quo_phi_judge (node, state, quo_node_neighbour (node, i));

  if (op->kind == QUO_OP_READ && phi != 0)
    quo_node_reply (node, op->client, op->serial, QUO_STATUS_OK, phi);
  else
    quo_node_reply (node, op->client, op->serial, QUO_STATUS_FAILED, 0);
}

static gsize
size (gconstpointer state)
{
  const Detector *self = state;

  return self->peers.len * sizeof (Peer) + self->n_gaps * sizeof (double);
}

static void
read_initial (QuoInitialDisk *disk)
{
  quo_initial_check_range (disk, FIELD_INCARNATION, 0, G_MAXINT64);
}

static const QuoCardSpec card = {
  .readings = {
    { "suspects", N_("suspected"), QUO_CASES ({ "", "{peer}" }) },
  },
};

static const QuoSemantics semantics = {
  .about = QUO_ABOUT_FAILURES,
  .timeout = "heartbeat-interval",
  .n_timeouts = 5,
  .remedies = quo_phi_accrual_remedies,
  .commentary = &quo_phi_accrual_commentary,
  .section = QUO_SECTION_FAILURE_DETECTION,
};

const QuoProtocol quo_phi_accrual = {
  .declaration = {
    .id = "phi-accrual",
    .title = N_("Phi accrual failure detection"),
    .summary = N_("A failure detector whose suspicion level (phi) rises while a node sends no "
                  "heartbeats. The rate of increase adapts to the node's past heartbeat intervals"),
    .family = "eventual",
    .semantics = &semantics,
    /* Phi falls when the observer's clock is set back. */
    .survives = QUO_FAILURES_ALL_BUT_DISK & ~QUO_FAILURE_SKEW,
    .ops = QUO_TAKES (QUO_OP_READ),
    .has_node_keys = TRUE,
    .n_nodes_max = 128,
    .sources = sources,
    .uses_topology = TRUE,
    .roles = roles,
    .transitions = transitions,
    .fields = fields,
    .card = &card,
    .messages = messages,
    .timers = timers,
    .writes = writes,
    .notes = notes,
    .options = options,
    .options_size = sizeof (Options),
    .faults = faults,
    .invariants = invariants,
    .measures = measures,
  },
  .behaviour = {
    .state_size = sizeof (Detector),
    .ghost_size = sizeof (Ghost),
    .kept_tables = 1 << FIELD_SUSPECTS,
    .read_initial = read_initial,
    .start = start,
    .restart = start,
    .synced = synced,
    .receive = receive,
    .timeout = timeout,
    .request = request,
    .size = size,
    .clear = quo_phi_clear,
    .check = quo_phi_check,
    .finish = quo_phi_finish,
    .clear_ghost = quo_phi_clear_ghost,
    .ghost_bytes = quo_phi_ghost_bytes,
  },
};
