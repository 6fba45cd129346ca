/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A rumor on the graph of the network view. */

#include "fixture.h"
#include "picture.h"
#include "regression.h"

#include "scene/theme.h"

#include <math.h>

/* Draws the gossip starter with the value at @path replaced by @json. */
static char *
draw_starter (const char *path, const char *json, QuoTime time_ms)
{
  g_autoptr (QuoScenario) starter = scenario_shipped ("../start/gossip");
  g_autofree char *value = g_strdelimit (g_strdup (json), "'", '"');
  g_autoptr (QuoScenario) scenario = quo_scenario_with_value_json (starter, path, value, NULL);
  g_autoptr (QuoRun) run = scenario_run (scenario);
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);

  return fixture_draw_text (diagram, &(QuoView){ .viewport.width = 720,
                                                 .viewport.height = 520,
                                                 .viewport.zoom = 1,
                                                 .interaction.time = time_ms * QUO_MILLISECOND,
                                                 .content.has_buttons = TRUE,
                                                 .content.lowest = QUO_LEVEL_CONTEXT });
}

static void
a_halo_replaces_the_roles (void)
{
  const char *roles = "^ *text .*\"(susceptible|infective|stopped spreading|still spreading)\"";
  g_autofree char *endless = draw_starter ("/options/stop", "'never'", 250);
  g_autofree char *stopping = draw_starter ("/options/stop", "'coin'", 250);

  g_assert_cmpuint (fixture_count (endless, roles), ==, 0);
  g_assert_cmpuint (fixture_count (endless, "^ *text .*–"), ==, 0);
  /* Only the legend explains the halo. A node's tooltip still has its role. */
  g_assert_cmpuint (fixture_count (stopping, roles), ==, 1);
  g_assert_cmpuint (fixture_count (stopping, "^ *text .*\"still spreading\""), ==, 1);

  g_autofree char *ended = draw_starter ("/options/stop", "'counter'", 5000);
  const char *halos = "^ +ellipse round .*opacity";

  g_assert_cmpuint (fixture_count (stopping, halos), >, 0);
  g_assert_cmpuint (fixture_count (ended, halos), ==, fixture_count (ended, "^group .*infective"));
  g_assert_cmpuint (fixture_count (ended, "^group .*stopped spreading"), >, 0);
  g_assert_cmpuint (fixture_count (ended, roles), ==, 1);
  g_assert_null (strstr (ended, "removed"));
}

/* In round 4, six nodes push, and four others hear the news. */
static void
redundant_copies_are_grey (void)
{
  g_autofree char *text = draw_starter ("/options/stop", "'never'", 410);

  g_assert_cmpuint (fixture_count (text, "^ *mark round .* → "), ==, 4);
  g_assert_cmpuint (fixture_count (text, "^ *mark axis .* → "), ==, 2);
}

static void
the_last_picture_has_no_redundant_copies (void)
{
  g_autofree char *before = draw_starter ("/until", "'1s'", 900);
  g_autofree char *last = draw_starter ("/until", "'1s'", 1000);

  g_assert_cmpuint (fixture_count (before, "^ *mark axis .* → "), >, 0);
  g_assert_cmpuint (fixture_count (last, "^ *mark axis .* → "), ==, 0);
}

/* The round's messages were lost long before the time shown. */
static void
a_partition_keeps_what_it_has_stopped (void)
{
  g_autofree char *text = draw_starter (
    "/script",
    "[{'at': '20ms', 'do': 'update', 'node': 'A', 'key': 'news', 'value': 'hello'},"
    " {'at': '20ms', 'do': 'partition',"
    "  'groups': [['A', 'B', 'C', 'D', 'E', 'F', 'G', 'H'], ['I', 'J', 'K', 'L']]}]",
    495);

  g_assert_cmpuint (fixture_count (text, "^ *mark message-lost "), ==, 2);
  g_assert_cmpuint (fixture_count (text, "^ *mark message-lost .*(G → J|H → K)"), ==, 2);
}

