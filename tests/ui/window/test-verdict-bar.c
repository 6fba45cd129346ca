/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The verdict bar and the experiments behind it, with the real pointer and keyboard. */

#include "common/transcript.h"
#include "diagram/pages/registry.h"
#include "document/edit-review.h"
#include "document/investigation.h"
#include "document/preview.h"
#include "export/request.h"
#include "widget/common/names.h"
#include "widget/timeline/scrubber.h"
#include "window/results/answer-panel.h"
#include "window/results/sentence-bar.h"
#include "window/results/verdict-bar.h"

#include "gate.h"
#include "journey.h"

#define PROGRAM "window/verdict-bar"

#define STALE(more)                                                                       \
  "{'quorate': 1, 'until': '2s', 'protocol': 'quorum-store', 'nodes': ['A', 'B', 'C'],"   \
  " 'options': {'read-quorum': 1, 'write-quorum': 1, 'read-repair': 'off'},"              \
  " 'network': {'latency': '20ms', 'client-latency': '5ms',"                              \
  "             'links': [{'from': 'A', 'to': 'C', 'one-way': true, 'extra': '110ms'}]}," \
  " 'clients': [{'id': 'alice', 'at': 'A'}, {'id': 'bob', 'at': 'C'}],"                   \
  " 'script': [{'at': '1s', 'do': 'write', 'client': 'alice', 'value': 1},"               \
  "            {'at': '1.05s', 'do': 'read', 'client': 'bob'}]" more "}"

/* The run ends before anybody notices that no majority is left. */
#define NO_MAJORITY(time, until)                                                       \
  "{'quorate': 1, 'until': '" until "', 'protocol': 'raft', 'nodes': ['A', 'B', 'C']," \
  " 'clients': [{'id': 'alice', 'at': 'A'}],"                                          \
  " 'script': [{'at': '" time "', 'do': 'crash', 'node': 'B'},"                        \
  "            {'at': '" time "', 'do': 'crash', 'node': 'C'}]}"

static GtkWidget *bar;

static gpointer
part (const char *name)
{
  return gtk_widget_get_template_child (bar, QUO_TYPE_VERDICT_BAR, name);
}

static void
finish (Fixture *fixture)
{
  quo_document_wait_for_verdicts (fixture->document);
  hands_rest (fixture->window);
}

/* @text has single quotes for JSON's double ones. */
static void
begin_opening (Fixture *fixture, const char *text)
{
  g_autofree char *json = g_strdelimit (g_strdup (text), "'", '"');
  g_autofree char *name = g_strdup_printf ("%u.quorate.json", g_str_hash (json));
  g_autoptr (GFile) file = write_file (fixture, name, json);

  g_assert_true (quo_window_open (fixture->window, file));
  bar = find_widget (GTK_WIDGET (fixture->window), QUO_TYPE_VERDICT_BAR);
}

static void
open_text (Fixture *fixture, const char *text)
{
  begin_opening (fixture, text);
  quo_document_wait (fixture->document);
  go_to_page (fixture, "simulation");
  finish (fixture);
  hands_focus (fixture->window);
}

static char *
save (Fixture *fixture)
{
  char *text = NULL;

  hands_press (fixture->window, "ctrl+s");
  g_assert_true (
    g_file_load_contents (quo_document_file (fixture->document), NULL, &text, NULL, NULL, NULL));
  return text;
}

/* Returns the string at a JSONPath in the command's report on the document's file. */
static char *
ask_command (Fixture *fixture, const char *arguments, const char *path)
{
  g_autofree char *cli = g_shell_quote (g_getenv ("QUORATE_CLI"));
  g_autofree char *file = g_shell_quote (g_file_peek_path (quo_document_file (fixture->document)));
  g_autofree char *command = g_strjoin (" ", cli, "run -f json", file, arguments, NULL);
  g_autofree char *output = NULL, *warnings = NULL;

  g_assert_true (g_spawn_command_line_sync (command, &output, &warnings, NULL, NULL));

  g_autoptr (JsonNode) report = json_from_string (output, NULL);
  g_autoptr (JsonNode) found = json_path_query (path, report, NULL);

  return g_strdup (json_array_get_string_element (json_node_get_array (found), 0));
}

