/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* This file declares the replicated data types and hands each event to its rule. */

#include "base/gettext.h"
#include "protocol/replicated-register/replicated-private.h"
#include "contract/card-spec.h"
#include "contract/label.h"
#include "contract/meaning.h"

static const char * const sources[] = {
  "Shapiro, Preguiça, Baquero, Zawirski: A Comprehensive Study of Convergent and "
  "Commutative Replicated Data Types, INRIA 7506, 2011",
  "Bieniusa et al.: An Optimized Conflict-free Replicated Set, INRIA 8083, 2012",
  "Almeida, Shoker, Baquero: Delta State Replicated Data Types, JPDC 2018",
  "Burckhardt, Gotsman, Yang, Zawirski: Replicated Data Types: Specification, "
  "Verification, Optimality, POPL 2014",
  NULL
};

static const char * const role_names[] = { "empty", "settled", "siblings", NULL };
static const char * const role_labels[] = { N_("empty"), N_("has a value"), N_("siblings") };
static const char * const type_names[] = {
  "last-writer-wins", "multi-value", "g-counter", "pn-counter", "or-set", "rw-set",
  NULL
};
static const char * const clock_names[] = { "wall", "lamport", "hybrid", "raw-wall", NULL };
static const char * const sync_names[] = { "state", "delta", NULL };
static const char * const context_names[] = { "replica", "client", NULL };
static const char * const mark_names[] = {
  "value", "removal", "seen", "seen-up-to", "gone", NULL
};

static const QuoRoleSpec roles[] = {
  [ROLE_EMPTY] = {
    "empty", N_("The replica has not received any update"), QUO_TONE_NEUTRAL, FALSE
  },
  [ROLE_SETTLED] = {
    "settled", N_("The replica has a single value for each key"), QUO_TONE_NEUTRAL, FALSE
  },
  [ROLE_SIBLINGS] = {
    "siblings", N_("The replica has concurrent values (siblings) for a key, which a client must "
                   "merge"),
    QUO_TONE_WARN, FALSE, .meaning = QUO_MEANS_SIBLINGS, .needs = "type=multi-value"
  },
  { NULL }
};

static const QuoTransitionSpec transitions[] = {
  { N_("update arrives"), ROLE_EMPTY, ROLE_SETTLED },
  { N_("concurrent values arrive"), ROLE_EMPTY, ROLE_SIBLINGS, "type=multi-value" },
  { N_("concurrent value arrives"), ROLE_SETTLED, ROLE_SIBLINGS, "type=multi-value" },
  { N_("the siblings are merged"), ROLE_SIBLINGS, ROLE_SETTLED, "type=multi-value" },
  { NULL }
};

/* @path leads from @Type to a row; it is empty if @Type is the row. */
#define REGISTER_COLUMNS(Type, path) \
  QUO_MEMBER (Type, path key, "key", QUO_TYPE_NAME), \
  QUO_MEMBER (Type, path value, "value", QUO_TYPE_NAME), \
  QUO_MEMBER (Type, path time, "time", QUO_TYPE_DURATION), \
  QUO_MEMBER (Type, path counter, "counter", QUO_TYPE_INT), \
  QUO_MEMBER (Type, path writer, "writer", QUO_TYPE_NODE), \
  QUO_MEMBER (Type, path life, "life", QUO_TYPE_INT)

#define COUNT_COLUMNS(Type, path) \
  QUO_MEMBER (Type, path key, "key", QUO_TYPE_NAME), \
  QUO_MEMBER (Type, path replica, "replica", QUO_TYPE_NODE), \
  QUO_MEMBER (Type, path life, "life", QUO_TYPE_INT), \
  QUO_MEMBER (Type, path up, "up", QUO_TYPE_INT), \
  QUO_MEMBER (Type, path down, "down", QUO_TYPE_INT)

