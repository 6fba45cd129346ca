/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The beats of a lesson: their intervals, pace, strip, captions and slides. */

#include "apart.h"
#include "fixture.h"

#include "advise/databases.h"
#include "base/data-path.h"
#include "common/sample.h"
#include "diagram/pages/lesson/caption.h"
#include "diagram/pages/lesson/slide.h"
#include "run/algorithm/bugs.h"
#include "scenario/lesson.h"
#include "scene/finish.h"

#include <math.h>
#include <string.h>

#define MS    QUO_MILLISECOND
#define FRAME 0.01

/* @future is the part of the script after the question. */
static QuoLessonBeats *
picnic_with (const char *future, const QuoTime *times, guint n_times)
{
  g_autofree char *json = g_strdup_printf (
    "{'quorate': 1, 'until': '2500ms', 'protocol': 'primary-backup',"
    "'options': {'replication': 'asynchronous', 'reads': 'local', 'fail-over': 'manual'},"
    "'nodes': [{'id': 'East'}, {'id': 'West'}],"
    "'network': {'latency': '700ms', 'client-latency': '60ms'},"
    "'initial': {'@all': {'log': [{'key': 'picnic', 'value': 'Saturday'}]}},"
    "'clients': [{'id': 'Alice', 'at': 'East'}, {'id': 'Bob', 'at': 'West'}],"
    "'script': [{'at': '1s', 'do': 'write', 'client': 'Alice', 'key': 'picnic', 'value': 'Sunday'},"
    " {'at': '1300ms', 'do': 'read', 'client': 'Bob', 'key': 'picnic'}%s],"
    "'lesson': {'question': 'One or two?', 'parts': ['value'], 'strip': true},"
    "'story': [{'at': '900ms', 'from': '900ms', 'text': 'Two servers.', 'focus': []},"
    " {'at': '1120ms', 'text': '[Alice] writes.', 'focus': ['kind:write']},"
    " {'at': '1300ms', 'text': 'Which day?', 'focus': ['kind:read'], 'ask': {'choices': ['Old',"
    "  'New'], 'answer': 'Old', 'until': '1420ms', 'because': 'No copy.', 'focus': ['kind:read']}},"
    " {'at': '1420ms', 'text': 'A !!stale read!!.', 'focus': ['kind:read']}]}",
    future);
  g_autoptr (QuoRun) run = fixture_run (g_strdelimit (json, "'", '"'));
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);

  return quo_lesson_beats_new (run, metrics, times, n_times);
}

static QuoScene *
draw (QuoLessonBeat *beat, QuoTime time, double width, double height)
{
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  QuoScene *scene = quo_scene_new (metrics);
  QuoView view = quo_lesson_beat_view (beat, time, width, height);

  quo_lesson_beat_draw (beat, &view, scene);
  return scene;
}

static char *
draw_text (QuoLessonBeat *beat, QuoTime time)
{
  g_autoptr (QuoScene) scene = draw (beat, time, 1366, 500);

  return quo_scene_to_text (scene);
}

static void
assert_intervals (QuoLessonBeats *beats, const int (*ms)[2], guint n)
{
  g_assert_cmpuint (quo_lesson_beats_count (beats), ==, n);
  for (guint i = 0; i < n; i++)
    {
      g_assert_cmpint (quo_lesson_beats_nth (beats, i)->staging.from, ==, ms[i][0] * MS);
      g_assert_cmpint (quo_lesson_beats_nth (beats, i)->staging.to, ==, ms[i][1] * MS);
    }
}

