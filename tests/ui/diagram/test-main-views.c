/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* States, Space-time and Figure as the main diagram of a window of 1366 × 768. */

#include "apart.h"
#include "diagram/views/states/trivial.h"
#include "fixture.h"

#define MS QUO_MILLISECOND

static const QuoView beside_companion = { .viewport.width = 720,
                                          .viewport.height = 520,
                                          .viewport.zoom = 1,
                                          .content.has_buttons = TRUE };
static const QuoView alone = { .viewport.width = 1056,
                               .viewport.height = 520,
                               .viewport.zoom = 1,
                               .content.has_buttons = TRUE };

static QuoRun *
run_cluster (const char *protocol, guint n_nodes, const char *script)
{
  g_autofree char *json = g_strdup_printf (
    "{'quorate': 1, 'protocol': '%s', 'seed': 22, 'until': '1s', 'network': {'latency': '20ms'},"
    " 'nodes': {'count': %u, 'prefix': 'S'}, 'script': [%s]}",
    protocol, n_nodes, script);

  return fixture_run (g_strdelimit (json, "'", '"'));
}

static QuoRun *
run_starter (const char *name)
{
  g_autofree char *path
    = g_strdup_printf ("%s/start/%s.quorate.json", g_getenv ("QUORATE_DATA_DIR"), name);
  g_autofree char *json = NULL;

  g_assert_true (g_file_get_contents (path, &json, NULL, NULL));
  return fixture_run (json);
}

static QuoScene *
draw_at (QuoDiagram *diagram, QuoView view, QuoTime time)
{
  view.interaction.time = time;
  return fixture_draw (diagram, &view);
}

static QuoBox
find_node (QuoScene *scene, guint node)
{
  QuoBox box = { 0 };

  g_assert_true (quo_scene_get_id_bounds (scene, quo_thing_id (QUO_THING_PARTICIPANT, node), &box));
  return box;
}

static guint32
find_first_timeout (QuoTrace *trace)
{
  guint32 event = 0;

  while (quo_trace_kind (trace, event) != QUO_EVENT_TIMEOUT)
    event++;
  return event;
}

static void
a_countdown_ends_at_the_timeout (gconstpointer script)
{
  g_autoptr (QuoRun) run = run_cluster ("raft", 5, script);
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("states", run);
  QuoTrace *trace = quo_run_trace (run);
  guint32 timeout = find_first_timeout (trace);

  for (int ms = 3; ms < 50; ms += 21)
    {
      g_autoptr (QuoScene) scene
        = draw_at (diagram, beside_companion, quo_trace_time (trace, timeout) - ms * MS);
      g_autofree char *text = g_strdup_printf ("in %d ms", ms);
      QuoBox countdown = fixture_find_text (scene, text);
      QuoBox node = find_node (scene, quo_trace_node (trace, timeout));

      g_assert_cmpfloat_with_epsilon (countdown.y + countdown.height / 2, node.y + node.height / 2,
                                      3);
      g_assert_cmpfloat_with_epsilon (countdown.x, node.x + node.width + 20, 10);
    }
}

static void
the_ring_takes_over_the_countdowns (void)
{
  g_autoptr (QuoRun) run = run_cluster ("raft", 5, "");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("states", run);
  QuoView view = beside_companion;

  for (guint i = 0; i < 3; i++)
    {
      view.viewport.is_beside_graph = i == 1;

      g_autoptr (QuoScene) scene = draw_at (diagram, view, 10 * MS);
      g_autofree char *text = quo_scene_to_text (scene);

      g_assert_cmpuint (fixture_count (text, "^text .*\"in \\d+ ms\""), ==, i == 1 ? 0 : 5);
      g_assert_cmpint (strstr (text, "election timer") != NULL, ==, i != 1);
      fixture_find_text (scene, "Roles over time");
    }
}

static void
a_row_beside_the_ring_names_a_role_once (void)
{
  g_autoptr (QuoRun) run = run_cluster ("raft", 5, "");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("states", run);
  QuoView view = beside_companion;

  for (guint is_beside = 0; is_beside < 2; is_beside++)
    {
      view.viewport.is_beside_graph = is_beside != 0;

      g_autoptr (QuoScene) scene = draw_at (diagram, view, 900 * MS);
      g_autofree char *text = quo_scene_to_text (scene);

      g_assert_cmpuint (fixture_count (text, "^ *text .*\"follower, term 1\""), ==,
                        is_beside ? 0 : 4);
      fixture_find_text (scene, "leader, term 1");
    }
}

static void
up_to_nine_nodes_have_timers_and_fixed_seats (void)
{
  for (guint n = 2; n <= 9; n++)
    {
      g_autoptr (QuoRun) run
        = run_cluster ("raft", n,
                       "{'at': '50ms', 'do': 'fire', 'node': 'S1', 'timer': 'election'}");
      g_autoptr (QuoDiagram) diagram = fixture_diagram ("states", run);
      g_autoptr (QuoScene) before = draw_at (diagram, beside_companion, 10 * MS);
      g_autoptr (QuoScene) after = draw_at (diagram, beside_companion, 900 * MS);
      g_autofree char *text = quo_scene_to_text (after);

      g_test_message ("%u nodes", n);
      g_assert_cmpuint (fixture_count (text, "^arc .*election timer"), ==, n - 1);
      g_assert_cmpint (find_node (after, 0).height<25, ==, n> 3);
      fixture_find_text (after, "Roles over time");
      fixture_assert_texts_apart (after, &beside_companion);
      for (guint node = 1; node < n; node++)
        {
          g_assert_cmpfloat (find_node (before, node).x, ==, find_node (after, node).x);
          g_assert_cmpfloat (find_node (before, node).y, ==, find_node (after, node).y);
        }
    }
}

