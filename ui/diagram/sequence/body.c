/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Draws what lies below the heads of a sequence diagram, for a frame or for a trial. */

#include "diagram/sequence/sequence-private.h"

#include <math.h>

#define EVENTS_PER_PX_MAX 2.5
#define BAND              80.0 /* crowds are found in bands of this height */
#define LEGEND_HEIGHT     32.0
#define BANDS_MAX         4000

static void
find_columns (QuoSequenceFrame *frame)
{
  const QuoView *view = frame->view;
  double from = floor ((view->x - frame->gutter) / frame->spacing - 0.5);
  double to = ceil ((view->x + view->width - frame->gutter) / frame->spacing + 0.5);

  frame->column_from = (guint) CLAMP (from, 0, frame->self->n);
  frame->column_to = (guint) CLAMP (to, frame->column_from, frame->self->n);
}

/* Events that would have to be drawn one by one. */
static guint32
count_shown (const QuoSequenceFrame *frame, guint32 from, guint32 to)
{
  return frame->rows.fold != NULL ? quo_fold_n_shown (frame->rows.fold, from, to) : to - from;
}

/* Finds the bands with too many events to draw one by one. A burst then does not hide what
 * is above and below it. */
static void
find_crowds (QuoSequenceFrame *frame)
{
  const QuoView *view = frame->view;
  GArray *crowds = frame->self->crowds;
  /* Legible statements have no bursts, and a short run is drawn whole. */
  gboolean is_even
    = (frame->rows.is_sketch || (view->is_whole && quo_sequence_is_short (frame->self)))
      && frame->rows.row_height >= QUO_SEQUENCE_LABEL_ROW;
  guint n_bands = is_even ? 1 : (guint) CLAMP (ceil (view->height / BAND), 1, BANDS_MAX);
  double height = view->height / n_bands;
  g_autofree guint32 *starts = g_new (guint32, n_bands + 1);
  g_autofree guint32 *counts = g_new (guint32, n_bands);
  /* A picture of the whole run may have more events, the longer it is. */
  double most = QUO_SEQUENCE_EVENTS_MAX + (view->is_whole ? view->height / 1.5 : 0);
  double limit = height * EVENTS_PER_PX_MAX, n_shown = G_MAXDOUBLE;

  for (guint i = 0; i <= n_bands; i++)
    starts[i] = i == 0 ? frame->from
                : i == n_bands
                  ? frame->to
                  : MIN (quo_rows_event_at (&frame->rows, view->y + i * height), frame->to);
  for (guint i = 0; i < n_bands; i++)
    counts[i] = count_shown (frame, starts[i], MAX (starts[i + 1], starts[i]));
  while (n_shown > most && limit > 1)
    {
      n_shown = 0;
      g_array_set_size (crowds, 0);
      for (guint i = 0; i < n_bands; i++)
        {
          QuoCrowd crowd = { starts[i], starts[i + 1] };
          if (counts[i] <= limit)
            n_shown += counts[i];
          else if (crowds->len > 0
                   && g_array_index (crowds, QuoCrowd, crowds->len - 1).to == crowd.from)
            g_array_index (crowds, QuoCrowd, crowds->len - 1).to = crowd.to;
          else
            g_array_append_val (crowds, crowd);
        }
      limit *= 0.8;
    }
  frame->is_dense = crowds->len > 0 && n_shown == 0;
}

/* Returns a frame that has its rows and columns, but not yet what is in sight. */
QuoSequenceFrame
quo_sequence_frame_new (QuoSequence *self,
                        const QuoView *view,
                        const QuoRows *rows,
                        QuoScene *scene)
{
  return (QuoSequenceFrame){
    .self = self,
    .view = view,
    .scene = scene,
    .rows = *rows,
    .gutter = rows->is_sketch ? QUO_SKETCH_SIDE : quo_sequence_gutter (self, view),
    .spacing = quo_sequence_column_width (self, view),
    .origin = rows->is_sketch ? QUO_SKETCH_SIDE + quo_sequence_column_width (self, view) / 2
                              : quo_sequence_origin (self, view),
    .head = self->head,
    .margin = quo_sequence_margin (self, view),
  };
}

static double
event_y (gpointer frame, guint32 event)
{
  return quo_sequence_y (frame, event);
}

static guint32
next_event (gpointer frame, guint32 event)
{
  return quo_sequence_next (frame, event);
}

static gboolean
is_strong_event (gpointer frame, guint32 event)
{
  const QuoEmphasis *emphasis = quo_sequence_emphasis (((QuoSequenceFrame *) frame)->self);

  return emphasis != NULL && quo_emphasis_has_event (emphasis, event);
}

