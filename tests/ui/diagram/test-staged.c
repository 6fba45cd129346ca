/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The views as a lesson shows them. */

#include "advise/spectrum.h"
#include "contract/card-part.h"
#include "diagram/pages/lesson/beats.h"
#include "diagram/shared/axis/fold.h"
#include "diagram/shared/staging.h"
#include "fixture.h"
#include "run/narration.h"

#include <math.h>
#include <string.h>

#define MS     QUO_MILLISECOND
#define LESSON " 'lesson': {'question': 'Why?'}, 'story': [{'at': '1ms', 'text': 'Look.'}],"

static const char commit[]
  = "{'quorate': 1, 'until': '400ms', 'protocol': 'two-phase-commit',"
    " 'nodes': ['Coordinator', 'A', 'B', 'C'], 'network': {'latency': '25ms'},"
    " 'disk': {'sync': '8ms'}, 'clients': [{'id': 'Alice', 'at': 'Coordinator', 'tries': "
    "1}]," LESSON " 'script': [{'at': '10ms', 'do': 'refuse', 'node': 'B'},"
    "  {'at': '20ms', 'do': 'write', 'client': 'Alice', 'key': 'seat', 'value': 'booked'}]}";

static const char election[]
  = "{'quorate': 1, 'until': '140ms', 'protocol': 'raft', 'nodes': ['S1', 'S2', 'S3'],"
    " 'network': {'latency': '10ms'}, 'clients': [{'id': 'Alice', 'at': 'S1'}],"
    " 'script': [{'at': '50ms', 'do': 'fire', 'node': 'S1', 'timer': 'election'},"
    "  {'at': '110ms', 'do': 'write', 'client': 'Alice', 'key': 'x', 'value': '1'}]}";

static const char clocks[]
  = "{'quorate': 1, 'until': '300ms', 'protocol': 'vector-clocks', 'nodes': ['A', 'B'],"
    " 'network': {'latency': '100ms'}," LESSON
    " 'script': [{'at': '50ms', 'do': 'update', 'node': 'A', 'value': 'tea'},"
    "  {'at': '100ms', 'do': 'send', 'node': 'A', 'to': 'B', 'name': 'm1'},"
    "  {'at': '150ms', 'do': 'update', 'node': 'B', 'value': 'cake'}]}";

static const char rumor[]
  = "{'quorate': 1, 'seed': 1987, 'until': '40s', 'protocol': 'gossip',"
    " 'options': {'mode': 'push', 'strategy': 'rumor', 'k': 2, 'backup': 0},"
    " 'nodes': {'count': 1000, 'prefix': 'n'}, 'network': {'latency': '50ms'},"
    " 'script': [{'at': '200ms', 'do': 'update', 'node': 'n500', 'key': 'k', 'value': 'v'}]}";

static const char outage[]
  = "{'quorate': 1, 'until': '14s', 'protocol': 'primary-backup', 'nodes': ['East', 'West'],"
    " 'options': {'replication': 'asynchronous', 'fail-over': 'manual'},"
    " 'network': {'latency': '20ms'}, 'clients': [{'id': 'Alice', 'at': 'East'}],"
    " 'script': [{'at': '3s', 'do': 'cut', 'from': 'East', 'to': 'West'},"
    "  {'at': '4s', 'do': 'write', 'client': 'Alice', 'key': 'x', 'value': '1'}]}";

/* Times are in ms. */
typedef struct
{
  int from, to;
  int time;          /* 0: @to */
  const char *focus; /* a filter, or NULL */
  guint look_at;     /* a participant + 1, or 0 */
  gboolean is_question;
  guint parts;
  gboolean is_outcome;
} Step;

static QuoRun *
run_text (const char *text)
{
  g_autofree char *json = g_strdelimit (g_strdup (text), "'", '"');

  return fixture_run (json);
}

static QuoScene *
draw_step (QuoRun *run, const char *id, Step step)
{
  g_autoptr (QuoDiagram) diagram = fixture_diagram (id, run);
  g_autoptr (GArray) emphasized = g_array_new (FALSE, FALSE, sizeof (guint));
  g_auto (QuoPassage) passage = { step.from * MS, step.to * MS, "", (const char *[]){ NULL } };

  if (step.focus != NULL)
    {
      passage.focus = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_find_unref);
      g_ptr_array_add (passage.focus, quo_find_new (step.focus, quo_run_trace (run), NULL, NULL));
    }
  if (step.look_at-- > 0)
    g_array_append_val (emphasized, step.look_at);

  g_autoptr (QuoRelevance) levels = quo_relevance_new_for_passage (run, &passage);
  QuoStaging staging = { .from = passage.from,
                         .to = passage.to,
                         .lesson_to = quo_run_end (run),
                         .parts = step.parts,
                         .base = step.is_outcome ? run : NULL,
                         .is_question = step.is_question };
  QuoView view = { .viewport.width = 1286,
                   .viewport.height = 500,
                   .viewport.zoom = 1,
                   .content.hides_future = TRUE,
                   .content.focus = levels,
                   .interaction.time = (step.time > 0 ? step.time : step.to) * MS,
                   .content.staging = &staging,
                   .content.from = staging.from,
                   .content.to = staging.to,
                   .interaction.emphasized = emphasized };

  return fixture_draw (diagram, &view);
}

