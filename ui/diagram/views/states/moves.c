/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/views/states/moves.h"

#include "diagram/views/states/states-private.h"

/* Returns whether the arrow with the thing's index @transition stands for @move. */
static gboolean
takes (const QuoStatesView *self, const QuoMove *move, guint64 transition)
{
  const QuoTransitionSpec *specs = quo_trace_declaration (self->trace)->transitions;

  if (transition >= QUO_STATES_UNDECLARED)
    return transition
           == QUO_STATES_UNDECLARED + self->state_of[move->from] * self->n_states
                + self->state_of[move->to];
  if (!move->is_move || specs[transition].from != move->from || specs[transition].to != move->to)
    return FALSE;

  int trigger = quo_states_find_trigger (self, move);

  return trigger < 0 || (guint64) trigger == transition;
}

/**
 * quo_states_find_move:
 * @diagram: of any view
 * @thing: any thing of @diagram
 * @end: an event
 *
 * Returns: the last event before @end in which a node took the transition @thing, or else the last
 *   one of the run; %QUO_NO_EVENT if there is none, or if @thing is no arrow of the States view
 */
guint32
quo_states_find_move (QuoDiagram *diagram, guint64 thing, guint32 end)
{
  const QuoStates *states = quo_diagram_get_state (diagram, &quo_states_diagram);
  guint32 before = QUO_NO_EVENT, last = QUO_NO_EVENT;

  if (states == NULL || quo_thing_kind (thing) != QUO_THING_TRANSITION)
    return QUO_NO_EVENT;
  for (guint m = 0; m < states->n_machines && last == QUO_NO_EVENT; m++)
    {
      const QuoStatesView *machine = states->machines[m];
      guint n = quo_census_n_moves (machine->census, G_MAXUINT32);
      const QuoMove *moves = quo_census_moves (machine->census);

      for (guint i = 0; i < n; i++)
        if (takes (machine, &moves[i], quo_thing_index (thing)))
          {
            last = moves[i].event;
            before = last < end ? last : before;
          }
    }
  return before != QUO_NO_EVENT ? before : last;
}
