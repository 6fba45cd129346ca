/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Sets up a frame and its track, for drawing or for measuring the rows. */

#include "diagram/views/sequence/sequence-private.h"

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
    .gutter = self->key.is_sketch ? QUO_SKETCH_SIDE : quo_sequence_gutter (self, view),
    .spacing = quo_sequence_column_width (self, view),
    .origin = self->key.is_sketch ? QUO_SKETCH_SIDE + quo_sequence_column_width (self, view) / 2
                                  : quo_sequence_origin (self, view),
    .head = quo_sequence_fixed_height (self, view),
    .margin = self->key.margin,
    .has_labels = self->key.has_labels,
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

/* Describes @frame to the code that all lane diagrams share. */
void
quo_sequence_fill_track (QuoSequenceFrame *frame)
{
  QuoSequence *self = frame->self;
  const QuoView *view = frame->view;
  const QuoRows *rows = &frame->rows;
  double left
    = self->key.is_sketch || !quo_view_shows (view, QUO_FIGURE_AXIS) ? 0 : frame->gutter + 1;

  frame->track = (QuoTrack){
    .notation = quo_sequence_notation (self, view),
    .view = view,
    .run = self->run,
    .writers = self->writers,
    .chips = self->chips,
    .rows = rows,
    .labels = self->key.is_slanted ? self->labels : NULL,
    .labeler = self->labeler,
    .message_texts = view->content.is_picture ? NULL : self->message_texts,
    .data = frame,
    .along = event_y,
    .next = next_event,
    .is_strong = is_strong_event,
    .participant_at = self->participant_at,
    .lane_of = self->column_of,
    .n_lanes = self->n,
    .lane_from = frame->column_from,
    .lane_to = frame->column_to,
    .origin = frame->origin - view->viewport.x,
    .spacing = frame->spacing,
    .area = quo_glyph_box (left, frame->head, view->viewport.width - left,
                           MAX (view->viewport.height - frame->head, 1)),
    .end = frame->bottom,
    .lead = self->list.top - view->viewport.y,
    .now = frame->now,
    .from = frame->from,
    .to = frame->to,
    .first = self->key.first,
    .n_known = frame->n_past,
    .roles = quo_track_roles (self->trace, view),
    .has_labels = frame->has_labels && !frame->is_dense,
    .hides_vectors = !quo_view_shows (view, QUO_FIGURE_VECTORS),
    .has_chips = self->key.has_chips,
    .has_future = self->key.is_sketch,
  };
  frame->track.notation.scene = frame->scene;
}

/* The layout measures the rows before they have positions. */
static double
unknown_y (gpointer frame, guint32 event)
{
  return 0;
}

/* Begins a frame for the layout. It draws nothing, and has every column and event in sight, so its
 * view px are content px. The caller clears its track. */
void
quo_sequence_frame_begin_layout (QuoSequenceFrame *frame)
{
  QuoSequence *self = frame->self;
  QuoTrack *track = &frame->track;

  frame->column_to = self->n;
  frame->to = frame->n_past = self->key.end;
  quo_sequence_fill_track (frame);
  track->along = unknown_y;
  track->origin = frame->origin;
  track->area.width
    = (float) (quo_sequence_width (self, frame->view) - frame->margin) - track->area.x;
  track->lead = frame->head;
  track->has_future = TRUE;
  quo_track_begin (track);
}
