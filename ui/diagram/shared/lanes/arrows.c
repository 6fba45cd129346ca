/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The arrows of messages. */

#include "diagram/shared/lanes/track.h"

#include "base/gettext.h"
#include "diagram/shared/style/origin.h"

#include <math.h>

#define CROSSING_MAX 600
#define COPIES_AHEAD 256  /* events beyond the view that are searched for duplicates */
#define COPY_BEND    11.0 /* a duplicate may arrive together with the original */
#define SHARE_MIN    0.3  /* of its way that a picture draws of a message in flight */
#define SHARE_MAX    0.9
#define CLEARANCE    0.3 /* lanes between its head and a lane that it passes */
#define MIDWAY       0.5
#define SLOPE_MIN    8.0 /* px */
#define N_PIECES     6   /* of a curve, for the labeler */

/* Returns the look of @flight, without its ends. */
QuoMessageMark
quo_track_message (const QuoTrack *self, const QuoFlight *flight)
{
  QuoMessageMark mark = quo_choose_message (self->writers, flight, self->n_known,
                                            quo_track_problem (self, flight->send));

  if (self->has_origins && flight->from < quo_trace_n_nodes (self->trace))
    mark.ink.tint = quo_process_tint (flight->from);
  mark.ink.id = quo_thing_id (QUO_THING_EVENT, flight->send);
  mark.ink.is_strong = self->is_strong != NULL && self->is_strong (self->data, flight->send);
  mark.bend = flight->is_copy && flight->from != flight->to ? COPY_BEND : 0;
  mark.loop = flight->from == flight->to ? QUO_TRACK_LOOP : 0;
  return mark;
}

/* Returns how many lanes a lost message travels: to the first wall in its way, or else to a
 * place that is nearer to its recipient than to any other lane. */
double
quo_track_measure_loss (const QuoTrack *self, const QuoFlight *flight, int n_lanes)
{
  double to_wall = quo_track_distance_to_wall (self, flight);

  if (to_wall > 0)
    return to_wall;
  return fmax (ABS (n_lanes) - (flight->loss == QUO_LOSS_DOWN ? 0.15 : 0.3), 0);
}

static QuoPoint
between (QuoPoint a, QuoPoint b, double share)
{
  return quo_glyph_point (a.x + share * (b.x - a.x), a.y + share * (b.y - a.y));
}

/* Returns a point on the way to the goal. */
QuoPoint
quo_track_arrow_point (const QuoTrack *self, const QuoArrow *arrow, double share)
{
  QuoPoint at = between (arrow->mark.from, arrow->goal, share);
  QuoPoint aside = quo_mark_point (&self->notation, arrow->mark.loop,
                                   4 * arrow->mark.bend * share * (1 - share));

  return (QuoPoint){ at.x + aside.x, at.y + aside.y };
}

static double
find_share (const QuoTrack *self, const QuoArrow *arrow)
{
  double from = quo_track_along (self, arrow->mark.from);
  double share = (self->now - from) / fmax (quo_track_along (self, arrow->goal) - from, 1e-3);

  return CLAMP (share, 0, 1);
}

/* Returns where @arrow crosses the playhead. */
QuoPoint
quo_track_head (const QuoTrack *self, const QuoArrow *arrow)
{
  return quo_track_arrow_point (self, arrow, find_share (self, arrow));
}

/* Whether @arrow grows with the playhead, and will have a label once it has arrived. A still picture
 * has that label already. */
gboolean
quo_track_has_token (const QuoTrack *self, const QuoArrow *arrow)
{
  const QuoFlight *flight = &arrow->flight;
  gboolean is_flying
    = flight->send < self->n_past && flight->end >= self->n_past && flight->end < self->n_known;

  return is_flying && self->omits_future && self->has_labels && !arrow->is_faint;
}

/* Ends @arrow at the time shown. */
static void
cut (const QuoTrack *self, QuoArrow *arrow)
{
  double share = find_share (self, arrow);

  arrow->goal = arrow->mark.loop != 0 ? between (arrow->mark.from, arrow->goal, share)
                                      : quo_track_arrow_point (self, arrow, share);
  arrow->mark.to = arrow->goal;
  arrow->mark.bend *= share * share;
  arrow->mark.tip = QUO_TIP_FLIGHT;
}

/* A picture does not move, so even a message that has just left has an arrow. Its head stays off
 * the lanes that it passes, where it would look like a delivery. */
static void
freeze (const QuoTrack *self, QuoArrow *arrow, int n_lanes)
{
  const QuoFlight *flight = &arrow->flight;
  double done = self->view->content.hides_future
                  ? (double) (self->view->interaction.time - flight->sent)
                      / (double) MAX (flight->ended - flight->sent, 1)
                  : 0;
  double way = (SHARE_MIN + (SHARE_MAX - SHARE_MIN) * MIN (done, 1)) * n_lanes, lane = round (way);

  /* Vectors stand beside the lanes of an excerpt, so only the middle between two is free. */
  if (self->notation.is_sideways && !self->view->content.hides_future && way > MIDWAY)
    way = MIDWAY;
  else if (lane > 0 && lane < n_lanes && fabs (way - lane) < CLEARANCE)
    way = lane + copysign (CLEARANCE, way - lane);
  if (n_lanes > 0)
    arrow->mark.to = between (arrow->mark.from, arrow->goal, way / n_lanes);
}

