/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The time shown. The run is extended when that time comes near its end. */

#include "document/causality.h"
#include "document/document-private.h"
#include "answer/problems.h"
#include "document/fit.h"
#include "document/pending.h"
#include "document/stepping.h"
#include "run/growth.h"
#include "sim/results/step-bounds.h"

/* One slice of simulating ahead: well below a frame at a million events a second. */
#define SLICE_EVENTS 4000
#define HELD_RETRY_MS 20

/* GTK draws at this priority. At a lower one, slow frames would keep the run from growing. */
#define SLICE_PRIORITY (G_PRIORITY_HIGH_IDLE + 20)

static gboolean
on_retry (gpointer user_data)
{
  QuoDocument *self = user_data;

  self->extend_source = 0;
  quo_document_extend_soon (self);
  return G_SOURCE_REMOVE;
}

static gboolean
finish_extending (QuoDocument *self)
{
  self->extend_source = 0;
  quo_document_update_answer (self);
  quo_document_judge (self);
  return G_SOURCE_REMOVE;
}

static gboolean
on_extend (gpointer user_data)
{
  QuoDocument *self = user_data;
  /* Going further than needed spares the views an update in every frame. */
  QuoTime target = MIN (self->time, QUO_TIME_MAX) + self->ahead + self->ahead / 4;
  guint32 length = quo_run_n_events (self->run);
  QuoTime end = quo_run_end (self->run);
  gboolean is_long_enough = end >= target || quo_run_status (self->run) != QUO_SIM_MORE;

  if (is_long_enough && !quo_document_needs_outcomes (self))
    return finish_extending (self);
  if (quo_run_is_held (self->run) || self->answering != NULL)
    {
      self->extend_source = quo_pending_add_timeout (HELD_RETRY_MS, on_retry, self);
      return G_SOURCE_REMOVE;
    }
  if (is_long_enough)
    {
      quo_run_update_outcomes (self->run);
      quo_document_forget_experiments (self);
      g_signal_emit (self, quo_document_signals[QUO_DOCUMENT_RUN_EXTENDED], 0);
      return finish_extending (self);
    }

  quo_run_extend (self->run, target, SLICE_EVENTS);
  quo_document_forget_experiments (self);
  if (quo_run_n_events (self->run) != length
      || quo_run_end (self->run) != end)
    {
      g_signal_emit (self, quo_document_signals[QUO_DOCUMENT_RUN_EXTENDED], 0);
      quo_document_find_on (self);
    }
  return G_SOURCE_CONTINUE;
}

/* Simulates a little ahead of the time shown, in slices between frames, and then judges the
 * expectations again. */
void
quo_document_extend_soon (QuoDocument *self)
{
  if (self->run == NULL || self->job != NULL || self->extend_source != 0
      || quo_run_status (self->run) != QUO_SIM_MORE
      || quo_document_scenario (self) == NULL
      || !quo_document_is_endless (quo_document_scenario (self)))
    return;
  if (quo_run_end (self->run) >= self->time + self->ahead && !quo_document_needs_outcomes (self))
    return;

  /* The run cannot grow while it is judged. Judging is cut short when time nears the
   * end. */
  if (self->judge != NULL)
    {
      if (quo_run_end (self->run) < self->time + self->ahead / 4)
        quo_job_cancel (self->judge);
      return;
    }

  quo_document_stop_investigating (self);
  self->extend_source = g_idle_add_full (SLICE_PRIORITY, on_extend, self, NULL);
}

/**
 * quo_document_time:
 *
 * Returns: the time shown, ns
 */
QuoTime
quo_document_time (QuoDocument *self)
{
  g_return_val_if_fail (QUO_IS_DOCUMENT (self), 0);
  return self->time;
}

static void
move_to (QuoDocument *self, QuoTime time, QuoTime ahead)
{
  time = CLAMP (time, 0, quo_document_end (self));
  if (time == self->time && (self->holds_future || self->last_in_sight == 0))
    return;

  if (time > quo_document_timeline_end (self) && !self->preview.is_active)
    quo_document_set_fitted (self, FALSE);
  self->ahead = ahead;
  self->shows_future &= self->holds_future || self->preview.is_active;
  if (!self->holds_future)
    self->last_in_sight = 0;
  self->time = time;
  quo_document_notify (self, QUO_DOCUMENT_TIME);
  quo_document_extend_soon (self);
}

