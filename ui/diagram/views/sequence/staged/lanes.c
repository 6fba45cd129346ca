/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagram/views/sequence/staged/lanes-private.h"

#include "base/each.h"
#include "base/gettext.h"

#include <math.h>

#define FAINT QUO_CHIP_CONTEXT

/* @run must outlive the result. */
QuoLaneView *
quo_lanes_new (QuoRun *run)
{
  QuoLaneView *self = g_new (QuoLaneView, 1);
  QuoTrace *trace = quo_run_trace (run);

  *self = (QuoLaneView){
    .run = run,
    .trace = trace,
    .index = quo_run_index (run),
    .writers = quo_writers_new (run),
    .lane_of = g_new (guint, quo_trace_n_nodes (trace) + quo_trace_n_clients (trace) + 1),
    .order = g_array_new (FALSE, FALSE, sizeof (guint)),
    .across = g_new0 (double, quo_trace_n_nodes (trace) + quo_trace_n_clients (trace) + 1),
    .moments = g_array_new (FALSE, FALSE, sizeof (QuoStagedMoment)),
    .tags = g_array_new (FALSE, FALSE, sizeof (QuoTag)),
    .texts = g_string_chunk_new (1024),
  };
  self->chips = quo_chips_new (run, self->writers);
  return self;
}

void
quo_lanes_free (QuoLaneView *self)
{
  quo_chips_free (self->chips);
  quo_writers_free (self->writers);
  g_free (self->lane_of);
  g_string_chunk_free (self->texts);
  g_array_unref (self->tags);
  g_array_unref (self->moments);
  g_array_unref (self->order);
  g_free (self->across);
  g_free (self);
}

static void
lay_out (QuoLaneView *self, const QuoView *view, QuoMetrics *metrics)
{
  if (self->serial != 0 && self->serial == view->content.staging->serial
      && self->width == view->viewport.width && self->height == view->viewport.height)
    return;
  self->serial = view->content.staging->serial;
  self->width = view->viewport.width;
  self->height = view->viewport.height;
  quo_lanes_choose (self, view, metrics);
  quo_lanes_place_tags (self, view, metrics);
}

static double
event_at (gpointer data, guint32 event)
{
  const QuoLaneView *self = data;

  return event < self->track.first ? 0 : quo_lanes_event_at (self, event);
}

static void
begin_track (QuoLaneView *self, const QuoView *view, const QuoRows *rows, QuoScene *scene)
{
  QuoPoint corner = quo_glyph_point (0, self->start);
  guint32 end = quo_trace_find (self->trace, view->interaction.time);
  guint32 first
    = quo_trace_find (self->trace, g_array_index (self->moments, QuoStagedMoment, 0).time);

  self->track = (QuoTrack){
    .notation = { scene, quo_scene_get_metrics (scene), FALSE, QUO_LANES_FONT },
    .view = view,
    .run = self->run,
    .writers = self->writers,
    .chips = self->chips,
    .rows = rows,
    .data = self,
    .along = event_at,
    .participant_at = (const guint *) self->order->data,
    .lane_of = self->lane_of,
    .n_lanes = self->order->len,
    .lane_to = self->order->len,
    .origin = self->order->len > 0 ? self->across[g_array_index (self->order, guint, 0)] : 0,
    .spacing = self->spacing,
    .area = quo_glyph_box (corner.x, corner.y, view->viewport.width - corner.x,
                           view->viewport.height - corner.y),
    .end = fmin (quo_lanes_time_at (self, view->interaction.time), self->end),
    .to = end,
    .first = MIN (first, end),
    .n_known = end,
    .roles = !self->has_roles ? 0
             : self->is_plain ? 1U << QUO_TONE_WARN
                              : G_MAXUINT,
    .has_labels = TRUE,
  };
  quo_track_begin (&self->track);
}

static void
draw_name (QuoLaneView *self, QuoScene *scene, guint participant)
{
  QuoNotation notation = self->track.notation;
  g_autofree char *name = quo_lanes_name (self, participant, &notation);
  guint n_nodes = quo_trace_n_nodes (self->trace);
  char buffer[32];
  QuoPen pen = { .style = QUO_STYLE_TEXT,
                 .tint = participant >= n_nodes
                           ? quo_writers_client_tint (self->writers, participant - n_nodes)

                           : 0,
                 .font = QUO_FONT_STRONG,
                 .align = QUO_ALIGN_MIDDLE,
                 .id = quo_thing_id (QUO_THING_PARTICIPANT, participant),
                 .title = quo_trace_label (self->trace, participant, buffer) };

  quo_mark_text (&notation, &pen, quo_glyph_point (self->across[participant], self->start / 2),
                 name);
}

