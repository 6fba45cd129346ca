/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * What a shell offers for a word. It comes from the table of commands, from their options
 * and from what protocols declare, so that it cannot fall behind them.
 */

#include "cli/commands/describe/complete.h"

#include "explore/harm-goal.h"
#include "advise/databases.h"
#include "advise/guide.h"
#include "advise/spectrum.h"
#include "diagram/pages/pair.h"
#include "diagram/pages/registry.h"
#include "cli/options/help.h"
#include "scenario/figures.h"
#include "scenario/form.h"
#include "scene/theme.h"

#include <string.h>

typedef struct
{
  const char *command;
  const char *word;            /* as far as it is typed */
  const char *rest;            /* its end, which is completed */
  const QuoProtocol *protocol; /* of the scenario on the line, or NULL */
  QuoScenario *scenario;       /* that scenario, or NULL */
  GHashTable *offered;
} Line;

static void
offer (Line       *self,
       const char *name,
       const char *summary)
{
  g_autofree char *plain = quo_cli_plain (summary != NULL ? _(summary) : "");

  if (g_str_has_prefix (name, self->rest) && g_hash_table_add (self->offered, g_strdup (name)))
    g_print ("%.*s%s\t%s\n", (int) (self->rest - self->word), self->word, name, plain);
}

static void
offer_between (Line       *self,
               const char *before,
               const char *name,
               const char *after,
               const char *summary)
{
  g_autofree char *whole = g_strconcat (before, name, after, NULL);

  offer (self, whole, summary);
}

static void
offer_all (Line               *self,
           const char * const *names)
{
  for (guint i = 0; names != NULL && names[i] != NULL; i++)
    offer (self, names[i], NULL);
}

/* For any table whose rows have an id and a summary. */
#define OFFER_TABLE(self, table) \
  for (guint row = 0; (table) != NULL && (table)[row].id != NULL; row++) \
    offer ((self), (table)[row].id, (table)[row].summary)

/* The shell knows best how to quote the names of files. */
static void
offer_files (void)
{
  g_print (":files\n");
}

static void
offer_protocols (Line *self)
{
  for (const QuoProtocol * const *p = quo_protocols (); *p != NULL; p++)
    offer (self, (*p)->declaration.id, (*p)->declaration.title);
}

/* Moves past the last of @separators in what is typed. */
static void
skip_past (Line       *self,
           const char *separators)
{
  while (strpbrk (self->rest, separators) != NULL)
    self->rest = strpbrk (self->rest, separators) + 1;
}

static void
offer_paths (Line                 *self,
             const QuoDeclaration *protocol)
{
  for (const QuoKey *key = quo_form_other_run.keys; key->name != NULL; key++)
    {
      g_autofree char *prefix = g_strconcat (key->name, ".", NULL);
      gboolean is_options = key->form->kind == QUO_FORM_OPTIONS;

      if (key->form->keys == NULL && !is_options)
        offer_between (self, "", key->name, "=", key->summary);
      else if (!g_str_has_prefix (self->rest, prefix))
        offer (self, prefix, key->summary);
      else if (is_options)
        for (const QuoOptionSpec *o = protocol->options; o != NULL && o->id != NULL; o++)
          offer_between (self, prefix, o->id, "=", o->summary);
      else
        for (const QuoKey *inner = key->form->keys; inner->name != NULL; inner++)
          offer_between (self, prefix, inner->name, "=", inner->summary);
    }
}

/* PATH=VALUE, or several values with commas. */
static void
offer_setting (Line                  line,
               const QuoDeclaration *protocol)
{
  static const char * const truths[] = { "false", "true", NULL };
  g_autofree char *path = g_strndup (line.rest, strcspn (line.rest, "="));

  if (g_str_equal (path, line.rest))
    {
      offer_paths (&line, protocol);
      return;
    }
  skip_past (&line, "=,");
  if (g_str_equal (path, "protocol"))
    offer_protocols (&line);
  if (g_str_equal (path, "fault"))
    OFFER_TABLE (&line, protocol->faults);
  for (const QuoOptionSpec *o = protocol->options; o != NULL && o->id != NULL; o++)
    if (g_str_has_prefix (path, "options.") && g_str_equal (strchr (path, '.') + 1, o->id))
      offer_all (&line, o->type == QUO_OPTION_BOOL ? truths : o->values);
}

static void
offer_declared (Line                 *self,
                const char           *option,
                const QuoDeclaration *protocol)
{
  if (g_str_equal (option, "measure"))
    OFFER_TABLE (self, protocol->measures);
  if (g_str_equal (option, "for"))
    {
      g_auto (GStrv) kinds = quo_harm_goal_ids (protocol);

      OFFER_TABLE (self, protocol->invariants);
      for (guint i = 0; kinds[i] != NULL; i++)
        offer (self, kinds[i], NULL);
    }
  if (g_str_equal (option, "set"))
    offer_setting (*self, protocol);
}

