/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Gives the moments and lanes of a row their positions. */

#include "diagram/views/figure/layout.h"

#include "base/each.h"

#include <math.h>

/* The least distances: from a phase's border, between steps on one lane and on different lanes, and
 * across a pause. */
#define BORDER_GAP 10.0
#define LANE_GAP   7.0
#define STEP_GAP   2.5
#define PAUSE_GAP  14.0

/* The least and the greatest share of spare room for a gap. A typical flight has the share 1. */
#define GIVE_MIN 0.2
#define GIVE_MAX 2.0

/* Arrows whose latencies differ by less than this share should differ in width by at most these
 * factors. */
#define EQUAL_LATENCY    0.1
#define WIDTH_RATIO_GOOD 2.5
#define WIDTH_RATIO_MAX  3.6

/* The greatest distance between the middles of two lanes. */
#define LANE_MAX 140.0

/* An operation that can be dragged is longer by this much, which leaves room for its grip. */
#define GRIP_ROOM 16.0

/* Names are larger than the other texts by this factor. */
#define NAME_SCALE (13.0 / 11)

/* Each lost message needs this length for its cross. */
#define CROSS_ROOM 8.0F

/* Between the end of an operation and the start of a later one. Each bar overhangs by 3 px. */
#define SUCCESSION_GAP 10.0

#define PAIR(self, i) (&g_array_index ((self)->pairs, QuoFigurePair, (i)))

static void
measure_gap (const QuoFigureRow *self, guint m)
{
  QuoFigureMoment *moment = QUO_FIGURE_MOMENT (self, m);
  QuoTrace *trace = self->figure->trace;
  guint32 before = moment[-1].event, event = moment->event;

  moment->gap = BORDER_GAP;
  moment->give = 0.4;
  if (moment->is_border || moment[-1].is_border)
    return;

  QuoTime duration = quo_trace_time (trace, event) - quo_trace_time (trace, before);
  QuoTime idle = quo_figure_idle_time (self, m - 1, m);
  QuoTime flight = MAX (quo_trace_index_typical_flight (self->figure->index), 1);
  gboolean has_arrival = quo_trace_kind (trace, before) == QUO_EVENT_DELIVER
                         || quo_trace_kind (trace, event) == QUO_EVENT_DELIVER;

  moment->gap
    = quo_trace_node (trace, before) == quo_trace_node (trace, event) ? LANE_GAP : STEP_GAP;
  /* Spare room goes to the time for which messages fly, so that a slow message looks slow. */
  moment->give = CLAMP ((double) (duration - idle) / (double) flight, GIVE_MIN, GIVE_MAX);
  /* Two steps that no message connects must not look simultaneous if they are not. */
  if (idle > flight || (duration > 0 && !has_arrival))
    moment->gap = PAUSE_GAP;
}

static int
compare_pairs (gconstpointer a, gconstpointer b)
{
  return (int) ((const QuoFigurePair *) a)->to - (int) ((const QuoFigurePair *) b)->to;
}

/* Returns the length that @band needs beyond that of its text. */
static double
added_length (const QuoFigureRow *self, const QuoFigureBand *band)
{
  gboolean is_operation = band->mark.kind >= QUO_LANE_COMPLETED;
  double grip = is_operation && self->figure->is_editable ? GRIP_ROOM : 0;

  if (band->end == QUO_FIGURE_LAST (self))
    return grip + QUO_FIGURE_INSET;
  return is_operation ? grip - 3 : 0;
}

/* Operations that do not overlap in time must not look concurrent, whichever lanes they are on. */
static void
follow_operations (QuoFigureRow *self, const QuoFigureBand *bar)
{
  guint latest = 0;

  quo_each (const QuoFigureBand, other, self->bands)
    if (other->mark.kind >= QUO_LANE_COMPLETED && other->end < bar->start)
      latest = MAX (latest, other->end);
  if (latest > 0)
    quo_figure_require (self, latest, bar->start, SUCCESSION_GAP);
}

