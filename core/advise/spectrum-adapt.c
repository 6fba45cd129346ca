/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Adapts any scenario to be the workload of the spectrum, and applies the sliders to
 * it. */

#include "advise/spectrum-private.h"

#include "advise/databases.h"
#include "base/gettext.h"
#include "json/members.h"

/* Every pattern keeps all data on every node, which is not realistic for more nodes
 * than this. */
#define NODES_MAX 16
/* A run without an end is measured so long. */
#define LENGTH    (10 * QUO_SECOND)
/* Time to elect a leader before a partition, and to catch up after it. */
#define PAUSE     (2 * QUO_SECOND)

/* The parts of the scenario that are edited. The lists hold QuoJson objects. */
typedef struct
{
  QuoScenario     *scenario;
  QuoJson         *root;
  QuoJson         *network;
  GPtrArray       *nodes;
  GPtrArray       *clients;
  GPtrArray       *script;
  QuoSpectrumLoad  load;
} Draft;

static QuoJson **
slot (GPtrArray *list,
      guint      nth)
{
  return (QuoJson **) &list->pdata[nth];
}

static GPtrArray *
unpack (const QuoJson *array)
{
  GPtrArray *list = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_json_unref);

  for (guint i = 0; i < quo_json_length (array); i++)
    g_ptr_array_add (list, quo_json_ref (quo_json_nth (array, i)));

  return list;
}

/* Frees @list. */
static QuoJson *
pack (GPtrArray *list)
{
  QuoJson *array = quo_json_new_array ();

  for (guint i = 0; i < list->len; i++)
    quo_json_append (array, quo_json_ref (list->pdata[i]));
  g_ptr_array_unref (list);

  return array;
}

/* Like quo_json_replace() on the member @outer, which is added if it is missing. */
static void
replace_in (QuoJson    **object,
            const char  *outer,
            const char  *key,
            QuoJson     *value)
{
  QuoJson *inner = quo_json_get (*object, outer);

  inner = inner != NULL ? quo_json_ref (inner) : quo_json_new_object ();
  quo_json_replace (&inner, key, value);
  quo_json_replace (object, outer, inner);
}

static QuoJson **
append_object (GPtrArray  *list,
               const char *key,
               const char *value)
{
  QuoJson *object = quo_json_new_object ();

  quo_json_add_text (object, key, value);
  g_ptr_array_add (list, object);

  return slot (list, list->len - 1);
}

static QuoJson *
node_id (const Draft *self,
         guint        nth)
{
  return quo_json_ref (quo_json_get (self->nodes->pdata[nth], "id"));
}

static QuoJson **
add_participant (const Draft *self,
                 GPtrArray   *list,
                 const char  *prefix)
{
  g_autoptr (GString) id = g_string_new (NULL);

  g_string_printf (id, "%s%u", prefix, list->len + 1);
  while (quo_scenario_find (self->scenario, id->str) >= 0)
    g_string_append_c (id, 'b');

  return append_object (list, "id", id->str);
}

/* Lists exactly @n nodes by name. New ones take turns among the regions. */
static void
list_nodes (Draft *self,
            guint  n)
{
  const QuoJson *old = quo_json_get (self->root, "nodes");
  guint n_old = quo_scenario_n_nodes (self->scenario);

  self->nodes = unpack (NULL);
  for (guint i = 0; i < MIN (n, n_old); i++)
    {
      g_autofree char *id = quo_scenario_participant (self->scenario, i);

      if (quo_json_kind (old) == QUO_JSON_ARRAY)
        g_ptr_array_add (self->nodes, quo_json_ref (quo_json_nth (old, i)));
      else
        append_object (self->nodes, "id", id);
    }
  for (guint i = n_old; i < n; i++)
    {
      const char *region = quo_json_get_text (self->nodes->pdata[i % n_old], "region");

      quo_json_add_text (*add_participant (self, self->nodes, "S"), "region", region);
    }
}

static gboolean
is_gone (const Draft *self,
         const char  *name)
{
  int nth = name != NULL ? quo_scenario_find (self->scenario, name) : -1;

  return nth >= (int) self->nodes->len && nth < (int) quo_scenario_n_nodes (self->scenario);
}

