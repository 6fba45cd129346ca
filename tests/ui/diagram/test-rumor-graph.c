/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The graph of gossip on generated runs of 3 to 250 nodes: its colours and arrows against a plain
 * replay, and the places of its discs. */

#include "answer/experiment/investigate.h"
#include "fixture.h"
#include "picture.h"

#include "common/sample.h"
#include "contract/meaning.h"
#include "diagram/pages/picture/view-choice.h"
#include "diagram/views/network/pin.h"
#include "trace/flights.h"
#include "json/members.h"

#include <math.h>
#include <string.h>

#define NODES_MAX    250
#define N_TOPOLOGIES 11
#define INTERVAL     (100 * QUO_MILLISECOND)
#define NOBODY       G_MAXUINT

/* This program replaces the system's sine and cosine, so that it can change their last bit. */
static gboolean is_last_bit_changed;
static guint n_changed_bits;

static double
round_result (long double exact)
{
  n_changed_bits += is_last_bit_changed;
  return is_last_bit_changed ? nextafter ((double) exact, n_changed_bits % 3 == 0 ? -2 : 2)
                             : (double) exact;
}

#pragma GCC visibility push(default)
void sincos (double x, double *ret_sin, double *ret_cos);

double
sin (double x)
{
  return round_result (sinl (x));
}

double
cos (double x)
{
  return round_result (cosl (x));
}

void
sincos (double x, double *ret_sin, double *ret_cos)
{
  *ret_sin = round_result (sinl (x));
  *ret_cos = round_result (cosl (x));
}
#pragma GCC visibility pop

static guint
pick (GRand *random, guint low, guint high)
{
  return (guint) g_rand_int_range (random, (int) low, (int) high + 1);
}

static char *
make_links (GRand *random, guint n)
{
  GString *text = g_string_new ("{'links': [['n1', 'n2']");

  for (guint node = 3; node <= n; node++)
    g_string_append_printf (text, ", ['n%u', 'n%u']", pick (random, 1, node - 1), node);
  return g_string_free (g_string_append (text, "]}"), FALSE);
}

static char *
make_topology (GRand *random, guint kind, guint n)
{
  switch (n < 6 && kind >= 6 ? kind - 5 : kind)
    {
    case 0:
      return g_strdup ("'complete'");
    case 1:
      return g_strdup ("'ring'");
    case 2:
      return g_strdup_printf ("{'star': {'centre': 'n%u'}}", pick (random, 1, n));
    case 3:
      return g_strdup_printf ("{'grid': {'width': %u}}", pick (random, 1, n / 2));
    case 4:
      return g_strdup ("{'grid': {'wrap': true}}");
    case 5:
      return g_strdup_printf ("{'tree': {'branches': %u}}", pick (random, 2, MIN (n - 1, 9)));
    case 6:
      return g_strdup_printf ("{'random-regular': {'degree': %u}}", 2 * pick (random, 1, 2));
    case 7:
      return g_strdup_printf ("{'erdos-renyi': {'p': %ue-2}}",
                              (100U << pick (random, 0, n < 20 ? 2 : 4)) / n + 1);
    case 8:
      return g_strdup ("{'small-world': {'degree': 4, 'rewire': 0.2}}");
    case 9:
      return g_strdup_printf ("{'scale-free': {'links': %u}}", pick (random, 1, 3));
    default:
      return make_links (random, n);
    }
}

/* One to three updates of one key, and sometimes a crash or a partition. */
static char *
make_script (GRand *random, guint n)
{
  GString *text = g_string_new (NULL);
  guint victim = pick (random, 1, n), n_updates = pick (random, 0, 3) % 3 + 1;

  for (guint i = 0; i < n_updates; i++)
    g_string_append_printf (text,
                            "%s{'at': '%ums', 'do': 'update', 'node': 'n%u', 'key': 'news',"
                            " 'value': 'v%u'}",
                            i > 0 ? ", " : "", 20 + 70 * i, pick (random, 1, n), i);
  if (pick (random, 0, 2) == 0)
    g_string_append_printf (text,
                            ", {'at': '450ms', 'do': 'crash', 'node': 'n%u'},"
                            " {'at': '750ms', 'do': 'restart', 'node': 'n%u'}",
                            victim, victim);
  if (pick (random, 0, 3) == 0)
    g_string_append_printf (text, ", {'at': '800ms', 'do': 'isolate', 'node': 'n%u'}",
                            pick (random, 1, n));
  return g_string_free (text, FALSE);
}

