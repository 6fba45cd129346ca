/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Lists the bundled experiments, and says which databases can run them. */

#include "cli/commands/try/print.h"

#include "base/each.h"
#include "cli/output/columns.h"
#include "cli/output/json.h"
#include "experiment/session.h"

#include <string.h>

#define FOLDER     "experiments/"
#define NAME_WIDTH 28

typedef struct
{
  char *name;
  QuoScenario *scenario;
  QuoExperiment experiment;
} Entry;

static void
entry_clear (gpointer data)
{
  Entry *entry = data;

  g_free (entry->name);
  quo_scenario_unref (entry->scenario);
}

static GArray *
load_entries (GError **error)
{
  g_auto (GStrv) names = quo_shipped_names (error);
  g_autoptr (GArray) entries = g_array_new (FALSE, FALSE, sizeof (Entry));

  if (names == NULL)
    return NULL;
  g_array_set_clear_func (entries, entry_clear);
  for (guint i = 0; names[i] != NULL; i++)
    {
      if (!g_str_has_prefix (names[i], FOLDER))
        continue;

      g_autofree char *file = g_strconcat ("scenarios/", names[i], QUO_SCENARIO_SUFFIX, NULL);
      g_autofree char *path = quo_data_path (file);
      g_autoptr (QuoScenario) scenario = quo_load_scenario (path, error);
      Entry entry;

      if (scenario == NULL)
        return NULL;
      if (!quo_experiment_of (scenario, &entry.experiment))
        continue;
      entry.name = g_strdup (names[i] + strlen (FOLDER));
      entry.scenario = g_steal_pointer (&scenario);
      g_array_append_val (entries, entry);
    }

  return g_steal_pointer (&entries);
}

static void
print_database (const QuoExperimentDatabase *database,
                const char *program,
                const GError *problem,
                GArray *entries)
{
  if (problem == NULL)
    quo_cli_item ("", _ ("%s experiments use %s"), database->name, program);
  else
    {
      g_autofree char *plain = quo_cli_plain (problem->message);

      if (strstr (plain, database->name) == NULL)
        quo_cli_line ("%s", database->name);
      quo_cli_wrap (plain, 0);
    }
  quo_each (const Entry, entry, entries)
    if (entry->experiment.database == database)
      quo_cli_entry (entry->name, NAME_WIDTH, quo_scenario_title (entry->scenario));
  quo_cli_line ("%s", "");
}

static void
add_database (JsonBuilder *json,
              const QuoExperimentDatabase *database,
              const GError *problem,
              GArray *entries)
{
  json_builder_begin_object (json);
  quo_cli_json_text (json, "id", database->id);
  quo_cli_json_text (json, "name", database->name);
  quo_cli_json_text (json, "package", database->package);
  quo_cli_json_bool (json, "available", problem == NULL);
  quo_cli_json_text (json, "message", problem != NULL ? problem->message : "");
  quo_cli_json_begin_array (json, "experiments");
  quo_each (const Entry, entry, entries)
    if (entry->experiment.database == database)
      {
        json_builder_begin_object (json);
        quo_cli_json_text (json, "name", entry->name);
        quo_cli_json_text (json, "title", quo_scenario_title (entry->scenario));
        quo_cli_json_text (json, "anomaly", quo_experiment_anomaly_id (entry->experiment.anomaly));
        json_builder_end_object (json);
      }
  json_builder_end_array (json);
  json_builder_end_object (json);
}

QuoExit
quo_cli_list_experiments (gboolean is_json)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GArray) entries = load_entries (&error);
  g_autoptr (JsonBuilder) json = NULL;

  if (entries == NULL)
    return quo_cli_fail (error);
  json = is_json ? quo_cli_json_new_list ("databases") : NULL;
  for (guint kind = 0; kind < QUO_EXPERIMENT_N_DATABASES; kind++)
    {
      const QuoExperimentDatabase *database = quo_experiment_database (kind);
      g_autoptr (GError) problem = NULL;
      g_autofree char *program = NULL;

      quo_experiment_check_installed (database, &program, &problem);
      if (is_json)
        add_database (json, database, problem, entries);
      else
        print_database (database, program, problem, entries);
    }
  if (is_json)
    quo_cli_json_print_list (json);
  else
    quo_cli_wrap (_ ("Run an experiment with “quorate-cli try NAME”. Add --recorded to see its "
                     "bundled recording, which needs no server."),
                  0);

  return QUO_EXIT_OK;
}
