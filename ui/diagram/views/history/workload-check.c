/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/views/history/workload-check.h"

#include "answer/answer.h"
#include "answer/observe/checks.h"
#include "base/gettext.h"
#include "contract/meaning.h"
#include "run/index.h"
#include "scenario/program.h"

static QuoWorkloadCheck *
check_new (QuoVerdictKind kind, const char *title, const char *sentence)
{
  QuoWorkloadCheck *self = g_new0 (QuoWorkloadCheck, 1);

  self->title = g_strdup (title);
  self->event = QUO_NO_EVENT;
  self->verdict = (QuoVerdict){
    .kind = kind,
    .sentence = g_strdup (sentence),
    .operations = self->operations,
    .culprit = QUO_NO_OPERATION,
  };
  return self;
}

static QuoWorkloadCheck *
check_new_for_finding (const QuoFinding *finding)
{
  QuoVerdictKind kind = finding->standing == QUO_STANDING_HOLDS ? QUO_VERDICT_HOLDS
                        : quo_finding_is_bad (finding)          ? QUO_VERDICT_VIOLATED
                                                                : QUO_VERDICT_UNDECIDED;

  return check_new (kind, finding->title, finding->sentence);
}

/* Adds the first operation that returned the same ID as the culprit. */
static void
find_duplicate (QuoWorkloadCheck *self, QuoTraceIndex *index, const QuoOperations *o)
{
  QuoTraceCall culprit, other;

  quo_trace_call (index, o->call_event[self->verdict.culprit], &culprit);
  for (guint32 i = 0; i < o->n; i++)
    {
      if (!quo_trace_call (index, o->call_event[i], &other) || other.status != QUO_STATUS_OK
          || other.end >= culprit.end || other.result != culprit.result)
        continue;
      self->operations[0] = i;
      self->operations[1] = self->verdict.culprit;
      self->verdict.n_operations = 2;
      return;
    }
}

/* Finds the operation with the wrong response, and the one whose effect that response lacks. */
static void
find_operations (QuoWorkloadCheck *self,
                 QuoRun *run,
                 QuoHistory *history,
                 const QuoViolation *violation)
{
  const QuoOperations *o = quo_history_operations (history);
  QuoTrace *trace = quo_run_trace (run);
  guint32 step = quo_trace_cause (trace, violation->event);
  const QuoSemantics *semantics = quo_semantics_of (quo_trace_declaration (trace));
  guint32 missed
    = (semantics->totals >> violation->invariant & 1) != 0 ? QUO_NO_EVENT : violation->missed;

  for (guint32 i = 0; i < o->n && self->verdict.n_operations < G_N_ELEMENTS (self->operations); i++)
    {
      gboolean is_culprit = step != QUO_NO_EVENT && o->return_event[i] != QUO_NO_EVENT
                            && quo_trace_cause (trace, o->return_event[i]) == step;

      if (is_culprit)
        self->verdict.culprit = i;
      if (is_culprit || (missed != QUO_NO_EVENT && o->call_event[i] == missed))
        self->operations[self->verdict.n_operations++] = i;
    }
  if ((semantics->unique_results >> violation->invariant & 1) != 0
      && self->verdict.culprit != QUO_NO_OPERATION)
    find_duplicate (self, quo_run_index (run), o);
}

/* Returns NULL unless the nodes are programs, or if the verdict on a model is what matters.
 * The operations of the result belong to @history. */
QuoWorkloadCheck *
quo_workload_check_new (QuoRun *run, QuoHistory *history)
{
  if (!quo_scenario_has_programs (quo_run_scenario (run)))
    return NULL;

  const QuoAnswer *answer = quo_run_answer (run);
  const QuoFinding *finding = answer->main;
  gboolean has_model = !quo_scenario_promises_no_model (quo_run_scenario (run))
                       && !quo_scenario_has_plain_requests (quo_run_scenario (run));

  if (has_model && (finding->verdict != NULL || finding->standing != QUO_STANDING_VIOLATED))
    return NULL;
  if (answer->result == QUO_ANSWER_PASSED)
    return check_new (QUO_VERDICT_HOLDS, _ ("The workload's invariants hold"),
                      _ ("This workload does not require a consistency model."));

  QuoWorkloadCheck *self = check_new_for_finding (finding);

  for (guint i = 0; i < quo_sim_n_violations (quo_run_sim (run)); i++)
    {
      const QuoViolation *violation = quo_sim_violation (quo_run_sim (run), i);

      if (violation->event != finding->event)
        continue;
      self->event = violation->event;
      self->blame = quo_run_blame_violation (run, violation);
      find_operations (self, run, history, violation);
      break;
    }
  return self;
}

/* @finding is that of the workload's checker, which also supplies the operations. */
QuoWorkloadCheck *
quo_workload_check_new_imported (QuoRun *run, const QuoFinding *finding)
{
  const QuoWorkloadVerdict *workload = quo_run_workload_verdict (run);
  QuoWorkloadCheck *self = check_new_for_finding (finding);

  g_assert (finding->kind == &quo_kind_workload && workload != NULL);

  if (workload->kind != QUO_VERDICT_VIOLATED)
    return self;
  self->violation = workload;
  self->verdict.culprit = workload->witnesses[0].operation;
  self->verdict.n_operations = workload->n_witnesses;
  /* A verdict lists its operations in the order of their calls. */
  for (guint i = 0; i < workload->n_witnesses; i++)
    {
      guint n_earlier = 0;

      for (guint k = 0; k < workload->n_witnesses; k++)
        n_earlier += workload->witnesses[k].operation < workload->witnesses[i].operation;
      self->operations[n_earlier] = workload->witnesses[i].operation;
    }
  return self;
}

/* Returns what the checker says about @operation, or NULL. @self may be NULL. */
const QuoWorkloadWitness *
quo_workload_check_witness (const QuoWorkloadCheck *self, guint32 operation)
{
  const QuoWorkloadVerdict *violation = self != NULL ? self->violation : NULL;

  for (guint i = 0; violation != NULL && i < violation->n_witnesses; i++)
    if (violation->witnesses[i].operation == operation)
      return &violation->witnesses[i];
  return NULL;
}

void
quo_workload_check_free (QuoWorkloadCheck *self)
{
  g_clear_pointer (&self->blame, quo_blame_free);
  g_free (self->verdict.sentence);
  g_free (self->title);
  g_free (self);
}
