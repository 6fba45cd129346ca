/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What claims time in a beat: see story/playback/pace.h. */

#include "story/playback/pace.h"
#include "diagram/pages/lesson/beats-private.h"
#include "diagram/shared/subject.h"
#include "run/index.h"
#include "trace/text/difference.h"

#include <math.h>

/* Seconds. */
#define HOP_MIN  0.5 /* for the part of a hop that is in the beat */
#define GRADUAL  1.0 /* for a clock or a timer */
#define CURVE    4.0
#define BEAT_MAX 6.0

/* Reading takes a moment to find the sentence, and then about 180 words a minute. */
#define READING_START   1.2
#define LETTERS_PER_S   16.0
#define LETTERS_OF_WIDE 3.0

/* Among more nodes, a spread is followed as a whole. */
#define HOPS_NODES_MAX 16

static gboolean
is_view (const QuoBeatState *self, const char *id)
{
  return g_str_equal (self->beat.view->id, id);
}

/* Time is uniform while the news spreads, so all rounds take equally long. Their number grows with
 * the logarithm of the nodes that are reached. */
static void
claim_spread (const QuoBeatState *self, const QuoPalette *palette, GArray *claims)
{
  QuoTrace *trace = self->all->trace;
  const QuoStaging *staging = &self->beat.staging;
  guint32 end = quo_trace_find (trace, staging->to);
  QuoTime from = staging->to, to = self->start;
  guint n = 0;

  for (guint32 i = quo_trace_find (trace, self->start); i < end; i++)
    if (quo_subject_changes_field (trace, i, palette->knows)
        && quo_trace_kind (trace, quo_trace_step (trace, i)) == QUO_EVENT_DELIVER)
      {
        guint32 send = quo_trace_cause (trace, quo_trace_step (trace, i));

        from = MIN (from, quo_trace_time (trace, send));
        to = quo_trace_time (trace, i);
        n++;
      }
  quo_pace_claim (claims, MAX (from, self->start), to, QUO_PACE_HOP * log2 (n + 1));
}

/* Messages move. So does an operation's bar, if it is drawn. */
static void
claim_hops (const QuoBeatState *self, GArray *claims)
{
  QuoTrace *trace = self->all->trace;
  const QuoStaging *staging = &self->beat.staging;
  gboolean has_bars = staging->has_strip || is_view (self, "history");
  guint32 end = quo_trace_find (trace, staging->to);

  for (guint32 i = self->subject; i < end; i++)
    {
      QuoEventKind kind = quo_trace_kind (trace, i);

      if ((kind != QUO_EVENT_SEND && (kind != QUO_EVENT_INVOKE || !has_bars))
          || quo_relevance_level (self->levels, i) != QUO_LEVEL_SUBJECT)
        continue;

      guint32 peer = quo_trace_peer (trace, i);
      QuoTime sent = quo_trace_time (trace, i);
      QuoTime ended = peer != QUO_NO_EVENT ? quo_trace_time (trace, peer) : staging->to;
      QuoTime from = MAX (sent, self->start), to = MIN (ended, staging->to);

      quo_pace_claim (claims, from, to,
                      MAX (QUO_PACE_HOP * (double) (to - from) / (double) MAX (ended - sent, 1),
                           HOP_MIN));
    }
}

static gboolean
is_change (const QuoBeatState *self, const QuoPalette *palette, guint32 event)
{
  QuoTrace *trace = self->all->trace;
  QuoEventKind kind = quo_trace_kind (trace, event);

  if (quo_relevance_level (self->levels, event) != QUO_LEVEL_SUBJECT)
    return quo_trace_n_nodes (trace) <= HOPS_NODES_MAX && kind != QUO_EVENT_START
           && quo_subject_changes_role (trace, palette, event);
  if (kind == QUO_EVENT_LOSE)
    return quo_trace_time (trace, quo_trace_cause (trace, event)) == quo_trace_time (trace, event);
  return kind != QUO_EVENT_SEND && kind != QUO_EVENT_INVOKE;
}

static void
claim_changes (const QuoBeatState *self, const QuoPalette *palette, GArray *claims)
{
  QuoTrace *trace = self->all->trace;
  guint32 end = quo_trace_find (trace, self->beat.staging.to);
  QuoTime from = self->start;

  for (guint32 i = quo_trace_find (trace, from); i < end; i++)
    if (is_change (self, palette, i))
      quo_pace_claim_change (claims, from, quo_trace_time (trace, i));
}

