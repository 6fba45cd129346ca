/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the painter of a kind of exercise is asked to draw. */

#include "exercise/exercise.h"
#include "scene/scene.h"
#include "trace/thing.h"

G_BEGIN_DECLS

typedef struct
{
  const QuoTypedExercise *exercise;
  const QuoExerciseAnswer *answer; /* NULL: all of them, as in a key */
  gboolean hides_answer;           /* no shape, text or title may give any answer away */
  double width, height;            /* px to aim at, which a large exercise exceeds; 0: any */
  guint hidden;                    /* of QuoFigurePart */
  gboolean is_interactive;         /* items can be selected */
  int selected, second;            /* items, or -1 */
  guint n_revealed; /* on a slide: so many events of the total order are drawn; otherwise 0 */
} QuoExerciseView;

/* Draws from (0, 0), and returns the size of what it drew. */
typedef QuoPoint (*QuoExercisePainter) (const QuoExerciseView *view, QuoScene *scene);

/* Returns the id of the shapes that select @item. As an event, the keyboard reaches it. */
static inline guint64
quo_exercise_thing (guint item)
{
  return quo_thing_id (QUO_THING_EVENT, item);
}

/* Returns the item of @thing, or -1. */
static inline int
quo_exercise_item (guint64 thing)
{
  return quo_thing_kind (thing) == QUO_THING_EVENT ? (int) quo_thing_index (thing) : -1;
}

G_END_DECLS
