/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Divides the period among the turns that are told, and joins these into a few beats. */

#include "story/story-private.h"

#include "base/each.h"

/* Beats are joined until there are so many with narration or without, unless one would get too many claims. */
#define STEPS_MAX  5
#define BEATS_MAX  4
#define CLAIMS_MAX 3

/* A lesson tells so many turns on each side of the decisive one. */
#define LESSON_TURNS 24

static gboolean
is_about_call (const QuoClaim *claim)
{
  return claim->kind == QUO_CLAIM_OPERATION || claim->kind == QUO_CLAIM_CALL
         || claim->kind == QUO_CLAIM_RESULT;
}

/* Captions keep the order of events: an operation during which something else is told, other
 * than the end of an earlier one, is told at both its ends. */
static void
split_operations (GArray *told)
{
  for (guint i = 1; i < told->len; i++)
    {
      QuoTurn call = g_array_index (told, QuoTurn, i);
      gboolean is_interrupted = FALSE;
      guint place = i;

      for (; call.claim.kind == QUO_CLAIM_OPERATION && place > 0
             && g_array_index (told, QuoTurn, place - 1).end > call.claim.event;
           place--)
        {
          const QuoClaim *other = &g_array_index (told, QuoTurn, place - 1).claim;

          is_interrupted |= other->kind != QUO_CLAIM_STEP
                            && (!is_about_call (other) || other->event > call.claim.event);
        }
      if (!is_interrupted)
        continue;
      g_array_index (told, QuoTurn, i).claim.kind = QUO_CLAIM_RESULT;
      call.claim.kind = QUO_CLAIM_CALL;
      call.end = call.claim.event + 1;
      g_array_insert_val (told, place, call);
      i++;
    }
}

/* Returns the first step after @border that belongs to @turn, or to the drawn messages that lead to
 * it. What comes before that is the aftermath of the previous turn. */
static guint32
find_beginning (const QuoTeller *self, const QuoTurn *turn, guint32 border)
{
  guint32 first = QUO_NO_EVENT;

  for (guint i = 0; i < turn->events->len; i++)
    {
      guint32 event = QUO_EVENT_AT (turn->events, i);

      event = event < border ? quo_teller_completion (self, event) : event;
      while (event != QUO_NO_EVENT && quo_event_moment (self->trace, event) >= border)
        {
          first = MIN (first, quo_event_moment (self->trace, event));
          event = quo_event_trigger (self->trace, event);
          if (turn->claim.kind == QUO_CLAIM_STEP || !quo_map_contains (&self->picks, event))
            break;
        }
    }
  if (first >= turn->end)
    return border;
  /* A border between simultaneous steps would make them look consecutive. */
  return MAX (border, quo_trace_find (self->trace, quo_trace_time (self->trace, first) - 1));
}

static void
join (QuoStory *story, guint nth)
{
  QuoStoryBeat *beat = QUO_STORY_BEAT (story, nth), *next = QUO_STORY_BEAT (story, nth + 1);

  g_array_append_vals (beat->claims, next->claims->data, next->claims->len);
  beat->end = next->end;
  beat->is_wrong |= next->is_wrong;
  story->decisive -= story->decisive > nth ? 1 : 0;
  g_array_remove_index (story->beats, nth + 1);
}

/* Returns how many drawn messages and operations begin or end in a beat. */
static guint
count_traffic (const QuoTeller *self, const QuoStoryBeat *beat)
{
  guint n = 0;

  for (guint i = 0; i < self->story->events->len; i++)
    {
      guint32 event = QUO_STORY_EVENT (self->story, i)->event;
      guint32 last = quo_teller_completion (self, event);

      n += !quo_teller_is (self, event, QUO_KINDS_FAULT)
           && ((event >= beat->first && event < beat->end)
               || (last >= beat->first && last < beat->end));
    }
  return n;
}

static gboolean
is_opening (const QuoClaim *claim)
{
  return claim->kind == QUO_CLAIM_FAULT || claim->kind == QUO_CLAIM_REPAIR
         || claim->kind == QUO_CLAIM_CALL || claim->kind == QUO_CLAIM_ACTION;
}

