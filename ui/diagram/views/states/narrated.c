/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What a narration step changes in the view: the transaction that the roles are of, and the
 * transitions that are lit. */

#include "diagram/views/states/states-private.h"

#include "base/each.h"
#include "contract/work-meaning.h"
#include "diagram/shared/style/roles.h"
#include "trace/notes.h"

/* If there are several transactions, makes @frame show that of the subject's last message, or
 * else of its last note. */
void
quo_states_narrate (QuoStatesFrame *frame)
{
  QuoStatesView *self = frame->self;
  const QuoView *view = frame->view;
  QuoTime time = view->content.staging != NULL ? view->content.staging->to : frame->time;

  if (view->content.focus == NULL || !view->content.hides_future
      || self->n_nodes > QUO_STATES_NAMES_MAX || !quo_roles_are_ambiguous (self->trace, time))
    return;
  for (guint pass = 0; pass < 2; pass++)
    for (guint32 i = quo_trace_find (self->trace, time); i-- > 0 && frame->transaction == 0;)
      if (quo_trace_kind (self->trace, i) == (pass == 0 ? QUO_EVENT_SEND : QUO_EVENT_NOTE)
          && quo_relevance_level (view->content.focus, i) == QUO_LEVEL_SUBJECT)
        {
          QuoNote note = { 0 };

          if (pass == 1)
            quo_trace_note (self->trace, i, &note);
          frame->transaction = pass == 0 ? quo_trace_transaction (self->trace, i) : note.number;
        }
}

/* Returns the role of @node at the position of the replay. */
gint64
quo_states_role_of (const QuoStatesFrame *frame, guint node)
{
  QuoStatesView *self = frame->self;
  const QuoDeclaration *declaration = frame->palette->declaration;
  const QuoSemantics *semantics = quo_semantics_of (declaration);
  gint64 role
    = quo_trace_index_span_at (self->index, node, quo_replay_position (self->replay)).role;

  if (frame->transaction == 0)
    return role;

  int phases = quo_declaration_find_field (declaration, semantics->work->phases);
  int latest = quo_declaration_find_field (declaration, semantics->transaction);
  const QuoTable *table = quo_replay_table (self->replay, node, (guint) phases);
  const gint64 *row = table != NULL ? quo_table_get (table, frame->transaction) : NULL;

  /* A node that has not heard of the transaction is at its beginning. */
  if (row == NULL)
    return quo_replay_scalar (self->replay, node, (guint) latest) < frame->transaction
             ? self->initial
             : role;
  return semantics->work->role_of_phase[row[0]];
}

/* Returns the first move of the step, which includes its start only if it has no duration. */
guint
quo_states_first_move (const QuoStatesFrame *frame)
{
  const QuoStaging *staging = frame->view->content.staging;
  QuoTime before = staging->from - (staging->from == staging->to || staging->from == 0);

  return quo_census_n_moves (frame->self->census, quo_trace_find (frame->self->trace, before));
}

const QuoArc *
quo_states_find_arc (const QuoStatesView *self, guint from, guint to)
{
  for (guint a = 0; a < self->layout.n_arcs; a++)
    if (self->layout.arcs[a].from == self->state_of[from]
        && self->layout.arcs[a].to == self->state_of[to])
      return &self->layout.arcs[a];
  return NULL;
}

/* Lights the transitions of the narrated transaction, from the roles at the start of the step. */
static void
light_transaction (QuoStatesFrame *frame)
{
  QuoStatesView *self = frame->self;
  gint64 roles[QUO_STATES_NAMES_MAX];
  guint32 first = quo_trace_find (self->trace, frame->view->content.staging->from);

  for (guint32 i = MIN (first, frame->n_events); i <= frame->n_events; i++)
    for (guint node = 0; node < self->n_nodes; node++)
      {
        quo_replay_seek (self->replay, i);

        gint64 role = quo_states_role_of (frame, node);
        const QuoArc *arc
          = i > first && role != roles[node] && (self->members == NULL || self->members[node] != 0)
              ? quo_states_find_arc (self, (guint) roles[node], (guint) role)
              : NULL;

        if (arc != NULL)
          frame->lit[arc - self->layout.arcs] = 1;
        if (arc != NULL && arc->n_specs == 1)
          frame->is_fired[arc->specs[0]] = TRUE;
        roles[node] = role;
      }
}

/* Lights the transitions that the step has taken so far. */
void
quo_states_light_step (QuoStatesFrame *frame)
{
  QuoStatesView *self = frame->self;
  const QuoMove *moves = quo_census_moves (self->census);
  guint first = quo_states_first_move (frame);

  if (frame->transaction != 0)
    {
      light_transaction (frame);
      return;
    }
  for (guint i = first; i < frame->n_moves; i++)
    {
      const QuoArc *arc
        = moves[i].is_move ? quo_states_find_arc (self, moves[i].from, moves[i].to) : NULL;

      if (arc != NULL)
        frame->lit[arc - self->layout.arcs] = 1;
      if (arc != NULL && arc->n_specs == 1)
        frame->is_fired[arc->specs[0]] = TRUE;
    }
  quo_each (const QuoFiring, firing, self->firings)
    frame->is_fired[firing->transition] |= firing->move >= first && firing->move < frame->n_moves;
}

/* Whether the step has had a crash, or a restart, so far. */
gboolean
quo_states_is_in_step (const QuoStatesFrame *frame, QuoEventKind kind)
{
  const QuoMove *moves = quo_census_moves (frame->self->census);

  for (guint i = quo_states_first_move (frame); i < frame->n_moves; i++)
    if (quo_trace_kind (frame->self->trace, moves[i].event) == kind)
      return TRUE;
  return FALSE;
}

/* A slide has no counts. Its time range begins after the slide before it. */
gboolean
quo_states_is_slide (const QuoStatesFrame *frame)
{
  const QuoViewContent *content = &frame->view->content;

  return content->is_presented && content->staging == NULL && !frame->self->format.has_counts;
}
