/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Each slide shows the time of its step, in every view that has a time axis. A caption states its time
 * in its text, and the trace dates the marks of a scene.
 */

#include "common/generated.h"
#include "diagram/pages/slideshow/slideshow.h"
#include "fixture.h"
#include "picture.h"
#include "regression.h"
#include "story/figure/story.h"
#include "story/relevance/relevance-private.h"
#include "trace/scan.h"

#include <math.h>
#include <string.h>

typedef struct
{
  QuoTime from, to;
} Period;

typedef struct
{
  const char *view;
  QuoRun *run;
  QuoTrace *trace;
  Period range;
  QuoSlideshow *show;
  GArray *drawn; /* of Period: the messages, operations and events that any slide has */
} TimedDeck;

static QuoTime
find_step_time (const TimedDeck *self, guint nth)
{
  const char *sentence = quo_slideshow_sentence (self->show, nth);
  gboolean is_headline = FALSE;

  if (g_str_has_prefix (sentence, "Caption at "))
    return g_ascii_strtoll (sentence + strlen ("Caption at "), NULL, 10) * QUO_MILLISECOND;
  return quo_slideshow_step_time (self->show, nth, &is_headline);
}

static gboolean
is_conclusion (const TimedDeck *self, guint nth)
{
  gboolean is_headline = FALSE;
  QuoTime time = quo_slideshow_step_time (self->show, nth, &is_headline);

  return is_headline && time >= quo_trace_end (self->trace);
}

static QuoScene *
draw (const TimedDeck *self, guint nth)
{
  return quo_slideshow_draw (self->show, nth, quo_slideshow_time (self->show, nth));
}

/* Returns the Period of each mark of a slide. Those of states are left out, because a page repeats
 * the state with which it begins. */
static GArray *
date_marks (const TimedDeck *self, guint nth)
{
  g_autoptr (QuoScene) slide = draw (self, nth);
  g_autoptr (GArray) marks = picture_list (slide, QUO_LANDMARK_NONE);
  GArray *periods = g_array_new (FALSE, FALSE, sizeof (Period));

  quo_each (const PictureMark, mark, marks)
    {
      gboolean is_dated = mark->kind == QUO_LANDMARK_MESSAGE || mark->kind == QUO_LANDMARK_OPERATION
                          || mark->kind == QUO_LANDMARK_EVENT;

      if (!is_dated || mark->event == QUO_NO_EVENT)
        continue;

      QuoEventKind kind = quo_trace_kind (self->trace, mark->event);
      guint32 end = quo_trace_peer (self->trace, mark->event);
      QuoTime time = quo_trace_time (self->trace, mark->event);
      Period period = { time, time };

      if (kind == QUO_EVENT_SEND || kind == QUO_EVENT_INVOKE)
        period.to = end != QUO_NO_EVENT ? quo_trace_time (self->trace, end) : QUO_TIME_NEVER;
      g_array_append_val (periods, period);
    }
  return periods;
}

/* Returns the period from the first of @marks to the last. */
static Period
span (GArray *marks)
{
  Period all = { QUO_TIME_NEVER, -1 };

  quo_each (const Period, mark, marks)
    all = (Period){ MIN (all.from, mark->from), MAX (all.to, mark->to) };
  return all;
}

static double
in_ms (QuoTime time)
{
  return (double) time / QUO_MILLISECOND;
}

static void
check_no_gap (const TimedDeck *self, guint nth, Period shown, Period other)
{
  QuoTime time = find_step_time (self, nth);
  /* Steps that share an instant divide its events among them. */
  gboolean shares_instant
    = nth + 1 < quo_slideshow_count (self->show) && find_step_time (self, nth + 1) == time;
  gboolean is_due = shares_instant ? other.to < time : other.to <= time;
  gboolean ends_early = shown.to < other.from && is_due;
  gboolean begins_late = time < other.from && other.to < shown.from;

  if (ends_early || begins_late)
    g_test_fail_printf ("%s: slide %u is about %g ms, but has marks from %g to %g ms, and lacks "
                        "what happens from %g to %g ms",
                        self->view, nth + 1, in_ms (time), in_ms (shown.from), in_ms (shown.to),
                        in_ms (other.from), in_ms (other.to));
}

static gboolean
has_fault (const TimedDeck *self, guint32 first, guint32 end)
{
  for (guint32 i = first; i < end; i++)
    if (quo_kind_is_in (quo_trace_kind (self->trace, i), QUO_KINDS_FAULT))
      return TRUE;
  return FALSE;
}

