/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Show Why, the preview of a remedy and the tools of the answer, with the real pointer and keyboard. */

#include "diagram/shared/axis/lane-map.h"
#include "document/investigation.h"
#include "document/preview.h"
#include "window/results/answer-canvas.h"
#include "window/results/cause-block.h"
#include "window/results/preview-pane.h"
#include "window/results/remedy-block.h"
#include "window/results/verdict-bar.h"

#include "journey.h"

/* B and C are cut off before the writes. Bob then reads x at B, and carol reads y at C. */
#define TWO_STALE_READS(expect)                                                               \
  "{'quorate': 1, 'protocol': 'primary-backup', 'nodes': ['A', 'B', 'C'], 'until': '500ms',"  \
  " 'options': {'replication': 'asynchronous', 'reads': 'local', 'fail-over': 'manual'},"     \
  " 'clients': [{'id': 'alice', 'at': 'A'}, {'id': 'bob', 'at': 'B'}, {'id': 'carol', 'at': " \
  "'C'}],"                                                                                    \
  " 'script': [{'at': '40ms', 'do': 'partition', 'groups': [['A'], ['B', 'C']]},"             \
  "  {'at': '100ms', 'do': 'write', 'client': 'alice', 'key': 'y', 'value': 2},"              \
  "  {'at': '150ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 1},"              \
  "  {'at': '200ms', 'do': 'read', 'client': 'bob', 'key': 'x'},"                             \
  "  {'at': '300ms', 'do': 'read', 'client': 'carol', 'key': 'y'}], 'expect': [" expect "]}"

static gpointer
find (Fixture *fixture, GType type)
{
  return find_widget (GTK_WIDGET (fixture->window), type);
}

static void
finish (Fixture *fixture)
{
  quo_document_wait_for_verdicts (fixture->document);
  hands_rest (fixture->window);
}

/* @text may have single quotes for JSON's double ones. */
static void
open_text (Fixture *fixture, const char *text)
{
  g_autofree char *json = g_strdelimit (g_strdup (text), "'", '"');
  g_autofree char *name = g_strdup_printf ("%u.quorate.json", g_str_hash (json));
  g_autoptr (GFile) file = write_file (fixture, name, json);

  gtk_window_set_default_size (GTK_WINDOW (fixture->window), 1366, 768);
  g_assert_true (quo_window_open (fixture->window, file));
  finish (fixture);
  hands_focus (fixture->window);
}

static void
open_copy (Fixture *fixture, const char *name)
{
  g_autofree char *text = NULL;

  g_assert_true (
    g_file_get_contents (g_test_get_filename (G_TEST_DIST, "app", name, NULL), &text, NULL, NULL));
  open_text (fixture, text);
}

static QuoDiagramView *
now_view (Fixture *fixture)
{
  return quo_run_page_shown_view (quo_window_page (fixture->window), NULL);
}

static gboolean
draws (QuoDiagramView *view, const char *text)
{
  g_autofree char *scene = quo_scene_to_text (quo_canvas_scene (quo_diagram_view_canvas (view)));

  return strstr (scene, text) != NULL;
}

static QuoDiagramView *
show_preview (Fixture *fixture)
{
  click_label (fixture, "Show Why");
  wait_while (shows (find (fixture, QUO_TYPE_REMEDY_BLOCK), "…"));
  wait_until_idle (fixture->window);
  return quo_preview_pane_view (find (fixture, QUO_TYPE_PREVIEW_PANE));
}

static char *
digest_of (QuoDiagramView *view)
{
  return quo_trace_digest (
    quo_run_trace (quo_diagram_run (quo_canvas_diagram (quo_diagram_view_canvas (view)))));
}

