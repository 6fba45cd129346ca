/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Which narration step captions a moment, and the view that shows what that step is about. */

#include "diagram/pages/picture/step.h"

#include "base/gettext.h"
#include "diagram/pages/registry.h"
#include "diagram/shared/subject.h"
#include "run/steps.h"

/* Rows may move this close together, and sideways this far apart. */
#define ZOOM_MIN 0.72
#define ZOOM_MAX 3.0
#define N_ZOOMS  4

/* A step with this few messages also gets earlier context, up to this many messages in all. */
#define SPARSE_MAX   6
#define EXTENDED_MAX 24

/* Lifelines tell the order of messages among up to this many nodes. */
#define ORDERED_NODES_MAX 12

/* In a longer run, an animation keeps the run's own levels. */
#define NARRATED_EVENTS_MAX 100000

/* What a view with rows draws of a step, from the most to the least. */
typedef enum
{
  DETAIL_RUN,      /* the context since the start of the run */
  DETAIL_PREVIOUS, /* the context of the previous step too */
  DETAIL_INTERVAL, /* the context since the previous step */
  DETAIL_CONTEXT,  /* the context since the subject began */
  DETAIL_SUBJECT,
  N_DETAILS
} Detail;

struct _QuoPictureStep
{
  QuoDiagram *diagram;
  QuoRun *run;
  QuoTrace *trace;
  QuoRelevance *levels;
  GArray *looked_at; /* of guint; NULL: nobody in particular */
  gboolean is_folded;
  guint32 first[N_DETAILS]; /* event; @end if there is none to draw */
  Detail most;              /* that is tried */
  guint32 end;              /* the first event after the time shown */
  QuoRelevance *excerpts[N_DETAILS];
};

/* Whether anything happens between step @nth and @time that could make its sentence false. */
static gboolean
is_outdated (QuoRun *run, guint nth, QuoTime time)
{
  QuoTrace *trace = quo_run_trace (run);
  guint32 first = quo_trace_find (trace, quo_run_story (run, nth)->at);
  guint32 end = quo_trace_find (trace, time);
  g_autoptr (QuoRelevance) levels = first < end ? quo_relevance_new_for_step (run, nth) : NULL;
  QuoPalette palette;

  quo_field_uses_init (&palette, quo_trace_declaration (trace));
  for (guint32 i = first; i < end; i++)
    {
      QuoEventKind kind = quo_trace_kind (trace, i);

      if (kind == QUO_EVENT_ACTION || kind == QUO_EVENT_RETURN || kind == QUO_EVENT_LINKS
          || (kind >= QUO_EVENT_CRASH && kind <= QUO_EVENT_RESUME)
          || quo_relevance_level (quo_run_relevance (run), i) == QUO_LEVEL_SUBJECT
          || quo_relevance_level (levels, i) == QUO_LEVEL_SUBJECT
          || quo_subject_changes_role (trace, &palette, i))
        return TRUE;
    }
  return FALSE;
}

/* Returns the number of the step that quo_picture_step() returns, or -1. */
static int
find_step (const QuoPicture *picture, QuoRun *run, QuoTime time)
{
  QuoScenario *scenario = quo_run_scenario (run);
  QuoTime latest = -1;
  int found = -1;

  for (guint i = 0; !picture->is_bare && i < quo_scenario_n_story (scenario); i++)
    {
      QuoTime at = quo_run_story (run, i)->at;

      if (at <= time && at >= latest)
        {
          latest = at;
          found = (int) i;
        }
    }
  return found >= 0 && !is_outdated (run, (guint) found, time) ? found : -1;
}

/**
 * quo_picture_step:
 * @picture: a picture
 * @run: its run
 * @time: a moment
 *
 * A step holds until the next fault, action, change of role, response or event of the subject.
 *
 * Returns: (transfer none) (nullable): the narration step that holds at @time; %NULL if none
 *   does, or if the narration was written for another run
 */
const QuoStoryStep *
quo_picture_step (const QuoPicture *picture, QuoRun *run, QuoTime time)
{
  int nth = find_step (picture, run, time);

  return nth >= 0 ? quo_run_story (run, (guint) nth) : NULL;
}

/**
 * quo_picture_step_has_order:
 * @picture: a picture
 * @run: its run
 * @time: a moment
 *
 * Returns: whether the subject of the step at @time has several messages from one participant to
 *   another, which only a view with lifelines keeps apart
 */
gboolean
quo_picture_step_has_order (const QuoPicture *picture, QuoRun *run, QuoTime time)
{
  int nth = find_step (picture, run, time);
  QuoTrace *trace = quo_run_trace (run);

  if (nth < 0 || quo_trace_n_nodes (trace) > ORDERED_NODES_MAX)
    return FALSE;

  g_autoptr (QuoRelevance) levels = quo_relevance_new_for_step (run, (guint) nth);
  g_autoptr (GHashTable) links = g_hash_table_new (NULL, NULL);
  guint n = quo_trace_n_nodes (trace) + quo_trace_n_clients (trace);

  for (guint32 i = quo_trace_find (trace, time); i-- > 0;)
    {
      QuoEvent send;

      if (quo_trace_kind (trace, i) != QUO_EVENT_SEND
          || quo_relevance_level (levels, i) != QUO_LEVEL_SUBJECT)
        continue;
      quo_trace_read (trace, i, &send);
      if (!g_hash_table_add (links, GUINT_TO_POINTER (send.node * n + send.to)))
        return TRUE;
    }
  return FALSE;
}

