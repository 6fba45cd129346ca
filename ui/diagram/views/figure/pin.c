/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Lays out the run of a drag on the axis and the lanes that the figure had when the drag began.
 * Nothing is arranged or untangled, so the picture is steady and quick to make. After the drag, the
 * marks move only as far as they need room. */

#include "diagram/views/figure/timeline.h"

#include "base/each.h"

#include <math.h>

/* The room after a moment that is dragged beyond the end of the row. */
#define OVERHANG 40.0

/* The labels of a steady layout may cost this much more than those of the run's own. */
#define TOLERATED_COST (2 * QUO_FIGURE_CROSSING)

/* Identifies an event in another run, as long as the edit does not change its time. */
typedef struct
{
  QuoTime time;
  QuoEventKind kind;
  guint node, to, what;
} PinnedEvent;

static PinnedEvent
pin_event (QuoTrace *trace, guint32 index)
{
  QuoEvent event;

  quo_trace_read (trace, index, &event);
  return (PinnedEvent){ event.time, event.kind, event.node,
                        event.kind == QUO_EVENT_SEND ? event.to : 0, event.what };
}

static void
pin_free (gpointer data)
{
  QuoFigurePin *self = data;

  quo_scene_unref (self->axis);
  g_array_unref (self->subjects);
  g_free (self);
}

/* Returns the layout for the map of @row, above which the headline takes @top px. */
GBytes *
quo_figure_pin_new (const QuoFigureRow *row, double top, double growth)
{
  QuoFigurePin *self = g_new (QuoFigurePin, 1);
  QuoNotation notation = row->figure->notation;

  notation.scene = quo_scene_new (notation.metrics);
  quo_figure_draw_axis (row, &notation);
  *self = (QuoFigurePin){ .form = row->form,
                          .area = row->area,
                          .size = row->size,
                          .tracks = row->tracks,
                          .top = top,
                          .growth = growth,
                          .axis = notation.scene,
                          .subjects = g_array_new (FALSE, FALSE, sizeof (PinnedEvent)) };
  quo_each (const QuoStoryEvent, told, row->figure->story->events)
    if (told->level == QUO_LEVEL_SUBJECT)
      {
        PinnedEvent event = pin_event (row->figure->trace, told->event);

        g_array_append_val (self->subjects, event);
      }
  return g_bytes_new_with_free_func (self, sizeof *self, pin_free, self);
}

/* @map must be that of a figure. */
const QuoFigurePin *
quo_figure_pin_of (const QuoLaneMap *map)
{
  g_assert (map->layout != NULL && g_bytes_get_size (map->layout) == sizeof (QuoFigurePin));
  return g_bytes_get_data (map->layout, NULL);
}

/* Appends the events (guint32) of @trace that were labelled when the drag began. */
void
quo_figure_pin_find_subjects (const QuoFigurePin *self, QuoTrace *trace, GArray *events)
{
  quo_each (const PinnedEvent, wanted, self->subjects)
    for (guint32 i = quo_trace_find (trace, wanted->time - 1);
         i < quo_trace_length (trace) && quo_trace_time (trace, i) == wanted->time; i++)
      {
        PinnedEvent event = pin_event (trace, i);

        if (event.kind == wanted->kind && event.node == wanted->node && event.to == wanted->to
            && event.what == wanted->what)
          {
            g_array_append_val (events, i);
            break;
          }
      }
}

/* Returns the position of each moment of @row on the axis of @map. */
static double *
find_positions (const QuoFigureRow *row, const QuoLaneMap *map)
{
  double *positions = g_new0 (double, row->moments->len);
  guint last = QUO_FIGURE_LAST (row), nth = 0;
  QuoTime before = -1;

  positions[0] = map->start;
  for (guint m = 1; m < last; m++)
    {
      const QuoFigureMoment *moment = QUO_FIGURE_MOMENT (row, m);

      positions[m] = positions[m - 1];
      if (moment->is_border)
        continue;

      QuoTime time = quo_trace_time (row->figure->trace, moment->event);

      nth = time == before ? nth + 1 : 0;
      before = time;
      positions[m] = fmax (positions[m], quo_lane_map_place (map, time, nth));
    }
  positions[last] = positions[last - 1] < map->end ? map->end : positions[last - 1] + OVERHANG;
  return positions;
}

