/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A time that both figures have gets the same position, as far as the least distances allow. The
 * other moments keep their proportions in between, since the guide has reserved no room for them. */

#include "diagram/views/figure/align.h"

#include "base/each.h"
#include "run/algorithm/brief.h"
#include "story/figure/lifelines.h"
#include "story/moments/sentences.h"
#include "trace/scan.h"

#include <math.h>

#define NOTES_MAX 2
#define EFFORT    0.5

/* An operation may miss its position by the first, and a row exceed its guide by the second, px. */
#define SLACK         0.4
#define EXCESS_HEIGHT 24

/* An operation is found by its client and number, because it may begin at another time. The period
 * grows to include it. */
static void
add_same_operation (QuoFigureGuide *self, const QuoTraceCall *wanted, gboolean is_wrong)
{
  quo_each_call (call, quo_run_trace (self->run), 0)
    if (call.client == wanted->client && call.serial == wanted->serial)
      {
        g_array_append_val (self->events, call.call);
        if (wanted->began >= self->from)
          self->from = MIN (self->from, call.began);
        self->to = MAX (self->to, call.ended);
        if (is_wrong)
          self->remedied = call.call;
        return;
      }
}

/* Returns what the figure of @run takes from @figure, which has @map in a pane of @size. */
QuoFigureGuide *
quo_figure_guide_new (const QuoFigureContent *figure,
                      const QuoLaneMap *map,
                      QuoPoint size,
                      QuoRun *run)
{
  QuoFigureGuide *self = g_atomic_rc_box_new0 (QuoFigureGuide);
  const QuoStory *story = figure->story;
  guint32 finding = story->answer != NULL ? story->answer->main->event : QUO_NO_EVENT;
  QuoTraceCall call;

  *self = (QuoFigureGuide){ .run = quo_run_ref (run),
                            .map = quo_lane_map_transform (map, 1, 0, 0),
                            .size = size,
                            .events = g_array_new (FALSE, FALSE, sizeof (guint32)),
                            .remedied = QUO_NO_EVENT,
                            .to = QUO_TIME_NEVER };
  if (story->is_excerpt && story->first < story->end)
    {
      self->from = quo_trace_time (figure->trace, story->first);
      self->to = quo_trace_time (figure->trace, story->end - 1);
    }
  quo_figure_pin_find_subjects (quo_figure_pin_of (map), quo_run_trace (run), self->events);
  quo_each (const QuoStoryEvent, told, story->events)
    if (quo_trace_kind (figure->trace, told->event) == QUO_EVENT_INVOKE
        && quo_trace_call (figure->index, told->event, &call))
      add_same_operation (self, &call,
                          finding != QUO_NO_EVENT && (call.call == finding || call.end == finding));
  if (self->to >= quo_run_end (run))
    self->to = 0;
  return self;
}

QuoFigureGuide *
quo_figure_guide_ref (QuoFigureGuide *self)
{
  return g_atomic_rc_box_acquire (self);
}

static void
clear_guide (gpointer data)
{
  QuoFigureGuide *self = data;

  quo_run_unref (self->run);
  quo_lane_map_free (self->map);
  g_array_unref (self->events);
}

void
quo_figure_guide_unref (QuoFigureGuide *self)
{
  g_atomic_rc_box_release_full (self, clear_guide);
}

static gboolean
has_lane (const GArray *lanes, guint participant)
{
  quo_each (const guint, each, lanes)
    if (*each == participant)
      return TRUE;
  return FALSE;
}

/* The figure also keeps the lanes that only its own run needs. */
void
quo_figure_add_guide_lanes (QuoFigureContent *figure, const QuoLaneMap *guide)
{
  g_autoptr (GArray) order = quo_lifelines_order (figure->story->run);
  g_autoptr (GArray) own = g_array_copy (figure->participants);

  g_array_set_size (figure->participants, 0);
  quo_each (const guint, participant, order)
    if (has_lane (own, *participant) || has_lane (guide->lanes, *participant))
      g_array_append_vals (figure->participants, participant, 1);
}

