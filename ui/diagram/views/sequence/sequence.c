/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The sequence diagram: time runs downwards, and each participant has a lifeline. */

#include "diagram/views/sequence/sequence-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "diagram/shared/axis/fold-outline.h"
#include "diagram/shared/axis/playhead.h"

#include <math.h>
#include <string.h>

#define TOP_ROOM        28.0 /* between the heads and time 0, to scale */
#define ROW_HEIGHT      19.0
#define CHIP_SHARE      0.86 /* of the distance between two lifelines */
#define FLIGHT_HEIGHT   20.0 /* of a typical message, to scale */

static gboolean
is_strong_value (gpointer           self,
                 const QuoLaneChip *chip)
{
  return quo_lane_explanation_stresses (((QuoSequence *) self)->explanation, chip);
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
  quo_sequence_order_columns (self, NULL, NULL);
  self->sketch = quo_sketch_new (run, self->column_of, metrics);
  self->key.width = -1;
  self->bent = g_array_new (FALSE, FALSE, sizeof (QuoBentArrow));
  self->contents = g_hash_table_new_full (NULL, NULL, NULL, quo_row_content_free);
  self->texts = g_string_chunk_new (1024);
  self->writers = quo_writers_new (run);
  self->chips = quo_chips_new (run, self->writers);
  self->chips->is_strong = is_strong_value;
  self->chips->strong_data = self;
  self->message_texts = quo_message_texts_new ();
  self->stops = g_ptr_array_new_with_free_func (quo_stop_free);
  self->labeler = quo_labeler_new ();
  self->labels = quo_labels_new (metrics, self->labeler);
  self->crowds = g_array_new (FALSE, FALSE, sizeof (QuoCrowd));
  self->callouts = g_array_new (FALSE, FALSE, sizeof (QuoCallout));
  return self;
}

static void
clear_key (QuoLayoutKey *key)
{
  g_clear_pointer ((QuoProblems **) &key->content.problems, quo_problems_unref);
  g_clear_pointer (&key->content.focus, quo_relevance_unref);
}

static void
sequence_destroy (gpointer data)
{
  QuoSequence *self = data;

  g_clear_pointer (&self->staged, quo_lanes_free);
  quo_chips_free (self->chips);
  quo_message_texts_free (self->message_texts);
  quo_replay_free (self->replay);
  g_array_unref (self->callouts);
  clear_key (&self->key);
  quo_writers_free (self->writers);
  g_free (self->list.at);
  g_free (self->items);
  g_hash_table_unref (self->contents);
  g_string_chunk_free (self->texts);
  g_array_unref (self->crowds);
  g_free (self->first_calls);
  quo_labels_free (self->labels);
  quo_labeler_free (self->labeler);
  g_ptr_array_unref (self->stops);
  g_array_unref (self->bent);
  g_free (self->participant_at);
  g_free (self->column_of);
  g_clear_pointer (&self->sketch, quo_sketch_free);
  quo_fold_free (self->fold);
  g_clear_pointer (&self->explanation, quo_lane_explanation_free);
  g_free (self);
}

/* Whether two layouts draw the same things. Their widths may differ. */
static gboolean
has_same_content (const QuoLayoutKey *a,
                  const QuoLayoutKey *b)
{
  gboolean has_same_sizes = a->margin == b->margin && a->font_size == b->font_size &&
                            a->scale == b->scale && a->order == b->order;
  gboolean has_same_rows = a->end == b->end && a->openings == b->openings &&
                           a->is_slanted == b->is_slanted && a->is_sketch == b->is_sketch;
  gboolean has_same_parts = a->has_labels == b->has_labels && a->has_chips == b->has_chips &&
                            a->has_story == b->has_story && a->has_headings == b->has_headings;

  return a->width >= 0 && b->width >= 0 && has_same_sizes && has_same_rows && has_same_parts &&
         quo_view_content_equal (&a->content, &b->content);
}

static gboolean
is_same_key (const QuoLayoutKey *a,
             const QuoLayoutKey *b)
{
  return a->width == b->width && a->spacing == b->spacing && has_same_content (a, b);
}