/* Consecutive seeds go through the topologies, and every eleven of them through the sizes. */
static QuoRun *
generate (guint seed)
{
  static const guint sizes[][2]
    = { { 13, 64 }, { 100, 100 }, { 3, 12 }, { 65, 99 }, { 101, 250 }, { 3, 30 }, { 250, 250 } };
  static const char *const modes[] = { "push", "pull", "push-pull" };
  g_autoptr (GRand) random = g_rand_new_with_seed (seed);
  const guint *size = sizes[(seed + seed / N_TOPOLOGIES) % G_N_ELEMENTS (sizes)];
  guint n = pick (random, size[0], size[1]), mode = pick (random, 0, 2), form = pick (random, 0, 7);
  g_autofree char *topology = make_topology (random, seed % N_TOPOLOGIES, n);
  g_autofree char *script = make_script (random, n);
  g_autofree char *json = g_strdup_printf (
    "{'quorate': 1, 'protocol': 'gossip', 'seed': %u, 'until': '1500ms', 'nodes': %u,"
    " 'options': {'interval': '100ms', 'mode': '%s', 'cycle': '%s', %s},"
    " 'network': {'latency': {'uniform': ['5ms', '40ms']}, 'loss': %s, 'topology': %s},"
    " 'script': [%s]}",
    seed, n, modes[mode], form & 1 ? "synchronous" : "asynchronous",
    form & 2 ? "'strategy': 'anti-entropy'" : "'k': 2", form & 4 ? "0.1" : "0", topology, script);

  g_test_message ("%s", json);
  return fixture_run (json);
}

/* What a node holds, according to the replay. */
typedef struct
{
  gint64 value; /* 0: nothing */
  gint64 before;
  gint64 lost; /* what it has lost, if it holds nothing. The next two are then about that */
  guint informer;
  QuoTime since;
} Truth;

static gint64
read_value (QuoReplay *replay, guint node)
{
  int field
    = quo_declaration_find_use (quo_trace_declaration (quo_replay_trace (replay)), QUO_USE_STORE);
  const QuoTable *table = quo_replay_table (replay, node, (guint) field);

  if (quo_replay_life (replay, node) == QUO_LIFE_DOWN || table == NULL
      || quo_table_n_rows (table) == 0)
    return 0;
  return quo_table_nth (table, 0, &(gint64){ 0 })[0];
}

/* Replays event by event, and notes the delivery with which each value changes. */
static void
read_truth (QuoRun *run, QuoTime time, Truth *ret_nodes)
{
  QuoTrace *trace = quo_run_trace (run);
  g_autoptr (QuoReplay) replay = quo_run_new_replay (run);
  gint64 stored[NODES_MAX] = { 0 };
  QuoEvent event, cause;

  for (guint32 i = 0; i < quo_trace_length (trace) && quo_trace_time (trace, i) <= time; i++)
    {
      guint node = quo_trace_node (trace, i);

      quo_replay_seek (replay, i + 1);
      if (node >= quo_trace_n_nodes (trace) || read_value (replay, node) == ret_nodes[node].value)
        continue;

      Truth now = { read_value (replay, node), stored[node], 0, NOBODY, quo_trace_time (trace, i) };

      if (now.value == 0)
        {
          ret_nodes[node].lost = ret_nodes[node].value;
          ret_nodes[node].value = 0;
          continue;
        }
      quo_trace_read (trace, quo_trace_step (trace, i), &event);
      if (event.kind == QUO_EVENT_DELIVER)
        {
          quo_trace_read (trace, event.cause, &cause);
          now.informer = cause.node;
        }
      stored[node] = now.value;
      ret_nodes[node] = now;
    }
}

typedef struct
{
  QuoPoint at;
  double radius;
  const QuoItem *fill;
  const QuoItem *dot; /* of the value that it held before, or NULL */
  const QuoItem *rim; /* of the value that it has lost, or NULL */
  gboolean has_ring;
} Disc;

