/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The table of databases obeys its own rules. tests/real/test-recipes.py runs its code. */

#include "advise/databases.h"
#include "common/scenario-fixture.h"
#include "json/scan.h"

#include <string.h>

static char *
table_path (void)
{
  return g_test_build_filename (G_TEST_BUILT, "changed-databases.json", NULL);
}

static QuoDatabases *
load_text (const char *text, GError **error)
{
  g_autofree char *path = table_path ();

  g_assert_true (g_file_set_contents (path, text, -1, NULL));
  return quo_databases_new_from_file (path, error);
}

static QuoDatabases *
load (void)
{
  g_autofree char *path = data_path ("advise/databases.json");
  g_autoptr (GError) error = NULL;
  QuoDatabases *self = quo_databases_new_from_file (path, &error);

  g_assert_no_error (error);

  return self;
}

/* As much of JSON Schema as the table's schema uses. */
static void
assert_valid (const QuoJson *schema,
              const QuoJson *value)
{
  static const char * const kinds[] = {
    "null", "boolean", "number", "string", "array", "object"
  };
  const QuoJson *type = quo_json_get (schema, "type");
  const QuoJson *words = quo_json_get (schema, "enum");
  const QuoJson *required = quo_json_get (schema, "required");
  gboolean is_known = words == NULL;

  /* The empty schema accepts anything. */
  if (quo_json_length (schema) == 0)
    return;
  if (type != NULL)
    g_assert_cmpstr (quo_json_text (type), ==, kinds[quo_json_kind (value)]);
  for (guint i = 0; words != NULL && i < quo_json_length (words); i++)
    is_known |= quo_json_equal (quo_json_nth (words, i), value);
  g_assert_true (is_known);
  for (guint i = 0; required != NULL && i < quo_json_length (required); i++)
    g_assert_nonnull (quo_json_get (value, quo_json_text (quo_json_nth (required, i))));
  for (guint i = 0; quo_json_kind (value) == QUO_JSON_ARRAY
                    && i < quo_json_length (value); i++)
    assert_valid (quo_json_get (schema, "items"), quo_json_nth (value, i));
  for (guint i = 0; quo_json_kind (value) == QUO_JSON_OBJECT
                    && i < quo_json_length (value); i++)
    {
      const QuoJson *properties = quo_json_get (schema, "properties");
      const QuoJson *member = properties != NULL
                              ? quo_json_get (properties, quo_json_key (value, i)) : NULL;

      if (member == NULL)
        member = quo_json_get (schema, "additionalProperties");
      g_assert_cmpint (quo_json_kind (member), ==, QUO_JSON_OBJECT);
      assert_valid (member, quo_json_nth (value, i));
    }
}

static void
the_table_keeps_its_schema (void)
{
  const char *folder = g_getenv ("QUORATE_DATA_DIR");
  g_autofree char *table = g_build_filename (folder, "advise", "databases.json", NULL);
  g_autofree char *rules = g_build_filename (folder, "advise", "databases.schema.json",
                                             NULL);
  g_autoptr (QuoJson) value = quo_json_scan_file (table, NULL);
  g_autoptr (QuoJson) schema = quo_json_scan_file (rules, NULL);

  g_assert_nonnull (value);
  g_assert_nonnull (schema);
  assert_valid (schema, value);
}

static void
every_row_has_its_source (void)
{
  g_autoptr (QuoDatabases) databases = load ();
  guint n = 0;

  for (guint i = 0; i < quo_databases_n (databases); i++)
    for (guint j = 0; j < quo_databases_nth (databases, i)->n_settings; j++, n++)
      {
        const QuoSetting *setting = &quo_databases_nth (databases, i)->settings[j];

        g_assert_nonnull (setting->sources[0]);
        g_assert_cmpstr (setting->version, !=, "");
        g_assert_cmpstr (setting->cost, !=, "");
        g_assert_cmpstr (setting->caveat, !=, "");
      }
  g_assert_cmpuint (quo_databases_n (databases), >=, 18);
  g_assert_cmpuint (n, >=, 113);
}

/* The spelling that the driver refuses, and the word that only the server does. */
static void
wrong_values_are_refused_with_their_place (void)
{
  static const struct
  {
    const char *right, *wrong, *place;
  } cases[] = {
    { "\"mongodb.readPreference\": \"secondaryPreferred\"",
      "\"mongodb.readPreference\": \"secondary_preferred\"",
      "did you mean “secondaryPreferred”?" },
    { "\"single-key\": [\"causal\"]", "\"single-key\": [\"casual\"]", "did you mean “causal”?" },
    { "\"isolation\": \"serializable\"", "\"isolaton\": \"serializable\"", "“isolation”" },
    { "\"read\": \"standby-read\"", "\"read\": \"standby-reed\"", "did you mean “standby-read”?" },
    { "\"read\": \"write-then-get\"", "\"read\": \"set\"", "does not cover" },
    { "\"default\": \"no\"", "\"default\": \"sometimes\"", "“is-default”" },
  };
  g_autofree char *path = data_path ("advise/databases.json");
  g_autofree char *text = NULL;

  g_assert_true (g_file_get_contents (path, &text, NULL, NULL));
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_auto (GStrv) parts = g_strsplit (text, cases[i].right, 2);
      g_autofree char *changed = g_strjoinv (cases[i].wrong, parts);
      g_autoptr (GError) error = NULL;
      g_autofree char *table = table_path ();
      g_autofree char *place = NULL;
      guint line = 1;

      g_assert_cmpuint (g_strv_length (parts), ==, 2);
      for (const char *p = parts[0]; *p != 0; p++)
        line += *p == '\n';
      place = g_strdup_printf ("%s:%u:", table, line);
      g_assert_null (load_text (changed, &error));
      g_assert_error (error, QUO_ADVISE_ERROR, QUO_ADVISE_ERROR_INPUT);
      g_assert_true (g_str_has_prefix (error->message, place));
      g_assert_nonnull (strstr (error->message, cases[i].place));
    }
}

