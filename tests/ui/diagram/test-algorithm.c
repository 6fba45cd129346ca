/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The Algorithm view shows the right step, legibly. */

#include "fixture.h"
#include "scene-check.h"

#include "base/each.h"
#include "common/generated.h"
#include "diagram/pages/lesson/beats.h"
#include "diagram/views/algorithm/algorithm.h"
#include "sim/results/step-bounds.h"

/* All votes are requested at 20 ms. Only the log of B is longer than that of A. */
#define ELECTION(more)                                                            \
  "{'quorate': 1, 'protocol': 'raft', 'until': '75ms', 'nodes': ['A', 'B', 'C']," \
  " 'network': {'latency': '10ms'}, 'initial': {'A': {'term': 3, 'log': [1, 3]}," \
  " 'B': {'term': 3, 'log': [1, 3, 3]}},"                                         \
  " 'script': [{'at': '10ms', 'do': 'fire', 'node': 'A', 'timer': 'election'}]" more "}"

static void
assert_shows (QuoDiagram *diagram, QuoTime ms, guint64 selected, const char *text)
{
  const QuoView view = { .viewport.width = 700,
                         .viewport.height = 600,
                         .interaction.time = ms * QUO_MILLISECOND,
                         .interaction.selected = selected };
  g_autoptr (QuoScene) scene = fixture_draw (diagram, &view);

  shot_require_text (&(Shot){ .name = "election", .scene = scene }, text);
}

static void
follows_time_and_selection (void)
{
  g_autoptr (QuoRun) run = fixture_run (ELECTION (""));
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("algorithm", run);
  guint32 request = 0;

  while (quo_trace_kind (quo_run_trace (run), request) != QUO_EVENT_SEND)
    request++;
  assert_shows (diagram, 0, 0, "There is no delivery");
  assert_shows (diagram, 25, 0, "C grants its vote");
  assert_shows (diagram, 25, quo_thing_id (QUO_THING_PARTICIPANT, 1), "B refuses its vote");
  assert_shows (diagram, 70, quo_thing_id (QUO_THING_EVENT, request), "B refuses its vote");
  assert_shows (diagram, 15, quo_thing_id (QUO_THING_EVENT, request), "10 ms");
}

static void
picture_shows_the_bug (void)
{
  g_autoptr (QuoRun) run = fixture_run (ELECTION (", 'fault': 'vote-for-short-log'"));
  g_autoptr (QuoScene) scene = fixture_picture ("algorithm", run);
  QuoBox rule = fixture_find_text (scene, "*log is behind mine*");
  guint n_strokes = 0;

  g_assert_true (fixture_says (scene, "B receives RequestVote"));
  g_assert_cmpfloat (fixture_find_text (scene, "Injected bug “vote for short log”").y, >, rule.y);
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      QuoBox box = quo_scene_get_bounds (scene, i);

      if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_LINE
          && quo_boxes_overlap (&box, &rule))
        {
          g_assert_true (
            g_pattern_match_simple ("*5.4.1*lastLogTerm*", quo_scene_get_label (scene, i)));
          n_strokes++;
        }
    }
  g_assert_cmpuint (n_strokes, ==, 1);
  shot_require_text (&(Shot){ .name = "bug", .scene = scene }, "First change");
}

/* The second read applies the same rule, but returns the new value. */
static void
picture_shows_the_stale_read (void)
{
  g_autoptr (QuoRun) run
    = fixture_run ("{'quorate': 1, 'protocol': 'primary-backup', 'until': '1s',"
                   " 'nodes': ['A', 'B'], 'network': {'latency': '50ms', 'client-latency': '1ms'},"
                   " 'options': {'replication': 'asynchronous', 'reads': 'local'},"
                   " 'clients': [{'id': 'u', 'at': 'A'}, {'id': 'v', 'at': 'B'}], 'script': ["
                   "  {'at': '200ms', 'do': 'write', 'client': 'u', 'key': 'x', 'value': 1},"
                   "  {'at': '220ms', 'do': 'read', 'client': 'v', 'key': 'x'},"
                   "  {'at': '700ms', 'do': 'read', 'client': 'v', 'key': 'x'}]}");
  g_autoptr (QuoScene) scene = fixture_picture ("algorithm", run);

  g_assert_true (fixture_says (scene, "221 ms"));
}

