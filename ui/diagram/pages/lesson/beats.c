/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Divides a narrated run into beats. */

#include "base/each.h"
#include "diagram/pages/lesson/beats-private.h"
#include "diagram/pages/registry.h"
#include "run/language.h"
#include "run/traits.h"
#include "scenario/focus.h"
#include "trace/text/difference.h"

#include <string.h>

static void
beat_free (gpointer data)
{
  QuoBeatState *self = data;

  if (self->beat.kind != QUO_LESSON_BEAT_OUTCOME)
    quo_rich_text_free (self->beat.text);
  quo_passage_clear (&self->passage);
  g_clear_pointer (&self->levels, quo_relevance_unref);
  g_clear_pointer (&self->looked_at, g_array_unref);
  g_clear_pointer (&self->pace, g_array_unref);
  g_clear_pointer (&self->events, g_array_unref);
  g_clear_pointer (&self->judged, g_array_unref);
  g_clear_pointer (&self->ruling, quo_ruling_free);
  g_free (self->strip);
  g_free (self->beat.setting);
  g_free (self->is_absent);
  g_free (self);
}

QuoLessonBeats *
quo_lesson_beats_new_empty (QuoRun *run, QuoScenario *lesson, QuoMetrics *metrics)
{
  QuoLessonBeats *self = g_new (QuoLessonBeats, 1);

  *self = (QuoLessonBeats){
    .run = quo_run_ref (run),
    .trace = quo_run_trace (run),
    .lesson = lesson != NULL ? quo_scenario_ref (lesson) : NULL,
    .metrics = quo_metrics_ref (metrics),
    .writers = quo_writers_new (run),
    .cards = quo_cards_new (run),
    .diagrams = g_hash_table_new_full (NULL, NULL, NULL, (GDestroyNotify) quo_diagram_free),
    .keys = g_ptr_array_new (),
    .texts = g_string_chunk_new (256),
    .beats = g_ptr_array_new_with_free_func (beat_free),
    .others = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_lesson_beats_free),
  };
  return self;
}

/* A scenario of another protocol, which a control has selected, brings its own parts and keys. */
static const QuoLessonStep *
get_contents (QuoLessonBeats *self, guint step)
{
  QuoScenario *scenario = quo_run_scenario (self->run);

  if (self->lesson == NULL)
    return &self->derived;
  return quo_scenario_protocol (scenario) == quo_scenario_protocol (self->lesson)
           ? quo_scenario_lesson_step (self->lesson, step)
           : quo_scenario_lesson_defaults (scenario);
}

QuoBeatState *
quo_lesson_beats_add (QuoLessonBeats *self,
                      QuoLessonBeatKind kind,
                      guint step,
                      QuoTime from,
                      QuoTime to)
{
  static gint serial;
  const QuoLessonStep *told
    = self->lesson != NULL ? quo_scenario_lesson_step (self->lesson, step) : &self->derived;
  const QuoStoryQuestion *question = self->lesson != NULL && kind != QUO_LESSON_BEAT_OUTCOME
                                       ? &quo_scenario_story (self->lesson, step)->question
                                       : NULL;
  const QuoLessonStep *contents = get_contents (self, step);
  const QuoDiagramClass *view = quo_diagram_class_find (told->view);
  QuoBeatState *state = g_new0 (QuoBeatState, 1);

  state->all = self;
  state->start = MIN (from, to);
  state->is_absent
    = g_new0 (guint8, quo_trace_n_nodes (self->trace) + quo_trace_n_clients (self->trace));
  for (guint i = 0; told->absent != NULL && told->absent[i] != NULL; i++)
    {
      int participant = quo_scenario_find (quo_run_scenario (self->run), told->absent[i]);

      if (participant >= 0)
        state->is_absent[participant] = TRUE;
    }
  state->beat = (QuoLessonBeat){
    .kind = kind,
    .step = step,
    .number = step,
    .told = told,
    .run = self->run,
    .question = question != NULL && question->kind != QUO_ASK_NOTHING ? question : NULL,
    .view = view != NULL && view->is_offered (self->run) ? view : quo_diagram_class_find ("network"),
    .staging = {
      .from = MIN (from, to),
      .to = to,
      .serial = (guint) g_atomic_int_add (&serial, 1) + 1,
      .parts = contents->has_parts && contents->parts == 0 ? QUO_STAGING_NO_PARTS : contents->parts,
      .keys = contents->keys,
      .is_absent = state->is_absent,
      .allows_discs = self->lesson == NULL || !quo_scenario_stages_cards (self->lesson),
      .has_strip = told->has_strip && quo_trace_n_clients (self->trace) > 0,
    },
  };
  g_ptr_array_add (self->beats, state);
  return state;
}