static void
try_is_the_printed_option_and_one_undo_step (Fixture *fixture, gconstpointer data)
{
  open_text (fixture, STALE (""));

  g_autofree char *before = save (fixture);
  g_autofree char *option = ask_command (fixture, "", "$.answer.remedies[0].arguments");
  g_autofree char *expected = ask_command (fixture, option, "$.digest");

  g_assert_true (gtk_widget_has_css_class (bar, "violated"));
  g_assert_true (shows (bar, ": bob read"));
  hands_click (part ("try_button"));
  finish (fixture);

  g_autofree char *digest = quo_trace_digest (quo_run_trace (quo_document_run (fixture->document)));
  g_autofree char *tried = save (fixture);

  g_assert_cmpstr (digest, ==, expected);
  g_assert_cmpstr (tried, !=, before);
  g_assert_true (gtk_widget_has_css_class (bar, "holds"));
  g_assert_false (shows (bar, "Try"));
  hands_press (fixture->window, "ctrl+z");
  finish (fixture);
  g_assert_null (quo_document_undo_name (fixture->document));

  g_autofree char *after = save (fixture);

  g_assert_cmpstr (after, ==, before);
}

static void
assert_no_pass (guint *n_stages)
{
  g_assert_false (gtk_widget_has_css_class (bar, "holds"));
  *n_stages += !shows (bar, "Checking…") && !gtk_widget_get_visible (part ("sign"));
}

static void
a_stuck_run_is_never_green (Fixture *fixture, gconstpointer data)
{
  guint n_stages = 0;

  begin_opening (fixture, NO_MAJORITY ("990ms", "1s"));
  g_signal_connect_swapped (fixture->document, "notify::answer", G_CALLBACK (assert_no_pass),
                            &n_stages);
  finish (fixture);
  g_signal_handlers_disconnect_by_data (fixture->document, &n_stages);
  g_assert_cmpuint (n_stages, >, 0);
  g_assert_cmpstr (gtk_label_get_text (part ("sign")), ==, "!");
}

static QuoScenario *
with_read_at (Fixture *fixture, const char *time)
{
  return quo_scenario_with_value (quo_document_scenario (fixture->document), "/script/1/at", time,
                                  NULL);
}

static void
assert_no_stale_read (void)
{
  g_assert_false (shows (bar, "Anomaly") || shows (bar, "Try")
                  || gtk_widget_has_css_class (bar, "violated"));
}

static gboolean
has_depth (QuoDocument *document, QuoAnswerDepth depth)
{
  return quo_document_answer (document) != NULL && quo_document_answer (document)->depth >= depth;
}

static void
an_edit_withdraws_every_stage (Fixture *fixture, gconstpointer data)
{
  QuoDocument *document = fixture->document;

  open_text (fixture, STALE (""));
  for (QuoAnswerDepth depth = 0; depth <= QUO_DEPTH_REMEDIES; depth++)
    {
      g_autoptr (QuoScenario) stale = with_read_at (fixture, "1.06s");
      g_autoptr (QuoScenario) fresh = with_read_at (fixture, "1.5s");

      quo_document_edit (document, stale, "Earlier", TRUE);
      wait_until (has_depth (document, depth));
      g_assert_true (shows (bar, ": bob read"));
      quo_document_edit (document, fresh, "Later", TRUE);
      g_assert_false (quo_document_is_investigating (document));
      assert_no_stale_read ();

      gulong handler = g_signal_connect (document, "notify::answer", assert_no_stale_read, NULL);

      finish (fixture);
      g_signal_handler_disconnect (document, handler);
      g_assert_true (gtk_widget_has_css_class (bar, "holds"));
    }
}

static gboolean
was_said (const char *text)
{
  g_autofree char *other
    = gtk_test_accessible_check_property (GTK_ACCESSIBLE (
                                            gtk_root_get_focus (gtk_widget_get_root (bar))),
                                          GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, text);

  return other == NULL;
}

