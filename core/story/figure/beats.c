/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A figure has a beat for each of the author's captions, or else for each phase of the protocol. A
 * lesson has one for each turn. */

#include "story/figure/story-private.h"

#include "base/each.h"
#include "story/figure/phases.h"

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
find_beginning (const QuoStoryBuilder *self, const QuoTurn *turn, guint32 border)
{
  guint32 first = QUO_NO_EVENT;

  for (guint i = 0; i < turn->events->len; i++)
    {
      guint32 event = QUO_EVENT_AT (turn->events, i);

      event = event < border ? quo_story_builder_completion (self, event) : event;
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

/* Returns how many drawn messages and operations begin or end in a beat. */
static guint
count_traffic (const QuoStoryBuilder *self, const QuoStoryBeat *beat)
{
  guint n = 0;

  for (guint i = 0; i < self->story->events->len; i++)
    {
      guint32 event = QUO_STORY_EVENT (self->story, i)->event;
      guint32 last = quo_story_builder_completion (self, event);

      n += !quo_story_builder_is (self, event, QUO_KINDS_FAULT)
           && ((event >= beat->first && event < beat->end)
               || (last >= beat->first && last < beat->end));
    }
  return n;
}

/* @claim may be NULL. */
static void
add_beat (QuoStory *story, guint32 end, const QuoClaim *claim)
{
  guint n = story->beats->len;
  QuoStoryBeat beat = { n > 0 ? QUO_STORY_BEAT (story, n - 1)->end : story->first, end,
                        g_array_new (FALSE, FALSE, sizeof (QuoClaim)) };

  if (claim != NULL)
    g_array_append_vals (beat.claims, claim, 1);
  g_array_append_val (story->beats, beat);
}

/* Returns the beat to join to the next, or G_MAXUINT. A beat without events has no room for a
 * heading. Otherwise the quietest pair is joined, and the decisive beat stays apart. */
static guint
choose_join (const QuoStory *story, GArray *traffic)
{
  guint best = G_MAXUINT, least = G_MAXUINT;

  for (guint i = 0; i + 1 < story->beats->len; i++)
    {
      const QuoStoryBeat *beat = QUO_STORY_BEAT (story, i), *next = beat + 1;
      guint sum = g_array_index (traffic, guint, i) + g_array_index (traffic, guint, i + 1);

      if (beat->first == beat->end || next->first == next->end)
        return i;
      if (sum < least && i != story->decisive && i + 1 != story->decisive)
        {
          best = i;
          least = sum;
        }
    }
  return story->beats->len > QUO_HEADINGS_MAX ? best : G_MAXUINT;
}

/* In a long narration, a joined beat keeps only the caption of its busiest step. */
static void
join_beats (const QuoStoryBuilder *self)
{
  QuoStory *story = self->story;
  g_autoptr (GArray) traffic = g_array_new (FALSE, FALSE, sizeof (guint));

  quo_each (const QuoStoryBeat, beat, story->beats)
    g_array_append_vals (traffic, &(guint){ count_traffic (self, beat) }, 1);

  g_autoptr (GArray) peaks = g_array_copy (traffic);

  for (guint nth; (nth = choose_join (story, traffic)) != G_MAXUINT;)
    {
      QuoStoryBeat *beat = QUO_STORY_BEAT (story, nth), *next = beat + 1;
      gboolean is_busier
        = g_array_index (peaks, guint, nth + 1) > g_array_index (peaks, guint, nth);

      if (story->n_captions <= QUO_HEADINGS_MAX)
        g_array_append_vals (beat->claims, next->claims->data, next->claims->len);
      else if (is_busier)
        *QUO_BEAT_CLAIM (beat, 0) = *QUO_BEAT_CLAIM (next, 0);
      beat->end = next->end;
      story->decisive -= story->decisive > nth ? 1 : 0;
      g_array_index (traffic, guint, nth) += g_array_index (traffic, guint, nth + 1);
      g_array_remove_index (traffic, nth + 1);
      g_array_remove_index (peaks, is_busier ? nth : nth + 1);
      g_array_remove_index (story->beats, nth + 1);
    }
}

/* Returns where the beat of @turn ends if that of @next follows. */
static guint32
find_border (const QuoStoryBuilder *self, const QuoTurn *turn, const QuoTurn *next)
{
  guint32 end = turn->end;

  while (end < self->story->end && quo_event_moment (self->trace, end) < end)
    end++;
  return MIN (find_beginning (self, next, end), self->story->end);
}

/* What the script begins after the last caption, @step, gets a beat without a heading. */
static void
add_epilogue (QuoStoryBuilder *self, const QuoTurn *step)
{
  QuoStory *story = self->story;
  QuoStoryBeat *beat = QUO_STORY_BEAT (story, story->beats->len - 1);

  quo_each (const QuoTurn, turn, self->turns)
    {
      const QuoClaim *claim = &turn->claim;
      gboolean is_opening = is_about_call (claim) || claim->kind == QUO_CLAIM_FAULT
                            || claim->kind == QUO_CLAIM_REPAIR || claim->kind == QUO_CLAIM_ACTION;

      if (!turn->is_kept || !is_opening || claim->event < step->end)
        continue;

      QuoStoryBeat shorter = { beat->first, find_border (self, step, turn) };

      if (shorter.end < story->end && count_traffic (self, &shorter) > 0)
        {
          beat->end = shorter.end;
          add_beat (story, story->end, NULL);
          return;
        }
    }
}

/* The decisive beat has the finding's event, or else the end of the decisive turn. */
static void
find_decisive_beat (QuoStoryBuilder *self)
{
  QuoStory *story = self->story;
  guint32 end
    = self->climax != QUO_NO_EVENT ? self->climax + 1 : QUO_TURN (self, self->decisive)->end;

  story->decisive = 0;
  while (story->decisive + 1 < story->beats->len
         && QUO_STORY_BEAT (story, story->decisive)->end < end)
    story->decisive++;
}

/* An excerpt can draw most of a step that it has not chosen, because later events depend on it. */
static gboolean
is_drawn (const QuoStoryBuilder *self, const QuoTurn *turn)
{
  guint n_drawn = 0;

  if (turn->is_kept || turn->end <= self->story->first || turn->end > self->story->end)
    return turn->is_kept;
  quo_each (const guint32, event, turn->events)
    n_drawn += quo_map_contains (&self->picks, *event) ? 1 : 0;
  return 2 * n_drawn > turn->events->len;
}

/* Returns whether any caption is drawn. */
static gboolean
add_captions (QuoStoryBuilder *self)
{
  QuoStory *story = self->story;
  const QuoTurn *previous = NULL;
  guint32 border = story->first;

  quo_each (const QuoTurn, turn, self->turns)
    {
      if (turn->claim.kind != QUO_CLAIM_STEP || !is_drawn (self, turn))
        continue;
      if (previous != NULL)
        {
          border = MAX (border, find_border (self, previous, turn));
          add_beat (story, border, &previous->claim);
        }
      previous = turn;
    }
  if (previous == NULL)
    return FALSE;
  add_beat (story, story->end, &previous->claim);
  find_decisive_beat (self);
  join_beats (self);
  add_epilogue (self, previous);
  return TRUE;
}

static void
add_phases (QuoStory *story)
{
  g_autoptr (GArray) phases = quo_story_find_phases (story);

  for (guint i = 1; i <= phases->len; i++)
    add_beat (story, i < phases->len ? g_array_index (phases, QuoStoryPhase, i).first : story->end,
              NULL);
}

/* Returns the author's step whose caption replaces that of @turn in a short run, or else @turn. */
static const QuoTurn *
find_teller (const QuoStoryBuilder *self, const QuoTurn *turn)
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
list_told (const QuoStoryBuilder *self)
{
  GArray *told = g_array_new (FALSE, FALSE, sizeof (QuoTurn));

  for (guint i = 0; i < self->turns->len; i++)
    {
      const QuoTurn *turn = QUO_TURN (self, i);
      gboolean is_near = i + LESSON_TURNS >= self->decisive && i <= self->decisive + LESSON_TURNS;

      if (find_teller (self, turn) == turn
          && (turn->is_required || is_near || self->story->is_short)
          && (turn->claim.kind != QUO_CLAIM_VIOLATION || !self->request->hides_verdict))
        g_array_append_val (told, *turn);
    }
  if (!self->story->is_narrated)
    split_operations (told);
  return told;
}

static void
add_lesson_steps (QuoStoryBuilder *self)
{
  g_autoptr (GArray) told = list_told (self);
  const QuoTurn *decisive = find_teller (self, QUO_TURN (self, self->decisive));

  quo_each (const QuoTurn, turn, told)
    {
      if (turn->events == decisive->events)
        self->story->decisive = self->story->beats->len;
      add_beat (self->story, turn->end, &turn->claim);
      QUO_STORY_BEAT (self->story, self->story->beats->len - 1)->is_required = turn->is_required;
    }
}

void
quo_story_builder_add_beats (QuoStoryBuilder *self)
{
  QuoStory *story = self->story;

  story->hides_verdict = self->request->hides_verdict;
  if (self->turns->len == 0)
    return;
  quo_each (const QuoTurn, turn, self->turns)
    story->n_captions += turn->claim.kind == QUO_CLAIM_STEP ? 1 : 0;
  if (self->request->has_all_beats)
    add_lesson_steps (self);
  else
    {
      if (!add_captions (self))
        add_phases (story);
      find_decisive_beat (self);
    }
  if (story->beats->len > 0 && story->finding != NULL && quo_finding_is_bad (story->finding)
      && QUO_TURN (self, self->decisive)->is_required)
    QUO_STORY_BEAT (story, story->decisive)->is_wrong = !story->hides_verdict;
}
