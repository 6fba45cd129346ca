/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The cards and messages of the network view, in the steps of lessons. */

#include "card-fixture.h"
#include "fixture.h"

#include "diagram/pages/lesson/beats.h"
#include "scene/scene-private.h"

#include <string.h>

#define MS QUO_MILLISECOND

static const char *const lessons[]
  = { "stale-read",     "coordinator-crash", "deposed-leader",   "last-writer-wins",
      "quorums",        "one-server",        "causal",           "cap",
      "all-or-nothing", "election",          "log-replication",  "two-leaders",
      "pass-it-on",     "keep-both",         "counter",          "reply-first",
      "last-ticket",    "degrade",           "concurrent-writes" };

static QuoLessonBeats *
open_lesson (const char *name)
{
  g_autofree char *path = g_strconcat ("course/", name, NULL);
  g_autoptr (QuoRun) run = fixture_shipped (path);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);

  return quo_lesson_beats_new (run, metrics, NULL, 0);
}

static QuoScene *
draw_beat (QuoLessonBeat *beat, QuoTime time, double width, double height)
{
  QuoView view = quo_lesson_beat_view (beat, time, width, height);

  return fixture_draw (quo_lesson_beat_diagram (beat), &view);
}

static gboolean
names_rule (QuoLessonBeats *beats, const QuoLessonBeat *beat)
{
  const QuoJson *step
    = quo_scenario_step_json (quo_run_scenario (quo_lesson_beats_run (beats)), beat->step);

  if (beat->kind == QUO_LESSON_BEAT_ANSWER)
    step = quo_json_get (step, "ask");
  return quo_json_get (step, "rule") != NULL;
}

static void
check_lesson (const char *name, double width, double height)
{
  g_autoptr (QuoLessonBeats) beats = open_lesson (name);
  guint n_nodes = 0;
  QuoBox layouts[2][SEATS_MAX] = { { { 0 } } }; /* without and with the card of a rule */
  gboolean has_strip = FALSE;

  for (guint i = 0; i < 3 * quo_lesson_beats_count (beats); i++)
    {
      QuoLessonBeat *beat = quo_lesson_beats_nth (beats, i / 3);
      QuoTime time = beat->staging.from + (beat->staging.to - beat->staging.from) * (i % 3 + 1) / 3;
      QuoBox *seats = layouts[names_rule (beats, beat)];

      if (!g_str_equal (beat->view->id, "network"))
        continue;
      if (has_strip != beat->staging.has_strip
          || n_nodes != quo_trace_n_nodes (quo_run_trace (beat->run)))
        memset (layouts, 0, sizeof layouts);
      has_strip = beat->staging.has_strip;
      n_nodes = quo_trace_n_nodes (quo_run_trace (beat->run));

      g_autoptr (QuoScene) scene = draw_beat (beat, time, width, height);
      g_autofree char *text = quo_scene_to_text (scene);

      g_test_message ("%s, beat %u", name, i / 3);
      assert_tidy (scene, n_nodes);
      if (width >= 1366)
        g_assert_cmpuint (fixture_count (text, "^ *text .* size=1[0-3]"), ==, 0);
      for (guint who = 0; who < SEATS_MAX; who++)
        {
          QuoBox seat = find_seat (scene, who);

          if (seat.width > 0 && seats[who].width > 0)
            {
              g_assert_cmpfloat_with_epsilon (seat.x, seats[who].x, 1);
              g_assert_cmpfloat_with_epsilon (seat.y, seats[who].y, 1);
            }
          seats[who] = seat.width > 0 ? seat : seats[who];
        }
    }
}

static void
lessons_are_tidy_legible_and_still (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (lessons); i++)
    {
      check_lesson (lessons[i], 1366, 500);
      check_lesson (lessons[i], 1024, 370);
    }
}

