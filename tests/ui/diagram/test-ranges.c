/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A picture of a time range, or of a part of some state, says what it covers. */

#include "fixture.h"

#include "diagram/pages/picture/picture.h"
#include "scene/scene-private.h"

#include <math.h>

#define MS (QUO_SECOND / 1000)

static QuoScene *
draw (const char *view, QuoRun *run, const QuoPicture *picture)
{
  g_autoptr (QuoDiagram) diagram = fixture_diagram (view, run);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);

  return quo_picture_draw (diagram, picture, metrics);
}

static QuoScene *
draw_range (const char *view, QuoRun *run, QuoTime from, QuoTime to)
{
  QuoPicture picture
    = { .is_whole = TRUE, .is_folded = TRUE, .from = from, .to = to, .title = "Title" };

  return draw (view, run, &picture);
}

static gboolean
has_text (QuoScene *scene, const char *glob)
{
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
        && g_pattern_match_simple (glob, quo_scene_get_text (scene, i)))
      return TRUE;
  return FALSE;
}

static QuoRun *
run_text (const char *text)
{
  g_autofree char *json = g_strdup (text);

  return fixture_run (g_strdelimit (json, "'", '"'));
}

/* A leads until C, which no longer hears from it, starts an election at 480 ms. */
static QuoRun *
run_one_way_cut (void)
{
  return run_text (
    "{ 'quorate': 1, 'protocol': 'raft', 'seed': 2, 'until': '1.5s',"
    "  'nodes': [{ 'id': 'A' }, { 'id': 'B' }, { 'id': 'C' }], 'network': { 'latency': '10ms' },"
    "  'script': [{ 'at': '10ms', 'do': 'fire', 'node': 'A', 'timer': 'election' },"
    "    { 'at': '200ms', 'do': 'cut', 'from': 'A', 'to': 'C', 'one-way': true }] }");
}

static void
a_history_excerpt_names_the_scope_of_its_verdicts (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("raft-stale-read");
  g_autoptr (QuoScene) scene = draw_range ("history", run, 10 * MS, 400 * MS);

  fixture_find_text (scene, "*verdicts cover the whole history.");
}

static void
a_range_omits_earlier_events (void)
{
  static const char *const views[] = { "sequence", "space-time" };
  g_autoptr (QuoRun) run = run_one_way_cut ();

  for (guint i = 0; i < G_N_ELEMENTS (views); i++)
    {
      g_autoptr (QuoScene) scene = draw_range (views[i], run, 450 * MS, 560 * MS);

      g_assert_false (has_text (scene, "commits 1*"));
      g_assert_false (has_text (scene, "cut *"));
      fixture_find_text (scene, "*steps down*");
      fixture_find_text (scene, "RequestVote*");
      fixture_find_text (scene, "*link cut");
    }
}

static void
lost_responses_are_counted (void)
{
  g_autoptr (QuoRun) run = run_text (
    "{ 'quorate': 1, 'protocol': 'raft', 'until': '400ms',"
    "  'nodes': [{ 'id': 'A' }, { 'id': 'B' }, { 'id': 'C' }], 'network': { 'latency': '10ms' },"
    "  'script': [{ 'at': '10ms', 'do': 'fire', 'node': 'A', 'timer': 'election' },"
    "    { 'at': '200ms', 'do': 'cut', 'from': 'C', 'to': 'A', 'one-way': true }] }");
  g_autoptr (QuoScene) scene = fixture_picture ("sequence", run);

  /* Five responses from the follower C to the leader are lost. The first is drawn. */
  g_autofree char *text = quo_scene_to_text (scene);

  g_assert_cmpuint (fixture_count (text, "^(poly)?line message-reply .*head=cross.* C: .* to A"),
                    ==, 1);
  fixture_find_text (scene, "Not drawn*periodic messages, of which 4 were lost.");
}

/* Five cards, whose logs gain an entry every 200 ms. */
static QuoRun *
run_backups (void)
{
  return fixture_run ("{'quorate': 1, 'protocol': 'primary-backup', 'nodes': 5, 'until': '2s',"
                      " 'clients': [{'id': 'ann',"
                      " 'workload': {'rate': '5/s', 'regular': true, 'reads': 0, 'keys': 1}}]}");
}

static void
the_network_says_what_it_omits (void)
{
  g_autoptr (QuoRun) store = fixture_shipped ("causal-store");
  g_autoptr (QuoRun) backups = run_backups ();
  g_autoptr (QuoScene) values
    = draw ("network", store, &(QuoPicture){ .time = 221 * MS, .width = 650, .height = 590 });
  g_autoptr (QuoScene) early = draw ("network", backups, &(QuoPicture){ .time = 110 * MS });
  g_autoptr (QuoScene) late
    = draw ("network", backups, &(QuoPicture){ .time = quo_run_end (backups) });

  fixture_find_text (values, "reply");
  fixture_find_text (early, "log");
  g_assert_false (has_text (early, "…"));
  /* The indices show that the first entries are left out. */
  fixture_find_text (late, "log");

  g_autofree char *text = quo_scene_to_text (late);

  g_assert_cmpuint (fixture_count (text, "^ *text text-muted .*\"[0-9]+\""), ==, 20);
  g_assert_cmpuint (fixture_count (text, "^ *text text-muted .*\"1\""), ==, 0);
}

