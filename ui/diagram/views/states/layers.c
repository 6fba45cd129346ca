/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Arranges a machine that branches, such as a commit protocol, in layers: each state comes after
 * all states that lead to it, unless they do so by going back. */

#include "diagram/views/states/states-private.h"

#define LAYER_MAX 2 /* states */

typedef struct
{
  const QuoStatesLayout *layout;
  gboolean is_seen[QUO_STATES_MAX];
  guint finished[QUO_STATES_MAX];
  guint n_finished;
} Search;

static guint
find_unseen (const Search *self, guint state)
{
  for (guint i = 0; i < self->layout->n_arcs; i++)
    if (self->layout->arcs[i].from == state && !self->is_seen[self->layout->arcs[i].to])
      return self->layout->arcs[i].to;
  return G_MAXUINT;
}

/* Lists the states in the order in which a depth-first search finishes them. */
static void
search_states (Search *self, guint initial)
{
  guint path[QUO_STATES_MAX] = { initial }, n = 1;

  self->is_seen[initial] = TRUE;
  while (n > 0)
    {
      guint next = find_unseen (self, path[n - 1]);

      if (next == G_MAXUINT)
        {
          self->finished[self->n_finished++] = path[--n];
          continue;
        }
      self->is_seen[next] = TRUE;
      path[n++] = next;
    }
}

/* Finds the layer of each state, and returns the number of layers. */
static guint
number_layers (const Search *self, guint *ret_layers)
{
  gboolean is_done[QUO_STATES_MAX] = { FALSE };
  guint n_layers = 0;

  for (guint i = self->n_finished; i-- > 0;)
    {
      guint state = self->finished[i];

      is_done[state] = TRUE;
      n_layers = MAX (n_layers, ret_layers[state] + 1);
      for (guint a = 0; a < self->layout->n_arcs; a++)
        {
          const QuoArc *arc = &self->layout->arcs[a];

          if (arc->from == state && !is_done[arc->to])
            ret_layers[arc->to] = MAX (ret_layers[arc->to], ret_layers[state] + 1);
        }
    }
  return n_layers;
}

/* Makes a grid that reads downwards. Returns FALSE if the machine does not branch, or
 * branches too much. */
gboolean
quo_states_find_layers (const QuoStatesLayout *self, guint initial, QuoStatesGrid *ret_grid)
{
  Search search = { .layout = self };
  guint layers[QUO_STATES_MAX] = { 0 }, sizes[QUO_STATES_MAX] = { 0 },
        n_placed[QUO_STATES_MAX] = { 0 };
  guint widest = 0;

  search_states (&search, initial);

  guint n_layers = number_layers (&search, layers);

  for (guint s = 0; s < self->n_states; s++)
    {
      sizes[layers[s]]++;
      widest = MAX (widest, sizes[layers[s]]);
    }
  if (search.n_finished < self->n_states || widest < 2 || widest > LAYER_MAX)
    return FALSE;

  *ret_grid
    = (QuoStatesGrid){ .columns = 2 * widest - 1, .rows = n_layers, .has_half_columns = TRUE };
  for (guint s = 0; s < self->n_states; s++)
    {
      ret_grid->row[s] = layers[s];
      ret_grid->column[s] = widest - sizes[layers[s]] + 2 * n_placed[layers[s]]++;
    }
  return TRUE;
}
