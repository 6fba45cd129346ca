/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What the views leave out: filtered events, repeated rounds, the future, and the operations
 * outside a violation. */

#include "../../common/sample.h"
#include "fixture.h"

#include "diagram/pages/picture/picture.h"

#include <string.h>

/* alice reads a stale value at ap1. */
static const char local_reads[]
  = "{'quorate': 1, 'title': 'Three regions, local reads', 'seed': 670, 'until': '10s', "
    "'protocol': 'raft', 'options': {'heartbeat-interval': '100ms', 'reads': 'local', "
    "'election-timeout': ['500ms', '1s']}, 'nodes': [{'id': 'eu1', 'at': [0.42, 0.16], "
    "'region': 'Europe'}, {'id': 'eu2', 'at': [0.62, 0.16], 'region': 'Europe'}, {'id': 'us1', "
    "'at': [0.14, 0.62], 'region': 'America'}, {'id': 'us2', 'at': [0.14, 0.86], 'region': "
    "'America'}, {'id': 'ap1', 'at': [0.86, 0.74], 'region': 'Asia'}], 'network': {'topology': "
    "{'regions': {'Europe': {'Europe': '1ms', 'America': '80ms', 'Asia': '80ms'}, 'America': "
    "{'America': '1ms', 'Asia': '80ms'}, 'Asia': {'Asia': '1ms'}}}}, 'expect': [{'model': "
    "'linearizable', 'verdict': 'holds'}], 'disk': {'sync': '1ms'}, 'clients': [{'id': 'shop', "
    "'at': 'eu2', 'workload': {'rate': '5/s', 'reads': 0.5}}, {'id': 'alice', 'at': 'ap1', "
    "'workload': {'rate': '5/s', 'reads': 0.5}}]}";

static guint
count_texts (QuoScene *scene, const char *glob)
{
  guint n = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    n += g_pattern_match_simple (glob, quo_scene_get_text (scene, i));
  return n;
}

static QuoPoint
center_of (QuoBox box)
{
  return (QuoPoint){ box.x + box.width / 2, box.y + box.height / 2 };
}

static gboolean
contains (QuoBox box, QuoPoint point, float inset)
{
  return point.x >= box.x && point.x <= box.x + box.width && point.y >= box.y + inset
         && point.y <= box.y + box.height - inset;
}

static float
cursor_y (QuoScene *scene)
{
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_style (scene, i) == QUO_STYLE_TIME_LINE
        && quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_POLYGON)
      return center_of (quo_scene_get_bounds (scene, i)).y;
  g_assert_not_reached ();
}

/* Checks the strip of @node where the time line crosses it. Returns whether the node leads. */
static gboolean
check_role (QuoRun *run, QuoReplay *replay, QuoScene *scene, guint node)
{
  const QuoDeclaration *declaration = quo_trace_declaration (quo_run_trace (run));
  gint64 role = quo_replay_scalar (replay, node,
                                   (guint) quo_declaration_find_use (declaration, QUO_USE_ROLE));
  const char *expected
    = quo_replay_life (replay, node) == QUO_LIFE_UP ? declaration->roles[role].id : "";
  char buffer[32];
  QuoBox head;
  gboolean is_drawn = FALSE;

  g_assert_true (
    quo_scene_get_id_bounds (scene, quo_thing_id (QUO_THING_PARTICIPANT, node), &head));

  QuoPoint point = { center_of (head).x, cursor_y (scene) };

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      QuoBox box = quo_scene_get_bounds (scene, i);

      if ((quo_scene_get_style (scene, i) != QUO_STYLE_STRIP
           && quo_scene_get_style (scene, i) != QUO_STYLE_NODE)
          || quo_scene_get_id (scene, i) != 0
          || quo_scene_get_primitive (scene, i) != QUO_PRIMITIVE_RECTANGLE)
        continue;
      if (contains (box, point, 2))
        g_assert_cmpstr (quo_scene_get_label (scene, i), ==, expected);
      is_drawn
        |= contains (box, point, -1) && g_str_equal (quo_scene_get_label (scene, i), expected);
    }
  if (!is_drawn && role != 0 && expected[0] != '\0')
    g_error ("%s is not drawn as %s", quo_trace_label (quo_run_trace (run), node, buffer),
             expected);
  return g_str_equal (expected, "leader");
}