/* Returns the first text that matches @glob, or -1. */
static int
find (QuoScene *scene, const char *glob)
{
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
        && g_pattern_match_simple (glob, quo_scene_get_text (scene, i)))
      return (int) i;
  return -1;
}

static double
find_x (QuoScene *scene, const char *glob)
{
  g_assert_cmpint (find (scene, glob), >=, 0);

  QuoBox box = quo_scene_get_bounds (scene, (guint) find (scene, glob));

  return box.x + box.width / 2;
}

/* Returns the tip of the first arrow whose title matches @glob. */
static QuoPoint
find_tip (QuoScene *scene, const char *glob)
{
  QuoPoint tail, tip;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_ends (scene, i, &tail, &tip) && quo_scene_get_label (scene, i) != NULL
        && g_pattern_match_simple (glob, quo_scene_get_label (scene, i)))
      return tip;
  g_assert_not_reached ();
}

static void
test_sequence (void)
{
  g_autoptr (QuoRun) run = run_text (commit);
  g_autoptr (QuoScene) early = draw_step (run, "sequence", (Step){ 20, 46, 25, "kind:PREPARE" });
  g_autoptr (QuoScene) late = draw_step (run, "sequence", (Step){ 20, 46, 40, "kind:PREPARE" });
  g_autoptr (QuoScene) held = draw_step (run, "sequence", (Step){ 20, 46, 0, "kind:PREPARE" });
  g_autoptr (QuoScene) next = draw_step (run, "sequence", (Step){ 46, 112, 0, "kind:ABORT" });

  g_assert_cmpfloat (find_tip (early, "*PREPARE*").x, <, find_tip (late, "*PREPARE*").x);
  g_assert_cmpfloat (find_tip (late, "*PREPARE*").x, <, find_tip (held, "*PREPARE*").x);
  g_assert_cmpfloat (find_tip (held, "*PREPARE*").y, ==, find_tip (next, "*PREPARE*").y);
  g_assert_cmpint (find (held, "vote*"), <, 0);
  g_assert_cmpint (find (next, "*T1*"), <, 0);
  g_assert_cmpint (find (next, "prepared"), >=, 0);
  g_assert_cmpint (quo_scene_get_style (next, find (next, "PREPARE")), ==, QUO_STYLE_TEXT_MUTED);
  g_assert_cmpint (quo_scene_get_style (next, find (next, "ABORT")), ==, QUO_STYLE_TEXT);
}

/* Returns the lowest head of the lines whose title matches @glob. */
static double
find_lowest_head (QuoScene *scene, const char *glob)
{
  double y = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      const char *title = quo_scene_get_label (scene, i);
      QuoPoint tail, head;

      if (title != NULL && g_pattern_match_simple (glob, title)
          && quo_scene_get_ends (scene, i, &tail, &head))
        y = MAX (y, head.y);
    }
  return y;
}

static void
test_question_hides_race (void)
{
  g_autoptr (QuoRun) run = run_text (
    "{'quorate': 1, 'until': '400ms', 'protocol': 'two-phase-commit', 'nodes': ['C', 'A', 'B'],"
    " 'network': {'latency': '25ms', 'links': [{'from': 'C', 'to': 'B', 'extra': '200ms'}]},"
    " 'clients': [{'id': 'Alice', 'at': 'C'}]," LESSON
    " 'script': [{'at': '20ms', 'do': 'write', 'client': 'Alice', 'key': 'x', 'value': '1'}]}");
  g_autoptr (QuoScene) told = draw_step (run, "sequence", (Step){ 20, 30, 0, "kind:PREPARE" });
  g_autoptr (QuoScene) asked
    = draw_step (run, "sequence", (Step){ 20, 30, 0, "kind:PREPARE", .is_question = TRUE });

  g_assert_cmpfloat (find_lowest_head (told, "*PREPARE* B*"), >,
                     find_lowest_head (told, "*PREPARE* A*") + 10);
  g_assert_cmpfloat_with_epsilon (find_lowest_head (asked, "*PREPARE* B*"),
                                  find_lowest_head (asked, "*PREPARE* A*"), 2);
}

