/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The monitor follows each replica's copies, and checks the promises about writes. */

#include "protocol/quorum-store/quorum-private.h"

#include "base/gettext.h"
#include "base/keys.h"
#include "contract/exercise.h"

#include <inttypes.h>

/* A stamp and its writer, or a dot, are the name of one write. */
typedef struct
{
  gint64 key;
  gint64 number;
  gint64 node;
  gint64 value;
  gboolean is_shown; /* on a disk, or at another node than the writer's */
} Name;

static gint64
key_of (const Name *name)
{
  return quo_keys_hash (name->key, name->number, name->node);
}

static void
seen_free (gpointer data)
{
  QuoQuorumSeen *self = data;

  /* This list owns the watches of finished reads. */
  quo_each_pointer (QuoQuorumWatch, watch, self->watches)
    if (watch->is_finished)
      g_free (watch);
  g_array_unref (self->commits);
  g_array_unref (self->begun);
  g_clear_pointer (&self->writers, g_ptr_array_unref);
  g_array_unref (self->returned);
  g_array_unref (self->kept);
  g_ptr_array_unref (self->watches);
  g_free (self);
}

static void
begin (QuoQuorumGhost *self)
{
  self->list = g_ptr_array_new_with_free_func (seen_free);
  self->given = g_ptr_array_new ();
}

static QuoQuorumSeen *
seen_of (QuoCluster     *cluster,
         QuoQuorumGhost *self,
         gint64          key)
{
  guint n_nodes = quo_cluster_n_nodes (cluster);
  QuoQuorumSeen *seen = quo_map_lookup (&self->keys, key);

  if (seen != NULL)
    return seen;

  self->n_cells += n_nodes;
  seen = g_malloc0 (sizeof (QuoQuorumSeen) + n_nodes * sizeof (QuoQuorumCopy));
  seen->key = key;
  seen->commits = g_array_new (FALSE, FALSE, sizeof (QuoQuorumCommit));
  seen->begun = g_array_new (FALSE, FALSE, sizeof (QuoQuorumCommit));
  seen->returned = g_array_new (FALSE, FALSE, sizeof (QuoQuorumReturned));
  seen->kept = g_array_new (FALSE, FALSE, sizeof (QuoQuorumKept));
  seen->watches = g_ptr_array_new ();
  for (guint i = 0; i < n_nodes; i++)
    seen->copies[i] = (QuoQuorumCopy) { QUO_QUORUM_NOTHING, QUO_QUORUM_NOTHING };
  quo_map_insert (&self->keys, key, seen);
  g_ptr_array_add (self->list, seen);

  return seen;
}

/* A name is free again if a crash took its write before anybody saw it. */
static void
forget_names (QuoQuorumGhost *self,
              guint           node)
{
  for (guint i = self->given->len; i > 0; i--)
    {
      const Name *name = g_ptr_array_index (self->given, i - 1);

      if (!name->is_shown && name->node != node)
        continue;
      if (!name->is_shown)
        g_free (quo_map_steal (&self->values, key_of (name)));
      g_ptr_array_remove_index_fast (self->given, i - 1);
    }
}

/* A crash takes back what was not on disk. */
static void
forget (QuoQuorumGhost *self,
        guint           node,
        gboolean        has_disk)
{
  quo_each_pointer (QuoQuorumSeen, seen, self->list)
    {
      QuoQuorumCopy *copy = &seen->copies[node];

      if (has_disk)
        copy->now = copy->durable;
      else
        *copy = (QuoQuorumCopy) { QUO_QUORUM_NOTHING, QUO_QUORUM_NOTHING };
      for (guint k = seen->kept->len; k > 0 && !has_disk; k--)
        if (g_array_index (seen->kept, QuoQuorumKept, k - 1).holder == node)
          g_array_remove_index (seen->kept, k - 1);
    }
  forget_names (self, node);
}