static void
beats_follow_each_other (void)
{
  static const int own[][2]
    = { { 900, 900 }, { 900, 1120 }, { 1120, 1300 }, { 1300, 1420 }, { 1420, 1420 } };
  static const int moved[][2] = { { 950, 950 }, { 950, 1200 }, { 1200, 1350 }, { 1350, 1470 } };
  g_autoptr (QuoLessonBeats) beats = picnic_with ("", NULL, 0);
  g_autoptr (QuoLessonBeats) later
    = picnic_with ("", (const QuoTime[]){ 950 * MS, 1200 * MS, 1350 * MS }, 3);

  assert_intervals (beats, own, G_N_ELEMENTS (own));
  assert_intervals (later, moved, G_N_ELEMENTS (moved));
  g_assert_cmpstr (quo_lesson_beats_find (beats, 2, QUO_LESSON_BEAT_ANSWER)->text->text, ==,
                   "No copy.");
  g_assert_null (quo_lesson_beats_find (beats, 1, QUO_LESSON_BEAT_ANSWER));
  /* A request and its response take two hops, and a step without motion takes no time. */
  g_assert_cmpfloat_with_epsilon (quo_lesson_beat_duration (quo_lesson_beats_nth (beats, 3)), 1.4,
                                  0.01);
  g_assert_cmpfloat (quo_lesson_beat_duration (quo_lesson_beats_nth (beats, 0)), ==, 0);
  g_assert_cmpfloat (quo_lesson_beat_duration (quo_lesson_beats_nth (beats, 4)), ==, 0);
}

/* The step looks at C, and its text names all three nodes. */
static void
look_at_chooses_the_causal_past (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("vector-clocks-abc");
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoLessonBeats) beats = quo_lesson_beats_new (run, metrics, NULL, 0);
  g_autofree char *text = draw_text (quo_lesson_beats_nth (beats, 6), 451 * MS);

  g_assert_nonnull (strstr (text, "causal past of c1"));
}

/* To scale, none of Bob's three reads would have room for its label. */
static void
strip_keeps_labels_in_their_bars (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("course/sequential");
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoLessonBeats) beats = quo_lesson_beats_new (run, metrics, NULL, 0);
  g_autoptr (QuoScene) scene = draw (quo_lesson_beats_nth (beats, 3), 1970 * MS, 1366, 500);
  QuoBox bar = { 0 };
  guint n_reads = 0;

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      QuoBox box = quo_scene_get_bounds (scene, i);

      if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_RECTANGLE)
        bar = box;
      if (g_strcmp0 (quo_scene_get_text (scene, i), "read") != 0)
        continue;
      g_assert_cmpint (quo_scene_get_style (scene, i - 1), !=, QUO_STYLE_PANEL);
      g_assert_cmpfloat (box.x, >, bar.x);
      g_assert_cmpfloat (box.x + box.width, <, bar.x + bar.width);
      n_reads++;
    }
  g_assert_cmpuint (n_reads, ==, 3);
}

static void
strip_shows_the_order_at_any_width (void)
{
  g_autoptr (QuoLessonBeats) beats = picnic_with ("", NULL, 0);
  QuoTrace *trace = quo_run_trace (quo_lesson_beats_run (beats));

  for (guint width = 340; width < 1000; width += 50)
    {
      g_autoptr (QuoScene) scene = draw (quo_lesson_beats_nth (beats, 4), 1420 * MS, width, 500);
      QuoBox bars[2] = { { 0 } };

      for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
        if (quo_scene_get_primitive (scene, i) == QUO_PRIMITIVE_RECTANGLE
            && (quo_scene_get_style (scene, i) == QUO_STYLE_CLIENT
                || quo_scene_get_style (scene, i) == QUO_STYLE_BAD)
            && quo_thing_kind (quo_scene_get_id (scene, i)) == QUO_THING_EVENT)
          bars[quo_trace_time (trace, (guint32) quo_thing_index (quo_scene_get_id (scene, i)))
               == 1300 * MS]
            = quo_scene_get_bounds (scene, i);
      g_assert_cmpfloat (bars[0].width, >, 0);
      g_assert_cmpfloat (bars[0].x + bars[0].width, <, bars[1].x);
    }
}

