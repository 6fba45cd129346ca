/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "cli/report/anomaly.h"

#include "answer/experiment/investigate.h"
#include "answer/missed-faults.h"
#include "base/each.h"

GOptionEntry
quo_cli_anomaly_option (gboolean *fails_on_anomaly)
{
  GOptionEntry entry = {
    .long_name = "fail-on-anomaly",
    .arg = G_OPTION_ARG_NONE,
    .description = N_ ("Exit with status 3 for an anomaly that no expectation covers (default)"),
  };

  entry.arg_data = fails_on_anomaly;
  return entry;
}

GOptionEntry
quo_cli_no_anomaly_option (gboolean *fails_on_anomaly)
{
  GOptionEntry entry = quo_cli_anomaly_option (fails_on_anomaly);

  entry.long_name = "no-fail-on-anomaly";
  entry.flags = G_OPTION_FLAG_REVERSE;
  entry.description = N_ ("Report anomalies, but do not let them change the exit status");
  return entry;
}

/* Returns an answer whose result is final. */
const QuoAnswer *
quo_cli_judge (QuoRun *run)
{
  return quo_run_investigate (run, QUO_DEPTH_RECOVERY, QUO_EFFORT_DEFAULT, NULL);
}

/* A violated invariant or expected model makes the result "failed", which alone does not fail the
 * monitor. Such a failure also outranks any other anomaly. */
gboolean
quo_cli_has_anomaly (const QuoAnswer *answer)
{
  if (answer->result != QUO_ANSWER_FAILED)
    return answer->result == QUO_ANSWER_FOUND;
  quo_each (const QuoFinding, finding, answer->findings)
    {
      gboolean is_check = finding->kind == &quo_kind_invariant || finding->kind == &quo_kind_model;
      gboolean is_anomaly = is_check || !finding->is_required;

      if (is_anomaly && quo_finding_is_bad (finding) && !finding->is_expected)
        return TRUE;
    }
  return FALSE;
}

/* Returns NULL unless @run is inconclusive because none of its faults happened. */
const QuoFinding *
quo_cli_find_missed_faults (QuoRun *run)
{
  /* The test of recovery can only replace this finding by an anomaly. */
  if (quo_answer_find (quo_run_answer (run), &quo_kind_no_fault) == NULL)
    return NULL;
  return quo_answer_find (quo_cli_judge (run), &quo_kind_no_fault);
}

/* Whether the input leaves open if it has an anomaly, as a trace with a missing result does. */
static gboolean
is_anomaly_undecided (QuoRun *run)
{
  const QuoAnswer *answer = quo_cli_judge (run);

  return quo_run_scenario (run) == NULL && answer->result == QUO_ANSWER_INCONCLUSIVE
         && answer->main->kind == &quo_kind_model;
}

/* Returns the exit status with the option, given the @status without it. */
QuoExit
quo_cli_fail_on_anomaly (QuoRun *run, QuoExit status)
{
  if (quo_cli_has_anomaly (quo_cli_judge (run)))
    return QUO_EXIT_UNEXPECTED;
  return status == QUO_EXIT_OK && is_anomaly_undecided (run) ? QUO_EXIT_CUT_SHORT : status;
}

/* Only the goals count, because they often ask for harm. */
QuoExit
quo_cli_judge_exercise (QuoRun *run)
{
  g_assert (quo_run_n_goals (run) > 0);
  if (quo_run_is_solved (run))
    return QUO_EXIT_OK;
  return quo_run_is_cut_short (run) ? QUO_EXIT_CUT_SHORT : QUO_EXIT_UNEXPECTED;
}

static void
add_line (QuoJunit *junit, const char *title, const char *text)
{
  g_autofree char *line = g_strdup_printf (_ ("%s: %s"), title, text);

  quo_junit_add_output (junit, line);
}

/* Adds the headline, the facts and the anomalies to the suite's output. */
void
quo_cli_junit_answer (QuoJunit *junit, QuoRun *run)
{
  const QuoAnswer *answer = quo_cli_judge (run);

  quo_junit_add_output (junit, answer->headline);
  for (guint i = 0; i < QUO_N_ASPECTS; i++)
    if (answer->facts[i].text != NULL)
      add_line (junit, answer->facts[i].title, answer->facts[i].text);
  quo_each (const QuoFinding, finding, answer->findings)
    if (quo_finding_is_bad (finding) && !finding->is_required)
      add_line (junit, finding->title, finding->sentence);
}

/* In a failed run, the case of the expectation or invariant reports the harm. */
void
quo_cli_junit_anomaly (QuoJunit *junit, QuoRun *run)
{
  const QuoAnswer *answer = quo_cli_judge (run);
  QuoJunitResult without_anomaly = is_anomaly_undecided (run) ? QUO_JUNIT_ERROR : QUO_JUNIT_PASSED;
  const QuoJunitCase test = {
    .name = "anomaly",
    .result = answer->result == QUO_ANSWER_FOUND ? QUO_JUNIT_FAILURE : without_anomaly,
    .type = answer->main->kind->id,
    .message = answer->headline,
  };

  quo_junit_add (junit, &test);
}

void
quo_cli_junit_exercise (QuoJunit *junit, QuoRun *run)
{
  static const QuoJunitResult results[] = {
    [QUO_EXIT_OK] = QUO_JUNIT_PASSED,
    [QUO_EXIT_UNEXPECTED] = QUO_JUNIT_FAILURE,
    [QUO_EXIT_CUT_SHORT] = QUO_JUNIT_ERROR,
  };
  const QuoJunitCase test = {
    .name = "exercise",
    .result = results[quo_cli_judge_exercise (run)],
    .type = "unsolved",
    .message = _ ("The exercise is not solved"),
    .details = quo_scenario_task (quo_run_scenario (run))->text,
  };

  quo_junit_add (junit, &test);
}
