/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Renaming a key, changing the protocol, and edits without an effect. */

#include "answer/experiment/no-effect.h"
#include "base/each.h"
#include "common/expected.h"
#include "common/sample.h"
#include "common/scenario-fixture.h"
#include "scenario/keys.h"
#include "scenario/program.h"
#include "scenario/removed.h"
#include "scenario/settings.h"
#include "trace/scan.h"
#include "json/members.h"

/* Single quotes in @text stand for double quotes. */
static QuoScenario *
parse (const char *text)
{
  g_autofree char *json = g_strdelimit (g_strdup (text), "'", '"');

  return scenario_parse (json);
}

/* @pattern has a § wherever the key belongs, and an x wherever it must stay. */
static void
check_renaming (const char *pattern)
{
  g_autoptr (GString) old = g_string_new (pattern), new = g_string_new (pattern);
  g_autoptr (GError) error = NULL;

  g_string_replace (old, "§", "x", 0);
  g_string_replace (new, "§", "cart", 0);

  g_autoptr (QuoScenario) before = parse (old->str), wanted = parse (new->str);
  g_autoptr (QuoScenario) after = quo_scenario_with_key_name (before, "x", "cart", &error);

  g_assert_no_error (error);

  g_autofree char *found_text = quo_scenario_to_json (after);
  g_autofree char *wanted_text = quo_scenario_to_json (wanted);

  g_assert_cmpstr (found_text, ==, wanted_text);
}

static void
a_key_is_renamed_everywhere (void)
{
  check_renaming (
    "{'quorate': 1, 'protocol': 'raft', 'title': 'x', 'nodes': ['A', 'x'], 'clients': ['c'],\n"
    " 'initial': {'@all': {'term': 1, 'log': [[1, '§ = x'], {'term': 1, 'command': 'xy = 1'}]}},\n"
    " 'script': [{'at': '1s', 'do': 'write', 'client': 'c', 'key': '§', 'value': 'x'},\n"
    "            {'at': '2s', 'do': 'read', 'client': 'c', 'key': 'y', 'node': 'x'}],\n"
    " 'story': [{'at': {'after': 'key:§'}, 'text': 'x', 'focus': ['key:§ from:x', 'key:y']}],\n"
    " 'touch-ups': [{'mark': 'value', 'lane': 'x', 'key': '§', 'note': 'x'}],\n"
    " 'expect': [{'model': 'linearizable', 'key': '§'}, {'client': 'c', 'value': 'x'},\n"
    "            {'node': 'A', 'field': 'log', 'key': 1, 'column': 'command', 'is': '§ = x'}]}\n");
  check_renaming ("{'quorate': 1, 'protocol': 'two-phase-commit', 'nodes': 3, 'clients': ['c'],\n"
                  " 'initial': {'@all': {'store': {'§': 5, 'y': 'x'}}},\n"
                  " 'script': [{'at': '1s', 'do': 'transaction', 'client': 'c',\n"
                  "             'value': 'read §,  write y §-1, write z x, increment §'}],\n"
                  " 'expect': [{'client': 'c', 'value': '§=5'},\n"
                  "            {'node': 'n2', 'field': 'store', 'key': '§', 'is': 'x'}]}\n");
  check_renaming (
    "{'quorate': 1, 'protocol': 'gossip', 'nodes': 3,\n"
    " 'script': [{'at': '1s', 'do': 'update', 'node': 'n1', 'key': '§', 'value': 'x'}]}\n");
}

static void
the_default_key_is_renamed (void)
{
  g_autoptr (QuoScenario) before = parse (
    "{'quorate': 1, 'protocol': 'raft', 'nodes': 1, 'script': [{'at': '1s', 'do': 'read'}]}");
  g_autoptr (QuoScenario) after = quo_scenario_with_key_name (before, "x", "cart", NULL);
  g_autofree char *key = quo_scenario_value_text (after, "script.0.key");

  g_assert_cmpstr (key, ==, "cart");
}

