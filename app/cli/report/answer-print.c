/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "cli/report/answer-print.h"

#include "answer/experiment/rerun.h"
#include "cli/cli.h"
#include "cli/output/shell.h"
#include "run/algorithm/bugs.h"

#include <stdio.h>

#define LABEL_WIDTH 14

static char *
pad_label (const char *label)
{
  return g_strdup_printf ("%s%*s", label, MAX (LABEL_WIDTH - (int) g_utf8_strlen (label, -1), 1),
                          "");
}

static void
print_row (const char *label, const char *text)
{
  if (text == NULL)
    return;

  g_autofree char *lead = pad_label (label);

  quo_cli_item (lead, "%s", text);
}

/* The facts appear at once, even in a pipe. */
static void
print_fact_rows (QuoRun *run, const QuoAnswer *answer)
{
  QuoScenario *scenario = quo_run_scenario (run);
  g_autofree char *bugs = scenario != NULL ? quo_scenario_bug_notice (scenario) : NULL;

  for (guint i = 0; i < QUO_N_ASPECTS; i++)
    print_row (answer->facts[i].title, answer->facts[i].text);
  if (bugs != NULL)
    quo_cli_item ("", "%s", bugs);
  fflush (stdout);
}

/* Prints the sentence and the facts that apply. */
void
quo_cli_print_facts (QuoRun *run, const QuoAnswer *answer)
{
  quo_cli_item ("", "%s", answer->headline);
  print_fact_rows (run, answer);
}

/* Likewise, but the sentence is not wrapped, so the first line of a full report is complete. */
void
quo_cli_print_full_facts (QuoRun *run, const QuoAnswer *answer)
{
  quo_cli_line ("%s", answer->headline);
  print_fact_rows (run, answer);
}

/* Prints the cause and the best remedy, or with @is_verbose all remedies. */
void
quo_cli_print_advice (const QuoAnswer *answer, gboolean is_verbose)
{
  g_autofree char *lead = pad_label (C_ ("remedy", "Try"));

  if (answer->cause != NULL)
    print_row (_ ("Cause"), answer->cause->text);
  else if (quo_finding_is_bad (answer->main))
    print_row (_ ("Cause"), answer->main->cause);
  for (guint i = 0; answer->remedies != NULL && i < answer->remedies->len; i++)
    {
      const QuoRemedy *remedy = answer->remedies->pdata[i];
      g_autofree char *words = quo_cli_shell_words (remedy->arguments);

      /* A line break would keep the options from being pasted. */
      quo_cli_line ("%s%s", lead, words);
      print_row ("", is_verbose ? remedy->text : remedy->summary);
      if (!is_verbose)
        break;
    }
}

/* Prints a hint if a run with a problem is rerun only on request. */
void
quo_cli_suggest_find_cause (QuoRun *run, const QuoAnswer *answer)
{
  if (answer->grade >= QUO_GRADE_IMPAIRED && !quo_run_can_rerun (run, QUO_EFFORT_DEFAULT)
      && quo_run_can_rerun (run, QUO_EFFORT_REQUESTED))
    quo_cli_item ("", "%s",
                  _ ("Add --find-cause to look for the cause by rerunning the scenario."));
}
