/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Changes an option together with the parts of the scenario that depend on it. */

#include "scenario/main-options.h"

#include "base/gettext.h"
#include "contract/conditions.h"
#include "scenario/graph.h"
#include "json/members.h"

/* Each new node makes the scenario anew, and a form tries the edit at every key. */
#define NEW_NODES_MAX 100

/* Replaces *@scenario with @next, and returns whether there is one. */
static gboolean
advance (QuoScenario **scenario, QuoScenario *next)
{
  quo_scenario_unref (*scenario);
  *scenario = next;
  return next != NULL;
}

static QuoScenario *
with_text (QuoScenario *self, const char *option, const char *text, GError **error)
{
  g_autofree char *path = g_strconcat ("/options/", option, NULL);
  g_autofree char *old = quo_scenario_value_json (self, path);

  if (*text != '\0')
    return quo_scenario_with_value (self, path, text, error);
  return old != NULL ? quo_scenario_without_value (self, path, error) : quo_scenario_ref (self);
}

static const QuoMainOption *
find_limit (QuoScenario *scenario, const QuoMainOption *option)
{
  return quo_main_option_find (&quo_scenario_protocol (scenario)->declaration, option->at_most);
}

static gboolean
has_effect (QuoScenario *scenario, const char *option)
{
  g_autoptr (QuoSimConfig) config = quo_scenario_config (scenario);
  int nth = quo_declaration_find_option (config->declaration, option);

  return quo_condition_holds (config, config->declaration->options[nth].needs);
}

static gint64
measure_excess (QuoScenario *scenario, const QuoMainOption *option)
{
  gint64 excess = quo_scenario_integer_option (scenario, option->option)
                  - quo_scenario_option_in_effect (scenario, find_limit (scenario, option));

  return excess > 0 && has_effect (scenario, option->option) ? excess : 0;
}

/* A file may exceed a limit already, so only a greater excess is refused. */
static gboolean
check_limits (QuoScenario *before, QuoScenario *after, GError **error)
{
  const QuoDeclaration *declaration = &quo_scenario_protocol (after)->declaration;

  for (const QuoOptionSpec *spec = declaration->options; spec->id != NULL; spec++)
    {
      const QuoMainOption *option = quo_main_option_find (declaration, spec->id);
      gboolean has_limit = option != NULL && option->at_most != NULL;

      if (!has_limit || measure_excess (after, option) <= measure_excess (before, option))
        continue;

      g_autofree char *title = quo_main_option_title (option, declaration);
      g_autofree char *limit = quo_main_option_title (find_limit (after, option), declaration);

      /* Translators: two options and their values, as in “R (4) cannot exceed N (3).” */
      g_set_error (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_RANGE,
                   _ ("%s (%d) cannot exceed %s (%d)."), title,
                   (int) quo_scenario_integer_option (after, option->option), limit,
                   (int) quo_scenario_option_in_effect (after, find_limit (after, option)));
      return FALSE;
    }
  return TRUE;
}

static gboolean
add_nodes (QuoScenario **scenario, guint n, GError **error)
{
  if (n > NEW_NODES_MAX)
    {
      g_set_error (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_RANGE,
                   _ ("This value needs more than %d new nodes. Add the nodes first."),
                   NEW_NODES_MAX);
      return FALSE;
    }
  for (guint i = 0; i < n; i++)
    if (!advance (scenario,
                  quo_scenario_with_node (*scenario, quo_scenario_n_nodes (*scenario) - 1, error)))
      return FALSE;
  return TRUE;
}

/* A main option that has lost its effect would otherwise cause a warning. */
static gboolean
remove_idle_options (QuoScenario *before, QuoScenario **after, GError **error)
{
  g_autoptr (GPtrArray) earlier = quo_scenario_main_options (before);

  for (guint i = 0; i < earlier->len; i++)
    {
      const QuoOptionSpec *spec = earlier->pdata[i];
      gboolean is_idle
        = spec->needs != NULL && !has_effect (*after, spec->id) && has_effect (before, spec->id);

      if (is_idle && !advance (after, with_text (*after, spec->id, "", error)))
        return FALSE;
    }
  return TRUE;
}

