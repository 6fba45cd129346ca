/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The default figure of a lesson: the held picture of its decisive beat. */

#include "diagram/pages/lesson/still.h"

#include "base/gettext.h"
#include "diagram/pages/lesson/beats-private.h"
#include "diagram/pages/picture/picture.h"
#include "diagram/pages/registry.h"
#include "scene/finish.h"
#include "scene/magnify.h"

#include <math.h>

/* The smallest text of a lesson, px. */
#define SMALL_TEXT 14.0

#define STRIP_NODES_MAX 3

typedef struct
{
  QuoLessonBeats *beats;
  QuoLessonBeat *beat;
  gboolean has_operations; /* more than one, in a cluster that leaves room for them */
} Still;

static gboolean
still_is_offered (QuoRun *run)
{
  QuoScenario *scenario = quo_run_scenario (run);

  for (guint i = 0; quo_scenario_is_lesson (scenario) && i < quo_scenario_n_story (scenario); i++)
    if (quo_run_has_step (run, i))
      return TRUE;
  return FALSE;
}

/* The ladder and a changed setting are not about the run, and a puzzle or a question withholds its point. */
static gboolean
shows_result (const QuoLessonBeat *beat)
{
  return !beat->staging.is_question && beat->told->check < 0
         && (beat->setting == NULL || beat->told->is_decisive)
         && quo_diagram_class_shows_run (beat->view);
}

static gpointer
still_create (QuoRun *run, QuoMetrics *metrics)
{
  Still *self = g_new (Still, 1);
  QuoControls *controls = quo_run_controls (run, NULL);

  self->beats = quo_lesson_beats_new (run, metrics, NULL, 0);
  self->beat = quo_lesson_beats_decisive (self->beats);
  for (guint i = quo_lesson_beats_count (self->beats); i-- > 0 && !shows_result (self->beat);)
    self->beat = quo_lesson_beats_nth (self->beats, i);
  if (self->beat->told->has_controls && controls != NULL && quo_controls_count (controls) > 0)
    {
      g_autoptr (QuoLessonBeats) lesson = self->beats;
      QuoLessonOutcome *outcome
        = quo_lesson_outcome_new (self->beat->run, controls,
                                  quo_controls_of_step (controls, self->beat->step));

      self->beats
        = quo_lesson_beats_new_for_outcome (lesson, self->beat->step, self->beat->run, outcome);
      self->beat = quo_lesson_beats_nth (self->beats, 0);
    }
  if (!quo_diagram_class_shows_run (self->beat->view))
    self->beat->view = quo_diagram_class_find ("network");
  /* A figure has its own title and caption, and no card of a rule. */
  g_clear_pointer (&((QuoBeatState *) self->beat)->ruling, quo_ruling_free);
  self->has_operations = quo_history_operations (quo_run_history (run))->n > 1
                         && quo_trace_n_nodes (quo_run_trace (run)) <= STRIP_NODES_MAX;
  return self;
}

static void
still_destroy (gpointer data)
{
  Still *self = data;

  quo_lesson_beats_free (self->beats);
  g_free (self);
}

static void
still_extent (gpointer data, const QuoView *view, double *ret_width, double *ret_height)
{
  *ret_width = view->viewport.width > 0 ? view->viewport.width : QUO_PICTURE_WIDTH;
  *ret_height = view->viewport.height > 0 ? view->viewport.height : QUO_PICTURE_HEIGHT;
}

static void
still_draw (gpointer data, const QuoView *view, QuoScene *scene)
{
  Still *self = data;
  QuoLessonBeat *beat = self->beat;
  double factor = QUO_PICTURE_SMALL_TEXT / SMALL_TEXT;
  g_autoptr (QuoScene) part = quo_scene_new (quo_scene_get_metrics (scene));

  /* A figure has no earlier steps, so the strip tells what the clients have done. */
  beat->staging.has_strip
    |= self->has_operations && beat->view == quo_diagram_class_find ("network");
  beat->staging.has_strip &= quo_view_shows (view, QUO_FIGURE_CARDS);
  quo_lesson_beat_prepare (beat);
  if (!quo_view_shows (view, QUO_FIGURE_VERDICT))
    g_clear_pointer (&((QuoBeatState *) beat)->all->problems, quo_problems_unref);

  QuoView staged = quo_lesson_beat_view (beat, beat->staging.to, view->viewport.width / factor,
                                         view->viewport.height / factor);

  quo_view_set_medium (&staged, QUO_MEDIUM_PICTURE);
  staged.content.hidden |= view->content.hidden & ~(guint) QUO_FIGURE_CARDS;
  quo_lesson_beat_draw (beat, &staged, part);
  quo_scene_magnify (part, factor);

  /* A lesson keeps room for the nodes of later steps. */
  double top = G_MAXDOUBLE, bottom = 0;

  for (guint i = 0; i < quo_scene_get_n_items (part); i++)
    {
      QuoBox box = quo_scene_get_bounds (part, i);

      top = MIN (top, box.y);
      bottom = MAX (bottom, box.y + box.height);
    }
  quo_scene_append (scene, part, 0,
                    top > 0 && top < bottom && bottom < view->viewport.height
                      ? round ((view->viewport.height - bottom - top) / 2)
                      : 0);
}

static void
still_arrange (gpointer data, QuoScenario *scenario)
{
  quo_diagram_arrange (quo_lesson_beat_diagram (((Still *) data)->beat), scenario);
}

const QuoDiagramClass quo_lesson_still_diagram = {
  .id = "figure",
  .title = N_ ("Figure"),
  .is_offered = still_is_offered,
  .create = still_create,
  .destroy = still_destroy,
  .extent = still_extent,
  .draw = still_draw,
  .arrange = still_arrange,
};
