/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The answers to an exercise on clocks or logs, from which the user chooses the one that is shown. */

#include "exercise/exercise.h"

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define QUO_TYPE_ANSWER_LIST (quo_answer_list_get_type ())
G_DECLARE_FINAL_TYPE (QuoAnswerList, quo_answer_list, QUO, ANSWER_LIST, GtkBox)

/* Signal: "chosen" (guint, the index of an answer). */

void quo_answer_list_show (QuoAnswerList *self,
                           const QuoTypedExercise *exercise,
                           const QuoExerciseAnswer *chosen);

G_END_DECLS
