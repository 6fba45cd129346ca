/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Atomic commit. A participant is in doubt from its prepared record until its decision. */

#include "answer/observe/control/control-private.h"

#include "answer/observe/waits.h"
#include "answer/observe/work.h"
#include "contract/card-spec.h"
#include "sim/pending-events.h"
#include "sim/results/step-bounds.h"
#include "trace/lookup.h"
#include "trace/notes.h"
#include "trace/text/describe.h"

/* Up to this many transactions get a finding each. */
#define LISTED_MAX 4

static const QuoFindingKind kind_committed = { "committed", QUO_CLASS_PURPOSE, .is_fate = TRUE };
static const QuoFindingKind kind_aborted = { "aborted", QUO_CLASS_PURPOSE, .is_fate = TRUE };
static const QuoFindingKind kind_read_only = { "read-only", QUO_CLASS_PURPOSE };
static const QuoFindingKind kind_open = { "no-decision", QUO_CLASS_PURPOSE, .is_fate = TRUE };
static const QuoFindingKind kind_summary
  = { "transactions", QUO_CLASS_PURPOSE, .is_fate = TRUE, .is_tally = TRUE };
static const QuoFindingKind kind_pending = { "in-doubt", QUO_CLASS_PURPOSE };

/* A node's part in a transaction. */
typedef struct
{
  guint32 prepared, decided; /* the events at the ends of its doubt, or QUO_NO_EVENT */
  guint32 announced;         /* the note of its last decision, which no crash undoes */
  QuoMeaning decision;
  QuoTime blocked; /* how long it was running and in doubt before it decided */
} Part;

typedef struct
{
  gint64 id;
  gint64 retried;            /* an earlier transaction for the same operation, or 0 */
  guint32 begun, veto, call; /* events, or QUO_NO_EVENT */
  QuoWorkStatus work_status;
  gboolean has_lost_coordinator; /* and is decided without it */
  Part parts[];
} Transaction;

typedef struct
{
  gint64 index; /* in the log */
  Part *part;
  gboolean is_decision; /* otherwise, it is the prepared record */
} Record;

typedef struct
{
  QuoSurvey *control;
  GPtrArray *transactions;
  QuoMap by_id;
  QuoMap attempts; /* the latest transaction of each call */
  GArray **logs;   /* by node: Record */
  QuoMap locks;    /* by node and key: the Transaction that locked it last */
  QuoMap up_since; /* by node */
  gboolean has_forgotten_lock;
  const Transaction *slowest; /* with @longest, the result of add_longest_wait() */
  QuoTime longest;
  QuoWorkStatus worst; /* of the transactions that a running node is in doubt about */
} Commits;

static Transaction *
transaction_of (Commits *self, gint64 id)
{
  Transaction *t = quo_map_lookup (&self->by_id, id);

  if (t != NULL)
    return t;
  t = g_malloc (sizeof *t + self->control->n_nodes * sizeof (Part));
  *t = (Transaction){ id, 0, QUO_NO_EVENT, QUO_NO_EVENT, QUO_NO_EVENT };
  for (guint i = 0; i < self->control->n_nodes; i++)
    t->parts[i] = (Part){ QUO_NO_EVENT, QUO_NO_EVENT, QUO_NO_EVENT };
  quo_map_insert (&self->by_id, id, t);
  g_ptr_array_add (self->transactions, t);
  return t;
}

static gboolean
is_in_doubt (const Part *part)
{
  return part->prepared != QUO_NO_EVENT && part->decided == QUO_NO_EVENT;
}

static QuoTime
waits_since (Commits *self, const Transaction *t, guint node)
{
  return MAX (quo_trace_time (self->control->trace, t->parts[node].prepared),
              quo_map_get (&self->up_since, node));
}

static void
decide (Commits *self, Transaction *t, guint node, QuoMeaning decision, guint32 event)
{
  Part *part = &t->parts[node];

  if (is_in_doubt (part))
    part->blocked = quo_trace_time (self->control->trace, event) - waits_since (self, t, node);
  part->decided = event;
  part->decision = decision;
}

