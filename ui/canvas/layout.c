/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A diagram goes through the whole trace when it is made, and when it folds otherwise. For
 * a long run that takes many frames, as does the search for the positions of many cards. A
 * thread does that work while the view has no diagram. */

#include "base/gettext.h"
#include "canvas/canvas-private.h"
#include "canvas/viewport/viewport.h"
#include "diagram/pages/registry.h"
#include "diagram/views/algorithm/algorithm.h"
#include "diagram/views/exercise/exercise.h"
#include "diagram/views/network/pin.h"
#include "document/onward.h"
#include "document/wait.h"

/* So many events are laid out in about 4 ms. */
#define EVENTS_AT_ONCE 20000

typedef struct
{
  const QuoDiagramClass *klass;
  QuoRun *run;
  QuoMetrics *metrics;
  QuoView view;
  gboolean follows;
  QuoDiagram *diagram;
  QuoScenario *scenario;  /* has the positions of the nodes; or NULL */
  QuoDocument *previewer; /* whose preview is held; or NULL */
  gpointer seating;       /* that the cards keep during that preview; or NULL */
  QuoLaneMap *frozen;     /* owns view.frozen */
} Layout;

static void
layout_free (gpointer data)
{
  Layout *layout = data;

  g_clear_pointer (&layout->diagram, quo_diagram_free);
  g_clear_pointer (&layout->view.content.expanded, g_array_unref);
  g_clear_pointer (&layout->view.content.focus, quo_relevance_unref);
  g_clear_pointer (&layout->view.content.find, quo_find_unref);
  g_clear_pointer (&layout->view.content.verdicts, quo_verdicts_unref);
  g_clear_pointer (&layout->scenario, quo_scenario_unref);
  g_clear_pointer (&layout->previewer, quo_document_release_preview);
  g_free (layout->seating);
  g_clear_pointer (&layout->frozen, quo_lane_map_free);
  quo_metrics_unref (layout->metrics);
  quo_run_release (layout->run);
  g_free (layout);
}

static gboolean
is_graph (const QuoDiagramClass *klass)
{
  return klass == quo_diagram_class_find ("network");
}

/* The graph keeps the routes that it has drawn. The view's time, selection and search may still
 * be those of the previous run. */
static void
find_routes (const Layout *layout)
{
  g_autoptr (QuoScene) scene = quo_scene_new (layout->metrics);
  QuoView view = layout->view;

  view.interaction.time = MIN (view.interaction.time, quo_run_end (layout->run));
  view.interaction.selected = view.interaction.selected_second = view.interaction.hovered = 0;
  view.content.find = NULL;
  quo_diagram_draw (layout->diagram, &view, scene);
}

/* Returns @input, which holds the diagram. */
static gpointer
work (QuoJob *job, gpointer input, GError **error)
{
  Layout *layout = input;

  if (layout->diagram == NULL)
    layout->diagram = quo_diagram_new (layout->klass, layout->run, layout->metrics);
  quo_diagram_arrange (layout->diagram, layout->scenario);
  if (layout->seating != NULL)
    quo_network_reuse_seating (layout->diagram, layout->seating);
  if (!quo_job_is_cancelled (job))
    quo_diagram_prepare (layout->diagram, &layout->view);
  if (!quo_job_is_cancelled (job) && is_graph (layout->klass))
    find_routes (layout);
  /* A figure fits its row to the view when it is first measured. */
  if (!quo_job_is_cancelled (job) && quo_diagram_class_tells_story (layout->klass))
    quo_diagram_extent (layout->diagram, &layout->view, &(double){ 0 }, &(double){ 0 });
  if (layout->klass == &quo_algorithm_diagram)
    quo_algorithm_view_read (layout->diagram, &layout->view, quo_job_cancel_flag (job));
  return layout;
}

/* Returns whether a thread has to read the step before it can be drawn. */
gboolean
quo_canvas_lacks_step (QuoCanvas *self)
{
  return quo_canvas_shows_steps (self) && self->diagram != NULL
         && !quo_algorithm_view_is_quick (self->diagram, &self->view);
}

/* Fits, scrolls and redraws the view after the layout has changed. */
static void
settle (QuoCanvas *self, gboolean follows)
{
  if (quo_canvas_lacks_step (self))
    {
      quo_canvas_lay_out (self, follows);
      return;
    }
  if (self->diagram != NULL)
    {
      quo_diagram_arrange (self->diagram, quo_document_scenario (self->document));
      quo_freeze_apply (self, self->diagram);
    }
  quo_viewport_settle (self, follows);
  quo_canvas_thaw (self);
  quo_canvas_tell (self);
  g_signal_emit_by_name (self, "laid-out");
  g_signal_emit_by_name (self, "content-changed");
}

