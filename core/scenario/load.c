/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Reads a scenario from text, which it keeps for the writer. */

#include "scenario/language.h"
#include "scenario/migrate.h"
#include "scenario/reader/reader-private.h"
#include "json/scan.h"

#include <string.h>

/* Takes @text, which ends with a zero after @length bytes. */
static QuoScenario *
new_from_text (const char *name, char *text, gsize length, GError **error)
{
  g_autofree char *own = text;
  g_autoptr (GError) json_error = NULL;
  g_autoptr (QuoJson) root = quo_json_scan_jsonc (name, text, length, &json_error);
  g_autoptr (QuoScenario) written = NULL;
  QuoScenario *self;

  if (root == NULL)
    return quo_scenario_fail_json (name, g_steal_pointer (&json_error), error);

  written = quo_scenario_new_from_tree (name, root, error);
  if (written == NULL)
    {
      quo_reader_find_more_errors (name, root, length, error);
      return NULL;
    }
  self = quo_scenario_migrate (written, error);
  if (self == NULL)
    return NULL;

  self->source = g_new0 (QuoSource, 1);
  g_atomic_ref_count_init (&self->source->ref_count);
  self->source->text = g_steal_pointer (&own);
  self->source->length = length;
  self->source->root = quo_json_ref (written->root);

  return self;
}

/* Takes @read, which may be NULL. A bundled scenario is shown in one language. */
static QuoScenario *
settle_origin (QuoScenario *read)
{
  g_autoptr (QuoScenario) self = read;

  if (self == NULL)
    return NULL;
  quo_scenario_find_origin (self);

  return quo_scenario_lacks_translation (self) ? quo_scenario_in_english (self)
                                               : g_steal_pointer (&self);
}

static char *
copy_text (const char *data, gsize length)
{
  char *text = g_malloc (length + 1);

  if (length > 0)
    memcpy (text, data, length);
  text[length] = 0;

  return text;
}

/**
 * quo_scenario_new_from_data:
 * @name: what to call it in messages, as a rule the file's name
 * @data: JSON, not trusted
 * @length: its bytes
 * @error: return location, in the domain %QUO_SCENARIO_ERROR
 *
 * Reads a scenario. A message has the form `NAME:LINE:COLUMN: /pointer: what was
 * found and what was expected`.
 *
 * Returns: (transfer full) (nullable): the scenario, or %NULL with @error set
 */
QuoScenario *
quo_scenario_new_from_data (const char *name, const char *data, gsize length, GError **error)
{
  g_return_val_if_fail (name != NULL, NULL);
  g_return_val_if_fail (data != NULL || length == 0, NULL);

  return settle_origin (new_from_text (name, copy_text (data, length), length, error));
}

/**
 * quo_scenario_with_source:
 * @self: a scenario
 * @text: an edited version of its text
 * @length: its bytes
 * @error: return location, in the domain %QUO_SCENARIO_ERROR
 *
 * Unlike quo_scenario_new_from_data(), remembers the run that each fact was written for.
 *
 * Returns: (transfer full) (nullable): the new scenario, or %NULL with @error set
 */
QuoScenario *
quo_scenario_with_source (QuoScenario *self, const char *text, gsize length, GError **error)
{
  g_return_val_if_fail (self != NULL, NULL);

  g_autoptr (QuoScenario) scenario
    = new_from_text (self->name, copy_text (text, length), length, error);

  if (scenario == NULL)
    return NULL;
  scenario->command = g_strdupv (self->command);
  quo_facts_inherit (scenario, self);
  quo_scenario_inherit_origin (scenario, self);

  return self->is_english ? quo_scenario_in_english (scenario) : g_steal_pointer (&scenario);
}

/**
 * quo_scenario_new_from_file:
 * @path: a file's name
 * @error: return location, in the domain %QUO_SCENARIO_ERROR
 *
 * Reads a scenario as quo_scenario_new_from_data() does.
 *
 * Returns: (transfer full) (nullable): the scenario, or %NULL with @error set
 */
QuoScenario *
quo_scenario_new_from_file (const char *path, GError **error)
{
  g_autoptr (GError) json_error = NULL;
  char *text;
  gsize length;

  g_return_val_if_fail (path != NULL, NULL);

  if (!quo_json_read_file (path, &text, &length, &json_error))
    return quo_scenario_fail_json (path, g_steal_pointer (&json_error), error);

  g_autofree char *name = g_filename_display_name (path);

  return settle_origin (new_from_text (name, text, length, error));
}