static QuoScene *
draw_pane (QuoRun *run, const char *id, QuoTime time_ms, gboolean is_beside_graph)
{
  g_autoptr (QuoDiagram) diagram = fixture_diagram (id, run);

  return fixture_draw (diagram, &(QuoView){ .viewport = { 1200, 700, .zoom = 1 },
                                            .viewport.is_beside_graph = is_beside_graph,
                                            .interaction.time = time_ms * QUO_MILLISECOND,
                                            .content.lowest = QUO_LEVEL_CONTEXT });
}

/* Whether @item is filled with the colour that outlines @chip. */
static gboolean
has_colour_of (const QuoItem *item, const PictureMark *chip)
{
  const QuoTheme *theme = quo_theme_get (QUO_THEME_LIGHT);
  QuoColor fill = quo_theme_get_ink (theme, item->style, item->tint);
  QuoColor outline = quo_theme_get_tint (theme, chip->shape->tint);

  return fill.red == outline.red && fill.green == outline.green && fill.blue == outline.blue;
}

/* Compares each chip of Figure with the discs whose title has that value, which no other disc shares.
 * Returns the number of discs compared. */
static guint
compare_colours (QuoScene *figure, QuoScene *graph)
{
  g_autoptr (GArray) chips = picture_list (figure, QUO_LANDMARK_CHIP);
  guint n = 0;

  for (guint i = 0; i < quo_scene_get_n_items (graph); i++)
    {
      const QuoItem *disc = quo_scene_item (graph, i);
      gboolean is_first_of_node
        = disc->group != 0 && quo_scene_item (graph, i - 1)->group != disc->group;
      gboolean is_compared = FALSE;

      if (disc->style != QUO_STYLE_VALUE || !is_first_of_node)
        continue;
      quo_each (const PictureMark, chip, chips)
        {
          gboolean is_same = g_str_has_suffix (quo_scene_get_label (graph, i), chip->text);

          g_assert_cmpint (has_colour_of (disc, chip), ==, is_same);
          is_compared |= is_same;
        }
      n += is_compared;
    }
  return n;
}

static void
rivals_have_the_colours_of_figure (guint seed, const char *scenario)
{
  g_autoptr (QuoRun) run = fixture_run (scenario);
  g_autoptr (QuoScene) figure = fixture_picture ("figure", run);
  g_autoptr (QuoScene) graph = draw_pane (run, "network", 700, FALSE);
  g_autoptr (QuoScene) spread = draw_pane (run, "spread", 700, TRUE);
  g_autoptr (GArray) chips = picture_list (figure, QUO_LANDMARK_CHIP);
  guint n_bars = 0;

  g_assert_cmpuint (compare_colours (figure, graph), ==, quo_trace_n_nodes (quo_run_trace (run)));
  /* Spread follows the latest update. */
  for (guint i = 0; i < quo_scene_get_n_items (spread); i++)
    quo_each (const PictureMark, chip, chips)
      if (quo_scene_get_style (spread, i) == QUO_STYLE_VALUE
          && g_str_has_suffix (chip->text, "blue"))
        {
          g_assert_true (has_colour_of (quo_scene_item (spread, i), chip));
          n_bars++;
        }
  g_assert_cmpuint (n_bars, >, 0);

  g_autoptr (QuoScene) alone = draw_pane (run, "spread", 700, FALSE);

  /* The shade of a late round would look like another value. */
  for (guint i = 0; i < quo_scene_get_n_items (alone); i++)
    g_assert_cmpint (quo_scene_get_style (alone, i), !=, QUO_STYLE_ROUND);
}