static void
begin_track (QuoSequenceFrame *frame)
{
  QuoSequence *self = frame->self;
  const QuoView *view = frame->view;
  const QuoRows *rows = &frame->rows;
  double left = rows->is_sketch || !quo_view_shows (view, QUO_FIGURE_AXIS) ? 0 : frame->gutter + 1;

  frame->track = (QuoTrack){
    .notation = quo_sequence_notation (self, view),
    .view = view,
    .run = self->run,
    .writers = self->writers,
    .chips = self->chips,
    .rows = rows,
    .labels = self->labels,
    .labeler = self->labeler,
    .message_texts = view->is_picture ? NULL : self->message_texts,
    .trial = frame->trial,
    .data = frame,
    .along = event_y,
    .next = next_event,
    .is_strong = is_strong_event,
    .shape = rows->is_sketch ? quo_sequence_shape_statement : NULL,
    .participant_at = self->participant_at,
    .lane_of = self->column_of,
    .n_lanes = self->n,
    .lane_from = frame->column_from,
    .lane_to = frame->column_to,
    .origin = frame->origin - view->x,
    .spacing = frame->spacing,
    .area
    = quo_glyph_box (left, frame->head, view->width - left, MAX (view->height - frame->head, 1)),
    .end = frame->bottom,
    .lead = frame->head + 8 - view->y,
    .now = frame->now,
    .from = frame->from,
    .to = frame->to,
    .first = frame->first,
    .n_known = frame->n_past,
    .roles = quo_track_roles (self->trace, view),
    .has_labels = frame->has_labels && !frame->is_dense,
    .hides_vectors = !quo_view_shows (view, QUO_FIGURE_VECTORS),
    .has_chips = quo_sequence_has_chips (self, view, rows),
    .has_future = rows->is_sketch,
  };
  frame->track.notation.scene = frame->scene;
  for (guint i = 0; frame->first > 0 && i < rows->n_gaps; i++)
    if (((const QuoStop *) self->stops->pdata[rows->gaps[i].what])->is_values)
      frame->track.lead = quo_rows_gap_y (rows, &rows->gaps[i]) + QUO_CHIPS_GAP - view->y;
  quo_labels_clear (self->labels, &frame->track.area);
  quo_sequence_block_stops (frame);
  quo_track_begin (&frame->track);
}

/* The caller clears the track of @frame. */
void
quo_sequence_frame_begin (QuoSequenceFrame *frame)
{
  QuoSequence *self = frame->self;
  const QuoView *view = frame->view;

  find_columns (frame);
  frame->from = quo_rows_event_at (&frame->rows, view->y);
  frame->to = quo_rows_event_at (&frame->rows, view->y + view->height + 1);
  frame->first = quo_rows_first_event (&frame->rows, view);
  frame->now = quo_sequence_cursor_y (&frame->rows, view) - view->y;
  frame->n_past = view->hides_future ? quo_trace_find (self->trace, view->time)
                                     : quo_trace_length (self->trace);
  /* Messages before the first row are only counted, but may change what a lifeline shows. */
  if (frame->rows.fold != NULL && frame->from <= quo_rows_event_of (&frame->rows, 0))
    frame->from = 0;
  frame->from = MIN (frame->from, frame->n_past);
  frame->to = MIN (frame->to, frame->n_past);
  find_crowds (frame);
  guint32 n_shown = count_shown (frame, frame->from, frame->to);
  double row = (view->height - frame->head) / MAX (n_shown, 1);
  frame->has_labels = frame->rows.row_height >= QUO_SEQUENCE_LABEL_ROW && !view->is_overview;
  frame->has_routine = frame->has_labels && (!frame->rows.is_to_scale || row > 1.6);
  /* Estimate: a message is two events, and spans a third of the columns. */
  double length = n_shown * 0.45 * frame->spacing * (self->n + 1) / 3.0;
  frame->is_light = !view->is_whole && length > QUO_SEQUENCE_DASHES_MAX;
  frame->bottom = MIN (quo_rows_end_y (&frame->rows) + 8 - view->y, view->height + 8);
  /* Events can be added after the last one, down to the legend. */
  if (view->has_buttons && !view->is_picture && quo_run_scenario (self->run) != NULL)
    frame->bottom = fmax (frame->bottom, view->height - LEGEND_HEIGHT);
  if (view->hides_future)
    frame->bottom
      = MIN (quo_view_ends_at_time (view) ? view->height + 8 : frame->bottom, frame->now);
  begin_track (frame);
}

