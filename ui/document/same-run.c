/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/same-run.h"

#include "scenario/presentation.h"
#include "json/members.h"

static QuoJson *
without_presentation (QuoScenario *scenario)
{
  static const char *const keys[] = { QUO_PRESENTATION_KEYS };
  QuoJson *root = quo_json_ref (quo_scenario_json (scenario));

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    quo_json_replace (&root, keys[i], NULL);
  return root;
}

/* Whether the two are equal, or differ only in how their run is drawn and narrated. */
gboolean
quo_only_presentation_differs (QuoScenario *one, QuoScenario *other)
{
  g_autoptr (QuoJson) first = without_presentation (one);
  g_autoptr (QuoJson) second = without_presentation (other);

  return quo_json_equal (first, second) || quo_scenario_equal (one, other);
}

/* As above, but their scripts may also differ, and what an edit of a script changes with it. */
gboolean
quo_only_script_differs (QuoScenario *one, QuoScenario *other)
{
  static const char *const keys[] = { "script", "until", "task", "saved-with" };
  g_autoptr (QuoJson) first = without_presentation (one);
  g_autoptr (QuoJson) second = without_presentation (other);

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    {
      quo_json_replace (&first, keys[i], NULL);
      quo_json_replace (&second, keys[i], NULL);
    }
  return quo_json_equal (first, second);
}
