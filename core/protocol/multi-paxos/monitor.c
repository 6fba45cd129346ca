/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/multi-paxos/multi-paxos-private.h"

#include "base/gettext.h"
#include "contract/exercise.h"

#include <inttypes.h>

static void
applied (QuoCluster         *cluster,
         Ghost              *self,
         const QuoTallyFact *fact)
{
  gint64 earlier = quo_map_get (&self->applied, fact->request);

  quo_cluster_exercise (cluster, INVARIANT_APPLIED_ONCE);
  if (earlier != 0 && earlier != fact->slot)
    quo_cluster_violate (cluster, INVARIANT_APPLIED_ONCE,
                         _("the request “%s” took effect in both slot %" PRId64 " and slot "
                           "%" PRId64),
                         quo_cluster_text (cluster, fact->value), earlier, fact->slot);
  quo_map_set (&self->applied, fact->request, fact->slot);
}

void
quo_multi_paxos_check (QuoCluster *cluster,
                       gpointer    ghost,
                       guint       node)
{
  const Options *options = quo_cluster_options (cluster);
  Ghost *self = ghost;

  quo_each_fact (QuoTallyFact, fact, cluster)
    {
      QuoTime age = quo_tally_add (&self->tally, cluster, node, fact,
                                   options->accept_quorum);

      if (age != QUO_TIME_NEVER)
        quo_cluster_sample (cluster, MEASURE_TIME_TO_CHOOSE, (double) age);
      if (fact->kind == FACT_APPLIED)
        applied (cluster, self, fact);
      self->n_elections += fact->kind == FACT_ELECTED;
    }
}

void
quo_multi_paxos_finish (QuoCluster *cluster,
                        gpointer    ghost)
{
  Ghost *self = ghost;

  quo_cluster_sample (cluster, MEASURE_CHOSEN, self->tally.chosen.len);
  quo_cluster_sample (cluster, MEASURE_ELECTIONS, self->n_elections);
}

gpointer
quo_multi_paxos_recovery_cache (gpointer ghost,
                                guint    node)
{
  return quo_map_ensure (&((Ghost *) ghost)->replayed, node, sizeof (Replayed));
}

static void
replayed_free (gpointer replayed)
{
  quo_multi_paxos_forget_replay (replayed);
  g_free (replayed);
}

void
quo_multi_paxos_clear_ghost (gpointer ghost)
{
  Ghost *self = ghost;

  quo_tally_clear (&self->tally);
  quo_map_clear (&self->applied);
  quo_map_clear_full (&self->replayed, replayed_free);
}

gsize
quo_multi_paxos_ghost_bytes (gconstpointer ghost,
                             gsize         n_nodes)
{
  const Ghost *self = ghost;
  gsize bytes = quo_tally_bytes (&self->tally) + quo_map_bytes (&self->applied);

  for (guint i = 0; i < n_nodes; i++)
    {
      const Replayed *replayed = quo_map_lookup (&self->replayed, i);

      bytes += replayed != NULL ? quo_row_cache_bytes (&replayed->rows) : 0;
    }

  return bytes;
}
