/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/paxos/synod-private.h"

#include "base/gettext.h"
#include "contract/exercise.h"

void
quo_synod_check (QuoCluster *cluster,
                 gpointer    ghost,
                 guint       node)
{
  const Options *options = quo_cluster_options (cluster);
  Ghost *self = ghost;

  quo_each_fact (QuoTallyFact, fact, cluster)
    {
      self->n_ballots += fact->kind == FACT_PREPARED;
      if (fact->kind == FACT_WISHED && self->wishes.len == 0)
        self->first_wish_at = quo_cluster_now (cluster);
      if (fact->kind == FACT_WISHED)
        quo_map_set (&self->wishes, fact->value, TRUE);
      if (fact->kind == QUO_TALLY_LEARNED)
        quo_cluster_exercise (cluster, INVARIANT_VALIDITY);
      if (fact->kind == QUO_TALLY_LEARNED
          && !quo_map_contains (&self->wishes, fact->value))
        quo_cluster_violate (cluster, INVARIANT_VALIDITY,
                             _("%s learned “%s”, which was never proposed"),
                             quo_cluster_label (cluster, node),
                             quo_cluster_text (cluster, fact->value));
      if (quo_tally_add (&self->tally, cluster, node, fact, options->accept_quorum)
          != QUO_TIME_NEVER)
        quo_cluster_sample (cluster, MEASURE_TIME_TO_CHOOSE,
                            (double) (quo_cluster_now (cluster) - self->first_wish_at));
    }
}

void
quo_synod_finish (QuoCluster *cluster,
                  gpointer    ghost)
{
  quo_cluster_sample (cluster, MEASURE_BALLOTS, ((Ghost *) ghost)->n_ballots);
}

void
quo_synod_clear_ghost (gpointer ghost)
{
  Ghost *self = ghost;

  quo_tally_clear (&self->tally);
  quo_map_clear (&self->wishes);
}

gsize
quo_synod_ghost_bytes (gconstpointer ghost,
                       gsize         n_nodes)
{
  const Ghost *self = ghost;

  return quo_tally_bytes (&self->tally) + quo_map_bytes (&self->wishes);
}