static void
read_discs (QuoScene *scene, Disc *ret_discs)
{
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      const QuoItem *item = quo_scene_item (scene, i);
      const QuoPoint *points = quo_scene_points (scene, item);
      guint64 id = quo_scene_get_id (scene, i);

      if (id == 0 || quo_thing_kind (id) != QUO_THING_PARTICIPANT
          || item->primitive != QUO_PRIMITIVE_ELLIPSE || item->opacity < 1)
        continue;

      Disc *disc = &ret_discs[quo_thing_index (id)];

      if (disc->fill == NULL)
        *disc = (Disc){ points[0], points[1].x, item };
      else if (item->paint == QUO_PAINT_STROKE && item->style != QUO_STYLE_TEXT)
        disc->rim = item;
      else if (item->style == QUO_STYLE_VALUE)
        disc->dot = item;
      else if (item->style == QUO_STYLE_TEXT)
        disc->has_ring = TRUE;
    }
}

static double
distance (QuoPoint a, QuoPoint b)
{
  return hypotf (a.x - b.x, a.y - b.y);
}

/* Returns the sign that the legend draws before @text, or NULL. */
static const QuoItem *
find_sign (QuoScene *scene, const char *text)
{
  for (guint i = 1; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_id (scene, i) == 0 && g_strcmp0 (quo_scene_get_text (scene, i), text) == 0)
      return quo_scene_item (scene, i - 1);
  return NULL;
}

static void
assert_value_colour (QuoScene *scene, QuoTrace *trace, const QuoItem *item, gint64 value)
{
  g_autofree char *text = g_strconcat ("news = ", quo_trace_name (trace, value), NULL);
  const QuoItem *sign = find_sign (scene, text);

  g_assert_nonnull (sign);
  g_assert_nonnull (item);
  g_assert_cmpuint (item->style, ==, sign->style);
  g_assert_cmpuint (item->tint, ==, sign->tint);
  picture_count ("values", 1);
}

/* The first update is written at 20 ms. A long scale names only some of the rounds. */
static void
assert_round_colour (QuoScene *scene, QuoRun *run, const QuoItem *fill, QuoTime since)
{
  const char *cycle
    = quo_json_get_text (quo_json_get (quo_scenario_json (quo_run_scenario (run)), "options"),
                         "cycle");
  QuoTime round = g_str_equal (cycle, "synchronous")
                    ? since / INTERVAL
                    : (since - 20 * QUO_MILLISECOND + INTERVAL - 1) / INTERVAL;

  g_assert_cmpuint (fill->style, ==, QUO_STYLE_ROUND);
  for (guint step = 0; step <= 15; step++)
    {
      g_autofree char *text = g_strdup_printf ("%u", step);
      const QuoItem *sign = find_sign (scene, text);

      g_assert_true (sign != NULL || step > 0);
      if (sign != NULL && step <= round)
        g_assert_cmpuint (fill->tint, >=, sign->tint);
      if (sign != NULL && step >= round)
        g_assert_cmpuint (fill->tint, <=, sign->tint);
    }
  picture_count ("rounds", 1);
}

static void
check_colours (QuoScene *scene, QuoRun *run, const Truth *truth, const Disc *discs)
{
  QuoTrace *trace = quo_run_trace (run);
  gboolean has_rivals = !fixture_says (scene, ", by round");

  for (guint node = 0; node < quo_trace_n_nodes (trace); node++)
    {
      const Disc *disc = &discs[node];
      gint64 value = truth[node].value, before = truth[node].before;
      gint64 latest = value != 0 ? value : truth[node].lost;
      const QuoItem *colour = value != 0 ? disc->fill : disc->rim;

      g_assert_nonnull (disc->fill);
      g_assert_cmpint (disc->fill->style == QUO_STYLE_ROUND || disc->fill->style == QUO_STYLE_VALUE,
                       ==, value != 0);
      g_assert_cmpint (disc->rim != NULL, ==, truth[node].lost != 0);
      g_assert_true (disc->rim == NULL || fixture_says (scene, "reached, then lost"));
      picture_count ("lost updates", disc->rim != NULL ? 1 : 0);
      g_assert_cmpint (disc->has_ring, ==, latest != 0 && truth[node].informer == NOBODY);
      if (latest != 0 && has_rivals)
        assert_value_colour (scene, trace, colour, latest);
      else if (latest != 0)
        assert_round_colour (scene, run, colour, truth[node].since);
      if (value != 0 && before != 0 && before != value)
        assert_value_colour (scene, trace, disc->dot, before);
      else
        g_assert_null (disc->dot);
    }
}

