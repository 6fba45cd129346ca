/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* How far apart the moments of a space-time diagram stand, and what is folded between
 * them. */

#include "diagram/views/space-time/space-time-private.h"

#include <math.h>

/* With more rows than this, all are evenly spaced. */
#define ROWS_MAX    20000
#define FEW_ROWS    12

/* In heights of a row, which is a width here. */
#define NEAR_ROW    0.5
#define SAME_ROW    0.85
#define FLIGHT_ROW  1.4
#define QUIET_ROW   1.3

#define STAMP_ROOM  8.0  /* px between two stamps of one participant */
#define MARGIN      30.0 /* px before the first row and after the last, at least */
#define EDGE_ROW    2.0
#define QUIET_WIDTH 14.0
#define CELLS_FLIGHT 64.0 /* px of a message that carries cells */

/* In a run of at most so many events, a row moves in steps until its arrows clear the discs among the
 * events before it. Other arrows only bend. */
#define NUDGED_MAX  2000
#define NUDGE       4.0  /* px */
#define LOOK_BACK   100  /* events */
#define WIDEST_DISC 36.0 /* px from its middle */

typedef struct
{
  double x;    /* of the latest point, in heights of a row */
  double half; /* of its stamp, px */
} Last;

/* Half of the room that a point's stamp takes, px. */
double
quo_space_stamp_half (QuoSpaceTime *self,
                      guint32       event)
{
  if (self->n_cells > 0)
    {
      QuoSpaceVector vector = quo_space_vector (self, event);
      double width = MAX (quo_space_stamp_width (self, &vector),
                          quo_space_version_width (self, event));

      if (quo_space_vector_has_changed (&vector))
        width = MAX (width, quo_space_disc_width (self, event));
      return width > 0 ? (width + STAMP_ROOM) / 2 : 0;
    }

  const char *text = quo_stamps_are_own (self->stamps) ? quo_space_stamp_text (self, event)
                                                       : NULL;

  return text == NULL ? 0 : (quo_metrics_get_width (self->metrics, QUO_FONT_SMALL, 0, text)
                             + STAMP_ROOM) / 2;
}

/* How many rows a stamp needs between its event and either end of the lane. The margins have
 * room for cells. */
static double
overhang (QuoSpaceTime *self,
          double        half)
{
  return self->n_cells > 0 ? 0 : (half - MARGIN) / self->offsets_row;
}

/* Where the events from @from to @to may stand at the earliest. */
static double
find_place (QuoSpaceTime  *self,
            const QuoRows *rows,
            guint32        from,
            guint32        to,
            const Last    *last,
            double         x)
{
  for (guint32 i = from; i < to; i++)
    {
      QuoEventKind kind = quo_trace_kind (self->trace, i);
      guint node = quo_trace_node (self->trace, i);
      if (!quo_stamps_is_visible (kind) || node == G_MAXUINT || !quo_rows_shows (rows, i))
        continue;
      double half = quo_space_stamp_half (self, i);
      /* The subject needs room for its labels. */
      double air = rows->fold != NULL && self->lanes.n <= 2 * QUO_FEW_LIFELINES &&
                   quo_rows_level (rows, i) == QUO_LEVEL_SUBJECT ? 1.7 : 1;
      double apart = (last[node].half + half) / self->offsets_row;
      x = MAX (x, overhang (self, half));
      if (last[node].x >= 0)
        x = MAX (x, last[node].x + MAX (apart, SAME_ROW * air));
      guint32 send = quo_trace_cause (self->trace, i);
      if ((kind == QUO_EVENT_DELIVER || kind == QUO_EVENT_LOSE) && send < from)
        x = MAX (x, g_array_index (self->offsets, double, quo_rows_of_event (rows, send))
                    + (self->n_cells > 0 ? CELLS_FLIGHT / self->offsets_row
                                         : FLIGHT_ROW * air));
    }
  return x;
}

