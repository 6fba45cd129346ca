/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The monitor checks the invariants and takes the figures. */

#include "protocol/gossip/gossip-private.h"

#include "base/gettext.h"
#include "base/keys.h"
#include "contract/exercise.h"

/* This is a site's latest version of a key. The counter is 0 if there is none. */
typedef struct
{
  guint32 counter;
  guint32 origin     : 31;
  guint32 is_deleted : 1;
} Seen;

static Seen *
seen_of (QuoGossipGhost *self,
         guint           n_nodes,
         guint32         key,
         guint           node)
{
  Seen *column = quo_map_lookup (&self->columns, key);

  if (column == NULL)
    {
      self->n_cells += n_nodes;
      column = g_new0 (Seen, n_nodes);
      quo_map_insert (&self->columns, key, column);
    }

  return &column[node];
}

static void
watch_version (QuoCluster           *cluster,
               QuoGossipGhost       *self,
               guint                 node,
               const QuoGossipEntry *entry)
{
  gint64 version = quo_keys_hash (entry->key, entry->counter, entry->origin);
  const gint64 *known = quo_map_find (&self->versions, version);

  quo_cluster_exercise (cluster, INVARIANT_NO_INVENTION);
  if (known != NULL)
    quo_cluster_exercise (cluster, INVARIANT_ONE_VALUE);
  if (entry->origin != node)
    quo_cluster_exercise (cluster, INVARIANT_NEWER_TAKEN);
  if (known != NULL && *known != entry->value)
    quo_cluster_violate (cluster, INVARIANT_ONE_VALUE,
                         _("%s stores %s = %s as version %u from %s, but the same version "
                           "number was already used for the value %s"),
                         quo_cluster_label (cluster, node),
                         quo_cluster_text (cluster, entry->key),
                         quo_cluster_text (cluster, entry->value), entry->counter,
                         quo_cluster_label (cluster, entry->origin),
                         quo_cluster_text (cluster, *known));
  if (known != NULL)
    return;

  if (entry->origin != node)
    quo_cluster_violate (cluster, INVARIANT_NO_INVENTION,
                         _("%s stores version %u (attributed to %s) of key %s, but %s never wrote "
                           "that version"),
                         quo_cluster_label (cluster, node), entry->counter,
                         quo_cluster_label (cluster, entry->origin),
                         quo_cluster_text (cluster, entry->key),
                         quo_cluster_label (cluster, entry->origin));
  quo_map_set (&self->versions, version, entry->value);
}

static void
watch_order (QuoCluster           *cluster,
             QuoGossipGhost       *self,
             guint                 node,
             const QuoGossipEntry *entry)
{
  Seen *seen = seen_of (self, quo_cluster_n_nodes (cluster), entry->key, node);

  quo_cluster_exercise (cluster, INVARIANT_VERSIONS_RISE);
  if (entry->value == QUO_GOSSIP_NOTHING)
    quo_cluster_exercise (cluster, INVARIANT_DELETED);
  if (entry->counter < seen->counter
      || (entry->counter == seen->counter && entry->origin < seen->origin))
    quo_cluster_violate (cluster,
                         seen->is_deleted ? INVARIANT_DELETED
                                          : INVARIANT_VERSIONS_RISE,
                         seen->is_deleted
                         ? _("%s saw the deletion of key %s (version %u, written by %s) but later "
                             "resurrected version %u (written by %s)")
                         : _("%s reverted %s from version %u (written by %s) to version %u "
                             "(written by %s)"),
                         quo_cluster_label (cluster, node),
                         quo_cluster_text (cluster, entry->key), seen->counter,
                         quo_cluster_label (cluster, seen->origin), entry->counter,
                         quo_cluster_label (cluster, entry->origin));
  seen->counter = entry->counter;
  seen->origin = entry->origin & G_MAXINT32;
  seen->is_deleted = entry->value == QUO_GOSSIP_NOTHING;
}

static double
cycles_since (QuoCluster     *cluster,
              QuoGossipGhost *self)
{
  const QuoGossipOptions *options = quo_cluster_options (cluster);
  QuoTime now = quo_cluster_now (cluster);

  if (options->cycle == QUO_GOSSIP_ASYNCHRONOUS)
    return (double) (now - self->since) / (double) options->interval;

  return (double) (gint32) (quo_gossip_cycle_at (options, now)
                            - quo_gossip_cycle_at (options, self->since));
}

/* The first update of the run, or one that replaced it, has come to a node. */
static void
measure (QuoCluster           *cluster,
         QuoGossipGhost       *self,
         guint                 node,
         const QuoGossipEntry *entry)
{
  guint8 bit = (guint8) (1u << (node % 8));

  if (self->reached == NULL)
    self->reached = g_new0 (guint8, quo_cluster_n_nodes (cluster) / 8 + 1);
  if (self->key == QUO_GOSSIP_NOTHING)
    {
      self->key = entry->key;
      self->counter = entry->counter;
      self->origin = entry->origin;
      self->since = quo_cluster_now (cluster);
    }
  if (entry->key != self->key || (self->reached[node / 8] & bit) != 0
      || entry->counter < self->counter
      || (entry->counter == self->counter && entry->origin < self->origin))
    return;

  g_assert (self->n_reached < quo_cluster_n_nodes (cluster));
  self->reached[node / 8] |= bit;
  self->n_reached++;
  self->last = cycles_since (cluster, self);
  self->sum += self->last;
  if (self->n_reached == quo_cluster_n_nodes (cluster))
    quo_cluster_sample (cluster, MEASURE_CYCLES_TO_ALL, self->last);
}