/* It waits for longer than the delay of an announcement. */
static void
assert_silence (Fixture *fixture)
{
  finish (fixture);

  gint64 end = g_get_monotonic_time () + G_TIME_SPAN_SECOND;

  wait_until (g_get_monotonic_time () > end);
  settle ();
  g_assert_true (was_said ("Nothing"));
}

static void
a_changed_verdict_is_announced_once (Fixture *fixture, gconstpointer data)
{
  QuoDocument *document = fixture->document;

  open_text (fixture, STALE (""));

  g_autoptr (QuoScenario) fresh = with_read_at (fixture, "1.5s");

  gtk_widget_grab_focus (part ("button"));
  quo_say (bar, "Nothing");
  quo_document_begin_preview (document);
  quo_document_preview (document, fresh);
  wait_until (gtk_widget_has_css_class (bar, "holds"));
  assert_silence (fixture);
  quo_document_end_preview (document, NULL, NULL);
  finish (fixture);

  gtk_widget_grab_focus (part ("try_button"));

  /* The contrast would follow the headline. */
  gulong skipping = g_signal_connect_after (document, "run-replaced",
                                            G_CALLBACK (quo_document_skip_edit_review), NULL);

  hands_press (fixture->window, "Return");
  g_signal_handler_disconnect (document, skipping);
  wait_until (gtk_widget_has_css_class (bar, "holds")
              && was_said (quo_sentence_bar_text (part ("text"))));

  g_autoptr (QuoScenario) longer
    = quo_scenario_with_value (quo_document_scenario (document), "/until", "3s", NULL);

  quo_say (bar, "Nothing");
  quo_document_edit (document, longer, "Longer", TRUE);
  assert_silence (fixture);
}

static void
assert_no_remedy (Fixture *fixture)
{
  g_assert_true (shows (bar, ": bob read"));
  g_assert_false (shows (bar, "Try"));
  click_label (fixture, "Show Why");
  finish (fixture);
  g_assert_true (shows (fixture->window, "2 of 2 operations"));
  g_assert_false (shows (fixture->window, "Remedy"));
}

static void
an_exercise_or_a_prediction_hides_the_remedy (Fixture *fixture, gconstpointer data)
{
  open_text (fixture,
             STALE (", 'task': {'text': 'Help bob.', 'solved': [{'model': 'linearizable'}],"
                    " 'solution': [{'at': '1s', 'do': 'crash', 'node': 'C'}]}"));
  assert_no_remedy (fixture);

  begin_opening (fixture,
                 STALE (", 'story': [{'at': '1.04s', 'text': 'Does bob read 1?', 'ask': "
                        "{'choices': ['Yes', 'Not yet'], 'answer': 'Not yet', 'until': '1.1s',"
                        " 'because': 'C is behind.'}}]"));
  finish (fixture);
  click_label (fixture, "Learn");
  click_label (fixture, "Investigate");
  go_to_page (fixture, "simulation");
  assert_no_remedy (fixture);
  click_label (fixture, "Learn");
  click_label (fixture, "Not yet");
  click_label (fixture, "Investigate");
  click_label (fixture, "Show Why");
  g_assert_true (shows (fixture->window, "Remedy"));
}

static void
show_why_finds_the_cause_of_a_large_run (Fixture *fixture, gconstpointer data)
{
  QuoDocument *document = fixture->document;

  open_text (fixture, NO_MAJORITY ("120s", "121s"));
  g_assert_cmpuint (quo_run_n_events (quo_document_run (document)), >, 20000);
  g_assert_null (quo_document_answer (document)->cause);
  click_label (fixture, "Show Why");
  finish (fixture);
  g_assert_true (
    shows (find_widget (GTK_WIDGET (fixture->window), QUO_TYPE_ANSWER_PANEL), "crashed"));
  quo_document_set_time (document, 0);
  hands_click (hands_find (open_answer (fixture, NULL), "B crashed"));
  g_assert_cmpint (quo_document_time (document), ==, 120 * QUO_SECOND);
}

