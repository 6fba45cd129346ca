/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "diagram/classes-private.h"
#include "diagram/shared/axis/chart.h"
#include "cards/cards.h"

G_BEGIN_DECLS

typedef struct
{
  QuoRun           *run;
  QuoTrace         *trace;
  QuoMonitor       *monitor;  /* the run's */
  QuoMetrics       *metrics;
  QuoTime           threshold;
  QuoHealth         health;
  QuoReplicaHealth *replicas; /* by node */
  GArray           *nodes;    /* guint: those that are replicas */
  GArray           *alerts;   /* QuoLagAlert */
  GArray           *safety;   /* QuoSafetyAlert */
  GArray           *violations; /* QuoViolationAlert */
  guint             n_safety[QUO_N_ALERT_KINDS];
  QuoUnchecked      unchecked;
  QuoTime          *reports;  /* samples of the reported lag, for a lesson; or NULL */
  guint             serial;   /* of the step that they are for */
} QuoMonitorDiagram;

typedef struct
{
  QuoMonitorDiagram *self;
  const QuoView     *view;
  QuoScene          *scene;
  QuoTime            time;   /* shown */
  QuoChart           chart;
  double             top;    /* of the lanes in sight */
  double             bottom;
  double             first;  /* top of the first lane; above @top when scrolled */
  double             pitch;  /* from lane to lane */
  double             height; /* of a lane */
  QuoTime            scale;  /* lag at a lane's upper edge */
  double past_edge; /* where the data ends: at the time shown, if the future is hidden */
} QuoMonitorFrame;

/* lanes.c */
void quo_monitor_draw_lanes (QuoMonitorFrame *frame);
void quo_monitor_draw_now   (QuoMonitorFrame *frame);
void quo_monitor_light      (gpointer         data,
                             guint64          thing,
                             QuoStyle         style);

/* lesson.c */
void quo_monitor_draw_lesson (gpointer data, const QuoView *view, QuoScene *scene);

G_END_DECLS