static void
strip_compares_operations (void)
{
  g_autoptr (QuoLessonBeats) beats = picnic_with ("", NULL, 0);
  QuoLessonBeat *answer = quo_lesson_beats_nth (beats, 3);
  g_autofree char *before = draw_text (answer, 1419 * MS);
  g_autofree char *spoken = quo_lesson_beat_describe (quo_lesson_beats_nth (beats, 4));

  g_assert_nonnull (
    strstr (spoken, "Alice: write Sunday\n180 ms later\nBob: read Saturday (Stale"));
  g_assert_nonnull (strstr (before, "180 ms later"));
  g_assert_null (strstr (before, "tale"));
  g_assert_null (strstr (before, "cross"));
  for (guint is_small = 0; is_small < 2; is_small++)
    {
      g_autoptr (QuoScene) scene
        = draw (answer, 1420 * MS, is_small ? 1024 : 1366, is_small ? 330 : 500);
      g_autofree char *after = quo_scene_to_text (scene);
      QuoBox verb = fixture_find_text (scene, "write");
      QuoTrace *trace = quo_run_trace (quo_lesson_beats_run (beats));
      guint64 id = 0;

      g_assert_nonnull (strstr (after, "cross"));
      g_assert_cmpfloat (quo_scene_get_height (scene), ==, is_small ? 330 : 500);
      g_assert_true (quo_scene_hit (scene, verb.x + 2, verb.y + verb.height / 2, 0, &id));
      g_assert_cmpint (quo_trace_time (trace, (guint32) quo_thing_index (id)), ==, 1000 * MS);
    }
}

/* The label of Alice's read stays with its bar, wherever that will end. */
static void
strip_label_follows_its_bar (void)
{
  g_autoptr (QuoRun) run = fixture_shipped ("course/deposed-leader");
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoLessonBeats) beats = quo_lesson_beats_new (run, metrics, NULL, 0);
  QuoLessonBeat *beat = quo_lesson_beats_find (beats, 4, QUO_LESSON_BEAT_STEP);
  g_autoptr (QuoScene) early = draw (beat, beat->staging.from, 1366, 500);
  g_autoptr (QuoScene) late = draw (beat, beat->staging.to, 1366, 500);

  g_assert_cmpfloat (fixture_find_text (early, "read").x + 32, <,
                     fixture_find_text (late, "read").x);
}

/* The write never returns. */
static void
strip_ends_with_the_run (void)
{
  g_autoptr (QuoRun) run = fixture_run (
    "{'quorate': 1, 'protocol': 'primary-backup', 'until': '3s', 'nodes': [{'id': 'A'}],"
    " 'network': {'client-latency': '5s'}, 'clients': [{'id': 'Ann'}],"
    " 'script': [{'at': '1s', 'do': 'write', 'client': 'Ann', 'key': 'x', 'value': 'red'}],"
    " 'lesson': {'question': 'When?', 'strip': true}, 'story': [{'at': '2500ms', 'text': 'No.'}]}");
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoLessonBeats) beats = quo_lesson_beats_new (run, metrics, NULL, 0);
  g_autofree char *text = draw_text (quo_lesson_beats_nth (beats, 0), 2500 * MS);

  g_assert_cmpuint (fixture_count (text, "^text .*\"3(\\.0)?\\W+s\""), ==, 1);
  g_assert_cmpuint (fixture_count (text, "^text .*\"[4-9](\\.\\d)?\\W+s\""), ==, 0);
}

static void
future_is_not_drawn (void)
{
  g_autoptr (QuoLessonBeats) one = picnic_with ("", NULL, 0);
  g_autoptr (QuoLessonBeats) other
    = picnic_with (", {'at': '1310ms', 'do': 'crash', 'node': 'West'},"
                   "{'at': '1600ms', 'do': 'restart', 'node': 'West'},"
                   "{'at': '1400ms', 'do': 'read', 'client': 'Alice', 'key': 'picnic'}",
                   NULL, 0);

  for (guint i = 0; i < 4; i++)
    {
      g_autofree char *a = draw_text (quo_lesson_beats_nth (one, i), QUO_TIME_NEVER);
      g_autofree char *b = draw_text (quo_lesson_beats_nth (other, i), QUO_TIME_NEVER);

      if (i < 3)
        g_assert_cmpstr (a, ==, b);
      else
        g_assert_cmpstr (a, !=, b);
    }
}