static void
follow_note (Commits *self, const QuoNote *note, guint32 event)
{
  Transaction *t = transaction_of (self, note->number);
  QuoFlight request;

  if (note->meaning == QUO_MEANS_COMMITTED || note->meaning == QUO_MEANS_ABORTED)
    {
      decide (self, t, note->node, note->meaning, event);
      t->parts[note->node].announced = event;
    }
  if (note->meaning == QUO_MEANS_VETO)
    t->veto = MIN (t->veto, event);
  if (note->meaning != QUO_MEANS_BEGUN)
    return;
  t->begun = MIN (t->begun, event);
  if (quo_trace_flight (self->control->index, quo_trace_step (self->control->trace, event),
                        &request)
      && request.is_request)
    {
      t->call = request.operation;
      t->retried = quo_map_get (&self->attempts, t->call);
      quo_map_set (&self->attempts, t->call, t->id);
    }
}

/* A node that has announced the decision of a removed record is in doubt again from @event on. */
static void
remove_record (const Record *record, guint32 event)
{
  Part *part = record->part;

  if (!record->is_decision)
    {
      part->prepared = QUO_NO_EVENT;
      return;
    }
  part->decided = QUO_NO_EVENT;
  if (is_in_doubt (part) && part->announced != QUO_NO_EVENT)
    part->prepared = event;
}

/* A crash removes the records that were not on disk. A coordinator's commit therefore counts only
 * from its note, unless it is in the initial log. */
static void
follow_record (Commits *self, guint node, const QuoChange *change, guint32 event)
{
  GArray *log = self->logs[node];

  while (change->kind == QUO_CHANGE_REMOVE && log->len > 0
         && g_array_index (log, Record, log->len - 1).index >= change->key)
    {
      remove_record (&g_array_index (log, Record, log->len - 1), event);
      g_array_set_size (log, log->len - 1);
    }
  if (change->kind != QUO_CHANGE_ROW)
    return;

  Transaction *t = transaction_of (self, change->columns[1]);
  Part *part = &t->parts[node];
  QuoMeaning meaning = self->control->semantics->record_meanings[change->columns[0]];
  Record record = { change->key, part, meaning != QUO_MEANS_IN_DOUBT };

  if (meaning == QUO_MEANS_IN_DOUBT)
    *part = (Part){ event, QUO_NO_EVENT, part->announced };
  if (meaning == QUO_MEANS_ABORTED || (meaning == QUO_MEANS_COMMITTED && t->begun == QUO_NO_EVENT))
    decide (self, t, node, meaning, event);
  if (meaning != QUO_MEANS_NOTHING)
    g_array_append_val (log, record);
}

static const char *
name_of (Commits *self, gint64 id)
{
  return quo_survey_text (self->control, "T%" G_GINT64_FORMAT, id);
}

static const char *
name_with_retried (Commits *self, const Transaction *t)
{
  if (t->retried == 0 || t->retried == t->id)
    return name_of (self, t->id);
  return quo_survey_text (self->control, _ ("%s (a retry of %s)"), name_of (self, t->id),
                          name_of (self, t->retried));
}

static QuoFinding *
add_about (Commits *self, const QuoFindingKind *kind, const Transaction *t, guint32 event)
{
  QuoFinding *finding = quo_survey_add (self->control, kind, kind->rank == QUO_CLASS_SAFETY, event);

  quo_finding_add_evidence (finding, t->begun);
  return finding;
}

static void
follow_lock (Commits *self, guint node, const QuoChange *change, guint32 event)
{
  QuoSurvey *c = self->control;
  const Transaction *old = quo_map_lookup (&self->locks, quo_map_pair (node, change->key));
  Transaction *t = transaction_of (self, change->columns[0]);

  quo_map_insert (&self->locks, quo_map_pair (node, change->key), t);
  /* A restart takes the locks of all prepared transactions at once. */
  if (old == NULL || old == t || !is_in_doubt (&old->parts[node]) || is_in_doubt (&t->parts[node])
      || self->has_forgotten_lock)
    return;

  QuoFinding *finding = add_about (self, &quo_kind_forgotten_lock, t, event);

  self->has_forgotten_lock = TRUE;
  finding->key = g_strdup (quo_trace_name (c->trace, change->key));
  quo_finding_add_node (finding, node);
  quo_finding_add_evidence (finding, old->parts[node].prepared);
  quo_finding_describe (finding, _ ("Lock forgotten"),
                        _ ("%s locked %s for %s at %s while still in doubt about %s, which had "
                           "locked it"),
                        quo_survey_node (c, node), finding->key, name_of (self, t->id),
                        quo_survey_time (c, finding->time), name_of (self, old->id));
}

