/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The English texts of events up to version 0.3. They are never shown. Filters in scripts and
 * stored files may name words of them, such as "t=2" or "mismatch", and must still match. */

#include "sim/former-labels.h"

#include "sim/describe.h"
#include "sim/label-private.h"
#include "sim/trace-annotations.h"

#include <stdlib.h>
#include <string.h>

typedef struct
{
  const char *protocol;
  const char *id;
  const char *label; /* a message without rows takes the part before a "|" */
} Former;

/* Both tables are sorted. */
static const Former messages[] = {
  { "best-effort", "FETCH", "FETCH {key}" },
  { "best-effort", "INVALIDATE", "INVALIDATE {key}" },
  { "best-effort", "NOTHING", "NOTHING {key}" },
  { "best-effort", "UPDATE", "UPDATE {key}={value} #{sequence}" },
  { "best-effort", "VALUE", "VALUE {key}={value} #{sequence}" },
  { "causal-broadcast", "CBCAST", "{message} {value}" },
  { "causal-broadcast", "REQUEST", "request missing" },
  { "causal-broadcast", "RETRANSMIT", "resend {message} {value}" },
  { "causal-broadcast", "SETS-ORDER", "order from #{number}" },
  { "causal-broadcast", "STATUS", "status {round}" },
  { "causal-store", "CHECKPOINT", "stable up to {counter}" },
  { "causal-store", "DEP_CHECK", "dep_check {key}" },
  { "causal-store", "DEP_REPLY", "dep_ok {key}" },
  { "causal-store", "GET_BY_VERSION", "get {key}" },
  { "causal-store", "GET_REPLY", "{key}: {value}" },
  { "causal-store", "OUT", "out" },
  { "causal-store", "PUT_AFTER", "put_after {key} = {value}|put_after {key} = {value}, deps: {#}" },
  { "causal-store", "PUT_REPLY", "{key}: version {counter}@{node}" },
  { "causal-store", "REPLICATE", "{key} = {value}|{key} = {value}, deps: {#}" },
  { "causal-store", "REPLICATED", "stored {key} {counter}" },
  { "chain-replication", "ACK", "ACK {index}" },
  { "chain-replication", "CONFIGURE", "CONFIGURE {epoch}: {head} to {tail}" },
  { "chain-replication", "HISTORY", "HISTORY {first}: {#} of {last}" },
  { "chain-replication", "JOIN", "JOIN after {index}" },
  { "chain-replication", "LEASE", "lease" },
  { "chain-replication", "RESUME", "RESUME after {index}" },
  { "chain-replication", "UPDATE", "UPDATE {index}: {key} = {value}" },
  { "chain-replication", "VERSION", "VERSION {key}: {version}" },
  { "chain-replication", "VERSION-QUERY", "VERSION? {key}" },
  { "chandy-lamport", "Marker", "Marker {snapshot}" },
  { "chandy-lamport", "Transfer", "Transfer {amount}" },
  { "gossip", "Digest", "Digest, empty|Digest, keys: {#}" },
  { "gossip", "Feedback", "{knew}|{knew} +{#}" },
  { "gossip", "Leaves", "Leaves|Leaves, keys: {#}" },
  { "gossip", "Mail", "Mail {key}={value}|Mail {key}={value} +{#}" },
  { "gossip", "Push", "Push {key}={value}|Push {key}={value} +{#}" },
  { "gossip", "Refuse", "Refuse" },
  { "gossip", "Reply", "Reply {key}={value}|Reply {key}={value} +{#}" },
  { "gossip", "Tree", "Tree, level {level}|Tree, level {level}: {#}" },
  { "gossip", "Want", "Want {#}" },
  { "lease-lock", "Busy", "Busy" },
  { "lease-lock", "Grant", "Grant token {token}" },
  { "lease-lock", "Read", "Read, token {token}" },
  { "lease-lock", "Refused", "Refused token {token}" },
  { "lease-lock", "Release", "Release token {token}" },
  { "lease-lock", "Renew", "Renew token {token}" },
  { "lease-lock", "Renewed", "Renewed" },
  { "lease-lock", "Value", "Value {value}" },
  { "lease-lock", "Write", "Write {value}, token {token}" },
  { "lease-lock", "Written", "Written {value}" },
  { "multi-paxos", "Accept", "heartbeat|Accept b={ballot} slot {first} +{#}" },
  { "multi-paxos", "Accepted", "Accepted slot {first} +{count}" },
  { "multi-paxos", "Prepare", "Prepare b={ballot} from {first}" },
  { "multi-paxos", "Promise", "Promise b={ballot}|Promise b={ballot} +{#}" },
  { "multi-paxos", "Reject", "Reject b={ballot}" },
  { "paxos", "Accept", "Accept b={ballot} {value}" },
  { "paxos", "Accepted", "Accepted b={ballot}" },
  { "paxos", "Chosen", "Chosen {value}" },
  { "paxos", "Prepare", "Prepare b={ballot}" },
  { "paxos", "Promise", "Promise b={ballot} {value}" },
  { "paxos", "Reject", "Reject b={ballot}" },
  { "paxos-commit", "1A", "1A {transaction}, ballot {ballot}" },
  { "paxos-commit", "1B", "1B {transaction}: {#} accepted" },
  { "paxos-commit", "2A", "2A {transaction}, ballot {ballot}" },
  { "paxos-commit", "2B", "2B {transaction}, ballot {ballot}" },
  { "paxos-commit", "ABORT", "ABORT {transaction}" },
  { "paxos-commit", "COMMIT", "COMMIT {transaction}" },
  { "paxos-commit", "PREPARE", "PREPARE {transaction}" },
  { "paxos-commit", "REJECT", "REJECT {transaction}, ballot {ballot}" },
  { "phi-accrual", "Heartbeat", "heartbeat {number}" },
  { "primary-backup", "ACK", "{status} {index}" },
  { "primary-backup", "COMMIT", "COMMIT {index}" },
  { "primary-backup", "DONE", "DONE {index}: {status}" },
  { "primary-backup", "FORWARD", "FORWARD {key} = {value}" },
  { "primary-backup", "HEARTBEAT", "heartbeat {index}" },
  { "primary-backup", "POSITION", "POSITION {log-epoch}/{index}" },
  { "primary-backup", "REPLICATE", "REPLICATE {index}: {key} = {value}" },
  { "primary-backup", "TAKE-OVER", "TAKE-OVER epoch {epoch}" },
  { "program", "Message", "{body}" },
  { "program", "Response", "{body}" },
  { "program", "ServiceRequest", "{body} ({service})" },
  { "program", "ServiceResponse", "{body} ({service})" },
  { "quorum-store", "Digest", "Digest, keys: {#}" },
  { "quorum-store", "Handoff", "Handoff {key} {value}" },
  { "quorum-store", "HandoffAck", "HandoffAck" },
  { "quorum-store", "Hint", "Hint for {for}: {key} {value}" },
  { "quorum-store", "Read", "Read {key}" },
  { "quorum-store", "ReadReply", "ReadReply {key} {value}" },
  { "quorum-store", "Repair", "Repair {key} {value}" },
  { "quorum-store", "Want", "Want {#}" },
  { "quorum-store", "Write", "Write {key} {value}" },
  { "quorum-store", "WriteAck", "WriteAck" },
  { "raft", "AppendEntries",
    "heartbeat t={term}|AppendEntries t={term} prev={prev-index}/{prev-term} +{#}" },
  { "raft", "AppendEntriesReply", "{success}, index {index}, term {term}" },
  { "raft", "InstallSnapshot", "InstallSnapshot t={term} last={last-index}/{last-term}" },
  { "raft", "InstallSnapshotReply", "installed {index} t={term}" },
  { "raft", "PreVote", "PreVote t={term} last={last-index}/{last-term}" },
  { "raft", "PreVoteReply", "pre-vote {granted} t={term}" },
  { "raft", "RequestVote", "RequestVote t={term} last={last-index}/{last-term}" },
  { "raft", "RequestVoteReply", "vote {granted} t={term}" },
  { "raft", "TimeoutNow", "TimeoutNow t={term}" },
  { "replicated-register", "Ack", "Ack {upto}" },
  { "replicated-register", "Behind", "gap after {upto}" },
  { "replicated-register", "Counts",
    "state {key}: {replica} +{up} −{down}|state {key}: {replica} +{up} −{down}, {#} more" },
  { "replicated-register", "CountsDelta",
    "delta {key}: {replica} +{up} −{down}|delta {key}: {replica} +{up} −{down}, {#} more" },
  { "replicated-register", "Dots",
    "state {key}: {value} {replica}.{number}|state {key}: {value} {replica}.{number} +{#}" },
  { "replicated-register", "DotsDelta",
    "delta {key}: {value} {replica}.{number}|delta {key}: {value} {replica}.{number} +{#}" },
  { "replicated-register", "Registers", "state {key}={value}|state {key}={value} +{#}" },
  { "replicated-register", "RegistersDelta", "delta {key}={value}|delta {key}={value} +{#}" },
  { "saga", "Book", "Book {saga}" },
  { "saga", "Booked", "Booked {saga}" },
  { "saga", "Cancel", "Cancel {saga}" },
  { "saga", "Cancelled", "Cancelled {saga}" },
  { "saga", "Refused", "Refused {saga}" },
  { "swim", "ack", "ack for {target}|ack for {target} +{#}" },
  { "swim", "join", "join|join +{#}" },
  { "swim", "members", "members: {#}" },
  { "swim", "ping", "ping|ping +{#}" },
  { "swim", "ping-req", "ping-req {target}|ping-req {target} +{#}" },
  { "swim", "update", "update" },
  { "three-phase-commit", "ABORT", "ABORT {transaction}" },
  { "three-phase-commit", "ACK", "ACK {transaction}" },
  { "three-phase-commit", "COMMIT", "COMMIT {transaction}" },
  { "three-phase-commit", "DECISION", "DECISION {transaction}: {outcome}" },
  { "three-phase-commit", "DECISION-REQUEST", "DECISION? {transaction}" },
  { "three-phase-commit", "DONE", "DONE {transaction}" },
  { "three-phase-commit", "ELECTED", "ELECTED {transaction}" },
  { "three-phase-commit", "NO", "NO {transaction}" },
  { "three-phase-commit", "PRE-COMMIT", "PRE-COMMIT {transaction}" },
  { "three-phase-commit", "PREPARE", "PREPARE {transaction}" },
  { "three-phase-commit", "STATE", "STATE {transaction}: {state}" },
  { "three-phase-commit", "STATE-REQUEST", "STATE? {transaction}" },
  { "three-phase-commit", "YES", "YES {transaction}" },
  { "two-phase-commit", "ABORT", "ABORT {transaction}" },
  { "two-phase-commit", "ACK", "ACK {transaction}" },
  { "two-phase-commit", "COMMIT", "COMMIT {transaction}" },
  { "two-phase-commit", "DECISION", "DECISION {transaction}: {outcome}" },
  { "two-phase-commit", "DECISION-REQUEST", "DECISION? {transaction}" },
  { "two-phase-commit", "FETCH", "FETCH {transaction}: {keys}" },
  { "two-phase-commit", "NO", "NO {transaction}" },
  { "two-phase-commit", "PREPARE", "PREPARE {transaction}" },
  { "two-phase-commit", "READ", "READ {transaction}" },
  { "two-phase-commit", "VALUES", "VALUES {transaction}: {values}" },
  { "two-phase-commit", "YES", "YES {transaction}" },
  { "vector-clocks", "Message", "{[]} {name}" },
};

