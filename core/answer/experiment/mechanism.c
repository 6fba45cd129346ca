/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Chooses the steps that concern a finding's own operation, key, transaction or node. */

#include "answer/experiment/mechanism.h"

#include "answer/experiment/mechanism-match.h"
#include "answer/experiment/moved-client.h"
#include "answer/observe/kinds.h"
#include "base/each.h"
#include "base/gettext.h"
#include "base/sentences.h"
#include "run/index.h"
#include "run/service.h"
#include "sim/results/step-bounds.h"
#include "trace/scan.h"

typedef struct
{
  QuoAnswerCause *cause;
  QuoRun *run;
  QuoTrace *trace;
  const QuoAnswer *answer;
  QuoStepper *stepper;
  const volatile gint *is_cancelled;
  GArray *events; /* guint32, chosen for the next query */
} MechanismSearch;

/* Returns whether the chosen steps have given the cause its mechanism. */
static gboolean
ask (MechanismSearch *self, QuoMechanismQuery query)
{
  g_assert (self->cause->mechanism == NULL);

  query.events = self->events;
  self->cause->mechanism = quo_mechanism_match (&query, self->run, self->stepper,
                                                self->is_cancelled, &self->cause->decision);
  g_array_set_size (self->events, 0);
  return self->cause->mechanism != NULL;
}

/* Chooses @last and its chain of causes, back to @first. */
static void
choose_causes (MechanismSearch *self, guint32 first, guint32 last)
{
  for (guint32 i = last; i != QUO_NO_EVENT && i >= first; i = quo_trace_cause (self->trace, i))
    g_array_append_val (self->events, i);
}

/* Chooses @first and the events before @end that follow from it, except through other operations. */
static void
choose_effects (MechanismSearch *self, guint32 first, guint32 end)
{
  guint32 n_events = quo_trace_length (self->trace);
  g_autofree guint8 *is_effect = g_new0 (guint8, (gsize) n_events + 1);

  for (guint32 i = first; i < MIN (end, n_events); i++)
    {
      guint32 cause = quo_trace_cause (self->trace, i);

      is_effect[i] = i == first
                     || (cause != QUO_NO_EVENT && is_effect[cause]
                         && quo_trace_kind (self->trace, i) != QUO_EVENT_INVOKE);
      if (is_effect[i])
        g_array_append_val (self->events, i);
    }
}

/* @node may be QUO_ANYBODY. */
static void
choose_period (MechanismSearch *self, guint node, guint32 first, guint32 end)
{
  for (guint32 i = first; i < MIN (end, quo_trace_length (self->trace)); i++)
    if (node == QUO_ANYBODY || quo_trace_node (self->trace, i) == node)
      g_array_append_val (self->events, i);
}

static gboolean
read_call (MechanismSearch *self, guint32 event, QuoTraceCall *ret_call)
{
  return event != QUO_NO_EVENT && quo_trace_call (quo_run_index (self->run), event, ret_call);
}

/* If the finding is about a deletion of @key, asks whether @node had dropped its tombstone. */
static gboolean
explain_revival (MechanismSearch *self, const QuoFinding *finding, const char *key, guint node)
{
  guint32 deletion = 0;
  QuoTraceCall call;

  quo_each (const guint32, event, finding->evidence)
    if (read_call (self, *event, &call) && call.kind == QUO_OP_REMOVE
        && g_strcmp0 (quo_trace_name (self->trace, call.key), key) == 0)
      deletion = MAX (deletion, call.call);
  if (deletion == 0 || node == QUO_ANYBODY)
    return FALSE;
  choose_period (self, node, deletion, finding->event + 1);
  return ask (self, (QuoMechanismQuery){ QUO_EXPLAINS_REVIVAL, .key = key });
}

/* The step that brings a deleted value back can violate other invariants too. */
static gboolean
is_at_revival (MechanismSearch *self, const QuoFinding *finding)
{
  QuoSim *sim = quo_run_sim (self->run);

  if (finding->kind != &quo_kind_invariant || finding->event == QUO_NO_EVENT)
    return FALSE;
  quo_each (const QuoFinding, other, self->answer->findings)
    if (other->event != QUO_NO_EVENT && g_strcmp0 (other->subject, QUO_REVIVAL_INVARIANT) == 0)
      return quo_sim_step_first (sim, other->event) == quo_sim_step_first (sim, finding->event);
  return FALSE;
}

