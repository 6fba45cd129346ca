/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The sequence diagram: time runs downwards, and each participant has a lifeline. */

#include "diagram/sequence/sequence-private.h"

#include "diagram/shared/axis.h"
#include "diagram/shared/cursor.h"
#include "diagram/shared/selection.h"
#include "run/record.h"

#include <glib/gi18n-lib.h>
#include <math.h>
#include <string.h>

#define HEAD_HEIGHT     34.0
#define TOP_ROOM        28.0 /* between the heads and the first row */
#define BOTTOM_ROOM     40.0
#define LEGEND_ROOM     38.0 /* below the last row of a picture */
#define RIGHT_ROOM      14.0
#define GUTTER          62.0
#define MARGIN          224.0
#define MARGIN_SPACING  84.0 /* least column width that allows a margin */
#define TIGHT_SPACING   40.0 /* the same in a picture */
#define SPACING         116.0
#define SPACING_FEW     176.0 /* in a picture with up to five columns */
#define SPACING_SOME    144.0 /* with up to eight */
#define NOTE_ROOM       84.0  /* for labels right of the last lifeline */
#define SPACING_MAX     280.0
#define ROW_HEIGHT      19.0
#define LESSON_ROW      28.0 /* when the future is hidden */
#define LARGE_SPACING   104.0 /* least column width for large labels in a lesson */
#define FLIGHT_HEIGHT   20.0 /* of a typical message, to scale */
#define EVENTS_PER_PX_MAX 2.5
#define BAND            80.0 /* crowds are found in bands of this height */
#define BANDS_MAX       4000

static gpointer
sequence_create (QuoRun     *run,
                 QuoMetrics *metrics)
{
  QuoSequence *self = g_new0 (QuoSequence, 1);

  self->run = run;
  self->replay = quo_run_new_replay (run);
  self->trace = quo_run_trace (run);
  self->metrics = metrics;
  self->index = quo_trace_index_new (self->trace);
  g_autoptr(QuoScenario) told = quo_record_told (quo_run_scenario (run));
  self->is_told = told == NULL;
  quo_sequence_order_columns (self, NULL, NULL);
  self->sketch = quo_sketch_new (run, self->index, self->column_of, metrics);
  self->shape.width = -1;
  self->gaps = g_array_new (FALSE, TRUE, sizeof (QuoGap));
  self->offsets = g_array_new (FALSE, TRUE, sizeof (double));
  self->steps = g_array_new (FALSE, TRUE, sizeof (double));
  self->walls = g_array_new (FALSE, FALSE, sizeof (QuoWall));
  self->writers = quo_writers_new (run);
  self->stops = g_ptr_array_new ();
  self->labeler = quo_labeler_new ();
  self->labels = quo_labels_new (metrics, self->labeler);
  self->crossing = g_array_new (FALSE, FALSE, sizeof (guint32));
  self->crowds = g_array_new (FALSE, FALSE, sizeof (QuoCrowd));
  self->callouts = g_array_new (FALSE, FALSE, sizeof (QuoCallout));
  self->groups = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->texts = g_string_chunk_new (4096);
  return self;
}

static void
clear_shape (QuoSequenceShape *shape)
{
  g_clear_pointer (&shape->problems, quo_problems_unref);
  g_clear_pointer (&shape->focus, quo_relevance_unref);
}

static void
sequence_destroy (gpointer data)
{
  QuoSequence *self = data;

  quo_replay_free (self->replay);
  g_string_chunk_free (self->texts);
  g_array_unref (self->callouts);
  clear_shape (&self->shape);
  quo_writers_free (self->writers);
  g_array_unref (self->steps);
  g_array_unref (self->walls);
  g_array_unref (self->offsets);
  g_array_unref (self->crossing);
  g_array_unref (self->crowds);
  g_clear_pointer (&self->candidates, g_array_unref);
  g_hash_table_unref (self->groups);
  g_free (self->first_calls);
  quo_labels_free (self->labels);
  quo_labeler_free (self->labeler);
  g_ptr_array_unref (self->stops);
  g_array_unref (self->gaps);
  g_free (self->participant_at);
  g_free (self->column_of);
  g_clear_pointer (&self->sketch, quo_sketch_free);
  quo_fold_free (self->fold);
  quo_trace_index_free (self->index);
  g_free (self);
}