static void
follow (Commits *self, guint32 event, int records, int locks)
{
  QuoTrace *trace = self->control->trace;
  QuoEventKind kind = quo_trace_kind (trace, event);
  guint node = quo_trace_node (trace, event);
  QuoChangeReader reader;
  QuoChange change;
  QuoNote note;

  if (kind == QUO_EVENT_RESTART || kind == QUO_EVENT_RESUME)
    quo_map_set (&self->up_since, node, quo_trace_time (trace, event));
  if (kind == QUO_EVENT_NOTE && quo_trace_note (trace, event, &note) >= QUO_MEANS_BEGUN
      && note.meaning <= QUO_MEANS_ABORTED)
    follow_note (self, &note, event);
  if (kind == QUO_EVENT_DISK_LOST)
    {
      quo_each_pointer (Transaction, t, self->transactions)
        if (is_in_doubt (&t->parts[node]))
          t->parts[node].prepared = QUO_NO_EVENT;
      g_array_set_size (self->logs[node], 0);
      return;
    }
  quo_trace_changes (trace, event, &reader);
  while (
    quo_change_reader_next_of (&reader, quo_field_bit (records) | quo_field_bit (locks), &change))
    if ((int) change.field == records)
      follow_record (self, node, &change, event);
    else if (change.kind == QUO_CHANGE_ROW)
      follow_lock (self, node, &change, event);
}

/* Returns the event in which the node of @part has made @decision, or QUO_NO_EVENT. */
static guint32
find_own_decision (Commits *self, const Part *part, QuoMeaning decision)
{
  QuoNote note;

  if (part->decided != QUO_NO_EVENT)
    return part->decision == decision ? part->decided : QUO_NO_EVENT;
  if (part->announced == QUO_NO_EVENT)
    return QUO_NO_EVENT;
  return quo_trace_note (self->control->trace, part->announced, &note) == decision ? part->announced
                                                                                   : QUO_NO_EVENT;
}

/* Returns the first event of @decision, or QUO_NO_EVENT. */
static guint32
find_decision (Commits *self, const Transaction *t, QuoMeaning decision)
{
  guint32 first = QUO_NO_EVENT;

  for (guint i = 0; i < self->control->n_nodes; i++)
    first = MIN (first, find_own_decision (self, &t->parts[i], decision));
  return first;
}

static void
add_deciders (Commits *self, const Transaction *t, QuoMeaning decision, QuoFinding *finding)
{
  for (guint i = 0; i < self->control->n_nodes; i++)
    {
      guint32 event = find_own_decision (self, &t->parts[i], decision);

      if (event == QUO_NO_EVENT)
        continue;
      quo_finding_add_node (finding, i);
      quo_finding_add_evidence (finding, event);
    }
}

/* A transaction that only reads ends with its response, and leaves no record. */
static const QuoFindingKind *
classify (Commits *self, const Transaction *t, guint32 *ret_event)
{
  guint32 commit = find_decision (self, t, QUO_MEANS_COMMITTED);
  guint32 abort = find_decision (self, t, QUO_MEANS_ABORTED);
  QuoTraceCall call;

  *ret_event = MAX (commit, abort);
  if (*ret_event != QUO_NO_EVENT)
    return &quo_kind_mixed_decisions;
  *ret_event = MIN (commit, abort);
  if (*ret_event != QUO_NO_EVENT)
    return commit < abort ? &kind_committed : &kind_aborted;
  *ret_event = t->begun;
  for (guint i = 0; i < self->control->n_nodes; i++)
    if (is_in_doubt (&t->parts[i]))
      return &kind_open;
  return quo_trace_call (self->control->index, t->call, &call) && call.status == QUO_STATUS_OK
             && quo_map_get (&self->attempts, t->call) == t->id
           ? &kind_read_only
           : &kind_open;
}

