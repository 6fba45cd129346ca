/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The window gives the answer of quorate-cli, and shows the messages of a new scenario. */

#include "document/answer.h"
#include "story/moments/moments.h"
#include "window/common/shipped.h"
#include "window/results/sentence-bar.h"
#include "window/results/verdict-bar.h"

#include "../../common/generated.h"
#include "fixture.h"

#include <glib/gstdio.h>

#define BLOCKED                                                                               \
  "{'quorate': 1, 'protocol': 'two-phase-commit', 'nodes': ['C', 'P1', 'P2', 'P3'],"          \
  " 'until': '30s', 'network': {'latency': '10ms'}, 'clients': [{'id': 'alice', 'at': 'C'}]," \
  " 'script': [{'at': '100ms', 'do': 'write', 'client': 'alice', 'value': 1},"                \
  "            {'at': '115ms', 'do': 'crash', 'node': 'C'}]}"

#define QUORUM(second)                                                                        \
  "{'quorate': 1, 'protocol': 'quorum-store', 'nodes': ['A', 'B', 'C'], 'until': '1s',"       \
  " 'options': {'read-quorum': 1, 'write-quorum': 1}, 'expect': [{'model': 'linearizable'}]," \
  " 'clients': [{'id': 'alice', 'at': 'A'}, {'id': 'bob', 'at': 'C'}],"                       \
  " 'script': [{'at': '100ms', 'do': 'write', 'client': 'alice', 'value': 1},"                \
  "            {'at': '400ms', 'client': 'bob', " second "}]}"

static const char *cli;

static GtkLabel *
label_of (GtkWidget *bar)
{
  return GTK_LABEL (gtk_widget_get_first_child (find_widget (bar, QUO_TYPE_SENTENCE_BAR)));
}

static const char *
title_of (GtkWidget *bar)
{
  return gtk_label_get_text (label_of (bar));
}

/* The command wraps a long headline. */
static void
assert_agrees (GtkWidget *bar, const char *json)
{
  g_autofree char *path = NULL, *output = NULL, *warnings = NULL;

  g_close (g_file_open_tmp ("answer-XXXXXX.quorate.json", &path, NULL), NULL);
  g_assert_true (g_file_set_contents_full (path, json, -1, G_FILE_SET_CONTENTS_NONE, 0600, NULL));
  g_assert_true (g_spawn_sync (NULL, (char *[]){ (char *) cli, (char *) "run", path, NULL }, NULL,
                               0, NULL, NULL, &output, &warnings, NULL, NULL));
  g_unlink (path);

  /* An empty page says how to begin instead. */
  if (g_str_has_prefix (output, "Not checked: Nothing happens, because the script is empty"))
    {
      g_assert_true (g_str_has_prefix (title_of (bar), "Try this: "));
      return;
    }

  /* The bar leaves out "Passed". The headline ends where the first fact begins. */
  gboolean has_passed = g_str_has_prefix (output, "Passed. ");
  g_auto (GStrv) parts
    = g_regex_split_simple ("\n(?=(Consistency|Availability|Recovery)  |✗|Next: )|\n$", output, 0,
                            0);
  g_auto (GStrv) lines
    = g_regex_split_simple ("\n *", parts[0] + (has_passed ? strlen ("Passed. ") : 0), 0, 0);
  g_autofree char *headline = g_strjoinv (" ", lines);
  g_auto (GStrv) isolated = g_regex_split_simple ("[\\x{2068}\\x{2069}]", title_of (bar), 0, 0);
  g_autofree char *text = g_strjoinv ("", isolated);
  g_auto (GStrv) sentences = g_strsplit (headline, ". ", 0);

  /* The bar begins with the most important sentence. */
  for (guint i = 0; sentences[i] != NULL; i++)
    if (strstr (text, sentences[i]) == NULL)
      g_error ("“%s” lacks “%s”", text, sentences[i]);
  if (!shows (bar, "Depends on an assumption") && !shows (bar, "The pass depends")
      && !shows (bar, "Harm in"))
    g_assert_cmpint (gtk_widget_has_css_class (bar, "holds"), ==, has_passed);
}

