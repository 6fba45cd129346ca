/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Scenarios as people type them. In the texts below, ' stands for ". */

#include "common/expected.h"
#include "common/scenario-fixture.h"
#include "record/record.h"

#include <string.h>

#define HEAD "{'quorate': 1, 'protocol': 'raft', "

static const char clean[] = "{'$schema': 'https://example.org/schema.json', 'quorate': 1, "
                            "'protocol': 'raft', 'until': '1s', 'options': {'reads': 'lease',"
                            " 'check-quorum': true, 'lease-drift': 0.025}, 'nodes': [{'id': "
                            "'a'}, {'id': 'A'}, {'id': 'Leader'}], 'network': {'loss': 0.007,"
                            " 'messages': {'AppendEntries': {'uniform': ['1ms', '5ms']}}}, "
                            "'clients': [{'id': 'Read'}], 'chaos': [], 'initial': {'@all': "
                            "{'term': 2}}, 'script': [{'at': {'uniform': ['400ms', '500ms']},"
                            " 'do': 'loss', 'amount': 0.07, 'node': 'a'}, {'at': '600ms', "
                            "'do': 'write', 'client': 'Read', 'key': 'Crash', 'value': '5%'},"
                            " {'at': '700ms', 'do': 'set-option', 'option': 'reads', 'value':"
                            " 'log'}, {'at': '800ms', 'do': 'pause', 'node': '@leader'}], "
                            "'expect': [{'model': 'linearizable', 'scope': 'guarantee'}, "
                            "{'invariant': 'election-safety'}]}";

static const struct
{
  const char *members;
  const char *message;
} errors[] = {
  { "“seed”: 1", "2:1: expected a key in double quotation marks or “}”, found a "
                 "smart quote" },
  { "'title': 'x”,\n"
    "'seed': 1",
    "2:12: /title: expected the end of the string, found a smart "
    "quote" },
  { "'title”: 'x'", "smart quote (U+201D)" },
  { "'seed':\u00a01", "2:8: /seed: expected a value, found a no-break space" },
  { "'until': '1\u00a0s'", "no-break space" },
  { "'seed\u200b': 1", "invisible character (U+200B)" },
  { "/* open", "2:1: expected a key in double quotation marks or “}”, found an "
               "unterminated comment" },
  { "# note", "comments must start with “//”" },
  { "// one\r"
    "/* two\r\n"
    "*/ 'seed': -1",
    "4:12: /seed" },
  { "'tags': [,]", "expected a value" },
  { "'seed': 1, 'Seed': 2", "duplicate key “seed”" },
  { "'network': {'loss': '101%'}", "/network/loss: expected a number from 0 to 1" },
  { "'network': {'loss': '5,5%'}", "/network/loss: expected a number from 0 to 1" },
  { "'clients': [{'id': 'c', 'at': 'N1'}]", "“N1” is not a node" },
  { "'weather': 1, 'saved-with': {'version': '0.100.0'}",
    "saved by a newer Quorate, version 0.100.0" },
  { "'weather': 1, 'saved-with': {'version': '9', 'recording-format':"
    " 6}",
    "recording format 6 needs a newer version" },
};

static const struct
{
  const char *before;
  const char *path;
  const char *value;
  const char *after;
} settings[] = {
  { "'nodes': 3 /* three */", "nodes.count", "4", "'nodes': 4 /* three */" },
  { "'nodes': 3", "Nodes", "5", "'nodes': 5" },
  { "'nodes': ['A', 'B']", "nodes.A.id", "C", "'nodes': ['C', 'B']" },
  { "'nodes': ['A', 'B']", "nodes.B.at", "[0, 1,]", "'nodes': ['A', {'id': 'B', 'at': [0, 1]}]" },
  { "'nodes': 3, 'Network': {'Loss': '1%', 'fifo': true}", "NETWORK.Fifo", "False",
    "'nodes': 3, 'Network': {'Loss': '1%', 'fifo': false}" },
  { "'nodes': 3, 'title': ''", "title", "True", "'nodes': 3, 'title': 'True'" },
  { "'nodes': 3, 'network': {'loss': 0 // none\n"
    "}",
    "network.duplicate", "100%",
    "'nodes': 3, 'network': {'loss': 0, // none\n"
    "'duplicate': 1\n"
    "}" },
};