static void
explain_abort (Commits *self, QuoFinding *finding, const Transaction *t)
{
  QuoTrace *trace = self->control->trace;
  QuoEvent veto;

  if (t->veto > finding->event)
    return;

  GString *text = g_string_new (quo_survey_node (self->control, quo_trace_node (trace, t->veto)));

  quo_trace_read (trace, t->veto, &veto);
  quo_describe_note (trace, &veto, g_string_append_c (text, ' '));
  finding->cause = g_string_free (text, FALSE);
  quo_finding_add_evidence (finding, t->veto);
}

static void
add_transaction (Commits *self, const Transaction *t)
{
  QuoSurvey *c = self->control;
  guint32 event;
  const QuoFindingKind *kind = classify (self, t, &event);
  QuoFinding *finding = add_about (self, kind, t, event);
  const char *name = name_with_retried (self, t);

  finding->outlasts_coordinator = t->has_lost_coordinator && kind != &kind_open;
  add_deciders (self, t, QUO_MEANS_ABORTED, finding);

  const char *aborters = quo_control_names (c, finding);

  g_array_set_size (finding->nodes, 0);
  add_deciders (self, t, QUO_MEANS_COMMITTED, finding);
  if (kind == &quo_kind_mixed_decisions)
    quo_finding_describe (finding, _ ("Mixed decisions"),
                          _ ("%s committed at %s but aborted at %s"), name,
                          quo_control_names (c, finding), aborters);
  else if (kind == &kind_committed)
    quo_finding_describe (finding, _ ("Committed"), _ ("%s committed at %s"), name,
                          quo_control_names (c, finding));
  else if (kind == &kind_aborted)
    quo_finding_describe (finding, _ ("Aborted"), _ ("%s aborted at %s"), name, aborters);
  else if (kind == &kind_read_only)
    quo_finding_describe (finding, _ ("Read-only"), _ ("%s finished without writing"), name);
  else
    quo_finding_describe (finding, _ ("No decision"),
                          _ ("The run ended before any node decided %s"), name);
  add_deciders (self, t, QUO_MEANS_ABORTED, finding);
  if (kind == &kind_aborted)
    explain_abort (self, finding, t);
}

/* Returns the names of the @n transactions of @kind, as in "T1 and T3". */
static const char *
list_transactions (Commits *self, const QuoFindingKind *kind, guint n)
{
  const char *list = NULL;
  guint32 event;

  quo_each_pointer (const Transaction, t, self->transactions)
    {
      if (classify (self, t, &event) != kind)
        continue;

      const char *name = name_with_retried (self, t);

      n--;
      list = list == NULL
               ? name
               : quo_survey_text (self->control, n > 0 ? "%s, %s" : _ ("%s and %s"), list, name);
    }
  g_assert (list != NULL && n == 0);
  return list;
}

/* Names the decisions of a few transactions, beginning with that of the first. */
static void
describe_decisions (Commits *self, QuoFinding *finding, guint n_committed, guint n_aborted)
{
  const char *committed = list_transactions (self, &kind_committed, n_committed);
  const char *aborted = list_transactions (self, &kind_aborted, n_aborted);
  guint32 event;

  if (classify (self, self->transactions->pdata[0], &event) == &kind_committed)
    /* Translators: two lists of transactions, such as “T1 and T3”. */
    quo_finding_describe (finding, finding->title, _ ("%s committed, and %s aborted"), committed,
                          aborted);
  else
    quo_finding_describe (finding, finding->title, _ ("%s aborted, and %s committed"), aborted,
                          committed);
}

