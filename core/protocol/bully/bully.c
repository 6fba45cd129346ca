/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* In the bully election a later node of the scenario has a higher priority. Nodes may
 * crash, but a node that is up must answer within the timeout (Garcia-Molina 1982). */

#include "base/gettext.h"
#include "contract/card-spec.h"
#include "contract/exercise.h"
#include "contract/meaning.h"
#include "protocol/bully/bully-private.h"
#include "protocol/protocol.h"

enum { ROLE_CANDIDATE, ROLE_WAITING, ROLE_HALTING, ROLE_LEADER, ROLE_FOLLOWER };
enum { FIELD_ROLE, FIELD_LEADER, FIELD_HALTED_BY };
enum { MESSAGE_ELECTION, MESSAGE_ANSWER, MESSAGE_HALT, MESSAGE_COORDINATOR };
enum { TIMER_SILENCE, TIMER_ANNOUNCE };
enum { FAULT_SKIP_HALT };
enum { INVARIANT_ONE_LEADER };
enum { MEASURE_QUESTIONS };

typedef struct
{
  QuoTime timeout;
} Options;

static const char * const sources[] = {
  "H. Garcia-Molina, Elections in a Distributed Computing System, 1982", NULL,
};
static const char * const role_names[] = {
  "candidate", "waiting", "halting", "leader", "follower", NULL,
};

static const QuoRoleSpec roles[] = {
  [ROLE_CANDIDATE] = { "candidate", N_("The node is probing the higher-ranked nodes"), QUO_TONE_WARN,
                       .meaning = QUO_MEANS_CANDIDATE },
  [ROLE_WAITING] = { "waiting", N_("The node is waiting for a higher-ranked node to "
                                   "announce the election result"), QUO_TONE_INFO },
  [ROLE_HALTING] = { "halting", N_("The node is halting the lower-ranked nodes"), QUO_TONE_WARN,
                     .meaning = QUO_MEANS_CANDIDATE },
  [ROLE_LEADER] = { "leader", N_("The node has won the election"), QUO_TONE_GOOD, TRUE,
                    .meaning = QUO_MEANS_LEADER },
  [ROLE_FOLLOWER] = { "follower", N_("The node follows a known leader"), QUO_TONE_NEUTRAL },
  { NULL },
};

static const QuoTransitionSpec transitions[] = {
  { N_("no response"), ROLE_CANDIDATE, ROLE_HALTING },
  /* Translators: a state transition in the bully election. All lower-ranked nodes have halted. */
  { N_("all halted"), ROLE_HALTING, ROLE_LEADER },
  /* Translators: a state transition in the bully election. A higher-ranked node is alive. */
  { N_("outranked"), ROLE_CANDIDATE, ROLE_WAITING },
  { N_("outranked"), ROLE_HALTING, ROLE_WAITING },
  { N_("outranked"), ROLE_LEADER, ROLE_WAITING },
  /* Translators: a state transition in the bully election. A higher-ranked node halts this node. */
  { N_("halted"), ROLE_FOLLOWER, ROLE_WAITING },
  /* Translators: a state transition. The node learns the result of an election or ballot. */
  { N_("result"), ROLE_WAITING, ROLE_FOLLOWER },
  /* Translators: a state transition. The election result does not arrive in time. */
  { N_("no result"), ROLE_WAITING, ROLE_CANDIDATE },
  { N_("election"), ROLE_FOLLOWER, ROLE_CANDIDATE },
  { N_("election"), ROLE_LEADER, ROLE_CANDIDATE },
  { NULL },
};

