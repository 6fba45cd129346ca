/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario/automatic-until.h"

#include "scenario/reader/reader-private.h"

gboolean
quo_scenario_has_automatic_until (QuoScenario *self)
{
  const QuoJson *mark = quo_json_get (self->root, QUO_AUTOMATIC_UNTIL);

  return mark != NULL && quo_json_truth (mark);
}

/* Returns a new reference to a scenario that has or lacks the key, and the same duration. */
QuoScenario *
quo_scenario_with_automatic_until (QuoScenario *self, gboolean is_automatic)
{
  if (is_automatic == quo_scenario_has_automatic_until (self))
    return quo_scenario_ref (self);

  QuoJson *root = quo_json_ref (self->root);

  quo_json_replace (&root, QUO_AUTOMATIC_UNTIL, is_automatic ? quo_json_new_bool (TRUE) : NULL);

  QuoScenario *next = quo_scenario_with_root (self, root, NULL);

  g_assert (next != NULL);
  return next;
}

/**
 * quo_scenario_with_computed_until:
 *
 * Sets "until". Unlike a duration that the user sets with quo_scenario_with_value(), it stays
 * automatic if it was.
 *
 * Returns: (transfer full): the new scenario, or @self if it cannot end at that time
 */
QuoScenario *
quo_scenario_with_computed_until (QuoScenario *self, QuoTime until)
{
  if (until == self->until)
    return quo_scenario_ref (self);

  QuoJson *value = quo_json_new_time (until);
  g_autoptr (QuoJson) root = quo_json_with (self->root, "until", value);
  QuoScenario *next = quo_scenario_fits (self, &quo_form_duration, value)
                        ? quo_scenario_read_edit (self, root, QUO_EDIT_SEED_OR_END, NULL)
                        : NULL;

  return next != NULL ? next : quo_scenario_ref (self);
}

/* Whether both have the same keys that decide how a run goes, apart from its end. */
gboolean
quo_scenario_equal_but_for_until (QuoScenario *self, QuoScenario *other)
{
  for (const QuoKey *key = quo_form_other_run.keys; key->name != NULL; key++)
    {
      const QuoJson *own = quo_json_get (self->root, key->name);
      const QuoJson *others = quo_json_get (other->root, key->name);
      gboolean is_same
        = own == others || (own != NULL && others != NULL && quo_json_equal (own, others));

      if (!is_same && !g_str_equal (key->name, "until"))
        return FALSE;
    }
  return TRUE;
}

/* Like quo_scenario_new_from_file(), for a new sketch: its duration is automatic. */
QuoScenario *
quo_scenario_new_from_starter (const char *path, GError **error)
{
  g_autoptr (QuoScenario) starter = quo_scenario_new_from_file (path, error);

  return starter != NULL ? quo_scenario_with_automatic_until (starter, TRUE) : NULL;
}
