/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The sequence diagram: time runs downwards, and each participant has a lifeline. */

#include "diagram/sequence/sequence-private.h"

#include "base/gettext.h"
#include "diagram/shared/fold-outline.h"
#include "diagram/shared/selection.h"
#include "record/record.h"

#include <math.h>
#include <string.h>

#define TOP_ROOM        28.0 /* between the heads and the first row */
#define ROW_HEIGHT      19.0
#define PICTURE_ROW     20.5 /* at its natural size */
#define WINDOW_ROW      28.0
#define CHIP_SHARE      0.86 /* of the distance between two lifelines */
#define FLIGHT_HEIGHT   20.0 /* of a typical message, to scale */

static gboolean
is_strong_value (gpointer           self,
                 const QuoLaneChip *chip)
{
  return quo_sequence_explanation_stresses (((QuoSequence *) self)->explanation, chip);
}

static gpointer
sequence_create (QuoRun     *run,
                 QuoMetrics *metrics)
{
  QuoSequence *self = g_new0 (QuoSequence, 1);

  self->run = run;
  self->replay = quo_run_new_replay (run);
  self->trace = quo_run_trace (run);
  self->metrics = metrics;
  self->index = quo_run_index (run);
  g_autoptr(QuoScenario) told = quo_record_told (quo_run_scenario (run));
  self->is_told = told == NULL;
  quo_sequence_order_columns (self, NULL, NULL);
  self->sketch = quo_sketch_new (run, self->index, self->column_of, metrics);
  self->shape.width = -1;
  self->gaps = g_array_new (FALSE, TRUE, sizeof (QuoGap));
  self->offsets = g_array_new (FALSE, TRUE, sizeof (double));
  self->steps = g_array_new (FALSE, TRUE, sizeof (double));
  self->writers = quo_writers_new (run);
  self->chips = quo_chips_new (run, self->writers);
  self->chips->is_strong = is_strong_value;
  self->chips->strong_data = self;
  self->message_texts = quo_message_texts_new ();
  self->stops = g_ptr_array_new ();
  self->labeler = quo_labeler_new ();
  self->labels = quo_labels_new (metrics, self->labeler);
  self->crowds = g_array_new (FALSE, FALSE, sizeof (QuoCrowd));
  self->callouts = g_array_new (FALSE, FALSE, sizeof (QuoCallout));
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

  for (guint i = 0; i < G_N_ELEMENTS (self->notes); i++)
    g_free ((char *) self->notes[i].text);
  quo_chips_free (self->chips);
  quo_message_texts_free (self->message_texts);
  quo_replay_free (self->replay);
  g_array_unref (self->callouts);
  clear_shape (&self->shape);
  quo_writers_free (self->writers);
  g_array_unref (self->steps);
  g_array_unref (self->offsets);
  g_array_unref (self->crowds);
  g_free (self->first_calls);
  quo_labels_free (self->labels);
  quo_labeler_free (self->labeler);
  g_ptr_array_unref (self->stops);
  g_array_unref (self->gaps);
  g_free (self->participant_at);
  g_free (self->column_of);
  g_clear_pointer (&self->sketch, quo_sketch_free);
  quo_fold_free (self->fold);
  g_clear_pointer (&self->explanation, quo_sequence_explanation_free);
  g_free (self);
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
         a->has_headings == b->has_headings &&
         a->has_story == b->has_story && a->problems == b->problems && a->focus == b->focus;
}

