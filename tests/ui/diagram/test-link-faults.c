/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* How Sequence and Space-time draw partitions and cut links. The expected walls come from the
 * script alone. */

#include "fixture.h"

#include "base/each.h"
#include "diagram/pages/picture/picture.h"
#include "scene/scene-private.h"

#include <math.h>

#define N_SCRIPTS 60
#define N_NODES   5
#define N_PERIODS 6   /* Faults change between periods, and each period has one message. */
#define PERIOD    100 /* ms */

typedef struct
{
  gboolean are_apart[N_PERIODS][N_NODES][N_NODES];
  GString *text;
} SplitScript;

typedef struct
{
  QuoScene *scene;
  gboolean is_sideways;
  double lanes[N_NODES]; /* by node */
} WalledLanes;

static void
append_group (GString *text, guint nodes)
{
  g_string_append_c (text, '[');
  for (int node = 0; node < N_NODES; node++)
    if ((nodes >> node & 1) != 0)
      g_string_append_printf (text, "'%c'%s", 'A' + node, nodes >> node > 1 ? ", " : "]");
}

static void
add_fault (SplitScript *script, GRand *rand)
{
  int from = g_rand_int_range (rand, 0, N_PERIODS), length = g_rand_int_range (rand, 1, 5);
  int kind = g_rand_int_range (rand, 0, 8), node = g_rand_int_range (rand, 0, N_NODES);
  gboolean isolates_all = kind == 0, isolates_one = kind > 3;
  guint all = (1U << N_NODES) - 1;
  guint side = isolates_one ? 1U << node : (guint) g_rand_int_range (rand, 1, (int) all);

  g_string_append_printf (script->text, "{'at': '%dms', 'lasts': '%dms', ", from * PERIOD + 1,
                          length * PERIOD);
  if (isolates_all)
    g_string_append (script->text, "'do': 'isolate', 'node': '@all'}, ");
  else if (isolates_one)
    g_string_append_printf (script->text, "'do': 'isolate', 'node': '%c'}, ", 'A' + node);
  else
    {
      append_group (g_string_append (script->text, "'do': 'partition', 'groups': ["), side);
      append_group (g_string_append (script->text, ", "), all & ~side);
      g_string_append (script->text, "]}, ");
    }
  for (int period = from; period < MIN (from + length, N_PERIODS); period++)
    for (int a = 0; a < N_NODES; a++)
      for (int b = 0; b < N_NODES; b++)
        script->are_apart[period][a][b] |= isolates_all || (side >> a & 1) != (side >> b & 1);
}

static SplitScript
generate_script (guint seed)
{
  g_autoptr (GRand) rand = g_rand_new_with_seed (seed);
  SplitScript script = { .text = g_string_new (NULL) };

  g_string_printf (script.text,
                   "{'quorate': 1, 'protocol': 'vector-clocks', 'until': '%dms',"
                   " 'nodes': ['A', 'B', 'C', 'D', 'E'], 'script': [",
                   N_PERIODS * PERIOD);
  for (int n = g_rand_int_range (rand, 1, 6); n > 0; n--)
    add_fault (&script, rand);
  for (int period = 0; period < N_PERIODS; period++)
    {
      int from = g_rand_int_range (rand, 0, N_NODES);
      int to = (from + g_rand_int_range (rand, 1, N_NODES)) % N_NODES;

      g_string_append_printf (script.text, "{'at': '%dms', 'do': 'send', 'node': '%c', 'to': '%c'}",
                              period * PERIOD + PERIOD / 2, 'A' + from, 'A' + to);
      g_string_append (script.text, period + 1 < N_PERIODS ? ", " : "]}");
    }
  return script;
}

/* Returns @point with x across the lanes and y along them. */
static QuoPoint
turn_upright (const WalledLanes *drawn, QuoPoint point)
{
  return drawn->is_sideways ? (QuoPoint){ point.y, point.x } : point;
}

/* Counts the walls that stand between @one and @other, at the place @along of the time axis. */
static guint
count_walls (const WalledLanes *drawn, double one, double other, double along)
{
  guint n = 0;
  QuoPoint start, end;

  for (guint i = 0; i < quo_scene_get_n_items (drawn->scene); i++)
    if (quo_scene_get_style (drawn->scene, i) == QUO_STYLE_LINK_CUT
        && quo_scene_get_ends (drawn->scene, i, &start, &end))
      {
        start = turn_upright (drawn, start);
        end = turn_upright (drawn, end);

        gboolean is_between = fmin (one, other) + 1 < start.x && start.x < fmax (one, other) - 1;

        n += is_between && start.y <= along && along <= end.y;
      }
  return n;
}

/* Whether the lanes from @from to @to are apart from all others. */
static gboolean
is_enclosed (const WalledLanes *drawn,
             const SplitScript *script,
             int period,
             double from,
             double to)
{
  for (int a = 0; a < N_NODES; a++)
    for (int b = 0; b < N_NODES; b++)
      if (from <= drawn->lanes[a] && drawn->lanes[a] <= to
          && (drawn->lanes[b] < from || drawn->lanes[b] > to) && !script->are_apart[period][a][b])
        return FALSE;
  return TRUE;
}