static void
check_name (QuoCluster     *cluster,
            QuoQuorumGhost *self,
            guint           node,
            const Name     *name)
{
  Name *known = quo_map_lookup (&self->values, key_of (name));

  quo_cluster_exercise (cluster, INVARIANT_ONE_VALUE);
  if (known == NULL)
    {
      known = g_memdup2 (name, sizeof *name);
      quo_map_insert (&self->values, key_of (name), known);
      if (!known->is_shown)
        g_ptr_array_add (self->given, known);
      return;
    }
  if (known->value != name->value)
    quo_cluster_violate (cluster, INVARIANT_ONE_VALUE,
                         _("%s stores a value for key %s as version %" PRId64 " (written by %s), "
                           "but that version already has a different value"),
                         quo_cluster_label (cluster, node),
                         quo_cluster_text (cluster, name->key), name->number,
                         quo_cluster_label (cluster, (guint) name->node));
  known->is_shown |= name->is_shown;
}

static void
check_names (QuoCluster          *cluster,
             QuoQuorumGhost      *self,
             guint                node,
             const QuoQuorumFact *fact)
{
  QuoQuorumWorld world = { NULL, cluster };
  gboolean is_durable = fact->kind == FACT_DURABLE;

  if (!quo_quorum_is_siblings (&world))
    {
      Name name = {
        fact->key, fact->record.stamp, fact->record.node, fact->record.value, TRUE
      };

      if (name.node != QUO_NO_NODE)
        check_name (cluster, self, node, &name);
      return;
    }

  g_autoptr (QuoVersions) versions = quo_quorum_decode (&world, &fact->record);
  for (guint i = 0; i < quo_versions_get_n (versions); i++)
    {
      const QuoVersion *version = quo_versions_get (versions, i);
      Name name = {
        fact->key, version->dot.n, version->dot.node_index, version->value,
        is_durable || version->dot.node_index != node
      };

      check_name (cluster, self, node, &name);
    }
}

static gboolean
has_dot (const QuoVersions *versions,
         QuoDot             dot)
{
  for (guint i = 0; i < quo_versions_get_n (versions); i++)
    if (quo_versions_get (versions, i)->dot.node_index == dot.node_index
        && quo_versions_get (versions, i)->dot.n == dot.n)
      return TRUE;

  return FALSE;
}

/* Returns whether @after has a value that @before had replaced. */
static gboolean
brings_back (QuoCluster            *cluster,
             const QuoQuorumRecord *before,
             const QuoQuorumRecord *after)
{
  QuoQuorumWorld world = { NULL, cluster };

  if (!quo_quorum_is_siblings (&world))
    return quo_quorum_compare (after, before) < 0;

  g_autoptr (QuoVersions) old = quo_quorum_decode (&world, before);
  g_autoptr (QuoVersions) new = quo_quorum_decode (&world, after);
  for (guint i = 0; i < quo_versions_get_n (new); i++)
    {
      QuoDot dot = quo_versions_get (new, i)->dot;

      if (!has_dot (old, dot)
          && quo_vector_clock_covers (quo_versions_get_context (old), dot.node_index,
                                      dot.n))
        return TRUE;
    }

  return FALSE;
}

static void
check_copy (QuoCluster          *cluster,
            QuoQuorumSeen       *seen,
            guint                node,
            const QuoQuorumFact *fact)
{
  QuoQuorumCopy *copy = &seen->copies[node];
  gboolean was_deleted = quo_quorum_is_tombstone (&copy->now);

  quo_cluster_exercise (cluster, INVARIANT_VERSIONS_RISE);
  if (quo_quorum_is_tombstone (&fact->record))
    quo_cluster_exercise (cluster, INVARIANT_DELETED);
  if (brings_back (cluster, &copy->now, &fact->record))
    quo_cluster_violate (cluster,
                         was_deleted ? INVARIANT_DELETED : INVARIANT_VERSIONS_RISE,
                         was_deleted
                         /* Translators: a replica, a key and a value. */
                         ? _("%s saw the deletion of %s but resurrected the value “%s”")
                         /* Translators: a replica, a key and a value. */
                         : _("%s reverted %s to the older value “%s”"),
                         quo_cluster_label (cluster, node),
                         quo_cluster_text (cluster, seen->key),
                         quo_cluster_text (cluster, fact->record.value));
  copy->now = fact->record;
}