#define DOT_COLUMNS(Type, path) \
  QUO_MEMBER (Type, path key, "key", QUO_TYPE_NAME), \
  QUO_MEMBER (Type, path replica, "replica", QUO_TYPE_NODE), \
  QUO_MEMBER (Type, path life, "life", QUO_TYPE_INT), \
  QUO_MEMBER (Type, path number, "number", QUO_TYPE_INT), \
  QUO_MEMBER (Type, path value, "value", QUO_TYPE_NAME), \
  QUO_MEMBER (Type, path mark, "mark", QUO_TYPE_ENUM, mark_names)

static const QuoFieldSpec fields[] = {
  [FIELD_ROLE] = {
    "role", N_("Whether the replica has concurrent values"), QUO_SHAPE_SCALAR,
    QUO_STORAGE_VOLATILE, QUO_USE_ROLE, { NULL },
    { { "role", QUO_TYPE_ENUM, role_names, .labels = role_labels } }, ROLE_EMPTY
  },
  [FIELD_STORE] = {
    "store", N_("The values that reads return at this replica"), QUO_SHAPE_MAP,
    QUO_STORAGE_VOLATILE, QUO_USE_STORE, { "key", QUO_TYPE_NAME },
    { { "value", QUO_TYPE_NAME }, { "siblings", QUO_TYPE_INT } }, 0
  },
  [FIELD_REGISTERS] = {
    "registers", N_("The latest write to each key, with its timestamp"), QUO_SHAPE_MAP,
    QUO_STORAGE_DURABLE, QUO_USE_PLAIN, { "row", QUO_TYPE_NAME },
    { REGISTER_COLUMNS (RegistersRow, ) }, 0
  },
  [FIELD_COUNTS] = {
    "counts", N_("Each replica's contribution to the counters, as known to this replica"),
    QUO_SHAPE_MAP, QUO_STORAGE_DURABLE, QUO_USE_PLAIN, { "row", QUO_TYPE_NAME },
    { COUNT_COLUMNS (CountsRow, ) }, 0
  },
  [FIELD_DOTS] = {
    "dots", N_("Values and removals, each tagged with a dot (a unique update ID), and the causal "
               "context that lists the updates observed so far"), QUO_SHAPE_MAP,
    QUO_STORAGE_DURABLE, QUO_USE_PLAIN, { "row", QUO_TYPE_NAME },
    { DOT_COLUMNS (DotsRow, ) }, 0
  },
  [FIELD_LIFE] = {
    "life", N_("Generation number that makes the replica ID unique across restarts; -1 if not "
               "yet assigned"),
    QUO_SHAPE_SCALAR, QUO_STORAGE_DURABLE, QUO_USE_PLAIN, { NULL },
    { { "life", QUO_TYPE_INT } }, -1
  },
  [FIELD_DONE] = {
    "done", N_("Each client's latest update. This record is used to detect retries and is not "
               "replicated"), QUO_SHAPE_MAP,
    QUO_STORAGE_DURABLE, QUO_USE_PLAIN, { "client", QUO_TYPE_NODE },
    { { "operation", QUO_TYPE_INT } }, 0
  },
  { NULL }
};

#define HEAD(Type) \
  QUO_MEMBER (Type, head.session, "session", QUO_TYPE_INT), \
  QUO_MEMBER (Type, head.since, "since", QUO_TYPE_INT), \
  QUO_MEMBER (Type, head.upto, "upto", QUO_TYPE_INT)

#define ANSWER_FIELDS \
  { QUO_MEMBER (Ack, session, "session", QUO_TYPE_INT), \
    QUO_MEMBER (Ack, upto, "upto", QUO_TYPE_INT) }

/* The option "type" decides which one of these fields has rows. */
static const QuoReplicaSpec replicas[] = {
  { .field = "registers", .order = { "time", "counter", "writer", "life", "value" } },
  { .field = "counts", .order = { "up", "down" } },
  { .field = "dots", .order = { "number" }, .only = "mark",
    .only_value = QUO_REPLICATED_SEEN_UPTO },
  { NULL }
};

/* A Lamport timestamp has no time, and a hybrid one has both parts. The counter of a raw one
 * stands for its writer. */
