/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Lanes and their operations. Where operations stand too close to be told apart they
 * become a strip, darker where there are more. Those that are to blame are drawn by
 * themselves and never merge.
 */

#include "diagram/views/history/history-private.h"

#include "base/each.h"
#include "base/gettext.h"
#include "diagram/shared/chip.h"
#include "trace/lookup.h"
#include "trace/text/describe.h"

#include <math.h>

#define MERGED      3.0  /* px between calls: nearer ones are a strip */
#define PADDING     10.0 /* of a text inside its bar */
#define NAME_ROOM   14.0
#define BADGE       9.0
#define BADGE_PLACES 24
#define SELECTED_LEAST 6.0 /* px of a bar whose outline says that it is selected */
#define WITH_CAPTIONS 50.0 /* px of a lane with room beneath its bars */

/* The free space beside a bar, px. */
typedef struct
{
  double before;
  double behind;
} Room;

/* Asks for a label in the middle of a bar. Returns FALSE if the bar is too short. */
static gboolean
label_inside (QuoHistoryFrame *frame,
              QuoLabel         label,
              const QuoBox    *box,
              int              priority)
{
  QuoLabels *labels = frame->self->labels;
  double width = quo_labels_width (labels, &label);
  double left = MAX (box->x, frame->gutter);
  double right = MIN (box->x + box->width, frame->view->viewport.width - 2);
  QuoLabelSpot spot = { (left + right - width) / 2,
                        box->y + (box->height - quo_labels_height (labels, label.font)) / 2 };

  if (width + PADDING - 2 > right - left)
    return FALSE;
  label.is_bare = TRUE;
  quo_labels_add (labels, priority, &label, &spot, 1, 0);
  quo_labeler_insist (frame->self->labeler);
  return TRUE;
}

/* Asks for a label inside a bar, or else behind, before or beneath it. A label stays nearer to its
 * own bar than to the next one. */
static void
label_bar (QuoHistoryFrame *frame,
           QuoLabel         label,
           const QuoBox    *bar,
           const QuoBox    *inside,
           const Room      *room,
           gboolean         has_steps)
{
  QuoLabels *labels = frame->self->labels;
  g_auto(GStrv) steps = g_strsplit (label.text, "; ", has_steps ? -1 : 1);
  g_autofree char *lines = g_strjoinv ("\n", steps);
  QuoLabelSpot spots[4];
  guint n = 0;

  if (label_inside (frame, label, inside, QUO_HISTORY_PRIORITY_OPERATION))
    return;
  /* The steps of a transaction get a line each, if the lane is high enough. */
  if (quo_labels_width (labels, &label) + 6 > room->behind
      && g_strv_length (steps) * quo_labels_height (labels, label.font) < frame->lane_height)
    label.text = lines;

  float width = (float) quo_labels_width (labels, &label);
  float height = (float) quo_labels_measure_height (labels, &label);
  float y = bar->y + (bar->height - height) / 2;
  float x
    = MAX (MIN (bar->x + (bar->width - width) / 2, (float) frame->view->viewport.width - width - 3),
           (float) frame->gutter + 1);

  if (width + 6 <= room->behind)
    spots[n++] = (QuoLabelSpot) { inside->x + inside->width + 3, y };
  if (2 * width + 12 <= room->before)
    spots[n++] = (QuoLabelSpot) { bar->x - width - 3, y };
  if (frame->lane_height >= bar->height + 2 * height - 4
      && (width <= room->before + bar->width + room->behind || frame->o->n <= QUO_HISTORY_FEW))
    {
      spots[n++] = (QuoLabelSpot) { x, bar->y + bar->height + 1 };
      spots[n++] = (QuoLabelSpot) { x, bar->y - height - 1 };
    }
  frame->n_unlabelled += n == 0;
  label.is_bare = TRUE;
  if (n > 0)
    quo_labels_add (labels, QUO_HISTORY_PRIORITY_OPERATION, &label, spots, n, 0);
}

