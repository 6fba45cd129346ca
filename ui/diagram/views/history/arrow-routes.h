/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Curves for a few arrows between bars, which keep clear of the bars and of each other. */

#include "scene/labeler.h"

G_BEGIN_DECLS

typedef struct _QuoArrowRoutes QuoArrowRoutes;

QuoArrowRoutes *quo_arrow_routes_new (const QuoBox *area, double lane_height);
void quo_arrow_routes_free (QuoArrowRoutes *self);
void quo_arrow_routes_avoid (QuoArrowRoutes *self, const QuoBox *bar);
void quo_arrow_routes_add (QuoArrowRoutes *self, const QuoBox *from, const QuoBox *to);
void quo_arrow_routes_choose (QuoArrowRoutes *self);

/* The results, for the arrows in the order in which they were added. */
const QuoPoint *quo_arrow_routes_curve (const QuoArrowRoutes *self, guint nth);
QuoPoint quo_arrow_routes_anchor (const QuoArrowRoutes *self, guint nth);
void quo_arrow_routes_block (const QuoArrowRoutes *self, guint nth, QuoLabeler *labeler);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (QuoArrowRoutes, quo_arrow_routes_free)

G_END_DECLS
