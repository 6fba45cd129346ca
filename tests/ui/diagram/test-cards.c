/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The cards of the network view, in panes. */

#include "card-fixture.h"
#include "fixture.h"

#include "diagram/views/network/pin.h"
#include "protocol/protocol.h"
#include "scene/scene-private.h"
#include "trace/text/describe.h"

#include <string.h>

#define MS QUO_MILLISECOND

static void
assert_tidy_throughout (const char *name)
{
  g_autoptr (QuoRun) run = fixture_shipped (name);
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
  QuoTrace *trace = quo_run_trace (run);

  g_test_message ("%s", name);
  for (guint k = 0; k < 12; k++)
    {
      QuoView view = { .viewport.width = k < 6 ? 660 : 1300,
                       .viewport.height = 560,
                       .viewport.zoom = 1,
                       .content.lowest = QUO_LEVEL_CONTEXT,
                       .interaction.time
                       = quo_trace_time (trace, (quo_trace_length (trace) - 1) * (k % 6) / 5) };
      g_autoptr (QuoScene) scene = fixture_draw (diagram, &view);

      assert_tidy (scene, quo_trace_n_nodes (trace));
    }
}

static void
examples_have_tidy_cards (void)
{
  static const char *const names[] = { "best-effort-lost-write",
                                       "bully-partition",
                                       "causal-broadcast",
                                       "causal-store",
                                       "chain-replication",
                                       "chandy-lamport",
                                       "gossip-hash-tree",
                                       "incident-two-coasts",
                                       "lease-lock",
                                       "multi-paxos",
                                       "paxos-duel",
                                       "paxos-commit",
                                       "phi-accrual",
                                       "practice-degrade-storm",
                                       "quorum-regions",
                                       "raft-figure-8",
                                       "replicated-siblings",
                                       "saga",
                                       "swim-partition",
                                       "three-phase-commit-partition",
                                       "two-phase-commit",
                                       "vector-clocks-dots" };

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    assert_tidy_throughout (names[i]);
}

static void
every_protocol_has_tidy_cards (void)
{
  for (const QuoProtocol *const *each = quo_protocols (); *each != NULL; each++)
    {
      const QuoDeclaration *declaration = &(*each)->declaration;
      g_autofree char *starter = g_strconcat ("../starters/", declaration->id, NULL);

      if (!declaration->has_programs)
        assert_tidy_throughout (starter);
    }
}

static QuoRun *
run_crowd (const char *protocol, guint n_nodes, guint n_clients)
{
  g_autoptr (GString) json = g_string_new (NULL);

  g_string_printf (json,
                   "{'quorate': 1, 'protocol': '%s', 'until': '1s', 'nodes': {'count': %u,"
                   " 'prefix': 'database-server-'}, 'clients': [",
                   protocol, n_nodes);
  for (guint i = 0; i < n_clients; i++)
    g_string_append_printf (json, "%s{'id': 'application-client-%u'}", i > 0 ? "," : "", i);
  g_string_append (json, "], 'script': [");
  for (guint i = 0; i < n_clients; i++)
    g_string_append_printf (
      json,
      "%s{'at': '%ums', 'do': 'write', 'client': 'application-client-%u',"
      " 'key': 'a-rather-long-key-%u', 'value': 'and an even longer value of it'}",
      i > 0 ? "," : "", 600 + 20 * i, i, i);
  g_string_append (json, "]}");
  return fixture_run (g_strdelimit (json->str, "'", '"'));
}

static void
long_names_and_many_clients_fit (void)
{
  for (guint i = 0; i < 2 * 9; i++)
    {
      guint n = 1 + i / 2;
      gboolean is_ring = i % 2 == 1;
      g_autoptr (QuoRun) run = run_crowd (is_ring ? "raft" : "primary-backup", n, 13 - n);
      g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
      g_autoptr (QuoScene) scene
        = fixture_draw (diagram, &(QuoView){ .viewport.width = 1300,
                                             .viewport.height = 640,
                                             .viewport.zoom = 1,
                                             .interaction.time = QUO_SECOND });
      g_autofree char *text = quo_scene_to_text (scene);
      g_autofree char *latest = g_strdup_printf ("^group node .*a-rather-long-key-%u = ", 12 - n);

      /* A long name stands beside its disc. */
      assert_tidy (scene, is_ring ? 0 : n);
      g_assert_cmpuint (fixture_count (text, latest), ==, n);
    }
}

