/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "diagram/diagram-problems.h"
#include "diagram/classes-private.h"

#include "diagram/shared/axis/rows.h"
#include "diagram/shared/run-names.h"
#include "diagram/shared/subject.h"
#include "run/language.h"
#include "run/steps.h"
#include "scenario/touch-ups.h"
#include "story/playback/play-pace.h"
#include "story/relevance/live.h"
#include "scenario/focus.h"
#include "scenario/view.h"

/* In a longer run, the narration does not affect the levels of the whole run. */
#define TOLD_EVENTS_MAX 100000

/* The narration steps whose subject is added to the levels of the whole run. */
typedef enum
{
  TOLD_NONE,
  TOLD_NAMED, /* those with a “focus” */
  TOLD_ALL,
  TOLD_OPERATIONS /* no step: the window draws the workload instead */
} Told;

struct _QuoDiagram
{
  const QuoDiagramClass *klass;
  QuoRun                *run;
  QuoMetrics            *metrics;
  gpointer               self;
  QuoScenario           *arranged; /* whose positions are drawn; NULL: the run's own */
  QuoProblems           *problems; /* the run's own; NULL until they are looked for */
  guint                  model;    /* QuoView.model that the problems are for */
  QuoVerdicts           *verdicts; /* the verdicts that the problems are for */
  QuoRelevance          *blamed;   /* the run's levels with those problems; or NULL */
  Told                   told;     /* and with what the narration names */
  guint32                outcome;  /* and with this event, unless it is QUO_NO_EVENT */
  QuoRelevance          *live;     /* live_base, as the window draws it; or NULL */
  QuoRelevance          *live_base;
  QuoFind               *filter;   /* that was applied last; or NULL */
  QuoRelevance          *matches;  /* its levels */
};

/* Returns TRUE for all that has a trace: for diagrams that show something of every run. */
gboolean
quo_diagram_is_always_offered (QuoRun *run)
{
  return quo_run_trace (run) != NULL;
}

/**
 * quo_diagram_has_trace_view:
 * @id: of a view that shows what nodes did
 *
 * Returns: whether it has something to show of @run
 */
gboolean
quo_diagram_has_trace_view (QuoRun     *run,
                            const char *id)
{
  return quo_run_trace (run) != NULL &&
         quo_view_is_offered (id, quo_trace_declaration (quo_run_trace (run)));
}

/**
 * quo_diagram_new:
 * @run: kept until the diagram goes
 * @metrics: what texts are measured with
 *
 * Returns: (transfer full): a diagram of @run; what it has to lay out is laid out
 *   here and not while drawing
 */
QuoDiagram *
quo_diagram_new (const QuoDiagramClass *klass,
                 QuoRun                *run,
                 QuoMetrics            *metrics)
{
  g_return_val_if_fail (klass != NULL && run != NULL && metrics != NULL, NULL);

  QUO_IN_RUN_LANGUAGE (run);
  QuoDiagram *self = g_new0 (QuoDiagram, 1);
  self->klass = klass;
  self->run = quo_run_ref (run);
  self->metrics = quo_metrics_ref (metrics);
  quo_declare_run_names (run);
  self->self = klass->create (run, metrics);
  return self;
}

static void
forget_problems (QuoDiagram *self)
{
  g_clear_pointer (&self->problems, quo_problems_unref);
  g_clear_pointer (&self->verdicts, quo_verdicts_unref);
  g_clear_pointer (&self->blamed, quo_relevance_unref);
  g_clear_pointer (&self->live, quo_relevance_unref);
}

static void
forget_filter (QuoDiagram *self)
{
  g_clear_pointer (&self->matches, quo_relevance_unref);
  g_clear_pointer (&self->filter, quo_find_unref);
}

static gboolean
is_found (guint64  id,
          gpointer find)
{
  switch (quo_thing_kind (id))
    {
    case QUO_THING_EVENT:
      return quo_find_matches_whole (find, (guint32) quo_thing_index (id));
    case QUO_THING_OPERATION:
      return quo_find_matches_operation (find, (guint32) quo_thing_index (id));
    default:
      return FALSE;
    }
}

/* A filter hides only events and operations. Participants and actions stay. */
static gboolean
is_kept (guint64  id,
         gpointer find)
{
  return (quo_thing_kind (id) != QUO_THING_EVENT && quo_thing_kind (id) != QUO_THING_OPERATION)
         || is_found (id, find);
}