static gboolean prune_member (const Draft  *self,
                              QuoJson     **object,
                              const char   *key);

/* Returns @value without whatever names a node that is gone, or NULL if it has to go too. */
static QuoJson *
prune (const Draft   *self,
       const QuoJson *value)
{
  static const char * const keys[] = { "node", "nodes", "from", "to", "groups" };
  g_autoptr (QuoJson) rest = NULL;

  if (quo_json_kind (value) != QUO_JSON_ARRAY)
    {
      rest = quo_json_ref (value);
      for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
        if (prune_member (self, &rest, keys[i]))
          return NULL;
      return is_gone (self, quo_json_text (rest)) ? NULL : g_steal_pointer (&rest);
    }
  rest = quo_json_new_array ();
  for (guint i = 0; i < quo_json_length (value); i++)
    {
      QuoJson *item = prune (self, quo_json_nth (value, i));

      if (item != NULL)
        quo_json_append (rest, item);
    }

  return quo_json_length (rest) > 0 ? g_steal_pointer (&rest) : NULL;
}

/* Returns whether the whole member was removed. */
static gboolean
prune_member (const Draft  *self,
              QuoJson     **object,
              const char   *key)
{
  if (quo_json_get (*object, key) == NULL)
    return FALSE;
  quo_json_replace (object, key, prune (self, quo_json_get (*object, key)));

  return quo_json_get (*object, key) == NULL;
}

/* New nodes take turns among the sides of a partition that names two or more. */
static void
join_sides (const Draft  *self,
            QuoJson     **action)
{
  guint n_groups = quo_json_length (quo_json_get (*action, "groups"));

  for (guint i = quo_scenario_n_nodes (self->scenario); n_groups > 1 && i < self->nodes->len; i++)
    {
      const QuoJson *groups = quo_json_get (*action, "groups");
      QuoJson *side = quo_json_with_inserted (quo_json_nth (groups, i % n_groups), G_MAXUINT,
                                              node_id (self, i));

      quo_json_replace (action, "groups", quo_json_with_nth (groups, i % n_groups, side));
    }
}

static gboolean
has_role (const QuoJson *route)
{
  if (quo_json_kind (route) != QUO_JSON_ARRAY)
    return quo_spectrum_is_role (quo_json_text (route));
  for (guint i = 0; i < quo_json_length (route); i++)
    if (has_role (quo_json_nth (route, i)))
      return TRUE;

  return FALSE;
}

/* Roles and consistency levels belong to the scenario's own protocol. */
static void
set_routes (const Draft  *self,
            QuoJson     **client)
{
  static const char * const routes[] = { "read-from", "write-to" };

  for (guint i = 0; i < G_N_ELEMENTS (routes); i++)
    {
      const QuoJson *route = quo_json_get (*client, routes[i]);

      if (route != NULL && has_role (route))
        quo_json_replace (client, routes[i], NULL);
      prune_member (self, client, routes[i]);
    }
  quo_json_replace (client, "read-level", NULL);
  quo_json_replace (client, "write-level", NULL);
}

/* Clients of a node that is gone move to another one. Its faults go with it. */
static void
follow_nodes (Draft *self)
{
  self->clients = unpack (quo_json_get (self->root, "clients"));
  for (guint i = 0; i < self->clients->len; i++)
    {
      QuoJson **client = slot (self->clients, i);

      if (is_gone (self, quo_json_get_text (*client, "at")))
        quo_json_replace (client, "at", node_id (self, self->nodes->len - 1));
      prune_member (self, client, "roaming");
      set_routes (self, client);
    }
  prune_member (self, &self->root, "script");
  prune_member (self, &self->root, "chaos");
  prune_member (self, &self->network, "links");
  self->script = unpack (quo_json_get (self->root, "script"));
  for (guint i = 0; i < self->script->len; i++)
    {
      join_sides (self, slot (self->script, i));
      quo_json_replace (slot (self->script, i), "level", NULL);
    }
}