/* The arrows of a narrow pane run down its middle, where only the top of a triangle stands. */
static void
a_companion_keeps_an_aisle (void)
{
  for (guint n = 3; n <= 9; n++)
    {
      g_autoptr (QuoRun) run = run_crowd ("primary-backup", n, 1);
      g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
      g_autoptr (QuoScene) scene
        = fixture_draw (diagram, &(QuoView){ .viewport = { 340, 520, .zoom = 1 } });

      for (guint node = 0; node < n; node++)
        {
          QuoBox card = find_seat (scene, node);

          g_assert_cmpfloat (card.width, >, 100);
          g_assert_cmpint (card.x + card.width < 155 || card.x > 185, ==, n > 3 || node > 0);
        }
    }
}

static void
values_equal_the_replayed_state (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("course/stale-read");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
  g_autoptr (QuoReplay) replay = quo_run_new_replay (run);
  QuoTrace *trace = quo_run_trace (run);
  int store = quo_declaration_find_use (quo_trace_declaration (trace), QUO_USE_STORE);
  guint n_different = 0;

  for (QuoTime time = 900 * MS; time < quo_run_end (run); time += 50 * MS)
    {
      g_autoptr (QuoScene) scene = fixture_draw (diagram, &(QuoView){ .viewport.width = 1300,
                                                                      .viewport.height = 600,
                                                                      .viewport.zoom = 1,
                                                                      .interaction.time = time });
      gint64 values[2], key = 0;

      quo_replay_seek_time (replay, time);
      for (guint node = 0; node < 2; node++)
        {
          g_autoptr (GString) text = g_string_new (NULL);

          values[node] = quo_table_nth (quo_replay_table (replay, node, (guint) store), 0, &key)[0];
          quo_describe_name (trace, values[node], text);
          g_assert_true (card_has_text (scene, node, text->str));
        }
      n_different += values[0] != values[1];
    }
  g_assert_cmpuint (n_different, >, 5);
}

static void
a_coordinator_has_no_value (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("two-phase-commit-lost-update-prevented");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
  g_autofree char *text = fixture_draw_text (diagram, &(QuoView){ .viewport.width = 1300,
                                                                  .viewport.height = 600,
                                                                  .viewport.zoom = 1 });

  g_assert_cmpuint (fixture_count (text, "^group node "), ==,
                    quo_trace_n_nodes (quo_run_trace (run)));
  g_assert_cmpuint (fixture_count (text, "^group node .* = "), >, 0);
  g_assert_cmpuint (fixture_count (text, "^group node .*\"C:.* = "), ==, 0);
}

/* Of its sixteen keys, the narration is about the one on which the nodes differ. */
static void
the_key_that_differs_is_shown (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("gossip-hash-tree");
  g_autoptr (QuoScene) scene = fixture_picture ("network", run);

  g_assert_true (card_has_text (scene, 0, "k07"));
  g_assert_true (card_has_text (scene, 1, "k07"));
}

static void
a_selected_message_shows_its_merge (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("course/last-writer-wins");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
  QuoTrace *trace = quo_run_trace (run);
  QuoView view = { .viewport.width = 1300,
                   .viewport.height = 700,
                   .viewport.zoom = 1,
                   .interaction.time = 4200 * MS };
  guint32 delivery = quo_trace_find (trace, 4000 * MS);

  while (quo_trace_kind (trace, delivery) != QUO_EVENT_DELIVER)
    delivery++;
  for (guint is_selected = 0; is_selected < 2; is_selected++)
    {
      g_autofree char *text = fixture_draw_text (diagram, &view);

      g_assert_cmpuint (fixture_count (text, "^ *text .*\"Merge: "), ==, is_selected);
      view.interaction.selected = quo_thing_id (QUO_THING_EVENT, quo_trace_cause (trace, delivery));
    }
}

