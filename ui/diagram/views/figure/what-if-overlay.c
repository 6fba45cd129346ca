/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Each lane has one bar for all its marks, and a marked message has a halo around its arrow. The bar
 * is hatched, apart from the times at which only a further fault does harm.
 * Each row of the list has one numbered badge for each of its nodes, or one for all its messages. On a
 * bar, the badge stands at the time of the fault. */

#include "diagram/views/figure/what-if.h"

#include "base/each.h"
#include "diagram/shared/glyphs.h"
#include "diagram/views/figure/spots.h"

#include <math.h>

/* In px of the figure's layout. */
#define BAR_HEIGHT    7.0
#define BAR_WIDTH_MIN 4.0
#define BAR_GAP       3.0
#define LANE_REACH    7.0
#define HATCH_STEP    5.0
#define HALO_WIDTH    8.0
#define NUMBER_SIZE   11.0
#define HIT_SLACK     2.0
#define ARROW_END     12.0 /* is left to the gestures that drag it */

#define N_PLACES_ALONG 7

#define FURTHER_OPACITY 0.6F

#define VIOLET(...) QUO_PEN (.style = QUO_STYLE_SOLID, .tint = QUO_WHAT_IF_TINT, __VA_ARGS__)

typedef struct
{
  const QuoWhatIfMark *mark;
  QuoPoint from, to; /* of the arrow, or of the middle line of the bar */
  QuoBox bar;        /* its part of the lane's bar; empty for a message */
  gboolean has_badge;
  QuoPoint badge;
} PlacedMark;

struct _QuoWhatIfOverlay
{
  QuoLaneMap *map;
  double scale;
  GArray *placed;    /* PlacedMark, in the order of the result: the wrong ones come first */
  GArray *pieces;    /* QuoBox: the union of the marks of each lane */
  GArray *hatched;   /* QuoBox: the same without those of further faults */
  GArray *obstacles; /* QuoBox */
};

static double
measure_covered (const QuoWhatIfOverlay *self, QuoBox box)
{
  double area = 0;

  quo_each (const QuoBox, other, self->obstacles)
    if (quo_boxes_overlap (&box, other))
      area += (fminf (box.x + box.width, other->x + other->width) - fmaxf (box.x, other->x))
              * (fminf (box.y + box.height, other->y + other->height) - fmaxf (box.y, other->y));
  return area;
}

static double
find_x (const QuoWhatIfOverlay *self, QuoTime time)
{
  return fmin (quo_lane_map_place (self->map, time, 0), self->map->end);
}

/* Returns how far the bands and chips on a piece of a lane extend from its @line. */
static double
measure_reach (const QuoWhatIfOverlay *self, QuoBox line)
{
  double reach = LANE_REACH * self->scale;

  quo_each (const QuoBox, box, self->obstacles)
    if (quo_boxes_overlap (box, &line))
      reach = fmax (reach, box->height / 2);
  return reach;
}

/* Returns FALSE if the figure lacks the lane, or all of the time. The bar is put on the lane. */
static gboolean
place_bar (const QuoWhatIfOverlay *self, PlacedMark *placed)
{
  const QuoWhatIfMark *mark = placed->mark;
  const QuoLaneMap *map = self->map;
  double left = find_x (self, mark->from);
  double width = fmax (find_x (self, mark->to) - left, BAR_WIDTH_MIN * self->scale);
  gboolean is_drawn = mark->to > g_array_index (map->knots, QuoKnot, 0).time && left < map->end;
  guint lane = 0;

  while (lane < map->lanes->len && g_array_index (map->lanes, guint, lane) != mark->lead->node)
    lane++;
  if (lane == map->lanes->len || !is_drawn)
    return FALSE;
  placed->bar
    = quo_glyph_box (left, quo_lane_map_across (map, lane), width, BAR_HEIGHT * self->scale);
  return TRUE;
}

static gboolean
is_bar_of (const PlacedMark *placed, guint node)
{
  return placed->bar.width > 0 && placed->mark->lead->node == node;
}

