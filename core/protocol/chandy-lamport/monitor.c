/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The monitor never sees a marker. It knows on which side of the cut each transfer was
 * sent and received, and it adds the parts of a snapshot up. */

#include "protocol/chandy-lamport/snapshot-private.h"

#include "base/gettext.h"
#include "contract/exercise.h"

#include <inttypes.h>

typedef struct
{
  QuoTime begun_at;
  guint   n_recorded;
  guint   n_finished;
  gint64  balances;
  gint64  in_transit;
} Sum;

static gint64
transfer_key (QuoCluster *cluster,
              guint       from,
              guint       to,
              gint64      number)
{
  return quo_map_pair (from * quo_cluster_n_nodes (cluster) + to, number);
}

static void
received (QuoCluster *cluster,
          Ghost      *self,
          guint       node,
          const Fact *fact)
{
  gint64 transfer = transfer_key (cluster, fact->peer, node, fact->number);
  gint64 sent_after = quo_map_get (&self->sent_after, transfer);
  gint64 received_after = quo_map_get (&self->recorded, node);

  if (sent_after > 0)
    quo_cluster_exercise (cluster, INVARIANT_CONSISTENT_CUT);
  if (sent_after > received_after)
    quo_cluster_violate (cluster, INVARIANT_CONSISTENT_CUT,
                         _("in snapshot %" PRId64 ", %s has received a transfer that %s has not "
                           "sent"), sent_after,
                         quo_cluster_label (cluster, node),
                         quo_cluster_label (cluster, fact->peer));
  if (sent_after < quo_map_get (&self->finished, node))
    quo_cluster_violate (cluster, INVARIANT_CHANNEL_STATE,
                         _("snapshot %" PRId64 " is missing a transfer from %s to %s"),
                         sent_after + 1, quo_cluster_label (cluster, fact->peer),
                         quo_cluster_label (cluster, node));

  for (gint64 i = sent_after + 1; i <= received_after; i++)
    {
      gint64 key = quo_map_pair (i, node);

      quo_map_set (&self->crossing, key,
                   quo_map_get (&self->crossing, key) + fact->value);
    }
}

static void
finished (QuoCluster *cluster,
          Ghost      *self,
          guint       node,
          gint64      snapshot)
{
  const QuoTable *parts = quo_cluster_table (cluster, node, FIELD_PARTS);
  const Part *part = (const Part *) quo_table_get (parts, snapshot);
  gint64 crossing = quo_map_get (&self->crossing, quo_map_pair (snapshot, node));
  Sum *sum = quo_map_lookup (&self->sums, snapshot);
  gint64 total;

  g_assert (part != NULL && sum != NULL);
  quo_map_set (&self->finished, node, snapshot);
  quo_cluster_exercise (cluster, INVARIANT_CONSISTENT_CUT);
  quo_cluster_exercise (cluster, INVARIANT_CHANNEL_STATE);
  if (part->in_transit != crossing)
    quo_cluster_violate (cluster, INVARIANT_CHANNEL_STATE,
                         _("%s recorded %" PRId64 " as the amount in transit, but the actual "
                           "amount was %" PRId64),
                         quo_cluster_label (cluster, node), part->in_transit, crossing);

  sum->balances += part->balance;
  sum->in_transit += part->in_transit;
  if (++sum->n_finished != quo_cluster_n_nodes (cluster))
    return;

  total = sum->balances + sum->in_transit;
  quo_cluster_exercise (cluster, INVARIANT_CONSERVATION);
  if (total != self->total)
    quo_cluster_violate (cluster, INVARIANT_CONSERVATION,
                         _("the snapshot adds up to %" PRId64 ", but the bank's total is "
                           "%" PRId64), total, self->total);
  quo_cluster_sample (cluster, MEASURE_TOTAL, (double) total);
  quo_cluster_sample (cluster, MEASURE_IN_TRANSIT, (double) sum->in_transit);
  quo_cluster_sample (cluster, MEASURE_SNAPSHOT_TIME,
                      (double) (quo_cluster_now (cluster) - sum->begun_at));
}

void
quo_snapshot_check (QuoCluster *cluster,
                    gpointer    ghost,
                    guint       node)
{
  Ghost *self = ghost;

  quo_each_fact (Fact, fact, cluster)
    {
      Sum *sum;

      switch (fact->kind)
        {
        case FACT_OPENED:
          self->total += fact->value;
          break;
        case FACT_SENT:
          quo_map_set (&self->sent_after,
                       transfer_key (cluster, node, fact->peer, fact->number),
                       quo_map_get (&self->recorded, node));
          break;
        case FACT_RECEIVED:
          received (cluster, self, node, fact);
          break;
        case FACT_RECORDED:
          quo_map_set (&self->recorded, node, fact->value);
          sum = quo_map_ensure (&self->sums, fact->value, sizeof *sum);
          if (sum->n_recorded++ == 0)
            sum->begun_at = quo_cluster_now (cluster);
          break;
        case FACT_FINISHED:
          finished (cluster, self, node, fact->value);
          break;
        }
    }
}

void
quo_snapshot_clear_ghost (gpointer ghost)
{
  Ghost *self = ghost;

  quo_map_clear (&self->recorded);
  quo_map_clear (&self->finished);
  quo_map_clear (&self->sent_after);
  quo_map_clear (&self->crossing);
  quo_map_clear_full (&self->sums, g_free);
}

gsize
quo_snapshot_ghost_bytes (gconstpointer ghost,
                          gsize         n_nodes)
{
  const Ghost *self = ghost;

  return quo_map_bytes (&self->recorded) + quo_map_bytes (&self->finished)
         + quo_map_bytes (&self->sent_after) + quo_map_bytes (&self->crossing)
         + quo_map_blocks_bytes (&self->sums, sizeof (Sum));
}
