/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The view "figure" in a pane or a panel. It is laid out once for each size. In a pane it is one row,
 * which scrolls beside its names; in a panel it shrinks. In the window it plays, and during a drag it
 * is pinned to the layout that it had before. */

#include "base/each.h"
#include "base/gettext.h"
#include "diagram/classes-private.h"
#include "diagram/shared/axis/cursor.h"
#include "diagram/shared/axis/playhead.h"
#include "diagram/shared/edit-controls.h"
#include "diagram/views/figure/align.h"
#include "diagram/views/figure/live.h"
#include "diagram/views/figure/timeline.h"
#include "diagram/views/figure/touch-ups.h"
#include "scene/finish.h"
#include "scene/magnify.h"

#include <math.h>

/* The room on a slide. A larger pane has larger text, up to that of an export. */
#define NATURAL_WIDTH  945.0
#define NATURAL_HEIGHT 470.0
#define COMPACT_HEIGHT 280.0
#define GROWTH_MIN     (13.0 / 11)
#define GROWTH_MAX     (14.0 / 11)

#define MARGIN 10.0

/* A row that gets more width needs less height for its labels, by up to this factor. */
#define SQUEEZE 1.15

/* The least distance between lanes that take gestures, px. */
#define LANE_PITCH 44.0

typedef struct
{
  QuoRun *run;
  QuoMetrics *metrics;
  QuoView key; /* the cache key of @figure; it holds the filter and the verdicts */
  guint32 n_events;
  QuoFigureContent *figure;
  QuoPoint size; /* what @row was made for */
  double growth; /* its magnification, without the zoom */
  QuoPoint room; /* @size in the px of @row */
  QuoFigureRow *row;
  QuoFigureGuide *guide; /* or NULL */
  gboolean is_heir;      /* the figure of @guide is gone, so its axis suits only one width */
  QuoScene *scene;
  QuoScenario *edited; /* has later touch-ups than the run's scenario; or NULL */
  QuoScene *stubs;     /* above @scene */
  QuoScene *foot;      /* covers that of @scene once it has scrolled */
  GArray *head_spots;  /* of QuoFigureSpot, in @stubs */
  GArray *spots;       /* likewise, in @scene; NULL until needed */
  double scale;        /* of the latest layout */
  double top;          /* the room of @stubs */
  GArray *kept;        /* of guint32: the expanded events, and those of @guide */
  QuoLaneMap *map;     /* of @row, in its px; NULL unless the figure is live */
  gboolean is_pinned;  /* @figure is made for the frozen map of a drag */
  QuoSteadyLayout steady;
} Pane;

static gpointer
figure_create (QuoRun *run, QuoMetrics *metrics)
{
  Pane *self = g_new (Pane, 1);

  *self = (Pane){ .run = run,
                  .metrics = metrics,
                  .kept = g_array_new (FALSE, FALSE, sizeof (guint32)) };
  return self;
}

static void
forget_layout (Pane *self)
{
  g_clear_pointer (&self->spots, g_array_unref);
  g_clear_pointer (&self->head_spots, g_array_unref);
  g_clear_pointer (&self->stubs, quo_scene_unref);
  g_clear_pointer (&self->foot, quo_scene_unref);
  g_clear_pointer (&self->scene, quo_scene_unref);
  g_clear_pointer (&self->row, quo_figure_row_free);
  g_clear_pointer (&self->map, quo_lane_map_free);
}

static void
forget (Pane *self)
{
  forget_layout (self);
  g_clear_pointer (&self->figure, quo_figure_free);
  g_clear_pointer (&self->key.content.expanded, g_array_unref);
  g_clear_pointer (&self->key.content.find, quo_find_unref);
  g_clear_pointer (&self->key.content.verdicts, quo_verdicts_unref);
}