static guint32
find_first (const QuoPictureStep *self, guint32 from, QuoLevel lowest)
{
  return quo_subject_find (self->trace, self->levels, from, self->end, lowest);
}

/* Counts the messages that @detail draws, but not far beyond the limits. */
static guint
count_messages (const QuoPictureStep *self, Detail detail)
{
  guint n = 0;

  for (guint32 i = self->first[detail]; i < self->end && n <= EXTENDED_MAX;
       i = find_first (self, i + 1, QUO_LEVEL_CONTEXT))
    n += quo_trace_kind (self->trace, i) == QUO_EVENT_SEND ? 1 : 0;
  return n;
}

static void
find_periods (QuoPictureStep *self, guint nth, const QuoNarration *narration)
{
  guint32 subject = find_first (self, 0, QUO_LEVEL_SUBJECT);
  g_auto (QuoNarration) previous = { 0 };

  if (nth > 0)
    quo_narration_init (&previous, self->run, nth - 1);
  self->first[DETAIL_RUN] = find_first (self, 0, QUO_LEVEL_CONTEXT);
  self->first[DETAIL_PREVIOUS]
    = MIN (subject, find_first (self, previous.first, QUO_LEVEL_CONTEXT));
  self->first[DETAIL_INTERVAL]
    = MIN (subject, find_first (self, narration->first, QUO_LEVEL_CONTEXT));
  self->first[DETAIL_CONTEXT] = self->first[DETAIL_SUBJECT] = subject;
  self->most = count_messages (self, DETAIL_INTERVAL) <= SPARSE_MAX ? DETAIL_RUN : DETAIL_INTERVAL;
  while (self->most < DETAIL_INTERVAL && count_messages (self, self->most) > EXTENDED_MAX)
    self->most++;
}

/* The violation of a selected model belongs to the step in which it occurs. */
static void
raise_violation (QuoPictureStep *self, const QuoPicture *picture, guint32 first)
{
  QuoView view
    = { .content.verdicts = picture->verdicts, .content.never_checks = picture->never_checks };
  g_autoptr (QuoProblems) problems
    = quo_problems_new_for_model (self->run, quo_view_verdicts (&view, self->run),
                                  (int) picture->model - 1);

  for (guint i = 0; i < quo_problems_count (problems); i++)
    {
      const QuoProblem *problem = quo_problems_nth (problems, i);

      if (!problem->is_warning && problem->event >= first && problem->event < self->end)
        quo_relevance_raise_with_causes (self->levels, problem->event);
    }
}

/**
 * quo_picture_step_new:
 * @diagram: must outlive the result
 * @picture: a picture of @diagram
 * @time: the moment that it shows
 *
 * Returns: (transfer full) (nullable): the step that holds at @time; %NULL if none does, or if a
 *   filter chooses the subject
 */
QuoPictureStep *
quo_picture_step_new (QuoDiagram *diagram, const QuoPicture *picture, QuoTime time)
{
  QuoRun *run = quo_diagram_run (diagram);
  int nth = picture->only == NULL ? find_step (picture, run, time) : -1;

  if (nth < 0)
    return NULL;

  QuoPictureStep *self = g_new (QuoPictureStep, 1);
  QuoTrace *trace = quo_run_trace (run);
  g_auto (QuoNarration) narration = { 0 };

  quo_narration_init (&narration, run, (guint) nth);
  *self = (QuoPictureStep){
    .diagram = diagram,
    .run = run,
    .trace = trace,
    .levels = quo_relevance_new_for_step (run, (guint) nth),
    .looked_at
    = quo_subject_looked_at (run, &narration, quo_run_story (run, (guint) nth)->question.kind),
    .is_folded = picture->is_folded,
    .end = quo_trace_find (trace, time),
  };
  if (picture->model > 0)
    raise_violation (self, picture, narration.first);
  quo_subject_raise_notes (trace, self->levels, narration.first, self->end);
  find_periods (self, (guint) nth, &narration);
  return self;
}

void
quo_picture_step_free (QuoPictureStep *self)
{
  if (self == NULL)
    return;
  for (guint i = 0; i < N_DETAILS; i++)
    g_clear_pointer (&self->excerpts[i], quo_relevance_unref);
  g_clear_pointer (&self->looked_at, g_array_unref);
  quo_relevance_unref (self->levels);
  g_free (self);
}

