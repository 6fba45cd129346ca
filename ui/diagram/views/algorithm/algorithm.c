/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Keeps the step that is shown, and fits its card into the view. */

#include "diagram/views/algorithm/algorithm-private.h"

#include "answer/experiment/without-rule.h"
#include "base/each.h"
#include "base/gettext.h"
#include "diagram/classes-private.h"
#include "diagram/shared/edit-controls.h"
#include "run/language.h"
#include "scene/finish.h"
#include "scene/magnify.h"
#include "scene/words.h"

#include <math.h>

#define NATURAL_WIDTH  760.0
#define NATURAL_HEIGHT 240.0
#define MOVING_HEIGHT  600.0 /* holds the cards of all frames or panels */
#define WIDTH_MIN      280.0
#define WIDTH_MAX      900.0
#define COMPACT_WIDTH  720.0
#define ROOMY_ROW      26.0
#define REACH_MAX      11U /* covers a listing of twelve lines */

#define ZOOM_MIN 0.5
#define ZOOM_MAX 4.0
/* The smaller one makes the text 14 px high. */
#define LESSON_ZOOM_MIN 1.1
#define LESSON_ZOOM_MAX 1.4

typedef struct
{
  QuoRun *run;
  QuoMetrics *metrics;
  QuoStepper *stepper;
  QuoAlgorithmStep *step; /* that was read last, or NULL */
  GPtrArray *effects;     /* QuoBugEffect of each disabled rule; NULL until they are known */
} AlgorithmView;

/* An imported trace does not say which events belong to one handler. */
static gboolean
algorithm_is_offered (QuoRun *run)
{
  return quo_run_scenario (run) != NULL && quo_run_trace (run) != NULL;
}

static gpointer
algorithm_create (QuoRun *run, QuoMetrics *metrics)
{
  AlgorithmView *self = g_new (AlgorithmView, 1);

  *self = (AlgorithmView){ run, metrics, quo_stepper_new (run), NULL };
  return self;
}

static void
forget_step (gpointer data)
{
  AlgorithmView *self = data;

  g_clear_pointer (&self->step, quo_algorithm_step_free);
}

static void
algorithm_destroy (gpointer data)
{
  AlgorithmView *self = data;

  forget_step (self);
  g_clear_pointer (&self->effects, g_ptr_array_unref);
  quo_stepper_free (self->stepper);
  g_free (self);
}

static gboolean
has_step (const AlgorithmView *self, guint32 first)
{
  return self->step != NULL && self->step->first == first;
}

static const QuoAlgorithmStep *
read_step (AlgorithmView *self, const QuoView *view, const volatile gint *is_cancelled)
{
  gboolean is_compared
    = view->content.is_picture && !view->content.never_checks && view->content.staging == NULL;
  guint32 first = QUO_NO_EVENT;

  if (is_compared && self->effects == NULL)
    self->effects = quo_run_bug_effects (self->run, is_cancelled);
  if (is_compared && self->effects != NULL)
    first = quo_algorithm_choose_change (self->effects, view);
  if (first == QUO_NO_EVENT)
    first = quo_algorithm_choose_step (self->run, self->stepper, view);
  if (!has_step (self, first))
    forget_step (self);
  if (self->step == NULL && first != QUO_NO_EVENT)
    self->step = quo_stepper_read (self->stepper, first, is_cancelled);
  return self->step;
}

/* Returns whether @view can be drawn within a frame. If not, a thread should read its step. */
gboolean
quo_algorithm_view_is_quick (QuoDiagram *diagram, const QuoView *view)
{
  AlgorithmView *self = quo_diagram_get_state (diagram, &quo_algorithm_diagram);
  guint32 first = quo_algorithm_choose_step (self->run, self->stepper, view);

  return first == QUO_NO_EVENT || has_step (self, first)
         || quo_stepper_is_quick (self->stepper, first);
}

/**
 * quo_algorithm_view_read:
 * @is_cancelled: (nullable): stops the work
 *
 * Returns: (transfer none) (nullable): the step of @view, until the next call on @diagram
 */
const QuoAlgorithmStep *
quo_algorithm_view_read (QuoDiagram *diagram,
                         const QuoView *view,
                         const volatile gint *is_cancelled)
{
  QUO_IN_RUN_LANGUAGE (quo_diagram_run (diagram));

  return read_step (quo_diagram_get_state (diagram, &quo_algorithm_diagram), view, is_cancelled);
}

/* Returns an event that a thread should read before @view is drawn, or QUO_NO_EVENT. */
guint32
quo_algorithm_view_find_unread (QuoDiagram *diagram, const QuoView *view)
{
  AlgorithmView *self = quo_diagram_get_state (diagram, &quo_algorithm_diagram);

  return quo_algorithm_find_unread (self->run, self->stepper, view);
}

/* Takes @stepper, which is for the same run, and gives the caller the previous one. A thread can
 * then advance that one while the diagram stays usable. */
QuoStepper *
quo_algorithm_view_swap_stepper (QuoDiagram *diagram, QuoStepper *stepper)
{
  AlgorithmView *self = quo_diagram_get_state (diagram, &quo_algorithm_diagram);
  QuoStepper *previous = self->stepper;

  self->stepper = stepper;
  return previous;
}

