/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "diagram/views/cost/cost.h"

G_BEGIN_DECLS

#define QUO_COST_MARGIN 24.0
#define QUO_COST_LABELS 216.0
#define QUO_COST_SPACE  12.0

typedef struct
{
  QuoSpectrum *spectrum;
  QuoScene    *scene;
  double       column; /* width of one pattern's column, px */
} QuoCostFrame;

static inline double
quo_cost_column_x (const QuoCostFrame *frame,
                   guint               nth)
{
  return QUO_COST_MARGIN + QUO_COST_LABELS + nth * (frame->column + QUO_COST_SPACE);
}

double quo_cost_draw_charts (const QuoCostFrame *frame,
                             double              top);

G_END_DECLS
