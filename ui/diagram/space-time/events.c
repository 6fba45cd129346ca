/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The points and the messages of a space-time diagram. */

#include "diagram/space-time/space-time-private.h"

#include "diagram/shared/moment.h"

#include <glib/gi18n-lib.h>
#include <math.h>
#include <string.h>

#define COPY_BEND    16.0
#define CROSSING_MAX   500
#define STAMPS_MAX     400
#define RADIUS         4.0
#define BAND_WIDTH     6.0
#define DENSITY_SAMPLE 64
#define DIM            0.3f
#define LABEL_GAP      6.0 /* clears the steps by which the labeler blocks an arrow */
#define REACH_SAME     0.75 /* px: points nearer than this are one */

/* Returns how many events there are to be drawn; when there are very many, as many as there
 * may be. */
guint
quo_space_count (QuoSpaceFrame *frame)
{
  QuoSpaceTime *self = frame->self;
  guint n = 0;

  if (frame->rows.fold != NULL)
    return quo_fold_n_shown (frame->rows.fold, frame->from, frame->to);
  if (frame->to - frame->from > QUO_SPACE_SCAN_MAX)
    return frame->to - frame->from;
  if (frame->lane_to - frame->lane_from == self->n)
    return frame->to - frame->from;
  for (guint32 i = frame->from; i < frame->to; i++)
    n += quo_space_sees (frame, quo_trace_node (self->trace, i));
  return n;
}

static QuoCone
place_of (const QuoSpaceFrame *frame,
          guint32              event)
{
  return quo_cones_place (frame->self->cones, event);
}

static gboolean
is_at_or (QuoCone place,
          QuoCone other)
{
  return place == QUO_CONE_SELF || place == other;
}

/* A message is in the past if its arrival is, and in the future if its sending is. */
static void
light_message (const QuoSpaceFrame *frame,
               guint32              send,
               guint32              arrival,
               QuoPen              *pen)
{
  QuoTrace *trace = frame->self->trace;

  if (frame->selected == QUO_NO_EVENT || frame->has_cells)
    return;
  gboolean is_received = arrival != QUO_NO_EVENT &&
                         quo_trace_kind (trace, arrival) == QUO_EVENT_DELIVER;
  if (is_received && is_at_or (place_of (frame, arrival), QUO_CONE_PAST))
    {
      pen->style = QUO_STYLE_PAST;
      pen->tint = QUO_TINT_NEUTRAL;
      pen->width = 2;
    }
  else if (is_at_or (place_of (frame, send), QUO_CONE_FUTURE))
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
  double   x1, y1, x2, y2;
  gboolean is_lost;
  gboolean is_duplicate;
  QuoLoss  loss;
} Slope;

static void
end_lost (const QuoSpaceFrame *frame,
          guint32              arrival,
          Slope               *slope)
{
  QuoTrace *trace = frame->self->trace;
  QuoEvent loss;

  quo_trace_read (trace, arrival, &loss);
  slope->is_lost = TRUE;
  slope->loss = loss.what;
  double share = quo_trace_index_lost_at (frame->self->index, &loss);
  /* A message that is lost at once still gets a slope. */
  if (slope->x2 - slope->x1 < 6)
    slope->x2 = slope->x1 + MAX (10, 0.7 * share * (frame->rows.is_to_scale
                                                      ? 40 : frame->rows.row_height));
  slope->y2 = slope->y1 + (slope->y2 - slope->y1) * share;
}

/* Whether @event increments its process's own entry. */
static gboolean
is_tick (QuoSpaceTime *self,
         guint32       event)
{
  QuoSpaceVector vector = quo_space_vector (self, event);

  return vector.node < self->n_cells && vector.after[vector.node] > vector.before[vector.node];
}