/* The outcome's step begins at the last read, but its replay begins at the retry. */
static void
replay_strikes_out_no_future_value (void)
{
  g_autoptr (QuoScenario) scenario = scenario_shipped ("course/retries");
  g_autoptr (QuoRun) run = scenario_run (scenario);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoLessonBeats) lesson = quo_lesson_beats_new (run, metrics, NULL, 0);
  QuoControls *controls = quo_run_controls (run, NULL);
  g_autoptr (QuoLessonBeats) beats
    = quo_lesson_beats_new_for_outcome (lesson, quo_scenario_n_story (scenario) - 1, run,
                                        quo_lesson_outcome_new (run, controls,
                                                                quo_controls_initial (controls)));
  QuoLessonBeat *beat = quo_lesson_beats_nth (beats, 0);
  g_autofree char *early = draw_text (beat, 550 * MS);
  g_autofree char *late = draw_text (beat, QUO_TIME_NEVER);

  g_assert_cmpint (quo_lesson_beat_time_at (beat, 0), <, 550 * MS);
  g_assert_null (strstr (early, "tea,tea"));
  g_assert_nonnull (strstr (late, "tea,tea"));
}

static void
response_is_rejected_on_arrival (void)
{
  g_autoptr (QuoScenario) scenario = scenario_shipped ("course/changing-replicas");
  g_autoptr (QuoRun) run = scenario_run (scenario);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoLessonBeats) lesson = quo_lesson_beats_new (run, metrics, NULL, 0);
  QuoLessonBeat *beat = quo_lesson_beats_nth (lesson, 5);
  g_autofree char *flying = draw_text (beat, 440 * MS);
  g_autofree char *arrived = draw_text (beat, 450 * MS);

  g_assert_null (strstr (flying, "rejected"));
  g_assert_nonnull (strstr (arrived, "rejected"));
}

static gboolean
has_code (const QuoDatabase *database, const char *code)
{
  for (guint i = 0; database != NULL && i < database->n_settings; i++)
    if (strstr (database->settings[i].setting, code) != NULL)
      return TRUE;
  return FALSE;
}

/* What the tree with settings adds to the plain tree is code from the table of databases. */
static void
tree_quotes_the_table_of_databases (void)
{
  g_autofree char *path = quo_data_path ("advise/databases.json");
  g_autoptr (QuoDatabases) table = quo_databases_new_from_file (path, NULL);
  g_autoptr (QuoRun) run = fixture_shipped ("course/shop");
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoLessonBeats) lesson = quo_lesson_beats_new (run, metrics, NULL, 0);
  g_autofree char *plain = draw_text (quo_lesson_beats_nth (lesson, 0), 0);
  QuoLessonBeat *beat = quo_lesson_beats_nth (lesson, quo_lesson_beats_count (lesson) - 2);

  for (guint width = 366; width <= 1366; width += 1000)
    {
      g_autoptr (QuoScene) scene = draw (beat, 0, width, 400);
      const QuoDatabase *database = NULL;
      guint n_settings = 0;

      fixture_count_texts_apart (scene, 1, 1);
      for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
        {
          if (quo_scene_get_primitive (scene, i) != QUO_PRIMITIVE_TEXT)
            continue;

          const char *text = quo_scene_get_text (scene, i);
          g_autofree char *id = g_ascii_strdown (text, -1);
          const QuoDatabase *named = quo_databases_find (table, id, NULL);

          if (named != NULL)
            database = named;
          else if (strstr (plain, text) == NULL)
            {
              g_assert_true (has_code (database, text));
              n_settings++;
            }
        }
      g_assert_cmpuint (n_settings, ==, 8);
    }
}

static QuoScene *
caption (QuoLessonBeats *beats, const char *marked, double width)
{
  g_autoptr (QuoRichText) text
    = quo_rich_text_new (quo_run_scenario (quo_lesson_beats_run (beats)), marked);
  QuoScene *scene = quo_lesson_caption_new (quo_lesson_beats_nth (beats, 1), text, width, 22);

  g_assert_cmpfloat (quo_scene_get_width (scene), <=, width + 1);
  fixture_count_texts_apart (scene, 2, 2);
  return scene;
}

