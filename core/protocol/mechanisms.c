/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/mechanisms.h"

#include "base/gettext.h"
#include "contract/client-fallback-rules.h"

/* Clients fall back in the same way with every protocol. */
static const QuoMechanismSpec specs[] = {
  { QUO_EXPLAINS_STALE_READ, RULE_RETURN_CACHED,
    N_ ("{node} fell back to its own cache, which held {key} = {cached}") },
  { QUO_EXPLAINS_STALE_READ, RULE_ACCEPT,
    N_ ("{node} fell back to {from}'s copy, which held {key} = {value}") },
  { 0 },
};

static const QuoMechanisms of_clients = { &quo_fallback_algorithm, specs };

/* Returns: (transfer none): a table, which may be empty */
const QuoMechanismSpec *
quo_algorithm_mechanisms (const QuoAlgorithm *algorithm)
{
  static const QuoMechanismSpec none = { 0 };
  static const QuoMechanisms *const tables[] = {
    &of_clients,
    &quo_best_effort_mechanisms,
    &quo_causal_broadcast_mechanisms,
    &quo_causal_store_mechanisms,
    &quo_gossip_mechanisms,
    &quo_primary_backup_mechanisms,
    &quo_quorum_store_mechanisms,
    &quo_raft_mechanisms,
    &quo_replicated_register_mechanisms,
    &quo_two_phase_commit_mechanisms,
  };

  for (guint i = 0; i < G_N_ELEMENTS (tables); i++)
    if (tables[i]->algorithm == algorithm)
      return tables[i]->specs;
  return &none;
}