static void
the_preview_is_the_run_that_try_gives (Fixture *fixture, gconstpointer data)
{
  open_copy (fixture, "grades/standby-down.quorate.json");

  QuoDiagramView *preview = show_preview (fixture);
  GtkWidget *table = find_widget (find (fixture, QUO_TYPE_REMEDY_BLOCK), GTK_TYPE_GRID);
  g_autofree char *previewed = digest_of (preview);

  g_assert_true (shows (table, "3 of 5") && shows (table, "5 of 5"));
  g_assert_true (draws (preview, "read x → 3"));
  g_assert_true (draws (now_view (fixture), "read x → 1"));
  hands_click_at (preview, GDK_BUTTON_SECONDARY, 300, 30);
  g_assert_null (find_widget (GTK_WIDGET (preview), GTK_TYPE_POPOVER));
  g_assert_false (quo_document_is_modified (fixture->document));
  click_label (fixture, "B crashed at 1");
  g_assert_cmpint (quo_canvas_view (quo_diagram_view_canvas (preview))->interaction.time, ==,
                   QUO_SECOND);
  g_assert_true (gtk_widget_get_mapped (GTK_WIDGET (preview)));
  click_action (fixture, "answer.close-preview");
  g_assert_false (gtk_widget_get_mapped (GTK_WIDGET (preview)));
  click_label (fixture, "Show Preview");
  g_assert_true (gtk_widget_get_mapped (GTK_WIDGET (preview)));

  click_label (fixture, "Try waiting");
  finish (fixture);

  g_autofree char *tried = digest_of (now_view (fixture));

  g_assert_cmpstr (tried, ==, previewed);
  g_assert_true (draws (now_view (fixture), "REPLICATE"));
  g_assert_false (gtk_widget_get_mapped (GTK_WIDGET (preview)));
}

static const char *
previewed_value (Fixture *fixture, int row)
{
  GtkWidget *table = find_widget (find (fixture, QUO_TYPE_REMEDY_BLOCK), GTK_TYPE_GRID);

  return gtk_label_get_text (GTK_LABEL (gtk_grid_get_child_at (GTK_GRID (table), 2, row)));
}

/* Alice is cut off with A until the end. Her read would fall back to a stale value at 3.04 s. */
static void
a_sketch_is_previewed_until_it_settles (Fixture *fixture, gconstpointer data)
{
  open_text (
    fixture,
    "{'quorate': 1, 'protocol': 'raft', 'until': '2.6s', 'automatic-until': true, 'seed': 1,"
    " 'options': {'heartbeat-interval': '100ms', 'reads': 'read-index'}, 'nodes': ['A', 'B', 'C'],"
    " 'network': {'latency': {'uniform': ['16ms', '24ms']}, 'client-latency': '5ms'},"
    " 'clients': [{'id': 'alice', 'at': 'A', 'timeout': '250ms'}, {'id': 'bob', 'at': 'C'}],"
    " 'script': [{'at': '20ms', 'do': 'fire', 'node': 'A', 'timer': 'election'},"
    "  {'at': '120ms', 'do': 'write', 'client': 'alice', 'value': 1},"
    "  {'at': '200ms', 'do': 'read', 'client': 'alice'},"
    "  {'at': '900ms', 'do': 'partition', 'groups': [['A'], ['B', 'C']]},"
    "  {'at': '1.29s', 'do': 'write', 'client': 'bob', 'value': 2},"
    "  {'at': '1.79s', 'do': 'read', 'client': 'alice'}]}");

  g_autofree char *previewed = digest_of (show_preview (fixture));

  g_assert_cmpstr (previewed_value (fixture, 1), ==, "violated");
  g_assert_cmpstr (previewed_value (fixture, 3), ==, "no");
  click_label (fixture, "Try a fallback");
  finish (fixture);

  g_autofree char *tried = digest_of (now_view (fixture));

  g_assert_cmpstr (tried, ==, previewed);
}

static QuoLaneMap *
map_lanes (QuoDiagramView *view)
{
  return quo_diagram_map_lanes (quo_canvas_diagram (quo_diagram_view_canvas (view)),
                                quo_canvas_view (quo_diagram_view_canvas (view)));
}

