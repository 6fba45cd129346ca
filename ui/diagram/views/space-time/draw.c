/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Draws one frame of a space-time diagram. */

#include "diagram/views/space-time/space-time-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "diagram/shared/axis/playhead.h"
#include "diagram/shared/style/selection.h"

#include <math.h>

#define OUTER_ROOM          34.0 /* for the labels of the outer lanes */
#define SPACING             82.0
#define SPACING_MAX         150.0
#define SPACING_PICTURE     260.0 /* the most in a picture */
#define SPACING_LABELLED    42.0  /* the least in an excerpt */
#define SPACING_LEAST       30.0
#define SPACING_MANY        14.0
#define SPACING_CROWD       9.0
#define SPACING_CELLS       140.0
#define SPACING_CROWDED     84.0 /* for two rows of cells, without vectors on arrows */
#define SPACING_CELLS_LEAST 58.0
#define CELLS_ROOM          66.0 /* above the first lane and below the last, for cells */
#define CELLS_ROOM_LEAST    44.0
#define HALF_TIME           20.0
#define LANES_FEW           16
#define LANES_LEAST         6  /* that an excerpt may have, however low it is */
#define LANES_LABELLED      24 /* the most in an excerpt */

static double
head_height (const QuoView *view)
{
  return quo_view_shows (view, QUO_FIGURE_AXIS) ? QUO_SPACE_HEAD : 0;
}

/* Returns the room above the first lane, and below the last, px. */
static double
outer_room (QuoSpaceTime *self, const QuoView *view)
{
  gboolean is_high = view->viewport.height <= 0 || view->viewport.height >= 400;
  gboolean has_cells = quo_view_shows (view, QUO_FIGURE_VECTORS);

  if (view->content.staging != NULL && self->n_cells > 0)
    return CLAMP ((view->viewport.height - (self->lanes.n - 1) * SPACING) / 2, CELLS_ROOM_LEAST - 4,
                  CELLS_ROOM_LEAST
                    + (g_hash_table_size (self->versions) > 0 ? QUO_SPACE_VERSION : 14));
  if (self->labels_senders && view->content.is_picture && is_high)
    return self->n_cells > 0 ? 2 * CELLS_ROOM_LEAST : CELLS_ROOM_LEAST;
  if (self->n_cells == 0)
    return OUTER_ROOM + (view->content.is_picture && is_high ? 14 + self->chips->breadth / 2 : 0);
  if (g_hash_table_size (self->versions) > 0 && (is_high || view->content.is_picture))
    return CELLS_ROOM_LEAST + QUO_SPACE_VERSION + (has_cells ? 2 : -QUO_SPACE_CELL);
  if (view->content.is_picture && view->content.is_whole && self->chips->breadth > 0
      && (is_high || self->lanes.n == 1))
    return CELLS_ROOM + self->chips->breadth / 2;
  /* Above the cards, the room between the lanes comes first. */
  if ((view->content.has_buttons || view->interaction.is_moving) && view->viewport.height > 0
      && quo_space_cards_height (self, view) > 0)
    return self->lanes.n > 3 || !is_high ? CELLS_ROOM_LEAST : CELLS_ROOM - 10;
  return is_high && (!view->content.is_picture || view->interaction.selected != 0)
           ? CELLS_ROOM
           : CELLS_ROOM_LEAST;
}

/* Returns the height of everything but the space between the lanes. */
static double
frame_height (QuoSpaceTime *self, const QuoView *view)
{
  return head_height (view) + 2 * outer_room (self, view) + quo_space_foot_height (self, view);
}

/* Returns how many lanes have room for labels between them. */
guint
quo_space_lanes_max (QuoSpaceTime *self, const QuoView *view)
{
  double room = MAX (view->viewport.height - frame_height (self, view), 0);

  if (view->viewport.height <= 0)
    return LANES_LABELLED;
  return CLAMP ((guint) (room / SPACING_LABELLED + 1.01), MAX (LANES_LEAST, self->n_cells),
                LANES_LABELLED);
}

