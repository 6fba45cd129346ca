/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Network, Spread and the timeline of vector clocks show what their run is about. */

#include "fixture.h"
#include "trace/notes.h"

#include "answer/answer.h"
#include "common/generated.h"
#include "contract/meaning.h"
#include "diagram/shared/staging.h"
#include "diagram/views/space-time/cones.h"
#include "export/request.h"
#include "scene/scene-private.h"
#include "trace/scan.h"

#include <math.h>
#include <string.h>

#define N_SEEDS 12

static char *
export_network (QuoRun *run, QuoFigureSpec figure)
{
  QuoExportRequest request = { .run = run, .options = { .format = QUO_EXPORT_SVG, .scale = 1 } };
  g_autoptr (GError) error = NULL;

  figure.view = "network";
  quo_export_request_set_figure (&request, &figure);

  g_autoptr (QuoExportResult) result = quo_export (&request, &error);

  g_assert_no_error (error);
  return g_strndup (g_bytes_get_data (result->bytes, NULL), g_bytes_get_size (result->bytes));
}

static QuoTime
read_moment (const char *svg)
{
  const char *text = strstr (svg, "State at ");
  char *unit = NULL;

  g_assert_nonnull (text);

  double number = g_ascii_strtod (text + strlen ("State at "), &unit);

  unit = g_utf8_next_char (unit);
  if (g_str_has_prefix (unit, "min"))
    return llround (number * 60e9);
  if (g_str_has_prefix (unit, "ms"))
    return llround (number * 1e6);
  return llround (number * (*unit == 's' ? 1e9 : 1e3));
}

static void
network_names_its_moment (guint seed, const char *scenario)
{
  g_autoptr (QuoRun) run = fixture_run (scenario);
  QuoFigureSpec figure = { .width = seed % 2 * 1280, .height = seed % 2 * 720 };
  g_autofree char *chosen = export_network (run, figure);

  figure.times[figure.n_times++] = read_moment (chosen);
  if (strstr (chosen, "the end of the run") != NULL)
    {
      g_assert_cmpint (ABS (figure.times[0] - quo_run_end (run)), <=, quo_run_end (run) / 100000);
      return;
    }

  g_autofree char *asked = export_network (run, figure);

  g_assert_true (g_str_equal (chosen, asked));
}

/* Half of @n nodes are cut off from @from to @to ms. */
static QuoRun *
run_partition (guint n, int from, int to)
{
  g_autoptr (GString) groups = g_string_new ("'n1'");

  for (guint i = 1; i < n; i++)
    g_string_append_printf (groups, "%s'n%u'", i == n / 2 ? "], [" : ", ", i + 1);

  g_autofree char *json = g_strdup_printf (
    "{'quorate': 1, 'protocol': 'gossip', 'until': '3s', 'nodes': {'count': %u, 'prefix': 'n'},"
    " 'options': {'strategy': 'anti-entropy', 'interval': '100ms'}, 'script': ["
    " {'at': '%dms', 'do': 'partition', 'groups': [[%s]], 'lasts': '%dms'},"
    " {'at': '50ms', 'do': 'update', 'node': 'n1', 'key': 'news', 'value': 'hello'}]}",
    n, from, groups->str, to - from);

  return fixture_run (json);
}

static void
test_decisive_moment (void)
{
  g_autoptr (QuoRun) rumor = run_partition (4, 10, 850);
  g_autofree char *reached = export_network (rumor, (QuoFigureSpec){ 0 });
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'replicated-register', 'until': '3s', 'nodes': ['A', 'B'],"
    " 'clients': [{'id': 'alice', 'at': 'A'}], 'script': ["
    " {'at': '10ms', 'do': 'partition', 'groups': [['A'], ['B']], 'lasts': '840ms'},"
    " {'at': '50ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 1}]}");
  g_autofree char *open = export_network (run, (QuoFigureSpec){ 0 });
  g_autofree char *stored = export_network (run, (QuoFigureSpec){ .name = "final" });
  g_autoptr (QuoRun) stale = fixture_shipped ("raft-stale-read");
  g_autofree char *harm = export_network (stale, (QuoFigureSpec){ 0 });

  /* Its sentence says that the replicas converged, which they do after the partition. */
  g_assert_nonnull (strstr (open, "converged on"));
  g_assert_cmpint (read_moment (open), >, 850 * QUO_MILLISECOND);
  g_assert_cmpint (read_moment (open), <, QUO_SECOND);
  /* Its sentence says that the update reached all nodes. */
  g_assert_cmpint (read_moment (reached), ==, 3 * QUO_SECOND);
  g_assert_cmpint (read_moment (stored), ==, 3 * QUO_SECOND);
  /* Alice reads at 1.6 s, and the partition heals at 1.8 s. */
  g_assert_cmpint (read_moment (harm), >, 1600 * QUO_MILLISECOND);
  g_assert_cmpint (read_moment (harm), <, 1800 * QUO_MILLISECOND);
}

