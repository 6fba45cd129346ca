/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A message as it is drawn between cards. */

#include "diagram/views/network/cards/deck-private.h"

#define EVENTS_MAX 4000 /* that are searched for messages that have ended, and for duplicates */

typedef enum
{
  FLYING,
  LOST,
  ARRIVED
} Fate;

typedef struct
{
  QuoEvent send; /* its peer is the arrival of this copy */
  Fate fate;
  gboolean is_faint;
  gboolean is_duplicate;
  gboolean is_stepped;  /* the Algorithm view shows its arrival or its sending */
  gboolean is_judged;   /* the step's rule card is about it, and it has reached a node */
  gboolean is_abridged; /* its label lacks some of its cargo */
  gboolean is_waiting;  /* it has reached a node that is paused or busy */
  gboolean is_beat;     /* periodic, or context without a value: only a dot */
  guint n_later;        /* drawn messages on the same lane that rank before it */
  guint tint;
  double share;  /* of the way that it has come */
  double end;    /* the share at which it arrives or is lost */
  double margin; /* the share that its label keeps from both ends */
  const QuoRoute *route;
  const char *title;
  QuoCargo cargo;
  QuoBox box; /* of its label; without a width if it has none */
} Trip;

void quo_deck_follow_trip (QuoDeck *self, Trip *trip, double least);
