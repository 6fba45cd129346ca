/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The CPU time of playback in a 1366 × 768 window, in lessons and in the Investigate layout, and the
 * time from a change of a control until its result is on the screen. In Investigate, a frame is
 * compared with one in which both panes are painted in full. With --investigate, it opens runs of a
 * million events instead of lessons. With --starters, it plays only the four main starters, also while
 * a node is dragged, and fails if a frame takes too long or a paused window works. It also fails if a
 * dragged ring of nine costs more than two of the Raft starter's frames. With --graphs, it
 * checks the time of a frame while one of 100 gossip nodes is dragged, and times Arrange by Spread for 250. */

#include "../ui/window/inside.h"
#include "bench.h"
#include "common/document.h"

#include "scenario/starter.h"
#include "window/application.h"
#include "window/common/shipped.h"

#include <math.h>

#define N_FRAMES        150
#define N_LESSON_FRAMES 400
#define N_FULL_FRAMES   20
#define N_CHANGES       10
#define PAUSE_MS        1000
#define FADE_MS         4000 /* until GTK has hidden the scrollbar of a pane that has scrolled */

#define FRAME_MS_MAX     16.0
#define RING_RATIO_MAX   2.0 /* of the median frames */
#define PAUSED_SHARE_MAX 0.001
#define ARRANGE_MS_MAX   200.0
#define DRAG_RADIUS      40.0

static guint n_frames;
static guint n_paints;
static gboolean is_painted;
static double median_ms;      /* of the latest time_frames() */
static double raft_median_ms; /* of the Raft starter, without a drag */

static void
on_time (void)
{
  n_frames++;
}

static void
on_painted (void)
{
  is_painted = TRUE;
  n_paints++;
}

static gboolean
on_timeout (gpointer is_over)
{
  *(gboolean *) is_over = TRUE;
  return G_SOURCE_REMOVE;
}

/* Returns the share of a core that the main thread uses while nothing is done. */
static double
idle (void)
{
  gboolean is_over = FALSE;
  double start = bench_thread ();

  g_timeout_add (PAUSE_MS, on_timeout, &is_over);
  while (!is_over)
    g_main_context_iteration (NULL, TRUE);
  return (bench_thread () - start) * 1000 / PAUSE_MS;
}

/* A change of theme discards everything that the panes have painted. */
static double
full_frame_s (QuoRunPage *page)
{
  double start = bench_thread ();

  for (guint i = 0; i < N_FULL_FRAMES; i++)
    {
      quo_run_page_set_theme (page, i % 2 == 0 ? QUO_THEME_DARK : QUO_THEME_LIGHT);
      for (is_painted = FALSE; !is_painted;)
        g_main_context_iteration (NULL, TRUE);
    }
  return (bench_thread () - start) / N_FULL_FRAMES;
}

static void
play (QuoWindow *window, const char *scenario)
{
  QuoDocument *document = quo_window_document (window);
  QuoPlayer *player = quo_window_player (window);
  g_autoptr (GFile) file = quo_bundled_file (scenario);

  quo_window_open (window, file);
  quo_document_wait_for_verdicts (document);
  quo_run_page_set_layout (quo_window_page (window), QUO_LAYOUT_SCENARIO);
  quo_document_set_time (document, quo_document_end (document) / 4);
  idle ();

  double start = bench_thread (), began = bench_now ();

  quo_player_play (player);
  for (n_frames = 0; n_frames < N_FRAMES && quo_player_is_playing (player);)
    g_main_context_iteration (NULL, TRUE);
  quo_player_pause (player);

  double used = bench_thread () - start, lasted = bench_now () - began;
  double frame_s = used / MAX (n_frames, 1);

  g_print ("%s, Investigate\n", scenario);
  bench_print ("  a frame", frame_s * 1e3, "ms");
  bench_print ("  frame rate", n_frames / lasted, "per second");
  bench_print ("  playing", 100 * used / lasted, "% of a core");
  bench_print ("  a frame", 100 * frame_s / full_frame_s (quo_window_page (window)),
               "% of a full repaint");
  for (guint ms = 0; ms < FADE_MS; ms += PAUSE_MS)
    idle ();
  bench_print ("  paused", 100 * idle (), "% of a core");
}

static QuoLessonPlayer *
open_lesson (QuoWindow *window, const char *scenario)
{
  g_autoptr (GFile) file = quo_bundled_file (scenario);

  quo_window_open (window, file);
  quo_document_wait_for_verdicts (quo_window_document (window));
  return quo_run_page_lesson (quo_window_page (window));
}

static void
wait_for_paint (void)
{
  for (is_painted = FALSE; !is_painted;)
    g_main_context_iteration (NULL, TRUE);
}

