/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Where the nodes are while time moves: in their seats, or on their way along a transition. */

#include "diagram/views/states/states-private.h"
#include "story/playback/pace.h"
#include "trace/transaction-roles.h"

#include <math.h>

/* So many moves are followed to find the seats. */
#define MOVES_MAX 2048

/* Returns the middle of the way to the crashed nodes, or back. */
static QuoPoint
find_corner (const QuoStatesView *self, const QuoMove *move)
{
  const QuoBox *panel = &self->panel;
  double y = self->down.y + (self->down.height + 10) / 2;

  if (!self->has_restart_arc)
    return quo_glyph_point (panel->x + panel->width / 2, panel->y + panel->height);
  if (move->to == self->n_roles)
    return quo_glyph_point (panel->x + panel->width - QUO_STATES_CRASH_INSET, y);
  return quo_glyph_point (quo_states_box (&self->layout, 0).x + QUO_STATES_RESTART_INSET, y);
}

/* Returns the point at @share of the way from @slot to the middle of the transition of @move.
 * Its far end is at 1.5. */
static QuoPoint
find_on_way (const QuoStatesView *self, const QuoMove *move, QuoPoint slot, double share, int sign)
{
  const QuoArc *arc = move->is_move ? quo_states_find_arc (self, move->from, move->to) : NULL;
  QuoPoint near = find_corner (self, move);
  double along = 2 * share - 1;

  if (arc != NULL)
    {
      double nth = MAX (along, 0) * (QUO_ARC_POINTS - 1) / 2;
      const QuoPoint *p = &arc->points[sign > 0 ? (int) nth : QUO_ARC_POINTS - 1 - (int) nth];

      near = quo_glyph_point (p->x + (p[sign].x - p->x) * (nth - floor (nth)),
                              p->y + (p[sign].y - p->y) * (nth - floor (nth)));
      share *= 2;
    }
  share = MIN (share, 1);
  return quo_glyph_point (slot.x + share * (near.x - slot.x), slot.y + share * (near.y - slot.y));
}

static gboolean
was_paused (const QuoStatesView *self, const QuoMove *move)
{
  guint32 end = quo_trace_find (self->trace, quo_trace_time (self->trace, move->event) - 1);

  return quo_trace_index_span_at (self->index, move->node, end).life == QUO_LIFE_PAUSED;
}

/* The period in which a node may be on its way, and its moves there. */
typedef struct
{
  QuoTime from;
  QuoTime to;
  guint first_move;
  double reach; /* before and after a move, ns */
} TravelPeriod;

/* A node is at rest when the step of a lesson begins and when it ends. */
static TravelPeriod
find_period (const QuoStatesFrame *frame)
{
  const QuoStaging *staging = frame->view->content.staging;
  double flight = (double) quo_trace_index_typical_flight (frame->self->index);

  if (staging != NULL)
    return (TravelPeriod){ staging->from, staging->to, quo_states_first_move (frame), flight };

  double reach = flight / QUO_PACE_HOP * QUO_TRAVEL_SECONDS / 2;
  QuoTime margin = (QuoTime) (2 * reach) + 1, from = MAX (frame->time - margin, 0);
  guint32 first_event = quo_trace_find (frame->self->trace, from);

  return (TravelPeriod){ from, MIN (frame->time + margin, quo_run_end (frame->self->run)),
                         quo_census_n_moves (frame->self->census, first_event), reach };
}

/* Moves the @chip of @node along a transition. It passes the middle at the time of the change. A
 * paused node sets out only when it resumes. Returns whether it has left its seat. */
gboolean
quo_states_travel (const QuoStatesFrame *frame, guint node, QuoBox *chip)
{
  QuoStatesView *self = frame->self;
  TravelPeriod period = find_period (frame);
  const QuoMove *moves = quo_census_moves (self->census), *before = NULL, *after = NULL;
  guint end = quo_census_n_moves (self->census, quo_trace_find (self->trace, period.to));

  for (guint i = period.first_move; i < end && after == NULL && frame->transaction == 0; i++)
    if (moves[i].node == node && quo_trace_kind (self->trace, moves[i].event) != QUO_EVENT_START)
      *(i < frame->n_moves ? &before : &after) = &moves[i];

  QuoTime from = before != NULL ? quo_trace_time (self->trace, before->event) : period.from;
  QuoTime to = after != NULL ? quo_trace_time (self->trace, after->event) : period.to;
  QuoTime room = (to - from) / (before != NULL && after != NULL ? 2 : 1);
  double reach = MIN (period.reach, (double) room);
  gboolean is_leaving
    = after != NULL && (double) (to - frame->time) < reach && !was_paused (self, after);
  const QuoMove *move = is_leaving ? after : before;
  double away = (double) (is_leaving ? to - frame->time : frame->time - from);

  if (move == NULL || away >= reach)
    return FALSE;

  double dx = frame->view->viewport.x + chip->width / 2,
         dy = frame->view->viewport.y + chip->height / 2;
  QuoPoint at
    = find_on_way (self, move, quo_glyph_point (chip->x + dx, chip->y + dy),
                   (1 - away / reach) * (was_paused (self, move) ? 1.49 : 1), is_leaving ? 1 : -1);

  chip->x = (float) (at.x - dx);
  chip->y = (float) (at.y - dy);
  return TRUE;
}

/**
 * quo_states_find_seats:
 * @capacity: the number of seats for which @state has room
 * @ret_seats: (out): by node, its place in its state
 *
 * Where the columns of a state have room for all nodes, each has its own seat. Elsewhere, a node takes the first
 * free seat when it arrives, and keeps it until it leaves.
 *
 * Returns: the number of seats of @state; 0 if its nodes close ranks instead, as in a still picture
 */
guint
quo_states_find_seats (const QuoStatesFrame *frame,
                       guint state,
                       guint capacity,
                       guint ret_seats[QUO_STATES_NAMES_MAX])
{
  const QuoStatesView *self = frame->self;
  const QuoView *view = frame->view;
  const QuoMove *moves = quo_census_moves (self->census);
  gboolean is_still = view->content.is_picture && !view->interaction.is_moving;
  guint role = self->role_of[state], n_seated = 0, n_seats = self->survey.most[role];
  gulong taken = 0;

  g_assert (self->n_nodes <= QUO_STATES_NAMES_MAX);
  if (self->layout.is_tall && capacity >= self->n_nodes)
    {
      for (guint node = 0; node < self->n_nodes; node++)
        ret_seats[node] = node;
      return self->n_nodes;
    }
  /* The roles of several transactions are not those of the census. */
  if (is_still || view->content.staging != NULL || n_seats > capacity || frame->n_moves > MOVES_MAX
      || quo_trace_index_last_of_several (self->index) != 0)
    return 0;
  for (guint node = 0; node < self->n_nodes; node++)
    {
      gboolean is_member = self->members == NULL || self->members[node] != 0;

      ret_seats[node] = is_member && role == self->initial ? n_seated++ : G_MAXUINT;
    }
  taken = (1UL << n_seated) - 1;
  for (guint i = 0; i < frame->n_moves; i++)
    {
      guint *seat = &ret_seats[moves[i].node];

      if (*seat != G_MAXUINT && moves[i].to != role)
        {
          taken &= ~(1UL << *seat);
          *seat = G_MAXUINT;
        }
      else if (*seat == G_MAXUINT && moves[i].to == role)
        {
          *seat = (guint) g_bit_nth_lsf (~taken, -1);
          taken |= 1UL << *seat;
        }
    }
  /* The box is only as large as the most nodes that it holds once they have started. */
  return taken >> n_seats == 0 ? n_seats : 0;
}
