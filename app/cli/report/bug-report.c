/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "cli/report/bug-report.h"

#include "run/algorithm/bugs.h"

void
quo_cli_print_bugs (QuoScenario *scenario)
{
  g_autofree char *notice = quo_scenario_bug_notice (scenario);

  if (notice != NULL)
    quo_cli_item ("", "%s", notice);
}

/* Commands whose standard output is a table or a scenario report on standard error. */
void
quo_cli_printerr_bugs (QuoScenario *scenario)
{
  g_autofree char *notice = quo_scenario_bug_notice (scenario);

  if (notice != NULL)
    g_printerr ("%s\n", notice);
}

void
quo_cli_json_bugs (JsonBuilder *json, QuoScenario *scenario)
{
  g_auto (GStrv) ids = quo_scenario_bug_ids (scenario);

  if (ids[0] != NULL)
    quo_cli_json_strings (json, "injected-bugs", (const char *const *) ids);
}

/* Does nothing for a text report. */
void
quo_report_add_bugs (const QuoReport *self, QuoScenario *scenario)
{
  g_auto (GStrv) ids = quo_scenario_bug_ids (scenario);
  g_autofree char *list = g_strjoinv (",", ids);

  if (self->json != NULL)
    quo_cli_json_bugs (self->json, scenario);
  if (self->junit != NULL && ids[0] != NULL)
    quo_junit_add_property (self->junit, "injected-bugs", list);
}
