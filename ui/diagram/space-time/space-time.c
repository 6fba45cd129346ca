/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The space-time diagram: time runs to the right, and causality can be explored. */

#include "diagram/space-time/space-time-private.h"

#include "diagram/shared/axis.h"
#include "diagram/shared/cursor.h"
#include "diagram/shared/selection.h"

#include <glib/gi18n-lib.h>
#include <math.h>
#include <string.h>

#define HEAD_HEIGHT    28.0
#define OUTER_ROOM     34.0 /* for the labels of the outer lanes */
#define START_ROOM     30.0  /* between the names and time 0 */
#define END_ROOM       48.0
#define SPACING        82.0
#define SPACING_MAX    150.0
#define SPACING_LEAST  30.0
#define SPACING_MANY   14.0
#define SPACING_CROWD  9.0
#define SPACING_CELLS  140.0
#define SPACING_CELLS_LEAST 58.0
#define CELLS_ROOM     66.0 /* above the first lane and below the last, for cells */
#define CELLS_PICTURE_WIDTH 1160.0
#define INDEX_ORDER_MAX 16
#define STRETCH_MAX    2.6   /* of rows, to fill a view */
#define PICTURE_WIDTH  1400.0 /* a shorter run is stretched, to make room for labels */
#define FLIGHT_WIDTH   64.0  /* of a typical message, to scale */
#define TICK_ROOM      86.0
#define TICK_LEAST     52.0  /* px between the times of two moments */

static gboolean
space_is_offered (QuoRun *run)
{
  return quo_diagram_has_trace_view (run, "space-time");
}

/* Many nodes are ordered by their first event. Nodes that interact are then near each other,
 * and the origin is at the top. */
static void
order_nodes (QuoSpaceTime *self,
             guint        *order)
{
  guint n_nodes = quo_trace_n_nodes (self->trace), n;
  guint32 length = quo_trace_length (self->trace);

  for (; n_nodes > INDEX_ORDER_MAX && self->n_ordered < length &&
         self->acted->len < n_nodes; self->n_ordered++)
    {
      guint node = quo_trace_node (self->trace, self->n_ordered);
      if (node >= n_nodes || self->has_acted[node] ||
          !quo_stamps_is_visible (quo_trace_kind (self->trace, self->n_ordered)))
        continue;
      self->has_acted[node] = TRUE;
      g_array_append_val (self->acted, node);
    }
  for (n = 0; n < self->acted->len; n++)
    order[n] = g_array_index (self->acted, guint, n);
  for (guint i = 0; i < n_nodes; i++)
    if (!self->has_acted[i])
      order[n++] = i;
}

/* Clients that ask for something stand above the nodes; an operator without
 * operations has no lane. */
static void
order_lanes (QuoSpaceTime *self)
{
  guint n_nodes = quo_trace_n_nodes (self->trace);
  guint n_all = n_nodes + quo_trace_n_clients (self->trace), n_invokes;
  const guint32 *invokes = quo_trace_index_marks (self->index, QUO_EVENT_INVOKE, &n_invokes);
  g_autofree guint *order = g_new (guint, MAX (n_nodes, 1));
  double widest = 0;

  order_nodes (self, order);
  self->n = 0;
  for (guint i = 0; i < n_all; i++)
    self->lane_of[i] = G_MAXUINT;
  for (guint i = 0; i < n_invokes; i++)
    self->lane_of[quo_trace_node (self->trace, invokes[i])] = 0;
  for (guint i = 0; i < n_all; i++)
    {
      /* Clients first. */
      guint participant = i < n_all - n_nodes ? n_nodes + i : order[i - (n_all - n_nodes)];
      char buffer[32];
      if (participant >= n_nodes && self->lane_of[participant] == G_MAXUINT)
        continue;
      self->lane_of[participant] = self->n;
      self->participant_at[self->n++] = participant;
      if (self->n < 2000)
        widest = MAX (widest,
                      quo_metrics_get_width (self->metrics, QUO_FONT_STRONG, 0,
                                             quo_trace_label (self->trace, participant,
                                                              buffer)));
    }
  /* Room for what a replica holds, "x = 12", below its name. */
  double least = quo_held_value_has_room (self->trace, &(QuoView) { 0 }) ? 62 : 40;
  self->gutter = CLAMP (ceil (widest) + 22, least,
                        quo_trace_declaration (self->trace)->has_free_text ? 260 : 120);
}

