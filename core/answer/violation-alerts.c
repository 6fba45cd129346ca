/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/violation-alerts.h"

#include "answer/answer.h"
#include "base/each.h"
#include "base/gettext.h"
#include "base/sentences.h"
#include "run/blame-timestamp.h"
#include "run/first-violation.h"
#include "run/verdicts.h"
#include "scenario/reader/reader-private.h"
#include "trace/text/describe.h"

static void
clear_alert (gpointer data)
{
  g_free (((QuoViolationAlert *) data)->text);
}

/* Takes @alert without its text. */
static void
add (GArray *alerts, QuoViolationAlert alert, const char *details)
{
  g_autofree char *at = quo_time_format_short (alert.time, 4);

  alert.text = g_strdup_printf (alert.is_exact ? _ ("%s is violated at %s: %s")
                                               : _ ("%s is violated no later than %s: %s"),
                                quo_declared_name (alert.id), at, details);
  /* Of several expectations on one model, an unexpected violation raises the alert, and then the
   * earliest. */
  for (guint i = 0; alert.is_model && i < alerts->len; i++)
    {
      QuoViolationAlert *other = &g_array_index (alerts, QuoViolationAlert, i);

      if (!other->is_model || !g_str_equal (other->id, alert.id))
        continue;

      gboolean replaces
        = alert.is_expected != other->is_expected ? other->is_expected : alert.time < other->time;

      clear_alert (replaces ? other : &alert);
      if (replaces)
        *other = alert;
      return;
    }
  g_array_append_val (alerts, alert);
}

/* Whether the scenario declares that an invariant, or a model for all keys and clients, is
 * violated, and no expectation on it has failed. */
static gboolean
expects_violation (QuoRun *run, QuoExpectKind kind, guint what)
{
  gboolean is_expected = FALSE;

  for (guint i = 0; i < quo_run_n_outcomes (run); i++)
    {
      const QuoExpectation *expectation = quo_scenario_expectation (quo_run_scenario (run), i);

      if (expectation->kind != kind || expectation->what != (int) what
          || quo_json_get (expectation->json, "key") != NULL
          || quo_json_get (expectation->json, "client") != NULL)
        continue;
      if (!quo_run_outcome (run, i)->is_met)
        return FALSE;
      is_expected |= !expectation->is_held;
    }

  return is_expected;
}

/* @expectation: (nullable): may limit @verdict to a key or a client */
static void
add_violation (GArray *alerts,
               QuoRun *run,
               const QuoVerdict *verdict,
               const QuoExpectation *expectation,
               gboolean is_expected)
{
  const QuoOperations *o = quo_history_operations (quo_run_history (run));
  const char *key = expectation != NULL ? quo_reader_text (expectation->json, "key", NULL) : NULL;
  QuoTime time = verdict->n_operations > 0 ? G_MININT64 : QUO_TIME_NEVER;

  for (guint32 i = 0; i < verdict->n_operations; i++)
    time = MAX (time, o->returned_at[verdict->operations[i]]);
  time = MIN (time, quo_run_end (run));

  g_autoptr (QuoVerdict) first
    = quo_run_first_violation (run, verdict, key, expectation != NULL ? expectation->node : -1,
                               &time);

  add (alerts,
       (QuoViolationAlert){ TRUE, quo_model_spec (verdict->model)->id, time, first != NULL, NULL,
                            is_expected },
       (first != NULL ? first : verdict)->sentence);
}

/* @by_kind: the models that were seen with each verdict */
static void
add_verdict (GArray *alerts,
             QuoRun *run,
             const QuoVerdict *verdict,
             const QuoExpectation *expectation,
             guint32 *by_kind)
{
  by_kind[verdict->kind] |= QUO_MODEL_BIT (verdict->model);
  if (verdict->kind == QUO_VERDICT_VIOLATED)
    add_violation (alerts, run, verdict, expectation,
                   expectation != NULL ? !expectation->is_held
                                       : expects_violation (run, QUO_EXPECT_MODEL, verdict->model));
}

/**
 * quo_run_violation_alerts:
 * @self: a run with a trace
 * @models: a QUO_MODEL_BIT() for each model to check besides those of the expectations
 * @ret_undecided: (out) (optional): the models that are undecided
 *
 * A violation raises an alert even if the scenario expects it.
 *
 * Returns: (transfer full) (element-type QuoViolationAlert): the invariants, then the models
 */
GArray *
quo_run_violation_alerts (QuoRun *self, guint32 models, guint32 *ret_undecided)
{
  GArray *alerts = g_array_new (FALSE, FALSE, sizeof (QuoViolationAlert));
  QuoTrace *trace = quo_run_trace (self);
  guint32 by_kind[QUO_VERDICT_UNDECIDED + 1] = { 0 };

  g_array_set_clear_func (alerts, clear_alert);
  for (guint i = 0; i < quo_sim_n_violations (quo_run_sim (self)); i++)
    {
      const QuoViolation *violation = quo_sim_violation (quo_run_sim (self), i);
      const char *id = quo_trace_declaration (trace)->invariants[violation->invariant].id;
      g_autofree char *cause
        = quo_blame_discarded_write (self, quo_trace_step (trace, violation->event));
      g_autofree char *details = quo_join_sentences (violation->text, cause);

      add (alerts,
           (QuoViolationAlert){
             FALSE, id, quo_trace_time (trace, violation->event), TRUE, NULL,
             expects_violation (self, QUO_EXPECT_INVARIANT, violation->invariant) },
           details);
    }
  for (guint i = 0; i < quo_run_n_outcomes (self); i++)
    if (quo_run_outcome (self, i)->check != NULL && !quo_run_outcome (self, i)->is_cut_short)
      add_verdict (alerts, self, quo_run_outcome (self, i)->check,
                   quo_scenario_expectation (quo_run_scenario (self), i), by_kind);
  for (QuoModel model = 0; model < QUO_N_MODELS; model++)
    if ((models & QUO_MODEL_BIT (model)) != 0)
      {
        g_autoptr (QuoVerdict) verdict = quo_run_check (self, model, NULL, -1, NULL);

        add_verdict (alerts, self, verdict, NULL, by_kind);
      }
  if (ret_undecided != NULL)
    *ret_undecided = by_kind[QUO_VERDICT_UNDECIDED] & ~by_kind[QUO_VERDICT_VIOLATED];

  return alerts;
}

/**
 * quo_run_add_answer_alerts:
 * @self: a run with a trace
 * @alerts: (element-type QuoViolationAlert): from quo_run_violation_alerts()
 *
 * Adds the violated models that the run's answer checks although no expectation requires them.
 */
void
quo_run_add_answer_alerts (QuoRun *self, GArray *alerts)
{
  quo_each (const QuoFinding, finding, quo_run_answer (self)->findings)
    if (finding->verdict != NULL && finding->standing == QUO_STANDING_VIOLATED
        && finding->expectation < 0)
      add_violation (alerts, self, finding->verdict, NULL, finding->is_expected);
}
