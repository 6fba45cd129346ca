/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Edits: each makes a new tree that shares what did not change, and reads it. */

#include "base/gettext.h"
#include "scenario/graph.h"
#include "scenario/lesson-private.h"

#include <math.h>
#include <string.h>

static QuoScenario *
with_script (QuoScenario  *self,
             QuoJson      *script,
             GError      **error)
{
  if (quo_json_length (script) > 0)
    return quo_scenario_with_root (self, quo_json_with (self->root, "script", script),
                                   error);
  quo_json_unref (script);

  return quo_scenario_with_root (self, quo_json_without (self->root, "script"), error);
}

static QuoJson *
action_from_glib (JsonObject  *action,
                  GError     **error)
{
  g_autoptr (JsonNode) node = json_node_new (JSON_NODE_OBJECT);

  json_node_set_object (node, action);

  return quo_json_from_glib (node, error);
}

/* A script that is in order of time stays so. */
static guint
place_of (QuoScenario *self,
          const QuoJson *action)
{
  const char *at = quo_json_get_text (action, "at");
  guint n = self->script->len;
  guint place = n;
  QuoTime time = 0;

  if (at == NULL || !quo_time_parse (at, &time, NULL))
    return n;
  for (guint i = 1; i < n; i++)
    if (quo_scenario_action_time (self, i - 1)
        > quo_scenario_action_time (self, i))
      return n;
  while (place > 0 && quo_scenario_action_time (self, place - 1) > time)
    place--;

  return place;
}

/**
 * quo_scenario_with_action:
 * @self: a scenario
 * @action: (transfer none): as in the script
 * @error: return location, in the domain %QUO_SCENARIO_ERROR
 *
 * Adds an action: after those of its time where the script is in order of time,
 * else at the end.
 *
 * Returns: (transfer full) (nullable): the new scenario, or %NULL when there is no
 *   such action
 */
QuoScenario *
quo_scenario_with_action (QuoScenario  *self,
                          JsonObject   *action,
                          GError      **error)
{
  QuoJson *item;

  g_return_val_if_fail (self != NULL && action != NULL, NULL);

  item = action_from_glib (action, error);
  if (item == NULL)
    return NULL;

  return with_script (self,
                      quo_json_with_inserted (quo_json_get (self->root, "script"),
                                              place_of (self, item), item),
                      error);
}

/**
 * quo_scenario_new_trial:
 * @action: a fault in canonical form
 *
 * Adds @action as quo_scenario_with_action() does, for a scenario that is simulated several times and
 * then dropped. The rest of the form is not checked again. Its runs share one compiled script, also
 * after a change of the seed or the computed duration.
 *
 * Returns: (transfer full) (nullable): the new scenario, or %NULL if it cannot have @action
 */
QuoScenario *
quo_scenario_new_trial (QuoScenario   *self,
                        const QuoJson *action)
{
  if (self->script->len >= quo_form_script.n_max
      || !quo_scenario_fits (self, quo_form_script.item, action))
    return NULL;

  QuoJson *script = quo_json_with_inserted (quo_json_get (self->root, "script"),
                                            place_of (self, action), quo_json_ref (action));
  g_autoptr (QuoJson) added = quo_json_with (self->root, "script", script);
  g_autoptr (QuoJson) root = quo_lesson_follow_script (self->root, added);

  return quo_scenario_read_edit (self, root, QUO_EDIT_TRIAL, NULL);
}

/**
 * quo_scenario_json:
 * @self: a scenario
 *
 * Returns: (transfer none): all that it says
 */
const QuoJson *
quo_scenario_json (QuoScenario *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  return self->root;
}

/**
 * quo_scenario_with_json:
 * @self: a scenario
 * @root: (transfer none): what the new one says
 * @error: return location, in the domain %QUO_SCENARIO_ERROR
 *
 * Returns: (transfer full) (nullable): the new scenario, or %NULL when @root is no
 *   scenario
 */
