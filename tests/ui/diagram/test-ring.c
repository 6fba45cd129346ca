/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The ring of Raft and Multi-Paxos: what it shows is compared with a plain replay. */

#include "apart.h"
#include "fixture.h"

#include "base/each.h"
#include "common/generated.h"
#include "diagram/views/network/pin.h"
#include "scene/scene-private.h"
#include "trace/flights.h"
#include "trace/text/describe.h"

#include <math.h>
#include <string.h>

#define MS      QUO_MILLISECOND
#define MOMENTS 9

/* The companion, the main pane at 1366 × 768, 1024 × 600 and 1920 × 1080, and Present. */
static const QuoPoint panes[]
  = { { 340, 520 }, { 1060, 520 }, { 1020, 350 }, { 1610, 830 }, { 760, 380 } };

static guint n_entries, n_timers, n_values, n_late_tables;

static QuoView
pane_at (QuoPoint size, QuoTime time)
{
  return (QuoView){ .viewport = { size.x, size.y, .zoom = 1 },
                    .interaction.time = time,
                    .content.has_buttons = TRUE,
                    .content.lowest = QUO_LEVEL_CONTEXT };
}

static QuoScene *
draw_pane (QuoDiagram *diagram, QuoPoint size, QuoTime time)
{
  QuoView view = pane_at (size, time);

  return fixture_draw (diagram, &view);
}

static guint64
node_id (guint node)
{
  return quo_thing_id (QUO_THING_PARTICIPANT, node);
}

static QuoBox
find_disc (QuoScene *scene, guint who)
{
  guint item = 0;

  g_assert_true (quo_scene_find_by_id (scene, node_id (who), &item));
  g_assert_cmpint (quo_scene_get_primitive (scene, item), ==, QUO_PRIMITIVE_ELLIPSE);
  return quo_scene_get_bounds (scene, item);
}

static double
distance (QuoPoint one, QuoPoint other)
{
  return hypotf (one.x - other.x, one.y - other.y);
}

static QuoPoint
center_of (QuoScene *scene, guint who)
{
  return quo_box_center (find_disc (scene, who));
}

static guint
field_of (QuoReplay *replay, QuoUse use)
{
  return (guint) quo_declaration_find_use (quo_trace_declaration (quo_replay_trace (replay)), use);
}

/* The first node leads until a partition leaves it in the minority. */
static QuoRun *
run_cluster (const char *protocol, guint n_nodes)
{
  g_autofree char *json = g_strdup_printf (
    "{'quorate': 1, 'protocol': '%s', 'nodes': %u, 'until': '2s', 'network': {'latency': '20ms'},"
    " 'clients': [{'id': 'alice', 'at': 'n1'}, {'id': 'bob', 'at': 'n%u'}],"
    " 'script': [{'at': '1ms', 'do': 'fire', 'node': 'n1', 'timer': 'election'},"
    " {'at': '200ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 7},"
    " {'at': '500ms', 'do': 'partition', 'groups': [[%s]]},"
    " {'at': '600ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 8},"
    " {'at': '1500ms', 'do': 'write', 'client': 'bob', 'key': 'x', 'value': 9}]}",
    protocol, n_nodes, n_nodes, n_nodes > 4 ? "'n1', 'n2'" : "'n1'");

  return fixture_run (json);
}

static gboolean
is_text (QuoScene *scene, guint item)
{
  return quo_scene_get_primitive (scene, item) == QUO_PRIMITIVE_TEXT;
}

/* The table, as a reader sees it. */
typedef struct
{
  QuoScene *scene;
  GArray *heads; /* guint: the texts above the columns */
  GArray *names; /* guint: the texts before the rows */
} Table;

static void
table_clear (Table *self)
{
  g_array_unref (self->heads);
  g_array_unref (self->names);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Table, table_clear)