static guint
find_nearest (const Disc *discs, guint n, QuoPoint at)
{
  guint nearest = 0;

  for (guint node = 1; node < n; node++)
    if (distance (discs[node].at, at) < distance (discs[nearest].at, at))
      nearest = node;
  return nearest;
}

/* The arrows have no id, so that a click reaches the link beneath. */
static GArray *
list_arrows (QuoScene *scene)
{
  GArray *marks = picture_list (scene, QUO_LANDMARK_NONE);

  for (guint i = marks->len; i-- > 0;)
    if (g_array_index (marks, PictureMark, i).kind != QUO_LANDMARK_MESSAGE)
      g_array_remove_index_fast (marks, i);
  picture_count ("arrows", marks->len);
  return marks;
}

static gboolean
is_reached (const Truth *truth)
{
  return truth->value != 0 || truth->lost != 0;
}

/* With @are_all, only discs that nearly touch may lack their arrow. */
static void
check_arrows (QuoScene *scene, guint n, const Truth *truth, const Disc *discs, gboolean are_all)
{
  g_autoptr (GArray) arrows = list_arrows (scene);
  guint counts[NODES_MAX] = { 0 };

  quo_each (const PictureMark, arrow, arrows)
    {
      g_auto (GStrv) words = g_strsplit (arrow->title, " ", 0);
      guint node = (guint) g_ascii_strtoull (words[2] + 1, NULL, 10) - 1;
      guint informer = truth[node].informer;

      g_assert_true (is_reached (&truth[node]));
      g_assert_cmpuint (informer, ==, g_ascii_strtoull (words[0] + 1, NULL, 10) - 1);
      g_assert_cmpfloat (distance (arrow->tail, discs[informer].at), <, discs[node].radius + 7);
      g_assert_cmpfloat (distance (arrow->head, discs[node].at), <, discs[node].radius + 7);
      if (n <= 100)
        g_assert_cmpuint (find_nearest (discs, n, arrow->head), ==, node);
      g_assert_cmpuint (counts[node]++, ==, 0);
    }
  for (guint node = 0; are_all && node < n; node++)
    if (is_reached (&truth[node]) && truth[node].informer != NOBODY && counts[node] == 0)
      g_assert_cmpfloat (distance (discs[node].at, discs[truth[node].informer].at), <,
                         2 * discs[node].radius + 6);
}

static void
check_distances (guint n, const Disc *discs)
{
  for (guint i = 0; i < n; i++)
    {
      g_assert_cmpfloat (MIN (discs[i].at.x, 1160 - discs[i].at.x), >=, discs[i].radius);
      g_assert_cmpfloat (MIN (discs[i].at.y, 480 - discs[i].at.y), >=, discs[i].radius);
      for (guint k = 0; k < i; k++)
        g_assert_cmpfloat (distance (discs[i].at, discs[k].at), >=,
                           MAX (n <= 100 ? 22 : 0, 2 * discs[i].radius));
    }
}

static QuoView
make_view (QuoMedium medium, QuoTime time)
{
  QuoView view = { .viewport = { 1160, 480, .zoom = 1 },
                   .content.lowest = QUO_LEVEL_CONTEXT,
                   .interaction.time = time };

  quo_view_set_medium (&view, medium);
  return view;
}