static void
a_slow_search_for_the_cause_can_be_cancelled (Fixture *fixture, gconstpointer data)
{
  QuoDocument *document = fixture->document;

  open_text (fixture, NO_MAJORITY ("120s", "121s"));
  quo_player_pause (quo_window_player (fixture->window));
  close_gate ();
  quo_document_request_cause (document);
  wait_until (hands_find (fixture->window, "Finding the cause…") != NULL);
  cancel_wait (fixture, fixture->window);
  g_assert_null (quo_document_answer (document)->cause);
  close_gate ();
  click_label (fixture, "Show Why");
  cancel_wait (fixture, fixture->window);
  g_assert_true (shows (fixture->window, "The search was cancelled."));
  click_label (fixture, "Find Cause");
  finish (fixture);
  g_assert_nonnull (quo_document_answer (document)->cause);
}

static void
a_slow_search_for_tolerated_failures_can_be_cancelled (Fixture *fixture, gconstpointer data)
{
  open_text (fixture, "{'quorate': 1, 'until': '1s', 'protocol': 'raft', 'nodes': 7}");
  click_label (fixture, "Show Why");
  finish (fixture);
  close_gate ();
  hands_click (hands_find (fixture->window, "Find the tolerated failures"));
  cancel_wait (fixture, fixture->window);
  g_assert_nonnull (hands_find (fixture->window, "Find the tolerated failures"));
}

static void
a_cancelled_run_says_so_in_an_export (Fixture *fixture, gconstpointer data)
{
  QuoDocument *document = fixture->document;

  begin_opening (fixture, "{'quorate': 1, 'until': '100000s', 'protocol': 'raft', 'nodes': 9,"
                          " 'script': [{'at': '0s', 'do': 'crash', 'node': 'n1'}]}");
  wait_until (quo_document_progress (document) > 0);
  quo_document_cancel (document);
  quo_document_wait_for_verdicts (document);
  g_assert_false (quo_player_is_playing (quo_window_player (fixture->window)));
  g_assert_cmpstr (quo_sentence_bar_text (part ("text")), !=, "");

  /* Figure is an excerpt, so it fits however far the run has come. */
  QuoExportRequest request = { .run = quo_document_run (document),
                               .view = quo_diagram_class_find ("figure"),
                               .picture = { .is_whole = TRUE },
                               .options = { .format = QUO_EXPORT_SVG, .scale = 1 } };
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoExportResult) result = quo_export (&request, &error);

  g_assert_no_error (error);

  gsize length = 0;
  const char *svg = g_bytes_get_data (result->bytes, &length);

  g_assert_nonnull (g_strstr_len (svg, (gssize) length, "cut short: the simulation was cancelled"));
}

static void
closing_cancels_the_experiments (Fixture *fixture, gconstpointer data)
{
  Fixture other = { quo_application_new_window (application), NULL, fixture->folder };

  other.document = quo_window_document (other.window);
  begin_opening (&other, NO_MAJORITY ("120s", "121s"));
  quo_document_wait_for_verdicts (other.document);

  g_autoptr (QuoRun) run = quo_run_ref (quo_document_run (other.document));

  quo_document_request_cause (other.document);
  g_assert_true (quo_document_is_investigating (other.document));
  gtk_window_destroy (GTK_WINDOW (other.window));
  wait_while (quo_run_is_held (run));
  g_assert_null (quo_run_answer (run)->cause);
}

static void
an_endless_run_is_tested_when_paused (Fixture *fixture, gconstpointer data)
{
  QuoDocument *document = fixture->document;

  open_text (fixture, "{'quorate': 1, 'protocol': 'raft', 'nodes': 3}");

  QuoTime end = quo_document_end (document);

  quo_player_play (quo_window_player (fixture->window));
  quo_document_set_time (document, end);
  wait_until (quo_document_answer_end (document) > end);
  g_assert_false (quo_document_is_investigating (document)
                  || gtk_widget_has_css_class (bar, "holds"));
  g_assert_false (gtk_widget_get_visible (part ("sign")));
  click_action (fixture, "win.play");
  wait_until (gtk_widget_has_css_class (bar, "holds"));
  g_assert_nonnull (quo_document_answer (document)->recovery);
}