static void
add_outcomes (Commits *self)
{
  const QuoFindingKind *const kinds[]
    = { &kind_committed, &kind_aborted, &kind_read_only, &quo_kind_mixed_decisions, &kind_open };
  /* Translators: each follows a number of transactions. */
  const char *const labels[] = { NULL, _ ("aborted"), _ ("read-only"), _ ("with mixed decisions"),
                                 _ ("without a decision") };
  guint counts[G_N_ELEMENTS (kinds)] = { 0 }, n = self->transactions->len;
  const Transaction *mixed = NULL;
  const char *list = "";
  guint32 event, first = QUO_NO_EVENT;

  quo_each_pointer (const Transaction, t, self->transactions)
    {
      const QuoFindingKind *kind = classify (self, t, &event);

      for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
        counts[i] += kind == kinds[i];
      if (kind == &quo_kind_mixed_decisions && mixed == NULL)
        mixed = t;
      first = MIN (first, event);
    }
  for (guint i = 1; i < G_N_ELEMENTS (kinds); i++)
    list = quo_control_tally (self->control, list, labels[i], counts[i]);
  if (n != 1)
    {
      QuoFinding *finding = quo_survey_add (self->control, &kind_summary, FALSE, first);

      finding->count = n;
      finding->outlasts_coordinator = self->control->survived->len > 0;
      quo_finding_describe (finding, _ ("Transactions"),
                            n == 0 ? _ ("No transaction began")
                                   : g_dngettext (GETTEXT_PACKAGE, "%u transaction committed%s",
                                                  "%u transactions committed%s", counts[0]),
                            counts[0], list);

      gboolean has_both_decisions = counts[0] > 0 && counts[1] > 0 && counts[0] + counts[1] == n;

      if (has_both_decisions && n <= LISTED_MAX)
        describe_decisions (self, finding, counts[0], counts[1]);
      else if (counts[0] == 0 && n > 0)
        /* Translators: %s is a list such as “2 aborted, 1 read-only”. */
        quo_finding_describe (finding, finding->title, _ ("No transaction committed (%s)"),
                              list + strlen (", "));
    }
  quo_each_pointer (const Transaction, t, self->transactions)
    if (n <= LISTED_MAX || t == mixed)
      add_transaction (self, t);
}

/* Whether the node that began an undecided transaction is still working on it. */
static gboolean
is_in_progress (Commits *self, const Transaction *t)
{
  QuoSurvey *c = self->control;

  if (t->begun == QUO_NO_EVENT)
    return FALSE;

  guint node = quo_trace_node (c->trace, t->begun);

  return quo_sim_is_running (c->sim, node)
         && quo_map_get (&self->up_since, node) <= quo_trace_time (c->trace, t->begun)
         && (t->call == QUO_NO_EVENT || quo_trace_peer (c->trace, t->call) == QUO_NO_EVENT);
}

/* A transaction without a client counts as a request of its own. */
static void
add_request (QuoSurvey *c, const Transaction *t, const QuoFindingKind *kind, guint32 decision)
{
  QuoRequest request = { t->begun, decision, QUO_CALL_SERVED };

  if (t->begun == QUO_NO_EVENT || t->call != QUO_NO_EVENT)
    return;
  if (kind == &kind_open && t->work_status != QUO_WORK_STATUS_CLOSED)
    request = (QuoRequest){ t->begun, QUO_NO_EVENT, QUO_CALL_PENDING };
  else if (kind == &kind_open)
    request.service = QUO_CALL_REFUSED;
  if (kind == &kind_aborted && t->veto > decision
      && !quo_trace_is_abort_asked_for (c->trace, t->begun, quo_trace_step (c->trace, decision)))
    request.service = QUO_CALL_REFUSED;
  request.is_declined = kind == &kind_aborted && request.service == QUO_CALL_SERVED;
  g_array_append_val (c->requests, request);
}

/* Reports a late decision separately, because its node may have been down for most of that time.
 * Returns whether it is late. */
static gboolean
report_late_decision (QuoSurvey *c, const Transaction *t, guint node)
{
  const Part *part = &t->parts[node];
  QuoTime decided = quo_trace_time (c->trace, part->decided);
  QuoTime begun = t->begun != QUO_NO_EVENT ? quo_trace_time (c->trace, t->begun) : 0;

  if (decided - begun <= c->bound)
    return FALSE;

  g_autoptr (GArray) nodes = g_array_new (FALSE, FALSE, sizeof (guint));

  g_array_append_val (nodes, node);
  quo_survey_report (c, (QuoWork){ QUO_WORK_TRANSACTION, NULL, t->id, nodes,
                                   decided - part->blocked, decided });
  return TRUE;
}