static char *
join (const char *head, const char *members)
{
  return g_strdelimit (g_strconcat (head, members, "}", NULL), "'", '"');
}

static char *
read_typed (const char *newline)
{
  g_autofree char *text = NULL;

  g_assert_true (
    g_file_get_contents (g_test_get_filename (G_TEST_DIST, "core", "scenario", "typed.jsonc", NULL),
                         &text, NULL, NULL));

  g_auto (GStrv) lines = g_strsplit (text, "\n", -1);

  return g_strjoinv (newline, lines);
}

static void
test_same_run (void)
{
  g_autofree char *text = read_typed ("\n");
  g_autofree char *clean_text = g_strdelimit (g_strdup (clean), "'", '"');
  g_autoptr (QuoRun) run = scenario_run_text (text);
  g_autoptr (QuoRun) clean_run = scenario_run_text (clean_text);
  g_autofree char *digest = quo_trace_digest (quo_run_trace (run));
  g_autofree char *clean_digest = quo_trace_digest (quo_run_trace (clean_run));
  g_autofree char *saved = quo_scenario_to_json (quo_run_scenario (run));

  g_assert_true (quo_scenario_equal (quo_run_scenario (run), quo_run_scenario (clean_run)));
  g_assert_cmpstr (digest, ==, clean_digest);
  g_assert_cmpstr (saved, ==, text);
}

static void
test_field_values (void)
{
  g_autofree char *text
    = join (HEAD,
            "'nodes': 3, 'until': '1ms', 'initial': {'n1': {'term': 1, 'Log': [{'TERM': 1}]}},"
            "'expect': [{'node': 'n1', 'field': 'Role', 'is': 'Follower'},"
            "{'node': 'n1', 'field': 'voted-for', 'is': 'None'},"
            "{'node': 'n1', 'field': 'log', 'key': 1, 'column': 'Term', 'is': 1}]");
  g_autoptr (QuoRun) run = scenario_run_text (text);

  g_assert_true (run_is_as_expected (run));
}

static void
test_errors (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (errors); i++)
    {
      g_autofree char *text = join (HEAD "'nodes': 3,\n", errors[i].members);
      g_autoptr (GError) error = NULL;

      g_assert_null (quo_scenario_new_from_data ("s", text, strlen (text), &error));
      g_test_message ("%s", error->message);
      g_assert_nonnull (strstr (error->message, errors[i].message));
    }
}

static void
test_newer_format (void)
{
  g_autofree char *text = join ("{", "'weather': 1, 'protocol': 'zab', 'quorate': 2");
  g_autoptr (GError) error = NULL;

  g_assert_null (quo_scenario_new_from_data ("s", text, strlen (text), &error));
  g_assert_nonnull (strstr (error->message, "scenario format 2 needs a newer version"));
}

/* The bundled recording was made before recordings had a version. */
static void
test_recording (void)
{
  g_autoptr (QuoScenario) old = scenario_shipped ("program-lost-broadcast");
  g_autoptr (QuoScenario) stamped = quo_record_add (old, NULL);
  g_autofree char *format = quo_scenario_value_json (stamped, "saved-with.recording-format");
  g_autoptr (QuoRun) old_run = scenario_run (old);
  g_autoptr (QuoRun) run = scenario_run (stamped);

  g_assert_null (quo_scenario_value_json (old, "saved-with.recording-format"));
  g_assert_cmpstr (format, ==, "1");
  g_assert_null (quo_record_check (old_run));
  g_assert_true (run_is_as_expected (old_run));
  g_assert_true (run_is_as_expected (run));
}

static void
test_settings (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (settings); i++)
    {
      g_autofree char *before = join (HEAD, settings[i].before);
      g_autofree char *after = join (HEAD, settings[i].after);
      g_autoptr (QuoScenario) scenario = scenario_parse (before);
      g_autoptr (QuoScenario) edited
        = quo_scenario_with_value (scenario, settings[i].path, settings[i].value, NULL);
      g_autofree char *saved = quo_scenario_to_json (edited);

      g_assert_cmpstr (saved, ==, after);
    }
}

static guint
pick (guint n)
{
  return (guint) g_test_rand_int_range (0, (gint32) n);
}