/* Asks whether the node of @event had dropped the tombstone of a key that it stores in that step. */
static void
explain_reviving_step (MechanismSearch *self, guint32 event)
{
  guint32 step = quo_sim_step_first (quo_run_sim (self->run), event);
  guint32 store
    = quo_field_bit (quo_declaration_find_use (quo_trace_declaration (self->trace), QUO_USE_STORE));

  for (guint32 i = step; i <= event; i++)
    {
      QuoChangeReader reader;
      QuoChange row;

      quo_trace_changes (self->trace, i, &reader);
      while (quo_change_reader_next_of (&reader, store, &row))
        {
          choose_period (self, quo_trace_node (self->trace, step), 0, step);
          if (ask (self, (QuoMechanismQuery){ QUO_EXPLAINS_REVIVAL,
                                              .key = quo_trace_name (self->trace, row.key) }))
            return;
        }
    }
}

static void
explain_loss (MechanismSearch *self, const QuoFinding *loss)
{
  if (loss->event == QUO_NO_EVENT || loss->values->len == 0
      || explain_revival (self, loss, loss->key, quo_trace_node (self->trace, loss->event)))
    return;

  const QuoFindingValue *value = &g_array_index (loss->values, QuoFindingValue, 0);
  g_autofree char *quoted = g_strdup_printf (_ ("“%s”"), value->text);

  g_array_append_val (self->events, loss->event);
  if (value->has_timestamp)
    g_array_append_vals (self->events, loss->evidence->data, loss->evidence->len);
  ask (self, (QuoMechanismQuery){ QUO_EXPLAINS_LOSS, .key = loss->key, .value = quoted });
}

/* Whether the violation is about the same write as the loss, and is not just an earlier stale read.
 * A write that the latest leader lacks is lost even while another node still stores it. */
static gboolean
reports_loss (MechanismSearch *self, const QuoFinding *violation, const QuoFinding *loss)
{
  if (violation->kind == &quo_kind_invariant)
    return g_strv_contains (loss->kind->subjects, violation->subject);
  if (loss->evidence->len == 0
      || (violation->event < loss->event
          && !quo_run_is_served_by_latest_leader (self->run, violation->event)))
    return FALSE;
  quo_each (const guint32, event, violation->evidence)
    if (*event == g_array_index (loss->evidence, guint32, 0))
      return TRUE;
  return FALSE;
}

/* Whether the evidence of @violation has a read that another node than that of @read has answered. */
static gboolean
has_read_elsewhere (MechanismSearch *self, const QuoFinding *violation, const QuoTraceCall *read)
{
  QuoTraceCall other;

  quo_each (const guint32, event, violation->evidence)
    if (read_call (self, *event, &other) && other.kind == QUO_OP_READ
        && quo_trace_server (self->trace, &other) != quo_trace_server (self->trace, read))
      return TRUE;
  return FALSE;
}

/* Asks whether another read in the evidence of @violation has shown a write too early. */
static gboolean
explain_early_read (MechanismSearch *self, const QuoFinding *violation, const QuoTraceCall *read)
{
  QuoTraceCall other;

  quo_each (const guint32, event, violation->evidence)
    if (read_call (self, *event, &other) && other.kind == QUO_OP_READ && other.end < read->call
        && other.key == read->key)
      choose_causes (self, other.call, other.end);
  return self->events->len > 0 && ask (self, (QuoMechanismQuery){ QUO_EXPLAINS_EARLY_READ });
}