/**
 * quo_sequence_has_story:
 *
 * Returns: whether there is a story and the view large enough to read it
 */
static gboolean
has_story (QuoSequence   *self,
           const QuoView *view)
{
  return quo_scenario_n_story (quo_run_scenario (self->run)) > 0 && self->is_told &&
         !view->is_bare && !view->hides_future && quo_view_shows (view, QUO_FIGURE_NARRATION) &&
         quo_view_zoom (view) >= 0.5 && (view->width <= 0 || view->width >= 320);
}

/* The room left of the columns: for the times, or for the frames of a sketch. */
static double
gutter_width (QuoSequence   *self,
              const QuoView *view)
{
  return self->sketch != NULL || quo_view_shows (view, QUO_FIGURE_AXIS) ? GUTTER : RIGHT_ROOM;
}

/**
 * quo_sequence_margin:
 *
 * Returns: room for the story and the callouts beside the columns, px; 0 when there are
 *   none, or the view is too narrow
 */
static double
margin_width (QuoSequence   *self,
              const QuoView *view)
{
  gboolean has_callouts = quo_sequence_problems (view) != NULL &&
                          (quo_view_zoom (view) >= 0.5 || view->is_overview) &&
                          quo_problems_count (view->problems) > 0;

  if (view->hides_future || (!has_callouts && !has_story (self, view)))
    return 0;
  if (view->width <= 0 || (view->is_whole && view->is_bare))
    return MARGIN;
  double room = view->width - gutter_width (self, view) - RIGHT_ROOM - MARGIN;
  double spacing = !view->is_whole ? MARGIN_SPACING : self->n <= 100 ? TIGHT_SPACING : 20;
  return room >= self->n * (self->sketch != NULL ? SPACING : spacing) ? MARGIN : 0;
}

/* Columns share the width, down to a minimum. Zooming out lowers that minimum. */
static double
column_spacing (QuoSequence   *self,
                const QuoView *view)
{
  if (self->n == 0)
    return SPACING;
  if (view->width <= 0 && self->sketch != NULL)
    return self->sketch->wanted;
  if (view->width <= 0 && self->n <= 100 && quo_trace_declaration (self->trace)->has_free_text)
    return quo_sequence_wordy_spacing (self);
  if (view->width <= 0)
    return self->n <= 5 ? SPACING_FEW : self->n <= 8 ? SPACING_SOME
           : self->n <= 12 ? SPACING : self->n <= 100 ? 64 : 24;

  double fair = (view->width - gutter_width (self, view) - RIGHT_ROOM - margin_width (self, view))
                / self->n;
  if (view->is_overview)
    return MAX (fair, 1e-3);
  /* Columns that are wide enough leave room for the notes of the last one. */
  if (self->n <= 12 && !view->hides_future && self->sketch == NULL)
    fair = MAX (fair - NOTE_ROOM / self->n, MIN (fair, SPACING));
  double least = self->n <= 16 ? 62 : self->n <= 100 ? 40 : 20;
  if (view->is_whole && margin_width (self, view) > 0)
    least = MIN (least, TIGHT_SPACING);
  if (self->sketch != NULL)
    least = SPACING;
  least *= MIN (quo_view_zoom (view), 1);
  double most = SPACING_MAX;
  if (self->sketch == NULL && quo_trace_declaration (self->trace)->has_free_text)
    most = MAX (most, quo_sequence_wordy_spacing (self));
  /* Columns fill a page. In a window their width is limited. */
  return CLAMP (fair, least, MAX (view->is_bare || view->is_picture ? fair : most, least));
}

