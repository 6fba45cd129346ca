/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Two sites compare a hash of all their data, then the hashes of the parts that
 * differ, and at last the versions of a few keys (Merkle 1987; DeCandia et al. 2007,
 * section 4.7).
 *
 * The tree has 16 branches and 256 leaves. A key's hash chooses its leaf. The caller
 * sends its root, and the other site answers with its branches. The caller sends the
 * leaves of the branches that differ, and gets the versions in the leaves that
 * differ. The caller then knows both sides.
 */

#include "protocol/gossip/gossip-private.h"

#include "base/random.h"

#include <string.h>

#define BRANCHES    16
#define DEPTH       2
#define N_LEAVES    QUO_GOSSIP_N_LEAVES
/* One array holds the root, then the branches, then the leaves. */
#define N_HASHES    (1 + BRANCHES + N_LEAVES)
/* Hashes travel with 48 bits, so a difference is missed once in 2^48. */
#define HASH_MASK   G_GUINT64_CONSTANT (0xffffffffffff)

G_STATIC_ASSERT (BRANCHES * BRANCHES == N_LEAVES);

static const guint level_start[DEPTH + 1] = { 0, 1, 1 + BRANCHES };

static guint64
hash_entry (const QuoGossipEntry *entry)
{
  guint64 version = (guint64) entry->counter << 32 | entry->origin;

  return quo_mix64 (quo_mix64 (entry->key) + version);
}

/* A leaf's hash is the sum over its entries, so their order does not matter. Each
 * hash above is made of those below it. */
static void
hash_all (QuoGossip *self,
          guint64    hashes[N_HASHES])
{
  memset (hashes, 0, N_HASHES * sizeof *hashes);
  quo_gossip_each (entry, self)
    hashes[level_start[DEPTH] + quo_gossip_leaf (entry->key)] += hash_entry (entry);
  for (guint level = DEPTH; level > 0; level--)
    {
      guint n = level == 1 ? BRANCHES : N_LEAVES;

      for (guint i = 0; i < n; i++)
        {
          guint64 *above = &hashes[level_start[level - 1] + i / BRANCHES];

          *above = quo_mix64 (*above ^ hashes[level_start[level] + i]);
        }
    }
}

/* Sends the root's hash. */
void
quo_gossip_tree (QuoNode   *node,
                 QuoGossip *self,
                 guint      to)
{
  guint64 hashes[N_HASHES];
  TreeItem root = { .place = 0 };

  hash_all (self, hashes);
  root.hash = (gint64) (hashes[0] & HASH_MASK);
  quo_node_send_rows (node, to, MESSAGE_TREE, &(Tree) { .level = 0 }, &root, 1);
}

/* Sends the versions in the leaves that differ. */
static void
send_leaves (QuoNode      *node,
             QuoGossip    *self,
             guint         to,
             const guint8 *differs)
{
  g_autoptr (GArray) rows = g_array_new (FALSE, TRUE, sizeof (LeavesItem));
  guint8 is_filled[N_LEAVES] = { 0 };

  quo_gossip_each (entry, self)
    {
      guint leaf = quo_gossip_leaf (entry->key);
      LeavesItem row = {
        .place = leaf, .key = entry->key, .counter = entry->counter, .origin = entry->origin
      };

      if (!differs[leaf])
        continue;
      is_filled[leaf] = TRUE;
      g_array_append_val (rows, row);
    }
  for (guint leaf = 0; leaf < N_LEAVES; leaf++)
    if (differs[leaf] && !is_filled[leaf])
      g_array_append_vals (rows, &(LeavesItem) { .place = leaf }, 1);
  if (rows->len > 0)
    quo_node_send_rows (node, to, MESSAGE_LEAVES, NULL, (LeavesItem *) rows->data,
                        rows->len);
}

/* Answers each hash that differs with the hashes below it, or with a leaf's
 * versions. */
void
quo_gossip_descend (QuoNode          *node,
                    QuoGossip        *self,
                    const QuoMessage *tree)
{
  guint level = (guint) quo_message_as (tree, Tree)->level;
  guint n_places = level == 0 ? 1 : level == 1 ? BRANCHES : N_LEAVES;
  guint8 differs[N_LEAVES] = { 0 };
  guint64 hashes[N_HASHES];
  TreeItem below[N_LEAVES];
  guint n = 0;

  g_assert (level <= DEPTH);

  hash_all (self, hashes);
  quo_each_item (TreeItem, row, tree)
    {
      guint place = (guint) row->place;

      g_assert (place < n_places);
      differs[place] = (hashes[level_start[level] + place] & HASH_MASK)
                       != (guint64) row->hash;
    }
  if (level == DEPTH)
    {
      send_leaves (node, self, tree->from, differs);
      return;
    }

  for (guint i = 0; i < n_places * BRANCHES; i++)
    if (differs[i / BRANCHES])
      below[n++] = (TreeItem) {
        .place = i, .hash = hashes[level_start[level + 1] + i] & HASH_MASK
      };
  if (n > 0)
    quo_node_send_rows (node, tree->from, MESSAGE_TREE,
                        &(Tree) { .level = level + 1 }, below, n);
}

/* Under push the caller gives what the other site lacks. Under pull the caller asks
 * for what the other site has newer. */
void
quo_gossip_leaves (QuoNode          *node,
                   QuoGossip        *self,
                   const QuoMessage *leaves)
{
  const QuoGossipOptions *options = quo_gossip_options (node);
  g_autofree DigestItem *rows = g_new (DigestItem, leaves->n_rows);
  guint8 is_covered[N_LEAVES] = { 0 };
  guint n = 0;

  quo_each_item (LeavesItem, leaf, leaves)
    {
      g_assert (leaf->place >= 0 && leaf->place < N_LEAVES);
      is_covered[leaf->place] = TRUE;
      if (leaf->key != QUO_GOSSIP_NOTHING)
        rows[n++] = (DigestItem) {
          .key = leaf->key, .counter = leaf->counter, .origin = leaf->origin
        };
    }
  if (options->mode != QUO_GOSSIP_MODE_PULL)
    quo_gossip_give (node, self, leaves->from, rows, n, is_covered);
  if (options->mode != QUO_GOSSIP_MODE_PUSH)
    quo_gossip_ask (node, self, leaves->from, rows, n);
}
