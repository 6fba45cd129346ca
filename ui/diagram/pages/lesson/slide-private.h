/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "diagram/pages/lesson/beats-private.h"
#include "diagram/pages/lesson/slide.h"

G_BEGIN_DECLS

typedef struct
{
  QuoLessonBeat *beat;  /* has the caption */
  QuoLessonBeat *shown; /* has the picture: @beat, or the outcome of @setting */
  QuoControlSetting setting;
  const char *title;
  const char *task; /* replaces the caption, or NULL */
  gboolean has_puzzle;
  gboolean is_solved;    /* the checker's board shows its solution */
  gboolean is_unsolved;  /* the solution of @task fails */
  gboolean is_repeated;  /* the slide before has the same caption */
  gboolean is_explained; /* @task is the explanation of its solution */
} QuoSlide;

struct _QuoSlides
{
  QuoLessonBeats *lesson;
  QuoControls *controls; /* NULL without narration */
  GArray *slides;        /* of QuoSlide */
  GPtrArray *owned;      /* of QuoLessonBeats: outcomes and the solution */
  char *title;
  char *solution_title;
  double width; /* of the scenes, px */
  double height;
  double scale;

  /* What stays the same while slide @drawn plays. */
  guint drawn;
  QuoScene *words[2]; /* without and with the result */
};

static inline QuoSlide *
quo_slides_nth (QuoSlides *self, guint nth)
{
  return &g_array_index (self->slides, QuoSlide, nth);
}

G_END_DECLS