static gpointer
space_create (QuoRun     *run,
              QuoMetrics *metrics)
{
  QuoSpaceTime *self = g_new0 (QuoSpaceTime, 1);

  self->run = run;
  self->replay = quo_run_new_replay (run);
  self->trace = quo_run_trace (run);
  self->metrics = metrics;
  self->index = quo_trace_index_new (self->trace);
  self->cones = quo_cones_new (self->trace);
  self->stamps = quo_stamps_new (run);
  self->card_cones = quo_cones_new (self->trace);
  self->vectors = g_hash_table_new_full (NULL, NULL, NULL, g_free);
  self->versions = g_hash_table_new_full (NULL, NULL, NULL, (GDestroyNotify) g_strfreev);
  quo_space_find_versions (self);
  self->claimed = g_array_new (FALSE, FALSE, sizeof (QuoBox));
  self->arrows = g_array_new (FALSE, FALSE, sizeof (QuoSpaceArrow));
  if (quo_stamps_are_own (self->stamps) && quo_trace_n_nodes (self->trace) <= QUO_SPACE_CELLS_MAX)
    self->n_cells = quo_trace_n_nodes (self->trace);
  guint n_all = quo_trace_n_nodes (self->trace) + quo_trace_n_clients (self->trace);
  self->participant_at = g_new (guint, MAX (n_all, 1));
  self->lane_of = g_new (guint, MAX (n_all, 1));
  self->acted = g_array_new (FALSE, FALSE, sizeof (guint));
  self->has_acted = g_malloc0 (MAX (n_all, 1));
  order_lanes (self);
  self->offsets = g_array_new (FALSE, FALSE, sizeof (double));
  self->texts_of = g_hash_table_new (NULL, NULL);
  self->stamp_texts = g_string_chunk_new (4096);
  self->labeler = quo_labeler_new ();
  self->labels = quo_labels_new (metrics, self->labeler);
  self->crossing = g_array_new (FALSE, FALSE, sizeof (guint32));
  self->points = g_array_new (FALSE, FALSE, sizeof (QuoSpacePoint));
  return self;
}

static void
space_destroy (gpointer data)
{
  QuoSpaceTime *self = data;

  quo_replay_free (self->replay);
  g_array_unref (self->arrows);
  g_array_unref (self->claimed);
  g_hash_table_unref (self->vectors);
  g_hash_table_unref (self->versions);
  quo_cones_free (self->card_cones);
  g_array_unref (self->points);
  g_array_unref (self->crossing);
  quo_labels_free (self->labels);
  quo_labeler_free (self->labeler);
  g_string_chunk_free (self->stamp_texts);
  g_hash_table_unref (self->texts_of);
  g_array_unref (self->acted);
  g_free (self->has_acted);
  g_free (self->participant_at);
  g_free (self->lane_of);
  g_array_unref (self->offsets);
  quo_fold_free (self->fold);
  quo_stamps_free (self->stamps);
  quo_cones_free (self->cones);
  quo_trace_index_free (self->index);
  g_free (self);
}

static void
space_extended (gpointer data)
{
  QuoSpaceTime *self = data;

  quo_trace_index_extend (self->index);
  if (self->fold != NULL)
    quo_fold_extend (self->fold);
  quo_space_find_versions (self);
  order_lanes (self);
}

/* Returns the room above the first lane, and below the last, px. */
static double
outer_room (QuoSpaceTime  *self,
            const QuoView *view)
{
  if (self->n_cells == 0)
    return OUTER_ROOM;
  if (g_hash_table_size (self->versions) > 0 && (view->height <= 0 || view->height >= 400))
    return CELLS_ROOM + QUO_SPACE_VERSION - 20;

  return view->height <= 0 || view->height >= 400 ? CELLS_ROOM : CELLS_ROOM - 22;
}