static QuoReviewExtent
review_nothing (gpointer unused)
{
  return QUO_REVIEW_NOTHING;
}

static void
the_bar_has_the_first_line_of_run (guint seed, const char *json)
{
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_data ("test", json, strlen (json), NULL);
  g_autoptr (QuoDocument) document = quo_document_new ();
  g_autoptr (QuoPlayer) player = quo_player_new (document);
  g_autoptr (QuoEditReview) review = quo_edit_review_new (document, player, review_nothing, NULL);
  g_autoptr (GtkWidget) bar
    = g_object_ref_sink (GTK_WIDGET (quo_verdict_bar_new (document, player, review)));

  quo_document_set_scenario (document, scenario, NULL);
  g_assert_cmpstr (title_of (bar), ==, "Checking…");
  quo_document_wait_for_verdicts (document);

  g_autofree char *title = g_strdup (title_of (bar));

  assert_agrees (bar, json);
  quo_document_go_to_answer (document);
  g_assert_cmpstr (title_of (bar), ==, title);
}

static GtkWidget *
open_file (Fixture *fixture, GFile *given)
{
  g_autoptr (GFile) file = given;

  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait_for_verdicts (fixture->document);
  go_to_page (fixture, "simulation");
  return find_widget (GTK_WIDGET (fixture->window), QUO_TYPE_VERDICT_BAR);
}

/* @text has single quotes for JSON's double ones. */
static GtkWidget *
open_text (Fixture *fixture, const char *text)
{
  g_autofree char *json = g_strdelimit (g_strdup (text), "'", '"');
  g_autofree char *name = g_strdup_printf ("%u.quorate.json", g_str_hash (json));
  GtkWidget *bar = open_file (fixture, write_file (fixture, name, json));

  assert_agrees (bar, json);
  return bar;
}

/* Opens a scenario of the folder "clusters", with another protocol. */
static GtkWidget *
open_new (Fixture *fixture, const char *base, const char *protocol)
{
  const char *path = g_test_get_filename (G_TEST_DIST, "ui/window/clusters", base, NULL);
  g_autoptr (QuoScenario) plain = quo_scenario_new_from_file (path, NULL);
  g_autoptr (QuoScenario) scenario
    = quo_scenario_with_protocol (plain, quo_protocol_find (protocol), NULL);
  g_autofree char *json = quo_scenario_to_json (scenario);
  GtkWidget *bar = open_file (fixture, write_file (fixture, "new.quorate.json", json));

  assert_agrees (bar, json);
  return bar;
}

static gboolean
has_tested_recovery (QuoDocument *document)
{
  const QuoAnswer *answer = quo_document_answer (document);

  return answer != NULL && answer->depth >= QUO_DEPTH_RECOVERY;
}

