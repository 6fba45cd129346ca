/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Follows the stored values of one lane through the moments of a row, and adds their chips. */

#include "diagram/shared/lanes/choice.h"
#include "diagram/views/figure/layout.h"

G_BEGIN_DECLS

typedef struct _QuoLaneValues QuoLaneValues;

QuoLaneValues *quo_lane_values_new (QuoFigureRow *row, guint lane);
void quo_lane_values_free (QuoLaneValues *self);
gboolean quo_lane_values_has_step_between (const QuoLaneValues *self, guint32 first, guint32 last);
guint32 quo_lane_values_enter (QuoLaneValues *self, guint moment);
void quo_lane_values_describe (const QuoLaneValues *self, QuoStateFacts *facts);
void quo_lane_values_leave (QuoLaneValues *self, guint moment, QuoLife life);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoLaneValues, quo_lane_values_free)

G_END_DECLS
