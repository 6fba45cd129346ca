/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The strip of States shows the sides of each partition, a candidate's rising terms, and the true
 * number of nodes in each role. */

#include "fixture.h"
#include "picture.h"
#include "scene-check.h"

#include "common/sample.h"
#include "run/index.h"
#include "scene/scene-private.h"

#include <math.h>
#include <string.h>

#define NODES_MAX 9

static QuoRun *
run_raft (guint n_nodes, const char *until, const char *script)
{
  g_autofree char *text = g_strdup_printf (
    "{'quorate': 1, 'protocol': 'raft', 'seed': 2, 'until': '%s', 'network': {'latency': '10ms'},"
    " 'nodes': {'count': %u, 'prefix': 'S'},"
    " 'script': [{'at': '10ms', 'do': 'fire', 'node': 'S1', 'timer': 'election'}, %s]}",
    until, n_nodes, script);

  return fixture_run (text);
}

/* Returns the middle of the row of @node. Its name there is the lowest in the picture. */
static float
find_row (QuoScene *scene, guint node)
{
  g_autofree char *name = g_strdup_printf ("S%u", node + 1);
  float y = 0;

  for (guint i = 0; i < scene->items->len; i++)
    if (g_str_equal (quo_scene_get_text (scene, i), name))
      {
        QuoBox box = quo_scene_get_bounds (scene, i);

        y = fmaxf (y, box.y + box.height / 2);
      }
  return y;
}

static guint
count_walls_between (GArray *walls, float one, float other)
{
  guint n = 0;

  quo_each (const PictureMark, wall, walls)
    n += wall->tail.y > fminf (one, other) && wall->tail.y < fmaxf (one, other);
  return n;
}

/* The rows keep their order. With two sides, an odd number of lines lies between two rows exactly if
 * their nodes are apart. */
static void
check_sides (QuoScene *scene, guint n_nodes, guint members, const char *names)
{
  g_autoptr (GArray) walls = picture_list (scene, QUO_LANDMARK_INTERVAL);

  g_assert_cmpuint (walls->len, >=, 1);
  for (guint node = 1; node < n_nodes; node++)
    g_assert_cmpfloat (find_row (scene, node - 1), <, find_row (scene, node));
  g_assert_cmpstr (g_array_index (walls, PictureMark, 0).title, ==, names);
  for (guint one = 0; one < n_nodes; one++)
    for (guint other = 0; other < one; other++)
      g_assert_cmpuint (count_walls_between (walls, find_row (scene, one), find_row (scene, other))
                          % 2,
                        ==, (members >> one ^ members >> other) & 1);
}

/* Lists the nodes whose bit in @members is @bit. */
static char *
list_side (guint n_nodes, guint members, guint bit, const char *quote)
{
  GString *text = g_string_new (NULL);

  for (guint node = 0; node < n_nodes; node++)
    if ((members >> node & 1) == bit)
      g_string_append_printf (text, "%s%sS%u%s", text->len > 0 ? ", " : "", quote, node + 1, quote);
  return g_string_free (text, FALSE);
}

static void
lines_divide_the_sides (void)
{
  g_autoptr (GRand) random = g_rand_new_with_seed (1);

  for (guint i = 0; i < sample_size (20, 100); i++)
    {
      guint n = (guint) g_rand_int_range (random, 3, NODES_MAX + 1);
      /* S1 is always on side 0. */
      guint members = 2 * (guint) g_rand_int_range (random, 1, 1 << (n - 1));
      g_autofree char *one = list_side (n, members, 0, "'");
      g_autofree char *other = list_side (n, members, 1, "'");
      g_autofree char *script = g_strdup_printf (
        "{'at': '300ms', 'do': 'partition', 'groups': [[%s], [%s]], 'lasts': '1200ms'}", one,
        other);
      g_autofree char *first = list_side (n, members, 0, "");
      g_autofree char *second = list_side (n, members, 1, "");
      g_autofree char *names = g_strconcat (first, " | ", second, NULL);
      g_autoptr (QuoRun) run = run_raft (n, "2s", script);
      g_autoptr (QuoDiagram) diagram = fixture_diagram ("states", run);
      g_autoptr (QuoScene) picture = fixture_picture ("states", run);
      g_autoptr (QuoScene) pane
        = fixture_draw (diagram, &(QuoView){ .viewport.width = 1066, .viewport.height = 560 });

      check_sides (picture, n, members, names);
      check_sides (pane, n, members, names);
      g_assert_true (fixture_says (picture, names));
      shot_check_overlaps (&(Shot){ script, run, picture });
    }
}

