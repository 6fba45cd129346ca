/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "common/registry.h"
#include "common/replay.h"
#include "diagram/shared/updates/census.h"

#include "apart.h"
#include "diagram/shared/style/palette.h"
#include "fixture.h"
#include "run/index.h"

#include <string.h>

static QuoView
view_at (QuoTime time,
         double  width,
         double  height)
{
  return (QuoView){
    .viewport.width = width, .viewport.height = height, .viewport.zoom = 1, .interaction.time = time
  };
}

static gboolean
box_contains (const QuoBox *outer,
              const QuoBox *inner)
{
  return inner->x >= outer->x && inner->y >= outer->y &&
         inner->x + inner->width <= outer->x + outer->width &&
         inner->y + inner->height <= outer->y + outer->height;
}

/* The role whose box holds the chip of @node, or G_MAXUINT. */
static guint
shown_in (QuoScene *scene,
          guint     node,
          guint     n_roles)
{
  QuoBox chip, box;

  g_assert_true (quo_scene_get_id_bounds (scene,
                                          quo_thing_id (QUO_THING_PARTICIPANT, node),
                                          &chip));
  for (guint role = 0; role < n_roles; role++)
    {
      if (quo_scene_get_id_bounds (scene, quo_thing_id (QUO_THING_ROLE, role), &box) &&
          box_contains (&box, &chip))
        return role;
    }
  return G_MAXUINT;
}

static void
every_live_node_is_inside_its_state (void)
{
  g_autoptr(QuoRun) run = fixture_raft ();
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("states", run);
  QuoTrace *trace = quo_run_trace (run);
  QuoPalette palette;
  guint n_down = 0;

  quo_field_uses_init (&palette, quo_trace_declaration (trace));
  for (QuoTime time = 0; time < 4 * QUO_SECOND; time += 170 * QUO_MILLISECOND)
    {
      QuoView view = view_at (time, 800, 600);
      g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);
      QuoReplay *replay = replay_of (run);
      quo_replay_seek_time (replay, time);
      for (guint node = 0; node < quo_trace_n_nodes (trace); node++)
        {
          guint role = shown_in (scene, node, (guint) palette.n_roles);
          if (quo_replay_life (replay, node) == QUO_LIFE_DOWN)
            {
              g_assert_cmpuint (role, ==, G_MAXUINT);
              n_down++;
              continue;
            }
          g_assert_cmpint (role, ==,
                           quo_replay_scalar (replay, node, (guint) palette.role));
        }
    }
  g_assert_cmpuint (n_down, >, 0);
}

static void
a_crashed_node_is_in_no_state (void)
{
  g_autoptr(QuoRun) run = fixture_raft ();
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("states", run);
  QuoView before = view_at (2300 * QUO_MILLISECOND, 500, 640);
  QuoView during = view_at (2600 * QUO_MILLISECOND, 500, 640);
  QuoView after = view_at (3500 * QUO_MILLISECOND, 500, 640);
  g_autoptr(QuoScene) up = fixture_draw (diagram, &before);
  g_autoptr(QuoScene) down = fixture_draw (diagram, &during);
  g_autoptr(QuoScene) back = fixture_draw (diagram, &after);

  g_assert_cmpuint (shown_in (up, 3, 4), <, 4);
  g_assert_cmpuint (shown_in (down, 3, 4), ==, G_MAXUINT);
  g_assert_cmpuint (shown_in (back, 3, 4), <, 4);
  const char *label = quo_scene_get_id_label (down, quo_thing_id (QUO_THING_PARTICIPANT, 3));
  g_assert_nonnull (strstr (label, "crashed"));
}

