/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Texts that are data, from the template for translators back to where they are read. */

#include "scenario/scenario.h"
#include "input/loader.h"

#include "advise/strategy.h"
#include "common/scenario-fixture.h"
#include "contract/display-names.h"
#include "trace/text/describe.h"

#include <glib/gstdio.h>
#include <libintl.h>
#include <locale.h>
#include <string.h>
#include <unistd.h>

static const char file[] =
  "{ \"quorate\": 1, \"title\": \"A title\", \"summary\": \"Says \\\"all\\\"\\nof it\","
  "  \"tags\": [\"a-tag\"], \"protocol\": \"raft\","
  "  \"nodes\": [{ \"id\": \"node-one\" }],"
  "  \"story\": [{ \"at\": \"1ms\", \"text\": \"A step\", \"look-at\": [\"node-one\"],"
  "    \"ask\": { \"choices\": [\"Old\", \"New\"], \"answer\": \"New\","
  "             \"until\": \"2ms\", \"because\": \"So\" } }],"
  "  \"task\": { \"text\": \"Do it\", \"hint\": \"Like this\","
  "    \"solved\": [{ \"invariant\": \"log-matching\", \"verdict\": \"holds\" }],"
  "    \"solution\": [{ \"at\": \"1ms\", \"do\": \"crash\", \"node\": \"node-one\" }] } }";

static void
run (const char *command)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *errors = NULL;
  int status;

  g_spawn_command_line_sync (command, NULL, &errors, &status, &error);
  g_assert_no_error (error);
  g_assert_cmpstr (errors, ==, "");
  g_assert_cmpint (status, ==, 0);
}

static const char table[] =
  "{ \"databases\": [{ \"id\": \"a-database\", \"settings\": [{"
  "    \"setting\": \"a-setting\", \"remark\": \"A remark\", \"default\": \"yes, here\","
  "    \"cost\": \"A round\", \"caveat\": \"Beware\" }] }] }";

/* The template of the files above, as the tool writes it. */
static char *
list_texts (const char *folder)
{
  g_autofree char *scenario = g_build_filename (folder, "one.quorate.json", NULL);
  g_autofree char *databases = g_build_filename (folder, "databases.json", NULL);
  g_autofree char *template = g_build_filename (folder, "data.pot", NULL);
  g_autofree char *command
    = g_strdup_printf ("'%s' '%s' '%s' '%s' '%s/strategies/bank.strategy.json'", LIST_TEXTS,
                       template, scenario, databases, g_getenv ("QUORATE_DATA_DIR"));
  char *text = NULL;

  g_assert_true (g_file_set_contents (databases, table, -1, NULL));
  g_assert_true (g_file_set_contents (scenario, file, -1, NULL));
  run (command);
  g_assert_true (g_file_get_contents (template, &text, NULL, NULL));
  return text;
}

/* Translates every text to itself in angle quotes, and makes that the catalogue. */
static void
translate_all (const char *folder, const char *template)
{
  g_autofree char *place = g_build_filename (folder, "de", "LC_MESSAGES", NULL);
  g_autofree char *locale = g_build_filename (folder, "de_DE.UTF-8", NULL);
  g_autofree char *po = g_build_filename (folder, "de.po", NULL);
  g_autofree char *command = g_strdup_printf ("msgfmt -o '%s/quorate.mo' '%s'", place, po);
  g_autoptr (GString) text = g_string_new (NULL);
  g_auto (GStrv) lines = g_strsplit (template, "\n", -1);

  for (guint i = 0; lines[i] != NULL; i++)
    if (i > 1 && g_str_equal (lines[i], "msgstr \"\""))
      {
        const char *original = lines[i - 1] + strlen ("msgid \"");

        g_string_append_printf (text, "msgstr \"‹%.*s›\"\n",
                                (int) strlen (original) - 1, original);
      }
    else
      g_string_append_printf (text, "%s\n", lines[i]);

  g_assert_cmpint (g_mkdir_with_parents (place, 0700), ==, 0);
  g_assert_true (g_file_set_contents (po, text->str, -1, NULL));
  run (command);
  g_setenv ("LANGUAGE", "de", TRUE);
  setlocale (LC_ALL, "");
#ifdef G_OS_UNIX
  /* Newer C libraries translate nothing under C.UTF-8, so it gets another name. */
  g_assert_no_errno (symlink ("/usr/lib/locale/C.utf8", locale));
#endif
  g_setenv ("LOCPATH", folder, TRUE);
  setlocale (LC_MESSAGES, "de_DE.UTF-8");
  g_unsetenv ("LOCPATH");
  bindtextdomain (GETTEXT_PACKAGE, folder);
  bind_textdomain_codeset (GETTEXT_PACKAGE, "UTF-8");
  textdomain (GETTEXT_PACKAGE);
}

