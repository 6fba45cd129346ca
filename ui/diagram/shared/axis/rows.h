/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/*
 * Where a moment and an event stand along a time axis, in content px: to scale, or
 * in rows of equal height, with gaps before some rows; or folded, where only what
 * matters has a row; or as a list of rows says.
 */

#include "diagram/diagram.h"
#include "diagram/shared/axis/fold.h"
#include "diagram/shared/axis/lane-map.h"
#include "diagram/shared/axis/row-list.h"

G_BEGIN_DECLS

/* In the window, a longer run has a row for every moment. Choosing would take too long. */
#define QUO_ROWS_FOLDED_MAX 4000000

/* Whether @view is a picture that ends at its time, as a panel or a narration step does. */
static inline gboolean
quo_view_ends_at_time (const QuoView *view)
{
  return view->content.is_picture && view->content.hides_future && view->content.to > 0;
}

/* Room kept free before the first row at or after a moment. */
typedef struct
{
  QuoTime at;
  double  size;   /* px */
  guint   what;   /* for the caller's use */
  guint32 row;    /* set by quo_rows_prepare() */
  double  before; /* px of all gaps before this one */
} QuoGap;

/* The room that chips leave between a row and the one before it, px. */
typedef struct
{
  double after;  /* they reach so far after the row before */
  double before; /* and so far before this one */
  double cut;    /* a page may end so far after the row before. Negative: nowhere; 0: anywhere. */
} QuoSeam;

struct _QuoRows
{
  QuoTrace      *trace;
  QuoTraceIndex *index;
  QuoFold       *fold;  /* NULL: every moment has a row */
  QuoRelevance  *relevance; /* or NULL */
  gboolean       is_to_scale;
  const QuoRowList *list; /* has all positions, so that @fold only selects events; or NULL */
  double         ns_per_px;
  double         row_height;
  QuoTime        until; /* the time at which a picture ends, or 0 */
  double         start; /* of time 0 or row 0 */
  /* The position of each row and of the end, in row heights. NULL means the default. */
  const double  *offsets;
  const GArray  *seams; /* of QuoSeam, by row; NULL without chips */
  const QuoGap  *gaps;  /* by time; only between rows */
  guint          n_gaps;
  const QuoLaneMap *frozen; /* see QuoView */
  double         thaw;
};

gboolean  quo_rows_are_folded (QuoTrace       *trace,
                               const QuoView  *view);
void      quo_rows_make       (QuoRows        *self,
                               QuoTraceIndex  *index,
                               QuoFold       **fold,
                               const QuoFoldSteps *steps,
                               const QuoView  *view,
                               double          row_px,
                               double          flight_px);
gboolean  quo_rows_shows      (const QuoRows  *self,
                               guint32         event);
QuoLevel  quo_rows_level      (const QuoRows  *self,
                               guint32         event);
guint32   quo_rows_next_shown (const QuoRows  *self,
                               guint32         event);
gboolean  quo_rows_is_quiet   (const QuoRows  *self,
                               guint32         row);
guint32   quo_rows_count      (const QuoRows  *self);
guint32   quo_rows_of_event   (const QuoRows  *self,
                               guint32         event);
guint32   quo_rows_event_of   (const QuoRows  *self,
                               guint32         row);
QuoTime   quo_rows_row_time   (const QuoRows  *self,
                               guint32         row);
void      quo_rows_prepare    (const QuoRows  *self,
                               QuoGap         *gaps,
                               guint           n_gaps);
double    quo_rows_row_y      (const QuoRows  *self,
                               guint32         row);
double    quo_rows_gap_y      (const QuoRows  *self,
                               const QuoGap   *gap);
double    quo_rows_event_y    (const QuoRows  *self,
                               guint32         event);
double    quo_rows_time_y     (const QuoRows  *self,
                               QuoTime         time);
double    quo_rows_end_y      (const QuoRows  *self);
guint32   quo_rows_row_at     (const QuoRows  *self,
                               double          y);
QuoTime   quo_rows_time_at    (const QuoRows  *self,
                               double          y);
guint32   quo_rows_event_at   (const QuoRows  *self,
                               double          y);
double    quo_rows_measure    (const QuoRows  *self,
                               double          y);
double    quo_rows_place      (const QuoRows  *self,
                               double          row);
double    quo_rows_cut        (const QuoRows  *self,
                               double          from,
                               double          to);
char     *quo_rows_tally      (const QuoRows  *self,
                               const QuoView  *view,
                               double          from,
                               double          to);
void      quo_rows_narrow     (const QuoRows  *self,
                               QuoTime         from,
                               QuoTime         to,
                               double          margin,
                               QuoStrip       *strip);

guint32     quo_rows_first_event   (const QuoRows     *self,
                                    const QuoView     *view);
void        quo_rows_freeze        (QuoRows           *self,
                                    const QuoView     *view);
QuoLaneMap *quo_rows_map           (const QuoRows     *self,
                                    double             from,
                                    double             length,
                                    QuoTime            now);

G_END_DECLS