static void
test_sequence_without_roles (void)
{
  g_autoptr (QuoRun) run = run_text (commit);
  g_autoptr (QuoScene) full = draw_step (run, "sequence", (Step){ 0, 112, 0, "kind:NO" });
  g_autoptr (QuoScene) plain
    = draw_step (run, "sequence", (Step){ 0, 112, 0, "kind:NO", .parts = QUO_CARD_VALUE });
  static const char *const details[] = { "wait", "aborted", "vote NO" };

  for (guint i = 0; i < G_N_ELEMENTS (details); i++)
    {
      g_assert_cmpint (find (full, details[i]), >=, 0);
      g_assert_cmpint (find (plain, details[i]), <, 0);
    }
  g_assert_cmpint (find (plain, "prepared"), >=, 0);
  g_assert_cmpint (find (plain, "NO"), >=, 0);
  g_assert_cmpint (find (plain, "refuse*"), >=, 0);
}

static float
distance_to_disc (QuoScene *scene, QuoPoint point)
{
  float least = INFINITY;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      QuoBox box = quo_scene_get_bounds (scene, i);
      float radius = box.width / 2;

      if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_ELLIPSE)
        least = fminf (least, hypotf (box.x + radius - point.x, box.y + radius - point.y) - radius);
    }
  return least;
}

static void
test_many_arrows (void)
{
  g_autoptr (QuoRun) run = run_text (
    "{'quorate': 1, 'protocol': 'vector-clocks', 'until': '1040ms', 'nodes': ['A', 'B', 'C'],"
    " 'network': {'latency': '50ms'},"
    " 'script': [{'at': '50ms', 'every': '300ms', 'do': 'send', 'node': 'A', 'to': 'B'},"
    "  {'at': '150ms', 'every': '300ms', 'do': 'send', 'node': 'B', 'to': 'C'},"
    "  {'at': '250ms', 'every': '300ms', 'do': 'send', 'node': 'C', 'to': 'A'}]}");
  g_autoptr (QuoScene) scene = draw_step (run, "space-time", (Step){ 0, 1040 });
  g_autofree char *text = quo_scene_to_text (scene);

  g_assert_cmpuint (fixture_count (text, "^ *line message .*head=filled"), ==, 10);
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      QuoPoint tail, head;

      if (quo_scene_get_style (scene, i) == QUO_STYLE_MESSAGE
          && quo_scene_get_ends (scene, i, &tail, &head))
        {
          g_assert_cmpfloat (distance_to_disc (scene, tail), <, 0.5);
          g_assert_cmpfloat (distance_to_disc (scene, head), <, 2.5);
        }
    }
}

/* Both clients wrote before the leader crashed. */
static void
test_idle_clients (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("multi-paxos-gap");
  g_autoptr (QuoScene) writing = draw_step (run, "sequence", (Step){ 95, 125, 0, "client:alice" });
  g_autoptr (QuoScene) electing
    = draw_step (run, "sequence", (Step){ 125, 191, 0, "kind:Promise" });

  g_assert_cmpfloat (fixture_find_text (writing, "alice").x, ==,
                     fixture_find_text (electing, "alice").x);
}

static guint
count_texts (QuoScene *scene, const char *glob)
{
  guint n = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    n += quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
         && g_pattern_match_simple (glob, quo_scene_get_text (scene, i));
  return n;
}

static void
test_earlier_operations (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("practice-money-eventual");
  g_autoptr (QuoScene) scene = draw_step (run, "history", (Step){ 905, 1200 });

  g_assert_cmpuint (count_texts (scene, "read balance → 100"), ==, 2);
  g_assert_cmpuint (count_texts (scene, "read balance → 20"), ==, 0);
}

static void
test_equal_responses (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("quorum-write-back");
  g_autoptr (QuoScene) scene = draw_step (run, "sequence", (Step){ 200, 320, 0, "kind:Reply" });

  g_assert_cmpuint (count_texts (scene, "ok (value new)"), ==, 2);
}

/* The followers have applied x = 1 at a heartbeat, which is not drawn. */
static void
test_current_values (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("raft-election");
  g_autoptr (QuoScene) scene = draw_step (run, "sequence", (Step){ 739, 1049, 0, "kind:read" });

  g_assert_cmpuint (count_texts (scene, "x = 1"), ==, 5);
}

static void
test_stacked_values (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("two-phase-commit-write-skew");
  g_autoptr (QuoScene) scene = draw_step (run, "sequence", (Step){ 0, 23 });

  g_assert_cmpfloat_with_epsilon (find_x (scene, "cash = 60"), find_x (scene, "P1"), 2);
  g_assert_cmpfloat_with_epsilon (find_x (scene, "card = 60"), find_x (scene, "P1"), 2);
}