/* Tells every beat what the whole lesson shows, so that nothing moves between them. */
void
quo_lesson_beats_share_staging (QuoLessonBeats *self, QuoTime from, QuoTime to)
{
  gboolean has_parts = FALSE, has_keys = TRUE;
  guint parts = 0;

  for (guint step = 0; step < (self->lesson != NULL ? quo_scenario_n_story (self->lesson) : 1);
       step++)
    {
      const QuoLessonStep *told = get_contents (self, step);

      has_parts |= told->has_parts;
      has_keys &= told->keys != NULL;
      parts |= told->has_parts ? told->parts : quo_cards_default_parts (self->cards);
      for (guint i = 0; told->keys != NULL && told->keys[i] != NULL; i++)
        if (!g_ptr_array_find_with_equal_func (self->keys, told->keys[i], g_str_equal, NULL))
          g_ptr_array_add (self->keys, (gpointer) told->keys[i]);
    }
  g_ptr_array_add (self->keys, NULL);
  for (guint i = 0; i < self->beats->len; i++)
    if (quo_lesson_beats_nth (self, i)->run == self->run)
      {
        from = MIN (from, quo_lesson_beats_nth (self, i)->staging.from);
        to = MAX (to, quo_lesson_beats_nth (self, i)->staging.to);
      }
  for (guint i = 0; i < self->beats->len; i++)
    {
      QuoStaging *staging = &quo_lesson_beats_nth (self, i)->staging;

      if (quo_lesson_beats_nth (self, i)->run != self->run)
        continue;
      staging->lesson_from = from;
      staging->lesson_to = to;
      staging->all_parts = !has_parts ? 0 : parts != 0 ? parts : QUO_STAGING_NO_PARTS;
      staging->all_keys = has_keys ? (const char *const *) self->keys->pdata : NULL;
    }
}

static gboolean
have_same_cast (QuoTrace *one, QuoTrace *other)
{
  return quo_trace_declaration (one) == quo_trace_declaration (other)
         && quo_trace_n_nodes (one) == quo_trace_n_nodes (other)
         && quo_trace_n_clients (one) == quo_trace_n_clients (other);
}

/* Notes between whom the cards of a lesson have arrows. Only those need room. */
static void
find_talks (QuoLessonBeats *self)
{
  QuoEvent send;

  if (!quo_scenario_is_lesson (self->lesson)
      || quo_trace_n_nodes (self->trace) + quo_trace_n_clients (self->trace)
           > G_N_ELEMENTS (self->talks))
    return;
  for (guint i = 0; i < self->beats->len; i++)
    {
      QuoLessonBeat *beat = quo_lesson_beats_nth (self, i);
      QuoTrace *trace = quo_run_trace (beat->run);
      guint32 end = quo_trace_find (trace, beat->staging.to);

      if (!g_str_equal (beat->view->id, "network") || !have_same_cast (trace, self->trace))
        continue;

      QuoBeatState *state = quo_lesson_beat_prepare (beat);

      beat->staging.talks = self->talks;
      for (guint32 k = state->subject; k < end; k++)
        if (quo_trace_kind (trace, k) == QUO_EVENT_SEND
            && quo_relevance_level (state->levels, k) == QUO_LEVEL_SUBJECT)
          {
            quo_trace_read (trace, k, &send);
            self->talks[send.node] |= 1U << send.to;
            self->talks[send.to] |= 1U << send.node;
          }
    }
}

/* A changed run keeps the places of the lesson's cards, if it has the same participants. */
void
quo_lesson_beats_keep_layout (QuoLessonBeats *self, QuoLessonBeats *lesson, QuoStaging *staging)
{
  if (!have_same_cast (self->trace, lesson->trace))
    return;
  if (self->base == NULL)
    self->base = quo_run_ref (lesson->run);
  staging->base = self->base;
  staging->base_to = quo_lesson_beats_nth (lesson, 0)->staging.lesson_to;
  memcpy (self->talks, lesson->talks, sizeof self->talks);
  for (guint i = 0; i < lesson->beats->len; i++)
    if (quo_lesson_beats_nth (lesson, i)->staging.talks != NULL)
      staging->talks = self->talks;
}

/* Returns the latest of @times before @time, or -1. */
static QuoTime
find_previous (const QuoTime *times, guint n, QuoTime time)
{
  QuoTime previous = -1;

  for (guint i = 0; i < n; i++)
    if (times[i] < time)
      previous = MAX (previous, times[i]);
  return previous;
}