/* Returns whether the record is on the disk of @home, or of a stand-in that counts. */
static gboolean
is_kept (const QuoQuorumWorld  *world,
         const QuoQuorumSeen   *seen,
         guint                  home,
         const QuoQuorumRecord *record)
{
  const QuoQuorumOptions *options = quo_cluster_options (world->cluster);

  if (quo_quorum_covers (world, &seen->copies[home].durable, record))
    return TRUE;

  if (options->is_sloppy)
    quo_each (const QuoQuorumKept, kept, seen->kept)
      if (kept->stands_for == home
          && quo_quorum_covers (world, &kept->record, record))
        return TRUE;

  return FALSE;
}

static void
check_write (QuoCluster          *cluster,
             QuoQuorumSeen       *seen,
             guint                node,
             const QuoQuorumFact *fact)
{
  QuoQuorumWorld world = { NULL, cluster };
  g_autofree guint *nodes = NULL;
  guint n = quo_quorum_preference (&world, fact->key, &nodes);
  guint n_kept = 0;

  /* A script may have made replicas into proxies since the write began. */
  for (guint i = 0; i < MIN (n, fact->n_homes); i++)
    n_kept += is_kept (&world, seen, nodes[i], &fact->record);
  quo_cluster_exercise (cluster, INVARIANT_WRITE_QUORUM);
  if (n_kept < fact->n_needed)
    quo_cluster_violate (cluster, INVARIANT_WRITE_QUORUM,
                         g_dngettext (
                           GETTEXT_PACKAGE,
                           "%s acknowledged the write %s = %s when only %u of %u replica had "
                           "persisted it; the write quorum is %u",
                           "%s acknowledged the write %s = %s when only %u of %u replicas had "
                           "persisted it; the write quorum is %u",
                           fact->n_homes),
                         quo_cluster_label (cluster, node),
                         quo_cluster_text (cluster, fact->key),
                         quo_cluster_text (cluster, fact->record.value), n_kept,
                         fact->n_homes, fact->n_needed);
}

static void
keep (const QuoQuorumWorld *world,
      QuoQuorumSeen        *seen,
      guint                 node,
      const QuoQuorumFact  *fact)
{
  QuoQuorumKept kept = { node, fact->peer, fact->record };

  quo_each (QuoQuorumKept, old, seen->kept)
    {
      if (old->holder != node || old->stands_for != kept.stands_for)
        continue;
      if (!quo_quorum_covers (world, &old->record, &kept.record))
        *old = kept;
      return;
    }
  g_array_append_val (seen->kept, kept);
}

static void
check_put (QuoCluster          *cluster,
           guint                node,
           const QuoQuorumFact *fact)
{
  QuoQuorumWorld world = { NULL, cluster };
  g_autoptr (QuoVersions) before = quo_quorum_decode (&world, &fact->before);
  g_autoptr (QuoVersions) after = quo_quorum_decode (&world, &fact->record);
  g_auto (QuoVectorClock) context = QUO_VECTOR_CLOCK_INIT;

  /* A deletion without a context removes all siblings. */
  if (fact->is_deletion && fact->context == 0)
    return;

  quo_quorum_parse_context (&world, fact->context, &context);
  if (quo_versions_get_n (before) > 0)
    quo_cluster_exercise (cluster, INVARIANT_SIBLINGS_KEPT);
  for (guint i = 0; i < quo_versions_get_n (before); i++)
    {
      QuoDot dot = quo_versions_get (before, i)->dot;

      if (!has_dot (after, dot)
          && !quo_vector_clock_covers (&context, dot.node_index, dot.n))
        quo_cluster_violate (cluster, INVARIANT_SIBLINGS_KEPT,
                             _("at %s, a write to key %s replaced version %" PRId64 " (written by "
                               "%s), although the client had not read that version"),
                             quo_cluster_label (cluster, node),
                             quo_cluster_text (cluster, fact->key), dot.n,
                             quo_cluster_label (cluster, dot.node_index));
    }
}

/* A client's later write has the later stamp, whoever carries it out and when.
 * Otherwise the earlier one could overwrite it. */