static void
a_renaming_never_merges_or_splits_keys (void)
{
  static const char *const cases[][3] = {
    { "a", "b", "already in use" },
    { "a", "y", "already in use" },
    { "x", "y", "already in use" },
    { "a", "", "needs a name" },
  };
  g_autoptr (QuoScenario) scenario = parse (
    "{'quorate': 1, 'protocol': 'raft', 'nodes': 1,"
    " 'clients': [{'id': 'c', 'workload': {'rate': '1/s', 'keys': 2}}],"
    " 'script': [{'at': '1s', 'do': 'read', 'key': 'a'}, {'at': '1s', 'do': 'read', 'key': 'b'}]}");

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (GError) error = NULL;

      g_assert_null (quo_scenario_with_key_name (scenario, cases[i][0], cases[i][1], &error));
      g_assert_nonnull (strstr (error->message, cases[i][2]));
    }
}

static void
a_workload_key_is_renamed (void)
{
  static const char *const cases[][3] = {
    { "raft", "'read': 1, 'write': 1", "my cart" },
    { "two-phase-commit", "'transaction': 1", "\"my cart\"" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *text = g_strdup_printf (
        "{'quorate': 1, 'protocol': '%s', 'nodes': 3, 'until': '3s', 'clients': [{'id': 'c',"
        " 'workload': {'rate': '5/s', 'keys': 2, 'mix': {%s}}}]}",
        cases[i][0], cases[i][1]);
      g_autoptr (QuoScenario) before = parse (text);
      g_autoptr (QuoScenario) after = quo_scenario_with_key_name (before, "y", "my cart", NULL);
      g_autoptr (QuoScenario) back = quo_scenario_with_key_name (after, "my cart", "y", NULL);
      g_autoptr (QuoRun) run = scenario_run (after);
      g_autoptr (GString) calls = g_string_new (NULL);

      quo_each_call (call, quo_run_trace (run), 0)
        g_string_append_printf (calls, " %s %s", quo_trace_name (quo_run_trace (run), call.key),
                                quo_trace_name (quo_run_trace (run), call.argument));
      g_assert_nonnull (strstr (calls->str, cases[i][2]));
      g_assert_nonnull (strstr (calls->str, " x"));
      g_assert_null (strstr (calls->str, " y"));
      g_assert_true (quo_scenario_equal (before, back));
      g_assert_null (quo_scenario_with_key_name (after, "x", "my cart", NULL));
      g_assert_null (quo_scenario_with_value (after, "key-names.y", "x", NULL));
      g_assert_null (quo_scenario_with_value (after, "key-names.k1", "shelf", NULL));
    }
}

static const char *
find_key (QuoScenario *scenario)
{
  for (guint i = 0; i < quo_scenario_n_actions (scenario); i++)
    if (quo_scenario_action_key (scenario, i) != NULL)
      return quo_scenario_action_key (scenario, i);
  return NULL;
}

/* These protocols place keys by their hash, so another name changes the run. */
static gboolean
depends_on_names (QuoScenario *scenario)
{
  static const char *const ids[]
    = { "causal-store", "gossip", "quorum-store", "two-phase-commit", "three-phase-commit",
        "paxos-commit", NULL };

  return g_strv_contains (ids, quo_scenario_protocol (scenario)->declaration.id);
}

/* The scenario is read anew, so that its facts are judged for the new run. */
static void
check_bundled_renaming (const char *path, QuoScenario *before, QuoScenario *after, const char *key)
{
  g_autofree char *text = quo_scenario_to_json (after);
  g_autoptr (QuoScenario) reread = quo_scenario_new_from_data (path, text, strlen (text), NULL);
  g_autoptr (QuoRun) old = scenario_run (before), new = scenario_run (reread);

  quo_each_call (call, quo_run_trace (new), 0)
    g_assert_cmpstr (quo_trace_name (quo_run_trace (new), call.key), !=, key);
  if (depends_on_names (before))
    return;
  g_assert_cmpuint (quo_run_n_events (new), ==, quo_run_n_events (old));
  g_assert_true (run_is_as_expected (new));
}

static void
bundled_scenarios_run_alike_with_another_key (void)
{
  g_autoptr (GPtrArray) paths = scenario_paths ("scenarios");
  guint n_renamed = 0;

  for (guint i = 0; i < paths->len; i++)
    {
      g_autoptr (QuoScenario) before
        = sample_has (i, 5) ? quo_scenario_new_from_file (paths->pdata[i], NULL) : NULL;
      const char *key = before != NULL ? find_key (before) : NULL;
      g_autoptr (GError) error = NULL;

      if (key == NULL || quo_scenario_has_programs (before))
        continue;
      g_test_message ("%s", (char *) paths->pdata[i]);

      g_autoptr (QuoScenario) after = quo_scenario_with_key_name (before, key, "my-cart", &error);

      g_assert_no_error (error);
      check_bundled_renaming (paths->pdata[i], before, after, key);
      n_renamed++;
    }
  g_assert_cmpuint (n_renamed, >, 10);
}

static gboolean
has_action (QuoScenario *scenario, const char *text)
{
  for (guint i = 0; i < quo_scenario_n_actions (scenario); i++)
    {
      g_autofree char *own = quo_scenario_action_text (scenario, i);

      if (g_str_equal (own, text))
        return TRUE;
    }
  return FALSE;
}

/* An action still applies if the protocol takes it in an otherwise empty script. */
static void
check_protocol_change (QuoScenario *before, const QuoProtocol *protocol)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) after = quo_scenario_with_protocol (before, protocol, &error);

  g_assert_no_error (error);

  g_auto (GStrv) removed = quo_scenario_list_removed (before, after);
  g_autoptr (QuoScenario) bare = quo_scenario_without_value (after, "/script", NULL);
  const QuoJson *options = quo_json_get (quo_scenario_json (before), "options");
  guint n_gone = quo_scenario_n_actions (before) - quo_scenario_n_actions (after), n_listed = 0;

  g_assert_cmpuint (quo_scenario_n_nodes (after), ==, quo_scenario_n_nodes (before));
  g_assert_cmpuint (quo_scenario_n_values (after, "/clients"), ==,
                    quo_scenario_n_values (before, "/clients"));
  for (guint i = 0; i < quo_scenario_n_actions (before); i++)
    {
      g_autoptr (JsonObject) action = quo_scenario_action_json (before, i);
      g_autoptr (QuoScenario) alone = quo_scenario_with_action (bare, action, NULL);
      g_autofree char *text = quo_scenario_action_text (before, i);
      g_autofree char *line = g_strdup_printf ("the action “%s”", text);
      g_autofree char *new_text = alone != NULL ? quo_scenario_action_text (alone, 0) : NULL;

      g_assert_true (alone != NULL ? has_action (after, new_text)
                                   : g_strv_contains ((const char *const *) removed, line));
    }
  for (guint i = 0; removed[i] != NULL; i++)
    n_listed += g_str_has_prefix (removed[i], "the action") ? 1 : 0;
  g_assert_cmpuint (n_listed, ==, n_gone);
  for (guint i = 0; i < quo_json_length (options); i++)
    {
      g_autofree char *path = g_strconcat ("options.", quo_json_key (options, i), NULL);
      g_autofree char *kept = quo_scenario_value_json (after, path);
      g_autofree char *line = g_strdup_printf ("the option “%s”", quo_json_key (options, i));

      g_assert_cmpint (kept == NULL, ==, g_strv_contains ((const char *const *) removed, line));
    }
  quo_run_unref (scenario_run (after));
}