QuoScenario *
quo_scenario_with_json (QuoScenario  *self,
                        QuoJson      *root,
                        GError      **error)
{
  g_return_val_if_fail (self != NULL && root != NULL, NULL);

  return quo_scenario_new_from_edit (self, root, error);
}

/* Takes @value, and returns it with the spelling of @old wherever the two are equal.
 * json-glib loses the spelling of numbers, and those past 2^63. */
static QuoJson *
keep_spelling (const QuoJson *old,
               QuoJson       *value)
{
  g_autoptr (JsonNode) node = quo_json_to_glib (old);
  g_autoptr (QuoJson) same = quo_json_from_glib (node, NULL);
  QuoJson *kept;

  if (same != NULL && quo_json_equal (same, value))
    {
      quo_json_unref (value);
      return quo_json_ref (old);
    }
  if (quo_json_kind (value) != QUO_JSON_OBJECT)
    {
      quo_json_set_span (value, quo_json_span (old));
      return value;
    }

  kept = quo_json_new_object ();
  quo_json_set_span (kept, quo_json_span (old));
  for (guint i = 0; i < quo_json_length (value); i++)
    {
      const char *key = quo_json_key (value, i);
      const QuoJson *mate = quo_json_get (old, key);
      QuoJson *member = quo_json_ref (quo_json_nth (value, i));

      quo_json_add (kept, key, mate != NULL ? keep_spelling (mate, member) : member);
    }
  quo_json_unref (value);

  return kept;
}

/**
 * quo_scenario_with_action_at:
 * @self: a scenario
 * @nth: an action of its script
 * @action: (transfer none): what stands there instead
 * @error: return location, in the domain %QUO_SCENARIO_ERROR
 *
 * Returns: (transfer full) (nullable): the new scenario, or %NULL when there is no
 *   such action
 */
QuoScenario *
quo_scenario_with_action_at (QuoScenario  *self,
                             guint         nth,
                             JsonObject   *action,
                             GError      **error)
{
  QuoJson *item;

  g_return_val_if_fail (self != NULL && action != NULL, NULL);
  g_return_val_if_fail (nth < self->script->len, NULL);

  item = action_from_glib (action, error);
  if (item == NULL)
    return NULL;

  const QuoJson *script = quo_json_get (self->root, "script");

  item = keep_spelling (quo_json_nth (script, nth), item);

  return with_script (self, quo_json_with_nth (script, nth, item), error);
}

/**
 * quo_scenario_without_action:
 * @self: a scenario
 * @nth: an action of its script
 *
 * Returns: (transfer full): the new scenario; @self again where something else in
 *   it needs the action
 */
QuoScenario *
quo_scenario_without_action (QuoScenario *self,
                             guint        nth)
{
  QuoScenario *scenario;

  g_return_val_if_fail (self != NULL && nth < self->script->len, NULL);

  scenario = with_script (self,
                          quo_json_without_nth (quo_json_get (self->root,
                                                              "script"), nth),
                          NULL);

  return scenario != NULL ? scenario : quo_scenario_ref (self);
}

/* Three decimals are a pixel on a large screen. */
static QuoJson *
new_position (double x,
              double y)
{
  QuoJson *position = quo_json_new_array ();
  double coordinates[2] = { x, y };

  for (guint i = 0; i < 2; i++)
    {
      double c = isfinite (coordinates[i]) ? coordinates[i] : 0.5;

      quo_json_append (position,
                       quo_json_new_double (round (CLAMP (c, 0, 1) * 1000)
                                            / 1000));
    }

  return position;
}

/**
 * quo_scenario_with_position:
 * @self: a scenario
 * @node: index of a node
 * @x: across, brought into 0 to 1 and rounded to a thousandth
 * @y: down, likewise
 *
 * Returns: (transfer full): the new scenario
 */
QuoScenario *
quo_scenario_with_position (QuoScenario *self,
                            guint        node,
                            double       x,
                            double       y)
{
  return quo_scenario_with_positions (self, node, 1, (double[]) { x, y });
}

