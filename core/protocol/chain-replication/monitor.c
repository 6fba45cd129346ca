/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "protocol/chain-replication/chain-private.h"

#include "base/gettext.h"
#include "contract/exercise.h"

#include <inttypes.h>

static void
ghost_init (QuoCluster    *cluster,
            QuoChainGhost *self)
{
  self->committed = g_array_new (FALSE, TRUE, sizeof (guint64));
  self->appended_at = g_array_new (FALSE, TRUE, sizeof (QuoTime));
  self->is_member = g_new0 (gboolean, quo_cluster_n_nodes (cluster));
  self->crashed_at = QUO_TIME_NEVER;
}

static void
acknowledged (QuoCluster     *cluster,
              QuoChainGhost  *ghost,
              const QuoChain *self,
              gint64          index)
{
  const QuoChainUpdate *update = quo_chain_update (self, index);
  guint64 *known;

  quo_cluster_exercise (cluster, INVARIANT_ACKNOWLEDGED_KEPT);
  if (index > (gint64) ghost->committed->len)
    g_array_set_size (ghost->committed, (guint) index);
  known = &g_array_index (ghost->committed, guint64, index - 1);
  if (*known == 0)
    {
      *known = update->hash;
      quo_map_set (&ghost->latest, update->key, index);
      if (index <= (gint64) ghost->appended_at->len)
        quo_cluster_sample (cluster, MEASURE_COMMIT_LATENCY,
                            (double) (quo_cluster_now (cluster)
                                      - g_array_index (ghost->appended_at, QuoTime,
                                                       index - 1)));
    }
  else if (*known != update->hash)
    quo_cluster_violate (cluster, INVARIANT_ACKNOWLEDGED_KEPT,
                         _("two different updates were acknowledged at index %" PRId64), index);
}

static void
appended (QuoCluster    *cluster,
          QuoChainGhost *ghost,
          gint64         index)
{
  if (index > (gint64) ghost->appended_at->len)
    g_array_set_size (ghost->appended_at, (guint) index);
  g_array_index (ghost->appended_at, QuoTime, index - 1)
    = quo_cluster_now (cluster);
}

/* Every server that serves has all acknowledged updates. */
static void
check_kept (QuoCluster     *cluster,
            QuoChainGhost  *ghost,
            const QuoChain *self)
{
  gint64 n = ghost->committed->len;

  /* A server in an outdated chain serves nothing. */
  if (quo_cluster_role (cluster, self->index) == ROLE_SPARE || !self->is_complete
      || n == 0 || self->epoch < ghost->top_epoch)
    return;

  if (n > quo_chain_length (self)
      || g_array_index (ghost->committed, guint64, n - 1)
         != quo_chain_update (self, n)->hash)
    quo_cluster_violate (cluster, INVARIANT_ACKNOWLEDGED_KEPT,
                         _("acknowledged update %" PRId64 " is missing from %s, a member of the "
                           "chain in epoch %" PRId64),
                         n, quo_cluster_label (cluster, self->index), self->epoch);
}

static void
follow_reconfiguration (QuoCluster     *cluster,
                        QuoChainGhost  *ghost,
                        const QuoChain *self)
{
  ghost->top_epoch = MAX (ghost->top_epoch, self->epoch);
  /* The server came back before the master missed it. */
  if (ghost->crashed == self->index && ghost->crash_epoch == ghost->top_epoch
      && quo_cluster_role (cluster, self->index) != ROLE_SPARE)
    ghost->crashed_at = QUO_TIME_NEVER;
  if (ghost->crashed_at == QUO_TIME_NEVER || ghost->top_epoch <= ghost->crash_epoch)
    return;

  for (guint i = 0; i < quo_cluster_n_nodes (cluster); i++)
    {
      const QuoChain *other = quo_cluster_state (cluster, i);

      if (other != NULL && quo_cluster_is_up (cluster, i)
          && quo_cluster_role (cluster, i) != ROLE_MASTER
          && other->epoch != ghost->top_epoch)
        return;
    }
  quo_cluster_sample (cluster, MEASURE_RECONFIGURATION_TIME,
                      (double) (quo_cluster_now (cluster) - ghost->crashed_at));
  ghost->crashed_at = QUO_TIME_NEVER;
}

/* A server's history is a prefix of its predecessor's (van Renesse and Schneider
 * 2004, section 3, update propagation invariant). */
static void
check_propagation (QuoCluster     *cluster,
                   const QuoChain *upper,
                   const QuoChain *lower)
{
  if (upper == NULL || lower == NULL || upper->epoch != lower->epoch
      || !upper->is_complete || !lower->is_complete
      || upper->successor != (int) lower->index
      || lower->predecessor != (int) upper->index)
    return;

  gint64 length = quo_chain_length (lower);
  if (length > 0)
    quo_cluster_exercise (cluster, INVARIANT_PROPAGATION);
  if (length == 0
      || (length <= quo_chain_length (upper)
          && quo_chain_update (upper, length)->hash
             == quo_chain_update (lower, length)->hash))
    return;

  quo_cluster_violate (cluster, INVARIANT_PROPAGATION,
                       _("the history of %s is not a prefix of the history of its predecessor %s"),
                       quo_cluster_label (cluster, lower->index),
                       quo_cluster_label (cluster, upper->index));
}

