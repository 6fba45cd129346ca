/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The positions of a diagram's lanes and times, in content px. A map does not refer to its run, so
 * it can lay out another one. */

#include "diagram/diagram.h"

G_BEGIN_DECLS

typedef struct
{
  QuoTime time;
  double place;
} QuoKnot;

/* What identifies a row in an edited run, whose events have other numbers. */
typedef struct
{
  QuoKnot knot;
  guint kind;
  guint participant, sender; /* G_MAXUINT: none */
} QuoMappedRow;

struct _QuoLaneMap
{
  GArray *knots;    /* of QuoKnot, in order. Times between two are interpolated, so two at one
                       place skip time. */
  double ns_per_px; /* after the last knot */
  double start;     /* of the rows */
  double end;
  GArray *lanes; /* of guint: participants */
  double origin; /* of the first lane */
  double spacing;
  QuoBox area; /* of the lanes, in view px */
  gboolean is_sideways;
  GArray *places;     /* of double, by lane, if they are not evenly spaced; otherwise NULL */
  QuoBox axis;        /* in view px; empty if the diagram's strip() locates it */
  GBytes *layout;     /* whatever else the diagram keeps during a drag, or NULL */
  GArray *rows;       /* of QuoMappedRow, in order, if each thing has its own row; otherwise NULL */
  double stretch;     /* how far a short run is spread, in the diagram's own unit; or 0 */
  QuoTime dragged_to; /* the rows after this time may move during a drag */
};

QuoLaneMap *quo_lane_map_transform (const QuoLaneMap *self, double factor, double x, double y);
void quo_lane_map_free (QuoLaneMap *self);
double quo_lane_map_across (const QuoLaneMap *self, guint lane);
guint quo_lane_map_nearest (const QuoLaneMap *self, double across);
double quo_lane_map_place (const QuoLaneMap *self, QuoTime time, guint nth);
QuoTime quo_lane_map_time (const QuoLaneMap *self, double place);
void quo_lane_map_merge_rows (QuoLaneMap *self, double x, double y);
void quo_lane_map_order (const QuoLaneMap *self, guint n, guint *participant_at, guint *lane_of);
void quo_steady_layout_set (QuoSteadyLayout *self, const QuoSteadyLayout *other);
gboolean quo_steady_layout_applies (const QuoSteadyLayout *self, const QuoView *view);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoLaneMap, quo_lane_map_free)

G_END_DECLS
