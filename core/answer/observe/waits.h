/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Counts requests, and measures how long clients wait for a success. */

#include "answer/observe/survey.h"

G_BEGIN_DECLS

/* It lasts from when a request is due until its client's next success of that kind: a read, or else
 * a write. The time from the last failure until the next request is due does not count. */
typedef struct
{
  QuoRequest first;
  guint32 success; /* an event, or QUO_NO_EVENT */
  guint n_refused, n_pending;
  QuoTime since, duration;
} QuoClientWait;

typedef struct
{
  QuoServiceCount count;
  QuoClientWait longest; /* of those that a success has ended */
  GArray *open;          /* QuoClientWait */
} QuoClientWaits;

QuoClientWaits quo_survey_measure_waits (QuoSurvey *self);
gboolean quo_run_was_held_up (QuoRun *run, guint32 first, guint32 last);

G_END_DECLS