static void
test_sibling_dots (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("quorum-siblings");
  g_autoptr (QuoScene) scene = draw_step (run, "network", (Step){ 280, 290 });

  g_assert_cmpuint (count_texts (scene, "A:1"), ==, 3);
  g_assert_cmpuint (count_texts (scene, "A:2"), ==, 3);
  g_assert_cmpfloat (find_x (scene, "A:1"), <, find_x (scene, "tea"));
  g_assert_cmpfloat (find_x (scene, "tea"), <, find_x (scene, "A:2"));
}

/* The crashes of this lesson are over before its steps show the states. */
static void
test_paused_node (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("course/election");
  g_autoptr (QuoScene) scene = draw_step (run, "states", (Step){ 905, 926 });
  const QuoDeclaration *raft = quo_trace_declaration (quo_run_trace (run));
  QuoBox word = quo_scene_get_bounds (scene, (guint) find (scene, "paused")), state;
  guint leader = 0;

  while (!raft->roles[leader].is_leading)
    leader++;
  g_assert_true (quo_scene_get_id_bounds (scene, quo_thing_id (QUO_THING_ROLE, leader), &state));
  g_assert_true (word.x > state.x && word.y + word.height < state.y + state.height);
  g_assert_cmpint (find (scene, "crashed"), <, 0);
}

static void
test_states (void)
{
  g_autoptr (QuoRun) run = run_text (election);
  g_autoptr (QuoScene) moving = draw_step (run, "states", (Step){ 20, 62, 50 });
  g_autoptr (QuoScene) held = draw_step (run, "states", (Step){ 20, 62 });
  g_autoptr (QuoScene) next = draw_step (run, "states", (Step){ 62, 100 });

  g_assert_cmpfloat_with_epsilon (find_x (moving, "S1"), find_x (moving, "election timeout"), 4);
  g_assert_cmpfloat_with_epsilon (find_x (held, "S1"), find_x (held, "candidate"), 4);
  g_assert_cmpint (quo_scene_get_style (held, find (held, "election timeout")), ==,
                   QUO_STYLE_TRANSITION_LIT);
  g_assert_cmpint (quo_scene_get_style (next, find (next, "election timeout")), ==,
                   QUO_STYLE_TEXT_MUTED);
  g_assert_cmpint (quo_scene_get_style (next, find (next, "majority*")), ==,
                   QUO_STYLE_TRANSITION_LIT);
  g_assert_cmpint (find (next, "crashed"), <, 0);
}

/* S1 resumes at 600 ms, and steps down at once. */
static void
test_paused_state (void)
{
  g_autoptr (QuoRun) run
    = run_text ("{'quorate': 1, 'until': '700ms', 'protocol': 'raft', 'nodes': ['S1', 'S2', 'S3'],"
                " 'network': {'latency': '10ms'},"
                " 'script': [{'at': '50ms', 'do': 'fire', 'node': 'S1', 'timer': 'election'},"
                "  {'at': '100ms', 'do': 'pause', 'node': 'S1', 'lasts': '500ms'}]}");
  g_autoptr (QuoScene) early = draw_step (run, "states", (Step){ 550, 650, 560 });
  g_autoptr (QuoScene) late = draw_step (run, "states", (Step){ 550, 650, 599 });
  g_autoptr (QuoScene) held = draw_step (run, "states", (Step){ 550, 650 });

  g_assert_cmpfloat (find_x (late, "S1"), ==, find_x (early, "S1"));
  g_assert_cmpfloat (find_x (held, "S1"), <, find_x (held, "candidate"));
}

/* At 63 ms, P1 has committed T1 and is still prepared in T2. */
static void
test_narrated_transaction (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("two-phase-commit-long-fork");
  g_autoptr (QuoScene) first
    = draw_step (run, "states", (Step){ 45, 63, 0, "kind:COMMIT time:<51ms" });
  g_autofree char *text = quo_scene_to_text (first);

  g_assert_cmpint (find (first, "in transaction 1"), >=, 0);
  g_assert_nonnull (strstr (text, "P1: committed"));
  g_assert_nonnull (strstr (text, "P2: prepared"));
}

static void
test_space_time (void)
{
  g_autoptr (QuoRun) run = run_text (clocks);
  g_autoptr (QuoScene) plain = draw_step (run, "space-time", (Step){ 110, 160 });
  g_autoptr (QuoScene) apart = draw_step (run, "space-time", (Step){ 110, 160, .look_at = 2 });
  g_autoptr (QuoScene) merged = draw_step (run, "space-time", (Step){ 160, 210, .look_at = 2 });

  g_assert_cmpint (find (plain, "causal past*"), <, 0);
  g_assert_cmpint (find (plain, "b2"), <, 0);
  g_assert_cmpint (find (apart, "causal past of b1"), >=, 0);
  g_assert_cmpuint (count_texts (apart, "concurrent with b1"), ==, 2);
  g_assert_cmpfloat_with_epsilon (find_x (apart, "concurrent with b1"), find_x (apart, "a2"),
                                  fixture_find_text (apart, "concurrent with b1").width / 2);
  g_assert_cmpint (find (merged, "causal past of b2"), >=, 0);
  g_assert_cmpint (find (merged, "concurrent*"), <, 0);
  g_assert_cmpfloat (find_x (plain, "a2"), ==, find_x (merged, "a2"));
}