/* Counts the dashed amber lines. @ret_end is the right end of the first one that has a title. */
static guint
count_cuts (QuoScene *scene, float *ret_end)
{
  guint n = 0;

  for (guint i = scene->items->len; i-- > 0;)
    {
      const QuoItem *item = quo_scene_item (scene, i);

      if (item->style != QUO_STYLE_LINK_CUT)
        continue;
      n++;
      if (item->title != 0)
        *ret_end = quo_scene_points (scene, item)[1].x;
    }
  return n;
}

static void
test_partition_within_a_round (void)
{
  /* Round 1 begins at 100 ms. */
  for (int to = 99; to <= 101; to++)
    {
      g_autoptr (QuoRun) run = run_partition (5, 10, to);
      g_autoptr (QuoScene) scene = fixture_picture ("spread", run);

      fixture_find_text (scene, to <= 100 ? "*, in round 0" : "*, rounds 0 to 1");
    }
}

static void
test_partitions (void)
{
  for (guint seed = 0; seed < N_SEEDS; seed++)
    {
      g_autoptr (GRand) random = g_rand_new_with_seed (seed);
      guint n = 2 + 3 * seed;
      int to = g_rand_int_range (random, 500, 1500);
      g_autoptr (QuoRun) run = run_partition (n, g_rand_int_range (random, 1, 50), to);
      g_autoptr (QuoScene) scene = fixture_picture ("spread", run);
      g_autoptr (QuoDiagram) diagram = fixture_diagram ("spread", run);
      float end = 0;

      /* The tree and the curve each have the period and its key. */
      g_assert_cmpuint (count_cuts (scene, &end), ==, 4);
      fixture_find_text (scene, "*, rounds 0 to *");
      for (guint node = 0; node < n; node = MAX (node + 1, n / 2))
        {
          QuoBox box;

          g_assert_true (
            quo_scene_get_id_bounds (scene, quo_thing_id (QUO_THING_PARTICIPANT, node), &box));
          g_assert_cmpint (box.x + box.width > end, ==, node > 0);
        }
      for (int ms = to - 1; ms <= to + 1; ms += 2)
        {
          QuoStaging staging = { .to = ms * QUO_MILLISECOND, .lesson_to = quo_run_end (run) };
          g_autoptr (QuoScene) lesson
            = fixture_draw (diagram, &(QuoView){ .viewport.width = 1000,
                                                 .viewport.height = 500,
                                                 .interaction.time = staging.to,
                                                 .content.staging = &staging });

          g_assert_cmpint (count_cuts (lesson, &end) > 0, ==, ms < to);
        }
    }
}

/* Each node has the value on its card, or on the messages that bring it there, but never both.
 * Gossip needs a second key to have cards. */
static void
test_gossip_labels (void)
{
  for (guint n = 2; n <= 6; n++)
    {
      g_autofree char *json = g_strdup_printf (
        "{'quorate': 1, 'protocol': 'gossip', 'until': '1s', 'nodes': {'count': %u, 'prefix': 'n'},"
        " 'options': {'interval': '80ms', 'stop': 'never'}, 'network': {'latency': '20ms'},"
        " 'script': [{'at': '20ms', 'do': 'update', 'node': 'n1', 'key': 'news', 'value': "
        "'hello'}, {'at': '990ms', 'do': 'update', 'node': 'n1', 'key': 'y', 'value': 1}]}",
        n);
      g_autoptr (QuoRun) run = fixture_run (json);
      g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
      g_autofree char *first
        = fixture_draw_text (diagram, &(QuoView){ .viewport.width = 1000,
                                                  .viewport.height = 700,
                                                  .interaction.time = 90 * QUO_MILLISECOND });
      g_autofree char *last
        = fixture_draw_text (diagram, &(QuoView){ .viewport.width = 1000,
                                                  .viewport.height = 700,
                                                  .interaction.time = 970 * QUO_MILLISECOND });

      g_assert_cmpuint (fixture_count (first, "^ *text .*hello\""), ==, 2);
      g_assert_cmpuint (fixture_count (last, "^ *text .*hello\""), ==, n);
      g_assert_cmpuint (fixture_count (last, "^group message"), >=, n);
    }
}

/* Returns the event whose point has the centre of @ring. */
static guint32
find_ringed (QuoScene *scene, const QuoItem *ring)
{
  QuoPoint centre = *quo_scene_points (scene, ring);

  for (guint i = 0; i < scene->items->len; i++)
    {
      const QuoItem *item = quo_scene_item (scene, i);
      QuoPoint at = *quo_scene_points (scene, item);

      if (item->primitive == QUO_PRIMITIVE_ELLIPSE && quo_thing_kind (item->id) == QUO_THING_EVENT
          && item != ring && hypotf (at.x - centre.x, at.y - centre.y) < 1)
        return (guint32) quo_thing_index (item->id);
    }
  g_assert_not_reached ();
}

