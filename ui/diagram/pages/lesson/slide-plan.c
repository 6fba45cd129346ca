/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Decides which slides a lesson has. */

#include "answer/experiment/investigate.h"
#include "base/gettext.h"
#include "diagram/pages/lesson/slide-private.h"
#include "record/record.h"

/* A slide between these widths is not scaled, px. */
#define WIDTH_MIN 1024.0
#define WIDTH_MAX 1366.0

#define OUTCOMES_MAX 6

/* Seconds. */
#define THINKING 2.5 /* about a question or a puzzle */

typedef struct
{
  QuoControlSetting setting;
  guint distance; /* from the initial setting, in positions */
} Candidate;

static int
compare_candidates (gconstpointer a, gconstpointer b)
{
  return (int) ((const Candidate *) a)->distance - (int) ((const Candidate *) b)->distance;
}

/* Returns all settings, @initial first and then by their distance from it. */
static GArray *
list_settings (QuoControls *controls, QuoControlSetting initial)
{
  GArray *all = g_array_new (FALSE, FALSE, sizeof (Candidate));
  QuoControlSetting setting = { 0 };

  do
    {
      Candidate one = { setting, 0 };

      for (guint i = 0; i < quo_controls_count (controls); i++)
        one.distance += (guint) ABS ((int) setting.positions[i] - (int) initial.positions[i]);
      g_array_append_val (all, one);
    }
  while (quo_controls_next (controls, &setting));
  g_array_sort (all, compare_candidates);
  return all;
}

static QuoRun *
simulate (QuoScenario *scenario)
{
  return quo_run_new (scenario, QUO_TIME_NEVER, NULL, NULL, NULL);
}

static QuoSlide
make_outcome (QuoSlides *self, QuoLessonBeat *beat, QuoRun *run, QuoControlSetting setting)
{
  QuoLessonBeats *outcome
    = quo_lesson_beats_new_for_outcome (self->lesson, beat->step, run,
                                        quo_lesson_outcome_new (run, self->controls, setting));

  g_ptr_array_add (self->owned, outcome);
  return (QuoSlide){ beat, quo_lesson_beats_nth (outcome, 0), setting, self->title };
}

/* Two settings are alike if one of the lesson's outcomes describes both, or else one sentence. */
static gboolean
is_new (GArray *outcomes, const QuoSlide *slide)
{
  const QuoLessonOutcome *one = ((QuoBeatState *) slide->shown)->all->outcome;

  for (guint i = 0; i < outcomes->len; i++)
    {
      const QuoLessonOutcome *other
        = ((QuoBeatState *) g_array_index (outcomes, QuoSlide, i).shown)->all->outcome;

      if (one->index == other->index
          && (one->index >= 0 || g_str_equal (one->text->text, other->text->text)))
        return FALSE;
    }
  return TRUE;
}

/* Whether an earlier step is about @setting. */
static gboolean
is_narrated (QuoSlides *self, QuoControlSetting setting, guint step)
{
  for (guint i = 0; i < step; i++)
    if (quo_control_setting_equal (quo_controls_of_step (self->controls, i), setting))
      return TRUE;
  return FALSE;
}

/* Adds the nearest setting that gives each outcome that is not yet narrated. A single row of
 * segments is short, so it has all its positions. */
static gboolean
find_outcomes (QuoSlides *self, GArray *outcomes, GCancellable *cancellable, GError **error)
{
  g_autoptr (GArray) settings
    = list_settings (self->controls, g_array_index (outcomes, QuoSlide, 0).setting);
  gboolean has_all
    = quo_controls_count (self->controls) == 1 && !quo_controls_nth (self->controls, 0)->is_slider;

  for (guint i = 1; i < settings->len && outcomes->len < OUTCOMES_MAX; i++)
    {
      QuoControlSetting setting = g_array_index (settings, Candidate, i).setting;
      g_autoptr (QuoScenario) scenario = quo_controls_apply (self->controls, setting, error);

      if (scenario == NULL || g_cancellable_set_error_if_cancelled (cancellable, error))
        return FALSE;

      g_autoptr (QuoRun) run = simulate (scenario);
      QuoSlide slide
        = make_outcome (self, g_array_index (outcomes, QuoSlide, 0).beat, run, setting);

      if (has_all || is_new (outcomes, &slide))
        g_array_append_val (outcomes, slide);
      else
        g_ptr_array_set_size (self->owned, (int) self->owned->len - 1);
    }
  for (guint i = outcomes->len; i-- > 1;)
    {
      const QuoSlide *slide = &g_array_index (outcomes, QuoSlide, i);

      if (is_narrated (self, slide->setting, slide->beat->step))
        g_array_remove_index (outcomes, i);
    }
  return TRUE;
}