static void
overlapping_faults_add_sides (void)
{
  g_autoptr (QuoRun) run
    = run_raft (5, "3s",
                "{'at': '300ms', 'do': 'partition', 'groups': [['S1', 'S2'], ['S3', 'S4', 'S5']],"
                " 'lasts': '1500ms'}, {'at': '1s', 'do': 'isolate', 'node': 'S5'}");
  g_autoptr (QuoScene) scene = fixture_picture ("states", run);

  g_assert_cmpfloat (fixture_find_text (scene, "S1, S2 | S3, S4, S5").x, <,
                     fixture_find_text (scene, "S1, S2 | S3, S4 | S5").x);
  g_assert_cmpfloat (fixture_find_text (scene, "S1, S2 | S3, S4 | S5").x, <,
                     fixture_find_text (scene, "S1, S2, S3, S4 | S5").x);
}

static void
large_cluster_counts_the_sides (void)
{
  g_autoptr (QuoRun) run
    = run_raft (13, "1s",
                "{'at': '300ms', 'do': 'partition', 'groups': [['S1', 'S2', 'S3', 'S4'],"
                " ['S5', 'S6', 'S7', 'S8', 'S9', 'S10', 'S11', 'S12', 'S13']]}");
  g_autoptr (QuoScene) scene = fixture_picture ("states", run);

  g_assert_true (fixture_says (scene, "partition 4 | 9 nodes"));
}

/* Returns the numbers in the texts on the row of @node, from left to right. */
static char *
read_numbers (QuoScene *scene, guint node)
{
  GString *numbers = g_string_new (NULL);
  float y = find_row (scene, node);

  for (guint i = 0; i < scene->items->len; i++)
    {
      const char *text = quo_scene_get_text (scene, i), *digits = strpbrk (text, "0123456789");
      QuoBox box = quo_scene_get_bounds (scene, i);

      if (digits != NULL && *text != 'S' && box.y < y && y < box.y + box.height)
        g_string_append_printf (numbers, " %s ", digits);
    }
  return g_string_free (numbers, FALSE);
}

/* An isolated node's row has every term that it has completed, or their range. */
static void
candidate_shows_its_terms (void)
{
  static const char *const ends[] = { "1200ms", "2s", "5s", "12s", "40s" };

  for (guint i = 0; i < G_N_ELEMENTS (ends); i++)
    {
      g_autoptr (QuoRun) run
        = run_raft (3, ends[i], "{'at': '200ms', 'do': 'isolate', 'node': 'S3'}");
      g_autoptr (QuoScene) scene = fixture_picture ("states", run);
      g_autofree char *numbers = read_numbers (scene, 2);
      int last
        = (int) quo_trace_index_span_at (quo_run_index (run), 2, quo_run_n_events (run)).epoch;
      g_autofree char *range = g_strdup_printf (" 2–%d ", last);
      g_autoptr (GString) each = g_string_new (NULL);

      for (int term = 2; term < last; term++)
        g_string_append_printf (each, " %d ", term);
      g_assert_cmpint (last, >, 3);
      g_assert_nonnull (strstr (numbers, i < 3 ? each->str : range));
    }
}