/* Alice writes at 1 s, and bob reads at 1.05 s. */
static void
both_figures_share_their_lanes_and_axis (Fixture *fixture, gconstpointer data)
{
  open_copy (fixture, "causes/quorum-one.quorate.json");

  QuoDiagramView *preview = show_preview (fixture);
  g_autoptr (QuoLaneMap) above = map_lanes (now_view (fixture)), below = map_lanes (preview);

  g_assert_true (gtk_widget_get_mapped (GTK_WIDGET (preview)));
  g_assert_cmpmem (above->lanes->data, above->lanes->len * sizeof (guint), below->lanes->data,
                   5 * sizeof (guint));
  g_assert_cmpfloat (quo_lane_map_across (below, 4), <,
                     quo_canvas_view (quo_diagram_view_canvas (preview))->viewport.height);
  for (QuoTime ms = 1000; ms <= 1050; ms += 50)
    g_assert_cmpfloat_with_epsilon (quo_lane_map_place (above, ms * QUO_MILLISECOND, 0),
                                    quo_lane_map_place (below, ms * QUO_MILLISECOND, 0), 1);

  int height = gtk_widget_get_height (GTK_WIDGET (now_view (fixture)));

  quo_document_begin_preview (fixture->document);
  wait_until_idle (fixture->window);
  g_assert_false (shows (fixture->window, "R = 2"));
  g_assert_cmpint (gtk_widget_get_height (GTK_WIDGET (now_view (fixture))), ==, height);
  quo_document_end_preview (fixture->document, NULL, NULL);
  wait_until (shows (find (fixture, QUO_TYPE_PREVIEW_PANE), "R = 2"));
}

