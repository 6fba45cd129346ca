/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "answer/problems.h"

#include "answer/answer.h"
#include "answer/observe/checks.h"
#include "answer/observe/kinds.h"
#include "base/each.h"
#include "base/gettext.h"
#include "check/search/stale-reads.h"
#include "evidence/variants.h"
#include "history/origin.h"
#include "run/derived.h"
#include "run/index.h"
#include "contract/display-names.h"
#include "run/run-private.h"
#include "run/strongest.h"
#include "run/verdicts.h"
#include "scenario/program.h"
#include "trace/lookup.h"
#include "trace/scan.h"
#include "trace/annotations.h"

/* Answers are judged while a picture is made, so the work has limits: operations whose age
 * is computed, operations that are searched, steps of a search, and searches. */
#define AGED_MAX     50000
#define SEARCHED_MAX 200
#define STEPS_MAX    20000
#define SEARCHES_MAX 12

/* An endless run with more events is extended too often to compute its answer each time. */
#define LIVE_EVENTS_MAX 20000

struct _QuoProblems
{
  gatomicrefcount  ref_count;
  QuoTrace       *trace;
  QuoTraceIndex  *index;   /* the run's; only for adding problems */
  GPtrArray       *all;     /* of QuoProblem */
  GHashTable      *answers; /* invoke or reply to QuoProblem */
  guint32          since;   /* earlier results get no warning */
};

static void
problem_free (gpointer data)
{
  QuoProblem *self = data;

  g_free (self->title);
  g_free (self->mark);
  g_free (self->text);
  g_array_unref (self->related);
  g_free (self);
}

/* The answer to a client that a step gave. */
static guint32
find_reply (QuoTrace *trace,
            guint32   step)
{
  guint32 end = quo_trace_find (trace, quo_trace_time (trace, step));

  /* The client of a program judges an answer as it arrives. */
  if (quo_trace_kind (trace, step) == QUO_EVENT_DELIVER &&
      quo_trace_node (trace, step) >= quo_trace_n_nodes (trace))
    return quo_trace_cause (trace, step);

  quo_each_event (send, trace, QUO_EVENT_SEND, step, end)
    if (send.cause == step && send.what == QUO_MESSAGE_REPLY && send.values[0] == QUO_STATUS_OK)
      return send.index;
  return QUO_NO_EVENT;
}

/* Which answer is wrong, if the event is about one. */
static void
find_answer (QuoTraceIndex *index,
             QuoProblem    *problem)
{
  QuoTrace *trace = quo_trace_index_trace (index);
  guint32 step = quo_trace_step (trace, problem->event);
  QuoFlight reply = { .operation = problem->event };
  QuoTraceCall call;

  if (quo_trace_kind (trace, problem->event) == QUO_EVENT_VIOLATION)
    problem->reply = find_reply (trace, step);
  gboolean has_reply = quo_trace_flight (index, problem->reply, &reply);
  if (!quo_trace_call (index, reply.operation, &call) || call.end == QUO_NO_EVENT
      || (has_reply && quo_trace_cause (trace, call.end) != reply.end))
    return;
  problem->invoke = call.call;
  if (call.reply != QUO_NO_EVENT && call.reply == quo_trace_cause (trace, call.end))
    problem->reply = quo_trace_cause (trace, call.reply);
}

/* A write has no result that could be wrong, even if the step that answers it breaks an invariant. */
static gboolean
is_about_write (const QuoProblems *self,
                const QuoProblem  *problem)
{
  QuoTraceCall call;

  return quo_trace_kind (self->trace, problem->event) == QUO_EVENT_VIOLATION &&
         !quo_trace_declaration (self->trace)->has_programs &&
         quo_trace_call (self->index, problem->invoke, &call) && call.kind == QUO_OP_WRITE;
}

static QuoProblem *
last_problem (QuoProblems *self)
{
  return self->all->pdata[self->all->len - 1];
}

static void
add_related (QuoProblems      *self,
             const QuoFinding *finding,
             guint32           event,
             const char       *title,
             const char       *text)
{
  quo_problems_add (self, event, title, text);
  g_array_append_vals (last_problem (self)->related, finding->evidence->data,
                       finding->evidence->len);
}