static gboolean
find_slope (const QuoSpaceFrame *frame,
            const QuoEvent      *send,
            guint32              arrival,
            Slope               *slope)
{
  QuoSpaceTime *self = frame->self;
  guint n_all = quo_trace_n_nodes (self->trace) + quo_trace_n_clients (self->trace);

  if (send->node >= n_all || send->to >= n_all ||
      self->lane_of[send->node] == G_MAXUINT || self->lane_of[send->to] == G_MAXUINT ||
      (!quo_space_sees (frame, send->node) && !quo_space_sees (frame, send->to)))
    return FALSE;
  *slope = (Slope) {
    .x1 = quo_space_x (frame, send->index), .y1 = quo_space_y (frame, send->node),
    .y2 = quo_space_y (frame, send->to)
  };
  if (arrival == QUO_NO_EVENT)
    {
      slope->x2 = slope->x1 + 16;
      slope->y2 = slope->y1 + (slope->y2 - slope->y1) * 0.4;
      return TRUE;
    }
  slope->x2 = quo_space_x (frame, arrival);
  slope->is_duplicate = quo_is_duplicate (self->trace, arrival);
  if (quo_trace_kind (self->trace, arrival) == QUO_EVENT_LOSE)
    end_lost (frame, arrival, slope);
  else
    {
      /* The arrow stops at the rim of the point, so that its head can be seen. */
      double length = hypot (slope->x2 - slope->x1, slope->y2 - slope->y1);
      double radius = frame->has_cells && is_tick (self, arrival) ? QUO_SPACE_DISC + 1 : RADIUS;
      double cut = length > 3 * radius ? (radius + 0.5) / length : 0;
      slope->x2 -= (slope->x2 - slope->x1) * cut;
      slope->y2 -= (slope->y2 - slope->y1) * cut;
    }
  return TRUE;
}

/* Ends a message that has not arrived yet at the time shown. */
static void
cut_slope (const QuoSpaceFrame *frame,
           Slope               *slope)
{
  double share = CLAMP ((frame->now - slope->x1) / MAX (slope->x2 - slope->x1, 1), 0, 1);

  slope->x2 = slope->x1 + (slope->x2 - slope->x1) * share;
  slope->y2 = slope->y1 + (slope->y2 - slope->y1) * share;
  slope->is_lost = FALSE;
}

/* Where along an arrow its label may stand, the best place first. */
static const double shares[] = { 0.5, 0.4, 0.6, 0.3, 0.7, 0.22, 0.78, 0.14, 0.86 };

/* Fills @spots with two spots for each share. */
static void
slope_spots (QuoSpaceTime   *self,
             const Slope    *slope,
             const QuoLabel *label,
             QuoLabelSpot   *spots)
{
  double width = quo_labels_width (self->labels, label);
  double height = quo_labels_height (self->labels, label->font);
  double dx = slope->x2 - slope->x1, dy = slope->y2 - slope->y1;
  double length = MAX (hypot (dx, dy), 1);
  for (guint i = 0; i < G_N_ELEMENTS (shares); i++)
    for (guint side = 0; side < 2; side++)
      {
        /* Right of the line first when it falls, left of it when it climbs. */
        double sign = (side == 0) == (dy > 0) ? 1 : -1;
        double nx = fabs (dy) / length, ny = (dy > 0 ? -1 : 1) * dx / length;
        double reach = fabs (nx) * width / 2 + fabs (ny) * height / 2 + LABEL_GAP;
        spots[2 * i + side].x = (float) (slope->x1 + dx * shares[i] + sign * nx * reach
                                         - width / 2);
        spots[2 * i + side].y = (float) (slope->y1 + dy * shares[i] + sign * ny * reach
                                         - height / 2);
      }
}

