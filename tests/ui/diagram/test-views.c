/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Rules that hold for several views. */

#include "common/registry.h"
#include "diagram/pages/picture/picture.h"
#include "fixture.h"

#include "protocol/protocol.h"
#include "scene/words.h"

/* Returns 1 if the item is the line of the time or of an action, and 0 otherwise. */
static guint
check_line (QuoScene *scene,
            guint     index)
{
  gboolean is_time = quo_scene_get_style (scene, index) == QUO_STYLE_TIME_LINE;
  QuoPoint a, b;

  if ((!is_time && quo_thing_kind (quo_scene_get_id (scene, index)) != QUO_THING_ACTION)
      || !quo_scene_get_ends (scene, index, &a, &b))
    return 0;
  /* Labels that are drawn after an action hide its line. */
  for (guint i = 0; i < (is_time ? quo_scene_get_n_items (scene) : index); i++)
    {
      QuoBox text = quo_scene_get_bounds (scene, i);

      if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT && text.x < b.x
          && a.x < text.x + text.width && text.y < b.y && a.y < text.y + text.height)
        g_error ("a line strikes through “%s”", quo_scene_get_text (scene, i));
    }
  return 1;
}

static void
lines_strike_through_no_text (void)
{
  static const char * const views[] = { "sequence", "space-time", "history", "monitor" };
  g_autoptr(QuoRun) run = fixture_raft ();

  for (guint v = 0; v < G_N_ELEMENTS (views); v++)
    {
      g_autoptr(QuoDiagram) diagram = fixture_diagram (views[v], run);
      QuoView view
        = { .viewport.width = 600, .viewport.height = 600, .content.lowest = QUO_LEVEL_CONTEXT };
      guint n = 0;

      for (; view.interaction.time <= 3 * QUO_SECOND; view.interaction.time += QUO_SECOND / 8)
        {
          quo_diagram_follow (diagram, &view);
          g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);

          for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
            n += check_line (scene, i);
        }
      g_assert_cmpuint (n, >, 5);
    }
}

/* The operator first acts in an extension. Later, time passes without any event. */
static void
extended_run_is_drawn_like_a_new_one (void)
{
  g_autoptr(QuoRun) run = fixture_run_until (
    "{'quorate': 1, 'protocol': 'best-effort', 'nodes': [{'id': 'A'}, {'id': 'B'}],"
    " 'network': {'latency': '20ms'},"
    " 'script': [{'at': '150ms', 'do': 'write', 'node': 'A', 'value': 1}]}", QUO_SECOND / 10);
  g_autoptr(QuoDiagram) sequence = fixture_diagram ("sequence", run);
  g_autoptr(QuoDiagram) space_time = fixture_diagram ("space-time", run);
  QuoView view = { .viewport.width = 900, .viewport.height = 600, .content.lowest = QUO_LEVEL_CONTEXT };

  for (guint i = 0; i < 200; i++)
    {
      QuoDiagram *diagram = i % 2 == 0 ? sequence : space_time;

      quo_run_extend (run, quo_run_end (run) + QUO_MILLISECOND, G_MAXUINT64);
      quo_diagram_extended (diagram);

      g_autoptr(QuoDiagram) fresh = fixture_diagram (quo_diagram_class (diagram)->id, run);
      g_autofree char *one = fixture_draw_text (diagram, &view);
      g_autofree char *other = fixture_draw_text (fresh, &view);

      g_assert_cmpstr (one, ==, other);
    }
}

