/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/views/states/splits.h"

#include "base/each.h"
#include "trace/fault-spans.h"
#include "trace/links.h"

#include <string.h>

/* More changes of the links are not drawn. */
#define CHANGES_MAX 200

/* Divides the nodes by all faults that hold just after @time. */
static QuoClusterSplit
divide (QuoTraceIndex *index, guint n_nodes, QuoTime time)
{
  QuoClusterSplit split = { time, QUO_TIME_NEVER };
  guint n = 0;
  const QuoFaultSpan *const *faults = quo_trace_faults (index, &n);

  for (guint i = 0; i < n && faults[i]->from <= time; i++)
    if ((faults[i]->kind & QUO_FAULTS_SPLITTING) != 0 && faults[i]->to > time)
      quo_links_refine (split.sides, faults[i]->sides, n_nodes);
  return split;
}

static gboolean
has_same_sides (const QuoClusterSplit *one, const QuoClusterSplit *other)
{
  return memcmp (one->sides, other->sides, sizeof one->sides) == 0;
}

static void
list_splits (QuoClusterSplits *self, QuoTraceIndex *index)
{
  static const QuoClusterSplit whole = { 0 };
  QuoClusterSplit open = whole;
  guint n = 0;
  const guint32 *changes = quo_trace_index_marks (index, QUO_EVENT_LINKS, &n);

  for (guint i = 0; i < n && n <= CHANGES_MAX; i++)
    {
      QuoClusterSplit next
        = divide (index, self->n_nodes, quo_trace_time (quo_trace_index_trace (index), changes[i]));

      if (has_same_sides (&next, &open))
        continue;
      if (!has_same_sides (&open, &whole))
        g_array_index (self->splits, QuoClusterSplit, self->splits->len - 1).to = next.from;
      if (!has_same_sides (&next, &whole))
        g_array_append_val (self->splits, next);
      open = next;
    }
}

/* Returns a bit for each row whose node is apart from that of the next row. */
guint32
quo_cluster_splits_walls (const QuoClusterSplits *self, const QuoClusterSplit *split)
{
  guint32 walls = 0;

  for (guint row = 0; row + 1 < self->n_nodes; row++)
    if (split->sides[row] != split->sides[row + 1])
      walls |= 1U << row;
  return walls;
}

/* Replaces the contents of @self, which may be all zeros. */
void
quo_cluster_splits_find (QuoClusterSplits *self, QuoTraceIndex *index)
{
  guint n_nodes = quo_trace_n_nodes (quo_trace_index_trace (index));

  quo_cluster_splits_clear (self);
  *self = (QuoClusterSplits){ g_array_new (FALSE, FALSE, sizeof (QuoClusterSplit)) };
  if (n_nodes > QUO_SPLITS_NODES_MAX)
    return;
  self->n_nodes = n_nodes;
  list_splits (self, index);
  quo_each (const QuoClusterSplit, split, self->splits)
    {
      guint32 walls = quo_cluster_splits_walls (self, split);

      self->walled |= walls;
      self->labelled |= 1U << g_bit_nth_lsf (walls, -1);
    }
}

void
quo_cluster_splits_clear (QuoClusterSplits *self)
{
  g_clear_pointer (&self->splits, g_array_unref);
}

/* Returns "A, B | C, D, E". */
char *
quo_cluster_splits_describe (const QuoClusterSplits *self,
                             const QuoClusterSplit *split,
                             QuoTrace *trace)
{
  GString *text = g_string_new (NULL);
  char buffer[32];

  for (guint side = 0; side < self->n_nodes; side++)
    for (guint node = 0, n = 0; node < self->n_nodes; node++)
      if (split->sides[node] == side)
        {
          g_string_append (text, n++ > 0 ? ", " : side > 0 ? " | " : "");
          g_string_append (text, quo_trace_label (trace, node, buffer));
        }
  return g_string_free (text, FALSE);
}
