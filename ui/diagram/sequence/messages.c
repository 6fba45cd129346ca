/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The arrows of a sequence diagram, or their density where they are too many. */

#include "diagram/sequence/sequence-private.h"

#include "diagram/shared/lookup.h"

#include <glib/gi18n-lib.h>
#include <math.h>
#include <string.h>

#define CROSSING_MAX   600
#define DENSITY_RECTS  3000
#define DENSITY_SAMPLE 48
#define COPIES_AHEAD   256 /* events below the view that are searched for duplicates */
#define INVOKES_BEHIND 64  /* operations that are searched for the one that a response ends */
#define SEEN_MIN       6.0 /* px of an arrow that must be in sight for it to have a label */
#define CROSS_SIZE     9.0
#define SHARE_MIN      0.3 /* of its way that a picture draws of a message in flight */
#define SHARE_MAX      0.9
#define DOT_CLEARANCE  0.3 /* columns between its dot and a lifeline that it passes */
#define DROP_MIN       8.0
#define HEAD_CORE      3.0f /* px of an arrowhead that no label covers */
#define COPY_SAG       14.0

static void
end_lost (const QuoSequenceFrame *frame,
          guint32                 arrival,
          QuoArrow               *arrow)
{
  QuoTrace *trace = frame->self->trace;
  QuoEvent loss;

  quo_trace_read (trace, arrival, &loss);
  arrow->is_lost = TRUE;
  arrow->loss = quo_describe_loss (trace, &loss);
  arrow->head = QUO_HEAD_CROSS;
  if (frame->rows.is_sketch)
    return;
  double share = quo_trace_index_lost_at (frame->self->index, &loss);
  double way = arrow->x2 - arrow->x1, wall;
  /* The cross must be nearer to the recipient than to any lifeline that the arrow passes. */
  double last_gap = frame->spacing - 2 * (QUO_SEQUENCE_STRIP + 1.5);
  if (last_gap > 0 && fabs (way) > frame->spacing)
    share = 1 - MIN (1 - share, 0.3) * last_gap / fabs (way);
  if (loss.what == QUO_LOSS_CUT && quo_sequence_hit_wall (frame, arrival, arrow, &wall))
    share = (wall - arrow->x1) / way;
  /* A message that is lost at once still gets a slope. */
  if (arrow->y2 - arrow->y1 < 4)
    arrow->y2 = arrow->y1 + MAX (4, 0.8 * (frame->rows.is_to_scale
                                             ? 14 : frame->rows.row_height) * share);
  arrow->x2 = arrow->x1 + way * share;
}

/* Returns @share of @arrow, moved off the lifelines between its ends: a dot there would look
 * like a delivery. */
static double
avoid_lifelines (const QuoSequenceFrame *frame,
                 const QuoArrow         *arrow,
                 double                  share)
{
  double length = fabs (arrow->x2 - arrow->x1) / frame->spacing;
  double start = (QUO_SEQUENCE_STRIP + 1.5) / frame->spacing;
  double at = start + share * length, lifeline = round (at);

  if (arrow->is_loop || lifeline <= start || lifeline >= start + length ||
      fabs (at - lifeline) >= DOT_CLEARANCE)
    return share;
  return CLAMP ((lifeline + copysign (DOT_CLEARANCE, at - lifeline) - start) / length, 0, 1);
}

