/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "experiments.h"

#include <string.h>

/* @members are the scenario's keys, without the braces and the format version. */
QuoScenario *
experiment_parse (const char *members, GError **error)
{
  g_autofree char *text = g_strconcat ("{'quorate': 1,\n", members, "}", NULL);

  g_strdelimit (text, "'", '"');
  return quo_scenario_new_from_data ("test", text, strlen (text), error);
}

/* An experiment that is invalid or refused fails the test. */
QuoExperimentPlan *
experiment_plan (const char *members)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) scenario = experiment_parse (members, &error);

  g_assert_no_error (error);

  QuoExperimentPlan *plan = quo_experiment_plan_new (scenario, &error);

  g_assert_no_error (error);
  return plan;
}

gboolean
plan_has_remark (const QuoExperimentPlan *plan, const char *part)
{
  gboolean is_found = FALSE;

  for (guint i = 0; i < plan->remarks->len; i++)
    {
      g_test_message ("%s", (const char *) plan->remarks->pdata[i]);
      is_found |= strstr (plan->remarks->pdata[i], part) != NULL;
    }
  return is_found;
}