static gboolean
has_find (QuoDiagram    *self,
          const QuoView *view)
{
  return view->content.find != NULL &&
         quo_find_is_about (view->content.find, quo_run_trace (self->run),
                            quo_run_trace (self->run) == NULL ? quo_run_history (self->run)
                                                            : NULL);
}

/* Whether @view has the whole narration beside the run, which must then show what it names. */
static gboolean
tells_story (QuoDiagram    *self,
             const QuoView *view)
{
  QuoScenario *scenario = quo_run_scenario (self->run);

  return scenario != NULL && quo_scenario_n_story (scenario) > 0 && !view->content.is_bare &&
         !view->content.hides_future && quo_view_shows (view, QUO_FIGURE_NARRATION) &&
         quo_run_n_events (self->run) <= TOLD_EVENTS_MAX;
}

/* Adds to @levels the subject of the steps that are told. */
static void
raise_told (QuoDiagram   *self,
            QuoRelevance *levels)
{
  QuoScenario *scenario = quo_run_scenario (self->run);
  QuoTrace *trace = quo_run_trace (self->run);

  for (guint nth = 0; nth < quo_scenario_n_story (scenario); nth++)
    {
      if (!quo_run_has_step (self->run, nth))
        continue;

      g_autoptr(GPtrArray) filters = quo_scenario_focus (scenario, nth, trace);
      g_autoptr(QuoRelevance) step = filters != NULL || self->told == TOLD_ALL
                                       ? quo_relevance_new_for_step (self->run, nth) : NULL;
      guint32 end = quo_trace_find (trace, quo_run_story (self->run, nth)->at);

      for (guint32 i = 0; step != NULL && i < end; i++)
        if (quo_relevance_level (step, i) == QUO_LEVEL_SUBJECT)
          quo_relevance_raise (levels, i, QUO_LEVEL_SUBJECT);
    }
}

static Told
choose_told (QuoDiagram    *self,
             const QuoView *view)
{
  QuoScenario *scenario = quo_run_scenario (self->run);

  if (tells_story (self, view))
    return view->content.is_picture && !view->content.is_whole ? TOLD_ALL : TOLD_NAMED;
  /* A run without an end has its own samples. */
  return view->content.has_buttons && !view->content.is_picture && !view->content.hides_future
             && scenario != NULL && quo_scenario_until (scenario) != QUO_TIME_NEVER
           ? TOLD_OPERATIONS
           : TOLD_NONE;
}

/* Returns the outcome that the caption of a whole picture states, if the run's levels would only
 * count it; or else QUO_NO_EVENT. The problems of a selected model are always drawn. */
static guint32
find_routine_outcome (QuoDiagram    *self,
                      const QuoView *view)
{
  if (!view->content.is_picture || !view->content.is_whole || view->content.model > 0 ||
      quo_run_scenario (self->run) == NULL)
    return QUO_NO_EVENT;

  QuoAnchor anchor = quo_subject_find_anchor (self->run, view);
  QuoRelevance *levels = quo_run_relevance (self->run);

  if (!anchor.has_outcome || quo_relevance_level (levels, anchor.events[0]) > QUO_LEVEL_ROUTINE)
    return QUO_NO_EVENT;
  return anchor.events[0];
}

/* Returns the levels that rows are laid out by: those of the filter, of the caller, or of the
 * run with its narration, its outcome and the selected model. */
static QuoRelevance *
find_focus (QuoDiagram    *self,
            const QuoView *view)
{
  if (self->klass->rows == NULL || quo_run_trace (self->run) == NULL ||
      (!view->content.is_whole && quo_run_n_events (self->run) > QUO_ROWS_FOLDED_MAX))
    return view->content.focus;
  if (quo_view_is_filtered (view))
    {
      if (self->filter != view->content.find)
        {
          forget_filter (self);
          self->filter = quo_find_ref (view->content.find);
          self->matches = quo_relevance_new_for_filter (self->run, view->content.find);
        }
      return self->matches;
    }

  Told told = choose_told (self, view);
  guint32 outcome = find_routine_outcome (self, view);
  gboolean has_additions = told != TOLD_NONE || outcome != QUO_NO_EVENT ||
                           (view->content.model > 0 && quo_problems_count (view->content.problems) > 0);

  if (view->content.focus != NULL || view->content.problems != self->problems || !has_additions)
    return quo_view_relevance (view, self->run);
  if (self->blamed == NULL || self->told != told || self->outcome != outcome)
    {
      g_clear_pointer (&self->blamed, quo_relevance_unref);
      self->blamed = quo_relevance_new_for_problems (self->run, self->problems, QUO_LEVEL_SUBJECT);
      self->told = told;
      self->outcome = outcome;
      if (outcome != QUO_NO_EVENT)
        quo_relevance_raise_with_causes (self->blamed, outcome);
      if (told == TOLD_OPERATIONS)
        quo_relevance_raise_operations (self->blamed, quo_run_trace (self->run));
      else if (told != TOLD_NONE)
        raise_told (self, self->blamed);
    }
  return self->blamed;
}