static void
a_sweep_counts_runs_that_do_not_recover (Fixture *fixture, gconstpointer data)
{
  open_text (fixture, NO_MAJORITY ("990ms", "1s"));
  click_label (fixture, "Show Why");
  click (find_button (GTK_WIDGET (fixture->window), "Seeds"));
  wait_until (shows (fixture->window, "! Anomaly found in"));
  g_assert_true (shows_anywhere (fixture->window, "with an anomaly, 0 passed"));
  g_assert_true (shows_anywhere (fixture->window, " × "));
  wait_until (shows (fixture->window, "More Seeds"));

  GtkWidget *next = find_button (GTK_WIDGET (fixture->window), "Next failing seed");

  hands_click (gtk_widget_get_last_child (gtk_widget_get_prev_sibling (next)));
  finish (fixture);
  g_assert_cmpuint (quo_scenario_seed (quo_document_scenario (fixture->document)), ==, 4);
  g_assert_true (shows (bar, "Stuck"));
  g_assert_true (shows (fixture->window, "! Anomaly found in"));
}

static void
check_heights (void)
{
  int narrowest = 0, least = 0, height = 0;

  gtk_widget_measure (bar, GTK_ORIENTATION_HORIZONTAL, -1, &narrowest, NULL, NULL, NULL);
  gtk_widget_measure (bar, GTK_ORIENTATION_VERTICAL, -1, &least, NULL, NULL, NULL);
  for (int width = narrowest; width < 100000; width += width / 4)
    {
      int needed = 0;

      gtk_widget_measure (bar, GTK_ORIENTATION_VERTICAL, width, &height, NULL, NULL, NULL);
      gtk_widget_measure (bar, GTK_ORIENTATION_HORIZONTAL, height, &needed, NULL, NULL, NULL);
      g_assert_cmpint (height, >=, least);
      g_assert_cmpint (needed, >=, narrowest);
      g_assert_cmpint (needed, <=, width);
    }
  g_assert_cmpint (height, ==, least);
}

static void
the_minimum_height_is_the_least_of_all_widths (Fixture *fixture, gconstpointer data)
{
  open_text (fixture, STALE (""));
  g_object_set (part ("try_label"), "wrap", TRUE, "ellipsize", PANGO_ELLIPSIZE_END, "label",
                "A text of so many words that it takes several lines in a narrow label", NULL);
  gtk_orientable_set_orientation (part ("buttons"), GTK_ORIENTATION_VERTICAL);
  check_heights ();
  gtk_orientable_set_orientation (part ("buttons"), GTK_ORIENTATION_HORIZONTAL);
  check_heights ();
}

static gboolean
is_cut (void)
{
  return pango_layout_is_ellipsized (
    gtk_label_get_layout (GTK_LABEL (gtk_widget_get_first_child (part ("text")))));
}

static void
only_an_overlong_text_raises_the_bar (Fixture *fixture, gconstpointer data)
{
  g_auto (QuoBarText) text = { 0 };
  GString *words = g_string_new (NULL);

  open_text (fixture, STALE (""));

  int height = gtk_widget_get_height (bar);

  for (guint i = 0; i < 150; i++)
    g_string_append (words, "<word> ");
  text.parts[QUO_BAR_HEADLINE] = g_string_free (words, FALSE);
  quo_sentence_bar_show (part ("text"), &text, FALSE);
  wait_for_layout (bar);
  g_assert_cmpint (gtk_widget_get_height (bar), ==, height);
  g_assert_cmpstr (gtk_widget_get_tooltip_text (part ("text")), ==, text.parts[QUO_BAR_HEADLINE]);
  quo_sentence_bar_show (part ("text"), &text, TRUE);
  wait_for_layout (bar);
  g_assert_false (is_cut ());

  int raised = gtk_widget_get_height (bar);

  hands_click (part ("try_button"));
  finish (fixture);
  g_assert_cmpint (gtk_widget_get_height (bar), ==, raised);
  do_action (fixture, "win.undo");
  open_text (fixture, NO_MAJORITY ("990ms", "1s"));
  g_assert_cmpint (gtk_widget_get_height (bar), ==, height);
}

