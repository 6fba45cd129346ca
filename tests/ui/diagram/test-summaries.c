/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Compares the summary labels of the diagrams with the traces of several seeds. */

#include "fixture.h"

#include "diagram/shared/axis/fold.h"
#include "trace/text/describe.h"

#include <string.h>

#define N_SEEDS 6

static QuoRun *
run_cluster (const char *protocol, guint n_nodes, guint seed, const char *rest)
{
  g_autoptr (GString) json = g_string_new (NULL);

  g_string_printf (json, "{ 'quorate': 1, 'protocol': '%s', 'seed': %u, 'nodes': [", protocol,
                   seed);
  for (guint i = 1; i <= n_nodes; i++)
    g_string_append_printf (json, "%s{ 'id': 'N%u' }", i > 1 ? ", " : "", i);
  g_string_append_printf (json, "], %s }", rest);
  return fixture_run (g_strdelimit (json->str, "'", '"'));
}

static QuoRun *
run_partitioned (const char *protocol, guint seed)
{
  return run_cluster (
    protocol, 5, seed,
    "'until': '3s', 'network': { 'latency': '10ms' }, 'clients': [{ 'id': 'c', 'at': 'N1' }],"
    "'script': [{ 'at': '500ms', 'do': 'partition', 'groups': [['N1', 'N2'], ['N3', 'N4', 'N5']] },"
    "  { 'at': '550ms', 'do': 'write', 'client': 'c', 'key': 'x', 'value': '2' },"
    "  { 'at': '1300ms', 'do': 'heal' },"
    "  { 'at': '2s', 'do': 'pause', 'node': '@leader', 'lasts': '600ms' }]");
}

static QuoRun *
run_crowded (guint seed)
{
  return run_cluster (
    "raft", 21, seed,
    "'until': '2s', 'network': { 'latency': { 'uniform': ['5ms', '40ms'] } },"
    "'script': [{ 'at': '700ms', 'do': 'crash', 'node': '@leader', 'lasts': '700ms' }]");
}

/* Checks the text of a count against the trace, and returns the number of losses. */
static guint
check_count (QuoTrace *trace, QuoFold *fold, const QuoFoldRow *row)
{
  const QuoQuiet *quiet = quo_fold_quiet (fold, row);
  g_autofree char *text = quo_fold_quiet_text (fold, row, QUO_NO_EVENT);
  guint n_hidden = 0, n_lost = 0;
  QuoTime last = 0;

  for (guint32 i = quiet->first; i < quiet->end; i++)
    {
      guint32 peer = quo_trace_peer (trace, i);

      if (quo_trace_kind (trace, i) != QUO_EVENT_SEND || quo_fold_shows (fold, i))
        continue;
      n_hidden++;
      last = quo_trace_time (trace, i);
      n_lost += peer != QUO_NO_EVENT && quo_trace_kind (trace, peer) == QUO_EVENT_LOSE;
    }

  g_autofree char *lost = n_lost > 0 ? g_strdup_printf (", %u lost", n_lost) : g_strdup ("");
  /* A count that reaches beyond the moment below it names its interval. */
  g_autofree char *first = quo_time_format_short (quo_trace_time (trace, quiet->first), 4);
  g_autofree char *time = quo_time_format_short (last, 4);
  g_autofree char *until
    = last > quiet->to ? g_strconcat (" from ", first, " to ", time, NULL) : g_strdup ("");
  g_autofree char *expected
    = g_strdup_printf ("%u routine message%s%s%s", n_hidden, n_hidden > 1 ? "s" : "", until, lost);

  g_assert_cmpstr (text, ==, expected);
  g_assert_true (quiet->first >= row->event || quo_trace_time (trace, quiet->first) == 0);
  /* No count stands above the row of time 0. */
  g_assert_cmpint (quiet->to, >, 0);
  return n_lost;
}

static QuoRun *
run_with_counts (guint nth)
{
  /* The primary takes its role and sends a heartbeat at time 0. */
  if (nth == 3 * N_SEEDS)
    return run_cluster ("primary-backup", 2, 1, "'until': '200ms'");
  if (nth % 3 == 2)
    return run_crowded (nth / 3 + 1);
  return run_partitioned (nth % 3 == 0 ? "raft" : "multi-paxos", nth / 3 + 1);
}