/* With the second remedy, alice's read begins later, since her write waits for the standbys. */
static void
a_chosen_remedy_previews_the_same_operation (Fixture *fixture, gconstpointer data)
{
  gtk_window_set_default_size (GTK_WINDOW (fixture->window), 1366, 600);
  open_bundled (fixture, "presets/postgresql");
  go_to_page (fixture, "simulation");
  finish (fixture);

  QuoDiagramView *preview = show_preview (fixture);

  g_assert_true (draws (now_view (fixture), "The primary crashes"));
  click_label (fixture, "Preview");
  click_label (fixture, "synchronous_standby_names");
  wait_until (draws (preview, "read x → alice.1\""));
  g_assert_false (draws (preview, "The primary crashes"));

  g_autofree char *previewed = digest_of (preview);

  click_label (fixture, "Try synchronous");
  finish (fixture);

  g_autofree char *tried = digest_of (now_view (fixture));

  g_assert_cmpstr (tried, ==, previewed);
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

static void
the_users_views_are_saved_and_restored (Fixture *fixture, gconstpointer data)
{
  QuoRunPage *page = quo_window_page (fixture->window);
  QuoPane *right = quo_run_page_pane (page, 1);

  open_copy (fixture, "grades/standby-down.quorate.json");
  show_views (fixture->window, "network", "states");
  do_action (fixture, "win.reseed");
  finish (fixture);
  show_preview (fixture);
  g_assert_false (gtk_widget_get_mapped (GTK_WIDGET (right)));

  g_autofree char *saved = save (fixture);

  g_assert_nonnull (strstr (saved, "\"right\": \"states\""));
  g_assert_null (strstr (saved, "figure"));
  click_label (fixture, "Show Why");
  g_assert_true (gtk_widget_get_mapped (GTK_WIDGET (right)));
  g_assert_cmpint (quo_sidebar_shown (quo_run_page_sidebar (page)), ==, QUO_SIDEBAR_SCENARIO);
  hands_press (fixture->window, "Return");
  wait_until (quo_run_page_is_explaining (page));
  hands_press (fixture->window, "Escape");
  g_assert_true (gtk_widget_get_mapped (GTK_WIDGET (right)));
  g_assert_cmpstr (quo_pane_view (right), ==, "states");
}

static void
a_small_window_toggles_the_preview (Fixture *fixture, gconstpointer data)
{
  open_copy (fixture, "grades/standby-down.quorate.json");
  gtk_window_set_default_size (GTK_WINDOW (fixture->window), 1024, 600);
  wait_while (gtk_widget_get_mapped (find (fixture, QUO_TYPE_SIDEBAR)));

  GtkWidget *preview = GTK_WIDGET (show_preview (fixture)), *now = GTK_WIDGET (now_view (fixture));

  g_assert_false (shows (find (fixture, QUO_TYPE_VERDICT_BAR), "one copy"));
  g_assert_true (shows (find (fixture, QUO_TYPE_SIDEBAR), "one copy"));
  g_assert_true (gtk_widget_get_mapped (now) && !gtk_widget_get_mapped (preview));
  click_label (fixture, "Preview");
  g_assert_true (!gtk_widget_get_mapped (now) && gtk_widget_get_mapped (preview));
  hands_press (fixture->window, "Return");
  wait_until (gtk_widget_get_mapped (now));
  g_assert_cmpint (gtk_widget_get_height (GTK_WIDGET (fixture->window)), <=, 600);
  click_label (fixture, "Show Why");
  wait_while (gtk_widget_get_mapped (find (fixture, QUO_TYPE_SIDEBAR)));
}

/* Returns whether the bar is about bob's read, and not carol's. */
static gboolean
assert_one_violation (Fixture *fixture)
{
  GtkWidget *bar = find (fixture, QUO_TYPE_VERDICT_BAR),
            *cause = find (fixture, QUO_TYPE_CAUSE_BLOCK);

  finish (fixture);

  gboolean is_bob = shows (bar, "bob");

  g_assert_cmpint (shows (bar, "carol"), !=, is_bob);
  g_assert_true (shows (cause, is_bob ? "B responded" : "C responded"));
  g_assert_false (shows (cause, is_bob ? "C responded" : "B responded"));
  g_assert_true (draws (now_view (fixture), is_bob ? "✗ read x" : "✗ read y"));
  g_assert_cmpint (quo_document_time (fixture->document) < 300 * QUO_MILLISECOND, ==, is_bob);
  return is_bob;
}

static void
sentence_cause_and_figure_are_about_one_violation (Fixture *fixture, gconstpointer data)
{
  open_text (fixture, TWO_STALE_READS ("{'model': 'linearizable'}"));

  GtkWidget *panel = open_answer (fixture, "Consistency");
  gboolean was_bob = assert_one_violation (fixture);

  g_assert_true (shows (panel, "partition"));
  hands_click (find_button (panel, "Next violation"));
  g_assert_cmpint (assert_one_violation (fixture), !=, was_bob);
  g_assert_true (shows (find (fixture, QUO_TYPE_VERDICT_BAR), "Failed"));

  open_text (fixture, TWO_STALE_READS ("{'model': 'linearizable', 'key': 'x'}"));
  click_label (fixture, "Show Why");
  g_assert_true (assert_one_violation (fixture));
  open_text (fixture, TWO_STALE_READS ("{'model': 'linearizable', 'key': 'y'}"));
  click_label (fixture, "Show Why");
  g_assert_false (assert_one_violation (fixture));
}

static void
an_earlier_run_is_compared_and_restored (Fixture *fixture, gconstpointer data)
{
  open_copy (fixture, "causes/quorum-one.quorate.json");
  click_label (fixture, "Try R = 2");
  click_label (fixture, "Show Why");
  finish (fixture);
  click_label (fixture, "Compare with earlier");
  click_label (fixture, "✗ Run 1");
  g_assert_true (shows (fixture->window, "The runs are identical until"));
  g_assert_false (gtk_widget_get_mapped (find (fixture, QUO_TYPE_ANSWER_CANVAS)));
  hands_click (find_button (find (fixture, QUO_TYPE_SIDEBAR), "Restore Run 1"));
  wait_until (shows (find (fixture, QUO_TYPE_VERDICT_BAR), "bob read 0"));
  g_assert_true (gtk_widget_get_mapped (find (fixture, QUO_TYPE_ANSWER_CANVAS)));
}

static void
the_failed_read_is_scrolled_into_view (Fixture *fixture, gconstpointer data)
{
  QuoBox box = { 0 };

  gtk_window_set_default_size (GTK_WINDOW (fixture->window), 1366, 680);
  open_bundled (fixture, "incident-clock-ahead");
  click_label (fixture, "Investigate");
  finish (fixture);
  click_label (fixture, "Show Why");
  wait_until_idle (fixture->window);

  QuoDiagramView *view = now_view (fixture);
  const QuoView *shown = quo_canvas_view (quo_diagram_view_canvas (view));

  g_assert_true (quo_scene_get_id_bounds (quo_canvas_scene (quo_diagram_view_canvas (view)),
                                          shown->interaction.selected, &box));
  g_assert_cmpfloat (shown->viewport.y, >, 0);
  g_assert_cmpfloat (box.y, >=, 0);
  g_assert_cmpfloat (box.y + box.height, <=, shown->viewport.height);
}

/* The figure begins at the partition, and has Alice's read at 1.6 s at @read_x. */
static void
assert_frame (QuoDiagramView *view, double read_x)
{
  const QuoView *shown = quo_canvas_view (quo_diagram_view_canvas (view));
  g_autoptr (QuoLaneMap) map = map_lanes (view);
  double width = 0, height = 0;

  quo_diagram_extent (quo_canvas_diagram (quo_diagram_view_canvas (view)), shown, &width, &height);
  g_assert_cmpfloat (width, <=, shown->viewport.width + 1);
  g_assert_cmpfloat (height, <=, shown->viewport.height + 1);
  g_assert_cmpuint (map->lanes->len, ==, 7);
  g_assert_true (draws (view, "600 ms"));
  g_assert_false (draws (view, "write x = 1"));
  g_assert_true (draws (view, "A majority has"));
  g_assert_cmpfloat_with_epsilon (quo_lane_map_place (map, 1600 * QUO_MILLISECOND, 0), read_x, 2);
}

static void
a_remedy_keeps_the_frame (Fixture *fixture, gconstpointer data)
{
  gtk_window_set_default_size (GTK_WINDOW (fixture->window), 1366, 768);
  open_bundled (fixture, "raft-stale-read");
  click_label (fixture, "Investigate");
  finish (fixture);

  QuoDiagramView *preview = show_preview (fixture);
  g_autoptr (QuoLaneMap) map = map_lanes (now_view (fixture));
  double read_x = quo_lane_map_place (map, 1600 * QUO_MILLISECOND, 0);

  click_label (fixture, "Preview");
  assert_frame (preview, read_x);
  click_label (fixture, "Try ReadIndex");
  finish (fixture);
  assert_frame (now_view (fixture), read_x);
}

static void
closing_the_answer_restores_the_playhead (Fixture *fixture, gconstpointer data)
{
  open_copy (fixture, "causes/quorum-one.quorate.json");
  quo_document_set_time (fixture->document, QUO_SECOND / 2);
  for (guint i = 0; i < 2; i++)
    {
      show_preview (fixture);
      g_assert_cmpint (quo_document_time (fixture->document), >, QUO_SECOND);
      if (i == 0)
        click_label (fixture, "Show Why");
      else
        hands_press (fixture->window, "Escape");
      g_assert_cmpint (quo_document_time (fixture->document), ==, QUO_SECOND / 2);
    }
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "the-preview-is-the-run-that-try-gives", the_preview_is_the_run_that_try_gives },
    { "a-remedy-keeps-the-frame", a_remedy_keeps_the_frame },
    { "closing-the-answer-restores-the-playhead", closing_the_answer_restores_the_playhead },
    { "a-sketch-is-previewed-until-it-settles", a_sketch_is_previewed_until_it_settles },
    { "both-figures-share-their-lanes-and-axis", both_figures_share_their_lanes_and_axis },
    { "a-chosen-remedy-previews-the-same-operation", a_chosen_remedy_previews_the_same_operation,
      FULL_ONLY },
    { "the-users-views-are-saved-and-restored", the_users_views_are_saved_and_restored, FULL_ONLY },
    { "a-small-window-toggles-the-preview", a_small_window_toggles_the_preview, FULL_ONLY },
    { "sentence-cause-and-figure-are-about-one-violation",
      sentence_cause_and_figure_are_about_one_violation },
    { "the-failed-read-is-scrolled-into-view", the_failed_read_is_scrolled_into_view },
    { "an-earlier-run-is-compared-and-restored", an_earlier_run_is_compared_and_restored,
      FULL_ONLY },
  };

  return run_journeys (argc, argv, "/ui/window/show-why/", claims, G_N_ELEMENTS (claims));
}
