/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* This file declares Lamport, vector and hybrid clocks, and version vectors. */

#include "base/gettext.h"
#include "contract/card-spec.h"
#include "contract/data-meaning.h"
#include "contract/label.h"
#include "contract/work-meaning.h"
#include "protocol/registry-private.h"
#include "protocol/vector-clocks/clocks-private.h"

static const char * const sources[] = {
  "L. Lamport, Time, Clocks, and the Ordering of Events in a Distributed System, "
  "CACM 1978",
  "F. Mattern, Virtual Time and Global States of Distributed Systems, 1989",
  "C. Fidge, Timestamps in Message-Passing Systems That Preserve the Partial "
  "Ordering, 1988",
  "D. S. Parker et al., Detection of Mutual Inconsistency in Distributed Systems, "
  "IEEE TSE 1983",
  "N. Preguiça et al., Dotted Version Vectors: Logical Clocks for Optimistic "
  "Replication, 2010",
  "S. Kulkarni et al., Logical Physical Clocks, OPODIS 2014",
  NULL,
};

static const QuoRoleSpec roles[] = {
  [ROLE_RUNNING]
    = { "running", N_("The process performs local events and exchanges messages"), QUO_TONE_NEUTRAL, FALSE },
  [ROLE_STOPPED]
    = { "stopped", N_("The process has stopped after losing its clock in a crash"),
        QUO_TONE_BAD, FALSE, .meaning = QUO_MEANS_ABSENT },
  { NULL },
};

static const QuoTransitionSpec transitions[] = {
  { N_("restart after a crash"),
    ROLE_RUNNING, ROLE_STOPPED },
  { NULL },
};

static const char * const role_names[] = { "running", "stopped", NULL };

/* The field holds a QuoOrder plus 1, and 0 before the first comparison. */
static const char * const order_names[] = {
  "nothing", "equal", "before", "after", "concurrent", NULL,
};