/* Returns where @event stands, px. The row that is being placed stands at @x. */
static double
placed_x (QuoSpaceTime  *self,
          const QuoRows *rows,
          guint32        event,
          double         x)
{
  guint32 row = quo_rows_of_event (rows, event);

  return self->offsets_row * (row < self->offsets->len ? g_array_index (self->offsets, double, row) : x);
}

/* The arrow to a drawn receipt, or the disc of a drawn event. An event can be both. */
typedef struct
{
  guint32  event;
  gboolean is_receipt;
  gboolean has_disc;
  guint    lane;
  guint    sender_lane;
} Stop;

/* Appends @event to @stops if it is drawn as a receipt or a disc. */
static void
add_stop (QuoSpaceTime  *self,
          const QuoRows *rows,
          guint32        event,
          GArray        *stops)
{
  QuoEventKind kind = quo_trace_kind (self->trace, event);
  guint node = quo_trace_node (self->trace, event);
  Stop stop = { event, kind == QUO_EVENT_DELIVER, node < self->n_cells && quo_stamps_is_visible (kind) };

  if (!(stop.is_receipt || stop.has_disc) || !quo_rows_shows (rows, event))
    return;
  stop.lane = self->lanes.lane_of[node];
  if (stop.is_receipt)
    {
      guint sender = quo_trace_node (self->trace, quo_trace_cause (self->trace, event));

      stop.sender_lane = self->lanes.lane_of[sender];
      stop.is_receipt = stop.lane != G_MAXUINT && stop.sender_lane != G_MAXUINT;
    }
  g_array_append_val (stops, stop);
}

/* Whether the arrow to @receipt passes through the disc of @other. */
static gboolean
is_in_the_way (QuoSpaceTime  *self,
               const QuoRows *rows,
               const Stop    *receipt,
               const Stop    *other,
               double         x)
{
  QuoSpaceCrossing crossing = { .from = receipt->sender_lane, .to = receipt->lane,
                                .lane = other->lane, .disc = WIDEST_DISC };

  if (!receipt->is_receipt || !other->has_disc || !quo_space_crosses_lane (&crossing))
    return FALSE;
  crossing.sent = placed_x (self, rows, quo_trace_cause (self->trace, receipt->event), x);
  crossing.received = placed_x (self, rows, receipt->event, x);
  crossing.x = placed_x (self, rows, other->event, x);
  /* Measuring a disc is slow. */
  if (!quo_space_is_in_the_way (&crossing, 0))
    return FALSE;
  crossing.disc = quo_space_disc_width (self, other->event) / 2;
  return crossing.disc > 0 && quo_space_is_in_the_way (&crossing, 0);
}

/* Whether one of the @stops from @first on, or its arrow, meets an earlier one if it stands at @x. */
static gboolean
collides (QuoSpaceTime  *self,
          const QuoRows *rows,
          const GArray  *stops,
          guint          first,
          double         x)
{
  const Stop *all = (const Stop *) stops->data;

  for (guint i = first; i < stops->len; i++)
    for (guint k = i; k-- > 0 && all[i].event - all[k].event <= LOOK_BACK;)
      if (is_in_the_way (self, rows, &all[i], &all[k], x)
          || is_in_the_way (self, rows, &all[k], &all[i], x))
        return TRUE;
  return FALSE;
}

static void
note_places (QuoSpaceTime *self,
             guint32       from,
             guint32       to,
             double        x,
             Last         *last)
{
  for (guint32 i = from; i < to; i++)
    {
      guint node = quo_trace_node (self->trace, i);
      if (quo_stamps_is_visible (quo_trace_kind (self->trace, i)) && node != G_MAXUINT)
        last[node] = (Last) { x, quo_space_stamp_half (self, i) };
    }
}

