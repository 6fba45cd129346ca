/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The paths of the arrows in rows, view px. */

#include "diagram/views/sequence/sequence-private.h"

#include <math.h>

/* Px. */
#define ROUNDING 6.0
#define LOOP_MIN 12.0 /* from the vertical line of a loop to its head */

/* How much of the last column a message in flight still has to cross, in a picture. */
#define REMAINDER 0.4

/* @event is a send, or the end of one of its copies. */
static void
read_arrow (const QuoSequenceFrame *frame, guint32 event, QuoArrow *ret_arrow)
{
  const QuoTrack *track = &frame->track;
  const QuoFlight *flight = &ret_arrow->flight;
  QuoMessageMark *mark = &ret_arrow->mark;

  if (!quo_trace_flight (track->index, event, &ret_arrow->flight))
    g_assert_not_reached ();
  *mark = quo_track_message (track, flight);
  mark->bend = mark->loop = 0;
  mark->from.x = (float) quo_track_across (track, flight->from);
  mark->to.x = (float) quo_track_across (track, flight->to);
  ret_arrow->is_faint = quo_track_is_faint (track, flight->send);
  /* An expanded message has a label, but is drawn no stronger than context. */
  if (frame->rows.fold != NULL && quo_rows_level (&frame->rows, flight->send) != QUO_LEVEL_SUBJECT)
    mark->ink.opacity = QUO_MARK_CONTEXT;
}

/* Finds the arrow of @row at y = 0, from the middle of its sender to its receiver or its cross. */
void
quo_sequence_level_arrow (const QuoSequenceFrame *frame, guint32 row, QuoArrow *ret_arrow)
{
  const QuoRowItem *item = &frame->self->items[row];
  int n_lanes = (int) item->to - (int) item->from;

  g_assert (quo_row_has_arrow (item));
  read_arrow (frame, item->kind == QUO_ROW_MESSAGE ? frame->self->list.at[row].event : item->index,
              ret_arrow);
  if (ret_arrow->mark.tip == QUO_TIP_LOSS)
    ret_arrow->mark.to.x
      = ret_arrow->mark.from.x
        + (float) copysign (frame->spacing
                              * quo_track_measure_loss (&frame->track, &ret_arrow->flight, n_lanes),
                            n_lanes);
}

/* Moves the ends of the arrow of @row to the edges of what stands on their lifelines. */
static void
trim (const QuoSequenceFrame *frame, guint32 row, QuoArrow *arrow)
{
  const QuoRowItem *item = &frame->self->items[row];
  const QuoFlight *flight = &arrow->flight;
  QuoMessageMark *mark = &arrow->mark;
  int direction = quo_row_direction (item, frame->self->n);
  double head = 1
                + quo_track_reach (&frame->track, flight->to, MIN (flight->end, frame->n_past - 1),
                                   mark->to.y);

  mark->from.x
    += (float) (direction
                * (1 + quo_track_reach (&frame->track, flight->from, flight->send, mark->from.y)));
  if (item->from == item->to)
    mark->to.x += (float) (direction * head);
  else if (mark->tip != QUO_TIP_LOSS)
    mark->to.x -= (float) (direction * head);
}

static void
add_point (QuoRowArrow *route, double x, double y)
{
  g_assert (route->n_points < G_N_ELEMENTS (route->points));
  route->points[route->n_points++] = quo_glyph_point (x, y);
}

/* Adds a vertical line at @x between the ends of the arrow, with rounded corners. */
static void
add_turns (QuoRowArrow *route, double x)
{
  static const double arc[] = { 1, 0.5, 0.134, 0 };
  QuoPoint from = route->arrow.mark.from, to = route->arrow.mark.to;
  double radius = fmin (fmin (ROUNDING, (to.y - from.y) / 2), fabs (to.x - x) / 3);

  for (guint i = 0; i < G_N_ELEMENTS (arc); i++)
    add_point (route, x + copysign (radius, from.x - x) * arc[i], from.y + radius * arc[3 - i]);
  for (guint i = 0; i < G_N_ELEMENTS (arc); i++)
    add_point (route, x + copysign (radius, to.x - x) * arc[3 - i], to.y - radius * arc[i]);
}

/* A statement's arrow turns beside its receiver, and any other beside its sender. */
static double
find_turn (const QuoSequenceFrame *frame, const QuoRowItem *item, const QuoArrow *arrow)
{
  double from = quo_track_across (&frame->track, arrow->flight.from);
  double to = quo_track_across (&frame->track, arrow->flight.to);
  double length = fabs (arrow->mark.to.x - from), beyond = item->turn;

  if (item->from == item->to)
    beyond = fmax (beyond, length + LOOP_MIN);
  else if (frame->self->key.is_sketch)
    return arrow->mark.to.x - copysign (beyond, to - from);
  else
    beyond = fmin (beyond, length);
  return from + quo_row_direction (item, frame->self->n) * beyond;
}

