/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "diagram/views/exercise/view.h"

G_BEGIN_DECLS

QuoPoint quo_exercise_paint_logs (const QuoExerciseView *view, QuoScene *scene);

G_END_DECLS