/* The window keeps drawing the operations of a run without an end. */
static QuoRelevance *
make_live (QuoDiagram   *self,
           QuoRelevance *base)
{
  if (self->live == NULL || self->live_base != base)
    {
      g_clear_pointer (&self->live, quo_relevance_unref);
      self->live = quo_relevance_new_live (base);
      self->live_base = base;
    }
  return self->live;
}

/* Returns a copy of @view in which the problems and the focus are filled in. */
static QuoView
complete (QuoDiagram    *self,
          const QuoView *view)
{
  QuoView full = *view;
  QuoVerdicts *verdicts = view->content.model > 0 ? quo_view_verdicts (view, self->run) : NULL;

  g_assert (quo_view_has_medium (view));
  if (self->problems != NULL && (self->model != view->content.model || self->verdicts != verdicts))
    forget_problems (self);
  /* A search that was made for another run is ignored. */
  if (view->content.find != NULL && !has_find (self, view))
    {
      full.content.find = NULL;
      full.content.lowest = MIN (full.content.lowest, QUO_LEVEL_CONTEXT);
    }
  /* The focus depends on whether the caller's problems are the run's own. */
  if ((full.content.problems == NULL || full.content.focus == NULL) && self->problems == NULL)
    {
      self->problems = quo_problems_new_for_model (self->run, verdicts, (int) view->content.model - 1);
      self->model = view->content.model;
      self->verdicts = verdicts;
      if (self->verdicts != NULL)
        quo_verdicts_ref (self->verdicts);
    }
  if (full.content.problems == NULL)
    full.content.problems = self->problems;
  full.content.focus = find_focus (self, &full);
  if (full.content.focus != NULL && view->content.focus == NULL && !view->content.is_picture &&
      !quo_view_is_filtered (&full))
    full.content.focus = make_live (self, full.content.focus);
  return full;
}

/* Returns: (transfer full): a copy of the levels by which @view chooses its events. The run has a
 * trace. */
QuoRelevance *
quo_diagram_copy_levels (QuoDiagram    *self,
                         const QuoView *view)
{
  QuoView full = complete (self, view);

  return quo_relevance_new_copy (quo_view_relevance (&full, self->run));
}

/**
 * quo_diagram_prepare:
 * @view: what is drawn, expanded and searched for in the frames to come
 *
 * Goes through the trace now, so that those frames need not.
 */
void
quo_diagram_prepare (QuoDiagram    *self,
                     const QuoView *view)
{
  QUO_IN_RUN_LANGUAGE (self->run);

  if (self->klass->prepare == NULL)
    return;

  QuoView full = complete (self, view);
  self->klass->prepare (self->self, &full);
}

/* Returns the problems that are marked in @view. They are valid until the next call on @self. */
const QuoProblems *
quo_diagram_problems (QuoDiagram    *self,
                      const QuoView *view)
{
  g_return_val_if_fail (self != NULL && view != NULL, NULL);

  QUO_IN_RUN_LANGUAGE (self->run);

  return complete (self, view).content.problems;
}

/**
 * quo_diagram_free:
 * @self: (transfer full) (nullable):
 */
void
quo_diagram_free (QuoDiagram *self)
{
  if (self == NULL)
    return;
  self->klass->destroy (self->self);
  forget_problems (self);
  forget_filter (self);
  g_clear_pointer (&self->arranged, quo_scenario_unref);
  quo_metrics_unref (self->metrics);
  quo_run_unref (self->run);
  g_free (self);
}

/**
 * quo_diagram_class:
 *
 * Returns: the kind of diagram this is
 */
const QuoDiagramClass *
quo_diagram_class (QuoDiagram *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  return self->klass;
}