/* Compares all but the zoom and the height. */
static gboolean
is_same_shape (const QuoSequenceShape *a,
               const QuoSequenceShape *b)
{
  return a->width == b->width && a->margin == b->margin && a->is_lesson == b->is_lesson &&
         a->from == b->from && a->to == b->to && a->hidden == b->hidden &&
         a->openings == b->openings && a->is_to_scale == b->is_to_scale &&
         a->is_picture == b->is_picture && a->is_sketch == b->is_sketch &&
         a->has_story == b->has_story && a->problems == b->problems && a->focus == b->focus;
}

/* Gives @rows their gaps and distances. These are made anew only if the shape has changed. */
static void
shape_rows (QuoSequence   *self,
            const QuoView *view,
            QuoRows       *rows)
{
  /* A picture of a time range is cropped, so its height says nothing about the page. */
  gboolean fills = view->is_picture && view->from <= 0 && view->to <= 0;
  QuoSequenceShape shape = {
    .width = MAX (view->width, 0), .height = fills ? MAX (view->height, 0) : 0,
    .margin = margin_width (self, view), .row = rows->row_height,
    .from = view->from, .to = view->to, .hidden = view->hidden,
    .openings = quo_fold_n_openings (rows->fold), .is_to_scale = rows->is_to_scale,
    .is_picture = view->is_picture, .is_sketch = rows->is_sketch,
    .has_story = has_story (self, view), .problems = (QuoProblems *) view->problems,
    .focus = view->focus, .is_lesson = view->hides_future,
  };

  if (!is_same_shape (&shape, &self->shape))
    g_array_set_size (self->steps, 0);
  if (!is_same_shape (&shape, &self->shape) || shape.row != self->shape.row ||
      shape.height != self->shape.height)
    {
      /* The old stops point into the old problems. */
      QuoSequenceShape before = self->shape;

      self->shape = shape;
      if (shape.problems != NULL)
        quo_problems_ref (shape.problems);
      if (shape.focus != NULL)
        quo_relevance_ref (shape.focus);
      quo_sequence_make_stops (self, view, rows);
      clear_shape (&before);
      quo_sequence_space_rows (self, view, rows);
    }
  rows->gaps = (const QuoGap *) self->gaps->data;
  rows->n_gaps = self->gaps->len;
  if (self->offsets->len > 0)
    rows->offsets = (const double *) self->offsets->data;
}

/* Returns where the rows and the legend end, px. */
double
quo_sequence_end (QuoSequence   *self,
                  const QuoView *view,
                  const QuoRows *rows)
{
  gboolean has_legend = quo_view_shows (view, QUO_FIGURE_LEGEND) &&
                        !quo_trace_declaration (self->trace)->has_free_text;

  return quo_rows_end_y (rows)
         + (!view->is_picture ? BOTTOM_ROOM : has_legend ? LEGEND_ROOM : RIGHT_ROOM);
}

/* Returns where the rows and the boxes in the margin end, px. */
static double
content_end (QuoSequence   *self,
             const QuoView *view,
             const QuoRows *rows)
{
  double end = quo_sequence_end (self, view, rows);

  if (margin_width (self, view) <= 0)
    return end;
  /* A picture moves its last boxes up. */
  return MAX (end, view->is_picture ? HEAD_HEIGHT + quo_sequence_boxes_height (self, view)
                                    : self->story_end);
}