static void
require_lengths (QuoFigureRow *self)
{
  float tail = self->figure->is_editable && !self->form.omits_tail ? QUO_FIGURE_TAIL : 0;

  for (guint i = 0; i < self->arrows->len; i++)
    {
      const QuoFigureArrow *arrow = QUO_FIGURE_ARROW (self, i);
      gboolean is_steep = arrow->label == QUO_FIGURE_NONE && arrow->from != arrow->to;
      float crosses = 0;

      for (const QuoFigureArrow *other = arrow - i; arrow->is_lost && other <= arrow; other++)
        crosses += other->is_lost && other->end > arrow->start ? CROSS_ROOM : 0;
      quo_figure_require (self, arrow->start, arrow->end,
                          fmax (crosses, (is_steep ? 5 : 12)
                                           + 3.0 * ABS ((int) arrow->from - (int) arrow->to)));
    }
  for (guint i = 0; i < self->bands->len; i++)
    {
      const QuoFigureBand *band = QUO_FIGURE_BAND (self, i);
      double after = added_length (self, band);

      if (band->mark.kind >= QUO_LANE_ROLE)
        quo_figure_require (self, band->start, band->end, band->offset + band->sizes[1].x + after);
      if (band->mark.kind >= QUO_LANE_COMPLETED)
        follow_operations (self, band);
    }
  for (guint i = 0; i < self->phases->len; i++)
    quo_figure_require (self, QUO_FIGURE_PHASE (self, i)->start, QUO_FIGURE_PHASE (self, i)->end,
                        quo_figure_caption_width (self, QUO_FIGURE_PHASE (self, i)->beat,
                                                  self->form.n_lines));
  for (guint lane = 0; lane < self->lanes->len; lane++)
    quo_figure_reserve (self, lane, QUO_FIGURE_LAST (self), (QuoBox){ .x = -tail });
  if (tail > 0)
    quo_figure_require (self, QUO_FIGURE_LAST (self) - 1, QUO_FIGURE_LAST (self), tail);
  g_array_sort (self->pairs, compare_pairs);
}

/* Puts each moment as far left as it can be. On the way, each of @gaps grows by its share of @step,
 * but no moment passes @latest. Returns the position of the last. */
static double
push_right (QuoFigureRow *self, double *gaps, const double *latest, double step)
{
  QUO_FIGURE_X (self, 0) = self->area.x;
  for (guint m = 1, next = 0; m < self->moments->len; m++)
    {
      QuoFigureMoment *moment = QUO_FIGURE_MOMENT (self, m);

      if (gaps != NULL)
        gaps[m] = MIN (gaps[m] + step * moment->give, latest[m] - moment[-1].x);
      moment->x = moment[-1].x + (gaps != NULL ? gaps[m] : moment->gap);
      for (; next < self->pairs->len && PAIR (self, next)->to == m; next++)
        moment->x = MAX (moment->x, QUO_FIGURE_X (self, PAIR (self, next)->from)
                                      + PAIR (self, next)->distance);
    }
  return QUO_FIGURE_X (self, QUO_FIGURE_LAST (self));
}

/* Finds how far right each moment can be. */
static void
find_latest (const QuoFigureRow *self, const double *gaps, double *latest)
{
  for (guint m = 0; m < self->moments->len; m++)
    latest[m] = self->size.x;
  for (guint m = QUO_FIGURE_LAST (self), next = self->pairs->len; m > 0; m--)
    {
      latest[m - 1] = MIN (latest[m - 1], latest[m] - gaps[m]);
      while (next > 0 && PAIR (self, next - 1)->to == m)
        {
          const QuoFigurePair *pair = PAIR (self, --next);

          latest[pair->from] = MIN (latest[pair->from], latest[m] - pair->distance);
        }
    }
}

/* The least width is the longest path through the pairs. All gaps then grow together, each until it
 * lies on a path that fills the width. */
static void
place_moments (QuoFigureRow *self, double width)
{
  g_autofree double *gaps = g_new0 (double, self->moments->len);
  g_autofree double *latest = g_new0 (double, self->moments->len);
  double step = 0.5;

  self->size.x = (float) fmax (width, ceil (push_right (self, NULL, NULL, 0)));
  self->area.width = self->size.x - self->area.x;
  for (guint m = 0; m < self->moments->len; m++)
    gaps[m] = QUO_FIGURE_MOMENT (self, m)->gap;
  while (step < self->size.x)
    {
      find_latest (self, gaps, latest);
      push_right (self, gaps, latest, step);
      step *= 1.15;
    }
}