/* Asks for a label on either side of the arrow, as near its middle as possible. */
static void
label_slope (QuoSpaceFrame  *frame,
             const QuoEvent *send,
             const Slope    *slope,
             const QuoPen   *pen)
{
  QuoSpaceTime *self = frame->self;
  g_autoptr(GString) text = g_string_new (NULL);

  if (pen->opacity > 0 && pen->opacity < 1)
    return;
  g_autofree char *kind = quo_space_message_name (self, send->index);

  /* A message with a vector clock goes by the name that the script gave it. */
  if (*kind == '\0' ||
      quo_declaration_message (frame->palette->declaration, send->what)->row_use != QUO_USE_STAMP)
    {
      g_free (kind);
      kind = quo_describe_message_kind (self->trace, send);
    }
  if (slope->is_lost)
    g_string_append_printf (text, "%s, %s", kind, quo_describe_loss (slope->loss));
  else if (slope->is_duplicate)
    g_string_append_printf (text, _("%s, duplicate"), kind);
  else
    quo_describe_message (self->trace, send, text);
  QuoLabel label = { .text = text->str, .style = pen->style, .tint = pen->tint,
                     .font = QUO_FONT_SMALL, .id = pen->id };
  QuoLabelSpot spots[2 * G_N_ELEMENTS (shares)];

  guint family = quo_declaration_message (frame->palette->declaration, send->what)->is_reply ||
                 send->what >= QUO_MESSAGE_REQUEST || slope->is_lost || slope->is_duplicate
                 ? 0 : send->what + 1;

  slope_spots (self, slope, &label, spots);
  quo_labels_add (self->labels, slope->is_lost || slope->is_duplicate ? 45 : 20, &label, spots,
                  G_N_ELEMENTS (spots), 0);
  quo_labeler_group (self->labeler, 0, family);
  label.text = slope->is_lost ? quo_describe_loss (slope->loss)
               : slope->is_duplicate ? _("duplicate") : kind;
  slope_spots (self, slope, &label, spots);
  quo_labels_add_short (self->labels, label.text, spots, G_N_ELEMENTS (spots));
  if (family == 0 || !frame->view->is_whole || frame->has_cells)
    return;
  /* If no request of this kind finds a free place, one label may cover other arrows. */
  quo_labels_add (self->labels, 19, &label, spots, G_N_ELEMENTS (spots), 0);
  quo_labeler_group (self->labeler, family, 0);
  quo_labeler_insist (self->labeler);
}

/* A wrong or old answer must not look like a right one. */
static void
mark_answer (QuoSpaceFrame    *frame,
             const QuoProblem *problem,
             const Slope      *slope,
             QuoPen           *pen)
{
  QuoLabel label = { .text = problem->mark, .style = quo_problem_style (problem),
                     .font = QUO_FONT_SMALL_STRONG, .id = pen->id };
  float width = (float) quo_metrics_get_width (frame->self->metrics, label.font, 0,
                                               label.text);
  float x = (float) slope->x2, y = (float) slope->y2;
  QuoLabelSpot spots[] = { { x - width / 2, y - 26 }, { x + 8, y + 6 },
                           { x - width, y - 26 }, { x - width / 2, y - 38 } };

  pen->style = quo_problem_style (problem);
  pen->tint = QUO_TINT_NEUTRAL;
  quo_labels_add (frame->self->labels, 85, &label, spots, G_N_ELEMENTS (spots), 0);
}

/* A duplicate bends, because it may arrive together with the original. */
static void
add_duplicate (QuoSpaceFrame *frame,
               const Slope   *slope,
               QuoPen        *pen)
{
  double dx = (slope->x2 - slope->x1) / 3, dy = (slope->y2 - slope->y1) / 3;
  QuoPoint curve[] = { quo_glyph_point (slope->x1, slope->y1),
                       quo_glyph_point (slope->x1 + dx + COPY_BEND, slope->y1 + dy),
                       quo_glyph_point (slope->x2 - dx + COPY_BEND, slope->y2 - dy),
                       quo_glyph_point (slope->x2, slope->y2) };
  g_autofree char *title = g_strdup_printf (_("%s, duplicate"), pen->title);

  if (!slope->is_lost)
    {
      pen->style = QUO_STYLE_WARN;
      pen->tint = QUO_TINT_NEUTRAL;
    }
  pen->dash = QUO_DASH_DOTTED;

  QuoPen titled = *pen;

  titled.title = title;
  quo_scene_add_curve (frame->scene, &titled, curve);
}