static void
offer_databases (Line *self)
{
  g_autofree char *path = quo_data_path ("advise/databases.json");
  g_autoptr (QuoDatabases) databases = quo_databases_new_from_file (path, NULL);

  for (guint i = 0; databases != NULL && i < quo_databases_n (databases); i++)
    offer (self, quo_databases_nth (databases, i)->id, NULL);
}

static void
offer_failures (Line line)
{
  skip_past (&line, ",");
  offer_all (&line, quo_failure_ids);
}

static void
offer_parts (Line line)
{
  skip_past (&line, ",");
  offer_all (&line, quo_figure_part_ids);
}

static void
offer_views (Line *self)
{
  for (const QuoDiagramClass * const *view = quo_diagram_classes (); *view != NULL; view++)
    offer (self, (*view)->id, (*view)->summary);
  for (guint i = 0; quo_diagram_pair_get (i) != NULL; i++)
    offer (self, quo_diagram_pair_get (i)->id, quo_diagram_pair_get (i)->summary);
}

static void
offer_figures (Line *self)
{
  for (guint i = 0; i < quo_scenario_n_figures (self->scenario); i++)
    {
      QuoFigureSpec figure = quo_scenario_figure (self->scenario, i);

      offer (self, figure.name, figure.title);
    }
}

static void
offer_test_value (Line        line,
                  const char *option)
{
  const QuoOptionSpec *options = quo_protocol_find ("program")->declaration.options;

  skip_past (&line, ",");
  for (const QuoOptionSpec *o = options; o->id != NULL; o++)
    for (guint i = 0; g_str_equal (o->id, option) && o->values != NULL && o->values[i] != NULL; i++)
      if (!g_str_equal (o->values[i], "network"))
        offer (&line, o->values[i], NULL);
  if (g_str_equal (option, "latency-dist"))
    offer_all (&line, (const char * const[]) { "constant", "exponential", "uniform", NULL });
  if (g_str_equal (option, "nemesis"))
    offer (&line, "partition", NULL);
  for (guint i = 0; g_str_equal (option, "consistency-models") && i < QUO_N_MODELS; i++)
    if (quo_model_spec (i)->scope == QUO_SCOPE_TRANSACTIONS)
      offer (&line, quo_model_spec (i)->id, quo_model_spec (i)->title);
}

/* An option whose argument is described as "text|json" has these values. A first one in
 * capitals, as in "WxH|slide", stands for what a person writes. */
static void
offer_value (Line               *self,
             const GOptionEntry *entry)
{
  const char *option = entry->long_name;
  g_auto (GStrv) choices
    = g_strsplit (entry->arg_description != NULL ? entry->arg_description : "", "|", -1);

  if (entry->arg == G_OPTION_ARG_FILENAME || entry->arg == G_OPTION_ARG_FILENAME_ARRAY)
    offer_files ();
  else if (g_strv_length (choices) > 1)
    offer_all (self, (const char * const *) choices + (g_ascii_isupper (choices[0][0]) ? 1 : 0));
  else if (g_str_equal (option, "view"))
    offer_views (self);
  else if (g_str_equal (option, "hide"))
    offer_parts (*self);
  else if (g_str_equal (option, "figure"))
    offer_figures (self);
  else if (g_str_equal (option, "theme"))
    for (guint i = 0; i <= QUO_N_THEMES; i++)
      offer (self, i < QUO_N_THEMES ? quo_theme_kind_to_name (i) : "auto", NULL);
  else if (g_str_equal (option, "model") || g_str_equal (option, "for"))
    for (guint i = 0; i < QUO_N_MODELS; i++)
      offer (self, quo_model_spec (i)->id, quo_model_spec (i)->title);
  else if (g_str_equal (option, "database"))
    offer_databases (self);
  else if (g_str_equal (option, "measure"))
    OFFER_TABLE (self, quo_run_general_measures ());
  else if (g_str_equal (self->command, "test"))
    offer_test_value (*self, option);
  else if (g_str_equal (option, "faults"))
    offer_failures (*self);
  else if (g_str_equal (option, "set") && g_str_equal (self->command, "spectrum"))
    {
      for (guint i = 0; quo_spectrum_load_name (i) != NULL; i++)
        offer_between (self, "", quo_spectrum_load_name (i), "=", NULL);
      /* Without a scenario, the command takes no paths. */
      if (self->protocol == NULL)
        return;
    }

  for (const QuoProtocol * const *p = quo_protocols (); *p != NULL; p++)
    if (self->protocol == NULL || self->protocol == *p)
      offer_declared (self, option, &(*p)->declaration);
}

