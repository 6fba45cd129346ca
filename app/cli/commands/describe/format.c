/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "cli/commands/describe/format.h"

#include "cli/output/columns.h"
#include "cli/output/json.h"
#include "scenario/form.h"

#define NAME_WIDTH 20

/* Adds an entry to @json, or prints it if that is NULL. */
static void
add_entry (JsonBuilder *json, const char *name, const char *summary, const QuoKey *key)
{
  gboolean is_required = key != NULL && key->presence == QUO_KEY_REQUIRED;

  if (json == NULL)
    {
      g_autofree char *label = g_strdup_printf (is_required ? _ ("%s (required)") : "%s", name);

      quo_cli_entry (label, NAME_WIDTH, _ (summary));
      if (key != NULL)
        quo_cli_entry ("", NAME_WIDTH, _ (key->form->expected));
      return;
    }
  json_builder_begin_object (json);
  quo_cli_json_text (json, "id", name);
  quo_cli_json_text (json, "summary", _ (summary));
  if (key != NULL)
    {
      quo_cli_json_text (json, "value", _ (key->form->expected));
      quo_cli_json_bool (json, "required", is_required);
    }
  json_builder_end_object (json);
}

/* @topic is "scenario", "actions" or an action. For any other, returns FALSE and prints nothing. */
gboolean
quo_describe_format (const char *topic, gboolean is_json)
{
  const QuoVariant *action = quo_form_action.variants;

  while (action->name != NULL && !g_str_equal (action->name, topic))
    action++;

  const QuoKey *keys = g_str_equal (topic, "scenario") ? quo_form_scenario.keys : action->keys;

  if (keys == NULL && !g_str_equal (topic, "actions"))
    return FALSE;

  g_autoptr (JsonBuilder) json
    = is_json ? quo_cli_json_new_list (keys != NULL ? "keys" : "actions") : NULL;

  if (!is_json && action->name != NULL)
    quo_cli_item ("", _ ("%s: %s"), action->name, _ (action->summary));
  for (const QuoKey *key = keys; key != NULL && key->name != NULL; key++)
    add_entry (json, key->name, key->summary, key);
  for (action = quo_form_action.variants; keys == NULL && action->name != NULL; action++)
    add_entry (json, action->name, action->summary, NULL);
  if (is_json)
    quo_cli_json_print_list (json);
  return TRUE;
}
