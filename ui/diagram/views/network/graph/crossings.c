/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The arrows of a rumor as a forest, and whether they cross too often to be read. */

#include "diagram/views/network/graph/rumor.h"

#include <string.h>

/* A node that has lost an update can learn it again from one that it informed. */
static gboolean
descends_from (const QuoForest *self, guint node, guint ancestor)
{
  while (node != ancestor && self->parents[node] != node
         && self->parents[node] != QUO_GRAPH_LAYOUT_LOOSE)
    node = self->parents[node];
  return node == ancestor;
}

/* Returns the holding whose arrow leads to @node now, or else the first one that will. */
static const QuoHolding *
find_deciding (const QuoHoldings *holdings, guint node, gboolean is_first)
{
  guint latest = holdings->latest[node];

  return quo_holdings_nth (holdings,
                           is_first || latest == QUO_NO_HOLDING ? holdings->first[node] : latest);
}

/* The forest includes the nodes that are informed later, so it changes only when a value is replaced.
 * The frames of an animation and the panels of a figure all get that of the first contacts. */
void
quo_rumor_find_forest (const QuoNetworkFrame *frame, QuoForest *ret_forest)
{
  const QuoView *view = frame->view;
  guint n = frame->self->n_nodes;
  gboolean is_series = view->content.is_picture
                       && (view->interaction.is_moving || view->viewport.n_panels > 1
                           || view->content.staging != NULL);

  g_assert (n <= QUO_RUMOR_NODES_MAX);
  memset (ret_forest, 0, sizeof *ret_forest);
  for (guint node = 0; node < n; node++)
    ret_forest->parents[node] = QUO_GRAPH_LAYOUT_LOOSE;
  for (guint node = 0; node < n; node++)
    {
      const QuoHolding *holding = find_deciding (frame->self->rumor->holdings, node, is_series);

      if (holding != NULL)
        ret_forest->parents[node]
          = descends_from (ret_forest, holding->informer, node) ? node : holding->informer;
      if (!is_series)
        ret_forest->sides[node] = quo_replay_group (frame->self->replay, node);
    }
}

/* Returns the side of the line from @a to @b on which @node stands: -1, 1, or 0 if it is on it. */
static int
find_side (const QuoRumorPlaces *places, guint a, guint b, guint node)
{
  const double *x = places->x, *y = places->y;
  double area = (x[b] - x[a]) * (y[node] - y[a]) - (y[b] - y[a]) * (x[node] - x[a]);

  return (area > 1e-9) - (area < -1e-9);
}

/* Whether the arrows cross more than n / 2 times. */
gboolean
quo_forest_has_crossings (const QuoForest *self, guint n, const QuoRumorPlaces *places)
{
  guint n_crossings = 0;

  for (guint a = 0; a < n && 2 * n_crossings <= n; a++)
    for (guint c = 0, b = self->parents[a]; b < n && c < a; c++)
      {
        guint d = self->parents[c];

        n_crossings += d < n && find_side (places, a, b, c) * find_side (places, a, b, d) < 0
                       && find_side (places, c, d, a) * find_side (places, c, d, b) < 0;
      }
  return 2 * n_crossings > n;
}
