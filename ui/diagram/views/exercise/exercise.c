/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/views/exercise/exercise.h"

#include "base/each.h"
#include "diagram/shared/wrap.h"
#include "diagram/views/exercise/events.h"
#include "diagram/views/exercise/logs.h"
#include "scene/finish.h"
#include "scene/magnify.h"

#include <math.h>

/* Sizes are in px. */
#define TEXT_WIDTH 720.0 /* of the sentences, unless the view has a width */
#define LINE       19.0
#define GAP        14.0
#define COLUMN_GAP 28.0

#define LINES_MAX 1000

typedef struct
{
  const char *kind;
  QuoExercisePainter paint;
  const char *view; /* the id of the view of a run that the picture resembles */
  /* Returns a sentence on the selected items, or NULL. It may be NULL itself. */
  char *(*describe_selection) (const QuoExerciseView *view);
  /* Likewise, on a part of the question that the picture only numbers. */
  char *(*describe_given) (const QuoExerciseView *view);
} ExercisePicture;

static const ExercisePicture painters[] = {
  { "events", quo_events_paint, "space-time", quo_events_describe_selection,
    quo_events_describe_given },
  { "logs", quo_exercise_paint_logs, "logs" },
};

static const ExercisePicture *
find_picture (const QuoTypedExercise *exercise)
{
  for (guint i = 0; i < G_N_ELEMENTS (painters); i++)
    if (g_str_equal (painters[i].kind, exercise->kind->id))
      return &painters[i];
  g_assert_not_reached ();
}

/* Returns the only view that an export of @exercise may ask for. */
const char *
quo_exercise_view_id (const QuoTypedExercise *exercise)
{
  return find_picture (exercise)->view;
}

/* Returns the height of the text, which is wrapped to the width of @box. */
static double
draw_text (QuoScene *scene, const char *text, QuoStyle style, QuoBox box)
{
  QuoPen pen
    = { .style = style, .font = style == QUO_STYLE_TEXT_STRONG ? QUO_FONT_STRONG : QUO_FONT_BODY };
  guint n = 0;
  g_auto (GStrv) lines
    = quo_wrap_text (quo_scene_get_metrics (scene), pen.font, text, box.width, LINES_MAX, &n);

  for (guint i = 0; i < n; i++)
    quo_scene_add_text (scene, &pen, box.x, box.y + LINE * (i + 0.75), lines[i]);
  return n * LINE;
}

/* Fills as many columns as fit, each from top to bottom. Returns their height. */
static double
draw_entries (QuoScene *scene, const GPtrArray *entries, QuoStyle style, double top, double width)
{
  double widest = 0, height = 0, y = 0;

  quo_each_pointer (const char, entry, entries)
    widest = MAX (widest,
                  quo_metrics_get_width (quo_scene_get_metrics (scene), QUO_FONT_STRONG, 0, entry));
  widest = MIN (ceil (widest) + 1, width);

  guint n_columns = (guint) ((width + COLUMN_GAP) / (widest + COLUMN_GAP));
  guint n_rows = (entries->len + n_columns - 1) / n_columns;

  for (guint i = 0; i < entries->len; i++)
    {
      guint column = i / n_rows;

      y = i % n_rows == 0 ? 0 : y;
      y += draw_text (scene, entries->pdata[i], style,
                      (QuoBox){ (float) (column * (widest + COLUMN_GAP)), (float) (top + y),
                                (float) widest });
      height = MAX (height, y);
    }
  return height;
}

/* Returns the height of the sentences on the question and the selection, which stand right below
 * the picture. */
static double
draw_notes (const QuoExerciseView *view, double width, QuoScene *scene)
{
  const ExercisePicture *picture = find_picture (view->exercise);
  g_autofree char *given = picture->describe_given != NULL ? picture->describe_given (view) : NULL;
  g_autofree char *text = picture->describe_selection != NULL && !view->hides_answer
                            ? picture->describe_selection (view)
                            : NULL;
  double y = given != NULL || text != NULL ? GAP / 2 : 0;

  if (given != NULL)
    y += draw_text (scene, given, QUO_STYLE_TEXT, (QuoBox){ 0, (float) y, (float) width });
  if (text != NULL)
    y += draw_text (scene, text, view->selected >= 0 ? QUO_STYLE_TEXT_STRONG : QUO_STYLE_TEXT_MUTED,
                    (QuoBox){ 0, (float) y, (float) width });
  return y;
}

/* Returns the height of the answers that @view shows. */
static double
draw_answers (const QuoExerciseView *view, double width, QuoScene *scene)
{
  /* Among all answers, only the headlines stand out. */
  QuoStyle strong = view->answer != NULL ? QUO_STYLE_TEXT_STRONG : QUO_STYLE_TEXT;
  double y = draw_notes (view, width, scene);

  quo_each_pointer (const QuoExerciseAnswer, answer, view->exercise->answers)
    {
      if (view->hides_answer || (view->answer != NULL ? view->answer != answer : answer->is_hint))
        continue;
      y += y > 0 ? GAP / 2 : GAP;
      if (view->answer == NULL)
        y += draw_text (scene, answer->headline, QUO_STYLE_TEXT_STRONG,
                        (QuoBox){ 0, (float) y, (float) width });
      if (!answer->draws_entries && answer->entries->len > 0)
        y += draw_entries (scene, answer->entries, strong, y, width) + GAP / 2;
      quo_each (const QuoExerciseSentence, sentence, answer->sentences)
        y += draw_text (scene, sentence->text, sentence->is_strong ? strong : QUO_STYLE_TEXT,
                        (QuoBox){ 0, (float) y, (float) width });
    }
  return y;
}

/**
 * quo_exercise_draw:
 * @ret_factor: (out) (optional): if given, a picture that exceeds the width of @view shrinks to it,
 *   by this factor; the sentences keep their size
 *
 * Draws the picture, and below it the sentences of one answer, or those of all under their
 * headlines. The question and the basis are left to the caller.
 *
 * Returns: (transfer full): a scene without margins, with its size set
 */
QuoScene *
quo_exercise_draw (const QuoExerciseView *view, QuoMetrics *metrics, double *ret_factor)
{
  g_autoptr (QuoScene) text = quo_scene_new (metrics);
  QuoScene *scene = quo_scene_new (metrics);
  double width = view->width > 0 ? view->width : TEXT_WIDTH;
  double text_height = draw_answers (view, width, text);
  QuoExerciseView above = *view;

  above.height = view->height > 0 ? MAX (view->height - text_height, 1) : 0;

  QuoPoint size = find_picture (view->exercise)->paint (&above, scene);

  if (ret_factor != NULL)
    {
      *ret_factor = fmin (width / size.x, 1);
      quo_scene_magnify (scene, *ret_factor);
      size = (QuoPoint){ (float) (size.x * *ret_factor), (float) (size.y * *ret_factor) };
    }
  quo_scene_append (scene, text, 0, size.y);
  quo_scene_set_size (scene, MAX (size.x, width), size.y + text_height);
  return scene;
}
