/* SPDX-License-Identifier: LGPL-2.1-or-later */

/*
 * Lanes and their operations. Where operations stand too close to be told apart they
 * become a strip, darker where there are more. Those that are to blame are drawn by
 * themselves and never merge.
 */

#include "diagram/history/history-private.h"

#include "diagram/shared/lookup.h"
#include "check/explanation.h"
#include "history/origin.h"
#include "sim/describe.h"

#include <glib/gi18n-lib.h>
#include <math.h>

#define MERGED      3.0  /* px between calls: nearer ones are a strip */
#define PADDING     10.0 /* of a text inside its bar */
#define NAME_ROOM   14.0
#define BADGE       9.0
#define BADGE_PLACES 24
#define VALUE_CHARS 24
#define SELECTED_LEAST 6.0 /* px of a bar whose outline says that it is selected */
#define WITH_CAPTIONS 50.0 /* px of a lane with room beneath its bars */

static void
add_value (QuoHistory *history,
           QuoValue    value,
           GString    *out)
{
  g_autoptr(GString) text = g_string_new (NULL);

  quo_history_describe_value (history, value, text);
  if (g_utf8_strlen (text->str, -1) > VALUE_CHARS)
    {
      char *cut = g_utf8_offset_to_pointer (text->str, VALUE_CHARS - 1);
      g_string_truncate (text, (gsize) (cut - text->str));
      g_string_append (text, "…");
    }
  g_string_append (out, text->str);
}

/* Whether sentences name @key as in "key 3", so that it is not mistaken for a value. */
static gboolean
is_numeric_key (QuoHistory *history,
                QuoValue    key)
{
  const char *text = (key & QUO_VALUE_LIST) == 0 ? quo_history_text (history, key) : NULL;

  return text != NULL && g_ascii_isdigit (text[text[0] == '-']);
}

static void
add_key (QuoHistory *history,
         QuoValue    key,
         GString    *out)
{
  g_autoptr(GString) text = g_string_new (NULL);

  add_value (history, key, text);
  g_string_append_printf (out, is_numeric_key (history, key) ? _("key %s") : "%s", text->str);
}

static void
add_action (QuoHistoryDiagram *self,
            guint32            operation,
            GString           *out)
{
  QuoHistory *history = self->history;
  const QuoOperations *o = quo_history_operations (history);
  gboolean has_number = o->n_parts[operation] == 0 && is_numeric_key (history, o->key[operation]);
  g_autofree char *steps = NULL;

  if (self->has_requests)
    {
      quo_requests_describe (quo_run_trace (self->run), o->call_event[operation], out);
      return;
    }
  for (guint32 i = 0; i < o->n_parts[operation]; i++)
    has_number |= is_numeric_key (history,
                                  quo_history_parts (history)->key[o->first_part[operation] + i]);
  if (!has_number)
    {
      quo_history_describe (history, operation, out);
      return;
    }
  steps = quo_describe_steps (history, operation);
  g_string_append (out, steps);
}

/* Whether the client took the answer from a fallback, which is read then. */
static gboolean
read_fallback (const QuoHistoryFrame *frame,
               guint32                operation,
               QuoEvent              *ret_fallback)
{
  QuoTrace *trace = quo_run_trace (frame->self->run);
  guint32 end = frame->o->return_event[operation];

  return trace != NULL && end != QUO_NO_EVENT && quo_read_fallback (trace, end, ret_fallback);
}

/* "x → 10 (cache, up to 950 ms old)" */
static void
add_fallback (const QuoHistoryFrame *frame,
              guint32                operation,
              GString               *out)
{
  QuoEvent fallback;

  if (!read_fallback (frame, operation, &fallback))
    return;
  g_string_append (out, " (");
  quo_describe_fallback (quo_run_trace (frame->self->run), &fallback, out);
  g_string_append_c (out, ')');
}