/* As high as there is room for, but never so low that lanes run together. */
static double
lane_spacing (QuoSpaceTime  *self,
              const QuoView *view)
{
  double least = self->n <= INDEX_ORDER_MAX ? SPACING_LEAST
                 : self->n <= 100 ? SPACING_MANY : SPACING_CROWD;

  if (self->n_cells > 0 && view->height <= 0)
    return SPACING_CELLS;
  if (self->n_cells > 0)
    least = SPACING_CELLS_LEAST;
  if (view->height <= 0)
    return self->n <= 8 ? SPACING : MAX (least, 14);
  least *= MIN (quo_view_zoom (view), 1);
  double room = view->height - HEAD_HEIGHT - 2 * outer_room (self, view)
                - quo_space_foot_height (self, view);
  return CLAMP (room / MAX (self->n - 1.0, 1), view->is_overview ? 1e-3 : MAX (least, 6),
                SPACING_MAX);
}

/* Few lanes stand in the middle of a high view. */
static double
first_lane (QuoSpaceTime  *self,
            const QuoView *view)
{
  double top = HEAD_HEIGHT + outer_room (self, view);
  double height = (MAX (self->n, 1) - 1) * lane_spacing (self, view);
  double room = view->height - top - outer_room (self, view) - quo_space_foot_height (self, view);

  return top + MAX ((room - height) / 2, 0);
}

/* Widens the rows of a short run to fill the view. */
static void
stretch (QuoSpaceTime  *self,
         const QuoView *view,
         QuoRows       *rows)
{
  double length = quo_rows_end_y (rows) - rows->start;
  double width = MAX (view->width, view->full_width);
  double natural = self->n_cells > 0 ? CELLS_PICTURE_WIDTH : PICTURE_WIDTH;
  double room = (width > 0 ? width : natural) - rows->start - END_ROOM;

  if (!rows->is_to_scale && length > 0 && room > length)
    rows->row_height *= MIN (room / length, STRETCH_MAX);
}

static void
lay_out_rows (gpointer       data,
              const QuoView *view,
              QuoRows       *ret_rows)
{
  QuoSpaceTime *self = data;

  quo_rows_make (ret_rows, self->index, &self->fold, view, QUO_SPACE_ROW, FLIGHT_WIDTH);
  ret_rows->start = self->gutter + MAX (START_ROOM, 12.0 * self->n_cells + 10);
  quo_space_place_rows (self, ret_rows);
  stretch (self, view, ret_rows);
}

static void
space_strip (gpointer       data,
             const QuoView *view,
             QuoTime        from,
             QuoTime        to,
             QuoStrip      *ret_strip)
{
  QuoSpaceTime *self = data;
  QuoRows rows;

  lay_out_rows (self, view, &rows);
  double half = 0.6 * QUO_SPACE_ROW, end = quo_rows_end_y (&rows) + END_ROOM;
  *ret_strip = (QuoStrip) { .from = self->gutter, .to = end, .head = self->gutter,
                            .axis = HEAD_HEIGHT, .is_sideways = TRUE };
  quo_rows_narrow (&rows, from, to, half, ret_strip);
}

static char *
space_tally (gpointer       data,
             const QuoView *view)
{
  QuoSpaceTime *self = data;
  QuoRows rows;

  lay_out_rows (self, view, &rows);
  return quo_rows_tally (&rows, view->x + self->gutter, view->x + view->width);
}

static void
space_extent (gpointer       data,
              const QuoView *view,
              double        *ret_width,
              double        *ret_height)
{
  QuoSpaceTime *self = data;
  QuoRows rows;

  lay_out_rows (self, view, &rows);
  double height = HEAD_HEIGHT + 2 * outer_room (self, view)
                  + (self->n - (self->n > 0)) * lane_spacing (self, view)
                  + quo_space_foot_height (self, view);
  *ret_width = MAX (quo_rows_end_y (&rows) + END_ROOM, view->width);
  *ret_height = MAX (height, view->height);
}

static void
space_follow (gpointer  data,
              QuoView  *view)
{
  QuoSpaceTime *self = data;
  QuoRows rows;
  double width, height;

  lay_out_rows (self, view, &rows);
  space_extent (self, view, &width, &height);
  double x = quo_rows_time_y (&rows, view->time);
  if (x > view->x + view->width * 0.78)
    view->x = x - view->width * 0.78;
  else if (x < view->x + self->gutter + view->width * 0.12)
    view->x = x - self->gutter - view->width * 0.3;
  view->x = CLAMP (view->x, 0, MAX (width - view->width, 0));
}

