/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "run/scripted-delivery.h"

static gboolean
is_always (const QuoDistribution *latency, QuoTime time)
{
  return latency != NULL && quo_distribution_get_kind (latency) == QUO_DISTRIBUTION_CONSTANT
         && quo_distribution_mean (latency) == time;
}

/* Whether the run is one interleaving. Its latency is then no property of the simulated system, so
 * continuing it beyond its script shows nothing about that system. */
gboolean
quo_run_has_scripted_delivery (QuoRun *self)
{
  QuoSim *sim = quo_run_sim (self);

  if (sim == NULL || quo_run_end (self) >= QUO_SCRIPTED_LATENCY)
    return FALSE;

  const QuoNetworkConfig *network = &quo_sim_get_config (sim)->network;

  return is_always (network->base.latency, QUO_SCRIPTED_LATENCY)
         && is_always (network->client_latency, 0);
}
