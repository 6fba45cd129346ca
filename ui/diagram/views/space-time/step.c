/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Lays out a step of a lesson as an excerpt. If the whole lesson fits, all its steps have the same
 * one, so that no event moves between them. */

#include "diagram/views/space-time/space-time-private.h"

#include "base/gettext.h"
#include "contract/card-part.h"
#include "diagram/shared/enlarge.h"
#include "scenario/lesson.h"

#define LANE_MIN    26.0 /* px */
#define FLIGHT_ROOM 24.0 /* px after the last event, for the messages in flight */
#define FEW_EVENTS  36   /* a lesson with no more is enlarged further */

void
quo_space_invalidate_step (QuoSpaceTime *self)
{
  g_clear_pointer (&self->step.excerpt, quo_space_excerpt_free);
  g_clear_pointer (&self->step.levels, quo_relevance_unref);
  g_clear_pointer (&self->step.cards, quo_cards_free);
  self->step.serial = 0;
}

/* Whether the step of @event has changed a vector that is drawn as cells. */
static gboolean
changes_clock (QuoSpaceTime *self, guint32 event)
{
  if (self->n_cells == 0 || !quo_stamps_is_visible (quo_trace_kind (self->trace, event)))
    return FALSE;

  QuoSpaceVector vector = quo_space_vector (self, event);

  return quo_space_vector_has_changed (&vector);
}

/* A vector cannot be understood without the events that change it, so the result has them too. */
static QuoRelevance *
find_levels (QuoSpaceTime *self, const QuoView *view, QuoTime until, gboolean is_lesson)
{
  QuoRelevance *own = quo_view_relevance (view, self->run);
  QuoRelevance *levels = quo_relevance_new_for_events (self->run);

  for (guint32 i = 0, end = quo_trace_find (self->trace, until); i < end; i++)
    {
      QuoEventKind kind = quo_trace_kind (self->trace, i);
      QuoLevel level = quo_relevance_level (own, i);
      gboolean is_labelled = is_lesson || kind == QUO_EVENT_SEND || kind == QUO_EVENT_DELIVER;

      if (changes_clock (self, i))
        level = MAX (level, is_labelled ? QUO_LEVEL_SUBJECT : QUO_LEVEL_CONTEXT);
      if (level > QUO_LEVEL_ROUTINE)
        quo_relevance_raise (levels, i, level);
    }
  return levels;
}

/* The part “stamp” replaces the vectors with Lamport timestamps, or with “cells” adds them. With
 * “value”, it means the versions of values instead. */
static guint
hide_clocks (guint hidden, guint parts)
{
  if ((parts & (QUO_CARD_STAMP | QUO_CARD_VALUE)) != QUO_CARD_STAMP)
    return hidden;
  hidden &= ~(guint) QUO_FIGURE_LAMPORT;
  return (parts & QUO_CARD_CELLS) != 0 ? hidden : hidden | QUO_FIGURE_VECTORS;
}

static QuoVersionForm
choose_version_form (guint parts)
{
  if (parts != 0 && (parts & QUO_CARD_VALUE) == 0)
    return QUO_VERSIONS_HIDDEN;
  return (parts & QUO_CARD_STAMP) != 0 ? QUO_VERSIONS_WHOLE : QUO_VERSIONS_VALUES;
}

/* A step that looks at one node is about the latest event of that node, preferably of the subject. */
static guint32
find_compared (QuoSpaceTime *self, const QuoView *view)
{
  const GArray *looked_at = view->interaction.emphasized;
  QuoRelevance *levels = quo_view_relevance (view, self->run);
  guint32 latest = QUO_NO_EVENT;

  if (looked_at == NULL || looked_at->len != 1 || view->content.staging->is_question)
    return QUO_NO_EVENT;
  /* A message that is held back has arrived, but is not in the past that the vectors describe. */
  if (self->n_cells == 0 || (quo_cards_offered_parts (self->step.cards) & QUO_CARD_PENDING) != 0)
    return QUO_NO_EVENT;
  for (guint32 i = quo_trace_find (self->trace, view->content.staging->to);
       i-- > self->step.excerpt->from;)
    {
      if (!quo_view_emphasizes (view, quo_trace_node (self->trace, i)) || !changes_clock (self, i)
          || !quo_space_is_tick (self, i))
        continue;

      /* A receipt has the level of its message, whatever it leads to. */
      guint32 step = quo_trace_step (self->trace, i);
      gboolean is_receipt = quo_trace_kind (self->trace, step) == QUO_EVENT_DELIVER;

      if (quo_relevance_level (levels, is_receipt ? step : i) == QUO_LEVEL_SUBJECT)
        return i;
      latest = latest == QUO_NO_EVENT ? i : latest;
    }
  return latest;
}

