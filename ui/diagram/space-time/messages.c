/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The messages of a space-time diagram, and their labels. */

#include "diagram/space-time/space-time-private.h"

#include "base/each.h"
#include "diagram/shared/lookup.h"

#include <glib/gi18n-lib.h>
#include <math.h>

#define COPY_BEND       12.0
#define CROSSING_MAX    500
#define INVOKES_MAX     200 /* that are searched for the operation of a message */
#define N_COARSE_SHARES 9
#define DIM             0.3F
#define LABEL_GAP       4.0

static gboolean
is_at_or (QuoCone place, QuoCone other)
{
  return place == QUO_CONE_SELF || place == other;
}

/* A message is in the past if its arrival is, and in the future if its sending is. */
static void
light_message (const QuoSpaceFrame *frame, guint32 send, guint32 arrival, QuoPen *pen)
{
  QuoTrace *trace = frame->self->trace;

  if (frame->selected == QUO_NO_EVENT || frame->has_colors)
    return;
  gboolean is_received
    = arrival != QUO_NO_EVENT && quo_trace_kind (trace, arrival) == QUO_EVENT_DELIVER;
  if (is_received && is_at_or (quo_cones_place (frame->self->cones, arrival), QUO_CONE_PAST))
    {
      pen->style = QUO_STYLE_PAST;
      pen->tint = QUO_TINT_NEUTRAL;
      pen->width = 2;
    }
  else if (is_at_or (quo_cones_place (frame->self->cones, send), QUO_CONE_FUTURE))
    {
      pen->style = QUO_STYLE_FUTURE;
      pen->tint = QUO_TINT_NEUTRAL;
      pen->width = 2;
    }
  else
    pen->opacity = DIM;
}

typedef struct
{
  double x1, y1, x2, y2;
  double radius; /* of the event at its head, or 0 */
  gboolean is_lost;
  gboolean is_duplicate;
  const char *loss; /* the reason */
} Slope;

static void
end_lost (const QuoSpaceFrame *frame, guint32 arrival, Slope *slope)
{
  QuoTrace *trace = frame->self->trace;
  QuoEvent loss;

  quo_trace_read (trace, arrival, &loss);
  slope->is_lost = TRUE;
  slope->loss = quo_describe_loss (trace, &loss);
  double share = quo_trace_index_lost_at (frame->self->index, &loss);
  /* A message that is lost at once still gets a slope. */
  if (slope->x2 - slope->x1 < 6)
    slope->x2
      = slope->x1 + MAX (10, 0.7 * share * (frame->rows.is_to_scale ? 40 : frame->rows.row_height));
  /* The cross must be nearer to the recipient than to any lane that the arrow passes. */
  double way = slope->y2 - slope->y1;
  if (fabs (way) > 1.5 * frame->spacing)
    share = 1 - MIN (1 - share, 0.3) * frame->spacing / fabs (way);
  slope->y2 = slope->y1 + way * share;
}

/* Whether @event increments its process's own entry. */
static gboolean
is_tick (QuoSpaceTime *self, guint32 event)
{
  QuoSpaceVector vector = quo_space_vector (self, event);

  return vector.node < self->n_cells && vector.after[vector.node] > vector.before[vector.node];
}

static gboolean
find_slope (const QuoSpaceFrame *frame, const QuoEvent *send, guint32 arrival, Slope *slope)
{
  QuoSpaceTime *self = frame->self;
  guint n_all = quo_trace_n_nodes (self->trace) + quo_trace_n_clients (self->trace);

  if (send->node >= n_all || send->to >= n_all || frame->lanes->lane_of[send->node] == G_MAXUINT
      || frame->lanes->lane_of[send->to] == G_MAXUINT
      || (!quo_space_sees (frame, send->node) && !quo_space_sees (frame, send->to)))
    return FALSE;
  *slope = (Slope){ .x1 = quo_space_x (frame, send->index),
                    .y1 = quo_space_y (frame, send->node),
                    .y2 = quo_space_y (frame, send->to) };
  if (arrival == QUO_NO_EVENT)
    {
      slope->x2 = slope->x1 + (frame->excerpt != NULL ? 28 : 16);
      /* It must not seem to arrive at a lane on its way. */
      slope->y2 = slope->y1 + CLAMP (slope->y2 - slope->y1, -frame->spacing, frame->spacing) * 0.4;
      return TRUE;
    }
  slope->x2 = quo_space_x (frame, arrival);
  slope->is_duplicate = quo_is_duplicate (self->trace, arrival);
  if (quo_trace_kind (self->trace, arrival) == QUO_EVENT_LOSE)
    end_lost (frame, arrival, slope);
  else
    {
      slope->radius
        = frame->has_cells && is_tick (self, arrival) ? QUO_SPACE_DISC + 1 : QUO_SPACE_DOT;
    }
  return TRUE;
}

