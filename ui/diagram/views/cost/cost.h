/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What consistency costs, as a picture: the patterns side by side on one clock. */

#include "advise/spectrum.h"
#include "scene/scene.h"

G_BEGIN_DECLS

/* An operation of the first seed, as the id of its mark. */
#define QUO_COST_MARK_ID(pattern, nth) (((guint64) (pattern) + 1) << 32 | (nth))

/* A row of a pattern's figures, which says its intervals. */
#define QUO_COST_FIGURE_ID(pattern, row) \
  ((G_GUINT64_CONSTANT (1) << 48) | (guint64) (pattern) << 8 | (row))

#define QUO_COST_WIDTH     1402.0 /* of a picture on its own */
#define QUO_COST_WIDTH_MIN 1040.0

void   quo_cost_draw   (QuoSpectrum *spectrum,
                        double       width,
                        gboolean     has_heads,
                        QuoScene    *scene);
double quo_cost_column (double       width,
                        guint        nth,
                        double      *ret_width);

G_END_DECLS
