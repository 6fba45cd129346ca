/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/observe/checks.h"

#include "base/each.h"
#include "base/gettext.h"
#include "base/sentences.h"
#include "check/explanation.h"
#include "check/search/stale-reads.h"
#include "contract/conditions.h"
#include "contract/display-names.h"
#include "contract/exercise.h"
#include "contract/meaning.h"
#include "run/exercised.h"
#include "run/run-private.h"
#include "run/workload-coverage.h"
#include "sim/node/caps.h"
#include "json/members.h"

/* A longer history is not searched for what it lacks, which would delay a frame. */
#define EXERCISED_OPERATIONS_MAX 20000

static const QuoStanding standings[] = {
  [QUO_VERDICT_HOLDS] = QUO_STANDING_HOLDS,
  [QUO_VERDICT_VIOLATED] = QUO_STANDING_VIOLATED,
  [QUO_VERDICT_UNDECIDED] = QUO_STANDING_UNDECIDED,
};

static void
describe_check (QuoFinding *self, const char *name, const char *sentence)
{
  g_autofree char *title
    = g_strdup_printf (self->standing == QUO_STANDING_HOLDS       ? _ ("%s holds")
                       : self->standing == QUO_STANDING_VIOLATED  ? _ ("%s is violated")
                       : self->standing == QUO_STANDING_UNDECIDED ? _ ("%s is undecided")
                                                                  : _ ("%s was not exercised"),
                       name);

  quo_finding_describe (self, title, "%s", sentence);
}

static void
set_blame (QuoFinding *self, const QuoBlame *blame)
{
  if (blame == NULL || blame->events->len == 0)
    return;
  self->cause = g_strdup (blame->sentence);
  self->cause_event = g_array_index (blame->events, guint32, 0);
  quo_each (const guint32, event, blame->events)
    quo_finding_add_evidence (self, *event);
}

/* If the culprit is a stale read, sets the number of the run's stale reads and their greatest age. */
static void
count_stale_reads (QuoFinding *self, QuoHistory *history)
{
  g_autofree QuoTime *ages = quo_register_read_ages (history);

  if (ages[self->verdict->culprit] <= QUO_AGE_FRESH)
    return;
  self->count = 0;
  for (guint32 i = 0; i < quo_history_operations (history)->n; i++)
    {
      self->count += ages[i] > QUO_AGE_FRESH;
      self->duration = MAX (self->duration, ages[i]);
    }
}

static QuoFinding *
add_model (GArray *findings, QuoRun *run, const QuoVerdict *verdict, QuoStanding standing)
{
  const QuoOperations *o = quo_history_operations (quo_run_history (run));
  gboolean has_events = standing == QUO_STANDING_VIOLATED && quo_run_trace (run) != NULL;
  guint32 n = has_events ? verdict->n_operations : 0;
  guint32 event = QUO_NO_EVENT;

  if (has_events && verdict->culprit < o->n)
    event = o->return_event[verdict->culprit] != QUO_NO_EVENT ? o->return_event[verdict->culprit]
                                                              : o->call_event[verdict->culprit];

  QuoFinding *self = quo_findings_add (findings, run, &quo_kind_model, standing, event);

  self->subject = quo_model_spec (verdict->model)->id;
  self->verdict = verdict;
  if (event != QUO_NO_EVENT && run->scenario != NULL && verdict->model == QUO_MODEL_LINEARIZABLE)
    count_stale_reads (self, quo_run_history (run));
  for (guint32 i = n - MIN (n, QUO_VERDICTS_OPERATIONS_WHOLE); i < n; i++)
    if (verdict->operations[i] < o->n)
      quo_finding_add_evidence (self, o->call_event[verdict->operations[i]]);
  return self;
}

/* Adds the finding on a model, regardless of any expectation. @verdict must outlive it. */
QuoFinding *
quo_findings_add_verdict (GArray *findings,
                          QuoRun *run,
                          const QuoVerdict *verdict,
                          const QuoBlame *blame)
{
  QuoHistory *history = quo_run_history (run);
  const char *gap = verdict->kind == QUO_VERDICT_HOLDS && quo_verdict_needs_reads (verdict)
                        && quo_history_operations (history)->n <= EXERCISED_OPERATIONS_MAX
                      ? quo_history_explain_unexercised (history, verdict->model)
                      : NULL;
  QuoFinding *self = add_model (findings, run, verdict,
                                gap != NULL ? QUO_STANDING_UNEXERCISED : standings[verdict->kind]);

  describe_check (self, quo_model_noun (verdict->model), gap != NULL ? gap : verdict->sentence);
  set_blame (self, blame);
  return self;
}