/* Ends the arrow at the time shown, without revealing whether it will arrive. */
static void
end_in_flight (const QuoSequenceFrame *frame,
               guint32                 arrival,
               QuoArrow               *arrow)
{
  QuoArrow whole = *arrow;

  whole.y2 = quo_sequence_y (frame, arrival);
  if (quo_trace_kind (frame->self->trace, arrival) == QUO_EVENT_LOSE)
    end_lost (frame, arrival, &whole);

  double share = CLAMP ((frame->now - whole.y1) / MAX (whole.y2 - whole.y1, 1e-3), 0, 1);
  arrow->y2 = whole.y1 + (whole.y2 - whole.y1) * share;
  /* In a picture, even a message that has just left needs an arrow for its label. */
  if (frame->view->is_picture)
    {
      QuoTrace *trace = frame->self->trace;
      QuoTime sent = quo_trace_time (trace, quo_trace_cause (trace, arrival));

      share = SHARE_MIN + (SHARE_MAX - SHARE_MIN) * (double) (frame->view->time - sent)
                          / (double) MAX (quo_trace_time (trace, arrival) - sent, 1);
      if (quo_view_ends_at_time (frame->view))
        share = avoid_lifelines (frame, &whole, share);
      arrow->goal_x = arrow->x2;
      arrow->goal_y = MAX (quo_view_ends_at_time (frame->view) ? frame->now : arrow->y2,
                           whole.y1 + DROP_MIN);

      double way = arrow->is_loop ? 1 : share * (whole.x2 - whole.x1) / (arrow->x2 - whole.x1);

      arrow->y2 = whole.y1 + (arrow->goal_y - whole.y1) * way;
    }
  arrow->x2 = whole.x1 + (whole.x2 - whole.x1) * share;
  arrow->head = QUO_HEAD_DOT;
  arrow->is_in_flight = TRUE;
}

/* The arrows of an operation take its client's colour, but a response with a value takes the
 * colour of the value's writer. */
static guint
operation_tint (const QuoSequenceFrame *frame,
                const QuoEvent         *send)
{
  QuoSequence *self = frame->self;
  guint32 end = send->peer + 1;
  guint n;
  const guint32 *invokes = quo_trace_index_marks (self->index, QUO_EVENT_INVOKE, &n);

  if (send->what == QUO_MESSAGE_REQUEST)
    return quo_sequence_client_tint (self, send->node);
  if (send->peer == QUO_NO_EVENT || end >= quo_trace_length (self->trace) ||
      quo_trace_kind (self->trace, end) != QUO_EVENT_RETURN)
    return QUO_TINT_NEUTRAL;
  n = quo_count_before (invokes, n, sizeof *invokes, end);
  for (guint i = n; i-- > 0 && n - i < INVOKES_BEHIND;)
    if (quo_trace_peer (self->trace, invokes[i]) == end)
      {
        QuoEvent call, result;

        quo_trace_read (self->trace, invokes[i], &call);
        quo_trace_read (self->trace, end, &result);
        if (call.what != QUO_OP_READ)
          return quo_sequence_client_tint (self, send->to);
        if (result.what == QUO_STATUS_OK)
          return quo_writers_trace_tint (self->writers, call.values[1], result.values[1]);
      }
  return QUO_TINT_NEUTRAL;
}

/**
 * quo_sequence_arrow:
 * @send: a message
 * @arrival: its delivery or loss; %QUO_NO_EVENT when it is still under way
 * @ret_arrow: (out): how it is drawn
 *
 * Returns: FALSE when it cannot be seen
 */
