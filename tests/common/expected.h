/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "run/run.h"

/* Whether every expectation of the run's scenario has been judged, and is met. */
static inline gboolean
run_is_as_expected (QuoRun *run)
{
  QuoScenario *scenario = quo_run_scenario (run);

  for (guint i = 0; i < quo_run_n_outcomes (run); i++)
    if (!quo_run_outcome (run, i)->is_met)
      return FALSE;
  return scenario == NULL || quo_run_n_outcomes (run) == quo_scenario_n_expectations (scenario);
}
