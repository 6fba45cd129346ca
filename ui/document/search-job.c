/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/search-job.h"

#include "base/gettext.h"
#include "base/sentences.h"
#include "explore/goals.h"
#include "explore/orders.h"
#include "explore/search.h"
#include "run/run.h"

typedef struct
{
  QuoScenario *scenario;
  char *only;
  guint n_steps;
  QuoJob *job; /* its stage is 1 while a counterexample is minimized */
} Search;

static void
search_free (gpointer data)
{
  Search *self = data;

  quo_scenario_unref (self->scenario);
  g_free (self->only);
  g_free (self);
}

void
quo_search_job_result_free (QuoSearchJobResult *self)
{
  g_free (self->text);
  g_free (self->notes);
  g_free (self->details);
  g_free (self->json);
  g_free (self);
}

/* The one expectation of a scenario that was found is about what breaks. */
static void
keep (QuoSearchJobResult *result, QuoScenario *found)
{
  g_autoptr (QuoRun) run = quo_run_new (found, QUO_TIME_NEVER, NULL, NULL, NULL);
  guint32 event = quo_run_n_outcomes (run) > 0 ? quo_run_outcome (run, 0)->event : QUO_NO_EVENT;

  result->json = quo_scenario_to_json (found);
  result->event = MIN (event, quo_trace_length (quo_run_trace (run)) - 1);
}

static void
add_notes (QuoSearchJobResult *result,
           const char *warning,
           const QuoTotals *totals,
           const QuoChecklist *checklist)
{
  g_autoptr (GStrvBuilder) lines = g_strv_builder_new ();
  g_auto (GStrv) notes = NULL;
  g_auto (GStrv) details = NULL;
  g_auto (QuoChecklist) named = { 0 };

  quo_checklist_add_for_display (&named, checklist);
  if (warning != NULL)
    g_strv_builder_add (lines, warning);
  quo_totals_describe (totals, lines);
  quo_checklist_summarize (&named, FALSE, lines);
  notes = g_strv_builder_end (lines);
  quo_checklist_describe (&named, lines);
  details = g_strv_builder_end (lines);
  result->notes = g_strjoinv ("\n", notes);
  result->details = g_strjoinv ("\n", details);
}

static void
report (const Search *self, QuoJob *job, guint n_steps, guint n_runs)
{
  g_autofree char *text
    = self->n_steps > 0
        ? g_strdup_printf (_ ("Step %u of %u, run %'u"), MIN (n_steps + 1, self->n_steps),
                           self->n_steps, n_runs)
        : g_strdup_printf (_ ("Run %'u of %'u"), n_runs, (guint) QUO_SEARCH_RUNS);

  quo_job_report (self->n_steps > 0 ? (double) n_steps / self->n_steps
                                    : (double) n_runs / QUO_SEARCH_RUNS,
                  text, job);
}

static void
on_runs (guint n_done, guint n_total, gpointer user_data)
{
  Search *self = user_data;

  report (self, self->job, 0, n_done);
}

static char *
describe_anomalies (const QuoSearchResult *found)
{
  const QuoAnomalousRun *first = &g_array_index (found->anomalous, QuoAnomalousRun, 0);

  return g_strdup_printf (g_dngettext (
                            GETTEXT_PACKAGE,
                            "No violation found, but there is an anomaly in %'u of the %'u "
                            "examined run. In the first: %s",
                            "No violation found, but there is an anomaly in %'u of the %'u "
                            "examined runs. In the first: %s",
                            found->n_examined),
                          found->anomalous->len, found->n_examined,
                          g_array_index (first->harm.anomalies, QuoTrialAnomaly, 0).text);
}

static char *
draw_faults (Search *self, QuoSearchJobResult *result)
{
  const QuoSearchPlan plan = { .scenario = self->scenario, .only = self->only, .seed = 1,
                               .n_runs = QUO_SEARCH_RUNS,
                               .is_shrinking = quo_job_stage (self->job),
                               .n_examined = QUO_SEARCH_EXAMINED };
  g_auto (QuoSearchResult) found = { 0 };
  g_autoptr (GError) error = NULL;
  guint n;

  quo_search (&plan, quo_job_cancel_flag (self->job), on_runs, self, &found, &error);
  add_notes (result, found.warning, &found.totals, &found.checklist);
  n = found.totals.counts[QUO_TRIAL_PASSED] + found.totals.counts[QUO_TRIAL_UNDECIDED];
  if (error != NULL)
    return g_strdup (error->message);
  if (found.n_runs > 0 && quo_totals_n_decided (&found.totals) == 0)
    return g_strdup (_ ("Inconclusive: no run finished with a verdict"));
  if (found.scenario == NULL && found.anomalous != NULL && found.anomalous->len > 0)
    return describe_anomalies (&found);
  if (found.scenario == NULL)
    return g_strdup_printf (ngettext ("No violation found in %'u run. This does not prove "
                                      "correctness.",
                                      "No violation found in %'u runs. This does not "
                                      "prove correctness.", n), n);
  keep (result, found.scenario);
  n = quo_scenario_n_faults (found.scenario);

  const char *finding = found.finding;

  if (n == 0)
    return g_strdup_printf (_ ("Violation found without any faults: %s"), finding);
  return g_strdup_printf (ngettext ("Violation found with %u fault: %s", "Violation found with %u "
                                                              "faults: %s", n), n,
                          finding);
}