/* In the States view, a token travels for one typical flight before and after a transition. */
static void
claim_transitions (const QuoBeatState *self, const QuoPalette *palette, GArray *claims)
{
  QuoTrace *trace = self->all->trace;
  const QuoStaging *staging = &self->beat.staging;
  QuoTime flight = quo_trace_index_typical_flight (quo_run_index (self->all->run));
  guint32 end = quo_trace_find (trace, staging->to);

  for (guint32 i = quo_trace_find (trace, self->start); i < end; i++)
    if (quo_trace_kind (trace, i) == QUO_EVENT_CRASH
        || quo_subject_changes_field (trace, i, palette->role))
      quo_pace_claim (claims, MAX (quo_trace_time (trace, i) - flight, self->start),
                      MIN (quo_trace_time (trace, i) + flight, staging->to), 2 * QUO_PACE_HOP);
}

static GArray *
find_claims (const QuoBeatState *self)
{
  const QuoStaging *staging = &self->beat.staging;
  GArray *claims = g_array_new (FALSE, FALSE, sizeof (QuoPaceClaim));
  QuoPalette palette;

  quo_field_uses_init (&palette, quo_trace_declaration (self->all->trace));
  if (is_view (self, "ladder") || is_view (self, "decision-tree") || is_view (self, "settings-tree")
      || is_view (self, "models"))
    return claims;
  if (is_view (self, "spread") || quo_trace_n_nodes (self->all->trace) > HOPS_NODES_MAX)
    claim_spread (self, &palette, claims);
  if (claims->len == 0)
    {
      claim_hops (self, claims);
      if (is_view (self, "states"))
        claim_transitions (self, &palette, claims);
      claim_changes (self, &palette, claims);
    }
  if (is_view (self, "monitor"))
    quo_pace_claim (claims, self->start, staging->to, CURVE);
  else if (is_view (self, "network")
           && (staging->parts & (QUO_CARD_CLOCK | QUO_CARD_LAG | QUO_CARD_TIMER)) != 0)
    quo_pace_claim (claims, self->start, staging->to, GRADUAL);
  return claims;
}

/* Idle time at the end of the beat takes no seconds. */
static GArray *
make_pace (const QuoBeatState *self)
{
  const QuoStaging *staging = &self->beat.staging;
  g_autoptr (GArray) claims = find_claims (self);

  return quo_pace_new (claims, self->start, quo_pace_idle_since (claims, self->start, staging->to),
                       staging->has_strip || self->beat.view->strip != NULL ? QUO_PACE_SWEEP : 0);
}

static GArray *
get_pace (QuoLessonBeat *beat)
{
  QuoBeatState *self = quo_lesson_beat_prepare (beat);

  if (self->pace == NULL)
    self->pace = make_pace (self);
  return self->pace;
}

/**
 * quo_lesson_beat_play_change:
 * @before: the run that was shown before
 *
 * Makes the beat play from where its run first differs from @before. If nothing would move then,
 * it plays its own interval. The held picture stays the same.
 */
void
quo_lesson_beat_play_change (QuoLessonBeat *self, QuoRun *before)
{
  QuoBeatState *state = (QuoBeatState *) self;
  QuoDifference difference = { .departure = QUO_TIME_NEVER };

  quo_trace_difference (quo_run_trace (self->run), quo_run_trace (before), &difference);
  state->start = CLAMP (difference.departure - 1, self->staging.lesson_from, self->staging.to);
  g_clear_pointer (&state->pace, g_array_unref);
  if (quo_lesson_beat_duration (self) > 0)
    return;
  state->start = self->staging.from;
  g_clear_pointer (&state->pace, g_array_unref);
}

/**
 * quo_lesson_beat_duration:
 *
 * Returns: the seconds for which the beat plays, at most 6; 0 if nothing moves
 */
double
quo_lesson_beat_duration (QuoLessonBeat *self)
{
  double seconds = quo_pace_duration (get_pace (self));

  return MIN (seconds, BEAT_MAX);
}

/**
 * quo_lesson_beat_time_at:
 * @seconds: since the beat began to play
 *
 * Returns: the time to show. It never decreases, and is the end of the beat from its duration on.
 */
QuoTime
quo_lesson_beat_time_at (QuoLessonBeat *self, double seconds)
{
  GArray *pace = get_pace (self);

  if (seconds >= quo_lesson_beat_duration (self))
    return self->staging.to;
  if (seconds <= 0)
    return ((QuoBeatState *) self)->start;
  return quo_pace_time_at (pace, seconds * MAX (quo_pace_duration (pace) / BEAT_MAX, 1));
}

/**
 * quo_lesson_reading_time:
 * @text: UTF-8. A Chinese, Japanese or Korean character counts as several letters.
 *
 * Returns: the seconds that reading it takes
 */
double
quo_lesson_reading_time (const char *text)
{
  double letters = 0;

  for (const char *at = text; *at != '\0'; at = g_utf8_next_char (at))
    {
      gunichar c = g_utf8_get_char (at);

      letters += g_unichar_iswide (c) ? LETTERS_OF_WIDE : g_unichar_iszerowidth (c) ? 0 : 1;
    }
  return READING_START + letters / LETTERS_PER_S;
}