/* Returns how reluctantly a beat is joined to the next; 0 if it should be in any case. */
static guint
reluctance (const QuoTeller *self, guint nth)
{
  const QuoStoryBeat *beat = QUO_STORY_BEAT (self->story, nth), *next = beat + 1;
  const QuoClaim *opening = QUO_BEAT_CLAIM (next, 0);
  guint n_claims = beat->claims->len + next->claims->len;

  /* A caption stays with its event, also where one step has two captions. */
  if (beat->first >= beat->end || next->first >= next->end
      || (opening->event < next->first && !is_about_call (opening)
          && opening->kind != QUO_CLAIM_LOSS))
    return 0;
  if (n_claims > CLAIMS_MAX)
    return G_MAXUINT;

  guint traffic = count_traffic (self, beat);
  gboolean is_concurrent
    = opening->kind == QUO_CLAIM_OPERATION
        ? opening->event < next->first
        : is_about_call (opening)
            && opening->kind == QUO_BEAT_CLAIM (beat, beat->claims->len - 1)->kind;

  if (beat->is_wrong || next->is_wrong)
    return G_MAXUINT - 1;
  if (is_concurrent
      || (n_claims == 2
          && (traffic == 0
              || (self->story->is_narrated && nth + 2 == self->story->beats->len
                  && count_traffic (self, next) == 0))))
    return 0;
  /* Whatever the script begins opens a beat. */
  return 4 * n_claims + MIN (traffic, 4) + (is_opening (opening) ? 8 : 0);
}

static void
join_beats (const QuoTeller *self)
{
  QuoStory *story = self->story;

  while (story->beats->len > 1)
    {
      guint best = 0, least = G_MAXUINT;

      for (guint i = 0; i + 1 < story->beats->len && least > 0; i++)
        {
          guint own = reluctance (self, i);

          best = own < least ? i : best;
          least = MIN (least, own);
        }
      if (least == G_MAXUINT
          || (least > 0 && story->beats->len <= (story->is_narrated ? STEPS_MAX : BEATS_MAX)))
        return;
      join (story, best);
    }
}

/* Returns the author's step whose caption replaces that of @turn in a short run, or else @turn. */
static const QuoTurn *
find_teller (const QuoTeller *self, const QuoTurn *turn)
{
  if (!self->story->is_short || turn->claim.kind == QUO_CLAIM_STEP)
    return turn;
  quo_each (const QuoTurn, step, self->turns)
    if (step->claim.kind == QUO_CLAIM_STEP && step->end >= turn->end && step->events->len > 0
        && quo_event_origin (self->trace, QUO_EVENT_AT (step->events, 0)) < turn->end)
      return step;
  return turn;
}

static GArray *
list_told (const QuoTeller *self)
{
  GArray *told = g_array_new (FALSE, FALSE, sizeof (QuoTurn));

  for (guint i = 0; i < self->turns->len; i++)
    {
      const QuoTurn *turn = QUO_TURN (self, i);
      gboolean is_near = i + LESSON_TURNS >= self->decisive && i <= self->decisive + LESSON_TURNS;

      if ((turn->is_kept || self->request->has_all_beats) && find_teller (self, turn) == turn
          && (turn->is_required || is_near || self->story->is_short)
          && (turn->claim.kind != QUO_CLAIM_VIOLATION || !self->request->hides_verdict))
        g_array_append_val (told, *turn);
    }
  if (!self->story->is_narrated)
    split_operations (told);
  return told;
}

/* Beside an author's caption, generated sentences would mostly repeat it. */
static void
prefer_steps (GArray *claims)
{
  gboolean has_step = FALSE;

  quo_each (const QuoClaim, claim, claims)
    has_step |= claim->kind == QUO_CLAIM_STEP;
  for (guint i = claims->len; has_step && i-- > 0;)
    if (g_array_index (claims, QuoClaim, i).kind != QUO_CLAIM_STEP)
      g_array_remove_index (claims, i);
}

void
quo_teller_add_beats (QuoTeller *self)
{
  QuoStory *story = self->story;
  g_autoptr (GArray) told = list_told (self);
  guint32 first = story->first;

  for (guint i = 0; i < told->len; i++)
    {
      const QuoTurn *turn = &g_array_index (told, QuoTurn, i);
      QuoStoryBeat beat = { first, turn->end, g_array_new (FALSE, FALSE, sizeof (QuoClaim)) };

      g_array_append_val (beat.claims, turn->claim);
      if (!self->request->has_all_beats)
        {
          while (beat.end < story->end && quo_event_moment (self->trace, beat.end) < beat.end)
            beat.end++;
          beat.end = i + 1 < told->len ? find_beginning (self, turn + 1, beat.end) : story->end;
          beat.end = CLAMP (beat.end, first, story->end);
        }
      if (turn->events == find_teller (self, QUO_TURN (self, self->decisive))->events)
        story->decisive = i;
      g_array_append_val (story->beats, beat);
      first = beat.end;
    }
  if (told->len > 0 && self->problems != NULL && QUO_TURN (self, self->decisive)->is_required)
    QUO_STORY_BEAT (story, story->decisive)->is_wrong = !self->request->hides_verdict;
  if (!self->request->has_all_beats)
    join_beats (self);
  quo_each (QuoStoryBeat, beat, story->beats)
    if (story->is_short && !beat->is_wrong)
      prefer_steps (beat->claims);
}