static Table
read_table (QuoScene *scene)
{
  Table table = { scene, g_array_new (FALSE, FALSE, sizeof (guint)),
                  g_array_new (FALSE, FALSE, sizeof (guint)) };
  guint first = quo_scene_get_n_items (scene);

  while (first-- > 0
         && (g_strcmp0 (quo_scene_get_text (scene, first), "log") != 0
             || quo_scene_get_style (scene, first) != QUO_STYLE_TEXT_MUTED))
    g_assert_cmpuint (first, >, 0);

  QuoBox corner = quo_scene_get_bounds (scene, first);

  for (guint i = first + 1; i < quo_scene_get_n_items (scene); i++)
    {
      QuoBox box = quo_scene_get_bounds (scene, i);

      if (is_text (scene, i) && fabsf (box.y - corner.y) < 1)
        g_array_append_val (table.heads, i);
      else if (is_text (scene, i) && fabsf (box.x - corner.x) < 1)
        g_array_append_val (table.names, i);
    }
  return table;
}

/* Returns the texts in the row of @node and under @head, joined with "|". @ret_box is the last
 * rectangle there, or NULL. */
static char *
read_cell (const Table *table, guint node, guint head, const QuoItem **ret_box)
{
  QuoScene *scene = table->scene;
  QuoBox name = quo_scene_get_bounds (scene, g_array_index (table->names, guint, node));
  QuoBox spot = quo_box_around ((QuoPoint){ quo_box_center (quo_scene_get_bounds (scene, head)).x,
                                            quo_box_center (name).y },
                                4, 8);
  GString *texts = g_string_new (NULL);

  *ret_box = NULL;
  for (guint i = head + 1; i < quo_scene_get_n_items (scene); i++)
    {
      QuoBox box = quo_scene_get_bounds (scene, i);
      QuoBox point = quo_box_around (quo_box_center (box), 1, 1);

      if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_RECTANGLE
          && quo_boxes_overlap (&box, &spot))
        {
          *ret_box = quo_scene_item (scene, i);
          spot = box;
        }
      if (is_text (scene, i) && quo_boxes_overlap (&point, &spot))
        g_string_append_printf (texts, "%s%s", texts->len > 0 ? "|" : "",
                                quo_scene_get_text (scene, i));
    }
  return g_string_free (texts, FALSE);
}

/* An ellipsis stands for any text. */
static void
assert_abridges (const char *drawn, const char *whole)
{
  g_autofree char *escaped = g_regex_escape_string (drawn, -1);
  g_auto (GStrv) parts = g_strsplit (escaped, "…", -1);
  g_autofree char *joined = g_strjoinv (".+", parts);
  g_autofree char *pattern = g_strconcat ("^", joined, "$", NULL);

  if (!g_regex_match_simple (pattern, whole, 0, 0))
    g_error ("“%s” is drawn for “%s”", drawn, whole);
}

/* A crash may erase the commit index, but the entries stay committed. */
static gint64
find_commit (QuoReplay *replay, guint node)
{
  g_autoptr (QuoReplay) earlier = quo_replay_copy (replay);
  QuoTrace *trace = quo_replay_trace (replay);

  quo_replay_seek (earlier, quo_replay_position (replay));
  for (guint32 i = quo_replay_position (replay); quo_replay_life (earlier, node) == QUO_LIFE_DOWN;)
    if (quo_trace_kind (trace, --i) == QUO_EVENT_CRASH && quo_trace_node (trace, i) == node)
      quo_replay_seek (earlier, i);
  return quo_replay_scalar (earlier, node, field_of (replay, QUO_USE_COMMIT));
}