static char *
random_filter (void)
{
  static const char *const words[] = {
    "lost",
    "kind:RequestVote",
    "kind:AppendEntries",
    "from:S1",
    "from:S2",
    "to:S3",
    "at:S4",
    "client:alice",
    "-lost",
    "time:>1.2s",
    "time:<900ms",
    "term:2",
    "election",
    "",
  };

  return g_strjoin (" ", words[g_test_rand_int_range (0, G_N_ELEMENTS (words) - 1)],
                    words[g_test_rand_int_range (0, G_N_ELEMENTS (words))], NULL);
}

static void
filter_keeps_the_roles (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("raft-leader-crash");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("sequence", run);
  g_autoptr (QuoReplay) replay = quo_replay_new (quo_run_trace (run));
  guint n_led = 0, n_leaderless = 0;

  for (guint i = 0; i < sample_size (3, 10); i++)
    {
      g_autofree char *words
        = i > 1 ? random_filter () : g_strdup (i == 0 ? "lost" : "kind:RequestVote from:S2");
      g_autoptr (QuoFind) find = quo_find_new (words, quo_run_trace (run), NULL, NULL);
      QuoView view = { .viewport.width = 900,
                       .viewport.height = 9000,
                       .content.lowest = QUO_LEVEL_SUBJECT,
                       .content.is_bare = TRUE,
                       .content.find = find };

      g_test_message ("filter: %s", words);
      g_assert_nonnull (find);
      for (view.interaction.time = 0; view.interaction.time < quo_run_end (run);
           view.interaction.time += 43 * QUO_MILLISECOND)
        {
          quo_diagram_follow (diagram, &view);
          g_autoptr (QuoScene) scene = fixture_draw (diagram, &view);
          gboolean has_leader = FALSE;

          quo_replay_seek_time (replay, view.interaction.time);
          for (guint node = 0; node < quo_trace_n_nodes (quo_run_trace (run)); node++)
            has_leader |= check_role (run, replay, scene, node);
          n_led += has_leader;
          n_leaderless += !has_leader;
        }
    }
  g_assert_cmpuint (n_led, >, 0);
  g_assert_cmpuint (n_leaderless, >, 0);
}

/* Returns the role that the bars of @node have where the time line crosses them, or NULL. */
static const char *
role_at_cursor (QuoScene *scene, guint node, const char *expected)
{
  const char *found = NULL;
  QuoPoint point = { -1, -1 };
  g_autofree char *name = g_strdup_printf ("S%u", node + 1);

  /* The last text with its name labels the node's lane. */
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (g_str_equal (quo_scene_get_text (scene, i), name))
      point.y = center_of (quo_scene_get_bounds (scene, i)).y;
    else if (quo_scene_get_style (scene, i) == QUO_STYLE_TIME_LINE
             && quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_POLYGON)
      point.x = center_of (quo_scene_get_bounds (scene, i)).x;
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      QuoBox box = quo_scene_get_bounds (scene, i);
      const char *label = quo_scene_get_label (scene, i);

      if (quo_scene_get_primitive (scene, i) != QUO_PRIMITIVE_RECTANGLE
          || ABS (center_of (box).y - point.y) > 10 || point.x < box.x - 1
          || point.x > box.x + box.width + 1
          || !g_regex_match_simple ("^(follower|candidate|leader)", label, 0, 0))
        continue;
      /* Where two bars meet, either may be meant. The same holds at the ends of a crash. */
      if (g_str_equal (expected, "crashed")
          && (point.x < box.x + 2 || point.x > box.x + box.width - 2))
        continue;
      if (found == NULL || g_str_has_prefix (label, expected))
        found = label;
    }
  return found;
}