/* Bob's stale answer arrives at 1420 ms. */
static void
a_read_is_stale_only_once_it_has_returned (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("course/stale-read");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);

  for (QuoTime time = 1299 * MS; time < 1500 * MS; time += 20 * MS)
    {
      g_autofree char *text = fixture_draw_text (diagram, &(QuoView){ .viewport.width = 1300,
                                                                      .viewport.height = 600,
                                                                      .viewport.zoom = 1,
                                                                      .interaction.time = time });

      g_assert_cmpuint (fixture_count (text, "^ *text bad .*\"stale\""), ==, time >= 1420 * MS);
    }
}

static QuoScene *
draw_anew (QuoScenario *scenario, const QuoView *view)
{
  g_autoptr (QuoRun) run = quo_run_new (scenario, quo_scenario_until (scenario), NULL, NULL, NULL);
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);

  return fixture_draw (diagram, view);
}

static void
assert_same_centers (QuoScene *one, QuoScene *other, guint n, double epsilon)
{
  for (guint i = 0; i < n; i++)
    {
      QuoBox a = find_seat (one, i), b = find_seat (other, i);

      g_assert_cmpfloat (a.width, >, 0);
      g_assert_cmpfloat_with_epsilon (a.x + a.width / 2, b.x + b.width / 2, epsilon);
      g_assert_cmpfloat_with_epsilon (a.y + a.height / 2, b.y + b.height / 2, epsilon);
    }
}

static void
dragged_cards_stay_after_reopening (void)
{
  const char *const names[] = { "raft-election", "two-phase-commit", "course/stale-read" };

  for (guint i = 0; i < 8 * G_N_ELEMENTS (names); i++)
    {
      g_autoptr (QuoRun) run = fixture_shipped (names[i / 8]);
      g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
      QuoView view
        = { .viewport.width = i % 2 == 0 ? 1300 : 640, .viewport.height = 600, .viewport.zoom = 1 };
      guint n = quo_scenario_n_nodes (quo_run_scenario (run));
      double x = view.viewport.width * g_test_rand_double (),
             y = view.viewport.height * g_test_rand_double ();

      g_assert_true (quo_diagram_drag (diagram, &view, quo_thing_id (QUO_THING_PARTICIPANT, i % n),
                                       x, y, &x, &y));

      g_autoptr (QuoScene) dragged = fixture_draw (diagram, &view);
      g_autoptr (QuoScenario) saved
        = quo_network_store_drag (diagram, quo_run_scenario (run), i % n);
      g_autoptr (QuoScene) reopened = draw_anew (saved, &view);

      assert_same_centers (dragged, reopened, n, 20);
    }
}

static void
an_exercise_keeps_its_parts_and_places (void)
{
  const char *const names[]
    = { "course/lose-a-write",    "course/leave-one-behind", "task-stop-the-cluster",
        "task-read-an-old-value", "task-block-a-commit",     "task-keep-replicas-apart",
        "task-lose-a-write" };
  const QuoView view = { .viewport.width = 1366,
                         .viewport.height = 550,
                         .viewport.zoom = 1,
                         .content.is_presented = TRUE,
                         .content.has_buttons = TRUE };

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    {
      g_autoptr (QuoRun) run = fixture_shipped (names[i]);
      g_autoptr (QuoScenario) solved = quo_scenario_with_solution (quo_run_scenario (run), NULL);
      g_autoptr (QuoScene) before = draw_anew (quo_run_scenario (run), &view);
      g_autoptr (QuoScene) after = draw_anew (solved, &view);
      g_autofree char *text = quo_scene_to_text (after);

      g_test_message ("%s", names[i]);
      /* A card may grow or shrink with its contents. */
      assert_same_centers (before, after, quo_scenario_n_nodes (solved), 30);
      if (i == 0)
        g_assert_cmpuint (fixture_count (text, "^ *text .*\"log\""), ==, 1);
    }
}

static void
cards_claim_no_loss_and_no_empty_log (void)
{
  static const struct
  {
    const char *name, *absent, *present;
    int ms;
  } cases[] = { { "raft-membership-bug", "lost in the crash", "crashed", 300 },
                { "incident-snapshot-again", "\"empty\"", "\"snapshot\"", 700 } };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (QuoRun) run = fixture_shipped (cases[i].name);
      g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
      g_autofree char *text
        = fixture_draw_text (diagram, &(QuoView){ .viewport.width = 1300,
                                                  .viewport.height = 700,
                                                  .viewport.zoom = 1,
                                                  .interaction.time = cases[i].ms * MS });

      g_assert_nonnull (strstr (text, cases[i].present));
      g_assert_null (strstr (text, cases[i].absent));
    }
}