static void
add_violation (QuoProblems      *self,
               const QuoFinding *finding)
{
  if (finding->event == QUO_NO_EVENT)
    return;

  g_autofree char *title = finding->verdict != NULL
    ? g_strdup (finding->title)
    : g_strdup_printf (_("%s violated"), quo_invariant_name (finding->subject));

  add_related (self, finding, finding->event, title, finding->sentence);
}

static void
add_cause (QuoProblems      *self,
           const QuoFinding *finding)
{
  if (finding->cause_event == QUO_NO_EVENT)
    return;
  add_related (self, finding, finding->cause_event, _("Cause"), finding->cause);
  last_problem (self)->is_cause = TRUE;
  last_problem (self)->is_violation = FALSE;
}

static QuoProblems *
collect_violations (QuoRun   *run,
                    gboolean  has_models)
{
  QuoProblems *self = g_new0 (QuoProblems, 1);
  g_atomic_ref_count_init (&self->ref_count);
  self->all = g_ptr_array_new_with_free_func (problem_free);
  self->answers = g_hash_table_new (NULL, NULL);
  if (quo_run_trace (run) == NULL)
    return self;
  self->trace = quo_trace_ref (quo_run_trace (run));
  self->index = quo_run_index (run);

  g_autoptr(GArray) findings = quo_findings_new ();

  /* Of several problems with one answer, the last is shown: that of a model. */
  quo_findings_add_violations (findings, run);
  quo_each (const QuoFinding, finding, findings)
    if (has_models || finding->verdict == NULL)
      add_violation (self, finding);
  quo_each (const QuoFinding, finding, findings)
    if (finding->verdict == NULL)
      add_cause (self, finding);
  return self;
}

/**
 * quo_problems_new:
 * @run: a run
 *
 * Returns: (transfer full): the run's own problems: invariants that were broken,
 *   and models and expectations that do not hold
 */
QuoProblems *
quo_problems_new (QuoRun *run)
{
  g_return_val_if_fail (run != NULL, NULL);

  return collect_violations (run, TRUE);
}

/* Adds the answer that violates @model, and its cause. */
static void
add_verdict (QuoProblems *self,
             QuoRun      *run,
             QuoVerdicts *verdicts,
             QuoModel     model)
{
  const QuoVerdict *verdict = quo_verdicts_get (verdicts, model);
  const QuoBlame *blame = quo_verdicts_blame (verdicts, model);
  const QuoOperations *o = quo_history_operations (quo_run_history (run));

  if (verdict == NULL || verdict->kind != QUO_VERDICT_VIOLATED ||
      verdict->culprit >= o->n)
    return;

  g_autoptr(GArray) findings = quo_findings_new ();
  const QuoFinding *finding = quo_findings_add_verdict (findings, run, verdict, blame);

  /* The scenario's own expectation has said it already. */
  if (quo_problems_answer (self, o->call_event[verdict->culprit]) == NULL)
    add_violation (self, finding);
  add_cause (self, finding);
}

/* Marks an answer that breaks no promise of the scenario, unless it has a mark already. */
static void
add_warning (QuoProblems         *self,
             const QuoOperations *o,
             guint32              operation,
             const char          *title,
             const char          *text,
             const char          *mark)
{
  if (operation >= o->n || o->outcome[operation] != QUO_OUTCOME_OK ||
      o->return_event[operation] < self->since ||
      o->return_event[operation] >= quo_trace_length (self->trace) ||
      quo_problems_answer (self, o->call_event[operation]) != NULL)
    return;
  quo_problems_add (self, o->return_event[operation], title, text);

  QuoProblem *problem = last_problem (self);
  problem->is_warning = TRUE;
  problem->is_violation = FALSE;
  g_free (problem->mark);
  problem->mark = g_strdup (mark);
}

static void
add_old_answers (QuoProblems *self,
                 QuoHistory  *history)
{
  const QuoOperations *o = quo_history_operations (history);
  g_autofree QuoTime *ages = quo_register_read_ages (history);
  guint first = quo_problems_count (self);

  for (guint32 i = 0; i < o->n; i++)
    {
      if (ages[i] <= 0)
        continue;
      /* The times of some traces only count their steps. */
      if (quo_trace_step_length (self->trace) > 0 || ages[i] == QUO_AGE_MIN)
        {
          g_autofree char *untimed = g_strdup_printf (
            _("A newer write was acknowledged before %s began the read."),
            quo_history_process_label (history, o->process[i]));

          add_warning (self, o, i, _("Stale read"), untimed, _("stale"));
          continue;
        }
      g_autofree char *age = quo_time_format_short (ages[i], 3);
      /* Translators: an answer, as in “old by 20 ms”. */
      g_autofree char *mark = g_strdup_printf (_("stale by %s"), age);
      g_autofree char *text = g_strdup_printf (
        _("A newer write was acknowledged %s before %s began the read."), age,
        quo_history_process_label (history, o->process[i]));
      add_warning (self, o, i, _("Stale read"), text, mark);
    }
  for (guint i = first; i < quo_problems_count (self); i++)
    ((QuoProblem *) quo_problems_nth (self, i))->is_stale = TRUE;
}