static void
captions_keep_units_with_numbers (void)
{
  g_autoptr (QuoLessonBeats) beats = picnic_with ("", NULL, 0);

  for (guint width = 130; width < 330; width += 9)
    {
      g_autoptr (QuoScene) scene = caption (beats, "The run ends at 300 ms.", width);

      g_assert_cmpfloat (fixture_find_text (scene, "*300*").y, ==,
                         fixture_find_text (scene, "*ms.").y);
    }
}

static void
captions_keep_punctuation_with_chips (void)
{
  static const char *const texts[][2] = {
    { "We ask [East], and then we ask [West].", "," },
    { "我们先问[East]，然后再问[West]。没有人看到错误。", "，" },
  };
  g_autoptr (QuoLessonBeats) beats = picnic_with ("", NULL, 0);

  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    for (guint width = 130; width < 330; width += 9)
      {
        g_autoptr (QuoScene) scene = caption (beats, texts[i][0], width);
        g_autofree char *glob = g_strconcat (texts[i][1], "*", NULL);
        QuoBox chip = fixture_find_text (scene, "East"), comma = fixture_find_text (scene, glob);

        g_assert_cmpfloat_with_epsilon (chip.y, comma.y, 12);
        g_assert_cmpfloat (comma.x, >, chip.x);
        g_assert_cmpfloat (quo_scene_get_height (scene), >, 44);
      }
}

static void
captions_run_from_the_right (void)
{
  g_autoptr (QuoLessonBeats) beats = picnic_with ("", NULL, 0);
  g_autoptr (QuoScene) scene = caption (beats, "[Alice] שואלת את [East], [West] עונה 42.", 900);
  static const char *const order[] = { "Alice", "*שואלת*", "East", "West", "*עונה*", "42", "*." };

  for (guint i = 1; i < G_N_ELEMENTS (order); i++)
    g_assert_cmpfloat (fixture_find_text (scene, order[i]).x, <,
                       fixture_find_text (scene, order[i - 1]).x);
}

static void
captions_lose_nothing (void)
{
  g_autoptr (QuoLessonBeats) beats = picnic_with ("", NULL, 0);
  g_autofree char *word = g_strnfill (120, 'm');
  g_autofree char *text = g_strconcat ("<b>&amp;%s</b> ", word, " end", NULL);
  g_autoptr (QuoScene) scene = caption (beats, text, 300);
  g_autoptr (QuoScene) empty = caption (beats, "", 300);
  g_autoptr (GString) drawn = g_string_new (NULL);
  g_autoptr (GString) expected = g_string_new (text);

  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    g_string_append (drawn, quo_scene_get_text (scene, i));
  g_string_replace (drawn, " ", "", 0);
  g_string_replace (expected, " ", "", 0);
  g_assert_cmpstr (drawn->str, ==, expected->str);
  g_assert_cmpuint (quo_scene_get_n_items (empty), ==, 0);
}

static void
reading_takes_time (void)
{
  double english
    = quo_lesson_reading_time ("The copy has not arrived yet, so Bob reads the old day.");

  g_assert_cmpfloat_with_epsilon (english, 5, 1);
  g_assert_cmpfloat_with_epsilon (quo_lesson_reading_time (
                                    "副本还没有到达，所以鲍勃读到旧的日期。"),
                                  english, 1);
}

/* Returns the time of every frame. */
static GArray *
play (QuoLessonBeat *beat)
{
  GArray *frames = g_array_new (FALSE, FALSE, sizeof (QuoTime));
  double duration = quo_lesson_beat_duration (beat);
  QuoTime last = beat->staging.from;

  g_assert_cmpfloat (duration, <=, 6);
  for (guint i = 0; i * FRAME < duration; i++)
    {
      QuoTime time = quo_lesson_beat_time_at (beat, i * FRAME);

      g_assert_cmpint (time, >=, last);
      g_assert_cmpint (time, <=, beat->staging.to);
      g_array_append_val (frames, time);
      last = time;
    }
  g_assert_cmpint (quo_lesson_beat_time_at (beat, duration), ==, beat->staging.to);
  return frames;
}

