/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The time axis of a chart, which is to scale and runs to the right. */

#include "diagram/diagram.h"

G_BEGIN_DECLS

typedef struct
{
  QuoTime begin;
  QuoTime end;
  double  left;   /* where these times stand, view px; may be out of sight */
  double  right;
  double  gutter; /* where the visible part begins and ends, view px */
  double  edge;
} QuoChart;

double   quo_chart_x          (const QuoChart *self,
                               QuoTime         time);
double   quo_chart_ns_per_px  (const QuoChart *self);
double   quo_chart_width      (const QuoView  *view);
QuoChart quo_chart_lay_out    (const QuoView  *view,
                               QuoTime         begin,
                               QuoTime         end,
                               double          left_margin,
                               double          right_margin);
void     quo_chart_follow     (const QuoChart *self,
                               QuoView        *view);
void     quo_chart_draw_title (QuoScene       *scene,
                               const QuoView  *view,
                               const char     *title,
                               const char     *remark);

G_END_DECLS
