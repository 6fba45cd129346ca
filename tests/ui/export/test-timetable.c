/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The frames of an animation, against the times in the trace and the subject of the window. */

#include "answer/problems.h"
#include "base/each.h"
#include "common/generated.h"
#include "common/scenario-fixture.h"
#include "export/timetable.h"
#include "story/playback/play-pace.h"
#include "trace/scan.h"

#include <string.h>

/* The lowest rate that an export chooses by itself. */
#define FPS 10

static GArray *
list_shots (QuoTimetable *timetable)
{
  GArray *shots = g_array_new (FALSE, FALSE, sizeof (QuoShot));
  guint n = (guint) (quo_timetable_duration (timetable) * FPS + 0.5);

  for (guint i = 0; i <= n; i++)
    {
      QuoShot shot = quo_timetable_at (timetable, (double) i / n);

      g_array_append_val (shots, shot);
    }
  return shots;
}

static void
assert_subject_flies (QuoRun *run, GArray *shots, QuoTime from, QuoTime to)
{
  QuoTrace *trace = quo_run_trace (run);
  g_autoptr (QuoProblems) problems = quo_problems_new (run);
  g_autoptr (QuoRelevance) levels
    = quo_relevance_new_for_problems (run, problems, QUO_LEVEL_SUBJECT);

  quo_relevance_raise_operations (levels, trace);
  quo_relevance_raise_changes (levels, run);
  quo_each_event (send, trace, QUO_EVENT_SEND, 0, quo_trace_length (trace))
    {
      guint32 peer = quo_trace_peer (trace, send.index);
      QuoTime sent = quo_trace_time (trace, send.index);
      QuoTime ended = peer != QUO_NO_EVENT ? quo_trace_time (trace, peer) : quo_run_end (run);
      gboolean flies_within = from <= sent && sent < ended && ended <= to;
      guint n = 0;

      if (!flies_within || quo_relevance_level (levels, send.index) != QUO_LEVEL_SUBJECT)
        continue;
      quo_each (const QuoShot, shot, shots)
        n += shot->time > sent && shot->time < ended;
      g_assert_cmpuint (n, >=, 3);
    }
}

static void
assert_plays (QuoRun *run, QuoTime from, QuoTime to, gboolean draws_messages)
{
  g_autoptr (QuoTimetable) timetable
    = quo_timetable_new (run, &(QuoPicture){ .from = from, .to = to }, NULL, draws_messages);
  g_autoptr (GArray) shots = list_shots (timetable);
  QuoShot before = { from };
  guint n_same = 0;

  g_assert_cmpint (g_array_index (shots, QuoShot, 0).time, ==, from);
  quo_each (const QuoShot, shot, shots)
    {
      g_assert_cmpint (shot->time, >=, before.time);
      n_same = shot->time == before.time && shot->sentence == before.sentence ? n_same + 1 : 1;
      g_assert_cmpuint (n_same, <=, 3ULL * FPS);
      before = *shot;
    }
  g_assert_cmpint (before.time, ==, to);
  if (draws_messages)
    assert_subject_flies (run, shots, from, to);
}

static void
subject_flies_and_pauses_are_short (guint seed, const char *text)
{
  g_autoptr (QuoScenario) scenario = scenario_parse (text);
  g_autoptr (QuoRun) run = scenario_run (scenario);
  QuoTime end = quo_run_end (run);

  /* A run with a workload or chaos may be condensed. */
  if (strstr (text, "\"workload\"") != NULL || strstr (text, "\"chaos\"") != NULL)
    return;
  assert_plays (run, 0, end, seed % 4 != 0);
  assert_plays (run, end / (2 + seed % 20), end - end / (3 + seed % 7), TRUE);
}

static guint
count_sentences (const char *more_keys, const QuoPicture *picture)
{
  g_autofree char *text = g_strdup_printf (
    "{'quorate': 1, 'protocol': 'raft', 'nodes': ['A', 'B', 'C'], 'until': '600ms'%s}", more_keys);
  g_autoptr (QuoRun) run = scenario_run_text (g_strdelimit (text, "'", '"'));
  g_autoptr (QuoTimetable) timetable = quo_timetable_new (run, picture, NULL, TRUE);
  g_autoptr (GArray) shots = list_shots (timetable);
  guint n = 0;

  quo_each (const QuoShot, shot, shots)
    n += shot->sentence != NULL;
  return n;
}

static void
an_exercise_gets_no_reasons (void)
{
  const char *task = ", 'task': {'text': 'Depose the leader.',"
                     " 'solved': [{'count': {'note': 'leader'}, 'at-least': 2}],"
                     " 'solution': [{'at': '300ms', 'do': 'crash', 'node': 'A'}]}";
  QuoPicture picture = { .to = 600 * QUO_MILLISECOND };

  g_assert_cmpuint (count_sentences ("", &picture), >, 0);
  g_assert_cmpuint (count_sentences (task, &picture), ==, 0);
  picture.hidden = QUO_FIGURE_VERDICT;
  g_assert_cmpuint (count_sentences ("", &picture), ==, 0);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  generated_add_cases ("/ui/export/timetable/subject-flies-and-pauses-are-short", 42, 210,
                       subject_flies_and_pauses_are_short);
  g_test_add_func ("/ui/export/timetable/an-exercise-gets-no-reasons", an_exercise_gets_no_reasons);
  return g_test_run ();
}