/* One diagram draws all frames, backwards and forwards in time. */
static void
check_frames (QuoRun *run)
{
  static const guint times_ms[] = { 1500, 330, 700, 10 };
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
  guint n = quo_trace_n_nodes (quo_run_trace (run));

  for (guint i = 0; i < 2 * G_N_ELEMENTS (times_ms); i++)
    {
      QuoView view = make_view (i % 2 == 0 ? QUO_MEDIUM_PANE : QUO_MEDIUM_PICTURE,
                                times_ms[i / 2] * QUO_MILLISECOND);
      g_autoptr (QuoScene) scene = fixture_draw (diagram, &view);
      Truth truth[NODES_MAX] = { 0 };
      Disc discs[NODES_MAX] = { 0 };

      g_test_message ("frame %u", i);
      read_truth (run, view.interaction.time, truth);
      read_discs (scene, discs);
      check_colours (scene, run, truth, discs);
      check_arrows (scene, n, truth, discs, !fixture_says (scene, "Only the latest round"));
      check_distances (n, discs);
    }
}

static void
agrees_with_replay (gconstpointer seed)
{
  g_autoptr (QuoRun) run = generate (GPOINTER_TO_UINT (seed));

  check_frames (run);
}

/* n2 has the update from round 1 on. It is down at 700 ms, and up without the update at the end. */
static void
a_lost_update_leaves_a_rim (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'gossip', 'until': '1500ms', 'nodes': 3, 'options': {'interval':"
    " '100ms', 'cycle': 'synchronous', 'stop': 'never'}, 'network': {'latency': '20ms', 'topology':"
    " {'links': [['n1', 'n2'], ['n2', 'n3']]}}, 'script': ["
    "{'at': '20ms', 'do': 'update', 'node': 'n1', 'key': 'news', 'value': 'v0'},"
    "{'at': '450ms', 'do': 'crash', 'node': 'n2'}, {'at': '460ms', 'do': 'crash', 'node': 'n1'},"
    "{'at': '1490ms', 'do': 'restart', 'node': 'n2'}]}");

  check_frames (run);
}

static void
read_places (QuoRun *run, QuoMedium medium, Disc *ret_discs)
{
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
  QuoView view = make_view (medium, quo_run_end (run));
  g_autoptr (QuoScene) scene = fixture_draw (diagram, &view);

  read_discs (scene, ret_discs);
}

static void
the_last_bit_moves_no_node (void)
{
  for (guint i = 0; i < 2 * sample_size (N_TOPOLOGIES, 7 * N_TOPOLOGIES); i++)
    {
      g_autoptr (QuoRun) run = generate (i / 2);
      Disc discs[2][NODES_MAX] = { 0 };

      for (guint k = 0; k < 2; k++)
        {
          is_last_bit_changed = k == 1;
          read_places (run, i % 2 == 0 ? QUO_MEDIUM_PANE : QUO_MEDIUM_PICTURE, discs[k]);
        }
      is_last_bit_changed = FALSE;
      for (guint node = 0; node < quo_trace_n_nodes (quo_run_trace (run)); node++)
        g_assert_cmpfloat (distance (discs[0][node].at, discs[1][node].at), <, 0.01);
    }
  if (n_changed_bits == 0)
    g_test_skip ("a program cannot replace the sine of a library on this system");
}

static QuoRun *
run_topology (guint n, const char *topology, const char *options)
{
  g_autofree char *json
    = g_strdup_printf ("{'quorate': 1, 'protocol': 'gossip', 'until': '3s', 'seed': 4, 'nodes': %u,"
                       " 'options': {'interval': '100ms', %s},"
                       " 'network': {'latency': '10ms', 'topology': %s}, 'script': [{'at': '20ms',"
                       " 'do': 'update', 'node': 'n1', 'key': 'news', 'value': 'hello'}]}",
                       n, options, topology);

  return fixture_run (json);
}

static void
place_topology (guint n, const char *topology, Disc *ret_discs)
{
  g_autoptr (QuoRun) run = run_topology (n, topology, "'stop': 'never'");

  memset (ret_discs, 0, n * sizeof *ret_discs);
  read_places (run, QUO_MEDIUM_PANE, ret_discs);
}

/* The discs follow each other clockwise from the top, at nearly equal distances. */
static void
assert_ellipse (const Disc *discs, guint n)
{
  g_assert_cmpfloat_with_epsilon (discs[0].at.x, 580, 0.01);
  for (guint i = 0; i < n; i++)
    {
      QuoPoint a = discs[i].at, b = discs[(i + 1) % n].at, c = discs[(i + 2) % n].at;

      g_assert_cmpfloat (a.y, >=, discs[0].at.y);
      g_assert_cmpfloat ((b.x - a.x) * (c.y - b.y) - (b.y - a.y) * (c.x - b.x), >, 0);
      g_assert_cmpfloat_with_epsilon (distance (a, b) / distance (b, c), 1, n > 12 ? 0.02 : 0.1);
    }
}