/* Writes a fallback's source and age beneath a bar that is too short for them. */
static void
label_fallback (QuoHistoryFrame *frame,
                const QuoEvent  *fallback,
                const QuoBox    *box,
                guint64          id)
{
  g_autoptr(GString) text = g_string_new (NULL);

  if (frame->lane_height < WITH_CAPTIONS)
    return;
  quo_describe_fallback (quo_run_trace (frame->self->run), fallback, text);

  QuoLabel label = { .text = text->str, .style = QUO_STYLE_WARN, .font = QUO_FONT_SMALL, .id = id };
  float width = (float) quo_labels_width (frame->self->labels, &label);
  QuoLabelSpot spots[] = { { box->x, box->y + box->height + 1 },
                           { box->x + box->width - width, box->y + box->height + 1 } };
  quo_labels_add (frame->self->labels, QUO_HISTORY_PRIORITY_FAULT, &label, spots, 2, 0);
}

/* Draws a bar without its label, and returns the pen for that. */
static QuoPen
draw_body (QuoHistoryFrame *frame,
           guint32          operation,
           const QuoBox    *box)
{
  QuoPen text;
  QuoBandMark mark = quo_history_bar_mark (frame, operation, &text);

  mark.across = box->y + box->height / 2;
  mark.from = box->x;
  mark.to = box->x + box->width;
  mark.thickness = box->height;
  quo_mark_band (&(QuoNotation) { frame->scene, frame->self->metrics, TRUE, 13 }, &mark);
  quo_history_draw_sign (frame, operation, box,
                         text.style);
  if (quo_history_thing (frame, operation) == frame->view->interaction.selected)
    quo_scene_add_rectangle (frame->scene,
                             QUO_PEN (.style = QUO_STYLE_SELECTION,
                                      .paint = QUO_PAINT_STROKE),
                             box->x - 3, box->y - 3, box->width + 6, box->height + 6, 6);
  return text;
}

static void
draw_bar (QuoHistoryFrame *frame,
          guint32          operation,
          const QuoBox    *box,
          const Room      *room)
{
  QuoEvent fallback;
  gboolean has_fallback = !quo_history_is_open (frame, operation)
                          && quo_history_read_fallback (frame, operation, &fallback);
  QuoBox inside = quo_history_label_box (frame, operation, *box);
  g_autofree char *title = quo_history_long_text (frame, operation);
  g_autofree char *text = NULL;
  guint64 id = quo_history_thing (frame, operation);

  quo_scene_begin_group (frame->scene, QUO_STYLE_CLIENT, id, title);
  QuoPen pen = draw_body (frame, operation, box);
  g_array_append_val (frame->bars, *box);
  if (room->before + box->width + room->behind > 18)
    {
      text = quo_history_short_text (frame, operation, TRUE);
      if (has_fallback && quo_metrics_get_width (frame->self->metrics, QUO_FONT_SMALL, 0, text)
                          + PADDING > MAX (box->width, room->behind))
        {
          g_free (text);
          text = quo_history_short_text (frame, operation, FALSE);
          label_fallback (frame, &fallback, box, id);
        }
      label_bar (frame, (QuoLabel) { .text = text, .font = QUO_FONT_SMALL, .id = id, .title = title,
                                     .style = pen.style, .tint = pen.tint },
                 box, &inside, room, frame->o->kind[operation] == QUO_OPERATION_TRANSACTION);
    }
  else
    frame->n_unlabelled++;
  quo_scene_end_group (frame->scene);
}

static QuoTime
time_at (const QuoHistoryFrame *frame,
         double                 x)
{
  QuoTime time = frame->axis.from
                 + (QuoTime) ((x - quo_history_x (frame, frame->axis.from)) / frame->scale);

  /* Add the idle time that the axis leaves out. No operation begins within it. */
  return frame->axis.idle_cut > 0 && time > frame->axis.idle_to - frame->axis.idle_cut
           ? time + frame->axis.idle_cut : time;
}

/* The margins of a picture would show the label of such an operation, but not its bar. The axis
 * of a step spans the whole history, so earlier operations stay. */
static gboolean
is_out_of_range (const QuoHistoryFrame *frame,
                 guint32                operation)
{
  const QuoView *view = frame->view;
  const QuoOperations *o = frame->o;

  return view->content.is_picture
         && ((view->content.to > 0 && o->called_at[operation] > view->content.to)
             || (view->content.from > 0 && view->content.staging == NULL
                 && o->end[operation] != QUO_RANK_NEVER
                 && o->returned_at[operation] < view->content.from));
}

