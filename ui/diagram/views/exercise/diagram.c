/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The view of a run that carries a typed exercise. No menu lists it. */

#include "diagram/views/exercise/exercise.h"

#include "base/each.h"
#include "base/gettext.h"
#include "scene/finish.h"
#include "scene/magnify.h"

#include <string.h>

#define MARGIN 18.0 /* px */

/* So much text is wrapped within a few frames, in any script. */
#define SHORT_TEXT_BYTES 4096

/* What the drawing depends on. */
typedef struct
{
  double width, height, zoom;
  int selected, second;
  guint hidden;
  gboolean is_picture;
} ExerciseCacheKey;

typedef struct
{
  QuoRun *run;
  QuoMetrics *metrics;
  QuoScene *scene; /* or NULL */
  ExerciseCacheKey key;
} ExerciseDiagram;

static gboolean
is_offered (QuoRun *run)
{
  return quo_run_typed_exercise (run) != NULL;
}

static gpointer
create (QuoRun *run, QuoMetrics *metrics)
{
  return g_memdup2 (&(ExerciseDiagram){ run, metrics }, sizeof (ExerciseDiagram));
}

static void
destroy (gpointer data)
{
  ExerciseDiagram *self = data;

  g_clear_pointer (&self->scene, quo_scene_unref);
  g_free (self);
}

static gboolean
are_equal (const ExerciseCacheKey *a, const ExerciseCacheKey *b)
{
  return a->width == b->width && a->height == b->height && a->zoom == b->zoom
         && a->selected == b->selected && a->second == b->second && a->hidden == b->hidden
         && a->is_picture == b->is_picture;
}

/* Returns all of the content, without its margins. */
static QuoScene *
ensure_scene (ExerciseDiagram *self, const QuoView *view)
{
  ExerciseCacheKey key = { MAX (view->viewport.width - 2 * MARGIN, 0),
                           MAX (view->viewport.height - 2 * MARGIN, 0),
                           quo_view_zoom (view),
                           quo_exercise_item (view->interaction.selected),
                           quo_exercise_item (view->interaction.selected_second),
                           view->content.hidden,
                           view->content.is_picture };

  if (self->scene != NULL && are_equal (&key, &self->key))
    return self->scene;

  QuoExerciseView wanted = { .exercise = quo_run_typed_exercise (self->run),
                             .answer = quo_run_exercise_answer (self->run),
                             .hides_answer = !quo_view_shows (view, QUO_FIGURE_VERDICT),
                             .width = key.width,
                             .height = key.height,
                             .hidden = key.hidden,
                             .is_interactive = !key.is_picture,
                             .selected = key.selected,
                             .second = key.second };

  g_clear_pointer (&self->scene, quo_scene_unref);
  self->scene = quo_exercise_draw (&wanted, self->metrics, NULL);
  self->key = key;
  if (key.zoom != 1)
    quo_scene_magnify (self->scene, key.zoom);
  return self->scene;
}

static void
prepare (gpointer self, const QuoView *view)
{
  ensure_scene (self, view);
}

static void
extent (gpointer self, const QuoView *view, double *ret_width, double *ret_height)
{
  QuoScene *content = ensure_scene (self, view);
  double zoom = quo_view_zoom (view);

  *ret_width = MAX (zoom * quo_scene_get_width (content) + 2 * MARGIN, view->viewport.width);
  *ret_height = MAX (zoom * quo_scene_get_height (content) + 2 * MARGIN, view->viewport.height);
}

static void
draw (gpointer self, const QuoView *view, QuoScene *scene)
{
  QuoScene *content = ensure_scene (self, view);
  double x = MARGIN - view->viewport.x, y = MARGIN - view->viewport.y;

  quo_scene_append (scene, content, x, y);
  quo_scene_shift (content, -x, -y);
}

/* Whether @run shows an answer with so much text that another thread should lay it out. */
gboolean
quo_exercise_diagram_is_slow (QuoRun *run)
{
  const QuoExerciseAnswer *answer = quo_run_exercise_answer (run);
  gsize n_bytes = 0;

  if (answer == NULL)
    return FALSE;
  quo_each_pointer (const char, entry, answer->entries)
    n_bytes += strlen (entry);
  quo_each (const QuoExerciseSentence, sentence, answer->sentences)
    n_bytes += strlen (sentence->text);
  return n_bytes > SHORT_TEXT_BYTES;
}

const QuoDiagramClass quo_exercise_diagram = {
  .id = "exercise",
  .title = N_ ("Exercise"),
  .summary = N_ ("A typed exercise, with the reasons for its answer"),
  .is_offered = is_offered,
  .create = create,
  .destroy = destroy,
  .prepare = prepare,
  .extent = extent,
  .draw = draw,
};