static int
compare_boxes (gconstpointer one, gconstpointer other)
{
  const QuoBox *a = one, *b = other;

  return (a->x > b->x) - (a->x < b->x);
}

/* Returns the separate pieces that the bars of @node cover, from left to right. */
static GArray *
unite_bars (const QuoWhatIfOverlay *self, guint node, gboolean has_further)
{
  g_autoptr (GArray) bars = g_array_new (FALSE, FALSE, sizeof (QuoBox));
  GArray *pieces = g_array_new (FALSE, FALSE, sizeof (QuoBox));
  QuoBox *last = NULL;

  quo_each (const PlacedMark, placed, self->placed)
    if (is_bar_of (placed, node)
        && (has_further || !quo_what_if_is_further (placed->mark->lead->fault)))
      g_array_append_vals (bars, &placed->bar, 1);
  g_array_sort (bars, compare_boxes);
  quo_each (const QuoBox, bar, bars)
    {
      if (last == NULL || bar->x > last->x + last->width + 1)
        {
          g_array_append_vals (pieces, bar, 1);
          last = &g_array_index (pieces, QuoBox, pieces->len - 1);
        }
      last->width = fmaxf (last->width, bar->x + bar->width - last->x);
    }
  return pieces;
}

/* A bar is always above its lane, because one between two lanes could belong to either. */
static void
raise_bars (QuoWhatIfOverlay *self, guint node)
{
  g_autoptr (GArray) pieces = unite_bars (self, node, TRUE);
  double reach = 0;

  quo_each (const QuoBox, piece, pieces)
    reach = fmax (reach, measure_reach (self, quo_glyph_box (piece->x, piece->y, piece->width, 1)));

  float shift = (float) -(reach + (BAR_GAP + BAR_HEIGHT) * self->scale);

  quo_each (QuoBox, piece, pieces)
    piece->y += shift;
  g_array_append_vals (self->pieces, pieces->data, pieces->len);
  g_array_append_vals (self->obstacles, pieces->data, pieces->len);
  quo_each (PlacedMark, placed, self->placed)
    if (is_bar_of (placed, node))
      {
        placed->bar.y += shift;
        placed->from = quo_glyph_point (placed->bar.x, placed->bar.y + placed->bar.height / 2);
        placed->to = quo_glyph_point (placed->bar.x + placed->bar.width, placed->from.y);
      }

  g_autoptr (GArray) hatched = unite_bars (self, node, FALSE);

  g_array_append_vals (self->hatched, hatched->data, hatched->len);
}

static gboolean
place_halo (PlacedMark *placed, GArray *spots)
{
  quo_each (const QuoFigureSpot, spot, spots)
    if (spot->has_line && spot->mark.kind == QUO_TOUCH_EVENT
        && spot->mark.event == placed->mark->lead->send)
      {
        placed->from = spot->from;
        placed->to = spot->to;
        return TRUE;
      }
  return FALSE;
}

static QuoPoint
point_along (const PlacedMark *placed, double share)
{
  return quo_glyph_point (placed->from.x + share * (placed->to.x - placed->from.x),
                          placed->from.y + share * (placed->to.y - placed->from.y));
}

static gboolean
covers_badge (const QuoWhatIfOverlay *self, QuoPoint at)
{
  quo_each (const PlacedMark, other, self->placed)
    if (other->has_badge
        && hypotf (other->badge.x - at.x, other->badge.y - at.y) < QUO_WHAT_IF_BADGE * self->scale)
      return TRUE;
  return FALSE;
}

static gboolean
would_hide_bar (const QuoWhatIfOverlay *self, const PlacedMark *placed)
{
  return placed->bar.width > 0 && placed->bar.width < 1.25 * QUO_WHAT_IF_BADGE * self->scale;
}

