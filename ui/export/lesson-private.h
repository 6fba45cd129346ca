/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "diagram/views/checker/board.h"
#include "export/lesson-page.h"
#include "export/markup.h"
#include "scene/reel.h"

G_BEGIN_DECLS

/* A page that is being written. */
typedef struct
{
  const QuoExportOptions *options;
  QuoLessonBeats *beats;
  QuoMetrics *metrics;
  GStrvBuilder *omissions;
  double done; /* the progress, 0 to 1 */

  QuoReel *reel;
  guint n_frames;
  guint rate;       /* frames a second */
  QuoScene *poster; /* the first held picture */
  GHashTable *fits; /* by view, NULL for a board: how it fits a phone */
  GString *targets; /* the things of the pictures that answer questions */
  GString *words;   /* of all beats */
  guint n_beats;    /* in @words */
  GString *form;    /* the controls and their outcomes, for steps like that of @formed */
  QuoLessonBeat *formed;
  const char *run_link; /* the address of Change This Run, or NULL */
} QuoLessonPage;

/* What the picture shows: the beat, or else the board. */
typedef struct
{
  QuoLessonBeat *beat;
  QuoBoard *board;
  gboolean is_solved; /* the board */
  gboolean is_still;  /* only the held picture */
} QuoShot;

/* lesson-clip.c */
void quo_lesson_page_put_clip (QuoLessonPage *self, GString *out, const QuoShot *shot);
gboolean quo_lesson_page_is_answer (QuoLessonPage *self, QuoLessonBeat *beat, guint64 thing);

/* lesson-controls.c */
gboolean quo_lesson_page_put_controls (QuoLessonPage *self, QuoLessonBeat *beat, GError **error);

/* lesson-words.c */
void quo_lesson_put_text (GString *out, QuoLessonBeat *beat, const QuoRichText *text);
guint quo_lesson_page_step_id (QuoLessonPage *self, guint number);
void quo_lesson_put_positions (GString *out, QuoControls *controls, QuoControlSetting setting);
void quo_lesson_put_bugs (GString *out, QuoRun *run);
void quo_lesson_put_sign (GString *out, QuoLessonMark mark);
void quo_lesson_page_open_beat (QuoLessonPage *self,
                                const QuoShot *shot,
                                const QuoRichText *text,
                                guint number,
                                const char *part,
                                const char *next);
QuoBoard *quo_lesson_page_new_board (QuoLessonPage *self, QuoRun *run, int model);

G_END_DECLS
