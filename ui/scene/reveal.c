/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Shapes are shortened instead of clipped, because LibreOffice ignores the clips of a PDF. */

#include "scene/reveal.h"

#include "base/each.h"
#include "scene/finish.h"
#include "scene/scene-private.h"

#include <math.h>
#include <string.h>

#define PALE        0.4F
#define OLD_WIDTH   1.0F /* of an arrow that recedes */
#define LANE_WIDTH  1.4F
#define TEXT_MARGIN 5.0  /* px of a band after its text */
#define STUB_LENGTH 48.0 /* px of an unfinished arrow that show where it goes; at most half of it */
#define WORD_GAP    3.0  /* px between a lane and a word on it */
#define LEADER_GAP  6.0F /* px between a leader line and the text of its label, at most */
#define HIDDEN_END  8.0  /* px of an arrow under the names */

/* It begins the text of a wrong result. */
#define WRONG_SIGN "✗ "

/* A lane that has been shortened. */
typedef struct
{
  double across;
  double from, to; /* the part that is not shown */
} Remainder;

typedef struct
{
  QuoScene *scene;
  const QuoSceneReveal *reveal;
  GArray *remainders;
} Pass;

static float *
along (const Pass *self, QuoPoint *point)
{
  return self->reveal->is_sideways ? &point->x : &point->y;
}

static QuoSceneMark
read_mark (const Pass *self, guint first)
{
  QuoItem *item = quo_scene_item (self->scene, first);
  QuoPoint *points = quo_scene_points (self->scene, item);
  gboolean is_sideways = self->reveal->is_sideways;

  quo_scene_measure (self->scene, item);

  QuoSceneMark mark = {
    .id = item->id,
    .landmark = item->landmark,
    .style = item->style,
    .group_style = item->group != 0 ? quo_scene_group (self->scene, item->group)->style : 0,
    .is_text = item->primitive == QUO_PRIMITIVE_TEXT,
    .start = is_sideways ? item->left : item->top,
    .end = is_sideways ? item->right : item->bottom,
  };

  /* The bounds of a shape include its stroke and its heads. */
  if (item->primitive > QUO_PRIMITIVE_RECTANGLE)
    return mark;
  mark.start = *along (self, points);
  mark.end = item->primitive == QUO_PRIMITIVE_RECTANGLE
               ? mark.start + *along (self, points + 1)
               : *along (self, points + item->n_points - 1);
  return mark;
}

/* @item is a band, its outline or a straight line. */
static void
shorten (const Pass *self, QuoItem *item, float limit)
{
  QuoPoint *at = quo_scene_points (self->scene, item);
  float start = *along (self, at);
  float *bound = self->reveal->is_sideways ? &item->right : &item->bottom;

  if (item->primitive == QUO_PRIMITIVE_RECTANGLE)
    *along (self, at + 1) = CLAMP (limit - start, 0, *along (self, at + 1));
  else if (item->primitive == QUO_PRIMITIVE_POLYLINE)
    for (guint i = 0; i < item->n_points; i++)
      *along (self, at + i) = fminf (*along (self, at + i), limit);
  else if (item->primitive == QUO_PRIMITIVE_LINE && *along (self, at + 1) > fmaxf (limit, start))
    {
      float share = fmaxf (limit - start, 0) / (*along (self, at + 1) - start);

      at[1] = (QuoPoint){ at[0].x + share * (at[1].x - at[0].x),
                          at[0].y + share * (at[1].y - at[0].y) };
    }
  else
    return;
  *bound = fminf (*bound, limit + 1);
}

static void
make_plain (const Pass *self, QuoItem *item)
{
  gboolean is_text = item->primitive == QUO_PRIMITIVE_TEXT;

  item->tint = 0;
  item->title = 0;
  if (is_text && g_str_has_prefix (quo_scene_string (self->scene, item->text), WRONG_SIGN))
    {
      item->text += (guint32) strlen (WRONG_SIGN);
      item->right = NAN;
    }
  if (item->landmark == QUO_LANDMARK_OPERATION && !is_text)
    {
      item->style = QUO_STYLE_CLIENT;
      item->paint = QUO_PAINT_AUTO;
      item->dash = QUO_DASH_SOLID;
    }
  else if (is_text || item->style != QUO_STYLE_INVERSE)
    item->style = QUO_STYLE_TEXT;
}