static double
find_knot (const QuoLaneMap *guide, QuoTime time)
{
  quo_each (const QuoKnot, knot, guide->knots)
    if (knot->time == time)
      return knot->place;
  return NAN;
}

/* Returns the guide's position for the first moment of each common time, and NAN for the others.
 * The edges of the row stay where they are. */
static double *
find_anchors (const QuoFigureRow *row, const QuoLaneMap *guide)
{
  double *anchors = g_new0 (double, row->moments->len);
  QuoTime before = -1;

  for (guint m = 1; m < QUO_FIGURE_LAST (row); m++)
    {
      const QuoFigureMoment *moment = QUO_FIGURE_MOMENT (row, m);
      QuoTime time
        = moment->is_border ? before : quo_trace_time (row->figure->trace, moment->event);

      anchors[m] = time != before ? find_knot (guide, time) : NAN;
      before = time;
    }
  anchors[0] = QUO_FIGURE_X (row, 0);
  anchors[QUO_FIGURE_LAST (row)] = QUO_FIGURE_X (row, QUO_FIGURE_LAST (row));
  return anchors;
}

/* Returns the position of every moment. Those between two anchors stretch or shrink together. */
static double *
interpolate (const QuoFigureRow *row, const double *anchors)
{
  double *positions = g_new0 (double, row->moments->len);

  for (guint from = 0, to = 1; to < row->moments->len; to++)
    {
      if (isnan (anchors[to]))
        continue;

      double length = fmax (QUO_FIGURE_X (row, to) - QUO_FIGURE_X (row, from), 1);
      double factor = (anchors[to] - anchors[from]) / length;

      for (guint m = from + 1; m <= to; m++)
        positions[m] = anchors[from] + factor * (QUO_FIGURE_X (row, m) - QUO_FIGURE_X (row, from));
      from = to;
    }
  return positions;
}

/* A moment pushes those in its way, so the anchors move last, and the earliest of them prevails. */
static void
move_moments (QuoFigureRow *row, const QuoLaneMap *guide)
{
  g_autofree double *anchors = find_anchors (row, guide);
  g_autofree double *positions = interpolate (row, anchors);
  g_autofree double *earliest = g_new0 (double, row->moments->len);
  g_autofree double *latest = g_new0 (double, row->moments->len);

  quo_figure_find_bounds (row, earliest, latest);
  for (guint m = 1; m < QUO_FIGURE_LAST (row); m++)
    quo_figure_move_moment (row, m, fmin (fmax (positions[m], earliest[m]), latest[m]));
  for (guint m = QUO_FIGURE_LAST (row); m-- > 1;)
    if (!isnan (anchors[m]))
      quo_figure_move_moment (row, m, fmin (fmax (anchors[m], earliest[m]), latest[m]));
}

static gboolean
begins_operation (const QuoFigureRow *row, guint moment)
{
  quo_each (const QuoFigureBand, band, row->bands)
    if (band->mark.kind >= QUO_LANE_COMPLETED && band->start == moment)
      return TRUE;
  return FALSE;
}

/* Readers compare the operations, so their distances from both edges are fixed before labels get room. */
static void
fix_operations (QuoFigureRow *row, const QuoLaneMap *guide)
{
  g_autofree double *anchors = find_anchors (row, guide);
  g_autofree double *earliest = g_new0 (double, row->moments->len);
  g_autofree double *latest = g_new0 (double, row->moments->len);

  quo_figure_find_bounds (row, earliest, latest);
  for (guint m = 1; m < QUO_FIGURE_LAST (row); m++)
    {
      gboolean has_room = anchors[m] >= earliest[m] - SLACK && anchors[m] <= latest[m] + SLACK;

      if (!has_room || !begins_operation (row, m))
        continue;
      quo_figure_require (row, 0, m, anchors[m] - row->area.x - SLACK);
      quo_figure_require (row, m, QUO_FIGURE_LAST (row), row->size.x - anchors[m] - SLACK);
      quo_figure_find_bounds (row, earliest, latest);
    }
}

