/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which moments slides and playback tell, and which of them share a caption. */

#include "story/moments.h"

G_BEGIN_DECLS

/* A slide tells so many moments of one instant. */
#define QUO_STEP_MOMENTS 3

/* With the headline, a deck of so many steps has nine slides. */
#define QUO_SHORT_DECK_STEPS 8

typedef struct
{
  QuoTime time;        /* of its picture */
  guint32 event;       /* of its last moment */
  char *text;          /* the texts of its moments */
  GArray *events;      /* of guint32: all that they tell of */
  gsize reason_length; /* as in its last moment */
  guint n_moments;
  guint n_words; /* of their gists */
  QuoTime until; /* when a count in the text ceases to hold, or QUO_TIME_NEVER */
  gboolean is_decisive;
  gboolean is_outcome;   /* then a slide has no other moment */
  gboolean is_violation; /* that outcome is a violation */
  gboolean is_minor;     /* none of its moments is a turning point */
} QuoMomentStep;

GArray *quo_narrative_list_slides (QuoNarrative *self, QuoRun *run, QuoTime from, QuoTime to);
GArray *quo_narrative_list_captions (QuoNarrative *self);
GArray *quo_moments_list_captions (GPtrArray *moments);
double quo_caption_pause (const char *text);
double quo_moment_step_pause (const QuoMomentStep *caption);

G_END_DECLS