/* Returns levels in which everything outside the period of @detail is routine. */
static QuoRelevance *
get_excerpt (QuoPictureStep *self, Detail detail)
{
  QuoLevel lowest = detail == DETAIL_SUBJECT ? QUO_LEVEL_SUBJECT : QUO_LEVEL_CONTEXT;

  if (self->excerpts[detail] != NULL)
    return self->excerpts[detail];
  self->excerpts[detail] = quo_relevance_new_for_events (self->run);
  for (guint32 i = find_first (self, self->first[detail], lowest); i < self->end;
       i = find_first (self, i + 1, lowest))
    quo_relevance_raise (self->excerpts[detail], i, quo_relevance_level (self->levels, i));
  return self->excerpts[detail];
}

/* Returns the room along the time axis of @view as a share of what it needs. */
static double
measure (QuoPictureStep *self, const QuoView *view, gboolean *ret_is_sideways)
{
  QuoStrip strip;

  quo_diagram_strip (self->diagram, view, 0, 0, &strip);
  *ret_is_sideways = strip.is_sideways;
  return ((strip.is_sideways ? view->viewport.width : view->viewport.height) + 0.5 - strip.head)
         / MAX (strip.to - strip.head, 1);
}

/* Zooms until the rows fit, and returns whether they do. Rows that run downwards fill the height
 * by themselves. */
static gboolean
fit (QuoPictureStep *self, QuoView *view)
{
  gboolean is_sideways;

  view->viewport.zoom = 1;

  double share = measure (self, view, &is_sideways);

  if (is_sideways && share > 1.1)
    {
      view->viewport.zoom = MIN (0.95 * share, ZOOM_MAX);
      share = measure (self, view, &is_sideways);
    }
  for (guint i = 0; i < N_ZOOMS && share < 1 && view->viewport.zoom > ZOOM_MIN; i++)
    {
      view->viewport.zoom = MAX (view->viewport.zoom * share * 0.98, ZOOM_MIN);
      share = measure (self, view, &is_sideways);
    }
  return share >= 1;
}

static void
set_period (QuoPictureStep *self, Detail detail, QuoView *view)
{
  view->content.from = self->first[detail] < self->end
                         ? quo_trace_time (self->trace, self->first[detail])
                         : view->interaction.time;
  view->content.to = MAX (view->interaction.time, 1);
}

/**
 * quo_picture_step_show:
 * @self: (nullable): must outlive @view
 * @view: (inout): of the step's moment, with its size
 *
 * Makes the step's subject that of @view. A view with rows then ends at its time, and begins as
 * early as there is room for.
 *
 * Returns: %FALSE if the subject does not fit
 */
gboolean
quo_picture_step_show (QuoPictureStep *self, QuoView *view)
{
  if (self == NULL)
    return TRUE;

  const QuoDiagramClass *klass = quo_diagram_class (self->diagram);

  view->interaction.emphasized = self->looked_at;
  if (klass->rows == NULL)
    {
      view->content.focus = self->levels;
      if (klass == quo_diagram_class_find ("network"))
        set_period (self, DETAIL_SUBJECT, view);
      return TRUE;
    }
  view->content.hides_future = TRUE;
  view->content.to = MAX (view->interaction.time, 1);
  if (!self->is_folded || self->first[self->most] == self->end)
    {
      quo_diagram_follow (self->diagram, view);
      return TRUE;
    }
  view->viewport.x = view->viewport.y = 0;
  for (Detail detail = self->most; detail < N_DETAILS && self->first[detail] < self->end; detail++)
    {
      view->content.focus = get_excerpt (self, detail);
      set_period (self, detail, view);
      if (fit (self, view))
        return TRUE;
    }
  quo_diagram_follow (self->diagram, view);
  return self->first[DETAIL_SUBJECT] == self->end;
}

/* Reports that quo_picture_step_show() has failed. */
void
quo_picture_step_report (QuoScene *scene)
{
  quo_scene_add_omission (scene, _ ("Only the end of the narration step fits at this text size."));
}

/**
 * quo_picture_narrated_levels:
 * @run: a run with narration
 *
 * Returns: (transfer full) (nullable): the run's levels with the subject of every step, for an
 *   animation; %NULL for a very long run
 */
QuoRelevance *
quo_picture_narrated_levels (QuoRun *run)
{
  if (quo_run_n_events (run) > NARRATED_EVENTS_MAX)
    return NULL;

  QuoScenario *scenario = quo_run_scenario (run);
  g_autoptr (QuoProblems) problems = quo_problems_new (run);
  QuoRelevance *all = quo_relevance_new_for_problems (run, problems, QUO_LEVEL_SUBJECT);

  for (guint nth = 0; nth < quo_scenario_n_story (scenario); nth++)
    {
      if (!quo_run_has_step (run, nth))
        continue;

      g_autoptr (QuoRelevance) step = quo_relevance_new_for_step (run, nth);
      guint32 end = quo_trace_find (quo_run_trace (run), quo_run_story (run, nth)->at);

      for (guint32 i = 0; i < end; i++)
        if (quo_relevance_level (step, i) == QUO_LEVEL_SUBJECT)
          quo_relevance_raise (all, i, QUO_LEVEL_SUBJECT);
    }
  return all;
}
