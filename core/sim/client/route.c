/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Read and write routing. A route is the set of nodes that may receive one kind of request. Roles
 * are resolved for each attempt from the nodes' current state, as by ideal service discovery.
 */

#include "base/each.h"
#include "sim/sim-private.h"

/* Finds the node in a role. If there are several, the highest epoch wins, so a deposed
 * leader is not chosen. */
int
quo_sim_find_role (QuoSim *self, guint role)
{
  int role_field = quo_declaration_find_use (self->declaration, QUO_USE_ROLE);
  int epoch_field = quo_declaration_find_use (self->declaration, QUO_USE_EPOCH);
  gint64 best_epoch = G_MININT64;
  int best = -1;

  if (role_field < 0)
    return -1;
  for (guint i = 0; i < self->n_nodes; i++)
    {
      const QuoNode *node = quo_sim_node (self, i);
      gint64 epoch;

      if (node->life == QUO_LIFE_DOWN || quo_node_get (node, (guint) role_field) != role)
        continue;
      epoch = epoch_field >= 0 ? quo_node_get (node, (guint) epoch_field) : 0;
      if (best < 0 || epoch > best_epoch)
        {
          best = (int) i;
          best_epoch = epoch;
        }
    }

  return best;
}

static const GArray *
get_route (const QuoSim *self, guint client)
{
  const QuoClientConfig *config = quo_sim_client (self, client);

  return self->clients[client].op.kind == QUO_OP_READ ? config->read_route : config->write_route;
}

/* A deposed leader is excluded. Other roles, such as "backup", select every node in the role. */
static gboolean
is_selected (QuoSim *self, const QuoSelector *selector, guint index)
{
  const QuoNode *node = quo_sim_node (self, index);

  switch (selector->kind)
    {
    case QUO_SELECT_NODE:
      return selector->index == index;
    case QUO_SELECT_ROLE:
      if (node->life == QUO_LIFE_DOWN || quo_node_role (node) != selector->index)
        return FALSE;
      return !self->declaration->roles[selector->index].is_leading
             || quo_sim_find_role (self, selector->index) == (int) index;
    case QUO_SELECT_RANDOM:
      return node->life == QUO_LIFE_UP;
    case QUO_SELECT_ALL:
    default:
      return TRUE;
    }
}

static gboolean
is_on_route (QuoSim *self, const GArray *route, guint node)
{
  quo_each (const QuoSelector, selector, route)
    if (is_selected (self, selector, node))
      return TRUE;

  return FALSE;
}

/* Returns a random node of the open operation's route, or QUO_NO_NODE if there is none. */
int
quo_route_first (QuoSim *self, guint client)
{
  const GArray *route = get_route (self, client);
  guint n = 0;

  for (guint i = 0; route != NULL && i < self->n_nodes; i++)
    n += is_on_route (self, route, i) ? 1 : 0;
  if (n == 0)
    return QUO_NO_NODE;

  guint64 serial = (guint64) self->clients[client].last_serial;
  guint64 nth = quo_bounded (quo_client_draw (self, client, serial, QUO_DRAW_TARGET), n);

  for (guint i = 0; i < self->n_nodes; i++)
    if (is_on_route (self, route, i) && nth-- == 0)
      return (int) i;

  g_assert_not_reached ();
}

/* Returns the route's next node after the current target, or QUO_NO_NODE if there is none. */
int
quo_route_next (QuoSim *self, guint client)
{
  const GArray *route = get_route (self, client);

  for (guint i = 1; route != NULL && i <= self->n_nodes; i++)
    {
      guint node = (self->clients[client].target + i) % self->n_nodes;

      if (is_on_route (self, route, node))
        return (int) node;
    }

  return QUO_NO_NODE;
}
