/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "answer/wording/setting-text.h"

#include "base/gettext.h"
#include "contract/display-names.h"
#include "contract/option.h"
#include "scenario/main-options.h"
#include "scenario/preset.h"

#include <string.h>

static char *
cut_path (const char *setting)
{
  return g_strndup (setting, strcspn (setting, "="));
}

/* Returns the key that a setting changes: "timeout" for "clients.alice.timeout=1s". */
char *
quo_setting_name (const char *setting)
{
  g_autofree char *path = cut_path (setting);
  gboolean is_of_item = g_regex_match_simple ("^(clients|script|services)\\.", path, 0, 0);
  const char *dot = is_of_item ? strrchr (path, '.') : strchr (path, '.');

  return g_strdup (dot != NULL ? dot + 1 : path);
}

static char *
word_id (const char *id)
{
  const char *name = quo_display_name (id);

  return name == id ? g_strdelimit (g_strdup (id), "-", ' ') : g_strdup (name);
}

static char *
word_time (const char *text)
{
  QuoTime time;

  return quo_time_parse (text, &time, NULL) ? quo_time_format_short (time, 4) : NULL;
}

/* @option: (nullable) */
static char *
word_value (const QuoOptionSpec *option, const char *value)
{
  const char *title = option != NULL ? quo_option_value_title (option, value) : NULL;
  g_auto (GStrv) ends = g_strsplit (value, "..", 2);
  gboolean is_number = value[strspn (value, "0123456789.")] == '\0';

  if (title != NULL)
    return g_strdup (title);
  if (g_str_equal (value, "true") || g_str_equal (value, "false"))
    return g_strdup (*value == 't' ? C_ ("setting", "on") : C_ ("setting", "off"));
  if (is_number)
    return g_strdup (value);

  g_autofree char *low = word_time (ends[0]);
  g_autofree char *high = ends[1] != NULL ? word_time (ends[1]) : NULL;

  if (low != NULL && high != NULL)
    return g_strdup_printf (_ ("%s to %s"), low, high);
  if (low != NULL)
    return g_steal_pointer (&low);
  return option != NULL && option->values != NULL ? word_id (value) : g_strdup (value);
}

/* Returns the timeout that the clients in @path have by default, or NULL if they differ. */
static char *
read_client_timeout (QuoRun *run, const char *path)
{
  const QuoSimConfig *config = quo_sim_get_config (quo_run_sim (run));
  g_auto (GStrv) steps = g_strsplit (path, ".", 3);
  int named = quo_scenario_find (quo_run_scenario (run), steps[1]) - (int) config->n_nodes;

  g_assert (config->n_clients > 0);
  if (named >= 0)
    return quo_time_format (config->clients[named].timeout);
  for (guint i = 1; i < config->n_clients; i++)
    if (config->clients[i].timeout != config->clients[0].timeout)
      return NULL;
  return quo_time_format (config->clients[0].timeout);
}

/* Returns the value that the run began with, or NULL if it is a list or an object, or is not set. */
static char *
read_value (QuoRun *run, const char *path, const QuoOptionSpec *option)
{
  const QuoSimConfig *config = quo_sim_get_config (quo_run_sim (run));
  g_autofree char *own = quo_scenario_value_text (quo_run_scenario (run), path);

  if (own != NULL && *own != '\0' && strpbrk (own, "[{") == NULL)
    return g_steal_pointer (&own);
  if (g_str_has_prefix (path, "clients.") && g_str_has_suffix (path, ".timeout"))
    return read_client_timeout (run, path);
  return option != NULL ? quo_option_get_text (option, config->options, config->names) : NULL;
}

/* A database's settings keep their own spelling. One lacks a value if its clients differ. */
static char *
word_database_setting (QuoRun *run, const char *path)
{
  g_autofree char *value = quo_preset_get (quo_run_scenario (run), path);
  g_autofree char *both = g_strjoin ("=", path, value, NULL);

  return g_strdup_printf (_ ("“%s”"), both);
}

static char *
word_setting (QuoRun *run, const char *setting)
{
  const QuoDeclaration *declaration = quo_sim_get_config (quo_run_sim (run))->declaration;
  g_auto (GStrv) of_database = quo_preset_settings (quo_run_scenario (run));
  g_autofree char *path = cut_path (setting);

  if (g_strv_contains ((const char *const *) of_database, path))
    return word_database_setting (run, path);

  g_autofree char *id = quo_setting_name (setting);
  int nth
    = g_str_has_prefix (path, "options.") ? quo_declaration_find_option (declaration, id) : -1;
  const QuoOptionSpec *option = nth >= 0 ? &declaration->options[nth] : NULL;
  g_autofree char *name = word_id (id);
  g_autofree char *value = read_value (run, path, option);

  if (value == NULL)
    return g_strdup_printf (_ ("“%s”"), name);

  g_autofree char *words = word_value (option, value);

  /* Translators: a setting and its value, as in “flush interval” (10 s). */
  return g_strdup_printf (_ ("“%s” (%s)"), name, words);
}

/**
 * quo_run_blame_settings:
 * @settings: changes such as "options.reads=lease", followed by %NULL
 *
 * Returns: (transfer full) (nullable): a sentence with the values that @run has instead, or %NULL if
 *   there are no settings
 */
char *
quo_run_blame_settings (QuoRun *run, const char *const *settings)
{
  g_autoptr (GPtrArray) items = g_ptr_array_new_with_free_func (g_free);

  for (; *settings != NULL; settings++)
    {
      g_autofree char *item = word_setting (run, *settings);

      if (!g_ptr_array_find_with_equal_func (items, item, g_str_equal, NULL))
        g_ptr_array_add (items, g_steal_pointer (&item));
    }

  guint n = items->len;

  if (n == 0)
    return NULL;
  g_ptr_array_add (items, NULL);

  g_autofree char *list = g_strjoinv (", ", (char **) items->pdata);

  return g_strdup_printf (n == 1 ? _ ("The outcome depends on the setting %s")
                                 : _ ("The outcome depends on the settings %s"),
                          list);
}
