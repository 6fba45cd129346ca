/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/placement.h"

#include "contract/card-spec.h"
#include "contract/machines.h"
#include "contract/meaning.h"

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
  const QuoSemantics *semantics = quo_semantics_of (config->declaration);

  return (role < 0 || role >= 32 || (semantics->storeless_roles & 1u << role) == 0)
         && (semantics->stores_key == NULL || semantics->stores_key (config, key, node));
}