static void
lay_out_rows (gpointer       data,
              const QuoView *view,
              QuoRows       *ret_rows)
{
  QuoSequence *self = data;

  quo_rows_make (ret_rows, self->index, &self->fold, view,
                 view->hides_future && self->sketch == NULL ? LESSON_ROW : ROW_HEIGHT,
                 FLIGHT_HEIGHT);
  ret_rows->start = HEAD_HEIGHT + TOP_ROOM;
  quo_sequence_order_columns (self, view, ret_rows->fold);
  if (self->sketch != NULL && !view->is_overview && !quo_view_is_filtered (view))
    {
      quo_sketch_lay_out (self->sketch,
                          column_spacing (self, view) / MIN (quo_view_zoom (view), 1), ROW_HEIGHT);
      ret_rows->is_sketch = TRUE;
      ret_rows->is_to_scale = FALSE;
      ret_rows->fold = NULL;
      ret_rows->offsets = self->sketch->offsets;
    }
  shape_rows (self, view, ret_rows);
}

static void
sequence_extent (gpointer       data,
                 const QuoView *view,
                 double        *ret_width,
                 double        *ret_height)
{
  QuoSequence *self = data;
  QuoRows rows;

  lay_out_rows (self, view, &rows);
  double width = gutter_width (self, view) + self->n * column_spacing (self, view) + RIGHT_ROOM
                 + margin_width (self, view);
  if (view->width <= 0 && self->n <= 12 && self->sketch == NULL)
    width += quo_trace_declaration (self->trace)->has_free_text
               ? column_spacing (self, view) / 2 : NOTE_ROOM;
  *ret_width = MAX (width, view->width);
  *ret_height = MAX (content_end (self, view, &rows), view->height);
}

static void
sequence_follow (gpointer  data,
                 QuoView  *view)
{
  QuoSequence *self = data;
  QuoRows rows;
  double width, height;

  lay_out_rows (self, view, &rows);
  sequence_extent (self, view, &width, &height);
  double y = quo_rows_cursor_y (&rows, view->time);
  /* A hidden future needs room only for the legend. */
  double lowest = view->hides_future ? view->height - 52 : view->height * 0.72;
  if (view->hides_future)
    y = MAX (y, MIN (quo_sequence_callouts_end (self, &rows, view->time) - 30,
                     y + view->height / 3));
  if (y > view->y + lowest)
    view->y = y - lowest;
  else if (y < view->y + HEAD_HEIGHT + view->height * 0.15)
    view->y = y - HEAD_HEIGHT - view->height * 0.3;
  view->y = CLAMP (view->y, 0, MAX (height - view->height, 0));
}

static void
sequence_strip (gpointer       data,
                const QuoView *view,
                QuoTime        from,
                QuoTime        to,
                QuoStrip      *ret_strip)
{
  QuoSequence *self = data;
  QuoRows rows;

  lay_out_rows (self, view, &rows);
  double half = 0.8 * rows.row_height, end = content_end (self, view, &rows);
  *ret_strip = (QuoStrip) { .from = HEAD_HEIGHT, .to = end, .head = HEAD_HEIGHT,
                            .axis = gutter_width (self, view) };
  quo_rows_narrow (&rows, from, to, half, ret_strip);
  if (view->is_whole && (view->from > 0 || view->to > 0) && !rows.is_sketch)
    quo_sequence_widen_strip (self, view, &rows, ret_strip);
}

static char *
sequence_tally (gpointer       data,
                const QuoView *view)
{
  QuoSequence *self = data;
  QuoRows rows;

  lay_out_rows (self, view, &rows);
  return quo_sequence_add_hidden (
    self, quo_rows_tally (&rows, view->y + HEAD_HEIGHT, view->y + view->height));
}

static void
sequence_extended (gpointer data)
{
  QuoSequence *self = data;

  quo_trace_index_extend (self->index);
  if (self->fold != NULL)
    quo_fold_extend (self->fold);
  self->shape.width = -1;
  self->has_columns = FALSE;
  g_clear_pointer (&self->first_calls, g_free);
}

