/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The beat of a run that the student has changed with a control. */

#include "diagram/pages/lesson/beats-private.h"

#include "run/language.h"
#include "run/steps.h"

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
  QUO_IN_RUN_LANGUAGE (run);
  QuoLessonBeats *self = quo_lesson_beats_new_empty (run, lesson->lesson, lesson->metrics);
  QuoBeatState *state = quo_lesson_beats_add (self, QUO_LESSON_BEAT_OUTCOME, step,
                                              MAX (outcome->from, 0), outcome->hold);

  self->outcome = outcome;
  quo_lesson_beats_keep_layout (self, lesson, &state->beat.staging);
  state->beat.text = outcome->text;
  state->passage = (QuoPassage){ outcome->from - 1, outcome->hold, outcome->text->text,
                                 (const char *const *) outcome->look_at, NULL };
  quo_lesson_beats_share_staging (self, quo_lesson_beats_nth (lesson, 0)->staging.lesson_from,
                                  outcome->hold);
  quo_lesson_beat_play_change (&state->beat, quo_run_of_step (lesson->run, step, NULL));
  quo_lesson_beats_find_outcome_rule (self);
  return self;
}
