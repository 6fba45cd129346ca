/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Divides a narrated run into beats, and composes the scene of a beat. */

#include "diagram/lesson/beats-private.h"
#include "diagram/lesson/subject.h"
#include "diagram/shared/glyphs.h"
#include "scenario/focus.h"
#include "scenario/lesson.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* A larger pane is scaled, px. */
#define NATURAL_WIDTH  1366.0
#define NATURAL_HEIGHT 500.0

/* A diagram that is lower than this has a compact strip, px. */
#define ROOMY_HEIGHT 300

#define SPOKEN_EVENTS_MAX 8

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
  g_clear_pointer (&self->strip, quo_lesson_strip_free);
  g_free (self->is_absent);
  g_free (self);
}

static QuoLessonBeats *
beats_new (QuoRun *run, QuoScenario *lesson, QuoMetrics *metrics)
{
  QuoLessonBeats *self = g_new (QuoLessonBeats, 1);

  *self = (QuoLessonBeats){
    .run = quo_run_ref (run),
    .trace = quo_run_trace (run),
    .lesson = quo_scenario_ref (lesson),
    .metrics = quo_metrics_ref (metrics),
    .writers = quo_writers_new (run),
    .cards = quo_cards_new (run),
    .diagrams = g_hash_table_new_full (NULL, NULL, NULL, (GDestroyNotify) quo_diagram_free),
    .keys = g_ptr_array_new (),
    .beats = g_ptr_array_new_with_free_func (beat_free),
  };
  return self;
}

/* A scenario of another protocol, which a control has selected, brings its own parts and keys. */
static const QuoLessonStep *
get_contents (QuoLessonBeats *self, guint step)
{
  QuoScenario *scenario = quo_run_scenario (self->run);

  return quo_scenario_protocol (scenario) == quo_scenario_protocol (self->lesson)
           ? quo_scenario_lesson_step (self->lesson, step)
           : quo_scenario_lesson_defaults (scenario);
}

static QuoBeatState *
add_beat (QuoLessonBeats *self, QuoLessonBeatKind kind, guint step, QuoTime from, QuoTime to)
{
  static gint serial;
  const QuoLessonStep *told = quo_scenario_lesson_step (self->lesson, step);
  const QuoLessonStep *contents = get_contents (self, step);
  const QuoDiagramClass *view = quo_diagram_class_find (told->view);
  QuoBeatState *state = g_new0 (QuoBeatState, 1);

  state->all = self;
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
    .view = view != NULL && view->is_offered (self->run) ? view : quo_diagram_class_find ("network"),
    .staging = {
      .from = MIN (from, to),
      .to = to,
      .serial = (guint) g_atomic_int_add (&serial, 1) + 1,
      .parts = contents->has_parts && contents->parts == 0 ? QUO_STAGING_NO_PARTS : contents->parts,
      .keys = contents->keys,
      .is_absent = state->is_absent,
      .has_strip = told->has_strip && quo_trace_n_clients (self->trace) > 0,
    },
  };
  g_ptr_array_add (self->beats, state);
  return state;
}

/* Tells every beat what the whole lesson shows, so that nothing moves between them. */
static void
share_staging (QuoLessonBeats *self, QuoTime from, QuoTime to)
{
  gboolean has_parts = FALSE, has_keys = TRUE;
  guint parts = 0;

  for (guint step = 0; step < quo_scenario_n_story (self->lesson); step++)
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
    {
      from = MIN (from, quo_lesson_beats_nth (self, i)->staging.from);
      to = MAX (to, quo_lesson_beats_nth (self, i)->staging.to);
    }
  for (guint i = 0; i < self->beats->len; i++)
    {
      QuoStaging *staging = &quo_lesson_beats_nth (self, i)->staging;

      staging->lesson_from = from;
      staging->lesson_to = to;
      staging->all_parts = !has_parts ? 0 : parts != 0 ? parts : QUO_STAGING_NO_PARTS;
      staging->all_keys = has_keys ? (const char *const *) self->keys->pdata : NULL;
    }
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
    if ((quo_trace_kind (trace, i) == QUO_EVENT_SEND || quo_trace_kind (trace, i) == QUO_EVENT_DELIVER)
        && quo_relevance_level (levels, i) == QUO_LEVEL_SUBJECT)
      return TRUE;
  return FALSE;
}