/* The bug also applies to the first broadcast, whose timestamp is the same either way. */
static void
picture_shows_the_first_change (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'causal-broadcast', 'until': '99ms', 'nodes': ['A', 'B', 'C'],"
    " 'network': {'latency': '10ms'}, 'fault': 'stamp-own-count', 'script': ["
    " {'at': '20ms', 'do': 'broadcast', 'node': 'A', 'value': 'lunch?'},"
    " {'at': '70ms', 'do': 'broadcast', 'node': 'B', 'value': 'yes'}]}");
  g_autoptr (QuoScene) scene = fixture_picture ("algorithm", run);

  g_assert_true (fixture_says (scene, "B stamps B:1"));
  g_assert_true (fixture_says (scene, "First change"));
}

/* A appends a no-op at 30 ms, and B receives it at 40 ms. Neither has flushed them. */
static void
buffered_entries_are_not_on_disk (void)
{
  g_autoptr (QuoRun) run
    = fixture_run (ELECTION (", 'options': {'flush-interval': '1s'}, 'fault': 'ack-before-sync'"));
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("algorithm", run);
  g_autoptr (QuoScene) leader
    = fixture_draw (diagram, &(QuoView){ .viewport.width = 900,
                                         .viewport.height = 900,
                                         .interaction.time = 31 * QUO_MILLISECOND });
  g_autoptr (QuoScene) follower = fixture_picture ("algorithm", run);
  QuoBox line = fixture_find_text (follower, "*buffer it until the next flush*");
  guint n_answers = 0;

  g_assert_true (fixture_says (leader, "count my own copy"));
  g_assert_false (fixture_says (leader, "on disk"));
  for (guint i = 0; i < quo_scene_get_n_items (follower); i++)
    n_answers += g_str_equal (quo_scene_get_text (follower, i), "yes")
                 && ABS (quo_scene_get_bounds (follower, i).y - line.y) < line.height / 2;
  g_assert_cmpuint (n_answers, ==, 1);
}

static void
logged_read_is_no_question (void)
{
  g_autoptr (QuoRun) run
    = fixture_run ("{'quorate': 1, 'protocol': 'raft', 'until': '99ms', 'nodes': ['A', 'B'],"
                   " 'network': {'latency': '10ms', 'client-latency': '5ms'},"
                   " 'clients': [{'id': 'alice', 'at': 'A'}], 'script': ["
                   " {'at': '10ms', 'do': 'fire', 'node': 'A', 'timer': 'election'},"
                   " {'at': '52ms', 'do': 'read', 'client': 'alice', 'key': 'x'}]}");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("algorithm", run);

  assert_shows (diagram, 77, 0, "A commits entry 2");
}

/* Committing comes first. With only that rule restored, P would abort instead of waiting. */
static void
two_bugs_are_in_the_order_of_the_code (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'two-phase-commit', 'until': '1s', 'nodes': ['C', 'P'],"
    " 'network': {'latency': '10ms', 'client-latency': '5ms'},"
    " 'fault': ['abort-on-timeout', 'commit-on-timeout'],"
    " 'clients': [{'id': 'alice', 'at': 'C', 'tries': 1}], 'script': ["
    " {'at': '20ms', 'do': 'write', 'client': 'alice', 'key': 'x', 'value': 1},"
    " {'at': '40ms', 'do': 'crash', 'node': 'C'}]}");
  g_autoptr (QuoScene) scene = fixture_picture ("algorithm", run);

  g_assert_true (fixture_says (scene, "P commits T1 alone"));
  g_assert_false (fixture_says (scene, "would wait"));
  g_assert_cmpfloat (fixture_find_text (scene, "commit; stop").y, <,
                     fixture_find_text (scene, "abort; stop").y);
}

static void
step_without_listing_shows_effects (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("paxos-commit");
  g_autoptr (QuoScene) scene = fixture_picture ("algorithm", run);
  const char *texts[] = { "Received", "phase 2b (T1", "prepared → committed", "COMMIT (T1) to" };

  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    shot_require_text (&(Shot){ .name = "paxos-commit", .scene = scene }, texts[i]);
}