/* Returns the @nth place for a badge, by turns after and before the best one. */
static QuoPoint
find_place (const QuoWhatIfOverlay *self, const PlacedMark *placed, guint nth)
{
  double size = QUO_WHAT_IF_BADGE * self->scale;
  guint n_steps = (nth + 1) / 2;
  double shift = nth % 2 == 0 ? -(double) n_steps : n_steps;
  QuoPoint at = point_along (placed, 0.5);

  if (placed->bar.width == 0 && nth < N_PLACES_ALONG)
    return point_along (placed, 0.5 + 0.1 * shift);
  if (would_hide_bar (self, placed))
    at.x = (float) (placed->to.x + size / 2);
  else if (placed->bar.width > 0)
    at.x = (float) CLAMP (find_x (self, placed->mark->lead->time), placed->from.x, placed->to.x);
  at.x = (float) fmin (at.x + shift * size, self->map->end - size / 2);
  return at;
}

/* On an arrow, the badge goes where it covers the least. It never covers another badge. */
static void
place_badge (QuoWhatIfOverlay *self, PlacedMark *placed)
{
  double size = QUO_WHAT_IF_BADGE * self->scale, least = INFINITY;
  guint n_choices = placed->bar.width > 0 ? 1 : N_PLACES_ALONG;
  QuoBox best = { 0 };

  for (guint i = 0; i < n_choices || isinf (least); i++)
    {
      QuoPoint at = find_place (self, placed, i);
      QuoBox box = quo_glyph_box (at.x - size / 2, at.y - size / 2, size, size);
      double covered = covers_badge (self, at) ? INFINITY : measure_covered (self, box);

      if (covered >= least - 1)
        continue;
      least = covered;
      best = box;
      placed->badge = at;
    }
  placed->has_badge = TRUE;
  g_array_append_val (self->obstacles, best);
}

static gboolean
share_badge (const PlacedMark *a, const PlacedMark *b)
{
  return a->mark->row == b->mark->row && (a->bar.width == 0 || is_bar_of (b, a->mark->lead->node));
}

/**
 * quo_what_if_overlay_new:
 * @result: must outlive the overlay
 * @map: (transfer full): of one row of a figure
 * @spots: (element-type QuoFigureSpot): of that row, in the same px
 * @scale: those px for each px of the layout
 *
 * Returns: (transfer full): the marks whose lane and time, or whose arrow, the row draws
 */
QuoWhatIfOverlay *
quo_what_if_overlay_new (const QuoWhatIf *result, QuoLaneMap *map, GArray *spots, double scale)
{
  QuoWhatIfOverlay *self = g_new (QuoWhatIfOverlay, 1);

  g_assert (map->is_sideways && map->knots->len > 0);
  *self = (QuoWhatIfOverlay){ map,
                              scale,
                              g_array_new (FALSE, FALSE, sizeof (PlacedMark)),
                              g_array_new (FALSE, FALSE, sizeof (QuoBox)),
                              g_array_new (FALSE, FALSE, sizeof (QuoBox)),
                              g_array_new (FALSE, FALSE, sizeof (QuoBox)) };
  /* The names of the lanes do not scroll, and a mark must not move when it passes them. */
  quo_each (const QuoFigureSpot, spot, spots)
    if (spot->mark.kind != QUO_TOUCH_LANE)
      g_array_append_vals (self->obstacles, &spot->box, 1);
  quo_each (const QuoWhatIfMark, mark, result->marks)
    {
      PlacedMark placed = { mark };
      gboolean is_message = quo_what_if_is_about_message (mark->lead->fault);

      if (mark->row > 0 && (is_message ? place_halo (&placed, spots) : place_bar (self, &placed)))
        g_array_append_val (self->placed, placed);
    }
  quo_each (const guint, participant, map->lanes)
    raise_bars (self, *participant);

  const PlacedMark *before = NULL;

  quo_each (PlacedMark, placed, self->placed)
    {
      if (before == NULL || !share_badge (before, placed))
        place_badge (self, placed);
      before = placed;
    }
  return self;
}

void
quo_what_if_overlay_free (QuoWhatIfOverlay *self)
{
  quo_lane_map_free (self->map);
  g_array_unref (self->placed);
  g_array_unref (self->pieces);
  g_array_unref (self->hatched);
  g_array_unref (self->obstacles);
  g_free (self);
}