static double
seconds_between (GArray *frames, QuoTime from, QuoTime to)
{
  guint n = 0;

  for (guint i = 0; i < frames->len; i++)
    n += g_array_index (frames, QuoTime, i) >= from && g_array_index (frames, QuoTime, i) < to;
  return n * FRAME;
}

static void
check_hops (QuoLessonBeat *beat, QuoTrace *trace, GArray *frames)
{
  QuoRelevance *levels = quo_lesson_beat_view (beat, 0, 1366, 500).content.focus;

  for (guint32 i = 0; i < quo_trace_find (trace, beat->staging.to); i++)
    {
      if (quo_trace_kind (trace, i) != QUO_EVENT_SEND || quo_trace_peer (trace, i) == QUO_NO_EVENT
          || quo_relevance_level (levels, i) != QUO_LEVEL_SUBJECT)
        continue;

      QuoTime from = quo_trace_time (trace, i),
              to = quo_trace_time (trace, quo_trace_peer (trace, i));

      if (MAX (from, beat->staging.from) < MIN (to, beat->staging.to))
        g_assert_cmpfloat (seconds_between (frames, from, to), >,
                           from >= beat->staging.from && to <= beat->staging.to ? 0.65 : 0.45);
    }
}

/* Exceptions are the view's title, the strip's gap, and parentheses, which stand for icons. */
static void
descriptions_use_only_drawn_words (gconstpointer path)
{
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, NULL);
  g_autoptr (QuoRun) run = scenario_run (scenario);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoLessonBeats) beats = quo_lesson_beats_new (run, metrics, NULL, 0);
  g_autoptr (GRegex) word
    = g_regex_new ("(?:^.*|later|\\(.*?\\))(*SKIP)(*FAIL)|\\b\\pL{3,}", 0, 0, NULL);

  for (guint i = 0; i < quo_lesson_beats_count (beats); i++)
    {
      QuoLessonBeat *beat = quo_lesson_beats_nth (beats, i);
      g_autoptr (QuoScene) scene = draw (beat, beat->staging.to, 1366, 500);
      g_autofree char *spoken = quo_lesson_beat_describe (beat);
      g_autoptr (GString) drawn = g_string_new (NULL);
      g_autoptr (GMatchInfo) match = NULL;

      for (guint item = 0; item < quo_scene_get_n_items (scene); item++)
        g_string_append_printf (drawn, "%s ", quo_scene_get_text (scene, item));
      g_assert_nonnull (strchr (spoken, '\n'));
      for (g_regex_match (word, spoken, 0, &match); g_match_info_matches (match);
           g_match_info_next (match, NULL))
        {
          g_autofree char *term = g_match_info_fetch (match, 0);

          if (strstr (drawn->str, term) == NULL)
            g_test_fail_printf ("beat %u does not show %s: %s", i, term, spoken);
        }
    }
}

static void
bundled_steps_are_paced (gconstpointer path)
{
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, NULL);
  g_autoptr (QuoRun) run = scenario_run (scenario);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoLessonBeats) beats = quo_lesson_beats_new (run, metrics, NULL, 0);
  QuoTime played = 0;

  for (guint i = 0; i < quo_lesson_beats_count (beats); i++)
    {
      QuoLessonBeat *beat = quo_lesson_beats_nth (beats, i);
      g_autoptr (GArray) frames = play (beat);

      /* Only a step's own “from” plays a time again under another caption. */
      if (frames->len > 0 && !quo_scenario_is_lesson (scenario))
        g_assert_cmpint (beat->staging.from, >=, played);
      played = beat->staging.to;
      if (quo_lesson_beat_duration (beat) < 6 && quo_scenario_n_nodes (scenario) <= 16
          && !g_strv_contains ((const char *[]){ "spread", "models", "ladder", "decision-tree",
                                                 "settings-tree", NULL },
                               beat->view->id))
        check_hops (beat, quo_run_trace (beat->run), frames);
    }
}