static const Former notes[] = {
  { "best-effort", "expired", "{key} expires" },
  { "best-effort", "ignored", "drops stale #{sequence}" },
  { "causal-broadcast", "blocked", "cannot broadcast {value}" },
  { "causal-broadcast", "hold", "holds back {message}, waits for {waits-for}" },
  { "causal-broadcast", "stopped", "{process} has lost its message counter" },
  { "causal-store", "blocked", "read of {key} blocks" },
  { "causal-store", "committed", "{key} = {value}, version {counter}" },
  { "causal-store", "new-session", "{client} starts a new session" },
  { "causal-store", "out", "disk lost" },
  { "causal-store", "outdated", "{key} = {value} is superseded" },
  { "causal-store", "visible", "{key} = {value} becomes visible" },
  { "causal-store", "waits", "{key} = {value} waits for {dependency}" },
  { "chain-replication", "commit", "commits {index}: {key} = {value}" },
  { "chandy-lamport", "caught", "{amount} in transit" },
  { "chandy-lamport", "finished", "recorded: {balance} + {in-transit}" },
  { "chandy-lamport", "recorded", "records {amount}" },
  { "gossip", "concurrent", "{key}: write by {winner} wins over write by {loser}" },
  { "lease-lock", "expired", "lease {token} expires" },
  { "lease-lock", "stored", "stores {value}" },
  { "multi-paxos", "adopted", "adopts slot {slot}" },
  { "multi-paxos", "commit", "commits slot {slot}" },
  { "multi-paxos", "filled", "fills slot {slot}" },
  { "paxos-commit", "ignored", "only {coordinator} begins transactions" },
  { "quorum-store", "handed-over", "handed off {key} to {node}" },
  { "quorum-store", "suspects", "{node} does not respond" },
  { "quorum-store", "unavailable", "read of {key} fails: {answers} of {needed} responses" },
  { "quorum-store", "unknown", "write to {key} is indeterminate: {answers} of {needed} acks" },
  { "raft", "commit", "commits {index}: {command}" },
  { "raft", "commit-up-to", "commits up to {index}" },
  { "raft", "installs", "installs the leader's snapshot up to {index}" },
  { "raft", "snapshot", "compacts its log up to {index}" },
  { "replicated-register", "updates", "{key}={value}" },
  { "saga", "compensated", "saga {saga} compensated" },
  { "saga", "completed", "saga {saga} completed" },
  { "swim", "saved", "indirect probe via {by}: {target} is alive" },
  { "three-phase-commit", "ignored", "only {coordinator} begins transactions" },
  { "three-phase-commit", "silence", "{coordinator} is unresponsive" },
  { "two-phase-commit", "execute", "begins T{transaction}: {parts}" },
  { "two-phase-commit", "ignored", "only {coordinator} begins transactions" },
  { "vector-clocks", "blind-update", "{process} blindly writes {value}" },
  { "vector-clocks", "event", "{process}{count}" },
  { "vector-clocks", "refused", "{process} rejects {value}: too many siblings" },
  { "vector-clocks", "siblings", "{process} holds {siblings} values" },
  { "vector-clocks", "stopped", "{process} has lost its clock" },
  { "vector-clocks", "update", "{process} writes {value}" },
};

