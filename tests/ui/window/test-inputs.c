/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Every kind of input in the window, and what its pages say about a run. */

#include "fixture.h"

#include "window/window-private.h"

#include <unistd.h>

#define STALE_READ                                      \
  "{:process 0, :type :invoke, :f :write, :value 1}\n"  \
  "{:process 0, :type :ok, :f :write, :value 1}\n"      \
  "{:process 0, :type :invoke, :f :write, :value 2}\n"  \
  "{:process 0, :type :ok, :f :write, :value 2}\n"      \
  "{:process 1, :type :invoke, :f :read, :value nil}\n" \
  "{:process 1, :type :ok, :f :read, :value 1}\n"
#define DIAGRAM "sequenceDiagram\nA->>B: hello\n"

static QuoRun *
open_file (Fixture *fixture, GFile *file)
{
  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait (fixture->document);
  wait_until (quo_document_verdicts (fixture->document) != NULL);
  settle ();
  return quo_document_run (fixture->document);
}

static QuoRun *
open_text (Fixture *fixture, const char *name, const char *text)
{
  g_autoptr (GFile) file = write_file (fixture, name, text);

  return open_file (fixture, file);
}

static QuoRun *
open_gzipped (Fixture *fixture, const char *name, const char *text)
{
  g_autoptr (GFile) file = write_file (fixture, name, "");
  g_autoptr (GFileOutputStream) raw = g_file_append_to (file, G_FILE_CREATE_NONE, NULL, NULL);
  g_autoptr (GZlibCompressor) gzip = g_zlib_compressor_new (G_ZLIB_COMPRESSOR_FORMAT_GZIP, -1);
  g_autoptr (GOutputStream) out
    = g_converter_output_stream_new (G_OUTPUT_STREAM (raw), G_CONVERTER (gzip));

  g_assert_true (g_output_stream_write_all (out, text, strlen (text), NULL, NULL, NULL));
  g_assert_true (g_output_stream_close (out, NULL, NULL));
  return open_file (fixture, file);
}

static void
assert_stale_read (QuoRun *run)
{
  const QuoVerdict *verdict = quo_verdicts_get (quo_run_verdicts (run), QUO_MODEL_LINEARIZABLE);

  g_assert_null (quo_run_scenario (run));
  g_assert_null (quo_run_trace (run));
  g_assert_cmpint (verdict->kind, ==, QUO_VERDICT_VIOLATED);
  g_assert_cmpuint (verdict->n_checked, ==, 3);
}

static void
content_decides_the_format (Fixture *fixture, gconstpointer data)
{
  assert_stale_read (open_text (fixture, "history.quorate.json", STALE_READ));
  assert_stale_read (open_gzipped (fixture, "history.txt", STALE_READ));
  g_assert_cmpstr (quo_run_title (open_text (fixture, "scenario.edn", SCENARIO)), ==, "Three");
}

static void
save_does_not_target_a_gzipped_file (Fixture *fixture, gconstpointer data)
{
  g_assert_nonnull (quo_run_scenario (open_gzipped (fixture, "a.quorate.json.gz", SCENARIO)));
  g_assert_null (quo_document_file (fixture->document));
  open_gzipped (fixture, "b.quorate.json.gz",
                "{\"quorate\": 1, \"protocol\": \"raft\", \"until\": \"1s\", \"nodes\": [\"A\"]}");
  g_assert_cmpstr (gtk_window_get_title (GTK_WINDOW (fixture->window)), ==, "b.quorate.json.gz");
}

static void
pipe_does_not_block_the_window (Fixture *fixture, gconstpointer data)
{
  int ends[2];

  g_assert_no_errno (pipe (ends));

  g_autofree char *path = g_strdup_printf ("/dev/fd/%d", ends[0]);
  g_autoptr (GFile) file = g_file_new_for_path (path);

  g_assert_true (quo_window_open (fixture->window, file));
  wait_for_layout (fixture->window);
  g_assert_true (quo_document_is_reading (fixture->document));
  g_assert_cmpint (write (ends[1], STALE_READ, strlen (STALE_READ)), >, 0);
  close (ends[1]);
  quo_document_wait (fixture->document);
  wait_until (quo_document_verdicts (fixture->document) != NULL);
  assert_stale_read (quo_document_run (fixture->document));
  close (ends[0]);
}

/* A critical aborts the test if an action needs a part that the run lacks. */
static void
activate_all (Fixture *fixture)
{
  static const char *const with_dialogs[]
    = { "close", "open", "new", "new-strategy", "save-as", "help", "show-help-overlay", NULL };
  GActionGroup *group = G_ACTION_GROUP (fixture->window);
  g_auto (GStrv) names = g_action_group_list_actions (group);

  for (char **name = names; *name != NULL; name++)
    if (g_action_group_get_action_parameter_type (group, *name) == NULL
        && !g_strv_contains (with_dialogs, *name))
      for (int twice = 0; twice < 2; twice++)
        {
          g_test_message ("%s", *name);
          g_action_group_activate_action (group, *name, NULL);
          wait_for_paint (fixture->window);
          quo_window_show_page (fixture->window);
        }
}

static void
actions_accept_missing_parts (Fixture *fixture, gconstpointer data)
{
  quo_run_page_show_form (quo_window_page (fixture->window), "text");
  open_text (fixture, "history", STALE_READ);
  quo_document_select (fixture->document, quo_thing_id (QUO_THING_OPERATION, 1));
  activate_all (fixture);
  assert_stale_read (quo_document_run (fixture->document));

  open_text (fixture, "diagram", DIAGRAM);
  quo_document_select (fixture->document, quo_thing_id (QUO_THING_PARTICIPANT, 1));
  activate_all (fixture);
  g_assert_null (quo_document_scenario (fixture->document));
  g_assert_cmpstr (quo_document_evidence (fixture->document)->text, ==, DIAGRAM);
}

