/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* quorate-cli advise: from a few questions to a model and a database's settings. */

#include "cli/commands/advise/advise.h"
#include "cli/options/help.h"
#include "cli/options/overrides.h"
#include "cli/output/warnings.h"
#include "cli/report/result.h"
#include "cli/report/picture.h"

#include "base/system.h"
#include "cli/output/json.h"
#include "diagram/views/advice/guide-path.h"

#include <stdio.h>
#include <string.h>

#define LINE_MAX_BYTES 256

/* Runs of each kind of data, unless --seed selects one. */
#define SEEDS 10

/* The ends that only other answers to @question reach. */
static char *
ruled_out (const QuoAnswers *answers,
           QuoQuestion       question)
{
  GString *text = g_string_new (NULL);
  gboolean kept[QUO_N_ENDS], ends[QUO_N_ENDS], is_named[QUO_N_ENDS] = { FALSE };
  const QuoQuestionSpec *spec = quo_question_spec (question);

  quo_guide_reachable (answers, question, answers->answers[question], kept);
  for (int a = 0; a < QUO_GUIDE_ANSWERS_MAX && spec->answers[a].id != NULL; a++)
    {
      quo_guide_reachable (answers, question, a, ends);
      for (guint e = 0; e < QUO_N_ENDS; e++)
        if (ends[e] && !kept[e] && !is_named[e])
          {
            g_string_append_printf (text, "%s%s", text->len > 0 ? ", " : "",
                                    _(quo_end_spec ((QuoEnd) e)->title));
            is_named[e] = TRUE;
          }
    }

  return g_string_free (text, FALSE);
}

static void
print_answered (const QuoAnswers *answers,
                QuoQuestion       question)
{
  const QuoQuestionSpec *spec = quo_question_spec (question);
  g_autofree char *others = ruled_out (answers, question);

  quo_cli_item ("", "%s  ✓ %s (%s)", _(spec->title),
                _(spec->answers[answers->answers[question]].title),
                spec->answers[answers->answers[question]].name);
  if (quo_answers_on_path (answers).answers[question] == QUO_GUIDE_NO_ANSWER)
    quo_cli_wrap (_("This answer affects only the choice of settings."), 4);
  else if (others[0] != 0 && quo_cli_is_verbose ())
    {
      g_autofree char *line = g_strdup_printf (_("ruled out: %s"), others);

      quo_cli_wrap (line, 4);
    }
}

static void
print_question (QuoQuestion question)
{
  const QuoQuestionSpec *spec = quo_question_spec (question);

  g_print ("\n%s\n", _(spec->title));
  quo_cli_wrap (_(spec->example), 2);
  for (int a = 0; a < QUO_GUIDE_ANSWERS_MAX && spec->answers[a].id != NULL; a++)
    g_print ("  %d  %-16s  %s\n", a + 1, spec->answers[a].name,
             _(spec->answers[a].title));
}

static void
print_points (const char         *sign,
              const char * const *points)
{
  for (guint i = 0; i < QUO_GUIDE_POINTS_MAX && points[i] != NULL; i++)
    quo_cli_item (sign, "%s", _(points[i]));
}

static void
print_uses (const QuoEndSpec *end)
{
  g_autoptr (GString) line = g_string_new (_("Use cases:"));

  for (guint i = 0; i < QUO_GUIDE_POINTS_MAX && end->uses[i] != NULL; i++)
    g_string_append_printf (line, "%s %s", i > 0 ? "," : "", _(end->uses[i]));
  quo_cli_wrap (line->str, 2);
}

static void
print_end (const QuoEndSpec   *end,
           const QuoNeed      *need,
           const QuoDatabases *databases,
           const QuoDatabase  *database)
{
  static const char * const steps[] = {
    N_("One step weaker"), N_("This choice"), N_("One step stronger")
  };

  g_print ("\n%s\n", _(end->title));
  quo_cli_wrap (_(end->summary), 0);
  g_print ("\n");
  print_points ("  + ", end->reasons_for);
  print_points ("  − ", end->reasons_against);
  print_uses (end);
  g_print ("\n%s\n", _("Settings"));
  if (database != NULL)
    {
      QuoAdvice advice = quo_database_advise (database, need);

      quo_advise_recipe (&advice);
    }
  else
    quo_advise_systems (databases, need);
  g_print ("\n%s\n", _("Example scenarios"));
  for (guint i = 0; i < QUO_N_STEPS; i++)
    if (end->scenes[i].scenario != NULL)
      {
        quo_cli_item ("  ", "%s: quorate-cli run %s", _(steps[i]), end->scenes[i].scenario);
        quo_cli_wrap (_(end->scenes[i].text), 4);
      }
}

