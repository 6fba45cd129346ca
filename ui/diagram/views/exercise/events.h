/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "diagram/views/exercise/view.h"

G_BEGIN_DECLS

QuoPoint quo_events_paint (const QuoExerciseView *view, QuoScene *scene);
char *quo_events_describe_given (const QuoExerciseView *view);
char *quo_events_describe_selection (const QuoExerciseView *view);

G_END_DECLS