/**
 * quo_diagram_run:
 *
 * Returns: (transfer none): what it shows
 */
QuoRun *
quo_diagram_run (QuoDiagram *self)
{
  g_return_val_if_fail (self != NULL, NULL);

  return self->run;
}

QuoMetrics *
quo_diagram_metrics (QuoDiagram *self)
{
  return self->metrics;
}

/**
 * quo_diagram_extent:
 * @view: its size, zoom and spacing count, its offset does not; a size of 0 asks
 *   for the natural one
 * @ret_width: (out): of the whole content, px
 * @ret_height: (out): of the whole content, px
 */
void
quo_diagram_extent (QuoDiagram    *self,
                    const QuoView *view,
                    double        *ret_width,
                    double        *ret_height)
{
  g_return_if_fail (self != NULL && view != NULL);
  g_return_if_fail (ret_width != NULL && ret_height != NULL);

  QUO_IN_RUN_LANGUAGE (self->run);
  QuoView full = complete (self, view);
  self->klass->extent (self->self, &full, ret_width, ret_height);
}

/**
 * quo_diagram_draw:
 * @scene: what is drawn is added; its coordinates are the view's, (0, 0) at the top
 *   left of what is visible
 *
 * The scene depends on the run, @view and the places things were dragged to, and on
 * nothing that was drawn before.
 */
void
quo_diagram_draw (QuoDiagram    *self,
                  const QuoView *view,
                  QuoScene      *scene)
{
  g_return_if_fail (self != NULL && view != NULL && scene != NULL);

  QUO_IN_RUN_LANGUAGE (self->run);

  quo_scene_set_size (scene, view->viewport.width, view->viewport.height);
  QuoView full = complete (self, view);

  self->klass->draw (self->self, &full, scene);
  if (quo_view_is_filtered (&full))
    quo_scene_keep (scene, is_kept, full.content.find);
  else if (full.content.find != NULL)
    quo_scene_light (scene, QUO_STYLE_WARN, is_found, full.content.find);
}

/**
 * quo_diagram_follow:
 * @view: (inout): its offset is changed so that the time shown can be seen
 *
 * Returns: FALSE when this diagram does not scroll with time
 */
gboolean
quo_diagram_follow (QuoDiagram *self,
                    QuoView    *view)
{
  g_return_val_if_fail (self != NULL && view != NULL, FALSE);

  QUO_IN_RUN_LANGUAGE (self->run);

  if (self->klass->follow == NULL)
    return FALSE;
  QuoView full = complete (self, view);
  self->klass->follow (self->self, &full);
  view->viewport.x = full.viewport.x;
  view->viewport.y = full.viewport.y;
  return TRUE;
}

/**
 * quo_diagram_drag:
 * @thing: what is dragged
 * @x: where to, in the view's px
 * @y: where to, in the view's px
 * @ret_x: (out): what a scenario would store, 0 to 1
 * @ret_y: (out): what a scenario would store, 0 to 1
 *
 * Returns: FALSE when @thing cannot be dragged; the outputs are then untouched
 */
gboolean
quo_diagram_drag (QuoDiagram    *self,
                  const QuoView *view,
                  guint64        thing,
                  double         x,
                  double         y,
                  double        *ret_x,
                  double        *ret_y)
{
  g_return_val_if_fail (self != NULL && view != NULL, FALSE);
  g_return_val_if_fail (ret_x != NULL && ret_y != NULL, FALSE);

  QUO_IN_RUN_LANGUAGE (self->run);

  if (self->klass->drag == NULL)
    return FALSE;
  return self->klass->drag (self->self, view, thing, x, y, ret_x, ret_y);
}

/* Returns what the class has created, or NULL if @self is of another class. */
gpointer
quo_diagram_get_state (QuoDiagram *self, const QuoDiagramClass *klass)
{
  return self->klass == klass ? self->self : NULL;
}

static gboolean
has_same_positions (QuoScenario *one,
                    QuoScenario *other)
{
  for (guint i = 0; i < quo_scenario_n_nodes (one); i++)
    {
      double x[2] = { -1, -1 }, y[2] = { -1, -1 };

      if (quo_scenario_position (one, i, &x[0], &y[0])
            != quo_scenario_position (other, i, &x[1], &y[1])
          || x[0] != x[1] || y[0] != y[1])
        return FALSE;
    }
  return TRUE;
}