static void
report_stopped (QuoSurvey *c, const Transaction *t)
{
  g_autoptr (GArray) nodes = g_array_new (FALSE, FALSE, sizeof (guint));
  QuoWork work
    = { QUO_WORK_TRANSACTION, .number = t->id, .nodes = nodes, .closed = QUO_TIME_NEVER };

  for (guint i = 0; i < c->n_nodes; i++)
    if (is_in_doubt (&t->parts[i]) && !quo_sim_is_running (c->sim, i))
      g_array_append_val (nodes, i);
  if (nodes->len > 0)
    quo_work_array_add_copy (c->stopped_work, &work);
}

static void
report (Commits *self, Transaction *t)
{
  QuoSurvey *c = self->control;
  g_autoptr (GArray) waiting = g_array_new (FALSE, FALSE, sizeof (guint));
  QuoTime begun = t->begun != QUO_NO_EVENT ? quo_trace_time (c->trace, t->begun) : 0;
  QuoWork work = { QUO_WORK_TRANSACTION, NULL, t->id, waiting, QUO_TIME_NEVER, begun };
  guint32 decision;
  const QuoFindingKind *kind = classify (self, t, &decision);

  for (guint i = 0; i < c->n_nodes; i++)
    if (t->parts[i].decided != QUO_NO_EVENT && !report_late_decision (c, t, i))
      work.closed = MAX (work.closed, quo_trace_time (c->trace, t->parts[i].decided));
    else if (is_in_doubt (&t->parts[i]) && quo_sim_is_running (c->sim, i))
      {
        g_array_append_val (waiting, i);
        work.since = MIN (work.since, waits_since (self, t, i));
      }
  if (waiting->len == 0)
    work.since = begun;
  if (waiting->len > 0 || (kind == &kind_open && is_in_progress (self, t)))
    work.closed = QUO_TIME_NEVER;
  t->work_status = quo_survey_report (c, work);
  if (c->stopped_work != NULL)
    report_stopped (c, t);
  if (waiting->len > 0)
    self->worst = MAX (self->worst, t->work_status);
  /* The first decision ends the wait, even if another node contradicts it later. */
  if (kind == &quo_kind_mixed_decisions)
    decision = MIN (find_decision (self, t, QUO_MEANS_COMMITTED),
                    find_decision (self, t, QUO_MEANS_ABORTED));
  add_request (c, t, kind, decision);
}

/* Whether some participant was left undecided by @crash, and all that run decide in spite of it. */
static gboolean
is_decided_during (Commits *self, const Transaction *t, const QuoFaultSpan *crash)
{
  QuoSurvey *c = self->control;
  gboolean will_decide = t->work_status == QUO_WORK_STATUS_SETTLING && crash->end == QUO_NO_EVENT;
  guint n_deciders = 0;

  for (guint node = 0; node < c->n_nodes; node++)
    {
      const Part *part = &t->parts[node];
      gboolean is_waiting = is_in_doubt (part) && quo_sim_is_running (c->sim, node);
      gboolean decides_later = part->decided != QUO_NO_EVENT && part->decided > crash->begin;

      if (node == crash->node)
        continue;
      if (is_waiting ? !will_decide : decides_later && part->decided > crash->end)
        return FALSE;
      n_deciders += is_waiting || decides_later ? 1 : 0;
    }
  return n_deciders > 0;
}

/* Returns the first crash of the coordinator of @t after it has begun @t, or NULL. */
static const QuoFaultSpan *
find_coordinator_crash (QuoSurvey *c, const Transaction *t)
{
  guint n = 0;
  const guint32 *crashes = quo_trace_index_marks (c->index, QUO_EVENT_CRASH, &n);

  for (guint i = quo_count_before (crashes, n, sizeof *crashes, t->begun); i < n; i++)
    if (quo_trace_node (c->trace, crashes[i]) == quo_trace_node (c->trace, t->begun))
      return quo_trace_fault_of (c->index, crashes[i]);
  return NULL;
}

static void
record_survived_crash (Commits *self, Transaction *t)
{
  const QuoFaultSpan *crash = find_coordinator_crash (self->control, t);

  t->has_lost_coordinator = crash != NULL && is_decided_during (self, t, crash);
  if (t->has_lost_coordinator)
    g_ptr_array_add (self->control->survived, (gpointer) crash);
}

/* Every participant is in doubt for a round trip. Returns whether this one waited longer. A crash or
 * a lost disk can have removed the records at either end of its wait. */