/* Gives @rows their gaps and distances. These are made anew only if the shape has changed. */
static void
shape_rows (QuoSequence   *self,
            const QuoView *view,
            QuoRows       *rows)
{
  /* A picture of a time range is cropped, so its height says nothing about the page. */
  gboolean fills = quo_view_ends_at_time (view) ||
                   (view->is_picture ? view->from <= 0 && view->to <= 0
                                     : !view->hides_future && !rows->is_sketch);
  QuoSequenceShape shape = {
    .width = MAX (view->width, 0),
    .height = fills ? MAX (view->height, 0) * (view->is_picture ? 1 : quo_view_zoom (view)) : 0,
    .margin = quo_sequence_margin (self, view), .row = rows->row_height,
    .from = view->from, .to = view->to, .hidden = view->hidden,
    .openings = quo_fold_n_openings (rows->fold), .is_to_scale = rows->is_to_scale,
    .is_picture = view->is_picture, .is_sketch = rows->is_sketch,
    .has_story = quo_sequence_has_story (self, view), .problems = (QuoProblems *) view->problems,
    .focus = view->focus, .is_lesson = view->hides_future,
    .has_headings = quo_sequence_has_headings (self, view),
  };

  /* Frozen rows need no spacing, which is the slowest part of the layout. */
  if (view->frozen != NULL && view->thaw == 0 && shape.margin == 0)
    shape.height = -1;
  if (!is_same_shape (&shape, &self->shape) || (shape.is_sketch && shape.row != self->shape.row))
    g_array_set_size (self->steps, 0);
  if (!is_same_shape (&shape, &self->shape) || shape.row != self->shape.row ||
      shape.height != self->shape.height)
    {
      /* The old stops point into the old problems. */
      QuoSequenceShape before = self->shape;

      self->shape = shape;
      self->has_fixed_notes = FALSE;
      if (shape.problems != NULL)
        quo_problems_ref (shape.problems);
      if (shape.focus != NULL)
        quo_relevance_ref (shape.focus);
      quo_sequence_make_stops (self, view, rows);
      clear_shape (&before);
      g_array_set_size (self->offsets, 0);
      if (shape.height >= 0)
        quo_sequence_space_rows (self, view, rows);
    }
  rows->gaps = (const QuoGap *) self->gaps->data;
  rows->n_gaps = self->gaps->len;
  if (self->offsets->len > 0)
    rows->offsets = (const double *) self->offsets->data;
}

/* Takes @explanation, which may be NULL. */
static void
set_explanation (QuoSequence   *self,
                QuoSequenceExplanation *explanation)
{
  if (explanation == self->explanation)
    return;
  if (self->fold != NULL && self->explanation != NULL)
    quo_fold_set_outline (self->fold, (QuoFoldOutline) { 0 });
  g_clear_pointer (&self->explanation, quo_sequence_explanation_free);
  self->explanation = explanation;
  self->chips->width = 0;
  self->shape.width = -1;
}

/* Brings the explanation up to date, and the rows that depend on it. */
static void
update_explanation (QuoSequence   *self,
                   const QuoView *view,
                   QuoFold       *fold)
{
  gboolean is_narrated = quo_sequence_is_narrated (self, view);
  QuoFoldOutline outline = {
    .has_counts = view->is_picture && view->is_whole && !view->is_overview && self->sketch == NULL &&
                  !quo_view_is_filtered (view) && quo_view_shows (view, QUO_FIGURE_COUNTS) &&
                  quo_view_shows (view, QUO_FIGURE_AXIS),
  };

  gboolean is_whole_run = view->is_whole && view->from <= 0 && view->to <= 0;
  gboolean needs_story = fold != NULL && is_whole_run && quo_sequence_is_short (self);

  if (!quo_sequence_explanation_is_offered (self->run, view, needs_story))
    set_explanation (self, NULL);
  else if (self->explanation == NULL ||
           !quo_sequence_explanation_is_current (self->explanation, view, is_narrated))
    set_explanation (self, quo_sequence_explanation_new (self->run, view, is_narrated));
  if (self->explanation != NULL && self->explanation->story->is_short)
    {
      outline.story = self->explanation->story;
      outline.reasons = self->explanation->reasons;
    }
  if (quo_sequence_has_headings (self, view) && self->explanation->breaks->len > 0)
    outline.breaks = self->explanation->breaks;
  if (fold != NULL)
    quo_fold_set_outline (fold, outline);
}