static void
draw_message (QuoSpaceFrame *frame,
              guint32        send,
              guint32        arrival)
{
  QuoSpaceTime *self = frame->self;
  QuoEvent event;
  Slope slope;

  if (!quo_rows_shows (&frame->rows, send))
    return;
  quo_trace_read (self->trace, send, &event);
  if (!find_slope (frame, &event, arrival, &slope) ||
      slope.x2 < self->gutter || slope.x1 > frame->view->width)
    return;
  gboolean is_under_way = frame->view->hides_future && arrival != QUO_NO_EVENT &&
                          quo_trace_time (self->trace, arrival) > frame->view->time;

  if (is_under_way || (frame->view->hides_future && arrival == QUO_NO_EVENT))
    cut_slope (frame, &slope);

  const QuoMessageSpec *spec = quo_declaration_message (frame->palette->declaration,
                                                        event.what);
  g_autofree char *title = quo_describe_send (self->trace, &event,
                                              is_under_way ? QUO_NO_EVENT : arrival);
  QuoPen pen = {
    .style = spec->is_reply ? QUO_STYLE_MESSAGE_REPLY : QUO_STYLE_MESSAGE,
    .head = spec->is_reply ? QUO_HEAD_OPEN : QUO_HEAD_FILLED,
    .tint = frame->has_cells && event.node < self->n_cells
            ? quo_space_process_tint (event.node)
            : quo_palette_message_tint (frame->palette, &event),
    .id = quo_thing_id (QUO_THING_EVENT, send), .title = title
  };
  if (slope.is_lost)
    {
      pen.style = QUO_STYLE_MESSAGE_LOST;
      pen.tint = QUO_TINT_NEUTRAL;
      pen.head = QUO_HEAD_CROSS;
    }
  else if (arrival == QUO_NO_EVENT)
    {
      pen.head = QUO_HEAD_NONE;
      pen.dash = QUO_DASH_DOTTED;
    }
  const QuoProblem *problem = quo_problems_answer (frame->view->problems, send);
  if (problem != NULL && !is_under_way && !slope.is_duplicate)
    mark_answer (frame, problem, &slope, &pen);
  light_message (frame, send, arrival, &pen);
  if (slope.is_duplicate)
    add_duplicate (frame, &slope, &pen);
  else
    quo_scene_add_line (frame->scene, &pen, slope.x1, slope.y1, slope.x2, slope.y2);
  quo_labeler_block_line (self->labeler, slope.x1, slope.y1, slope.x2, slope.y2, 1);
  if (slope.is_lost)
    {
      QuoBox box = { (float) slope.x2 - 6, (float) slope.y2 - 6, 12, 12 };
      quo_labeler_block (self->labeler, &box);
    }

  QuoSpaceArrow arrow = { send, quo_glyph_point (slope.x1, slope.y1),
                          quo_glyph_point (slope.x2, slope.y2) };

  if (frame->has_cells && spec->row_use == QUO_USE_STAMP && !slope.is_lost &&
      !slope.is_duplicate)
    g_array_append_val (self->arrows, arrow);
  else
    label_slope (frame, &event, &slope, &pen);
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
      draw_message (frame, send, quo_trace_peer (trace, send));
    }
  for (guint32 i = frame->from; i < frame->to; i++)
    {
      if (quo_trace_kind (trace, i) == QUO_EVENT_SEND)
        draw_message (frame, i, quo_trace_peer (trace, i));
      else if (quo_is_duplicate (trace, i))
        draw_message (frame, quo_trace_cause (trace, i), i);
    }
}