static void
check_entry (const Table *table, QuoReplay *replay, guint node, guint head, gint64 index)
{
  QuoTrace *trace = quo_replay_trace (replay);
  const QuoColumn *columns
    = quo_trace_declaration (trace)->fields[field_of (replay, QUO_USE_LOG)].columns;
  const QuoTable *log = quo_replay_table (replay, node, field_of (replay, QUO_USE_LOG));
  const gint64 *entry = log != NULL ? quo_table_get (log, index) : NULL;
  const QuoItem *box = NULL;
  g_autofree char *drawn = read_cell (table, node, head, &box);

  if (entry == NULL)
    {
      g_assert_true (box == NULL || box->style == QUO_STYLE_GRID || box->style == QUO_STYLE_HEAD);
      return;
    }

  gboolean has_term = g_str_equal (columns[0].id, "term");
  g_autoptr (GString) command = g_string_new (NULL);
  g_auto (GStrv) lines = g_strsplit (drawn, "|", -1);

  quo_describe_label (trace, &columns[has_term], entry[has_term], command);
  g_assert_nonnull (box);
  assert_abridges (lines[0], command->str);
  if (has_term)
    g_assert_cmpint (g_ascii_strtoll (lines[1] + strcspn (lines[1], "0123456789"), NULL, 10), ==,
                     entry[0]);
  g_assert_cmpint (box->dash == QUO_DASH_DASHED, ==, index > find_commit (replay, node));
  n_entries++;
}

static void
check_value (const Table *table, QuoReplay *replay, guint node, guint head)
{
  QuoTrace *trace = quo_replay_trace (replay);
  const QuoTable *store = quo_replay_table (replay, node, field_of (replay, QUO_USE_STORE));
  const char *key = quo_scene_get_text (table->scene, head);
  const gint64 *row
    = store != NULL ? quo_table_get (store, quo_names_lookup (quo_trace_names (trace), key)) : NULL;
  const QuoItem *box = NULL;
  g_autofree char *drawn = read_cell (table, node, head, &box);

  if (strstr (key, "…") != NULL)
    return;
  assert_abridges (drawn, row != NULL && row[0] != 0 ? quo_trace_name (trace, row[0]) : "–");
  n_values += row != NULL;
}

/* A log that goes on after the @last column says where it ends. */
static void
check_ends (const Table *table, QuoReplay *replay, guint head, gint64 last)
{
  for (guint node = 0; node < table->names->len; node++)
    {
      const QuoTable *log = quo_replay_table (replay, node, field_of (replay, QUO_USE_LOG));
      const QuoItem *box = NULL;
      gint64 end = 0;

      if (log == NULL || !quo_table_last (log, &end) || end <= last)
        continue;
      g_assert_cmpuint (head, >, 0);

      g_autofree char *drawn = read_cell (table, node, head, &box);
      g_autofree char *expected = g_strdup_printf ("to %" G_GINT64_FORMAT, end);

      g_assert_cmpstr (drawn, ==, expected);
    }
}

/* The columns are consecutive indices, perhaps an ellipsis, and then keys. */
static void
check_table (QuoScene *scene, QuoReplay *replay)
{
  g_auto (Table) table = read_table (scene);
  guint n_nodes = quo_trace_n_nodes (quo_replay_trace (replay));
  guint ellipsis = 0;
  gint64 last = 0;

  g_assert_cmpuint (table.names->len, ==, n_nodes);
  quo_each (const guint, head, table.heads)
    {
      gint64 index = g_ascii_strtoll (quo_scene_get_text (scene, *head), NULL, 10);

      g_assert_true (index == 0 || last == 0 || index == last + 1);
      n_late_tables += last == 0 && index > 1;
      last = MAX (last, index);
      if (g_str_equal (quo_scene_get_text (scene, *head), "…"))
        ellipsis = *head;
      for (guint node = 0; node < n_nodes; node++)
        if (index > 0)
          check_entry (&table, replay, node, *head, index);
        else
          check_value (&table, replay, node, *head);
    }
  check_ends (&table, replay, ellipsis, last);
}

/* Returns the longest time for which a node sets its deadline ahead. */
static double
find_longest_wait (QuoReplay *replay)
{
  QuoTrace *trace = quo_replay_trace (replay);
  QuoTime longest = 1;
  QuoChangeReader reader;
  QuoChange change;

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    for (quo_trace_changes (trace, i, &reader); quo_change_reader_next (&reader, &change);)
      if (change.field == field_of (replay, QUO_USE_DEADLINE) && change.value < QUO_TIME_MAX)
        longest = MAX (longest, change.value - quo_trace_time (trace, i));
  return (double) longest;
}