static void
draw_lane (QuoHistoryFrame *frame,
           guint32          row)
{
  QuoHistoryDiagram *self = frame->self;
  const QuoOperations *o = frame->o;
  guint32 lane = g_array_index (frame->shown, guint32, row), end = self->starts[lane + 1];
  double y = frame->lanes_y + (row + 0.5) * frame->lane_height - frame->view->viewport.y;
  guint32 at = quo_history_first (frame, lane, 0, time_at (frame, frame->gutter));
  QuoStrips strips = { .index = &self->by_lane, .y = y };
  double covered = frame->gutter;

  /* An operation that began left of the view may reach into it. */
  at -= at > self->starts[lane];
  while (at < end)
    {
      guint32 operation = self->operations[at];
      double x = quo_history_x (frame, o->called_at[operation]);
      double next = at + 1 < end
                      ? quo_history_x (frame, o->called_at[self->operations[at + 1]])
                      : frame->view->viewport.width;
      QuoBox box;
      if (x > frame->view->viewport.width
          || (frame->view->content.hides_future
              && o->called_at[operation] > frame->view->interaction.time))
        break;
      if (next - x < MERGED)
        {
          guint32 after
            = quo_history_first (frame, lane, at + 1, time_at (frame, x + QUO_HISTORY_BUCKET));
          /* The last operation of a burst may be long. It keeps its bar then. */
          if (after > at + 1 && quo_history_bar (frame, self->operations[after - 1], &box)
              && box.width > 3 * QUO_HISTORY_BUCKET)
            after--;
          quo_strips_add (&strips, frame, x, at, after);
          g_array_append_vals (frame->bars,
                               &(QuoBox) { (float) x, (float) (y - frame->bar_height / 2),
                                           QUO_HISTORY_BUCKET, (float) frame->bar_height }, 1);
          frame->n_unlabelled += after - at;
          covered = x + QUO_HISTORY_BUCKET;
          at = after;
          continue;
        }
      if (quo_history_bar (frame, operation, &box) && !is_out_of_range (frame, operation))
        {
          box.y -= (float) frame->view->viewport.y;
          if (!quo_history_is_involved (frame, operation))
            draw_bar (frame, operation, &box,
                      &(Room) { MAX (box.x - covered, 0), next - box.x - box.width - 4 });
          covered = box.x + box.width;
        }
      at++;
    }
  quo_strips_finish (&strips, frame);
}

static gboolean
has_part (QuoHistoryFrame *frame,
          guint32          lane)
{
  for (guint32 i = 0; frame->verdict != NULL && i < frame->verdict->n_operations; i++)
    if (quo_history_lane (frame, frame->verdict->operations[i]) == lane)
      return TRUE;
  return FALSE;
}

/* Draws the name of the lane whose middle is at @y. */
void
quo_history_draw_name (QuoHistoryFrame *frame,
                       double           y,
                       const char      *name,
                       gboolean         is_strong,
                       guint64          id)
{
  QuoFont font = is_strong ? QUO_FONT_STRONG : QUO_FONT_BODY;
  g_autofree char *text = quo_metrics_fit (frame->self->metrics, font, 0, name,
                                           frame->gutter - NAME_ROOM - 4);

  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = is_strong ? QUO_STYLE_TEXT_STRONG : QUO_STYLE_TEXT,
                               .font = font, .id = id, .title = id != 0 ? name : NULL),
                      NAME_ROOM, y + 5, text);
}

static void
draw_person (QuoHistoryFrame *frame,
             double           y,
             const char      *name,
             guint32          process,
             guint64          id)
{
  guint tint = quo_history_client_tint (frame, process);

  quo_chip_draw_person (frame->scene, QUO_PEN (.tint = tint, .id = id, .title = name),
                        (QuoPoint) { NAME_ROOM + 15, (float) y }, 15);
  quo_chip_draw (QUO_CHIP (QUO_CHIP_PERSON, name, .tint = tint, .size = 15, .id = id, .title = name,
                           .width_max = frame->gutter - NAME_ROOM - QUO_HISTORY_PERSON),
                 frame->scene, NAME_ROOM + QUO_HISTORY_PERSON - 2, y);
}