static void
test_template (void)
{
  g_autofree char *folder = g_dir_make_tmp ("quorate-XXXXXX", NULL);
  g_autofree char *template = list_texts (folder);

  g_assert_nonnull (strstr (template, "msgctxt \"scenario\"\nmsgid \"A title\"\n"));
  g_assert_nonnull (strstr (template, "msgid \"Says \\\"all\\\"\\nof it\"\n"));
  g_assert_nonnull (strstr (template, "msgctxt \"scenario\"\nmsgid \"A step\"\n"));
  g_assert_null (strstr (template, "a-tag"));
  g_assert_null (strstr (template, "node-one"));
  g_assert_nonnull (strstr (template, "msgctxt \"database\"\nmsgid \"A remark\"\n"));
  g_assert_nonnull (strstr (template, "msgctxt \"database\"\nmsgid \"yes, here\"\n"));
  g_assert_nonnull (strstr (template, "msgctxt \"database\"\nmsgid \"A round\"\n"));
  g_assert_nonnull (strstr (template, "msgctxt \"database\"\nmsgid \"Beware\"\n"));
  g_assert_null (strstr (template, "a-setting"));
  g_assert_null (strstr (template, "a-database"));
}

static void
test_display_names (void)
{
  g_autofree char *folder = g_dir_make_tmp ("quorate-XXXXXX", NULL);
  g_autofree char *template = list_texts (folder);
  gsize n;
  const QuoDisplayName *names = quo_display_names (&n);

  for (gsize i = 0; i < n; i++)
    {
      g_autofree char *entry = g_strdup_printf ("msgctxt \"name\"\nmsgid \"%s\"\n", names[i].id);

      if (strstr (template, entry) == NULL)
        g_error ("“%s” is not a declared identifier", names[i].id);
      if (i > 0)
        g_assert_cmpstr (names[i - 1].id, <, names[i].id);
    }
}

static void
test_scenario (void)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) scenario
    = quo_scenario_new_from_data ("one", file, strlen (file), &error);
  g_autofree char *saved = NULL;

  g_assert_no_error (error);
  g_assert_cmpstr (quo_scenario_title (scenario), ==, "‹A title›");
  g_assert_cmpstr (quo_scenario_summary (scenario), ==, "‹Says \"all\"\nof it›");
  g_assert_cmpstr (quo_scenario_story (scenario, 0)->text, ==, "‹A step›");
  const QuoStoryQuestion *question = &quo_scenario_story (scenario, 0)->question;
  g_assert_cmpstr (question->answers[0], ==, "‹Old›");
  g_assert_cmpuint (question->right, ==, 1);
  g_assert_cmpstr (question->because, ==, "‹So›");
  g_assert_cmpstr (quo_scenario_task (scenario)->text, ==, "‹Do it›");
  g_assert_cmpstr (quo_scenario_task (scenario)->hint, ==, "‹Like this›");

  saved = quo_scenario_to_json (scenario);
  g_assert_nonnull (strstr (saved, "\"A title\""));
  g_assert_null (strstr (saved, "‹"));
}

static void
test_own_text (void)
{
  static const char own[] = "{ \"quorate\": 1, \"title\": \"leader\", \"protocol\": \"raft\","
                            "  \"nodes\": [{ \"id\": \"A\" }] }";
  g_autoptr (QuoScenario) scenario
    = quo_scenario_new_from_data ("own", own, strlen (own), NULL);

  g_assert_cmpstr (quo_declared_name ("leader"), ==, "‹leader›");
  g_assert_cmpstr (quo_scenario_title (scenario), ==, "leader");
}

static void
assert_translated (const char *id)
{
  g_autofree char *expected = g_strdup_printf ("‹%s›", id);

  g_assert_cmpstr (quo_declared_name (id), ==, expected);
  g_assert_cmpstr (quo_display_name (id), ==, expected);
}

static void
test_form (void)
{
  static const char text[] =
    "{ \"quorate\": 1, \"protocol\": \"raft\", \"nodes\": [{ \"id\": \"A\" }],"
    "  \"options\": { \"back-up\": \"decrement\" }, \"fault\": \"forget-vote\" }";
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_data ("own", text, strlen (text), NULL);
  g_auto (GStrv) facts = quo_scenario_facts (scenario);

  g_assert_true (g_strv_contains ((const char * const *) facts, "‹back-up›"));
  g_assert_true (g_strv_contains ((const char * const *) facts, "‹decrement›"));
  g_assert_true (g_strv_contains ((const char * const *) facts, "‹forget-vote›"));
  assert_translated ("client-latency");
  assert_translated ("max-down");
}