static void
every_starter_runs_under_every_protocol (void)
{
  g_autoptr (GPtrArray) paths = scenario_paths ("starters");

  g_assert_cmpuint (paths->len, >, 20);
  for (guint i = 0; i < paths->len; i++)
    {
      g_autoptr (QuoScenario) starter = quo_scenario_new_from_file (paths->pdata[i], NULL);
      g_autofree char *node = quo_scenario_participant (starter, 1);
      g_autofree char *crash
        = g_strdup_printf ("{\"at\": \"140ms\", \"do\": \"crash\", \"node\": \"%s\"}", node);
      g_autoptr (QuoScenario) sketch
        = quo_scenario_with_item (starter, "/script", G_MAXUINT, crash, NULL);

      for (const QuoProtocol *const *each = quo_protocols (); *each != NULL; each++)
        if (!(*each)->declaration.has_programs)
          {
            g_test_message ("%s as %s", (char *) paths->pdata[i], (*each)->declaration.id);
            check_protocol_change (sketch, *each);
          }
    }
}

static void
an_operation_outlives_its_consistency_level (void)
{
  g_autoptr (QuoScenario) before
    = parse ("{'quorate': 1, 'protocol': 'quorum-store', 'nodes': 3,"
             " 'clients': [{'id': 'c', 'read-level': 'one'}],"
             " 'script': [{'at': '1s', 'do': 'read', 'client': 'c', 'level': 'all'}]}");
  g_autoptr (QuoScenario) after
    = quo_scenario_with_protocol (before, quo_protocol_find ("raft"), NULL);
  g_auto (GStrv) removed = quo_scenario_list_removed (before, after);

  g_assert_cmpuint (quo_scenario_n_actions (after), ==, 1);
  g_assert_cmpstrv (removed, ((const char *[]){ "clients.c.read-level", "script.0.level", NULL }));
}