static void
counts_match_the_trace (void)
{
  guint n_lost = 0;

  for (guint i = 0; i <= 3 * N_SEEDS; i++)
    {
      g_autoptr (QuoRun) run = run_with_counts (i);
      g_autoptr (QuoTraceIndex) index = quo_trace_index_new (quo_run_trace (run));
      QuoFoldOptions options = { quo_run_relevance (run), QUO_LEVEL_CONTEXT, .has_counts = TRUE };
      g_autoptr (QuoFold) fold = quo_fold_new (index, &options);

      for (guint row = 0; row < quo_fold_n_rows (fold); row++)
        if (quo_fold_row (fold, row)->kind == QUO_FOLD_QUIET)
          n_lost += check_count (quo_run_trace (run), fold, quo_fold_row (fold, row));
    }
  g_assert_cmpuint (n_lost, >, 0);
}

/* Returns the first note from @from on that matches @glob. */
static guint32
find_note (QuoTrace *trace, guint32 from, const char *glob, guint *ret_term)
{
  for (guint32 i = from; i < quo_trace_length (trace); i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_NOTE)
      {
        g_autoptr (GString) text = g_string_new (NULL);
        QuoEvent note;

        quo_trace_read (trace, i, &note);
        quo_describe_note (trace, &note, text);
        if (!g_pattern_match_simple (glob, text->str))
          continue;
        *ret_term = (guint) g_ascii_strtoull (strrchr (text->str, ' '), NULL, 10);
        return i;
      }
  g_assert_not_reached ();
}

static void
elections_end_with_the_victory (void)
{
  guint n_split = 0;

  for (guint seed = 1; seed <= N_SEEDS; seed++)
    {
      g_autoptr (QuoRun) run = run_crowded (seed);
      g_autoptr (QuoScene) scene = fixture_picture ("states", run);
      QuoTrace *trace = quo_run_trace (run);
      guint term = 0;
      guint32 start = find_note (trace, 0, "starts election *", &term);
      guint32 victory = find_note (trace, 0, "becomes leader *", &term);
      g_autofree char *length
        = quo_time_format_short (quo_trace_time (trace, victory) - quo_trace_time (trace, start),
                                 3);
      g_autofree char *label = term > 1 ? g_strdup_printf ("%u elections in %s", term, length)
                                        : g_strdup_printf ("election, %s", length);

      fixture_find_text (scene, label);
      fixture_find_text (scene, "N*, term *");
      n_split += term > 1;
    }
  g_assert_cmpuint (n_split, >, 0);
}

static void
a_paused_leader_leaves_a_vacancy (void)
{
  for (guint seed = 1; seed <= N_SEEDS; seed++)
    {
      g_autoptr (QuoRun) run = run_partitioned ("raft", seed);
      g_autoptr (QuoScene) scene = fixture_picture ("states", run);
      QuoTrace *trace = quo_run_trace (run);
      guint term = 0;
      guint32 victory
        = find_note (trace, quo_trace_find (trace, 2 * QUO_SECOND), "becomes leader *", &term);
      QuoTime pause = MIN (quo_trace_time (trace, victory) - 2 * QUO_SECOND, 600 * QUO_MILLISECOND);
      g_autofree char *length = quo_time_format_short (pause, 3);
      g_autofree char *label = g_strdup_printf ("no running leader for %s", length);

      fixture_find_text (scene, label);
    }
}

static void
a_large_cluster_shows_its_roles (void)
{
  g_autoptr (QuoRun) run = run_crowded (1);
  g_autoptr (QuoScene) sequence = fixture_picture ("sequence", run);
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
  g_autoptr (QuoScene) network
    = fixture_draw (diagram, &(QuoView){ .viewport.width = 780,
                                         .viewport.height = 660,
                                         .viewport.zoom = 1,
                                         .interaction.time = 860 * QUO_MILLISECOND });

  fixture_find_text (sequence, "*leader, term 2");
  fixture_find_text (sequence, "*leader, term 3");
  fixture_find_text (network, "candidate");
}

static void
a_crashed_node_is_no_residue (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("swim-crash");
  g_autoptr (QuoScene) scene = fixture_picture ("spread", run);

  fixture_find_text (scene, "The update reached every live node.");
  fixture_find_text (scene, "*any membership change*");
}