static void
draw_tick (QuoSpaceFrame *frame,
           double         x,
           QuoTime        time,
           QuoTime        step)
{
  const QuoView *view = frame->view;
  char text[QUO_AXIS_TEXT];

  quo_axis_format (time, step, quo_trace_end (frame->self->trace), text);
  double half = quo_metrics_get_width (frame->self->metrics, QUO_FONT_SMALL, 0, text) / 2;
  if (x > frame->now + 0.5)
    return;
  if (x > frame->self->gutter && x < view->width && !frame->has_cells)
    quo_scene_add_line (frame->scene, QUO_PEN (.style = QUO_STYLE_GRID), x, frame->head,
                        x, view->height - frame->foot);
  /* The same time is not written twice. */
  if (x - half <= frame->self->gutter + 2 || x + half >= view->width - 2 ||
      x - half < frame->tick_end + 4 || strcmp (text, frame->tick) == 0)
    return;
  frame->tick_end = x + half;
  g_strlcpy (frame->tick, text, sizeof frame->tick);
  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_TEXT_MUTED, .font = QUO_FONT_SMALL,
                               .align = QUO_ALIGN_MIDDLE),
                      x, 18, text);
}

/* Writes the times of as many moments as fit. The first pass finds the precision. */
static void
draw_row_ticks (QuoSpaceFrame *frame)
{
  const QuoRows *rows = &frame->rows;
  guint32 n = quo_rows_count (rows), first = quo_rows_row_at (rows, frame->view->x);
  QuoTime least = quo_rows_resolution (rows);
  QuoTime step = QUO_SECOND;
  double end = frame->view->x + frame->view->width, last = -G_MAXDOUBLE;

  for (guint pass = 0; pass < 2; pass++, last = -G_MAXDOUBLE)
    for (guint32 row = first; row < n; row++)
      {
        double x = quo_rows_row_y (rows, row);
        if (x > end)
          break;
        if (x - last < TICK_LEAST || quo_rows_is_quiet (rows, row))
          continue;
        last = x;
        if (pass == 0)
          step = quo_axis_refine (quo_rows_row_time (rows, row), step, least);
        else
          draw_tick (frame, x - frame->view->x, quo_rows_row_time (rows, row), step);
      }
}

static void
draw_ticks (QuoSpaceFrame *frame)
{
  const QuoView *view = frame->view;

  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = QUO_STYLE_HEAD, .paint = QUO_PAINT_WASH),
                           0, 0, view->width, frame->head, 0);
  if (!frame->rows.is_to_scale)
    {
      draw_row_ticks (frame);
      return;
    }
  QuoTime step = quo_axis_step (frame->rows.ns_per_px, TICK_ROOM);
  QuoTime from = quo_rows_time_at (&frame->rows, view->x);
  QuoTime end = quo_rows_time_at (&frame->rows, view->x + view->width + 20);
  for (QuoTime time = quo_axis_first (MAX (from, 0), step); time <= end; time += step)
    draw_tick (frame, quo_rows_time_y (&frame->rows, time) - view->x, time, step);
}

static void
draw_cursor (QuoSpaceFrame *frame)
{
  const QuoView *view = frame->view;
  QuoBox area = { frame->self->gutter, frame->head, view->width - frame->self->gutter,
                  view->height - frame->foot - frame->head };

  quo_cursor_draw (frame->scene, view, area,
                   quo_rows_time_y (&frame->rows, view->time) - view->x, TRUE);
}

static void
find_lanes (QuoSpaceFrame *frame)
{
  const QuoView *view = frame->view;
  double top = view->y - frame->first_lane;
  double from = floor ((top + frame->head) / frame->spacing - 0.5);
  double to = ceil ((top + view->height - frame->foot) / frame->spacing + 0.5);

  frame->lane_from = (guint) CLAMP (from, 0, frame->self->n);
  frame->lane_to = (guint) CLAMP (to, frame->lane_from, frame->self->n);
}

static void
select_event (QuoSpaceFrame *frame)
{
  guint64 selected = frame->view->selected;
  guint32 event = QUO_NO_EVENT;

  if (quo_thing_kind (selected) == QUO_THING_EVENT)
    event = (guint32) quo_thing_index (selected);
  if (frame->view->hides_future && event >= quo_trace_find (frame->self->trace, frame->view->time))
    event = QUO_NO_EVENT;
  quo_cones_select (frame->self->cones, event);
  frame->selected = quo_cones_event (frame->self->cones);
}