/* Ends a message that has not arrived yet at the time shown. */
static void
cut_slope (const QuoSpaceFrame *frame, Slope *slope)
{
  double share = CLAMP ((frame->now - slope->x1) / MAX (slope->x2 - slope->x1, 1), 0, 1);

  slope->x2 = slope->x1 + (slope->x2 - slope->x1) * share;
  slope->y2 = slope->y1 + (slope->y2 - slope->y1) * share;
  slope->is_lost = FALSE;
  slope->radius = 0;
}

/* Where along an arrow its label may stand, the best place first. */
static const double shares[] = { 0.5,  0.4,  0.6,  0.3,  0.7,  0.22, 0.78, 0.14, 0.86,
                                 0.45, 0.55, 0.35, 0.65, 0.26, 0.74, 0.08, 0.92 };

/* Fills @spots with two spots for each share. */
static void
find_spots (QuoSpaceTime *self,
            const QuoSpaceArrow *arrow,
            const QuoLabel *label,
            QuoLabelSpot *spots,
            guint n_spots)
{
  double width = quo_labels_width (self->labels, label);
  double height = quo_labels_measure_height (self->labels, label);

  for (guint i = 0; 2 * i < n_spots; i++)
    {
      QuoPoint at = quo_space_arrow_point (arrow, shares[i]);
      QuoPoint next = quo_space_arrow_point (arrow, shares[i] + 0.02);
      double dx = next.x - at.x, dy = next.y - at.y, length = MAX (sqrt (dx * dx + dy * dy), 0.01);
      double nx = fabs (dy) / length, ny = (dy > 0 ? -1 : 1) * dx / length;
      double reach = fabs (nx) * width / 2 + fabs (ny) * height / 2 + LABEL_GAP;

      for (guint side = 0; side < 2; side++)
        {
          /* Right of the line first when it falls, left of it when it climbs. */
          double away = (side == 0) == (dy > 0) ? reach : -reach;

          spots[2 * i + side] = (QuoLabelSpot){ (float) (at.x + nx * away - width / 2),
                                                (float) (at.y + ny * away - height / 2) };
        }
    }
}

/* Returns what a message carries, without the clocks that are hidden. */
char *
quo_space_message_label (QuoSpaceTime *self, const QuoEvent *send, gboolean may_wrap)
{
  const QuoMessageSpec *spec
    = quo_declaration_message (quo_trace_declaration (self->trace), send->what);
  g_autoptr (GString) text = g_string_new (NULL);

  if (spec->row_use == QUO_USE_STAMP && (self->hidden & QUO_FIGURE_VECTORS) != 0)
    {
      g_autofree char *name = quo_space_message_name (self, send->index);

      g_string_assign (text, *name != '\0' ? name : _ ("message"));
    }
  else
    quo_describe_message (self->trace, send, text);
  return may_wrap ? quo_space_wrap (self, text->str) : g_strdup (text->str);
}

/* Identical arrows share a label if they leave one event, or answer such arrows. Returns the
 * group of the label, and whether another arrow has asked for it before. */
static guint
find_group (QuoSpaceFrame *frame, const QuoEvent *send, const char *text, gboolean *ret_is_known)
{
  QuoSpaceTime *self = frame->self;
  guint32 origin = send->index, step = quo_trace_cause (self->trace, origin);

  if (quo_declaration_message (frame->palette->declaration, send->what)->is_reply
      && step != QUO_NO_EVENT && quo_trace_kind (self->trace, step) == QUO_EVENT_DELIVER
      && quo_trace_node (self->trace, quo_trace_cause (self->trace, step)) == send->to)
    origin = quo_trace_cause (self->trace, step);

  char *key = g_strdup_printf ("%u %" G_GINT64_FORMAT " %s", quo_trace_node (self->trace, origin),
                               quo_trace_time (self->trace, origin), text);
  guint group = GPOINTER_TO_UINT (g_hash_table_lookup (self->groups, key));

  *ret_is_known = group != 0;
  if (group == 0)
    group = g_hash_table_size (self->groups) + 1;
  g_hash_table_insert (self->groups, key, GUINT_TO_POINTER (group));
  return group;
}

