/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Where playback takes its time. */

#include "run/run.h"

G_BEGIN_DECLS

typedef struct
{
  QuoTime time;
  double seconds;
  guint32 event;
  char *note;     /* the story's reason for @event, or NULL */
  char *sentence; /* NULL until it is needed */
} QuoPlayPause;

typedef struct
{
  GArray *pauses;     /* of QuoPlayPause: at a note, a new leader, a merge or a discarded value */
  GArray *highlights; /* of QuoTime: faults and findings, the most important first */
} QuoPlayStops;

void quo_play_stops_init (QuoPlayStops *self, QuoRun *run);
const char *quo_play_stops_sentence (QuoPlayStops *self, QuoRun *run, QuoTime time);
void quo_play_stops_clear (QuoPlayStops *self);

char *quo_play_explain_event (QuoRun *run, guint32 event, const char *note);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (QuoPlayStops, quo_play_stops_clear)

G_END_DECLS