/* Makes the excerpt for @view. Returns whether it has the whole time range. */
static gboolean
try_range (QuoSpaceTime *self, const QuoView *view)
{
  QuoSpaceStep *step = &self->step;
  guint lanes_max = (guint) (view->viewport.height / LANE_MIN);
  QuoRows rows;

  step->content = view->content;
  quo_space_make_rows (self, view, &rows);
  g_clear_pointer (&step->excerpt, quo_space_excerpt_free);
  step->excerpt = quo_space_excerpt_new (self, view, &rows, lanes_max, G_MAXUINT);
  return step->excerpt != NULL && step->excerpt->is_all;
}

/* Context gives way to the subject: first the later steps, then the earlier ones, then the rest. */
static gboolean
fit (QuoSpaceTime *self, QuoView view, QuoTime subject)
{
  if (try_range (self, &view))
    return TRUE;
  view.content.to = MAX (view.content.staging->to, 1);
  if (try_range (self, &view))
    return TRUE;
  view.content.from = subject;
  if (try_range (self, &view))
    return TRUE;
  view.content.lowest = QUO_LEVEL_SUBJECT;
  return try_range (self, &view);
}

static void
lay_out_step (QuoSpaceTime *self, const QuoView *view)
{
  const QuoStaging *staging = view->content.staging;
  QuoScenario *scenario = quo_run_scenario (self->run);
  gboolean is_lesson = scenario != NULL && quo_scenario_is_lesson (scenario);
  guint hidden = hide_clocks (view->content.hidden, staging->parts);
  QuoSpaceStep *step = &self->step;
  QuoTime first = 0, until = staging->to;
  QuoView whole = *view;

  quo_space_invalidate_step (self);
  if (is_lesson)
    quo_staged_period (self->run, staging, "space-time", &first, &until);
  *step = (QuoSpaceStep){ staging->serial, view->viewport.width, view->viewport.height,
                          .cards = quo_cards_new (self->run),
                          .levels = find_levels (self, view, until, is_lesson) };
  whole.viewport.width -= FLIGHT_ROOM;
  whole.content.focus = step->levels;
  whole.content.lowest = QUO_LEVEL_CONTEXT;
  whole.content.from = MIN (staging->lesson_from, view->content.from);
  whole.content.to = MAX (until, 1);
  /* A step without vectors keeps their room. */
  whole.content.hidden = (hidden & QUO_FIGURE_VECTORS) != 0 ? view->content.hidden : hidden;
  step->is_cut = !fit (self, whole, view->content.from);
  if (step->excerpt == NULL)
    return;
  step->excerpt->hidden = hidden | (step->excerpt->hidden & QUO_FIGURE_VECTORS);
  step->content.hidden = step->excerpt->hidden | QUO_FIGURE_AXIS | QUO_FIGURE_CARDS;
  step->compared = find_compared (self, view);
}

static void
draw_small (gpointer data, const QuoView *view, QuoScene *scene)
{
  QuoSpaceTime *self = data;
  QuoSpaceStep *step = &self->step;
  const QuoStaging *staging = view->content.staging;
  gboolean has_same_size
    = step->width == view->viewport.width && step->height == view->viewport.height;
  QuoRows rows;

  quo_space_set_version_form (self, choose_version_form (staging->parts));
  if (step->serial == 0 || step->serial != staging->serial || !has_same_size)
    lay_out_step (self, view);
  if (step->is_cut)
    quo_scene_add_omission (scene, _ ("A part of the step's subject does not fit."));
  if (step->excerpt == NULL)
    return;

  QuoView shown = { view->viewport, step->content, { .time = view->interaction.time } };

  shown.content.staging = staging;
  shown.content.problems = view->content.problems;
  if (step->compared != QUO_NO_EVENT)
    shown.interaction.selected = quo_thing_id (QUO_THING_EVENT, step->compared);
  step->subject = quo_view_relevance (view, self->run);
  quo_space_make_rows (self, &shown, &rows);
  quo_space_draw (self, &shown, &rows, step->excerpt, scene);
}

/* Draws the step of @view, which must have a staging. */
void
quo_space_draw_step (QuoSpaceTime *self, const QuoView *view, QuoScene *scene)
{
  QuoPoint least = self->lanes.n <= 6 ? (QuoPoint){ 820, 330 } : (QuoPoint){ 980, 380 };
  guint32 n_events = quo_trace_find (self->trace, view->content.staging->lesson_to);

  if (self->n_cells > 0 && self->lanes.n <= 3 && n_events <= FEW_EVENTS)
    least = (QuoPoint){ 740, 290 };
  quo_staged_enlarge (self, view, scene, draw_small, least);
}