/* The operations take precedence over even slopes, so the distances that spacing requires for those
 * are dropped. Arranging requires them again, if room is left. */
static void
space_loosely (QuoFigureRow *row, QuoPoint room)
{
  g_autoptr (GArray) needed = g_array_copy (row->pairs);

  quo_figure_space (row, room);
  g_array_set_size (row->pairs, 0);
  g_array_append_vals (row->pairs, needed->data, needed->len);
}

static gboolean
has_all_labels (const QuoFigureRow *row)
{
  quo_each (const QuoFigureLabel, label, row->labels)
    if (!label->is_placed)
      return FALSE;
  return TRUE;
}

/* Returns the aligned row, or NULL if it does not fit the size of @guide. With @moves_all, more than
 * the operations are aligned. */
static QuoFigureRow *
try_row (QuoFigureContent *figure, const QuoLaneMap *guide, gboolean moves_all)
{
  const QuoFigurePin *pin = quo_figure_pin_of (guide);
  QuoFigureForm form = pin->form;

  form.omits_tail = TRUE;

  g_autoptr (QuoFigureRow) row
    = quo_figure_row_new (figure, figure->story->first, figure->story->end, form);

  if (row->size.x > pin->size.x)
    return NULL;
  space_loosely (row, pin->size);
  fix_operations (row, guide);
  quo_figure_arrange (row, pin->size, EFFORT);
  if (row->size.x > pin->size.x + 1 || row->size.y > pin->size.y + EXCESS_HEIGHT)
    return NULL;
  if (moves_all)
    move_moments (row, guide);
  quo_figure_untangle (row, EFFORT);
  quo_figure_move_notes (row);
  return has_all_labels (row) && quo_figure_place_brackets (row) <= row->tracks
           ? g_steal_pointer (&row)
           : NULL;
}

/* The runs differ least at their start, so the latest @n notes say most. */
static void
keep_latest_notes (GArray *notes, guint n)
{
  while (notes->len > n)
    {
      guint earliest = 0;

      for (guint i = 1; i < notes->len; i++)
        if (g_array_index (notes, QuoFigureNote, i).event
            < g_array_index (notes, QuoFigureNote, earliest).event)
          earliest = i;
      g_array_remove_index (notes, earliest);
    }
}

/* Keeps few notes, of which one gives the reason for the new result of the remedied operation. */
void
quo_figure_choose_guided_notes (QuoFigureContent *figure, const QuoFigureGuide *guide)
{
  const QuoStory *story = figure->story;
  g_autoptr (QuoBriefReader) reader = quo_brief_reader_new (story->run);
  QuoBrief brief;

  keep_latest_notes (figure->notes, NOTES_MAX);
  if (guide->remedied == QUO_NO_EVENT || (figure->hidden & QUO_FIGURE_NARRATION) != 0
      || !quo_brief_of_operation (reader, guide->remedied, &brief))
    return;

  guint node = quo_trace_node (figure->trace, brief.step);

  if (brief.step < story->first || brief.step >= story->end
      || !has_lane (figure->participants, node))
    return;
  quo_each (const QuoStoryReason, reason, figure->reasons)
    if (reason->event == brief.step)
      return;
  keep_latest_notes (figure->notes, NOTES_MAX - 1);

  QuoFigureNote note = { brief.step, node, quo_figure_bind_values (brief.text),
                         .mark = { QUO_TOUCH_REASON, brief.step, node } };

  g_array_append_val (figure->notes, note);
}

/* Returns the row of @figure on the axis of @guide, which is in the px of a row. If its labels have no
 * room there, it has an axis of its own in @room. */
QuoFigureRow *
quo_figure_align_row (QuoFigureContent *figure, const QuoLaneMap *guide, QuoPoint room)
{
  QuoFigureRow *row = try_row (figure, guide, TRUE);

  if (row == NULL)
    row = try_row (figure, guide, FALSE);
  return row != NULL ? row
                     : quo_figure_fit_row (figure, figure->story->first, figure->story->end, room);
}