static guint
count_concurrent_writes (QuoTrace *trace)
{
  g_autoptr (QuoCones) cones = quo_cones_new (trace);
  guint n = 0;
  QuoNote note;

  for (guint32 a = 0; a < quo_trace_length (trace); a++)
    {
      if (quo_trace_note (trace, a, &note) != QUO_MEANS_WRITTEN)
        continue;
      quo_cones_select (cones, a);
      for (guint32 b = 0; b < a; b++)
        n += quo_trace_note (trace, b, &note) == QUO_MEANS_WRITTEN
             && quo_cones_place (cones, b) == QUO_CONE_CONCURRENT;
    }
  return n;
}

static void
check_pair (QuoRun *run, const char *sentence)
{
  g_autoptr (QuoScene) scene = fixture_picture ("space-time", run);
  QuoTrace *trace = quo_run_trace (run);
  guint n_rings = 0;
  char buffer[32];
  QuoNote note;

  g_autofree char *text = quo_scene_to_text (scene);

  g_assert_cmpuint (fixture_count (text, "^ *text .*\"(writes|holds) "), ==, 0);
  fixture_find_text (scene, "concurrent");
  for (guint i = 0; i < scene->items->len; i++)
    {
      const QuoItem *item = quo_scene_item (scene, i);

      if (item->primitive != QUO_PRIMITIVE_ELLIPSE || item->style != QUO_STYLE_TEXT_STRONG)
        continue;

      guint32 event = find_ringed (scene, item);
      guint node = quo_trace_node (trace, event), number = 0;

      for (guint32 k = 0; k <= event; k++)
        number += quo_trace_node (trace, k) == node
                  && (quo_trace_kind (trace, k) == QUO_EVENT_COMMAND
                      || quo_trace_kind (trace, k) == QUO_EVENT_DELIVER);

      g_autofree char *name
        = g_strdup_printf (" %s\\.%u ", quo_trace_label (trace, node, buffer), number);
      /* The script has one command every 20 ms, and names a local event after its position. */
      g_autofree char *given
        = g_strdup_printf ("“v%d”",
                           (int) (quo_trace_time (trace, event) / QUO_MILLISECOND / 20 - 1));
      guint32 local = quo_trace_next_note (trace, QUO_MEANS_LOCAL_EVENT, event, &note);
      gboolean is_named
        = local != QUO_NO_EVENT && quo_trace_step (trace, local) == quo_trace_step (trace, event);

      g_assert_true (g_regex_match_simple (is_named ? given : name, sentence, 0, 0));
      n_rings++;
    }
  g_assert_cmpuint (n_rings, ==, 2);
}

/* The first two commands are concurrent, and the others are random. */
static QuoRun *
run_clocks (guint seed, const char *command)
{
  g_autoptr (GRand) random = g_rand_new_with_seed (seed);
  g_autoptr (GString) json = g_string_new (NULL);
  int n = g_rand_int_range (random, 2, 8);

  g_string_printf (json,
                   "{'quorate': 1, 'protocol': 'vector-clocks', 'until': '1s', 'network':"
                   " {'latency': '30ms'}, 'nodes': {'count': %d, 'prefix': 'n'}, 'script': [",
                   n);
  for (int i = 0; i < 2 + (int) seed; i++)
    {
      int node = i < 2 ? i : g_rand_int_range (random, 0, n);

      g_string_append_printf (json, "%s{'at': '%dms', 'node': 'n%d', 'do': ", i > 0 ? ", " : "",
                              20 * (i + 1), node + 1);
      if (i < 2 || g_rand_boolean (random))
        g_string_append_printf (json, "%s: 'v%d'}", command, i);
      else
        g_string_append_printf (json, "'send', 'to': 'n%d'}", (node + 1) % n + 1);
    }
  return fixture_run (g_string_append (json, "]}")->str);
}

static void
test_pair (void)
{
  for (guint seed = 0; seed < N_SEEDS; seed++)
    {
      g_autoptr (QuoRun) events = run_clocks (seed, "'local', 'name'");
      g_autoptr (QuoRun) writes = run_clocks (seed, "'update', 'value'");
      const char *sentence = quo_run_answer (writes)->sentence;
      guint n = count_concurrent_writes (quo_run_trace (writes));
      g_autofree char *count = g_strdup_printf ("(one of %u such pairs of writes)", n);

      g_test_message ("%s", sentence);
      g_assert_true (g_str_has_suffix (sentence, n > 1 ? count : "are concurrent"));
      check_pair (writes, sentence);
      check_pair (events, quo_run_answer (events)->sentence);
    }
}