static void
lay_out_rows (gpointer       data,
              const QuoView *view,
              QuoRows       *ret_rows)
{
  QuoSequence *self = data;

  quo_rows_make (ret_rows, self->index, &self->fold, &self->chips->steps, view,
                 self->sketch != NULL || view->lowest == QUO_LEVEL_ROUTINE ||
                   (view->is_picture && (view->is_bare || !view->is_whole)) ? ROW_HEIGHT
                 : view->is_picture ? PICTURE_ROW : WINDOW_ROW,
                 FLIGHT_HEIGHT);
  update_explanation (self, view, ret_rows->fold);
  /* A few rows can be as far apart as in the window, where labels leave more of their arrows. */
  if (quo_sequence_is_roomy (self, view, ret_rows))
    ret_rows->row_height = WINDOW_ROW * quo_view_zoom (view);
  quo_sequence_order_columns (self, view, ret_rows->fold);
  if (view->thaw == 0)
    quo_lane_map_order (view->frozen, self->n, self->participant_at, self->column_of);
  if (self->sketch != NULL && !view->is_overview && !quo_view_is_filtered (view))
    {
      quo_sketch_lay_out (self->sketch,
                          quo_sequence_column_width (self, view) / MIN (quo_view_zoom (view), 1),
                          ROW_HEIGHT);
      ret_rows->is_sketch = TRUE;
      ret_rows->is_to_scale = FALSE;
      ret_rows->fold = NULL;
      ret_rows->offsets = self->sketch->offsets;
    }
  self->head_top = ret_rows->is_sketch
                   ? quo_sequence_decorate_heads (self, quo_sequence_column_width (self, view), NULL) : 0;
  self->head = self->head_top + quo_sequence_head_height (self, view);
  ret_rows->start = self->head + TOP_ROOM;
  gboolean has_chips = quo_sequence_has_chips (self, view, ret_rows);

  if (has_chips)
    quo_chips_measure (self->chips, quo_sequence_notation (self, view),
                       CHIP_SHARE * quo_sequence_column_width (self, view),
                       quo_rows_first_event (ret_rows, view));
  quo_chips_set_end (self->chips, view);
  if (has_chips && self->chips->first == 0)
    ret_rows->start += self->chips->lead + (view->is_whole ? 0 : 4);
  ret_rows->seams = has_chips ? self->chips->seams : NULL;
  shape_rows (self, view, ret_rows);
  quo_rows_freeze (ret_rows, view);
}

static QuoLaneMap *
sequence_map_lanes (gpointer       data,
                    const QuoView *view)
{
  QuoSequence *self = data;
  QuoRows rows;

  lay_out_rows (self, view, &rows);
  QuoSequenceFrame frame = quo_sequence_frame_new (self, view, &rows, NULL);
  QuoLaneMap *map = quo_rows_map (&rows, view->y, view->height, view->time);

  g_array_append_vals (map->lanes, self->participant_at, self->n);
  map->origin = frame.origin;
  map->spacing = frame.spacing;
  map->area = quo_glyph_box (frame.gutter, frame.head, view->width - frame.gutter - frame.margin,
                             view->height - frame.head);
  return map;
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
  double width = quo_sequence_gutter (self, view) + self->n * quo_sequence_column_width (self, view)
                 + QUO_SEQUENCE_RIGHT_ROOM + quo_sequence_margin (self, view);
  if (view->width <= 0 && self->n <= 12 && self->sketch == NULL)
    width += quo_trace_declaration (self->trace)->has_free_text
               ? quo_sequence_column_width (self, view) / 2 : quo_sequence_note_room (self);
  *ret_width = MAX (width, view->width);
  *ret_height = MAX (quo_sequence_content_end (self, view, &rows), view->height);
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
  double y = quo_sequence_cursor_y (&rows, view);
  /* A hidden future needs room only for the legend. */
  double lowest = view->hides_future ? view->height - 52 : view->height * 0.72;
  if (view->hides_future)
    y = MAX (y, MIN (quo_sequence_callouts_end (self, &rows, view->time) - 30,
                     y + view->height / 3));
  /* A pane scrolls by pages, so that the picture stands still while its arrows grow. */
  gboolean has_pages = view->has_buttons && !view->hides_future;
  if (y > view->y + lowest)
    view->y = y - (has_pages ? MIN (self->head + view->height * 0.2, lowest) : lowest);
  else if (y < view->y + self->head + view->height * 0.15)
    view->y = y - self->head - view->height * 0.3;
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
  double half = 0.8 * rows.row_height, end = quo_sequence_content_end (self, view, &rows);
  *ret_strip = (QuoStrip) { .from = self->head, .to = end,
                            .head = self->head,
                            .axis = quo_sequence_gutter (self, view) };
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
    self, quo_rows_tally (&rows, view, view->y + self->head, view->y + view->height));
}

