/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario/graph.h"

#include "base/gettext.h"
#include "scenario/reader/operation.h"
#include "scenario/scenario-private.h"
#include "scenario/topology.h"

#include <string.h>

/* A longer list would add hundreds of kilobytes to the file. */
#define LINKS_MAX 10000U

/* Returns an unused name that continues the series of @last: "eu3" after "eu2". */
static char *
next_name (QuoScenario *self, const char *last)
{
  gsize length = strlen (last), stem = length;

  for (char letter[2] = { *last }; length == 1 && g_ascii_isalpha (*letter); letter[0]++)
    if (quo_scenario_find (self, letter) < 0)
      return g_strdup (letter);
  while (stem > 0 && g_ascii_isdigit (last[stem - 1]))
    stem--;
  for (guint64 n = stem < length ? g_ascii_strtoull (last + stem, NULL, 10) + 1 : 2;; n++)
    {
      g_autofree char *name = g_strdup_printf ("%.*s%" G_GUINT64_FORMAT, (int) stem, last, n);

      if (quo_scenario_find (self, name) < 0)
        return g_steal_pointer (&name);
    }
}

/* Returns the name that quo_scenario_with_node() would choose. */
char *
quo_scenario_next_node_name (QuoScenario *self)
{
  g_autofree char *last = quo_scenario_participant (self, self->n_nodes - 1);

  return next_name (self, last);
}

/* Returns the name that quo_scenario_with_client() would choose. */
char *
quo_scenario_next_client_name (QuoScenario *self)
{
  static const char *const names[][2]
    = { { "alice", "Alice" }, { "bob", "Bob" }, { "carol", "Carol" }, { "dave", "Dave" } };

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    if (quo_scenario_find (self, names[i][0]) < 0 && quo_scenario_find (self, names[i][1]) < 0)
      return g_strdup (names[i][quo_scenario_find (self, names[0][1]) >= 0]);
  return next_name (self, "client1");
}

static const QuoJson *
topology_of (QuoScenario *self)
{
  return quo_json_get (quo_json_get (self->root, "network"), "topology");
}

/* Whether the topology links all nodes by rule, including any that are added. */
gboolean
quo_scenario_is_full_mesh (QuoScenario *self)
{
  const QuoJson *topology = topology_of (self);

  if (quo_json_text (topology) != NULL)
    return g_str_equal (quo_json_text (topology), "complete");
  return quo_json_get (topology, "complete") != NULL
         || quo_json_length (topology) == (self->regions != NULL ? 1 : 0);
}

static QuoJson *
new_name (QuoScenario *self, guint participant)
{
  g_autofree char *name = quo_scenario_participant (self, participant);

  return quo_json_new_string (name);
}

static QuoJson *
new_pair (QuoScenario *self, guint a, guint b)
{
  QuoJson *pair = quo_json_new_array ();

  quo_json_append (pair, new_name (self, a));
  quo_json_append (pair, new_name (self, b));
  return pair;
}

/* Returns the topology's links as an array of pairs. */
static QuoJson *
list_links (QuoScenario *self, GError **error)
{
  if (quo_json_get (topology_of (self), "links") != NULL)
    return quo_json_ref (quo_json_get (topology_of (self), "links"));

  g_autoptr (QuoSimConfig) config = quo_scenario_config (self);
  const guint *start = config->network.neighbour_start, n = self->n_nodes;

  if ((start != NULL ? start[n] : (guint64) n * (n - 1)) / 2 > LINKS_MAX)
    {
      g_set_error (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_LIMIT,
                   _ ("this topology has more than %u links"), LINKS_MAX);
      return NULL;
    }

  QuoJson *links = quo_json_new_array ();

  for (guint a = 0; a < n; a++)
    for (guint i = 0; i < (start != NULL ? start[a + 1] - start[a] : n); i++)
      {
        guint b = start != NULL ? config->network.neighbours[start[a] + i] : i;

        if (a < b)
          quo_json_append (links, new_pair (self, a, b));
      }
  return links;
}

/* Takes @links, which replace the rule of the topology. The regions stay. */
static QuoScenario *
with_links (QuoScenario *self, QuoJson *links, GError **error)
{
  g_autoptr (QuoJson) empty = quo_json_new_object ();
  const QuoJson *old = topology_of (self), *network = quo_json_get (self->root, "network");
  QuoJson *topology
    = quo_json_with (quo_json_get (old, "links") != NULL ? old : empty, "links", links);

  if (self->regions != NULL)
    quo_json_replace (&topology, "regions", quo_json_ref (quo_json_get (old, "regions")));

  QuoJson *changed = quo_json_with (network != NULL ? network : empty, "topology", topology);

  return quo_scenario_with_root (self, quo_json_with (self->root, "network", changed), error);
}