QuoFinding *
quo_findings_add_workload (GArray *findings, QuoRun *run, const QuoWorkloadVerdict *verdict)
{
  QuoFinding *self
    = quo_findings_add (findings, run, &quo_kind_workload, standings[verdict->kind], QUO_NO_EVENT);
  g_autofree char *name
    = g_strdup_printf (_ ("The invariant of the %s workload"), quo_checker_ids[verdict->checker]);
  const char *first = verdict->lines->pdata[0];
  g_autofree char *reason = quo_join_sentences (first, verdict->note);

  self->subject = quo_checker_ids[verdict->checker];
  describe_check (self, name, reason);
  return self;
}

static const QuoViolation *
find_violation (QuoSim *sim, guint invariant)
{
  for (guint i = 0; i < quo_sim_n_violations (sim); i++)
    if (quo_sim_violation (sim, i)->invariant == invariant)
      return quo_sim_violation (sim, i);
  return NULL;
}

/* @standing and @reason apply unless the invariant is violated. */
static QuoFinding *
add_invariant (GArray *findings, QuoRun *run, guint nth, QuoStanding standing, const char *reason)
{
  const QuoInvariantSpec *spec = &quo_trace_declaration (quo_run_trace (run))->invariants[nth];
  const QuoViolation *violation = find_violation (quo_run_sim (run), nth);
  /* What a model checker has found violated need not be an invariant. */
  g_autofree char *name
    = run->scenario == NULL && spec->summary != NULL
        ? g_strdup (_ (spec->summary))
        : g_strdup_printf (_ ("The invariant “%s”"), quo_display_name (spec->id));
  QuoFinding *self = quo_findings_add (findings, run, &quo_kind_invariant,
                                       violation != NULL ? QUO_STANDING_VIOLATED : standing,
                                       violation != NULL ? violation->event : QUO_NO_EVENT);

  self->subject = spec->id;
  if (violation != NULL)
    {
      g_autoptr (QuoBlame) blame = quo_run_blame_violation (run, violation);

      quo_finding_add_evidence (self, violation->missed);
      set_blame (self, blame);
      reason = violation->text;
    }
  else if (reason == NULL || *reason == '\0')
    reason = spec->summary != NULL ? _ (spec->summary) : "";
  describe_check (self, name, reason);
  return self;
}

/* Whether an expectation names the invariant, and is skipped or not. */
static gboolean
is_named (QuoRun *run, guint invariant, gboolean is_skipped)
{
  for (guint i = 0; i < quo_run_n_outcomes (run); i++)
    {
      const QuoExpectation *expectation = quo_scenario_expectation (run->scenario, i);

      if (expectation->kind == QUO_EXPECT_INVARIANT && expectation->what == (int) invariant
          && quo_run_outcome (run, i)->is_skipped == is_skipped)
        return TRUE;
    }
  return FALSE;
}

/* An invariant must hold without an expectation, unless a skipped one may allow its violation. */
static void
add_implicit_invariant (GArray *findings, QuoRun *run, guint nth, const char *id)
{
  g_autofree char *undecided = quo_sim_explain_undecided (run->sim, nth);
  g_autofree char *untested = quo_run_explain_untested (run, id);

  if (find_violation (run->sim, nth) != NULL)
    add_invariant (findings, run, nth, QUO_STANDING_VIOLATED, NULL)->is_required
      = !is_named (run, nth, TRUE);
  else if (undecided != NULL)
    add_invariant (findings, run, nth, QUO_STANDING_UNDECIDED, undecided)->is_required = TRUE;
  else if (run->scenario != NULL && quo_invariant_applies (quo_sim_get_config (run->sim), nth))
    add_invariant (findings, run, nth,
                   untested == NULL && quo_sim_is_exercised (run->sim, nth)
                     ? QUO_STANDING_HOLDS
                     : QUO_STANDING_UNEXERCISED,
                   untested);
}

static QuoFinding *
add_expected_model (GArray *findings, QuoRun *run, guint nth, QuoStanding standing)
{
  const QuoOutcome *outcome = quo_run_outcome (run, nth);
  const QuoExpectation *expectation = quo_scenario_expectation (run->scenario, nth);
  QuoFinding *self = add_model (findings, run, outcome->check, standing);
  g_autoptr (QuoBlame) blame
    = standing == QUO_STANDING_VIOLATED ? quo_run_blame (run, outcome->check) : NULL;
  g_autoptr (GString) name = g_string_new (quo_model_noun (outcome->check->model));
  char buffer[32];

  self->key = g_strdup (quo_json_get_text (expectation->json, "key"));
  if (self->key != NULL)
    g_string_append_printf (name, " (%s)", self->key);
  if (expectation->node >= 0)
    {
      quo_finding_add_node (self, (guint) expectation->node);
      g_string_append_printf (name, " (%s)",
                              quo_trace_label (quo_run_trace (run), (guint) expectation->node,
                                               buffer));
    }
  describe_check (self, name->str, outcome->finding);
  set_blame (self, blame);
  return self;
}

