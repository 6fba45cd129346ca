/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "fixture.h"

#include "contract/option.h"

QuoSimConfig *
replicated_config (const char *type,
                   guint       n_nodes,
                   guint64     seed)
{
  QuoSimConfig *config = sim_config ("replicated-register", n_nodes);

  config->seed = seed;
  config->max_events = G_MAXUINT32;
  config->n_clients = n_nodes;
  config->clients = g_new0 (QuoClientConfig, n_nodes);
  for (guint i = 0; i < n_nodes; i++)
    config->clients[i] = (QuoClientConfig) {
      .home = i, .timeout = QUO_SECOND, .n_tries_max = 1, .stop = QUO_TIME_NEVER,
    };
  sim_set (config, "type", type);

  return config;
}

/* What a reader of the key gets at a node; "" for nothing. */
void
replicated_assert (QuoSim     *sim,
                   QuoTime     at,
                   guint       node,
                   const char *key,
                   const char *value)
{
  g_autoptr (QuoReplay) replay = sim_replay (sim, at);
  const char *stored = sim_stored (replay, node, key);

  g_assert_cmpstr (stored != NULL ? stored : "", ==, value);
}
