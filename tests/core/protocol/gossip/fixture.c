/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "fixture.h"

#include "contract/option.h"

QuoSimConfig *
gossip_config (guint   n_nodes,
               guint64 seed)
{
  QuoSimConfig *config = sim_config ("gossip", n_nodes);

  config->seed = seed;
  config->max_events = G_MAXUINT32;

  return config;
}

void
gossip_update (QuoSimConfig *config,
               QuoTime       at,
               guint         node,
               const char   *key,
               const char   *value)
{
  QuoAction *action = sim_command (config, at, node, "update");

  action->args[0] = quo_names_intern (config->names, key);
  action->args[1] = quo_names_intern (config->names, value);
}

void
gossip_delete (QuoSimConfig *config,
               QuoTime       at,
               guint         node,
               const char   *key)
{
  QuoAction *action = sim_command (config, at, node, "delete");

  action->args[0] = quo_names_intern (config->names, key);
}

void
gossip_tell (QuoSimConfig *config,
             QuoTime       at,
             guint         node,
             guint         to)
{
  QuoAction *action = sim_command (config, at, node, "tell");

  action->args[0] = to;
}

/* What a node has for a key where the replay stands; NULL for nothing. */
const char *
gossip_value (QuoReplay  *replay,
              guint       node,
              const char *key)
{
  QuoTrace *trace = quo_replay_trace (replay);
  QuoNames *names = quo_trace_names (trace);
  int field = quo_declaration_find_field (quo_trace_declaration (trace), "data");
  const QuoTable *table = quo_replay_table (replay, node, (guint) field);
  const gint64 *row = table != NULL
                      ? quo_table_get (table, quo_names_lookup (names, key)) : NULL;

  return row == NULL || row[0] == 0 ? NULL
                                    : quo_names_get (names, (guint32) row[0]);
}