static const QuoLabelCase registers[] = {
  { "counter<0", "{key} = {value} at {time}" },
  { "time=0", "{key} = {value} at time {counter}" },
  { "counter=0", "{key} = {value} at {time}" },
  { "", "{key} = {value} at ({time}, {counter})" },
  { NULL },
};

static const QuoLabelCase counts[] = {
  { "life=0 down=0", "{key}: {replica} = {up}" },
  { "life=0", "{key}: {replica} = {up} − {down}" },
  { "down=0", "{key}: new {replica} = {up}" },
  { "", "{key}: new {replica} = {up} − {down}" },
  { NULL },
};

static const QuoLabelCase named_dots[] = {
  { "mark=value", "{key}: {value} (dot {replica}:{number})" },
  { "mark=removal", "{key}: {value} removed (dot {replica}:{number})" },
  { "mark=gone", "{key}: {value} removed" },
  { NULL },
};

static const QuoLabelCase short_dots[] = {
  { "mark=value", "{key}: {value} ({replica}:{number})" },
  { "mark=removal", "{key}: {value} removed ({replica}:{number})" },
  { "mark=gone", "{key}: {value} removed" },
  { NULL },
};

static const QuoLabelCase undotted_values[] = {
  { "mark=value", "{key}: “{value}”" },
  { "mark=removal", "{key}: {value} removed" },
  { "mark=gone", "{key}: {value} removed" },
  { NULL },
};

/* The causal context. Without values, it says that they were removed. */
static const QuoLabelCase context_dots[] = {
  { "mark=seen", "{key}: dot {replica}:{number}" },
  { "number=1", "{key}: dot {replica}:1" },
  { "", "{key}: dots up to {replica}:{number}" },
  { NULL },
};