/* A read is not at fault if the write that it misses is gone. Returns the finding that is explained. */
static const QuoFinding *
explain_violation (MechanismSearch *self, const QuoFinding *finding)
{
  const QuoFinding *loss = quo_answer_find (self->answer, &quo_kind_lost_write);
  QuoMechanismQuery query = { QUO_EXPLAINS_STALE_READ };
  QuoTraceCall read;

  if (loss != NULL && reports_loss (self, finding, loss))
    {
      explain_loss (self, loss);
      /* The last copy may be deleted long after the write was missed, which it then cannot explain. */
      if (self->cause->mechanism != NULL && self->cause->decision > finding->event)
        {
          g_clear_pointer (&self->cause->mechanism, g_free);
          self->cause->decision = QUO_NO_EVENT;
        }
      return loss->cause != NULL && !quo_finding_names_fault (loss, self->run) ? loss : finding;
    }
  if (loss != NULL && loss->event <= finding->event)
    return finding;
  if (read_call (self, finding->event, &read) && read.kind == QUO_OP_READ)
    {
      query.key = quo_trace_name (self->trace, read.key);
      if (explain_revival (self, finding, query.key, quo_trace_server (self->trace, &read)))
        return finding;
      /* The other node may have shown a write that was never committed. */
      if (explain_early_read (self, finding, &read)
          || quo_run_is_served_authoritatively (self->run, finding->event)
          || (quo_run_is_served_by_latest_leader (self->run, finding->event)
              && has_read_elsewhere (self, finding, &read)))
        return finding;
      choose_causes (self, read.call, read.end);
    }
  else if (finding->kind == &quo_kind_invariant)
    g_array_append_val (self->events, finding->event);
  ask (self, query);
  return finding;
}

/* @end is QUO_NO_EVENT if the operation is pending. */
static void
explain_operation (MechanismSearch *self, guint32 begun, guint32 end)
{
  /* Without a fault, a majority that answers after the client has given up was not missing. */
  guint32 deadline = self->cause->has_fault ? end : QUO_NO_EVENT;

  choose_effects (self, begun, end != QUO_NO_EVENT ? end + 1 : end);
  if (ask (self, (QuoMechanismQuery){ QUO_EXPLAINS_TIMEOUT, .end = deadline }))
    return;
  choose_causes (self, begun, end);
  ask (self, (QuoMechanismQuery){ QUO_EXPLAINS_REFUSAL });
}

/* Returns whether requests have outlasted their clients' patience in the queue of a running node.
 * What the protocol does with them afterwards explains nothing. */
static gboolean
explain_overload (MechanismSearch *self)
{
  const QuoSimConfig *config = quo_sim_get_config (quo_run_sim (self->run));
  QuoTraceIndex *index = quo_run_index (self->run);
  QuoFlight flight, longest = { .end = QUO_NO_EVENT };
  char buffer[32];

  if (config->capacity.request == NULL)
    return FALSE;
  quo_each_of (event, self->trace, 1U << QUO_EVENT_DELIVER)
    {
      if (!quo_trace_flight (index, event, &flight) || !flight.is_request)
        continue;

      QuoTime timeout = config->clients[flight.from - config->n_nodes].timeout;

      if (flight.ended - flight.arrived > MAX (timeout, longest.ended - longest.arrived)
          && quo_trace_obstacle (index, &flight) == NULL)
        longest = flight;
    }
  if (longest.end == QUO_NO_EVENT)
    return FALSE;

  g_autofree char *wait = quo_time_format_short (longest.ended - longest.arrived, 4);

  self->cause->mechanism = g_strdup_printf (
    _ ("%s was overloaded: requests waited up to %s in its queue, so their clients timed out"),
    quo_trace_label (self->trace, longest.to, buffer), wait);
  return TRUE;
}

/* Explains the first operation that was not served after the cause and the finding had begun. */
static void
explain_outage (MechanismSearch *self, const QuoFinding *finding)
{
  guint32 from = finding != NULL ? finding->event : 0;
  guint32 first_fault = QUO_NO_EVENT;

  if (explain_overload (self))
    return;
  quo_each (const QuoCauseMember, member, self->cause->members)
    first_fault = MIN (first_fault, member->event);
  if (first_fault != QUO_NO_EVENT)
    from = MAX (from, first_fault);
  quo_each_call (call, self->trace, 0)
    if (call.end > from && quo_run_classify_call (self->run, &call) != QUO_CALL_SERVED)
      {
        explain_operation (self, call.call, call.end);
        return;
      }
  /* A node can begin a transaction without a client. */
  if (finding == NULL)
    finding = quo_answer_find (self->answer, &quo_kind_service_interrupted);
  if (finding != NULL && finding->event != QUO_NO_EVENT
      && quo_trace_kind (self->trace, finding->event) != QUO_EVENT_INVOKE
      && finding->evidence->len > 0)
    explain_operation (self, quo_sim_step_first (quo_run_sim (self->run), finding->event),
                       g_array_index (finding->evidence, guint32, 0));
}