/* Returns the held pictures of a lesson's network steps as one text. */
static char *
dump_lesson (const char *name)
{
  g_autoptr (QuoLessonBeats) beats = open_lesson (name);
  GString *all = g_string_new (NULL);

  for (guint i = 0; i < quo_lesson_beats_count (beats); i++)
    {
      QuoLessonBeat *beat = quo_lesson_beats_nth (beats, i);
      g_autoptr (QuoScene) scene = draw_beat (beat, beat->staging.to, 1366, 500);
      g_autofree char *text = quo_scene_to_text (scene);

      g_string_append (all, text);
    }
  return g_string_free (all, FALSE);
}

static void
a_band_keeps_its_title_in_a_low_pane (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("course/unfinished-write");
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoLessonBeats) beats = quo_lesson_beats_new (run, metrics, NULL, 0);
  QuoLessonBeat *beat = quo_lesson_beats_nth (beats, 1);

  for (guint height = 440; height <= 520; height += 20)
    {
      g_autoptr (QuoScene) scene = draw_beat (beat, beat->staging.to, 1356, height);
      guint n_titles = 0;

      for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
        {
          QuoBox box = quo_scene_get_bounds (scene, i);

          g_assert_cmpfloat (box.y + box.height, <=, height);
          n_titles += g_strcmp0 (quo_scene_get_text (scene, i), "read quorum") == 0;
        }
      g_assert_cmpuint (n_titles, ==, 1);
    }
}

static void
held_pictures_say_what_happened (void)
{
  static const char *const cases[][2] = {
    { "stale-read", "(was )?Saturday;on its way;read picnic;stale" },
    { "coordinator-crash", "YES;booked;PREPARED;crashed;lost in the crash" },
    { "deposed-leader", "partition;2 of 5;3 of 5;leader, term 1;leader, term 2;stale" },
    { "last-writer-wins",
      "5 s fast;Merge: the greater timestamp wins;arrived;stored;kept;lost;partition healed" },
    { "replication-lag", "link cut;lost;was 1;\\?;0 s" },
    { "quorums", "write quorum;read quorum;wrote;stale" },
    { "retries", "lost;tea,tea;wrong" },
    { "shop", "Does order matter\\?;Carts, wish lists;Reviews, activity feeds;partition;stale" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *text = dump_lesson (cases[i][0]);
      g_auto (GStrv) words = g_strsplit (cases[i][1], ";", -1);

      for (guint k = 0; words[k] != NULL; k++)
        {
          g_autofree char *pattern = g_strdup_printf ("^ *text .*\"%s\"", words[k]);

          g_test_message ("%s: %s", cases[i][0], words[k]);
          g_assert_cmpuint (fixture_count (text, pattern), >, 0);
        }
    }
}

/* A, B and C all keep the first entry when A discards its second. */
static void
a_discarded_entry_pushes_no_other_out (void)
{
  g_autoptr (QuoLessonBeats) beats = open_lesson ("shop");
  QuoLessonBeat *beat = quo_lesson_beats_nth (beats, 4);
  g_autoptr (QuoScene) scene = draw_beat (beat, beat->staging.to, 1366, 500);
  g_autofree char *text = quo_scene_to_text (scene);

  g_assert_cmpuint (fixture_count (text, "^ *text .*\"unpaid\""), ==, 3);
  g_assert_cmpuint (fixture_count (text, "^ *text .*\"2, was paid\""), ==, 1);
}

/* Two of its cards do not fit side by side. */
static void
a_lesson_keeps_its_rows_on_a_phone (void)
{
  g_autoptr (QuoLessonBeats) beats = open_lesson ("coordinator-crash");
  QuoLessonBeat *beat = quo_lesson_beats_nth (beats, 3);
  g_autoptr (QuoScene) scene = draw_beat (beat, beat->staging.to, 380, 640);

  assert_tidy (scene, 4);
  g_assert_true (card_has_text (scene, 1, "PREPARED"));
}

/* The last step has no subject. It says that both nodes have the new value of k07. */
static void
a_step_keeps_the_latest_key (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("gossip-digest");
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoLessonBeats) beats = quo_lesson_beats_new (run, metrics, NULL, 0);
  QuoLessonBeat *beat = quo_lesson_beats_nth (beats, quo_lesson_beats_count (beats) - 1);
  g_autoptr (QuoScene) scene = draw_beat (beat, beat->staging.to, 1366, 500);

  g_assert_true (card_has_text (scene, 1, "k07"));
}

