/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * What a person wrote stays as it was: an edit changes the lines of what was edited
 * and no others, in texts of every style and in all scenarios that ship.
 */

#include "common/sample.h"
#include "common/scenario-fixture.h"
#include "json/scan.h"
#include "scenario/scenario.h"
#include "toy.h"

#include <string.h>

#define N_EDITS 12

typedef struct
{
  const char *name; /* a claim */
  const char *text;
  const char *path;
  const char *value; /* NULL: the first action is taken away */
  const char *expected;
} Style;

static const Style styles[] = {
  { "one-line-stays-one-line",
    "{\"nodes\":[{\"id\":\"A\"}],\"protocol\":\"toy\",\"quorate\":1}",
    "/nodes/A/at", "[0.5,0.25]",
    "{\"nodes\":[{\"id\":\"A\",\"at\":[0.5,0.25]}],\"protocol\":\"toy\","
    "\"quorate\":1}" },
  { "tabs-and-carriage-returns-stay",
    "{\r\n\t\"quorate\": 1,\r\n\t\"protocol\": \"toy\",\r\n\t\"nodes\": [\r\n"
    "\t\t{\"id\": \"A\"},\r\n\t\t{\"id\": \"B\"}\r\n\t]\r\n}",
    "/script", "[{ \"at\": \"1s\", \"do\": \"crash\", \"node\": \"A\" }]",
    "{\r\n\t\"quorate\": 1,\r\n\t\"protocol\": \"toy\",\r\n\t\"nodes\": [\r\n"
    "\t\t{\"id\": \"A\"},\r\n\t\t{\"id\": \"B\"}\r\n\t],\r\n\t\"script\": [\r\n"
    "\t\t{\"at\": \"1s\", \"do\": \"crash\", \"node\": \"A\"}\r\n\t]\r\n}" },
  { "every-value-on-its-line-stays-so",
    "{\n    \"quorate\" : 1,\n    \"protocol\" : \"toy\",\n    \"nodes\" : [\n"
    "        {\n            \"id\" : \"A\"\n        }\n    ]\n}\n",
    "/nodes/A/at", "[0.5, 0.25]",
    "{\n    \"quorate\" : 1,\n    \"protocol\" : \"toy\",\n    \"nodes\" : [\n"
    "        {\n            \"id\" : \"A\",\n            \"at\" : [\n"
    "                0.5,\n                0.25\n            ]\n        }\n"
    "    ]\n}\n" },
  { "own-order-and-spellings-stay",
    "{ \"nodes\": [ { \"at\": [0.50, 1e-1], \"id\": \"\\u0041\" } ],\n\n\n"
    "  \"seed\": 10E0, \"protocol\": \"toy\",\n  \"quorate\":   1 }",
    "/until", "4000ms",
    "{ \"nodes\": [ { \"at\": [0.50, 1e-1], \"id\": \"\\u0041\" } ],\n\n\n"
    "  \"seed\": 10E0,\n  \"until\": \"4000ms\", \"protocol\": \"toy\",\n"
    "  \"quorate\":   1 }" },
  { "new-paragraph-has-an-empty-line-where-others-have",
    "{\n  \"quorate\": 1,\n\n  \"protocol\": \"toy\",\n\n  \"nodes\": "
    "[ { \"id\": \"A\" } ]\n}\n",
    "/script", "[ { \"at\": \"1s\", \"do\": \"crash\", \"node\": \"A\" } ]",
    "{\n  \"quorate\": 1,\n\n  \"protocol\": \"toy\",\n\n  \"nodes\": "
    "[ { \"id\": \"A\" } ],\n\n  \"script\": [\n    { \"at\": \"1s\", \"do\": "
    "\"crash\", \"node\": \"A\" }\n  ]\n}\n" },
  { "first-action-goes-with-its-line",
    "{\n  \"quorate\": 1, \"protocol\": \"toy\", \"nodes\": [{\"id\": \"A\"}],\n"
    "  \"script\": [\n    { \"at\": \"1s\", \"do\": \"crash\", \"node\": \"A\" },\n"
    "    { \"at\": \"2s\", \"do\": \"restart\", \"node\": \"A\" }\n  ]\n}",
    NULL, NULL,
    "{\n  \"quorate\": 1, \"protocol\": \"toy\", \"nodes\": [{\"id\": \"A\"}],\n"
    "  \"script\": [\n    { \"at\": \"2s\", \"do\": \"restart\", \"node\": \"A\" }\n"
    "  ]\n}" },
  { "last-action-goes-with-its-list",
    "{\n  \"quorate\": 1, \"protocol\": \"toy\", \"nodes\": [{\"id\": \"A\"}],\n"
    "  \"script\": [\n    { \"at\": \"1s\", \"do\": \"crash\", \"node\": \"A\" }\n"
    "  ]\n}",
    NULL, NULL,
    "{\n  \"quorate\": 1, \"protocol\": \"toy\", \"nodes\": [{\"id\": \"A\"}]\n}" },
  { "byte-order-mark-and-end-stay",
    "\xef\xbb\xbf{\"quorate\":1, \"protocol\":\"toy\", \"seed\":5,\n\n"
    "\"nodes\":[{\"id\":\"A\"}]}  \n\n",
    "/seed", "6",
    "\xef\xbb\xbf{\"quorate\":1, \"protocol\":\"toy\", \"seed\":6,\n\n"
    "\"nodes\":[{\"id\":\"A\"}]}  \n\n" },
};

