/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/lease-lock/lease-lock-private.h"

#include "base/gettext.h"
#include "contract/exercise.h"

#include <inttypes.h>

/* Returns whether a worker's lease still runs, in true time. */
static gboolean
has_lease (QuoCluster *cluster,
           guint       node)
{
  QuoTime end = quo_cluster_field (cluster, node, FIELD_LEASE);

  return node >= NODE_FIRST_WORKER && end != QUO_TIME_NEVER
         && end > quo_cluster_now (cluster);
}

static void
follow (QuoCluster *cluster,
        Ghost      *self,
        guint       node,
        const Fact *fact)
{
  gint64 counter = quo_cluster_field (cluster, node, FIELD_COUNTER);
  QuoTime now = quo_cluster_now (cluster);

  switch (fact->kind)
    {
    case FACT_WANTED:
      quo_map_set (&self->wanted_at, node, now);
      break;
    case FACT_ENTERED:
      self->longest_wait = MAX (self->longest_wait, now - quo_map_get (&self->wanted_at, node));
      quo_cluster_sample (cluster, MEASURE_LOCK_WAIT,
                          (double) (now - quo_map_get (&self->wanted_at, node)));
      break;
    case FACT_GRANTED:
      if (self->token > 0)
        quo_cluster_exercise (cluster, INVARIANT_TOKENS_RISE);
      if (fact->token <= self->token)
        quo_cluster_violate (cluster, INVARIANT_TOKENS_RISE,
                             _("token %" PRId64 " was granted after token %" PRId64),
                             fact->token, self->token);
      self->token = fact->token;
      break;
    case FACT_EXPIRED:
      self->n_expiries++;
      break;
    case FACT_WRITTEN:
      quo_cluster_exercise (cluster, INVARIANT_NO_LOST_UPDATE);
      self->n_writes++;
      if (counter - 1 != self->counter)
        quo_cluster_violate (cluster, INVARIANT_NO_LOST_UPDATE,
                             _("the write with token %" PRId64 " overwrote an update that the "
                               "worker had not read"), fact->token);
      break;
    }
}

void
quo_lease_check (QuoCluster *cluster,
                 gpointer    ghost,
                 guint       node)
{
  Ghost *self = ghost;

  quo_each_fact (Fact, fact, cluster)
    follow (cluster, self, node, fact);
  if (node == NODE_STORAGE)
    self->counter = quo_cluster_field (cluster, node, FIELD_COUNTER);
  if (!has_lease (cluster, node))
    return;

  quo_cluster_exercise (cluster, INVARIANT_ONE_LEASE);
  if (self->holder != node && has_lease (cluster, self->holder))
    quo_cluster_violate (cluster, INVARIANT_ONE_LEASE, _("the leases of %s and %s overlap"),
                         quo_cluster_label (cluster, self->holder),
                         quo_cluster_label (cluster, node));
  self->holder = node;
}

void
quo_lease_finish (QuoCluster *cluster,
                  gpointer    ghost)
{
  Ghost *self = ghost;

  /* An unfinished wait is a lower bound, so it counts only if it exceeds the finished ones. */
  for (guint i = NODE_FIRST_WORKER; i < quo_cluster_n_nodes (cluster); i++)
    {
      QuoTime wait = quo_cluster_now (cluster) - quo_map_get (&self->wanted_at, i);

      if (quo_cluster_is_up (cluster, i) && quo_cluster_role (cluster, i) == ROLE_WAITING
          && self->longest_wait > 0 && wait > self->longest_wait)
        quo_cluster_sample (cluster, MEASURE_LOCK_WAIT, (double) wait);
    }
  quo_cluster_sample (cluster, MEASURE_UPDATES, self->n_writes);
  quo_cluster_sample (cluster, MEASURE_EXPIRIES, self->n_expiries);
  quo_cluster_sample (cluster, MEASURE_FENCED,
                      (double) quo_cluster_n_sent (cluster, MESSAGE_REFUSED));
}

void
quo_lease_clear_ghost (gpointer ghost)
{
  quo_map_clear (&((Ghost *) ghost)->wanted_at);
}

gsize
quo_lease_ghost_bytes (gconstpointer ghost,
                       gsize         n_nodes)
{
  const Ghost *self = ghost;

  return quo_map_bytes (&self->wanted_at);
}