/* As high as there is room for, but never so low that lanes run together. */
static double
lane_spacing (QuoSpaceTime *self, const QuoView *view, const QuoSpaceExcerpt *excerpt)
{
  guint n = excerpt != NULL ? excerpt->lanes.n : self->lanes.n;
  double least = n <= LANES_FEW ? SPACING_LEAST : n <= 100 ? SPACING_MANY : SPACING_CROWD;

  if (self->n_cells > 0 && (view->viewport.height <= 0 || n == 1))
    return (quo_space_is_crowded (self) ? SPACING_CROWDED : SPACING_CELLS) + self->chips->breadth;
  if (self->n_cells > 0)
    least = SPACING_CELLS_LEAST;
  if (view->viewport.height <= 0 || n == 1)
    return n <= LANES_FEW ? SPACING + self->chips->breadth
                          : MAX (least, excerpt != NULL ? SPACING_LABELLED : SPACING_MANY);
  /* As text, the clocks of many processes would be harder to read than smaller cells. */
  if (excerpt != NULL && self->n_cells > 0 && view->content.staging == NULL)
    least = self->labels_senders ? SPACING_CROWDED : QUO_SPACE_TWO_ROWS;
  else if (view->content.is_overview || excerpt != NULL)
    least = 1e-3;
  else
    least = MAX (least * MIN (quo_view_zoom (view), 1), 6);
  return CLAMP ((view->viewport.height - frame_height (self, view)) / MAX (n - 1.0, 1), least,
                view->content.is_picture ? SPACING_PICTURE : SPACING_MAX);
}

double
quo_space_height (QuoSpaceTime *self, const QuoView *view, const QuoSpaceExcerpt *excerpt)
{
  guint n = excerpt != NULL ? excerpt->lanes.n : self->lanes.n;

  return frame_height (self, view) + (MAX (n, 1) - 1) * lane_spacing (self, view, excerpt);
}

/* Few lanes stand in the middle of a high view. */
static double
first_lane (QuoSpaceTime *self, const QuoView *view, const QuoSpaceExcerpt *excerpt)
{
  return head_height (view) + outer_room (self, view)
         + fmax (view->viewport.height - quo_space_height (self, view, excerpt), 0) / 2;
}

QuoLaneMap *
quo_space_map_lanes (QuoSpaceTime *self, const QuoView *view, const QuoRows *rows)
{
  QuoLaneMap *map
    = quo_rows_map (rows, view->viewport.x, view->viewport.width, view->interaction.time);

  g_array_append_vals (map->lanes, self->lanes.participant_at, self->lanes.n);
  map->origin = first_lane (self, view, NULL);
  map->spacing = lane_spacing (self, view, NULL);
  map->area = quo_glyph_box (self->lanes.gutter, head_height (view),
                             view->viewport.width - self->lanes.gutter,
                             view->viewport.height - head_height (view)
                               - quo_space_foot_height (self, view));
  map->is_sideways = TRUE;
  map->stretch = self->stretch;
  return map;
}

static void
find_lanes (QuoSpaceFrame *frame)
{
  const QuoView *view = frame->view;
  double top = view->viewport.y - frame->first_lane;
  double from = floor ((top + frame->head) / frame->spacing - 0.5);
  double to = ceil ((top + view->viewport.height - frame->foot) / frame->spacing + 0.5);

  frame->lane_from = (guint) CLAMP (from, 0, frame->lanes->n);
  frame->lane_to = (guint) CLAMP (to, frame->lane_from, frame->lanes->n);
}

/* A step is selected by the message that it receives, but here its receipt is an event of its own. */
static guint64
find_selection (const QuoSpaceFrame *frame)
{
  guint32 step = quo_playhead_step (frame->self->run, frame->view);

  return step != QUO_NO_EVENT && quo_trace_kind (frame->self->trace, step) == QUO_EVENT_DELIVER
           ? quo_thing_id (QUO_THING_EVENT, step)
           : frame->view->interaction.selected;
}

static void
select_event (QuoSpaceFrame *frame)
{
  guint64 selected = find_selection (frame);
  guint32 event = QUO_NO_EVENT;

  if (quo_thing_kind (selected) == QUO_THING_EVENT)
    event = (guint32) quo_thing_index (selected);
  if (frame->view->content.hides_future
      && event >= quo_trace_find (frame->self->trace, frame->view->interaction.time))
    event = QUO_NO_EVENT;
  quo_cones_select (frame->self->cones, event);
  frame->selected = quo_cones_event (frame->self->cones);
}