/* The rivals come from one node, or from two whose own tints are equal, or from a client. */
static void
rivals_differ_whoever_writes (void)
{
  static const char *const cases[][2]
    = { { "", "'update', 'node': 'n1'" },
        { "", "'update', 'node': 'n10'" },
        { " 'clients': [{'id': 'alice', 'at': 'n2'}],", "'write', 'client': 'alice'" } };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *json = g_strdup_printf (
        "{'quorate': 1, 'protocol': 'gossip', 'nodes': 10, 'until': '800ms',%s"
        " 'options': {'interval': '50ms', 'stop': 'never', 'fanout': 2}, 'script': ["
        " {'at': '20ms', 'do': 'update', 'node': 'n1', 'key': 'x', 'value': 'red'},"
        " {'at': '600ms', 'do': %s, 'key': 'x', 'value': 'blue'}]}",
        cases[i][0], cases[i][1]);

      rivals_have_the_colours_of_figure (0, json);
    }
}

/* 14 nodes have the update by round 7. K crashes at 2.2 s, and restarts without it at 2.5 s. */
static void
a_count_is_dated_until_a_node_loses_the_update (guint seed, const char *scenario)
{
  static const struct
  {
    QuoTime ms;
    const char *graph;
    guint n_dates;
  } cases[] = { { 2100, "14 of 15 nodes updated by round 7", 1 },
                { 2300, "13 of 15 nodes updated", 0 },
                { 2800, "13 of 15 nodes updated", 0 } };
  g_autoptr (QuoRun) run = fixture_run (scenario);

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      QuoView still = { .viewport = { 1200, 700, .zoom = 1 },
                        .interaction.time = cases[i].ms * QUO_MILLISECOND,
                        .content.is_picture = TRUE };
      g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
      g_autoptr (QuoScene) picture = fixture_draw (diagram, &still);
      g_autoptr (QuoScene) graph = draw_pane (run, "network", cases[i].ms, FALSE);
      g_autoptr (QuoScene) companion = draw_pane (run, "spread", cases[i].ms, TRUE);
      g_autoptr (QuoScene) spread = draw_pane (run, "spread", cases[i].ms, FALSE);
      g_autofree char *text = quo_scene_to_text (spread);

      fixture_find_text (picture, cases[i].graph);
      g_assert_false (fixture_says (graph, "nodes updated"));
      g_assert_false (fixture_says (companion, "nodes updated"));
      g_assert_cmpuint (fixture_count (text, "^text .*by round 7"), ==, cases[i].n_dates);
    }
}

/* n2 crashes before the update. n4 and n5 may be out of reach, and n3 may crash after it has it. */
static void
crashed_nodes_are_counted_apart (void)
{
  static const char *const cases[][3]
    = { { "", "Never reached: 0 live, 1 crashed", "Never reached: 1 (crashed n2)" },
        { ", {'at': '0s', 'do': 'partition', 'groups': [['n4', 'n5']]}",
          "* reached: 2 live, 1 crashed", "* reached: 3 (crashed n2, n4, n5)" },
        { ", {'at': '1900ms', 'do': 'crash', 'node': 'n3'}", "Without the update: 2",
          "Without the update: 2" } };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *json = g_strdup_printf (
        "{'quorate': 1, 'protocol': 'gossip', 'nodes': 8, 'until': '2s', 'options': {'interval':"
        " '50ms', 'stop': 'never'}, 'script': [{'at': '0s', 'do': 'crash', 'node': 'n2'},"
        " {'at': '20ms', 'do': 'update', 'node': 'n1', 'key': 'x', 'value': 1}%s]}",
        cases[i][0]);
      g_autoptr (QuoRun) run = fixture_run (json);
      g_autoptr (QuoScene) pane = draw_pane (run, "spread", 2000, FALSE);
      g_autoptr (QuoScene) picture = fixture_picture ("spread", run);

      fixture_find_text (pane, cases[i][1]);
      fixture_find_text (picture, cases[i][2]);
    }
}

static void
crashed_nodes_are_no_residue (guint seed, const char *scenario)
{
  g_autoptr (QuoRun) run = fixture_run (scenario);
  g_autoptr (QuoScene) scene = draw_pane (run, "spread", 3000, FALSE);

  fixture_find_text (scene, "Without the update: 200");
  fixture_find_text (scene, "The update reached every live node.");
}