/* Returns FALSE if nothing is marked. */
gboolean
quo_what_if_overlay_measure (const QuoWhatIfOverlay *self, double *ret_top, double *ret_bottom)
{
  double reach = QUO_WHAT_IF_BADGE * self->scale;

  *ret_top = INFINITY;
  *ret_bottom = -INFINITY;
  quo_each (const PlacedMark, placed, self->placed)
    {
      *ret_top = fmin (*ret_top, fminf (placed->from.y, placed->to.y) - reach);
      *ret_bottom = fmax (*ret_bottom, fmaxf (placed->from.y, placed->to.y) + reach);
    }
  return self->placed->len > 0;
}

/* Draws the number of the row of @mark: in a filled diamond if it goes wrong, or else in a ring. */
void
quo_what_if_draw_badge (QuoScene *scene, const QuoWhatIfMark *mark, QuoPoint at, double scale)
{
  gboolean is_wrong = mark->harm.outcome == QUO_WHAT_IF_WRONG;
  float radius = (float) (scale * QUO_WHAT_IF_BADGE / 2), ring = 0.8F * radius;
  /* Each further digit stretches the shape. */
  float extra = (float) (floor (log10 (mark->row)) * 0.3 * scale * NUMBER_SIZE);
  const QuoPoint corners[] = { { at.x - radius - extra, at.y }, { at.x - extra, at.y - radius },
                               { at.x + extra, at.y - radius }, { at.x + radius + extra, at.y },
                               { at.x + extra, at.y + radius }, { at.x - extra, at.y + radius } };

  if (is_wrong)
    quo_scene_add_polygon (scene, VIOLET (.paint = QUO_PAINT_FILL, .title = mark->sentence),
                           corners, G_N_ELEMENTS (corners));
  else
    quo_scene_add_ellipse (scene, VIOLET (.title = mark->sentence), at.x, at.y, ring + extra, ring);
  quo_scene_add_printf (scene,
                        QUO_PEN (.style = is_wrong ? QUO_STYLE_INVERSE : QUO_STYLE_TEXT,
                                 .tint = is_wrong ? 0 : QUO_WHAT_IF_TINT,
                                 .font = QUO_FONT_SMALL_STRONG,
                                 .size = (float) (scale * NUMBER_SIZE), .align = QUO_ALIGN_MIDDLE),
                        at.x, at.y + 0.36 * scale * NUMBER_SIZE, "%u", mark->row);
}

static void
draw_bar (const QuoWhatIfOverlay *self, QuoScene *scene, QuoBox bar)
{
  double step = HATCH_STEP * self->scale;
  guint n_lines = (guint) ((bar.width + bar.height) / step);

  quo_glyph_rectangle (scene, VIOLET (.width = 1), bar, self->scale);
  for (guint i = 1; i <= n_lines; i++)
    {
      double top = i * step, left = fmax (top - bar.height, 0), right = fmin (top, bar.width);

      quo_scene_add_line (scene, VIOLET (.width = 1), bar.x + left, bar.y + top - left,
                          bar.x + right, bar.y + top - right);
    }
}

static gboolean
is_all_hatched (const QuoWhatIfOverlay *self, const QuoBox *piece)
{
  quo_each (const QuoBox, hatched, self->hatched)
    if (quo_boxes_overlap (hatched, piece) && hatched->width >= piece->width)
      return TRUE;
  return FALSE;
}

static void
draw_halo (const QuoWhatIfOverlay *self, QuoScene *scene, const PlacedMark *placed)
{
  quo_scene_add_line (scene, VIOLET (.width = (float) (HALO_WIDTH * self->scale), .opacity = 0.2F),
                      placed->from.x, placed->from.y, placed->to.x, placed->to.y);
}

/* A message has several marks if its loss and its delay both do harm. */
static gboolean
repeats_halo (const QuoWhatIfOverlay *self, const PlacedMark *placed)
{
  for (const PlacedMark *other = (const PlacedMark *) self->placed->data; other < placed; other++)
    if (other->mark->lead->send == placed->mark->lead->send)
      return TRUE;
  return FALSE;
}