static void
find_events (QuoSpaceFrame *frame)
{
  const QuoView *view = frame->view;

  frame->now = G_MAXDOUBLE;
  if (frame->excerpt != NULL)
    {
      frame->from = frame->excerpt->from;
      frame->to = frame->excerpt->to;
      frame->right = view->viewport.width - 8;
      if (view->content.staging != NULL)
        frame->to = CLAMP (quo_trace_find (frame->self->trace, view->content.staging->to),
                           frame->from, frame->to);
      return;
    }
  frame->from = quo_rows_event_at (&frame->rows, view->viewport.x + frame->lanes->gutter - 8);
  frame->to = quo_rows_event_at (&frame->rows, view->viewport.x + view->viewport.width + 8);
  frame->right
    = MIN (quo_rows_end_y (&frame->rows) + 14 - view->viewport.x, view->viewport.width + 8);
  /* Events can be added after the last one. */
  if (view->content.has_buttons && !view->content.is_picture
      && quo_run_scenario (frame->self->run) != NULL)
    frame->right = fmax (frame->right, view->viewport.width - 8);
  if (view->content.hides_future)
    {
      frame->now = quo_rows_time_y (&frame->rows, view->interaction.time) - view->viewport.x;
      frame->to = MIN (frame->to, quo_trace_find (frame->self->trace, view->interaction.time));
      frame->from = MIN (frame->from, frame->to);
    }
  frame->n_seen = quo_space_count (frame);
  /* A picture of the whole run may have more events, the longer it is. */
  frame->is_dense = frame->n_seen > QUO_SPACE_EVENTS_MAX
                                      + (view->content.is_whole ? view->viewport.width / 4 : 0);
}

static double
event_x (gpointer frame, guint32 event)
{
  return quo_space_x (frame, event);
}

/* The text of a time is wider than a disc. A pane's rows are too close to keep clear of all of
 * it. */
static double
tick_clearance (const QuoSpaceFrame *frame)
{
  if (!frame->has_colors)
    return QUO_SPACE_DOT;
  return frame->excerpt != NULL ? HALF_TIME : quo_space_disc (frame);
}

static void
begin_track (QuoSpaceFrame *frame)
{
  QuoSpaceTime *self = frame->self;
  const QuoView *view = frame->view;
  const QuoRows *rows = &frame->rows;
  double gutter = frame->lanes->gutter;
  guint32 n_known = quo_trace_find (self->trace, view->content.hides_future ? view->interaction.time
                                                                            : QUO_TIME_MAX);

  frame->track = (QuoTrack){
    .notation = quo_space_notation (self, view),
    .view = view,
    .run = self->run,
    .writers = self->writers,
    .chips = self->chips,
    .rows = rows,
    .labels = self->labels,
    .labeler = self->labeler,
    .data = frame,
    .along = event_x,
    .is_strong = quo_space_is_strong,
    .shape = quo_space_shape_arrow,
    .participant_at = frame->lanes->participant_at,
    .lane_of = frame->lanes->lane_of,
    .n_lanes = frame->lanes->n,
    .lane_from = frame->lane_from,
    .lane_to = frame->lane_to,
    .origin = frame->first_lane - view->viewport.y,
    .spacing = frame->spacing,
    .area = quo_glyph_box (gutter, frame->head + 1, MAX (view->viewport.width - gutter - 1, 1),
                           MAX (view->viewport.height - frame->head - frame->foot - 2, 1)),
    .end = frame->right,
    .lead = (rows->n_gaps > 0 ? quo_rows_gap_y (rows, rows->gaps) : gutter) + 2 - view->viewport.x,
    .now = quo_space_time_x (frame, view->interaction.time),
    .from = frame->from,
    .to = frame->to,
    .first = frame->excerpt != NULL ? frame->from : quo_rows_first_event (rows, view),
    .n_known = frame->excerpt != NULL ? frame->to : n_known,
    .roles = quo_track_roles (self->trace, view),
    .has_labels = !frame->is_dense,
    .hides_vectors
    = (self->hidden & QUO_FIGURE_VECTORS) != 0 || frame->has_cells || quo_space_is_crowded (self),
    .tick_clearance = tick_clearance (frame),
    .has_chips
    = quo_space_has_chips (self, view, rows) && self->chips->breadth + 8 < frame->spacing,
    /* Beside a selection, blue and magenta lines mean its causal past and future. */
    .has_origins
    = frame->has_colors && (frame->selected == QUO_NO_EVENT || view->content.staging != NULL),
    .has_future = frame->selected != QUO_NO_EVENT && !view->interaction.omits_future,
  };
  frame->track.notation.scene = frame->scene;
  quo_chips_measure (self->chips, frame->track.notation, QUO_SPACE_CHIP, frame->track.first);
  quo_labels_clear (self->labels, &frame->track.area);
  quo_track_begin (&frame->track);
  if (view->content.staging == NULL)
    return;
  frame->track.n_past = MIN (n_known, frame->to);
  frame->track.end = frame->track.now;
  quo_track_draw_future (&frame->track, frame->right);
}