/* Moves as anybody would count them, from the state after each event. */
static void
census_counts_what_the_replay_shows (void)
{
  g_autoptr(QuoRun) run = fixture_raft ();
  QuoTrace *trace = quo_run_trace (run);
  QuoReplay *replay = replay_of (run);
  QuoPalette palette;
  quo_field_uses_init (&palette, quo_trace_declaration (trace));
  QuoCensusSpec spec = { .field = palette.role, .n_classes = (guint) palette.n_roles,
                         .epoch = -1 };
  g_autoptr(QuoCensus) census = quo_census_new (trace, &spec);
  guint n = spec.n_classes, population[QUO_CENSUS_CLASSES_MAX];
  guint last[QUO_CENSUS_CLASSES_MAX] = { 0 }, n_seen = 0;

  for (guint32 i = 0; i <= quo_trace_length (trace); i++)
    {
      guint counted[QUO_CENSUS_CLASSES_MAX] = { 0 };
      quo_replay_seek (replay, i);
      for (guint node = 0; node < quo_trace_n_nodes (trace); node++)
        counted[quo_replay_life (replay, node) == QUO_LIFE_DOWN
                  ? n : quo_replay_scalar (replay, node, (guint) palette.role)]++;
      quo_census_population (census, quo_census_n_moves (census, i), population);
      for (guint c = 0; c <= n; c++)
        g_assert_cmpuint (population[c], ==, counted[c]);
      n_seen += i > 0 && memcmp (last, counted, sizeof last) != 0;
      memcpy (last, counted, sizeof last);
    }
  g_assert_cmpuint (n_seen, >, 5);
  g_assert_cmpuint (quo_census_n_moves (census, G_MAXUINT32), >=, n_seen);
}

static void
an_earlier_look_is_not_changed_by_a_later_one (void)
{
  g_autoptr(QuoRun) run = fixture_raft ();
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("states", run);
  QuoView early = view_at (QUO_SECOND, 640, 500), late = view_at (3 * QUO_SECOND, 640, 500);
  g_autofree char *first = fixture_draw_text (diagram, &early);
  g_autofree char *between = fixture_draw_text (diagram, &late);
  g_autofree char *second = fixture_draw_text (diagram, &early);

  g_assert_cmpstr (first, ==, second);
  g_assert_cmpstr (first, !=, between);
}

static void
taken_transitions_are_counted (void)
{
  g_autoptr(QuoRun) run = fixture_raft ();
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("states", run);
  QuoTrace *trace = quo_run_trace (run);
  QuoReplay *replay = replay_of (run);
  QuoPalette palette;
  guint n_elected = 0;

  quo_field_uses_init (&palette, quo_trace_declaration (trace));
  for (guint node = 0; node < 5; node++)
    {
      gint64 was = 0;
      for (guint32 i = 0; i <= quo_trace_length (trace); i++)
        {
          quo_replay_seek (replay, i);
          gint64 role = quo_replay_scalar (replay, node, (guint) palette.role);
          n_elected += role == 3 && was != 3;
          was = role;
        }
    }
  g_assert_cmpuint (n_elected, >, 1);

  QuoView view = view_at (0, 900, 600);
  quo_view_set_medium (&view, QUO_MEDIUM_WHOLE_PICTURE);
  g_autofree char *text = fixture_draw_text (diagram, &view);
  g_autofree char *pattern = g_strdup_printf ("candidate → leader.*taken %u times", n_elected);
  g_assert_cmpuint (fixture_count (text, pattern), >=, 1);
}

static void
labels_never_overlap (void)
{
  g_autoptr(QuoRun) run = fixture_raft ();
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("states", run);
  static const double sizes[][2] = { { 1200, 700 }, { 640, 480 }, { 460, 640 },
                                     { 300, 700 }, { 900, 260 }, { 120, 90 } };

  for (guint i = 0; i < G_N_ELEMENTS (sizes); i++)
    {
      QuoView view = view_at (2600 * QUO_MILLISECOND, sizes[i][0], sizes[i][1]);
      g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);
      fixture_assert_texts_apart (scene, i < 3 ? &view : NULL);
    }
}

static void
many_nodes_are_counted (void)
{
  g_autoptr(QuoRun) run = fixture_idle (3000);
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("states", run);
  QuoView view = view_at (4 * QUO_MILLISECOND, 800, 600);
  g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);
  g_autofree char *text = quo_scene_to_text (scene);

  g_assert_cmpuint (quo_scene_get_n_items (scene), <, 200);
  /* In its state, and at the top of the strip. */
  g_assert_cmpuint (fixture_count (text, "\"3000\""), ==, 2);
  g_assert_cmpuint (fixture_count (text, "^polygon .*susceptible"), ==, 1);
}

/* Raft with one transition missing from its declaration. */
static QuoProtocol *
hide_the_election (void)
{
  static QuoTransitionSpec transitions[32];
  static QuoProtocol protocol;
  const QuoProtocol *raft = quo_protocol_find ("raft");
  guint n = 0;

  protocol = *raft;
  for (guint i = 0; raft->declaration.transitions[i].id != NULL; i++)
    if (raft->declaration.transitions[i].from != 2 || raft->declaration.transitions[i].to != 3)
      transitions[n++] = raft->declaration.transitions[i];
  protocol.declaration.id = "secret-raft";
  protocol.declaration.transitions = transitions;
  return &protocol;
}