/* Returns the end of the period of @map, or of the latest of the events @edited. */
static QuoTime
find_until (QuoTrace *trace, const QuoLaneMap *map, GArray *edited)
{
  QuoTime until = quo_lane_map_time (map, map->end);

  quo_each (const guint32, event, edited)
    {
      guint32 end = quo_trace_peer (trace, *event);

      until = MAX (until, quo_trace_time (trace, end != QUO_NO_EVENT ? end : *event));
    }
  return until;
}

/* Places the marks and labels at the present moments and lanes. Returns the cost of the labels. */
static double
place_marks (QuoFigureRow *row)
{
  double tracks = quo_figure_place_brackets (row);

  quo_figure_locate (row);
  quo_each (QuoFigureBand, band, row->bands)
    quo_figure_slide_text (row, band);
  return quo_figure_place_labels (row, INFINITY) + (tracks > row->tracks ? QUO_FIGURE_NO_PLACE : 0);
}

/* Returns the row of @figure, which has the lanes of @map, in the period and the layout of @map. */
QuoFigureRow *
quo_figure_pin_row (QuoFigureContent *figure, const QuoLaneMap *map, GArray *edited)
{
  const QuoFigurePin *pin = quo_figure_pin_of (map);
  const QuoStory *story = figure->story;
  QuoTime from = g_array_index (map->knots, QuoKnot, 0).time;
  guint32 first = MAX (story->first, quo_trace_find (figure->trace, from - 1));
  guint32 end
    = MIN (story->end, quo_trace_find (figure->trace, find_until (figure->trace, map, edited)));
  QuoFigureRow *row = first < end
                        ? quo_figure_row_new (figure, first, end, pin->form)
                        : quo_figure_row_new (figure, story->first, story->end, pin->form);
  g_autofree double *positions = find_positions (row, map);

  g_assert (row->lanes->len == map->lanes->len && row->phases->len == 0);
  for (guint m = 0; m < row->moments->len; m++)
    QUO_FIGURE_X (row, m) = positions[m];
  for (guint lane = 0; lane < row->lanes->len; lane++)
    QUO_FIGURE_Y (row, lane) = quo_lane_map_across (map, lane);
  row->frozen_axis = pin->axis;
  row->size = quo_glyph_point (positions[QUO_FIGURE_LAST (row)], pin->size.y);
  row->area = pin->area;
  row->area.width = row->size.x - row->area.x;
  row->tracks = pin->tracks;
  place_marks (row);
  return row;
}

/* Returns the step of @row that is nearest to @time, or 0 if it has none. */
static guint
find_nearest_moment (const QuoFigureRow *row, QuoTime time)
{
  QuoTime least = QUO_TIME_NEVER;
  guint nearest = 0;

  for (guint m = 1; m < QUO_FIGURE_LAST (row); m++)
    {
      if (QUO_FIGURE_MOMENT (row, m)->is_border)
        continue;

      QuoTime offset
        = quo_trace_time (row->figure->trace, QUO_FIGURE_MOMENT (row, m)->event) - time;

      if (ABS (offset) < least)
        nearest = m;
      least = MIN (least, ABS (offset));
    }
  return nearest;
}

/* Whether @map has the lanes of @row, with room for what stands on them. */
static gboolean
fits_lanes (const QuoFigureRow *row, const QuoLaneMap *map)
{
  double top = row->area.y;

  if (map->lanes->len != row->lanes->len)
    return FALSE;
  for (guint lane = 0; lane < row->lanes->len; lane++)
    {
      double y = quo_lane_map_across (map, lane), reach = QUO_FIGURE_LANE (row, lane)->reach;

      if (g_array_index (map->lanes, guint, lane) != QUO_FIGURE_WHO (row, lane)
          || y - reach < top - 1 || y + reach > row->area.y + row->area.height)
        return FALSE;
      top = y + reach + QUO_FIGURE_LANE_ROOM;
    }
  return TRUE;
}

/* What a row takes from the layout of a drag. */
typedef enum
{
  KEEPS_ALL,
  KEEPS_AXIS,
  KEEPS_ANCHOR,
  KEEPS_NOTHING
} Steadiness;

/* Moves the finished @row to as much of the layout of @map as leaves its labels a good place. The
 * moment at @anchor moves last, so the others make way for it. */
