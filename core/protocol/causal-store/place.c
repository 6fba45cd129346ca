/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Each data centre spreads all keys over its nodes (Lloyd et al. 2011, section 4.2).
 * Data centres of equal size keep a key at corresponding nodes. */

#include "protocol/causal-store/causal-private.h"

#include "base/random.h"
#include "contract/config.h"

/* A version is kept for as long as a transaction may take (section 5.1), and a tenth
 * more for clocks that do not run alike. */
QuoTime
quo_causal_life (const QuoNode *node)
{
  QuoTime time = quo_causal_options (node)->transaction_time;

  return time + time / 10;
}

/* Groups the nodes by region, or each by itself if all share one. Returns the number
 * of groups. */
static guint
learn_groups (guint   *groups,
              guint    n_nodes)
{
  guint n_groups = 0;
  gboolean is_mixed = FALSE;

  for (guint i = 0; i < n_nodes; i++)
    {
      n_groups = MAX (n_groups, groups[i] + 1);
      is_mixed |= groups[i] != groups[0];
    }
  for (guint i = 0; !is_mixed && i < n_nodes; i++)
    groups[i] = i;

  return is_mixed ? n_groups : n_nodes;
}

/* Each group that has nodes is a data centre. @groups has the region of each node, and
 * is overwritten. This takes O(nodes + regions). */
void
quo_causal_form_centres (QuoCausal *self,
                         guint     *groups)
{
  guint n = self->n_nodes;
  guint n_groups = learn_groups (groups, n);
  g_autofree guint *sizes = g_new0 (guint, n_groups);
  g_autofree guint *centres = g_new0 (guint, n_groups);
  g_autofree guint *filled = g_new0 (guint, n_groups);

  self->members = g_new0 (guint, n);
  self->centre_of = g_new0 (guint, n);
  self->starts = g_new0 (guint, n + 1);
  for (guint i = 0; i < n; i++)
    sizes[groups[i]]++;
  for (guint group = 0; group < n_groups; group++)
    {
      if (sizes[group] == 0)
        continue;
      centres[group] = self->n_centres;
      self->starts[self->n_centres + 1] = self->starts[self->n_centres] + sizes[group];
      self->n_centres++;
    }
  g_assert (self->starts[self->n_centres] == n);
  for (guint i = 0; i < n; i++)
    {
      guint centre = centres[groups[i]];

      self->centre_of[i] = centre;
      self->members[self->starts[centre] + filled[groups[i]]++] = i;
    }
}

void
quo_causal_learn_centres (QuoNode   *node,
                          QuoCausal *self)
{
  g_autofree guint *regions = g_new (guint, self->n_nodes);

  for (guint i = 0; i < self->n_nodes; i++)
    regions[i] = quo_node_region (node, i);
  quo_causal_form_centres (self, regions);
}

/* Returns the node that keeps the key in @centre. */
guint
quo_causal_place_of (const QuoCausal *self,
                     guint            centre,
                     const char      *key)
{
  guint first = self->starts[centre];
  guint n = self->starts[centre + 1] - first;

  g_assert (centre < self->n_centres && n > 0);

  return self->members[first + (n > 1 ? quo_hash_string (key) % n : 0)];
}

gboolean
quo_causal_is_replica (const QuoSimConfig *config,
                       const char         *key,
                       guint               node)
{
  const QuoNetworkConfig *network = &config->network;

  if (network->n_regions == 0)
    return TRUE;

  g_autofree guint *regions = g_memdup2 (network->region_of, config->n_nodes * sizeof (guint));
  QuoCausal layout = { .n_nodes = config->n_nodes };

  quo_causal_form_centres (&layout, regions);

  gboolean is_replica = quo_causal_place_of (&layout, layout.centre_of[node], key) == node;

  g_free (layout.members);
  g_free (layout.centre_of);
  g_free (layout.starts);
  return is_replica;
}

guint
quo_causal_place (QuoNode         *node,
                  const QuoCausal *self,
                  guint            centre,
                  gint64           key)
{
  return quo_causal_place_of (self, centre, quo_node_text (node, key));
}

/* Returns the index of the node that keeps the key in this data centre. */
guint
quo_causal_keeper (QuoNode         *node,
                   const QuoCausal *self,
                   gint64           key)
{
  return quo_causal_place (node, self, quo_causal_centre (self), key);
}

/* Returns the key's node in the next data centre where that node is not out, or
 * QUO_NO_NODE. */
int
quo_causal_elsewhere (QuoNode         *node,
                      const QuoCausal *self,
                      gint64           key)
{
  for (guint i = 1; i < self->n_centres; i++)
    {
      guint centre = (quo_causal_centre (self) + i) % self->n_centres;
      guint place = quo_causal_place (node, self, centre, key);

      if (!self->is_out[place])
        return (int) place;
    }

  return QUO_NO_NODE;
}