/* Asks for a label on either side of the arrow, as near its middle as possible. @fate tells of a
 * loss or a duplicate, and may be NULL. */
static void
label_arrow (QuoSpaceFrame *frame,
             const QuoEvent *send,
             const QuoSpaceArrow *arrow,
             const char *fate,
             const QuoPen *pen)
{
  QuoSpaceTime *self = frame->self;
  g_autofree char *contents = quo_space_message_label (self, send, frame->excerpt != NULL);
  gboolean is_stamped
    = quo_declaration_message (frame->palette->declaration, send->what)->row_use == QUO_USE_STAMP;
  g_autofree char *name = is_stamped ? quo_space_message_name (self, send->index) : NULL;
  gboolean is_named = name != NULL && *name != '\0';
  /* A frame of the window has no time for the finer steps. */
  guint n_spots = 2 * (frame->view->is_picture ? G_N_ELEMENTS (shares) : N_COARSE_SHARES);
  g_autofree char *text
    = fate == NULL ? g_strdup (contents)
                   : g_strconcat (is_named ? name : contents,
                                  frame->excerpt != NULL && !is_named ? ",\n" : ", ", fate, NULL);
  QuoLabel label
    = { .text = text,
        .style = pen->style,
        .tint = pen->tint,
        .font = QUO_FONT_SMALL,
        .id = pen->id,
        .align = QUO_ALIGN_MIDDLE,
        .is_optional = quo_rows_level (&frame->rows, send->index) < QUO_LEVEL_SUBJECT };
  QuoLabelSpot spots[2 * G_N_ELEMENTS (shares)];
  gboolean is_known;
  guint group = find_group (frame, send, text, &is_known);
  int priority = fate != NULL ? 45 : label.is_optional ? 18 : 28;

  if (self->labels_senders && frame->excerpt != NULL)
    {
      if (!is_known && send->index >= frame->from)
        quo_space_place_note (frame, &label, arrow->from, frame->has_cells, FALSE);
      return;
    }
  find_spots (self, arrow, &label, spots, n_spots);
  /* The arrows of a broadcast may lie far apart, so each tries for a label if there is room. */
  if (is_known
      && (frame->has_colors
          || (frame->excerpt != NULL && frame->excerpt->length < frame->view->width)))
    {
      label.is_optional = TRUE;
      quo_labels_add (self->labels, 20, &label, spots, n_spots, 0);
      quo_labeler_group (self->labeler, 0, group);
      return;
    }
  quo_labels_add (self->labels, priority, &label, spots, n_spots, 0);
  quo_labeler_group (self->labeler, group, 0);
  if (frame->view->is_whole && !label.is_optional)
    {
      /* If no arrow of the group finds a free place, its label may cover a line. */
      quo_labels_add (self->labels, 19, &label, spots, n_spots, 0);
      quo_labeler_group (self->labeler, group, 0);
      quo_labeler_insist (self->labeler);
    }
  if (frame->view->is_picture || is_known)
    return;

  g_autoptr (GString) head = g_string_new (NULL), detail = g_string_new (NULL);

  quo_describe_message_parts (self->trace, send, head, detail);
  label.text = fate != NULL ? fate : is_named ? name : head->str;
  find_spots (self, arrow, &label, spots, n_spots);
  quo_labels_add_short (self->labels, label.text, spots, n_spots);
}

/* A client's messages have the colour of the value that they write or return. */
static guint
client_tint (QuoSpaceTime *self, const QuoEvent *send)
{
  guint n_nodes = quo_trace_n_nodes (self->trace), client = MAX (send->node, send->to), n;
  const guint32 *invokes = quo_trace_index_marks (self->index, QUO_EVENT_INVOKE, &n);
  guint end = quo_count_before (invokes, n, sizeof *invokes, send->index);
  QuoEvent call;

  for (guint i = end; i > 0 && end - i < INVOKES_MAX; i--)
    {
      if (quo_trace_node (self->trace, invokes[i - 1]) != client)
        continue;
      quo_trace_read (self->trace, invokes[i - 1], &call);
      if (call.what != QUO_OP_READ)
        return quo_writers_client_tint (self->writers, client - n_nodes);
      if (send->what == QUO_MESSAGE_REPLY && send->values[0] == QUO_STATUS_OK)
        return quo_writers_trace_tint (self->writers, call.values[1], send->values[1]);
      break;
    }
  return QUO_TINT_NEUTRAL;
}