/* An answer without a focus keeps that of its question, if that goes on. Returns its end. */
static QuoTime
add_answer (QuoLessonBeats *self, const QuoBeatState *question)
{
  guint step = question->beat.step;
  const QuoStoryStep *told = quo_scenario_story (self->lesson, step);
  QuoTime at = question->passage.to;
  QuoTime until = MAX (MIN (at + told->question.until - told->at, quo_run_end (self->run)), at);
  QuoBeatState *state = add_beat (self, QUO_LESSON_BEAT_ANSWER, step, at, until);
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
  return until;
}

/**
 * quo_lesson_beats_new:
 * @run: a finished run of a scenario
 * @times: (nullable): when the first @n_times steps hold in a run that was changed; the other steps
 *   are left out. %NULL: all steps, at their own times
 *
 * A step that ends no later than the previous beat has no motion, but keeps its subject.
 *
 * Returns: (transfer full): a beat for each step, and another for each answer
 */
QuoLessonBeats *
quo_lesson_beats_new (QuoRun *run, QuoMetrics *metrics, const QuoTime *times, guint n_times)
{
  g_return_val_if_fail (run != NULL && quo_run_scenario (run) != NULL && metrics != NULL, NULL);

  QuoScenario *scenario = quo_run_scenario (run);
  QuoLessonBeats *self = beats_new (run, scenario, metrics);
  guint n = MIN (quo_scenario_n_story (scenario), times != NULL ? n_times : G_MAXUINT);
  g_autofree QuoTime *at = g_new (QuoTime, n);
  QuoTime end = 0, told_end = 0;

  for (guint i = 0; i < n; i++)
    at[i] = MAX (times != NULL ? times[i] : quo_scenario_story (scenario, i)->at, 0);
  for (guint i = 0; i < n; i++)
    {
      const QuoStoryStep *told = quo_scenario_story (scenario, i);
      QuoTime from = quo_scenario_lesson_step (scenario, i)->from;
      gboolean has_own_start = from != told_end && from < told->at;
      gboolean is_question = told->question.kind != QUO_ASK_NOTHING;

      from = has_own_start ? MAX (from + at[i] - told->at, 0) : from != told_end ? at[i] : end;

      QuoBeatState *state = add_beat (self, QUO_LESSON_BEAT_STEP, i, from, at[i]);

      state->beat.text = quo_rich_text_new_for_step (scenario, i);
      state->beat.staging.is_question = is_question;
      quo_passage_init (&state->passage, run, i);
      state->passage.from = has_own_start ? from - 1 : find_previous (at, n, at[i]);
      state->passage.to = at[i];
      end = is_question ? add_answer (self, state) : at[i];
      told_end = is_question ? MAX (told->question.until, told->at) : told->at;
    }
  share_staging (self, QUO_TIME_NEVER, 0);
  return self;
}

/**
 * quo_lesson_beats_new_for_outcome:
 * @lesson: the lesson with the controls; it need not outlive the result
 * @step: the step that shows them
 * @run: the run of one setting
 * @outcome: (transfer full): of @run
 *
 * Returns: (transfer full): one beat, which holds at the deciding moment and states the outcome
 */
QuoLessonBeats *
quo_lesson_beats_new_for_outcome (QuoLessonBeats *lesson,
                                  guint step,
                                  QuoRun *run,
                                  QuoLessonOutcome *outcome)
{
  QuoLessonBeats *self = beats_new (run, lesson->lesson, lesson->metrics);
  QuoBeatState *state
    = add_beat (self, QUO_LESSON_BEAT_OUTCOME, step, MAX (outcome->from, 0), outcome->hold);

  self->outcome = outcome;
  state->beat.text = outcome->text;
  state->passage = (QuoPassage){ outcome->from - 1, outcome->hold, outcome->text->text,
                                 (const char *const *) outcome->look_at, NULL };
  share_staging (self, quo_lesson_beats_nth (lesson, 0)->staging.lesson_from, outcome->hold);
  return self;
}