static gboolean
has_answer (const QuoAnswers *answers,
            QuoQuestion       question,
            const char       *name)
{
  return answers->answers[question] != QUO_GUIDE_NO_ANSWER
         && g_str_equal (quo_question_spec (question)->answers[answers->answers[question]].name,
                         name);
}

static void
print_guide (const QuoAnswers   *answers,
             const QuoDatabases *databases,
             const QuoDatabase  *database)
{
  QuoAnswers asked = quo_answers_on_path (answers);
  QuoGuideStep step = quo_guide_next (answers);
  QuoNeed need = quo_answers_need (answers);

  if (has_answer (answers, QUO_QUESTION_FRESHNESS, "fresh")
      && has_answer (answers, QUO_QUESTION_CUT, "available"))
    {
      quo_cli_wrap (_("No database can meet both requirements: if both sides of a partition accept "
                      "writes, reads cannot return the latest write (the CAP theorem). This advice "
                      "keeps reads fresh; “advise causal available” keeps writes available."), 0);
      g_print ("\n");
    }
  for (guint q = 0; q < QUO_N_QUESTIONS; q++)
    if (asked.answers[q] != QUO_GUIDE_NO_ANSWER)
      print_answered (answers, (QuoQuestion) q);
  for (guint q = 0; step.is_end && q < QUO_N_QUESTIONS; q++)
    if (asked.answers[q] != answers->answers[q])
      print_answered (answers, (QuoQuestion) q);
  if (step.is_end)
    print_end (quo_end_spec ((QuoEnd) step.end), &need, databases, database);
  else
    print_question ((QuoQuestion) step.question);
}

static void
add_scene (JsonBuilder      *builder,
           const QuoShowing *scene,
           const char       *step)
{
  json_builder_begin_object (builder);
  quo_cli_json_text (builder, "step", step);
  quo_cli_json_text (builder, "scenario", scene->scenario);
  quo_cli_json_text (builder, "text", _(scene->text));
  if (scene->model >= 0)
    quo_cli_json_text (builder, "model", quo_model_spec ((QuoModel) scene->model)->id);
  quo_cli_json_text (builder, "invariant", scene->invariant);
  quo_cli_json_text (builder, "verdict", quo_verdict_ids[scene->verdict]);
  json_builder_end_object (builder);
}

static void
add_list (JsonBuilder        *builder,
          const char         *name,
          const char * const *points)
{
  quo_cli_json_begin_array (builder, name);
  for (guint i = 0; i < QUO_GUIDE_POINTS_MAX && points[i] != NULL; i++)
    json_builder_add_string_value (builder, _(points[i]));
  json_builder_end_array (builder);
}

static void
add_end (JsonBuilder        *builder,
         const QuoEndSpec   *end,
         const QuoNeed      *need,
         const QuoDatabases *databases,
         const QuoDatabase  *database)
{
  static const char * const steps[] = { "weaker", "choice", "stronger" };

  quo_cli_json_text (builder, "end", end->id);
  if (end->model >= 0)
    quo_cli_json_text (builder, "model", quo_model_spec ((QuoModel) end->model)->id);
  quo_cli_json_text (builder, "title", _(end->title));
  quo_cli_json_text (builder, "summary", _(end->summary));
  add_list (builder, "for", end->reasons_for);
  add_list (builder, "against", end->reasons_against);
  add_list (builder, "uses", end->uses);
  quo_cli_json_begin_array (builder, "settings");
  for (guint i = 0; i < quo_databases_n (databases); i++)
    if (database == NULL || database == quo_databases_nth (databases, i))
      {
        QuoAdvice advice = quo_database_advise (quo_databases_nth (databases, i), need);

        json_builder_begin_object (builder);
        quo_advise_recipe_json (builder, &advice);
        json_builder_end_object (builder);
      }
  json_builder_end_array (builder);
  quo_cli_json_begin_array (builder, "scenarios");
  for (guint i = 0; i < QUO_N_STEPS; i++)
    if (end->scenes[i].scenario != NULL)
      add_scene (builder, &end->scenes[i], steps[i]);
  json_builder_end_array (builder);
}

