/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Every sentence that the program makes about a run, in one file to be read from start
 * to end: sentences.txt in the build folder of this test.
 *
 * They are collected from all scenarios that come along, with what was expected turned
 * into its opposite, so that findings are made too. Figures and names are replaced, so
 * that each kind of sentence is there once. What no sentence can look like fails.
 */

#include "common/scenario-fixture.h"
#include "run/run.h"
#include "trace/text/describe.h"

#include <string.h>

typedef struct
{
  GHashTable *sentences;    /* char *, without figures, to the first in full */
  GHashTable *participants; /* char *: names in the run that is looked at */
} Fixture;

static void
set_up (Fixture       *fixture,
        gconstpointer  data)
{
  fixture->sentences = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  fixture->participants = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
}

static void
tear_down (Fixture       *fixture,
           gconstpointer  data)
{
  g_hash_table_unref (fixture->sentences);
  g_hash_table_unref (fixture->participants);
}

/* Letters, digits and what stands within a name. */
static gsize
word_length (const char *text)
{
  gsize n = 0;

  while (g_ascii_isalnum (text[n]) || (n > 0 && strchr ("-_", text[n]) != NULL
                                       && text[n] != '\0'))
    n++;

  return n;
}

/* The sentence's kind, without figures and who it was: "RequestVote t=# from @". */
static void
collect (Fixture    *fixture,
         const char *source,
         const char *sentence)
{
  g_autoptr (GString) kind = g_string_new (source);

  g_string_append (kind, ": ");
  for (const char *p = sentence; *p != '\0';)
    {
      gsize length = word_length (p);
      g_autofree char *word = g_strndup (p, MAX (length, 1));

      if (g_hash_table_contains (fixture->participants, word))
        g_string_append_c (kind, '@');
      else
        for (const char *c = word; *c != '\0'; c++)
          if (!g_ascii_isdigit (*c))
            g_string_append_c (kind, *c);
          else if (kind->str[kind->len - 1] != '#')
            g_string_append_c (kind, '#');
      p += MAX (length, 1);
    }
  if (!g_hash_table_contains (fixture->sentences, kind->str))
    g_hash_table_insert (fixture->sentences, g_strdup (kind->str), g_strdup (sentence));
}

static void
learn_participants (Fixture  *fixture,
                    QuoTrace *trace)
{
  guint n = quo_trace_n_nodes (trace) + quo_trace_n_clients (trace);
  char buffer[32];

  g_hash_table_remove_all (fixture->participants);
  for (guint i = 0; i < n; i++)
    g_hash_table_add (fixture->participants,
                      g_strdup (quo_trace_label (trace, i, buffer)));
}

static void
collect_events (Fixture *fixture,
                QuoRun  *run)
{
  QuoTrace *trace = quo_run_trace (run);
  const char *protocol = quo_trace_declaration (trace)->id;
  guint32 length = MIN (quo_trace_length (trace), 20000);
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint32 i = 0; i < length; i++)
    {
      QuoEvent event;

      quo_trace_read (trace, i, &event);
      g_string_truncate (text, 0);
      quo_describe_event (trace, &event, text);
      collect (fixture, protocol, text->str);
    }
}

static void
collect_outcomes (Fixture *fixture,
                  QuoRun  *run)
{
  for (guint i = 0; i < quo_run_n_outcomes (run); i++)
    {
      const QuoOutcome *outcome = quo_run_outcome (run, i);

      collect (fixture, "expected", outcome->text);
      if (outcome->finding != NULL && outcome->finding[0] != '\0')
        collect (fixture, "found", outcome->finding);
    }
}

