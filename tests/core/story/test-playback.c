/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The pauses and the length of playback, in frames. */

#include "answer/problems.h"
#include "base/each.h"
#include "cards/values.h"
#include "common/generated.h"
#include "common/levels.h"
#include "story/figure/story.h"
#include "story/playback/play-pace.h"
#include "trace/scan.h"

#define FPS          20.0
#define CAPTIONS_MAX 100

/* Seconds, less a frame or two: for which the picture stands still at a moment, also if a message is
 * in flight then, and for which its sentence can be read. */
#define STILL_MIN   0.9
#define GLANCE_MIN  0.3
#define READING_MIN 1.9

static QuoPlayback *
new_playback (QuoRun *run)
{
  g_autoptr (QuoProblems) problems = quo_problems_new (run);
  g_autoptr (QuoRelevance) levels
    = quo_relevance_new_for_problems (run, problems, QUO_LEVEL_SUBJECT);

  quo_relevance_raise_operations (levels, quo_run_trace (run));
  quo_relevance_raise_changes (levels, run);

  QuoPlayback *playback = quo_playback_new (run, levels);

  quo_playback_follow_story (playback, quo_run_narrate (run, NULL));
  return playback;
}

/* Returns the time of each frame, as the player shows them. */
static GArray *
play (QuoRun *run, QuoTime time)
{
  g_autoptr (QuoPlayback) playback = new_playback (run);
  GArray *frames = g_array_new (FALSE, FALSE, sizeof (QuoTime));

  while (time < quo_run_end (run))
    {
      QuoTime next = quo_playback_advance (playback, time, 1 / FPS);

      g_assert_cmpint (next, >=, time);
      g_assert_cmpuint (frames->len, <, 1000000);
      time = next;
      g_array_append_val (frames, time);
    }
  return frames;
}

static double
count_seconds (GArray *frames, QuoTime from, QuoTime to)
{
  guint n = 0;

  quo_each (const QuoTime, time, frames)
    n += *time >= from && *time <= to;
  return n / FPS;
}

static gboolean
has_message_in_flight (QuoTrace *trace, QuoTime time)
{
  quo_each_event (send, trace, QUO_EVENT_SEND, 0, quo_trace_find (trace, time))
    {
      guint32 end = quo_trace_peer (trace, send.index);

      if (end != QUO_NO_EVENT && quo_trace_time (trace, end) >= time)
        return TRUE;
    }
  return FALSE;
}

/* The last picture stays anyway. The captions of one instant are nanoseconds apart. */
static void
assert_pause (QuoRun *run, GArray *frames, guint32 event)
{
  QuoTime time = quo_trace_time (quo_run_trace (run), event);
  double least = has_message_in_flight (quo_run_trace (run), time) ? GLANCE_MIN : STILL_MIN;

  if (time < quo_run_end (run))
    g_assert_cmpfloat (count_seconds (frames, time, time + CAPTIONS_MAX), >=, least);
}

/* Counts the frames from the time of @moment on that show its text. */
static void
assert_readable (QuoRun *run, QuoPlayback *playback, GArray *frames, const QuoRunMoment *moment)
{
  guint n = 0;

  quo_each (const QuoTime, time, frames)
    {
      const char *sentence = quo_playback_sentence (playback, *time, NULL);

      n += *time >= moment->time && sentence != NULL && strstr (sentence, moment->text) != NULL;
    }
  if (moment->time < quo_run_end (run) && n / FPS < READING_MIN)
    g_test_fail_printf ("“%s” is shown for only %.2f s", moment->text, n / FPS);
}

static void
playback_pauses_and_ends (guint seed, const char *text)
{
  g_autoptr (QuoScenario) scenario = scenario_parse (text);
  g_autoptr (QuoRun) run = scenario_run (scenario);
  g_autoptr (GArray) frames = play (run, 0);

  if (strstr (text, "\"workload\"") != NULL && strstr (text, "\"until\"") != NULL)
    g_assert_cmpfloat (frames->len / FPS, <=, 90);
  if (quo_run_n_events (run) > 100000)
    return;

  g_autoptr (QuoPlayback) playback = new_playback (run);
  /* A workload is condensed around its subject. */
  QuoMomentPriority last
    = quo_run_has_random_load (run) ? QUO_MOMENT_SUBJECT : QUO_MOMENT_CONSEQUENCE;

  quo_each_pointer (const QuoRunMoment, moment, quo_run_narrate (run, NULL)->moments)
    if (moment->priority <= last && !moment->is_ending)
      {
        assert_pause (run, frames, moment->event);
        assert_readable (run, playback, frames, moment);
      }
}