static void
label_stamp (QuoSpaceFrame       *frame,
             const QuoSpacePoint *point,
             QuoCone              place,
             double               y)
{
  QuoSpaceTime *self = frame->self;
  QuoFont font = place == QUO_CONE_SELF ? QUO_FONT_SMALL_STRONG : QUO_FONT_SMALL;

  /* If the protocol has no stamps of its own, only the selected event shows one. */
  if (place != QUO_CONE_SELF && !quo_stamps_are_own (self->stamps))
    return;
  const char *text = quo_space_stamp_text (self, point->last);
  if (text == NULL || text[0] == '\0')
    return;
  double width = quo_metrics_get_width (self->metrics, font, 0, text) + 2;
  double x = point->x;
  QuoLabel label = {
    .text = text, .font = font,
    .style = place == QUO_CONE_SELF ? QUO_STYLE_SELECTION
             : place == QUO_CONE_PAST ? QUO_STYLE_PAST
             : place == QUO_CONE_FUTURE ? QUO_STYLE_FUTURE
             : frame->selected != QUO_NO_EVENT ? QUO_STYLE_TEXT_MUTED : QUO_STYLE_TEXT,
    .id = quo_thing_id (QUO_THING_EVENT, point->first)
  };
  /* A stamp stands below its event if the rows leave room for it, or if it is selected. */
  QuoLabelSpot spots[] = {
    { (float) (x - width / 2), (float) (y + 7) },
    { (float) (x - width / 2), (float) (y - 21) },
  };
  QuoBox box = { spots[0].x, spots[0].y, (float) width,
                 (float) ceil (quo_metrics_get_height (self->metrics, font, 0)) };
  gboolean has_room = frame->rows.offsets != NULL && self->n_cells == 0 &&
                      frame->rows.row_height >= QUO_SPACE_STAMP_ROW;
  if (!has_room && (place != QUO_CONE_SELF || frame->has_cells))
    {
      quo_labels_add (frame->self->labels, 50, &label, spots, G_N_ELEMENTS (spots), 0);
      return;
    }
  quo_labels_put (self->labels, &label, &box);
}

/* Whether @text only repeats the name in the disc of an event of @node: "B2" for "b2" or "2". */
static gboolean
repeats_name (QuoSpaceTime *self,
              guint         node,
              const char   *text,
              const char   *name)
{
  char buffer[32];
  g_autofree char *full = g_strconcat (quo_trace_label (self->trace, node, buffer), name, NULL);

  return g_ascii_strcasecmp (name, text) == 0 || g_str_equal (full, text);
}

/* Whether @point is only a command that its node ignored. */
static gboolean
is_ignored (QuoTrace            *trace,
            const QuoSpacePoint *point)
{
  QuoChangeReader reader;
  QuoChange change;

  if (point->n > 1 || quo_trace_kind (trace, point->first) != QUO_EVENT_COMMAND ||
      (point->first + 1 < quo_trace_length (trace) &&
       quo_trace_cause (trace, point->first + 1) == point->first))
    return FALSE;
  quo_trace_changes (trace, point->first, &reader);
  return !quo_change_reader_next (&reader, &change);
}