/* All operations of the lanes that are left out, as one strip. */
static void
draw_others (QuoHistoryFrame *frame)
{
  double y = frame->lanes_y + (frame->shown->len + 0.5) * frame->lane_height
             - frame->view->viewport.y;
  g_autofree char *name = quo_history_others_name (frame);
  QuoStrips strips = { .index = &frame->self->by_call, .y = y };
  guint32 low = 0;

  quo_history_draw_name (frame, y, name, FALSE, 0);
  for (double x = frame->gutter; x < frame->view->viewport.width; x += QUO_HISTORY_BUCKET)
    {
      QuoTime until = time_at (frame, x + QUO_HISTORY_BUCKET);
      guint32 from = low, high = frame->o->n;
      if (frame->view->content.hides_future)
        until = MIN (until, frame->view->interaction.time + 1);
      while (low < high)
        {
          guint32 middle = low + (high - low) / 2;
          if (frame->o->called_at[middle] < until)
            low = middle + 1;
          else
            high = middle;
        }
      quo_strips_add (&strips, frame, x, from, low);
    }
  quo_strips_finish (&strips, frame);
}

/* Draws all operations but those that are to blame. */
void
quo_history_draw_lanes (QuoHistoryFrame *frame)
{
  QuoHistoryDiagram *self = frame->self;
  const QuoView *view = frame->view;
  QuoTrace *trace = quo_run_trace (self->run);

  for (guint32 row = 0; row < frame->shown->len; row++)
    {
      double top = quo_history_lane_top (frame, row) - view->viewport.y;
      double middle = top + frame->lane_height / 2;
      guint32 lane = g_array_index (frame->shown, guint32, row);
      if (top > view->viewport.height || top + frame->lane_height < 0)
        continue;
      g_autofree char *name = quo_history_lane_name (frame, lane);
      guint64 id = trace == NULL ? 0 : quo_thing_id (QUO_THING_PARTICIPANT,
                                                     quo_trace_n_nodes (trace) + self->lanes[lane]);
      if (frame->is_alone)
        draw_person (frame, middle, name, self->lanes[lane], id);
      else
        quo_history_draw_name (frame, middle, name,
                               frame->excerpt != NULL || has_part (frame, lane), id);
      if (frame->excerpt != NULL)
        quo_scene_add_line (frame->scene, QUO_PEN (.style = QUO_STYLE_AXIS), frame->gutter, middle,
                            view->viewport.width - NAME_ROOM, middle);
      else if (row > 0)
        quo_scene_add_line (frame->scene, QUO_PEN (.style = QUO_STYLE_GRID), NAME_ROOM, top,
                            view->viewport.width - NAME_ROOM, top);
      if (frame->is_zoomed || frame->excerpt != NULL)
        continue;
      quo_scene_push_clip (frame->scene, frame->gutter, top, view->viewport.width - frame->gutter,
                           frame->lane_height);
      draw_lane (frame, row);
      quo_scene_pop_clip (frame->scene);
    }
  if (frame->n_hidden > 0)
    draw_others (frame);
}

/* A picture has numbers only where text may refer to them: the card, the label of an edge or of
 * adjoining bars, a lesson, or a sentence about transactions. */
static gboolean
shows_numbers (const QuoHistoryFrame *frame)
{
  /* An argument numbers its arrows instead. */
  if (quo_history_has_argument (frame))
    return FALSE;
  return !frame->view->content.is_picture || frame->card_height > 0 || frame->cites_numbers
         || frame->excerpt == NULL || frame->view->content.staging != NULL
         || (frame->explanation != NULL && frame->explanation->transactions->len > 0);
}

/* Draws the number at the top left corner of a bar, or as near to it as other numbers allow. */
static void
draw_number (QuoHistoryFrame *frame,
             const QuoBox    *box,
             guint32          operation)
{
  int number = shows_numbers (frame) ? quo_history_number (frame, operation) : 0;
  QuoStyle style = operation == frame->verdict->culprit ? frame->wrong : QUO_STYLE_TEXT;
  QuoBox badge = { box->x - 2 - BADGE, box->y - 3 - BADGE, 2 * BADGE, 2 * BADGE };

  for (guint i = 0; number > 0 && i < BADGE_PLACES; i++, badge.x += BADGE / 2)
    {
      if (!quo_labeler_is_free (frame->self->labeler, &badge))
        continue;
      quo_labeler_block (frame->self->labeler, &badge);
      quo_scene_add_ellipse (frame->scene,
                             QUO_PEN (.style = style, .paint = QUO_PAINT_FILL),
                             badge.x + BADGE, badge.y + BADGE, BADGE, BADGE);
      quo_scene_add_printf (frame->scene,
                            QUO_PEN (.style = QUO_STYLE_INVERSE, .font = QUO_FONT_SMALL_STRONG,
                                     .align = QUO_ALIGN_MIDDLE),
                            badge.x + BADGE, badge.y + BADGE + 4, "%d", number);
      return;
    }
}