static void
test_style (gconstpointer data)
{
  const Style *style = data;
  g_autoptr (QuoScenario) scenario = scenario_parse (style->text);
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) changed
    = style->path != NULL
        ? quo_scenario_with_value (scenario, style->path, style->value, &error)
        : quo_scenario_without_action (scenario, 0);
  g_autofree char *before = quo_scenario_to_json (scenario);
  g_autofree char *after = NULL;

  g_assert_no_error (error);
  after = quo_scenario_to_json (changed);
  g_assert_cmpstr (before, ==, style->text);
  g_assert_cmpstr (after, ==, style->expected);
}

/* json-glib, through which windows change actions, cannot hold this number. */
static void
test_spelling (void)
{
  g_autoptr (QuoScenario) scenario = scenario_parse (
    "{\"quorate\":1, \"protocol\":\"toy\", \"nodes\":[{\"id\":\"A\"}],\n"
    " \"script\":[{\"at\":\"1s\", \"do\":\"write\", \"key\":\"x\", "
    "\"value\":18446744073709551615}]}");
  g_autoptr (JsonObject) action = quo_scenario_action_json (scenario, 0);
  g_autoptr (QuoScenario) later = NULL;
  g_autofree char *text = NULL;

  json_object_set_string_member (action, "at", "2s");
  later = quo_scenario_with_action_at (scenario, 0, action, NULL);
  text = quo_scenario_to_json (later);
  g_assert_cmpstr (
    text, ==,
    "{\"quorate\":1, \"protocol\":\"toy\", \"nodes\":[{\"id\":\"A\"}],\n"
    " \"script\":[{\"at\":\"2s\", \"do\":\"write\", \"key\":\"x\", "
    "\"value\":18446744073709551615}]}");
}

/* The lines of @value, from 0: what an edit of it may change. */
typedef struct
{
  guint first;
  guint last;
} Lines;

static Lines
lines_of (const char    *text,
          const QuoJson *value)
{
  QuoJsonSpan span = quo_json_span (value);
  Lines lines = { quo_json_place (value).line - 1, quo_json_place (value).line - 1 };

  for (guint i = span.start; i < span.end; i++)
    lines.last += text[i] == '\n';

  return lines;
}

/* All lines before and after @lines of @before stand in @after as well. The line
 * before may gain or lose its comma. */
static void
assert_only_changed (const char *before,
                     const char *after,
                     Lines       lines)
{
  g_auto (GStrv) old = g_strsplit (before, "\n", -1);
  g_auto (GStrv) new = g_strsplit (after, "\n", -1);
  guint n_old = g_strv_length (old);
  guint n_new = g_strv_length (new);

  for (guint i = 0; i < lines.first && old[i] != NULL; i++)
    {
      gsize n = strlen (old[i]);
      gsize m = strlen (new[i]);

      if (i + 1 == lines.first && n + 1 == m && new[i][n] == ',')
        continue;
      if (i + 1 == lines.first && m + 1 == n && old[i][m] == ',')
        continue;
      g_assert_cmpstr (new[i], ==, old[i]);
    }
  for (guint i = lines.last + 1; i < n_old; i++)
    {
      g_assert_cmpuint (n_new + i, >=, n_old);
      g_assert_cmpstr (new[n_new + i - n_old], ==, old[i]);
    }
}

