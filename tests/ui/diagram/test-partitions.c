/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Pictures of the network view during a partition whose sides alternate in the list of nodes. */

#include "fixture.h"

#include "diagram/pages/picture/picture.h"

static QuoRun *
run_partition (const char *looked_at)
{
  g_autofree char *json = g_strdup_printf (
    "{'quorate': 1, 'protocol': 'raft', 'until': '1s', 'nodes': ['A', 'B', 'C', 'D', 'E'],"
    " 'script': [{'at': '10ms', 'do': 'fire', 'node': 'A', 'timer': 'election'},"
    " {'at': '300ms', 'do': 'partition', 'groups': [['A', 'C'], ['B', 'D', 'E']]}],"
    " 'story': [{'at': '310ms', 'text': 'Votes.', 'focus': ['kind:RequestVoteReply'],"
    " 'look-at': ['%s']}]}",
    looked_at);

  return fixture_run (g_strdelimit (json, "'", '"'));
}

static void
sides_are_together_or_named (void)
{
  g_autoptr (QuoRun) run = run_partition ("A");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
  QuoView view = { .viewport.width = 1200,
                   .viewport.height = 600,
                   .viewport.zoom = 1,
                   .interaction.time = 400 * QUO_MILLISECOND,
                   .content.is_picture = TRUE };
  g_autofree char *still = fixture_draw_text (diagram, &view);

  g_assert_cmpuint (fixture_count (still, "polyline .*partitioned at"), ==, 1);
  g_assert_cmpuint (fixture_count (still, "\"side "), ==, 0);
  view.interaction.is_moving = TRUE;

  g_autofree char *moving = fixture_draw_text (diagram, &view);

  g_assert_cmpuint (fixture_count (moving, "text .*\"side 1\""), >=, 1);
  g_assert_cmpuint (fixture_count (moving, "text .*\"side 2\""), >=, 1);
  g_assert_cmpuint (fixture_count (moving, "text .*\"side [12]\""), >=, 3);
}

static char *
draw_step (const char *looked_at)
{
  g_autoptr (QuoRun) run = run_partition (looked_at);
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
  QuoPicture picture
    = { .width = 1280, .height = 720, .time = 310 * QUO_MILLISECOND, .is_folded = TRUE };
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoScene) scene = quo_picture_draw_page (diagram, &picture, metrics);

  return quo_scene_to_text (scene);
}

static void
an_earlier_message_passes_no_line (void)
{
  g_autofree char *text = draw_step ("A");

  g_assert_cmpuint (fixture_count (text, "group message (?=.*[Vv]ote).*C → A"), >, 0);
  g_assert_cmpuint (fixture_count (text, "group message (?=.*[Vv]ote).*[BDE] → A"), ==, 0);
}

static void
look_at_marks_a_node_of_the_subject (void)
{
  g_autofree char *one = draw_step ("A"), *other = draw_step ("C");

  g_assert_cmpstr (one, !=, other);
}

/* The discs of the gossip starter stand in columns. F is among the others, and a straight wall before H
 * and K would cross the first one. */
static void
three_sides_have_straight_walls_if_they_can (void)
{
  static const struct
  {
    const char *groups;
    gboolean are_straight;
  } cases[] = { { "['A', 'B', 'D'], ['I', 'L']", TRUE },
                { "['A', 'B', 'D'], ['F']", FALSE },
                { "['A', 'B', 'D'], ['H', 'K']", FALSE } };
  g_autoptr (QuoScenario) starter = scenario_shipped ("../start/gossip");

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *script
        = g_strdup_printf ("[{'at': '1ms', 'do': 'partition', 'groups': [%s]}]", cases[i].groups);
      g_autoptr (QuoScenario) scenario
        = quo_scenario_with_value_json (starter, "/script", g_strdelimit (script, "'", '"'), NULL);
      g_autoptr (QuoRun) run = scenario_run (scenario);
      g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
      QuoView view
        = { .viewport = { 1200, 600, .zoom = 1 }, .interaction.time = quo_run_end (run) };
      g_autofree char *text = fixture_draw_text (diagram, &view);
      guint n_walls = fixture_count (text, "^polyline .*partitioned at");

      g_assert_cmpuint (n_walls, >=, 2);
      g_assert_cmpint (n_walls == 2, ==, cases[i].are_straight);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
#define ADD(name, func) g_test_add_func ("/ui/diagram/partitions/" name, func)
  ADD ("sides-are-together-or-named", sides_are_together_or_named);
  ADD ("three-sides-have-straight-walls-if-they-can", three_sides_have_straight_walls_if_they_can);
  ADD ("an-earlier-message-passes-no-line", an_earlier_message_passes_no_line);
  ADD ("look-at-marks-a-node-of-the-subject", look_at_marks_a_node_of_the_subject);
  return g_test_run ();
}