static void
test_concluded_pair (void)
{
  static const char *const cases[][2] = { { "vector-clocks-abc", "a2" },
                                          { "vector-clocks-abc", "b1" },
                                          { "vector-clocks-all-keys", "c" },
                                          { "vector-clocks-all-keys", "b3" },
                                          { "vector-clocks-past-and-future", NULL } };

  for (guint c = 0; c < G_N_ELEMENTS (cases); c++)
    {
      g_autoptr (QuoRun) run = fixture_shipped (cases[c][0]);
      g_autoptr (QuoScene) scene = fixture_picture ("space-time", run);
      QuoBox name = cases[c][1] != NULL ? fixture_find_text (scene, cases[c][1])
                                        : (QuoBox){ 0, 0, 1e6F, 1e6F };
      guint n_rings = 0;

      for (guint i = 0; i < scene->items->len; i++)
        {
          QuoBox box = quo_scene_get_bounds (scene, i);

          n_rings += quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_ELLIPSE
                     && quo_scene_get_style (scene, i) == QUO_STYLE_TEXT_STRONG
                     && quo_boxes_overlap (&box, &name);
        }
      g_assert_cmpuint (n_rings, ==, cases[c][1] != NULL);
    }
}

static gboolean
has_title (QuoScene *scene, guint index, const char *prefix)
{
  const QuoItem *item = quo_scene_item (scene, index);

  return item->primitive == QUO_PRIMITIVE_RECTANGLE
         && g_str_has_prefix (quo_scene_string (scene, item->title), prefix);
}

/* Counts the chips of skipped changes, none of which may cover an event. */
static guint
count_skips (QuoScene *scene)
{
  guint n = 0;

  for (guint i = 0; i < scene->items->len; i++)
    {
      if (!has_title (scene, i, "changes that are not drawn"))
        continue;

      QuoBox chip = quo_scene_get_bounds (scene, i);

      n++;
      for (guint k = 0; k < scene->items->len; k++)
        {
          QuoPoint at = *quo_scene_points (scene, quo_scene_item (scene, k));

          if (quo_scene_get_primitive (scene, k) == QUO_PRIMITIVE_ELLIPSE
              && quo_scene_get_style (scene, k) == QUO_STYLE_EVENT)
            g_assert_false (quo_boxes_overlap (&chip, &(QuoBox){ at.x, at.y, 0, 0 }));
        }
    }
  return n;
}

/* Both layouts of an export have room for skipped changes: wrapped rows, and an excerpt. */
static void
test_skipped_changes (void)
{
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);

  for (guint seed = 1; seed <= N_SEEDS; seed++)
    {
      g_autofree char *json = g_strdup_printf (
        "{'quorate': 1, 'protocol': 'raft', 'until': '4s', 'seed': %u, 'nodes': ['A', 'B', 'C'],"
        " 'clients': [{'id': 'scheduler', 'workload': {'rate': '10/s', 'reads': 0.3}}],"
        " 'script': [{'at': '1500ms', 'do': 'pause', 'node': '@leader', 'lasts': '900ms'}]}",
        seed);
      g_autoptr (QuoRun) run = fixture_run (json);
      g_autoptr (QuoDiagram) diagram = fixture_diagram ("space-time", run);
      QuoPicture picture
        = { .width = seed % 2 == 0 ? 2300 : 0, .is_whole = TRUE, .is_folded = TRUE };
      g_autoptr (QuoScene) scene = quo_picture_draw (diagram, &picture, metrics);
      g_autofree char *text = quo_scene_to_text (scene);

      g_test_message ("seed %u", seed);
      g_assert_cmpuint (count_skips (scene), >, 0);
      g_assert_false (
        g_strv_contains (quo_scene_get_omissions (scene), "the values of the nodes do not fit"));
      g_assert_cmpuint (fixture_count (text, "^ *text .*\"(becomes leader|commits x)"), ==, 0);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  generated_add_cases ("/ui/diagram/subjects/network-names-its-moment", 10, 42,
                       network_names_its_moment);
  g_test_add_func ("/ui/diagram/subjects/network-shows-the-decisive-moment", test_decisive_moment);
  g_test_add_func ("/ui/diagram/subjects/gossip-repeats-no-card", test_gossip_labels);
  g_test_add_func ("/ui/diagram/subjects/spread-draws-partitions", test_partitions);
  g_test_add_func ("/ui/diagram/subjects/partition-within-a-round", test_partition_within_a_round);
  g_test_add_func ("/ui/diagram/subjects/the-named-pair-is-marked-and-counted", test_pair);
  g_test_add_func ("/ui/diagram/subjects/skipped-changes-have-room", test_skipped_changes);
  g_test_add_func ("/ui/diagram/subjects/a-conclusion-names-its-own-pair", test_concluded_pair);
  return g_test_run ();
}