static void
add_question (JsonBuilder *builder,
              QuoQuestion  question)
{
  const QuoQuestionSpec *spec = quo_question_spec (question);

  quo_cli_json_text (builder, "question", spec->id);
  quo_cli_json_text (builder, "title", _(spec->title));
  quo_cli_json_begin_object (builder, "answers");
  for (int a = 0; a < QUO_GUIDE_ANSWERS_MAX && spec->answers[a].id != NULL; a++)
    quo_cli_json_text (builder, spec->answers[a].id, _(spec->answers[a].title));
  json_builder_end_object (builder);
  quo_cli_json_begin_object (builder, "answer-names");
  for (int a = 0; a < QUO_GUIDE_ANSWERS_MAX && spec->answers[a].id != NULL; a++)
    quo_cli_json_text (builder, spec->answers[a].id, spec->answers[a].name);
  json_builder_end_object (builder);
}

static void
print_guide_json (const QuoAnswers   *answers,
                  const char         *meaning,
                  const QuoDatabases *databases,
                  const QuoDatabase  *database)
{
  g_autoptr (JsonBuilder) builder = json_builder_new ();
  QuoGuideStep step = quo_guide_next (answers);
  QuoNeed need = quo_answers_need (answers);

  json_builder_begin_object (builder);
  quo_cli_json_text (builder, "meaning", meaning);
  if (step.is_end)
    add_end (builder, quo_end_spec ((QuoEnd) step.end), &need, databases, database);
  else
    add_question (builder, (QuoQuestion) step.question);
  json_builder_end_object (builder);
  quo_cli_json_print (builder);
}

/* Asks until the end is reached or the input ends. */
static void
ask (QuoAnswers *answers)
{
  QuoGuideStep step = quo_guide_next (answers);

  while (!step.is_end)
    {
      const QuoQuestionSpec *spec = quo_question_spec ((QuoQuestion) step.question);
      char line[LINE_MAX_BYTES];
      int number;

      print_question ((QuoQuestion) step.question);
      g_print (_("Enter a number or a keyword (empty line to quit): "));
      fflush (stdout);
      if (fgets (line, sizeof line, stdin) == NULL || g_strstrip (line)[0] == 0)
        break;
      number = atoi (line) - 1;
      if (number >= 0 && number < QUO_GUIDE_ANSWERS_MAX
          && spec->answers[number].id != NULL)
        answers->answers[step.question] = number;
      else
        {
          g_autoptr (GError) error = NULL;

          if (!quo_answers_add (answers, line, &error))
            quo_cli_fail (error);
        }
      step = quo_guide_next (answers);
    }
  g_print ("\n");
}

/* A path, or the name of a strategy that comes with the program; NULL: neither. */
char *
quo_advise_find_strategy (const char *name)
{
  g_autofree char *folder = quo_data_path ("strategies");
  g_autofree char *file = g_strconcat (
    name, g_str_has_suffix (name, QUO_STRATEGY_SUFFIX) ? "" : QUO_STRATEGY_SUFFIX, NULL);
  g_autofree char *shipped = g_build_filename (folder, file, NULL);
  QuoAnswers answers;

  if (g_str_has_suffix (name, ".json") && g_file_test (name, G_FILE_TEST_EXISTS))
    return g_strdup (name);
  if (strchr (name, G_DIR_SEPARATOR) == NULL && g_file_test (shipped, G_FILE_TEST_EXISTS))
    return g_steal_pointer (&shipped);

  quo_answers_init (&answers);
  if (quo_answers_add (&answers, name, NULL) || quo_end_find (name) >= 0)
    return NULL;

  /* A missing file is reported as a file, and not as a wrong answer. */
  return g_str_equal (name, "-") || strpbrk (name, "./") != NULL
         || g_file_test (name, G_FILE_TEST_EXISTS) ? g_strdup (name) : NULL;
}

static QuoExit
write_picture (const QuoAnswers *answers,
               QuoExportFormat   format,
               const char       *path)
{
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoScene) scene = quo_scene_new (metrics);

  quo_guide_path_draw (answers, scene);

  return quo_cli_draw (scene, format, path);
}