/* Returns the share of a turn that the timer of @node shows, or 0. */
static double
read_timer (QuoScene *scene, guint node)
{
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_ARC
        && quo_scene_get_id (scene, i) == node_id (node)
        && quo_scene_get_style (scene, i) == QUO_STYLE_TEXT)
      return quo_scene_points (scene, quo_scene_item (scene, i))[2].x;
  return 0;
}

/* The script can fire a timer before its @deadline. */
static QuoTime
find_expiry (QuoReplay *replay, guint node, QuoTime deadline)
{
  QuoTrace *trace = quo_replay_trace (replay);
  g_autoptr (QuoReplay) later = quo_replay_copy (replay);
  guint field = field_of (replay, QUO_USE_DEADLINE);

  for (guint32 i = quo_replay_position (replay); i < quo_trace_find (trace, deadline); i++)
    {
      quo_replay_seek (later, i + 1);
      if (quo_replay_scalar (later, node, field) == deadline)
        continue;
      return quo_trace_kind (trace, quo_trace_step (trace, i)) == QUO_EVENT_TIMEOUT
                 && quo_trace_kind (trace, quo_trace_cause (trace, quo_trace_step (trace, i)))
                      == QUO_EVENT_ACTION
               ? quo_trace_time (trace, i)
               : deadline;
    }
  return deadline;
}

static gboolean
is_crowned (QuoScene *scene, guint node)
{
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_POLYGON
        && quo_scene_get_id (scene, i) == node_id (node)
        && quo_scene_item (scene, i)->n_points == 7)
      return TRUE;
  return FALSE;
}

static void
check_node (QuoScene *scene, QuoReplay *replay, QuoTime time, guint node, double longest)
{
  const QuoDeclaration *declaration = quo_trace_declaration (quo_replay_trace (replay));
  QuoTime deadline = quo_replay_scalar (replay, node, field_of (replay, QUO_USE_DEADLINE));
  gint64 role = quo_replay_scalar (replay, node, field_of (replay, QUO_USE_ROLE));
  gboolean is_down = quo_replay_life (replay, node) == QUO_LIFE_DOWN;
  gboolean is_running = !is_down && deadline > time && deadline < QUO_TIME_MAX;
  double share = is_running ? (double) (find_expiry (replay, node, deadline) - time) / longest : 0;

  /* In a long run, the scale comes from its beginning. */
  g_assert_cmpfloat_with_epsilon (read_timer (scene, node), share, 1e-4 + 0.01 * share);
  g_assert_cmpint (is_crowned (scene, node), ==, !is_down && declaration->roles[role].is_leading);
  n_timers += (guint) is_running;
}

static void
assert_fits (QuoScene *scene, guint n_nodes)
{
  fixture_count_texts_apart (scene, 1, 3);
  fixture_assert_on_page (scene);
  for (guint node = 0; node < n_nodes; node++)
    for (guint other = 0; other < node; other++)
      g_assert_cmpfloat (distance (center_of (scene, node), center_of (scene, other)), >,
                         find_disc (scene, node).width + 6);
}

static void
agrees_with_replay (guint seed, const char *text)
{
  g_autoptr (QuoRun) run = fixture_run (text);
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
  g_autoptr (QuoReplay) replay = quo_replay_new (quo_run_trace (run));
  QuoTrace *trace = quo_run_trace (run);
  double longest = find_longest_wait (replay);

  for (guint i = 1; i <= MOMENTS; i++)
    {
      QuoTime time = quo_trace_time (trace, (quo_trace_length (trace) - 1) / MOMENTS * i) + 1;
      QuoPoint pane = panes[(seed + i) % G_N_ELEMENTS (panes)];
      g_autoptr (QuoScene) scene = draw_pane (diagram, pane, time);

      g_test_message ("%.0f × %.0f at %" G_GINT64_FORMAT " ns", pane.x, pane.y, time);
      quo_replay_seek_time (replay, time);
      check_table (scene, replay);
      for (guint node = 0; node < quo_trace_n_nodes (trace); node++)
        check_node (scene, replay, time, node, longest);
      assert_fits (scene, quo_trace_n_nodes (trace));
    }
}

