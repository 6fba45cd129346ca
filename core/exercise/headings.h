/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "exercise/exercise.h"

G_BEGIN_DECLS

/* Returns whether @text is an exercise of @kind. */
typedef gboolean (*QuoExerciseTrial) (const QuoExerciseKind *kind, const QuoExerciseText *text);

gboolean quo_exercise_check_headings (const QuoExerciseKind *kind,
                                      const QuoExerciseText *text,
                                      QuoExerciseTrial can_solve,
                                      GError **error);

G_END_DECLS