/* B updates at 150 ms, and m1 reaches it at 200 ms. */
static void
test_space_time_plays (void)
{
  g_autoptr (QuoRun) run = run_text (clocks);
  g_autoptr (QuoScene) early = draw_step (run, "space-time", (Step){ 90, 210, 120 });
  g_autoptr (QuoScene) late = draw_step (run, "space-time", (Step){ 90, 210, 190 });
  g_autoptr (QuoScene) held = draw_step (run, "space-time", (Step){ 90, 210 });

  g_assert_cmpint (find (early, "b1"), <, 0);
  g_assert_cmpint (find (early, "cake"), <, 0);
  g_assert_cmpint (find (late, "b2"), <, 0);
  g_assert_cmpfloat (find_x (late, "b1"), ==, find_x (held, "b1"));
  g_assert_cmpfloat (find_x (early, "m1*"), ==, find_x (held, "m1*"));
  g_assert_cmpfloat (find_tip (early, "*m1*").x, <, find_tip (late, "*m1*").x);
  g_assert_cmpfloat (find_tip (late, "*m1*").x, <, find_tip (held, "*m1*").x);
}

static void
test_lamport_stamps (void)
{
  g_autoptr (QuoRun) run = run_text (clocks);
  g_autoptr (QuoScene) cells
    = draw_step (run, "space-time", (Step){ 0, 210, .parts = QUO_CARD_CELLS });
  g_autoptr (QuoScene) stamps
    = draw_step (run, "space-time", (Step){ 0, 210, .parts = QUO_CARD_STAMP });

  g_assert_cmpint (find (cells, "*L?"), <, 0);
  g_assert_cmpint (find (stamps, "0"), <, 0);
  g_assert_cmpint (find (stamps, "m1* L2"), >=, 0);
  g_assert_cmpfloat_with_epsilon (find_x (stamps, "L3"), find_x (cells, "b2"), 2);
}

/* West's response bends around East. */
static void
test_value_leaves_bent_arrowhead (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("course/changing-replicas");
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoLessonBeats) beats = quo_lesson_beats_new (run, metrics, NULL, 0);
  QuoLessonBeat *beat = quo_lesson_beats_nth (beats, 1);
  g_autoptr (QuoScene) scene = quo_scene_new (metrics);
  QuoView view = quo_lesson_beat_view (beat, beat->staging.to, 1356, 486);

  quo_lesson_beat_draw (beat, &view, scene);

  QuoPoint tip = find_tip (scene, "*Saturday*West*Alice");
  guint n_near = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
        && g_str_equal (quo_scene_get_text (scene, i), "Saturday"))
      {
        double distance = quo_scene_get_bounds (scene, i).x - tip.x;

        g_assert_cmpfloat (distance, >, 16);
        n_near += distance < 60;
      }
  g_assert_cmpuint (n_near, ==, 1);
}

/* The last receipt has no room below it, and little to its right. */
static void
test_note_leaves_arrowhead (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("course/happened-before");
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoLessonBeats) beats = quo_lesson_beats_new (run, metrics, NULL, 0);
  QuoLessonBeat *beat = quo_lesson_beats_nth (beats, quo_lesson_beats_count (beats) - 2);
  g_autoptr (QuoScene) scene = quo_scene_new (metrics);
  QuoView view = quo_lesson_beat_view (beat, beat->staging.to, 1356, 486);
  guint n_notes = 0;

  quo_lesson_beat_draw (beat, &view, scene);

  QuoPoint tip = find_tip (scene, "*B: * to C");
  QuoBox head = { tip.x - 6, tip.y - 4, 6, 4 };

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_TEXT
        && g_str_equal (quo_scene_get_text (scene, i), "concurrent with a3"))
      {
        QuoBox note = quo_scene_get_bounds (scene, i);

        g_assert_false (quo_boxes_overlap (&note, &head));
        n_notes++;
      }
  g_assert_cmpuint (n_notes, ==, 3);
}

static void
test_spread (void)
{
  g_autoptr (QuoRun) run = run_text (rumor);
  g_autoptr (QuoScene) scene = draw_step (run, "spread", (Step){ 0, 40000 });
  g_autoptr (QuoReplay) replay = quo_run_new_replay (run);
  int knows = quo_declaration_find_use (quo_trace_declaration (quo_run_trace (run)), QUO_USE_KNOWS);
  guint n_missed = 0;

  quo_replay_seek_time (replay, quo_run_end (run));
  for (guint node = 0; node < 1000; node++)
    n_missed += quo_replay_scalar (replay, node, (guint) knows) == 0;
  g_assert_cmpuint (n_missed, >, 0);
  g_assert_cmpuint (strtoul (quo_scene_get_text (scene, find (scene, "have not heard") - 1), NULL,
                             10),
                    ==, n_missed);
}