static const QuoMessageSpec messages[] = {
  [MESSAGE_REGISTERS] = {
    "Registers", "state",
    N_("Full state: all registers with their timestamps"), FALSE, NULL,
    { HEAD (Registers), REGISTER_COLUMNS (Registers, first.) },
    { REGISTER_COLUMNS (RegistersRow, ) },
    /* Translators: a plural noun that labels a collapsed group of full-state messages in a
     * diagram. */
    .routine = QUO_ROUTINE_ALWAYS, .rounds = N_("states"),
    .cases = QUO_CASES ({ "", "state ({*})", .rows = registers, .has_row_in_fields = TRUE })
  },
  [MESSAGE_REGISTERS_DELTA] = {
    "RegistersDelta", "delta",
    N_("Delta: the registers that the receiver has not acknowledged"), FALSE, NULL,
    { HEAD (Registers), REGISTER_COLUMNS (Registers, first.) },
    { REGISTER_COLUMNS (RegistersRow, ) },
    .routine = QUO_ROUTINE_ALWAYS, .rounds = N_("deltas"),
    .cases = QUO_CASES ({ "", "delta ({*})", .rows = registers, .has_row_in_fields = TRUE })
  },
  [MESSAGE_COUNTS] = {
    "Counts", "state",
    N_("Full state: each replica's increments and decrements for all counters"), FALSE, NULL,
    { HEAD (Counts), COUNT_COLUMNS (Counts, first.) },
    { COUNT_COLUMNS (CountsRow, ) },
    .routine = QUO_ROUTINE_ALWAYS, .rounds = N_("states"),
    .cases = QUO_CASES ({ "", "state ({*})", .rows = counts, .has_row_in_fields = TRUE })
  },
  [MESSAGE_COUNTS_DELTA] = {
    "CountsDelta", "delta",
    N_("Delta: the counts that the receiver has not acknowledged"), FALSE, NULL,
    { HEAD (Counts), COUNT_COLUMNS (Counts, first.) },
    { COUNT_COLUMNS (CountsRow, ) },
    .routine = QUO_ROUTINE_ALWAYS, .rounds = N_("deltas"),
    .cases = QUO_CASES ({ "", "delta ({*})", .rows = counts, .has_row_in_fields = TRUE })
  },
  [MESSAGE_DOTS] = {
    "Dots", "state",
    N_("Full state: all values with their dots, and the causal context"), FALSE, NULL,
    { HEAD (Dots), DOT_COLUMNS (Dots, first.) },
    { DOT_COLUMNS (DotsRow, ) },
    .routine = QUO_ROUTINE_ALWAYS, .rounds = N_("states"),
    .cases = QUO_CASES (
      { "", "state ({*})", .rows = named_dots, .has_row_in_fields = TRUE, .must_fit = TRUE },
      { "", "state ({*})", .rows = short_dots, .has_row_in_fields = TRUE, .must_fit = TRUE },
      { "", "state ({*})", .rows = undotted_values, .has_row_in_fields = TRUE },
      { "", "state ({*} removed)", .rows = context_dots, .has_row_in_fields = TRUE })
  },
  [MESSAGE_DOTS_DELTA] = {
    "DotsDelta", "delta",
    N_("Delta: the values and removals that the receiver has not acknowledged"), FALSE, NULL,
    { HEAD (Dots), DOT_COLUMNS (Dots, first.) },
    { DOT_COLUMNS (DotsRow, ) },
    .routine = QUO_ROUTINE_ALWAYS, .rounds = N_("deltas"),
    .cases = QUO_CASES (
      { "", "delta ({*})", .rows = named_dots, .has_row_in_fields = TRUE, .must_fit = TRUE },
      { "", "delta ({*})", .rows = short_dots, .has_row_in_fields = TRUE, .must_fit = TRUE },
      { "", "delta ({*})", .rows = undotted_values, .has_row_in_fields = TRUE },
      { "", "delta ({*} removed)", .rows = context_dots, .has_row_in_fields = TRUE })
  },
  [MESSAGE_NOTHING_NEW] = {
    "NothingNew", "empty delta",
    N_("An empty delta with the sequence number of the sender's latest change. The receiver uses "
       "it to detect missed deltas"), FALSE, NULL,
    ANSWER_FIELDS,
    .routine = QUO_ROUTINE_ALWAYS, .rounds = N_("empty deltas")
  },
  [MESSAGE_ACK] = {
    "Ack", "ack (up to change {upto})",
    N_("Acknowledges all changes up to this sequence number"), TRUE, NULL,
    ANSWER_FIELDS,
    .routine = QUO_ROUTINE_ANSWER
  },
  [MESSAGE_BEHIND] = {
    "Behind", "deltas missing (after change {upto})",
    N_("Reports that deltas are missing, and identifies the last change that was "
       "received"), TRUE, NULL, ANSWER_FIELDS,
    .routine = QUO_ROUTINE_ANSWER,
    .is_refusal = TRUE
  },
  { NULL }
};

static const QuoTimerSpec timers[] = {
  [TIMER_GOSSIP] = { "gossip", N_("The replica sends its state or deltas to its neighbours") },
  { NULL }
};

static const QuoWriteSpec writes[] = {
  [WRITE_STATE] = { "state", N_("Replica state and replica ID"), TRUE },
  { NULL }
};

static const QuoNoteSpec notes[] = {
  [NOTE_UPDATES] = {
    "updates", N_("stores {key} = {value}"), N_("The replica applies a client's update locally"),
    QUO_TONE_INFO, TRUE, { { "key", QUO_TYPE_NAME }, { "value", QUO_TYPE_NAME } },
    .meaning = QUO_MEANS_WRITTEN
  },
  [NOTE_SIBLINGS] = {
    "siblings", N_("has siblings of {key}: {values}"), N_("The replica has concurrent values for "
                                                          "a key"),
    QUO_TONE_WARN, TRUE, { { "key", QUO_TYPE_NAME }, { "values", QUO_TYPE_NAME } },
    .meaning = QUO_MEANS_SIBLINGS
  },
  [NOTE_NEW_ID] = {
    /* Translators: a diagram label. A replica starts with a new replica ID. */
    "new-id", N_("takes a new ID: generation {life}"),
    N_("The replica starts with a new, unused ID"), QUO_TONE_NEUTRAL, FALSE,
    { { "life", QUO_TYPE_INT } }
  },
  { NULL }
};

#define OFFSET(member) G_STRUCT_OFFSET (QuoReplicatedOptions, member)