/* The timeline has no other text. */
static gboolean
timeline_names_findings (Fixture *fixture)
{
  GtkWidget *timeline
    = find_widget (GTK_WIDGET (quo_run_page_transport (fixture->window->page)), QUO_TYPE_SCRUBBER);
  GtkSnapshot *snapshot = gtk_snapshot_new ();

  GTK_WIDGET_GET_CLASS (timeline)->snapshot (timeline, snapshot);

  g_autoptr (GskRenderNode) node = gtk_snapshot_free_to_node (snapshot);
  g_autoptr (GBytes) text = gsk_render_node_serialize (node);

  return g_strstr_len (g_bytes_get_data (text, NULL), (gssize) g_bytes_get_size (text), "glyphs:")
         != NULL;
}

static void
assert_ending_is_withheld (Fixture *fixture)
{
  g_assert_false (timeline_names_findings (fixture));
  g_assert_false (gtk_widget_has_css_class (bar, "violated") || shows (bar, "Anomaly"));
  g_assert_false (gtk_widget_get_visible (part ("sign")) || shows (bar, "Try"));
  g_assert_null (gtk_widget_get_tooltip_text (bar));
  g_assert_null (gtk_widget_get_tooltip_text (part ("text")));

  GtkWidget *focus = gtk_window_get_focus (GTK_WINDOW (fixture->window));
  const char *texts[] = { g_object_get_data (G_OBJECT (focus), "quo-said"),
                          g_object_get_data (part ("button"), "quo-description") };

  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    g_assert_true (texts[i] == NULL || strstr (texts[i], "Anomaly") == NULL);
}

static void
a_first_playback_keeps_the_ending_to_itself (Fixture *fixture, gconstpointer data)
{
  QuoPlayer *player = quo_window_player (fixture->window);

  begin_opening (fixture, STALE (""));
  wait_until (shows (bar, "alice"));
  hands_focus (fixture->window);
  assert_ending_is_withheld (fixture);

  int height = gtk_widget_get_height (bar);

  hands_press (fixture->window, "space Right");
  finish (fixture);
  g_assert_false (quo_player_is_playing (player));
  g_assert_true (shows (bar, " · "));
  assert_ending_is_withheld (fixture);
  hands_press (fixture->window, "Escape");
  g_assert_true (timeline_names_findings (fixture));
  g_assert_false (shows (bar, "Anomaly"));
  hands_press (fixture->window, "End");
  g_assert_true (shows (bar, "Anomaly found: bob read") && shows (bar, "Try R = 2"));
  wait_until (was_said (quo_sentence_bar_text (part ("text"))));

  /* The verdict leaves the end with the playhead. */
  do_action (fixture, "win.replay");
  g_assert_false (gtk_widget_has_css_class (bar, "violated") || shows (bar, "Anomaly"));
  wait_while (quo_player_is_playing (player));
  g_assert_true (shows (bar, "Anomaly found: bob read"));
  g_assert_cmpint (gtk_widget_get_height (bar), ==, height);
}

static void
open_starter (Fixture *fixture, const char *name)
{
  g_autofree char *path = quo_starter_path (name);
  g_autoptr (GFile) file = g_file_new_for_path (path);

  open_paused (fixture, file);
  bar = find_widget (GTK_WIDGET (fixture->window), QUO_TYPE_VERDICT_BAR);
}

