/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A whole scenario as text. */

#include "scenario/focus.h"
#include "scenario/writer/writer-private.h"

#include <string.h>

/**
 * quo_scenario_to_json:
 * @self: a scenario
 *
 * Parts that were not edited keep their layout, their order of keys and their spelling.
 *
 * Returns: (transfer full): the scenario as a text
 */
char *
quo_scenario_to_json (QuoScenario *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  return self->source != NULL ? quo_layout_keep (self)
                              : quo_scenario_to_tidy_json (self);
}

/**
 * quo_scenario_to_tidy_json:
 * @self: a scenario
 *
 * Returns: (transfer full): the scenario in one layout and with its keys in one
 *   order, as a text that ends with a line's end
 */
char *
quo_scenario_to_tidy_json (QuoScenario *self)
{
  GString *out = g_string_new (NULL);
  QuoLayout layout;

  g_return_val_if_fail (self != NULL, NULL);

  quo_layout_init (&layout);
  quo_writer_add (&self->protocol->declaration, &layout, &quo_form_scenario,
                  self->root, QUO_LINES_AS_FITS, out);
  quo_layout_clear (&layout);
  g_string_append_c (out, '\n');

  return g_string_free (out, FALSE);
}

/**
 * quo_scenario_equal:
 * @self: a scenario
 * @other: another
 *
 * Returns: whether both have the same values in the same spelling; the order of keys
 *   and "saved-with" do not count
 */
gboolean
quo_scenario_equal (QuoScenario *self,
                    QuoScenario *other)
{
  g_return_val_if_fail (self != NULL && other != NULL, FALSE);

  if (self == other)
    return TRUE;

  g_autoptr (QuoJson) own = quo_json_without (self->root, "saved-with");
  g_autoptr (QuoJson) others = quo_json_without (other->root, "saved-with");

  return quo_json_equal (own, others);
}

static QuoJson *
without_narration (QuoScenario *self)
{
  static const char *const keys[] = {
    "lesson", "story", "summary", "conclusion", "figures", "generated-steps", "hidden-steps",
    "written-for",
  };
  QuoJson *root = quo_json_without (self->root, "saved-with");

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    quo_json_replace (&root, keys[i], NULL);
  return root;
}

/**
 * quo_scenario_equal_but_for_narration:
 *
 * Like quo_scenario_equal(), but “lesson”, “story”, “summary”, “conclusion” and “figures” may differ.
 * Without “until”, a late narration step prolongs the run, so the end times must be equal too.
 */
gboolean
quo_scenario_equal_but_for_narration (QuoScenario *self, QuoScenario *other)
{
  g_return_val_if_fail (self != NULL && other != NULL, FALSE);

  g_autoptr (QuoJson) own = without_narration (self);
  g_autoptr (QuoJson) others = without_narration (other);

  return quo_json_equal (own, others) && quo_scenario_until (self) == quo_scenario_until (other);
}