static void
check_roles_in (const char *id, QuoReplay *replay, QuoScene *scene)
{
  const QuoDeclaration *declaration = quo_trace_declaration (quo_replay_trace (replay));
  g_autofree char *text = g_str_equal (id, "network") ? quo_scene_to_text (scene) : NULL;

  for (guint node = 0; node < quo_trace_n_nodes (quo_replay_trace (replay)); node++)
    {
      gboolean is_up = quo_replay_life (replay, node) == QUO_LIFE_UP;
      gint64 role
        = quo_replay_scalar (replay, node,
                             (guint) quo_declaration_find_use (declaration, QUO_USE_ROLE));
      gint64 term
        = quo_replay_scalar (replay, node,
                             (guint) quo_declaration_find_use (declaration, QUO_USE_EPOCH));
      const char *expected = is_up ? declaration->roles[role].id : "crashed";
      g_autofree char *title
        = g_strdup_printf ("S%u: %s, term %" G_GINT64_FORMAT, node + 1, expected, term);
      const char *drawn = text == NULL ? role_at_cursor (scene, node, expected) : NULL;

      if (text != NULL)
        g_assert_nonnull (strstr (text, title));
      else if (drawn != NULL ? !g_str_has_prefix (drawn, expected) : is_up && term > 0)
        g_error ("%s view: %s is drawn as %s", id, title, drawn);
    }
}

static void
filter_keeps_the_roles_in (gconstpointer id)
{
  g_autoptr (QuoRun) run = fixture_shipped ("raft-leader-crash");
  g_autoptr (QuoDiagram) diagram = fixture_diagram (id, run);
  g_autoptr (QuoReplay) replay = quo_replay_new (quo_run_trace (run));

  for (guint i = 0; i < sample_size (2, 6); i++)
    {
      g_autofree char *words
        = i > 1 ? random_filter () : g_strdup (i == 0 ? "lost" : "kind:RequestVote from:S2");
      g_autoptr (QuoFind) find = quo_find_new (words, quo_run_trace (run), NULL, NULL);
      QuoView view = { .viewport.width = 1200,
                       .viewport.height = 700,
                       .viewport.zoom = 1,
                       .content.lowest = QUO_LEVEL_SUBJECT,
                       .content.find = find };

      g_test_message ("filter: %s", words);
      for (view.interaction.time = 12 * QUO_MILLISECOND; view.interaction.time < quo_run_end (run);
           view.interaction.time += 53 * QUO_MILLISECOND)
        {
          quo_diagram_follow (diagram, &view);

          g_autoptr (QuoScene) scene = fixture_draw (diagram, &view);

          quo_replay_seek_time (replay, view.interaction.time);
          check_roles_in (id, replay, scene);
        }
    }
}

static void
filter_keeps_the_state (void)
{
  static const char *const views[] = { "logs", "stores", "monitor" };
  g_autoptr (QuoRun) run = fixture_shipped ("raft-leader-crash");
  g_autoptr (QuoFind) find = quo_find_new ("lost", quo_run_trace (run), NULL, NULL);

  for (guint i = 0; i < G_N_ELEMENTS (views); i++)
    {
      g_autoptr (QuoDiagram) diagram = fixture_diagram (views[i], run);
      QuoView view = { .viewport.width = 900,
                       .viewport.height = 600,
                       .viewport.zoom = 1,
                       .interaction.time = 2 * QUO_SECOND };
      g_autoptr (QuoScene) all = fixture_draw (diagram, &view);

      view.content.find = find;
      view.content.lowest = QUO_LEVEL_SUBJECT;

      g_autoptr (QuoScene) filtered = fixture_draw (diagram, &view);

      g_assert_cmpuint (quo_scene_get_n_items (filtered), ==, quo_scene_get_n_items (all));
      for (guint k = 0; k < quo_scene_get_n_items (all); k++)
        g_assert_cmpstr (quo_scene_get_text (filtered, k), ==, quo_scene_get_text (all, k));
    }
}

/* With a constant latency, the copy arrives together with the original. */
static void
duplicate_has_its_own_arrow (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'best-effort', 'until': '1s', 'nodes': [{'id': 'A'}, {'id': 'B'}],"
    " 'network': {'latency': '20ms', 'duplicate': 1},"
    " 'script': [{'at': '150ms', 'do': 'write', 'node': 'A', 'value': 1}]}");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("sequence", run);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoScene) scene
    = quo_picture_draw (diagram, &(QuoPicture){ .is_whole = TRUE }, metrics);
  g_autofree char *text = quo_scene_to_text (scene);
  QuoTrace *trace = quo_run_trace (run);
  guint n_sent = 0, n_delivered = 0;

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      n_sent += quo_trace_kind (trace, i) == QUO_EVENT_SEND;
      n_delivered += quo_trace_kind (trace, i) == QUO_EVENT_DELIVER;
    }
  g_assert_cmpuint (n_delivered, >, n_sent);
  g_assert_cmpuint (fixture_count (text, "^(poly)?line message.*, duplicate"), ==,
                    n_delivered - n_sent);
  /* One more is in the legend. */
  g_assert_cmpuint (count_texts (scene, "*duplicate"), >, 1);
}

