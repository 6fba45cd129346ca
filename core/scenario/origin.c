/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario/origin.h"

#include "base/data-path.h"
#include "scenario/digest.h"
#include "scenario/lesson-private.h"
#include "scenario/preset.h"

#include <string.h>

static gboolean
is_in_data_folder (const char *path, const char *name)
{
  g_autofree char *folder = quo_data_path (name);
  g_autofree char *prefix = g_canonicalize_filename (folder, NULL);
  g_autofree char *whole = g_canonicalize_filename (path, NULL);

  return g_str_has_prefix (whole, prefix) && G_IS_DIR_SEPARATOR (whole[strlen (prefix)]);
}

/* Marks @self, which is not shared yet, if its name is that of a file in the data folder. */
void
quo_scenario_find_origin (QuoScenario *self)
{
  self->is_starter
    = is_in_data_folder (self->name, "start") || is_in_data_folder (self->name, "starters");
  if (self->is_starter || is_in_data_folder (self->name, "scenarios"))
    self->bundled = quo_json_ref (self->root);
}

static gboolean
has_bundled_text (QuoScenario *self, const char *key)
{
  const char *text = quo_json_get_text (self->bundled, key);

  return text != NULL && g_strcmp0 (text, quo_json_get_text (self->root, key)) == 0;
}

/* Whether @self, which may be NULL, is bundled and was edited in a way that may change its run. */
gboolean
quo_scenario_is_edited_example (QuoScenario *self)
{
  return self != NULL && self->bundled != NULL
         && !quo_scenario_trees_run_alike (self->bundled, self->root);
}

/* Whether the title may state an outcome that the run no longer has. That of a starter names a
 * protocol, and that of a preset a database. @self may be NULL. */
gboolean
quo_scenario_has_outdated_title (QuoScenario *self)
{
  if (!quo_scenario_is_edited_example (self) || self->is_starter
      || !has_bundled_text (self, "title"))
    return FALSE;

  g_auto (GStrv) settings = quo_preset_settings (self);

  return settings[0] == NULL;
}

/* Whether @self, which may be NULL, is bundled and has no step that a user has written. */
gboolean
quo_scenario_has_bundled_story (QuoScenario *self)
{
  const QuoJson *story = self != NULL ? quo_json_get (self->bundled, "story") : NULL;

  if (story == NULL || quo_json_length (story) != self->story->len)
    return FALSE;
  for (guint i = 0; i < self->story->len; i++)
    if (!g_str_equal (quo_json_get_text (quo_json_nth (story, i), "text"),
                      quo_json_get_text (quo_scenario_step_json (self, i), "text")))
      return FALSE;
  return TRUE;
}

/* Like quo_scenario_summary(), but "" for the summary of a bundled scenario that was edited. */
const char *
quo_scenario_current_summary (QuoScenario *self)
{
  return has_bundled_text (self, "summary") && quo_scenario_is_edited_example (self)
           ? ""
           : self->summary;
}

static QuoScenario *
without_starter_text (QuoScenario *self, const char *key)
{
  if (!self->is_starter || !has_bundled_text (self, key))
    return quo_scenario_ref (self);
  return quo_scenario_with_root (self, quo_json_without (self->root, key), NULL);
}

/* Returns a new reference to @self without its summary, if that is a starter's. */
QuoScenario *
quo_scenario_without_starter_summary (QuoScenario *self)
{
  return without_starter_text (self, "summary");
}

/* Returns a new reference to @self without its title, if that is a starter's. Such a title names a
 * protocol, so it becomes false when the protocol changes. */
QuoScenario *
quo_scenario_without_starter_title (QuoScenario *self)
{
  return without_starter_text (self, "title");
}