/* Whether the time range begins or ends, or time is skipped, between @row and the one before. */
static gboolean
is_at_edge (const QuoRows *rows,
            guint32        row)
{
  return rows->fold != NULL &&
         (quo_fold_is_within (rows->fold, quo_rows_event_of (rows, row - 1))
            != quo_fold_is_within (rows->fold, quo_rows_event_of (rows, row)) ||
          quo_fold_is_pause (rows->index, quo_rows_row_time (rows, row - 1),
                             quo_rows_row_time (rows, row)));
}

/**
 * quo_space_place_rows:
 * @rows: (inout): gets where each row stands
 *
 * Gives each moment as much room as its stamps and its messages need: stamps are what
 * the diagram is about, and none is left out.
 */
void
quo_space_place_rows (QuoSpaceTime  *self,
                      const QuoView *view,
                      QuoRows       *rows)
{
  gboolean has_chips = quo_space_has_chips (self, view, rows);
  guint32 n = quo_rows_count (rows), length = quo_trace_length (self->trace);
  guint n_all = quo_trace_n_nodes (self->trace) + quo_trace_n_clients (self->trace);
  double row_width = CLAMP (rows->row_height, QUO_SPACE_STAMP_ROW, QUO_SPACE_ROW);

  if (rows->is_to_scale || n == 0 || n > ROWS_MAX)
    return;
  /* A pause at the end of the run adds a row, but no event. */
  if (self->offsets_of != rows->fold || self->offsets_length != length
      || self->offsets->len != n + 1
      || (self->offsets_row != row_width && (has_chips || quo_stamps_are_own (self->stamps)))
      || self->offsets_chips != has_chips
      || self->offsets_openings != quo_fold_n_openings (rows->fold))
    {
      g_autofree Last *last = g_new (Last, MAX (n_all, 1));
      /* A few events with cells have room for all of their times. */
      double x = 0, near = self->n_cells > 0 && n <= FEW_ROWS ? 2 * NEAR_ROW : NEAR_ROW;
      gboolean avoids_discs = self->n_cells > 2 && length <= NUDGED_MAX;
      g_autoptr(GArray) stops = g_array_new (FALSE, FALSE, sizeof (Stop));
      guint32 n_listed = 0;

      for (guint i = 0; i < n_all; i++)
        last[i] = (Last) { -1, 0 };
      self->offsets_row = row_width;
      g_array_set_size (self->offsets, 0);
      for (guint32 row = 0; row < n; row++)
        {
          guint32 from = quo_rows_event_of (rows, row), to = quo_rows_event_of (rows, row + 1);
          gboolean is_quiet = quo_rows_is_quiet (rows, row);
          gboolean was_quiet = row > 0 && quo_rows_is_quiet (rows, row - 1);
          if (row > 0)
            x += is_quiet || was_quiet ? QUIET_ROW : is_at_edge (rows, row) ? EDGE_ROW : near;
          if (!is_quiet)
            {
              for (; avoids_discs && n_listed < from; n_listed++)
                add_stop (self, rows, n_listed, stops);

              guint first = stops->len;

              for (; avoids_discs && n_listed < to; n_listed++)
                add_stop (self, rows, n_listed, stops);
              x = find_place (self, rows, from, to, last, x);
              while (collides (self, rows, stops, first, x))
                x += NUDGE / row_width;
              note_places (self, from, to, x, last);
            }
          g_array_append_val (self->offsets, x);
        }
      x += 1;
      for (guint i = 0; i < n_all; i++)
        x = MAX (x, last[i].x + overhang (self, last[i].half));
      g_array_append_val (self->offsets, x);
      QuoRows narrowest = *rows;

      narrowest.row_height = row_width;
      if (has_chips)
        quo_chips_space (self->chips, &narrowest, (double *) self->offsets->data);
      self->offsets_chips = has_chips;
      self->offsets_of = rows->fold;
      self->offsets_length = length;
      self->offsets_openings = quo_fold_n_openings (rows->fold);
    }
  rows->offsets = (const double *) self->offsets->data;
  rows->seams = has_chips ? self->chips->seams : NULL;
}