static const QuoFieldSpec fields[] = {
  [FIELD_ROLE]
    = { "role", N_("The node's role in the election"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_ROLE, { NULL },
        { { "role", QUO_TYPE_ENUM, role_names } }, ROLE_CANDIDATE },
  [FIELD_LEADER]
    = { "leader", N_("The current leader, as known to this node"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN, { NULL },
        { { "leader", QUO_TYPE_NODE } }, QUO_NO_NODE },
  [FIELD_HALTED_BY]
    = { "halted-by", N_("The higher-ranked node that halted this node. Only that node may announce "
                        "the election result"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN, { NULL },
        { { "halted-by", QUO_TYPE_NODE } }, QUO_NO_NODE },
  { NULL },
};

static const QuoMessageSpec messages[] = {
  [MESSAGE_ELECTION] = { "Election", "Election", N_("Checks whether a higher-ranked node is up") },
  [MESSAGE_ANSWER] = { "Answer", "Answer", N_("A higher-ranked node takes over the "
                                              "election"), TRUE },
  [MESSAGE_HALT] = { "Halt", "Halt", N_("Tells a lower-ranked node to stop following its leader") },
  [MESSAGE_COORDINATOR]
    = { "Coordinator", "Coordinator", N_("Announces that the sender is the leader"),
        .routine = QUO_ROUTINE_ALWAYS, .rounds = N_("heartbeats") },
  { NULL },
};

static const QuoTimerSpec timers[] = {
  [TIMER_SILENCE] = { "silence", N_("No message from a higher-ranked node arrived in time"), TRUE },
  [TIMER_ANNOUNCE] = { "announce", N_("The winner announces that it is the leader") },
  { NULL },
};

static const QuoOptionSpec options[] = {
  { "timeout", N_("Maximum round-trip time; also the heartbeat interval"),
    QUO_OPTION_DURATION, G_STRUCT_OFFSET (Options, timeout), "50ms", 0.0001, 3600 },
  { NULL },
};

static const QuoFaultSpec faults[] = {
  [FAULT_SKIP_HALT] = { "skip-halt", N_("The winner becomes leader without halting the "
                                        "lower-ranked nodes") },
  { NULL },
};

static const QuoInvariantSpec invariants[] = {
  [INVARIANT_ONE_LEADER]
    = { "one-leader", N_("No two nodes recognize different leaders"),
        "Garcia-Molina 1982" },
  { NULL },
};

static const QuoMeasureSpec measures[] = {
  [MEASURE_QUESTIONS] = { "questions", "messages", N_("Election messages sent") },
  { NULL },
};

/* Takes a role for a number of timeouts. */
static void
become (QuoNode *node,
        guint    role,
        int      leader,
        guint    n_timeouts)
{
  const Options *chosen = quo_node_options (node);
  gboolean has_won = role == ROLE_HALTING || role == ROLE_LEADER;

  g_assert ((role == ROLE_LEADER) == (leader == (int) quo_node_index (node)));
  g_assert (leader == QUO_NO_NODE || leader >= (int) quo_node_index (node));
  quo_node_set (node, FIELD_ROLE, role);
  quo_node_set (node, FIELD_LEADER, leader);
  quo_node_cancel_timer (node, has_won ? TIMER_SILENCE : TIMER_ANNOUNCE);
  quo_node_set_timer (node, has_won ? TIMER_ANNOUNCE : TIMER_SILENCE,
                      n_timeouts * chosen->timeout);
}

/* A node that starts, or misses its leader, first asks all higher nodes. */
static void
stand (QuoNode  *node,
       gpointer  state)
{
  become (node, ROLE_CANDIDATE, QUO_NO_NODE, 1);
  quo_node_set (node, FIELD_HALTED_BY, QUO_NO_NODE);
  for (guint i = quo_node_index (node) + 1; i < quo_node_n_nodes (node); i++)
    quo_node_send (node, i, MESSAGE_ELECTION, NULL);
}

static void
receive (QuoNode          *node,
         gpointer          state,
         const QuoMessage *message)
{
  guint role = quo_node_role (node);

  g_assert ((message->kind == MESSAGE_ELECTION)
            == (message->from < quo_node_index (node)));
  switch (message->kind)
    {
    case MESSAGE_ELECTION:
      quo_node_send (node, message->from, MESSAGE_ANSWER, NULL);
      if (role == ROLE_FOLLOWER || role == ROLE_LEADER)
        stand (node, state);
      break;
    case MESSAGE_ANSWER:
      if (role == ROLE_CANDIDATE)
        become (node, ROLE_WAITING, QUO_NO_NODE, 3);
      break;
    case MESSAGE_HALT:
      become (node, ROLE_WAITING, QUO_NO_NODE, 3);
      quo_node_set (node, FIELD_HALTED_BY, message->from);
      break;
    case MESSAGE_COORDINATOR:
      /* A result counts only if it comes from the node that halted this one last. */
      if (message->from == quo_node_get (node, FIELD_HALTED_BY)
          || quo_node_has_fault (node, FAULT_SKIP_HALT))
        become (node, ROLE_FOLLOWER, (int) message->from, 2);
      break;
    }
}

static void
timeout (QuoNode  *node,
         gpointer  state,
         guint     timer,
         gint64    arg)
{
  guint role = quo_node_role (node);
  guint own = quo_node_index (node);
  gboolean halts = role == ROLE_CANDIDATE && !quo_node_has_fault (node, FAULT_SKIP_HALT);

  if (role == ROLE_FOLLOWER || role == ROLE_WAITING)
    {
      stand (node, state);
      return;
    }

  /* The winner halts the lower nodes, and leads when all have had time to hear it. */
  become (node, halts ? ROLE_HALTING : ROLE_LEADER, halts ? QUO_NO_NODE : (int) own, 1);
  for (guint i = 0; i < own; i++)
    quo_node_send (node, i, halts ? MESSAGE_HALT : MESSAGE_COORDINATOR, NULL);
}

static void
check (QuoCluster *cluster,
       gpointer    ghost,
       guint       node)
{
  gint64 leader = quo_cluster_field (cluster, node, FIELD_LEADER);

  for (guint i = 0; leader != QUO_NO_NODE && i < quo_cluster_n_nodes (cluster); i++)
    {
      gint64 other = quo_cluster_field (cluster, i, FIELD_LEADER);

      if (other != QUO_NO_NODE)
        quo_cluster_exercise (cluster, INVARIANT_ONE_LEADER);
      if (other != QUO_NO_NODE && other != leader)
        quo_cluster_violate (cluster, INVARIANT_ONE_LEADER,
                             _("%s and %s are both recognized as leader"),
                             quo_cluster_label (cluster, (guint) leader),
                             quo_cluster_label (cluster, (guint) other));
    }
}

static void
finish (QuoCluster *cluster,
        gpointer    ghost)
{
  quo_cluster_sample (cluster, MEASURE_QUESTIONS,
                      (double) quo_cluster_n_sent (cluster, MESSAGE_ELECTION));
}

static const QuoCardSpec card = {
  .readings = {
    { "leader", N_("leader"), QUO_CASES ({ "value!=-1", "{value}" }) },
  },
};

static const QuoSemantics semantics = {
  .about = QUO_ABOUT_LEADER,
  .timeout = "timeout",
  .n_timeouts = 8,
  .remedies = quo_bully_remedies,
  .commentary = &quo_bully_commentary,
  .section = QUO_SECTION_ELECTIONS,
  .icon = QUO_TOPIC_LEADER,
};

const QuoProtocol quo_bully = {
  .declaration = {
    .id = "bully",
    .title = N_("Bully election"),
    .summary = N_("The highest-ranked live node halts the other nodes and becomes the leader"),
    .family = "coordination",
    .semantics = &semantics,
    .survives = QUO_FAILURE_CRASH | QUO_FAILURE_LOSE_DISK,
    .n_nodes_max = 256,
    .sources = sources,
    .roles = roles,
    .transitions = transitions,
    .fields = fields,
    .card = &card,
    .messages = messages,
    .timers = timers,
    .options = options,
    .options_size = sizeof (Options),
    .faults = faults,
    .invariants = invariants,
    .measures = measures,
  },
  .behaviour = {
    .start = stand,
    .restart = stand,
    .receive = receive,
    .timeout = timeout,
    .check = check,
    .finish = finish,
  },
};