/* Sets, counters and transactions have no age. The strongest model finds the answers that
 * a single copy could not have given. */
static void
add_anomalies (QuoProblems *self,
               QuoRun      *run)
{
  QuoHistory *history = quo_run_history (run);
  QuoModel model = quo_run_strongest_model (run);
  const char *title = model == QUO_MODEL_LINEARIZABLE ? _("Not linearizable")
                                                      : _("Not strictly serializable");
  QuoCheckOptions options;

  quo_run_check_options (run, &options);
  options.n_steps_max = STEPS_MAX;
  g_autoptr(QuoVerdict) first = quo_run_check (run, model, NULL, -1, &options);
  if (first->kind != QUO_VERDICT_VIOLATED)
    return;
  g_autoptr(GPtrArray) all = quo_run_check_for_more (run, first, &options, SEARCHES_MAX);
  g_ptr_array_insert (all, 0, g_steal_pointer (&first));
  for (guint i = 0; i < all->len; i++)
    {
      const QuoVerdict *verdict = all->pdata[i];
      /* Siblings, and what a protocol reports of itself, are not values that a client
       * wrote, and are not meant to be. */
      if (verdict->reason == QUO_REASON_THIN_AIR ||
          g_strcmp0 (verdict->anomaly, "conflicting-values") == 0)
        continue;
      add_warning (self, quo_history_operations (history), verdict->culprit, title,
                   verdict->sentence, title);
    }
}

static gboolean
is_weaker_model (int model)
{
  return model >= 0 && model != QUO_MODEL_LINEARIZABLE && model != QUO_MODEL_STRICT_SERIALIZABLE;
}

/* Adds the results that a single copy could not have given. */
static void
add_warnings (QuoProblems *self,
              QuoRun      *run,
              int          model)
{
  QuoHistory *history = quo_run_history (run);

  /* Branches and clock skew leave open which operation came first, and thus a read's age. So does a
   * missing result. */
  if (quo_history_operations (history)->n <= AGED_MAX &&
      !quo_history_assumes (history, QUO_ASSUME_EMPTY_RESULTS) &&
      (run->evidence == NULL || quo_evidence_variants (run->evidence)->doubt == QUO_DOUBT_NONE))
    add_old_answers (self, history);
  /* A run that is about a weaker model is not measured against the strongest. */
  if (quo_history_operations (history)->n <= SEARCHED_MAX &&
      !is_weaker_model (model >= 0 ? model : quo_run_model (run)))
    add_anomalies (self, run);
}

static void
call_warnings_violations (QuoProblems *self)
{
  for (guint i = 0; i < self->all->len; i++)
    {
      QuoProblem *problem = self->all->pdata[i];

      problem->is_violation |= problem->is_warning;
    }
}

/* Returns the value of the write to its key that was acknowledged last before @read, or NULL. */
static const char *
find_due_value (const QuoProblems  *self,
                const QuoTraceCall *read)
{
  guint n;
  const guint32 *calls = quo_trace_index_marks (self->index, QUO_EVENT_INVOKE, &n);
  QuoTraceCall write;

  for (n = quo_count_before (calls, n, sizeof *calls, read->call); n > 0; n--)
    if (quo_trace_call (self->index, calls[n - 1], &write) && write.kind != QUO_OP_READ &&
        write.key == read->key && write.status == QUO_STATUS_OK && write.end < read->call)
      return quo_trace_name (self->trace, write.argument);
  return NULL;
}