/* The latency between the first two regions that have one, else that of the network. */
static const QuoJson *
find_far_latency (const QuoJson *network,
                  const QuoJson *regions)
{
  for (guint from = 0; from < quo_json_length (regions); from++)
    {
      const QuoJson *row = quo_json_nth (regions, from);

      for (guint to = 0; to < quo_json_length (row); to++)
        if (!g_str_equal (quo_json_key (regions, from), quo_json_key (row, to)))
          return quo_json_nth (row, to);
    }

  return quo_json_get (network, "latency");
}

/* Patterns need a link between any two nodes, so only the regions of a topology stay.
 * If a slider has changed them, quo_spectrum_apply() gives them the latency of the
 * network. */
static void
set_network (Draft    *self,
             gboolean  has_round_trip,
             gboolean  has_regions)
{
  g_autoptr (QuoJson) old = quo_json_ref (self->network);
  const QuoJson *regions = quo_json_get (quo_json_get (old, "topology"), "regions");
  const QuoJson *far = find_far_latency (old, regions);
  guint n = self->nodes->len;

  quo_json_replace (&self->network, "topology", NULL);
  if (!has_round_trip && !has_regions)
    {
      if (regions != NULL)
        replace_in (&self->network, "topology", "regions", quo_json_ref (regions));
      return;
    }
  quo_json_replace (&self->network, "latency",
                    has_round_trip || far == NULL ? quo_json_new_time (self->load.round_trip / 2)
                                                  : quo_json_ref (far));
  quo_json_replace (&self->network, "links", NULL);
  for (guint i = 0; has_regions && i < n; i++)
    {
      g_autofree char *region = g_strdup_printf ("r%u",
                                                 i * MIN (self->load.n_regions, n) / n + 1);

      quo_json_replace (slot (self->nodes, i), "region", quo_json_new_string (region));
    }
}

static QuoJson **
find_action (const Draft *self,
             const char  *what)
{
  for (guint i = 0; i < self->script->len; i++)
    if (g_strcmp0 (quo_json_get_text (self->script->pdata[i], "do"), what) == 0)
      return slot (self->script, i);

  return NULL;
}

/* Applies the sliders to the workloads. If there is nothing to measure, it adds clients
 * at the first and the last node. */
static void
set_workloads (const Draft *self,
               gboolean     has_reads,
               gboolean     has_keys)
{
  gboolean is_busy = !has_reads && !has_keys && find_action (self, "read") != NULL
                     && find_action (self, "write") != NULL;

  for (guint i = 0; i < self->clients->len; i++)
    is_busy |= quo_json_get (self->clients->pdata[i], "workload") != NULL;
  for (guint i = 0; !is_busy && i < 2; i++)
    {
      QuoJson **client = add_participant (self, self->clients, "client");

      quo_json_add (*client, "at", node_id (self, i * (self->nodes->len - 1)));
      replace_in (client, "workload", "rate", quo_json_new_string ("10/s"));
    }
  for (guint i = 0; i < self->clients->len; i++)
    {
      QuoJson **client = slot (self->clients, i);

      /* A floor needs one order of writes, which most patterns do not have. */
      quo_json_replace (client, "floor", NULL);
      /* A fallback would answer in place of the pattern. */
      quo_json_replace (client, "fallback", NULL);
      if (quo_json_get (*client, "workload") == NULL)
        continue;
      /* Reads and writes are all that the patterns have in common. */
      replace_in (client, "workload", "mix", NULL);
      if (has_reads)
        replace_in (client, "workload", "reads", quo_json_new_double (self->load.reads));
      if (has_keys)
        replace_in (client, "workload", "keys", quo_json_new_int (self->load.n_keys));
    }
}

/* No client times out merely because of the round trip that was chosen. */
static void
scale_timeouts (const Draft *self)
{
  QuoTime least = MIN (quo_spectrum_scale (QUO_SECOND, self->load.round_trip),
                       5 * self->load.round_trip);

  for (guint i = 0; i < self->clients->len; i++)
    if (quo_json_get_time (self->clients->pdata[i], "timeout", QUO_SECOND) < least)
      quo_json_replace (slot (self->clients, i), "timeout", quo_json_new_time (least));
}