/**
 * quo_document_set_time:
 * @time: ns; held within what is simulated so far
 *
 * Moves through time. A scenario without an end is simulated on, a little ahead.
 */
void
quo_document_set_time (QuoDocument *self, QuoTime time)
{
  g_return_if_fail (QUO_IS_DOCUMENT (self));
  move_to (self, self->onward.is_active ? MIN (time, self->onward.reached) : time, QUO_AHEAD);
}

/* As quo_document_set_time(), one frame later. The faster time is played, the further
 * ahead the run has to be. */
void
quo_document_play_on (QuoDocument *self, QuoTime step)
{
  if (self->onward.is_active)
    self->onward.reached
      = MAX (self->onward.reached, MIN (self->time + step, quo_document_end (self)));
  move_to (self, MIN (self->time + step, quo_document_timeline_end (self)),
           MAX (QUO_AHEAD, 30 * step));
}

/**
 * quo_document_end:
 *
 * Returns: how far the run goes, ns; while there is none, as far as the scenario
 *   says
 */
QuoTime
quo_document_end (QuoDocument *self)
{
  g_return_val_if_fail (QUO_IS_DOCUMENT (self), 0);

  QuoScenario *scenario = quo_document_scenario (self);

  /* The story of a workload can be read before there is a program. */
  if (self->run != NULL
      && (quo_run_status (self->run) != QUO_SIM_PROGRAM || quo_run_end (self->run) > 0))
    return quo_run_end (self->run);
  if (scenario != NULL && !quo_document_is_endless (scenario))
    return quo_scenario_until (scenario);
  return 0;
}

typedef struct
{
  QuoTrace *trace;
  QuoRelevance *own; /* NULL: every event is a stop */
  QuoRelevance *focus;
  QuoLevel lowest;
} Stops;

static gboolean
is_stop (const Stops *stops, guint32 event)
{
  if (stops->own == NULL)
    return TRUE;
  if (stops->lowest == QUO_LEVEL_SUBJECT && !quo_trace_is_notable (stops->trace, event))
    return FALSE;
  return quo_relevance_level (stops->own, event) >= stops->lowest
         || (stops->focus != NULL && quo_relevance_level (stops->focus, event) >= stops->lowest);
}

/* Returns the run's levels, with the violation of the selected model as a further subject. */
QuoRelevance *
quo_document_new_levels (QuoDocument *self)
{
  g_autoptr (QuoProblems) problems
    = quo_problems_new_for_model (self->run, self->verdicts, (int) self->model - 1);

  return quo_relevance_new_for_problems (self->run, problems, QUO_LEVEL_SUBJECT);
}

/**
 * quo_document_step:
 * @direction: 1 for later, -1 for earlier
 * @lowest: events below this level are skipped. Of the subject, only outcomes such as faults,
 *   role changes and responses are stops, and not the messages that caused them.
 * @focus: (nullable): further levels; an event has the higher of its two
 *
 * Moves to the next moment at which something happens. Events of one moment are
 * one step: they have no order that a person could see.
 */
void
quo_document_step (QuoDocument *self, int direction, QuoLevel lowest, QuoRelevance *focus)
{
  g_return_if_fail (QUO_IS_DOCUMENT (self));
  if (self->run == NULL || quo_run_trace (self->run) == NULL)
    return;

  QuoTrace *trace = quo_run_trace (self->run);
  guint32 length = quo_trace_length (trace);
  g_autoptr (QuoRelevance) own
    = lowest > QUO_LEVEL_ROUTINE ? quo_document_new_levels (self) : NULL;
  const Stops stops = { trace, own, focus, lowest };

  if (direction > 0)
    {
      for (guint32 i = quo_trace_find (trace, self->time); i < length; i++)
        if (quo_trace_time (trace, i) > self->time && is_stop (&stops, i))
          {
            quo_document_set_time (self, quo_trace_time (trace, i));
            return;
          }
      quo_document_set_time (self, quo_document_timeline_end (self));
      return;
    }

  for (guint32 i = quo_trace_find (trace, self->time); i > 0; i--)
    if (quo_trace_time (trace, i - 1) < self->time && is_stop (&stops, i - 1))
      {
        quo_document_set_time (self, quo_trace_time (trace, i - 1));
        return;
      }
  quo_document_set_time (self, 0);
}