static void
regular_topologies_have_exact_shapes (void)
{
  Disc discs[64];

  place_topology (8, "'ring'", discs);
  assert_ellipse (discs, 8);
  place_topology (64, "'complete'", discs);
  assert_ellipse (discs, 64);
  place_topology (13, "'star'", discs);
  assert_ellipse (discs + 1, 12);
  g_assert_cmpfloat_with_epsilon (discs[0].at.y, (discs[1].at.y + discs[7].at.y) / 2, 0.01);
  place_topology (28, "{'grid': {'width': 6, 'wrap': true}}", discs);
  for (guint i = 1; i < 28; i++)
    {
      g_assert_cmpfloat (discs[i].at.x, ==, discs[i % 6].at.x);
      g_assert_cmpfloat (discs[i].at.y, ==, discs[i - i % 6].at.y);
      g_assert_true (i % 6 == 0 ? discs[i].at.y > discs[i - 1].at.y
                                : discs[i].at.x > discs[i - 1].at.x);
    }
  place_topology (15, "'tree'", discs);
  for (guint i = 0; i < 7; i++)
    {
      QuoPoint left = discs[2 * i + 1].at, right = discs[2 * i + 2].at;

      g_assert_cmpfloat_with_epsilon (discs[i].at.x, (left.x + right.x) / 2, 0.01);
      g_assert_cmpfloat (left.y, ==, right.y);
      g_assert_cmpfloat (left.y, >, discs[i].at.y);
    }
}

static gboolean
is_left_of (QuoPoint a, QuoPoint b, QuoPoint c)
{
  return (b.x - a.x) * (c.y - a.y) > (b.y - a.y) * (c.x - a.x);
}

static guint
count_crossings (QuoScene *scene, guint *ret_n_arrows)
{
  g_autoptr (GArray) arrows = list_arrows (scene);
  guint n = 0;

  quo_each (const PictureMark, a, arrows)
    for (const PictureMark *b = &g_array_index (arrows, PictureMark, 0); b < a; b++)
      n += is_left_of (a->tail, a->head, b->tail) != is_left_of (a->tail, a->head, b->head)
           && is_left_of (b->tail, b->head, a->tail) != is_left_of (b->tail, b->head, a->head);
  *ret_n_arrows = arrows->len;
  return n;
}

static gboolean
crosses_border (QuoScene *scene, QuoPoint from, QuoPoint to)
{
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      const QuoItem *item = quo_scene_item (scene, i);
      const QuoPoint *ends = quo_scene_points (scene, item);

      if (item->style == QUO_STYLE_WARN && item->dash == QUO_DASH_DASHED
          && is_left_of (from, to, ends[0]) != is_left_of (from, to, ends[1])
          && is_left_of (ends[0], ends[1], from) != is_left_of (ends[0], ends[1], to))
        return TRUE;
    }
  return FALSE;
}

/* Runs of nodes form two to five sides, which a straight line can seldom part. */
static void
a_line_parts_any_two_sides (void)
{
  static const char *const topologies[] = { "'ring'", "{'grid': {'width': 5}}", "'star'" };
  const guint n = 20;

  for (guint i = 0; i < 4 * G_N_ELEMENTS (topologies); i++)
    {
      guint size = (guint[]){ 13, 8, 6, 4 }[i % 4];
      g_autoptr (GString) groups = g_string_new ("'n1'");
      Disc discs[20] = { { { 0, 0 } } };

      for (guint node = 1; node < n; node++)
        g_string_append_printf (groups, node % size == 0 ? "], ['n%u'" : ", 'n%u'", node + 1);

      g_autofree char *json = g_strdup_printf (
        "{'quorate': 1, 'protocol': 'gossip', 'until': '1s', 'nodes': %u, 'network': {'topology': "
        "%s}, 'script': [{'at': '0s', 'do': 'partition', 'groups': [[%s]]}, {'at': '20ms', 'do': "
        "'update', 'node': 'n1', 'key': 'news', 'value': 'hello'}]}",
        n, topologies[i / 4], groups->str);
      g_autoptr (QuoRun) run = fixture_run (json);
      g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
      QuoView pane = make_view (QUO_MEDIUM_PANE, quo_run_end (run));
      g_autoptr (QuoScene) scene = fixture_draw (diagram, &pane);

      read_discs (scene, discs);
      /* The offset keeps a way off the corners of a border. */
      for (guint one = 0; one < n; one++)
        for (guint other = 0; other < one - one % size; other++)
          g_assert_true (
            crosses_border (scene, quo_glyph_point (discs[one].at.x + 1.3, discs[one].at.y + 0.7),
                            discs[other].at));
    }
}