/* Counts the epochs of the entries that follow the text @label on its card. */
static guint
count_cells (QuoScene *scene, guint label)
{
  guint n = 0;

  for (guint i = label + 1; i < quo_scene_get_n_items (scene); i++)
    n += quo_scene_get_id (scene, i) == quo_scene_get_id (scene, label)
         && quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
         && g_str_has_prefix (quo_scene_get_text (scene, i), "epoch ");
  return n;
}

/* The scenario takes no snapshot, so the last index of a log is its length. */
static void
a_card_has_the_last_four_entries (void)
{
  g_autoptr (QuoRun) run = run_backups ();
  g_autoptr (QuoReplay) replay = quo_run_new_replay (run);
  guint log
    = (guint) quo_declaration_find_use (quo_trace_declaration (quo_run_trace (run)), QUO_USE_LOG);
  guint n_cut = 0;

  for (QuoTime time = 200 * MS; time < quo_run_end (run); time += 200 * MS)
    {
      g_autoptr (QuoScene) scene = draw ("network", run, &(QuoPicture){ .time = time });

      for (guint i = 0; i + 2 < quo_scene_get_n_items (scene); i++)
        if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
            && g_str_has_prefix (quo_scene_get_text (scene, i), "log"))
          {
            guint64 first = g_ascii_strtoull (quo_scene_get_text (scene, i + 1), NULL, 10);
            guint node = (guint) quo_thing_index (quo_scene_get_id (scene, i));
            guint n_cells = count_cells (scene, i);

            quo_replay_seek_time (replay, time);
            if (quo_replay_life (replay, node) != QUO_LIFE_UP)
              continue;

            const QuoTable *table = quo_replay_table (replay, node, log);
            guint n_entries = table != NULL ? quo_table_n_rows (table) : 0;

            g_assert_cmpuint (n_cells, ==, MIN (n_entries, 4));
            g_assert_cmpuint (first, ==, n_entries > 0 ? n_entries - n_cells + 1 : 0);
            n_cut += n_cells < n_entries;
          }
    }
  g_assert_cmpuint (n_cut, >, 0);
}

static void
the_strip_explains_many_ballots (void)
{
  g_autoptr (QuoRun) shipped = fixture_shipped ("paxos-duel");
  g_autoptr (QuoScenario) scenario = quo_scenario_with_seed (quo_run_scenario (shipped), 3);
  g_autoptr (QuoRun) run = scenario_run (scenario);
  g_autoptr (QuoScene) scene = fixture_picture ("states", run);
  guint n = 0;

  fixture_find_text (scene, "colour: promised");
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    n += quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
         && g_str_has_prefix (quo_scene_get_text (scene, i), "prep");
  /* One is the state in the machine. */
  g_assert_cmpuint (n, >, 1);
}

/* In the end 9 of 24 nodes are no holders, and 7 of the 22 that are up. */
static void
the_residue_names_its_population (void)
{
  g_autoptr (QuoRun) run = run_text (
    "{'quorate': 1, 'protocol': 'gossip', 'seed': 6, 'until': '20s', 'options': {'mode': "
    "'push', 'strategy': 'rumor', 'stop': 'counter', 'k': 1}, 'nodes': {'count': 24, "
    "'prefix': 'n'}, 'network': {'latency': '50ms', 'loss': 0.15, 'duplicate': 0.2}, "
    "'script': [{'at': '500ms', 'do': 'update', 'node': 'n1', 'key': 'k', 'value': '1'}, "
    "{'at': '1s', 'do': 'crash', 'node': 'n7'}, {'at': '5s', 'do': 'crash', 'node': 'n1'}]} ");
  g_autoptr (QuoScene) scene = fixture_picture ("spread", run);

  fixture_find_text (scene, "Residue: 31.8 % of live nodes, 37.5 % of all");
}

static void
a_range_includes_a_fault_at_its_start (void)
{
  g_autoptr (QuoRun) run = run_one_way_cut ();
  g_autoptr (QuoScene) scene = draw_range ("sequence", run, 200 * MS, 560 * MS);

  fixture_find_text (scene, "cut A → C");
}

static QuoScene *
draw_page (const char *view, QuoRun *run, const QuoPicture *picture)
{
  g_autoptr (QuoDiagram) diagram = fixture_diagram (view, run);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);

  return quo_picture_draw_page (diagram, picture, metrics);
}