/**
 * quo_document_selection:
 *
 * Returns: the thing that is selected in every view, or 0
 */
guint64
quo_document_selection (QuoDocument *self)
{
  g_return_val_if_fail (QUO_IS_DOCUMENT (self), 0);
  return self->selection;
}

/**
 * quo_document_select:
 * @thing: as quo_thing_id() makes them, or 0
 */
void
quo_document_select (QuoDocument *self, guint64 thing)
{
  g_return_if_fail (QUO_IS_DOCUMENT (self));
  if (self->selection == thing)
    return;
  self->selection = thing;
  quo_document_notify (self, QUO_DOCUMENT_SELECTION);
}

/**
 * quo_document_go_to_event:
 * @event: an index into the trace; nothing happens if the run has no such event
 *
 * Shows the time of the event, and selects it.
 */
void
quo_document_go_to_event (QuoDocument *self, guint32 event)
{
  g_return_if_fail (QUO_IS_DOCUMENT (self));

  if (self->run == NULL || event >= quo_run_n_events (self->run))
    return;
  quo_document_set_time (self, quo_trace_time (quo_run_trace (self->run), event));
  quo_document_select (self, quo_thing_id (QUO_THING_EVENT, event));
}

/**
 * quo_document_second_selection:
 *
 * Returns: the thing to compare the selected one with, or 0
 */
guint64
quo_document_second_selection (QuoDocument *self)
{
  g_return_val_if_fail (QUO_IS_DOCUMENT (self), 0);
  return self->second_selection;
}

/**
 * quo_document_select_second:
 * @thing: as quo_thing_id() makes them, or 0
 */
void
quo_document_select_second (QuoDocument *self, guint64 thing)
{
  g_return_if_fail (QUO_IS_DOCUMENT (self));
  if (self->second_selection == thing)
    return;
  self->second_selection = thing;
  quo_document_notify (self, QUO_DOCUMENT_SECOND_SELECTION);
}

/**
 * quo_document_replay:
 *
 * Returns: (transfer none) (nullable): the state at the time or step shown; %NULL without a trace
 */
QuoReplay *
quo_document_replay (QuoDocument *self)
{
  g_return_val_if_fail (QUO_IS_DOCUMENT (self), NULL);

  if (self->replay == NULL && self->run != NULL)
    self->replay = quo_run_new_replay (self->run);

  guint32 step = quo_document_shown_step (self);

  if (step != QUO_NO_EVENT)
    quo_replay_seek (self->replay, quo_sim_step_last (quo_run_sim (self->run), step) + 1);
  else if (self->replay != NULL)
    quo_replay_seek_time (self->replay, self->time);
  return self->replay;
}

/**
 * quo_document_go_to_message:
 * @event: any event; a response, a delivery or a loss stands for its message
 *
 * Selects the message. The time moves to its end, so that its whole arrow is drawn.
 */
void
quo_document_go_to_message (QuoDocument *self, guint32 event)
{
  g_return_if_fail (QUO_IS_DOCUMENT (self));

  if (self->run == NULL || event >= quo_run_n_events (self->run))
    return;

  QuoTrace *trace = quo_run_trace (self->run);
  QuoEventKind kind = quo_trace_kind (trace, event);
  guint32 shown = event;

  if (kind == QUO_EVENT_RETURN)
    shown = quo_causality_answer (self->run, event);
  else if (kind == QUO_EVENT_DELIVER || kind == QUO_EVENT_LOSE)
    shown = quo_trace_cause (trace, event);
  if (shown == QUO_NO_EVENT)
    shown = event;
  if (quo_trace_kind (trace, shown) == QUO_EVENT_SEND
      && quo_trace_peer (trace, shown) != QUO_NO_EVENT)
    event = quo_trace_peer (trace, shown);
  quo_document_set_time (self, quo_trace_time (trace, event));
  quo_document_select (self, quo_thing_id (QUO_THING_EVENT, shown));
}