/* The text of a bar, as in "x = 2" or "x → 1". */
static char *
short_text (const QuoHistoryFrame *frame,
            guint32                operation,
            gboolean               has_fallback)
{
  QuoHistory *history = frame->self->history;
  const QuoOperations *o = frame->o;
  GString *text = g_string_new (NULL);

  /* The result is still in the hidden future. */
  if (o->end[operation] != QUO_RANK_NEVER && quo_history_is_open (frame, operation))
    return g_string_free (g_string_append (text, "…"), FALSE);
  /* A violation has room for the verbs. */
  if (frame->is_zoomed && o->kind[operation] == QUO_OPERATION_READ)
    g_string_printf (text, "%s ", _("read"));
  else if (frame->is_zoomed && o->kind[operation] == QUO_OPERATION_WRITE)
    g_string_printf (text, "%s ", _("write"));
  else if (frame->is_zoomed && o->kind[operation] == QUO_OPERATION_CAS)
    g_string_append (text, "CAS ");
  switch ((QuoOperationKind) o->kind[operation])
    {
    case QUO_OPERATION_READ:
    case QUO_OPERATION_WRITE:
      /* A file with one register does not name it. */
      if (o->key[operation] != QUO_VALUE_NONE)
        {
          add_key (history, o->key[operation], text);
          g_string_append_c (text, ' ');
        }
      g_string_append (text, o->kind[operation] == QUO_OPERATION_READ ? "→ " : "= ");
      add_value (history, o->kind[operation] == QUO_OPERATION_READ ? o->result[operation]
                                                                   : o->argument[operation],
                 text);
      break;
    case QUO_OPERATION_CAS:
      if (o->key[operation] != QUO_VALUE_NONE)
        {
          add_key (history, o->key[operation], text);
          g_string_append (text, ": ");
        }
      add_value (history, o->expected[operation], text);
      g_string_append (text, " ⇒ ");
      add_value (history, o->argument[operation], text);
      break;
    case QUO_OPERATION_DIFFERS:
    case QUO_OPERATION_ADD:
    case QUO_OPERATION_REMOVE:
    case QUO_OPERATION_APPEND:
    case QUO_OPERATION_INCREMENT:
    case QUO_OPERATION_DECREMENT:
    case QUO_OPERATION_ENQUEUE:
    case QUO_OPERATION_DEQUEUE:
    case QUO_OPERATION_ACQUIRE:
    case QUO_OPERATION_RELEASE:
    case QUO_OPERATION_TRANSACTION:
    case QUO_N_OPERATION_KINDS:
    default:
      add_action (frame->self, operation, text);
    }
  if (has_fallback)
    add_fallback (frame, operation, text);
  if (quo_history_node (history, operation) != NULL)
    g_string_append_printf (text, " @%s", quo_history_node (history, operation));
  return g_string_free (text, FALSE);
}

/* The text for the tooltip and for screen readers. */
static char *
long_text (const QuoHistoryFrame *frame,
           guint32                operation)
{
  const QuoOperations *o = frame->o;
  int number = quo_history_number (frame, operation);
  GString *text = g_string_new (quo_history_process_label (frame->self->history,
                                                           o->process[operation]));

  g_string_append (text, ": ");
  if (o->end[operation] != QUO_RANK_NEVER && quo_history_is_open (frame, operation))
    return g_string_free (g_string_append (text, _("operation in progress")), FALSE);
  add_action (frame->self, operation, text);
  if (o->outcome[operation] == QUO_OUTCOME_REFUSED)
    g_string_append_printf (text, ", %s", _("failed"));
  if (o->outcome[operation] == QUO_OUTCOME_UNKNOWN)
    g_string_append_printf (text, ", %s", _("no response"));
  add_fallback (frame, operation, text);
  if (quo_history_node (frame->self->history, operation) != NULL)
    g_string_append_printf (text, _(", node %s"),
                            quo_history_node (frame->self->history, operation));
  if (frame->self->has_times)
    {
      g_autofree char *from = quo_time_format_short (o->called_at[operation], 6);
      g_string_append_printf (text, ", %s", from);
      if (o->end[operation] != QUO_RANK_NEVER)
        {
          g_autofree char *to = quo_time_format_short (o->returned_at[operation], 6);
          g_string_append_printf (text, " – %s", to);
        }
    }
  if (number > 0)
    g_string_append_printf (text, _(", operation %d of the violation"), number);
  return g_string_free (text, FALSE);
}

static gboolean
is_read (const QuoHistoryFrame *frame,
         guint32                operation)
{
  return frame->o->kind[operation] == QUO_OPERATION_READ ||
         frame->o->kind[operation] == QUO_OPERATION_DIFFERS ||
         frame->o->kind[operation] == QUO_OPERATION_DEQUEUE;
}