/* Returns the text that covers the point @back px before the end of @arrow, or NULL. */
static const char *
find_cover (QuoScene *scene, const QuoItem *arrow, float back)
{
  const QuoPoint *end = quo_scene_points (scene, arrow) + arrow->n_points - 1;
  float dx = end->x - end[-1].x, dy = end->y - end[-1].y,
        share = back / fmaxf (hypotf (dx, dy), back);
  QuoBox point = { end->x - share * dx, end->y - share * dy, 0.1F, 0.1F };

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      QuoBox box = quo_scene_get_bounds (scene, i);
      /* A label interrupts its arrow, but not the head. */
      gboolean is_own_label = quo_scene_get_id (scene, i) == arrow->id && back > 9;

      if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT && !is_own_label
          && quo_boxes_overlap (&box, &point))
        return quo_scene_get_text (scene, i);
    }
  return NULL;
}

static void
arrowheads_are_visible (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("causal-store");

  for (QuoTime from = 160 * MS; from < 260 * MS; from += 13 * MS)
    {
      g_autoptr (QuoScene) scene
        = draw ("space-time", run,
                &(QuoPicture){
                  .is_whole = TRUE, .is_folded = TRUE, .from = from, .to = from + 200 * MS });

      for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
        if (quo_scene_item (scene, i)->head == QUO_HEAD_FILLED)
          g_assert_cmpstr (find_cover (scene, quo_scene_item (scene, i), 3), ==, NULL);
    }
}

static void
a_filtered_operation_needs_no_room (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("practice-editing");
  g_autoptr (QuoFind) only = quo_find_new ("-client:ben", quo_run_trace (run), NULL, NULL);
  g_autoptr (QuoScene) scene = draw_page ("network", run,
                                          &(QuoPicture){ .time = 312 * MS,
                                                         .is_folded = TRUE,
                                                         .only = only,
                                                         .text_size = 14,
                                                         .width = 1280,
                                                         .height = 720,
                                                         .title = "Title",
                                                         .subtitle = "Caption" });

  g_assert_cmpstr (quo_scene_get_omissions (scene)[0], ==, NULL);
}

/* The three acknowledgements leave by 127 ms, and arrive after 130 ms. */
static void
a_message_in_flight_points_to_the_end (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("two-phase-commit");
  g_autoptr (QuoScene) scene = draw_range ("space-time", run, 30 * MS, 130 * MS);
  QuoBox last = fixture_find_text (scene, "127 ms");
  guint n = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      const QuoItem *item = quo_scene_item (scene, i);

      n += item->head == QUO_HEAD_OPEN
           && quo_scene_points (scene, item)[1].x > last.x + last.width / 2;
    }
  g_assert_cmpuint (n, ==, 3);
}

static void
a_verdict_fits_between_close_lanes (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("raft-stale-read");
  g_autoptr (QuoScene) scene = draw_page ("space-time", run,
                                          &(QuoPicture){ .is_whole = TRUE,
                                                         .is_folded = TRUE,
                                                         .from = 1500 * MS,
                                                         .to = 1700 * MS,
                                                         .width = 900,
                                                         .height = 500,
                                                         .title = "Title",
                                                         .subtitle = "Caption" });

  fixture_find_text (scene, "*incorrect result*");
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    for (guint back = 3; quo_scene_item (scene, i)->head == QUO_HEAD_FILLED && back < 100;
         back += 3)
      g_assert_cmpstr (find_cover (scene, quo_scene_item (scene, i), (float) back), ==, NULL);
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/ui/diagram/ranges/a-range-includes-a-fault-at-its-start",
                   a_range_includes_a_fault_at_its_start);
  g_test_add_func ("/ui/diagram/ranges/the-residue-names-its-population",
                   the_residue_names_its_population);
  g_test_add_func ("/ui/diagram/ranges/a-card-has-the-last-four-entries",
                   a_card_has_the_last_four_entries);
  g_test_add_func ("/ui/diagram/ranges/the-strip-explains-many-ballots",
                   the_strip_explains_many_ballots);
  g_test_add_func ("/ui/diagram/ranges/the-network-says-what-it-omits",
                   the_network_says_what_it_omits);
  g_test_add_func ("/ui/diagram/ranges/lost-responses-are-counted", lost_responses_are_counted);
  g_test_add_func ("/ui/diagram/ranges/a-range-omits-earlier-events", a_range_omits_earlier_events);
  g_test_add_func ("/ui/diagram/ranges/a-history-excerpt-names-the-scope-of-its-verdicts",
                   a_history_excerpt_names_the_scope_of_its_verdicts);
  g_test_add_func ("/ui/diagram/ranges/arrowheads-are-visible", arrowheads_are_visible);
  g_test_add_func ("/ui/diagram/ranges/a-message-in-flight-points-to-the-end",
                   a_message_in_flight_points_to_the_end);
  g_test_add_func ("/ui/diagram/ranges/a-verdict-fits-between-close-lanes",
                   a_verdict_fits_between_close_lanes);
  g_test_add_func ("/ui/diagram/ranges/a-filtered-operation-needs-no-room",
                   a_filtered_operation_needs_no_room);
  return g_test_run ();
}