static void
on_done (gpointer result, const GError *error, gpointer user_data)
{
  QuoCanvas *self = user_data;
  Layout *layout = result;
  gboolean is_cancelled = quo_job_is_cancelled (self->job);

  g_clear_pointer (&self->job, quo_job_stop);
  self->diagram = g_steal_pointer (&layout->diagram);
  self->laid_out = self->klass;
  /* The preview goes on with the frame that shows this diagram. */
  if (layout->previewer != NULL && quo_canvas_is (self, QUO_CANVAS_IS_SHOWN))
    {
      self->previewers = g_slist_prepend (self->previewers, g_steal_pointer (&layout->previewer));
      quo_canvas_call (self, request_tick);
    }
  settle (self, layout->follows);
  if (is_cancelled)
    g_signal_emit_by_name (self, "cancelled");
}

static void
start (QuoCanvas *self, QuoRun *run, gboolean follows)
{
  Layout *layout = g_new (Layout, 1);

  quo_scene_clear (self->scene);
  *layout = (Layout){
    .follows = follows, .klass = self->klass, .run = quo_run_hold (run),
    .metrics = quo_metrics_ref (self->metrics), .view = self->view,
    .diagram = g_steal_pointer (&self->diagram),
  };
  if (layout->view.content.expanded != NULL)
    g_array_ref (layout->view.content.expanded);
  layout->view.interaction.emphasized = NULL;
  /* Only a figure is prepared differently during a drag. */
  if (self->view.interaction.frozen != NULL && self->view.interaction.frozen->layout != NULL)
    layout->frozen = quo_lane_map_transform (self->view.interaction.frozen, 1, 0, 0);
  layout->view.interaction.frozen = layout->frozen;
  if (layout->view.content.focus != NULL)
    quo_relevance_ref (layout->view.content.focus);
  if (layout->view.content.find != NULL)
    quo_find_ref (layout->view.content.find);
  if (layout->view.content.verdicts != NULL)
    quo_verdicts_ref (layout->view.content.verdicts);
  if (quo_document_scenario (self->document) != NULL)
    layout->scenario = quo_scenario_ref (quo_document_scenario (self->document));
  if (quo_document_is_previewing (self->document))
    {
      layout->previewer = self->document;
      layout->seating = quo_network_duplicate_seating (quo_freeze_seating (self));
      quo_document_hold_preview (self->document);
    }
  self->job = quo_job_start (work, layout, layout_free, NULL, on_done, self);
  /* Only this view is slow, since it simulates the run again up to its step. */
  if (quo_canvas_shows_steps (self))
    quo_document_await_job (self->document, self->job, _ ("Finding the step…"));
  quo_canvas_invalidate (self);
}

static gboolean
needs_thread (QuoCanvas *self, QuoRun *run)
{
  if (quo_canvas_lacks_step (self))
    return TRUE;
  if (self->klass == &quo_exercise_diagram)
    return self->diagram == NULL && quo_exercise_diagram_is_slow (run);
  /* Time waits for a thread, so only a figure has one: untangling it can take several frames. */
  if (quo_document_is_going_on (self->document))
    return self->diagram == NULL && quo_diagram_class_tells_story (self->klass);
  if (quo_run_n_events (run) > EVENTS_AT_ONCE)
    return self->diagram == NULL || self->klass->prepare != NULL;
  return self->diagram == NULL && is_graph (self->klass) && quo_network_has_many_cards (run);
}

/* Makes the diagram if there is none, and brings it in line with what is folded. */
void
quo_canvas_lay_out (QuoCanvas *self, gboolean follows)
{
  QuoRun *run = self->document != NULL ? quo_document_run (self->document) : NULL;
  /* The pane chooses another view when the document that is opened has nothing for this
   * one; until then there is nothing to show. */
  gboolean is_offered = run != NULL && self->klass != NULL && self->klass->is_offered (run);

  quo_canvas_drop_layout (self);
  if (is_offered && needs_thread (self, run))
    {
      start (self, run, follows);
      return;
    }
  if (is_offered && self->diagram == NULL)
    self->diagram = quo_diagram_new (self->klass, run, self->metrics);
  self->laid_out = is_offered ? self->klass : NULL;
  settle (self, follows);
}

/* Abandons the layout. Its thread keeps the metrics, so the view gets new ones. */
void
quo_canvas_drop_layout (QuoCanvas *self)
{
  if (self->job == NULL)
    return;
  g_clear_pointer (&self->job, quo_job_stop);
  quo_scene_unref (self->scene);
  quo_metrics_unref (self->metrics);
  self->metrics = self->host->new_metrics ();
  self->scene = quo_scene_new (self->metrics);
}

/* Lays out a new diagram of the same run, where the view stands. */
void
quo_canvas_remake_diagram (QuoCanvas *self)
{
  g_clear_pointer (&self->diagram, quo_diagram_free);
  quo_canvas_lay_out (self, FALSE);
}

/* After an edit, the host shows the previous graph until the next one is ready. It does the same for
 * any view of a run that is played on. */
gboolean
quo_canvas_keeps_picture (QuoCanvas *self)
{
  return self->laid_out == self->klass
         && (is_graph (self->klass)
             || (self->document != NULL && quo_document_is_going_on (self->document)));
}
