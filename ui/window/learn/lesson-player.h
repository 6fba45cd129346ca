/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * Plays a document's narration, beat by beat. It uses no widget.
 *
 * The document's time is the end of the current beat, also while that plays, so a frame concerns
 * only the lesson's picture. If anything else sets the time, the player holds at the beat there.
 * The runs of the controls belong to the player, until it hands one over to the document.
 */

#include "diagram/pages/lesson/beats.h"
#include "document/document.h"
#include "scenario/lesson.h"

G_BEGIN_DECLS

typedef enum
{
  QUO_PREDICTION_NONE,
  QUO_PREDICTION_RIGHT,
  QUO_PREDICTION_WRONG
} QuoPrediction;

/* Its pointers are valid until the next "changed" signal. */
typedef struct
{
  QuoMetrics *metrics;
  QuoLessonBeats *beats;
  QuoLessonBeat *beat;    /* NULL if no step applies to the run at the document's time */
  QuoLessonBeat *picture; /* the beat, or the outcome of its controls */
  QuoRun *run;            /* of the picture */
  QuoTime time;           /* of the picture */
  gboolean is_moving;
  gboolean is_automatic;
  gboolean is_first;
  gboolean is_last;
  QuoPrediction prediction; /* that led to this beat */
  int choice;               /* likewise, or -1 */
  QuoControls *controls;    /* NULL unless the beat shows them */
  QuoControlSetting setting;
  QuoLessonMark mark; /* of the outcome */
  char *notice;       /* replaces the outcome while the picture is not that of @setting; or NULL */
} QuoLessonState;

#define QUO_TYPE_LESSON_PLAYER (quo_lesson_player_get_type ())
G_DECLARE_FINAL_TYPE (QuoLessonPlayer, quo_lesson_player, QUO, LESSON_PLAYER, GObject)

/* Signal: "changed", after any change of the state except that of its time. */

gboolean quo_lesson_player_suits (QuoScenario *scenario);

QuoLessonPlayer *quo_lesson_player_new (QuoDocument *document);
QuoDocument *quo_lesson_player_document (QuoLessonPlayer *self);
const QuoLessonState *quo_lesson_player_state (QuoLessonPlayer *self);
void quo_lesson_player_set_active (QuoLessonPlayer *self, gboolean is_active);
void quo_lesson_player_set_animated (QuoLessonPlayer *self, gboolean is_animated);
void quo_lesson_player_frame (QuoLessonPlayer *self, gint64 frame_time_us);

void quo_lesson_player_next (QuoLessonPlayer *self);
void quo_lesson_player_previous (QuoLessonPlayer *self);
void quo_lesson_player_go (QuoLessonPlayer *self, guint step);
void quo_lesson_player_set_automatic (QuoLessonPlayer *self, gboolean is_automatic);
gboolean quo_lesson_player_choose (QuoLessonPlayer *self, guint choice);
gboolean quo_lesson_player_pick (QuoLessonPlayer *self, guint64 thing);
void quo_lesson_player_set_control (QuoLessonPlayer *self, guint nth, guint position);
void quo_lesson_player_bookmark (QuoLessonPlayer *self);
char *quo_lesson_player_hand_over (QuoLessonPlayer *self);

const QuoStoryQuestion *quo_lesson_player_question (QuoLessonPlayer *self, QuoLessonBeat *beat);
const QuoLessonStep *quo_lesson_player_task (QuoLessonPlayer *self, QuoLessonBeat *beat);

G_END_DECLS