gboolean
quo_sequence_arrow (const QuoSequenceFrame *frame,
                    guint32                 send,
                    guint32                 arrival,
                    QuoArrow               *ret_arrow)
{
  QuoSequence *self = frame->self;
  const QuoPalette *palette = quo_trace_index_palette (self->index);
  guint n_all = quo_trace_n_nodes (self->trace) + quo_trace_n_clients (self->trace);
  QuoEvent event;

  quo_trace_read (self->trace, send, &event);
  if (send >= frame->n_past || event.node >= n_all || event.to >= n_all ||
      self->column_of[event.node] == G_MAXUINT || self->column_of[event.to] == G_MAXUINT)
    return FALSE;
  guint left = MIN (self->column_of[event.node], self->column_of[event.to]);
  guint right = MAX (self->column_of[event.node], self->column_of[event.to]);
  if (right < frame->column_from || left >= frame->column_to)
    return FALSE;

  const QuoMessageSpec *spec = quo_declaration_message (palette->declaration, event.what);
  QuoArrow arrow = {
    .x1 = quo_sequence_x (frame, event.node),
    .x2 = quo_sequence_x (frame, event.to),
    .y1 = quo_sequence_y (frame, send),
    .style = spec->is_reply ? QUO_STYLE_MESSAGE_REPLY : QUO_STYLE_MESSAGE,
    .head = spec->is_reply ? QUO_HEAD_OPEN : QUO_HEAD_FILLED,
    .tint = event.what >= QUO_MESSAGE_REQUEST ? operation_tint (frame, &event)
            : spec->is_reply ? QUO_TINT_NEUTRAL : quo_palette_message_tint (palette, &event),
    .is_faint = quo_sequence_is_faint (frame, send),
    .is_duplicate = arrival != QUO_NO_EVENT && arrival != event.peer,
    .is_loop = event.node == event.to,
  };
  double pad = arrow.x2 >= arrow.x1 ? QUO_SEQUENCE_STRIP + 1.5 : -QUO_SEQUENCE_STRIP - 1.5;
  arrow.x1 += pad;
  arrow.x2 += arrow.is_loop ? pad : -pad;
  if (arrow.is_duplicate)
    {
      arrow.style = QUO_STYLE_WARN;
      arrow.tint = QUO_TINT_NEUTRAL;
    }
  if (arrival != QUO_NO_EVENT && arrival >= frame->n_past)
    end_in_flight (frame, arrival, &arrow);
  else if (arrival != QUO_NO_EVENT)
    {
      arrow.y2 = quo_sequence_y (frame, arrival);
      if (quo_trace_kind (self->trace, arrival) == QUO_EVENT_LOSE)
        end_lost (frame, arrival, &arrow);
    }
  else
    {
      /* The message is still under way when the run ends. */
      arrow.head = QUO_HEAD_NONE;
      arrow.x2 = arrow.x1 + (arrow.x2 - arrow.x1) * 0.4;
      arrow.y2 = arrow.y1 + 12;
    }
  *ret_arrow = arrow;
  return arrow.y2 >= frame->head - 12 && arrow.y1 <= frame->view->height + 12;
}

/* A cramped label may cross a line, but not an arrowhead. */
static void
block_head (QuoLabeler     *labeler,
            const QuoArrow *arrow)
{
  double dx = arrow->x2 - arrow->x1, dy = arrow->y2 - arrow->y1;
  double back = HEAD_CORE / MAX (hypot (dx, dy), HEAD_CORE);

  quo_labeler_block (labeler, &(QuoBox) { (float) (arrow->x2 - back * dx - HEAD_CORE / 2),
                                          (float) (arrow->y2 - back * dy - HEAD_CORE / 2),
                                          HEAD_CORE, HEAD_CORE });
}

/* Keeps other labels off the arrow of @send. */
static void
block_arrow (QuoLabeler     *labeler,
             guint32         send,
             const QuoArrow *arrow)
{
  QuoBox cross = { (float) arrow->x2 - 6, (float) arrow->y2 - 6, 12, 12 };

  if (arrow->is_lost)
    quo_labeler_block (labeler, &cross);
  quo_labeler_set_owner (labeler, send + 1);
  quo_labeler_block_line (labeler, arrow->x1, arrow->y1, arrow->x2, arrow->y2, 1);
  quo_labeler_set_owner (labeler, 0);
}