/**
 * quo_diagram_arrange:
 * @scenario: (nullable): a later version of the run's scenario
 *
 * Draws the nodes where @scenario places them. Moving a node does not simulate the scenario
 * again, so the run does not know the new position. The same goes for the touch-ups of a figure.
 *
 * Returns: whether the drawing changes
 */
gboolean
quo_diagram_arrange (QuoDiagram  *self,
                     QuoScenario *scenario)
{
  g_return_val_if_fail (self != NULL, FALSE);

  QUO_IN_RUN_LANGUAGE (self->run);
  QuoScenario *drawn = self->arranged != NULL ? self->arranged : quo_run_scenario (self->run);

  if (self->klass->arrange == NULL || scenario == NULL || drawn == NULL
      || quo_scenario_n_nodes (scenario) != quo_scenario_n_nodes (drawn)
      || (self->klass->has_touch_ups
            ? quo_scenario_touch_ups (scenario) == quo_scenario_touch_ups (drawn)
            : has_same_positions (scenario, drawn)))
    return FALSE;
  g_clear_pointer (&self->arranged, quo_scenario_unref);
  self->arranged = quo_scenario_ref (scenario);
  self->klass->arrange (self->self, scenario);
  return TRUE;
}

/**
 * quo_diagram_strip:
 * @from: a time of the run
 * @to: a later one; 0: the end
 * @ret_strip: (out): where that stretch of time stands in the content
 *
 * Returns: FALSE when the diagram has no time axis
 */
gboolean
quo_diagram_strip (QuoDiagram    *self,
                   const QuoView *view,
                   QuoTime        from,
                   QuoTime        to,
                   QuoStrip      *ret_strip)
{
  g_return_val_if_fail (self != NULL && view != NULL && ret_strip != NULL, FALSE);

  QUO_IN_RUN_LANGUAGE (self->run);

  if (self->klass->strip == NULL)
    return FALSE;
  QuoView full = complete (self, view);
  self->klass->strip (self->self, &full, from, to > 0 ? to : QUO_TIME_MAX, ret_strip);
  return TRUE;
}

/* The rows are valid until the diagram is laid out for another view. */
static gboolean
lay_out_rows (QuoDiagram    *self,
              const QuoView *view,
              QuoRows       *ret_rows)
{
  QUO_IN_RUN_LANGUAGE (self->run);

  if (self->klass->rows == NULL)
    return FALSE;

  QuoView full = complete (self, view);
  self->klass->rows (self->self, &full, ret_rows);
  return TRUE;
}

/**
 * quo_diagram_time_at:
 * @place: on the time axis, content px
 *
 * Returns: the time that stands there, within the run; -1 without a time axis
 */
QuoTime
quo_diagram_time_at (QuoDiagram    *self,
                     const QuoView *view,
                     double         place)
{
  g_return_val_if_fail (self != NULL && view != NULL, -1);

  QuoRows rows;
  if (!lay_out_rows (self, view, &rows))
    return -1;

  QuoTime time = quo_rows_time_at (&rows, place);
  return CLAMP (time, 0, quo_run_end (self->run));
}

/**
 * quo_diagram_event_place:
 * @self: a diagram with a time axis, of a run with a trace
 *
 * Returns: where @event stands on that axis, content px
 */
double
quo_diagram_event_place (QuoDiagram    *self,
                         const QuoView *view,
                         guint32        event)
{
  g_return_val_if_fail (self != NULL && view != NULL, 0);

  QuoRows rows;
  QuoStrip rest = { 0 };

  if (lay_out_rows (self, view, &rows))
    return quo_rows_event_y (&rows, event);
  quo_diagram_strip (self, view, quo_trace_time (quo_run_trace (self->run), event), 0, &rest);
  return rest.from;
}

/* Returns where the lanes and times of @view are, or NULL if the diagram has no lanes. */
QuoLaneMap *
quo_diagram_map_lanes (QuoDiagram    *self,
                       const QuoView *view)
{
  QUO_IN_RUN_LANGUAGE (self->run);

  if (self->klass->map_lanes == NULL)
    return NULL;

  QuoView full = complete (self, view);
  return self->klass->map_lanes (self->self, &full);
}

void
quo_diagram_steady (QuoDiagram            *self,
                    const QuoSteadyLayout *steady)
{
  if (self->klass->steady != NULL && steady->map != NULL)
    self->klass->steady (self->self, steady);
}

