/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Decides whether read and write quorums can be required to overlap. */

#include "protocol/quorum-store/quorum-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "contract/config.h"

/* Whether a client or an action can use other quorums than those of the initial options. */
gboolean
quo_quorum_has_other_quorums (const QuoSimConfig *config)
{
  for (guint i = 0; i < config->n_clients; i++)
    if (config->clients[i].read_level != 0 || config->clients[i].write_level != 0)
      return TRUE;
  quo_each (const QuoAction, action, config->actions)
    if (!action->is_off && (action->level != 0 || action->options != NULL))
      return TRUE;

  return FALSE;
}

char *
quo_quorum_explain_no_overlap (const QuoSimConfig *config)
{
  const QuoQuorumOptions *options = config->options;
  guint n = quo_quorum_n_replicas (options, config->n_nodes);
  guint r = quo_quorum_needed (options, TRUE, options->read_level, n, n);
  guint w = quo_quorum_needed (options, FALSE, options->write_level, n, n);

  if (quo_quorum_has_other_quorums (config))
    return NULL;

  gboolean has_local_level
    = options->read_level >= LEVEL_LOCAL_QUORUM || options->write_level >= LEVEL_LOCAL_QUORUM;

  if (has_local_level && (config->network.n_regions > 1 || r + w > n))
    /* Translators: completes “an invariant is not checked while …”. */
    return g_strdup (_ ("quorums are local to a region"));

  /* Translators: completes “an invariant is not checked while …”. R and W are quorum sizes. */
  return r + w > n ? NULL : g_strdup_printf (_ ("R + W ≤ N (%u + %u ≤ %u)"), r, w, n);
}

static gboolean
has_other_region (QuoNode *node)
{
  for (guint i = 1; i < quo_node_n_nodes (node); i++)
    if (quo_node_region (node, i) != quo_node_region (node, 0))
      return TRUE;
  return FALSE;
}

/* Reports whether the quorum of @read overlaps with the write quorums of the current options. */
void
quo_quorum_report_overlap (QuoNode *node, const QuoQuorumRequest *read)
{
  const QuoQuorumOptions *options = quo_quorum_options (node);
  guint n = read->n_homes, r = read->n_needed;
  guint w = quo_quorum_needed (options, FALSE, options->write_level, n, n);

  if (read->is_sloppy)
    QUO_DID (node, RULE_SLOPPY);
  else if (options->write_level == LEVEL_LOCAL_QUORUM && has_other_region (node))
    QUO_DID (node, RULE_LOCAL);
  else
    QUO_ANSWERED (node, RULE_OVERLAP, r + w > n, r, w, n);
}