static void
only_an_edit_without_effect_is_explained (void)
{
  static const char *const cases[][3] = {
    { "last-writer-wins", "{'at': '259ms', 'do': 'skew', 'node': 'A', 'by': '50ms'}",
      "nothing happens after it" },
    { "last-writer-wins", "{'at': '1ms', 'do': 'skew', 'node': 'A', 'by': '50ms'}", NULL },
    { "last-writer-wins", "{'at': '1ms', 'do': 'cut', 'from': 'alice', 'to': 'B'}",
      "no later message" },
    { "raft", "{'at': '1ms', 'do': 'restart', 'node': 'A'}", "the node was not down" },
    { "raft", "{'at': '899ms', 'do': 'crash', 'node': 'A'}", NULL },
    { "raft", "script.1.value=2", NULL },
    { "raft", "clients.0.timeout=300ms", "This edit has no effect" },
    { "gossip", "options.k=7", "“k” has no effect while" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *name = g_strconcat ("starters/", cases[i][0], QUO_SCENARIO_SUFFIX, NULL);
      g_autofree char *path = data_path (name);
      g_autofree char *edit = g_strdelimit (g_strdup (cases[i][1]), "'", '"');
      g_autoptr (QuoScenario) starter = quo_scenario_new_from_file (path, NULL);
      g_autoptr (QuoScenario) edited
        = *edit == '{' ? quo_scenario_with_item (starter, "/script", G_MAXUINT, edit, NULL)
                       : quo_scenario_with_setting (starter, edit, NULL);

      g_assert_nonnull (edited);

      g_autoptr (QuoRun) before = scenario_run (starter), after = scenario_run (edited);
      g_autofree char *reason = quo_run_explain_no_effect (after, before);

      g_test_message ("%s: %s", edit, reason != NULL ? reason : "an effect");
      g_assert_true (cases[i][2] != NULL ? reason != NULL && strstr (reason, cases[i][2]) != NULL
                                         : reason == NULL);
    }
}

/* Without its last message, the run ends before the events that the edit has removed. */
static void
an_edit_that_shortens_the_run_has_an_effect (void)
{
  g_autofree char *path = data_path ("starters/vector-clocks" QUO_SCENARIO_SUFFIX);
  g_autoptr (QuoScenario) starter = quo_scenario_new_from_file (path, NULL);
  g_autoptr (QuoScenario) fewer = quo_scenario_with_setting (starter, "script.2.off=true", NULL);
  g_autoptr (QuoScenario) shorter = quo_scenario_with_setting (fewer, "until=80ms", NULL);
  g_autoptr (QuoRun) before = scenario_run (starter), after = scenario_run (shorter);
  g_autofree char *reason = quo_run_explain_no_effect (after, before);

  g_assert_cmpstr (reason, ==, NULL);
}

/* The write reaches B at 135 ms, or at 165 ms with the delay. */
static QuoRun *
run_replica (const char *actions)
{
  g_autofree char *text = g_strdup_printf (
    "{'quorate': 1, 'protocol': 'primary-backup', 'until': '200ms', 'nodes': ['A', 'B'],"
    " 'options': {'replication': 'asynchronous', 'heartbeat-interval': '200ms'},"
    " 'network': {'latency': '10ms', 'client-latency': '5ms'}, 'clients': [{'id': 'c', 'at': 'A'}],"
    " 'script': [{'at': '120ms', 'do': 'write', 'client': 'c', 'value': 1}%s]}",
    actions);
  g_autoptr (QuoScenario) scenario = parse (text);

  return scenario_run (scenario);
}

#define DELAY     ", {'at': '121ms', 'do': 'delay', 'message': {'from': 'A', 'to': 'B'}, 'by': '30ms'}"
#define CRASH(at) ", {'at': '" at "', 'do': 'crash', 'node': 'B'}"

static void
a_crash_makes_a_delay_moot (void)
{
  static const struct
  {
    const char *before, *after;
    gboolean is_reported;
  } cases[] = {
    { DELAY, DELAY CRASH ("130ms"), TRUE },
    { CRASH ("130ms"), DELAY CRASH ("130ms"), TRUE },
    { DELAY, DELAY CRASH ("150ms"), FALSE },
    { DELAY CRASH ("131ms"), DELAY CRASH ("130ms"), FALSE },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (QuoRun) before = run_replica (cases[i].before),
                         after = run_replica (cases[i].after);
      g_autofree char *reason = quo_run_explain_no_effect (after, before);

      g_assert_cmpint (reason != NULL, ==, cases[i].is_reported);
      g_assert_true (reason == NULL || strstr (reason, "lost with or without it") != NULL);
    }
}

static void
an_action_that_replaces_another_is_not_called_useless (void)
{
  g_autoptr (QuoScenario) timed
    = parse ("{'quorate': 1, 'protocol': 'raft', 'nodes': 3, 'until': '2s', 'script':"
             " [{'at': '1s', 'do': 'crash', 'node': 'n1', 'lasts': '500ms'}]}");
  g_autoptr (QuoScenario) spelled_out
    = parse ("{'quorate': 1, 'protocol': 'raft', 'nodes': 3, 'until': '2s', 'script':"
             " [{'at': '1s', 'do': 'crash', 'node': 'n1'},"
             "  {'at': '1.5s', 'do': 'restart', 'node': 'n1'}]}");
  g_autoptr (QuoRun) before = scenario_run (timed), after = scenario_run (spelled_out);
  g_autofree char *reason = quo_run_explain_no_effect (after, before);

  g_assert_true (g_str_has_prefix (reason, "This edit has no effect"));
}

int
main (int argc, char **argv)
{
  static const struct
  {
    const char *claim;
    GTestFunc test;
  } cases[] = {
    { "a-key-is-renamed-everywhere", a_key_is_renamed_everywhere },
    { "the-default-key-is-renamed", the_default_key_is_renamed },
    { "a-workload-key-is-renamed", a_workload_key_is_renamed },
    { "a-renaming-never-merges-or-splits-keys", a_renaming_never_merges_or_splits_keys },
    { "bundled-scenarios-run-alike-with-another-key",
      bundled_scenarios_run_alike_with_another_key },
    { "every-starter-runs-under-every-protocol", every_starter_runs_under_every_protocol },
    { "an-operation-outlives-its-consistency-level", an_operation_outlives_its_consistency_level },
    { "only-an-edit-without-effect-is-explained", only_an_edit_without_effect_is_explained },
    { "an-edit-that-shortens-the-run-has-an-effect", an_edit_that_shortens_the_run_has_an_effect },
    { "a-crash-makes-a-delay-moot", a_crash_makes_a_delay_moot },
    { "an-action-that-replaces-another-is-not-called-useless",
      an_action_that_replaces_another_is_not_called_useless },
  };

  g_test_init (&argc, &argv, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *path = g_strconcat ("/core/run/sketch-edits/", cases[i].claim, NULL);

      g_test_add_func (path, cases[i].test);
    }
  return g_test_run ();
}