static double
arrow_width (const QuoFigureRow *self, const QuoFigureArrow *arrow)
{
  return QUO_FIGURE_X (self, arrow->end) - QUO_FIGURE_X (self, arrow->start);
}

/* Returns the time for which @arrow flies, or 0 if its width does not stand for that. */
static QuoTime
find_latency (const QuoFigureRow *self, const QuoFigureArrow *arrow)
{
  if (arrow->is_open || arrow->start == 0)
    return 0;
  return quo_trace_time (self->figure->trace, arrow->flight.end) - arrow->flight.sent;
}

/* Texts make some arrows wide. Others that are as slow must then not be narrower by more than @ratio.
 * Returns FALSE, and requires nothing, if the row has no room for that. */
static gboolean
widen_steep_arrows (QuoFigureRow *self, double ratio)
{
  g_autoptr (GArray) before = g_array_copy (self->pairs);

  quo_each (const QuoFigureArrow, arrow, self->arrows)
    {
      double latency = (double) find_latency (self, arrow), widest = 0;

      quo_each (const QuoFigureArrow, other, latency > 0 ? self->arrows : NULL)
        if (fabs ((double) find_latency (self, other) / latency - 1) < EQUAL_LATENCY)
          widest = fmax (widest, arrow_width (self, other));
      if (arrow_width (self, arrow) * ratio < widest)
        quo_figure_require (self, arrow->start, arrow->end, widest / ratio);
    }
  if (self->pairs->len == before->len)
    return TRUE;
  g_array_sort (self->pairs, compare_pairs);

  gboolean fits = push_right (self, NULL, NULL, 0) <= self->size.x;

  if (!fits)
    g_array_append_vals (g_array_set_size (self->pairs, 0), before->data, before->len);
  place_moments (self, self->size.x);
  return fits;
}

/* A text stands within its bracket or else beside it, in the first track that has room for both.
 * Returns the height of the tracks. */
double
quo_figure_place_brackets (QuoFigureRow *self)
{
  g_autofree QuoBox *taken = g_new0 (QuoBox, self->brackets->len + 1);
  double tracks = 0;

  for (guint i = 0; i < self->brackets->len; i++)
    {
      QuoFigureBracket *bracket = QUO_FIGURE_BRACKET (self, i);
      double left = QUO_FIGURE_X (self, bracket->start), right = QUO_FIGURE_X (self, bracket->end);
      double width = bracket->box.width, x = (left + right - width) / 2;

      if (right - left < width + 16)
        x = right + width + 10 <= self->size.x ? right + 6 : left - width - 6;

      /* Without room on either side, the text stands above the line. */
      gboolean is_above = x < 0;

      if (is_above)
        x = fmax (fmin ((left + right - width) / 2, self->size.x - width), 0);
      taken[i]
        = quo_glyph_box (MIN (left, x - 6), 0, MAX (right, x + width + 6) - MIN (left, x - 6),
                         bracket->box.height + QUO_FIGURE_TRACK
                           - (is_above ? 0.5 : 1) * QUO_FIGURE_LINE);
      for (guint j = 0; j < i;)
        if (quo_boxes_overlap (&taken[i], &taken[j++]))
          {
            taken[i].y = taken[j - 1].y + taken[j - 1].height;
            j = 0;
          }
      bracket->box.x = (float) x;
      bracket->box.y = taken[i].y;
      tracks = MAX (tracks, taken[i].y + taken[i].height + 2);
    }
  return tracks;
}

/* Returns the least distance from the middle of @lane to that of the next, with @extra for labels. */
static double
least_pitch (const QuoFigureRow *self, const QuoFigureLane *lane, double extra)
{
  return fmax (lane->reach + lane[1].reach + QUO_FIGURE_LANE_ROOM + extra,
               self->figure->lane_pitch);
}

