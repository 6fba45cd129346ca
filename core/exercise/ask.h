/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "exercise/exercise.h"

G_BEGIN_DECLS

#define QUO_ASK_LABEL "ask"

typedef enum
{
  QUO_ASK_ACCEPTED,
  QUO_ASK_REFUSED,
  QUO_ASK_UNKNOWN /* an item names nothing, so the line may be a process or a server */
} QuoAskReading;

QuoExerciseText quo_exercise_text_without_ask (const QuoExerciseText *text);
QuoAskReading
quo_exercise_read_ask (QuoTypedExercise *exercise, const QuoExerciseText *text, GError **error);

G_END_DECLS