static void
test_spread_with_crashed_node (void)
{
  g_autoptr (QuoRun) run
    = run_text ("{'quorate': 1, 'until': '1s', 'protocol': 'gossip',"
                " 'nodes': {'count': 16, 'prefix': 'n'},"
                " 'script': [{'at': '1ms', 'do': 'update', 'node': 'n1', 'key': 'k', 'value': 'v'},"
                "  {'at': '9ms', 'do': 'crash', 'node': 'n1'}]}");
  g_autoptr (QuoScene) scene = draw_step (run, "spread", (Step){ 0, 10 });

  g_assert_cmpstr (quo_scene_get_text (scene, find (scene, "have not heard") - 1), ==, "15");
  g_assert_cmpstr (quo_scene_get_text (scene, find (scene, "crashed") - 1), ==, "1");
}

/* Ben's request arrives at 170 ms and waits. Cy's arrives at 190 ms and is refused at once. */
static void
test_waiting_request (void)
{
  g_autoptr (QuoRun) run = run_text (
    "{'quorate': 1, 'until': '1s', 'protocol': 'primary-backup', 'nodes': ['P'],"
    " 'capacity': {'request': '300ms', 'waiting': 1}, 'network': {'client-latency': '50ms'},"
    " 'clients': [{'id': 'Ann', 'at': 'P'}, {'id': 'Ben', 'at': 'P'}, {'id': 'Cy', 'at': 'P'}],"
    " 'script': [{'at': '100ms', 'do': 'read', 'client': 'Ann', 'key': 'x'},"
    "  {'at': '120ms', 'do': 'read', 'client': 'Ben', 'key': 'x'},"
    "  {'at': '140ms', 'do': 'read', 'client': 'Cy', 'key': 'x'}]}");
  g_autoptr (QuoScene) scene = draw_step (run, "sequence", (Step){ 90, 260 });

  g_assert_cmpfloat (find_tip (scene, "*, Ben: *, queued").y, <, find_tip (scene, "*, Cy: *").y);
}

/* In a grid of width 8, node 8 is beside node 0, and node 7 is at the other end of its row. */
static void
test_spread_follows_graph (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("gossip-64");
  g_autoptr (QuoScene) scene = draw_step (run, "spread", (Step){ 0, 1000 });
  QuoBox boxes[9];

  for (guint i = 0; i < G_N_ELEMENTS (boxes); i++)
    g_assert_true (
      quo_scene_get_id_bounds (scene, quo_thing_id (QUO_THING_PARTICIPANT, i), &boxes[i]));
  g_assert_cmpfloat (3 * hypotf (boxes[8].x - boxes[0].x, boxes[8].y - boxes[0].y), <,
                     hypotf (boxes[7].x - boxes[0].x, boxes[7].y - boxes[0].y));
}

static void
test_monitor (void)
{
  g_autoptr (QuoRun) run = run_text (outage);
  g_autoptr (QuoScene) asked = draw_step (run, "monitor", (Step){ 0, 7000, .is_question = TRUE });
  g_autoptr (QuoScene) later = draw_step (run, "monitor", (Step){ 7000, 11000 });

  g_assert_cmpint (find (asked, "West is 3 s behind"), >=, 0);
  g_assert_cmpint (find (asked, "*reports*"), <, 0);
  g_assert_cmpint (find (asked, "alert*"), <, 0);
  g_assert_cmpint (find (later, "West reports 0 s"), >=, 0);
  g_assert_cmpint (find (later, "alert above 5 s"), >=, 0);

  g_autoptr (QuoScene) outcome = draw_step (run, "monitor", (Step){ 0, 7000, .is_outcome = TRUE });

  g_assert_cmpint (find (outcome, "alert above 5 s"), >=, 0);
}

static void
test_logs (void)
{
  g_autoptr (QuoRun) run = run_text (election);
  g_autoptr (QuoScene) before = draw_step (run, "logs", (Step){ 100, 105 });
  g_autoptr (QuoScene) flying = draw_step (run, "logs", (Step){ 105, 117 });
  g_autofree char *text = quo_scene_to_text (flying);

  g_assert_cmpint (find (before, "x = 1"), <, 0);
  g_assert_cmpuint (fixture_count (text, "rect.*on its way"), ==, 2);
  g_assert_cmpfloat (find_x (before, "S1"), ==, find_x (flying, "S1"));
}