static int
compare_former (const void *a, const void *b)
{
  const Former *one = a, *other = b;
  int order = strcmp (one->protocol, other->protocol);

  return order != 0 ? order : strcmp (one->id, other->id);
}

static const char *
find_label (QuoTrace *trace, const Former *table, gsize n, const char *id)
{
  const Former key = { quo_trace_declaration (trace)->id, id };
  const Former *found = bsearch (&key, table, n, sizeof *table, compare_former);

  return found != NULL ? found->label : NULL;
}

static void
fill (QuoTrace *trace,
      const char *label,
      const QuoColumn *columns,
      const QuoEvent *event,
      GString *out)
{
  g_auto (GStrv) forms = g_strsplit (label, "|", 2);

  quo_label_fill (forms[forms[1] != NULL && event->n_rows > 0],
                  &(QuoLabelValues){ trace, event, columns, event->values, event->n_values }, NULL,
                  0, out);
}

static void
describe_message (QuoTrace *trace, const QuoEvent *send, GString *out)
{
  const QuoDeclaration *declaration = quo_trace_declaration (trace);
  const QuoMessageSpec *spec = quo_declaration_message (declaration, send->what);
  const char *label = find_label (trace, messages, G_N_ELEMENTS (messages), spec->id);
  gboolean is_reply = send->what == QUO_MESSAGE_REPLY;

  if (is_reply || send->what == QUO_MESSAGE_REQUEST)
    label = declaration->has_programs ? "{body}"
            : is_reply                ? "{status} {value}"
                                      : "{op} {key} {value}";
  /* Version 0.4 had these words for a response that its client rejects. */
  if (quo_trace_is_void (trace, send->kind == QUO_EVENT_DELIVER ? send->cause : send->index))
    g_string_append (out, "too old ");
  g_string_append (out, is_reply ? "response “" : "");
  if (label != NULL)
    fill (trace, label, spec->fields, send, out);
  else
    quo_describe_message (trace, send, out);
  g_string_append (out, is_reply ? "”" : "");
}

