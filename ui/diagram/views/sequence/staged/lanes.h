/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The sequence diagram of a lesson. Its arrows are slanted, because a step cannot scroll: one row
 * for each message would leave no room for the earlier steps, and at times not for the subject. */

#include "diagram/shared/enlarge.h"

G_BEGIN_DECLS

typedef struct _QuoLaneView QuoLaneView;

QuoLaneView *quo_lanes_new (QuoRun *run);
void quo_lanes_free (QuoLaneView *self);
void quo_lanes_draw (QuoLaneView *self, const QuoView *view, QuoScene *scene);

G_END_DECLS