static void
label_note (QuoSpaceFrame       *frame,
            const QuoSpacePoint *point,
            double               y,
            const char          *name)
{
  QuoSpaceTime *self = frame->self;
  g_autoptr(GString) text = g_string_new (NULL);
  QuoEvent note;

  static const QuoNoteSpec ignored = { .tone = QUO_TONE_WARN, .is_notable = TRUE };
  gboolean has_note = point->note != QUO_NO_EVENT;

  if (!has_note && !is_ignored (self->trace, point))
    return;
  quo_trace_read (self->trace, has_note ? point->note : point->first, &note);
  const QuoNoteSpec *spec = has_note ? &frame->palette->declaration->notes[note.what] : &ignored;
  if (has_note)
    quo_describe_note (self->trace, &note, text);
  else
    {
      quo_describe_event (self->trace, &note, text);
      g_string_append (text, _(": no effect"));
    }
  if (name != NULL && repeats_name (self, note.node, text->str, name))
    return;
  QuoLabel label = { .text = text->str, .style = quo_palette_tone_style (spec->tone),
                     .font = QUO_FONT_SMALL,
                     .id = quo_thing_id (QUO_THING_EVENT, note.index) };
  double width = quo_metrics_get_width (self->metrics, label.font, 0, text->str) + 2;
  float x = (float) point->x;
  float left = x - (float) width / 2, away = name != NULL ? (float) QUO_SPACE_DISC - 4 : 0;
  float above = (float) y - 21 - away, below = (float) y + 7 + away;
  QuoLabelSpot spots[] = {
    { left, above }, { x - 3, above }, { x - (float) width + 3, above }, { left, below },
    { x - 3, below }, { left, above - 25 }, { left, below + 25 },
  };
  quo_labels_add (self->labels, spec->is_notable ? 60 : 25, &label, spots,
                  G_N_ELEMENTS (spots) - (name != NULL ? 0 : 2), 0);
  if (spec->is_notable && self->n <= QUO_FEW_LIFELINES)
    quo_labeler_insist (self->labeler);
}

static char *
point_title (QuoSpaceTime        *self,
             const QuoSpacePoint *point)
{
  g_autoptr(GString) text = g_string_new (NULL);
  g_autofree char *time = quo_moment_text (self->run, quo_trace_time (self->trace, point->first), 7);
  char buffer[32];
  QuoEvent event;

  quo_trace_read (self->trace, point->first, &event);
  g_string_append_printf (text, "%s, %s: ", time,
                          quo_trace_label (self->trace, event.node, buffer));
  quo_describe_event (self->trace, &event, text);
  if (point->n > 1)
    {
      quo_trace_read (self->trace, point->last, &event);
      g_string_append (text, point->n > 2 ? " … " : "; ");
      quo_describe_event (self->trace, &event, text);
    }
  return g_string_free (g_steal_pointer (&text), FALSE);
}

/* The cone that a point lies in. Any of its events may be the selected one. */
static QuoCone
point_place (const QuoSpaceFrame *frame,
             const QuoSpacePoint *point,
             guint                node)
{
  if (frame->selected == QUO_NO_EVENT)
    return QUO_CONE_CONCURRENT;
  if (frame->selected >= point->first && frame->selected <= point->last &&
      quo_trace_node (frame->self->trace, frame->selected) == node)
    return QUO_CONE_SELF;
  QuoCone place = place_of (frame, point->first);
  return place != QUO_CONE_CONCURRENT ? place : place_of (frame, point->last);
}

/* With an event selected, the others are coloured by their cone, and concurrent ones are hollow. */
static QuoPen
point_pen (const QuoSpaceFrame *frame,
           QuoCone              place,
           guint                node)
{
  static const QuoStyle styles[] = {
    [QUO_CONE_CONCURRENT] = QUO_STYLE_EVENT,
    [QUO_CONE_PAST] = QUO_STYLE_PAST,
    [QUO_CONE_FUTURE] = QUO_STYLE_FUTURE,
    [QUO_CONE_SELF] = QUO_STYLE_SELECTION,
  };

  if (frame->selected == QUO_NO_EVENT && frame->has_cells && node < frame->self->n_cells)
    return (QuoPen) { .style = QUO_STYLE_SOLID, .tint = quo_space_process_tint (node),
                      .paint = QUO_PAINT_FILL };

  return (QuoPen) { .style = styles[place],
                    .paint = frame->selected != QUO_NO_EVENT && place == QUO_CONE_CONCURRENT
                             ? QUO_PAINT_AUTO : QUO_PAINT_FILL };
}