static const QuoOptionSpec options[] = {
  { "type", N_("The CRDT to replicate: a register (last-writer-wins or multi-value), a counter "
               "(grow-only or PN) or a set (add-wins or remove-wins). An increment that is "
               "retried at another replica may be counted twice"),
    QUO_OPTION_ENUM, OFFSET (type), "last-writer-wins", 0, 0, type_names },
  { "clock", N_("The clock that orders writes for last-writer-wins: a wall clock whose timestamps "
                "never decrease (a write is stamped above the value that it replaces), a Lamport "
                "clock, a hybrid logical clock, or the raw wall clock, with ties won by the "
                "greater node ID"),
    QUO_OPTION_ENUM, OFFSET (clock), "hybrid", 0, 0, clock_names,
    .needs = "type=last-writer-wins" },
  { "resolution", N_("Resolution of the nodes' clocks"),
    QUO_OPTION_DURATION, OFFSET (resolution), "0s", 0, 3600,
    .needs = "type=last-writer-wins clock!=lamport" },
  { "sync", N_("Whether replicas send their full state or only unacknowledged deltas"),
    QUO_OPTION_ENUM, OFFSET (sync), "state", 0, 0, sync_names },
  { "context", N_("Which values a write to a multi-value register replaces: all values at the "
                  "replica, or only the values that the client has read"),
    QUO_OPTION_ENUM, OFFSET (context), "replica", 0, 0, context_names,
    .needs = "type=multi-value" },
  { "interval", N_("Interval between a replica's synchronization rounds"),
    QUO_OPTION_DURATION, OFFSET (interval), "200ms", 1e-6, 3600 },
  { "jitter", N_("Maximum random variation of the interval, as a fraction"),
    QUO_OPTION_NUMBER, OFFSET (jitter), "0.1", 0, 1 },
  { "fanout", N_("Number of neighbours that a replica contacts in each round"),
    QUO_OPTION_INT, OFFSET (fanout), "1", 1, QUO_REPLICATED_MAX_FANOUT },
  { "buffer", N_("Number of deltas that a replica buffers; a neighbour that is further behind "
                 "receives the full state"),
    QUO_OPTION_INT, OFFSET (buffer), "64", 0, 1e6,
    .needs = "sync=delta" },
  { NULL }
};

static const QuoFaultSpec faults[] = {
  [FAULT_KEYED_BY_VALUE] = {
    "keyed-by-value", N_("Siblings are identified by their value, so two writes of the same value "
                         "are treated as one. The value can then reappear after it is overwritten"),
    .needs = "type=multi-value|or-set|rw-set"
  },
  [FAULT_CLOCK_AS_IS] = {
    "clock-as-is", N_("Writes use the raw clock reading as their timestamp, so a later write is "
                      "lost after the clock jumps backwards"),
    .needs = "type=last-writer-wins"
  },
  [FAULT_EQUAL_STAMPS] = {
    "equal-stamps", N_("Two writes within one clock tick get the same timestamp, so replicas "
                       "diverge permanently"),
    .needs = "type=last-writer-wins"
  },
  [FAULT_MERGE_BY_SUM] = {
    "merge-by-sum", N_("Counters are merged by addition, so a state that is received twice is "
                       "counted twice"),
    .needs = "type=g-counter|pn-counter"
  },
  [FAULT_REMOVE_UNSEEN] = {
    "remove-unseen", N_("Removing a set element also removes additions that the replica has not "
                        "observed, so a concurrent addition is lost"),
    .needs = "type=or-set"
  },
  [FAULT_REUSE_REPLICA_ID] = {
    "reuse-replica-id", N_("A replica that lost its state reuses its old ID, so other replicas "
                           "mistake its new updates for duplicates")
  },
  [FAULT_DELTAS_OVERTAKE] = {
    "deltas-overtake", N_("Deltas are sent only once and merged without checking for gaps. If a "
                          "delta is delayed, its values are treated as removed"),
    .needs = "sync=delta"
  },
  [FAULT_IGNORE_TIMESTAMPS] = {
    "ignore-timestamps",
    N_("A replica takes every received value without comparing timestamps, so an older write can"
       " replace a newer one"),
    .needs = "type=last-writer-wins"
  },
  [FAULT_NO_TIE_BREAK] = {
    "no-tie-break",
    N_("With equal timestamps, each replica keeps its own value, so the replicas never converge"),
    .needs = "type=last-writer-wins"
  },
  { NULL }
};