static void
sequence_extended (gpointer data)
{
  QuoSequence *self = data;

  quo_chips_extend (self->chips);
  quo_message_texts_forget (self->message_texts);
  set_explanation (self, NULL);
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
  QuoBox area = { 0, frame->head, view->width - (view->is_picture ? frame->margin : 0),
                  view->height - frame->head };
  double y = frame->now;

  /* A slide marks its step instead. */
  if (quo_moment_is_step (frame->self->run) && view->is_picture && view->is_presented
      && view->hides_future)
    return;
  /* The line must not hide the words or the level arrow of an imported event. */
  if (!frame->rows.is_to_scale && quo_trace_declaration (frame->self->trace)->has_free_text)
    y += frame->rows.row_height * 0.4;
  if (view->is_whole || frame->rows.is_sketch || !quo_view_shows (view, QUO_FIGURE_AXIS) ||
      y < frame->head + 9 || y > view->height - 9 || quo_sequence_is_at_count (frame, y, 7))
    {
      quo_track_draw_playhead (&frame->track, area, y);
      return;
    }

  g_autofree char *time = quo_mark_time (frame->self->run, view->time, 0);
  double width = MAX (frame->gutter - 2,
                      quo_glyph_width (frame->scene, frame->track.strong_font, time) + 6);

  /* The line begins at the label. */
  area.x = view->hides_future ? 0 : (float) width;
  area.width -= area.x;
  quo_track_draw_playhead (&frame->track, area, y);
  quo_scene_set_layer (frame->scene, QUO_LAYER_MOVING);
  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = QUO_STYLE_TIME_LINE, .paint = QUO_PAINT_FILL),
                           0, y - 9, width, 18, 9);
  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = QUO_STYLE_INVERSE, .font = frame->track.strong_font,
                               .align = QUO_ALIGN_MIDDLE),
                      width / 2, y + 4, time);
  quo_scene_set_layer (frame->scene, QUO_LAYER_STILL);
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

  QuoSequenceFrame frame = quo_sequence_frame_new (self, view, &rows, scene);

  quo_sequence_frame_begin (&frame);
  quo_scene_push_clip (scene, 0, frame.head, view->width,
                       MAX (view->height - frame.head, 0));
  for (guint i = 0; view->emphasized != NULL && i < view->emphasized->len; i++)
    quo_sequence_light (&frame, quo_thing_id (QUO_THING_PARTICIPANT,
                                              g_array_index (view->emphasized, guint, i)),
                        QUO_STYLE_ACCENT);
  quo_sequence_draw_body (&frame);
  draw_cursor (&frame);
  quo_selection_draw (view, scene, quo_sequence_light, &frame);
  quo_track_clear (&frame.track);
  quo_scene_pop_clip (scene);
  quo_sequence_draw_heads (&frame);
  if (rows.is_sketch)
    quo_sequence_decorate_heads (self, frame.spacing, &frame);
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

  if (view->staging == NULL)
    {
      quo_rows_make (&rows, self->index, &self->fold, &self->chips->steps, view,
                     ROW_HEIGHT, FLIGHT_HEIGHT);
      update_explanation (self, view, rows.fold);
    }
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
  .map_lanes = sequence_map_lanes,
  .tally = sequence_tally,
  .extended = sequence_extended,
};