static void
simultaneous_crashes_are_counted (void)
{
  g_autoptr (QuoRun) run
    = run_cluster ("raft", 5, 1,
                   "'until': '2s', 'script': [{ 'at': '1s', 'do': 'crash', 'node': 'N1' },"
                   "  { 'at': '1s', 'do': 'crash', 'node': 'N2' },"
                   "  { 'at': '1010ms', 'do': 'crash', 'node': 'N3' }]");
  g_autoptr (QuoScene) scene = fixture_picture ("states", run);

  fixture_find_text (scene, "3 crashes");
}

/* The step says that the participants request the decision, which is a routine message. */
static void
a_lesson_draws_narrated_messages (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("two-phase-commit-coordinator-crash");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("sequence", run);
  QuoView view = { .viewport.width = 680,
                   .viewport.height = 900,
                   .viewport.zoom = 1,
                   .interaction.time = 600 * QUO_MILLISECOND,
                   .content.lowest = QUO_LEVEL_CONTEXT,
                   .content.hides_future = TRUE };
  guint step = 0;

  while (quo_scenario_story (quo_run_scenario (run), step)->at < view.interaction.time)
    step++;

  g_autoptr (QuoRelevance) focus = view.content.focus = quo_relevance_new_for_step (run, step);
  g_autoptr (QuoScene) scene = fixture_draw (diagram, &view);

  fixture_find_text (scene, "decision request*");
}

static void
a_lesson_counts_up_to_the_current_time (void)
{
  g_autoptr (QuoRun) run = run_partitioned ("raft", 1);
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("sequence", run);
  QuoTrace *trace = quo_run_trace (run);

  for (QuoTime time = 130 * QUO_MILLISECOND; time < 3 * QUO_SECOND; time += 170 * QUO_MILLISECOND)
    {
      QuoView view = { .viewport.width = 900,
                       .viewport.height = 9000,
                       .interaction.time = time,
                       .content.hides_future = TRUE,
                       .content.lowest = QUO_LEVEL_CONTEXT };
      g_autoptr (QuoScene) scene = fixture_draw (diagram, &view);
      guint n_routine = 0, n_counted = 0;

      for (guint32 i = 0; i < quo_trace_find (trace, time); i++)
        n_routine += quo_trace_kind (trace, i) == QUO_EVENT_SEND
                     && quo_relevance_level (quo_run_relevance (run), i) == QUO_LEVEL_ROUTINE;
      for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
        if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
            && quo_thing_kind (quo_scene_get_id (scene, i)) == QUO_THING_QUIET)
          n_counted += (guint) g_ascii_strtoull (quo_scene_get_text (scene, i), NULL, 10);
      g_assert_cmpuint (n_counted, ==, n_routine);
    }
}

static void
expanded_messages_are_faint (void)
{
  g_autoptr (QuoRun) run = run_partitioned ("raft", 1);
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("sequence", run);
  g_autoptr (GArray) expanded = g_array_new (FALSE, FALSE, sizeof (guint32));
  QuoView view
    = { .viewport.width = 900, .viewport.height = 9000, .content.lowest = QUO_LEVEL_CONTEXT };
  const char *const arrow = "^line message", *const faint_arrow = "^line message.*opacity=";
  g_autofree char *closed = fixture_draw_text (diagram, &view);

  for (guint32 i = 0; i < quo_trace_find (quo_run_trace (run), 400 * QUO_MILLISECOND); i++)
    g_array_append_val (expanded, i);
  view.content.expanded = expanded;

  g_autofree char *open = fixture_draw_text (diagram, &view);
  guint n_added = fixture_count (open, arrow) - fixture_count (closed, arrow);

  g_assert_cmpuint (n_added, >, 10);
  g_assert_cmpuint (fixture_count (open, faint_arrow), ==,
                    fixture_count (closed, faint_arrow) + n_added);
}

static void
a_mark_leaves_the_arrowhead_in_sight (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("raft-stale-read");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("sequence", run);
  QuoView view
    = { .viewport.width = 705, .viewport.height = 4000, .content.lowest = QUO_LEVEL_CONTEXT };
  g_autoptr (QuoScene) scene = fixture_draw (diagram, &view);
  QuoBox mark = fixture_find_text (scene, "✗ *");
  guint n_arrows = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_LINE
        && quo_scene_get_style (scene, i) == QUO_STYLE_BAD && quo_scene_get_id (scene, i) != 0)
      {
        QuoPoint from, to;

        g_assert_true (quo_scene_get_ends (scene, i, &from, &to));
        g_assert_true (!quo_boxes_overlap (&mark, &(QuoBox){ to.x - 6, to.y - 3, 12, 6 }));
        n_arrows++;
      }
  g_assert_cmpuint (n_arrows, ==, 1);
}