/* Puts the lanes at least @pitch apart from @top on, and returns the height that they take. */
static double
stack_lanes (QuoFigureRow *self, double top, double pitch)
{
  double y = top + QUO_FIGURE_LANE (self, 0)->reach + MAX (4 + self->headroom, 0.4 * pitch - 9);

  for (guint i = 0; i < self->lanes->len; i++)
    {
      QuoFigureLane *lane = QUO_FIGURE_LANE (self, i);

      lane->y = round (y);
      /* In the window, lanes are evenly spaced as far as their labels allow. */
      if (i + 1 < self->lanes->len && self->figure->is_live)
        y += fmax (least_pitch (self, lane, lane->extra), pitch);
      else if (i + 1 < self->lanes->len)
        y += fmax (least_pitch (self, lane, lane->extra),
                   pitch + (lane->reach + lane[1].reach + lane->extra) / 2 - 9);
      else
        y += lane->reach + MAX (5 + lane->extra, 0.4 * pitch - 9);
    }
  return y - top;
}

static void
place_lanes (QuoFigureRow *self, double top, double height)
{
  double frame = top + self->tracks + quo_figure_axis_height (self->figure), pitch = 0;

  self->size.y = (float) fmax (height, ceil (frame + stack_lanes (self, 0, 0)));
  self->area.y = (float) top;
  self->area.height = (float) (self->size.y - frame);
  while (pitch < LANE_MAX && stack_lanes (self, 0, pitch + 1) <= self->area.height)
    pitch++;
  stack_lanes (self, top + (self->area.height - stack_lanes (self, 0, pitch)) / 2, pitch);
}

/* Returns the size that the least distances need. The row must then be spaced again. */
QuoPoint
quo_figure_least_size (QuoFigureRow *self)
{
  return quo_glyph_point (ceil (push_right (self, NULL, NULL, 0)),
                          ceil (self->size.y - self->area.height + stack_lanes (self, 0, 0)));
}

static void
measure_band (const QuoFigureRow *self, QuoFigureBand *band)
{
  const QuoNotation *notation = &self->figure->notation;

  for (guint i = 0; i < G_N_ELEMENTS (band->sizes); i++)
    {
      if (band->texts[0] != NULL)
        band->mark.text = band->texts[i];
      band->sizes[i] = quo_glyph_point (quo_mark_band_length (notation, &band->mark),
                                        quo_mark_band_thickness (notation, &band->mark));
      band->text_sizes[i]
        = quo_figure_text_size (self, quo_mark_font (band->mark.ink), band->mark.text);
    }
}

/* Finds the least distances, and the size of the row without the room that its labels may need. */
void
quo_figure_measure (QuoFigureRow *self)
{
  for (guint i = 0; i < self->lanes->len; i++)
    {
      QuoFigureLane *lane = QUO_FIGURE_LANE (self, i);
      QuoPoint name = quo_figure_text_size (self, QUO_FONT_STRONG, lane->name);
      QuoPoint note = quo_figure_text_size (self, QUO_FONT_BODY, lane->note);

      self->area.x = (float) fmax (self->area.x, ceil (MAX (NAME_SCALE * name.x, note.x)) + 10);
      lane->reach = MAX (lane->reach, (NAME_SCALE * name.y + note.y) / 2 - 4);
    }
  for (guint m = 1; m < self->moments->len; m++)
    measure_gap (self, m);
  quo_each (QuoFigureBand, band, self->bands)
    measure_band (self, band);
  require_lengths (self);
  self->size.x = (float) push_right (self, NULL, NULL, 0);
  self->tracks = quo_figure_place_brackets (self);
  place_lanes (self, quo_figure_captions_height (self), 0);
}

/* Spreads the row over @room. It becomes larger where its least distances need that. */
void
quo_figure_space (QuoFigureRow *self, QuoPoint room)
{
  place_moments (self, room.x);
  if (!widen_steep_arrows (self, WIDTH_RATIO_GOOD))
    widen_steep_arrows (self, WIDTH_RATIO_MAX);
  self->tracks = quo_figure_place_brackets (self);
  place_lanes (self, quo_figure_captions_height (self), room.y);
  quo_figure_locate (self);
}