static QuoPen
message_pen (QuoSpaceFrame *frame, const QuoEvent *send)
{
  gboolean is_reply = quo_declaration_message (frame->palette->declaration, send->what)->is_reply;
  QuoPen pen = { .style = is_reply ? QUO_STYLE_MESSAGE_REPLY : QUO_STYLE_MESSAGE,
                 .head = is_reply ? QUO_HEAD_OPEN : QUO_HEAD_FILLED,
                 .id = quo_thing_id (QUO_THING_EVENT, send->index) };

  if (quo_space_is_faint (frame, send->index))
    {
      pen.opacity = DIM;
      pen.width = 1;
    }
  else if (frame->has_colors && send->node < frame->self->n_cells)
    pen.tint = quo_space_process_tint (send->node);
  else if (send->what == QUO_MESSAGE_REQUEST || send->what == QUO_MESSAGE_REPLY)
    pen.tint
      = frame->has_colors || MAX (send->node, send->to) < quo_trace_n_nodes (frame->self->trace)
          ? QUO_TINT_NEUTRAL
          : client_tint (frame->self, send);
  else
    pen.tint = quo_palette_message_tint (frame->palette, send);
  return pen;
}

/* Marks the response to a stale read, or to an operation that violates a model. */
static void
mark_answer (QuoSpaceFrame *frame, const QuoProblem *problem, const Slope *slope, QuoPen *pen)
{
  QuoLabel label = { .text = problem->mark,
                     .style = quo_problem_style (problem),
                     .font = QUO_FONT_SMALL_STRONG,
                     .id = pen->id };
  float width = (float) quo_metrics_get_width (frame->self->metrics, label.font, 0, label.text);
  float x = (float) slope->x2, y = (float) slope->y2;
  QuoLabelSpot spots[]
    = { { x - width / 2, y - 26 }, { x + 8, y + 6 },         { x - width, y - 26 },
        { x - width / 2, y - 38 }, { x - width - 8, y + 6 }, { x + 6, y - 22 } };

  pen->style = quo_problem_style (problem);
  pen->tint = QUO_TINT_NEUTRAL;
  quo_labels_add (frame->self->labels, 85, &label, spots, G_N_ELEMENTS (spots), 0);
  quo_labeler_insist (frame->self->labeler);
}

/* The arrow stops at the rim of its event, so that its head can be seen. */
static void
stop_at_rim (QuoSpaceArrow *arrow, double radius)
{
  double dx = arrow->to.x - arrow->from.x - 4 * arrow->bend, dy = arrow->to.y - arrow->from.y;
  double length = hypot (dx, dy);

  if (radius > 0 && length > 3 * radius)
    arrow->to = quo_glyph_point (arrow->to.x - dx * (radius + 0.5) / length,
                                 arrow->to.y - dy * (radius + 0.5) / length);
}

/* Only the cross of a lost message is red. */
static void
draw_loss (QuoSpaceFrame *frame, QuoPoint at, const QuoPen *pen)
{
  QuoBox box = { at.x - 6, at.y - 6, 12, 12 };

  if (pen->opacity == 0)
    quo_scene_add_mark (frame->scene,
                        QUO_PEN (.style = QUO_STYLE_MESSAGE_LOST, .width = 2, .id = pen->id,
                                 .title = pen->title),
                        QUO_MARK_CROSS, at.x, at.y, 10, 0);
  quo_labeler_block (frame->self->labeler, &box);
}

static void
show_fate (const Slope *slope, guint32 arrival, QuoPen *pen)
{
  if (slope->is_lost || arrival == QUO_NO_EVENT)
    pen->head = slope->is_lost ? QUO_HEAD_CROSS : QUO_HEAD_NONE;
  if (slope->is_duplicate && !slope->is_lost)
    {
      pen->style = QUO_STYLE_WARN;
      pen->tint = QUO_TINT_NEUTRAL;
    }
  if (slope->is_duplicate || arrival == QUO_NO_EVENT)
    pen->dash = QUO_DASH_DOTTED;
}