/* Plays the steps one after another. The cost includes the changes of step. */
static void
play_lesson (QuoWindow *window, const char *scenario)
{
  QuoLessonPlayer *player = open_lesson (window, scenario);
  const QuoLessonState *state = quo_lesson_player_state (player);

  idle ();
  n_paints = 0;

  double start = bench_thread (), began = bench_now ();

  while (n_paints < N_LESSON_FRAMES && (state->is_moving || !state->is_last))
    if (state->is_moving)
      g_main_context_iteration (NULL, TRUE);
    else
      quo_lesson_player_next (player);

  double used = bench_thread () - start, lasted = bench_now () - began;

  g_print ("%s, Learn\n", scenario);
  bench_print ("  a frame", 1e3 * used / MAX (n_paints, 1), "ms");
  bench_print ("  frame rate", n_paints / lasted, "per second");
  bench_print ("  playing", 100 * used / lasted, "% of a core");
  quo_lesson_player_go (player, 1);
  idle ();
  bench_print ("  held", 100 * idle (), "% of a core");
}

/* Moves the first control through its positions. */
static void
operate (QuoWindow *window, const char *scenario)
{
  QuoLessonPlayer *player = open_lesson (window, scenario);
  const QuoLessonState *state = quo_lesson_player_state (player);
  double sum = 0, longest = 0, busiest = 0;

  quo_lesson_player_go (player, G_MAXUINT);
  idle ();
  for (guint i = 0; i < N_CHANGES; i++)
    {
      guint serial = state->picture->staging.serial;
      double began = bench_now (), start = bench_thread ();

      quo_lesson_player_set_control (player, 0,
                                     (state->setting.positions[0] + 1)
                                       % quo_controls_nth (state->controls, 0)->n_positions);
      while (state->picture->staging.serial == serial)
        g_main_context_iteration (NULL, TRUE);
      wait_for_paint ();
      sum += bench_now () - began;
      longest = MAX (longest, bench_now () - began);
      busiest = MAX (busiest, bench_thread () - start);
    }
  g_print ("%s, a change of its control\n", scenario);
  bench_print ("  until painted, mean", 1e3 * sum / N_CHANGES, "ms");
  bench_print ("  until painted, longest", 1e3 * longest, "ms");
  bench_print ("  main thread, most", 1e3 * busiest, "ms");
}

/* The CPU time of all threads until the verdicts are known and the first frame is painted. */
static void
open_million (QuoWindow *window, const char *protocol)
{
  QuoDocument *document = quo_window_document (window);
  g_autofree char *json = g_strdup_printf (
    "{'quorate': 1, 'protocol': '%s', 'nodes': {'count': 5, 'prefix': 'n'}, 'until': '9000s',"
    " 'limits': {'events': 1000000},"
    " 'clients': [{'id': 'alice', 'workload': {'rate': '20/s', 'keys': 3}}]}",
    protocol);
  g_autoptr (QuoScenario) scenario
    = quo_scenario_new_from_data ("bench", g_strdelimit (json, "'", '"'), strlen (json), NULL);
  clock_t start = clock ();

  quo_document_set_scenario (document, scenario, NULL);
  quo_document_wait_for_verdicts (document);
  for (guint i = 0; i < 2; i++)
    quo_canvas_diagram (quo_pane_canvas (quo_run_page_pane (quo_window_page (window), i)));
  idle ();
  g_assert_cmpuint (quo_run_n_events (quo_document_run (document)), >=, 999000);
  g_print ("%s, Investigate\n", protocol);
  bench_print ("  opening", 1e3 * (double) (clock () - start) / CLOCKS_PER_SEC, "ms");
}

static int
compare_costs (gconstpointer a, gconstpointer b)
{
  double one = *(const double *) a, other = *(const double *) b;

  return (one > other) - (one < other);
}

/* Plays the whole run, and moves the first node of @graph, if given, in each frame. Frames in which
 * nothing moves do not count. Returns whether 95 % of the others are within the limit. */