static void
export_does_not_overwrite_the_input (Fixture *fixture, gconstpointer data)
{
  static const char log[] = "a {\"a\":1}\nstarts\n";
  g_autoptr (GFile) file = write_file (fixture, "a.log", log);
  g_autofree char *alias = g_build_filename (fixture->folder, "alias", NULL);
  g_autofree char *after = NULL;

  g_assert_no_errno (symlink ("a.log", alias));
  open_file (fixture, file);
  quo_window_save_notation (fixture->window, "mermaid", alias);
  g_assert_true (shows (fixture->window, "would overwrite the open file"));
  g_assert_true (g_file_get_contents (alias, &after, NULL, NULL));
  g_assert_cmpstr (after, ==, log);
}

static void
export_does_not_overwrite_a_store (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) history = write_file (fixture, "history.edn", STALE_READ);
  g_autoptr (GFile) store = g_file_get_parent (history);

  open_file (fixture, store);
  quo_window_save_notation (fixture->window, "mermaid", g_file_peek_path (history));
  g_assert_true (shows (fixture->window, "would overwrite the open file"));
}

static void
export_does_not_overwrite_a_strategy (Fixture *fixture, gconstpointer data)
{
  g_autoptr (QuoStrategy) strategy = quo_strategy_new ("Shop", NULL);
  g_autofree char *text = quo_strategy_to_json (strategy);
  g_autoptr (GFile) file = write_file (fixture, "strategy.svg", text);

  g_assert_true (quo_window_open (fixture->window, file));
  g_assert_false (quo_window_save_drawing (fixture->window, g_file_peek_path (file)));
  g_assert_true (shows (fixture->window, "would overwrite the open file"));
}

static void
inspector_has_room_after_a_history (Fixture *fixture, gconstpointer data)
{
  Fixture other = { .window = quo_application_new_window (application), .folder = fixture->folder };

  dock_details (fixture);
  other.document = quo_window_document (other.window);
  open_text (&other, "history", STALE_READ);
  gtk_window_present (GTK_WINDOW (other.window));
  wait_until_idle (other.window);
  open_text (&other, "scenario", SCENARIO);
  wait_until_idle (other.window);
  g_assert_cmpint (gtk_widget_get_width (
                     GTK_WIDGET (quo_run_page_sidebar (quo_window_page (other.window)))),
                   >, 150);
  gtk_window_destroy (GTK_WINDOW (other.window));
}

static void
run_cut_short_is_not_a_pass (Fixture *fixture, gconstpointer data)
{
  g_autoptr (QuoScenario) limited
    = quo_scenario_with_value (quo_document_scenario (fixture->document), "limits.events", "10",
                               NULL);

  quo_document_edit (fixture->document, limited, "Limit", TRUE);
  quo_document_wait (fixture->document);
  quo_document_undo (fixture->document);
  quo_document_wait (fixture->document);
  g_assert_true (shows (open_answer (fixture, "earlier runs"), "? Run 2: Limit"));
}

static void
pages_report_what_was_checked (Fixture *fixture, gconstpointer data)
{
  g_autofree char *text
    = g_strdup ("{'quorate': 1, 'protocol': 'raft', 'nodes': 3, 'until': '2s', 'script': [\n"
                " {'at': '1ms', 'do': 'crash', 'node': '@leader'},\n"
                " {'at': '1s', 'do': 'write', 'node': 'n1', 'key': 'x', 'value': '1'},\n"
                " {'at': '1500ms', 'do': 'read', 'node': 'n1', 'key': 'x'}],\n"
                " 'expect': [{'model': 'linearizable', 'key': 'typo'},\n"
                "            {'measure': 'sent', 'is': 0, 'scope': 'seed'}]}");

  open_text (fixture, "a.quorate.json", g_strdelimit (text, "'", '"'));
  go_to_page (fixture, "cluster");
  wait_until_idle (fixture->window);
  g_assert_true (shows (quo_run_page_sidebar (quo_window_page (fixture->window)),
                        "⚠ “crash” did not take effect: the selector matched no node"));
  go_to_page (fixture, "results");
  g_assert_true (was_checked (fixture, "2 operations"));
  g_assert_true (shows (fixture->window, "not met"));

  do_action (fixture, "win.reseed");
  quo_document_wait_for_verdicts (fixture->document);
  wait_until_idle (fixture->window);
  g_assert_true (shows (fixture->window, "undecided"));
  g_assert_false (shows (fixture->window, "✗"));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "content-decides-the-format", content_decides_the_format },
    { "save-does-not-target-a-gzipped-file", save_does_not_target_a_gzipped_file },
    { "pipe-does-not-block-the-window", pipe_does_not_block_the_window },
    { "export-does-not-overwrite-the-input", export_does_not_overwrite_the_input },
    { "export-does-not-overwrite-a-store", export_does_not_overwrite_a_store, FULL_ONLY },
    { "export-does-not-overwrite-a-strategy", export_does_not_overwrite_a_strategy, FULL_ONLY },
    { "inspector-has-room-after-a-history", inspector_has_room_after_a_history, FULL_ONLY },
    { "run-cut-short-is-not-a-pass", run_cut_short_is_not_a_pass },
    { "pages-report-what-was-checked", pages_report_what_was_checked },
    { "actions-accept-missing-parts", actions_accept_missing_parts, FULL_ONLY },
  };

  return run_claims (argc, argv, "/ui/window/inputs/", claims, G_N_ELEMENTS (claims));
}