/* A read that misses a lost write is not stale, because waiting would not have helped. */
static void
name_loss (QuoProblems      *self,
           const QuoFinding *loss)
{
  for (guint i = 0; i < self->all->len && loss->values->len > 0; i++)
    {
      QuoProblem *problem = self->all->pdata[i];
      QuoTraceCall read;

      if (!problem->is_warning || !quo_trace_call (self->index, problem->invoke, &read) ||
          g_strcmp0 (quo_trace_name (self->trace, read.key), loss->key) != 0 ||
          g_strcmp0 (find_due_value (self, &read),
                     g_array_index (loss->values, QuoFindingValue, 0).text) != 0)
        continue;
      g_free (problem->title);
      g_free (problem->text);
      g_free (problem->mark);
      problem->title = g_strdup (loss->title);
      problem->text = g_strdup (loss->sentence);
      problem->mark = g_strdup (_("misses a lost write"));
    }
}

/* Whether @operation is the culprit of @verdict, repeats its result, or is part of a
 * counterexample that has no cycle to single out one read. */
static gboolean
shares_blame (const QuoOperations *o,
              const QuoVerdict    *verdict,
              guint32              operation)
{
  guint32 culprit = verdict->culprit;

  for (guint32 i = 0; verdict->n_edges == 0 && i < verdict->n_operations; i++)
    if (verdict->operations[i] == operation)
      return TRUE;
  return operation == culprit ||
         (operation > culprit && o->kind[operation] == QUO_OPERATION_READ &&
          o->process[operation] == o->process[culprit] && o->key[operation] == o->key[culprit] &&
          o->result[operation] == o->result[culprit]);
}

static void
follow_verdict (QuoProblems      *self,
                QuoRun           *run,
                const QuoFinding *finding)
{
  const QuoOperations *o = quo_history_operations (quo_run_history (run));
  guint32 culprit = finding->verdict->culprit;

  if (!is_weaker_model ((int) finding->verdict->model))
    call_warnings_violations (self);
  if (culprit >= o->n)
    return;
  add_warning (self, o, culprit, finding->title, finding->sentence, finding->title);

  for (guint32 i = 0; i < o->n; i++)
    {
      QuoProblem *problem = g_hash_table_lookup (self->answers, GUINT_TO_POINTER (o->call_event[i]));

      if (problem != NULL && !problem->is_cause && shares_blame (o, finding->verdict, i))
        problem->is_violation = TRUE;
    }
}

/* If the answer finds nothing wrong with the data, an old result is part of the design. If it
 * finds only a lost write, so is one that precedes the loss. */
static void
follow_answer (QuoProblems     *self,
               QuoRun          *run,
               const QuoAnswer *answer)
{
  self->since = QUO_NO_EVENT;
  quo_each (const QuoFinding, finding, answer->findings)
    if (quo_finding_is_bad (finding) && finding->kind->rank <= QUO_CLASS_SAFETY)
      self->since = MIN (self->since, finding->kind == &quo_kind_lost_write ? finding->event : 0);
  if (self->since != QUO_NO_EVENT)
    add_warnings (self, run, -1);
  quo_each (const QuoFinding, finding, answer->findings)
    if (finding->kind == &quo_kind_lost_write)
      name_loss (self, finding);
    else if (finding->verdict != NULL && finding->standing == QUO_STANDING_VIOLATED)
      follow_verdict (self, run, finding);
}

static gpointer
judge_results (QuoRun *run)
{
  QuoProblems *self = quo_problems_new (run);
  QuoScenario *scenario = quo_run_scenario (run);

  /* A program answers to the checks of its workload alone. */
  if (quo_run_trace (run) == NULL || quo_scenario_has_programs (scenario))
    return self;

  guint32 n = quo_history_operations (quo_run_history (run))->n;
  gboolean is_live = scenario != NULL && quo_scenario_until (scenario) == QUO_TIME_NEVER &&
                     quo_run_n_events (run) > LIVE_EVENTS_MAX;

  if (n == 0 || n > AGED_MAX)
    return self;
  if (scenario != NULL && !is_live)
    follow_answer (self, run, quo_run_answer (run));
  else
    add_warnings (self, run, -1);
  /* An imported run is judged by its workload, or else by the strongest model. */
  if (scenario == NULL && self->all->len > 0 && quo_run_workload_verdict (run) == NULL)
    call_warnings_violations (self);
  return self;
}

/**
 * quo_problems_new_for_model:
 * @run: a run
 * @verdicts: (nullable): of @run; by default, those that it has computed already
 * @model: whose verdict counts too; -1: those of the run's answer
 *
 * This is the standing of each operation, which all views show. Without a model, it is computed
 * once for each run.
 *
 * Returns: (transfer full): as quo_problems_new(), and what breaks @model; then, as
 *   warnings, the other answers that a single copy could not have given
 */