static void
append_participant (QuoTrace *trace, const char *preposition, guint participant, GString *out)
{
  quo_describe_participant (trace, participant, g_string_append (out, preposition));
}

static void
describe_loss (QuoTrace *trace, const QuoEvent *loss, GString *out)
{
  static const char *const reasons[QUO_N_LOSSES]
    = { "lost", "dropped, link down", "dropped, receiver down", "dropped",
        "dropped, sender crashed" };
  QuoEvent send;

  quo_trace_read (trace, loss->cause, &send);
  describe_message (trace, &send, out);
  append_participant (trace, " from ", send.node, out);
  append_participant (trace, " to ", send.to, out);
  g_string_append_printf (out, ": %s", reasons[loss->what]);
}

static void
describe_invocation (QuoTrace *trace, const QuoEvent *invoke, GString *out)
{
  static const QuoColumn columns[] = { { "serial", QUO_TYPE_INT },
                                       { "key", QUO_TYPE_NAME },
                                       { "value", QUO_TYPE_NAME },
                                       { "expected", QUO_TYPE_NAME } };

  g_string_append_printf (out, "%s ", quo_op_names[invoke->what]);
  fill (trace,
        invoke->what == QUO_OP_CAS ? "{key} {expected} → {value}"
        : invoke->values[2] == 0   ? "{key}"
        : invoke->values[1] == 0   ? "{value}"
                                   : "{key} = {value}",
        columns, invoke, out);
}

