/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A time axis with a row of its own height for each drawn thing. Positions are content px. */

#include "trace/trace.h"

G_BEGIN_DECLS

typedef struct
{
  guint32 event;         /* the first that stands in this row or below it */
  guint is_timed : 1;    /* the axis names its time, unlike that of a heading */
  guint is_attached : 1; /* it stays on the page of the row before */
  float above, below;    /* its extent around its line */
  QuoTime time;
  double y; /* of its line */
} QuoRow;

typedef struct
{
  QuoTrace *trace;
  QuoRow *at; /* @n rows, and a timed one for the end; events, times and lines ascend */
  guint32 n;
  double top; /* of time 0 */
} QuoRowList;

guint32 quo_row_list_find (const QuoRowList *self, guint32 event);
guint32 quo_row_list_count_until (const QuoRowList *self, QuoTime time);
double quo_row_list_edge (const QuoRowList *self, guint32 row);
double quo_row_list_time_y (const QuoRowList *self, QuoTime time);
double quo_row_list_event_y (const QuoRowList *self, guint32 event);
double quo_row_list_cut (const QuoRowList *self, guint32 row, double from, double to);

G_END_DECLS
