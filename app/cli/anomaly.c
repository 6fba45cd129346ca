/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "anomaly.h"

#include "answer/experiment/investigate.h"
#include "base/each.h"

GOptionEntry
quo_cli_anomaly_option (gboolean *fails_on_anomaly)
{
  GOptionEntry entry = {
    .long_name = "fail-on-anomaly",
    .arg = G_OPTION_ARG_NONE,
    .description = N_ ("Exit with status 3 for an anomaly that no expectation covers"),
  };

  entry.arg_data = fails_on_anomaly;
  return entry;
}

static const QuoAnswer *
judge (QuoRun *run)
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

/* Returns the exit status with the option, given the @status without it. */
QuoExit
quo_cli_fail_on_anomaly (QuoRun *run, QuoExit status)
{
  return quo_cli_has_anomaly (judge (run)) ? QUO_EXIT_UNEXPECTED : status;
}

static void
add_line (QuoJunit *junit, const char *title, const char *text)
{
  g_autofree char *line = g_strdup_printf (_ ("%s: %s"), title, text);

  quo_junit_add_output (junit, line);
}

void
quo_cli_junit_answer (QuoJunit *junit, QuoRun *run, gboolean fails_on_anomaly)
{
  const QuoAnswer *answer = judge (run);
  const QuoJunitCase test = {
    .name = "anomaly",
    .result = answer->result == QUO_ANSWER_FOUND ? QUO_JUNIT_FAILURE : QUO_JUNIT_PASSED,
    .type = answer->main->kind->id,
    .message = answer->headline,
  };

  quo_junit_add_output (junit, answer->headline);
  for (guint i = 0; i < QUO_N_ASPECTS; i++)
    if (answer->facts[i].text != NULL)
      add_line (junit, answer->facts[i].title, answer->facts[i].text);
  quo_each (const QuoFinding, finding, answer->findings)
    if (quo_finding_is_bad (finding) && !finding->is_required)
      add_line (junit, finding->title, finding->sentence);
  if (fails_on_anomaly)
    quo_junit_add (junit, &test);
}