static void
what_is_not_declared_is_a_warning (void)
{
  protocol_add (hide_the_election ());
  g_autoptr(QuoRun) run = fixture_run (
    "{ \"quorate\": 1, \"until\": \"1s\", \"protocol\": \"secret-raft\","
    "  \"nodes\": { \"count\": 3, \"prefix\": \"n\" } }");
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("states", run);
  QuoView view = view_at (QUO_SECOND, 800, 600), before = view_at (0, 800, 600);
  g_autofree char *text = fixture_draw_text (diagram, &view);
  g_autofree char *early = fixture_draw_text (diagram, &before);

  g_assert_cmpuint (fixture_count (text, "^(curve|polyline) warn.*candidate → leader: not declared"),
                    ==, 1);
  g_assert_cmpuint (fixture_count (early, "warn"), ==, 0);
}

static void
only_reachable_states_are_drawn (void)
{
  for (guint has_pre_vote = 0; has_pre_vote < 2; has_pre_vote++)
    {
      g_autofree char *json = g_strdup_printf (
        "{'quorate': 1, 'protocol': 'raft', 'until': '1ms', 'options': {'pre-vote': %s},"
        " 'nodes': {'count': 3, 'prefix': 'n'}}", has_pre_vote ? "true" : "false");
      g_autoptr(QuoRun) run = fixture_run (json);
      g_autoptr(QuoScene) scene = fixture_picture ("states", run);
      g_autofree char *text = quo_scene_to_text (scene);

      g_assert_cmpuint (fixture_count (text, "^ *text .*\"pre-candidate\""), ==, has_pre_vote);
      g_assert_cmpuint (fixture_count (text, "candidate → candidate: timeout, new"), ==,
                        !has_pre_vote);
      g_assert_cmpuint (fixture_count (text, "^ *text .*\"leader\""), ==, 1);
    }
}

/* S2 leads term 1 and crashes at 1 s. S1 wins term 2 at 1.216 s, and S2 restarts at 2 s. */
static void
strip_shows_terms_votes_and_the_gap (void)
{
  g_autoptr(QuoRun) run = fixture_shipped ("raft-leader-crash");
  g_autoptr(QuoScene) scene = fixture_picture ("states", run);
  g_autofree char *text = quo_scene_to_text (scene);
  QuoBox first = fixture_find_text (scene, "leader, term 1");
  QuoBox second = fixture_find_text (scene, "leader, term 2");

  g_assert_cmpfloat (first.x, <, second.x);
  g_assert_cmpfloat (first.y, >, second.y);
  g_assert_cmpfloat (fixture_find_text (scene, "S2 crashes").x, <,
                     fixture_find_text (scene, "S2 restarts").x);
  fixture_find_text (scene, "no leader for 21? ms");
  fixture_find_text (scene, "time magnified *");
  g_assert_cmpuint (fixture_count (text, "^ellipse .*votes for S2 in term 1"), ==, 4);
  g_assert_cmpuint (fixture_count (text, "^ellipse .*votes for S1 in term 2"), ==, 3);
}

static void
hidden_future_is_not_in_the_strip (void)
{
  g_autoptr(QuoRun) run = fixture_shipped ("raft-leader-crash");
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("states", run);
  QuoView view = view_at (900 * QUO_MILLISECOND, 1000, 700);

  for (view.content.hides_future = FALSE; view.content.hides_future <= TRUE;
       view.content.hides_future++)
    {
      g_autofree char *text = fixture_draw_text (diagram, &view);

      g_assert_cmpuint (fixture_count (text, "leader, term 1"), >, 0);
      g_assert_cmpint (fixture_count (text, "term 2|crashes|no leader") == 0, ==,
                       view.content.hides_future);
    }
}

static void
a_reset_is_named_once (void)
{
  g_autoptr(QuoRun) run = fixture_shipped ("three-phase-commit-partition");
  g_autoptr(QuoScene) scene = fixture_picture ("states", run);
  g_autofree char *text = quo_scene_to_text (scene);

  fixture_find_text (scene, "any state → initial: next transaction");
  /* Once for the coordinator, and once for the participants. */
  g_assert_cmpuint (fixture_count (text, "next transaction"), ==, 2);
  fixture_find_text (scene, "partition");
  fixture_find_text (scene, "network heals");
}

