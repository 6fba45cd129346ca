/* SPDX-License-Identifier: LGPL-2.1-or-later */

#pragma once

/* The elections of a run, its periods without a leader, and a time axis that magnifies short
 * elections. */

#include "diagram/shared/style/palette.h"
#include "diagram/shared/updates/census.h"
#include "run/index.h"

G_BEGIN_DECLS

#define QUO_TIMELINE_LENSES_MAX 8

typedef struct
{
  QuoTime from;
  QuoTime to;
} QuoPeriod;

typedef struct
{
  QuoTime from;
  QuoTime to;
  gboolean has_paused; /* a paused node is a leader during part of it */
} QuoVacancy;

typedef struct
{
  QuoTime end;
  double left;      /* of time 0, px */
  double px_per_ns; /* outside the lenses */
  double factor;    /* of the magnification */
  guint n_lenses;
  QuoPeriod lenses[QUO_TIMELINE_LENSES_MAX];
} QuoTimeline;

GArray *quo_timeline_periods (QuoTrace *trace, QuoCensus *census, guint32 roles, QuoTime until);
GArray *quo_timeline_vacancies (QuoTraceIndex *index, guint32 roles, QuoTime until);
QuoTimeline quo_timeline_lay_out (GArray *elections, QuoTime end, double left, double width);
double quo_timeline_x (const QuoTimeline *self, QuoTime time);

G_END_DECLS