static void
figure_destroy (gpointer data)
{
  Pane *self = data;

  forget (self);
  g_clear_pointer (&self->edited, quo_scenario_unref);
  g_clear_pointer (&self->guide, quo_figure_guide_unref);
  g_array_unref (self->kept);
  g_clear_pointer (&self->steady.map, quo_lane_map_free);
  g_free (self);
}

static void
figure_arrange (gpointer data, QuoScenario *scenario)
{
  Pane *self = data;

  forget (self);
  g_clear_pointer (&self->edited, quo_scenario_unref);
  self->edited = quo_scenario_ref (scenario);
}

/* Returns @view without what a figure ignores. Only a picture emphasises the selection. */
static QuoView
make_key (const QuoView *view)
{
  QuoView key = *view;

  key.content.find = quo_view_is_filtered (view) ? view->content.find : NULL;
  key.content.split = 0;
  if (!view->content.is_picture)
    key.interaction = (QuoViewInteraction){ 0 };
  return key;
}

/* A run without an end grows in every frame, so it is told again only once it is a quarter longer. */
static void
figure_extended (gpointer data)
{
  Pane *self = data;
  QuoScenario *scenario = quo_run_scenario (self->run);

  if (scenario == NULL || quo_scenario_until (scenario) != QUO_TIME_NEVER
      || quo_run_n_events (self->run) - self->n_events > self->n_events / 4)
    forget (self);
}

static gboolean
is_frozen (const QuoView *view)
{
  return view->interaction.frozen != NULL && view->interaction.frozen->layout != NULL;
}

/* Whether @view is in a drag. The figure on which it has begun needs no pinning. */
static gboolean
needs_pinning (const Pane *self, const QuoView *view)
{
  if (!is_frozen (view) || view->interaction.thaw > 0)
    return FALSE;
  return self->is_pinned || self->map == NULL
         || self->map->layout != view->interaction.frozen->layout;
}

static void
figure_prepare (gpointer data, const QuoView *view)
{
  Pane *self = data;
  QuoView key = make_key (view);
  gboolean is_same = quo_view_content_equal (&key.content, &self->key.content)
                     && key.interaction.selected == self->key.interaction.selected
                     && key.interaction.selected_second == self->key.interaction.selected_second;

  if (self->figure != NULL && is_same && self->is_pinned == needs_pinning (self, view))
    return;
  forget (self);
  self->key = key;
  if (key.content.find != NULL)
    quo_find_ref (key.content.find);
  if (view->content.verdicts != NULL)
    quo_verdicts_ref (view->content.verdicts);
  self->n_events = quo_run_n_events (self->run);
  self->is_pinned = needs_pinning (self, view);
  g_array_set_size (self->kept, 0);
  if (view->content.expanded != NULL)
    {
      self->key.content.expanded = g_array_ref (view->content.expanded);
      g_array_append_vals (self->kept, view->content.expanded->data, view->content.expanded->len);
    }
  if (self->guide != NULL)
    g_array_append_vals (self->kept, self->guide->events->data, self->guide->events->len);

  QuoFigureEdits edits
    = { self->edited, self->kept, self->is_pinned ? view->interaction.frozen : NULL };
  QuoView shown = *view;

  /* Notes and headings would jump with every move. */
  if (self->is_pinned)
    shown.content.hidden |= QUO_FIGURE_NARRATION;
  /* The scenario's captions are about the run of the guide. */
  shown.content.is_bare |= self->guide != NULL;
  if (self->guide != NULL && view->content.from == 0 && view->content.to == 0)
    {
      shown.content.from = self->guide->from;
      shown.content.to = self->guide->to;
    }
  self->figure = quo_figure_new_touched (self->run, &edits, self->metrics, &shown);
  if (self->guide == NULL)
    return;
  quo_figure_add_guide_lanes (self->figure, self->guide->map);
  quo_figure_choose_guided_notes (self->figure, self->guide);
}

