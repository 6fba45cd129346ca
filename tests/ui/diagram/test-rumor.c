/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A rumor on the graph of the network view. */

#include "fixture.h"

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
roles_appear_only_if_spreading_can_stop (void)
{
  const char *roles = "^ *text .*\"(susceptible|infective|stopped spreading|still spreading)\"";
  g_autofree char *endless = draw_starter ("/options/stop", "'never'", 250);
  g_autofree char *stopping = draw_starter ("/options/stop", "'coin'", 250);

  g_assert_cmpuint (fixture_count (endless, roles), ==, 0);
  g_assert_cmpuint (fixture_count (endless, "^ *text .*–"), ==, 0);
  g_assert_cmpuint (fixture_count (stopping, roles), ==, 12 + 1);

  g_autofree char *ended = draw_starter ("/options/stop", "'counter'", 5000);

  g_assert_cmpuint (fixture_count (ended, "^ *text .*\"stopped spreading\""), >, 0);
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

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/rumor/roles-appear-only-if-spreading-can-stop",
                   roles_appear_only_if_spreading_can_stop);
  g_test_add_func ("/rumor/redundant-copies-are-grey", redundant_copies_are_grey);
  g_test_add_func ("/rumor/the-last-picture-has-no-redundant-copies",
                   the_last_picture_has_no_redundant_copies);
  g_test_add_func ("/rumor/a-partition-keeps-what-it-has-stopped",
                   a_partition_keeps_what_it_has_stopped);
  return g_test_run ();
}
