/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "story/change/lesson-outcome.h"

#include "answer/experiment/investigate.h"
#include "base/sentences.h"
#include "run/index.h"
#include "run/narration.h"
#include "run/run-private.h"
#include "scenario/lesson-private.h"

#include <string.h>

/* The moment that decides an outcome. */
typedef struct
{
  QuoTime time;  /* -1: none so far */
  guint32 event; /* or QUO_NO_EVENT */
} Moment;

static Moment
moment_of (QuoRun *run, guint32 event)
{
  return (Moment){ event != QUO_NO_EVENT ? quo_trace_time (quo_run_trace (run), event) : -1,
                   event };
}

/* A condition about the whole run, such as a model that holds, has no moment. */
static Moment
find_decision (QuoRun *run, const QuoExpectation *condition, const QuoOutcome *judged)
{
  if (condition->kind == QUO_EXPECT_FIELD)
    return (Moment){ condition->at != QUO_TIME_NEVER ? condition->at : -1, QUO_NO_EVENT };
  if (condition->kind == QUO_EXPECT_RESULT && condition->status == QUO_RESULT_PENDING)
    return (Moment){ quo_run_end (run), judged->event };
  return moment_of (run, judged->event);
}

/* Returns the index of the first outcome whose conditions are all met, or -1. */
static int
find_outcome (QuoRun *run, const QuoJson *outcomes, Moment *ret_moment)
{
  guint next = 0;

  for (guint i = 0; i < quo_json_length (outcomes); i++)
    {
      guint end = next + quo_json_length (quo_json_get (quo_json_nth (outcomes, i), "if"));
      Moment latest = { -1, QUO_NO_EVENT };

      for (; next < end && run->conditions != NULL; next++)
        {
          const QuoOutcome *judged = &g_array_index (run->conditions, QuoOutcome, next);
          Moment moment
            = find_decision (run, &g_array_index (run->scenario->conditions, QuoExpectation, next),
                             judged);

          if (!judged->is_met || judged->is_skipped)
            break;
          if (moment.time > latest.time)
            latest = moment;
        }
      if (next == end)
        {
          *ret_moment = latest;
          return (int) i;
        }
      next = end;
    }
  return -1;
}

/* Replaces @moment if @hold is a time, or a filter that matches. */
static void
apply_hold (QuoRun *run, const char *hold, Moment *moment)
{
  QuoTrace *trace = quo_run_trace (run);
  QuoTime time;

  if (quo_time_parse (hold, &time, NULL))
    {
      *moment = (Moment){ time, moment->time <= time ? moment->event : QUO_NO_EVENT };
      return;
    }

  g_autoptr (QuoFind) filter = quo_find_new (hold, trace, NULL, NULL);

  for (guint32 i = 0; filter != NULL && i < quo_trace_length (trace); i++)
    if (quo_find_matches (filter, i))
      {
        QuoEventKind kind = quo_trace_kind (trace, i);
        guint32 end
          = kind == QUO_EVENT_SEND || kind == QUO_EVENT_INVOKE ? quo_trace_peer (trace, i) : i;

        *moment = end != QUO_NO_EVENT ? moment_of (run, end) : (Moment){ quo_run_end (run), i };
        return;
      }
}

/* Replaces {1} and {2} with the labels of the controls' positions, which have no marks. */
static char *
fill_in (const char *text, QuoControls *controls, QuoControlSetting setting)
{
  GString *filled = g_string_new (NULL);

  for (const char *p = text; *p != '\0'; p++)
    {
      guint nth = p[0] == '{' && p[1] != '\0' && p[2] == '}' ? (guint) (p[1] - '1') : G_MAXUINT;

      if (*p == '\\' && p[1] != '\0')
        g_string_append_c (filled, *p++);
      if (nth >= quo_controls_count (controls))
        {
          g_string_append_c (filled, *p);
          continue;
        }
      for (const char *c = quo_controls_nth (controls, nth)->labels[setting.positions[nth]];
           *c != '\0'; c++)
        g_string_append_printf (filled, "%s%c", strchr ("\\[]*!", *c) != NULL ? "\\" : "", *c);
      p += 2;
    }
  return g_string_free (filled, FALSE);
}

/* States the main finding. Unless that is a failure, it describes the whole run. */
static char *
derive (QuoRun *run, Moment *ret_moment, QuoLessonMark *ret_mark)
{
  const QuoFinding *finding
    = quo_run_investigate (run, QUO_DEPTH_RECOVERY, QUO_EFFORT_DEFAULT, NULL)->main;
  gboolean is_bad = quo_finding_is_bad (finding);

  *ret_moment = moment_of (run, is_bad ? finding->event : QUO_NO_EVENT);
  *ret_mark = is_bad ? QUO_LESSON_BAD : QUO_LESSON_NEUTRAL;

  gboolean has_reason = is_bad && quo_finding_is_check (finding) && *finding->sentence != '\0';
  g_autofree char *text = has_reason ? quo_join_sentences (finding->title, finding->sentence)
                                     : g_strdup (quo_finding_statement (finding));

  return quo_end_sentence (text);
}