/* Returns a new step for @event, or NULL if reading it would take long. */
QuoAlgorithmStep *
quo_algorithm_view_peek (QuoDiagram *diagram, guint32 event)
{
  QUO_IN_RUN_LANGUAGE (quo_diagram_run (diagram));

  AlgorithmView *self = quo_diagram_get_state (diagram, &quo_algorithm_diagram);

  return quo_stepper_is_quick (self->stepper, event) ? quo_stepper_read (self->stepper, event, NULL)
                                                     : NULL;
}

/* The window compares the runs in the background, and passes on the QuoBugEffect of each rule. */
void
quo_algorithm_view_set_effects (QuoDiagram *diagram, GPtrArray *effects)
{
  AlgorithmView *self = quo_diagram_get_state (diagram, &quo_algorithm_diagram);

  g_ptr_array_ref (effects);
  g_clear_pointer (&self->effects, g_ptr_array_unref);
  self->effects = effects;
}

static QuoStepCard
make_card (AlgorithmView *self, const QuoView *view)
{
  QuoStepCard card = { .run = self->run,
                       .step = read_step (self, view, NULL),
                       .row = ROOMY_ROW,
                       .is_compact = view->content.staging != NULL,
                       .has_switches = quo_view_has_edit_controls (view) };

  if (self->effects == NULL || card.step == NULL)
    return card;
  quo_each_pointer (const QuoBugEffect, effect, self->effects)
    if (effect->change_event >= card.step->first && effect->change_event <= card.step->last)
      {
        card.is_first_change = TRUE;
        card.changed_rule = effect->change_rule;
      }
  return card;
}

/* Zooming enlarges the text, which then wraps within the same width. */
static QuoScene *
draw_zoomed (const AlgorithmView *self, const QuoView *view, QuoStepCard *card, double zoom)
{
  double widest = card->is_compact ? COMPACT_WIDTH : WIDTH_MAX;

  card->width = view->viewport.width > 0
                  ? floor (CLAMP (view->viewport.width / zoom, WIDTH_MIN, widest))
                  : NATURAL_WIDTH;
  card->height = view->viewport.height / zoom;

  QuoScene *scene = quo_step_card_draw (card, self->metrics);
  double height = quo_scene_get_height (scene);

  quo_scene_magnify (scene, zoom);
  quo_scene_set_size (scene, card->width * zoom, height * zoom);
  return scene;
}

/* A card that is too high gets closer lines. Lessons, presentations and animations can neither
 * scroll nor shrink, so they then omit the lines farthest from the deciding one. */
static QuoScene *
draw_card (AlgorithmView *self, const QuoView *view)
{
  QuoStepCard card = make_card (self, view);
  gboolean is_lesson = view->content.staging != NULL;
  gboolean may_omit
    = is_lesson
      || (view->content.is_picture && (view->interaction.is_moving || view->content.is_presented));
  guint n_attempts = may_omit ? REACH_MAX + 2 : 1;
  double zoom = is_lesson ? LESSON_ZOOM_MIN : CLAMP (quo_view_zoom (view), ZOOM_MIN, ZOOM_MAX);
  gboolean is_large = is_lesson && view->viewport.width >= NATURAL_WIDTH;
  QuoScene *scene = draw_zoomed (self, view, &card, is_large ? LESSON_ZOOM_MAX : zoom);

  for (guint i = 0; i < n_attempts && view->viewport.height > 0
                    && quo_scene_get_height (scene) > view->viewport.height;
       i++)
    {
      card.row = QUO_STEP_ROW - 1;
      card.is_abridged = i > 0;
      card.reach = REACH_MAX + 1 - i;
      quo_scene_unref (scene);
      scene = draw_zoomed (self, view, &card, zoom);
    }
  return scene;
}

static void
algorithm_extent (gpointer data, const QuoView *view, double *ret_width, double *ret_height)
{
  g_autoptr (QuoScene) card = draw_card (data, view);
  gboolean is_frame
    = (view->content.is_picture && view->interaction.is_moving) || view->viewport.n_panels > 1;
  double natural = is_frame ? MOVING_HEIGHT : NATURAL_HEIGHT;

  *ret_width = MAX (quo_scene_get_width (card), view->viewport.width);
  *ret_height = MAX (quo_scene_get_height (card),
                     view->viewport.height > 0 ? view->viewport.height : natural);
}

static void
algorithm_draw (gpointer data, const QuoView *view, QuoScene *scene)
{
  AlgorithmView *self = data;
  g_autoptr (QuoScene) card = draw_card (self, view);
  double margin = floor (MAX (view->viewport.width - quo_scene_get_width (card), 0) / 2);

  quo_scene_append (scene, card, margin - view->viewport.x, -view->viewport.y);
  if (self->step != NULL)
    {
      g_autofree char *text = quo_algorithm_step_to_text (self->step);

      quo_scene_say (scene, g_strchomp (text));
    }
}

const QuoDiagramClass quo_algorithm_diagram = {
  .id = "algorithm",
  .title = N_ ("Algorithm"),
  .summary = N_ ("The rules that a node applied in one step, and the values that it compared"),
  .fills = TRUE,
  .is_offered = algorithm_is_offered,
  .create = algorithm_create,
  .destroy = algorithm_destroy,
  .extent = algorithm_extent,
  .draw = algorithm_draw,
  .extended = forget_step,
};