static void
add_arrow (QuoSequenceFrame *frame,
           const QuoArrow   *arrow,
           const QuoPen     *pen)
{
  /* A duplicate sags, because it may arrive together with the original. */
  if (arrow->is_duplicate && !arrow->is_loop)
    {
      double dx = (arrow->x2 - arrow->x1) / 3, dy = (arrow->y2 - arrow->y1) / 3;
      QuoPoint curve[4] = {
        { (float) arrow->x1, (float) arrow->y1 },
        { (float) (arrow->x1 + dx), (float) (arrow->y1 + dy + COPY_SAG) },
        { (float) (arrow->x2 - dx), (float) (arrow->y2 - dy + COPY_SAG) },
        { (float) arrow->x2, (float) arrow->y2 }
      };
      quo_scene_add_curve (frame->scene, pen, curve);
      return;
    }
  if (!arrow->is_loop)
    {
      quo_scene_add_line (frame->scene, pen, arrow->x1, arrow->y1, arrow->x2, arrow->y2);
      return;
    }
  double end = MAX (arrow->y2, arrow->y1 + 8);
  QuoPoint points[4] = {
    { (float) arrow->x1, (float) arrow->y1 },
    { (float) (arrow->x1 + QUO_SEQUENCE_LOOP), (float) arrow->y1 },
    { (float) (arrow->x1 + QUO_SEQUENCE_LOOP), (float) end },
    { (float) arrow->x1, (float) end }
  };
  quo_scene_add_polyline (frame->scene, pen, points, 4);
}

/* Whether the message is declared as routine, even if it changed something. */
static gboolean
is_routine (QuoSequence    *self,
            const QuoEvent *send)
{
  const QuoMessageSpec *spec = quo_declaration_message (quo_trace_declaration (self->trace),
                                                        send->what);

  return spec->routine != QUO_ROUTINE_NEVER &&
         ((spec->routine & QUO_ROUTINE_EMPTY) == 0 || send->n_rows == 0);
}

/* A picture does not move, so a faint line shows where a message in flight is going. */
static gboolean
has_goal (const QuoSequenceFrame *frame,
          const QuoArrow         *arrow)
{
  return arrow->is_in_flight && !arrow->is_loop && frame->view->is_picture;
}

static void
paint_message (QuoSequenceFrame *frame,
               const QuoEvent   *send,
               guint32           arrival,
               const QuoArrow   *arrow,
               gboolean          has_details)
{
  g_autofree char *sent = quo_describe_send (frame->self->trace, send,
                                             arrow->is_in_flight ? QUO_NO_EVENT : arrival);
  g_autofree char *title = arrow->is_duplicate ? g_strdup_printf (_("%s, duplicate"), sent)
                                               : g_steal_pointer (&sent);
  QuoPen pen = { .style = arrow->style, .tint = arrow->tint,
                 .head = arrow->is_lost ? QUO_HEAD_NONE : arrow->head,
                 .id = quo_thing_id (QUO_THING_EVENT, send->index), .title = title };

  if (arrival == QUO_NO_EVENT || arrow->is_duplicate)
    pen.dash = QUO_DASH_DOTTED;
  /* Zoomed out, dashes cannot be told from lines. */
  else if (!has_details || (frame->is_light && arrow->style == QUO_STYLE_MESSAGE_REPLY))
    {
      pen.dash = QUO_DASH_SOLID;
      pen.width = 1;
      pen.head = has_details ? pen.head : QUO_HEAD_NONE;
      pen.opacity = has_details ? 0.6f : arrow->style == QUO_STYLE_MESSAGE_REPLY ? 0.45f : 0.9f;
    }
  if (arrow->is_faint)
    {
      pen.width = 1;
      pen.opacity = QUO_SEQUENCE_FAINT;
    }
  add_arrow (frame, arrow, &pen);
  if (has_goal (frame, arrow))
    quo_scene_add_line (frame->scene,
                        QUO_PEN (.style = pen.style, .tint = pen.tint, .id = pen.id, .width = 1,
                                 .title = title, .dash = QUO_DASH_DOTTED, .head = QUO_HEAD_OPEN,
                                 .opacity = arrow->is_faint ? QUO_SEQUENCE_FAINT : 0.7f),
                        arrow->x2, arrow->y2, arrow->goal_x, arrow->goal_y);
  if (arrow->is_lost && frame->rows.row_height > 3)
    quo_scene_add_mark (frame->scene,
                        QUO_PEN (.style = QUO_STYLE_MESSAGE_LOST, .id = pen.id, .title = title,
                                 .opacity = arrow->is_faint ? QUO_SEQUENCE_FAINT : 1),
                        QUO_MARK_CROSS, arrow->x2, arrow->y2, CROSS_SIZE, 0);
}