/* An open puzzle is followed by its solution. */
static void
add_slide (QuoSlides *self, QuoSlide slide)
{
  g_autoptr (QuoScene) board = quo_scene_new (self->lesson->metrics);
  g_autofree char *task
    = quo_lesson_beat_draw_puzzle (slide.shown, self->width, self->height, FALSE, board);

  slide.has_puzzle = task != NULL;
  slide.is_repeated
    = self->slides->len > 0 && quo_slides_nth (self, self->slides->len - 1)->beat == slide.beat;
  g_array_append_val (self->slides, slide);
  if (task == NULL || slide.is_solved)
    return;
  slide.is_solved = slide.is_repeated = TRUE;
  g_array_append_val (self->slides, slide);
}

/* The first step with controls shows all outcomes. No puzzle is posed twice. */
static gboolean
add_beats (QuoSlides *self, GCancellable *cancellable, GError **error)
{
  gboolean has_outcomes = FALSE;

  for (guint i = 0; i < quo_lesson_beats_count (self->lesson); i++)
    {
      QuoLessonBeat *beat = quo_lesson_beats_nth (self->lesson, i);
      g_autoptr (GArray) slides = g_array_new (FALSE, FALSE, sizeof (QuoSlide));
      gboolean has_controls = beat->told->has_controls && !beat->staging.is_question
                              && quo_controls_count (self->controls) > 0;
      QuoSlide first = has_controls
                         ? make_outcome (self, beat, beat->run,
                                         quo_controls_of_step (self->controls, beat->step))
                         : (QuoSlide){ beat, beat, .title = self->title };

      for (guint k = 0; beat->told->check >= 0 && k < self->slides->len; k++)
        first.is_solved |= quo_slides_nth (self, k)->shown->run == beat->run
                           && quo_slides_nth (self, k)->beat->told->check == beat->told->check;
      g_array_append_val (slides, first);
      if (has_controls && !has_outcomes && !find_outcomes (self, slides, cancellable, error))
        return FALSE;
      has_outcomes |= has_controls;
      for (guint k = first.is_solved && slides->len > 1 ? 1 : 0; k < slides->len; k++)
        add_slide (self, g_array_index (slides, QuoSlide, k));
    }
  return TRUE;
}

/* The task follows the last step. Its solution is told by its turning points, unless a change of
 * the scenario has made it fail. */
static gboolean
add_task (QuoSlides *self, GError **error)
{
  QuoScenario *lesson = quo_run_scenario (self->lesson->run);
  QuoSlide last = *quo_slides_nth (self, self->slides->len - 1);

  if (quo_lesson_beats_task (self->lesson) == NULL)
    return TRUE;
  last = (QuoSlide){ last.beat, last.beat, .title = self->title,
                     .task = quo_scenario_task (lesson)->text };
  g_array_append_val (self->slides, last);

  g_autoptr (QuoScenario) solved = quo_scenario_with_solution (lesson, error);

  if (solved == NULL || solved == lesson)
    return solved != NULL;

  gboolean shows_last_step = quo_scenario_task_view (lesson) != NULL && self->lesson->lesson != NULL
                             && *quo_scenario_task_because (lesson) != '\0';
  g_autoptr (GArray) captions = quo_scenario_list_captions (solved);
  /* Of the last step, only the picture is used. */
  g_autoptr (QuoScenario) variant = shows_last_step
                                      ? quo_scenario_with_captions_kept (solved, captions)
                                      : quo_record_edit (solved, lesson, self->lesson->run);
  g_autoptr (QuoRun) run = simulate (variant);

  if (!quo_run_is_solved (run))
    {
      quo_slides_nth (self, self->slides->len - 1)->is_unsolved = TRUE;
      return TRUE;
    }
  quo_run_investigate (run, QUO_DEPTH_CAUSE, QUO_EFFORT_DEFAULT, NULL);

  QuoLessonBeats *beats
    = shows_last_step ? quo_lesson_beats_new (run, self->lesson->metrics, NULL, 0)
                      : quo_lesson_beats_new_for_export (run, self->lesson->metrics, 0, 0, error);

  if (beats == NULL)
    return FALSE;
  g_ptr_array_add (self->owned, beats);
  /* Translators: %s is the title of an exercise. */
  self->solution_title = g_strdup_printf (_ ("Solution: %s"), self->title);

  guint n = quo_lesson_beats_count (beats);

  /* The lesson's own steps describe the unsolved run, so only the last picture is used. */
  for (guint i = 0; beats->lesson == NULL && i < n; i++)
    add_slide (self, (QuoSlide){ quo_lesson_beats_nth (beats, i), quo_lesson_beats_nth (beats, i),
                                 .title = self->solution_title });
  if (n == 0 || *quo_scenario_task_because (lesson) == '\0')
    return TRUE;
  last = (QuoSlide){ quo_lesson_beats_nth (beats, n - 1), quo_lesson_beats_nth (beats, n - 1),
                     .title = self->solution_title, .task = quo_scenario_task_because (lesson),
                     .is_explained = TRUE };
  g_array_append_val (self->slides, last);
  return TRUE;
}