/* The result has no references yet. */
static QuoLayoutKey
make_key (QuoSequence   *self,
          const QuoView *view,
          const QuoRows *rows)
{
  QuoLayoutKey key = {
    .width = MAX (view->viewport.width, 0), .margin = quo_sequence_margin (self, view),
    .spacing = quo_sequence_column_width (self, view),
    .font_size = quo_sequence_notation (self, view).size,
    .content = view->content, .end = quo_trace_length (self->trace),
    .openings = quo_fold_n_openings (rows->fold),
    .is_slanted = quo_sequence_is_slanted (self, view),
    .is_sketch = quo_sequence_is_sketch (self, view),
    .has_labels = quo_sequence_has_labels (self, view),
    .has_chips = quo_sequence_has_chips (self, view, rows),
    .has_story = quo_sequence_has_story (self, view),
    .has_headings = quo_sequence_has_headings (self, view),
  };

  /* A filter acts through the focus, and a split through the openings. */
  key.content.find = NULL;
  key.content.split = 0;
  key.content.hidden &= ~QUO_HIDDEN_LATER_STEPS;
  for (guint i = 0; i < self->n; i++)
    key.order = 31 * key.order + self->participant_at[i];
  key.scale = key.is_sketch ? MIN (quo_view_zoom (view), 1) : 1;
  key.first = key.is_sketch ? 0 : quo_rows_first_event (rows, view);
  if (key.is_sketch || key.is_slanted)
    return key;
  /* The rows of later arrivals would reveal their order. */
  if (view->content.hides_future)
    key.end = quo_trace_find (self->trace, view->interaction.time);
  else if (view->content.is_picture && view->content.to > 0)
    key.end = quo_trace_find (self->trace, view->content.to);
  key.first = MIN (key.first, key.end);
  return key;
}

/* Makes the stops and the rows for @key, and invalidates their positions. */
static void
update_layout (QuoSequence   *self,
               const QuoView *view,
               const QuoRows *rows,
               QuoLayoutKey   key)
{
  g_autoptr(QuoScene) scene = quo_scene_new (self->metrics);
  /* The width of a chip can decide whether a role has a label, and so a row. */
  gboolean keeps_rows = !key.has_chips && has_same_content (&key, &self->key);
  guint n_stops = self->stops->len;

  if (key.content.problems != NULL)
    quo_problems_ref ((QuoProblems *) key.content.problems);
  if (key.content.focus != NULL)
    quo_relevance_ref (key.content.focus);
  clear_key (&self->key);
  self->key = key;
  self->position_key.zoom = 0;
  self->n_legend_lines = 0;
  if (key.is_sketch)
    quo_sketch_lay_out (self->sketch, key.spacing / key.scale);
  self->head_top = key.is_sketch ? quo_sequence_decorate_heads (self, key.spacing, NULL) : 0;
  self->head = self->head_top + quo_sequence_head_height (self, view);
  if (key.has_chips)
    quo_chips_measure (self->chips, quo_sequence_notation (self, view), CHIP_SHARE * key.spacing,
                       key.first);
  quo_chips_set_end (self->chips, view);

  QuoSequenceFrame frame = quo_sequence_frame_new (self, view, rows, scene);

  quo_sequence_frame_begin_layout (&frame);
  quo_sequence_make_stops (&frame);
  if (!key.is_slanted)
    {
      if (!keeps_rows || self->stops->len != n_stops)
        quo_sequence_list_rows (&frame);
      quo_sequence_place_bends (&frame);
      quo_sequence_measure_rows (&frame);
    }
  quo_track_clear (&frame.track);
}

/* Takes @explanation, which may be NULL. */
static void
set_explanation (QuoSequence   *self,
                QuoLaneExplanation *explanation)
{
  if (explanation == self->explanation)
    return;
  if (self->fold != NULL && self->explanation != NULL)
    quo_fold_set_outline (self->fold, (QuoFoldOutline) { 0 });
  g_clear_pointer (&self->explanation, quo_lane_explanation_free);
  self->explanation = explanation;
  self->chips->width = 0;
  self->key.width = -1;
}

