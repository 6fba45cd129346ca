/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The commands "list" and "new": the bundled scenarios and starters. */

#include "base/suggest.h"
#include "cli/cli.h"
#include "base/error.h"
#include "cli/output/columns.h"
#include "cli/options/help.h"
#include "cli/output/json.h"
#include "json/members.h"
#include "scenario/automatic-until.h"
#include "scenario/course.h"
#include "scenario/search.h"
#include "scenario/starter.h"

#include "base/system.h"

#define NAME_WIDTH 28

typedef struct
{
  const char  *name;
  QuoScenario *scenario;
  guint        score;
} Hit;

typedef guint (*ScoreFunc) (const QuoSearchItem *item, const char *query);

static void
hit_clear (gpointer data)
{
  quo_scenario_unref (((Hit *) data)->scenario);
}

static int
compare_hits (gconstpointer a,
              gconstpointer b)
{
  guint x = ((const Hit *) a)->score, y = ((const Hit *) b)->score;

  return (x < y) - (x > y);
}

/* @course: (nullable) */
static guint
score (const Hit  *hit,
       QuoCourse  *course,
       const char *query,
       ScoreFunc   score_item)
{
  const QuoStarter *starter = quo_starter_find (hit->name);
  const QuoDeclaration *protocol = &quo_scenario_protocol (hit->scenario)->declaration;
  const QuoJson *root = quo_scenario_json (hit->scenario);
  const char *question = quo_json_get_text (quo_json_get (root, "lesson"), "question");
  int entry = course != NULL ? quo_course_index_of (course, hit->name) : -1;
  g_autofree char *text = g_strjoin (" ", quo_scenario_summary (hit->scenario), _(protocol->title),
                                     protocol->id, protocol->family != NULL ? protocol->family : "",
                                     question != NULL ? question : "",
                                     starter != NULL ? starter->title : "",
                                     quo_json_get_text (root, "title"),
                                     quo_json_get_text (root, "summary"), NULL);
  QuoSearchItem item = {
    hit->name, starter != NULL ? _(starter->title) : quo_scenario_title (hit->scenario),
    quo_scenario_tags (hit->scenario), "", text, quo_protocol_tabs (protocol)->views[0]
  };

  if (entry >= 0)
    item.chapter = quo_course_chapter (course,
                                       quo_course_entry (course, (guint) entry)->chapter)->title;

  return score_item (&item, query);
}

/* Returns the scenarios among @names and the starters that match @query, best first. Without a
 * query, returns all of @names. */
static GArray *
find_scenarios (char       **names,
                const char  *query,
                ScoreFunc    score_item,
                GError     **error)
{
  g_autoptr (GArray) hits = g_array_new (FALSE, FALSE, sizeof (Hit));
  g_autofree char *course_path
    = quo_data_path ("scenarios/" QUO_COURSE_BUNDLED QUO_COURSE_SUFFIX);
  g_autoptr (QuoCourse) course
    = query != NULL ? quo_course_new_from_file (course_path, NULL) : NULL;
  guint n_names = g_strv_length (names);

  g_array_set_clear_func (hits, hit_clear);
  for (guint i = 0; i < n_names + (query != NULL ? QUO_N_STARTERS : 0); i++)
    {
      const char *name = i < n_names ? names[i] : quo_starter_get (i - n_names)->name;
      g_autofree char *file
        = g_strconcat (i < n_names ? "scenarios/" : "", name, QUO_SCENARIO_SUFFIX, NULL);
      g_autofree char *path = quo_data_path (file);
      Hit hit = { name, quo_scenario_new_from_file (path, error), 1 };

      if (hit.scenario == NULL)
        return NULL;
      if (query != NULL)
        hit.score = score (&hit, course, query, score_item);
      if (hit.score > 0)
        g_array_append_val (hits, hit);
      else
        hit_clear (&hit);
    }
  g_array_sort (hits, compare_hits);

  return g_steal_pointer (&hits);
}

/* A pipe gets one line for each scenario, for grep and cut. --verbose has the whole titles. */
static void
print_line (const Hit *hit)
{
  g_autofree char *lead = g_strdup_printf ("%-*s  ", NAME_WIDTH, hit->name);
  g_autofree char *line = g_strconcat (lead, quo_scenario_title (hit->scenario), NULL);
  g_autofree char *fitted = quo_shorten_text (line, QUO_CLI_COLUMNS);

  if (quo_stream_is_terminal (stdout))
    quo_cli_item (lead, "%s", quo_scenario_title (hit->scenario));
  else
    quo_cli_line ("%s", fitted);
}

static void
add_scenario (JsonBuilder *json,
              const char  *name,
              QuoScenario *scenario)
{
  json_builder_begin_object (json);
  quo_cli_json_text (json, "name", name);
  quo_cli_json_text (json, "protocol", quo_scenario_protocol (scenario)->declaration.id);
  quo_cli_json_text (json, "title", quo_scenario_title (scenario));
  quo_cli_json_text (json, "summary", quo_scenario_summary (scenario));
  json_builder_end_object (json);
}

