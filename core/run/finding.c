/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What first went wrong in a run. */

#include "run/run.h"

#include "base/gettext.h"
#include "run/run-private.h"

#include "trace/annotations.h"
#include "trace/text/describe.h"

/* Whether an expectation names the invariant. That expectation then decides, since it
 * may expect a violation. */
static gboolean
is_spoken_of (const QuoRun *self,
              guint         invariant)
{
  for (guint i = 0; self->scenario != NULL && i < self->scenario->expect->len; i++)
    {
      const QuoExpectation *expectation = quo_scenario_expectation (self->scenario,
                                                                    i);

      if (expectation->kind == QUO_EXPECT_INVARIANT
          && expectation->what == (int) invariant)
        return TRUE;
    }

  return FALSE;
}

static char *
violation_text (QuoRun             *self,
                const QuoViolation *violation)
{
  QuoTrace *trace = quo_run_trace (self);
  g_autofree char *time =
    quo_trace_time_text (trace, quo_trace_time (trace, violation->event), 4);

  return g_strdup_printf (
    _("%s is violated at %s: %s"),
    quo_declared_name (
      quo_trace_declaration (trace)->invariants[violation->invariant].id),
    time, violation->text);
}

/* Finds the first failure, and sets at most one of the results. A failure without an
 * event counts as last, and an undecided expectation counts only if nothing has failed. */
static void
find_first (QuoRun              *self,
            const QuoOutcome   **ret_outcome,
            const QuoViolation **ret_violation)
{
  const QuoOutcome *first = NULL;
  const QuoViolation *violation = NULL;

  for (guint i = 0; i < quo_run_n_outcomes (self); i++)
    {
      const QuoOutcome *outcome = quo_run_outcome (self, i);

      if (!outcome->is_met && !outcome->is_cut_short
          && (first == NULL || (first->is_undecided != outcome->is_undecided
                                 ? first->is_undecided : outcome->event < first->event)))
        first = outcome;
    }
  /* They stand in the order in which they happened. */
  for (guint i = 0; self->sim != NULL && i < quo_sim_n_violations (self->sim) && violation == NULL;
       i++)
    if (!is_spoken_of (self, quo_sim_violation (self->sim, i)->invariant))
      violation = quo_sim_violation (self->sim, i);

  if (violation != NULL && (first == NULL || first->is_undecided
                            || violation->event <= first->event))
    first = NULL;
  else
    violation = NULL;
  *ret_outcome = first;
  *ret_violation = violation;
}

/**
 * quo_run_finding:
 * @self: a run
 * @ret_event: (out) (optional): where to look, or %QUO_NO_EVENT
 *
 * Finds what went wrong first: an expectation that is not met, or an invariant that
 * is violated though no expectation speaks of it. Expectations that a limit left undecided
 * do not count.
 *
 * Returns: (transfer full) (nullable): one sentence, translated; %NULL when nothing
 *   went wrong
 */
char *
quo_run_finding (QuoRun  *self,
                 guint32 *ret_event)
{
  const QuoOutcome *outcome;
  const QuoViolation *violation;

  g_return_val_if_fail (self != NULL, NULL);

  find_first (self, &outcome, &violation);
  if (ret_event != NULL)
    *ret_event = violation != NULL ? violation->event
                 : outcome != NULL ? outcome->event
                                   : QUO_NO_EVENT;
  if (violation != NULL)
    return violation_text (self, violation);
  if (outcome == NULL)
    return NULL;

  return outcome->finding != NULL && *outcome->finding != '\0'
         ? g_strdup_printf ("%s: %s", outcome->caption, outcome->finding)
         : g_strdup (outcome->caption);
}