/* Returns the name inside the disc of an event that increments its clock and has room. */
static char *
claim_disc (QuoSpaceFrame        *frame,
            const QuoSpaceVector *vector,
            double                x,
            double                y)
{
  const double r = QUO_SPACE_DISC;

  if (!frame->has_cells || vector->node >= frame->self->n_cells ||
      vector->after[vector->node] <= vector->before[vector->node])
    return NULL;

  g_autofree char *name = quo_space_event_name (frame->self, vector, TRUE);

  if (quo_glyph_width (frame->scene, QUO_FONT_SMALL_STRONG, name) > 2 * r + 2 ||
      !quo_space_claim (frame, quo_glyph_box (x - r, y - r, 2 * r, 2 * r)))
    return NULL;

  return g_steal_pointer (&name);
}

static void
draw_point (QuoSpaceFrame       *frame,
            const QuoSpacePoint *point)
{
  QuoSpaceTime *self = frame->self;
  guint node = quo_trace_node (self->trace, point->first);
  double y = quo_space_y (frame, node), x = point->x;
  QuoCone place = point_place (frame, point, node);
  guint32 second = quo_thing_kind (frame->view->selected_second) == QUO_THING_EVENT
                   ? (guint32) quo_thing_index (frame->view->selected_second)
                   : QUO_NO_EVENT;
  gboolean is_second = second >= point->first && second <= point->last &&
                       second != QUO_NO_EVENT && quo_trace_node (self->trace, second) == node;
  QuoSpaceVector vector = { 0 };

  if (frame->has_cells)
    {
      vector = quo_space_vector (self, point->last);
      memcpy (vector.before, quo_space_vector (self, point->first).before, sizeof vector.before);
    }

  g_autofree char *title = point_title (self, point);
  g_autofree char *name = claim_disc (frame, &vector, x, y);
  QuoPen pen = point_pen (frame, place, node);
  double r = name != NULL ? QUO_SPACE_DISC : RADIUS + (place == QUO_CONE_SELF);
  QuoBox box = quo_glyph_box (x - r - 1, y - r - 1, 2 * r + 2, 2 * r + 2);

  pen.title = title;
  pen.id = quo_thing_id (QUO_THING_EVENT, place == QUO_CONE_SELF ? frame->selected : point->first);
  quo_scene_add_ellipse (frame->scene, &pen, x, y, r, r);
  if (name != NULL)
    quo_glyph_text (frame->scene,
                    QUO_PEN (.style = pen.paint == QUO_PAINT_FILL ? QUO_STYLE_INVERSE
                                                                  : QUO_STYLE_TEXT,
                             .font = QUO_FONT_SMALL_STRONG, .align = QUO_ALIGN_MIDDLE,
                             .id = pen.id, .title = title),
                    x, y, name);
  if (place == QUO_CONE_SELF || is_second)
    quo_scene_add_ellipse (frame->scene,
                           QUO_PEN (.style = QUO_STYLE_SELECTION, .width = 1.8f,
                                    .paint = QUO_PAINT_STROKE,
                                    .dash = is_second ? QUO_DASH_DASHED : QUO_DASH_SOLID),
                           x, y, r + 4, r + 4);

  quo_labeler_block (self->labeler, &box);
  if (frame->has_cells && quo_space_vector_has_changed (&vector))
    quo_space_draw_vector (frame, point, &vector);
  else if (frame->n_seen <= STAMPS_MAX && (!frame->has_cells || place == QUO_CONE_SELF))
    label_stamp (frame, point, is_second ? QUO_CONE_SELF : place, y);
  quo_space_draw_version (frame, point);
  label_note (frame, point, y, name);
}

static void
flush_point (QuoSpaceFrame *frame,
             QuoSpacePoint *point)
{
  if (point->n > 0)
    draw_point (frame, point);
  *point = (QuoSpacePoint) { .note = QUO_NO_EVENT };
}