static void
draw_axis (QuoSpaceFrame *frame)
{
  g_autoptr (GArray) ticks = frame->excerpt == NULL ? quo_track_list_ticks (&frame->track)
                                                    : g_array_new (FALSE, FALSE, sizeof (QuoTick));

  if (frame->excerpt != NULL)
    quo_each (const QuoSpaceColumn, column, frame->excerpt->columns)
      g_array_append_vals (ticks,
                           &(QuoTick){ column->x,
                                       quo_trace_time (frame->self->trace, column->event) },
                           1);
  quo_track_draw_axis (&frame->track, frame->head, ticks);
}

static gboolean
has_happened (guint64 id, gpointer track)
{
  return quo_thing_kind (id) != QUO_THING_EVENT
         || quo_thing_index (id) < ((QuoTrack *) track)->n_past;
}

static void
draw_body (QuoSpaceFrame *frame)
{
  quo_space_draw_regions (frame);
  quo_track_draw_lanes (&frame->track);
  quo_track_draw_walls (&frame->track);
  if (frame->excerpt == NULL)
    quo_space_draw_quiet (frame);
  quo_space_draw_marks (frame);
  if (frame->is_dense && frame->spacing >= QUO_CROWD_SPACING)
    quo_space_draw_density (frame);
  if (!frame->is_dense)
    {
      quo_track_draw_calls (&frame->track);
      quo_space_find_points (frame);
      quo_space_draw_messages (frame);
      quo_track_settle_chips (&frame->track, frame->self->claimed);
      quo_space_draw_pair (frame);
      quo_space_draw_points (frame);
      quo_space_label_messages (frame);
      quo_space_name_regions (frame);
    }
  quo_track_draw_chips (&frame->track);
  quo_track_draw_faults (&frame->track);
  quo_track_end (&frame->track);
  /* A step is laid out for its end, so that no label moves while it plays. */
  if (frame->view->content.staging != NULL)
    {
      quo_track_draw_direction (&frame->track);
      quo_scene_keep (frame->scene, has_happened, &frame->track);
    }
  else
    quo_track_draw_playhead (&frame->track, frame->track.area, frame->track.now);
}

static void
begin_frame (QuoSpaceFrame *frame)
{
  QuoSpaceTime *self = frame->self;
  const QuoView *view = frame->view;

  frame->first_lane = view->interaction.frozen != NULL ? view->interaction.frozen->origin
                                                       : first_lane (self, view, frame->excerpt);
  find_lanes (frame);
  find_events (frame);
  frame->has_colors = self->n_cells > 0 && frame->spacing >= SPACING_CELLS_LEAST - 8
                      && !frame->is_dense
                      && (frame->excerpt != NULL || frame->rows.row_height >= QUO_SPACE_STAMP_ROW);
  frame->has_cells = frame->has_colors && (self->hidden & QUO_FIGURE_VECTORS) == 0;
  g_array_set_size (self->claimed, 0);
  g_array_set_size (self->arrows, 0);
  select_event (frame);

  begin_track (frame);
}