static void
rounds_take_equal_time (void)
{
  g_autoptr (QuoScenario) shipped = scenario_shipped ("course/rumor");
  g_autoptr (QuoScenario) scenario = quo_scenario_with_value_json (
    shipped, "story", "[{\"at\": \"39s\", \"text\": \"It spreads.\", \"show\": \"spread\"}]", NULL);
  g_autoptr (QuoRun) run = scenario_run (scenario);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoLessonBeats) beats = quo_lesson_beats_new (run, metrics, NULL, 0);
  QuoLessonBeat *beat = quo_lesson_beats_nth (beats, 0);
  QuoTime first = quo_lesson_beat_time_at (beat, 2) - quo_lesson_beat_time_at (beat, 1);

  g_assert_cmpfloat (quo_lesson_beat_duration (beat), >, 5);
  /* The 17 rounds of one second take all the time, and the idle rest is skipped. */
  g_assert_cmpint (first, <, 4 * QUO_SECOND);
  g_assert_cmpint (first, >, QUO_SECOND);
  g_assert_cmpint (ABS (quo_lesson_beat_time_at (beat, 5) - quo_lesson_beat_time_at (beat, 4)
                        - first),
                   <, MS);
}

/* A projector may cut off the outer 2 % of a slide. */
static void
assert_side_margins (QuoScene *slide)
{
  double width = quo_scene_get_width (slide);

  for (guint i = 0; i < quo_scene_get_n_items (slide); i++)
    {
      QuoBox box = quo_scene_get_bounds (slide, i);

      if (quo_scene_get_primitive (slide, i) == QUO_PRIMITIVE_TEXT && box.width > 0
          && MIN (box.x, width - box.x - box.width) < 0.02 * width)
        g_error ("“%s” is at the edge, from %g to %g of %g px", quo_scene_get_text (slide, i),
                 box.x, box.x + box.width, width);
    }
}

/* Only a legend could explain the diamonds of a table, and only the manual the id of a bug. */
static void
assert_nothing_is_unexplained (QuoScene *slide, QuoScenario *scenario)
{
  g_auto (GStrv) bugs = quo_scenario_bug_ids (scenario);
  g_autofree char *text = quo_scene_to_text (slide);

  for (guint i = 0; bugs[i] != NULL; i++)
    g_assert_false (fixture_says (slide, bugs[i]));
  g_assert_cmpuint (fixture_count (text, "mark warn .*diamond"), ==, 0);
}

static void
bundled_slides_are_legible (gconstpointer path)
{
  g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (path, NULL);
  g_autoptr (QuoRun) run = scenario_run (scenario);
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (QuoLessonBeats) beats = quo_lesson_beats_new (run, metrics, NULL, 0);

  for (guint width = 1024; width <= 1366; width += 342)
    {
      g_autoptr (QuoSlides) slides
        = quo_slides_new (beats, NULL, width, width * 9.0 / 16, NULL, NULL);

      g_assert_cmpuint (quo_slides_count (slides), >=, quo_scenario_n_story (scenario));
      for (guint i = 0; i < quo_slides_count (slides); i++)
        {
          g_autoptr (QuoScene) slide = quo_slides_draw (slides, i, INFINITY);

          g_test_message ("slide %u at %u px", i + 1, width);
          g_assert_cmpuint (fixture_count_texts_apart (slide, 2, 4), >, 2);
          assert_side_margins (slide);
          assert_nothing_is_unexplained (slide, scenario);
          for (const char *const *text = quo_scene_get_omissions (slide); *text != NULL; text++)
            g_assert_true (strstr (*text, "strip") == NULL && strstr (*text, "caption") == NULL);
        }
    }
}