static QuoScene *
draw_fixed_foot (const Pane *self)
{
  QuoScene *foot = quo_scene_new (self->metrics);
  QuoPoint above = { self->room.x, self->row->size.y };

  quo_scene_add_rectangle (foot, QUO_PEN (.style = QUO_STYLE_BACKGROUND, .paint = QUO_PAINT_WASH),
                           -MARGIN, above.y, self->room.x + 2 * MARGIN,
                           quo_scene_get_height (self->scene) - above.y, 0);
  quo_figure_draw_foot (self->figure, foot, quo_figure_legend_keys (self->row), above);
  return foot;
}

/* Returns the @map of a view in the px of a row that stands @top px below the margin. */
static QuoLaneMap *
unscale (const QuoLaneMap *map, double scale, double top)
{
  return quo_lane_map_transform (map, 1 / scale, -MARGIN / scale, -MARGIN / scale - top);
}

static gboolean
takes_guide_axis (const Pane *self)
{
  if (self->guide == NULL || self->growth != quo_figure_pin_of (self->guide->map)->growth)
    return FALSE;
  return !self->is_heir
         || (self->size.x == self->guide->size.x && self->size.y >= self->guide->size.y);
}

static void
make_row (Pane *self, const QuoView *view, double scale)
{
  const QuoStory *story = self->figure->story;

  if (self->is_pinned)
    {
      self->top = quo_figure_pin_of (view->interaction.frozen)->top;
      self->map = unscale (view->interaction.frozen, scale, self->top);
      self->row = quo_figure_pin_row (self->figure, self->map, self->kept);
      return;
    }
  self->top = quo_scene_get_height (self->stubs);

  QuoPoint room = { self->room.x, fmaxf (self->room.y - (float) self->top, 1) };

  self->row = takes_guide_axis (self)
                ? quo_figure_align_row (self->figure, self->guide->map, room)
                : quo_figure_fit_row (self->figure, story->first, story->end, room);
  if (!self->figure->is_live)
    return;
  if (quo_steady_layout_applies (&self->steady, view))
    {
      g_autoptr (QuoLaneMap) steady = unscale (self->steady.map, scale, self->top);

      quo_figure_steady_row (self->row, steady, self->steady.anchor);
    }
  self->map = quo_figure_map_row (self->row);
  self->map->layout = quo_figure_pin_new (self->row, self->top, self->growth);
}

static double
least_scale (const QuoView *view)
{
  if ((view->content.hidden & QUO_HIDDEN_SPARE_ROOM) != 0)
    return CLAMP (view->viewport.height / COMPACT_HEIGHT, 1, GROWTH_MIN);
  return view->content.is_picture ? 1 : GROWTH_MIN;
}

static void
fill_room (Pane *self, const QuoView *view, double growth)
{
  gboolean has_spare_room
    = quo_figure_is_live (view) && (view->content.hidden & QUO_HIDDEN_SPARE_ROOM) == 0;

  forget_layout (self);
  self->growth = growth;
  self->room = quo_glyph_point (floor (self->size.x / growth), floor (self->size.y / growth));
  self->figure->foot_width = view->content.is_picture ? 0 : self->room.x;
  self->figure->lane_pitch = has_spare_room ? ceil (LANE_PITCH / growth) : 0;
  self->head_spots = g_array_new (FALSE, FALSE, sizeof (QuoFigureSpot));
  self->stubs = quo_scene_new (self->metrics);
  if (quo_view_has_edit_controls (view))
    quo_figure_draw_stubs (self->figure, self->stubs, self->room.x, self->head_spots);
  make_row (self, view, growth * quo_view_zoom (view));
}

/* Whether some marks are out of sight, but all would be in sight without magnification. */
static gboolean
fits_only_unmagnified (const Pane *self)
{
  double right = self->row->size.x, bottom = self->top + self->row->area.y + self->row->area.height;

  return (right > self->room.x + MARGIN || bottom > self->room.y + MARGIN)
         && right <= self->size.x + MARGIN && bottom <= SQUEEZE * self->size.y;
}