static QuoPoint
between (const QuoPoint ends[2], double share)
{
  return quo_glyph_point (ends[0].x + share * (ends[1].x - ends[0].x),
                          ends[0].y + share * (ends[1].y - ends[0].y));
}

/* A message that has reached a paused or busy node runs beside its lane until it is handled or
 * lost there. */
static void
draw_wait (QuoLaneView *self, const QuoFlight *flight, QuoMessageMark mark)
{
  double side
    = self->across[flight->to] + (self->across[flight->from] < self->across[flight->to] ? -8 : 8);
  double from = quo_lanes_time_at (self, flight->arrived);
  double to = mark.tip != QUO_TIP_FLIGHT ? quo_lanes_event_at (self, flight->end) : self->track.end;

  mark.from = quo_glyph_point (side, from);
  mark.to = quo_glyph_point (side, CLAMP (to, from, self->end));
  mark.tip = mark.tip == QUO_TIP_LOSS ? mark.tip : QUO_TIP_NONE;
  quo_mark_message (&self->track.notation, &mark);
}

/* Returns the distance from the lane of @participant at which an arrow of @event ends, px. A steep
 * arrow leaves a stored value before it has reached its side. */
static double
measure_gap (QuoLaneView *self, guint participant, guint32 event, QuoPoint at, double slope)
{
  quo_each (const QuoTag, tag, self->tags)
    if (tag->kind == QUO_TAG_VALUES && quo_boxes_overlap (&tag->box, &(QuoBox){ at.x, at.y, 1, 1 }))
      return fmin (tag->values.breadth / 2, tag->values.length / fmax (slope, 0.01));
  return quo_track_reach (&self->track, participant, MIN (event, self->track.n_known - 1), 0);
}

/* A message is drawn as far as it has come, and dotted ahead. */
static void
draw_message (QuoLaneView *self,
              const QuoView *view,
              QuoScene *scene,
              const QuoStagedMoment *moment)
{
  QuoPoint ends[2];
  QuoFlight flight;
  QuoEvent send;

  if (!quo_lanes_arrow (self, view, moment, ends)
      || !quo_trace_flight (self->index, moment->event, &flight))
    return;
  quo_trace_read (self->trace, flight.send, &send);
  QuoMessageMark mark = quo_track_message (&self->track, &flight);
  gboolean has_ended = mark.tip != QUO_TIP_FLIGHT;
  gboolean has_waited = flight.arrived < flight.ended && flight.arrived <= view->interaction.time;
  g_autofree char *sent = quo_describe_send (self->trace, &send,
                                             has_ended    ? flight.end
                                             : has_waited ? flight.send
                                                          : QUO_NO_EVENT);
  g_autofree char *title
    = g_strjoin (", ", sent, has_waited && !has_ended ? _ ("queued") : NULL, NULL);
  double span = quo_track_along (&self->track, ends[1]) - moment->at;
  double from = self->across[flight.from], to = self->across[flight.to];
  double slope = span / fabs (to - from);
  double first = measure_gap (self, flight.from, flight.send, ends[0], slope) / fabs (to - from);
  double last
    = 1 - (measure_gap (self, flight.to, flight.end, ends[1], slope) + 1) / fabs (to - from);
  double share = has_ended || has_waited ? last : (self->track.end - moment->at) / MAX (span, 1);

  mark.ink.title = title;
  mark.ink.opacity = moment->is_subject ? 1 : FAINT;
  QuoMessageMark waiting = mark;

  mark.tip = has_waited ? QUO_TIP_HEAD : mark.tip;
  share
    = mark.tip == QUO_TIP_LOSS ? quo_lanes_lost_at (self, ends) : CLAMP (share, first + 0.01, last);
  mark.from = between (ends, first);
  mark.to = between (ends, share);
  quo_mark_message (&self->track.notation, &mark);
  if (has_waited)
    draw_wait (self, &flight, waiting);
  if (mark.tip == QUO_TIP_FLIGHT && share < last)
    quo_scene_add_line (scene,
                        QUO_PEN (.style = QUO_STYLE_MESSAGE, .tint = mark.ink.tint, .width = 1,
                                 .id = mark.ink.id, .title = title, .head = QUO_HEAD_OPEN,
                                 .dash = QUO_DASH_DOTTED, .opacity = mark.ink.opacity),
                        mark.to.x, mark.to.y, between (ends, last).x, between (ends, last).y);
}

