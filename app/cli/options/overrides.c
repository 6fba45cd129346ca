/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "cli/options/overrides.h"

#include "base/sentences.h"
#include "cli/options/models.h"
#include "cli/options/program.h"
#include "cli/output/warnings.h"
#include "record/record.h"
#include "scenario/captions.h"
#include "scenario/preset.h"
#include "scenario/removed.h"
#include "scenario/settings.h"

#include <string.h>

/* The process executes one command, whose options apply to all its inputs. */
static struct
{
  char *seed_text;
  guint64 seed;
  char **settings;
  char *within_text;
  char *versions_text;
  QuoOverrides bounds;
  gboolean keeps_captions;
} given;

const GOptionEntry quo_cli_scenario_options[] = {
  { "seed", 0, 0, G_OPTION_ARG_STRING, (gpointer) &given.seed_text,
    N_ ("Random seed (default: the scenario's seed)"), "N" },
  { "set", 0, 0, G_OPTION_ARG_STRING_ARRAY, (gpointer) &given.settings,
    N_ ("Override a scenario value, such as options.reads=local"), "PATH=VALUE" },
  G_OPTION_ENTRY_NULL,
};

const GOptionEntry quo_cli_bounds_options[] = {
  { "initial", 0, 0, G_OPTION_ARG_STRING, (gpointer) &given.bounds.initial,
    N_ ("Initial value for all keys of a compatible type (default: from the input file)"),
    "VALUE" },
  { "within", 0, 0, G_OPTION_ARG_STRING, (gpointer) &given.within_text,
    N_ ("Time bound for bounded staleness and eventual consistency (default: from the input file, "
        "or 5s)"),
    "TIME" },
  { "versions", 0, 0, G_OPTION_ARG_STRING, (gpointer) &given.versions_text,
    N_ ("Maximum staleness of a read, in versions (default: from the input file, or 1)"), "N" },
  G_OPTION_ENTRY_NULL,
};

static gboolean
parse_bounds (void)
{
  gint64 n_versions = 0;

  given.bounds.has_within = given.within_text != NULL;
  given.bounds.has_versions = given.versions_text != NULL;
  if (given.bounds.has_versions
      && !g_ascii_string_to_signed (given.versions_text, 10, 0, G_MAXINT, &n_versions, NULL))
    {
      quo_cli_usage ("%s", _ ("--versions must be a non-negative integer, at most 2147483647"));
      return FALSE;
    }
  given.bounds.n_versions = (guint) n_versions;

  return quo_cli_time ("--within", given.within_text, &given.bounds.within);
}

/* Returns the values of --initial, --within and --versions. */
const QuoOverrides *
quo_cli_bounds (void)
{
  return &given.bounds;
}

static const char *
find_equals (const char *setting, GError **error)
{
  const char *equals = strchr (setting, '=');

  if (equals == NULL)
    g_set_error (error, G_OPTION_ERROR, G_OPTION_ERROR_BAD_VALUE,
                 _ ("--set must have the form PATH=VALUE, not “%s”"), setting);

  return equals;
}

/* Parses the values of the options. Returns FALSE after it has reported an invalid one. */
gboolean
quo_cli_check_overrides (void)
{
  g_autoptr (GError) error = NULL;

  if (given.seed_text != NULL
      && !g_ascii_string_to_unsigned (given.seed_text, 10, 0, G_MAXINT64, &given.seed, &error))
    {
      quo_cli_usage ("--seed: %s", error->message);
      return FALSE;
    }
  for (char **each = given.settings; each != NULL && *each != NULL; each++)
    if (find_equals (*each, &error) == NULL)
      {
        quo_cli_usage ("%s", error->message);
        return FALSE;
      }

  return parse_bounds ();
}

/* Returns the name of a given option that applies only to scenarios, or NULL. */
const char *
quo_cli_scenario_option (void)
{
  if (given.seed_text != NULL)
    return "--seed";
  if (given.settings != NULL)
    return "--set";

  return quo_cli_has_program () ? "--program" : NULL;
}

static void
append_argument (GString *line, const char *option, const char *value)
{
  if (value == NULL)
    return;

  g_autofree char *word = quo_shell_word (value);

  g_string_append_printf (line, "%s%s", option, word);
}

