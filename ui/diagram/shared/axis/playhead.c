/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/shared/axis/playhead.h"

#include "sim/results/step-bounds.h"

/* Returns the first event of the selected step, or QUO_NO_EVENT. A message that has arrived by the
 * time shown stands for its delivery. */
guint32
quo_playhead_selected_step (QuoRun *run, const QuoView *view)
{
  if (quo_thing_kind (view->interaction.selected) != QUO_THING_EVENT
      || quo_thing_index (view->interaction.selected) >= quo_run_n_events (run))
    return QUO_NO_EVENT;
  return quo_sim_step_at (quo_run_sim (run), (guint32) quo_thing_index (view->interaction.selected),
                          view->content.is_whole ? -1 : view->interaction.time);
}

gboolean
quo_playhead_is_at_selection (QuoRun *run, const QuoView *view)
{
  guint32 step = quo_playhead_selected_step (run, view);

  return step != QUO_NO_EVENT
         && quo_trace_time (quo_run_trace (run), step) == view->interaction.time;
}

/* Returns the first event of the step that the user has stepped to, or QUO_NO_EVENT. */
guint32
quo_playhead_step (QuoRun *run, const QuoView *view)
{
  return quo_view_is_stepping (view) && quo_playhead_is_at_selection (run, view)
           ? quo_playhead_selected_step (run, view)
           : QUO_NO_EVENT;
}

/* Highlights the participant that takes that step. */
void
quo_playhead_light (QuoRun *run,
                    const QuoView *view,
                    QuoScene *scene,
                    QuoLightFunc light,
                    gpointer frame)
{
  guint32 step = quo_playhead_step (run, view);

  if (step == QUO_NO_EVENT || !quo_sim_is_stop (quo_run_sim (run), step))
    return;

  const QuoView actor
    = { .interaction.selected
        = quo_thing_id (QUO_THING_PARTICIPANT, quo_trace_node (quo_run_trace (run), step)) };

  quo_selection_draw (&actor, scene, light, frame);
}

/* Returns the number of events whose effects @view shows. */
guint32
quo_playhead_n_events (QuoRun *run, const QuoView *view)
{
  guint32 step = quo_playhead_step (run, view);

  if (step != QUO_NO_EVENT)
    return quo_sim_step_last (quo_run_sim (run), step) + 1;
  return quo_trace_find (quo_run_trace (run), view->interaction.time);
}

/* Returns the last stop up to @time, or QUO_NO_EVENT. If the thing @participant is a node or a
 * client, only its steps count. */
guint32
quo_playhead_last_step (QuoRun *run, QuoTime time, guint64 participant)
{
  QuoTrace *trace = quo_run_trace (run);
  gboolean takes_any = quo_thing_kind (participant) != QUO_THING_PARTICIPANT;

  for (guint32 i = quo_trace_find (trace, time); i-- > 0;)
    if ((takes_any || quo_trace_node (trace, i) == quo_thing_index (participant))
        && quo_sim_is_stop (quo_run_sim (run), i))
      return i;
  return QUO_NO_EVENT;
}

/* Returns the thing that selects @step at its time. Diagrams know a message by its send. */
guint64
quo_playhead_step_thing (QuoRun *run, guint32 step)
{
  QuoTrace *trace = quo_run_trace (run);
  guint32 send = quo_trace_cause (trace, step);
  gboolean is_first_delivery
    = quo_trace_kind (trace, step) == QUO_EVENT_DELIVER && quo_trace_peer (trace, send) == step;

  return quo_thing_id (QUO_THING_EVENT, is_first_delivery ? send : step);
}
