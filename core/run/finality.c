/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Decides whether the rest of a run that was cut short could have changed an outcome. */

#include "run/run-private.h"

#include "sim/sim.h"

#include <math.h>

/* How a value can change as a run continues. */
typedef enum
{
  TREND_ANY,
  TREND_RISING,
  TREND_FALLING
} Trend;

/* Ends the simulation. A protocol then samples some metrics from its last state, so those are
 * provisional if the run was cut short. */
void
quo_run_finish (QuoRun *self)
{
  const QuoMeasureSpec *measures = self->scenario->protocol->declaration.measures;
  guint n_samples[sizeof self->provisional * CHAR_BIT];
  guint n = 0;

  for (; n < G_N_ELEMENTS (n_samples) && measures != NULL && measures[n].id != NULL; n++)
    n_samples[n] = quo_samples_get_n (quo_sim_measure (self->sim, n));
  if (quo_run_is_cut_short (self))
    quo_sim_finish_early (self->sim);
  else
    quo_sim_finish (self->sim);
  for (guint i = 0; i < n; i++)
    if (quo_samples_get_n (quo_sim_measure (self->sim, i)) != n_samples[i])
      self->provisional |= G_GUINT64_CONSTANT (1) << i;
}

/* The trend of a statistic while non-negative samples are added. */
static Trend
statistic_trend (const char *statistic)
{
  static const char *const rising[] = { "count", "sum", "max", NULL };

  if (g_strv_contains (rising, statistic))
    return TREND_RISING;

  return g_str_equal (statistic, "min") ? TREND_FALLING : TREND_ANY;
}

static Trend
measure_trend (const QuoRun *self, const QuoExpectation *expectation)
{
  static const char *const open_periods[] = { "replica-lag", "divergence", NULL };
  int declared
    = quo_declaration_find_measure (&self->scenario->protocol->declaration, expectation->id);

  if (declared >= 0)
    return (gsize) declared < sizeof self->provisional * CHAR_BIT
               && (self->provisional >> declared & 1) == 0
             ? statistic_trend (expectation->statistic)
             : TREND_ANY;
  if (g_str_equal (expectation->id, "operations-unanswered"))
    return TREND_ANY;
  /* The engine's other counters have one sample, which grows. */
  for (guint i = 0; i < QUO_N_FIGURES; i++)
    if (g_str_equal (expectation->id, quo_general_measures[i].id))
      return TREND_RISING;
  if (g_strv_contains (open_periods, expectation->id))
    return g_str_equal (expectation->statistic, "max") ? TREND_RISING : TREND_ANY;

  return statistic_trend (expectation->statistic);
}

/* Whether the value has passed a bound for good, or has no bound ahead of it. Comparisons with
 * an absent bound, which is NaN, are false. */
static gboolean
is_settled (const QuoBound *bound, const QuoOutcome *outcome, Trend trend)
{
  if (trend == TREND_ANY)
    return FALSE;

  double ahead
    = trend == TREND_RISING ? fmin (bound->is, bound->at_most) : fmax (bound->is, bound->at_least);

  if (outcome->is_met)
    return isnan (ahead);

  return trend == TREND_RISING ? outcome->amount > ahead : outcome->amount < ahead;
}

/* Only the time limit stops a run after all events of its last instant. */
static gboolean
is_past (const QuoRun *self, QuoTime time)
{
  QuoTime end = quo_trace_end (quo_sim_trace (self->sim));

  return time < end || (time == end && self->status == QUO_SIM_DONE);
}

/* Whether @outcome would be the same if the run had not been cut short. */
gboolean
quo_run_is_final (const QuoRun *self, const QuoExpectation *expectation, const QuoOutcome *outcome)
{
  switch (expectation->kind)
    {
    case QUO_EXPECT_INVARIANT:
      return outcome->verdict == QUO_VERDICT_VIOLATED;
    case QUO_EXPECT_MODEL:
      /* Eventual consistency depends on which reads are the last. */
      return outcome->verdict == QUO_VERDICT_VIOLATED && expectation->what != QUO_MODEL_EVENTUAL;
    case QUO_EXPECT_FIELD:
      return is_past (self, expectation->at);
    case QUO_EXPECT_MEASURE:
      return is_settled (&expectation->bound, outcome, measure_trend (self, expectation));
    case QUO_EXPECT_COUNT:
      return is_past (self, expectation->before)
             || is_settled (&expectation->bound, outcome, TREND_RISING);
    case QUO_EXPECT_RESULT:
    default:
      return outcome->event != QUO_NO_EVENT
             && quo_trace_kind (quo_sim_trace (self->sim), outcome->event) == QUO_EVENT_RETURN;
    }
}