/* East sends its response and its copy at the very moment at which the second step holds. */
static void
a_step_draws_only_its_subject (void)
{
  g_autoptr (QuoLessonBeats) beats = open_lesson ("stale-read");
  QuoLessonBeat *beat = quo_lesson_beats_nth (beats, 1);
  g_autoptr (QuoScene) scene = draw_beat (beat, beat->staging.to, 1366, 500);
  g_autofree char *text = quo_scene_to_text (scene);

  g_assert_cmpuint (fixture_count (text, "^group message "), ==, 3); /* line, chip and remark */
  g_assert_cmpuint (fixture_count (text, "^group message .*Alice.*East"), ==, 3);
}

static void
an_outcome_keeps_the_lessons_layout (void)
{
  static const char *const names[] = { "election", "reply-first", "last-writer-wins" };

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    {
      g_autoptr (QuoLessonBeats) beats = open_lesson (names[i]);
      QuoRun *run = quo_lesson_beats_run (beats);
      g_autoptr (QuoControls) controls = quo_controls_new (quo_run_scenario (run), NULL);
      g_autoptr (QuoLessonBeats) outcome = quo_lesson_beats_new_for_outcome (
        beats, quo_scenario_n_story (quo_run_scenario (run)) - 1, run,
        quo_lesson_outcome_new (run, controls, quo_controls_initial (controls)));
      g_autoptr (QuoScene) one = draw_beat (quo_lesson_beats_nth (beats, 1), 0, 1366, 500);
      g_autoptr (QuoScene) other = draw_beat (quo_lesson_beats_nth (outcome, 0), 0, 1366, 500);

      g_assert_cmpfloat_with_epsilon (find_seat (one, 1).x, find_seat (other, 1).x, 1);
      g_assert_cmpfloat_with_epsilon (find_seat (one, 1).width, find_seat (other, 1).width, 1);
    }
}

/* Returns the picture at @time, in the first beat of a lesson that contains it. */
static QuoScene *
draw_moment (const char *name, QuoTime time)
{
  g_autoptr (QuoLessonBeats) beats = open_lesson (name);
  guint i = 0;

  while (quo_lesson_beats_nth (beats, i)->staging.to < time)
    i++;
  return draw_beat (quo_lesson_beats_nth (beats, i), time, 1366, 500);
}

/* Returns the horizontal extent of the items with @primitive of the messages with @title. */
static QuoBox
find_message (QuoScene *scene, const char *title, QuoPrimitive primitive)
{
  float left = G_MAXFLOAT, right = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      const char *label = quo_scene_get_id_label (scene, quo_scene_get_id (scene, i));
      QuoBox box = quo_scene_get_bounds (scene, i);

      if (label == NULL || strstr (label, title) == NULL
          || quo_scene_get_primitive (scene, i) != primitive)
        continue;
      left = MIN (left, box.x);
      right = MAX (right, box.x + box.width);
    }
  g_assert_cmpfloat (left, <, right);
  return (QuoBox){ left, 0, right - left, 1 };
}