void
quo_lesson_beats_free (QuoLessonBeats *self)
{
  if (self == NULL)
    return;
  g_hash_table_unref (self->diagrams);
  g_ptr_array_unref (self->beats);
  g_ptr_array_unref (self->keys);
  g_clear_pointer (&self->outcome, quo_lesson_outcome_free);
  quo_problems_unref (self->problems);
  quo_cards_free (self->cards);
  quo_writers_free (self->writers);
  quo_metrics_unref (self->metrics);
  quo_scenario_unref (self->lesson);
  quo_run_unref (self->run);
  g_free (self);
}

QuoRun *
quo_lesson_beats_run (QuoLessonBeats *self)
{
  return self->run;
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

/* A periodic message becomes context by what happens to it. While it is in flight, that would
 * give the future away. */
static void
hide_fates (QuoBeatState *self, guint32 end)
{
  QuoTrace *trace = self->all->trace;
  g_autoptr (QuoRelevance) known = self->levels;

  self->levels = quo_relevance_new_for_events (self->all->run);
  for (guint32 i = 0; i < end; i++)
    {
      QuoEventKind kind = quo_trace_kind (trace, i);
      QuoLevel level = quo_relevance_level (known, i);

      if (level == QUO_LEVEL_SUBJECT
          || (level == QUO_LEVEL_CONTEXT
              && (kind != QUO_EVENT_SEND || quo_trace_peer (trace, i) < end
                  || !quo_relevance_is_periodic (known, i))))
        quo_relevance_raise (self->levels, i, level);
    }
}

QuoBeatState *
quo_lesson_beat_prepare (QuoLessonBeat *beat)
{
  QuoBeatState *self = (QuoBeatState *) beat;
  QuoLessonBeats *all = self->all;
  g_auto (QuoNarration) narration = { 0 };

  if (self->levels != NULL)
    return self;
  if (all->problems == NULL)
    all->problems = quo_problems_new_for_model (all->run, NULL, -1);
  quo_narration_init_for_passage (&narration, all->run, &self->passage);
  self->levels = all->outcome != NULL ? quo_relevance_ref (all->outcome->relevance)
                                      : quo_relevance_new_for_passage (all->run, &self->passage);
  hide_fates (self, narration.end);
  quo_subject_raise_notes (all->trace, self->levels, narration.first, narration.end);
  self->subject = quo_subject_find (all->trace, self->levels, 0, narration.end, QUO_LEVEL_SUBJECT);
  self->looked_at = quo_subject_looked_at (
    all->run, &narration,
    beat->staging.is_question ? quo_scenario_story (all->lesson, beat->step)->question.kind
                              : QUO_ASK_NOTHING);
  return self;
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

/**
 * quo_lesson_scale:
 * @width: of the pane on the screen, px
 *
 * Returns: the factor, at least 1, by which the player enlarges a beat's scene and its caption. It
 *   divides sizes and pointer positions by that factor.
 */
double
quo_lesson_scale (double width, double height)
{
  return MAX (MIN (width / NATURAL_WIDTH, height / NATURAL_HEIGHT), 1);
}

/**
 * quo_lesson_beat_diagram:
 *
 * Returns: (transfer none): the diagram, for dragging and walking; beats with one view share it
 */
QuoDiagram *
quo_lesson_beat_diagram (QuoLessonBeat *self)
{
  QuoLessonBeats *all = ((QuoBeatState *) self)->all;
  QuoDiagram *diagram = g_hash_table_lookup (all->diagrams, self->view);

  if (diagram == NULL)
    {
      diagram = quo_diagram_new (self->view, all->run, all->metrics);
      g_hash_table_insert (all->diagrams, (gpointer) self->view, diagram);
    }
  return diagram;
}

/**
 * quo_lesson_beat_view:
 * @time: is limited to the beat's interval
 * @width: of the whole pane, divided by quo_lesson_scale()
 *
 * Returns: the view of the beat's diagram, which lies at the top left of the pane. The caller may
 *   add what is selected or hovered.
 */
QuoView
quo_lesson_beat_view (QuoLessonBeat *self, QuoTime time, double width, double height)
{
  QuoBeatState *state = quo_lesson_beat_prepare (self);
  QuoLessonBeats *all = state->all;
  const QuoStaging *staging = &self->staging;
  QuoTime began = state->subject < quo_trace_length (all->trace)
                    ? quo_trace_time (all->trace, state->subject)
                    : staging->to;
  double strip = staging->has_strip ? quo_lesson_strip_height (all, FALSE) : 0;

  if (staging->has_strip && height - strip < ROOMY_HEIGHT)
    strip = MAX (quo_lesson_strip_height (all, TRUE), height - ROOMY_HEIGHT + 1);
  return (QuoView){
    .width = width,
    .height = MAX (height - strip, 1),
    .zoom = 1,
    .time = CLAMP (time, staging->from, staging->to),
    .emphasized = state->looked_at,
    .problems = all->problems,
    .focus = state->levels,
    .lowest = QUO_LEVEL_CONTEXT,
    .hidden = QUO_FIGURE_LEGEND | QUO_FIGURE_NARRATION,
    .from = MIN (began, staging->to),
    .to = MAX (staging->to, 1),
    .hides_future = TRUE,
    .staging = staging,
  };
}

/**
 * quo_lesson_beat_draw:
 * @view: from quo_lesson_beat_view()
 * @scene: an empty scene; gets the size of the pane
 *
 * Draws the diagram, and under it the strip of operations.
 */
void
quo_lesson_beat_draw (QuoLessonBeat *self, const QuoView *view, QuoScene *scene)
{
  QuoBeatState *state = quo_lesson_beat_prepare (self);
  double margin = round (QUO_LESSON_MARGIN * MIN (view->width / NATURAL_WIDTH, 1));

  quo_scene_push_clip (scene, 0, 0, view->width, view->height);
  quo_diagram_draw (quo_lesson_beat_diagram (self), view, scene);
  quo_scene_pop_clip (scene);
  if (!self->staging.has_strip)
    return;

  double height = quo_lesson_strip_height (state->all, view->height < ROOMY_HEIGHT);

  quo_scene_set_size (scene, view->width, view->height + height);
  quo_lesson_strip_draw (
    state, scene, quo_glyph_box (margin, view->height, view->width - 2 * margin, height),
    view->time);
}

/**
 * quo_lesson_beat_describe:
 *
 * Returns: (transfer full): the held picture in words, a line for each thing: the view, the latest
 *   events of the subject and the operations of the strip
 */
char *
quo_lesson_beat_describe (QuoLessonBeat *self)
{
  QuoBeatState *state = quo_lesson_beat_prepare (self);
  QuoTrace *trace = state->all->trace;
  QuoView view = quo_lesson_beat_view (self, self->staging.to, NATURAL_WIDTH, NATURAL_HEIGHT);
  g_autoptr (QuoScene) scene = quo_scene_new (state->all->metrics);
  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);
  GString *out = g_string_new (_ (self->view->title));
  guint n_events = 0;

  quo_diagram_draw (quo_lesson_beat_diagram (self), &view, scene);
  for (guint i = 0; i < quo_scene_get_n_items (scene); i++)
    {
      guint64 id = quo_scene_get_id (scene, i);
      guint index = (guint) quo_thing_index (id);
      gboolean is_event = quo_thing_kind (id) == QUO_THING_EVENT;
      gboolean is_spoken
        = is_event ? n_events < SPOKEN_EVENTS_MAX
                       && quo_relevance_level (state->levels, index) == QUO_LEVEL_SUBJECT
                   : quo_thing_kind (id) == QUO_THING_PARTICIPANT
                       && (quo_view_emphasizes (&view, index)
                           || quo_trace_n_nodes (trace) <= SPOKEN_EVENTS_MAX);
      const char *label = is_spoken ? quo_scene_get_id_label (scene, id) : NULL;

      if (label == NULL || !g_hash_table_add (seen, (gpointer) label))
        continue;
      g_string_append_printf (out, "\n%s", label);
      n_events += is_event ? 1 : 0;
    }
  if (self->staging.has_strip)
    quo_lesson_strip_describe (state, out);
  return g_string_free (out, FALSE);
}