/* Lines and texts become grey, and discs hollow. Nothing becomes transparent, because lanes would
 * show through discs, and arrows through plates. */
static void
recede (QuoItem *item)
{
  if (item->primitive != QUO_PRIMITIVE_RECTANGLE)
    item->opacity = 1;
  if (item->primitive == QUO_PRIMITIVE_TEXT)
    {
      item->style = QUO_STYLE_TEXT_MUTED;
      item->tint = 0;
    }
  else if (item->style == QUO_STYLE_PROCESS)
    {
      item->style = QUO_STYLE_EVENT;
      item->paint = QUO_PAINT_AUTO;
    }
  else if (item->primitive != QUO_PRIMITIVE_RECTANGLE && item->style != QUO_STYLE_INVERSE)
    {
      item->dash = item->style == QUO_STYLE_MESSAGE_REPLY ? QUO_DASH_DASHED : item->dash;
      item->style = QUO_STYLE_LINK;
      item->tint = 0;
      item->width = OLD_WIDTH;
    }
}

/* A new arrow or label that would be grey like the old ones becomes dark. */
static void
stand_out (QuoItem *item)
{
  gboolean is_grey = item->style == QUO_STYLE_MESSAGE || item->style == QUO_STYLE_MESSAGE_REPLY
                     || item->style == QUO_STYLE_TEXT_MUTED;

  if (item->primitive == QUO_PRIMITIVE_RECTANGLE || item->primitive == QUO_PRIMITIVE_ELLIPSE)
    return;
  item->opacity = 1;
  if (!is_grey || item->tint != 0)
    return;
  item->dash = item->style == QUO_STYLE_MESSAGE_REPLY ? QUO_DASH_DASHED : item->dash;
  item->style = QUO_STYLE_TEXT;
}

static void
make_pale (QuoItem *item)
{
  item->style = QUO_STYLE_MESSAGE;
  item->tint = 0;
  item->width = 1;
  item->opacity *= PALE;
}

static void
recolour (const Pass *self, const QuoMarkTreatment *how, QuoItem *item)
{
  if (how->is_pale)
    make_pale (item);
  if (how->is_plain)
    make_plain (self, item);
  if (how->age == QUO_MARK_OLD)
    recede (item);
  else if (how->age == QUO_MARK_NEW)
    stand_out (item);
}

/* Returns the point that shows where the line from @from to @to goes. */
static QuoPoint
find_stub_end (QuoPoint from, QuoPoint to)
{
  double share = fmin (STUB_LENGTH / fmax (hypotf (to.x - from.x, to.y - from.y), 1), 0.5);

  return (QuoPoint){ (float) (from.x + share * (to.x - from.x)),
                     (float) (from.y + share * (to.y - from.y)) };
}

/* An arrow loses its head. Among rows, its last stretch becomes a stub. With a @limit, it becomes
 * straight. Returns its new limit. */
static double
make_unfinished (const Pass *self, QuoItem *item, double limit)
{
  QuoPoint *at = quo_scene_points (self->scene, item), *end = at + item->n_points - 1;

  item->head = QUO_HEAD_NONE;
  item->title = 0;
  if (!self->reveal->is_sideways)
    *end = find_stub_end (end[-1], *end);
  if (limit <= 0)
    return 0;
  at[1] = *end;
  item->n_points = 2;
  item->primitive = QUO_PRIMITIVE_LINE;
  return fmax (limit, find_stub_end (at[0], at[1]).x);
}

/* Returns where the text or the emblem in the band of the items from @first to @end ends, or 0. */
static double
find_contents_end (const Pass *self, guint first, guint end)
{
  double last = 0;

  for (guint i = first + 1; self->reveal->is_sideways && i < end; i++)
    if (quo_scene_item (self->scene, i)->primitive != QUO_PRIMITIVE_POLYLINE)
      last = fmax (last, read_mark (self, i).end + TEXT_MARGIN);
  return last;
}

static void
add_remainder (const Pass *self, const QuoItem *band, double from, double to)
{
  double across = self->reveal->is_sideways ? band->top + band->bottom : band->left + band->right;
  Remainder own = { across / 2, from, fmin (to, self->reveal->end) };

  quo_each (Remainder, other, self->remainders)
    if (fabs (other->across - own.across) < 1)
      {
        *other = (Remainder){ other->across, fmax (other->from, from), fmax (other->to, own.to) };
        return;
      }
  g_array_append_val (self->remainders, own);
}

