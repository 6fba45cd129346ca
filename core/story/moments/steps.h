/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which moments slides and playback tell. */

#include "story/moments/moments.h"

G_BEGIN_DECLS

/* A deck tells at most so many moments. */
#define QUO_DECK_STEPS_MAX 50

typedef struct
{
  const QuoRunMoment *moment;
  QuoTime time; /* of its picture, which may wait for the message that it tells of */
} QuoMomentStep;

GArray *
quo_narrative_list_steps (QuoNarrative *self, QuoRun *run, QuoTime from, QuoTime to, guint n_max);
guint quo_narrative_count_steps (QuoNarrative *self, QuoTime from, QuoTime to);
double quo_caption_pause (const char *text);
double quo_run_moment_pause (const QuoRunMoment *moment);

G_END_DECLS