static QuoFinding *
add_plain_expectation (GArray *findings, QuoRun *run, guint nth, QuoStanding standing)
{
  const QuoOutcome *outcome = quo_run_outcome (run, nth);
  QuoFinding *self
    = quo_findings_add (findings, run, &quo_kind_expectation, standing, outcome->event);
  g_autofree char *title
    = g_strdup_printf (outcome->is_skipped     ? _ ("The expectation “%s” is skipped")
                       : outcome->is_met       ? _ ("The expectation “%s” is met")
                       : outcome->is_undecided ? _ ("The expectation “%s” is undecided")
                                               : _ ("The expectation “%s” is not met"),
                       outcome->text);

  if (!outcome->is_met && outcome->verdict == QUO_VERDICT_HOLDS)
    {
      g_free (title);
      title = g_strdup_printf (_ ("The expected violation of “%s” did not occur"),
                               quo_scenario_expectation (run->scenario, nth)->id);
    }
  quo_finding_describe (self, title, "%s", outcome->finding);
  return self;
}

/* Whether options, limits or failed requests kept an invariant from being checked at all. */
static gboolean
is_unchecked (QuoRun *run, const QuoExpectation *expectation)
{
  if (expectation->kind != QUO_EXPECT_INVARIANT)
    return FALSE;

  guint nth = (guint) expectation->what;
  g_autofree char *disabled = quo_invariant_unmet_condition (quo_sim_get_config (run->sim), nth);
  g_autofree char *undecided = quo_sim_explain_undecided (run->sim, nth);
  g_autofree char *untested = quo_run_explain_untested (run, expectation->id);

  return disabled != NULL || undecided != NULL || untested != NULL;
}

static void
add_expectation (GArray *findings, QuoRun *run, guint nth)
{
  const QuoOutcome *outcome = quo_run_outcome (run, nth);
  const QuoExpectation *expectation = quo_scenario_expectation (run->scenario, nth);
  gboolean lacks_violation = !outcome->is_met && outcome->verdict == QUO_VERDICT_HOLDS;
  gboolean has_verdict = !outcome->is_skipped && !lacks_violation;
  QuoStanding standing = QUO_STANDING_HOLDS;
  QuoFinding *self;

  if (outcome->is_skipped
      || (quo_run_is_unexercised (run, nth) && !is_unchecked (run, expectation)))
    standing = QUO_STANDING_UNEXERCISED;
  else if (outcome->is_undecided)
    standing = QUO_STANDING_UNDECIDED;
  else if (!outcome->is_met || outcome->verdict == QUO_VERDICT_VIOLATED)
    standing = QUO_STANDING_VIOLATED;

  if (has_verdict && outcome->check != NULL)
    self = add_expected_model (findings, run, nth, standing);
  else if (has_verdict && expectation->kind == QUO_EXPECT_INVARIANT)
    self = add_invariant (findings, run, (guint) expectation->what, standing, outcome->finding);
  else
    self = add_plain_expectation (findings, run, nth, standing);
  self->expectation = (int) nth;
  self->is_expected = outcome->is_met && !outcome->is_skipped;
  self->is_required = !outcome->is_skipped;
}

/* Adds one finding for each expectation, and for each other invariant that applies. */
void
quo_findings_add_checks (GArray *findings, QuoRun *run)
{
  const QuoInvariantSpec *specs
    = run->sim != NULL ? quo_trace_declaration (quo_run_trace (run))->invariants : NULL;

  for (guint i = 0; i < quo_run_n_outcomes (run); i++)
    add_expectation (findings, run, i);
  for (guint i = 0; specs != NULL && specs[i].id != NULL; i++)
    if (!is_named (run, i, FALSE))
      add_implicit_invariant (findings, run, i, specs[i].id);
}

/* Adds only the violated invariants, by time, and then the violated models of the expectations. */
void
quo_findings_add_violations (GArray *findings, QuoRun *run)
{
  for (guint i = 0; i < quo_sim_n_violations (run->sim); i++)
    add_invariant (findings, run, quo_sim_violation (run->sim, i)->invariant, QUO_STANDING_VIOLATED,
                   NULL);
  for (guint i = 0; i < quo_run_n_outcomes (run); i++)
    if (quo_run_outcome (run, i)->check != NULL
        && quo_run_outcome (run, i)->verdict == QUO_VERDICT_VIOLATED)
      add_expected_model (findings, run, i, QUO_STANDING_VIOLATED);
}