static const QuoFieldSpec fields[] = {
  [FIELD_ROLE]
    = { "role", N_("Whether the process is running or stopped"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_ROLE, { NULL },
        { { "role", QUO_TYPE_ENUM, role_names } }, ROLE_RUNNING },
  [FIELD_LAMPORT]
    = { "lamport", N_("Lamport timestamp of the latest event"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_LAMPORT, { NULL },
        { { "lamport", QUO_TYPE_INT } }, 0 },
  [FIELD_CLOCK]
    = { "clock", N_("Vector timestamp of the latest event"),
        QUO_SHAPE_VECTOR, QUO_STORAGE_VOLATILE, QUO_USE_STAMP,
        { "process", QUO_TYPE_NODE }, { { "count", QUO_TYPE_INT } } },
  [FIELD_EVENTS]
    = { "events", N_("Number of events at the process so far"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN, { NULL },
        { { "events", QUO_TYPE_INT } }, 0 },
  [FIELD_HEARD]
    = { "heard",
        N_("Result of comparing the local vector clock with the last received timestamp, before "
           "the two were merged"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN, { NULL },
        { { "heard", QUO_TYPE_ENUM, order_names } }, 0 },
  [FIELD_HYBRID]
    = { "hybrid", N_("Physical part of the latest hybrid timestamp: the highest clock reading in "
                     "the event's causal past"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN, { NULL },
        { { "hybrid", QUO_TYPE_DURATION } }, 0 },
  [FIELD_HYBRID_COUNTER]
    = { "hybrid-counter", N_("Logical part of the hybrid timestamp, which orders events with the "
                             "same physical time"),
        QUO_SHAPE_SCALAR, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN, { NULL },
        { { "hybrid-counter", QUO_TYPE_INT } }, 0 },
  [FIELD_VERSIONS]
    = { "versions", N_("Version vector: the number of updates observed from each process"),
        QUO_SHAPE_VECTOR, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN,
        { "process", QUO_TYPE_NODE }, { { "updates", QUO_TYPE_INT } } },
  [FIELD_SIBLINGS]
    = { "siblings", N_("Siblings: the concurrent values that this process holds. Each is "
                       "identified by a dot (a unique update ID)"),
        QUO_SHAPE_MAP, QUO_STORAGE_VOLATILE, QUO_USE_STORE,
        { "process", QUO_TYPE_NODE },
        { { "value", QUO_TYPE_NAME }, { "update", QUO_TYPE_INT } } },
  [FIELD_OLDER]
    = { "older", N_("Dots (update IDs) of a writer's earlier values that remain as siblings after "
                    "its blind write"),
        QUO_SHAPE_MAP, QUO_STORAGE_VOLATILE, QUO_USE_PLAIN,
        { "dot", QUO_TYPE_NAME }, { { "value", QUO_TYPE_NAME } } },
  { NULL },
};

static const QuoLabelCase values[] = { { "value!=", "{value}" }, { NULL } };

/* The vector is the detail, so that a picture can hide it. */
static const QuoLabelCase message_cases[] = {
  { "name=", "message: {*} ({[]})", .rows = values, .line = "{[]} ({*})" },
  { "name=", "message ({[]})", .line = "{[]}" },
  { "", "{name}: {*} ({[]})", .rows = values, .line = "{[]} {name} ({*})" },
  { "", "{name} ({[]})", .line = "{[]} {name}" },
  { NULL },
};

static const QuoMessageSpec messages[] = {
  [MESSAGE_STAMPED]
    = { "Message", "{name} ({[]})",
        N_("Carries the timestamps of the send event and the sender's values"),
        FALSE, NULL,
        { QUO_MEMBER (Stamped, lamport, "lamport", QUO_TYPE_INT),
          QUO_MEMBER (Stamped, number, "number", QUO_TYPE_INT),
          QUO_MEMBER (Stamped, name, "name", QUO_TYPE_NAME),
          QUO_MEMBER (Stamped, hybrid, "hybrid", QUO_TYPE_DURATION),
          QUO_MEMBER (Stamped, hybrid_counter, "hybrid-counter", QUO_TYPE_INT) },
        { QUO_MEMBER (StampedItem, process, "process", QUO_TYPE_NODE),
          QUO_MEMBER (StampedItem, count, "count", QUO_TYPE_INT),
          QUO_MEMBER (StampedItem, updates, "updates", QUO_TYPE_INT),
          QUO_MEMBER (StampedItem, value, "value", QUO_TYPE_NAME) },
        QUO_USE_STAMP,
        .cases = message_cases },
  { NULL },
};

static const QuoTimerSpec timers[] = {
  [TIMER_LOCAL] = { "local", N_("The next random local event is due") },
  [TIMER_SEND] = { "send", N_("The next message to a random process is due") },
  { NULL },
};

static const QuoNoteSpec notes[] = {
  [NOTE_EVENT]
    = { "event", "{process}{count}", N_("A local event"),
        QUO_TONE_NEUTRAL, FALSE,
        { { "process", QUO_TYPE_NODE }, { "count", QUO_TYPE_INT },
          { "lamport", QUO_TYPE_INT } }, .meaning = QUO_MEANS_LOCAL_EVENT },
  [NOTE_NAMED_EVENT]
    = { "named-event", "{name}", N_("A named local event"),
        QUO_TONE_INFO, TRUE,
        { { "name", QUO_TYPE_NAME }, { "process", QUO_TYPE_NODE },
          { "count", QUO_TYPE_INT }, { "lamport", QUO_TYPE_INT } },
        .meaning = QUO_MEANS_LOCAL_EVENT },
  [NOTE_STOPPED]
    = { "stopped", N_("has lost its clock"),
        N_("A crash stops a process permanently"), QUO_TONE_BAD, TRUE,
        { { "process", QUO_TYPE_NODE } }, .meaning = QUO_MEANS_ABSENT },
  [NOTE_UPDATE]
    = { "update", N_("writes {value}"), N_("A local event that writes a value"),
        QUO_TONE_INFO, TRUE,
        { { "process", QUO_TYPE_NODE }, { "value", QUO_TYPE_NAME },
          { "update", QUO_TYPE_INT } }, .meaning = QUO_MEANS_WRITTEN },
  [NOTE_SIBLINGS]
    = { "siblings", N_("holds {siblings} values"),
        N_("Concurrent updates have produced siblings"), QUO_TONE_WARN, TRUE,
        { { "process", QUO_TYPE_NODE }, { "siblings", QUO_TYPE_INT } },
        .meaning = QUO_MEANS_SIBLINGS },
  [NOTE_BLIND]
    = { "blind-update", N_("writes {value} blindly"),
        N_("A blind write: the writer has not read any value"),
        QUO_TONE_INFO, TRUE,
        { { "process", QUO_TYPE_NODE }, { "value", QUO_TYPE_NAME },
          { "update", QUO_TYPE_INT } }, .meaning = QUO_MEANS_WRITTEN },
  [NOTE_REFUSED]
    = { "refused", N_("rejects {value}: too many siblings"),
        N_("The process has reached its limit of siblings"), QUO_TONE_WARN, TRUE,
        { { "process", QUO_TYPE_NODE }, { "value", QUO_TYPE_NAME } },
        .meaning = QUO_MEANS_REJECTED },
  { NULL },
};

static const QuoCommandSpec commands[] = {
  [COMMAND_LOCAL]
    = { "local", N_("A local event"), { { "name", QUO_TYPE_NAME } },
        .label = N_("local event {name}"),
        .clauses = { N_("{node} has the local event {name}"), N_("{node} has a local event") } },
  [COMMAND_SEND]
    = { "send", N_("Send a message to another process"),
        { { "to", QUO_TYPE_NODE }, { "name", QUO_TYPE_NAME } },
        .clauses = { N_("{node} sends {name} to {to}"), N_("{node} sends to {to}") } },
  [COMMAND_UPDATE]
    = { "update", N_("Write a value that overwrites all values known to the process"),
        { { "value", QUO_TYPE_NAME } },
        .clauses = { N_("{node} writes {value}") } },
  [COMMAND_BLIND]
    = { "blind-update",
        N_("Write a value without reading first (a blind write), so that no value is overwritten"),
        { { "value", QUO_TYPE_NAME } },
        .label = N_("blind update {value}") },
  { NULL },
};

#define OFFSET(member) G_STRUCT_OFFSET (QuoClocksOptions, member)

static const QuoOptionSpec options[] = {
  { "local-rate", N_("Random local events per second at each process"),
    QUO_OPTION_NUMBER, OFFSET (local_rate), "0", 0, 1e6 },
  { "send-rate", N_("Random messages per second from each process"),
    QUO_OPTION_NUMBER, OFFSET (send_rate), "0", 0, 1e6 },
  { "updates", N_("Fraction of random local events that write a value"),
    QUO_OPTION_NUMBER, OFFSET (updates), "0", 0, 1,
    .needs = "local-rate!=0" },
  { "blind-updates",
    N_("Fraction of random updates that are blind writes"),
    QUO_OPTION_NUMBER, OFFSET (blind), "0", 0, 1,
    .needs = "local-rate!=0 updates!=0" },
  { NULL },
};

static const QuoFaultSpec faults[] = {
  [FAULT_OWN_KEYS]
    = { "own-keys-comparison",
        N_("A comparison of two vector clocks ignores entries that only the second clock has, so "
           "{A:1} and {A:1,B:1} compare as equal") },
  [FAULT_NO_TICK]
    = { "receive-without-tick", N_("A receive is not counted as an event") },
  [FAULT_NO_MERGE]
    = { "merge-forgotten",
        N_("A receive event increments the vector clock but does not merge the message's "
           "timestamp") },
  [FAULT_NO_MAXIMUM]
    = { "maximum-forgotten",
        N_("A receive event increments the Lamport clock but ignores the message's timestamp") },
  [FAULT_AMNESIA]
    = { "amnesia",
        N_("A restarted process keeps its identity but resets its clocks to zero") },
  [FAULT_NO_HYBRID_MAXIMUM]
    = { "hybrid-maximum-forgotten",
        N_("The hybrid timestamp of a receive event uses only the local clock, which may be "
           "behind the sender's clock") },
  [FAULT_LAST_ARRIVAL]
    = { "last-arrival-wins",
        N_("A received message's values replace the local values, so concurrent values are "
           "lost and overwritten values reappear") },
  [FAULT_NO_DOT]
    = { "no-dot",
        N_("Plain version vectors are used instead of dotted version vectors, so two concurrent "
           "blind writes at one process appear to be sequential") },
  { NULL },
};

static const QuoInvariantSpec invariants[] = {
  [INVARIANT_CLOCK]
    = { "clock-condition",
        N_("If event a happened before event b, then a has a lower Lamport timestamp than b"),
        "Lamport 1978" },
  [INVARIANT_STRONG]
    = { "strong-clock-condition",
        N_("An event's vector timestamp counts the events in its causal past. The order of "
           "timestamps therefore matches the happened-before relation exactly"),
        "Mattern 1989" },
  [INVARIANT_COMPARISON]
    = { "comparison",
        N_("Comparing the local vector clock with a message's timestamp yields the actual causal "
           "order"),
        "Mattern 1989" },
  [INVARIANT_HYBRID]
    = { "hybrid-clock-condition",
        N_("If event a happened before event b, then a has a lower hybrid timestamp than b"),
        "Kulkarni et al. 2014" },
  [INVARIANT_HYBRID_BOUND]
    = { "hybrid-bound",
        N_("A hybrid timestamp never exceeds the highest physical clock reading in its causal "
           "past"),
        "Kulkarni et al. 2014" },
  [INVARIANT_SIBLINGS]
    = { "siblings",
        N_("A process retains every value that it has observed until it learns that the value was "
           "overwritten"),
        "Preguiça et al. 2010" },
  { NULL },
};

static const QuoCapSpec caps[] = {
  /* Limit "siblings": Siblings. Each blind update, which is a write by a process that has not read
   * the value, adds one */
  [CAP_SIBLINGS]
    = { "siblings", QUO_VERSIONS_MAX,
        N_("a blind update was refused; each process has an equal share of the limit") },
  { NULL },
};

static const QuoMeasureSpec measures[] = {
  [MEASURE_EVENTS]
    = { "events", "events", N_("Local events, sends and receives") },
  [MEASURE_CONCURRENT_PAIRS]
    = { "concurrent-pairs", "pairs",
        N_("Pairs of concurrent events, where neither happened before the other") },
  [MEASURE_STAMP_ENTRIES]
    = { "stamp-entries", "entries",
        N_("Number of entries in a message's vector timestamp") },
  { NULL },
};

static gsize
size (gconstpointer state)
{
  const QuoClocksState *self = state;

  gsize n_versions = self->versions != NULL ? quo_versions_get_n (self->versions) : 0;

  /* The monitor keeps a vector of the same length for each process. */
  return 2 * self->clock.n_entries * sizeof (gint64) + n_versions * sizeof (QuoVersion);
}

static void
clear (gpointer state)
{
  QuoClocksState *self = state;

  quo_vector_clock_clear (&self->clock);
  g_clear_pointer (&self->versions, quo_versions_free);
}

static const char *
merge_rule (const QuoSimConfig *config, QuoMergeKind kind)
{
  if (kind != QUO_MERGE_CLOCKS)
    return config->faults >> FAULT_LAST_ARRIVAL & 1 ? N_("the last arrival wins")
                                                    : quo_merge_rule_of_siblings (kind);
  if (config->faults >> FAULT_NO_MERGE & 1)
    return N_("the arriving vector is ignored");
  return config->faults >> FAULT_NO_TICK & 1 ? N_("each cell keeps the maximum")
                                             : N_("take each maximum, then count this event");
}

static const QuoCardSpec card = {
  .values = { "siblings", "older" },
  .merged = 1 << MESSAGE_STAMPED,
  .has_one_value = TRUE,
  .merge_rule = merge_rule,
};

static const QuoDataSemantics data_semantics = {
  .concurrent_pairs = MEASURE_CONCURRENT_PAIRS,
  .event_count = "events",
  .hybrid = "hybrid",
  .hybrid_counter = "hybrid-counter",
  .versions = "versions",
  .siblings = "siblings",
  .older = "older",
};

static const QuoWorkSemantics work_semantics = {
  .load_timers = 1 << TIMER_LOCAL | 1 << TIMER_SEND,
};

static const QuoMainOption main_options[] = {
  { NULL },
};

static const QuoSemantics semantics = {
  .work = &work_semantics,
  .about = QUO_ABOUT_CLOCKS,
  .algorithm = &quo_clocks_algorithm,
  .data = &data_semantics,
  .restart_roles = 1 << ROLE_STOPPED,
  .commentary = &quo_vector_clocks_commentary,
  .main_options = main_options,
  .section = QUO_SECTION_CLOCKS,
  .icon = QUO_TOPIC_CLOCKS,
};

const QuoProtocol quo_vector_clocks = {
  .declaration = {
    .id = "vector-clocks",
    .title = N_("Vector clocks"),
    .summary = N_("Processes compute and exchange messages. Lamport, vector and hybrid logical "
                  "clocks track the happened-before relation, and dotted version vectors detect "
                  "concurrent writes"),
    .family = "causal",
    .semantics = &semantics,
    .sources = sources,
    .uses_topology = TRUE,
    .survives = QUO_FAILURES_ALL,
    .roles = roles,
    .transitions = transitions,
    .fields = fields,
    .card = &card,
    .messages = messages,
    .timers = timers,
    .notes = notes,
    .commands = commands,
    .options = options,
    .options_size = sizeof (QuoClocksOptions),
    .faults = faults,
    .invariants = invariants,
    .caps = caps,
    .measures = measures,
  },
  .behaviour = {
    .state_size = sizeof (QuoClocksState),
    .ghost_size = sizeof (QuoClocksGhost),
    .start = quo_clocks_start,
    .restart = quo_clocks_restart,
    .receive = quo_clocks_receive,
    .timeout = quo_clocks_timeout,
    .request = quo_clocks_request,
    .command = quo_clocks_command,
    .clear = clear,
    .size = size,
    .check = quo_clocks_check,
    .finish = quo_clocks_finish,
    .clear_ghost = quo_clocks_clear_ghost,
    .ghost_bytes = quo_clocks_ghost_bytes,
  },
};