/* A long run gains any operation, unless a later fault or repair in Figure already shows that @time is
 * reached. In a short run, the other views leave out those that are routine. */
static gboolean
must_draw (const TimedDeck *self, guint32 call, QuoTime time)
{
  if (g_str_equal (self->view, "figure"))
    return !quo_run_is_short (self->run)
           && !has_fault (self, call, quo_trace_find (self->trace, time));
  return !quo_run_is_short (self->run)
         || quo_relevance_level (quo_run_relevance (self->run), call) > QUO_LEVEL_ROUTINE;
}

/* Finds the last operation of the time range that ends between slide @nth and the one before it. */
static gboolean
find_last_operation (const TimedDeck *self, guint nth, Period *ret_period)
{
  QuoTime since = nth > 0 ? quo_slideshow_time (self->show, nth - 1) : 0;
  QuoTime time = find_step_time (self, nth);
  guint32 last = QUO_NO_EVENT;

  quo_each_event (call, self->trace, QUO_EVENT_INVOKE, 0, quo_trace_length (self->trace))
    {
      QuoTime end = call.peer != QUO_NO_EVENT ? quo_trace_time (self->trace, call.peer) : -1;

      if (call.time >= self->range.from && end > since && end <= time)
        {
          *ret_period = (Period){ call.time, end };
          last = call.index;
        }
    }
  return last != QUO_NO_EVENT && must_draw (self, last, time);
}

/* A page is a stretch of time. Nothing that another slide draws lies between its marks and the time of
 * its step, and a caption has the last operation before it. */
static void
check_lanes (const TimedDeck *self, guint nth)
{
  g_autoptr (GArray) marks = date_marks (self, nth);
  gboolean is_caption = g_str_has_prefix (quo_slideshow_sentence (self->show, nth), "Caption at ");
  Period shown = span (marks), operation;

  if (marks->len == 0)
    return;
  picture_count ("dated slides", 1);
  quo_each (const Period, other, self->drawn)
    check_no_gap (self, nth, shown, *other);
  if (is_caption && find_last_operation (self, nth, &operation))
    check_no_gap (self, nth, shown, operation);
}

/* Returns the middle of the flag on the time cursor, or NAN. */
static double
find_cursor (QuoScene *slide)
{
  for (guint i = 0; i < quo_scene_get_n_items (slide); i++)
    if (quo_scene_get_style (slide, i) == QUO_STYLE_TIME_LINE
        && quo_scene_get_primitive (slide, i) == QUO_PRIMITIVE_POLYGON)
      return quo_scene_get_bounds (slide, i).x + quo_scene_get_bounds (slide, i).width / 2;
  return NAN;
}

static guint
count_calls (const TimedDeck *self, QuoTime time)
{
  guint n = 0;

  quo_each_event (call, self->trace, QUO_EVENT_INVOKE, 0, quo_trace_find (self->trace, time))
    n++;
  return n;
}

/* The axis of History reaches from the first operation to the last, and cuts idle time. Its cursor has
 * passed the beginning of every bar, and moves on with each call. */
static void
check_history (const TimedDeck *self, guint nth)
{
  g_autoptr (QuoScene) slide = draw (self, nth);
  g_autoptr (QuoScene) before = draw (self, MAX (nth, 1) - 1);
  g_autoptr (GArray) bars = picture_list (slide, QUO_LANDMARK_OPERATION);
  QuoTime time = quo_slideshow_time (self->show, nth);
  guint n_calls = count_calls (self, time);
  double cursor = find_cursor (slide);

  if (n_calls > 0 && n_calls < count_calls (self, QUO_TIME_MAX))
    g_assert_false (isnan (cursor));
  quo_each (const PictureMark, bar, bars)
    {
      if (bar->event != QUO_NO_EVENT)
        g_assert_cmpint (quo_trace_time (self->trace, bar->event), <=, time);
      g_assert_false (bar->box.x > cursor + 1);
    }

  QuoTime earlier = quo_slideshow_time (self->show, MAX (nth, 1) - 1);

  /* A slide that waits for its messages can end a nanosecond before the next, which no axis shows. */
  if (n_calls > count_calls (self, earlier))
    g_assert_false (time - earlier > 1 ? cursor <= find_cursor (before)
                                       : cursor < find_cursor (before));
}

