/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A node draws random numbers from one stream for each purpose. */

#include "sim/sim-private.h"

/* A topology may name a neighbour twice, so the search for others needs an end. */
#define TRIES_MAX 256

/**
 * quo_node_random:
 * @self: a node
 * @purpose: what the draw is for, 0 .. 7, or below the protocol's n_dice: each has a
 *   stream of its own
 *
 * Returns: 64 random bits
 */
guint64
quo_node_random (QuoNode *self,
                 guint    purpose)
{
  guint64 key;

  g_return_val_if_fail (purpose < self->sim->n_dice, 0);

  key = quo_stream_branch (self->sim->node_root, self->index, purpose);

  return quo_random_at (key, self->n_draws[purpose]++);
}

/**
 * quo_node_random_below:
 * @self: a node
 * @purpose: what the draw is for
 * @bound: above 0
 *
 * Returns: a whole number, 0 .. @bound - 1, all equally likely
 */
guint64
quo_node_random_below (QuoNode *self,
                       guint    purpose,
                       guint64  bound)
{
  return quo_bounded (quo_node_random (self, purpose), bound);
}

/**
 * quo_node_random_unit:
 * @self: a node
 * @purpose: what the draw is for
 *
 * Returns: a number, 0 .. 1, 1 excluded
 */
double
quo_node_random_unit (QuoNode *self,
                      guint    purpose)
{
  return quo_unit (quo_node_random (self, purpose));
}

/**
 * quo_node_random_time:
 * @self: a node
 * @purpose: what the draw is for
 * @range: in ns; nothing is drawn if its ends are equal
 *
 * Returns: a time within @range, ends included, all equally likely
 */
QuoTime
quo_node_random_time (QuoNode      *self,
                      guint         purpose,
                      QuoTimeRange  range)
{
  if (range.high <= range.low)
    return range.low;

  return range.low + (QuoTime) quo_node_random_below (self, purpose,
                                                      range.high - range.low + 1);
}

/**
 * quo_node_random_neighbours:
 * @self: a node
 * @purpose: what the draw is for
 * @n_wanted: how many different neighbours to choose
 * @ret_chosen: (out): their indices; it has room for @n_wanted
 *
 * Returns: how many were chosen, which is fewer if the node has too few neighbours
 */
guint
quo_node_random_neighbours (QuoNode *self,
                            guint    purpose,
                            guint    n_wanted,
                            guint   *ret_chosen)
{
  guint n_neighbours = quo_node_n_neighbours (self);
  guint n = 0;

  for (guint tries = 0; n < MIN (n_wanted, n_neighbours) && tries < TRIES_MAX; tries++)
    {
      guint nth = (guint) quo_node_random_below (self, purpose, n_neighbours);
      guint first = 0;

      ret_chosen[n] = quo_node_neighbour (self, nth);
      while (ret_chosen[first] != ret_chosen[n])
        first++;
      if (first == n)
        n++;
    }

  return n;
}