/* Whether the focus of @passage has a message that is sent or delivered after @time. */
static gboolean
continues_after (QuoRun *run, const QuoPassage *passage, QuoTime time)
{
  QuoTrace *trace = quo_run_trace (run);
  guint32 end = quo_trace_find (trace, passage->to);

  if (passage->focus == NULL)
    return FALSE;

  g_autoptr (QuoRelevance) levels = quo_relevance_new_for_passage (run, passage);

  for (guint32 i = quo_trace_find (trace, time); i < end; i++)
    if ((quo_trace_kind (trace, i) == QUO_EVENT_SEND
         || quo_trace_kind (trace, i) == QUO_EVENT_DELIVER)
        && quo_relevance_level (levels, i) == QUO_LEVEL_SUBJECT)
      return TRUE;
  return FALSE;
}

/* An answer without a focus keeps that of its question, if that goes on. */
static void
add_answer (QuoLessonBeats *self, const QuoBeatState *question)
{
  guint step = question->beat.step;
  const QuoStoryStep *told = quo_run_story (self->run, step);
  QuoTime at = question->passage.to;
  QuoTime until = MAX (MIN (at + told->question.until - told->at, quo_run_end (self->run)), at);
  QuoBeatState *state = quo_lesson_beats_add (self, QUO_LESSON_BEAT_ANSWER, step, at, until);
  QuoPassage *passage = &state->passage;
  GPtrArray *own = quo_scenario_answer_focus (self->lesson, step, self->trace);

  state->beat.text = quo_rich_text_new_for_because (self->lesson, step);
  *passage = question->passage;
  passage->to = until;
  passage->look_at = quo_scenario_lesson_step (self->lesson, step)->answer_look_at;
  if (own == NULL && (until == at || continues_after (self->run, passage, at)))
    passage->focus = passage->focus != NULL ? g_ptr_array_ref (passage->focus) : NULL;
  else
    {
      passage->focus = own;
      passage->from = until > at ? at : passage->from;
    }
}

/* Returns the part of @self that draws @run. */
static QuoLessonBeats *
get_part (QuoLessonBeats *self, QuoRun *run)
{
  if (run == self->run)
    return self;
  for (guint i = 0; i < self->others->len; i++)
    if (quo_lesson_beats_run (self->others->pdata[i]) == run)
      return self->others->pdata[i];

  QuoLessonBeats *part = quo_lesson_beats_new_empty (run, quo_run_scenario (run), self->metrics);

  g_ptr_array_unref (part->beats);
  part->beats = g_ptr_array_ref (self->beats);
  g_ptr_array_add (self->others, part);
  return part;
}

/* The step holds at @at, and is about what happens after @since; QUO_TIME_NEVER: the default. */
static void
add_step (QuoLessonBeats *self, guint step, QuoTime at, QuoTime since)
{
  const QuoStoryStep *told = quo_run_story (self->run, step);
  const QuoLessonBeat *last
    = self->beats->len > 0 ? self->beats->pdata[self->beats->len - 1] : NULL;
  gboolean is_other_run = last != NULL && last->run != self->run;
  QuoTime from = quo_run_step_from (self->run, step), end = last != NULL ? last->staging.to : 0;
  QuoTime told_end = last != NULL ? quo_run_story (last->run, last->step)->question.until : 0;

  if (is_other_run && !quo_scenario_lesson_step (self->lesson, step)->has_start)
    {
      QuoDifference difference = { .departure = QUO_TIME_NEVER };

      quo_trace_difference (quo_run_trace (self->run), quo_run_trace (last->run), &difference);
      from = difference.departure - 1;
      from = MAX (from, quo_lesson_beats_nth (self, 0)->staging.from);
    }
  if (from == told_end && !is_other_run)
    from = end;
  else if (from >= told->at)
    from = at;
  else
    {
      from = MAX (from + at - told->at, 0);
      since = from - 1;
    }

  QuoBeatState *state = quo_lesson_beats_add (self, QUO_LESSON_BEAT_STEP, step, from, at);

  state->beat.text = quo_rich_text_new_for_step (self->lesson, step);
  state->beat.staging.is_question = told->question.kind != QUO_ASK_NOTHING;
  quo_passage_init (&state->passage, self->run, step);
  state->passage.from = since != QUO_TIME_NEVER ? since : state->passage.from;
  state->passage.to = at;
  if (state->beat.staging.is_question)
    add_answer (self, state);
}

static void
stage_others (QuoLessonBeats *self)
{
  for (guint i = 0; i < self->others->len; i++)
    {
      quo_lesson_beats_share_staging (self->others->pdata[i],
                                      quo_lesson_beats_nth (self, 0)->staging.from, 0);
      find_talks (self->others->pdata[i]);
    }
  for (guint i = 0; i < self->beats->len; i++)
    {
      QuoBeatState *state = self->beats->pdata[i];

      if (state->all == self)
        continue;

      QuoControls *controls = quo_run_controls (self->run, NULL);

      state->beat.setting
        = quo_controls_describe (controls, quo_controls_of_step (controls, state->beat.step));
      quo_lesson_beats_keep_layout (state->all, self, &state->beat.staging);
    }
}