static void
test_ladder (void)
{
  g_autoptr (QuoRun) run = run_text (clocks);
  g_autoptr (QuoScene) scene = draw_step (run, "ladder", (Step){ 0, 0 });
  g_autofree char *path = data_path ("advise/patterns.json");
  QuoSpectrumLoad load;

  quo_spectrum_load_init (&load);

  g_autoptr (QuoSpectrum) spectrum = quo_spectrum_new (path, &load, NULL);

  quo_spectrum_measure (spectrum, 3, NULL, NULL, NULL);

  g_autofree char *age
    = quo_cost_format (QUO_COST_AGE,
                       quo_spectrum_get (spectrum, QUO_PATTERN_WEAK, QUO_COST_AGE, NULL));

  g_assert_cmpint (find (scene, age), >=, 0);
  g_assert_cmpfloat_with_epsilon (quo_scene_get_bounds (scene, find (scene, age)).y,
                                  quo_scene_get_bounds (scene, find (scene, "Weak")).y, 20);
}

static void
test_texts (void)
{
  static const struct
  {
    const char *scenario, *id;
    int to;
  } cases[]
    = { { commit, "sequence", 150 },  { commit, "states", 150 }, { election, "sequence", 140 },
        { election, "states", 100 },  { election, "logs", 140 }, { clocks, "space-time", 300 },
        { outage, "monitor", 12000 }, { clocks, "ladder", 0 } };

  for (guint c = 0; c < G_N_ELEMENTS (cases); c++)
    {
      g_autoptr (QuoRun) run = run_text (cases[c].scenario);
      g_autoptr (QuoScene) scene = draw_step (run, cases[c].id, (Step){ 0, cases[c].to });

      for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
        {
          QuoBox box = quo_scene_get_bounds (scene, i);

          if (quo_scene_get_primitive (scene, i) != QUO_PRIMITIVE_TEXT)
            continue;
          g_test_message ("%s: %s", cases[c].id, quo_scene_get_text (scene, i));
          g_assert_cmpfloat (box.height, >=, 14);
          g_assert_true (box.x >= 0 && box.x + box.width <= 1286);
          g_assert_true (box.y >= 0 && box.y + box.height <= 500);
        }
    }
}

/* The messages of the cut region are lost from the partition on. */
static void
test_count_follows_fault (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("quorum-regions");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("sequence", run);
  QuoView view = { .viewport.width = 1400,
                   .viewport.zoom = 1,
                   .interaction.time = quo_run_end (run),
                   .content.lowest = QUO_LEVEL_CONTEXT };
  double width = 0;

  quo_diagram_extent (diagram, &view, &width, &view.viewport.height);

  g_autoptr (QuoScene) scene = fixture_draw (diagram, &view);

  g_assert_cmpfloat (fixture_find_count (scene, "*routine message*lost").y, >,
                     fixture_find_text (scene, "partition*").y);
}

static void
test_version_vectors (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("vector-clocks-dots");
  g_autoptr (QuoScene) scene
    = draw_step (run, "space-time", (Step){ 0, 70, .parts = QUO_CARD_VALUE | QUO_CARD_STAMP });

  g_assert_cmpfloat (find_x (scene, "version {A:1}"), <, find_x (scene, "version {A:2}"));
  g_assert_cmpint (find (scene, "*(A:1)*"), >=, 0);
  g_assert_cmpint (find (scene, "*(A:2)*"), >=, 0);
}

/* B's clock is 200 ms behind. */
static void
test_physical_clocks (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("vector-clocks-hybrid");
  g_autoptr (QuoScene) scene
    = draw_step (run, "space-time", (Step){ 0, 320, .parts = QUO_CARD_CLOCK });

  g_assert_cmpfloat (find_x (scene, "clock 300*ms"), <, find_x (scene, "clock 120*ms"));
}

static void
test_held_back_past (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("causal-broadcast");
  g_autoptr (QuoScene) scene = draw_step (run, "space-time", (Step){ 141, 181, .look_at = 3 });

  g_assert_cmpint (find (scene, "c1"), >=, 0);
  g_assert_cmpint (find (scene, "causal past*"), <, 0);
}

static void
test_long_label (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("causal-store");
  g_autoptr (QuoScene) scene
    = draw_step (run, "sequence", (Step){ 176, 221, 0, "kind:REPLICATE from:W2" });

  g_assert_cmpint (find (scene, "replicate (reply = lovely, after *)"), >=, 0);
}