static void
only_two_plain_roles_are_trivial (void)
{
  static const struct
  {
    const char *starter;
    gboolean is_trivial;
  } cases[] = {
    { "vector-clocks", TRUE }, { "last-writer-wins", TRUE },  { "multi-value-register", FALSE },
    { "raft", FALSE },         { "two-phase-commit", FALSE }, { "primary-backup", FALSE },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (QuoRun) run = run_starter (cases[i].starter);

      g_test_message ("%s", cases[i].starter);
      g_assert_cmpint (quo_states_is_trivial (run), ==, cases[i].is_trivial);
      g_assert_true (quo_diagram_class_find ("states")->is_offered (run));
    }
}

/* A card is drawn after the disc that has the same name. */
static QuoBox
find_last_text (QuoScene *scene, const char *text)
{
  for (guint i = quo_scene_get_n_items (scene); i-- > 0;)
    if (g_str_equal (quo_scene_get_text (scene, i), text))
      return quo_scene_get_bounds (scene, i);
  g_assert_not_reached ();
}

static void
five_processes_keep_both_cards (void)
{
  for (guint n = 3; n <= 5; n++)
    {
      g_autoptr (QuoRun) run = run_cluster ("vector-clocks", n,
                                            "{'at': '20ms', 'do': 'local', 'node': 'S1'},"
                                            "{'at': '50ms', 'do': 'local', 'node': 'S3'}");
      g_autoptr (QuoDiagram) diagram = fixture_diagram ("space-time", run);
      g_autoptr (QuoScene) scene = draw_at (diagram, alone, 100 * MS);
      QuoBox card = fixture_find_text (scene, "How the vector clock of S3.1 is computed");
      g_autofree char *last = g_strdup_printf ("S%u", n);

      g_assert_cmpfloat (fixture_find_text (scene, last).y + 40, <, card.y);
      g_assert_cmpfloat_with_epsilon (fixture_find_text (scene, "is greater for S1").y,
                                      find_last_text (scene, "S1.1").y, 2);
      g_assert_cmpfloat_with_epsilon (fixture_find_text (scene, "is greater for S3").y,
                                      find_last_text (scene, "S3.1").y, 2);
    }
}

static void
a_short_run_fits_with_its_first_election (void)
{
  g_autoptr (QuoRun) run = run_starter ("raft");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("figure", run);
  g_autoptr (QuoScene) scene = fixture_draw (diagram, &alone);
  double width = 0, height = 0;

  fixture_find_text (scene, "RequestVote*");
  fixture_find_text (scene, "vote granted*");
  quo_diagram_extent (diagram, &alone, &width, &height);
  g_assert_cmpfloat (width, <=, alone.viewport.width);
  g_assert_cmpfloat (height, <=, alone.viewport.height);
}

static gboolean
passes_through (QuoPoint from, QuoPoint to, QuoBox box)
{
  for (int i = 0; i <= 100; i++)
    {
      float share = (float) i / 100;
      QuoBox dot = { from.x + share * (to.x - from.x), from.y + share * (to.y - from.y), 0, 0 };

      if (quo_boxes_overlap (&dot, &box))
        return TRUE;
    }
  return FALSE;
}

static void
a_selection_spares_the_label (void)
{
  g_autoptr (QuoRun) run = run_starter ("primary-backup");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("figure", run);
  QuoView view = alone;
  guint n_lines = 0;

  for (guint32 event = 0; event < quo_run_n_events (run); event++)
    {
      view.interaction.selected = quo_thing_id (QUO_THING_EVENT, event);

      g_autoptr (QuoScene) scene = fixture_draw (diagram, &view);
      QuoBox label = fixture_find_text (scene, "REPLICATE");
      QuoPoint from, to;

      label = (QuoBox){ label.x + 2, label.y + 2, label.width - 4, label.height - 4 };
      for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
        if (quo_scene_get_style (scene, i) == QUO_STYLE_SELECTION
            && quo_scene_get_ends (scene, i, &from, &to))
          {
            g_assert_false (passes_through (from, to, label));
            n_lines++;
          }
    }
  g_assert_cmpuint (n_lines, >, 0);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/ui/diagram/main-views/the-ring-takes-over-the-countdowns",
                   the_ring_takes_over_the_countdowns);
  g_test_add_func ("/ui/diagram/main-views/a-row-beside-the-ring-names-a-role-once",
                   a_row_beside_the_ring_names_a_role_once);
  g_test_add_data_func ("/ui/diagram/main-views/a-countdown-ends-at-the-timeout", "",
                        a_countdown_ends_at_the_timeout);
  g_test_add_data_func ("/ui/diagram/main-views/a-countdown-ends-when-the-script-fires",
                        "{'at': '50ms', 'do': 'fire', 'node': 'S2', 'timer': 'election'}",
                        a_countdown_ends_at_the_timeout);
  g_test_add_func ("/ui/diagram/main-views/up-to-nine-nodes-have-timers-and-fixed-seats",
                   up_to_nine_nodes_have_timers_and_fixed_seats);
  g_test_add_func ("/ui/diagram/main-views/only-two-plain-roles-are-trivial",
                   only_two_plain_roles_are_trivial);
  g_test_add_func ("/ui/diagram/main-views/five-processes-keep-both-cards",
                   five_processes_keep_both_cards);
  g_test_add_func ("/ui/diagram/main-views/a-short-run-fits-with-its-first-election",
                   a_short_run_fits_with_its_first_election);
  g_test_add_func ("/ui/diagram/main-views/a-selection-spares-the-label",
                   a_selection_spares_the_label);
  return g_test_run ();
}