/* Whether seeing all of the figure matters more than the size of its text. */
static gboolean
should_fit (const Pane *self, const QuoView *view)
{
  gboolean is_whole = self->guide != NULL || self->figure->story->is_short;

  return !self->is_pinned
         && (view->viewport.is_beside_graph || (is_whole && quo_figure_is_live (view)));
}

/* Returns the px of @view for each px of the layout. */
static double
lay_out (Pane *self, const QuoView *view)
{
  double width
    = view->viewport.width > 0 ? MAX (view->viewport.width - 2 * MARGIN, 1) : NATURAL_WIDTH;
  double height
    = view->viewport.height > 0 ? MAX (view->viewport.height - 2 * MARGIN, 1) : NATURAL_HEIGHT;
  double growth
    = CLAMP (fmin (width / NATURAL_WIDTH, height / NATURAL_HEIGHT), least_scale (view), GROWTH_MAX);
  QuoPoint size = quo_glyph_point (width, height);

  figure_prepare (self, view);
  if (self->row == NULL || size.x != self->size.x || size.y != self->size.y)
    {
      self->size = size;
      if (self->guide != NULL && !self->is_heir)
        growth = quo_figure_pin_of (self->guide->map)->growth;
      fill_room (self, view,
                 self->is_pinned ? quo_figure_pin_of (view->interaction.frozen)->growth : growth);
      if (should_fit (self, view) && fits_only_unmagnified (self))
        fill_room (self, view, 1);
      self->scene = quo_figure_draw (&self->row, 1);
      self->foot = draw_fixed_foot (self);
    }
  if (view->content.is_picture && view->viewport.width > 0 && view->viewport.height > 0)
    return fmin (width / quo_scene_get_width (self->scene),
                 height / quo_scene_get_height (self->scene));
  return self->growth * quo_view_zoom (view);
}

static void
figure_extent (gpointer data, const QuoView *view, double *ret_width, double *ret_height)
{
  Pane *self = data;
  double scale = lay_out (self, view);

  *ret_width = scale * quo_scene_get_width (self->scene) + 2 * MARGIN;
  self->scale = scale;
  *ret_height = scale * (self->top + quo_scene_get_height (self->scene)) + 2 * MARGIN;
}

/* Finds where @time stands in a still figure. Returns FALSE if it is outside the row, and gives the nearer end. */
static gboolean
find_time (const QuoFigureRow *row, QuoTime time, double *ret_x)
{
  QuoTime before = -1;

  *ret_x = row->area.x;
  for (guint m = 1; m < QUO_FIGURE_LAST (row); m++)
    {
      const QuoFigureMoment *moment = QUO_FIGURE_MOMENT (row, m);

      if (moment->is_border)
        continue;

      QuoTime at = quo_trace_time (row->figure->trace, moment->event);

      if (at > time && before >= 0)
        *ret_x += (moment->x - *ret_x) * (double) (time - before) / (double) (at - before);
      if (at > time)
        return before >= 0;
      before = at;
      *ret_x = moment->x;
    }
  return before == time;
}

/* Finds the playhead. Returns FALSE if it is outside the row, and gives the nearer end. */
static gboolean
find_playhead (const Pane *self, const QuoView *view, double *ret_x)
{
  if (self->map == NULL)
    return find_time (self->row, view->interaction.time, ret_x);

  double x = quo_figure_playhead_x (self->row, self->map, view->interaction.time,
                                    quo_playhead_n_events (self->run, view));

  *ret_x = fmin (x, self->row->size.x - QUO_FIGURE_INSET);
  return view->interaction.time >= g_array_index (self->map->knots, QuoKnot, 0).time
         && x <= self->row->size.x + 0.5;
}