/* A rule can say why the leader was lost. The finding's own cause says why no other was elected. */
static void
explain_vacancy (MechanismSearch *self, const QuoFinding *finding)
{
  choose_period (self, QUO_ANYBODY, finding->event, QUO_NO_EVENT);
  ask (self, (QuoMechanismQuery){ QUO_EXPLAINS_NO_LEADER });
  if (finding->cause == NULL || finding->cause_event != QUO_NO_EVENT)
    return;

  g_autofree char *loss = self->cause->mechanism;

  self->cause->mechanism
    = loss != NULL ? quo_join_sentences (loss, finding->cause) : g_strdup (finding->cause);
  if (loss != NULL)
    return;
  /* A voter's step decides. The candidate's own has only a momentary tally. */
  quo_each (const guint32, event, finding->evidence)
    {
      guint32 step = quo_sim_step_first (quo_run_sim (self->run), *event);

      if (quo_trace_kind (self->trace, step) == QUO_EVENT_DELIVER
          && quo_trace_kind (self->trace, *event) == QUO_EVENT_NOTE)
        self->cause->decision = step;
    }
}

static void
explain_harm (MechanismSearch *self, const QuoFinding *finding)
{
  const QuoFindingKind *kind = finding->kind;

  if (kind == &quo_kind_lost_write)
    explain_loss (self, finding);
  else if (kind == &quo_kind_in_doubt || kind == &quo_kind_was_in_doubt)
    {
      choose_effects (self, quo_sim_step_first (quo_run_sim (self->run), finding->event),
                      QUO_NO_EVENT);
      ask (self, (QuoMechanismQuery){ QUO_EXPLAINS_DOUBT });
    }
  else if (kind == &quo_kind_no_leader)
    explain_vacancy (self, finding);
  else if (kind == &quo_kind_no_service || kind == &quo_kind_was_without_service
           || kind == &quo_kind_no_quorum)
    explain_outage (self, finding);
}

/**
 * quo_answer_cause_explain:
 * @cause: has its members
 *
 * Sets the mechanism and its step, if the protocol has recorded one.
 *
 * Returns: (transfer none) (nullable): the observed explanation, if it adds to the cause
 */
const char *
quo_answer_cause_explain (QuoAnswerCause *cause,
                          QuoRun *run,
                          const QuoAnswer *answer,
                          const volatile gint *is_cancelled)
{
  g_autoptr (QuoStepper) stepper = quo_stepper_new (run);
  g_autoptr (GArray) events = g_array_new (FALSE, FALSE, sizeof (guint32));
  MechanismSearch self = { cause, run, quo_run_trace (run), answer, stepper, is_cancelled, events };
  const QuoFinding *finding = cause->finding;

  if (finding == NULL)
    {
      explain_outage (&self, NULL);
      return NULL;
    }
  cause->mechanism = quo_run_describe_moved_client (run, finding);
  cause->has_moved_client = cause->mechanism != NULL;
  if (cause->has_moved_client)
    return finding->cause;
  if (is_at_revival (&self, finding))
    explain_reviving_step (&self, finding->event);
  else if (finding->kind == &quo_kind_model || finding->kind == &quo_kind_invariant)
    finding = explain_violation (&self, finding);
  else if (finding->event != QUO_NO_EVENT && finding->cause_setting == NULL)
    explain_harm (&self, finding);

  /* A rule says why a copy was read, and the order of the messages why that copy was stale. */
  gboolean is_race = quo_finding_is_check (finding);

  return (cause->mechanism == NULL || is_race) && !quo_finding_names_fault (finding, run)
           ? finding->cause
           : NULL;
}