static void
the_bar_states_the_outcome (Fixture *fixture, gconstpointer data)
{
  static const char *const cases[][2] = {
    { "two-phase-commit", "committed" },
    { "gossip-playground", "reached all 16 nodes" },
    { "raft-playground", "leader" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      GtkWidget *bar = open_file (fixture, quo_bundled_file (cases[i][0]));

      /* A playground plays when it opens, and its recovery is tested only while it is paused. */
      quo_player_pause (quo_window_player (fixture->window));
      wait_until (has_tested_recovery (fixture->document));
      g_test_message ("%s", gtk_widget_get_tooltip_text (bar));
      g_assert_true (gtk_widget_has_css_class (bar, "holds"));
      g_assert_true (shows (bar, cases[i][1]));
      g_assert_false (shows (bar, "Linearizability"));
    }

  QuoTime end = quo_document_end (fixture->document);

  quo_document_set_time (fixture->document, end);
  wait_until (quo_document_answer_end (fixture->document) > end);
  g_assert_true (shows (fixture->window, "Up to"));
  g_assert_false (
    shows (open_new (fixture, "crowd.quorate.json", "gossip"), "Linearizability holds"));
}

static void
results_explains_harm_with_the_figure (Fixture *fixture, gconstpointer data)
{
  GtkWidget *bar = open_text (fixture, BLOCKED);

  g_assert_true (shows (bar, "Stuck") && shows (bar, "in doubt"));
  go_to_page (fixture, "results");
  wait_until_idle (fixture->window);

  QuoDiagramView *view = quo_run_page_shown_view (quo_window_page (fixture->window), NULL);
  g_autofree char *scene = quo_scene_to_text (quo_canvas_scene (quo_diagram_view_canvas (view)));

  g_assert_cmpstr (quo_canvas_diagram_class (quo_diagram_view_canvas (view))->id, ==, "figure");
  g_assert_nonnull (strstr (scene, "PREPARE"));
  quo_document_set_model (fixture->document, QUO_MODEL_MONOTONIC_WRITES + 1);
  g_assert_true (shows (bar, "in doubt") && shows (bar, "Monotonic writes"));
}

static void
results_has_the_caveats (Fixture *fixture, gconstpointer data)
{
  g_assert_true (
    shows (open_text (fixture, QUORUM ("'do': 'write', 'value': 2")), "not exercised"));
  g_assert_true (shows (open_text (fixture, QUORUM ("'do': 'read'")), "Linearizability holds"));
  go_to_page (fixture, "results");
  wait_until (shows (fixture->window, "Caveats apply"));
  g_assert_true (shows (open_answer (fixture, "Consistency"), "Caveat:"));
  g_assert_true (shows (fixture->window, "latency"));
  do_action (fixture, "win.reseed");
  g_assert_false (shows (fixture->window, "Caveat:") || shows (fixture->window, "converged"));
}

static void
a_diagram_without_operations_has_no_bar (Fixture *fixture, gconstpointer data)
{
  GFile *file = write_file (fixture, "hello.mmd", "sequenceDiagram\n  A->>B: hello\n");

  g_assert_false (gtk_widget_get_visible (open_file (fixture, file)));
  g_assert_true (gtk_widget_get_visible (open_text (fixture, BLOCKED)));
}

static gboolean
draws_a_flight (QuoDiagramView *view, QuoTrace *trace, QuoTime time)
{
  QuoBox box;

  for (guint32 i = 0; i < quo_trace_find (trace, time); i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_SEND && quo_trace_peer (trace, i) != QUO_NO_EVENT
        && quo_trace_time (trace, quo_trace_peer (trace, i)) > time
        && quo_scene_get_id_bounds (quo_canvas_scene (quo_diagram_view_canvas (view)),
                                    quo_thing_id (QUO_THING_EVENT, i), &box))
      return TRUE;
  return FALSE;
}

/* At least 70 % of the frames show a message, apart from the pauses at moments. */
static void
a_new_commit_shows_messages_in_flight (Fixture *fixture, gconstpointer data)
{
  guint n_moving[2] = { 0, 0 }, n_paused = 0, n_frames = 0;

  open_new (fixture, "one-site.quorate.json", "two-phase-commit");
  quo_player_set_animated (quo_window_player (fixture->window), TRUE);
  do_action (fixture, "win.play");
  for (gint64 frame = 1; frame - n_paused <= 400; frame++)
    {
      QuoTime before = quo_document_time (fixture->document);

      if (!quo_player_is_playing (quo_window_player (fixture->window)))
        break;
      quo_player_frame (quo_window_player (fixture->window), frame * 50000);
      if (frame > 1 && quo_document_time (fixture->document) == before)
        {
          /* Each moment takes at most 3 s. */
          QuoNarrative *narrative = quo_run_narrate (quo_document_run (fixture->document), NULL);

          n_paused++;
          g_assert_cmpuint (n_paused, <=, 60ULL * narrative->moments->len);
          continue;
        }
      n_frames++;
      for (guint side = 0; side < 2; side++)
        if (draws_a_flight (quo_pane_diagram_view (
                              quo_run_page_pane (quo_window_page (fixture->window), side)),
                            quo_run_trace (quo_document_run (fixture->document)),
                            quo_document_time (fixture->document)))
          n_moving[side]++;
    }
  g_test_message ("Network: %u, Sequence: %u of %u", n_moving[0], n_moving[1], n_frames);
  g_assert_cmpuint (n_frames, >=, 280);
  g_assert_cmpfloat (n_moving[0], >=, 0.7 * n_frames);
  g_assert_cmpfloat (n_moving[1], >=, 0.7 * n_frames);
}

static void
a_playground_leaves_the_stored_speed (Fixture *fixture, gconstpointer data)
{
  QuoPlayer *player = quo_window_player (fixture->window);

  do_action (fixture, "win.faster");
  g_assert_cmpfloat (quo_player_tempo (player), ==, 2);
  quo_player_set_speed (player, 0.002);
  do_action (fixture, "win.faster");
  open_file (fixture, quo_bundled_file ("raft-playground"));
  g_assert_cmpfloat (quo_player_tempo (player), ==, 0);
  g_assert_cmpfloat (quo_player_speed (player), ==, 0.005);
  g_assert_cmpfloat (g_settings_get_double (quo_settings_get_default (), "speed"), ==, 0.005);
}

/* Asserts that Pango draws @parts from left to right. */
static void
assert_drawn_in_order (GtkLabel *label, const char *const *parts)
{
  const char *text = gtk_label_get_text (label), *at = text;
  g_autoptr (PangoLayout) layout = gtk_widget_create_pango_layout (GTK_WIDGET (label), text);
  PangoRectangle place;

  for (int x = -1; *parts != NULL; parts++, x = place.x)
    {
      at = strstr (at, *parts);
      g_assert_nonnull (at);
      pango_layout_index_to_pos (layout, (int) (at - text), &place);
      place.x += place.width / 2;
      g_assert_cmpint (place.x, >, x);
    }
}

static void
a_right_to_left_name_reorders_no_label (Fixture *fixture, gconstpointer data)
{
  GtkWidget *bar = open_text (
    fixture,
    "{'quorate': 1, 'protocol': 'primary-backup', 'nodes': ['A', 'B'], 'until': '200ms',"
    " 'options': {'replication': 'asynchronous', 'reads': 'local'},"
    " 'network': {'latency': '60ms', 'client-latency': '5ms'},"
    " 'clients': [{'id': 'web', 'at': 'A'}, {'id': 'قارئ', 'at': 'B'}],"
    " 'script': [{'at': '70ms', 'do': 'write', 'client': 'web', 'key': 'رصيد', 'value': 1},"
    "            {'at': '100ms', 'do': 'read', 'client': 'قارئ', 'key': 'رصيد'}],"
    " 'expect': [{'model': 'linearizable'}]}");
  GtkLabel *sentence = label_of (bar);
  GtkLabel *other = GTK_LABEL (gtk_label_new (NULL));

  assert_drawn_in_order (sentence, (const char *[]){ "قارئ", "read", "رصيد", "after", NULL });
  gtk_box_append (GTK_BOX (gtk_widget_get_first_child (bar)), GTK_WIDGET (other));
  gtk_label_set_text (other, "قارئ: رصيد = 1");
  assert_drawn_in_order (other, (const char *[]){ "قارئ", ":", "رصيد", "=", "1", NULL });
  gtk_label_set_markup (other, "<b>قارئ</b> → رصيد");
  assert_drawn_in_order (other, (const char *[]){ "قارئ", "→", "رصيد", NULL });
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "a-new-commit-shows-messages-in-flight", a_new_commit_shows_messages_in_flight },
    { "a-playground-leaves-the-stored-speed", a_playground_leaves_the_stored_speed, FULL_ONLY },
    { "a-diagram-without-operations-has-no-bar", a_diagram_without_operations_has_no_bar,
      FULL_ONLY },
    { "a-right-to-left-name-reorders-no-label", a_right_to_left_name_reorders_no_label },
    { "results-has-the-caveats", results_has_the_caveats },
    { "results-explains-harm-with-the-figure", results_explains_harm_with_the_figure },
    { "the-bar-states-the-outcome", the_bar_states_the_outcome, FULL_ONLY },
  };

  cli = argv[1];
  g_test_init (&argc, &argv, NULL);
  generated_add_cases ("/ui/window/answer/the-bar-has-the-first-line-of-run", 12, 42,
                       the_bar_has_the_first_line_of_run);
  return run_claims (argc, argv, "/ui/window/answer/", claims, G_N_ELEMENTS (claims));
}