/* An operation that never returned is open on the right. */
static void
draw_outline (QuoHistoryFrame *frame,
              const QuoBox    *box,
              const QuoPen    *pen)
{
  float right = box->x + box->width, bottom = box->y + box->height;
  QuoPoint points[4] = { { right, box->y }, { box->x, box->y }, { box->x, bottom },
                         { right, bottom } };
  QuoPen line = *pen;

  line.paint = QUO_PAINT_STROKE;
  quo_scene_add_polyline (frame->scene, &line, points, 4);
}

/* Asks for a label in the middle of a bar. Returns FALSE if the bar is too short. */
static gboolean
label_inside (QuoHistoryFrame *frame,
              QuoLabel         label,
              const QuoBox    *box,
              int              priority)
{
  QuoLabels *labels = frame->self->labels;
  double width = quo_labels_width (labels, &label);
  double left = MAX (box->x, frame->self->gutter);
  double right = MIN (box->x + box->width, frame->view->width - 2);
  QuoLabelSpot spot = { (left + right - width) / 2,
                        box->y + (box->height - quo_labels_height (labels, label.font)) / 2 };

  if (width + PADDING - 2 > right - left)
    return FALSE;
  label.is_bare = TRUE;
  quo_labels_add (labels, priority, &label, &spot, 1, 0);
  return TRUE;
}

/* Asks for a label inside a bar, or behind it up to @room. */
static void
label_bar (QuoHistoryFrame *frame,
           QuoLabel         label,
           const QuoBox    *box,
           double           room)
{
  QuoLabels *labels = frame->self->labels;
  QuoLabelSpot spot = { box->x + box->width + 3,
                        box->y + (box->height - quo_labels_height (labels, label.font)) / 2 };

  if (label_inside (frame, label, box, QUO_HISTORY_PRIORITY_OPERATION) ||
      quo_labels_width (labels, &label) + 6 > room)
    return;
  label.style = QUO_STYLE_TEXT_MUTED;
  label.is_bare = TRUE;
  quo_labels_add (labels, QUO_HISTORY_PRIORITY_OPERATION, &label, &spot, 1, 0);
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

/* @room is the free space behind the bar, px. */
static void
draw_bar (QuoHistoryFrame *frame,
          guint32          operation,
          const QuoBox    *box,
          double           room)
{
  gboolean is_open = quo_history_is_open (frame, operation);
  gboolean hollow = is_read (frame, operation);
  QuoEvent fallback;
  gboolean has_fallback = !is_open && read_fallback (frame, operation, &fallback);
  QuoOperationOutcome outcome = quo_history_shown_outcome (frame, operation);
  QuoBox inside = quo_history_label_box (frame, operation, *box);
  QuoStyle style = has_fallback || outcome == QUO_OUTCOME_UNKNOWN ? QUO_STYLE_WARN
                   : outcome == QUO_OUTCOME_REFUSED ? QUO_STYLE_NODE_DOWN
                   : hollow ? QUO_STYLE_CLIENT : QUO_STYLE_INFO;
  g_autofree char *title = long_text (frame, operation);
  g_autofree char *text = NULL;
  guint64 id = quo_history_thing (frame, operation);

  quo_scene_begin_group (frame->scene, style, id, title);
  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = style, .paint = is_open ? QUO_PAINT_WASH
                                                                     : QUO_PAINT_AUTO),
                           box->x, box->y, box->width, box->height, is_open ? 0 : 4);
  if (is_open)
    draw_outline (frame, box, QUO_PEN (.style = style, .dash = QUO_DASH_DASHED));
  quo_history_draw_sign (frame, operation, box,
                         outcome == QUO_OUTCOME_REFUSED ? QUO_STYLE_TEXT : style);
  if (id == frame->view->selected)
    quo_scene_add_rectangle (frame->scene,
                             QUO_PEN (.style = QUO_STYLE_SELECTION,
                                      .paint = QUO_PAINT_STROKE),
                             box->x - 3, box->y - 3, box->width + 6, box->height + 6, 6);
  if (box->width + room > 18)
    {
      text = short_text (frame, operation, TRUE);
      if (has_fallback && quo_metrics_get_width (frame->self->metrics, QUO_FONT_SMALL, 0,
                                                 text) + PADDING > MAX (box->width, room))
        {
          g_free (text);
          text = short_text (frame, operation, FALSE);
          label_fallback (frame, &fallback, box, id);
        }
      label_bar (frame, (QuoLabel) { .text = text, .font = QUO_FONT_SMALL, .id = id, .title = title,
                                     .style = hollow || outcome != QUO_OUTCOME_OK
                                                ? QUO_STYLE_TEXT : QUO_STYLE_INFO },
                 &inside, room);
    }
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

