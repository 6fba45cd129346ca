/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "cli/report/result.h"

#include "answer/experiment/investigate.h"
#include "base/each.h"

/* No command has a status of its own. */
static const struct
{
  QuoExit status;
  QuoJunitResult junit;
} results[] = {
  [QUO_ANSWER_FAILED] = { QUO_EXIT_UNEXPECTED, QUO_JUNIT_FAILURE },
  [QUO_ANSWER_FOUND] = { QUO_EXIT_UNEXPECTED, QUO_JUNIT_FAILURE },
  [QUO_ANSWER_INCONCLUSIVE] = { QUO_EXIT_CUT_SHORT, QUO_JUNIT_ERROR },
  [QUO_ANSWER_REPRODUCED] = { QUO_EXIT_OK, QUO_JUNIT_PASSED },
  [QUO_ANSWER_PASSED] = { QUO_EXIT_OK, QUO_JUNIT_PASSED },
  [QUO_ANSWER_UNCHECKED] = { QUO_EXIT_OK, QUO_JUNIT_SKIPPED },
};

QuoExit
quo_cli_status (QuoAnswerResult result)
{
  return results[result].status;
}

QuoJunitResult
quo_cli_junit_result (QuoAnswerResult result)
{
  return results[result].junit;
}

/* Returns the result of several runs or models. */
QuoAnswerResult
quo_cli_sum_up (gboolean has_failure, gboolean has_open_check)
{
  return has_failure      ? QUO_ANSWER_FAILED
         : has_open_check ? QUO_ANSWER_INCONCLUSIVE
                          : QUO_ANSWER_PASSED;
}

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

QuoAnswerResult
quo_cli_result (QuoRun *run, gboolean fails_on_anomaly)
{
  const QuoAnswer *answer = quo_cli_judge (run);

  return answer->result == QUO_ANSWER_FOUND && !fails_on_anomaly
           ? quo_cli_sum_up (FALSE, answer->open_check != NULL)
           : answer->result;
}

/* Only the goals count, because they often ask for harm. */
QuoAnswerResult
quo_cli_exercise_result (QuoRun *run)
{
  gboolean is_unsolved = !quo_run_is_solved (run);

  return quo_cli_sum_up (is_unsolved && !quo_run_is_cut_short (run), is_unsolved);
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

/* A failed expectation or invariant has a case of its own. */
void
quo_cli_junit_run (QuoJunit *junit, QuoRun *run, gboolean fails_on_anomaly)
{
  const QuoAnswer *answer = quo_cli_judge (run);
  QuoJunitCase test = { .type = answer->main->kind->id, .message = answer->headline };

  test.name = "anomaly";
  test.result = answer->result == QUO_ANSWER_FOUND ? QUO_JUNIT_FAILURE : QUO_JUNIT_PASSED;
  if (fails_on_anomaly)
    quo_junit_add (junit, &test);
  test.name = "run";
  test.result = quo_cli_junit_result (quo_cli_result (run, fails_on_anomaly));
  if (test.result == QUO_JUNIT_ERROR || test.result == QUO_JUNIT_SKIPPED)
    quo_junit_add (junit, &test);
}

void
quo_cli_junit_exercise (QuoJunit *junit, QuoRun *run)
{
  const QuoJunitCase test = {
    .name = "exercise",
    .result = quo_cli_junit_result (quo_cli_exercise_result (run)),
    .type = "unsolved",
    .message = _ ("The exercise is not solved"),
    .details = quo_scenario_task (quo_run_scenario (run))->text,
  };

  quo_junit_add (junit, &test);
}
