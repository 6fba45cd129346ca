/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Decides which expectations a run can be judged on, and captions their outcomes. */

#include "run/run-private.h"

#include "base/error.h"
#include "base/gettext.h"
#include "run/exercised.h"
#include "scenario/reader/reader-private.h"
#include "trace/text/describe.h"

#include <math.h>

/* Characters of a key or client name in a caption. */
#define SCOPE_LENGTH_MAX 60

static void
outcome_clear (gpointer data)
{
  QuoOutcome *outcome = data;

  g_free (outcome->text);
  g_free (outcome->caption);
  g_free (outcome->finding);
  g_free (outcome->blame);
  g_clear_pointer (&outcome->check, quo_verdict_free);
}

static char *
caption_verdict (const QuoExpectation *expectation, QuoVerdictKind verdict)
{
  static const char *const scopes[] = { "key", "client" };
  const char *name = quo_expectation_subject_name (expectation);
  GString *caption = g_string_new (NULL);

  if (verdict == QUO_VERDICT_VIOLATED)
    g_string_printf (caption, _ ("%s is violated"), name);
  else if (verdict == QUO_VERDICT_UNDECIDED)
    g_string_printf (caption, _ ("%s is undecided"), name);
  else
    g_string_printf (caption, _ ("%s was expected to fail, but did not"), name);
  for (guint i = 0; i < G_N_ELEMENTS (scopes); i++)
    {
      const char *scope = quo_reader_text (expectation->json, scopes[i], NULL);
      g_autofree char *shown = scope != NULL ? quo_shorten_text (scope, SCOPE_LENGTH_MAX) : NULL;

      if (shown != NULL)
        g_string_append_printf (caption, " (%s)", shown);
    }

  return g_string_free (caption, FALSE);
}

static char *
caption_outcome (const QuoExpectation *expectation, const QuoOutcome *outcome)
{
  if (outcome->is_skipped)
    return g_strdup_printf (_ ("skipped expectation “%s”"), outcome->text);
  if (outcome->is_met)
    return g_strdup (outcome->text);
  if (expectation->kind == QUO_EXPECT_MODEL || expectation->kind == QUO_EXPECT_INVARIANT)
    return caption_verdict (expectation, outcome->verdict);
  if (outcome->is_undecided)
    return g_strdup_printf (_ ("undecided expectation “%s”"), outcome->text);

  return g_strdup_printf (_ ("unmet expectation “%s”"), outcome->text);
}

static gboolean
is_after_end (QuoRun *self, const QuoExpectation *expectation)
{
  if (expectation->kind == QUO_EXPECT_COUNT)
    return expectation->after > quo_run_end (self);

  return expectation->kind == QUO_EXPECT_FIELD && expectation->at != QUO_TIME_NEVER
         && expectation->at > quo_run_end (self);
}

static void
mark_cut_short (QuoRun *self, QuoOutcome *outcome)
{
  g_autofree char *end = quo_time_format_short (quo_run_end (self), 4);
  g_autofree char *so_far = g_steal_pointer (&outcome->finding);

  if (so_far != NULL && *so_far != '\0' && !outcome->is_undecided)
    outcome->finding
      = g_strdup_printf (_ ("the run was cut short at %s (result so far: %s)"), end, so_far);
  else
    outcome->finding = g_strdup_printf (_ ("the run was cut short at %s"), end);
  outcome->is_met = FALSE;
  outcome->is_undecided = outcome->is_cut_short = TRUE;
  outcome->verdict = QUO_VERDICT_UNDECIDED;
  g_clear_pointer (&outcome->blame, g_free);
}

static void
judge (QuoRun *self, const QuoExpectation *expectation, gboolean applies, QuoOutcome *outcome)
{
  outcome->event = QUO_NO_EVENT;
  outcome->amount = NAN;
  outcome->verdict = QUO_VERDICT_UNDECIDED;
  if (!applies)
    {
      outcome->is_skipped = outcome->is_met = TRUE;
      outcome->finding = g_strdup (_ ("this expectation applies only to the original scenario "
                                      "and seed"));
    }
  else if (expectation->kind == QUO_EXPECT_COUNT && expectation->after > expectation->before)
    {
      outcome->is_undecided = TRUE;
      outcome->finding = g_strdup (_ ("the time range is empty: “after” is later than “before”"));
    }
  else if (is_after_end (self, expectation))
    {
      g_autofree char *end = quo_time_format_short (quo_run_end (self), 4);

      outcome->is_undecided = TRUE;
      outcome->finding = g_strdup_printf (_ ("the run ended at %s"), end);
    }
  else
    quo_run_evaluate (self, expectation, outcome);
  if (quo_run_is_cut_short (self) && !outcome->is_skipped
      && !quo_run_is_final (self, expectation, outcome))
    mark_cut_short (self, outcome);
  if (outcome->finding == NULL)
    outcome->finding = g_strdup ("");
}