static gboolean
was_held_up (QuoSurvey *c, const Part *part)
{
  if (part->prepared == QUO_NO_EVENT || part->decided == QUO_NO_EVENT || part->blocked == 0)
    return FALSE;
  return part->blocked > c->timeouts || quo_run_was_held_up (c->run, part->prepared, part->decided);
}

/* How long @node waited for the decision while it was running, or still waits if @is_open. */
static QuoTime
wait_of (Commits *self, const Transaction *t, guint node, gboolean is_open)
{
  QuoSurvey *c = self->control;

  if (is_in_doubt (&t->parts[node]) != is_open)
    return -1;
  if (!is_open)
    return was_held_up (c, &t->parts[node]) ? t->parts[node].blocked : -1;

  QuoWork work = { QUO_WORK_TRANSACTION, .number = t->id };
  gboolean is_released = c->recovery != NULL && t->work_status >= QUO_WORK_STATUS_OVERDUE
                         && !quo_survey_is_blocked (c, &work, node);

  if (t->work_status < self->worst || is_released)
    return -1;
  return quo_control_turn (c, node, c->last).life == QUO_LIFE_UP
           ? c->end - waits_since (self, t, node)
           : 0;
}

/* Adds a finding on the transaction with the longest wait. Its times are those during which all of
 * its nodes were in doubt. */
static QuoFinding *
add_longest_wait (Commits *self, gboolean is_open)
{
  QuoSurvey *c = self->control;
  guint32 since = 0, until = QUO_NO_EVENT;
  guint node = 0;

  self->longest = -1;
  quo_each_pointer (const Transaction, t, self->transactions)
    for (guint i = 0; i < c->n_nodes; i++)
      if (wait_of (self, t, i, is_open) > self->longest)
        {
          self->longest = wait_of (self, t, i, is_open);
          self->slowest = t;
          node = i;
        }
  if (self->longest < 0)
    return NULL;

  const Part *parts = self->slowest->parts;
  QuoFinding *finding
    = add_about (self, is_open ? &quo_kind_in_doubt : &quo_kind_was_in_doubt, self->slowest,
                 is_open ? parts[node].prepared : parts[node].decided);

  for (guint i = 0; i < c->n_nodes; i++)
    if (wait_of (self, self->slowest, i, is_open) >= (is_open ? 0 : self->longest / 10 * 9))
      {
        quo_finding_add_node (finding, i);
        quo_finding_add_evidence (finding, parts[i].prepared);
        since = MAX (since, parts[i].prepared);
        until = MIN (until, parts[i].decided);
      }
  finding->time = quo_trace_time (c->trace, since);
  finding->until = is_open ? QUO_TIME_NEVER : quo_trace_time (c->trace, until);
  finding->duration = MIN (finding->until, c->end) - finding->time;
  quo_each (const guint, each, finding->nodes)
    finding->is_lower_bound
      |= quo_trace_time (c->trace, parts[*each].prepared) < finding->time
         || (!is_open && quo_trace_time (c->trace, parts[*each].decided) > finding->until);
  return finding;
}

static void
add_doubt (Commits *self)
{
  QuoSurvey *c = self->control;
  QuoFinding *finding = add_longest_wait (self, TRUE);

  if (finding == NULL)
    return;

  const Transaction *t = self->slowest;
  guint32 commit = find_decision (self, t, QUO_MEANS_COMMITTED);
  guint32 abort = find_decision (self, t, QUO_MEANS_ABORTED);
  gboolean is_blocked = quo_survey_judge (c, finding, self->worst);

  /* A node that has stopped waits for nobody. */
  if (self->longest == 0)
    quo_control_name_stop (
      c, finding, quo_control_turn (c, quo_trace_node (c->trace, finding->event), c->last).event);
  finding->kind = is_blocked ? &quo_kind_in_doubt : &kind_pending;
  quo_finding_add_evidence (finding, MIN (commit, abort));
  quo_finding_describe (finding, is_blocked ? _ ("Commit blocked") : _ ("In doubt"),
                        g_dngettext (GETTEXT_PACKAGE, "%s has been in doubt about %s since %s",
                                     "%s have been in doubt about %s since %s",
                                     finding->nodes->len),
                        quo_survey_nodes (c, finding->nodes), name_of (self, t->id),
                        quo_survey_time (c, finding->time));
}