/* Reports a usage error if @after has replaced an answer of @before. */
static QuoExit
check_not_replaced (const QuoAnswers *before,
                    const QuoAnswers *after)
{
  for (guint q = 0; q < QUO_N_QUESTIONS; q++)
    if (before->answers[q] != QUO_GUIDE_NO_ANSWER && before->answers[q] != after->answers[q])
      {
        const QuoQuestionSpec *spec = quo_question_spec ((QuoQuestion) q);

        return quo_cli_usage (_("“%s” and “%s” answer the same question; give only one"),
                              spec->answers[before->answers[q]].name,
                              spec->answers[after->answers[q]].name);
      }

  return QUO_EXIT_OK;
}

/* Gives the open questions the answers that lead to @model. Returns how it was understood. */
static char *
answer_by_model (QuoAnswers *answers,
                 const char *model)
{
  const QuoModelWord *word = quo_model_word_find (model);
  QuoEnd end = (QuoEnd) quo_end_find (model);
  g_autofree char *change = NULL;
  QuoAnswers implied;
  QuoGuideStep step;

  quo_answers_for_end (&implied, end);
  for (guint q = 0; q < QUO_N_QUESTIONS; q++)
    if (answers->answers[q] == QUO_GUIDE_NO_ANSWER)
      answers->answers[q] = implied.answers[q];
  step = quo_guide_next (answers);
  if (step.is_end && step.end != (int) end)
    change = g_strdup_printf (_("The other answers change the model from %s to %s."),
                              _(quo_end_spec (end)->title),
                              _(quo_end_spec ((QuoEnd) step.end)->title));

  return word != NULL ? g_strjoin (" ", _(word->meaning), change, NULL) : g_steal_pointer (&change);
}

static QuoExit
advise_guide (char              **words,
              const QuoDatabases *databases,
              const QuoDatabase  *database,
              const char         *output,
              QuoExportFormat     picture,
              gboolean            is_json)
{
  g_autofree char *meaning = NULL;
  const char *model = NULL;
  QuoAnswers answers;

  quo_answers_init (&answers);
  for (guint i = 0; words[i] != NULL; i++)
    {
      g_autoptr (GError) error = NULL;
      QuoAnswers before = answers;

      if (quo_end_find (words[i]) >= 0 && model != NULL)
        return quo_cli_usage (_("“%s” and “%s” are both models; give only one"), model, words[i]);
      if (quo_end_find (words[i]) >= 0)
        model = words[i];
      else if (!quo_answers_add (&answers, words[i], &error))
        {
          g_auto (GStrv) names = quo_cli_bundled_names ("strategies");
          g_autofree char *strategies = g_strjoinv (", ", names);

          return quo_cli_usage (_("%s; or name a model, such as strong, causal, eventual or weak; "
                                  "or a bundled strategy: %s"), error->message, strategies);
        }
      if (check_not_replaced (&before, &answers) != QUO_EXIT_OK)
        return QUO_EXIT_USAGE;
    }
  if (model != NULL)
    meaning = answer_by_model (&answers, model);
  if (output != NULL)
    return write_picture (&answers, picture, output);
  if (is_json)
    {
      print_guide_json (&answers, meaning, databases, database);
      return QUO_EXIT_OK;
    }
  if (quo_stream_is_terminal (stdin) && quo_stream_is_terminal (stdout))
    ask (&answers);
  if (meaning != NULL)
    {
      quo_cli_wrap (meaning, 0);
      g_print ("\n");
    }
  print_guide (&answers, databases, database);

  return QUO_EXIT_OK;
}

/* On a terminal, asks what undecided data needs. Returns the strategy with the
 * answers. */
static QuoStrategy *
ask_about (QuoStrategy *strategy,
           guint        nth)
{
  QuoDataKind kind = *quo_strategy_kind (strategy, nth);

  if (kind.is_decided || !quo_stream_is_terminal (stdin) || !quo_stream_is_terminal (stdout))
    return quo_strategy_ref (strategy);

  quo_cli_line (_("The requirements for “%s” are incomplete."), quo_strategy_translate (kind.name));
  ask (&kind.answers);

  return quo_strategy_with_kind (strategy, nth, kind.name, kind.why, &kind.answers);
}