/**
 * quo_describe_former:
 * @out: where the former text of quo_describe_event() is added
 *
 * Returns: FALSE, with nothing added, if the text of such an event has not changed
 */
gboolean
quo_describe_former (QuoTrace *trace, const QuoEvent *event, GString *out)
{
  if (event->kind == QUO_EVENT_SEND || event->kind == QUO_EVENT_DELIVER)
    {
      describe_message (trace, event, out);
      append_participant (trace, event->kind == QUO_EVENT_SEND ? " to " : " from ", event->to, out);
    }
  else if (event->kind == QUO_EVENT_LOSE)
    describe_loss (trace, event, out);
  else if (event->kind == QUO_EVENT_INVOKE)
    describe_invocation (trace, event, out);
  else if (event->kind == QUO_EVENT_SKEW)
    quo_label_skew (event, FALSE, out);
  else if (event->kind == QUO_EVENT_COMMAND)
    quo_label_plain_command (trace, event, out);
  else if (event->kind == QUO_EVENT_NOTE)
    {
      const QuoNoteSpec *spec = &quo_trace_declaration (trace)->notes[event->what];
      const char *label = find_label (trace, notes, G_N_ELEMENTS (notes), spec->id);

      if (label == NULL)
        return FALSE;
      fill (trace, label, spec->fields, event, out);
    }
  else
    return FALSE;
  return TRUE;
}