static QuoLaneMap *
figure_map_lanes (gpointer data, const QuoView *view)
{
  Pane *self = data;
  double scale = lay_out (self, view), top = MARGIN + scale * self->top;
  const QuoFigureRow *row = self->row;

  if (self->map == NULL)
    return NULL;

  QuoLaneMap *map = quo_lane_map_transform (self->map, scale, MARGIN, top);
  /* The names do not scroll. */
  double left = MARGIN + scale * (row->area.x + QUO_FIGURE_INSET + 1);
  double right = fmin (map->end - view->viewport.x, view->viewport.width);
  double axis = quo_figure_axis_height (self->figure);

  map->area = quo_glyph_box (left, top - view->viewport.y + scale * row->area.y, right - left,
                             scale * (row->size.y - axis - row->area.y));
  map->axis = quo_glyph_box (left, map->area.y + map->area.height, right - left, scale * axis);
  return map;
}

static void
figure_follow (gpointer data, QuoView *view)
{
  Pane *self = data;
  double scale = lay_out (self, view), names = scale * self->row->area.x, x;
  double most = MAX (scale * self->row->size.x + 2 * MARGIN - view->viewport.width, 0);

  find_playhead (self, view, &x);
  x *= scale;
  if (x < view->viewport.x + names || x > view->viewport.x + 0.85 * view->viewport.width)
    view->viewport.x = CLAMP (x - names - 0.3 * (view->viewport.width - names), 0, most);
}

typedef struct
{
  const Pane *pane;
  QuoScene *scene;
} Frame;

static gboolean
is_under_label (const QuoFigureRow *row, QuoPoint point)
{
  QuoBox dot = quo_glyph_box (point.x - 2, point.y - 2, 4, 4);

  quo_each (const QuoFigureLabel, label, row->labels)
    if (label->is_placed && quo_boxes_overlap (&label->box, &dot))
      return TRUE;
  return FALSE;
}

/* Like the arrow itself, its highlight is interrupted by labels. */
static void
trace_arrow (const Frame *frame, const QuoFigureArrow *arrow, QuoStyle style)
{
  QuoPoint from = arrow->mark.from, start = from;
  double dx = arrow->mark.to.x - from.x, dy = arrow->mark.to.y - from.y;
  guint n = (guint) (hypot (dx, dy) / 2) + 1;
  gboolean is_open = FALSE;

  for (guint i = 0; i <= n; i++)
    {
      QuoPoint at = quo_glyph_point (from.x + dx * i / n, from.y + dy * i / n);
      gboolean is_free = i < n && !is_under_label (frame->pane->row, at);

      if (is_open && !is_free)
        quo_scene_add_line (frame->scene, QUO_PEN (.style = style, .width = 5, .opacity = 0.4F),
                            start.x, start.y, at.x, at.y);
      if (!is_open)
        start = at;
      is_open = is_free;
    }
}

/* Traces the arrow of a send or an arrival, and outlines the name, chips, bands and dots of @thing. */
static void
light (gpointer data, guint64 thing, QuoStyle style)
{
  const Frame *frame = data;
  const QuoFigureRow *row = frame->pane->row;
  QuoScene *drawn = frame->pane->scene;
  gboolean is_event = quo_thing_kind (thing) == QUO_THING_EVENT;

  for (guint i = 0; is_event && i < row->arrows->len; i++)
    {
      const QuoFigureArrow *arrow = QUO_FIGURE_ARROW (row, i);

      if (arrow->flight.send == quo_thing_index (thing)
          || arrow->flight.end == quo_thing_index (thing))
        trace_arrow (frame, arrow, style);
    }
  for (guint i = 0; i < quo_scene_get_n_items (drawn); i++)
    {
      if (quo_scene_get_id (drawn, i) != thing)
        continue;

      QuoPrimitive shape = quo_scene_get_primitive (drawn, i);
      QuoBox box = quo_scene_get_bounds (drawn, i);

      if (is_event ? shape == QUO_PRIMITIVE_ELLIPSE
                       || (shape == QUO_PRIMITIVE_RECTANGLE && box.height > QUO_FIGURE_LINE)
                   : box.x + box.width < row->area.x)
        quo_scene_add_rectangle (frame->scene,
                                 QUO_PEN (.style = style, .paint = QUO_PAINT_STROKE, .width = 2),
                                 box.x - 1, box.y - 1, box.width + 2, box.height + 2, 4);
    }
}