/* A partition between the regions is then one line. */
static void
regions_stay_apart_in_a_narrow_pane (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("causal-store-conflict");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);

  for (guint width = 400; width <= 640; width += 40)
    {
      QuoView view = { .viewport.width = width,
                       .viewport.height = 360,
                       .viewport.zoom = 1,
                       .interaction.time = 531 * MS };
      g_autofree char *text = fixture_draw_text (diagram, &view);

      g_assert_cmpuint (fixture_count (text, "^(poly)?line link-cut .*partitioned at"), ==, 1);
    }
}

static void
a_one_way_cut_points_the_way_that_is_cut (void)
{
  for (guint i = 0; i < 4; i++)
    {
      g_autofree char *json = g_strdup_printf (
        "{'quorate': 1, 'protocol': 'gossip', 'until': '1s', 'nodes': {'count': %u, 'prefix': 'n'},"
        " 'script': [{'at': '5ms', 'do': 'cut', 'from': 'n%u', 'to': 'n%u', 'one-way': true}]}",
        i < 2 ? 3 : 10, 1 + i % 2, 2 - i % 2);
      g_autoptr (QuoRun) run = fixture_run (g_strdelimit (json, "'", '"'));
      g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
      QuoView view = { .viewport.width = 900,
                       .viewport.height = 700,
                       .viewport.zoom = 1,
                       .interaction.time = 10 * MS };
      g_autofree char *text = fixture_draw_text (diagram, &view);

      /* A link runs from the first of its nodes to the second. */
      g_assert_cmpuint (fixture_count (text, "link-cut .*head=open"), ==, i % 2 == 0);
      g_assert_cmpuint (fixture_count (text, "link-cut .*tail=open"), ==, i % 2 == 1);
    }
}

/* The pane is too narrow for four cards of the largest size. */
static void
a_chain_stays_in_a_row (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("chain-replication");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
  g_autoptr (QuoScene) scene
    = fixture_draw (diagram, &(QuoView){ .viewport.width = 650,
                                         .viewport.height = 551,
                                         .viewport.zoom = 1,
                                         .content.lowest = QUO_LEVEL_CONTEXT });

  for (guint node = 1; node < 4; node++)
    {
      QuoBox before = find_seat (scene, node - 1), card = find_seat (scene, node);

      g_assert_cmpfloat (card.x, >, before.x + before.width);
      g_assert_cmpfloat_with_epsilon (card.y, before.y, 1);
    }
}

/* No polyline, such as a partition or a curved arrow, passes through the text. */
static void
assert_off_lines (QuoScene *scene, const char *text)
{
  QuoBox box = fixture_find_text (scene, text);
  guint n_lines = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      const QuoItem *item = &g_array_index (scene->items, QuoItem, i);

      if (quo_scene_get_primitive (scene, i) != QUO_PRIMITIVE_POLYLINE)
        continue;
      n_lines++;
      for (const QuoPoint *at = quo_scene_points (scene, item) + 1;
           at < quo_scene_points (scene, item) + item->n_points; at++)
        for (guint step = 0; step < 20; step++)
          if (quo_boxes_overlap (&box, &(QuoBox){ at->x + (at[-1].x - at->x) * (float) step / 20,
                                                  at->y + (at[-1].y - at->y) * (float) step / 20,
                                                  0.1F, 0.1F }))
            g_error ("line %u crosses “%s”", i, text);
    }
  g_assert_cmpuint (n_lines, >, 1);
}