/* Returns the event that begins the deciding exchange, or else the last turning point before it. */
static guint32
find_beginning (QuoRun *run, Moment moment)
{
  QuoTrace *trace = quo_run_trace (run);
  QuoRelevance *own = quo_run_relevance (run);
  QuoTraceCall call;
  guint n;
  const guint32 *points = quo_relevance_turning_points (own, &n);

  if (quo_trace_call (quo_run_index (run), moment.event, &call) && call.end == moment.event)
    return call.call;
  if (moment.event != QUO_NO_EVENT)
    return quo_relevance_exchange (own, moment.event);
  while (n > 0 && quo_trace_time (trace, points[n - 1]) >= moment.time)
    n--;
  return n > 0 ? points[n - 1] : QUO_NO_EVENT;
}

static void
choose_subject (QuoLessonOutcome *self, QuoRun *run, const QuoJson *json, Moment moment)
{
  QuoTrace *trace = quo_run_trace (run);
  const QuoJson *names = quo_json_get (json, "look-at");
  guint32 first = find_beginning (run, moment);
  g_auto (QuoPassage) passage = {
    .to = self->hold,
    .text = quo_reader_text (json, "text", ""),
    .focus = quo_focus_new (quo_json_get (json, "focus"), trace),
  };

  self->from
    = MIN (quo_json_get_time (json, "from", MAX (moment_of (run, first).time, 0)), self->hold);
  self->look_at = g_new0 (char *, quo_json_length (names) + 1);
  for (guint i = 0; i < quo_json_length (names); i++)
    self->look_at[i] = g_strdup (quo_json_text (quo_json_nth (names, i)));
  passage.look_at = (const char *const *) self->look_at;
  passage.from = passage.focus != NULL && quo_json_get (json, "from") == NULL ? -1 : self->from - 1;
  self->relevance = quo_relevance_new_for_passage (run, &passage);
  if (passage.focus == NULL && moment.event != QUO_NO_EVENT && first != QUO_NO_EVENT)
    quo_relevance_raise (self->relevance, first, QUO_LEVEL_SUBJECT);
}

/**
 * quo_lesson_outcome_new:
 * @run: a finished run of the scenario that @setting gives
 * @controls: the lesson's controls
 * @setting: their positions
 *
 * Without “hold”, the picture holds at the latest event or time that the conditions refer to, or
 * at the end of the run. An undecided condition is not met.
 *
 * Returns: (transfer full): the outcome
 */
QuoLessonOutcome *
quo_lesson_outcome_new (QuoRun *run, QuoControls *controls, QuoControlSetting setting)
{
  g_return_val_if_fail (run != NULL && run->scenario != NULL && controls != NULL, NULL);

  QUO_IN_RUN_LANGUAGE (run);
  const QuoJson *outcomes = quo_json_get (quo_json_get (run->scenario->root, "lesson"), "outcomes");
  QuoLessonOutcome *self = g_new0 (QuoLessonOutcome, 1);
  Moment moment = { -1, QUO_NO_EVENT };

  self->index = find_outcome (run, outcomes, &moment);

  const QuoJson *json = self->index >= 0 ? quo_json_nth (outcomes, (guint) self->index) : NULL;
  const char *mark = quo_json_get_text (json, "mark");
  g_autofree char *text = json != NULL
                            ? fill_in (quo_reader_prose (json, "text"), controls, setting)
                            : derive (run, &moment, &self->mark);

  self->text = (json != NULL ? quo_rich_text_new : quo_rich_text_new_plain) (run->scenario, text);
  if (mark != NULL)
    self->mark = g_str_equal (mark, "good") ? QUO_LESSON_GOOD : QUO_LESSON_BAD;
  if (quo_json_get (json, "hold") != NULL)
    apply_hold (run, quo_json_get_text (json, "hold"), &moment);
  if (moment.time < 0 || moment.time > quo_run_end (run))
    moment.time = quo_run_end (run);
  self->hold = moment.time;
  choose_subject (self, run, json, moment);
  return self;
}

/**
 * quo_lesson_outcome_free:
 * @self: (transfer full): an outcome
 */
void
quo_lesson_outcome_free (QuoLessonOutcome *self)
{
  quo_rich_text_free (self->text);
  quo_relevance_unref (self->relevance);
  g_strfreev (self->look_at);
  g_free (self);
}