static void
check_useful (QuoCluster      *cluster,
              const QuoGossip *state,
              guint            node,
              guint32          key)
{
  const QuoGossipEntry *entry = quo_gossip_find (state, key);

  quo_cluster_exercise (cluster, INVARIANT_USEFUL_RESETS);
  if (entry != NULL && entry->n_wasted > 0)
    quo_cluster_violate (cluster, INVARIANT_USEFUL_RESETS,
                         _("%s infected another site but did not reset its count of unnecessary "
                           "contacts, which is still %u"), quo_cluster_label (cluster, node),
                         entry->n_wasted);
}

/* A node that is down has forgotten everything. */
static void
forget (QuoGossipGhost *self,
        guint           node)
{
  gint64 key;

  for (guint position = 0; quo_map_next (&self->columns, &position, &key, NULL);)
    ((Seen *) quo_map_lookup (&self->columns, key))[node] = (Seen) { 0 };
}

void
quo_gossip_check (QuoCluster *cluster,
                  gpointer    ghost,
                  guint       node)
{
  QuoGossipGhost *self = ghost;

  if (quo_cluster_state (cluster, node) == NULL)
    forget (self, node);

  quo_each_fact (QuoGossipFact, fact, cluster)
    if (fact->kind == FACT_SENT)
      self->n_sent = (guint64) ((gint64) self->n_sent + fact->n_updates);
    else if (fact->kind == FACT_USEFUL)
      check_useful (cluster, quo_cluster_state (cluster, node), node, fact->entry.key);
    else if (fact->kind == FACT_LEFT_NEWER)
      quo_cluster_violate (cluster, INVARIANT_NEWER_TAKEN,
                           _("%s received a newer version but kept its older version"),
                           quo_cluster_label (cluster, node));
    else
      {
        watch_version (cluster, self, node, &fact->entry);
        watch_order (cluster, self, node, &fact->entry);
        measure (cluster, self, node, &fact->entry);
      }
}

/* A deleted key reads like a key that was never written. */
static gboolean
is_divergent (QuoCluster *cluster,
              guint32     key)
{
  guint n_nodes = quo_cluster_n_nodes (cluster);
  gboolean is_any = FALSE;
  guint32 value = QUO_GOSSIP_NOTHING;

  for (guint node = 0; node < n_nodes; node++)
    {
      const QuoGossipEntry *entry;
      guint32 here;

      if (quo_cluster_state (cluster, node) == NULL)
        continue;
      entry = quo_gossip_find (quo_cluster_state (cluster, node), key);
      here = entry != NULL ? entry->value : QUO_GOSSIP_NOTHING;
      if (is_any && here != value)
        return TRUE;
      is_any = TRUE;
      value = here;
    }

  return FALSE;
}

/* A run without an update has no figures. */
void
quo_gossip_finish (QuoCluster *cluster,
                   gpointer    ghost)
{
  QuoGossipGhost *self = ghost;
  double n = quo_cluster_n_nodes (cluster);
  guint64 n_messages = 0;
  guint n_divergent = 0;
  gint64 key;

  if (self->n_reached == 0)
    return;

  for (guint i = 0; i < N_MESSAGES; i++)
    n_messages += quo_cluster_n_sent (cluster, i);
  /* The map's order does not matter, because the keys are only counted. */
  for (guint position = 0; quo_map_next (&self->columns, &position, &key, NULL);)
    if (is_divergent (cluster, (guint32) key))
      n_divergent++;

  quo_cluster_sample (cluster, MEASURE_RESIDUE, 1 - self->n_reached / n);
  quo_cluster_sample (cluster, MEASURE_TRAFFIC,
                      (double) self->n_sent / n / self->versions.len);
  quo_cluster_sample (cluster, MEASURE_T_LAST, self->last);
  if (self->n_reached > 1)
    quo_cluster_sample (cluster, MEASURE_T_AVERAGE,
                        self->sum / (self->n_reached - 1));
  quo_cluster_sample (cluster, MEASURE_MESSAGES, (double) n_messages / n);
  quo_cluster_sample (cluster, MEASURE_DIVERGENT, n_divergent);
}

void
quo_gossip_clear_ghost (gpointer ghost)
{
  QuoGossipGhost *self = ghost;

  quo_map_clear (&self->versions);
  quo_map_clear_full (&self->columns, g_free);
  g_clear_pointer (&self->reached, g_free);
}

gsize
quo_gossip_ghost_bytes (gconstpointer ghost,
                        gsize         n_nodes)
{
  const QuoGossipGhost *self = ghost;

  return quo_map_bytes (&self->versions) + quo_map_bytes (&self->columns)
         + self->n_cells * sizeof (Seen);
}