/* A bracket has lines in both directions, and a text between them. Returns how many items remain. */
static guint
shorten_bracket (const Pass *self, guint first, guint end, float limit)
{
  guint n_kept = first;

  for (guint i = first; i < end; i++)
    {
      QuoSceneMark own = read_mark (self, i);
      QuoItem *item = quo_scene_item (self->scene, i);
      QuoPoint *at = quo_scene_points (self->scene, item);

      if ((own.is_text ? own.end : fmin (own.start, own.end)) > limit)
        continue;
      for (guint k = 0; !own.is_text && k < item->n_points; k++)
        *along (self, at + k) = fminf (*along (self, at + k), limit);
      item->bottom = fminf (item->bottom, limit + 1);
      *quo_scene_item (self->scene, n_kept++) = *item;
    }
  return n_kept - first;
}

/* Changes the mark of the items from @first to @end. Returns how many of them remain. */
static guint
treat_mark (const Pass *self, guint first, guint end)
{
  QuoSceneMark mark = read_mark (self, first);
  QuoMarkTreatment how = self->reveal->treat (&mark, self->reveal->data);
  QuoItem *items = quo_scene_item (self->scene, first);
  gboolean is_lane = mark.landmark == QUO_LANDMARK_LANE || mark.landmark == QUO_LANDMARK_BAND;
  gboolean is_bent = items->primitive == QUO_PRIMITIVE_POLYLINE && self->reveal->start > 0;

  for (guint i = 0; is_bent && mark.start < self->reveal->start && i < items->n_points; i++)
    {
      float *place = along (self, quo_scene_points (self->scene, items) + i);

      *place = fmaxf (*place, (float) (self->reveal->start - HIDDEN_END));
    }
  if (how.is_unfinished)
    {
      how.limit = make_unfinished (self, items, how.limit);
      end = first + 1;
    }
  for (guint i = 0; i < end - first; i++)
    recolour (self, &how, &items[i]);
  if (mark.landmark == QUO_LANDMARK_INTERVAL && how.limit > 0 && !self->reveal->is_sideways)
    return shorten_bracket (self, first, end, (float) how.limit);
  if (how.limit <= 0 || mark.end <= how.limit)
    return how.is_hidden ? 0 : end - first;

  double limit = how.is_hidden ? how.limit : fmax (how.limit, find_contents_end (self, first, end));

  if (is_lane)
    add_remainder (self, items, fmin (limit, mark.end), mark.end);
  if (how.is_hidden || mark.start >= limit)
    return 0;
  /* Nothing but a band has to be as long as its contents. */
  while (end > first + 1 && !self->reveal->is_sideways && read_mark (self, end - 1).start > limit)
    end--;
  for (guint i = 0; i < end - first; i++)
    if (i == 0 || items[i].primitive == QUO_PRIMITIVE_POLYLINE)
      shorten (self, &items[i], (float) limit);
  return end - first;
}

static gboolean
leads_to_label (QuoScene *scene, const QuoItem *line)
{
  QuoPoint end = quo_scene_points (scene, line)[line->n_points - 1];
  QuoBox near = { end.x - LEADER_GAP, end.y - LEADER_GAP, 2 * LEADER_GAP, 2 * LEADER_GAP };

  for (guint i = 0; i < scene->items->len; i++)
    {
      QuoLandmark landmark = quo_scene_get_landmark (scene, i);
      QuoBox box = quo_scene_get_bounds (scene, i);

      if ((landmark == QUO_LANDMARK_LABEL || landmark == QUO_LANDMARK_MESSAGE_LABEL)
          && quo_boxes_overlap (&box, &near))
        return TRUE;
    }
  return FALSE;
}

/* A leader line names no event, so it comes and goes with its label. */
static void
remove_idle_leaders (QuoScene *scene)
{
  for (guint i = scene->items->len; i-- > 0;)
    if (quo_scene_get_landmark (scene, i) == QUO_LANDMARK_LEADER_LINE
        && !leads_to_label (scene, quo_scene_item (scene, i)))
      g_array_remove_index (scene->items, i);
}