/* With another seed and less time, much of what is expected does not come true. */
static QuoRun *
run_it (const char *path,
        gboolean    is_other)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, &error);

  g_assert_no_error (error);
  if (quo_scenario_n_nodes (scenario) > 20)
    return NULL;
  if (is_other)
    {
      QuoScenario *other = quo_scenario_with_value (scenario, "seed", "987", NULL);

      if (other != NULL)
        {
          quo_scenario_unref (scenario);
          scenario = other;
        }
      other = quo_scenario_with_value (scenario, "network.loss", "0.4", NULL);
      if (other != NULL)
        {
          quo_scenario_unref (scenario);
          scenario = other;
        }
    }

  return scenario_run (scenario);
}

/* What is left when a value is missing, or a word has the wrong number. */
static gboolean
is_sentence (const char *text)
{
  static const char * const wrong[] = {
    "  ", " ,", " : ", "= ,", "( ", " )", "()", "{", "}", "(null)", "%s", "%u", " = has ",
    " no no ", "..", NULL
  };
  gsize length = strlen (text);

  if (length == 0 || strchr (" =:", text[length - 1]) != NULL)
    return FALSE;
  for (guint i = 0; wrong[i] != NULL; i++)
    if (strstr (text, wrong[i]) != NULL
        /* Sets and stamps have braces of their own. */
        && !(strchr ("{}", wrong[i][0]) != NULL && strchr (text, '}') > strchr (text, '{')))
      return FALSE;

  return !g_regex_match_simple ("(^|[^.\\d])1 (rows|pairs|messages|events|nodes|entries|writes|updates)\\b",
                                text, 0, 0);
}

static void
write_all (Fixture *fixture)
{
  g_autoptr (GList) kinds = g_list_sort (g_hash_table_get_keys (fixture->sentences),
                                         (GCompareFunc) strcmp);
  g_autofree char *path = g_test_build_filename (G_TEST_BUILT, "sentences.txt", NULL);
  g_autoptr (GString) all = g_string_new (NULL);
  g_autoptr (GError) error = NULL;

  for (GList *l = kinds; l != NULL; l = l->next)
    {
      const char *kind = l->data;
      const char *colon = strstr (kind, ": ");

      g_string_append_len (all, kind, colon - kind);
      g_string_append_printf (all, ": %s\n",
                              (char *) g_hash_table_lookup (fixture->sentences, kind));
    }
  g_file_set_contents (path, all->str, -1, &error);
  g_assert_no_error (error);
  g_test_message ("%u sentences are in %s", g_hash_table_size (fixture->sentences), path);
}

static void
nothing_is_left_open_in_what_is_said (Fixture       *fixture,
                                      gconstpointer  data)
{
  g_autofree char *folder = data_path ("scenarios");
  g_autoptr (GDir) dir = g_dir_open (folder, 0, NULL);
  GHashTableIter iter;
  gpointer sentence;
  guint n_wrong = 0;

  for (const char *name; (name = g_dir_read_name (dir)) != NULL;)
    {
      g_autofree char *path = g_build_filename (folder, name, NULL);

      for (guint i = 0; i < 2 && g_str_has_suffix (name, QUO_SCENARIO_SUFFIX); i++)
        {
          g_autoptr (QuoRun) run = run_it (path, i == 1);

          if (run == NULL)
            continue;
          learn_participants (fixture, quo_run_trace (run));
          collect_events (fixture, run);
          collect_outcomes (fixture, run);
        }
    }
  write_all (fixture);
  g_assert_cmpuint (g_hash_table_size (fixture->sentences), >, 500);
  g_hash_table_iter_init (&iter, fixture->sentences);
  while (g_hash_table_iter_next (&iter, NULL, &sentence))
    if (!is_sentence (sentence))
      {
        g_test_message ("no sentence: “%s”", (char *) sentence);
        n_wrong++;
      }
  g_assert_cmpuint (n_wrong, ==, 0);
}

int
main (int   argc,
      char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add ("/data/sentences/nothing-is-left-open-in-what-is-said", Fixture, NULL, set_up,
              nothing_is_left_open_in_what_is_said, tear_down);

  return g_test_run ();
}
