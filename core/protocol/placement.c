/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/placement.h"

#include "protocol/quorum-store/quorum-private.h"
#include "sim/card-spec.h"
#include "sim/machines.h"

/* Roles in which a node lacks keys by design. */
static const struct
{
  const char *protocol;
  const char *role;
} storeless[] = {
  { "best-effort", "empty" },
  { "best-effort", "fetching" },
  { "chain-replication", "spare" },
};

/**
 * quo_placement_excludes:
 *
 * Returns: whether @node never uses its store, even if the scenario gives it initial values
 */
gboolean
quo_placement_excludes (const QuoSimConfig *config, guint node)
{
  const QuoCardSpec *card = config->declaration->card;
  guint machine = quo_machine_of_node (config, node);

  return card != NULL && machine < G_N_ELEMENTS (card->lacks)
         && (card->lacks[machine] & QUO_CARD_VALUE) != 0;
}

/**
 * quo_placement_includes:
 * @role: the node's current role, or -1 if the protocol has none
 *
 * Returns: whether @node is meant to store @key, if nodes that run its state machine store any
 */
gboolean
quo_placement_includes (const QuoSimConfig *config, const char *key, guint node, gint64 role)
{
  const QuoDeclaration *declaration = config->declaration;

  if (g_str_equal (declaration->id, "quorum-store"))
    return quo_quorum_is_replica (config->options, config->n_nodes, key, node);
  for (guint i = 0; i < G_N_ELEMENTS (storeless) && role >= 0; i++)
    if (g_str_equal (declaration->id, storeless[i].protocol)
        && g_str_equal (declaration->roles[role].id, storeless[i].role))
      return FALSE;
  return TRUE;
}