/* Replaces a generated topology by the list of its links. The run stays the same. */
QuoScenario *
quo_scenario_with_listed_links (QuoScenario *self, GError **error)
{
  QuoJson *links = list_links (self, error);

  return links != NULL ? with_links (self, links, error) : NULL;
}

static gboolean
is_name_of (QuoScenario *self, const QuoJson *name, guint participant)
{
  return quo_json_text (name) != NULL
         && quo_scenario_find (self, quo_json_text (name)) == (int) participant;
}

/* Adds or removes the link between two nodes, and keeps all others. Fails if the protocol ignores
 * the topology, or if nothing would change. */
QuoScenario *
quo_scenario_with_link (QuoScenario *self, guint a, guint b, gboolean is_linked, GError **error)
{
  g_return_val_if_fail (MAX (a, b) < self->n_nodes, NULL);

  if (!self->protocol->declaration.uses_topology)
    {
      g_set_error_literal (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_RANGE,
                           _ ("in this protocol, every node can reach every other"));
      return NULL;
    }

  g_autoptr (QuoJson) links = list_links (self, error);
  guint n = quo_json_length (links);

  if (links == NULL)
    return NULL;
  for (guint i = n; i-- > 0;)
    {
      const QuoJson *pair = quo_json_nth (links, i);
      guint end = is_name_of (self, quo_json_nth (pair, 0), a) ? 0 : 1;

      if (is_name_of (self, quo_json_nth (pair, end), a)
          && is_name_of (self, quo_json_nth (pair, 1 - end), b))
        {
          g_autoptr (QuoJson) old = links;

          links = quo_json_without_nth (old, i);
        }
    }
  if (is_linked && quo_json_length (links) == n)
    return with_links (self, quo_json_with_inserted (links, n, new_pair (self, a, b)), error);
  if (!is_linked && quo_json_length (links) < n)
    return with_links (self, g_steal_pointer (&links), error);
  g_set_error_literal (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_RANGE,
                       is_linked ? _ ("these nodes are already linked")
                                 : _ ("these nodes are not linked"));
  return NULL;
}

/* Sets @key to @value, which is taken, in an item of the top-level array @list. */
static void
set_in_item (QuoJson **root, const char *list, guint nth, const char *key, QuoJson *value)
{
  const QuoJson *items = quo_json_get (*root, list);
  QuoJson *item = quo_json_with (quo_json_nth (items, nth), key, value);

  quo_json_replace (root, list, quo_json_with_nth (items, nth, item));
}

/* Lists the links and regions that depend on the number of nodes, so that adding or removing a
 * node leaves those of the others alone. */
QuoScenario *
quo_scenario_with_fixed_graph (QuoScenario *self, GError **error)
{
  g_autoptr (QuoScenario) linked = quo_scenario_is_full_mesh (self)
                                     ? quo_scenario_ref (self)
                                     : quo_scenario_with_listed_links (self, error);

  if (linked == NULL || self->regions == NULL)
    return g_steal_pointer (&linked);

  const QuoJson *regions = quo_json_get (topology_of (self), "regions");
  g_autoptr (QuoSimConfig) config = quo_scenario_config (linked);
  QuoJson *root = quo_scenario_list_nodes (linked, error);

  for (guint i = 0; root != NULL && i < self->n_nodes; i++)
    set_in_item (&root, "nodes", i, "region",
                 quo_json_new_string (quo_json_key (regions, config->network.region_of[i])));
  return root != NULL ? quo_scenario_with_root (linked, root, error) : NULL;
}

/* Returns the tree with an item named @id at the end of @list. */
static QuoJson *
append_participant (QuoScenario *self, const char *list, const char *id)
{
  QuoJson *item = quo_json_new_object ();

  quo_json_add_text (item, "id", id);
  return quo_json_with (self->root, list,
                        quo_json_with_inserted (quo_json_get (self->root, list), G_MAXUINT, item));
}