/* A number takes effect only if no consistency level replaces it. */
static gboolean
select_number (QuoScenario **scenario, const QuoMainOption *option, GError **error)
{
  const QuoJson *options = quo_json_get (quo_scenario_json (*scenario), "options");
  gboolean has_both = option->level != NULL && quo_json_get (options, option->level) != NULL
                      && quo_json_get (options, option->option) != NULL;

  return !has_both || advance (scenario, with_text (*scenario, option->level, "number", error));
}

static gboolean
is_level (const QuoDeclaration *declaration, const char *id)
{
  for (const QuoOptionSpec *spec = declaration->options; spec->id != NULL; spec++)
    {
      const QuoMainOption *option = quo_main_option_find (declaration, spec->id);

      if (option != NULL && g_strcmp0 (option->level, id) == 0)
        return TRUE;
    }
  return FALSE;
}

static QuoResultType
find_data_type (QuoScenario *scenario)
{
  if (quo_scenario_protocol (scenario)->behaviour.result_syntax == NULL)
    return QUO_RESULT_REGISTER;

  g_autoptr (QuoSimConfig) config = quo_scenario_config (scenario);

  return config->behaviour->result_syntax (config->options).type;
}

static const char *
update_of (QuoResultType type)
{
  return type == QUO_RESULT_COUNTER || type == QUO_RESULT_SET ? "add" : "write";
}

static gboolean
check_amount (const char *value, GError **error)
{
  if (value == NULL || g_ascii_string_to_signed (value, 10, G_MININT64, G_MAXINT64, NULL, NULL))
    return TRUE;
  g_set_error (error, QUO_SCENARIO_ERROR, QUO_SCENARIO_ERROR_RANGE,
               _ ("A counter needs whole numbers, but the script has the value “%s”."), value);
  return FALSE;
}

/* Registers take writes, whereas counters and sets take additions. */
static gboolean
convert_updates (QuoScenario *before, QuoScenario **after, GError **error)
{
  QuoResultType from = find_data_type (before), to = find_data_type (*after);
  const QuoJson *script = quo_json_get (quo_scenario_json (before), "script");

  for (guint i = 0; from != to && i < quo_json_length (script); i++)
    {
      g_autofree char *path = g_strdup_printf ("/script/%u/do", i);
      const char *value = quo_json_get_text (quo_json_nth (script, i), "value");

      if (!g_str_equal (quo_scenario_action_id (before, i), update_of (from)))
        continue;
      if (to == QUO_RESULT_COUNTER && !check_amount (value, error))
        return FALSE;
      if (!advance (after, quo_scenario_with_value (*after, path, update_of (to), error)))
        return FALSE;
    }
  return TRUE;
}

/**
 * quo_scenario_with_option:
 * @text: the value, as for quo_scenario_with_value(), or "" for the default
 *
 * A main option also adds the nodes that it needs, and adapts the scripted updates to a new data
 * type. A quorum size and a consistency level replace each other. A value that the protocol would silently reduce is refused.
 *
 * Returns: (transfer full) (nullable): the changed scenario
 */
QuoScenario *
quo_scenario_with_option (QuoScenario *self, const char *option, const char *text, GError **error)
{
  const QuoDeclaration *declaration = &quo_scenario_protocol (self)->declaration;
  const QuoMainOption *declared = quo_main_option_find (declaration, option);
  g_autoptr (QuoScenario) next = with_text (self, option, text, error);

  if (next != NULL && is_level (declaration, option) && !remove_idle_options (self, &next, error))
    return NULL;
  if (next == NULL || declared == NULL)
    return g_steal_pointer (&next);

  gboolean is_adapted = select_number (&next, declared, error) && check_limits (self, next, error)
                        && add_nodes (&next, quo_scenario_n_missing_nodes (next, declared), error)
                        && remove_idle_options (self, &next, error)
                        && convert_updates (self, &next, error);

  return is_adapted ? g_steal_pointer (&next) : NULL;
}