static void
lesson_shows_the_node_looked_at (void)
{
  g_autoptr (QuoRun) run = fixture_run (ELECTION (
    ", 'story': [{'at': '25ms', 'text': 'One refuses.', 'show': 'algorithm', 'look-at': ['B']}]"));
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoLessonBeats) beats = quo_lesson_beats_new (run, metrics, NULL, 0);
  QuoLessonBeat *beat = quo_lesson_beats_nth (beats, 0);

  for (int height = 320; height < 700; height += 60)
    {
      QuoView view = quo_lesson_beat_view (beat, beat->staging.to, 1366, height);
      g_autoptr (QuoScene) scene = quo_scene_new (metrics);
      const Shot shot = { .name = "lesson", .run = run, .scene = scene };

      quo_lesson_beat_draw (beat, &view, scene);
      shot_require_text (&shot, "B refuses its vote");
      shot_require_text (&shot, "is it shorter?");
      shot_require_text (&shot, "vote refused");
      shot_check_clipping (&shot);
    }
}

static void
further_handlers_have_their_sentences (void)
{
  g_autoptr (QuoRun) run
    = fixture_run ("{'quorate': 1, 'protocol': 'raft', 'until': '1s', 'nodes': 1}");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("algorithm", run);
  QuoView view = { .viewport.width = 900, .viewport.height = 900 };
  const QuoAlgorithmStep *step = NULL;

  for (guint32 event = 0; step == NULL || step->further->len == 0; event++)
    {
      g_assert_cmpuint (event, <, quo_run_n_events (run));
      view.interaction.selected = quo_thing_id (QUO_THING_EVENT, event);
      step = quo_algorithm_view_read (diagram, &view, NULL);
    }

  g_autofree char *text = g_strdup (g_array_index (step->further, QuoStepSentence, 0).conclusion);
  g_autoptr (QuoScene) scene = fixture_draw (diagram, &view);

  shot_require_text (&(Shot){ .name = "further", .scene = scene }, text);
}

static void
no_bug_id_is_shown (void)
{
  g_autoptr (QuoRun) run = fixture_run (ELECTION (""));
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("algorithm", run);
  const QuoView view = { .viewport.width = 700,
                         .viewport.height = 620,
                         .interaction.time = 25 * QUO_MILLISECOND,
                         .content.has_buttons = TRUE };
  g_autoptr (QuoScene) scene = fixture_draw (diagram, &view);
  g_autofree char *dump = quo_scene_to_text (scene);

  g_assert_nonnull (strstr (dump, "Switch a rule off"));
  for (const QuoFaultSpec *bug = quo_trace_declaration (quo_run_trace (run))->faults;
       bug->id != NULL; bug++)
    g_assert_null (strstr (dump, bug->id));
}

static void
entries_show_their_values (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'raft', 'until': '25ms', 'nodes': ['A', 'B'],"
    " 'network': {'latency': '10ms'}, 'initial': {'@all': {'log': [[1, 'x = pear']]}},"
    " 'script': [{'at': '10ms', 'do': 'fire', 'node': 'A', 'timer': 'election'}]}");
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("algorithm", run);

  assert_shows (diagram, 25, 0, "x = pear");
}

static void
check_steps (QuoRun *run, guint32 n_steps)
{
  g_autoptr (QuoDiagram) diagram = fixture_diagram ("algorithm", run);
  guint32 n_events = quo_run_n_events (run);

  for (guint32 event = 0; event < n_events; event += n_events / n_steps + 1)
    {
      QuoView view = { .viewport.width = 300 + event * 37 % 600,
                       .interaction.selected = quo_thing_id (QUO_THING_EVENT, event) };
      g_autofree char *name = g_strdup_printf ("event %u, %.0f px", event, view.viewport.width);
      double width, height;

      view.content.has_buttons = event % 2 == 1;
      quo_diagram_extent (diagram, &view, &width, &height);
      view.viewport.height = height;

      g_autoptr (QuoScene) scene = fixture_draw (diagram, &view);
      const Shot shot = { .name = name, .run = run, .scene = scene };

      shot_check_overlaps (&shot);
      shot_check_clipping (&shot);
      shot_require_text (&shot, "Changed");
    }
}

static void
long_names_are_legible (void)
{
  g_autoptr (GString) json
    = g_string_new ("{'quorate': 1, 'protocol': 'raft', 'until': '500ms', 'nodes': [");

  for (guint i = 1; i <= 9; i++)
    g_string_append_printf (json, "'payments-frankfurt-replica-%u'%s", i, i < 9 ? "," : "]}");

  g_autoptr (QuoRun) run = fixture_run (json->str);

  check_steps (run, 150);
}

static void
generated_run_is_legible (guint seed, const char *json)
{
  g_autoptr (QuoRun) run = fixture_run (json);

  check_steps (run, 25);
}