/* Returns the numbered operation of the same lane that follows (@step 1) or precedes (-1)
 * @operation so closely that separate labels could be confused, or QUO_NO_OPERATION. */
static guint32
find_adjoining (QuoHistoryFrame *frame,
                guint32          operation,
                int              step)
{
  const QuoVerdict *verdict = frame->verdict;
  QuoBox own, other;

  for (guint32 i = 0; i < verdict->n_operations; i++)
    {
      guint32 next = verdict->operations[step > 0 ? i : verdict->n_operations - 1 - i];

      if ((step > 0 ? next <= operation : next >= operation)
          || quo_history_lane (frame, next) != quo_history_lane (frame, operation))
        continue;
      return quo_history_bar (frame, operation, &own) && quo_history_bar (frame, next, &other)
             && ABS (other.x - own.x) < 3 * BADGE && MIN (own.x, other.x) >= frame->gutter
             && MAX (own.x, other.x) <= frame->view->viewport.width
               ? next : QUO_NO_OPERATION;
    }
  return QUO_NO_OPERATION;
}

/* Adjoining bars share the label of the last one, which gives the number of each. */
static char *
blamed_text (QuoHistoryFrame *frame,
             guint32          operation)
{
  GString *all;

  if (find_adjoining (frame, operation, -1) == QUO_NO_OPERATION)
    return quo_history_short_text (frame, operation, TRUE);
  all = g_string_new (NULL);
  for (guint32 i = operation; i != QUO_NO_OPERATION; i = find_adjoining (frame, i, -1))
    {
      g_autofree char *text = quo_history_short_text (frame, i, TRUE);
      g_autofree char *item = g_strdup_printf ("(%d) %s%s", quo_history_number (frame, i), text,
                                               all->len > 0 ? "; " : "");

      g_string_prepend (all, item);
    }
  return g_string_free (all, FALSE);
}

/* Asks for a label inside the bar, else behind, beneath, above or before it. */
static void
label_blamed (QuoHistoryFrame *frame,
              guint32          operation,
              const QuoBox    *box,
              const char      *title)
{
  QuoHistoryDiagram *self = frame->self;
  g_autofree char *whole = blamed_text (frame, operation);
  QuoFont font = frame->is_zoomed ? QUO_FONT_STRONG : QUO_FONT_SMALL_STRONG;
  g_autofree char *text = quo_metrics_fit (self->metrics, font, 0, whole,
                                           frame->view->viewport.width - frame->gutter - 8);
  QuoLabel label = { .text = text, .font = font, .title = title,
                     .style = operation == frame->verdict->culprit ? frame->wrong : QUO_STYLE_TEXT,
                     .id = quo_history_thing (frame, operation) };
  guint group = 1 + quo_count_before (frame->verdict->operations, frame->verdict->n_operations,
                                      sizeof (guint32), operation);
  float width = (float) quo_labels_width (self->labels, &label);
  float height = (float) quo_labels_height (self->labels, font);
  float x = (float) MAX (MIN (box->x, frame->view->viewport.width - width - 3), frame->gutter);
  float middle = box->y + (box->height - height) / 2, below = box->y + box->height + 5;
  float end = box->x + box->width;
  QuoLabelSpot spots[] = {
    { end + 7, middle }, { x, below }, { box->x + BADGE + 2, box->y - height - 5 },
    { end - width, below }, { box->x - width - 12, middle }, { x, below + height + 2 },
    { box->x - width - BADGE - 4, box->y - height - 5 }, { x, box->y - height - BADGE - 5 },
  };
  QuoBox inside = quo_history_label_box (frame, operation, *box);

  if (label_inside (frame, label, &inside, QUO_HISTORY_PRIORITY_BLAMED + 1))
    quo_labeler_group (self->labeler, group, 0);
  /* Among other operations, a label that is further away would seem to belong to one of them. */
  gboolean is_alone = frame->is_zoomed || frame->o->n <= QUO_HISTORY_FEW;
  quo_labels_add (self->labels, QUO_HISTORY_PRIORITY_BLAMED, &label, spots,
                  is_alone ? G_N_ELEMENTS (spots) : 3, 0);
  quo_labeler_group (self->labeler, group, 0);
  quo_labeler_insist (self->labeler);
}

