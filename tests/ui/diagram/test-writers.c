/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "fixture.h"

#include "diagram/shared/style/writers.h"
#include "evidence/evidence.h"

#include <string.h>

static void
values_take_their_writers_tint (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{ \"quorate\": 1, \"protocol\": \"raft\", \"until\": \"3s\", \"nodes\": 3,"
    "  \"clients\": [{\"id\": \"ann\"}, {\"id\": \"bob\"}, {\"id\": \"eve\"}], \"script\": ["
    "  {\"at\": \"1s\", \"do\": \"write\", \"client\": \"ann\", \"key\": \"x\", \"value\": \"a\"},"
    "  {\"at\": \"1s\", \"do\": \"write\", \"client\": \"bob\", \"key\": \"y\", \"value\": \"a\"},"
    "  {\"at\": \"2s\", \"do\": \"write\", \"client\": \"ann\", \"key\": \"x\", \"value\": \"b\"},"
    "  {\"at\": \"2s\", \"do\": \"write\", \"client\": \"bob\", \"key\": \"x\", \"value\": \"b\"},"
    "  {\"at\": \"2s\", \"do\": \"read\", \"client\": \"eve\", \"key\": \"x\"}] }");
  g_autoptr (QuoWriters) writers = quo_writers_new (run);
  QuoHistory *history = quo_run_history (run);
  guint ann = quo_writers_client_tint (writers, 0), bob = quo_writers_client_tint (writers, 1);

  g_assert_cmpuint (ann, !=, QUO_TINT_NEUTRAL);
  g_assert_cmpuint (bob, !=, QUO_TINT_NEUTRAL);
  g_assert_cmpuint (ann, !=, bob);
  g_assert_cmpuint (quo_writers_client_tint (writers, 2), !=, QUO_TINT_NEUTRAL);
  g_assert_cmpuint (quo_writers_client_tint (writers, 2), !=, ann);
  g_assert_cmpuint (quo_writers_client_tint (writers, 2), !=, bob);
  g_assert_cmpuint (quo_writers_text_tint (writers, "x", "a"), ==, ann);
  g_assert_cmpuint (quo_writers_text_tint (writers, "y", "a"), ==, bob);
  g_assert_cmpuint (quo_writers_text_tint (writers, "x", "b"), !=, QUO_TINT_NEUTRAL);
  g_assert_cmpuint (quo_writers_text_tint (writers, "x", "b"), !=, ann);
  g_assert_cmpuint (quo_writers_text_tint (writers, "y", "b"), ==, QUO_TINT_NEUTRAL);
  g_assert_cmpuint (quo_writers_history_tint (writers, quo_history_lookup (history, "y"),
                                              quo_history_lookup (history, "a")),
                    ==, bob);
}

static void
no_writer_has_the_tint_of_a_term (void)
{
  g_autoptr (GString) clients = g_string_new (NULL);
  g_autoptr (GString) script = g_string_new (NULL);

  for (guint i = 0; i < 12; i++)
    {
      g_string_append_printf (clients, "%s{\"id\": \"c%u\"}", i > 0 ? "," : "", i);
      g_string_append_printf (script,
                              "%s{\"at\": \"1ms\", \"do\": \"write\", \"client\": \"c%u\","
                              " \"value\": \"%u\"}",
                              i > 0 ? "," : "", i, i);
    }

  g_autofree char *json
    = g_strdup_printf ("{ \"quorate\": 1, \"protocol\": \"raft\", \"until\": \"2ms\", \"nodes\": 3,"
                       "  \"clients\": [%s], \"script\": [%s] }",
                       clients->str, script->str);
  g_autoptr (QuoRun) run = fixture_run (json);
  g_autoptr (QuoWriters) writers = quo_writers_new (run);

  for (guint client = 0; client < 12; client++)
    for (gint64 term = 0; term < 30; term++)
      g_assert_cmpuint (quo_writers_client_tint (writers, client), !=,
                        quo_palette_term_tint (quo_trace_index_palette (quo_run_index (run)),
                                               term));
}

/* An isolated node goes through many terms, while the others keep their leader. */
static void
no_later_term_looks_like_that_of_the_leader (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'raft', 'until': '5s', 'nodes': ['A', 'B', 'C'], 'script': ["
    " {'at': '0s', 'do': 'isolate', 'node': 'C'}]}");
  QuoTraceIndex *index = quo_run_index (run);
  const QuoPalette *palette = quo_trace_index_palette (index);
  gint64 led = quo_trace_index_led_epoch (index, QUO_NO_EVENT);
  gint64 last = quo_trace_index_span_at (index, 2, QUO_NO_EVENT).epoch;

  g_assert_cmpint (last, >, led + 10);
  for (gint64 term = led + 1; term <= last; term++)
    {
      guint tint = quo_palette_term_tint (palette, term);

      g_assert_cmpuint (tint, !=, quo_palette_term_tint (palette, led));
      g_assert_cmpuint (tint, !=, quo_palette_term_tint (palette, term - 1));
    }
}

