/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Rewrites what a file of an earlier version says, so that it keeps its meaning. */

#include "scenario/migrate.h"

#include "scenario/migrate-filters.h"
#include "scenario/scenario-private.h"

/**
 * quo_scenario_is_saved_before:
 * @self: a scenario
 * @minor: of a version 0.@minor.0
 *
 * Returns: whether its "saved-with" names an earlier version
 */
gboolean
quo_scenario_is_saved_before (QuoScenario *self, guint minor)
{
  const char *version = quo_json_get_text (quo_json_get (self->root, "saved-with"), "version");

  return version != NULL && g_str_has_prefix (version, "0.") && g_ascii_isdigit (version[2])
         && g_ascii_strtoull (version + 2, NULL, 10) < minor;
}

/* Before 0.3.0, no "remove" is an eviction. Options decide which nodes are caches, and an edit may
 * change them, so every "remove" that names a node says this. */
static QuoJson *
keep_removals (const QuoJson *script)
{
  QuoJson *kept = quo_json_new_array ();

  for (guint i = 0; i < quo_json_length (script); i++)
    {
      QuoJson *action = quo_json_ref (quo_json_nth (script, i));

      if (g_strcmp0 (quo_json_get_text (action, "do"), "remove") == 0
          && quo_json_get (action, "node") != NULL && quo_json_get (action, "evict") == NULL)
        quo_json_replace (&action, "evict", quo_json_new_bool (FALSE));
      quo_json_append (kept, action);
    }

  return kept;
}

/* Returns @value with the script at @path migrated, if there is one. */
static QuoJson *
migrate_script (QuoJson *value, const char *const *path)
{
  if (*path == NULL)
    return quo_json_kind (value) == QUO_JSON_ARRAY ? keep_removals (value) : quo_json_ref (value);

  QuoJson *member = quo_json_get (value, *path);

  return member != NULL ? quo_json_with (value, *path, migrate_script (member, path + 1))
                        : quo_json_ref (value);
}

static QuoJson *
migrate_scripts (QuoScenario *self)
{
  static const char *const own[] = { "script", NULL };
  static const char *const narrated[] = { "saved-with", "told-of", "with", "script", NULL };

  if (!quo_scenario_is_saved_before (self, 3)
      || quo_declaration_find_command (&self->protocol->declaration, "evict") < 0)
    return quo_json_ref (self->root);

  g_autoptr (QuoJson) partly = migrate_script (self->root, own);

  return migrate_script (partly, narrated);
}

/**
 * quo_scenario_migrate:
 * @self: a scenario as its file has it
 * @error: return location, in the domain %QUO_SCENARIO_ERROR
 *
 * Returns: (transfer full) (nullable): a scenario that means the same under any "saved-with"
 */
QuoScenario *
quo_scenario_migrate (QuoScenario *self, GError **error)
{
  g_autoptr (QuoJson) partly = migrate_scripts (self);
  g_autoptr (QuoJson) root = quo_scenario_migrate_filters (self, partly);

  if (root == self->root || quo_json_equal (root, self->root))
    return quo_scenario_ref (self);
  return quo_scenario_new_from_tree (self->name, root, error);
}