static void
chinese_names_are_broken_into_lines (void)
{
  static const char name[] = "节点已经得知消息并且仍然在向其他节点传播这条消息直至失去兴趣";
  static const QuoTransitionSpec transitions[] = { { .id = name, .from = 0, .to = 1 }, { 0 } };
  static QuoRoleSpec roles[16];
  static QuoProtocol protocol;

  protocol = *quo_protocol_find ("gossip");
  for (guint i = 0; protocol.declaration.roles[i].id != NULL; i++)
    roles[i] = protocol.declaration.roles[i];
  protocol.declaration.id = "chinese-gossip";
  protocol.declaration.roles = roles;
  protocol_add (&protocol);

  g_autoptr(QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'chinese-gossip', 'until': '3s',"
    " 'nodes': [{'id': 'A'}, {'id': 'B'}],"
    " 'script': [{'at': '1s', 'do': 'update', 'node': 'A', 'key': 'x', 'value': '1'}]}");

  /* These stand in for a translation. */
  roles[1].id = name;
  protocol.declaration.transitions = transitions;
  for (guint i = 0; i < 2; i++)
    {
      g_autoptr(QuoDiagram) diagram = fixture_diagram (i == 0 ? "spread" : "states", run);
      QuoView view = { .viewport.width = i == 0 ? 220 : 1000, .viewport.height = 700 };
      g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);

      g_assert_cmpfloat (fixture_find_text (scene, "*趣").y, >,
                         fixture_find_text (scene, "节点*").y);
    }
}

static void
notable_notes_have_their_labels (void)
{
  static const char * const names[] = { "chandy-lamport", "paxos-adopted-value", "saga" };

  for (guint i = 0; i < 2 * G_N_ELEMENTS (names); i++)
    {
      g_autoptr(QuoRun) run = fixture_shipped (names[i / 2]);
      g_autoptr(QuoDiagram) diagram = fixture_diagram (i % 2 ? "space-time" : "sequence", run);
      g_autoptr(QuoMetrics) metrics = quo_metrics_new (NULL);
      /* A picture of everything also has the notes that restate marks. */
      g_autoptr(QuoScene) scene = quo_picture_draw (diagram, &(QuoPicture) { .is_whole = TRUE }, metrics);
      g_autofree char *text = quo_scene_to_text (scene);
      QuoTrace *trace = quo_run_trace (run);
      guint n = 0;

      for (guint32 event = 0; event < quo_trace_length (trace); event++)
        if (quo_trace_kind (trace, event) == QUO_EVENT_NOTE
            && quo_trace_is_notable (trace, event))
          {
            g_autofree char *label = g_strdup_printf ("^text .* id=%" G_GUINT64_FORMAT,
                                                      quo_thing_id (QUO_THING_EVENT, event));

            g_test_message ("%s, event %u", names[i / 2], event);
            g_assert_cmpuint (fixture_count (text, label), >, 0);
            n++;
          }
      g_assert_cmpuint (n, >, 1);
    }
}

static void
copied_text_has_only_what_is_in_sight (void)
{
  g_autoptr(QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr(QuoScene) scene = quo_scene_new (metrics);

  quo_scene_set_size (scene, 200, 200);
  quo_scene_push_clip (scene, 0, 50, 200, 150);
  quo_scene_add_text (scene, QUO_PEN (.style = QUO_STYLE_TEXT), 10, 20, "scrolled away");
  quo_scene_add_text (scene, QUO_PEN (.style = QUO_STYLE_TEXT), 10, 90, "seen");

  g_autofree char *words = quo_scene_to_words (scene);
  g_assert_cmpstr (words, ==, "seen\n");
}

static void
assert_picture_has (const char *view,
                    const char *scenario,
                    const char *glob)
{
  g_autoptr(QuoRun) run = fixture_shipped (scenario);
  g_autoptr(QuoScene) scene = fixture_picture (view, run);
  const char *before = "";

  /* A footnote beside the legend may take two lines. */
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      if (quo_scene_get_primitive (scene, i) != QUO_PRIMITIVE_TEXT)
        continue;

      const char *text = quo_scene_get_text (scene, i);
      g_autofree char *both = g_strjoin (" ", before, text, NULL);

      if (g_pattern_match_simple (glob, text) || g_pattern_match_simple (glob, both))
        return;
      before = text;
    }
  g_error ("the %s view of %s lacks “%s”", view, scenario, glob);
}

/* The three participants query the coordinator a few milliseconds apart. */
static void
messages_of_short_pauses_are_counted (void)
{
  assert_picture_has ("sequence", "two-phase-commit-coordinator-crash",
                      "Not drawn*messages, of which * were lost.");
}

