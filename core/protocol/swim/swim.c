/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* This file declares SWIM and hands each event to its rule. */

#include "base/gettext.h"
#include "protocol/registry-private.h"
#include "protocol/swim/swim-private.h"
#include "contract/card-spec.h"
#include "contract/initial-disk.h"
#include "contract/label.h"
#include "contract/meaning.h"
#include "contract/work-meaning.h"

#define SWIM "Das et al. 2002, section "

static const char * const sources[] = {
  "A. Das, I. Gupta, A. Motivala, SWIM: Scalable Weakly-consistent Infection-style "
  "Process Group Membership Protocol, DSN 2002",
  "I. Gupta, T. Chandra, G. Goldszmidt, On Scalable and Efficient Distributed Failure "
  "Detectors, PODC 2001",
  "A. Dadgar, J. Phillips, J. Currey, Lifeguard: Local Health Awareness for More "
  "Accurate Failure Detection, 2017",
  NULL,
};

static const char * const role_names[] = {
  "outside", "joining", "member", "doubting", "leaving", "left", NULL,
};
static const char * const status_names[] = {
  "Alive", "Suspect", "Confirm", "Left", NULL,
};
static const char * const target_names[] = { "round-robin", "random", NULL };
static const char * const spread_names[] = { "piggyback", "multicast", NULL };
static const char * const phase_names[] = { "random", "in-step", NULL };

static const QuoRoleSpec roles[] = {
  [ROLE_OUTSIDE]
    = { "outside", N_("The node has never been a member of the group"), QUO_TONE_NEUTRAL, FALSE,
        .meaning = QUO_MEANS_ABSENT },
  [ROLE_JOINING]
    = { "joining", N_("The node has sent a join request to a member"), QUO_TONE_INFO,
        FALSE, .meaning = QUO_MEANS_ABSENT },
  [ROLE_MEMBER]
    = { "member", N_("The member pings one other member in each protocol period"), QUO_TONE_GOOD, FALSE },
  [ROLE_DOUBTING]
    = { "doubting", N_("The member suspects that another member has failed"), QUO_TONE_WARN,
        FALSE, .meaning = QUO_MEANS_SUSPECTED },
  [ROLE_LEAVING]
    = { "leaving", N_("The member is announcing its departure and still responds to "
                      "pings"), QUO_TONE_INFO,
        FALSE, .meaning = QUO_MEANS_ABSENT },
  [ROLE_LEFT]
    = { "left", N_("The node has left the group voluntarily"), QUO_TONE_NEUTRAL, FALSE,
        .meaning = QUO_MEANS_ABSENT },
  { NULL },
};

static const QuoTransitionSpec transitions[] = {
  /* Translators: a state transition. The node starts as an initial member of the group. */
  { N_("founds the group"), ROLE_OUTSIDE, ROLE_MEMBER },
  /* Translators: a state transition. The node is told to join the group, or it restarts. */
  { N_("join, or restart"), ROLE_OUTSIDE, ROLE_JOINING },
  { N_("receives member list"), ROLE_JOINING, ROLE_MEMBER },
  { N_("learns of a suspicion"), ROLE_JOINING, ROLE_DOUBTING },
  /* Translators: a state transition, named after SWIM's Suspect message. */
  { N_("Suspect"), ROLE_MEMBER, ROLE_DOUBTING },
  /* Translators: a state transition. A suspicion is refuted, or SWIM's Confirm message declares the
   * suspected member failed. */
  { N_("suspicion refuted or confirmed"), ROLE_DOUBTING, ROLE_MEMBER },
  { N_("leave"), ROLE_MEMBER, ROLE_LEAVING },
  { N_("leave"), ROLE_DOUBTING, ROLE_LEAVING },
  { N_("departure announced"), ROLE_LEAVING, ROLE_LEFT },
  { N_("join"), ROLE_LEFT, ROLE_JOINING },
  { NULL },
};