/* Returns the shell words that give another command @file with the same options, or NULL if that
 * is impossible. Unless @is_same_run, the command varies the seed and takes no bounds. */
char *
quo_cli_repeat_input (const char *file, gboolean is_same_run)
{
  g_autoptr (GString) line = g_string_new (NULL);

  if (!is_same_run
      && (given.bounds.initial != NULL || given.bounds.has_within || given.bounds.has_versions))
    return NULL;
  append_argument (line, *file == '-' ? "./" : "", file);
  append_argument (line, " --seed ", is_same_run ? given.seed_text : NULL);
  for (char **each = given.settings; each != NULL && *each != NULL; each++)
    append_argument (line, " --set ", *each);
  append_argument (line, " --initial=", given.bounds.initial);
  append_argument (line, " --within ", given.within_text);
  append_argument (line, " --versions ", given.versions_text);

  /* An escaped control character would change the argument. */
  g_autofree char *plain = quo_cli_plain (line->str);

  return g_str_equal (plain, line->str) ? g_steal_pointer (&plain) : NULL;
}

/* Returns whether --set was given. */
gboolean
quo_cli_has_settings (void)
{
  return given.settings != NULL;
}

/* For a command that only simulates. @settings: as for quo_cli_override(). */
void
quo_cli_warn_of_database_settings (char **settings)
{
  for (char **each = settings != NULL ? settings : given.settings; each != NULL && *each != NULL;
       each++)
    if (g_regex_match_simple ("^/?experiment[./]settings[./=]", *each, 0, 0))
      {
        quo_cli_file_warning ("unused-setting", NULL,
                              _ ("warning: “experiment.settings” affects only the “try” command; "
                                 "use “try”, or set “options” to change the simulation"));
        return;
      }
}

static QuoScenario *
with_setting (QuoScenario *scenario, const char *setting, GError **error)
{
  if (find_equals (setting, error) == NULL)
    return NULL;
  quo_cli_explain_strong_setting (setting, scenario);

  return quo_scenario_with_setting (scenario, setting, error);
}

static void
warn_of_preset_change (QuoScenario *scenario, QuoScenario *original)
{
  g_auto (GStrv) sentences = quo_preset_describe_change (scenario, original);
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; sentences[i] != NULL; i++)
    quo_sentences_append (text, sentences[i]);

  g_autofree char *message = g_strdup_printf (_ ("warning: %s"), text->str);

  if (sentences[0] != NULL)
    quo_cli_file_warning ("preset-change", NULL, message);
}

static void
warn_of_dropped_figures (QuoScenario *scenario, QuoScenario *original)
{
  g_autofree char *text = quo_scenario_describe_dropped_figures (original, scenario);
  g_autofree char *message = text != NULL ? g_strdup_printf (_ ("warning: %s"), text) : NULL;

  quo_cli_file_warning ("dropped-figure", NULL, message);
}

/* Makes the texts of all scenarios that are read from now on count as written for their run. */
void
quo_cli_keep_captions (void)
{
  given.keeps_captions = TRUE;
}

/* Returns @scenario with --set, --seed and --program applied. A command that declares --set
 * itself passes its values as @settings. */
QuoScenario *
quo_cli_override (QuoScenario *scenario, char **settings, GError **error)
{
  g_autoptr (QuoScenario) result = quo_scenario_ref (scenario);

  for (char **each = settings != NULL ? settings : given.settings; each != NULL && *each != NULL;
       each++)
    {
      g_autoptr (QuoScenario) previous = result;

      result = with_setting (previous, *each, error);
      if (result == NULL)
        return NULL;
    }
  if (result != scenario)
    {
      warn_of_preset_change (result, scenario);
      warn_of_dropped_figures (result, scenario);
    }
  if (given.seed_text != NULL
      && (given.seed != quo_scenario_seed (result) || quo_scenario_n_story (result) == 0))
    {
      g_autoptr (QuoScenario) previous = result;

      result = quo_scenario_with_seed (previous, given.seed);
    }

  g_autoptr (QuoScenario) overridden = quo_cli_with_program (result, error);

  if (overridden == NULL)
    return NULL;
  if (!given.keeps_captions)
    return quo_record_edit (overridden, scenario, NULL);

  g_autoptr (GArray) captions = quo_scenario_list_captions (overridden);

  return quo_scenario_with_captions_kept (overridden, captions);
}