static gboolean
does_something (const QuoAlgorithmStep *step)
{
  for (guint i = 0; step->listing != NULL && i < step->listing->lines->len; i++)
    quo_each (const QuoLineBug, bug, g_array_index (step->listing->lines, QuoListingLine, i).bugs)
      if (bug->took_effect)
        return TRUE;
  return step->kind == QUO_EVENT_RESTART || step->last > step->first || step->changes->len > 0;
}

static gboolean
has_active_step (QuoRun *run, QuoStepper *stepper)
{
  for (guint32 i = 0; (i = quo_sim_next_step (quo_run_sim (run), i)) != QUO_NO_EVENT;)
    {
      g_autoptr (QuoAlgorithmStep) step = quo_stepper_read (stepper, i, NULL);

      if (step->node < quo_trace_n_nodes (quo_run_trace (run)) && does_something (step))
        return TRUE;
    }
  return FALSE;
}

static gboolean
steps_down (const QuoAlgorithmStep *step)
{
  quo_each (const QuoStepChange, change, step->changes)
    if (g_regex_match_simple ("^(leader|candidate) → follower$|^primary → backup$", change->text, 0,
                              0))
      return step->kind == QUO_EVENT_DELIVER;
  return FALSE;
}

/* The view opens on a step that does something. A step in which a node yields says so first, unless
 * it also loses entries. */
static void
generated_steps_matter (guint seed, const char *json)
{
  g_autoptr (QuoRun) run = fixture_run (json);
  g_autoptr (QuoStepper) stepper = quo_stepper_new (run);
  const QuoView end = { .interaction.time = quo_run_end (run) };
  guint32 opening = quo_algorithm_find_opening (run, &end, TRUE);
  const char *protocol = quo_trace_declaration (quo_run_trace (run))->id;

  if (opening != QUO_NO_EVENT)
    {
      g_autoptr (QuoAlgorithmStep) step = quo_stepper_read (stepper, opening, NULL);

      g_test_message ("%u opens on: %s", seed,
                      step->sentence.text != NULL ? step->sentence.text : step->heading);
      g_assert_true (does_something (step) || !has_active_step (run, stepper));
    }
  if (!g_str_equal (protocol, "raft") && !g_str_equal (protocol, "primary-backup"))
    return;
  for (guint32 i = quo_sim_next_step (quo_run_sim (run), 0); i < 20000;
       i = quo_sim_next_step (quo_run_sim (run), i))
    {
      g_autoptr (QuoAlgorithmStep) step = quo_stepper_read (stepper, i, NULL);

      if (step->listing == NULL || !steps_down (step))
        continue;
      g_test_message ("%s", step->sentence.text);
      g_assert_true (
        g_regex_match_simple ("steps down|gives up|as a backup|replaces its log|deletes",
                              step->sentence.conclusion, 0, 0));
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/algorithm/follows-time-and-selection", follows_time_and_selection);
  g_test_add_func ("/algorithm/a-picture-shows-the-bug", picture_shows_the_bug);
  g_test_add_func ("/algorithm/a-picture-shows-the-stale-read", picture_shows_the_stale_read);
  g_test_add_func ("/algorithm/first-change", picture_shows_the_first_change);
  g_test_add_func ("/algorithm/buffered-entries", buffered_entries_are_not_on_disk);
  g_test_add_func ("/algorithm/a-logged-read", logged_read_is_no_question);
  g_test_add_func ("/algorithm/two-bugs", two_bugs_are_in_the_order_of_the_code);
  g_test_add_func ("/algorithm/a-step-without-a-listing", step_without_listing_shows_effects);
  g_test_add_func ("/algorithm/a-lesson-shows-the-node-looked-at", lesson_shows_the_node_looked_at);
  g_test_add_func ("/algorithm/long-names-are-legible", long_names_are_legible);
  g_test_add_func ("/algorithm/further-handlers", further_handlers_have_their_sentences);
  g_test_add_func ("/algorithm/no-bug-id-is-shown", no_bug_id_is_shown);
  g_test_add_func ("/algorithm/entries-show-their-values", entries_show_their_values);
  generated_add_cases ("/algorithm/generated", 21, 42, generated_run_is_legible);
  generated_add_cases ("/algorithm/generated-steps", 42, 420, generated_steps_matter);
  return g_test_run ();
}
