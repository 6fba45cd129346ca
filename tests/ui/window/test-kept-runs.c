/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "document/kept-runs.h"
#include "window/common/shipped.h"
#include "window/run/runs-strip.h"

#include "fixture.h"
#include "widget/timeline/time-marks.h"

static GtkWidget *
find_strip (Fixture *fixture)
{
  return find_widget (GTK_WIDGET (fixture->window), QUO_TYPE_RUNS_STRIP);
}

static void
compare_with_first (Fixture *fixture)
{
  g_autoptr (QuoKeptRuns) runs = quo_kept_runs_of (fixture->document);

  quo_kept_runs_compare (runs, 0);
}

static guint
find_text (QuoScene *scene, const char *part)
{
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
        && strstr (quo_scene_get_text (scene, i), part) != NULL)
      return i;
  g_error ("no text contains “%s”", part);
}

/* A node is down from one second on, in the run that comes second. */
static void
crash_a_node (Fixture *fixture)
{
  g_autoptr (JsonNode) action = json_from_string (
    "{ \"at\": \"1s\", \"do\": \"crash\", \"node\": \"B\" }", NULL);

  g_assert_true (quo_document_act (fixture->document, json_node_get_object (action),
                                   NULL));
  quo_document_wait (fixture->document);
  settle ();
}

static void
an_earlier_run_can_be_restored (Fixture *fixture, gconstpointer data)
{
  GtkWidget *strip = find_strip (fixture);
  QuoRun *before = quo_document_run (fixture->document);

  g_assert_false (gtk_widget_get_visible (strip));
  crash_a_node (fixture);
  compare_with_first (fixture);
  g_assert_true (shows (fixture->window, "Run 1: Original run"));

  GtkMenuButton *metrics = GTK_MENU_BUTTON (find_widget (strip, GTK_TYPE_MENU_BUTTON));

  press_button (gtk_popover_get_child (gtk_menu_button_get_popover (metrics)), "Restore Run 1");
  g_assert_true (quo_document_run (fixture->document) == before);
}

static void
two_runs_share_one_clock (Fixture *fixture, gconstpointer data)
{
  GtkWidget *strip = find_strip (fixture);
  QuoPane *second = quo_run_page_pane (quo_window_page (fixture->window), 1);
  QuoDocument *other = NULL;

  crash_a_node (fixture);
  compare_with_first (fixture);
  g_assert_true (gtk_widget_get_visible (strip));
  settle ();
  other = g_object_ref (quo_canvas_document (quo_pane_canvas (second)));
  g_assert_true (other != fixture->document);
  g_assert_cmpuint (quo_scenario_n_actions (quo_document_scenario (other)), ==, 1);

  quo_document_set_time (fixture->document, 600 * QUO_MILLISECOND);
  g_assert_cmpint (quo_document_time (other), ==, 600 * QUO_MILLISECOND);
  quo_document_set_time (other, 300 * QUO_MILLISECOND);
  g_assert_cmpint (quo_document_time (fixture->document), ==, 300 * QUO_MILLISECOND);

  quo_document_set_model (fixture->document, QUO_MODEL_SEQUENTIAL + 1);
  g_assert_cmpuint (quo_document_model (other), ==, QUO_MODEL_SEQUENTIAL + 1);

  /* They part where the node crashes. */
  press_button (GTK_WIDGET (fixture->window), "First Difference");
  g_assert_cmpint (quo_document_time (fixture->document), ==, QUO_SECOND);

  g_autofree char *picture
    = quo_scene_to_text (quo_canvas_scene (quo_pane_canvas (second)));

  g_assert_nonnull (strstr (picture, "first difference"));

  /* In the history, the line ends above the models. */
  quo_pane_set_view (second, "history");
  wait_until_idle (fixture->window);

  QuoScene *scene = quo_canvas_scene (quo_pane_canvas (second));
  QuoBox line = quo_scene_get_bounds (scene, find_text (scene, "first difference") - 1);

  g_assert_cmpfloat (line.height, >, 20);
  g_assert_cmpfloat (line.y + line.height, <,
                     quo_scene_get_bounds (scene, find_text (scene, "Linearizable")).y);
  g_object_unref (other);

  press_button (strip, "End Comparison");
  other = g_object_ref (quo_canvas_document (quo_pane_canvas (second)));
  g_assert_true (other == fixture->document);
  g_object_unref (other);
}

static void
cancelled_run_is_called_partial (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = write_file (
    fixture, "long.json", "{\"quorate\": 1, \"protocol\": \"raft\", \"nodes\": 5, \"until\": \"99h\"}");

  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_cancel (fixture->document);
  quo_document_wait (fixture->document);
  g_assert_true (shows (fixture->window, "the simulation was cancelled. The partial run is shown."));
}

static void
time_limit_is_announced_until_it_is_lifted (Fixture *fixture, gconstpointer data)
{
  g_autoptr (QuoScenario) whole = quo_scenario_ref (quo_document_scenario (fixture->document));
  g_autoptr (QuoScenario) cut
    = quo_scenario_with_value (whole, "/limits", "{\"time\": \"400ms\"}", NULL);

  quo_document_set_scenario (fixture->document, cut, NULL);
  quo_document_wait (fixture->document);
  g_assert_nonnull (strstr (quo_window_error (fixture->window), "The partial run is shown."));

  /* The script's write is due at 500 ms. */
  g_autoptr (GArray) marks = quo_time_marks_new (fixture->document);

  for (guint i = 0; i < marks->len; i++)
    g_assert_cmpint (g_array_index (marks, QuoTimeMark, i).action, ==, -1);

  quo_document_set_scenario (fixture->document, whole, NULL);
  quo_document_wait (fixture->document);
  g_assert_null (quo_window_error (fixture->window));
}