static void
report_omissions (QuoSpaceFrame *frame)
{
  QuoSpaceTime *self = frame->self;
  const QuoView *view = frame->view;
  g_autofree char *stamps
    = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "the timestamp of %u event does not fit",
                                    "the timestamps of %u events do not fit", frame->n_unstamped),
                       frame->n_unstamped);

  if (frame->n_unstamped > 0)
    quo_scene_add_omission (frame->scene, stamps);
  if (frame->is_dense)
    quo_scene_add_omission (frame->scene, _ ("there are too many events to draw them one by one"));
  if ((self->hidden & ~view->content.hidden) != 0)
    quo_scene_add_omission (frame->scene, _ ("the vector clocks are too long to be drawn"));
  if (frame->lane_to - frame->lane_from < frame->lanes->n)
    quo_scene_add_omission (frame->scene, _ ("the lowest lanes do not fit"));
  if (quo_space_cards_height (self, view)
      < quo_space_cards_height (self, &(QuoView){ .content.hidden = view->content.hidden }))
    quo_scene_add_omission (frame->scene, _ ("the cards do not fit"));
}

static gboolean
is_too_small (const QuoSpaceFrame *frame)
{
  const QuoViewport *port = &frame->view->viewport;

  return port->width < frame->lanes->gutter + 20 || port->height < 80;
}

static QuoSpaceFrame
make_frame (QuoSpaceTime *self,
            const QuoView *view,
            const QuoRows *rows,
            const QuoSpaceExcerpt *excerpt,
            QuoScene *scene)
{
  quo_space_hide (self, excerpt != NULL ? excerpt->hidden : view->content.hidden,
                  excerpt != NULL && excerpt->is_projected ? &excerpt->lanes : NULL);
  return (QuoSpaceFrame){
    .self = self,
    .view = view,
    .scene = scene,
    .palette = quo_trace_index_palette (self->index),
    .lanes = excerpt != NULL ? &excerpt->lanes : &self->lanes,
    .excerpt = excerpt,
    .rows = *rows,
    .spacing = view->interaction.frozen != NULL ? view->interaction.frozen->spacing
                                                : lane_spacing (self, view, excerpt),
    .head = head_height (view),
    .foot = quo_space_foot_height (self, view),
  };
}

/* Draws only the legend, and returns its height. */
double
quo_space_draw_legend (QuoSpaceTime *self,
                       const QuoView *view,
                       const QuoRows *rows,
                       const QuoSpaceExcerpt *excerpt,
                       QuoScene *scene)
{
  g_autoptr (QuoScene) trial = quo_scene_new (self->metrics);
  QuoSpaceFrame frame = make_frame (self, view, rows, excerpt, trial);

  if (is_too_small (&frame))
    return 0;
  begin_frame (&frame);

  double height = quo_space_draw_key_alone (&frame, scene);

  quo_track_clear (&frame.track);
  return height;
}

/* Returns the number of timestamps that found no room. */
guint
quo_space_draw (QuoSpaceTime *self,
                const QuoView *view,
                const QuoRows *rows,
                const QuoSpaceExcerpt *excerpt,
                QuoScene *scene)
{
  QuoSpaceFrame frame = make_frame (self, view, rows, excerpt, scene);
  double gutter = frame.lanes->gutter;

  if (is_too_small (&frame))
    {
      quo_scene_add_omission (scene, _ ("the diagram does not fit"));
      return 0;
    }
  begin_frame (&frame);
  quo_scene_set_layer (scene, view->content.hides_future ? QUO_LAYER_MOVING : QUO_LAYER_STILL);
  if (frame.head > 0 && !quo_space_compares_on_axis (&frame))
    draw_axis (&frame);
  quo_scene_push_clip (scene, gutter, frame.head, view->viewport.width - gutter,
                       MAX (view->viewport.height - frame.head - frame.foot, 0));
  draw_body (&frame);
  quo_scene_set_layer (scene, QUO_LAYER_OVERLAY);
  quo_each (const guint, participant, view->interaction.emphasized)
    quo_space_light (&frame, quo_thing_id (QUO_THING_PARTICIPANT, *participant),
                     QUO_STYLE_SELECTION);
  quo_selection_draw (view, scene, quo_space_light, &frame);
  quo_scene_pop_clip (scene);
  quo_scene_set_layer (scene, QUO_LAYER_STILL);
  quo_space_draw_names (&frame);
  quo_space_draw_foot (&frame);
  quo_track_clear (&frame.track);
  if (view->content.is_picture)
    report_omissions (&frame);
  return frame.n_unstamped;
}