static void
test_names (void)
{
  const QuoProtocol * const *protocols = quo_protocols ();

  for (guint i = 0; protocols[i] != NULL; i++)
    {
      const QuoDeclaration *d = &protocols[i]->declaration;

      for (guint j = 0; j < quo_declaration_n_roles (d); j++)
        assert_translated (d->roles[j].id);
      for (guint j = 0; j < quo_declaration_n_timers (d); j++)
        assert_translated (d->timers[j].id);
      for (guint j = 0; j < quo_declaration_n_fields (d); j++)
        {
          assert_translated (d->fields[j].id);
          for (guint k = 0; k < quo_columns_count (d->fields[j].columns, QUO_MAX_COLUMNS); k++)
            assert_translated (d->fields[j].columns[k].id);
        }
      for (guint j = 0; d->notes != NULL && d->notes[j].id != NULL; j++)
        assert_translated (d->notes[j].id);
      for (guint j = 0; d->commands != NULL && d->commands[j].id != NULL; j++)
        assert_translated (d->commands[j].id);
      for (guint j = 0; d->invariants != NULL && d->invariants[j].id != NULL; j++)
        assert_translated (d->invariants[j].id);
      for (guint j = 0; j < quo_declaration_n_measures (d); j++)
        assert_translated (d->measures[j].id);
    }
  for (guint i = 0; i < QUO_N_EVENT_KINDS; i++)
    assert_translated (quo_event_kind_id ((QuoEventKind) i));
}

/* Nothing that is a word of the program is left as it stands in the file. */
static void
test_sentences (void)
{
  static const char own[]
    = "{ \"quorate\": 1, \"protocol\": \"raft\", \"nodes\": [{ \"id\": \"A\" }],"
      "  \"clients\": [{ \"id\": \"c\" }],"
      "  \"script\": [{ \"at\": \"1ms\", \"do\": \"crash\", \"node\": \"@leader\" },"
      "    { \"at\": \"1ms\", \"do\": \"fire\", \"node\": \"A\", \"timer\": \"election\" }],"
      "  \"expect\": [{ \"field\": \"role\", \"node\": \"A\", \"is\": \"leader\" },"
      "    { \"invariant\": \"election-safety\", \"verdict\": \"holds\" },"
      "    { \"measure\": \"leader-changes\", \"is\": 1 },"
      "    { \"client\": \"c\", \"nth\": 1, \"status\": \"failed\" }] }";
  static const char * const actions[] = { "‹leader›", "‹election›" };
  static const char * const expectations[][2] = {
    { "‹role›", "‹leader›" }, { "‹election-safety›" }, { "‹leader-changes›" }, { "‹failed›" },
  };
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) scenario
    = quo_scenario_new_from_data ("own", own, strlen (own), &error);

  g_assert_no_error (error);
  for (guint i = 0; i < G_N_ELEMENTS (actions); i++)
    {
      g_autofree char *text = quo_scenario_action_text (scenario, i);

      g_assert_nonnull (strstr (text, actions[i]));
    }
  for (guint i = 0; i < G_N_ELEMENTS (expectations); i++)
    {
      g_autofree char *text = quo_scenario_expectation_text (scenario, i);

      for (guint j = 0; j < 2 && expectations[i][j] != NULL; j++)
        g_assert_nonnull (strstr (text, expectations[i][j]));
    }
}

static void
test_strategy (void)
{
  g_autofree char *path = data_path ("strategies/bank.strategy.json");
  g_autoptr (QuoStrategy) strategy = quo_load_strategy (path, NULL);
  g_autofree char *saved = quo_strategy_to_json (strategy);
  QuoDataKind kind;

  g_assert_cmpstr (quo_strategy_title (strategy), ==, "‹A bank›");
  g_assert_true (g_str_has_prefix (quo_strategy_summary (strategy), "‹"));
  kind = *quo_strategy_kind (strategy, (guint) quo_strategy_look_up (strategy, "‹Audit log›"));
  g_assert_cmpstr (quo_strategy_translate (kind.why), ==,
                   "‹All auditors must see the entries in the same order.›");
  g_assert_null (strstr (saved, "‹"));
}

int
main (int argc, char **argv)
{
  g_autofree char *folder = g_dir_make_tmp ("quorate-XXXXXX", NULL);
  g_autofree char *tool = g_find_program_in_path ("msgfmt");

  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/scenario/translation/template-has-what-a-person-reads", test_template);
  g_test_add_func ("/scenario/translation/display-names-are-declared-and-sorted",
                   test_display_names);
  if (tool != NULL)
    {
      g_autofree char *template = list_texts (folder);

      translate_all (folder, template);
      g_test_add_func ("/scenario/translation/shipped-texts-are-translated-but-not-saved",
                       test_scenario);
      g_test_add_func ("/scenario/translation/strategies-are-translated-but-not-saved",
                       test_strategy);
      g_test_add_func ("/scenario/translation/own-texts-stay-as-they-are", test_own_text);
      g_test_add_func ("/scenario/translation/every-declared-name-can-be-translated",
                       test_names);
  g_test_add_func ("/scenario/translation/options-and-keys-have-names", test_form);
      g_test_add_func ("/scenario/translation/actions-and-expectations-leave-no-id",
                       test_sentences);
    }
  return g_test_run ();
}