static void
nothing_is_done_to_a_run_that_is_compared_with (Fixture *fixture, gconstpointer data)
{
  QuoPane *second = quo_run_page_pane (quo_window_page (fixture->window), 1);
  GtkWidget *strip = find_strip (fixture);

  crash_a_node (fixture);
  compare_with_first (fixture);
  g_assert_true (gtk_widget_get_visible (strip));
  gtk_widget_activate_action (GTK_WIDGET (second), "win.act", "s",
                              "{ \"do\": \"crash\", \"node\": \"C\" }");
  g_assert_cmpuint (quo_scenario_n_actions (quo_document_scenario (fixture->document)),
                    ==, 2);
}

static void
comparison_does_not_dim_a_wrong_result (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = write_file (
    fixture, "stale.json",
    "{\"quorate\": 1, \"until\": \"90ms\", \"protocol\": \"primary-backup\","
    " \"options\": {\"replication\": \"asynchronous\", \"reads\": \"local\"},"
    " \"nodes\": [\"A\", \"B\"], \"clients\": [{\"id\": \"U\", \"at\": \"A\"}],"
    " \"network\": {\"links\": [{\"from\": \"A\", \"to\": \"B\", \"latency\": \"100ms\"}]},"
    " \"script\": [{\"at\": \"10ms\", \"do\": \"write\", \"client\": \"U\", \"key\": \"x\","
    " \"value\": 1}, {\"at\": \"50ms\", \"do\": \"read\", \"client\": \"U\", \"node\": \"B\","
    " \"key\": \"x\"}]}");

  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait (fixture->document);
  quo_document_set_model (fixture->document, QUO_MODEL_LINEARIZABLE + 1);

  QuoPane *pane = quo_run_page_pane (quo_window_page (fixture->window), 0);

  quo_pane_set_view (pane, "sequence");
  wait_for_size (fixture);

  QuoDiagramView *view = quo_pane_diagram_view (pane);

  wait_while (quo_canvas_view (quo_diagram_view_canvas (view))->content.model == 0);
  quo_canvas_compare (quo_diagram_view_canvas (view), quo_document_run (fixture->document),
                      QUO_TIME_NEVER, FALSE);
  wait_until_idle (fixture->window);

  g_autofree char *scene = quo_scene_to_text (quo_canvas_scene (quo_diagram_view_canvas (view)));

  g_assert_true (g_regex_match_simple ("(?m)^ *text(?=.*opacity).*\"write", scene, 0, 0));
  g_assert_true (g_regex_match_simple ("(?m)^ *text(?!.*opacity).*\"read x", scene, 0, 0));
}

/* Returns the last count of routine messages above the first difference. */
static char *
find_count_above_difference (Fixture *fixture, guint pane)
{
  QuoScene *scene = quo_canvas_scene (
    quo_pane_canvas (quo_run_page_pane (quo_window_page (fixture->window), pane)));
  QuoBox line = quo_scene_get_bounds (scene, find_text (scene, "first difference") - 1);
  const char *count = "";

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
        && quo_thing_kind (quo_scene_get_id (scene, i)) == QUO_THING_QUIET
        && quo_scene_get_bounds (scene, i).y < line.y)
      count = quo_scene_get_id_label (scene, quo_scene_get_id (scene, i));
  return g_strdup (count);
}

/* Without the crash, the heartbeats go on to the end of the run. */
static void
counts_end_at_the_first_difference (Fixture *fixture, gconstpointer data)
{
  crash_a_node (fixture);
  compare_with_first (fixture);
  press_button (GTK_WIDGET (fixture->window), "First Difference");
  wait_until_idle (fixture->window);

  g_autofree char *one = find_count_above_difference (fixture, 0);
  g_autofree char *other = find_count_above_difference (fixture, 1);

  g_assert_cmpstr (one, !=, "");
  g_assert_cmpstr (one, ==, other);
}

static void
metrics_name_their_maxima (Fixture *fixture, gconstpointer data)
{
  g_autoptr (GFile) file = quo_bundled_file ("presets/kafka");

  g_assert_true (quo_window_open (fixture->window, file));
  quo_document_wait (fixture->document);

  g_autoptr (QuoScenario) slower
    = quo_scenario_with_value (quo_document_scenario (fixture->document), "/network/latency", "17ms",
                               NULL);

  go_to_page (fixture, "simulation");
  quo_document_edit (fixture->document, slower, "Slower", TRUE);
  quo_document_wait (fixture->document);
  compare_with_first (fixture);
  wait_until_idle (fixture->window);
  g_assert_true (popover_shows (fixture, "Metrics", "write latency, maximum", find_strip (fixture)));
  g_assert_true (popover_shows (fixture, "Metrics", "sent", find_strip (fixture)));
  g_assert_false (popover_shows (fixture, "Metrics", "sent, maximum", find_strip (fixture)));
}

int
main (int argc, char **argv)
{
  static const Claim claims[] = {
    { "time-limit-is-announced-until-it-is-lifted", time_limit_is_announced_until_it_is_lifted },
    { "cancelled-run-is-called-partial", cancelled_run_is_called_partial },
    { "an-earlier-run-can-be-restored", an_earlier_run_can_be_restored },
    { "comparison-does-not-dim-a-wrong-result", comparison_does_not_dim_a_wrong_result },
    { "counts-end-at-the-first-difference", counts_end_at_the_first_difference },
    { "metrics-name-their-maxima", metrics_name_their_maxima },
    { "two-runs-share-one-clock", two_runs_share_one_clock },
    { "nothing-is-done-to-a-run-that-is-compared-with",
      nothing_is_done_to_a_run_that_is_compared_with },
  };

  return run_claims (argc, argv, "/ui/window/runs/", claims, G_N_ELEMENTS (claims));
}