static gboolean
time_frames (QuoWindow *window, QuoDiagramView *graph)
{
  QuoDocument *document = quo_window_document (window);
  QuoPlayer *player = quo_window_player (window);
  g_autoptr (GArray) costs = g_array_new (FALSE, FALSE, sizeof (double));
  guint64 node = quo_thing_id (QUO_THING_PARTICIPANT, 0);
  QuoBox box = { 0 };

  quo_document_set_time (document, 0);
  idle ();
  if (graph != NULL
      && !quo_scene_get_id_bounds (quo_canvas_scene (quo_diagram_view_canvas (graph)), node, &box))
    g_error ("The graph has no node");
  for (quo_player_play (player); quo_player_is_playing (player);)
    {
      QuoTime before = quo_document_time (document);
      double start = bench_thread (), angle = 0.1 * costs->len;

      if (graph != NULL
          && !quo_canvas_drag_to (quo_diagram_view_canvas (graph), node,
                                  box.x + box.width / 2 + DRAG_RADIUS * sin (angle),
                                  box.y + box.height / 2 + DRAG_RADIUS * cos (angle)))
        g_error ("The node cannot be dragged");
      for (is_painted = FALSE; !is_painted && quo_player_is_playing (player);)
        g_main_context_iteration (NULL, TRUE);

      double ms = 1e3 * (bench_thread () - start);

      if (quo_document_time (document) > before)
        g_array_append_val (costs, ms);
    }
  g_assert_cmpuint (costs->len, >, 0);
  g_array_sort (costs, compare_costs);

  double high = g_array_index (costs, double, costs->len * 95 / 100);

  median_ms = g_array_index (costs, double, costs->len / 2);
  bench_print ("  a frame, median", median_ms, "ms");
  bench_print ("  a frame, 95th percentile", high, "ms");
  bench_print ("  a frame, longest", g_array_index (costs, double, costs->len - 1), "ms");
  return high < FRAME_MS_MAX;
}

/* Returns whether all threads rest. */
static gboolean
time_pause (void)
{
  for (guint ms = 0; ms < FADE_MS; ms += PAUSE_MS)
    idle ();
  n_paints = 0;

  clock_t start = clock ();

  idle ();

  double share = (double) (clock () - start) / CLOCKS_PER_SEC * 1000 / PAUSE_MS;

  bench_print ("  paused, all threads", 100 * share, "% of a core");
  bench_print ("  paused", n_paints, "frames");
  return n_paints == 0 && share < PAUSED_SHARE_MAX;
}

/* Plays nine Raft nodes and four busy clients through a partition, in the main pane. */
static gboolean
time_ring (QuoWindow *window)
{
  QuoDocument *document = quo_window_document (window);
  QuoPane *pane = quo_run_page_pane (quo_window_page (window), 0);
  g_autoptr (GString) json = g_string_new (
    "{'quorate': 1, 'protocol': 'raft', 'nodes': 9, 'until': '1500ms', 'script': [{'at': '700ms',"
    " 'do': 'partition', 'groups': [['n1', 'n2', 'n3', 'n4']]}], 'clients': [");

  for (guint i = 1; i <= 4; i++)
    g_string_append_printf (json, "{'id': 'c%u', 'at': 'n%u', 'workload': {'rate': '5/s'}}%s", i,
                            2 * i, i < 4 ? "," : "]}");

  g_autoptr (QuoScenario) scenario
    = quo_scenario_new_from_data ("bench", g_strdelimit (json->str, "'", '"'), json->len, NULL);

  quo_document_set_scenario (document, scenario, NULL);
  quo_document_wait_for_verdicts (document);
  quo_pane_set_view (pane, "network");
  quo_player_pause (quo_window_player (window));
  g_print ("a ring of nine nodes, while a node is dragged\n");

  gboolean is_met = time_frames (window, quo_pane_diagram_view (pane));

  /* With --graphs, the Raft starter is not played. */
  if (raft_median_ms <= 0)
    return is_met;
  bench_print ("  a frame, median", median_ms / raft_median_ms, "times the Raft starter's");
  return is_met && median_ms <= RING_RATIO_MAX * raft_median_ms;
}

/* Opens a starter as its card does. Returns whether it meets the targets. */
static gboolean
play_starter (QuoWindow *window, const char *name)
{
  gtk_widget_activate_action (GTK_WIDGET (window), "win.open-starter", "s", name);
  while (!quo_player_is_playing (quo_window_player (window)))
    g_main_context_iteration (NULL, TRUE);
  quo_player_pause (quo_window_player (window));
  quo_document_wait_for_verdicts (quo_window_document (window));
  g_print ("%s\n", name);

  gboolean is_met = time_frames (window, NULL);

  if (g_str_equal (name, "start/raft"))
    raft_median_ms = median_ms;
  is_met &= time_pause ();
  for (guint i = 0; i < 2; i++)
    {
      QuoPane *pane = quo_run_page_pane (quo_window_page (window), i);

      if (!gtk_widget_get_mapped (GTK_WIDGET (pane))
          || g_strcmp0 (quo_pane_view (pane), "network") != 0)
        continue;
      g_print ("%s, while a node is dragged\n", name);
      is_met &= time_frames (window, quo_pane_diagram_view (pane));
    }
  return is_met;
}

