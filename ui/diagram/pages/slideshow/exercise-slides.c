/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Typed events as slides: one for each event in the total order, which puts every send before its
 * receipts, and then one for each answer that adds to the diagram. */

#include "diagram/pages/slideshow/exercise-slides.h"

#include "base/each.h"
#include "base/gettext.h"
#include "base/sentences.h"
#include "diagram/pages/slideshow/page.h"
#include "diagram/shared/glyphs.h"
#include "diagram/views/exercise/events-layout.h"
#include "diagram/views/exercise/events.h"
#include "diagram/views/exercise/exercise.h"
#include "scenario/figure-parts.h"

#include <math.h>

/* In px of a slide of 1280 × 720. */
#define TEXT_SIZE_MAX    22.0
#define TEXT_SIZE_WARNED 16.0

#define EXCESS_MAX 0.001 /* of the room for the diagram; the margins take so much */

typedef struct
{
  GArray *views; /* of QuoExerciseView */
  GPtrArray *sentences;
} EventSteps;

/* Returns: (nullable): why the typed exercise of @run has no slides */
const char *
quo_exercise_object_to_slides (QuoRun *run, const QuoPicture *picture)
{
  const QuoTypedExercise *exercise = quo_run_typed_exercise (run);

  if (exercise->kind != &quo_events_kind)
    return _ ("An exercise on logs has no events, so it has no steps; export one still picture");
  if (((const QuoTypedEvents *) exercise->data)->impossible >= 0)
    return _ ("The given vectors are impossible, so they have no steps; export one still picture");
  if ((picture->hidden & QUO_FIGURE_VERDICT) != 0)
    return _ ("The steps of an exercise compute its answer, so they cannot hide it; export the "
              "question as one still picture");
  return NULL;
}

static void
add_step (EventSteps *steps, const QuoExerciseView *view, char *sentence)
{
  g_array_append_vals (steps->views, view, 1);
  g_ptr_array_add (steps->sentences, sentence);
}

static void
list_steps (QuoExerciseView view, EventSteps *steps)
{
  const QuoTypedEvents *events = view.exercise->data;

  for (guint i = 0; i < events->n_events; i++)
    {
      view.n_revealed = i + 1;
      add_step (steps, &view,
                quo_typed_events_explain (events, events->order[i],
                                          quo_events_shown_clocks (&view)));
    }
  quo_each_pointer (const QuoExerciseAnswer, answer, view.exercise->answers)
    {
      gboolean is_cut = g_str_equal (answer->id, QUO_EVENTS_CUT);

      if (!is_cut && !g_str_equal (answer->id, QUO_EVENTS_RELATION))
        continue;

      const char *reason = g_array_index (answer->sentences, QuoExerciseSentence, 0).text;

      view.answer = answer;
      add_step (steps, &view,
                is_cut ? quo_join_sentences (answer->headline, reason) : g_strdup (reason));
    }
}

/* Draws the diagram of @view for the room of @page, and returns the size that it takes there. */
static QuoPoint
paint (QuoExerciseView view, const QuoSlidePage *page, double scale, QuoScene *scene)
{
  view.width = page->room.width / scale;
  view.height = page->room.height / scale;
  quo_scene_set_scale (scene, scale);

  QuoPoint size = quo_events_paint (&view, scene);

  return quo_glyph_point (scale * size.x, scale * size.y);
}

/* Returns the largest scale up to @scale at which the diagram of @view fits @page. The distance of
 * the lanes changes the width that their events need, so one try is not always enough. */
static double
fit_scale (const QuoExerciseView *view, const QuoSlidePage *page, double scale)
{
  for (;;)
    {
      g_autoptr (QuoScene) scene = quo_scene_new (page->metrics);
      QuoPoint size = paint (*view, page, scale, scene);
      double excess = fmax (size.x / fmax (page->room.width, 1), size.y / page->room.height);

      if (excess < 1 + EXCESS_MAX)
        return scale;
      scale /= excess;
    }
}

/**
 * quo_exercise_draw_slides:
 * @run: with a typed exercise to which quo_exercise_object_to_slides() has no objection
 * @picture: has the size of a slide, the title, the hidden parts and the size of text
 *
 * Every event keeps its place on all slides.
 *
 * Returns: (transfer full) (element-type QuoScene): the slides, each with its sentence as its title
 */
GPtrArray *
quo_exercise_draw_slides (QuoRun *run, const QuoPicture *picture, QuoMetrics *metrics)
{
  g_return_val_if_fail (quo_exercise_object_to_slides (run, picture) == NULL, NULL);

  g_autoptr (QuoDiagram) diagram = quo_diagram_new (&quo_exercise_diagram, run, metrics);
  g_autoptr (GArray) views = g_array_new (FALSE, FALSE, sizeof (QuoExerciseView));
  g_autoptr (GPtrArray) sentences = g_ptr_array_new_with_free_func (g_free);
  GPtrArray *slides = g_ptr_array_new_with_free_func ((GDestroyNotify) quo_scene_unref);
  QuoSlidePage page;

  list_steps ((QuoExerciseView){ .exercise = quo_run_typed_exercise (run),
                                 .hidden = picture->hidden,
                                 .selected = -1,
                                 .second = -1 },
              &(EventSteps){ views, sentences });
  quo_slide_page_init (&page, diagram, picture, sentences, NULL);

  double text_size = picture->text_size > 0 ? picture->text_size : page.unit * TEXT_SIZE_MAX;
  double scale = fit_scale (&g_array_index (views, QuoExerciseView, 0), &page,
                            text_size / QUO_PICTURE_SMALL_TEXT);

  for (guint i = 0; i < views->len; i++)
    {
      g_autoptr (QuoScene) scene = quo_scene_new (metrics);
      g_autofree char *count = g_strdup_printf ("%u/%u", i + 1, views->len);

      paint (g_array_index (views, QuoExerciseView, i), &page, scale, scene);

      QuoScene *slide
        = quo_slide_page_draw (&page, scene, sentences->pdata[i], count, i + 1 == views->len);

      quo_picture_set_background (picture, slide);
      g_ptr_array_add (slides, slide);
    }
  quo_slide_page_clear (&page);
  return slides;
}

/* Returns: (transfer full) (nullable): a warning if the diagram on @slide has smaller text than
 *   @picture asks for, or than a lecture room needs */
char *
quo_exercise_describe_shrinkage (QuoScene *slide, const QuoPicture *picture)
{
  double unit = fmin (picture->width / QUO_PICTURE_WIDTH, picture->height / QUO_PICTURE_HEIGHT);
  double wanted = picture->text_size > 0 ? picture->text_size : unit * TEXT_SIZE_WARNED;
  double scale = quo_scene_get_scale (slide);

  if (scale >= wanted / QUO_PICTURE_SMALL_TEXT)
    return NULL;
  return g_strdup_printf (_ ("the diagram fits only with text of %.1f px; ask for one kind of "
                             "timestamp, or split the exercise"),
                          floor (10 * scale * QUO_PICTURE_SMALL_TEXT) / 10);
}