/* Each of these was once in a text to copy, and is refused by the database. */
static void
code_has_no_prose_or_placeholders (void)
{
  g_autoptr (QuoDatabases) databases = load ();
  g_autoptr (GRegex) prose = g_regex_new (
    " (and|with|or|then) |\\.\\.\\.|<[a-z ]+>|[a-z] [|/] [A-Z]|Timestamp\\(1[0-9]{9}", 0, 0, NULL);

  for (guint i = 0; i < quo_databases_n (databases); i++)
    for (guint j = 0; j < quo_databases_nth (databases, i)->n_settings; j++)
      {
        const QuoSetting *setting = &quo_databases_nth (databases, i)->settings[j];

        if (g_regex_match (prose, setting->setting, 0, NULL))
          g_test_fail_printf ("%s", setting->setting);
        g_assert_cmpint (setting->covers, !=, 0);
        for (guint k = 0; k < j; k++)
          g_assert_cmpstr (quo_databases_nth (databases, i)->settings[k].id, !=, setting->id);
      }
}

/* Loads the table after replacing the mark of PostgreSQL's settings @ids with @marks. */
static QuoDatabases *
load_marked (const char * const  *ids,
             const char * const  *marks,
             GError             **error)
{
  g_autofree char *path = data_path ("advise/databases.json");
  g_autofree char *text = NULL;

  g_assert_true (g_file_get_contents (path, &text, NULL, NULL));
  for (guint i = 0; ids[i] != NULL; i++)
    {
      g_autofree char *pattern
        = g_strdup_printf ("\"id\": \"%s\",.*?\\K\"verified\": \"[0-9.]+\",(?=.*\"id\": \"mysql\")",
                           ids[i]);
      g_autoptr (GRegex) regex = g_regex_new (pattern, G_REGEX_DOTALL, 0, NULL);
      g_autofree char *before = text;

      text = g_regex_replace_literal (regex, before, -1, 0, marks[i], 0, NULL);
      g_assert_cmpstr (text, !=, before);
    }

  return load_text (text, error);
}

static void
a_recipe_is_only_as_verified_as_its_settings (void)
{
  static const char * const ids[] = { "standby-read", "local-commit", NULL };
  static const struct
  {
    const char *marks[2], *verified, *needs;
  } cases[] = {
    { { "\"verified\": \"1.2\",", "\"verified\": \"1.2\"," }, "1.2", NULL },
    { { "\"verified\": \"1.2\",", "\"verified\": \"1.3\"," }, NULL, NULL },
    { { "\"verified\": \"1.2\",", "" }, NULL, NULL },
    { { "", "\"verified\": \"1.2\"," }, NULL, NULL },
    { { "\"verified\": \"1.2\",", "\"needs\": \"7\"," }, NULL, "7" },
    { { "\"needs\": \"7.2\",", "\"needs\": \"7.10\"," }, NULL, "7.10" },
    { { "\"needs\": \"10\",", "\"needs\": \"9.6\"," }, NULL, "10" },
    { { "\"needs\": \"7\",", "\"needs\": \"7.2\"," }, NULL, "7.2" },
  };
  static const char * const both[] = { "\"verified\": \"1\", \"needs\": \"2\",", "" };
  g_autoptr (GError) error = NULL;

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (QuoDatabases) databases = load_marked (ids, cases[i].marks, &error);
      const QuoRecipe *recipe;

      g_assert_no_error (error);
      recipe = &quo_databases_find (databases, "postgresql", NULL)->recipes[0];
      g_assert_cmpstr (recipe->verification.verified, ==, cases[i].verified);
      g_assert_cmpstr (recipe->verification.needs, ==, cases[i].needs);
    }
  g_assert_null (load_marked (ids, both, &error));
  g_assert_nonnull (strstr (error->message, "cannot have both"));
}

int
main (int   argc,
      char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/advise/databases/the-table-keeps-its-schema",
                   the_table_keeps_its_schema);
  g_test_add_func ("/core/advise/databases/every-row-has-its-source",
                   every_row_has_its_source);
  g_test_add_func ("/core/advise/databases/wrong-values-are-refused-with-their-place",
                   wrong_values_are_refused_with_their_place);
  g_test_add_func ("/core/advise/databases/code-has-no-prose-or-placeholders",
                   code_has_no_prose_or_placeholders);
  g_test_add_func ("/core/advise/databases/a-recipe-is-only-as-verified-as-its-settings",
                   a_recipe_is_only_as_verified_as_its_settings);

  return g_test_run ();
}