/* Bob stands right of East. His request takes 40 ms, and East is paused until 1800 ms. */
static void
a_request_travels_and_waits_at_a_paused_node (void)
{
  g_autoptr (QuoScene) early = draw_moment ("degrade", 804 * MS);
  g_autoptr (QuoScene) late = draw_moment ("degrade", 900 * MS);
  QuoBox way = find_message (late, "Bob → East", QUO_PRIMITIVE_LINE);

  g_assert_cmpfloat (find_message (early, "Bob → East", QUO_PRIMITIVE_MARK).x, >,
                     way.x + 0.75 * way.width);
  g_assert_cmpfloat (find_message (late, "Bob → East", QUO_PRIMITIVE_MARK).x, <,
                     way.x + 0.2 * way.width);
}

static void
a_request_waits_at_a_node_that_never_resumes (void)
{
  g_autofree char *json = g_strdelimit (
    g_strdup ("{'quorate': 1, 'protocol': 'primary-backup', 'until': '5s', 'nodes': ['East'],"
              " 'network': {'client-latency': '40ms'}, 'lesson': {'question': 'Why?'},"
              " 'clients': [{'id': 'Bob', 'at': 'East', 'timeout': '9s'}],"
              " 'script': [{'at': '10ms', 'do': 'read', 'client': 'Bob', 'key': 'x'},"
              "  {'at': '700ms', 'do': 'pause', 'node': 'East'},"
              "  {'at': '800ms', 'do': 'read', 'client': 'Bob', 'key': 'x'}],"
              " 'story': [{'at': '700ms', 'text': 'A.'}, {'at': '900ms', 'text': 'B.'}]}"),
    "'", '"');
  g_autoptr (QuoRun) run = fixture_run (json);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoLessonBeats) beats = quo_lesson_beats_new (run, metrics, NULL, 0);
  g_autoptr (QuoScene) early = draw_beat (quo_lesson_beats_nth (beats, 1), 801 * MS, 1366, 500);
  g_autoptr (QuoScene) late = draw_beat (quo_lesson_beats_nth (beats, 1), 900 * MS, 1366, 500);

  g_assert_cmpfloat (ABS (find_message (late, "Bob → East", QUO_PRIMITIVE_MARK).x
                          - find_message (early, "Bob → East", QUO_PRIMITIVE_MARK).x),
                     >, 0.6 * find_message (late, "Bob → East", QUO_PRIMITIVE_LINE).width);
}

/* Whether any of the messages that match @pattern is waiting. There is at least one. */
static gboolean
is_waiting (QuoScene *scene, const char *pattern)
{
  guint n = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      const char *label = quo_scene_get_id_label (scene, quo_scene_get_id (scene, i));

      if (label == NULL || !g_pattern_match_simple (pattern, label))
        continue;
      if (g_str_has_suffix (label, "queued"))
        return TRUE;
      n++;
    }
  g_assert_cmpuint (n, >, 0);
  return FALSE;
}

/* Bob's read reaches the paused West at 1170 ms, and the earlier write at 1250 ms. */
static void
messages_reach_a_paused_node_in_their_order (void)
{
  static const char *const ends[] = { "resume", "crash" };

  for (guint i = 0; i < G_N_ELEMENTS (ends); i++)
    {
      g_autofree char *json = g_strdelimit (
        g_strdup_printf (
          "{'quorate': 1, 'protocol': 'primary-backup', 'until': '3s', 'nodes': ['East', 'West'],"
          " 'options': {'replication': 'asynchronous', 'reads': 'local', 'fail-over': 'manual'},"
          " 'network': {'latency': '200ms', 'client-latency': '50ms'},"
          " 'lesson': {'question': 'Why?'},"
          " 'clients': [{'id': 'Alice', 'at': 'East'}, {'id': 'Bob', 'at': 'West'}],"
          " 'script': [{'at': '900ms', 'do': 'pause', 'node': 'West'},"
          "  {'at': '1s', 'do': 'write', 'client': 'Alice', 'key': 'k', 'value': 'new'},"
          "  {'at': '1120ms', 'do': 'read', 'client': 'Bob', 'key': 'k'},"
          "  {'at': '1800ms', 'do': '%s', 'node': 'West'}],"
          " 'story': [{'at': '950ms', 'text': 'A.'}, {'at': '1300ms', 'text': 'B.'}]}",
          ends[i]),
        "'", '"');
      g_autoptr (QuoRun) run = fixture_run (json);
      g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
      g_autoptr (QuoLessonBeats) beats = quo_lesson_beats_new (run, metrics, NULL, 0);

      for (QuoTime time = 1165 * MS; time < 1300 * MS; time += 10 * MS)
        {
          g_autoptr (QuoScene) scene = draw_beat (quo_lesson_beats_nth (beats, 1), time, 1366, 500);

          g_assert_cmpint (is_waiting (scene, "*Bob → West*"), ==, time > 1170 * MS);
          g_assert_cmpint (is_waiting (scene, "*new*East → West*"), ==, time > 1250 * MS);
        }
    }
}

