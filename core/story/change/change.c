/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "story/change/change-private.h"

#include "answer/experiment/investigate.h"
#include "base/each.h"
#include "base/gettext.h"
#include "base/sentences.h"
#include "run/index.h"
#include "run/language.h"
#include "scenario/automatic-until.h"
#include "scenario/program.h"
#include "story/figure/story.h"
#include "story/moments/steps.h"
#include "story/playback/pace.h"
#include "story/playback/play-pace.h"
#include "story/relevance/relevance-private.h"
#include "trace/text/difference.h"

#define EVENTS_MAX 20000

/* All in seconds. If the motion would take longer than its limit, only the captioned messages are
 * slow, and the whole period otherwise passes evenly. */
#define INTRO_PAUSE    1.0
#define MOTION_MAX     8.0
#define HURRIED_MOTION 4.0

/* Under random load, nearly every step after an edit is new. */
static gboolean
is_small_script (QuoRun *run)
{
  return quo_run_scenario (run) != NULL && !quo_scenario_has_programs (quo_run_scenario (run))
         && quo_run_n_events (run) <= EVENTS_MAX && quo_run_status (run) != QUO_SIM_CANCELLED
         && !quo_run_is_cut_short (run) && !quo_run_has_random_load (run);
}

/* Returns whether both are small simulations of one protocol, without programs or random load. */
gboolean
quo_run_is_comparable (QuoRun *run, QuoRun *previous)
{
  return is_small_script (run) && is_small_script (previous)
         && quo_scenario_protocol (quo_run_scenario (run))
              == quo_scenario_protocol (quo_run_scenario (previous));
}

/* Returns a finished run of the same scenario that lasts until @end. */
static QuoRun *
run_until (QuoRun *run, QuoTime end, const volatile gint *is_cancelled)
{
  if (quo_run_end (run) == end && quo_run_status (run) != QUO_SIM_MORE)
    return quo_run_ref (run);

  g_autoptr (QuoScenario) scenario = quo_scenario_with_computed_until (quo_run_scenario (run), end);

  return quo_run_new (scenario, QUO_TIME_NEVER, is_cancelled, NULL, NULL);
}

static gboolean
is_stopped (const volatile gint *is_cancelled)
{
  return is_cancelled != NULL && g_atomic_int_get (is_cancelled) != 0;
}

/* An action starts the playback itself. Otherwise a message may have to leave first. */
static QuoTime
find_start (QuoTrace *previous, QuoTrace *trace, const QuoDifference *difference)
{
  QuoEventKind kind = quo_trace_kind (difference->is_second ? trace : previous,
                                      difference->events[difference->is_second]);

  return kind == QUO_EVENT_ACTION ? difference->time : difference->departure;
}

static GArray *
claim_motion (const QuoRunChange *self, QuoRun *run)
{
  g_autoptr (QuoRelevance) levels
    = quo_relevance_derive (quo_run_relevance (run), QUO_LEVEL_SUBJECT);
  double seconds = 0;
  QuoFlight flight;

  quo_relevance_raise_operations (levels, quo_run_trace (run));
  quo_relevance_raise_changes (levels, run);
  quo_each (const QuoChangeCaption, caption, self->captions)
    quo_relevance_raise (levels, caption->event, QUO_LEVEL_SUBJECT);

  g_autoptr (QuoPlayback) playback = quo_playback_new (run, levels);
  GArray *claims = quo_playback_plan_period (playback, self->from, self->to, NULL);

  quo_each (const QuoPaceClaim, claim, claims)
    seconds += claim->seconds;
  if (seconds <= MOTION_MAX)
    return claims;
  g_array_set_size (claims, 0);
  quo_pace_claim (claims, self->from, self->to, HURRIED_MOTION);
  quo_each (const QuoChangeCaption, caption, self->captions)
    if (quo_trace_flight (quo_run_index (run), caption->event, &flight))
      quo_pace_claim (claims, flight.sent, flight.ended, QUO_PACE_HOP);
  return claims;
}

/* The introduction, if it is needed, and each caption have a nanosecond of their own. */
static QuoTime
find_pause (const QuoRunChange *self, const QuoChangeCaption *caption)
{
  QuoTime time = self->needs_intro ? self->from : self->from - 1;

  for (const QuoChangeCaption *other = (gpointer) self->captions->data; other <= caption; other++)
    time = MAX (other->time, time + 1);
  return time;
}

static void
plan_pace (QuoRunChange *self, QuoRun *run)
{
  g_autoptr (GArray) claims = claim_motion (self, run);

  if (self->needs_intro)
    quo_pace_claim (claims, self->from, self->from + 1, INTRO_PAUSE);
  quo_each (const QuoChangeCaption, caption, self->captions)
    quo_pace_claim (claims, find_pause (self, caption), find_pause (self, caption) + 1,
                    quo_caption_pause (caption->text));
  self->pace = quo_pace_new (claims, self->from, self->to, 0);
}