/* Its own text and the tidy one say the same. */
static void
assert_reads_back (QuoScenario *scenario)
{
  g_autofree char *text = quo_scenario_to_json (scenario);
  g_autofree char *tidy = quo_scenario_to_tidy_json (scenario);
  g_autoptr (QuoScenario) again = scenario_parse (text);
  g_autoptr (QuoScenario) from_tidy = scenario_parse (tidy);
  g_autofree char *tidy_again = quo_scenario_to_tidy_json (again);

  g_assert_true (quo_scenario_equal (scenario, again));
  g_assert_true (quo_scenario_equal (scenario, from_tidy));
  g_assert_cmpstr (tidy_again, ==, tidy);
}

static Lines
find_lines (const char *text,
            const char *key,
            int         nth)
{
  g_autoptr (QuoJson) root = quo_json_scan ("s", text, strlen (text), NULL);
  const QuoJson *value = quo_json_get (root, key);

  g_assert_nonnull (value);
  if (nth >= 0 && quo_json_kind (value) == QUO_JSON_ARRAY)
    value = quo_json_nth (value, (guint) nth);

  return lines_of (text, value);
}

/* One random edit; @ret_lines has the lines of @text that it may change. */
static QuoScenario *
edit (QuoScenario *scenario,
      const char  *text,
      Lines       *ret_lines)
{
  guint n_actions = quo_scenario_n_actions (scenario);
  guint node = (guint) g_test_rand_int_range (
    0, (int) quo_scenario_n_nodes (scenario));
  int nth = n_actions > 0 ? g_test_rand_int_range (0, (int) n_actions) : 0;
  g_autofree char *at = g_strdup_printf ("%dms", g_test_rand_int_range (1, 999));
  g_autoptr (JsonObject) action = NULL;
  QuoScenario *changed;

  switch (n_actions > 0 ? g_test_rand_int_range (0, 4) : 0)
    {
    case 0:
      *ret_lines = find_lines (text, "nodes", (int) node);
      return quo_scenario_with_position (scenario, node,
                                         g_test_rand_double (),
                                         g_test_rand_double ());
    case 1:
      *ret_lines = find_lines (text, "script", nth);
      action = quo_scenario_action_json (scenario, (guint) nth);
      json_object_set_string_member (action, "at", at);
      changed = quo_scenario_with_action_at (scenario, (guint) nth, action, NULL);
      break;
    case 2:
      *ret_lines = find_lines (text, "script", nth);
      /* The whole list goes with its last action. */
      if (n_actions == 1)
        *ret_lines = find_lines (text, "script", -1);
      changed = quo_scenario_without_action (scenario, (guint) nth);
      break;
    default:
      *ret_lines = find_lines (text, "script", -1);
      action = quo_scenario_action_json (scenario, (guint) nth);
      changed = quo_scenario_with_action (scenario, action, NULL);
      break;
    }

  /* Not every action can be had twice or at another time. */
  return changed != NULL ? changed : quo_scenario_ref (scenario);
}

static void
test_shipped (gconstpointer path)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, &error);
  g_autofree char *original = NULL;
  g_autofree char *text = NULL;
  g_autoptr (GPtrArray) undo
    = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_scenario_unref);
  g_autoptr (GPtrArray) texts = g_ptr_array_new_with_free_func (g_free);

  g_assert_no_error (error);
  g_assert_true (g_file_get_contents (path, &original, NULL, NULL));
  text = quo_scenario_to_json (scenario);
  g_assert_cmpstr (text, ==, original);

  for (guint i = 0; i < N_EDITS; i++)
    {
      Lines lines;
      g_autoptr (QuoScenario) changed = edit (scenario, text, &lines);
      char *after = quo_scenario_to_json (changed);

      assert_only_changed (text, after, lines);
      assert_reads_back (changed);
      g_ptr_array_add (undo, g_steal_pointer (&scenario));
      g_ptr_array_add (texts, g_steal_pointer (&text));
      scenario = g_steal_pointer (&changed);
      text = after;
    }
  for (guint i = 0; i < N_EDITS; i++)
    {
      g_autofree char *before = quo_scenario_to_json (undo->pdata[i]);

      g_assert_cmpstr (before, ==, texts->pdata[i]);
    }
}