static void
a_pass_has_a_sign_only_for_an_expectation_or_for_luck (Fixture *fixture, gconstpointer data)
{
  for (guint i = 0; i < QUO_N_STARTERS; i++)
    {
      open_starter (fixture, quo_starter_get (i)->name);

      gboolean expects
        = quo_scenario_n_expectations (quo_document_scenario (fixture->document)) > 0;

      g_assert_true (gtk_widget_has_css_class (bar, "holds") && !shows (bar, "Passed"));
      g_assert_cmpint (shows (bar, "✓"), ==, expects);
      g_assert_cmpint (shows (bar, " holds."), ==, expects);
    }
  open_starter (fixture, "start/quorum-store");

  static const char *const edits[][2] = { { "/options/read-quorum", "1" },
                                          { "/options/write-quorum", "1" },
                                          { "/network/loss", "0.3" },
                                          { "/seed", "2" } };
  g_autoptr (QuoScenario) lucky = quo_scenario_ref (quo_document_scenario (fixture->document));

  for (guint i = 0; i < G_N_ELEMENTS (edits); i++)
    {
      g_autoptr (QuoScenario) before = lucky;

      lucky = quo_scenario_with_value (before, edits[i][0], edits[i][1], NULL);
    }
  g_settings_set_string (quo_settings_get_default (), "motion", "reduced");
  quo_document_edit (fixture->document, lucky, "Lose messages", TRUE);
  finish (fixture);
  g_assert_true (shows (bar, "converged") && shows (bar, "!"));

  g_autoptr (GString) text = g_string_new (quo_sentence_bar_text (part ("text")));

  /* The bar joins its lines if it lacks room. */
  g_string_replace (text, "\u2028", " ", 0);
  transcript_check (PROGRAM, "lucky-read", "bar", text->str);
  assert_mentions (text->str, "chance", "5 of 10");
  g_assert_true (shows (bar, "5 of 10"));
  g_assert_true (gtk_widget_has_css_class (bar, "undecided"));
  do_action (fixture, "win.undo");
  g_assert_false (shows (bar, "Harm in"));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "try-is-the-printed-option-and-one-undo-step", try_is_the_printed_option_and_one_undo_step },
    { "the-minimum-height-is-the-least-of-all-widths",
      the_minimum_height_is_the_least_of_all_widths },
    { "only-an-overlong-text-raises-the-bar", only_an_overlong_text_raises_the_bar },
    { "a-first-playback-keeps-the-ending-to-itself", a_first_playback_keeps_the_ending_to_itself,
      AS_USER },
    { "a-pass-has-a-sign-only-for-an-expectation-or-for-luck",
      a_pass_has_a_sign_only_for_an_expectation_or_for_luck, AS_USER },
    { "a-stuck-run-is-never-green", a_stuck_run_is_never_green },
    { "an-edit-withdraws-every-stage", an_edit_withdraws_every_stage },
    { "a-changed-verdict-is-announced-once", a_changed_verdict_is_announced_once, FULL_ONLY },
    { "an-exercise-or-a-prediction-hides-the-remedy", an_exercise_or_a_prediction_hides_the_remedy,
      FULL_ONLY },
    { "show-why-finds-the-cause-of-a-large-run", show_why_finds_the_cause_of_a_large_run,
      FULL_ONLY },
    { "a-slow-search-for-the-cause-can-be-cancelled", a_slow_search_for_the_cause_can_be_cancelled,
      AS_USER | FULL_ONLY },
    { "a-slow-search-for-tolerated-failures-can-be-cancelled",
      a_slow_search_for_tolerated_failures_can_be_cancelled, AS_USER },
    { "a-cancelled-run-says-so-in-an-export", a_cancelled_run_says_so_in_an_export, AS_USER },
    { "closing-cancels-the-experiments", closing_cancels_the_experiments, FULL_ONLY },
    { "an-endless-run-is-tested-when-paused", an_endless_run_is_tested_when_paused, FULL_ONLY },
    { "a-sweep-counts-runs-that-do-not-recover", a_sweep_counts_runs_that_do_not_recover,
      FULL_ONLY },
  };

  return run_journeys (argc, argv, "/ui/window/verdict-bar/", claims, G_N_ELEMENTS (claims));
}
