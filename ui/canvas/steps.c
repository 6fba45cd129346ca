/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "canvas/steps.h"
#include "canvas/parts.h"
#include "diagram/views/states/moves.h"
#include "document/stepping.h"
#include "sim/results/step-bounds.h"

/* @is_stepping is whether the Algorithm view is open, in this pane or another. */
void
quo_canvas_set_stepping (QuoCanvas *self, gboolean is_stepping)
{
  if (quo_view_is_stepping (quo_canvas_view (self)) == is_stepping)
    return;
  quo_canvas_edit_view (self)->content.hidden ^= QUO_HIDDEN_LATER_STEPS;
  quo_canvas_invalidate (self);
}

static guint32
find_neighbour (QuoRun *run, const QuoView *view, int direction)
{
  QuoSim *sim = quo_run_sim (run);
  guint32 step = quo_playhead_is_at_selection (run, view)
                   ? quo_playhead_selected_step (run, view)
                   : quo_playhead_last_step (run, view->interaction.time, 0);

  if (direction < 0)
    return step != QUO_NO_EVENT ? quo_sim_previous_step (sim, step) : QUO_NO_EVENT;
  /* The first event of a simulation is never a stop, because nothing has caused it. */
  return quo_sim_next_step (sim, step != QUO_NO_EVENT ? step : 0);
}

/* Moves the playhead to the next step, or the previous one if @direction is -1, and selects it. */
void
quo_playhead_move (QuoDocument *document, int direction)
{
  const QuoView view = { .interaction.time = quo_document_time (document),
                         .interaction.selected = quo_document_selection (document) };
  QuoRun *run = quo_document_run (document);

  if (run == NULL || quo_run_trace (run) == NULL)
    return;

  guint32 step = find_neighbour (run, &view, direction);

  if (step == QUO_NO_EVENT)
    quo_document_set_time (document, direction > 0 ? quo_document_end (document) : 0);
  else
    quo_playhead_go_to (document, step);
}

/* Moves the playhead to the step that contains @event, if the run has it. */
void
quo_playhead_go_to (QuoDocument *document, guint32 event)
{
  QuoRun *run = quo_document_run (document);

  if (run == NULL || event >= quo_run_n_events (run))
    return;

  guint32 step = quo_sim_step_first (quo_run_sim (run), event);

  g_object_freeze_notify (G_OBJECT (document));
  quo_document_set_time (document, quo_trace_time (quo_run_trace (run), step));
  quo_document_select_second (document, 0);
  quo_document_select (document, quo_playhead_step_thing (run, step));
  g_object_thaw_notify (G_OBJECT (document));
}

/* If @thing is an arrow of States that a node has taken, goes to the latest such step and returns
 * TRUE. From such a step it goes to the one before, so that further clicks visit them all. */
gboolean
quo_canvas_go_to_transition (QuoCanvas *self, guint64 thing)
{
  QuoDocument *document = quo_canvas_document (self);
  QuoRun *run = quo_document_run (document);

  if (quo_canvas_peek_diagram (self) == NULL || quo_canvas_run (self) != run
      || quo_thing_kind (thing) != QUO_THING_TRANSITION)
    return FALSE;

  guint32 now = quo_trace_find (quo_run_trace (run), quo_document_time (document));
  guint32 shown = quo_document_shown_step (document);
  guint32 move = quo_states_find_move (quo_canvas_peek_diagram (self), thing,
                                       shown != QUO_NO_EVENT ? shown : now);

  quo_playhead_go_to (document, move);
  return move != QUO_NO_EVENT;
}
