/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Applies a recipe's "simulation" to the preset of its database. */

#include "advise/recipe-scenario.h"

#include "base/gettext.h"
#include "json/members.h"
#include "json/scan.h"

/* Every preset has the nodes A, B and C, and A leads at first if any node does. The partition
 * outlasts the staleness bound, and the ending waits longer than the quiet period, that the runs
 * are checked with. */
static const char trial_text[]
  = "{ \"until\": \"16s\","
    "  \"clients\": [{ \"id\": \"alice\", \"at\": \"A\" }, { \"id\": \"bob\", \"at\": \"B\" },"
    "                { \"id\": \"carol\", \"at\": \"C\" }],"
    "  \"client\": { \"tries\": 1, \"timeout\": \"500ms\", \"workload\":"
    "    { \"rate\": \"10/s\", \"reads\": 0.6, \"keys\": 3, \"start\": \"500ms\" } },"
    "  \"script\": [{ \"at\": \"2s\", \"do\": \"isolate\", \"node\": \"A\", \"lasts\": \"3s\" },"
    "               { \"at\": \"6s\", \"do\": \"crash\", \"node\": \"B\", \"lasts\": \"1500ms\" }],"
    "  \"ending\": { \"at\": \"8s\", \"wait\": \"6s\" } }";

/* Returns @object with the members of @changes, which may be NULL. A null removes a member. */
static QuoJson *
overlay (const QuoJson *object, const QuoJson *changes)
{
  QuoJson *result = quo_json_ref (object);

  for (guint i = 0; changes != NULL && i < quo_json_length (changes); i++)
    {
      const QuoJson *value = quo_json_nth (changes, i);

      quo_json_replace (&result, quo_json_key (changes, i),
                        quo_json_kind (value) != QUO_JSON_NULL ? quo_json_ref (value) : NULL);
    }

  return result;
}

static QuoJson *
make_clients (const QuoJson *trial, const QuoJson *simulation)
{
  const QuoJson *sites = quo_json_get (trial, "clients");
  g_autoptr (QuoJson) behaviour
    = overlay (quo_json_get (trial, "client"), quo_json_get (simulation, "client"));
  QuoJson *clients = quo_json_new_array ();

  for (guint i = 0; i < quo_json_length (sites); i++)
    quo_json_append (clients, overlay (quo_json_nth (sites, i), behaviour));

  return clients;
}

/* The preset's own faults are replaced, but not the actions that elect its first leader. */
static QuoJson *
make_script (const QuoJson *preset, const QuoJson *faults)
{
  const QuoJson *own = quo_json_get (preset, "script");
  QuoJson *script = quo_json_new_array ();

  for (guint i = 0; own != NULL && i < quo_json_length (own); i++)
    if (g_strcmp0 (quo_json_get_text (quo_json_nth (own, i), "do"), "fire") == 0)
      quo_json_append (script, quo_json_ref (quo_json_nth (own, i)));
  for (guint i = 0; i < quo_json_length (faults); i++)
    quo_json_append (script, quo_json_ref (quo_json_nth (faults, i)));

  return script;
}

/**
 * quo_recipe_scenario:
 * @self: a recipe
 * @data_folder: contains the bundled scenarios
 * @error: return location
 *
 * Returns: (transfer full) (nullable): the database's preset with the recipe's settings,
 *   under a partition and a crash; %NULL if Quorate has no model of the recipe
 */
QuoScenario *
quo_recipe_scenario (const QuoRecipe *self, const char *data_folder, GError **error)
{
  static const char *const dropped[]
    = { "summary", "conclusion", "tags", "story", "expect", "experiment", "lesson", "figures" };
  static const char *const copied[] = { "until", "ending" };
  const QuoJson *simulation = self->simulation;

  if (simulation == NULL)
    {
      g_set_error_literal (error, QUO_ADVISE_ERROR, QUO_ADVISE_ERROR_INPUT,
                           _ ("Quorate cannot simulate this recipe"));
      return NULL;
    }

  g_autofree char *file
    = g_strconcat (quo_json_get_text (simulation, "preset"), ".quorate.json", NULL);
  g_autofree char *path = g_build_filename (data_folder, "scenarios", "presets", file, NULL);
  g_autoptr (QuoJson) preset = quo_json_scan_file (path, error);

  if (preset == NULL)
    return NULL;

  g_autoptr (QuoJson) trial = quo_json_scan ("trial", trial_text, sizeof trial_text - 1, NULL);
  g_autoptr (QuoJson) root = quo_json_ref (preset);
  const QuoJson *faults = quo_json_get (simulation, "script");
  const QuoJson *options = quo_json_get (preset, "options");

  for (guint i = 0; i < G_N_ELEMENTS (dropped); i++)
    quo_json_replace (&root, dropped[i], NULL);
  for (guint i = 0; i < G_N_ELEMENTS (copied); i++)
    quo_json_replace (&root, copied[i], quo_json_ref (quo_json_get (trial, copied[i])));
  if (options != NULL)
    quo_json_replace (&root, "options", overlay (options, quo_json_get (simulation, "options")));
  quo_json_replace (&root, "clients", make_clients (trial, simulation));
  quo_json_replace (&root, "script",
                    make_script (preset, faults != NULL ? faults : quo_json_get (trial, "script")));

  return quo_scenario_new_from_tree (self->id, root, error);
}