/* Each collapsed message goes to the crashed coordinator, the leftmost node. */
static void
collapsed_messages_point_at_their_receiver (void)
{
  g_autoptr(QuoRun) run = fixture_shipped ("two-phase-commit-coordinator-crash");
  g_autoptr(QuoDiagram) diagram = fixture_diagram ("sequence", run);
  g_autoptr(GArray) expanded = g_array_new (FALSE, FALSE, sizeof (guint32));
  QuoView view
    = { .viewport.width = 900, .viewport.height = 3000, .content.lowest = QUO_LEVEL_CONTEXT };
  g_autoptr(QuoScene) scene = fixture_draw (diagram, &view);
  QuoBox count = fixture_find_count (scene, "* routine messages, * lost");
  guint64 id = 0;
  guint n = 0;

  g_assert_true (quo_scene_hit (scene, count.x + 5, count.y + 5, 0, &id));
  g_assert_cmpint (quo_thing_kind (id), ==, QUO_THING_QUIET);
  view.content.expanded
    = g_array_append_vals (expanded, &(guint32){ (guint32) quo_thing_index (id) }, 1);

  g_autoptr(QuoScene) open = fixture_draw (diagram, &view);

  for (guint i = 0; i < quo_scene_get_n_items (open); i++)
    {
      QuoPoint from, to;

      if (quo_scene_get_style (open, i) != QUO_STYLE_MESSAGE ||
          !quo_scene_get_ends (open, i, &from, &to) ||
          quo_scene_find_by_id (scene, quo_scene_get_id (open, i), NULL) ||
          !g_str_has_suffix (quo_scene_get_label (open, i), " down"))
        continue;
      g_assert_cmpfloat (to.x, <, from.x);
      n++;
    }
  g_assert_cmpuint (n, ==, g_ascii_strtoull (strrchr (quo_scene_get_id_label (scene, id), ',') + 1,
                                             NULL, 10));
}

/* The values are those of the lesson's narration. */
static void
skewed_clocks_show_hybrid_timestamps (void)
{
  static const char * const stamps[] = { "(300 ms, 0)", "(300 ms, 1)", "(300 ms, 2)",
                                         "(300 ms, 3)", "(360 ms, 0)", "(500 ms, 0)" };

  for (guint i = 0; i < G_N_ELEMENTS (stamps); i++)
    assert_picture_has ("space-time", "vector-clocks-hybrid", stamps[i]);
  assert_picture_has ("space-time", "vector-clocks-past-and-future", "L6");
}

static void
labels_are_words (void)
{
  assert_picture_has ("sequence", "vector-clocks-past-and-future", "*] m1");
  assert_picture_has ("sequence", "raft-leader-crash", "vote granted");
  assert_picture_has ("logs", "raft-leader-crash", "read x*");
}

int
main (int   argc,
      char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/ui/diagram/views/lines-strike-through-no-text",
                   lines_strike_through_no_text);
  g_test_add_func ("/ui/diagram/views/extended-run-is-drawn-like-a-new-one",
                   extended_run_is_drawn_like_a_new_one);
  g_test_add_func ("/ui/diagram/views/chinese-names-are-broken-into-lines",
                   chinese_names_are_broken_into_lines);
  g_test_add_func ("/ui/diagram/views/notable-notes-have-their-labels",
                   notable_notes_have_their_labels);
  g_test_add_func ("/ui/diagram/views/copied-text-has-only-what-is-in-sight",
                   copied_text_has_only_what_is_in_sight);
  g_test_add_func ("/ui/diagram/views/messages-of-short-pauses-are-counted",
                   messages_of_short_pauses_are_counted);
  g_test_add_func ("/ui/diagram/views/collapsed-messages-point-at-their-receiver",
                   collapsed_messages_point_at_their_receiver);
  g_test_add_func ("/ui/diagram/views/skewed-clocks-show-hybrid-timestamps",
                   skewed_clocks_show_hybrid_timestamps);
  g_test_add_func ("/ui/diagram/views/labels-are-words", labels_are_words);
  return g_test_run ();
}