/* Draws the bars of an excerpt, each with its label inside, and then their numbers. */
void
quo_history_draw_excerpt (QuoHistoryFrame *frame)
{
  const QuoExcerpt *excerpt = frame->excerpt;

  for (guint pass = 0; pass < 3; pass++)
    quo_each (const QuoExcerptBar, bar, excerpt->bars)
      {
        g_autofree char *title = quo_history_long_text (frame, bar->operation);
        QuoBox box;

        if (!quo_history_bar (frame, bar->operation, &box))
          continue;
        box.y -= (float) frame->view->viewport.y;
        quo_scene_begin_group (frame->scene, QUO_STYLE_CLIENT,
                               quo_history_thing (frame, bar->operation), title);
        if (pass == 0)
          {
            QuoPen pen = draw_body (frame, bar->operation, &box);

            quo_excerpt_draw_label (frame, bar, pen,
                                    quo_history_label_box (frame, bar->operation, box));
          }
        else if (pass == 1 && quo_history_is_involved (frame, bar->operation))
          draw_number (frame, &box, bar->operation);
        else if (pass == 2)
          quo_labeler_block (frame->self->labeler, &box);
        quo_scene_end_group (frame->scene);
      }
}

/* Draws the fewest operations that break the model, numbered, above all others. */
void
quo_history_draw_blamed (QuoHistoryFrame *frame)
{
  guint32 n = frame->verdict != NULL ? frame->verdict->n_operations : 0;

  /* First the bars, then the numbers on top of them, then the labels around both. */
  for (guint pass = 0; pass < 3; pass++)
    for (guint32 i = 0; i < n; i++)
      {
        guint32 operation = frame->verdict->operations[i];
        QuoBox box;

        if (!quo_history_bar (frame, operation, &box) || is_out_of_range (frame, operation) ||
            box.x + box.width < frame->gutter - 20 || box.x > frame->view->viewport.width)
          continue;
        box.y -= (float) frame->view->viewport.y;
        box.width = MAX (box.width, 14);

        g_autofree char *title = quo_history_long_text (frame, operation);
        quo_scene_begin_group (frame->scene, QUO_STYLE_CLIENT, quo_history_thing (frame, operation),
                               title);
        if (pass == 0)
          draw_body (frame, operation, &box);
        else if (pass == 1)
          draw_number (frame, &box, operation);
        else
          {
            g_array_append_val (frame->bars, box);
            if (find_adjoining (frame, operation, 1) == QUO_NO_OPERATION)
              label_blamed (frame, operation, &box, title);
          }
        quo_scene_end_group (frame->scene);
      }
}

/* Keeps labels off the bars. They count as lines, so that a label can insist on its own bar. The
 * numbers overlap bars, and must have been drawn. */
void
quo_history_block_bars (QuoHistoryFrame *frame)
{
  quo_each (const QuoBox, box, frame->bars)
    {
      double half = MIN (box->width, box->height) / 2;

      if (box->width > box->height)
        quo_labeler_block_line (frame->self->labeler, box->x + half, box->y + half,
                                box->x + box->width - half, box->y + half, 2 * half);
      else
        quo_labeler_block_line (frame->self->labeler, box->x + half, box->y + half, box->x + half,
                                box->y + box->height - half, 2 * half);
    }
}

/* Marks the selected operation where it is in a crowd that is drawn as a strip. */
void
quo_history_draw_selected (QuoHistoryFrame *frame)
{
  guint32 operation = quo_history_find_selected (frame);
  QuoBox box;

  if (operation == QUO_NO_OPERATION || !quo_history_bar (frame, operation, &box) ||
      box.width > SELECTED_LEAST || quo_history_is_involved (frame, operation))
    return;
  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = QUO_STYLE_SELECTION, .paint = QUO_PAINT_FILL,
                                    .id = quo_history_thing (frame, operation)),
                           box.x - 1, box.y - 4 - frame->view->viewport.y, MAX (box.width, 3),
                           box.height + 8, 1);
}