/* Returns the first text that stands on a sideways @lane and ends after @from, or NULL. */
static const QuoItem *
find_text_on (const Pass *self, const Remainder *lane, double from)
{
  const QuoItem *first = NULL;

  quo_each (QuoItem, item, self->scene->items)
    {
      if (item->primitive != QUO_PRIMITIVE_TEXT)
        continue;
      quo_scene_measure (self->scene, item);
      if (fabs ((item->top + item->bottom) / 2 - lane->across) < (item->bottom - item->top) / 4
          && item->right + WORD_GAP > from && (first == NULL || item->left < first->left))
        first = item;
    }
  return first;
}

/* The line leaves out the words on it, which it would strike through. */
static void
draw_sideways (const Pass *self, const Remainder *lane, const QuoPen *pen, QuoScene *scene)
{
  for (double from = lane->from; from < lane->to;)
    {
      const QuoItem *text = find_text_on (self, lane, from);
      double to = text != NULL ? fmin (text->left - WORD_GAP, lane->to) : lane->to;

      if (from < to)
        quo_scene_add_line (scene, pen, from, lane->across, to, lane->across);
      from = text != NULL ? text->right + WORD_GAP : lane->to;
    }
}

static void
draw_remainders (const Pass *self, QuoScene *scene)
{
  const QuoPen *pen = QUO_PEN (.style = QUO_STYLE_LIFELINE, .width = LANE_WIDTH, .opacity = PALE);

  quo_each (const Remainder, lane, self->remainders)
    if (self->reveal->is_sideways)
      draw_sideways (self, lane, pen, scene);
    else if (lane->from < lane->to)
      quo_scene_add_line (scene, pen, lane->across, lane->from, lane->across, lane->to);
}

/* Returns a copy of @finished in which each mark has had its treatment. It has no omissions. */
QuoScene *
quo_scene_reveal (QuoScene *finished, const QuoSceneReveal *reveal)
{
  g_autoptr (QuoScene) copy = quo_scene_new (finished->metrics);
  g_autoptr (GArray) remainders = g_array_new (FALSE, FALSE, sizeof (Remainder));
  QuoScene *scene = quo_scene_new (finished->metrics);
  const Pass pass = { copy, reveal, remainders };
  guint n_kept = 0;

  quo_scene_append (copy, finished, 0, 0);
  g_clear_pointer (&copy->omissions, g_ptr_array_unref);
  for (guint first = 0, end = 1; first < copy->items->len; first = end++)
    {
      while (end < copy->items->len && quo_scene_item (copy, end)->continues_mark)
        end++;

      guint n = treat_mark (&pass, first, end);

      memmove (quo_scene_item (copy, n_kept), quo_scene_item (copy, first), n * sizeof (QuoItem));
      n_kept += n;
    }
  g_array_set_size (copy->items, n_kept);
  remove_idle_leaders (copy);
  draw_remainders (&pass, scene);
  quo_scene_append (scene, copy, 0, 0);
  return scene;
}

/* Makes every arrow that does not recede at least @least px wide. Heavy ones stay heavier than the
 * others. */
void
quo_scene_widen_arrows (QuoScene *self, double least)
{
  quo_each (QuoItem, item, self->items)
    {
      gboolean is_message
        = item->landmark == QUO_LANDMARK_MESSAGE || item->landmark == QUO_LANDMARK_DUPLICATE;
      float own = item->width > 0
                    ? item->width
                    : quo_theme_get_rule (quo_theme_get (QUO_THEME_LIGHT), item->style)->width;

      if (is_message && item->style == QUO_STYLE_LINK)
        continue;
      if (item->head != QUO_HEAD_NONE || (is_message && !item->continues_mark))
        item->width = fmaxf ((float) least, own + (float) least / 4);
    }
}

/* Returns the size of the smallest text in units of the scene, or infinity if there is none. */
double
quo_scene_find_smallest_text (QuoScene *self)
{
  double least = INFINITY;

  quo_each (const QuoItem, item, self->items)
    if (item->primitive == QUO_PRIMITIVE_TEXT && item->text != 0)
      least = fmin (least,
                    item->size > 0 ? item->size : quo_metrics_get_size (self->metrics, item->font));
  return least;
}