/* Returns the graph of a new gossip scenario, paused at its end. */
static QuoDiagramView *
open_gossip (QuoWindow *window, guint n_nodes, const char *topology)
{
  QuoDocument *document = quo_window_document (window);
  QuoPane *pane = quo_run_page_pane (quo_window_page (window), 0);
  g_autofree char *json = g_strdup_printf (
    "{'quorate': 1, 'protocol': 'gossip', 'nodes': %u, 'until': '1500ms',"
    " 'options': {'interval': '100ms', 'fanout': 2, 'stop': 'never'},"
    " 'network': {'latency': {'uniform': ['8ms', '25ms']}, 'topology': %s},"
    " 'script': [{'at': '20ms', 'do': 'update', 'node': 'n1', 'key': 'x', 'value': 1}]}",
    n_nodes, topology);
  g_autoptr (QuoScenario) scenario
    = quo_scenario_new_from_data ("bench", g_strdelimit (json, "'", '"'), strlen (json), NULL);

  quo_document_set_scenario (document, scenario, NULL);
  quo_document_wait_for_verdicts (document);
  quo_pane_set_view (pane, "network");
  quo_player_pause (quo_window_player (window));
  quo_document_set_time (document, quo_document_end (document));
  idle ();
  g_print ("gossip, %u nodes, %s\n", n_nodes, topology);
  return quo_pane_diagram_view (pane);
}

/* The time includes the edit and the next frame. Returns whether it is within the limit. */
static gboolean
time_arranging (QuoWindow *window, QuoDiagramView *graph)
{
  double start = bench_thread ();

  gtk_widget_activate_action (GTK_WIDGET (graph), "graph.arrange", NULL);
  g_assert_cmpstr (quo_document_undo_name (quo_window_document (window)), ==, "Arrange by Spread");
  wait_for_paint ();

  double ms = 1e3 * (bench_thread () - start);

  bench_print ("  Arrange by Spread", ms, "ms");
  return ms <= ARRANGE_MS_MAX;
}

static gboolean
time_graphs (QuoWindow *window)
{
  static const char *const topologies[] = { "'complete'", "{'scale-free': {'links': 2}}" };
  gboolean is_met = play_starter (window, "gossip");

  for (guint i = 0; i < G_N_ELEMENTS (topologies); i++)
    {
      is_met &= time_frames (window, open_gossip (window, 100, topologies[i]));
      is_met &= time_arranging (window, open_gossip (window, 250, topologies[i]));
    }
  return is_met;
}

int
main (int argc, char **argv)
{
  static const char *const scenarios[] = { "raft-election", "gossip-64", "gossip-1000" };
  static const char *const lessons[]
    = { "course/stale-read", "course/leader-crash", "course/quorums", "course/rumor" };
  static const char *const protocols[] = { "raft", "two-phase-commit", "quorum-store" };
  gboolean has_lessons = g_strcmp0 (argv[1], "--investigate") != 0;
  gboolean has_graphs = g_strcmp0 (argv[1], "--graphs") == 0;

  if (!gtk_init_check ())
    return 77;

  g_autoptr (QuoApplication) application = quo_application_new (FALSE);

  g_application_register (G_APPLICATION (application), NULL, NULL);

  QuoWindow *window = quo_application_new_window (application);

  gtk_window_set_default_size (GTK_WINDOW (window), 1366, 768);
  gtk_window_present (GTK_WINDOW (window));
  g_signal_connect (quo_window_document (window), "notify::time", on_time, NULL);
  g_signal_connect (gtk_widget_get_frame_clock (GTK_WIDGET (window)), "after-paint", on_painted,
                    NULL);
  g_settings_set_string (quo_settings_get_default (), "motion", "full");
  if (has_graphs || g_strcmp0 (argv[1], "--starters") == 0)
    {
      gboolean is_met = !has_graphs || time_graphs (window);

      for (guint i = 0; !has_graphs && i < QUO_N_LEADING_STARTERS; i++)
        is_met &= play_starter (window, quo_starter_get (i)->name);
      g_assert_true (has_graphs || raft_median_ms > 0);
      is_met &= time_ring (window);
      gtk_window_destroy (GTK_WINDOW (window));
      return is_met ? 0 : 1;
    }
  if (has_lessons)
    play_lesson (window, scenarios[0]);
  for (guint i = 0; has_lessons && i < G_N_ELEMENTS (lessons); i++)
    play_lesson (window, lessons[i]);
  for (guint i = 0; has_lessons && i < G_N_ELEMENTS (lessons); i++)
    operate (window, lessons[i]);
  for (guint i = 0; i < G_N_ELEMENTS (scenarios); i++)
    play (window, scenarios[i]);
  for (guint i = 0; !has_lessons && i < G_N_ELEMENTS (protocols); i++)
    open_million (window, protocols[i]);
  gtk_window_destroy (GTK_WINDOW (window));
  return 0;
}