static void
draw_message (QuoSpaceFrame *frame, guint32 send, guint32 arrival)
{
  QuoSpaceTime *self = frame->self;
  const QuoView *view = frame->view;
  QuoEvent event;
  Slope slope;

  if (!quo_rows_shows (&frame->rows, send))
    return;
  quo_trace_read (self->trace, send, &event);
  /* The message is still in flight where the excerpt ends. */
  if (frame->excerpt != NULL && arrival >= frame->to)
    arrival = QUO_NO_EVENT;
  if (!find_slope (frame, &event, arrival, &slope) || slope.x2 < frame->lanes->gutter
      || slope.x1 > view->width)
    return;

  gboolean is_under_way = view->hides_future && arrival != QUO_NO_EVENT
                          && quo_trace_time (self->trace, arrival) > view->time;

  if (is_under_way || (view->hides_future && arrival == QUO_NO_EVENT))
    cut_slope (frame, &slope);

  g_autofree char *told
    = quo_describe_send (self->trace, &event, is_under_way ? QUO_NO_EVENT : arrival);
  g_autofree char *title = slope.is_duplicate ? g_strdup_printf (_ ("%s, duplicate"), told) : NULL;
  const QuoProblem *problem = quo_problems_answer (view->problems, send);
  const char *fate = slope.is_lost ? slope.loss : slope.is_duplicate ? _ ("duplicate") : NULL;
  QuoSpaceArrow arrow = { .send = send,
                          .from = quo_glyph_point (slope.x1, slope.y1),
                          .to = quo_glyph_point (slope.x2, slope.y2),
                          /* A duplicate may arrive together with the original. */
                          .bend = slope.is_duplicate ? COPY_BEND : 0 };
  QuoPen pen = message_pen (frame, &event);

  pen.title = title != NULL ? title : told;
  show_fate (&slope, arrival, &pen);
  if (problem != NULL && !is_under_way && !slope.is_duplicate && slope.x2 < view->width
      && quo_view_shows (view, QUO_FIGURE_VERDICT))
    mark_answer (frame, problem, &slope, &pen);
  light_message (frame, send, arrival, &pen);
  quo_space_route_arrow (frame, &arrow);
  stop_at_rim (&arrow, slope.radius);
  arrow.has_pill = frame->has_cells && fate == NULL && pen.opacity == 0
                   && quo_declaration_message (frame->palette->declaration, event.what)->row_use
                        == QUO_USE_STAMP;
  quo_space_add_arrow (frame, &arrow, &pen);
  if (slope.is_lost)
    draw_loss (frame, arrow.to, &pen);
  if (!arrow.has_pill && pen.opacity == 0)
    label_arrow (frame, &event, &arrow, fate, &pen);
}

/* Draws the vectors that messages carry, on their arrows, in the room that events have left. A
 * vector without room becomes a label beside its arrow. */
void
quo_space_label_pills (QuoSpaceFrame *frame)
{
  quo_each (const QuoSpaceArrow, arrow, frame->self->arrows)
    {
      QuoEvent send;
      gboolean is_known;

      if (!arrow->has_pill)
        continue;
      quo_trace_read (frame->self->trace, arrow->send, &send);

      g_autofree char *text = quo_space_message_label (frame->self, &send, frame->excerpt != NULL);
      QuoPen pen = message_pen (frame, &send);

      if (quo_space_draw_pill (frame, arrow))
        find_group (frame, &send, text, &is_known);
      else
        label_arrow (frame, &send, arrow, NULL, &pen);
    }
}

/* Draws every message that is in sight, those included that were sent before. */
void
quo_space_draw_messages (QuoSpaceFrame *frame)
{
  QuoSpaceTime *self = frame->self;
  QuoTrace *trace = self->trace;

  quo_trace_index_crossing (self->index, frame->from, self->crossing);
  guint n = MIN (self->crossing->len, CROSSING_MAX);
  for (guint i = self->crossing->len - n; i < self->crossing->len; i++)
    {
      guint32 send = g_array_index (self->crossing, guint32, i);

      /* An excerpt shows a message from before its interval only if it arrives within it. */
      if (frame->excerpt == NULL || quo_trace_peer (trace, send) < frame->to)
        draw_message (frame, send, quo_trace_peer (trace, send));
    }
  for (guint32 i = frame->from; (i = quo_rows_next_shown (&frame->rows, i)) < frame->to; i++)
    {
      if (quo_trace_kind (trace, i) == QUO_EVENT_SEND)
        draw_message (frame, i, quo_trace_peer (trace, i));
      else if (quo_is_duplicate (trace, i))
        draw_message (frame, quo_trace_cause (trace, i), i);
    }
}