/* The first partition gets the length. Without one, a minority is cut off. */
static void
set_cut (Draft *self)
{
  QuoJson **cut = find_action (self, "partition");
  QuoTime until = quo_json_get_time (self->root, "until", LENGTH), at;
  guint n = self->nodes->len;

  if (cut == NULL && n < 2)
    return;
  if (cut == NULL)
    {
      QuoJson *minority = quo_json_new_array ();

      cut = append_object (self->script, "do", "partition");
      for (guint i = MIN (n / 2 + 1, n - 1); i < n; i++)
        quo_json_append (minority, node_id (self, i));
      quo_json_add (*cut, "groups", quo_json_with_inserted (NULL, 0, minority));
    }
  at = quo_json_get_time (*cut, "at", PAUSE);
  quo_json_replace (cut, "at", quo_json_new_time (at));
  quo_json_replace (cut, "lasts", quo_json_new_time (self->load.cut));
  for (guint i = self->script->len; i-- > 0;)
    {
      const QuoJson *action = self->script->pdata[i];
      QuoTime time = quo_json_get_time (action, "at", 0);

      if (g_strcmp0 (quo_json_get_text (action, "do"), "heal") == 0 && time >= at
          && time < at + self->load.cut)
        g_ptr_array_remove_index (self->script, i);
    }
  at += self->load.cut + PAUSE;
  if (quo_json_get (self->root, "ending") != NULL)
    {
      QuoTime before = quo_json_get_time (quo_json_get (self->root, "ending"), "at", until);

      replace_in (&self->root, "ending", "at", quo_json_new_time (MAX (before, at)));
      until += MAX (at - before, 0);
    }
  quo_json_replace (&self->root, "until", quo_json_new_time (MAX (until, at)));
}

static gboolean
is_moved (const char * const *settings,
          const char         *prefix)
{
  for (guint i = 0; settings != NULL && settings[i] != NULL; i++)
    if (g_str_has_prefix (settings[i], prefix))
      return TRUE;

  return FALSE;
}

/* The tree of @scenario with @settings, for quo_spectrum_apply(). */
QuoJson *
quo_spectrum_adapt (QuoScenario        *scenario,
                    const char * const *settings,
                    GError            **error)
{
  Draft self = { .scenario = scenario };

  quo_spectrum_load_init (&self.load);
  self.load.n_nodes = quo_scenario_n_nodes (scenario);
  for (guint i = 0; settings != NULL && settings[i] != NULL; i++)
    if (!quo_spectrum_load_set (&self.load, settings[i], error))
      return NULL;
  if (self.load.n_nodes > NODES_MAX)
    {
      g_set_error (error, QUO_ADVISE_ERROR, QUO_ADVISE_ERROR_INPUT,
                   _("Consistency patterns can be compared on at most %u nodes, but "
                     "this scenario has %u. Set the number of replicas."), NODES_MAX, self.load.n_nodes);
      return NULL;
    }

  self.root = quo_json_ref (quo_scenario_json (scenario));
  /* These name messages and writes of the scenario's own protocol. */
  replace_in (&self.root, "network", "messages", NULL);
  replace_in (&self.root, "disk", "writes", NULL);
  self.network = quo_json_ref (quo_json_get (self.root, "network"));
  if (quo_json_get (self.root, "until") == NULL)
    quo_json_replace (&self.root, "until", quo_json_new_time (LENGTH));
  list_nodes (&self, self.load.n_nodes);
  follow_nodes (&self);
  set_network (&self, is_moved (settings, "round-trip="), is_moved (settings, "regions="));
  set_workloads (&self, is_moved (settings, "reads="), is_moved (settings, "keys="));
  if (is_moved (settings, "round-trip="))
    scale_timeouts (&self);
  if (is_moved (settings, "cut="))
    set_cut (&self);
  quo_json_replace (&self.root, "network", self.network);
  quo_json_replace (&self.root, "nodes", pack (self.nodes));
  quo_json_replace (&self.root, "clients", pack (self.clients));
  quo_json_replace (&self.root, "script", pack (self.script));
  if (is_moved (settings, "loss="))
    quo_spectrum_set_loss (&self.root, self.load.loss);
  quo_spectrum_add_final_readers (&self.root);

  return self.root;
}