static void
everything_was_compared (void)
{
  g_assert_cmpuint (n_entries, >, 100);
  g_assert_cmpuint (n_timers, >, 100);
  g_assert_cmpuint (n_values, >, 10);
  g_assert_cmpuint (n_late_tables, >, 0);
}

/* The nodes run clockwise from the top, and the table stands beside or beneath them. */
static void
three_to_nine_nodes_fit (void)
{
  for (guint n = 3; n <= 9; n++)
    {
      g_autoptr (QuoRun) run = run_cluster ("raft", n);
      g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
      g_autoptr (QuoReplay) replay = quo_run_new_replay (run);

      quo_replay_seek_time (replay, quo_run_end (run));
      for (guint i = 0; i < G_N_ELEMENTS (panes); i++)
        {
          g_autoptr (QuoScene) scene = draw_pane (diagram, panes[i], quo_run_end (run));
          g_autofree char *text = quo_scene_to_text (scene);
          QuoBox log = fixture_find_text (scene, "log");
          QuoPoint top = center_of (scene, 0), middle = { top.x, center_of (scene, n / 2).y - 40 };
          double before = -1;

          g_test_message ("%u nodes in pane %u", n, i);
          assert_fits (scene, n);
          check_table (scene, replay);
          g_assert_cmpuint (fixture_count (text, "^ *text .*\"x = 9\""), >, n / 2);
          g_assert_cmpuint (fixture_count (text, "^ *text .*\"x = 8\""), >=, 1);
          g_assert_cmpuint (fixture_count (text, "^ *text .*\"stale( leader)?\""), ==, 1);
          g_assert_cmpuint (fixture_count (text, "^ *text .*\"(alice|bob)\""), ==, 2);
          g_assert_cmpuint (fixture_count (text, "^ *text [^\"]*\"[^\"]*…"), ==, 0);
          for (guint node = 0; node < n; node++)
            {
              QuoBox disc = find_disc (scene, node);
              QuoPoint at = quo_box_center (disc);
              double angle = fmod (atan2f (at.x - middle.x, middle.y - at.y) + 2 * G_PI, 2 * G_PI);

              g_assert_cmpfloat (angle, >, before);
              before = angle;
              g_assert_true (i == 0 ? disc.y + disc.height < log.y : disc.x + disc.width < log.x);
            }
        }
    }
}

static void
declaration_chooses_the_ring (void)
{
  static const char *const protocols[] = { "raft", "multi-paxos", "primary-backup", "paxos" };

  for (guint i = 0; i < G_N_ELEMENTS (protocols); i++)
    {
      g_autofree char *json
        = g_strdup_printf ("{'quorate': 1, 'protocol': '%s', 'nodes': 3, 'until': '1s'}",
                           protocols[i]);
      g_autoptr (QuoRun) run = fixture_run (json);
      g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
      g_autoptr (QuoScene) scene = draw_pane (diagram, panes[1], 0);
      g_autofree char *text = quo_scene_to_text (scene);

      g_assert_cmpuint (fixture_count (text, "^ *arc text .*width=4"), ==, i < 2 ? 3 : 0);
    }
}