QuoProblems *
quo_problems_new_for_model (QuoRun      *run,
                            QuoVerdicts *verdicts,
                            int          model)
{
  static const QuoDerivedClass klass = { QUO_DERIVED_STANDINGS, judge_results, NULL,
                                         (GDestroyNotify) quo_problems_unref };

  if (model < 0 || quo_run_trace (run) == NULL)
    return quo_problems_ref (quo_run_derive (run, &klass));

  if (verdicts == NULL)
    verdicts = quo_once_get (&run->single[model]);
  if (verdicts == NULL)
    verdicts = quo_run_known_verdicts (run);

  /* Under a model that holds, no result is wrong because of another model. */
  const QuoVerdict *verdict = verdicts != NULL ? quo_verdicts_get (verdicts, (QuoModel) model) : NULL;
  QuoProblems *self = collect_violations (run, verdict == NULL || verdict->kind != QUO_VERDICT_HOLDS);

  if (verdicts != NULL)
    add_verdict (self, run, verdicts, (QuoModel) model);
  if (!is_weaker_model (model) && !quo_scenario_has_programs (quo_run_scenario (run)))
    {
      add_warnings (self, run, model);
      call_warnings_violations (self);
    }
  return self;
}

/**
 * quo_problems_ref:
 *
 * Returns: (transfer full): @self
 */
QuoProblems *
quo_problems_ref (QuoProblems *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  g_atomic_ref_count_inc (&self->ref_count);
  return self;
}

/**
 * quo_problems_unref:
 * @self: (transfer full) (nullable):
 */
void
quo_problems_unref (QuoProblems *self)
{
  if (self == NULL || !g_atomic_ref_count_dec (&self->ref_count))
    return;
  g_hash_table_unref (self->answers);
  g_ptr_array_unref (self->all);
  g_clear_pointer (&self->trace, quo_trace_unref);
  g_free (self);
}

/**
 * quo_problems_add:
 * @event: where the problem is: a client's call or return, a violation, or any other
 * @title: in a few words
 * @text: the reason
 *
 * Not to be called once a diagram has them.
 */
void
quo_problems_add (QuoProblems *self,
                  guint32      event,
                  const char  *title,
                  const char  *text)
{
  g_return_if_fail (self != NULL && title != NULL && text != NULL);
  g_return_if_fail (event < quo_trace_length (self->trace));

  QuoProblem *problem = g_new (QuoProblem, 1);
  *problem = (QuoProblem) { .event = event, .invoke = QUO_NO_EVENT,
                            .reply = QUO_NO_EVENT, .title = g_strdup (title),
                            .text = g_strdup (text), .is_violation = TRUE,
                            .related = g_array_new (FALSE, FALSE, sizeof (guint32)) };
  /* Translators: a client's answer breaks a promise, which is named. */
  problem->mark = g_strdup_printf (_("incorrect result: %s"), title);
  find_answer (self->index, problem);
  g_ptr_array_add (self->all, problem);
  if (is_about_write (self, problem))
    return;
  if (problem->invoke != QUO_NO_EVENT)
    g_hash_table_insert (self->answers, GUINT_TO_POINTER (problem->invoke), problem);
  if (problem->reply != QUO_NO_EVENT)
    g_hash_table_insert (self->answers, GUINT_TO_POINTER (problem->reply), problem);
}

/**
 * quo_problems_count:
 *
 * Returns: how many there are
 */
guint
quo_problems_count (const QuoProblems *self)
{
  return self->all->len;
}

/**
 * quo_problems_nth:
 *
 * Returns: (transfer none): one of them, those of the run first and by time
 */
const QuoProblem *
quo_problems_nth (const QuoProblems *self,
                  guint              nth)
{
  g_return_val_if_fail (nth < self->all->len, NULL);

  return self->all->pdata[nth];
}

/**
 * quo_problems_answer:
 * @event: a client's call, or the message with the answer
 *
 * Returns: (transfer none) (nullable): what is wrong with that answer
 */
const QuoProblem *
quo_problems_answer (const QuoProblems *self,
                     guint32            event)
{
  return g_hash_table_lookup (self->answers, GUINT_TO_POINTER (event));
}