/* Appending moves a scene, so a @part that later frames reuse is copied first. */
static void
append_copy (QuoScene *scene, QuoScene *part, double x)
{
  g_autoptr (QuoScene) copy = quo_scene_new (quo_scene_get_metrics (part));

  quo_scene_append (copy, part, 0, 0);
  quo_scene_append (scene, copy, x, 0);
}

/* As in Sequence, nothing fades before playback begins, after an edit, or during a search. */
static gboolean
fades_future (const Pane *self, const QuoView *view)
{
  gboolean has_begun = view->interaction.time > 0 || view->interaction.omits_future;

  return self->map != NULL && has_begun && !view->interaction.shows_future
         && view->content.find == NULL && !view->content.is_whole
         && (view->interaction.frozen == NULL || view->interaction.omits_future);
}

static gboolean
has_happened (guint64 id, gpointer n_events)
{
  return quo_thing_kind (id) != QUO_THING_EVENT || quo_thing_index (id) < *(guint32 *) n_events;
}

/* Draws the row at the time of @view. Its scene is made again only when the playhead passes a
 * moment, and its layout never. */
static void
draw_body (Pane *self, const QuoView *view, double scale, double now, QuoScene *body)
{
  guint32 n_events = quo_playhead_n_events (self->run, view);
  guint n_past = fades_future (self, view) ? quo_figure_count_past (self->row, n_events) : 0;
  gboolean omits_future = n_past > 0 && view->interaction.omits_future;

  if (n_past != self->row->n_past || omits_future != self->row->omits_future)
    {
      self->row->n_past = n_past;
      self->row->omits_future = omits_future;
      quo_scene_unref (self->scene);
      self->scene = quo_figure_draw (&self->row, 1);
    }

  gboolean is_thawing = is_frozen (view) && view->interaction.thaw > 0;
  g_autoptr (QuoLaneMap) frozen
    = is_thawing ? unscale (view->interaction.frozen, scale, self->top) : NULL;
  g_autoptr (QuoScene) row = is_thawing
                               ? quo_figure_draw_thawing (self->row, frozen, view->interaction.thaw)
                               : quo_scene_ref (self->scene);

  if (n_past > 0)
    quo_figure_draw_playback (self->row, body, now);
  quo_scene_append (body, row, 0, 0);
  if (omits_future)
    quo_scene_keep (body, has_happened, &n_events);
  if (is_thawing)
    return;
  if (n_past > 0)
    quo_figure_draw_tokens (self->row, body, n_events, now);
  if (quo_view_marks_flights (view))
    quo_figure_draw_flights (self->row, body, now);
  quo_selection_draw (view, body, light, &(Frame){ self, body });
}

/* Adds to @names, which stand at @scrolled, a cover for the time that they cut. The rest of it would
 * read as another time. */
static void
cover_cut_time (const Pane *self, double scrolled, QuoScene *names)
{
  const QuoFigureRow *row = self->row;
  double edge = scrolled + row->area.x, top = row->size.y - quo_figure_axis_height (row->figure);

  for (guint i = 0; i < quo_scene_get_n_items (self->scene); i++)
    {
      if (quo_scene_get_primitive (self->scene, i) != QUO_PRIMITIVE_TEXT)
        continue;

      QuoBox box = quo_scene_get_bounds (self->scene, i);
      gboolean is_on_axis = box.y >= top && box.y < row->size.y;

      if (is_on_axis && box.x < edge && edge < box.x + box.width)
        quo_scene_add_rectangle (names,
                                 QUO_PEN (.style = QUO_STYLE_BACKGROUND, .paint = QUO_PAINT_WASH),
                                 box.x - scrolled, box.y, box.width + 1, box.height, 0);
    }
}