/* The later update reaches all nodes, but the first dies out, as the sentence says. */
static void
a_picture_shows_the_key_of_its_sentence (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'gossip', 'until': '5s', 'seed': 4, 'nodes': 12, 'options': "
    "{'stop':"
    " 'counter', 'k': 8, 'interval': '50ms'}, 'script': [{'at': '0s', 'do': 'isolate', 'node':"
    " 'n12', 'lasts': '2s'}, {'at': '20ms', 'do': 'update', 'node': 'n1', 'key': 'news', 'value':"
    " 'v1'}, {'at': '2100ms', 'do': 'update', 'node': 'n2', 'key': 'other', 'value': 'v2'}]}");

  g_assert_nonnull (
    strstr (quo_run_investigate (run, QUO_DEPTH_RECOVERY, 0, NULL)->sentence, "news"));

  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
  QuoView pane = make_view (QUO_MEDIUM_PANE, quo_run_end (run));
  QuoView picture = make_view (QUO_MEDIUM_PICTURE, quo_run_end (run));
  g_autofree char *exported = fixture_draw_text (diagram, &picture);
  g_autofree char *shown = fixture_draw_text (diagram, &pane);

  g_assert_nonnull (strstr (exported, "news = v1, by round"));
  g_assert_nonnull (strstr (shown, "other = v2, by round"));
}

/* The rumor reaches 44 of the 50 nodes. */
static void
a_tangle_is_arranged (void)
{
  g_autoptr (QuoRun) run = run_topology (50, "'complete'", "'k': 1");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
  QuoView pane = make_view (QUO_MEDIUM_PANE, quo_run_end (run));
  QuoView picture = make_view (QUO_MEDIUM_PICTURE, quo_run_end (run));
  g_autoptr (QuoScene) exported = fixture_draw (diagram, &picture);
  g_autoptr (QuoScene) tangled = fixture_draw (diagram, &pane);
  g_autofree char *remark = quo_diagram_remark (diagram, &picture);
  guint n_arrows = 0;

  g_assert_cmpuint (count_crossings (exported, &n_arrows), <=, 1);
  g_assert_cmpuint (n_arrows, ==, 43);
  g_assert_true (fixture_says (exported, "not reached"));
  g_assert_cmpstr (remark, ==, "Placed by who informed whom. Any node can contact any other.");
  count_crossings (tangled, &n_arrows);
  g_assert_cmpuint (n_arrows, ==, 1);
  g_assert_true (fixture_says (tangled, "Arrange by Spread"));

  g_autoptr (QuoScenario) next
    = quo_network_arrange_by_spread (diagram, &pane, quo_run_scenario (run));

  quo_diagram_arrange (diagram, next);

  g_autoptr (QuoScene) arranged = fixture_draw (diagram, &pane);

  g_assert_cmpuint (count_crossings (arranged, &n_arrows), <=, 1);
  g_assert_cmpuint (n_arrows, ==, 43);
  g_assert_false (fixture_says (arranged, "Arrange by Spread"));
}

