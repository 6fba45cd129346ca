/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Tells a run that is driven by chance from a scripted one. */

#include "run/random-load.h"

/* Whether the simulation @run has a workload or chaos. */
gboolean
quo_run_has_random_load (QuoRun *run)
{
  const QuoSimConfig *config = quo_sim_get_config (quo_run_sim (run));

  for (guint i = 0; i < config->n_clients; i++)
    if (config->clients[i].rate > 0 || config->clients[i].think != NULL)
      return TRUE;
  return quo_scenario_has_chaos (quo_run_scenario (run));
}