/* Reports the expectations from @first to before @end that hold only vacuously. Without evidence
 * for any, they are undecided. */
static void
mark_unexercised (QuoRun *self, guint first, guint end)
{
  gboolean has_evidence = FALSE;

  for (guint i = first; i < end && !has_evidence; i++)
    has_evidence = quo_run_has_evidence (self, i);
  for (guint i = first; i < end; i++)
    {
      QuoOutcome *outcome = &g_array_index (self->outcomes, QuoOutcome, i);

      if (!outcome->is_met || !quo_run_is_unexercised (self, i))
        continue;
      g_free (outcome->caption);
      g_free (outcome->finding);
      outcome->caption = g_strdup_printf (_ ("%s was not exercised"),
                                          quo_expectation_subject_name (
                                            quo_scenario_expectation (self->scenario, i)));
      outcome->finding = g_strdup (quo_run_explain_unexercised (self, i));
      outcome->is_met = has_evidence;
      outcome->is_undecided = !has_evidence;
      outcome->verdict = has_evidence ? QUO_VERDICT_HOLDS : QUO_VERDICT_UNDECIDED;
    }
}

static void
judge_conditions (QuoRun *self)
{
  const GArray *conditions = self->scenario->conditions;

  if (conditions->len == 0)
    return;
  self->conditions = g_array_new (FALSE, TRUE, sizeof (QuoOutcome));
  g_array_set_clear_func (self->conditions, outcome_clear);
  g_array_set_size (self->conditions, conditions->len);
  for (guint i = 0; i < conditions->len; i++)
    {
      const QuoExpectation *condition = &g_array_index (conditions, QuoExpectation, i);

      judge (self, condition, !condition->is_retired,
             &g_array_index (self->conditions, QuoOutcome, i));
    }
}

/* Judges all expectations again. */
void
quo_run_judge (QuoRun *self)
{
  QUO_IN_RUN_LANGUAGE (self);

  self->has_old_outcomes = FALSE;
  g_array_set_clear_func (self->outcomes, outcome_clear);
  g_array_set_size (self->outcomes, 0);
  g_clear_pointer (&self->conditions, g_array_unref);
  /* A program that has not run has passed nothing. */
  if (self->status == QUO_SIM_PROGRAM)
    return;
  g_array_set_size (self->outcomes, self->scenario->expect->len);
  self->is_evaluating = TRUE;
  for (guint i = 0; i < self->outcomes->len; i++)
    {
      const QuoExpectation *expectation = quo_scenario_expectation (self->scenario, i);
      QuoOutcome *outcome = &g_array_index (self->outcomes, QuoOutcome, i);

      outcome->text = quo_scenario_expectation_text (self->scenario, i);
      judge (self, expectation, quo_scenario_expectation_applies (self->scenario, i), outcome);
      outcome->caption = caption_outcome (expectation, outcome);
    }
  mark_unexercised (self, 0, quo_run_n_outcomes (self));
  mark_unexercised (self, quo_run_n_outcomes (self), self->outcomes->len);
  judge_conditions (self);
  self->is_evaluating = FALSE;
  g_clear_pointer (&self->replay, quo_replay_free);
}

/**
 * quo_run_n_outcomes:
 * @self: a run
 *
 * Returns: how many expectations were judged
 */
guint
quo_run_n_outcomes (QuoRun *self)
{
  g_return_val_if_fail (self != NULL, 0);

  /* A cancelled run has no outcomes, nor has one without a scenario. */
  return self->outcomes->len > 0 ? self->outcomes->len - self->scenario->n_goals : 0;
}

/**
 * quo_run_outcome:
 * @self: a run
 * @nth: an expectation, in the scenario's order
 *
 * Returns: (transfer none): what became of it
 */
const QuoOutcome *
quo_run_outcome (QuoRun *self, guint nth)
{
  g_return_val_if_fail (self != NULL && nth < self->outcomes->len, NULL);

  return &g_array_index (self->outcomes, QuoOutcome, nth);
}

/**
 * quo_run_model:
 * @self: a run
 *
 * Of the models that the scenario expects to hold or to be violated, this is the first that is
 * violated, or else the first. By default, a picture marks no violation of an unexpected model.
 *
 * Returns: the #QuoModel that the run is about, or -1 if no model is expected
 */
int
quo_run_model (QuoRun *self)
{
  g_return_val_if_fail (self != NULL, -1);

  int first = -1;

  for (guint i = 0; self->scenario != NULL && i < quo_scenario_n_expectations (self->scenario); i++)
    {
      const QuoExpectation *expectation = quo_scenario_expectation (self->scenario, i);

      if (expectation->kind != QUO_EXPECT_MODEL)
        continue;
      if (i < quo_run_n_outcomes (self)
          && quo_run_outcome (self, i)->verdict == QUO_VERDICT_VIOLATED)
        return expectation->what;
      if (first < 0)
        first = expectation->what;
    }
  return first;
}
