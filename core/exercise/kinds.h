/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The notations of typed exercises other than histories. */

#include "exercise/exercise.h"

G_BEGIN_DECLS

const QuoExerciseKind *const *quo_exercise_kinds (void);
const QuoExerciseKind *quo_exercise_kind_detect (const char *text, gsize length);
gboolean quo_exercise_kind_prevails (const QuoExerciseKind *kind, const char *text, gsize length);
QuoHistory *quo_exercise_read_history (const char *name,
                                       const GString *text,
                                       const char *initial,
                                       GError **error);

G_END_DECLS