static const char duplicated[]
  = "{'quorate': 1, 'protocol': 'vector-clocks', 'until': '1s', 'nodes': [{'id': 'A'},"
    " {'id': 'B'}], 'network': {'latency': '100ms', 'duplicate': 1},"
    " 'script': [{'at': '100ms', 'do': 'send', 'node': 'A', 'to': 'B', 'name': 'm1'}]}";

static void
duplicate_is_marked_in_other_views (void)
{
  g_autoptr (QuoRun) run = fixture_run (duplicated);
  g_autoptr (QuoScene) scene = fixture_picture ("space-time", run);
  g_autofree char *text = quo_scene_to_text (scene);
  g_autoptr (QuoDiagram) network = fixture_diagram ("network", run);

  g_assert_cmpuint (fixture_count (text, "^curve message.*, duplicate"), ==, 1);
  g_assert_cmpuint (count_texts (scene, "duplicate"), ==, 1);
  for (guint ms = 50; ms < 300; ms += 100)
    {
      QuoView view = { .viewport.width = 650,
                       .viewport.height = 590,
                       .viewport.zoom = 1,
                       .interaction.time = ms * QUO_MILLISECOND };
      g_autoptr (QuoScene) frame = fixture_draw (network, &view);

      g_assert_cmpuint (count_texts (frame, "duplicate"), ==, ms == 150);
    }
}

/* Both messages reach C at 200 ms. */
static void
simultaneous_events_are_not_merged (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'vector-clocks', 'until': '1s', 'nodes': [{'id': 'A'},"
    " {'id': 'B'}, {'id': 'C'}], 'network': {'latency': '100ms'},"
    " 'script': [{'at': '100ms', 'do': 'send', 'node': 'A', 'to': 'C', 'name': 'm1'},"
    " {'at': '100ms', 'do': 'send', 'node': 'B', 'to': 'C', 'name': 'm2'}]}");
  g_autoptr (QuoScene) scene = fixture_picture ("space-time", run);

  g_assert_cmpfloat (fixture_find_text (scene, "c2").x - fixture_find_text (scene, "c1").x, >, 40);
}

static guint
count_verdicts (QuoDiagram *diagram, QuoTime time, gboolean hides_future, const char *word)
{
  QuoView view = { .viewport.width = 900,
                   .viewport.height = 600,
                   .viewport.zoom = 1,
                   .interaction.time = time,
                   .content.hides_future = hides_future };
  g_autofree char *text = fixture_draw_text (diagram, &view);

  return fixture_count (text, word);
}

/* The stale read returns at 1.70 s. */
static void
models_wait_for_their_operations (void)
{
  g_autoptr (QuoRun) run = fixture_run (local_reads);
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("models", run);
  guint n_held = count_verdicts (diagram, 0, FALSE, ": holds");

  g_assert_cmpuint (n_held, >, 0);
  g_assert_cmpuint (count_verdicts (diagram, 1600 * QUO_MILLISECOND, TRUE, ": violated"), ==, 0);
  g_assert_cmpuint (count_verdicts (diagram, 1800 * QUO_MILLISECOND, TRUE, ": violated"), ==, 1);
  g_assert_cmpuint (count_verdicts (diagram, 1800 * QUO_MILLISECOND, TRUE, ": holds"), ==, 0);
  g_assert_cmpuint (count_verdicts (diagram, quo_run_end (run), TRUE, ": holds"), ==, n_held);
}