/* Not undone, but edited again to what it was. */
static void
test_back (void)
{
  g_autofree char *path = g_test_build_filename (
    G_TEST_DIST, "..", "data", "scenarios", "raft-leader-crash.quorate.json", NULL);
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, NULL);
  g_autoptr (QuoScenario) moved
    = quo_scenario_with_position (scenario, 1, 0.4, 0.4);
  g_autoptr (QuoScenario) less = quo_scenario_without_action (moved, 1);
  g_autoptr (JsonObject) action = quo_scenario_action_json (scenario, 1);
  g_autoptr (QuoScenario) more = quo_scenario_with_action (less, action, NULL);
  g_autoptr (QuoScenario) back
    = quo_scenario_with_position (more, 1, 0.86, 0.38);
  g_autofree char *text = quo_scenario_to_json (back);
  g_autofree char *original = NULL;

  g_assert_true (g_file_get_contents (path, &original, NULL, NULL));
  g_assert_cmpstr (text, ==, original);
}

/* The actions that it was written like are all gone. */
static void
test_left_alone (void)
{
  static const char added[]
    = "    { \"at\": \"526ms\", \"do\": \"transaction\", \"client\": \"ann\", "
      "\"key\": \"pay\", \"value\": \"read cash, read card, write cash -40\" }";
  g_autofree char *path = g_test_build_filename (
    G_TEST_DIST, "..", "data", "scenarios", "two-phase-commit-write-skew.quorate.json",
    NULL);
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, NULL);
  guint n_actions = quo_scenario_n_actions (scenario);
  g_autoptr (JsonObject) action = quo_scenario_action_json (scenario, 0);

  json_object_set_string_member (action, "at", "526ms");
  for (guint i = 0; i <= n_actions; i++)
    {
      g_autoptr (QuoScenario) before = g_steal_pointer (&scenario);
      g_autofree char *text = NULL;

      scenario = i == 0 ? quo_scenario_with_action (before, action, NULL)
                        : quo_scenario_without_action (before, 0);
      text = quo_scenario_to_json (scenario);
      g_assert_nonnull (strstr (text, added));
    }
  g_assert_cmpuint (quo_scenario_n_actions (scenario), ==, 1);
}

static void
test_paragraph (void)
{
  g_autoptr (QuoScenario) scenario = scenario_parse (
    "{\n  \"quorate\": 1, \"protocol\": \"raft\", \"nodes\": { \"count\": 1 },\n\n"
    "  \"script\": [{ \"at\": \"1s\", \"do\": \"heal\" }],\n  \"until\": \"2s\"\n}\n");
  g_autoptr (QuoScenario) less = quo_scenario_without_action (scenario, 0);
  g_autofree char *text = quo_scenario_to_json (less);

  g_assert_cmpstr (strchr (text, '}'), ==, "},\n\n  \"until\": \"2s\"\n}\n");
}

static void
add_shipped (const char *folder)
{
  g_autoptr (GPtrArray) paths = sample_array (scenario_paths (folder), 8);

  for (guint i = 0; i < paths->len; i++)
    {
      g_autofree char *name = g_path_get_basename (paths->pdata[i]);
      g_autofree char *test
        = g_strdup_printf ("/core/scenario/layout/edit-changes-its-own-lines/%.*s",
                           (int) (strlen (name) - strlen (QUO_SCENARIO_SUFFIX)), name);

      g_test_add_data_func_full (test, g_strdup (paths->pdata[i]), test_shipped, g_free);
    }
}

int
main (int    argc,
      char **argv)
{
  g_test_init (&argc, &argv, NULL);
  toy_register ();
  for (guint i = 0; i < G_N_ELEMENTS (styles); i++)
    {
      g_autofree char *name = g_strconcat ("/core/scenario/layout/", styles[i].name,
                                           NULL);

      g_test_add_data_func (name, &styles[i], test_style);
    }
  g_test_add_func ("/core/scenario/layout/number-that-json-glib-lacks-stays",
                   test_spelling);
  g_test_add_func ("/core/scenario/layout/edited-back-is-the-same-bytes", test_back);
  g_test_add_func ("/core/scenario/layout/item-keeps-its-lines-when-others-go",
                   test_left_alone);
  g_test_add_func ("/core/scenario/layout/paragraph-outlives-its-first-key",
                   test_paragraph);
  add_shipped ("scenarios");
  add_shipped ("scenarios/experiments");
  add_shipped ("scenarios/papers");

  return g_test_run ();
}