static const QuoFieldSpec fields[] = {
  [FIELD_ROLE]
    = { "role", N_("The node's membership state"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_ROLE, { NULL },
        { { "role", QUO_TYPE_ENUM, role_names } }, ROLE_OUTSIDE },
  [FIELD_KNOWS]
    = { "knows", N_("Whether the node has learned of a join, departure, failure or suspicion"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_KNOWS, { NULL },
        { { "knows", QUO_TYPE_BOOL } }, FALSE },
  [FIELD_LIFE]
    = { "life", N_("Generation number of the node's identity. The node increments it after a "
                   "restart, and after being wrongly declared failed"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_DURABLE, QUO_USE_PLAIN, { NULL },
        { { "life", QUO_TYPE_INT } }, 0 },
  [FIELD_INCARNATION]
    = { "incarnation", N_("Incarnation number, incremented whenever the member refutes a "
                          "suspicion in its current generation"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN, { NULL },
        { { "incarnation", QUO_TYPE_INT } }, 0 },
  [FIELD_TARGET]
    = { "target", N_("The target of this node's ping in the current protocol period. This field is "
                     "not shown in groups of more than 64 nodes"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN, { NULL },
        { { "target", QUO_TYPE_NODE } }, QUO_NO_NODE },
  [FIELD_MEMBERS]
    = { "members", N_("The node's membership list; in groups of more than 64 nodes, only entries "
                      "that have changed are shown"),
        QUO_SHAPE_MAP, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN,
        { "member", QUO_TYPE_NODE },
        { { "status", QUO_TYPE_ENUM, status_names },
          { "incarnation", QUO_TYPE_INT },
          { "life", QUO_TYPE_INT } } },
  { NULL },
};

#define NEWS \
  { QUO_MEMBER (NewsItem, member, "member", QUO_TYPE_NODE), \
    QUO_MEMBER (NewsItem, status, "status", QUO_TYPE_ENUM, status_names), \
    QUO_MEMBER (NewsItem, incarnation, "incarnation", QUO_TYPE_INT), \
    QUO_MEMBER (NewsItem, life, "life", QUO_TYPE_INT) }

static const QuoLabelCase news[] = {
  { "status=Alive incarnation!=0", "{member} alive (incarnation {incarnation})", .rank = 1 },
  { "status=Alive life!=0 life!=1", "{member} alive (generation {life})", .rank = 1 },
  { "status=Alive", "{member} alive" },
  { "status=Suspect", "{member} suspected", .rank = 2 },
  { "status=Confirm life!=1", "{member} failed (generation {life})", .rank = 2 },
  { "status=Confirm", "{member} failed", .rank = 2 },
  { "", "{member} left", .rank = 2 },
  { NULL },
};

static const QuoMessageSpec messages[] = {
  [MESSAGE_PING]
    = { "ping", "ping",
        N_("Probes a member and carries piggybacked membership updates"), FALSE, NULL,
        { QUO_MEMBER (Ping, number, "number", QUO_TYPE_INT),
          QUO_MEMBER (Ping, life, "life", QUO_TYPE_INT),
          QUO_MEMBER (Ping, incarnation, "incarnation", QUO_TYPE_INT) }, NEWS,
        .routine = QUO_ROUTINE_ALWAYS, .rounds = N_("pings"),
        .cases = QUO_CASES ({ "", "ping ({*})", .rows = news }) },
  [MESSAGE_ACK]
    = { "ack", "{target}'s ack",
        N_("Confirms that the target is alive, directly or through an indirect probe"),
        TRUE, NULL,
        { QUO_MEMBER (Ack, number, "number", QUO_TYPE_INT),
          QUO_MEMBER (Ack, target, "target", QUO_TYPE_NODE),
          QUO_MEMBER (Ack, life, "life", QUO_TYPE_INT),
          QUO_MEMBER (Ack, incarnation, "incarnation", QUO_TYPE_INT) }, NEWS,
        .routine = QUO_ROUTINE_ANSWER,
        .cases = QUO_CASES ({ "target=$sender", "ack ({*})", .rows = news },
                            { "target=$sender", "ack" },
                            { "", "{target}'s ack ({*})", .rows = news }) },
  [MESSAGE_PING_REQ]
    = { "ping-req", "ping-req for {target}",
        N_("Requests an indirect probe of a target that has not responded"), FALSE, NULL,
        { QUO_MEMBER (PingReq, number, "number", QUO_TYPE_INT),
          QUO_MEMBER (PingReq, target, "target", QUO_TYPE_NODE),
          QUO_MEMBER (PingReq, life, "life", QUO_TYPE_INT),
          QUO_MEMBER (PingReq, incarnation, "incarnation", QUO_TYPE_INT) }, NEWS,
        .cases = QUO_CASES ({ "", "ping-req for {target} ({*})", .rows = news }) },
  [MESSAGE_UPDATE]
    = { "update", "update",
        N_("A membership update that is multicast to all members"), FALSE, NULL,
        { { NULL } }, NEWS,
        .cases = QUO_CASES ({ "", "update ({*})", .rows = news }) },
  [MESSAGE_JOIN]
    = { "join", "join",
        N_("Requests to join the group. A node that does not know its generation number also asks "
           "for its previous identity"), FALSE, NULL,
        { QUO_MEMBER (Join, life, "life", QUO_TYPE_INT),
          QUO_MEMBER (Join, incarnation, "incarnation", QUO_TYPE_INT) }, NEWS,
        .cases = QUO_CASES ({ "", "join ({*})", .rows = news }) },
  [MESSAGE_MEMBERS]
    = { "members", "members",
        N_("The sender's complete membership list"), TRUE, NULL,
        { { NULL } }, NEWS,
        .cases = QUO_CASES ({ "", "members ({*})", .rows = news }) },
  { NULL },
};

static const QuoTimerSpec timers[] = {
  [TIMER_PERIOD] = { "period", N_("A protocol period ends") },
  [TIMER_ACK] = { "ack", N_("A ping times out"), TRUE },
  [TIMER_SUSPICION] = { "suspicion", N_("A suspected member did not refute the suspicion in "
                                        "time") },
  [TIMER_JOIN] = { "join", N_("A join request times out"), TRUE },
  { NULL },
};

static const QuoWriteSpec writes[] = {
  [WRITE_LIFE] = { "life", N_("The node's generation, persisted before it is announced"), TRUE },
  { NULL },
};

static const QuoNoteSpec notes[] = {
  [NOTE_SUSPECTS]
    = { "suspects", N_("suspects {member}"),
        N_("Neither the direct probe nor any indirect probe was acknowledged"), QUO_TONE_WARN, TRUE,
        { { "member", QUO_TYPE_NODE }, { "incarnation", QUO_TYPE_INT } },
        .meaning = QUO_MEANS_SUSPECTED },
  [NOTE_CONFIRMS]
    = { "confirms", N_("declares {member} failed"),
        N_("A member is declared to have failed"), QUO_TONE_BAD, TRUE,
        { { "member", QUO_TYPE_NODE }, { "incarnation", QUO_TYPE_INT } },
        .meaning = QUO_MEANS_DECLARED_FAILED },
  [NOTE_REFUTES]
    = { "refutes", N_("refutes suspicion with incarnation {incarnation}"),
        N_("A member learns that it is suspected and refutes the suspicion"), QUO_TONE_GOOD, TRUE,
        { { "incarnation", QUO_TYPE_INT } }, .meaning = QUO_MEANS_REFUTED },
  [NOTE_SAVED]
    = { "saved", N_("gets an ack for {target} from {by}"),
        N_("An indirect probe through another member succeeded"), QUO_TONE_GOOD, TRUE,
        { { "target", QUO_TYPE_NODE }, { "by", QUO_TYPE_NODE } }, .meaning = QUO_MEANS_TRUSTED },
  [NOTE_JOINS]
    = { "joins", N_("joins via {by} as generation {life}"),
        N_("A node becomes a member"), QUO_TONE_INFO, TRUE,
        { { "by", QUO_TYPE_NODE }, { "life", QUO_TYPE_INT } } },
  [NOTE_LEAVES]
    = { "leaves", N_("leaves"), N_("A member leaves voluntarily"), QUO_TONE_INFO,
        TRUE, .meaning = QUO_MEANS_ABSENT },
  [NOTE_NEW_LIFE]
    = { "new-life", N_("rejoins as generation {life}"),
        N_("A member takes a new identity because it was declared failed or its "
           "identity was already used"), QUO_TONE_WARN, TRUE, { { "life", QUO_TYPE_INT } },
        .meaning = QUO_MEANS_REFUTED },
  [NOTE_RAISES]
    = { "raises", N_("raises the incarnation of {member} to {incarnation}"),
        N_("A member increments another member's incarnation number (injected bug)"),
        QUO_TONE_BAD, TRUE,
        { { "member", QUO_TYPE_NODE }, { "incarnation", QUO_TYPE_INT } } },
  { NULL },
};

static const QuoCommandSpec commands[] = {
  [COMMAND_JOIN]
    = { "join", N_("A node that is not a member requests to join the group"), { { NULL } } },
  [COMMAND_LEAVE]
    = { "leave", N_("The member leaves the group voluntarily"), { { NULL } } },
  { NULL },
};

#define OFFSET(member) G_STRUCT_OFFSET (QuoSwimOptions, member)

static const QuoOptionSpec options[] = {
  { "period", N_("Length of a protocol period (T′ in the SWIM paper)"),
    QUO_OPTION_DURATION, OFFSET (period), "1s", 0.001, 3600 },
  { "ack-timeout", N_("How long a member waits for an ack before it requests indirect probes "
                      "(ping-req). The indirect probes can take the rest of the protocol period"),
    QUO_OPTION_DURATION, OFFSET (ack_timeout), "300ms", 0.0001, 3600 },
  { "ping-req-members", N_("Number of members (k) that are asked to probe an unresponsive member "
                           "indirectly"),
    QUO_OPTION_INT, OFFSET (n_relays), "3", 0, 16 },
  { "suspicion", N_("Suspect an unresponsive member first, instead of declaring it failed "
                    "immediately"),
    QUO_OPTION_BOOL, OFFSET (has_suspicion), "true" },
  { "suspicion-periods", N_("Number of protocol periods in which a suspected member can refute the "
                            "suspicion. If this is 0, a group of n members uses 3 log(n + 1) "
                            "periods, rounded up"),
    QUO_OPTION_INT, OFFSET (suspicion_periods), "0", 0, 1000,
    .needs = "suspicion=true" },
  { "target", N_("How the ping target is chosen. With “round-robin”, a member pings the others in "
                 "turn and reshuffles the order after each round. With “random”, it picks a random "
                 "target in each period"),
    QUO_OPTION_ENUM, OFFSET (target), "round-robin", 0, 0, target_names },
  { "dissemination", N_("Whether membership updates are piggybacked on protocol messages or "
                        "multicast to all members"),
    QUO_OPTION_ENUM, OFFSET (dissemination), "piggyback", 0, 0, spread_names },
  { "lambda", N_("Retransmission multiplier. In a group of n members, each member piggybacks an "
                 "update lambda × log(n + 1) times, rounded up"),
    QUO_OPTION_NUMBER, OFFSET (lambda), "3", 0, 100 },
  { "piggyback", N_("Maximum number of updates piggybacked on one message"),
    QUO_OPTION_INT, OFFSET (n_piggyback), "6", 0, QUO_SWIM_PIGGYBACK_MAX },
  { "phase", N_("Whether the members' protocol periods start at random offsets or are "
                "synchronized"),
    QUO_OPTION_ENUM, OFFSET (phase), "random", 0, 0, phase_names },
  { "members", N_("Number of initial members, counted from the first node (maximum: 2048); 0 means "
                  "all nodes. The other nodes can join through scripted actions"),
    QUO_OPTION_INT, OFFSET (n_members), "0", 0, QUO_SWIM_MEMBERS_MAX },
  { "seeds", N_("Number of seed nodes, counted from the first node. New members send their join "
                "requests to a seed node"),
    QUO_OPTION_INT, OFFSET (n_seeds), "3", 1, QUO_SWIM_MEMBERS_MAX },
  { "reconnect-periods", N_("Number of protocol periods between attempts to contact a seed node or "
                            "a failed member. These attempts reunite the group after a partition. "
                            "The value 0 disables them, as in the SWIM paper"),
    QUO_OPTION_INT, OFFSET (reconnect_periods), "0", 0, 100000 },
  { "local-health", N_("Maximum value of Lifeguard's local health multiplier; 0 disables it. The "
                       "multiplier lengthens the protocol period and timeouts of a slow member"),
    QUO_OPTION_INT, OFFSET (local_health), "0", 0, 16 },
  { "buddy", N_("Use Lifeguard's buddy system: every ping to a suspected member tells that member "
                "that it is suspected"),
    QUO_OPTION_BOOL, OFFSET (has_buddy), "false",
    .needs = "suspicion=true" },
  { NULL },
};

static const QuoFaultSpec faults[] = {
  [FAULT_RAISE_ANOTHER]
    = { "raise-another",
        N_("When a suspected member sends an ack, the receiver increments the suspected "
           "member's incarnation number") },
  [FAULT_NO_REFUTATION]
    = { "no-refutation",
        N_("A member does not refute suspicions about itself") },
  [FAULT_ALIVE_OVERRIDES_EQUAL]
    = { "alive-overrides-equal",
        N_("An Alive update overrides a Suspect entry that has the same incarnation number, so a "
           "stale update clears a suspicion") },
  [FAULT_FORGET_DEAD]
    = { "forget-dead",
        N_("A failed member is removed from the list immediately, so a stale Alive message "
           "resurrects it") },
  [FAULT_RANDOM_TARGET]
    = { "random-target",
        N_("The ping target is chosen at random in each period, so the time between probes of a "
           "member is unbounded"),
        .needs = "target=round-robin" },
  [FAULT_ACK_WITHOUT_PING]
    = { "ack-without-ping",
        N_("A member answers a ping-req from its own membership list instead of pinging the "
           "target") },
  [FAULT_SAME_IDENTITY]
    = { "same-identity",
        N_("A restarted node reuses its old identity and resets its incarnation number") },
  { NULL },
};

static const QuoInvariantSpec invariants[] = {
  [INVARIANT_OWN_INCARNATION]
    = { "own-incarnation",
        N_("No node records a generation or incarnation number for a member unless "
           "that member has announced it"), SWIM "4.2" },
  [INVARIANT_PRECEDENCE]
    = { "precedence",
        N_("Membership entries change only according to the precedence rules for "
           "Alive, Suspect and Confirm"), SWIM "4.2" },
  [INVARIANT_CONFIRM_FINAL]
    = { "confirm-final",
        N_("A node that has marked a member as failed never marks the same generation "
           "of that member as alive again"), SWIM "4.2" },
  [INVARIANT_REFUTATION]
    = { "refutation",
        N_("A member increments its incarnation number on learning that it is suspected. It "
           "starts a new generation on learning that it was declared failed"),
        SWIM "4.2" },
  [INVARIANT_ANSWERED]
    = { "answered",
        N_("A probe succeeds only if the target was pinged and responded in the same "
           "period"), SWIM "3.1" },
  [INVARIANT_COMPLETENESS]
    = { "completeness",
        N_("A crashed member that is pinged is suspected or declared failed by the end "
           "of the period"), SWIM "3.1" },
  [INVARIANT_ROUND_ROBIN]
    = { "round-robin-bound",
        N_("Every member pings every other member at least once in 2n - 1 periods, so "
           "all members detect a crash"), SWIM "4.3",
        .needs = "target=round-robin" },
  [INVARIANT_NEW_IDENTITY]
    = { "new-identity",
        N_("A restarted node never reuses a generation, unless its disk was lost"),
        "Gupta et al. 2001" },
  { NULL },
};

static const QuoCapSpec caps[] = {
  /* Limit "members": Nodes in the cluster */
  [CAP_MEMBERS]
    = { "members", QUO_SWIM_MEMBERS_MAX,
        N_("the further nodes took no part") },
  /* Limit "relayed-pings": Indirect pings in progress */
  [CAP_RELAYS]
    = { "relayed-pings", QUO_SWIM_RELAYS_MAX,
        N_("the oldest relayed ping was forgotten") },
  { NULL },
};

static const QuoMeasureSpec measures[] = {
  [MEASURE_FIRST_DETECTION]
    = { "first-detection", "periods",
        N_("Time from a member's crash until it is first suspected or declared failed. With random "
           "ping targets, the expected time is e/(e - 1) protocol periods") },
  [MEASURE_FIRST_CONFIRM]
    = { "first-confirm", "periods",
        N_("Time from a member's crash until it is first declared failed") },
  [MEASURE_DISSEMINATION]
    = { "dissemination", "periods",
        N_("Dissemination time: the time from the first declaration of a failure until the last "
           "member learns of that failure") },
  [MEASURE_FALSE_SUSPICIONS]
    = { "false-suspicions", "suspicions",
        N_("Number of times that a running or paused member was suspected") },
  [MEASURE_FALSE_CONFIRMS]
    = { "false-confirms", "confirms",
        N_("Number of times that a running or paused member was declared failed") },
  [MEASURE_REFUTATIONS]
    = { "refutations", "refutations", N_("Suspicions that a member refuted") },
  [MEASURE_MESSAGES]
    = { "messages", "messages",
        N_("Messages sent per member per protocol period. Without failures, the value is 2 for any "
           "group size") },
  { NULL },
};

static gsize
size (gconstpointer state)
{
  const QuoSwim *self = state;

  return self->n_nodes * (sizeof (QuoSwimRecord) + sizeof (guint32))
         + quo_array_bytes (self->news) + quo_array_bytes (self->suspicions)
         + quo_array_bytes (self->relays);
}

static QuoSwimHandler *const handlers[] = {
  [MESSAGE_PING] = quo_swim_pinged,
  [MESSAGE_ACK] = quo_swim_acked,
  [MESSAGE_PING_REQ] = quo_swim_asked,
  [MESSAGE_UPDATE] = quo_swim_take_news,
  [MESSAGE_JOIN] = quo_swim_asked_to_join,
  [MESSAGE_MEMBERS] = quo_swim_joined,
};

static void
receive (QuoNode          *node,
         gpointer          state,
         const QuoMessage *message)
{
  QuoSwim *self = state;
  QuoSwimRole role = quo_node_role (node);

  if (role == ROLE_OUTSIDE || role == ROLE_LEFT)
    return;

  g_assert (self->records != NULL && message->from < self->n_nodes);
  /* A node without a life cannot answer yet. */
  if (self->life == 0)
    quo_swim_hear_who_it_was (node, self, message);
  else
    handlers[message->kind] (node, self, message);
}

static void
timeout (QuoNode  *node,
         gpointer  state,
         guint     timer,
         gint64    arg)
{
  QuoSwim *self = state;

  if (self->records == NULL)
    return;

  switch (timer)
    {
    case TIMER_PERIOD:
      quo_swim_period (node, self);
      break;
    case TIMER_ACK:
      quo_swim_ask_others (node, self);
      break;
    case TIMER_SUSPICION:
      quo_swim_suspicion_over (node, self, (guint32) arg);
      break;
    case TIMER_JOIN:
    default:
      quo_swim_ask_to_join (node, self);
      break;
    }
}

/* A read of a node's name returns that node's status. */
static void
request (QuoNode     *node,
         gpointer     state,
         const QuoOp *op)
{
  static const char * const names[] = {
    "Alive", "Suspect", "Confirm", "Left", "unknown"
  };
  QuoSwim *self = state;
  const char *key = quo_node_text (node, op->key);

  if (op->kind == QUO_OP_READ && self->life > 0)
    for (guint i = 0; i < self->n_nodes; i++)
      if (g_strcmp0 (quo_node_label (node, i), key) == 0)
        {
          QuoSwimStatus status = quo_swim_status (self->records[i]);

          quo_node_reply (node, op->client, op->serial, QUO_STATUS_OK,
                          quo_node_intern (node, names[status]));
          return;
        }
  quo_node_reply (node, op->client, op->serial, QUO_STATUS_FAILED, 0);
}

static void
on_command (QuoNode      *node,
            gpointer      state,
            guint         command,
            const gint64 *args)
{
  QuoSwim *self = state;

  if (command == COMMAND_JOIN)
    quo_swim_join (node, self);
  else
    quo_swim_leave (node, self);
}

static void
clear (gpointer state)
{
  QuoSwim *self = state;

  g_clear_pointer (&self->records, g_free);
  g_clear_pointer (&self->order, g_free);
  g_clear_pointer (&self->news, g_array_unref);
  g_clear_pointer (&self->suspicions, g_array_unref);
  g_clear_pointer (&self->relays, g_array_unref);
}

static void
read_initial (QuoInitialDisk *disk)
{
  const QuoSwimOptions *chosen = disk->config->options;

  if ((chosen->n_members == 0 || disk->node < chosen->n_members)
      && quo_initial_scalar (disk, FIELD_LIFE) > 1)
    quo_initial_warn_field (disk, FIELD_LIFE, _("for an initial member of the group, “life” must "
                                                "be 1"));
  quo_initial_check_range (disk, FIELD_LIFE, 0, G_MAXUINT16);
}

static QuoEpidemic
epidemic (gconstpointer data)
{
  const QuoSwimOptions *self = data;

  return (QuoEpidemic) { .round = self->period, .caption = N_("update: any membership change") };
}

static const QuoCardSpec card = {
  .readings = {
    { "members", N_("suspected"), QUO_CASES ({ "status=Suspect", "{member}" }) },
    { "members", N_("declared dead"), QUO_CASES ({ "status=Confirm", "{member}" }) },
  },
};

G_STATIC_ASSERT (STATUS_ALIVE == 0);

/* A member probes each of n others within 2n - 1 periods, and then waits for a refutation (SWIM,
 * sections 4.2 and 4.3). One more period covers the probe that is under way. */
static QuoTime
find_detection_time (const QuoSimConfig *config)
{
  const QuoSwimOptions *chosen = config->options;
  guint n_others = config->n_nodes - 1;
  gint64 n_periods = 2 * (gint64) n_others + 1;

  if (chosen->has_suspicion)
    n_periods += quo_swim_count_suspicion_periods (chosen, config->n_nodes);
  return n_periods * chosen->period;
}

static const QuoSemantics semantics = {
  .about = QUO_ABOUT_FAILURES,
  .restart_roles = 1 << ROLE_JOINING,
  .remedies = quo_swim_remedies,
  .find_detection_time = find_detection_time,
  .work = &(const QuoWorkSemantics) { .trust_fields = 1 << FIELD_MEMBERS },
  .commentary = &quo_swim_commentary,
  .section = QUO_SECTION_FAILURE_DETECTION,
  .icon = QUO_TOPIC_GOSSIP,
};

const QuoProtocol quo_swim = {
  .declaration = {
    .id = "swim",
    .title = N_("SWIM group membership"),
    .summary = N_("In each protocol period, every member pings one other member. An unresponsive "
                  "member is probed indirectly before it is suspected. Membership updates are "
                  "piggybacked on these messages"),
    .family = "eventual",
    .semantics = &semantics,
    .sources = sources,
    .survives = QUO_FAILURES_ALL,
    .ops = QUO_TAKES (QUO_OP_READ),
    .has_node_keys = TRUE,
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
    .options_size = sizeof (QuoSwimOptions),
    .faults = faults,
    .invariants = invariants,
    .caps = caps,
    .measures = measures,
    .epidemic = epidemic,
  },
  .behaviour = {
    .state_size = sizeof (QuoSwim),
    .ghost_size = sizeof (QuoSwimGhost),
    .read_initial = read_initial,
    .start = quo_swim_start,
    .restart = quo_swim_restart,
    .receive = receive,
    .timeout = timeout,
    .request = request,
    .synced = quo_swim_synced,
    .command = on_command,
    .clear = clear,
    .size = size,
    .check = quo_swim_check,
    .finish = quo_swim_finish,
    .clear_ghost = quo_swim_clear_ghost,
    .ghost_bytes = quo_swim_ghost_bytes,
  },
};