static void
repeated_rounds_are_counted (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("raft-leader-crash");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("sequence", run);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  QuoPicture picture = { .is_whole = TRUE, .is_folded = TRUE, .title = quo_run_title (run) };
  g_autoptr (QuoScene) scene = quo_picture_draw (diagram, &picture, metrics);
  const QuoOperations *o = quo_history_operations (quo_run_history (run));
  guint64 n_hidden = 0, n_counted = 0;

  g_assert_cmpfloat (quo_scene_get_height (scene), <, 3000);
  g_assert_cmpfloat (quo_scene_get_width (scene), <, 1440);
  for (guint32 i = 0; i < o->n; i++)
    n_hidden
      += !quo_scene_find_by_id (scene, quo_thing_id (QUO_THING_EVENT, o->call_event[i]), NULL);
  g_assert_cmpuint (n_hidden, >, 0);

  /* Each hidden operation has at least a request and a response. */
  g_autofree char *footnote = quo_picture_tally (diagram, &picture);

  g_assert_nonnull (strstr (footnote, " periodic and "));
  n_counted = g_ascii_strtoull (strstr (footnote, " and ") + strlen (" and "), NULL, 10);
  g_assert_cmpuint (n_counted, >=, 2 * n_hidden);
  g_assert_cmpuint (count_texts (scene, "*routine message*"), ==, 0);
}

static void
requests_are_named_before_disk_writes (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("raft-election");
  g_autoptr (QuoScene) scene = fixture_picture ("sequence", run);

  /* Once on each side of the candidate, and again below a step of the narration. */
  g_assert_cmpuint (count_texts (scene, "RequestVote*"), ==, 3);
  g_assert_cmpuint (count_texts (scene, "* on disk"), <=, 3);
}

/* Up to five captions would be headings, which have no numbers. */
static void
step_is_numbered_at_its_event (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'raft', 'until': '2s', 'nodes': {'count': 3, 'prefix': 'n'},"
    " 'script': [{'at': '1s', 'do': 'crash', 'node': 'n2'}],"
    " 'story': [{'at': '1.02s', 'text': 'n2 has crashed.', 'look-at': ['n2']},"
    " {'at': '1.5s', 'text': 'Two.'}, {'at': '1.6s', 'text': 'Three.'},"
    " {'at': '1.7s', 'text': 'Four.'}, {'at': '1.8s', 'text': 'Five.'},"
    " {'at': '1.9s', 'text': 'Six.'}]}");
  g_autoptr (QuoScene) scene = fixture_picture ("sequence", run);
  QuoPoint cross = { 0 };
  guint n_near = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (g_str_equal (quo_scene_get_label (scene, i), "n2: crash"))
      cross = center_of (quo_scene_get_bounds (scene, i));
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      QuoPoint point = center_of (quo_scene_get_bounds (scene, i));

      n_near += g_str_equal (quo_scene_get_text (scene, i), "1") && ABS (point.x - cross.x) < 20
                && ABS (point.y - cross.y) < 20;
    }
  g_assert_cmpuint (count_texts (scene, "1"), ==, 2);
  g_assert_cmpuint (n_near, ==, 1);
}

static void
check_past (QuoRun *run, const QuoView *view, QuoScene *scene)
{
  QuoTrace *trace = quo_run_trace (run);
  const QuoOperations *o = quo_history_operations (quo_run_history (run));

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      guint64 id = quo_scene_get_id (scene, i);

      if (quo_thing_kind (id) != QUO_THING_EVENT)
        continue;
      g_assert_cmpint (quo_trace_time (trace, (guint32) quo_thing_index (id)), <=,
                       view->interaction.time);
      g_assert_cmpint (quo_trace_kind (trace, (guint32) quo_thing_index (id)), !=, QUO_EVENT_SYNC);
    }
  g_assert_cmpuint (count_texts (scene, "alice"), ==, o->called_at[0] <= view->interaction.time);
}

static void
future_is_hidden (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("raft-leader-crash");

  for (guint i = 0; i < 2; i++)
    {
      g_autoptr (QuoDiagram) diagram = fixture_diagram (i == 0 ? "sequence" : "history", run);
      QuoView view = { .viewport.width = 680,
                       .viewport.height = 580,
                       .viewport.zoom = 1,
                       .content.lowest = QUO_LEVEL_CONTEXT,
                       .content.hides_future = TRUE };

      for (; view.interaction.time < quo_run_end (run);
           view.interaction.time += 17 * QUO_MILLISECOND)
        {
          quo_diagram_follow (diagram, &view);

          g_autoptr (QuoScene) scene = fixture_draw (diagram, &view);

          check_past (run, &view, scene);
        }
    }
}