/* Does the same for @n nodes from @first on. @coordinates has the x and y of each in turn. */
QuoScenario *
quo_scenario_with_positions (QuoScenario  *self,
                             guint         first,
                             guint         n,
                             const double *coordinates)
{
  g_return_val_if_fail (self != NULL && first + n <= self->n_nodes, NULL);

  g_autoptr (QuoJson) nowhere = quo_json_new_object ();
  QuoJson *nodes = quo_json_ref (quo_json_get (self->root, "nodes"));

  for (guint i = first; i < first + n; i++, coordinates += 2)
    {
      g_autoptr (QuoJson) old = nodes;
      g_autofree char *id = quo_scenario_participant (self, i);
      const QuoJson *all = quo_json_get (old, "at");
      QuoJson *at = new_position (coordinates[0], coordinates[1]);

      nodes = self->prefix != NULL
                ? quo_json_with (old, "at", quo_json_with (all != NULL ? all : nowhere, id, at))
                : quo_json_with_nth (old, i, quo_json_with (quo_json_nth (old, i), "at", at));
    }

  return quo_scenario_with_root (self, quo_json_with (self->root, "nodes", nodes), NULL);
}

/**
 * quo_scenario_action_json:
 * @self: a scenario
 * @nth: an action of its script
 *
 * Returns: (transfer full): the action as the script has it
 */
JsonObject *
quo_scenario_action_json (QuoScenario *self,
                          guint        nth)
{
  g_autoptr (JsonNode) node = NULL;

  g_return_val_if_fail (self != NULL && nth < self->script->len, NULL);

  node = quo_json_to_glib (quo_json_nth (quo_json_get (self->root, "script"),
                                         nth));

  return json_node_dup_object (node);
}

/**
 * quo_scenario_with_clients:
 * @self: a scenario
 *
 * Returns: (transfer full): @self with one client at its first node and one at its last,
 *   who read and write the same key for ever; where the protocol takes no writes they
 *   only read, and where it takes no reads there are none
 */
QuoScenario *
quo_scenario_with_clients (QuoScenario *self)
{
  static const char * const names[] = { "alice", "bob" };
  g_autoptr (GString) clients = g_string_new ("[");
  guint ops;

  g_return_val_if_fail (self != NULL, NULL);

  ops = self->protocol->declaration.ops;
  if ((ops & QUO_TAKES (QUO_OP_READ)) == 0)
    return quo_scenario_ref (self);

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    {
      g_autofree char *node =
        quo_scenario_participant (self, i == 0 ? 0 : self->n_nodes - 1);

      g_string_append_printf (
        clients,
        "%s{ \"id\": \"%s\", \"at\": \"%s\", "
        "\"workload\": { \"rate\": \"3/s\", \"reads\": %s } }",
        i > 0 ? ", " : "", names[i], node,
        (ops & QUO_TAKES (QUO_OP_WRITE)) != 0 ? "0.5" : "1");
    }
  g_string_append_c (clients, ']');

  QuoScenario *busy = quo_scenario_with_value (self, "/clients", clients->str, NULL);

  return busy != NULL ? busy : quo_scenario_ref (self);
}

/* Returns the member without which a client or an operation may stay, or NULL. @refused is the
 * member of @item that has the error, or NULL. */
static const char *
find_refused_setting (const char    *section,
                      const QuoJson *item,
                      const char    *refused)
{
  static const char * const of_operations[] = { "level", "using", NULL };

  if (strcmp (section, "script") == 0)
    return refused != NULL && g_strv_contains (of_operations, refused) ? refused : NULL;
  if (strcmp (section, "clients") != 0)
    return NULL;
  if (refused != NULL && strcmp (refused, "id") != 0 && quo_json_get (item, refused) != NULL)
    return refused;

  return quo_json_get (item, "workload") != NULL ? "workload" : NULL;
}

/* Returns @root without the item at @pointer, which the new protocol has refused.
 * Returns NULL if the scenario needs it. */