static void
draw_mark (QuoLaneView *self, const QuoView *view, QuoScene *scene, const QuoStagedMoment *moment)
{
  QuoEventKind kind = quo_trace_kind (self->trace, moment->event);
  guint node = quo_trace_node (self->trace, moment->event);
  QuoPen pen = { .style = QUO_STYLE_TEXT,
                 .id = quo_thing_id (QUO_THING_EVENT, moment->event),
                 .opacity = moment->is_subject ? 1 : FAINT };

  if (kind == QUO_EVENT_LINKS)
    {
      QuoPoint a = quo_glyph_point (4, moment->at);
      QuoPoint b = quo_glyph_point (view->viewport.width - 4, moment->at);

      pen.style = QUO_STYLE_WARN;
      pen.opacity = FAINT;
      quo_scene_add_line (scene, &pen, a.x, a.y, b.x, b.y);
      return;
    }
  if (kind < QUO_EVENT_COMMAND || kind == QUO_EVENT_RETURN || !quo_lanes_has (self, view, node))
    return;

  QuoPoint at = quo_glyph_point (self->across[node], moment->at);

  pen.paint = QUO_PAINT_FILL;
  if (kind == QUO_EVENT_VIOLATION)
    quo_scene_add_mark (scene, QUO_PEN (.style = QUO_STYLE_BAD, .width = 2, .id = pen.id),
                        QUO_MARK_RING, at.x, at.y, 14, 0);
  else if (moment->is_subject && (!self->is_terse || kind == QUO_EVENT_COMMAND))
    quo_scene_add_mark (scene, &pen, QUO_MARK_DOT, at.x, at.y, 6, 0);
}

/* Draws the operations whose requests or responses are drawn. */
static void
draw_calls (QuoLaneView *self, const QuoView *view)
{
  g_autoptr (GHashTable) drawn = g_hash_table_new (NULL, NULL);
  QuoFlight flight;

  quo_each (const QuoStagedMoment, moment, self->moments)
    if (moment->time <= view->interaction.time && moment->at >= self->start
        && quo_trace_flight (self->index, moment->event, &flight)
        && flight.message >= QUO_MESSAGE_REQUEST
        && g_hash_table_add (drawn, GUINT_TO_POINTER (flight.operation)))
      quo_track_draw_call (&self->track, flight.operation);
}

static void
draw (gpointer data, const QuoView *view, QuoScene *scene)
{
  QuoLaneView *self = data;
  QuoRows rows = { .trace = self->trace, .index = self->index };

  lay_out (self, view, quo_scene_get_metrics (scene));
  quo_scene_set_layer (scene, QUO_LAYER_MOVING);
  begin_track (self, view, &rows, scene);
  quo_track_draw_lanes (&self->track);
  quo_track_draw_walls (&self->track);
  quo_track_draw_future (&self->track, self->end);
  quo_each (const guint, participant, self->order)
    if (quo_lanes_has (self, view, *participant))
      draw_name (self, scene, *participant);
  quo_track_draw_direction (&self->track);
  draw_calls (self, view);
  for (guint pass = 0; pass < 2; pass++)
    quo_each (const QuoStagedMoment, moment, self->moments)
      {
        if (moment->event == QUO_NO_EVENT || moment->time > view->interaction.time
            || moment->at < self->start)
          continue;
        if (pass == (moment->is_subject ? 1U : 0U))
          draw_message (self, view, scene, moment);
        if (pass == 1)
          draw_mark (self, view, scene, moment);
      }
  quo_track_draw_faults (&self->track);
  quo_lanes_draw_tags (self, view, scene);
  quo_track_clear (&self->track);
  if (self->is_cut)
    quo_scene_add_omission (scene, _ ("A part of the step's subject does not fit."));
}

/* Draws the step of @view, which must have a staging. */
void
quo_lanes_draw (QuoLaneView *self, const QuoView *view, QuoScene *scene)
{
  guint n = quo_trace_n_nodes (self->trace) + quo_trace_n_clients (self->trace);

  quo_staged_enlarge (self, view, scene, draw,
                      n <= 6 ? (QuoPoint){ 820, 330 } : (QuoPoint){ 980, 380 });
}