void
quo_figure_steady_row (QuoFigureRow *row, const QuoLaneMap *map, QuoTime anchor)
{
  guint n = row->moments->len, held = find_nearest_moment (row, anchor);
  g_autofree double *wanted = find_positions (row, map);
  g_autofree double *earliest = g_new0 (double, n), *latest = g_new0 (double, n);
  g_autoptr (GArray) moments = g_array_copy (row->moments), lanes = g_array_copy (row->lanes);
  double limit = place_marks (row) + TOLERATED_COST;

  quo_figure_find_bounds (row, earliest, latest);
  for (guint m = 0; m < n; m++)
    wanted[m] = CLAMP (wanted[m], earliest[m], latest[m]);
  for (Steadiness keeps = fits_lanes (row, map) ? KEEPS_ALL : KEEPS_AXIS; keeps <= KEEPS_NOTHING;
       keeps++)
    {
      memcpy (row->moments->data, moments->data, n * sizeof (QuoFigureMoment));
      for (guint i = 0; i < lanes->len; i++)
        QUO_FIGURE_Y (row, i) = keeps == KEEPS_ALL ? quo_lane_map_across (map, i)
                                                   : g_array_index (lanes, QuoFigureLane, i).y;
      for (guint m = 1; keeps <= KEEPS_AXIS && m < QUO_FIGURE_LAST (row); m++)
        if (!QUO_FIGURE_MOMENT (row, m)->is_border)
          quo_figure_move_moment (row, m, wanted[m]);
      if (keeps <= KEEPS_ANCHOR && held > 0)
        quo_figure_move_moment (row, held, wanted[held]);
      if (place_marks (row) < (keeps < KEEPS_ANCHOR ? limit : QUO_FIGURE_NO_PLACE))
        break;
    }
  quo_figure_move_notes (row);
}

/* Moves each label of @moved as far as its moments and its lane have moved from @row. */
static void
carry_labels (const QuoFigureRow *row, QuoFigureRow *moved)
{
  quo_each (QuoFigureLabel, label, moved->labels)
    {
      float dx = (float) (QUO_FIGURE_X (moved, label->moment) - QUO_FIGURE_X (row, label->moment)
                          + QUO_FIGURE_X (moved, label->last) - QUO_FIGURE_X (row, label->last))
                 / 2;
      float dy = (float) (QUO_FIGURE_Y (moved, label->lane) - QUO_FIGURE_Y (row, label->lane));

      label->box.x += dx;
      label->box.y += dy;
      label->target = (QuoPoint){ label->target.x + dx, label->target.y + dy };
    }
}

/* Draws @row on its way from the layout of @frozen, where @thaw is 0, to its own, where it is 1.
 * The headings appear at the end. */
QuoScene *
quo_figure_draw_thawing (const QuoFigureRow *row, const QuoLaneMap *frozen, double thaw)
{
  g_autofree double *positions = find_positions (row, frozen);
  g_autoptr (GArray) moments = g_array_copy (row->moments), lanes = g_array_copy (row->lanes);
  g_autoptr (GArray) arrows = g_array_copy (row->arrows), bands = g_array_copy (row->bands);
  g_autoptr (GArray) labels = g_array_copy (row->labels), brackets = g_array_copy (row->brackets);
  g_autoptr (GArray) phases = g_array_new (FALSE, FALSE, sizeof (QuoFigurePhase));
  QuoFigureRow copy = *row, *moved = &copy;

  copy.moments = moments;
  copy.lanes = lanes;
  copy.arrows = arrows;
  copy.bands = bands;
  copy.labels = labels;
  copy.brackets = brackets;
  copy.phases = phases;
  for (guint m = 1; m < QUO_FIGURE_LAST (row); m++)
    QUO_FIGURE_X (moved, m) = thaw * QUO_FIGURE_X (row, m) + (1 - thaw) * positions[m];
  for (guint i = 0; i < frozen->lanes->len; i++)
    {
      guint lane = quo_figure_lane (row->figure, g_array_index (frozen->lanes, guint, i));

      if (lane != QUO_FIGURE_NONE)
        QUO_FIGURE_Y (moved, lane)
          = thaw * QUO_FIGURE_Y (row, lane) + (1 - thaw) * quo_lane_map_across (frozen, i);
    }
  quo_figure_place_brackets (moved);
  quo_figure_locate (moved);
  quo_each (QuoFigureBand, band, bands)
    quo_figure_slide_text (moved, band);
  carry_labels (row, moved);
  return quo_figure_draw (&moved, 1);
}