/* Checks the remarks on the disc @index, and returns how many of them name a round. */
static guint
check_remarks (QuoScene *scene, guint index)
{
  QuoBox disc = quo_scene_get_bounds (scene, index);
  double x = disc.x + disc.width / 2, y = disc.y + disc.height / 2;
  guint n = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      const QuoItem *item = quo_scene_item (scene, i);
      QuoBox box = quo_scene_get_bounds (scene, i);
      double across = box.x + box.width / 2 - x, down = box.y + box.height / 2 - y;

      if (item->primitive != QUO_PRIMITIVE_TEXT || fabs (across) > 1 || down <= 0
          || down > disc.height / 2)
        continue;
      g_assert_cmpfloat (hypot (box.width / 2, down + item->size / 3), <, disc.width / 2 - 2);
      n += g_str_has_prefix (quo_scene_get_text (scene, i), "round ");
      g_assert_false (g_pattern_match_simple ("ro*…", quo_scene_get_text (scene, i)));
    }
  return n;
}

/* Over slow links, the updates take more than ten rounds. */
static void
remarks_stay_inside_their_discs (void)
{
  static const char *const rivals[]
    = { "", ", {'at': '30ms', 'do': 'update', 'node': 'n8', 'key': 'x', 'value': 'a longer one'}" };
  guint n_rounds = 0;

  for (guint i = 0; i < G_N_ELEMENTS (rivals); i++)
    {
      g_autofree char *json = g_strdup_printf (
        "{'quorate': 1, 'protocol': 'gossip', 'nodes': 8, 'until': '3s', 'options': {'interval':"
        " '50ms', 'stop': 'never'}, 'network': {'latency': '400ms'}, 'script': ["
        " {'at': '20ms', 'do': 'update', 'node': 'n1', 'key': 'x', 'value': 'red'}%s]}",
        rivals[i]);
      g_autoptr (QuoRun) run = fixture_run (json);
      g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);

      for (int height = 300; height <= 1000; height += 35)
        {
          QuoView view = { .viewport = { .width = 1.4 * height, .height = height, .zoom = 1 },
                           .interaction.time = quo_run_end (run) };
          g_autoptr (QuoScene) scene = fixture_draw (diagram, &view);

          for (guint k = 0; k < quo_scene_get_n_items (scene); k++)
            if (quo_scene_get_primitive (scene, k) == QUO_PRIMITIVE_ELLIPSE
                && quo_scene_get_bounds (scene, k).width > 40)
              n_rounds += check_remarks (scene, k);
        }
    }
  g_assert_cmpuint (n_rounds, >, 100);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/rumor/a-halo-replaces-the-roles", a_halo_replaces_the_roles);
  g_test_add_func ("/rumor/redundant-copies-are-grey", redundant_copies_are_grey);
  g_test_add_func ("/rumor/the-last-picture-has-no-redundant-copies",
                   the_last_picture_has_no_redundant_copies);
  g_test_add_func ("/rumor/a-partition-keeps-what-it-has-stopped",
                   a_partition_keeps_what_it_has_stopped);
  regression_add ("/rumor/rivals-have-the-colours-of-figure", "rival-updates",
                  rivals_have_the_colours_of_figure);
  g_test_add_func ("/rumor/rivals-differ-whoever-writes", rivals_differ_whoever_writes);
  regression_add ("/rumor/a-count-is-dated-until-a-node-loses-the-update", "update-lost-in-crash",
                  a_count_is_dated_until_a_node_loses_the_update);
  g_test_add_func ("/rumor/crashed-nodes-are-counted-apart", crashed_nodes_are_counted_apart);
  regression_add ("/rumor/crashed-nodes-are-no-residue", "gossip-crashes",
                  crashed_nodes_are_no_residue);
  g_test_add_func ("/rumor/remarks-stay-inside-their-discs", remarks_stay_inside_their_discs);
  return picture_run_tests ();
}
