/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The point of a run, in the sentence under a figure's title. */

#include "diagram/figure/figure.h"

#include "check/explanation.h"
#include "diagram/figure/sentences.h"
#include "diagram/history/workload-check.h"
#include "run/traits.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* The last sentence of a summary is too short to stand alone below this many characters. */
#define SENTENCE_MIN 56

/* A history that nobody asked about is checked only within these limits. */
#define OPERATIONS_MAX 5000
#define STEPS_MAX      200000

static const QuoVerdict *
selected_verdict (QuoRun *run, const QuoView *view)
{
  QuoVerdicts *verdicts = view->model > 0 ? quo_view_verdicts (view, run) : NULL;

  return verdicts != NULL ? quo_verdicts_get (verdicts, view->model - 1) : NULL;
}

/**
 * quo_figure_problem:
 * @view: with its problems
 *
 * A figure is about one problem. Without a selected model, a wrong answer goes before a broken
 * invariant. A warning counts only where no narration says what the run is about.
 *
 * Returns: (transfer none) (nullable): that problem
 */
const QuoProblem *
quo_figure_problem (QuoRun *run, const QuoView *view)
{
  const QuoVerdict *verdict = selected_verdict (run, view);
  const QuoProblem *best = NULL;
  guint best_rank = quo_figure_is_narrated (run) || quo_run_model (run) >= 0 ? 1 : 0;

  if (verdict != NULL)
    {
      const QuoOperations *operations = quo_history_operations (quo_run_history (run));

      return verdict->kind == QUO_VERDICT_VIOLATED && verdict->culprit < operations->n
               ? quo_problems_answer (view->problems, operations->call_event[verdict->culprit])
               : NULL;
    }
  for (guint i = 0; i < quo_problems_count (view->problems); i++)
    {
      const QuoProblem *problem = quo_problems_nth (view->problems, i);
      guint rank = problem->is_cause                 ? 0
                   : problem->is_warning             ? 1
                   : problem->invoke == QUO_NO_EVENT ? 2
                                                     : 3;

      if (rank > best_rank)
        {
          best = problem;
          best_rank = rank;
        }
    }
  return best;
}

/* Joins a heading and its reason into a sentence. */
static char *
explain (const char *title, const char *reason)
{
  g_autofree char *first = g_utf8_strup (title, g_utf8_next_char (title) - title);
  g_autofree char *heading = g_strconcat (first, g_utf8_next_char (title), NULL);

  if (reason == NULL || *reason == '\0')
    return g_strconcat (heading, ".", NULL);

  gunichar last = g_utf8_get_char (g_utf8_prev_char (reason + strlen (reason)));
  gboolean has_stop = last == '.' || last == 0x3002;

  /* Translators: a verdict and its reason, as in “Linearizability is violated: …”. */
  g_autofree char *text = g_strdup_printf (strchr (reason, ':') != NULL && has_stop
                                             ? C_ ("verdict", "%s. %s")
                                             : C_ ("verdict", "%s: %s"),
                                           heading, reason);

  return g_strconcat (text, has_stop ? "" : ".", NULL);
}

static char *
verdict_text (const QuoVerdict *verdict)
{
  const char *model = _ (quo_model_spec (verdict->model)->title);

  if (verdict->kind == QUO_VERDICT_HOLDS)
    /* Translators: %s is a consistency model. */
    return g_strdup_printf (ngettext ("%s holds for the %u operation that was checked.",
                                      "%s holds for the %u operations that were checked.",
                                      verdict->n_checked),
                            model, verdict->n_checked);

  g_autofree char *title = g_strdup_printf (
    verdict->kind == QUO_VERDICT_VIOLATED ? _ ("%s is violated") : _ ("%s is undecided"), model);

  return explain (title, verdict->sentence);
}

static char *
summary_text (QuoRun *run)
{
  const char *summary = quo_scenario_summary (quo_run_scenario (run));
  g_auto (GStrv) sentences = quo_figure_split_sentences (summary != NULL ? summary : "");
  guint n = g_strv_length (sentences);

  if (n == 0)
    return NULL;
  return g_strjoinv (" ", sentences + n - 1
                            - (n > 1 && g_utf8_strlen (sentences[n - 1], -1) < SENTENCE_MIN));
}