/* A note is drawn if an earlier one of its kind and instant is. */
static void
test_simultaneous_notes (void)
{
  static const char *const names[]
    = { "causal-broadcast", "causal-broadcast-lost", "multi-paxos-gap", "raft-log-repair",
        "causal-broadcast-chain" };
  guint n_raised = 0;

  for (guint k = 0; k < G_N_ELEMENTS (names); k++)
    {
      g_autoptr (QuoRun) run = fixture_shipped (names[k]);
      QuoTrace *trace = quo_run_trace (run);
      g_autoptr (QuoTraceIndex) index = quo_trace_index_new (trace);
      g_autoptr (QuoRelevance) levels = quo_relevance_new_for_events (run);
      QuoEvent one, other;

      for (guint32 i = 1; i < quo_trace_length (trace); i++)
        {
          quo_trace_read (trace, i - 1, &one);
          quo_trace_read (trace, i, &other);
          if (one.kind != QUO_EVENT_NOTE || other.kind != one.kind || other.what != one.what
              || other.cause != one.cause || quo_relevance_level (levels, i) > QUO_LEVEL_ROUTINE)
            continue;
          quo_relevance_raise (levels, i - 1, QUO_LEVEL_SUBJECT);

          g_autoptr (QuoFold) fold
            = quo_fold_new (index, &(QuoFoldOptions){ levels, QUO_LEVEL_CONTEXT });

          g_assert_cmpint (quo_fold_level (fold, i), ==, QUO_LEVEL_SUBJECT);
          n_raised++;
        }
    }
  g_assert_cmpuint (n_raised, >, 0);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/ui/diagram/staged/sequence-grows-and-stays-put", test_sequence);
  g_test_add_func ("/ui/diagram/staged/node-travels-along-the-lit-transition", test_states);
  g_test_add_func ("/ui/diagram/staged/space-time-compares-the-event-looked-at", test_space_time);
  g_test_add_func ("/ui/diagram/staged/space-time-reveals-events-in-place", test_space_time_plays);
  g_test_add_func ("/ui/diagram/staged/lamport-timestamps-replace-vectors", test_lamport_stamps);
  g_test_add_func ("/ui/diagram/staged/a-note-leaves-the-arrowhead", test_note_leaves_arrowhead);
  g_test_add_func ("/ui/diagram/staged/a-value-leaves-a-bent-arrowhead",
                   test_value_leaves_bent_arrowhead);
  g_test_add_func ("/ui/diagram/staged/drawn-events-have-their-arrows", test_many_arrows);
  g_test_add_func ("/ui/diagram/staged/spread-counts-the-missed-nodes", test_spread);
  g_test_add_func ("/ui/diagram/staged/monitor-shows-true-and-reported-lag", test_monitor);
  g_test_add_func ("/ui/diagram/staged/paused-node-stays", test_paused_state);
  g_test_add_func ("/ui/diagram/staged/log-entries-travel", test_logs);
  g_test_add_func ("/ui/diagram/staged/ladder-shows-measured-costs", test_ladder);
  g_test_add_func ("/ui/diagram/staged/texts-are-large-and-inside", test_texts);
  g_test_add_func ("/ui/diagram/staged/roles-are-of-the-narrated-transaction",
                   test_narrated_transaction);
  g_test_add_func ("/ui/diagram/staged/losses-are-counted-below-their-fault",
                   test_count_follows_fault);
  g_test_add_func ("/ui/diagram/staged/simultaneous-notes-are-all-drawn", test_simultaneous_notes);
  g_test_add_func ("/ui/diagram/staged/sequence-shows-roles-only-if-asked",
                   test_sequence_without_roles);
  g_test_add_func ("/ui/diagram/staged/paused-node-stays-in-its-state", test_paused_node);
  g_test_add_func ("/ui/diagram/staged/question-hides-a-race", test_question_hides_race);
  g_test_add_func ("/ui/diagram/staged/spread-follows-the-graph", test_spread_follows_graph);
  g_test_add_func ("/ui/diagram/staged/idle-clients-keep-their-lanes", test_idle_clients);
  g_test_add_func ("/ui/diagram/staged/spread-counts-crashed-nodes", test_spread_with_crashed_node);
  g_test_add_func ("/ui/diagram/staged/a-waiting-request-has-arrived", test_waiting_request);
  g_test_add_func ("/ui/diagram/staged/history-keeps-earlier-operations", test_earlier_operations);
  g_test_add_func ("/ui/diagram/staged/each-response-has-a-label", test_equal_responses);
  g_test_add_func ("/ui/diagram/staged/lanes-begin-with-current-values", test_current_values);
  g_test_add_func ("/ui/diagram/staged/initial-values-are-on-their-lane", test_stacked_values);
  g_test_add_func ("/ui/diagram/staged/siblings-have-their-dots", test_sibling_dots);
  g_test_add_func ("/ui/diagram/staged/version-vectors", test_version_vectors);
  g_test_add_func ("/ui/diagram/staged/physical-clocks", test_physical_clocks);
  g_test_add_func ("/ui/diagram/staged/held-back-past", test_held_back_past);
  g_test_add_func ("/ui/diagram/staged/long-label", test_long_label);
  return g_test_run ();
}