/* The rows have a line too, because the sides are consecutive. */
static void
line_parts_the_sides (void)
{
  g_autoptr (QuoRun) run = run_cluster ("raft", 5);
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);

  for (guint i = 0; i < G_N_ELEMENTS (panes); i++)
    {
      g_autoptr (QuoScene) scene = draw_pane (diagram, panes[i], 1900 * MS);
      g_auto (Table) table = read_table (scene);
      guint n_lines = 0;

      fixture_find_text (scene, "2 of 5");
      fixture_find_text (scene, "3 of 5");
      for (guint k = 0; k < quo_scene_get_n_items (scene); k++)
        {
          if (quo_scene_get_style (scene, k) != QUO_STYLE_LINK_CUT)
            continue;

          const QuoPoint *ends = quo_scene_points (scene, quo_scene_item (scene, k));
          gboolean is_in_table = n_lines++ > 0;
          guint sides = 0;

          for (guint who = 0; who < (is_in_table ? 5U : 7U); who++)
            {
              QuoPoint at = is_in_table ? quo_box_center (
                              quo_scene_get_bounds (scene, g_array_index (table.names, guint, who)))
                                        : center_of (scene, who);

              sides |= (guint) ((ends[1].x - ends[0].x) * (at.y - ends[0].y)
                                > (ends[1].y - ends[0].y) * (at.x - ends[0].x))
                       << who;
            }
          g_assert_cmphex ((sides & 1) != 0 ? sides : ~sides & (is_in_table ? 0x1f : 0x7f), ==,
                           is_in_table ? 0x03 : 0x23);
        }
      g_assert_cmpuint (n_lines, ==, 2);
    }
}

/* The run ends 1 ms before the partition stops A's heartbeats. */
static void
the_last_messages_stay_before_a_cut (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'raft', 'nodes': ['A', 'B', 'C'], 'until': '284ms', 'options':"
    " {'heartbeat-interval': '100ms'}, 'network': {'latency': '30ms'}, 'script': [{'at': '10ms',"
    " 'do': 'fire', 'node': 'A', 'timer': 'election'}, {'at': '250ms', 'do': 'partition', 'groups':"
    " [['A'], ['B', 'C']]}]}");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
  g_autoptr (QuoScene) scene = draw_pane (diagram, panes[1], quo_run_end (run));
  QuoTrace *trace = quo_run_trace (run);
  guint line = 0, n = 0;

  while (quo_scene_get_style (scene, line) != QUO_STYLE_LINK_CUT)
    line++;
  for (guint32 i = quo_trace_find (trace, 269 * MS); i < quo_trace_length (trace); i++)
    {
      QuoBox box;

      if (quo_trace_kind (trace, i) != QUO_EVENT_SEND || quo_trace_node (trace, i) != 0)
        continue;
      g_assert_true (quo_scene_get_id_bounds (scene, quo_thing_id (QUO_THING_EVENT, i), &box));
      g_assert_cmpfloat (quo_box_center (box).y, <,
                         quo_box_center (quo_scene_get_bounds (scene, line)).y);
      n++;
    }
  g_assert_cmpuint (n, ==, 2);
}

/* Routine messages are drawn too, because heartbeats explain the timers. */
static void
every_message_is_on_its_chord (void)
{
  g_autoptr (QuoRun) run = run_cluster ("raft", 5);
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
  g_autoptr (QuoReplay) replay = quo_run_new_replay (run);
  g_autoptr (GArray) sends = g_array_new (FALSE, FALSE, sizeof (guint32));
  guint n_routine = 0;
  QuoEvent send;

  for (QuoTime time = 0; time < quo_run_end (run); time += 17 * MS)
    {
      g_autoptr (QuoScene) scene = draw_pane (diagram, panes[1], time);

      quo_replay_seek_time (replay, time);
      quo_replay_in_flight (replay, sends);
      quo_each (const guint32, index, sends)
        {
          QuoBox box;

          quo_trace_read (quo_run_trace (run), *index, &send);
          g_assert_true (
            quo_scene_get_id_bounds (scene, quo_thing_id (QUO_THING_EVENT, *index), &box));
          if (quo_relevance_level (quo_run_relevance (run), *index) > QUO_LEVEL_ROUTINE
              || box.width > 12)
            continue;

          QuoPoint from = center_of (scene, send.node), to = center_of (scene, send.to);

          g_assert_cmpfloat (distance (from, quo_box_center (box))
                               + distance (quo_box_center (box), to),
                             <, distance (from, to) + 1);
          n_routine++;
        }
    }
  g_assert_cmpuint (n_routine, >, 50);
}

