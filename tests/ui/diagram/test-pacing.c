/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Paced playback, frame by frame, against the times in the trace. */

#include "answer/problems.h"
#include "story/playback/play-pace.h"

#include "../../common/generated.h"

#include <string.h>

#define FPS 30

static QuoRun *
simulate (const char *json)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoScenario) scenario
    = quo_scenario_new_from_data ("test", json, strlen (json), &error);

  g_assert_no_error (error);
  return quo_run_new (scenario, quo_run_planned_end (scenario), NULL, NULL, NULL);
}

/* @text has single quotes for JSON's double ones. */
static QuoRun *
simulate_text (const char *text)
{
  g_autofree char *json = g_strdelimit (g_strdup (text), "'", '"');

  return simulate (json);
}

/* Returns the time of each frame. A run without an end grows ahead of it, as in the window. */
static GArray *
play (QuoRun *run, QuoRelevance *levels, QuoTime time, QuoTime end)
{
  g_autoptr (QuoPlayback) playback = quo_playback_new (run, levels);
  GArray *frames = g_array_new (FALSE, FALSE, sizeof (QuoTime));

  while (time < end)
    {
      if (quo_run_status (run) == QUO_SIM_MORE && quo_run_end (run) < time + 2 * QUO_SECOND)
        quo_run_extend (run, time + 3 * QUO_SECOND, 4000);

      QuoTime next = quo_playback_advance (playback, time, 1.0 / FPS);

      g_assert_cmpint (next, >=, time);
      g_assert_cmpuint (frames->len, <, 1000000);
      time = next;
      g_array_append_val (frames, time);
    }
  return frames;
}

static guint
count_before (GArray *frames, QuoTime time)
{
  guint low = 0, high = frames->len;

  while (low < high)
    if (g_array_index (frames, QuoTime, (low + high) / 2) < time)
      low = (low + high) / 2 + 1;
    else
      high = (low + high) / 2;
  return low;
}

/* Each subject message that is sent from @from on gets 0.4 s. Returns the number of frames. */
static guint
assert_flights_are_seen (QuoRun *run, QuoRelevance *levels, QuoTime from, QuoTime end)
{
  g_autoptr (GArray) frames = play (run, levels, from, end);
  QuoTrace *trace = quo_run_trace (run);

  for (guint32 i = 0; i < quo_trace_length (trace); i++)
    {
      if (quo_trace_kind (trace, i) != QUO_EVENT_SEND
          || quo_relevance_level (levels, i) != QUO_LEVEL_SUBJECT)
        continue;

      guint32 peer = quo_trace_peer (trace, i);
      QuoTime sent = quo_trace_time (trace, i);
      QuoTime ended
        = MAX (peer != QUO_NO_EVENT ? quo_trace_time (trace, peer) : quo_run_end (run), sent + 1);

      if (sent >= from && ended <= end)
        g_assert_cmpuint (count_before (frames, ended) - count_before (frames, sent), >=, 12);
    }
  return frames->len;
}

static void
subject_messages_are_seen (guint seed, const char *scenario)
{
  g_autoptr (QuoRun) run = simulate (scenario);
  g_autoptr (QuoProblems) problems = quo_problems_new (run);
  g_autoptr (QuoRelevance) levels
    = quo_relevance_new_for_problems (run, problems, QUO_LEVEL_SUBJECT);

  quo_relevance_raise_operations (levels, quo_run_trace (run));
  quo_relevance_raise_changes (levels, run);

  QuoTime end = quo_run_end (run);
  guint n_frames = assert_flights_are_seen (run, levels, 0, end), n_subjects = 0;

  assert_flights_are_seen (run, levels, end / (2 + seed % 50), end);
  for (guint32 i = 0; i < quo_run_n_events (run); i++)
    n_subjects += quo_relevance_level (levels, i) == QUO_LEVEL_SUBJECT;
  if (quo_run_status (run) != QUO_SIM_MORE)
    g_assert_cmpuint (n_frames, <=, (n_subjects + 2ULL + quo_run_n_events (run) / 20000) * FPS);
}

static guint
count_frames_of_commit (guint n_nodes, const char *at)
{
  g_autofree char *text = g_strdup_printf (
    "{'quorate': 1, 'protocol': 'two-phase-commit', 'nodes': %u, 'until': '600s',"
    " 'network': {'latency': '1ms'}, 'clients': [{'id': 'alice'}],"
    " 'script': [{'at': '%s', 'do': 'write', 'client': 'alice', 'value': 1}]}",
    n_nodes, at);
  g_autoptr (QuoRun) run = simulate_text (text);

  return assert_flights_are_seen (run, quo_run_relevance (run), 0, quo_run_end (run));
}

static void
idle_time_and_concurrent_messages_cost_nothing (void)
{
  guint n = count_frames_of_commit (3, "10ms");

  g_assert_cmpuint (n, <, 8ULL * FPS);
  g_assert_cmpuint (count_frames_of_commit (3, "500s"), ==, n);
  g_assert_cmpuint (count_frames_of_commit (9, "10ms"), ==, n);
}

/* Far more messages are the subject than playback looks ahead by. */
static void
a_long_subject_is_seen_whole (void)
{
  g_autoptr (QuoRun) run
    = simulate_text ("{'quorate': 1, 'protocol': 'raft', 'nodes': 9, 'until': '10s',"
                     " 'network': {'latency': {'uniform': ['1ms', '40ms']}}}");
  g_autoptr (QuoRelevance) levels = quo_relevance_new_for_events (run);

  g_assert_cmpuint (quo_run_n_events (run), >, 4000);
  for (guint32 i = 0; i < quo_run_n_events (run); i++)
    quo_relevance_raise (levels, i, QUO_LEVEL_SUBJECT);
  assert_flights_are_seen (run, levels, 0, quo_run_end (run));
}

static void
an_idle_run_without_an_end_grows_in_real_time (void)
{
  g_autoptr (QuoRun) run = simulate_text ("{'quorate': 1, 'protocol': 'raft', 'nodes': 3}");
  QuoTime end = quo_run_end (run);

  assert_flights_are_seen (run, quo_run_relevance (run), 0, end);

  g_autoptr (GArray) frames = play (run, quo_run_relevance (run), end, end + 20 * QUO_SECOND);

  g_assert_cmpfloat_with_epsilon (frames->len, 20 * FPS, FPS);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/ui/diagram/pacing/idle-time-and-concurrent-messages-cost-nothing",
                   idle_time_and_concurrent_messages_cost_nothing);
  g_test_add_func ("/ui/diagram/pacing/a-long-subject-is-seen-whole", a_long_subject_is_seen_whole);
  g_test_add_func ("/ui/diagram/pacing/an-idle-run-without-an-end-grows-in-real-time",
                   an_idle_run_without_an_end_grows_in_real_time);
  generated_add_cases ("/ui/diagram/pacing/subject-messages-are-seen", 20, 200,
                       subject_messages_are_seen);
  return g_test_run ();
}