/* Three copies of COMMIT leave C together with the response to Alice, on its left. */
static void
a_label_stays_with_its_own_arrow (void)
{
  g_autoptr (QuoScenario) scenario = scenario_shipped ("two-phase-commit");
  g_autoptr (QuoRun) run = scenario_run (scenario);
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
  g_autoptr (QuoScene) scene
    = fixture_draw (diagram, &(QuoView){ .viewport.width = 655,
                                         .viewport.height = 551,
                                         .viewport.zoom = 1,
                                         .interaction.time = 90275000,
                                         .content.lowest = QUO_LEVEL_CONTEXT });
  QuoBox name = fixture_find_text (scene, "C");
  guint n = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
        && g_str_equal (quo_scene_get_text (scene, i), "COMMIT"))
      {
        g_assert_cmpfloat (quo_scene_get_bounds (scene, i).x, >, name.x - 40);
        n++;
      }
  g_assert_cmpuint (n, >, 1);
}

/* Alice's request is lost in the narrow gap between A and the line of the partition. */
static void
labels_keep_off_the_partition_and_the_arrows (void)
{
  static const char *const labels[] = { "read x, lost", "waiting", "partition" };
  g_autofree char *json = g_strdelimit (
    g_strdup ("{'quorate': 1, 'seed': 10, 'until': '5s', 'protocol': 'raft',"
              " 'options': {'reads': 'read-index'}, 'nodes': ['A', 'B', 'C', 'D', 'E', 'F', 'G'],"
              " 'network': {'latency': '1ms'}, 'disk': {'sync': '1ms'}, 'clients': ["
              "{'id': 'alice', 'at': 'A',"
              " 'workload': {'rate': '5/s', 'regular': true, 'reads': 1, 'start': '500ms'}},"
              "{'id': 'bob', 'at': 'C', 'timeout': '200ms',"
              " 'workload': {'rate': '4/s', 'regular': true, 'reads': 0, 'start': '400ms'}},"
              "{'id': 'carol', 'at': 'G', 'workload': {'rate': '5/s', 'reads': 0.5}}],"
              " 'script': [{'at': '1.59472422s', 'do': 'partition',"
              " 'groups': [['A'], ['B', 'C', 'D', 'E', 'F', 'G']]}]}"),
    "'", '"');
  g_autoptr (QuoRun) run = fixture_run (json);
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
  g_autoptr (QuoScene) scene
    = fixture_draw (diagram, &(QuoView){ .viewport.width = 650,
                                         .viewport.height = 551,
                                         .viewport.zoom = 1,
                                         .interaction.time = 2793764988,
                                         .content.is_picture = TRUE,
                                         .content.lowest = QUO_LEVEL_CONTEXT });

  for (guint i = 0; i < G_N_ELEMENTS (labels); i++)
    assert_off_lines (scene, labels[i]);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
#define ADD(name, func) g_test_add_func ("/ui/diagram/cards/" name, func)
  ADD ("examples-have-tidy-cards", examples_have_tidy_cards);
  ADD ("every-protocol-has-tidy-cards", every_protocol_has_tidy_cards);
  ADD ("a-companion-keeps-an-aisle", a_companion_keeps_an_aisle);
  ADD ("long-names-and-many-clients-fit", long_names_and_many_clients_fit);
  ADD ("values-equal-the-replayed-state", values_equal_the_replayed_state);
  ADD ("a-coordinator-has-no-value", a_coordinator_has_no_value);
  ADD ("the-key-that-differs-is-shown", the_key_that_differs_is_shown);
  ADD ("a-selected-message-shows-its-merge", a_selected_message_shows_its_merge);
  ADD ("a-read-is-stale-only-once-it-has-returned", a_read_is_stale_only_once_it_has_returned);
  ADD ("dragged-cards-stay-after-reopening", dragged_cards_stay_after_reopening);
  ADD ("an-exercise-keeps-its-parts-and-places", an_exercise_keeps_its_parts_and_places);
  ADD ("regions-stay-apart-in-a-narrow-pane", regions_stay_apart_in_a_narrow_pane);
  ADD ("a-one-way-cut-points-the-way-that-is-cut", a_one_way_cut_points_the_way_that_is_cut);
  ADD ("a-chain-stays-in-a-row", a_chain_stays_in_a_row);
  ADD ("labels-keep-off-the-partition-and-the-arrows",
       labels_keep_off_the_partition_and_the_arrows);
  ADD ("a-label-stays-with-its-own-arrow", a_label_stays_with_its_own_arrow);
  ADD ("cards-claim-no-loss-and-no-empty-log", cards_claim_no_loss_and_no_empty_log);
  return g_test_run ();
}