/* Returns the node whose message has told @node the decision on @t, or QUO_ANYBODY if it has made the
 * decision itself. A coordinator needs no record to presume an abort. */
static guint
find_informant (QuoSurvey *c, const Transaction *t, guint node)
{
  guint32 decided = t->parts[node].decided;
  guint32 delivery = quo_trace_kind (c->trace, decided) == QUO_EVENT_DELIVER
                       ? decided
                       : quo_trace_trigger (c->trace, decided);

  if (delivery == QUO_NO_EVENT)
    return QUO_ANYBODY;

  guint32 send = quo_trace_cause (c->trace, delivery);
  guint sender = quo_trace_node (c->trace, send);

  if (sender >= c->n_nodes || sender == node)
    return QUO_ANYBODY;

  gboolean has_known = MIN (t->parts[sender].decided, t->parts[sender].announced) < send;
  gboolean is_coordinator
    = t->begun != QUO_NO_EVENT && sender == quo_trace_node (c->trace, t->begun);
  gboolean tells_others
    = quo_trace_next (c->trace, QUO_EVENT_SEND, delivery) <= quo_sim_step_last (c->sim, decided);

  return has_known || (is_coordinator && !tells_others) ? sender : QUO_ANYBODY;
}

/* Says how the nodes of @doubt have learned the decision, if they all did so from one node. */
static void
name_informant (Commits *self, QuoFinding *doubt)
{
  QuoSurvey *c = self->control;
  guint informant = find_informant (c, self->slowest, g_array_index (doubt->nodes, guint, 0));

  quo_each (const guint, node, doubt->nodes)
    if (informant == QUO_ANYBODY || find_informant (c, self->slowest, *node) != informant)
      return;
  doubt->informant = informant;
}

static void
add_past_doubt (Commits *self)
{
  QuoSurvey *c = self->control;
  QuoFinding *finding = add_longest_wait (self, FALSE);

  if (finding == NULL)
    return;
  if (self->longest > c->bound)
    finding->standing = QUO_STANDING_HARM;
  quo_finding_describe (finding, _ ("Commit delayed"),
                        g_dngettext (GETTEXT_PACKAGE, "%s was in doubt about %s from %s to %s",
                                     "%s were in doubt about %s from %s to %s",
                                     finding->nodes->len),
                        quo_survey_nodes (c, finding->nodes), name_of (self, self->slowest->id),
                        quo_survey_time (c, finding->time), quo_survey_time (c, finding->until));
  quo_finding_describe (finding, finding->title,
                        self->slowest->parts[quo_trace_node (c->trace, finding->event)].decision
                            == QUO_MEANS_COMMITTED
                          ? _ ("%s, before it committed")
                          : _ ("%s, before it aborted"),
                        finding->sentence);
  name_informant (self, finding);
}

void
quo_control_commits (QuoSurvey *control)
{
  g_autoptr (GPtrArray) transactions = g_ptr_array_new_with_free_func (g_free);
  const QuoDeclaration *d = control->declaration;
  g_autoptr (GPtrArray) logs = g_ptr_array_new_with_free_func ((GDestroyNotify) g_array_unref);
  Commits self = { control, transactions };
  int records = quo_declaration_find_field (d, control->semantics->records);
  int locks = d->card != NULL && d->card->locks != NULL
                ? quo_declaration_find_field (d, d->card->locks)
                : -1;

  for (guint i = 0; i < control->n_nodes; i++)
    g_ptr_array_add (logs, g_array_new (FALSE, FALSE, sizeof (Record)));
  self.logs = (GArray **) logs->pdata;
  quo_each_record (i, control->index)
    follow (&self, i, records, locks);
  quo_each_pointer (Transaction, t, transactions)
    {
      report (&self, t);
      record_survived_crash (&self, t);
    }
  add_outcomes (&self);
  add_doubt (&self);
  add_past_doubt (&self);
  quo_map_clear (&self.by_id);
  quo_map_clear (&self.attempts);
  quo_map_clear (&self.locks);
  quo_map_clear (&self.up_since);
}