/* The headline is complete only with the cause, which the moments need too. */
static QuoComparedRun
examine (QuoRun *run, const volatile gint *is_cancelled)
{
  return (
    QuoComparedRun){ run, quo_run_trace (run),
                     quo_run_investigate (run, QUO_DEPTH_CAUSE, QUO_EFFORT_DEFAULT, is_cancelled) };
}

/* Whether @run has moments, and all of them precede @time. */
static gboolean
is_told_before (QuoRun *run, QuoTime time, const volatile gint *is_cancelled)
{
  const QuoNarrative *narrative = quo_run_narrate (run, is_cancelled);

  if (narrative == NULL)
    return FALSE;
  quo_each_pointer (const QuoRunMoment, moment, narrative->moments)
    if (moment->time > time && !moment->is_ending)
      return FALSE;
  return narrative->moments->len > 0;
}

static void
word_contrast (QuoRunChange *self, gboolean is_same)
{
  GString *text = g_string_new (is_same ? _ ("The outcome is the same.") : self->now);

  if (self->before != NULL)
    /* Translators: a sentence about the run before an edit. */
    quo_sentences_append_printf (text, _ ("Before: %s"), self->before);
  if (self->is_too_late)
    quo_sentences_append (text,
                          _ ("To make the new action earlier, drag its tick on the timeline."));
  self->contrast = g_string_free (text, text->len == 0);
}

static void
clear_caption (gpointer caption)
{
  g_free (((QuoChangeCaption *) caption)->text);
}

/**
 * quo_run_change_new:
 * @run: that of the edited scenario
 * @previous: see quo_run_is_comparable(). Neither run may grow meanwhile.
 * @is_cancelled: (nullable): stops the work, after which the result must be discarded
 *
 * The shorter run is simulated again for as long as the other, so that its end is no difference.
 *
 * Returns: (transfer full) (nullable): the change, or %NULL if the runs have the same events
 */
QuoRunChange *
quo_run_change_new (QuoRun *run, QuoRun *previous, const volatile gint *is_cancelled)
{
  g_return_val_if_fail (quo_run_is_comparable (run, previous), NULL);

  QUO_IN_RUN_LANGUAGE (run);
  QuoTime end = MAX (quo_run_end (run), quo_run_end (previous));
  g_autoptr (QuoRun) longer = run_until (run, end, is_cancelled);
  g_autoptr (QuoRun) continued = run_until (previous, end, is_cancelled);
  QuoDifference difference;

  if (is_stopped (is_cancelled)
      || !quo_trace_difference (quo_run_trace (continued), quo_run_trace (longer), &difference))
    return NULL;

  /* A run without an end has no outcome of its own, so it is judged at the common end. */
  QuoComparedRun now = examine (quo_run_status (run) == QUO_SIM_MORE ? longer : run, is_cancelled);
  QuoComparedRun before
    = examine (quo_run_status (previous) == QUO_SIM_MORE ? continued : previous, is_cancelled);
  QuoRunChange *self = g_new0 (QuoRunChange, 1);

  self->from = find_start (quo_run_trace (continued), quo_run_trace (longer), &difference);
  self->to = quo_run_end (now.run);
  self->needs_intro = TRUE;
  self->captions = g_array_new (FALSE, FALSE, sizeof (QuoChangeCaption));
  g_array_set_clear_func (self->captions, clear_caption);

  gboolean is_same = quo_change_compare_endings (self, &now, &before);
  gboolean is_new_action
    = difference.is_second
      && quo_trace_kind (quo_run_trace (longer), difference.events[1]) == QUO_EVENT_ACTION;

  self->is_too_late
    = is_same && is_new_action && is_told_before (before.run, self->from, is_cancelled);
  word_contrast (self, is_same);
  if (self->from >= self->to)
    return self;
  quo_change_choose_captions (self, &now, &before, continued,
                              MIN (difference.events[0], difference.events[1]), is_cancelled);
  if (!is_stopped (is_cancelled))
    plan_pace (self, now.run);
  return self;
}

/* Returns the latest caption up to @time, or NULL before the first. */
const QuoChangeCaption *
quo_run_change_caption (const QuoRunChange *self, QuoTime time)
{
  const QuoChangeCaption *shown = NULL;

  quo_each (const QuoChangeCaption, caption, self->captions)
    if (find_pause (self, caption) <= time)
      shown = caption;
  return shown;
}

void
quo_run_change_free (QuoRunChange *self)
{
  g_free (self->now);
  g_free (self->before);
  g_free (self->contrast);
  g_array_unref (self->captions);
  g_clear_pointer (&self->pace, g_array_unref);
  g_free (self);
}
