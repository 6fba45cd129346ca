/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * A run as the beats that a player shows one after another. A beat has one sentence. It
 * plays an interval of the run in one view, and then holds.
 *
 * A beat computes its levels, pace and layout on first use, and keeps them. One thread at a time
 * uses a QuoLessonBeats and its beats.
 */

#include "diagram/diagram.h"
#include "diagram/shared/staging.h"
#include "run/steps.h"
#include "story/change/lesson-outcome.h"

G_BEGIN_DECLS

/* An export has at most this many steps. */
#define QUO_LESSON_STEPS_MAX 200

typedef struct _QuoLessonBeats QuoLessonBeats;

typedef enum
{
  QUO_LESSON_BEAT_STEP,   /* a narration step, up to its question if it has one */
  QUO_LESSON_BEAT_ANSWER, /* what happens after that question */
  QUO_LESSON_BEAT_OUTCOME /* the deciding moment of one setting of the controls */
} QuoLessonBeatKind;

/* It belongs to its QuoLessonBeats, and is read-only. */
typedef struct
{
  QuoLessonBeatKind kind;
  guint step;   /* of the narration; without one, the same as @number */
  guint number; /* of its step among those that are shown, from 0 */
  const QuoLessonStep *told;
  const QuoStoryQuestion *question; /* that it asks or answers, or NULL */
  const QuoDiagramClass *view;
  QuoStaging staging; /* with the interval */
  QuoRichText *text;
  QuoRun *run;
  char *setting; /* of the controls in words, if its step has “set”; or NULL */
} QuoLessonBeat;

QuoLessonBeats *
quo_lesson_beats_new (QuoRun *run, QuoMetrics *metrics, const QuoTime *times, guint n_times);
QuoLessonBeats *quo_lesson_beats_new_for_export (QuoRun *run,
                                                 QuoMetrics *metrics,
                                                 QuoTime from,
                                                 QuoTime to,
                                                 GError **error);
QuoLessonBeats *quo_lesson_beats_new_for_outcome (QuoLessonBeats *lesson,
                                                  guint step,
                                                  QuoRun *run,
                                                  QuoLessonOutcome *outcome);
void quo_lesson_beats_free (QuoLessonBeats *self);
QuoRun *quo_lesson_beats_run (QuoLessonBeats *self);
const char *quo_lesson_beats_title (QuoLessonBeats *self);
const QuoTask *quo_lesson_beats_task (QuoLessonBeats *self);
gboolean quo_lesson_beats_are_narrated (QuoLessonBeats *self);
char *quo_lesson_beats_describe_omission (QuoLessonBeats *self);
guint quo_lesson_beats_n_steps (QuoLessonBeats *self);
guint quo_lesson_beats_count (QuoLessonBeats *self);
QuoLessonBeat *quo_lesson_beats_decisive (QuoLessonBeats *self);
QuoLessonBeat *quo_lesson_beats_nth (QuoLessonBeats *self, guint nth);
QuoLessonBeat *quo_lesson_beats_find (QuoLessonBeats *self, guint step, QuoLessonBeatKind kind);

void quo_lesson_beat_play_change (QuoLessonBeat *self, QuoRun *before);
double quo_lesson_beat_duration (QuoLessonBeat *self);
QuoTime quo_lesson_beat_time_at (QuoLessonBeat *self, double seconds);
double quo_lesson_reading_time (const char *text);

double quo_lesson_scale (double width, double height);
QuoDiagram *quo_lesson_beat_diagram (QuoLessonBeat *self);
QuoView quo_lesson_beat_view (QuoLessonBeat *self, QuoTime time, double width, double height);
void quo_lesson_beat_draw (QuoLessonBeat *self, const QuoView *view, QuoScene *scene);
char *quo_lesson_beat_draw_puzzle (QuoLessonBeat *self,
                                   double width,
                                   double height,
                                   gboolean is_solved,
                                   QuoScene *scene);
char *quo_lesson_beat_describe (QuoLessonBeat *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoLessonBeats, quo_lesson_beats_free)

G_END_DECLS