static void
draw_lane (QuoHistoryFrame *frame,
           guint32          row)
{
  QuoHistoryDiagram *self = frame->self;
  const QuoOperations *o = frame->o;
  guint32 lane = g_array_index (frame->shown, guint32, row), end = self->starts[lane + 1];
  double y = frame->lanes_y + (row + 0.5) * frame->lane_height - frame->view->y;
  guint32 at = quo_history_first (self, lane, 0, time_at (frame, self->gutter));
  QuoStrips strips = { .index = &self->by_lane, .y = y };

  /* An operation that began left of the view may reach into it. */
  at -= at > self->starts[lane];
  while (at < end)
    {
      guint32 operation = self->operations[at];
      double x = quo_history_x (frame, o->called_at[operation]);
      double next = at + 1 < end
                      ? quo_history_x (frame, o->called_at[self->operations[at + 1]])
                      : frame->view->width;
      QuoBox box;
      if (x > frame->view->width ||
          (frame->view->hides_future && o->called_at[operation] > frame->view->time))
        break;
      if (next - x < MERGED)
        {
          guint32 after
            = quo_history_first (self, lane, at + 1, time_at (frame, x + QUO_HISTORY_BUCKET));
          /* The last operation of a burst may be long. It keeps its bar then. */
          if (after > at + 1 && quo_history_bar (frame, self->operations[after - 1], &box)
              && box.width > 3 * QUO_HISTORY_BUCKET)
            after--;
          quo_strips_add (&strips, frame, x, at, after);
          at = after;
          continue;
        }
      if (quo_history_number (frame, operation) == 0 &&
          quo_history_bar (frame, operation, &box))
        {
          box.y -= (float) frame->view->y;
          draw_bar (frame, operation, &box, next - box.x - box.width - 4);
        }
      at++;
    }
  quo_strips_finish (&strips, frame);
}

static gboolean
has_part (QuoHistoryFrame *frame,
          guint32          process)
{
  for (guint32 i = 0; frame->verdict != NULL && i < frame->verdict->n_operations; i++)
    if (frame->o->process[frame->verdict->operations[i]] == process)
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
                                           frame->self->gutter - NAME_ROOM - 4);

  quo_scene_add_text (frame->scene,
                      QUO_PEN (.style = is_strong ? QUO_STYLE_TEXT_STRONG : QUO_STYLE_TEXT,
                               .font = font, .id = id, .title = id != 0 ? name : NULL),
                      NAME_ROOM, y + 5, text);
}

/* All operations of the lanes that are left out, as one strip. */
static void
draw_others (QuoHistoryFrame *frame)
{
  double y = frame->lanes_y + (frame->shown->len + 0.5) * frame->lane_height
             - frame->view->y;
  g_autofree char *name
    = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u more client", "%u more clients",
                                    frame->n_hidden), frame->n_hidden);
  QuoStrips strips = { .index = &frame->self->by_call, .y = y };
  guint32 low = 0;

  quo_history_draw_name (frame, y, name, FALSE, 0);
  for (double x = frame->self->gutter; x < frame->view->width; x += QUO_HISTORY_BUCKET)
    {
      QuoTime until = time_at (frame, x + QUO_HISTORY_BUCKET);
      guint32 from = low, high = frame->o->n;
      if (frame->view->hides_future)
        until = MIN (until, frame->view->time + 1);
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
      double top = frame->lanes_y + row * frame->lane_height - view->y;
      guint32 process = self->lanes[g_array_index (frame->shown, guint32, row)];
      if (top > view->height || top + frame->lane_height < 0)
        continue;
      if (row > 0)
        quo_scene_add_line (frame->scene, QUO_PEN (.style = QUO_STYLE_GRID), NAME_ROOM, top,
                            view->width - NAME_ROOM, top);
      quo_history_draw_name (
        frame, top + frame->lane_height / 2, quo_history_process_label (self->history, process),
        has_part (frame, process),
        trace == NULL
          ? 0 : quo_thing_id (QUO_THING_PARTICIPANT, quo_trace_n_nodes (trace) + process));
      if (frame->is_zoomed)
        continue;
      quo_scene_push_clip (frame->scene, self->gutter, top, view->width - self->gutter,
                           frame->lane_height);
      draw_lane (frame, row);
      quo_scene_pop_clip (frame->scene);
    }
  if (frame->n_hidden > 0)
    draw_others (frame);
}

