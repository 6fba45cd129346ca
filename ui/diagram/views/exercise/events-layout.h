/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Where the space-time diagram of typed events has its lanes and events. Sizes are in px. */

#include "diagram/views/exercise/view.h"
#include "exercise/events.h"

G_BEGIN_DECLS

#define QUO_TYPED_DISC      13.0 /* the radius of an event */
#define QUO_TYPED_CELL      20.0 /* the height of a vector */
#define QUO_TYPED_CELL_GAP  2.0
#define QUO_TYPED_STAMP_GAP 5.0  /* between an event and its vector */
#define QUO_TYPED_CUT_LABEL 20.0 /* its size, and the distance between cuts that run side by side */
#define QUO_TYPED_CUT_LEVEL 12.0 /* between cuts that turn in the same gap */

/* Which vectors stand at the events. */
typedef enum
{
  QUO_STAMPED_NONE,
  QUO_STAMPED_BLANK, /* cells to fill in */
  QUO_STAMPED_GIVEN,
  QUO_STAMPED_COMPUTED
} QuoStampedWith;

typedef struct
{
  const QuoTypedEvents *events;
  QuoStampedWith vectors;
  gboolean has_lamport;
  gboolean has_lamport_blank; /* to fill in */
  gboolean stamps_only_pair;  /* only the two events that are asked for have their vectors */
  guint n_cuts;               /* that have room: all or none */
  gboolean has_messages;
  gboolean has_pills; /* arrows repeat the vectors that they carry */
  double cell;        /* the width of an entry */
  double gutter;      /* the width of the names */
  double margin;      /* from a lane to the far side of its stamps */
  double top, spacing;
  double width, height;
  double x[QUO_TYPED_EVENTS_MAX];
  double radius[QUO_TYPED_EVENTS_MAX];                       /* along the lane */
  double cut_x[QUO_TYPED_CUTS_MAX][QUO_TYPED_PROCESSES_MAX]; /* where a cut crosses a lane */
} QuoEventsLayout;

guint quo_events_shown_clocks (const QuoExerciseView *view);
void quo_events_layout_init (QuoEventsLayout *self, const QuoExerciseView *view, QuoScene *scene);
double quo_events_layout_cells_width (const QuoEventsLayout *self);

static inline double
quo_events_layout_lane (const QuoEventsLayout *self, guint process)
{
  return self->top + process * self->spacing;
}

G_END_DECLS