static const QuoInvariantSpec invariants[] = {
  [INVARIANT_CONVERGENCE] = {
    "convergence", N_("Nodes that have received the same updates return the same values"),
    "Shapiro et al. 2011, definition 2.3"
  },
  [INVARIANT_NO_LOST_WRITE] = {
    "no-lost-write", N_("An update stays visible at a node until a causally later update "
                        "replaces it or a concurrent update wins"),
    "Burckhardt et al. 2014"
  },
  [INVARIANT_NO_RESURFACING] = {
    "no-resurfacing", N_("An overwritten value never reappears at a node that has observed the "
                         "overwrite"),
    "Burckhardt et al. 2014"
  },
  [INVARIANT_COUNTER] = {
    "counter-is-sum", N_("A counter equals the sum of the increments that its node has "
                         "received"), "Shapiro et al. 2011, section 3.1"
  },
  { NULL }
};

static const QuoCapSpec caps[] = {
  /* Limit "tagged-values": Elements and siblings of a key after an update */
  [CAP_DOTS]
    = { "tagged-values", QUO_DOTS_MAX,
        N_("an update failed") },
  /* Limit "merged-values": Elements and siblings of a key after a merge */
  [CAP_MERGE]
    = { "merged-values", QUO_DOTS_MAX,
        N_("a received state was not merged"),
        1 << INVARIANT_CONVERGENCE | 1 << INVARIANT_NO_LOST_WRITE
        | 1 << INVARIANT_NO_RESURFACING },
  /* Limit "count": One replica's increments or decrements of a counter */
  [CAP_COUNT]
    = { "count", G_MAXINT64,
        N_("an update of a counter failed") },
  { NULL },
};

static const QuoMeasureSpec measures[] = {
  [MEASURE_CONVERGENCE_TIME] = {
    "convergence-time", "ns", N_("Time from the last update until all live nodes converge. No "
                                 "value is reported if the nodes have not converged by the end of "
                                 "the run")
  },
  [MEASURE_DIVERGENT] = {
    "divergent-replicas", "1", N_("Nodes whose state differs from the most common state at the "
                                  "end of the run")
  },
  [MEASURE_MESSAGES] = {
    "messages", "messages", N_("Messages sent between nodes")
  },
  [MEASURE_BYTES] = {
    "bytes", "bytes", N_("Total size of the messages between nodes, at eight bytes per number")
  },
  { NULL }
};

static gsize
size (gconstpointer state)
{
  const QuoReplicated *self = state;

  /* A cell has a counter, a dot store with its context, and two arrays. */
  gsize cell_size = sizeof (QuoReplicatedCell) + 7 * QUO_CONTAINER_BYTES;
  gsize bytes = self->groups != NULL ? self->groups->len * cell_size : 0;

  quo_each (const QuoReplicatedParcel, parcel, self->parcels)
    bytes += quo_array_bytes (parcel->rows);

  return bytes + quo_pointers_bytes (self->cells, cell_size)
         + quo_array_bytes (self->pending) + quo_array_bytes (self->groups)
         + quo_array_bytes (self->peers) + quo_array_bytes (self->parcels);
}

static void
receive (QuoNode          *node,
         gpointer          state,
         const QuoMessage *message)
{
  QuoReplicated *self = state;

  switch (message->kind)
    {
    case MESSAGE_ACK:
    case MESSAGE_BEHIND:
      quo_replicated_answered (node, self, message);
      break;
    case MESSAGE_NOTHING_NEW:
      quo_replicated_follows (node, self, message);
      break;
    default:
      /* Rows of another form were sent before the option "type" was changed. */
      if (message->kind / 2 == quo_replicated_form_at (node)
          && quo_replicated_follows (node, self, message))
        quo_replicated_merge (node, self, message);
      break;
    }
}