/* Brings the explanation up to date, and the rows that depend on it. */
static void
update_explanation (QuoSequence   *self,
                   const QuoView *view,
                   QuoFold       *fold)
{
  gboolean is_narrated = quo_sequence_is_narrated (self, view);
  QuoFoldOutline outline = {
    .has_counts = view->content.is_picture && view->content.is_whole && !view->content.is_overview
                  && self->sketch == NULL && !quo_view_is_filtered (view)
                  && quo_view_shows (view, QUO_FIGURE_COUNTS)
                  && quo_view_shows (view, QUO_FIGURE_AXIS),
  };

  gboolean is_whole_run = view->content.is_whole && view->content.from <= 0 && view->content.to <= 0;
  gboolean needs_story = fold != NULL && is_whole_run && quo_sequence_is_short (self);

  if (!quo_lane_explanation_is_offered (self->run, view, needs_story))
    set_explanation (self, NULL);
  else if (self->explanation == NULL ||
           !quo_lane_explanation_is_current (self->explanation, view, is_narrated))
    set_explanation (self,
                     quo_lane_explanation_new (self->run, view, is_narrated, self->explanation));
  if (self->explanation != NULL && self->explanation->story->is_short)
    {
      outline.story = self->explanation->story;
      outline.reasons = self->explanation->reasons;
    }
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
                 ROW_HEIGHT, FLIGHT_HEIGHT);
  update_explanation (self, view, ret_rows->fold);
  quo_sequence_order_columns (self, view, ret_rows->fold);
  if (view->interaction.thaw == 0)
    quo_lane_map_order (view->interaction.frozen, self->n, self->participant_at, self->column_of);
  if (quo_sequence_is_sketch (self, view))
    {
      ret_rows->is_to_scale = FALSE;
      ret_rows->fold = NULL;
    }

  QuoLayoutKey key = make_key (self, view, ret_rows);

  ret_rows->list = key.is_slanted ? NULL : &self->list;
  if (!is_same_key (&key, &self->key))
    update_layout (self, view, ret_rows, key);
  ret_rows->start = self->head + (key.is_slanted ? TOP_ROOM : 0);
  quo_rows_freeze (ret_rows, view);
  quo_sequence_position (self, view, ret_rows);
  quo_sequence_measure_legend (self, view, ret_rows);
}

static QuoLaneMap *
sequence_map_lanes (gpointer       data,
                    const QuoView *view)
{
  QuoSequence *self = data;
  QuoRows rows;

  lay_out_rows (self, view, &rows);
  QuoSequenceFrame frame = quo_sequence_frame_new (self, view, &rows, NULL);
  QuoLaneMap *map
    = quo_rows_map (&rows, view->viewport.y, view->viewport.height, view->interaction.time);

  g_array_append_vals (map->lanes, self->participant_at, self->n);
  if (rows.list != NULL)
    quo_sequence_map_rows (self, map);
  map->origin = frame.origin;
  map->spacing = frame.spacing;
  map->area
    = quo_glyph_box (frame.gutter, frame.head, view->viewport.width - frame.gutter - frame.margin,
                     view->viewport.height - frame.head - quo_sequence_pane_foot (self, view));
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
  *ret_width = quo_sequence_width (self, view);
  *ret_height = MAX (quo_sequence_content_end (self, view, &rows), view->viewport.height);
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
  double y = quo_sequence_cursor_y (self, view, &rows);
  /* A hidden future needs room only for the legend. */
  double lowest
    = view->content.hides_future ? view->viewport.height - 52 : view->viewport.height * 0.72;
  /* A pane scrolls by pages, so that the picture stands still while its arrows grow. */
  gboolean has_pages = view->content.has_buttons && !view->content.hides_future;
  if (y > view->viewport.y + lowest)
    view->viewport.y
      = y - (has_pages ? MIN (self->head + view->viewport.height * 0.2, lowest) : lowest);
  else if (y < view->viewport.y + self->head + view->viewport.height * 0.15)
    view->viewport.y = y - self->head - view->viewport.height * 0.3;
  view->viewport.y = CLAMP (view->viewport.y, 0, MAX (height - view->viewport.height, 0));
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
  if (rows.list == NULL)
    quo_rows_narrow (&rows, from, to, half, ret_strip);
  /* The rows of a simulation's picture already keep to its time range. */
  if (rows.list != NULL && from > self->list.at[0].time)
    ret_strip->from = quo_row_list_edge (rows.list, quo_row_list_count_until (rows.list, from - 1));
  ret_strip->head += quo_sequence_kept_heading_height (self, view, ret_strip->from);
  if (rows.list != NULL && to < self->list.at[self->list.n].time)
    ret_strip->to = MAX (quo_row_list_edge (rows.list, quo_row_list_count_until (rows.list, to)),
                         ret_strip->from + half);
  if (view->content.is_whole && (view->content.from > 0 || view->content.to > 0))
    ret_strip->to = MAX (ret_strip->to, ret_strip->from + quo_sequence_boxes_height (self));
}

static char *
sequence_tally (gpointer       data,
                const QuoView *view)
{
  QuoSequence *self = data;
  QuoRows rows;

  lay_out_rows (self, view, &rows);
  return quo_sequence_add_hidden (self, quo_rows_tally (&rows, view, view->viewport.y + self->head,
                                                        view->viewport.y + view->viewport.height));
}