static gboolean
lists_member (const QuoJson *group, const char *id)
{
  for (guint i = 0; i < quo_json_length (group); i++)
    if (g_strcmp0 (quo_json_text (quo_json_nth (group, i)), id) == 0)
      return TRUE;
  return FALSE;
}

/* Lists @id beside @neighbour in every partition. Left out, it would be a side of its own. */
static void
join_partitions (QuoJson **root, const char *neighbour, const char *id)
{
  for (guint i = 0; i < quo_json_length (quo_json_get (*root, "script")); i++)
    {
      const QuoJson *groups
        = quo_json_get (quo_json_nth (quo_json_get (*root, "script"), i), "groups");
      guint side = 0;

      while (side < quo_json_length (groups)
             && !lists_member (quo_json_nth (groups, side), neighbour))
        side++;
      if (side == quo_json_length (groups))
        continue;

      QuoJson *group
        = quo_json_with_inserted (quo_json_nth (groups, side), G_MAXUINT, quo_json_new_string (id));

      set_in_item (root, "script", i, "groups", quo_json_with_nth (groups, side, group));
    }
}

/* Appends a node in the region of @neighbour, and on its side of each partition. If the topology lists
 * its links, it gets one between the two. Otherwise its rule covers the new node. */
QuoScenario *
quo_scenario_with_node (QuoScenario *self, guint neighbour, GError **error)
{
  g_return_val_if_fail (neighbour < self->n_nodes, NULL);

  guint n = self->n_nodes;
  g_autofree char *id = quo_scenario_next_node_name (self);
  g_autofree char *neighbour_id = quo_scenario_participant (self, neighbour);
  const QuoJson *nodes = quo_json_get (self->root, "nodes");
  const QuoJson *links = quo_json_get (topology_of (self), "links");
  const QuoJson *region
    = self->prefix == NULL ? quo_json_get (quo_json_nth (nodes, neighbour), "region") : NULL;
  QuoJson *root = self->prefix == NULL
                    ? append_participant (self, "nodes", id)
                    : quo_json_with (self->root, "nodes",
                                     quo_json_with (nodes, "count", quo_json_new_int (n + 1)));

  if (region != NULL)
    set_in_item (&root, "nodes", n, "region", quo_json_new_string (quo_json_text (region)));
  join_partitions (&root, neighbour_id, id);

  g_autoptr (QuoScenario) next = quo_scenario_with_root (self, root, error);

  if (next == NULL || links == NULL)
    return g_steal_pointer (&next);
  return with_links (next, quo_json_with_inserted (links, G_MAXUINT, new_pair (next, neighbour, n)),
                     error);
}

/* Whether any node has a stored position. */
gboolean
quo_scenario_has_positions (QuoScenario *self)
{
  double x = 0, y = 0;

  for (guint node = 0; node < self->n_nodes; node++)
    if (quo_scenario_position (self, node, &x, &y))
      return TRUE;
  return FALSE;
}

/* Finds the nodes before and after @node. Returns FALSE unless the links form a ring. */
static gboolean
find_ring_neighbours (QuoScenario *self, guint node, guint *ret_before, guint *ret_after)
{
  g_autoptr (QuoSimConfig) config = quo_scenario_config (self);
  guint n = self->n_nodes, place = 0;
  g_autofree guint *order = g_new (guint, n);

  if (!self->protocol->declaration.uses_topology
      || !quo_topology_find_ring (n, config->network.neighbour_start, config->network.neighbours,
                                  order))
    return FALSE;
  while (order[place] != node)
    place++;
  *ret_before = order[(place + n - 1) % n];
  *ret_after = order[(place + 1) % n];
  return TRUE;
}

/* Whether the protocol follows links that form one ring, by rule or as a list. */
gboolean
quo_scenario_is_ring (QuoScenario *self)
{
  guint before = 0, after = 0;

  return find_ring_neighbours (self, 0, &before, &after);
}

/* Whether the topology closes the ring by itself. Regions are dealt out by index, so they would move. */
static gboolean
has_ring_rule (QuoScenario *self)
{
  const QuoJson *topology = topology_of (self);

  return self->regions == NULL
         && (g_strcmp0 (quo_json_text (topology), "ring") == 0
             || quo_json_get (topology, "ring") != NULL);
}

/* Takes @self, which may be NULL after an error. */
static QuoScenario *
change_link (QuoScenario *self, guint a, guint b, gboolean is_linked, GError **error)
{
  g_autoptr (QuoScenario) old = self;

  return old != NULL ? quo_scenario_with_link (old, a, b, is_linked, error) : NULL;
}