static void
every_merge_of_clocks_has_a_pause (void)
{
  g_autoptr (QuoRun) run = run_shipped ("vector-clocks-abc");
  g_autoptr (GArray) frames = play (run, 0);
  QuoTime first = quo_trace_time (quo_run_trace (run), find_event (run, QUO_EVENT_DELIVER, 0));
  g_autoptr (GArray) resumed = play (run, first);

  quo_each_event (arrival, quo_run_trace (run), QUO_EVENT_DELIVER, 0, quo_run_n_events (run))
    assert_pause (run, frames, arrival.index);
  g_assert_cmpfloat (count_seconds (resumed, first, first), ==, 0);
}

static void
merge_of_counters_has_a_pause (void)
{
  g_autoptr (QuoRun) run = run_text (
    "{'quorate': 1, 'protocol': 'replicated-register', 'until': '1s', 'nodes': ['A', 'B'],"
    " 'options': {'type': 'g-counter'}, 'clients': [{'id': 'a', 'at': 'A'}, {'id': 'b', 'at': "
    "'B'}],"
    " 'script': [{'at': '1ms', 'do': 'add', 'client': 'a', 'value': 2},"
    "  {'at': '1ms', 'do': 'add', 'client': 'b', 'value': 3}]}");
  g_autoptr (GArray) frames = play (run, 0);
  g_autoptr (QuoCards) cards = quo_cards_new (run);
  g_autoptr (GArray) changes = quo_cards_changes (cards, NULL, 0, quo_run_n_events (run), 10);

  g_assert_cmpuint (changes->len, ==, 4);
  for (guint i = 2; i < changes->len; i++)
    assert_pause (run, frames, g_array_index (changes, QuoValueChange, i).event);
}

static void
workload_plays_mostly_around_its_fault (void)
{
  static const char *const protocols[] = { "raft", "two-phase-commit", "quorum-store" };

  for (guint i = 0; i < G_N_ELEMENTS (protocols); i++)
    {
      g_autofree char *text = g_strdup_printf (
        "{'quorate': 1, 'protocol': '%s', 'until': '30s', 'nodes': {'count': 5, 'prefix': 'S'},"
        " 'clients': [{'id': 'app', 'workload': {'rate': '8/s', 'reads': 0.5, 'keys': 5}}],"
        " 'script': [{'at': '15s', 'do': 'crash', 'node': 'S1', 'lasts': '2s'}]}",
        protocols[i]);
      g_autoptr (QuoRun) run = run_text (text);
      g_autoptr (GArray) frames = play (run, 0), rest = play (run, 10 * QUO_SECOND);
      double total = frames->len / FPS;
      double near = count_seconds (frames, 14 * QUO_SECOND, 20 * QUO_SECOND);

      g_test_message ("%s: %.0f s, of which %.0f s around the fault", protocols[i], total, near);
      g_assert_cmpfloat (total, <=, 90);
      g_assert_cmpfloat (near, >, total / 2);
      g_assert_cmpfloat_with_epsilon (rest->len / FPS,
                                      count_seconds (frames, 10 * QUO_SECOND, QUO_MINUTE), 0.2);
    }
}

/* A message takes 0.7 s for its 35 ms, so a node's way is 20 ms long. Nothing else moves then. */
static void
a_crashing_node_has_time_to_travel (void)
{
  g_autoptr (QuoRun) run = scenario_run_text (
    "{\"quorate\": 1, \"protocol\": \"raft\", \"nodes\": [\"A\", \"B\", \"C\"], \"until\": \"2s\","
    " \"network\": {\"latency\": \"35ms\"},"
    " \"script\": [{\"at\": \"100ms\", \"do\": \"crash\", \"node\": \"C\"}]}");
  g_autoptr (GArray) frames = play (run, 0);

  double pause = count_seconds (frames, 100 * QUO_MILLISECOND, 100 * QUO_MILLISECOND);

  g_assert_cmpfloat (pause, >=, STILL_MIN);
  g_assert_cmpfloat_with_epsilon (count_seconds (frames, 90 * QUO_MILLISECOND,
                                                 110 * QUO_MILLISECOND)
                                    - pause,
                                  0.4, 0.05);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/playback/every-merge-of-clocks-has-a-pause",
                   every_merge_of_clocks_has_a_pause);
  g_test_add_func ("/playback/merge-of-counters-has-a-pause", merge_of_counters_has_a_pause);
  g_test_add_func ("/playback/workload-plays-mostly-around-its-fault",
                   workload_plays_mostly_around_its_fault);
  generated_add_cases ("/playback/pauses-and-ends", 21, 84, playback_pauses_and_ends);
  generated_add_saved ("/playback/script-with-final-reads", "88266", playback_pauses_and_ends);
  g_test_add_func ("/core/run/playback/a-crashing-node-has-time-to-travel",
                   a_crashing_node_has_time_to_travel);
  return g_test_run ();
}