static void
a_figure_has_the_same_tints_for_terms (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'raft', 'until': '2s', 'nodes': ['A', 'B', 'C'], 'script': ["
    " {'at': '0s', 'do': 'isolate', 'node': 'C'}, {'at': '1900ms', 'do': 'heal'},"
    " {'at': '100ms', 'every': '100ms', 'until': '900ms', 'do': 'fire', 'node': 'C',"
    "  'timer': 'election'}]}");
  g_autoptr (QuoScene) scene = fixture_picture ("figure", run);
  g_autofree char *text = quo_scene_to_text (scene);

  for (int term = 5; term <= 7; term++)
    {
      guint tint = quo_palette_term_tint (quo_trace_index_palette (quo_run_index (run)), term);
      g_autofree char *pattern = g_strdup_printf ("(\"|term )%d\" tint=%u", term, tint);

      g_assert_true (g_regex_match_simple (pattern, text, 0, 0));
    }
}

static void
a_response_has_the_tint_of_the_writer (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'replicated-register', 'until': '1950ms', 'nodes': 1,"
    " 'clients': [{'id': 'Alice'}, {'id': 'Bob'}], 'script': ["
    " {'at': '100ms', 'do': 'write', 'client': 'Alice', 'key': 'x', 'value': 'a'},"
    " {'at': '200ms', 'do': 'write', 'client': 'Bob', 'key': 'x', 'value': 'b'},"
    " {'at': '1s', 'every': '100ms', 'do': 'read', 'client': 'Alice', 'key': 'x'}]}");
  g_autoptr (QuoWriters) writers = quo_writers_new (run);
  QuoFlight flight;
  guint n = 0;

  for (guint32 i = 0; i < quo_run_n_events (run); i++)
    if (quo_trace_flight (quo_run_index (run), i, &flight) && flight.end == i && flight.is_reply)
      n += quo_writers_flight_tint (writers, &flight) == quo_writers_client_tint (writers, 1);
  g_assert_cmpuint (n, ==, 10);
}

static void
a_history_has_writers_and_a_neutral_initial_value (void)
{
  g_autoptr (QuoNames) names = quo_names_new ();
  g_autoptr (QuoHistory) history = quo_history_new (names);
  QuoValue key = quo_history_intern (history, "x");
  QuoValue values[] = { quo_history_intern (history, "0"), quo_history_intern (history, "1") };

  quo_history_set_initial (history, values[0]);
  for (guint32 i = 0; i < 2; i++)
    {
      QuoCall call = { .process = quo_history_add_process (history, i == 0 ? "p" : "q"),
                       .kind = QUO_OPERATION_WRITE,
                       .key = key,
                       .argument = values[i],
                       .rank = i,
                       .event = QUO_NO_EVENT };

      quo_history_call (history, &call);
    }

  g_autoptr (QuoRun) run = quo_run_new_from_history (history, "test");
  g_autoptr (QuoWriters) writers = quo_writers_new (run);

  g_assert_cmpuint (quo_writers_text_tint (writers, "x", "0"), ==, QUO_TINT_NEUTRAL);
  g_assert_cmpuint (quo_writers_history_tint (writers, key, QUO_VALUE_UNKNOWN), ==,
                    QUO_TINT_NEUTRAL);
  g_assert_cmpuint (quo_writers_client_tint (writers, 1), !=, QUO_TINT_NEUTRAL);
  g_assert_cmpuint (quo_writers_history_tint (writers, key, values[1]), ==,
                    quo_writers_client_tint (writers, 1));
}

static void
a_writer_keeps_its_tint_in_another_run (void)
{
  static const char *const orders[][2] = { { "ann", "bob" }, { "bob", "ann" }, { "bob", "bob" } };
  guint tints[G_N_ELEMENTS (orders)];

  for (guint i = 0; i < G_N_ELEMENTS (orders); i++)
    {
      g_autofree char *json
        = g_strdup_printf ("{ 'quorate': 1, 'protocol': 'raft', 'until': '3ms', 'nodes': 3,"
                           "  'clients': [{'id': 'ann'}, {'id': 'bob'}], 'script': ["
                           "  {'at': '1ms', 'do': 'write', 'client': '%s', 'value': 'a'},"
                           "  {'at': '2ms', 'do': 'write', 'client': '%s', 'value': 'b'}] }",
                           orders[i][0], orders[i][1]);
      g_autoptr (QuoRun) run = fixture_run (g_strdelimit (json, "'", '"'));
      g_autoptr (QuoWriters) writers = quo_writers_new (run);

      tints[i] = quo_writers_client_tint (writers, 1);
      g_assert_cmpuint (tints[i], ==, tints[0]);
    }
}