static void
legend_names_only_ballots_that_occur (void)
{
  g_autoptr(QuoRun) run = fixture_shipped ("multi-paxos-gap");
  g_autoptr(QuoScene) scene = fixture_picture ("states", run);
  g_autofree char *text = quo_scene_to_text (scene);

  fixture_find_text (scene, "ballot 1");
  g_assert_cmpuint (fixture_count (text, "ballot 2"), ==, 0);
}

static void
each_kind_of_node_has_its_own_machine (void)
{
  g_autoptr(QuoRun) run = fixture_shipped ("two-phase-commit");
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("states", run);
  QuoView view = view_at (QUO_SECOND, 1300, 600);
  g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);
  g_autofree char *text = quo_scene_to_text (scene);
  double border = fixture_find_text (scene, "participant").x - 20;
  QuoBox chip;

  g_assert_cmpfloat (fixture_find_text (scene, "coordinator").x, <, border);
  g_assert_cmpfloat (fixture_find_text (scene, "wait").x, <, border);
  g_assert_cmpfloat (fixture_find_text (scene, "prepared").x, >, border);
  g_assert_cmpuint (fixture_count (text, "^group state .*\"committed: "), ==, 2);
  g_assert_cmpuint (fixture_count (text, "^(curve|polyline) text .*wait → committed.*taken 1 time"),
                    ==, 1);
  g_assert_cmpuint (fixture_count (text, "^(curve|polyline) text .*prepared → committed.*taken 3"),
                    ==, 1);
  g_assert_cmpuint (fixture_count (text, "prepared → working|committed → working"), ==, 0);
  for (guint node = 0; node < 4; node++)
    {
      g_assert_true (quo_scene_get_id_bounds (scene, quo_thing_id (QUO_THING_PARTICIPANT, node),
                                              &chip));
      g_assert_cmpint (chip.x < border, ==, node == 0);
    }
}

/* Figure 4 in Ongaro and Ousterhout 2014 has three states and five transitions. */
static void
the_machine_alone_does_not_depend_on_the_run (void)
{
  static const char * const names[] = { "raft-leader-crash", "raft-election" };
  g_autofree char *first = NULL;

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    {
      g_autoptr(QuoRun) run = fixture_shipped (names[i]);
      g_autoptr(QuoDiagram) diagram = fixture_diagram ("states", run);
      QuoView view = { .viewport.width = 965,
                       .viewport.height = 300,
                       .content.is_picture = TRUE,
                       .content.is_whole = TRUE,
                       .content.hidden = QUO_FIGURE_COUNTS | QUO_FIGURE_CARDS };
      g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);
      g_autofree char *text = quo_scene_to_text (scene);
      g_autoptr(GString) words = g_string_new (NULL);

      g_assert_cmpuint (fixture_count (text, "^(curve|polyline) text .* → "), ==, 5);
      for (guint k = 0; k < quo_scene_get_n_items (scene); k++)
        if (quo_scene_get_primitive (scene, k) == QUO_PRIMITIVE_TEXT)
          g_string_append_printf (words, "%s|", quo_scene_get_text (scene, k));
      g_assert_cmpuint (fixture_count (words->str, "×|S1|crash|taken"), ==, 0);
      if (first == NULL)
        first = g_strdup (words->str);
      g_assert_cmpstr (words->str, ==, first);
    }
}

static void
restart_points_at_the_follower (void)
{
  g_autoptr(QuoRun) run = fixture_shipped ("raft-leader-crash");
  g_autoptr(QuoScene) scene = fixture_picture ("states", run);
  QuoPoint tail, head = { 0 };
  QuoBox follower;

  g_assert_true (quo_scene_get_id_bounds (scene, quo_thing_id (QUO_THING_ROLE, 0), &follower));
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_POLYLINE &&
        g_strcmp0 (quo_scene_get_label (scene, i), "restart ×1") == 0)
      g_assert_true (quo_scene_get_ends (scene, i, &tail, &head));
  g_assert_cmpfloat_with_epsilon (head.y, follower.y + follower.height, 3);
  g_assert_cmpfloat (head.x, >, follower.x);
  g_assert_cmpfloat (head.x, <, follower.x + follower.width);
}