/* Monitor has one axis for all slides, so the cursor moves in proportion to the time. */
static void
check_cursor (const TimedDeck *self, guint nth)
{
  g_autoptr (QuoScene) slide = draw (self, nth);
  g_autoptr (QuoScene) first = quo_slideshow_draw (self->show, nth, 0);
  g_autoptr (QuoScene) last = quo_slideshow_draw (self->show, nth, quo_trace_end (self->trace));
  double start = find_cursor (first), length = find_cursor (last) - start;
  double share = in_ms (quo_slideshow_time (self->show, nth)) / in_ms (quo_trace_end (self->trace));

  picture_count ("cursors", 1);
  g_assert_cmpfloat_with_epsilon (find_cursor (slide), start + share * length, 1);
}

/* A slide may wait for the messages of its step, but not beyond the next step. */
static void
check_time (const TimedDeck *self, guint nth)
{
  QuoTime held = quo_slideshow_time (self->show, nth);

  g_assert_cmpint (held, >=, find_step_time (self, nth));
  if (nth + 1 < quo_slideshow_count (self->show))
    g_assert_cmpint (held, <=, find_step_time (self, nth + 1));
}

static void
check_deck (QuoRun *run, const char *view, Period range)
{
  const QuoDiagramClass *klass = quo_diagram_class_find (view);

  if (klass->is_offered != NULL && !klass->is_offered (run))
    return;

  g_autoptr (QuoMetrics) metrics = quo_metrics_new (NULL);
  g_autoptr (GError) error = NULL;
  g_autoptr (QuoLessonBeats) beats
    = quo_lesson_beats_new_for_export (run, metrics, range.from, range.to, &error);
  QuoSlideshowRequest request
    = { klass, { QUO_PICTURE_WIDTH, QUO_PICTURE_HEIGHT, .from = range.from, .to = range.to } };

  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_NOT_FOUND))
    return;
  g_assert_no_error (error);

  g_autoptr (QuoSlideshow) show = quo_slideshow_new (beats, &request, &error);
  g_autoptr (GArray) drawn = g_array_new (FALSE, FALSE, sizeof (Period));
  TimedDeck self = { view, run, quo_run_trace (run), range, show, drawn };

  g_assert_no_error (error);
  for (guint i = 0; i < quo_slideshow_count (show); i++)
    {
      g_autoptr (GArray) marks = date_marks (&self, i);

      g_array_append_vals (drawn, marks->data, marks->len);
    }
  for (guint i = 0; i < quo_slideshow_count (show); i++)
    {
      if (is_conclusion (&self, i))
        continue;
      check_time (&self, i);
      if (g_str_equal (view, "monitor"))
        check_cursor (&self, i);
      else if (g_str_equal (view, "history"))
        check_history (&self, i);
      else
        check_lanes (&self, i);
    }
}

static const char *const other_views[] = { "sequence", "space-time", "history", "monitor" };

/* Every third scenario has a time range. */
static void
holds_in_two_views (guint seed, const char *scenario)
{
  g_autoptr (QuoRun) run = fixture_run (scenario);
  QuoTime end = quo_run_end (run);
  Period range = seed % 3 == 2 ? (Period){ end / 4, end - end / 10 } : (Period){ 0 };

  check_deck (run, "figure", range);
  check_deck (run, other_views[seed % G_N_ELEMENTS (other_views)], range);
}

static void
holds_in_every_view (guint seed, const char *scenario)
{
  g_autoptr (QuoRun) run = fixture_run (scenario);

  check_deck (run, "figure", (Period){ 0 });
  for (guint i = 0; i < G_N_ELEMENTS (other_views); i++)
    check_deck (run, other_views[i], (Period){ 0 });
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_set_nonfatal_assertions ();
  regression_add ("/ui/diagram/slide-times/early-caption", "early-caption", holds_in_every_view);
  regression_add ("/ui/diagram/slide-times/late-caption", "late-caption", holds_in_every_view);
  regression_add ("/ui/diagram/slide-times/long-load", "captions-in-long-load",
                  holds_in_every_view);
  regression_add ("/ui/diagram/slide-times/drawn-change", "caption-after-drawn-change",
                  holds_in_every_view);
  generated_add_edited_cases ("/ui/diagram/slide-times/generated", 8, 63, holds_in_two_views);
  return picture_run_tests ();
}