/* Appends a node, which follows @before in the ring that the links must form. */
QuoScenario *
quo_scenario_with_ring_node (QuoScenario *self, guint before, GError **error)
{
  guint n = self->n_nodes, other = 0, after = 0;

  if (before >= n || !find_ring_neighbours (self, before, &other, &after))
    g_return_val_if_reached (NULL);
  if (has_ring_rule (self) && before == n - 1)
    return quo_scenario_with_node (self, before, error);

  g_autoptr (QuoScenario) fixed = quo_scenario_with_fixed_graph (self, error);
  QuoScenario *next = fixed != NULL ? quo_scenario_with_node (fixed, before, error) : NULL;

  return change_link (change_link (next, n, after, TRUE, error), before, after, FALSE, error);
}

/* Prepares the ring that the links must form, so that it stays closed when @node is removed. */
QuoScenario *
quo_scenario_with_ring_bypass (QuoScenario *self, guint node, GError **error)
{
  guint before = 0, after = 0;

  if (node >= self->n_nodes || !find_ring_neighbours (self, node, &before, &after))
    g_return_val_if_reached (NULL);
  if (has_ring_rule (self))
    return quo_scenario_ref (self);

  QuoScenario *fixed = quo_scenario_with_fixed_graph (self, error);

  return self->n_nodes > 3 ? change_link (fixed, before, after, TRUE, error) : fixed;
}

/* Appends a client without a workload at @node. */
QuoScenario *
quo_scenario_with_client (QuoScenario *self, guint node, GError **error)
{
  g_autofree char *id = quo_scenario_next_client_name (self);
  QuoJson *root = append_participant (self, "clients", id);

  set_in_item (&root, "clients", quo_scenario_n_values (self, "/clients"), "at",
               new_name (self, node));
  return quo_scenario_with_root (self, root, error);
}

/* If @client does the operations that name no client, lists it and names it in each of them. */
QuoScenario *
quo_scenario_with_listed_client (QuoScenario *self, guint client, GError **error)
{
  if (!g_str_equal (self->clients->pdata[client - self->n_nodes], QUO_OPERATOR_ID))
    return quo_scenario_ref (self);

  const QuoJson *script = quo_json_get (self->root, "script");
  QuoJson *root = self->has_operator ? append_participant (self, "clients", QUO_OPERATOR_ID)
                                     : quo_json_ref (self->root);

  for (guint i = 0; i < quo_json_length (script); i++)
    if (quo_reader_is_operation (quo_scenario_action_id (self, i))
        && quo_json_get (quo_json_nth (script, i), "client") == NULL)
      set_in_item (&root, "script", i, "client", new_name (self, client));
  return quo_scenario_with_root (self, root, error);
}

/* Makes @node the local node of @client. Its routes and operations that named the previous local
 * node follow. */
QuoScenario *
quo_scenario_with_home (QuoScenario *self, guint client, guint node, GError **error)
{
  static const char *const routes[] = { "read-from", "write-to" };
  g_autoptr (QuoScenario) listed = quo_scenario_with_listed_client (self, client, error);

  if (listed == NULL)
    return NULL;

  guint nth = client - self->n_nodes;
  const QuoJson *old = quo_json_nth (quo_json_get (listed->root, "clients"), nth);
  const QuoJson *script = quo_json_get (listed->root, "script");
  const char *at = quo_json_get_text (old, "at");
  guint home = at != NULL ? (guint) quo_scenario_find (self, at) : 0;

  if (at != NULL && home == node)
    {
      g_set_error_literal (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_RANGE,
                           _ ("the client is already attached to this node"));
      return NULL;
    }

  QuoJson *root = quo_json_ref (listed->root);

  set_in_item (&root, "clients", nth, "at", new_name (self, node));
  for (guint i = 0; i < G_N_ELEMENTS (routes); i++)
    if (is_name_of (self, quo_json_get (old, routes[i]), home))
      set_in_item (&root, "clients", nth, routes[i], new_name (self, node));
  for (guint i = 0; i < quo_json_length (script); i++)
    if (is_name_of (self, quo_json_get (quo_json_nth (script, i), "client"), client)
        && is_name_of (self, quo_json_get (quo_json_nth (script, i), "node"), home))
      set_in_item (&root, "script", i, "node", new_name (self, node));
  return quo_scenario_with_root (listed, root, error);
}
