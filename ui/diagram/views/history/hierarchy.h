/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* All consistency models in one hierarchy, without verdicts. */

#include "diagram/diagram.h"

G_BEGIN_DECLS

void quo_model_hierarchy_extent (const QuoView *view, double *ret_width, double *ret_height);
void quo_model_hierarchy_draw (const QuoView *view, QuoScene *scene);

G_END_DECLS