/* Finds how far each moment of a spaced row can move. From now on, no heading takes more lines than
 * the highest has. */
void
quo_figure_find_bounds (QuoFigureRow *self, double *earliest, double *latest)
{
  g_autofree double *gaps = g_new0 (double, self->moments->len);
  g_autoptr (GArray) spaced = g_array_copy (self->moments);
  guint n_lines = quo_figure_count_caption_lines (self);

  quo_each (const QuoFigurePhase, phase, self->phases)
    quo_figure_require (self, phase->start, phase->end,
                        fmin (quo_figure_caption_width (self, phase->beat, MAX (n_lines, 1)),
                              QUO_FIGURE_X (self, phase->end) - QUO_FIGURE_X (self, phase->start)
                                - 0.01));
  g_array_sort (self->pairs, compare_pairs);
  push_right (self, NULL, NULL, 0);
  for (guint m = 0; m < self->moments->len; m++)
    {
      gaps[m] = QUO_FIGURE_MOMENT (self, m)->gap;
      earliest[m] = QUO_FIGURE_X (self, m);
      QUO_FIGURE_X (self, m) = g_array_index (spaced, QuoFigureMoment, m).x;
    }
  find_latest (self, gaps, latest);
}

/* Moves @moment to @x, which is within its bounds, and pushes the moments in its way. */
void
quo_figure_move_moment (QuoFigureRow *self, guint moment, double x)
{
  QuoFigureMoment *all = QUO_FIGURE_MOMENT (self, 0);
  gboolean is_forward = x > all[moment].x;

  all[moment].x = x;
  for (guint m = 1, next = 0; is_forward && m < QUO_FIGURE_LAST (self); m++)
    {
      all[m].x = fmax (all[m].x, all[m - 1].x + all[m].gap);
      for (; next < self->pairs->len && PAIR (self, next)->to == m; next++)
        all[m].x = fmax (all[m].x, all[PAIR (self, next)->from].x + PAIR (self, next)->distance);
    }
  for (guint m = QUO_FIGURE_LAST (self), next = self->pairs->len; !is_forward && m > 1; m--)
    {
      all[m - 1].x = fmin (all[m - 1].x, all[m].x - all[m].gap);
      while (next > 0 && PAIR (self, next - 1)->to == m)
        {
          const QuoFigurePair *pair = PAIR (self, --next);

          all[pair->from].x = fmin (all[pair->from].x, all[m].x - pair->distance);
        }
    }
}

/* Returns by how much the space above @lane exceeds its least height. The lane after the last one
 * stands for the lower edge. */
static double
spare_height (const QuoFigureRow *self, guint lane)
{
  const QuoFigureLane *all = QUO_FIGURE_LANE (self, 0);
  double top = lane > 0 ? all[lane - 1].y + all[lane - 1].reach : self->area.y;

  if (lane == self->lanes->len)
    return fmax (self->area.y + self->area.height - top - 5, 0);
  if (lane == 0)
    return fmax (all[0].y - all[0].reach - top - 4, 0);
  return fmax (all[lane].y - all[lane - 1].y
                 - least_pitch (self, &all[lane - 1], all[lane - 1].extra / 2),
               0);
}

/* Moves @lane down by @distance, which may be negative. The spaces on that side shrink in
 * proportion. Returns FALSE if they cannot. */
gboolean
quo_figure_move_lane (QuoFigureRow *self, guint lane, double distance)
{
  guint n = self->lanes->len;
  g_autofree double *above = g_new0 (double, n + 1);

  for (guint i = 0; i <= n; i++)
    above[i] = (i > 0 ? above[i - 1] : 0) + spare_height (self, i);

  double spare = distance < 0 ? above[lane] : above[n] - above[lane];

  if (spare < fabs (distance))
    return FALSE;
  for (guint i = 0; i < n; i++)
    if (distance < 0 ? i <= lane : i >= lane)
      QUO_FIGURE_Y (self, i)
        += round (distance / spare * (distance < 0 ? above[i] : above[n] - above[i]));
  return TRUE;
}