static void
a_large_cluster_fits_a_slide (void)
{
  g_autoptr(QuoRun) run = fixture_shipped ("raft-101");
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("states", run);
  QuoView view = { .viewport.width = 965,
                   .viewport.height = 470,
                   .content.is_picture = TRUE,
                   .content.is_whole = TRUE };
  g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);
  const char * const *omissions = quo_scene_get_omissions (scene);

  g_assert_true (omissions == NULL || omissions[0] == NULL);
  g_assert_cmpfloat (fixture_find_text (scene, "50 crashed").x, <,
                     fixture_find_text (scene, "51 crashed").x);
  fixture_find_text (scene, "majority: 51 nodes");
  fixture_find_text (scene, "S1, term 1");
  fixture_assert_texts_apart (scene, &view);
}

static void
a_crash_belongs_to_its_machine (void)
{
  g_autoptr(QuoRun) run = fixture_shipped ("two-phase-commit-coordinator-crash");
  g_autoptr(QuoScene) scene = fixture_picture ("states", run);
  QuoBox participant = fixture_find_text (scene, "participant");
  guint n = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_POLYLINE &&
        (g_strcmp0 (quo_scene_get_label (scene, i), "crash ×1") == 0 ||
         g_strcmp0 (quo_scene_get_label (scene, i), "restart ×1") == 0))
      {
        QuoBox arc = quo_scene_get_bounds (scene, i);

        g_assert_cmpfloat (arc.x + arc.width, <, participant.x);
        n++;
      }
  g_assert_cmpuint (n, ==, 2);

  g_autoptr(QuoRun) both = fixture_run (
    "{\"quorate\": 1, \"until\": \"1s\", \"protocol\": \"two-phase-commit\","
    " \"nodes\": [\"C\", \"P1\", \"P2\"], \"script\": ["
    " {\"at\": \"10ms\", \"do\": \"crash\", \"node\": \"C\"},"
    " {\"at\": \"20ms\", \"do\": \"crash\", \"node\": \"P1\", \"lasts\": \"50ms\"},"
    " {\"at\": \"30ms\", \"do\": \"crash\", \"node\": \"P2\"}]}");
  g_autoptr(QuoScene) listed = fixture_picture ("states", both);

  fixture_find_text (listed, "crash: coordinator ×1, participant ×2");
  fixture_find_text (listed, "restart: participant ×1");
}

int
main (int   argc,
      char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/ui/diagram/states/every-live-node-is-inside-its-state",
                   every_live_node_is_inside_its_state);
  g_test_add_func ("/ui/diagram/states/a-crashed-node-is-in-no-state",
                   a_crashed_node_is_in_no_state);
  g_test_add_func ("/ui/diagram/states/census-counts-what-the-replay-shows",
                   census_counts_what_the_replay_shows);
  g_test_add_func ("/ui/diagram/states/an-earlier-look-is-not-changed-by-a-later-one",
                   an_earlier_look_is_not_changed_by_a_later_one);
  g_test_add_func ("/ui/diagram/states/taken-transitions-are-counted",
                   taken_transitions_are_counted);
  g_test_add_func ("/ui/diagram/states/labels-never-overlap", labels_never_overlap);
  g_test_add_func ("/ui/diagram/states/many-nodes-are-counted", many_nodes_are_counted);
  g_test_add_func ("/ui/diagram/states/what-is-not-declared-is-a-warning",
                   what_is_not_declared_is_a_warning);
  g_test_add_func ("/ui/diagram/states/only-reachable-states-are-drawn",
                   only_reachable_states_are_drawn);
  g_test_add_func ("/ui/diagram/states/strip-shows-terms-votes-and-the-gap",
                   strip_shows_terms_votes_and_the_gap);
  g_test_add_func ("/ui/diagram/states/hidden-future-is-not-in-the-strip",
                   hidden_future_is_not_in_the_strip);
  g_test_add_func ("/ui/diagram/states/a-reset-is-named-once", a_reset_is_named_once);
  g_test_add_func ("/ui/diagram/states/legend-names-only-ballots-that-occur",
                   legend_names_only_ballots_that_occur);
  g_test_add_func ("/ui/diagram/states/each-kind-of-node-has-its-own-machine",
                   each_kind_of_node_has_its_own_machine);
  g_test_add_func ("/ui/diagram/states/the-machine-alone-does-not-depend-on-the-run",
                   the_machine_alone_does_not_depend_on_the_run);
  g_test_add_func ("/ui/diagram/states/restart-points-at-the-follower",
                   restart_points_at_the_follower);
  g_test_add_func ("/ui/diagram/states/a-large-cluster-fits-a-slide",
                   a_large_cluster_fits_a_slide);
  g_test_add_func ("/ui/diagram/states/a-crash-belongs-to-its-machine",
                   a_crash_belongs_to_its_machine);
  return g_test_run ();
}