/* Moves the ends of @arrow from the middle of their lanes to the edge of what stands there. */
static void
trim (const QuoTrack *self, QuoArrow *arrow, int n_lanes, gboolean arrives)
{
  const QuoFlight *flight = &arrow->flight;
  QuoMessageMark *mark = &arrow->mark;
  double tail
    = 1 + quo_track_reach (self, flight->from, flight->send, quo_track_along (self, mark->from));
  double head = n_lanes == 0 ? -tail : 0, sign = n_lanes < 0 ? -1 : 1;

  if (arrives && n_lanes != 0)
    head = 1
           + quo_track_reach (self, flight->to, MIN (flight->end, self->n_known - 1),
                              quo_track_along (self, mark->to));
  *(self->notation.is_sideways ? &mark->from.y : &mark->from.x) += (float) (sign * tail);
  *(self->notation.is_sideways ? &mark->to.y : &mark->to.x) -= (float) (sign * head);
}

/* @event is a send, or the end of a duplicate. Returns FALSE if the arrow cannot be seen. */
gboolean
quo_track_arrow (const QuoTrack *self, guint32 event, QuoArrow *ret_arrow)
{
  guint n_all = quo_trace_n_nodes (self->trace) + quo_trace_n_clients (self->trace);
  QuoFlight *flight = &ret_arrow->flight;
  QuoMessageMark *mark = &ret_arrow->mark;

  if (!quo_trace_flight (self->index, event, flight) || flight->send >= self->n_known
      || MAX (flight->from, flight->to) >= n_all)
    return FALSE;
  guint tail = self->lane_of[flight->from], head = self->lane_of[flight->to];

  if (MAX (tail, head) == G_MAXUINT || MAX (tail, head) < self->lane_from
      || MIN (tail, head) >= self->lane_to)
    return FALSE;
  gboolean is_frozen = flight->end == QUO_NO_EVENT
                       || (flight->end >= self->n_known && self->view->content.is_picture);
  gboolean is_lost = flight->fate == QUO_FLIGHT_LOST && !is_frozen;
  int n_lanes = (int) head - (int) tail;
  double way
    = is_lost ? copysign (quo_track_measure_loss (self, flight, n_lanes), n_lanes) : n_lanes;
  double across = quo_track_across (self, flight->from),
         from = self->along (self->data, flight->send);
  double to = self->view->content.hides_future ? self->now : self->end;

  /* A message that outlasts an excerpt points to its end, and one that outlasts the run is a stub. */
  if (!is_frozen)
    to = self->along (self->data, flight->end);
  else if (!self->view->content.hides_future && self->n_known == quo_trace_length (self->trace))
    to = fmin (to, from + 5 * SLOPE_MIN);
  if (is_frozen || is_lost || n_lanes == 0)
    to = fmax (to, from + fmin (SLOPE_MIN, self->rows->row_height));
  *mark = quo_track_message (self, flight);
  mark->from = quo_mark_point (&self->notation, across, from);
  mark->to = quo_mark_point (&self->notation, across + way * self->spacing, to);
  ret_arrow->is_faint = quo_track_is_faint (self, flight->send);
  /* An expanded message has a label, but is drawn no stronger than context. */
  if (self->rows->fold != NULL && quo_rows_level (self->rows, flight->send) != QUO_LEVEL_SUBJECT)
    mark->ink.opacity = QUO_MARK_CONTEXT;
  if (self->shape == NULL || !self->shape (self->data, ret_arrow))
    trim (self, ret_arrow, n_lanes, !is_lost);
  ret_arrow->goal = mark->to;
  if (is_frozen)
    freeze (self, ret_arrow, ABS (n_lanes));
  else if (mark->tip == QUO_TIP_FLIGHT)
    cut (self, ret_arrow);
  return to >= self->start - 12 && from <= self->stop + 12;
}

/* Calls @func for each message in sight, including those that were sent before, and duplicates. */
void
quo_track_each_arrow (QuoTrack *self, void (*func) (gpointer data, QuoArrow *arrow))
{
  g_autoptr (GArray) earlier = g_array_new (FALSE, FALSE, sizeof (guint32));
  guint32 end = self->to + MIN (COPIES_AHEAD, self->n_known - self->to);
  QuoArrow arrow;

  quo_trace_index_crossing (self->index, self->from, earlier);
  for (guint i = earlier->len - MIN (earlier->len, CROSSING_MAX); i < earlier->len; i++)
    if (quo_rows_shows (self->rows, g_array_index (earlier, guint32, i))
        && quo_track_arrow (self, g_array_index (earlier, guint32, i), &arrow))
      func (self->data, &arrow);
  for (guint32 i = self->from;; i++)
    {
      i = self->next != NULL ? self->next (self->data, i) : quo_rows_next_shown (self->rows, i);
      if (i >= end)
        return;
      if ((quo_trace_kind (self->trace, i) == QUO_EVENT_SEND ? i < self->to
                                                             : quo_is_duplicate (self->trace, i))
          && quo_track_arrow (self, i, &arrow))
        func (self->data, &arrow);
    }
}