static guint
count_operations (QuoRun *run, QuoScene *scene)
{
  const QuoOperations *o = quo_history_operations (quo_run_history (run));
  guint n = 0;

  for (guint32 i = 0; i < o->n; i++)
    n += quo_scene_find_by_id (scene, quo_thing_id (QUO_THING_EVENT, o->call_event[i]), NULL)
         != FALSE;
  return n;
}

static void
history_zooms_to_the_violation (void)
{
  g_autoptr (QuoRun) run = fixture_run (local_reads);
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("history", run);
  QuoView view = { .viewport.width = 900,
                   .viewport.height = 600,
                   .viewport.zoom = 1,
                   .content.lowest = QUO_LEVEL_CONTEXT,
                   .content.has_buttons = TRUE };
  g_autoptr (QuoScene) before = fixture_draw (diagram, &view);

  g_assert_cmpuint (count_operations (run, before), >, 30);
  view.content.model = QUO_MODEL_LINEARIZABLE + 1;

  QuoScene *zoomed[] = { fixture_draw (diagram, &view), fixture_picture ("history", run) };

  for (guint i = 0; i < G_N_ELEMENTS (zoomed); i++)
    {
      g_autoptr (QuoScene) scene = zoomed[i];

      g_assert_cmpuint (count_operations (run, scene), ==, 3);
      g_assert_cmpfloat (fixture_find_text (scene, "✗ read x → shop.2").x
                           - fixture_find_text (scene, "write x = shop.2").x,
                         >, 400);
      fixture_find_text (scene, "③ began 41 ms after ② had ended");
      fixture_find_text (scene, "ap1");
      fixture_find_text (scene, "x = shop.2");
      g_assert_cmpint (quo_scene_find_by_id (scene,
                                             quo_thing_id (QUO_THING_OTHERS,
                                                           QUO_MODEL_LINEARIZABLE),
                                             NULL),
                       ==, i == 0);
    }

  g_autoptr (GArray) opened = g_array_new (FALSE, FALSE, sizeof (guint32));

  view.content.expanded = g_array_append_vals (opened, &(guint32){ QUO_MODEL_LINEARIZABLE }, 1);

  g_autoptr (QuoScene) after = fixture_draw (diagram, &view);

  g_assert_cmpuint (count_operations (run, after), ==, count_operations (run, before));
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/ui/diagram/hiding/filter-keeps-the-roles", filter_keeps_the_roles);
  g_test_add_data_func ("/ui/diagram/hiding/filter-keeps-the-roles-in-states", "states",
                        filter_keeps_the_roles_in);
  g_test_add_data_func ("/ui/diagram/hiding/filter-keeps-the-roles-in-network", "network",
                        filter_keeps_the_roles_in);
  g_test_add_data_func ("/ui/diagram/hiding/filter-keeps-the-roles-in-space-time", "space-time",
                        filter_keeps_the_roles_in);
  g_test_add_func ("/ui/diagram/hiding/duplicate-is-marked-in-other-views",
                   duplicate_is_marked_in_other_views);
  g_test_add_func ("/ui/diagram/hiding/simultaneous-events-are-not-merged",
                   simultaneous_events_are_not_merged);
  g_test_add_func ("/ui/diagram/hiding/models-wait-for-their-operations",
                   models_wait_for_their_operations);
  g_test_add_func ("/ui/diagram/hiding/filter-keeps-the-state", filter_keeps_the_state);
  g_test_add_func ("/ui/diagram/hiding/duplicate-has-its-own-arrow", duplicate_has_its_own_arrow);
  g_test_add_func ("/ui/diagram/hiding/repeated-rounds-are-counted", repeated_rounds_are_counted);
  g_test_add_func ("/ui/diagram/hiding/requests-are-named-before-disk-writes",
                   requests_are_named_before_disk_writes);
  g_test_add_func ("/ui/diagram/hiding/step-is-numbered-at-its-event",
                   step_is_numbered_at_its_event);
  g_test_add_func ("/ui/diagram/hiding/future-is-hidden", future_is_hidden);
  g_test_add_func ("/ui/diagram/hiding/history-zooms-to-the-violation",
                   history_zooms_to_the_violation);
  return g_test_run ();
}