static void
figure_draw (gpointer data, const QuoView *view, QuoScene *scene)
{
  Pane *self = data;
  double scale = lay_out (self, view), x;
  const QuoFigureRow *row = self->row;
  g_autoptr (QuoScene) body = quo_scene_new (self->metrics), names = quo_scene_new (self->metrics);
  gboolean has_playhead = find_playhead (self, view, &x);
  QuoView unveiled = *view;

  draw_body (self, view, scale, x, body);
  unveiled.content.hides_future = TRUE;
  if (has_playhead && x >= view->viewport.x / scale + row->area.x)
    quo_cursor_draw (body, &unveiled, row->area, x, TRUE);
  if (view->viewport.x > 0)
    {
      quo_scene_set_layer (names, row->n_past > 0 ? QUO_LAYER_MOVING : QUO_LAYER_STILL);
      quo_scene_add_rectangle (names,
                               QUO_PEN (.style = QUO_STYLE_BACKGROUND, .paint = QUO_PAINT_WASH),
                               -MARGIN / scale, 0, row->area.x + MARGIN / scale, row->size.y, 0);
      cover_cut_time (self, view->viewport.x / scale, names);
      quo_figure_draw_names (row, names);
      quo_scene_append (body, names, view->viewport.x / scale, 0);
    }
  /* A magnified footer is wider than the pane, so it must scroll. */
  if (view->viewport.x > 0 && quo_view_zoom (view) <= 1)
    append_copy (body, self->foot, view->viewport.x / scale);
  quo_scene_shift (body, 0, self->top);
  append_copy (body, self->stubs, view->viewport.x / scale);
  quo_scene_magnify (body, scale);
  quo_scene_append (scene, body, MARGIN - view->viewport.x, MARGIN - view->viewport.y);
  if (view->content.is_picture && scale < 0.8)
    quo_scene_add_omission (scene, _ ("the figure is too small for the run"));
}

static void
figure_steady (gpointer data, const QuoSteadyLayout *steady)
{
  Pane *self = data;

  if (self->steady.map != NULL && self->steady.map->layout == steady->map->layout)
    return;
  forget_layout (self);
  quo_steady_layout_set (&self->steady, steady);
}

const QuoDiagramClass quo_figure_diagram = {
  .id = "figure",
  .title = N_ ("Figure"),
  .summary = N_ ("The decisive messages, roles, values and operations"),
  .has_lifelines = TRUE,
  .has_touch_ups = TRUE,
  .is_offered = quo_diagram_is_always_offered,
  .create = figure_create,
  .destroy = figure_destroy,
  .prepare = figure_prepare,
  .extent = figure_extent,
  .draw = figure_draw,
  .follow = figure_follow,
  .map_lanes = figure_map_lanes,
  .steady = figure_steady,
  .arrange = figure_arrange,
  .extended = figure_extended,
};

/* Whether @klass, which may be NULL, draws a story: a selection of events that follows the answer. */
gboolean
quo_diagram_class_tells_story (const QuoDiagramClass *klass)
{
  return klass == &quo_figure_diagram;
}

static Pane *
pane_of (QuoDiagram *diagram)
{
  Pane *self = quo_diagram_get_state (diagram, &quo_figure_diagram);

  g_assert (self != NULL);
  return self;
}

/* The result is valid until the diagram changes. */
const QuoStory *
quo_figure_view_story (QuoDiagram *diagram, const QuoView *view)
{
  quo_diagram_prepare (diagram, view);
  return pane_of (diagram)->figure->story;
}

/* Aligns @diagram with the latest layout of the live figure @guide, whose subjects it then draws
 * too. Returns whether it must be prepared again. */
gboolean
quo_figure_view_set_guide (QuoDiagram *diagram, QuoDiagram *guide)
{
  Pane *self = pane_of (diagram);
  const QuoLaneMap *map = pane_of (guide)->map;

  if (map == NULL || (self->guide != NULL && self->guide->map->layout == map->layout))
    return FALSE;
  forget (self);
  g_clear_pointer (&self->guide, quo_figure_guide_unref);
  self->guide
    = quo_figure_guide_new (pane_of (guide)->figure, map, pane_of (guide)->size, self->run);
  return TRUE;
}