/* Draws the number at the top left corner of a bar, or as near to it as other numbers allow. */
static void
draw_number (QuoHistoryFrame *frame,
             const QuoBox    *box,
             int              number)
{
  QuoBox badge = { box->x - 2 - BADGE, box->y - 3 - BADGE, 2 * BADGE, 2 * BADGE };

  for (guint i = 0; i < BADGE_PLACES; i++, badge.x += BADGE / 2)
    {
      if (!quo_labeler_is_free (frame->self->labeler, &badge))
        continue;
      quo_labeler_block (frame->self->labeler, &badge);
      quo_scene_add_ellipse (frame->scene,
                             QUO_PEN (.style = QUO_STYLE_BAD, .paint = QUO_PAINT_FILL),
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
          || frame->o->process[next] != frame->o->process[operation])
        continue;
      return quo_history_bar (frame, operation, &own) && quo_history_bar (frame, next, &other)
             && ABS (other.x - own.x) < 3 * BADGE && MIN (own.x, other.x) >= frame->self->gutter
             && MAX (own.x, other.x) <= frame->view->width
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
    return short_text (frame, operation, TRUE);
  all = g_string_new (NULL);
  for (guint32 i = operation; i != QUO_NO_OPERATION; i = find_adjoining (frame, i, -1))
    {
      g_autofree char *text = short_text (frame, i, TRUE);
      g_autofree char *item = g_strdup_printf ("(%d) %s%s", quo_history_number (frame, i), text,
                                               all->len > 0 ? "; " : "");

      g_string_prepend (all, item);
    }
  return g_string_free (all, FALSE);
}

/* In a violation, only a write that succeeded is filled. */
static gboolean
is_hollow (const QuoHistoryFrame *frame,
           guint32                operation)
{
  return is_read (frame, operation)
         || quo_history_shown_outcome (frame, operation) != QUO_OUTCOME_OK;
}

/* Asks for a label inside the bar, else behind, beneath, before or above it. */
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
                                           frame->view->width - self->gutter - 8);
  QuoLabel label = { .text = text, .font = font, .title = title,
                     .style = is_hollow (frame, operation) ? QUO_STYLE_BAD : QUO_STYLE_INVERSE,
                     .id = quo_history_thing (frame, operation) };
  guint group = (guint) quo_history_number (frame, operation);
  float width = (float) quo_labels_width (self->labels, &label);
  float height = (float) quo_labels_height (self->labels, font);
  float x = (float) MAX (MIN (box->x, frame->view->width - width - 3), self->gutter);
  float middle = box->y + (box->height - height) / 2, below = box->y + box->height + 5;
  float end = box->x + box->width;
  QuoLabelSpot spots[] = {
    { end + 7, middle }, { x, below }, { end - width, below }, { box->x - width - 12, middle },
    { box->x + BADGE + 2, box->y - height - 5 }, { x, below + height + 2 },
    { box->x - width - BADGE - 4, box->y - height - 5 }, { x, box->y - height - BADGE - 5 },
  };
  QuoBox inside = quo_history_label_box (frame, operation, *box);

  if (label_inside (frame, label, &inside, QUO_HISTORY_PRIORITY_BLAMED + 1))
    {
      quo_labeler_group (self->labeler, group, 0);
      quo_labeler_insist (self->labeler);
    }
  label.style = QUO_STYLE_BAD;
  /* Among other operations, a label that is further away would seem to belong to one of them. */
  gboolean is_alone = frame->is_zoomed || frame->o->n <= QUO_HISTORY_FEW;
  quo_labels_add (self->labels, QUO_HISTORY_PRIORITY_BLAMED, &label, spots,
                  is_alone ? G_N_ELEMENTS (spots) : 2, 0);
  quo_labeler_group (self->labeler, group, 0);
  quo_labeler_insist (self->labeler);
}