static void
draw_cursor (QuoSequenceFrame *frame)
{
  const QuoView *view = frame->view;
  /* The narration of a picture is about the past, and is never shaded. */
  QuoBox area = { 0, frame->head, view->width - (view->is_picture ? frame->margin : 0),
                  view->height - frame->head };
  double y = frame->now;

  /* The line must not hide the words or the level arrow of an imported event. */
  if (!frame->rows.is_to_scale && quo_trace_declaration (frame->self->trace)->has_free_text)
    y += frame->rows.row_height * 0.4;
  if (!quo_cursor_draw (frame->scene, view, area, y, FALSE) || !view->hides_future ||
      frame->rows.is_sketch || !quo_view_shows (view, QUO_FIGURE_AXIS) ||
      y < frame->head + 10 || y > view->height - 10)
    return;

  g_autofree char *time = view->time < 10 * QUO_SECOND || quo_moment_is_step (frame->self->run)
    ? quo_moment_text (frame->self->run, view->time, view->time < QUO_SECOND ? 3 : 4)
    : g_strdup_printf ("%.*f s", view->time < 1000 * QUO_SECOND, (double) view->time / QUO_SECOND);
  quo_scene_set_layer (frame->scene, QUO_LAYER_MOVING);
  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = QUO_STYLE_TIME_LINE, .paint = QUO_PAINT_FILL),
                           0, y - 9, GUTTER - 6, 18, 9);
  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_INVERSE, .font = QUO_FONT_SMALL_STRONG,
                               .align = QUO_ALIGN_MIDDLE), (GUTTER - 6) / 2, y + 4, time);
  quo_scene_set_layer (frame->scene, QUO_LAYER_STILL);
}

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
count_shown (const QuoSequenceFrame *frame,
             guint32                 from,
             guint32                 to)
{
  return frame->rows.fold != NULL ? quo_fold_n_shown (frame->rows.fold, from, to)
                                  : to - from;
}

/* Finds the bands with too many events to draw one by one. A burst then does not hide what
 * is above and below it. */
static void
find_crowds (QuoSequenceFrame *frame)
{
  const QuoView *view = frame->view;
  GArray *crowds = frame->self->crowds;
  guint n_bands = (guint) CLAMP (ceil (view->height / BAND), 1, BANDS_MAX);
  double height = view->height / n_bands;
  g_autofree guint32 *starts = g_new (guint32, n_bands + 1);
  g_autofree guint32 *counts = g_new (guint32, n_bands);
  /* A picture of the whole run may have more events, the longer it is. */
  double most = QUO_SEQUENCE_EVENTS_MAX + (view->is_whole ? view->height / 1.5 : 0);
  double limit = height * EVENTS_PER_PX_MAX, n_shown = G_MAXDOUBLE;

  for (guint i = 0; i <= n_bands; i++)
    starts[i] = i == 0 ? frame->from : i == n_bands
                  ? frame->to
                  : MIN (quo_rows_event_at (&frame->rows, view->y + i * height), frame->to);
  for (guint i = 0; i < n_bands; i++)
    counts[i] = count_shown (frame, starts[i], MAX (starts[i + 1], starts[i]));
  for (; n_shown > most && limit > 1; limit *= 0.8)
    {
      n_shown = 0;
      g_array_set_size (crowds, 0);
      for (guint i = 0; i < n_bands; i++)
        {
          QuoCrowd crowd = { starts[i], starts[i + 1] };
          if (counts[i] <= limit)
            n_shown += counts[i];
          else if (crowds->len > 0 &&
                   g_array_index (crowds, QuoCrowd, crowds->len - 1).to == crowd.from)
            g_array_index (crowds, QuoCrowd, crowds->len - 1).to = crowd.to;
          else
            g_array_append_val (crowds, crowd);
        }
    }
  frame->is_dense = crowds->len > 0 && n_shown == 0;
}

