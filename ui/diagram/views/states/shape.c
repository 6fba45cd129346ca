/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The shape of a state machine: which state is beside which. It follows from the states and the
 * transitions alone, so nodes, names, values and the size of the picture never rearrange it. A
 * panel can only stretch it, or turn its rows into columns. */

#include "diagram/views/states/states-private.h"

/* Shapes are compared at this size, px. */
#define BOX_WIDTH    110.0
#define BOX_HEIGHT   60.0
#define WIDTH        800.0
#define WIDTH_SHARED 600.0 /* of one of several machines */
#define HEIGHT       380.0
#define MARGIN       20.0

#define GRID_MAX 4
/* Layers are easy to read. This is in the units of quo_states_route(). */
#define LAYERS_BONUS 120.0

typedef struct
{
  QuoStatesLayout layout;
  QuoStatesGrid best;
  double cost;
} ShapeSearch;

static QuoStatesGrid
turn (QuoStatesGrid grid)
{
  QuoStatesGrid turned = { .columns = grid.rows,
                           .rows = grid.columns,
                           .has_half_columns = grid.has_half_rows,
                           .has_half_rows = grid.has_half_columns };

  for (guint s = 0; s < QUO_STATES_MAX; s++)
    {
      turned.column[s] = grid.row[s];
      turned.row[s] = grid.column[s];
    }
  return turned;
}

static QuoStatesGrid
in_declared_order (guint n_states)
{
  QuoStatesGrid grid
    = { .columns = MIN (n_states, GRID_MAX), .rows = (n_states + GRID_MAX - 1) / GRID_MAX };

  for (guint s = 0; s < n_states; s++)
    {
      grid.column[s] = s % GRID_MAX;
      grid.row[s] = s / GRID_MAX;
    }
  return grid;
}

static void
consider (ShapeSearch *search, QuoStatesGrid grid, double bonus)
{
  if (!quo_states_place (&search->layout, &grid, MARGIN))
    return;

  double cost = quo_states_route (&search->layout, 0) - bonus;

  if (cost < search->cost)
    {
      search->cost = cost;
      search->best = grid;
    }
}

static void
consider_grids (ShapeSearch *search, const gboolean *is_source)
{
  guint n = search->layout.n_states;

  for (guint columns = 2; columns <= GRID_MAX; columns++)
    {
      QuoStatesGrid grid = { .columns = columns, .rows = (n + columns - 1) / columns };

      quo_states_arrange (&search->layout, is_source, &grid);
      consider (search, grid, 0);
    }
}

static QuoStatesGrid
choose_shape (const QuoStatesView *self)
{
  g_autofree ShapeSearch *search = g_new0 (ShapeSearch, 1);
  QuoStatesLayout *layout = &search->layout;
  guint initial = self->state_of[self->initial];
  QuoStatesGrid layers;

  layout->n_states = self->n_states;
  layout->width = self->machine >= 0 ? WIDTH_SHARED : WIDTH;
  layout->height = HEIGHT;
  layout->box_width = BOX_WIDTH;
  layout->box_height = BOX_HEIGHT;
  /* Whether a reset has an arc depends on the run. */
  for (guint i = 0; i < self->n_declared; i++)
    if (self->reset == NULL || self->layout.arcs[i].to != initial)
      quo_states_arc (layout, self->layout.arcs[i].from, self->layout.arcs[i].to);
  search->best = in_declared_order (self->n_states);
  search->cost = G_MAXDOUBLE;

  if (quo_states_find_layers (layout, initial, &layers))
    {
      consider (search, layers, LAYERS_BONUS);
      consider (search, turn (layers), LAYERS_BONUS / 2);
    }
  else
    search->best.is_chain = quo_states_suit_row (layout);
  if (!search->best.is_chain)
    consider_grids (search, self->is_source);
  return search->best;
}

QuoStatesGrid
quo_states_find_shape (QuoStatesView *self, gboolean is_turned)
{
  g_assert (self->n_states > 0);

  if (self->shape.columns == 0)
    self->shape = choose_shape (self);
  return is_turned ? turn (self->shape) : self->shape;
}