/* Returns the index of the area of @role in a large cluster. */
static guint
find_share (QuoScene *scene, const char *role)
{
  for (guint i = 0; i < scene->items->len; i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_POLYGON
        && g_strcmp0 (quo_scene_get_label (scene, i), role) == 0)
      return i;
  g_assert_not_reached ();
}

/* Returns the height of the polygon @index at @x. A count has no slopes. */
static double
measure_share (QuoScene *scene, guint index, double x)
{
  const QuoItem *item = &g_array_index (scene->items, QuoItem, index);
  const QuoPoint *points = quo_scene_points (scene, item);
  double height = 0;

  for (guint i = 1; i < item->n_points; i++)
    {
      QuoPoint from = points[i - 1], to = points[i];

      g_assert_true (from.x == to.x || from.y == to.y);
      if ((from.x <= x) != (to.x <= x))
        height += from.x < to.x ? from.y : -from.y;
    }
  return height;
}

/* Returns in how many separate periods exactly @n of @n_nodes have @role. */
static guint
count_periods (QuoScene *scene, const char *role, const char *top_role, guint n, guint n_nodes)
{
  guint index = find_share (scene, role), n_periods = 0;
  QuoBox top = quo_scene_get_bounds (scene, find_share (scene, top_role));
  gboolean was_met = FALSE;

  for (guint i = 0; i < 20.0 * top.width; i++)
    {
      double share = measure_share (scene, index, top.x + i / 20.0) / top.height;
      gboolean is_met = lround (share * n_nodes) == n;

      n_periods += is_met && !was_met;
      was_met = is_met;
    }
  return n_periods;
}

/* In the longer run, a transaction takes less than a px. */
static void
every_transaction_has_all_participants (void)
{
  const guint n_nodes = 16, n_writes = 20;

  for (guint seconds = 20; seconds <= 120; seconds += 100)
    {
      g_autoptr (GString) text = g_string_new (NULL);

      g_string_printf (text,
                       "{'quorate': 1, 'protocol': 'two-phase-commit', 'until': '%us', 'nodes': %u,"
                       " 'clients': [{'id': 'c'}],"
                       " 'network': {'latency': {'uniform': ['16ms', '24ms']}}, 'script': [",
                       seconds, n_nodes);
      for (guint i = 1; i <= n_writes; i++)
        g_string_append_printf (text,
                                "{'at': '%ums', 'do': 'write', 'client': 'c', 'key': 'x',"
                                " 'value': %u}%s",
                                i * seconds * 47, i, i < n_writes ? ", " : "]}");

      g_autoptr (QuoRun) run = fixture_run (text->str);
      g_autoptr (QuoScene) scene = fixture_picture ("states", run);

      g_assert_cmpuint (count_periods (scene, "prepared", "working", n_nodes - 1, n_nodes), ==,
                        n_writes);
    }
}

static void
long_run_shows_its_candidate (void)
{
  g_autoptr (QuoRun) run = run_raft (15, "20s", "{'at': '19990ms', 'do': 'crash', 'node': 'S2'}");
  g_autoptr (QuoScene) scene = fixture_picture ("states", run);

  g_assert_cmpuint (count_periods (scene, "candidate", "follower", 1, 15), ==, 1);
  g_assert_cmpuint (count_periods (scene, "leader", "follower", 1, 15), ==, 1);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/states-strip/lines-divide-the-sides", lines_divide_the_sides);
  g_test_add_func ("/states-strip/overlapping-faults-add-sides", overlapping_faults_add_sides);
  g_test_add_func ("/states-strip/a-large-cluster-counts-the-sides",
                   large_cluster_counts_the_sides);
  g_test_add_func ("/states-strip/a-candidate-shows-its-terms", candidate_shows_its_terms);
  g_test_add_func ("/states-strip/every-transaction-has-all-participants",
                   every_transaction_has_all_participants);
  g_test_add_func ("/states-strip/a-long-run-shows-its-candidate", long_run_shows_its_candidate);
  return picture_run_tests ();
}
