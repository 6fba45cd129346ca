/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Marks that must agree with what happened: stale leaders and the outcomes of operations. */

#include "fixture.h"

#include "diagram/views/network/graph/boxes.h"

#include <math.h>
#include <string.h>

#define ISOLATED_MINORITY                                                    \
  "{\"quorate\": 1, \"protocol\": \"raft\", \"seed\": 5, \"until\": \"4s\"," \
  " \"nodes\": [\"A\", \"B\", \"C\", \"D\", \"E\"],"                         \
  " \"script\": [{\"at\": \"1s\", \"do\": \"isolate\", \"node\": \"@follower\"}]}"

/* These tell the bars of the only lane from the cards below it, px. */
#define LANE_END       80
#define BAR_HEIGHT_MAX 32

/* Returns the one of @n_nodes nodes whose middle is nearest to that of @label. */
static guint
find_nearest_node (QuoScene *scene, guint n_nodes, QuoBox label)
{
  double least = G_MAXDOUBLE;
  guint nearest = 0;

  for (guint node = 0; node < n_nodes; node++)
    {
      QuoBox box;

      g_assert_true (
        quo_scene_get_id_bounds (scene, quo_thing_id (QUO_THING_PARTICIPANT, node), &box));

      double distance = hypotf (quo_box_center (box).x - quo_box_center (label).x,
                                quo_box_center (box).y - quo_box_center (label).y);

      nearest = distance < least ? node : nearest;
      least = MIN (least, distance);
    }
  return nearest;
}

static gboolean
is_called_stale (QuoScene *scene, guint n_nodes, guint node)
{
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_text (scene, i) != NULL
        && strstr (quo_scene_get_text (scene, i), "stale") != NULL
        && find_nearest_node (scene, n_nodes, quo_scene_get_bounds (scene, i)) == node)
      return TRUE;
  return FALSE;
}

/* Returns the term of a leader that is up, and otherwise 0. */
static gint64
led_term (QuoReplay *replay, guint node)
{
  const QuoDeclaration *declaration = quo_trace_declaration (quo_replay_trace (replay));
  guint role = (guint) quo_declaration_find_use (declaration, QUO_USE_ROLE);
  guint epoch = (guint) quo_declaration_find_use (declaration, QUO_USE_EPOCH);

  return quo_replay_life (replay, node) == QUO_LIFE_UP
             && declaration->roles[quo_replay_scalar (replay, node, role)].is_leading
           ? quo_replay_scalar (replay, node, epoch)
           : 0;
}

/* Compares the labels with a replay of the run. Returns how often a leader was stale. */
static guint
count_stale_leaders (QuoRun *run, double width, double height)
{
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
  g_autoptr (QuoReplay) replay = quo_replay_new (quo_run_trace (run));
  guint n_nodes = quo_trace_n_nodes (quo_run_trace (run)), n_stale = 0;
  gint64 latest = 0;

  for (QuoTime time = 0; time < quo_run_end (run); time += QUO_MILLISECOND)
    {
      quo_replay_seek_time (replay, time);
      for (guint node = 0; node < n_nodes; node++)
        latest = MAX (latest, led_term (replay, node));
      if (time % (100 * QUO_MILLISECOND) != 0)
        continue;

      g_autoptr (QuoScene) scene = fixture_draw (diagram, &(QuoView){ .viewport.width = width,
                                                                      .viewport.height = height,
                                                                      .viewport.zoom = 1,
                                                                      .interaction.time = time });

      for (guint node = 0; node < n_nodes; node++)
        {
          gboolean is_stale = led_term (replay, node) > 0 && led_term (replay, node) < latest;

          g_assert_cmpint (is_called_stale (scene, n_nodes, node), ==, is_stale);
          n_stale += (guint) is_stale;
        }
    }
  return n_stale;
}

static void
superseded_leader_is_stale (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("raft-partitioned-leader");

  for (int width = 160; width < 900; width += 135)
    g_assert_cmpuint (count_stale_leaders (run, width, 40 + width), >, 0);
}

static void
candidates_make_no_leader_stale (void)
{
  g_autoptr (QuoRun) run = fixture_run (ISOLATED_MINORITY);

  g_assert_cmpuint (count_stale_leaders (run, 600, 600), ==, 0);
}