/**
 * quo_diagram_carry:
 * @place: on the time axis of @view, content px
 * @other: as @view, with another zoom
 *
 * Returns: where the same moment stands in @other
 */
double
quo_diagram_carry (QuoDiagram    *self,
                   const QuoView *view,
                   double         place,
                   const QuoView *other)
{
  g_return_val_if_fail (self != NULL && view != NULL && other != NULL, place);

  QuoRows rows;
  if (!lay_out_rows (self, view, &rows))
    return place;

  double row = quo_rows_measure (&rows, place);
  lay_out_rows (self, other, &rows);
  return quo_rows_place (&rows, row);
}

/**
 * quo_diagram_cut:
 * @from: on the time axis, content px
 * @to: farther on
 *
 * Returns: the place between the two where one page had better end and the next begin
 */
double
quo_diagram_cut (QuoDiagram    *self,
                 const QuoView *view,
                 double         from,
                 double         to)
{
  g_return_val_if_fail (self != NULL && view != NULL, to);

  QuoRows rows;
  return lay_out_rows (self, view, &rows) ? quo_rows_cut (&rows, from, to) : to;
}

/**
 * quo_diagram_tally:
 *
 * Returns: (transfer full) (nullable): what is left out of the part that @view shows, as
 *   a footnote; %NULL when nothing is, or if the view hides counts
 */
char *
quo_diagram_tally (QuoDiagram    *self,
                   const QuoView *view)
{
  g_return_val_if_fail (self != NULL && view != NULL, NULL);

  QUO_IN_RUN_LANGUAGE (self->run);
  QuoView full = complete (self, view);
  if (self->klass->tally == NULL || !quo_view_shows (view, QUO_FIGURE_COUNTS))
    return NULL;
  return self->klass->tally (self->self, &full);
}

/* Returns a footnote on the layout of @view, or NULL. */
char *
quo_diagram_remark (QuoDiagram    *self,
                    const QuoView *view)
{
  g_return_val_if_fail (self != NULL && view != NULL, NULL);

  QUO_IN_RUN_LANGUAGE (self->run);
  QuoView full = complete (self, view);
  return self->klass->remark != NULL ? self->klass->remark (self->self, &full) : NULL;
}

/**
 * quo_diagram_walk:
 * @view: (inout): moved to where the thing can be seen
 * @walk: where to go from what is selected
 *
 * Returns: the thing there; 0 when there is none, or the diagram has no such steps
 */
guint64
quo_diagram_walk (QuoDiagram *self,
                  QuoView    *view,
                  QuoWalk     walk)
{
  g_return_val_if_fail (self != NULL && view != NULL, 0);

  QUO_IN_RUN_LANGUAGE (self->run);

  return self->klass->walk != NULL ? self->klass->walk (self->self, view, walk) : 0;
}

/**
 * quo_diagram_extended:
 *
 * To be called when the run was extended: its trace has grown, what was there has
 * not changed.
 */
void
quo_diagram_extended (QuoDiagram *self)
{
  g_return_if_fail (self != NULL);

  QUO_IN_RUN_LANGUAGE (self->run);

  forget_problems (self);
  forget_filter (self);
  if (self->klass->extended != NULL)
    self->klass->extended (self->self);
}

/**
 * quo_diagram_legend:
 * @scene: gets the legend that the panels of a figure share
 *
 * Returns: its height in px; 0 if the diagram draws no separate legend
 */
double
quo_diagram_legend (QuoDiagram    *self,
                    const QuoView *view,
                    QuoScene      *scene)
{
  g_return_val_if_fail (self != NULL && view != NULL && scene != NULL, 0);

  QUO_IN_RUN_LANGUAGE (self->run);
  QuoView full = complete (self, view);
  return self->klass->legend != NULL ? self->klass->legend (self->self, &full, scene) : 0;
}

/**
 * quo_diagram_row_names:
 * @scene: gets the names that a row of panels shares
 *
 * Returns: their width in px; 0 if each panel draws its own
 */
double
quo_diagram_row_names (QuoDiagram    *self,
                       const QuoView *view,
                       QuoScene      *scene)
{
  g_return_val_if_fail (self != NULL && view != NULL && scene != NULL, 0);

  QUO_IN_RUN_LANGUAGE (self->run);
  QuoView full = complete (self, view);
  return self->klass->row_names != NULL ? self->klass->row_names (self->self, &full, scene) : 0;
}
