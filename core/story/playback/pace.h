/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * A pace maps seconds on the screen to simulated time.
 *
 * Whatever moves claims some seconds for its interval. Where claims overlap, the slowest sets the
 * speed, so concurrent messages share their time. Time that nothing claims is skipped.
 */

#include "trace/trace.h"

G_BEGIN_DECLS

/* Seconds: for a message, and for idle time on a time axis. */
#define QUO_PACE_HOP   0.7
#define QUO_PACE_SWEEP 0.2

/* A node takes this long from one role to the next. Its change is in the middle. */
#define QUO_TRAVEL_SECONDS 0.4

typedef struct
{
  QuoTime from;
  QuoTime to;
  double seconds;
} QuoPaceClaim;

void quo_pace_claim (GArray *claims, QuoTime from, QuoTime to, double seconds);
void quo_pace_claim_change (GArray *claims, QuoTime from, QuoTime time);
QuoTime quo_pace_idle_since (GArray *claims, QuoTime from, QuoTime time);

GArray *quo_pace_new (GArray *claims, QuoTime from, QuoTime to, double sweep);
double quo_pace_duration (GArray *pace);
QuoTime quo_pace_time_at (GArray *pace, double seconds);
double quo_pace_seconds_at (GArray *pace, QuoTime time);
QuoTime quo_pace_copy_claims (GArray *pace, GArray *claims, double *seconds_left);

G_END_DECLS