static QuoJson *
without_stranger (const QuoJson *root,
                  const char    *pointer)
{
  static const char * const lists[] = { "script", "expect", "story", "chaos", "clients",
                                        "options", "initial", "network", "disk", NULL };
  g_auto (GStrv) steps = g_strsplit (pointer, "/", 5);
  const QuoJson *section = g_strv_length (steps) > 1 ? quo_json_get (root, steps[1]) : NULL;
  guint nth;

  if (section == NULL || strcmp (steps[1], "nodes") == 0 || strcmp (steps[1], "protocol") == 0)
    return NULL;
  if (steps[2] == NULL || !g_strv_contains (lists, steps[1]))
    return quo_json_without (root, steps[1]);
  if (quo_json_kind (section) == QUO_JSON_OBJECT)
    return quo_json_length (section) > 1
             ? quo_json_with (root, steps[1], quo_json_without (section, steps[2]))
             : quo_json_without (root, steps[1]);

  nth = (guint) g_ascii_strtoull (steps[2], NULL, 10);
  if (nth >= quo_json_length (section))
    return NULL;

  const QuoJson *item = quo_json_nth (section, nth);
  const char *setting = find_refused_setting (steps[1], item, steps[3]);

  if (setting != NULL)
    return quo_json_with (root, steps[1],
                          quo_json_with_nth (section, nth, quo_json_without (item, setting)));
  if (quo_json_length (section) == 1)
    return quo_json_without (root, steps[1]);

  return quo_json_with (root, steps[1], quo_json_without_nth (section, nth));
}

/* Takes @self. Clients that have lost their workload get one of reads, if the protocol
 * allows that. */
static QuoScenario *
with_readers (QuoScenario   *self,
              const QuoJson *clients)
{
  for (guint i = 0; i < quo_json_length (clients); i++)
    {
      g_autofree char *path = g_strdup_printf ("/clients/%u/workload", i);
      QuoScenario *busy;

      if (quo_json_get (quo_json_nth (clients, i), "workload") == NULL
          || quo_scenario_n_values (self, path) > 0)
        continue;
      busy = quo_scenario_with_value_json (self, path,
                                           "{ \"rate\": \"5/s\", \"reads\": 1 }", NULL);
      if (busy == NULL)
        continue;
      quo_scenario_unref (self);
      self = busy;
    }

  return self;
}

/**
 * quo_scenario_with_protocol:
 * @self: a scenario
 * @protocol: what the nodes run from now on
 * @error: return location, in the domain %QUO_SCENARIO_ERROR
 *
 * Options, actions and expectations that @protocol does not know go, and so do a lesson's
 * controls. Clients who may not write read. quo_scenario_list_removed() names what is gone.
 *
 * Returns: (transfer full) (nullable): the new scenario, or %NULL when the protocol cannot
 *   run on these nodes
 */
QuoScenario *
quo_scenario_with_protocol (QuoScenario        *self,
                            const QuoProtocol  *protocol,
                            GError            **error)
{
  g_autoptr (QuoJson) root = NULL;

  g_return_val_if_fail (self != NULL && protocol != NULL, NULL);

  if (self->protocol == protocol)
    return quo_scenario_ref (self);
  root = quo_lesson_without_controls (self->root);
  quo_json_replace (&root, "protocol", quo_json_new_string (protocol->declaration.id));
  for (;;)
    {
      g_autoptr (GError) refusal = NULL;
      g_autoptr (QuoScenario) next = quo_scenario_new_from_edit (self, root, &refusal);
      QuoJson *less;

      if (next != NULL)
        return with_readers (g_steal_pointer (&next), quo_json_get (self->root, "clients"));
      less = without_stranger (root, quo_scenario_error_pointer (refusal));
      if (less == NULL)
        {
          g_propagate_error (error, g_steal_pointer (&refusal));
          return NULL;
        }
      quo_json_unref (root);
      root = less;
    }
}
