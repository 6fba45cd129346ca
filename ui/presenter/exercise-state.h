/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Check an Exercise: reads the typed text of a draft, and shows its last valid state on a canvas.
 *
 * Signals: "changed", when the content may have; "read", after each text; and before that "checked"
 * (const GError *, or NULL), unless the text has changed again. */

#include "canvas/canvas.h"
#include "exercise/exercise.h"
#include "history/classroom/classroom.h"
#include "scenario/link.h"

G_BEGIN_DECLS

#define QUO_TYPE_EXERCISE_STATE (quo_exercise_state_get_type ())
G_DECLARE_FINAL_TYPE (QuoExerciseState, quo_exercise_state, QUO, EXERCISE_STATE, GObject)

typedef struct
{
  gboolean applies;
  const QuoVerdict *verdict; /* NULL while it is being checked */
} QuoModelRow;

typedef struct
{
  char *headline; /* both NULL until a valid text was read */
  char *detail;
  gboolean has_verdict;
  QuoVerdictKind verdict;
  gboolean has_list; /* of the models or the answers */
  char *play;        /* names what quo_exercise_state_play() returns; or NULL */

  const QuoTypedExercise *exercise; /* NULL for a history */
  const QuoExerciseAnswer *answer;  /* of that, which is shown */
  QuoModelRow rows[QUO_N_MODELS];   /* of a history */
  QuoModel model;                   /* that is shown */
} QuoExerciseContent;

QuoExerciseState *quo_exercise_state_new (QuoDraft *draft, QuoCanvas *canvas);
void quo_exercise_state_clear (QuoExerciseState *self);
const QuoExerciseContent *quo_exercise_state_content (QuoExerciseState *self);
const char *quo_exercise_state_hint (QuoExerciseState *self);
QuoDocument *quo_exercise_state_document (QuoExerciseState *self);
void quo_exercise_state_hide_answer (QuoExerciseState *self, gboolean is_hidden);
void quo_exercise_state_choose_model (QuoExerciseState *self, QuoModel model);
void quo_exercise_state_choose_answer (QuoExerciseState *self, guint nth);
void quo_exercise_state_describe (QuoExerciseState *self, QuoLinkState *ret_state);
void quo_exercise_state_restore (QuoExerciseState *self, const QuoLinkState *state);
QuoScenario *quo_exercise_state_play (QuoExerciseState *self);

/* exercise-words.c */
QuoModel quo_model_list_nth (guint nth, const char **ret_title, gboolean *ret_is_leading);
const char *quo_model_row_result (const QuoModelRow *row);
const char *quo_verdict_kind_sign (QuoVerdictKind kind);
char *quo_exercise_describe_error (const GError *error, guint *ret_line, guint *ret_column);

G_END_DECLS