static void
timeout (QuoNode  *node,
         gpointer  state,
         guint     timer,
         gint64    arg)
{
  QuoReplicated *self = state;
  const QuoReplicatedOptions *chosen = quo_replicated_options (node);
  guint n_wanted = (guint) MIN (chosen->fanout, QUO_REPLICATED_MAX_FANOUT);
  guint partners[QUO_REPLICATED_MAX_FANOUT];
  guint n = quo_node_random_neighbours (node, PURPOSE_PEER, n_wanted, partners);

  if (n == 0)
    {
      QUO_BEGIN (node, LISTING_GOSSIP);
      QUO_DID (node, RULE_ALONE);
    }
  for (guint i = 0; i < n; i++)
    quo_replicated_contact (node, self, partners[i]);

  double unit = quo_node_random_unit (node, PURPOSE_TIMER);
  double share = 1 + chosen->jitter * (2 * unit - 1);
  quo_node_set_timer (node, TIMER_GOSSIP, (QuoTime) (share * (double) chosen->interval));
}

static void
clear (gpointer state)
{
  QuoReplicated *self = state;

  g_clear_pointer (&self->cells, g_ptr_array_unref);
  g_clear_pointer (&self->pending, g_array_unref);
  g_clear_pointer (&self->groups, g_array_unref);
  g_clear_pointer (&self->peers, g_array_unref);
  g_clear_pointer (&self->parcels, g_array_unref);
  g_clear_pointer (&self->spare, quo_replicated_cell_free);
}

static QuoResultSyntax
result_syntax (gconstpointer block)
{
  const QuoReplicatedOptions *chosen = block;
  QuoResultSyntax syntax = { QUO_RESULT_REGISTER, NULL, " + " };

  if (chosen->type == QUO_REPLICATED_MV)
    syntax.siblings = " | ";
  else if (quo_replicated_form (chosen) == QUO_REPLICATED_COUNTS)
    syntax.type = QUO_RESULT_COUNTER;
  else if (quo_replicated_form (chosen) == QUO_REPLICATED_DOTS)
    syntax.type = QUO_RESULT_SET;

  return syntax;
}

static const char *
merge_rule (const QuoSimConfig *config, QuoMergeKind kind)
{
  const QuoReplicatedOptions *chosen = config->options;

  if (kind == QUO_MERGE_CLOCKS || config->faults >> FAULT_IGNORE_TIMESTAMPS & 1)
    return NULL;
  if (kind == QUO_MERGE_TIE && config->faults & (1 << FAULT_EQUAL_STAMPS | 1 << FAULT_NO_TIE_BREAK))
    return NULL;
  if (chosen->type == QUO_REPLICATED_LWW)
    return quo_merge_rule_of_timestamps (kind);
  if (chosen->type == QUO_REPLICATED_MV)
    return config->faults & (1 << FAULT_KEYED_BY_VALUE | 1 << FAULT_DELTAS_OVERTAKE
                             | 1 << FAULT_REUSE_REPLICA_ID)
             ? NULL : quo_merge_rule_of_siblings (kind);
  if (quo_replicated_form (chosen) != QUO_REPLICATED_COUNTS && config->faults != 0)
    return NULL;
  if (chosen->type == QUO_REPLICATED_OR_SET)
    return N_("an add wins over a concurrent remove");
  if (chosen->type == QUO_REPLICATED_RW_SET)
    return N_("a remove wins over a concurrent add");
  if (config->faults >> FAULT_MERGE_BY_SUM & 1)
    return N_("the shares are added");
  return chosen->type == QUO_REPLICATED_G_COUNTER ? N_("each share keeps the maximum")
                                                  : N_("each share keeps the newer count");
}