static QuoExit
refuse_unknown_data (QuoStrategy *strategy,
                     const char  *name)
{
  g_autoptr (GString) known = g_string_new (NULL);

  if (quo_strategy_n_kinds (strategy) == 0)
    return quo_cli_usage (_("unknown data set “%s”; the strategy has none"), name);
  for (guint i = 0; i < quo_strategy_n_kinds (strategy); i++)
    g_string_append_printf (known, "%s%s", i > 0 ? ", " : "",
                            quo_strategy_translate (quo_strategy_kind (strategy, i)->name));

  return quo_cli_usage (_("unknown data set “%s”; the strategy has: %s"), name, known->str);
}

static void
show_progress (guint    n_done,
               guint    n_total,
               gpointer user_data)
{
  quo_cli_progress (_("Running"), (double) n_done / MAX (1, n_total));
}

static QuoScenario *
override_scenario (QuoScenario  *scenario,
                   GError      **error)
{
  return quo_cli_override (scenario, NULL, error);
}

static QuoRehearsals *
rehearse (QuoStrategy  *strategy,
          GError      **error)
{
  g_autofree char *folder = quo_data_path (".");
  guint n_seeds = g_strcmp0 (quo_cli_scenario_option (), "--seed") == 0 ? 1 : SEEDS;
  QuoRehearsals *self = quo_rehearsals_new (folder, strategy, n_seeds, override_scenario, NULL,
                                            show_progress, NULL, error);

  quo_cli_progress_end ();

  return self;
}

/* Puts all data of the strategy in one database. */
static void
override_database (QuoStrategy       **strategy,
                   const QuoDatabase  *database)
{
  for (int i = -1; i < (int) quo_strategy_n_kinds (*strategy); i++)
    if (i < 0 || quo_strategy_kind (*strategy, (guint) i)->database != NULL)
      {
        QuoStrategy *changed = quo_strategy_with_database (*strategy, i, database->id);

        quo_strategy_unref (*strategy);
        *strategy = changed;
      }
}

/* Returns a strategy that has only the @nth data set. */
static QuoStrategy *
select_data (QuoStrategy *strategy,
             guint        nth)
{
  g_autoptr (QuoStrategy) empty = quo_strategy_new (quo_strategy_title (strategy), NULL);
  g_autoptr (QuoStrategy) one = NULL;
  QuoDataKind kind = *quo_strategy_kind (strategy, nth);

  one = quo_strategy_with_kind (empty, 0, kind.name, kind.why, &kind.answers);

  return quo_strategy_with_database (one, 0, kind.database != NULL
                                             ? kind.database : quo_strategy_database (strategy));
}

/* The exit status of --run. */
static QuoExit
judge (QuoStrategy         *strategy,
       const QuoRehearsals *rehearsals)
{
  QuoExit status = QUO_EXIT_OK;

  for (guint i = 0; i < quo_strategy_n_kinds (strategy); i++)
    {
      QuoRehearsalResult result = quo_rehearsal_result (
        quo_rehearsals_find (rehearsals, strategy, quo_strategy_kind (strategy, i)));

      if (result == QUO_REHEARSAL_VIOLATED)
        return QUO_EXIT_UNEXPECTED;
      if (result != QUO_REHEARSAL_HELD)
        status = QUO_EXIT_CUT_SHORT;
    }

  return status;
}

static QuoExit
advise_file (const char         *path,
             const QuoDatabases *databases,
             const QuoDatabase  *database,
             const char         *kind,
             gboolean            is_run,
             gboolean            is_strict,
             gboolean            is_json)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoStrategy) strategy = quo_load_strategy (path, &error);
  g_autoptr (QuoStrategy) simulated = NULL;
  g_autoptr (QuoRehearsals) rehearsals = NULL;
  QuoExit status;

  if (strategy == NULL)
    return quo_cli_fail (error);

  int only = kind != NULL ? quo_strategy_look_up (strategy, kind) : -1;

  if (kind != NULL && only < 0)
    return refuse_unknown_data (strategy, kind);
  if (database != NULL)
    override_database (&strategy, database);
  if (only >= 0 && !is_json)
    {
      QuoStrategy *asked = ask_about (strategy, (guint) only);

      quo_strategy_unref (strategy);
      strategy = asked;
    }
  simulated = only >= 0 ? select_data (strategy, (guint) only) : quo_strategy_ref (strategy);
  if (is_run && (rehearsals = rehearse (simulated, &error)) == NULL)
    return quo_cli_fail (error);
  status = quo_advise_strategy (strategy, databases, only, rehearsals, is_json);

  return status == QUO_EXIT_OK && is_strict ? judge (simulated, rehearsals) : status;
}

