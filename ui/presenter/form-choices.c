/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "presenter/form-choices.h"

#include "check/check.h"
#include "presenter/form-words.h"
#include "scenario/main-options.h"
#include "scenario/preset.h"

#define CHOICES_MAX 100

static void
add_ids (GStrvBuilder *choices, gconstpointer table, gsize width)
{
  for (const char *at = table; at != NULL && *(const char *const *) at != NULL; at += width)
    g_strv_builder_add (choices, *(const char *const *) at);
}

#define ADD_IDS(choices, table) add_ids ((choices), (table), (table) != NULL ? sizeof *(table) : 0)

/**
 * quo_form_choices:
 * @key: of a member of something in a scenario
 *
 * Returns: (transfer full) (nullable): what a person may want to choose from; anything
 *   else can be typed. %NULL where there is nothing to choose.
 */
char **
quo_form_choices (QuoScenario *scenario, const char *key)
{
  static const char *const truths[] = { "true", "false", NULL };
  static const char *const of_nodes[]
    = { "node", "from", "to", "centre", "look-at", "nodes", NULL };
  static const char *const of_truths[] = { "one-way", "fifo", "reorder", NULL };
  g_autoptr (GStrvBuilder) choices = g_strv_builder_new ();
  const QuoDeclaration *declaration = &quo_scenario_protocol (scenario)->declaration;
  guint n_nodes = quo_scenario_n_nodes (scenario);
  guint n_all = n_nodes + quo_scenario_n_clients (scenario);
  gboolean is_client = g_str_equal (key, "client");
  gboolean is_node = g_strv_contains (of_nodes, key);
  guint first = is_client ? n_nodes : 0;

  for (guint i = first; (is_client || is_node) && i < MIN (n_all, first + CHOICES_MAX); i++)
    {
      g_autofree char *name = quo_scenario_participant (scenario, i);

      g_strv_builder_add (choices, name);
    }
  for (guint i = 0; is_node && i < quo_declaration_n_roles (declaration); i++)
    {
      g_autofree char *role = g_strconcat ("@", declaration->roles[i].id, NULL);

      g_strv_builder_add (choices, role);
    }
  if (g_str_equal (key, "timer"))
    ADD_IDS (choices, declaration->timers);
  else if (g_str_equal (key, "kind") || g_str_equal (key, "message"))
    ADD_IDS (choices, declaration->messages);
  else if (g_str_equal (key, "option"))
    ADD_IDS (choices, declaration->options);
  else if (g_str_equal (key, "invariant"))
    ADD_IDS (choices, declaration->invariants);
  else if (g_str_equal (key, "field"))
    ADD_IDS (choices, declaration->fields);
  else if (g_str_equal (key, "note"))
    ADD_IDS (choices, declaration->notes);
  else if (g_str_equal (key, "model"))
    for (guint i = 0; i < QUO_N_MODELS; i++)
      g_strv_builder_add (choices, quo_model_spec ((QuoModel) i)->id);
  else if (g_strv_contains (of_truths, key))
    g_strv_builder_addv (choices, (const char **) truths);

  char **list = g_strv_builder_end (choices);

  if (list[0] == NULL)
    g_clear_pointer (&list, g_strfreev);
  return list;
}

/* Returns the QuoOptionSpec of each unfolded option. A preset's settings replace them. */
GPtrArray *
quo_scenario_leading_options (QuoScenario *scenario)
{
  g_auto (GStrv) settings = quo_preset_settings (scenario);

  return settings[0] != NULL ? g_ptr_array_new () : quo_scenario_main_options (scenario);
}

char *
quo_option_title (const QuoDeclaration *declaration, const QuoOptionSpec *option)
{
  const QuoMainOption *declared = quo_main_option_find (declaration, option->id);

  return declared != NULL ? quo_main_option_title (declared, declaration)
                          : quo_title_of (option->id);
}

GStrv
quo_option_list_value_titles (const QuoOptionSpec *option)
{
  g_autoptr (GStrvBuilder) titles = g_strv_builder_new ();

  for (guint i = 0; option->values != NULL && option->values[i] != NULL; i++)
    {
      const char *declared = quo_option_value_title (option, option->values[i]);
      g_autofree char *derived = quo_title_of (option->values[i]);

      g_strv_builder_add (titles, declared != NULL ? declared : derived);
    }
  return g_strv_builder_end (titles);
}