static void
update_mark (QuoRowArrow *route)
{
  route->arrow.mark.to = route->points[route->n_points - 1];
  route->arrow.mark.path = route->n_points > 2 ? route->points : NULL;
  route->arrow.mark.n_points = route->n_points;
}

/* Ends @route where its message is at @time. */
void
quo_sequence_cut_route (QuoRowArrow *route, QuoTime time)
{
  const QuoFlight *flight = &route->arrow.flight;
  double share = (double) (time - flight->sent) / (double) MAX (flight->ended - flight->sent, 1);
  double ways[G_N_ELEMENTS (route->points)] = { 0 };
  QuoPoint *at = route->points;
  guint last = route->n_points - 1;

  for (guint i = 1; i <= last; i++)
    ways[i] = ways[i - 1] + hypotf (at[i].x - at[i - 1].x, at[i].y - at[i - 1].y);

  double way = fmin (fmax (share * ways[last], 2 * ROUNDING), ways[last]);

  while (last > 1 && ways[last - 1] >= way)
    last--;
  share = (way - ways[last - 1]) / fmax (ways[last] - ways[last - 1], 1e-3);
  at[last] = quo_glyph_point (at[last - 1].x + share * (at[last].x - at[last - 1].x),
                              at[last - 1].y + share * (at[last].y - at[last - 1].y));
  route->n_points = last + 1;
  route->arrow.goal = at[last];
  route->arrow.mark.tip = QUO_TIP_FLIGHT;
  update_mark (route);
}

/* Ends a bent @route that has been cut where it passes the playhead at @now. */
void
quo_sequence_stop_route (QuoRowArrow *route, double now)
{
  QuoPoint *at = route->points;

  for (guint i = 1; i < route->n_points; i++)
    if (at[i].y > now && at[i].y > at[i - 1].y)
      {
        double share = fmax (now - at[i - 1].y, 1) / (at[i].y - at[i - 1].y);

        at[i] = quo_glyph_point (at[i - 1].x + fmin (share, 1) * (at[i].x - at[i - 1].x),
                                 at[i - 1].y + fmin (share, 1) * (at[i].y - at[i - 1].y));
        route->n_points = i + 1;
        update_mark (route);
      }
}

/* Finds the arrow that ends in @row. A statement may have two, so @send chooses one. */
void
quo_sequence_route (const QuoSequenceFrame *frame,
                    guint32 row,
                    guint32 send,
                    QuoRowArrow *ret_route)
{
  const QuoSequence *self = frame->self;
  const QuoRowItem *item = &self->items[row];
  QuoArrow *arrow = &ret_route->arrow;

  if (self->key.is_sketch)
    read_arrow (frame, send, arrow);
  else
    quo_sequence_level_arrow (frame, row, arrow);

  /* A message from before the first row comes from under the names. */
  double top = item->departure == 0 ? self->head - 2 * ROUNDING
                                    : self->list.at[MIN (item->departure, row)].y;

  arrow->mark.from.y = (float) (top - frame->view->viewport.y);
  arrow->mark.to.y = (float) (self->list.at[row].y - frame->view->viewport.y);
  if (self->key.is_sketch)
    quo_sequence_shape_statement (frame, row, arrow);
  else
    trim (frame, row, arrow);
  arrow->goal = arrow->mark.to;
  ret_route->n_points = 0;
  add_point (ret_route, arrow->mark.from.x, arrow->mark.from.y);
  if (item->departure != QUO_NO_ROW)
    add_turns (ret_route, find_turn (frame, item, arrow));

  gboolean is_flying = arrow->mark.tip == QUO_TIP_FLIGHT;
  gboolean grows
    = self->key.is_sketch || (!self->key.content.is_picture && arrow->flight.end != QUO_NO_EVENT);
  double leg = arrow->goal.x - ret_route->points[ret_route->n_points - 1].x;

  add_point (ret_route,
             arrow->goal.x
               - (is_flying && !grows ? REMAINDER * CLAMP (leg, -frame->spacing, frame->spacing)
                                      : 0),
             arrow->goal.y);
  update_mark (ret_route);
  if (is_flying && grows)
    quo_sequence_cut_route (ret_route, frame->view->interaction.time);
}

/* Returns the row in which the arrow of @send ends, or QUO_NO_ROW. */
guint32
quo_sequence_find_arrow (const QuoSequence *self, guint32 send)
{
  guint32 row = quo_row_list_find (&self->list,
                                   self->key.is_sketch ? send : quo_trace_peer (self->trace, send));

  if (self->items[row].kind == QUO_ROW_STATEMENT)
    return self->sketch->pieces[self->items[row].index].arrival_row;
  while (self->items[row].kind == QUO_ROW_PENDING && self->items[row].index != send)
    row--;
  return quo_row_has_arrow (&self->items[row]) && self->items[row].index == send ? row : QUO_NO_ROW;
}