/* One drag stores the places of the ellipse, and an export must then keep them. */
static void
stored_positions_win (void)
{
  g_autoptr (QuoRun) run = run_topology (50, "'complete'", "'k': 1");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
  QuoView pane = make_view (QUO_MEDIUM_PANE, quo_run_end (run));
  QuoView picture = make_view (QUO_MEDIUM_PICTURE, quo_run_end (run));
  Disc before[50] = { 0 }, after[50] = { 0 };
  double x = 0, y = 0;
  guint n_arrows = 0;

  read_places (run, QUO_MEDIUM_PANE, before);
  g_assert_true (
    quo_diagram_drag (diagram, &pane, quo_thing_id (QUO_THING_PARTICIPANT, 7), 500, 200, &x, &y));

  g_autoptr (QuoScenario) next = quo_network_store_drag (diagram, quo_run_scenario (run), 7);
  g_autoptr (QuoRun) reopened = scenario_run (next);
  g_autoptr (QuoDiagram) other = fixture_diagram ("network", reopened);
  g_autoptr (QuoScene) exported = fixture_draw (other, &picture);

  read_places (reopened, QUO_MEDIUM_PANE, after);
  before[7].at = (QuoPoint){ 500, 200 };
  for (guint node = 0; node < 50; node++)
    g_assert_cmpfloat (distance (before[node].at, after[node].at), <, 1);
  g_assert_cmpfloat (after[0].radius, ==, before[0].radius);
  g_assert_null (quo_diagram_remark (other, &picture));
  g_assert_cmpuint (count_crossings (exported, &n_arrows), >, 25);
  g_assert_cmpuint (n_arrows, ==, 43);
}

static void
the_default_figure_shows_a_topology (void)
{
  static const char *const cases[][3] = { { "'ring'", "'stop': 'never'", "network" },
                                          { "'grid'", "'k': 1", "network" },
                                          { "'complete'", "'stop': 'never'", "spread" } };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (QuoRun) run = run_topology (i == 0 ? 8 : 25, cases[i][0], cases[i][1]);

      g_assert_cmpstr (quo_figure_choose (run, &(QuoPicture){ .is_whole = TRUE })->id, ==,
                       cases[i][2]);
    }
}

static double
measure_node (QuoRun *run, double width, double height)
{
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
  QuoView view = make_view (QUO_MEDIUM_PANE, 0);

  view.viewport.width = width;
  view.viewport.height = height;

  g_autoptr (GArray) boxes = quo_network_node_boxes (diagram, &view, NULL);

  return g_array_index (boxes, QuoBox, 0).height;
}

/* These are the main panes of windows of 1366 by 768 and of 1920 by 1080 px. */
static void
nodes_grow_with_the_window (void)
{
  static const char *const names[] = { "../start/gossip", "../start/two-phase-commit" };

  static const double companions[][2] = { { 340, 500 }, { 0, 0 } };

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    {
      g_autoptr (QuoRun) run = fixture_shipped (names[i]);

      g_assert_cmpfloat (measure_node (run, 1600 - companions[i][1], 835), >,
                         1.2 * measure_node (run, 1050 - companions[i][0], 525));
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  for (guint seed = 0; seed < sample_size (2 * N_TOPOLOGIES, 200); seed++)
    {
      g_autofree char *path = g_strdup_printf ("/rumor-graph/agrees-with-replay/%u", seed);

      g_test_add_data_func (path, GUINT_TO_POINTER (seed), agrees_with_replay);
    }
  g_test_add_func ("/rumor-graph/the-last-bit-moves-no-node", the_last_bit_moves_no_node);
  g_test_add_func ("/rumor-graph/regular-topologies-have-exact-shapes",
                   regular_topologies_have_exact_shapes);
  g_test_add_func ("/rumor-graph/a-line-parts-any-two-sides", a_line_parts_any_two_sides);
  g_test_add_func ("/rumor-graph/a-picture-shows-the-key-of-its-sentence",
                   a_picture_shows_the_key_of_its_sentence);
  g_test_add_func ("/rumor-graph/a-tangle-is-arranged", a_tangle_is_arranged);
  g_test_add_func ("/rumor-graph/stored-positions-win", stored_positions_win);
  g_test_add_func ("/rumor-graph/the-default-figure-shows-a-topology",
                   the_default_figure_shows_a_topology);
  g_test_add_func ("/rumor-graph/nodes-grow-with-the-window", nodes_grow_with_the_window);
  g_test_add_func ("/rumor-graph/a-lost-update-leaves-a-rim", a_lost_update_leaves_a_rim);
  return picture_run_tests ();
}