/* Returns a frame that has its rows and columns, but not yet what is in sight. */
static QuoSequenceFrame
frame_new (QuoSequence   *self,
           const QuoView *view,
           const QuoRows *rows,
           QuoScene      *scene)
{
  return (QuoSequenceFrame) {
    .self = self,
    .view = view,
    .scene = scene,
    .rows = *rows,
    .gutter = rows->is_sketch ? QUO_SKETCH_SIDE : gutter_width (self, view),
    .spacing = column_spacing (self, view),
    .head = HEAD_HEIGHT,
    .margin = margin_width (self, view),
  };
}

static void
frame_begin (QuoSequenceFrame *frame)
{
  QuoSequence *self = frame->self;
  const QuoView *view = frame->view;

  find_columns (frame);
  frame->from = quo_rows_event_at (&frame->rows, view->y);
  frame->to = quo_rows_event_at (&frame->rows, view->y + view->height + 1);
  frame->now = quo_rows_cursor_y (&frame->rows, view->time) - view->y;
  frame->n_past = view->hides_future ? quo_trace_find (self->trace, view->time)
                                     : quo_trace_length (self->trace);
  /* Messages before the first row are only counted, but may change what a lifeline shows. */
  if (frame->rows.fold != NULL && frame->from <= quo_rows_event_of (&frame->rows, 0))
    frame->from = 0;
  frame->from = MIN (frame->from, frame->n_past);
  frame->to = MIN (frame->to, frame->n_past);
  gboolean is_large = view->hides_future && frame->spacing >= LARGE_SPACING;
  frame->font = is_large ? QUO_FONT_BODY : QUO_FONT_SMALL;
  frame->strong_font = is_large ? QUO_FONT_STRONG : QUO_FONT_SMALL_STRONG;
  find_crowds (frame);
  guint32 n_shown = count_shown (frame, frame->from, frame->to);
  double row = (view->height - frame->head) / MAX (n_shown, 1);
  frame->has_labels = frame->rows.row_height >= QUO_SEQUENCE_LABEL_ROW && !view->is_overview;
  frame->has_routine = frame->has_labels && (!frame->rows.is_to_scale || row > 1.6);
  /* Estimate: a message is two events, and spans a third of the columns. */
  double length = n_shown * 0.45 * frame->spacing * (self->n + 1) / 3.0;
  frame->is_light = !view->is_whole && length > QUO_SEQUENCE_DASHES_MAX;
  frame->bottom = MIN (quo_rows_end_y (&frame->rows) + 8 - view->y, view->height + 8);

  QuoBox area = { 0, (float) frame->head, (float) view->width,
                  (float) MAX (view->height - frame->head, 1) };
  quo_labels_clear (self->labels, &area);
  g_string_chunk_clear (self->texts);
  g_hash_table_remove_all (self->groups);
  quo_sequence_find_walls (frame);
  if (view->hides_future)
    {
      frame->bottom = MIN (frame->bottom, frame->now);
      quo_labeler_block (self->labeler, &(QuoBox) { 0, (float) frame->now - 9, GUTTER - 6, 18 });
    }
}

/* Draws what lies below the heads and does not move with the time shown. */
static void
draw_body (QuoSequenceFrame *frame)
{
  QuoSequence *self = frame->self;

  if (!frame->rows.is_sketch && quo_view_shows (frame->view, QUO_FIGURE_AXIS))
    quo_sequence_draw_ticks (frame);
  quo_sequence_block_stops (frame);
  quo_sequence_block_counts (frame);
  quo_sequence_place_callouts (frame);
  quo_sequence_draw_lifelines (frame);
  quo_sequence_draw_walls (frame);
  if (self->crowds->len > 0 && frame->spacing >= QUO_CROWD_SPACING)
    quo_sequence_draw_density (frame);
  if (!frame->is_dense)
    quo_sequence_draw_numbers (frame);
  if (!frame->is_dense)
    quo_sequence_draw_messages (frame);
  if (frame->rows.is_sketch)
    quo_sequence_draw_statements (frame);
  else if (!frame->is_dense)
    quo_sequence_draw_events (frame);
  quo_sequence_draw_counts (frame);
  quo_sequence_draw_stops (frame);
  quo_sequence_draw_callouts (frame);
  quo_sequence_draw_legend (frame);
  quo_labels_draw (self->labels, frame->scene);
}