static void
sequence_extended (gpointer data)
{
  QuoSequence *self = data;

  g_clear_pointer (&self->staged, quo_lanes_free);
  quo_chips_extend (self->chips);
  quo_message_texts_forget (self->message_texts);
  set_explanation (self, NULL);
  if (self->fold != NULL)
    quo_fold_extend (self->fold);
  self->key.width = -1;
  self->has_columns = FALSE;
  g_clear_pointer (&self->first_calls, g_free);
}

/* Whether the label of the playhead would cover a count. */
static gboolean
is_at_count (const QuoSequenceFrame *frame)
{
  quo_each_pointer (const QuoStop, stop, frame->self->stops)
    if (stop->kind == QUO_STOP_COUNT
        && fabs (stop->y - frame->view->viewport.y - frame->now) < stop->above + 5)
      return TRUE;
  return FALSE;
}

static void
draw_cursor (QuoSequenceFrame *frame)
{
  const QuoView *view = frame->view;
  QuoBox area = { 0, frame->head, view->viewport.width - (view->content.is_picture ? frame->margin : 0),
                  view->viewport.height - frame->head };
  double y = frame->now;

  /* A slide marks its step instead. */
  if (quo_moment_is_step (frame->self->run) && view->content.is_picture && view->content.is_presented
      && view->content.hides_future)
    return;
  if (view->content.is_whole || frame->self->key.is_sketch || !quo_view_shows (view, QUO_FIGURE_AXIS) ||
      y < frame->head + 9 || y > view->viewport.height - 9 || is_at_count (frame))
    {
      quo_track_draw_playhead (&frame->track, area, y);
      return;
    }

  g_autofree char *time = quo_mark_time (frame->self->run, view->interaction.time, 0);
  double width = MAX (frame->gutter - 2,
                      quo_glyph_width (frame->scene, frame->track.strong_font, time) + 6);

  /* The line begins at the label. */
  area.x = view->content.hides_future ? 0 : (float) width;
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

  if (view->content.staging != NULL)
    {
      if (self->staged == NULL)
        self->staged = quo_lanes_new (self->run);
      quo_lanes_draw (self->staged, view, scene);
      return;
    }
  if (view->viewport.width < 1 || view->viewport.height < 1)
    return;
  lay_out_rows (self, view, &rows);

  QuoSequenceFrame frame = quo_sequence_frame_new (self, view, &rows, scene);

  quo_sequence_frame_begin (&frame);
  quo_scene_push_clip (scene, 0, frame.head, view->viewport.width,
                       MAX (view->viewport.height - frame.head, 0));
  for (guint i = 0; view->interaction.emphasized != NULL && i < view->interaction.emphasized->len; i++)
    quo_sequence_light (&frame, quo_thing_id (QUO_THING_PARTICIPANT,
                                              g_array_index (view->interaction.emphasized, guint, i)),
                        QUO_STYLE_ACCENT);
  quo_sequence_draw_body (&frame);
  draw_cursor (&frame);
  quo_selection_draw (view, scene, quo_sequence_light, &frame);
  quo_track_clear (&frame.track);
  quo_scene_pop_clip (scene);
  quo_sequence_draw_kept_heading (&frame);
  frame.head = self->head;
  quo_sequence_draw_heads (&frame);
  if (self->key.is_sketch)
    quo_sequence_decorate_heads (self, frame.spacing, &frame);
  quo_sequence_draw_folded (&frame);
  if (view->content.is_picture && !view->content.is_overview && self->crowds->len > 0)
    quo_scene_add_omission (scene, _("crowded messages are drawn only as their density"));
}

static double
sequence_legend (gpointer       data,
                 const QuoView *view,
                 QuoScene      *scene)
{
  QuoView last = *view;
  QuoRows rows;

  if (view->content.staging != NULL
      || quo_trace_declaration (((QuoSequence *) data)->trace)->has_free_text)
    return 0;
  for (guint i = 0; i < view->viewport.n_panels; i++)
    last.interaction.time = MAX (last.interaction.time, view->viewport.panels[i]);
  lay_out_rows (data, &last, &rows);
  return quo_sequence_draw_separate_legend (data, &last, &rows, scene);
}

static void
sequence_prepare (gpointer       data,
                  const QuoView *view)
{
  QuoSequence *self = data;
  QuoRows rows;

  if (view->content.staging == NULL)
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
  .legend = sequence_legend,
  .follow = sequence_follow,
  .strip = sequence_strip,
  .rows = lay_out_rows,
  .map_lanes = sequence_map_lanes,
  .tally = sequence_tally,
  .extended = sequence_extended,
};