static void
draw_message (QuoSequenceFrame *frame,
              guint32           send,
              guint32           arrival)
{
  QuoSequence *self = frame->self;
  QuoArrow arrow;

  if (!quo_rows_shows (&frame->rows, send)
      || !quo_sequence_arrow (frame, send, arrival, &arrow))
    return;
  QuoEvent event;
  quo_trace_read (self->trace, send, &event);
  gboolean has_details = frame->has_labels &&
                         (frame->has_routine || !is_routine (self, &event));
  /* A wrong answer must not look like a right one. */
  const QuoProblem *problem = quo_sequence_answer (frame->view, send);
  if (problem != NULL && !arrow.is_in_flight && !arrow.is_duplicate)
    {
      arrow.style = quo_problem_style (problem);
      arrow.tint = QUO_TINT_NEUTRAL;
    }
  /* An expanded message has a label, but is drawn no stronger than context. */
  QuoArrow painted = arrow;
  painted.is_faint |= quo_sequence_is_expanded (frame, send);
  if (frame->trial == QUO_TRIAL_NONE)
    paint_message (frame, &event, arrival, &painted, has_details);
  frame->has_style[arrow.style] = TRUE;
  frame->has_style[QUO_STYLE_MESSAGE_LOST] |= arrow.is_lost;
  frame->has_duplicates |= arrow.is_duplicate;
  frame->has_context |= arrow.is_faint;
  if (has_goal (frame, &arrow))
    {
      frame->has_flights = TRUE;
      arrow.x2 = arrow.goal_x;
      arrow.y2 = arrow.goal_y;
    }
  if (!has_details || (frame->rows.is_sketch && self->sketch->n_delayed == 0))
    return;
  /* The label of a duplicate follows the middle of its curve. */
  if (arrow.is_duplicate && !arrow.is_lost)
    {
      arrow.y1 += 0.75 * COPY_SAG;
      arrow.y2 += 0.75 * COPY_SAG;
    }
  block_arrow (self->labeler, send, &arrow);
  /* A picture has no tooltips, so there a label matters more than an ordinary arrowhead. */
  if (!arrow.is_lost && !arrow.is_faint && !arrow.is_loop &&
      (!frame->view->is_picture || problem != NULL))
    block_head (self->labeler, &arrow);
  if ((!arrow.is_in_flight || fabs (arrow.x2 - arrow.x1) > 1 || arrow.is_loop)
      && arrow.y2 > frame->head + SEEN_MIN && arrow.y1 < frame->view->height - SEEN_MIN
      && !frame->rows.is_sketch && !quo_sequence_labels_senders (self))
    quo_sequence_collect_message (frame, &event, &arrow);
}

/* Draws every message that is in sight one by one, those included that were sent above it,
 * and asks for places for their labels. */
void
quo_sequence_draw_messages (QuoSequenceFrame *frame)
{
  QuoSequence *self = frame->self;
  QuoTrace *trace = self->trace;

  quo_trace_index_crossing (self->index, frame->from, self->crossing);
  guint n = MIN (self->crossing->len, CROSSING_MAX);
  for (guint i = self->crossing->len - n; i < self->crossing->len; i++)
    {
      guint32 send = g_array_index (self->crossing, guint32, i);
      draw_message (frame, send, quo_trace_peer (trace, send));
    }

  guint32 end = frame->to + MIN (COPIES_AHEAD, frame->n_past - frame->to);
  for (guint32 i = quo_sequence_next (frame, frame->from); i < end;
       i = quo_sequence_next (frame, i + 1))
    {
      if (i < frame->to && quo_trace_kind (trace, i) == QUO_EVENT_SEND)
        draw_message (frame, i, quo_trace_peer (trace, i));
      else if (quo_is_duplicate (trace, i))
        draw_message (frame, quo_trace_cause (trace, i), i);
    }
  quo_sequence_label_messages (frame);
}