static void
on_steps (guint n_steps, guint n_runs, gpointer user_data)
{
  Search *self = user_data;

  report (self, self->job, n_steps, n_runs);
}

static char *
try_orders (Search *self, QuoSearchJobResult *result)
{
  const QuoOrdersPlan plan = { .scenario = self->scenario, .only = self->only,
                               .n_steps = self->n_steps, .n_runs = QUO_ORDERS_RUNS };
  g_auto (QuoOrdersResult) tried = { 0 };
  g_autoptr (GError) error = NULL;
  gboolean is_whole
    = quo_try_orders (&plan, quo_job_cancel_flag (self->job), on_steps, self, &tried, &error);

  add_notes (result, tried.warning, &tried.totals, &tried.checklist);
  if (error != NULL)
    return g_strdup (error->message);
  if (tried.scenario != NULL)
    {
      const char *finding = tried.finding;

      keep (result, tried.scenario);
      return g_strdup_printf (ngettext ("The shortest failing interleaving has %u step: %s",
                                        "The shortest failing interleaving has %u steps: %s",
                                        tried.n_steps + 1),
                              tried.n_steps + 1, finding);
    }

  g_autofree char *held = quo_orders_result_held (&tried);

  if (held == NULL)
    return g_strdup (_ ("Inconclusive: no run finished with a verdict"));
  if (is_whole)
    return g_steal_pointer (&held);
  return quo_join_sentences (held, _ ("Longer interleavings were not fully explored."));
}

/* Searches on all cores, which may take minutes. It finds what the command line finds. */
static gpointer
search (QuoJob *job, gpointer input, GError **error)
{
  Search *self = input;
  QuoSearchJobResult *result = g_new0 (QuoSearchJobResult, 1);

  self->job = job;
  result->text = self->n_steps > 0 ? try_orders (self, result) : draw_faults (self, result);
  if (quo_job_is_cancelled (job) && result->json == NULL)
    {
      g_autofree char *partial = result->text;

      /* TRANSLATORS: %s is what a search had found until then */
      result->text = g_strdup_printf (_ ("Stopped. %s"), partial);
    }
  return result;
}

/**
 * quo_search_job_start:
 * @only: (nullable): an invariant or a model that alone is to hold
 * @model: (nullable): without @only, a model to test besides the guarantees
 * @n_steps: how far every order is followed; 0: faults are drawn instead
 * @done: gets a #QuoSearchJobResult, also after cancellation
 *
 * Returns: (transfer full): the job
 */
QuoJob *
quo_search_job_start (QuoScenario *scenario,
                      const char *only,
                      const char *model,
                      guint n_steps,
                      QuoJobDone done,
                      gpointer user_data)
{
  Search *self = g_new (Search, 1);
  g_autoptr (QuoGoals) goals = quo_goals_new_sweep (scenario, model);

  *self = (Search){ quo_goals_apply (goals, scenario), g_strdup (only), n_steps };

  QuoJob *job = quo_job_start (search, self, search_free,
                               (GDestroyNotify) quo_search_job_result_free, done, user_data);

  report (self, job, 0, 0);
  return job;
}

/**
 * quo_search_job_describe:
 * @progress: of a search
 * @ret_fraction: (out): the part that is done, 0 to 1; negative when nobody can tell
 *
 * Returns: (transfer none): what the search is doing
 */
const char *
quo_search_job_describe (const QuoProgress *progress, double *ret_fraction)
{
  *ret_fraction = progress->stage > 0 ? -1 : progress->fraction;
  if (progress->stage > 0)
    return _ ("Violation found. Minimizing the fault schedule…");
  return progress->text != NULL ? progress->text : "";
}