/* Returns: (transfer none) (nullable): what @diagram has taken from its guide */
QuoFigureGuide *
quo_figure_view_guide (QuoDiagram *diagram)
{
  return pane_of (diagram)->guide;
}

static gboolean
have_same_events (QuoRun *one, QuoRun *other)
{
  if (quo_run_n_events (one) != quo_run_n_events (other))
    return FALSE;

  g_autofree char *first = quo_trace_digest (quo_run_trace (one));
  g_autofree char *second = quo_trace_digest (quo_run_trace (other));

  return g_str_equal (first, second);
}

/* Gives @diagram the frame of a preview, if it shows the run that was previewed. Returns whether it
 * must be prepared again. */
gboolean
quo_figure_view_inherit_guide (QuoDiagram *diagram, QuoFigureGuide *guide)
{
  Pane *self = pane_of (diagram);

  if (self->guide != NULL || !have_same_events (self->run, guide->run))
    return FALSE;
  forget (self);
  self->guide = quo_figure_guide_ref (guide);
  self->is_heir = TRUE;
  return TRUE;
}

/* Returns the scenario of quo_diagram_arrange(), or NULL. */
QuoScenario *
quo_figure_view_scenario (QuoDiagram *diagram)
{
  return pane_of (diagram)->edited;
}

/* The result is valid until the diagram changes. */
const QuoTouchUps *
quo_figure_view_touch_ups (QuoDiagram *diagram, const QuoView *view)
{
  quo_diagram_prepare (diagram, view);
  return pane_of (diagram)->figure->touch_ups;
}

/* Says what went with a hidden lane. The diagram must be prepared. */
char *
quo_figure_view_count_hidden (QuoDiagram *diagram, guint participant)
{
  return quo_figure_count_hidden (pane_of (diagram)->figure, participant);
}

static void
add_scaled (GArray *spots, QuoFigureSpot spot, double scale, double x, double y)
{
  spot.box = quo_glyph_box (x + scale * spot.box.x, y + scale * spot.box.y, scale * spot.box.width,
                            scale * spot.box.height);
  spot.from = quo_glyph_point (x + scale * spot.from.x, y + scale * spot.from.y);
  spot.to = quo_glyph_point (x + scale * spot.to.x, y + scale * spot.to.y);
  g_array_append_val (spots, spot);
}

/**
 * quo_figure_view_spots:
 * @ret_scale: (out): the px of @view for each px of a note's offset
 *
 * Returns: (transfer full): the QuoFigureSpot in the px of @view, in reading order. Their texts are
 *   valid until the diagram changes.
 */
GArray *
quo_figure_view_spots (QuoDiagram *diagram, const QuoView *view, double *ret_scale)
{
  Pane *self = pane_of (diagram);
  GArray *spots = g_array_new (FALSE, FALSE, sizeof (QuoFigureSpot));
  double width = 0, height = 0;

  quo_diagram_extent (diagram, view, &width, &height);
  if (self->spots == NULL)
    {
      self->spots = g_array_new (FALSE, FALSE, sizeof (QuoFigureSpot));
      quo_figure_add_spots (self->row, self->spots);
    }
  quo_each (const QuoFigureSpot, spot, self->head_spots)
    add_scaled (spots, *spot, self->scale, MARGIN, MARGIN - view->viewport.y);
  quo_each (const QuoFigureSpot, spot, self->spots)
    {
      /* The names do not scroll. */
      gboolean is_lane = spot->kind == QUO_SPOT_MARK && spot->mark.kind == QUO_TOUCH_LANE;

      add_scaled (spots, *spot, self->scale, MARGIN - (is_lane ? 0 : view->viewport.x),
                  MARGIN - view->viewport.y + self->scale * self->top);
    }
  *ret_scale = self->scale;
  return spots;
}
