/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "explore/variant.h"

#include "json/members.h"
#include "scenario/presentation.h"
#include "scenario/program.h"

/* Returns the scenario's document with @goals as its only expectations. It has no
 * random faults, and nothing that describes the original run. */
QuoJson *
quo_variant_base (QuoScenario    *scenario,
                  const QuoGoals *goals)
{
  static const char * const left_out[] = {
    QUO_PRESENTATION_KEYS, "chaos", "task", "saved-with", "summary", "tags", "preset",
    "experiment", "lesson", "automatic-until"
  };
  QuoJson *root = quo_goals_put (goals, quo_scenario_json (scenario));

  for (guint i = 0; i < G_N_ELEMENTS (left_out); i++)
    quo_json_replace (&root, left_out[i], NULL);

  return root;
}

/* Returns @base with @actions at the end of its script, and with @value, which it
 * takes, under @key. Returns NULL if that is no valid scenario. */
QuoScenario *
quo_variant_new (QuoScenario     *base,
                 const GPtrArray *actions,
                 const char      *key,
                 QuoJson         *value)
{
  g_autoptr (QuoJson) root = quo_json_with (quo_scenario_json (base), key, value);
  const QuoJson *old = quo_json_get (root, "script");
  QuoJson *script = quo_json_new_array ();

  for (guint i = 0; i < quo_json_length (old); i++)
    quo_json_append (script, quo_json_ref (quo_json_nth (old, i)));
  for (guint i = 0; i < actions->len; i++)
    quo_json_append (script, quo_json_ref (actions->pdata[i]));
  quo_json_replace (&root, "script", script);

  return quo_scenario_with_json (base, root, NULL);
}

/* Returns an empty list that owns its QuoJson actions. */
GPtrArray *
quo_variant_actions_new (void)
{
  return g_ptr_array_new_with_free_func ((GDestroyNotify) quo_json_unref);
}

QuoJson *
quo_variant_action (QuoTime     time,
                    const char *id)
{
  QuoJson *action = quo_json_new_object ();

  quo_json_add (action, "at", quo_json_new_time (time));
  quo_json_add_text (action, "do", id);

  return action;
}

/* Returns the name of a node or client. */
QuoJson *
quo_variant_name (QuoScenario *scenario,
                  guint        participant)
{
  g_autofree char *name = quo_scenario_participant (scenario, participant);

  return quo_json_new_string (name);
}

/* Whether the action is an operation of a client. */
gboolean
quo_variant_is_operation (const QuoJson *action)
{
  const char *id = quo_json_get_text (action, "do");

  return g_strv_contains (quo_op_names, id) || g_str_equal (id, "increment");
}

/* Keeps the first warning about a program's run in *@warning. Any thread may call it. */
void
quo_variant_keep_warning (QuoRun  *run,
                          char   **warning)
{
  char *text = quo_run_program_warning (run);

  if (text != NULL && !g_atomic_pointer_compare_and_exchange (warning, NULL, text))
    g_free (text);
}