static void
draw_badges (const QuoWhatIfOverlay *self, QuoScene *scene)
{
  quo_each (const PlacedMark, placed, self->placed)
    if (placed->has_badge)
      quo_what_if_draw_badge (scene, placed->mark, placed->badge, self->scale);
}

void
quo_what_if_overlay_draw (const QuoWhatIfOverlay *self, QuoScene *scene)
{
  quo_each (const PlacedMark, placed, self->placed)
    if (placed->bar.width == 0 && !repeats_halo (self, placed))
      draw_halo (self, scene, placed);
  quo_each (const QuoBox, piece, self->pieces)
    if (!is_all_hatched (self, piece))
      quo_glyph_rectangle (scene, VIOLET (.width = 1, .opacity = FURTHER_OPACITY), *piece,
                           self->scale);
  quo_each (const QuoBox, piece, self->hatched)
    draw_bar (self, scene, *piece);
  draw_badges (self, scene);
}

/* Fills the interval of the chosen variant and shades its mark, or deepens its halo. */
void
quo_what_if_overlay_highlight (const QuoWhatIfOverlay *self,
                               QuoScene *scene,
                               QuoWhatIfChoice choice)
{
  double left = find_x (self, choice.variant->from);
  double width = fmax (find_x (self, choice.variant->to) - left, self->scale);

  quo_each (const PlacedMark, placed, self->placed)
    {
      if (placed->mark != choice.mark)
        continue;
      if (placed->bar.width == 0)
        {
          draw_halo (self, scene, placed);
          continue;
        }
      quo_glyph_rectangle (scene, VIOLET (.paint = QUO_PAINT_FILL, .opacity = 0.35F), placed->bar,
                           0);
      quo_scene_add_rectangle (scene, VIOLET (.paint = QUO_PAINT_FILL), left, placed->bar.y, width,
                               placed->bar.height, 0);
    }
  draw_badges (self, scene);
}

static gboolean
is_on_line (const QuoWhatIfOverlay *self, const PlacedMark *placed, QuoPoint point)
{
  double dx = placed->to.x - placed->from.x, dy = placed->to.y - placed->from.y;
  double x = point.x - placed->from.x, y = point.y - placed->from.y;
  double length = fmax (hypot (dx, dy), 1), along = (x * dx + y * dy) / length;
  double margin = placed->bar.width > 0 ? 0 : ARROW_END * self->scale;

  return along >= margin && along <= length - margin
         && fabs (x * dy - y * dx) / length <= (BAR_HEIGHT / 2 + HIT_SLACK) * self->scale;
}

/* Returns the tried interval of @mark that is nearest to @x. */
static const QuoWhatIfVariant *
find_interval (const QuoWhatIfOverlay *self, const QuoWhatIfMark *mark, double x)
{
  const QuoWhatIfVariant *nearest = NULL;
  double least = INFINITY;

  quo_each_pointer (const QuoWhatIfVariant, variant, mark->variants)
    {
      double distance = fmax (find_x (self, variant->from) - x, x - find_x (self, variant->to));

      if (distance >= least)
        continue;
      least = distance;
      nearest = variant;
    }
  return nearest;
}

/* A badge stands for the variant that leads its mark. Where marks overlap, the first one counts. */
QuoWhatIfChoice
quo_what_if_overlay_hit (const QuoWhatIfOverlay *self, QuoPoint point)
{
  quo_each (const PlacedMark, placed, self->placed)
    if (placed->has_badge
        && hypotf (point.x - placed->badge.x, point.y - placed->badge.y)
             <= self->scale * QUO_WHAT_IF_BADGE / 2)
      return (QuoWhatIfChoice){ placed->mark, placed->mark->lead };
  quo_each (const PlacedMark, placed, self->placed)
    if (is_on_line (self, placed, point))
      return (QuoWhatIfChoice){ placed->mark, find_interval (self, placed->mark, point.x) };
  return (QuoWhatIfChoice){ NULL };
}