/* How the events of one band are spread over the columns, from a sample of them. */
static void
count_band (QuoSequenceFrame *frame,
            guint32           from,
            guint32           to,
            double           *ret_events,
            double           *ret_losses)
{
  QuoSequence *self = frame->self;
  guint32 step = MAX ((to - from) / DENSITY_SAMPLE, 1);
  double each = (double) (to - from) / ((to - from + step - 1) / step);

  for (guint32 i = from; i < to; i += step)
    {
      guint node = quo_trace_node (self->trace, i);
      if (node == G_MAXUINT || !quo_sequence_sees_column (frame, node)
          || !quo_rows_shows (&frame->rows, i))
        continue;
      guint column = self->column_of[node] - frame->column_from;
      ret_events[column] += each;
      if (quo_trace_kind (self->trace, i) == QUO_EVENT_LOSE)
        ret_losses[column] += each;
    }
}

static void
draw_band (QuoSequenceFrame *frame,
           const double     *events,
           const double     *losses,
           double            most,
           double            y,
           double            height)
{
  QuoSequence *self = frame->self;

  for (guint c = 0; c < frame->column_to - frame->column_from; c++)
    {
      if (events[c] == 0)
        continue;
      double width = MAX (3, frame->spacing * 0.9 * events[c] / most);
      double x = quo_sequence_x (frame, self->participant_at[c + frame->column_from]);
      quo_scene_add_rectangle (frame->scene,
                               QUO_PEN (.style = QUO_STYLE_MESSAGE, .opacity = 0.4f,
                                        .paint = QUO_PAINT_FILL),
                               x - width / 2, y, width, height - 1, 0);
      if (losses[c] == 0)
        continue;
      double lost = MAX (width * losses[c] / events[c], 3);
      quo_scene_add_rectangle (frame->scene,
                               QUO_PEN (.style = QUO_STYLE_MESSAGE_LOST,
                                        .opacity = 0.85f, .paint = QUO_PAINT_FILL),
                               x - lost / 2, y, lost, height - 1, 0);
    }
}

/* Draws how much happens instead of what, where there is too much to be told apart: on every
 * lifeline a bar as wide as its number of events, against the most in sight. */
void
quo_sequence_draw_density (QuoSequenceFrame *frame)
{
  guint n = frame->column_to - frame->column_from;
  const QuoView *view = frame->view;

  if (n == 0)
    return;
  double height = MAX (4, ceil (n * (view->height - frame->head) / DENSITY_RECTS));
  guint n_bands = (guint) ceil (view->height / height) + 1;
  g_autofree double *events = g_new0 (double, (gsize) n * n_bands);
  g_autofree double *losses = g_new0 (double, (gsize) n * n_bands);
  /* Bands keep their place in the content, so that they do not shimmer when it
   * scrolls. */
  double start = floor ((view->y + frame->head) / height) * height;
  double most = 1;
  guint32 from = quo_rows_event_at (&frame->rows, start);
  for (guint b = 0; b < n_bands; b++)
    {
      guint32 to = quo_rows_event_at (&frame->rows, start + (b + 1) * height);
      if (to > from && quo_sequence_skip_crowd (frame, from) > from)
        count_band (frame, from, to, &events[b * n], &losses[b * n]);
      from = to;
      for (guint c = 0; c < n; c++)
        most = MAX (most, events[b * n + c]);
    }
  for (guint b = 0; b < n_bands; b++)
    draw_band (frame, &events[b * n], &losses[b * n], most, start + b * height - view->y,
               height);
}