QuoExit
quo_command_advise (int    argc,
                    char **argv)
{
  g_autofree char *format = NULL;
  g_autofree char *id = NULL;
  g_autofree char *kind = NULL;
  g_autofree char *output = NULL;
  gboolean is_run = FALSE, is_strict = QUO_CLI_UNSET, is_browsing = FALSE;
  const GOptionEntry entries[] = {
    { "database", 'd', 0, G_OPTION_ARG_STRING, &id,
      N_("Print the settings for the given database"), N_("NAME") },
    { "settings", 0, 0, G_OPTION_ARG_NONE, &is_browsing,
      N_("List every setting of the database, or of all databases"), NULL },
    { "data", 0, 0, G_OPTION_ARG_STRING, &kind,
      N_("Use only the named data set from the strategy file"), N_("NAME") },
    { "run", 0, 0, G_OPTION_ARG_NONE, &is_run,
      N_("Simulate the strategy and check its guarantees"), NULL },
    { "fail-on-violation", 0, 0, G_OPTION_ARG_NONE, &is_strict,
      N_("With --run, exit with status 3 on a violation, or 4 if a guarantee was not confirmed "
         "(default)"), NULL },
    { "no-fail-on-violation", 0, G_OPTION_FLAG_REVERSE, G_OPTION_ARG_NONE, &is_strict,
      N_("With --run, exit with status 0 whatever the result"), NULL },
    { "output", 'o', 0, G_OPTION_ARG_FILENAME, &output,
      N_("Draw the decision path to an SVG, PNG or PDF file"), N_("OUT") },
    { "format", 'f', 0, G_OPTION_ARG_STRING, &format,
      N_("Format of the report, or of the image if -o is given"), "text|json|svg|png|pdf" },
    { NULL }
  };
  g_autofree char *table = quo_data_path ("advise/databases.json");
  g_autoptr (QuoDatabases) databases = NULL;
  g_autoptr (GError) error = NULL;
  g_autofree char *path = NULL;
  const QuoDatabase *database = NULL;
  QuoExit status;
  QuoExportFormat picture = QUO_EXPORT_SVG;
  gboolean is_json;

  if (!quo_cli_parse ("advise [ANSWER…|STRATEGY]", entries, &argc, &argv, &status))
    return status;
  if (!quo_cli_report_format (format, output, &is_json, &picture))
    return QUO_EXIT_USAGE;
  if (!is_run && quo_cli_scenario_option () != NULL)
    return quo_cli_usage (_("%s requires --run"), quo_cli_scenario_option ());
  if (is_strict == QUO_CLI_UNSET)
    is_strict = is_run;
  if (!is_run && is_strict)
    return quo_cli_usage (_("%s requires --run"), "--fail-on-violation");
  databases = quo_databases_new_from_file (table, &error);
  if (databases == NULL)
    return quo_cli_fail (error);
  if (id != NULL && (database = quo_databases_find (databases, id, &error)) == NULL)
    return quo_cli_usage ("%s", error->message);
  if (is_browsing && (argc > 1 || kind != NULL || is_run || output != NULL))
    return quo_cli_usage ("%s", _("--settings can be combined only with --database and --format"));
  if (is_browsing)
    {
      quo_advise_browse (databases, database, is_json);
      return QUO_EXIT_OK;
    }

  path = argc > 1 ? quo_advise_find_strategy (argv[1]) : NULL;
  if (path == NULL && kind != NULL)
    return quo_cli_usage ("%s", _("--data requires a strategy file"));
  if (path == NULL && is_run)
    return quo_cli_usage ("%s", _("--run requires a strategy file"));
  if (path == NULL)
    return advise_guide (argv + 1, databases, database, output, picture, is_json);
  if (output != NULL)
    return quo_cli_usage ("%s", _("--output draws the decision guide and cannot be used with a "
                                  "strategy"));
  if (argc > 2)
    return quo_cli_usage ("%s", _("“advise” accepts at most one strategy file"));

  return advise_file (path, databases, database, kind, is_run, is_strict, is_json);
}