static void
offer_advice (Line *self)
{
  g_auto (GStrv) strategies = quo_cli_bundled_names ("strategies");

  for (guint i = 0; strategies[i] != NULL; i++)
    offer (self, strategies[i], NULL);
  for (guint i = 0; i < QUO_N_QUESTIONS; i++)
    {
      const QuoQuestionSpec *question = quo_question_spec (i);

      for (guint k = 0; k < QUO_GUIDE_ANSWERS_MAX && question->answers[k].id != NULL; k++)
        offer (self, question->answers[k].name, question->answers[k].title);
    }
  offer (self, "strong", quo_end_spec (QUO_END_LINEARIZABLE)->title);
  offer (self, "weak", quo_end_spec (QUO_END_BEST_EFFORT)->title);
  for (guint i = 0; i < QUO_N_ENDS; i++)
    offer (self, quo_end_spec ((QuoEnd) i)->id, quo_end_spec ((QuoEnd) i)->title);
}

static void
offer_argument (Line             *self,
                const QuoCommand *command)
{
  g_auto (GStrv) scenarios = quo_shipped_names (NULL);
  g_auto (GStrv) starters = quo_cli_starter_names ();

  if (strstr (command->arguments, "FILE") != NULL)
    offer_all (self, (const char * const *) scenarios);
  if (g_str_equal (command->id, "export") || g_str_equal (command->id, "validate"))
    offer (self, QUO_COURSE_BUNDLED, NULL);
  if (strstr (command->arguments, "EXPERIMENT") != NULL)
    for (guint i = 0; scenarios != NULL && scenarios[i] != NULL; i++)
      if (g_str_has_prefix (scenarios[i], "experiments/"))
        offer (self, strchr (scenarios[i], '/') + 1, NULL);
  if (strstr (command->arguments, "STRATEGY") != NULL)
    offer_advice (self);
  if (strstr (command->arguments, "PROTOCOL") != NULL)
    offer_protocols (self);
  else if (strstr (command->arguments, "STARTER") != NULL)
    offer_all (self, (const char * const *) starters);
  else if (strstr (command->arguments, "WORD") == NULL)
    offer_files ();
}

/* The option that @word names, if it takes a value. */
static const GOptionEntry *
find_option (GArray     *options,
             const char *word)
{
  for (guint i = 0; word[0] == '-' && word[1] != '\0' && i < options->len; i++)
    {
      const GOptionEntry *entry = &g_array_index (options, GOptionEntry, i);

      if (word[1] == '-' ? g_str_equal (word + 2, entry->long_name)
                         : word[1] == entry->short_name && word[2] == '\0')
        return entry->arg != G_OPTION_ARG_NONE ? entry : NULL;
    }

  return NULL;
}

static QuoScenario *
find_scenario (GArray  *options,
               char   **words)
{
  for (guint i = 1; words[i + 1] != NULL; i++)
    if (words[i][0] != '-' && find_option (options, words[i - 1]) == NULL)
      {
        g_autofree char *path = quo_shipped_find (words[i]);

        /* Reading a pipe would block the shell. */
        return g_file_test (path, G_FILE_TEST_IS_REGULAR) ? quo_load_scenario (path, NULL) : NULL;
      }

  return NULL;
}

static void
complete_command (Line              *self,
                  const QuoCommand  *command,
                  char             **words)
{
  g_autoptr (GArray) options = quo_cli_options_of (command);
  g_autoptr (QuoScenario) scenario = find_scenario (options, words);
  g_autofree char *name = g_strndup (self->word, strcspn (self->word, "="));
  const GOptionEntry *entry = find_option (options, words[g_strv_length (words) - 2]);

  if (entry == NULL && !g_str_equal (name, self->word))
    {
      entry = find_option (options, name);
      self->rest += entry != NULL ? strlen (name) + 1 : 0;
    }
  self->scenario = scenario;
  self->protocol = scenario != NULL ? quo_scenario_protocol (scenario) : NULL;
  if (entry != NULL)
    offer_value (self, entry);
  else if (self->word[0] != '-')
    offer_argument (self, command);
  else
    for (guint i = 0; i < options->len; i++)
      offer_between (self, "--", g_array_index (options, GOptionEntry, i).long_name, "",
                     g_array_index (options, GOptionEntry, i).description);
}

/**
 * quo_cli_complete:
 * @words: the command line after the program's name, up to the cursor; at least one word,
 *   and the last may be empty
 *
 * Prints what the last word may become, one a line, with a tab and a description. The
 * line ":files" says that it may be a file too. Nothing is simulated.
 */
void
quo_cli_complete (const QuoCommand  *commands,
                  guint              n_commands,
                  char             **words)
{
  static const char * const general[] = { "--help", "--version", NULL };
  g_autoptr (GHashTable) offered = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  const char *last = words[g_strv_length (words) - 1];
  Line line = { .command = words[0], .word = last, .rest = last, .offered = offered };

  if (words[1] == NULL && last[0] == '-')
    offer_all (&line, general);
  for (guint i = 0; i < n_commands; i++)
    if (words[1] == NULL)
      offer (&line, commands[i].id, commands[i].summary);
    else if (g_str_equal (words[0], commands[i].id))
      complete_command (&line, &commands[i], words);
}