/* One client has @n transactions with @outcome, spread over one second. */
static QuoScene *
draw_history (QuoOperationOutcome outcome, guint32 n, double width)
{
  g_autoptr (QuoNames) names = quo_names_new ();
  g_autoptr (QuoHistory) history = quo_history_new (names);

  quo_history_add_process (history, "alice");
  for (guint32 i = 0; i < n; i++)
    {
      QuoTime time = i * (QUO_SECOND / n);
      guint32 operation = quo_history_call (history, &(QuoCall){ .kind = QUO_OPERATION_TRANSACTION,
                                                                 .rank = 2 * i,
                                                                 .time = time });

      quo_history_add_part (history, QUO_OPERATION_APPEND, quo_names_intern (names, "x"),
                            quo_names_intern (names, "1"), QUO_VALUE_NONE);
      quo_history_return (history, operation,
                          &(QuoReturn){ .outcome = outcome,
                                        .rank = 2 * i + 1,
                                        .time = time + QUO_SECOND / n / 2 });
    }

  g_autoptr (QuoRun) run = quo_run_new_from_history (history, "test");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("history", run);

  return fixture_draw (diagram, &(QuoView){ .viewport.width = width,
                                            .viewport.height = 500,
                                            .viewport.zoom = 1,
                                            .interaction.shows_future = TRUE });
}

static guint
count_shapes (QuoScene *scene, QuoPrimitive primitive, QuoStyle style)
{
  guint n = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    n += quo_scene_get_primitive (scene, i) == primitive && quo_scene_get_style (scene, i) == style
         && quo_scene_get_bounds (scene, i).y < LANE_END
         && quo_scene_get_bounds (scene, i).height < BAR_HEIGHT_MAX;
  return n;
}

static void
each_outcome_has_its_style (void)
{
  for (guint32 n = 1; n <= 10000; n *= 10)
    for (QuoOperationOutcome outcome = QUO_OUTCOME_OK; outcome <= QUO_OUTCOME_UNKNOWN; outcome++)
      {
        g_autoptr (QuoScene) scene = draw_history (outcome, n, 600);
        guint n_grey = count_shapes (scene, QUO_PRIMITIVE_RECTANGLE, QUO_STYLE_NODE_DOWN)
                       + count_shapes (scene, QUO_PRIMITIVE_RECTANGLE, QUO_STYLE_TEXT_MUTED);
        guint n_plain = count_shapes (scene, QUO_PRIMITIVE_RECTANGLE, QUO_STYLE_INFO)
                        + count_shapes (scene, QUO_PRIMITIVE_RECTANGLE, QUO_STYLE_CLIENT);

        g_autofree char *text = quo_scene_to_text (scene);
        guint n_dashed = fixture_count (text, "rectangle client .*dash");
        guint n_amber = count_shapes (scene, QUO_PRIMITIVE_RECTANGLE, QUO_STYLE_WARN);

        g_assert_cmpint (n_plain > n_dashed, ==, outcome == QUO_OUTCOME_OK);
        g_assert_cmpint (n_grey > 0, ==, outcome == QUO_OUTCOME_REFUSED);
        /* Bars are dashed, and strips amber. */
        g_assert_cmpint (n_dashed + n_amber > 0, ==, outcome == QUO_OUTCOME_UNKNOWN);
      }
}

static void
every_bar_has_its_sign (void)
{
  for (guint32 n = 1; n <= 100; n *= 10)
    {
      g_autoptr (QuoScene) ok = draw_history (QUO_OUTCOME_OK, n, 900);
      g_autoptr (QuoScene) failed = draw_history (QUO_OUTCOME_REFUSED, n, 900);
      g_autoptr (QuoScene) unknown = draw_history (QUO_OUTCOME_UNKNOWN, n, 900);
      g_autofree char *text = quo_scene_to_text (unknown);

      g_assert_cmpuint (count_shapes (ok, QUO_PRIMITIVE_MARK, QUO_STYLE_TEXT), ==, 0);
      g_assert_cmpuint (count_shapes (failed, QUO_PRIMITIVE_MARK, QUO_STYLE_TEXT), ==, n);
      g_assert_cmpuint (fixture_count (text, "text text .*\"\\?\""), ==, n);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/ui/diagram/marks/superseded-leader-is-stale", superseded_leader_is_stale);
  g_test_add_func ("/ui/diagram/marks/candidates-make-no-leader-stale",
                   candidates_make_no_leader_stale);
  g_test_add_func ("/ui/diagram/marks/each-outcome-has-its-style", each_outcome_has_its_style);
  g_test_add_func ("/ui/diagram/marks/every-bar-has-its-sign", every_bar_has_its_sign);
  return g_test_run ();
}