/**
 * quo_sequence_try_labels:
 * @ret_dropped: (element-type guint64): gets the things whose labels find no place
 *
 * Draws all of the content in the shape of @view, and discards it.
 */
void
quo_sequence_try_labels (QuoSequence   *self,
                         const QuoView *view,
                         const QuoRows *rows,
                         QuoTrial       trial,
                         GArray        *ret_dropped)
{
  g_autoptr(QuoScene) scene = quo_scene_new (self->metrics);
  QuoSequenceFrame frame = frame_new (self, view, rows, scene);
  QuoView whole = *view;

  whole.x = whole.y = 0;
  whole.width = MAX (view->width,
                     frame.gutter + self->n * frame.spacing + RIGHT_ROOM + frame.margin);
  whole.height = content_end (self, view, rows);
  whole.time = quo_trace_end (self->trace);
  whole.is_whole = TRUE;
  frame.view = &whole;
  frame.trial = trial;
  frame_begin (&frame);
  draw_body (&frame);
  quo_labels_list_dropped (self->labels, ret_dropped);
  if (whole.width <= view->width + 1 || trial == QUO_TRIAL_STRICT)
    return;
  /* A pane that scrolls sideways has less room for the labels at its edge. */
  whole.width = view->width;
  frame_begin (&frame);
  draw_body (&frame);
  quo_labels_list_dropped (self->labels, ret_dropped);
}

static void
sequence_draw (gpointer       data,
               const QuoView *view,
               QuoScene      *scene)
{
  QuoSequence *self = data;
  QuoRows rows;

  if (view->width < 1 || view->height < 1)
    return;
  lay_out_rows (self, view, &rows);

  QuoSequenceFrame frame = frame_new (self, view, &rows, scene);

  frame_begin (&frame);
  quo_scene_push_clip (scene, 0, frame.head, view->width,
                       MAX (view->height - frame.head, 0));
  for (guint i = 0; view->emphasized != NULL && i < view->emphasized->len; i++)
    quo_sequence_light (&frame, quo_thing_id (QUO_THING_PARTICIPANT,
                                              g_array_index (view->emphasized, guint, i)),
                        QUO_STYLE_ACCENT);
  draw_body (&frame);
  draw_cursor (&frame);
  quo_selection_draw (view, scene, quo_sequence_light, &frame);
  quo_scene_pop_clip (scene);
  quo_sequence_draw_heads (&frame);
  quo_sequence_draw_folded (&frame);
  if (view->is_picture && !view->is_overview && self->crowds->len > 0)
    quo_scene_add_omission (scene, _("crowded messages are drawn only as their density"));
}

static void
sequence_prepare (gpointer       data,
                  const QuoView *view)
{
  QuoSequence *self = data;
  QuoRows rows;

  quo_rows_make (&rows, self->index, &self->fold, view, ROW_HEIGHT, FLIGHT_HEIGHT);
  /* The first look-up reads every write of the run. */
  quo_writers_client_tint (self->writers, 0);
}

const QuoDiagramClass quo_sequence_diagram = {
  .id = "sequence",
  .title = N_("Sequence"),
  .summary = N_("Messages between participants, with time running downwards"),
  .has_lifelines = TRUE,
  .is_offered = quo_diagram_is_always_offered,
  .create = sequence_create,
  .destroy = sequence_destroy,
  .prepare = sequence_prepare,
  .extent = sequence_extent,
  .draw = sequence_draw,
  .follow = sequence_follow,
  .strip = sequence_strip,
  .rows = lay_out_rows,
  .tally = sequence_tally,
  .extended = sequence_extended,
};