/* A caption that lets a value win by its timestamp needs that timestamp in the picture. */
static void
timestamps_of_values_are_drawn (void)
{
  g_autoptr (GPtrArray) paths = scenario_paths ("scenarios/course");
  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  guint n_checked = 0;

  for (guint i = 0; i < paths->len; i++)
    {
      g_autofree char *source = NULL;

      g_assert_true (g_file_get_contents (paths->pdata[i], &source, NULL, NULL));
      if (strstr (source, "timestamp") == NULL || strstr (source, "\"vector-clocks\"") != NULL)
        continue;

      g_autoptr (QuoRun) run = scenario_run_text (source);
      g_autoptr (QuoLessonBeats) beats = quo_lesson_beats_new (run, metrics, NULL, 0);
      g_autoptr (QuoSlides) slides = quo_slides_new (beats, NULL, 1600, 900, NULL, NULL);

      for (guint k = 0; k < quo_slides_count (slides); k++)
        {
          g_autoptr (QuoScene) slide = quo_slides_draw (slides, k, INFINITY);
          g_autofree char *text = quo_scene_to_text (slide);

          if (!g_regex_match_simple ("(its|the|a) timestamp", quo_scene_get_title (slide), 0, 0))
            continue;
          g_test_message ("%s", quo_scene_get_title (slide));
          g_assert_cmpuint (fixture_count (text, "^ *text .*(\"|at )[0-9.]+.m?s\\b"), >, 0);
          n_checked++;
        }
    }
  g_assert_cmpuint (n_checked, >=, 3);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);

  g_autoptr (GPtrArray) paths = scenario_paths ("scenarios");
  guint n_narrated = 0, n_lessons = 0, n_described = 0;

  g_ptr_array_extend_and_steal (paths, scenario_paths ("scenarios/course"));
  g_test_add_func ("/beats/timestamps", timestamps_of_values_are_drawn);
  g_test_add_func ("/beats/causal-past", look_at_chooses_the_causal_past);
  g_test_add_func ("/beats/follow-each-other", beats_follow_each_other);
  g_test_add_func ("/beats/strip", strip_compares_operations);
  g_test_add_func ("/beats/strip-order", strip_shows_the_order_at_any_width);
  g_test_add_func ("/beats/strip-inside", strip_keeps_labels_in_their_bars);
  g_test_add_func ("/beats/strip-end", strip_ends_with_the_run);
  g_test_add_func ("/beats/strip-label", strip_label_follows_its_bar);
  g_test_add_func ("/beats/no-future", future_is_not_drawn);
  g_test_add_func ("/beats/no-future-in-a-replay", replay_strikes_out_no_future_value);
  g_test_add_func ("/beats/rejected-response", response_is_rejected_on_arrival);
  g_test_add_func ("/beats/settings-tree", tree_quotes_the_table_of_databases);
  g_test_add_func ("/beats/caption/punctuation", captions_keep_punctuation_with_chips);
  g_test_add_func ("/beats/caption/captions-keep-units-with-numbers",
                   captions_keep_units_with_numbers);
  g_test_add_func ("/beats/caption/right-to-left", captions_run_from_the_right);
  g_test_add_func ("/beats/caption/complete", captions_lose_nothing);
  g_test_add_func ("/beats/reading-time", reading_takes_time);
  g_test_add_func ("/beats/rounds", rounds_take_equal_time);
  for (guint i = 0; i < paths->len; i++)
    {
      g_autoptr (QuoScenario) scenario = quo_scenario_new_from_file (paths->pdata[i], NULL);

      if (quo_scenario_n_story (scenario) > 0 && sample_has (n_narrated++, 12))
        scenario_add_case ("/beats", paths->pdata[i], "pace", bundled_steps_are_paced);
      if (quo_scenario_n_story (scenario) > 0 && sample_has (n_described++, 12))
        scenario_add_case ("/beats", paths->pdata[i], "description",
                           descriptions_use_only_drawn_words);
      if (quo_scenario_is_lesson (scenario) && sample_has (n_lessons++, 5))
        scenario_add_case ("/beats", paths->pdata[i], "slides", bundled_slides_are_legible);
    }
  return g_test_run ();
}