static void
a_message_in_flight_is_not_lost (void)
{
  g_autoptr (QuoRun) run = run_partitioned ("raft", 1);
  QuoTrace *trace = quo_run_trace (run);
  g_autoptr (QuoTraceIndex) index = quo_trace_index_new (trace);
  QuoFoldOptions options = { quo_run_relevance (run), QUO_LEVEL_CONTEXT, .has_counts = TRUE };
  g_autoptr (QuoFold) fold = quo_fold_new (index, &options);
  guint n_checked = 0;

  for (guint i = 0; i < quo_fold_n_rows (fold); i++)
    {
      const QuoFoldRow *row = quo_fold_row (fold, i);
      const QuoQuiet *quiet = row->kind == QUO_FOLD_QUIET ? quo_fold_quiet (fold, row) : NULL;
      guint n_lost = 0;

      for (guint32 now = 0; quiet != NULL && now < quo_trace_length (trace); now++)
        {
          guint32 send = quo_trace_cause (trace, now);

          if (quo_trace_kind (trace, now) != QUO_EVENT_LOSE || send < quiet->first
              || send >= quiet->end || quo_fold_shows (fold, send))
            continue;

          g_autofree char *text = quo_fold_quiet_text (fold, row, now);
          g_autofree char *lost = g_strdup_printf (", %u lost", n_lost);

          g_assert_true (n_lost > 0 ? g_str_has_suffix (text, lost) : !strstr (text, "lost"));
          n_lost++;
          n_checked++;
        }
    }
  g_assert_cmpuint (n_checked, >, 0);
}

static void
a_count_is_above_the_current_time (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("incident-two-coasts");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("sequence", run);
  QuoView view = { .viewport.width = 700,
                   .viewport.height = 580,
                   .viewport.zoom = 1,
                   .interaction.time = 41 * QUO_SECOND };
  guint n = 0;

  view.content.lowest = QUO_LEVEL_CONTEXT;
  view.content.hides_future = TRUE;
  quo_diagram_follow (diagram, &view);

  g_autoptr (QuoScene) scene = fixture_draw (diagram, &view);
  QuoBox now = fixture_find_text (scene, "41*s");

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_thing_kind (quo_scene_get_id (scene, i)) == QUO_THING_QUIET)
      {
        QuoBox count = quo_scene_get_bounds (scene, i);

        g_assert_cmpfloat (count.y + count.height, <, now.y + now.height / 2);
        n++;
      }
  g_assert_cmpuint (n, >, 0);
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/ui/diagram/summaries/counts-match-the-trace", counts_match_the_trace);
  g_test_add_func ("/ui/diagram/summaries/elections-end-with-the-victory",
                   elections_end_with_the_victory);
  g_test_add_func ("/ui/diagram/summaries/a-paused-leader-leaves-a-vacancy",
                   a_paused_leader_leaves_a_vacancy);
  g_test_add_func ("/ui/diagram/summaries/a-large-cluster-shows-its-roles",
                   a_large_cluster_shows_its_roles);
  g_test_add_func ("/ui/diagram/summaries/a-crashed-node-is-no-residue",
                   a_crashed_node_is_no_residue);
  g_test_add_func ("/ui/diagram/summaries/simultaneous-crashes-are-counted",
                   simultaneous_crashes_are_counted);
  g_test_add_func ("/ui/diagram/summaries/a-lesson-draws-narrated-messages",
                   a_lesson_draws_narrated_messages);
  g_test_add_func ("/ui/diagram/summaries/a-lesson-counts-up-to-the-current-time",
                   a_lesson_counts_up_to_the_current_time);
  g_test_add_func ("/ui/diagram/summaries/expanded-messages-are-faint",
                   expanded_messages_are_faint);
  g_test_add_func ("/ui/diagram/summaries/a-mark-leaves-the-arrowhead-in-sight",
                   a_mark_leaves_the_arrowhead_in_sight);
  g_test_add_func ("/ui/diagram/summaries/a-message-in-flight-is-not-lost",
                   a_message_in_flight_is_not_lost);
  g_test_add_func ("/ui/diagram/summaries/a-count-is-above-the-current-time",
                   a_count_is_above_the_current_time);
  return g_test_run ();
}