static void
read_began (QuoChainGhost      *ghost,
            const QuoChainFact *fact)
{
  gint64 key = quo_map_pair (fact->read.client, fact->read.serial);

  if (!quo_map_contains (&ghost->begun, key))
    quo_map_set (&ghost->begun, key, quo_map_get (&ghost->latest, fact->read.key));
}

static void
read_ended (QuoCluster         *cluster,
            QuoChainGhost      *ghost,
            const QuoChainFact *fact,
            guint               node)
{
  gint64 key = quo_map_pair (fact->read.client, fact->read.serial);
  gint64 least = quo_map_get (&ghost->begun, key);

  if (ghost->appended_at->len > 0 || fact->index > 0)
    quo_cluster_exercise (cluster, INVARIANT_READ_COMMITTED);
  if (least > 0)
    quo_cluster_exercise (cluster, INVARIANT_READ_LATEST);
  if (fact->index > (gint64) ghost->committed->len
      || (fact->index > 0
          && g_array_index (ghost->committed, guint64, fact->index - 1) == 0))
    quo_cluster_violate (cluster, INVARIANT_READ_COMMITTED,
                         _("%s served a read of %s from uncommitted update %" PRId64),
                         quo_cluster_label (cluster, node),
                         quo_cluster_text (cluster, fact->read.key), fact->index);
  if (fact->index < least)
    quo_cluster_violate (cluster, INVARIANT_READ_LATEST,
                         _("%s served a stale read of %s from update %" PRId64 "; update "
                           "%" PRId64 " was committed before the read began"),
                         quo_cluster_label (cluster, node),
                         quo_cluster_text (cluster, fact->read.key), fact->index,
                         least);
}

static void
follow (QuoCluster     *cluster,
        QuoChainGhost  *ghost,
        const QuoChain *self)
{
  gboolean has_begun = FALSE;

  quo_each_fact (QuoChainFact, fact, cluster)
    switch (fact->kind)
      {
      case FACT_ACKNOWLEDGED:
        acknowledged (cluster, ghost, self, fact->index);
        break;
      case FACT_CONFIGURED:
        check_kept (cluster, ghost, self);
        break;
      case FACT_APPENDED:
        appended (cluster, ghost, fact->index);
        break;
      case FACT_READ_BEGAN:
        has_begun = TRUE;
        read_began (ghost, fact);
        break;
      case FACT_READ_ENDED:
        if (has_begun && self->tail != (int) self->index)
          ghost->n_local_reads++;
        read_ended (cluster, ghost, fact, self->index);
        break;
      default:
        break;
      }
}

void
quo_chain_check (QuoCluster *cluster,
                 gpointer    ghost,
                 guint       node)
{
  QuoChainGhost *self = ghost;
  const QuoChain *state = quo_cluster_state (cluster, node);

  if (self->committed == NULL)
    ghost_init (cluster, self);
  if (state == NULL || state->history == NULL)
    {
      if (self->is_member[node] && self->crashed_at == QUO_TIME_NEVER)
        {
          self->crashed_at = quo_cluster_now (cluster);
          self->crashed = node;
          self->crash_epoch = self->top_epoch;
        }
      self->is_member[node] = FALSE;
      return;
    }
  if (quo_cluster_role (cluster, node) == ROLE_MASTER)
    return;

  self->is_member[node] = quo_cluster_role (cluster, node) != ROLE_SPARE;
  follow (cluster, self, state);
  follow_reconfiguration (cluster, self, state);
  if (state->predecessor != QUO_NO_NODE)
    check_propagation (cluster,
                       quo_cluster_state (cluster, (guint) state->predecessor),
                       state);
  if (state->successor != QUO_NO_NODE)
    check_propagation (cluster, state,
                       quo_cluster_state (cluster, (guint) state->successor));
}

void
quo_chain_finish (QuoCluster *cluster,
                  gpointer    ghost)
{
  QuoChainGhost *self = ghost;
  double n_messages = (double) quo_cluster_n_sent (cluster, MESSAGE_UPDATE)
                      + (double) quo_cluster_n_sent (cluster, MESSAGE_ACK);
  guint n_committed = self->committed != NULL ? self->committed->len : 0;

  quo_cluster_sample (cluster, MEASURE_VERSION_QUERIES,
                      (double) quo_cluster_n_sent (cluster,
                                                   MESSAGE_VERSION_QUERY));
  quo_cluster_sample (cluster, MEASURE_LOCAL_READS, self->n_local_reads);
  quo_cluster_sample (cluster, MEASURE_COMMITTED, n_committed);
  if (n_committed > 0)
    quo_cluster_sample (cluster, MEASURE_MESSAGES_PER_WRITE,
                        n_messages / n_committed);
}

void
quo_chain_clear_ghost (gpointer ghost)
{
  QuoChainGhost *self = ghost;

  g_clear_pointer (&self->committed, g_array_unref);
  g_clear_pointer (&self->appended_at, g_array_unref);
  quo_map_clear (&self->latest);
  quo_map_clear (&self->begun);
  g_clear_pointer (&self->is_member, g_free);
}

gsize
quo_chain_ghost_bytes (gconstpointer ghost,
                       gsize         n_nodes)
{
  const QuoChainGhost *self = ghost;

  return quo_array_bytes (self->committed) + quo_array_bytes (self->appended_at)
         + quo_map_bytes (&self->latest) + quo_map_bytes (&self->begun);
}