/* Draws @arrow without the part that grows during playback. */
void
quo_track_draw_still_arrow (QuoTrack *self, const QuoArrow *arrow)
{
  const QuoFlight *flight = &arrow->flight;
  QuoScene *scene = self->notation.scene;
  QuoMessageMark mark = arrow->mark;
  g_autofree char *sent
    = quo_message_texts_title (self->message_texts, self->trace, flight->send,
                               flight->end < self->n_known ? flight->end : QUO_NO_EVENT);
  g_autofree char *copy = flight->is_copy ? g_strdup_printf (_ ("%s, duplicate"), sent) : NULL;
  gboolean is_copy_in_flight
    = flight->end >= self->n_past && quo_trace_peer (self->trace, flight->send) < self->n_past;

  if (is_copy_in_flight && self->omits_future)
    return;
  if ((mark.tip == QUO_TIP_REFUSAL || mark.tip == QUO_TIP_COPY)
      && quo_track_along (self, mark.to) > self->stop + 12)
    mark.tip = QUO_TIP_HEAD;
  mark.ink.title = copy != NULL ? copy : sent;
  if (is_copy_in_flight)
    mark.ink.opacity = QUO_MARK_FUTURE;
  self->keys
    |= quo_mark_message (&self->notation, &mark) | (arrow->is_faint ? QUO_LEGEND_CONTEXT : 0);
  if (mark.to.x != arrow->goal.x || mark.to.y != arrow->goal.y)
    quo_scene_add_line (scene,
                        QUO_PEN (.style = QUO_STYLE_MESSAGE, .tint = mark.ink.tint, .width = 1,
                                 .id = mark.ink.id, .title = mark.ink.title, .head = QUO_HEAD_OPEN,
                                 .dash = QUO_DASH_DOTTED, .opacity = mark.ink.opacity),
                        mark.to.x, mark.to.y, arrow->goal.x, arrow->goal.y);
}

void
quo_track_draw_arrow (QuoTrack *self, const QuoArrow *arrow)
{
  const QuoFlight *flight = &arrow->flight;
  QuoScene *scene = self->notation.scene;
  QuoTime time = self->view->interaction.time;
  gboolean has_dot = quo_view_marks_flights (self->view);
  gboolean is_flying = has_dot ? flight->sent < time && time < flight->ended
                               : flight->send < self->n_past && flight->end >= self->n_past;

  quo_track_draw_still_arrow (self, arrow);
  if (!is_flying || arrow->mark.tip >= QUO_TIP_FLIGHT)
    return;
  QuoArrow grown = *arrow;

  cut (self, &grown);
  grown.mark.ink.id = 0;
  quo_scene_set_layer (scene, QUO_LAYER_MOVING);
  if (has_dot)
    quo_mark_flight (scene, 0, grown.mark.to);
  else if (self->now > quo_track_along (self, arrow->mark.from))
    quo_mark_message (&self->notation, &grown.mark);
  quo_scene_set_layer (scene, QUO_LAYER_STILL);
}

/* Keeps other labels off @arrow. A cramped one may cross its line, but not its tip. */
void
quo_track_block_arrow (QuoTrack *self, const QuoArrow *arrow)
{
  guint n = arrow->mark.bend != 0 ? N_PIECES : 1;
  QuoPoint from = quo_track_arrow_point (self, arrow, 0), tip = arrow->mark.to;
  float r = arrow->mark.tip == QUO_TIP_LOSS || arrow->mark.tip == QUO_TIP_REFUSAL ? 6 : 3;

  if (arrow->mark.tip != QUO_TIP_LOSS)
    tip = between (tip, from, r / fmaxf (hypotf (tip.x - from.x, tip.y - from.y), r));
  if (!arrow->is_faint || (self->view->content.is_picture && self->notation.is_sideways))
    quo_labeler_block (self->labeler, &(QuoBox){ tip.x - r, tip.y - r, 2 * r, 2 * r });
  quo_labeler_set_owner (self->labeler, arrow->flight.send + 1);
  for (guint i = 1; i <= n; i++)
    {
      QuoPoint to = quo_track_arrow_point (self, arrow, (double) i / n);

      quo_labeler_block_line (self->labeler, from.x, from.y, to.x, to.y, 1);
      from = to;
    }
  quo_labeler_set_owner (self->labeler, 0);
}