/**
 * quo_lesson_beats_new:
 * @run: a finished run of a scenario
 * @times: (nullable): when the first @n_times steps hold in a run that was changed; the other steps
 *   are left out. %NULL: all steps, at their own times
 *
 * A step that ends no later than the previous beat has no motion, but keeps its subject. A step
 * whose anchor matches nothing is left out.
 *
 * Returns: (transfer full): a beat for each step, and another for each answer
 */
QuoLessonBeats *
quo_lesson_beats_new (QuoRun *run, QuoMetrics *metrics, const QuoTime *times, guint n_times)
{
  g_return_val_if_fail (run != NULL && quo_run_scenario (run) != NULL && metrics != NULL, NULL);

  QUO_IN_RUN_LANGUAGE (run);
  QuoScenario *scenario = quo_run_scenario (run);
  QuoLessonBeats *self = quo_lesson_beats_new_empty (run, scenario, metrics);
  guint n = MIN (quo_scenario_n_story (scenario), times != NULL ? n_times : G_MAXUINT);

  for (guint i = 0; i < n; i++)
    {
      QuoRun *own = quo_run_of_step (run, i, NULL);

      if (!quo_run_has_step (own, i))
        continue;
      if (own == run && times != NULL)
        add_step (self, i, MAX (times[i], 0), find_previous (times, n, times[i]));
      else
        add_step (get_part (self, own), i, quo_run_story (own, i)->at, QUO_TIME_NEVER);
    }
  quo_lesson_beats_share_staging (self, QUO_TIME_NEVER, 0);
  quo_lesson_beats_find_rules (self);
  find_talks (self);
  stage_others (self);
  return self;
}

void
quo_lesson_beats_free (QuoLessonBeats *self)
{
  if (self == NULL)
    return;
  g_hash_table_unref (self->diagrams);
  g_ptr_array_unref (self->others);
  g_ptr_array_unref (self->beats);
  g_ptr_array_unref (self->keys);
  g_string_chunk_free (self->texts);
  g_clear_pointer (&self->outcome, quo_lesson_outcome_free);
  quo_problems_unref (self->problems);
  quo_cards_free (self->cards);
  quo_writers_free (self->writers);
  quo_metrics_unref (self->metrics);
  g_clear_pointer (&self->lesson, quo_scenario_unref);
  g_clear_pointer (&self->base, quo_run_unref);
  quo_run_unref (self->run);
  g_free (self);
}

QuoRun *
quo_lesson_beats_run (QuoLessonBeats *self)
{
  return self->run;
}

/* FALSE if the steps are derived from the run. */
gboolean
quo_lesson_beats_are_narrated (QuoLessonBeats *self)
{
  return self->lesson != NULL;
}

/* A prediction and its answer are one step. */
guint
quo_lesson_beats_n_steps (QuoLessonBeats *self)
{
  return self->beats->len > 0 ? quo_lesson_beats_nth (self, self->beats->len - 1)->number + 1 : 0;
}

guint
quo_lesson_beats_count (QuoLessonBeats *self)
{
  return self->beats->len;
}

QuoLessonBeat *
quo_lesson_beats_nth (QuoLessonBeats *self, guint nth)
{
  g_return_val_if_fail (nth < self->beats->len, NULL);

  return self->beats->pdata[nth];
}

/* Returns NULL if @step has no such beat. */
QuoLessonBeat *
quo_lesson_beats_find (QuoLessonBeats *self, guint step, QuoLessonBeatKind kind)
{
  for (guint i = 0; i < self->beats->len; i++)
    {
      QuoLessonBeat *beat = self->beats->pdata[i];

      if (beat->step == step && beat->kind == kind)
        return beat;
    }
  return NULL;
}

/* Returns the chip of @value, without a size. Without @key, the first key that it was written to
 * counts. */
QuoChip
quo_lesson_value_chip (QuoBeatState *self, const char *key, const char *value)
{
  const char *const one[] = { key, NULL };
  const char *const *keys = key != NULL                       ? one
                            : self->beat.staging.keys != NULL ? self->beat.staging.keys
                                                              : quo_cards_keys (self->all->cards);
  QuoChip chip = { .kind = QUO_CHIP_VALUE, .text = value };

  for (guint i = 0; keys[i] != NULL && chip.tint == 0; i++)
    chip.tint = quo_writers_text_tint (self->all->writers, keys[i], value);
  return chip;
}
