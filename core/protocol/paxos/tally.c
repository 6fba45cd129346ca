/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/paxos/tally.h"

#include "base/gettext.h"
#include "contract/exercise.h"

#include <inttypes.h>

typedef struct
{
  QuoTallyFact fact;
  QuoTime      made_at;
  guint64      voters;
  guint        n_voters;
} Proposal;

static gboolean
differs (const Proposal     *proposal,
         const QuoTallyFact *fact)
{
  return proposal->fact.value != fact->value || proposal->fact.request != fact->request;
}

static char *
describe (QuoCluster         *cluster,
          const QuoTallyFact *fact,
          gboolean            is_chosen)
{
  return g_strdup_printf (is_chosen ? _("ballot %" PRId64 " chose “%s”")
                                    : _("ballot %" PRId64 " proposed “%s”"),
                          fact->ballot, quo_cluster_text (cluster, fact->value));
}

static void
violate (QuoCluster         *cluster,
         guint               invariant,
         const QuoTallyFact *fact,
         const Proposal     *earlier,
         gboolean            is_earlier_chosen)
{
  g_autofree char *now = describe (cluster, fact, invariant == INVARIANT_AGREEMENT);
  g_autofree char *before = describe (cluster, &earlier->fact, is_earlier_chosen);
  /* Translators: both are clauses such as “ballot 2 chose “v1””. */
  g_autofree char *conflict = g_strdup_printf (earlier->fact.value == fact->value
                                               ? _("%s, but %s for a different request")
                                               /* Translators: both are clauses, as in “ballot 3
                                                * chose “b”, but ballot 2 chose “a””. */
                                               : _("%s, but %s"), now, before);

  if (fact->slot > 0)
    /* Translators: a position in the log, then a clause such as “ballot 3 chose “b”, but ballot 2
     * chose “a””. */
    quo_cluster_violate (cluster, invariant, _("in slot %" PRId64 ", %s"), fact->slot, conflict);
  else
    quo_cluster_violate (cluster, invariant, "%s", conflict);
}

static void
proposed (QuoTally           *self,
          QuoCluster         *cluster,
          const QuoTallyFact *fact)
{
  const Proposal *chosen = quo_map_lookup (&self->chosen, fact->slot);
  Proposal *proposal = quo_map_ensure (&self->proposals,
                                       quo_map_pair (fact->slot, fact->ballot),
                                       sizeof *proposal);

  quo_cluster_exercise (cluster, INVARIANT_SAFE_PROPOSAL);
  if (proposal->fact.kind != QUO_TALLY_PROPOSED)
    *proposal = (Proposal) { *fact, quo_cluster_now (cluster) };
  if (differs (proposal, fact))
    violate (cluster, INVARIANT_SAFE_PROPOSAL, fact, proposal, FALSE);
  if (chosen != NULL && fact->ballot > chosen->fact.ballot && differs (chosen, fact))
    violate (cluster, INVARIANT_SAFE_PROPOSAL, fact, chosen, TRUE);
}

static void
answered (QuoTally   *self,
          QuoCluster *cluster,
          guint       node,
          gint64      ballot)
{
  gint64 promised = quo_map_get (&self->promises, node);

  if (promised > 0)
    quo_cluster_exercise (cluster, INVARIANT_PROMISE_KEPT);
  if (ballot < promised)
    quo_cluster_violate (cluster, INVARIANT_PROMISE_KEPT,
                         _("%s took part in ballot %" PRId64 " after promising ballot "
                           "%" PRId64),
                         quo_cluster_label (cluster, node), ballot, promised);
  quo_map_set (&self->promises, node, MAX (promised, ballot));
}

static QuoTime
voted (QuoTally           *self,
       QuoCluster         *cluster,
       guint               node,
       const QuoTallyFact *fact,
       gint64              quorum)
{
  guint n_nodes = quo_cluster_n_nodes (cluster);
  const Proposal *chosen = quo_map_lookup (&self->chosen, fact->slot);
  Proposal *proposal = quo_map_lookup (&self->proposals,
                                       quo_map_pair (fact->slot, fact->ballot));

  g_assert (node < 64);
  g_assert (proposal != NULL);
  proposal->n_voters += (proposal->voters >> node & 1) == 0;
  proposal->voters |= G_GUINT64_CONSTANT (1) << node;
  if (proposal->n_voters < (quorum > 0 ? MIN (quorum, n_nodes) : n_nodes / 2 + 1))
    return QUO_TIME_NEVER;

  quo_cluster_exercise (cluster, INVARIANT_AGREEMENT);
  if (chosen == NULL)
    {
      quo_map_insert (&self->chosen, fact->slot, proposal);
      return quo_cluster_now (cluster) - proposal->made_at;
    }
  if (differs (chosen, &proposal->fact))
    violate (cluster, INVARIANT_AGREEMENT, &proposal->fact, chosen, TRUE);

  return QUO_TIME_NEVER;
}

/**
 * quo_tally_add:
 * @self: a tally
 * @cluster: gets the violations
 * @node: the node that told the fact
 * @fact: a vote needs only its slot and ballot; a protocol's own kinds are ignored
 * @quorum: the votes that choose a value; 0 is a majority
 *
 * Returns: the age of the proposal in ns if this fact decides its slot, otherwise
 *   %QUO_TIME_NEVER
 */
QuoTime
quo_tally_add (QuoTally           *self,
               QuoCluster         *cluster,
               guint               node,
               const QuoTallyFact *fact,
               gint64              quorum)
{
  const Proposal *chosen = quo_map_lookup (&self->chosen, fact->slot);

  switch (fact->kind)
    {
    case QUO_TALLY_PROMISED:
      answered (self, cluster, node, fact->ballot);
      break;
    case QUO_TALLY_PROPOSED:
      proposed (self, cluster, fact);
      break;
    case QUO_TALLY_VOTED:
      answered (self, cluster, node, fact->ballot);
      return voted (self, cluster, node, fact, quorum);
    case QUO_TALLY_INHERITED:
      if (chosen == NULL)
        {
          Proposal *proposal = quo_map_ensure (&self->proposals, quo_map_pair (fact->slot, 0),
                                               sizeof *proposal);

          proposal->fact = *fact;
          quo_map_insert (&self->chosen, fact->slot, proposal);
          break;
        }
      G_GNUC_FALLTHROUGH;
    case QUO_TALLY_LEARNED:
      quo_cluster_exercise (cluster, INVARIANT_LEARNED_IS_CHOSEN);
      if (chosen == NULL || differs (chosen, fact))
        quo_cluster_violate (cluster, INVARIANT_LEARNED_IS_CHOSEN,
                             _("%s learned “%s”, which is not the chosen value"),
                             quo_cluster_label (cluster, node),
                             quo_cluster_text (cluster, fact->value));
      break;
    default:
      break;
    }

  return QUO_TIME_NEVER;
}

/**
 * quo_tally_clear:
 * @self: a tally
 *
 * Frees what the tally owns.
 */
void
quo_tally_clear (QuoTally *self)
{
  quo_map_clear (&self->promises);
  quo_map_clear (&self->chosen);
  quo_map_clear_full (&self->proposals, g_free);
}

gsize
quo_tally_bytes (const QuoTally *self)
{
  return quo_map_bytes (&self->promises) + quo_map_bytes (&self->chosen)
         + quo_map_blocks_bytes (&self->proposals, sizeof (Proposal));
}
