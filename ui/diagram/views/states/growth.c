/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* In a large pane, the machines and their texts grow as far as that costs no detail. */

#include "diagram/views/states/states-private.h"

#include <math.h>

/* The room that the view keeps before it is magnified, px. */
#define WIDTH_MIN  780.0
#define HEIGHT_MIN 530.0
/* The same, without the strip of roles. */
#define BARE_WIDTH_MIN  640.0
#define BARE_HEIGHT_MIN 380.0

/* The sizes of the small font, px. */
#define TEXT     11
#define TEXT_MAX 18

/* What a layout shows. More is better in every member. */
typedef struct
{
  int detail, timers, has_names, has_whole_texts, has_strip, has_down;
} Completeness;

static Completeness
rate (QuoStates *self, QuoStatesFormat format, double growth)
{
  const QuoStatesView *all = self->all;

  format.width /= growth;
  format.height /= growth;
  quo_states_lay_out (self, &format);
  return (Completeness){ -(int) all->detail,    MIN ((int) all->timers, QUO_TIMERS_COUNTDOWNS),
                         !all->is_numbered,     all->is_whole,
                         all->strip.height > 0, all->down.height > 0 };
}

static gboolean
covers (Completeness one, Completeness other)
{
  return one.detail >= other.detail && one.timers >= other.timers
         && one.has_names >= other.has_names && one.has_whole_texts >= other.has_whole_texts
         && one.has_strip >= other.has_strip && one.has_down >= other.has_down;
}

/* Returns the factor by which a pane of @format is magnified. Text grows by whole px. */
double
quo_states_find_growth (QuoStates *self, const QuoStatesFormat *format)
{
  double room = format->has_strip
                  ? fmin (format->width / WIDTH_MIN, format->height / HEIGHT_MIN)
                  : fmin (format->width / BARE_WIDTH_MIN, format->height / BARE_HEIGHT_MIN);
  double most = fmin (TEXT * room, TEXT_MAX);

  if (most < TEXT + 1)
    return 1;
  if (quo_states_is_same_format (&self->grown, format))
    return self->growth;

  Completeness wanted = rate (self, *format, 1);
  int text = (int) most;

  while (text > TEXT && !covers (rate (self, *format, (double) text / TEXT), wanted))
    text--;
  self->grown = *format;
  self->growth = (double) text / TEXT;
  return self->growth;
}