static char *
problem_text (QuoRun *run, const QuoView *view)
{
  const QuoProblem *problem = quo_figure_problem (run, view);

  if (problem == NULL || problem->event >= quo_run_n_events (run))
    return NULL;
  /* The verdict has the model's full name. */
  for (guint i = 0; i < quo_run_n_outcomes (run); i++)
    if (quo_run_outcome (run, i)->check != NULL && quo_run_outcome (run, i)->event == problem->event
        && quo_run_outcome (run, i)->check->kind == QUO_VERDICT_VIOLATED)
      return verdict_text (quo_run_outcome (run, i)->check);
  return explain (problem->title, problem->text);
}

/* Returns the verdict on the model that the scenario expects, or else on the strongest if it
 * holds. */
static char *
model_text (QuoRun *run)
{
  QuoHistory *history = quo_run_history (run);
  guint32 n = quo_history_operations (history)->n;
  QuoCheckOptions options;

  for (guint i = 0; i < quo_run_n_outcomes (run); i++)
    if (quo_run_outcome (run, i)->check != NULL
        && (int) quo_run_outcome (run, i)->check->model == quo_run_model (run))
      return verdict_text (quo_run_outcome (run, i)->check);
  if (n == 0 || n > OPERATIONS_MAX)
    return NULL;
  quo_run_check_options (run, &options);
  options.n_steps_max = STEPS_MAX;

  g_autoptr (QuoVerdict) verdict = quo_run_check (run,
                                                  quo_history_has_writing_transactions (history)
                                                    ? QUO_MODEL_STRICT_SERIALIZABLE
                                                    : QUO_MODEL_LINEARIZABLE,
                                                  NULL, -1, &options);

  return verdict->kind == QUO_VERDICT_HOLDS && verdict->n_checked > 0 ? verdict_text (verdict) : NULL;
}

/* A run that was cut short has not shown that its invariants hold. */
static char *
invariants_text (QuoRun *run)
{
  const QuoInvariantSpec *invariants = quo_trace_declaration (quo_run_trace (run))->invariants;

  if (quo_run_is_cut_short (run))
    return quo_run_limit_text (run);
  if (invariants == NULL || invariants[0].id == NULL || quo_sim_n_violations (quo_run_sim (run)) > 0)
    return NULL;
  return g_strdup (_ ("No invariant is found to be violated in this run."));
}

static char *
conclude_simulation (QuoRun *run, const QuoView *view)
{
  QuoWorkloadCheck *check = quo_workload_check_new (run, quo_run_history (run));
  char *text = problem_text (run, view);

  if (text == NULL && check != NULL)
    text = explain (check->title,
                    check->verdict.kind != QUO_VERDICT_HOLDS ? check->verdict.sentence : NULL);
  g_clear_pointer (&check, quo_workload_check_free);
  if (text == NULL && quo_figure_is_narrated (run))
    text = summary_text (run);
  if (text == NULL && !quo_run_is_cut_short (run))
    text = model_text (run);
  return text != NULL ? text : invariants_text (run);
}

/**
 * quo_figure_conclusion:
 *
 * The conclusion is a violation if there is one. Otherwise it is the end of the scenario's
 * summary, or the verdict.
 *
 * Returns: (transfer full) (nullable): a translated sentence
 */
char *
quo_figure_conclusion (QuoRun *run, const QuoPicture *picture)
{
  g_return_val_if_fail (run != NULL && picture != NULL, NULL);

  QuoView view = { .model = picture->model, .verdicts = picture->verdicts };
  const QuoVerdict *verdict = selected_verdict (run, &view);

  if (verdict != NULL)
    return verdict_text (verdict);
  if (quo_run_scenario (run) != NULL)
    {
      g_autoptr (QuoProblems) problems = quo_problems_new_for_model (run, NULL, -1);

      view.problems = problems;
      return conclude_simulation (run, &view);
    }
  if (quo_history_operations (quo_run_history (run))->n == 0)
    return NULL;

  QuoVerdicts *verdicts = picture->verdicts != NULL ? picture->verdicts : quo_run_verdicts (run);

  verdict = quo_verdicts_get (verdicts, quo_verdicts_model (verdicts));
  return verdict != NULL ? verdict_text (verdict) : NULL;
}