static void
a_removed_server_is_no_member (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("raft-joint-consensus");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
  g_autoptr (QuoScene) scene = draw_pane (diagram, panes[1], 0);
  g_autofree char *text = quo_scene_to_text (scene);

  /* S4 and S5 join later, and S1 leaves. */
  g_assert_cmpuint (fixture_count (text, "^ *text .*\"not a member\""), ==, 2);

  g_autoptr (QuoScene) later = draw_pane (diagram, panes[1], 769 * MS);
  QuoPoint label = quo_box_center (fixture_find_text (later, "not a member"));

  g_assert_cmpfloat (distance (label, center_of (later, 0)), <, find_disc (later, 0).width);
}

/* F has 20 entries of an old term, and the leader's log ends at 9. */
static void
table_follows_the_leader (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("incident-snapshot-again");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);

  for (guint i = 0; i < 2; i++)
    {
      g_autoptr (QuoScene) scene = draw_pane (diagram, panes[i], 700 * MS);

      fixture_find_text (scene, "9");
      fixture_find_text (scene, "to 20");
    }
}

/* The node is where it was dropped, and the others stay on the ring of every pane. */
static void
a_drag_moves_one_node (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (panes); i++)
    {
      g_autoptr (QuoRun) run = run_cluster ("raft", 4 + i);
      g_autoptr (QuoDiagram) automatic = fixture_diagram ("network", run);
      g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
      QuoView view = pane_at (panes[i], 0);
      QuoPoint to = { 0.3F * panes[i].x, 0.3F * panes[i].y };
      double x = 0, y = 0;

      g_assert_true (quo_diagram_drag (diagram, &view, node_id (i), to.x, to.y, &x, &y));

      g_autoptr (QuoScenario) stored = quo_network_store_drag (diagram, quo_run_scenario (run), i);
      g_autoptr (QuoRun) again = scenario_run (stored);
      g_autoptr (QuoDiagram) reopened = fixture_diagram ("network", again);

      for (guint k = 0; k < G_N_ELEMENTS (panes); k++)
        {
          g_autoptr (QuoScene) before = draw_pane (automatic, panes[k], 0);
          g_autoptr (QuoScene) after = draw_pane (reopened, panes[k], QUO_SECOND);

          for (guint node = 0; node < 4 + i; node++)
            if (node != i)
              g_assert_cmpfloat (distance (center_of (before, node), center_of (after, node)), <,
                                 3);
          if (k == i)
            g_assert_cmpfloat (distance (center_of (after, i), to), <, 1);
        }
    }
}

/* Returns how many times as large the text "leader" is at 1920 × 1080 as at 1366 × 768. */
static double
measure_growth (const char *view, QuoPoint usual, QuoPoint large)
{
  g_autoptr (QuoRun) run = run_cluster ("raft", 5);
  g_autoptr (QuoDiagram) diagram = fixture_diagram (view, run);
  g_autoptr (QuoScene) small = draw_pane (diagram, usual, 400 * MS);
  g_autoptr (QuoScene) grown = draw_pane (diagram, large, 400 * MS);

  fixture_count_texts_apart (grown, 1, 3);
  return fixture_find_text (grown, "leader").height / fixture_find_text (small, "leader").height;
}

static void
ring_and_states_grow (void)
{
  g_assert_cmpfloat (measure_growth ("network", panes[1], panes[3]), >, 1.4);
  g_assert_cmpfloat (measure_growth ("states", (QuoPoint){ 720, 520 }, (QuoPoint){ 1270, 830 }), >,
                     1.4);
}

/* These replace the math library's functions. With @error_sign, their last bit is wrong. */
static int error_sign;
static guint n_calls;

static double
spoil (long double exact)
{
  n_calls++;
  return error_sign == 0 ? (double) exact : nextafter ((double) exact, error_sign * 2.0);
}