static const QuoCardSpec card = {
  .disk = { "registers", "dots" },
  .stamped = "registers",
  .shares = "counts",
  .stamps = QUO_CASES ({ "counter<0", "{time}" }, { "time=0 counter!=0", "{counter}" },
                       { "time!=0 counter=0", "{time}" }, { "time!=0", "({time}, {counter})" }),
  .ignored = QUO_CASES ({ "mark=removal", .is_refusal = TRUE }, { "mark!=value" }),
  .merged = (1 << MESSAGE_NOTHING_NEW) - 1,
  .deltas = 1 << MESSAGE_REGISTERS_DELTA | 1 << MESSAGE_COUNTS_DELTA | 1 << MESSAGE_DOTS_DELTA,
  .lacks = { QUO_CARD_ROLE }, /* it only counts the values */
  .merge_rule = merge_rule,
};

static const QuoDefaultSpec defaults[] = {
  { "skew", NULL, QUO_WHEN_TRUE_CLOCKS, "type=last-writer-wins", N_ ("clocks agree") },
  { NULL },
};

static const QuoMainOption main_options[] = {
  { "type", N_("Type") },
  { "clock", N_("Clock") },
  { NULL },
};

static const QuoSemantics semantics = {
  .about = QUO_ABOUT_REPLICAS,
  .algorithm = &quo_replicated_algorithm,
  .defaults = defaults,
  .has_lone_reads = TRUE,
  .scopes = { [INVARIANT_NO_LOST_WRITE] = "type!=g-counter|pn-counter",
              [INVARIANT_NO_RESURFACING] = "type!=g-counter|pn-counter",
              [INVARIANT_COUNTER] = "type=g-counter|pn-counter" },
  .sibling_column = 1,
  .tested_by = {
    [INVARIANT_CONVERGENCE] = QUO_TESTED_BY_UPDATE,
    [INVARIANT_NO_LOST_WRITE] = QUO_TESTED_BY_UPDATE,
    [INVARIANT_NO_RESURFACING] = QUO_TESTED_BY_UPDATE,
    [INVARIANT_COUNTER] = QUO_TESTED_BY_UPDATE,
  },
  .remedies = quo_replicated_register_remedies,
  .commentary = &quo_replicated_register_commentary,
  .main_options = main_options,
  .section = QUO_SECTION_CRDTS,
  .icon = QUO_TOPIC_CONFLICTS,
};

const QuoProtocol quo_replicated_register = {
  .declaration = {
    .id = "replicated-register",
    .title = N_("Replicated data types"),
    .summary = N_("Conflict-free replicated data types (CRDTs). Each replica applies updates "
                  "locally and merges state from the other replicas. Replicas converge regardless "
                  "of delivery order"),
    .family = "eventual",
    .semantics = &semantics,
    .sources = sources,
    .uses_topology = TRUE,
    .survives = QUO_FAILURES_ALL,
    .ops = QUO_TAKES (QUO_OP_READ) | QUO_TAKES (QUO_OP_WRITE)
           | QUO_TAKES (QUO_OP_ADD) | QUO_TAKES (QUO_OP_REMOVE)
           | QUO_TAKES (QUO_OP_APPEND),
    .has_context = TRUE,
    .roles = roles,
    .transitions = transitions,
    .fields = fields,
    .card = &card,
    .messages = messages,
    .timers = timers,
    .writes = writes,
    .notes = notes,
    .options = options,
    .options_size = sizeof (QuoReplicatedOptions),
    .faults = faults,
    .invariants = invariants,
    .caps = caps,
    .measures = measures,
    .replicas = replicas,
  },
  .behaviour = {
    .state_size = sizeof (QuoReplicated),
    .ghost_size = sizeof (QuoReplicatedGhost),
    .read_initial = quo_replicated_read_initial,
    .start = quo_replicated_start,
    .restart = quo_replicated_restart,
    .receive = receive,
    .timeout = timeout,
    .request = quo_replicated_request,
    .synced = quo_replicated_synced,
    .clear = clear,
    .size = size,
    .check = quo_replicated_check,
    .finish = quo_replicated_finish,
    .result_syntax = result_syntax,
    .clear_ghost = quo_replicated_clear_ghost,
    .ghost_bytes = quo_replicated_ghost_bytes,
  },
};