/* A gap has one wall if enclosed lanes end or begin there, and otherwise none. */
static void
check_gaps (const WalledLanes *drawn, const SplitScript *script, int period, double along)
{
  for (int node = 0; node + 1 < N_NODES; node++)
    {
      double lane = drawn->lanes[node], next = drawn->lanes[node + 1];
      gboolean is_closed = FALSE;

      g_assert_cmpfloat (lane, <, next);
      for (int far = 0; far < N_NODES; far++)
        is_closed |= far <= node ? is_enclosed (drawn, script, period, drawn->lanes[far], lane)
                                 : is_enclosed (drawn, script, period, next, drawn->lanes[far]);
      g_assert_cmpuint (count_walls (drawn, lane, next, along), ==, is_closed);
    }
}

static void
check_walls (const char *view, const SplitScript *script)
{
  g_autoptr (QuoRun) run = fixture_run (script->text->str);
  g_autoptr (QuoDiagram) diagram = fixture_diagram (view, run);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoScene) scene
    = quo_picture_draw (diagram, &(QuoPicture){ .is_whole = TRUE }, metrics);
  WalledLanes drawn = { .scene = scene, .is_sideways = g_str_equal (view, "space-time") };
  QuoTrace *trace = quo_run_trace (run);
  guint n_arrows = 0;

  for (int node = 0; node < N_NODES; node++)
    {
      QuoBox name = fixture_find_text (scene, (char[]){ (char) ('A' + node), '\0' });

      drawn.lanes[node] = turn_upright (&drawn, (QuoPoint){ name.x, name.y }).x;
    }
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      const QuoItem *item = quo_scene_item (scene, i);
      QuoPoint tail, head;

      if (item->head == QUO_HEAD_NONE || quo_thing_kind (item->id) != QUO_THING_EVENT)
        continue;

      QuoTime sent = quo_trace_time (trace, (guint32) quo_thing_index (item->id));

      g_assert_true (quo_scene_get_ends (scene, i, &tail, &head));
      tail = turn_upright (&drawn, tail);
      head = turn_upright (&drawn, head);
      check_gaps (&drawn, script, (int) (sent / QUO_MILLISECOND / PERIOD), (tail.y + head.y) / 2);
      /* A message that arrives may pass enclosed lanes, but never just one of their walls. */
      g_assert_cmpuint (count_walls (&drawn, tail.x, head.x, (tail.y + head.y) / 2), !=, 1);
      n_arrows++;
    }
  g_assert_cmpuint (n_arrows, ==, N_PERIODS);
}

static void
walls_combine_the_faults (gconstpointer view)
{
  for (guint seed = 1; seed <= N_SCRIPTS; seed++)
    {
      SplitScript script = generate_script (seed);

      g_test_message ("%s", script.text->str);
      check_walls (view, &script);
      g_string_free (script.text, TRUE);
    }
}

static void
a_two_way_cut_is_named_once (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'vector-clocks', 'until': '1s', 'nodes': ['A', 'B', 'C'],"
    " 'script': [{'at': '50ms', 'do': 'send', 'node': 'A', 'to': 'B'},"
    " {'at': '100ms', 'do': 'cut', 'from': 'A', 'to': 'B', 'lasts': '100ms'},"
    " {'at': '300ms', 'do': 'cut', 'from': 'B', 'to': 'C', 'one-way': true},"
    " {'at': '300ms', 'do': 'cut', 'from': 'C', 'to': 'A', 'one-way': true},"
    " {'at': '400ms', 'do': 'restore', 'from': 'C', 'to': 'B'},"
    " {'at': '500ms', 'do': 'send', 'node': 'A', 'to': 'B'}]}");
  static const char *const labels[]
    = { "A ↔ B cut", "A ↔ B restored", "B → C cut", "C → A cut", "B → C restored" };
  g_autoptr (QuoScene) scene = fixture_picture ("space-time", run);
  guint n = 0;

  quo_each (const QuoItem, item, scene->items)
    if (item->primitive == QUO_PRIMITIVE_TEXT && quo_thing_kind (item->id) == QUO_THING_EVENT)
      n += quo_trace_kind (quo_run_trace (run), (guint32) quo_thing_index (item->id))
           == QUO_EVENT_LINKS;
  g_assert_cmpuint (n, ==, G_N_ELEMENTS (labels));
  for (guint i = 0; i < G_N_ELEMENTS (labels); i++)
    g_assert_true (fixture_says (scene, labels[i]));
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_data_func ("/ui/diagram/link-faults/walls/sequence", "sequence",
                        walls_combine_the_faults);
  g_test_add_data_func ("/ui/diagram/link-faults/walls/space-time", "space-time",
                        walls_combine_the_faults);
  g_test_add_func ("/ui/diagram/link-faults/two-way-cut", a_two_way_cut_is_named_once);
  return g_test_run ();
}