static void
draw_blamed_bar (QuoHistoryFrame *frame,
                 guint32          operation,
                 const QuoBox    *box)
{
  gboolean hollow = is_hollow (frame, operation);
  gboolean is_selected = quo_history_thing (frame, operation) == frame->view->selected;

  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = is_selected ? QUO_STYLE_SELECTION : QUO_STYLE_BAD,
                                    .paint = is_selected ? QUO_PAINT_AUTO : QUO_PAINT_WASH),
                           box->x - 4, box->y - 4, box->width + 8, box->height + 8, 7);
  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = hollow ? QUO_STYLE_PANEL : QUO_STYLE_BAD,
                                    .paint = hollow ? QUO_PAINT_WASH : QUO_PAINT_FILL),
                           box->x, box->y, box->width, box->height, 4);
  if (quo_history_is_open (frame, operation))
    draw_outline (frame, box, QUO_PEN (.style = QUO_STYLE_BAD, .dash = QUO_DASH_DASHED));
  else
    quo_scene_add_rectangle (frame->scene,
                             QUO_PEN (.style = QUO_STYLE_BAD, .paint = QUO_PAINT_STROKE,
                                      .width = 2),
                             box->x, box->y, box->width, box->height, 4);
  quo_history_draw_sign (frame, operation, box, QUO_STYLE_BAD);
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

        if (!quo_history_bar (frame, operation, &box) ||
            box.x + box.width < frame->self->gutter - 20 || box.x > frame->view->width)
          continue;
        box.y -= (float) frame->view->y;
        box.width = MAX (box.width, 14);

        g_autofree char *title = long_text (frame, operation);
        quo_scene_begin_group (frame->scene, QUO_STYLE_BAD, quo_history_thing (frame, operation),
                               title);
        if (pass == 0)
          draw_blamed_bar (frame, operation, &box);
        else if (pass == 1)
          draw_number (frame, &box, quo_history_number (frame, operation));
        else
          {
            double y = box.y + box.height / 2;

            quo_labeler_block_line (frame->self->labeler, box.x + MIN (box.width, box.height) / 2, y,
                                    box.x + box.width - MIN (box.width, box.height) / 2, y,
                                    MIN (box.width, box.height));
            if (find_adjoining (frame, operation, 1) == QUO_NO_OPERATION)
              label_blamed (frame, operation, &box, title);
          }
        quo_scene_end_group (frame->scene);
      }
}

/* The operation whose call is selected; calls are in order. */
guint32
quo_history_find_selected (const QuoHistoryFrame *frame)
{
  guint64 index = quo_thing_index (frame->view->selected);

  if (quo_thing_kind (frame->view->selected) == QUO_THING_OPERATION)
    return index < frame->o->n ? (guint32) index : QUO_NO_OPERATION;
  if (quo_thing_kind (frame->view->selected) != QUO_THING_EVENT ||
      quo_run_trace (frame->self->run) == NULL)
    return QUO_NO_OPERATION;
  /* Updates of the initial state come first, and have no event. */
  guint low = 0;
  while (low < frame->o->n && frame->o->call_event[low] == QUO_NO_EVENT)
    low++;
  if (low < frame->o->n)
    low += quo_count_before (frame->o->call_event + low, frame->o->n - low, sizeof (guint32),
                             index);
  return low < frame->o->n && frame->o->call_event[low] == index ? low : QUO_NO_OPERATION;
}

/* Marks the selected operation where it is in a crowd that is drawn as a strip. */
void
quo_history_draw_selected (QuoHistoryFrame *frame)
{
  guint32 operation = quo_history_find_selected (frame);
  QuoBox box;

  if (operation == QUO_NO_OPERATION || !quo_history_bar (frame, operation, &box) ||
      box.width > SELECTED_LEAST || quo_history_number (frame, operation) > 0)
    return;
  quo_scene_add_rectangle (frame->scene,
                           QUO_PEN (.style = QUO_STYLE_SELECTION, .paint = QUO_PAINT_FILL,
                                    .id = quo_history_thing (frame, operation)),
                           box.x - 1, box.y - 4 - frame->view->y, MAX (box.width, 3),
                           box.height + 8, 1);
}