double
sin (double x)
{
  return spoil (sinl (x));
}

double
cos (double x)
{
  return spoil (cosl (x));
}

void sincos (double x, double *ret_sin, double *ret_cos);

void
sincos (double x, double *ret_sin, double *ret_cos)
{
  *ret_sin = spoil (sinl (x));
  *ret_cos = spoil (cosl (x));
}

static void
last_bit_moves_nothing (void)
{
  for (guint i = 0; i < 7 * G_N_ELEMENTS (panes); i++)
    {
      g_autoptr (QuoRun) run = run_cluster ("raft", 3 + i % 7);
      QuoView view = pane_at (panes[i / 7], 1530 * MS);
      g_autofree char *expected = NULL;

      n_calls = 0;
      for (int sign = -1; sign <= 1; sign++)
        {
          error_sign = sign;

          g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
          g_autofree char *text = fixture_draw_text (diagram, &view);

          if (expected == NULL)
            expected = g_strdup (text);
          g_assert_cmpstr (text, ==, expected);
        }
      error_sign = 0;
    }
  if (n_calls == 0)
    g_test_skip ("a program cannot replace the math library's functions on this system");
}

static guint
count_entries (QuoDiagram *diagram, double width, double height)
{
  QuoView view = { .viewport = { .width = width, .height = height, .zoom = 1 },
                   .interaction.time = 2 * QUO_SECOND };
  g_autofree char *text = fixture_draw_text (diagram, &view);

  return fixture_count (text, "^ *text .*\"x = 7\"");
}

/* The pane beside States is 352 by 565 px on a screen of 1366 by 768. */
static void
a_larger_screen_shows_no_fewer_entries (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'raft', 'until': '2s', 'nodes': ['A', 'B', 'C'],"
    " 'clients': [{'id': 'alice'}], 'script': [{'at': '400ms', 'every': '100ms',"
    " 'until': '1600ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 7}]}");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("network", run);
  guint on_laptop = count_entries (diagram, 352, 565);

  g_assert_cmpuint (on_laptop, >=, 15);
  for (int width = 353; width <= 700; width += 4)
    g_assert_cmpuint (count_entries (diagram, width, 1.63 * width), >=, on_laptop);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/ring/a-declaration-chooses-it", declaration_chooses_the_ring);
  g_test_add_func ("/ring/three-to-nine-nodes-fit", three_to_nine_nodes_fit);
  g_test_add_func ("/ring/a-line-parts-the-sides", line_parts_the_sides);
  g_test_add_func ("/ring/the-last-messages-stay-before-a-cut",
                   the_last_messages_stay_before_a_cut);
  g_test_add_func ("/ring/every-message-is-on-its-chord", every_message_is_on_its_chord);
  g_test_add_func ("/ring/a-removed-server-is-no-member", a_removed_server_is_no_member);
  g_test_add_func ("/ring/the-table-follows-the-leader", table_follows_the_leader);
  g_test_add_func ("/ring/a-drag-moves-one-node", a_drag_moves_one_node);
  g_test_add_func ("/ring/it-grows-as-states-does", ring_and_states_grow);
  g_test_add_func ("/ring/the-last-bit-of-sin-moves-nothing", last_bit_moves_nothing);
  generated_add_protocol_cases ("/ring/agrees-with-the-replay/raft", "raft", 16, 100,
                                agrees_with_replay);
  generated_add_protocol_cases ("/ring/agrees-with-the-replay/multi-paxos", "multi-paxos", 4, 30,
                                agrees_with_replay);
  generated_add_saved ("/ring/agrees-with-the-replay/saved", "26000037", agrees_with_replay);
  g_test_add_func ("/ring/total/everything-was-compared", everything_was_compared);
  g_test_add_func ("/ring/a-larger-screen-shows-no-fewer-entries",
                   a_larger_screen_shows_no_fewer_entries);
  return g_test_run ();
}