static void
nothing_crosses_a_partition (void)
{
  g_autoptr (QuoLessonBeats) beats = open_lesson ("cap");
  QuoLessonBeat *beat = quo_lesson_beats_nth (beats, 1);
  guint n = 0;

  for (QuoTime time = beat->staging.from; time <= beat->staging.to; time += 5 * MS)
    {
      g_autoptr (QuoScene) scene = draw_beat (beat, time, 1366, 500);
      g_autofree char *text = quo_scene_to_text (scene);
      QuoBox east = find_seat (scene, 0);
      double wall = (east.x + east.width + find_seat (scene, 1).x) / 2;

      if (fixture_count (text, "^group message .*East → West") == 0)
        continue;

      QuoBox line = find_message (scene, "East → West", QUO_PRIMITIVE_LINE);
      QuoBox label = find_message (scene, "East → West", QUO_PRIMITIVE_TEXT);

      g_assert_cmpfloat (line.x + line.width, <, wall + 15);
      g_assert_cmpfloat (label.x + label.width, <, wall);
      n++;
    }
  g_assert_cmpuint (n, >, 3);
}

/* Both writes have returned, and both reads are on their way. */
static void
a_request_has_no_earlier_response (void)
{
  g_autoptr (QuoScene) scene = draw_moment ("causal", 420 * MS);
  g_autofree char *text = quo_scene_to_text (scene);

  g_assert_cmpuint (fixture_count (text, "^ *text .*\"read "), ==, 2);
  g_assert_cmpuint (fixture_count (text, "^ *text .*\"done\""), ==, 0);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
#define ADD(name, func) g_test_add_func ("/ui/diagram/lesson-cards/" name, func)
  ADD ("lessons-are-tidy-legible-and-still", lessons_are_tidy_legible_and_still);
  ADD ("a-band-keeps-its-title-in-a-low-pane", a_band_keeps_its_title_in_a_low_pane);
  ADD ("held-pictures-say-what-happened", held_pictures_say_what_happened);
  ADD ("a-discarded-entry-pushes-no-other-out", a_discarded_entry_pushes_no_other_out);
  ADD ("a-lesson-keeps-its-rows-on-a-phone", a_lesson_keeps_its_rows_on_a_phone);
  ADD ("a-step-keeps-the-latest-key", a_step_keeps_the_latest_key);
  ADD ("a-step-draws-only-its-subject", a_step_draws_only_its_subject);
  ADD ("an-outcome-keeps-the-lessons-layout", an_outcome_keeps_the_lessons_layout);
  ADD ("a-request-travels-and-waits", a_request_travels_and_waits_at_a_paused_node);
  ADD ("a-request-waits-for-ever", a_request_waits_at_a_node_that_never_resumes);
  ADD ("messages-reach-a-paused-node-in-order", messages_reach_a_paused_node_in_their_order);
  ADD ("nothing-crosses-a-partition", nothing_crosses_a_partition);
  ADD ("a-request-has-no-earlier-response", a_request_has_no_earlier_response);
  return g_test_run ();
}