/* Draws what lies below the heads. */
void
quo_sequence_draw_body (QuoSequenceFrame *frame)
{
  QuoSequence *self = frame->self;

  if (!frame->rows.is_sketch && quo_view_shows (frame->view, QUO_FIGURE_AXIS))
    {
      g_autoptr (GArray) ticks = quo_track_list_ticks (&frame->track);

      for (guint i = ticks->len; i-- > 0;)
        if (quo_sequence_is_at_count (frame, g_array_index (ticks, QuoTick, i).at,
                                      0.6 * frame->track.notation.size))
          g_array_remove_index (ticks, i);
      quo_track_draw_axis (&frame->track, frame->gutter, ticks);
    }
  quo_sequence_draw_heading_bands (frame);
  quo_sequence_place_callouts (frame);
  if (frame->rows.is_sketch)
    quo_sequence_draw_decorations (frame);
  else
    {
      quo_track_draw_lanes (&frame->track);
      quo_track_draw_walls (&frame->track);
    }
  if (!frame->is_dense)
    quo_track_draw_calls (&frame->track);
  if (self->crowds->len > 0 && frame->spacing >= QUO_CROWD_SPACING)
    quo_sequence_draw_density (frame);
  if (!frame->is_dense && !frame->rows.is_sketch)
    quo_sequence_draw_numbers (frame);
  if (!frame->is_dense)
    quo_sequence_draw_messages (frame);
  if (frame->rows.is_sketch)
    {
      quo_sequence_draw_statements (frame);
      quo_sequence_draw_numbers (frame);
    }
  else if (!frame->is_dense)
    quo_sequence_draw_events (frame);
  quo_sequence_draw_pointers (frame);
  quo_sequence_draw_stale_interval (frame);
  quo_track_settle_chips (&frame->track, NULL);
  quo_track_draw_chips (&frame->track);
  if (!frame->rows.is_sketch)
    quo_track_draw_faults (&frame->track);
  quo_sequence_draw_stops (frame);
  quo_sequence_draw_headings (frame);
  /* What explains the diagram does not fade. */
  quo_scene_set_layer (frame->scene, frame->track.has_future ? QUO_LAYER_STILL : QUO_LAYER_MOVING);
  quo_sequence_draw_counts (frame);
  quo_sequence_draw_callouts (frame);
  /* A note avoids the legend, unless its place is fixed. Then the legend gives way. */
  if (!self->has_fixed_notes)
    quo_sequence_draw_legend (frame);
  quo_sequence_draw_reasons (frame);
  if (self->has_fixed_notes)
    quo_sequence_draw_legend (frame);
  quo_scene_set_layer (frame->scene, QUO_LAYER_STILL);
  quo_track_end (&frame->track);
}

/* Returns a view that has all of the content of @frame in sight. */
QuoView
quo_sequence_whole_view (const QuoSequenceFrame *frame)
{
  QuoSequence *self = frame->self;
  const QuoView *view = frame->view;
  QuoView whole = *view;

  whole.x = whole.y = 0;
  whole.width = MAX (view->width, frame->gutter + self->n * frame->spacing + QUO_SEQUENCE_RIGHT_ROOM
                                    + frame->margin);
  whole.height = quo_sequence_content_end (self, view, &frame->rows);
  whole.time = quo_view_ends_at_time (view) ? view->time : quo_trace_end (self->trace);
  whole.is_whole = TRUE;
  return whole;
}

/**
 * quo_sequence_try_labels:
 * @ret_dropped: (element-type guint64): gets the things whose labels find no place
 *
 * Draws all of the content in the shape of @view, and discards it.
 */
void
quo_sequence_try_labels (QuoSequence *self,
                         const QuoView *view,
                         const QuoRows *rows,
                         QuoTrial trial,
                         GArray *ret_dropped)
{
  g_autoptr (QuoScene) scene = quo_scene_new (self->metrics);
  QuoSequenceFrame frame = quo_sequence_frame_new (self, view, rows, scene);
  QuoView whole = quo_sequence_whole_view (&frame);

  frame.view = &whole;
  frame.trial = trial;
  frame.cramped = ret_dropped;
  quo_sequence_frame_begin (&frame);
  quo_sequence_draw_body (&frame);
  quo_track_clear (&frame.track);
  quo_labels_list_dropped (self->labels, ret_dropped);
  if (whole.width <= view->width + 1 || quo_trial_is_strict (trial))
    return;
  /* A pane that scrolls sideways has less room for the labels at its edge. */
  whole.width = view->width;
  quo_sequence_frame_begin (&frame);
  quo_sequence_draw_body (&frame);
  quo_track_clear (&frame.track);
  quo_labels_list_dropped (self->labels, ret_dropped);
}