static void
add_to_point (QuoSpaceFrame *frame,
              guint32        event,
              QuoEventKind   kind)
{
  QuoSpaceTime *self = frame->self;
  guint lane = self->lane_of[quo_trace_node (self->trace, event)];
  QuoSpacePoint *point = &g_array_index (self->points, QuoSpacePoint,
                                         lane - frame->lane_from);
  double x = quo_space_x (frame, event);

  if (point->n > 0 && fabs (x - point->x) > REACH_SAME)
    flush_point (frame, point);
  if (point->n == 0)
    {
      point->first = event;
      point->x = x;
    }
  point->last = event;
  point->n++;
  if (kind != QUO_EVENT_NOTE)
    return;
  const QuoNoteSpec *notes = frame->palette->declaration->notes;
  QuoEvent note, before;
  quo_trace_read (self->trace, event, &note);
  if (point->note != QUO_NO_EVENT)
    {
      quo_trace_read (self->trace, point->note, &before);
      if (notes[before.what].is_notable >= notes[note.what].is_notable)
        return;
    }
  point->note = event;
}

/* Draws what happened on the lifelines in sight, with its stamps; what one participant does
 * at one moment is one point. */
void
quo_space_draw_points (QuoSpaceFrame *frame)
{
  QuoSpaceTime *self = frame->self;
  guint n_lanes = frame->lane_to - frame->lane_from;

  g_array_set_size (self->points, n_lanes);
  for (guint i = 0; i < n_lanes; i++)
    g_array_index (self->points, QuoSpacePoint, i)
      = (QuoSpacePoint) { .note = QUO_NO_EVENT };
  for (guint32 i = frame->from; i < frame->to; i++)
    {
      QuoEventKind kind = quo_trace_kind (self->trace, i);
      if (quo_stamps_is_visible (kind) &&
          quo_rows_shows (&frame->rows, i) &&
          quo_space_sees (frame, quo_trace_node (self->trace, i)))
        add_to_point (frame, i, kind);
    }
  for (guint i = 0; i < n_lanes; i++)
    flush_point (frame, &g_array_index (self->points, QuoSpacePoint, i));
}

/* How busy each lane is within one band, from a sample of its events. */
static void
draw_band (QuoSpaceFrame *frame,
           guint32        from,
           guint32        to,
           double         x,
           double         width,
           guint         *counts)
{
  QuoSpaceTime *self = frame->self;
  guint n = frame->lane_to - frame->lane_from, n_most = 1;
  guint32 step = MAX ((to - from) / DENSITY_SAMPLE, 1);

  memset (counts, 0, n * sizeof (guint));
  for (guint32 i = from; i < to; i += step)
    {
      guint node = quo_trace_node (self->trace, i);
      if (!quo_space_sees (frame, node))
        continue;
      guint lane = self->lane_of[node] - frame->lane_from;
      counts[lane]++;
      n_most = MAX (n_most, counts[lane]);
    }
  for (guint lane = 0; lane < n; lane++)
    {
      if (counts[lane] == 0)
        continue;
      double share = (double) counts[lane] / n_most;
      double height = MAX (MIN (frame->spacing - 3, 26) * share, 2);
      double y = quo_space_y (frame, self->participant_at[lane + frame->lane_from]);
      quo_scene_add_rectangle (frame->scene,
                               QUO_PEN (.style = QUO_STYLE_MESSAGE,
                                        .paint = QUO_PAINT_FILL, .opacity = 0.45f),
                               x, y - height / 2, width - 1, height, 0);
    }
}

/* Draws, where there are too many events to be told apart, how many there are. */
void
quo_space_draw_density (QuoSpaceFrame *frame)
{
  guint n = frame->lane_to - frame->lane_from;
  g_autofree guint *counts = g_new (guint, MAX (n, 1));
  double width = BAND_WIDTH;
  const QuoView *view = frame->view;

  /* Never more bars than can be painted in a frame. */
  while (n * (view->width / width) > 4000)
    width *= 2;
  guint32 from = frame->from;
  for (double x = frame->self->gutter; x < frame->right; x += width)
    {
      guint32 to = quo_rows_event_at (&frame->rows, view->x + x + width);
      to = MIN (to, frame->to);
      if (to > from)
        draw_band (frame, from, to, x, width, counts);
      from = MAX (to, from);
    }
}