static void
a_recorded_client_has_its_simulated_tint (void)
{
  g_autofree char *folder
    = g_test_build_filename (G_TEST_DIST, "..", "data", "scenarios", "experiments", NULL);
  g_autoptr (GDir) dir = g_dir_open (folder, 0, NULL);
  guint n_clients = 0;

  for (const char *file; (file = g_dir_read_name (dir)) != NULL;)
    {
      if (!g_str_has_suffix (file, ".recording.jsonl"))
        continue;

      g_autofree char *name = g_strdup_printf ("experiments/%.*s", (int) strcspn (file, "."), file);
      g_autofree char *path = g_build_filename (folder, file, NULL);
      g_autofree char *text = NULL;

      g_assert_true (g_file_get_contents (path, &text, NULL, NULL));

      QuoEvidenceOptions options = { .format = QUO_EVIDENCE_RECORDING };
      QuoEvidence *evidence = quo_evidence_read (file, text, strlen (text), &options, NULL);
      g_autoptr (QuoRun) recorded = quo_run_new_from_evidence (evidence);
      g_autoptr (QuoRun) simulated = fixture_shipped (name);
      g_autoptr (QuoWriters) actual = quo_writers_new (recorded);
      g_autoptr (QuoWriters) expected = quo_writers_new (simulated);

      g_test_message ("%s", name);
      for (guint i = 0; i < quo_trace_n_clients (quo_run_trace (simulated)); i++, n_clients++)
        g_assert_cmpuint (quo_writers_client_tint (actual, i), ==,
                          quo_writers_client_tint (expected, i));
    }
  g_assert_cmpuint (n_clients, >, 20);
}

static void
a_presented_write_has_its_writers_tint (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("raft-partitioned-leader");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
  g_autoptr (QuoWriters) writers = quo_writers_new (run);
  QuoView view = { .viewport.width = 960,
                   .viewport.height = 480,
                   .viewport.zoom = 1,
                   .content.is_presented = TRUE,
                   .content.has_buttons = TRUE };

  view.interaction.time = quo_scenario_story (quo_run_scenario (run), 6)->at;

  g_autofree char *text = fixture_draw_text (diagram, &view);
  g_autofree char *pattern = g_strdup_printf ("\"wrote\".*\n *rectangle solid .*tint=%u",
                                              quo_writers_client_tint (writers, 1));

  g_assert_cmpuint (g_regex_match_simple (pattern, text, 0, 0), ==, TRUE);
}

/* Many writes of the near client overtake each one of the far client. */
static void
overtaken_values_differ (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'primary-backup', 'nodes': ['A', 'B'], 'until': '5s',"
    " 'options': {'replication': 'asynchronous', 'reads': 'local', 'fail-over': 'manual'},"
    " 'network': {'latency': '100ms'}, 'clients': ["
    " {'id': 'near', 'at': 'A', 'workload': {'rate': '50/s', 'reads': 0}},"
    " {'id': 'far', 'at': 'B', 'workload': {'rate': '5/s', 'reads': 0}}]}");
  g_autoptr (QuoReplay) replay = quo_run_new_replay (run);
  QuoWriters *writers = quo_writers_new (run);
  QuoTrace *trace = quo_run_trace (run);
  int store = quo_declaration_find_use (quo_trace_declaration (trace), QUO_USE_STORE);
  gint64 key = quo_names_lookup (quo_trace_names (trace), "x");
  const char *before = "";
  guint n_far = 0;

  for (guint32 i = 0; i < quo_run_n_events (run); i++)
    {
      quo_replay_seek (replay, i);

      const QuoTable *table = quo_replay_table (replay, 0, (guint) store);
      const gint64 *row = table != NULL ? quo_table_get (table, key) : NULL;
      const char *now = row != NULL ? quo_trace_name (trace, row[0]) : "";

      if (g_str_equal (now, before))
        continue;
      g_assert_cmpuint (quo_writers_text_tint (writers, "x", now), !=,
                        quo_writers_text_tint (writers, "x", before));
      n_far += g_str_has_prefix (now, "far") ? 1 : 0;
      before = now;
    }
  g_assert_cmpuint (n_far, >, 10);
  quo_writers_free (writers);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/ui/diagram/writers/overtaken-values-differ-in-colour",
                   overtaken_values_differ);
  g_test_add_func ("/ui/diagram/writers/values-take-their-writers-tint",
                   values_take_their_writers_tint);
  g_test_add_func ("/ui/diagram/writers/no-writer-has-the-tint-of-a-term",
                   no_writer_has_the_tint_of_a_term);
  g_test_add_func ("/ui/diagram/writers/a-history-has-writers-and-a-neutral-initial-value",
                   a_history_has_writers_and_a_neutral_initial_value);
  g_test_add_func ("/ui/diagram/writers/a-writer-keeps-its-tint-in-another-run",
                   a_writer_keeps_its_tint_in_another_run);
  g_test_add_func ("/ui/diagram/writers/a-presented-write-has-its-writers-tint",
                   a_presented_write_has_its_writers_tint);
  g_test_add_func ("/ui/diagram/writers/a-recorded-client-has-its-simulated-tint",
                   a_recorded_client_has_its_simulated_tint);
  g_test_add_func ("/ui/diagram/writers/no-later-term-looks-like-that-of-the-leader",
                   no_later_term_looks_like_that_of_the_leader);
  g_test_add_func ("/ui/diagram/writers/a-response-has-the-tint-of-the-writer",
                   a_response_has_the_tint_of_the_writer);
  g_test_add_func ("/ui/diagram/writers/a-figure-has-the-same-tints-for-terms",
                   a_figure_has_the_same_tints_for_terms);
  return g_test_run ();
}