/**
 * quo_slides_new:
 * @beats: at least one; they must outlive the result
 * @title: (nullable): %NULL for that of @beats
 * @width: of a slide, px
 *
 * Simulates the settings of the lesson's controls.
 *
 * Returns: (transfer full) (nullable): the slides, or %NULL with @error set
 */
QuoSlides *
quo_slides_new (QuoLessonBeats *beats,
                const char *title,
                double width,
                double height,
                GCancellable *cancellable,
                GError **error)
{
  g_autoptr (QuoSlides) self = g_new (QuoSlides, 1);
  double room = MIN (width, height * 16 / 9), scale = room / CLAMP (room, WIDTH_MIN, WIDTH_MAX);

  *self = (QuoSlides){
    .lesson = beats,
    .controls = beats->lesson != NULL ? quo_controls_new (beats->lesson, error) : NULL,
    .slides = g_array_new (FALSE, FALSE, sizeof (QuoSlide)),
    .owned = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_lesson_beats_free),
    .title = g_strdup (title != NULL ? title : quo_lesson_beats_title (beats)),
    .width = width / scale,
    .height = height / scale,
    .scale = scale,
    .drawn = G_MAXUINT,
  };
  return (beats->lesson == NULL || self->controls != NULL) && add_beats (self, cancellable, error)
             && add_task (self, error)
           ? g_steal_pointer (&self)
           : NULL;
}

void
quo_slides_free (QuoSlides *self)
{
  for (guint i = 0; i < G_N_ELEMENTS (self->words); i++)
    g_clear_pointer (&self->words[i], quo_scene_unref);
  g_clear_pointer (&self->controls, quo_controls_unref);
  g_ptr_array_unref (self->owned);
  g_array_unref (self->slides);
  g_free (self->solution_title);
  g_free (self->title);
  g_free (self);
}

guint
quo_slides_count (QuoSlides *self)
{
  return self->slides->len;
}

/* Returns the first slide of the decisive beat. */
guint
quo_slides_decisive (QuoSlides *self)
{
  QuoLessonBeat *beat = quo_lesson_beats_decisive (self->lesson);
  guint nth = 0;

  while (quo_slides_nth (self, nth)->beat != beat)
    nth++;
  return nth;
}

/* Returns the text of the card of the slide's rule, or NULL. */
const char *
quo_slides_decision (QuoSlides *self, guint nth)
{
  const QuoSlide *slide = quo_slides_nth (self, nth);
  const QuoRuling *ruling = quo_lesson_beat_ruling ((QuoBeatState *) slide->shown);

  return ruling != NULL && !slide->has_puzzle ? ruling->text : NULL;
}

/* Returns the seconds for which the picture of a slide moves. */
double
quo_slides_duration (QuoSlides *self, guint nth)
{
  const QuoSlide *slide = quo_slides_nth (self, nth);

  return slide->task != NULL || slide->beat->told->check >= 0
           ? 0
           : quo_lesson_beat_duration (slide->shown);
}

/* Returns the seconds for reading what is new on a slide, and for thinking about its question. */
double
quo_slides_reading_time (QuoSlides *self, guint nth)
{
  const QuoSlide *slide = quo_slides_nth (self, nth);
  const QuoLessonBeat *beat = slide->beat;
  g_autoptr (GString) text = g_string_new (slide->task != NULL   ? slide->task
                                           : !slide->is_repeated ? beat->text->text
                                                                 : "");

  if (slide->shown != beat)
    g_string_append (text, slide->shown->text->text);
  if (quo_slides_decision (self, nth) != NULL)
    g_string_append (text, quo_slides_decision (self, nth));
  for (guint i = 0; beat->staging.is_question && beat->question->kind == QUO_ASK_CHOICE
                    && beat->question->answers[i] != NULL;
       i++)
    g_string_append (text, beat->question->answers[i]);
  if (slide->is_solved && slide->is_repeated)
    {
      g_autoptr (QuoScene) board = quo_scene_new (self->lesson->metrics);
      g_autofree char *solution
        = quo_lesson_beat_draw_puzzle (slide->shown, self->width, self->height, TRUE, board);

      g_string_append (text, solution != NULL ? solution : "");
    }
  return quo_lesson_reading_time (text->str)
         + (beat->staging.is_question || beat->told->check >= 0 || slide->task != NULL ? THINKING
                                                                                       : 0);
}
