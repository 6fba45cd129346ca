/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "scenario-fixture.h"
#include "trace/text/describe.h"

#include <string.h>

/* Returns the path of a file or folder below data. */
char *
data_path (const char *name)
{
  g_assert_nonnull (g_getenv ("QUORATE_DATA_DIR"));

  return g_build_filename (g_getenv ("QUORATE_DATA_DIR"), name, NULL);
}

QuoScenario *
scenario_parse (const char *text)
{
  g_autoptr (GError) error = NULL;
  QuoScenario *scenario = quo_scenario_new_from_data ("test", text, strlen (text), &error);

  g_assert_no_error (error);

  return scenario;
}

/* @name is "raft-election" or "programs/program-echo". */
QuoScenario *
scenario_shipped (const char *name)
{
  g_autofree char *file = g_strconcat ("scenarios/", name, QUO_SCENARIO_SUFFIX, NULL);
  g_autofree char *path = data_path (file);
  g_autoptr (GError) error = NULL;
  QuoScenario *scenario = quo_scenario_new_from_file (path, &error);

  g_assert_no_error (error);

  return scenario;
}

/* Runs the scenario to its end. */
QuoRun *
scenario_run (QuoScenario *scenario)
{
  return quo_run_new (scenario, QUO_TIME_NEVER, NULL, NULL, NULL);
}

QuoRun *
scenario_run_text (const char *text)
{
  g_autoptr (QuoScenario) scenario = scenario_parse (text);

  return scenario_run (scenario);
}

static int
compare_paths (gconstpointer a,
               gconstpointer b)
{
  return strcmp (*(char * const *) a, *(char * const *) b);
}

/* Returns the sorted paths of the scenarios in a folder below data. */
GPtrArray *
scenario_paths (const char *folder)
{
  GPtrArray *paths = g_ptr_array_new_with_free_func (g_free);
  g_autofree char *path = data_path (folder);
  g_autoptr (GDir) dir = g_dir_open (path, 0, NULL);
  const char *name;

  g_assert_nonnull (dir);
  while ((name = g_dir_read_name (dir)) != NULL)
    if (g_str_has_suffix (name, QUO_SCENARIO_SUFFIX))
      g_ptr_array_add (paths, g_build_filename (path, name, NULL));
  g_ptr_array_sort (paths, compare_paths);

  return paths;
}

/* Adds the case PREFIX/SCENARIO/CLAIM. @test gets @path, which has to outlive it. */
void
scenario_add_case (const char    *prefix,
                   const char    *path,
                   const char    *claim,
                   GTestDataFunc  test)
{
  g_autofree char *base = g_path_get_basename (path);
  g_autofree char *name = NULL;

  base[strlen (base) - strlen (QUO_SCENARIO_SUFFIX)] = '\0';
  name = g_strjoin ("/", prefix, base, claim, NULL);
  g_test_add_data_func (name, path, test);
}

/* Returns a line for each event, except for the script's own entries. */
char *
scenario_story (QuoRun *run)
{
  QuoTrace *trace = quo_run_trace (run);
  GString *story = g_string_new (NULL);

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      QuoEvent event;

      quo_trace_read (trace, i, &event);
      if (event.kind == QUO_EVENT_ACTION)
        continue;
      g_string_append_printf (story, "%" G_GINT64_FORMAT " %u %s ", event.time,
                              event.node, quo_event_kind_id (event.kind));
      quo_describe_event (trace, &event, story);
      g_string_append_c (story, '\n');
    }

  return g_string_free (story, FALSE);
}