/* Names the commands that answer @query, and returns whether there are any. */
static gboolean
suggest_commands (const char *query)
{
  gboolean has_any = FALSE;

  for (const QuoSearchPage *page = quo_search_pages; page < quo_search_pages + QUO_N_SEARCH_PAGES;
       page++)
    if (quo_search_score_page (page, query) > 0)
      {
        /* Translators: a command, and what it does, as in “Find a model and database settings”. */
        g_printerr (_("See also “quorate-cli %s”: %s.\n"), page->command, _(page->summary));
        has_any = TRUE;
      }

  return has_any;
}

QuoExit
quo_command_list (int    argc,
                  char **argv)
{
  g_autoptr (GPtrArray) cells = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GError) error = NULL;
  g_auto (GStrv) names = NULL;
  g_autoptr (GArray) hits = NULL;
  g_autoptr (JsonBuilder) json = quo_cli_json_new_list ("scenarios");
  gboolean is_json;
  QuoExit status;

  if (!quo_cli_parse_format ("list [WORD…]", &argc, &argv, &is_json, &status))
    return status;

  g_autofree char *words = g_strjoinv (" ", argv + 1);
  g_autofree char *query = argc > 1 ? g_utf8_make_valid (words, -1) : NULL;

  names = quo_shipped_names (&error);
  hits = names != NULL ? find_scenarios (names, query, quo_search_score, &error) : NULL;

  gboolean has_command = query != NULL && !is_json && suggest_commands (query);
  gboolean falls_back = hits != NULL && hits->len == 0 && query != NULL && !is_json;

  if (falls_back)
    {
      g_array_unref (hits);
      hits = find_scenarios (names, query, quo_search_score_partially, &error);
    }
  if (hits == NULL)
    return quo_cli_fail (error);
  if (falls_back && hits->len > 0)
    g_printerr ("quorate-cli: %s\n",
                _("no bundled scenario matches all of these words; these match some of them"));
  for (guint i = 0; i < hits->len; i++)
    {
      const Hit *hit = &g_array_index (hits, Hit, i);

      add_scenario (json, hit->name, hit->scenario);
      g_ptr_array_add (cells, g_strdup (hit->name));
      g_ptr_array_add (cells, g_strdup (quo_scenario_protocol (hit->scenario)->declaration.id));
      g_ptr_array_add (cells, g_strdup (quo_scenario_title (hit->scenario)));
      if (!is_json && !quo_cli_is_verbose ())
        print_line (hit);
    }
  g_ptr_array_add (cells, NULL);
  if (is_json)
    quo_cli_json_print_list (json);
  else if (hits->len == 0 && !has_command)
    g_printerr ("quorate-cli: %s\n", _("no bundled scenario matches all of these words"));
  else if (quo_cli_is_verbose ())
    quo_cli_table ((char **) cells->pdata, 3, 3, 0);

  return QUO_EXIT_OK;
}

/* Reports a name that is no starter, and then returns FALSE. @name may be NULL. */
static gboolean
check_starter (const char *name)
{
  g_auto (GStrv) names = quo_cli_starter_names ();
  g_autofree char *choices = g_strjoinv (", ", names);

  if (name != NULL && g_strv_contains ((const char * const *) names, name))
    return TRUE;

  const char *guess = name != NULL ? quo_suggest_name (name, (const char * const *) names) : NULL;

  if (guess != NULL)
    quo_cli_usage (_("unknown starter “%s”; did you mean “%s”?"), name, guess);
  else
    quo_cli_usage (_("expected one of these starters: %s"), choices);

  return FALSE;
}

QuoExit
quo_command_new (int    argc,
                 char **argv)
{
  g_autofree char *original = NULL;
  g_autofree char *output = NULL;
  const GOptionEntry entries[] = {
    { "from", 0, 0, G_OPTION_ARG_STRING, &original,
      N_("Copy this bundled scenario instead of a starter"), "NAME" },
    { "output", 'o', 0, G_OPTION_ARG_FILENAME, &output,
      N_("Output file (default: standard output)"), "OUT" },
    { NULL }
  };
  g_autoptr (GError) error = NULL;
  QuoExit status;

  if (!quo_cli_parse ("new STARTER", entries, &argc, &argv, &status))
    return status;
  if (original != NULL && argc > 1)
    return quo_cli_usage ("%s", _("give either a starter or --from, but not both"));
  if (original != NULL)
    {
      g_autoptr (QuoScenario) copy = quo_cli_load (original, NULL, &error);

      if (copy == NULL)
        return quo_cli_fail (error);

      return quo_cli_write (copy, output) ? QUO_EXIT_OK : QUO_EXIT_INPUT;
    }
  if (!check_starter (argc == 2 ? argv[1] : NULL))
    return QUO_EXIT_USAGE;

  g_autofree char *path = quo_starter_path (argv[1]);
  g_autoptr (QuoScenario) sketch = quo_scenario_new_from_starter (path, &error);
  g_autofree char *text = sketch != NULL ? quo_scenario_to_json (sketch) : NULL;

  if (text == NULL || !quo_cli_output (output, text, strlen (text), &error))
    return quo_cli_fail (error);

  return QUO_EXIT_OK;
}