/* Between two lanes, wherever there is room. */
static void
label_quiet (QuoSpaceFrame *frame,
             const char    *text,
             double         x)
{
  QuoSpaceTime *self = frame->self;
  QuoLabel label = { .text = text, .style = QUO_STYLE_TEXT_MUTED,
                     .font = QUO_FONT_SMALL_STRONG };
  double width = quo_metrics_get_width (self->metrics, label.font, 0, text) + 2;
  double height = quo_labels_height (self->labels, label.font);
  QuoLabelSpot spots[16];
  guint n = 0;

  /* The label of a band at the edge moves into the view. */
  if (x > frame->lanes->gutter && x < frame->view->viewport.width)
    x = CLAMP (x, frame->lanes->gutter + width / 2 + 3, frame->view->viewport.width - width / 2 - 3);
  for (guint lane = frame->lane_from; lane < frame->lane_to && n < G_N_ELEMENTS (spots);
       lane++)
    {
      double y = quo_track_across (&frame->track, frame->lanes->participant_at[lane]);
      spots[n++] = (QuoLabelSpot) { (float) (x - width / 2),
                                    (float) (y + (frame->spacing - height) / 2) };
    }
  if (n > 0)
    quo_labels_add (frame->self->labels, 97, &label, spots, n, 0);
}

/* Draws a band for each run of routine messages. */
void
quo_space_draw_quiet (QuoSpaceFrame *frame)
{
  QuoFold *fold = frame->rows.fold;
  const QuoView *view = frame->view;
  guint32 row = fold != NULL ? quo_rows_row_at (&frame->rows, view->viewport.x) : 0;

  for (; fold != NULL && row < quo_fold_n_rows (fold); row++)
    {
      const QuoFoldRow *quiet = quo_fold_row (fold, row);
      double x = quo_rows_row_y (&frame->rows, row) - view->viewport.x;
      if (x > view->viewport.width + QUIET_WIDTH || x > frame->now)
        break;
      if (quiet->kind == QUO_FOLD_MOMENT)
        continue;
      /* What the band counts may not have happened yet. */
      if (quo_rows_row_y (&frame->rows, row + 1) - view->viewport.x > frame->now)
        break;

      guint32 now = view->content.hides_future
                      ? quo_trace_find (frame->self->trace, view->interaction.time)
                      : QUO_NO_EVENT;
      g_autofree char *text = quo_fold_quiet_text (fold, quiet, now);
      double height = view->viewport.height - frame->foot - frame->head;
      quo_scene_begin_group (frame->scene, QUO_STYLE_HEAD,
                             quo_thing_id (QUO_THING_QUIET, quiet->event), text);
      quo_scene_add_rectangle (frame->scene,
                               QUO_PEN (.style = QUO_STYLE_HEAD, .paint = QUO_PAINT_WASH),
                               x - QUIET_WIDTH / 2, frame->head, QUIET_WIDTH, height, 0);
      quo_scene_end_group (frame->scene);
      label_quiet (frame, text, x);
    }
}

/* Selects the events and the values of @view. The rows are not placed yet. */
void
quo_space_make_rows (QuoSpaceTime  *self,
                     const QuoView *view,
                     QuoRows       *ret_rows)
{
  QuoNotation notation = quo_space_notation (self, view);

  if (view->content.is_picture != self->is_pair_of_picture)
    quo_space_find_pair (self, view->content.is_picture);
  if (view->content.staging == NULL)
    quo_space_set_version_form (self, QUO_VERSIONS_WHOLE);
  quo_space_update_emphasis (self, view);
  if (notation.size != self->chips->notation.size)
    g_array_set_size (self->offsets, 0);
  quo_rows_make (ret_rows, self->index, &self->fold, &self->chips->steps, view, QUO_SPACE_ROW,
                 QUO_SPACE_FLIGHT);
  quo_chips_set_end (self->chips, view);
  quo_chips_measure (self->chips, notation, QUO_SPACE_CHIP, quo_rows_first_event (ret_rows, view));
}