static void
frame_init (QuoSpaceFrame *frame,
            QuoSpaceTime  *self,
            const QuoView *view,
            QuoScene      *scene)
{
  *frame = (QuoSpaceFrame) {
    .self = self,
    .view = view,
    .scene = scene,
    .palette = quo_trace_index_palette (self->index),
    .spacing = lane_spacing (self, view),
    .first_lane = first_lane (self, view),
    .head = HEAD_HEIGHT,
    .foot = quo_space_foot_height (self, view),
  };
  lay_out_rows (self, view, &frame->rows);
  find_lanes (frame);
  frame->from = quo_rows_event_at (&frame->rows, view->x + self->gutter - 8);
  frame->to = quo_rows_event_at (&frame->rows, view->x + view->width + 8);
  frame->now = G_MAXDOUBLE;
  if (view->hides_future)
    {
      frame->now = quo_rows_time_y (&frame->rows, view->time) - view->x;
      frame->to = MIN (frame->to, quo_trace_find (self->trace, view->time));
      frame->from = MIN (frame->from, frame->to);
    }
  frame->n_seen = quo_space_count (frame);
  /* A picture of the whole run may have more events, the longer it is. */
  frame->is_dense = frame->n_seen > QUO_SPACE_EVENTS_MAX
                                    + (view->is_whole ? view->width / 4 : 0);
  frame->right = MIN (quo_rows_end_y (&frame->rows) + 14 - view->x, view->width + 8);
  frame->has_cells = self->n_cells > 0 && frame->spacing >= SPACING_CELLS_LEAST - 8 &&
                     !frame->is_dense && frame->rows.row_height >= QUO_SPACE_STAMP_ROW;
  g_array_set_size (self->claimed, 0);
  g_array_set_size (self->arrows, 0);
  select_event (frame);

  QuoBox area = { (float) self->gutter + 1, (float) frame->head + 1,
                  (float) MAX (view->width - self->gutter - 2, 1),
                  (float) MAX (view->height - frame->head - frame->foot - 2, 1) };
  quo_labels_clear (self->labels, &area);
}

static void
space_draw (gpointer       data,
            const QuoView *view,
            QuoScene      *scene)
{
  QuoSpaceTime *self = data;
  QuoSpaceFrame frame;

  if (view->width < self->gutter + 20 || view->height < 80)
    return;
  frame_init (&frame, self, view, scene);
  quo_scene_set_layer (scene, view->hides_future ? QUO_LAYER_MOVING : QUO_LAYER_STILL);
  draw_ticks (&frame);
  quo_scene_push_clip (scene, self->gutter, frame.head, view->width - self->gutter,
                       MAX (view->height - frame.head - frame.foot, 0));
  quo_space_draw_regions (&frame);
  quo_space_draw_lanes (&frame);
  quo_space_draw_quiet (&frame);
  quo_space_draw_marks (&frame);
  if (frame.is_dense && frame.spacing >= QUO_CROWD_SPACING)
    quo_space_draw_density (&frame);
  if (!frame.is_dense)
    {
      quo_space_draw_messages (&frame);
      quo_space_draw_points (&frame);
      quo_space_draw_pills (&frame);
      quo_space_name_regions (&frame);
    }
  quo_labels_draw (self->labels, scene);
  draw_cursor (&frame);
  quo_selection_draw (view, scene, quo_space_light, &frame);
  quo_scene_pop_clip (scene);
  quo_scene_set_layer (scene, QUO_LAYER_STILL);
  quo_space_draw_names (&frame);
  quo_space_draw_foot (&frame);
}

static void
space_prepare (gpointer       data,
               const QuoView *view)
{
  QuoSpaceTime *self = data;
  QuoRows rows;

  quo_rows_make (&rows, self->index, &self->fold, view, QUO_SPACE_ROW, FLIGHT_WIDTH);
}

const QuoDiagramClass quo_space_time_diagram = {
  .id = "space-time",
  .title = N_("Space-time"),
  .summary = N_("Events and their causal order, with time running to the right"),
  .is_offered = space_is_offered,
  .create = space_create,
  .destroy = space_destroy,
  .prepare = space_prepare,
  .extent = space_extent,
  .draw = space_draw,
  .follow = space_follow,
  .strip = space_strip,
  .rows = lay_out_rows,
  .tally = space_tally,
  .extended = space_extended,
};