static void
check_stamp (QuoCluster          *cluster,
             QuoQuorumGhost      *self,
             guint                node,
             const QuoQuorumFact *fact)
{
  QuoQuorumWorld world = { NULL, cluster };
  gint64 client = fact->client;
  QuoQuorumStamp now = { fact->serial, fact->record.stamp };
  QuoQuorumStamp *last;

  if (quo_quorum_is_siblings (&world))
    return;

  check_names (cluster, self, node, fact);
  last = quo_map_lookup (&self->clients, client);
  if (last == NULL)
    {
      quo_map_insert (&self->clients, client, g_memdup2 (&now, sizeof now));
      return;
    }
  quo_cluster_exercise (cluster, INVARIANT_STAMPS_RISE);
  if (now.serial < last->serial ? now.stamp >= last->stamp
      : now.serial > last->serial ? now.stamp <= last->stamp
                                  : now.stamp != last->stamp)
    quo_cluster_violate (cluster, INVARIANT_STAMPS_RISE,
                         _("%s assigned an out-of-order timestamp to operation %" PRId64 " of %s, "
                           "compared with the timestamp already assigned to operation %" PRId64),
                         quo_cluster_label (cluster, node), now.serial,
                         quo_cluster_label (cluster, fact->client), last->serial);
  if (now.serial > last->serial)
    *last = now;
}

static void
look_at (QuoCluster          *cluster,
         QuoQuorumGhost      *self,
         guint                node,
         const QuoQuorumFact *fact)
{
  QuoQuorumWorld world = { NULL, cluster };
  QuoQuorumSeen *seen;

  if (fact->kind == FACT_RESTARTED)
    {
      forget (self, node, FALSE);
      return;
    }
  seen = seen_of (cluster, self, fact->key);

  switch (fact->kind)
    {
    case FACT_STORED:
      check_names (cluster, self, node, fact);
      check_copy (cluster, seen, node, fact);
      quo_quorum_watch_copy (cluster, seen, node);
      break;
    case FACT_DURABLE:
      /* A write that began later may have ended before. */
      if (!quo_quorum_covers (&world, &seen->copies[node].durable, &fact->record))
        seen->copies[node].durable = fact->record;
      check_names (cluster, self, node, fact);
      break;
    case FACT_DURABLE_HINT:
      keep (&world, seen, node, fact);
      break;
    case FACT_PUT:
      check_put (cluster, node, fact);
      break;
    case FACT_WROTE:
      check_write (cluster, seen, node, fact);
      quo_quorum_watch (cluster, self, seen, node, fact);
      break;
    case FACT_BEGAN_WRITE:
      check_stamp (cluster, self, node, fact);
      quo_quorum_watch (cluster, self, seen, node, fact);
      break;
    default:
      quo_quorum_watch (cluster, self, seen, node, fact);
      break;
    }
}

void
quo_quorum_check (QuoCluster *cluster,
                  gpointer    ghost,
                  guint       node)
{
  QuoQuorumGhost *self = ghost;

  if (self->list == NULL)
    begin (self);
  if (quo_cluster_state (cluster, node) == NULL)
    forget (self, node, TRUE);

  quo_each_fact (QuoQuorumFact, fact, cluster)
    look_at (cluster, self, node, fact);
}

void
quo_quorum_clear_ghost (gpointer ghost)
{
  QuoQuorumGhost *self = ghost;

  quo_map_clear (&self->keys);
  g_clear_pointer (&self->list, g_ptr_array_unref);
  quo_map_clear_full (&self->watches, g_free);
  g_clear_pointer (&self->given, g_ptr_array_unref);
  quo_map_clear_full (&self->values, g_free);
  quo_map_clear_full (&self->clients, g_free);
}

gsize
quo_quorum_ghost_bytes (gconstpointer ghost,
                        gsize         n_nodes)
{
  const QuoQuorumGhost *self = ghost;

  return self->n_bytes + self->n_cells * sizeof (QuoQuorumCopy)
         + quo_map_blocks_bytes (&self->keys, sizeof (QuoQuorumSeen) + 5 * QUO_CONTAINER_BYTES)
         + quo_map_blocks_bytes (&self->watches, sizeof (QuoQuorumWatch))
         + quo_map_blocks_bytes (&self->values, sizeof (Name))
         + quo_pointers_bytes (self->given, 0);
}