/* Returns NULL if the edit is not possible. */
static QuoScenario *
edit_randomly (QuoScenario *scenario)
{
  static const char *const parts[] = { "$schema",  "until",       "options", "script", "script.0",
                                       "script.3", "script.2.at", "chaos",   "expect", "clients" };
  guint node = pick (quo_scenario_n_nodes (scenario));

  switch (pick (10))
    {
    case 0:
      return quo_scenario_with_position (scenario, node, 0.25, 0.5);
    case 1:
      return quo_scenario_with_name (scenario, node, "// renamed", NULL);
    case 2:
      return quo_scenario_without_participant (scenario, node, NULL);
    case 3:
      return quo_scenario_with_item (scenario, "nodes", pick (4), "{\"id\": \"new\"}", NULL);
    case 4:
      return quo_scenario_with_item_moved (scenario, pick (2) ? "nodes" : "script", pick (4),
                                           pick (4), NULL);
    case 5:
      return quo_scenario_with_item (scenario, "script", pick (5), "{\"do\": \"heal\"}", NULL);
    case 6:
      return quo_scenario_with_value (scenario, "chaos", "[{\"do\": \"cut\", \"rate\": \"1/s\"}]",
                                      NULL);
    case 7:
      return pick (2) ? quo_record_add (scenario, NULL)
                      : quo_scenario_with_value (scenario, "nodes", "3", NULL);
    default:
      return quo_scenario_without_value (scenario, parts[pick (G_N_ELEMENTS (parts))], NULL);
    }
}

/* Each comment has a marker from <a> to <@last>, which must survive exactly once. */
static void
check_edits (const char *text, char last)
{
  g_autoptr (QuoScenario) scenario = scenario_parse (text);

  for (guint step = 0; step < 12; step++)
    {
      g_autoptr (QuoScenario) edited = edit_randomly (scenario);

      if (edited == NULL)
        continue;

      g_autofree char *saved = quo_scenario_to_json (edited);
      g_autoptr (QuoScenario) reopened = scenario_parse (saved);

      g_assert_true (quo_scenario_equal (edited, reopened));
      for (char marker[] = "<a>"; marker[1] <= last; marker[1]++)
        {
          g_auto (GStrv) halves = g_strsplit (saved, marker, -1);

          g_assert_cmpuint (g_strv_length (halves), ==, 2);
        }
      quo_scenario_unref (scenario);
      scenario = quo_scenario_ref (pick (3) == 0 ? reopened : edited);
    }
}

static void
test_edits (void)
{
  static const char *const newlines[] = { "\n", "\r\n", "\r" };
  g_autofree char *counted = join (HEAD, "'nodes': /* <a> */ 3 // <b>\n");

  for (guint i = 0; i < 150; i++)
    {
      g_autofree char *text = read_typed (newlines[i % G_N_ELEMENTS (newlines)]);

      check_edits (text, 'p');
      check_edits (counted, 'b');
    }
}

static void
test_moved_comment (void)
{
  g_autofree char *before = join (HEAD, "'nodes': [\n  // east\n  'A', // slow\n  'B' // fast\n]");
  g_autofree char *after = join (HEAD, "'nodes': [\n  'B', // fast\n  // east\n  'A' // slow\n]");
  g_autoptr (QuoScenario) scenario = scenario_parse (before);
  g_autoptr (QuoScenario) edited = quo_scenario_with_item_moved (scenario, "nodes", 0, 1, NULL);
  g_autofree char *saved = quo_scenario_to_json (edited);

  g_assert_cmpstr (saved, ==, after);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/core/scenario/typed/runs-like-the-clean-file", test_same_run);
  g_test_add_func ("/core/scenario/typed/field-values-ignore-case", test_field_values);
  g_test_add_func ("/core/scenario/typed/errors-name-the-cause", test_errors);
  g_test_add_func ("/core/scenario/typed/newer-format-is-reported-first", test_newer_format);
  g_test_add_func ("/core/scenario/typed/setting-a-value-keeps-the-spelling", test_settings);
  g_test_add_func ("/core/scenario/typed/edits-keep-every-comment", test_edits);
  g_test_add_func ("/core/scenario/typed/comments-move-with-their-item", test_moved_comment);
  g_test_add_func ("/core/scenario/typed/recordings-replay-with-or-without-a-version",
                   test_recording);

  return g_test_run ();
}
