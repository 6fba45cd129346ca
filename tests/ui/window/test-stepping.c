/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* While the Algorithm view is open, the panes move together by one step. */

#include "fixture.h"

#include "scene/words.h"
#include "widget/stage.h"
#include "window/learn/lesson-pane.h"

static QuoPane *
get_pane (Fixture *fixture, guint side)
{
  return quo_run_page_pane (quo_window_page (fixture->window), side);
}

/* B and C receive their requests at 20 ms. */
static void
open_election (Fixture *fixture, const char *until)
{
  g_autofree char *json = g_strdup_printf (
    "{'quorate': 1, 'protocol': 'raft', 'until': '%s', 'nodes': ['A', 'B', 'C'],"
    " 'network': {'latency': '10ms'}, 'initial': {'A': {'term': 3}, 'C': {'term': 2}},"
    " 'script': [{'at': '10ms', 'do': 'fire', 'node': 'A', 'timer': 'election'}]}",
    until);
  g_autoptr (GFile) file = write_file (fixture, "vote.quorate.json", g_strdelimit (json, "'", '"'));

  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait (fixture->document);
  go_to_page (fixture, "simulation");
  quo_pane_set_view (get_pane (fixture, 0), "network");
  quo_pane_set_view (get_pane (fixture, 1), "algorithm");
  quo_document_set_time (fixture->document, 0);
  wait_until_idle (fixture->window);
}

static void
assert_says (Fixture *fixture, guint side, const char *part)
{
  g_autofree char *text
    = quo_scene_to_words (quo_canvas_scene (quo_pane_canvas (get_pane (fixture, side))));

  if (strstr (text, part) == NULL)
    g_test_fail_printf ("“%s” is not in: %s", part, text);
}

static void
simultaneous_steps_are_apart (Fixture *fixture, gconstpointer data)
{
  open_election (fixture, "75ms");
  do_action (fixture, "win.step-forward");
  do_action (fixture, "win.step-forward");
  assert_says (fixture, 1, "B grants its vote");
  assert_says (fixture, 0, "B: follower, term 4");
  assert_says (fixture, 0, "C: follower, term 2");
  do_action (fixture, "win.step-forward");
  assert_says (fixture, 1, "C grants its vote");
  assert_says (fixture, 0, "C: follower, term 4");
  assert_says (fixture, 0, "RequestVote");
  do_action (fixture, "win.step-back");
  assert_says (fixture, 1, "B grants its vote");

  quo_pane_set_view (get_pane (fixture, 1), "sequence");
  assert_says (fixture, 0, "C: follower, term 4");
  do_action (fixture, "win.step-forward");
  g_assert_cmpint (quo_document_time (fixture->document), ==, 30 * QUO_MILLISECOND);
}

static void
playback_leaves_the_selection (Fixture *fixture, gconstpointer data)
{
  open_election (fixture, "75ms");
  do_action (fixture, "win.step-forward");
  quo_document_set_time (fixture->document, 45 * QUO_MILLISECOND);
  assert_says (fixture, 1, "C receives AppendEntries");
}

/* Each jump comes while the thread still works on the one before. */
static void
thread_reads_a_far_step (Fixture *fixture, gconstpointer data)
{
  QuoDiagramView *view = quo_pane_diagram_view (get_pane (fixture, 1));

  open_election (fixture, "300s");
  assert_says (fixture, 1, "There is no delivery");
  quo_document_set_time (fixture->document, 100 * QUO_SECOND);
  g_assert_true (quo_canvas_is_laying_out (quo_diagram_view_canvas (view)));
  quo_document_set_time (fixture->document, 240 * QUO_SECOND);
  wait_while (quo_canvas_is_laying_out (quo_diagram_view_canvas (view)));
  g_assert_true (
    g_str_has_prefix (quo_canvas_label (quo_diagram_view_canvas (view)), "Algorithm: 4 min, A "));
  do_action (fixture, "win.step-forward");
  g_assert_false (quo_canvas_is_laying_out (quo_diagram_view_canvas (view)));
  assert_says (fixture, 1, "heartbeat timer");
  quo_document_set_time (fixture->document, 300 * QUO_SECOND);
}

static gboolean
has_text (QuoScene *scene, const char *part)
{
  g_autofree char *text = quo_scene_to_text (scene);

  return strstr (text, part) != NULL;
}

static void
presentation_does_not_wait (Fixture *fixture, gconstpointer data)
{
  GtkWidget *stage = quo_stage_new (quo_pane_diagram_view (get_pane (fixture, 0)));
  GtkWindow *window = g_object_new (GTK_TYPE_WINDOW, "child", stage, "default-width", 800,
                                    "default-height", 500, NULL);
  double scale = 1;

  open_election (fixture, "60s");
  quo_stage_set_document (QUO_STAGE (stage), fixture->document);
  quo_stage_set_diagram (QUO_STAGE (stage), "algorithm");
  gtk_window_present (window);
  wait_until (gtk_widget_get_width (stage) > 0);
  quo_document_set_time (fixture->document, 59 * QUO_SECOND);
  g_assert_true (has_text (quo_stage_scene (QUO_STAGE (stage), &scale), "Drawing…"));
  wait_until (has_text (quo_stage_scene (QUO_STAGE (stage), &scale), "Changed"));
  gtk_window_destroy (window);
}

static void
lesson_does_not_wait (Fixture *fixture, gconstpointer data)
{
  char json[] = "{'quorate': 1, 'protocol': 'raft', 'until': '60s', 'nodes': ['A', 'B', 'C'],"
                " 'story': [{'at': '1s', 'text': 'Early.'},"
                " {'at': '59s', 'text': 'Late.', 'show': 'algorithm'}]}";
  g_autoptr (GFile) file = write_file (fixture, "late.quorate.json", g_strdelimit (json, "'", '"'));

  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait_for_verdicts (fixture->document);
  quo_run_page_set_layout (quo_window_page (fixture->window), QUO_LAYOUT_LEARN);
  wait_until_idle (fixture->window);

  QuoLessonPane *pane
    = QUO_LESSON_PANE (find_widget (GTK_WIDGET (fixture->window), QUO_TYPE_LESSON_PANE));

  gtk_widget_activate_action (GTK_WIDGET (fixture->window), "win.story-step", "u", 1);
  g_assert_true (has_text (quo_lesson_pane_scene (pane, NULL), "Drawing…"));
  wait_until (has_text (quo_lesson_pane_scene (pane, NULL), "Changed"));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "simultaneous-steps-are-apart", simultaneous_steps_are_apart },
    { "playback-leaves-the-selection", playback_leaves_the_selection },
    { "a-thread-reads-a-far-step", thread_reads_a_far_step },
    { "a-presentation-does-not-wait", presentation_does_not_wait, FULL_ONLY },
    { "a-lesson-does-not-wait", lesson_does_not_wait, FULL_ONLY },
  };

  return run_claims (argc, argv, "/ui/window/stepping/", claims, G_N_ELEMENTS (claims));
}
